"""The server is the judge: after random edits, expiries and changes with SQL, each login is tried on each database.

The expected levels come from a model in this file, which shares no code with the product.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from random import Random

import pytest

from freehold.api.annotations import CONFIRM, ROTATE_ANNOTATION
from freehold.postgres.api.cluster import PostgresClusterSpec
from freehold.postgres.api.common import DATABASES, ROLES
from freehold_cli.library.planner.postgres_access import compare_logins
from freehold_cli.library.planning.output import Risk
from freehold_cli.library.postgres_logins import ClusterLogins
from tests.harness.fakes.cnpg.real_server import RealPrimary, run_primary
from tests.harness.fakes.cnpg.world import PostgresWorld
from tests.harness.processes.postgres import NEWEST
from tests.integration.postgres.people import Person, attempt_level
from tests.integration.postgres.tenants import Tenant, world

__all__ = ["world"]

RANKS = {None: 0, "Connect": 1, "Read": 2, "Write": 3, "Owner": 4}
SUFFIXES = {"Read": "ro", "Write": "rw"}
STEPS = 24

Levels = dict[tuple[str, str], str | None]


@pytest.fixture
def primary() -> Iterator[RealPrimary]:
    with run_primary(NEWEST) as started:
        yield started


@dataclass
class Model:
    """The expected access, from Git and the lock-outs. Each action changes both this model and the real system."""

    random: Random
    world: PostgresWorld
    teams: list[Tenant]
    people: list[Person]
    entries: dict[tuple[str, str], tuple[str, datetime | None]] = field(default_factory=dict)
    consent: dict[str, str | None] = field(default_factory=dict)
    disabled: set[str] = field(default_factory=set)
    locked: set[str] = field(default_factory=set)
    no_connect: set[str] = field(default_factory=set)
    no_membership: set[tuple[str, str]] = field(default_factory=set)
    granted: set[tuple[str, str]] = field(default_factory=set)

    def held_level(self, person: str, database: str) -> str | None:
        level, until = self.entries.get((person, database), (None, None))
        is_over = until is not None and until <= self.world.api.clock
        is_allowed = RANKS[level] <= RANKS[self.consent[database]]
        return level if is_allowed and not is_over and (person, database) not in self.no_membership else None

    def expected(self) -> Levels:
        levels: Levels = {}
        for team in self.teams:
            for person in self.people:
                level = self.held_level(person.name, team.name)
                connects = level and f"{team.name}_{SUFFIXES[level]}" not in self.no_connect
                levels[person.name, team.name] = level if connects else None
            for owner in self.teams:
                for level, suffix in SUFFIXES.items():
                    role = f"{owner.name}_{suffix}"
                    levels[role, team.name] = level if owner is team and role not in self.no_connect else None
        return {key: None if key[0] in self.disabled | self.locked else level for key, level in levels.items()}

    def attempts(self) -> Levels:
        secrets = {person.name: person.secret for person in self.people}
        for team in self.teams:
            secrets |= {f"{team.name}_{suffix}": team.app.secret(suffix, team.name) for suffix in SUFFIXES.values()}
        primary = self.teams[0].primary
        return {(role, database): attempt_level(primary, secrets[role], database) for role, database in self.expected()}

    def declared(self) -> ClusterLogins:
        """Return what the CLI sees."""
        api, cluster = self.world.api, self.world.get()
        return ClusterLogins(
            cluster.key, cluster.parsed(PostgresClusterSpec), api.all(DATABASES), api.all(ROLES), api.clock
        )

    def push(self) -> None:
        for team in self.teams:
            level = self.consent[team.name]
            team.app.declare(
                team.name,
                readOnlyRole=True,
                allowedAccess=[{"namespace": "analytics", "level": level}] if level else [],
                roles=[
                    {"name": role, "disabled": True} for role in sorted(self.disabled) if role.startswith(team.name)
                ],
            )
        for person in self.people:
            entries = [
                {"name": database, "level": level, **({"until": until.isoformat()} if until else {})}
                for (name, database), (level, until) in self.entries.items()
                if name == person.name
            ]
            person.declare(databases=entries, disabled=person.name in self.disabled)

    def _pick(self) -> tuple[str, str, str]:
        """Return a person, a database, and a login that is either the person or one of the database's roles."""
        person = self.random.choice(self.people).name
        database = self.random.choice(self.teams).name
        return person, database, self.random.choice([person, person, f"{database}_ro", f"{database}_rw"])

    def edit(self) -> None:
        person, database, login = self._pick()
        match self.random.choice(["entry", "entry", "entry", "remove", "consent", "disabled"]):
            case "entry":
                until = self.random.choice([None, self.world.api.clock + timedelta(seconds=12)])
                self.entries[person, database] = (self.random.choice(list(SUFFIXES)), until)
            case "remove":
                self.entries.pop((person, database), None)
            case "consent":
                self.consent[database] = self.random.choice([None, "Read", "Write", "Write"])
            case "disabled":
                self.disabled ^= {login}
        self.push()

    def change_by_hand(self) -> None:
        person, database, login = self._pick()
        run = self.teams[0].primary.run
        level = self.held_level(person, database)
        match self.random.choice(["login", "connect", "membership", "promotion", "grant"]):
            case "login" if login not in self.disabled | self.locked:
                option = self.random.choice(["NOLOGIN", "CONNECTION LIMIT 0", "PASSWORD NULL", "PASSWORD 'stolen'"])
                run(f"ALTER ROLE {login} {option}")
                self.locked.add(login)
            case "connect" if login != person:
                run(f"REVOKE CONNECT ON DATABASE {database} FROM {login}")
                self.no_connect.add(login)
            case "membership" if level:
                run(f'REVOKE {database}_{SUFFIXES[level]} FROM "freehold:{person}"')
                self.no_membership.add((person, database))
            case "promotion":
                run(f"GRANT {database}_admin TO {person}")
            case "grant":
                run(f"GRANT SELECT, DELETE ON items TO {person}", database=database)
                self.granted.add((person, database))
        self.world.start()

    async def lift_lockouts(self) -> None:
        for path in (DATABASES, ROLES):
            for resource in self.world.api.all(path):
                if resource.status.get("lockouts"):
                    self.world.api.edit(
                        path, resource, {"metadata": {"annotations": {ROTATE_ANNOTATION: str(self.world.api.clock)}}}
                    )
                for token in resource.status.get("offeredTokens", ()):
                    self.world.api.edit(path, resource, {"metadata": {"annotations": {CONFIRM: token}}})
                    await self.world.run(0)
        for lockouts in (self.locked, self.no_connect, self.no_membership):
            lockouts.clear()


