"""New resources that run without a worker."""

from __future__ import annotations

import pytest

from freehold.kube.objects import Key
from freehold_controllers.runtime.fair_queue import FairQueue, Priority, QueueEntry, WorkerLimits


@pytest.mark.parametrize(("priority", "running"), [(Priority.CREATION, 16), (Priority.RESYNC, 2)])
def test_only_a_limited_number_of_new_resources_give_up_their_workers(priority: Priority, running: int) -> None:
    queue = FairQueue(WorkerLimits.from_max(2))
    for number in range(100):
        queue.add(Key("Table", "n", str(number)), QueueEntry(priority, "group", 0))
    for _ in range(2):
        keys = []
        while taken := queue.take():
            keys.append(taken[0])
            queue.detach(taken[0])
        assert len(keys) == running
        for key in keys:
            queue.release(key)
