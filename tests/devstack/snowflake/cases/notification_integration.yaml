# seen: snowflakedb/terraform-provider-snowflake pkg/sdk/testint/notification_integrations_gen_integration_test.go
an outbound queue on Amazon SNS:
  - as: ACCOUNTADMIN
    sql: &sns CREATE NOTIFICATION INTEGRATION i ENABLED = TRUE DIRECTION = OUTBOUND TYPE = QUEUE NOTIFICATION_PROVIDER = AWS_SNS AWS_SNS_TOPIC_ARN = 'arn:aws:sns:us-west-2:001234567890:t' AWS_SNS_ROLE_ARN = 'arn:aws:iam::001234567890:role/r'
    status: &created Integration I successfully created.
  - {sql: SHOW NOTIFICATION INTEGRATIONS, rows: [{name: I, type: QUEUE - AWS_SNS, category: NOTIFICATION, enabled: 'true'}]}
  - {sql: ALTER NOTIFICATION INTEGRATION i SET ENABLED = FALSE AWS_SNS_TOPIC_ARN = 'arn:aws:sns:us-west-2:001234567890:u' AWS_SNS_ROLE_ARN = 'arn:aws:iam::001234567890:role/s' COMMENT = 'c', status: &done Statement executed successfully.}
  - sql: DESCRIBE NOTIFICATION INTEGRATION i
    rows:
      - {property: ENABLED, property_type: Boolean, property_value: 'false', property_default: 'true'}
      - {property: NOTIFICATION_PROVIDER, property_value: AWS_SNS}
      - {property: DIRECTION, property_value: OUTBOUND, property_default: ''}
      - {property: AWS_SNS_TOPIC_ARN, property_value: 'arn:aws:sns:us-west-2:001234567890:u'}
      - {property: AWS_SNS_ROLE_ARN, property_value: 'arn:aws:iam::001234567890:role/s'}
      - {property: SF_AWS_IAM_USER_ARN}
      - {property: SF_AWS_EXTERNAL_ID}
      - {property: COMMENT, property_value: c}
  - {sql: ALTER NOTIFICATION INTEGRATION i UNSET COMMENT, error: '000002', text: Unsupported feature 'UNSET'}
  - {sql: ALTER NOTIFICATION INTEGRATION i SET COMMENT = '', status: *done}
  - {sql: ALTER NOTIFICATION INTEGRATION i SET AWS_SNS_TOPIC_ARN = 'arn:aws:sns:us-west-2:001234567890:v', error: '002029', text: AWS_SNS_ROLE_ARN}
  - {sql: ALTER NOTIFICATION INTEGRATION i SET DIRECTION = INBOUND, error: '001420', text: DIRECTION}
  - {sql: ALTER NOTIFICATION INTEGRATION i SET DEFAULT_SUBJECT = 's', error: '001420', text: DEFAULT_SUBJECT}
  - {sql: DROP NOTIFICATION INTEGRATION i, status: I successfully dropped.}
  - {sql: DROP NOTIFICATION INTEGRATION i, error: '002003', text: does not exist}
  - {as: R, sql: *sns, error: '003001', text: Insufficient privileges}

# seen: snowflakedb/terraform-provider-snowflake pkg/sdk/testint/notification_integrations_gen_integration_test.go
an account on AWS receives from other clouds but does not send to them:
  - {as: ACCOUNTADMIN, sql: CREATE NOTIFICATION INTEGRATION i ENABLED = TRUE TYPE = QUEUE NOTIFICATION_PROVIDER = GCP_PUBSUB GCP_PUBSUB_SUBSCRIPTION_NAME = 's', status: *created}
  - {sql: DESC INTEGRATION i, rows: [{}, {property: DIRECTION, property_value: INBOUND}, {property_value: s}, {property: GCP_PUBSUB_SERVICE_ACCOUNT}, {}]}
  - {sql: ALTER NOTIFICATION INTEGRATION i SET GCP_PUBSUB_SUBSCRIPTION_NAME = 't', error: '001420', text: GCP_PUBSUB}
  - {sql: CREATE OR REPLACE NOTIFICATION INTEGRATION i ENABLED = TRUE TYPE = QUEUE NOTIFICATION_PROVIDER = AZURE_STORAGE_QUEUE AZURE_STORAGE_QUEUE_PRIMARY_URI = 'u' AZURE_TENANT_ID = 't', status: *created}
  - {sql: SHOW INTEGRATIONS, rows: [{type: QUEUE - AZURE_STORAGE_QUEUE}]}
  - {sql: DESC INTEGRATION i, rows: [{}, {property_value: u}, {property_value: t}, {property: AZURE_CONSENT_URL}, {property: AZURE_MULTI_TENANT_APP_NAME}, {}]}
  - sql: &pubsub CREATE OR REPLACE NOTIFICATION INTEGRATION i ENABLED = TRUE DIRECTION = OUTBOUND TYPE = QUEUE NOTIFICATION_PROVIDER = GCP_PUBSUB GCP_PUBSUB_TOPIC_NAME = 't'
    error: '001422'
    text: invalid value 'OUTBOUND' for property 'Direction'
  - sql: &grid CREATE OR REPLACE NOTIFICATION INTEGRATION i ENABLED = TRUE DIRECTION = OUTBOUND TYPE = QUEUE NOTIFICATION_PROVIDER = AZURE_EVENT_GRID AZURE_EVENT_GRID_TOPIC_ENDPOINT = 'e' AZURE_TENANT_ID = 't'
    error: '001008'
    text: invalid value [QUEUE - AZURE_EVENT_GRID] for parameter 'Integration Type'
  - {sql: CREATE NOTIFICATION INTEGRATION j ENABLED = TRUE TYPE = QUEUE, error: '002029', text: NOTIFICATION_PROVIDER}
  - {sql: CREATE NOTIFICATION INTEGRATION j ENABLED = TRUE TYPE = QUEUE NOTIFICATION_PROVIDER = AWS_SQS, error: '001422', text: AWS_SQS}
  - {sql: CREATE NOTIFICATION INTEGRATION j ENABLED = TRUE TYPE = QUEUE NOTIFICATION_PROVIDER = GCP_PUBSUB GCP_PUBSUB_TOPIC_NAME = 't', error: '002029', text: SUBSCRIPTION}

