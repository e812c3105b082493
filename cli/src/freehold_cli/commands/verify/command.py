"""The terminal side of `freehold verify`: confirmation, signals, cleanup and the tables."""

from __future__ import annotations

import asyncio
import shlex
import signal
import sys
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import asdict, replace
from difflib import get_close_matches
from functools import partial
from pathlib import Path

import typer

from freehold.base.text import format_names, pluralize
from freehold.snowflake.sql.securables import Scope
from freehold_cli.commands.verify.account import GuardedAccount, PrefixedObject
from freehold_cli.commands.verify.credits import new_query_tag, read_credits
from freehold_cli.commands.verify.import_probes import IMPORT_PROBES
from freehold_cli.commands.verify.lifecycle import STEPS, KindResult, Outcome
from freehold_cli.commands.verify.listings import time_listings
from freehold_cli.commands.verify.options import VerifyOptions
from freehold_cli.commands.verify.recording import Recorder
from freehold_cli.commands.verify.run import Report, Run
from freehold_cli.commands.verify.safety import Limits
from freehold_cli.commands.verify.samples import MOST_USED, SKIPPED, VERIFIED, warehouse_name
from freehold_cli.commands.verify.view_probes import VIEW_PROBES, run_view_probes
from freehold_cli.library import console
from freehold_cli.library.account.login.progress import show_progress
from freehold_cli.library.account.login.run import EXIT_INTERRUPTED, on_signals, run_with_login
from freehold_cli.library.account.login.session import Login
from freehold_cli.library.kind_lookup import find_kind
from freehold_cli.library.options import LoginOptions

_COST = (
    "Estimated cost: less than 1 credit. The X-Small warehouse uses 1 credit per hour while it runs, and suspends "
    "after 60 idle seconds. It is resized only while it is suspended. No data is stored, and no task is due."
)


def run(options: VerifyOptions, login: LoginOptions) -> None:
    """Run the command."""
    options = replace(options, kind=[_full_name(each) for each in options.kind or ()])
    try:
        limits = Limits(options.prefix)
        _check_options(options)
    except ValueError as error:
        raise console.fail(str(error), console.EXIT_USAGE) from error
    cleanup_command = _cleanup_command(options, login)
    with_login = partial(
        run_with_login,
        options=login,
        provider_config=options.provider_config,
        # A new session selects the warehouse of the login, and its queries would resume it.
        warehouse=warehouse_name(limits),
        query_tag=new_query_tag(),
    )
    if options.cleanup:
        raise typer.Exit(with_login(partial(_clean_up_only, options, limits, cleanup_command)))
    plan = Run(limits, options.kind or (VERIFIED if options.all_kinds else MOST_USED))
    recorder = Recorder(limits, (value for values in plan.secrets.values() for value in values.values()))
    with _recording(options.record, recorder, plan.report):
        interrupted = with_login(partial(_verify, options, plan, recorder, cleanup_command))
    _print_report(plan.report, dict(SKIPPED) if options.all_kinds else {})
    if interrupted:
        raise console.fail("interrupted", EXIT_INTERRUPTED)
    raise typer.Exit(0 if plan.report.passed else console.EXIT_FAILURE)


def _full_name(name: str) -> str:
    kind = find_kind(name)
    return kind.name if kind else name


def _check_options(options: VerifyOptions) -> None:
    if options.cleanup and (options.kind or options.all_kinds or options.record):
        raise ValueError("--cleanup cannot be combined with --kind, --all-kinds or --record; remove them")
    if options.kind and options.all_kinds:
        raise ValueError("--kind and --all-kinds are mutually exclusive; remove one")
    for kind in options.kind or ():
        if kind in SKIPPED:
            raise ValueError(f"kind {kind} cannot be verified, because it {SKIPPED[kind]}; remove it from --kind")
        if kind not in VERIFIED:
            raise ValueError(
                f"unknown kind {kind!r}; use one of {', '.join(get_close_matches(kind, VERIFIED) or VERIFIED)}"
            )
    if not (options.yes or sys.stdin.isatty()):
        raise ValueError("cannot ask for confirmation without a terminal; use --yes")


@contextmanager
def _recording(path: Path | None, recorder: Recorder, report: Report) -> Iterator[None]:
    """Write the recording when the body ends, also if the login or the first statement has failed."""
    if path is None:
        yield
        return
    try:
        path.open("a").close()
    except OSError as error:
        raise console.fail(f"cannot write {path}: {error.strerror}", console.EXIT_USAGE) from error
    failure: BaseException | None = None
    is_refused = False
    try:
        yield
    except BaseException as error:
        # The exit of a command has the error that was printed as its cause.
        failure = error.__cause__ if isinstance(error, typer.Exit) else error
        # A run that was declined, or whose prefix is in use, must not replace the recording of an earlier one.
        is_refused = failure is None or isinstance(failure, typer.Abort)
        raise
    finally:
        if not is_refused:
            _write_recording(path, recorder.lines(report, failure), report)


