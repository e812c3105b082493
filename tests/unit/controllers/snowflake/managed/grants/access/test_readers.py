"""Readers of a database and of its schemas keep their access, and new objects wake their rules. No resync runs."""

from __future__ import annotations

import itertools
from collections.abc import Iterable
from copy import deepcopy
from typing import Any

import pytest

from freehold.kube.conditions import get_conditions
from freehold.kube.objects import Key, Object
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold_controllers.common.claim_index import ClaimIndex
from freehold_controllers.common.status import UNDECLARED_GRANTS
from freehold_controllers.snowflake.managed.grants.affected_rules import find_woken, find_woken_roles
from tests.harness.fakes.estate import crashed_estates
from tests.harness.fakes.reconciler import DEFINITIONS
from tests.harness.permissions import ALLOW_EVERYTHING
from tests.reliability.model.resync.controller import started
from tests.unit.controllers.snowflake.managed.grants.test_role_access import ADOPT, GRANT, AccessRig, future_grant

pytestmark = pytest.mark.slow

RECREATE = {"managementPolicies": {"missingPolicy": "Recreate"}}
SPECS: dict[str, dict[str, Any]] = {
    "ENG": {"schemas": [{"name": "D.*", "level": "Read"}]},
    "BI": {"schemas": [{"name": "D.S", "level": "Read"}]},
    "WRITER": {"schemas": [{"name": "D.*", "level": "Write"}]},
    "OWNER": {"futureOwnership": [{"inDatabase": "D", "types": ["TABLE"]}]},
    "LOADER": {"futureOwnership": [{"inSchema": "D.S", "types": ["TABLE"]}]},
}


class WatchedRig(AccessRig):
    """Reconciles only the resources that are edited, or that a change of a claim wakes."""

    def __init__(self) -> None:
        super().__init__()
        self.create(*(f"ROLE {role}" for role in SPECS))
        self.reconciled: list[Key] = []
        self._queue: dict[Key, None] = {}
        self._watched = ClaimIndex(KINDS)
        self._seen: dict[str, Object] = {}
        self.kube.watcher = self._on_change

    def _on_change(self, before: Object | None, after: Object | None) -> None:
        changed = after or before
        if changed is None or changed.kind != "Claim":
            return
        before = self._seen.pop(changed.name, None)
        if after:
            self._seen[after.name] = Object(deepcopy(after.raw))
        self._watched.on_change(before, after)
        roles = find_woken_roles(self._watched, before, after, lambda key: Object(self.stored(key)))
        woken = find_woken(self._watched, before, after).union(roles)
        self._queue.update(dict.fromkeys(sorted(woken)))

    async def follow(self, *keys: Key) -> list[str]:
        """Reconcile resources and all that they wake, and return the write statements."""
        self._queue.update(dict.fromkeys(keys))
        self.reconciled = []
        sent = []
        while self._queue:
            key = next(iter(self._queue))
            del self._queue[key]
            self.reconciled.append(key)
            assert len(self.reconciled) < 40, "the resources keep waking each other"
            sent += await self.reconcile(key)
        return sent

    def declare(self, role: str, **fields: Any) -> Key:
        return self.access({"roleName": role, **SPECS[role], **fields}, role.lower())

    async def add(self, *roles: str) -> None:
        for role in roles:
            await self.follow(self.declare(role))
        assert self.errors == {}

    def rebuild(self, schema: str = "D.S") -> dict[str, set[str]]:
        """Replace a table as dbt does, and return the roles that have each privilege on it."""
        self.sql(f"DROP TABLE IF EXISTS {schema}.MODEL")
        self.create(f"TABLE {schema}.MODEL (N INT)")
        roles: dict[str, set[str]] = {}
        for row in self.sql(f"SHOW GRANTS ON TABLE {schema}.MODEL"):
            roles.setdefault(row["privilege"], set()).add(row["grantee_name"])
        self.sql(f"GRANT OWNERSHIP ON TABLE {schema}.MODEL TO ROLE R COPY CURRENT GRANTS")
        self.sql(f"DROP TABLE {schema}.MODEL", "R")
        return roles

    def require_before_each_write(self, privilege: str, role: str) -> None:
        def check(text: str) -> None:
            assert role in self.rebuild().get(privilege, ()), f"{role} has a gap before {text}"

        self.before_write = check

    def notices(self) -> list[Any]:
        return [notice for key in self.keys for notice in self.stored(key)["status"].get("notices", ())]


