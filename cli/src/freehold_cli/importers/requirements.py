"""The allow-lists and switches that imported resources need, derived from the denials of an empty ProviderConfig."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from freehold.snowflake.provider.config import ProviderConfigSpec
from freehold.snowflake.tenancy.allowlists import Permissions
from freehold.snowflake.tenancy.request import AccessRequest

Lists = Mapping[str, tuple[str, ...]]
"""Sorted entries by the name of their allow-list."""

Sections = tuple[tuple[str, Lists], ...]
"""Lists that are not empty, each after a sentence that says where they belong."""


@dataclass(frozen=True)
class Requirements:
    """The permissions of a set of resources.

    Attributes:
        installation: Chart values.
        provider: Fields that the ProviderConfig needs in any namespace.
        shared_provider: Fields that it also needs if it is in another namespace, or if it sets them anyway.
        requests: The requests that need these permissions.
    """

    installation: Lists
    provider: Lists
    shared_provider: Lists
    requests: Sequence[AccessRequest]

    def sections(self, permissions: Permissions | None = None) -> Sections:
        """Return all lists, or only the entries that a ProviderConfig with these permissions does not allow yet."""
        sections = [("The chart needs these values:", self.installation)]
        if permissions is None:
            sections += (
                ("If a useRole is not its own role, the ProviderConfig must allow all these roles:", self.provider),
                ("A ProviderConfig in another namespace also needs these entries:", self.shared_provider),
            )
        else:
            sentence = f"Add these entries to ProviderConfig {'/'.join(permissions.provider)}:"
            sections.append((sentence, self._missing_entries(permissions)))
        return tuple(each for each in sections if each[1])

    def _missing_entries(self, permissions: Permissions) -> Lists:
        lists = _denied_entries(permissions, self.requests)
        if (roles := lists.get("allowedRoles")) and not permissions.spec.allowed_roles:
            # Once the list has an entry, it applies to every role that is named.
            spec = permissions.spec.model_copy(update={"allowed_roles": list(roles)})
            listed = Permissions(spec, permissions.provider, permissions.namespace, permissions.role)
            others = _denied_entries(listed, self.requests)
            lists["allowedRoles"] = tuple(sorted({*roles, *others.get("allowedRoles", ())}))
        return {rule: entries for rule, entries in lists.items() if rule not in self.installation}


def requirements(requests: Sequence[AccessRequest]) -> Requirements:
    """Return the narrowest permissions that allow all requests."""
    closed = Permissions(
        ProviderConfigSpec.model_construct(authentication_type="KeyPair"), ("platform", "default"), "tenant"
    )
    lists = _denied_entries(closed, requests)

    def take(*rules: str) -> Lists:
        return {rule: lists.pop(rule) for rule in rules if rule in lists}

    # useRole needs an entry in every namespace, and a list that is not empty applies to every role that is named.
    uses_role = any(each.role is not None for each in requests)
    return Requirements(take("allowedPrivilegedRoles"), take("allowedRoles") if uses_role else {}, lists, requests)


def _denied_entries(permissions: Permissions, requests: Iterable[AccessRequest]) -> dict[str, tuple[str, ...]]:
    found: dict[str, set[str]] = defaultdict(set)
    for request in requests:
        for denial in permissions.denials(request):
            found[denial.rule].add(denial.entry)
    schemas = found["allowedSchemas"]
    schemas -= {each for each in schemas if not each.endswith("*") and f"{each.rpartition('.')[0]}.*" in schemas}
    return {rule: tuple(sorted(entries)) for rule, entries in sorted(found.items()) if entries}