def _write_recording(path: Path, lines: Iterable[str], report: Report) -> None:
    try:
        path.write_text("".join(lines), encoding="utf-8")
    except OSError as error:
        report.errors.append(f"cannot write {path}: {error.strerror}")
    else:
        written = f"Wrote the recording to {path}. Read it before you share it."
        console.err.print(console.escape_unprintable(written), markup=False)


async def _verify(options: VerifyOptions, plan: Run, recorder: Recorder, cleanup_command: str, login: Login) -> bool:
    """Ask, and run the plan. Return True if a signal has interrupted it."""
    recorder.set_login(login.reader)
    account = GuardedAccount(login.reader, plan.limits, recorder.add)
    await _require_unused_prefix(account, cleanup_command)
    _print_plan(plan, account)
    if missing := await account.missing_privileges(plan.privileges):
        console.warning(
            f"the role {account.login.role} lacks {', '.join(sorted(missing))} on the account, so parts of the run may "
            "fail; `freehold role-script --account-wide --absence manage-grants` prints the grants"
        )
    _confirm("Create these objects?", options)
    # Another run may have started during the question, and the cleanup would drop its objects.
    await _require_unused_prefix(account, cleanup_command)
    return await _execute(plan, account, cleanup_command)


async def _require_unused_prefix(account: GuardedAccount, cleanup_command: str) -> None:
    if existing := await account.find_prefixed():
        names = format_names([str(each.target) for each in existing])
        remedy = f"if no other run is active, run `{cleanup_command}`"
        remedy = remedy if all(each.owned for each in existing) else "use another --prefix"
        raise console.fail(f"objects with the prefix exist already: {names}; {remedy}", console.EXIT_USAGE)


async def _execute(plan: Run, account: GuardedAccount, cleanup_command: str) -> bool:
    """Run the plan, and clean up however it ends. Return True if a signal has interrupted it."""

    async def execute() -> None:
        with show_progress() as progress:
            await plan.execute(account, progress)
        if plan.report.complete:
            plan.report.probes += await run_view_probes(account, (*VIEW_PROBES, *IMPORT_PROBES))
            await plan.check_visibility(account)
            await plan.check_commands()
            plan.report.listings = await time_listings(account)
            plan.report.credits = await read_credits(account)

    work, loop = asyncio.create_task(execute()), asyncio.get_running_loop()

    def interrupt(*_: object) -> None:
        # A second Ctrl-C ends the process at once.
        signal.signal(signal.SIGINT, signal.SIG_DFL)
        loop.call_soon_threadsafe(work.cancel)

    # Under nohup, the run continues without its terminal.
    hangup = () if signal.getsignal(signal.SIGHUP) is signal.SIG_IGN else (signal.SIGHUP,)
    with on_signals(interrupt, signal.SIGINT, signal.SIGTERM, *hangup):
        try:
            await asyncio.wait([work])
            console.err.print(f"Cleaning up. If this is interrupted, run `{cleanup_command}`.", markup=False)
        finally:
            errors = await _clean_up(account, cleanup_command)
            plan.report.errors += errors
            plan.report.sent = account.sent
    if not errors:
        console.err.print("Dropped the objects of the run.")
    if not work.cancelled():
        work.result()
    return work.cancelled()


async def _clean_up_only(options: VerifyOptions, limits: Limits, cleanup_command: str, login: Login) -> int:
    account = GuardedAccount(login.reader, limits)
    found = await account.find_prefixed()
    for each in (each for each in found if not each.owned):
        console.warning(f"{each.target} is kept, because its name or comment shows that no run created it")
    if not (owned := [each for each in found if each.owned]):
        role, name = account.login.role, account.login.account.name
        console.err.print(
            f"Nothing to clean up among the objects that the role {role} can see in {name}.", markup=False
        )
        return 0
    console.err.print(f"These objects in account {account.login.account.name} will be dropped, with their contents:")
    for each in owned:
        console.err.print(f"  {console.escape_unprintable(str(each.target))}", markup=False)
    _confirm("Drop these objects?", options)
    for message in (errors := await _clean_up(account, cleanup_command, owned)):
        console.error(message)
    if not errors:
        console.err.print(f"Dropped {pluralize(len(owned), 'object')}.")
    return console.EXIT_FAILURE if errors else 0


async def _clean_up(
    account: GuardedAccount, cleanup_command: str, only: Collection[PrefixedObject] | None = None
) -> list[str]:
    """Drop the objects of the run, and return the error messages. See `GuardedAccount.clean_up`."""
    errors = await account.clean_up(only)
    return [*errors, f"the cleanup is incomplete; run `{cleanup_command}`"] if errors else []


