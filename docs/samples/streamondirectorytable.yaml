apiVersion: snowflake.freehold.dev/v1alpha1
kind: StreamOnDirectoryTable
metadata:
  name: new-uploads
spec:
  schemaRef: {name: sales-raw}
  name: NEW_UPLOADS
  stageRef: {kind: InternalStage, name: uploads}
  comment: Files that the shops uploaded
