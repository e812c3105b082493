apiVersion: snowflake.freehold.dev/v1alpha1
kind: StreamOnDynamicTable
metadata:
  name: customer-order-changes
spec:
  schemaRef: {name: sales-raw}
  name: CUSTOMER_ORDER_CHANGES
  dynamicTableRef: {name: customer-orders}
  comment: Changes to the orders of known customers
