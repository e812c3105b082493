# The history of the installation that `make freeze` writes, after the sample of every kind was applied.
# Extend it when Freehold stores something new. That does not affect the releases that are frozen already.
# PUBLIC_KEY_1 to PUBLIC_KEY_9 stand for different keys.

accounts:
  - {edition: BUSINESS_CRITICAL, peers: [ACME.VAULT, ACME.PARTNER], pat_network_policy_evaluation: NOT_ENFORCED}
  - {organization: ACME, name: PARTNER, locator: FH00003, peers: [FREEHOLD.DEVSTACK]}
  - {organization: ACME, name: VAULT, locator: FH00004, edition: BUSINESS_CRITICAL, region: AWS_EU_WEST_1, peers: [FREEHOLD.DEVSTACK]}

setup: # by account
  DEVSTACK:
    - CREATE ROLE FREEHOLD
    - CREATE USER FREEHOLD PASSWORD = 'Frozen-Login-1' DEFAULT_ROLE = FREEHOLD
    - GRANT ROLE FREEHOLD TO USER FREEHOLD
    - GRANT ROLE FREEHOLD TO ROLE SYSADMIN
    - GRANT ROLE ACCOUNTADMIN TO USER FREEHOLD
    - GRANT CREATE ROLE ON ACCOUNT TO ROLE FREEHOLD WITH GRANT OPTION
    - CREATE WAREHOUSE READING
    - GRANT USAGE ON WAREHOUSE READING TO ROLE PUBLIC
    - CREATE ROLE RESPONDER
    - GRANT ROLE FREEHOLD TO ROLE RESPONDER
    - GRANT ROLE ACCOUNTADMIN TO ROLE RESPONDER
    - ALTER ACCOUNT SET FEATURE_RBAC_INHERITED_GRANTS = 'ENABLED'
    - CREATE USER ANA
    - CREATE USER BEN
    - CREATE USER CEM
  PARTNER:
    - CREATE DATABASE MARKET
    - CREATE SHARE MARKET
    - GRANT USAGE ON DATABASE MARKET TO SHARE MARKET
    - ALTER SHARE MARKET ADD ACCOUNTS = FREEHOLD.DEVSTACK
    - CREATE DATABASE PRICES
    - ALTER DATABASE PRICES ENABLE REPLICATION TO ACCOUNTS FREEHOLD.DEVSTACK
  VAULT:
    - CREATE CONNECTION ARCHIVE
    - ALTER CONNECTION ARCHIVE ENABLE FAILOVER TO ACCOUNTS FREEHOLD.DEVSTACK

secrets:
  snowflake: {password: Frozen-Login-1}
  passwords: {first: Frozen-First-1, second: Frozen-Second-2, catalog: Frozen-Catalog-3}

providerConfig:
  account: FREEHOLD-DEVSTACK
  user: FREEHOLD
  role: FREEHOLD
  warehouse: READING
  authenticationType: UsernamePassword
  credentials: {secretRef: {name: snowflake, key: password}}
  registry: {database: REG, schema: MARKERS, role: REGISTRAR}

