# https://docs.snowflake.com/en/sql-reference/sql/alter-account; seen: mlorek/frostlake NetworkPolicyTest, SecurityObjectGrantsTest
attach to the account:
  - {as: SECURITYADMIN, sql: CREATE NETWORK POLICY np ALLOWED_IP_LIST = ('127.0.0.1')}
  - CREATE NETWORK POLICY other ALLOWED_IP_LIST = ('127.0.0.0/8')
  - {sql: SHOW PARAMETERS LIKE 'network_policy' IN ACCOUNT, rows: [{key: NETWORK_POLICY, value: '', default: '', level: '', description: Network policy assigned for the given target., type: STRING}]}
  - {sql: ALTER ACCOUNT SET NETWORK_POLICY = np, status: Statement executed successfully., effect: ["alter ACCOUNT DEVSTACK {NETWORK_POLICY: None -> 'NP'}"]}
  - {sql: SHOW PARAMETERS LIKE 'NETWORK_POLICY' IN ACCOUNT, rows: [{value: NP, level: ACCOUNT}]}
  - {sql: ALTER ACCOUNT SET NETWORK_POLICY = 'other', effect: ["alter ACCOUNT DEVSTACK {NETWORK_POLICY: 'NP' -> 'OTHER'}"]}
  - {sql: ALTER ACCOUNT UNSET NETWORK_POLICY, effect: ["alter ACCOUNT DEVSTACK {NETWORK_POLICY: 'OTHER' -> None}"]}
  - {sql: ALTER ACCOUNT UNSET NETWORK_POLICY, status: Statement executed successfully., effect: []}
  - {sql: ALTER ACCOUNT SET NETWORK_POLICY = nope, error: '002003', sqlstate: '02000', text: Network policy 'NOPE' does not exist or not authorized.}
  - {sql: ALTER ACCOUNT SET NETWORK_POLICY = NULL, error: '001008', sqlstate: '22023', text: "invalid value [NULL] for parameter 'NETWORK_POLICY'"}
  - {sql: ALTER ACCOUNT SET NETWORK_POLICY = (np), error: '001008', sqlstate: '22023', text: NETWORK_POLICY}
  - {sql: ALTER ACCOUNT SET NETWORK_POLICY np, error: '001003', sqlstate: '42000', text: "unexpected 'np'"}
  - {sql: ALTER SESSION SET NETWORK_POLICY = np, error: '001420', sqlstate: '22023', text: invalid property 'NETWORK_POLICY' for 'SESSION'}

# https://docs.snowflake.com/en/sql-reference/sql/alter-user; seen: mlorek/frostlake SecurityObjectGrantsTest
attach to a user:
  - {as: ACCOUNTADMIN, sql: CREATE NETWORK POLICY np ALLOWED_IP_LIST = ('1.1.1.1')}
  - CREATE NETWORK POLICY "a b" ALLOWED_IP_LIST = ('1.1.1.1')
  - CREATE NETWORK POLICY mine ALLOWED_IP_LIST = ('127.0.0.1')
  - CREATE USER bob
  - {sql: SHOW PARAMETERS LIKE 'NETWORK%' IN USER bob, rows: [{key: NETWORK_POLICY, value: '', level: ''}]}
  - {sql: ALTER USER bob SET NETWORK_POLICY = np, effect: ["alter USER BOB {NETWORK_POLICY: None -> 'NP'}"]}
  - {sql: SHOW PARAMETERS LIKE 'NETWORK_POLICY' IN USER bob, rows: [{value: NP, level: USER}]}
  - {sql: ALTER USER bob SET NETWORK_POLICY = "a b", effect: ["alter USER BOB {NETWORK_POLICY: 'NP' -> 'a b'}"]}
  - {sql: ALTER USER bob UNSET NETWORK_POLICY, effect: ["alter USER BOB {NETWORK_POLICY: 'a b' -> None}"]}
  - ALTER ACCOUNT SET NETWORK_POLICY = mine
  - {sql: SHOW PARAMETERS LIKE 'NETWORK_POLICY' IN USER bob, rows: [{value: MINE, level: ACCOUNT}]}
  - {sql: CREATE USER eve NETWORK_POLICY = np, status: User EVE successfully created.}
  - {sql: SHOW PARAMETERS LIKE 'NETWORK_POLICY' IN USER eve, rows: [{value: NP, level: USER}]}
  - {sql: ALTER USER bob SET NETWORK_POLICY = nope, error: '002003', sqlstate: '02000', text: Network policy 'NOPE'}
  - {sql: ALTER USER nope SET NETWORK_POLICY = np, error: '002003', sqlstate: '02000', text: User 'NOPE' does not exist or not authorized. Your primary role ACCOUNTADMIN must have USAGE granted on ACCOUNT FH00001.}
  - {sql: ALTER USER IF EXISTS nope SET NETWORK_POLICY = np, effect: []}
  - {sql: ALTER USER IF EXISTS nope UNSET NETWORK_POLICY, effect: []}

