"""Login guard: no process retries a rejected credential until it changes or 30 minutes have passed."""

from __future__ import annotations

import asyncio
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta

import pytest

from freehold.base.locks import LocalLocks
from freehold.snowflake.client import login_guard
from freehold.snowflake.client.credentials import KeyPair, Password
from freehold.snowflake.client.error_codes import ErrorClass
from freehold.snowflake.client.errors import CredentialsRefused, LoginNotAttempted, Unreachable
from freehold.snowflake.client.login_guard import RETRY_INTERVAL, CommandLoginGuard, LoginGuard
from freehold.snowflake.client.settings import ConnectionSettings
from tests.harness.fakes.snowflake_client import SETTINGS

WRONG = replace(SETTINGS, revision="1")
CHANGED = replace(WRONG, revision="2")
REJECTION = CredentialsRefused("wrong password", number=390100, error_class=ErrorClass.AUTHENTICATION)


@dataclass
class Account:
    """A fake account and the processes that log in to it."""

    now: datetime = datetime(2026, 11, 30, tzinfo=UTC)
    attempts: int = 0
    failure: Exception | None = REJECTION
    may_respond: asyncio.Event = field(default_factory=asyncio.Event)

    def __post_init__(self) -> None:
        self.locks = LocalLocks(lambda: self.now)
        self.may_respond.set()

    async def login(self, guard: LoginGuard, settings: ConnectionSettings = WRONG) -> None:
        async with guard.attempt(settings):
            self.attempts += 1
            await self.may_respond.wait()
            if self.failure:
                raise self.failure

    def new_guard(self) -> LoginGuard:
        return LoginGuard(self.locks)


@pytest.fixture
def account() -> Account:
    return Account()


async def test_many_processes_and_roles_with_wrong_password_make_one_attempt(account: Account) -> None:
    processes = [account.new_guard() for _ in range(5)]
    results = await asyncio.gather(
        *(account.login(each, WRONG.with_role(role)) for each in processes for role in (None, "A", "B")),
        return_exceptions=True,
    )

    assert account.attempts == 1
    assert {(type(each), str(each)) for each in results} == {(CredentialsRefused, str(REJECTION))}
    assert all(isinstance(each, CredentialsRefused) and each.error_class is REJECTION.error_class for each in results)


@pytest.mark.parametrize(
    ("settings", "after", "retried"),
    [
        (WRONG, timedelta(0), False),
        (WRONG, RETRY_INTERVAL - timedelta(seconds=1), False),
        (WRONG, RETRY_INTERVAL, True),
        (CHANGED, timedelta(0), True),
        (replace(WRONG, provider="team/other"), timedelta(0), False),
        (replace(WRONG, user="V"), timedelta(0), True),
        (replace(WRONG, user="u"), timedelta(0), False),
        (replace(WRONG, host="other"), timedelta(0), True),
    ],
)
@pytest.mark.parametrize("same_process", [True, False])
async def test_rejected_login_is_retried_after_change_or_cooldown(
    account: Account, settings: ConnectionSettings, after: timedelta, retried: bool, same_process: bool
) -> None:
    first = account.new_guard()
    with pytest.raises(CredentialsRefused):
        await account.login(first)
    account.now += after

    with pytest.raises(CredentialsRefused):
        await account.login(first if same_process else account.new_guard(), settings)
    assert account.attempts == 1 + retried


async def test_check_reports_only_rejected_logins_without_taking_lock(account: Account) -> None:
    with pytest.raises(CredentialsRefused):
        await account.login(account.new_guard())
    with pytest.raises(CredentialsRefused, match=str(REJECTION)):
        await account.new_guard().check(WRONG)
    await account.new_guard().check(CHANGED)
    account.failure = None
    await account.login(account.new_guard(), CHANGED)
    await account.new_guard().check(CHANGED)


async def test_rejection_lost_from_annotation_is_remembered_and_written_with_next(
    account: Account,
) -> None:
    process = account.new_guard()
    with pytest.raises(CredentialsRefused):
        await account.login(process)
    account.locks._annotations.clear()
    for _ in range(2):
        with pytest.raises(CredentialsRefused):
            await process.check(WRONG)
    with pytest.raises(CredentialsRefused):
        await account.login(process)
    assert account.attempts == 1
    with pytest.raises(CredentialsRefused):
        await account.login(process, CHANGED)
    with pytest.raises(CredentialsRefused):
        await account.new_guard().check(WRONG)


async def test_earlier_rejection_for_same_user_is_kept(account: Account) -> None:
    for settings in (WRONG, CHANGED):
        with pytest.raises(CredentialsRefused):
            await account.login(account.new_guard(), settings)
    for settings in (WRONG, CHANGED):
        with pytest.raises(CredentialsRefused):
            await account.new_guard().check(settings)


@pytest.mark.parametrize("failure", [None, Unreachable("no")])
async def test_login_that_is_not_rejected_allows_next_attempt(account: Account, failure: Exception | None) -> None:
    account.failure = failure
    await asyncio.gather(*(account.login(account.new_guard()) for _ in range(3)), return_exceptions=True)
    assert account.attempts == 3


