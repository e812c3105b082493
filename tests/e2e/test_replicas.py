"""Controller pods are scaled and isolated while resources are applied. The emulator's journal is then verified."""

from __future__ import annotations

import asyncio
import json
import secrets
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field

import pytest
import yaml

from freehold.kinds.account.providerconfig import PROVIDER_CONFIG
from freehold.kinds.registry import KINDS
from freehold.kube.client import KubeClient
from freehold.placement import SHARD_COUNT
from freehold_devstack.demo import account
from freehold_devstack.demo.base import SYSTEM
from freehold_devstack.demo.screen import Screen
from freehold_devstack.demo.stage import Stage, opened
from freehold_devstack.snowflake.control_client import ControlClient
from freehold_devstack.snowflake.journal import OK
from tests.chaos.waiting import eventually, until
from tests.e2e.scenario import Scene
from tests.harness import placement
from tests.harness.leases import latest, recorded
from tests.integration.controllers.tenant import AMPLE
from tests.soak.people import told

SECONDS = 300
"""Timeout of every wait, sized for a busy machine."""

WAIT = f"--namespace={SYSTEM} --timeout={SECONDS}s"
CONTROLLER = "freehold-schema"
SEQUENCES = KINDS["Sequence"].resource.path
DATABASE = "REPLICAS"

SCHEMAS = 64
"""Enough schemas that each of three replicas owns the shard of at least one, whatever their names."""

PACE = 0.5
"""Pause between two new resources."""


@pytest.fixture(scope="module")
def stage() -> Iterator[Stage]:
    """A two-node cluster with the second node cordoned. It is not shared, so these tests can run in parallel."""
    with opened(Screen(), nodes=2) as stage:
        stage.run("kubectl cordon node2")
        yield stage


@pytest.fixture(scope="module")
def installed(stage: Stage) -> Iterator[Stage]:
    """One replica of each controller on the first node. Additional replicas are scheduled on the second."""
    schema = {
        "extraArgs": ["--lease-duration=9", "--statement-timeout=5"],
        # Prevent eviction, so that the same process reconnects.
        "tolerations": [{"operator": "Exists", "effect": "NoExecute"}],
    }
    stage.run(
        f"helm install freehold charts/freehold {WAIT} --create-namespace --wait --hide-notes"
        f" --set image.registry=registry.example --set allowedHosts={{{stage.account.host}}}"
        f" --set webhook.enabled=false --set-json 'schema={json.dumps(schema)}'"
    )
    stage.run(f"kubectl create secret generic replicas --namespace {SYSTEM} --from-file=private_key.pem")
    provider = yaml.safe_load((stage.folder / "providerconfig.yaml").read_text())
    provider["spec"]["credentials"]["secretRef"]["name"] = "replicas"
    provider["spec"] |= {"allowedNamespaces": [SYSTEM], "budget": AMPLE}
    Scene(stage.cluster).apply([provider])
    for each in (f"DATABASE {DATABASE}", *(f"SCHEMA {DATABASE}.S{number}" for number in range(SCHEMAS))):
        stage.account.execute("FREEHOLD", f"CREATE {each}")
    stage.run(f"kubectl wait providerconfig/default --for=condition=Ready {WAIT}")
    stage.run("kubectl cordon node1")
    stage.run("kubectl uncordon node2")
    yield stage
    sequences = stage.cluster.api.path(SEQUENCES.api_version, SEQUENCES.kind, SYSTEM)
    stage.cluster.api.delete(sequences)
    stage.wait_for(lambda: not stage.cluster.api.items(sequences, limit="1"), SECONDS, "the sequences to be gone")
    stage.run(f"kubectl delete providerconfig/default secret/replicas {WAIT}")