@pytest.fixture
def rig() -> WatchedRig:
    return WatchedRig()


def names(keys: Iterable[Key]) -> set[str]:
    return {key.name for key in keys}


@pytest.mark.parametrize(("first", "second"), [("ENG", "BI"), ("BI", "ENG")])
@pytest.mark.parametrize("leaves_first", [True, False])
async def test_reader_has_no_gap_while_another_comes_or_goes(
    rig: WatchedRig, first: str, second: str, leaves_first: bool
) -> None:
    await rig.add(first)
    rig.require_before_each_write("SELECT", first)
    await rig.add(second)
    assert (rig.rebuild()["SELECT"], rig.notices()) == ({"ENG", "BI"}, [])
    assert [reason for reason, _ in rig.events if reason == "DriftCorrected"] == []
    assert await rig.follow(*rig.keys) == []

    leaves, stays = (first, second) if leaves_first else (second, first)
    rig.require_before_each_write("SELECT", stays)
    await rig.follow(rig.delete(rig.key(leaves.lower())))
    assert (rig.rebuild()["SELECT"], rig.grants(f"ROLE {leaves}")) == ({stays}, set())


@pytest.mark.parametrize("order", list(itertools.permutations(["BI", "WRITER", "OWNER"])), ids="-".join)
async def test_writer_and_future_owner_of_the_database_keep_their_access(rig: WatchedRig, order: list[str]) -> None:
    await rig.add("ENG")
    for role in order:
        await rig.add(role)
        if role == "OWNER":
            rig.require_before_each_write("OWNERSHIP", "OWNER")
    roles = rig.rebuild()
    assert (roles["SELECT"], roles["INSERT"], roles["OWNERSHIP"]) == ({"ENG", "BI", "WRITER"}, {"WRITER"}, {"OWNER"})
    assert rig.notices() == []
    assert not rig.sql("SHOW FUTURE GRANTS IN SCHEMA D.P")

    rig.before_write = lambda _text: None
    await rig.follow(rig.delete(rig.key("owner")))
    assert rig.grants("ROLE OWNER") == set()


async def test_schema_reader_is_not_ready_before_it_has_its_future_grants(rig: WatchedRig) -> None:
    await rig.add("ENG")
    await rig.reconcile(key := rig.declare("BI"))
    assert rig.sync_error(key).startswith('FutureGrantsPending: the future grants in "D"."S" wait until')
    assert "SELECT D.S.A" in rig.grants("ROLE BI")


async def test_table_that_is_moved_by_its_resource_loses_its_readers_at_once(rig: WatchedRig) -> None:
    spec = {"name": "T", "databaseName": "D", "schemaName": "S", "columns": [{"name": "N", "type": "NUMBER(38,0)"}]}
    await rig.add("BI")
    await rig.follow(table := rig.apply("Table", "t", spec))
    assert "SELECT D.S.T" in rig.grants("ROLE BI")
    await rig.follow(rig.edit(table, schemaName="P", previousSchemaName="S"))
    assert rig.sync_error(table) == ""
    assert not {"SELECT D.S.T", "SELECT D.P.T"} & rig.grants("ROLE BI")


async def test_resync_does_not_skip_a_rule_that_another_waits_for(rig: WatchedRig) -> None:
    await rig.add("ENG")
    async with started(rig) as controller:
        await controller.reconcile(rig.key("eng"))
        assert await controller.resync() == set()
        await controller.reconcile(rig.declare("BI"))
        assert rig.key("eng") in await controller.resync()


