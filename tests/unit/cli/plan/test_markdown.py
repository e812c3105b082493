"""Tests for the pull request comment of `freehold plan`, as a CommonMark parser reads it."""

from __future__ import annotations

from dataclasses import replace

import pytest
from markdown_it import MarkdownIt

from freehold.kube.objects import Key
from freehold_cli.plan.markdown import format_markdown
from freehold_cli.plan.output import PlanAction, PlanEntry

GITHUB_LIMIT = 65_536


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
    assert visible.startswith("### Freehold plan: 2 to create, 1 to drop\n\n> [!CAUTION]")
    assert "| Kind | Create | Drop |\n| --- | --: | --: |\n| Schema |  | 1 |\n| Table | 2 |  |" in visible
    assert "DROP SCHEMA S;" in visible
    assert collapsed.startswith("<summary>Create Table (2)</summary>")
    assert "none-0" not in comment


@pytest.mark.parametrize(
    ("action", "statement", "destructive"),
    [
        (PlanAction.ALTER, 'ALTER TABLE "T" DROP COLUMN "C"', True),
        (PlanAction.ALTER, 'ALTER TABLE "T" MODIFY COLUMN "C" UNSET MASKING POLICY', True),
        (PlanAction.ADOPT, 'ALTER USER "U" UNSET COMMENT, NETWORK_POLICY', True),
        (PlanAction.ALTER, 'REVOKE USAGE ON DATABASE "D" FROM ROLE "R"', True),
        (PlanAction.CREATE, 'GRANT OWNERSHIP ON TABLE "T" TO ROLE "R" REVOKE CURRENT GRANTS', True),
        (PlanAction.RECREATE, "", True),
        (PlanAction.ALTER, "ALTER TABLE \"DROP\" SET COMMENT = 'do not '' DROP \\\\'", False),
        (PlanAction.CREATE, 'CREATE TASK "T" AS DROP TABLE X', False),
    ],
)
def test_removals_are_destructive(action: PlanAction, statement: str, destructive: bool) -> None:
    assert entries(action, 1, statement)[0].is_destructive is destructive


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
    comment = format_markdown([*adoptions, *entries(PlanAction.ADOPT, 1, "ALTER TABLE T SET COMMENT = 'changed'")])
    assert "<summary>Adopt and alter Table (1)</summary>" in comment
    assert "SET COMMENT = 'changed';" in comment


def test_denials_with_one_reason_are_grouped() -> None:
    denials = [replace(each, reason="cannot log in") for each in entries(PlanAction.DENY, 2000, "")]
    comment = format_markdown(denials)
    assert (comment.count("cannot log in"), comment.count("-- and 1,990 more")) == (1, 1)


@pytest.mark.parametrize("action", PlanAction)
@pytest.mark.parametrize("breakout", ["\n````\n", "\r````\r", f"\n{'`' * 300}\n", "\n</details><!--\n", "\u2028"])
def test_user_input_stays_inside_code_blocks(action: PlanAction, breakout: str) -> None:
    text = f"{breakout}# EVIL @team [EVIL](https://example.com) <img src=EVIL>{breakout}-- drop EVIL"
    entry = PlanEntry(Key("Table", text, text), text, action, (), (f"ALTER{text}",), text, (text,), {"key": text})
    tokens = MarkdownIt().parse(format_markdown([entry]))
    (fence,) = (each for each in tokens if "EVIL" in each.content)
    assert fence.type == "fence"
    assert "\n-- drop EVIL" not in fence.content
