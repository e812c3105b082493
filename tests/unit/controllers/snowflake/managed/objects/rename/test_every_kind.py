"""Tests the rename of each kind's sample while all other samples exist, also with names that need quotes."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Container, Iterator, Sequence
from dataclasses import asdict, replace
from typing import Any
from unittest.mock import AsyncMock

import pytest

from freehold.base.identifiers import qualified, quote, split
from freehold.kube.objects import Key
from freehold.snowflake import role_script
from freehold.snowflake.client.error_codes import ErrorClass
from freehold.snowflake.client.errors import OutcomeUnknown
from freehold.snowflake.client.session import parse_session_info
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.model.observation import Row
from freehold.snowflake.planner import hashes
from freehold.snowflake.role_options import AbsenceProof
from freehold_cli.library.planner.snowflake.reconciled import SQL_BODIES_WARNING
from freehold_cli.library.planning.output import PlanAction
from freehold_controllers.snowflake.managed.base.connector import VerifiedLogin
from tests.harness.claim_records import issue_token
from tests.harness.fakes import emulated_account
from tests.harness.fakes.estate import Estate
from tests.harness.fakes.reconciler import ACCOUNT, SETTINGS, FakeConnector
from tests.harness.sample_manifests import GATEWAY_INTEGRATION, create_sample_roles, grantable_kinds, load_sample
from tests.harness.tenants.seed import sample_accounts

RENAMABLE = frozenset(name for name, kind in KINDS.items() if kind.renamable)


def ref(kind: str) -> dict[str, str]:
    return {"name": load_sample(kind)["metadata"]["name"]}


def specs() -> dict[tuple[str, str], dict[str, Any]]:
    """Return the samples by kind and name, and resources that name objects in other ways. All use references."""
    kinds = grantable_kinds()
    found = {(kind.name, ref(kind.name)["name"]): dict(load_sample(kind.name)["spec"]) for kind in kinds}
    for kind, target in (("GrantOwnership", "Sequence"), ("TagAssociation", "Schema")):
        spec = found[kind, ref(kind)["name"]]
        del spec["objectName"]
        spec["objectRef"] = {"kind": target, **ref(target)}
    found["AccountRoleAssignment", ref("AccountRoleAssignment")["name"]]["toRole"] = "DATA_STEWARD"
    # An attached function is not renamed.
    attachment = found["DataMetricFunctionAttachment", ref("DataMetricFunctionAttachment")["name"]]
    del attachment["functionRef"]
    attachment["functionName"] = "SNOWFLAKE.CORE.NULL_COUNT"
    # A view breaks when the table in its query is renamed.
    found["View", ref("View")["name"]]["statement"] = "SELECT 'EU', 'EUR'"
    parents = {"databaseRef": ref("Database"), "schemaRef": ref("Schema")}
    lines, analyst = {"name": "lines"}, {"accountRoleRef": ref("AccountRole")}
    tables = {"objectTypePlural": "TABLES", "inSchemaRef": ref("Schema")}
    columns = [
        {"name": "ID", "type": "NUMBER"},
        {"name": "NOTE", "type": "VARCHAR", "maskingPolicy": {"policyRef": ref("MaskingPolicy")}},
    ]
    foreign_key = {"referencesTableRef": ref("Table"), "referencesColumns": ["ID"]}
    grant = "GrantPrivilegesToAccountRole"
    return found | {
        ("Table", "lines"): {**parents, "name": "LINES", "columns": columns},
        ("TableConstraint", "fk"): {
            "name": "FK", "type": "FOREIGN KEY", "tableRef": lines, "columns": ["ID"],
            "foreignKeyProperties": foreign_key,
        },
        (grant, "all"): {**analyst, "privileges": ["SELECT"], "onSchemaObject": {"all": tables}},
        (grant, "future"): {**analyst, "privileges": ["INSERT"], "onSchemaObject": {"future": tables}},
        (grant, "routine"): {
            **analyst,
            "privileges": ["USAGE"],
            "onSchemaObject": {"objectType": "FUNCTION", "objectRef": {"kind": "FunctionSQL", **ref("FunctionSQL")}},
        },
        ("GrantOwnership", "future"): {**analyst, "future": {**tables, "objectTypePlural": "SECRETS"}},
        # No sample has this type. Freehold could not drop one that the database role owns.
        ("GrantOwnership", "in-database"): {
            "databaseRoleRef": ref("DatabaseRole"), "future": {**tables, "objectTypePlural": "MODELS"},
        },
    }  # fmt: skip


def empty_estate(role: str = "R") -> Estate:
    absence = AbsenceProof.MANAGE_GRANTS
    granted = role_script.required_grants(KINDS.values(), role, absence, warehouse="READING")
    script = [line for line in role_script.render_script(granted, role, absence) if not line.startswith("--")]
    roles = create_sample_roles(quote(role))
    accounts = sample_accounts()
    estate = Estate(["CREATE WAREHOUSE READING", *script, *roles, *GATEWAY_INTEGRATION], *accounts)
    estate.role, estate.warehouse = role, "READING"
    estate.apply_provider_config(role=role)
    return estate


async def sample_estate(kinds: Container[str] = KINDS) -> Estate:
    estate = empty_estate()
    for (kind, name), spec in specs().items():
        if kind in kinds:
            estate.apply(kind, name, spec)
    await estate.settle()
    assert not estate.errors
    return estate


def with_entry_names(kind: str, spec: dict[str, Any], rename: Callable[[str], str]) -> dict[str, Any]:
    """Return a spec with other names in the entries of a RoleAccess, which cannot use references."""
    return spec | {
        field: [each | {"name": qualified(map(rename, split(each["name"])))} for each in spec[field]]
        for field in (("warehouses", "databases") if kind == "RoleAccess" else ())
    }


def renamed_specs(estate: Estate, name: str) -> dict[Key, dict[str, Any]]:
    """Return all specs, with the name of each renamable object passed through a format string."""
    stored = {key: with_entry_names(key.kind, estate.stored(key)["spec"], name.format) for key in estate.keys}
    return {
        key: spec | ({"name": name.format(spec["name"]), "previousName": spec["name"]} if key.kind in RENAMABLE else {})
        for key, spec in stored.items()
    }


def confirm_renames(estate: Estate, manifests: dict[Key, dict[str, Any]]) -> None:
    """Set the token for the new name on each resource whose rename can harm dependents."""
    for key, spec in manifests.items():
        kind = KINDS[key.kind]
        if any(each.rename for each in kind.harms):
            needed = hashes.change_hashes(kind, kind.spec.model_validate(spec), ["name"])
            estate.confirm(key, issue_token(estate.kube, estate.stored(key), needed))


def without_text_updates(sent: Sequence[str]) -> list[str]:
    """Omit the updates of names that are stored as text: warehouses, a stage's format, and those in definitions."""
    update = (
        r"ALTER (ALERT|TASK|DYNAMIC TABLE) .* (SUSPEND|RESUME|SET WAREHOUSE = .*)|ALTER STAGE .* SET FILE_FORMAT = .*"
        r"|(?s:CREATE OR ALTER SEMANTIC VIEW .*)"
    )
    return [each for each in sent if not re.fullmatch(update, each)]