def _cleanup_command(options: VerifyOptions, login: LoginOptions) -> str:
    """Return the command that cleans up with the same prefix and login."""
    given = {name: value for name, value in asdict(login).items() if value != getattr(LoginOptions(), name)}
    values = {"prefix": options.prefix, "provider_config": options.provider_config, **given}
    words = (word for name, value in values.items() if value for word in (f"--{name.replace('_', '-')}", str(value)))
    return shlex.join(("freehold", "verify", "--cleanup", *words))


def _confirm(question: str, options: VerifyOptions) -> None:
    if not options.yes:
        console.confirm(question)


def _print_plan(plan: Run, account: GuardedAccount) -> None:
    objects = [each for each in plan.manifests if not each.kind.has_bindings]
    in_account = [each for each in objects if each.kind.scope is Scope.ACCOUNT]
    bindings = len(plan.manifests) - len(objects)
    lines = [
        f"The role {account.login.role} will create, change and drop these objects in {account.login.account.name}:",
        *sorted(f"  {each.kind.target((each.spec['name'],))}" for each in in_account),
        f"  {pluralize(len(objects) - len(in_account), 'sample')} in that database, and the objects of the probes",
        *([f"  {pluralize(bindings, 'grant or attachment', 'grants and attachments')} among them"] if bindings else []),
        "One probe briefly grants IMPORTED PRIVILEGES on the database SNOWFLAKE to one of these roles.",
        "Two probes briefly let another one list all objects, grant it to your role, and log in with it.",
        "The commands report and import then read the account. Nothing of it is recorded but these objects.",
        _COST,
    ]
    for line in lines:
        console.err.print(console.escape_unprintable(line), markup=False)


def _print_report(report: Report, skipped: dict[str, str]) -> None:
    kinds = [*report.kinds, *(KindResult(name, Outcome.SKIPPED, {}, why) for name, why in skipped.items())]
    kinds.sort(key=lambda each: each.kind.lower())
    if report.probes:
        rows = [
            (each.question, Outcome.FAILED if each.failed else Outcome.OK, each.assumed or "any", each.answer)
            for each in report.probes
        ]
        # The last column is not padded, and an answer can be a long list.
        _print_table(("PROBE", "RESULT", "ASSUMED", "ANSWER"), rows)
    if report.listings:
        timed = [(each.statement, each.result, f"{each.seconds:.1f}") for each in report.listings]
        _print_table(("LISTING", "ROWS", "SECONDS"), timed)
    if reasons := sorted({each.detail for each in kinds if each.outcome is Outcome.SKIPPED}):
        names = [[each.kind for each in kinds if each.detail == why] for why in reasons]
        _print_table(("REASON", "SKIPPED"), [(why, ", ".join(each)) for why, each in zip(reasons, names, strict=True)])
    steps = [(each.kind, *(each.steps.get(name, "-") for name in STEPS), each.outcome) for each in kinds]
    _print_table(("KIND", *map(str.upper, STEPS), "RESULT"), steps)
    if report.commands:
        results = [(command.name, Outcome.FAILED if command.problem else Outcome.OK) for command in report.commands]
        _print_table(("COMMAND", "RESULT"), results)
    _print_problems(report)
    counts, assumptions = Counter(each.outcome for each in kinds), [each for each in report.probes if each.assumed]
    console.err.print(
        f"Kinds: {counts[Outcome.OK]} passed, {counts[Outcome.FAILED]} failed, {counts[Outcome.SKIPPED]} skipped. "
        f"Assumptions: {sum(not each.failed for each in assumptions)} of {len(assumptions)} hold."
    )
    cost = report.credits or "The cloud services credits were not read, because the run has ended early."
    console.err.print(console.escape_unprintable(f"Sent {report.sent:,} statements. {cost}"), markup=False)


def _print_problems(report: Report) -> None:
    for kind in (each for each in report.kinds if each.outcome is Outcome.FAILED):
        console.error(f"{kind.kind}, {next(reversed(kind.steps), 'prerequisites')}: {kind.detail}")
    for probe in (each for each in report.probes if each.failed):
        console.error(f"{probe.question}: Freehold assumes {probe.assumed!r}, but got {probe.answer!r}. {probe.detail}")
    for command in report.commands:
        for gap in command.gaps:
            console.warning(f"{command.name} is incomplete: {gap}")
        if command.problem:
            console.error(f"{command.name}: {command.problem}")
    for message in report.errors:
        console.error(message)


def _print_table(headings: Sequence[str], rows: Sequence[Sequence[str]]) -> None:
    console.print_table(headings, rows)
    typer.echo()
