"""The `devstack snowflake` command: the emulator as a separate process."""

import asyncio
import json
import os
import signal
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from enum import StrEnum
from pathlib import Path
from typing import Annotated

import typer

from freehold_devstack.snowflake.engine.seed import Seed, SeedAccount
from freehold_devstack.snowflake.server.emulator import SnowflakeEmulator
from freehold_devstack.snowflake.server.tls import Certificate, issue

app = typer.Typer(add_completion=False, pretty_exceptions_enable=False)


CI_JOB_SECONDS = 30
"""Interval at which the CI job of --used replaces a database."""


class EditionOption(StrEnum):
    """The values of --edition."""

    STANDARD = "standard"
    ENTERPRISE = "enterprise"
    BUSINESS_CRITICAL = "business-critical"


def _file_option(help_text: str) -> typer.models.OptionInfo:
    """Return an option that takes the path of an existing file."""
    option: typer.models.OptionInfo = typer.Option(help=help_text, exists=True, dir_okay=False)
    return option


@app.command()
def serve(
    seed: Annotated[
        Path | None,
        _file_option(
            "YAML or JSON file with the initial accounts, users, roles and statements. "
            "Defaults to the account FREEHOLD-DEVSTACK without users."
        ),
    ] = None,
    used: Annotated[
        bool,
        typer.Option(
            "--used",
            help="Start the first account with the objects that Snowflake provides, those of a small company, "
            "and a CI job that creates and drops databases.",
        ),
    ] = False,
    edition: Annotated[
        EditionOption | None, typer.Option(help="Edition of the first account. Defaults to that of the seed.")
    ] = None,
    host: Annotated[str, typer.Option(help="Address to listen on.")] = "127.0.0.1",
    port: Annotated[int, typer.Option(help="Port to listen on; 0 picks a free one.", min=0, max=65535)] = 0,
    state: Annotated[
        Path | None,
        typer.Option(
            help="File that persists the catalog and journal across restarts. "
            "It overrides the users, roles and statements of the seed. The seed still defines the accounts."
        ),
    ] = None,
    tls_dir: Annotated[
        Path, typer.Option(help="Folder for the test CA and the server certificate. Created if missing.")
    ] = Path("tls"),
    san: Annotated[
        list[str] | None, typer.Option(help="Additional host name or address for the certificate. Repeatable.")
    ] = None,
    cert: Annotated[
        Path | None, _file_option("Server certificate to use instead of a generated one. Requires --key and --ca.")
    ] = None,
    key: Annotated[Path | None, _file_option("Private key for --cert.")] = None,
    ca: Annotated[Path | None, _file_option("CA certificate that issued --cert.")] = None,
    control_token_file: Annotated[
        Path | None,
        _file_option("File with the token for the control API. Defaults to a random token, written to --ready-file."),
    ] = None,
    ready_file: Annotated[
        Path | None,
        typer.Option(
            help="JSON file to write when the emulator is ready, with the host, port, CA, control token and PID."
        ),
    ] = None,
) -> None:
    """Run only the Snowflake emulator, until interrupted."""
    tls_files = [path for path in (cert, key, ca) if path is not None]
    if tls_files and len(tls_files) < 3:
        raise typer.BadParameter("--cert, --key and --ca must be used together")
    with _as_usage_error("--seed"):
        loaded_seed = Seed() if seed is None else Seed.load(seed)
    first = loaded_seed.accounts[0]
    loaded_seed.accounts[0] = first.model_copy(
        update={"used": used or first.used, "edition": first.edition if edition is None else edition.name}
    )
    if cert and key and ca:
        certificate = Certificate(ca, cert, key)
    else:
        certificate = issue(tls_dir, dict.fromkeys([*(san or []), host, "localhost", "127.0.0.1"]))
    with _as_usage_error("--seed or --state"):
        emulator = SnowflakeEmulator(
            loaded_seed,
            certificate,
            host=host,
            port=port,
            state=state,
            control_token=control_token_file.read_text().strip() if control_token_file else None,
        )
    with _as_usage_error("--host, --port, --cert, --key or --ready-file"):
        asyncio.run(_serve(emulator, loaded_seed.accounts, ready_file, runs_ci_job=used))


@contextmanager
def _as_usage_error(options: str) -> Iterator[None]:
    """Report an OSError or ValueError as a usage error of the given options."""
    try:
        yield
    except (OSError, ValueError) as error:
        raise typer.BadParameter(str(error), param_hint=options) from error


async def _serve(
    emulator: SnowflakeEmulator, accounts: list[SeedAccount], ready_file: Path | None, *, runs_ci_job: bool
) -> None:
    stopped = asyncio.Event()
    loop = asyncio.get_running_loop()
    for signum in (signal.SIGINT, signal.SIGTERM):
        loop.add_signal_handler(signum, stopped.set)
    async with emulator:
        if ready_file is not None:
            _write_ready_file(emulator, ready_file)
        address = f"{emulator.host}:{emulator.port}"
        names = ", ".join(f"{account.organization}-{account.name}" for account in accounts)
        typer.echo(f"Snowflake emulator ready on {address} for {names}, CA {emulator.certificate.ca}")
        while not await _is_set_within(stopped, CI_JOB_SECONDS):
            if runs_ci_job:
                emulator.run_ci_job(accounts[0].name)


async def _is_set_within(event: asyncio.Event, seconds: float) -> bool:
    with suppress(TimeoutError):
        await asyncio.wait_for(event.wait(), seconds)
    return event.is_set()


def _write_ready_file(emulator: SnowflakeEmulator, path: Path) -> None:
    """Write the ready file atomically, because a waiting process may read it immediately."""
    ready = {
        "host": emulator.host,
        "port": emulator.port,
        "ca": str(emulator.certificate.ca.resolve()),
        "control_token": emulator.control_token,
        "pid": os.getpid(),
    }
    temporary = path.with_name(f".{path.name}.partial")
    temporary.touch(mode=0o600)
    temporary.write_text(json.dumps(ready))
    temporary.replace(path)
