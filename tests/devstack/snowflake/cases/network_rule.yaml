# https://docs.snowflake.com/en/sql-reference/sql/create-network-rule
create, show and describe:
  - CREATE DATABASE d
  - {sql: 'CREATE NETWORK RULE a TYPE = IPV4 VALUE_LIST = (''10.0.0.0/8'', ''1.2.3.4'') COMMENT = ''it''''s''', status: Network rule A successfully created.,
     effect: ["create NETWORK RULE D.PUBLIC.A {owner: 'R', TYPE: 'IPV4', MODE: 'INGRESS', VALUE_LIST: ['10.0.0.0/8', '1.2.3.4'], COMMENT: \"it's\"}"]}
  - sql: SHOW NETWORK RULES
    columns: [created_on, name, database_name, schema_name, owner, comment, type, mode, entries_in_valuelist, owner_role_type]
    rows: [{created_on: 1800000002000, name: A, database_name: D, schema_name: PUBLIC, owner: R, comment: it's, type: IPV4,
            mode: INGRESS, entries_in_valuelist: 2, owner_role_type: ROLE}]
  - sql: DESCRIBE NETWORK RULE a
    columns: [created_on, name, database_name, schema_name, owner, comment, type, mode, value_list]
    rows: [{created_on: 1800000002000, name: A, database_name: D, schema_name: PUBLIC, owner: R, comment: it's, type: IPV4,
            mode: INGRESS, value_list: '10.0.0.0/8,1.2.3.4'}]
  - {sql: DESC NETWORK RULE d.public.a, rows: [{name: A}]}

# https://docs.snowflake.com/en/sql-reference/sql/create-network-rule
valid combinations of type and mode:
  - CREATE DATABASE d
  - {sql: CREATE NETWORK RULE a TYPE = IPV4 MODE = INGRESS VALUE_LIST = ('47.88.25.32/27'), status: Network rule A successfully created.}
  - {sql: CREATE NETWORK RULE b TYPE = AWSVPCEID MODE = INTERNAL_STAGE VALUE_LIST = ('vpce-123abc3420c1931'), status: Network rule B successfully created.}
  - {sql: CREATE NETWORK RULE c TYPE = AWSVPCEID MODE = SNOWFLAKE_MANAGED_STORAGE_VOLUME VALUE_LIST = ('vpce-123abc3420c1931'), status: Network rule C successfully created.}
  - {sql: CREATE NETWORK RULE e TYPE = AZURELINKID VALUE_LIST = ('3456789'), status: Network rule E successfully created.}
  - {sql: "CREATE NETWORK RULE f TYPE = GCPPSCID VALUE_LIST = ('31618973889077266', '{31618973889077288:8.8.8.0/24,172.16.0.0/12}')", status: Network rule F successfully created.}
  - {sql: "CREATE NETWORK RULE g TYPE = HOST_PORT MODE = EGRESS VALUE_LIST = ('example.com', 'example.com:443', '*.google.com', 'example.com:0', 'a.example.com:8000-8010', '0.0.0.0:80')", status: Network rule G successfully created.}
  - {sql: CREATE NETWORK RULE h TYPE = PRIVATE_HOST_PORT MODE = EGRESS VALUE_LIST = ('externalaccessdemo.database.windows.net'), status: Network rule H successfully created.}
  - {sql: "CREATE NETWORK RULE i TYPE = IPV6 VALUE_LIST = ('2001:db8::/32', '2001:0db8:85a3::8a2e:370:7334')", status: Network rule I successfully created.}
  - {sql: CREATE NETWORK RULE j TYPE = COMPUTE_POOL MODE = INGRESS VALUE_LIST = ('ALL'), status: Network rule J successfully created.}
  - {sql: CREATE NETWORK RULE k TYPE = IPV4 VALUE_LIST = () MODE = POSTGRES_INGRESS, status: Network rule K successfully created.}
  - {sql: CREATE NETWORK RULE l TYPE = 'ipv4' MODE = 'ingress', effect: ["create NETWORK RULE D.PUBLIC.L {owner: 'R', TYPE: 'IPV4', MODE: 'INGRESS'}"]}
  - {sql: SHOW NETWORK RULES LIKE 'g', rows: [{type: HOST_PORT, mode: EGRESS, entries_in_valuelist: 6}]}