# https://docs.snowflake.com/en/sql-reference/sql/drop-network-policy; seen: snowflakedb/terraform-provider-snowflake docs/guides/unassigning_policies.md
an attached policy cannot be dropped:
  - {as: ACCOUNTADMIN, sql: CREATE NETWORK POLICY np ALLOWED_IP_LIST = ('127.0.0.1')}
  - CREATE USER bob NETWORK_POLICY = np
  - {sql: DROP NETWORK POLICY np, error: '001492', sqlstate: '42601',
     message: "SQL compilation error:\nCannot perform Drop operation on network policy NP. The policy is attached to USER with name BOB. Unset the network policy from USER and try the Drop operation again."}
  - {sql: CREATE OR REPLACE NETWORK POLICY np, error: '999999', sqlstate: '99999', text: Network policy NP cannot be replaced as it is attached to USER BOB.}
  - {sql: CREATE OR ALTER NETWORK POLICY np, error: '999999', sqlstate: '99999', text: Network policy NP cannot be replaced as it is attached to USER BOB.}
  - {sql: ALTER NETWORK POLICY np RENAME TO q, effect: ["alter NETWORK POLICY NP {name: 'NP' -> 'Q'}", "alter USER BOB {NETWORK_POLICY: 'NP' -> 'Q'}"]}
  - {sql: SHOW PARAMETERS LIKE 'NETWORK_POLICY' IN USER bob, rows: [{value: Q, level: USER}]}
  - ALTER ACCOUNT SET NETWORK_POLICY = q
  - {sql: DROP NETWORK POLICY IF EXISTS q, error: '001492', sqlstate: '42601', text: The policy is attached to ACCOUNT with name DEVSTACK.}
  - {sql: DROP USER bob, status: BOB successfully dropped.}
  - {sql: ALTER ACCOUNT UNSET NETWORK_POLICY, status: Statement executed successfully.}
  - {sql: DROP NETWORK POLICY q, status: Q successfully dropped.}

# https://docs.snowflake.com/en/sql-reference/sql/create-network-policy, https://docs.snowflake.com/en/sql-reference/sql/alter-network-policy; seen: 098506 in the notes of a Terraform exercise
a session cannot lock itself out:
  - {as: ACCOUNTADMIN, sql: CREATE NETWORK POLICY e}
  - {sql: ALTER ACCOUNT SET NETWORK_POLICY = e, error: '098519', sqlstate: '22023', message: Empty network policy E cannot be active.}
  - {sql: ALTER USER u SET NETWORK_POLICY = e, error: '098519', sqlstate: '22023', text: Empty network policy E}
  - CREATE NETWORK POLICY np ALLOWED_IP_LIST = ('1.2.3.4')
  - {sql: ALTER ACCOUNT SET NETWORK_POLICY = np, error: '999999', sqlstate: '99999',
     message: "SQL compilation error:\nNetwork policy NP cannot be activated. Requestor IP address/Token, 127.0.0.1, must be included in the allowed_ip_list or allowed network rules. To add the specific IP, execute command \"ALTER NETWORK POLICY NP SET ALLOWED_IP_LIST=('127.0.0.1');\". Similarly, a CIDR block of IP addresses can be added instead of the specific IP address."}
  - {sql: "ALTER NETWORK POLICY np SET ALLOWED_IP_LIST = ('127.0.0.1') BLOCKED_IP_LIST = ('127.0.0.0/8')", status: Statement executed successfully.}
  - {sql: ALTER ACCOUNT SET NETWORK_POLICY = np, error: '999999', sqlstate: '99999', text: cannot be activated}
  - {sql: ALTER NETWORK POLICY np UNSET BLOCKED_IP_LIST, status: Statement executed successfully.}
  - {sql: ALTER ACCOUNT SET NETWORK_POLICY = np, status: Statement executed successfully.}
  - {sql: "ALTER NETWORK POLICY np SET ALLOWED_IP_LIST = ('1.2.3.4')", error: '098506', sqlstate: '22023', message: Changes cannot be applied to the network policy NP because current IP address/token 127.0.0.1 is not allowed in it.}
  - {sql: "ALTER NETWORK POLICY np SET BLOCKED_IP_LIST = ('127.0.0.1')", error: '098506', sqlstate: '22023', text: NP}
  - {sql: ALTER NETWORK POLICY np UNSET ALLOWED_IP_LIST, error: '098519', sqlstate: '22023', text: Empty network policy NP cannot be active.}
  - {sql: "ALTER NETWORK POLICY np SET ALLOWED_IP_LIST = ('0.0.0.0/0')", status: Statement executed successfully.}

