# Generated from the kind declarations by `make generate`. Do not edit.
APIAuthenticationIntegrationWithAuthorizationCodeGrant:
  component: account
  family: secrets
  file: snowflake.freehold.dev_apiauthenticationintegrationwithauthorizationcodegrants.json
APIAuthenticationIntegrationWithClientCredentials:
  component: account
  family: secrets
  file: snowflake.freehold.dev_apiauthenticationintegrationwithclientcredentials.json
APIAuthenticationIntegrationWithJWTBearer:
  component: account
  family: secrets
  file: snowflake.freehold.dev_apiauthenticationintegrationwithjwtbearers.json
APIIntegration:
  component: account
  family: integrations
  file: snowflake.freehold.dev_apiintegrations.json
AccountParameter:
  component: account
  family: security
  file: snowflake.freehold.dev_accountparameters.json
AccountRole:
  component: account
  family: principals
  file: snowflake.freehold.dev_accountroles.json
AccountRoleAssignment:
  component: account
  family: grants
  file: snowflake.freehold.dev_accountroleassignments.json
AggregationPolicy:
  component: schema
  family: governance
  file: snowflake.freehold.dev_aggregationpolicies.json
AggregationPolicyApplication:
  component: schema
  family: governance
  file: snowflake.freehold.dev_aggregationpolicyapplications.json
Alert:
  component: schema
  family: pipelines
  file: snowflake.freehold.dev_alerts.json
ApplicationRoleAssignment:
  component: account
  family: grants
  file: snowflake.freehold.dev_applicationroleassignments.json
AuthenticationPolicy:
  component: schema
  family: security
  file: snowflake.freehold.dev_authenticationpolicies.json
AuthenticationPolicyAttachment:
  component: account
  family: security
  file: snowflake.freehold.dev_authenticationpolicyattachments.json
CatalogIntegration:
  component: account
  family: iceberg
  file: snowflake.freehold.dev_catalogintegrations.json
CatalogLinkedDatabase:
  component: account
  family: databases
  file: snowflake.freehold.dev_cataloglinkeddatabases.json
ComputePool:
  component: account
  family: apps
  file: snowflake.freehold.dev_computepools.json
CortexAgent:
  component: schema
  family: ai
  file: snowflake.freehold.dev_cortexagents.json
CortexSearchService:
  component: schema
  family: apps
  file: snowflake.freehold.dev_cortexsearchservices.json
DataMetricFunction:
  component: schema
  family: governance
  file: snowflake.freehold.dev_datametricfunctions.json
DataMetricFunctionAttachment:
  component: schema
  family: governance
  file: snowflake.freehold.dev_datametricfunctionattachments.json
Database:
  component: account
  family: databases
  file: snowflake.freehold.dev_databases.json
DatabaseRole:
  component: account
  family: principals
  file: snowflake.freehold.dev_databaseroles.json
DatabaseRoleAssignment:
  component: account
  family: grants
  file: snowflake.freehold.dev_databaseroleassignments.json
DynamicTable:
  component: schema
  family: tables
  file: snowflake.freehold.dev_dynamictables.json
EmailNotificationIntegration:
  component: account
  family: integrations
  file: snowflake.freehold.dev_emailnotificationintegrations.json
EventTable:
  component: schema
  family: observability
  file: snowflake.freehold.dev_eventtables.json
EventTableAttachment:
  component: account
  family: observability
  file: snowflake.freehold.dev_eventtableattachments.json
ExternalAccessIntegration:
  component: account
  family: secrets
  file: snowflake.freehold.dev_externalaccessintegrations.json
ExternalFunction:
  component: schema
  family: routines
  file: snowflake.freehold.dev_externalfunctions.json
ExternalOAuthIntegration:
  component: account
  family: sso
  file: snowflake.freehold.dev_externaloauthintegrations.json
ExternalStage:
  component: schema
  family: loading
  file: snowflake.freehold.dev_externalstages.json
ExternalTable:
  component: schema
  family: tables
  file: snowflake.freehold.dev_externaltables.json
ExternalVolume:
  component: account
  family: iceberg
  file: snowflake.freehold.dev_externalvolumes.json
FailoverGroup:
  component: account
  family: replication
  file: snowflake.freehold.dev_failovergroups.json
FieldExport:
  component: fieldExports
  family: null
  file: freehold.dev_fieldexports.json
FileFormat:
  component: schema
  family: loading
  file: snowflake.freehold.dev_fileformats.json
FunctionJava:
  component: schema
  family: routines
  file: snowflake.freehold.dev_functionjavas.json
FunctionJavascript:
  component: schema
  family: routines
  file: snowflake.freehold.dev_functionjavascripts.json
FunctionPython:
  component: schema
  family: routines
  file: snowflake.freehold.dev_functionpythons.json
FunctionSQL:
  component: schema
  family: routines
  file: snowflake.freehold.dev_functionsqls.json
FunctionScala:
  component: schema
  family: routines
  file: snowflake.freehold.dev_functionscalas.json
