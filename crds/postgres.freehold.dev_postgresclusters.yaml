# Generated from the kind declarations by `make generate`. Do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: postgresclusters.postgres.freehold.dev
spec:
  group: postgres.freehold.dev
  scope: Namespaced
  names:
    kind: PostgresCluster
    listKind: PostgresClusterList
    plural: postgresclusters
    singular: postgrescluster
    shortNames:
    - pgc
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
    - name: CLASS
      jsonPath: .spec.class
      type: string
    - name: PHASE
      jsonPath: .status.phase
      type: string
    - name: INSTANCES
      jsonPath: .status.instances
      type: integer
    - name: UP
      jsonPath: .status.readyInstances
      type: integer
    - name: PRIMARY
      jsonPath: .status.currentPrimary
      type: string
    - name: LAST-BACKUP
      jsonPath: .status.backupStatus.lastSuccessfulBackupTime
      type: date
    - name: VERSION
      jsonPath: .status.currentPgVersion
      type: string
      priority: 1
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
    - jsonPath: .spec.class
    subresources:
      status: {}
    schema:
      openAPIV3Schema:
        type: object
        description: 'A PostgreSQL cluster. Unset fields are inherited from the class. Maps are merged by key, and the items
          of a list

          follow those of the class.'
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
            description: A PostgreSQL cluster. Unset fields are inherited from the class. Maps are merged by key, and the
              items of a list follow those of the class.
            properties:
              instances:
                maximum: 10
                minimum: 1
                type: integer
                description: Number of PostgreSQL instances, from 1 to 10. One is the primary and the rest are standbys.
                format: int64
              storage:
                maxLength: 32
                x-kubernetes-int-or-string: true
                x-kubernetes-validations:
                - message: must be a number with an optional suffix, such as 50Gi or 500m
                  rule: type(self) == int || self.matches(r'^\+?([0-9]+(\.[0-9]*)?|\.[0-9]+)(([numkMGTPE]|[KMGTPE]i)|[eE]([+-]?[0-9]{1,2}))?$')
                description: Size of each instance's data volume. It cannot be decreased.
              walStorage:
                maxLength: 32
                x-kubernetes-int-or-string: true
                x-kubernetes-validations:
                - message: must be a number with an optional suffix, such as 50Gi or 500m
                  rule: type(self) == int || self.matches(r'^\+?([0-9]+(\.[0-9]*)?|\.[0-9]+)(([numkMGTPE]|[KMGTPE]i)|[eE]([+-]?[0-9]{1,2}))?$')
                description: Size of a separate write-ahead log (WAL) volume for each instance. It can be added later, but
                  cannot be decreased or removed.
              postgresVersion:
                maxLength: 8
                type: string
                x-kubernetes-validations:
                - message: must be a major version such as 17, or a minor version such as 17.6
                  rule: self.matches(r'^[0-9]+(\.[0-9]+)?$')
                description: PostgreSQL version, either a major version such as `17` or an exact one such as `17.6`. A newer
                  minor version in the class takes precedence, unless the cluster sets postgresImage.
              postgresImage:
                maxLength: 512
                minLength: 1
                type: string
                description: Container image. Its tag must start with postgresVersion. Defaults to `ghcr.io/cloudnative-pg/postgresql:<postgresVersion>-standard-trixie`.
              imagePullSecrets:
                items:
                  description: Reference to an object in the same namespace.
                  properties:
                    name:
                      description: Name of the object.
                      maxLength: 253
                      minLength: 1
                      type: string
                  required:
                  - name
                  type: object
                maxItems: 50
                type: array
                description: Secrets for pulling images, in the cluster's namespace. Those of the class and of the cluster
                  are all used.
              resources:
                description: Compute resources of each instance.
                properties:
                  requests:
                    maxProperties: 50
                    type: object
                    x-kubernetes-map-type: atomic
                    description: Minimum compute resources reserved for each instance.
                    additionalProperties:
                      maxLength: 32
                      x-kubernetes-int-or-string: true
                      x-kubernetes-validations:
                      - message: must be a number with an optional suffix, such as 50Gi or 500m
                        rule: type(self) == int || self.matches(r'^\+?([0-9]+(\.[0-9]*)?|\.[0-9]+)(([numkMGTPE]|[KMGTPE]i)|[eE]([+-]?[0-9]{1,2}))?$')
                  limits:
                    maxProperties: 50
                    type: object
                    x-kubernetes-map-type: atomic
                    description: Maximum compute resources that each instance may use.
                    additionalProperties:
                      maxLength: 32
                      x-kubernetes-int-or-string: true
                      x-kubernetes-validations:
                      - message: must be a number with an optional suffix, such as 50Gi or 500m
                        rule: type(self) == int || self.matches(r'^\+?([0-9]+(\.[0-9]*)?|\.[0-9]+)(([numkMGTPE]|[KMGTPE]i)|[eE]([+-]?[0-9]{1,2}))?$')
                  claims:
                    items:
                      description: Reference to a resource claim for a device.
                      properties:
                        name:
                          description: Name of the resource claim.
                          maxLength: 63
                          minLength: 1
                          type: string
                        request:
                          maxLength: 63
                          type: string
                          description: Name of a request in the claim. By default all requests are used.
                      required:
                      - name
                      type: object
                    maxItems: 50
                    type: array
                    description: Resource claims for the devices that each instance uses.
                type: object
                x-kubernetes-map-type: atomic
              postgresqlConfig:
                maxProperties: 500
                type: object
                x-kubernetes-map-type: atomic
                description: PostgreSQL parameters (postgresql.conf). Parameters that CloudNativePG manages are rejected.
                additionalProperties:
                  maxLength: 4096
                  type: string
              pgHBA:
                items:
                  maxLength: 4096
                  minLength: 1
                  type: string
                maxItems: 200
                type: array
                description: Client authentication entries (pg_hba.conf), one line per item. The entries of the class come
                  first, then those of the cluster, then CloudNativePG's default entry.
              connectionPooler:
                description: Enables connection poolers for the cluster. The class defines their configuration.
                properties:
                  enabled:
                    type: boolean
                    description: Enables connection poolers. Defaults to false.
                  readWrite:
                    type: boolean
                    description: Enables the pooler for the primary. Defaults to true.
                  readOnly:
                    type: boolean
                    description: Enables the pooler for the standbys. Defaults to true if the cluster has standbys.
                type: object
              backup:
                description: Backup schedule. The class defines the backup destinations, unless objectStoreName is set.
                properties:
                  enabled:
                    type: boolean
                    description: Enables backups. A plan refuses a new class without this field. Defaults to false.
                  schedule:
                    maxLength: 128
                    type: string
                    x-kubernetes-validations:
                    - message: must be a cron expression with five fields, such as '0 2 * * *'
                      rule: self.matches(r'^(\S+\s+){4}\S+$')
                    description: Backup schedule as a five-field cron expression in UTC. For example, `0 2 * * *` runs daily
                      at 02:00.
                  objectStoreName:
                    maxLength: 253
                    minLength: 1
                    type: string
                    description: Existing Barman Cloud ObjectStore in this namespace, which is used for backups and restores
                      instead of the object storage of the class. Freehold never changes or deletes it. After a change, the
                      cluster starts a new archive.
                type: object
              synchronousReplication:
                description: Synchronous replication settings. If neither the cluster nor its class has any, a cluster with
                  standbys that was not adopted gets number 1 and dataDurability preferred.
                properties:
                  method:
                    enum:
                    - any
                    - first
                    type: string
                    description: 'Method for choosing synchronous standbys: any (the default) uses a quorum, and first uses
                      priority order.'
                  number:
                    maximum: 9
                    minimum: 0
                    type: integer
                    description: Number of standbys that must confirm each commit. Must be less than instances. 0 disables
                      synchronous replication, even if the class enables it.
                    format: int64
                  dataDurability:
                    enum:
                    - required
                    - preferred
                    type: string
                    description: Behavior when too few standbys are available. With required (the default), commits wait.
                      With preferred, commits proceed with the available standbys.
                type: object
              class:
                description: Name of the PostgresClusterClass. A cluster can move to another class that keeps its storage
                  classes, the distribution of its image and its archive.
                maxLength: 253
                minLength: 1
                type: string
              clusterDeletionPolicy:
                description: Whether the instances and their data are deleted or retained when the resource is deleted. Defaults
                  to Retain.
                enum:
                - Delete
                - Retain
                type: string
                default: Retain
              adoptionPolicy:
                description: 'Action when an unmanaged CloudNativePG Cluster with the same name exists: adopt takes it over,
                  and fail-if-exists (the default) reports an error. A Cluster is adopted only if this resource and its class
                  match it. One that this resource retained earlier is reclaimed automatically, unless bootstrapFrom is set.'
                enum:
                - adopt
                - fail-if-exists
                type: string
                default: fail-if-exists
              monitoring:
                description: Prometheus scraping. Unset fields are inherited from the class.
                properties:
                  postgresqlMetrics:
                    type: boolean
                    description: Whether Prometheus scrapes the PostgreSQL instances. Defaults to the value in the class.
                  connectionPoolerMetrics:
                    type: boolean
                    description: Whether Prometheus scrapes the connection poolers. Defaults to the value in the class.
                  customQueriesConfigMap:
                    items:
                      description: Reference to a key of a Secret or ConfigMap in the same namespace.
                      properties:
                        name:
                          description: Name of the object.
                          maxLength: 253
                          minLength: 1
                          type: string
                        key:
                          description: Key in the object's data.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      - key
                      type: object
                    maxItems: 100
                    type: array
                    description: ConfigMap keys that contain additional metrics queries in CloudNativePG format.
                type: object
              bootstrapFrom:
                description: Source of the cluster's initial data. By default the cluster starts empty. Immutable.
                properties:
                  volumeSnapshot:
                    description: Restores from VolumeSnapshots.
                    properties:
                      storage:
                        description: Name of the VolumeSnapshot of the data volume.
                        maxLength: 253
                        minLength: 1
                        type: string
                      walStorage:
                        maxLength: 253
                        minLength: 1
                        type: string
                        description: Name of the VolumeSnapshot of the write-ahead log (WAL) volume, if the source had one.
                          Requires spec.walStorage.
                      walArchive:
                        description: WAL archive to replay after restoring the snapshot.
                        properties:
                          serverName:
                            description: Name of the archive, from status.backupStatus of the cluster that wrote it. This
                              is its folder name within the folder of this namespace.
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: must start with a letter or digit, and contain only letters, digits, '-', '_' and '.'
                              rule: self.matches(r'^[A-Za-z0-9][A-Za-z0-9._-]*$')
                        required:
                        - serverName
                        type: object
                    required:
                    - storage
                    type: object
                  objectStorage:
                    description: Restores from backups in the object storage of the class, or in that of backup.objectStoreName.
                    properties:
                      serverName:
                        description: Name of the archive, from status.backupStatus of the cluster that wrote it. This is its
                          folder name within the folder of this namespace.
                        maxLength: 253
                        minLength: 1
                        type: string
                        x-kubernetes-validations:
                        - message: must start with a letter or digit, and contain only letters, digits, '-', '_' and '.'
                          rule: self.matches(r'^[A-Za-z0-9][A-Za-z0-9._-]*$')
                    required:
                    - serverName
                    type: object
                  cluster:
                    description: Clones the current state of a running PostgresCluster. It must be in the same namespace and
                      have the same major version.
                    properties:
                      name:
                        description: Name of the object.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                  recoveryTarget:
                    description: Point at which recovery stops. By default all available WAL is replayed.
                    properties:
                      type:
                        description: 'Type of the target: time (RFC 3339 timestamp), lsn (WAL location), xid (transaction
                          ID), name (restore point) or immediate (as soon as the data is consistent).'
                        enum:
                        - time
                        - lsn
                        - xid
                        - name
                        - immediate
                        type: string
                      value:
                        maxLength: 64
                        type: string
                        description: The target, in the format that type requires. Must be omitted for immediate.
                      exclusive:
                        type: boolean
                        description: Stops just before the target instead of just after it.
                    required:
                    - type
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .value
                      message: recoveryTarget requires a value, except with type immediate, which does not allow one
                      rule: (self.type == 'immediate') == (!has(self.value) || self.value == '')
                    - fieldPath: .value
                      message: value must be a timestamp such as 2026-09-30T02:15:00Z
                      rule: self.type != 'time' || !has(self.value) || self.value.matches(r'^[0-9]{4}-[0-9]{2}-[0-9]{2}[Tt
                        ][0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]{1,6})?([Zz]|[+-][0-9]{2}:[0-9]{2})$')
                    - fieldPath: .value
                      message: value must be an LSN such as 0/3000060
                      rule: self.type != 'lsn' || !has(self.value) || self.value.matches(r'^[0-9A-Fa-f]{1,8}/[0-9A-Fa-f]{1,8}$')
                    - fieldPath: .value
                      message: value must be a transaction ID below 2^32
                      rule: self.type != 'xid' || !has(self.value) || self.value.matches(r'^[0-9]{1,10}$')
                    - fieldPath: .value
                      message: value must be a restore point name of at most 63 bytes
                      rule: self.type != 'name' || !has(self.value) || self.value.matches(r'^[^\x00-\x1f\x7f]{1,63}$')
                type: object
                x-kubernetes-validations:
                - message: exactly one of volumeSnapshot, objectStorage and cluster must be set
                  rule: '(has(self.volumeSnapshot) ? 1 : 0) + (has(self.objectStorage) ? 1 : 0) + (has(self.cluster) ? 1 :
                    0) == 1'
                - fieldPath: .recoveryTarget
                  message: recoveryTarget requires volumeSnapshot or objectStorage; a running cluster is cloned in its current
                    state
                  rule: '!has(self.recoveryTarget) || !has(self.cluster)'
                - fieldPath: .recoveryTarget
                  message: recoveryTarget requires volumeSnapshot.walArchive, to replay the changes after the snapshot
                  rule: '!has(self.recoveryTarget) || !has(self.volumeSnapshot) || has(self.volumeSnapshot.walArchive)'
                - fieldPath: .recoveryTarget
                  message: recoveryTarget must have type time or lsn with objectStorage, because other types do not identify
                    a backup
                  rule: '!has(self.recoveryTarget) || !has(self.objectStorage) || self.recoveryTarget.type in [''time'', ''lsn'']'
                - rule: self == oldSelf
                  message: bootstrapFrom is immutable; to change it, create a new resource
              passwordConfig:
                description: User-provided superuser password. By default a password is generated. Immutable once the cluster
                  exists.
                properties:
                  superuserExternalSecretRef:
                    description: Secret with the superuser password. It must have the keys username (set to postgres) and
                      password, and the label cnpg.io/reload=true.
                    properties:
                      name:
                        description: Name of the object.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                required:
                - superuserExternalSecretRef
                type: object
              postgresMajorUpgradeConfig:
                description: Settings for major version upgrades.
                properties:
                  allow:
                    description: Allows an upgrade when postgresVersion is set to a later major version. All instances are
                      stopped during the upgrade. Defaults to false.
                    type: boolean
                    default: false
                  strategy:
                    description: Upgrade method. The only value is pgUpgrade, which runs pg_upgrade in place.
                    type: string
                    enum:
                    - pgUpgrade
                    default: pgUpgrade
                type: object
              allowedNamespaces:
                items:
                  maxLength: 253
                  minLength: 1
                  type: string
                maxItems: 1000
                type: array
                description: Other namespaces whose PostgresDatabases and PostgresRoles may use this cluster. "*" allows all
                  namespaces. Removing a namespace disables its logins, also those of retained databases, and retains its
                  databases even if they are deleted.
              allowedExtensions:
                items:
                  maxLength: 63
                  type: string
                  x-kubernetes-validations:
                  - message: must be the name of an extension, such as pgcrypto or uuid-ossp
                    rule: self.matches(r'^[A-Za-z0-9_][A-Za-z0-9_.@-]*$')
                maxItems: 100
                type: array
                description: Additional extensions that PostgresDatabases may request. They are installed by the superuser.
                  PostgreSQL's trusted extensions and pg_stat_statements are always allowed. A second entry such as vector@0.8.0
                  lets them request that version.
              allowedAdoptions:
                items:
                  description: Databases and roles that PostgresDatabases in another namespace may adopt.
                  properties:
                    namespace:
                      description: Namespace of the PostgresDatabases.
                      maxLength: 253
                      minLength: 1
                      type: string
                    databases:
                      items:
                        maxLength: 1024
                        minLength: 1
                        type: string
                      maxItems: 100
                      type: array
                      description: Databases that may be adopted, including all their data.
                    roles:
                      items:
                        maxLength: 63
                        type: string
                        x-kubernetes-validations:
                        - message: must have 1 to 63 printable ASCII characters
                          rule: self.matches(r'^[ -~]+$')
                      maxItems: 300
                      type: array
                      description: Roles that may be adopted, including their objects and privileges in every database.
                  required:
                  - namespace
                  type: object
                maxItems: 100
                type: array
                description: Databases and roles that PostgresDatabases in other namespaces may adopt. By default they may
                  adopt nothing.
              allowedRoleOptions:
                items:
                  enum:
                  - additionalRoles
                  - inRoles
                  - createdb
                  - replication
                  type: string
                maxItems: 4
                type: array
                description: Features that PostgresDatabases may use in roles. createdb and replication apply only to this
                  namespace. Removing an entry revokes the attribute or the memberships, but keeps existing additional roles.
                  PostgresRoles need additionalRoles, and lose their access without it. By default none is allowed.
              privilegedRoles:
                items:
                  description: A PostgresRole that may have privileges on the whole server.
                  properties:
                    namespace:
                      description: Namespace of the PostgresRole.
                      maxLength: 253
                      minLength: 1
                      type: string
                    name:
                      description: Name of its role in PostgreSQL.
                      maxLength: 63
                      type: string
                      x-kubernetes-validations:
                      - message: must have 1 to 63 printable ASCII characters
                        rule: self.matches(r'^[ -~]+$')
                    replication:
                      description: Allows REPLICATION. The role can then keep WAL with a slot until the disk is full. Defaults
                        to false.
                      type: boolean
                    monitor:
                      description: Allows the membership in pg_monitor. The role can then read the queries of all tenants.
                        Defaults to false.
                      type: boolean
                  required:
                  - namespace
                  - name
                  type: object
                maxItems: 100
                type: array
                description: The PostgresRoles that may have replication or monitor. Removing an entry revokes them.
                x-kubernetes-list-map-keys:
                - namespace
                - name
                x-kubernetes-list-type: map
              acceptedRoles:
                items:
                  maxLength: 63
                  type: string
                  x-kubernetes-validations:
                  - message: must have 1 to 63 printable ASCII characters
                    rule: self.matches(r'^[ -~]+$')
                maxItems: 100
                type: array
                description: Roles that you manage yourself, such as that of the DBAs. Each database reports the access of
                  these roles and their members as AcceptedAccess, which has no alert.
              hibernated:
                description: Stops all instances and keeps their volumes. Defaults to false.
                type: boolean
                default: false
              paused:
                description: Pauses reconciliation. No changes are made while this is true.
                type: boolean
                default: false
            required:
            - class
            type: object
            x-kubernetes-validations:
            - rule: '!has(self.storage) || quantity(string(self.storage)).isGreaterThan(quantity(''0''))'
              message: storage must be greater than 0, for example 50Gi
              fieldPath: .storage
            - rule: '!has(self.walStorage) || quantity(string(self.walStorage)).isGreaterThan(quantity(''0''))'
              message: walStorage must be greater than 0, for example 50Gi
              fieldPath: .walStorage
            - rule: '!has(self.postgresImage) || self.postgresImage.matches(r''^([^\s:@/]+(:[0-9]+)?/)?[^\s:@]+:[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}(@[A-Za-z][A-Za-z0-9]*([+._-][A-Za-z][A-Za-z0-9]*)*:[0-9A-Fa-f]{32,})?$'')'
              message: postgresImage must be an image with a tag and an optional digest, without a scheme, such as ghcr.io/cloudnative-pg/postgresql:17.6-standard-trixie
              fieldPath: .postgresImage
            - rule: '!has(self.postgresImage) || !self.postgresImage.matches('':latest(@|$)'')'
              message: postgresImage cannot use the tag latest; use a version tag such as 17.6-standard-trixie
              fieldPath: .postgresImage
            - rule: '!has(self.postgresImage) || !has(self.postgresVersion) || self.postgresImage.matches(''^[^@]*:'' + self.postgresVersion.split(''.'')[0]
                + ''([-._A-Za-z][^/@]*)?(@.*)?$'')'
              message: the tag of postgresImage must have the same major version as postgresVersion
              fieldPath: .postgresImage
            - rule: has(self.bootstrapFrom) == has(oldSelf.bootstrapFrom)
              message: bootstrapFrom is immutable and cannot be added or removed; to change it, create a new resource
              fieldPath: .bootstrapFrom
          status:
            description: Observed state of the cluster. In addition to Ready, the conditions include Available (CloudNativePG
              reports a healthy primary) and Converged (the cluster matches the spec).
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
                description: Time at which the cluster last started provisioning or left the Ready phase.
              provisionerRef:
                description: Reference to the CloudNativePG Cluster.
                properties:
                  apiVersion:
                    description: API version of the object.
                    type: string
                  kind:
                    description: Kind of the object.
                    type: string
                  name:
                    description: Name of the object.
                    type: string
                  uid:
                    description: UID of the object, which identifies it as managed by this resource.
                    type: string
                required:
                - apiVersion
                - kind
                - name
                - uid
                type: object
                x-kubernetes-map-type: atomic
              data:
                description: The data of the cluster. Once this is set, a missing CloudNativePG Cluster is created only after
                  a confirmation.
                properties:
                  id:
                    type: string
                    description: Identifier of the data. It is kept when a lost cluster is restored. Unset if it is unknown.
                  systemId:
                    type: string
                    description: PostgreSQL's system identifier.
                  clusterUid:
                    type: string
                    description: UID of the CloudNativePG Cluster that last reported this system identifier.
                  archive:
                    type: string
                    description: Name of the latest archive that has a backup.
                  earlierArchives:
                    items:
                      type: string
                    type: array
                    description: Names of the last 10 earlier archives of this data. The claims stay valid after a restore
                      from one of them.
                  volumeSnapshot:
                    type: string
                    description: Name of the latest VolumeSnapshot of the data volume. Set only without an archive.
                  backupTime:
                    format: date-time
                    type: string
                    description: Time at which that backup ended.
                type: object
                x-kubernetes-map-type: atomic
              provisionerWrite:
                description: The last change to the CloudNativePG Cluster. It is tracked because CloudNativePG reports the
                  effect of a change with a delay.
                properties:
                  generation:
                    description: Generation of the CloudNativePG Cluster after the change.
                    type: integer
                    format: int64
                  time:
                    description: Time of the change.
                    format: date-time
                    type: string
                  answered:
                    description: Whether CloudNativePG has been observed acting on the change.
                    type: boolean
                    default: false
                  settled:
                    description: Whether CloudNativePG has been observed to finish applying the change.
                    type: boolean
                    default: false
                  settledImage:
                    type: string
                    description: Image that all instances last ran. Changed parameters wait while another image is rolled
                      out.
                  digest:
                    description: Hash of the requested configuration, excluding roles.
                    type: string
                    default: ''
                  phase:
                    description: Phase of the CloudNativePG Cluster at the time of the change.
                    type: string
                    default: ''
                required:
                - generation
                - time
                type: object
                x-kubernetes-map-type: atomic
              connectionPoolerStatus:
                description: Status of the connection poolers.
                properties:
                  enabled:
                    description: Whether any pooler is enabled.
                    type: boolean
                  readWriteEnabled:
                    description: Whether the pooler for the primary is enabled.
                    type: boolean
                    default: false
                  readOnlyEnabled:
                    description: Whether the pooler for the standbys is enabled. Always false without standbys.
                    type: boolean
                    default: false
                  uids:
                    items:
                      type: string
                    type: array
                    description: UIDs of the CloudNativePG Poolers.
                required:
                - enabled
                type: object
                x-kubernetes-map-type: atomic
              managedRolesStatus:
                description: Status of the roles of all PostgresDatabases on the cluster.
                properties:
                  reconciled:
                    items:
                      type: string
                    type: array
                    description: Roles that match their declaration.
                  pending:
                    items:
                      type: string
                    type: array
                    description: Roles that are being created or dropped.
                  failed:
                    type: object
                    description: Error message for each role that failed to reconcile. A failure affects only the role's own
                      PostgresDatabase.
                    additionalProperties:
                      type: string
                  roleOwners:
                    type: object
                    description: The PostgresDatabase that owns each role, keyed by role name.
                    additionalProperties:
                      description: The PostgresDatabase or PostgresRole that owns a role.
                      properties:
                        kind:
                          type: string
                          description: Kind of the resource. Unset for a PostgresDatabase.
                        namespace:
                          description: Namespace of the resource.
                          type: string
                        name:
                          description: Name of the resource.
                          type: string
                        uid:
                          description: UID of the resource.
                          type: string
                      required:
                      - namespace
                      - name
                      - uid
                      type: object
                      x-kubernetes-map-type: atomic
                  conflicts:
                    items:
                      description: A request for a role that another PostgresDatabase owns.
                      properties:
                        role:
                          description: Name of the role.
                          type: string
                        claimedBy:
                          description: The PostgresDatabase that owns the role.
                          properties:
                            kind:
                              type: string
                              description: Kind of the resource. Unset for a PostgresDatabase.
                            namespace:
                              description: Namespace of the resource.
                              type: string
                            name:
                              description: Name of the resource.
                              type: string
                            uid:
                              description: UID of the resource.
                              type: string
                          required:
                          - namespace
                          - name
                          - uid
                          type: object
                          x-kubernetes-map-type: atomic
                        attemptedBy:
                          description: The PostgresDatabase that requested the role.
                          properties:
                            kind:
                              type: string
                              description: Kind of the resource. Unset for a PostgresDatabase.
                            namespace:
                              description: Namespace of the resource.
                              type: string
                            name:
                              description: Name of the resource.
                              type: string
                            uid:
                              description: UID of the resource.
                              type: string
                          required:
                          - namespace
                          - name
                          - uid
                          type: object
                          x-kubernetes-map-type: atomic
                      required:
                      - role
                      - claimedBy
                      - attemptedBy
                      type: object
                      x-kubernetes-map-type: atomic
                    type: array
                    description: Roles requested by more than one PostgresDatabase.
                type: object
                x-kubernetes-map-type: atomic
              reservedRoles:
                description: Names of the removed roles of other namespaces. They are reserved until the poolers are recreated.
                properties:
                  namespaces:
                    description: The only namespace that can create each role again, keyed by role name.
                    type: object
                    additionalProperties:
                      type: string
                  poolerUids:
                    description: UIDs of the CloudNativePG Poolers. The names are free once all of these are deleted.
                    items:
                      type: string
                    type: array
                required:
                - namespaces
                - poolerUids
                type: object
                x-kubernetes-map-type: atomic
              standbySessions:
                type: object
                description: Sessions that have yet to be ended, keyed by instance. An entry stays while its standby is unreachable
                  or lags.
                additionalProperties:
                  description: Sessions on a standby that have to end.
                  properties:
                    roleOids:
                      description: OIDs of their roles. A session outlasts the name of a dropped role.
                      items:
                        type: integer
                        format: int64
                      type: array
                    databaseOids:
                      items:
                        type: integer
                        format: int64
                      type: array
                      description: OIDs of the databases in which the sessions of roles without CONNECT end too.
                    roleDatabaseOids:
                      items:
                        type: string
                      type: array
                      description: The OIDs of a role and a database, as ROLE/DATABASE, for each role whose sessions end only
                        in that database.
                    walPosition:
                      type: string
                      description: Position in the WAL up to which the standby accepts the earlier logins. Unset until it
                        is known.
                  required:
                  - roleOids
                  type: object
                  x-kubernetes-map-type: atomic
              resources:
                description: References to the connection details of the cluster.
                properties:
                  configMapRef:
                    description: ConfigMap with the cluster's endpoints.
                    properties:
                      name:
                        description: Name of the object.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                  superUserSecretRef:
                    description: Secret key with the superuser password.
                    properties:
                      name:
                        description: Name of the object.
                        maxLength: 253
                        minLength: 1
                        type: string
                      key:
                        description: Key in the object's data.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    - key
                    type: object
                type: object
                x-kubernetes-map-type: atomic
              backupStatus:
                description: Schedules and results of the backups. Unset if backups are disabled.
                properties:
                  lastSuccessfulBackupTime:
                    format: date-time
                    type: string
                    description: Time at which the last successful backup of any method ended.
                  firstRecoverabilityPoint:
                    format: date-time
                    type: string
                    description: Earliest time that any method can restore.
                  volumeSnapshot:
                    description: Volume snapshot backups.
                    properties:
                      firstRecoverabilityPoint:
                        format: date-time
                        type: string
                        description: Earliest time that can be restored. This is the end of the oldest backup.
                      lastSuccessfulBackupTime:
                        format: date-time
                        type: string
                        description: Time at which the last successful backup ended.
                      lastFailedBackupTime:
                        format: date-time
                        type: string
                        description: Time at which a backup last failed.
                      enabled:
                        description: Whether the schedule is active.
                        type: boolean
                      serverName:
                        type: string
                        description: Name of the archive in object storage. To restore from it, use this value in bootstrapFrom.
                      lastScheduleTime:
                        format: date-time
                        type: string
                        description: Time at which the last backup was scheduled.
                      nextScheduleTime:
                        format: date-time
                        type: string
                        description: Time at which the next backup is scheduled.
                    required:
                    - enabled
                    type: object
                    x-kubernetes-map-type: atomic
                  objectStore:
                    description: Backups to object storage.
                    properties:
                      firstRecoverabilityPoint:
                        format: date-time
                        type: string
                        description: Earliest time that can be restored. This is the end of the oldest backup.
                      lastSuccessfulBackupTime:
                        format: date-time
                        type: string
                        description: Time at which the last successful backup ended.
                      lastFailedBackupTime:
                        format: date-time
                        type: string
                        description: Time at which a backup last failed.
                      enabled:
                        description: Whether the schedule is active.
                        type: boolean
                      serverName:
                        type: string
                        description: Name of the archive in object storage. To restore from it, use this value in bootstrapFrom.
                      lastScheduleTime:
                        format: date-time
                        type: string
                        description: Time at which the last backup was scheduled.
                      nextScheduleTime:
                        format: date-time
                        type: string
                        description: Time at which the next backup is scheduled.
                    required:
                    - enabled
                    type: object
                    x-kubernetes-map-type: atomic
                  earlierArchives:
                    type: object
                    description: The last 10 archives that the cluster no longer writes to, keyed by server name. They are
                      never deleted.
                    additionalProperties:
                      description: Times of the backups in one destination.
                      properties:
                        firstRecoverabilityPoint:
                          format: date-time
                          type: string
                          description: Earliest time that can be restored. This is the end of the oldest backup.
                        lastSuccessfulBackupTime:
                          format: date-time
                          type: string
                          description: Time at which the last successful backup ended.
                        lastFailedBackupTime:
                          format: date-time
                          type: string
                          description: Time at which a backup last failed.
                      type: object
                      x-kubernetes-map-type: atomic
                type: object
                x-kubernetes-map-type: atomic
              restore:
                description: Restore status. Set only if the cluster was created with bootstrapFrom, or restored after it
                  was lost.
                properties:
                  source:
                    description: Source of the restored data.
                    properties:
                      volumeSnapshot:
                        type: string
                        description: Name of the VolumeSnapshot of the data volume.
                      objectStorage:
                        type: string
                        description: Name of the server whose archive was restored.
                      cluster:
                        type: string
                        description: Name of the PostgresCluster that was cloned.
                      requestedRecoveryTarget:
                        description: Point at which recovery was requested to stop.
                        properties:
                          type:
                            description: 'Type of the target: time (RFC 3339 timestamp), lsn (WAL location), xid (transaction
                              ID), name (restore point) or immediate (as soon as the data is consistent).'
                            enum:
                            - time
                            - lsn
                            - xid
                            - name
                            - immediate
                            type: string
                          value:
                            maxLength: 64
                            type: string
                            description: The target, in the format that type requires. Must be omitted for immediate.
                          exclusive:
                            type: boolean
                            description: Stops just before the target instead of just after it.
                        required:
                        - type
                        type: object
                        x-kubernetes-validations:
                        - fieldPath: .value
                          message: recoveryTarget requires a value, except with type immediate, which does not allow one
                          rule: (self.type == 'immediate') == (!has(self.value) || self.value == '')
                        - fieldPath: .value
                          message: value must be a timestamp such as 2026-09-30T02:15:00Z
                          rule: self.type != 'time' || !has(self.value) || self.value.matches(r'^[0-9]{4}-[0-9]{2}-[0-9]{2}[Tt
                            ][0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]{1,6})?([Zz]|[+-][0-9]{2}:[0-9]{2})$')
                        - fieldPath: .value
                          message: value must be an LSN such as 0/3000060
                          rule: self.type != 'lsn' || !has(self.value) || self.value.matches(r'^[0-9A-Fa-f]{1,8}/[0-9A-Fa-f]{1,8}$')
                        - fieldPath: .value
                          message: value must be a transaction ID below 2^32
                          rule: self.type != 'xid' || !has(self.value) || self.value.matches(r'^[0-9]{1,10}$')
                        - fieldPath: .value
                          message: value must be a restore point name of at most 63 bytes
                          rule: self.type != 'name' || !has(self.value) || self.value.matches(r'^[^\x00-\x1f\x7f]{1,63}$')
                    type: object
                    x-kubernetes-map-type: atomic
                  credentialSweep:
                    description: Progress of removing the passwords of restored roles.
                    properties:
                      completed:
                        description: Whether the passwords of all restored roles have been removed.
                        type: boolean
                        default: false
                      clusterUid:
                        type: string
                        description: UID of the CloudNativePG Cluster in which the passwords were removed.
                    type: object
                    x-kubernetes-map-type: atomic
                    default:
                      completed: false
                required:
                - source
                type: object
                x-kubernetes-map-type: atomic
              instances:
                type: integer
                description: Current number of instances.
                format: int64
              readyInstances:
                type: integer
                description: Number of ready instances.
                format: int64
              currentPrimary:
                type: string
                description: Name of the primary's pod.
              currentPgVersion:
                type: string
                description: PostgreSQL major version of the data.
              postgresMajorUpgradeStatus:
                items:
                  description: Status of a major version upgrade.
                  properties:
                    phase:
                      description: Phase of the upgrade.
                      enum:
                      - Blocked
                      - Upgrading
                      - Completed
                      - Failed
                      type: string
                    sourcePgVersion:
                      description: Major version before the upgrade.
                      type: string
                    targetPgVersion:
                      description: Major version after the upgrade.
                      type: string
                    startedAt:
                      format: date-time
                      type: string
                      description: Time at which the upgrade started.
                    completedAt:
                      format: date-time
                      type: string
                      description: Time at which the upgrade completed.
                  required:
                  - phase
                  - sourcePgVersion
                  - targetPgVersion
                  type: object
                  x-kubernetes-map-type: atomic
                type: array
                description: History of the last 10 major version upgrades, oldest first.
            type: object
            default:
              observedGeneration: -1
        x-kubernetes-validations:
        - rule: size(self.metadata.name) <= 50 && self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')
          message: metadata.name must have at most 50 characters, start with a lowercase letter, and contain only lowercase
            letters, digits and hyphens, because child objects are named after it
        - rule: '!has(oldSelf.status) || !has(oldSelf.status.data) || !has(oldSelf.spec.postgresVersion) || has(self.spec.postgresVersion)
            && (int(self.spec.postgresVersion.split(''.'')[0]) >= int(oldSelf.spec.postgresVersion.split(''.'')[0]) || has(oldSelf.status)
            && has(oldSelf.status.currentPgVersion) && self.spec.postgresVersion.split(''.'')[0] == oldSelf.status.currentPgVersion)'
          message: postgresVersion cannot be removed or set to an older major version, except to status.currentPgVersion to
            cancel an upgrade
          fieldPath: .spec.postgresVersion
        - rule: '!has(oldSelf.status) || !has(oldSelf.status.data) || has(self.spec.passwordConfig) == has(oldSelf.spec.passwordConfig)
            && (!has(self.spec.passwordConfig) || self.spec.passwordConfig == oldSelf.spec.passwordConfig)'
          message: passwordConfig is immutable and cannot be added or removed once the cluster exists; to change the password,
            change it in the Secret
          fieldPath: .spec.passwordConfig
        - rule: '!has(oldSelf.status) || !has(oldSelf.status.data) || !has(oldSelf.spec.storage) || has(self.spec.storage)
            && quantity(string(self.spec.storage)).compareTo(quantity(string(oldSelf.spec.storage))) >= 0'
          message: storage cannot be reduced or removed, because volumes cannot shrink; keep or increase it
          fieldPath: .spec.storage
        - rule: '!has(oldSelf.status) || !has(oldSelf.status.data) || !has(oldSelf.spec.walStorage) || has(self.spec.walStorage)
            && quantity(string(self.spec.walStorage)).compareTo(quantity(string(oldSelf.spec.walStorage))) >= 0'
          message: walStorage cannot be reduced or removed, because volumes cannot shrink; keep or increase it
          fieldPath: .spec.walStorage
