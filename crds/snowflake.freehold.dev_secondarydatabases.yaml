# Generated from the kind declarations by `make generate`. Do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: secondarydatabases.snowflake.freehold.dev
spec:
  group: snowflake.freehold.dev
  scope: Namespaced
  names:
    kind: SecondaryDatabase
    listKind: SecondaryDatabaseList
    plural: secondarydatabases
    singular: secondarydatabase
    shortNames:
    - secdb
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
        description: 'A read-only replica of a database in another account. It contains the primary''s data as of the last
          refresh and

          is empty before the first. To refresh it, set refresh or run ALTER DATABASE ... REFRESH from a task.'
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
            description: A read-only replica of a database in another account. It contains the primary's data as of the last
              refresh and is empty before the first. To refresh it, set refresh or run ALTER DATABASE ... REFRESH from a task.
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
                  of this kind is Orphan.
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
              previousName:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Name that the object has now, if name was changed. The object is renamed, and its contents and
                  grants follow. Case-sensitive. It has no effect after the rename.
              dataRetentionTimeInDays:
                maximum: 90
                minimum: 0
                type: integer
                description: Time Travel retention period in days, from 0 to 90. At most 1 on Standard Edition and for transient
                  objects.
                format: int64
              maxDataExtensionTimeInDays:
                maximum: 90
                minimum: 0
                type: integer
                description: Maximum number of days by which Snowflake can extend data retention to keep streams from becoming
                  stale.
                format: int64
              externalVolume:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Default external volume for Iceberg tables.
              externalVolumeRef:
                description: Reference to an ExternalVolume. Alternative to externalVolume.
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
              catalog:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Default catalog integration for Iceberg tables. The built-in catalog is SNOWFLAKE.
              catalogRef:
                description: Reference to a CatalogIntegration. Alternative to catalog.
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
              replaceInvalidCharacters:
                type: boolean
                description: Replaces invalid UTF-8 characters instead of rejecting them in Iceberg tables that use an external
                  catalog.
              defaultDDLCollation:
                maxLength: 256
                type: string
                description: Default collation for new columns. An empty string means no collation and overrides an inherited
                  value.
              defaultNotebookComputePoolCPU:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Default compute pool for CPU notebooks.
              defaultNotebookComputePoolGPU:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Default compute pool for GPU notebooks.
              storageSerializationPolicy:
                enum:
                - COMPATIBLE
                - OPTIMIZED
                type: string
                description: Storage serialization policy for Iceberg data files.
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
                description: Minimum severity of the log messages to capture. Requires an event table.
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
              metricLevel:
                enum:
                - ALL
                - NONE
                type: string
                description: Controls whether metrics are collected.
              traceLevel:
                enum:
                - ALWAYS
                - ON_EVENT
                - PROPAGATE
                - 'OFF'
                type: string
                description: Controls when trace spans are captured. Requires an event table.
              suspendTaskAfterNumFailures:
                minimum: 0
                type: integer
                description: Number of consecutive failures after which a task is suspended. 0 disables automatic suspension.
                format: int64
              taskAutoRetryAttempts:
                maximum: 30
                minimum: 0
                type: integer
                description: Number of automatic retries of a failed task graph.
                format: int64
              userTaskManagedInitialWarehouseSize:
                enum:
                - XSMALL
                - SMALL
                - MEDIUM
                - LARGE
                - XLARGE
                - XXLARGE
                type: string
                description: Compute size for the first runs of a serverless task.
              userTaskTimeoutMs:
                maximum: 604800000
                minimum: 0
                type: integer
                description: Timeout of a task run, in milliseconds.
                format: int64
              userTaskMinimumTriggerIntervalInSeconds:
                maximum: 604800
                minimum: 10
                type: integer
                description: Minimum interval between runs of a triggered task, in seconds.
                format: int64
              quotedIdentifiersIgnoreCase:
                type: boolean
                description: Treats double-quoted identifiers as uppercase. Freehold's own sessions always preserve case.
              enableConsoleOutput:
                type: boolean
                description: Allows procedures to write to the console.
              name:
                description: Name of the database in Snowflake. Case-sensitive. Use the name of the primary so that views
                  with qualified references keep working. To rename the object, change this field and set previousName to
                  the old name.
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
              transient:
                type: boolean
                description: Creates a transient database, which has no Fail-safe and at most 1 day of Time Travel. Changing
                  it requires the freehold.dev/confirm annotation, and drops and recreates the object.
              asReplicaOf:
                description: Primary database, as ORGANIZATION.ACCOUNT.DATABASE. Case-sensitive. The primary's account must
                  allow this account with ALTER DATABASE ... ENABLE REPLICATION TO ACCOUNTS. Changing it requires the freehold.dev/confirm
                  annotation, and drops and recreates the object.
                maxLength: 1024
                minLength: 1
                type: string
              comment:
                maxLength: 1000000
                type: string
                description: Comment on the database.
              refresh:
                maxLength: 256
                minLength: 1
                type: string
                description: Arbitrary string, such as a date. Setting or changing it refreshes the replica. The statement
                  can run for 60 seconds, so use a task for longer refreshes.
            required:
            - name
            - asReplicaOf
            type: object
            x-kubernetes-validations:
            - rule: '(has(self.externalVolume) ? 1 : 0) + (has(self.externalVolumeRef) ? 1 : 0) <= 1'
              message: at most one of externalVolume and externalVolumeRef may be set
            - rule: '(has(self.catalog) ? 1 : 0) + (has(self.catalogRef) ? 1 : 0) <= 1'
              message: at most one of catalog and catalogRef may be set
            - rule: '!(has(self.transient) && self.transient) || !has(self.dataRetentionTimeInDays) || self.dataRetentionTimeInDays
                <= 1'
              message: dataRetentionTimeInDays must be 0 or 1 for a transient object
              fieldPath: .dataRetentionTimeInDays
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
