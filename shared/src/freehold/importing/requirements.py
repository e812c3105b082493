"""The allow-lists and switches that imported resources need, derived from the denials of an empty ProviderConfig."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from freehold.snowflake.provider.config import ProviderConfigSpec
from freehold.snowflake.tenancy.allowlists import Permissions
from freehold.snowflake.tenancy.request import AccessRequest

Lists = Mapping[str, tuple[str, ...]]
"""Sorted entries by the name of their allow-list."""


@dataclass(frozen=True)
class Requirements:
    """The permissions of a set of resources.

    Attributes:
        installation: Chart values.
        provider: Fields that the ProviderConfig needs in any namespace.
        shared_provider: Fields that it also needs if it is in another namespace, or if it sets them anyway.
    """

    installation: Lists
    provider: Lists
    shared_provider: Lists

    @property
    def sections(self) -> tuple[tuple[str, Lists], ...]:
        """The lists that are not empty, each after a sentence that says where they belong."""
        sections = (
            ("The chart needs these values:", self.installation),
            ("The ProviderConfig needs these entries, unless useRole is always its own role:", self.provider),
            ("A ProviderConfig in another namespace also needs these entries:", self.shared_provider),
        )
        return tuple(each for each in sections if each[1])


def requirements(requests: Iterable[AccessRequest]) -> Requirements:
    """Return the narrowest permissions that allow all requests."""
    closed = Permissions(
        ProviderConfigSpec.model_construct(authentication_type="KeyPair"), ("platform", "default"), "tenant"
    )
    found: dict[str, set[str]] = defaultdict(set)
    uses_role = False
    for request in requests:
        uses_role |= request.role is not None
        for denial in closed.denials(request):
            found[denial.rule].add(denial.entry)
    schemas = found["allowedSchemas"]
    schemas -= {each for each in schemas if not each.endswith("*") and f"{each.rpartition('.')[0]}.*" in schemas}
    lists = {rule: tuple(sorted(entries)) for rule, entries in sorted(found.items()) if entries}

    def take(*rules: str) -> Lists:
        return {rule: lists.pop(rule) for rule in rules if rule in lists}

    # useRole needs an entry in every namespace, and a list that is not empty applies to every role that is named.
    return Requirements(take("allowedPrivilegedRoles"), take("allowedRoles") if uses_role else {}, lists)
