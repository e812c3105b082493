"""Memberships with `until`. Each reconcile of the rig is that of a new process, and so is a restart."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Any

import pytest

from freehold.base.text import format_time
from freehold.kube.objects import Key
from freehold_controllers.snowflake.managed.base.context import Dependencies
from freehold_devstack.snowflake.sql import errors
from tests.harness.fakes.clock import VirtualClock
from tests.harness.fakes.estate import crashed_estates
from tests.harness.fakes.grants.spellings import ADOPT, CORRECT, AccessEstate
from tests.reliability.model.resync.controller import started

pytestmark = pytest.mark.slow

ASSIGNMENT = "AccountRoleAssignment"
ACCESS = "RoleAccess"
GRANT = 'GRANT ROLE "ANALYST" TO USER "BOB"'
REVOKE = 'REVOKE ROLE "ANALYST" FROM USER "BOB"'
DETECT_ONLY: dict[str, Any] = {"managementPolicies": {"driftPolicy": "detect-only"}}
SHORTENED = ['role "ANALYST" shortened for user "BOB"']
REVOKED = ['role "ANALYST" revoked from user "BOB"']
PERMANENT = None

both_kinds = pytest.mark.parametrize("kind", [ASSIGNMENT, ACCESS])


class TimedEstate(AccessEstate):
    """An estate in which a time is given as the number of hours since its start. None is permanent."""

    def __init__(self, clock: VirtualClock) -> None:
        super().__init__(clock)
        self._start: datetime = self.kube.clock

    def time(self, hours: float) -> str:
        return format_time(self._start + timedelta(hours=hours))

    def statement(self, hours: float | None) -> str:
        return GRANT if hours is None else f"{GRANT} UNTIL '{self.time(hours)}' RESET EXPIRATION"

    def fields(self, kind: str, hours: float | None) -> dict[str, Any]:
        if kind == ASSIGNMENT:
            return {"toUser": "BOB", "until": None if hours is None else self.time(hours)}
        if hours is None:
            return {"members": {"users": ["BOB"]}}
        return {"members": {"temporaryUsers": [{"name": "BOB", "until": self.time(hours)}]}}

    def member(self, kind: str, hours: float | None, **fields: Any) -> Key:
        spec = {"roleName": "ANALYST", **self.fields(kind, hours), **fields}
        return self.apply(kind, kind.lower(), {name: value for name, value in spec.items() if value is not None})

    async def applied(self, kind: str, hours: float | None, **fields: Any) -> Key:
        key = self.member(kind, hours, **fields)
        await self.settle([key])
        assert not self.sync_error(key), self.sync_error(key)
        return key

    async def change(self, key: Key, hours: float | None) -> list[str]:
        return await self.settle([self.edit(key, **self.fields(key.kind, hours))])

    @property
    def ends(self) -> list[float | None]:
        """The expiration of each grant of the role."""
        times = (row["expires_on"] for row in self.sql("SHOW GRANTS OF ROLE ANALYST"))
        return [(time / 1000 - self._start.timestamp()) / 3600 if isinstance(time, int) else None for time in times]

    def can_read(self) -> bool:
        """Return True if the emulator lets BOB read table A with all his roles."""
        session = self._engine.session_as(role="PUBLIC", user="BOB")
        session.secondary = "ALL"
        try:
            self._engine.run(session, "DESCRIBE TABLE D.S.A")
        except errors.SqlError:
            return False
        return True

    def lockouts(self, key: Key) -> list[str]:
        return list(self.stored(key)["status"].get("lockouts", ()))

    def is_quiet(self, key: Key) -> bool:
        return not (self.not_ready_reason(key) or self.sync_error(key) or self.condition(key, "DriftDetected"))


@pytest.fixture
def rig(virtual_clock: VirtualClock) -> TimedEstate:
    return TimedEstate(virtual_clock)


@both_kinds
@pytest.mark.parametrize("policy", [{}, CORRECT, DETECT_ONLY])
async def test_access_ends_while_the_controllers_are_stopped(
    rig: TimedEstate, kind: str, policy: dict[str, Any]
) -> None:
    privileges = ("USAGE ON DATABASE D", "USAGE ON SCHEMA D.S", "SELECT ON TABLE D.S.A")
    rig.run(*(f"GRANT {privilege} TO ROLE ANALYST" for privilege in privileges))
    key = rig.member(kind, 2, **policy)
    assert await rig.settle() == [rig.statement(2)]
    rig.advance(minutes=119)
    assert rig.can_read()
    rig.advance(minutes=1)
    assert not rig.can_read()
    assert await rig.settle() == []
    assert (rig.can_read(), rig.is_quiet(key), rig.warnings) == (False, True, [])
    assert await rig.remove(key) == []


@both_kinds
@pytest.mark.parametrize("policy", [{}, DETECT_ONLY])
async def test_each_edit_sends_one_statement(rig: TimedEstate, kind: str, policy: dict[str, Any]) -> None:
    key = await rig.applied(kind, 2, **policy)
    claims = [claim.name for claim in rig.claims]
    for hours in (5, 1, PERMANENT, 3):
        assert await rig.change(key, hours) == [rig.statement(hours)]
        assert (rig.ends, rig.is_quiet(key)) == ([hours], True)
    assert await rig.change(key, -1) == [REVOKE]
    assert rig.is_quiet(key)
    assert await rig.change(key, 4) == [rig.statement(4)]
    assert [claim.name for claim in rig.claims] == claims
    assert not [note for reason, note in rig.events if reason == "DriftCorrected"]
    assert await rig.remove(key) == [REVOKE]


@both_kinds
@pytest.mark.parametrize("is_noticed", [False, True])
@pytest.mark.parametrize("hours", [9, PERMANENT])
async def test_extending_an_expired_entry_grants_again(
    rig: TimedEstate, kind: str, is_noticed: bool, hours: int | None
) -> None:
    key = await rig.applied(kind, 2)
    rig.advance(hours=3)
    if is_noticed:
        await rig.settle()
    assert await rig.change(key, hours) == [rig.statement(hours)]
    assert await rig.remove(key) == [REVOKE]


@both_kinds
@pytest.mark.parametrize("hours", [-1, 2])
async def test_expired_entry_neither_keeps_nor_revokes_a_later_grant(rig: TimedEstate, kind: str, hours: int) -> None:
    role = await rig.create("AccountRole", "role", {"name": "ANALYST", **ADOPT})
    key = await rig.applied(kind, hours)
    rig.advance(hours=3)
    rig.run(GRANT)
    assert await rig.settle() == []
    assert "GRANTED TO USER BOB" in rig.condition(role, "UndeclaredGrants")
    assert await rig.change(key, -5) == []

    other = await rig.applied(ACCESS if kind == ASSIGNMENT else ASSIGNMENT, PERMANENT)
    assert await rig.remove(other) == [REVOKE]
    rig.run(GRANT)
    assert await rig.remove(key) == []


async def test_edit_to_a_past_time_revokes_although_the_rest_of_the_spec_fails(rig: TimedEstate) -> None:
    key = await rig.applied(ACCESS, 2)
    rig.edit(key, schemas=[{"name": "NO_SCHEMA_PART", "level": "Read"}])
    assert await rig.change(key, -1) == [REVOKE]
    assert (await rig.settle([rig.edit(key, schemas=None)]), rig.is_quiet(key)) == ([], True)


async def test_membership_with_which_freehold_logs_in_does_not_expire(
    rig: TimedEstate, monkeypatch: pytest.MonkeyPatch
) -> None:
    key = await rig.applied(ASSIGNMENT, PERMANENT)
    monkeypatch.setattr(Dependencies, "protected_logins", lambda *_, **__: frozenset({("BOB", "ANALYST")}))
    for hours in (2, -1):
        assert await rig.change(key, hours) == []
        assert "would lock itself out" in rig.sync_error(key)


@both_kinds
async def test_expired_entry_of_a_dropped_user_stays_ready(rig: TimedEstate, kind: str) -> None:
    key = await rig.applied(kind, 2)
    rig.advance(hours=3)
    rig.run("DROP USER BOB")
    assert (await rig.settle(), rig.is_quiet(key), rig.warnings) == ([], True, [])


async def test_new_rule_is_not_locked_out_by_an_expired_one(rig: TimedEstate) -> None:
    await rig.applied(ASSIGNMENT, 2)
    rig.advance(hours=3)
    assert await rig.settle([rig.member(ACCESS, 5)]) == [rig.statement(5)]


async def test_refused_grant_gives_nothing_and_stops_no_other_member(rig: TimedEstate) -> None:
    rig.run("CREATE USER ANN")
    rig.failing_queries[rig.statement(2)] = errors.timed_grant_not_supported()
    key = rig.member(ACCESS, 2)
    rig.stored(key)["spec"]["members"]["users"] = ["ANN"]
    await rig.settle()
    assert (rig.grants("USER BOB"), rig.grants("USER ANN")) == (set(), {"USAGE ANALYST"})
    assert f"UNTIL {rig.time(2)}" in rig.sync_error(key)


async def test_membership_that_cannot_be_shortened_is_revoked_at_its_time(rig: TimedEstate) -> None:
    key = await rig.applied(ASSIGNMENT, PERMANENT)
    rig.failing_queries[rig.statement(2)] = errors.timed_grant_not_supported()
    await rig.change(key, 2)
    assert "cannot be shortened" in rig.sync_error(key)
    rig.advance(hours=3)
    assert (await rig.settle(), rig.is_quiet(key)) == ([REVOKE], True)


async def test_grant_of_a_second_grantor_is_reported_and_then_revoked(rig: TimedEstate) -> None:
    rig.run("GRANT ROLE ANALYST TO ROLE OTHER WITH GRANT OPTION")
    rig.sql(GRANT, "OTHER")
    key = rig.member(ASSIGNMENT, 2)
    await rig.settle()
    assert "cannot be shortened" in rig.sync_error(key)
    assert "granted by OTHER" in rig.sync_error(key)
    rig.advance(hours=3)
    assert REVOKE in await rig.settle()


@pytest.mark.parametrize("longer", [5, PERMANENT])
@pytest.mark.parametrize("is_longer_first", [False, True])
@pytest.mark.parametrize("ending", ["removed", "shortened", "ended"])
async def test_longest_of_two_rules_decides(
    rig: TimedEstate, longer: int | None, is_longer_first: bool, ending: str
) -> None:
    rules = [(ASSIGNMENT, 2), (ACCESS, longer)]
    keys = {kind: await rig.applied(kind, hours) for kind, hours in (rules[::-1] if is_longer_first else rules)}
    assert (await rig.settle(), rig.ends) == ([], [longer])
    if ending == "removed":
        sent = await rig.remove(keys[ACCESS])
    else:
        sent = await rig.change(keys[ACCESS], 1 if ending == "shortened" else -1)
    assert (sent, await rig.settle()) == ([rig.statement(2)], [])
    assert all(rig.is_quiet(key) for key in rig.keys)


async def test_removing_the_shorter_of_two_rules_sends_nothing(rig: TimedEstate) -> None:
    shorter = await rig.applied(ASSIGNMENT, 2)
    await rig.applied(ACCESS, 5)
    assert (await rig.remove(shorter), rig.ends) == ([], [5])


@both_kinds
@pytest.mark.parametrize("hours", [5, PERMANENT])
async def test_shortening_by_hand_is_a_lockout(rig: TimedEstate, kind: str, hours: int | None) -> None:
    key = await rig.applied(kind, hours)
    rig.run(rig.statement(1))
    assert (await rig.settle(), rig.lockouts(key)) == ([], SHORTENED)
    assert rig.time(1) in rig.condition(key, "DriftDetected")
    assert await rig.change(key, 9) == []
    second = await rig.applied(ACCESS if kind == ASSIGNMENT else ASSIGNMENT, 9)
    assert (rig.ends, rig.lockouts(second)) == ([1], SHORTENED)
    rig.advance(hours=6)
    assert (await rig.settle(), rig.lockouts(key)) == ([], REVOKED)
    assert await rig.settle([rig.edit(key, **CORRECT)]) == [rig.statement(9)]


async def test_lockout_ends_if_the_manifest_matches(rig: TimedEstate) -> None:
    key = await rig.applied(ASSIGNMENT, 5)
    rig.run(rig.statement(1))
    await rig.settle()
    assert (await rig.change(key, 1), rig.is_quiet(key)) == ([], True)
    assert await rig.change(key, 5) == [rig.statement(5)]


@pytest.mark.parametrize("hours", [5, PERMANENT])
async def test_lengthening_by_hand_is_corrected_at_a_resync(rig: TimedEstate, hours: int | None) -> None:
    key = await rig.applied(ASSIGNMENT, 2)
    async with started(rig) as controller:
        await controller.reconcile(key)
        assert await controller.resync() == set()
        rig.run(rig.statement(hours))
        assert await controller.resync() == {key}
        await controller.reconcile(key)
    assert rig.ends == [2]
    assert [note for reason, note in rig.events if reason == "DriftCorrected"] == [
        f'reset the expiration: ROLE "ANALYST" TO USER "BOB" UNTIL {rig.time(2)}'
    ]


async def test_lengthening_by_hand_is_only_reported_under_detect_only(rig: TimedEstate) -> None:
    key = await rig.applied(ASSIGNMENT, 2, **DETECT_ONLY)
    rig.run(GRANT)
    assert await rig.settle() == []
    assert "made permanent outside Freehold" in rig.condition(key, "DriftDetected")


@both_kinds
async def test_revoking_by_hand_is_a_lockout_until_the_entry_expires(rig: TimedEstate, kind: str) -> None:
    key = await rig.applied(kind, 2)
    rig.run(REVOKE)
    assert (await rig.change(key, 5), rig.lockouts(key)) == ([], REVOKED)
    rig.advance(hours=3)
    assert (await rig.settle(), rig.lockouts(key)) == ([], REVOKED)
    rig.advance(hours=3)
    assert (await rig.settle(), rig.is_quiet(key)) == ([], True)
    assert await rig.change(key, 9) == [rig.statement(9)]


@pytest.mark.parametrize(("existing", "declared"), [(PERMANENT, 2), (1, 2), (1, PERMANENT)])
async def test_new_rule_sets_the_time_of_a_membership_that_was_made_by_hand(
    rig: TimedEstate, existing: int | None, declared: int | None
) -> None:
    rig.run(rig.statement(existing))
    key = rig.member(ASSIGNMENT, declared)
    assert (await rig.settle(), rig.is_quiet(key)) == ([rig.statement(declared)], True)


@both_kinds
async def test_adopted_temporary_membership_expires_although_its_rule_is_permanent(rig: TimedEstate, kind: str) -> None:
    rig.run(rig.statement(1))
    key = rig.member(kind, PERMANENT, **ADOPT)
    assert (await rig.settle(), rig.lockouts(key)) == ([], SHORTENED)
    rig.advance(hours=2)
    assert (await rig.settle(), rig.ends) == ([], [])


@pytest.mark.parametrize("skew", [-20, 20])
async def test_clock_skew_gives_no_statement_and_no_warning(rig: TimedEstate, skew: int) -> None:
    await rig.create("AccountRole", "role", {"name": "ANALYST", **ADOPT})
    key = await rig.applied(ASSIGNMENT, 2)
    warnings = list(rig.warnings)
    rig._engine._clock = lambda: rig.kube.clock.timestamp() + skew
    rig.advance(hours=2, seconds=-skew / 2)
    assert rig.ends == ([] if skew > 0 else [2])
    assert (await rig.settle(), rig.is_quiet(key), rig.warnings) == ([], True, warnings)


@pytest.mark.parametrize(("before", "after"), [(2, 5), (5, 2), (2, PERMANENT), (PERMANENT, 2)])
async def test_crash_during_an_edit_leaves_no_lockout_and_no_access(
    virtual_clock: VirtualClock, before: int | None, after: int | None
) -> None:
    async def prepare() -> TimedEstate:
        estate = TimedEstate(virtual_clock)
        key = await estate.applied(ASSIGNMENT, before)
        estate.edit(key, **estate.fields(ASSIGNMENT, after))
        return estate

    async for rig, _ in crashed_estates(prepare):
        (key,) = rig.keys
        await rig.change(key, before)
        assert (rig.ends, rig.is_quiet(key)) == ([before], True)
    async for rig, _ in crashed_estates(prepare):
        rig.advance(hours=3)
        await rig.remove(*rig.keys)
        assert rig.ends == []


@both_kinds
async def test_plan_shows_the_statements_of_the_controller(rig: TimedEstate, kind: str) -> None:
    key = await rig.applied(kind, 2)
    for hours, expected in ((5, rig.statement(5)), (1, rig.statement(1)), (PERMANENT, GRANT), (-1, REVOKE)):
        spec = {name: value for name, value in rig.fields(kind, hours).items() if value}
        (entry,) = await rig.plan({key: {"roleName": "ANALYST", **spec}})
        assert (list(map(str, entry.statements)), entry.action.value) == ([expected], "alter")
