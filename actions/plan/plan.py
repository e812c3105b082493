"""`plan.py PROGRAM`: run `freehold plan` for the merge commit of a pull request, with its target branch as the base.

The outputs of the step are `file`, which has the plan in Markdown, `exit-code`, and `base`, the commit of the base.
It fails only if no plan can run.
"""

import json
import os
import secrets
import shlex
import subprocess
import sys
import tempfile
from pathlib import Path


def main(program: str) -> None:
    """Run the plan in the current folder, and set the outputs."""
    options = _options()
    folder = Path(tempfile.mkdtemp(dir=os.environ["RUNNER_TEMP"]))
    base_commit = _base_commit()
    _check_out(base_commit, folder / "base", index=folder / "index")
    head, base = _manifests(Path(os.environ["PLAN_PATH"]), folder)
    options += _rules_options(os.environ["PLAN_RULES"], folder)
    command = [program, "plan", f"--filename={head}", f"--base={base}", *options, "--output=markdown"]

    # Messages quote the manifests. The runner must not take such a line for a workflow command.
    token = secrets.token_hex()
    print(f"::stop-commands::{token}", flush=True)
    with (folder / "plan.md").open("wb") as file:
        code = subprocess.run(command, stdout=file, stderr=sys.stdout, check=False).returncode
    print(f"\n::{token}::")

    with Path(os.environ["GITHUB_OUTPUT"]).open("a") as outputs:
        outputs.write(f"file={folder / 'plan.md'}\nexit-code={code}\nbase={base_commit}\n")


def _options() -> list[str]:
    try:
        options = shlex.split(os.environ["PLAN_ARGUMENTS"])
    except ValueError as error:
        raise _error(f"arguments is invalid: {error}") from error
    recursive = os.environ["PLAN_RECURSIVE"]
    if recursive not in ("true", "false"):
        raise _error(f"recursive is {recursive!r}; use true or false")
    if recursive == "true":
        options.append("--recursive")
    options.append(f"--gated-accounts={os.environ['PLAN_ACCOUNTS']}")
    if account := os.environ["PLAN_ACCOUNT"]:
        options.append(f"--account={account}")
    if nightly := os.environ["PLAN_NIGHTLY"]:
        options.append(f"--nightly={nightly}")
    if categories := os.environ["PLAN_FAIL_ON"].replace(",", " ").split():
        options.append(f"--fail-on={','.join(categories)}")
    return options


def _base_commit() -> str:
    """Return the commit of the target branch that the pull request was merged into. The event's can be older."""
    event = json.loads(Path(os.environ["GITHUB_EVENT_PATH"]).read_bytes())
    if "pull_request" not in event:
        raise _error("the event has no pull request; run this action on pull_request")
    # With any other commit, the plan would miss changes, or show the target branch's later changes in reverse.
    parents = _git("show", "--no-patch", "--format=%P", "HEAD").split()
    if parents[1:] != [event["pull_request"]["head"]["sha"]]:
        raise _error(
            "the merge commit of the pull request and its parents are not checked out; "
            "run on pull_request, and use actions/checkout with fetch-depth: 2 and without ref"
        )
    return parents[0]


def _check_out(commit: str, folder: Path, *, index: Path) -> None:
    """Write all files of a commit, because a kustomization can refer to any. `git archive` may omit some."""
    _git("read-tree", commit, GIT_INDEX_FILE=str(index))
    _git("checkout-index", "--all", f"--prefix={folder}/", GIT_INDEX_FILE=str(index))
    # Through a link into the workspace, a file of the pull request would count as unchanged.
    for each in [each for each in folder.rglob("*") if each.is_symlink()]:
        if not Path(os.path.realpath(each)).is_relative_to(folder.resolve()):
            each.unlink()


def _manifests(path: Path, folder: Path) -> tuple[Path, Path]:
    """Return the manifests of the pull request and of the base. A side that lacks `path` gets an empty directory."""
    head, base = _in_both_branches("path", path, folder)
    empty = folder / "empty"
    empty.mkdir()
    if not head.exists() and os.environ["PLAN_ACCOUNT"]:
        # The account may have moved to a folder that no job plans.
        raise _error(f"the pull request has no {str(path)!r}; restore it, or change the job of its account too")
    if not head.exists():
        return empty, base
    if not base.exists() and os.environ["PLAN_ACCOUNT"]:
        # The plan finds the base's platform file from here, and there the earlier folder of the account.
        base.mkdir(parents=True)
    if not base.exists():
        return head, empty
    return head, base


def _rules_options(name: str, folder: Path) -> list[str]:
    """Return an option for each branch that has the rules file. Deleting the file does not lift the base's rules."""
    if not name:
        return []
    head, base = _in_both_branches("rules", Path(name), folder)
    options = [f"{option}={path}" for option, path in (("--rules", head), ("--base-rules", base)) if path.exists()]
    # A view that the rules cannot check needs the approvals, also if `fail-on` lets gains pass.
    return [*options, "--fail-on-unchecked"]


def _in_both_branches(name: str, path: Path, folder: Path) -> tuple[Path, Path]:
    """Return the path of the input `name` in the pull request and in the base. At least one of them exists."""
    if path.is_absolute() or not path.resolve().is_relative_to(Path.cwd()):
        raise _error(f"{name} {str(path)!r} is not a relative path inside the repository; correct it")
    base = folder / "base" / path
    if not path.exists() and not base.exists():
        raise _error(f"{name} {str(path)!r} is neither in the pull request nor in its target branch; correct it")
    return path, base


def _git(*arguments: str, **variables: str) -> str:
    result = subprocess.run(
        ["git", *arguments], env=os.environ | variables, capture_output=True, text=True, check=False
    )
    if result.returncode:
        raise _error(f"git {arguments[0]} failed: {result.stderr.strip()!r}; run actions/checkout first, without path")
    return result.stdout


def _error(message: str) -> SystemExit:
    return SystemExit(f"::error::{message}")


if __name__ == "__main__":
    main(sys.argv[1])
