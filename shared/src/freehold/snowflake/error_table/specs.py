from __future__ import annotations

from freehold.snowflake.error_table.row import KnownError, by_message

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
