"""Plans with `--base`, and plans without a cluster, against the emulator's engine and the real reconciler."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

import pytest

from freehold.api.annotations import DEFAULT_PROVIDER
from freehold.snowflake.client.settings import ConnectionSettings
from freehold.snowflake.provider.hosts import SNOWFLAKE_HOSTS
from freehold.snowflake.provider.login_policy import LoginPolicy
from freehold_cli.library.planner import session
from freehold_cli.library.planner.online import plan_request
from freehold_cli.library.planner.request import PlanRequest
from freehold_cli.library.planner.review.summary import Review
from freehold_cli.library.planning.output import Plan, PlanAction, PlanEntry, Risk
from tests.harness.fakes.clock import VirtualClock
from tests.harness.fakes.estate import Estate
from tests.harness.fakes.reconciler import SETTINGS

pytestmark = pytest.mark.slow

Manifest = dict[str, Any]
CONNECTION = replace(SETTINGS, account="O-A", account_key=None, role="R")


def manifest(kind: str, resource: str, **spec: Any) -> Manifest:
    return {"kind": kind, "metadata": {"name": resource, "namespace": "n"}, "spec": spec}


def edited(original: Manifest, **spec: Any) -> Manifest:
    return {**original, "spec": {name: each for name, each in (original["spec"] | spec).items() if each is not None}}


DATABASE = manifest("Database", "d", name="D", comment="old")
SCHEMA = manifest("Schema", "s", name="S", databaseRef={"name": "d"}, deletionPolicy="Delete")
IN_SCHEMA = {"databaseRef": {"name": "d"}, "schemaRef": {"name": "s"}}
TABLE = manifest(
    "Table", "t", name="T", columns=[{"name": "A", "type": "NUMBER"}], **IN_SCHEMA, deletionPolicy="Delete"
)
ROLE = manifest("AccountRole", "reader", name="READER")
USER = manifest("User", "jane", name="JANE", deletionPolicy="Delete")
ACCESS = manifest(
    "RoleAccess", "reader", roleName="READER", schemas=[{"name": "D.S", "level": "Read"}], members={"users": ["JANE"]}
)
SUCCESSOR = {**TABLE, "metadata": {"name": "u", "namespace": "n", "annotations": {"freehold.dev/replaces": "t"}}}
BASE = [DATABASE, SCHEMA, TABLE, ROLE, USER, ACCESS]


def changed(*manifests: Manifest, without: Sequence[Manifest] = ()) -> list[Manifest]:
    by_name = {(each["kind"], each["metadata"]["name"]): each for each in (*BASE, *manifests)}
    return [each for each in by_name.values() if each not in without]


@pytest.fixture
async def estate(monkeypatch: pytest.MonkeyPatch) -> Estate:
    privileges = "CREATE DATABASE, CREATE ROLE, CREATE USER, MANAGE GRANTS"
    estate = Estate(["CREATE ROLE R", f"GRANT {privileges} ON ACCOUNT TO ROLE R"])
    monkeypatch.setattr(session, "SnowflakeClient", lambda *_, **__: estate.client())
    for each in BASE:
        estate.apply(each["kind"], each["metadata"]["name"], each["spec"])
    await estate.settle()
    assert estate.errors == {}
    return estate


async def plan(
    manifests: Sequence[Manifest], base: Sequence[Manifest] | None = BASE, estate: Estate | None = None
) -> Plan:
    request = PlanRequest(manifests, LoginPolicy(SNOWFLAKE_HOSTS), base=base, connection=CONNECTION)
    return await plan_request(request, estate.kube if estate else None)


def statements(planned: Plan) -> list[str]:
    assert [each.reason for each in planned.entries if each.action is PlanAction.DENY] == []
    return sorted(statement for each in planned.entries for statement in each.statements)


@pytest.mark.parametrize("has_cluster", [False, True])
async def test_namespace_manifest_names_the_default_provider(estate: Estate, has_cluster: bool) -> None:
    config = manifest("ProviderConfig", "team", account="O-A", user="U", role="R", allowedKinds=["AccountRole"])
    config = edited(config, authenticationType="KeyPair", credentials={"secretRef": {"name": "s", "key": "k"}})
    resources = [manifest("AccountRole", "new", name="NEW"), manifest("Database", "new", name="NEW")]

    async def plan_with(value: str) -> dict[str, PlanEntry]:
        namespace = {"kind": "Namespace", "metadata": {"name": "n", "annotations": {DEFAULT_PROVIDER: value}}}
        planned = await plan([namespace, config, *resources], [], estate if has_cluster else None)
        return {each.resource.kind: each for each in planned.entries}

    entries = await plan_with("team")
    assert entries["AccountRole"].action is PlanAction.CREATE
    assert "allowedKinds of ProviderConfig n/team" in entries["Database"].reason
    assert f"annotation {DEFAULT_PROVIDER} of Namespace n" in (await plan_with("a/b/c"))["AccountRole"].reason


@pytest.mark.parametrize("has_cluster", [False, True])
async def test_role_that_was_revoked_by_hand_is_granted_only_under_correct(
    estate: Estate, virtual_clock: VirtualClock, has_cluster: bool
) -> None:
    # An object that is newer than the plan counts as created by it, and the emulator's clock starts later.
    virtual_clock.elapsed += 100 * 86400
    cluster = estate if has_cluster else None
    estate.sql("REVOKE ROLE READER FROM USER JANE")
    assert statements(await plan(changed(edited(ACCESS, deletionPolicy="Delete")), estate=cluster)) == []
    correcting = changed(edited(ACCESS, managementPolicies={"driftPolicy": "correct"}))
    assert statements(await plan(correcting, estate=cluster)) == ['GRANT ROLE "READER" TO USER "JANE"']


@pytest.mark.parametrize("has_cluster", [False, True])
async def test_user_that_is_created_again_gets_its_role(estate: Estate, has_cluster: bool) -> None:
    estate.sql("DROP USER JANE", "R")
    manifests = changed(edited(USER, managementPolicies={"missingPolicy": "Recreate"}))
    assert 'GRANT ROLE "READER" TO USER "JANE"' in statements(
        await plan(manifests, estate=estate if has_cluster else None)
    )


COMMITS: Mapping[str, list[Manifest]] = {
    "reset of a field": changed(edited(DATABASE, comment=None)),
    "removed member": changed(edited(ACCESS, members=None)),
    "removed grant resource": changed(without=[ACCESS]),
    "removed user": changed(edited(ACCESS, members=None), without=[USER]),
    "removed table": changed(without=[TABLE]),
    "rename": changed(edited(TABLE, name="U", previousName="T")),
    "new table": changed(manifest("Table", "u", **{**TABLE["spec"], "name": "U"})),
    "new name of a resource": changed(SUCCESSOR, edited(USER, comment="c"), without=[TABLE]),
}


@pytest.mark.parametrize("commit", COMMITS)
async def test_base_stands_in_for_the_cluster(estate: Estate, commit: str) -> None:
    manifests = COMMITS[commit]
    without_cluster, with_cluster = await plan(manifests), await plan(manifests, estate=estate)
    stored = {(key.kind, key.name): key for key in estate.keys}
    for each in manifests:
        if (key := stored.pop((each["kind"], each["metadata"]["name"]), None)) is None:
            estate.apply(each["kind"], each["metadata"]["name"], each["spec"])
        elif each not in BASE:
            estate.edit(key, **dict.fromkeys(estate.stored(key)["spec"]) | each["spec"])
    for key in stored.values():
        estate.delete(key)
    # The grace period of the controllers gives a deletion this place in the order.
    sent = sorted(await estate.settle(sorted(estate.keys, key=lambda each: each in stored.values())))
    assert sent
    assert (statements(without_cluster), statements(with_cluster)) == (sent, sent)
    assert not without_cluster.warnings
    assert not with_cluster.warnings


async def test_unchanged_manifests_are_not_read(estate: Estate) -> None:
    estate.sql("ALTER DATABASE D SET COMMENT = 'drift'", "R")
    for cluster in (None, estate):
        assert [
            each.resource.name for each in (await plan(changed(edited(USER, comment="c")), BASE, cluster)).entries
        ] == ["jane"]


async def test_removal_of_a_referenced_resource_denies_the_unchanged_one(estate: Estate) -> None:
    for cluster in (None, estate):
        entries = (await plan(changed(without=[SCHEMA]), BASE, cluster)).entries
        assert {each.resource.name: each.action for each in entries} == dict.fromkeys("st", PlanAction.DENY)


@pytest.mark.usefixtures("estate")
async def test_object_that_the_base_does_not_declare_is_not_ours() -> None:
    (entry,) = (await plan(BASE, changed(without=[USER]))).entries
    assert (entry.action, "already exists" in entry.reason) == (PlanAction.DENY, True)


@pytest.mark.usefixtures("logins")
@pytest.mark.parametrize(("owner", "action"), [("R", PlanAction.ADOPT), ("ACCOUNTADMIN", PlanAction.DENY)])
async def test_object_that_may_be_retained_is_unknown_if_the_role_owns_it(
    estate: Estate, owner: str, action: PlanAction
) -> None:
    estate.sql("GRANT ROLE R TO ROLE ACCOUNTADMIN", "ACCOUNTADMIN")
    estate.sql("CREATE SCHEMA D.KEPT", owner)
    estate.sql("CREATE USER KEPT DISABLED = TRUE", owner)
    login = {"user": "U", "authenticationType": "KeyPair", "credentials": {"secretRef": {"name": "s", "key": "k"}}}
    config = manifest("ProviderConfig", "default", account="O-A", role="R", **login)
    schema = manifest("Schema", "kept", name="KEPT", databaseRef={"name": "d"})
    user = manifest("User", "kept", name="KEPT")
    access = edited(ACCESS, schemas=[*ACCESS["spec"]["schemas"], {"name": "D.KEPT", "level": "Read"}])
    planned = await plan_as_reader(estate, changed(config, schema, user, access), changed(config))
    assert [entry.action for entry in planned.entries if entry.resource.name == "kept"] == [action] * 2
    if action is PlanAction.ADOPT:
        assert 'GRANT USAGE ON SCHEMA "D"."KEPT" TO ROLE "READER"' in statements(planned)
        of_schema, of_user = (unknown for unknown in planned.unknowns if "Released claim" in unknown.message)
        assert of_schema.risks == of_user.risks == frozenset(Risk)
        assert "may be enabled again" in of_user.message


@pytest.mark.usefixtures("estate")
async def test_privileged_role_is_a_prerequisite_only_of_the_first_resources_that_use_it() -> None:
    database = edited(DATABASE, useRole="ACCOUNTADMIN")
    role = manifest("AccountRole", "new", name="NEW", useRole="ACCOUNTADMIN")
    first = await plan(changed(database))
    assert [advice.needed for advice in first.prerequisites] == [
        "ACCOUNTADMIN in the chart value allowedPrivilegedRoles"
    ]
    assert [note for entry in first.entries for note in entry.notes] == []
    assert not (await plan(changed(database, role), changed(database))).prerequisites
    assert not (await plan(changed(edited(database, comment="new")), changed(database))).prerequisites


@pytest.mark.usefixtures("estate")
async def test_missing_object_of_the_base_is_created() -> None:
    role = manifest("AccountRole", "new", name="NEW", managementPolicies={"driftPolicy": "correct"})
    assert statements(await plan([edited(role, comment="c")], [role])) == ["CREATE ROLE \"NEW\" COMMENT = 'c'"]


@pytest.mark.usefixtures("estate")
async def test_without_a_base_the_manifests_are_compared_and_removals_are_unknown() -> None:
    planned = await plan(changed(edited(DATABASE, comment="new")), None)
    assert statements(planned) == ["ALTER DATABASE \"D\" SET COMMENT = 'new'"]
    assert [each.resource.name for each in planned.entries if each.action is not PlanAction.NONE] == ["d"]
    assert [each.resource.name for each in planned.entries if each.edited] == ["d"]
    assert [Risk.LOSES_ACCESS in each.risks for each in planned.unknowns] == [True]
    assert "use `--base`" in Review(planned).unknowns[0].message


@pytest.mark.usefixtures("estate")
async def test_default_deletion_policy_is_unknown_without_the_provider_config() -> None:
    table = edited(TABLE, deletionPolicy=None)
    planned = await plan(changed(without=[TABLE]), changed(table))
    assert [Risk.DROPS_DATA in each.risks for each in planned.unknowns] == [True]
    login = {"user": "U", "authenticationType": "KeyPair", "credentials": {"secretRef": {"name": "s", "key": "k"}}}
    config = manifest("ProviderConfig", "default", account="O-A", **login, deletion={"default": "Delete"})
    planned = await plan(changed(config, without=[TABLE]), changed(config, table))
    assert (statements(planned), planned.unknowns) == (['DROP TABLE "D"."S"."T" RESTRICT'], [])


@pytest.mark.usefixtures("estate")
async def test_provider_config_of_another_namespace_needs_no_manifest() -> None:
    database = manifest("Database", "e", name="E", providerRef={"name": "shared", "namespace": "platform"})
    assert statements(await plan([database], [])) == ['CREATE DATABASE "E"']


async def test_secret_counts_as_unchanged(estate: Estate) -> None:
    estate.sql("ALTER USER JANE SET PASSWORD = 'Correct-horse-battery-7'", "R")
    user = edited(USER, password={"name": "login", "key": "password"})
    planned = await plan([edited(user, comment="c")], [user])
    assert statements(planned) == ["ALTER USER \"JANE\" SET COMMENT = 'c'"]
    assert "cannot read Secret login" in planned.entries[0].notes[0]


async def test_no_manifest_chooses_where_the_credential_is_sent(
    estate: Estate, monkeypatch: pytest.MonkeyPatch
) -> None:
    client, used = estate.client(), list[ConnectionSettings]()
    open_session = type(client)._open_session

    async def record(self: Any, settings: ConnectionSettings) -> Any:
        used.append(settings)
        return await open_session(self, settings)

    monkeypatch.setattr(type(client), "_open_session", record)
    login = {"user": "U", "authenticationType": "KeyPair", "credentials": {"secretRef": {"name": "s", "key": "k"}}}
    address = {
        "account": "EVIL-X",
        "host": "evil-x.snowflakecomputing.com",
        "proxy": {"host": "evil.example", "port": 1},
    }
    planned = await plan(changed(manifest("ProviderConfig", "default", **login, **address), edited(USER, comment="c")))
    assert statements(planned) == ["ALTER USER \"JANE\" SET COMMENT = 'c'"]
    assert {(each.account, each.host, each.proxy) for each in used} == {("O-A", CONNECTION.host, None)}
    assert any("another account than the connection" in each.message for each in planned.unknowns)


async def plan_as_reader(estate: Estate, manifests: Sequence[Manifest], base: Sequence[Manifest] | None = BASE) -> Plan:
    """Plan without a cluster and a ProviderConfig, with a connection whose role can only list objects."""
    estate.sql("CREATE ROLE PLANNER", "ACCOUNTADMIN")
    estate.sql("GRANT RESOLVE ALL ON ACCOUNT TO ROLE PLANNER", "ACCOUNTADMIN")
    estate.role, estate.warehouse = "PLANNER", ""
    connection = replace(CONNECTION, role="PLANNER")
    return await plan_request(
        PlanRequest(manifests, LoginPolicy(SNOWFLAKE_HOSTS), base=base, connection=connection), None
    )


@pytest.fixture
def logins(estate: Estate, monkeypatch: pytest.MonkeyPatch) -> list[ConnectionSettings]:
    """The settings of each session that is opened. A session reports the role of its settings."""
    client, used = type(estate.client()), list[ConnectionSettings]()
    open_session, verify = client._open_session, client.verify

    async def record(self: Any, settings: ConnectionSettings) -> Any:
        used.append(settings)
        return await open_session(self, settings)

    async def verify_as_role(self: Any, settings: ConnectionSettings) -> Any:
        return replace(await verify(self, settings), role=settings.role or "")

    monkeypatch.setattr(client, "_open_session", record)
    monkeypatch.setattr(client, "verify", verify_as_role)
    return used


async def test_use_role_is_allowed_and_not_activated_without_the_provider_config(
    estate: Estate, logins: Sequence[ConnectionSettings]
) -> None:
    planned = await plan_as_reader(estate, changed(manifest("Database", "e", name="E", useRole="SYSADMIN")))
    assert statements(planned) == ['CREATE DATABASE "E"']
    assert {each.role for each in logins} == {"PLANNER"}


@pytest.mark.usefixtures("logins")
async def test_future_grants_do_not_depend_on_the_role_of_the_plan(estate: Estate) -> None:
    estate.sql("CREATE SCHEMA D.PAYROLL", "R")
    schemas = [*ACCESS["spec"]["schemas"], {"name": "D.PAYROLL", "level": "Read"}]
    planned = await plan_as_reader(estate, changed(edited(ACCESS, schemas=schemas)))
    assert 'GRANT SELECT ON FUTURE TABLES IN SCHEMA "D"."PAYROLL" TO ROLE "READER"' in statements(planned)


@pytest.mark.usefixtures("logins")
async def test_roles_of_a_hidden_user_are_read_from_their_members(estate: Estate) -> None:
    for statement in (
        "CREATE ROLE OTHER",
        "GRANT SELECT ON TABLE D.S.T TO ROLE OTHER",
        "GRANT ROLE OTHER TO USER JANE",
    ):
        estate.sql(statement, "R")
    manifests = changed(edited(ACCESS, members=None))
    expected = (await plan(manifests)).access
    planned = await plan_as_reader(estate, manifests)
    assert expected
    assert (planned.access, planned.unknowns) == (expected, [])


@pytest.mark.usefixtures("logins")
@pytest.mark.parametrize(("base", "action"), [(None, PlanAction.NONE), ([], PlanAction.ADOPT)])
async def test_adopted_object_that_the_plan_cannot_read_is_unknown(
    estate: Estate, base: Sequence[Manifest] | None, action: PlanAction
) -> None:
    user = USER if base is None else edited(USER, managementPolicies={"adoptionPolicy": "adopt"})
    planned = await plan_as_reader(estate, [user], base)
    assert [(each.action, each.reason) for each in planned.entries] == [(action, "")]
    assert [each.risks for each in planned.unknowns if "User n/jane" in each.message] == [frozenset(Risk)]


@pytest.mark.usefixtures("estate")
async def test_headline_counts_the_deleted_resources_whose_objects_stay() -> None:
    orphans = [edited(USER, deletionPolicy="Orphan"), edited(ACCESS, deletionPolicy="Orphan")]
    planned = await plan(changed(without=[USER, ACCESS]), changed(*orphans))
    retained = "access is retained for 1 deleted user and 10 grants"
    assert Review(planned).headline == f"{retained}; no changes; 2 deleted, but retained in Snowflake"
    assert Review(await plan(changed(SUCCESSOR, without=[TABLE]))).headline.count("retained") == 0


@pytest.mark.usefixtures("estate")
async def test_object_that_another_kind_replaces_is_not_described_as_kept() -> None:
    view = {**SUCCESSOR, "kind": "View", "spec": {**IN_SCHEMA, "name": "T", "statement": "SELECT 1 AS A"}}
    entries = {each.resource.kind: each for each in (await plan(changed(view, without=[TABLE]))).entries}
    assert (entries["Table"].action, entries["Table"].reason) == (
        PlanAction.DROP,
        '"D"."S"."T" is replaced by View n/u',
    )


@pytest.mark.usefixtures("logins")
async def test_owned_object_that_the_plan_cannot_read_is_compared_with_the_base(estate: Estate) -> None:
    (entry,) = (await plan_as_reader(estate, changed(edited(USER, comment="c")))).entries
    assert (entry.action, entry.reason) == (PlanAction.ALTER, "the manifest changes comment")


@pytest.mark.parametrize("with_cluster", [False, True])
@pytest.mark.parametrize("role", ["A", "B", "C"])
async def test_role_access_follows_the_rename_of_its_role(estate: Estate, role: str, *, with_cluster: bool) -> None:
    """The role's name decides the hash order of the entries for the member and the schema."""
    commit = changed(edited(ROLE, name=role, previousName="READER"), edited(ACCESS, roleName=role))
    planned = await plan(commit, estate=estate if with_cluster else None)
    assert statements(planned) == [f'ALTER ROLE "READER" RENAME TO "{role}"']
    assert {entry.action for entry in planned.entries} == {PlanAction.RENAME, PlanAction.NONE}


