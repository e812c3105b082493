apiVersion: snowflake.freehold.dev/v1alpha1
kind: FunctionScala
metadata:
  name: word-count
spec:
  schemaRef: {name: sales-raw}
  name: WORD_COUNT
  arguments:
    - {name: TEXT, type: VARCHAR}
  returns: NUMBER
  nullInputBehavior: RETURNS NULL ON NULL INPUT
  runtimeVersion: "2.13"
  handler: Main.run
  body: |
    class Main {
      def run(text: String): Int = text.split(" ").count(_.nonEmpty)
    }
