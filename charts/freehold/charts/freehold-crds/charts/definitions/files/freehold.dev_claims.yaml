# Generated from the kind declarations by `make generate`; never edited by hand.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: claims.freehold.dev
spec:
  group: freehold.dev
  scope: Cluster
  names:
    kind: Claim
    listKind: ClaimList
    plural: claims
    singular: claim
    shortNames:
    - cl
    categories:
    - freehold
  versions:
  - name: v1alpha1
    served: true
    storage: true
    additionalPrinterColumns:
    - name: KIND
      jsonPath: .spec.holder.kind
      type: string
    - name: OWNER
      jsonPath: .metadata.annotations['freehold\.dev/owner']
      type: string
    - name: ACCOUNT
      jsonPath: .spec.identity.account.name
      type: string
    - name: FQN
      jsonPath: .spec.identity.fqn
      type: string
    - name: EVIDENCE
      jsonPath: .spec.evidence.how
      type: string
    - name: AGE
      jsonPath: .metadata.creationTimestamp
      type: date
    schema:
      openAPIV3Schema:
        type: object
        description: Who owns one object in Snowflake or PostgreSQL. Written by Freehold alone.
        required:
        - spec
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
          spec:
            description: Who owns one object in Snowflake or PostgreSQL. Written by Freehold alone.
            properties:
              identity:
                description: The object.
                properties:
                  account:
                    description: The account that an object lives in.
                    properties:
                      key:
                        description: CURRENT_REGION() and CURRENT_ACCOUNT() as the server printed them, joined by a dot.
                        type: string
                      name:
                        description: ORGANIZATION.ACCOUNT, for people.
                        type: string
                    required:
                    - key
                    - name
                    type: object
                  namespaceClass:
                    description: Name space that the object's name lives in, for example DATABASE.
                    type: string
                  fqn:
                    description: The fully-qualified name.
                    type: string
                required:
                - account
                - namespaceClass
                - fqn
                type: object
              holder:
                description: Its owner.
                properties:
                  group:
                    description: Its API group.
                    type: string
                  kind:
                    description: Its kind.
                    type: string
                  namespace:
                    description: Its namespace.
                    type: string
                  name:
                    description: Its name.
                    type: string
                  uid:
                    description: 'For information: a resource that was deleted and applied again is the same holder.'
                    type: string
                  since:
                    format: date-time
                    type: string
                    description: API server's time of the last change of holder; absent while the first holder is the only
                      one so far, whose time is the claim's creationTimestamp.
                required:
                - group
                - kind
                - namespace
                - name
                - uid
                type: object
              evidence:
                description: How it came to be ours; absent until it was created or adopted.
                properties:
                  how:
                    description: Whether Freehold made it, or took over one that was there.
                    enum:
                    - created
                    - adopted
                    type: string
                  createdOn:
                    description: The object's created_on in Snowflake, which tells this incarnation from any other.
                    format: date-time
                    type: string
                  role:
                    description: Role that created or adopted it; of an object of Kubernetes' own, the field manager.
                    type: string
                  time:
                    description: When that was, by Snowflake's clock, or the API server's.
                    format: date-time
                    type: string
                  provider:
                    type: string
                    description: 'The ProviderConfig that allowed it, as namespace/name: by that one, and in that role, the
                      object may be dropped whatever it allows by then.'
                  uid:
                    type: string
                    description: uid of an object of Kubernetes' own, or oid of one in PostgreSQL, which tells this incarnation
                      from any other.
                  forceNew:
                    type: string
                    description: 'The annotation freehold.dev/force-new of the resource that it was created for: an order
                      that is carried out.'
                  holds:
                    items:
                      type: string
                    type: array
                    description: Hashes of what is in a slot by our doing, the later in place of the earlier. Where Snowflake
                      doesn't tell when a slot was filled, they tell what is ours from what others have put there.
                  statements:
                    items:
                      type: string
                    type: array
                    description: Hashes of the statements that were run, where the resource stands for their effect.
                required:
                - how
                - createdOn
                - role
                - time
                type: object
              mark:
                description: The latest attempt to create it.
                properties:
                  attempt:
                    description: Number of the latest attempt, from 1.
                    type: integer
                    format: int64
                  since:
                    format: date-time
                    type: string
                    description: Snowflake's time of the oldest attempt whose outcome is unknown; absent when none is.
                  until:
                    format: date-time
                    type: string
                    description: 'Snowflake''s time by which the latest of these has had its effect, if any: what is made
                      later is another''s.'
                  outcome:
                    description: Of the latest attempt; `sent` means unknown.
                    enum:
                    - sent
                    - refused
                    - done
                    type: string
                  holds:
                    items:
                      type: string
                    type: array
                    description: Hashes of what attempts whose outcome is unknown put into a slot.
                required:
                - attempt
                - outcome
                type: object
              intent:
                description: A destructive statement under way.
                properties:
                  statement:
                    description: What it is; RECREATE is a DROP that another CREATE follows.
                    enum:
                    - DROP
                    - REVOKE
                    - RECREATE
                    type: string
                  createdOn:
                    description: The incarnation that it is meant for.
                    format: date-time
                    type: string
                required:
                - statement
                - createdOn
                type: object
              progress:
                description: Statements that are run one by one; absent when all have been.
                properties:
                  purpose:
                    description: Which field of the manifest the text is from.
                    enum:
                    - execute
                    - update
                    - revert
                    type: string
                  done:
                    description: Hashes of those that have run.
                    items:
                      type: string
                    type: array
                    default: []
                  sent:
                    type: string
                    description: Hash of the next one, which was sent and whose outcome is unknown; absent when none is.
                  since:
                    format: date-time
                    type: string
                    description: API server's time at which that was sent.
                  telling:
                    description: Whether a look right before that has shown that its effect wasn't there, so that another
                      look tells.
                    type: boolean
                    default: false
                required:
                - purpose
                type: object
              listing:
                description: What becomes of a database in PostgreSQL once its holder no longer lists it.
                properties:
                  uid:
                    description: Of the resource that said it; it counts for no other.
                    type: string
                  generation:
                    type: integer
                    description: Latest generation of the spec that was seen to list the object; absent once that is on its
                      way out.
                    format: int64
                  deletionPolicy:
                    enum:
                    - Delete
                    - Retain
                    type: string
                    description: What becomes of the object; absent for the default.
                required:
                - uid
                type: object
              suspended:
                items:
                  type: string
                type: array
                description: Quoted names of what was suspended for a change and is to run again, whatever comes of that;
                  absent when nothing is. Written before the first of them is suspended.
            required:
            - identity
            - holder
            type: object
            x-kubernetes-validations:
            - rule: self.identity == oldSelf.identity
              message: 'identity can''t be changed: a claim is named by its hash, so another object has another claim'
              fieldPath: .identity
