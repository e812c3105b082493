apiVersion: snowflake.freehold.dev/v1alpha1
kind: ProcedureScala
metadata:
  name: count-distinct-rows
spec:
  schemaRef: {name: sales-raw}
  name: COUNT_DISTINCT_ROWS
  arguments:
    - {name: TABLE_NAME, type: VARCHAR}
  returns: NUMBER
  executeAs: CALLER
  runtimeVersion: "2.12"
  snowparkPackage: com.snowflake:snowpark:latest
  handler: Main.run
  body: |
    import com.snowflake.snowpark.Session

    object Main {
      def run(session: Session, tableName: String): Long = session.table(tableName).distinct().count()
    }
