"""Tests of the markers that divide the tests by depth, of `--kind`, and of the report of costly tests."""

from __future__ import annotations

from itertools import count

import pytest

from freehold.snowflake.kinds.all_kinds import KINDS
from tests.harness.paths import ROOT
from tests.harness.plugins import cost, selection
from tests.harness.plugins.representative_kinds import REPRESENTATIVE_KINDS, traits

EXAMPLES = """
import pytest

LOADER = "Pipe"

def loader():
    return LOADER

def test_unrelated_pipeline(): ...

def test_pipes_are_paused(): ...

def test_helper_names_the_kind():
    loader()

@pytest.mark.root
def test_nodes(): ...

@pytest.mark.smoke
def test_scenario(): ...

@pytest.mark.matrix
@pytest.mark.parametrize("case", ["Pipe.name", "Sequence.name", "stream_on_view: accepted", "no kind"])
def test_matrix(case):
    loader()

@pytest.mark.matrix
@pytest.mark.parametrize("kind", ["Sequence"])
def test_narrow_matrix(kind): ...
"""


@pytest.fixture
def examples(pytester: pytest.Pytester) -> pytest.Pytester:
    pytester.makeini("[pytest]\nmarkers =\n  slow\n  smoke\n  matrix\n  exhaustive\n  root")
    pytester.makepyfile(test_examples=EXAMPLES)
    return pytester


def run(examples: pytest.Pytester, *options: str) -> pytest.HookRecorder:
    others = ("-p", "no:asyncio", "-p", "no:hypothesispytest", "-p", "no:xdist")
    return examples.inline_run(*others, *options, plugins=[cost, selection])


def selected(examples: pytest.Pytester, *options: str) -> list[str]:
    passed, _, _ = run(examples, *options).listoutcomes()
    return [each.nodeid.partition("::test_")[2] for each in passed]


def test_representative_kinds_have_every_trait() -> None:
    covered = {trait for name in REPRESENTATIVE_KINDS for trait in traits(KINDS[name])}
    uncovered = {name: missing for name, kind in KINDS.items() if (missing := traits(kind) - covered)}
    assert not uncovered, "add one kind with each of these traits to REPRESENTATIVE_KINDS"


def test_traits_include_options_of_kind_parts_and_fields() -> None:
    assert traits(KINDS["Database"]) >= {"holds_data=True", "drop.blockers", "field.change=Change.RECREATE"}
    assert "holds_data=True" not in traits(KINDS["Warehouse"])


@pytest.mark.parametrize(
    ("markers", "expected"),
    [
        ("not slow", ["unrelated_pipeline", "pipes_are_paused", "helper_names_the_kind", "scenario"]),
        ("slow and not exhaustive", ["nodes", "matrix[Pipe.name]", "matrix[no kind]", "narrow_matrix[Sequence]"]),
        ("exhaustive", ["matrix[Sequence.name]", "matrix[stream_on_view: accepted]"]),
    ],
)
def test_each_case_has_one_depth(examples: pytest.Pytester, markers: str, expected: list[str]) -> None:
    assert selected(examples, "-m", markers) == expected


@pytest.mark.parametrize(
    ("kind", "expected"),
    [
        ("Pipe", ["pipes_are_paused", "helper_names_the_kind", "matrix[Pipe.name]", "matrix[no kind]"]),
        ("StreamOnView", ["matrix[stream_on_view: accepted]"]),
    ],
)
def test_kind_selects_its_tests_at_every_depth(examples: pytest.Pytester, kind: str, expected: list[str]) -> None:
    assert selected(examples, "--kind", kind) == expected


def test_unknown_kind_is_rejected_with_a_suggestion(
    examples: pytest.Pytester, capsys: pytest.CaptureFixture[str]
) -> None:
    assert run(examples, "--kind", "pipe").ret == pytest.ExitCode.USAGE_ERROR
    assert "KIND 'pipe' is unknown; use one of Pipe" in capsys.readouterr().err


def test_cluster_test_is_rejected_in_a_folder_where_it_would_not_run(
    examples: pytest.Pytester, capsys: pytest.CaptureFixture[str]
) -> None:
    examples.makepyfile(**{"tests/unit/test_misplaced": EXAMPLES})
    assert run(examples).ret == pytest.ExitCode.USAGE_ERROR
    assert "does not collect tests/unit/test_misplaced.py::test_nodes" in capsys.readouterr().err


@pytest.mark.parametrize(("seconds", "reported"), [(0.5, 0), (5, 3)])
def test_costly_unmarked_tests_are_reported_and_pass(
    examples: pytest.Pytester, capsys: pytest.CaptureFixture[str], seconds: float, reported: int
) -> None:
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(cost, "_cpu_seconds", count(0, seconds).__next__)
        assert run(examples).ret == pytest.ExitCode.OK
    lines = [line for line in capsys.readouterr().out.splitlines() if " s  test_examples.py::" in line]
    names = ["test_unrelated_pipeline", "test_pipes_are_paused", "test_helper_names_the_kind"]
    assert [line.partition("::")[2] for line in lines] == names[:reported]


def test_time_of_each_file_is_appended(examples: pytest.Pytester) -> None:
    times = examples.path / "times"
    for _ in range(2):
        run(examples, f"--file-times={times}")
    lines = [line.split() for line in times.read_text().splitlines()]
    assert [(float(seconds) >= 0, name) for seconds, name in lines] == [(True, "test_examples.py")] * 2


def test_each_path_of_the_core_exists() -> None:
    lines = (ROOT / "tests/core.txt").read_text().splitlines()
    paths = [line.removeprefix("--ignore=") for line in lines if line and not line.startswith("#")]
    assert paths
    assert [path for path in paths if not (ROOT / path.partition("::")[0]).exists()] == []
