"""Environment of a shard: one API server, one Snowflake account and several parallel lanes."""

from __future__ import annotations

import asyncio
import ssl
import tempfile
from collections.abc import Mapping, Sequence
from contextlib import AsyncExitStack
from pathlib import Path
from typing import Any, Self

from freehold.kinds.account.providerconfig import PROVIDER_CONFIG
from freehold.kinds.kind import Kind
from freehold.kinds.registry import KINDS
from freehold.kinds.resource import ResourceType
from freehold.kube.client import KubeClient
from freehold.kube.objects import NAMESPACES, ROLE_BINDINGS, Object
from freehold.kube.reflector import Reflector
from freehold.role_script import AbsenceProof, required_grants
from freehold_devstack.controlplane import ControlPlane
from freehold_devstack.ports import free_ports
from tests.chaos.account import BLIND_ROLE, BLIND_USER, STRANGER, USER
from tests.chaos.gate import Gate, Upstream
from tests.chaos.lane import PROVIDERS, Lane
from tests.chaos.process import Process
from tests.chaos.samples import OTHERS, PLATFORM, made, referred_kinds, sample
from tests.chaos.specimens import FURNITURE, SECRET
from tests.chaos.waiting import eventually
from tests.harness.chart import NAMESPACE, install_without_pods
from tests.harness.endpoint import Endpoint
from tests.integration.controllers.conftest import PASSWORD, SEED
from tests.integration.controllers.tenant import Tenant

_DOMAINS = frozenset(kind.domain.value for kind in KINDS.values())
_ROLES = ResourceType("rbac.authorization.k8s.io", "v1", "roles", "Role")
_LEASES = "freehold-leases"
_FURNISHED_SECONDS = 180.0