def assert_plan_agrees(model: Model, before: ClusterLogins, planned: ClusterLogins, old: Levels, new: Levels) -> None:
    """Each change of a level has its line. A line without one is about a later time."""
    changes = [change for change in compare_logins(before, planned, ()) if not change.subject.startswith("namespace")]
    for key in old.keys() - model.granted:
        lines = [change for change in changes if change.subject == key[0] and f" {key[1]}" in change.summary]
        risks = {change.risk for change in lines}
        if RANKS[new[key]] != RANKS[old[key]]:
            assert (Risk.GAINS_ACCESS if RANKS[new[key]] > RANKS[old[key]] else Risk.LOSES_ACCESS) in risks, key
        elif not any(login.until for side in (before, planned) for login in side.logins() if login[:2] == key):
            assert not lines


@pytest.mark.parametrize("seed", [0, *(pytest.param(seed, marks=pytest.mark.exhaustive) for seed in range(1, 6))])
async def test_each_login_can_do_what_git_and_the_lockouts_say(
    primary: RealPrimary, world: PostgresWorld, seed: int
) -> None:
    teams = [await Tenant.of(primary, world).provision(readOnlyRole=True) for _ in range(2)]
    people = [Person(primary, world) for _ in range(2)]
    model = Model(Random(seed), world, teams, people)  # noqa: S311
    for team in teams:
        team.run("CREATE TABLE items (id int)")
        model.consent[team.name] = "Write"
        model.entries |= {
            (person.name, team.name): (level, None) for person, level in zip(people, SUFFIXES, strict=True)
        }
    model.push()
    await world.run(4)
    actual = model.attempts()
    for step in range(STEPS):
        action = model.random.choice(["edit"] * 4 + ["by hand"] * 3 + ["lift"])
        if action == "edit":
            before, earlier = model.declared(), actual
            model.edit()
            planned = model.declared()
        elif action == "by hand":
            model.change_by_hand()
        else:
            await model.lift_lockouts()
        await world.run(4)
        actual, expected = model.attempts(), model.expected()
        for (login, database), level in actual.items():
            if level != expected[login, database]:
                # A grant that an edit has brought into effect is found by the resync.
                world.start()
                await world.run(0)
                notice = world.condition("Notice", DATABASES, "app", database)
                assert RANKS[level] > RANKS[expected[login, database]] > 0, (step, action, login, database, level)
                assert f"{login} has " in notice, (step, action, login, database, level)
        shown = {login[:2]: login.level.name.capitalize() for login in model.declared().logins()}
        assert {key: shown.get(key) for key in expected} == expected, (step, action)
        if action == "edit" and not any(login.until and login.until <= world.api.clock for login in planned.logins()):
            assert_plan_agrees(model, before, planned, earlier, actual)
