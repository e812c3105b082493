"""The checkouts that the model test does not have: without Git, with other line endings, and in other layouts."""

from __future__ import annotations

import shutil
import subprocess
from pathlib import Path

import pytest

from freehold_cli.commands.apply.checkout import Checkout, read_checkout
from freehold_cli.library.manifests.repository import Repository

pytestmark = pytest.mark.slow


def git(folder: Path, arguments: str) -> None:
    identity = ("-c", "user.name=Ann", "-c", "user.email=ann@example.com")
    subprocess.run(["git", *identity, *arguments.split()], cwd=folder, check=True, capture_output=True)


def commit(folder: Path, **files: str) -> None:
    for name, text in files.items():
        (folder / "manifests" / f"{name}.yaml").write_text(text)
    git(folder, "add --all")
    git(folder, "commit --allow-empty --message=Change")


def read(folder: Path) -> Checkout:
    return read_checkout(Repository(folder), recursive=False)


def clone(folder: Path, options: str = "") -> Path:
    """Clone the repository `ann`, and return the folder of its platform file."""
    target = folder.parents[1] / f"clone{len(list(folder.parents[1].iterdir()))}"
    git(folder, f"clone {options} {folder.parent.as_uri()} {target}")
    return target / folder.name


@pytest.fixture
def ann(tmp_path: Path) -> Path:
    """A platform file in a subfolder of its Git repository."""
    folder = tmp_path / "ann" / "data"
    (folder / "manifests").mkdir(parents=True)
    git(folder.parent, "init --initial-branch=main")
    commit(folder, a="a: 1\nb: 1\n")
    return folder


def test_files_that_nobody_commits_do_not_count(ann: Path) -> None:
    ben = clone(ann)
    (ann / ".gitignore").write_text("secret.yaml\n")
    for name in ("secret.yaml", ".a.yaml.swp", "a.yaml.orig"):
        (ann / "manifests" / name).write_text("x: 1\n")
    assert read(ben).has_apply(read(ann).source)
    (ann / "manifests/new.yaml").write_text("x: 1\n")
    assert not read(ben).has_apply(read(ann).source)


def test_platform_file_counts_if_its_output_is_ignored(ann: Path) -> None:
    (ann / ".gitignore").write_text("platform.generated.yaml\n")
    (ann / "platform.yaml").write_text("people: {JO: [A]}\n")
    commit(ann)
    ben = clone(ann)
    (ann / "platform.yaml").write_text("people: {}\n")
    (ann / "manifests/platform.generated.yaml").touch()
    assert not read(ben).has_apply(read(ann).source)
    commit(ann)
    assert read(clone(ann)).has_apply(read(ann).source)


def test_clock_that_is_ahead_refuses_nobody(ann: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    with monkeypatch.context() as patch:
        patch.setenv("GIT_COMMITTER_DATE", "4000000000 +0000")
        commit(ann, a="a: 2\n")
    ben = clone(ann)
    commit(ben, a="a: 3\n")
    assert read(ben).has_apply(read(ann).source)


def test_line_endings_of_windows_do_not_count(ann: Path) -> None:
    windows = clone(ann, "--config core.autocrlf=true")
    (windows / "manifests/a.yaml").write_bytes(b"a: 2\r\n")
    applied = read(windows).source
    commit(ann, a="a: 2\n")
    assert read(ann).has_apply(applied)


def test_apply_without_git_counts_once_it_is_committed(ann: Path, tmp_path: Path) -> None:
    download = Path(shutil.copytree(ann, tmp_path / "download"))
    (download / "manifests/a.yaml").write_text("a: 2\n")
    assert read(download).has_apply(read(ann).source)
    assert not read(ann).has_apply(read(download).source)
    commit(ann, a="a: 2\n")
    assert read(ann).has_apply(read(download).source)


def test_copy_of_a_checkout_has_not_made_its_apply(ann: Path, tmp_path: Path) -> None:
    read(ann)
    copy = Path(shutil.copytree(ann.parent, tmp_path / "copy")) / ann.name
    (ann / "manifests/a.yaml").write_text("a: 2\n")
    assert not read(copy).has_apply(read(ann).source)


def test_moved_folder_has_the_apply_from_its_old_place(ann: Path) -> None:
    applied = read(clone(ann)).source
    git(ann.parent, "mv data platform")
    commit(ann.with_name("platform"), a="a: 2\n")
    assert read(ann.with_name("platform")).has_apply(applied)


def test_base_of_a_kustomization_counts(ann: Path) -> None:
    (ann.parent / "base").mkdir()
    (ann.parent / "base/kustomization.yaml").write_text("resources: []\n")
    (ann / "kustomization.yaml").write_text("resources: [../base, manifests/a.yaml]\n")
    commit(ann)
    ben = clone(ann)
    (ann / "nightly.json").write_text("{}")
    assert read(ben).has_apply(read(ann).source)
    (ann.parent / "base/kustomization.yaml").write_text("resources: []\nnamespace: other\n")
    assert not read(ben).has_apply(read(ann).source)


def test_detached_pipeline_follows_its_branch(ann: Path) -> None:
    def run_job() -> Checkout:
        job = clone(ann, "--depth=1")
        git(job, "checkout --detach")
        return read(job)

    first = run_job()
    commit(ann, a="a: 2\n")
    assert run_job().has_apply(first.source)
    git(ann, "switch --create topic")
    commit(ann, a="a: 3\n")
    assert not run_job().has_apply(first.source)
