"""The members of a RoleAccess, whose names a plan checks only when they are added.

A user that the identity provider has dropped must not fail the plans of unrelated changes. A new name that does not
exist is most likely misspelled.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from freehold.base.identity import Binding, Name
from freehold.kube.objects import Object
from freehold.snowflake.grants.entries import parse_entry
from freehold.snowflake.grants.grant import MEMBER
from freehold.snowflake.kinds.grants.role_access import RoleAccessSpec, declared_entries, entries_of
from freehold.snowflake.model.spec import SnowflakeSpec
from freehold.snowflake.model.touched import TouchedObject


class Member(NamedTuple):
    """A user or role in `members`, and whether the plan adds it."""

    named: TouchedObject
    is_new: bool


def find_members(spec: SnowflakeSpec, names: Sequence[Name | Binding], stored: Object | None) -> list[Member]:
    """Return the members in a spec with these resolved names. `stored` is the resource before the plan, if any."""
    first_entry = parse_entry(names[0])
    if first_entry is None or not isinstance(spec, RoleAccessSpec):
        return []
    earlier = declared_entries(stored.spec, first_entry.role) if stored else None
    members = []
    for entry, path in entries_of(spec, first_entry.role).items():
        if MEMBER in entry.privileges:
            named = TouchedObject(entry.type, entry.parts, "grantTo", path)
            members.append(Member(named, is_new=entry not in (earlier or ())))
    return members