class World:
    """Async context manager that starts and stops all servers and lanes.

    Attributes:
        reflectors: Resource caches, by kind.
    """

    endpoint: Endpoint
    kube: KubeClient
    lanes: list[Lane]
    reflectors: Mapping[str, Reflector]

    def __init__(self, lanes: int, kinds: Sequence[Kind]) -> None:
        """Configure an environment with `lanes` concurrent rounds for the given kinds."""
        self._count = lanes
        self._kinds = kinds
        self._referred = referred_kinds(kind for kind in kinds if kind.slots is None)
        self._open = AsyncExitStack()
        self._control_plane: ControlPlane
        self._folder: Path
        self._kubeconfigs: Mapping[str, Path]

    async def __aenter__(self) -> Self:
        async with self._open:
            await self._begin()
            # Keep everything open only if the whole startup succeeded.
            self._open = self._open.pop_all()
        return self

    async def __aexit__(self, *_: object) -> None:
        await self._open.aclose()

    async def _begin(self) -> None:
        self._folder = Path(self._open.enter_context(tempfile.TemporaryDirectory(prefix="chaos-")))
        self._control_plane = plane = self._open.enter_context(ControlPlane())
        install_without_pods(plane)
        self._kubeconfigs = {each: plane.kubeconfig_for(NAMESPACE, f"freehold-{each}") for each in _DOMAINS}
        self.endpoint = Endpoint(self._folder, SEED)
        self._open.callback(self.endpoint.stop)
        self.kube = await self._open.enter_async_context(KubeClient.from_kubeconfig(plane.kubeconfig))
        await self._namespace(PLATFORM)
        Tenant(plane, self.endpoint, PLATFORM).provide(USER, PASSWORD, allowedNamespaces=["*"])
        self.lanes = [await self._lane(f"lane-{number}") for number in range(self._count)]
        await self._furnish()
        self.reflectors = {kind.name: Reflector(self.kube, kind.resource.path) for kind in self._kinds}
        for reflector in self.reflectors.values():
            self._open.callback(asyncio.create_task(reflector.run()).cancel)

    async def _lane(self, name: str) -> Lane:
        kube_port, snowflake_port = free_ports(2)
        endpoint, server = self.endpoint, self._control_plane.server
        kube = Upstream(server, ssl.create_default_context(cafile=self._control_plane.ca))
        snowflake = Upstream(f"https://{endpoint.host}:{endpoint.port}", ssl.create_default_context(cadata=endpoint.ca))
        certificate = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
        certificate.load_cert_chain(self._folder / "tls/server.crt", self._folder / "tls/server.key")
        gate = await Gate(kube, snowflake).listen(kube_port, snowflake_port, certificate)
        self._open.push_async_callback(gate.close)
        kubeconfigs = {domain: self._folder / f"{name}.{domain}.kubeconfig" for domain in _DOMAINS}
        for domain, path in kubeconfigs.items():
            path.write_text(self._kubeconfigs[domain].read_text().replace(server, f"http://127.0.0.1:{kube_port}"))
        await self._installation(name)
        provider = await self.kube.get(PROVIDER_CONFIG.path, "default", PLATFORM)
        lane = Lane(name, gate, self.kube, self._folder / f"{name}.log", kubeconfigs, snowflake_port)
        self._open.callback(lane.kill)
        for user in (USER, BLIND_USER):
            spec = {**provider.spec, "port": snowflake_port, "user": user, "warehouse": "READING"}
            for number in range(PROVIDERS):
                await self._make(PROVIDER_CONFIG.path, lane.provider(number, blind=user != USER), PLATFORM, spec=spec)
        return lane

    async def _installation(self, name: str) -> None:
        """Set up a lane's namespace like a separate installation, with the release's permissions on Leases."""
        await self._namespace(name)
        tenant = Tenant(self._control_plane, self.endpoint, name)
        tenant.let_secrets_be_read()
        tenant.secret(SECRET, "Another horse, 2 batteries")
        for path in (_ROLES, ROLE_BINDINGS):
            found = await self.kube.get(path, _LEASES, NAMESPACE)
            kept = {key: value for key, value in found.raw.items() if key in ("rules", "roleRef", "subjects")}
            await self._make(path, _LEASES, name, **kept)

    async def _furnish(self) -> None:
        """Verify the ProviderConfigs and create the referenced samples, using controllers that bypass the proxies."""
        ports = (self.endpoint.port, *(lane.gate_port for lane in self.lanes))
        hosts = ",".join(f"{self.endpoint.host}:{port}" for port in ports)
        options = (f"--namespace={NAMESPACE}", f"--watch-namespaces={PLATFORM}", f"--allowed-hosts={hosts}")
        configs = self.kube.list(PROVIDER_CONFIG.path, PLATFORM)
        awaited = [(PROVIDER_CONFIG.path, each.name) async for page in configs for each in page.objects]
        for kind in self._referred:
            manifest = sample(kind.name)
            await self._make(kind.resource.path, manifest["metadata"]["name"], PLATFORM, spec=manifest["spec"])
            awaited.append((kind.resource.path, manifest["metadata"]["name"]))

        async def ready() -> bool:
            return all([_is_ready(await self.kube.get(path, name, PLATFORM)) for path, name in awaited])

        log = self._folder / "furnishing.log"
        domains = {"account", *(kind.domain.value for kind in self._referred)}
        processes = [
            Process(domain, (*options, f"--health-port={port}"), self._kubeconfigs[domain], log)
            for domain, port in zip(domains, free_ports(len(domains)), strict=True)
        ]
        try:
            await eventually(ready, _FURNISHED_SECONDS, "the samples to be ready", every=0.5)
        finally:
            for process in processes:
                process.kill()
        others = (f"CREATE DATABASE {OTHERS}", f"CREATE SCHEMA {OTHERS}.{OTHERS}")
        for statement in (*_blind_grants(self._kinds, self._referred), *others, *FURNITURE):
            self.endpoint.sql(statement, role=STRANGER)

    async def _namespace(self, name: str) -> None:
        await self._make(NAMESPACES, name, None)

    async def _make(self, path: ResourceType, name: str, namespace: str | None, **parts: Any) -> None:
        metadata = {"name": name, **({"namespace": namespace} if namespace else {})}
        head = {"apiVersion": path.api_version, "kind": path.kind, "metadata": metadata}
        await self.kube.create(path, {**head, **parts}, namespace)


def _blind_grants(kinds: Sequence[Kind], referred: Sequence[Kind]) -> list[str]:
    """Return the grants that let the limited role create objects like the samples inside the referenced ones."""
    # Bindings are tested on objects that the role owns. Privileges to bind any object would make more objects visible.
    makers = [KINDS["AccountRole"], KINDS["User"], *(kind for kind in kinds if kind.slots is None)]
    on_account = [each.statement.text for each in required_grants(makers, BLIND_ROLE, AbsenceProof.NONE)]
    return [*on_account, *(f"GRANT ALL ON {made(each)} TO ROLE {BLIND_ROLE}" for each in referred)]


def _is_ready(found: Object) -> bool:
    told = found.status.get("conditions") or ()
    return any(each["type"] == "Ready" and each["status"] == "True" for each in told)
