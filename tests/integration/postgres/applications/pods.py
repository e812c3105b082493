"""The PostgresDatabase of the guides on a real server, and local processes that stand in for its pods.

Two things differ from a cluster: the port, and the host name resolves to the loopback address.
"""

from __future__ import annotations

import os
import shlex
import subprocess
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from freehold.kube.objects import CONFIG_MAPS
from freehold.postgres.api.common import DATABASES
from freehold.postgres.cnpg.connectivity import POSTGRES_PORT
from tests.harness.fakes.cnpg.instance import credentials
from tests.harness.fakes.cnpg.real_server import RealPrimary
from tests.harness.fakes.cnpg.world import NAMESPACE, PostgresWorld
from tests.harness.polling import TIMEOUT_SECONDS
from tests.integration.postgres.applications.guides import CONNECT, CREATE_DATABASES

RESOURCE = "orders-app"
OWNER = "orders-app-kvstore-admin"
READ_WRITE = "orders-app-kvstore-rw"
READ_ONLY = "orders-app-kvstore-ro"

_SETTLE_SECONDS = 15
"""Virtual time for a change, including one retry."""


class CommandFailed(Exception):
    """A command exited with an error. The message has its output."""


@dataclass(frozen=True)
class Pod:
    """Runs shell commands in a folder, with no other environment variables than those of the pod."""

    folder: Path
    environment: dict[str, str]

    def run(self, script: str) -> str:
        """Return the output of a script, including warnings. Raise `CommandFailed` at its first error."""
        with self._start(script) as process:
            output, _ = process.communicate(timeout=TIMEOUT_SECONDS)
        if process.returncode:
            raise CommandFailed(f"{script.strip()} exited with code {process.returncode}:\n{output}")
        return output.strip()

    def sql(self, statements: str) -> str:
        """Return the rows of the last statement, as psql prints them."""
        return self.run(f'psql -qAt "$DATABASE_URL" --command={shlex.quote(statements)}')

    @contextmanager
    def background(self, command: str) -> Iterator[subprocess.Popen[str]]:
        """Run one program, and kill it at the end of the context."""
        with self._start(f"exec {command}") as process:
            yield process

    @contextmanager
    def _start(self, script: str) -> Iterator[subprocess.Popen[str]]:
        with subprocess.Popen(
            ("sh", "-ec", script),
            cwd=self.folder,
            env=self.environment,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        ) as process:
            try:
                yield process
            finally:
                process.kill()


@dataclass
class Site:
    """A cluster with the database `kvstore`.

    Attributes:
        folder: The working directory of all pods, and the parent of their mounts.
        programs: Folders on the PATH of a new pod, besides those of PostgreSQL and the system.
    """

    primary: RealPrimary
    world: PostgresWorld
    folder: Path
    programs: list[Path] = field(default_factory=list)

    async def declare(self, **fields: Any) -> None:
        """Apply the PostgresDatabase of the first guide with these fields of its database, and wait until ready."""
        spec = CREATE_DATABASES.document()["spec"]
        spec["databases"][0].update(fields)
        self.world.apply(DATABASES, RESOURCE, **spec)
        await self.settle()

    async def resync(self) -> None:
        """Make the controller compare everything with the server again."""
        self.world.start()
        await self.settle()

    async def settle(self) -> None:
        """Run the controller, and assert that the resource is ready and that there was no warning."""
        await self.world.run(_SETTLE_SECONDS)
        assert self.world.ready(DATABASES, RESOURCE), self.world.condition("Ready", DATABASES, RESOURCE)
        assert self.world.warnings == []

    def pod(self, secret: str, *excerpts: Mapping[str, Any], key: str | None = None, namespace: str = NAMESPACE) -> Pod:
        """Start a pod with the variable of the guide's first example, from this Secret.

        Args:
            excerpts: Further `env`, `volumes` and `volumeMounts`.
            key: Replaces the example's key of the Secret.
        """
        (variable,) = CONNECT.document()["env"]
        data = credentials(self.world.api, namespace, {"name": secret})
        url = data[key or variable["valueFrom"]["secretKeyRef"]["key"]]
        values = {variable["name"]: url.replace(f":{POSTGRES_PORT}/", f":{self.primary.server.port}/")}
        for excerpt in excerpts:
            values |= {item["name"]: item["value"] for item in excerpt.get("env", ())}
        for excerpt in excerpts:
            for path in self._mount_config_maps(excerpt):
                values = {name: value.replace(path, f"{self.folder}{path}") for name, value in values.items()}
        folders = (*self.programs, self.primary.server.programs, os.defpath)
        system = {"PATH": os.pathsep.join(map(str, folders)), "HOME": str(self.folder), "PGCLIENTENCODING": "UTF8"}
        return Pod(self.folder, {**system, "PGHOSTADDR": "127.0.0.1", **values})

    def _mount_config_maps(self, excerpt: Mapping[str, Any]) -> Iterator[str]:
        """Write the files of the volumes below `folder`, and yield each `mountPath`."""
        volumes = {volume["name"]: volume["configMap"] for volume in excerpt.get("volumes", ())}
        for mount in excerpt.get("volumeMounts", ()):
            source = volumes[mount["name"]]
            data = self.world.get(CONFIG_MAPS, source["name"]).raw["data"]
            target = Path(f"{self.folder}{mount['mountPath']}")
            target.mkdir(parents=True, exist_ok=True)
            for item in source["items"]:
                (target / item["path"]).write_text(data[item["key"]])
            yield mount["mountPath"]
