"""Commands without a path in the repository of a platform file, and `--base` with a Git revision."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest
import typer

from freehold_cli.commands.plan.base import with_base
from freehold_cli.library.planner.inputs import with_repository
from freehold_cli.library.planner.options import PlanOptions
from tests.unit.cli.library.planner.test_input import write
from tests.unit.cli.library.planner.test_platform_file import edit, error_of, run

SOURCE = "namespace: data\ndatabases: {SALES: {}}\n"
WAREHOUSE = "{apiVersion: snowflake.freehold.dev/v1alpha1, kind: Warehouse, metadata: {name: w}, spec: {name: W}}"
KUSTOMIZATION = "resources: [platform.generated.yaml]"


@pytest.fixture(autouse=True)
def _in_repository(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(write(tmp_path / "git/snowflake", {"platform.yaml": SOURCE, "rules.yaml": "rules: []"}))
    assert run("render").exit_code == 0


def git(*arguments: str) -> str:
    command = ["git", "-C", "..", "-c", "user.name=A", "-c", "user.email=a@example.com", *arguments]
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout


def commit() -> None:
    git("init", "--initial-branch=main")
    git("add", "--all")
    git("commit", "--message=Change")


def test_commands_find_the_manifests(monkeypatch: pytest.MonkeyPatch) -> None:
    assert run("validate").output == "Valid: 1 resource.\n"
    assert run("role-script").output == run("role-script manifests").output
    write(Path(), {"manifests/w.yaml": WAREHOUSE})
    assert "Warehouse data/w" in run("plan --offline").output
    git("init")
    monkeypatch.chdir("manifests")
    assert run("validate").output == "Valid: 2 resources.\n"


@pytest.mark.parametrize("command", ["validate", "plan --offline", "role-script"])
@pytest.mark.parametrize(
    ("file", "others"),
    [
        ("manifests/more/w.yaml", {}),
        ("manifests/w.YAML", {}),
        ("manifests/w.yaml", {"manifests/kustomization.yaml": KUSTOMIZATION}),
    ],
)
def test_manifest_that_is_not_read_is_refused(command: str, file: str, others: dict[str, str]) -> None:
    write(Path(), {file: WAREHOUSE, **others})
    assert f"{file} has a manifest that is not read" in error_of(command)


def test_kustomization_may_have_unused_files_that_are_no_manifests() -> None:
    unused = {"manifests/old/kustomization.yaml": "kind: Component", "manifests/values.json": "{}"}
    write(Path(), {"manifests/kustomization.yaml": KUSTOMIZATION, **unused})
    assert run("validate").output == "Valid: 1 resource.\n"


def test_validate_checks_the_rules() -> None:
    edit("rules.yaml", "rules", "rulse")
    assert "rules.yaml:1" in error_of("validate")


def test_invalid_apply_set_is_refused_with_its_line() -> None:
    Path("platform.yaml").write_text(f"{SOURCE}applySet: My Set\n")
    assert "platform.yaml:3: applySet: 'My Set' is invalid" in error_of("render")


@pytest.mark.parametrize("command", ["plan", "apply"])
def test_folder_without_a_platform_file_is_named(command: str) -> None:
    Path("platform.yaml").unlink()
    assert "there is no platform.yaml here" in error_of(command)


@pytest.mark.parametrize("paths", [None, [Path("manifests")]])
def test_revision_gives_its_manifests_and_rules(paths: list[Path] | None) -> None:
    write(Path(), {"manifests/w.yaml": WAREHOUSE, ".gitattributes": "* export-ignore"})
    commit()
    Path("manifests/w.yaml").unlink()
    edit("rules.yaml", "[]", "[] # edited")
    status = git("status", "--short")
    given = PlanOptions(paths=paths, base=[Path("main")], rules=Path("rules.yaml") if paths else None)
    with with_base(*with_repository(given)) as options:
        assert options.base
        assert (options.base[0] / "w.yaml").read_text() == WAREHOUSE
        assert options.rules == Path("rules.yaml")
        assert options.base_rules
        assert options.base_rules.read_text() == "rules: []"
    assert git("status", "--short") == status


def test_existing_path_wins_over_a_revision() -> None:
    commit()
    Path("main").mkdir()
    with with_base(*with_repository(PlanOptions(base=[Path("main")]))) as options:
        assert options.base == [Path("main")]


def test_revision_needs_manifests_in_its_repository() -> None:
    commit()
    assert "no such Git revision" in error_of("plan --base mian")
    with pytest.raises(typer.Exit), with_base(PlanOptions(paths=[Path("-")], base=[Path("main")]), None):
        pass
