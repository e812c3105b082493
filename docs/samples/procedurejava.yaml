apiVersion: snowflake.freehold.dev/v1alpha1
kind: ProcedureJava
metadata:
  name: count-columns
spec:
  schemaRef: {name: sales-raw}
  name: COUNT_COLUMNS
  arguments:
    - {name: TABLE_NAME, type: VARCHAR}
  returns: NUMBER
  executeAs: CALLER
  runtimeVersion: "17"
  snowparkPackage: com.snowflake:snowpark:latest
  handler: Main.run
  body: |
    import com.snowflake.snowpark_java.Session;

    class Main {
      public int run(Session session, String tableName) {
        return session.table(tableName).schema().size();
      }
    }
