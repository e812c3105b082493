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

from freehold.api.resource import ResourceType
from freehold.claims.model import CLAIM, ClaimSpec
from freehold.kube.client import KubeClient
from freehold.kube.errors import ApiError, NotFound
from freehold.kube.objects import CONFIG_MAPS, SECRETS
from freehold.postgres.api.children import CNPG_CLUSTERS
from freehold.postgres.api.common import CLUSTER_CLASSES, CLUSTERS, DATABASES
from tests.reliability.soak import invariants
from tests.reliability.soak.servers import CLASS, GUEST_NAMESPACE, SERVER_NAMESPACE, SoakServer
from tests.reliability.soak.users import ready_condition, with_retries

SERVERS = ("orders", "billing", "search")
"""Names of the servers. Each is in a different shard."""

APPLICATIONS = 15


_ACCESS_QUERY = """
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

    server: SoakServer
    namespace: str
    name: str
    name_taken: bool = False
    entry: dict[str, Any] | None = None
    has_data: bool = False

    @property
    def roles(self) -> tuple[str, ...]:
        """The roles that should exist."""
        if self.entry is None or self.name_taken:
            return ()
        return ("admin", "rw", "ro") if self.entry["readOnlyRole"] else ("admin", "rw")

    @property
    def objects(self) -> set[str]:
        """Names of the database and roles that should exist."""
        return {self.name, *(f"{self.name}_{role}" for role in self.roles)} if self.roles else set()

    async def sql(self, role: str, statement: str) -> list[tuple[Any, ...]]:
        return await self.server.sql(statement, self.name, (f"{self.name}-{self.name}-{role}", self.namespace))

    async def ensure_data(self) -> None:
        """Insert data only once per resource, so that a recreated database is detected by the missing data."""
        if not self.has_data:
            await self.sql("admin", "CREATE TABLE IF NOT EXISTS items AS SELECT 'teapot' AS name")
            self.has_data = True


class PostgresWorkload:
    """The servers and applications.

    Attributes:
        counts: Number of performed actions, by name.
        false_denials: Messages for valid requests that were denied.
    """

    def __init__(self, kube: KubeClient, random: Random) -> None:
        self.counts: Counter[str] = Counter()
        self.false_denials: list[str] = []
        self._kube = kube
        self._random = random
        self._servers = [SoakServer(kube, name) for name in SERVERS]
        self._applications = [
            Application(self._servers[each % len(SERVERS)], (SERVER_NAMESPACE, GUEST_NAMESPACE)[each % 2], f"app{each}")
            for each in range(APPLICATIONS)
        ]
        self._actions: dict[str, Callable[[Application], Awaitable[object]]] = {
            "edit": self._edit,
            "remove": self._remove,
            "rotate passwords": self._rotate,
            "revoke a privilege": lambda app: app.server.sql(
                f"REVOKE CONNECT ON DATABASE {app.name} FROM cnpg_metrics_exporter"
            ),
            "delete a ConfigMap": lambda app: kube.delete(CONFIG_MAPS, f"{app.name}-{app.name}-config", app.namespace),
            "edit a Cluster": lambda app: kube.patch(
                CNPG_CLUSTERS, app.server.name, SERVER_NAMESPACE, {"spec": {"primaryUpdateMethod": "switchover"}}
            ),
        }

    async def create_servers(self) -> None:
        """Declare the servers."""
        await self._apply(CLUSTER_CLASSES, SERVER_NAMESPACE, None, CLASS)
        spec = {"class": SERVER_NAMESPACE, "allowedNamespaces": [GUEST_NAMESPACE], "clusterDeletionPolicy": "Delete"}
        for name in SERVERS:
            await self._apply(CLUSTERS, name, SERVER_NAMESPACE, spec)

    async def create_applications(self) -> None:
        """Create foreign lookalikes, take two applications' names and declare all applications. The servers must be
        running.
        """
        for app, statement in zip(self._applications, ("CREATE DATABASE {}", "CREATE ROLE {}_rw LOGIN"), strict=False):
            await app.server.sql(statement.format(app.name))
            app.name_taken = True
        for app in self._applications[-len(SERVERS) :]:
            await app.server.sql(f"CREATE ROLE {app.name}_rw_old LOGIN PASSWORD 'theirs'")
            await app.server.sql(f"CREATE DATABASE {app.name}_copy OWNER {app.name}_rw_old")
            app.server.foreign = await app.server.observe()
        for app in self._applications:
            await self._edit(app)

    async def perform_action(self) -> None:
        """Perform a random action on a random application, if it has converged. Server errors are ignored.

        An application that is deleted before its latest spec is observed would correctly be retained.
        """
        app = self._random.choice([app for app in self._applications if not app.name_taken])
        name, act = self._random.choice(list(self._actions.items()))
        with suppress(ApiError, psycopg.Error):
            if await self._status_problem(app):
                return
            await app.server.observe()
            if app.entry is None:
                name, act = "add", self._edit
            else:
                await app.ensure_data()
            await act(app)
            self.counts[name] += 1

    async def delete_applications(self) -> None:
        """Delete the applications."""
        for each in self._applications:
            await self._remove(each)

    async def delete_servers(self) -> None:
        """Delete the servers."""
        while self._servers:
            await self._delete(CLUSTERS, self._servers.pop().name, SERVER_NAMESPACE)

    async def problems(self) -> list[str]:
        """Return the problems of the resources or, if there are none, those of the objects that they manage."""
        try:
            status_problems = [problem for each in self._applications if (problem := await self._status_problem(each))]
            expected = "True" if self._servers else None
            status_problems += [
                problem
                for name in SERVERS
                if (problem := await self._check_ready(CLUSTERS, name, SERVER_NAMESPACE, expected))
            ]
            checks = (self._server_problems, self._application_problems, self._claim_problems)
            return status_problems or [problem for check in checks async for problem in check()]
        except (ApiError, psycopg.Error) as error:
            return [f"PostgreSQL does not match the specs: {error}"]

    async def _server_problems(self) -> AsyncIterator[str]:
        for server in self._servers:
            expected = {name for each in self._applications if each.server is server for name in each.objects}
            for problem in invariants.catalog_problems(server, expected, await server.observe()):
                yield f"on {server.name}, {problem}"
            if (await self._kube.get(CNPG_CLUSTERS, server.name, SERVER_NAMESPACE)).spec[
                "primaryUpdateMethod"
            ] != "restart":
                yield f"an external edit of the Cluster {server.name} was not reverted"

    async def _application_problems(self) -> AsyncIterator[str]:
        locations = product((SECRETS, CONFIG_MAPS), (SERVER_NAMESPACE, GUEST_NAMESPACE))
        existing = {app.name for path, namespace in locations for app in await self._kube.list_all(path, namespace)}
        for app in self._applications:
            own_names = {name for name in existing if app.name in name.split("-")}
            if app.entry is None and own_names:
                yield f"{app.name}: {sorted(own_names)} were not deleted"
            if app.entry is None or app.name_taken:
                continue
            if f"{app.name}-{app.name}-config" not in own_names:
                yield f"{app.name} has no ConfigMap"
            await app.ensure_data()
            for role in app.roles:
                declared = [(f"{app.name}_admin", role != "ro", 1, app.entry["extensions"])]
                if (observed := await app.sql(role, _ACCESS_QUERY)) != declared:
                    yield f"{app.name}_{role}: owner, write access, rows and extensions are {observed}, not {declared}"

    async def _claim_problems(self) -> AsyncIterator[str]:
        unmatched = {(each.name, name) for each in self._applications for name in each.objects}
        unmatched |= {(each.name, each.name) for each in self._servers}
        waiting = {each.name for each in self._applications if each.name_taken and each.entry}
        for each in await self._kube.list_all(CLAIM.path):
            if each.spec["holder"]["group"] == CLUSTERS.group:
                claim = ClaimSpec.model_validate(each.spec)
                key = (claim.holder.name, claim.identity.identity.parts[-1])
                if key in unmatched and claim.proof and not claim.in_flight:
                    unmatched.remove(key)
                elif claim.holder.name not in waiting or claim.proof:
                    yield f"leftover or pending claim: {claim}"
        for holder, name in unmatched:
            yield f"{holder} has no completed claim for {name}"

    async def _status_problem(self, app: Application) -> str | None:
        expected = None if app.entry is None else "ResourceAlreadyExists" if app.name_taken else "True"
        return await self._check_ready(DATABASES, app.name, app.namespace, expected)

    async def _check_ready(self, path: ResourceType, name: str, namespace: str, expected: str | None) -> str | None:
        """Return a problem unless Ready has the expected status or reason. If `expected` is None, the resource must not
        exist.
        """
        try:
            obj = await self._kube.get(path, name, namespace)
        except NotFound:
            return expected and f"{path.kind} {name} is missing"
        reason, message = ready_condition(obj)
        status = (each["status"] for each in obj.status.get("conditions", ()) if each["type"] == "Ready")
        return None if reason and expected in (reason, *status) else f"{obj.key} says {reason}: {message}"

    async def _edit(self, app: Application) -> None:
        before = app.objects
        entries = [
            {"name": app.name, "readOnlyRole": reads, "extensions": extensions, "deletionPolicy": "Delete"}
            for reads, extensions in product((False, True), ([], ["pgcrypto"]))
        ]
        app.entry = self._random.choice([entry for entry in entries if entry != app.entry])
        app.server.expected_creates.update(app.objects - before)
        reference = {"name": app.server.name} | (
            {} if app.namespace == SERVER_NAMESPACE else {"namespace": SERVER_NAMESPACE}
        )
        await self._apply(DATABASES, app.name, app.namespace, {"clusterRef": reference, "databases": [app.entry]})

    async def _rotate(self, app: Application) -> None:
        annotation = {"freehold.dev/rotate-passwords": str(self._random.randrange(10**6))}
        await self._kube.patch(DATABASES, app.name, app.namespace, {"metadata": {"annotations": annotation}})

    async def _remove(self, app: Application) -> None:
        app.entry, app.has_data = None, False
        await self._delete(DATABASES, app.name, app.namespace)

    async def _apply(self, path: ResourceType, name: str, namespace: str | None, spec: object) -> None:
        body = {"apiVersion": path.api_version, "kind": path.kind, "metadata": {"name": name}, "spec": spec}
        try:
            await with_retries(lambda: self._kube.apply(path, name, namespace, body, field_manager="people"))
        except ApiError as error:
            self.false_denials.append(f"{path.kind} {name} was rejected: {error}")
            raise

    async def _delete(self, path: ResourceType, name: str, namespace: str) -> None:
        with suppress(NotFound):
            await with_retries(lambda: self._kube.delete(path, name, namespace))
