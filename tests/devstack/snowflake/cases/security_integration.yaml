# The types, values and defaults in DESCRIBE, the type column of SHOW and the accepted UNSETs are those that
# terraform-provider-snowflake asserts against real accounts, in pkg/sdk/testint/security_integrations_gen_integration_test.go.
# The order of the rows is not recorded.

# https://docs.snowflake.com/en/sql-reference/sql/create-security-integration-saml2
SAML2:
  - {as: ACCOUNTADMIN, sql: "CREATE SECURITY INTEGRATION i TYPE = SAML2 SAML2_ISSUER = 'idp' SAML2_SSO_URL = 'https://idp/sso' SAML2_PROVIDER = 'custom' SAML2_X509_CERT = 'MIHYMIGLAhQJoF3NzfascZZEd7M44p5RTirAPjAFBgMrZXAwDjEMMAoGA1UEAwwDaWRwMCAXDTI2MTIyNjExMTMzNVoYDzIwNTEwODE3MTExMzM1WjAOMQwwCgYDVQQDDANpZHAwKjAFBgMrZXADIQARndJdmAONVHEnFDhu5Xc1etVRSsSqd/iG9mEyiBROZjAFBgMrZXADQQDyR6MFse3zGhXJQGD/cuBn6orRM54mBDFmXOjZfvTjUQ3R5Lf9k5rKODqcEbczKh+4xr6Z5M93QZC3s1A/IyUB'"}
  - {sql: SHOW SECURITY INTEGRATIONS LIKE 'I', rows: [{type: SAML2, category: SECURITY, enabled: 'true'}]}
  - sql: ALTER SECURITY INTEGRATION i SET ALLOWED_USER_DOMAINS = ('a.com', 'b.com'), SAML2_FORCE_AUTHN = TRUE SAML2_SIGN_REQUEST = TRUE
    status: Statement executed successfully.
  - sql: ALTER SECURITY INTEGRATION i SET SAML2_SNOWFLAKE_ACS_URL = 'https://fh00001.snowflakecomputing.com/fed/login'
    status: Statement executed successfully.
  - sql: ALTER SECURITY INTEGRATION i SET SAML2_POST_LOGOUT_REDIRECT_URL = 'http://idp/out' COMMENT = 'c'
    status: Statement executed successfully.
  - sql: ALTER SECURITY INTEGRATION i UNSET SAML2_FORCE_AUTHN, SAML2_REQUESTED_NAMEID_FORMAT, SAML2_POST_LOGOUT_REDIRECT_URL, COMMENT
    status: Statement executed successfully.
  - {sql: ALTER SECURITY INTEGRATION i REFRESH SAML2_SNOWFLAKE_PRIVATE_KEY, status: Statement executed successfully.}
  - sql: DESCRIBE SECURITY INTEGRATION i
    rows:
      - {property: SAML2_X509_CERT}
      - {property: SAML2_PROVIDER, property_value: CUSTOM}
      - {property: SAML2_ENABLE_SP_INITIATED, property_value: "false", property_type: Boolean, property_default: "false"}
      - {property: SAML2_SP_INITIATED_LOGIN_PAGE_LABEL, property_value: ""}
      - {property: SAML2_SSO_URL, property_value: "https://idp/sso"}
      - {property: SAML2_ISSUER, property_value: idp}
      - {property: SAML2_SNOWFLAKE_X509_CERT}
      - {property: SAML2_REQUESTED_NAMEID_FORMAT, property_value: "urn:oasis:names:tc:SAML:1.1:nameid-format:emailAddress"}
      - {property: SAML2_FORCE_AUTHN, property_value: "false"}
      - {property: SAML2_POST_LOGOUT_REDIRECT_URL, property_value: ""}
      - {property: SAML2_SIGN_REQUEST, property_value: "true"}
      - {property: SAML2_SNOWFLAKE_ACS_URL, property_value: "https://fh00001.snowflakecomputing.com/fed/login"}
      - {property: SAML2_SNOWFLAKE_ISSUER_URL}
      - {property: SAML2_SNOWFLAKE_METADATA}
      - {property: SAML2_DIGEST_METHODS_USED, property_value: "http://www.w3.org/2001/04/xmlenc#sha256"}
      - {property: SAML2_SIGNATURE_METHODS_USED}
      - {property: ALLOWED_USER_DOMAINS, property_value: "[a.com, b.com]", property_type: List, property_default: "[]"}
      - {property: ALLOWED_EMAIL_PATTERNS, property_value: ""}
      - {property: COMMENT, property_value: ""}
  - {sql: "CREATE SECURITY INTEGRATION j TYPE = SAML2 SAML2_ISSUER = 'idp' SAML2_SSO_URL = 'https://idp/sso' SAML2_PROVIDER = 'custom' SAML2_X509_CERT = 'MIHYMIGLAhQJoF3NzfascZZEd7M44p5RTirAPjAFBgMrZXAwDjEMMAoGA1UEAwwDaWRwMCAXDTI2MTIyNjExMTMzNVoYDzIwNTEwODE3MTExMzM1WjAOMQwwCgYDVQQDDANpZHAwKjAFBgMrZXADIQARndJdmAONVHEnFDhu5Xc1etVRSsSqd/iG9mEyiBROZjAFBgMrZXADQQDyR6MFse3zGhXJQGD/cuBn6orRM54mBDFmXOjZfvTjUQ3R5Lf9k5rKODqcEbczKh+4xr6Z5M93QZC3s1A/IyUB'", error: '003524', sqlstate: '22023'}
  - {sql: CREATE SECURITY INTEGRATION j TYPE = SAML2 SAML2_ISSUER = 'b', error: '002029', sqlstate: '42601', text: SAML2_SSO_URL}
  - {sql: ALTER SECURITY INTEGRATION i UNSET ENABLED, error: '999999', text: Cannot unset}
  - {sql: ALTER SECURITY INTEGRATION i UNSET ALLOWED_USER_DOMAINS, error: '999999', text: Cannot unset}
  - {sql: ALTER SECURITY INTEGRATION i SET ALLOWED_USER_DOMAINS = (), error: '001422', sqlstate: '22023'}
  - {sql: ALTER SECURITY INTEGRATION i SET SAML2_X509_CERT = 'MIIC', error: '001422', sqlstate: '22023'}
  - {sql: ALTER SECURITY INTEGRATION i SET SAML2_PROVIDER = 'PING', error: '001422', sqlstate: '22023'}
  - {sql: "ALTER SECURITY INTEGRATION i SET SAML2_SNOWFLAKE_ISSUER_URL = 'https://other.snowflakecomputing.com'", error: '001422', sqlstate: '22023'}
  - {sql: ALTER SECURITY INTEGRATION i SET SYNC_PASSWORD = TRUE, error: '001420', sqlstate: '22023'}
  - {sql: ALTER SECURITY INTEGRATION i REFRESH OAUTH_CLIENT_SECRET, error: '001420', sqlstate: '22023'}
  - {sql: ALTER INTEGRATION i SET ENABLED = FALSE, status: Statement executed successfully.}
  - {sql: SHOW SECURITY INTEGRATIONS LIKE 'I', rows: [{type: SAML2, category: SECURITY, enabled: 'false'}]}
  - {sql: DROP SECURITY INTEGRATION i, status: I successfully dropped.}
  - {sql: DROP SECURITY INTEGRATION i, error: '002003', sqlstate: '02000'}

