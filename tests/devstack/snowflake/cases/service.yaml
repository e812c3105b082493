# seen: terraform-provider-snowflake, pkg/sdk/testint/services_integration_test.go
a new service is pending:
  - {startup_seconds: 60, provided: {INTEGRATION: [E]}}
  - {sql: CREATE DATABASE d, as: ACCOUNTADMIN}
  - CREATE COMPUTE POOL p MIN_NODES = 1 MAX_NODES = 2 INSTANCE_FAMILY = CPU_X64_XS
  - CREATE WAREHOUSE wh
  - {sql: 'CREATE SERVICE s IN COMPUTE POOL p FROM SPECIFICATION $$spec: {containers: [{name: main, image: ''/snowflake/images/snowflake_images/exampleimage:latest''}], endpoints: [{name: ui, port: 80, public: true}]}$$', status: Service S successfully created.}
  - {sql: SHOW SERVICES LIKE 's', rows: [{name: S, status: PENDING, compute_pool: P, current_instances: 0, target_instances: 1, min_ready_instances: 1, min_instances: 1, max_instances: 1, auto_resume: 'true', external_access_integrations: null, resumed_on: null, suspended_on: null, auto_suspend_secs: 0, comment: null, query_warehouse: null, is_job: 'false', is_upgrading: 'false', managing_object_name: null}]}
  - {sql: SHOW ENDPOINTS IN SERVICE s, rows: [{name: ui, port: '80', protocol: HTTP, is_public: 'true', ingress_url: Endpoints provisioning in progress... check back in a few minutes}]}
  - {sql: DESCRIBE SERVICE s, rows: [{status: RUNNING, current_instances: 1}], later: 60}
  - {sql: ALTER SERVICE s SET MIN_INSTANCES = 2 MAX_INSTANCES = 3 MIN_READY_INSTANCES = 1 AUTO_SUSPEND_SECS = 3600 QUERY_WAREHOUSE = wh AUTO_RESUME = FALSE EXTERNAL_ACCESS_INTEGRATIONS = (e) COMMENT = 'c', status: Statement executed successfully.}
  - {sql: SHOW SERVICES LIKE 's', rows: [{min_instances: 2, max_instances: 3, min_ready_instances: 1, query_warehouse: WH, external_access_integrations: '[E]', comment: c}]}
  - {sql: 'ALTER SERVICE s UNSET MIN_INSTANCES, AUTO_SUSPEND_SECS, MAX_INSTANCES, MIN_READY_INSTANCES, QUERY_WAREHOUSE, AUTO_RESUME, EXTERNAL_ACCESS_INTEGRATIONS, COMMENT', status: Statement executed successfully.}
  - {sql: SHOW SERVICES LIKE 's', rows: [{min_instances: 1, max_instances: 1, auto_resume: 'true', external_access_integrations: null}]}
  - {sql: ALTER SERVICE s SUSPEND, status: Statement executed successfully.}
  - {sql: SHOW SERVICES LIKE 's', rows: [{status: SUSPENDED}]}
  - {sql: ALTER SERVICE s RESUME, status: Statement executed successfully.}
  - {sql: SHOW SERVICES LIKE 's', rows: [{status: PENDING}]}
  - {sql: ALTER SERVICE s SET MIN_INSTANCES = 3 MAX_INSTANCES = 2, error: '001425', text: combination}
  - {sql: ALTER SERVICE s SET MIN_READY_INSTANCES = 2, error: '001425', text: combination}
  - {sql: ALTER SERVICE s SET QUERY_WAREHOUSE = nope, error: 091083, sqlstate: '42601', text: NOPE}
  - {sql: ALTER SERVICE s SET EXTERNAL_ACCESS_INTEGRATIONS = (nope), error: '002003', sqlstate: '02000', text: NOPE}
  - {sql: ALTER SERVICE s RENAME TO t, error: '000002', sqlstate: 0A000, text: renaming}
  - {sql: DROP SERVICE s, status: S successfully dropped.}
  - {sql: SHOW SERVICES LIKE 's', rows: []}

