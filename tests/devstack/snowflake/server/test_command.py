"""Tests for the emulator as a separate process: the command line, the README examples and the control client."""

import asyncio
import json
import re
import socket
import sys
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, nullcontext
from pathlib import Path
from types import SimpleNamespace

import pytest
from typer.testing import CliRunner

import freehold_devstack
from freehold_devstack import cli
from freehold_devstack.base.errors import DevstackError
from freehold_devstack.snowflake.catalog.metering import Usage
from freehold_devstack.snowflake.command import app
from freehold_devstack.snowflake.server.control_client import ControlApiError, ControlClient
from freehold_devstack.snowflake.server.tls import issue
from tests.devstack.snowflake.helpers import Connect, fetch_rows

COMMAND = Path(sys.executable).with_name("devstack")
README = Path(freehold_devstack.__file__).parents[2] / "README.md"
DEADLINE_SECONDS = 30
SEED = "accounts: [{users: {U: {password: p, roles: [SYSADMIN]}}}]"


@asynccontextmanager
async def run_emulator(folder: Path, *arguments: str) -> AsyncIterator[str]:
    """Run the emulator command and yield the first line that it prints."""
    process = await asyncio.create_subprocess_exec(
        COMMAND, "snowflake", *arguments, cwd=folder, stdout=asyncio.subprocess.PIPE
    )
    try:
        assert process.stdout is not None
        async with asyncio.timeout(DEADLINE_SECONDS):
            yield (await process.stdout.readline()).decode()
    finally:
        process.terminate()
        async with asyncio.timeout(DEADLINE_SECONDS):
            assert await process.wait() == 0


async def run_command(folder: Path, *command: str) -> tuple[int | None, str]:
    process = await asyncio.create_subprocess_exec(
        *command, cwd=folder, stdout=asyncio.subprocess.PIPE, stderr=asyncio.subprocess.STDOUT
    )
    async with asyncio.timeout(DEADLINE_SECONDS):
        printed, _ = await process.communicate()
    return process.returncode, printed.decode()


def free_port() -> int:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        port: int = probe.getsockname()[1]
        return port


def readme_blocks(language: str) -> list[str]:
    """Return the code blocks of one language from the README's section on the emulator."""
    section = README.read_text().split("## The Snowflake emulator\n")[1].split("\n## ")[0]
    return re.findall(rf"```{language}\n(.*?)```", section, re.DOTALL)


async def test_readme_examples_work_as_printed(tmp_path: Path) -> None:
    [seed, issuer], [client, admin, _], [message, admin_output], [transcript] = map(
        readme_blocks, ("yaml", "python", "text", "console")
    )
    port = str(free_port())
    (tmp_path / "seed.yaml").write_text(seed + issuer)
    (tmp_path / "client.py").write_text(client.replace("8443", port))
    (tmp_path / "admin.py").write_text(admin)
    command, ready = transcript.replace("8443", port).splitlines()
    async with run_emulator(tmp_path, *command.removeprefix("$ devstack snowflake ").split()) as line:
        assert line == f"{ready}\n"
        assert await run_command(tmp_path, sys.executable, "-W", "ignore", "client.py") == (0, message)
        assert await run_command(tmp_path, sys.executable, "admin.py") == (0, admin_output)


async def test_custom_certificate_is_served(tmp_path: Path, connect: Connect) -> None:
    custom = issue(tmp_path / "given", ["127.0.0.1"])
    (tmp_path / "seed.yaml").write_text(SEED)
    ready = tmp_path / "ready.json"
    certificate = (f"--ca={custom.ca}", f"--cert={custom.cert}", f"--key={custom.key}")
    async with run_emulator(tmp_path, "--seed=seed.yaml", f"--ready-file={ready}", *certificate):
        control = ControlClient.read(ready)
        connection = await connect(
            None, user="U", password="p", port=control.port, custom_root_store_path=str(custom.ca)
        )
        assert await fetch_rows(connection, "SELECT CURRENT_USER()") == [("U",)]
        await connection.close()
    assert not (tmp_path / "tls").exists()


async def test_unknown_option_prints_usage(tmp_path: Path) -> None:
    code, printed = await run_command(tmp_path, str(COMMAND), "snowflake", "--nope")
    assert (code, "Usage: devstack snowflake" in printed) == (2, True)


@pytest.mark.parametrize(
    ("option", "message"),
    [
        (f"--cert={__file__}", "--cert, --key and --ca must be used together"),
        ("--seed=none.yaml", "does not exist"),
        ("--control-token-file=none", "does not exist"),
        ("--port=70000", "less than or equal to 65535"),
    ],
)
def test_invalid_option_is_rejected_with_reason(tmp_path: Path, option: str, message: str) -> None:
    assert_rejected(tmp_path, option, message)


