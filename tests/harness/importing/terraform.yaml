# Terraform resources by address: the SQL that creates the object, and its attributes in the state. Attributes and the
# values that mean "not set" follow docs/resources of snowflakedb/terraform-provider-snowflake.
snowflake_database.main:
  sql: CREATE DATABASE "tf" COMMENT = 'default'
  values: {id: tf, name: tf, comment: default, is_transient: false, data_retention_time_in_days: 1, log_level: "OFF",
    default_ddl_collation: "", user_task_timeout_ms: 3600000, replication: [], timeouts: null, fully_qualified_name: '"tf"'}
module.layer["raw"].snowflake_schema.this:
  sql: CREATE SCHEMA "tf"."raw" WITH MANAGED ACCESS DATA_RETENTION_TIME_IN_DAYS = 0 PIPE_EXECUTION_PAUSED = FALSE
  values:
    {database: '"tf"', name: raw, with_managed_access: "true", is_transient: default, comment: "", show_output: [{name: raw}],
     data_retention_time_in_days: 0, log_level: "OFF", pipe_execution_paused: false,
     parameters: [{data_retention_time_in_days: [{level: SCHEMA}], log_level: [{level: ""}], pipe_execution_paused: [{level: SCHEMA}]}]}
snowflake_warehouse.main:
  sql: CREATE WAREHOUSE TF WAREHOUSE_SIZE = SMALL AUTO_SUSPEND = 60 AUTO_RESUME = FALSE
  values: {name: TF, warehouse_size: small, auto_suspend: 60, auto_resume: "false", enable_query_acceleration: default,
    query_acceleration_max_scale_factor: -1, max_cluster_count: 0, min_cluster_count: null, initially_suspended: true}
snowflake_table.orders:
  sql: CREATE TABLE "tf"."raw".ORDERS (ID NUMBER IDENTITY NOT NULL, NOTE VARCHAR(20) DEFAULT 'x', PRIMARY KEY (ID))
  values:
    {database: tf, schema: raw, name: ORDERS, change_tracking: false, cluster_by: [], data_retention_time_in_days: -1,
     primary_key: [{keys: [ID], name: ""}],
     column: [{name: ID, type: "NUMBER(38,0)", nullable: false, default: [], identity: [{start_num: 1, step_num: 1}], collate: ""},
              {name: NOTE, type: VARCHAR(20), nullable: true, default: [{constant: x}], identity: [], masking_policy: ""}]}
snowflake_view.orders:
  sql: CREATE SECURE VIEW "tf"."raw".IDS AS SELECT ID FROM "tf"."raw".ORDERS
  values: {database: tf, schema: raw, name: IDS, statement: SELECT ID FROM "tf"."raw".ORDERS, is_secure: "true",
    is_temporary: default, copy_grants: false, column: [{column_name: ID, comment: "", masking_policy: []}]}
snowflake_sequence.down:
  sql: CREATE SEQUENCE "tf"."raw".DOWN INCREMENT = -1 ORDER
  values: {database: tf, schema: raw, name: DOWN, increment: -1, ordering: ORDER, next_value: 1}
snowflake_tag.level:
  sql: CREATE TAG "tf"."raw".LEVEL ALLOWED_VALUES 'high', 'low'
  values: {database: tf, schema: raw, name: LEVEL, allowed_values: [high, low], no_allowed_values: false, on_conflict: []}
snowflake_masking_policy.hide:
  sql: CREATE MASKING POLICY "tf"."raw".HIDE AS (V VARCHAR) RETURNS VARCHAR -> '*'
  values: {database: tf, schema: raw, name: HIDE, argument: [{name: V, type: VARCHAR}], return_data_type: VARCHAR,
    body: "'*'", exempt_other_policies: default}
