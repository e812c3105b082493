# Generated from the kind declarations by `make generate`. Do not edit.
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
    - name: LOCKOUT
      jsonPath: .status.lockouts[0]
      type: string
    - name: PROVIDER
      jsonPath: .status.providerConfig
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
        description: 'A Snowflake task: a statement that runs on a schedule, after other tasks, or when a stream has data.'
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
            description: 'A Snowflake task: a statement that runs on a schedule, after other tasks, or when a stream has data.'
            properties:
              providerRef:
                description: ProviderConfig that supplies the account and credentials. Defaults to the one in the annotation
                  freehold.dev/default-provider of the Namespace, or else to the one named default.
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
                    description: Namespace of the ProviderConfig, which must allow the namespace of this resource. Defaults
                      to the namespace of this resource.
                type: object
              useRole:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Role that owns and manages the object. Must be allowed by the ProviderConfig. Defaults to the
                  ProviderConfig's role. Changing it does not transfer the ownership of an existing object.
              deletionPolicy:
                enum:
                - Delete
                - Orphan
                type: string
                description: Whether the object is dropped, or the grant or attachment removed, when the resource is deleted.
                  Delete removes it and Orphan keeps it. An adopted object that holds data is dropped only if Delete is set
                  here. Defaults to the ProviderConfig's deletion.default, or else to the default of the kind. The default
                  of this kind is Delete.
              paused:
                description: If true, no statements are sent to Snowflake, including DROP. Permissions are still checked,
                  and a grant is still revoked if the owner of its object or grantee withdraws consent.
                type: boolean
                default: false
              managementPolicies:
                description: Policies for adoption, drift, observation and updates.
                properties:
                  adoptionPolicy:
                    enum:
                    - adopt
                    - fail-if-exists
                    type: string
                    description: Action to take if the object already exists and this resource has not owned one yet. adopt
                      takes ownership. fail-if-exists leaves it unchanged and reports an error. Defaults to fail-if-exists,
                      except that an existing grant is adopted if the namespace may adopt, or owns the granted role or object.
                      An adopted grant is revoked on removal.
                  assumeApplied:
                    description: If true, values that Snowflake does not return, such as secrets, are not sent when the object
                      is adopted. They are sent when they change.
                    type: boolean
                    default: false
                  driftPolicy:
                    description: Action to take if the object was changed outside Freehold. keep-lockouts reverts the change,
                      but only reports a lock-out, such as a disabled user, a removed key or a revoked role. It also keeps
                      another key or policy body, and the resource is then not Ready. correct reverts those too. detect-only
                      reports all changes and reverts none.
                    enum:
                    - keep-lockouts
                    - correct
                    - detect-only
                    type: string
                    default: keep-lockouts
                  missingPolicy:
                    enum:
                    - Stop
                    - Recreate
                    type: string
                    description: Action to take if the object no longer exists. Stop reports an error. Recreate creates a
                      new, empty object. Defaults to Stop if the object holds data or driftPolicy is detect-only, and to Recreate
                      otherwise.
                  replacedPolicy:
                    enum:
                    - Stop
                    - Follow
                    type: string
                    description: Action to take if another object takes the name, as in a swap. Stop reports an error. Follow
                      adopts it, and is not allowed for database roles. Defaults to the policy of the containing object in
                      the same namespace, or to Stop.
                  observeOnly:
                    description: If true, the object is only observed. It is never claimed, created, altered or dropped.
                    type: boolean
                    default: false
                  createOrAlter:
                    type: boolean
                    description: If true, updates use a single CREATE OR ALTER instead of ALTER, provided that the account
                      supports it and no setting omitted from the spec would be lost. Defaults to false.
                type: object
                default:
                  assumeApplied: false
                  driftPolicy: keep-lockouts
                  observeOnly: false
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
                description: Allows other namespaces to use this object, and the objects in it that set no access of their
                  own. If unset, the access of its schema or database applies. If none of them sets it, other namespaces are
                  denied.
              databaseName:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Name of the database in Snowflake. Case-sensitive. Dots and quotes are treated as part of the
                  name. Once the object exists, an edit must resolve to the same object.
              databaseRef:
                description: Reference to the Database that contains the object. Mutually exclusive with databaseName. Once
                  the object exists, an edit must resolve to the same object.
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
                    description: Namespace of the resource. Defaults to the namespace of the referring resource.
                required:
                - name
                type: object
              schemaName:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Name of the schema in Snowflake. Case-sensitive. Once the object exists, an edit must resolve
                  to the same object.
              schemaRef:
                description: Reference to the Schema that contains the object. Mutually exclusive with schemaName. It implies
                  the database, so databaseName and databaseRef are optional. Once the object exists, an edit must resolve
                  to the same object.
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
                    description: Namespace of the resource. Defaults to the namespace of the referring resource.
                required:
                - name
                type: object
              name:
                description: Name of the object in Snowflake. Case-sensitive. Once the object exists, an edit must resolve
                  to the same object.
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
              warehouseName:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Warehouse that runs the task. If unset, the task is serverless.
              warehouseRef:
                description: Reference to a Warehouse resource. Alternative to warehouseName.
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
                    description: Namespace of the resource. Defaults to the namespace of the referring resource.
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
                type: string
                description: Compute size for the first runs of a serverless task. Snowflake chooses the size for later runs.
              schedule:
                maxLength: 256
                minLength: 1
                type: string
                description: 'Schedule of the task: an interval such as 10 MINUTES, or a cron expression such as USING CRON
                  0 9 * * MON Europe/Berlin.'
              config:
                maxLength: 100000
                minLength: 1
                type: string
                description: JSON object that all tasks in the graph can read. Root tasks only.
              allowOverlappingExecution:
                type: boolean
                description: Legacy form of overlapPolicy. true is equivalent to ALLOW_CHILD_OVERLAP. Root tasks only.
              overlapPolicy:
                enum:
                - NO_OVERLAP
                - ALLOW_CHILD_OVERLAP
                - ALLOW_ALL_OVERLAP
                type: string
                description: Controls whether runs of the task graph can overlap. Root tasks only.
              sessionParameters:
                type: object
                description: Session parameters for runs of the task, by uppercase name.
                maxProperties: 52
                additionalProperties:
                  maxLength: 4096
                  type: string
              userTaskTimeoutMs:
                maximum: 604800000
                minimum: 0
                type: integer
                description: Timeout of a run, in milliseconds. 0 means no timeout.
                format: int64
              suspendTaskAfterNumFailures:
                minimum: 0
                type: integer
                description: Number of consecutive failed runs after which Snowflake suspends the task. 0 disables automatic
                  suspension. Root tasks only.
                format: int64
              errorIntegrationName:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Outbound queue integration that receives error notifications.
              errorIntegrationRef:
                description: Reference to a QueueNotificationIntegration resource. Alternative to errorIntegrationName.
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
                    description: Namespace of the resource. Defaults to the namespace of the referring resource.
                required:
                - name
                type: object
              successIntegrationName:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Outbound queue integration that receives success notifications.
              successIntegrationRef:
                description: Reference to a QueueNotificationIntegration resource. Alternative to successIntegrationName.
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
                    description: Namespace of the resource. Defaults to the namespace of the referring resource.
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
                description: Minimum severity of the log messages to capture.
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
                description: Minimum severity of the events to log.
              traceLevel:
                enum:
                - ALWAYS
                - ON_EVENT
                - PROPAGATE
                - 'OFF'
                type: string
                description: Controls when trace spans are captured.
              comment:
                maxLength: 1000000
                type: string
                description: Comment on the task.
              finalizeName:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Makes this task the finalizer of the named root task. It runs after that graph finishes, regardless
                  of the result.
              finalizeRef:
                description: Reference to the root Task resource, which must be in the same schema. Alternative to finalizeName.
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
                    description: Namespace of the resource. Defaults to the namespace of the referring resource.
                required:
                - name
                type: object
              taskAutoRetryAttempts:
                maximum: 30
                minimum: 0
                type: integer
                description: Number of automatic retries of a failed task graph. Root tasks only.
                format: int64
              userTaskMinimumTriggerIntervalInSeconds:
                maximum: 604800
                minimum: 10
                type: integer
                description: Minimum interval between runs of a stream-triggered task, in seconds.
                format: int64
              targetCompletionInterval:
                maxLength: 64
                minLength: 1
                type: string
                description: Target time for a serverless task to complete, such as 10 MINUTES.
              serverlessTaskMinStatementSize:
                enum:
                - XSMALL
                - SMALL
                - MEDIUM
                - LARGE
                - XLARGE
                - XXLARGE
                type: string
                description: Minimum compute size of a serverless task.
              serverlessTaskMaxStatementSize:
                enum:
                - XSMALL
                - SMALL
                - MEDIUM
                - LARGE
                - XLARGE
                - XXLARGE
                type: string
                description: Maximum compute size of a serverless task.
              after:
                items:
                  description: A predecessor of a task.
                  properties:
                    ref:
                      description: Reference to a Task resource. Alternative to name.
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
                          description: Namespace of the resource. Defaults to the namespace of the referring resource.
                      required:
                      - name
                      type: object
                    name:
                      maxLength: 255
                      minLength: 1
                      pattern: ^[^\x00]+$
                      type: string
                      description: Name of the task in Snowflake. Case-sensitive. It must be in the same schema.
                  type: object
                  x-kubernetes-validations:
                  - message: exactly one of ref and name must be set
                    rule: '(has(self.ref) ? 1 : 0) + (has(self.name) ? 1 : 0) == 1'
                maxItems: 100
                minItems: 1
                type: array
                description: Predecessor tasks. This task runs after all of them have succeeded.
              executeAsUser:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: User on whose behalf the task runs. The task's owner must be allowed to impersonate this user.
                  Defaults to a system user.
              executeAsUserRef:
                description: Reference to a User resource. Alternative to executeAsUser.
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
                    description: Namespace of the resource. Defaults to the namespace of the referring resource.
                required:
                - name
                type: object
              when:
                maxLength: 100000
                minLength: 1
                type: string
                description: Condition that must be true for the task to run, such as SYSTEM$STREAM_HAS_DATA('DB.SCHEMA.STREAM').
              sqlStatement:
                description: Statement or BEGIN ... END block to run.
                maxLength: 1000000
                minLength: 1
                type: string
              suspend:
                type: boolean
                description: Suspends the task. A new task is suspended and runs only once this is false. A started root task
                  is briefly suspended while any task in its graph is changed.
            required:
            - name
            - sqlStatement
            type: object
            x-kubernetes-validations:
            - rule: '(has(self.databaseRef) ? 1 : 0) + (has(self.databaseName) ? 1 : 0) <= 1'
              message: at most one of databaseRef and databaseName may be set
            - rule: '(has(self.schemaRef) ? 1 : 0) + (has(self.schemaName) ? 1 : 0) == 1'
              message: exactly one of schemaRef and schemaName must be set
            - rule: (!has(self.schemaName)) || (has(self.databaseRef) || has(self.databaseName))
              message: schemaName requires databaseRef or databaseName
              fieldPath: .schemaName
            - rule: '(has(self.warehouseName) ? 1 : 0) + (has(self.warehouseRef) ? 1 : 0) + (has(self.userTaskManagedInitialWarehouseSize)
                ? 1 : 0) <= 1'
              message: at most one of warehouseName, warehouseRef and userTaskManagedInitialWarehouseSize may be set
            - rule: '(has(self.finalizeName) ? 1 : 0) + (has(self.finalizeRef) ? 1 : 0) <= 1'
              message: at most one of finalizeName and finalizeRef may be set
            - rule: '(has(self.errorIntegrationName) ? 1 : 0) + (has(self.errorIntegrationRef) ? 1 : 0) <= 1'
              message: at most one of errorIntegrationName and errorIntegrationRef may be set
            - rule: '(has(self.successIntegrationName) ? 1 : 0) + (has(self.successIntegrationRef) ? 1 : 0) <= 1'
              message: at most one of successIntegrationName and successIntegrationRef may be set
            - rule: '(has(self.executeAsUser) ? 1 : 0) + (has(self.executeAsUserRef) ? 1 : 0) <= 1'
              message: at most one of executeAsUser and executeAsUserRef may be set
            - rule: '(has(self.allowOverlappingExecution) ? 1 : 0) + (has(self.overlapPolicy) ? 1 : 0) <= 1'
              message: at most one of allowOverlappingExecution and overlapPolicy may be set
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
              message: sessionParameters contains an unsupported parameter; use a supported name in uppercase
              fieldPath: .sessionParameters
            - rule: (!has(self.schedule)) || (!has(self.after) && !has(self.finalizeName) && !has(self.finalizeRef))
              message: schedule cannot be set with after, finalizeName or finalizeRef
              fieldPath: .schedule
            - rule: (!has(self.after)) || (!has(self.finalizeName) && !has(self.finalizeRef))
              message: after cannot be set with finalizeName or finalizeRef
              fieldPath: .after
            - rule: (!has(self.config) && !has(self.allowOverlappingExecution) && !has(self.overlapPolicy) && !has(self.taskAutoRetryAttempts)
                && !has(self.suspendTaskAfterNumFailures)) || (!has(self.after) && !has(self.finalizeName) && !has(self.finalizeRef))
              message: only a root task can set config, allowOverlappingExecution, overlapPolicy, taskAutoRetryAttempts, suspendTaskAfterNumFailures
            - rule: (!has(self.serverlessTaskMinStatementSize) && !has(self.serverlessTaskMaxStatementSize) && !has(self.targetCompletionInterval))
                || (!has(self.warehouseName) && !has(self.warehouseRef))
              message: serverless statement sizes and targetCompletionInterval cannot be set with a warehouse
            - rule: '!has(self.after) || self.after.all(each, !has(each.name) || self.after.exists_one(other, has(other.name)
                && other.name == each.name))'
              message: after must not list a task twice
              fieldPath: .after
            - rule: '!has(self.after) || self.after.all(each, !has(each.name) || each.name != self.name)'
              message: a task cannot run after itself
              fieldPath: .after
            - rule: '!has(self.finalizeName) || self.finalizeName != self.name'
              message: a task cannot finalize itself
              fieldPath: .finalizeName
          status:
            description: Most recently observed state of the object.
            properties:
              observedGeneration:
                type: integer
                description: The metadata.generation that the conditions are based on.
                format: int64
              conditions:
                items:
                  description: A standard Kubernetes condition that describes one aspect of the resource's state.
                  properties:
                    type:
                      description: Type of the condition, such as Ready.
                      maxLength: 316
                      type: string
                    status:
                      description: 'Status of the condition: True, False or Unknown.'
                      enum:
                      - 'True'
                      - 'False'
                      - Unknown
                      type: string
                    reason:
                      description: Machine-readable reason for the last transition.
                      maxLength: 1024
                      type: string
                    message:
                      description: Human-readable details, including any action to take.
                      maxLength: 32768
                      type: string
                    lastTransitionTime:
                      description: Time at which the status of the condition last changed.
                      format: date-time
                      type: string
                    observedGeneration:
                      type: integer
                      description: The metadata.generation that the condition is based on.
                      format: int64
                  required:
                  - type
                  - status
                  - reason
                  - message
                  - lastTransitionTime
                  type: object
                type: array
                description: Conditions of the resource. Ready means that the object matches the spec. Synced means that the
                  last reconcile succeeded.
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              waitingFor:
                description: The resource or Snowflake object that this resource waits for. It is removed when the wait ends.
                properties:
                  kind:
                    description: Kind of the resource, or the kind that manages the Snowflake object, or else the SQL type
                      of that object.
                    type: string
                  namespace:
                    type: string
                    description: Namespace of the resource. Not set for a cluster-scoped resource or a Snowflake object.
                  name:
                    type: string
                    description: Name of the resource. Not set for a Snowflake object.
                  objectName:
                    type: string
                    description: Fully-qualified name of a Snowflake object.
                  reason:
                    type: string
                    description: NotFound, ReferenceCycle, or the reason of that resource's Ready condition, if it is known.
                required:
                - kind
                type: object
                x-kubernetes-map-type: atomic
              remedy:
                type: string
                description: The action that resolves the current problem. The message of the condition ends with it. It may
                  be absent even if that message names an action.
              offeredTokens:
                items:
                  type: string
                type: array
                description: The values for the annotation freehold.dev/confirm that the conditions offer. Read there what
                  each confirms.
              lastHandledReconcileNow:
                type: string
                description: Last value of the freehold.dev/reconcile-now annotation whose reconcile has succeeded or failed.
              pausedSince:
                format: date-time
                type: string
                description: Time at which the controller first saw that spec.paused is true.
              readySpecHash:
                type: string
                description: Hash of the spec that was last applied, apart from spec.paused. A paused resource is Ready only
                  for that spec.
              notices:
                items:
                  description: A fact about the resource that does not affect its readiness.
                  properties:
                    reason:
                      description: Machine-readable reason. A resource has at most one notice for each reason.
                      type: string
                    message:
                      description: Human-readable details.
                      type: string
                  required:
                  - reason
                  - message
                  type: object
                type: array
                description: Facts that do not affect the readiness of the resource. The Notice condition repeats them.
              lockouts:
                items:
                  type: string
                type: array
                description: First 20 lock-outs that were made outside Freehold and are not reverted, each as a field or a
                  short phrase. The DriftDetected condition has the details.
              fullyQualifiedName:
                type: string
                description: Fully qualified name of the object, as used in SQL.
              providerConfig:
                type: string
                description: Name of the ProviderConfig in use.
              account:
                type: string
                description: Account that contains the object, as ORGANIZATION.ACCOUNT.
              lastAppliedSpecHash:
                type: string
                description: Hash of the field values that were last applied.
              trackedParameters:
                type: object
                description: Fields that were sent to Snowflake and are reset when they are removed from the spec. Each maps
                  to a short hash of its last applied value, which distinguishes drift from a spec change. The hash is empty
                  until that value has been observed.
                x-kubernetes-map-type: atomic
                additionalProperties:
                  type: string
              showOutput:
                type: object
                description: Known, stable columns of the object's row in the SHOW output.
                x-kubernetes-map-type: atomic
                additionalProperties:
                  type: string
              parameters:
                type: object
                description: Effective values of fields that the spec does not set, as of the last full observation.
                x-kubernetes-map-type: atomic
                additionalProperties:
                  type: string
              previousKeyExpiresAt:
                format: date-time
                type: string
                description: Time at which the previous public key of a User is removed. Unset if no previous key is kept.
              unobservableFields:
                items:
                  type: string
                type: array
                description: Fields of the spec that Snowflake did not return in a recognized form, as of the last full observation.
                  Drift in them is not detected.
              unknownProperties:
                items:
                  type: string
                type: array
                description: Properties that have a value in Snowflake and that no field manages, as of the last full observation.
                  A statement that could reset them needs a confirmation.
              outputs:
                type: object
                description: Values that Snowflake generated for the object and that other systems need, such as the identity
                  that a cloud provider must trust.
                x-kubernetes-map-type: atomic
                additionalProperties:
                  type: string
              fromOtherNamespaces:
                items:
                  type: string
                type: array
                description: First 20 grants, attachments and objects that other namespaces have put on the object, as of
                  the last resync.
              inputs:
                description: Inputs of a successful reconcile. They are updated with other status fields, or once after a
                  restart.
                properties:
                  hash:
                    description: Hash of the resource, its claims, its dependencies, its row in the SHOW output and the Freehold
                      release.
                    type: string
                  dependencies:
                    description: Kubernetes objects that the reconcile read, as kind/namespace/name or kind/name.
                    items:
                      type: string
                    type: array
                  listings:
                    type: object
                    description: Hashes of a table's columns and keys. A change to one of them triggers a full observation.
                    x-kubernetes-map-type: atomic
                    additionalProperties:
                      type: string
                required:
                - hash
                - dependencies
                type: object
              warehouseInputs:
                type: string
                description: Hash of the inputs of the last reconcile that needed a warehouse. While they are unchanged, its
                  queries are repeated only at each deepResyncInterval.
            type: object
            default:
              observedGeneration: -1