async def test_canceled_login_allows_next_attempt(account: Account) -> None:
    account.may_respond.clear()
    first, second = (asyncio.create_task(account.login(account.new_guard())) for _ in range(2))
    await asyncio.sleep(0)
    await asyncio.sleep(0)
    first.cancel()
    account.may_respond.set()

    with pytest.raises(CredentialsRefused):
        await second
    assert (first.cancelled(), account.attempts) == (True, 2)


async def test_lock_wait_times_out_with_transient_error(account: Account, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(login_guard, "LOCK_TIMEOUT", timedelta(seconds=0.01))
    account.may_respond.clear()
    hanging = asyncio.create_task(account.login(account.new_guard()))
    await asyncio.sleep(0)

    with pytest.raises(LoginNotAttempted, match="of the same user") as failure:
        await account.login(account.new_guard())

    assert failure.value.error_class is ErrorClass.TRANSIENT
    account.may_respond.set()
    with pytest.raises(CredentialsRefused):
        await hanging


async def test_annotation_in_unknown_format_is_ignored(account: Account) -> None:
    with pytest.raises(CredentialsRefused):
        await account.login(account.new_guard())
    (name,) = account.locks._annotations
    account.locks._annotations[name] = '[{"version": 2}]'
    await account.new_guard().check(WRONG)


async def test_annotation_does_not_contain_password(account: Account) -> None:
    with pytest.raises(CredentialsRefused):
        await account.login(account.new_guard())
    ((name, annotation),) = account.locks._annotations.items()
    assert "wrong password" in annotation
    assert isinstance(SETTINGS.credential, Password)
    assert SETTINGS.credential.password not in name + annotation


TENANT = replace(WRONG, provider="tenant/own")


async def try_passwords(account: Account, *attempts: ConnectionSettings) -> None:
    """Log in with each of the settings, from a new process in which the limit on wrong passwords applies."""
    for each in attempts:
        with suppress(CredentialsRefused):
            await account.login(LoginGuard(account.locks, lambda *_: True), each)


async def test_tenant_cannot_lock_the_user_of_another_namespace(account: Account) -> None:
    spellings = (replace(TENANT, revision=str(n), provider=f"tenant/{n}", host=f"alias{n}") for n in range(10))
    await try_passwords(account, *spellings)
    assert account.attempts == 3
    with pytest.raises(CredentialsRefused, match=r"Wait until 2026-12-01 00:00 UTC, use a key pair, or ask"):
        await account.login(LoginGuard(account.locks, lambda *_: True), replace(TENANT, revision="new"))

    account.failure = None
    await try_passwords(account, replace(WRONG, provider="platform/default"))
    assert account.attempts == 4
    account.now += timedelta(hours=24)
    await try_passwords(account, TENANT)
    assert account.attempts == 5


@pytest.mark.parametrize(("host", "left"), [(TENANT.host, 3), ("own-account", 1)])
async def test_only_a_login_to_the_same_account_restores_attempts(account: Account, host: str, left: int) -> None:
    await try_passwords(account, TENANT, replace(TENANT, revision="2"))
    account.failure = None
    await try_passwords(account, replace(TENANT, revision="3", host=host))
    account.failure, account.attempts = REJECTION, 0
    await try_passwords(account, *(replace(TENANT, revision=f"again{n}") for n in range(5)))
    assert account.attempts == left


async def test_retries_and_a_locked_user_leave_attempts_for_a_corrected_password(account: Account) -> None:
    for _ in range(4):
        await try_passwords(account, TENANT)
        account.now += RETRY_INTERVAL
    assert account.attempts == 1
    account.failure = CredentialsRefused("locked", number=390102, error_class=ErrorClass.AUTHENTICATION)
    await try_passwords(account, *(replace(TENANT, revision=f"locked{n}") for n in range(5)))
    assert account.attempts == 6


async def test_hanging_login_of_a_tenant_does_not_delay_another_namespace(account: Account) -> None:
    async with account.new_guard().attempt(TENANT), asyncio.timeout(3), account.new_guard().attempt(WRONG):
        pass


@pytest.mark.parametrize(("credential", "concurrent"), [(KeyPair("Secret", b"", ""), 3), (SETTINGS.credential, 1)])
async def test_command_logs_in_concurrently_only_with_an_accepted_key_pair(
    account: Account, credential: KeyPair | Password, concurrent: int
) -> None:
    guard, settings = CommandLoginGuard(), replace(WRONG, credential=credential)
    await asyncio.gather(*(account.login(guard, settings.with_role(each)) for each in "ABC"), return_exceptions=True)
    assert account.attempts == 1

    account.failure, settings = None, replace(settings, revision="2")
    await account.login(guard, settings)
    account.attempts = 0
    account.may_respond.clear()
    logins = asyncio.gather(*(account.login(guard, settings.with_role(each)) for each in "ABC"))
    await asyncio.wait([logins], timeout=1)
    assert account.attempts == concurrent
    account.may_respond.set()
    await logins
