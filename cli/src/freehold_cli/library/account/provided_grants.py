"""The grants that Snowflake makes in every account. Unlike built-in grants, some have a grantor and can be revoked.

Sources: "SNOWFLAKE database roles", "Privileges and model access for Cortex AI Functions", "Using the sample database",
"Cortex AI Gateway", "Artifacts", and the behavior changes 1933, 2155, 2280, 2321, 2349, 2378 and 2467 in
the Snowflake documentation.
"""

from __future__ import annotations

from freehold.snowflake.access.listed_grant import ACCOUNTADMIN, PUBLIC, SYSTEM_DATABASE, ListedGrant, database_of
from freehold.snowflake.grants.grant import Grant
from freehold.snowflake.kinds.all_kinds import kind_of
from freehold.snowflake.sql.privileges import IMPORTED_PRIVILEGES, SYSTEM_ROLES
from freehold.snowflake.sql.reserved_names import SNOWFLAKE_PREFIX
from freehold_cli.library.account.inventory import is_system_database

_LEARNING_ROLE = "SNOWFLAKE_LEARNING_ROLE"
_PUBLIC_DATABASE_ROLES = (
    "COPILOT_USER",
    "CORE_VIEWER",
    "CORTEX_USER",
    "DATA_METRIC_USER",
    "ML_USER",
    "MONITORING_VIEWER",
    "PYPI_REPOSITORY_USER",
)
_PUBLIC_APPLICATION_ROLES = ("CORTEX-MODEL-ROLE-ALL", "PUBLIC")
_PUBLIC_ACCOUNT_PRIVILEGES = (
    "BIND SERVICE ENDPOINT",
    "EXECUTE AGENT TASK",
    *(f"MANAGE ACCESS ON {kind} ARTIFACTS" for kind in ("CHART", "DASHBOARD", "FILE", "REPORT", "THREAD")),
    "USE AI FUNCTIONS",
    "VIEW LINEAGE",
)
_PUBLIC_GRANTS = frozenset(
    {
        *(Grant(privilege, "ACCOUNT", ()) for privilege in _PUBLIC_ACCOUNT_PRIVILEGES),
        *(Grant.of_provided_role("APPLICATION", (SYSTEM_DATABASE,), role) for role in _PUBLIC_APPLICATION_ROLES),
        Grant(IMPORTED_PRIVILEGES, "DATABASE", ("SNOWFLAKE_SAMPLE_DATA",)),
        *(Grant("USAGE", "DATABASE ROLE", (SYSTEM_DATABASE, role)) for role in _PUBLIC_DATABASE_ROLES),
    }
)


def is_provided_grant(listed: ListedGrant) -> bool:
    """Return True for a grant that comes with the account, or with a user's personal database.

    An administrator's grant of such an object, as of SNOWFLAKE.USAGE_VIEWER to a team or to PUBLIC, is not one.
    Neither is a grant on the account's own data to SNOWFLAKE_LEARNING_ROLE, which every user holds.
    """
    grantee = listed.grantee
    grant = listed.grant
    if grantee == PUBLIC:
        # The AI gateway is named like the database. Its type in SHOW GRANTS is not documented.
        is_gateway = not listed.has_known_type and (grant.privilege, grant.parts) == ("USAGE", (SYSTEM_DATABASE,))
        return is_gateway or grant in _PUBLIC_GRANTS or is_provided_object(grant.type, grant.parts)
    if grantee == ACCOUNTADMIN:
        return grant.type == "ACCOUNT" or _is_on_provided_object(grant)
    if grantee.type == "USER":
        return database_of(grant) == (f"USER${grantee.parts[0]}",)
    is_own_privilege = grant.type == "ACCOUNT" and grantee.name != _LEARNING_ROLE
    return is_provided_object(grantee.type, grantee.parts) and (is_own_privilege or _is_on_provided_object(grant))


def _is_on_provided_object(grant: Grant) -> bool:
    return any(map(is_system_database, database_of(grant))) or is_provided_object(grant.type, grant.parts)


def is_provided_object(object_type: str, parts: tuple[str, ...]) -> bool:
    """Return True for an object that Snowflake creates in the account, other than a system role.

    The database of a user is none, because its grants open that user's files to others.
    """
    if parts and parts[0].startswith(SNOWFLAKE_PREFIX):
        return True
    if object_type not in ("WAREHOUSE", "COMPUTE POOL", "ROLE") or parts[0] in SYSTEM_ROLES:
        return False
    return kind_of(object_type).imports.is_system({"name": parts[0]})
