# Team B declares a database with the same name in the same account.
apiVersion: snowflake.freehold.dev/v1alpha1
kind: Database
metadata:
  name: our-sales
  namespace: team-b
spec:
  name: SALES
  providerRef: {name: default, namespace: freehold-system}
