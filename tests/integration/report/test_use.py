"""The pages of `freehold report --usage`."""

from __future__ import annotations

from dataclasses import replace
from functools import cache

import pytest
from selenium.webdriver.common.keys import Keys

from freehold_cli.library.account.snapshot import Snapshot
from freehold_cli.library.account.usage.credentials import UnusedCredentials
from freehold_cli.library.account.usage.reader import NO_WAREHOUSE
from freehold_cli.library.account.usage.record import Usage
from tests.harness.fakes.recorded_use import day
from tests.integration.report.page import Page
from tests.unit.cli.commands.report.test_usage import account_with_owner, mixed_account, read_use

pytestmark = pytest.mark.root

UNUSED = f"no recorded use since {day(100)}"
TITLE = "Access without recorded use"
USE = "Recorded use"


@cache
def used() -> Snapshot:
    return read_use(mixed_account())


def test_list_has_each_person_and_schema_with_the_roles(page: Page) -> None:
    page.open(used())
    assert f"2{TITLE}May be incomplete" in page.texts(".tile")
    (token,) = page.rows("Keys and tokens without recorded use")
    assert (token["User"], token["Name"], token["Last used"][:-11]) == ("BEN", "CI", "no recorded use since")
    page.find("#search").send_keys("unused access", Keys.ENTER)
    page.wait_for(TITLE)
    assert [
        (row["User"], row["Schema"], row["Role"], row["Last used"]) for row in page.export(UNUSED.capitalize())
    ] == [
        ("ANA", "SALES.RAW", "ANALYST", UNUSED),
        ("ANA", "SALES.RAW", "FINANCE", UNUSED),
        ("BEN", "SALES.MARTS", "ANALYST", UNUSED),
    ]
    assert [row["User"] for row in page.rows(UNUSED.capitalize())] == ["ANA", "BEN"]
    assert "The record can judge 3 of 4 people with access." in page.texts(".answer")[0]
    assert [list(row.values()) for row in page.rows("People who were not judged")] == [
        ["QUIET", "SALES.MARTS, SALES.OLD, SALES.RAW", "ANALYST", "never", "the record never names the user"]
    ]
    assert {"ETL", "SALES.OLD"} <= {row["Name"] for row in page.rows("Use not known")}
    with page.emulate(width=375):
        assert page.cut_off() == []


def test_users_and_schemas_have_their_last_use(page: Page) -> None:
    page.open(used())
    page.visit("user", "BEN")
    rows = {row["Schema"]: (row["Last used"], row["Last written"], row["Note"]) for row in page.rows(USE)}
    assert rows == {
        "SALES.MARTS": (UNUSED, "", ""),
        "SALES.RAW": (str(day(2)), str(day(20)), ""),
        "SALES.OLD": ("not known", "", "the record never names the schema"),
    }
    page.visit("schema", "SALES.MARTS")
    assert f"Last used{day(30)}" in page.texts(".facts div")
    days = {row["User or share"]: row["Last used"] for row in page.export(USE)}
    assert days == {"ANA": str(day(30)), "BEN": UNUSED, **dict.fromkeys(("ETL", "NEW", "QUIET"), "not known")}
    page.visit("users")
    days = {row["User"]: row["Last used"] for row in page.export("All users")}
    assert (days["ANA"], days["QUIET"]) == (str(day(30)), "not known")


def test_owner_of_a_view_is_listed_apart(page: Page) -> None:
    page.open(read_use(account_with_owner()))
    page.visit("use")
    assert [row["User"] for row in page.rows(UNUSED.capitalize())] == ["ANA"]
    assert [(row["User"], row["Schemas"]) for row in page.rows("Access that a view may need")] == [
        ("BEN", "SALES.MARTS")
    ]
    page.visit("user", "BEN")
    (row,) = (row for row in page.rows(USE) if row["Schema"] == "SALES.MARTS")
    assert (row["Last used"], row["Note"]) == ("not known", "a role of the user owns a view that may read the schema")


def test_unknown_use_never_looks_like_none(page: Page) -> None:
    usage, credentials = Usage(unknown=NO_WAREHOUSE), UnusedCredentials(unknown=NO_WAREHOUSE)
    page.open(replace(used(), usage=usage, unused_credentials=credentials))
    assert f"?{TITLE}Not known" in page.texts(".tile")
    for view in (("use",), ("user", "BEN"), ("schema", "SALES.RAW")):
        page.visit(*view)
        assert f"{USE}{NO_WAREHOUSE}Not known" in page.texts(".bar")
        assert "no recorded use" not in page.texts("main")[0].lower()
