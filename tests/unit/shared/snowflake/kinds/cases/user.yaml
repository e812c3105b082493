# What Freehold sends for a User. `secrets` is what the Secrets hold that a spec refers to; `unsent` names fields whose
# value may not have been sent yet, which counts where Snowflake doesn't tell what is set.
- case: a name is all that is needed
  spec: {name: ALICE}
  create: CREATE USER "ALICE"
  drop: DROP USER "ALICE"
- case: a person with a log-in name, an address and defaults
  spec: {name: ALICE, loginName: alice@example.com, displayName: Alice, email: alice@example.com, defaultRole: ANALYST, defaultWarehouse: WH, type: PERSON}
  create: CREATE USER "ALICE" LOGIN_NAME = 'alice@example.com' DISPLAY_NAME = 'Alice' EMAIL = 'alice@example.com' DEFAULT_WAREHOUSE = "WH" DEFAULT_ROLE = "ANALYST" TYPE = PERSON
- case: a service with a key and a network policy
  spec: {name: SVC, type: SERVICE, rsaPublicKeyValue: MIIBIjAN, defaultSecondaryRoles: NONE, networkPolicy: NP}
  create: CREATE USER "SVC" DEFAULT_SECONDARY_ROLES = () RSA_PUBLIC_KEY = 'MIIBIjAN' TYPE = SERVICE NETWORK_POLICY = "NP"
- case: a workload of OIDC, and parameters, of which numbers are bare
  spec: {name: K8S, type: SERVICE, workloadIdentity: {type: OIDC, issuer: 'https://oidc.example.com', subject: 'system:serviceaccount:ns:sa', oidcAudienceList: [snowflake]}, parameters: {STATEMENT_TIMEOUT_IN_SECONDS: '600', TIMEZONE: UTC}}
  create: CREATE USER "K8S" TYPE = SERVICE WORKLOAD_IDENTITY = (TYPE = OIDC ISSUER = 'https://oidc.example.com' SUBJECT = 'system:serviceaccount:ns:sa' OIDC_AUDIENCE_LIST = ('snowflake')) STATEMENT_TIMEOUT_IN_SECONDS = 600 TIMEZONE = 'UTC'
- case: a second key, an address removed, the user disabled
  spec: {name: SVC, type: SERVICE, rsaPublicKeyValue: MIIBIjAN, rsaPublicKey2Value: MIIBIjAO, disabled: true}
  tracked: [type, rsaPublicKeyValue, email]
  show: {type: SERVICE, disabled: 'false', email: svc@example.com}
  details: {describe: [{property: RSA_PUBLIC_KEY, value: MIIBIjAN}, {property: RSA_PUBLIC_KEY_2, value: 'null'}]}
  update: ["ALTER USER \"SVC\" SET DISABLED = TRUE RSA_PUBLIC_KEY_2 = 'MIIBIjAO'", ALTER USER "SVC" UNSET EMAIL]
- case: a workload of AWS with an issuer, one of Azure and one of GCP
  spec: {name: A, type: SERVICE, workloadIdentity: {type: AWS, arn: 'arn:aws:iam::123456789012:role/loader', issuer: 'https://i.example.com'}}
  create: CREATE USER "A" TYPE = SERVICE WORKLOAD_IDENTITY = (TYPE = AWS ARN = 'arn:aws:iam::123456789012:role/loader' ISSUER = 'https://i.example.com')
- case: a workload of Azure
  spec: {name: A, type: LEGACY_SERVICE, workloadIdentity: {type: AZURE, issuer: 'https://i.example.com', subject: s}}
  create: CREATE USER "A" TYPE = LEGACY_SERVICE WORKLOAD_IDENTITY = (TYPE = AZURE ISSUER = 'https://i.example.com' SUBJECT = 's')
- case: a workload of Google
  spec: {name: A, type: SERVICE, workloadIdentity: {type: GCP, subject: '1'}}
  create: CREATE USER "A" TYPE = SERVICE WORKLOAD_IDENTITY = (TYPE = GCP SUBJECT = '1')
