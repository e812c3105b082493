"""`freehold report --usage`, with the role for reports."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from freehold_cli.commands.report.review import review
from freehold_cli.commands.report.unused_access import review_use
from freehold_cli.library.account.snapshot import Snapshot
from freehold_cli.library.account.snapshot_file import dump_snapshot, load_snapshot
from freehold_cli.library.account.usage.reader import MISSING_VIEW, NO_WAREHOUSE
from freehold_cli.library.account.usage.record import SchemaUse
from tests.harness.fakes.estate import Estate
from tests.harness.fakes.grants.granted_account import run_cli
from tests.harness.fakes.recorded_use import day, queried_account, run_script
from tests.unit.cli.library.planner.test_plan_role import PUBLIC_KEY

RAW = ("SALES", "RAW")
MARTS = ("SALES", "MARTS")
_ROLE = "CREATE ROLE X; GRANT ROLE X TO USER CY"
_DATABASE = "GRANT USAGE ON DATABASE SALES TO ROLE X"
_SCHEMA = "GRANT USAGE ON SCHEMA SALES.RAW TO ROLE X"
_SELECT = "GRANT SELECT ON TABLE SALES.RAW.ORDERS TO ROLE X"
_ENTRY = f"{_ROLE}; {_DATABASE}; {_SCHEMA}"
_REPLACE = "CREATE OR REPLACE TABLE SALES.RAW.ORDERS (ID INT)"


def read_use(estate: Estate) -> Snapshot:
    result = run_cli(estate, "report", "--usage", "-o", "json", has_cluster=False)
    assert result.exit_code == 0, result.stderr
    return load_snapshot(result.stdout)


def find_unused(snapshot: Snapshot) -> set[tuple[str, tuple[str, ...]]]:
    assert snapshot.usage
    schemas = review_use(snapshot, snapshot.usage).schemas
    return {(user.name, each.parts) for each in schemas for user in snapshot.graph.bitmaps.decode(each.unused)}


def mixed_account() -> Estate:
    """Add to `queried_account` an analyst who is a service, one who never queried, a new one, and a quiet schema."""
    estate = queried_account()
    older = """
    CREATE USER ETL TYPE = SERVICE; CREATE USER QUIET; CREATE USER NEW; CREATE ROLE FINANCE;
    GRANT ROLE ANALYST TO USER ETL; GRANT ROLE ANALYST TO USER QUIET; GRANT ROLE ANALYST TO ROLE FINANCE;
    GRANT ROLE FINANCE TO USER ANA; CREATE SCHEMA SALES.OLD; CREATE TABLE SALES.OLD.T (ID INT);
    GRANT USAGE ON SCHEMA SALES.OLD TO ROLE ANALYST; GRANT SELECT ON TABLE SALES.OLD.T TO ROLE ANALYST;
    ALTER USER BEN ADD PAT CI DAYS_TO_EXPIRY = 365
    """
    run_script(estate, older, days_ago=200)
    run_script(estate, "GRANT ROLE ANALYST TO USER NEW", days_ago=10)
    for user in ("ETL", "NEW"):
        estate.sql_as("SELECT COUNT(*) FROM SALES.RAW.ORDERS", "ANALYST", user, days_ago=1)
    return estate


def test_snapshot_has_the_use_and_the_summary_counts_it() -> None:
    result = run_cli(mixed_account(), "report", "--usage", "-o", "json", has_cluster=False)
    snapshot = load_snapshot(result.stdout)
    summary = " ".join(result.stderr.split())
    assert result.exit_code == 0
    assert f"Recorded use 2 people have access to 2 schemas with no recorded use since {day(100)}." in summary
    assert "The record can judge 3 of 4 people with access. For the other 1, a lack of use is not known." in summary
    assert "Keys and tokens without recorded use 1 (low)" in summary
    assert snapshot.usage
    assert SchemaUse("BEN", RAW, day(2), day(20)) in snapshot.usage.of_user("BEN")
    assert find_unused(snapshot) == {("ANA", RAW), ("BEN", MARTS)}


@pytest.mark.slow
@pytest.mark.parametrize(("days_ago", "is_listed"), [(101, True), (100, False)])
def test_access_from_the_first_day_of_the_record_is_not_older(days_ago: int, is_listed: bool) -> None:
    estate = mixed_account()
    run_script(estate, "REVOKE ROLE ANALYST FROM USER BEN; GRANT ROLE ANALYST TO USER BEN", days_ago=days_ago)
    assert (("BEN", MARTS) in find_unused(read_use(estate))) is is_listed


@pytest.mark.slow
@pytest.mark.parametrize(
    ("older", "newer", "is_listed"),
    [
        (f"{_ENTRY}; {_SELECT}", "", True),
        (f"{_ENTRY}; {_SELECT.replace('SELECT', 'INSERT')}", "", True),
        (f"{_ENTRY}; {_SELECT.replace('SELECT', 'REFERENCES')}", "", False),
        (f"{_ENTRY}; {_SELECT}", "GRANT ROLE ANALYST TO USER CY", True),
        (f"{_ENTRY}; {_SELECT}", f"{_REPLACE}; {_SELECT}", True),
        (f"{_ENTRY}; {_SELECT}", "REVOKE ROLE X FROM USER CY; GRANT ROLE X TO USER CY", False),
        (f"{_ENTRY}; {_SELECT}", "ALTER USER CY SET DISABLED = TRUE", False),
        (f"{_ROLE}; {_DATABASE}; {_SELECT}", _SCHEMA, False),
        (_ENTRY, _SELECT, False),
    ],
)
def test_only_older_access_is_listed(older: str, newer: str, is_listed: bool) -> None:
    estate = queried_account()
    setup = """
    CREATE USER CY; CREATE TABLE SALES.MARTS.T (ID INT); CREATE ROLE OWN; GRANT ROLE OWN TO USER CY;
    GRANT USAGE ON DATABASE SALES TO ROLE OWN; GRANT USAGE ON SCHEMA SALES.MARTS TO ROLE OWN;
    GRANT SELECT ON TABLE SALES.MARTS.T TO ROLE OWN; GRANT USAGE ON WAREHOUSE W TO ROLE OWN;
    """
    run_script(estate, setup + older, days_ago=200)
    estate.sql_as("SELECT COUNT(*) FROM SALES.MARTS.T", "OWN", "CY", days_ago=50)
    if newer:
        run_script(estate, newer, days_ago=5)
    assert (("CY", RAW) in find_unused(read_use(estate))) is is_listed


@pytest.mark.slow
@pytest.mark.parametrize(("warehouse", "reason"), [("W", MISSING_VIEW), ("", NO_WAREHOUSE)])
def test_unknown_use_is_one_line_and_changes_nothing_else(warehouse: str, reason: str, tmp_path: Path) -> None:
    estate = queried_account(has_view=False)
    estate.warehouse = warehouse
    (rules := tmp_path / "rules.yaml").write_text("rules: [{name: A, role: ANALYST, only: {users: [ANA, BEN]}}]")
    arguments = ("report", "--rules", str(rules), "-o", "json")
    plain, result = (run_cli(estate, *arguments, *more, has_cluster=False) for more in ((), ("--usage",)))
    summary = " ".join(result.stderr.split())
    assert (plain.exit_code, result.exit_code) == (0, 0)
    assert (summary.count(reason), "no recorded use" in summary) == (1, False)
    assert "1 rule: no grant breaks it." in summary
    before = load_snapshot(plain.stdout)
    after = replace(load_snapshot(result.stdout), usage=None, unused_credentials=None, taken_at=before.taken_at)
    assert dump_snapshot(after) == dump_snapshot(before)


_VIEW = "VIEW SALES.RAW.OWN"
_ON_MARTS = "SELECT ID FROM SALES.MARTS.REVENUE"


def account_with_owner(name: str = _VIEW, definition: str = f"AS {_ON_MARTS}") -> Estate:
    """Return `mixed_account`, in which BEN inherits the role that owns an object. The record lacks his use of MARTS."""
    estate = mixed_account()
    script = f"""
    CREATE ROLE BUILDER; CREATE ROLE LEAD; GRANT ROLE BUILDER TO ROLE LEAD; GRANT ROLE LEAD TO USER BEN;
    GRANT USAGE ON DATABASE SALES TO ROLE BUILDER; GRANT USAGE ON SCHEMA SALES.MARTS TO ROLE BUILDER;
    GRANT SELECT ON VIEW SALES.MARTS.REVENUE TO ROLE BUILDER; CREATE {name} {definition};
    GRANT OWNERSHIP ON {name} TO ROLE BUILDER
    """
    run_script(estate, script, days_ago=1)
    return estate


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "definition", "is_listed"),
    [
        (_VIEW, f"AS {_ON_MARTS}", False),
        ("FUNCTION SALES.RAW.OWN()", f"RETURNS NUMBER AS $${_ON_MARTS}$$", False),
        (_VIEW, "AS SELECT 1 AS ID", False),
        (_VIEW, "AS SELECT ID FROM SALES.RAW.ORDERS", True),
        ("TABLE SALES.RAW.OWN", "(ID INT)", True),
    ],
    ids=["view", "function", "view without listed sources", "view on another schema", "table"],
)
def test_use_is_not_known_for_the_owner_of_a_view_on_the_schema(name: str, definition: str, is_listed: bool) -> None:
    unused = find_unused(read_use(account_with_owner(name, definition)))
    assert (("BEN", MARTS) in unused, ("ANA", RAW) in unused) == (is_listed, True)


@pytest.mark.slow
def test_any_view_may_read_the_schema_if_the_dependencies_are_not_known() -> None:
    snapshot = read_use(account_with_owner(_VIEW, "AS SELECT ID FROM SALES.RAW.ORDERS"))
    assert find_unused(replace(snapshot, views=None)) == {("ANA", RAW)}


@pytest.mark.slow
@pytest.mark.parametrize(("warehouse", "name"), [("W", "PUBLIC_KEY_1"), ("", "not known")])
def test_keys_whose_use_is_not_known_have_their_holders_and_an_action(warehouse: str, name: str) -> None:
    estate = queried_account()
    key = "".join(line for line in PUBLIC_KEY.splitlines() if "-----" not in line)
    run_script(estate, f"CREATE USER ETL TYPE = SERVICE RSA_PUBLIC_KEY = '{key}'", days_ago=200)
    estate.warehouse = warehouse
    (finding,) = (each for each in review(read_use(estate)) if each.key == "unused-credentials")
    assert [tuple(map(str, row)) for row in finding.rows] == [("USER ETL", "key pair", name, "not known", "never")]
    assert "LOGIN_HISTORY" in finding.action
