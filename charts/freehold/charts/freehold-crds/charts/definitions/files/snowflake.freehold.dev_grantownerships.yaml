# Generated from the kind declarations by `make generate`; never edited by hand.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: grantownerships.snowflake.freehold.dev
spec:
  group: snowflake.freehold.dev
  scope: Namespaced
  names:
    kind: GrantOwnership
    listKind: GrantOwnershipList
    plural: grantownerships
    singular: grantownership
    shortNames:
    - gown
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
        description: 'Who owns an object, or the objects to come in a database or schema. What Freehold''s own role owns is
          given away;

          what another role owns is taken from it only where managementPolicies.adoptionPolicy is adopt.'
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
            description: Who owns an object, or the objects to come in a database or schema. What Freehold's own role owns
              is given away; what another role owns is taken from it only where managementPolicies.adoptionPolicy is adopt.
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
              objectType:
                enum:
                - AGENT
                - AGGREGATION POLICY
                - ALERT
                - AUTHENTICATION POLICY
                - COMPUTE POOL
                - CORTEX SEARCH SERVICE
                - DATA METRIC FUNCTION
                - DATABASE
                - DATABASE ROLE
                - DBT PROJECT
                - DYNAMIC TABLE
                - EVENT TABLE
                - EXPERIMENT
                - EXTERNAL TABLE
                - EXTERNAL VOLUME
                - FAILOVER GROUP
                - FILE FORMAT
                - FUNCTION
                - GATEWAY
                - GIT REPOSITORY
                - HYBRID TABLE
                - ICEBERG TABLE
                - IMAGE REPOSITORY
                - INTEGRATION
                - INTERACTIVE TABLE
                - JOIN POLICY
                - MASKING POLICY
                - MATERIALIZED VIEW
                - MCP SERVER
                - NETWORK POLICY
                - NETWORK RULE
                - NOTEBOOK
                - ONLINE FEATURE TABLE
                - PACKAGES POLICY
                - PASSWORD POLICY
                - PIPE
                - PRIVACY POLICY
                - PROCEDURE
                - PROJECTION POLICY
                - REPLICATION GROUP
                - RESOURCE MONITOR
                - RESTRICTED SESSION SCOPE
                - ROLE
                - ROW ACCESS POLICY
                - SCHEMA
                - SECRET
                - SEMANTIC VIEW
                - SEQUENCE
                - SESSION POLICY
                - SNAPSHOT
                - SNAPSHOT POLICY
                - SNAPSHOT SET
                - SNOWFLAKE INTELLIGENCE
                - STAGE
                - STORAGE LIFECYCLE POLICY
                - STREAM
                - TABLE
                - TAG
                - TASK
                - TYPE
                - USER
                - VIEW
                - WAREHOUSE
                - WORKSPACE
                type: string
                description: What it is. Can't be changed.
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'objectType can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              objectName:
                maxLength: 4096
                minLength: 1
                type: string
                description: 'The object, as NAME, DATABASE.NAME or DATABASE.SCHEMA.NAME, by its type; with argument types
                  for a function or procedure: DB.S.F(NUMBER). Names in double quotes keep their case. Can''t be changed.'
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'objectName can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              objectRef:
                description: 'The resource that declares it, in place of its name. Nothing is transferred while that isn''t
                  ready, not back either: use objectName where Freehold''s role doesn''t have the new owner''s. Can''t be
                  changed.'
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
                    - AccountRole
                    - Alert
                    - Database
                    - DatabaseRole
                    - ExternalStage
                    - FileFormat
                    - FunctionJavascript
                    - FunctionPython
                    - FunctionSQL
                    - InternalStage
                    - MaskingPolicy
                    - NetworkPolicy
                    - NetworkRule
                    - ProcedureSQL
                    - ResourceMonitor
                    - RowAccessPolicy
                    - Schema
                    - SecondaryDatabase
                    - Sequence
                    - SharedDatabase
                    - StorageIntegrationAWS
                    - StreamOnTable
                    - Table
                    - Tag
                    - Task
                    - User
                    - View
                    - Warehouse
                    type: string
                required:
                - name
                - kind
                type: object
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'objectRef can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              future:
                description: 'All objects of a type that are yet to come. What is there keeps its owner. One role at a time
                  can have them: delete this resource before another role gets them. Can''t be changed.'
                properties:
                  objectTypePlural:
                    description: What they are.
                    enum:
                    - AGENTS
                    - ALERTS
                    - CONTACTS
                    - CORTEX SEARCH SERVICES
                    - DATA METRIC FUNCTIONS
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
                    - MODELS
                    - NETWORK RULES
                    - ONLINE FEATURE TABLES
                    - PIPES
                    - PROCEDURES
                    - SCHEMAS
                    - SECRETS
                    - SEMANTIC VIEWS
                    - SEQUENCES
                    - STAGES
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
                      message: 'inSchemaRef can''t be changed: it is part of what the object is; make another resource, and
                        delete this one when it isn''t needed'
                required:
                - objectTypePlural
                type: object
                x-kubernetes-validations:
                - message: set exactly one of inDatabase, inDatabaseRef, inSchema and inSchemaRef
                  rule: '(has(self.inDatabase) ? 1 : 0) + (has(self.inDatabaseRef) ? 1 : 0) + (has(self.inSchema) ? 1 : 0)
                    + (has(self.inSchemaRef) ? 1 : 0) == 1'
                - fieldPath: .objectTypePlural
                  message: 'schemas lie in a database: set inDatabase or inDatabaseRef'
                  rule: self.objectTypePlural != 'SCHEMAS' || (!has(self.inSchema) && !has(self.inSchemaRef))
                - rule: has(self.inDatabaseRef) == has(oldSelf.inDatabaseRef)
                  message: 'inDatabaseRef can''t be added or removed: it is part of what the object is; make another resource,
                    and delete this one when it isn''t needed'
                  fieldPath: .inDatabaseRef
                - rule: has(self.inSchemaRef) == has(oldSelf.inSchemaRef)
                  message: 'inSchemaRef can''t be added or removed: it is part of what the object is; make another resource,
                    and delete this one when it isn''t needed'
                  fieldPath: .inSchemaRef
                - rule: self == oldSelf
                  message: 'future can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              all:
                description: 'All objects of a type that are there: each is given away by itself, a new one at the next resync.
                  Can''t be changed.'
                properties:
                  objectTypePlural:
                    description: What they are.
                    enum:
                    - AGENTS
                    - AGGREGATION POLICIES
                    - ALERTS
                    - AUTHENTICATION POLICIES
                    - CORTEX SEARCH SERVICES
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
                    - NETWORK RULES
                    - NOTEBOOKS
                    - ONLINE FEATURE TABLES
                    - PACKAGES POLICIES
                    - PASSWORD POLICIES
                    - PRIVACY POLICIES
                    - PROCEDURES
                    - PROJECTION POLICIES
                    - RESTRICTED SESSION SCOPES
                    - ROW ACCESS POLICIES
                    - SCHEMAS
                    - SECRETS
                    - SEMANTIC VIEWS
                    - SEQUENCES
                    - SESSION POLICIES
                    - SNAPSHOT POLICIES
                    - SNAPSHOT SETS
                    - SNAPSHOTS
                    - STAGES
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
                      message: 'inSchemaRef can''t be changed: it is part of what the object is; make another resource, and
                        delete this one when it isn''t needed'
                required:
                - objectTypePlural
                type: object
                x-kubernetes-validations:
                - message: set exactly one of inDatabase, inDatabaseRef, inSchema and inSchemaRef
                  rule: '(has(self.inDatabase) ? 1 : 0) + (has(self.inDatabaseRef) ? 1 : 0) + (has(self.inSchema) ? 1 : 0)
                    + (has(self.inSchemaRef) ? 1 : 0) == 1'
                - fieldPath: .objectTypePlural
                  message: 'schemas lie in a database: set inDatabase or inDatabaseRef'
                  rule: self.objectTypePlural != 'SCHEMAS' || (!has(self.inSchema) && !has(self.inSchemaRef))
                - rule: has(self.inDatabaseRef) == has(oldSelf.inDatabaseRef)
                  message: 'inDatabaseRef can''t be added or removed: it is part of what the object is; make another resource,
                    and delete this one when it isn''t needed'
                  fieldPath: .inDatabaseRef
                - rule: has(self.inSchemaRef) == has(oldSelf.inSchemaRef)
                  message: 'inSchemaRef can''t be added or removed: it is part of what the object is; make another resource,
                    and delete this one when it isn''t needed'
                  fieldPath: .inSchemaRef
                - rule: self == oldSelf
                  message: 'all can''t be changed: it is part of what the object is; make another resource, and delete this
                    one when it isn''t needed'
              accountRole:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Stored name of the role that owns it.
              accountRoleRef:
                description: The AccountRole that owns it, in place of its name.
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
              databaseRole:
                maxLength: 1024
                type: string
                description: 'The database role that owns it, as DATABASE.ROLE: of the database that the object lies in.'
              databaseRoleRef:
                description: The DatabaseRole that owns it, in place of its name.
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
              currentGrantsBehavior:
                enum:
                - COPY
                - REVOKE
                type: string
                description: 'What becomes of privileges on the object: COPY has the new owner be their grantor, REVOKE takes
                  them from all who have them. Without it Snowflake transfers nothing that has been granted on.'
              onDelete:
                enum:
                - Keep
                - ReturnToOperatorRole
                type: string
                description: What becomes of the ownership when this resource goes. Keep, the default, leaves it. ReturnToOperatorRole
                  gives it to the role that this resource works as, with all privileges on the object kept, unless somebody
                  has passed it on meanwhile. Of objects to come it is revoked either way.
            type: object
            x-kubernetes-validations:
            - rule: '(has(self.objectType) ? 1 : 0) + (has(self.all) ? 1 : 0) + (has(self.future) ? 1 : 0) == 1'
              message: set exactly one of objectType, all and future
            - rule: '(has(self.objectName) ? 1 : 0) + (has(self.objectRef) ? 1 : 0) <= 1'
              message: set at most one of objectName and objectRef
            - rule: has(self.objectType) == (has(self.objectName) || has(self.objectRef))
              message: objectType goes with objectName or objectRef
              fieldPath: .objectName
            - rule: '(has(self.accountRole) ? 1 : 0) + (has(self.accountRoleRef) ? 1 : 0) + (has(self.databaseRole) ? 1 :
                0) + (has(self.databaseRoleRef) ? 1 : 0) == 1'
              message: set exactly one of accountRole, accountRoleRef, databaseRole and databaseRoleRef
            - rule: '!has(self.future) || !has(self.accountRole) || (has(oldSelf.accountRole) && self.accountRole == oldSelf.accountRole)'
              message: 'the owner of objects to come can''t be changed: delete the resource, and apply it with the other role'
              fieldPath: .accountRole
            - rule: '!has(self.future) || !has(self.accountRoleRef) || (has(oldSelf.accountRoleRef) && self.accountRoleRef
                == oldSelf.accountRoleRef)'
              message: 'the owner of objects to come can''t be changed: delete the resource, and apply it with the other role'
              fieldPath: .accountRoleRef
            - rule: '!has(self.future) || !has(self.databaseRole) || (has(oldSelf.databaseRole) && self.databaseRole == oldSelf.databaseRole)'
              message: 'the owner of objects to come can''t be changed: delete the resource, and apply it with the other role'
              fieldPath: .databaseRole
            - rule: '!has(self.future) || !has(self.databaseRoleRef) || (has(oldSelf.databaseRoleRef) && self.databaseRoleRef
                == oldSelf.databaseRoleRef)'
              message: 'the owner of objects to come can''t be changed: delete the resource, and apply it with the other role'
              fieldPath: .databaseRoleRef
            - rule: (!has(self.currentGrantsBehavior)) || (!has(self.future))
              message: 'nothing is granted on objects to come: leave it out'
              fieldPath: .currentGrantsBehavior
            - rule: '!has(self.objectType) || !(self.objectType in [''COMPUTE POOL'', ''DATABASE'', ''EXTERNAL VOLUME'', ''FAILOVER
                GROUP'', ''INTEGRATION'', ''NETWORK POLICY'', ''REPLICATION GROUP'', ''RESOURCE MONITOR'', ''ROLE'', ''SNOWFLAKE
                INTELLIGENCE'', ''USER'', ''WAREHOUSE'']) || (has(self.accountRole) || has(self.accountRoleRef))'
              message: 'database roles own only what is in their database: name an account role'
              fieldPath: .objectType
            - rule: has(self.useRole) == has(oldSelf.useRole)
              message: 'useRole can''t be added or removed: it is part of what the object is; make another resource, and delete
                this one when it isn''t needed'
              fieldPath: .useRole
            - rule: has(self.objectType) == has(oldSelf.objectType)
              message: 'objectType can''t be added or removed: it is part of what the object is; make another resource, and
                delete this one when it isn''t needed'
              fieldPath: .objectType
            - rule: has(self.objectName) == has(oldSelf.objectName)
              message: 'objectName can''t be added or removed: it is part of what the object is; make another resource, and
                delete this one when it isn''t needed'
              fieldPath: .objectName
            - rule: has(self.objectRef) == has(oldSelf.objectRef)
              message: 'objectRef can''t be added or removed: it is part of what the object is; make another resource, and
                delete this one when it isn''t needed'
              fieldPath: .objectRef
            - rule: has(self.future) == has(oldSelf.future)
              message: 'future can''t be added or removed: it is part of what the object is; make another resource, and delete
                this one when it isn''t needed'
              fieldPath: .future
            - rule: has(self.all) == has(oldSelf.all)
              message: 'all can''t be added or removed: it is part of what the object is; make another resource, and delete
                this one when it isn''t needed'
              fieldPath: .all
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