@pytest.mark.parametrize(
    ("seed", "message"),
    [
        ("accounts: [", "is not YAML"),
        ("accounts: [{nam: A}]", "accounts.0.nam: Extra inputs are not permitted"),
        ("accounts: [{name: lower}]", "accounts.0.name: String should match pattern"),
        ("accounts: [{users: {U: {roles: [NOBODY]}}}]", "no such role: NOBODY"),
        ("accounts: [{roles: {R: {owner: NOBODY}}}]", "no such role: NOBODY"),
        ("accounts: [{users: {U: {rsa_public_key: AAAA}}}]", "users.U.rsa_public_key"),
        ("accounts: [{ci_job: true}]", "ci_job needs a used account"),
        ("accounts: [{used: true, users: {MORGAN: {}}}]", "conflicts with the used account"),
        ("accounts: [{name: A}, {name: B}]", "the locator FH00001 already exists"),
        ("accounts: [{statements: [CREATE THING]}]", "account DEVSTACK, CREATE THING: SQL compilation error"),
    ],
)
def test_invalid_seed_is_rejected_with_reason(tmp_path: Path, seed: str, message: str) -> None:
    (tmp_path / "seed.yaml").write_text(seed)
    assert_rejected(tmp_path, f"--seed={tmp_path / 'seed.yaml'}", message)


def test_startup_failure_prints_short_message(tmp_path: Path) -> None:
    other = tmp_path / "other.txt"
    other.write_text("not a state\n")
    with socket.socket() as listener:
        listener.bind(("127.0.0.1", 0))
        listener.listen()
        assert_rejected(tmp_path, f"--port={listener.getsockname()[1]}", "address already in use")
    assert_rejected(tmp_path, f"--state={other}", "other.txt, line 1")
    assert other.read_text() == "not a state\n"
    assert_rejected(tmp_path, f"--ready-file={tmp_path / 'none' / 'ready.json'}", "No such file")


def assert_rejected(folder: Path, option: str, message: str) -> None:
    """Assert that the command rejects an option with a message, ignoring the line breaks of the error box."""
    result = CliRunner().invoke(app, [f"--tls-dir={folder / 'tls'}", option])
    assert (result.exit_code, type(result.exception)) == (2, SystemExit)
    assert re.sub(r"\s", "", message) in re.sub(r"[\s│]", "", result.output)


async def test_control_client_administers_the_emulator(tmp_path: Path) -> None:
    ready = tmp_path / "ready.json"
    async with run_emulator(tmp_path, f"--ready-file={ready}"):
        control = ControlClient.read(ready)
        await asyncio.to_thread(exercise_control_client, control)


def exercise_control_client(control: ControlClient) -> None:
    assert control.sql("CREATE ROLE r", role="USERADMIN") == [{"status": "Role R successfully created."}]
    with pytest.raises(ControlApiError, match="002002"):
        control.sql("CREATE ROLE r", role="USERADMIN")
    [created, _] = control.statements("CREATE ROLE")
    assert control.effects(created) == ["create ROLE R {owner: 'USERADMIN'}"]
    control.assert_each_once("CREATE")
    with pytest.raises(AssertionError, match="CREATE ROLE r"):
        control.assert_only_reads()
    control.freeze("DEVSTACK")
    control.thaw("FREEHOLD-DEVSTACK")
    with pytest.raises(ControlApiError, match="account ELSEWHERE not found"):
        control.freeze("ELSEWHERE")
    with pytest.raises(ControlApiError, match="account ELSEWHERE not found"):
        control.fault("SELECT", "hang", account="ELSEWHERE")
    control.skew(60)
    control.fault("SELECT", "error", number=603)
    control.clear_faults()


async def test_used_account_starts_in_the_edition_and_reports_its_usage(tmp_path: Path) -> None:
    ready = tmp_path / "ready.json"
    async with run_emulator(tmp_path, "--used", "--edition=standard", f"--ready-file={ready}"):
        control = ControlClient.read(ready)
        with pytest.raises(ControlApiError, match="Unsupported feature"):
            control.sql("SHOW MASKING POLICIES", role="SYSADMIN")
        control.sql("ALTER WAREHOUSE LOGISTICS_WH RESUME", role="SYSADMIN")
        assert control.usage() == control.usage("DEVSTACK") == Usage(0, 0, resumptions=1, billed_seconds=60)


async def test_sql_command_runs_statement_in_demo_account(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    instance = SimpleNamespace(name="demo", state=SimpleNamespace(directory=tmp_path), enter_network=nullcontext)
    monkeypatch.setattr(cli, "select_instance", lambda _name: instance)
    with pytest.raises(DevstackError, match="has no Snowflake account"):
        cli.sql("SHOW ROLES")
    folder = tmp_path / "snowflake"
    folder.mkdir()
    (folder / "seed.yaml").write_text(SEED)
    async with run_emulator(folder, "--seed=seed.yaml", f"--port={free_port()}", "--ready-file=ready.json"):
        result = await asyncio.to_thread(CliRunner().invoke, cli.app, ["sql", "SHOW ROLES LIKE 'PUB%'"])
        assert json.loads(result.stdout)["name"] == "PUBLIC"
        script = "-- first; a comment\nCREATE ROLE PIPED; -- another\nSHOW ROLES LIKE 'PIPED';\n"
        result = await asyncio.to_thread(CliRunner().invoke, cli.app, ["sql", "-"], script)
        assert json.loads(result.stdout.splitlines()[-1])["name"] == "PIPED"
        with pytest.raises(DevstackError, match="002003"):
            await asyncio.to_thread(cli.sql, "DROP DATABASE NONE")


def test_sql_command_rejects_a_script_that_changes_its_session() -> None:
    result = CliRunner().invoke(cli.app, ["sql", "-", "--name", "absent"], "-- owner\nuse role R; CREATE ROLE X;")
    assert "`use role R` would have no effect" in str(result.exception)
