apiVersion: snowflake.freehold.dev/v1alpha1
kind: View
metadata:
  name: regions
spec:
  schemaRef: {name: sales-raw}
  name: REGIONS
  columns:
    - {name: REGION}
    - {name: CURRENCY, comment: What is paid in}
  statement: |
    SELECT LINES:region::VARCHAR AS REGION, LINES:currency::VARCHAR AS CURRENCY
    FROM SALES.RAW.ORDERS
  comment: Where each order was placed
