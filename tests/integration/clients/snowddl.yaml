# The files of a SnowDDL project, by their paths without the suffix.
account_params: {TIMEZONE: UTC}
resource_monitor:
  monthly: {credit_quota: 100, frequency: MONTHLY, triggers: {80: NOTIFY, 100: SUSPEND}}
warehouse:
  reporting: {size: SMALL, auto_suspend: 120, resource_monitor: monthly}
network_policy:
  office: {allowed_ip_list: [192.0.2.0/24]}
technical_role:
  auditor: {grants: {"DATABASE:USAGE": [shop], "TABLE:SELECT": [shop.raw.orders]}}
business_role:
  analyst: {schema_read: [shop.raw], warehouse_usage: [reporting], technical_roles: [auditor]}
  engineer: {schema_owner: [shop.*], warehouse_usage: [reporting]}
user:
  maria: {first_name: Maria, email: maria@example.com, business_roles: [analyst], network_policy: office}
  loader: {type: SERVICE, business_roles: [engineer], session_params: {query_tag: load}}
SHOP/params: {comment: The web shop}
SHOP/RAW/params: {retention_time: 3, owner_warehouse_usage: [reporting]}
SHOP/SCRATCH/params: {is_transient: true, is_sandbox: true}
SHOP/RAW/sequence/order_ids: {start: 1, interval: 1}
SHOP/RAW/table/customers:
  columns: {id: "NUMBER(38,0) NOT NULL", email: {type: VARCHAR(255), comment: For receipts}, region: VARCHAR(2)}
  primary_key: [id]
  unique_keys: [[email]]
  masking_policies: [{policy_name: hidden, columns: [email]}]
  row_access_policy: {policy_name: europe, columns: [region]}
SHOP/RAW/table/orders:
  columns:
    id: {type: "NUMBER(38,0) NOT NULL", default_sequence: order_ids}
    customer_id: NUMBER(38,0)
    state: {type: VARCHAR(10), default: "'new'"}
    placed_at: TIMESTAMP_NTZ(3)
  change_tracking: true
  cluster_by: [customer_id]
  foreign_keys: [{columns: [customer_id], ref_table: customers, ref_columns: [id]}]
SHOP/RAW/event_table/events: {change_tracking: true, comment: Logs}
SHOP/RAW/dynamic_table/order_states: {text: "SELECT id, state FROM shop.raw.orders", target_lag: 1 hour, warehouse: reporting}
SHOP/RAW/view/buyers: {text: SELECT customer_id FROM orders, comment: Customers with orders}
SHOP/RAW/materialized_view/order_dates: {text: "SELECT id, placed_at FROM orders"}
SHOP/RAW/stream/new_orders: {object_type: TABLE, object_name: orders, append_only: true}
SHOP/RAW/stream/new_events: {object_type: EVENT_TABLE, object_name: events}
SHOP/RAW/file_format/exports: {type: CSV, format_options: {skip_header: 1}}
SHOP/RAW/stage/landing: {file_format: exports}
SHOP/RAW/pipe/load_orders: {auto_ingest: false, copy: {table: orders, stage: landing, file_format: exports}}
SHOP/RAW/function/doubled(number): {arguments: {amount: "NUMBER(38,0)"}, returns: "NUMBER(38,0)", body: amount * 2}
SHOP/RAW/procedure/clean_up(): {returns: BOOLEAN, body: BEGIN RETURN TRUE; END}
SHOP/RAW/task/nightly: {body: CALL clean_up(), schedule: 60 MINUTE, warehouse: reporting}
SHOP/RAW/alert/late: {warehouse: reporting, schedule: 60 MINUTE, condition: SELECT 1, action: CALL clean_up()}
SHOP/RAW/masking_policy/hidden: {arguments: {val: VARCHAR(255)}, returns: VARCHAR(255), body: "'***'"}
SHOP/RAW/row_access_policy/europe: {arguments: {region: VARCHAR(2)}, body: region = 'EU'}
SHOP/RAW/network_rule/payments: {type: HOST_PORT, mode: EGRESS, value_list: [example.com]}
SHOP/RAW/secret/payments_key: {type: GENERIC_STRING, secret_string: sesame}
