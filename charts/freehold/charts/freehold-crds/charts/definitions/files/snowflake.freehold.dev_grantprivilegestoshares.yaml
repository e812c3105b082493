# Generated from the kind declarations by `make generate`; never edited by hand.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: grantprivilegestoshares.snowflake.freehold.dev
spec:
  group: snowflake.freehold.dev
  scope: Namespaced
  names:
    kind: GrantPrivilegesToShare
    listKind: GrantPrivilegesToShareList
    plural: grantprivilegestoshares
    singular: grantprivilegestoshare
    shortNames:
    - gps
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
        description: 'Privileges on a database, or on an object in it, that the accounts have to which a share is offered.
          The database

          comes first, then its schemas, then what is in them.'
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
            description: Privileges on a database, or on an object in it, that the accounts have to which a share is offered.
              The database comes first, then its schemas, then what is in them.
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
              privileges:
                description: The privileges, such as SELECT. Each is granted, watched and taken back by itself; others are
                  left alone.
                items:
                  maxLength: 255
                  minLength: 1
                  pattern: ^[A-Z][A-Z0-9 ._]*$
                  type: string
                maxItems: 100
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              share:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Stored name of the share. Can't be changed.
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'share can''t be changed: it is part of what the object is; make another resource, and delete this
                    one when it isn''t needed'
              shareRef:
                description: The Share, in place of its name. Can't be changed.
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
                  message: 'shareRef can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              onDatabase:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: 'Stored name of the database that they are on: USAGE, of one database a share. Can''t be changed.'
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'onDatabase can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              onDatabaseRef:
                description: That Database, in place of its name. Can't be changed.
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
                  message: 'onDatabaseRef can''t be changed: it is part of what the object is; make another resource, and
                    delete this one when it isn''t needed'
              onSchema:
                maxLength: 1024
                minLength: 1
                type: string
                description: 'The schema that they are on, as DATABASE.SCHEMA: USAGE. Names in double quotes keep their case.
                  Can''t be changed.'
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'onSchema can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              onSchemaRef:
                description: That Schema, in place of its name. Can't be changed.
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
                  message: 'onSchemaRef can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              onTable:
                maxLength: 1024
                minLength: 1
                type: string
                description: 'The table of any sort that they are on, as DATABASE.SCHEMA.TABLE: SELECT or EVOLVE SCHEMA. Can''t
                  be changed.'
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'onTable can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              onTableRef:
                description: That Table, in place of its name. Can't be changed.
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
                  message: 'onTableRef can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              onView:
                maxLength: 1024
                minLength: 1
                type: string
                description: 'The view that they are on, as DATABASE.SCHEMA.VIEW: SELECT. It must be secure, unless the share''s
                  secureObjectsOnly is false. Can''t be changed.'
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'onView can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              onViewRef:
                description: That View, in place of its name. Can't be changed.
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
                  message: 'onViewRef can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              onTag:
                maxLength: 1024
                minLength: 1
                type: string
                description: 'The tag that they are on, as DATABASE.SCHEMA.TAG: READ. Can''t be changed.'
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'onTag can''t be changed: it is part of what the object is; make another resource, and delete this
                    one when it isn''t needed'
              onTagRef:
                description: That Tag, in place of its name. Can't be changed.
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
                  message: 'onTagRef can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              onFunction:
                type: string
                description: 'The secure function that they are on, with its argument types, as DATABASE.SCHEMA.FUNCTION(NUMBER):
                  USAGE. Can''t be changed.'
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'onFunction can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              onAllTablesInSchema:
                maxLength: 1024
                minLength: 1
                type: string
                description: 'The schema on all of whose tables they are, as DATABASE.SCHEMA: each is put into the share by
                  itself, a new one at the next resync. Can''t be changed.'
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'onAllTablesInSchema can''t be changed: it is part of what the object is; make another resource,
                    and delete this one when it isn''t needed'
            required:
            - privileges
            type: object
            x-kubernetes-validations:
            - rule: '(has(self.share) ? 1 : 0) + (has(self.shareRef) ? 1 : 0) == 1'
              message: set exactly one of share and shareRef
            - rule: '(has(self.onDatabase) ? 1 : 0) + (has(self.onDatabaseRef) ? 1 : 0) + (has(self.onSchema) ? 1 : 0) + (has(self.onSchemaRef)
                ? 1 : 0) + (has(self.onTable) ? 1 : 0) + (has(self.onTableRef) ? 1 : 0) + (has(self.onView) ? 1 : 0) + (has(self.onViewRef)
                ? 1 : 0) + (has(self.onTag) ? 1 : 0) + (has(self.onTagRef) ? 1 : 0) + (has(self.onFunction) ? 1 : 0) + (has(self.onAllTablesInSchema)
                ? 1 : 0) == 1'
              message: set exactly one of onDatabase, onDatabaseRef, onSchema, onSchemaRef, onTable, onTableRef, onView, onViewRef,
                onTag, onTagRef, onFunction and onAllTablesInSchema
            - rule: has(self.useRole) == has(oldSelf.useRole)
              message: 'useRole can''t be added or removed: it is part of what the object is; make another resource, and delete
                this one when it isn''t needed'
              fieldPath: .useRole
            - rule: has(self.share) == has(oldSelf.share)
              message: 'share can''t be added or removed: it is part of what the object is; make another resource, and delete
                this one when it isn''t needed'
              fieldPath: .share
            - rule: has(self.shareRef) == has(oldSelf.shareRef)
              message: 'shareRef can''t be added or removed: it is part of what the object is; make another resource, and
                delete this one when it isn''t needed'
              fieldPath: .shareRef
            - rule: has(self.onDatabase) == has(oldSelf.onDatabase)
              message: 'onDatabase can''t be added or removed: it is part of what the object is; make another resource, and
                delete this one when it isn''t needed'
              fieldPath: .onDatabase
            - rule: has(self.onDatabaseRef) == has(oldSelf.onDatabaseRef)
              message: 'onDatabaseRef can''t be added or removed: it is part of what the object is; make another resource,
                and delete this one when it isn''t needed'
              fieldPath: .onDatabaseRef
            - rule: has(self.onSchema) == has(oldSelf.onSchema)
              message: 'onSchema can''t be added or removed: it is part of what the object is; make another resource, and
                delete this one when it isn''t needed'
              fieldPath: .onSchema
            - rule: has(self.onSchemaRef) == has(oldSelf.onSchemaRef)
              message: 'onSchemaRef can''t be added or removed: it is part of what the object is; make another resource, and
                delete this one when it isn''t needed'
              fieldPath: .onSchemaRef
            - rule: has(self.onTable) == has(oldSelf.onTable)
              message: 'onTable can''t be added or removed: it is part of what the object is; make another resource, and delete
                this one when it isn''t needed'
              fieldPath: .onTable
            - rule: has(self.onTableRef) == has(oldSelf.onTableRef)
              message: 'onTableRef can''t be added or removed: it is part of what the object is; make another resource, and
                delete this one when it isn''t needed'
              fieldPath: .onTableRef
            - rule: has(self.onView) == has(oldSelf.onView)
              message: 'onView can''t be added or removed: it is part of what the object is; make another resource, and delete
                this one when it isn''t needed'
              fieldPath: .onView
            - rule: has(self.onViewRef) == has(oldSelf.onViewRef)
              message: 'onViewRef can''t be added or removed: it is part of what the object is; make another resource, and
                delete this one when it isn''t needed'
              fieldPath: .onViewRef
            - rule: has(self.onTag) == has(oldSelf.onTag)
              message: 'onTag can''t be added or removed: it is part of what the object is; make another resource, and delete
                this one when it isn''t needed'
              fieldPath: .onTag
            - rule: has(self.onTagRef) == has(oldSelf.onTagRef)
              message: 'onTagRef can''t be added or removed: it is part of what the object is; make another resource, and
                delete this one when it isn''t needed'
              fieldPath: .onTagRef
            - rule: has(self.onFunction) == has(oldSelf.onFunction)
              message: 'onFunction can''t be added or removed: it is part of what the object is; make another resource, and
                delete this one when it isn''t needed'
              fieldPath: .onFunction
            - rule: has(self.onAllTablesInSchema) == has(oldSelf.onAllTablesInSchema)
              message: 'onAllTablesInSchema can''t be added or removed: it is part of what the object is; make another resource,
                and delete this one when it isn''t needed'
              fieldPath: .onAllTablesInSchema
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