# https://docs.snowflake.com/en/sql-reference/sql/create-security-integration-scim
SCIM:
  - {as: ACCOUNTADMIN, sql: CREATE NETWORK POLICY "np" ALLOWED_IP_LIST = ('127.0.0.1')}
  # The role must be granted to the creating role: https://github.com/snowflakedb/terraform-provider-snowflake/issues/1698
  - {sql: CREATE SECURITY INTEGRATION i TYPE = SCIM SCIM_CLIENT = 'OKTA' RUN_AS_ROLE = 'R2', error: '001008', sqlstate: '22023'}
  - GRANT ROLE r2 TO ROLE r
  - {sql: CREATE SECURITY INTEGRATION i TYPE = SCIM SCIM_CLIENT = 'GENERIC' RUN_AS_ROLE = '"R2"' NETWORK_POLICY = '"np"' SYNC_PASSWORD = TRUE, status: Integration I successfully created.}
  - {sql: SHOW SECURITY INTEGRATIONS LIKE 'I', rows: [{type: SCIM - GENERIC, category: SECURITY, enabled: 'true'}]}
  - ALTER ROLE r2 RENAME TO provisioner
  - sql: DESCRIBE SECURITY INTEGRATION i
    rows:
      - {property: ENABLED, property_value: "true", property_type: Boolean, property_default: "true"}
      - {property: NETWORK_POLICY, property_value: np, property_type: String, property_default: ""}
      - {property: RUN_AS_ROLE, property_value: PROVISIONER}
      - {property: SYNC_PASSWORD, property_value: "true", property_type: Boolean, property_default: "false"}
      - {property: COMMENT}
  - {sql: DROP NETWORK POLICY "np", error: '001492', sqlstate: '42601'}
  - {sql: ALTER SECURITY INTEGRATION i SET NETWORK_POLICY = 'np', error: '002003', sqlstate: '02000'}
  - sql: ALTER SECURITY INTEGRATION i UNSET NETWORK_POLICY, SYNC_PASSWORD, ENABLED
    status: Statement executed successfully.
  - DROP NETWORK POLICY "np"
  - SELECT SYSTEM$GENERATE_SCIM_ACCESS_TOKEN('I')
  - {sql: SELECT SYSTEM$GENERATE_SCIM_ACCESS_TOKEN('i'), error: '002003', sqlstate: '02000'}
  - {sql: SELECT SYSTEM$SHOW_OAUTH_CLIENT_SECRETS('I'), error: '999999', text: not of type OAUTH}
  - {sql: ALTER SECURITY INTEGRATION i SET RUN_AS_ROLE = 'R', error: '001420', sqlstate: '22023'}
  - {sql: ALTER SECURITY INTEGRATION i SET SCIM_CLIENT = 'OKTA', error: '001420', sqlstate: '22023'}
  - {sql: CREATE SECURITY INTEGRATION j TYPE = SCIM RUN_AS_ROLE = 'R', error: '002029', sqlstate: '42601', text: SCIM_CLIENT}
  # Recorded in pkg/testacc/resource_scim_integration_acceptance_test.go.
  - {sql: CREATE SECURITY INTEGRATION j TYPE = SCIM SCIM_CLIENT = 'OKTA' RUN_AS_ROLE = 'NOBODY', error: '001008', sqlstate: '22023', text: "invalid value [NOBODY] for parameter 'RUN_AS_ROLE'"}
  - {sql: CREATE SECURITY INTEGRATION j TYPE = SCIM SCIM_CLIENT = 'AZURE' RUN_AS_ROLE = 'R' SYNC_PASSWORD = FALSE, error: '001420', sqlstate: '22023', text: invalid property 'SYNC_PASSWORD'}
  - {sql: CREATE SECURITY INTEGRATION j TYPE = SCIM SCIM_CLIENT = 'AZURE' RUN_AS_ROLE = 'R', status: Integration J successfully created.}
  - {sql: ALTER SECURITY INTEGRATION j UNSET SYNC_PASSWORD, error: '001420', sqlstate: '22023'}

