# Generated from the kind declarations by `make generate`. Do not edit.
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
    - name: PHASE
      jsonPath: .metadata.labels['freehold\.dev/phase']
      type: string
    - name: ORIGIN
      jsonPath: .spec.*.proof.origin
      type: string
    - name: AGE
      jsonPath: .metadata.creationTimestamp
      type: date
    schema:
      openAPIV3Schema:
        type: object
        description: Records which resource owns an object in Snowflake or PostgreSQL. Only Freehold writes Claims.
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
            description: Records which resource owns an object in Snowflake or PostgreSQL. Only Freehold writes Claims.
            properties:
              identity:
                description: The claimed object.
                properties:
                  account:
                    description: Account that contains the object.
                    properties:
                      key:
                        description: Unique key of the account. For Snowflake, the status.account.key of the ProviderConfig.
                        type: string
                      name:
                        description: Display name of the account. For Snowflake, ORGANIZATION.ACCOUNT. It can change.
                        type: string
                    required:
                    - key
                    - name
                    type: object
                  namespaceClass:
                    description: Class of objects among which the name is unique, such as DATABASE.
                    type: string
                  fqn:
                    description: Fully qualified name of the object.
                    type: string
                required:
                - account
                - namespaceClass
                - fqn
                type: object
              holder:
                description: The resource that owns the object.
                properties:
                  group:
                    description: API group of the holder.
                    type: string
                  kind:
                    description: Kind of the holder.
                    type: string
                  namespace:
                    description: Namespace of the holder.
                    type: string
                  name:
                    description: Name of the holder.
                    type: string
                  uid:
                    description: 'UID of the holder. Informational only: a resource that is deleted and applied again is the
                      same holder.'
                    type: string
                  since:
                    format: date-time
                    type: string
                    description: Time at which the holder last changed, or the Claim followed a rename, on the API server's
                      clock. Unset for the first holder, whose time is the Claim's creationTimestamp.
                required:
                - group
                - kind
                - namespace
                - name
                - uid
                type: object
              object:
                description: Record of a Snowflake object.
                properties:
                  proof:
                    description: Proof of ownership. Unset until the object is created or adopted.
                    properties:
                      origin:
                        description: 'Origin of the ownership: Freehold either created the object or adopted an existing one.'
                        enum:
                        - created
                        - adopted
                        type: string
                      role:
                        description: Role that created or adopted the object. For a Kubernetes object, the field manager.
                        type: string
                      time:
                        description: Time of the creation or adoption, on the clock of Snowflake or the API server.
                        format: date-time
                        type: string
                      provider:
                        type: string
                        description: ProviderConfig that allowed the creation or adoption, as namespace/name. A grant that
                          was made with it can always be revoked with it, even if the allow-lists have changed since.
                      createdOn:
                        description: The object's created_on time in Snowflake. Distinguishes it from other objects that had
                          the same name.
                        format: date-time
                        type: string
                      cloned:
                        description: Set if Freehold created it as a clone, or if it or the object that it is set on came
                          with a clone.
                        properties:
                          since:
                            description: Time just before the statement was sent, on Snowflake's clock.
                            format: date-time
                            type: string
                          until:
                            description: Time just after its response, on Snowflake's clock. If that was lost, the created_on
                              time of the clone.
                            format: date-time
                            type: string
                        required:
                        - since
                        - until
                        type: object
                      unverified:
                        type: boolean
                        description: True if a namespace adopted the object with its own credentials, whose role does not
                          own it, or if the name changed while the object was missing. Such a claim has no effect on other
                          namespaces, except that it reserves the name. It is removed once the role owns the object.
                      redefinition:
                        description: A CREATE OR ALTER whose result was not observed yet. An object with this owner and definition,
                          created in this period, is the same object.
                        properties:
                          since:
                            description: Time just before the statement was sent, on Snowflake's clock.
                            format: date-time
                            type: string
                          deadline:
                            description: Time by which the statement has taken effect or failed, on Snowflake's clock.
                            format: date-time
                            type: string
                          owner:
                            description: Role that owns the object.
                            type: string
                          definitionHash:
                            description: Hash of the query or body that was sent.
                            type: string
                        required:
                        - since
                        - deadline
                        - owner
                        - definitionHash
                        type: object
                    required:
                    - origin
                    - role
                    - time
                    - createdOn
                    type: object
                  createAttempt:
                    description: The latest attempt to create the object.
                    properties:
                      attempt:
                        description: Number of the latest attempt, starting at 1.
                        type: integer
                        format: int64
                      pendingSince:
                        format: date-time
                        type: string
                        description: Time of the oldest attempt with an unknown outcome, on Snowflake's clock. Unset if all
                          outcomes are known.
                      deadline:
                        format: date-time
                        type: string
                        description: Time by which all attempts with an unknown outcome have taken effect or failed, on Snowflake's
                          clock. An object created later was not created by them.
                      outcome:
                        description: Outcome of the latest attempt.
                        enum:
                        - unknown
                        - rejected
                        - succeeded
                        type: string
                      valueHashes:
                        items:
                          type: string
                        type: array
                        description: Hashes of the values that attempts with an unknown outcome may have set for an attachment,
                          such as a tag.
                      clone:
                        type: boolean
                        description: True if the attempt with an unknown outcome is a CREATE ... CLONE.
                      runningUntil:
                        format: date-time
                        type: string
                        description: Time until which a GRANT OWNERSHIP with a lost response may still be running, on the
                          API server's clock. It could undo the removal, so the claim is kept until then.
                    required:
                    - attempt
                    - outcome
                    type: object
                  intent:
                    enum:
                    - DROP
                    - RECREATE
                    - DISABLE
                    type: string
                    description: A destructive statement on the owned object. Written before it is sent. RECREATE is a CREATE
                      OR REPLACE, or a DROP followed by a CREATE. DISABLE disables an object that is kept.
                  suspended:
                    items:
                      type: string
                    type: array
                    description: Quoted names of the objects that were suspended for a change and must be resumed, whether
                      or not it succeeds. Written before the first one is suspended. Unset if there are none.
                  applied:
                    type: object
                    description: The status.trackedParameters of the previous holder, until the next one has copied them.
                      The next holder then sends only changed fields, and resets those that it omits.
                    additionalProperties:
                      type: string
                  createdFields:
                    description: Written with the first create attempt, so that a field that is removed from the spec after
                      a crash is reset. The first edit of the spec clears it.
                    properties:
                      names:
                        description: Names of the fields, as in status.trackedParameters.
                        items:
                          type: string
                        type: array
                      holderUID:
                        description: UID of the resource that sent them. A resource that was restored from a backup has another
                          one.
                        type: string
                      appliedHash:
                        description: Hash of their values, as in status.lastAppliedSpecHash.
                        type: string
                    required:
                    - names
                    - holderUID
                    - appliedHash
                    type: object
                  knownValues:
                    description: The values that distinguish a lock-out from a change of the spec.
                    properties:
                      createdOn:
                        format: date-time
                        type: string
                        description: The created_on time of the object that had these values.
                      hashes:
                        description: Hash of each value by field, or "changing" until the result of an update is observed.
                        type: object
                        additionalProperties:
                          type: string
                      ended:
                        items:
                          type: string
                        type: array
                        description: Hashes of the last keys and passwords that were removed or replaced outside Freehold.
                          None is set again.
                      items:
                        type: object
                        description: Hashes of the applied items of each list or group, by field and separated by spaces.
                        additionalProperties:
                          type: string
                      removed:
                        type: object
                        description: Hashes of the allowed items that were removed outside Freehold while the list had no
                          undeclared item, by field and separated by spaces. They stay out when the list is restored.
                        additionalProperties:
                          type: string
                    required:
                    - hashes
                    type: object
                  confirmedAt:
                    format: date-time
                    type: string
                    description: Time of the last confirmed change, adoption or restore, on the API server's clock. Only a
                      later token in the annotation freehold.dev/confirm is valid.
                  disabled:
                    type: boolean
                    description: True if Freehold disabled the user when its holder was deleted. Written before the statement.
                      The next holder enables the user again, unless its spec disables it.
                  usedEntries:
                    items:
                      type: string
                    type: array
                    description: Hashes of the entries of spec.droppedColumns that have acted, or that the spec had at an
                      adoption or a restore. They do not act again.
                  undeclaredSince:
                    type: object
                    description: Time at which each undeclared grant of a role was first seen, on the API server's clock,
                      by the hash of the grant. It is set only for the grants that the role's spec revokes.
                    additionalProperties:
                      format: date-time
                      type: string
                type: object
              attachment:
                description: Record of a policy, tag, constraint, parameter or owner that is set on a Snowflake object.
                properties:
                  proof:
                    description: Proof of ownership. Unset until the object is created or adopted.
                    properties:
                      origin:
                        description: 'Origin of the ownership: Freehold either created the object or adopted an existing one.'
                        enum:
                        - created
                        - adopted
                        type: string
                      role:
                        description: Role that created or adopted the object. For a Kubernetes object, the field manager.
                        type: string
                      time:
                        description: Time of the creation or adoption, on the clock of Snowflake or the API server.
                        format: date-time
                        type: string
                      provider:
                        type: string
                        description: ProviderConfig that allowed the creation or adoption, as namespace/name. A grant that
                          was made with it can always be revoked with it, even if the allow-lists have changed since.
                      createdOn:
                        format: date-time
                        type: string
                        description: The attachment's created_on time in Snowflake. Unset if valueHashes identifies it.
                      cloned:
                        description: Set if Freehold created it as a clone, or if it or the object that it is set on came
                          with a clone.
                        properties:
                          since:
                            description: Time just before the statement was sent, on Snowflake's clock.
                            format: date-time
                            type: string
                          until:
                            description: Time just after its response, on Snowflake's clock. If that was lost, the created_on
                              time of the clone.
                            format: date-time
                            type: string
                        required:
                        - since
                        - until
                        type: object
                      unverified:
                        type: boolean
                        description: True if a namespace adopted the object with its own credentials, whose role does not
                          own it, or if the name changed while the object was missing. Such a claim has no effect on other
                          namespaces, except that it reserves the name. It is removed once the role owns the object.
                      valueHashes:
                        items:
                          type: string
                        type: array
                        description: Hashes of the values that Freehold set, such as the value of a tag on an object. They
                          distinguish Freehold's values from external changes if Snowflake does not report when the value
                          was set. The name of an object in the value follows the hash, so that it can follow a rename.
                    required:
                    - origin
                    - role
                    - time
                    type: object
                  createAttempt:
                    description: The latest attempt to create the object.
                    properties:
                      attempt:
                        description: Number of the latest attempt, starting at 1.
                        type: integer
                        format: int64
                      pendingSince:
                        format: date-time
                        type: string
                        description: Time of the oldest attempt with an unknown outcome, on Snowflake's clock. Unset if all
                          outcomes are known.
                      deadline:
                        format: date-time
                        type: string
                        description: Time by which all attempts with an unknown outcome have taken effect or failed, on Snowflake's
                          clock. An object created later was not created by them.
                      outcome:
                        description: Outcome of the latest attempt.
                        enum:
                        - unknown
                        - rejected
                        - succeeded
                        type: string
                      valueHashes:
                        items:
                          type: string
                        type: array
                        description: Hashes of the values that attempts with an unknown outcome may have set for an attachment,
                          such as a tag.
                      clone:
                        type: boolean
                        description: True if the attempt with an unknown outcome is a CREATE ... CLONE.
                      runningUntil:
                        format: date-time
                        type: string
                        description: Time until which a GRANT OWNERSHIP with a lost response may still be running, on the
                          API server's clock. It could undo the removal, so the claim is kept until then.
                    required:
                    - attempt
                    - outcome
                    type: object
                  intent:
                    enum:
                    - DROP
                    - RECREATE
                    - DISABLE
                    type: string
                    description: A destructive statement on the owned object. Written before it is sent. RECREATE is a CREATE
                      OR REPLACE, or a DROP followed by a CREATE. DISABLE disables an object that is kept.
                  suspended:
                    items:
                      type: string
                    type: array
                    description: Quoted names of the objects that were suspended for a change and must be resumed, whether
                      or not it succeeds. Written before the first one is suspended. Unset if there are none.
                  applied:
                    type: object
                    description: The status.trackedParameters of the previous holder, until the next one has copied them.
                      The next holder then sends only changed fields, and resets those that it omits.
                    additionalProperties:
                      type: string
                  createdFields:
                    description: Written with the first create attempt, so that a field that is removed from the spec after
                      a crash is reset. The first edit of the spec clears it.
                    properties:
                      names:
                        description: Names of the fields, as in status.trackedParameters.
                        items:
                          type: string
                        type: array
                      holderUID:
                        description: UID of the resource that sent them. A resource that was restored from a backup has another
                          one.
                        type: string
                      appliedHash:
                        description: Hash of their values, as in status.lastAppliedSpecHash.
                        type: string
                    required:
                    - names
                    - holderUID
                    - appliedHash
                    type: object
                  knownValues:
                    description: The values that distinguish a lock-out from a change of the spec.
                    properties:
                      createdOn:
                        format: date-time
                        type: string
                        description: The created_on time of the object that had these values.
                      hashes:
                        description: Hash of each value by field, or "changing" until the result of an update is observed.
                        type: object
                        additionalProperties:
                          type: string
                      ended:
                        items:
                          type: string
                        type: array
                        description: Hashes of the last keys and passwords that were removed or replaced outside Freehold.
                          None is set again.
                      items:
                        type: object
                        description: Hashes of the applied items of each list or group, by field and separated by spaces.
                        additionalProperties:
                          type: string
                      removed:
                        type: object
                        description: Hashes of the allowed items that were removed outside Freehold while the list had no
                          undeclared item, by field and separated by spaces. They stay out when the list is restored.
                        additionalProperties:
                          type: string
                    required:
                    - hashes
                    type: object
                  confirmedAt:
                    format: date-time
                    type: string
                    description: Time of the last confirmed change, adoption or restore, on the API server's clock. Only a
                      later token in the annotation freehold.dev/confirm is valid.
                  secretName:
                    type: string
                    description: For a credential, the Secret in the holder's namespace to which its value was last written.
                  pendingValue:
                    description: Set from before a statement that issues a credential until its value is in the Secret.
                    properties:
                      previousId:
                        type: string
                        description: ID of the value that clients hold, if any. Snowflake shows it until the rotation takes
                          effect.
                      previousExpiry:
                        format: date-time
                        type: string
                        description: Takes the place of previousId in a claim of stored format 1.
                      fingerprints:
                        items:
                          type: string
                        type: array
                        description: For a key pair, the new key and the one that it replaces. Any other key was set outside
                          Freehold.
                    type: object
                  storedId:
                    type: string
                    description: 'For a credential, the ID of the last value: a key''s fingerprint or a token''s expiry. Another
                      shows a rotation.'
                  storedExpiry:
                    format: date-time
                    type: string
                    description: Takes the place of storedId in a claim of stored format 1.
                  disabledExternally:
                    type: boolean
                    description: True if a credential was disabled outside Freehold. It is then not replaced after its expiry.
                  userCreatedOn:
                    type: integer
                    description: For a credential, the creation time of its user in Unix milliseconds. It finds the user after
                      a rename.
                    format: int64
                  owned:
                    type: object
                    description: For the ownership of all objects, the creation times of those that have had the owner, in
                      Unix milliseconds and separated by spaces. The key is a hash of the owner. Such an object is not transferred
                      again.
                    additionalProperties:
                      type: string
                  owners:
                    type: object
                    description: For ownership, the created_on time and the owner of the new owner and of the containers,
                      by keys such as ROLE "R". Another object under such a name needs the same owner, or a confirmation.
                    additionalProperties:
                      type: string
                type: object
              grant:
                description: Record of an entry of a grant resource, such as one privilege or one member.
                properties:
                  proof:
                    description: Proof that the entry owns the grants that it selects. Written before the first GRANT.
                    properties:
                      origin:
                        description: 'Origin of the ownership: Freehold either created the object or adopted an existing one.'
                        enum:
                        - created
                        - adopted
                        type: string
                      role:
                        description: Role that created or adopted the object. For a Kubernetes object, the field manager.
                        type: string
                      time:
                        description: Time of the creation or adoption, on the clock of Snowflake or the API server.
                        format: date-time
                        type: string
                      provider:
                        type: string
                        description: ProviderConfig that allowed the creation or adoption, as namespace/name. A grant that
                          was made with it can always be revoked with it, even if the allow-lists have changed since.
                    required:
                    - origin
                    - role
                    - time
                    type: object
                  pending:
                    items:
                      enum:
                      - GRANT
                      - REVOKE
                      type: string
                    type: array
                    description: Types of the statements that are being sent or have an unknown outcome. Unset if there are
                      none.
                  applied:
                    type: boolean
                    description: True once all grants of the entry have been observed.
                  newest:
                    format: date-time
                    type: string
                    description: The created_on time of the newest matching object when all grants of the entry were last
                      observed.
                  membership:
                    description: Set once the role that the entry grants has been observed, and unset before Freehold revokes
                      it. If the grant is missing while the role and the member are the same objects, that is a lock-out.
                    properties:
                      grantedOn:
                        description: The created_on time of the grant.
                        type: integer
                        format: int64
                      createdOn:
                        description: The created_on times of the member and of the role. That of a database role is followed
                          by its database's.
                        items:
                          type: integer
                          format: int64
                        type: array
                      until:
                        format: date-time
                        type: string
                        description: Time until which the grant must last. An earlier end is a lock-out. Unset for a permanent
                          grant.
                      lockedOut:
                        type: boolean
                        description: True once the grant was found revoked or shortened. The lock-out then also applies to
                          a new member or role with the same name.
                    required:
                    - grantedOn
                    - createdOn
                    type: object
                  confirmations:
                    type: integer
                    description: Number of lock-outs that the annotation freehold.dev/confirm has undone. Each number has
                      another token.
                    format: int64
                  until:
                    format: date-time
                    type: string
                    description: Time until which the entry may have granted its role. It selects nothing later. Unset if
                      there is no end.
                  ineffective:
                    description: Set if a GRANT had no visible effect, until all grants of the entry are observed.
                    properties:
                      cause:
                        description: The account does not support the privilege, or Snowflake accepted the GRANT but SHOW
                          GRANTS does not list it.
                        enum:
                        - unsupported
                        - unlisted
                        type: string
                      count:
                        description: Number of consecutive attempts with this result.
                        type: integer
                        format: int64
                      time:
                        description: Time of the latest attempt, on the API server's clock.
                        format: date-time
                        type: string
                      request:
                        type: string
                        description: The resource's freehold.dev/reconcile-now annotation at that time.
                    required:
                    - cause
                    - count
                    - time
                    type: object
                  grantOption:
                    type: boolean
                    description: True if the entry also selects the grant option.
                  futureSince:
                    format: date-time
                    type: string
                    description: The created_on time of the entry's newest future grant.
                  awaitedSchemas:
                    items:
                      type: string
                    type: array
                    description: Quoted names of the schemas in which the entry waits to make a future grant, until the entries
                      with future grants on their database have made theirs there.
                  awaitedObjects:
                    items:
                      type: string
                    type: array
                    description: Claim names of the objects that the entry has waited for, because its namespace declared
                      and did not own them. Unset once the entry is applied.
                  undeclaredAt:
                    format: date-time
                    type: string
                    description: Time at which an awaited object was found to be neither owned nor declared, on the API server's
                      clock. The entry waits for the grace period from then.
                  namesDroppedObject:
                    type: boolean
                    description: True while an entry that is not in effect yet names a dropped object, which its resource
                      had found earlier.
                  exceptionsFound:
                    type: boolean
                    description: True once each exact name in the entry's `except` has matched an object.
                  revoked:
                    type: boolean
                    description: True if the entry was removed and its grants were revoked. The claim stays only for dropped
                      objects that can be restored.
                  createdOn:
                    type: object
                    description: The created_on times of the grantee and of the matching objects, separated by spaces. A key
                      is a type and a quoted name, such as TABLE "DB"."S"."*" or ROLE "R".
                    additionalProperties:
                      type: string
                  owners:
                    type: object
                    description: The created_on time and the owner of each database, schema, role and user that the entry
                      names, by keys such as ROLE "R". Another object under such a name needs the same owner, or a confirmation.
                    additionalProperties:
                      type: string
                  clones:
                    type: object
                    description: Times at which the namespace began the clones that the entry was applied in, by keys such
                      as DATABASE "DB". An older object under such a name may be the source of the clone, and is not selected.
                    additionalProperties:
                      format: date-time
                      type: string
                  movedFrom:
                    type: string
                    description: Identity of the entry before an object that it names was renamed. Unset once the holder's
                      spec has the new name. Until then, the entry does not count as removed.
                type: object
              script:
                description: Record of the statements of a SQLStatement.
                properties:
                  proof:
                    description: Proof of ownership. Unset until spec.execute has run or its effect is adopted.
                    properties:
                      origin:
                        description: 'Origin of the ownership: Freehold either created the object or adopted an existing one.'
                        enum:
                        - created
                        - adopted
                        type: string
                      role:
                        description: Role that created or adopted the object. For a Kubernetes object, the field manager.
                        type: string
                      time:
                        description: Time of the creation or adoption, on the clock of Snowflake or the API server.
                        format: date-time
                        type: string
                      provider:
                        type: string
                        description: ProviderConfig that allowed the creation or adoption, as namespace/name. A grant that
                          was made with it can always be revoked with it, even if the allow-lists have changed since.
                      statements:
                        items:
                          type: string
                        type: array
                        description: Hashes of the executed statements. Unset for an adoption.
                    required:
                    - origin
                    - role
                    - time
                    type: object
                  progress:
                    description: Progress of statements that are run one at a time. Unset once all have completed.
                    properties:
                      purpose:
                        description: Spec field that contains the script.
                        enum:
                        - execute
                        - update
                        - revert
                        type: string
                      completed:
                        description: Hashes of the completed statements.
                        items:
                          type: string
                        type: array
                        default: []
                      inFlight:
                        type: string
                        description: Hash of the statement that was sent and has an unknown outcome. Unset if there is none.
                      since:
                        format: date-time
                        type: string
                        description: Time at which that statement was sent, on the API server's clock.
                      verifiable:
                        description: True if the statement's effect was observed to be absent just before it was sent, so
                          that another observation can determine the outcome.
                        type: boolean
                        default: false
                    required:
                    - purpose
                    type: object
                  rerun:
                    type: boolean
                    description: True while the statements are being reverted, so that a changed script can run.
                  confirmedAt:
                    format: date-time
                    type: string
                    description: Time of the last confirmed change or restore, on the API server's clock. Only a later token
                      in the annotation freehold.dev/confirm is valid.
                type: object
              postgres:
                description: Record of a CloudNativePG Cluster, or of a database or role in it.
                properties:
                  proof:
                    description: Proof of ownership. Unset until the object is created or adopted.
                    properties:
                      origin:
                        description: 'Origin of the ownership: Freehold either created the object or adopted an existing one.'
                        enum:
                        - created
                        - adopted
                        type: string
                      role:
                        description: Role that created or adopted the object. For a Kubernetes object, the field manager.
                        type: string
                      time:
                        description: Time of the creation or adoption, on the clock of Snowflake or the API server.
                        format: date-time
                        type: string
                      provider:
                        type: string
                        description: ProviderConfig that allowed the creation or adoption, as namespace/name. A grant that
                          was made with it can always be revoked with it, even if the allow-lists have changed since.
                      uid:
                        description: UID of the Cluster. For a database or role, status.data.id of its PostgresCluster, a
                          slash and the OID. Distinguishes the object from others that had the same name.
                        type: string
                    required:
                    - origin
                    - role
                    - time
                    - uid
                    type: object
                  creatingSince:
                    format: date-time
                    type: string
                    description: Time at which the object was absent and its creation was about to be requested, on the API
                      server's clock.
                  failure:
                    description: Failure of the last request for a database or role. It delays the next request.
                    properties:
                      time:
                        description: Time of the cancellation, on the API server's clock.
                        format: date-time
                        type: string
                      message:
                        description: Error that the provisioner reported.
                        type: string
                    required:
                    - time
                    - message
                    type: object
                  dropping:
                    type: boolean
                    description: True if Freehold has decided to drop the object, and may have done so.
                  retention:
                    description: Retention settings for a database, used once its holder no longer lists it.
                    properties:
                      uid:
                        description: UID of the resource that the settings came from. They apply only to that resource.
                        type: string
                      generation:
                        type: integer
                        description: Latest generation of the spec that listed the object. Unset once the object is being
                          removed.
                        format: int64
                      deletionPolicy:
                        enum:
                        - Delete
                        - Retain
                        type: string
                        description: Whether the object is deleted or retained. Unset for the default.
                    required:
                    - uid
                    type: object
                  lockouts:
                    items:
                      description: Access to a database or role that was taken away with SQL, and that Freehold does not restore.
                      properties:
                        change:
                          description: 'The change: NoLogin, ConnectionLimit, ValidUntil, Connect, Membership, PasswordRemoved,
                            PasswordChanged, Dropped or AllowConnections.'
                          type: string
                        target:
                          type: string
                          description: The database of a revoked CONNECT, or the role of a revoked membership.
                        time:
                          description: Time at which the change was found, on the API server's clock.
                          format: date-time
                          type: string
                        id:
                          description: Random value by which a token names this lock-out, and no later one.
                          type: string
                        passwordHash:
                          type: string
                          description: Short, salted hash of the password that must not return.
                      required:
                      - change
                      - time
                      - id
                      type: object
                    type: array
                    description: The lock-outs that are kept. They outlast the proof, so that a restore does not end them.
                type: object
              pointer:
                description: Set on the old name of a renamed object. It reserves that name until all claims that lie inside
                  the object or name it have moved.
                properties:
                  newName:
                    description: New name of the object, without its database and schema.
                    type: string
                  newContainer:
                    items:
                      type: string
                    type: array
                    description: Name parts of the database or schema that the object was moved to. Unset if it was only renamed.
                required:
                - newName
                type: object
              reservation:
                description: Set if the holder sets the claimed policy or key through a field of its spec, such as the maskingPolicy
                  of a column. The claim then only excludes other resources, and never has a proof of ownership.
                type: object
              access:
                items:
                  description: Allows other namespaces to do something with an object.
                  properties:
                    namespaces:
                      items:
                        maxLength: 63
                        pattern: ^[a-z0-9*][-a-z0-9*]*$
                        type: string
                      maxItems: 100
                      minItems: 1
                      type: array
                      description: Names of the namespaces. In a name, * matches any characters.
                    namespaceSelector:
                      description: Selects additional namespaces by their labels.
                      properties:
                        matchLabels:
                          maxProperties: 10
                          type: object
                          description: Labels that must match exactly.
                          additionalProperties:
                            maxLength: 63
                            type: string
                        matchExpressions:
                          items:
                            description: A label selector requirement.
                            properties:
                              key:
                                description: Label key that the requirement applies to.
                                maxLength: 317
                                type: string
                              operator:
                                description: Relationship of the key to the values.
                                enum:
                                - In
                                - NotIn
                                - Exists
                                - DoesNotExist
                                type: string
                              values:
                                items:
                                  maxLength: 63
                                  type: string
                                maxItems: 100
                                type: array
                                description: Values for the In and NotIn operators.
                            required:
                            - key
                            - operator
                            type: object
                          maxItems: 10
                          type: array
                          description: Label requirements. All of them must be met.
                      type: object
                    verbs:
                      description: Allowed actions. createIn creates objects in a database or schema. grantOn grants privileges
                        on the object, or grants the role. grantTo makes it a grantee. attachTo adds a policy, tag, key or
                        child task to it. use names it in another object. observe reads it with an observe-only resource.
                      items:
                        enum:
                        - createIn
                        - grantOn
                        - grantTo
                        - attachTo
                        - use
                        - observe
                        type: string
                      maxItems: 6
                      minItems: 1
                      type: array
                  required:
                  - verbs
                  type: object
                  x-kubernetes-validations:
                  - message: namespaces or namespaceSelector must be set
                    rule: has(self.namespaces) || has(self.namespaceSelector)
                maxItems: 20
                type: array
                description: Copy of the holder's spec.access. It stays in effect while the claim is Released.
              consents:
                items:
                  description: Consent of another namespace to a grant. If that namespace withdraws it, the grants there are
                    revoked.
                  properties:
                    object:
                      description: Class and quoted name of the object or grantee, such as SCHEMA "DB"."S".
                      type: string
                    verb:
                      description: Action that was allowed.
                      enum:
                      - createIn
                      - grantOn
                      - grantTo
                      - attachTo
                      - use
                      - observe
                      type: string
                    namespace:
                      description: Namespace that owns the object, or its nearest managed container.
                      type: string
                    depth:
                      description: Number of name parts of the object or container whose spec.access gave the consent.
                      type: integer
                      format: int64
                    refusedAt:
                      format: date-time
                      type: string
                      description: Time at which the owner was first found to refuse, on the API server's clock. The grace
                        period starts then.
                  required:
                  - object
                  - verb
                  - namespace
                  - depth
                  type: object
                type: array
                description: Consents of other namespaces on which a grant or another binding depends. Written before it is
                  made.
              released:
                description: Set while the claim is in phase Released. A resource of the same kind and namespace can bind
                  to it.
                properties:
                  namespaceUID:
                    description: UID of the holder's namespace. A namespace with the same name and another UID must adopt
                      the object. It is "*" if the claim was rebuilt from its marker before the namespace existed.
                    type: string
                  holderUID:
                    description: UID of the deleted resource.
                    type: string
                  holderName:
                    type: string
                    description: Name of the deleted resource. A resource with another name must adopt a user.
                  time:
                    description: Time of the release, on the API server's clock.
                    format: date-time
                    type: string
                  transferTo:
                    type: string
                    description: Another namespace whose resources may bind to the claim.
                required:
                - namespaceUID
                - holderUID
                - time
                type: object
              removedAt:
                format: date-time
                type: string
                description: Time at which the binding was found to be removed from its holder's spec, on the API server's
                  clock. The grace period starts then.
              rename:
                description: A rename that is in progress, from or to the claimed name.
                properties:
                  oldName:
                    description: Name of the object before the statement, without its database and schema.
                    type: string
                  newName:
                    description: Name of the object after the statement.
                    type: string
                  oldContainer:
                    items:
                      type: string
                    type: array
                    description: Name parts of the database or schema that the object leaves. Unset if it stays there.
                  newContainer:
                    items:
                      type: string
                    type: array
                    description: Name parts of the database or schema that the object is moved to.
                required:
                - oldName
                - newName
                type: object
              previousName:
                type: string
                description: Name of the object before its last rename. If the holder returns to that name, the object is
                  renamed back.
              previousContainer:
                items:
                  type: string
                type: array
                description: Name parts of the database or schema that the object left in its last rename. Unset if it stayed
                  there.
              restoredAt:
                format: date-time
                type: string
                description: Time at which the claim was rebuilt from its marker or by a restore, on the API server's clock.
            required:
            - identity
            - holder
            type: object
            x-kubernetes-validations:
            - rule: self.identity.account.key == oldSelf.identity.account.key && self.identity.namespaceClass == oldSelf.identity.namespaceClass
                && self.identity.fqn == oldSelf.identity.fqn
              message: identity is immutable, because its hash is the name of the Claim
              fieldPath: .identity
            - rule: '(has(self.object) ? 1 : 0) + (has(self.attachment) ? 1 : 0) + (has(self.grant) ? 1 : 0) + (has(self.script)
                ? 1 : 0) + (has(self.postgres) ? 1 : 0) + (has(self.pointer) ? 1 : 0) + (has(self.reservation) ? 1 : 0) <=
                1'
              message: at most one of object, attachment, grant, script, postgres, pointer and reservation may be set