- case: every property of a person, but for what only ALTER takes
  spec: {name: a.b@example.com, password: {name: alice, key: password}, loginName: l, displayName: d, firstName: f, middleName: m, lastName: n, email: e, mustChangePassword: true, disabled: false, daysToExpiry: 30, minsToUnlock: 0, defaultWarehouse: w, defaultNamespace: 'db."Sc"', defaultRole: r, defaultSecondaryRoles: ALL, minsToBypassMFA: 10, disableMFA: true, rsaPublicKey: {name: alice, key: key}, comment: c}
  secrets: {alice: {password: "pa'ss\\", key: "-----BEGIN PUBLIC KEY-----\nMIIB\nIjAN\n-----END PUBLIC KEY-----\n"}}
  create: >-
    CREATE USER "a.b@example.com" PASSWORD = 'pa''ss\\' LOGIN_NAME = 'l' DISPLAY_NAME = 'd' FIRST_NAME = 'f'
    MIDDLE_NAME = 'm' LAST_NAME = 'n' EMAIL = 'e' MUST_CHANGE_PASSWORD = TRUE DISABLED = FALSE DAYS_TO_EXPIRY = 30
    MINS_TO_UNLOCK = 0 DEFAULT_WAREHOUSE = "w" DEFAULT_NAMESPACE = "DB"."Sc" DEFAULT_ROLE = "r"
    DEFAULT_SECONDARY_ROLES = ('ALL') MINS_TO_BYPASS_MFA = 10 RSA_PUBLIC_KEY = 'MIIBIjAN' COMMENT = 'c'
