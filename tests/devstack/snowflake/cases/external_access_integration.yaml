# seen: terraform-provider-snowflake, pkg/sdk/testint/external_access_integrations_gen_integration_test.go
create, alter and drop:
  - &database {as: ACCOUNTADMIN, sql: CREATE DATABASE d}
  - &rule CREATE NETWORK RULE r TYPE = HOST_PORT MODE = EGRESS VALUE_LIST = ('example.com')
  - CREATE NETWORK RULE "r 2" TYPE = HOST_PORT MODE = EGRESS VALUE_LIST = ('example.org')
  - &secret CREATE SECRET s TYPE = GENERIC_STRING SECRET_STRING = 'x'
  - {sql: CREATE EXTERNAL ACCESS INTEGRATION e ALLOWED_NETWORK_RULES = (r) ENABLED = TRUE, status: &created Integration E successfully created.}
  - sql: SHOW EXTERNAL ACCESS INTEGRATIONS
    columns: [name, type, category, enabled, comment, created_on]
    rows: [{name: E, type: EXTERNAL_ACCESS, category: EXTERNAL_ACCESS, enabled: 'true', comment: null}]
  - sql: DESCRIBE EXTERNAL ACCESS INTEGRATION e
    columns: [property, property_type, property_value, property_default]
    rows:
      - {property: ENABLED, property_value: 'true'}
      - {property: ALLOWED_NETWORK_RULES, property_type: List, property_value: '[D.PUBLIC.R]'}
      - {property: ALLOWED_AUTHENTICATION_SECRETS, property_value: '[]'}
      - {property: ALLOWED_API_AUTHENTICATION_INTEGRATIONS, property_value: '[]'}
      - {property: COMMENT, property_value: ''}
  - {sql: CREATE EXTERNAL ACCESS INTEGRATION e ALLOWED_NETWORK_RULES = (r) ENABLED = TRUE, error: '002002', text: already exists}
  - {sql: "CREATE OR REPLACE EXTERNAL ACCESS INTEGRATION e ALLOWED_NETWORK_RULES = (r) ENABLED = FALSE COMMENT = 'c'", status: *created}
  - {sql: SHOW INTEGRATIONS LIKE 'e', rows: [{enabled: 'false', comment: c}]}
  - sql: ALTER EXTERNAL ACCESS INTEGRATION e SET ALLOWED_NETWORK_RULES = (r, d.public."r 2") ALLOWED_AUTHENTICATION_SECRETS = (s)
    status: &done Statement executed successfully.
  - {sql: DESC INTEGRATION e, rows: [{}, {property_value: '[D.PUBLIC.R, D.PUBLIC."r 2"]'}, {property_value: '[D.PUBLIC.S]'}, {}, {}]}
  - {sql: ALTER EXTERNAL ACCESS INTEGRATION e SET ALLOWED_AUTHENTICATION_SECRETS = all, status: *done}
  - {sql: DESC INTEGRATION e, rows: [{}, {}, {property_value: '[ALL]'}, {}, {}]}
  - {sql: ALTER EXTERNAL ACCESS INTEGRATION e SET ALLOWED_AUTHENTICATION_SECRETS = none, status: *done}
  - {sql: DESC INTEGRATION e, rows: [{}, {}, {property_value: '[]'}, {}, {}]}
  - {sql: ALTER EXTERNAL ACCESS INTEGRATION e SET ALLOWED_API_AUTHENTICATION_INTEGRATIONS = none, status: *done}
  - {sql: 'ALTER EXTERNAL ACCESS INTEGRATION e UNSET ALLOWED_NETWORK_RULES, ALLOWED_AUTHENTICATION_SECRETS, ENABLED, COMMENT', status: *done}
  - {sql: DESC INTEGRATION e, rows: [{property_value: 'true'}, {property_value: '[]'}, {property_value: '[]'}, {}, {property_value: ''}]}
  - {sql: DROP EXTERNAL ACCESS INTEGRATION e, status: E successfully dropped.}
  - {sql: DROP EXTERNAL ACCESS INTEGRATION e, error: '002003', text: Integration 'E'}
  - {sql: DESC EXTERNAL ACCESS INTEGRATION e, error: '002003', text: Integration 'E'}
  - {sql: DROP EXTERNAL ACCESS INTEGRATION IF EXISTS e, status: Drop statement executed successfully (E already dropped).}

