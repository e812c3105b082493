# Generated from the kind declarations by `make generate`. Do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: roleaccesses.snowflake.freehold.dev
spec:
  group: snowflake.freehold.dev
  scope: Namespaced
  names:
    kind: RoleAccess
    listKind: RoleAccessList
    plural: roleaccesses
    singular: roleaccess
    shortNames:
    - ra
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
    - name: ROLE
      jsonPath: .status.fullyQualifiedName
      type: string
    - name: GRANTS
      jsonPath: .status.showOutput.grants
      type: string
    - name: DRIFT
      jsonPath: .status.conditions[?(@.type=="DriftDetected")].status
      type: string
    - name: LOCKOUT
      jsonPath: .status.lockouts[0]
      type: string
      priority: 1
    - name: PROVIDER
      jsonPath: .status.providerConfig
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
        description: 'Declares the access of one role: its memberships, and its privileges by level or by name.'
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
            description: 'Declares the access of one role: its memberships, and its privileges by level or by name.'
            properties:
              providerRef:
                description: ProviderConfig that supplies the account and credentials. Defaults to the one in the annotation
                  freehold.dev/default-provider of the Namespace, or else to the one named default.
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
                    description: Namespace of the ProviderConfig, which must allow the namespace of this resource. Defaults
                      to the namespace of this resource.
                type: object
              useRole:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Role that owns and manages the object. Must be allowed by the ProviderConfig. Defaults to the
                  ProviderConfig's role. Changing it does not transfer the ownership of an existing object.
              deletionPolicy:
                enum:
                - Delete
                - Orphan
                type: string
                description: Whether the object is dropped, or the grant or attachment removed, when the resource is deleted.
                  Delete removes it and Orphan keeps it. An adopted object that holds data is dropped only if Delete is set
                  here. Defaults to the ProviderConfig's deletion.default, or else to the default of the kind. A deletion.default
                  of Orphan does not apply. The default of this kind is Delete.
              paused:
                description: If true, no statements are sent to Snowflake, including DROP. Permissions are still checked,
                  and a grant is still revoked if the owner of its object or grantee withdraws consent.
                type: boolean
                default: false
              managementPolicies:
                description: Policies for adoption, drift, observation and updates.
                properties:
                  adoptionPolicy:
                    enum:
                    - adopt
                    - fail-if-exists
                    type: string
                    description: Action to take if the object already exists and this resource has not owned one yet. adopt
                      takes ownership. fail-if-exists leaves it unchanged and reports an error. Defaults to fail-if-exists,
                      except that an existing grant is adopted if the namespace may adopt, or owns the granted role or object.
                      An adopted grant is revoked on removal.
                  driftPolicy:
                    description: Action to take if the object was changed outside Freehold. keep-lockouts reverts the change,
                      but only reports a lock-out, such as a disabled user, a removed key or a revoked role. It also keeps
                      another key or policy body, and the resource is then not Ready. correct reverts those too. detect-only
                      reports all changes and reverts none.
                    enum:
                    - keep-lockouts
                    - correct
                    - detect-only
                    type: string
                    default: keep-lockouts
                  missingPolicy:
                    enum:
                    - Stop
                    - Recreate
                    type: string
                    description: Action to take if the object no longer exists. Stop reports an error. Recreate creates a
                      new, empty object. Defaults to Stop if the object holds data or driftPolicy is detect-only, and to Recreate
                      otherwise.
                  observeOnly:
                    description: If true, the object is only observed. It is never claimed, created, altered or dropped.
                    type: boolean
                    default: false
                  createOrAlter:
                    type: boolean
                    description: If true, updates use a single CREATE OR ALTER instead of ALTER, provided that the account
                      supports it and no setting omitted from the spec would be lost. Defaults to false.
                type: object
                default:
                  driftPolicy: keep-lockouts
                  observeOnly: false
              granteeNamespace:
                maxLength: 63
                pattern: ^[a-z0-9][-a-z0-9]*$
                type: string
                description: Namespace that manages the grantee. Required if another namespace manages it and no reference
                  names that namespace. Nothing is granted while the grantee does not belong to this namespace.
              roleName:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Name of the account role in Snowflake. Case-sensitive. Once the object exists, an edit must resolve
                  to the same object.
              roleRef:
                description: Reference to an AccountRole resource. Alternative to roleName. Once the object exists, an edit
                  must resolve to the same object.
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
              databaseRole:
                maxLength: 1024
                minLength: 1
                type: string
                description: Name of a database role, as DATABASE.ROLE. Case-sensitive. Alternative to roleName. Once the
                  object exists, an edit must resolve to the same object.
              databaseRoleRef:
                description: Reference to a DatabaseRole resource. Alternative to databaseRole. Once the object exists, an
                  edit must resolve to the same object.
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
              memberOf:
                items:
                  maxLength: 1024
                  minLength: 1
                  type: string
                maxItems: 1000
                type: array
                description: Roles that are granted to this role. Case-sensitive. DATABASE.ROLE is a database role.
              members:
                description: Users and roles that this role is granted to.
                properties:
                  users:
                    items:
                      maxLength: 255
                      minLength: 1
                      pattern: ^[^\x00]+$
                      type: string
                    maxItems: 1000
                    type: array
                    description: Names of the users. Case-sensitive. A database role applies only while the user's secondary
                      roles are ALL.
                  temporaryUsers:
                    items:
                      description: A user who has an account role for a limited time.
                      properties:
                        name:
                          description: Name of the user. Case-sensitive. It must not also be in users.
                          maxLength: 255
                          minLength: 1
                          pattern: ^[^\x00]+$
                          type: string
                        until:
                          description: Time at which the user loses the role, with a time zone, such as 2027-01-08T17:00:00Z.
                          maxLength: 64
                          type: string
                      required:
                      - name
                      - until
                      type: object
                    maxItems: 1000
                    type: array
                    description: Users whose membership expires. Snowflake ends it, even while Freehold is down. Only for
                      an account role.
                  roles:
                    items:
                      maxLength: 1024
                      minLength: 1
                      type: string
                    maxItems: 1000
                    type: array
                    description: Names of the roles. Case-sensitive. DATABASE.ROLE is a database role.
                  namespace:
                    maxLength: 63
                    pattern: ^[a-z0-9][-a-z0-9]*$
                    type: string
                    description: Namespace that manages all these users and roles. Required if it is another one. For members
                      from several namespaces, use one RoleAccess for each.
                type: object
              warehouses:
                items:
                  description: Access to warehouses.
                  properties:
                    privileges:
                      items:
                        maxLength: 255
                        minLength: 1
                        pattern: ^[A-Z][A-Z0-9 ._]*$
                        type: string
                      maxItems: 100
                      minItems: 1
                      type: array
                      description: Privileges on the matching objects themselves, such as USAGE. Alternative to level.
                    except:
                      items:
                        maxLength: 1024
                        minLength: 1
                        type: string
                      maxItems: 100
                      type: array
                      description: Names or patterns that the pattern in name does not apply to. They have as many parts as
                        name. While an exact name matches nothing, the entry grants on no new name and is not ready. A copy
                        under another name is not left out.
                    name:
                      description: Name of the warehouse, in which * matches any characters. Case-sensitive.
                      maxLength: 1024
                      minLength: 1
                      type: string
                    level:
                      enum:
                      - Use
                      - Operate
                      type: string
                      description: Use gives USAGE. Operate adds OPERATE and MONITOR.
                  required:
                  - name
                  type: object
                  x-kubernetes-validations:
                  - message: exactly one of level and privileges must be set
                    rule: '(has(self.level) ? 1 : 0) + (has(self.privileges) ? 1 : 0) == 1'
                maxItems: 1000
                type: array
                description: Access to warehouses.
              databases:
                items:
                  description: Access to databases, without their schemas.
                  properties:
                    privileges:
                      items:
                        maxLength: 255
                        minLength: 1
                        pattern: ^[A-Z][A-Z0-9 ._]*$
                        type: string
                      maxItems: 100
                      minItems: 1
                      type: array
                      description: Privileges on the matching objects themselves, such as USAGE. Alternative to level.
                    except:
                      items:
                        maxLength: 1024
                        minLength: 1
                        type: string
                      maxItems: 100
                      type: array
                      description: Names or patterns that the pattern in name does not apply to. They have as many parts as
                        name. While an exact name matches nothing, the entry grants on no new name and is not ready. A copy
                        under another name is not left out.
                    name:
                      description: Name of the database, in which * matches any characters. Case-sensitive.
                      maxLength: 1024
                      minLength: 1
                      type: string
                    level:
                      enum:
                      - Read
                      - Write
                      type: string
                      description: Read gives USAGE. Write adds MONITOR and CREATE SCHEMA.
                  required:
                  - name
                  type: object
                  x-kubernetes-validations:
                  - message: exactly one of level and privileges must be set
                    rule: '(has(self.level) ? 1 : 0) + (has(self.privileges) ? 1 : 0) == 1'
                maxItems: 1000
                type: array
                description: Access to databases themselves.
              schemas:
                items:
                  description: Access to schemas.
                  properties:
                    privileges:
                      items:
                        maxLength: 255
                        minLength: 1
                        pattern: ^[A-Z][A-Z0-9 ._]*$
                        type: string
                      maxItems: 100
                      minItems: 1
                      type: array
                      description: Privileges on the matching objects themselves, such as USAGE. Alternative to level.
                    except:
                      items:
                        maxLength: 1024
                        minLength: 1
                        type: string
                      maxItems: 100
                      type: array
                      description: Names or patterns that the pattern in name does not apply to. They have as many parts as
                        name. While an exact name matches nothing, the entry grants on no new name and is not ready. A copy
                        under another name is not left out.
                    name:
                      description: Name of the schema, as DATABASE.SCHEMA, in which * matches any characters. Case-sensitive.
                      maxLength: 1024
                      minLength: 1
                      type: string
                    level:
                      enum:
                      - Read
                      - Write
                      type: string
                      description: Read gives USAGE on the schema and its database, and SELECT on present and future tables,
                        views, materialized views, and dynamic, Iceberg and external tables. Write adds INSERT, UPDATE, DELETE,
                        TRUNCATE and REFERENCES on the type TABLE, MONITOR on the schema, and the privileges to create tables,
                        dynamic tables, views, stages, file formats, sequences, functions, procedures, pipes, streams, tasks
                        and, where the edition has them, materialized views.
                    types:
                      items:
                        enum:
                        - TABLE
                        - VIEW
                        - MATERIALIZED VIEW
                        - DYNAMIC TABLE
                        - ICEBERG TABLE
                        - EXTERNAL TABLE
                        - SEMANTIC VIEW
                        type: string
                      maxItems: 7
                      minItems: 1
                      type: array
                      description: Limits the level to the objects of these types in the schema, such as TABLE and VIEW. Defaults
                        to all types except SEMANTIC VIEW. If one of those is left out, Write creates no streams, tasks or
                        procedures. It creates dynamic tables, materialized views and semantic views only if the level has
                        their type.
                    inherited:
                      type: boolean
                      description: Gives the level by a few inherited grants on the schema or database, however many objects
                        it has. Requires a level, a name of the form DATABASE.SCHEMA or DATABASE.*, and no except. The account
                        must have FEATURE_RBAC_INHERITED_GRANTS enabled, and Freehold's role needs MANAGE GRANTS. Defaults
                        to false.
                  required:
                  - name
                  type: object
                  x-kubernetes-validations:
                  - message: exactly one of level and privileges must be set
                    rule: '(has(self.level) ? 1 : 0) + (has(self.privileges) ? 1 : 0) == 1'
                maxItems: 1000
                type: array
                description: 'Access to schemas. A pattern also applies to later schemas: DATABASE.* at once, and any other
                  from the next resync on. For the schemas that other roles create, Freehold''s role needs MANAGE GRANTS.'
              objects:
                items:
                  description: Access to other objects. It does not include USAGE on their database or schema.
                  properties:
                    privileges:
                      items:
                        maxLength: 255
                        minLength: 1
                        pattern: ^[A-Z][A-Z0-9 ._]*$
                        type: string
                      maxItems: 100
                      minItems: 1
                      type: array
                      description: Privileges on the matching objects themselves, such as USAGE. Alternative to level.
                    except:
                      items:
                        maxLength: 1024
                        minLength: 1
                        type: string
                      maxItems: 100
                      type: array
                      description: Names or patterns that the pattern in name does not apply to. They have as many parts as
                        name. While an exact name matches nothing, the entry grants on no new name and is not ready. A copy
                        under another name is not left out.
                    type:
                      description: Type of the objects as in GRANT, such as TABLE. An unknown type gets a warning, and needs
                        an exact name.
                      maxLength: 64
                      pattern: ^[A-Z][A-Z0-9]*( [A-Z][A-Z0-9]*)*$
                      type: string
                    name:
                      description: 'Name of the object. Case-sensitive. For a function or procedure, add the argument types:
                        DB.S.F(NUMBER). In DATABASE.SCHEMA.NAME, * matches any characters, and a last part of * selects future
                        objects.'
                      maxLength: 1024
                      minLength: 1
                      type: string
                    level:
                      enum:
                      - Read
                      - Write
                      type: string
                      description: For tables and views, the privileges that the same level on a schema gives on them. Only
                        on the type TABLE does Write give more than SELECT.
                  required:
                  - type
                  - name
                  type: object
                  x-kubernetes-validations:
                  - message: exactly one of level and privileges must be set
                    rule: '(has(self.level) ? 1 : 0) + (has(self.privileges) ? 1 : 0) == 1'
                maxItems: 1000
                type: array
                description: Access to objects of all other types.
              applicationRoles:
                items:
                  description: A role of an application.
                  properties:
                    application:
                      description: Name of the application, such as SNOWFLAKE. Case-sensitive.
                      maxLength: 255
                      minLength: 1
                      pattern: ^[^\x00]+$
                      type: string
                    roleName:
                      description: Name of the role in the application, such as EVENTS_VIEWER. Case-sensitive.
                      maxLength: 255
                      minLength: 1
                      pattern: ^[^\x00]+$
                      type: string
                  required:
                  - application
                  - roleName
                  type: object
                maxItems: 1000
                type: array
                description: Application roles that are granted to this role, which must be an account role.
              serviceRoles:
                items:
                  description: A role of a service.
                  properties:
                    service:
                      description: Name of the service, as DATABASE.SCHEMA.NAME. Case-sensitive.
                      maxLength: 1024
                      minLength: 1
                      type: string
                    roleName:
                      description: Name of the role in uppercase, such as ALL_ENDPOINTS_USAGE.
                      maxLength: 255
                      minLength: 1
                      pattern: ^[^\x00]+$
                      type: string
                  required:
                  - service
                  - roleName
                  type: object
                maxItems: 1000
                type: array
                description: Service roles that are granted to this role.
              instanceRoles:
                items:
                  description: A role of an instance of a class, such as a budget.
                  properties:
                    className:
                      description: Class of the instance.
                      enum:
                      - SNOWFLAKE.CORE.BUDGET
                      - SNOWFLAKE.ML.ANOMALY_DETECTION
                      - SNOWFLAKE.ML.CLASSIFICATION
                      - SNOWFLAKE.ML.FORECAST
                      - SNOWFLAKE.DATA_PRIVACY.CLASSIFICATION_PROFILE
                      - SNOWFLAKE.DATA_PRIVACY.CUSTOM_CLASSIFIER
                      type: string
                    instance:
                      description: Name of the instance, as DATABASE.SCHEMA.NAME. Case-sensitive.
                      maxLength: 1024
                      minLength: 1
                      type: string
                    roleName:
                      description: Name of the role in uppercase, such as VIEWER.
                      maxLength: 255
                      minLength: 1
                      pattern: ^[^\x00]+$
                      type: string
                  required:
                  - className
                  - instance
                  - roleName
                  type: object
                maxItems: 1000
                type: array
                description: Roles of budgets and other instances of classes that are granted to this role.
              futureOwnership:
                items:
                  description: The future objects in a database or schema that a role owns, whichever role creates them.
                  properties:
                    inDatabase:
                      maxLength: 255
                      minLength: 1
                      pattern: ^[^\x00]+$
                      type: string
                      description: Name of the database. Case-sensitive. It has no effect in a managed access schema, or in
                        a schema with future grants on the same type that no resource declares.
                    inSchema:
                      maxLength: 1024
                      minLength: 1
                      type: string
                      description: Name of the schema, as DATABASE.SCHEMA. Case-sensitive. Alternative to inDatabase.
                    types:
                      description: Types of the objects, such as TABLE.
                      items:
                        enum:
                        - AGENT
                        - ALERT
                        - CONTACT
                        - CORTEX SEARCH SERVICE
                        - DATA METRIC FUNCTION
                        - DBT PROJECT
                        - DYNAMIC TABLE
                        - EVENT TABLE
                        - EXTERNAL TABLE
                        - FILE FORMAT
                        - FUNCTION
                        - GIT REPOSITORY
                        - HYBRID TABLE
                        - ICEBERG TABLE
                        - IMAGE REPOSITORY
                        - INTERACTIVE TABLE
                        - MATERIALIZED VIEW
                        - MCP SERVER
                        - MODEL
                        - NETWORK RULE
                        - ONLINE FEATURE TABLE
                        - PIPE
                        - PROCEDURE
                        - SCHEMA
                        - SECRET
                        - SEMANTIC VIEW
                        - SEQUENCE
                        - STAGE
                        - STREAM
                        - TABLE
                        - TASK
                        - TYPE
                        - VIEW
                        - WORKSPACE
                        type: string
                      maxItems: 50
                      minItems: 1
                      type: array
                  required:
                  - types
                  type: object
                  x-kubernetes-validations:
                  - message: exactly one of inDatabase and inSchema must be set
                    rule: '(has(self.inDatabase) ? 1 : 0) + (has(self.inSchema) ? 1 : 0) == 1'
                maxItems: 1000
                type: array
                description: Objects that the role owns from their creation. Only one role can own a type in a container.
                  Existing objects keep their owner, also when the entry is removed.
              undeclared:
                description: 'For a role that no AccountRole or DatabaseRole manages, such as SYSADMIN: whether the UndeclaredGrants
                  condition lists its privileges and members that no resource declares. They are never revoked.'
                properties:
                  privileges:
                    enum:
                    - Ignore
                    - Report
                    type: string
                    description: Action to take on the privileges and roles that are granted to the role. Defaults to Report
                      if this resource grants it any, and otherwise to Ignore.
                  members:
                    enum:
                    - Ignore
                    - Report
                    type: string
                    description: Action to take on the users and roles that have the role. Defaults to Report if this resource
                      has members, and otherwise to Ignore.
                type: object
            type: object
            x-kubernetes-validations:
            - rule: '(has(self.roleName) ? 1 : 0) + (has(self.roleRef) ? 1 : 0) + (has(self.databaseRole) ? 1 : 0) + (has(self.databaseRoleRef)
                ? 1 : 0) == 1'
              message: exactly one of roleName, roleRef, databaseRole and databaseRoleRef must be set
            - rule: (!has(self.undeclared)) || (has(self.roleName) || has(self.databaseRole))
              message: undeclared requires roleName or databaseRole; set it on the referenced role instead
              fieldPath: .undeclared
          status:
            description: Most recently observed state of the object.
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
                description: First 20 lock-outs that were made outside Freehold and are not reverted, each as a field or a
                  short phrase. The DriftDetected condition has the details.
              fullyQualifiedName:
                type: string
                description: Fully qualified name of the object, as used in SQL.
              providerConfig:
                type: string
                description: Name of the ProviderConfig in use.
              account:
                type: string
                description: Account that contains the object, as ORGANIZATION.ACCOUNT.
              lastAppliedSpecHash:
                type: string
                description: Hash of the field values that were last applied.
              trackedParameters:
                type: object
                description: Fields that were sent to Snowflake and are reset when they are removed from the spec. Each maps
                  to a short hash of its last applied value, which distinguishes drift from a spec change. The hash is empty
                  until that value has been observed.
                x-kubernetes-map-type: atomic
                additionalProperties:
                  type: string
              showOutput:
                type: object
                description: Known, stable columns of the object's row in the SHOW output.
                x-kubernetes-map-type: atomic
                additionalProperties:
                  type: string
              parameters:
                type: object
                description: Effective values of fields that the spec does not set, as of the last full observation.
                x-kubernetes-map-type: atomic
                additionalProperties:
                  type: string
              previousKeyExpiresAt:
                format: date-time
                type: string
                description: Time at which the previous public key of a User is removed. Unset if no previous key is kept.
              unobservableFields:
                items:
                  type: string
                type: array
                description: Fields of the spec that Snowflake did not return in a recognized form, as of the last full observation.
                  Drift in them is not detected.
              unknownProperties:
                items:
                  type: string
                type: array
                description: Properties that have a value in Snowflake and that no field manages, as of the last full observation.
                  A statement that could reset them needs a confirmation.
              outputs:
                type: object
                description: Values that Snowflake generated for the object and that other systems need, such as the identity
                  that a cloud provider must trust.
                x-kubernetes-map-type: atomic
                additionalProperties:
                  type: string
              fromOtherNamespaces:
                items:
                  type: string
                type: array
                description: First 20 grants, attachments and objects that other namespaces have put on the object, as of
                  the last resync.
              inputs:
                description: Inputs of a successful reconcile. They are updated with other status fields, or once after a
                  restart.
                properties:
                  hash:
                    description: Hash of the resource, its claims, its dependencies, its row in the SHOW output and the Freehold
                      release.
                    type: string
                  dependencies:
                    description: Kubernetes objects that the reconcile read, as kind/namespace/name or kind/name.
                    items:
                      type: string
                    type: array
                  listings:
                    type: object
                    description: Hashes of a table's columns and keys. A change to one of them triggers a full observation.
                    x-kubernetes-map-type: atomic
                    additionalProperties:
                      type: string
                required:
                - hash
                - dependencies
                type: object
              warehouseInputs:
                type: string
                description: Hash of the inputs of the last reconcile that needed a warehouse. While they are unchanged, its
                  queries are repeated only at each deepResyncInterval.
            type: object
            default:
              observedGeneration: -1
