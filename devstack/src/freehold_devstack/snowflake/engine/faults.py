"""Fault injection for statements that match a pattern, and freezing of whole accounts."""

import asyncio
import random
import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Literal, Self

from pydantic import BaseModel, ConfigDict, Field, PrivateAttr, field_validator, model_validator

from freehold_devstack.snowflake.sql.errors import UNKNOWN_NUMBER, UNKNOWN_SQLSTATE, SqlError

FaultAction = Literal[
    "error",
    "delay",
    "hang",
    "drop-before",
    "drop-during",
    "drop-after",
    "http",
    "expire-token",
    "lose-session",
]

_ACTION_FIELDS: Mapping[FaultAction, frozenset[str]] = {
    "error": frozenset({"number", "sqlstate", "message"}),
    "delay": frozenset({"seconds", "distribution", "spread", "seed"}),
    "drop-during": frozenset({"seconds", "distribution", "spread", "seed"}),
    "http": frozenset({"status", "retry_after"}),
}
_COMMON_FIELDS = frozenset({"match", "account", "user", "role", "action", "times", "skip"})


@dataclass(frozen=True)
class FaultSubject:
    """The attributes that faults are matched against. A login has the text `LOGIN <login name>`."""

    text: str
    account: str
    user: str | None
    role: str | None


class Fault(BaseModel):
    """An injected fault.

    `error`, `delay` and `hang` trigger once per statement. The other actions affect the connection, and trigger on
    every HTTP attempt, including driver retries.
    """

    model_config = ConfigDict(extra="forbid")

    match: str = ".*"
    """Regular expression to search for in the statement, ignoring case."""
    account: str | None = None
    """Restricts the fault to this account. `user` and `role` (the primary role) restrict it in the same way."""
    user: str | None = None
    role: str | None = None
    action: FaultAction
    """The effect of the fault.

    - error: fail without executing.
    - delay: execute after a delay.
    - hang: neither execute nor respond until the statement is aborted or times out.
    - drop-before, drop-after: close the connection before or after executing.
    - drop-during: close the connection, then execute after a delay.
    - http: respond with an HTTP error status.
    - expire-token: expire the session token, so that the client must renew it.
    - lose-session: end the session.
    """
    times: int | None = Field(default=1, ge=1)
    """Number of matches to affect. None affects all matches until the faults are cleared."""
    skip: int = Field(default=0, ge=0)
    """Number of initial matches to skip."""
    number: int = UNKNOWN_NUMBER
    """Error number of the `error` action."""
    sqlstate: str = UNKNOWN_SQLSTATE
    """SQLSTATE of the `error` action."""
    message: str = "Injected fault."
    """Message of the `error` action."""
    seconds: float = Field(default=1, ge=0)
    """Delay of `delay` and `drop-during`. It is the mean of a random delay, or the median for lognormal."""
    distribution: Literal["fixed", "uniform", "exponential", "lognormal"] = "fixed"
    """Distribution of the delay across matches."""
    spread: float = Field(default=0, ge=0)
    """Maximum deviation in seconds for uniform, or sigma for lognormal."""
    seed: int = 0
    """Random seed, which makes the delays reproducible."""
    status: Literal[429, 503] = 503
    """Status code of the `http` action."""
    retry_after: int | None = Field(default=None, ge=0)
    """Retry-After header of the `http` action, in seconds."""

    _random: random.Random = PrivateAttr(default_factory=random.Random)

    @field_validator("match")
    @classmethod
    def _check_pattern(cls, pattern: str) -> str:
        try:
            re.compile(pattern)
        except re.error as error:
            raise ValueError(f"not a regular expression: {error}") from None
        return pattern

    @model_validator(mode="after")
    def _check_fields(self) -> Self:
        if unused := self.model_fields_set - _COMMON_FIELDS - _ACTION_FIELDS.get(self.action, frozenset()):
            raise ValueError(f"{', '.join(sorted(unused))}: not used by the action {self.action}")
        self._random.seed(self.seed)
        return self

    def matches(self, subject: FaultSubject) -> bool:
        """Return whether the fault applies to this statement or login."""
        filters = ((self.account, subject.account), (self.user, subject.user), (self.role, subject.role))
        return all(expected in {None, actual} for expected, actual in filters) and bool(
            re.search(self.match, subject.text, re.IGNORECASE)
        )

    def next_delay(self) -> float:
        """Return the next delay in seconds."""
        match self.distribution:
            case "fixed":
                return self.seconds
            case "uniform":
                return max(0, self._random.uniform(self.seconds - self.spread, self.seconds + self.spread))
            case "exponential":
                return self._random.expovariate(1 / self.seconds) if self.seconds else 0
            case "lognormal":
                return self.seconds * self._random.lognormvariate(0, self.spread)

    async def trigger(self) -> None:
        """Apply the fault to a statement or login: fail, delay or hang.

        Raises:
            SqlError: The action is `error`.
        """
        match self.action:
            case "error":
                raise SqlError(self.number, self.sqlstate, self.message)
            case "delay":
                await asyncio.sleep(self.next_delay())
            case _:
                await asyncio.Event().wait()


class FaultInjector:
    """The pending faults and the frozen accounts."""

    def __init__(self) -> None:
        self._pending: list[Fault] = []
        self._frozen: dict[str, asyncio.Event] = {}

    def add(self, fault: Fault) -> None:
        self._pending.append(fault.model_copy())

    def clear(self) -> None:
        """Remove all faults and thaw all accounts."""
        self._pending.clear()
        for account in list(self._frozen):
            self.thaw(account)

    def take(self, subject: FaultSubject, *actions: FaultAction) -> Fault | None:
        """Consume and return the first matching fault with one of these actions, or None if none is due."""
        for fault in self._pending:
            if fault.action in actions and fault.matches(subject):
                if fault.skip:
                    fault.skip -= 1
                    continue
                if fault.times is not None:
                    fault.times -= 1
                    if not fault.times:
                        self._pending.remove(fault)
                return fault
        return None

    def freeze(self, account: str) -> None:
        """Hold all requests to an account until it is thawed."""
        self._frozen.setdefault(account, asyncio.Event())

    def thaw(self, account: str) -> None:
        """Resume processing an account's requests, including those on hold."""
        if (frozen := self._frozen.pop(account, None)) is not None:
            frozen.set()

    async def wait_until_thawed(self, account: str) -> None:
        """Wait until the account is not frozen."""
        if (frozen := self._frozen.get(account)) is not None:
            await frozen.wait()