def moved_specs(estate: Estate) -> dict[Key, dict[str, Any]]:
    """Return all specs, with each movable object of a schema in the schema PUBLIC."""
    manifests = {key: dict(estate.stored(key)["spec"]) for key in estate.keys}
    for key, spec in manifests.items():
        if KINDS[key.kind].movable and spec.pop("schemaRef", None):
            spec.update(databaseRef=ref("Database"), schemaName="PUBLIC", previousSchemaName="RAW")
    return manifests


@pytest.mark.slow
@pytest.mark.parametrize(
    "kinds",
    [
        pytest.param(("Database", "Schema", "View", "Tag", "TagAssociation"), id="few"),
        pytest.param(KINDS, id="all", marks=pytest.mark.exhaustive),
    ],
)
async def test_samples_are_moved(kinds: Container[str]) -> None:
    estate = await sample_estate(kinds)
    claims, manifests = len(estate.claims), moved_specs(estate)
    moved = [
        estate.edit(key, schemaRef=None, **spec) for key, spec in manifests.items() if "previousSchemaName" in spec
    ]
    # The samples inherit a tag.
    assert await estate.reconcile(*moved) == []
    sent = []
    for _ in range(3):
        for key in moved:
            if "ConfirmationRequired" in estate.sync_error(key):
                estate.confirm(key)
        sent += await estate.settle(moved)
    sent += await estate.settle()
    # The tables leave the rules on their schema, and a semantic view has their names in its definition.
    expected = "REVOKE (SELECT|INSERT) |CREATE OR ALTER SEMANTIC VIEW |.* RENAME TO "
    assert (estate.errors, [each for each in sent if not re.match(expected, each)]) == ({}, [])
    assert (sum("RENAME TO" in each for each in sent), len(estate.claims)) == (len(moved), claims)