# https://docs.snowflake.com/en/user-guide/network-policies
the lockout check includes network rules:
  - CREATE DATABASE d
  - CREATE NETWORK RULE d.public.here TYPE = IPV4 VALUE_LIST = ('127.0.0.0/8')
  - CREATE NETWORK RULE d.public.link TYPE = AWSVPCEID VALUE_LIST = ('vpce-1')
  - {as: ACCOUNTADMIN, sql: CREATE NETWORK POLICY a ALLOWED_NETWORK_RULE_LIST = (d.public.here)}
  - CREATE NETWORK POLICY b ALLOWED_NETWORK_RULE_LIST = (d.public.link)
  - CREATE NETWORK POLICY c ALLOWED_NETWORK_RULE_LIST = (d.public.link) BLOCKED_NETWORK_RULE_LIST = (d.public.here)
  - CREATE NETWORK POLICY e BLOCKED_IP_LIST = ('9.9.9.9')
  - {sql: ALTER ACCOUNT SET NETWORK_POLICY = a, status: Statement executed successfully.}
  - {sql: ALTER ACCOUNT SET NETWORK_POLICY = b, status: Statement executed successfully.}
  - {sql: ALTER ACCOUNT SET NETWORK_POLICY = c, error: '999999', sqlstate: '99999', text: Network policy C cannot be activated.}
  - {sql: ALTER ACCOUNT SET NETWORK_POLICY = e, error: '999999', sqlstate: '99999', text: Network policy E cannot be activated.}
  - {sql: ALTER NETWORK POLICY b ADD BLOCKED_NETWORK_RULE_LIST = (d.public.here), error: '098506', sqlstate: '22023', text: network policy B}
  - {as: R, sql: DROP NETWORK RULE d.public.link, error: '999999', sqlstate: '99999', text: associated with some network policies}

# https://docs.snowflake.com/en/user-guide/network-policies
the policy of the session's user overrides the account's:
  - {as: ACCOUNTADMIN, sql: CREATE NETWORK POLICY open ALLOWED_IP_LIST = ('127.0.0.1')}
  - CREATE NETWORK POLICY shut ALLOWED_IP_LIST = ('1.2.3.4')
  - GRANT ROLE ACCOUNTADMIN TO USER u
  - {as: ACCOUNTADMIN, user: U, sql: ALTER USER u SET NETWORK_POLICY = shut, error: '999999', sqlstate: '99999', text: Network policy SHUT cannot be activated.}
  - {sql: ALTER USER u SET NETWORK_POLICY = open, status: Statement executed successfully.}
  - {sql: ALTER ACCOUNT SET NETWORK_POLICY = shut, status: Statement executed successfully.}
  - {sql: "ALTER NETWORK POLICY shut SET ALLOWED_IP_LIST = ('2.2.2.2')", status: Statement executed successfully.}
  - {sql: "ALTER NETWORK POLICY open SET ALLOWED_IP_LIST = ('2.2.2.2')", error: '098506', sqlstate: '22023', text: network policy OPEN}