# A step applies resources or some of their fields, runs statements by hand, confirms changes or deletes resources.
# Each resource that it names must then be gone, or be Ready and Synced, or have its reason in notReady.
steps:
  # Objects for the levels. They are apart from the samples, so that an exception in the test stays short.
  - apply:
      Database/levels: {name: LEVELS}
      Schema/read: {databaseName: LEVELS, name: READ}
      Schema/write: {databaseName: LEVELS, name: WRITE}
      Table/read: {schemaRef: {name: read}, name: T, columns: [{name: N, type: NUMBER}]}
      Table/write: {schemaRef: {name: write}, name: T, columns: [{name: N, type: NUMBER}]}
      View/read: {schemaRef: {name: read}, name: V, statement: SELECT 1 AS N}
      View/write: {schemaRef: {name: write}, name: V, statement: SELECT 1 AS N}
      AccountRole/reader: {name: READER, undeclared: {members: Report, privileges: Report}}
      AccountRole/writer: {name: WRITER, undeclared: {members: Revoke, privileges: Revoke, gracePeriod: 24h}}
      AccountRole/narrow: {name: NARROW}
      AccountRole/single: {name: SINGLE}
      AccountRole/inheriting: {name: INHERITING}
  - apply:
      RoleAccess/reader:
        roleName: READER
        warehouses: [{name: LOADING, level: Use}]
        databases: [{name: LEVELS, level: Read}]
        schemas: [{name: LEVELS.*, level: Read, except: [LEVELS.PUBLIC]}]
        members: {users: [ANA, BEN], temporaryUsers: [{name: CEM, until: "2027-06-01T00:00:00Z"}]}
      RoleAccess/writer:
        roleName: WRITER
        warehouses: [{name: LOADING, level: Operate}]
        databases: [{name: LEVELS, level: Write}]
        schemas: [{name: LEVELS.WRITE, level: Write}]
        memberOf: [READER]
        members: {temporaryUsers: [{name: CEM, until: "2027-06-01T00:00:00Z"}]}
      RoleAccess/narrow:
        roleName: NARROW
        schemas: [{name: LEVELS.WRITE, level: Write, types: [TABLE, VIEW]}]
        futureOwnership: [{types: [SEQUENCE], inSchema: LEVELS.PUBLIC}]
      RoleAccess/inheriting:
        roleName: INHERITING
        schemas: [{name: LEVELS.READ, level: Read, inherited: true}]
      RoleAccess/single:
        roleName: SINGLE
        objects:
          - {type: TABLE, name: LEVELS.READ.T, level: Read}
          - {type: TABLE, name: LEVELS.WRITE.T, level: Write}
          - {type: VIEW, name: LEVELS.READ.*, privileges: [REFERENCES]}
      GrantPrivilegesToAccountRole/on-account: {accountRole: SINGLE, privileges: [CREATE ROLE], onAccount: true}
      GrantPrivilegesToAccountRole/with-option:
        accountRole: SINGLE
        privileges: [MONITOR]
        withGrantOption: true
        onAccountObject: {objectType: DATABASE, objectName: LEVELS}
      GrantPrivilegesToAccountRole/all:
        accountRole: SINGLE
        privileges: [SELECT]
        onSchemaObject: {all: {objectTypePlural: VIEWS, inSchema: LEVELS.WRITE}}
      GrantPrivilegesToAccountRole/future:
        accountRole: SINGLE
        privileges: [SELECT]
        onSchemaObject: {future: {objectTypePlural: VIEWS, inSchema: LEVELS.WRITE}}

  # Credentials, and objects that are locked out below.
  - apply:
      User/password: {name: PASSWORD_USER, password: {name: passwords, key: first}}
      User/removed-password: {name: REMOVED_PASSWORD, password: {name: passwords, key: second}}
      User/disabled: {name: DISABLED_USER, type: SERVICE, disabled: false}
      User/enabled-again: {name: ENABLED_AGAIN, type: SERVICE, disabled: false}
      User/removed-key: {name: REMOVED_KEY, type: SERVICE, rsaPublicKeyValue: PUBLIC_KEY_1}
      User/other-key: {name: OTHER_KEY, type: SERVICE, rsaPublicKeyValue: PUBLIC_KEY_2}
      User/leaked-key: {name: LEAKED_KEY, type: SERVICE, rsaPublicKeyValue: PUBLIC_KEY_3}
      User/leaked-identity:
        name: LEAKED_IDENTITY
        type: SERVICE
        workloadIdentity: {type: OIDC, issuer: "https://issuer.example", subject: leaked}
      User/dropped: {name: DROPPED_USER, type: SERVICE}
      User/deleted: {name: DELETED_USER, type: SERVICE, deletionPolicy: Orphan}
      User/job: {name: JOB, type: SERVICE, parameters: {CLIENT_SESSION_KEEP_ALIVE: "true"}}
      ProgrammaticAccessToken/job: {name: ACTIVE, userName: JOB, roleRestriction: PUBLIC, secretName: job-token}
      ProgrammaticAccessToken/disabled: {name: DISABLED, userName: JOB, roleRestriction: PUBLIC, secretName: disabled-token}
      ProgrammaticAccessToken/removed: {name: REMOVED, userName: JOB, roleRestriction: PUBLIC, secretName: removed-token}
      ProgrammaticAccessToken/rotated: {name: ROTATED, userName: JOB, roleRestriction: PUBLIC, secretName: rotated-token}
      KeyPair/job: {name: ACTIVE, userName: JOB, secretName: job-key}
      KeyPair/disabled: {name: DISABLED, userName: JOB, secretName: disabled-key}
      AccountRole/dropped: {name: DROPPED_ROLE}
      NetworkPolicy/narrowed: {name: NARROWED, allowedIPList: [192.0.2.0/24, 198.51.100.7], blockedIPList: [192.0.2.1]}
      AuthenticationPolicy/stricter:
        schemaRef: {name: read}
        name: STRICTER
        authenticationMethods: [KEYPAIR, PASSWORD]
        mfaPolicy: {allowedMethods: [TOTP]}
        patPolicy: {maxExpiryInDays: 90}
        workloadIdentityPolicy: {allowedProviders: [AWS]}
      Task/suspended: {schemaRef: {name: read}, name: SUSPENDED, warehouseRef: {name: loading}, schedule: 60 MINUTES, sqlStatement: SELECT 1, suspend: false}
      CatalogIntegration/bearer:
        name: BEARER
        catalogSource: ICEBERG_REST
        restConfig: {catalogURI: "https://catalog.example/api"}
        restAuthentication: {type: BEARER, bearerToken: {name: passwords, key: catalog}}
      FieldExport/scim-token:
        from: {resource: {kind: SCIMIntegration, name: provisioning}, path: .secretOutputs.accessToken}
        to: {kind: Secret, name: scim, key: token}

  # One lock-out of each type, and changes that may protect less.
  - byHand:
      User/removed-password: ALTER USER REMOVED_PASSWORD UNSET PASSWORD
      User/disabled: ALTER USER DISABLED_USER SET DISABLED = TRUE
      User/enabled-again: ALTER USER ENABLED_AGAIN SET DISABLED = TRUE
      User/removed-key: ALTER USER REMOVED_KEY UNSET RSA_PUBLIC_KEY
      User/other-key: ALTER USER OTHER_KEY SET RSA_PUBLIC_KEY = 'PUBLIC_KEY_4'
      User/leaked-key: ALTER USER LEAKED_KEY UNSET RSA_PUBLIC_KEY
      User/leaked-identity: ALTER USER LEAKED_IDENTITY UNSET WORKLOAD_IDENTITY
      User/dropped: DROP USER DROPPED_USER
      AccountRole/dropped: DROP ROLE DROPPED_ROLE
      ProgrammaticAccessToken/disabled: ALTER USER JOB MODIFY PROGRAMMATIC ACCESS TOKEN DISABLED SET DISABLED = TRUE
      ProgrammaticAccessToken/removed: ALTER USER JOB REMOVE PROGRAMMATIC ACCESS TOKEN REMOVED
      ProgrammaticAccessToken/rotated: ALTER USER JOB ROTATE PROGRAMMATIC ACCESS TOKEN ROTATED EXPIRE_ROTATED_TOKEN_AFTER_HOURS = 0
      KeyPair/disabled: ALTER USER JOB MODIFY KEY PAIR DISABLED SET DISABLED = TRUE
      RoleAccess/reader: REVOKE ROLE READER FROM USER BEN
      RoleAccess/writer: GRANT ROLE WRITER TO USER CEM UNTIL '2027-03-01T00:00:00Z' RESET EXPIRATION
      AccountRole/reader: GRANT ROLE READER TO ROLE DATA_STEWARD
      AccountRole/writer: GRANT ROLE WRITER TO USER ANA
      NetworkPolicy/narrowed: ALTER NETWORK POLICY NARROWED SET ALLOWED_IP_LIST = ('192.0.2.0/25') BLOCKED_IP_LIST = ('192.0.2.1', '192.0.2.2')
      AuthenticationPolicy/stricter: ALTER AUTHENTICATION POLICY LEVELS.READ.STRICTER SET AUTHENTICATION_METHODS = ('KEYPAIR') PAT_POLICY = (MAX_EXPIRY_IN_DAYS = 30)
      PasswordPolicy/long-passwords: ALTER PASSWORD POLICY SALES.RAW.LONG_PASSWORDS SET PASSWORD_MIN_LENGTH = 20
      Task/suspended: ALTER TASK LEVELS.READ.SUSPENDED SUSPEND
      User/job: ALTER USER JOB SET CLIENT_SESSION_KEEP_ALIVE = FALSE
      CatalogIntegration/bearer: ALTER CATALOG INTEGRATION BEARER SET ENABLED = FALSE
      MaskingPolicy/customer-names: ALTER MASKING POLICY SALES.RAW.CUSTOMER_NAMES SET BODY -> '***'
    notReady:
      User/other-key: ChangedExternally
      User/dropped: ExternalObjectMissing
      AccountRole/dropped: ExternalObjectMissing
      ProgrammaticAccessToken/disabled: Stopped
      KeyPair/disabled: Stopped
      ProgrammaticAccessToken/removed: ExternalObjectMissing
      ProgrammaticAccessToken/rotated: ChangedExternally
  - confirm: [User/enabled-again]
  - byHand: # The used token stays in the manifest, and must not undo this.
      User/enabled-again: ALTER USER ENABLED_AGAIN SET DISABLED = TRUE
  - apply: # The test reverts these two edits.
      User/leaked-key: {rsaPublicKeyValue: PUBLIC_KEY_5}
      User/leaked-identity: {workloadIdentity: {type: OIDC, issuer: "https://issuer.example", subject: new}}

  # A rename, an adoption, a clone, a policy on a column, and Released claims.
  - apply:
      Warehouse/renamed: {name: BEFORE}
      Database/clone: {name: CLONED, cloneFrom: {name: LEVELS}}
      Database/kept: {name: KEPT, deletionPolicy: Orphan}
      Table/masked:
        schemaRef: {name: sales-raw}
        name: MASKED
        columns: [{name: NAME, type: VARCHAR, default: "'none'", maskingPolicy: {policy: SALES.RAW.CUSTOMER_NAMES}}]
      Database/adopted: {name: FINOPS, managementPolicies: {adoptionPolicy: adopt}}
  - apply:
      Warehouse/renamed: {name: AFTER, previousName: BEFORE}
    delete: [Database/kept, User/deleted]