# https://docs.snowflake.com/en/sql-reference/sql/create-network-rule; seen: mlorek/frostlake NetworkRuleTest
invalid combinations:
  - CREATE DATABASE d
  - {sql: CREATE NETWORK RULE a TYPE = IPV4 MODE = EGRESS, error: '999999', sqlstate: '99999', text: The network rule mode EGRESS is not supported by the network rule type IPV4.}
  - {sql: CREATE NETWORK RULE a TYPE = HOST_PORT VALUE_LIST = ('example.com'), error: '999999', sqlstate: '99999', text: The network rule mode INGRESS is not supported by the network rule type HOST_PORT.}
  - {sql: CREATE NETWORK RULE a TYPE = IPV6 MODE = INTERNAL_STAGE, error: '999999', sqlstate: '99999', text: INTERNAL_STAGE}
  - {sql: CREATE NETWORK RULE a TYPE = IPV4 MODE = INTERNAL_STAGE, error: '999999', sqlstate: '99999', text: INTERNAL_STAGE}
  - {sql: CREATE NETWORK RULE a VALUE_LIST = ('1.1.1.1'), error: '002029', sqlstate: '42601', message: "SQL compilation error:\nMissing option(s): TYPE"}
  - {sql: CREATE NETWORK RULE a TYPE = MAC, error: '999999', sqlstate: '99999', message: The network rule type must be one of the snowflake supported network rule type.}
  - {sql: CREATE NETWORK RULE a TYPE = IPV4 MODE = BOTH, error: '001422', sqlstate: '22023', text: invalid value 'BOTH' for property 'MODE'}
  - {sql: CREATE NETWORK RULE a TYPE = IPV4 COLOUR = 'red', error: '001420', sqlstate: '22023', message: "SQL compilation error:\ninvalid property 'COLOUR' for 'NETWORK_RULE'"}
  - {sql: CREATE NETWORK RULE a TYPE = IPV4 VALUE_LIST = '1.1.1.1', error: '999999', sqlstate: '99999', text: 'invalid type of property ''''1.1.1.1'''' for ''VALUE_LIST'''}
  - {sql: CREATE NETWORK RULE a TYPE = IPV4 VALUE_LIST = (7), error: '001008', sqlstate: '22023', text: 'invalid value [7] for parameter ''VALUE_LIST'''}
  - {sql: CREATE NETWORK RULE a TYPE = IPV4 TYPE = IPV4, error: '999999', text: duplicate property 'TYPE'}
  - {sql: CREATE NETWORK RULE IF NOT EXISTS a TYPE = IPV4, error: '001003', sqlstate: '42000', text: "unexpected 'EXISTS'"}
  - {sql: CREATE NETWORK RULE a TYPE = IPV4 WITH TAG (t = 'v'), error: '000002', sqlstate: '0A000', text: TAG on NETWORK RULE}
  - {sql: CREATE NETWORK RULE a TYPE IPV4, error: '001003', sqlstate: '42000', text: "unexpected 'IPV4'"}
  - {sql: SHOW NETWORK RULES, rows: []}

# https://docs.snowflake.com/en/sql-reference/sql/create-network-rule; seen: mlorek/frostlake SecurityObjectGrantsTest
values that are invalid for the type:
  - CREATE DATABASE d
  - {sql: CREATE NETWORK RULE a TYPE = HOST_PORT MODE = EGRESS VALUE_LIST = ('localhost'), error: '001435', sqlstate: '22023',
     message: "SQL compilation error:\ninvalid value '[localhost]' for property 'VALUE_LIST', Reason: One or more values might be an unresolvable host name. Verify all hosts are resolvable, or use a wildcard pattern."}
  - {sql: "CREATE NETWORK RULE a TYPE = HOST_PORT MODE = EGRESS VALUE_LIST = ('example.com:65536')", error: '001435', sqlstate: '22023', text: '[example.com:65536]'}
  - {sql: "CREATE NETWORK RULE a TYPE = HOST_PORT MODE = EGRESS VALUE_LIST = ('example.com:*')", error: '001435', sqlstate: '22023', text: '[example.com:*]'}
  - {sql: "CREATE NETWORK RULE a TYPE = HOST_PORT MODE = EGRESS VALUE_LIST = ('-bad.example.com')", error: '001435', sqlstate: '22023', text: '[-bad.example.com]'}
  - {sql: "CREATE NETWORK RULE a TYPE = HOST_PORT MODE = EGRESS VALUE_LIST = ('bad_host!.com')", error: '001435', sqlstate: '22023', text: '[bad_host!.com]'}
  - {sql: "CREATE NETWORK RULE a TYPE = HOST_PORT MODE = EGRESS VALUE_LIST = ('10.0.0.1:80')", error: '001435', sqlstate: '22023', text: '[10.0.0.1:80]'}
  - {sql: "CREATE NETWORK RULE a TYPE = HOST_PORT MODE = EGRESS VALUE_LIST = ('0.0.0.0:22')", error: '001435', sqlstate: '22023', text: '[0.0.0.0:22]'}
  - {sql: "CREATE NETWORK RULE a TYPE = PRIVATE_HOST_PORT MODE = EGRESS VALUE_LIST = ('a.example.com', 'b.example.com')", error: '001435', sqlstate: '22023', text: Only one value}
  - {sql: "CREATE NETWORK RULE a TYPE = IPV4 VALUE_LIST = ('1.2.3.4', '1.2.3')", error: '001435', sqlstate: '22023', text: '[1.2.3]'}
  - {sql: "CREATE NETWORK RULE a TYPE = IPV4 VALUE_LIST = ('1.2.3.4/33')", error: '001435', sqlstate: '22023', text: '[1.2.3.4/33]'}
  - {sql: "CREATE NETWORK RULE a TYPE = IPV4 VALUE_LIST = ('::1')", error: '001435', sqlstate: '22023', text: '[::1]'}
  - {sql: "CREATE NETWORK RULE a TYPE = IPV6 VALUE_LIST = ('1.2.3.4')", error: '001435', sqlstate: '22023', text: '[1.2.3.4]'}
  - {sql: "CREATE NETWORK RULE a TYPE = AWSVPCEID VALUE_LIST = ('vpc-0fa383eb170331202')", error: '001435', sqlstate: '22023', text: '[vpc-0fa383eb170331202]'}
  - {sql: "CREATE NETWORK RULE a TYPE = GCPPSCID VALUE_LIST = ('{1:2}')", error: '001435', sqlstate: '22023', text: '[{1:2}]'}
  - {sql: "CREATE NETWORK RULE a TYPE = AZURELINKID VALUE_LIST = ('x')", error: '001435', sqlstate: '22023', text: '[x]'}

