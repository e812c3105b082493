"""The page names all whom a rule on an object would find, and the limits of that answer."""

from __future__ import annotations

from functools import cache

import pytest

from freehold.base.identifiers import qualified_as_needed
from freehold_cli.commands.report.rule_check import check_rules
from freehold_cli.library.account.snapshot import Snapshot
from freehold_cli.library.account.snapshot_file import load_snapshot
from freehold_cli.library.rules.exposure import Exposure
from freehold_cli.library.rules.file import parse_rules
from tests.harness.fakes.grants.random_account import random_account
from tests.integration.report.page import Page, take_snapshot
from tests.unit.cli.commands.report.test_rules import PAYROLL_RULES, RELEASES, UNLISTED, WAYS, payroll_account

pytestmark = pytest.mark.root

POWERS = "Can give itself access"
_READ_ANSWER = """
const [type, name] = arguments;
const object = entities.get(`${type} ${name}`);
const exposure = new Exposure(object);
const attaining = (each) => findAttainable(each).some((row) => row.object === object);
const sets = [exposure.having.keys(), exposure.powers.keys(), principals.filter(attaining)];
return [...sets.map((set) => [...set].map((each) => each.index)), exposure.findUnlisted().length];
"""


@cache
def all_ways() -> Snapshot:
    """Return an account in which each way has a role and a user of its own, such as EVE_0."""
    statements = dict.fromkeys(UNLISTED[each].replace(".X", f".{each[0]}") for each in ("PROCEDURE", "TASK"))
    for number, way in enumerate(WAYS.values()):
        own = f"CREATE ROLE OTHER; CREATE USER EVE; GRANT ROLE OTHER TO USER EVE; {way}"
        own = own.replace("OTHER", f"OTHER_{number}").replace("EVE", f"EVE_{number}").replace(".V", f".V{number}")
        statements.update(dict.fromkeys(own.replace(f"APP.V{number}", "APP.V").split("; ")))
    return take_snapshot(payroll_account(*statements))


def eve(way: str) -> str:
    return f"EVE_{list(WAYS).index(way)}"


def assert_agrees_with_rules(page: Page, snapshot: Snapshot) -> None:
    page.open(snapshot)
    exposure = Exposure(snapshot.graph, snapshot.views, [each.parts for each in snapshot.objects])
    for each in snapshot.objects:
        if each.type != "WAREHOUSE" and each.parts[0] != "SNOWFLAKE" and "INFORMATION_SCHEMA" not in each.parts:
            name = qualified_as_needed(each.parts)
            *sets, unlisted = page.browser.execute_script(_READ_ANSWER, each.type, name)
            having, powers, attaining = (sum(1 << index for index in indexes) for indexes in sets)
            access = exposure.of([(*each.parts, "*", "*")[:3]])
            assert (having, having | powers, unlisted) == (access.having, access.able, len(access.unlisted)), name
            assert attaining == (powers if each.parts[2:] else 0), name


def test_every_object_and_user_agrees_with_the_rules(page: Page) -> None:
    assert_agrees_with_rules(page, all_ways())


@pytest.mark.parametrize("seed", range(2))
def test_random_account_agrees_with_the_rules(page: Page, seed: int) -> None:
    assert_agrees_with_rules(page, take_snapshot(random_account(seed)))


def test_table_has_each_way_and_its_limits_also_in_the_export(page: Page) -> None:
    page.open(all_ways())
    page.visit("table", "HR.PAY.PAYROLL")
    assert "does not list the sources of 1 procedure and 1 task, which may expose the data" in page.texts(".answer")[0]
    assert "can give themselves access" in page.texts("#powers")[0]
    page.click("button", "Export the answer")
    rows = {row["Name"]: row for row in page.take_download()}
    assert set(map(eve, WAYS)) < rows.keys()
    expected = {
        "grant to a user": ("can read", eve("grant to a user")),
        "function": ("may read", "M.PUBLIC.F(NUMBER) → HR.PAY.PAYROLL"),
        "view on a function": ("may read", "M.PUBLIC.F(NUMBER) → HR.PAY.PAYROLL"),
        "stream": ("may read", "M.PUBLIC.S → HR.PAY.PAYROLL"),
        "writer": ("other access", "UPDATE ON TABLE HR.PAY.PAYROLL"),
        "future grant": ("other access", "SELECT ON FUTURE TABLES IN DATABASE HR"),
        "owner of a user": ("can give itself access", "OWNERSHIP ON USER ANA"),
        "owner of a view's schema": ("can give itself access", "OWNERSHIP ON SCHEMA M.PUBLIC"),
    }
    for way, (access, end) in expected.items():
        assert (rows[eve(way)]["Access"], rows[eve(way)]["Path"][-len(end) :]) == (access, end), way
    assert rows["M.PUBLIC.T"]["Access"] == "its sources are not listed"
    with page.emulate(width=375):
        assert page.cut_off() == []


def test_user_and_rule_show_a_power_as_one(page: Page) -> None:
    page.open(all_ways(), check=check_rules(parse_rules(PAYROLL_RULES, "rules.yaml"), all_ways()))
    owner = eve("owner of a user")
    path = f"{owner} → {owner.replace('EVE', 'OTHER')} → OWNERSHIP ON USER ANA"
    page.visit("user", owner)
    assert page.texts("#powers") == [f"{owner} can give itself access to 1 more object in HR."]
    assert page.rows(POWERS) == [{"Name": "HR.PAY.PAYROLL", "Type": "Table", "Path": path}]
    page.visit("user", eve("function"))
    assert "HR.PAY.PAYROLL" in {row["Name"] for row in page.rows("May read through a view")}
    page.visit("rule", "Payroll")
    paths = {row["Name"]: row["Path"] for row in page.export("Broken rule: Payroll")}
    assert paths[owner] == f"{path} can give itself access"
    assert "can give itself" not in paths[eve("writer")]
    assert len(page.rows("Objects with unlisted sources")) == 2


def test_snapshots_of_earlier_releases_do_not_show_that_nobody_else_has_access(page: Page) -> None:
    for file in sorted(RELEASES.glob("*/snapshot.json")):
        snapshot = load_snapshot(file.read_text())
        if snapshot.follows_all_types:
            continue  # since 0.2.0, a snapshot has all that these tables need
        page.open(snapshot)
        table = next(each for each in snapshot.objects if each.type == "TABLE")
        page.visit("table", table.name)
        for title in ("Other access", POWERS):
            (text,) = (each for each in page.texts("section .bar") if each.startswith(title))
            assert "may be incomplete" in text or text.endswith("Not known")
