# Generated from the kind declarations by `make generate`. Do not edit.
admission:
- apiGroups: [freehold.dev]
  apiVersions: [v1alpha1]
  resources: [fieldexports]
  scope: Namespaced
- apiGroups: [postgres.freehold.dev]
  apiVersions: [v1alpha1]
  resources: [postgresclusterclasses]
  scope: Cluster
- apiGroups: [postgres.freehold.dev]
  apiVersions: [v1alpha1]
  resources: [postgresclusters, postgresdatabases, postgresroles]
  scope: Namespaced
- apiGroups: [snowflake.freehold.dev]
  apiVersions: [v1alpha1]
  resources: [accountparameters, accountroleassignments, accountroles, aggregationpolicies, aggregationpolicyapplications,
    alerts, apiauthenticationintegrationwithauthorizationcodegrants, apiauthenticationintegrationwithclientcredentials, apiauthenticationintegrationwithjwtbearers,
    apiintegrations, applicationroleassignments, authenticationpolicies, authenticationpolicyattachments, catalogintegrations,
    cataloglinkeddatabases, computepools, cortexagents, cortexsearchservices, databaseroleassignments, databaseroles, databases,
    datametricfunctionattachments, datametricfunctions, dynamictables, emailnotificationintegrations, eventtableattachments,
    eventtables, externalaccessintegrations, externalfunctions, externaloauthintegrations, externalstages, externaltables,
    externalvolumes, failovergroups, fileformats, functionjavas, functionjavascripts, functionpythons, functionscalas, functionsqls,
    gitrepositories, grantownerships, grantprivilegestoaccountroles, grantprivilegestoapplications, grantprivilegestodatabaseroles,
    grantprivilegestoshares, hybridtables, icebergtables, imagerepositories, instanceroleassignments, internalstages, joinpolicies,
    joinpolicyapplications, keypairs, maskingpolicies, maskingpolicyapplications, materializedviews, mcpservers, networkpolicies,
    networkpolicyattachments, networkrules, notebooks, oauthintegrationforcustomclients, oauthintegrationforpartnerapplications,
    passwordpolicies, passwordpolicyattachments, pipes, primaryconnections, procedurejavas, procedurejavascripts, procedurepythons,
    procedurescalas, proceduresqls, programmaticaccesstokens, projectionpolicies, projectionpolicyapplications, providerconfigs,
    queuenotificationintegrations, replicationgroups, resourcemonitors, roleaccesses, rowaccesspolicies, rowaccesspolicyapplications,
    saml2integrations, schemas, scimintegrations, secondaryconnections, secondarydatabases, secretwithauthorizationcodegrants,
    secretwithbasicauthentications, secretwithclientcredentials, secretwithgenericstrings, semanticviews, sequences, serviceroleassignments,
    services, sessionpolicies, sessionpolicyattachments, shareddatabases, shares, sqlstatements, storageintegrationawses,
    storageintegrationazures, storageintegrationgcses, storagelifecyclepolicies, storagelifecyclepolicyapplications, streamlits,
    streamondirectorytables, streamondynamictables, streamoneventtables, streamonexternaltables, streamontables, streamonviews,
    tableconstraints, tables, tagassociations, tags, tasks, users, views, warehouses, webhooknotificationintegrations]
  scope: Namespaced
kinds:
  account: [APIAuthenticationIntegrationWithAuthorizationCodeGrant, APIAuthenticationIntegrationWithClientCredentials, APIAuthenticationIntegrationWithJWTBearer,
    APIIntegration, AccountParameter, AccountRole, AccountRoleAssignment, ApplicationRoleAssignment, AuthenticationPolicyAttachment,
    CatalogIntegration, CatalogLinkedDatabase, ComputePool, Database, DatabaseRole, DatabaseRoleAssignment, EmailNotificationIntegration,
    EventTableAttachment, ExternalAccessIntegration, ExternalOAuthIntegration, ExternalVolume, FailoverGroup, GrantOwnership,
    GrantPrivilegesToAccountRole, GrantPrivilegesToApplication, GrantPrivilegesToDatabaseRole, GrantPrivilegesToShare, InstanceRoleAssignment,
    NetworkPolicy, NetworkPolicyAttachment, OAuthIntegrationForCustomClients, OAuthIntegrationForPartnerApplications, PasswordPolicyAttachment,
    PrimaryConnection, QueueNotificationIntegration, ReplicationGroup, ResourceMonitor, RoleAccess, SAML2Integration, SCIMIntegration,
    SecondaryConnection, SecondaryDatabase, ServiceRoleAssignment, SessionPolicyAttachment, Share, SharedDatabase, StorageIntegrationAWS,
    StorageIntegrationAzure, StorageIntegrationGCS, User, Warehouse, WebhookNotificationIntegration]
  postgres: [PostgresCluster, PostgresClusterClass, PostgresDatabase, PostgresRole]
  schema: [AggregationPolicy, AggregationPolicyApplication, Alert, AuthenticationPolicy, CortexAgent, CortexSearchService,
    DataMetricFunction, DataMetricFunctionAttachment, DynamicTable, EventTable, ExternalFunction, ExternalStage, ExternalTable,
    FieldExport, FileFormat, FunctionJava, FunctionJavascript, FunctionPython, FunctionSQL, FunctionScala, GitRepository,
    HybridTable, IcebergTable, ImageRepository, InternalStage, JoinPolicy, JoinPolicyApplication, KeyPair, MCPServer, MaskingPolicy,
    MaskingPolicyApplication, MaterializedView, NetworkRule, Notebook, PasswordPolicy, Pipe, ProcedureJava, ProcedureJavascript,
    ProcedurePython, ProcedureSQL, ProcedureScala, ProgrammaticAccessToken, ProjectionPolicy, ProjectionPolicyApplication,
    RowAccessPolicy, RowAccessPolicyApplication, SQLStatement, Schema, SecretWithAuthorizationCodeGrant, SecretWithBasicAuthentication,
    SecretWithClientCredentials, SecretWithGenericString, SemanticView, Sequence, Service, SessionPolicy, StorageLifecyclePolicy,
    StorageLifecyclePolicyApplication, StreamOnDirectoryTable, StreamOnDynamicTable, StreamOnEventTable, StreamOnExternalTable,
    StreamOnTable, StreamOnView, Streamlit, Table, TableConstraint, Tag, TagAssociation, Task, View]
webhook:
- apiGroups: [freehold.dev]
  resources: [fieldexports]
  verbs: [get]
- apiGroups: [postgres.freehold.dev]
  resources: [postgresclusterclasses, postgresclusters, postgresdatabases, postgresroles]
  verbs: [get]