# https://docs.snowflake.com/en/sql-reference/sql/create-network-policy: privileges for activating a policy
privileges:
  - {as: SECURITYADMIN, sql: CREATE NETWORK POLICY np ALLOWED_IP_LIST = ('127.0.0.1')}
  - {as: R, sql: ALTER ACCOUNT SET NETWORK_POLICY = np, error: '003001', sqlstate: '42501', text: account}
  - {as: SECURITYADMIN, sql: "ALTER ACCOUNT SET NETWORK_POLICY = np TIMEZONE = 'UTC'", error: '003001', sqlstate: '42501', text: account}
  - {sql: ALTER ACCOUNT SET NETWORK_POLICY = np, status: Statement executed successfully.}
  - {as: ACCOUNTADMIN, sql: 'GRANT ATTACH POLICY ON ACCOUNT TO ROLE r'}
  - {as: R, sql: ALTER ACCOUNT UNSET NETWORK_POLICY, status: Statement executed successfully.}
  - {sql: ALTER ACCOUNT SET NETWORK_POLICY = np, error: '002003', sqlstate: '02000', text: Network policy 'NP'}
  - {as: SECURITYADMIN, sql: GRANT USAGE ON NETWORK POLICY np TO ROLE r}
  - {as: R, sql: ALTER ACCOUNT SET NETWORK_POLICY = np, status: Statement executed successfully.}
  - {sql: ALTER USER u SET NETWORK_POLICY = np, error: '003001', sqlstate: '42501', text: user 'U'}
  - {as: ACCOUNTADMIN, sql: GRANT OWNERSHIP ON USER u TO ROLE r}
  - {as: R, sql: ALTER USER u SET NETWORK_POLICY = np, error: '003001', sqlstate: '42501', text: Insufficient privileges to operate on network_policy 'NP'. Your primary role R must have OWNERSHIP granted on}
  - {as: SECURITYADMIN, sql: GRANT OWNERSHIP ON NETWORK POLICY np TO ROLE r COPY CURRENT GRANTS}
  - {as: R, sql: ALTER USER u SET NETWORK_POLICY = np, status: Statement executed successfully.}
  - {sql: ALTER USER u UNSET NETWORK_POLICY, status: Statement executed successfully.}

# https://docs.snowflake.com/en/sql-reference/sql/drop-database; seen: snowflakedb/terraform-provider-snowflake docs/resources/database.md
missing policies cannot be attached:
  - {as: ACCOUNTADMIN, sql: CREATE DATABASE d}
  - CREATE SCHEMA s
  - {sql: ALTER ACCOUNT SET PASSWORD POLICY d.s.pp, error: '002003', sqlstate: '02000', text: Password policy 'D.S.PP' does not exist or not authorized.}
  - {sql: ALTER ACCOUNT SET PASSWORD POLICY d.s.pp FORCE, error: '002003', sqlstate: '02000', text: Password policy 'D.S.PP'}
  - {sql: ALTER ACCOUNT SET SESSION POLICY sp, error: '002003', sqlstate: '02000', text: Session policy 'D.S.SP'}
  - {sql: ALTER ACCOUNT SET AUTHENTICATION POLICY d.s.ap, error: '002003', sqlstate: '02000', text: Authentication policy 'D.S.AP'}
  - {sql: ALTER ACCOUNT UNSET PASSWORD POLICY, error: '999999', sqlstate: '99999', text: Any policy of kind PASSWORD_POLICY is not attached to ACCOUNT}
  - {sql: ALTER ACCOUNT UNSET SESSION POLICY, error: '999999', sqlstate: '99999', text: Any policy of kind SESSION_POLICY is not attached to ACCOUNT}
  - {sql: ALTER USER u SET PASSWORD POLICY d.s.pp FORCE, error: '002003', sqlstate: '02000', text: Password policy 'D.S.PP'}
  - {sql: ALTER USER u UNSET AUTHENTICATION POLICY, error: '999999', sqlstate: '99999', text: Any policy of kind AUTHENTICATION_POLICY is not attached to USER}
  - {as: SUPPLIER, sql: ALTER ACCOUNT SET PASSWORD POLICY d.s.pp, error: '003001', sqlstate: '42501', text: APPLY PASSWORD POLICY}