# https://docs.snowflake.com/en/sql-reference/sql/create-external-access-integration
required properties and referenced objects:
  - *database
  - *rule
  - *secret
  - CREATE NETWORK RULE ingress TYPE = IPV4 VALUE_LIST = ('10.0.0.1')
  - {sql: CREATE EXTERNAL ACCESS INTEGRATION e ENABLED = TRUE, error: '002029', text: ALLOWED_NETWORK_RULES}
  - {sql: CREATE EXTERNAL ACCESS INTEGRATION e ALLOWED_NETWORK_RULES = (r), error: '002029', text: ENABLED}
  - {sql: CREATE EXTERNAL ACCESS INTEGRATION e ALLOWED_NETWORK_RULES = r ENABLED = TRUE, error: '999999', text: ALLOWED_NETWORK_RULES}
  - {sql: CREATE EXTERNAL ACCESS INTEGRATION e ALLOWED_NETWORK_RULES = (7) ENABLED = TRUE, error: '001008', text: ALLOWED_NETWORK_RULES}
  - {sql: CREATE EXTERNAL ACCESS INTEGRATION e ALLOWED_NETWORK_RULES = (nope) ENABLED = TRUE, error: '002003', text: NOPE}
  - {sql: CREATE EXTERNAL ACCESS INTEGRATION e ALLOWED_NETWORK_RULES = (ingress) ENABLED = TRUE, error: '999999', text: mode EGRESS}
  - {sql: CREATE EXTERNAL ACCESS INTEGRATION e ALLOWED_NETWORK_RULES = (r) ENABLED = 1, error: '001008', text: ENABLED}
  - {sql: CREATE EXTERNAL ACCESS INTEGRATION e TYPE = EXTERNAL_ACCESS ALLOWED_NETWORK_RULES = (r) ENABLED = TRUE, error: '001420', text: TYPE}
  - {sql: CREATE EXTERNAL ACCESS INTEGRATION e ALLOWED_NETWORK_RULES = (r) ALLOWED_AUTHENTICATION_SECRETS = (all) ENABLED = TRUE, status: *created}
  - {sql: DESC INTEGRATION e, rows: [{}, {}, {property_value: '[ALL]'}, {}, {}]}
  - {sql: ALTER EXTERNAL ACCESS INTEGRATION e SET ALLOWED_AUTHENTICATION_SECRETS = (none), status: *done}
  - {sql: ALTER EXTERNAL ACCESS INTEGRATION e SET ALLOWED_AUTHENTICATION_SECRETS = (nope), error: '002003', text: Secret 'D.PUBLIC.NOPE'}
  - {sql: ALTER EXTERNAL ACCESS INTEGRATION e SET ALLOWED_API_AUTHENTICATION_INTEGRATIONS = (nope), error: '002003', text: Integration 'NOPE'}
  - {sql: ALTER EXTERNAL ACCESS INTEGRATION e SET ALLOWED_API_AUTHENTICATION_INTEGRATIONS = (e), error: '999999', text: is not a security integration}
  - {sql: ALTER EXTERNAL ACCESS INTEGRATION e SET ALLOWED_API_AUTHENTICATION_INTEGRATIONS = all, error: '999999', text: ALLOWED_API}
  - {sql: ALTER EXTERNAL ACCESS INTEGRATION e RENAME TO f, error: '000002', text: renaming}
  - {sql: ALTER EXTERNAL ACCESS INTEGRATION f SET ENABLED = TRUE, error: '002003', text: Integration 'F'}
  - {sql: ALTER EXTERNAL ACCESS INTEGRATION IF EXISTS f SET ENABLED = TRUE, status: *done}
  - {sql: ALTER EXTERNAL ACCESS INTEGRATION e SET ALLOWED_AUTHENTICATION_SECRETS = (s), status: *done}
  - {sql: ALTER SCHEMA public RENAME TO p, status: *done}
  - {sql: DESC INTEGRATION e, rows: [{}, {property_value: '[D.P.R]'}, {property_value: '[D.P.S]'}, {}, {}]}
  - {sql: DROP SECRET d.p.s, status: S successfully dropped.}
  - {sql: DESC INTEGRATION e, rows: [{}, {}, {property_value: '[]'}, {}, {}]}

# https://docs.snowflake.com/en/sql-reference/sql/create-external-access-integration#access-control-requirements
privileges:
  - *database
  - *rule
  - *secret
  - GRANT USAGE ON DATABASE d TO ROLE r2
  - GRANT USAGE ON SCHEMA public TO ROLE r2
  - GRANT USAGE ON NETWORK RULE r TO ROLE r2
  - GRANT READ ON SECRET s TO ROLE r2
  - CREATE EXTERNAL ACCESS INTEGRATION other ALLOWED_NETWORK_RULES = (r) ENABLED = TRUE
  - {as: R2, sql: CREATE EXTERNAL ACCESS INTEGRATION e ALLOWED_NETWORK_RULES = (d.public.r) ENABLED = TRUE, error: '003001', text: account}
  - {sql: SHOW EXTERNAL ACCESS INTEGRATIONS, rows: []}
  - {as: ACCOUNTADMIN, sql: GRANT CREATE INTEGRATION ON ACCOUNT TO ROLE r2, status: *done}
  - {sql: GRANT USAGE ON INTEGRATION other TO ROLE r2, status: *done}
  - {as: R2, sql: CREATE EXTERNAL ACCESS INTEGRATION e ALLOWED_NETWORK_RULES = (d.public.r) ENABLED = TRUE, status: *created}
  - {sql: ALTER EXTERNAL ACCESS INTEGRATION e SET ALLOWED_AUTHENTICATION_SECRETS = (d.public.s), error: '003001', text: secret}
  - {sql: ALTER EXTERNAL ACCESS INTEGRATION other SET ENABLED = FALSE, error: '003001', text: integration}
  - {sql: DROP INTEGRATION other, error: '003001', text: integration}
  - {sql: SHOW EXTERNAL ACCESS INTEGRATIONS, rows: [{name: E}, {name: OTHER}]}
