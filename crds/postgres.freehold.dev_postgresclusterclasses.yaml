# Generated from the kind declarations by `make generate`. Do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: postgresclusterclasses.postgres.freehold.dev
spec:
  group: postgres.freehold.dev
  scope: Cluster
  names:
    kind: PostgresClusterClass
    listKind: PostgresClusterClassList
    plural: postgresclusterclasses
    singular: postgresclusterclass
    shortNames:
    - pgclass
  versions:
  - name: v1alpha1
    served: true
    storage: true
    additionalPrinterColumns:
    - name: PROVISIONER
      jsonPath: .spec.provisioner
      type: string
    - name: INSTANCES
      jsonPath: .spec.config.instances
      type: integer
    - name: STORAGE
      jsonPath: .spec.config.storage
      type: string
    - name: VERSION
      jsonPath: .spec.config.postgresVersion
      type: string
    - name: PHASE
      jsonPath: .status.phase
      type: string
    - name: CLUSTERS
      jsonPath: .status.clusters
      type: integer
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
    subresources:
      status: {}
    schema:
      openAPIV3Schema:
        type: object
        description: Default settings and provisioner configuration for PostgresClusters.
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
            description: Default settings and provisioner configuration for PostgresClusters.
            properties:
              provisioner:
                description: Operator that runs the clusters. The only value is postgresql.cnpg.io (CloudNativePG). Immutable.
                type: string
                enum:
                - postgresql.cnpg.io
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: provisioner is immutable; to change it, create a new resource
              config:
                description: Default settings, which clusters may override. They are immutable, except that the minor version
                  in postgresVersion and postgresImage can change, which updates the clusters. For other defaults, create
                  a new class and move the clusters to it.
                properties:
                  instances:
                    description: Number of PostgreSQL instances, from 1 to 10. One is the primary and the rest are standbys.
                      Defaults to 1.
                    maximum: 10
                    minimum: 1
                    type: integer
                    format: int64
                    default: 1
                  storage:
                    description: Size of each instance's data volume. Defaults to 50Gi.
                    maxLength: 32
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: must be a number with an optional suffix, such as 50Gi or 500m
                      rule: type(self) == int || self.matches(r'^\+?([0-9]+(\.[0-9]*)?|\.[0-9]+)(([numkMGTPE]|[KMGTPE]i)|[eE]([+-]?[0-9]{1,2}))?$')
                    default: 50Gi
                  walStorage:
                    maxLength: 32
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: must be a number with an optional suffix, such as 50Gi or 500m
                      rule: type(self) == int || self.matches(r'^\+?([0-9]+(\.[0-9]*)?|\.[0-9]+)(([numkMGTPE]|[KMGTPE]i)|[eE]([+-]?[0-9]{1,2}))?$')
                    description: Size of a separate write-ahead log (WAL) volume for each instance. It can be added later,
                      but cannot be decreased or removed.
                  postgresVersion:
                    description: PostgreSQL version, either a major version such as `17` or an exact one such as `17.6`. Clusters
                      cannot use an older version. Defaults to `18`.
                    maxLength: 8
                    type: string
                    x-kubernetes-validations:
                    - message: must be a major version such as 17, or a minor version such as 17.6
                      rule: self.matches(r'^[0-9]+(\.[0-9]+)?$')
                    default: '18'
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
                    description: Client authentication entries (pg_hba.conf), one line per item. The entries of the class
                      come first, then those of the cluster, then CloudNativePG's default entry.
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
                    description: Backup schedule. The class defines the backup destinations.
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
                        description: Backup schedule as a five-field cron expression in UTC. For example, `0 2 * * *` runs
                          daily at 02:00.
                    type: object
                  synchronousReplication:
                    description: Synchronous replication settings. If neither the cluster nor its class has any, a cluster
                      with standbys that was not adopted gets number 1 and dataDurability preferred.
                    properties:
                      method:
                        enum:
                        - any
                        - first
                        type: string
                        description: 'Method for choosing synchronous standbys: any (the default) uses a quorum, and first
                          uses priority order.'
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
                  monitoring:
                    description: Prometheus scraping for clusters of this class.
                    properties:
                      postgresqlMetrics:
                        description: Scraping of the PostgreSQL instances on port 9187.
                        properties:
                          enabled:
                            description: Adds Prometheus scrape annotations to the pods. Defaults to false.
                            type: boolean
                            default: false
                        type: object
                      connectionPoolerMetrics:
                        description: Scraping of the connection poolers on port 9127.
                        properties:
                          enabled:
                            description: Adds Prometheus scrape annotations to the pods. Defaults to false.
                            type: boolean
                            default: false
                        type: object
                    type: object
                type: object
                x-kubernetes-validations:
                - fieldPath: .storage
                  message: storage must be greater than 0, for example 50Gi
                  rule: '!has(self.storage) || quantity(string(self.storage)).isGreaterThan(quantity(''0''))'
                - fieldPath: .walStorage
                  message: walStorage must be greater than 0, for example 50Gi
                  rule: '!has(self.walStorage) || quantity(string(self.walStorage)).isGreaterThan(quantity(''0''))'
                - fieldPath: .postgresImage
                  message: postgresImage must be an image with a tag and an optional digest, without a scheme, such as ghcr.io/cloudnative-pg/postgresql:17.6-standard-trixie
                  rule: '!has(self.postgresImage) || self.postgresImage.matches(r''^([^\s:@/]+(:[0-9]+)?/)?[^\s:@]+:[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}(@[A-Za-z][A-Za-z0-9]*([+._-][A-Za-z][A-Za-z0-9]*)*:[0-9A-Fa-f]{32,})?$'')'
                - fieldPath: .postgresImage
                  message: postgresImage cannot use the tag latest; use a version tag such as 17.6-standard-trixie
                  rule: '!has(self.postgresImage) || !self.postgresImage.matches('':latest(@|$)'')'
                - fieldPath: .postgresImage
                  message: the tag of postgresImage must have the same major version as postgresVersion
                  rule: '!has(self.postgresImage) || !has(self.postgresVersion) || self.postgresImage.matches(''^[^@]*:''
                    + self.postgresVersion.split(''.'')[0] + ''([-._A-Za-z][^/@]*)?(@.*)?$'')'
                - fieldPath: .backup
                  message: backup.schedule is required when backup.enabled is true, for example 0 2 * * *
                  rule: '!has(self.backup) || !has(self.backup.enabled) || !self.backup.enabled || has(self.backup.schedule)'
                - fieldPath: .monitoring
                  message: monitoring.connectionPoolerMetrics requires connectionPooler.enabled
                  rule: '!has(self.monitoring) || !has(self.monitoring.connectionPoolerMetrics) || !self.monitoring.connectionPoolerMetrics.enabled
                    || has(self.connectionPooler) && has(self.connectionPooler.enabled) && self.connectionPooler.enabled'
                - fieldPath: .instances
                  message: instances is immutable; create a new class, and move the clusters to it
                  rule: 'has(self.instances) ? has(oldSelf.instances) && self.instances == oldSelf.instances : !has(oldSelf.instances)'
                - fieldPath: .storage
                  message: storage is immutable; create a new class, and move the clusters to it
                  rule: 'has(self.storage) ? has(oldSelf.storage) && self.storage == oldSelf.storage : !has(oldSelf.storage)'
                - fieldPath: .walStorage
                  message: walStorage is immutable; create a new class, and move the clusters to it
                  rule: 'has(self.walStorage) ? has(oldSelf.walStorage) && self.walStorage == oldSelf.walStorage : !has(oldSelf.walStorage)'
                - fieldPath: .imagePullSecrets
                  message: imagePullSecrets is immutable; create a new class, and move the clusters to it
                  rule: 'has(self.imagePullSecrets) ? has(oldSelf.imagePullSecrets) && self.imagePullSecrets == oldSelf.imagePullSecrets
                    : !has(oldSelf.imagePullSecrets)'
                - fieldPath: .resources
                  message: resources is immutable; create a new class, and move the clusters to it
                  rule: 'has(self.resources) ? has(oldSelf.resources) && self.resources == oldSelf.resources : !has(oldSelf.resources)'
                - fieldPath: .postgresqlConfig
                  message: postgresqlConfig is immutable; create a new class, and move the clusters to it
                  rule: 'has(self.postgresqlConfig) ? has(oldSelf.postgresqlConfig) && self.postgresqlConfig == oldSelf.postgresqlConfig
                    : !has(oldSelf.postgresqlConfig)'
                - fieldPath: .pgHBA
                  message: pgHBA is immutable; create a new class, and move the clusters to it
                  rule: 'has(self.pgHBA) ? has(oldSelf.pgHBA) && self.pgHBA == oldSelf.pgHBA : !has(oldSelf.pgHBA)'
                - fieldPath: .connectionPooler
                  message: connectionPooler is immutable; create a new class, and move the clusters to it
                  rule: 'has(self.connectionPooler) ? has(oldSelf.connectionPooler) && self.connectionPooler == oldSelf.connectionPooler
                    : !has(oldSelf.connectionPooler)'
                - fieldPath: .backup
                  message: backup is immutable; create a new class, and move the clusters to it
                  rule: 'has(self.backup) ? has(oldSelf.backup) && self.backup == oldSelf.backup : !has(oldSelf.backup)'
                - fieldPath: .synchronousReplication
                  message: synchronousReplication is immutable; create a new class, and move the clusters to it
                  rule: 'has(self.synchronousReplication) ? has(oldSelf.synchronousReplication) && self.synchronousReplication
                    == oldSelf.synchronousReplication : !has(oldSelf.synchronousReplication)'
                - fieldPath: .monitoring
                  message: monitoring is immutable; create a new class, and move the clusters to it
                  rule: 'has(self.monitoring) ? has(oldSelf.monitoring) && self.monitoring == oldSelf.monitoring : !has(oldSelf.monitoring)'
                - fieldPath: .postgresVersion
                  message: postgresVersion can only change to another minor version; for another major version, create a new
                    class, and move the clusters to it
                  rule: self.postgresVersion.find('^[0-9]+') == oldSelf.postgresVersion.find('^[0-9]+')
                - fieldPath: .postgresImage
                  message: postgresImage can only change to another minor version or build of the same image; for another,
                    create a new class, and move the clusters to it
                  rule: '!has(self.postgresImage) ? !has(oldSelf.postgresImage) : has(oldSelf.postgresImage) && self.postgresImage.find(''^[^@]*'').find(''^.*:'')
                    == oldSelf.postgresImage.find(''^[^@]*'').find(''^.*:'') && self.postgresImage.find(''^[^@]*'').find(''(^|:)[^:]*$'').find(''[A-Za-z].*'')
                    == oldSelf.postgresImage.find(''^[^@]*'').find(''(^|:)[^:]*$'').find(''[A-Za-z].*'') && self.postgresImage.find(''^[^@]*'').find(''(^|:)[^:]*$'').find(''[^:]+'').find(''^[0-9]+'')
                    == oldSelf.postgresImage.find(''^[^@]*'').find(''(^|:)[^:]*$'').find(''[^:]+'').find(''^[0-9]+'')'
                default:
                  instances: 1
                  storage: 50Gi
                  postgresVersion: '18'
              cnpg:
                description: CloudNativePG settings. Clusters cannot override them, and changes apply to all clusters of the
                  class.
                properties:
                  primaryUpdateMethod:
                    description: 'Method for updating the primary: restart (the default) restarts it in place, and switchover
                      first promotes a standby. switchover requires at least two instances.'
                    enum:
                    - restart
                    - switchover
                    type: string
                    default: restart
                  connectionPooler:
                    description: Configuration of the connection poolers. Required if a cluster enables poolers.
                    properties:
                      instances:
                        description: Number of PgBouncer pods in each pooler, from 1 to 10. Defaults to 3.
                        maximum: 10
                        minimum: 1
                        type: integer
                        format: int64
                        default: 3
                      mode:
                        description: Pool mode, which determines how long a client keeps a server connection. Defaults to
                          transaction. CloudNativePG does not support statement mode.
                        enum:
                        - session
                        - transaction
                        type: string
                        default: transaction
                      config:
                        maxProperties: 500
                        type: object
                        x-kubernetes-map-type: atomic
                        description: PgBouncer parameters. Only those supported by CloudNativePG are allowed.
                        additionalProperties:
                          maxLength: 4096
                          type: string
                    type: object
                  backup:
                    description: Backup destinations. Required if a cluster enables backups.
                    properties:
                      target:
                        description: Instance from which scheduled backups and offline snapshots are taken. All other backups
                          are taken from the primary. Defaults to prefer-standby.
                        enum:
                        - primary
                        - prefer-standby
                        type: string
                        default: prefer-standby
                      volumeSnapshot:
                        description: Volume snapshot backups. They are fast, but do not allow point-in-time recovery without
                          a WAL archive.
                        properties:
                          className:
                            maxLength: 253
                            minLength: 1
                            type: string
                            description: VolumeSnapshotClass for the data volume. Defaults to the storage driver's default
                              class.
                          walClassName:
                            maxLength: 253
                            minLength: 1
                            type: string
                            description: VolumeSnapshotClass for the write-ahead log (WAL) volume. Defaults to className.
                          snapshotOwnerReference:
                            description: Owner of the snapshots. With cluster, they are deleted with the cluster. With none
                              (the default), they are kept.
                            enum:
                            - none
                            - cluster
                            type: string
                            default: none
                          online:
                            description: Whether snapshots are taken while the instance is running. A cluster with walStorage
                              then also needs object storage. With false, the instance is stopped for each snapshot. Defaults
                              to true.
                            type: boolean
                            default: true
                          labels:
                            maxProperties: 500
                            type: object
                            x-kubernetes-map-type: atomic
                            description: Labels added to the snapshots.
                            additionalProperties:
                              maxLength: 4096
                              type: string
                          annotations:
                            maxProperties: 500
                            type: object
                            x-kubernetes-map-type: atomic
                            description: Annotations added to the snapshots.
                            additionalProperties:
                              maxLength: 4096
                              type: string
                          retentionPolicy:
                            maxLength: 8
                            type: string
                            x-kubernetes-validations:
                            - message: must be a number of days, such as 30d
                              rule: self.matches(r'^[1-9][0-9]*d$')
                            description: Retention period of snapshots in days, for example `30d`. The last snapshot before
                              that period is kept too. By default snapshots are kept forever.
                        type: object
                      barmanObjectStore:
                        description: Backups to object storage. They allow recovery to any point in time after the first backup.
                        properties:
                          destinationPath:
                            description: 'Location of the backups: `s3://bucket/path`, `gs://bucket/path`, or the URL of an
                              Azure container and path. Each namespace has a subfolder. After a change, each cluster starts
                              a new archive.'
                            maxLength: 1024
                            minLength: 1
                            type: string
                          endpointURL:
                            maxLength: 1024
                            minLength: 1
                            type: string
                            description: Endpoint URL of S3-compatible object storage. Defaults to AWS S3. After a change,
                              each cluster starts a new archive.
                          retentionPolicy:
                            maxLength: 8
                            type: string
                            x-kubernetes-validations:
                            - message: must be a number of days, such as 30d
                              rule: self.matches(r'^[1-9][0-9]*d$')
                            description: Retention period of backups in days, for example `30d`. By default backups are kept
                              forever.
                        required:
                        - destinationPath
                        type: object
                    type: object
                  sharedPreloadLibraries:
                    items:
                      maxLength: 63
                      type: string
                      x-kubernetes-validations:
                      - message: must be the name of one library without a path, such as pg_stat_statements
                        rule: self.matches(r'^[A-Za-z0-9_][A-Za-z0-9_.-]*$')
                    maxItems: 20
                    type: array
                    description: Libraries that the servers load at startup, such as pg_stat_statements. They must be in the
                      image. A change restarts the servers. If unset, the list in the CloudNativePG Cluster is left as it
                      is; an empty list clears it.
                  storageClass:
                    maxLength: 253
                    minLength: 1
                    type: string
                    description: StorageClass of the data volumes. Defaults to the default StorageClass.
                  walStorageClass:
                    maxLength: 253
                    minLength: 1
                    type: string
                    description: StorageClass of the write-ahead log (WAL) volumes. Defaults to the default StorageClass.
                  template:
                    description: Other fields of the CloudNativePG objects, such as the placement of pods and the credentials
                      for object storage.
                    properties:
                      cluster:
                        type: object
                        x-kubernetes-map-type: atomic
                        x-kubernetes-preserve-unknown-fields: true
                        description: Fields of the spec of each CloudNativePG Cluster, such as affinity or priorityClassName.
                      pooler:
                        type: object
                        x-kubernetes-map-type: atomic
                        x-kubernetes-preserve-unknown-fields: true
                        description: Fields of the spec of each Pooler, such as its pod template.
                      objectStore:
                        type: object
                        x-kubernetes-map-type: atomic
                        x-kubernetes-preserve-unknown-fields: true
                        description: Fields of the spec of each ObjectStore, such as configuration.s3Credentials.
                    type: object
                type: object
            required:
            - provisioner
            type: object
            x-kubernetes-validations:
            - rule: (!has(self.cnpg)) || (self.provisioner == 'postgresql.cnpg.io')
              message: cnpg requires provisioner postgresql.cnpg.io
              fieldPath: .cnpg
            - rule: self.provisioner != 'postgresql.cnpg.io' || has(self.cnpg)
              message: 'provisioner postgresql.cnpg.io requires cnpg; for the defaults, set cnpg: {}'
            - rule: '!(has(self.config.connectionPooler) && has(self.config.connectionPooler.enabled) && self.config.connectionPooler.enabled)
                || has(self.cnpg) && has(self.cnpg.connectionPooler)'
              message: config.connectionPooler.enabled requires cnpg.connectionPooler; for the defaults, set it to {}
              fieldPath: .config
            - rule: '!(has(self.config.backup) && has(self.config.backup.enabled) && self.config.backup.enabled) || has(self.cnpg)
                && has(self.cnpg.backup) && (has(self.cnpg.backup.volumeSnapshot) || has(self.cnpg.backup.barmanObjectStore))'
              message: config.backup.enabled requires cnpg.backup.volumeSnapshot or cnpg.backup.barmanObjectStore
              fieldPath: .config
          status:
            description: Observed state of the class.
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
              clusters:
                type: integer
                description: Number of PostgresClusters that use this class. Deletion is blocked until it is 0.
                format: int64
            type: object
            default:
              observedGeneration: -1
