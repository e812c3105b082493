# Generated from the kind declarations by `make generate`; never edited by hand.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: tasks.snowflake.freehold.dev
spec:
  group: snowflake.freehold.dev
  scope: Namespaced
  names:
    kind: Task
    listKind: TaskList
    plural: tasks
    singular: task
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
    - name: SCHEMA
      jsonPath: .status.showOutput.schema_name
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
        description: A statement that Snowflake runs by a schedule, after other tasks, or when a stream has data.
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
            description: A statement that Snowflake runs by a schedule, after other tasks, or when a stream has data.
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
                description: The Database that holds the object, in place of its name. Can't be changed.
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
              schemaName:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: The schema's stored name. Can't be changed.
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'schemaName can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              schemaRef:
                description: The Schema that holds the object, in place of its name. Can't be changed.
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
                  message: 'schemaRef can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              name:
                description: 'The object''s name as it is stored: case kept, never folded. Can''t be changed.'
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'name can''t be changed: it is part of what the object is; make another resource, and delete this
                    one when it isn''t needed'
              warehouseName:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Warehouse that runs it. Without one, Snowflake's own compute does (serverless).
              warehouseRef:
                description: The Warehouse, in place of its name.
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
                description: Compute of the first runs of a serverless task; afterwards Snowflake chooses.
              schedule:
                maxLength: 256
                minLength: 1
                type: string
                description: 'When it runs: an interval such as 10 MINUTES, or USING CRON 0 9 * * MON Europe/Berlin.'
              config:
                maxLength: 100000
                minLength: 1
                type: string
                description: A JSON object that the tasks of the graph can read. Of a root only.
              allowOverlappingExecution:
                type: boolean
                description: 'The older form of overlapPolicy: true is ALLOW_CHILD_OVERLAP. Of a root only.'
              overlapPolicy:
                enum:
                - NO_OVERLAP
                - ALLOW_CHILD_OVERLAP
                - ALLOW_ALL_OVERLAP
                type: string
                description: Whether runs of the graph may overlap. Of a root only.
              sessionParameters:
                type: object
                description: Parameters of the session that it runs in, by name in upper case.
                maxProperties: 52
                additionalProperties:
                  type: string
              userTaskTimeoutMs:
                maximum: 604800000
                minimum: 0
                type: integer
                description: Milliseconds after which a run is stopped; 0 means never.
                format: int64
              suspendTaskAfterNumFailures:
                minimum: 0
                type: integer
                description: Failed runs in a row after which Snowflake suspends it; 0 turns that off. Takes effect on a root.
                format: int64
              errorIntegrationName:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Notification integration that is told of failures.
              errorIntegrationRef:
                description: 'Not supported: this release has no kind QueueNotificationIntegration; use errorIntegrationName
                  with a name. The notification integration, in place of its name.'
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
              successIntegrationName:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Notification integration that is told of successes.
              successIntegrationRef:
                description: 'Not supported: this release has no kind QueueNotificationIntegration; use successIntegrationName
                  with a name. The notification integration, in place of its name.'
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
                description: Severity from which log messages are kept.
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
              traceLevel:
                enum:
                - ALWAYS
                - ON_EVENT
                - PROPAGATE
                - 'OFF'
                type: string
                description: When spans are traced.
              comment:
                maxLength: 1000000
                type: string
                description: A note for people.
              finalizeName:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: The root task after whose graph it runs, whatever came of that.
              finalizeRef:
                description: The root Task, in place of its name. It lies in the same schema.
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
              taskAutoRetryAttempts:
                maximum: 30
                minimum: 0
                type: integer
                description: How often a graph that failed is tried again by itself. Of a root only.
                format: int64
              userTaskMinimumTriggerIntervalInSeconds:
                maximum: 604800
                minimum: 10
                type: integer
                description: Seconds between runs of a task that a stream triggers.
                format: int64
              targetCompletionInterval:
                maxLength: 64
                minLength: 1
                type: string
                description: Within which a serverless task should be done, such as 10 MINUTES.
              serverlessTaskMinStatementSize:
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
                description: Least compute of a serverless task.
              serverlessTaskMaxStatementSize:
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
                description: Most compute of a serverless task.
              after:
                items:
                  description: A task that another one runs after.
                  properties:
                    ref:
                      description: The Task, in place of its name.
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
                    name:
                      maxLength: 255
                      minLength: 1
                      pattern: ^[^\x00]+$
                      type: string
                      description: Its stored name. It lies in the same schema.
                  type: object
                  x-kubernetes-validations:
                  - message: set exactly one of ref and name
                    rule: '(has(self.ref) ? 1 : 0) + (has(self.name) ? 1 : 0) == 1'
                maxItems: 100
                minItems: 1
                type: array
                description: The tasks that it runs after, once all of them have succeeded.
              executeAsUser:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: User on whose behalf it runs, who must have granted that to the task's owner. By default a user
                  of the system.
              executeAsUserRef:
                description: The User, in place of its name.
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
              when:
                maxLength: 100000
                minLength: 1
                type: string
                description: Condition of a run, such as SYSTEM$STREAM_HAS_DATA('DB.SCHEMA.STREAM').
              sqlStatement:
                description: The statement that it runs, or one block BEGIN ... END.
                maxLength: 1000000
                minLength: 1
                type: string
              suspend:
                type: boolean
                description: Whether it is suspended. A new task is, and runs only once this is false. While a task of its
                  graph is changed, a root that runs is suspended for a moment.
            required:
            - name
            - sqlStatement
            type: object
            x-kubernetes-validations:
            - rule: '(has(self.databaseRef) ? 1 : 0) + (has(self.databaseName) ? 1 : 0) == 1'
              message: set exactly one of databaseRef and databaseName
            - rule: '(has(self.schemaRef) ? 1 : 0) + (has(self.schemaName) ? 1 : 0) == 1'
              message: set exactly one of schemaRef and schemaName
            - rule: '(has(self.warehouseName) ? 1 : 0) + (has(self.warehouseRef) ? 1 : 0) + (has(self.userTaskManagedInitialWarehouseSize)
                ? 1 : 0) <= 1'
              message: set at most one of warehouseName, warehouseRef and userTaskManagedInitialWarehouseSize
            - rule: '(has(self.finalizeName) ? 1 : 0) + (has(self.finalizeRef) ? 1 : 0) <= 1'
              message: set at most one of finalizeName and finalizeRef
            - rule: '(has(self.errorIntegrationName) ? 1 : 0) + (has(self.errorIntegrationRef) ? 1 : 0) <= 1'
              message: set at most one of errorIntegrationName and errorIntegrationRef
            - rule: '(has(self.successIntegrationName) ? 1 : 0) + (has(self.successIntegrationRef) ? 1 : 0) <= 1'
              message: set at most one of successIntegrationName and successIntegrationRef
            - rule: '(has(self.executeAsUser) ? 1 : 0) + (has(self.executeAsUserRef) ? 1 : 0) <= 1'
              message: set at most one of executeAsUser and executeAsUserRef
            - rule: '(has(self.allowOverlappingExecution) ? 1 : 0) + (has(self.overlapPolicy) ? 1 : 0) <= 1'
              message: set at most one of allowOverlappingExecution and overlapPolicy
            - rule: '!has(self.sessionParameters) || self.sessionParameters.all(key, key in [''ABORT_DETACHED_QUERY'', ''AUTOCOMMIT'',
                ''BINARY_INPUT_FORMAT'', ''BINARY_OUTPUT_FORMAT'', ''CLIENT_MEMORY_LIMIT'', ''CLIENT_METADATA_REQUEST_USE_CONNECTION_CTX'',
                ''CLIENT_PREFETCH_THREADS'', ''CLIENT_RESULT_CHUNK_SIZE'', ''CLIENT_RESULT_COLUMN_CASE_INSENSITIVE'', ''CLIENT_SESSION_KEEP_ALIVE'',
                ''CLIENT_SESSION_KEEP_ALIVE_HEARTBEAT_FREQUENCY'', ''CLIENT_TIMESTAMP_TYPE_MAPPING'', ''DATE_INPUT_FORMAT'',
                ''DATE_OUTPUT_FORMAT'', ''ENABLE_UNLOAD_PHYSICAL_TYPE_OPTIMIZATION'', ''ERROR_ON_NONDETERMINISTIC_MERGE'',
                ''ERROR_ON_NONDETERMINISTIC_UPDATE'', ''GEOGRAPHY_OUTPUT_FORMAT'', ''GEOMETRY_OUTPUT_FORMAT'', ''JDBC_TREAT_DECIMAL_AS_INT'',
                ''JDBC_TREAT_TIMESTAMP_NTZ_AS_UTC'', ''JDBC_USE_SESSION_TIMEZONE'', ''JSON_INDENT'', ''LOCK_TIMEOUT'', ''MULTI_STATEMENT_COUNT'',
                ''NOORDER_SEQUENCE_AS_DEFAULT'', ''ODBC_TREAT_DECIMAL_AS_INT'', ''QUERY_TAG'', ''QUOTED_IDENTIFIERS_IGNORE_CASE'',
                ''ROWS_PER_RESULTSET'', ''S3_STAGE_VPCE_DNS_NAME'', ''SIMULATED_DATA_SHARING_CONSUMER'', ''STATEMENT_QUEUED_TIMEOUT_IN_SECONDS'',
                ''STATEMENT_TIMEOUT_IN_SECONDS'', ''STRICT_JSON_OUTPUT'', ''TIMESTAMP_DAY_IS_ALWAYS_24H'', ''TIMESTAMP_INPUT_FORMAT'',
                ''TIMESTAMP_LTZ_OUTPUT_FORMAT'', ''TIMESTAMP_NTZ_OUTPUT_FORMAT'', ''TIMESTAMP_OUTPUT_FORMAT'', ''TIMESTAMP_TYPE_MAPPING'',
                ''TIMESTAMP_TZ_OUTPUT_FORMAT'', ''TIMEZONE'', ''TIME_INPUT_FORMAT'', ''TIME_OUTPUT_FORMAT'', ''TRANSACTION_ABORT_ON_ERROR'',
                ''TRANSACTION_DEFAULT_ISOLATION_LEVEL'', ''TWO_DIGIT_CENTURY_START'', ''UNSUPPORTED_DDL_ACTION'', ''USE_CACHED_RESULT'',
                ''WEEK_OF_YEAR_POLICY'', ''WEEK_START''])'
              message: sessionParameters holds what is no parameter that can be set here; names are in upper case
              fieldPath: .sessionParameters
            - rule: (!has(self.schedule)) || (!has(self.after) && !has(self.finalizeName) && !has(self.finalizeRef))
              message: 'only a root has a schedule: leave it out, or after and finalize'
              fieldPath: .schedule
            - rule: (!has(self.after)) || (!has(self.finalizeName) && !has(self.finalizeRef))
              message: a finalizer runs after no other task
              fieldPath: .after
            - rule: (!has(self.config) && !has(self.allowOverlappingExecution) && !has(self.overlapPolicy) && !has(self.taskAutoRetryAttempts))
                || (!has(self.after) && !has(self.finalizeName) && !has(self.finalizeRef))
              message: 'config, allowOverlappingExecution, overlapPolicy, taskAutoRetryAttempts: of the root of a graph only'
            - rule: (!has(self.serverlessTaskMinStatementSize) && !has(self.serverlessTaskMaxStatementSize) && !has(self.targetCompletionInterval))
                || (!has(self.warehouseName) && !has(self.warehouseRef))
              message: sizes and completion interval are of tasks without a warehouse
            - rule: '!has(self.after) || self.after.all(each, !has(each.name) || self.after.exists_one(other, has(other.name)
                && other.name == each.name))'
              message: 'a task runs after another one once: after names one twice'
              fieldPath: .after
            - rule: '!has(self.after) || self.after.all(each, !has(each.name) || each.name != self.name)'
              message: a task can't run after itself
              fieldPath: .after
            - rule: '!has(self.finalizeName) || self.finalizeName != self.name'
              message: a task can't finalize itself
              fieldPath: .finalizeName
            - rule: has(self.useRole) == has(oldSelf.useRole)
              message: 'useRole can''t be added or removed: it is part of what the object is; make another resource, and delete
                this one when it isn''t needed'
              fieldPath: .useRole
            - rule: has(self.databaseName) == has(oldSelf.databaseName)
              message: 'databaseName can''t be added or removed: it is part of what the object is; make another resource,
                and delete this one when it isn''t needed'
              fieldPath: .databaseName
            - rule: has(self.databaseRef) == has(oldSelf.databaseRef)
              message: 'databaseRef can''t be added or removed: it is part of what the object is; make another resource, and
                delete this one when it isn''t needed'
              fieldPath: .databaseRef
            - rule: has(self.schemaName) == has(oldSelf.schemaName)
              message: 'schemaName can''t be added or removed: it is part of what the object is; make another resource, and
                delete this one when it isn''t needed'
              fieldPath: .schemaName
            - rule: has(self.schemaRef) == has(oldSelf.schemaRef)
              message: 'schemaRef can''t be added or removed: it is part of what the object is; make another resource, and
                delete this one when it isn''t needed'
              fieldPath: .schemaRef
            - rule: '!has(self.errorIntegrationRef)'
              message: 'NotSupported: this release has no kind QueueNotificationIntegration; use errorIntegrationName with
                a name'
              fieldPath: .errorIntegrationRef
            - rule: '!has(self.successIntegrationRef)'
              message: 'NotSupported: this release has no kind QueueNotificationIntegration; use successIntegrationName with
                a name'
              fieldPath: .successIntegrationRef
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
