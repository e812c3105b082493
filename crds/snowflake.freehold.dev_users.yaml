# Generated from the kind declarations by `make generate`. Do not edit.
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
    - name: LOCKOUT
      jsonPath: .status.lockouts[0]
      type: string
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
        description: 'A Snowflake user: a person or service that logs in. Use AccountRoleAssignment resources to grant it
          roles.'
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
            description: 'A Snowflake user: a person or service that logs in. Use AccountRoleAssignment resources to grant
              it roles.'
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
                  of Orphan does not apply. The default of this kind is Orphan.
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
                  assumeApplied:
                    description: If true, values that Snowflake does not return, such as secrets, are not sent when the object
                      is adopted. They are sent when they change.
                    type: boolean
                    default: false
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
                  assumeApplied: false
                  driftPolicy: keep-lockouts
                  observeOnly: false
              access:
                items:
                  description: Allows other namespaces to do something with an object.
                  properties:
                    namespaces:
                      items:
                        maxLength: 63
                        pattern: ^[a-z0-9*][-a-z0-9*]*$
                        type: string
                      maxItems: 100
                      minItems: 1
                      type: array
                      description: Names of the namespaces. In a name, * matches any characters.
                    namespaceSelector:
                      description: Selects additional namespaces by their labels.
                      properties:
                        matchLabels:
                          maxProperties: 10
                          type: object
                          description: Labels that must match exactly.
                          additionalProperties:
                            maxLength: 63
                            type: string
                        matchExpressions:
                          items:
                            description: A label selector requirement.
                            properties:
                              key:
                                description: Label key that the requirement applies to.
                                maxLength: 317
                                type: string
                              operator:
                                description: Relationship of the key to the values.
                                enum:
                                - In
                                - NotIn
                                - Exists
                                - DoesNotExist
                                type: string
                              values:
                                items:
                                  maxLength: 63
                                  type: string
                                maxItems: 100
                                type: array
                                description: Values for the In and NotIn operators.
                            required:
                            - key
                            - operator
                            type: object
                          maxItems: 10
                          type: array
                          description: Label requirements. All of them must be met.
                      type: object
                    verbs:
                      description: Allowed actions. createIn creates objects in a database or schema. grantOn grants privileges
                        on the object, or grants the role. grantTo makes it a grantee. attachTo adds a policy, tag, key or
                        child task to it. use names it in another object. observe reads it with an observe-only resource.
                      items:
                        enum:
                        - createIn
                        - grantOn
                        - grantTo
                        - attachTo
                        - use
                        - observe
                        type: string
                      maxItems: 6
                      minItems: 1
                      type: array
                  required:
                  - verbs
                  type: object
                  x-kubernetes-validations:
                  - message: namespaces or namespaceSelector must be set
                    rule: has(self.namespaces) || has(self.namespaceSelector)
                maxItems: 20
                type: array
                description: Allows other namespaces to use this object, and the objects in it that set no access of their
                  own. If unset, the access of its schema or database applies. If none of them sets it, other namespaces are
                  denied.
              previousName:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Name that the object has now, if name was changed. The object is renamed, and its contents and
                  grants follow. Case-sensitive. It has no effect after the rename.
              name:
                description: Name of the user in Snowflake. Case-sensitive. Dots are treated as part of the name. To rename
                  the object, change this field and set previousName to the old name.
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
              password:
                description: Secret key that contains the password. The password is set again when the value changes or the
                  user has no password. Snowflake rejects a password that the user has had recently.
                properties:
                  name:
                    description: Name of the Secret.
                    maxLength: 253
                    minLength: 1
                    type: string
                  key:
                    description: Key in the Secret's data.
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
                description: Name used to log in. Case-insensitive and unique among users. Defaults to the user's name.
              displayName:
                maxLength: 255
                type: string
                description: Display name of the user. Removing the field clears it.
              firstName:
                maxLength: 255
                type: string
                description: First name of the user.
              middleName:
                maxLength: 255
                type: string
                description: Middle name of the user.
              lastName:
                maxLength: 255
                type: string
                description: Last name of the user.
              email:
                maxLength: 255
                type: string
                description: Email address. Notifications are sent to it once the user has verified it.
              mustChangePassword:
                type: boolean
                description: Requires a password change at the next login. Applied only when this field changes, because Snowflake
                  clears the flag after the password is changed.
              disabled:
                type: boolean
                description: Prevents the user from logging in. Disabling a user aborts their sessions and running queries.
              daysToExpiry:
                maximum: 365000
                minimum: 0
                type: integer
                description: Days until the user expires, counted from when this field is set or changed. 0 means never.
                format: int64
              minsToUnlock:
                maximum: 525600000
                minimum: 0
                type: integer
                description: Minutes until a temporary lock on the user ends, counted from when this field is set or changed.
                format: int64
              defaultWarehouse:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Default warehouse for new sessions. Snowflake does not validate it, and it grants no privileges.
              defaultWarehouseRef:
                description: Reference to a Warehouse resource, which does not have to be ready. Alternative to defaultWarehouse.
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
              defaultNamespace:
                maxLength: 1024
                minLength: 1
                type: string
                description: Default namespace for new sessions, as DATABASE or DATABASE.SCHEMA. Snowflake does not validate
                  it, and it grants no privileges.
              defaultRole:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Default role for new sessions. Snowflake does not validate it. Grant the role with an AccountRoleAssignment.
              defaultRoleRef:
                description: Reference to an AccountRole resource, which does not have to be ready. Alternative to defaultRole.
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
              defaultSecondaryRoles:
                enum:
                - ALL
                - NONE
                type: string
                description: 'Secondary roles that are active in new sessions: ALL of the user''s other roles, or NONE.'
              minsToBypassMFA:
                maximum: 1440
                minimum: 0
                type: integer
                description: Minutes during which multi-factor authentication is bypassed, counted from when this field is
                  set or changed.
                format: int64
              disableMFA:
                type: boolean
                description: Cancels the user's multi-factor authentication enrollment, so that they must enroll again. Applied
                  only when this field changes, because Snowflake does not report it.
              rsaPublicKey:
                description: Secret key that contains the public key for key-pair authentication. To paste the key, use rsaPublicKeyValue.
                properties:
                  name:
                    description: Name of the Secret.
                    maxLength: 253
                    minLength: 1
                    type: string
                  key:
                    description: Key in the Secret's data.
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
                description: Public key in PEM form or as a bare base64 body. Alternative to rsaPublicKey. A public key is
                  not confidential.
              rsaPublicKey2:
                description: Secret key that contains a second public key, which is valid alongside the first during key rotation.
                properties:
                  name:
                    description: Name of the Secret.
                    maxLength: 253
                    minLength: 1
                    type: string
                  key:
                    description: Key in the Secret's data.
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
                description: Second public key in PEM form or as a bare base64 body. Alternative to rsaPublicKey2.
              rsaPublicKeyGracePeriod:
                maxLength: 7
                pattern: ^[0-9]+(s|m|h)$
                type: string
                description: 'Time for which the previous public key stays valid after rsaPublicKey or rsaPublicKeyValue changes,
                  such as 1h. Freehold then manages the second key: it holds the previous key during this time, and is removed
                  afterward. By default, the previous key stops working at once, also if a rotation by hand has left it as
                  the second key.'
              type:
                enum:
                - PERSON
                - SERVICE
                - SERVICE_AGENT
                - LEGACY_SERVICE
                type: string
                description: Type of the user. Defaults to PERSON. Use SERVICE for applications, and SERVICE_AGENT for AI
                  agents. Neither has a password. A service user reports the credentials that no resource declares.
              workloadIdentity:
                description: Workload that can log in as this user without a secret. Requires a service type.
                properties:
                  type:
                    description: Identity provider that attests the workload.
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
                    description: ARN of the IAM user or role. For type AWS only.
                  issuer:
                    maxLength: 1024
                    pattern: ^https://
                    type: string
                    description: URL of the issuer. Required for AZURE and OIDC. For AWS, set it only if the issuer is not
                      AWS itself.
                  subject:
                    maxLength: 1024
                    minLength: 1
                    type: string
                    description: Identifier of the workload, such as system:serviceaccount:NAMESPACE:NAME. Required for AZURE,
                      GCP and OIDC.
                  oidcAudienceList:
                    items:
                      maxLength: 1024
                      minLength: 1
                      type: string
                    maxItems: 10
                    type: array
                    description: Accepted token audiences. For type OIDC only. Defaults to snowflakecomputing.com.
                required:
                - type
                type: object
                x-kubernetes-validations:
                - fieldPath: .arn
                  message: arn is required for type AWS
                  rule: '!(self.type in [''AWS'']) || has(self.arn)'
                - fieldPath: .issuer
                  message: issuer is required for type AZURE or OIDC
                  rule: '!(self.type in [''AZURE'', ''OIDC'']) || has(self.issuer)'
                - fieldPath: .subject
                  message: subject is required for type AZURE or OIDC or GCP
                  rule: '!(self.type in [''AZURE'', ''OIDC'', ''GCP'']) || has(self.subject)'
                - fieldPath: .arn
                  message: arn requires type AWS
                  rule: self.type in ['AWS'] || !has(self.arn)
                - fieldPath: .issuer
                  message: issuer requires type AWS or AZURE or OIDC
                  rule: self.type in ['AWS', 'AZURE', 'OIDC'] || !has(self.issuer)
                - fieldPath: .subject
                  message: subject requires type AZURE or OIDC or GCP
                  rule: self.type in ['AZURE', 'OIDC', 'GCP'] || !has(self.subject)
                - fieldPath: .oidcAudienceList
                  message: oidcAudienceList requires type OIDC
                  rule: self.type in ['OIDC'] || !has(self.oidcAudienceList)
              externalCredentials:
                description: Credentials that others manage, such as keys that Vault rotates. Freehold neither changes them
                  nor reports them as undeclared. One that is moved here from another field stays in place.
                properties:
                  password:
                    type: boolean
                    description: Others manage the password.
                  rsaPublicKey:
                    type: boolean
                    description: Others manage the key in RSA_PUBLIC_KEY.
                  rsaPublicKey2:
                    type: boolean
                    description: Others manage the key in RSA_PUBLIC_KEY_2.
                  keyPairs:
                    items:
                      maxLength: 255
                      minLength: 1
                      pattern: ^[^\x00]+$
                      type: string
                    maxItems: 100
                    type: array
                    description: Names of key pairs in Snowflake. Case-sensitive. A name also covers the previous keys of
                      its rotations.
                  tokens:
                    items:
                      maxLength: 255
                      minLength: 1
                      pattern: ^[^\x00]+$
                      type: string
                    maxItems: 100
                    type: array
                    description: Names of programmatic access tokens in Snowflake. Case-sensitive. A name also covers its
                      previous values.
                  workloadIdentities:
                    items:
                      maxLength: 255
                      minLength: 1
                      pattern: ^[^\x00]+$
                      type: string
                    maxItems: 100
                    type: array
                    description: Names of workload identities in Snowflake. Case-sensitive. DEFAULT is the property WORKLOAD_IDENTITY.
                type: object
              comment:
                maxLength: 1000000
                type: string
                description: Comment on the user.
              networkPolicy:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Network policy of the user. Overrides the account's network policy.
              networkPolicyRef:
                description: Reference to a NetworkPolicy resource. Alternative to networkPolicy.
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
              parameters:
                type: object
                description: 'Parameters of the user by name, such as STATEMENT_TIMEOUT_IN_SECONDS: "600". Unlisted parameters
                  are not managed.'
                maxProperties: 60
                additionalProperties:
                  maxLength: 4096
                  type: string
            required:
            - name
            type: object
            x-kubernetes-validations:
            - rule: (!has(self.password) && !has(self.mustChangePassword) && !has(self.firstName) && !has(self.middleName)
                && !has(self.lastName) && !has(self.minsToBypassMFA) && !has(self.disableMFA)) || (!(has(self.type) && self.type
                == 'SERVICE'))
              message: type SERVICE does not support password, mustChangePassword, firstName, middleName, lastName, minsToBypassMFA,
                disableMFA
            - rule: (!has(self.password) && !has(self.mustChangePassword) && !has(self.firstName) && !has(self.middleName)
                && !has(self.lastName) && !has(self.minsToBypassMFA) && !has(self.disableMFA)) || (!(has(self.type) && self.type
                == 'SERVICE_AGENT'))
              message: type SERVICE_AGENT does not support password, mustChangePassword, firstName, middleName, lastName,
                minsToBypassMFA, disableMFA
            - rule: (!has(self.firstName) && !has(self.middleName) && !has(self.lastName) && !has(self.minsToBypassMFA) &&
                !has(self.disableMFA)) || (!(has(self.type) && self.type == 'LEGACY_SERVICE'))
              message: type LEGACY_SERVICE does not support firstName, middleName, lastName, minsToBypassMFA, disableMFA
            - rule: (!has(self.workloadIdentity)) || (has(self.type) && self.type in ['SERVICE', 'SERVICE_AGENT', 'LEGACY_SERVICE'])
              message: workloadIdentity requires type SERVICE, SERVICE_AGENT or LEGACY_SERVICE
              fieldPath: .workloadIdentity
            - rule: (!has(self.mustChangePassword)) || (!self.mustChangePassword || has(self.password))
              message: mustChangePassword requires password; refer to a Secret with the initial password
              fieldPath: .mustChangePassword
            - rule: '(has(self.rsaPublicKey) ? 1 : 0) + (has(self.rsaPublicKeyValue) ? 1 : 0) <= 1'
              message: at most one of rsaPublicKey and rsaPublicKeyValue may be set
            - rule: '(has(self.rsaPublicKey2) ? 1 : 0) + (has(self.rsaPublicKey2Value) ? 1 : 0) + (has(self.rsaPublicKeyGracePeriod)
                ? 1 : 0) <= 1'
              message: at most one of rsaPublicKey2, rsaPublicKey2Value and rsaPublicKeyGracePeriod may be set
            - rule: (!has(self.password)) || (!(has(self.externalCredentials) && has(self.externalCredentials.password) &&
                self.externalCredentials.password))
              message: externalCredentials.password is true, so password must not be set; remove one of them
              fieldPath: .password
            - rule: (!has(self.rsaPublicKey) && !has(self.rsaPublicKeyValue)) || (!(has(self.externalCredentials) && has(self.externalCredentials.rsaPublicKey)
                && self.externalCredentials.rsaPublicKey))
              message: externalCredentials.rsaPublicKey is true, so rsaPublicKey or rsaPublicKeyValue must not be set; remove
                one of them
            - rule: (!has(self.rsaPublicKey2) && !has(self.rsaPublicKey2Value) && !has(self.rsaPublicKeyGracePeriod)) || (!(has(self.externalCredentials)
                && has(self.externalCredentials.rsaPublicKey2) && self.externalCredentials.rsaPublicKey2))
              message: externalCredentials.rsaPublicKey2 is true, so rsaPublicKey2 or rsaPublicKey2Value or rsaPublicKeyGracePeriod
                must not be set; remove one of them
            - rule: (!has(self.workloadIdentity)) || (!(has(self.externalCredentials) && has(self.externalCredentials.workloadIdentities)
                && 'DEFAULT' in self.externalCredentials.workloadIdentities))
              message: externalCredentials.workloadIdentities has DEFAULT, so workloadIdentity must not be set; remove one
                of them
              fieldPath: .workloadIdentity
            - rule: '!has(self.rsaPublicKeyGracePeriod) || duration(self.rsaPublicKeyGracePeriod) >= duration(''1s'') && duration(self.rsaPublicKeyGracePeriod)
                <= duration(''720h'')'
              message: rsaPublicKeyGracePeriod must be between 1s and 720h
              fieldPath: .rsaPublicKeyGracePeriod
            - rule: '(has(self.defaultRole) ? 1 : 0) + (has(self.defaultRoleRef) ? 1 : 0) <= 1'
              message: at most one of defaultRole and defaultRoleRef may be set
            - rule: '(has(self.defaultWarehouse) ? 1 : 0) + (has(self.defaultWarehouseRef) ? 1 : 0) <= 1'
              message: at most one of defaultWarehouse and defaultWarehouseRef may be set
            - rule: '(has(self.networkPolicy) ? 1 : 0) + (has(self.networkPolicyRef) ? 1 : 0) <= 1'
              message: at most one of networkPolicy and networkPolicyRef may be set
            - rule: '!has(self.parameters) || !(''NETWORK_POLICY'' in self.parameters)'
              message: parameters must not contain NETWORK_POLICY; use networkPolicy instead
              fieldPath: .parameters
            - rule: '!has(self.parameters) || self.parameters.all(key, key in [''ABORT_DETACHED_QUERY'', ''AUTOCOMMIT'', ''BINARY_INPUT_FORMAT'',
                ''BINARY_OUTPUT_FORMAT'', ''CLIENT_MEMORY_LIMIT'', ''CLIENT_METADATA_REQUEST_USE_CONNECTION_CTX'', ''CLIENT_PREFETCH_THREADS'',
                ''CLIENT_RESULT_CHUNK_SIZE'', ''CLIENT_RESULT_COLUMN_CASE_INSENSITIVE'', ''CLIENT_SESSION_KEEP_ALIVE'', ''CLIENT_SESSION_KEEP_ALIVE_HEARTBEAT_FREQUENCY'',
                ''CLIENT_TIMESTAMP_TYPE_MAPPING'', ''DATE_INPUT_FORMAT'', ''DATE_OUTPUT_FORMAT'', ''ENABLE_UNLOAD_PHYSICAL_TYPE_OPTIMIZATION'',
                ''ENABLE_UNREDACTED_QUERY_SYNTAX_ERROR'', ''ENABLE_UNREDACTED_SECURE_OBJECT_ERROR'', ''ERROR_ON_NONDETERMINISTIC_MERGE'',
                ''ERROR_ON_NONDETERMINISTIC_UPDATE'', ''GEOGRAPHY_OUTPUT_FORMAT'', ''GEOMETRY_OUTPUT_FORMAT'', ''JDBC_TREAT_DECIMAL_AS_INT'',
                ''JDBC_TREAT_TIMESTAMP_NTZ_AS_UTC'', ''JDBC_USE_SESSION_TIMEZONE'', ''JSON_INDENT'', ''LOCK_TIMEOUT'', ''LOG_EVENT_LEVEL'',
                ''LOG_LEVEL'', ''MULTI_STATEMENT_COUNT'', ''NOORDER_SEQUENCE_AS_DEFAULT'', ''ODBC_TREAT_DECIMAL_AS_INT'',
                ''PREVENT_UNLOAD_TO_INLINE_URL'', ''PREVENT_UNLOAD_TO_INTERNAL_STAGES'', ''QUERY_TAG'', ''QUOTED_IDENTIFIERS_IGNORE_CASE'',
                ''ROWS_PER_RESULTSET'', ''S3_STAGE_VPCE_DNS_NAME'', ''SEARCH_PATH'', ''SIMULATED_DATA_SHARING_CONSUMER'',
                ''STATEMENT_QUEUED_TIMEOUT_IN_SECONDS'', ''STATEMENT_TIMEOUT_IN_SECONDS'', ''STRICT_JSON_OUTPUT'', ''TIMESTAMP_DAY_IS_ALWAYS_24H'',
                ''TIMESTAMP_INPUT_FORMAT'', ''TIMESTAMP_LTZ_OUTPUT_FORMAT'', ''TIMESTAMP_NTZ_OUTPUT_FORMAT'', ''TIMESTAMP_OUTPUT_FORMAT'',
                ''TIMESTAMP_TYPE_MAPPING'', ''TIMESTAMP_TZ_OUTPUT_FORMAT'', ''TIMEZONE'', ''TIME_INPUT_FORMAT'', ''TIME_OUTPUT_FORMAT'',
                ''TRACE_LEVEL'', ''TRANSACTION_ABORT_ON_ERROR'', ''TRANSACTION_DEFAULT_ISOLATION_LEVEL'', ''TWO_DIGIT_CENTURY_START'',
                ''UNSUPPORTED_DDL_ACTION'', ''USE_CACHED_RESULT'', ''WEEK_OF_YEAR_POLICY'', ''WEEK_START''])'
              message: parameters contains an unsupported parameter; use a supported name in uppercase
              fieldPath: .parameters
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