@pytest.mark.parametrize(
    ("by_hand", "declared"),
    [
        ("GRANT SELECT ON TABLE D.S.A TO ROLE NEW", {"roleName": "NEW", **SPECS["BI"]}),
        ("GRANT ROLE NEW TO ROLE BI", {"roleName": "NEW", "members": {"roles": ["BI"]}}),
        ("GRANT ROLE NEW TO ROLE BI", {"roleName": "BI", "memberOf": ["NEW"]}),
    ],
)
async def test_role_stops_reporting_a_grant_as_soon_as_it_is_declared(
    rig: WatchedRig, by_hand: str, declared: dict[str, Any]
) -> None:
    role = rig.apply("AccountRole", "new", {"name": "NEW"})
    await rig.follow(role)
    rig.sql(by_hand)
    await rig.follow(role)
    assert get_conditions(Object(rig.stored(role)), UNDECLARED_GRANTS)

    await rig.follow(rig.access(declared, "declared"))
    assert not get_conditions(Object(rig.stored(role)), UNDECLARED_GRANTS)

    await rig.follow(rig.access({"roleName": "NEW", "databases": [{"name": "D", "level": "Write"}]}, "later"))
    assert role not in rig.reconciled


async def test_one_resource_reads_the_database_and_writes_a_schema(rig: WatchedRig) -> None:
    await rig.add("WRITER", "ENG")
    await rig.follow(rig.declare("ENG", schemas=[*SPECS["ENG"]["schemas"], {"name": "D.S", "level": "Write"}]))
    assert (rig.rebuild()["INSERT"], rig.errors, rig.notices()) == ({"ENG", "WRITER"}, {}, [])


async def test_single_future_grant_on_a_schema_waits_too(rig: WatchedRig) -> None:
    await rig.add("ENG")
    rig.require_before_each_write("SELECT", "ENG")
    await rig.follow(rig.apply(GRANT, "single", future_grant(inSchema="D.S")))
    assert (rig.rebuild()["SELECT"], rig.errors) == ({"ENG", "READER"}, {})


async def test_grant_ownership_on_a_schema_wakes_the_readers_of_the_database(rig: WatchedRig) -> None:
    await rig.add("ENG")
    spec = {"accountRole": "LOADER", "future": {"objectTypePlural": "TABLES", "inSchema": "D.S"}}
    await rig.follow(rig.apply("GrantOwnership", "loader", spec))
    assert rig.rebuild() == {"SELECT": {"ENG"}, "OWNERSHIP": {"LOADER"}}


async def test_owner_of_a_schema_replaces_the_repeated_owner_of_the_database(rig: WatchedRig) -> None:
    await rig.add("OWNER", "BI", "LOADER")
    assert rig.rebuild() == {"SELECT": {"BI"}, "OWNERSHIP": {"LOADER"}}
    assert rig.rebuild("D.P")["OWNERSHIP"] == {"OWNER"}
    assert await rig.follow(*rig.keys) == []
    await rig.follow(rig.delete(rig.key("loader")))
    assert rig.rebuild()["OWNERSHIP"] == {"OWNER"}


async def test_future_ownership_is_not_extended_to_a_managed_access_schema(rig: WatchedRig) -> None:
    rig.sql("ALTER SCHEMA D.S ENABLE MANAGED ACCESS", "R")
    await rig.add("OWNER", "ENG", "BI")
    assert rig.grants("ROLE OWNER") == {"OWNERSHIP D.<TABLE>"}
    assert "SELECT D.S.<TABLE>" in rig.grants("ROLE BI")


async def test_adopted_future_ownership_is_not_extended_to_a_schema_that_overrides_it(rig: WatchedRig) -> None:
    await rig.add("BI")
    rig.sql("GRANT OWNERSHIP ON FUTURE TABLES IN DATABASE D TO ROLE OWNER")
    assert await rig.follow(key := rig.declare("OWNER", **ADOPT)) == []
    assert await rig.follow(key) == []