# https://docs.snowflake.com/en/sql-reference/sql/create-security-integration-oauth-snowflake
OAuth for a custom client:
  - {as: ACCOUNTADMIN, sql: "CREATE SECURITY INTEGRATION i TYPE = OAUTH OAUTH_CLIENT = CUSTOM OAUTH_CLIENT_TYPE = 'CONFIDENTIAL' OAUTH_REDIRECT_URI = 'https://app/cb'"}
  - {sql: SHOW SECURITY INTEGRATIONS LIKE 'I', rows: [{type: OAUTH - CUSTOM, category: SECURITY, enabled: 'true'}]}
  - sql: ALTER SECURITY INTEGRATION i SET PRE_AUTHORIZED_ROLES_LIST = ("R"), ALLOWED_ROLES_LIST = ('R', 'R2'), BLOCKED_ROLES_LIST = ("SUPPLIER")
    status: Statement executed successfully.
  - {sql: ALTER SECURITY INTEGRATION i SET OAUTH_REFRESH_TOKEN_VALIDITY = 12345 OAUTH_ENFORCE_PKCE = TRUE, status: Statement executed successfully.}
  - {sql: ALTER SECURITY INTEGRATION i SET OAUTH_CLIENT_RSA_PUBLIC_KEY = 'MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEUlHJig7ivGWTbmdGRtKIasIfD2p8V7FLZ9AkU+G0zhuA4dop8lR+rj3vDdlg3QBnniqyKr7F8xOnIVZmSSc5cw==', status: Statement executed successfully.}
  - sql: ALTER SECURITY INTEGRATION i UNSET OAUTH_CLIENT_RSA_PUBLIC_KEY_2, OAUTH_USE_SECONDARY_ROLES, NETWORK_POLICY
    status: Statement executed successfully.
  - sql: DESCRIBE SECURITY INTEGRATION i
    rows:
      - {property: ENABLED}
      - {property: OAUTH_REDIRECT_URI, property_value: "https://app/cb"}
      - {property: OAUTH_CLIENT_TYPE, property_value: CONFIDENTIAL, property_type: String, property_default: CONFIDENTIAL}
      - {property: OAUTH_ISSUE_REFRESH_TOKENS, property_value: "true", property_type: Boolean, property_default: "true"}
      - {property: OAUTH_REFRESH_TOKEN_VALIDITY, property_value: "12345", property_type: Long, property_default: "7776000"}
      - {property: OAUTH_ENFORCE_PKCE, property_value: "true"}
      - {property: OAUTH_USE_SECONDARY_ROLES, property_value: NONE, property_type: String, property_default: NONE}
      - {property: OAUTH_CLIENT_ID}
      - {property: OAUTH_AUTHORIZATION_ENDPOINT}
      - {property: OAUTH_ALLOWED_AUTHORIZATION_ENDPOINTS}
      - {property: OAUTH_TOKEN_ENDPOINT}
      - {property: OAUTH_ALLOWED_TOKEN_ENDPOINTS}
      - {property: PRE_AUTHORIZED_ROLES_LIST, property_value: R, property_type: List, property_default: "[]"}
      - {property: ALLOWED_ROLES_LIST, property_value: "R,R2"}
      - {property: BLOCKED_ROLES_LIST, property_value: "ACCOUNTADMIN,ORGADMIN,SECURITYADMIN,SUPPLIER"}
      - {property: OAUTH_ALLOW_NON_TLS_REDIRECT_URI}
      - {property: OAUTH_CLIENT_RSA_PUBLIC_KEY_FP, property_value: "SHA256:ZdC+yRDnTNDTrdNVILNOkS3pP2SNRHbMkDRjQPwTWqA="}
      - {property: OAUTH_CLIENT_RSA_PUBLIC_KEY_2_FP, property_value: ""}
      - {property: NETWORK_POLICY}
      - {property: COMMENT}
  - {sql: ALTER SECURITY INTEGRATION i SET OAUTH_USE_SECONDARY_ROLES = IMPLICIT, error: '999999', text: ALLOWED_ROLES_LIST}
  - {sql: "ALTER SECURITY INTEGRATION i SET OAUTH_REDIRECT_URI = 'http://app/cb'", error: '001422', sqlstate: '22023'}
  - {sql: ALTER SECURITY INTEGRATION i SET PRE_AUTHORIZED_ROLES_LIST = ('ACCOUNTADMIN'), error: '001008', sqlstate: '22023'}
  - {sql: ALTER SECURITY INTEGRATION i SET OAUTH_CLIENT_TYPE = 'PUBLIC', error: '001420', sqlstate: '22023'}
  - {sql: ALTER SECURITY INTEGRATION i SET OAUTH_CLIENT_RSA_PUBLIC_KEY = 'abcd', error: '001422', sqlstate: '22023'}
  - {sql: ALTER SECURITY INTEGRATION i UNSET OAUTH_ENFORCE_PKCE, error: '999999', text: Cannot unset}
  - {sql: CREATE SECURITY INTEGRATION j TYPE = OAUTH OAUTH_CLIENT = CUSTOM, error: '002029', sqlstate: '42601', text: OAUTH_CLIENT_TYPE}
  - sql: ALTER SECURITY INTEGRATION i SET OAUTH_REDIRECT_URI = 'http://app/cb' OAUTH_ALLOW_NON_TLS_REDIRECT_URI = TRUE
    status: Statement executed successfully.
  - sql: ALTER SECURITY INTEGRATION i SET ALLOWED_ROLES_LIST = (), OAUTH_USE_SECONDARY_ROLES = IMPLICIT
    status: Statement executed successfully.
  - {sql: ALTER SECURITY INTEGRATION i REFRESH OAUTH_CLIENT_SECRET_2, status: Statement executed successfully.}
  - SELECT SYSTEM$SHOW_OAUTH_CLIENT_SECRETS('I')
  - GRANT USAGE ON INTEGRATION i TO ROLE r
  - {as: R, sql: DESCRIBE INTEGRATION i, error: '003001', sqlstate: '42501', text: OWNERSHIP}
  - {sql: SELECT SYSTEM$SHOW_OAUTH_CLIENT_SECRETS('I'), error: '003001', sqlstate: '42501'}
  - {sql: ALTER SECURITY INTEGRATION i SET ENABLED = FALSE, error: '003001', sqlstate: '42501'}
  - {sql: CREATE SECURITY INTEGRATION j TYPE = OAUTH OAUTH_CLIENT = TABLEAU_SERVER, error: '003001', sqlstate: '42501'}

