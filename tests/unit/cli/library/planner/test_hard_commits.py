"""The plan of a commit with several resources has the statements that the controllers then send."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from typing import Any, NamedTuple

import orjson
import pytest

from freehold.api.annotations import ABANDON
from freehold.kube.objects import LAST_APPLIED_ANNOTATION, Key, Object
from freehold_cli.library.manifests.loader import apply_manifest
from freehold_cli.library.planning.cluster import is_stored
from freehold_cli.library.planning.output import PlanAction
from tests.harness.fakes.estate import Estate

Specs = dict[Key, dict[str, Any]]

SETUP = [
    "CREATE ROLE R",
    "GRANT CREATE DATABASE, CREATE ROLE, CREATE USER, MANAGE GRANTS, RESOLVE ALL ON ACCOUNT TO ROLE R",
]


def resource(kind: str, resource_name: str, **spec: Any) -> Specs:
    return {Key(kind, "n", resource_name): spec}


def table(name: str, /, **spec: Any) -> Specs:
    place = {"databaseName": "D", "schemaName": "PUBLIC", "columns": [{"name": "C", "type": "INT"}]}
    return resource("Table", name.lower(), **{"name": name, **place, **spec})


def grant(name: str, on: Mapping[str, Any], *privileges: str, role: str = "A") -> Specs:
    spec = {"accountRole": role, "privileges": list(privileges or ["SELECT"]), "onSchemaObject": on}
    return resource("GrantPrivilegesToAccountRole", name, **spec)


def one(name: str) -> dict[str, Any]:
    return {"objectType": "TABLE", "objectName": f"D.PUBLIC.{name}"}


def access(name: str, pattern: str) -> Specs:
    entry = {"type": "TABLE", "name": f"D.PUBLIC.{pattern}", "privileges": ["SELECT"]}
    return resource("RoleAccess", name, roleName="A", objects=[entry])


def granted(on: str) -> str:
    return f"GRANT SELECT ON {on} TO ROLE A"


def revoked(on: str) -> str:
    return f"REVOKE SELECT ON {on} FROM ROLE A"  # noqa: S608  # expected text


TABLES = {"objectTypePlural": "TABLES", "inSchema": "D.PUBLIC"}
ALL, FUTURE = {"all": TABLES}, {"future": TABLES}
T, U, IN_FUTURE = "TABLE D.PUBLIC.T", "TABLE D.PUBLIC.U", "FUTURE TABLES IN SCHEMA D.PUBLIC"
CREATE_V = "CREATE TABLE D.PUBLIC.V (C NUMBER(38,0))"

OBJECTS = resource("AccountRole", "a", name="A") | table("T") | table("U")
SINGLE = grant("single", one("T"))
USER = resource("User", "jane", name="JANE") | resource("AccountRoleAssignment", "member", roleName="A", toUser="JANE")
RENAMED_ROLE = resource("AccountRole", "a", name="B", previousName="A")
REVOKING_ROLE = resource("AccountRole", "a", name="A", undeclared={"privileges": "Revoke"})


class Commit(NamedTuple):
    """The manifests other than `OBJECTS`, and the expected statements without their quotes."""

    before: Specs
    after: Specs
    statements: list[str]
    by_hand: str = ""


COMMITS = {
    "single grant replaced by an entry": Commit(SINGLE, access("access", "T"), []),
    "single grant replaced by a pattern": Commit(SINGLE, access("access", "*"), [granted(IN_FUTURE), granted(U)]),
    "all grant replaced by a pattern": Commit(grant("all", ALL), access("access", "*"), [granted(IN_FUTURE)]),
    "all grant replaced by an entry": Commit(grant("all", ALL), access("access", "T"), [revoked(U)]),
    "pattern replaced by a single grant": Commit(access("access", "*"), SINGLE, [revoked(IN_FUTURE), revoked(U)]),
    "single grant removed with the all grant": Commit(
        SINGLE | grant("all", ALL), {}, [revoked("ALL TABLES IN SCHEMA D.PUBLIC")]
    ),
    "single grant removed beside the all grant": Commit(SINGLE | grant("all", ALL), grant("all", ALL), []),
    "all grant removed beside a single grant": Commit(SINGLE | grant("all", ALL), SINGLE, [revoked(U)]),
    "privilege moved to another resource": Commit(
        grant("single", one("T"), "SELECT", "INSERT"), SINGLE | grant("other", one("T"), "INSERT"), []
    ),
    "privileges swapped between resources": Commit(
        SINGLE | grant("other", one("T"), "INSERT"), grant("single", one("T"), "INSERT") | grant("other", one("T")), []
    ),
    "entries swapped between resources": Commit(
        access("one", "T") | access("two", "U"), access("one", "U") | access("two", "T"), []
    ),
    "table renamed with its grant": Commit(
        SINGLE,
        table("T", name="W", previousName="T") | grant("single", one("W")),
        ["ALTER TABLE D.PUBLIC.T RENAME TO D.PUBLIC.W"],
    ),
    "role renamed with its grant": Commit(
        SINGLE, RENAMED_ROLE | grant("single", one("T"), role="B"), ["ALTER ROLE A RENAME TO B"]
    ),
    "new table under a future grant": Commit(access("access", "*"), access("access", "*") | table("V"), [CREATE_V]),
    "new table with its own grant under a future grant": Commit(
        grant("future", FUTURE), grant("future", FUTURE) | table("V") | grant("single", one("V")), [CREATE_V]
    ),
    "new table under an all grant": Commit(
        grant("all", ALL), grant("all", ALL) | table("V"), [CREATE_V, granted("TABLE D.PUBLIC.V")]
    ),
    "off-boarding": Commit(USER, {}, ["REVOKE ROLE A FROM USER JANE", "ALTER USER JANE SET DISABLED = TRUE"]),
    "undeclared grant revoked": Commit(SINGLE, SINGLE | REVOKING_ROLE, [revoked(U)], by_hand=granted(U)),
    "undeclared grant adopted in the same commit": Commit(
        {},
        REVOKING_ROLE
        | {key: {**spec, "managementPolicies": {"adoptionPolicy": "adopt"}} for key, spec in SINGLE.items()},
        [],
        by_hand=granted(T),
    ),
}


async def apply(estate: Estate, specs: Specs) -> list[str]:
    """Apply manifests with pruning, and return the statements that the controllers send."""
    for key in estate.keys:
        if key not in specs:
            estate.stored(key)["metadata"]["deletionTimestamp"] = f"{estate.kube.clock:%Y-%m-%dT%H:%M:%SZ}"
    for key, spec in specs.items():
        if not (stored := estate.stored(key)):
            estate.apply(key.kind, key.name, spec)
        elif stored["spec"] != spec:
            estate.edit(key, **{**dict.fromkeys(stored["spec"]), **spec})
    sent = await estate.settle(sorted(estate.keys))
    # Undeclared grants are revoked after ten minutes.
    if any("undeclared" in each for each in specs.values()):
        estate.kube.advance(timedelta(minutes=10))
        sent += await estate.settle()
    assert not estate.errors
    return sent


async def estate_with(specs: Specs) -> Estate:
    estate = Estate(SETUP)
    estate.sql("CREATE DATABASE D", "R")
    estate.apply_provider_config(deletion={})
    estate.cached_kinds = ("GrantPrivilegesToAccountRole", "RoleAccess")
    await apply(estate, OBJECTS | specs)
    return estate


FAST = ("all grant replaced by a pattern", "single grant removed with the all grant")


@pytest.mark.parametrize(
    "name", [pytest.param(each, marks=() if each in FAST else pytest.mark.slow) for each in COMMITS]
)
async def test_plan_has_the_statements_that_are_sent(name: str) -> None:
    commit = COMMITS[name]
    estate = await estate_with(commit.before)
    if commit.by_hand:
        estate.sql(commit.by_hand)
    entries = await estate.plan(OBJECTS | commit.after, prune=True)
    assert [each.reason for each in entries if each.action is PlanAction.DENY] == []
    planned = sorted(statement for each in entries for statement in each.statements)
    assert planned == sorted(await apply(estate, OBJECTS | commit.after))
    assert [each.replace('"', "") for each in planned] == sorted(commit.statements)


async def test_stored_version_of_a_denied_manifest_is_planned() -> None:
    estate = await estate_with({})
    estate.edit("a", name="B", previousName="A")
    (entry,) = await estate.plan(resource("AccountRole", "a", name="C", previousName="B"))
    assert (entry.action, entry.statements) == (PlanAction.DENY, ('ALTER ROLE "A" RENAME TO "B"',))
    assert "set spec.previousName to 'A'" in entry.reason


async def test_edit_of_a_terminating_resource_is_not_denied() -> None:
    estate = await estate_with({})
    estate.delete(estate.key("a"))
    (entry,) = await estate.plan(resource("AccountRole", "a", name="B"))
    assert (entry.action, entry.statements) == (PlanAction.DROP, ('DROP ROLE "A"',))


CLIENT_SIDE = orjson.dumps({"metadata": {"annotations": {ABANDON: "true"}}}).decode()
FIELDS: dict[str, Any] = {"fieldsV1": {"f:metadata": {"f:annotations": {f"f:{ABANDON}": {}}}}}


@pytest.mark.parametrize(
    ("annotations", "managers", "stays"),
    [
        ({LAST_APPLIED_ANNOTATION: CLIENT_SIDE}, [], False),
        ({LAST_APPLIED_ANNOTATION: "not JSON"}, [], True),
        ({}, [{"operation": "Apply", **FIELDS}], False),
        ({}, [{"operation": "Update", **FIELDS}], True),
    ],
    ids=["client-side apply", "damaged record", "server-side apply", "kubectl annotate"],
)
def test_annotation_that_leaves_a_manifest_is_removed(
    annotations: Mapping[str, str], managers: list[object], *, stays: bool
) -> None:
    stored = Object({"metadata": {"annotations": {ABANDON: "true", **annotations}, "managedFields": managers}})
    applied = apply_manifest({"kind": "Table", "metadata": {"name": "t", "namespace": "n"}}, stored)
    assert (ABANDON in applied.annotations) is stays


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        ({}, True),
        ({"spec": {"name": "D", "transient": 1}}, False),
        ({"spec": {"name": "D"}}, False),
        ({"spec": {"transient": True}}, False),
        ({"metadata": {"name": "d", "labels": {"a": "not valid"}}}, False),
        ({"specs": {}}, False),
    ],
)
def test_schema_check_is_skipped_only_for_a_stored_manifest(change: dict[str, Any], expected: bool) -> None:
    spec = {"name": "D", "transient": True}
    manifest = {"kind": "Database", "metadata": {"name": "d"}, "spec": spec}
    stored = Object({**manifest, "metadata": {"name": "d", "uid": "1"}, "spec": {**spec, "paused": False}})
    assert is_stored(manifest | change, stored) is expected