- apiGroups: [snowflake.freehold.dev]
  resources: [accountparameters, accountroleassignments, accountroles, aggregationpolicies, aggregationpolicyapplications,
    alerts, apiauthenticationintegrationwithauthorizationcodegrants, apiauthenticationintegrationwithclientcredentials, apiauthenticationintegrationwithjwtbearers,
    apiintegrations, applicationroleassignments, authenticationpolicies, authenticationpolicyattachments, catalogintegrations,
    cataloglinkeddatabases, computepools, cortexagents, cortexsearchservices, databaseroleassignments, databaseroles, databases,
    datametricfunctionattachments, datametricfunctions, dynamictables, emailnotificationintegrations, eventtableattachments,
    eventtables, externalaccessintegrations, externalfunctions, externaloauthintegrations, externalstages, externaltables,
    externalvolumes, failovergroups, fileformats, functionjavas, functionjavascripts, functionpythons, functionscalas, functionsqls,
    gitrepositories, grantownerships, grantprivilegestoaccountroles, grantprivilegestoapplications, grantprivilegestodatabaseroles,
    grantprivilegestoshares, hybridtables, icebergtables, imagerepositories, instanceroleassignments, internalstages, joinpolicies,
    joinpolicyapplications, keypairs, maskingpolicies, maskingpolicyapplications, materializedviews, mcpservers, networkpolicies,
    networkpolicyattachments, networkrules, notebooks, oauthintegrationforcustomclients, oauthintegrationforpartnerapplications,
    passwordpolicies, passwordpolicyattachments, pipes, primaryconnections, procedurejavas, procedurejavascripts, procedurepythons,
    procedurescalas, proceduresqls, programmaticaccesstokens, projectionpolicies, projectionpolicyapplications, providerconfigs,
    queuenotificationintegrations, replicationgroups, resourcemonitors, roleaccesses, rowaccesspolicies, rowaccesspolicyapplications,
    saml2integrations, schemas, scimintegrations, secondaryconnections, secondarydatabases, secretwithauthorizationcodegrants,
    secretwithbasicauthentications, secretwithclientcredentials, secretwithgenericstrings, semanticviews, sequences, serviceroleassignments,
    services, sessionpolicies, sessionpolicyattachments, shareddatabases, shares, sqlstatements, storageintegrationawses,
    storageintegrationazures, storageintegrationgcses, storagelifecyclepolicies, storagelifecyclepolicyapplications, streamlits,
    streamondirectorytables, streamondynamictables, streamoneventtables, streamonexternaltables, streamontables, streamonviews,
    tableconstraints, tables, tagassociations, tags, tasks, users, views, warehouses, webhooknotificationintegrations]
  verbs: [get]
- apiGroups: [snowflake.freehold.dev]
  resources: [accountroles, databaseroles, databases, providerconfigs, schemas, services, shares, tags, users]
  verbs: [list, watch]
- apiGroups: [freehold.dev]
  resources: [claims]
  verbs: [get, create, update, delete]
account:
- apiGroups: [freehold.dev]
  resources: [fieldexports]
  verbs: [get, list, watch]
- apiGroups: [postgres.freehold.dev]
  resources: [postgresclusterclasses, postgresclusters, postgresdatabases, postgresroles]
  verbs: [get, list, watch]
- apiGroups: [snowflake.freehold.dev]
  resources: [accountparameters, accountroleassignments, accountroles, aggregationpolicies, aggregationpolicyapplications,
    alerts, apiauthenticationintegrationwithauthorizationcodegrants, apiauthenticationintegrationwithclientcredentials, apiauthenticationintegrationwithjwtbearers,
    apiintegrations, applicationroleassignments, authenticationpolicies, authenticationpolicyattachments, catalogintegrations,
    cataloglinkeddatabases, computepools, cortexagents, cortexsearchservices, databaseroleassignments, databaseroles, databases,
    datametricfunctionattachments, datametricfunctions, dynamictables, emailnotificationintegrations, eventtableattachments,
    eventtables, externalaccessintegrations, externalfunctions, externaloauthintegrations, externalstages, externaltables,
    externalvolumes, failovergroups, fileformats, functionjavas, functionjavascripts, functionpythons, functionscalas, functionsqls,
    gitrepositories, grantownerships, grantprivilegestoaccountroles, grantprivilegestoapplications, grantprivilegestodatabaseroles,
    grantprivilegestoshares, hybridtables, icebergtables, imagerepositories, instanceroleassignments, internalstages, joinpolicies,
    joinpolicyapplications, keypairs, maskingpolicies, maskingpolicyapplications, materializedviews, mcpservers, networkpolicies,
    networkpolicyattachments, networkrules, notebooks, oauthintegrationforcustomclients, oauthintegrationforpartnerapplications,
    passwordpolicies, passwordpolicyattachments, pipes, primaryconnections, procedurejavas, procedurejavascripts, procedurepythons,
    procedurescalas, proceduresqls, programmaticaccesstokens, projectionpolicies, projectionpolicyapplications, providerconfigs,
    queuenotificationintegrations, replicationgroups, resourcemonitors, roleaccesses, rowaccesspolicies, rowaccesspolicyapplications,
    saml2integrations, schemas, scimintegrations, secondaryconnections, secondarydatabases, secretwithauthorizationcodegrants,
    secretwithbasicauthentications, secretwithclientcredentials, secretwithgenericstrings, semanticviews, sequences, serviceroleassignments,
    services, sessionpolicies, sessionpolicyattachments, shareddatabases, shares, sqlstatements, storageintegrationawses,
    storageintegrationazures, storageintegrationgcses, storagelifecyclepolicies, storagelifecyclepolicyapplications, streamlits,
    streamondirectorytables, streamondynamictables, streamoneventtables, streamonexternaltables, streamontables, streamonviews,
    tableconstraints, tables, tagassociations, tags, tasks, users, views, warehouses, webhooknotificationintegrations]
  verbs: [get, list, watch]
