# Expected statements for APIIntegration.
default_deletion_policy: Orphan
renamable: false  # Integrations cannot be renamed.
requires_recreation:
  SET accepts only the type OAUTH2: [mcpAuthentication.type, mcpAuthentication.resourceUrl]
  neither ALTER nor CREATE OR ALTER changes it: [apiProvider, apiUserAuthentication, apiUserAuthentication.clientSecret]

cases:
- case: create for AWS with a key
  spec: {name: I, apiProvider: aws_api_gateway, apiAllowedPrefixes: ['https://a/'], apiAwsRoleArn: 'arn:aws:iam::123456789012:role/r', apiKey: {name: s, key: k}}
  secrets: {s: {k: v}}
  drop: DROP API INTEGRATION "I"
  create: CREATE API INTEGRATION "I" API_PROVIDER = AWS_API_GATEWAY ENABLED = TRUE API_AWS_ROLE_ARN = 'arn:aws:iam::123456789012:role/r' API_KEY = 'v' API_ALLOWED_PREFIXES = ('https://a/')
- case: create for Azure
  spec: {name: I, apiProvider: azure_api_management, apiAllowedPrefixes: ['https://a/'], azureTenantId: t, azureAdApplicationId: a}
  create: CREATE API INTEGRATION "I" API_PROVIDER = AZURE_API_MANAGEMENT ENABLED = TRUE AZURE_TENANT_ID = 't' AZURE_AD_APPLICATION_ID = 'a' API_ALLOWED_PREFIXES = ('https://a/')
- case: create for Google Cloud
  spec: {name: I, apiProvider: google_api_gateway, apiAllowedPrefixes: ['https://a/'], googleAudience: a, apiBlockedPrefixes: ['https://a/x']}
  create: CREATE API INTEGRATION "I" API_PROVIDER = GOOGLE_API_GATEWAY ENABLED = TRUE GOOGLE_AUDIENCE = 'a' API_ALLOWED_PREFIXES = ('https://a/') API_BLOCKED_PREFIXES = ('https://a/x')
- case: create for Git with secrets and private link
  spec: {name: I, apiProvider: git_https_api, apiAllowedPrefixes: ['https://a/'], allowedAuthenticationSecrets: [DB.S.a], usePrivatelinkEndpoint: true, tlsTrustedCertificates: [DB.S.C]}
  create: CREATE API INTEGRATION "I" API_PROVIDER = GIT_HTTPS_API ENABLED = TRUE ALLOWED_AUTHENTICATION_SECRETS = ("DB"."S"."a") USE_PRIVATELINK_ENDPOINT = TRUE TLS_TRUSTED_CERTIFICATES = ("DB"."S"."C") API_ALLOWED_PREFIXES = ('https://a/')
- case: ALL is a keyword
  spec: {name: I, apiProvider: git_https_api, apiAllowedPrefixes: ['https://a/'], allowedAuthenticationSecrets: [ALL]}
  create: CREATE API INTEGRATION "I" API_PROVIDER = GIT_HTTPS_API ENABLED = TRUE ALLOWED_AUTHENTICATION_SECRETS = ALL API_ALLOWED_PREFIXES = ('https://a/')
- case: create for the GitHub App
  spec: {name: I, apiProvider: git_https_api, apiAllowedPrefixes: ['https://a/'], apiUserAuthentication: {type: SNOWFLAKE_GITHUB_APP}}
  create: CREATE API INTEGRATION "I" API_PROVIDER = GIT_HTTPS_API ENABLED = TRUE API_USER_AUTHENTICATION = (TYPE = SNOWFLAKE_GITHUB_APP) API_ALLOWED_PREFIXES = ('https://a/')
- case: create with OAuth
  spec: {name: I, apiProvider: git_https_api, apiAllowedPrefixes: ['https://a/'], apiUserAuthentication: {type: OAUTH2, authorizationEndpoint: 'https://a/a', tokenEndpoint: 'https://a/t', clientId: c, clientSecret: {name: s, key: k}, allowedScopes: [write_repository, read_api]}}
  secrets: {s: {k: v}}
  create: CREATE API INTEGRATION "I" API_PROVIDER = GIT_HTTPS_API ENABLED = TRUE API_USER_AUTHENTICATION = (TYPE = OAUTH2 OAUTH_AUTHORIZATION_ENDPOINT = 'https://a/a' OAUTH_TOKEN_ENDPOINT = 'https://a/t' OAUTH_CLIENT_ID = 'c' OAUTH_CLIENT_SECRET = 'v' OAUTH_ALLOWED_SCOPES = ('write_repository', 'read_api')) API_ALLOWED_PREFIXES = ('https://a/')