@pytest.mark.slow
async def test_every_sample_is_renamed_as_planned() -> None:
    estate = await sample_estate()
    claims, manifests = len(estate.claims), renamed_specs(estate, "{}_2")
    confirm_renames(estate, manifests)
    changes = [each for each in await estate.plan(manifests) if each.action is not PlanAction.NONE]
    others = [each for each in changes if each.action is not PlanAction.RENAME]
    assert [each for each in others if each.reason or without_text_updates(each.statements)] == []
    assert all(SQL_BODIES_WARNING in each.notes for each in changes if each not in others)
    for key, spec in manifests.items():
        estate.edit(key, **spec)
    sent = await estate.settle()
    assert estate.errors == {}
    assert sorted(sent) == sorted(statement for each in changes for statement in each.statements)
    renames = sum(key.kind in RENAMABLE for key in manifests)
    assert (len(without_text_updates(sent)), len(estate.claims)) == (renames, claims)
    assert not re.search(r'"(SALES|RAW|ANALYST)\\"', json.dumps([each.spec for each in estate.claims]))


@pytest.mark.slow
async def test_every_sample_that_is_renamed_by_hand_is_reported_and_not_recreated() -> None:
    estate, failures = await sample_estate(), {}
    identities = {each.holder.resource_key: each.identity.identity for each in estate.claim_specs if each.ownership}
    keys = [key for key in estate.keys if key.kind in RENAMABLE and not KINDS[key.kind].has_bindings]
    for key in keys:
        kind, old = KINDS[key.kind], identities[key]
        new = old.with_name(f"{old.own_name}_2")
        estate.sql(kind.build_rename(kind.target_for(old.name), new).text, "R")
        sent = await estate.reconcile(key)
        error = estate.sync_error(key)
        estate.sql(kind.build_rename(kind.target_for(new.name), old).text, "R")
        sent += await estate.reconcile(key)
        if sent or estate.sync_error(key) or not (error.startswith("RenamedExternally") and new.fqn in error):
            failures[key] = (sent, error, estate.sync_error(key))
    assert failures == {}
    assert {key.kind for key in keys} == RENAMABLE - {"TableConstraint"}


QUOTED_ROLE = 'free "hold".role'
NAME_COLUMNS = ("owner", "database_name", "catalog_name", "schema_name", "warehouse", "query_warehouse")


def with_quoted_names(statement: str, rows: Sequence[Row]) -> Iterator[Row]:
    """Quote the names in the columns of SHOW that the emulator prints bare."""
    for row in rows:
        bare = (name for name in NAME_COLUMNS if statement.startswith("SHOW") and isinstance(row.get(name), str))
        yield {**row, **{name: quote(str(row[name])) for name in bare if re.match(r"[^\"].* ", str(row[name]))}}


