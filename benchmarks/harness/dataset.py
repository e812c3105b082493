"""Fast seeding of many resources that are in sync.

Freehold creates one template resource per kind from the kind's sample. All others are renamed copies: the template's
CREATE is replayed, and its resource and claim are written directly to etcd, including managed fields.
`require_no_writes` verifies that a controller accepts the copies as its own.
"""

from __future__ import annotations

import asyncio
import math
import uuid
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import cache, partial
from typing import Any

import orjson
import yaml

from benchmarks.harness.admission_environment import LAST_APPLIED
from benchmarks.harness.installation import ROLE, Installation, metric_sum, poll_until
from freehold.api.annotations import HOLDER_LABEL
from freehold.claims.model import CLAIM, ClaimSpec
from freehold.kube.client import KubeClient
from freehold.kube.transport import build_url
from freehold.snowflake.kinds.databases.schema import SCHEMA
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.property import Target
from freehold_devstack.base import progress
from tests.harness.paths import SAMPLES
from tests.harness.permissions import ACCESS_FOR_ALL
from tests.harness.processes.controllers import ControllerProcess
from tests.harness.processes.etcd import EtcdClient, resource_key

SEEDED_KINDS = tuple(KINDS[name] for name in ("Table", "View", "Sequence", "FileFormat", "Tag"))
"""Kinds that are seeded, in equal parts. All belong to the schema controller, so one process has the whole load."""

RESOURCES_PER_SCHEMA = 500
NAMESPACE = "bench"
DATABASE = "sales"
TEMPLATE_PREFIX = "original"
"""Name prefix of the template resources; the kind follows."""
TEMPLATE_SCHEMA = "homeschema"
"""Schema that contains the templates. It is also the template for schemas."""


@dataclass(frozen=True, slots=True)
class DatasetItem:
    """A resource of the dataset. Names are Kubernetes names; the names in Snowflake are in upper case.

    Attributes:
        kind: One of SEEDED_KINDS, or Schema.
        schema: The containing schema. For a Schema, its own name.
    """

    kind: Kind
    name: str
    schema: str = TEMPLATE_SCHEMA

    @property
    def target(self) -> Target:
        parts = (DATABASE, self.schema, self.name)[: self.kind.scope.value]
        return self.kind.target(tuple(map(str.upper, parts)))

    def manifest(self, namespace: str = NAMESPACE) -> dict[str, Any]:
        """Return the kind's sample with this name, as `kubectl apply` would send it."""
        sample = _load_sample(self.kind.name)
        parents = {"databaseRef": DATABASE, "schemaRef": self.schema}
        spec = sample["spec"] | {"name": self.name.upper()}
        spec |= {field: {"name": name, "namespace": NAMESPACE} for field, name in parents.items() if field in spec}
        body = sample | {"metadata": {"name": self.name, "namespace": namespace}, "spec": spec}
        body["metadata"]["annotations"] = {LAST_APPLIED: orjson.dumps(body).decode()}
        return body


@cache
def _load_sample(kind: str) -> dict[str, Any]:
    return dict(yaml.safe_load((SAMPLES / f"{kind.lower()}.yaml").read_text()))


@dataclass(frozen=True, slots=True)
class ResourceTemplate:
    """A resource that Freehold has reconciled, from which copies are derived.

    Attributes:
        create: The CREATE statement that Freehold sent.
        resource: JSON of the resource in etcd.
        claim: JSON of its claim in etcd.
    """

    item: DatasetItem
    create: str
    resource: str
    claim: str

    def substitute_names(self, text: str, item: DatasetItem) -> str:
        """Replace the template's name and schema in `text` with those of `item`."""
        for old, new in ((self.item.name, item.name), (TEMPLATE_SCHEMA, item.schema)):
            text = text.replace(old, new).replace(old.upper(), new.upper())
        return text

    def etcd_entries(self, item: DatasetItem, created_on: datetime) -> Iterator[tuple[str, str]]:
        """Yield the etcd keys and values of a copy and its claim."""
        resource, claim = (orjson.loads(self.substitute_names(each, item)) for each in (self.resource, self.claim))
        resource["metadata"]["uid"] = claim["spec"]["holder"]["uid"] = str(uuid.uuid4())
        resource["status"]["showOutput"]["created_on"] = str(created_on)
        claim["spec"]["ownership"]["createdOn"] = created_on.isoformat()
        spec = ClaimSpec.model_validate(claim["spec"])
        name = spec.identity.identity.hash
        claim["metadata"] |= {"name": name, "uid": str(uuid.uuid4())}
        claim["metadata"]["labels"][HOLDER_LABEL] = spec.holder.label
        yield resource_key(item.kind.resource.path, NAMESPACE, item.name), orjson.dumps(resource).decode()
        yield resource_key(CLAIM.path, name), orjson.dumps(claim).decode()