@pytest.mark.parametrize("obstacle", ["by hand", "single grant", "paused", "failing", "stalled"])
async def test_no_future_grant_is_made_that_would_disable_one_which_is_not_repeated(
    rig: WatchedRig, obstacle: str
) -> None:
    await rig.add("ENG")
    if obstacle == "by hand":
        rig.sql("GRANT SELECT ON FUTURE TABLES IN DATABASE D TO ROLE READER")
    elif obstacle == "single grant":
        await rig.follow(rig.apply(GRANT, "single", future_grant()))
    elif obstacle == "stalled":
        await rig.follow(key := rig.access({**SPECS["ENG"], "warehouses": [{"name": "GONE", "level": "Use"}]}))
        for condition in rig.stored(key)["status"]["conditions"]:
            condition["lastTransitionTime"] = "2020-01-01T00:00:00Z"
        await rig.follow(key)
        assert get_conditions(Object(rig.stored(key)), "Stalled")
    else:
        await rig.follow(key := rig.access(SPECS["ENG"]))
        await rig.follow(rig.edit(key, **({"paused": True} if obstacle == "paused" else {"memberOf": ["PUBLIC"]})))
    await rig.follow(key := rig.declare("BI"))
    assert (rig.rebuild()["SELECT"], rig.sync_error(key)) == ({"ENG", "READER"}, "")
    assert "declare each future grant on the database in a RoleAccess" in rig.notice(key, "GrantedAtResync")


@pytest.mark.parametrize("is_waiting", [False, True])
async def test_omitted_future_grant_gives_an_event_only_if_it_lasts_and_nothing_is_awaited(
    rig: WatchedRig, is_waiting: bool
) -> None:
    if is_waiting:
        await rig.add("ENG")
    rig.sql("GRANT SELECT ON FUTURE TABLES IN DATABASE D TO ROLE READER")
    key = rig.declare("BI")
    for _ in range(2):
        await rig.reconcile(key)
    assert rig.notice(key, "GrantedAtResync")
    assert "GrantedAtResync" not in dict(rig.events)

    for condition in rig.stored(key)["status"]["conditions"]:
        if condition["type"] == "Notice":
            condition["lastTransitionTime"] = "2020-01-01T00:00:00Z"
    await rig.reconcile(key)
    assert rig.sync_error(key).startswith("FutureGrantsPending") == is_waiting
    assert ("GrantedAtResync" in dict(rig.events)) != is_waiting


@pytest.mark.parametrize("is_declared", [False, True])
async def test_reader_of_a_schema_waits_silently_for_one_of_the_database_that_lacks_a_dependency(
    rig: WatchedRig, is_declared: bool
) -> None:
    if is_declared:
        rig.cached_kinds = (*rig.cached_kinds, "Warehouse")
        rig.apply("Warehouse", "late", {"name": "LATE"})
    await rig.follow(eng := rig.declare("ENG", warehouses=[{"name": "LATE", "level": "Use"}]))
    assert rig.sync_error(eng).startswith("DependencyNotReady")
    rig.require_before_each_write("SELECT", "ENG")
    await rig.reconcile(key := rig.declare("BI"))
    assert rig.sync_error(key).startswith("FutureGrantsPending")
    await rig.follow()
    assert (rig.rebuild()["SELECT"], rig.sync_error(key)) == ({"ENG", "BI"}, "")
    assert "GrantedAtResync" not in dict(rig.events)


@pytest.mark.parametrize("has_lasted", [False, True])
async def test_reader_of_a_schema_relies_on_one_of_the_database_that_waits_for_its_role_only_at_first(
    rig: WatchedRig, has_lasted: bool
) -> None:
    await rig.add("ENG")
    rig.apply("AccountRole", "eng", {"name": "ENG"})
    await rig.reconcile(eng := rig.access({"roleRef": {"name": "eng"}, **SPECS["ENG"]}, "eng"))
    assert rig.sync_error(eng).startswith("DependencyNotReady")
    if has_lasted:
        for condition in rig.stored(eng)["status"]["conditions"]:
            condition["lastTransitionTime"] = "2020-01-01T00:00:00Z"
    await rig.reconcile(key := rig.declare("BI"))
    assert rig.sync_error(key).partition(":")[0] == ("" if has_lasted else "FutureGrantsPending")
    assert bool(rig.notice(key, "GrantedAtResync")) == has_lasted