# https://docs.snowflake.com/en/sql-reference/sql/create-security-integration-oauth-snowflake
OAuth for partner applications:
  - {as: ACCOUNTADMIN, sql: CREATE SECURITY INTEGRATION i TYPE = OAUTH OAUTH_CLIENT = TABLEAU_DESKTOP}
  - {sql: SHOW SECURITY INTEGRATIONS LIKE 'I', rows: [{type: OAUTH - TABLEAU_DESKTOP, category: SECURITY, enabled: 'true'}]}
  - {sql: CREATE SECURITY INTEGRATION j TYPE = OAUTH OAUTH_CLIENT = TABLEAU_DESKTOP, error: '390950'}
  - {sql: CREATE SECURITY INTEGRATION j TYPE = OAUTH OAUTH_CLIENT = LOOKER, error: '002029', sqlstate: '42601', text: OAUTH_REDIRECT_URI}
  - {sql: ALTER SECURITY INTEGRATION i SET OAUTH_REFRESH_TOKEN_VALIDITY = 7776000, error: '001422', sqlstate: '22023'}
  - {sql: ALTER SECURITY INTEGRATION i SET OAUTH_ENFORCE_PKCE = TRUE, error: '001420', sqlstate: '22023'}
  - {sql: ALTER SECURITY INTEGRATION i UNSET NETWORK_POLICY, error: '999999', text: Cannot unset}
  - sql: ALTER SECURITY INTEGRATION i SET OAUTH_REFRESH_TOKEN_VALIDITY = 60, OAUTH_USE_SECONDARY_ROLES = IMPLICIT
    status: Statement executed successfully.
  - sql: ALTER SECURITY INTEGRATION i UNSET ENABLED, OAUTH_USE_SECONDARY_ROLES
    status: Statement executed successfully.
  - sql: CREATE SECURITY INTEGRATION j TYPE = OAUTH OAUTH_CLIENT = LOOKER OAUTH_REDIRECT_URI = 'http://example.com'
    status: Integration J successfully created.

