# Generated from the kind declarations by `make generate`. Do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: apiintegrations.snowflake.freehold.dev
spec:
  group: snowflake.freehold.dev
  scope: Namespaced
  names:
    kind: APIIntegration
    listKind: APIIntegrationList
    plural: apiintegrations
    singular: apiintegration
    shortNames:
    - apii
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
        description: 'A Snowflake API integration. It lets external functions call an API gateway, Git repositories reach
          their

          origin, or agents use an external MCP server. Give the identity in status.outputs access to the gateway.'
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
            description: A Snowflake API integration. It lets external functions call an API gateway, Git repositories reach
              their origin, or agents use an external MCP server. Give the identity in status.outputs access to the gateway.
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
                  here. Defaults to the ProviderConfig's deletion.default, or else to the default of the kind. The default
                  of this kind is Orphan.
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
                  replacedPolicy:
                    enum:
                    - Stop
                    - Follow
                    type: string
                    description: Action to take if another object takes the name, as in a swap. Stop reports an error. Follow
                      adopts it, and is not allowed for database roles. Defaults to the policy of the containing object in
                      the same namespace, or to Stop.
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
              name:
                description: Name of the integration in Snowflake. Case-sensitive. Once the object exists, an edit must resolve
                  to the same object.
                maxLength: 255
                minLength: 1
                pattern: ^[^\x00]+$
                type: string
              enabled:
                description: Enables the integration. While it is false, objects that use the integration do not work.
                type: boolean
                default: true
              apiProvider:
                description: Type of the gateway, git_https_api for Git, or external_mcp for an MCP server. Changing it requires
                  the freehold.dev/confirm annotation, and drops and recreates the object.
                enum:
                - aws_api_gateway
                - aws_private_api_gateway
                - aws_gov_api_gateway
                - aws_gov_private_api_gateway
                - azure_api_management
                - google_api_gateway
                - git_https_api
                - external_mcp
                type: string
              apiAwsRoleArn:
                maxLength: 2048
                minLength: 1
                pattern: ^arn:aws(-[a-z]+)*:iam::[0-9]{12}:role/[\w+=,.@/-]+$
                type: string
                description: ARN of the IAM role that can invoke the Amazon API Gateway.
              azureTenantId:
                maxLength: 255
                minLength: 1
                type: string
                description: ID of the Azure tenant that owns the API Management service.
              azureAdApplicationId:
                maxLength: 2048
                minLength: 1
                type: string
                description: Application (client) ID of the Azure function app.
              googleAudience:
                maxLength: 2048
                minLength: 1
                type: string
                description: Audience claim of the tokens that are sent to the Google API Gateway.
              apiKey:
                description: Secret key that contains the API key or subscription key of a gateway on AWS or Azure.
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
              allowedAuthenticationSecrets:
                items:
                  maxLength: 1024
                  minLength: 1
                  type: string
                maxItems: 100
                type: array
                description: Snowflake secrets that Git repositories can use, each as DATABASE.SCHEMA.NAME, [ALL], or [] for
                  none. A new integration allows all. Removing the field allows none. Snowflake does not report it, so drift
                  is not detected.
              allowedAuthenticationSecretRefs:
                items:
                  description: Reference to a resource that manages a Snowflake secret.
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
                    kind:
                      description: Kind of the resource. Defaults to SecretWithGenericString.
                      enum:
                      - SecretWithGenericString
                      - SecretWithBasicAuthentication
                      - SecretWithClientCredentials
                      - SecretWithAuthorizationCodeGrant
                      type: string
                  required:
                  - name
                  type: object
                maxItems: 100
                minItems: 1
                type: array
                description: References to secret resources. Alternative to allowedAuthenticationSecrets.
              apiUserAuthentication:
                description: Lets each user sign in to the Git service, instead of using a secret. Changing it requires the
                  freehold.dev/confirm annotation, and drops and recreates the object.
                properties:
                  type:
                    description: Snowflake's GitHub App, or an OAuth application of your own.
                    enum:
                    - SNOWFLAKE_GITHUB_APP
                    - OAUTH2
                    type: string
                  authorizationEndpoint:
                    maxLength: 2048
                    pattern: ^https://[^,\s]+$
                    type: string
                    description: URL at which users authorize the application.
                  tokenEndpoint:
                    maxLength: 2048
                    pattern: ^https://[^,\s]+$
                    type: string
                    description: URL that issues tokens.
                  clientId:
                    maxLength: 1024
                    pattern: ^[^,]+$
                    type: string
                    description: Client ID of the application.
                  clientSecret:
                    description: Secret key that contains the client secret. ALTER API INTEGRATION cannot change it. After
                      the Secret changes, the resource reports ImmutableField until the recreation of the integration is confirmed.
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
                  accessTokenValidity:
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                    description: Lifetime of an access token, in seconds.
                    format: int64
                  refreshTokenValidity:
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                    description: Lifetime of a refresh token, in seconds.
                    format: int64
                  allowedScopes:
                    items:
                      enum:
                      - read_api
                      - read_repository
                      - write_repository
                      type: string
                    maxItems: 3
                    minItems: 1
                    type: array
                    description: Scopes to request.
                  username:
                    maxLength: 1024
                    pattern: ^[^,]+$
                    type: string
                    description: User name that is sent to Git with the token.
                required:
                - type
                type: object
                x-kubernetes-validations:
                - fieldPath: .authorizationEndpoint
                  message: authorizationEndpoint is required for type OAUTH2, and otherwise forbidden
                  rule: has(self.authorizationEndpoint) == (self.type == 'OAUTH2')
                - fieldPath: .tokenEndpoint
                  message: tokenEndpoint is required for type OAUTH2, and otherwise forbidden
                  rule: has(self.tokenEndpoint) == (self.type == 'OAUTH2')
                - fieldPath: .clientId
                  message: clientId is required for type OAUTH2, and otherwise forbidden
                  rule: has(self.clientId) == (self.type == 'OAUTH2')
                - fieldPath: .clientSecret
                  message: clientSecret is required for type OAUTH2, and otherwise forbidden
                  rule: has(self.clientSecret) == (self.type == 'OAUTH2')
                - message: accessTokenValidity, refreshTokenValidity, allowedScopes and username require type OAUTH2
                  rule: (!has(self.accessTokenValidity) && !has(self.refreshTokenValidity) && !has(self.allowedScopes) &&
                    !has(self.username)) || (self.type == 'OAUTH2')
              mcpAuthentication:
                description: Lets each user sign in to the MCP server. Removing one of its fields requires a recreation.
                properties:
                  type:
                    description: An OAuth client of your own, or one that Snowflake registers with the server. Changing it
                      requires the freehold.dev/confirm annotation, and drops and recreates the object.
                    enum:
                    - OAUTH2
                    - OAUTH_DYNAMIC_CLIENT
                    type: string
                  resourceUrl:
                    maxLength: 2048
                    pattern: ^https://[^,\s]+$
                    type: string
                    description: URL of the server with which Snowflake registers a client. Changing it requires the freehold.dev/confirm
                      annotation, and drops and recreates the object.
                  clientId:
                    maxLength: 1024
                    pattern: ^[^,]+$
                    type: string
                    description: ID of the client.
                  clientSecret:
                    description: Secret key that contains the client secret. It is sent again when it changes.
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
                  tokenEndpoint:
                    maxLength: 2048
                    pattern: ^https://[^,\s]+$
                    type: string
                    description: URL that issues tokens.
                  authorizationEndpoint:
                    maxLength: 2048
                    pattern: ^https://[^,\s]+$
                    type: string
                    description: URL at which users authorize the client.
                  clientAuthMethod:
                    enum:
                    - CLIENT_SECRET_BASIC
                    - CLIENT_SECRET_POST
                    - NONE
                    type: string
                    description: Method of sending the client secret, or NONE for a public client. Defaults to CLIENT_SECRET_BASIC.
                  refreshTokenValidity:
                    maximum: 2147483647
                    minimum: 3600
                    type: integer
                    description: Lifetime of a refresh token, in seconds. By default, it does not expire.
                    format: int64
                  allowedScopes:
                    items:
                      maxLength: 1024
                      pattern: ^[^,=\[\]\s]+$
                      type: string
                    maxItems: 100
                    minItems: 1
                    type: array
                    description: Scopes to request.
                  resource:
                    maxLength: 1024
                    pattern: ^[^,]+$
                    type: string
                    description: URI that is sent as the resource indicator. Snowflake may not report it, and drift is then
                      not detected.
                required:
                - type
                type: object
                x-kubernetes-validations:
                - fieldPath: .authorizationEndpoint
                  message: authorizationEndpoint is required for type OAUTH2, and otherwise forbidden
                  rule: has(self.authorizationEndpoint) == (self.type == 'OAUTH2')
                - fieldPath: .tokenEndpoint
                  message: tokenEndpoint is required for type OAUTH2, and otherwise forbidden
                  rule: has(self.tokenEndpoint) == (self.type == 'OAUTH2')
                - fieldPath: .clientId
                  message: clientId is required for type OAUTH2, and otherwise forbidden
                  rule: has(self.clientId) == (self.type == 'OAUTH2')
                - fieldPath: .clientSecret
                  message: clientSecret is required for type OAUTH2 without clientAuthMethod NONE, and otherwise forbidden
                  rule: has(self.clientSecret) == (self.type == 'OAUTH2' && !(has(self.clientAuthMethod) && self.clientAuthMethod
                    == 'NONE'))
                - fieldPath: .resourceUrl
                  message: resourceUrl is required for type OAUTH_DYNAMIC_CLIENT, and otherwise forbidden
                  rule: has(self.resourceUrl) == (self.type != 'OAUTH2')
                - message: clientAuthMethod, refreshTokenValidity, allowedScopes and resource require type OAUTH2
                  rule: (!has(self.clientAuthMethod) && !has(self.refreshTokenValidity) && !has(self.allowedScopes) && !has(self.resource))
                    || (self.type == 'OAUTH2')
              usePrivatelinkEndpoint:
                type: boolean
                description: Reaches the Git server through private connectivity.
              tlsTrustedCertificates:
                items:
                  maxLength: 1024
                  minLength: 1
                  type: string
                maxItems: 100
                minItems: 1
                type: array
                description: Snowflake secrets with the self-signed certificates of the Git server, each as DATABASE.SCHEMA.NAME.
              apiAllowedPrefixes:
                description: Prefixes of the URLs that can be used.
                items:
                  maxLength: 2048
                  pattern: ^https://[^,\s]+$
                  type: string
                maxItems: 200
                minItems: 1
                type: array
              apiBlockedPrefixes:
                items:
                  maxLength: 2048
                  pattern: ^https://[^,\s]+$
                  type: string
                maxItems: 200
                minItems: 1
                type: array
                description: Prefixes of URLs that cannot be used, although they are allowed.
              comment:
                maxLength: 1000000
                type: string
                description: Comment on the integration.
            required:
            - name
            - apiProvider
            - apiAllowedPrefixes
            type: object
            x-kubernetes-validations:
            - rule: has(self.apiAwsRoleArn) == (self.apiProvider.startsWith('aws_'))
              message: apiAwsRoleArn is required for the AWS providers, and otherwise forbidden
              fieldPath: .apiAwsRoleArn
            - rule: has(self.azureTenantId) == (self.apiProvider == 'azure_api_management')
              message: azureTenantId is required for azure_api_management, and otherwise forbidden
              fieldPath: .azureTenantId
            - rule: has(self.azureAdApplicationId) == (self.apiProvider == 'azure_api_management')
              message: azureAdApplicationId is required for azure_api_management, and otherwise forbidden
              fieldPath: .azureAdApplicationId
            - rule: has(self.googleAudience) == (self.apiProvider == 'google_api_gateway')
              message: googleAudience is required for google_api_gateway, and otherwise forbidden
              fieldPath: .googleAudience
            - rule: has(self.mcpAuthentication) == (self.apiProvider == 'external_mcp')
              message: mcpAuthentication is required for external_mcp, and otherwise forbidden
              fieldPath: .mcpAuthentication
            - rule: (!has(self.apiKey)) || (self.apiProvider.startsWith('aws_') || self.apiProvider == 'azure_api_management')
              message: apiKey requires an AWS provider or azure_api_management
              fieldPath: .apiKey
            - rule: (!has(self.apiUserAuthentication)) || (self.apiProvider == 'git_https_api')
              message: apiUserAuthentication requires git_https_api
              fieldPath: .apiUserAuthentication
            - rule: (!has(self.allowedAuthenticationSecrets) && !has(self.allowedAuthenticationSecretRefs) && !has(self.usePrivatelinkEndpoint)
                && !has(self.tlsTrustedCertificates)) || (self.apiProvider == 'git_https_api' && !has(self.apiUserAuthentication))
              message: allowed secrets, usePrivatelinkEndpoint and tlsTrustedCertificates require git_https_api without apiUserAuthentication
            - rule: '(has(self.allowedAuthenticationSecrets) ? 1 : 0) + (has(self.allowedAuthenticationSecretRefs) ? 1 : 0)
                <= 1'
              message: at most one of allowedAuthenticationSecrets and allowedAuthenticationSecretRefs may be set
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
