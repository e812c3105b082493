"""PostgresRoles on a real server: levels, consent, expiry, lock-outs and deletion."""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Iterator
from datetime import timedelta
from typing import Any

import pytest

from freehold.api.annotations import CONFIRM, ROTATE_ANNOTATION
from freehold.claims.model import CLAIM
from freehold.kube.objects import SECRETS
from freehold.postgres.api.common import DATABASES, ROLES
from tests.harness.fakes.cnpg.real_server import RealPrimary, run_primary
from tests.harness.fakes.cnpg.world import NAMESPACE, PostgresWorld
from tests.harness.processes.postgres import NEWEST, OLDEST
from tests.integration.postgres.people import Person
from tests.integration.postgres.tenants import DENIED, RETRY_SECONDS, Tenant, is_terminated, notice_reasons, world

__all__ = ["world"]

CONSENT = [{"namespace": "analytics", "level": "Write"}]


@pytest.fixture(scope="module")
def primary() -> Iterator[RealPrimary]:
    with run_primary(NEWEST) as started:
        yield started


async def create_team(primary: RealPrimary, world: PostgresWorld) -> Tenant:
    team = await Tenant.of(primary, world).provision(readOnlyRole=True, allowedAccess=CONSENT)
    hide = f"REVOKE SELECT ON items FROM {team.name}_ro; GRANT SELECT (id) ON items TO {team.name}_ro"
    team.run("CREATE TABLE items (id int, hidden text)", hide)
    return team


@pytest.fixture
async def team(primary: RealPrimary, world: PostgresWorld) -> Tenant:
    return await create_team(primary, world)


@pytest.fixture
async def kim(team: Tenant) -> Person:
    person = Person(team.primary, team.app.world)
    await person.apply(databases=[entry(team, "Read")])
    assert person.condition().startswith("True"), person.condition()
    return person


def entry(team: Tenant, level: str, **fields: Any) -> dict[str, Any]:
    return {"name": team.name, "level": level, **fields}


async def test_one_login_spans_databases_and_never_becomes_their_role(kim: Person, team: Tenant) -> None:
    other = await create_team(team.primary, kim.world)
    await kim.apply(databases=[entry(team, "Read"), entry(other, "Write")])
    assert (kim.level(team.name), kim.level(other.name), kim.secret["dbname"]) == ("Read", "Write", team.name)
    denied = (
        "SELECT hidden FROM items",
        f"SET ROLE {team.name}_ro",
        f"SET ROLE {other.name}_rw",
        f"""SET ROLE "freehold:{kim.name}"; SET ROLE {other.name}_rw""",
        f"ALTER ROLE {other.name}_rw PASSWORD 'known'",
    )
    assert team.primary.server.attempt(*denied, database=team.name, role=kim.name) == dict.fromkeys(denied, DENIED)
    with kim.log_in(team.name) as kept, kim.log_in(other.name) as ended:
        await kim.apply(databases=[entry(team, "Write")])
        assert (is_terminated(kept), is_terminated(ended)) == (False, True)
    await team.resync()
    assert (kim.level(team.name), kim.level(other.name)) == ("Write", None)
    assert (notice_reasons(team.app), notice_reasons(other.app), kim.condition("Notice")) == ([], [], "")


@pytest.mark.parametrize("state", [{"paused": True}, {"connectionLimit": 0}], ids=["paused", "invalid"])
@pytest.mark.parametrize("end", ["until", "consent", "disabled", "namespace", "additionalRoles"])
async def test_access_and_sessions_end_for_a_blocked_resource(
    kim: Person, team: Tenant, end: str, state: dict[str, Any]
) -> None:
    world = kim.world
    until = (world.api.clock + timedelta(seconds=20)).isoformat()
    await kim.apply(databases=[entry(team, "Read", **({"until": until} if end == "until" else {}))], **state)
    with kim.log_in(team.name) as session:
        if end == "consent":
            world.apply(DATABASES, "app", team.name, paused=True)
            team.app.declare(team.name, readOnlyRole=True)
        elif end == "disabled":
            kim.declare(disabled=True)
        elif end == "namespace":
            world.declare(allowedNamespaces=[team.name])
        elif end == "additionalRoles":
            world.declare(allowedRoleOptions=[])
        await world.run(18 if end == "until" else 0)
        assert (is_terminated(session), kim.level(team.name), kim.condition("Notice").count("Lockout")) == (
            True,
            None,
            0,
        )


async def test_session_ends_when_the_role_of_its_level_loses_connect(kim: Person, team: Tenant) -> None:
    with kim.log_in(team.name) as session:
        team.primary.run(f"REVOKE CONNECT ON DATABASE {team.name} FROM {team.name}_ro")
        await team.resync()
        assert is_terminated(session)


