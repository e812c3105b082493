# Data that cannot be derived from a CRD: the account's objects besides the samples, and values that are valid for them.

accounts:
  - peers: [ACME.PARTNER, ACME.VAULT]
    edition: BUSINESS_CRITICAL
    listings: {GZ1: ACME.PARTNER.MARKET}
    provided:
      APPLICATION: [OTHER, APP]
      ARTIFACT REPOSITORY: &in_schema [SALES.RAW.OTHER, 'SALES.RAW."it''s ""a.b"", $$; -- \ é"']
      COMPUTE POOL: &in_account [OTHER, '"it''s ""a.b"", $$; -- \ é"']
      CATALOG INTEGRATION: *in_account
      CONTACT: *in_schema
      EXTERNAL VOLUME: *in_account
      INTEGRATION: *in_account
      INTERACTIVE TABLE: *in_schema
      SECRET: *in_schema
    roles: {R: {}, DATA_STEWARD: {granted_to: [R]}, OKTA_PROVISIONER: {granted_to: [R]}}
    statements:
      - GRANT ROLE ACCOUNTADMIN TO ROLE R
      - CREATE WAREHOUSE READING
      - CREATE API INTEGRATION SCORING_API API_PROVIDER = google_api_gateway GOOGLE_AUDIENCE = 'a' API_ALLOWED_PREFIXES = ('https://') ENABLED = TRUE
      - ALTER ACCOUNT SET FEATURE_RBAC_INHERITED_GRANTS = 'ENABLED'
  - organization: ACME
    name: PARTNER
    locator: FH00003
    edition: BUSINESS_CRITICAL
    region: AWS_EU_WEST_2
    peers: [FREEHOLD.DEVSTACK]
    statements:
      - CREATE DATABASE MARKET
      - CREATE SHARE MARKET
      - GRANT USAGE ON DATABASE MARKET TO SHARE MARKET
      - ALTER SHARE MARKET ADD ACCOUNTS = FREEHOLD.DEVSTACK
      - CREATE DATABASE PRICES
      - ALTER DATABASE PRICES ENABLE REPLICATION TO ACCOUNTS FREEHOLD.DEVSTACK
  - organization: ACME
    name: VAULT
    locator: FH00004
    edition: BUSINESS_CRITICAL
    region: AWS_EU_WEST_1
    peers: [FREEHOLD.DEVSTACK]
    statements:
      - CREATE CONNECTION ARCHIVE
      - ALTER CONNECTION ARCHIVE ENABLE FAILOVER TO ACCOUNTS FREEHOLD.DEVSTACK
      - CREATE FAILOVER GROUP ARCHIVE OBJECT_TYPES = WAREHOUSES ALLOWED_ACCOUNTS = FREEHOLD.DEVSTACK
      - CREATE REPLICATION GROUP MONITORS OBJECT_TYPES = RESOURCE MONITORS ALLOWED_ACCOUNTS = FREEHOLD.DEVSTACK

# Statements to run after the samples and their twins are created.
statements:
  - CREATE CATALOG INTEGRATION AWS_GLUE CATALOG_SOURCE = GLUE TABLE_FORMAT = ICEBERG GLUE_AWS_ROLE_ARN = 'arn:aws:iam::123456789012:role/a' GLUE_CATALOG_ID = '123456789012' ENABLED = TRUE
  - CREATE CATALOG INTEGRATION DELTA CATALOG_SOURCE = OBJECT_STORE TABLE_FORMAT = DELTA ENABLED = TRUE
  - CREATE CATALOG INTEGRATION FILES CATALOG_SOURCE = OBJECT_STORE TABLE_FORMAT = ICEBERG ENABLED = TRUE
  - CREATE CATALOG INTEGRATION REST CATALOG_SOURCE = ICEBERG_REST TABLE_FORMAT = ICEBERG REST_CONFIG = (CATALOG_URI = 'https://c') REST_AUTHENTICATION = (TYPE = BEARER BEARER_TOKEN = 't') ENABLED = TRUE
  - CREATE API INTEGRATION GIT API_PROVIDER = GIT_HTTPS_API API_ALLOWED_PREFIXES = ('https://github.com') ENABLED = TRUE
  - CREATE NETWORK RULE SALES.RAW.EGRESS TYPE = HOST_PORT MODE = EGRESS VALUE_LIST = ('example.com')
  - CREATE USER TOKEN_USER TYPE = PERSON
  - GRANT OWNERSHIP ON USER TOKEN_USER TO ROLE R
  - ALTER USER LOADER SET EMAIL = 'loader@example.com'
  - ALTER VIEW SALES.RAW.REGIONS SET SECURE
  - CREATE APPLICATION MONITORING FROM LISTING L
  - CREATE APPLICATION "it's an ""a.b""!" FROM LISTING L
  - CREATE DATABASE FINOPS
  - CREATE SNOWFLAKE.CORE.BUDGET FINOPS.PUBLIC.MONTHLY()
  - CREATE SNOWFLAKE.CORE.BUDGET SALES.RAW."a.b!c"()
  - CREATE SECURE FUNCTION SALES.RAW.ONE(X NUMBER) RETURNS NUMBER AS '1'
  - CREATE STAGE SALES.RAW.AZURE URL = 'azure://account.blob.core.windows.net/container/'
  - CREATE ROW ACCESS POLICY SALES.RAW.BY_VALUE AS (V VARIANT) RETURNS BOOLEAN -> TRUE
  - CREATE ROW ACCESS POLICY SALES.RAW."by value" AS (V VARIANT) RETURNS BOOLEAN -> FALSE
  - CREATE AGGREGATION POLICY SALES.RAW.OTHER AS () RETURNS AGGREGATION_CONSTRAINT -> AGGREGATION_CONSTRAINT(MIN_GROUP_SIZE => 2)
  - CREATE PROJECTION POLICY SALES.RAW.OTHER AS () RETURNS PROJECTION_CONSTRAINT -> PROJECTION_CONSTRAINT(ALLOW => TRUE)
  - CREATE STORAGE LIFECYCLE POLICY SALES.RAW.OTHER AS (V NUMBER) RETURNS BOOLEAN -> FALSE
  - CREATE DATA METRIC FUNCTION SALES.RAW.NEGATIVE_COUNT(A TABLE(X NUMBER), B TABLE(Y NUMBER)) RETURNS NUMBER AS 'SELECT 0'
  - CREATE DATA METRIC FUNCTION SALES.RAW."NEGATIVE_COUNT it's ""a.b"", $$; -- \ é"(A TABLE(X NUMBER), B TABLE(Y NUMBER)) RETURNS NUMBER AS 'SELECT 0'
  - CREATE STREAM SALES.RAW.CHANGES ON TABLE SALES.RAW.ORDERS
  # Written as Freehold writes them, so that a lifecycle that adopts one can recognize it.
  - GRANT USAGE ON DATABASE "SALES" TO SHARE "SALES_FOR_PARTNERS it's ""a.b"", $$; -- \ é"
  - GRANT USAGE ON SCHEMA "SALES"."RAW" TO SHARE "SALES_FOR_PARTNERS it's ""a.b"", $$; -- \ é"
  - ALTER STORAGE INTEGRATION AZURE_LAKE SET STORAGE_ALLOWED_LOCATIONS = ('*')
  - ALTER STORAGE INTEGRATION GCS_LAKE SET STORAGE_ALLOWED_LOCATIONS = ('*')
  - ALTER STORAGE INTEGRATION LAKE SET STORAGE_ALLOWED_LOCATIONS = ('*')

# Fields in which a referenced resource and its twin differ from the documented sample.
referenced:
  Schema: {managedAccess: null}

