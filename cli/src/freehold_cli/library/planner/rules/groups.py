"""The groups of a plan: the roles that get their users elsewhere, usually from an identity provider. Pure.

No pull request shows the first user of a group. So a plan judges a group without users as if it had one.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from typing import Any

from freehold.base.identifiers import InvalidName, split_exact
from freehold.snowflake.access.listed_grant import Principal
from freehold.snowflake.sql.privileges import SYSTEM_ROLES
from freehold_cli.library.manifests.locations import groups_of, is_generated
from freehold_cli.library.planner.request import Manifests


def find_groups(manifests: Manifests) -> set[Principal]:
    """Return the groups of the platform files, and the roles among other manifests' members that none declares."""
    declared = {manifest["spec"].get("name") for key, manifest in manifests.items() if key.kind == "AccountRole"}
    of_files = set[frozenset[str]]()
    names = set[str]()
    for manifest in (manifest for key, manifest in manifests.items() if key.kind == "RoleAccess"):
        if is_generated(manifest):
            of_files.add(groups_of(manifest))
        else:
            names.update(name for name in _member_roles(manifest) if name not in declared)
    return {Principal.role((name,)) for name in names.union(*of_files) if name not in SYSTEM_ROLES}


def _member_roles(access: Mapping[str, Any]) -> Iterator[str]:
    """Yield the account roles in `members`. An invalid name is the error of its manifest."""
    for name in (access["spec"].get("members") or {}).get("roles") or ():
        with suppress(InvalidName):
            parts = split_exact(name)
            yield from parts if not parts[1:] else ()