async def test_leaked_password_does_not_return_with_its_secret(team: Tenant) -> None:
    world = team.app.world
    person = Person(team.primary, world, NAMESPACE)
    data = {"username": b64encode(person.name.encode()).decode(), "password": b64encode(b"leaked").decode()}
    secret = {"metadata": {"labels": {"cnpg.io/reload": "true"}}, "type": "kubernetes.io/basic-auth", "data": data}
    world.api.put(SECRETS, "provided", NAMESPACE, **secret)
    await person.apply(passwordSecretRef={"name": "provided"})
    assert person.condition().startswith("True"), person.condition()
    world.delete(SECRETS, "provided")
    team.primary.run(f"ALTER ROLE {person.name} PASSWORD NULL")
    await team.resync()
    world.api.put(SECRETS, "provided", NAMESPACE, **secret)
    await team.resync()
    assert person.resource is not None
    person.annotate(CONFIRM, *person.resource.status["offeredTokens"])
    await world.run(RETRY_SECONDS)
    assert team.primary.run(f"SELECT rolpassword FROM pg_authid WHERE rolname = '{person.name}'") == [(None,)]
    assert "LockoutKept" in person.condition("Notice")


async def test_entry_without_consent_or_database_ends_alone(kim: Person, team: Tenant) -> None:
    closed = await Tenant.of(team.primary, kim.world).provision()
    await kim.apply(databases=[entry(team, "Read"), entry(closed, "Write"), {"name": "missing", "level": "Read"}])
    assert (kim.level(team.name), kim.level(closed.name)) == ("Read", None)
    assert kim.condition().startswith(f"False AccessNotAllowed: database {closed.name}: it does not allow Write")
    assert "database missing: no PostgresDatabase" in kim.condition()


async def test_reader_follows_the_read_only_role_and_gains_nothing_from_its_promotion(
    kim: Person, team: Tenant
) -> None:
    names = {"rwRoleName": f"{team.name}_ro", "roRoleName": f"{team.name}_reader"}
    team.app.declare(team.name, readOnlyRole=True, allowedAccess=CONSENT, **names)
    await kim.world.run(0)
    assert team.primary.run(f"SELECT pg_has_role('{kim.name}', '{team.name}_ro', 'USAGE')") == [(False,)]
    await kim.world.run(RETRY_SECONDS)
    assert (kim.level(team.name), kim.condition("Notice")) == ("Read", "")


async def test_replication_needs_the_cluster_and_the_database(kim: Person, team: Tenant) -> None:
    attributes = (
        f"SELECT rolreplication, pg_has_role(oid, 'pg_monitor', 'USAGE') FROM pg_roles WHERE rolname = '{kim.name}'"
    )
    await kim.apply(replication=True, monitor=True)
    assert (team.primary.run(attributes), kim.level(team.name)) == ([(False, False)], "Read")
    assert kim.condition().startswith("False RoleOptionNotAllowed")
    kim.world.declare(
        privilegedRoles=[{"namespace": "analytics", "name": kim.name, "replication": True, "monitor": True}]
    )
    await kim.apply()
    assert (team.primary.run(attributes), kim.level(team.name)) == ([(True, True)], None)
    await team.provision(readOnlyRole=True, allowedAccess=[{**CONSENT[0], "replication": True}])
    assert (kim.level(team.name), notice_reasons(team.app)) == ("Read", [])
    with kim.log_in(team.name) as session:
        kim.world.declare(privilegedRoles=[])
        await kim.apply(paused=True)
        assert (team.primary.run(attributes), is_terminated(session)) == ([(False, False)], True)


@pytest.mark.parametrize(
    "statement",
    [
        "ALTER ROLE {kim} NOLOGIN",
        'REVOKE {team}_ro FROM "freehold:{kim}"',
        'REVOKE "freehold:{kim}" FROM {kim}',
        'DROP ROLE "freehold:{kim}"',
        "DROP ROLE {kim}",
    ],
)
async def test_lockout_stays_until_it_is_confirmed(kim: Person, team: Tenant, statement: str) -> None:
    team.primary.run(statement.format(kim=kim.name, team=team.name))
    await kim.apply(databases=[entry(team, "Write")])
    assert (kim.level(team.name), kim.condition()[:4]) == (None, "True")
    assert kim.resource is not None
    kim.annotate(CONFIRM, *kim.resource.status["offeredTokens"])
    kim.annotate(ROTATE_ANNOTATION, "1")
    await kim.world.run(RETRY_SECONDS)
    assert (kim.level(team.name), kim.condition()[:4], kim.condition("Notice")) == ("Write", "True", "")


