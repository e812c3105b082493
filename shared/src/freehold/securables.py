"""Table of the object types that GRANT supports.

Spec fields, privilege validation and SHOW GRANTS parsing are derived from it. Sources: "GRANT <privileges> ... TO
ROLE", "GRANT OWNERSHIP" and "Access control privileges" in the Snowflake SQL reference.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from enum import StrEnum


class Inside(StrEnum):
    """The container of an object type."""

    ACCOUNT = "account"
    DATABASE = "database"
    SCHEMA = "schema"


@dataclass(frozen=True, slots=True)
class SecurableType:
    """An object type that can be granted on or owned.

    Attributes:
        keyword: Name of the type in GRANT.
        privileges: Grantable privileges, excluding CREATE privileges. None if they are not documented.
        show_name: Name of the type in SHOW GRANTS, if it differs from `keyword`.
        grantable: Privileges other than OWNERSHIP can be granted.
        transferable: Ownership can be transferred.
        supports_all: Privileges can be granted with ON ALL.
        supports_future: Privileges can be granted with ON FUTURE.
        supports_future_ownership: Ownership can be granted with ON FUTURE.
    """

    words: str
    privileges: tuple[str, ...] | None
    inside: Inside = Inside.SCHEMA
    shown: str = ""
    granted: bool = True
    owned: bool = True
    in_bulk: bool = True
    in_future: bool = True
    owned_in_future: bool = False

    @property
    def plural(self) -> str:
        """Name of the type in ON ALL and ON FUTURE."""
        return f"{self.words[:-1]}IES" if self.words.endswith("Y") and self.words[-2] != "A" else f"{self.words}S"


_ON_TABLES = (
    "APPLYBUDGET", "DELETE", "DELETE ERROR TABLE", "EVOLVE SCHEMA", "INSERT", "REBUILD", "REFERENCES", "SELECT",
    "SELECT ERROR TABLE", "TRUNCATE", "UPDATE",
)  # fmt: skip
"""Table privileges. Views also accept them, without effect."""
_ON_CONTAINERS = ("APPLYBUDGET", "EXECUTE AUTO CLASSIFICATION", "MANAGE GRANTS", "MODIFY", "MONITOR", "USAGE")
_REPLICATED = ("MODIFY", "MONITOR", "REPLICATE")
_RUN = ("APPLYBUDGET", "MONITOR", "OPERATE")
_USED = ("MODIFY", "MONITOR", "USAGE")

_IN_ACCOUNT = (
    SecurableType("COMPUTE POOL", ("MODIFY", "MONITOR", "OPERATE", "USAGE"), Inside.ACCOUNT),
    SecurableType("CONNECTION", ("FAILOVER",), Inside.ACCOUNT, owned=False),
    SecurableType("DATABASE", (*_ON_CONTAINERS, "IMPORTED PRIVILEGES", "REFERENCE_USAGE"), Inside.ACCOUNT),
    SecurableType("EXTERNAL VOLUME", ("USAGE",), Inside.ACCOUNT, shown="VOLUME"),
    SecurableType("FAILOVER GROUP", ("FAILOVER", *_REPLICATED), Inside.ACCOUNT),
    SecurableType("INTEGRATION", ("USAGE", "USE_ANY_ROLE"), Inside.ACCOUNT),
    SecurableType("NETWORK POLICY", ("USAGE",), Inside.ACCOUNT, granted=False),
    SecurableType("REPLICATION GROUP", _REPLICATED, Inside.ACCOUNT),
    SecurableType("RESOURCE MONITOR", ("MODIFY", "MONITOR"), Inside.ACCOUNT),
    SecurableType("ROLE", (), Inside.ACCOUNT, granted=False),
    SecurableType("SHARE", (), Inside.ACCOUNT, granted=False, owned=False),
    SecurableType("SNOWFLAKE INTELLIGENCE", ("MODIFY", "USAGE"), Inside.ACCOUNT),
    SecurableType(
        "USER", ("IMPERSONATE", "MODIFY", "MODIFY PROGRAMMATIC AUTHENTICATION METHODS", "MONITOR"), Inside.ACCOUNT
    ),
    SecurableType("WAREHOUSE", (*_RUN, "MANAGE ATTACHED TABLES", "MODIFY", "USAGE"), Inside.ACCOUNT),
)

_IN_DATABASES = (
    SecurableType("DATABASE ROLE", (), Inside.DATABASE, granted=False),
    SecurableType("SCHEMA", (*_ON_CONTAINERS, "ADD SEARCH OPTIMIZATION"), Inside.DATABASE, owned_in_future=True),
)

_IN_SCHEMAS = (
    SecurableType("AGENT", _USED, shown="CORTEX AGENT", owned_in_future=True),
    SecurableType("AGGREGATION POLICY", ("APPLY",), in_future=False),
    SecurableType("ALERT", ("MONITOR", "OPERATE"), owned_in_future=True),
    SecurableType("APPLICATION SERVICE", ("MONITOR", "OPERATE", "USAGE"), owned=False),
    SecurableType("ARTIFACT REPOSITORY", ("READ",), owned=False),
    SecurableType("AUTHENTICATION POLICY", ("APPLY",)),
    SecurableType("CONTACT", ("APPLY", "MODIFY"), owned=False, owned_in_future=True),
    SecurableType("CORTEX EXTENSION", ("READ", "WRITE"), owned=False),
    SecurableType("CORTEX SEARCH SERVICE", ("MONITOR", "OPERATE", "USAGE"), owned_in_future=True),
    SecurableType("DATA METRIC FUNCTION", ("MONITOR", "USAGE"), in_bulk=False, owned_in_future=True),
    SecurableType("DATASET", ("USAGE",), owned=False),
    SecurableType("DBT PROJECT", ("MONITOR", "USAGE"), owned_in_future=True),
    SecurableType("DYNAMIC TABLE", ("MONITOR", "OPERATE", "SELECT"), owned_in_future=True),
    SecurableType(
        "EVENT TABLE",
        ("APPLYBUDGET", "DELETE", "INGEST TELEMETRY", "INSERT", "REFERENCES", "SELECT", "TRUNCATE"),
        owned_in_future=True,
    ),
    SecurableType("EXPERIMENT", ("CREATE", "MODIFY", "USAGE"), in_bulk=False, in_future=False),
    SecurableType("EXTERNAL TABLE", ("REFERENCES", "SELECT"), owned_in_future=True),
    SecurableType("FILE FORMAT", ("USAGE",), owned_in_future=True),
    SecurableType("FUNCTION", ("MONITOR", "USAGE"), owned_in_future=True),
    SecurableType("GATEWAY", ("CREATE", "MODIFY", "USAGE"), in_bulk=False, in_future=False),
    SecurableType("GIT REPOSITORY", ("READ", "WRITE"), owned_in_future=True),
    SecurableType("HYBRID TABLE", _ON_TABLES, owned_in_future=True),
    SecurableType("ICEBERG TABLE", _ON_TABLES, owned_in_future=True),
    SecurableType("IMAGE REPOSITORY", ("READ", "WRITE"), owned_in_future=True),
    SecurableType("INTERACTIVE TABLE", ("MONITOR", "REFERENCES", "SELECT"), owned_in_future=True),
    SecurableType("JOIN POLICY", ("APPLY",), in_bulk=False, in_future=False),
    SecurableType("MASKING POLICY", ("APPLY",), in_future=False),
    SecurableType("MATERIALIZED VIEW", _ON_TABLES, owned_in_future=True),
    SecurableType("MCP SERVER", _USED, shown="CORTEX AGENT SERVER", owned_in_future=True),
    SecurableType("MODEL", ("USAGE",), shown="MODULE", owned=False, owned_in_future=True),
    SecurableType("MODEL MONITOR", None, shown="QUALITY MONITOR", owned=False),
    SecurableType("NETWORK RULE", ("USAGE",), owned_in_future=True),
    SecurableType("NOTEBOOK", ("USAGE",)),
    SecurableType("NOTEBOOK PROJECT", None, owned=False, in_bulk=False, in_future=False),
    SecurableType("ONLINE FEATURE TABLE", ("MONITOR", "SELECT"), owned_in_future=True),
    SecurableType("PACKAGES POLICY", ("APPLY", "USAGE"), in_future=False),
    SecurableType("PASSWORD POLICY", ("APPLY",)),
    SecurableType("PIPE", _RUN, owned_in_future=True),
    SecurableType("PRIVACY POLICY", ("APPLY",)),
    SecurableType("PROCEDURE", ("USAGE",), owned_in_future=True),
    SecurableType("PROJECTION POLICY", ("APPLY",), in_future=False),
    SecurableType("RESTRICTED SESSION SCOPE", ("MODIFY", "USAGE"), in_future=False),
    SecurableType("ROW ACCESS POLICY", ("APPLY",), in_future=False),
    SecurableType("SECRET", ("MODIFY", "READ", "USAGE"), owned_in_future=True),
    SecurableType("SEMANTIC VIEW", ("MONITOR", "REFERENCES", "SELECT"), owned_in_future=True),
    SecurableType("SEQUENCE", ("USAGE",), owned_in_future=True),
    SecurableType("SERVICE", ("DROP", "MONITOR", "OPERATE", "USAGE"), owned=False),
    SecurableType("SESSION POLICY", ("APPLY",), in_future=False),
    SecurableType("SNAPSHOT", ("USAGE",), in_future=False),
    SecurableType("SNAPSHOT POLICY", ("USAGE",)),
    SecurableType("SNAPSHOT SET", ("USAGE",)),
    SecurableType("STAGE", ("READ", "USAGE", "WRITE"), owned_in_future=True),
    SecurableType("STORAGE LIFECYCLE POLICY", ("APPLY",), in_bulk=False, in_future=False),
    SecurableType("STREAM", ("SELECT",), owned_in_future=True),
    SecurableType("STREAMLIT", ("EMBED", "USAGE"), owned=False),
    SecurableType("TABLE", _ON_TABLES, owned_in_future=True),
    SecurableType("TAG", ("APPLY", "APPLYBUDGET", "MODIFY", "MONITOR", "READ"), in_future=False),
    SecurableType("TASK", _RUN, owned_in_future=True),
    SecurableType("TYPE", ("USAGE",), owned_in_future=True),
    SecurableType("VIEW", (*_ON_TABLES, "VIEW EXPANDED QUERY PROFILE"), owned_in_future=True),
    SecurableType("WORKSPACE", ("READ", "WRITE"), owned_in_future=True),
)

SECURABLES = {each.words: each for each in (*_IN_ACCOUNT, *_IN_DATABASES, *_IN_SCHEMAS)}
"""All securable types by keyword."""

_PLURALS = {each.plural: each for each in SECURABLES.values()}


def of_plural(plural: str) -> SecurableType:
    """Return the type with the given ON ALL or ON FUTURE name.

    Raises:
        KeyError: There is no such type.
    """
    return _PLURALS[plural]


def words(found: Iterable[SecurableType]) -> tuple[str, ...]:
    """Return the sorted keywords of the types."""
    return tuple(sorted(each.words for each in found))


def plurals(found: Iterable[SecurableType]) -> tuple[str, ...]:
    """Return the sorted ON ALL and ON FUTURE names of the types."""
    return tuple(sorted(each.plural for each in found))
