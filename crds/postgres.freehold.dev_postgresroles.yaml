# Generated from the kind declarations by `make generate`. Do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    servicebinding.io/provisioned-service: 'true'
  name: postgresroles.postgres.freehold.dev
spec:
  group: postgres.freehold.dev
  scope: Namespaced
  names:
    kind: PostgresRole
    listKind: PostgresRoleList
    plural: postgresroles
    singular: postgresrole
    shortNames:
    - pgrole
    categories:
    - freehold
    - postgres
  versions:
  - name: v1alpha1
    served: true
    storage: true
    additionalPrinterColumns:
    - name: READY
      jsonPath: .status.conditions[?(@.type=="Ready")].status
      type: string
    - name: CLUSTER
      jsonPath: .spec.clusterRef.name
      type: string
    - name: ROLE
      jsonPath: .spec.name
      type: string
    - name: PHASE
      jsonPath: .status.phase
      type: string
    - name: REASON
      jsonPath: .status.conditions[?(@.type=="Ready")].reason
      type: string
    - name: MESSAGE
      jsonPath: .status.conditions[?(@.type=="Ready")].message
      type: string
      priority: 1
    - name: AGE
      jsonPath: .metadata.creationTimestamp
      type: date
    selectableFields:
    - jsonPath: .spec.clusterRef.name
    - jsonPath: .spec.clusterRef.namespace
    subresources:
      status: {}
    schema:
      openAPIV3Schema:
        type: object
        description: 'A login on a PostgresCluster with access to any of its databases, and a Secret in this namespace. The
          cluster

          must allow additionalRoles. Deleting the resource drops the role.'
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
            description: A login on a PostgresCluster with access to any of its databases, and a Secret in this namespace.
              The cluster must allow additionalRoles. Deleting the resource drops the role.
            properties:
              clusterRef:
                description: The PostgresCluster. One in another namespace must list this namespace in allowedNamespaces.
                  Immutable.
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
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: clusterRef is immutable; to change it, create a new resource
              name:
                description: Name of the role, up to 63 ASCII characters. Case-sensitive. An existing role is not adopted.
                  Immutable.
                maxLength: 63
                type: string
                x-kubernetes-validations:
                - message: must have 1 to 63 printable ASCII characters
                  rule: self.matches(r'^[ -~]+$')
                - rule: self == oldSelf
                  message: name is immutable; to change it, create a new resource
              databases:
                items:
                  description: The access of a role to one database.
                  properties:
                    name:
                      description: Name of a database of a PostgresDatabase on the cluster. One in another namespace must
                        list this namespace in allowedAccess.
                      maxLength: 63
                      type: string
                      x-kubernetes-validations:
                      - message: must have 1 to 63 printable ASCII characters
                        rule: self.matches(r'^[ -~]+$')
                    level:
                      description: Read gives the privileges of the database's read-only role, and needs its readOnlyRole.
                        Write gives those of its read-write role.
                      enum:
                      - Read
                      - Write
                      type: string
                    until:
                      format: date-time
                      type: string
                      description: Time at which the access and its sessions end, such as 2027-02-01T17:00:00Z. It needs a
                        running controller.
                      maxLength: 64
                  required:
                  - name
                  - level
                  type: object
                maxItems: 100
                type: array
                description: Databases that the role can use, from PostgreSQL 16. The Secret has the connection details of
                  the first. Removing an entry ends the role's sessions in that database.
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              disabled:
                description: Takes LOGIN from the role and ends its sessions.
                type: boolean
                default: false
              connectionLimit:
                maximum: 2147483647
                minimum: 1
                type: integer
                description: Maximum number of concurrent connections of the role to each instance. By default there is no
                  limit.
                format: int64
              replication:
                description: Allows the role to use replication connections and slots (REPLICATION). The cluster must allow
                  it in privilegedRoles, and each of the databases in allowedAccess.
                type: boolean
                default: false
              monitor:
                description: Gives the role the privileges of pg_monitor. The cluster must allow it in privilegedRoles.
                type: boolean
                default: false
              passwordSecretRef:
                description: Secret with the password. It must have the keys username (set to the role name) and password,
                  and the label cnpg.io/reload=true. By default the password is generated.
                properties:
                  name:
                    description: Name of the object.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              secret:
                description: Name, labels and additional keys of the Secret that clients read. Its default name is that of
                  the resource, followed by -login.
                properties:
                  name:
                    maxLength: 253
                    type: string
                    x-kubernetes-validations:
                    - message: must have only lowercase letters, digits, '-' and '.', with a letter or digit at each end
                      rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                    description: Name of the Secret. Changing it keeps the password and deletes the old Secret. Defaults to
                      the names of the resource, the database and the role type, joined by hyphens.
                  labels:
                    maxProperties: 20
                    type: object
                    x-kubernetes-map-type: atomic
                    description: Additional labels. The prefixes of Kubernetes, CloudNativePG and Freehold are reserved.
                    additionalProperties:
                      maxLength: 63
                      type: string
                      x-kubernetes-validations:
                      - message: must have only letters, digits, '-', '_' and '.', with a letter or digit at each end
                        rule: self.matches(r'^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$')
                  templates:
                    maxProperties: 10
                    type: object
                    x-kubernetes-map-type: atomic
                    description: Additional keys. In each value, $(key) is replaced by a standard key of the Secret, such
                      as $(host), and $$ by a dollar sign. For URLs, use $(username-encoded), $(password-encoded) and $(dbname-encoded).
                    additionalProperties:
                      maxLength: 1024
                      minLength: 1
                      type: string
                type: object
              paused:
                description: Pauses reconciliation. Access still ends while this is true, but none is given.
                type: boolean
                default: false
            required:
            - clusterRef
            - name
            type: object
          status:
            description: Observed state of the role.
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
              phase:
                type: string
                description: One-word summary of the resource's state.
              convergedGeneration:
                type: integer
                description: Most recent generation of the spec that was fully applied.
                format: int64
              lastTransitionTime:
                format: date-time
                type: string
                description: Time at which the resource last started provisioning or left the Ready phase.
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
                description: The roles and databases with a lock-out that is kept. The notice LockoutKept has the details.
              keptLockouts:
                items:
                  description: A copy of a lock-out in a claim, for those who cannot read claims.
                  properties:
                    object:
                      description: The role or database, as ROLE/name or DATABASE/name.
                      type: string
                    change:
                      description: The change that was made with SQL, such as NoLogin.
                      type: string
                    target:
                      type: string
                      description: The database of a revoked CONNECT, or the role of a revoked membership.
                    id:
                      description: The value by which a token names the lock-out.
                      type: string
                  required:
                  - object
                  - change
                  - id
                  type: object
                  x-kubernetes-map-type: atomic
                type: array
                description: Each of those lock-outs.
              applied:
                type: object
                description: The access of each role and database as it was last seen applied, from which lock-outs are recognized.
                x-kubernetes-map-type: atomic
                additionalProperties:
                  description: The access of a role or database as Freehold last saw it applied. The loss of a part of it
                    is a lock-out.
                  properties:
                    timeline:
                      description: Identifies the server and its timeline. A restore, a failover or a major upgrade changes
                        it.
                      type: string
                    oid:
                      description: OID of the role or database.
                      type: integer
                      format: int64
                    open:
                      type: boolean
                      description: True if the role could log in, or the database accepted connections.
                    passwordVersion:
                      type: string
                      description: The resourceVersion of the Secret whose password the role had.
                    inRoles:
                      type: object
                      description: The OID of each role whose member it was.
                      additionalProperties:
                        type: integer
                        format: int64
                    connect:
                      type: string
                      description: The OID and the owner of the database on which it had CONNECT.
                  required:
                  - timeline
                  - oid
                  type: object
                  x-kubernetes-map-type: atomic
              databases:
                items:
                  description: Observed state of the access to one database.
                  properties:
                    name:
                      description: Name of the database.
                      type: string
                    level:
                      type: string
                      description: Level that the role has. Unset if it has none.
                    message:
                      type: string
                      description: Reason why the role lacks the declared level.
                  required:
                  - name
                  type: object
                  x-kubernetes-map-type: atomic
                type: array
                description: Status of each entry.
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              binding:
                description: Secret with the credentials and connection details, also for ServiceBindings (servicebinding.io).
                properties:
                  name:
                    description: Name of the Secret.
                    type: string
                required:
                - name
                type: object
                x-kubernetes-map-type: atomic
              passwordVersion:
                type: string
                description: The resourceVersion of the password Secret that was last applied.
              lastRotation:
                type: string
                description: Hash of the last value of the annotation freehold.dev/rotate-passwords that was applied.
            type: object
            default:
              observedGeneration: -1
        x-kubernetes-validations:
        - rule: size(self.metadata.name) <= 50 && self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')
          message: metadata.name must have at most 50 characters, start with a lowercase letter, and contain only lowercase
            letters, digits and hyphens, because child objects are named after it
