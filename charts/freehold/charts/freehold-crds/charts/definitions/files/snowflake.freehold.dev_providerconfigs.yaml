# Generated from the kind declarations by `make generate`; never edited by hand.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: providerconfigs.snowflake.freehold.dev
spec:
  group: snowflake.freehold.dev
  scope: Namespaced
  names:
    kind: ProviderConfig
    listKind: ProviderConfigList
    plural: providerconfigs
    singular: providerconfig
    shortNames:
    - pcfg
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
    - name: ACCOUNT
      jsonPath: .status.account.name
      type: string
    - name: USER
      jsonPath: .spec.user
      type: string
    - name: ROLE
      jsonPath: .status.role
      type: string
    - name: AUTH
      jsonPath: .spec.authenticationType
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
    subresources:
      status: {}
    schema:
      openAPIV3Schema:
        type: object
        description: A Snowflake account, the credentials for it, and which namespaces, databases, schemas and roles may be
          used.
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
            description: A Snowflake account, the credentials for it, and which namespaces, databases, schemas and roles may
              be used.
            properties:
              account:
                maxLength: 255
                minLength: 1
                type: string
                description: The account as ORGANIZATION-ACCOUNT, or a legacy locator. Can't be changed.
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'account can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              organizationName:
                maxLength: 255
                minLength: 1
                type: string
                description: The organization, together with accountName in place of account. Can't be changed.
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'organizationName can''t be changed: it is part of what the object is; make another resource, and
                    delete this one when it isn''t needed'
              accountName:
                maxLength: 255
                minLength: 1
                type: string
                description: The account's name within the organization. Can't be changed.
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'accountName can''t be changed: it is part of what the object is; make another resource, and delete
                    this one when it isn''t needed'
              region:
                maxLength: 255
                minLength: 1
                type: string
                description: Region and cloud of a legacy locator, for example eu-central-1 or west-europe.azure.
              host:
                maxLength: 253
                minLength: 1
                type: string
                description: Host to connect to, for private links. The installation's allowedHosts must admit it.
              port:
                maximum: 65535
                minimum: 1
                type: integer
                description: Port to connect to; 443 by default.
                format: int64
              protocol:
                description: Snowflake is spoken to over TLS alone.
                type: string
                enum:
                - https
                default: https
              caBundle:
                maxLength: 65536
                pattern: ^\s*-----BEGIN CERTIFICATE-----
                type: string
                description: Certificates in PEM form to trust instead of the public ones.
              user:
                maxLength: 255
                minLength: 1
                type: string
                description: Login name of the user. With OAuth it may be left out; with WorkloadIdentity the token says it.
                  Can't be changed.
                x-kubernetes-validations:
                - rule: self == oldSelf
                  message: 'user can''t be changed: it is part of what the object is; make another resource, and delete this
                    one when it isn''t needed'
              role:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Role of the session; owns what is created. By default the user's default role.
              warehouse:
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
                description: Warehouse for the few queries that need one.
              authenticationType:
                description: How to log in.
                enum:
                - KeyPair
                - UsernamePassword
                - WorkloadIdentity
                - ProgrammaticAccessToken
                - OAuthToken
                - OAuthClientCredentials
                type: string
              credentials:
                description: The Secret to log in with.
                properties:
                  secretRef:
                    description: The private key (PEM, DER, or base64 of either), the password, or the token.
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
                  passphraseKey:
                    maxLength: 253
                    minLength: 1
                    type: string
                    description: Key of the same Secret that holds the passphrase of an encrypted private key.
                required:
                - secretRef
                type: object
              oauth:
                description: OAuth client credentials.
                properties:
                  clientId:
                    description: Client id.
                    maxLength: 1024
                    minLength: 1
                    type: string
                  clientSecretRef:
                    description: Client secret.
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
                  tokenRequestURL:
                    description: Where tokens are asked for, one for each log-in; redirects aren't followed. The installation's
                      allowedHosts must admit its host.
                    maxLength: 2048
                    pattern: ^https://
                    type: string
                  scope:
                    maxLength: 4096
                    minLength: 1
                    type: string
                    description: Scope to ask for; by default session:role:<ROLE> for the role of the session, and none where
                      that isn't set.
                required:
                - clientId
                - clientSecretRef
                - tokenRequestURL
                type: object
              workloadIdentity:
                description: Workload identity. The installation must have one, and admit the namespace.
                properties:
                  provider:
                    description: Who issues the token.
                    enum:
                    - OIDC
                    - AWS
                    - GCP
                    - Azure
                    type: string
                    default: OIDC
                  tokenFilePath:
                    type: string
                    description: 'Not supported: where the token is, the chart says alone: remove the field. File of the token.'
                  audience:
                    type: string
                    description: 'Not supported: the chart''s workloadIdentity.audience says it: remove the field. Audience
                      of the token.'
                  entraResource:
                    type: string
                    description: 'Not supported: it goes with provider Azure: remove the field. Azure: resource id of the
                      token.'
                type: object
                x-kubernetes-validations:
                - rule: '!has(self.tokenFilePath)'
                  message: 'NotSupported: where the token is, the chart says alone: remove the field'
                  fieldPath: .tokenFilePath
                - rule: '!has(self.audience)'
                  message: 'NotSupported: the chart''s workloadIdentity.audience says it: remove the field'
                  fieldPath: .audience
                - rule: '!has(self.entraResource)'
                  message: 'NotSupported: it goes with provider Azure: remove the field'
                  fieldPath: .entraResource
              allowedNamespaces:
                items:
                  maxLength: 513
                  minLength: 1
                  type: string
                maxItems: 1000
                type: array
                description: Namespaces whose resources may use this ProviderConfig. Empty means its own; "*" means all.
              allowedNamespaceSelector:
                description: Labels of further namespaces that may use it.
                properties:
                  matchLabels:
                    type: object
                    description: Exact values.
                    additionalProperties:
                      type: string
                  matchExpressions:
                    items:
                      description: One requirement on a label.
                      properties:
                        key:
                          description: Label.
                          type: string
                        operator:
                          description: How the label's value is compared.
                          enum:
                          - In
                          - NotIn
                          - Exists
                          - DoesNotExist
                          type: string
                        values:
                          items:
                            type: string
                          type: array
                          description: Values for In and NotIn.
                      required:
                      - key
                      - operator
                      type: object
                    type: array
                    description: Requirements that must all hold.
                type: object
              allowedDatabases:
                items:
                  maxLength: 513
                  minLength: 1
                  type: string
                maxItems: 1000
                type: array
                description: Databases that resources may name, exactly as stored. Empty or "*" means all.
              allowedSchemas:
                items:
                  maxLength: 513
                  minLength: 1
                  type: string
                maxItems: 1000
                type: array
                description: 'Schemas that resources may name: SCHEMA in any allowed database, or DATABASE.SCHEMA. Empty or
                  "*" means all.'
              allowedRoles:
                items:
                  maxLength: 513
                  minLength: 1
                  type: string
                maxItems: 1000
                type: array
                description: 'Roles that resources may name: in useRole, and as account roles that they declare, hand out,
                  give something to or make an owner. Empty means spec.role alone in useRole, and all elsewhere; "*" means
                  all. Resources of other namespaces may grant spec.role, or something to it, only where it is listed.'
              allowedKinds:
                items:
                  maxLength: 513
                  minLength: 1
                  type: string
                maxItems: 1000
                type: array
                description: Kinds that may use this ProviderConfig. Empty or "*" means all.
              allowedRefNamespaces:
                items:
                  maxLength: 513
                  minLength: 1
                  type: string
                maxItems: 1000
                type: array
                description: Namespaces that references of resources may point into, beside their own. Empty or "*" means
                  all.
              proxy:
                description: HTTP proxy to Snowflake, and to the OAuth token endpoint.
                properties:
                  host:
                    description: Its host. The installation's allowedHosts must admit it.
                    maxLength: 253
                    minLength: 1
                    type: string
                  port:
                    description: Its port.
                    maximum: 65535
                    minimum: 1
                    type: integer
                    format: int64
                  protocol:
                    description: How it is spoken to.
                    enum:
                    - http
                    - https
                    type: string
                    default: http
                  credentialsRef:
                    description: User and password for it, as USER:PASSWORD.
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
                  noProxy:
                    maxLength: 4096
                    minLength: 1
                    type: string
                    description: Hosts and domains that are reached directly, separated by commas.
                required:
                - host
                - port
                type: object
              budget:
                description: Statements a second.
                properties:
                  perController:
                    description: 'By each process of a controller, to the account: 10 a second, 20 at once, unless the chart
                      says otherwise.'
                    properties:
                      rate:
                        description: Statements a second.
                        maximum: 10000
                        minimum: 1
                        type: integer
                        format: int64
                      burst:
                        description: Statements at once.
                        maximum: 10000
                        minimum: 1
                        type: integer
                        format: int64
                    required:
                    - rate
                    - burst
                    type: object
                  perAccount:
                    description: 'By all of them together, to the account: 50 a second, 100 at once, unless the chart says
                      otherwise.'
                    properties:
                      rate:
                        description: Statements a second.
                        maximum: 10000
                        minimum: 1
                        type: integer
                        format: int64
                      burst:
                        description: Statements at once.
                        maximum: 10000
                        minimum: 1
                        type: integer
                        format: int64
                    required:
                    - rate
                    - burst
                    type: object
                type: object
              deletion:
                description: Defaults and caps of deletion.
                properties:
                  default:
                    enum:
                    - Delete
                    - Orphan
                    type: string
                    description: deletionPolicy of resources that set none. An adopted object that holds data is dropped only
                      where its resource itself says Delete.
                  maxPerHour:
                    minimum: 0
                    type: integer
                    description: Most objects that hold data that are dropped within an hour, over all controllers. Beyond
                      that resources wait, until the hour has room again or the annotation freehold.dev/confirm-deletions-until
                      says a time to come.
                    format: int64
                type: object
              resyncInterval:
                maxLength: 7
                pattern: ^[0-9]+(s|m|h)$
                type: string
                description: Time between shallow observations, 10s to 24h; by default the installation's, 5m unless it sets
                  another.
              deepResyncInterval:
                maxLength: 7
                pattern: ^[0-9]+(s|m|h)$
                type: string
                description: Time between deep observations, 1m to 168h; 6h by default.
              loginTimeoutSeconds:
                maximum: 300
                minimum: 1
                type: integer
                description: Time limit of a log-in; 60 by default. What fails within fewer seconds than that may not tell
                  why.
                format: int64
              requestTimeoutSeconds:
                maximum: 3600
                minimum: 1
                type: integer
                description: Time limit of a statement, after which Snowflake ends it. Only less than the installation's,
                  60 by default, makes a difference.
                format: int64
              queryTag:
                maxLength: 1000
                pattern: ^[^"\\\x00-\x1f]*$
                type: string
                description: Text added to the query tag of every statement.
              sessionParameters:
                maxProperties: 50
                type: object
                description: Further parameters of the session, in capital letters. Those that Freehold itself sets or relies
                  on are refused.
                additionalProperties:
                  maxLength: 1000
                  type: string
            required:
            - authenticationType
            type: object
            x-kubernetes-validations:
            - rule: has(self.account) != (has(self.organizationName) && has(self.accountName)) && has(self.organizationName)
                == has(self.accountName)
              message: set exactly one of account, or organizationName with accountName
            - rule: '!(self.authenticationType in [''KeyPair'', ''UsernamePassword'', ''ProgrammaticAccessToken'', ''OAuthToken''])
                || has(self.credentials)'
              message: 'authenticationType KeyPair and UsernamePassword and ProgrammaticAccessToken and OAuthToken must have
                credentials: name the Secret and the key in it in credentials.secretRef'
              fieldPath: .credentials
            - rule: self.authenticationType in ['KeyPair', 'UsernamePassword', 'ProgrammaticAccessToken', 'OAuthToken'] ||
                !has(self.credentials)
              message: 'credentials goes with authenticationType KeyPair or UsernamePassword or ProgrammaticAccessToken or
                OAuthToken only: remove it'
              fieldPath: .credentials
            - rule: self.authenticationType in ['KeyPair'] || !has(self.credentials) || !has(self.credentials.passphraseKey)
              message: 'credentials.passphraseKey goes with authenticationType KeyPair only: remove it'
              fieldPath: .credentials
            - rule: '!(self.authenticationType in [''OAuthClientCredentials'']) || has(self.oauth)'
              message: 'authenticationType OAuthClientCredentials must have oauth: write clientId, clientSecretRef and tokenRequestURL'
              fieldPath: .oauth
            - rule: self.authenticationType in ['OAuthClientCredentials'] || !has(self.oauth)
              message: 'oauth goes with authenticationType OAuthClientCredentials only: remove it'
              fieldPath: .oauth
            - rule: self.authenticationType in ['WorkloadIdentity'] || !has(self.workloadIdentity)
              message: 'workloadIdentity goes with authenticationType WorkloadIdentity only: remove it'
              fieldPath: .workloadIdentity
            - rule: '!has(self.workloadIdentity) || self.workloadIdentity.provider == ''OIDC'''
              message: 'NotSupported: this release logs in by workloadIdentity.provider OIDC only'
              fieldPath: .workloadIdentity
            - rule: '!(self.authenticationType in [''KeyPair'', ''UsernamePassword'', ''ProgrammaticAccessToken'']) || has(self.user)'
              message: 'authenticationType KeyPair and UsernamePassword and ProgrammaticAccessToken must have user: write
                the login name of the user'
              fieldPath: .user
            - rule: self.authenticationType != 'WorkloadIdentity' || !has(self.user)
              message: 'WorkloadIdentity logs in as the user that Snowflake has for the token: remove user'
              fieldPath: .user
            - rule: '!has(self.credentials) || !has(self.credentials.secretRef) || !has(self.oauth) || !has(self.oauth.clientSecretRef)
                || self.credentials.secretRef.name == self.oauth.clientSecretRef.name'
              message: 'credentials.secretRef and oauth.clientSecretRef must name the same Secret: put all that is secret
                into one'
              fieldPath: .oauth
            - rule: '!has(self.credentials) || !has(self.credentials.secretRef) || !has(self.proxy) || !has(self.proxy.credentialsRef)
                || self.credentials.secretRef.name == self.proxy.credentialsRef.name'
              message: 'credentials.secretRef and proxy.credentialsRef must name the same Secret: put all that is secret into
                one'
              fieldPath: .proxy
            - rule: '!has(self.oauth) || !has(self.oauth.clientSecretRef) || !has(self.proxy) || !has(self.proxy.credentialsRef)
                || self.oauth.clientSecretRef.name == self.proxy.credentialsRef.name'
              message: 'oauth.clientSecretRef and proxy.credentialsRef must name the same Secret: put all that is secret into
                one'
              fieldPath: .proxy
            - rule: '!has(self.sessionParameters) || self.sessionParameters.all(name, name.matches(''^[A-Z][A-Z0-9_]*$''))'
              message: 'sessionParameters are written in capital letters: as in LOCK_TIMEOUT'
              fieldPath: .sessionParameters
            - rule: '!has(self.sessionParameters) || !self.sessionParameters.exists(name, name in [''ABORT_DETACHED_QUERY'',
                ''AUTOCOMMIT'', ''CLIENT_TELEMETRY_ENABLED'', ''MULTI_STATEMENT_COUNT'', ''QUERY_TAG'', ''QUOTED_IDENTIFIERS_IGNORE_CASE'',
                ''ROWS_PER_RESULTSET'', ''SIMULATED_DATA_SHARING_CONSUMER'', ''STATEMENT_TIMEOUT_IN_SECONDS'', ''TIMEZONE''])'
              message: 'sessionParameters must not set ABORT_DETACHED_QUERY, AUTOCOMMIT, CLIENT_TELEMETRY_ENABLED, MULTI_STATEMENT_COUNT,
                QUERY_TAG, QUOTED_IDENTIFIERS_IGNORE_CASE, ROWS_PER_RESULTSET, SIMULATED_DATA_SHARING_CONSUMER, STATEMENT_TIMEOUT_IN_SECONDS,
                TIMEZONE: Freehold sets them or relies on them'
              fieldPath: .sessionParameters
            - rule: '!(has(self.host) && has(self.region))'
              message: set host or region, not both
              fieldPath: .host
            - rule: '!has(self.resyncInterval) || duration(self.resyncInterval) >= duration(''10s'') && duration(self.resyncInterval)
                <= duration(''24h'')'
              message: resyncInterval must be from 10s to 24h
              fieldPath: .resyncInterval
            - rule: '!has(self.deepResyncInterval) || duration(self.deepResyncInterval) >= duration(''1m'') && duration(self.deepResyncInterval)
                <= duration(''168h'')'
              message: deepResyncInterval must be from 1m to 168h
              fieldPath: .deepResyncInterval
            - rule: has(self.account) == has(oldSelf.account)
              message: 'account can''t be added or removed: it is part of what the object is; make another resource, and delete
                this one when it isn''t needed'
              fieldPath: .account
            - rule: has(self.organizationName) == has(oldSelf.organizationName)
              message: 'organizationName can''t be added or removed: it is part of what the object is; make another resource,
                and delete this one when it isn''t needed'
              fieldPath: .organizationName
            - rule: has(self.accountName) == has(oldSelf.accountName)
              message: 'accountName can''t be added or removed: it is part of what the object is; make another resource, and
                delete this one when it isn''t needed'
              fieldPath: .accountName
            - rule: has(self.user) == has(oldSelf.user)
              message: 'user can''t be added or removed: it is part of what the object is; make another resource, and delete
                this one when it isn''t needed'
              fieldPath: .user
          status:
            description: What the last log-in found.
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
              account:
                description: The proven account. Written once, by the account controller.
                properties:
                  key:
                    description: 'CURRENT_REGION() and CURRENT_ACCOUNT(), joined by a dot: what identities are computed from.'
                    type: string
                  name:
                    description: ORGANIZATION.ACCOUNT, for people.
                    type: string
                  region:
                    description: CURRENT_REGION().
                    type: string
                  locator:
                    description: CURRENT_ACCOUNT().
                    type: string
                required:
                - key
                - name
                - region
                - locator
                type: object
              user:
                type: string
                description: CURRENT_USER().
              role:
                type: string
                description: CURRENT_ROLE().
              version:
                type: string
                description: CURRENT_VERSION().
              secretResourceVersion:
                type: string
                description: Version of the Secret that was logged in with.
              recentDrops:
                items:
                  format: date-time
                  type: string
                type: array
                description: When objects that hold data were dropped in the past hour; only where spec.deletion.maxPerHour
                  is set.
              heldSecret:
                type: string
                description: Secret that is held by the finalizer freehold.dev/in-use, so that it doesn't go before what needs
                  it.
            type: object
            default:
              observedGeneration: -1