# https://docs.snowflake.com/en/sql-reference/sql/create-notification-integration-queue-outbound-gcp
an account on Google Cloud sends to Pub/Sub:
  - {region: GCP_US_CENTRAL1}
  - {as: ACCOUNTADMIN, sql: *pubsub, status: *created}
  - {sql: DESC INTEGRATION i, rows: [{}, {}, {property_value: OUTBOUND}, {property: GCP_PUBSUB_TOPIC_NAME}, {}, {}]}

# https://docs.snowflake.com/en/sql-reference/sql/create-notification-integration-queue-outbound-azure
an account on Azure sends to Event Grid:
  - {region: AZURE_WESTEUROPE}
  - {as: ACCOUNTADMIN, sql: *grid, status: *created}
  - {sql: SHOW INTEGRATIONS, rows: [{type: QUEUE - AZURE_EVENT_GRID}]}

# https://docs.snowflake.com/en/sql-reference/sql/create-notification-integration-email
email goes to the addresses of users:
  - {as: ACCOUNTADMIN, sql: CREATE USER a EMAIL = 'a@x.io'}
  - CREATE USER b EMAIL = 'b@x.io'
  - {sql: CREATE NOTIFICATION INTEGRATION i TYPE = EMAIL, error: '002029', text: ENABLED}
  - {sql: "CREATE NOTIFICATION INTEGRATION i TYPE = EMAIL ENABLED = TRUE ALLOWED_RECIPIENTS = ('a@x.io', 'c@x.io')", error: '394209', text: 'indexes [2]'}
  - {sql: "CREATE NOTIFICATION INTEGRATION i TYPE = EMAIL ENABLED = TRUE ALLOWED_RECIPIENTS = ('a@x.io', 'b@x.io') DEFAULT_RECIPIENTS = ('a@x.io') DEFAULT_SUBJECT = 's'", status: *created}
  - {sql: DESC INTEGRATION i, rows: [{}, {property_type: List, property_value: 'a@x.io,b@x.io', property_default: '[]'}, {property_value: a@x.io}, {property_value: s}, {}]}
  - {sql: ALTER NOTIFICATION INTEGRATION i SET ALLOWED_RECIPIENTS = ('b@x.io'), error: '999999', text: must be among}
  - {sql: ALTER NOTIFICATION INTEGRATION i SET ALLOWED_RECIPIENTS = (), error: '001422', text: ALLOWED_RECIPIENTS}
  - {sql: "ALTER NOTIFICATION INTEGRATION i UNSET ALLOWED_RECIPIENTS, DEFAULT_RECIPIENTS, DEFAULT_SUBJECT, COMMENT", status: *done}
  - {sql: DESC INTEGRATION i, rows: [{}, &empty {property_value: ''}, *empty, *empty, *empty]}

