"""Write a plan to the job summary and to one comment of the pull request, then pass or fail the job.

It uses only the standard library, because it also runs if the installation has failed.
"""

import hashlib
import json
import os
from dataclasses import dataclass
from http import HTTPStatus
from pathlib import Path, PurePosixPath
from urllib.error import HTTPError
from urllib.parse import quote

from github_api import list_items, request

NO_CHANGES, FAILED, CHANGES, FAIL_ON = "0", "1", "2", "3"
"""The exit codes of `freehold plan`."""

_HAS_CHANGES = {NO_CHANGES: "false", FAILED: "", CHANGES: "true", FAIL_ON: "true"}
_AUTHOR = "github-actions[bot]"
_SHOWN_PATH = 80
"""Characters of the path in the comment. The plan leaves about 500 characters of GitHub's limit for all other text."""


@dataclass(frozen=True)
class PullRequest:
    """The pull request of this run. `commit` is the head that was planned, and `target` is the name of a branch."""

    number: int
    commit: str
    target: str


def main() -> None:
    """Report the plan. Exit with 1 if it has failed or lacks approvals."""
    event = json.loads(Path(os.environ["GITHUB_EVENT_PATH"]).read_bytes())
    if "pull_request" not in event:
        raise SystemExit(1)  # The plan step has said why.
    fields = event["pull_request"]
    pull = PullRequest(fields["number"], fields["head"]["sha"], fields["base"]["ref"])
    plan, code = _read_plan()
    _append("GITHUB_OUTPUT", f"exit-code={code}\nchanges={_HAS_CHANGES[code]}\n")

    failure = _failure(code, pull)
    path = str(PurePosixPath(os.environ["PLAN_PATH"]))
    text = _format(path, plan, failure, pull)
    _append("GITHUB_STEP_SUMMARY", text)
    try:
        _write_comment(pull, path, text)
    except HTTPError as error:
        if error.code != HTTPStatus.FORBIDDEN:
            raise
        print("::warning::The plan is only in the job summary. A comment needs pull-requests: write, which forks lack.")
    if failure:
        raise SystemExit(f"::error::{failure}")


def _read_plan() -> tuple[str, str]:
    """Return the Markdown and the exit code. A crash and a plan without output count as FAILED."""
    file, code = os.environ["PLAN_FILE"], os.environ["PLAN_EXIT_CODE"]
    if not file or code not in _HAS_CHANGES:
        return "", FAILED
    plan = Path(file).read_text(encoding="utf-8").strip()
    if not plan:
        return "", FAILED
    return plan, code


def _failure(code: str, pull: PullRequest) -> str | None:
    """Return the reason why the job fails, or None if it passes."""
    required = os.environ["PLAN_APPROVALS"]
    if not required.isdecimal():
        return f"The input approvals is {required[:20]!r}; use a whole number."
    if code == FAILED:
        # Error messages stay in the log, where GitHub masks secrets. It does not mask them in a comment.
        return "The plan has failed, denies a change or breaks a rule. See the log of the job."
    if problem := _check_base(pull):
        return problem
    if code != FAIL_ON:
        return None
    if int(required) == 0:
        return "The plan has changes that fail-on lists, cannot rule them out, or has views that are not checked."
    try:
        given = _count_approvals(pull)
    except OSError as error:
        print(f"The approvals cannot be read: {error}")
        return "The plan needs approvals, which cannot be read. See the log of the job."
    if given < int(required):
        return f"The plan needs approvals of this commit, and has {given} of {required}. Then run the job again."
    return None


def _check_base(pull: PullRequest) -> str | None:
    """Return the problem if the base of the plan is not a commit of the target branch, or None.

    After a change of the target branch, GitHub can keep the merge commit of the earlier one until the next push:
    https://github.com/actions/checkout/issues/919
    """
    try:
        comparison = request("GET", f"compare/{os.environ['PLAN_BASE']}...{quote(pull.target)}?per_page=1")
    except OSError as error:
        print(f"The target branch cannot be read: {error}")
        return "The base of the plan cannot be compared with the target branch. See the log of the job."
    if comparison["behind_by"]:
        return "The merge commit is outdated, so the plan is not for the target branch. Push a commit."
    return None


def _count_approvals(pull: PullRequest) -> int:
    """Return the number of people with write access whose latest review approves the planned commit.

    GitHub lists reviews in chronological order, and does not let the author approve.
    """
    latest = {}
    for review in list_items(f"pulls/{pull.number}/reviews"):
        # The user of a deleted account is null.
        if review["user"] and review["user"]["type"] == "User" and review["state"] not in ("COMMENTED", "PENDING"):
            latest[review["user"]["login"]] = (review["state"], review["commit_id"])
    approvers = [login for login, review in latest.items() if review == ("APPROVED", pull.commit)]
    permissions = [request("GET", f"collaborators/{each}/permission")["permission"] for each in approvers]
    return sum(each in ("admin", "write") for each in permissions)


def _format(path: str, plan: str, failure: str | None, pull: PullRequest) -> str:
    run = "{GITHUB_SERVER_URL}/{GITHUB_REPOSITORY}/actions/runs/{GITHUB_RUN_ID}".format_map(os.environ)
    account = os.environ["PLAN_ACCOUNT"]
    subject = f"{_as_code(path)} of account {_as_code(account)}" if account else _as_code(path)
    parts = [f"{subject} at {pull.commit[:12]} ([log]({run}))"]
    if failure:
        parts.append(f"**{failure}**")
    if plan:
        parts.append(plan)
    return "\n\n".join(parts) + "\n"


def _as_code(text: str) -> str:
    return "`" + " ".join(text[-_SHOWN_PATH:].replace("`", "'").split()) + "`"


def _write_comment(pull: PullRequest, path: str, text: str) -> None:
    """Create or update the comment for `path`, unless the pull request has a newer commit."""
    if request("GET", f"pulls/{pull.number}")["head"]["sha"] != pull.commit:
        print("The comment is not changed, because the pull request has a newer commit.")
        return
    marker = f"<!-- freehold plan {hashlib.sha256(path.encode()).hexdigest()[:16]} -->"
    body = f"{marker}\n{text}"
    for comment in list_items(f"issues/{pull.number}/comments"):
        # Anyone can post the marker, and could then edit the plan in their own comment.
        if comment["user"] and comment["user"]["login"] == _AUTHOR and comment["body"].startswith(marker):
            if comment["body"] != body:
                request("PATCH", f"issues/comments/{comment['id']}", {"body": body})
            return
    request("POST", f"issues/{pull.number}/comments", {"body": body})


def _append(variable: str, text: str) -> None:
    with Path(os.environ[variable]).open("a", encoding="utf-8") as file:
        file.write(text)


if __name__ == "__main__":
    try:
        main()
    except OSError as error:
        raise SystemExit(f"::error::The plan could not be reported: {error}. Run the job again.") from error
