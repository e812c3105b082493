"""Tenants of a real server that the real reconciler manages, and the fixtures that provide them."""

from __future__ import annotations

import secrets
from collections.abc import AsyncIterator, Iterator
from dataclasses import dataclass
from typing import Any, get_args

import psycopg
import pytest

from freehold.api.annotations import CONFIRM, ROTATE_ANNOTATION
from freehold.postgres.api.roles import RoleOption
from tests.harness.fakes.cnpg.real_server import RealPrimary, run_primary
from tests.harness.fakes.cnpg.world import NAMESPACE, PostgresWorld
from tests.harness.processes.postgres import NEWEST, OLDEST
from tests.unit.controllers.postgres.scenarios.application import SETTLE_SECONDS, Application

DENIED = "42501"
RETRY_SECONDS = 15
"""Enough for one retry. A change of memberships alone is not reported in the status of the Cluster."""


@pytest.fixture(
    scope="module", params=[pytest.param(OLDEST, marks=pytest.mark.exhaustive), NEWEST], ids="postgres{}".format
)
def major(request: pytest.FixtureRequest) -> int:
    """The oldest and the newest supported major version. These tests are too costly to run both in the merge gate."""
    return int(request.param)


@pytest.fixture(scope="module")
def primary(major: int) -> Iterator[RealPrimary]:
    with run_primary(major) as started:
        yield started


@pytest.fixture
async def world(primary: RealPrimary) -> AsyncIterator[PostgresWorld]:
    async with primary.reuse_maintenance_session():
        yield await primary.start_world(allowedNamespaces=["*"], allowedRoleOptions=[*get_args(RoleOption)])


@dataclass
class Tenant:
    """A PostgresDatabase with one database. By default it is alone in a namespace with the name of the database."""

    primary: RealPrimary
    app: Application
    name: str

    @classmethod
    def of(cls, primary: RealPrimary, world: PostgresWorld, namespace: str | None = None) -> Tenant:
        name = f"t{secrets.token_hex(4)}"
        return cls(
            primary, Application(world, name, namespace) if namespace else Application(world, namespace=name), name
        )

    async def provision(self, **fields: Any) -> Tenant:
        await self.app.provision(self.name, **fields)
        return self

    async def start_copy(self, template: str, **fields: Any) -> None:
        """Declare a copy, and stop when CloudNativePG has created it and before the controller sees it."""
        self.app.declare(self.name, template=template, **fields)
        await self.app.world.run(1)
        self.app.world.cnpg.tick()
        assert self.name in self.primary.databases()

    async def delete(self) -> None:
        self.app.delete()
        await self.app.world.run(RETRY_SECONDS)
        assert self.app.resource is None, self.app.condition()

    async def resync(self) -> None:
        self.app.world.start()
        await self.app.world.run(SETTLE_SECONDS)

    def run(self, *statements: str, role: str = "admin") -> list[tuple[Any, ...]]:
        return self.primary.run(*statements, role=f"{self.name}_{role}", database=self.name)

    def log_in(self, role: str = "rw") -> psycopg.Connection:
        secret = self.app.secret(role, self.name)
        return self.primary.connect(secret["username"], self.name, secret["password"])

    def can_log_in(self, role: str = "rw") -> bool:
        try:
            self.log_in(role).close()
        except psycopg.OperationalError:
            return False
        return True

    async def confirm(self) -> None:
        """Annotate the resource with the only token that it offers."""
        assert self.app.resource is not None
        (token,) = self.app.resource.status["offeredTokens"]
        self.app.annotate(CONFIRM, token)
        await self.app.world.run(RETRY_SECONDS)

    async def rotate(self) -> None:
        self.app.annotate(ROTATE_ANNOTATION, secrets.token_hex(4))
        await self.app.world.run(RETRY_SECONDS)

    def databases(self, role: str = "admin") -> list[str]:
        """Return the databases in which the role can open a session."""
        return [each for each in self.primary.databases() if can_connect(self.primary, f"{self.name}_{role}", each)]


@pytest.fixture
async def tenant(primary: RealPrimary, world: PostgresWorld) -> Tenant:
    return await Tenant.of(primary, world).provision(schemas=["audit"], readOnlyRole=True)


@pytest.fixture
async def source(primary: RealPrimary, world: PostgresWorld) -> Tenant:
    """A database of the cluster's owner, which tenants may copy once it is a template."""
    return await Tenant.of(primary, world, NAMESPACE).provision(schemas=["audit"], readOnlyRole=True)


@pytest.fixture
def neighbor(primary: RealPrimary, world: PostgresWorld) -> Tenant:
    return Tenant.of(primary, world)


def can_connect(primary: RealPrimary, role: str, database: str) -> bool:
    try:
        primary.connect(role, database).close()
    except psycopg.OperationalError:
        return False
    return True


def is_terminated(session: psycopg.Connection) -> bool:
    try:
        session.execute("SELECT 1")
    except psycopg.OperationalError:
        return True
    return False


def notice_reasons(app: Application) -> list[str]:
    """Return the reasons in `status.notices`, and assert that the condition agrees."""
    assert app.resource is not None
    reasons = [notice["reason"] for notice in app.resource.status.get("notices", ())]
    conditions = app.resource.status["conditions"]
    assert [condition["reason"] for condition in conditions if condition["type"] == "Notice"] == reasons[:1]
    return reasons
