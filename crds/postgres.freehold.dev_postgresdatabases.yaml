# Generated from the kind declarations by `make generate`. Do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    servicebinding.io/provisioned-service: 'true'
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
        description: 'Databases on a PostgresCluster. Each has an owner role, a read-write role for applications, password
          Secrets and

          a ConfigMap with connection details.'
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
            description: Databases on a PostgresCluster. Each has an owner role, a read-write role for applications, password
              Secrets and a ConfigMap with connection details.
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
              databases:
                description: Databases to manage, from 1 to 10.
                items:
                  description: A database and its roles.
                  properties:
                    name:
                      description: Name of the database, up to 63 ASCII characters. Case-sensitive. It must not contain spaces
                        or backslashes, or start with an apostrophe.
                      maxLength: 63
                      type: string
                      x-kubernetes-validations:
                      - message: must have 1 to 63 printable ASCII characters
                        rule: self.matches(r'^[ -~]+$')
                    deletionPolicy:
                      enum:
                      - Delete
                      - Retain
                      type: string
                      description: Whether the database and its roles are dropped or retained when the resource is deleted
                        or no longer lists the database. Defaults to Retain.
                    adoptionPolicy:
                      description: 'Action when an unmanaged database or role with the same name exists: adopt takes it over,
                        and fail-if-exists reports an error. A cluster in another namespace must list the database or role
                        in allowedAdoptions. Nothing is adopted while that would replace a password with a generated one,
                        take CONNECT from a role that may use the database, or move a role''s objects to the owner. Defaults
                        to fail-if-exists.'
                      enum:
                      - adopt
                      - fail-if-exists
                      type: string
                    adminRoleName:
                      maxLength: 63
                      type: string
                      x-kubernetes-validations:
                      - message: must have 1 to 63 printable ASCII characters
                        rule: self.matches(r'^[ -~]+$')
                      description: Name of the role that owns the database. Defaults to the database name followed by _admin.
                    rwRoleName:
                      maxLength: 63
                      type: string
                      x-kubernetes-validations:
                      - message: must have 1 to 63 printable ASCII characters
                        rule: self.matches(r'^[ -~]+$')
                      description: Name of the read-write role for applications. Defaults to the database name followed by
                        _rw.
                    readOnlyRole:
                      description: Creates a read-only role. Defaults to false.
                      type: boolean
                    roRoleName:
                      maxLength: 63
                      type: string
                      x-kubernetes-validations:
                      - message: must have 1 to 63 printable ASCII characters
                        rule: self.matches(r'^[ -~]+$')
                      description: Name of the read-only role. Defaults to the database name followed by _ro.
                    schemas:
                      items:
                        maxLength: 63
                        type: string
                        x-kubernetes-validations:
                        - message: must have 1 to 63 printable ASCII characters
                          rule: self.matches(r'^[ -~]+$')
                      maxItems: 50
                      type: array
                      description: Schemas to create. Those of migrations need not be listed, and removing one from the list
                        changes nothing. At an adoption, the read-write and read-only roles get only the existing tables of
                        public and these schemas.
                    extensions:
                      items:
                        maxLength: 63
                        type: string
                        x-kubernetes-validations:
                        - message: must be the name of an extension, such as pgcrypto or uuid-ossp
                          rule: self.matches(r'^[A-Za-z0-9_][A-Za-z0-9_.@-]*$')
                      maxItems: 100
                      type: array
                      description: Extensions to install. Allowed are PostgreSQL's trusted extensions, pg_stat_statements
                        and the cluster's allowedExtensions. Removing an extension from the list drops it.
                    extensionOptions:
                      items:
                        description: The schema and version of an extension.
                        properties:
                          name:
                            description: Name of the extension, which must be listed in extensions.
                            maxLength: 63
                            type: string
                            x-kubernetes-validations:
                            - message: must be the name of an extension, such as pgcrypto or uuid-ossp
                              rule: self.matches(r'^[A-Za-z0-9_][A-Za-z0-9_.@-]*$')
                          schema:
                            maxLength: 63
                            type: string
                            x-kubernetes-validations:
                            - message: must have 1 to 63 printable ASCII characters
                              rule: self.matches(r'^[ -~]+$')
                            description: 'Schema of the extension''s objects: public or one of the database''s schemas. A
                              change moves a relocatable extension. If unset, a new extension uses its default schema, and
                              an existing one is not moved.'
                          version:
                            maxLength: 30
                            type: string
                            x-kubernetes-validations:
                            - message: must be the version of an extension, such as 1.4
                              rule: self.matches(r'^[A-Za-z0-9][A-Za-z0-9_.-]*$')
                            description: Version to install or update to. For an extension from the cluster's allowedExtensions,
                              that list must also have name@version. If unset, a new extension gets its default version, and
                              an existing one is not updated.
                        required:
                        - name
                        type: object
                      maxItems: 100
                      type: array
                      description: Schemas and versions of extensions.
                      x-kubernetes-list-map-keys:
                      - name
                      x-kubernetes-list-type: map
                    template:
                      maxLength: 1024
                      minLength: 1
                      type: string
                      description: Database to copy on creation. Defaults to template0. It must belong to this resource, or
                        have isTemplate set and belong to this namespace, the cluster's namespace or an administrator's role.
                        Immutable.
                      x-kubernetes-validations:
                      - rule: self == oldSelf
                        message: template is immutable; to change it, create a new resource
                    encoding:
                      maxLength: 1024
                      minLength: 1
                      type: string
                      description: Character set encoding (ENCODING). An encoding other than UTF8 also needs a locale that
                        suits it, such as C. Immutable.
                      x-kubernetes-validations:
                      - rule: self == oldSelf
                        message: encoding is immutable; to change it, create a new resource
                    locale:
                      maxLength: 1024
                      minLength: 1
                      type: string
                      description: Default locale for collation and character classification (LOCALE). Immutable.
                      x-kubernetes-validations:
                      - rule: self == oldSelf
                        message: locale is immutable; to change it, create a new resource
                    localeProvider:
                      maxLength: 1024
                      minLength: 1
                      type: string
                      description: 'Locale provider: libc, icu or builtin. Immutable.'
                      x-kubernetes-validations:
                      - rule: self == oldSelf
                        message: localeProvider is immutable; to change it, create a new resource
                    localeCollate:
                      maxLength: 1024
                      minLength: 1
                      type: string
                      description: Collation order (LC_COLLATE). Immutable.
                      x-kubernetes-validations:
                      - rule: self == oldSelf
                        message: localeCollate is immutable; to change it, create a new resource
                    localeCType:
                      maxLength: 1024
                      minLength: 1
                      type: string
                      description: Character classification (LC_CTYPE). Immutable.
                      x-kubernetes-validations:
                      - rule: self == oldSelf
                        message: localeCType is immutable; to change it, create a new resource
                    icuLocale:
                      maxLength: 1024
                      minLength: 1
                      type: string
                      description: ICU locale. Requires localeProvider icu. Immutable.
                      x-kubernetes-validations:
                      - rule: self == oldSelf
                        message: icuLocale is immutable; to change it, create a new resource
                    icuRules:
                      maxLength: 1024
                      minLength: 1
                      type: string
                      description: Additional ICU collation rules. Requires localeProvider icu. Immutable.
                      x-kubernetes-validations:
                      - rule: self == oldSelf
                        message: icuRules is immutable; to change it, create a new resource
                    builtinLocale:
                      maxLength: 1024
                      minLength: 1
                      type: string
                      description: Locale of the builtin provider. Requires localeProvider builtin. Immutable.
                      x-kubernetes-validations:
                      - rule: self == oldSelf
                        message: builtinLocale is immutable; to change it, create a new resource
                    collationVersion:
                      maxLength: 1024
                      minLength: 1
                      type: string
                      description: Collation version stored with the database (COLLATION_VERSION). Immutable.
                      x-kubernetes-validations:
                      - rule: self == oldSelf
                        message: collationVersion is immutable; to change it, create a new resource
                    isTemplate:
                      type: boolean
                      description: Whether this database can be copied by other resources of this namespace, and by any role
                        with CREATEDB. In the cluster's namespace, it can be copied by every namespace. Defaults to false.
                    allowConnections:
                      type: boolean
                      description: Whether the database accepts connections. If false, a new database accepts connections
                        until its privileges are granted.
                    connectionLimit:
                      minimum: -1
                      type: integer
                      description: Maximum number of concurrent connections. -1 means no limit.
                      format: int64
                    tablespace:
                      maxLength: 1024
                      minLength: 1
                      type: string
                      description: Default tablespace of the database.
                    passwordConfig:
                      description: User-provided passwords for the roles. By default passwords are generated. Removing a reference
                        gives its role a new, generated password.
                      properties:
                        externalAdminSecretRef:
                          description: Secret with the password of the owner role.
                          properties:
                            name:
                              description: Name of the object.
                              maxLength: 253
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        externalRWSecretRef:
                          description: Secret with the password of the read-write role.
                          properties:
                            name:
                              description: Name of the object.
                              maxLength: 253
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        externalROSecretRef:
                          description: Secret with the password of the read-only role. Requires readOnlyRole.
                          properties:
                            name:
                              description: Name of the object.
                              maxLength: 253
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                      type: object
                      x-kubernetes-validations:
                      - message: each role must have a different Secret
                        rule: (!has(self.externalAdminSecretRef) || !has(self.externalRWSecretRef) || self.externalAdminSecretRef.name
                          != self.externalRWSecretRef.name) && (!has(self.externalAdminSecretRef) || !has(self.externalROSecretRef)
                          || self.externalAdminSecretRef.name != self.externalROSecretRef.name) && (!has(self.externalRWSecretRef)
                          || !has(self.externalROSecretRef) || self.externalRWSecretRef.name != self.externalROSecretRef.name)
                    sessionsOnRotation:
                      enum:
                      - Keep
                      - Terminate
                      type: string
                      description: 'Action on a role''s open sessions after its password Secret changes: Keep or Terminate.
                        If unset, only the annotation freehold.dev/rotate-passwords terminates them. That also refuses the
                        role''s logins for a few seconds. It does not end idle clients of a pooler in transaction mode. After
                        a leak, also run `kubectl delete pooler CLUSTER-pooler-rw` (and `-ro`) in the cluster''s namespace.'
                    secrets:
                      description: Names, labels and additional keys of the Secrets that applications read.
                      properties:
                        admin:
                          description: Secret of the owner role.
                          properties:
                            name:
                              maxLength: 253
                              type: string
                              x-kubernetes-validations:
                              - message: must have only lowercase letters, digits, '-' and '.', with a letter or digit at
                                  each end
                                rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                              description: Name of the Secret. Changing it keeps the password and deletes the old Secret.
                                Defaults to the names of the resource, the database and the role type, joined by hyphens.
                            labels:
                              maxProperties: 20
                              type: object
                              x-kubernetes-map-type: atomic
                              description: Additional labels. The prefixes of Kubernetes, CloudNativePG and Freehold are reserved.
                              additionalProperties:
                                maxLength: 63
                                type: string
                                x-kubernetes-validations:
                                - message: must have only letters, digits, '-', '_' and '.', with a letter or digit at each
                                    end
                                  rule: self.matches(r'^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$')
                            templates:
                              maxProperties: 10
                              type: object
                              x-kubernetes-map-type: atomic
                              description: Additional keys. In each value, $(key) is replaced by a standard key of the Secret,
                                such as $(host), and $$ by a dollar sign. For URLs, use $(username-encoded), $(password-encoded)
                                and $(dbname-encoded).
                              additionalProperties:
                                maxLength: 1024
                                minLength: 1
                                type: string
                          type: object
                        rw:
                          description: Secret of the read-write role.
                          properties:
                            name:
                              maxLength: 253
                              type: string
                              x-kubernetes-validations:
                              - message: must have only lowercase letters, digits, '-' and '.', with a letter or digit at
                                  each end
                                rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                              description: Name of the Secret. Changing it keeps the password and deletes the old Secret.
                                Defaults to the names of the resource, the database and the role type, joined by hyphens.
                            labels:
                              maxProperties: 20
                              type: object
                              x-kubernetes-map-type: atomic
                              description: Additional labels. The prefixes of Kubernetes, CloudNativePG and Freehold are reserved.
                              additionalProperties:
                                maxLength: 63
                                type: string
                                x-kubernetes-validations:
                                - message: must have only letters, digits, '-', '_' and '.', with a letter or digit at each
                                    end
                                  rule: self.matches(r'^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$')
                            templates:
                              maxProperties: 10
                              type: object
                              x-kubernetes-map-type: atomic
                              description: Additional keys. In each value, $(key) is replaced by a standard key of the Secret,
                                such as $(host), and $$ by a dollar sign. For URLs, use $(username-encoded), $(password-encoded)
                                and $(dbname-encoded).
                              additionalProperties:
                                maxLength: 1024
                                minLength: 1
                                type: string
                          type: object
                        ro:
                          description: Secret of the read-only role. It is used only with readOnlyRole.
                          properties:
                            name:
                              maxLength: 253
                              type: string
                              x-kubernetes-validations:
                              - message: must have only lowercase letters, digits, '-' and '.', with a letter or digit at
                                  each end
                                rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                              description: Name of the Secret. Changing it keeps the password and deletes the old Secret.
                                Defaults to the names of the resource, the database and the role type, joined by hyphens.
                            labels:
                              maxProperties: 20
                              type: object
                              x-kubernetes-map-type: atomic
                              description: Additional labels. The prefixes of Kubernetes, CloudNativePG and Freehold are reserved.
                              additionalProperties:
                                maxLength: 63
                                type: string
                                x-kubernetes-validations:
                                - message: must have only letters, digits, '-', '_' and '.', with a letter or digit at each
                                    end
                                  rule: self.matches(r'^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$')
                            templates:
                              maxProperties: 10
                              type: object
                              x-kubernetes-map-type: atomic
                              description: Additional keys. In each value, $(key) is replaced by a standard key of the Secret,
                                such as $(host), and $$ by a dollar sign. For URLs, use $(username-encoded), $(password-encoded)
                                and $(dbname-encoded).
                              additionalProperties:
                                maxLength: 1024
                                minLength: 1
                                type: string
                          type: object
                      type: object
                    roles:
                      items:
                        description: Settings of one of the database's standard roles, or an additional role.
                        properties:
                          name:
                            description: Name of the role. Any name other than that of the owner, read-write or read-only
                              role declares an additional role, which can connect to the database and has its own Secret.
                              The cluster must allow additionalRoles.
                            maxLength: 63
                            type: string
                            x-kubernetes-validations:
                            - message: must have 1 to 63 printable ASCII characters
                              rule: self.matches(r'^[ -~]+$')
                          disabled:
                            description: Takes LOGIN from the role and ends its sessions, also while the resource is paused.
                              Its members keep theirs. Defaults to false.
                            type: boolean
                          connectionLimit:
                            maximum: 2147483647
                            minimum: 1
                            type: integer
                            description: Maximum number of concurrent connections of the role to each instance. By default
                              there is no limit.
                            format: int64
                          createdb:
                            description: Allows the role to create databases (CREATEDB). The cluster must allow createdb and
                              be in the same namespace. Defaults to false.
                            type: boolean
                          replication:
                            description: Allows the role to use replication connections and slots (REPLICATION). The cluster
                              must allow replication and be in the same namespace. Defaults to false.
                            type: boolean
                          inRoles:
                            items:
                              maxLength: 63
                              type: string
                              x-kubernetes-validations:
                              - message: must have 1 to 63 printable ASCII characters
                                rule: self.matches(r'^[ -~]+$')
                            maxItems: 12
                            type: array
                            description: Other roles of this database whose privileges the role inherits. They must not have
                              createdb or replication. The cluster must allow inRoles. A member of the owner role acts as
                              the owner, unless it has createdb or replication. Its objects then go to the owner.
                          parameters:
                            maxProperties: 20
                            type: object
                            x-kubernetes-map-type: atomic
                            description: Session defaults of the role in this database. They override the database's parameters.
                              The parameter role can name one of inRoles.
                            additionalProperties:
                              maxLength: 1024
                              type: string
                              x-kubernetes-validations:
                              - message: must not contain line breaks, tabs or other control characters
                                rule: self.matches(r'^[^\x00-\x1f]*$')
                          secret:
                            description: Name, labels and additional keys of the Secret of an additional role.
                            properties:
                              name:
                                maxLength: 253
                                type: string
                                x-kubernetes-validations:
                                - message: must have only lowercase letters, digits, '-' and '.', with a letter or digit at
                                    each end
                                  rule: self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                                description: Name of the Secret. Changing it keeps the password and deletes the old Secret.
                                  Defaults to the names of the resource, the database and the role type, joined by hyphens.
                              labels:
                                maxProperties: 20
                                type: object
                                x-kubernetes-map-type: atomic
                                description: Additional labels. The prefixes of Kubernetes, CloudNativePG and Freehold are
                                  reserved.
                                additionalProperties:
                                  maxLength: 63
                                  type: string
                                  x-kubernetes-validations:
                                  - message: must have only letters, digits, '-', '_' and '.', with a letter or digit at each
                                      end
                                    rule: self.matches(r'^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$')
                              templates:
                                maxProperties: 10
                                type: object
                                x-kubernetes-map-type: atomic
                                description: Additional keys. In each value, $(key) is replaced by a standard key of the Secret,
                                  such as $(host), and $$ by a dollar sign. For URLs, use $(username-encoded), $(password-encoded)
                                  and $(dbname-encoded).
                                additionalProperties:
                                  maxLength: 1024
                                  minLength: 1
                                  type: string
                            type: object
                        required:
                        - name
                        type: object
                      maxItems: 10
                      type: array
                      description: Attributes, memberships and parameters of the owner, read-write and read-only roles, and
                        additional roles.
                      x-kubernetes-list-map-keys:
                      - name
                      x-kubernetes-list-type: map
                    allowedAccess:
                      items:
                        description: The access to a database that the PostgresRoles of one namespace may have.
                        properties:
                          namespace:
                            description: Namespace of the PostgresRoles.
                            maxLength: 253
                            minLength: 1
                            type: string
                          level:
                            description: Highest level that they may have. Write includes Read.
                            enum:
                            - Read
                            - Write
                            type: string
                          replication:
                            description: Also admits those with replication, which can read hidden tables and columns. Defaults
                              to false.
                            type: boolean
                        required:
                        - namespace
                        - level
                        type: object
                      maxItems: 100
                      type: array
                      description: Namespaces whose PostgresRoles may use the database. Those of this namespace need an entry
                        only for replication. Removing an entry ends their access and their sessions, also while this resource
                        is paused.
                      x-kubernetes-list-map-keys:
                      - namespace
                      x-kubernetes-list-type: map
                    parameters:
                      maxProperties: 20
                      type: object
                      x-kubernetes-map-type: atomic
                      description: Session defaults of all the database's roles, such as statement_timeout. Allowed are the
                        parameters that a role can set for itself. Removing a parameter resets it.
                      additionalProperties:
                        maxLength: 1024
                        type: string
                        x-kubernetes-validations:
                        - message: must not contain line breaks, tabs or other control characters
                          rule: self.matches(r'^[^\x00-\x1f]*$')
                  required:
                  - name
                  type: object
                  x-kubernetes-validations:
                  - fieldPath: .icuLocale
                    message: icuLocale requires localeProvider icu
                    rule: '!has(self.icuLocale) || has(self.localeProvider) && self.localeProvider == ''icu'''
                  - fieldPath: .icuRules
                    message: icuRules requires localeProvider icu
                    rule: '!has(self.icuRules) || has(self.localeProvider) && self.localeProvider == ''icu'''
                  - fieldPath: .builtinLocale
                    message: builtinLocale requires localeProvider builtin
                    rule: '!has(self.builtinLocale) || has(self.localeProvider) && self.localeProvider == ''builtin'''
                  - fieldPath: .allowConnections
                    message: extensions and schemas require allowConnections; remove them or set it to true
                    rule: '!has(self.allowConnections) || self.allowConnections || (!has(self.extensions) || size(self.extensions)
                      == 0) && (!has(self.schemas) || size(self.schemas) == 0)'
                  - fieldPath: .roRoleName
                    message: 'roRoleName requires readOnlyRole: true'
                    rule: '!has(self.roRoleName) || has(self.readOnlyRole) && self.readOnlyRole'
                  - fieldPath: .passwordConfig
                    message: 'passwordConfig.externalROSecretRef requires readOnlyRole: true'
                    rule: '!has(self.passwordConfig) || !has(self.passwordConfig.externalROSecretRef) || has(self.readOnlyRole)
                      && self.readOnlyRole'
                  - rule: has(self.template) == has(oldSelf.template)
                    message: template is immutable and cannot be added or removed; to change it, create a new resource
                    fieldPath: .template
                  - rule: has(self.encoding) == has(oldSelf.encoding)
                    message: encoding is immutable and cannot be added or removed; to change it, create a new resource
                    fieldPath: .encoding
                  - rule: has(self.locale) == has(oldSelf.locale)
                    message: locale is immutable and cannot be added or removed; to change it, create a new resource
                    fieldPath: .locale
                  - rule: has(self.localeProvider) == has(oldSelf.localeProvider)
                    message: localeProvider is immutable and cannot be added or removed; to change it, create a new resource
                    fieldPath: .localeProvider
                  - rule: has(self.localeCollate) == has(oldSelf.localeCollate)
                    message: localeCollate is immutable and cannot be added or removed; to change it, create a new resource
                    fieldPath: .localeCollate
                  - rule: has(self.localeCType) == has(oldSelf.localeCType)
                    message: localeCType is immutable and cannot be added or removed; to change it, create a new resource
                    fieldPath: .localeCType
                  - rule: has(self.icuLocale) == has(oldSelf.icuLocale)
                    message: icuLocale is immutable and cannot be added or removed; to change it, create a new resource
                    fieldPath: .icuLocale
                  - rule: has(self.icuRules) == has(oldSelf.icuRules)
                    message: icuRules is immutable and cannot be added or removed; to change it, create a new resource
                    fieldPath: .icuRules
                  - rule: has(self.builtinLocale) == has(oldSelf.builtinLocale)
                    message: builtinLocale is immutable and cannot be added or removed; to change it, create a new resource
                    fieldPath: .builtinLocale
                  - rule: has(self.collationVersion) == has(oldSelf.collationVersion)
                    message: collationVersion is immutable and cannot be added or removed; to change it, create a new resource
                    fieldPath: .collationVersion
                maxItems: 10
                minItems: 1
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              paused:
                description: Pauses reconciliation. No changes are made while this is true.
                type: boolean
                default: false
            required:
            - clusterRef
            - databases
            type: object
          status:
            description: Observed state of the databases.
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
                  description: Observed state of one database.
                  properties:
                    name:
                      description: Name of the database.
                      type: string
                    ready:
                      description: Whether the database matches the spec.
                      type: boolean
                    message:
                      type: string
                      description: Reason the database is not ready.
                    deletionPolicy:
                      enum:
                      - Delete
                      - Retain
                      type: string
                      description: The database's deletionPolicy, for information only. After the database is removed from
                        the spec, the policy recorded in its claim applies.
                    databaseRef:
                      description: Reference to the CloudNativePG Database. Set once the privileges have been granted.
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
                    adminUserSecretRef:
                      description: Secret key with the password of the owner role.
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
                    rwUserSecretRef:
                      description: Secret key with the password of the read-write role.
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
                    roUserSecretRef:
                      description: Secret key with the password of the read-only role.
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
                    configMapRef:
                      description: ConfigMap with the connection details.
                      properties:
                        name:
                          description: Name of the object.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                    roles:
                      items:
                        description: A role requested from the cluster.
                        properties:
                          name:
                            description: Name of the role.
                            type: string
                          secretRef:
                            description: Secret with the role's password.
                            properties:
                              name:
                                description: Name of the object.
                                maxLength: 253
                                minLength: 1
                                type: string
                            required:
                            - name
                            type: object
                          exists:
                            description: True if the role should exist, false if it should be dropped.
                            type: boolean
                          additional:
                            type: boolean
                            description: True for an additional role. A former standard role becomes one after its privileges
                              have been revoked.
                          formerOwner:
                            type: boolean
                            description: True if the role has owned the database. Only such a role leaves its views and functions
                              to the owner role.
                          disabled:
                            type: boolean
                            description: True if the spec disabled the role when it last declared it.
                        required:
                        - name
                        - exists
                        type: object
                        x-kubernetes-map-type: atomic
                      type: array
                      description: Roles requested from the cluster.
                    passwordVersions:
                      type: object
                      description: For each role, the resourceVersion of the password Secret that was last applied.
                      additionalProperties:
                        type: string
                    lastRotation:
                      type: string
                      description: Hash of the last value of the annotation freehold.dev/rotate-passwords that was applied.
                    revoking:
                      items:
                        type: string
                      type: array
                      description: Roles that are losing an attribute or a membership. Their sessions are ended afterward.
                    levels:
                      type: object
                      description: The role that has the privileges of the level Read or Write. PostgresRoles get a level
                        only once it is listed.
                      additionalProperties:
                        type: string
                    members:
                      items:
                        type: string
                      type: array
                      description: The memberships in the database's roles, as the OIDs of the member and the role. When one
                        ends, so do the member's sessions in the database.
                    parameters:
                      type: object
                      description: Names of the parameters that Freehold manages, by role. Only these are reset when the spec
                        omits them.
                      additionalProperties:
                        items:
                          type: string
                        type: array
                  required:
                  - name
                  - ready
                  type: object
                  x-kubernetes-map-type: atomic
                type: array
                description: Status of each database.
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              binding:
                description: Secret of the read-write role of the first database, for ServiceBindings (servicebinding.io).
                properties:
                  name:
                    description: Name of the Secret.
                    type: string
                required:
                - name
                type: object
                x-kubernetes-map-type: atomic
            type: object
            default:
              observedGeneration: -1
        x-kubernetes-validations:
        - rule: size(self.metadata.name) <= 50 && self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')
          message: metadata.name must have at most 50 characters, start with a lowercase letter, and contain only lowercase
            letters, digits and hyphens, because child objects are named after it
