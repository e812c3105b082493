apiVersion: snowflake.freehold.dev/v1alpha1
kind: ImageRepository
metadata:
  name: images
spec:
  schemaRef: {name: sales-raw}
  name: IMAGES
  comment: Images of the sales team