@dataclass
class Replicas:
    """The schema controller's replicas during one test.

    Attributes:
        history: All observed versions of the Leases.
        since: Sequence number of the last journal entry before the test.
        applied: Names of the Sequence resources created so far.
    """

    stage: Stage
    kube: KubeClient
    snowflake: ControlClient
    history: list[placement.Sighted]
    since: int
    applied: list[str] = field(default_factory=list)

    @asynccontextmanager
    async def under_load(self) -> AsyncIterator[None]:
        """Create sequences round-robin across the schemas while the body runs, then wait until all are Ready."""
        over = asyncio.Event()

        async def load() -> None:
            while not over.is_set():
                name = f"s{secrets.token_hex(6)}"
                spec = {"name": name, "databaseName": DATABASE, "schemaName": f"S{len(self.applied) % SCHEMAS}"}
                head = {"apiVersion": SEQUENCES.api_version, "kind": SEQUENCES.kind, "metadata": {"name": name}}
                await self.kube.create(SEQUENCES, {**head, "spec": spec | {"deletionPolicy": "Orphan"}}, SYSTEM)
                self.applied.append(name)
                await asyncio.sleep(PACE)

        async with asyncio.TaskGroup() as group:
            group.create_task(load())
            yield
            over.set()
        await eventually(self._ready, SECONDS, "all to be Ready", every=1)

    async def _ready(self) -> bool:
        pages = self.kube.list(SEQUENCES, SYSTEM)
        return {told(each)[0] async for page in pages for each in page.objects} == {"Available"}

    async def scale(self, count: int) -> None:
        line = f"kubectl scale deployment/{CONTROLLER} --namespace {SYSTEM} --replicas={count}"
        await asyncio.to_thread(self.stage.run, line)

    async def budget(self, budget: object) -> None:
        await self.kube.patch(PROVIDER_CONFIG.path, "default", SYSTEM, {"spec": {"budget": budget}})

    async def pile_up(self) -> None:
        """Lower the rate limit until statements queue up. Replicas can then send them without the API server."""
        await self.budget({"perController": {"rate": 1, "burst": 1}})
        enough = len(self.applied) + 14
        await until(lambda: len(self.applied) >= enough, "statements to pile up")

    async def working(self, count: int) -> None:
        """Wait until `count` replicas own all shards and each has created an object since this call."""
        since = self.snowflake.latest

        async def all_work() -> bool:
            made = await asyncio.to_thread(self.snowflake.statements, "^CREATE", since=since, outcome=OK)
            now = latest(self.history, CONTROLLER)
            epochs = {epoch for _, _, (_, _, epoch) in placement.sent(made)}
            makers = {seat.replica for seat in now.owners.values() if seat.epoch in epochs}
            return len(now.owners) == SHARD_COUNT and len(now.replicas) == len(makers) == count

        await eventually(all_work, SECONDS, f"{count} members to work", every=0.5)

    def judge(self) -> None:
        """Assert that no statement was sent by a former shard owner, and that each object was created once."""
        assert not placement.violations(self.snowflake.since(self.since), self.history)
        made = self.snowflake.statements("^CREATE", since=self.since, outcome=OK)
        assert sorted(each.form.name[-1] for each, _, _ in placement.sent(made) if each.form) == sorted(self.applied)


@pytest.fixture
async def replicas(installed: Stage) -> AsyncIterator[Replicas]:
    cluster = installed.cluster
    with cluster.joined():
        snowflake = installed.account.control
        async with KubeClient.from_kubeconfig(cluster.kubeconfig) as kube, recorded(kube, SYSTEM) as history:
            yield Replicas(installed, kube, snowflake, history, snowflake.latest)


async def test_all_replicas_work_after_scale_up_and_take_over_after_scale_down(replicas: Replicas) -> None:
    async with replicas.under_load():
        await replicas.scale(3)
        await replicas.working(3)
        await replicas.scale(2)
        await replicas.working(2)
    replicas.judge()


@pytest.mark.parametrize("sparing", [account.PORT, None], ids=["but from Snowflake", "from everything"])
async def test_isolated_node_stops_sending_and_rejoins(replicas: Replicas, sparing: int | None) -> None:
    await replicas.scale(2)
    async with replicas.under_load():
        await replicas.working(2)
        await replicas.pile_up()
        with replicas.stage.cluster.cut_off(2, sparing=sparing):
            await replicas.budget(AMPLE)
            await replicas.working(1)
        await replicas.working(2)
    replicas.judge()