# https://docs.snowflake.com/en/sql-reference/sql/alter-network-rule; seen: snowflakedb/terraform-provider-snowflake pkg/sdk/testint/network_rule_gen_integration_test.go
set and unset:
  - CREATE DATABASE d
  - CREATE NETWORK RULE a TYPE = IPV4 VALUE_LIST = ('1.1.1.1')
  - {sql: "ALTER NETWORK RULE a SET VALUE_LIST = ('0.0.0.0', '1.1.1.1'), COMMENT = 'some comment'", effect: ["alter NETWORK RULE D.PUBLIC.A {VALUE_LIST: ['1.1.1.1'] -> ['0.0.0.0', '1.1.1.1'], COMMENT: '' -> 'some comment'}"]}
  - {sql: "ALTER NETWORK RULE d.public.a SET VALUE_LIST = ('47.88.25.32/27')", effect: ["alter NETWORK RULE D.PUBLIC.A {VALUE_LIST: ['0.0.0.0', '1.1.1.1'] -> ['47.88.25.32/27']}"]}
  - {sql: 'ALTER NETWORK RULE a UNSET VALUE_LIST, COMMENT', effect: ["alter NETWORK RULE D.PUBLIC.A {VALUE_LIST: ['47.88.25.32/27'] -> [], COMMENT: 'some comment' -> ''}"]}
  - {sql: DESCRIBE NETWORK RULE a, rows: [{value_list: '', comment: ''}]}
  - {sql: "COMMENT ON NETWORK RULE a IS 'c'", effect: ["alter NETWORK RULE D.PUBLIC.A {COMMENT: '' -> 'c'}"]}
  - {sql: ALTER NETWORK RULE IF EXISTS a UNSET COMMENT, status: Statement executed successfully., effect: ["alter NETWORK RULE D.PUBLIC.A {COMMENT: 'c' -> ''}"]}
  - {sql: ALTER NETWORK RULE IF EXISTS nope SET COMMENT = 'x', status: Statement executed successfully., effect: []}
  - {sql: ALTER NETWORK RULE nope SET COMMENT = 'x', error: '002003', sqlstate: '02000', text: Network rule 'D.PUBLIC.NOPE' does not exist or not authorized. Your primary role R must have MONITOR granted on ACCOUNT FH00001.}
  - {sql: ALTER NETWORK RULE a SET TYPE = IPV6, error: '001420', sqlstate: '22023', text: invalid property 'TYPE' for 'NETWORK_RULE'}
  - {sql: ALTER NETWORK RULE a UNSET MODE, error: '001420', sqlstate: '22023', text: invalid property 'MODE' for 'NETWORK_RULE'}
  - {sql: "ALTER NETWORK RULE a SET VALUE_LIST = ('x')", error: '001435', sqlstate: '22023', text: '[x]'}
  - {sql: ALTER NETWORK RULE a RENAME TO b, error: '000002', sqlstate: '0A000', message: Unsupported feature 'renaming NETWORK_RULE'.}
  - {sql: ALTER NETWORK RULE a SET TAG t = 'v', error: '391801', sqlstate: '0A000', text: NETWORK RULE}
  - {sql: ALTER NETWORK RULE a ADD VALUE_LIST = ('1.1.1.1'), error: '001003', sqlstate: '42000', text: "unexpected 'ADD'"}