- apiGroups: [snowflake.freehold.dev]
  resources: [accountparameters, accountroleassignments, accountroles, apiauthenticationintegrationwithauthorizationcodegrants,
    apiauthenticationintegrationwithclientcredentials, apiauthenticationintegrationwithjwtbearers, apiintegrations, applicationroleassignments,
    authenticationpolicyattachments, catalogintegrations, cataloglinkeddatabases, computepools, databaseroleassignments, databaseroles,
    databases, emailnotificationintegrations, eventtableattachments, externalaccessintegrations, externaloauthintegrations,
    externalvolumes, failovergroups, grantownerships, grantprivilegestoaccountroles, grantprivilegestoapplications, grantprivilegestodatabaseroles,
    grantprivilegestoshares, instanceroleassignments, networkpolicies, networkpolicyattachments, oauthintegrationforcustomclients,
    oauthintegrationforpartnerapplications, passwordpolicyattachments, primaryconnections, providerconfigs, queuenotificationintegrations,
    replicationgroups, resourcemonitors, roleaccesses, saml2integrations, scimintegrations, secondaryconnections, secondarydatabases,
    serviceroleassignments, sessionpolicyattachments, shareddatabases, shares, storageintegrationawses, storageintegrationazures,
    storageintegrationgcses, users, warehouses, webhooknotificationintegrations]
  verbs: [patch]
- apiGroups: [snowflake.freehold.dev]
  resources: [accountparameters/status, accountroleassignments/status, accountroles/status, apiauthenticationintegrationwithauthorizationcodegrants/status,
    apiauthenticationintegrationwithclientcredentials/status, apiauthenticationintegrationwithjwtbearers/status, apiintegrations/status,
    applicationroleassignments/status, authenticationpolicyattachments/status, catalogintegrations/status, cataloglinkeddatabases/status,
    computepools/status, databaseroleassignments/status, databaseroles/status, databases/status, emailnotificationintegrations/status,
    eventtableattachments/status, externalaccessintegrations/status, externaloauthintegrations/status, externalvolumes/status,
    failovergroups/status, grantownerships/status, grantprivilegestoaccountroles/status, grantprivilegestoapplications/status,
    grantprivilegestodatabaseroles/status, grantprivilegestoshares/status, instanceroleassignments/status, networkpolicies/status,
    networkpolicyattachments/status, oauthintegrationforcustomclients/status, oauthintegrationforpartnerapplications/status,
    passwordpolicyattachments/status, primaryconnections/status, providerconfigs/status, queuenotificationintegrations/status,
    replicationgroups/status, resourcemonitors/status, roleaccesses/status, saml2integrations/status, scimintegrations/status,
    secondaryconnections/status, secondarydatabases/status, serviceroleassignments/status, sessionpolicyattachments/status,
    shareddatabases/status, shares/status, storageintegrationawses/status, storageintegrationazures/status, storageintegrationgcses/status,
    users/status, warehouses/status, webhooknotificationintegrations/status]
  verbs: [patch]
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  resourceNames: [accountparameters.snowflake.freehold.dev, accountroleassignments.snowflake.freehold.dev, accountroles.snowflake.freehold.dev,
    aggregationpolicies.snowflake.freehold.dev, aggregationpolicyapplications.snowflake.freehold.dev, alerts.snowflake.freehold.dev,
    apiauthenticationintegrationwithauthorizationcodegrants.snowflake.freehold.dev, apiauthenticationintegrationwithclientcredentials.snowflake.freehold.dev,
    apiauthenticationintegrationwithjwtbearers.snowflake.freehold.dev, apiintegrations.snowflake.freehold.dev, applicationroleassignments.snowflake.freehold.dev,
    authenticationpolicies.snowflake.freehold.dev, authenticationpolicyattachments.snowflake.freehold.dev, catalogintegrations.snowflake.freehold.dev,
    cataloglinkeddatabases.snowflake.freehold.dev, claims.freehold.dev, computepools.snowflake.freehold.dev, cortexagents.snowflake.freehold.dev,
    cortexsearchservices.snowflake.freehold.dev, databaseroleassignments.snowflake.freehold.dev, databaseroles.snowflake.freehold.dev,
    databases.snowflake.freehold.dev, datametricfunctionattachments.snowflake.freehold.dev, datametricfunctions.snowflake.freehold.dev,
    dynamictables.snowflake.freehold.dev, emailnotificationintegrations.snowflake.freehold.dev, eventtableattachments.snowflake.freehold.dev,
    eventtables.snowflake.freehold.dev, externalaccessintegrations.snowflake.freehold.dev, externalfunctions.snowflake.freehold.dev,
    externaloauthintegrations.snowflake.freehold.dev, externalstages.snowflake.freehold.dev, externaltables.snowflake.freehold.dev,
    externalvolumes.snowflake.freehold.dev, failovergroups.snowflake.freehold.dev, fieldexports.freehold.dev, fileformats.snowflake.freehold.dev,
    functionjavas.snowflake.freehold.dev, functionjavascripts.snowflake.freehold.dev, functionpythons.snowflake.freehold.dev,
    functionscalas.snowflake.freehold.dev, functionsqls.snowflake.freehold.dev, gitrepositories.snowflake.freehold.dev, grantownerships.snowflake.freehold.dev,
    grantprivilegestoaccountroles.snowflake.freehold.dev, grantprivilegestoapplications.snowflake.freehold.dev, grantprivilegestodatabaseroles.snowflake.freehold.dev,
    grantprivilegestoshares.snowflake.freehold.dev, hybridtables.snowflake.freehold.dev, icebergtables.snowflake.freehold.dev,
    imagerepositories.snowflake.freehold.dev, instanceroleassignments.snowflake.freehold.dev, internalstages.snowflake.freehold.dev,
    joinpolicies.snowflake.freehold.dev, joinpolicyapplications.snowflake.freehold.dev, keypairs.snowflake.freehold.dev, maskingpolicies.snowflake.freehold.dev,
    maskingpolicyapplications.snowflake.freehold.dev, materializedviews.snowflake.freehold.dev, mcpservers.snowflake.freehold.dev,
    networkpolicies.snowflake.freehold.dev, networkpolicyattachments.snowflake.freehold.dev, networkrules.snowflake.freehold.dev,
    notebooks.snowflake.freehold.dev, oauthintegrationforcustomclients.snowflake.freehold.dev, oauthintegrationforpartnerapplications.snowflake.freehold.dev,
    passwordpolicies.snowflake.freehold.dev, passwordpolicyattachments.snowflake.freehold.dev, pipes.snowflake.freehold.dev,
    postgresclusterclasses.postgres.freehold.dev, postgresclusters.postgres.freehold.dev, postgresdatabases.postgres.freehold.dev,
    postgresroles.postgres.freehold.dev, primaryconnections.snowflake.freehold.dev, procedurejavas.snowflake.freehold.dev,
    procedurejavascripts.snowflake.freehold.dev, procedurepythons.snowflake.freehold.dev, procedurescalas.snowflake.freehold.dev,
    proceduresqls.snowflake.freehold.dev, programmaticaccesstokens.snowflake.freehold.dev, projectionpolicies.snowflake.freehold.dev,
    projectionpolicyapplications.snowflake.freehold.dev, providerconfigs.snowflake.freehold.dev, queuenotificationintegrations.snowflake.freehold.dev,
    replicationgroups.snowflake.freehold.dev, resourcemonitors.snowflake.freehold.dev, roleaccesses.snowflake.freehold.dev,
    rowaccesspolicies.snowflake.freehold.dev, rowaccesspolicyapplications.snowflake.freehold.dev, saml2integrations.snowflake.freehold.dev,
    schemas.snowflake.freehold.dev, scimintegrations.snowflake.freehold.dev, secondaryconnections.snowflake.freehold.dev,
    secondarydatabases.snowflake.freehold.dev, secretwithauthorizationcodegrants.snowflake.freehold.dev, secretwithbasicauthentications.snowflake.freehold.dev,
    secretwithclientcredentials.snowflake.freehold.dev, secretwithgenericstrings.snowflake.freehold.dev, semanticviews.snowflake.freehold.dev,
    sequences.snowflake.freehold.dev, serviceroleassignments.snowflake.freehold.dev, services.snowflake.freehold.dev, sessionpolicies.snowflake.freehold.dev,
    sessionpolicyattachments.snowflake.freehold.dev, shareddatabases.snowflake.freehold.dev, shares.snowflake.freehold.dev,
    sqlstatements.snowflake.freehold.dev, storageintegrationawses.snowflake.freehold.dev, storageintegrationazures.snowflake.freehold.dev,
    storageintegrationgcses.snowflake.freehold.dev, storagelifecyclepolicies.snowflake.freehold.dev, storagelifecyclepolicyapplications.snowflake.freehold.dev,
    streamlits.snowflake.freehold.dev, streamondirectorytables.snowflake.freehold.dev, streamondynamictables.snowflake.freehold.dev,
    streamoneventtables.snowflake.freehold.dev, streamonexternaltables.snowflake.freehold.dev, streamontables.snowflake.freehold.dev,
    streamonviews.snowflake.freehold.dev, tableconstraints.snowflake.freehold.dev, tables.snowflake.freehold.dev, tagassociations.snowflake.freehold.dev,
    tags.snowflake.freehold.dev, tasks.snowflake.freehold.dev, users.snowflake.freehold.dev, views.snowflake.freehold.dev,
    warehouses.snowflake.freehold.dev, webhooknotificationintegrations.snowflake.freehold.dev]
  verbs: [get, list, watch]