- case: described OAuth settings are not drift
  spec: {name: I, apiProvider: git_https_api, apiAllowedPrefixes: ['https://a/'], apiUserAuthentication: {type: OAUTH2, authorizationEndpoint: 'https://a/a', tokenEndpoint: 'https://a/t', clientId: c, clientSecret: {name: s, key: k}, allowedScopes: [write_repository, read_api]}}
  tracked: []
  secrets: {s: {k: v}}
  show: {enabled: 'true'}
  details: {describe: [{property: API_PROVIDER, property_value: GIT_HTTPS_API}, {property: API_ALLOWED_PREFIXES, property_value: 'https://a/'}, {property: API_USER_AUTHENTICATION, property_value: '{TYPE=OAUTH2, OAUTH_CLIENT_ID=c, OAUTH_TOKEN_ENDPOINT=https://a/t, OAUTH_AUTHORIZATION_ENDPOINT=https://a/a, OAUTH_ALLOWED_SCOPES=[read_api, write_repository], OAUTH_USERNAME=null}'}]}
  update: []
- case: removed user authentication requires recreation
  spec: {name: I, apiProvider: git_https_api, apiAllowedPrefixes: ['https://a/']}
  tracked: [apiUserAuthentication]
  show: {enabled: 'true'}
  details: {describe: [{property: API_PROVIDER, property_value: GIT_HTTPS_API}, {property: API_ALLOWED_PREFIXES, property_value: 'https://a/'}, {property: API_USER_AUTHENTICATION, property_value: '{TYPE=OAUTH2, OAUTH_CLIENT_ID=c, OAUTH_TOKEN_ENDPOINT=https://a/t, OAUTH_AUTHORIZATION_ENDPOINT=https://a/a, OAUTH_ALLOWED_SCOPES=[read_api, write_repository], OAUTH_USERNAME=null}'}]}
  recreate: [apiUserAuthentication]
- case: another provider requires recreation
  spec: {name: I, apiProvider: aws_api_gateway, apiAllowedPrefixes: ['https://a/'], apiAwsRoleArn: 'arn:aws:iam::123456789012:role/r'}
  tracked: []
  show: {enabled: 'true'}
  details: {describe: [{property: API_PROVIDER, property_value: GIT_HTTPS_API}, {property: API_ALLOWED_PREFIXES, property_value: 'https://a/'}]}
  recreate: [apiProvider]
- case: allowed secrets are not sent again
  spec: {name: I, apiProvider: git_https_api, apiAllowedPrefixes: ['https://a/'], allowedAuthenticationSecrets: [DB.S.A]}
  tracked: [allowedAuthenticationSecrets]
  show: {enabled: 'true'}
  details: {describe: [{property: API_PROVIDER, property_value: GIT_HTTPS_API}, {property: API_ALLOWED_PREFIXES, property_value: 'https://a/'}, {property: ALLOWED_AUTHENTICATION_SECRETS, property_value: ''}]}
  update: []
- case: changed allowed secrets are sent
  spec: {name: I, apiProvider: git_https_api, apiAllowedPrefixes: ['https://a/'], allowedAuthenticationSecrets: [DB.S.A]}
  tracked: [allowedAuthenticationSecrets]
  unsent: [allowedAuthenticationSecrets]
  show: {enabled: 'true'}
  details: {describe: [{property: API_PROVIDER, property_value: GIT_HTTPS_API}, {property: API_ALLOWED_PREFIXES, property_value: 'https://a/'}]}
  update: [ALTER API INTEGRATION "I" SET ALLOWED_AUTHENTICATION_SECRETS = ("DB"."S"."A")]
