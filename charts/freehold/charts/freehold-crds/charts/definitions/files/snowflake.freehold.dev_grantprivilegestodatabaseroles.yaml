# Generated from the kind declarations by `make generate`; never edited by hand.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: grantprivilegestodatabaseroles.snowflake.freehold.dev
spec:
  group: snowflake.freehold.dev
  scope: Namespaced
  names:
    kind: GrantPrivilegesToDatabaseRole
    listKind: GrantPrivilegesToDatabaseRoleList
    plural: grantprivilegestodatabaseroles
    singular: grantprivilegestodatabaserole
    shortNames:
    - gpdr
    categories:
    - freehold
    - snowflake
  versions:
  - name: v1alpha1
    served: true
    storage: true
    additionalPrinterColumns:
    - name: READY
      jsonPath: .status.conditions[?(@.type=="Ready")].status
      type: string
    - name: SYNCED
      jsonPath: .status.conditions[?(@.type=="Synced")].status
      type: string
    - name: SNOWFLAKE-NAME
      jsonPath: .status.fullyQualifiedName
      type: string
    - name: PROVIDER
      jsonPath: .spec.providerRef.name
      type: string
      priority: 1
    - name: REASON
      jsonPath: .status.conditions[?(@.type=="Synced")].reason
      type: string
    - name: MESSAGE
      jsonPath: .status.conditions[?(@.type=="Synced")].message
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
        description: Privileges on a database, or on an object in it, or on objects to come, that a role of that database
          has.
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
            description: Privileges on a database, or on an object in it, or on objects to come, that a role of that database
              has.
            properties:
              providerRef:
                description: The account and credentials to work with.
                properties:
                  name:
                    description: Name of the ProviderConfig.
                    maxLength: 253
                    minLength: 1
                    type: string
                    default: default
                  namespace:
                    maxLength: 253
                    minLength: 1
                    type: string
                    description: Its namespace, which must allow this one; by default that of the resource.
                type: object
                default:
                  name: default
              useRole:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Role that owns and changes the object; the ProviderConfig must allow it. By default the ProviderConfig's
                  role. Can't be changed.
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'useRole can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              deletionPolicy:
                enum:
                - Delete
                - Orphan
                type: string
                description: What happens to the object when the resource is deleted. By default Delete, but an adopted object
                  that holds data is dropped only when Delete is written out.
              vanishedPolicy:
                enum:
                - Stop
                - Recreate
                type: string
                description: What to do when the object has disappeared. By default Stop where it holds data, else Recreate.
              paused:
                description: Send nothing to Snowflake, not even a DROP, until this is false again.
                type: boolean
                default: false
              managementPolicies:
                description: Adoption, drift, observation and how updates are sent.
                properties:
                  adoptionPolicy:
                    description: 'What to do when the object exists already and isn''t ours: take it over, or leave it alone
                      and say so.'
                    enum:
                    - adopt
                    - fail-if-exists
                    type: string
                    default: fail-if-exists
                  driftPolicy:
                    description: 'What to do when the object was changed from outside: change it back, or only report it.'
                    enum:
                    - correct
                    - detect-only
                    type: string
                    default: correct
                  observeOnly:
                    description: 'Only watch the object: nothing is claimed, created, altered or dropped.'
                    type: boolean
                    default: false
                  createOrAlter:
                    type: boolean
                    description: Update the object by one CREATE OR ALTER instead of ALTER, where the account has that and
                      nothing that the spec doesn't set would be lost by it. By default false.
                type: object
                default:
                  adoptionPolicy: fail-if-exists
                  driftPolicy: correct
                  observeOnly: false
              privileges:
                description: The privileges, such as SELECT. Each is granted, watched and taken back by itself; others are
                  left alone.
                items:
                  maxLength: 255
                  minLength: 1
                  pattern: ^[A-Z][A-Z0-9 ._]*$
                  type: string
                maxItems: 100
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              allPrivileges:
                type: boolean
                description: 'All privileges on the object that this release knows, in place of a list: each is granted, watched
                  and taken back by itself. Which these are grows with releases. Not on the account, stages and tags.'
              withGrantOption:
                type: boolean
                description: 'Whether they may be passed on. Leave it out in a managed access schema: nobody passes anything
                  on there, and Snowflake shows the option as false.'
              databaseRole:
                maxLength: 1024
                minLength: 1
                type: string
                description: The role, as DATABASE.ROLE; names in double quotes keep their case. Can't be changed.
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'databaseRole can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              databaseRoleRef:
                description: The DatabaseRole, in place of its name. Can't be changed.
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
                  message: 'databaseRoleRef can''t be changed: it is part of what the object is; make another resource, and
                    delete this one when it isn''t needed'
              onDatabase:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Stored name of the database that they are on, which is the role's. Can't be changed.
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'onDatabase can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              onDatabaseRef:
                description: The Database that they are on, in place of its name. Can't be changed.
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
                  message: 'onDatabaseRef can''t be changed: it is part of what the object is; make another resource, and
                    delete this one when it isn''t needed'
              onSchema:
                description: The schema that they are on, or the schemas to come. Can't be changed.
                properties:
                  schemaName:
                    maxLength: 1024
                    minLength: 1
                    type: string
                    description: The schema, as DATABASE.SCHEMA; names in double quotes keep their case.
                  schemaRef:
                    description: The Schema, in place of its name. Can't be changed.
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
                      message: 'schemaRef can''t be changed: it is part of what the object is; make another resource, and
                        delete this one when it isn''t needed'
                  allSchemasInDatabase:
                    maxLength: 255
                    minLength: 1
                    pattern: ^[^\x00]+$
                    type: string
                    description: 'Stored name of the database all of whose schemas are meant: each is granted on by itself,
                      a new one at the next resync.'
                  allSchemasInDatabaseRef:
                    description: That Database, in place of its name. Can't be changed.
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
                      message: 'allSchemasInDatabaseRef can''t be changed: it is part of what the object is; make another
                        resource, and delete this one when it isn''t needed'
                  futureSchemasInDatabase:
                    maxLength: 255
                    minLength: 1
                    pattern: ^[^\x00]+$
                    type: string
                    description: Stored name of the database whose schemas to come are meant.
                  futureSchemasInDatabaseRef:
                    description: That Database, in place of its name. Can't be changed.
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
                      message: 'futureSchemasInDatabaseRef can''t be changed: it is part of what the object is; make another
                        resource, and delete this one when it isn''t needed'
                type: object
                x-kubernetes-validations:
                - message: set exactly one of schemaName, schemaRef, allSchemasInDatabase, allSchemasInDatabaseRef, futureSchemasInDatabase
                    and futureSchemasInDatabaseRef
                  rule: '(has(self.schemaName) ? 1 : 0) + (has(self.schemaRef) ? 1 : 0) + (has(self.allSchemasInDatabase)
                    ? 1 : 0) + (has(self.allSchemasInDatabaseRef) ? 1 : 0) + (has(self.futureSchemasInDatabase) ? 1 : 0) +
                    (has(self.futureSchemasInDatabaseRef) ? 1 : 0) == 1'
                - rule: has(self.schemaRef) == has(oldSelf.schemaRef)
                  message: 'schemaRef can''t be added or removed: it is part of what the object is; make another resource,
                    and delete this one when it isn''t needed'
                  fieldPath: .schemaRef
                - rule: has(self.allSchemasInDatabaseRef) == has(oldSelf.allSchemasInDatabaseRef)
                  message: 'allSchemasInDatabaseRef can''t be added or removed: it is part of what the object is; make another
                    resource, and delete this one when it isn''t needed'
                  fieldPath: .allSchemasInDatabaseRef
                - rule: has(self.futureSchemasInDatabaseRef) == has(oldSelf.futureSchemasInDatabaseRef)
                  message: 'futureSchemasInDatabaseRef can''t be added or removed: it is part of what the object is; make
                    another resource, and delete this one when it isn''t needed'
                  fieldPath: .futureSchemasInDatabaseRef
                - rule: self == oldSelf
                  message: 'onSchema can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              onSchemaObject:
                description: The object in a schema that they are on, or the objects to come. Can't be changed.
                properties:
                  objectType:
                    enum:
                    - AGENT
                    - AGGREGATION POLICY
                    - ALERT
                    - APPLICATION SERVICE
                    - ARTIFACT REPOSITORY
                    - AUTHENTICATION POLICY
                    - CONTACT
                    - CORTEX EXTENSION
                    - CORTEX SEARCH SERVICE
                    - DATA METRIC FUNCTION
                    - DATASET
                    - DBT PROJECT
                    - DYNAMIC TABLE
                    - EVENT TABLE
                    - EXPERIMENT
                    - EXTERNAL TABLE
                    - FILE FORMAT
                    - FUNCTION
                    - GATEWAY
                    - GIT REPOSITORY
                    - HYBRID TABLE
                    - ICEBERG TABLE
                    - IMAGE REPOSITORY
                    - INTERACTIVE TABLE
                    - JOIN POLICY
                    - MASKING POLICY
                    - MATERIALIZED VIEW
                    - MCP SERVER
                    - MODEL
                    - MODEL MONITOR
                    - NETWORK RULE
                    - NOTEBOOK
                    - NOTEBOOK PROJECT
                    - ONLINE FEATURE TABLE
                    - PACKAGES POLICY
                    - PASSWORD POLICY
                    - PIPE
                    - PRIVACY POLICY
                    - PROCEDURE
                    - PROJECTION POLICY
                    - RESTRICTED SESSION SCOPE
                    - ROW ACCESS POLICY
                    - SECRET
                    - SEMANTIC VIEW
                    - SEQUENCE
                    - SERVICE
                    - SESSION POLICY
                    - SNAPSHOT
                    - SNAPSHOT POLICY
                    - SNAPSHOT SET
                    - STAGE
                    - STORAGE LIFECYCLE POLICY
                    - STREAM
                    - STREAMLIT
                    - TABLE
                    - TAG
                    - TASK
                    - TYPE
                    - VIEW
                    - WORKSPACE
                    type: string
                    description: What it is.
                  objectName:
                    maxLength: 4096
                    minLength: 1
                    type: string
                    description: 'The object, as DATABASE.SCHEMA.NAME, with argument types for a function or procedure: DB.S.F(NUMBER,
                      VARCHAR). Names in double quotes keep their case.'
                  objectRef:
                    description: The resource that declares it, in place of its name.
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
                      kind:
                        description: Its kind.
                        enum:
                        - Alert
                        - ExternalStage
                        - FileFormat
                        - FunctionJavascript
                        - FunctionPython
                        - FunctionSQL
                        - InternalStage
                        - MaskingPolicy
                        - NetworkRule
                        - ProcedureSQL
                        - RowAccessPolicy
                        - Sequence
                        - StreamOnTable
                        - Streamlit
                        - Table
                        - Tag
                        - Task
                        - View
                        type: string
                    required:
                    - name
                    - kind
                    type: object
                  all:
                    description: 'All objects of a type that are there: each is granted on by itself, a new one at the next
                      resync. What others have granted on one of them stays theirs.'
                    properties:
                      objectTypePlural:
                        description: What they are.
                        enum:
                        - AGENTS
                        - AGGREGATION POLICIES
                        - ALERTS
                        - APPLICATION SERVICES
                        - ARTIFACT REPOSITORIES
                        - AUTHENTICATION POLICIES
                        - CONTACTS
                        - CORTEX EXTENSIONS
                        - CORTEX SEARCH SERVICES
                        - DATASETS
                        - DBT PROJECTS
                        - DYNAMIC TABLES
                        - EVENT TABLES
                        - EXTERNAL TABLES
                        - FILE FORMATS
                        - FUNCTIONS
                        - GIT REPOSITORIES
                        - HYBRID TABLES
                        - ICEBERG TABLES
                        - IMAGE REPOSITORIES
                        - INTERACTIVE TABLES
                        - MASKING POLICIES
                        - MATERIALIZED VIEWS
                        - MCP SERVERS
                        - MODEL MONITORS
                        - MODELS
                        - NETWORK RULES
                        - NOTEBOOKS
                        - ONLINE FEATURE TABLES
                        - PACKAGES POLICIES
                        - PASSWORD POLICIES
                        - PIPES
                        - PRIVACY POLICIES
                        - PROCEDURES
                        - PROJECTION POLICIES
                        - RESTRICTED SESSION SCOPES
                        - ROW ACCESS POLICIES
                        - SECRETS
                        - SEMANTIC VIEWS
                        - SEQUENCES
                        - SERVICES
                        - SESSION POLICIES
                        - SNAPSHOT POLICIES
                        - SNAPSHOT SETS
                        - SNAPSHOTS
                        - STAGES
                        - STREAMLITS
                        - STREAMS
                        - TABLES
                        - TAGS
                        - TASKS
                        - TYPES
                        - VIEWS
                        - WORKSPACES
                        type: string
                      inDatabase:
                        maxLength: 255
                        minLength: 1
                        pattern: ^[^\x00]+$
                        type: string
                        description: Stored name of the database.
                      inDatabaseRef:
                        description: The Database, in place of its name. Can't be changed.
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
                          message: 'inDatabaseRef can''t be changed: it is part of what the object is; make another resource,
                            and delete this one when it isn''t needed'
                      inSchema:
                        maxLength: 1024
                        minLength: 1
                        type: string
                        description: The schema, as DATABASE.SCHEMA; names in double quotes keep their case.
                      inSchemaRef:
                        description: The Schema, in place of its name. Can't be changed.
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
                          message: 'inSchemaRef can''t be changed: it is part of what the object is; make another resource,
                            and delete this one when it isn''t needed'
                    required:
                    - objectTypePlural
                    type: object
                    x-kubernetes-validations:
                    - message: set exactly one of inDatabase, inDatabaseRef, inSchema and inSchemaRef
                      rule: '(has(self.inDatabase) ? 1 : 0) + (has(self.inDatabaseRef) ? 1 : 0) + (has(self.inSchema) ? 1
                        : 0) + (has(self.inSchemaRef) ? 1 : 0) == 1'
                    - rule: has(self.inDatabaseRef) == has(oldSelf.inDatabaseRef)
                      message: 'inDatabaseRef can''t be added or removed: it is part of what the object is; make another resource,
                        and delete this one when it isn''t needed'
                      fieldPath: .inDatabaseRef
                    - rule: has(self.inSchemaRef) == has(oldSelf.inSchemaRef)
                      message: 'inSchemaRef can''t be added or removed: it is part of what the object is; make another resource,
                        and delete this one when it isn''t needed'
                      fieldPath: .inSchemaRef
                  future:
                    description: All objects of a type that are yet to come.
                    properties:
                      objectTypePlural:
                        description: What they are.
                        enum:
                        - AGENTS
                        - ALERTS
                        - APPLICATION SERVICES
                        - ARTIFACT REPOSITORIES
                        - AUTHENTICATION POLICIES
                        - CONTACTS
                        - CORTEX EXTENSIONS
                        - CORTEX SEARCH SERVICES
                        - DATA METRIC FUNCTIONS
                        - DATASETS
                        - DBT PROJECTS
                        - DYNAMIC TABLES
                        - EVENT TABLES
                        - EXTERNAL TABLES
                        - FILE FORMATS
                        - FUNCTIONS
                        - GIT REPOSITORIES
                        - HYBRID TABLES
                        - ICEBERG TABLES
                        - IMAGE REPOSITORIES
                        - INTERACTIVE TABLES
                        - MATERIALIZED VIEWS
                        - MCP SERVERS
                        - MODEL MONITORS
                        - MODELS
                        - NETWORK RULES
                        - NOTEBOOKS
                        - ONLINE FEATURE TABLES
                        - PASSWORD POLICIES
                        - PIPES
                        - PRIVACY POLICIES
                        - PROCEDURES
                        - SECRETS
                        - SEMANTIC VIEWS
                        - SEQUENCES
                        - SERVICES
                        - SNAPSHOT POLICIES
                        - SNAPSHOT SETS
                        - STAGES
                        - STREAMLITS
                        - STREAMS
                        - TABLES
                        - TASKS
                        - TYPES
                        - VIEWS
                        - WORKSPACES
                        type: string
                      inDatabase:
                        maxLength: 255
                        minLength: 1
                        pattern: ^[^\x00]+$
                        type: string
                        description: Stored name of the database.
                      inDatabaseRef:
                        description: The Database, in place of its name. Can't be changed.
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
                          message: 'inDatabaseRef can''t be changed: it is part of what the object is; make another resource,
                            and delete this one when it isn''t needed'
                      inSchema:
                        maxLength: 1024
                        minLength: 1
                        type: string
                        description: The schema, as DATABASE.SCHEMA; names in double quotes keep their case.
                      inSchemaRef:
                        description: The Schema, in place of its name. Can't be changed.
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
                          message: 'inSchemaRef can''t be changed: it is part of what the object is; make another resource,
                            and delete this one when it isn''t needed'
                    required:
                    - objectTypePlural
                    type: object
                    x-kubernetes-validations:
                    - message: set exactly one of inDatabase, inDatabaseRef, inSchema and inSchemaRef
                      rule: '(has(self.inDatabase) ? 1 : 0) + (has(self.inDatabaseRef) ? 1 : 0) + (has(self.inSchema) ? 1
                        : 0) + (has(self.inSchemaRef) ? 1 : 0) == 1'
                    - rule: has(self.inDatabaseRef) == has(oldSelf.inDatabaseRef)
                      message: 'inDatabaseRef can''t be added or removed: it is part of what the object is; make another resource,
                        and delete this one when it isn''t needed'
                      fieldPath: .inDatabaseRef
                    - rule: has(self.inSchemaRef) == has(oldSelf.inSchemaRef)
                      message: 'inSchemaRef can''t be added or removed: it is part of what the object is; make another resource,
                        and delete this one when it isn''t needed'
                      fieldPath: .inSchemaRef
                  inherited:
                    description: 'All objects of a type, now and to come, by one inherited grant, which can''t be passed on.
                      It is a preview: the account''s FEATURE_RBAC_INHERITED_GRANTS must be ENABLED.'
                    properties:
                      objectTypePlural:
                        description: What they are.
                        enum:
                        - AGENTS
                        - ALERTS
                        - APPLICATION SERVICES
                        - ARTIFACT REPOSITORIES
                        - AUTHENTICATION POLICIES
                        - CONTACTS
                        - CORTEX EXTENSIONS
                        - CORTEX SEARCH SERVICES
                        - DATA METRIC FUNCTIONS
                        - DATASETS
                        - DBT PROJECTS
                        - DYNAMIC TABLES
                        - EVENT TABLES
                        - EXTERNAL TABLES
                        - FILE FORMATS
                        - FUNCTIONS
                        - GIT REPOSITORIES
                        - HYBRID TABLES
                        - ICEBERG TABLES
                        - IMAGE REPOSITORIES
                        - INTERACTIVE TABLES
                        - MATERIALIZED VIEWS
                        - MCP SERVERS
                        - MODEL MONITORS
                        - MODELS
                        - NETWORK RULES
                        - NOTEBOOKS
                        - ONLINE FEATURE TABLES
                        - PASSWORD POLICIES
                        - PIPES
                        - PRIVACY POLICIES
                        - PROCEDURES
                        - SECRETS
                        - SEMANTIC VIEWS
                        - SEQUENCES
                        - SERVICES
                        - SNAPSHOT POLICIES
                        - SNAPSHOT SETS
                        - STAGES
                        - STREAMLITS
                        - STREAMS
                        - TABLES
                        - TASKS
                        - TYPES
                        - VIEWS
                        - WORKSPACES
                        type: string
                      inDatabase:
                        maxLength: 255
                        minLength: 1
                        pattern: ^[^\x00]+$
                        type: string
                        description: Stored name of the database.
                      inDatabaseRef:
                        description: The Database, in place of its name. Can't be changed.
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
                          message: 'inDatabaseRef can''t be changed: it is part of what the object is; make another resource,
                            and delete this one when it isn''t needed'
                      inSchema:
                        maxLength: 1024
                        minLength: 1
                        type: string
                        description: The schema, as DATABASE.SCHEMA; names in double quotes keep their case.
                      inSchemaRef:
                        description: The Schema, in place of its name. Can't be changed.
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
                          message: 'inSchemaRef can''t be changed: it is part of what the object is; make another resource,
                            and delete this one when it isn''t needed'
                      inAccount:
                        type: boolean
                        description: Whether those of every database are meant. For account roles alone.
                    required:
                    - objectTypePlural
                    type: object
                    x-kubernetes-validations:
                    - message: set exactly one of inAccount, inDatabase, inDatabaseRef, inSchema and inSchemaRef
                      rule: '(has(self.inAccount) ? 1 : 0) + (has(self.inDatabase) ? 1 : 0) + (has(self.inDatabaseRef) ? 1
                        : 0) + (has(self.inSchema) ? 1 : 0) + (has(self.inSchemaRef) ? 1 : 0) == 1'
                    - fieldPath: .inAccount
                      message: inAccount is true or left out
                      rule: '!has(self.inAccount) || self.inAccount'
                    - rule: has(self.inDatabaseRef) == has(oldSelf.inDatabaseRef)
                      message: 'inDatabaseRef can''t be added or removed: it is part of what the object is; make another resource,
                        and delete this one when it isn''t needed'
                      fieldPath: .inDatabaseRef
                    - rule: has(self.inSchemaRef) == has(oldSelf.inSchemaRef)
                      message: 'inSchemaRef can''t be added or removed: it is part of what the object is; make another resource,
                        and delete this one when it isn''t needed'
                      fieldPath: .inSchemaRef
                type: object
                x-kubernetes-validations:
                - message: set exactly one of objectType, all, future and inherited
                  rule: '(has(self.objectType) ? 1 : 0) + (has(self.all) ? 1 : 0) + (has(self.future) ? 1 : 0) + (has(self.inherited)
                    ? 1 : 0) == 1'
                - message: set at most one of objectName and objectRef
                  rule: '(has(self.objectName) ? 1 : 0) + (has(self.objectRef) ? 1 : 0) <= 1'
                - fieldPath: .objectName
                  message: objectType goes with objectName or objectRef
                  rule: has(self.objectType) == (has(self.objectName) || has(self.objectRef))
                - rule: self == oldSelf
                  message: 'onSchemaObject can''t be changed: it is part of what the object is; make another resource, and
                    delete this one when it isn''t needed'
            type: object
            x-kubernetes-validations:
            - rule: '(has(self.privileges) ? 1 : 0) + (has(self.allPrivileges) ? 1 : 0) == 1'
              message: set exactly one of privileges and allPrivileges
            - rule: '!has(self.allPrivileges) || self.allPrivileges'
              message: allPrivileges is true or left out
              fieldPath: .allPrivileges
            - rule: '(has(self.databaseRole) ? 1 : 0) + (has(self.databaseRoleRef) ? 1 : 0) == 1'
              message: set exactly one of databaseRole and databaseRoleRef
            - rule: '(has(self.onDatabase) ? 1 : 0) + (has(self.onDatabaseRef) ? 1 : 0) + (has(self.onSchema) ? 1 : 0) + (has(self.onSchemaObject)
                ? 1 : 0) == 1'
              message: set exactly one of onDatabase, onDatabaseRef, onSchema and onSchemaObject
            - rule: has(self.useRole) == has(oldSelf.useRole)
              message: 'useRole can''t be added or removed: it is part of what the object is; make another resource, and delete
                this one when it isn''t needed'
              fieldPath: .useRole
            - rule: has(self.databaseRole) == has(oldSelf.databaseRole)
              message: 'databaseRole can''t be added or removed: it is part of what the object is; make another resource,
                and delete this one when it isn''t needed'
              fieldPath: .databaseRole
            - rule: has(self.databaseRoleRef) == has(oldSelf.databaseRoleRef)
              message: 'databaseRoleRef can''t be added or removed: it is part of what the object is; make another resource,
                and delete this one when it isn''t needed'
              fieldPath: .databaseRoleRef
            - rule: has(self.onDatabase) == has(oldSelf.onDatabase)
              message: 'onDatabase can''t be added or removed: it is part of what the object is; make another resource, and
                delete this one when it isn''t needed'
              fieldPath: .onDatabase
            - rule: has(self.onDatabaseRef) == has(oldSelf.onDatabaseRef)
              message: 'onDatabaseRef can''t be added or removed: it is part of what the object is; make another resource,
                and delete this one when it isn''t needed'
              fieldPath: .onDatabaseRef
            - rule: has(self.onSchema) == has(oldSelf.onSchema)
              message: 'onSchema can''t be added or removed: it is part of what the object is; make another resource, and
                delete this one when it isn''t needed'
              fieldPath: .onSchema
            - rule: has(self.onSchemaObject) == has(oldSelf.onSchemaObject)
              message: 'onSchemaObject can''t be added or removed: it is part of what the object is; make another resource,
                and delete this one when it isn''t needed'
              fieldPath: .onSchemaObject
          status:
            description: What was last seen and done.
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
              fullyQualifiedName:
                type: string
                description: The object in SQL.
              account:
                type: string
                description: The account that it lives in, as ORGANIZATION.ACCOUNT.
              lastAppliedSpecHash:
                type: string
                description: Hash of all fields whose values were applied last.
              trackedParameters:
                type: object
                description: Fields that were sent to Snowflake, which are reset when they leave the spec. Each has a short
                  hash of the value that was applied last, which tells drift from a change of the spec; it is empty before
                  that value was seen.
                x-kubernetes-map-type: atomic
                additionalProperties:
                  type: string
              plan:
                items:
                  type: string
                type: array
                description: Statements that would be sent if the controllers didn't run in mode ReadOnly.
              showOutput:
                type: object
                description: Stable columns of the object's row in SHOW.
                x-kubernetes-map-type: atomic
                additionalProperties:
                  type: string
              parameters:
                type: object
                description: Effective values of fields that the spec leaves alone, as the last look at all of the object
                  found them.
                x-kubernetes-map-type: atomic
                additionalProperties:
                  type: string
              outputs:
                type: object
                description: What Snowflake has made for the object and others need to know, such as whom a cloud has to trust.
                x-kubernetes-map-type: atomic
                additionalProperties:
                  type: string
              lastHandledReconcileNow:
                type: string
                description: Value of the annotation freehold.dev/reconcile-now that was answered last.
            type: object
            default:
              observedGeneration: -1