- apiGroups: [freehold.dev]
  resources: [claims]
  verbs: [get, list, watch, create, update, delete]
postgres:
- apiGroups: [postgres.freehold.dev]
  resources: [postgresclusterclasses, postgresclusters, postgresdatabases, postgresroles]
  verbs: [get, list, watch]
- apiGroups: [postgres.freehold.dev]
  resources: [postgresclusterclasses, postgresclusters, postgresdatabases, postgresroles]
  verbs: [patch]
- apiGroups: [postgres.freehold.dev]
  resources: [postgresclusterclasses/status, postgresclusters/status, postgresdatabases/status, postgresroles/status]
  verbs: [patch]
- apiGroups: [postgres.freehold.dev]
  resources: [postgresclusters/finalizers, postgresdatabases/finalizers, postgresroles/finalizers]
  verbs: [update]
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  resourceNames: [claims.freehold.dev, postgresclusterclasses.postgres.freehold.dev, postgresclusters.postgres.freehold.dev,
    postgresdatabases.postgres.freehold.dev, postgresroles.postgres.freehold.dev]
  verbs: [get, list, watch]
- apiGroups: [freehold.dev]
  resources: [claims]
  verbs: [get, list, watch, create, update, delete]
schema:
- apiGroups: [freehold.dev]
  resources: [fieldexports]
  verbs: [get, list, watch]
- apiGroups: [snowflake.freehold.dev]
  resources: [accountparameters, accountroleassignments, accountroles, aggregationpolicies, aggregationpolicyapplications,
    alerts, apiauthenticationintegrationwithauthorizationcodegrants, apiauthenticationintegrationwithclientcredentials, apiauthenticationintegrationwithjwtbearers,
    apiintegrations, applicationroleassignments, authenticationpolicies, authenticationpolicyattachments, catalogintegrations,
    cataloglinkeddatabases, computepools, cortexagents, cortexsearchservices, databaseroleassignments, databaseroles, databases,
    datametricfunctionattachments, datametricfunctions, dynamictables, emailnotificationintegrations, eventtableattachments,
    eventtables, externalaccessintegrations, externalfunctions, externaloauthintegrations, externalstages, externaltables,
    externalvolumes, failovergroups, fileformats, functionjavas, functionjavascripts, functionpythons, functionscalas, functionsqls,
    gitrepositories, grantownerships, grantprivilegestoaccountroles, grantprivilegestoapplications, grantprivilegestodatabaseroles,
    grantprivilegestoshares, hybridtables, icebergtables, imagerepositories, instanceroleassignments, internalstages, joinpolicies,
    joinpolicyapplications, keypairs, maskingpolicies, maskingpolicyapplications, materializedviews, mcpservers, networkpolicies,
    networkpolicyattachments, networkrules, notebooks, oauthintegrationforcustomclients, oauthintegrationforpartnerapplications,
    passwordpolicies, passwordpolicyattachments, pipes, primaryconnections, procedurejavas, procedurejavascripts, procedurepythons,
    procedurescalas, proceduresqls, programmaticaccesstokens, projectionpolicies, projectionpolicyapplications, providerconfigs,
    queuenotificationintegrations, replicationgroups, resourcemonitors, roleaccesses, rowaccesspolicies, rowaccesspolicyapplications,
    saml2integrations, schemas, scimintegrations, secondaryconnections, secondarydatabases, secretwithauthorizationcodegrants,
    secretwithbasicauthentications, secretwithclientcredentials, secretwithgenericstrings, semanticviews, sequences, serviceroleassignments,
    services, sessionpolicies, sessionpolicyattachments, shareddatabases, shares, sqlstatements, storageintegrationawses,
    storageintegrationazures, storageintegrationgcses, storagelifecyclepolicies, storagelifecyclepolicyapplications, streamlits,
    streamondirectorytables, streamondynamictables, streamoneventtables, streamonexternaltables, streamontables, streamonviews,
    tableconstraints, tables, tagassociations, tags, tasks, users, views, warehouses, webhooknotificationintegrations]
  verbs: [get, list, watch]
