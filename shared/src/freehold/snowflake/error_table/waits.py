from __future__ import annotations

from freehold.snowflake.error_table.row import KnownError, by_message

_MANAGE_GRANTS_REMEDY = "Run it as a role that may grant: GRANT MANAGE GRANTS ON ACCOUNT TO ROLE ..."
_WAREHOUSE_REMEDY = "Set spec.warehouse of the ProviderConfig, and GRANT USAGE ON WAREHOUSE ... TO ROLE ..."
_DETACH_POLICY_REMEDY = "Detach it from what it is set on: POLICY_REFERENCES of the INFORMATION_SCHEMA lists that."
_DETACH_RULE_REMEDY = (
    "Take its network rules out of the policies elsewhere: ALTER NETWORK POLICY ... REMOVE ALLOWED_NETWORK_RULE_LIST = "
    "(...)."
)
_TRUST_POLICY_REMEDY = (
    "Put the values that DESCRIBE INTEGRATION ... shows into the trust policy; that takes minutes to have an effect."
)

PERMISSION_ERRORS = (
    KnownError((3001,), "the role lacks a privilege on an object that it sees"),
    KnownError((3011,), "some of the privileges weren't granted", _MANAGE_GRANTS_REMEDY),
    KnownError((3012,), "some of the privileges weren't revoked", _MANAGE_GRANTS_REMEDY),
    KnownError((3013,), "the role isn't granted to the user", "Grant the role to the user: GRANT ROLE ... TO USER ..."),
    KnownError((3102,), "the role may not grant this", _MANAGE_GRANTS_REMEDY),
    KnownError((3103,), "the role may not revoke this", _MANAGE_GRANTS_REMEDY),
    KnownError(
        (91089,),
        "the task's owner may not run tasks",
        "GRANT EXECUTE TASK ON ACCOUNT TO ROLE ..., or EXECUTE MANAGED TASK where the task has no warehouse.",
    ),
    KnownError(
        (391529,),
        "third-party packages weren't agreed to",
        "An ORGADMIN accepts the terms once, under Admin, Billing & Terms in Snowsight.",
    ),
    by_message(
        "ownership can only be transferred to a role that is activated",
        "the role may not give an object to a role that it doesn't have",
        "Grant it the new owner's role, or GRANT MANAGE GRANTS ON ACCOUNT TO ROLE ...",
    ),
)

MISSING_ERRORS = (
    KnownError(
        (606,),
        "no warehouse is active",
        "Grant USAGE on the ProviderConfig's warehouse to the role; Snowflake says this also when one is configured.",
    ),
    KnownError(
        (608,),
        "the warehouse is suspended",
        "Resume the warehouse, ALTER WAREHOUSE ... RESUME, or set its AUTO_RESUME.",
    ),
    KnownError((1757, 2001, 2003, 2043), "an object doesn't exist, or the role can't see it"),
    KnownError((1999,), "the account doesn't exist", "Name it as ORGANIZATION.ACCOUNT."),
    KnownError((2037,), "a view can't be read, since what it reads can't", "Mend what the view reads."),
    KnownError((2141, 2143), "the function or procedure doesn't exist with these argument types"),
    KnownError((3167,), "the cloud provider doesn't let Snowflake in yet", _TRUST_POLICY_REMEDY),
    KnownError((90025,), "there is nothing left to restore", "Create the object anew.", unconfirmed=True),
    KnownError((90268,), "the user doesn't exist", "Create the user first."),
    KnownError(
        (91003,),
        "a stage's files can't be reached",
        "The cause in brackets decides: location, credential or integration.",
    ),
    KnownError(
        (91016, 91017), "a file or bucket doesn't exist, or Snowflake isn't let in", "Check bucket, region and role."
    ),
    KnownError((91083,), "the warehouse doesn't exist", "Create it, and GRANT USAGE ON WAREHOUSE ... TO ROLE ..."),
    KnownError(
        (91085,), "the task's predecessor doesn't exist", "It must be in the same schema, and have the same owner."
    ),
    KnownError((91093,), "the external table's stage points elsewhere", "Create the external table anew."),
    KnownError((390201,), "an object named in the log-in doesn't exist, or the role can't see it"),
    KnownError((391528, 391531), "Python code needs a warehouse to be checked", _WAREHOUSE_REMEDY),
    KnownError((391707, 399012, 399019), "a stage, dataset or version doesn't exist"),
    KnownError((391920,), "the warehouse can't be used", _WAREHOUSE_REMEDY, unconfirmed=True),
    KnownError(
        (394209,),
        "an address isn't one that a user of this account has verified",
        "Its user verifies it in Snowsight, under Settings, Profile.",
    ),
    KnownError((395069,), "the service's template or its stage doesn't exist"),
    KnownError((397007, 397012, 397013), "an image doesn't exist"),
    KnownError((398529,), "the gateway's service doesn't exist, or the role can't see it"),
    KnownError((91930,), "the table's changes aren't tracked yet", "ALTER TABLE ... SET CHANGE_TRACKING = TRUE."),
    KnownError((500130,), "the share has no database yet", "GRANT USAGE ON DATABASE ... TO SHARE ... comes first."),
    KnownError((505001,), "what is referred to doesn't exist, or the role can't see it"),
    by_message(
        "Pipe Notifications bind failure", "the bucket's notifications can't be bound", "Set the queue up first."
    ),
    by_message(r"Any policy of kind .* is not attached", "no such policy is attached"),
    by_message(r"Programmatic access token .* not found", "the token doesn't exist"),
    by_message(
        r"Integration .* associated with the stage",
        "the stage's integration is gone",
        "ALTER STAGE ... SET STORAGE_INTEGRATION = ...",
    ),
    by_message(
        "does not currently have a database",
        "the share has no database yet",
        "GRANT USAGE ON DATABASE ... TO SHARE ... comes first.",
    ),
)

