"""Many resources that are in sync, in seconds.

Freehold itself creates one original of each kind, from the kind's sample. The others are copies under other names: the
original's CREATE is sent again, and its resource and claim are put into etcd with all that they have there, managed
fields included. `require_untouched` proves that a controller has taken them for its own work.
"""

from __future__ import annotations

import asyncio
import math
import uuid
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import cache, partial
from pathlib import Path
from typing import Any

import orjson
import yaml

from benchmarks.harness.installation import ROLE, Installation, total, wait
from benchmarks.harness.place import LAST_APPLIED
from freehold.claims import CLAIM, HOLDER_LABEL, ClaimSpec
from freehold.kinds.kind import Kind
from freehold.kinds.property import Target
from freehold.kinds.registry import KINDS
from freehold.kinds.schema.schema import SCHEMA
from freehold.kube.client import KubeClient
from freehold.kube.transport import build_url
from freehold_devstack import progress
from tests.harness.controllers import Controller
from tests.harness.etcd import Etcd, key

MIX = tuple(KINDS[name] for name in ("Table", "View", "Sequence", "FileFormat", "Tag"))
"""In equal parts. All are the schema controller's, so that one process bears them all."""

PER_SCHEMA = 500
NAMESPACE = "bench"
DATABASE = "sales"
ORIGINAL = "original"
"""Name of the originals, before their kind."""
HOME = "homeschema"
"""The schema of the originals, and itself the original of schemas."""

_SAMPLES = Path(__file__).parents[2] / "docs/samples"


@dataclass(frozen=True, slots=True)
class Item:
    """A resource. Names are those in Kubernetes; in Snowflake they are in upper case.

    Attributes:
        kind: of the mix, or Schema.
        name: its own.
        schema: the one that it is in, or that it is.
    """

    kind: Kind
    name: str
    schema: str = HOME

    @property
    def target(self) -> Target:
        parts = (DATABASE, self.schema, self.name)[: self.kind.level.value]
        return self.kind.target(tuple(map(str.upper, parts)))

    def manifest(self, namespace: str = NAMESPACE) -> dict[str, Any]:
        """The kind's sample under this name, as `kubectl apply` sends it."""
        sample = _sample(self.kind.name)
        parents = {"databaseRef": DATABASE, "schemaRef": self.schema}
        spec = sample["spec"] | {"name": self.name.upper()}
        spec |= {field: {"name": name, "namespace": NAMESPACE} for field, name in parents.items() if field in spec}
        body = sample | {"metadata": {"name": self.name, "namespace": namespace}, "spec": spec}
        body["metadata"]["annotations"] = {LAST_APPLIED: orjson.dumps(body).decode()}
        return body


@cache
def _sample(kind: str) -> dict[str, Any]:
    return dict(yaml.safe_load((_SAMPLES / f"{kind.lower()}.yaml").read_text()))


@dataclass(frozen=True, slots=True)
class Original:
    """What Freehold has made of a resource.

    Attributes:
        item: the resource.
        create: the statement.
        resource: its JSON in etcd; `claim` likewise.
    """

    item: Item
    create: str
    resource: str
    claim: str

    def renamed(self, text: str, item: Item) -> str:
        """A text with another's names."""
        for old, new in ((self.item.name, item.name), (HOME, item.schema)):
            text = text.replace(old, new).replace(old.upper(), new.upper())
        return text

    def copy(self, item: Item, created_on: datetime) -> Iterator[tuple[str, str]]:
        """Keys and values in etcd of another resource and its claim."""
        resource, claim = (orjson.loads(self.renamed(each, item)) for each in (self.resource, self.claim))
        resource["metadata"]["uid"] = claim["spec"]["holder"]["uid"] = str(uuid.uuid4())
        resource["status"]["showOutput"]["created_on"] = str(created_on)
        claim["spec"]["evidence"]["createdOn"] = created_on.isoformat()
        spec = ClaimSpec.model_validate(claim["spec"])
        name = spec.identity.identity.hash
        claim["metadata"] |= {"name": name, "uid": str(uuid.uuid4())}
        claim["metadata"]["labels"][HOLDER_LABEL] = spec.holder.label
        yield key(item.kind.resource.path, NAMESPACE, item.name), orjson.dumps(resource).decode()
        yield key(CLAIM.path, name), orjson.dumps(claim).decode()


