"""Validation of privileges against object types.

Snowflake adds privileges often, so an unknown privilege is accepted. A known privilege is accepted only on the types
that support it. Sources: "Access control privileges" and "GRANT <privileges>" in the Snowflake SQL reference.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping

from freehold.securables import SECURABLES

_ACCOUNTADMINS = frozenset({
    "BIND SERVICE ENDPOINT", "CREATE ACCOUNT", "CREATE API INTEGRATION", "CREATE APPLICATION",
    "CREATE APPLICATION PACKAGE", "CREATE COMPUTE POOL", "CREATE DATA CONNECTIVITY PROXY", "CREATE DATABASE",
    "CREATE FAILOVER GROUP", "CREATE INTEGRATION", "CREATE LISTING", "CREATE NOTIFICATION INTEGRATION",
    "CREATE PREVIEW APPLICATION", "CREATE REPLICATION GROUP", "CREATE SHARE", "CREATE STORAGE INTEGRATION",
    "CREATE WAREHOUSE", "EXECUTE ALERT", "EXECUTE AUTO CLASSIFICATION", "EXECUTE MANAGED TASK", "EXECUTE TASK",
    "IMPORT ORGANIZATION USER GROUPS", "IMPORT SHARE", "MANAGE LISTING AUTO FULFILLMENT", "MANAGE WAREHOUSES",
    "MONITOR EXECUTION", "MONITOR USAGE", "OVERRIDE SHARE RESTRICTIONS",
})  # fmt: skip
"""Account privileges that "must be granted by the ACCOUNTADMIN role". MANAGE GRANTS is not sufficient."""

_ON_ACCOUNT = frozenset({
    "APPLY CONTACT", "APPLY PACKAGES POLICY", "APPLY TAG", "ATTACH POLICY", "AUDIT", "CANCEL QUERY",
    "EXECUTE DATA METRIC FUNCTION", "EXECUTE MANAGED ALERT", "IMPERSONATE", "IMPORT LISTING",
    "IMPORT ORGANIZATION LISTING", "MANAGE ACCOUNT SUPPORT CASES", "MANAGE ACCOUNTS",
    "MANAGE APPLICATION SPECIFICATIONS", "MANAGE CALLER GRANTS", "MANAGE CORTEX EXTENSION SECURITY SCAN",
    "MANAGE EVENT SHARING", "MANAGE GRANTS", "MANAGE ORGANIZATION SUPPORT CASES", "MANAGE POLARIS CONNECTIONS",
    "MANAGE SHARE TARGET", "MANAGE USER SUPPORT CASES", "MANAGE VISIBILITY", "MODIFY LOG EVENT LEVEL",
    "MODIFY LOG LEVEL", "MODIFY METRIC LEVEL", "MODIFY SESSION LOG EVENT LEVEL", "MODIFY SESSION LOG LEVEL",
    "MODIFY SESSION METRIC LEVEL", "MODIFY SESSION TRACE LEVEL", "MODIFY TRACE LEVEL", "MONITOR",
    "MONITOR CORTEX EXTENSIONS", "MONITOR ROLE", "MONITOR SECURITY", "MONITOR USER", "PURCHASE DATA EXCHANGE LISTING",
    "READ SESSION", "READ UNREDACTED ERROR TABLE", "REPLICATE", "RESOLVE ALL", "USE AI FUNCTIONS", "VIEW LINEAGE",
    *(
        f"APPLY {each} POLICY"
        for each in (
            "AGGREGATION", "AUTHENTICATION", "JOIN", "MASKING", "PASSWORD", "PRIVACY", "PROJECTION", "ROW ACCESS",
            "SESSION", "STORAGE LIFECYCLE",
        )
    ),
    *(each for each in _ACCOUNTADMINS if not each.startswith("CREATE ")),
})  # fmt: skip
"""Account privileges, excluding CREATE privileges."""

_GRANTABLE: Mapping[str, Collection[str] | None] = {
    "ACCOUNT": _ON_ACCOUNT,
    **{each.words: each.privileges for each in SECURABLES.values()},
}
"""Privileges by object type, excluding CREATE privileges. None if they are not documented."""

_CREATED_IN: Mapping[str, str] = {
    **{f"CREATE {each.words}": each.inside.upper() for each in SECURABLES.values()},
    **{each: "ACCOUNT" for each in _ACCOUNTADMINS if each.startswith("CREATE ")},
    **dict.fromkeys(("CREATE ORGANIZATION LISTING", "CREATE ORGANIZATION PROFILE"), "ACCOUNT"),
    "CREATE DATA EXCHANGE LISTING": "ACCOUNT",
    "CREATE TEMPORARY TABLE": "SCHEMA",
}
"""Container type on which each CREATE privilege is granted."""

_OF_CLASS = "CREATE SNOWFLAKE."
_CONTAINERS = {"ACCOUNT": "the account", "DATABASE": "a database", "SCHEMA": "a schema"}
_KNOWN = frozenset(privilege for privileges in _GRANTABLE.values() for privilege in privileges or ())
_ANYWHERE = frozenset({"ALL", "ALL PRIVILEGES"})
_NOT_IN_ALL = frozenset({"IMPORTED PRIVILEGES", "MANAGE GRANTS", "REFERENCE_USAGE"})
_UNTOLD = {
    "ACCOUNT": "MANAGE GRANTS and others among them are the account itself",
    "STAGE": "an internal stage has READ and WRITE, an external one USAGE",
    "TAG": "Snowflake knows no ALL there",
}
"""Object types on which ALL PRIVILEGES cannot be expanded, with the reason."""


class InvalidPrivilege(ValueError):
    """The privilege cannot be granted on the object type."""


def check(privilege: str, object_type: str) -> None:
    """Verify that the privilege can be granted on the object type. Both are case-insensitive.

    Raises:
        InvalidPrivilege: The privilege cannot be granted on this type.
    """
    granted, securable = _words(privilege), _words(object_type)
    if granted == "OWNERSHIP":
        raise InvalidPrivilege("OWNERSHIP is transferred and not granted: declare who owns the object instead")
    possible = _GRANTABLE.get(securable)
    if possible is None or granted in _ANYWHERE or granted in possible:
        return
    if granted.startswith("CREATE "):
        _check_container(granted, securable)
    elif granted in _KNOWN:
        can = f"what can be granted on it is {', '.join(sorted(possible))}" if possible else "nothing can"
        raise InvalidPrivilege(f"{granted} can't be granted on {securable}: {can}")


def _check_container(granted: str, securable: str) -> None:
    """Verify the container type of a CREATE privilege. An unknown one is accepted on any container."""
    inside = "SCHEMA" if granted.startswith(_OF_CLASS) else _CREATED_IN.get(granted)
    if securable == inside or (inside is None and securable in _CONTAINERS):
        return
    where = _CONTAINERS[inside] if inside else ", ".join(_CONTAINERS.values())
    raise InvalidPrivilege(f"{granted} is granted on {where}, not on {securable}")


def every(object_type: str) -> tuple[str, ...]:
    """Return the sorted known privileges that ALL PRIVILEGES includes on a (case-insensitive) object type.

    Raises:
        InvalidPrivilege: ALL PRIVILEGES cannot be expanded for this type.
    """
    securable = _words(object_type)
    if why := _UNTOLD.get(securable):
        raise InvalidPrivilege(f"all privileges on {securable} aren't granted as one, for {why}: name each")
    possible = _GRANTABLE.get(securable)
    if not possible:
        raise InvalidPrivilege(f"it isn't known which privileges there are on {securable}: name each")
    created = (each for each, inside in _CREATED_IN.items() if inside == securable)
    return tuple(sorted({*possible, *created} - _NOT_IN_ALL))


def only_accountadmin_grants(privilege: str, object_type: str) -> bool:
    """Return True if only ACCOUNTADMIN can grant the privilege on the object type. Both are case-insensitive."""
    return _words(object_type) == "ACCOUNT" and _words(privilege) in _ACCOUNTADMINS


def shown(privilege: str) -> tuple[str, ...]:
    """Return the names under which SHOW GRANTS may list an uppercase privilege.

    A built-in class may be listed without its database and schema: CREATE SNOWFLAKE.ML.FORECAST as CREATE FORECAST.
    """
    short = f"CREATE {privilege.rpartition('.')[2]}"
    if privilege.startswith(_OF_CLASS) and short not in _CREATED_IN:
        return privilege, short
    return ("USAGE" if privilege == "IMPORTED PRIVILEGES" else privilege,)


def advice(privilege: str, object_type: str) -> tuple[str, ...]:
    """Return a warning if a privilege that passed `check_privilege` is unknown to this release."""
    granted = _words(privilege)
    if granted in _KNOWN | _ANYWHERE or granted.startswith("CREATE "):
        return ()
    return (f"{granted} on {_words(object_type)} isn't a privilege that this release knows: is it spelt right?",)


def _words(text: str) -> str:
    return " ".join(text.upper().split())