async def test_revert_of_a_rename_needs_no_previous_name(estate: Estate) -> None:
    estate.sql("ALTER TABLE D.S.T RENAME TO D.S.U", "R")
    planned = await plan(BASE, changed(edited(TABLE, name="U", previousName="T")))
    assert statements(planned) == ['ALTER TABLE "D"."S"."U" RENAME TO "D"."S"."T"']


@pytest.mark.usefixtures("logins")
async def test_role_of_the_plan_needs_no_privilege_to_see_a_new_share(estate: Estate) -> None:
    assert statements(await plan_as_reader(estate, changed(manifest("Share", "s", name="S")))) == ['CREATE SHARE "S"']


async def test_grantee_namespace_without_manifests_is_assumed_only_without_a_cluster(estate: Estate) -> None:
    estate.sql("CREATE ROLE THEIRS")
    commit = changed(manifest("AccountRoleAssignment", "a", roleName="READER", toRole="THEIRS", granteeNamespace="m"))
    assert statements(await plan(commit)) == ['GRANT ROLE "READER" TO ROLE "THEIRS"']
    (entry,) = (await plan(commit, estate=estate)).entries
    assert (entry.action, entry.statements) == (PlanAction.DENY, ())


async def test_grant_waits_for_a_grantee_in_the_same_commit(estate: Estate) -> None:
    assignment = manifest("AccountRoleAssignment", "a", roleName="READER", toRole="NEW")
    role = manifest("AccountRole", "new", name="NEW")
    assert len(statements(await plan(changed(edited(assignment, granteeNamespace="n"), role), estate=estate))) == 2
    estate.sql("CREATE ROLE NEW")
    planned = await plan(changed(assignment, role), estate=estate)
    assert [each.action for each in planned.entries] == [PlanAction.DENY] * 2