class Estate:
    """A tenant's database. No schema controller runs once it is set up.

    Attributes:
        tenant: its namespace.
        originals: by kind.
        schemas: their names.
        size: resources of the schema domain that are in sync, schemas and originals included.
        stored_bytes: of the copies and their claims in etcd.
    """

    def __init__(self, installation: Installation) -> None:
        self._control_plane, self._endpoint = installation.control_plane, installation.endpoint
        self._etcd = Etcd(self._control_plane)
        member = installation.member()
        self.tenant = installation.tenant(NAMESPACE)
        self.tenant.apply("Database", DATABASE, spec={"name": DATABASE.upper()})
        items = [Item(SCHEMA, HOME), *(Item(kind, f"{ORIGINAL}{kind.name.lower()}") for kind in MIX)]
        self.declare(items)
        wait(lambda: member.why_not() is None, "the schema controller")
        self.originals = {item.kind.name: self._original(item) for item in items}
        member.stop()
        self.schemas = [HOME]
        self.size = len(items)
        self.stored_bytes = 0

    def seed(self, resources: int, schemas: int | None = None) -> None:
        """Add resources of the mix that are in sync, in new schemas: by default one for every 500. Once only."""
        self.schemas = [f"s{number}" for number in range(schemas or math.ceil(resources / PER_SCHEMA))]
        with progress.task(f"{resources:,} resources in {len(self.schemas)} schemas"):
            self._copy([Item(SCHEMA, name, name) for name in self.schemas])
            self._copy(self.items("synced", resources))

    def items(self, prefix: str, count: int, kinds: Sequence[Kind] = MIX) -> list[Item]:
        """Resources that are spread evenly over kinds and schemas."""
        return [
            Item(kinds[n % len(kinds)], f"{prefix}{n}", self.schemas[n // len(kinds) % len(self.schemas)])
            for n in range(count)
        ]

    def declare(self, items: Iterable[Item]) -> None:
        """Apply new resources, and leave the rest to the controllers."""
        asyncio.run(self.declaring(items))

    async def declaring(self, items: Iterable[Item], namespace: str = NAMESPACE) -> None:
        """The same in a running loop: one after the other, as kubectl does it."""
        async with KubeClient.from_kubeconfig(self._control_plane.kubeconfig) as kube:
            for item in items:
                await kube.create(item.kind.resource.path, item.manifest(namespace), namespace)

    def forget(self, prefix: str) -> None:
        """Remove the resources whose names begin so; their objects stay."""
        for kind in MIX:
            self._etcd.delete(key(kind.resource.path, NAMESPACE, prefix))

    def _original(self, item: Item) -> Original:
        self.tenant.ready(item.kind.name, item.name)
        (create,) = self._endpoint.statements(f'^CREATE {item.kind.object_type} \\S*"{item.name}"')
        claims = self._control_plane.api.get(build_url(CLAIM.path, None)) or {}
        (claim,) = (each["metadata"]["name"] for each in claims["items"] if each["spec"]["holder"]["name"] == item.name)
        stored = key(item.kind.resource.path, NAMESPACE, item.name), key(CLAIM.path, claim)
        return Original(item, create.text, *map(self._etcd.get, stored))

    def _copy(self, items: Sequence[Item]) -> None:
        for item in items:
            original = self.originals[item.kind.name]
            self._endpoint.sql(original.renamed(original.create, item), ROLE)
        scopes = {item.kind.build_show_all(item.target).text for item in items}
        born = {row["name"].lower(): row["created_on"] for scope in scopes for row in self._endpoint.sql(scope, ROLE)}
        values: dict[str, str] = {}
        for item in items:
            values |= self.originals[item.kind.name].copy(item, datetime.fromtimestamp(born[item.name] / 1000, UTC))
        self._etcd.put(values)
        self.size += len(items)
        self.stored_bytes += sum(map(len, values.values()))
        # Version 0 is answered from the API server's cache, which has yet to read all this.
        last = [
            f"{build_url(each.kind.resource.path, NAMESPACE, each.name)}?resourceVersion=0"
            for each in items[-len(MIX) :]
        ]
        wait(lambda: all(map(self._control_plane.api.get, last)), "the API server to catch up")


def require_untouched(controller: Controller) -> None:
    """Check that a controller has found nothing to tell or mend in the copies.

    Raises:
        RuntimeError: it has, so the figures would be of something else.
    """
    for path in (CLAIM.path, *(kind.resource.path for kind in MIX)):
        sent = partial(total, controller.metrics, "freehold_kubernetes_requests_total", resource=path.plural)
        if any(sent(method=method) for method in ("POST", "PUT", "PATCH")):
            raise RuntimeError(f"the seeded {path.plural} were not in sync:\n{controller.log.read_text()[-2000:]}")