@pytest.mark.parametrize("consents", [True, False])
async def test_reader_in_another_namespace_waits_only_if_the_database_reader_may_grant_there(
    rig: WatchedRig, consents: bool
) -> None:
    def apply_in_team(kind: str, spec: dict[str, Any]) -> Key:
        path = KINDS[kind].resource.path
        rig.kube.put(DEFINITIONS, f"{path.plural}.{path.group}")
        provider = {"providerRef": {"name": "default", "namespace": "n"}}
        rig.kube.put(path, "x", "team", metadata={"generation": 1}, spec=spec | provider)
        return Key(kind, "team", "x")

    rig.apply_provider_config(**ALLOW_EVERYTHING)
    await rig.follow(rig.declare("ENG"))
    access = {"access": [{"namespaces": ["n"], "verbs": ["grantOn"]}]} if consents else {}
    await rig.follow(apply_in_team("Schema", {"databaseName": "D", "name": "NEW", **access}))
    key = apply_in_team("RoleAccess", {"roleName": "BI", "schemas": [{"name": "D.NEW", "level": "Read"}]})
    await rig.follow(key)
    assert (rig.rebuild("D.NEW")["SELECT"], rig.sync_error(key)) == ({"ENG", "BI"} if consents else {"ENG"}, "")
    assert bool(rig.notice(key, "GrantedAtResync")) != consents


async def test_plan_of_several_new_readers_has_no_denial_and_no_note(rig: WatchedRig) -> None:
    roles = ("BI", "ENG", "OWNER", "WRITER")
    entries = await rig.plan(
        {Key("RoleAccess", "n", role.lower()): {"roleName": role, **SPECS[role]} for role in roles}
    )
    assert [(entry.action, entry.notes) for entry in entries] == [("create", ())] * len(roles)
    for entry in entries:
        assert any('FUTURE TABLES IN SCHEMA "D"."S"' in text for text in entry.statements), entry


async def test_reader_that_only_detects_drift_repeats_its_future_grants(rig: WatchedRig) -> None:
    await rig.follow(rig.declare("ENG", managementPolicies={"driftPolicy": "detect-only"}))
    await rig.add("BI")
    assert rig.rebuild()["SELECT"] == {"ENG", "BI"}


async def test_schema_that_is_created_later_and_rebuilt_is_read_at_once(rig: WatchedRig) -> None:
    await rig.add("ENG", "OWNER")
    await rig.follow(rig.declare("BI", schemas=[{"name": "D.NEW", "level": "Read"}]))
    schema = rig.apply("Schema", "new", {"databaseName": "D", "name": "NEW", **RECREATE})
    for _ in range(2):
        await rig.follow(schema)
        assert (rig.rebuild("D.NEW"), rig.errors) == ({"SELECT": {"ENG", "BI"}, "OWNERSHIP": {"OWNER"}}, {})
        rig.sql("DROP SCHEMA D.NEW", "R")


async def test_crash_after_each_write_leaves_both_readers_their_access() -> None:
    async def prepare() -> WatchedRig:
        rig = WatchedRig()
        await rig.add("ENG")
        rig.declare("BI")
        return rig

    async for rig, _ in crashed_estates(prepare):
        assert "ENG" in rig.rebuild()["SELECT"]
        await rig.settle()
        assert (rig.rebuild()["SELECT"], rig.errors) == ({"ENG", "BI"}, {})


@pytest.mark.parametrize("existing", [("ENG",), ("BI",), ("ENG", "WRITER", "OWNER")], ids="-".join)
async def test_plan_shows_the_statements_of_the_woken_resources(rig: WatchedRig, existing: tuple[str, ...]) -> None:
    await rig.add(*existing)
    new = "ENG" if "BI" in existing else "BI"
    plan = await rig.whole_plan({Key("RoleAccess", "n", new.lower()): {"roleName": new, **SPECS[new]}})
    entries = plan.entries
    assert {change.subject for change in plan.access} == {new}
    sent = await rig.follow(rig.declare(new))
    assert sorted(text for entry in entries for text in entry.statements) == sorted(sent)
    assert [(entry.action, entry.notes) for entry in entries if entry.action == "deny" or entry.notes] == []


