"""A PostgresRole on a real server that the real reconciler manages."""

from __future__ import annotations

import secrets
from dataclasses import dataclass, field
from typing import Any

import psycopg

from freehold.kube.objects import Object
from freehold.postgres.api.common import ROLES
from tests.harness.fakes.cnpg.instance import credentials
from tests.harness.fakes.cnpg.real_server import RealPrimary
from tests.harness.fakes.cnpg.world import CLUSTER, NAMESPACE, PostgresWorld


@dataclass
class Person:
    """A PostgresRole whose resource and role have the same name."""

    primary: RealPrimary
    world: PostgresWorld
    namespace: str = "analytics"
    name: str = field(default_factory=lambda: f"p{secrets.token_hex(4)}")

    def declare(self, **spec: Any) -> None:
        """Create the resource, or merge fields into its spec."""
        reference = {"name": CLUSTER, "namespace": NAMESPACE}
        self.world.apply(ROLES, self.name, self.namespace, **{"clusterRef": reference, "name": self.name, **spec})

    async def apply(self, **spec: Any) -> None:
        self.declare(**spec)
        await self.world.run(3)

    def annotate(self, key: str, value: str) -> None:
        self.world.edit(ROLES, self.name, self.namespace, metadata={"annotations": {key: value}})

    @property
    def resource(self) -> Object | None:
        return self.world.find(ROLES, self.name, self.namespace)

    def condition(self, type_: str = "Ready") -> str:
        return self.world.condition(type_, ROLES, self.name, self.namespace)

    @property
    def secret(self) -> dict[str, str]:
        return credentials(self.world.api, self.namespace, {"name": f"{self.name}-login"})

    def log_in(self, database: str) -> psycopg.Connection:
        return self.primary.connect(self.name, database, self.secret["password"])

    def level(self, database: str) -> str | None:
        return attempt_level(self.primary, self.secret, database)


def attempt_level(primary: RealPrimary, secret: dict[str, str], database: str) -> str | None:
    """Log in with a Secret, and return the highest level that works on the table `items`. None if the login fails."""
    attempts = {
        "Owner": "ALTER TABLE items ADD tried int",
        "Write": "DELETE FROM items",
        "Read": "SELECT id FROM items",
    }
    try:
        session = primary.connect(secret["username"], database, secret["password"])
    except (KeyError, psycopg.OperationalError):
        return None
    with session:
        for level, statement in attempts.items():
            try:
                with session.transaction(force_rollback=True):
                    session.execute(statement.encode())
            except psycopg.errors.InsufficientPrivilege:
                continue
            return level
    return "Connect"
