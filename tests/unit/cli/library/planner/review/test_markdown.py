"""Tests for the pull request comment of `freehold plan`, as a CommonMark parser reads it."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
from markdown_it import MarkdownIt

from freehold.kube.objects import Key
from freehold_cli.commands.plan import markdown
from freehold_cli.library.planner.review.summary import Review
from freehold_cli.library.planning.output import AccessChange, Plan, PlanAction, PlanEntry, Risk, Unknown

GITHUB_LIMIT = 65_536


def format_markdown(planned: list[PlanEntry], **parts: Any) -> str:
    return markdown.format_markdown(Review(Plan(planned, **parts)))


def entries(action: PlanAction, count: int, statement: str, kind: str = "Table") -> list[PlanEntry]:
    return [
        PlanEntry(Key(kind, "team", f"{action}-{each}"), f'table "SALES"."RAW"."T{each}"', action, (), (statement,))
        for each in range(count)
    ]


def test_summary_comes_first_and_destructive_changes_are_not_collapsed() -> None:
    comment = format_markdown(
        [
            *entries(PlanAction.CREATE, 2, "CREATE TABLE T"),
            *entries(PlanAction.NONE, 1, ""),
            *entries(PlanAction.DROP, 1, "DROP SCHEMA S", "Schema"),
        ]
    )
    visible, collapsed = comment.split("<details>")
    assert visible.startswith("### Freehold plan: 2 to create, 1 to drop\n\n#### Destructive changes (1)")
    assert "| Kind | Create | Drop |\n| --- | --: | --: |\n| Schema |  | 1 |\n| Table | 2 |  |" in comment
    assert "DROP SCHEMA S;" in visible
    assert collapsed.startswith("<summary>Create Table (2)</summary>")
    assert "none-0" not in comment


def test_access_comes_first_and_is_aligned() -> None:
    users = ("JANE", "BOB", *(f"U{each}" for each in range(12)))
    access = [
        AccessChange(None, "BOB", (), "leaves REPORTER, but still reads SALES.MARTS through ANALYST"),
        AccessChange(Risk.LOSES_ACCESS, "LOADER", ("FIVETRAN",), "loses USAGE on warehouse LOADING"),
        AccessChange(Risk.GAINS_ACCESS, "ANALYST", users, "reads SHOP.PAYROLL: 9 tables, and future ones"),
    ]
    assert format_markdown(entries(PlanAction.ALTER, 1, "GRANT"), access=access).splitlines()[:9] == [
        "### Freehold plan: 14 users gain access, 1 user loses access; 1 to alter",
        "",
        "#### Access (3)",
        "",
        "````diff",
        "+ ANALYST (JANE, BOB and 12 more)   reads SHOP.PAYROLL: 9 tables, and future ones",
        "- LOADER (FIVETRAN)                 loses USAGE on warehouse LOADING",
        "  BOB                               leaves REPORTER, but still reads SALES.MARTS through ANALYST",
        "````",
    ]


def test_access_displaces_statements_but_no_other_section() -> None:
    access = [AccessChange(Risk.GAINS_ACCESS, f"R{each}", (), "reads é" * 10) for each in range(3000)]
    drop = PlanEntry(Key("PostgresDatabase", "team", "d"), "database app", PlanAction.DROP)
    denial = PlanEntry(Key("Database", "team", "d"), "", PlanAction.DENY, reason="it is owned by another team")
    planned = [*entries(PlanAction.CREATE, 500, "CREATE TABLE T"), drop, denial]
    comment = format_markdown(planned, access=access, warnings=["w" * 70_000], unknowns=[Unknown("no listing")])
    assert len(comment.encode()) < GITHUB_LIMIT
    assert [each in comment for each in ("app   is dropped", denial.reason, "? no listing", "! www")] == [True] * 4
    assert (comment.count("\n+ R") > 500, "CREATE TABLE" in comment) == (True, False)


def test_large_plan_fits_and_shows_every_destructive_change() -> None:
    creations = entries(PlanAction.CREATE, 480, f"CREATE TABLE T COMMENT = '{'é' * 2000}'")
    huge = entries(PlanAction.RECREATE, 1, f"CREATE FUNCTION F AS $${'x' * 100_000}$$", "FunctionSQL")
    comment = format_markdown([*creations, *huge, *entries(PlanAction.DROP, 20, "DROP TABLE T")])
    assert len(comment.encode()) < GITHUB_LIMIT
    assert comment.partition("<details>")[0].count("DROP TABLE T;") == 20
    assert all(each.title in comment for each in (*creations, *huge))
    assert "This comment is shortened" in comment


def test_destructive_changes_that_do_not_fit_are_counted_and_leave_room_for_denials() -> None:
    denial = PlanEntry(Key("Database", "team", "d"), "", PlanAction.DENY, reason="it is owned by another team")
    revokes = entries(PlanAction.DROP, 5000, "REVOKE SELECT", "GrantPrivilegesToAccountRole")
    comment = format_markdown([*revokes, *entries(PlanAction.DROP, 1, "DROP TABLE T"), denial])
    assert len(comment.encode()) < GITHUB_LIMIT
    assert f"**{5001 - comment.count('-- drop '):,} of these did not fit" in comment
    assert "-- drop Table team/drop-0" in comment
    assert denial.reason in comment


def test_adoptions_do_not_displace_statements() -> None:
    adoptions = [replace(each, statements=()) for each in entries(PlanAction.ADOPT, 1500, "")]
    comment = format_markdown([*adoptions, *entries(PlanAction.ALTER, 1, "ALTER TABLE T SET COMMENT = 'changed'")])
    assert "<summary>Alter Table (1)</summary>" in comment
    assert "SET COMMENT = 'changed';" in comment


def test_denials_with_one_reason_are_grouped() -> None:
    denials = [replace(each, reason="cannot log in") for each in entries(PlanAction.DENY, 2000, "")]
    comment = format_markdown(denials)
    assert (comment.count("cannot log in"), comment.count("-- and 1,995 more")) == (1, 1)


@pytest.mark.parametrize("action", PlanAction)
@pytest.mark.parametrize("breakout", ["\n````\n", "\r````\r", f"\n{'`' * 300}\n", "\n</details><!--\n", "\u2028"])
def test_user_input_stays_inside_code_blocks(action: PlanAction, breakout: str) -> None:
    text = f"{breakout}# EVIL @team [EVIL](https://example.com) <img src=EVIL>{breakout}-- drop EVIL"
    entry = PlanEntry(Key("Table", text, text), text, action, (), (f"ALTER{text}",), text, (text,), {"key": text})
    tokens = MarkdownIt().parse(format_markdown([entry]))
    (fence,) = (each for each in tokens if "EVIL" in each.content)
    assert fence.type == "fence"
    assert "\n-- drop EVIL" not in fence.content


@pytest.mark.parametrize(
    "text", ["````", "\n````\n# EVIL", "x" * 108 + " ```` " + "EVIL" * 30, "\r````\r<img src=EVIL>"]
)
def test_names_and_errors_of_the_account_stay_inside_code_blocks(text: str) -> None:
    access = [AccessChange(risk, text, (), f"{text} EVIL") for risk in (None, Risk.GAINS_ACCESS)]
    drop = PlanEntry(Key("PostgresDatabase", "team", "d"), f"database {text}", PlanAction.DROP)
    comment = format_markdown([drop], access=access, warnings=[text, "EVIL"], unknowns=[Unknown(text), Unknown("EVIL")])
    tokens = MarkdownIt().parse(comment)
    assert {each.type for each in tokens if "EVIL" in each.content} == {"fence"}
    assert sum(each.type == "fence" for each in tokens) == 5


def test_statement_of_a_denied_resource_is_not_headed_as_no_change() -> None:
    comment = format_markdown(entries(PlanAction.DENY, 1, "REVOKE USAGE", "RoleAccess"))
    assert comment.startswith("### Freehold plan: 1 fails in part\n")
    assert "-- fails in part: RoleAccess team/deny-0" in comment
    assert "--   only these statements take effect:\nREVOKE USAGE;" in comment