# https://docs.snowflake.com/en/sql-reference/sql/create-network-rule#create-or-alter-network-rule
create or alter and or replace:
  - CREATE DATABASE d
  - {sql: "CREATE OR ALTER NETWORK RULE a TYPE = IPV4 VALUE_LIST = ('1.1.1.1') COMMENT = 'c'", status: Network rule A successfully created.}
  - {sql: "CREATE OR ALTER NETWORK RULE a TYPE = IPV4 VALUE_LIST = ('2.2.2.2')", effect: ["alter NETWORK RULE D.PUBLIC.A {VALUE_LIST: ['1.1.1.1'] -> ['2.2.2.2'], COMMENT: 'c' -> ''}"]}
  - {sql: "CREATE OR ALTER NETWORK RULE a TYPE = IPV6 VALUE_LIST = ('::1')", error: '999999', sqlstate: '99999', text: TYPE of network rule A cannot be changed.}
  - {sql: "CREATE OR ALTER NETWORK RULE a TYPE = IPV4 MODE = POSTGRES_INGRESS", error: '999999', sqlstate: '99999', text: MODE of network rule A cannot be changed.}
  - {sql: CREATE NETWORK RULE a TYPE = IPV4, error: '002002', sqlstate: '42710', message: "SQL compilation error:\nObject 'A' already exists."}
  - {sql: "CREATE OR REPLACE NETWORK RULE a TYPE = AWSVPCEID VALUE_LIST = ('vpce-1')", effect: [drop NETWORK RULE D.PUBLIC.A, "create NETWORK RULE D.PUBLIC.A {owner: 'R', TYPE: 'AWSVPCEID', MODE: 'INGRESS', VALUE_LIST: ['vpce-1']}"]}
  - {sql: SHOW NETWORK RULES, rows: [{name: A, created_on: 1800000007000, type: AWSVPCEID}]}

# https://docs.snowflake.com/en/sql-reference/sql/drop-network-rule
drop:
  - CREATE DATABASE d
  - CREATE NETWORK RULE a TYPE = IPV4 VALUE_LIST = ('1.1.1.1')
  - {sql: DROP NETWORK RULE a, status: A successfully dropped., effect: [drop NETWORK RULE D.PUBLIC.A]}
  - {sql: DROP NETWORK RULE a, error: '002003', sqlstate: '02000', text: Network rule 'D.PUBLIC.A'}
  - {sql: DROP NETWORK RULE IF EXISTS a, status: Drop statement executed successfully (A already dropped).}
  - {sql: DROP NETWORK RULE IF EXISTS d.nope.a, error: '002003', sqlstate: '02000', text: Schema 'D.NOPE'}
  - {sql: UNDROP NETWORK RULE a, error: '001003', sqlstate: '42000'}
  - CREATE NETWORK RULE a TYPE = IPV4
  - {as: ACCOUNTADMIN, sql: CREATE NETWORK POLICY np BLOCKED_NETWORK_RULE_LIST = ('d.public.a')}
  - {as: R, sql: DROP NETWORK RULE d.public.a, error: '999999', sqlstate: '99999', text: Cannot drop Network rule A as it is associated with some network policies.}
  - {as: ACCOUNTADMIN, sql: DROP NETWORK POLICY np}
  - {as: R, sql: DROP NETWORK RULE d.public.a, status: A successfully dropped.}

