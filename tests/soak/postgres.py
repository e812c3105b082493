"""The PostgreSQL workload of a soak test: real servers, applications, user actions and external changes."""

from __future__ import annotations

from collections import Counter
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass
from itertools import product
from random import Random
from typing import Any

import psycopg

from freehold.claims import CLAIM, ClaimSpec
from freehold.kinds.resource import ResourceType
from freehold.kube.client import KubeClient
from freehold.kube.errors import ApiError, NotFound
from freehold.kube.objects import CONFIG_MAPS, NAMESPACES, SECRETS
from freehold.postgres.common import CLUSTER_CLASSES, CLUSTERS, DATABASES
from freehold.postgres.objects import CNPG_CLUSTERS
from tests.soak import rules
from tests.soak.people import insist, told
from tests.soak.servers import CLASS, HOME, Server

SERVERS = ("orders", "billing", "search")
"""Names of the servers. Each is in a different shard."""

APPLICATIONS = 15

_GUESTS = "applications"
"""Namespace of every second application."""

_AS_SEEN = """
SELECT pg_get_userbyid(datdba), has_table_privilege('public.items', 'INSERT'), (SELECT count(*) FROM public.items),
    ARRAY(SELECT extname::text FROM pg_extension WHERE extname <> 'plpgsql')
FROM pg_database WHERE datname = current_database()
"""


@dataclass(eq=False)
class Application:
    """A PostgresDatabase with a single database of the same name.

    Attributes:
        name_taken: True if a foreign database or role already had one of its names.
        entry: The declared database entry, or None while the resource does not exist.
        has_data: True once the owner has inserted data.
    """

    server: Server
    namespace: str
    name: str
    squatted: bool = False
    entry: dict[str, Any] | None = None
    filled: bool = False

    @property
    def roles(self) -> tuple[str, ...]:
        """The roles that should exist."""
        if self.entry is None or self.squatted:
            return ()
        return ("admin", "rw", "ro") if self.entry["readOnlyRole"] else ("admin", "rw")

    @property
    def objects(self) -> set[str]:
        """Names of the database and roles that should exist."""
        return {self.name, *(f"{self.name}_{role}" for role in self.roles)} if self.roles else set()

    async def sql(self, role: str, statement: str) -> list[tuple[Any, ...]]:
        return await self.server.sql(statement, self.name, (f"{self.name}-{self.name}-{role}", self.namespace))

    async def fill(self) -> None:
        """Insert data only once per resource, so that a recreated database is detected by the missing data."""
        if not self.filled:
            await self.sql("admin", "CREATE TABLE IF NOT EXISTS items AS SELECT 'teapot' AS name")
            self.filled = True


