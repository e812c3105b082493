"""The page as an auditor uses it: its limits, exports and filters, on paper and on a phone."""

from __future__ import annotations

from dataclasses import replace

import pytest
from selenium.webdriver.common.keys import Keys

from freehold_cli.commands.report.review import review
from tests.integration.report.company import company, company_with_gap
from tests.integration.report.page import Page

pytestmark = pytest.mark.root

USERS = "All users"
WRITABLE = "Writable tables and stages"
VIEWS = (("",), ("changes",), ("users",), ("objects",), ("user", "JANE"), ("table", f"D.S.{'LONG' * 40}"))


def test_not_known_never_looks_like_none(page: Page) -> None:
    page.open(*company())
    page.visit("database-role", "SNOWFLAKE.USAGE_VIEWER")
    assert [text.partition(":")[0] for text in page.texts("#answer, #writes")] == ["Not known"] * 2
    page.visit("role", "COST_AUDITOR")
    assert "Not counted, because Snowflake or the provider defines it" in page.texts(".answer")[0]
    page.visit("user", "JOE")
    assert page.texts("#writes") == ["JOE can write no table or stage."]
    assert "Copies of data cannot be seen." in page.texts(".answer")[0]

    page.open(*company_with_gap())
    page.visit("user", "JOE")
    assert page.texts("#writes") == ["Not known: no table or stage was found that JOE can write."]
    assert "Not read in full: members." in page.texts(".answer")[0]
    assert "None" not in page.texts(".tools")
    page.visit("users")
    (joe,) = (row for row in page.rows(USERS) if row["User"] == "JOE")
    assert {joe[column] for column in ("State", "Type", "Credentials", "MFA", "Last login")} == {"not known"}
    page.visit("roles")
    assert "0" not in {row["Users who hold it"] for row in page.rows("Roles, shares and applications")}


def test_owner_writes_and_is_found_by_any_privilege(page: Page) -> None:
    page.open(*company())
    page.visit("user", '"bo.li"')
    assert page.texts("#writes") == ['"bo.li" can write 13 tables and stages in RAW. "bo.li" owns 13 objects.']
    for title in ("Usable privileges", WRITABLE):
        page.filter(title, "insert")
        assert [row["Privileges"] for row in page.rows(title)] == ["OWNERSHIP"] * 13
    page.press(Keys.TAB * 6, Keys.ENTER)  # past the export and four headings, to the first name
    page.wait_for("RAW.AREA_0.LOADED_0")
    assert " can write LOADED_0" in page.texts("#answer")[0]
    page.start_printing()
    assert {'"bo.li"', "USER_0"} < {row["User"] for row in page.rows("Users with access")}
    page.visit("user", "JANE")
    assert [row["Privileges"] for row in page.rows(WRITABLE) if row["Name"] == "D.S.T1"] == ["INSERT WITH GRANT OPTION"]


def test_exports_have_one_value_in_a_cell_and_the_names_of_other_systems(page: Page) -> None:
    page.open(*company())
    page.visit("users")
    rows = page.export(USERS)
    assert {row["User"] for row in rows} == {user.parts[0] for user in company().snapshot.users}
    assert {row["Email"] for row in rows if row["User"] == "bo.li"} == {"bo@example.com"}
    held = {row["Role"]: (row["State"], row["Granted"], row["Through"]) for row in rows if row["User"] == "USER_7"}
    assert (held["TEAM"], held["READER"]) == (("disabled", "directly", ""), ("disabled", "inherited", "TEAM"))
    paths = {row["Shortest path (there may be others)"] for row in rows}
    assert "USER_7 → TEAM → READER" in paths
    credentials = page.export(USERS, "Export credentials")
    origin = company().snapshot.account, f"{company().snapshot.taken_at:%Y-%m-%d %H:%M} UTC"
    assert {(row["Account"], row["Read at"]) for row in (*rows, *credentials)} == {origin}
    assert [row["Credential"] for row in credentials if row["User"] == "bo.li"] == ["password"]

    page.visit("review", "inactive-users")
    rows = page.export("Disabled or unused users that hold roles")
    assert {row["Roles"] for row in rows if row["User"] == "USER_7"} == {"ANALYST", "TEAM", "TEAM_0", ""}


def test_search_finds_findings_and_each_has_its_own_title(page: Page) -> None:
    page.open(*company())
    for query, title in (("mfa", "Users with a password and no MFA"), ("duties", "Broken rule: Duties")):
        page.find("#search").send_keys(query, Keys.ENTER)
        page.wait_for(title)
    for finding in review(company().snapshot):
        page.visit("review", finding.key)
        assert page.browser.title == f"{finding.title} · Access review"
        assert len(page.texts(".action")) == bool(finding.rows)


def test_filter_finds_what_the_search_finds_and_survives_back(page: Page) -> None:
    page.open(*company())
    for query in ("lindqvist bo", "bo@example", 'user "BO.LI"'):
        page.visit("search", query)
        assert [row["Name"] for row in page.rows("Matches")] == ['"bo.li"']
        page.visit("users")
        page.filter(USERS, query)
        assert [row["User"] for row in page.rows(USERS)] == ['"bo.li"']
    page.filter(USERS, "user_1")
    for _ in range(2):
        page.click("th button", "User")
    shown = page.rows(USERS)
    page.click("td a", "USER_19")
    page.wait_for("USER_19")
    page.browser.back()
    page.wait_for("Users")
    assert (page.rows(USERS), shown[0]["User"]) == (shown, "USER_19")
    assert page.find("input[type=search]").get_property("value") == "user_1"


def test_filter_matches_a_phrase_within_one_cell(page: Page) -> None:
    snapshot = company().snapshot
    users = [user for user in snapshot.users if user.details]
    enrolled = (
        replace(user, details=user.details and replace(user.details, has_mfa=user.name != "JOE")) for user in users
    )
    page.open(replace(snapshot, users=tuple(enrolled)))
    page.visit("users")

    def found(query: str) -> set[str]:
        page.filter(USERS, query)
        return {row["User"] for row in page.rows(USERS)}

    for query in ("not enrolled", "Not  Enrolled ", "no MFA", "without mfa"):
        assert found(query) == {"JOE"}
    for query in ("enrolled", "with MFA"):
        assert found(query) == {user.name for user in users} - {"JOE"}
    assert found("password enabled") == set()
    assert found("bo.li, password, enabled") == {'"bo.li"'}


def test_database_that_is_named_like_an_email_address_keeps_its_name(page: Page) -> None:
    page.open(*company())
    page.visit("table", '"sales@example.com".PUBLIC."a.b"')
    assert page.texts("h1") == ['"sales@example.com".PUBLIC."a.b"']
    page.click("h1 a", '"sales@example.com"')
    page.wait_for('"sales@example.com"')
    page.visit("")
    assert "USER$" not in page.texts(".hint")[0]


def test_new_administrator_and_dropped_tables_are_one_row_each(page: Page) -> None:
    page.open(*company())
    page.visit("changes")
    assert [row["Subject"] for row in page.rows("Gains access") if row["Subject"] != "PUBLIC"] == ["USER_2"]
    assert [row["Subject"] for row in page.rows("Loses access")] == ["USER_4", "database PREP"]


def test_phone_and_paper_cut_off_nothing(page: Page) -> None:
    page.open(*company_with_gap())
    for view in VIEWS:
        page.visit(*view)
        with page.emulate(width=375):
            assert page.cut_off() == []
        # The printable width of A4.
        with page.emulate(width=718, media="print"):
            page.start_printing()
            assert (page.cut_off(), page.texts("details:not([open])")) == ([], [])
            assert not page.find("th button").is_displayed()
