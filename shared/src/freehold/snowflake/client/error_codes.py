"""Known Snowflake errors and their classification by number, message or SQLSTATE.

Snowflake publishes no complete list, so this table is based on its documentation and the source code of its clients. It
omits 333333 and 333334 (statement in progress) and Native App errors that no kind can encounter. Errors raised by
procedures have their own negative numbers and SQLSTATE P0001.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from enum import Enum
from types import MappingProxyType
from typing import Self


class ErrorClass(Enum):
    """Category of a Snowflake error, which determines how the caller handles it.

    Attributes:
        value: Display name.
        action: Description of how Freehold handles the error.
    """

    action: str

    TERMINAL = "terminal-until-change", "waits for another manifest, reference or provider; looks again within the hour"
    SYNTAX = "syntax", "the same; it is a bug of Freehold's, or a feature newer than the account"
    UNSUPPORTED = "unsupported-edition-or-feature", "the same; upgrading the account helps, too"
    PERMISSION = "permission", "tries again, ever later up to 20 minutes: somebody has to grant something"
    MISSING = "missing-dependency", "tries again, ever later up to 20 minutes; never takes an object for gone by it"
    EXISTS = "already-exists", "the object is Freehold's by an attempt whose answer was lost, or adopted, or a conflict"
    CONFLICT = "conflict/in-use", "tries again, ever later up to 20 minutes; when deleting, dependants go first"
    AUTHENTICATION = (
        "authentication",
        "no log-in before Secret or provider change, or 30 minutes: failures lock the user",
    )
    SESSION = "session", "logs in anew, and repeats what only reads; what writes, after it has looked"
    THROTTLED = "throttled", "tries again after half a minute, then ever later up to 20 minutes"
    TRANSIENT = "transient", "looks what became of the statement and tries again, ever later up to 20 minutes"
    UNKNOWN = "unknown", "like throttled; such an answer is neither success nor absence"

    def __new__(cls, name: str, action: str) -> Self:
        member = object.__new__(cls)
        member._value_ = name
        member.action = action
        return member


@dataclass(frozen=True, slots=True)
class KnownError:
    """A group of Snowflake errors with the same meaning.

    Attributes:
        numbers: Error numbers without leading zeros. Empty if no number is publicly known.
        description: Short description of the problem.
        remedy: Suggested fix in full sentences. Empty if Snowflake's message is sufficient.
        pattern: Regular expression that identifies the error by part of its message instead of a number.
        unconfirmed: True if the error is known only from third parties, not from Snowflake or an observed response.
    """

    numbers: tuple[int, ...]
    description: str
    remedy: str = ""
    pattern: str = ""
    unconfirmed: bool = False


def by_message(pattern: str, description: str, remedy: str = "") -> KnownError:
    """Return an entry that matches by message, for an error whose number is not publicly known."""
    return KnownError((), description, remedy, pattern)


_NETWORK_POLICY_REMEDY = (
    "Add Freehold's egress address to the network policy of the user or account: CREATE NETWORK RULE ... TYPE = IPV4 "
    "MODE = INGRESS VALUE_LIST = (...), then ALTER NETWORK POLICY ... ADD ALLOWED_NETWORK_RULE_LIST = (...)."
)
_INTERACTIVE_LOGIN_REMEDY = "This way to log in needs a person: use a key pair."
_AUTHENTICATION_POLICY_REMEDY = (
    "Let the user's authentication policy admit it: ALTER AUTHENTICATION POLICY ... SET AUTHENTICATION_METHODS = (...)."
)

AUTHENTICATION_ERRORS = (
    KnownError(
        (390100, 390401),
        "unknown user, or wrong credential",
        "Check the user name and the Secret. Each refused log-in counts towards the lock of the user.",
    ),
    KnownError((390101,), "the user is disabled", "Enable the user: ALTER USER ... SET DISABLED = FALSE."),
    KnownError(
        (390102,),
        "the user is locked after too many refused log-ins",
        "Wait 15 minutes, or unlock the user: ALTER USER ... SET MINS_TO_UNLOCK = 0.",
    ),
    KnownError(
        (390120, 390123, 390126, 390127, 390129),
        "multi-factor authentication refused, locked or late",
        _INTERACTIVE_LOGIN_REMEDY,
    ),
    KnownError((390136, 390137, 390138, 390140), "federated log-in is pending or ended", _INTERACTIVE_LOGIN_REMEDY),
    KnownError((390139,), "the account doesn't accept this authenticator", _INTERACTIVE_LOGIN_REMEDY),
    KnownError(
        (390144,),
        "the token that the key pair signed is invalid",
        "Check that the user exists, that its RSA_PUBLIC_KEY or RSA_PUBLIC_KEY_2 belongs to this private key, that the "
        "account is spelt ORGANIZATION-ACCOUNT, and the clock.",
    ),
    KnownError(
        (390186,), "the role isn't granted to the user", "Grant the role to the user: GRANT ROLE ... TO USER ..."
    ),
    KnownError(
        (390189,),
        "the role doesn't exist, or isn't granted to the user",
        "Create the role, or grant it to the user: GRANT ROLE ... TO USER ...",
    ),
    KnownError((390191,), "another user is logged in at the identity provider", _INTERACTIVE_LOGIN_REMEDY),
    KnownError((390202,), "the authentication policy refuses the way to log in", _AUTHENTICATION_POLICY_REMEDY),
    KnownError((390302,), "the token or the consent was revoked", "Put a new token into the Secret.", unconfirmed=True),
    KnownError((390303,), "the OAuth token is invalid", "Put a new token into the Secret, or correct the integration."),
    KnownError(
        (390304,),
        "the token's user is mapped to no user of Snowflake",
        "Compare the token's claim with LOGIN_NAME or EMAIL_ADDRESS of the user: DESCRIBE USER ...",
        unconfirmed=True,
    ),
    KnownError(
        (390309,), "the token is another user's", "Correct the user name, or put the user's own token into the Secret."
    ),
    KnownError(
        (390317,),
        "the token doesn't name the role",
        "Add the scope session:role:... to the token, or ALTER SECURITY INTEGRATION ... SET "
        "EXTERNAL_OAUTH_ANY_ROLE_MODE = 'ENABLE'.",
        unconfirmed=True,
    ),
    KnownError((390420, 390422), "a network policy doesn't admit the address", _NETWORK_POLICY_REMEDY),
    KnownError(
        (390432,),
        "the access token needs a network policy",
        "Give the user one, ALTER USER ... SET NETWORK_POLICY = ..., or relax PAT_POLICY of its authentication policy.",
    ),
    KnownError((390511,), "no URL for single sign-on", _INTERACTIVE_LOGIN_REMEDY),
    KnownError((390913,), "the free trial has ended", "The trial has ended: add billing information to the account."),
    KnownError((394300, 394305, 394306), "the token that the key pair signed can't be read"),
    KnownError(
        (394301, 394302, 394303),
        "the token that the key pair signed is too old or too new",
        "Correct the node's clock.",
    ),
    KnownError(
        (394304,),
        "the public key isn't the user's",
        "Register the public key of this private key with the user: ALTER USER ... SET RSA_PUBLIC_KEY = ...",
    ),
    KnownError((394307,), "the key pair's token is for another account", "Spell the account as ORGANIZATION-ACCOUNT."),
    KnownError(
        (394400,),
        "the programmatic access token is invalid, expired or another user's",
        "Put a new token into the Secret: ALTER USER ... ROTATE PROGRAMMATIC ACCESS TOKEN ...",
    ),
    KnownError((394507, 394633), "the passcode was refused", _INTERACTIVE_LOGIN_REMEDY),
    KnownError((394508,), "a passcode is required", "Use a key pair: multi-factor authentication needs a person."),
    by_message("Specified password has expired", "the password has expired", "Put a new password into the Secret."),
    by_message("Multi-factor authentication is required", "a password isn't enough", _INTERACTIVE_LOGIN_REMEDY),
    by_message("MFA authentication is required", "a password isn't enough", _INTERACTIVE_LOGIN_REMEDY),
    by_message(
        "Duo Security authentication is denied", "multi-factor authentication refused", _INTERACTIVE_LOGIN_REMEDY
    ),
    by_message("account is suspended", "the account is suspended", "The account's holder has to settle its bill."),
    by_message("marked for decommission", "the account is being closed", "Use another account."),
)

SESSION_ERRORS = (
    KnownError((390104, 390111), "the session doesn't exist any more"),
    KnownError((390110, 390195), "the identity token has expired or is invalid"),
    KnownError((390112,), "the session has expired"),
    KnownError((390113, 390114, 390115), "the session can't be renewed any more"),
    KnownError((390318,), "the OAuth token has expired", "Where it is kept in a Secret, put a new one there."),
    KnownError((390400,), "the session can't be renewed: the request was refused"),
)


_QUALIFY_NAME_REMEDY = "Name it in full: database, schema, name."
_COLUMN_TYPE_REMEDY = "Snowflake only widens types in place: add a column of the new type, or make the table anew."
_EGRESS_ADDRESS_REMEDY = "Add Freehold's egress address to the policy first."
_PUBLIC_KEY_REMEDY = "Give the key's base64 text alone, without header, footer and line breaks."

SYNTAX_ERRORS = (
    KnownError((8,), "more than one statement in a request"),
    KnownError((900,), "the statement is empty"),
    KnownError((1003, 1494), "the statement isn't understood"),
    KnownError((2211,), "a session variable doesn't exist"),
    KnownError((90208,), "the function's argument types are missing"),
    by_message("IF NOT EXISTS and OR REPLACE are incompatible", "options that exclude each other"),
    by_message("duplicate property", "a property is given twice"),
)

UNSUPPORTED_ERRORS = (
    KnownError(
        (2,), "the account lacks the feature", "Remove the field, or use an account of an edition that has the feature."
    ),
    KnownError((1423,), "the property's feature isn't enabled", "It needs a higher edition: remove the field."),
    KnownError((2004,), "the account lacks this function or column"),
    KnownError((2139, 2140), "the account lacks this function"),
    KnownError((3078,), "the feature isn't enabled", unconfirmed=True),
    KnownError((99201,), "not possible for Iceberg tables", unconfirmed=True),
    KnownError((391404,), "trial accounts have no hybrid tables"),
    KnownError((391801,), "objects of this type have no tags"),
    KnownError((511300,), "private links aren't supported here"),
)

TERMINAL_ERRORS = (
    # Statements and bodies
    KnownError((7,), "the statement can't be prepared"),
    KnownError((709,), "the statement isn't known any more"),
    KnownError((904,), "a column or variable doesn't exist", "Check the name, its case and its quotes in the body."),
    KnownError((906,), "the name has too many parts", "Shorten it to ORGANIZATION.ACCOUNT."),
    KnownError((939,), "a function is called with too many arguments"),
    KnownError((979, 1104), "a column is neither grouped by nor aggregated"),
    KnownError((1007, 1038), "a value of the wrong type"),
    KnownError((1044,), "a function is called with arguments of the wrong types"),
    KnownError((1045,), "an argument must be a string"),
    KnownError((2014,), "an expression isn't allowed in VALUES"),
    KnownError((2016,), "a function doesn't support the argument's type"),
    KnownError((2018,), "an argument must be a constant"),
    KnownError((2023,), "an expression's type doesn't match the column's"),
    KnownError((2028,), "a column's name is ambiguous", "Qualify it with its table.", unconfirmed=True),
    KnownError((90030,), "the query answers with too much"),
    KnownError((90105, 391918), "no database is given", _QUALIFY_NAME_REMEDY),
    KnownError((90106,), "no schema is given", _QUALIFY_NAME_REMEDY),
    KnownError((90153, 90201), "SHOW would answer with more than 10,000 rows"),
    KnownError(
        (100035, 100038, 100039, 100051, 100069, 100071), "the data doesn't fit: a value can't be read or is too large"
    ),
    KnownError((100072, 100078, 100108, 100115), "the data doesn't fit: NULL isn't allowed, or a value can't be read"),
    KnownError((100132,), "the procedure failed"),
    KnownError((390142,), "the request can't be read", "Look for a proxy that changes requests."),
    # Objects
    KnownError((949,), "a function of this name and these arguments exists"),
    KnownError((1432,), "a table keeps one column at least"),
    KnownError((1482, 11201, 11202, 11207, 11208), "not possible with virtual columns"),
    KnownError((1471,), "the column holds NULLs", "Fill them first: UPDATE ... SET ... WHERE ... IS NULL."),
    KnownError((2019,), "the file format can't give more than one column"),
    KnownError((2025,), "two columns have one name", "Rename one of them."),
    KnownError((2026,), "the list of columns is invalid", unconfirmed=True),
    KnownError((2040,), "the data type doesn't exist"),
    KnownError((2035,), "not allowed before something is set up outside", unconfirmed=True),
    KnownError((2057,), "the view declares other columns than its query has", "Make both agree.", unconfirmed=True),
    KnownError((2119,), "a temporary table can't become a permanent one"),
    KnownError((2212,), "a materialized view reads one table only"),
    KnownError((2263,), "the column's default isn't allowed"),
    KnownError((2857,), "FROZEN WHERE and this primary key exclude each other"),
    KnownError((2108, 40050, 40052, 40053), "the column can't become of that type", _COLUMN_TYPE_REMEDY),
    KnownError(
        (90084,), "there are as many objects as Snowflake allows", "Ask Snowflake's support to raise the limit."
    ),
    KnownError((90088, 90089, 90348), "the account's or administrator's name isn't allowed"),
    KnownError((90207,), "the function returns another type than it declares"),
    KnownError((90337,), "there are as many reader accounts as allowed", "Drop some, or ask Snowflake's support."),
    KnownError((91361,), "an Iceberg table needs its columns declared"),
    KnownError((91385, 91386), "Iceberg tables don't have this type"),
    KnownError((93037, 512023), "there are as many versions as allowed", "Drop one of them."),
    KnownError((93079,), "the application isn't available any more"),
    KnownError((93200, 393925), "the external volume's location is wrong", unconfirmed=True),
    KnownError((99207,), "PARTITION BY and CLUSTER BY exclude each other"),
    KnownError((100357,), "the function's code can't be run", "Check handler, imports and packages."),
    KnownError((391407,), "hybrid tables have no CLUSTER BY"),
    KnownError((391464,), "indexed columns have no collation"),
    KnownError((391516,), "TARGET_PATH needs a body"),
    KnownError(
        (391525,), "a package doesn't exist", "SELECT ... FROM INFORMATION_SCHEMA.PACKAGES lists what there is."
    ),
    KnownError((393962,), "government regions need S3GOV locations"),
    KnownError((395018,), "the service's specification has an unknown option"),
    KnownError((399115,), "the search service's query isn't allowed"),
    KnownError((604001,), "Postgres has no such compute family"),
    # Properties and values
    KnownError(
        (682,), "the resource constraint is a generation", "Use the field for the generation.", unconfirmed=True
    ),
    KnownError(
        (1008, 1422, 1425, 1435), "a value isn't allowed", "If Snowflake documents it, it needs a higher edition."
    ),
    KnownError((1011,), "the URL isn't allowed"),
    KnownError(
        (1420,), "objects of this kind don't have the property", "Remove the field; the account may not have it yet."
    ),
    KnownError((1481,), "a value isn't allowed", unconfirmed=True),
    KnownError((2029,), "a required property is missing"),
    KnownError((3002,), "the password policy refuses the password", "Choose another one."),
    KnownError((3639,), "the property is deprecated"),
    KnownError((4101,), "catalog integrations don't have this option", unconfirmed=True),
    KnownError((4800,), "CLIENT_POLICY needs DRIVERS in CLIENT_TYPES"),
    KnownError((9024,), "the function's arguments take up too much"),
    KnownError((10402,), "the table isn't bound to the warehouse"),
    KnownError((90263,), "the start has passed", "Use IMMEDIATELY, or a time to come."),
    KnownError((98506,), "the network policy would lock Freehold out", _EGRESS_ADDRESS_REMEDY),
    KnownError((98519,), "an empty network policy can't be used", "Add an address or a rule to it first."),
    KnownError((511503,), "users of this type don't have the property", "Remove the field, or change the user's type."),
    # Grants, shares, policies, tags
    KnownError((3008,), "objects of this type don't have the privilege"),
    KnownError(
        (3028,),
        "imported databases are granted as a whole",
        "Use GRANT IMPORTED PRIVILEGES ON DATABASE ... TO ROLE ...",
    ),
    KnownError(
        (3033,), "a share has one database", "GRANT REFERENCE_USAGE ON DATABASE ... TO SHARE ... for the others."
    ),
    KnownError((3038,), "internal stages have READ and WRITE, external ones USAGE"),
    KnownError((3042,), "a system role isn't granted like that", unconfirmed=True),
    KnownError((3111,), "objects of this type aren't granted in bulk"),
    KnownError((3104, 3105), "objects of a share can't be granted on"),
    KnownError(
        (90838,), "a share holds secure objects only", "Make it SECURE, or SECURE_OBJECTS_ONLY = FALSE of the share."
    ),
    KnownError((98806,), "an application's role can't be granted to the application"),
    KnownError((391892,), "the tag's ON_CONFLICT isn't allowed", unconfirmed=True),
    # Tasks, stages, replication
    KnownError(
        (3127,),
        "the integration doesn't allow the location",
        "ALTER STORAGE INTEGRATION ... SET STORAGE_ALLOWED_LOCATIONS.",
    ),
    KnownError((3813,), "no failover within a region"),
    KnownError((3909,), "replication to the primary's own account can't be disabled"),
    KnownError((91456, 91457), "there is nothing to retry", unconfirmed=True),
    KnownError((91857,), "only serverless tasks have TARGET_COMPLETION_INTERVAL"),
    # Errors without a publicly known number
    by_message(
        r"cannot be activated\. Requestor IP address",
        "the network policy would lock Freehold out",
        _EGRESS_ADDRESS_REMEDY,
    ),
    by_message("has at least one cycle", "the tasks run in a circle"),
    by_message("more than one root task", "the graph of tasks has two roots"),
    by_message("finalize a non-root task", "only a root has a finalizer task"),
    by_message("on non-root task", "only a root has this property"),
    by_message("on a non-serverless task", "only serverless tasks have this property"),
    by_message(
        "cannot be resumed as ownership had changed",
        "the pipe has a new owner",
        "SELECT SYSTEM$PIPE_FORCE_RESUME('...').",
    ),
    by_message("New public key rejected", "the public key isn't one", _PUBLIC_KEY_REMEDY),
    by_message("Integration based stages are not allowed", "the stage's integration has the private link"),
    by_message("share a database role that is granted", "the database role reaches objects that aren't secure"),
    by_message(
        "grant future grants to a database role|share a database role with future grants",
        "a database role in a share can have no future grants",
        "Grant on all objects instead, or use another database role.",
    ),
    by_message("read-only secondary database", "the database is a replica", "Change its primary."),
    by_message("can have at most one suspend", "a resource monitor has one trigger of each kind"),
    by_message("cannot be added to non-empty table", "a NOT NULL column of a table with rows needs a default"),
    by_message("cannot change column", "the column can't become of that type", _COLUMN_TYPE_REMEDY),
    by_message("Cannot unset property", "the integration's property can't be unset"),
    by_message("is not clustered", "the table has no clustering key"),
    by_message("SQL does not support type", "the language lacks the type"),
    by_message("Unsupported vector element type", "vectors have no such elements"),
    by_message(r"Integration .* is not a .* integration", "the integration is of another kind"),
)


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


KNOWN_ERRORS: Mapping[ErrorClass, tuple[KnownError, ...]] = MappingProxyType(
    {
        ErrorClass.TERMINAL: TERMINAL_ERRORS,
        ErrorClass.SYNTAX: SYNTAX_ERRORS,
        ErrorClass.UNSUPPORTED: UNSUPPORTED_ERRORS,
        ErrorClass.PERMISSION: PERMISSION_ERRORS,
        ErrorClass.MISSING: MISSING_ERRORS,
        ErrorClass.EXISTS: EXISTS_ERRORS,
        ErrorClass.CONFLICT: CONFLICT_ERRORS,
        ErrorClass.AUTHENTICATION: AUTHENTICATION_ERRORS,
        ErrorClass.SESSION: SESSION_ERRORS,
        ErrorClass.THROTTLED: THROTTLED_ERRORS,
        ErrorClass.TRANSIENT: TRANSIENT_ERRORS,
    }
)
"""All known errors, by class."""

SQLSTATES: Mapping[ErrorClass, tuple[str, ...]] = MappingProxyType(
    {
        ErrorClass.TERMINAL: ("22023", "22000", "42601", "42P13", "42S21", "42602", "23001", "P0000", "P0001"),
        ErrorClass.SYNTAX: ("42000",),
        ErrorClass.UNSUPPORTED: ("0A000",),
        ErrorClass.PERMISSION: ("42501",),
        ErrorClass.MISSING: ("02000", "42S02", "57P03"),
        ErrorClass.EXISTS: ("42710",),
        ErrorClass.CONFLICT: ("2BP01", "23505", "55000", "03000"),
        ErrorClass.AUTHENTICATION: ("28",),
        ErrorClass.TRANSIENT: ("57014", "XX000", "08"),
    }
)
"""Fallback for errors with an unknown number and message: a full SQLSTATE or its first two characters."""

_BY_NUMBER = {
    number: (error_class, entry)
    for error_class, entries in KNOWN_ERRORS.items()
    for entry in entries
    for number in entry.numbers
}
_BY_PATTERN = tuple(
    (error_class, entry) for error_class, entries in KNOWN_ERRORS.items() for entry in entries if entry.pattern
)
_BY_SQLSTATE = {state: error_class for error_class, states in SQLSTATES.items() for state in states}


def find_known_error(number: int | None, message: str = "") -> tuple[ErrorClass, KnownError] | None:
    """Find an error by number, then by message. Return its class and entry, or None if it is unknown."""
    if number in _BY_NUMBER:
        return _BY_NUMBER[number]
    return next((each for each in _BY_PATTERN if re.search(each[1].pattern, message)), None)


def classify(number: int | None, sqlstate: str | None = None, message: str = "") -> ErrorClass:
    """Classify a server error by number, then by message, then by SQLSTATE."""
    if known := find_known_error(number, message):
        return known[0]
    state = sqlstate or ""
    return _BY_SQLSTATE.get(state) or _BY_SQLSTATE.get(state[:2], ErrorClass.UNKNOWN)