- apiGroups: [freehold.dev]
  resources: [fieldexports]
  verbs: [patch]
- apiGroups: [snowflake.freehold.dev]
  resources: [aggregationpolicies, aggregationpolicyapplications, alerts, authenticationpolicies, cortexagents, cortexsearchservices,
    datametricfunctionattachments, datametricfunctions, dynamictables, eventtables, externalfunctions, externalstages, externaltables,
    fileformats, functionjavas, functionjavascripts, functionpythons, functionscalas, functionsqls, gitrepositories, hybridtables,
    icebergtables, imagerepositories, internalstages, joinpolicies, joinpolicyapplications, keypairs, maskingpolicies, maskingpolicyapplications,
    materializedviews, mcpservers, networkrules, notebooks, passwordpolicies, pipes, procedurejavas, procedurejavascripts,
    procedurepythons, procedurescalas, proceduresqls, programmaticaccesstokens, projectionpolicies, projectionpolicyapplications,
    rowaccesspolicies, rowaccesspolicyapplications, schemas, secretwithauthorizationcodegrants, secretwithbasicauthentications,
    secretwithclientcredentials, secretwithgenericstrings, semanticviews, sequences, services, sessionpolicies, sqlstatements,
    storagelifecyclepolicies, storagelifecyclepolicyapplications, streamlits, streamondirectorytables, streamondynamictables,
    streamoneventtables, streamonexternaltables, streamontables, streamonviews, tableconstraints, tables, tagassociations,
    tags, tasks, views]
  verbs: [patch]
- apiGroups: [freehold.dev]
  resources: [fieldexports/status]
  verbs: [patch]
- apiGroups: [snowflake.freehold.dev]
  resources: [aggregationpolicies/status, aggregationpolicyapplications/status, alerts/status, authenticationpolicies/status,
    cortexagents/status, cortexsearchservices/status, datametricfunctionattachments/status, datametricfunctions/status, dynamictables/status,
    eventtables/status, externalfunctions/status, externalstages/status, externaltables/status, fileformats/status, functionjavas/status,
    functionjavascripts/status, functionpythons/status, functionscalas/status, functionsqls/status, gitrepositories/status,
    hybridtables/status, icebergtables/status, imagerepositories/status, internalstages/status, joinpolicies/status, joinpolicyapplications/status,
    keypairs/status, maskingpolicies/status, maskingpolicyapplications/status, materializedviews/status, mcpservers/status,
    networkrules/status, notebooks/status, passwordpolicies/status, pipes/status, procedurejavas/status, procedurejavascripts/status,
    procedurepythons/status, procedurescalas/status, proceduresqls/status, programmaticaccesstokens/status, projectionpolicies/status,
    projectionpolicyapplications/status, providerconfigs/status, rowaccesspolicies/status, rowaccesspolicyapplications/status,
    schemas/status, secretwithauthorizationcodegrants/status, secretwithbasicauthentications/status, secretwithclientcredentials/status,
    secretwithgenericstrings/status, semanticviews/status, sequences/status, services/status, sessionpolicies/status, sqlstatements/status,
    storagelifecyclepolicies/status, storagelifecyclepolicyapplications/status, streamlits/status, streamondirectorytables/status,
    streamondynamictables/status, streamoneventtables/status, streamonexternaltables/status, streamontables/status, streamonviews/status,
    tableconstraints/status, tables/status, tagassociations/status, tags/status, tasks/status, views/status]
  verbs: [patch]
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  resourceNames: [accountparameters.snowflake.freehold.dev, accountroleassignments.snowflake.freehold.dev, accountroles.snowflake.freehold.dev,
    aggregationpolicies.snowflake.freehold.dev, aggregationpolicyapplications.snowflake.freehold.dev, alerts.snowflake.freehold.dev,
    apiauthenticationintegrationwithauthorizationcodegrants.snowflake.freehold.dev, apiauthenticationintegrationwithclientcredentials.snowflake.freehold.dev,
    apiauthenticationintegrationwithjwtbearers.snowflake.freehold.dev, apiintegrations.snowflake.freehold.dev, applicationroleassignments.snowflake.freehold.dev,
    authenticationpolicies.snowflake.freehold.dev, authenticationpolicyattachments.snowflake.freehold.dev, catalogintegrations.snowflake.freehold.dev,
    cataloglinkeddatabases.snowflake.freehold.dev, claims.freehold.dev, computepools.snowflake.freehold.dev, cortexagents.snowflake.freehold.dev,
    cortexsearchservices.snowflake.freehold.dev, databaseroleassignments.snowflake.freehold.dev, databaseroles.snowflake.freehold.dev,
    databases.snowflake.freehold.dev, datametricfunctionattachments.snowflake.freehold.dev, datametricfunctions.snowflake.freehold.dev,
    dynamictables.snowflake.freehold.dev, emailnotificationintegrations.snowflake.freehold.dev, eventtableattachments.snowflake.freehold.dev,
    eventtables.snowflake.freehold.dev, externalaccessintegrations.snowflake.freehold.dev, externalfunctions.snowflake.freehold.dev,
    externaloauthintegrations.snowflake.freehold.dev, externalstages.snowflake.freehold.dev, externaltables.snowflake.freehold.dev,
    externalvolumes.snowflake.freehold.dev, failovergroups.snowflake.freehold.dev, fieldexports.freehold.dev, fileformats.snowflake.freehold.dev,
    functionjavas.snowflake.freehold.dev, functionjavascripts.snowflake.freehold.dev, functionpythons.snowflake.freehold.dev,
    functionscalas.snowflake.freehold.dev, functionsqls.snowflake.freehold.dev, gitrepositories.snowflake.freehold.dev, grantownerships.snowflake.freehold.dev,
    grantprivilegestoaccountroles.snowflake.freehold.dev, grantprivilegestoapplications.snowflake.freehold.dev, grantprivilegestodatabaseroles.snowflake.freehold.dev,
    grantprivilegestoshares.snowflake.freehold.dev, hybridtables.snowflake.freehold.dev, icebergtables.snowflake.freehold.dev,
    imagerepositories.snowflake.freehold.dev, instanceroleassignments.snowflake.freehold.dev, internalstages.snowflake.freehold.dev,
    joinpolicies.snowflake.freehold.dev, joinpolicyapplications.snowflake.freehold.dev, keypairs.snowflake.freehold.dev, maskingpolicies.snowflake.freehold.dev,
    maskingpolicyapplications.snowflake.freehold.dev, materializedviews.snowflake.freehold.dev, mcpservers.snowflake.freehold.dev,
    networkpolicies.snowflake.freehold.dev, networkpolicyattachments.snowflake.freehold.dev, networkrules.snowflake.freehold.dev,
    notebooks.snowflake.freehold.dev, oauthintegrationforcustomclients.snowflake.freehold.dev, oauthintegrationforpartnerapplications.snowflake.freehold.dev,
    passwordpolicies.snowflake.freehold.dev, passwordpolicyattachments.snowflake.freehold.dev, pipes.snowflake.freehold.dev,
    primaryconnections.snowflake.freehold.dev, procedurejavas.snowflake.freehold.dev, procedurejavascripts.snowflake.freehold.dev,
    procedurepythons.snowflake.freehold.dev, procedurescalas.snowflake.freehold.dev, proceduresqls.snowflake.freehold.dev,
    programmaticaccesstokens.snowflake.freehold.dev, projectionpolicies.snowflake.freehold.dev, projectionpolicyapplications.snowflake.freehold.dev,
    providerconfigs.snowflake.freehold.dev, queuenotificationintegrations.snowflake.freehold.dev, replicationgroups.snowflake.freehold.dev,
    resourcemonitors.snowflake.freehold.dev, roleaccesses.snowflake.freehold.dev, rowaccesspolicies.snowflake.freehold.dev,
    rowaccesspolicyapplications.snowflake.freehold.dev, saml2integrations.snowflake.freehold.dev, schemas.snowflake.freehold.dev,
    scimintegrations.snowflake.freehold.dev, secondaryconnections.snowflake.freehold.dev, secondarydatabases.snowflake.freehold.dev,
    secretwithauthorizationcodegrants.snowflake.freehold.dev, secretwithbasicauthentications.snowflake.freehold.dev, secretwithclientcredentials.snowflake.freehold.dev,
    secretwithgenericstrings.snowflake.freehold.dev, semanticviews.snowflake.freehold.dev, sequences.snowflake.freehold.dev,
    serviceroleassignments.snowflake.freehold.dev, services.snowflake.freehold.dev, sessionpolicies.snowflake.freehold.dev,
    sessionpolicyattachments.snowflake.freehold.dev, shareddatabases.snowflake.freehold.dev, shares.snowflake.freehold.dev,
    sqlstatements.snowflake.freehold.dev, storageintegrationawses.snowflake.freehold.dev, storageintegrationazures.snowflake.freehold.dev,
    storageintegrationgcses.snowflake.freehold.dev, storagelifecyclepolicies.snowflake.freehold.dev, storagelifecyclepolicyapplications.snowflake.freehold.dev,
    streamlits.snowflake.freehold.dev, streamondirectorytables.snowflake.freehold.dev, streamondynamictables.snowflake.freehold.dev,
    streamoneventtables.snowflake.freehold.dev, streamonexternaltables.snowflake.freehold.dev, streamontables.snowflake.freehold.dev,
    streamonviews.snowflake.freehold.dev, tableconstraints.snowflake.freehold.dev, tables.snowflake.freehold.dev, tagassociations.snowflake.freehold.dev,
    tags.snowflake.freehold.dev, tasks.snowflake.freehold.dev, users.snowflake.freehold.dev, views.snowflake.freehold.dev,
    warehouses.snowflake.freehold.dev, webhooknotificationintegrations.snowflake.freehold.dev]
  verbs: [get, list, watch]