# https://docs.snowflake.com/en/sql-reference/sql/create-security-integration-oauth-external
External OAuth:
  - {as: ACCOUNTADMIN, sql: "CREATE SECURITY INTEGRATION i TYPE = EXTERNAL_OAUTH ENABLED = FALSE EXTERNAL_OAUTH_TYPE = CUSTOM EXTERNAL_OAUTH_ISSUER = 'idp' EXTERNAL_OAUTH_TOKEN_USER_MAPPING_CLAIM = ('sub', 'upn') EXTERNAL_OAUTH_SNOWFLAKE_USER_MAPPING_ATTRIBUTE = 'LOGIN_NAME' EXTERNAL_OAUTH_JWS_KEYS_URL = 'https://idp/keys'"}
  - {sql: SHOW SECURITY INTEGRATIONS LIKE 'I', rows: [{type: EXTERNAL_OAUTH - CUSTOM, category: SECURITY, enabled: 'false'}]}
  - sql: ALTER SECURITY INTEGRATION i SET EXTERNAL_OAUTH_AUDIENCE_LIST = ('a', 'b'), EXTERNAL_OAUTH_SCOPE_DELIMITER = ' '
    status: Statement executed successfully.
  - sql: ALTER SECURITY INTEGRATION i SET EXTERNAL_OAUTH_ALLOWED_ROLES_LIST = ("R"), EXTERNAL_OAUTH_ANY_ROLE_MODE = ENABLE
    status: Statement executed successfully.
  - {sql: ALTER SECURITY INTEGRATION i UNSET ENABLED, status: Statement executed successfully.}
  - sql: DESCRIBE SECURITY INTEGRATION i
    rows:
      - {property: ENABLED, property_value: "true"}
      - {property: EXTERNAL_OAUTH_ISSUER, property_value: idp}
      - {property: EXTERNAL_OAUTH_JWS_KEYS_URL, property_value: "https://idp/keys", property_type: Object, property_default: ""}
      - {property: EXTERNAL_OAUTH_ANY_ROLE_MODE, property_value: ENABLE, property_type: String, property_default: ""}
      - {property: EXTERNAL_OAUTH_SCOPE_MAPPING_ATTRIBUTE, property_value: scp, property_type: String, property_default: scp}
      - {property: EXTERNAL_OAUTH_RSA_PUBLIC_KEY}
      - {property: EXTERNAL_OAUTH_RSA_PUBLIC_KEY_2}
      - {property: EXTERNAL_OAUTH_BLOCKED_ROLES_LIST, property_value: "ACCOUNTADMIN,ORGADMIN,SECURITYADMIN"}
      - {property: EXTERNAL_OAUTH_ALLOWED_ROLES_LIST, property_value: R, property_type: List, property_default: "[]"}
      - {property: EXTERNAL_OAUTH_AUDIENCE_LIST, property_value: "a,b"}
      - {property: EXTERNAL_OAUTH_TOKEN_USER_MAPPING_CLAIM, property_value: "['sub', 'upn']", property_type: Object}
      - {property: EXTERNAL_OAUTH_SNOWFLAKE_USER_MAPPING_ATTRIBUTE}
      - {property: EXTERNAL_OAUTH_SCOPE_DELIMITER, property_value: " ", property_type: String, property_default: ","}
      - {property: NETWORK_POLICY}
      - {property: COMMENT}
  - {sql: "CREATE SECURITY INTEGRATION j TYPE = EXTERNAL_OAUTH ENABLED = FALSE EXTERNAL_OAUTH_TYPE = CUSTOM EXTERNAL_OAUTH_ISSUER = 'idp' EXTERNAL_OAUTH_TOKEN_USER_MAPPING_CLAIM = ('sub', 'upn') EXTERNAL_OAUTH_SNOWFLAKE_USER_MAPPING_ATTRIBUTE = 'LOGIN_NAME' EXTERNAL_OAUTH_JWS_KEYS_URL = 'https://idp/keys'", error: '003524', sqlstate: '22023'}
  - {sql: "CREATE SECURITY INTEGRATION j TYPE = EXTERNAL_OAUTH ENABLED = FALSE EXTERNAL_OAUTH_TYPE = CUSTOM EXTERNAL_OAUTH_ISSUER = 'b' EXTERNAL_OAUTH_TOKEN_USER_MAPPING_CLAIM = ('sub', 'upn') EXTERNAL_OAUTH_SNOWFLAKE_USER_MAPPING_ATTRIBUTE = 'LOGIN_NAME'", error: '002029', sqlstate: '42601'}
  - {sql: ALTER SECURITY INTEGRATION i SET EXTERNAL_OAUTH_BLOCKED_ROLES_LIST = ('R2'), error: '999999', text: cannot both}
  - {sql: ALTER SECURITY INTEGRATION i SET EXTERNAL_OAUTH_RSA_PUBLIC_KEY = 'MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEUlHJig7ivGWTbmdGRtKIasIfD2p8V7FLZ9AkU+G0zhuA4dop8lR+rj3vDdlg3QBnniqyKr7F8xOnIVZmSSc5cw==', error: '999999', text: cannot both}
  - {sql: "ALTER SECURITY INTEGRATION i SET EXTERNAL_OAUTH_JWS_KEYS_URL = ('https://a', 'https://b')", error: '999999', text: AZURE}
  - {sql: "ALTER SECURITY INTEGRATION i SET EXTERNAL_OAUTH_JWS_KEYS_URL = 'http://a'", error: '001422', sqlstate: '22023'}
  - {sql: ALTER SECURITY INTEGRATION i SET EXTERNAL_OAUTH_TYPE = OKTA, error: '999999', text: CUSTOM}
  - {sql: ALTER SECURITY INTEGRATION i UNSET COMMENT, error: '999999', text: Cannot unset}
  - {sql: ALTER SECURITY INTEGRATION i UNSET EXTERNAL_OAUTH_AUDIENCE_LIST, status: Statement executed successfully.}
  - sql: ALTER SECURITY INTEGRATION i SET EXTERNAL_OAUTH_TYPE = AZURE, EXTERNAL_OAUTH_JWS_KEYS_URL = ('https://a', 'https://b')
    status: Statement executed successfully.
  - {sql: SHOW SECURITY INTEGRATIONS LIKE 'I', rows: [{type: EXTERNAL_OAUTH - AZURE, category: SECURITY, enabled: 'true'}]}

