# Generated from the kind declarations by `make generate`; never edited by hand.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: databaseroleassignments.snowflake.freehold.dev
spec:
  group: snowflake.freehold.dev
  scope: Namespaced
  names:
    kind: DatabaseRoleAssignment
    listKind: DatabaseRoleAssignmentList
    plural: databaseroleassignments
    singular: databaseroleassignment
    shortNames:
    - dra
    categories:
    - freehold
    - snowflake
  versions:
  - name: v1alpha1
    served: true
    storage: true
    additionalPrinterColumns:
    - name: READY
      jsonPath: .status.conditions[?(@.type=="Ready")].status
      type: string
    - name: SYNCED
      jsonPath: .status.conditions[?(@.type=="Synced")].status
      type: string
    - name: SNOWFLAKE-NAME
      jsonPath: .status.fullyQualifiedName
      type: string
    - name: PROVIDER
      jsonPath: .spec.providerRef.name
      type: string
      priority: 1
    - name: REASON
      jsonPath: .status.conditions[?(@.type=="Synced")].reason
      type: string
    - name: MESSAGE
      jsonPath: .status.conditions[?(@.type=="Synced")].message
      type: string
      priority: 1
    - name: AGE
      jsonPath: .metadata.creationTimestamp
      type: date
    subresources:
      status: {}
    schema:
      openAPIV3Schema:
        type: object
        description: A database role that is granted to an account role, to another role of its database or to a share.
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
            description: A database role that is granted to an account role, to another role of its database or to a share.
            properties:
              providerRef:
                description: The account and credentials to work with.
                properties:
                  name:
                    description: Name of the ProviderConfig.
                    maxLength: 253
                    minLength: 1
                    type: string
                    default: default
                  namespace:
                    maxLength: 253
                    minLength: 1
                    type: string
                    description: Its namespace, which must allow this one; by default that of the resource.
                type: object
                default:
                  name: default
              useRole:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Role that owns and changes the object; the ProviderConfig must allow it. By default the ProviderConfig's
                  role. Can't be changed.
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'useRole can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              deletionPolicy:
                enum:
                - Delete
                - Orphan
                type: string
                description: What happens to the object when the resource is deleted. By default Delete, but an adopted object
                  that holds data is dropped only when Delete is written out.
              vanishedPolicy:
                enum:
                - Stop
                - Recreate
                type: string
                description: What to do when the object has disappeared. By default Stop where it holds data, else Recreate.
              paused:
                description: Send nothing to Snowflake, not even a DROP, until this is false again.
                type: boolean
                default: false
              managementPolicies:
                description: Adoption, drift, observation and how updates are sent.
                properties:
                  adoptionPolicy:
                    description: 'What to do when the object exists already and isn''t ours: take it over, or leave it alone
                      and say so.'
                    enum:
                    - adopt
                    - fail-if-exists
                    type: string
                    default: fail-if-exists
                  driftPolicy:
                    description: 'What to do when the object was changed from outside: change it back, or only report it.'
                    enum:
                    - correct
                    - detect-only
                    type: string
                    default: correct
                  observeOnly:
                    description: 'Only watch the object: nothing is claimed, created, altered or dropped.'
                    type: boolean
                    default: false
                  createOrAlter:
                    type: boolean
                    description: Update the object by one CREATE OR ALTER instead of ALTER, where the account has that and
                      nothing that the spec doesn't set would be lost by it. By default false.
                type: object
                default:
                  adoptionPolicy: fail-if-exists
                  driftPolicy: correct
                  observeOnly: false
              databaseRole:
                maxLength: 1024
                minLength: 1
                type: string
                description: The role, as DATABASE.ROLE; names in double quotes keep their case. Can't be changed.
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'databaseRole can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              databaseRoleRef:
                description: The DatabaseRole, in place of its name. Can't be changed.
                properties:
                  name:
                    description: Name of the resource.
                    maxLength: 253
                    minLength: 1
                    type: string
                  namespace:
                    maxLength: 253
                    minLength: 1
                    type: string
                    description: Its namespace; by default that of the referring resource.
                required:
                - name
                type: object
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'databaseRoleRef can''t be changed: it is part of what the object is; make another resource, and
                    delete this one when it isn''t needed'
              toRole:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Stored name of the account role that gets it. Can't be changed.
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'toRole can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              toRoleRef:
                description: The AccountRole that gets it, in place of its name. Can't be changed.
                properties:
                  name:
                    description: Name of the resource.
                    maxLength: 253
                    minLength: 1
                    type: string
                  namespace:
                    maxLength: 253
                    minLength: 1
                    type: string
                    description: Its namespace; by default that of the referring resource.
                required:
                - name
                type: object
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'toRoleRef can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              toDatabaseRole:
                maxLength: 1024
                minLength: 1
                type: string
                description: The role of the same database that gets it, as DATABASE.ROLE. Can't be changed.
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'toDatabaseRole can''t be changed: it is part of what the object is; make another resource, and
                    delete this one when it isn''t needed'
              toDatabaseRoleRef:
                description: The DatabaseRole that gets it, in place of its name. Can't be changed.
                properties:
                  name:
                    description: Name of the resource.
                    maxLength: 253
                    minLength: 1
                    type: string
                  namespace:
                    maxLength: 253
                    minLength: 1
                    type: string
                    description: Its namespace; by default that of the referring resource.
                required:
                - name
                type: object
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'toDatabaseRoleRef can''t be changed: it is part of what the object is; make another resource,
                    and delete this one when it isn''t needed'
              toShare:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Stored name of the share that gets it. Can't be changed.
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'toShare can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              toShareRef:
                description: The Share that gets it, in place of its name. Can't be changed.
                properties:
                  name:
                    description: Name of the resource.
                    maxLength: 253
                    minLength: 1
                    type: string
                  namespace:
                    maxLength: 253
                    minLength: 1
                    type: string
                    description: Its namespace; by default that of the referring resource.
                required:
                - name
                type: object
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'toShareRef can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              withGrantOption:
                type: boolean
                description: Whether the role that gets it may pass it on.
            type: object
            x-kubernetes-validations:
            - rule: '(has(self.databaseRole) ? 1 : 0) + (has(self.databaseRoleRef) ? 1 : 0) == 1'
              message: set exactly one of databaseRole and databaseRoleRef
            - rule: '(has(self.toRole) ? 1 : 0) + (has(self.toRoleRef) ? 1 : 0) + (has(self.toDatabaseRole) ? 1 : 0) + (has(self.toDatabaseRoleRef)
                ? 1 : 0) + (has(self.toShare) ? 1 : 0) + (has(self.toShareRef) ? 1 : 0) == 1'
              message: set exactly one of toRole, toRoleRef, toDatabaseRole, toDatabaseRoleRef, toShare and toShareRef
            - rule: '!has(self.withGrantOption) || !(has(self.toShare) || has(self.toShareRef))'
              message: 'shares can''t pass roles on: remove withGrantOption'
              fieldPath: .withGrantOption
            - rule: has(self.useRole) == has(oldSelf.useRole)
              message: 'useRole can''t be added or removed: it is part of what the object is; make another resource, and delete
                this one when it isn''t needed'
              fieldPath: .useRole
            - rule: has(self.databaseRole) == has(oldSelf.databaseRole)
              message: 'databaseRole can''t be added or removed: it is part of what the object is; make another resource,
                and delete this one when it isn''t needed'
              fieldPath: .databaseRole
            - rule: has(self.databaseRoleRef) == has(oldSelf.databaseRoleRef)
              message: 'databaseRoleRef can''t be added or removed: it is part of what the object is; make another resource,
                and delete this one when it isn''t needed'
              fieldPath: .databaseRoleRef
            - rule: has(self.toRole) == has(oldSelf.toRole)
              message: 'toRole can''t be added or removed: it is part of what the object is; make another resource, and delete
                this one when it isn''t needed'
              fieldPath: .toRole
            - rule: has(self.toRoleRef) == has(oldSelf.toRoleRef)
              message: 'toRoleRef can''t be added or removed: it is part of what the object is; make another resource, and
                delete this one when it isn''t needed'
              fieldPath: .toRoleRef
            - rule: has(self.toDatabaseRole) == has(oldSelf.toDatabaseRole)
              message: 'toDatabaseRole can''t be added or removed: it is part of what the object is; make another resource,
                and delete this one when it isn''t needed'
              fieldPath: .toDatabaseRole
            - rule: has(self.toDatabaseRoleRef) == has(oldSelf.toDatabaseRoleRef)
              message: 'toDatabaseRoleRef can''t be added or removed: it is part of what the object is; make another resource,
                and delete this one when it isn''t needed'
              fieldPath: .toDatabaseRoleRef
            - rule: has(self.toShare) == has(oldSelf.toShare)
              message: 'toShare can''t be added or removed: it is part of what the object is; make another resource, and delete
                this one when it isn''t needed'
              fieldPath: .toShare
            - rule: has(self.toShareRef) == has(oldSelf.toShareRef)
              message: 'toShareRef can''t be added or removed: it is part of what the object is; make another resource, and
                delete this one when it isn''t needed'
              fieldPath: .toShareRef
          status:
            description: What was last seen and done.
            properties:
              observedGeneration:
                type: integer
                description: Generation of the spec that the conditions speak of.
                format: int64
              conditions:
                items:
                  description: One aspect of the state, in the form of all Kubernetes conditions.
                  properties:
                    type:
                      description: The aspect, such as Ready.
                      maxLength: 316
                      type: string
                    status:
                      description: Whether it holds.
                      enum:
                      - 'True'
                      - 'False'
                      - Unknown
                      type: string
                    reason:
                      description: Why, in one word for programs.
                      maxLength: 1024
                      type: string
                    message:
                      description: Why, and what to do next, for people.
                      maxLength: 32768
                      type: string
                    lastTransitionTime:
                      description: When status was last another one.
                      format: date-time
                      type: string
                    observedGeneration:
                      type: integer
                      description: The generation of the manifest that it speaks of.
                      format: int64
                  required:
                  - type
                  - status
                  - reason
                  - message
                  - lastTransitionTime
                  type: object
                type: array
                description: 'Ready: the object is as declared. Synced: the last reconcile did what it had to.'
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              fullyQualifiedName:
                type: string
                description: The object in SQL.
              account:
                type: string
                description: The account that it lives in, as ORGANIZATION.ACCOUNT.
              lastAppliedSpecHash:
                type: string
                description: Hash of all fields whose values were applied last.
              trackedParameters:
                type: object
                description: Fields that were sent to Snowflake, which are reset when they leave the spec. Each has a short
                  hash of the value that was applied last, which tells drift from a change of the spec; it is empty before
                  that value was seen.
                x-kubernetes-map-type: atomic
                additionalProperties:
                  type: string
              plan:
                items:
                  type: string
                type: array
                description: Statements that would be sent if the controllers didn't run in mode ReadOnly.
              showOutput:
                type: object
                description: Stable columns of the object's row in SHOW.
                x-kubernetes-map-type: atomic
                additionalProperties:
                  type: string
              parameters:
                type: object
                description: Effective values of fields that the spec leaves alone, as the last look at all of the object
                  found them.
                x-kubernetes-map-type: atomic
                additionalProperties:
                  type: string
              outputs:
                type: object
                description: What Snowflake has made for the object and others need to know, such as whom a cloud has to trust.
                x-kubernetes-map-type: atomic
                additionalProperties:
                  type: string
              lastHandledReconcileNow:
                type: string
                description: Value of the annotation freehold.dev/reconcile-now that was answered last.
            type: object
            default:
              observedGeneration: -1