- apiGroups: [freehold.dev]
  resources: [claims]
  verbs: [get, list, watch, create, update, delete]
postgres-children:
- apiGroups: ['']
  resources: [secrets]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [barmancloud.cnpg.io]
  resources: [objectstores]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [postgresql.cnpg.io]
  resources: [backups, clusters, databases, poolers, scheduledbackups]
  verbs: [get, list, watch, create, patch, delete]
view:
- apiGroups: [freehold.dev]
  resources: [fieldexports]
  verbs: [get, list, watch]
- apiGroups: [postgres.freehold.dev]
  resources: [postgresclusterclasses, postgresclusters, postgresdatabases, postgresroles]
  verbs: [get, list, watch]
- apiGroups: [snowflake.freehold.dev]
  resources: [accountparameters, accountroleassignments, accountroles, aggregationpolicies, aggregationpolicyapplications,
    alerts, apiauthenticationintegrationwithauthorizationcodegrants, apiauthenticationintegrationwithclientcredentials, apiauthenticationintegrationwithjwtbearers,
    apiintegrations, applicationroleassignments, authenticationpolicies, authenticationpolicyattachments, catalogintegrations,
    cataloglinkeddatabases, computepools, cortexagents, cortexsearchservices, databaseroleassignments, databaseroles, databases,
    datametricfunctionattachments, datametricfunctions, dynamictables, emailnotificationintegrations, eventtableattachments,
    eventtables, externalaccessintegrations, externalfunctions, externaloauthintegrations, externalstages, externaltables,
    externalvolumes, failovergroups, fileformats, functionjavas, functionjavascripts, functionpythons, functionscalas, functionsqls,
    gitrepositories, grantownerships, grantprivilegestoaccountroles, grantprivilegestoapplications, grantprivilegestodatabaseroles,
    grantprivilegestoshares, hybridtables, icebergtables, imagerepositories, instanceroleassignments, internalstages, joinpolicies,
    joinpolicyapplications, keypairs, maskingpolicies, maskingpolicyapplications, materializedviews, mcpservers, networkpolicies,
    networkpolicyattachments, networkrules, notebooks, oauthintegrationforcustomclients, oauthintegrationforpartnerapplications,
    passwordpolicies, passwordpolicyattachments, pipes, primaryconnections, procedurejavas, procedurejavascripts, procedurepythons,
    procedurescalas, proceduresqls, programmaticaccesstokens, projectionpolicies, projectionpolicyapplications, providerconfigs,
    queuenotificationintegrations, replicationgroups, resourcemonitors, roleaccesses, rowaccesspolicies, rowaccesspolicyapplications,
    saml2integrations, schemas, scimintegrations, secondaryconnections, secondarydatabases, secretwithauthorizationcodegrants,
    secretwithbasicauthentications, secretwithclientcredentials, secretwithgenericstrings, semanticviews, sequences, serviceroleassignments,
    services, sessionpolicies, sessionpolicyattachments, shareddatabases, shares, sqlstatements, storageintegrationawses,
    storageintegrationazures, storageintegrationgcses, storagelifecyclepolicies, storagelifecyclepolicyapplications, streamlits,
    streamondirectorytables, streamondynamictables, streamoneventtables, streamonexternaltables, streamontables, streamonviews,
    tableconstraints, tables, tagassociations, tags, tasks, users, views, warehouses, webhooknotificationintegrations]
  verbs: [get, list, watch]
