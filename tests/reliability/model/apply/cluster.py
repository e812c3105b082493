"""The cluster and the account of the model: the real reconciler and the emulator, on an API server in memory."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from freehold.api.resource import ResourceType
from freehold.kube.errors import ApiError, Conflict, Forbidden
from freehold.kube.memory import deep_copy
from freehold.kube.objects import CONFIG_MAPS, LEASES, Object
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold_cli.library.planning.apply_set import PART_OF
from freehold_cli.library.status.resources import Lister, Query
from tests.harness.fakes.estate import Estate
from tests.harness.fakes.memory_kube import MemoryKube
from tests.harness.fakes.reconciler import DEFINITIONS

USERS = ("JO", "KIM", "LEE")
ROLES = ("A", "B", "C")

Specs = dict[str, Any]
"""The spec of each resource, by a name such as `RoleAccess n/a`."""


class Cluster(Estate):
    """One namespace and its account."""

    def __init__(self) -> None:
        grant = "GRANT CREATE ROLE, MANAGE GRANTS, RESOLVE ALL ON ACCOUNT TO ROLE R"
        super().__init__(["CREATE ROLE R", grant, *(f"CREATE USER {user}" for user in USERS)])
        for kind in ("AccountRole", "RoleAccess"):
            self.kube.put(DEFINITIONS, KINDS[kind].resource.path.crd_name)

    @property
    def members(self) -> set[tuple[str, str]]:
        """Each role with each of its users."""
        roles = {row["name"] for row in self.sql("SHOW ROLES")} & set(ROLES)
        return {(role, row["grantee_name"]) for role in roles for row in self.sql(f"SHOW GRANTS OF ROLE {role}")}

    @property
    def specs(self) -> Specs:
        """The members of the apply set that are not being deleted, without their pauses."""
        return self.find_specs(deleting=False)

    def find_specs(self, *, deleting: bool) -> Specs:
        resources = (Object(self.stored(key)) for key in self.keys)
        return {
            str(resource.key): deep_copy({name: value for name, value in resource.spec.items() if name != "paused"})
            for resource in resources
            if PART_OF in resource.labels and resource.deleting == deleting
        }


class UserApi(MemoryKube):
    """The API server for one run of the command, with server-side apply, preconditions and dry runs.

    Attributes:
        before_write: Called before each real write is looked at.
        after_write: Receives the name of each written resource, and its spec before and after. None is none.
    """

    def __init__(
        self, cluster: Cluster, before_write: Callable[[], None], after_write: Callable[[str, Any, Any], None]
    ) -> None:
        super().__init__()
        self.cluster = cluster
        self.objects = cluster.kube.objects
        self.clock = cluster.kube.clock
        self._versions = cluster.kube._versions
        self.before_write = before_write
        self.after_write = after_write

    def _check(self, path: ResourceType, name: str, uid: str | None, version: str | None) -> dict[str, Any] | None:
        stored = self.objects.get((path.plural, "n", name))
        metadata = stored["metadata"] if stored else {"resourceVersion": version}
        if uid not in (None, metadata.get("uid")) or version not in (None, metadata["resourceVersion"]):
            raise Conflict(409, "Conflict", "a precondition failed")
        return stored

    async def apply(
        self, path: ResourceType, name: str, namespace: str | None, body: Mapping[str, Any], **options: Any
    ) -> Object:
        if not options["dry_run"]:
            self.before_write()
        given = body["metadata"]
        stored = self._check(path, name, given.get("uid"), given.get("resourceVersion"))
        applied = deep_copy(stored) if stored else {**body, "metadata": {"name": name, "namespace": namespace}}
        metadata = applied["metadata"]
        for marks in ("labels", "annotations"):
            metadata[marks] = {**metadata.get(marks, {}), **given.get(marks, {})}
        if path != CONFIG_MAPS:
            pause = {"paused": True} if applied["spec"].get("paused") else {}
            applied["spec"] = deep_copy({**body["spec"], **pause})
            metadata["generation"] = metadata.get("generation", 0) + (not stored or stored["spec"] != applied["spec"])
        if options["dry_run"]:
            return Object(applied)
        key = str(Object(applied).key)
        before = self.cluster.specs.get(key)
        result = self._store(path, applied)
        self.after_write(key, before, body.get("spec"))
        return result

    async def delete(self, path: ResourceType, name: str, namespace: str | None = None, **options: Any) -> None:
        if not options["dry_run"]:
            self.before_write()
        self._find(path, namespace, name)
        stored = self._check(path, name, options.get("uid"), options.get("resource_version"))
        if options["dry_run"] or stored is None:
            return
        key = str(Object(stored).key)
        before = self.cluster.specs.get(key)
        metadata = stored["metadata"]
        if metadata.get("finalizers"):
            deleting = {"deletionTimestamp": "2026-11-30T11:00:00Z", "generation": metadata["generation"] + 1}
            self._store(path, {**stored, "metadata": {**metadata, **deleting}})
        else:
            self.remove(path, name, "n")
        self.after_write(key, before, None)


class SettlingLister(Lister):
    """Lists in place of watches. The controllers run when the command begins to wait."""

    def __init__(self, kube: UserApi) -> None:
        super().__init__(kube)
        self._settled = asyncio.create_task(kube.cluster.settle())
        self._results: dict[Query[Any], Any] = {}

    async def read(self, query: Query[Any]) -> tuple[Sequence[Any], ApiError | None]:
        await self._settled
        if query.path == LEASES:
            return (), Forbidden(403, "Forbidden", "leases is forbidden")
        if query not in self._results:
            self._results[query] = await super().read(query)
        return self._results[query]  # type: ignore[no-any-return]

    async def close(self) -> None:
        """There is no watch to end."""
