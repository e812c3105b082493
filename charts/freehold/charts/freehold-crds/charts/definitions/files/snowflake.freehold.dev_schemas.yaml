# Generated from the kind declarations by `make generate`; never edited by hand.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: schemas.snowflake.freehold.dev
spec:
  group: snowflake.freehold.dev
  scope: Namespaced
  names:
    kind: Schema
    listKind: SchemaList
    plural: schemas
    singular: schema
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
      jsonPath: .spec.name
      type: string
    - name: DATABASE
      jsonPath: .status.showOutput.database_name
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
        description: 'A schema: the container of tables, views, stages, tasks and the other objects of a database.'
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
            description: 'A schema: the container of tables, views, stages, tasks and the other objects of a database.'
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
              dataRetentionTimeInDays:
                maximum: 90
                minimum: 0
                type: integer
                description: 'Days that Time Travel reaches back: up to 90; up to 1 on Standard edition and for transient
                  objects.'
                format: int64
              maxDataExtensionTimeInDays:
                maximum: 90
                minimum: 0
                type: integer
                description: Days by which retention may be extended so that streams don't become stale.
                format: int64
              externalVolume:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Default external volume of Iceberg tables.
              externalVolumeRef:
                description: 'Not supported: this release has no kind ExternalVolume; use externalVolume with a name. ExternalVolume
                  to use as default, in place of its name.'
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
              catalog:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Default catalog integration of Iceberg tables; the built-in one is SNOWFLAKE.
              replaceInvalidCharacters:
                type: boolean
                description: Whether invalid UTF-8 in Iceberg tables of an external catalog is replaced instead of refused.
              defaultDDLCollation:
                maxLength: 256
                type: string
                description: Collation of new columns. An empty text pins "no collation" against an inherited one.
              defaultNotebookComputePoolCPU:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Compute pool of CPU notebooks.
              defaultNotebookComputePoolGPU:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Compute pool of GPU notebooks.
              storageSerializationPolicy:
                enum:
                - COMPATIBLE
                - OPTIMIZED
                type: string
                description: Encoding of Iceberg data files.
              logLevel:
                enum:
                - TRACE
                - DEBUG
                - INFO
                - WARN
                - ERROR
                - FATAL
                - 'OFF'
                type: string
                description: Severity from which log messages are kept. Takes effect only with an event table.
              logEventLevel:
                enum:
                - TRACE
                - DEBUG
                - INFO
                - WARN
                - ERROR
                - FATAL
                - 'OFF'
                type: string
                description: Severity from which events are logged.
              metricLevel:
                enum:
                - ALL
                - NONE
                type: string
                description: Whether metrics are collected.
              traceLevel:
                enum:
                - ALWAYS
                - ON_EVENT
                - PROPAGATE
                - 'OFF'
                type: string
                description: When spans are traced. Takes effect only with an event table.
              suspendTaskAfterNumFailures:
                minimum: 0
                type: integer
                description: Consecutive failures after which a task is suspended; 0 turns that off.
                format: int64
              taskAutoRetryAttempts:
                maximum: 30
                minimum: 0
                type: integer
                description: How often a task graph is retried by itself.
                format: int64
              userTaskManagedInitialWarehouseSize:
                enum:
                - XSMALL
                - SMALL
                - MEDIUM
                - LARGE
                - XLARGE
                - XXLARGE
                - X-Small
                - Small
                - Medium
                - Large
                - X-Large
                - 2X-Large
                - X-SMALL
                - X-LARGE
                - 2X-LARGE
                - X2LARGE
                - 2XLARGE
                type: string
                description: Compute size of a serverless task's first runs.
              userTaskTimeoutMs:
                maximum: 604800000
                minimum: 0
                type: integer
                description: Milliseconds after which a task's run is stopped.
                format: int64
              userTaskMinimumTriggerIntervalInSeconds:
                maximum: 604800
                minimum: 10
                type: integer
                description: Seconds between the runs of a triggered task.
                format: int64
              quotedIdentifiersIgnoreCase:
                type: boolean
                description: Whether users' quoted identifiers are folded to upper case. Freehold's own sessions never fold.
              enableConsoleOutput:
                type: boolean
                description: Whether procedures may write to the console.
              databaseName:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: 'The database''s stored name. A single part: dots and quotes belong to the name. Can''t be changed.'
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'databaseName can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              databaseRef:
                description: The Database that holds the schema, in place of its name. Can't be changed.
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
                  message: 'databaseRef can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              name:
                description: 'The schema''s name as it is stored: case kept, never folded. Can''t be changed.'
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'name can''t be changed: it is part of what the object is; make another resource, and delete this
                    one when it isn''t needed'
              transient:
                type: boolean
                description: 'Without Fail-safe, and with at most one day of Time Travel. A change needs the annotation freehold.dev/force-new:
                  the object is dropped and created again.'
              managedAccess:
                type: boolean
                description: Leave all grants on objects inside to the schema's owner; owners of the objects can't grant any
                  more.
              pipeExecutionPaused:
                type: boolean
                description: Whether all pipes inside are paused.
              comment:
                maxLength: 1000000
                type: string
                description: A note for people.
              tags:
                type: object
                description: 'Not supported: declare a TagAssociation for each tag value, so that each has one owner. Tag
                  values by tag name.'
                additionalProperties:
                  type: string
            required:
            - name
            type: object
            x-kubernetes-validations:
            - rule: '(has(self.databaseRef) ? 1 : 0) + (has(self.databaseName) ? 1 : 0) == 1'
              message: set exactly one of databaseRef and databaseName
            - rule: self.name != 'INFORMATION_SCHEMA'
              message: INFORMATION_SCHEMA is reserved by Snowflake
              fieldPath: .name
            - rule: '(has(self.externalVolume) ? 1 : 0) + (has(self.externalVolumeRef) ? 1 : 0) <= 1'
              message: set at most one of externalVolume and externalVolumeRef
            - rule: '!(has(self.transient) && self.transient) || !has(self.dataRetentionTimeInDays) || self.dataRetentionTimeInDays
                <= 1'
              message: 'a transient object keeps at most 1 day of history: set dataRetentionTimeInDays to 0 or 1'
              fieldPath: .dataRetentionTimeInDays
            - rule: has(self.useRole) == has(oldSelf.useRole)
              message: 'useRole can''t be added or removed: it is part of what the object is; make another resource, and delete
                this one when it isn''t needed'
              fieldPath: .useRole
            - rule: '!has(self.externalVolumeRef)'
              message: 'NotSupported: this release has no kind ExternalVolume; use externalVolume with a name'
              fieldPath: .externalVolumeRef
            - rule: has(self.databaseName) == has(oldSelf.databaseName)
              message: 'databaseName can''t be added or removed: it is part of what the object is; make another resource,
                and delete this one when it isn''t needed'
              fieldPath: .databaseName
            - rule: has(self.databaseRef) == has(oldSelf.databaseRef)
              message: 'databaseRef can''t be added or removed: it is part of what the object is; make another resource, and
                delete this one when it isn''t needed'
              fieldPath: .databaseRef
            - rule: '!has(self.tags)'
              message: 'NotSupported: declare a TagAssociation for each tag value, so that each has one owner'
              fieldPath: .tags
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