GitRepository:
  component: schema
  family: secrets
  file: snowflake.freehold.dev_gitrepositories.json
GrantOwnership:
  component: account
  family: grants
  file: snowflake.freehold.dev_grantownerships.json
GrantPrivilegesToAccountRole:
  component: account
  family: grants
  file: snowflake.freehold.dev_grantprivilegestoaccountroles.json
GrantPrivilegesToApplication:
  component: account
  family: grants
  file: snowflake.freehold.dev_grantprivilegestoapplications.json
GrantPrivilegesToDatabaseRole:
  component: account
  family: grants
  file: snowflake.freehold.dev_grantprivilegestodatabaseroles.json
GrantPrivilegesToShare:
  component: account
  family: grants
  file: snowflake.freehold.dev_grantprivilegestoshares.json
HybridTable:
  component: schema
  family: tables
  file: snowflake.freehold.dev_hybridtables.json
IcebergTable:
  component: schema
  family: iceberg
  file: snowflake.freehold.dev_icebergtables.json
ImageRepository:
  component: schema
  family: apps
  file: snowflake.freehold.dev_imagerepositories.json
InstanceRoleAssignment:
  component: account
  family: grants
  file: snowflake.freehold.dev_instanceroleassignments.json
InternalStage:
  component: schema
  family: loading
  file: snowflake.freehold.dev_internalstages.json
JoinPolicy:
  component: schema
  family: governance
  file: snowflake.freehold.dev_joinpolicies.json
JoinPolicyApplication:
  component: schema
  family: governance
  file: snowflake.freehold.dev_joinpolicyapplications.json
KeyPair:
  component: schema
  family: principals
  file: snowflake.freehold.dev_keypairs.json
MCPServer:
  component: schema
  family: ai
  file: snowflake.freehold.dev_mcpservers.json
MaskingPolicy:
  component: schema
  family: governance
  file: snowflake.freehold.dev_maskingpolicies.json
MaskingPolicyApplication:
  component: schema
  family: governance
  file: snowflake.freehold.dev_maskingpolicyapplications.json
MaterializedView:
  component: schema
  family: tables
  file: snowflake.freehold.dev_materializedviews.json
NetworkPolicy:
  component: account
  family: security
  file: snowflake.freehold.dev_networkpolicies.json
NetworkPolicyAttachment:
  component: account
  family: security
  file: snowflake.freehold.dev_networkpolicyattachments.json
NetworkRule:
  component: schema
  family: security
  file: snowflake.freehold.dev_networkrules.json
Notebook:
  component: schema
  family: apps
  file: snowflake.freehold.dev_notebooks.json
OAuthIntegrationForCustomClients:
  component: account
  family: sso
  file: snowflake.freehold.dev_oauthintegrationforcustomclients.json
OAuthIntegrationForPartnerApplications:
  component: account
  family: sso
  file: snowflake.freehold.dev_oauthintegrationforpartnerapplications.json
PasswordPolicy:
  component: schema
  family: security
  file: snowflake.freehold.dev_passwordpolicies.json
PasswordPolicyAttachment:
  component: account
  family: security
  file: snowflake.freehold.dev_passwordpolicyattachments.json
Pipe:
  component: schema
  family: loading
  file: snowflake.freehold.dev_pipes.json
PostgresCluster:
  component: postgres
  family: null
  file: postgres.freehold.dev_postgresclusters.json
PostgresClusterClass:
  component: postgres
  family: null
  file: postgres.freehold.dev_postgresclusterclasses.json
PostgresDatabase:
  component: postgres
  family: null
  file: postgres.freehold.dev_postgresdatabases.json
PostgresRole:
  component: postgres
  family: null
  file: postgres.freehold.dev_postgresroles.json
PrimaryConnection:
  component: account
  family: replication
  file: snowflake.freehold.dev_primaryconnections.json
ProcedureJava:
  component: schema
  family: routines
  file: snowflake.freehold.dev_procedurejavas.json
ProcedureJavascript:
  component: schema
  family: routines
  file: snowflake.freehold.dev_procedurejavascripts.json
ProcedurePython:
  component: schema
  family: routines
  file: snowflake.freehold.dev_procedurepythons.json
ProcedureSQL:
  component: schema
  family: routines
  file: snowflake.freehold.dev_proceduresqls.json
ProcedureScala:
  component: schema
  family: routines
  file: snowflake.freehold.dev_procedurescalas.json
ProgrammaticAccessToken:
  component: schema
  family: principals
  file: snowflake.freehold.dev_programmaticaccesstokens.json
ProjectionPolicy:
  component: schema
  family: governance
  file: snowflake.freehold.dev_projectionpolicies.json
ProjectionPolicyApplication:
  component: schema
  family: governance
  file: snowflake.freehold.dev_projectionpolicyapplications.json
QueueNotificationIntegration:
  component: account
  family: integrations
  file: snowflake.freehold.dev_queuenotificationintegrations.json
ReplicationGroup:
  component: account
  family: replication
  file: snowflake.freehold.dev_replicationgroups.json
