"""The output of a platform file as the input of `validate`, `plan` and `role-script`."""

from __future__ import annotations

import cProfile
import os
import shutil
from collections.abc import Callable
from pathlib import Path

import pytest
import yaml
from typer.testing import Result

from freehold_cli import main
from freehold_cli.library.manifests.files import Build, find_builds
from freehold_cli.library.manifests.loader import read_manifests
from freehold_cli.library.manifests.locations import locate
from freehold_cli.library.manifests.unread import find_changed_unread
from freehold_cli.library.platform.render import check_manifest, render
from freehold_devstack.build import conda
from tests.harness.clients.gate import Gate, Verdict
from tests.harness.paths import SAMPLES
from tests.unit.cli.cluster import RUNNER
from tests.unit.cli.library.planner.test_input import write

PUBLIC_KEY = yaml.safe_load((SAMPLES / "user.yaml").read_text())["spec"]["rsaPublicKeyValue"]
SOURCE = """\
databases:
  SALES: {schemas: [RAW]}
roles:
  ANALYST:
    read: [SALES.RAW]
serviceUsers:
  DBT: {roles: [ANALYST], publicKeyFile: keys/dbt.pub}
"""
OUTPUT = Path("manifests/platform.generated.yaml")
STALE = f"error: {OUTPUT} is out of date or was edited; make changes in platform.yaml, and run `freehold render`\n"


def run(command: str) -> Result:
    return RUNNER.invoke(main.app, command.split(), catch_exceptions=False)


def error_of(command: str) -> str:
    result = run(command)
    assert (result.exit_code, result.stdout) == (1, ""), result.output
    return result.stderr


def edit(file: Path | str, old: str, new: str) -> None:
    text = Path(file).read_text()
    assert old in text
    Path(file).write_text(text.replace(old, new, 1))