RULES: dict[str, tuple[str, dict[str, Any]]] = {
    "warehouse": ("RoleAccess", {"roleName": "READER", "warehouses": [{"name": "NEW", "level": "Use"}]}),
    "warehouses": ("RoleAccess", {"roleName": "OTHER", "warehouses": [{"name": "N*", "level": "Use"}]}),
    "databases": ("RoleAccess", {"roleName": "OTHER", "schemas": [{"name": "N*.*", "level": "Read"}]}),
    "grantee": ("RoleAccess", {"roleName": "NEW", "warehouses": [{"name": "W", "level": "Use"}]}),
    "member": ("RoleAccess", {"roleName": "BI", "members": {"users": ["NEW"]}}),
    "assignment": ("AccountRoleAssignment", {"roleName": "ENG", "toUser": "NEW"}),
    "tables": ("RoleAccess", {"roleName": "ENG", "objects": [{"type": "TABLE", "name": "D.S.N*", "level": "Read"}]}),
    "elsewhere": ("RoleAccess", {"roleName": "WRITER", "schemas": [{"name": "D.P", "level": "Read"}]}),
    "all": (
        GRANT,
        {**future_grant(), "onSchemaObject": {"all": {"objectTypePlural": "TABLES", "inSchema": "D.S"}}},
    ),
}
NEW_TABLE = {"databaseName": "D", "schemaName": "S", "columns": [{"name": "N", "type": "NUMBER"}]}


@pytest.mark.parametrize(
    ("kind", "spec", "woken"),
    [
        ("Warehouse", {}, {"warehouse", "warehouses"}),
        ("Database", {}, {"databases"}),
        ("AccountRole", {}, {"grantee"}),
        ("User", {}, {"member", "assignment"}),
        ("Table", NEW_TABLE, {"tables", "all"}),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
async def test_new_object_wakes_only_the_rules_that_name_it(
    rig: WatchedRig, kind: str, spec: dict[str, Any], woken: set[str]
) -> None:
    rig.sql("GRANT CREATE USER ON ACCOUNT TO ROLE R")
    await rig.follow(*(rig.apply(rule_kind, name, rule) for name, (rule_kind, rule) in RULES.items()))
    key = rig.apply(kind, "new", {"name": "NEW", **RECREATE, **spec})
    for _ in range(2):
        sent = await rig.follow(key)
        assert names(rig.reconciled) == {"new", *woken}
        assert any(text.startswith("GRANT") for text in sent)
        assert woken.isdisjoint(rig.errors)
        rig.sql(f"DROP {KINDS[kind].object_type} {'D.S.' * (kind == 'Table')}NEW", "R")


async def test_adopted_schema_wakes_only_the_inherited_grants_on_its_database(rig: WatchedRig) -> None:
    rig.sql("ALTER ACCOUNT SET FEATURE_RBAC_INHERITED_GRANTS = 'ENABLED'")
    rig.create("ROLE HEIR", "ROLE PLAIN")
    reads_all = {"name": "D.*", "level": "Read"}
    heir = rig.access({"roleName": "HEIR", "schemas": [{**reads_all, "inherited": True}]}, "heir")
    await rig.follow(heir, rig.access({"roleName": "PLAIN", "schemas": [reads_all]}, "plain"))
    spec = {"name": "S", "databaseName": "D", "managementPolicies": {"adoptionPolicy": "adopt"}}
    await rig.follow(schema := rig.apply("Schema", "s", spec))
    assert rig.reconciled == [schema, heir]


async def test_adopted_object_wakes_nothing(rig: WatchedRig) -> None:
    await rig.add("BI")
    await rig.follow(rig.apply("Schema", "s", {"databaseName": "D", "name": "S", **ADOPT}))
    assert names(rig.reconciled) == {"s"}
