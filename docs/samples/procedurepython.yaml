apiVersion: snowflake.freehold.dev/v1alpha1
kind: ProcedurePython
metadata:
  name: count-rows
spec:
  schemaRef: {name: sales-raw}
  name: COUNT_ROWS
  arguments:
    - {name: TABLE_NAME, type: VARCHAR}
  returns: NUMBER
  executeAs: CALLER
  runtimeVersion: "3.12"
  snowparkPackage: snowflake-snowpark-python
  handler: run
  body: |
    def run(session, table_name):
        return session.table(table_name).count()