# seen: snowflakedb/terraform-provider-snowflake pkg/sdk/testint/notification_integrations_gen_integration_test.go
a webhook:
  - {as: ACCOUNTADMIN, sql: CREATE DATABASE d}
  - CREATE SECRET s TYPE = GENERIC_STRING SECRET_STRING = 'x'
  - {sql: CREATE NOTIFICATION INTEGRATION i TYPE = WEBHOOK ENABLED = TRUE, error: '002029', text: WEBHOOK_URL}
  - {sql: CREATE NOTIFICATION INTEGRATION i TYPE = WEBHOOK ENABLED = TRUE WEBHOOK_URL = 'https://example.com/', error: '001422', text: WEBHOOK_URL}
  - {sql: CREATE NOTIFICATION INTEGRATION i TYPE = WEBHOOK ENABLED = TRUE WEBHOOK_URL = 'https://hooks.slack.com/services/T/B/A', status: *created}
  - {sql: "ALTER NOTIFICATION INTEGRATION i SET WEBHOOK_SECRET = s WEBHOOK_BODY_TEMPLATE = 'SNOWFLAKE_WEBHOOK_MESSAGE' WEBHOOK_HEADERS = ('Content-Type' = 'application/json', 'A' = 'b')", status: *done}
  - {sql: DESC INTEGRATION i, rows: [{}, {}, {property_value: D.PUBLIC.S}, {}, {property_value: '{Content-Type=application/json, A=b}'}, {}]}
  - {sql: ALTER NOTIFICATION INTEGRATION i SET WEBHOOK_BODY_TEMPLATE = 'x', error: '001422', text: WEBHOOK_BODY_TEMPLATE}
  - {sql: ALTER NOTIFICATION INTEGRATION i SET WEBHOOK_SECRET = x, error: '002003', text: Secret}
  - {sql: ALTER NOTIFICATION INTEGRATION i SET WEBHOOK_HEADERS = ('a'), error: '001008', text: WEBHOOK_HEADERS}
  - {sql: ALTER NOTIFICATION INTEGRATION i UNSET WEBHOOK_URL, error: '999999', text: Cannot unset}
  - {sql: "ALTER NOTIFICATION INTEGRATION i UNSET WEBHOOK_SECRET, WEBHOOK_BODY_TEMPLATE, WEBHOOK_HEADERS", status: *done}
  - {sql: DESC INTEGRATION i, rows: [{}, {}, *empty, *empty, {property_type: Map, property_value: '{}', property_default: '{}'}, {}]}

# https://docs.snowflake.com/en/user-guide/tasks-errors-integrate
tasks, pipes and stages need a queue with the right direction and cloud:
  - {as: ACCOUNTADMIN, sql: *sns}
  - CREATE NOTIFICATION INTEGRATION g ENABLED = TRUE TYPE = QUEUE NOTIFICATION_PROVIDER = GCP_PUBSUB GCP_PUBSUB_SUBSCRIPTION_NAME = 'projects/p/subscriptions/s'
  - CREATE NOTIFICATION INTEGRATION e ENABLED = TRUE TYPE = EMAIL
  - GRANT USAGE ON INTEGRATION g TO ROLE r
  - GRANT USAGE ON INTEGRATION e TO ROLE r
  - {as: R, sql: CREATE DATABASE d}
  - CREATE TABLE t (a INT)
  - CREATE STAGE az URL = 'azure://a.blob.core.windows.net/c/'
  - {sql: CREATE STAGE s URL = 'gcs://b/' DIRECTORY = (ENABLE = TRUE AUTO_REFRESH = TRUE NOTIFICATION_INTEGRATION = 'G'), status: Stage area S successfully created.}
  - {sql: CREATE STAGE x URL = 'gcs://b/' DIRECTORY = (ENABLE = TRUE NOTIFICATION_INTEGRATION = 'E'), error: '999999', text: not an INBOUND queue}
  - {sql: CREATE PIPE p AUTO_INGEST = TRUE AS COPY INTO t FROM @s, error: '999999', text: requires an INTEGRATION}
  - {sql: CREATE PIPE p AUTO_INGEST = TRUE INTEGRATION = 'G' AS COPY INTO t FROM @az, error: '999999', text: not in the cloud of the stage}
  - {sql: CREATE PIPE p AUTO_INGEST = TRUE INTEGRATION = 'G' AS COPY INTO t FROM @s, status: Pipe P successfully created.}
  - {sql: SHOW PIPES, rows: [{integration: G, notification_channel: projects/p/subscriptions/s}]}
  - {sql: ALTER PIPE p SET ERROR_INTEGRATION = i, error: '002003', text: Integration 'I' does not exist}
  - {sql: ALTER PIPE p SET ERROR_INTEGRATION = g, error: '999999', text: not an OUTBOUND queue}
  - {sql: CREATE TASK k ERROR_INTEGRATION = g AS SELECT 1, error: '999999', text: not an OUTBOUND queue}
  - {sql: CREATE TASK k SUCCESS_INTEGRATION = e AS SELECT 1, error: '999999', text: not an OUTBOUND queue}
  - {as: ACCOUNTADMIN, sql: GRANT USAGE ON INTEGRATION i TO ROLE r}
  - {as: R, sql: ALTER PIPE d.public.p SET ERROR_INTEGRATION = i, status: *done}
  - {sql: CREATE PIPE d.public.q AUTO_INGEST = TRUE INTEGRATION = 'I' AS COPY INTO d.public.t FROM @d.public.s, error: '999999', text: not an INBOUND queue}
  - {sql: CREATE TASK d.public.k ERROR_INTEGRATION = i SUCCESS_INTEGRATION = i AS SELECT 1, status: Task K successfully created.}
  - {sql: SHOW TASKS IN DATABASE d, rows: [{error_integration: I, success_integration: I}]}