# Fields in which a twin differs from its sample, besides the name. Null removes a field.
twins:
  APIIntegration: {allowedAuthenticationSecrets: null, apiProvider: google_api_gateway, googleAudience: a, apiAllowedPrefixes: [https://scoring.example.com/, https://x.example.com/]}
  ExternalOAuthIntegration: {issuer: twin}
  OAuthIntegrationForPartnerApplications: {oauthClient: TABLEAU_DESKTOP}
  SAML2Integration: {issuer: twin}
  ComputePool: {name: TWIN}
  Service: {name: TWIN}
  FunctionJavascript: {name: $twin_é, arguments: [{name: EVENT, type: OBJECT}], returns: OBJECT, body: return EVENT;}
  Table: {constraints: null}
  NetworkPolicy: {allowedIPList: [127.0.0.1]}
  NetworkRule: {type: IPV4, mode: INGRESS, valueList: [192.0.2.0/24]}
  QueueNotificationIntegration: &subscription
    {notificationProvider: GCP_PUBSUB, direction: INBOUND, gcpPubSubSubscriptionName: s, awsSNSTopicARN: null, awsSNSRoleARN: null}
  Tag: {allowedValues: null}
  User: {name: "it's \"a.b\" $$; -- \\ é", email: twin@example.com}
  View: {secure: true, columns: [{name: REGION}, {name: CUSTOMER}]}
  Warehouse: {name: "IT'S \"A.B\", $$; -- \\ É"}

# Initial specs, as patches of the sample, for kinds in which one edit of the sample cannot reach every field.
baseSpecs:
  KeyPair: [{}, {userRef: null, userName: TOKEN_USER}, {secretName: null, publicKey: &keyPairKey MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEiPlAcYmz8ZI73JDgrMvI3NlRRvsdHwR6b8Mm21fk8JMbb6xEMWKv6SUTqMlPOSb6VngYRooSlVbtlyVlqud6Zw==}]
  ProgrammaticAccessToken: [{}, {userRef: null, userName: TOKEN_USER}]
  CatalogIntegration:
    - {}
    - &catalog_store {catalogSource: OBJECT_STORE, restConfig: null, restAuthentication: null}
    - {<<: *catalog_store, catalogSource: GLUE, glueAWSRoleARN: "arn:aws:iam::123456789012:role/a", glueCatalogID: "123456789012"}
    - &catalog_rest
      <<: *catalog_store
      catalogSource: ICEBERG_REST
      restConfig: {catalogURI: "https://c", catalogName: c, catalogAPIType: PUBLIC}
      restAuthentication: {type: OAUTH, oauthClientID: i, oauthClientSecret: {name: texts, key: benign}, oauthAllowedScopes: [a]}
    - {<<: *catalog_rest, catalogSource: POLARIS}
    - {<<: *catalog_rest, restAuthentication: {type: BEARER, bearerToken: {name: texts, key: benign}}}
    - {<<: *catalog_rest, restAuthentication: {type: SIGV4, sigv4IAMRole: "arn:aws:iam::123456789012:role/a"}}
  ExternalVolume:
    - {}
    - storageLocations:
        - {name: g, storageProvider: GCS, storageBaseURL: "gcs://b"}
        - {name: a, storageProvider: AZURE, storageBaseURL: "azure://a/c/", azureTenantID: t}
        - name: c
          storageProvider: S3COMPAT
          storageBaseURL: s3compat://b/
          storageEndpoint: h
          credentials: {awsKeyIDRef: {name: texts, key: benign}, awsSecretKeyRef: {name: texts, key: hostile}}
  IcebergTable:
    - &managed
      columns: [{name: ID, type: LONG, nullable: false}, {name: CUSTOMER, type: STRING}, {name: PLACED_AT, type: TIMESTAMP_LTZ}, {name: NAME, type: STRING}]
    - {<<: *managed, icebergVersion: 3}
    - {<<: &unmanaged {columns: null, baseLocation: null}, catalogType: GLUE, catalog: AWS_GLUE, catalogTableName: t, catalogNamespace: n, logEventLevel: WARN, replaceInvalidCharacters: true}
    - {<<: *unmanaged, catalogType: REST, catalogIntegrationRef: {name: glue}, catalogTableName: t, targetFileSize: AUTO, icebergMergeOnReadBehavior: AUTO}
    - {<<: *unmanaged, catalogType: ICEBERG_FILES, catalog: FILES, metadataFilePath: a.json, autoRefresh: true}
    - {columns: null, catalogType: DELTA_FILES, catalog: DELTA}
  CatalogLinkedDatabase: [{}, {namespaceMode: FLATTEN_NESTED_NAMESPACE, namespaceFlattenDelimiter: /}]
  DynamicTable:
    - {executeAsUser: LOADER, secondaryRoles: [ALL]}
    - &dynamic_iceberg {iceberg: true, refreshMode: null, pathLayout: FLAT, targetFileSize: 16MB, baseLocation: orders, icebergVersion: 2, partitionBy: [CUSTOMER], externalVolume: LAKEHOUSE, query: 'SELECT ID, CUSTOMER, PLACED_AT::TIMESTAMP_NTZ(6) AS PLACED_AT FROM SALES.RAW.ORDERS'}
    - {<<: *dynamic_iceberg, columns: [{name: ID}, {name: CUSTOMER, comment: c}, {name: PLACED_AT}]}
    - {targetLag: null, scheduler: DISABLE, columns: [{name: ID}, {name: CUSTOMER, type: VARCHAR(200), comment: c}, {name: PLACED_AT}]}
  ExternalOAuthIntegration:
    # The sample exists, and an issuer can have only one integration.
    - {issuer: other}
    - {issuer: other, allowedRoleRefs: null}
    - {issuer: other, jwsKeysURL: null, rsaPublicKey: MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEUlHJig7ivGWTbmdGRtKIasIfD2p8V7FLZ9AkU+G0zhuA4dop8lR+rj3vDdlg3QBnniqyKr7F8xOnIVZmSSc5cw==}
  CortexSearchService: [{}, {primaryKey: [ID]}]
  SemanticView:
    - {}
    - {tables: [{name: ORDERS, tableName: SALES.RAW.ORDERS, primaryKey: [ID]}, {name: "it's", tableName: SALES.RAW.ORDERS}]}
  Notebook: [{}, {runtimeName: SYSTEM$BASIC_RUNTIME}, {from: null}]
  Service:
    - {}
    - {minInstances: 2, maxInstances: 3}
    - {specification: null, specificationTemplate: "spec: {containers: [{name: a, image: /snowflake/images/a}]}"}
    - {specification: null, specificationReference: "@SALES.RAW.UPLOADS/a.yaml"}
    - {specification: null, specificationTemplateFile: a.yaml, specificationStage: SALES.RAW.UPLOADS}
  APIIntegration:
    - {}
    - {allowedAuthenticationSecrets: null}
    - {allowedAuthenticationSecrets: null, apiProvider: aws_api_gateway, apiAwsRoleArn: "arn:aws:iam::123456789012:role/a"}
    - {allowedAuthenticationSecrets: null, apiProvider: azure_api_management, azureTenantId: t, azureAdApplicationId: a}
    - {allowedAuthenticationSecrets: null, apiProvider: google_api_gateway, googleAudience: a}
    - allowedAuthenticationSecrets: null
      apiProvider: external_mcp
      mcpAuthentication: {type: OAUTH2, clientId: i, clientSecret: {name: texts, key: benign}, tokenEndpoint: "https://a/t", authorizationEndpoint: "https://a/a"}
  ExternalStage:
    - {}
    - {storageIntegrationRef: null}
    - {storageIntegrationRef: null, url: "s3compat://bucket/", endpoint: storage.example.com}
    - {storageIntegrationRef: null, url: "gcs://bucket/", directory: {enable: true, autoRefresh: true, notificationIntegration: OTHER}}
    - {storageIntegrationRef: {kind: StorageIntegrationGCS, name: gcs-lake}, url: "gcs://bucket/", directory: {enable: true, notificationIntegrationRef: {name: twin}}}
  ExternalTable:
    - {}
    - {stageRef: null, stagePath: null, location: "@SALES.RAW.LAKE", fileFormat: null, fileFormatRef: {name: twin}}
    - {stageRef: null, stageName: SALES.RAW.AZURE, integrationRef: {name: twin}}
    - {stageRef: null, stageName: SALES.RAW.AZURE, integration: OTHER, tableFormat: DELTA, refreshOnCreate: false}
    - {awsSnsTopic: "arn:aws:sns:us-west-2:123456789012:lake"}
    - {columns: [{name: ID, type: VARCHAR, as: METADATA$FILENAME}], partitionBy: [ID], refreshOnCreate: false}
  FunctionJava: [{nullInputBehavior: null}]
  FunctionScala: [{nullInputBehavior: null}]
  EventTableAttachment: [{}, {targetType: ACCOUNT, targetRef: null}]
  ReplicationGroup:
    - {}
    - {objectTypes: [DATABASES, SHARES, ROLES]}
    - {objectTypes: [INTEGRATIONS, ROLES], allowedIntegrationTypes: [API INTEGRATIONS]}
    - {objectTypes: [EXTERNAL VOLUMES], allowedExternalVolumes: [OTHER]}
    - {asReplicaOf: ACME.VAULT.MONITORS, suspended: false, objectTypes: null, allowedAccounts: null, replicationSchedule: null}
  FailoverGroup:
    - {}
    - {objectTypes: [DATABASES, SHARES, ROLES]}
    - {objectTypes: [INTEGRATIONS, ROLES], allowedDatabaseRefs: null, allowedIntegrationTypes: [API INTEGRATIONS]}
    - {objectTypes: [EXTERNAL VOLUMES], allowedDatabaseRefs: null, allowedExternalVolumes: [OTHER]}
    - {asReplicaOf: ACME.VAULT.ARCHIVE, suspended: false, objectTypes: null, allowedDatabaseRefs: null, allowedAccounts: null, replicationSchedule: null}
  GrantOwnership:
    - {}
    - {objectType: TABLE, objectName: null, objectRef: {kind: Table, name: twin}}
  GrantPrivilegesToAccountRole:
    - {}
    - {onSchema: null, onAccountObject: {objectType: WAREHOUSE, objectRef: {kind: Warehouse, name: twin}}}
    - &on_table {onSchema: null, privileges: [SELECT], onSchemaObject: {objectType: TABLE, objectRef: {kind: Table, name: twin}}}
  GrantPrivilegesToDatabaseRole:
    - {}
    - *on_table
    - {onSchema: null, onDatabaseRef: {name: sales}, privileges: [MONITOR]}
  GrantPrivilegesToApplication:
    - {}
    - *on_table
    - {onSchema: null, onAccountObject: {objectType: WAREHOUSE, objectRef: {kind: Warehouse, name: twin}}}
    - {onSchema: null, onAccount: true, privileges: [CREATE DATABASE]}
  InstanceRoleAssignment: [{instance: &budget 'SALES.RAW."a.b!c"'}]
  GrantPrivilegesToShare:
    - {}
    - {<<: &in_share {onDatabaseRef: null, shareRef: {name: twin}}, onSchemaRef: {name: twin}}
    - {<<: *in_share, privileges: [SELECT], onTableRef: {name: twin}}
    - {<<: *in_share, privileges: [SELECT], onViewRef: {name: twin}}
    - {<<: *in_share, privileges: [SELECT], onAllTablesInSchema: SALES.RAW}
    - {<<: *in_share, onFunction: SALES.RAW.ONE(NUMBER)}
    - {<<: *in_share, privileges: [READ], onTagRef: {name: twin}}
  RoleAccess: [{}, {roleRef: null, databaseRoleRef: {name: twin}, warehouses: null}]
  MaterializedView: [{}, {columns: [{name: CUSTOMER, comment: c}, {name: ID}]}]
  MaskingPolicyApplication:
    - {}
    - {objectType: TABLE, tableRef: null, tableName: SALES.RAW.ORDERS}
    - {objectType: VIEW, tableRef: null, tableName: SALES.RAW.REGIONS, columnName: REGION}
  OAuthIntegrationForPartnerApplications: [{oauthClient: LOOKER, oauthRedirectURI: "https://looker.example.com/"}]
  Pipe: [{copyStatement: COPY INTO SALES.RAW.ORDERS FROM @SALES.RAW.%ORDERS}]
  NetworkRule: [{}, {type: IPV4, mode: INGRESS, valueList: [192.0.2.0/24]}]
  QueueNotificationIntegration:
    - {}
    - *subscription
    - {<<: *subscription, notificationProvider: AZURE_STORAGE_QUEUE, gcpPubSubSubscriptionName: null, azureStorageQueuePrimaryURI: u, azureTenantID: t}
  ResourceMonitor: [{}, {triggers: null}]
  RowAccessPolicyApplication:
    - {viewRef: {name: twin}, columns: [CUSTOMER]}
    - {viewRef: null, tableName: &twin_view 'SALES.RAW."REGIONS it''s ""a.b"", $$; -- \ é"', columns: [CUSTOMER]}
    - {objectType: TABLE, viewRef: null, tableRef: {name: twin}, columns: [CUSTOMER]}
  AggregationPolicyApplication: &on_relations
    - {viewRef: {name: twin}}
    - {viewRef: null, tableName: *twin_view}
    - {objectType: TABLE, viewRef: null, tableRef: {name: twin}}
  JoinPolicyApplication: *on_relations
  ProjectionPolicyApplication:
    - {viewRef: {name: twin}, columnName: CUSTOMER}
    - {viewRef: null, tableName: *twin_view, columnName: CUSTOMER}
    - {objectType: TABLE, viewRef: null, tableRef: {name: twin}, columnName: CUSTOMER}
  StorageLifecyclePolicy: [{}, {archiveTier: COOL}]
  DataMetricFunctionAttachment:
    - {}
    - {withinGroup: [CUSTOMER]}
    - {functionRef: null, functionName: SNOWFLAKE.CORE.ROW_COUNT, columns: null, objectType: VIEW, tableRef: null, viewRef: {name: twin}, schedule: null}
    - {secondTableName: SALES.RAW.ORDERS, secondTableColumns: [ID]}
  SAML2Integration: [{issuer: other}]
  SessionPolicyAttachment: &attachments [{}, {targetType: ACCOUNT, targetRef: null, userType: PERSON}]
  AuthenticationPolicyAttachment: *attachments
  AuthenticationPolicy: [{authenticationMethods: null, clientTypes: null}]
  SharedDatabase: [{}, {fromShare: null, comment: null, fromListing: GZ1}]
  Streamlit: [{}, {runtimeName: SYSTEM$ST_CONTAINER_RUNTIME_PY3_11, computePool: OTHER}]
  Tag: [{}, {allowedValues: null, propagate: ON_DEPENDENCY, onConflict: mixed}]
  TableConstraint:
    - {}
    - {type: FOREIGN KEY, columns: [ID], foreignKeyProperties: {referencesTableName: SALES.RAW.ORDERS, referencesColumns: [ID]}}
  TagAssociation:
    - {tagRef: {name: twin}}
    - {tagRef: {name: twin}, objectType: COLUMN, objectName: SALES.RAW.ORDERS, columnName: CUSTOMER}
    - {tagRef: {name: twin}, objectType: TABLE, objectName: null, objectRef: {kind: Table, name: twin}}
  Warehouse:
    - {}
    - &bare {warehouseSize: null, autoSuspend: null, initiallySuspended: null}
    - {<<: *bare, warehouseType: ADAPTIVE, maxQueryPerformanceLevel: SMALL, queryThroughputMultiplier: 3}
    - {<<: *bare, warehouseType: INTERACTIVE, tables: [SALES.RAW.OTHER], fallbackWarehouseRef: {name: loading}}
    - {warehouseType: SNOWPARK-OPTIMIZED, warehouseSize: LARGE, resourceConstraint: MEMORY_1X}

# Values to draw, by suffix of `<Kind>.<path>`. The first match applies. For a list, these are its items.
values:
  # Policies and data metric functions.
  AggregationPolicy.body: [NO_AGGREGATION_CONSTRAINT(), "aggregation_constraint(min_group_size => 2) -- '"]
  JoinPolicy.body: [JOIN_CONSTRAINT(JOIN_REQUIRED => FALSE), "join_constraint(join_required => true) -- '"]
  ProjectionPolicy.body: [PROJECTION_CONSTRAINT(ALLOW => TRUE), "projection_constraint(allow => false) -- '"]
  StorageLifecyclePolicy.body: ["FALSE", "'it''s' = $$;$$ -- '"]
  AggregationPolicyApplication.entityKey: [CUSTOMER, REGION]
  AggregationPolicyApplication.objectType: [VIEW]
  AggregationPolicyApplication.tableName: [*twin_view]
  AggregationPolicyApplication.viewRef: [{name: twin}]
  JoinPolicyApplication.objectType: [VIEW]
  JoinPolicyApplication.tableName: [*twin_view]
  JoinPolicyApplication.viewRef: [{name: twin}]
  ProjectionPolicyApplication.objectType: [VIEW]
  ProjectionPolicyApplication.tableName: [*twin_view]
  ProjectionPolicyApplication.viewRef: [{name: twin}]
  StorageLifecyclePolicyApplication.objectType: [TABLE]
  StorageLifecyclePolicyApplication.columns: [PLACED_AT]
  DataMetricFunction.body: [SELECT 0, "SELECT LENGTH('it''s; $$') -- '"]
  DataMetricFunctionAttachment.objectType: [TABLE]
  DataMetricFunctionAttachment.columns: [ID]
  DataMetricFunctionAttachment.secondTableName: [SALES.RAW.ORDERS]
  DataMetricFunctionAttachment.secondTableColumns: [ID]
  DataMetricFunctionAttachment.withinGroup: [CUSTOMER, PLACED_AT]
  DataMetricFunctionAttachment.filter: ["TRUE", "CUSTOMER <> 'it''s; )' -- '"]
  DataMetricFunctionAttachment.expectations.expression: [VALUE = 0, "value < 5 -- '"]
  DataMetricFunctionAttachment.executeAsRole: [R, DATA_STEWARD]
  DataMetricFunctionAttachment.schedule: [5 MINUTE, USING CRON 0 8 * * * UTC, TRIGGER_ON_CHANGES]

  KeyPair.name: [WEB_SHOP, _K1]
  KeyPair.userName: [TOKEN_USER]
  KeyPair.secretName: [loader-key]
  KeyPair.publicKey: [*keyPairKey, MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEjbNU9c6cKbUuBMNyWG4VFjWRalOs1Ll+6NmQAWBeE3IUzbkaOfLHD7K8NSWAJq06zwFpu1e1rR8kS0fLrFGoFQ==]
  KeyPair.roleRestriction: [PUBLIC, ANALYST]
  ProgrammaticAccessToken.name: [WEB_SHOP, _T1]
  ProgrammaticAccessToken.userName: [TOKEN_USER]
  # The plan cannot predict the rotation of a token that is enabled after its Secret has changed.
  ProgrammaticAccessToken.secretName: [loader-token]
  ProgrammaticAccessToken.roleRestriction: [PUBLIC, ANALYST]
  RoleAccess.memberOf: [DATA_STEWARD, OKTA_PROVISIONER, SALES.READER]
  RoleAccess.applicationRoles: [{application: MONITORING, roleName: VIEWER}, {application: SNOWFLAKE, roleName: CORTEX-MODEL-ROLE-ALL}]
  RoleAccess.serviceRoles: [{service: SALES.RAW.ORDERS_API, roleName: ALL_ENDPOINTS_USAGE}, {service: SALES.RAW.TWIN, roleName: ALL_ENDPOINTS_USAGE}]
  RoleAccess.instanceRoles: [{className: SNOWFLAKE.CORE.BUDGET, instance: *budget, roleName: VIEWER}, {className: SNOWFLAKE.CORE.BUDGET, instance: *budget, roleName: ADMIN}]
  application: &applications [MONITORING, 'it''s an "a.b"!']
  toApplication: *applications
  ApplicationRoleAssignment.roleName: [ADMIN, VIEWER]
  InstanceRoleAssignment.className: [SNOWFLAKE.CORE.BUDGET]
  InstanceRoleAssignment.instance: [*budget]
  InstanceRoleAssignment.roleName: [ADMIN, VIEWER]
  ServiceRoleAssignment.roleName: [ALL_ENDPOINTS_USAGE]
  RoleAccess.members.users: [LOADER]
  RoleAccess.members.roles: [SYSADMIN, USERADMIN]
  RoleAccess.warehouses: [{name: READING, level: Use}, {name: "*", except: [READING], level: Operate}]
  RoleAccess.databases: [{name: SALES, level: Write}, {name: SALES*, privileges: [MONITOR]}]
  RoleAccess.futureOwnership: [{inSchema: SALES.RAW, types: [SEQUENCE, PIPE]}, {inDatabase: SALES, types: [STREAM]}]
  RoleAccess.schemas:
    - {name: SALES.RAW, level: Write}
    - {name: SALES.*, level: Read}
    - {name: SALES.*, except: [SALES.RAW], privileges: [USAGE, MONITOR]}
  RoleAccess.objects:
    - {type: TABLE, name: SALES.RAW.ORDERS, privileges: [INSERT, SELECT]}
    - {type: FUNCTION, name: SALES.RAW.ONE(NUMBER), privileges: [USAGE]}
    - {type: STREAM, name: SALES.RAW.*, privileges: [SELECT]}
    - {type: VIEW, name: SALES.*.R*, level: Read}
  SCIMIntegration.runAsRole: [OKTA_PROVISIONER, DATA_STEWARD]
  SCIMIntegration.runAsRoleRef: [{name: analyst}]
  # Iceberg tables use the objects of their base specs.
  CatalogLinkedDatabase.catalog: [REST, GLUE]
  CatalogLinkedDatabase.externalVolume: [LAKEHOUSE]
  allowedNamespaces: &namespaces [web, web.shop, web.shop.eu, 'a "b", $$; -- \ é']
  blockedNamespaces: *namespaces
  namespaceFlattenDelimiter: [_, /, "'"]
  DynamicTable.iceberg: []
  DynamicTable.externalVolume: [LAKEHOUSE, SNOWFLAKE_MANAGED]
  DynamicTable.partitionBy: [CUSTOMER, "BUCKET(4, ID)"]
  HybridTable.constraints.foreignKey.table: [SALES.RAW.CARTS]
  HybridTable.constraints.foreignKey.tableRef: [{name: sales-raw-carts}]
  indexes.columns: [ID, CUSTOMER]
  indexes.includeColumns: [PLACED_AT]
  IcebergTable.catalog: [SNOWFLAKE]
  IcebergTable.catalogIntegrationRef: []
  IcebergTable.catalogType: []
  # The emulator gives a table of an external catalog the columns ID and NAME.
  IcebergTable.aggregationPolicy.entityKey: [ID, NAME]
  IcebergTable.rowAccessPolicy.columns: [NAME]
  IcebergTable.searchOptimization: [EQUALITY(ID), substring(NAME), EQUALITY(*)]
  IcebergTable.catalogSync: [REST, GLUE]
  IcebergTable.columns.type: [INT, long, STRING, DOUBLE, "NUMBER(12, 2)", timestamp_ntz, "OBJECT(time TIME, b ARRAY(INT))"]
  IcebergTable.columns.default: ["NULL", "1", "2"]
  IcebergTable.externalVolume: [LAKEHOUSE]
  IcebergTable.partitionBy: [CUSTOMER, "BUCKET(4, ID)", 'day("PLACED_AT")']
  contacts.accessApproval: *in_schema
  contacts.steward: *in_schema
  contacts.support: *in_schema
  storageLocations.azureTenantID: [t]

  # Semantic views, agents and MCP servers.
  SemanticView.tables:
    - {name: ORDERS, tableName: SALES.RAW.ORDERS, primaryKey: [ID], uniqueKeys: [{columns: [CUSTOMER, ID]}], comment: "it's"}
    - {name: "it's", definition: "SELECT 1 AS ID, 2 AS B -- '", distinctRange: {name: C, startColumn: ID, endColumn: B}}
  SemanticView.relationships:
    - {table: "it's", columns: [ID], referencedTable: ORDERS, referencedColumns: [ID]}
    - {name: r, table: "it's", columns: [ID], referencedTable: ORDERS, referencedColumns: [ID], asOf: ID}
  SemanticView.facts.table: &logical_tables [ORDERS]
  SemanticView.dimensions.table: *logical_tables
  SemanticView.metrics.table: *logical_tables
  SemanticView.facts.expression: &row_expressions [ID, "ID > 1 -- '", "('it''s' || $$;$$)"]
  SemanticView.dimensions.expression: *row_expressions
  SemanticView.metrics.expression: [COUNT(*), SUM(ID) / 2, SUM(COUNT(ID)) OVER (ORDER BY ORDER_YEAR)]
  SemanticView.dimensions.searchServiceName: [SALES.RAW.HELP_SEARCH]
  CortexAgent.specification: ["instructions: {response: it's $$; -- \\ é}", '{"orchestration": {"budget": {"seconds": 30}}}']
  MCPServer.specification:
    - "tools: [{name: a, type: SYSTEM_EXECUTE_SQL, title: no, description: it's $$; -- \\ é}]"
    - "{version: 1, tools: [{name: b, type: CORTEX_AGENT_RUN, identifier: SALES.RAW.ASSISTANT}]}"

  # Apps, containers and search services.
  ComputePool.name: [POOL, _P$1]
  ComputePool.forApplication: [OTHER, APP]
  instanceFamily: [CPU_X64_S, GPU_NV_S]
  backupInstanceFamilies: [CPU_X64_M, CPU_X64_L]
  CortexSearchService.on: [BODY]
  CortexSearchService.attributes: [ID, TOPIC]
  CortexSearchService.primaryKey: [ID, TOPIC]
  CortexSearchService.query: ["SELECT 'it''s; --' AS BODY, $$ ' $$ AS ID, 't' TOPIC -- '", "/* AS */ select 'x' body, 'y' id, 'z' topic;"]
  CortexSearchService.targetLag: [60 seconds, 2 Hours, 1 day]
  embeddingModel: [voyage-multilingual-2, snowflake-arctic-embed-l-v2.0]
  ImageRepository.name: &plain [PLAIN, _P$1]
  Notebook.defaultVersion: [FIRST, last]
  Notebook.from.stage: [SALES.RAW.UPLOADS]
  Notebook.from.stageRef: [{name: uploads}]
  Notebook.runtimeName: [SYSTEM$BASIC_RUNTIME, SYSTEM$GPU_RUNTIME]
  runtimeEnvironmentVersion: [WH-RUNTIME-1.0, WH-RUNTIME-2.0]
  Service.name: *plain
  Service.computePoolName: [APPS, TWIN]
  specification: &specifications
    - "spec: {containers: [{name: a, image: /snowflake/images/a}]} # it's $$; -- \\"
    - "spec:\n  containers: [{name: b, image: /snowflake/images/b}]\n  endpoints: [{name: ui, port: 80, public: true}]\n"
  specificationTemplate: *specifications
  specificationReference: &specification_files ["@SALES.RAW.UPLOADS/b.yaml", "@SALES.RAW.UPLOADS/it's/c.yaml", b.yaml]
  specificationTemplateFile: *specification_files
  specificationStage: [SALES.RAW.UPLOADS]
  # Tables that a query or files define.
  DynamicTable.query:
    - SELECT ID, CUSTOMER, PLACED_AT FROM SALES.RAW.ORDERS;
    - "select id, customer, placed_at from sales.raw.orders where customer <> 'it''s; AS' -- '"
  DynamicTable.frozenWhere: [ID < 10, "CUSTOMER = 'it''s; )' -- )"]
  DynamicTable.targetLag: [DOWNSTREAM, downstream, 60 seconds, 1 Hours, 2 day]
  ExternalTable.columns.as: ["VALUE:a::VARCHAR", "value:\"it's\" -- )", METADATA$FILENAME]
  ExternalTable.fileFormat: [TYPE = JSON, "type = 'csv' SKIP_HEADER = 1 -- )", "FORMAT_NAME = 'SALES.RAW.EXPORTS'"]
  ExternalTable.location: ["@SALES.RAW.LAKE", "@SALES.RAW.LAKE/y=2026/a-b", "@SALES.RAW.LAKE/it's; --/"]
  ExternalTable.integration: [OTHER]
  ExternalTable.partitionBy: [ID]
  ExternalTable.rowAccessPolicy:
    - {policy: SALES.RAW.BY_VALUE, columns: [VALUE]}
    - {policy: 'SALES.RAW."by value"', columns: [VALUE]}
  ExternalTable.stageName: [SALES.RAW.AZURE]
  MaterializedView.statement: ["SELECT CUSTOMER, ID FROM SALES.RAW.ARCHIVED_ORDERS WHERE CUSTOMER <> 'it''s; AS';"]

  # Objects that the account provides.
  artifactRepository: *in_schema
  catalog: &stored [OTHER, "it's \"a.b\", $$; -- \\ é"]
  computePool: *stored
  errorIntegrationName: *stored
  externalAccessIntegrations: *stored
  externalVolume: *stored
  Pipe.integrationName: *stored
  notificationIntegration: *stored
  secretName: *in_schema
  successIntegrationName: *stored
  tlsTrustedCertificates: *in_schema
  Warehouse.tables: *in_schema
  webhookSecret: *in_schema
  APIIntegration.allowedAuthenticationSecrets: [ALL, SALES.RAW.OTHER, 'SALES.RAW."it''s ""a.b"", $$; -- \ é"']

  # Names of existing objects.
  ExternalAccessIntegration.allowedNetworkRuleRefs: [{name: rates-api}]
  ExternalAccessIntegration.allowedNetworkRules: [SALES.RAW.RATES_API, SALES.RAW.EGRESS]
  allowedNetworkRuleRefs: &ingress_ref [{name: twin}]
  allowedNetworkRuleList: &ingress ['SALES.RAW."RATES_API it''s ""a.b"", $$; -- \ é"']
  blockedNetworkRuleRefs: *ingress_ref
  blockedNetworkRuleList: *ingress
  accounts: &accounts [ACME.PARTNER, acme.vault]
  accountIdentifier: *accounts
  allowedAccounts: *accounts
  enableFailoverToAccounts: *accounts
  allowedDatabases: [SALES]
  GitRepository.apiIntegration: [GITHUB, GIT]
  GitRepository.apiIntegrationRef: [{name: github}]
  allowedExternalVolumes: *stored
  FailoverGroup.asReplicaOf: [ACME.VAULT.ARCHIVE]
  EventTable.clusterBy: [RECORD_TYPE, TO_DATE(TIMESTAMP)]
  EventTable.rowAccessPolicy.columns: [RECORD_TYPE]
  EventTable.searchOptimization: [EQUALITY(RECORD_TYPE), substring(RECORD_TYPE)]
  ReplicationGroup.asReplicaOf: [ACME.VAULT.MONITORS]
  replicationSchedule: [10 MINUTE, 90 minutes, USING CRON 0 0 * * * UTC]
  SecondaryConnection.asReplicaOf: [ACME.VAULT.ARCHIVE]
  SecondaryConnection.name: [ARCHIVE]
  asReplicaOf: [ACME.PARTNER.PRICES]
  all.objectTypePlural: [TABLES, VIEWS, SEQUENCES, TAGS, TASKS, FUNCTIONS, FILE FORMATS]
  inherited.objectTypePlural: [TABLES, VIEWS, SEQUENCES, FUNCTIONS, FILE FORMATS]
  at.stream: [SALES.RAW.CHANGES]
  dataMetricFunctions:
    - {function: SNOWFLAKE.CORE.ROW_COUNT, columns: [], suspend: true}
    - {function: SNOWFLAKE.CORE.ROW_COUNT, columns: [], suspend: false}
    - {function: SNOWFLAKE.CORE.NULL_COUNT, columns: [REGION]}
  defaultNotebookComputePoolCPU: &pools [SYSTEM_COMPUTE_POOL_CPU, SYSTEM_COMPUTE_POOL_GPU]
  defaultNotebookComputePoolGPU: *pools
  allowedRecipients: &addresses [loader@example.com, twin@example.com]
  defaultRecipients: *addresses
  errorIntegrationRef: &outbound [{name: load-errors}]
  successIntegrationRef: *outbound
  Pipe.integrationRef: &inbound [{name: twin}]
  notificationIntegrationRef: *inbound
  ExternalFunction.apiIntegrationName: [SCORING_API, OTHER, "it's \"a.b\", $$; -- \\ é"]
  ExternalFunction.apiIntegrationRef: [{name: twin}]
  requestTranslator: &translator ['SALES.RAW."$twin_é"']
  requestTranslatorRef: &translator_ref [{name: twin}]
  responseTranslator: *translator
  responseTranslatorRef: *translator_ref
  fromListing: [GZ1]
  fromShare: [ACME.PARTNER.MARKET]
  imports: ["@SALES.RAW.UPLOADS/a.zip", "@SALES.RAW.UPLOADS/lib/b.py"]
  objectRef: [{kind: Table, name: twin}, {kind: Schema, name: twin}, {kind: Warehouse, name: twin}]
  onFunction: [SALES.RAW.ONE(NUMBER), SALES.RAW.ONE(int)]
  MaskingPolicyApplication.objectType: [TABLE]
  RowAccessPolicyApplication.objectType: [VIEW]
  RowAccessPolicyApplication.tableName: [*twin_view]
  RowAccessPolicyApplication.viewRef: [{name: twin}]
  RowAccessPolicyApplication.columns: [CUSTOMER, REGION]
  onAllTablesInSchema: [SALES.RAW]
  rootLocation: ["@SALES.RAW.UPLOADS", "@SALES.RAW.UPLOADS/app/"]
  stagedImports.path: [c.jar, "lib/it's; $$ d.zip"]
  targetPath: ["@SALES.RAW.UPLOADS/out.jar", "@~/it's.jar"]
  sourceDatabaseName: [SALES]
  sourceSchemaName: [RAW]
  maskingPolicy.using: [CUSTOMER, REGION]
  View.rowAccessPolicy.columns: [REGION]
  rowAccessPolicy.columns: [CUSTOMER]
  View.aggregationPolicy.entityKey: [REGION]
  entityKey: [ID, CUSTOMER]
  storageLifecyclePolicy.columns: [PLACED_AT]
  columnName: [CUSTOMER]
  usingColumns: [CUSTOMER]
  constraints.columns: &columns [ID, CUSTOMER]
  TableConstraint.columns: *columns
  foreignKey.table: &keyed [SALES.RAW.ORDERS]
  foreignKey.tableRef: &keyed_ref [{name: sales-raw-orders}]
  referencesTableName: *keyed
  referencesTableRef: *keyed_ref
  foreignKey.columns: [ID]
  referencesColumns: [ID]

  # Code that must match the types and columns.
  clusterBy: [ID, "substr(CUSTOMER, 1, 2)", "CUSTOMER || 'it''s, ('"]
  constraints.check: [ID > 0, "CUSTOMER <> 'it''s; )'"]
  FunctionJavascript.name: [f, $_é]
  FunctionJavascript.arguments.name: [a, B, $c]
  ProcedureJavascript.name: [f, $_é]
  ProcedureJavascript.arguments.name: [a, B, $c]
  FunctionJava.body: &jvm_bodies ["class Main { run() { '$$; \\\\ \" --' } }\n", "class Main { run() } // $"]
  FunctionScala.body: *jvm_bodies
  ProcedureJava.body: *jvm_bodies
  ProcedureScala.body: *jvm_bodies
  FunctionJava.runtimeVersion: &java_versions ["11", "17"]
  FunctionScala.runtimeVersion: &scala_versions ["2.12", "2.13"]
  ProcedureJava.runtimeVersion: *java_versions
  ProcedurePython.runtimeVersion: ["3.11", "3.12"]
  ProcedureScala.runtimeVersion: *scala_versions
  FunctionJava.handler: &jvm_handlers [Main.run, com.example.Main.run]
  FunctionScala.handler: *jvm_handlers
  ProcedureJava.handler: *jvm_handlers
  ProcedureScala.handler: *jvm_handlers
  FunctionPython.body: ["def slug(*a):\n    return '$$; \\\\ \" --'\n", "def slug(*a): pass # $"]
  FunctionSQL.returns: [int, "NUMBER(12, 2)", "decimal(10,2)"]
  FunctionSQL.body: ["1", "LENGTH('it''s; $$') -- \\", "  SELECT 2\n"]
  handler: [slug]
  isAggregate: [false]
  MaskingPolicy.body: ["NULL", "'it''s; -- no comment'", "'a' || $$b'$$ /* ; */", "'\u202e\U0001f600' -- '"]
  Pipe.copyStatement: [COPY INTO SALES.RAW.ORDERS FROM @SALES.RAW.%ORDERS/a, "copy into sales.raw.orders from '@sales.raw.%orders/it''s; --' -- '"]
  ProcedureSQL.body: ["BEGIN RETURN 'it''s; $$ \\\\'; END", "\nBEGIN\n  RETURN 1; -- '\nEND;\n"]
  RowAccessPolicy.body: ["TRUE", "CURRENT_ROLE() IN ('it''s', $$;$$) -- '"]
  searchOptimization: [EQUALITY(ID), substring(CUSTOMER), EQUALITY(*)]
  View.statement: ["SELECT 'it''s; --' AS REGION, $$ ' $$ AS \"a;b\" -- '", "/* AS */ select 'x' REGION, 'y' B;"]
  when: ["SYSTEM$STREAM_HAS_DATA('SALES.RAW.CHANGES')", "'it''s' = $$;$$ -- '"]

  # Values that only Snowflake validates.
  GitRepository.origin: [https://github.com/a/b.git, "https://github.com/it's/$$;--"]
  oauthRefreshTokenExpiryTime: ["2030-01-31", "2031-06-30 12:30", "2032-01-01 00:00:01 -0700"]
  SecretWithClientCredentials.oauthScopes: [read, write]
  defaultDDLCollation: &collations ["", en-ci, DE-ai]
  collate: *collations
  AccountParameter.key: [ALLOW_ID_TOKEN, CORTEX_MODELS_ALLOWLIST, PREVENT_UNLOAD_TO_INLINE_URL, WEEK_START]
  AccountParameter.value: ["true", "false", "1", "7", "it's $$; -- \\ é"]
  allowedAwsAccounts: ["111122223333", "444455556666"]
  allowedAzureIssuers: [https://login.microsoftonline.com/a/v2.0, https://login.microsoftonline.com/b/v2.0]
  allowedOidcIssuers: [https://a.example.com, "https://b.example.com/it's,]"]
  arn: ["arn:aws:iam::123456789012:role/a", "arn:aws:iam::123456789012:user/b"]
  Pipe.awsSnsTopic: ["arn:aws:sns:us-west-2:123456789012:a", "arn:aws:sns:us-west-2:123456789012:b"]
  User.rsaPublicKey: &keys [{name: keys, key: one}, {name: keys, key: other}]
  User.rsaPublicKey2: *keys
  rsaPublicKeyValue: &public
    - |
      -----BEGIN PUBLIC KEY-----
      MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEsMxeh63zfGNAJIw1CTFUUKz0EbUc
      ccMG8ZATJhn79ypBGiPUZLAsEMTKT6iGOZcokxTyAxYDFxr0Lm2O++RIMg==
      -----END PUBLIC KEY-----
    - MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEUlHJig7ivGWTbmdGRtKIasIfD2p8V7FLZ9AkU+G0zhuA4dop8lR+rj3vDdlg3QBnniqyKr7F8xOnIVZmSSc5cw==
  rsaPublicKey2Value: *public
  APIAuthenticationIntegrationWithJWTBearer.oauthClientSecretRef: *keys
  ExternalOAuthIntegration.rsaPublicKey: *public
  ExternalOAuthIntegration.rsaPublicKey2: *public
  oauthAuthorizationEndpoint: [https://a.example.com/authorize, "https://b.example.com/it's;--$$"]
  # An account has one integration for each partner. The sample and its twin are those for Tableau.
  OAuthIntegrationForPartnerApplications.oauthClient: [LOOKER]
  oauthClientRSAPublicKey: *public
  oauthClientRSAPublicKey2: *public
  oauthRefreshTokenValidity: [3600, 36000]
  postLogoutRedirectURL: [https://a.example.com/logout, "https://b.example.com/it's;--$$"]
  snowflakeACSURL: ["https://fh00001.snowflakecomputing.com/fed/login", "https://freehold-devstack.snowflakecomputing.com/fed/login"]
  snowflakeIssuerURL: ["https://fh00001.snowflakecomputing.com", "https://freehold-devstack.snowflakecomputing.com"]
  x509Cert: [MIHYMIGLAhQJoF3NzfascZZEd7M44p5RTirAPjAFBgMrZXAwDjEMMAoGA1UEAwwDaWRwMCAXDTI2MTIyNjExMTMzNVoYDzIwNTEwODE3MTExMzM1WjAOMQwwCgYDVQQDDANpZHAwKjAFBgMrZXADIQARndJdmAONVHEnFDhu5Xc1etVRSsSqd/iG9mEyiBROZjAFBgMrZXADQQDyR6MFse3zGhXJQGD/cuBn6orRM54mBDFmXOjZfvTjUQ3R5Lf9k5rKODqcEbczKh+4xr6Z5M93QZC3s1A/IyUB]
  fetchInterval: [360h, 720h]
  rsaPublicKeyGracePeriod: [1h, 30m]
  runtimeName: [SYSTEM$WAREHOUSE_RUNTIME, SYSTEM$ST_CONTAINER_RUNTIME_PY3_11]
  startTimestamp: [IMMEDIATELY, 2031-01-01 00:00]
  endTimestamp: [2032-01-01 00:00, 2033-06-30 12:30]

# Fields that are only set, because the rules of their kinds rarely allow a change or removal.
onlySet: [KeyPair.secretName, KeyPair.publicKey, ProgrammaticAccessToken.secretName, StorageLifecyclePolicyApplication.columns, SecondaryConnection.promote, FunctionPython.body, MaskingPolicyApplication.policyName, StorageIntegrationAWS.storageProvider]

# Optional fields that an object keeps, because a field that cannot change requires them.
neverRemoved: [APIIntegration.mcpAuthentication, IcebergTable.columns]

# Fields that this account rejects, because it is hosted on AWS. test_integrations.py sets them in other clouds.
# A promoted connection cannot be dropped, so test_failover.py covers its promotion.
neverSet: [SecondaryConnection.promote, QueueNotificationIntegration.azureEventGridTopicEndpoint, QueueNotificationIntegration.gcpPubSubTopicName]

# Fields whose values Snowflake does not return.
unobserved:
  - APIAuthenticationIntegrationWithAuthorizationCodeGrant.oauthClientSecretRef
  - APIAuthenticationIntegrationWithClientCredentials.oauthClientSecretRef
  - APIAuthenticationIntegrationWithJWTBearer.oauthClientSecretRef
  - CortexSearchService.autoSuspend
  - CortexSearchService.requestLogging
  - Service.specification
  - APIIntegration.allowedAuthenticationSecrets
  - APIIntegration.apiKey
  - DataMetricFunctionAttachment.dataQualityNotification  # while the database sends none
  - SemanticView.maxStaleness
  - ExternalTable.autoRefresh
  - MaterializedView.automaticClustering  # while the view is suspended
  - ExternalFunction.apiIntegrationName
  - ExternalFunction.requestTranslator
  - ExternalFunction.responseTranslator
  - ExternalStage.credentials
  - FailoverGroup.allowedExternalVolumes
  - FailoverGroup.errorIntegration
  - ReplicationGroup.allowedExternalVolumes
  - ReplicationGroup.errorIntegration
  - FileFormat.snappyCompression
  - FunctionSQL.volatility
  - ProcedureSQL.nullInputBehavior
  - ProcedureSQL.volatility
  - SecretWithAuthorizationCodeGrant.oauthRefreshToken
  - SecretWithBasicAuthentication.password
  - SecretWithGenericString.secretString
  - Streamlit.from
  - User.password

# Statements that an administrator runs if a condition contains the given text.
remedies:
  Role 'ANALYST' is not granted to user 'TOKEN_USER': GRANT ROLE ANALYST TO USER TOKEN_USER
  Role 'ANALYST' is not granted to user 'LOADER': GRANT ROLE ANALYST TO USER LOADER
  RUN_AS_ROLE: GRANT ROLE ANALYST TO ROLE R
  cannot be added until the share has a database: GRANT USAGE ON DATABASE SALES TO SHARE {name}

# Allowed differences between an altered object and a new object with the same spec.
differences:
  # It has no UNSET, and no effect without a primary key.
  - ^CortexSearchService.fullIndexBuildIntervalDays is 1, in a new object UNKNOWN
  # Snowflake generates one for each integration.
  - ^StorageIntegrationAWS.storageAWSExternalID is \w+_SFCRole=.*, in a new object \w+_SFCRole=
  # A new interactive warehouse does not resume automatically.
  - ^Warehouse.autoResume is True, in a new object False
  # A warehouse that becomes adaptive derives these from its size and clusters.
  - ^Warehouse.(maxQueryPerformanceLevel|queryThroughputMultiplier) is \w+, in a new
  # An adaptive warehouse has no size.
  - ^Warehouse.warehouseSize is \w+, before its removal UNKNOWN
  # Snowflake enables acceleration for some warehouses, but only at creation.
  - ^Warehouse.enableQueryAcceleration is \w+, in a new
  # The scopes are a set, so a repeated one changes nothing.
  - ^APIIntegration.\w+Authentication is (.*_SCOPES'. ')(\w+)(?:, \2)*('.*), in a new object \1\2(?:, \2)*\3$
  # A trailing slash does not change the location.
  - ^ExternalStage.url is (\S+?)/*, in a new object \1/*$
  # MINUTE and MINUTES are the same unit, in any case.
  - ^\w+\.\w*[Ss]chedule is (\d+) (?i:minutes?), in a new object \1 (?i:minutes?)$
  # Only CREATE defaults it to the user's name.
  - ^User.displayName is , in a new
  # The time of the last refresh, and a topic, which cannot be unset.
  - ^\w+Stage.directory is .*('ENABLE'. '\w+').*, in a new object .*\1
  # Snowflake suspends a task that is removed from its graph.
  - ^Task.suspend is suspended, before its removal started
  # IMMEDIATELY resolves to the clock's start date.
  - ^ResourceMonitor.startTimestamp is 2027-01-15 .*, in a new object 2027-01-15
  # Columns keep their names, but not their comments and policies.
  - ^(\w*View|DynamicTable).columns is (?!.*(masking=AttachedPolicy|comment=(?!''))).*, in a new
  # The one or two columns of a dropped primary key stay NOT NULL.
  - ^(?:Iceberg)?Table.(?:columns|droppedColumns) is (.*)nullable=False(, key=False.*), in a new object \1nullable=True\2$
  - ^(?:Iceberg)?Table.(?:columns|droppedColumns) is (.*)nullable=False(, key=False.*)nullable=False(, key=False.*), in a new object \1nullable=True\2nullable=True\3$
  # A default collation applies only to columns that are added later. The column may also have been a primary key.
  - ^Table.(?:columns|droppedColumns) is (.*name='CUSTOMER'[^=]*=[^=]*='VARCHAR'.*?collation=)\S+( known=True\), nullable=)\w+(.*), in a new object \1\S+\2\w+\3$
  # An app that was created with the legacy syntax stays a legacy app.
  - ^Streamlit.\w+ is UNKNOWN, in a new
  # The new object has no database.
  - ^Share.accounts is frozenset\(\), in a new object _Unchangeable\(message='cannot be added

# Expected rejections of valid specs, by cause. Each pattern is searched for in `<Kind> <reason>: <message> in <spec>`.
# A rejection ends the lifecycle, which is then not counted.
rejections:
  the user of a token or key pair lacks its role or is not a person:
    - ^(ProgrammaticAccessToken|KeyPair) .* (is not granted to user|tokens of persons only)
  user code does not match its types or columns:
    - ^(Function\w+|\w+Policy|Table|HybridTable|View) .* Snowflake error (000904|001482|002023|002057|002263|011201|011202|090207|100357)
    - ^DataMetricFunction .* (Object 'SALES.*\.T' does not exist|invalid identifier 'C')  # an edit renamed the sample's arguments
    - ^View .* reads no table, so it can't track changes
    - ^Table .* (Virtual column \w+ can't be in a clustering key|Cannot set CHECK constraint on virtual column)
    - ^(DynamicTable|ExternalTable|MaterializedView) .* Snowflake error (000904|002025|002057)
    - ^(DynamicTable|MaterializedView) ImmutableField.* columns(\[.*\].type)? is
    - ^(DynamicTable|MaterializedView) .* is already an argument of a (masking|row access) policy
    - does not match with (masking|row access|storage lifecycle) policy data type
    - ^(EventTable|Table|HybridTable|View) .* duplicate column name
    - ^DynamicTable .* (Snowflake error 09138[56]|cannot change column PLACED_AT from type TIMESTAMP)
    - ^IcebergTable .* (Snowflake error (000904|002023|002263)|duplicate column name)
  conflict with another object:
    # The catalog is of another type than catalogType, or the schema has no default catalog.
    - ^IcebergTable .* (Snowflake error 091361|Missing option|invalid property '(\w+_MERGE_ON_READ\w*|PATH_LAYOUT|STORAGE_SERIALIZATION_POLICY|TARGET_FILE_SIZE)')
    - can have only one masking policy per data type
    - is not an allowed value of tag
    - Integrations do not allow secret
    - ^(Streamlit|Notebook) .* Using secrets requires a valid external access integration
    - ^(Function|Procedure)\w+ .* File '.*' already exists
    - does not currently have a database
    - ^MaskingPolicyApplication .* Object found is of type
    - ^((RowAccess|Aggregation|Join|Projection)PolicyApplication|DataMetricFunctionAttachment) .* (Object found is of type|invalid identifier|has no column)
    - ^RowAccessPolicyApplication .* takes 1 argument.*'columns'. \['\w+', '
    - ^DataMetricFunctionAttachment .* Function .* does not exist  # it takes other columns
    - ^AuthenticationPolicy .* is not compatible with AUTHENTICATION_METHODS
    - ^TableConstraint .* PRIMARY KEY OF TABLE .* is owned by Table
    - ^View .* Cannot drop column .* which is associated with one or more policies
    - ^Grant\w+ .* Snowflake error 003038
    - ^GrantOwnership (?!.*'currentGrantsBehavior').* Snowflake error 003036
    - ^MaskingPolicyApplication .* (invalid identifier|has no column) '(REGION|CUSTOMER)'
    - ^Grant\w+ \w+. grant IMPORTED PRIVILEGES ON DATABASE "SALES
    - ^TagAssociation .* Snowflake error 002003 (?!.*Tag ')  # an edit changed the type but not the name
    - ^(Table|HybridTable|IcebergTable|View) .* is already an argument of a (masking|row access) policy
    - roles would form a cycle
    - is not allowed by integration
    - ^ExternalStage .* is not in the cloud of the stage
    - ^Grant\w+ ResourceAlreadyExists. USAGE ON (DATABASE|SCHEMA) .* TO (DATABASE ROLE|SHARE)
    - ^NetworkPolicyAttachment .* cannot be activated
    - ^(Iceberg|Hybrid)?Table\w* .* does not match column .* that it refers to
    - ^StreamOn\w+ .* (Time travel data is not available|Change tracking is not enabled)
  the installation allows no privileged roles:
    - ^GrantPrivilegesToAccountRole NotAllowedByInstallation. (IMPERSONATE|MODIFY PROGRAMMATIC [A-Z ]+) ON USER,
  the referenced object is in the other schema:
    - ^StreamOn\w+ .* (Table|View|Stage|\w+ table) 'SALES."RAW it's
    - ^Task .* (Invalid (finalized root task|predecessor) SALES."RAW it's|refer to an object in the same schema)
  conflict with an unmanaged value:
    - To change it in place, also set (partitionBy|refreshMode|transient|targetPath|volatility|nullInputBehavior|isAggregate|memoizable)
    - ^Streamlit (?!.*'rootLocation').* can't be used with ROOT_LOCATION
    - ^(\w*Database|Schema|\w*Table) (?!.*'transient').* invalid value \[\d+\] for parameter 'DATA_RETENTION_TIME_IN_DAYS'
    - ^\w+SQL .* Unsupported feature 'CREATE OR ALTER \w+ with another (VOLATILITY|NULL)
    - ^(Hybrid)?Table DriftDetected. columns.* exists but is not in the spec
    - ^Streamlit (?!.*'computePool(Ref)?').* A container runtime needs COMPUTE_POOL
    - ^ExternalTable (?!.*'tableFormat').* AUTO_REFRESH is not supported with
    - ^(Iceberg|Dynamic)Table (?!.*'partitionBy').* Partition by and Cluster by cannot be specified together
    - ^Sequence ImmutableField.* ordering is "NOORDER"
    - ^Table ImmutableField.* columns\[\w+\].collate is "[\w-]+", should be "".*'defaultDDLCollation'
    - ^Warehouse (?!.*'warehouseSize').* invalid property combination .*'WAREHOUSE_SIZE'
    - ^Warehouse (?!.*'resourceConstraint').* invalid property combination 'RESOURCE_CONSTRAINT'='MEMORY_16X'
  a new secondary is not promoted:
    - ^(FailoverGroup|SecondaryConnection) Unusable.* is declared as the primary .*'promote'
    - ^FailoverGroup Unusable.* is a secondary of ACME.VAULT.ARCHIVE(?!.*'asReplicaOf')  # an edit removed asReplicaOf
    - ^ReplicationGroup Unusable.* Its primary is ACME.VAULT.MONITORS(?!.*'asReplicaOf')
    - ^(FailoverGroup|SecondaryConnection) Unusable.* was promoted to the primary (?!.*'promote')
    - ^(FailoverGroup|SecondaryConnection) .* in a replication relationship
  only Snowflake validates it:
    - ^ImageRepository .* must be unquoted identifiers  # the name of a referenced schema
    - ^QueueNotificationIntegration .* invalid value ('OUTBOUND'|\[QUEUE - AZURE_EVENT_GRID\])
    - ^StorageIntegrationAzure .* Privatelink endpoints are not supported with
    - ^ExternalTable .* (is not supported for|requires an INTEGRATION for) this storage provider
    - ^InternalStage .* REFRESH_ON_CREATE doesn't fit
    - ^Warehouse .* invalid value '(ADAPTIVE|SNOWPARK-OPTIMIZED)' for property 'WAREHOUSE_TYPE'
    - ^ExternalStage .* Privatelink endpoints are not supported with
    - ^(Function|Procedure)\w+ .* with another ARGUMENTS
    - ^Grant\w+ .* ON FUTURE .* Snowflake error 003008
    - Future grants on objects of type IMAGE_REPOSITORY are not supported
    - ^NetworkRule .* Snowflake error 001435.* 'COMPUTE_POOL'
    - TARGET_COMPLETION_INTERVAL is required for serverless triggered tasks
    - ^Task .* Snowflake error 091453

# Expected differences between a spec and the import of its object: patterns by reason.
imports:
  the default depends on the account or on other fields:
    - (Function|Procedure)Python.artifactRepository is added
    - CatalogIntegration.glueRegion is added
    - SAML2Integration.snowflake(Issuer|ACS)URL is added
  Snowflake does not show whether the columns were declared:
    - DynamicTable.columns is added
  another field gave the same value:
    - ExternalTable.fileFormatName is added in .*FORMAT_NAME
    - ExternalTable.fileFormat is omitted in .*FORMAT_NAME
    - TagAssociation.objectName is added in .*'objectRef'
    - Task.overlapPolicy is added in .*'allowOverlappingExecution'
    - Task.allowOverlappingExecution is omitted in .*'allowOverlappingExecution'. True
  a service that suspends itself is not meant to stay suspended:
    - Service.suspended is omitted in .*'autoSuspendSecs'
  a database from a listing shows the share behind it:
    - SharedDatabase.fromShare is added in .*'fromListing'
  a promoted secondary is imported as the primary that it now is:
    - FailoverGroup.(objectTypes|allowedAccounts) is added in (?=.*'asReplicaOf').*'promote'
  a public key is written as a value:
    - User.rsaPublicKey2?Value is added in .*'rsaPublicKey2?'
  Snowflake does not return a required value:
    - '(Failover|Replication)Group: Snowflake does not return allowedExternalVolumes'
    - 'IcebergTable: Snowflake does not return metadataFilePath'
    - 'ExternalStage: directory is left out, .* requires notificationIntegration'
  a claim of only blanks, commas and quotes is read as none, and the import reports that:
    - |-
      ExternalOAuthIntegration: tokenUserMappingClaim has a value .*'tokenUserMappingClaim': \[(?:[ ,'"]|\\[nrt])*\]
  Snowflake prints the sequence of a column without quotes, and the import reports that it cannot read it:
    - "Table: columns is not valid: string on line 1 .*'sequence(Ref)?'"
  the name is invalid, and was not checked because a reference gave it:
    - 'Service: .*Snowpark Container Services does not support the name'
  the value is inherited, so it was not set on the object:
    - ProcedureSQL.autoEventLogging is omitted in .*'autoEventLogging'. 'OFF'
  the value is the default, and Snowflake shows the mode that it chose:
    - DynamicTable.refreshMode is omitted in .*'refreshMode'. 'AUTO'
  the value is the default, given the other fields:
    - MaskingPolicy.returnDataType is omitted
    - Service.minReadyInstances is omitted
    - FileFormat.nullIf is omitted in (?!.*'type'. 'CSV').*'nullIf'. \[\]
    - Warehouse.enableQueryAcceleration is omitted in .*'SNOWPARK-OPTIMIZED'
    - MaskingPolicyApplication.usingColumns is omitted in .*'usingColumns'. \['[^']*'\]
    - IcebergTable.catalog is omitted in .*'MANAGED'
