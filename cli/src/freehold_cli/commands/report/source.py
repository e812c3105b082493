"""The snapshot of a report: from a login, or from `--snapshot`. Only the first loads the Snowflake driver."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from freehold_cli.commands.report.options import ReportFormat, ReportOptions
from freehold_cli.library import console
from freehold_cli.library.account.login.progress import show_progress
from freehold_cli.library.account.login.run import run_with_login
from freehold_cli.library.account.snapshot import WITHOUT_ALL_TYPES, Snapshot
from freehold_cli.library.account.target import Target
from freehold_cli.library.manifests.clone import WITHOUT_PLATFORM_FILE, find_clone, read_declaring_lines
from freehold_cli.library.options import LoginOptions
from freehold_cli.library.platform.accounts import names_of
from freehold_cli.library.platform.declaring_lines import DeclaringLines

if TYPE_CHECKING:
    from freehold_cli.library.account.login.session import Login


def from_login(login: LoginOptions, earlier: Snapshot | None, options: ReportOptions, target: Target) -> Snapshot:
    """Read the account, and record the commit of the repository. Exit if `earlier` is of another account."""
    from freehold_cli.commands.report.reader import read_snapshot  # noqa: PLC0415

    async def read(opened: Login) -> Snapshot:
        session = opened.reader.session
        _check_account(earlier, "the login is to", session.name, session.key)
        with show_progress() as progress:
            return await read_snapshot(opened, progress, usage=options.usage)

    snapshot = run_with_login(
        read,
        login,
        provider_config=options.provider_config,
        namespace=options.namespace,
        warehouse=options.warehouse,
        target=target,
    )
    limits: list[str] = []
    clone = find_clone(limits)
    snapshot = replace(snapshot, commit=clone.head.commit if clone else "")
    if options.output is not ReportFormat.HTML:
        return snapshot
    names = names_of(snapshot.account, snapshot.account_key)
    return _with_lines(snapshot, clone.read_lines(snapshot.taken_at, limits, names=names) if clone else None, limits)


def from_file(snapshot: Snapshot, earlier: Snapshot | None, options: ReportOptions) -> Snapshot:
    """Return a stored snapshot with the lines of its commit. Exit if `earlier` cannot be compared with it."""
    _check_account(earlier, "--snapshot has one of", snapshot.account, snapshot.account_key)
    if earlier and earlier.taken_at > snapshot.taken_at:
        message = f"--since has the {earlier.title}, which is later than that of --snapshot; swap the two files"
        raise console.fail(message, console.EXIT_USAGE)
    if options.usage and snapshot.usage is None:
        console.warning("the use of access is not known, because the snapshot was taken without --usage")
    if options.output is not ReportFormat.HTML:
        return snapshot
    if snapshot.views is not None and not snapshot.follows_all_types:
        snapshot = replace(snapshot, notes=(WITHOUT_ALL_TYPES,))
    limits: list[str] = []
    names = names_of(snapshot.account, snapshot.account_key)
    return _with_lines(snapshot, read_declaring_lines(snapshot.taken_at, limits, snapshot.commit, names=names), limits)


def _with_lines(snapshot: Snapshot, lines: DeclaringLines | None, limits: list[str]) -> Snapshot:
    """Return a snapshot with the lines, or with the reason why it has none."""
    if lines:
        return replace(snapshot, lines=lines)
    return replace(snapshot, without_lines=next(iter(limits), WITHOUT_PLATFORM_FILE))


def _check_account(earlier: Snapshot | None, source: str, account: str, key: str) -> None:
    if earlier and earlier.account_key != key:
        raise console.fail(
            f"--since has a snapshot of account {earlier.account} ({earlier.account_key}), but {source} {account} "
            f"({key}); use a snapshot of the same account",
            console.EXIT_USAGE,
        )