postgres:
  - apply:
      PostgresClusterClass/standard:
        provisioner: postgresql.cnpg.io
        config:
          instances: 2
          postgresVersion: "17"
          postgresqlConfig: {max_connections: "200"}
          connectionPooler: {enabled: true}
          backup: {enabled: true, schedule: 0 2 * * *}
        cnpg:
          connectionPooler: {instances: 1, mode: transaction}
          backup: {barmanObjectStore: {destinationPath: "s3://backups/orders"}}
          template: {objectStore: {configuration: {s3Credentials: {inheritFromIAMRole: true}}}}
      PostgresCluster/orders: {class: standard, allowedRoleOptions: [additionalRoles]}
      PostgresDatabase/shop:
        clusterRef: {name: orders}
        databases:
          - name: shop
            extensions: [pgcrypto]
            schemas: [reports]
            readOnlyRole: true
            deletionPolicy: Delete
            parameters: {statement_timeout: 30s}
          - {name: a_database_with_a_name_that_is_long_for_a_secret, deletionPolicy: Delete}
      PostgresRole/kim:
        clusterRef: {name: orders}
        name: kim
        databases: [{name: shop, level: Read}]
      PostgresDatabase/kept:
        clusterRef: {name: orders}
        databases: [{name: kept, deletionPolicy: Retain}]
  - delete: [PostgresDatabase/kept]