- apiGroups: ['']
  resources: [namespaces]
  verbs: [get]
edit:
- apiGroups: [freehold.dev]
  resources: [fieldexports]
  verbs: [get, list, watch]
- apiGroups: [postgres.freehold.dev]
  resources: [postgresclusterclasses, postgresclusters, postgresdatabases, postgresroles]
  verbs: [get, list, watch]
- apiGroups: [snowflake.freehold.dev]
  resources: [accountparameters, accountroleassignments, accountroles, aggregationpolicies, aggregationpolicyapplications,
    alerts, apiauthenticationintegrationwithauthorizationcodegrants, apiauthenticationintegrationwithclientcredentials, apiauthenticationintegrationwithjwtbearers,
    apiintegrations, applicationroleassignments, authenticationpolicies, authenticationpolicyattachments, catalogintegrations,
    cataloglinkeddatabases, computepools, cortexagents, cortexsearchservices, databaseroleassignments, databaseroles, databases,
    datametricfunctionattachments, datametricfunctions, dynamictables, emailnotificationintegrations, eventtableattachments,
    eventtables, externalaccessintegrations, externalfunctions, externaloauthintegrations, externalstages, externaltables,
    externalvolumes, failovergroups, fileformats, functionjavas, functionjavascripts, functionpythons, functionscalas, functionsqls,
    gitrepositories, grantownerships, grantprivilegestoaccountroles, grantprivilegestoapplications, grantprivilegestodatabaseroles,
    grantprivilegestoshares, hybridtables, icebergtables, imagerepositories, instanceroleassignments, internalstages, joinpolicies,
    joinpolicyapplications, keypairs, maskingpolicies, maskingpolicyapplications, materializedviews, mcpservers, networkpolicies,
    networkpolicyattachments, networkrules, notebooks, oauthintegrationforcustomclients, oauthintegrationforpartnerapplications,
    passwordpolicies, passwordpolicyattachments, pipes, primaryconnections, procedurejavas, procedurejavascripts, procedurepythons,
    procedurescalas, proceduresqls, programmaticaccesstokens, projectionpolicies, projectionpolicyapplications, providerconfigs,
    queuenotificationintegrations, replicationgroups, resourcemonitors, roleaccesses, rowaccesspolicies, rowaccesspolicyapplications,
    saml2integrations, schemas, scimintegrations, secondaryconnections, secondarydatabases, secretwithauthorizationcodegrants,
    secretwithbasicauthentications, secretwithclientcredentials, secretwithgenericstrings, semanticviews, sequences, serviceroleassignments,
    services, sessionpolicies, sessionpolicyattachments, shareddatabases, shares, sqlstatements, storageintegrationawses,
    storageintegrationazures, storageintegrationgcses, storagelifecyclepolicies, storagelifecyclepolicyapplications, streamlits,
    streamondirectorytables, streamondynamictables, streamoneventtables, streamonexternaltables, streamontables, streamonviews,
    tableconstraints, tables, tagassociations, tags, tasks, users, views, warehouses, webhooknotificationintegrations]
  verbs: [get, list, watch]
- apiGroups: ['']
  resources: [namespaces]
  verbs: [get]
- apiGroups: [freehold.dev]
  resources: [fieldexports]
  verbs: [create, update, patch, delete, deletecollection]
- apiGroups: [postgres.freehold.dev]
  resources: [postgresclusters, postgresdatabases, postgresroles]
  verbs: [create, update, patch, delete, deletecollection]
- apiGroups: [snowflake.freehold.dev]
  resources: [accountparameters, accountroleassignments, accountroles, aggregationpolicies, aggregationpolicyapplications,
    alerts, apiauthenticationintegrationwithauthorizationcodegrants, apiauthenticationintegrationwithclientcredentials, apiauthenticationintegrationwithjwtbearers,
    apiintegrations, applicationroleassignments, authenticationpolicies, authenticationpolicyattachments, catalogintegrations,
    cataloglinkeddatabases, computepools, cortexagents, cortexsearchservices, databaseroleassignments, databaseroles, databases,
    datametricfunctionattachments, datametricfunctions, dynamictables, emailnotificationintegrations, eventtableattachments,
    eventtables, externalaccessintegrations, externalfunctions, externaloauthintegrations, externalstages, externaltables,
    externalvolumes, failovergroups, fileformats, functionjavas, functionjavascripts, functionpythons, functionscalas, functionsqls,
    gitrepositories, grantownerships, grantprivilegestoaccountroles, grantprivilegestoapplications, grantprivilegestodatabaseroles,
    grantprivilegestoshares, hybridtables, icebergtables, imagerepositories, instanceroleassignments, internalstages, joinpolicies,
    joinpolicyapplications, keypairs, maskingpolicies, maskingpolicyapplications, materializedviews, mcpservers, networkpolicies,
    networkpolicyattachments, networkrules, notebooks, oauthintegrationforcustomclients, oauthintegrationforpartnerapplications,
    passwordpolicies, passwordpolicyattachments, pipes, primaryconnections, procedurejavas, procedurejavascripts, procedurepythons,
    procedurescalas, proceduresqls, programmaticaccesstokens, projectionpolicies, projectionpolicyapplications, providerconfigs,
    queuenotificationintegrations, replicationgroups, resourcemonitors, roleaccesses, rowaccesspolicies, rowaccesspolicyapplications,
    saml2integrations, schemas, scimintegrations, secondaryconnections, secondarydatabases, secretwithauthorizationcodegrants,
    secretwithbasicauthentications, secretwithclientcredentials, secretwithgenericstrings, semanticviews, sequences, serviceroleassignments,
    services, sessionpolicies, sessionpolicyattachments, shareddatabases, shares, storageintegrationawses, storageintegrationazures,
    storageintegrationgcses, storagelifecyclepolicies, storagelifecyclepolicyapplications, streamlits, streamondirectorytables,
    streamondynamictables, streamoneventtables, streamonexternaltables, streamontables, streamonviews, tableconstraints, tables,
    tagassociations, tags, tasks, users, views, warehouses, webhooknotificationintegrations]
  verbs: [create, update, patch, delete, deletecollection]
admin:
- apiGroups: [freehold.dev]
  resources: [fieldexports]
  verbs: [get, list, watch]
- apiGroups: [postgres.freehold.dev]
  resources: [postgresclusterclasses, postgresclusters, postgresdatabases, postgresroles]
  verbs: [get, list, watch]
