"""Loader and runner for `cases/*.yaml`, which list statements and their expected outcomes.

A case is a list of steps that run in one session of a new account. A string step is a statement that must succeed. A
mapping step has the statement in `sql` and any of these keys:

- `rows`: the expected rows in order, each with a subset of the columns.
- `status`, `columns`: the expected status message and column names.
- `effect`: the journal's lines about the changes.
- `error`: the error number, with `sqlstate` and either `text` (part of the message) or `message` (all of it).
- `as`: opens a new session with this primary role. `user` and `account` select its user and account.
- `later`: seconds to advance the clock.

A first step without `sql` sets the account's seed fields, such as `edition` or `provided`. Its key `peer` has those
of the account DR.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

import yaml

from freehold_devstack.snowflake.catalog.sessions import Session
from freehold_devstack.snowflake.engine.engine import Engine
from freehold_devstack.snowflake.engine.seed import Seed, SeedAccount, SeedRole, SeedUser
from freehold_devstack.snowflake.sql.results import ResultSet

CASES_DIR = Path(__file__).parent / "cases"
EXPECTATIONS = frozenset({"rows", "status", "columns", "effect", "error"})
KEYS = EXPECTATIONS | {"sql", "as", "user", "account", "later", "text", "message", "sqlstate"}
START_MILLISECONDS = 1_800_000_000_000
PASSWORD = "correct horse"

Step = Mapping[str, Any]


@dataclass(frozen=True)
class SqlCase:
    """A named list of steps.

    Attributes:
        file: Name of the YAML file, without the suffix.
        account: Additional seed settings of the account.
    """

    file: str
    name: str
    account: Mapping[str, Any]
    steps: tuple[Step, ...]

    def __str__(self) -> str:
        return f"{self.file}: {self.name}"

    @property
    def seed(self) -> Seed:
        """The case's account, in which role R can create databases and warehouses, and a peer account."""
        main = SeedAccount(
            users={"U": SeedUser(password=PASSWORD, default_role="R", roles=["R", "R2"])},
            roles={"R": SeedRole(granted_to=["SYSADMIN"]), "R2": SeedRole(), "SUPPLIER": SeedRole()},
            statements=["GRANT CREATE DATABASE, CREATE WAREHOUSE ON ACCOUNT TO ROLE R"],
            peers=["FREEHOLD.DR"],
            listings={"GZ1": "FREEHOLD.DR.S"},
            **{name: value for name, value in self.account.items() if name != "peer"},
        )
        peer = SeedAccount(name="DR", locator="FH00002", peers=["FREEHOLD.DEVSTACK"], **self.account.get("peer", {}))
        return Seed(accounts=[main, peer])


@cache
def load_cases() -> tuple[SqlCase, ...]:
    """Return the cases of all files."""
    return tuple(_read_cases())


def _read_cases() -> Iterator[SqlCase]:
    for file in sorted(CASES_DIR.glob("*.yaml")):
        for name, steps in yaml.load(file.read_text(), yaml.CSafeLoader).items():
            settings = steps[0] if isinstance(steps[0], dict) and "sql" not in steps[0] else {}
            normalized = [{"sql": step} if isinstance(step, str) else step for step in steps[bool(settings) :]]
            for step in normalized:
                if unknown := step.keys() - KEYS:
                    raise ValueError(f"{file.name}, {name}: {sorted(unknown)}")
            yield SqlCase(file.stem, name, settings, tuple(normalized))


class StepClock:
    """A clock that advances one second per statement, unless the step sets `later`."""

    def __init__(self) -> None:
        self.now = START_MILLISECONDS / 1000

    def __call__(self) -> float:
        return self.now

    def advance(self, step: Step) -> None:
        self.now += step.get("later", 1)


def open_session(engine: Engine, step: Step) -> Session:
    """Open the session that a step with `as` requests."""
    return engine.session_as(role=step["as"], user=step.get("user"), account=step.get("account"))


class CaseRunner:
    """Runs a case directly on the engine, without the driver."""

    def __init__(self, case: SqlCase) -> None:
        self._clock = StepClock()
        self.engine = Engine(clock=self._clock)
        self.engine.add_accounts(*case.seed.accounts)
        self.session = self.engine.session_as(role="R")

    def prepare(self, step: Step) -> None:
        """Advance the clock and switch to the step's session."""
        self._clock.advance(step)
        if "as" in step:
            self.session = open_session(self.engine, step)

    def run(self, step: Step) -> ResultSet:
        """Execute the step's statement.

        Raises:
            SqlError: The statement failed.
        """
        return self.engine.run(self.session, step["sql"])