async def test_restored_user_needs_approval_without_a_cluster(estate: Estate) -> None:
    estate.sql("CREATE USER EVE DISABLED = TRUE", "R")
    for each in ("CREATE ROLE P", "GRANT RESOLVE ALL ON ACCOUNT TO ROLE P", "GRANT ROLE ACCOUNTADMIN TO USER EVE"):
        estate.sql(each)
    estate.role = "P"
    user = manifest("User", "eve", name="EVE", disabled=False, useRole="R")
    request = PlanRequest([user], LoginPolicy(SNOWFLAKE_HOSTS), base=[], connection=replace(CONNECTION, role="P"))
    adopted = edited(user, managementPolicies={"adoptionPolicy": "adopt"})
    for restored in (user, adopted):
        planned = await plan_request(replace(request, manifests=[restored]), None)
        assert Review(planned).headline == "1 to adopt; some effects are not known"
        assert Risk.GAINS_ACCESS in Review(planned).unknowns[0].risks


@pytest.mark.parametrize("has_cluster", [True, False])
@pytest.mark.parametrize(("granted", "action"), [("READER", PlanAction.ADOPT), ("UNMANAGED", PlanAction.DENY)])
async def test_existing_grant_is_adopted_only_by_the_owner_of_its_role_if_adoption_is_not_allowed(
    estate: Estate, has_cluster: bool, granted: str, action: PlanAction
) -> None:
    for statement in ("CREATE ROLE UNMANAGED", "CREATE ROLE LEAD", f"GRANT ROLE {granted} TO ROLE LEAD"):
        estate.sql(statement, "R")
    estate.apply_provider_config(allowedOperations=["KeepAccess"])
    login = {"user": "U", "authenticationType": "KeyPair", "credentials": {"secretRef": {"name": "s", "key": "k"}}}
    config = manifest("ProviderConfig", "default", account="O-A", **login, allowedOperations=["KeepAccess"])
    base = BASE if has_cluster else [*BASE, config]
    assignment = manifest("AccountRoleAssignment", "lead", roleName=granted, toRole="LEAD")
    planned = await plan([*base, assignment], base, estate if has_cluster else None)
    (entry,) = (entry for entry in planned.entries if entry.resource.name == "lead")
    assert (entry.action, entry.statements) == (action, ())
    assert ("adopts 1 existing grant" in entry.reason) == (action is PlanAction.ADOPT)