EXISTS_ERRORS = (
    KnownError((1030,), "files are there already", "Choose another path."),
    KnownError((1998,), "an object of another kind has the name", "Choose another name."),
    KnownError((2002,), "the name is taken"),
    KnownError(
        (3041,),
        "the name is taken, by an object that the role can't see",
        "The object exists but the role can't see it: choose another name, or ask its owner for a grant.",
    ),
    KnownError((3524,), "an integration with this issuer exists", "Drop the other one, or adopt it."),
    KnownError((92917, 399020), "the version exists"),
    KnownError((99106,), "there is a live version already"),
    KnownError((390950,), "an integration of this type exists, and one is allowed", "Adopt it.", unconfirmed=True),
    by_message("Object found is of type", "an object of another kind has the name", "Choose another name."),
    by_message("Integration of this type already exists", "an integration of this type exists", "Adopt it."),
)

CONFLICT_ERRORS = (
    KnownError((625,), "another transaction holds the lock", "SHOW LOCKS names the holder: wait for it, or end it."),
    KnownError((1430,), "the column exists by now: somebody else has added it"),
    KnownError(
        (1492,),
        "the network policy is in use",
        "Detach it: ALTER ACCOUNT UNSET NETWORK_POLICY, or the same of the user or integration that is named.",
    ),
    KnownError((1520,), "the object is being changed by somebody else", unconfirmed=True),
    KnownError((3036, 3935), "grants depend on it", "Revoke them first; SHOW GRANTS lists them."),
    KnownError((3101, 3122), "the group is being refreshed"),
    KnownError(
        (3504,), "a future grant names another owner", "REVOKE OWNERSHIP ON FUTURE ... FROM ROLE ... comes first."
    ),
    KnownError((3512,), "the future grant of WRITE goes before that of READ"),
    KnownError(
        (3529,), "the column has another masking policy", "ALTER TABLE ... MODIFY COLUMN ... UNSET MASKING POLICY."
    ),
    KnownError((3531,), "the policy is in use", _DETACH_POLICY_REMEDY),
    KnownError((3549,), "the object has another policy of this kind", "Unset that one first."),
    KnownError((90063, 90064), "the warehouse is in that state already"),
    KnownError(
        (91421,), "the graph's root task is running", "ALTER TASK ... SUSPEND the root, change, then RESUME it."
    ),
    KnownError((91423,), "the graph of tasks was changed meanwhile", unconfirmed=True),
    KnownError((93088,), "the version is in use"),
    KnownError((93128,), "the application owns objects", "Drop them first, or drop the application with CASCADE."),
    KnownError((98507, 98508), "policies elsewhere use network rules of it", _DETACH_RULE_REMEDY),
    KnownError((391480,), "another index is being built"),
    KnownError((393926,), "the storage location is the active one", "Add another location first."),
    KnownError((393950,), "refused for something else that is in use", unconfirmed=True),
    KnownError((604009,), "an earlier operation is still running"),
    by_message(
        "it is the current primary role", "the role is the session's own", "Let the ProviderConfig use another role."
    ),
    by_message("associated with one or more entities", "the policy is in use", _DETACH_POLICY_REMEDY),
    by_message("associated with some network policies", "network policies use the rule", _DETACH_RULE_REMEDY),
    by_message("not in paused state", "the pipe is running", "ALTER PIPE ... SET PIPE_EXECUTION_PAUSED = TRUE."),
    by_message("The existing policy must be removed", "there is another policy", "Unset that one first."),
    by_message("primary connection in a replication", "the connection has secondary ones", "Drop those first."),
    by_message("create a secondary connection", "the connection isn't shared with this account"),
    by_message("account has no old url", "the account has no former URL"),
)

THROTTLED_ERRORS = (
    KnownError((610,), "the user has too many statements under way"),
    KnownError(
        (90073,),
        "the resource monitor's quota is used up",
        "Raise the resource monitor's quota, ALTER RESOURCE MONITOR ... SET CREDIT_QUOTA = ..., or wait for its next "
        "interval.",
    ),
    KnownError((390701,), "the account has too many requests"),
)

TRANSIENT_ERRORS = (
    KnownError(
        (603,), "internal error of Snowflake", "If it stays, give the incident of the Event to Snowflake's support."
    ),
    KnownError((604,), "the statement was cancelled"),
    KnownError((605,), "the statement isn't running"),
    KnownError((619,), "the statement was cancelled for another one"),
    KnownError((630,), "the statement took too long"),
    KnownError((695,), "the table's schema is still changing"),
    KnownError(
        (91369,),
        "the external volume isn't set up yet",
        "If it stays, check the volume: SYSTEM$VERIFY_EXTERNAL_VOLUME.",
    ),
)
