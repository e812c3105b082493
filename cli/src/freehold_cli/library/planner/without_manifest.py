"""Finds the resources of a cluster whose manifests may have been deleted, for a plan without `--base` or `--prune`.

Such a plan deletes nothing, as `kubectl apply` does not. Argo CD, Flux and Helm would delete these resources.
"""

from __future__ import annotations

from collections.abc import Mapping
from itertools import product

from freehold.kube.objects import Key, Object
from freehold.postgres.api.common import CLUSTERS, DATABASES, ROLES
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.kinds.custom.sql_statement import SQL_STATEMENT
from freehold_cli.library.planning.apply_set import find_owners
from freehold_cli.library.planning.cluster import PlanApi

_CUSTOM_KINDS = (SQL_STATEMENT.name, ROLES.kind, DATABASES.kind, CLUSTERS.kind)
_DELETABLE_KINDS = frozenset({*KINDS, *_CUSTOM_KINDS})


async def find_without_manifest(api: PlanApi, declared: Mapping[Key, Object | None]) -> list[Key]:
    """Return the sorted resources in the namespaces of the manifests that have none. Call it after the plan.

    The plan has already read the Snowflake resources that own anything there, so only four kinds are listed here.
    Those that the user may not list are left out, and so are those that another application or a controller has made.
    `declared` has the resource of each manifest as it was before the plan, or None if it is new.
    """
    namespaces = {key.namespace for key in declared if key.kind in _DELETABLE_KINDS}
    await api.load(product(_CUSTOM_KINDS, namespaces))
    own_applications = {owner for resource in declared.values() if resource for owner in find_owners(resource)}
    found = []
    for resource in api.loaded():
        if resource.kind not in _DELETABLE_KINDS or resource.key in declared or resource.namespace not in namespaces:
            continue
        if resource.deleting or resource.metadata.get("ownerReferences"):
            continue
        if own_applications.issuperset(find_owners(resource)):
            found.append(resource.key)
    return sorted(found)