- apiGroups: [snowflake.freehold.dev]
  resources: [accountparameters, accountroleassignments, accountroles, aggregationpolicies, aggregationpolicyapplications,
    alerts, apiauthenticationintegrationwithauthorizationcodegrants, apiauthenticationintegrationwithclientcredentials, apiauthenticationintegrationwithjwtbearers,
    apiintegrations, applicationroleassignments, authenticationpolicies, authenticationpolicyattachments, catalogintegrations,
    cataloglinkeddatabases, computepools, cortexagents, cortexsearchservices, databaseroleassignments, databaseroles, databases,
    datametricfunctionattachments, datametricfunctions, dynamictables, emailnotificationintegrations, eventtableattachments,
    eventtables, externalaccessintegrations, externalfunctions, externaloauthintegrations, externalstages, externaltables,
    externalvolumes, failovergroups, fileformats, functionjavas, functionjavascripts, functionpythons, functionscalas, functionsqls,
    gitrepositories, grantownerships, grantprivilegestoaccountroles, grantprivilegestoapplications, grantprivilegestodatabaseroles,
    grantprivilegestoshares, hybridtables, icebergtables, imagerepositories, instanceroleassignments, internalstages, joinpolicies,
    joinpolicyapplications, keypairs, maskingpolicies, maskingpolicyapplications, materializedviews, mcpservers, networkpolicies,
    networkpolicyattachments, networkrules, notebooks, oauthintegrationforcustomclients, oauthintegrationforpartnerapplications,
    passwordpolicies, passwordpolicyattachments, pipes, primaryconnections, procedurejavas, procedurejavascripts, procedurepythons,
    procedurescalas, proceduresqls, programmaticaccesstokens, projectionpolicies, projectionpolicyapplications, providerconfigs,
    queuenotificationintegrations, replicationgroups, resourcemonitors, roleaccesses, rowaccesspolicies, rowaccesspolicyapplications,
    saml2integrations, schemas, scimintegrations, secondaryconnections, secondarydatabases, secretwithauthorizationcodegrants,
    secretwithbasicauthentications, secretwithclientcredentials, secretwithgenericstrings, semanticviews, sequences, serviceroleassignments,
    services, sessionpolicies, sessionpolicyattachments, shareddatabases, shares, sqlstatements, storageintegrationawses,
    storageintegrationazures, storageintegrationgcses, storagelifecyclepolicies, storagelifecyclepolicyapplications, streamlits,
    streamondirectorytables, streamondynamictables, streamoneventtables, streamonexternaltables, streamontables, streamonviews,
    tableconstraints, tables, tagassociations, tags, tasks, users, views, warehouses, webhooknotificationintegrations]
  verbs: [get, list, watch]
- apiGroups: ['']
  resources: [namespaces]
  verbs: [get]
- apiGroups: [freehold.dev]
  resources: [fieldexports]
  verbs: [create, update, patch, delete, deletecollection]
- apiGroups: [postgres.freehold.dev]
  resources: [postgresclusters, postgresdatabases, postgresroles]
  verbs: [create, update, patch, delete, deletecollection]
- apiGroups: [snowflake.freehold.dev]
  resources: [accountparameters, accountroleassignments, accountroles, aggregationpolicies, aggregationpolicyapplications,
    alerts, apiauthenticationintegrationwithauthorizationcodegrants, apiauthenticationintegrationwithclientcredentials, apiauthenticationintegrationwithjwtbearers,
    apiintegrations, applicationroleassignments, authenticationpolicies, authenticationpolicyattachments, catalogintegrations,
    cataloglinkeddatabases, computepools, cortexagents, cortexsearchservices, databaseroleassignments, databaseroles, databases,
    datametricfunctionattachments, datametricfunctions, dynamictables, emailnotificationintegrations, eventtableattachments,
    eventtables, externalaccessintegrations, externalfunctions, externaloauthintegrations, externalstages, externaltables,
    externalvolumes, failovergroups, fileformats, functionjavas, functionjavascripts, functionpythons, functionscalas, functionsqls,
    gitrepositories, grantownerships, grantprivilegestoaccountroles, grantprivilegestoapplications, grantprivilegestodatabaseroles,
    grantprivilegestoshares, hybridtables, icebergtables, imagerepositories, instanceroleassignments, internalstages, joinpolicies,
    joinpolicyapplications, keypairs, maskingpolicies, maskingpolicyapplications, materializedviews, mcpservers, networkpolicies,
    networkpolicyattachments, networkrules, notebooks, oauthintegrationforcustomclients, oauthintegrationforpartnerapplications,
    passwordpolicies, passwordpolicyattachments, pipes, primaryconnections, procedurejavas, procedurejavascripts, procedurepythons,
    procedurescalas, proceduresqls, programmaticaccesstokens, projectionpolicies, projectionpolicyapplications, providerconfigs,
    queuenotificationintegrations, replicationgroups, resourcemonitors, roleaccesses, rowaccesspolicies, rowaccesspolicyapplications,
    saml2integrations, schemas, scimintegrations, secondaryconnections, secondarydatabases, secretwithauthorizationcodegrants,
    secretwithbasicauthentications, secretwithclientcredentials, secretwithgenericstrings, semanticviews, sequences, serviceroleassignments,
    services, sessionpolicies, sessionpolicyattachments, shareddatabases, shares, storageintegrationawses, storageintegrationazures,
    storageintegrationgcses, storagelifecyclepolicies, storagelifecyclepolicyapplications, streamlits, streamondirectorytables,
    streamondynamictables, streamoneventtables, streamonexternaltables, streamontables, streamonviews, tableconstraints, tables,
    tagassociations, tags, tasks, users, views, warehouses, webhooknotificationintegrations]
  verbs: [create, update, patch, delete, deletecollection]
postgresclusterclasses-edit:
- apiGroups: [postgres.freehold.dev]
  resources: [postgresclusterclasses]
  verbs: [create, update, patch, delete, deletecollection]
sqlstatements-edit:
- apiGroups: [snowflake.freehold.dev]
  resources: [sqlstatements]
  verbs: [create, update, patch, delete, deletecollection]
claims-view:
- apiGroups: [freehold.dev]
  resources: [claims]
  verbs: [get, list, watch]
claims-admin:
- apiGroups: [freehold.dev]
  resources: [claims]
  verbs: [get, list, watch, patch, delete]
- apiGroups: [snowflake.freehold.dev]
  resources: [providerconfigs]
  verbs: [get, list, watch]
- apiGroups: ['']
  resources: [namespaces]
  resourceNames: [kube-system]
  verbs: [get]
