# Generated from the kind declarations by `make generate`. Do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: sqlstatements.snowflake.freehold.dev
spec:
  group: snowflake.freehold.dev
  scope: Namespaced
  names:
    kind: SQLStatement
    listKind: SQLStatementList
    plural: sqlstatements
    singular: sqlstatement
    shortNames:
    - sqlstmt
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
    - name: RUN
      jsonPath: .status.statementsRun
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
        description: 'Runs SQL once, with optional statements to verify and undo its effect. Use it for objects that no other
          kind

          manages.'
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
            description: Runs SQL once, with optional statements to verify and undo its effect. Use it for objects that no
              other kind manages.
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
                  here. Defaults to the ProviderConfig's deletion.default, or else to the default of the kind.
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
                  driftPolicy: keep-lockouts
                  observeOnly: false
              execute:
                description: Statements to run, in order and once each. After they have run, a change waits until the freehold.dev/confirm
                  annotation confirms it. Freehold then runs `revert` followed by the new statements.
                maxLength: 100000
                minLength: 1
                type: string
              revert:
                maxLength: 100000
                minLength: 1
                type: string
                description: Statements that undo `execute`. They run when the resource is deleted and before a changed `execute`.
                  If unset, nothing is undone. Can be changed at any time.
              observe:
                maxLength: 100000
                minLength: 1
                type: string
                description: A single read-only statement that returns rows while the effect of `execute` is present. Its
                  result determines whether any statements run.
              observeExpect:
                items:
                  description: Expected value of a result column.
                  properties:
                    column:
                      description: Name of the column. Case-insensitive.
                      maxLength: 255
                      minLength: 1
                      type: string
                    value:
                      description: Expected value as a string. Case-insensitive. An empty string also matches NULL.
                      maxLength: 4096
                      type: string
                  required:
                  - column
                  - value
                  type: object
                maxItems: 100
                type: array
                description: Column values that must all match in at least one row of `observe`. By default, any row matches.
              update:
                maxLength: 100000
                minLength: 1
                type: string
                description: Statements to run when `observe` returns rows but none matches observeExpect. If unset, the mismatch
                  is only reported.
              idempotent:
                description: Declares that the statements are safe to run more than once. Freehold then reruns them if their
                  outcome is unknown or their effect disappears, even if missingPolicy does not request it.
                type: boolean
                default: false
              dangerousAllowDestructive:
                description: 'Allows destructive statements in `execute` and `update`: DROP, TRUNCATE, DELETE, REMOVE, CREATE
                  OR REPLACE, INSERT OVERWRITE and EXECUTE IMMEDIATE.'
                type: boolean
                default: false
              context:
                description: Database, schema and warehouse of the session.
                properties:
                  database:
                    maxLength: 255
                    minLength: 1
                    pattern: ^[^\x00]+$
                    type: string
                    description: Current database of the session.
                  schema:
                    maxLength: 255
                    minLength: 1
                    pattern: ^[^\x00]+$
                    type: string
                    description: Current schema of the session. Requires database.
                  warehouse:
                    maxLength: 255
                    minLength: 1
                    pattern: ^[^\x00]+$
                    type: string
                    description: Warehouse of the session. Defaults to the warehouse of the ProviderConfig.
                type: object
              timeoutSeconds:
                maximum: 540
                minimum: 1
                type: integer
                description: Timeout of each statement, in seconds. Defaults to the installation's statement timeout, which
                  is 60 by default. Use a Task for long-running work.
                format: int64
            required:
            - execute
            type: object
            x-kubernetes-validations:
            - rule: '!has(self.observeExpect) || has(self.observe)'
              message: observeExpect requires observe
              fieldPath: .observeExpect
            - rule: '!has(self.update) || has(self.observe)'
              message: update requires observe
              fieldPath: .update
            - rule: '!has(self.context) || !has(self.context.schema) || has(self.context.database)'
              message: context.schema requires context.database
              fieldPath: .context
            - rule: '!self.managementPolicies.observeOnly || has(self.observe)'
              message: managementPolicies.observeOnly requires observe
              fieldPath: .observe
          status:
            description: Execution state. The statements and their results are never reported.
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
              providerConfig:
                type: string
                description: Name of the ProviderConfig in use.
              account:
                type: string
                description: Account in which the statements run, as ORGANIZATION.ACCOUNT.
              convergedGeneration:
                type: integer
                description: The last generation whose effect was in place.
                format: int64
              executeHash:
                type: string
                description: Hash of the `execute` value that was run.
              statementsRun:
                type: string
                description: Number of statements that have run, such as `2 of 3`.
              observeResult:
                description: Most recent result of `observe`.
                properties:
                  rowCount:
                    description: Number of rows returned, counted up to 10000.
                    type: integer
                    format: int64
                  matched:
                    description: True if the effect of `execute` is present.
                    type: boolean
                required:
                - rowCount
                - matched
                type: object
            type: object
            default:
              observedGeneration: -1
