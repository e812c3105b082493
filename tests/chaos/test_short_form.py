"""Short crash test for `make test-all`. It crashes only around statements that change the account."""

from __future__ import annotations

import pytest

from tests.chaos.course import Death
from tests.chaos.shard import Shard
from tests.chaos.story import Story, stories

_TOLD = frozenset(
    {
        "Warehouse create plain",
        "Warehouse create taken",
        "Schema update plain",
        "AccountRole delete plain",
        "Warehouse delete taken",
        "Warehouse delete blind",
        "Warehouse force-new plain",
        "User create plain",
        "GrantPrivilegesToAccountRole update plain",
        "TagAssociation update plain",
        "TagAssociation delete taken",
    }
)


def _changes_the_account(_story: Story, death: Death) -> bool:
    return death.request.statement and death.request.writes


@pytest.mark.crash
async def test_crash_around_write_statement_recovers_to_baseline_state() -> None:
    shard = Shard([each for each in stories() if str(each) in _TOLD], _changes_the_account, lambda *_: None)
    await shard.run(lanes=2)
    assert len(shard.tallies) == len(_TOLD)
    violations = [f"{tally.story}: {death}\n{what}" for tally in shard.tallies for death, what in tally.violations]
    assert not violations, "\n\n".join(violations)
    assert all(tally.runs for tally in shard.tallies)