snowflake_row_access_policy.own:
  sql: CREATE ROW ACCESS POLICY "tf"."raw".OWN AS (V VARCHAR) RETURNS BOOLEAN -> V = CURRENT_ROLE()
  values: {database: tf, schema: raw, name: OWN, argument: [{name: V, type: VARCHAR}], body: V = CURRENT_ROLE()}
snowflake_network_rule.office:
  sql: CREATE NETWORK RULE "tf"."raw".OFFICE TYPE = IPV4 VALUE_LIST = ('192.0.2.0/24') MODE = INGRESS
  values: {database: tf, schema: raw, name: OFFICE, type: IPV4, mode: INGRESS, value_list: [192.0.2.0/24]}
snowflake_network_policy.office:
  sql: CREATE NETWORK POLICY TF ALLOWED_NETWORK_RULE_LIST = ('"tf"."raw".OFFICE') BLOCKED_IP_LIST = ('192.0.2.1')
  values: {name: TF, allowed_network_rule_list: ['"tf"."raw"."OFFICE"'], blocked_ip_list: [192.0.2.1], allowed_ip_list: []}
snowflake_user.this:
  sql: CREATE USER "tf.jane" EMAIL = 'jane@example.com'
  values: {name: tf.jane, email: jane@example.com, password: Never-Printed-1, disabled: default, days_to_expiry: 0,
    mins_to_unlock: -1, default_secondary_roles_option: DEFAULT, autocommit: true, parameters: [{autocommit: [{level: ""}]}]}
snowflake_service_user.this:
  sql: CREATE USER TF_LOADER TYPE = SERVICE DEFAULT_WAREHOUSE = TF
  values: {name: TF_LOADER, user_type: SERVICE, default_warehouse: TF}
snowflake_account_role.reader:
  sql: CREATE ROLE TF_READER
  values: {name: TF_READER, comment: null}
snowflake_database_role.reader:
  sql: CREATE DATABASE ROLE "tf".READER
  values: {database: tf, name: READER}
snowflake_share.main:
  sql: CREATE SHARE TF_SHARE
  values: {name: TF_SHARE, accounts: []}
snowflake_grant_account_role.jane:
  sql: GRANT ROLE TF_READER TO USER "tf.jane"
  values: {role_name: '"TF_READER"', user_name: tf.jane, parent_role_name: null}
snowflake_grant_database_role.reader:
  sql: GRANT DATABASE ROLE "tf".READER TO ROLE TF_READER
  values: {database_role_name: '"tf"."READER"', parent_role_name: TF_READER, share_name: ""}
snowflake_grant_privileges_to_account_role.usage[0]:
  sql: GRANT USAGE, MONITOR ON DATABASE "tf" TO ROLE TF_READER
  values: {account_role_name: TF_READER, privileges: [MONITOR, USAGE], all_privileges: false, on_account: false,
    always_apply: false, on_schema: [], on_account_object: [{object_type: DATABASE, object_name: '"tf"', inherited: []}]}
snowflake_grant_privileges_to_account_role.future:
  sql: GRANT SELECT ON FUTURE VIEWS IN SCHEMA "tf"."raw" TO ROLE TF_READER
  values: {account_role_name: TF_READER, privileges: [SELECT],
    on_schema_object: [{object_name: "", all: [], future: [{object_type_plural: VIEWS, in_database: "", in_schema: tf.raw}]}]}
snowflake_grant_privileges_to_database_role.orders:
  sql: GRANT SELECT ON TABLE "tf"."raw".ORDERS TO DATABASE ROLE "tf".READER
  values: {database_role_name: tf.READER, privileges: [SELECT], with_grant_option: false,
    on_schema_object: [{object_type: TABLE, object_name: tf.raw.ORDERS, all: [], future: []}]}
snowflake_grant_privileges_to_share.usage:
  sql: GRANT USAGE ON DATABASE "tf" TO SHARE TF_SHARE
  values: {to_share: TF_SHARE, privileges: [USAGE], on_database: tf, on_schema: ""}
