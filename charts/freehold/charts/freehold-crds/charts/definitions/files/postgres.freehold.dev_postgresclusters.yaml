# Generated from the kind declarations by `make generate`; never edited by hand.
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
        description: 'A PostgreSQL cluster. What it doesn''t set is its class''s to say; an empty list or map means that there
          is none,

          whatever the class has.'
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
            description: A PostgreSQL cluster. What it doesn't set is its class's to say; an empty list or map means that
              there is none, whatever the class has.
            properties:
              instances:
                maximum: 10
                minimum: 1
                type: integer
                description: 'Number of servers: one primary, the others its standbys.'
                format: int64
              storage:
                maxLength: 32
                pattern: ^\+?([0-9]+(\.[0-9]*)?|\.[0-9]+)(([numkMGTPE]|[KMGTPE]i)|[eE]([+-]?[0-9]{1,2}))?$
                x-kubernetes-int-or-string: true
                description: Size of each server's volume. It can only grow.
              walStorage:
                maxLength: 32
                pattern: ^\+?([0-9]+(\.[0-9]*)?|\.[0-9]+)(([numkMGTPE]|[KMGTPE]i)|[eE]([+-]?[0-9]{1,2}))?$
                x-kubernetes-int-or-string: true
                description: Size of a volume of its own for the write-ahead log of each server. It can be added later, can
                  only grow, and can't be removed.
              postgresVersion:
                maxLength: 8
                pattern: ^[0-9]+(\.[0-9]+)?$
                type: string
                description: 'Version of PostgreSQL: `17` for its latest minor release, or `17.6`.'
              postgresImage:
                maxLength: 512
                minLength: 1
                type: string
                description: Image in place of CloudNativePG's own for that version. It has a tag, whose major version is
                  that one.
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
                description: 'Lines of pg_hba.conf: who may connect from where, and how they prove who they are. They come
                  before CloudNativePG''s own last line.'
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
              class:
                description: PostgresClusterClass that it belongs to. Can't be changed.
                maxLength: 253
                minLength: 1
                type: string
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'class can''t be changed: it is part of what the object is; make another resource, and delete this
                    one when it isn''t needed'
              clusterDeletionPolicy:
                description: What becomes of the servers and their data when the resource is deleted.
                enum:
                - Delete
                - Retain
                type: string
                default: Retain
              adoptionPolicy:
                description: 'What to do with a CloudNativePG Cluster of the same name that isn''t ours: take it over, or
                  leave it alone and say so. One that this resource has left behind comes back by itself, unless bootstrapFrom
                  is set.'
                enum:
                - adopt
                - fail-if-exists
                type: string
                default: fail-if-exists
              monitoring:
                description: What is scraped by Prometheus.
                properties:
                  postgresqlMetrics:
                    type: boolean
                    description: Whether the servers are.
                  connectionPoolerMetrics:
                    type: boolean
                    description: Whether the connection poolers are.
                  customQueriesConfigMap:
                    items:
                      description: A key of a Secret or ConfigMap in the same namespace.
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
                    maxItems: 100
                    type: array
                    description: Keys of ConfigMaps with further queries for metrics, as CloudNativePG reads them.
                type: object
              bootstrapFrom:
                description: What the cluster is made from, in place of nothing. Can't be changed.
                properties:
                  volumeSnapshot:
                    description: Snapshots of volumes.
                    properties:
                      storage:
                        description: VolumeSnapshot of the data.
                        maxLength: 253
                        minLength: 1
                        type: string
                      walStorage:
                        maxLength: 253
                        minLength: 1
                        type: string
                        description: VolumeSnapshot of the write-ahead log, where that had a volume of its own. Needs walStorage.
                      walArchive:
                        description: Archived log that goes on from the snapshot.
                        properties:
                          serverName:
                            description: Name of the cluster that archived, which is that of its folder within this namespace's.
                            maxLength: 253
                            minLength: 1
                            pattern: ^[A-Za-z0-9][A-Za-z0-9._-]*$
                            type: string
                        required:
                        - serverName
                        type: object
                    required:
                    - storage
                    type: object
                  objectStorage:
                    description: Backups in the object storage of the class.
                    properties:
                      serverName:
                        description: Name of the cluster that archived, which is that of its folder within this namespace's.
                        maxLength: 253
                        minLength: 1
                        pattern: ^[A-Za-z0-9][A-Za-z0-9._-]*$
                        type: string
                    required:
                    - serverName
                    type: object
                  cluster:
                    description: 'A PostgresCluster in this namespace that runs, of the same major version: it is copied as
                      it is.'
                    properties:
                      name:
                        description: Its name.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                  recoveryTarget:
                    description: Where recovery stops. By default it takes all there is.
                    properties:
                      type:
                        description: 'What value is: a time (RFC 3339), a position in the log, a transaction''s number, a
                          restore point''s name, or nothing: as soon as the data is consistent.'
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
                        description: Where to stop.
                      exclusive:
                        type: boolean
                        description: Whether to stop right before it instead of right after.
                    required:
                    - type
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .value
                      message: recoveryTarget needs a value, unless its type is immediate, which takes none
                      rule: (self.type == 'immediate') == (!has(self.value) || self.value == '')
                    - fieldPath: .value
                      message: value must be a time as in 2026-09-30T02:15:00Z
                      rule: self.type != 'time' || !has(self.value) || self.value.matches(r'^[0-9]{4}-[0-9]{2}-[0-9]{2}[Tt
                        ][0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]{1,6})?([Zz]|[+-][0-9]{2}:[0-9]{2})$')
                    - fieldPath: .value
                      message: value must be a position in the log as in 0/3000060
                      rule: self.type != 'lsn' || !has(self.value) || self.value.matches(r'^[0-9A-Fa-f]{1,8}/[0-9A-Fa-f]{1,8}$')
                    - fieldPath: .value
                      message: value must be a transaction's number below 2^32
                      rule: self.type != 'xid' || !has(self.value) || self.value.matches(r'^[0-9]{1,10}$')
                    - fieldPath: .value
                      message: value must be a restore point's name of up to 63 bytes
                      rule: self.type != 'name' || !has(self.value) || self.value.matches(r'^[^\x00-\x1f\x7f]{1,63}$')
                type: object
                x-kubernetes-validations:
                - message: set exactly one of volumeSnapshot, objectStorage and cluster
                  rule: '(has(self.volumeSnapshot) ? 1 : 0) + (has(self.objectStorage) ? 1 : 0) + (has(self.cluster) ? 1 :
                    0) == 1'
                - fieldPath: .recoveryTarget
                  message: 'recoveryTarget needs volumeSnapshot or objectStorage: a cluster that runs is copied as it is'
                  rule: '!has(self.recoveryTarget) || !has(self.cluster)'
                - fieldPath: .recoveryTarget
                  message: 'recoveryTarget needs volumeSnapshot.walArchive: a snapshot alone can''t be taken further'
                  rule: '!has(self.recoveryTarget) || !has(self.volumeSnapshot) || has(self.volumeSnapshot.walArchive)'
                - fieldPath: .recoveryTarget
                  message: 'recoveryTarget must have type time or lsn with objectStorage: others don''t tell which backup
                    to take'
                  rule: '!has(self.recoveryTarget) || !has(self.objectStorage) || self.recoveryTarget.type in [''time'', ''lsn'']'
                - rule: self == oldSelf
                  message: 'bootstrapFrom can''t be changed: it is part of what the object is; make another resource, and
                    delete this one when it isn''t needed'
              passwordConfig:
                description: A password for the superuser in place of a generated one. Can't be changed.
                properties:
                  superuserExternalSecretRef:
                    description: Secret with the keys username (postgres) and password, and the label cnpg.io/reload=true.
                    properties:
                      name:
                        description: Its name.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                required:
                - superuserExternalSecretRef
                type: object
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'passwordConfig can''t be changed: it is part of what the object is; make another resource, and
                    delete this one when it isn''t needed'
              postgresMajorUpgradeConfig:
                description: Upgrades to another major version.
                properties:
                  allow:
                    description: Whether a postgresVersion with the next major version is acted upon. All servers stop meanwhile.
                    type: boolean
                    default: false
                  strategy:
                    description: 'How it is done: by pg_upgrade, in place.'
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
                description: Namespaces beside its own whose PostgresDatabases may use it. "*" means all.
              allowedExtensions:
                items:
                  maxLength: 63
                  pattern: ^[A-Za-z0-9_][A-Za-z0-9_.@-]*$
                  type: string
                maxItems: 100
                type: array
                description: Extensions that PostgresDatabases may have the superuser install, beside PostgreSQL's own trusted
                  ones and pg_stat_statements.
              allowedAdoptions:
                items:
                  description: What PostgresDatabases of another namespace may adopt.
                  properties:
                    namespace:
                      description: The namespace.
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
                      description: Databases, with all their data.
                    roles:
                      items:
                        maxLength: 63
                        pattern: ^[A-Za-z_][A-Za-z0-9_$]{0,62}$
                        type: string
                      maxItems: 300
                      type: array
                      description: Roles, with all that they own or were granted, in whichever database.
                  required:
                  - namespace
                  type: object
                maxItems: 100
                type: array
                description: What PostgresDatabases of other namespaces may adopt. By default nothing.
              hibernated:
                description: Whether the servers are stopped. Their volumes stay.
                type: boolean
                default: false
              paused:
                description: Change nothing until this is false again.
                type: boolean
                default: false
              tls:
                type: object
                x-kubernetes-preserve-unknown-fields: true
                description: 'Not supported: certificates are CloudNativePG''s own, and renewed by it; leave tls out. Further
                  names in the server''s certificate.'
              blueGreen:
                type: object
                x-kubernetes-preserve-unknown-fields: true
                description: 'Not supported: upgrades are done in place: set postgresMajorUpgradeConfig.allow. Upgrades by
                  way of a second cluster.'
            required:
            - class
            type: object
            x-kubernetes-validations:
            - rule: '!has(self.storage) || quantity(string(self.storage)).isGreaterThan(quantity(''0''))'
              message: 'storage must be more than 0: write a size such as 50Gi'
              fieldPath: .storage
            - rule: '!has(self.walStorage) || quantity(string(self.walStorage)).isGreaterThan(quantity(''0''))'
              message: 'walStorage must be more than 0: write a size such as 50Gi'
              fieldPath: .walStorage
            - rule: '!has(self.postgresImage) || self.postgresImage.matches(r''^([^\s:@/]+(:[0-9]+)?/)?[^\s:@]+:[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}(@[A-Za-z][A-Za-z0-9]*([+._-][A-Za-z][A-Za-z0-9]*)*:[0-9A-Fa-f]{32,})?$'')'
              message: postgresImage must be an image with a tag, such as ghcr.io/cloudnative-pg/postgresql:17.6; a digest
                may follow, and a scheme (https://) doesn't belong to it
              fieldPath: .postgresImage
            - rule: '!has(self.postgresImage) || !self.postgresImage.matches('':latest(@|$)'')'
              message: 'postgresImage can''t have the tag latest, which doesn''t tell the version: use a tag such as 17.6'
              fieldPath: .postgresImage
            - rule: '!has(self.postgresImage) || !has(self.postgresVersion) || self.postgresImage.matches(''^[^@]*:'' + self.postgresVersion.split(''.'')[0]
                + ''([-._A-Za-z][^/@]*)?(@.*)?$'')'
              message: 'postgresImage has a tag of another major version than postgresVersion: set both to the same one'
              fieldPath: .postgresImage
            - rule: '!has(oldSelf.storage) || has(self.storage) && quantity(string(self.storage)).compareTo(quantity(string(oldSelf.storage)))
                >= 0'
              message: 'storage can''t shrink, and can''t be taken out again: volumes only grow; set it to what it was, or
                more'
              fieldPath: .storage
            - rule: '!has(oldSelf.walStorage) || has(self.walStorage) && quantity(string(self.walStorage)).compareTo(quantity(string(oldSelf.walStorage)))
                >= 0'
              message: 'walStorage can''t shrink, and can''t be taken out again: volumes only grow; set it to what it was,
                or more'
              fieldPath: .walStorage
            - rule: '!has(oldSelf.postgresVersion) || has(self.postgresVersion) && int(self.postgresVersion.split(''.'')[0])
                >= int(oldSelf.postgresVersion.split(''.'')[0])'
              message: 'postgresVersion can''t go back to an older major version, and can''t be taken out again: set it to
                what it was, or a newer one'
              fieldPath: .postgresVersion
            - rule: has(self.bootstrapFrom) == has(oldSelf.bootstrapFrom)
              message: 'bootstrapFrom can''t be added or removed: it is part of what the object is; make another resource,
                and delete this one when it isn''t needed'
              fieldPath: .bootstrapFrom
            - rule: has(self.passwordConfig) == has(oldSelf.passwordConfig)
              message: 'passwordConfig can''t be added or removed: it is part of what the object is; make another resource,
                and delete this one when it isn''t needed'
              fieldPath: .passwordConfig
            - rule: '!has(self.tls)'
              message: 'NotSupported: certificates are CloudNativePG''s own, and renewed by it; leave tls out'
              fieldPath: .tls
            - rule: '!has(self.blueGreen)'
              message: 'NotSupported: upgrades are done in place: set postgresMajorUpgradeConfig.allow'
              fieldPath: .blueGreen
          status:
            description: 'What is known of the cluster. Its conditions beside Ready: Available (the database can be used,
              as CloudNativePG says) and Converged (it is as declared).'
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
              lastTransitionTime:
                format: date-time
                type: string
                description: When it last began to be made ready.
              provisionerRef:
                description: The CloudNativePG Cluster.
                properties:
                  apiVersion:
                    description: Its API version.
                    type: string
                  kind:
                    description: Its kind.
                    type: string
                  name:
                    description: Its name, in the same namespace.
                    type: string
                  uid:
                    description: Its uid, by which it is known to be ours.
                    type: string
                required:
                - apiVersion
                - kind
                - name
                - uid
                type: object
                x-kubernetes-map-type: atomic
              provisionerWrite:
                description: 'The last change of what it is asked for: whether it is healthy since can''t be told at once.'
                properties:
                  generation:
                    description: Generation of the CloudNativePG Cluster since.
                    type: integer
                    format: int64
                  time:
                    description: When it was made.
                    format: date-time
                    type: string
                  answered:
                    description: Whether CloudNativePG has been seen at work since.
                    type: boolean
                    default: false
                  settled:
                    description: Whether it has been seen to be through with it.
                    type: boolean
                    default: false
                  digest:
                    description: Of what is asked for, roles apart.
                    type: string
                    default: ''
                  phase:
                    description: What CloudNativePG was doing when it was made.
                    type: string
                    default: ''
                required:
                - generation
                - time
                type: object
                x-kubernetes-map-type: atomic
              connectionPoolerStatus:
                description: Connection poolers.
                properties:
                  enabled:
                    description: Whether there are any.
                    type: boolean
                  readWriteEnabled:
                    description: Whether there is one to the primary.
                    type: boolean
                    default: false
                  readOnlyEnabled:
                    description: Whether there is one to the standbys; there is none without standbys.
                    type: boolean
                    default: false
                required:
                - enabled
                type: object
                x-kubernetes-map-type: atomic
              managedRolesStatus:
                description: Roles.
                properties:
                  reconciled:
                    items:
                      type: string
                    type: array
                    description: Roles that are as declared.
                  pending:
                    items:
                      type: string
                    type: array
                    description: Roles that are being made or dropped.
                  failed:
                    type: object
                    description: Roles that can't be, with the reason. They concern their own PostgresDatabase alone.
                    additionalProperties:
                      type: string
                  roleOwners:
                    type: object
                    description: Whose role is whose.
                    additionalProperties:
                      description: The PostgresDatabase that a role belongs to.
                      properties:
                        namespace:
                          description: Its namespace.
                          type: string
                        name:
                          description: Its name.
                          type: string
                        uid:
                          description: Its uid.
                          type: string
                      required:
                      - namespace
                      - name
                      - uid
                      type: object
                      x-kubernetes-map-type: atomic
                  conflicts:
                    items:
                      description: A role that another PostgresDatabase has already.
                      properties:
                        role:
                          description: The role.
                          type: string
                        claimedBy:
                          description: Whose it is.
                          properties:
                            namespace:
                              description: Its namespace.
                              type: string
                            name:
                              description: Its name.
                              type: string
                            uid:
                              description: Its uid.
                              type: string
                          required:
                          - namespace
                          - name
                          - uid
                          type: object
                          x-kubernetes-map-type: atomic
                        attemptedBy:
                          description: Who asks for it.
                          properties:
                            namespace:
                              description: Its namespace.
                              type: string
                            name:
                              description: Its name.
                              type: string
                            uid:
                              description: Its uid.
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
                    description: Roles that more than one asks for.
                type: object
                x-kubernetes-map-type: atomic
              resources:
                description: What applications need to connect.
                properties:
                  configMapRef:
                    description: ConfigMap with the endpoints.
                    properties:
                      name:
                        description: Its name.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                  superUserSecretRef:
                    description: Secret with the superuser's password.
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
                type: object
                x-kubernetes-map-type: atomic
              backupStatus:
                description: Backups.
                properties:
                  volumeSnapshot:
                    description: Snapshots of volumes.
                    properties:
                      enabled:
                        description: Whether they are taken.
                        type: boolean
                      lastScheduleTime:
                        format: date-time
                        type: string
                        description: When the last one was due.
                      nextScheduleTime:
                        format: date-time
                        type: string
                        description: When the next one is due.
                    required:
                    - enabled
                    type: object
                    x-kubernetes-map-type: atomic
                  objectStore:
                    description: Backups in object storage.
                    properties:
                      enabled:
                        description: Whether they are taken.
                        type: boolean
                      lastScheduleTime:
                        format: date-time
                        type: string
                        description: When the last one was due.
                      nextScheduleTime:
                        format: date-time
                        type: string
                        description: When the next one is due.
                    required:
                    - enabled
                    type: object
                    x-kubernetes-map-type: atomic
                type: object
                x-kubernetes-map-type: atomic
              restore:
                description: What it was made from.
                properties:
                  source:
                    description: What it was made from.
                    properties:
                      volumeSnapshot:
                        type: string
                        description: The VolumeSnapshot of the data.
                      objectStorage:
                        type: string
                        description: The server whose archive was read.
                      cluster:
                        type: string
                        description: The PostgresCluster that was copied.
                      requestedRecoveryTarget:
                        description: Where recovery was to stop.
                        properties:
                          type:
                            description: 'What value is: a time (RFC 3339), a position in the log, a transaction''s number,
                              a restore point''s name, or nothing: as soon as the data is consistent.'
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
                            description: Where to stop.
                          exclusive:
                            type: boolean
                            description: Whether to stop right before it instead of right after.
                        required:
                        - type
                        type: object
                        x-kubernetes-validations:
                        - fieldPath: .value
                          message: recoveryTarget needs a value, unless its type is immediate, which takes none
                          rule: (self.type == 'immediate') == (!has(self.value) || self.value == '')
                        - fieldPath: .value
                          message: value must be a time as in 2026-09-30T02:15:00Z
                          rule: self.type != 'time' || !has(self.value) || self.value.matches(r'^[0-9]{4}-[0-9]{2}-[0-9]{2}[Tt
                            ][0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]{1,6})?([Zz]|[+-][0-9]{2}:[0-9]{2})$')
                        - fieldPath: .value
                          message: value must be a position in the log as in 0/3000060
                          rule: self.type != 'lsn' || !has(self.value) || self.value.matches(r'^[0-9A-Fa-f]{1,8}/[0-9A-Fa-f]{1,8}$')
                        - fieldPath: .value
                          message: value must be a transaction's number below 2^32
                          rule: self.type != 'xid' || !has(self.value) || self.value.matches(r'^[0-9]{1,10}$')
                        - fieldPath: .value
                          message: value must be a restore point's name of up to 63 bytes
                          rule: self.type != 'name' || !has(self.value) || self.value.matches(r'^[^\x00-\x1f\x7f]{1,63}$')
                    type: object
                    x-kubernetes-map-type: atomic
                  credentialSweep:
                    description: How far its old roles have lost their passwords.
                    properties:
                      completed:
                        description: Whether all have.
                        type: boolean
                        default: false
                      clusterUid:
                        type: string
                        description: uid of the CloudNativePG Cluster that was swept.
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
                description: Servers that there are.
                format: int64
              readyInstances:
                type: integer
                description: Servers that are ready.
                format: int64
              currentPrimary:
                type: string
                description: Pod of the primary.
              currentPgVersion:
                type: string
                description: Major version that the data has.
              postgresMajorUpgradeStatus:
                items:
                  description: An upgrade to another major version.
                  properties:
                    phase:
                      description: How far it is.
                      enum:
                      - Held
                      - Upgrading
                      - Completed
                      - Failed
                      type: string
                    sourcePgVersion:
                      description: Major version that it began with.
                      type: string
                    targetPgVersion:
                      description: Major version that it leads to.
                      type: string
                    startedAt:
                      format: date-time
                      type: string
                      description: When it began.
                    completedAt:
                      format: date-time
                      type: string
                      description: When it was done.
                  required:
                  - phase
                  - sourcePgVersion
                  - targetPgVersion
                  type: object
                  x-kubernetes-map-type: atomic
                type: array
                description: Upgrades to other major versions.
            type: object
            default:
              observedGeneration: -1
        x-kubernetes-validations:
        - rule: size(self.metadata.name) <= 50 && self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')
          message: 'metadata.name must have at most 50 characters, begin with a small letter, and hold but small letters,
            digits and hyphens: objects made for it are named after it'
