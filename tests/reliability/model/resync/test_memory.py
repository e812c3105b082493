"""A replica keeps nothing of the resources whose shards it has lost."""

from __future__ import annotations

import asyncio
import gc

from freehold.kube.objects import Key
from tests.reliability.model.resync.controller import started
from tests.reliability.model.resync.test_inputs import SPECS, create_estate, start_settled


async def test_losing_and_gaining_shards_leaves_no_state() -> None:
    rig, counts = await create_estate(), []
    async with started(rig) as controller:
        # The claim index does not depend on the shards.
        await controller.resync()
        for _ in range(3):
            # The event loop holds the tasks that have woken this one until it yields.
            await asyncio.sleep(0)
            gc.collect()
            counts.append(sum(type(each) is Key for each in gc.get_objects()))
            await start_settled(controller)
            assert await controller.reconcile(*SPECS) == set(SPECS)
            for key in SPECS:
                controller._reconciler.forget(key)
    assert max(counts) == counts[0]
