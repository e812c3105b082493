apiVersion: snowflake.freehold.dev/v1alpha1
kind: FunctionJava
metadata:
  name: reverse-text
spec:
  schemaRef: {name: sales-raw}
  name: REVERSE_TEXT
  arguments:
    - {name: TEXT, type: VARCHAR}
  returns: VARCHAR
  nullInputBehavior: RETURNS NULL ON NULL INPUT
  runtimeVersion: "17"
  handler: Main.run
  body: |
    class Main {
      public static String run(String text) {
        return new StringBuilder(text).reverse().toString();
      }
    }
