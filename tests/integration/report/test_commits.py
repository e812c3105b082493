"""The line of platform.yaml that declares a grant, on the pages and in the exports."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

import pytest

from freehold_cli.commands.report.rule_check import check_rules
from freehold_cli.library.git import Change
from freehold_cli.library.platform.declaring_lines import DeclaringLines
from freehold_cli.library.platform.file import parse_file
from freehold_cli.library.rules.file import parse_rules
from tests.harness.fakes.recorded_use import queried_account
from tests.integration.report.page import Page, take_snapshot

pytestmark = pytest.mark.root

PLATFORM = "databases: {SALES: {schemas: [RAW]}}\nroles: {ANALYST: {read: [SALES.RAW]}}\npeople: {ANA: [ANALYST]}\n"
RULES = "rules: [{name: Orders, objects: [SALES.RAW.*], only: {users: [BEN]}}]"
AUTHOR = '<img src="x">, </script> & Co'


def test_grants_and_memberships_name_their_line(page: Page) -> None:
    snapshot = take_snapshot(queried_account())
    root = parse_file(PLATFORM, [])
    assert root
    lines = DeclaringLines(root, {3: Change("a" * 40, AUTHOR, date(2026, 3, 1))}, snapshot.taken_at)
    page.open(replace(snapshot, lines=lines), check=check_rules(parse_rules(RULES, "rules.yaml"), snapshot))
    membership = f"platform.yaml:3, commit aaaaaaaaa by {AUTHOR} on 2026-03-01"

    page.visit("users")
    declared = {row["User"]: row["Declared by"] for row in page.export("All users") if row["Role"] == "ANALYST"}
    assert declared == {"ANA": membership, "BEN": "not in platform.yaml"}
    page.visit("user", "ANA")
    assert membership in page.texts("td")
    page.visit("table", "SALES.RAW.ORDERS")
    assert {"platform.yaml:2, not committed", "not in platform.yaml"} < set(page.texts("td"))

    page.visit("rule", "Orders")
    assert "Only BEN and the administrators may have access to SALES.RAW.*." in page.texts(".broken p")[0]
    (row,) = page.export("Broken rule: Orders")
    assert row["Declared by"] == f"ANALYST: {membership} SELECT: platform.yaml:2, not committed"
    page.visit("review", "inactive-users")
    actions = {row["User"]: row["Action"] for row in page.rows("Disabled or unused users that hold roles")}
    assert actions["ANA"].endswith("from platform.yaml:3.")
    assert actions["BEN"].startswith("REVOKE ROLE")