class Dataset:
    """A tenant's database and its resources. No schema controller is running after setup.

    Attributes:
        templates: Template resources by kind.
        schemas: Names of the schemas.
        size: Number of the schema controller's resources that are in sync, including schemas and templates.
        stored_bytes: Size of the copies and their claims in etcd.
    """

    def __init__(self, installation: Installation) -> None:
        self._control_plane, self._emulator = installation.control_plane, installation.emulator
        self._etcd = EtcdClient(self._control_plane)
        replica = installation.start_replica()
        self.tenant = installation.create_tenant(NAMESPACE)
        # The latency benchmark creates objects in it from another namespace.
        self.tenant.apply("Database", DATABASE, spec={"name": DATABASE.upper(), "access": ACCESS_FOR_ALL})
        items = [
            DatasetItem(SCHEMA, TEMPLATE_SCHEMA),
            *(DatasetItem(kind, f"{TEMPLATE_PREFIX}{kind.name.lower()}") for kind in SEEDED_KINDS),
        ]
        self.create(items)
        poll_until(lambda: replica.unready_reason() is None, "the schema controller")
        self.templates = {item.kind.name: self._read_template(item) for item in items}
        replica.stop()
        self.schemas = [TEMPLATE_SCHEMA]
        self.size = len(items)
        self.stored_bytes = 0

    def seed(self, resources: int, schemas: int | None = None) -> None:
        """Add resources that are in sync, in new schemas (by default one per 500 resources). Call only once."""
        self.schemas = [f"s{number}" for number in range(schemas or math.ceil(resources / RESOURCES_PER_SCHEMA))]
        with progress.task(f"{resources:,} resources in {len(self.schemas)} schemas"):
            self._store_copies([DatasetItem(SCHEMA, name, name) for name in self.schemas])
            self._store_copies(self.items("synced", resources))

    def items(self, prefix: str, count: int, kinds: Sequence[Kind] = SEEDED_KINDS) -> list[DatasetItem]:
        """Return items that are spread evenly over kinds and schemas."""
        return [
            DatasetItem(kinds[n % len(kinds)], f"{prefix}{n}", self.schemas[n // len(kinds) % len(self.schemas)])
            for n in range(count)
        ]

    def create(self, items: Iterable[DatasetItem]) -> None:
        """Create new resources without waiting for the controllers."""
        asyncio.run(self.create_async(items))

    async def create_async(self, items: Iterable[DatasetItem], namespace: str = NAMESPACE) -> None:
        """Create new resources sequentially, as kubectl does."""
        async with KubeClient.from_kubeconfig(self._control_plane.kubeconfig) as kube:
            for item in items:
                await kube.create(item.kind.resource.path, item.manifest(namespace), namespace)

    def remove_from_etcd(self, prefix: str) -> None:
        """Delete resources from etcd by name prefix. Their objects remain in Snowflake."""
        for kind in SEEDED_KINDS:
            self._etcd.delete(resource_key(kind.resource.path, NAMESPACE, prefix))

    def _read_template(self, item: DatasetItem) -> ResourceTemplate:
        self.tenant.wait_ready(item.kind.name, item.name)
        (create,) = self._emulator.statements(f'^CREATE {item.kind.object_type} \\S*"{item.name}"')
        claims = self._control_plane.api.get(build_url(CLAIM.path, None)) or {}
        (claim,) = (each["metadata"]["name"] for each in claims["items"] if each["spec"]["holder"]["name"] == item.name)
        keys = resource_key(item.kind.resource.path, NAMESPACE, item.name), resource_key(CLAIM.path, claim)
        return ResourceTemplate(item, create.text, *map(self._etcd.get, keys))

    def _store_copies(self, items: Sequence[DatasetItem]) -> None:
        for item in items:
            template = self.templates[item.kind.name]
            self._emulator.sql(template.substitute_names(template.create, item), ROLE)
        scopes = {item.kind.list_query(item.target).query.text for item in items}
        created_on = {
            row["name"].lower(): row["created_on"] for scope in scopes for row in self._emulator.sql(scope, ROLE)
        }
        values: dict[str, str] = {}
        for item in items:
            values |= self.templates[item.kind.name].etcd_entries(
                item, datetime.fromtimestamp(created_on[item.name] / 1000, UTC)
            )
        self._etcd.put(values)
        self.size += len(items)
        self.stored_bytes += sum(map(len, values.values()))
        # resourceVersion=0 reads from the API server's watch cache, which must catch up first.
        last = [
            f"{build_url(each.kind.resource.path, NAMESPACE, each.name)}?resourceVersion=0"
            for each in items[-len(SEEDED_KINDS) :]
        ]
        poll_until(lambda: all(map(self._control_plane.api.get, last)), "the API server to catch up")


def require_no_writes(controller: ControllerProcess) -> None:
    """Check that a controller has written neither to the seeded resources nor to their claims.

    Raises:
        RuntimeError: The copies were not in sync, so the measurement is invalid.
    """
    for path in (CLAIM.path, *(kind.resource.path for kind in SEEDED_KINDS)):
        sent = partial(metric_sum, controller.metrics, "freehold_kubernetes_requests_total", resource=path.plural)
        if any(sent(method=method) for method in ("POST", "PUT", "PATCH")):
            raise RuntimeError(f"the seeded {path.plural} were not in sync:\n{controller.log.read_text()[-2000:]}")