@pytest.fixture
def estate(monkeypatch: pytest.MonkeyPatch) -> Estate:
    """An empty account in which the name of Freehold's role needs quotes."""
    login = VerifiedLogin(replace(SETTINGS, role=QUOTED_ROLE), QUOTED_ROLE, ACCOUNT)
    monkeypatch.setattr(FakeConnector, "login", AsyncMock(return_value=login))
    monkeypatch.setattr(emulated_account, "ACCOUNT_FACTS", replace(emulated_account.ACCOUNT_FACTS, role=QUOTED_ROLE))
    return empty_estate(QUOTED_ROLE)


@pytest.mark.parametrize(("kind", "spec"), [("Database", {}), ("NetworkPolicy", {"allowedIPList": ["192.0.2.1"]})])
async def test_quoted_owner_is_recognized_after_a_lost_response(
    estate: Estate, kind: str, spec: dict[str, Any]
) -> None:
    def lose(statement: str) -> None:
        estate.sql(statement, QUOTED_ROLE)
        raise OutcomeUnknown("no answer", error_class=ErrorClass.TRANSIENT)

    estate.before_write, estate.rewrite_rows = lose, with_quoted_names
    await estate.reconcile(estate.apply(kind, "x", {"name": "X", **spec}))
    assert (await estate.settle(), estate.errors) == ([], {})


@pytest.mark.slow
@pytest.mark.parametrize(
    "quoted",
    [pytest.param(False, id="printed bare", marks=pytest.mark.exhaustive), pytest.param(True, id="printed in quotes")],
)
async def test_lifecycle_with_names_that_need_quotes(estate: Estate, quoted: bool) -> None:
    if quoted:
        estate.rewrite_rows = with_quoted_names

    def special(name: str) -> str:
        # A Streamlit app needs an uppercase warehouse, and a JavaScript routine needs a JavaScript name.
        if name in ("EMPTY_TABLE", "INITIALS"):
            return name.lower()
        return f'{name} "1".2' if name == "LOADING" else f'{name.lower()} "1".2'

    for (kind, name), sample in specs().items():
        # Container services support only names that need no quotes.
        if kind in ("ComputePool", "ImageRepository", "Service", "ServiceRoleAssignment"):
            continue
        spec = sample | ({"name": special(sample["name"])} if "name" in sample else {})
        for field in spec.keys() & {"copyStatement", "query", "statement"}:
            spec[field] = re.sub(r"SALES[.\w]+", lambda found: qualified(map(special, split(found[0]))), spec[field])
        estate.apply(kind, name, with_entry_names(kind, spec, special))
    await estate.settle()
    assert (estate.errors, await estate.settle()) == ({}, [])
    adopted = (each for each in estate.claim_specs if each.ownership and each.ownership.origin == "adopted")
    assert {each.holder.kind for each in adopted} == {"GrantOwnership"}

    changed = [
        key
        for key in estate.keys
        if "comment" in KINDS[key.kind].spec.model_fields and key.kind not in ("MCPServer", "TableConstraint")
    ]
    for key in changed:
        estate.edit(key, comment="changed")
    assert (len(await estate.settle()) >= len(changed), estate.errors) == (True, {})

    manifests = renamed_specs(estate, "{}_2")
    confirm_renames(estate, manifests)
    for key, spec in manifests.items():
        estate.edit(key, **spec)
    sent = without_text_updates(await estate.settle())
    assert ([each for each in sent if " RENAME " not in each], estate.errors) == ([], {})

    for bindings in (True, False):
        for key in estate.keys:
            if KINDS[key.kind].has_bindings is bindings:
                estate.delete(key)
        await estate.settle()
    assert (estate.errors, estate.claims) == ({}, [])


def test_current_user_and_role_may_be_printed_in_quotes() -> None:
    info = parse_session_info(
        [{**asdict(emulated_account.ACCOUNT_FACTS), "user": '"a@b"', "role": quote(QUOTED_ROLE)}], ""
    )
    assert (info.user, info.role) == ("a@b", QUOTED_ROLE)
