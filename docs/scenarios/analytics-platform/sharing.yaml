# Inbound and outbound shares.
apiVersion: snowflake.freehold.dev/v1alpha1
kind: SharedDatabase
metadata:
  name: market
  namespace: data-analytics
spec:
  providerRef: {name: analytics, namespace: data-platform}
  name: MARKET
  fromShare: ACME.PARTNER.MARKET
  comment: Prices that a partner offers
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: Share
metadata:
  name: partners
  namespace: data-analytics
spec:
  providerRef: {name: analytics, namespace: data-platform}
  name: PARTNERS
  comment: What partners may read of our sales
  access:
    - {namespaces: [data-transformation], verbs: [grantTo]}
---
# The owner of the data decides what the share contains.
apiVersion: snowflake.freehold.dev/v1alpha1
kind: GrantPrivilegesToShare
metadata:
  name: partners-use-marts
  namespace: data-transformation
spec:
  providerRef: {name: transformation, namespace: data-platform}
  privileges: [USAGE]
  onDatabaseRef: {name: marts}
  shareRef: {name: partners, namespace: data-analytics}
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: GrantPrivilegesToShare
metadata:
  name: partners-use-sales
  namespace: data-transformation
spec:
  providerRef: {name: transformation, namespace: data-platform}
  privileges: [USAGE]
  onSchemaRef: {name: sales}
  shareRef: {name: partners, namespace: data-analytics}
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: GrantPrivilegesToShare
metadata:
  name: partners-see-today
  namespace: data-transformation
spec:
  providerRef: {name: transformation, namespace: data-platform}
  privileges: [SELECT]
  onViewRef: {name: orders-today}
  shareRef: {name: partners, namespace: data-analytics}
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: Database
metadata:
  name: dashboards
  namespace: data-analytics
spec:
  providerRef: {name: analytics, namespace: data-platform}
  useRole: TEAM_ANALYTICS
  name: DASHBOARDS
  comment: Objects of the analytics team
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: Schema
metadata:
  name: reports
  namespace: data-analytics
spec:
  providerRef: {name: analytics, namespace: data-platform}
  useRole: TEAM_ANALYTICS
  databaseRef: {name: dashboards}
  name: REPORTS
  comment: Views of the dashboards
---
apiVersion: snowflake.freehold.dev/v1alpha1
kind: View
metadata:
  name: revenue
  namespace: data-analytics
spec:
  providerRef: {name: analytics, namespace: data-platform}
  useRole: TEAM_ANALYTICS
  schemaRef: {name: reports}
  name: REVENUE
  statement: SELECT REGION, SUM(ORDERS) AS ORDERS FROM MARTS.SALES.DAILY_ORDERS GROUP BY REGION
  comment: The first page of the dashboard
