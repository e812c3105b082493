# Generated from the kind declarations by `make generate`. Do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: fieldexports.freehold.dev
spec:
  group: freehold.dev
  scope: Namespaced
  names:
    kind: FieldExport
    listKind: FieldExportList
    plural: fieldexports
    singular: fieldexport
    shortNames:
    - fexp
    categories:
    - freehold
  versions:
  - name: v1alpha1
    served: true
    storage: true
    additionalPrinterColumns:
    - name: READY
      jsonPath: .status.conditions[?(@.type=="Ready")].status
      type: string
    - name: KIND
      jsonPath: .spec.from.resource.kind
      type: string
    - name: RESOURCE
      jsonPath: .spec.from.resource.name
      type: string
    - name: PATH
      jsonPath: .spec.from.path
      type: string
      priority: 1
    - name: TARGET
      jsonPath: .status.target
      type: string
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
        description: Copies one value from a resource's status to a key in a ConfigMap or Secret and keeps it up to date.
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
            description: Copies one value from a resource's status to a key in a ConfigMap or Secret and keeps it up to date.
            properties:
              from:
                description: Status field to export.
                properties:
                  resource:
                    description: Resource to read the value from. It must be in the same namespace.
                    properties:
                      kind:
                        description: Kind of the source resource.
                        enum:
                        - APIAuthenticationIntegrationWithAuthorizationCodeGrant
                        - APIAuthenticationIntegrationWithClientCredentials
                        - APIAuthenticationIntegrationWithJWTBearer
                        - APIIntegration
                        - AccountParameter
                        - AccountRole
                        - AccountRoleAssignment
                        - AggregationPolicy
                        - AggregationPolicyApplication
                        - Alert
                        - ApplicationRoleAssignment
                        - AuthenticationPolicy
                        - AuthenticationPolicyAttachment
                        - CatalogIntegration
                        - CatalogLinkedDatabase
                        - ComputePool
                        - CortexAgent
                        - CortexSearchService
                        - DataMetricFunction
                        - DataMetricFunctionAttachment
                        - Database
                        - DatabaseRole
                        - DatabaseRoleAssignment
                        - DynamicTable
                        - EmailNotificationIntegration
                        - EventTable
                        - EventTableAttachment
                        - ExternalAccessIntegration
                        - ExternalFunction
                        - ExternalOAuthIntegration
                        - ExternalStage
                        - ExternalTable
                        - ExternalVolume
                        - FailoverGroup
                        - FileFormat
                        - FunctionJava
                        - FunctionJavascript
                        - FunctionPython
                        - FunctionSQL
                        - FunctionScala
                        - GitRepository
                        - GrantOwnership
                        - GrantPrivilegesToAccountRole
                        - GrantPrivilegesToApplication
                        - GrantPrivilegesToDatabaseRole
                        - GrantPrivilegesToShare
                        - HybridTable
                        - IcebergTable
                        - ImageRepository
                        - InstanceRoleAssignment
                        - InternalStage
                        - JoinPolicy
                        - JoinPolicyApplication
                        - KeyPair
                        - MCPServer
                        - MaskingPolicy
                        - MaskingPolicyApplication
                        - MaterializedView
                        - NetworkPolicy
                        - NetworkPolicyAttachment
                        - NetworkRule
                        - Notebook
                        - OAuthIntegrationForCustomClients
                        - OAuthIntegrationForPartnerApplications
                        - PasswordPolicy
                        - PasswordPolicyAttachment
                        - Pipe
                        - PrimaryConnection
                        - ProcedureJava
                        - ProcedureJavascript
                        - ProcedurePython
                        - ProcedureSQL
                        - ProcedureScala
                        - ProgrammaticAccessToken
                        - ProjectionPolicy
                        - ProjectionPolicyApplication
                        - QueueNotificationIntegration
                        - ReplicationGroup
                        - ResourceMonitor
                        - RoleAccess
                        - RowAccessPolicy
                        - RowAccessPolicyApplication
                        - SAML2Integration
                        - SCIMIntegration
                        - Schema
                        - SecondaryConnection
                        - SecondaryDatabase
                        - SecretWithAuthorizationCodeGrant
                        - SecretWithBasicAuthentication
                        - SecretWithClientCredentials
                        - SecretWithGenericString
                        - SemanticView
                        - Sequence
                        - Service
                        - ServiceRoleAssignment
                        - SessionPolicy
                        - SessionPolicyAttachment
                        - Share
                        - SharedDatabase
                        - StorageIntegrationAWS
                        - StorageIntegrationAzure
                        - StorageIntegrationGCS
                        - StorageLifecyclePolicy
                        - StorageLifecyclePolicyApplication
                        - StreamOnDirectoryTable
                        - StreamOnDynamicTable
                        - StreamOnEventTable
                        - StreamOnExternalTable
                        - StreamOnTable
                        - StreamOnView
                        - Streamlit
                        - Table
                        - TableConstraint
                        - Tag
                        - TagAssociation
                        - Task
                        - User
                        - View
                        - Warehouse
                        - WebhookNotificationIntegration
                        type: string
                      name:
                        description: Name of the resource.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - kind
                    - name
                    type: object
                  path:
                    description: Dot-separated path of the status field, such as `.status.showOutput.name`. Values other than
                      strings are exported as JSON. List indexes are not supported. A path such as `.secretOutputs.oauthClientSecret`
                      names a secret that Snowflake generates.
                    maxLength: 255
                    pattern: ^\.(status|secretOutputs)(\.[^.\[]+)+$
                    type: string
                required:
                - resource
                - path
                type: object
              to:
                description: ConfigMap or Secret key to write, in the same namespace.
                properties:
                  kind:
                    description: 'Kind of the target: ConfigMap or Secret. Sensitive fields can only be exported to a Secret.
                      Immutable.'
                    enum:
                    - ConfigMap
                    - Secret
                    type: string
                    x-kubernetes-validations:
                    - rule: self == oldSelf
                      message: kind is immutable; to change it, create a new resource
                  name:
                    description: Name of the target. If it does not exist, Freehold creates it and deletes it again when its
                      last key is removed. Immutable.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - rule: self == oldSelf
                      message: name is immutable; to change it, create a new resource
                  key:
                    description: Data key to write. A key that already exists is not overwritten. Immutable.
                    maxLength: 253
                    minLength: 1
                    pattern: ^[-._a-zA-Z0-9]+$
                    type: string
                    x-kubernetes-validations:
                    - rule: self == oldSelf
                      message: key is immutable; to change it, create a new resource
                required:
                - kind
                - name
                - key
                type: object
              refreshInterval:
                description: Interval at which the target is checked, from 10s to 24h. Changes to the source value are exported
                  immediately.
                maxLength: 7
                pattern: ^[0-9]+(s|m|h)$
                type: string
                default: 2m
            required:
            - from
            - to
            type: object
            x-kubernetes-validations:
            - rule: '!has(self.refreshInterval) || duration(self.refreshInterval) >= duration(''10s'') && duration(self.refreshInterval)
                <= duration(''24h'')'
              message: refreshInterval must be between 10s and 24h
              fieldPath: .refreshInterval
          status:
            description: State of the last export.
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
              lastExportedValueHash:
                type: string
                description: Hex-encoded SHA-256 hash of the last exported value. Not set for a secret output.
              lastGeneration:
                description: The last request for a new secret, such as a SCIM token. It limits the rate of such requests.
                properties:
                  origin:
                    description: The secret output, and the instance of the object that it belongs to.
                    type: string
                  time:
                    description: Time of the call.
                    format: date-time
                    type: string
                required:
                - origin
                - time
                type: object
              target:
                type: string
                description: Kind, name and key of the target. Set once there is a value to write.
            type: object
            default:
              observedGeneration: -1