@pytest.fixture(autouse=True)
def _in_repository(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    others = {".pre-commit-config.yaml": "repos: []", ".schemas/platform.json": "{}"}
    monkeypatch.chdir(write(tmp_path / "repository", {"platform.yaml": SOURCE, "keys/dbt.pub": PUBLIC_KEY, **others}))
    monkeypatch.setenv("KUBECONFIG", os.devnull)
    assert run("render").exit_code == 0


@pytest.mark.parametrize("path", ["manifests", str(OUTPUT), "platform.yaml", ".", "-R .", "-R .."])
def test_each_path_gives_the_resources_of_the_output(path: str) -> None:
    assert run(f"validate {path}").output == "Valid: 5 resources.\n"
    edit("platform.yaml", "[RAW]", "[RAW, MARTS]")
    assert error_of(f"validate {path}") == STALE


@pytest.mark.parametrize("command", ["plan", "plan --offline", "role-script"])
def test_output_that_is_out_of_date_fails(command: str) -> None:
    edit("platform.yaml", "[RAW]", "[RAW, MARTS]")
    assert error_of(f"{command} manifests") == STALE


@pytest.mark.parametrize(
    ("file", "old", "new"),
    [
        (OUTPUT, "level: Read", "level: Write"),
        (OUTPUT, "managedAccess: true", "managedAccess: 1"),
        (OUTPUT, "managedAccess: true", "managedAccess: 'true'"),
        (OUTPUT, "managedAccess: true", "managedAccess: false\n  managedAccess: true"),
        (OUTPUT, "managedAccess: true", "managedAccess: !!binary dHJ1ZQ=="),
        (OUTPUT, "---\n", "<<<<<<< ours\n---\n=======\n---\n>>>>>>> theirs\n"),
        ("keys/dbt.pub", PUBLIC_KEY, PUBLIC_KEY.replace("MII", "MII\n", 1)),
    ],
    ids=["edit", "number", "string", "repeated key", "binary", "merge conflict", "key"],
)
def test_edited_output_or_key_is_one_error(file: Path | str, old: str, new: str) -> None:
    edit(file, old, new)
    assert error_of("validate manifests") == STALE


def test_comment_in_the_source_and_line_endings_of_windows_need_no_render() -> None:
    edit("platform.yaml", "roles:", "# Our roles\nroles:")
    OUTPUT.write_bytes(OUTPUT.read_bytes().replace(b"\n", b"\r\n"))
    assert run("validate manifests").exit_code == 0


def restyled(text: str, *, flow: bool = False, step: int = 1) -> str:
    """Return an output as another YAML writer would format it. A `step` of -1 reverses its documents."""
    header = text.partition("\n")[0]
    documents = list(yaml.safe_load_all(text))[::step]
    return f"{header}\n{yaml.safe_dump_all(documents, default_flow_style=flow, explicit_start=True, indent=4)}"


@pytest.mark.parametrize(
    "rewrite",
    [
        pytest.param(lambda text: text.replace("\n---\n", "\n--- # reviewed\n# by Jo\n"), id="comments"),
        pytest.param(lambda text: f"# Copyright ACME\n\n{text}", id="license"),
        pytest.param(lambda text: f"---\n{text}---\n", id="empty documents"),
        pytest.param(restyled, id="block style"),
        pytest.param(lambda text: restyled(text, flow=True), id="flow style"),
        pytest.param(lambda text: restyled(text, step=-1), id="order"),
    ],
)
def test_output_with_the_same_documents_is_up_to_date(rewrite: Callable[[str], str]) -> None:
    text = rewrite(OUTPUT.read_text())
    OUTPUT.write_text(text)
    assert run("validate manifests").output == "Valid: 5 resources.\n"
    assert run("render").output == f"{OUTPUT} is up to date: 5 resources.\n"
    assert OUTPUT.read_text() == text
    edit("platform.yaml", "[RAW]", "[RAW, MARTS]")
    assert error_of("validate manifests") == STALE
    assert run("render").output == f"Wrote {OUTPUT}: 6 resources.\n"


def test_render_corrects_the_header_after_the_source_is_renamed() -> None:
    Path("platform.yaml").rename("sales.yaml")
    assert run(f"render sales.yaml --out {OUTPUT}").output == f"Wrote {OUTPUT}: 5 resources.\n"
    assert run("validate manifests").output == "Valid: 5 resources.\n"


def test_remedy_has_the_arguments_of_render() -> None:
    write(Path(), {"finance.yaml": "roles: {A: {}}"})
    run("render finance.yaml --out manifests/finance.yaml")
    edit("finance.yaml", "A:", "B:")
    assert "run `freehold render finance.yaml --out manifests/finance.yaml`" in error_of("validate manifests")
    assert "if this is a platform file, give only the folder of its output" in error_of("validate finance.yaml")


@pytest.mark.parametrize(("command", "is_checked"), [("render", True), ("plan --offline", False)])
def test_only_render_checks_an_unchanged_manifest_while_rendering(command: str, is_checked: bool) -> None:
    with cProfile.Profile() as profile:
        assert run(command).exit_code == 0
    assert (check_manifest.__code__ in {each.code for each in profile.getstats()}) is is_checked


@pytest.mark.parametrize("command", ["validate", "plan --offline"])
def test_error_in_both_the_source_and_the_output_has_its_line(command: str) -> None:
    edit("platform.yaml", "{schemas: [RAW]}", "{schemas: [RAW], dataRetentionTimeInDays: 7}")
    assert run("render").exit_code == 0
    for file in ("platform.yaml", OUTPUT):
        edit(file, "dataRetentionTimeInDays: 7", "dataRetentionTimeInDays: 700")
    result = run(command)
    assert result.exit_code == 1
    assert "platform.yaml:2: " in result.output


def test_error_in_the_source_has_its_line() -> None:
    edit("platform.yaml", "SALES.RAW", "SALES.ROW")
    assert error_of("validate manifests").startswith("error: platform.yaml:5: roles.ANALYST.read: ")


@pytest.mark.parametrize("kustomization", ["", "namespace: data", "namePrefix: a-"])
def test_field_has_its_line_in_the_source(monkeypatch: pytest.MonkeyPatch, kustomization: str) -> None:
    monkeypatch.setenv("PATH", str(conda.KUBERNETES.ensure() / "bin"), prepend=os.pathsep)
    if kustomization:
        write(OUTPUT.parent, {"kustomization.yaml": f"resources: [{OUTPUT.name}]\n{kustomization}"})
    (access,) = (manifest for manifest in read_manifests([OUTPUT.parent]) if manifest["kind"] == "RoleAccess")
    assert (locate(access), locate(access, "spec.schemas[0].name")) == ("platform.yaml:4", "platform.yaml:5")
    edit("platform.yaml", "[RAW]", "[RAW, MARTS]")
    assert error_of("validate manifests") == STALE


def test_output_of_the_base_is_taken_as_it_is() -> None:
    edit(OUTPUT, "level: Read", "level: Write")
    Path("platform.yaml").unlink()
    assert "'level': 'Write'" in str(read_manifests([OUTPUT.parent], is_base=True))


@pytest.mark.parametrize("path", ["manifests", ".", "platform.yaml", "-R .."])
@pytest.mark.parametrize("state", ["lacks its header", "does not exist"])
def test_source_without_output_fails(path: str, state: str) -> None:
    OUTPUT.write_text(OUTPUT.read_text().partition("\n")[2])
    if state == "does not exist":
        OUTPUT.unlink()
    assert f"{OUTPUT} {state}; restore it from Git" in error_of(f"validate {path}")


def test_output_without_source_fails() -> None:
    Path("platform.yaml").unlink()
    assert f"{OUTPUT}:1: the platform file ../platform.yaml does not exist" in error_of("validate manifests")


def test_manifests_in_a_file_named_platform_are_plain() -> None:
    Path("platform.yaml").write_text(OUTPUT.read_text().partition("\n")[2])
    shutil.rmtree("manifests")
    assert run("validate platform.yaml").output == "Valid: 5 resources.\n"


@pytest.mark.parametrize("has_git", [False, True])
@pytest.mark.parametrize("source", ["{outside}/a.yaml", "../../a.yaml", "../link.yaml", "../linked/a.yaml", "a\0"])
def test_source_outside_the_repository_is_not_read(tmp_path: Path, source: str, has_git: bool) -> None:
    (tmp_path / "a.yaml").write_text("hunter2: {}")
    Path("link.yaml").symlink_to("../a.yaml")
    Path("linked").symlink_to("..")
    if has_git:
        Path(".git").mkdir()
    edit(OUTPUT, "../platform.yaml", source.format(outside=tmp_path))
    error = error_of("validate manifests")
    assert "side the repository" in error
    assert "hunter2" not in error


@pytest.mark.parametrize("key", ["{here}/keys/dbt.pub", "../dbt.pub", "keys/link.pub"])
def test_key_outside_the_repository_is_not_read(tmp_path: Path, key: str) -> None:
    (tmp_path / "dbt.pub").write_text(PUBLIC_KEY)
    Path("keys/link.pub").symlink_to("../../dbt.pub")
    edit("platform.yaml", "keys/dbt.pub", key.format(here=Path.cwd()))
    error = error_of("validate manifests")
    assert error.startswith("error: platform.yaml:7: ")
    assert "outside the repository" in error


@pytest.mark.parametrize("name", [".", "platform.yaml"])
def test_source_and_keys_count_as_read(tmp_path: Path, name: str) -> None:
    base = shutil.copytree(Path.cwd(), tmp_path / "base")
    Path("keys/dbt.pub").rename("keys/next.pub")
    edit("platform.yaml", "dbt.pub", "next.pub")
    assert find_changed_unread([Path(name)], [base / name], recursive=True) == []
    write(Path(), {"manifests/roles.jsonnet": "{}", "beside.yaml": "{}"})
    changed = find_changed_unread([Path(name)], [base / name], recursive=True)
    assert changed == ["beside.yaml", "manifests/roles.jsonnet"]


def test_platform_file_is_a_format_whose_addition_the_plan_reports() -> None:
    """A tool that applies the directory itself would not read `manifests`, or would also read the files beside it."""
    assert list(find_builds(Path(), recursive=False)) == [Build(Path(), "platform file")]


def rendered(source: str, existing_output: str | None = None) -> str:
    return render(source, source_name="../source.yaml", read_key=str, existing_output=existing_output).text


def check(
    folder: Path, base_output: str, source: str, output: str, *, cluster: bool, with_base: bool = False
) -> Verdict:
    """Plan an output. In the cluster, the base is empty unless `with_base`, so only the cluster knows the old names."""
    base = list(yaml.safe_load_all(base_output))
    gate = Gate(folder, base)
    if cluster and not with_base:
        base.clear()
    (folder / "source.yaml").write_text(source)
    return gate.check([], files={"output.yaml": output}, cluster=cluster, output="text")


FIRST = "databases: {ORDERS: {schemas: [RAW]}}\nroles:\n  CLERK: {read: [ORDERS.RAW]}\n"
RENAMED = "databases: {SALES: {schemas: [RAW], previousName: ORDERS}}\nroles:\n  CLERK: {read: [SALES.RAW]}\n"
LATER = RENAMED.replace(", previousName: ORDERS", "")


@pytest.mark.slow
@pytest.mark.parametrize("cluster", [False, True])
def test_lost_output_is_denied_and_the_remedy_works(tmp_path: Path, cluster: bool) -> None:
    base = rendered(LATER, rendered(RENAMED, rendered(FIRST)))
    verdict = check(tmp_path, base, LATER, rendered(LATER), cluster=cluster)
    text = " ".join((verdict.stdout + verdict.stderr).split())
    assert verdict.exit_code == 1
    assert "source.yaml:1: metadata.name: this object has the resource orders, whose" in text
    assert "replace the resource name sales.raw in it with orders.raw" in text

    corrected = rendered(LATER, rendered(LATER).replace("name: sales", "name: orders"))
    assert check(tmp_path, base, LATER, corrected, cluster=cluster, with_base=True).exit_code == 0


@pytest.mark.slow
@pytest.mark.parametrize("cluster", [False, True])
@pytest.mark.parametrize("is_lost", [False, True])
def test_rename_is_denied_only_with_a_lost_output(tmp_path: Path, cluster: bool, is_lost: bool) -> None:
    base = rendered(FIRST)
    verdict = check(tmp_path, base, RENAMED, rendered(RENAMED, None if is_lost else base), cluster=cluster)
    assert (verdict.exit_code == 1, "resource orders," in verdict.stdout + verdict.stderr) == (is_lost, is_lost)


@pytest.mark.slow
def test_denial_has_its_line_in_the_source(tmp_path: Path) -> None:
    source = f"{FIRST}people:\n  NOBODY: [CLERK]\n"
    verdict = check(tmp_path, rendered(FIRST), source, rendered(source), cluster=False)
    assert verdict.exit_code == 1
    assert "source.yaml:5" in verdict.stdout + verdict.stderr