class Postgres:
    """The servers and applications.

    Attributes:
        counts: Number of performed actions, by name.
        false_denials: Messages for valid requests that were denied.
    """

    def __init__(self, kube: KubeClient, random: Random) -> None:
        self.counts: Counter[str] = Counter()
        self.wronged: list[str] = []
        self._kube = kube
        self._random = random
        self._servers = [Server(kube, name) for name in SERVERS]
        self._applications = [
            Application(self._servers[each % len(SERVERS)], (HOME, _GUESTS)[each % 2], f"app{each}")
            for each in range(APPLICATIONS)
        ]
        self._deeds: dict[str, Callable[[Application], Awaitable[object]]] = {
            "edit": self._edit,
            "remove": self._remove,
            "rotate passwords": self._rotate,
            "revoke a privilege": lambda it: it.server.sql(f"REVOKE ALL ON items FROM {it.name}_rw", it.name),
            "delete a ConfigMap": lambda it: kube.delete(CONFIG_MAPS, f"{it.name}-{it.name}-config", it.namespace),
            "edit a Cluster": lambda it: kube.patch(
                CNPG_CLUSTERS, it.server.name, HOME, {"spec": {"primaryUpdateMethod": "switchover"}}
            ),
        }

    async def open(self) -> None:
        """Declare the servers."""
        for namespace in (HOME, _GUESTS):
            await self._apply(NAMESPACES, namespace, None, {})
        await self._apply(CLUSTER_CLASSES, HOME, None, CLASS)
        spec = {"class": HOME, "allowedNamespaces": [_GUESTS], "clusterDeletionPolicy": "Delete"}
        for name in SERVERS:
            await self._apply(CLUSTERS, name, HOME, spec)

    async def begin(self) -> None:
        """Create foreign lookalikes, take two applications' names and declare all applications. The servers must be
        running.
        """
        for each, squat in zip(self._applications, ("CREATE DATABASE {}", "CREATE ROLE {}_rw LOGIN"), strict=False):
            await each.server.sql(squat.format(each.name))
            each.squatted = True
        for each in self._applications[-len(SERVERS) :]:
            await each.server.sql(f"CREATE ROLE {each.name}_rw_old LOGIN PASSWORD 'theirs'")
            await each.server.sql(f"CREATE DATABASE {each.name}_copy OWNER {each.name}_rw_old")
            each.server.theirs = await each.server.look()
        for each in self._applications:
            await self._edit(each)

    async def deed(self) -> None:
        """Perform a random action on a random application, if it has converged. Server errors are ignored.

        An application that is deleted before its latest spec is observed would correctly be retained.
        """
        each = self._random.choice([each for each in self._applications if not each.squatted])
        name, act = self._random.choice(list(self._deeds.items()))
        with suppress(ApiError, psycopg.Error):
            if await self._unsettled(each):
                return
            await each.server.look()
            if each.entry is None:
                name, act = "add", self._edit
            else:
                await each.fill()
            await act(each)
            self.counts[name] += 1

    async def leave(self) -> None:
        """Delete the applications."""
        for each in self._applications:
            await self._remove(each)

    async def close(self) -> None:
        """Delete the servers."""
        while self._servers:
            await self._delete(CLUSTERS, self._servers.pop().name, HOME)

    async def wrong(self) -> list[str]:
        """Return the problems of the resources or, if there are none, those of the objects that they manage."""
        try:
            found = [why for each in self._applications if (why := await self._unsettled(each))]
            right = "True" if self._servers else None
            found += [why for name in SERVERS if (why := await self._otherwise(CLUSTERS, name, HOME, right))]
            judges = (self._wrong_servers, self._wrong_applications, self._wrong_claims)
            return found or [why for judge in judges async for why in judge()]
        except (ApiError, psycopg.Error) as error:
            return [f"PostgreSQL can't be used as declared: {error}"]

    async def _wrong_servers(self) -> AsyncIterator[str]:
        for server in self._servers:
            ours = {name for each in self._applications if each.server is server for name in each.objects}
            for why in rules.wrong_catalogue(server, ours, await server.look()):
                yield f"on {server.name}, {why}"
            if (await self._kube.get(CNPG_CLUSTERS, server.name, HOME)).spec["primaryUpdateMethod"] != "restart":
                yield f"a stranger's edit of the Cluster {server.name} stays"

    async def _wrong_applications(self) -> AsyncIterator[str]:
        places = product((SECRETS, CONFIG_MAPS), (HOME, _GUESTS))
        made = {each.name for path, namespace in places for each in await self._kube.list_all(path, namespace)}
        for each in self._applications:
            its = {name for name in made if each.name in name.split("-")}
            if each.entry is None and its:
                yield f"of {each.name}, {sorted(its)} are left"
            if each.entry is None or each.squatted:
                continue
            if f"{each.name}-{each.name}-config" not in its:
                yield f"{each.name} has no ConfigMap"
            await each.fill()
            for role in each.roles:
                declared = [(f"{each.name}_admin", role != "ro", 1, each.entry["extensions"])]
                if (seen := await each.sql(role, _AS_SEEN)) != declared:
                    yield f"{each.name}_{role} finds owner, right to write, rows and extensions {seen}, not {declared}"

    async def _wrong_claims(self) -> AsyncIterator[str]:
        left = {(each.name, name) for each in self._applications for name in each.objects}
        left |= {(each.name, each.name) for each in self._servers}
        waiting = {each.name for each in self._applications if each.squatted and each.entry}
        for each in await self._kube.list_all(CLAIM.path):
            if each.spec["holder"]["group"] == CLUSTERS.group:
                claim = ClaimSpec.model_validate(each.spec)
                mine = (claim.holder.name, claim.identity.identity.parts[-1])
                if mine in left and claim.evidence and not claim.in_flight:
                    left.remove(mine)
                elif claim.holder.name not in waiting or claim.evidence:
                    yield f"a claim is left, or isn't settled: {claim}"
        for holder, name in left:
            yield f"{holder} holds no settled claim to {name}"

    async def _unsettled(self, each: Application) -> str | None:
        right = None if each.entry is None else "ResourceAlreadyExists" if each.squatted else "True"
        return await self._otherwise(DATABASES, each.name, each.namespace, right)

    async def _otherwise(self, path: ResourceType, name: str, namespace: str, right: str | None) -> str | None:
        """Return a problem unless Ready has the expected status or reason. If `expected` is None, the resource must not
        exist.
        """
        try:
            found = await self._kube.get(path, name, namespace)
        except NotFound:
            return right and f"{path.kind} {name} is gone"
        reason, message = told(found)
        status = (each["status"] for each in found.status.get("conditions", ()) if each["type"] == "Ready")
        return None if reason and right in (reason, *status) else f"{found.key} says {reason}: {message}"

    async def _edit(self, each: Application) -> None:
        before = each.objects
        entries = [
            {"name": each.name, "readOnlyRole": reads, "extensions": extensions}
            for reads, extensions in product((False, True), ([], ["pgcrypto"]))
        ]
        each.entry = self._random.choice([entry for entry in entries if entry != each.entry])
        each.server.asked.update(each.objects - before)
        reference = {"name": each.server.name} | ({} if each.namespace == HOME else {"namespace": HOME})
        await self._apply(DATABASES, each.name, each.namespace, {"clusterRef": reference, "databases": [each.entry]})

    async def _rotate(self, each: Application) -> None:
        asked = {"freehold.dev/rotate-passwords": str(self._random.randrange(10**6))}
        await self._kube.patch(DATABASES, each.name, each.namespace, {"metadata": {"annotations": asked}})

    async def _remove(self, each: Application) -> None:
        each.entry, each.filled = None, False
        await self._delete(DATABASES, each.name, each.namespace)

    async def _apply(self, path: ResourceType, name: str, namespace: str | None, spec: object) -> None:
        body = {"apiVersion": path.api_version, "kind": path.kind, "metadata": {"name": name}, "spec": spec}
        try:
            await insist(lambda: self._kube.apply(path, name, namespace, body, field_manager="people"))
        except ApiError as refusal:
            self.wronged.append(f"{path.kind} {name} was refused: {refusal}")
            raise

    async def _delete(self, path: ResourceType, name: str, namespace: str) -> None:
        with suppress(NotFound):
            await insist(lambda: self._kube.delete(path, name, namespace))