- case: removed allowed secrets become NONE
  spec: {name: I, apiProvider: git_https_api, apiAllowedPrefixes: ['https://a/']}
  tracked: [allowedAuthenticationSecrets]
  show: {enabled: 'true'}
  details: {describe: [{property: API_PROVIDER, property_value: GIT_HTTPS_API}, {property: API_ALLOWED_PREFIXES, property_value: 'https://a/'}]}
  update: [ALTER API INTEGRATION "I" SET ALLOWED_AUTHENTICATION_SECRETS = NONE]
- case: masked key is not drift
  spec: {name: I, apiProvider: aws_api_gateway, apiAllowedPrefixes: ['https://a/'], apiAwsRoleArn: 'arn:aws:iam::123456789012:role/r', apiKey: {name: s, key: k}}
  tracked: []
  secrets: {s: {k: v}}
  show: {enabled: 'true'}
  details: {describe: [{property: API_PROVIDER, property_value: aws_api_gateway}, {property: API_ALLOWED_PREFIXES, property_value: 'https://a/'}, {property: API_AWS_ROLE_ARN, property_value: 'arn:aws:iam::123456789012:role/r'}, {property: API_KEY, property_value: ☺☺☺}]}
  update: []
- case: key that was unset by hand is sent again
  spec: {name: I, apiProvider: aws_api_gateway, apiAllowedPrefixes: ['https://a/'], apiAwsRoleArn: 'arn:aws:iam::123456789012:role/r', apiKey: {name: s, key: k}}
  tracked: []
  secrets: {s: {k: v}}
  show: {enabled: 'true'}
  details: {describe: [{property: API_PROVIDER, property_value: aws_api_gateway}, {property: API_ALLOWED_PREFIXES, property_value: 'https://a/'}, {property: API_AWS_ROLE_ARN, property_value: 'arn:aws:iam::123456789012:role/r'}, {property: API_KEY, property_value: ''}]}
  update: [ALTER API INTEGRATION "I" SET API_KEY = 'v']
- case: removed key and blocked prefixes are unset
  spec: {name: I, apiProvider: aws_api_gateway, apiAllowedPrefixes: ['https://a/'], apiAwsRoleArn: 'arn:aws:iam::123456789012:role/r'}
  tracked: [apiKey, apiBlockedPrefixes]
  show: {enabled: 'true'}
  details: {describe: [{property: API_PROVIDER, property_value: aws_api_gateway}, {property: API_ALLOWED_PREFIXES, property_value: 'https://a/'}, {property: API_AWS_ROLE_ARN, property_value: 'arn:aws:iam::123456789012:role/r'}, {property: API_KEY, property_value: ☺☺☺}, {property: API_BLOCKED_PREFIXES, property_value: 'https://a/x'}]}
  update: ['ALTER API INTEGRATION "I" UNSET API_KEY, API_BLOCKED_PREFIXES']
- case: quoting of certificates is not drift
  spec: {name: I, apiProvider: git_https_api, apiAllowedPrefixes: ['https://a/'], tlsTrustedCertificates: [db.s.C]}
  tracked: []
  show: {enabled: 'true'}
  details: {describe: [{property: API_PROVIDER, property_value: GIT_HTTPS_API}, {property: API_ALLOWED_PREFIXES, property_value: 'https://a/'}, {property: TLS_TRUSTED_CERTIFICATES, property_value: '"db"."s".C'}]}
  update: []
- case: equal values are not drift
  spec: {name: I, apiProvider: git_https_api, apiAllowedPrefixes: ['https://a/']}
  tracked: []
  show: {enabled: 'true'}
  details: {describe: [{property: API_PROVIDER, property_value: GIT_HTTPS_API}, {property: API_ALLOWED_PREFIXES, property_value: 'https://a/'}]}
  update: []
- case: disabled integration is enabled again
  spec: {name: I, apiProvider: git_https_api, apiAllowedPrefixes: ['https://a/']}
  tracked: []
  show: {enabled: 'false'}
  details: {describe: [{property: API_PROVIDER, property_value: GIT_HTTPS_API}, {property: API_ALLOWED_PREFIXES, property_value: 'https://a/'}]}
  update: [ALTER API INTEGRATION "I" SET ENABLED = TRUE]