@pytest.mark.parametrize(
    ("statement", "description"),
    [
        ("GRANT SELECT (hidden) ON items TO {kim}", "has SELECT on column public.items.hidden"),
        ('GRANT INSERT ON items TO "freehold:{kim}"', "has INSERT on"),
        ('GRANT {team}_ro TO "freehold:{kim}" WITH SET TRUE', "is a member of {team}_ro"),
    ],
)
async def test_more_than_the_level_is_reported(kim: Person, team: Tenant, statement: str, description: str) -> None:
    team.primary.run(statement.format(kim=kim.name, team=team.name), database=team.name)
    await team.resync()
    assert f"{kim.name} {description.format(team=team.name)}" in team.app.condition("Notice")


async def test_deleted_role_keeps_its_objects_without_login(kim: Person, team: Tenant) -> None:
    team.run(f"GRANT CREATE ON SCHEMA public TO {kim.name}")
    with kim.log_in(team.name) as session:
        session.execute("CREATE VIEW mine AS SELECT 1")
        kim.world.delete(ROLES, kim.name, kim.namespace)
        await kim.world.run(2)
        assert (is_terminated(session), kim.level(team.name)) == (True, None)
    assert f"owns view public.mine in database {team.name}" in kim.condition()
    team.primary.run("DROP VIEW mine", database=team.name)
    await kim.world.run(2 * RETRY_SECONDS)
    assert kim.resource is None, kim.condition()
    assert team.primary.run(f"SELECT FROM pg_roles WHERE rolname LIKE '%{kim.name}'") == []
    assert [
        each.name for path in (SECRETS, CLAIM.path) for each in kim.world.api.all(path) if kim.name in str(each.raw)
    ] == []


async def test_existing_role_is_not_taken_over(primary: RealPrimary, world: PostgresWorld) -> None:
    person = Person(primary, world)
    primary.run(f"CREATE ROLE {person.name} LOGIN PASSWORD 'theirs'")
    await person.apply(disabled=True)
    assert person.condition().startswith("False ResourceAlreadyExists")
    world.delete(ROLES, person.name, person.namespace)
    await world.run(2)
    assert (person.resource, primary.run(f"SELECT rolcanlogin FROM pg_roles WHERE rolname = '{person.name}'")) == (
        None,
        [(True,)],
    )


async def test_name_of_an_additional_role_is_free_once_it_leaves_its_database(team: Tenant) -> None:
    agent = Person(team.primary, team.app.world, team.app.namespace)
    await team.provision(readOnlyRole=True, roles=[{"name": agent.name}])
    await agent.apply(databases=[entry(team, "Read")])
    assert "first remove the role from the spec of that PostgresDatabase" in agent.condition()
    await team.provision(readOnlyRole=True)
    await team.app.world.run(RETRY_SECONDS)
    assert (agent.condition()[:4], agent.level(team.name)) == ("True", "Read"), agent.condition()


async def test_lost_claim_is_rebuilt_without_ending_sessions(kim: Person, team: Tenant) -> None:
    with kim.log_in(team.name) as session:
        for claim in kim.world.api.all(CLAIM.path):
            kim.world.api.erase(CLAIM.path, claim)
        await team.resync()
        assert (is_terminated(session), kim.condition()[:4]) == (False, "True")


@pytest.fixture
def old() -> Iterator[RealPrimary]:
    with run_primary(OLDEST) as started:
        yield started


async def test_entries_are_refused_before_postgres_16(old: RealPrimary) -> None:
    person = Person(old, await old.start_world(allowedNamespaces=["*"], allowedRoleOptions=["additionalRoles"]))
    await person.apply(databases=[{"name": "kvstore", "level": "Read"}])
    assert person.condition().startswith("False VersionNotSupported")
    assert old.run(f"SELECT FROM pg_roles WHERE rolname LIKE '%{person.name}'") == []


async def test_200_roles_cost_no_write_while_idle(team: Tenant) -> None:
    world = team.app.world
    people = [Person(team.primary, world) for _ in range(200)]
    for person in people:
        person.declare(databases=[entry(team, "Read")])
    await world.run(3)
    assert {person.condition()[:4] for person in people} == {"True"}
    world.clear_history()
    rows = "SELECT xmin::text, oid FROM pg_authid UNION ALL SELECT xmin::text, member FROM pg_auth_members"
    before = set(team.primary.run(rows))
    await team.resync()
    assert (world.api.writes, set(team.primary.run(rows))) == ([], before)
    await people[0].apply(databases=[entry(team, "Write")])
    assert {name for _verb, _plural, name in world.api.writes} == {people[0].name}
    assert len(before ^ set(team.primary.run(rows))) == 2
