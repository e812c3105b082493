"""Hints about the missing privilege, which Snowflake appends to errors 002003 and 003001 since 2026."""

from collections.abc import Mapping
from dataclasses import dataclass

_NOUNS: Mapping[str, str] = {
    **dict.fromkeys(("APPLICATION", "APPLICATION PACKAGE"), "DATABASE"),
    **dict.fromkeys(("OBJECT", "VIEW", "DYNAMIC TABLE", "MATERIALIZED VIEW", "EXTERNAL TABLE", "EVENT TABLE"), "TABLE"),
    "ICEBERG TABLE": "TABLE",
    **dict.fromkeys(("IMAGE REPOSITORY", "ARTIFACT REPOSITORY", "GIT REPOSITORY"), "STAGE"),
    "DATABASE ROLE": "ROLE",
    "EXTERNAL VOLUME": "VOLUME",
}
"""Nouns that hints use instead of the kind. In addition, every policy kind becomes POLICY."""

_VISIBILITY_PRIVILEGES: Mapping[str, str] = dict.fromkeys(("DATABASE", "SCHEMA"), "USAGE or any other privilege")
"""The privilege that a hint requires for seeing an object, by noun."""

_ACCOUNT_VISIBILITY_PRIVILEGES: Mapping[str, str] = {"USER": "USAGE", "NETWORK RULE": "MONITOR"}
"""Kinds whose hint names a privilege on the account instead."""


def _noun(kind: str) -> str:
    return "POLICY" if kind.endswith(" POLICY") else _NOUNS.get(kind, kind)


@dataclass(frozen=True)
class PrivilegeHints:
    """Builds the hints for one session.

    Attributes:
        role: The primary role. None disables hints, as in older Snowflake versions.
        locator: The account locator.
    """

    role: str | None
    locator: str

    def for_privilege(self, privilege: str, kind: str, name: str) -> str:
        """Return the hint for a missing privilege. `kind` is uppercase, and `name` is qualified and formatted."""
        if self.role is None:
            return ""
        return f" Your primary role {self.role} must have {privilege} granted on {_noun(kind)} {name}."

    def for_visibility(self, kind: str, name: str) -> str:
        """Return the hint for an object that is not visible. It does not reveal whether the object exists."""
        if kind == "COLUMN":
            return ""
        if kind in _ACCOUNT_VISIBILITY_PRIVILEGES:
            return self.for_privilege(_ACCOUNT_VISIBILITY_PRIVILEGES[kind], "ACCOUNT", self.locator)
        return self.for_privilege(_VISIBILITY_PRIVILEGES.get(_noun(kind), "at least one privilege"), kind, name)
