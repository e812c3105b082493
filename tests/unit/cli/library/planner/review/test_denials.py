"""Denials are grouped by cause, and come last."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

import pytest

from freehold.kube.objects import Key
from freehold_cli.commands.plan.markdown import format_markdown
from freehold_cli.library import console
from freehold_cli.library.manifests.locations import LocatedError
from freehold_cli.library.planner.review.summary import Review
from freehold_cli.library.planner.review.text import print_text
from freehold_cli.library.planner.snowflake.admission import with_denied_dependency
from freehold_cli.library.planning.output import Plan, PlanAction, PlanEntry

CREATION = PlanEntry(Key("Database", "n", "new"), "", PlanAction.CREATE, statements=("CREATE DATABASE NEW",))

Format = Callable[[Review], str]


def format_text(review: Review) -> str:
    with console.out.capture() as capture:
        print_text(review)
    return capture.get()


in_each_format = pytest.mark.parametrize("render", [format_text, format_markdown])


def denial(name: str, reason: str = "the host is not allowed") -> PlanEntry:
    return PlanEntry(Key("Schema", "n", name), "", PlanAction.DENY, reason=reason)


def dependent(name: str, dependency: str) -> PlanEntry:
    return with_denied_dependency(denial(name), Key("Schema", "n", dependency))


@in_each_format
def test_one_cause_is_stated_once_and_after_the_changes(render: Format) -> None:
    causes = [denial(f"s{number}") for number in range(88)]
    plan = Plan([dependent("indirect", "direct"), *causes, dependent("direct", "s87"), CREATION])
    output = render(Review(plan))
    denials = output.partition("CREATE DATABASE NEW;")[2]
    assert (output.count("the host is not allowed"), denials.count("deny Schema")) == (1, 5)
    assert "and 83 more" in denials
    assert "denied as a result: Schema n/indirect, Schema n/direct" in denials
    assert "1 to create; 90 denied" in output
    assert render(Review(plan, verbose=True)).count("deny Schema") == 88


@in_each_format
def test_one_message_in_several_files_keeps_each_location(render: Format) -> None:
    entries = [replace(denial(name), errors=(LocatedError(f"{name}.yaml:3", "is not allowed"),)) for name in "ab"]
    output = render(Review(Plan([*entries, denial("c", "another cause")])))
    assert [output.count(text) for text in ("n/a (a.yaml:3)", "n/b (b.yaml:3)", "is not allowed", "another cause")] == [
        1
    ] * 4


@in_each_format
def test_no_group_hides_the_statements_of_a_resource_that_fails_in_part(render: Format) -> None:
    same_cause = replace(denial("b"), statements=("REVOKE B",))
    of_dependent = replace(dependent("c", "a"), statements=("REVOKE C",))
    output = render(Review(Plan([denial("a"), same_cause, of_dependent])))
    for text in ("fails in part: Schema n/b", "REVOKE B;", "fails in part: Schema n/c", "REVOKE C;"):
        assert text in output
    assert "1 denied, 2 fail in part" in output


def test_dependencies_in_a_cycle_are_all_shown() -> None:
    assert format_text(Review(Plan([dependent("a", "b"), dependent("b", "a")]))).count("! deny Schema") == 2