- case: removed comment is reset
  spec: {name: I, apiProvider: git_https_api, apiAllowedPrefixes: ['https://a/']}
  tracked: [comment]
  show: {enabled: 'true', comment: c}
  details: {describe: [{property: API_PROVIDER, property_value: GIT_HTTPS_API}, {property: API_ALLOWED_PREFIXES, property_value: 'https://a/'}]}
  update: [ALTER API INTEGRATION "I" UNSET COMMENT]
- case: another object with the same name is not dropped
  spec: {name: I, apiProvider: git_https_api, apiAllowedPrefixes: ['https://a/']}
  claim: owned previous instance
  deleted: true
  rows: [{name: I, enabled: 'true'}]
  statements: []
- case: MCP with a dynamic client
  spec: &mcp {name: M, apiProvider: external_mcp, apiAllowedPrefixes: ['https://m/'], mcpAuthentication: {type: OAUTH_DYNAMIC_CLIENT, resourceUrl: 'https://m/a'}}
  create: CREATE API INTEGRATION "M" API_PROVIDER = EXTERNAL_MCP ENABLED = TRUE API_USER_AUTHENTICATION = (TYPE = OAUTH_DYNAMIC_CLIENT OAUTH_RESOURCE_URL = 'https://m/a') API_ALLOWED_PREFIXES = ('https://m/')
- case: MCP with a client of its own
  spec: {<<: *mcp, mcpAuthentication: {type: OAUTH2, clientId: i, clientSecret: {name: s, key: k}, tokenEndpoint: 'https://m/t', authorizationEndpoint: 'https://m/a', clientAuthMethod: CLIENT_SECRET_POST, refreshTokenValidity: 3600, allowedScopes: [a], resource: 'https://m/'}}
  secrets: {s: {k: hidden-value}}
  create: CREATE API INTEGRATION "M" API_PROVIDER = EXTERNAL_MCP ENABLED = TRUE API_USER_AUTHENTICATION = (TYPE = OAUTH2 OAUTH_CLIENT_ID = 'i' OAUTH_CLIENT_SECRET = 'hidden-value' OAUTH_TOKEN_ENDPOINT = 'https://m/t' OAUTH_AUTHORIZATION_ENDPOINT = 'https://m/a' OAUTH_CLIENT_AUTH_METHOD = CLIENT_SECRET_POST OAUTH_REFRESH_TOKEN_VALIDITY = 3600 OAUTH_ALLOWED_SCOPES = ('a') OAUTH_RESOURCE = 'https://m/') API_ALLOWED_PREFIXES = ('https://m/')
- case: another server of a dynamic client requires a recreation
  spec: {<<: *mcp, mcpAuthentication: {type: OAUTH_DYNAMIC_CLIENT, resourceUrl: 'https://m/b'}}
  old: *mcp
  recreate: [mcpAuthentication]
- case: a changed resource indicator that Snowflake does not show is sent
  spec: {<<: *mcp, mcpAuthentication: {type: OAUTH2, clientId: i, tokenEndpoint: 'https://m/t', authorizationEndpoint: 'https://m/a', clientAuthMethod: NONE, resource: 'https://m/'}}
  tracked: [mcpAuthentication]
  unsent: [mcpAuthentication]
  show: {enabled: 'true'}
  details: {describe: [{property: API_PROVIDER, property_value: EXTERNAL_MCP}, {property: API_ALLOWED_PREFIXES, property_value: 'https://m/'}, {property: API_USER_AUTHENTICATION, property_value: '{TYPE=OAUTH2, OAUTH_CLIENT_ID=i, OAUTH_TOKEN_ENDPOINT=https://m/t, OAUTH_AUTHORIZATION_ENDPOINT=https://m/a, OAUTH_CLIENT_AUTH_METHOD=NONE}'}]}
  update:
    - ALTER API INTEGRATION "M" SET API_USER_AUTHENTICATION = (TYPE = OAUTH2 OAUTH_CLIENT_ID = 'i' OAUTH_TOKEN_ENDPOINT = 'https://m/t' OAUTH_AUTHORIZATION_ENDPOINT = 'https://m/a' OAUTH_CLIENT_AUTH_METHOD = NONE OAUTH_RESOURCE = 'https://m/')
