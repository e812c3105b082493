"""`freehold init`: write the files of `files/`, their output and the editor's settings. It connects to nothing."""

from __future__ import annotations

import os
import shlex
from pathlib import Path

import typer

from freehold_cli.library import console
from freehold_cli.library.manifests.editor import editor_files
from freehold_cli.library.options import DEFAULT_REPORT
from freehold_cli.library.platform import DEFAULT_OUTPUT, DEFAULT_SOURCE
from freehold_cli.library.platform.render import render
from freehold_cli.library.rules.file import json_schema

FILES = Path(__file__).with_name("files")

IGNORED = (DEFAULT_REPORT.name, "snapshot.json", "nightly.json", "*.p8", "*.pem")
"""The lines of .gitignore: the files of `freehold report`, which show the access or use of each user, and keys."""

_NEXT_STEPS = """\
Wrote {count} files. Next:
  cd {folder}
  # Edit platform.yaml, and write its manifests:
  freehold render
  # Print the SQL that gives Freehold its privileges, to run as ACCOUNTADMIN:
  freehold role-script --user FREEHOLD --absence manage-grants
  freehold apply
README.md shows the daily changes, and how to review pull requests.
The owner in .github/CODEOWNERS is a placeholder: replace it, and require the review of a code owner."""


def create_repository(folder: Path) -> None:
    """Write all files to a folder. If any of them exists, write none and exit with 2.

    Most repositories already have a .gitignore, so that file is kept and is no obstacle.
    """
    files = read_files()
    gitignore = folder / ".gitignore"
    has_gitignore = os.path.lexists(gitignore)
    if has_gitignore:
        del files[gitignore.name]
    if obstacles := sorted({path for name in files for path in _find_obstacles(folder / name)}):
        errors = [f"{path} exists" for path in obstacles]
        raise console.fail_all([*errors, "nothing was written; name another folder"], console.EXIT_USAGE)
    try:
        for name, text in files.items():
            path = folder / name
            path.parent.mkdir(parents=True, exist_ok=True)
            with path.open("x", encoding="utf-8") as file:
                file.write(text)
    except OSError as error:
        raise console.fail(f"cannot write {error.filename or folder}: {error.strerror}", console.EXIT_USAGE) from error
    if has_gitignore:
        console.warning(f"{gitignore} exists and was not changed; make sure that it has {', '.join(IGNORED)}")
    typer.echo(_NEXT_STEPS.format(count=len(files), folder=shlex.quote(str(folder))))


def read_files() -> dict[str, str]:
    """Return the text of each file by its path in the repository."""
    paths = sorted(path for path in FILES.rglob("*") if path.is_file())
    packaged = {path.relative_to(FILES).as_posix(): path.read_text(encoding="utf-8") for path in paths}
    source = packaged[DEFAULT_SOURCE.name]
    rendered = render(source, source_name=f"../{DEFAULT_SOURCE}", read_key=packaged.__getitem__, existing_output=None)
    schemas = {**editor_files(), ".schemas/rules.json": json_schema()}
    gitignore = "".join(f"{pattern}\n" for pattern in IGNORED)
    return {**packaged, DEFAULT_OUTPUT.as_posix(): rendered.text, **schemas, ".gitignore": gitignore}


def _find_obstacles(path: Path) -> list[Path]:
    """Return the path if it exists, even as a broken link, and any file that has the name of one of its folders."""
    obstacles = [parent for parent in path.parents if os.path.lexists(parent) and not parent.is_dir()]
    if os.path.lexists(path):
        obstacles.append(path)
    return obstacles
