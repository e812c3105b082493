# Generated from the kind declarations by `make generate`; never edited by hand.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: postgresdatabases.postgres.freehold.dev
spec:
  group: postgres.freehold.dev
  scope: Namespaced
  names:
    kind: PostgresDatabase
    listKind: PostgresDatabaseList
    plural: postgresdatabases
    singular: postgresdatabase
    shortNames:
    - pgdb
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
    - name: DATABASES
      jsonPath: .spec.databases[*].name
      type: string
      priority: 1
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
        description: 'Databases on a PostgresCluster, each with a role that owns it, one for applications, and what these
          need to

          connect.'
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
            description: Databases on a PostgresCluster, each with a role that owns it, one for applications, and what these
              need to connect.
            properties:
              clusterRef:
                description: The PostgresCluster. One in another namespace must allow this one. Can't be changed.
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
                  message: 'clusterRef can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              databases:
                description: The databases.
                items:
                  description: A database.
                  properties:
                    name:
                      description: 'Name of the database. Objects are named after it, too: it has small letters and digits
                        alone.'
                      maxLength: 30
                      minLength: 1
                      pattern: ^[a-z][a-z0-9]*$
                      type: string
                    deletionPolicy:
                      enum:
                      - Delete
                      - Retain
                      type: string
                      description: What becomes of the database and its roles when the resource is deleted, or no longer lists
                        it. By default Delete, but Retain for a database that was adopted.
                    adoptionPolicy:
                      description: 'What to do with a database or role of the same name that isn''t ours: take it over, or
                        leave it alone and say so. A cluster in another namespace must list it in allowedAdoptions.'
                      enum:
                      - adopt
                      - fail-if-exists
                      type: string
                      default: fail-if-exists
                    adminRoleName:
                      maxLength: 63
                      pattern: ^[A-Za-z_][A-Za-z0-9_$]{0,62}$
                      type: string
                      description: Role that owns the database; by default the database's name with _admin.
                    rwRoleName:
                      maxLength: 63
                      pattern: ^[A-Za-z_][A-Za-z0-9_$]{0,62}$
                      type: string
                      description: Role for applications, which reads and writes; by default the database's name with _rw.
                    readOnlyRole:
                      description: Whether there is a role that only reads.
                      type: boolean
                      default: false
                    roRoleName:
                      maxLength: 63
                      pattern: ^[A-Za-z_][A-Za-z0-9_$]{0,62}$
                      type: string
                      description: Its name; by default the database's name with _ro.
                    schemas:
                      items:
                        maxLength: 63
                        pattern: ^[a-z_][a-z0-9_]{0,62}$
                        type: string
                      maxItems: 50
                      type: array
                      description: Schemas beside public that the roles may use. One that is taken out stays in the database.
                    extensions:
                      items:
                        maxLength: 63
                        pattern: ^[A-Za-z0-9_][A-Za-z0-9_.@-]*$
                        type: string
                      maxItems: 100
                      type: array
                      description: 'Extensions: PostgreSQL''s own trusted ones, pg_stat_statements, and the cluster''s allowedExtensions.
                        One that is taken out is dropped.'
                    template:
                      maxLength: 1024
                      minLength: 1
                      type: string
                      description: 'Database that it is made from: one with isTemplate, or another of this resource''s; by
                        default template0. Can''t be changed.'
                      x-kubernetes-validations:
                      - rule: self == oldSelf
                        message: 'template can''t be changed: it is part of what the object is; make another resource, and
                          delete this one when it isn''t needed'
                    encoding:
                      maxLength: 1024
                      minLength: 1
                      type: string
                      description: Encoding of its characters. Can't be changed.
                      x-kubernetes-validations:
                      - rule: self == oldSelf
                        message: 'encoding can''t be changed: it is part of what the object is; make another resource, and
                          delete this one when it isn''t needed'
                    locale:
                      maxLength: 1024
                      minLength: 1
                      type: string
                      description: Locale of its texts. Can't be changed.
                      x-kubernetes-validations:
                      - rule: self == oldSelf
                        message: 'locale can''t be changed: it is part of what the object is; make another resource, and delete
                          this one when it isn''t needed'
                    localeProvider:
                      maxLength: 1024
                      minLength: 1
                      type: string
                      description: 'What provides the locale: libc, icu or builtin. Can''t be changed.'
                      x-kubernetes-validations:
                      - rule: self == oldSelf
                        message: 'localeProvider can''t be changed: it is part of what the object is; make another resource,
                          and delete this one when it isn''t needed'
                    localeCollate:
                      maxLength: 1024
                      minLength: 1
                      type: string
                      description: Order of its texts (LC_COLLATE). Can't be changed.
                      x-kubernetes-validations:
                      - rule: self == oldSelf
                        message: 'localeCollate can''t be changed: it is part of what the object is; make another resource,
                          and delete this one when it isn''t needed'
                    localeCType:
                      maxLength: 1024
                      minLength: 1
                      type: string
                      description: Classes of its characters (LC_CTYPE). Can't be changed.
                      x-kubernetes-validations:
                      - rule: self == oldSelf
                        message: 'localeCType can''t be changed: it is part of what the object is; make another resource,
                          and delete this one when it isn''t needed'
                    icuLocale:
                      maxLength: 1024
                      minLength: 1
                      type: string
                      description: Locale with localeProvider icu. Can't be changed.
                      x-kubernetes-validations:
                      - rule: self == oldSelf
                        message: 'icuLocale can''t be changed: it is part of what the object is; make another resource, and
                          delete this one when it isn''t needed'
                    icuRules:
                      maxLength: 1024
                      minLength: 1
                      type: string
                      description: Further rules of order with localeProvider icu. Can't be changed.
                      x-kubernetes-validations:
                      - rule: self == oldSelf
                        message: 'icuRules can''t be changed: it is part of what the object is; make another resource, and
                          delete this one when it isn''t needed'
                    builtinLocale:
                      maxLength: 1024
                      minLength: 1
                      type: string
                      description: Locale with localeProvider builtin. Can't be changed.
                      x-kubernetes-validations:
                      - rule: self == oldSelf
                        message: 'builtinLocale can''t be changed: it is part of what the object is; make another resource,
                          and delete this one when it isn''t needed'
                    collationVersion:
                      maxLength: 1024
                      minLength: 1
                      type: string
                      description: Version of the order that is written into the database. Can't be changed.
                      x-kubernetes-validations:
                      - rule: self == oldSelf
                        message: 'collationVersion can''t be changed: it is part of what the object is; make another resource,
                          and delete this one when it isn''t needed'
                    isTemplate:
                      type: boolean
                      description: Whether everybody who may create databases may copy it.
                    allowConnections:
                      type: boolean
                      description: Whether anybody may connect. A new database is closed once its privileges are given.
                    connectionLimit:
                      minimum: -1
                      type: integer
                      description: Most connections at once; -1 for any number.
                      format: int64
                    tablespace:
                      maxLength: 1024
                      minLength: 1
                      type: string
                      description: Tablespace of its tables.
                    passwordConfig:
                      description: Passwords in place of generated ones. Can't be changed.
                      properties:
                        externalAdminSecretRef:
                          description: Secret of the owner.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        externalRWSecretRef:
                          description: Secret of the role for applications.
                          properties:
                            name:
                              description: Its name.
                              maxLength: 253
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        externalROSecretRef:
                          description: Secret of the role that only reads, where there is one; by default its password is
                            generated.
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
                      - externalAdminSecretRef
                      - externalRWSecretRef
                      type: object
                      x-kubernetes-validations:
                      - message: 'each role needs a Secret of its own: name different ones'
                        rule: self.externalAdminSecretRef.name != self.externalRWSecretRef.name && (!has(self.externalROSecretRef)
                          || self.externalROSecretRef.name != self.externalAdminSecretRef.name && self.externalROSecretRef.name
                          != self.externalRWSecretRef.name)
                      - rule: self == oldSelf
                        message: 'passwordConfig can''t be changed: it is part of what the object is; make another resource,
                          and delete this one when it isn''t needed'
                    monitoring:
                      description: What is measured of it.
                      properties:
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
                          description: 'Not supported: list them in monitoring.customQueriesConfigMap of the PostgresCluster,
                            with target_databases naming this one. Keys of ConfigMaps with further queries for metrics.'
                      type: object
                      x-kubernetes-validations:
                      - rule: '!has(self.customQueriesConfigMap)'
                        message: 'NotSupported: list them in monitoring.customQueriesConfigMap of the PostgresCluster, with
                          target_databases naming this one'
                        fieldPath: .customQueriesConfigMap
                  required:
                  - name
                  type: object
                  x-kubernetes-validations:
                  - fieldPath: .icuLocale
                    message: icuLocale needs localeProvider icu
                    rule: '!has(self.icuLocale) || has(self.localeProvider) && self.localeProvider == ''icu'''
                  - fieldPath: .icuRules
                    message: icuRules needs localeProvider icu
                    rule: '!has(self.icuRules) || has(self.localeProvider) && self.localeProvider == ''icu'''
                  - fieldPath: .builtinLocale
                    message: builtinLocale needs localeProvider builtin
                    rule: '!has(self.builtinLocale) || has(self.localeProvider) && self.localeProvider == ''builtin'''
                  - fieldPath: .allowConnections
                    message: 'allowConnections: false leaves no way to see to extensions and schemas: take these out, or set
                      it to true'
                    rule: '!has(self.allowConnections) || self.allowConnections || (!has(self.extensions) || size(self.extensions)
                      == 0) && (!has(self.schemas) || size(self.schemas) == 0)'
                  - fieldPath: .roRoleName
                    message: 'roRoleName needs readOnlyRole: true'
                    rule: '!has(self.roRoleName) || self.readOnlyRole'
                  - fieldPath: .passwordConfig
                    message: 'passwordConfig.externalROSecretRef needs readOnlyRole: true'
                    rule: '!has(self.passwordConfig) || !has(self.passwordConfig.externalROSecretRef) || self.readOnlyRole'
                  - rule: has(self.template) == has(oldSelf.template)
                    message: 'template can''t be added or removed: it is part of what the object is; make another resource,
                      and delete this one when it isn''t needed'
                    fieldPath: .template
                  - rule: has(self.encoding) == has(oldSelf.encoding)
                    message: 'encoding can''t be added or removed: it is part of what the object is; make another resource,
                      and delete this one when it isn''t needed'
                    fieldPath: .encoding
                  - rule: has(self.locale) == has(oldSelf.locale)
                    message: 'locale can''t be added or removed: it is part of what the object is; make another resource,
                      and delete this one when it isn''t needed'
                    fieldPath: .locale
                  - rule: has(self.localeProvider) == has(oldSelf.localeProvider)
                    message: 'localeProvider can''t be added or removed: it is part of what the object is; make another resource,
                      and delete this one when it isn''t needed'
                    fieldPath: .localeProvider
                  - rule: has(self.localeCollate) == has(oldSelf.localeCollate)
                    message: 'localeCollate can''t be added or removed: it is part of what the object is; make another resource,
                      and delete this one when it isn''t needed'
                    fieldPath: .localeCollate
                  - rule: has(self.localeCType) == has(oldSelf.localeCType)
                    message: 'localeCType can''t be added or removed: it is part of what the object is; make another resource,
                      and delete this one when it isn''t needed'
                    fieldPath: .localeCType
                  - rule: has(self.icuLocale) == has(oldSelf.icuLocale)
                    message: 'icuLocale can''t be added or removed: it is part of what the object is; make another resource,
                      and delete this one when it isn''t needed'
                    fieldPath: .icuLocale
                  - rule: has(self.icuRules) == has(oldSelf.icuRules)
                    message: 'icuRules can''t be added or removed: it is part of what the object is; make another resource,
                      and delete this one when it isn''t needed'
                    fieldPath: .icuRules
                  - rule: has(self.builtinLocale) == has(oldSelf.builtinLocale)
                    message: 'builtinLocale can''t be added or removed: it is part of what the object is; make another resource,
                      and delete this one when it isn''t needed'
                    fieldPath: .builtinLocale
                  - rule: has(self.collationVersion) == has(oldSelf.collationVersion)
                    message: 'collationVersion can''t be added or removed: it is part of what the object is; make another
                      resource, and delete this one when it isn''t needed'
                    fieldPath: .collationVersion
                  - rule: has(self.passwordConfig) == has(oldSelf.passwordConfig)
                    message: 'passwordConfig can''t be added or removed: it is part of what the object is; make another resource,
                      and delete this one when it isn''t needed'
                    fieldPath: .passwordConfig
                maxItems: 10
                minItems: 1
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              paused:
                description: Change nothing until this is false again.
                type: boolean
                default: false
            required:
            - clusterRef
            - databases
            type: object
          status:
            description: What is known of the databases.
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
                description: When they last began to be made ready.
              databases:
                items:
                  description: What is known of a database.
                  properties:
                    name:
                      description: The database.
                      type: string
                    ready:
                      description: Whether it is as declared.
                      type: boolean
                    message:
                      type: string
                      description: What it lacks, for people.
                    deletionPolicy:
                      enum:
                      - Delete
                      - Retain
                      type: string
                      description: Its deletionPolicy, for people. Once the spec no longer lists it, the one in its claim
                        counts.
                    databaseRef:
                      description: The CloudNativePG Database whose privileges have been given.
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
                    adminUserSecretRef:
                      description: Secret with the owner's password.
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
                    rwUserSecretRef:
                      description: Secret with the password of the role for applications.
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
                    roUserSecretRef:
                      description: Secret with the password of the role that only reads.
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
                    configMapRef:
                      description: ConfigMap with what applications need to connect.
                      properties:
                        name:
                          description: Its name.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                    roles:
                      items:
                        description: A role that the cluster is asked for.
                        properties:
                          name:
                            description: The role.
                            type: string
                          secretRef:
                            description: Secret with its password.
                            properties:
                              name:
                                description: Its name.
                                maxLength: 253
                                minLength: 1
                                type: string
                            required:
                            - name
                            type: object
                          exists:
                            description: Whether it is wanted, or to be dropped.
                            type: boolean
                        required:
                        - name
                        - exists
                        type: object
                        x-kubernetes-map-type: atomic
                      type: array
                      description: Roles that the cluster is asked for.
                  required:
                  - name
                  - ready
                  type: object
                  x-kubernetes-map-type: atomic
                type: array
                description: Each of them.
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
            type: object
            default:
              observedGeneration: -1
        x-kubernetes-validations:
        - rule: size(self.metadata.name) <= 50 && self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')
          message: 'metadata.name must have at most 50 characters, begin with a small letter, and hold but small letters,
            digits and hyphens: objects made for it are named after it'
