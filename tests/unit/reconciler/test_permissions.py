"""Tests that the reconciler enforces allowlists itself, because admission may be disabled."""

from __future__ import annotations

from typing import Any

import pytest

from freehold.kinds.account.providerconfig import PROVIDER_CONFIG
from tests.unit.reconciler.world import Fuse, World


@pytest.mark.parametrize(
    ("allowed_roles", "spec", "reason"),
    [
        (["*"], {"useRole": "ACCOUNTADMIN"}, "PrivilegedRoleNotAllowed"),
        ([], {"useRole": "SYSADMIN"}, "RoleNotAllowed"),
    ],
)
async def test_disallowed_role_creates_no_claim_and_sends_nothing(
    allowed_roles: list[str], spec: dict[str, Any], reason: str
) -> None:
    world = World(Fuse(0, done=False), spec=spec)
    config = world.kube.objects[PROVIDER_CONFIG.path.plural, "n", "default"]
    config["spec"]["allowedRoles"] = allowed_roles
    await world.settle()
    assert world.reason == reason
    assert world.snowflake.sent == []
    assert not [place for place in world.kube.objects if place[0] == "claims"]


async def test_object_is_dropped_after_its_kind_is_disallowed() -> None:
    world = World(Fuse(0, done=False))
    await world.settle()
    world.provide(allowedKinds=["Database"])
    world.delete()
    await world.settle()
    assert world.answers("DROP") == ["ok"]
    assert not world.alive


async def turned(spec: dict[str, Any]) -> World:
    """Change the spec of a resource during its deletion. Namespace m has its own ProviderConfig."""
    world = World(Fuse(0, done=False))
    await world.settle()
    world.join()
    world.delete()
    world.edit(**spec)
    await world.settle()
    return world


ANOTHERS = {"providerRef": {"namespace": "m", "name": "default"}}


@pytest.mark.parametrize(
    ("spec", "reason"), [(ANOTHERS, "NamespaceNotAllowed"), ({"useRole": "SYSADMIN"}, "RoleNotAllowed")]
)
async def test_disallowed_provider_or_role_blocks_drop_but_not_abandon(spec: dict[str, Any], reason: str) -> None:
    world = await turned(spec)
    assert world.conditions["DeleteBlocked"]["reason"] == reason
    world.annotate(abandon_on_delete="true")
    await world.settle()
    assert not world.alive
    assert not world.answers("DROP")


async def test_object_is_dropped_through_another_allowed_provider() -> None:
    world = await turned(ANOTHERS)
    world.kube.objects[PROVIDER_CONFIG.path.plural, "m", "default"]["spec"]["allowedNamespaces"] = ["n"]
    await world.settle()
    assert world.answers("DROP") == ["ok"]