- case: parameters of each sort
  spec: {name: A, parameters: {AUTOCOMMIT: 'False', WEEK_START: '1', LOG_LEVEL: warn, QUERY_TAG: it's me, GEOGRAPHY_OUTPUT_FORMAT: geojson}}
  create: CREATE USER "A" AUTOCOMMIT = FALSE WEEK_START = 1 LOG_LEVEL = 'WARN' QUERY_TAG = 'it''s me' GEOGRAPHY_OUTPUT_FORMAT = 'GeoJSON'
- case: hostile texts stay one statement
  spec: {name: 'U"; DROP USER "X', comment: "'; DROP USER X; --", loginName: "\\'"}
  create: CREATE USER "U""; DROP USER ""X" LOGIN_NAME = '\\''' COMMENT = '''; DROP USER X; --'
- case: nothing to do where Snowflake spells it otherwise
  spec: {name: ALICE, loginName: alice@example.com, displayName: '', defaultRole: My Role, defaultWarehouse: wh, defaultNamespace: db.s, defaultSecondaryRoles: ALL, disabled: false, type: PERSON, comment: ''}
  tracked: [loginName, displayName, defaultRole, defaultWarehouse, defaultNamespace, defaultSecondaryRoles, disabled, type, comment]
  show: {name: ALICE, login_name: ALICE@EXAMPLE.COM, display_name: null, default_role: '"My Role"', default_warehouse: wh, default_namespace: DB.S, default_secondary_roles: '["ALL"]', disabled: 'null', type: null, comment: null}
  update: []
- case: a default role that is printed without its quotes
  spec: {name: ALICE, defaultRole: My Role, defaultNamespace: '"my db"."Sc"', defaultSecondaryRoles: ALL}
  tracked: [defaultRole, defaultNamespace, defaultSecondaryRoles]
  show: {default_role: My Role, default_namespace: my db.Sc, default_secondary_roles: ''}
  update: []
- case: a default namespace of one part is printed in upper case, whatever it was
  spec: {name: ALICE, defaultNamespace: '"lower"'}
  tracked: [defaultNamespace]
  show: {default_namespace: LOWER}
  update: []
- case: other defaults
  spec: {name: ALICE, defaultRole: r, defaultWarehouse: w, defaultNamespace: db, defaultSecondaryRoles: NONE}
  tracked: [defaultRole]
  show: {default_role: R, default_warehouse: null, default_namespace: DB.S, default_secondary_roles: '["ALL"]'}
  update: [ALTER USER "ALICE" SET DEFAULT_WAREHOUSE = "w" DEFAULT_NAMESPACE = "DB" DEFAULT_ROLE = "r" DEFAULT_SECONDARY_ROLES = ()]
- case: a log-in name that is the user's own by default
  spec: {name: alice, loginName: ALICE}
  tracked: [loginName]
  show: {name: alice, login_name: null}
  update: []
- case: another log-in name
  spec: {name: alice, loginName: bob}
  tracked: [loginName]
  show: {name: alice, login_name: ALICE}
  update: [ALTER USER "alice" SET LOGIN_NAME = 'BOB']
- case: what was removed is unset, what is no part of the manifest is left alone
  spec: {name: A}
  tracked: [loginName, displayName, firstName, middleName, lastName, email, disabled, daysToExpiry, minsToUnlock, defaultWarehouse, defaultNamespace, defaultRole, defaultSecondaryRoles, minsToBypassMFA, rsaPublicKey2Value, workloadIdentity, comment]
  show: {name: A, type: PERSON, email: e}
  details: {describe: [], workloads: []}
  update: ['ALTER USER "A" UNSET LOGIN_NAME, DISPLAY_NAME, FIRST_NAME, MIDDLE_NAME, LAST_NAME, EMAIL, DISABLED, DAYS_TO_EXPIRY, MINS_TO_UNLOCK, DEFAULT_WAREHOUSE, DEFAULT_NAMESPACE, DEFAULT_ROLE, DEFAULT_SECONDARY_ROLES, MINS_TO_BYPASS_MFA, RSA_PUBLIC_KEY_2, WORKLOAD_IDENTITY, COMMENT']
- case: what has statements of its own is unset by them
  spec: {name: A}
  tracked: [password, mustChangePassword, disableMFA, networkPolicy, 'networkPolicy[NP]']
  show: {name: A, type: PERSON, has_password: true}
  parameters: {NETWORK_POLICY: [NP, USER]}
  update:
    - ALTER USER "A" UNSET PASSWORD
    - ALTER USER "A" UNSET MUST_CHANGE_PASSWORD
    - ALTER USER "A" UNSET DISABLE_MFA
    - ALTER USER "A" UNSET NETWORK_POLICY
- case: a password that was sent is not sent again
  spec: {name: A, password: {name: s, key: k}}
  secrets: {s: {k: secret}}
  tracked: [password]
  show: {name: A, has_password: true}
  update: []
- case: a new value of the password is sent
  spec: {name: A, password: {name: s, key: k}}
  secrets: {s: {k: secret}}
  tracked: [password]
  unsent: [password]
  show: {name: A, has_password: true}
  update: [ALTER USER "A" SET PASSWORD = 'secret']
- case: a password that somebody has taken away is set again
  spec: {name: A, password: {name: s, key: k}}
  secrets: {s: {k: secret}}
  tracked: [password]
  show: {name: A, has_password: false}
  update: [ALTER USER "A" SET PASSWORD = 'secret']
- case: what counts down is not compared
  spec: {name: A, daysToExpiry: 15, minsToUnlock: 5, minsToBypassMFA: 7, mustChangePassword: true, disableMFA: true}
  tracked: [daysToExpiry, minsToUnlock, minsToBypassMFA, mustChangePassword, disableMFA]
  show: {name: A, days_to_expiry: '14.9', mins_to_unlock: null, mins_to_bypass_mfa: '3', must_change_password: 'false'}
  update: []
- case: what counts down is sent when the manifest changes
  spec: {name: A, daysToExpiry: 15, minsToUnlock: 5, minsToBypassMFA: 7, mustChangePassword: true, disableMFA: true}
  tracked: [daysToExpiry, minsToUnlock, minsToBypassMFA, mustChangePassword, disableMFA]
  unsent: [daysToExpiry, minsToUnlock, minsToBypassMFA, mustChangePassword, disableMFA]
  show: {name: A, days_to_expiry: '14.9', must_change_password: 'false'}
  update:
    - ALTER USER "A" SET DAYS_TO_EXPIRY = 15 MINS_TO_UNLOCK = 5 MINS_TO_BYPASS_MFA = 7
    - ALTER USER "A" SET MUST_CHANGE_PASSWORD = TRUE
    - ALTER USER "A" SET DISABLE_MFA = TRUE
- case: a shallow look reads neither keys nor parameters
  spec: {name: A, rsaPublicKeyValue: MIIBIjAN, middleName: m, networkPolicy: NP, parameters: {TIMEZONE: UTC}}
  tracked: [rsaPublicKeyValue, middleName, networkPolicy, 'parameters[TIMEZONE]']
  shallow: true
  show: {name: A, type: PERSON}
  update: []
- case: a key is the same in every form
  spec: {name: A, rsaPublicKey: {name: s, key: one}, rsaPublicKey2Value: "-----BEGIN PUBLIC KEY-----\r\nMIIBIjAO\r\n-----END PUBLIC KEY-----"}
  secrets: {s: {one: "MIIB\nIjAN\n"}}
  tracked: [rsaPublicKeyValue, rsaPublicKey2Value]
  show: {name: A}
  details: {describe: [{property: RSA_PUBLIC_KEY, value: MIIBIjAN}, {property: RSA_PUBLIC_KEY_2, value: "MIIB\nIjAO"}]}
  update: []
- case: another key, and another middle name
  spec: {name: A, rsaPublicKeyValue: MIIBIjAO, middleName: M}
  tracked: [rsaPublicKeyValue]
  show: {name: A}
  details: {describe: [{property: RSA_PUBLIC_KEY, value: MIIBIjAN}, {property: MIDDLE_NAME, value: m}]}
  update: [ALTER USER "A" SET MIDDLE_NAME = 'M' RSA_PUBLIC_KEY = 'MIIBIjAO']
- case: parameters are compared at the user's own level, and one that left the map is unset
  spec: {name: A, parameters: {TIMEZONE: UTC, AUTOCOMMIT: 'true', LOG_LEVEL: warn, WEEK_START: '1', QUERY_TAG: t}}
  tracked: ['parameters[TIMEZONE]', 'parameters[LOCK_TIMEOUT]']
  show: {name: A}
  parameters: {TIMEZONE: [UTC, ACCOUNT], AUTOCOMMIT: ['true', USER], LOG_LEVEL: [WARN, USER], WEEK_START: ['2', USER], QUERY_TAG: [T, USER], JSON_INDENT: ['4', USER]}
  update: ['ALTER USER "A" SET WEEK_START = 1 QUERY_TAG = ''t'' TIMEZONE = ''UTC''', ALTER USER "A" UNSET LOCK_TIMEOUT]
- case: a network policy of the account is none of the user's
  spec: {name: A, networkPolicy: np}
  tracked: [networkPolicy]
  show: {name: A}
  parameters: {NETWORK_POLICY: [np, ACCOUNT]}
  update: [ALTER USER "A" SET NETWORK_POLICY = "np"]
- case: a network policy that something else has put on the user stays
  spec: {name: A, networkPolicy: np}
  tracked: [networkPolicy, 'networkPolicy[np]']
  show: {name: A}
  parameters: {NETWORK_POLICY: [THEIRS, USER]}
  skipped_diffs: {networkPolicy: REPORT_ONLY}
  update: []
- case: nor is it taken off when the manifest has none any more
  spec: {name: A}
  tracked: [networkPolicy, 'networkPolicy[np]']
  show: {name: A}
  parameters: {NETWORK_POLICY: [THEIRS, USER]}
  update: []
- case: one network policy takes the place of the one that was sent
  spec: {name: A, networkPolicy: new}
  tracked: [networkPolicy, 'networkPolicy[np]']
  show: {name: A}
  parameters: {NETWORK_POLICY: [np, USER]}
  update: [ALTER USER "A" SET NETWORK_POLICY = "new"]
- case: a network policy that is printed with quotes
  spec: {name: A, networkPolicy: np}
  tracked: [networkPolicy]
  show: {name: A}
  parameters: {NETWORK_POLICY: ['"np"', USER]}
  update: []
- case: a person becomes a service after what only persons have is gone
  spec: {name: A, type: SERVICE, rsaPublicKeyValue: MIIBIjAN}
  tracked: [type, password, firstName, mustChangePassword]
  show: {name: A, type: PERSON, has_password: true, first_name: f}
  details: {describe: [{property: RSA_PUBLIC_KEY, value: 'null'}]}
  update:
    - ALTER USER "A" UNSET FIRST_NAME
    - ALTER USER "A" UNSET PASSWORD
    - ALTER USER "A" UNSET MUST_CHANGE_PASSWORD
    - ALTER USER "A" SET TYPE = SERVICE
    - ALTER USER "A" SET RSA_PUBLIC_KEY = 'MIIBIjAN'
- case: a service becomes a person after its workload identity is gone, and before it has a password
  spec: {name: A, password: {name: s, key: k}, lastName: n}
  secrets: {s: {k: secret}}
  tracked: [type, workloadIdentity]
  unsent: [password]
  show: {name: A, type: SERVICE, has_password: false, last_name: null}
  details: {workloads: [{name: DEFAULT, type: GCP, additional_info: '{"subject":"s"}'}]}
  update:
    - ALTER USER "A" UNSET WORKLOAD_IDENTITY
    - ALTER USER "A" UNSET TYPE
    - ALTER USER "A" SET LAST_NAME = 'n'
    - ALTER USER "A" SET PASSWORD = 'secret'
- case: a type that was set elsewhere is altered, and the user never dropped
  spec: {name: A, type: LEGACY_SERVICE}
  tracked: []
  show: {name: A, type: SERVICE}
  update: [ALTER USER "A" SET TYPE = LEGACY_SERVICE]
- case: no change of type is refused
  old: {name: A, type: SERVICE, rsaPublicKeyValue: MIIBIjAN}
  spec: {name: A, type: PERSON}
  recreate: []
- case: a workload identity of AWS is compared by the parts of its ARN
  spec: {name: A, type: SERVICE, workloadIdentity: {type: AWS, arn: 'arn:aws:iam::123456789012:role/loader'}}
  tracked: [type, workloadIdentity]
  show: {name: A, type: SERVICE}
  details: {workloads: [{name: DEFAULT, type: AWS, additional_info: '{"iamRole":"loader","type":"IAM_ROLE","awsAccount":"123456789012","awsPartition":"aws"}'}]}
  update: []
- case: a workload identity of AWS in another account
  spec: {name: A, type: SERVICE, workloadIdentity: {type: AWS, arn: 'arn:aws:iam::123456789012:role/loader'}}
  tracked: [type, workloadIdentity]
  show: {name: A, type: SERVICE}
  details: {workloads: [{name: DEFAULT, type: AWS, additional_info: '{"iamRole":"loader","type":"IAM_ROLE","awsAccount":"210987654321","awsPartition":"aws"}'}]}
  update: ["ALTER USER \"A\" SET WORKLOAD_IDENTITY = (TYPE = AWS ARN = 'arn:aws:iam::123456789012:role/loader')"]
- case: audiences are a set
  spec: {name: A, type: SERVICE, workloadIdentity: {type: OIDC, issuer: 'https://i', subject: s, oidcAudienceList: [b, a]}}
  tracked: [type, workloadIdentity]
  show: {name: A, type: SERVICE}
  details: {workloads: [{name: OTHER, type: GCP, additional_info: '{}'}, {name: DEFAULT, type: OIDC, additional_info: '{"issuer":"https://i","subject":"s","audienceList":["a","b"]}'}]}
  update: []
- case: a workload identity that isn't there
  spec: {name: A, type: SERVICE, workloadIdentity: {type: GCP, subject: s}}
  tracked: [type]
  show: {name: A, type: SERVICE}
  details: {workloads: []}
  update: ["ALTER USER \"A\" SET WORKLOAD_IDENTITY = (TYPE = GCP SUBJECT = 's')"]
- case: a person can be adopted
  spec: {name: A}
  adopt: {name: A, type: null, owner: USERADMIN}
  adoption_error: null
- case: a user of Snowflake's own can't
  spec: {name: A}
  adopt: {name: A, type: SNOWFLAKE_SERVICE, owner: USERADMIN}
  adoption_error: it is one of Snowflake's own users, of type SNOWFLAKE_SERVICE
- case: a user of an identity provider can't
  spec: {name: A}
  adopt: {name: A, type: PERSON, owner: OKTA_PROVISIONER}
  adoption_error: an identity provider manages it, as role OKTA_PROVISIONER