# https://docs.snowflake.com/en/sql-reference/sql/show-network-rules; seen: snowflakedb/terraform-provider-snowflake pkg/sdk/testint/errors_integration_test.go
scopes of show:
  - CREATE DATABASE d
  - CREATE SCHEMA d.s
  - CREATE NETWORK RULE d.public.p1 TYPE = IPV4
  - CREATE NETWORK RULE d.public.p2 TYPE = IPV4
  - CREATE NETWORK RULE d.s.p3 TYPE = IPV4
  - CREATE DATABASE e
  - {sql: SHOW NETWORK RULES LIKE 'P%' IN SCHEMA d.public, rows: [{name: P1}, {name: P2}]}
  - {sql: SHOW NETWORK RULES IN DATABASE d, rows: [{name: P1}, {name: P2}, {name: P3, schema_name: S}]}
  - {sql: SHOW NETWORK RULES IN ACCOUNT STARTS WITH 'P' LIMIT 1 FROM 'P1', rows: [{name: P2}]}
  - {sql: SHOW NETWORK RULES, rows: []}
  - {sql: SHOW NETWORK RULES IN d.s, rows: [{name: P3}]}
  - {sql: SHOW NETWORK RULES IN SCHEMA d.nope, error: '002043', sqlstate: '02000', message: "SQL compilation error:\nObject does not exist, or operation cannot be performed."}
  - {sql: SHOW TERSE NETWORK RULES, error: '001003', sqlstate: '42000', text: "unexpected 'TERSE'"}
  - {sql: SHOW NETWORK RULES HISTORY, error: '001003', sqlstate: '42000', text: "unexpected 'HISTORY'"}

# https://docs.snowflake.com/en/sql-reference/sql/create-network-rule; seen: mlorek/frostlake SecurityObjectGrantsTest
privileges:
  - CREATE DATABASE d
  - GRANT USAGE ON DATABASE d TO ROLE r2
  - GRANT USAGE ON SCHEMA d.public TO ROLE r2
  - CREATE NETWORK RULE d.public.a TYPE = IPV4
  - {as: R2, sql: CREATE NETWORK RULE d.public.b TYPE = IPV4, error: '003001', sqlstate: '42501', text: must have CREATE NETWORK RULE granted on SCHEMA D.PUBLIC}
  - {sql: SHOW NETWORK RULES IN ACCOUNT, rows: []}
  - {sql: DESCRIBE NETWORK RULE d.public.a, error: '002003', sqlstate: '02000', text: Network rule 'D.PUBLIC.A'}
  - {as: R, sql: GRANT CREATE NETWORK RULE ON SCHEMA d.public TO ROLE r2}
  - {as: R2, sql: CREATE NETWORK RULE d.public.b TYPE = IPV4, effect: ["create NETWORK RULE D.PUBLIC.B {owner: 'R2', TYPE: 'IPV4', MODE: 'INGRESS'}"]}
  - {sql: CREATE NETWORK RULE d.public.a TYPE = IPV4, error: '003041', sqlstate: '42710', text: Network rule 'D.PUBLIC.A' already exists}
  - {as: R, sql: GRANT USAGE ON NETWORK RULE d.public.a TO ROLE r2, effect: [grant USAGE ON NETWORK RULE D.PUBLIC.A TO ROLE R2 BY R]}
  - {sql: GRANT SELECT ON NETWORK RULE d.public.a TO ROLE r2, error: '003008', text: "Invalid object type 'NETWORK_RULE' for privilege 'SELECT'"}
  - {as: R2, sql: SHOW NETWORK RULES IN ACCOUNT, rows: [{name: B}]}
  - {sql: DESCRIBE NETWORK RULE d.public.a, error: '003001', sqlstate: '42501', text: Insufficient privileges to operate on network_rule 'A'. Your primary role R2 must have OWNERSHIP granted on NETWORK RULE D.PUBLIC.A.}
  - {sql: ALTER NETWORK RULE d.public.a SET COMMENT = 'x', error: '003001', sqlstate: '42501', text: OWNERSHIP}
  - {sql: DROP NETWORK RULE d.public.a, error: '003001', sqlstate: '42501', text: OWNERSHIP}
  - {as: SECURITYADMIN, sql: SHOW NETWORK RULES IN ACCOUNT, rows: [{name: A}, {name: B}]}

# https://docs.snowflake.com/en/sql-reference/identifiers-syntax
names:
  - CREATE DATABASE d
  - {sql: 'CREATE NETWORK RULE "a""b ; -- é" TYPE = IPV4', effect: ['create NETWORK RULE D.PUBLIC."a""b ; -- é" {owner: ''R'', TYPE: ''IPV4'', MODE: ''INGRESS''}']}
  - {sql: 'DESCRIBE NETWORK RULE "a""b ; -- é"', rows: [{name: 'a"b ; -- é'}]}
  - {sql: CREATE NETWORK RULE nope.public.x TYPE = IPV4, error: '002003', sqlstate: '02000', text: Database 'NOPE'}
  - {sql: CREATE NETWORK RULE d.nope.x TYPE = IPV4, error: '002003', sqlstate: '02000', text: Schema 'D.NOPE'}
  - {sql: CREATE NETWORK RULE a.b.c.x TYPE = IPV4, error: '001003', sqlstate: '42000'}
