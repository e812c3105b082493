apiVersion: snowflake.freehold.dev/v1alpha1
kind: MaterializedView
metadata:
  name: archived-customers
spec:
  schemaRef: {name: sales-raw}
  name: ARCHIVED_CUSTOMERS
  statement: SELECT CUSTOMER, MAX(ID) AS ID FROM SALES.RAW.ARCHIVED_ORDERS GROUP BY CUSTOMER
  clusterBy: [CUSTOMER]
  comment: Last archived order of each customer
