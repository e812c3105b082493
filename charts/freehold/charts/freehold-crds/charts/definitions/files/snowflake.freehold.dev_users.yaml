# Generated from the kind declarations by `make generate`; never edited by hand.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: users.snowflake.freehold.dev
spec:
  group: snowflake.freehold.dev
  scope: Namespaced
  names:
    kind: User
    listKind: UserList
    plural: users
    singular: user
    shortNames:
    - usr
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
      jsonPath: .spec.name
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
        description: 'A user: a person or a program that logs in. What it may do comes with roles (AccountRoleAssignment).'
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
            description: 'A user: a person or a program that logs in. What it may do comes with roles (AccountRoleAssignment).'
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
              name:
                description: 'The user''s name as it is stored: case kept, never folded, one part whatever dots it has. Can''t
                  be changed.'
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'name can''t be changed: it is part of what the object is; make another resource, and delete this
                    one when it isn''t needed'
              password:
                description: Where the password is. It is set again when the Secret's value changes, or when the user has
                  none.
                properties:
                  name:
                    description: Name of the Secret.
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
              loginName:
                maxLength: 255
                minLength: 1
                type: string
                description: What the user logs in with, by default its name. Case doesn't matter; no two users have the same.
              displayName:
                maxLength: 255
                type: string
                description: Name that is shown to people. Removed, it is empty.
              firstName:
                maxLength: 255
                type: string
                description: First name of a person.
              middleName:
                maxLength: 255
                type: string
                description: Middle name of a person.
              lastName:
                maxLength: 255
                type: string
                description: Last name of a person.
              email:
                maxLength: 255
                type: string
                description: Address for notifications, once the user has verified it.
              mustChangePassword:
                type: boolean
                description: 'Whether the password has to be changed at the next log-in. Sent when the manifest changes: Snowflake
                  takes it back by itself once that is done.'
              disabled:
                type: boolean
                description: Whether the user can't log in. Setting it ends sessions and running queries.
              daysToExpiry:
                maximum: 365000
                minimum: 0
                type: integer
                description: Days until the user expires, counted from when the manifest says so first or anew. 0 means never.
                format: int64
              minsToUnlock:
                maximum: 525600000
                minimum: 0
                type: integer
                description: Minutes until a lock ends, counted likewise.
                format: int64
              defaultWarehouse:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Warehouse of a new session. Snowflake doesn't check it, and it grants nothing.
              defaultWarehouseRef:
                description: Warehouse to use, in place of its name. It isn't waited for.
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
              defaultNamespace:
                maxLength: 1024
                minLength: 1
                type: string
                description: Database of a new session, or DATABASE.SCHEMA. Snowflake doesn't check it, and it grants nothing.
              defaultRole:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: 'Role of a new session. Snowflake doesn''t check it: an AccountRoleAssignment gives the user
                  the role.'
              defaultRoleRef:
                description: AccountRole to use, in place of its name. It isn't waited for.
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
              defaultSecondaryRoles:
                enum:
                - ALL
                - NONE
                type: string
                description: Whether all other roles of the user are active, too, in a new session.
              minsToBypassMFA:
                maximum: 1440
                minimum: 0
                type: integer
                description: Minutes for which no second factor is asked for, counted from when the manifest says so first
                  or anew.
                format: int64
              disableMFA:
                type: boolean
                description: Take the second factor from a person, who enrols anew. Sent when the manifest changes; Snowflake
                  doesn't tell what it is.
              rsaPublicKey:
                description: Where the public key for key-pair authentication is.
                properties:
                  name:
                    description: Name of the Secret.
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
              rsaPublicKeyValue:
                maxLength: 16384
                type: string
                description: The public key itself, in PEM form or its body alone. It is no secret.
              rsaPublicKey2:
                description: Where the second public key is, which serves beside the first one while keys are rotated.
                properties:
                  name:
                    description: Name of the Secret.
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
              rsaPublicKey2Value:
                maxLength: 16384
                type: string
                description: The second public key itself.
              type:
                enum:
                - PERSON
                - SERVICE
                - LEGACY_SERVICE
                type: string
                description: What the user is; by default a PERSON. A program is a SERVICE, which has no password.
              workloadIdentity:
                description: Workload that logs in as this user without a secret; of a SERVICE or LEGACY_SERVICE.
                properties:
                  type:
                    description: Who attests the workload.
                    enum:
                    - AWS
                    - AZURE
                    - GCP
                    - OIDC
                    type: string
                  arn:
                    maxLength: 1024
                    minLength: 1
                    type: string
                    description: 'AWS: ARN of the user or role.'
                  issuer:
                    maxLength: 1024
                    pattern: ^https://
                    type: string
                    description: 'AZURE and OIDC: URL of the issuer; AWS: the same where it isn''t AWS itself.'
                  subject:
                    maxLength: 1024
                    minLength: 1
                    type: string
                    description: 'AZURE, GCP and OIDC: the workload''s id, for example system:serviceaccount:NAMESPACE:NAME.'
                  oidcAudienceList:
                    items:
                      maxLength: 1024
                      minLength: 1
                      type: string
                    maxItems: 100
                    type: array
                    description: 'OIDC: audiences that its tokens may have; by default snowflakecomputing.com.'
                required:
                - type
                type: object
                x-kubernetes-validations:
                - fieldPath: .arn
                  message: type AWS needs arn
                  rule: '!(self.type in [''AWS'']) || has(self.arn)'
                - fieldPath: .issuer
                  message: type AZURE and OIDC needs issuer
                  rule: '!(self.type in [''AZURE'', ''OIDC'']) || has(self.issuer)'
                - fieldPath: .subject
                  message: type AZURE and OIDC and GCP needs subject
                  rule: '!(self.type in [''AZURE'', ''OIDC'', ''GCP'']) || has(self.subject)'
                - fieldPath: .arn
                  message: arn goes with type AWS
                  rule: self.type in ['AWS'] || !has(self.arn)
                - fieldPath: .issuer
                  message: issuer goes with type AWS or AZURE or OIDC
                  rule: self.type in ['AWS', 'AZURE', 'OIDC'] || !has(self.issuer)
                - fieldPath: .subject
                  message: subject goes with type AZURE or OIDC or GCP
                  rule: self.type in ['AZURE', 'OIDC', 'GCP'] || !has(self.subject)
                - fieldPath: .oidcAudienceList
                  message: oidcAudienceList goes with type OIDC
                  rule: self.type in ['OIDC'] || !has(self.oidcAudienceList)
              comment:
                maxLength: 1000000
                type: string
                description: A note for people.
              networkPolicy:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Network policy of the user alone, in place of the account's.
              networkPolicyRef:
                description: NetworkPolicy to use, in place of its name.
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
              parameters:
                type: object
                description: 'Parameters by name, for example STATEMENT_TIMEOUT_IN_SECONDS: "600". All others are left alone.'
                maxProperties: 59
                additionalProperties:
                  type: string
              tags:
                type: object
                description: 'Not supported: declare a TagAssociation for each tag value, so that each has one owner. Tag
                  values by tag name.'
                additionalProperties:
                  type: string
            required:
            - name
            type: object
            x-kubernetes-validations:
            - rule: (!has(self.password) && !has(self.mustChangePassword) && !has(self.firstName) && !has(self.middleName)
                && !has(self.lastName) && !has(self.minsToBypassMFA) && !has(self.disableMFA)) || (!(has(self.type) && self.type
                == 'SERVICE'))
              message: users of type SERVICE have none of password, mustChangePassword, firstName, middleName, lastName, minsToBypassMFA,
                disableMFA
            - rule: (!has(self.firstName) && !has(self.middleName) && !has(self.lastName) && !has(self.minsToBypassMFA) &&
                !has(self.disableMFA)) || (!(has(self.type) && self.type == 'LEGACY_SERVICE'))
              message: users of type LEGACY_SERVICE have none of firstName, middleName, lastName, minsToBypassMFA, disableMFA
            - rule: (!has(self.workloadIdentity)) || (has(self.type) && self.type in ['SERVICE', 'LEGACY_SERVICE'])
              message: workloadIdentity needs type SERVICE or LEGACY_SERVICE
              fieldPath: .workloadIdentity
            - rule: (!has(self.mustChangePassword)) || (!self.mustChangePassword || has(self.password))
              message: 'mustChangePassword true needs a password: name the Secret that holds the first one'
              fieldPath: .mustChangePassword
            - rule: '(has(self.rsaPublicKey) ? 1 : 0) + (has(self.rsaPublicKeyValue) ? 1 : 0) <= 1'
              message: set at most one of rsaPublicKey and rsaPublicKeyValue
            - rule: '(has(self.rsaPublicKey2) ? 1 : 0) + (has(self.rsaPublicKey2Value) ? 1 : 0) <= 1'
              message: set at most one of rsaPublicKey2 and rsaPublicKey2Value
            - rule: '(has(self.defaultRole) ? 1 : 0) + (has(self.defaultRoleRef) ? 1 : 0) <= 1'
              message: set at most one of defaultRole and defaultRoleRef
            - rule: '(has(self.defaultWarehouse) ? 1 : 0) + (has(self.defaultWarehouseRef) ? 1 : 0) <= 1'
              message: set at most one of defaultWarehouse and defaultWarehouseRef
            - rule: '(has(self.networkPolicy) ? 1 : 0) + (has(self.networkPolicyRef) ? 1 : 0) <= 1'
              message: set at most one of networkPolicy and networkPolicyRef
            - rule: '!has(self.parameters) || !(''NETWORK_POLICY'' in self.parameters)'
              message: the network policy of a user is set by networkPolicy, not among the parameters
              fieldPath: .parameters
            - rule: '!has(self.parameters) || self.parameters.all(key, key in [''ABORT_DETACHED_QUERY'', ''AUTOCOMMIT'', ''BINARY_INPUT_FORMAT'',
                ''BINARY_OUTPUT_FORMAT'', ''CLIENT_MEMORY_LIMIT'', ''CLIENT_METADATA_REQUEST_USE_CONNECTION_CTX'', ''CLIENT_PREFETCH_THREADS'',
                ''CLIENT_RESULT_CHUNK_SIZE'', ''CLIENT_RESULT_COLUMN_CASE_INSENSITIVE'', ''CLIENT_SESSION_KEEP_ALIVE'', ''CLIENT_SESSION_KEEP_ALIVE_HEARTBEAT_FREQUENCY'',
                ''CLIENT_TIMESTAMP_TYPE_MAPPING'', ''DATE_INPUT_FORMAT'', ''DATE_OUTPUT_FORMAT'', ''ENABLE_UNLOAD_PHYSICAL_TYPE_OPTIMIZATION'',
                ''ENABLE_UNREDACTED_QUERY_SYNTAX_ERROR'', ''ENABLE_UNREDACTED_SECURE_OBJECT_ERROR'', ''ERROR_ON_NONDETERMINISTIC_MERGE'',
                ''ERROR_ON_NONDETERMINISTIC_UPDATE'', ''GEOGRAPHY_OUTPUT_FORMAT'', ''GEOMETRY_OUTPUT_FORMAT'', ''JDBC_TREAT_DECIMAL_AS_INT'',
                ''JDBC_TREAT_TIMESTAMP_NTZ_AS_UTC'', ''JDBC_USE_SESSION_TIMEZONE'', ''JSON_INDENT'', ''LOCK_TIMEOUT'', ''LOG_EVENT_LEVEL'',
                ''LOG_LEVEL'', ''MULTI_STATEMENT_COUNT'', ''NOORDER_SEQUENCE_AS_DEFAULT'', ''ODBC_TREAT_DECIMAL_AS_INT'',
                ''PREVENT_UNLOAD_TO_INTERNAL_STAGES'', ''QUERY_TAG'', ''QUOTED_IDENTIFIERS_IGNORE_CASE'', ''ROWS_PER_RESULTSET'',
                ''S3_STAGE_VPCE_DNS_NAME'', ''SEARCH_PATH'', ''SIMULATED_DATA_SHARING_CONSUMER'', ''STATEMENT_QUEUED_TIMEOUT_IN_SECONDS'',
                ''STATEMENT_TIMEOUT_IN_SECONDS'', ''STRICT_JSON_OUTPUT'', ''TIMESTAMP_DAY_IS_ALWAYS_24H'', ''TIMESTAMP_INPUT_FORMAT'',
                ''TIMESTAMP_LTZ_OUTPUT_FORMAT'', ''TIMESTAMP_NTZ_OUTPUT_FORMAT'', ''TIMESTAMP_OUTPUT_FORMAT'', ''TIMESTAMP_TYPE_MAPPING'',
                ''TIMESTAMP_TZ_OUTPUT_FORMAT'', ''TIMEZONE'', ''TIME_INPUT_FORMAT'', ''TIME_OUTPUT_FORMAT'', ''TRACE_LEVEL'',
                ''TRANSACTION_ABORT_ON_ERROR'', ''TRANSACTION_DEFAULT_ISOLATION_LEVEL'', ''TWO_DIGIT_CENTURY_START'', ''UNSUPPORTED_DDL_ACTION'',
                ''USE_CACHED_RESULT'', ''WEEK_OF_YEAR_POLICY'', ''WEEK_START''])'
              message: parameters holds what is no parameter that can be set here; names are in upper case
              fieldPath: .parameters
            - rule: has(self.useRole) == has(oldSelf.useRole)
              message: 'useRole can''t be added or removed: it is part of what the object is; make another resource, and delete
                this one when it isn''t needed'
              fieldPath: .useRole
            - rule: '!has(self.tags)'
              message: 'NotSupported: declare a TagAssociation for each tag value, so that each has one owner'
              fieldPath: .tags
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
