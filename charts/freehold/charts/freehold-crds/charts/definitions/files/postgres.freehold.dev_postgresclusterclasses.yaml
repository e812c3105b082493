# Generated from the kind declarations by `make generate`; never edited by hand.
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
    categories:
    - freehold
    - postgres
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
        description: What clusters of this class are like, as long as they don't say otherwise, and how they are run.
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
            description: What clusters of this class are like, as long as they don't say otherwise, and how they are run.
            properties:
              provisioner:
                description: 'What runs the clusters: postgresql.cnpg.io, which is CloudNativePG. Can''t be changed.'
                type: string
                enum:
                - postgresql.cnpg.io
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'provisioner can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              config:
                description: Settings that clusters may override. Clusters rely on them; make another class for others. Can't
                  be changed.
                properties:
                  instances:
                    description: 'Number of servers: one primary, the others its standbys.'
                    maximum: 10
                    minimum: 1
                    type: integer
                    format: int64
                    default: 1
                  storage:
                    description: Size of each server's volume.
                    maxLength: 32
                    pattern: ^\+?([0-9]+(\.[0-9]*)?|\.[0-9]+)(([numkMGTPE]|[KMGTPE]i)|[eE]([+-]?[0-9]{1,2}))?$
                    x-kubernetes-int-or-string: true
                    default: 50Gi
                  walStorage:
                    maxLength: 32
                    pattern: ^\+?([0-9]+(\.[0-9]*)?|\.[0-9]+)(([numkMGTPE]|[KMGTPE]i)|[eE]([+-]?[0-9]{1,2}))?$
                    x-kubernetes-int-or-string: true
                    description: Size of a volume of its own for the write-ahead log of each server. It can be added later,
                      can only grow, and can't be removed.
                  postgresVersion:
                    description: 'Version of PostgreSQL: `17` for its latest minor release, or `17.6`. Clusters can''t have
                      an older one.'
                    maxLength: 8
                    pattern: ^[0-9]+(\.[0-9]+)?$
                    type: string
                    default: '18'
                  postgresImage:
                    maxLength: 512
                    minLength: 1
                    type: string
                    description: Image in place of CloudNativePG's own for that version. It has a tag, whose major version
                      is that one.
                  imagePullSecrets:
                    items:
                      description: Something in the same namespace.
                      properties:
                        name:
                          description: Its name.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                    maxItems: 50
                    type: array
                    description: Secrets that images are pulled with, in the cluster's namespace.
                  resources:
                    description: What each server gets of its node.
                    properties:
                      requests:
                        maxProperties: 50
                        type: object
                        description: What is set aside for it.
                        additionalProperties:
                          maxLength: 32
                          pattern: ^\+?([0-9]+(\.[0-9]*)?|\.[0-9]+)(([numkMGTPE]|[KMGTPE]i)|[eE]([+-]?[0-9]{1,2}))?$
                          x-kubernetes-int-or-string: true
                      limits:
                        maxProperties: 50
                        type: object
                        description: What it can't exceed.
                        additionalProperties:
                          maxLength: 32
                          pattern: ^\+?([0-9]+(\.[0-9]*)?|\.[0-9]+)(([numkMGTPE]|[KMGTPE]i)|[eE]([+-]?[0-9]{1,2}))?$
                          x-kubernetes-int-or-string: true
                      claims:
                        items:
                          description: A claim for a device.
                          properties:
                            name:
                              description: Name of the claim.
                              maxLength: 63
                              minLength: 1
                              type: string
                            request:
                              maxLength: 63
                              type: string
                              description: Which of its requests; by default all.
                          required:
                          - name
                          type: object
                        maxItems: 50
                        type: array
                        description: Devices that it uses.
                    type: object
                  postgresqlConfig:
                    maxProperties: 500
                    type: object
                    description: Parameters of PostgreSQL (postgresql.conf). CloudNativePG sets some itself; those are refused.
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
                    description: 'Lines of pg_hba.conf: who may connect from where, and how they prove who they are. They
                      come before CloudNativePG''s own last line.'
                  connectionPooler:
                    description: Connection poolers in front of the cluster. How they are set up is the class's matter.
                    properties:
                      enabled:
                        type: boolean
                        description: Whether there are any. By default not.
                      readWrite:
                        type: boolean
                        description: Whether there is one to the primary. By default there is.
                      readOnly:
                        type: boolean
                        description: Whether there is one to the standbys. By default there is wherever there are standbys.
                    type: object
                  backup:
                    description: Backups. Where they go is the class's matter.
                    properties:
                      enabled:
                        type: boolean
                        description: Whether any are taken. By default not.
                      schedule:
                        maxLength: 128
                        pattern: ^(\S+\s+){4}\S+$
                        type: string
                        description: 'When, as a cron expression of five fields, in UTC: `0 2 * * *` is every night at two.'
                    type: object
                  synchronousReplication:
                    description: Standbys that commits wait for. By default none.
                    properties:
                      method:
                        description: Whether any of the standbys will do, or the first ones in their order.
                        enum:
                        - any
                        - first
                        type: string
                        default: any
                      number:
                        description: How many standbys a commit waits for; fewer than there are instances. 0 for none, whatever
                          the class says.
                        maximum: 9
                        minimum: 0
                        type: integer
                        format: int64
                      dataDurability:
                        description: 'What happens while there are too few standbys: commits wait, or do with those that there
                          are.'
                        enum:
                        - required
                        - preferred
                        type: string
                        default: required
                    required:
                    - number
                    type: object
                  monitoring:
                    description: What is scraped by Prometheus.
                    properties:
                      postgresqlMetrics:
                        description: The servers, at port 9187.
                        properties:
                          enabled:
                            description: Whether there are.
                            type: boolean
                            default: false
                        type: object
                      connectionPoolerMetrics:
                        description: The connection poolers, at port 9127.
                        properties:
                          enabled:
                            description: Whether there are.
                            type: boolean
                            default: false
                        type: object
                    type: object
                type: object
                x-kubernetes-validations:
                - fieldPath: .storage
                  message: 'storage must be more than 0: write a size such as 50Gi'
                  rule: '!has(self.storage) || quantity(string(self.storage)).isGreaterThan(quantity(''0''))'
                - fieldPath: .walStorage
                  message: 'walStorage must be more than 0: write a size such as 50Gi'
                  rule: '!has(self.walStorage) || quantity(string(self.walStorage)).isGreaterThan(quantity(''0''))'
                - fieldPath: .postgresImage
                  message: postgresImage must be an image with a tag, such as ghcr.io/cloudnative-pg/postgresql:17.6; a digest
                    may follow, and a scheme (https://) doesn't belong to it
                  rule: '!has(self.postgresImage) || self.postgresImage.matches(r''^([^\s:@/]+(:[0-9]+)?/)?[^\s:@]+:[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}(@[A-Za-z][A-Za-z0-9]*([+._-][A-Za-z][A-Za-z0-9]*)*:[0-9A-Fa-f]{32,})?$'')'
                - fieldPath: .postgresImage
                  message: 'postgresImage can''t have the tag latest, which doesn''t tell the version: use a tag such as 17.6'
                  rule: '!has(self.postgresImage) || !self.postgresImage.matches('':latest(@|$)'')'
                - fieldPath: .postgresImage
                  message: 'postgresImage has a tag of another major version than postgresVersion: set both to the same one'
                  rule: '!has(self.postgresImage) || !has(self.postgresVersion) || self.postgresImage.matches(''^[^@]*:''
                    + self.postgresVersion.split(''.'')[0] + ''([-._A-Za-z][^/@]*)?(@.*)?$'')'
                - fieldPath: .backup
                  message: 'backup.schedule is needed while backup.enabled is true: write when, as in 0 2 * * *'
                  rule: '!has(self.backup) || !has(self.backup.enabled) || !self.backup.enabled || has(self.backup.schedule)'
                - fieldPath: .monitoring
                  message: 'monitoring.connectionPoolerMetrics needs connectionPooler.enabled: there is nothing to scrape
                    without'
                  rule: '!has(self.monitoring) || !has(self.monitoring.connectionPoolerMetrics) || !self.monitoring.connectionPoolerMetrics.enabled
                    || has(self.connectionPooler) && has(self.connectionPooler.enabled) && self.connectionPooler.enabled'
                - rule: self == oldSelf
                  message: 'config can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
                default:
                  instances: 1
                  storage: 50Gi
                  postgresVersion: '18'
              cnpg:
                description: How CloudNativePG runs the clusters.
                properties:
                  primaryUpdateMethod:
                    description: 'How the primary is updated: restarted, or after a standby has taken over, which needs one.'
                    enum:
                    - restart
                    - switchover
                    type: string
                    default: restart
                  connectionPooler:
                    description: How connection poolers are set up. Needed by clusters that have any.
                    properties:
                      instances:
                        description: Number of poolers of each sort.
                        maximum: 10
                        minimum: 1
                        type: integer
                        format: int64
                        default: 3
                      mode:
                        description: How long a client keeps its connection to the server. CloudNativePG has no mode statement.
                        enum:
                        - session
                        - transaction
                        type: string
                        default: transaction
                      config:
                        maxProperties: 500
                        type: object
                        description: Parameters of PgBouncer, of those that CloudNativePG takes.
                        additionalProperties:
                          maxLength: 4096
                          type: string
                    type: object
                  backup:
                    description: Where backups go. Needed by clusters that take any.
                    properties:
                      target:
                        description: Which server backups are taken from.
                        enum:
                        - primary
                        - prefer-standby
                        type: string
                        default: prefer-standby
                      volumeSnapshot:
                        description: 'Snapshots of volumes: fast, but without the log nothing between two of them can be had
                          back.'
                        properties:
                          className:
                            maxLength: 253
                            minLength: 1
                            type: string
                            description: VolumeSnapshotClass of the data; by default the storage driver's own.
                          walClassName:
                            maxLength: 253
                            minLength: 1
                            type: string
                            description: VolumeSnapshotClass of the volumes for the write-ahead log; by default that of the
                              data.
                          snapshotOwnerReference:
                            description: Whether snapshots go with the cluster, or outlive it.
                            enum:
                            - none
                            - cluster
                            type: string
                            default: none
                          online:
                            description: Whether snapshots are taken while the server runs.
                            type: boolean
                            default: true
                          labels:
                            maxProperties: 500
                            type: object
                            description: Labels of the snapshots.
                            additionalProperties:
                              maxLength: 4096
                              type: string
                          annotations:
                            maxProperties: 500
                            type: object
                            description: Annotations of the snapshots.
                            additionalProperties:
                              maxLength: 4096
                              type: string
                        type: object
                      barmanObjectStore:
                        description: 'Object storage: any moment since the first backup can be had back.'
                        properties:
                          destinationPath:
                            description: Where backups lie, as s3://bucket/path. Each cluster has the folder namespace/name
                              below it.
                            maxLength: 1024
                            minLength: 1
                            type: string
                          endpointURL:
                            maxLength: 1024
                            minLength: 1
                            type: string
                            description: URL of the storage; by default that of AWS.
                          s3Credentials:
                            description: Keys for it, from Secrets in each cluster's own namespace.
                            properties:
                              accessKeyId:
                                description: The access key's id.
                                properties:
                                  name:
                                    description: Its name.
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                  key:
                                    description: Key in its data.
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                required:
                                - name
                                - key
                                type: object
                              secretAccessKey:
                                description: The access key itself.
                                properties:
                                  name:
                                    description: Its name.
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                  key:
                                    description: Key in its data.
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                required:
                                - name
                                - key
                                type: object
                            required:
                            - accessKeyId
                            - secretAccessKey
                            type: object
                          wal:
                            description: How the write-ahead log is stored.
                            properties:
                              compression:
                                enum:
                                - gzip
                                - bzip2
                                - snappy
                                type: string
                                description: How it is compressed. By default not.
                              encryption:
                                enum:
                                - AES256
                                - aws:kms
                                type: string
                                description: How the storage encrypts it. By default as the bucket says.
                            type: object
                          retentionPolicy:
                            maxLength: 8
                            pattern: ^[1-9][0-9]*d$
                            type: string
                            description: How long backups are kept, as `30d`. By default for ever.
                        required:
                        - destinationPath
                        - s3Credentials
                        type: object
                    type: object
                  storageClass:
                    maxLength: 253
                    minLength: 1
                    type: string
                    description: StorageClass of the volumes; by default the installation's default.
                  walStorageClass:
                    maxLength: 253
                    minLength: 1
                    type: string
                    description: StorageClass of the volumes for the write-ahead log; by default the installation's default.
                  affinity:
                    description: Nodes for the servers, and how far these keep from one another.
                    properties:
                      enablePodAntiAffinity:
                        type: boolean
                        description: Whether servers keep away from one another. By default they do.
                      topologyKey:
                        maxLength: 317
                        minLength: 1
                        type: string
                        description: Label of nodes within whose values they keep away; by default kubernetes.io/hostname.
                      podAntiAffinityType:
                        enum:
                        - preferred
                        - required
                        type: string
                        description: Whether a server waits where that can't be had. By default it doesn't.
                      nodeSelector:
                        maxProperties: 500
                        type: object
                        description: Labels that nodes must have.
                        additionalProperties:
                          maxLength: 4096
                          type: string
                      nodeAffinity:
                        description: Nodes that are required or preferred.
                        properties:
                          requiredDuringSchedulingIgnoredDuringExecution:
                            description: Nodes that alone will do.
                            properties:
                              nodeSelectorTerms:
                                description: Terms of which one must hold.
                                items:
                                  description: Requirements on a node that must all hold.
                                  properties:
                                    matchExpressions:
                                      items:
                                        description: One requirement on a label or field.
                                        properties:
                                          key:
                                            description: The label or field.
                                            maxLength: 317
                                            minLength: 1
                                            type: string
                                          operator:
                                            description: How its value is compared.
                                            enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                            - Gt
                                            - Lt
                                            type: string
                                          values:
                                            items:
                                              maxLength: 253
                                              type: string
                                            maxItems: 100
                                            type: array
                                            description: What it is compared with.
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      maxItems: 50
                                      type: array
                                      description: Of its labels.
                                    matchFields:
                                      items:
                                        description: One requirement on a label or field.
                                        properties:
                                          key:
                                            description: The label or field.
                                            maxLength: 317
                                            minLength: 1
                                            type: string
                                          operator:
                                            description: How its value is compared.
                                            enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                            - Gt
                                            - Lt
                                            type: string
                                          values:
                                            items:
                                              maxLength: 253
                                              type: string
                                            maxItems: 100
                                            type: array
                                            description: What it is compared with.
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      maxItems: 50
                                      type: array
                                      description: Of its fields.
                                  type: object
                                maxItems: 50
                                minItems: 1
                                type: array
                            required:
                            - nodeSelectorTerms
                            type: object
                          preferredDuringSchedulingIgnoredDuringExecution:
                            items:
                              description: Nodes that are preferred.
                              properties:
                                weight:
                                  description: How much.
                                  maximum: 100
                                  minimum: 1
                                  type: integer
                                  format: int64
                                preference:
                                  description: Which ones.
                                  properties:
                                    matchExpressions:
                                      items:
                                        description: One requirement on a label or field.
                                        properties:
                                          key:
                                            description: The label or field.
                                            maxLength: 317
                                            minLength: 1
                                            type: string
                                          operator:
                                            description: How its value is compared.
                                            enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                            - Gt
                                            - Lt
                                            type: string
                                          values:
                                            items:
                                              maxLength: 253
                                              type: string
                                            maxItems: 100
                                            type: array
                                            description: What it is compared with.
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      maxItems: 50
                                      type: array
                                      description: Of its labels.
                                    matchFields:
                                      items:
                                        description: One requirement on a label or field.
                                        properties:
                                          key:
                                            description: The label or field.
                                            maxLength: 317
                                            minLength: 1
                                            type: string
                                          operator:
                                            description: How its value is compared.
                                            enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                            - Gt
                                            - Lt
                                            type: string
                                          values:
                                            items:
                                              maxLength: 253
                                              type: string
                                            maxItems: 100
                                            type: array
                                            description: What it is compared with.
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      maxItems: 50
                                      type: array
                                      description: Of its fields.
                                  type: object
                              required:
                              - weight
                              - preference
                              type: object
                            maxItems: 50
                            type: array
                            description: Nodes that are preferred.
                        type: object
                      tolerations:
                        items:
                          description: A taint that is put up with.
                          properties:
                            key:
                              maxLength: 317
                              minLength: 1
                              type: string
                              description: Key of the taint; without one, all keys, with operator Exists.
                            operator:
                              enum:
                              - Exists
                              - Equal
                              type: string
                              description: Whether the taint's value counts. By default it does.
                            value:
                              maxLength: 63
                              type: string
                              description: The taint's value.
                            effect:
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                              type: string
                              description: Effect of the taint; by default any.
                            tolerationSeconds:
                              type: integer
                              description: How long NoExecute is put up with; by default for ever.
                              format: int64
                          type: object
                        maxItems: 50
                        type: array
                        description: Taints of nodes that are put up with.
                    type: object
                  topologySpreadConstraints:
                    items:
                      description: How evenly servers are spread.
                      properties:
                        maxSkew:
                          description: By how many they may differ.
                          minimum: 1
                          type: integer
                          format: int64
                        topologyKey:
                          description: Label of nodes over whose values they are spread.
                          maxLength: 317
                          minLength: 1
                          type: string
                        whenUnsatisfiable:
                          description: Whether a server waits where that can't be had.
                          enum:
                          - DoNotSchedule
                          - ScheduleAnyway
                          type: string
                        labelSelector:
                          description: Pods that are counted.
                          properties:
                            matchLabels:
                              maxProperties: 500
                              type: object
                              description: Exact values.
                              additionalProperties:
                                maxLength: 4096
                                type: string
                            matchExpressions:
                              items:
                                description: One requirement on a label of a pod.
                                properties:
                                  key:
                                    description: The label.
                                    maxLength: 317
                                    minLength: 1
                                    type: string
                                  operator:
                                    description: How its value is compared.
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
                                    description: What it is compared with.
                                required:
                                - key
                                - operator
                                type: object
                              maxItems: 50
                              type: array
                              description: Requirements that must all hold.
                          type: object
                        matchLabelKeys:
                          items:
                            maxLength: 317
                            minLength: 1
                            type: string
                          maxItems: 100
                          type: array
                          description: Labels by whose values pods are counted apart.
                        minDomains:
                          minimum: 1
                          type: integer
                          description: How many values there must be at least.
                          format: int64
                        nodeAffinityPolicy:
                          enum:
                          - Honor
                          - Ignore
                          type: string
                          description: Whether only nodes count that the servers may run on. By default so.
                        nodeTaintsPolicy:
                          enum:
                          - Honor
                          - Ignore
                          type: string
                          description: Whether nodes count whose taints aren't put up with. By default they do.
                      required:
                      - maxSkew
                      - topologyKey
                      - whenUnsatisfiable
                      type: object
                    maxItems: 20
                    type: array
                    description: How evenly servers are spread.
                type: object
              tls:
                type: object
                x-kubernetes-preserve-unknown-fields: true
                description: 'Not supported: certificates are CloudNativePG''s own, and renewed by it; leave tls out. Where
                  certificates come from.'
            required:
            - provisioner
            type: object
            x-kubernetes-validations:
            - rule: (!has(self.cnpg)) || (self.provisioner == 'postgresql.cnpg.io')
              message: cnpg needs provisioner postgresql.cnpg.io
              fieldPath: .cnpg
            - rule: self.provisioner != 'postgresql.cnpg.io' || has(self.cnpg)
              message: 'provisioner postgresql.cnpg.io needs cnpg: write cnpg: {}'
            - rule: '!(has(self.config.connectionPooler) && has(self.config.connectionPooler.enabled) && self.config.connectionPooler.enabled)
                || has(self.cnpg) && has(self.cnpg.connectionPooler)'
              message: 'config.connectionPooler.enabled needs cnpg.connectionPooler: write how poolers are set up, {} will
                do'
              fieldPath: .config
            - rule: '!(has(self.config.backup) && has(self.config.backup.enabled) && self.config.backup.enabled) || has(self.cnpg)
                && has(self.cnpg.backup) && (has(self.cnpg.backup.volumeSnapshot) || has(self.cnpg.backup.barmanObjectStore))'
              message: 'config.backup.enabled needs cnpg.backup.volumeSnapshot or cnpg.backup.barmanObjectStore: write where
                backups go'
              fieldPath: .config
            - rule: has(self.config) == has(oldSelf.config)
              message: 'config can''t be added or removed: it is part of what the object is; make another resource, and delete
                this one when it isn''t needed'
              fieldPath: .config
            - rule: '!has(self.tls)'
              message: 'NotSupported: certificates are CloudNativePG''s own, and renewed by it; leave tls out'
              fieldPath: .tls
          status:
            description: Whether the class can be used, and whether it is.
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
              phase:
                type: string
                description: Where it stands, in one word.
              convergedGeneration:
                type: integer
                description: Generation of the spec that was brought about in full.
                format: int64
              clusters:
                type: integer
                description: How many PostgresClusters are of this class. It isn't let go before there are none.
                format: int64
            type: object
            default:
              observedGeneration: -1