ResourceMonitor:
  component: account
  family: compute
  file: snowflake.freehold.dev_resourcemonitors.json
RoleAccess:
  component: account
  family: grants
  file: snowflake.freehold.dev_roleaccesses.json
RowAccessPolicy:
  component: schema
  family: governance
  file: snowflake.freehold.dev_rowaccesspolicies.json
RowAccessPolicyApplication:
  component: schema
  family: governance
  file: snowflake.freehold.dev_rowaccesspolicyapplications.json
SAML2Integration:
  component: account
  family: sso
  file: snowflake.freehold.dev_saml2integrations.json
SCIMIntegration:
  component: account
  family: sso
  file: snowflake.freehold.dev_scimintegrations.json
SQLStatement:
  component: sqlStatements
  family: null
  file: snowflake.freehold.dev_sqlstatements.json
Schema:
  component: schema
  family: databases
  file: snowflake.freehold.dev_schemas.json
SecondaryConnection:
  component: account
  family: replication
  file: snowflake.freehold.dev_secondaryconnections.json
SecondaryDatabase:
  component: account
  family: databases
  file: snowflake.freehold.dev_secondarydatabases.json
SecretWithAuthorizationCodeGrant:
  component: schema
  family: secrets
  file: snowflake.freehold.dev_secretwithauthorizationcodegrants.json
SecretWithBasicAuthentication:
  component: schema
  family: secrets
  file: snowflake.freehold.dev_secretwithbasicauthentications.json
SecretWithClientCredentials:
  component: schema
  family: secrets
  file: snowflake.freehold.dev_secretwithclientcredentials.json
SecretWithGenericString:
  component: schema
  family: secrets
  file: snowflake.freehold.dev_secretwithgenericstrings.json
SemanticView:
  component: schema
  family: ai
  file: snowflake.freehold.dev_semanticviews.json
Sequence:
  component: schema
  family: tables
  file: snowflake.freehold.dev_sequences.json
Service:
  component: schema
  family: apps
  file: snowflake.freehold.dev_services.json
ServiceRoleAssignment:
  component: account
  family: grants
  file: snowflake.freehold.dev_serviceroleassignments.json
SessionPolicy:
  component: schema
  family: security
  file: snowflake.freehold.dev_sessionpolicies.json
SessionPolicyAttachment:
  component: account
  family: security
  file: snowflake.freehold.dev_sessionpolicyattachments.json
Share:
  component: account
  family: databases
  file: snowflake.freehold.dev_shares.json
SharedDatabase:
  component: account
  family: databases
  file: snowflake.freehold.dev_shareddatabases.json
StorageIntegrationAWS:
  component: account
  family: integrations
  file: snowflake.freehold.dev_storageintegrationawses.json
StorageIntegrationAzure:
  component: account
  family: integrations
  file: snowflake.freehold.dev_storageintegrationazures.json
StorageIntegrationGCS:
  component: account
  family: integrations
  file: snowflake.freehold.dev_storageintegrationgcses.json
StorageLifecyclePolicy:
  component: schema
  family: governance
  file: snowflake.freehold.dev_storagelifecyclepolicies.json
StorageLifecyclePolicyApplication:
  component: schema
  family: governance
  file: snowflake.freehold.dev_storagelifecyclepolicyapplications.json
StreamOnDirectoryTable:
  component: schema
  family: pipelines
  file: snowflake.freehold.dev_streamondirectorytables.json
StreamOnDynamicTable:
  component: schema
  family: pipelines
  file: snowflake.freehold.dev_streamondynamictables.json
StreamOnEventTable:
  component: schema
  family: pipelines
  file: snowflake.freehold.dev_streamoneventtables.json
StreamOnExternalTable:
  component: schema
  family: pipelines
  file: snowflake.freehold.dev_streamonexternaltables.json
StreamOnTable:
  component: schema
  family: pipelines
  file: snowflake.freehold.dev_streamontables.json
StreamOnView:
  component: schema
  family: pipelines
  file: snowflake.freehold.dev_streamonviews.json
Streamlit:
  component: schema
  family: apps
  file: snowflake.freehold.dev_streamlits.json
Table:
  component: schema
  family: tables
  file: snowflake.freehold.dev_tables.json
TableConstraint:
  component: schema
  family: tables
  file: snowflake.freehold.dev_tableconstraints.json
Tag:
  component: schema
  family: governance
  file: snowflake.freehold.dev_tags.json
TagAssociation:
  component: schema
  family: governance
  file: snowflake.freehold.dev_tagassociations.json
Task:
  component: schema
  family: pipelines
  file: snowflake.freehold.dev_tasks.json
User:
  component: account
  family: principals
  file: snowflake.freehold.dev_users.json
View:
  component: schema
  family: tables
  file: snowflake.freehold.dev_views.json
Warehouse:
  component: account
  family: compute
  file: snowflake.freehold.dev_warehouses.json
WebhookNotificationIntegration:
  component: account
  family: integrations
  file: snowflake.freehold.dev_webhooknotificationintegrations.json
