"""Tests that exactly one of many concurrent requests for an object is admitted by three webhook replicas."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Sequence
from typing import Any

import pytest

from freehold.catalog.resolve import resolve_holder
from freehold.claims.acquire import garbage_collect
from freehold.claims.rules import GRACE_PERIOD
from freehold.claims.store import ClaimStore
from freehold.kube.errors import AlreadyExists, ApiError
from freehold.kube.objects import Object
from tests.harness.processes.webhook import DATABASE, REPLICAS, VerifiedAccount, as_json, eventually

CONCURRENT_REQUESTS = 200


def with_generate_name(body: dict[str, Any]) -> dict[str, Any]:
    """Return the manifest with `generateName` instead of `name`."""
    metadata = {key: value for key, value in body["metadata"].items() if key != "name"}
    return {**body, "metadata": {**metadata, "generateName": "generated-"}}


async def create_concurrently(
    account: VerifiedAccount, bodies: Sequence[dict[str, Any]]
) -> tuple[list[Object], list[ApiError]]:
    """Create all resources concurrently. Return the created objects and the errors."""
    results = await asyncio.gather(*(account.create(body) for body in bodies))
    return (
        [result for result in results if isinstance(result, Object)],
        [result for result in results if isinstance(result, ApiError)],
    )


@pytest.mark.parametrize(("concurrency", "rounds"), [(CONCURRENT_REQUESTS, 2), (12, 20)])
async def test_exactly_one_concurrent_create_of_database_is_admitted(
    account: VerifiedAccount, concurrency: int, rounds: int
) -> None:
    for each in range(rounds):
        await assert_one_admitted(account, f"race-{concurrency}-{each}", concurrency)


async def assert_one_admitted(account: VerifiedAccount, race: str, concurrency: int) -> None:
    database, namespaces = race.upper(), account.deployment.namespaces
    bodies = [
        account.database(namespaces[i % 2], f"{race}-{i}", database, replica=i % REPLICAS) for i in range(concurrency)
    ]
    (winner,), losers = await create_concurrently(account, bodies)
    assert len(losers) == concurrency - 1
    assert {error.status for error in losers} == {403}
    claim = await account.claim(database)
    assert claim is not None
    holder = claim.spec.holder
    assert (holder.namespace, holder.name, holder.uid) == (winner.namespace, winner.name, winner.uid)
    prefix = f'Database "{database}" in account ACME.PROD is owned by '
    named_owners = {error.message.partition(prefix)[2].partition(". ")[0] for error in losers}
    assert named_owners == {f"Database {winner.namespace}/{winner.name}", "a Database in another namespace"}


async def test_generated_names_are_admitted_once_and_denied_on_retry(account: VerifiedAccount) -> None:
    namespace = account.deployment.namespaces[0]
    bodies = [
        with_generate_name(account.database(namespace, "", "GENERATED", replica=i % REPLICAS))
        for i in range(CONCURRENT_REQUESTS // 4)
    ]
    (winner,), _ = await create_concurrently(account, bodies)
    claim = await account.claim("GENERATED")
    assert claim is not None
    assert claim.spec.holder.name == winner.name
    # A client that got no response retries and gets a different generated name.
    admitted, denied = await create_concurrently(account, bodies)
    assert admitted == []
    assert all(f"is owned by Database {namespace}/{winner.name}" in error.message for error in denied)


async def test_loser_of_resource_name_race_keeps_no_claim(account: VerifiedAccount) -> None:
    namespace = account.deployment.namespaces[0]
    for attempt in range(5):
        databases = [f"TWIN_{attempt}_{i}" for i in range(REPLICAS)]
        bodies = [account.database(namespace, f"twin-{attempt}", each, replica=i) for i, each in enumerate(databases)]
        (winner,), losers = await create_concurrently(account, bodies)
        assert all(isinstance(error, AlreadyExists) for error in losers)
        async with account.deployment.as_component("account") as kube:
            later = ClaimStore(kube, resolve_holder, now=lambda: kube.server_time + GRACE_PERIOD)
            for each in databases:
                if claim := await account.claim(each):
                    await garbage_collect(later, claim.name)
        assert [each for each in databases if await account.claim(each)] == [winner.spec["name"]]


@pytest.fixture
async def exhausted_namespace(account: VerifiedAccount) -> AsyncIterator[str]:
    """Set a quota of zero Databases in the second namespace and return the namespace."""
    namespace, resource = account.deployment.namespaces[1], f"count/{DATABASE.plural}.{DATABASE.group}"
    quota = {
        "apiVersion": "v1",
        "kind": "ResourceQuota",
        "metadata": {"name": "none", "namespace": namespace},
        "spec": {"hard": {resource: "0"}},
    }
    account.deployment.apply(quota)
    # Set the status directly. The quota controller discovers custom resources only periodically.
    status = {"status": {"hard": {resource: "0"}, "used": {resource: "0"}}}
    patch = ("patch", "resourcequota", "none", f"--namespace={namespace}", "--subresource=status", "--type=merge")
    account.deployment.instance.kubectl(*patch, f"--patch={as_json(status)}")
    probe = account.database(namespace, "probe", "PROBE")

    async def is_enforced() -> bool:
        try:
            await account.kube.create(DATABASE, probe, namespace, dry_run=True)
        except ApiError:
            return True
        return False

    await eventually(is_enforced, "the quota to take effect")
    yield namespace
    account.deployment.instance.kubectl("delete", "resourcequota", "none", f"--namespace={namespace}")


async def test_claim_of_resource_denied_by_quota_is_available_after_garbage_collection(
    account: VerifiedAccount, exhausted_namespace: str
) -> None:
    denied = await account.create(account.database(exhausted_namespace, "over", "QUOTA"))
    assert isinstance(denied, ApiError)
    assert "exceeded quota" in denied.message
    orphaned = await account.claim("QUOTA")
    assert orphaned is not None
    assert orphaned.spec.holder.namespaced_name == f"{exhausted_namespace}/over"
    body = account.database(account.deployment.namespaces[0], "mine", "QUOTA")
    assert isinstance(await account.create(body), ApiError)
    async with account.deployment.as_component("account") as kube:
        assert not await garbage_collect(ClaimStore(kube, resolve_holder), orphaned.name)
        assert await garbage_collect(
            ClaimStore(kube, resolve_holder, now=lambda: kube.server_time + GRACE_PERIOD), orphaned.name
        )
    assert isinstance(await account.create(body), Object)
    claim = await account.claim("QUOTA")
    assert claim is not None
    assert claim.spec.holder.namespaced_name == f"{account.deployment.namespaces[0]}/mine"