# https://docs.snowflake.com/en/sql-reference/sql/alter-service
a specification is replaced:
  - {sql: CREATE DATABASE d, as: ACCOUNTADMIN}
  - CREATE COMPUTE POOL p MIN_NODES = 1 MAX_NODES = 2 INSTANCE_FAMILY = CPU_X64_XS
  - CREATE STAGE st
  - {sql: CREATE SERVICE s IN COMPUTE POOL p FROM @st SPECIFICATION_FILE = 's.yaml', status: Service S successfully created.}
  - {sql: SHOW ENDPOINTS IN SERVICE s, rows: []}
  - {sql: 'ALTER SERVICE s FROM SPECIFICATION_TEMPLATE $$spec: {containers: [{name: main, image: ''/snowflake/images/snowflake_images/exampleimage:latest''}], endpoints: [{name: ''{{ name }}'', port: {{ port }} }]}$$ USING (name => ''api'', port => 8080)', status: Statement executed successfully.}
  - {sql: SHOW ENDPOINTS IN SERVICE s, rows: [{name: api, port: '8080', is_public: 'false', ingress_url: null}]}
  - {sql: ALTER SERVICE s FROM '@d.public.st' SPECIFICATION_TEMPLATE_FILE = 't.yaml' USING ("name" => '"a b"'), status: Statement executed successfully.}
  - {sql: 'ALTER SERVICE s FROM SPECIFICATION $$spec: {containers: [{name: main, image: ''/snowflake/images/snowflake_images/exampleimage:latest'', command: [''false'']}]}$$', status: Statement executed successfully.}
  - {sql: SHOW SERVICES LIKE 's', rows: [{status: FAILED}]}
  - {sql: 'ALTER SERVICE s FROM SPECIFICATION $$spec: {containers: [{name: main, image: ''/snowflake/images/snowflake_images/exampleimage:latest''}], volumes: [{name: v, source: block, size: 1Gi}]}$$', status: Statement executed successfully.}
  - {sql: SHOW SERVICES LIKE 's', rows: [{status: RUNNING}]}
  - {sql: 'ALTER SERVICE s FROM SPECIFICATION_TEMPLATE $$spec: {containers: [{name: main, image: ''/snowflake/images/snowflake_images/exampleimage:latest''}], endpoints: [{name: ''{{ name }}'', port: {{ port }} }]}$$ USING (name => ''api'')', error: '395069', sqlstate: '23001', text: '''port'' is undefined'}
  - {sql: 'ALTER SERVICE s FROM SPECIFICATION_TEMPLATE $$spec: {containers: [{name: main, image: ''/snowflake/images/snowflake_images/exampleimage:latest''}], endpoints: [{name: ''{{ name }}'', port: {{ port }} }]}$$ USING (name => ''a b'')', error: '999999', text: valid JSON}
  - {sql: ALTER SERVICE s FROM @nope SPECIFICATION_FILE = 's.yaml', error: '002003', sqlstate: '02000', text: NOPE}
  - {sql: DROP SERVICE s, error: '999999', text: block storage}
  - {sql: DROP SERVICE s FORCE, status: S successfully dropped.}

# https://docs.snowflake.com/en/sql-reference/sql/create-service
invalid services are rejected:
  - {images: ['/d/public/r/app:1']}
  - {sql: CREATE DATABASE d, as: ACCOUNTADMIN}
  - {sql: 'CREATE SERVICE s IN COMPUTE POOL p FROM SPECIFICATION $$spec: {containers: [{name: main, image: ''/snowflake/images/snowflake_images/exampleimage:latest''}]}$$', error: '002003', sqlstate: '02000', text: Compute pool 'P'}
  - CREATE COMPUTE POOL p MIN_NODES = 1 MAX_NODES = 2 INSTANCE_FAMILY = CPU_X64_XS
  - {sql: 'CREATE SERVICE s FROM SPECIFICATION $$spec: {containers: [{name: main, image: ''/snowflake/images/snowflake_images/exampleimage:latest''}]}$$', error: '001003', sqlstate: '42000', text: FROM}
  - {sql: CREATE SERVICE s IN COMPUTE POOL p, error: '001003', sqlstate: '42000', text: EOF}
  - {sql: 'CREATE SERVICE s IN COMPUTE POOL p FROM SPECIFICATION $$spec: {containers: [{name: main, image: ''/snowflake/images/snowflake_images/exampleimage:latest'', size: 1}]}$$', error: '395018', sqlstate: '22023', text: unknown option 'size'}
  - {sql: 'CREATE SERVICE s IN COMPUTE POOL p FROM SPECIFICATION $$spec: {containers: []}$$', error: '395018', sqlstate: '22023', text: missing 'containers'}
  - {sql: 'CREATE SERVICE s IN COMPUTE POOL p FROM SPECIFICATION $$spec: [$$', error: '395018', sqlstate: '22023', text: YAML}
  - {sql: 'CREATE SERVICE s IN COMPUTE POOL p FROM SPECIFICATION $$spec: {containers: [{name: main, image: ''nginx''}]}$$', error: '395018', sqlstate: '22023', text: image path}
  - {sql: 'CREATE SERVICE s IN COMPUTE POOL p FROM SPECIFICATION $$spec: {containers: [{name: main, image: ''/d/public/r/app:1''}]}$$', error: '002003', sqlstate: '02000', text: D.PUBLIC.R}
  - CREATE IMAGE REPOSITORY r
  - {sql: 'CREATE SERVICE s IN COMPUTE POOL p FROM SPECIFICATION $$spec: {containers: [{name: main, image: ''/d/public/r/app:2''}]}$$', error: '999999', text: not found}
  - {sql: 'CREATE OR REPLACE SERVICE s IN COMPUTE POOL p FROM SPECIFICATION $$spec: {containers: [{name: main, image: ''/snowflake/images/snowflake_images/exampleimage:latest''}]}$$', error: '001003', sqlstate: '42000', text: '''OR'''}
  - {sql: ALTER COMPUTE POOL p SUSPEND, status: Statement executed successfully.}
  - {sql: 'CREATE SERVICE s IN COMPUTE POOL p FROM SPECIFICATION $$spec: {containers: [{name: main, image: ''/d/public/r/app:1''}]}$$', status: Service S successfully created.}
  - {sql: SHOW COMPUTE POOLS LIKE 'p', rows: [{state: ACTIVE}]}
  - {sql: 'CREATE SERVICE s IN COMPUTE POOL p FROM SPECIFICATION $$spec: {containers: [{name: main, image: ''/snowflake/images/snowflake_images/exampleimage:latest''}]}$$', error: '002002', sqlstate: '42710', text: already exists}
  - GRANT USAGE ON DATABASE d TO ROLE r2
  - GRANT USAGE ON SCHEMA d.public TO ROLE r2
  - {sql: GRANT CREATE SERVICE ON SCHEMA d.public TO ROLE r2, status: Statement executed successfully.}
  - {sql: GRANT USAGE ON COMPUTE POOL p TO ROLE r2, status: Statement executed successfully.}
  - {sql: GRANT MONITOR ON SERVICE s TO ROLE r2, status: Statement executed successfully.}
  - {sql: DESCRIBE SERVICE d.public.s, rows: [{name: S}], as: R2}
  - {sql: ALTER SERVICE d.public.s SUSPEND, error: '003001', sqlstate: '42501', text: Insufficient}
  - {sql: SHOW ENDPOINTS IN SERVICE d.public.s, error: '003001', sqlstate: '42501', text: Insufficient}
  - {sql: 'CREATE SERVICE d.public.t IN COMPUTE POOL p FROM SPECIFICATION $$spec: {containers: [{name: main, image: ''/snowflake/images/snowflake_images/exampleimage:latest''}], endpoints: [{name: ui, port: 80, public: true}]}$$', error: '003001', sqlstate: '42501', text: Insufficient}
  - {sql: 'CREATE SERVICE d.public.t IN COMPUTE POOL p FROM SPECIFICATION $$spec: {containers: [{name: main, image: ''/snowflake/images/snowflake_images/exampleimage:latest''}]}$$', status: Service T successfully created.}