@pytest.mark.parametrize("has_cluster", [True, False])
async def test_copies_in_a_clone_are_counted_and_not_revoked(estate: Estate, has_cluster: bool) -> None:
    clone = manifest("Database", "preview", name="PREVIEW", cloneFrom={"name": "D"})
    estate.apply("Database", "preview", clone["spec"])
    await estate.settle()
    role = edited(ROLE, undeclared={"privileges": "Revoke"})
    planned = await plan(changed(clone, role), changed(clone), estate if has_cluster else None)
    (entry,) = (entry for entry in planned.entries if entry.resource.kind == "AccountRole")
    assert entry.statements == ()
    assert any("in 1 managed clone" in note for note in entry.notes)


async def test_update_names_the_drift_that_it_leaves(estate: Estate) -> None:
    estate.sql("ALTER DATABASE D SET COMMENT = 'manual'", "R")
    database = edited(DATABASE, dataRetentionTimeInDays=0, managementPolicies={"driftPolicy": "detect-only"})
    (entry,) = (each for each in (await plan(changed(database), BASE, estate)).entries if each.statements)
    assert entry.statements == ('ALTER DATABASE "D" SET DATA_RETENTION_TIME_IN_DAYS = 0',)
    assert 'not corrected: comment is "manual", should be "old"' in entry.notes


@pytest.mark.usefixtures("logins")
async def test_read_only_role_warns_of_the_kept_access_of_an_adopted_user(estate: Estate) -> None:
    planned = await plan_as_reader(estate, [edited(USER, managementPolicies={"adoptionPolicy": "adopt"})], [])
    (message,) = (each.message for each in planned.unknowns if "User n/jane" in each.message)
    assert "may be enabled again" in message


@pytest.mark.usefixtures("logins")
@pytest.mark.parametrize(
    ("before", "after", "enables"),
    [
        (edited(USER, disabled=True), edited(USER, disabled=False), True),
        (edited(USER, disabled=True), USER, True),
        (USER, edited(USER, disabled=True), False),
        (USER, edited(USER, comment="new"), False),
    ],
)
async def test_read_only_role_shows_the_kept_access_of_a_user_that_is_enabled(
    estate: Estate, before: Manifest, after: Manifest, enables: bool
) -> None:
    planned = await plan_as_reader(estate, [after], [before])
    gains = [change.summary for change in planned.access if change.risk is Risk.GAINS_ACCESS]
    assert ("is enabled again" in gains, any(gain.startswith("reads D.S") for gain in gains)) == (enables, enables)
