"""The objects that may expose data, and whose sources Snowflake does not list. They are a limit of every answer.

A procedure, a Streamlit app or a search service works with the privileges of its owner. Any type counts unless it is
known to be passive, or Snowflake lists the sources of the object.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Sequence
from typing import NamedTuple

from freehold.api.resource import plural
from freehold.base.identifiers import display_name
from freehold.base.text import format_names, pluralize
from freehold.snowflake.access.graph import AccessGraph, Principals
from freehold.snowflake.access.listed_grant import SYSTEM_DATABASE, Principal
from freehold.snowflake.grants.grant import OWNERSHIP, Grant
from freehold.snowflake.grants.levels import SCHEMA_CONTENTS
from freehold.snowflake.role_script import USAGE_DATABASE
from freehold_cli.library.rules.privileges import WITHOUT_DATA, is_wide, place_of
from freehold_cli.library.views import ViewDependencies, key_of

COPIES = "Copies of the data cannot be seen, such as a clone, a replica, a backup or an exported file."
PASSIVE_TYPES = (
    *WITHOUT_DATA, *SCHEMA_CONTENTS, "HYBRID TABLE", "EVENT TABLE", "STAGE", "TAG", "SECRET", "NETWORK RULE", "CONTACT",
    "TYPE", "GIT REPOSITORY", "IMAGE REPOSITORY", "ARTIFACT REPOSITORY", "RESTRICTED SESSION SCOPE",
    "AUTHENTICATION POLICY", "BACKUP POLICY", "FEATURE POLICY", "PACKAGES POLICY", "PASSWORD POLICY", "SESSION POLICY",
)  # fmt: skip
"""The types that read nothing, and those whose sources Snowflake lists.

A masking or row access policy is not passive: its body can look up any table that its owner can read.
"""


class Unlisted(NamedTuple):
    """An object with unlisted sources. `parts` is its name, and the overloads of a routine are one object."""

    type: str
    parts: tuple[str, ...]

    def to_json(self) -> dict[str, str]:
        """Return the fields for the output of the CLI."""
        return {"type": self.type, "name": display_name(self.parts)}


def find_unlisted(graph: AccessGraph, views: ViewDependencies | None) -> dict[Principals, list[Unlisted]]:
    """Return the objects with unlisted sources by their owners, which are none if they are not known.

    An application is among those: it can get access through a reference, which is no grant.
    """
    owners: dict[Unlisted, set[Principal]] = {}
    for listed in graph.grants:
        grant = listed.grant
        place = grant.parts if owns_view_without_sources(grant, views) else find_unlisted_place(grant, views)
        if place and place[0] not in graph.shared and not is_wide(grant):
            found = owners.setdefault(Unlisted(grant.type, place), set())
            if grant.privilege == OWNERSHIP:
                found.add(listed.grantee)
    for principal in graph.principals:
        if is_application(principal):
            owners[Unlisted(*principal)] = set()
    by_owners = defaultdict[Principals, list[Unlisted]](list)
    for unlisted, found in owners.items():
        by_owners[frozenset(found)].append(unlisted)
    return by_owners


def owns_view_without_sources(grant: Grant, views: ViewDependencies | None) -> bool:
    """Snowflake lists no source of a view on `IDENTIFIER($name)`, and none of a new view for up to three hours.

    Freehold's own view of the recorded use is known to read no table of the account.
    """
    if views is None or grant.type != "VIEW" or grant.privilege != OWNERSHIP or not grant.parts[2:]:
        return False
    return grant.parts[0] != USAGE_DATABASE and not views.direct_sources(grant.parts)


def find_unlisted_place(grant: Grant, views: ViewDependencies | None) -> tuple[str, ...] | None:
    """Return the `place_of` a grant on objects with unlisted sources, and None for any other grant."""
    if grant.type in PASSIVE_TYPES:
        return None
    place = place_of(grant)
    if place and views and views.direct_sources(key_of(grant.type, place)):
        return None
    return place


def is_application(principal: Principal) -> bool:
    """Return True for an installed application. SNOWFLAKE is Snowflake itself."""
    return principal.type == "APPLICATION" and principal.parts != (SYSTEM_DATABASE,)


def describe_unlisted(objects: Sequence[Unlisted]) -> str:
    """Return a sentence that counts the objects by type, and names the first ones."""
    counts = Counter(unlisted.type.lower() for unlisted in objects)
    types = ", ".join(pluralize(count, name, plural(name)) for name, count in sorted(counts.items()))
    names = format_names([display_name(unlisted.parts) for unlisted in objects])
    return f"Snowflake does not list the sources of {types}, which may expose the data: {names}."