# https://docs.snowflake.com/en/sql-reference/sql/create-security-integration-api-auth
API authentication:
  - {as: ACCOUNTADMIN, sql: CREATE SECURITY INTEGRATION i TYPE = API_AUTHENTICATION AUTH_TYPE = OAUTH2 ENABLED = FALSE OAUTH_CLIENT_ID = 'id' OAUTH_CLIENT_SECRET = 'foo' OAUTH_GRANT = CLIENT_CREDENTIALS OAUTH_ALLOWED_SCOPES = ('foo')}
  - {sql: SHOW SECURITY INTEGRATIONS LIKE 'I', rows: [{type: API_AUTHENTICATION, category: SECURITY, enabled: 'false'}]}
  - sql: ALTER SECURITY INTEGRATION i SET OAUTH_TOKEN_ENDPOINT = 'http://example.com', OAUTH_ACCESS_TOKEN_VALIDITY = 31337
    status: Statement executed successfully.
  - {sql: ALTER SECURITY INTEGRATION i SET OAUTH_CLIENT_SECRET = 'bar' OAUTH_GRANT = 'CLIENT_CREDENTIALS', status: Statement executed successfully.}
  - sql: ALTER SECURITY INTEGRATION i UNSET ENABLED, COMMENT
    status: Statement executed successfully.
  - sql: DESCRIBE SECURITY INTEGRATION i
    rows:
      - {property: ENABLED, property_value: "true", property_type: Boolean, property_default: "true"}
      - {property: OAUTH_ACCESS_TOKEN_VALIDITY, property_value: "31337", property_type: Long, property_default: ""}
      - {property: OAUTH_REFRESH_TOKEN_VALIDITY, property_value: "7776000", property_type: Long, property_default: "7776000"}
      - {property: OAUTH_CLIENT_ID, property_value: id}
      - {property: OAUTH_CLIENT_AUTH_METHOD, property_value: CLIENT_SECRET_BASIC, property_type: String, property_default: CLIENT_SECRET_BASIC}
      - {property: OAUTH_AUTHORIZATION_ENDPOINT, property_value: ""}
      - {property: OAUTH_TOKEN_ENDPOINT, property_value: "http://example.com"}
      - {property: OAUTH_ALLOWED_SCOPES, property_value: "[foo]", property_type: List, property_default: "[]"}
      - {property: OAUTH_GRANT, property_value: CLIENT_CREDENTIALS}
      - {property: PARENT_INTEGRATION, property_value: ""}
      - {property: AUTH_TYPE, property_value: OAUTH2}
      - {property: OAUTH_ASSERTION_ISSUER, property_value: ""}
      - {property: COMMENT}
  - {sql: ALTER SECURITY INTEGRATION i UNSET OAUTH_TOKEN_ENDPOINT, error: '999999', text: Cannot unset}
  - {sql: ALTER SECURITY INTEGRATION i SET OAUTH_ALLOWED_SCOPES = (), error: '001422', sqlstate: '22023'}
  - {sql: ALTER SECURITY INTEGRATION i SET OAUTH_ASSERTION_ISSUER = 'a', error: '001420', sqlstate: '22023'}
  - {sql: CREATE SECURITY INTEGRATION i TYPE = API_AUTHENTICATION AUTH_TYPE = OAUTH2 ENABLED = FALSE OAUTH_CLIENT_ID = 'id' OAUTH_CLIENT_SECRET = 'foo', error: '002002', sqlstate: '42710'}
  - {sql: CREATE SECURITY INTEGRATION j TYPE = API_AUTHENTICATION AUTH_TYPE = OAUTH2, error: '002029', sqlstate: '42601'}
  - {sql: CREATE SECURITY INTEGRATION j TYPE = API_AUTHENTICATION AUTH_TYPE = OAUTH2 ENABLED = FALSE OAUTH_CLIENT_ID = 'id' OAUTH_CLIENT_SECRET = 'foo' OAUTH_GRANT = JWT_BEARER, error: '002029', sqlstate: '42601', text: OAUTH_ASSERTION_ISSUER}
  - {sql: CREATE SECURITY INTEGRATION j TYPE = API_AUTHENTICATION AUTH_TYPE = OAUTH2 ENABLED = FALSE OAUTH_CLIENT_ID = 'id' OAUTH_CLIENT_SECRET = 'foo' OAUTH_GRANT = JWT_BEARER OAUTH_ASSERTION_ISSUER = 'a', error: '999999', text: Invalid value specified for property 'OAUTH_CLIENT_SECRET'}
  - {sql: CREATE SECURITY INTEGRATION j TYPE = API_AUTHENTICATION AUTH_TYPE = OAUTH2 ENABLED = FALSE OAUTH_CLIENT_ID = 'id' OAUTH_CLIENT_SECRET = 'MIIEvQ==' OAUTH_GRANT = JWT_BEARER OAUTH_ASSERTION_ISSUER = 'a', status: Integration J successfully created.}
  - {sql: DROP INTEGRATION j, status: J successfully dropped.}

# https://docs.snowflake.com/en/sql-reference/sql/create-security-integration-api-auth
API authentication with an authorization code:
  - {as: ACCOUNTADMIN, sql: "CREATE SECURITY INTEGRATION i TYPE = API_AUTHENTICATION AUTH_TYPE = OAUTH2 ENABLED = TRUE OAUTH_CLIENT_ID = 'id' OAUTH_CLIENT_SECRET = 'foo' OAUTH_GRANT = AUTHORIZATION_CODE OAUTH_AUTHORIZATION_ENDPOINT = 'https://example.com/a'"}
  - {sql: SHOW SECURITY INTEGRATIONS LIKE 'I', rows: [{type: API_AUTHENTICATION}]}
