"""An application in a scenario: its PostgresDatabase and the objects created for it."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from freehold.claims.model import CLAIM
from freehold.kube.objects import CONFIG_MAPS, SECRETS, Object
from freehold.postgres.api.children import CNPG_CLUSTERS, CNPG_DATABASES
from freehold.postgres.api.common import DATABASES
from tests.harness.fakes.cnpg.instance import credentials
from tests.harness.fakes.cnpg.world import CLUSTER, NAMESPACE, PostgresWorld

SETTLE_SECONDS = 5
"""Seconds that are enough for a change, but too few for any timer to fire."""


@dataclass
class Application:
    """A PostgresDatabase resource. The default database name is `kv`."""

    world: PostgresWorld
    name: str = "app"
    namespace: str = NAMESPACE
    cluster: str = CLUSTER

    def declare(self, *names: str, **fields: Any) -> None:
        """Apply the resource with the given databases, each with the same fields. None omits a field."""
        fields = {key: value for key, value in {"deletionPolicy": "Delete", **fields}.items() if value is not None}
        entries = [{"name": each, **fields} for each in names or ("kv",)]
        reference = {"name": self.cluster, "namespace": NAMESPACE}
        self.world.apply(DATABASES, self.name, self.namespace, clusterRef=reference, databases=entries)

    async def provision(self, *names: str, **fields: Any) -> None:
        """Apply the resource and assert that it is ready within `SETTLE_SECONDS`."""
        self.declare(*names, **fields)
        await self.world.run(SETTLE_SECONDS)
        assert self.ready, self.condition()

    def annotate(self, key: str, value: str) -> None:
        self.world.edit(DATABASES, self.name, self.namespace, metadata={"annotations": {key: value}})

    def delete(self) -> None:
        self.world.delete(DATABASES, self.name, self.namespace)

    async def delete_and_wait(self) -> None:
        """Delete the resource and assert that it is gone within `SETTLE_SECONDS`."""
        self.delete()
        await self.world.run(SETTLE_SECONDS)
        assert self.resource is None, self.condition()

    def condition(self, type_: str = "Ready") -> str:
        return self.world.condition(type_, DATABASES, self.name, self.namespace)

    @property
    def ready(self) -> bool:
        return self.condition().startswith("True")

    @property
    def resource(self) -> Object | None:
        return self.world.find(DATABASES, self.name, self.namespace)

    def secret(self, part: str = "rw", database: str = "kv") -> dict[str, str]:
        return credentials(self.world.api, self.namespace, {"name": f"{self.name}-{database}-{part}"})

    def has_config_map(self, database: str = "kv") -> bool:
        return self.world.find(CONFIG_MAPS, f"{self.name}-{database}-config", self.namespace) is not None

    def can_log_in(self, part: str = "rw", database: str = "kv") -> bool:
        """Return whether the Secret in the application's namespace can log in to the database."""
        secret, instance = self.secret(part, database), self.world.instance(self.cluster)
        if not secret or database not in instance.databases:
            return False
        role = secret["username"]
        return instance.admits(role, secret["password"]) and instance.databases[database].admits(role)

    def footprint(self) -> list[str]:
        """List everything related to `kv` in Kubernetes and PostgreSQL."""
        api, instance = self.world.api, self.world.instance(self.cluster)
        managed_roles = self.world.get(CNPG_CLUSTERS, self.cluster).spec.get("managed", {}).get("roles", ())
        entries = (
            *(str(each.key) for path in (SECRETS, CONFIG_MAPS, CNPG_DATABASES) for each in api.all(path)),
            *(_format_claim(each) for each in api.all(CLAIM.path)),
            *(f"item {each['name']} {each['ensure']}" for each in managed_roles),
            *(f"role {each}" for each in instance.roles),
            *(f"database {name} {each.owner} {sorted(each.grants)}" for name, each in instance.databases.items()),
        )
        return sorted(each for each in entries if "kv" in each)


def _format_claim(claim: Object) -> str:
    spec = claim.spec
    record = spec.get("postgres", {})
    origin = record.get("proof", {}).get("origin")
    return f"claim {spec['identity']['fqn']} {spec['holder']['name']} {sorted([*spec, *record])} {origin}"
