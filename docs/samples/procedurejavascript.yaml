apiVersion: snowflake.freehold.dev/v1alpha1
kind: ProcedureJavascript
metadata:
  name: empty-table
spec:
  schemaRef: {name: sales-raw}
  name: EMPTY_TABLE
  arguments:
    - {name: TABLE_NAME, type: VARCHAR}
  returns: VARCHAR
  executeAs: CALLER
  body: |
    snowflake.execute({sqlText: "TRUNCATE TABLE IDENTIFIER(?)", binds: [TABLE_NAME]});
    return "done";
