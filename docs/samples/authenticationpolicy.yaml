apiVersion: snowflake.freehold.dev/v1alpha1
kind: AuthenticationPolicy
metadata:
  name: key-pair-only
spec:
  schemaRef: {name: sales-raw}
  name: KEY_PAIR_ONLY
  authenticationMethods: [KEYPAIR]
  clientTypes: [DRIVERS]
  comment: Services log in with a key pair
