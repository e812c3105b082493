# The platform file that `make freeze` renders. Extend it when the file gets a new field.
namespace: data
environments: [DEV, PROD]
defaults:
  warehouses: {autoSuspend: 120}
  roles: {types: [TABLE, VIEW], undeclared: {members: Revoke, gracePeriod: 24h}}
databases:
  RAW: {}
  FINANCE: {schemas: {LEDGER: {comment: Bookings}}, deletionPolicy: Delete, annotations: {team: finance}}
  ANALYTICS_<env>:
    schemas: [STAGING, MARTS]
    in: {PROD: {dataRetentionTimeInDays: 30}}
  '"mixed Case"': {}
  MIXED_CASE: {previousName: MIXED}
  LEGACY: {defaults: false, managementPolicies: {adoptionPolicy: adopt}}
warehouses:
  ETL: {}
  REPORTING: {warehouseSize: SMALL, autoSuspend: null, useRole: SYSADMIN}
roles:
  LOADER: {warehouses: [ETL], createSchemas: [RAW], accountPrivileges: [EXECUTE TASK]}
  DBT_<env>: {warehouses: [ETL], read: [RAW.*], write: [ANALYTICS_<env>.*]}
  ANALYST: {warehouses: [REPORTING], read: [ANALYTICS_PROD.MARTS, VENDOR.PRICES], groups: [OKTA_ANALYSTS]}
  CONTROLLER:
    inherits: [ANALYST]
    read: [FINANCE.*]
    parentRole: null
    undeclared: {members: Revoke}
    grants: {objects: [{type: TABLE, name: RAW.STRIPE.CHARGES, level: Read}]}
  AUDITOR: {read: [FINANCE.LEDGER], deletionPolicy: Orphan}
people:
  ANA@ACME.COM: [CONTROLLER, SUPPORT]
  JO@ACME.COM: [ANALYST, {role: CONTROLLER, until: "2027-01-08T17:00:00Z"}]
serviceUsers:
  DBT_PROD: {roles: [DBT_PROD], publicKeyFile: keys/1.pub, secondPublicKeyFile: keys/2.pub}
planUser: {publicKeyFile: keys/3.pub, warehouses: [REPORTING], databases: [VENDOR]}
existing:
  databases: [VENDOR]
  schemas: [VENDOR.PRICES, RAW.STRIPE]
  roles: [SUPPORT]
