"""`freehold plan --rules` with the role of `planUser`."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest

from freehold.base.sql import Sql, sql
from freehold.snowflake.client.driver import StatementResult
from freehold.snowflake.client.errors import SnowflakeError
from freehold_cli.commands.init.command import FILES
from freehold_cli.library.platform.plan_user import ACCOUNT_PRIVILEGE, PLAN_ROLE
from tests.harness.clients.gate import PROVIDER_CONFIG, Gate, Manifest, Verdict, write_checkout
from tests.harness.fakes.emulated_account import OUR_ROLE, SqlConnection
from tests.harness.fakes.grants.granted_account import run_cli
from tests.unit.cli.commands.report.test_rules import as_reviewer
from tests.unit.cli.library.planner.test_plan_role import platform

pytestmark = pytest.mark.slow

RULES = """\
administrators: {roles: [ACCOUNTADMIN, R]}
rules:
  - {name: Payroll, objects: [HR.PAY*], only: {roles: [HR_MANAGER]}}
  - {name: Approvers, role: APPROVAL, only: {users: [ANA, BEN]}}
  - {name: Duties, neverTogether: [ENTRY, APPROVAL]}
"""
SETUP = (
    "ALTER ACCOUNT SET FEATURE_RBAC_INHERITED_GRANTS = 'ENABLED'",
    *(f"CREATE USER {name}" for name in ("ANA", "BEN", "JO", "KIM", "OLD", "DIRECT")),
    *(f"CREATE ROLE {name}" for name in ("ANALYST", "ENTRY", "APPROVAL", "CLERK", "LEGACY", "FORMER", "EMPTY")),
    "GRANT ROLE ANALYST TO USER JO",
    "GRANT ROLE ENTRY TO ROLE CLERK",
    "GRANT ROLE CLERK TO USER BEN",
    "GRANT ROLE APPROVAL TO USER ANA",
)
READERS = ("HR_MANAGER", "LEGACY", "FORMER")
BY_HAND = (
    *(f"CREATE TABLE HR.{name} (A INT)" for name in ("PAYROLL.SALARIES", "PAYROLL.BONUSES", "OPEN.DESKS")),
    "GRANT ROLE HR_MANAGER TO USER ANA",
    "GRANT ROLE LEGACY TO USER OLD",
    "GRANT ROLE FORMER TO USER GONE",
    *(f"GRANT USAGE ON DATABASE HR TO ROLE {role}" for role in (*READERS, "CLERK")),
    *(f"GRANT USAGE ON SCHEMA HR.PAYROLL TO ROLE {role}" for role in READERS),
    *(f"GRANT SELECT ON TABLE HR.PAYROLL.SALARIES TO ROLE {role}" for role in READERS),
    "CREATE DATABASE ROLE HR.READER",
    "GRANT USAGE ON SCHEMA HR.PAYROLL TO DATABASE ROLE HR.READER",
    "GRANT SELECT ON TABLE HR.PAYROLL.SALARIES TO DATABASE ROLE HR.READER",
    "GRANT USAGE ON SCHEMA HR.OPEN TO ROLE CLERK",
    "GRANT SELECT ON TABLE HR.OPEN.DESKS TO ROLE CLERK",
    "GRANT SELECT ON TABLE HR.PAYROLL.SALARIES TO USER DIRECT",
    "CREATE STAGE HR.PAYROLL.FILES",
    *(f"CREATE USER {name}" for name in ("DESK", "OWNED", "IMPERSONATED")),
    *(f"CREATE ROLE {name}" for name in ("HELPDESK", "OWNED_ROLE", "OWNER")),
    "GRANT ROLE HELPDESK TO USER DESK",
    "GRANT OWNERSHIP ON USER OWNED TO ROLE HELPDESK",
    "GRANT OWNERSHIP ON ROLE OWNED_ROLE TO ROLE HELPDESK",
    "GRANT IMPERSONATE ON USER IMPERSONATED TO ROLE HELPDESK",
    "GRANT OWNERSHIP ON USER ANA TO ROLE OWNER",
    *(f"CREATE ROLE {name}" for name in ("OKTA_PROVISIONER", "NEW_GROUP", "OLD_GROUP")),
    *(f"GRANT OWNERSHIP ON ROLE {name} TO ROLE OKTA_PROVISIONER" for name in ("NEW_GROUP", "OLD_GROUP")),
    "CREATE USER LOCKED DISABLED = TRUE",
    "GRANT ROLE OLD_GROUP TO USER LOCKED",
)


def manifest(kind: str, resource: str = "new", **spec: Any) -> Manifest:
    return {"apiVersion": PROVIDER_CONFIG["apiVersion"], "kind": kind, "metadata": {"name": resource}, "spec": spec}


def access(role: str, **spec: Any) -> Manifest:
    return manifest("RoleAccess", role.lower().replace("_", "-"), roleName=role, **spec)


def member(role: str, user: str) -> Manifest:
    return manifest("AccountRoleAssignment", roleName=role, toUser=user)


def select(name: str, **fields: Any) -> list[dict[str, Any]]:
    return [{"type": "TABLE", "name": name, "privileges": ["SELECT"], **fields}]


def schema(resource: str, name: str, **spec: Any) -> Manifest:
    return manifest("Schema", resource, databaseRef={"name": "hr"}, name=name, **spec)


BASE = [
    manifest("Database", "hr", name="HR"),
    schema("payroll", "PAYROLL"),
    schema("open", "OPEN"),
    manifest("AccountRole", "hr-manager", name="HR_MANAGER"),
    manifest("User", "gone", name="GONE", disabled=True),
]
READ = [{"name": "HR.PAYROLL", "level": "Read"}]
CONTAINERS = {
    "databases": [{"name": "HR", "privileges": ["USAGE"]}],
    "schemas": [{"name": "HR.PAYROLL", "privileges": ["USAGE"]}],
}
RENAMED_ROLE = manifest("AccountRole", "hr-manager", name="HR_LEAD", previousName="HR_MANAGER")

BREAKING: dict[str, tuple[list[Manifest], str, str]] = {
    "level": ([access("ANALYST", schemas=READ)], "Payroll", "JO"),
    "listed role to a role": ([access("ANALYST", memberOf=["HR_MANAGER"])], "Payroll", "JO"),
    "member of a role that breaks the rule": ([member("LEGACY", "KIM")], "Payroll", "KIM"),
    "PUBLIC": ([access("PUBLIC", schemas=READ)], "Payroll", "PUBLIC"),
    "inherited grant": (
        [access("ANALYST", schemas=[{"name": "HR.*", "level": "Read", "inherited": True}])],
        "Payroll",
        "JO",
    ),
    "further table": ([access("LEGACY", objects=select("HR.PAYROLL.BONUSES"))], "Payroll", "OLD"),
    "existing grant": ([access("LEGACY", objects=select("HR.PAYROLL.SALARIES"))], "Payroll", "OLD"),
    "existing member": ([member("LEGACY", "OLD")], "Payroll", "OLD"),
    "containers for a direct grant": ([access("EMPTY", **CONTAINERS), member("EMPTY", "DIRECT")], "Payroll", "DIRECT"),
    "share": (
        [
            manifest("Share", name="PARTNER"),
            manifest("GrantPrivilegesToShare", "on", share="PARTNER", privileges=["USAGE"], onDatabase="HR"),
            manifest("GrantPrivilegesToShare", "in", share="PARTNER", privileges=["USAGE"], onSchema="HR.PAYROLL"),
            manifest("GrantPrivilegesToShare", share="PARTNER", privileges=["SELECT"], onTable="HR.PAYROLL.BONUSES"),
        ],
        "Payroll",
        "PARTNER",
    ),
    "database role": (
        [manifest("DatabaseRoleAssignment", databaseRole="HR.READER", toRole="ANALYST")],
        "Payroll",
        "JO",
    ),
    "database role to a user": (
        [manifest("DatabaseRoleAssignment", databaseRole="HR.READER", toUser="KIM")],
        "Payroll",
        "KIM",
    ),
    "new role": (
        [
            manifest("AccountRole", name="NEW"),
            manifest("RoleAccess", roleRef={"name": "new"}, schemas=READ),
            manifest("AccountRoleAssignment", roleRef={"name": "new"}, toUser="KIM"),
        ],
        "Payroll",
        "KIM",
    ),
    "ownership": (
        [manifest("GrantOwnership", objectType="TABLE", objectName="HR.PAYROLL.BONUSES", accountRole="LEGACY")],
        "Payroll",
        "OLD",
    ),
    "stage": (
        [access("LEGACY", objects=[{"type": "STAGE", "name": "HR.PAYROLL.FILES", "privileges": ["READ"]}])],
        "Payroll",
        "OLD",
    ),
    "SECURITYADMIN to a role": ([access("ANALYST", memberOf=["SECURITYADMIN"])], "Payroll", "JO"),
    "ownership of a role": (
        [manifest("GrantOwnership", objectType="ROLE", objectName="LEGACY", accountRole="ANALYST")],
        "Payroll",
        "JO",
    ),
    "member of the owner of an allowed user": ([member("OWNER", "KIM")], "Payroll", "KIM"),
    "access for an owned user": ([member("HR_MANAGER", "OWNED")], "Payroll", "DESK"),
    "access for an impersonated user": ([member("HR_MANAGER", "IMPERSONATED")], "Payroll", "DESK"),
    "access for an owned role": ([access("OWNED_ROLE", schemas=READ)], "Payroll", "DESK"),
    "enabled user": ([manifest("User", "gone", name="GONE", disabled=False)], "Payroll", "GONE"),
    "rename into the pattern": ([schema("open", "PAY_OPEN", previousName="OPEN")], "Payroll", "BEN"),
    "group of SCIM without users": ([access("NEW_GROUP", schemas=READ)], "Payroll", "ROLE NEW_GROUP"),
    "group of disabled users": ([access("OLD_GROUP", memberOf=["HR_MANAGER"])], "Payroll", "ROLE OLD_GROUP"),
    "member without users": ([access("HR_MANAGER", members={"roles": ["EMPTY"]})], "Payroll", "ROLE EMPTY"),
    "limited role for a group": ([access("NEW_GROUP", memberOf=["APPROVAL"])], "Approvers", "the first user"),
    "member of a limited role": ([member("APPROVAL", "KIM")], "Approvers", "KIM"),
    "second role": ([member("APPROVAL", "BEN")], "Duties", "BEN"),
}
PASSING: dict[str, list[Manifest]] = {
    "no change": [],
    "member of a listed role": [member("HR_MANAGER", "KIM")],
    "further table for a listed role": [access("HR_MANAGER", schemas=READ)],
    "other data for an older violator": [access("LEGACY", schemas=[{"name": "HR.OPEN", "level": "Read"}])],
    "other role for an older violator": [member("ANALYST", "OLD")],
    "member of SECURITYADMIN": [member("SECURITYADMIN", "KIM")],
    "other role for an owned user": [member("ANALYST", "OWNED")],
    "role without users": [access("EMPTY", schemas=READ)],
    "other data for a group": [access("NEW_GROUP", schemas=[{"name": "HR.OPEN", "level": "Read"}])],
    "rename within the pattern": [schema("payroll", "PAY", previousName="PAYROLL")],
    "new schema": [schema("new", "PAY_2027")],
}


@pytest.fixture(scope="module")
def gate(tmp_path_factory: pytest.TempPathFactory) -> Gate:
    return create_gate(tmp_path_factory.mktemp("gate"))


def create_gate(folder: Path) -> Gate:
    gate = Gate(folder, BASE, setup=SETUP)
    gate.by_hand(*BY_HAND)
    return gate


def check(
    gate: Gate, folder: Path, edits: Sequence[Manifest], rules: str = RULES, base_rules: str = "", **options: Any
) -> Verdict:
    """Plan the base with some manifests added or replaced. Empty rules are not passed."""
    manifests = {(edit["kind"], edit["metadata"]["name"]): edit for edit in (*BASE, *edits)}
    arguments = []
    for name, text in (("rules", rules), ("base-rules", base_rules)):
        if text:
            (folder / name).write_text(text)
            arguments.append(f"--{name}={folder / name}")
    return gate.check(list(manifests.values()), arguments=arguments, **options)


def failures(verdict: Verdict) -> list[tuple[str, str]]:
    """Return the rule and the message of each failure. Nothing else may fail the plan."""
    assert "denied" not in verdict.json["summary"], verdict.stdout
    found = [(failure["rule"], failure["message"]) for failure in verdict.json["ruleFailures"]]
    assert (verdict.exit_code == 1) == bool(found)
    return found


@pytest.mark.parametrize("cluster", [False, True])
@pytest.mark.parametrize("name", BREAKING)
def test_gain_that_breaks_a_rule_fails(gate: Gate, tmp_path: Path, name: str, cluster: bool) -> None:
    edits, rule, principal = BREAKING[name]
    ((broken, path),) = failures(check(gate, tmp_path, edits, cluster=cluster))
    assert broken == rule
    assert principal in path


@pytest.mark.parametrize("cluster", [False, True])
@pytest.mark.parametrize("name", PASSING)
def test_other_change_passes(gate: Gate, tmp_path: Path, name: str, cluster: bool) -> None:
    assert failures(check(gate, tmp_path, PASSING[name], base_rules=RULES, cluster=cluster)) == []


@pytest.mark.parametrize("output", ["text", "markdown"])
def test_path_comes_first(gate: Gate, tmp_path: Path, output: str) -> None:
    shown = check(gate, tmp_path, [access("ANALYST", memberOf=["HR_MANAGER"])], output=output).stdout
    section = shown[shown.index("Broken rules") : shown.index("Access")]
    assert all(name in section for name in ("Payroll", "JO", "ANALYST", "HR_MANAGER", "SALARIES")), shown
    assert "breaks 1 rule" in shown


@pytest.mark.parametrize("rules", ["", RULES.replace("[HR_MANAGER]", "[HR_MANAGER, ANALYST]")])
def test_rules_of_the_base_apply(gate: Gate, tmp_path: Path, rules: str) -> None:
    ((broken, _),) = failures(check(gate, tmp_path, [access("ANALYST", schemas=READ)], rules, RULES))
    assert broken == "Payroll"


def test_listed_group_without_users_passes(gate: Gate, tmp_path: Path) -> None:
    rules = RULES.replace("[HR_MANAGER]", "[HR_MANAGER, NEW_GROUP]")
    assert failures(check(gate, tmp_path, [access("NEW_GROUP", schemas=READ)], rules)) == []


def test_group_is_not_named_beside_public(gate: Gate, tmp_path: Path) -> None:
    ((_, path),) = failures(check(gate, tmp_path, [access("PUBLIC", schemas=READ)]))
    assert path.startswith("ROLE PUBLIC")


@pytest.mark.parametrize(
    ("role", "expected"),
    [
        ("READER: {read: [HR.PAY], groups: [EMPTY]}", ["EMPTY"]),
        ("READER: {read: [HR.PAY], groups: [IDLE]}", ["IDLE"]),
        ("EMPTY: {read: [HR.PAY], existing: true}", ["EMPTY"]),
        ("READER: {read: [HR.PAY], groups: [ANALYST]}", ["JO"]),
        ("READER: {read: [HR.PAY], parentRole: EMPTY}", []),
        ("USERADMIN: {read: [HR.PAY], existing: true}", []),
    ],
)
def test_group_of_a_platform_file_is_judged_without_users(tmp_path: Path, role: str, expected: list[str]) -> None:
    source = 'namespace: "n"\ndatabases: {HR: {schemas: [PAY]}}\nroles:\n  IDLE: {}\n'
    existing = "existing: {roles: [EMPTY]}\n" if "parentRole" in role else ""
    base = write_checkout(tmp_path / "base", source)
    write_checkout(tmp_path / "head", f"{source}  {role}\n{existing}", tmp_path / "base")
    (rules := tmp_path / "rules.yaml").write_text(RULES)
    verdict = Gate(tmp_path, base, setup=SETUP).check_folders(
        tmp_path / "head", tmp_path / "base", arguments=[f"--rules={rules}"]
    )
    assert [name for failure in verdict.json["ruleFailures"] for name in failure["principals"]] == expected


@pytest.mark.parametrize("size", [1, 20])
def test_answer_about_impersonation_does_not_depend_on_the_size_of_a_role(tmp_path: Path, size: int) -> None:
    gate = create_gate(tmp_path)
    users = [f"U{number}" for number in range(1, size)]
    gate.by_hand(*(f"CREATE USER {user}" for user in users))
    gate.by_hand(*(f"GRANT ROLE EMPTY TO USER {user}" for user in (*users, "IMPERSONATED")))
    gate.estate.queries.clear()
    rules = RULES.replace("[HR_MANAGER]", "[HR_MANAGER, EMPTY]")
    verdict = check(gate, tmp_path, [access("EMPTY", schemas=READ)], rules)
    assert (failures(verdict), "GRANTS ON USER" in str(gate.estate.queries)) == ([], False)
    assert "who may impersonate" in verdict.json["rulesNotChecked"][0]
    joiners = [access("HR_MANAGER", members={"users": [*users, "IMPERSONATED"]})]
    ((_, path),) = failures(check(gate, tmp_path, joiners))
    assert path.startswith("USER DESK")


@pytest.mark.parametrize(("role", "is_named"), [("HR_MANAGER", True), ("ANALYST", False)])
def test_leaver_of_a_listed_role_passes_and_is_not_checked(tmp_path: Path, role: str, is_named: bool) -> None:
    gate = Gate(tmp_path, [*BASE, member(role, "OLD")], setup=SETUP)
    gate.by_hand(*BY_HAND)
    verdict = check(gate, tmp_path, [])
    assert failures(verdict) == []
    assert [f"after they leave {role}" in limit for limit in verdict.json["rulesNotChecked"]] == [True] * is_named


def test_future_grants_of_a_database_that_apply_again_are_not_checked(tmp_path: Path) -> None:
    gate = Gate(tmp_path, [*BASE, access("EMPTY", schemas=READ)], setup=SETUP)
    gate.by_hand(*BY_HAND)
    assert check(gate, tmp_path, []).json["rulesNotChecked"] == []
    gate.by_hand("GRANT SELECT ON FUTURE TABLES IN DATABASE HR TO ROLE LEGACY")
    verdict = check(gate, tmp_path, [])
    assert failures(verdict) == []
    assert "which apply in HR.PAYROLL once its own are revoked" in verdict.json["rulesNotChecked"][-1]


def test_rules_of_the_base_apply_to_a_clone(gate: Gate, tmp_path: Path) -> None:
    clone = schema("new", "WAGES", cloneFrom={"name": "HR.PAYROLL"})
    edits = [clone, access("ANALYST", schemas=[{"name": "HR.WAGES", "level": "Read"}])]
    loosened = RULES.replace("HR.PAY*", "HR.PAY*, HR.WAGES").replace("[HR_MANAGER]", "[HR_MANAGER, ANALYST]")
    ((_, path),) = failures(check(gate, tmp_path, edits, loosened, RULES))
    assert "JO" in path


def test_role_is_renamed_with_its_rule(gate: Gate, tmp_path: Path) -> None:
    assert "rules:3" in str(check(gate, tmp_path, [RENAMED_ROLE], base_rules=RULES).json["warnings"])
    edits = [RENAMED_ROLE, manifest("AccountRoleAssignment", roleRef={"name": "hr-manager"}, toUser="KIM")]
    assert failures(check(gate, tmp_path, edits, RULES.replace("HR_MANAGER", "HR_LEAD"), RULES)) == []


@pytest.mark.parametrize(
    "edit",
    [schema("payroll", "WAGES", previousName="PAYROLL"), schema("new", "WAGES", cloneFrom={"name": "HR.PAYROLL"})],
)
def test_rule_must_cover_the_new_name_of_protected_data(gate: Gate, tmp_path: Path, edit: Manifest) -> None:
    assert any("HR.WAGES" in message for _, message in failures(check(gate, tmp_path, [edit])))
    renamed = RULES.replace("HR.PAY*", "HR.WAGES" if "previousName" in edit["spec"] else "HR.PAY*, HR.WAGES")
    assert failures(check(gate, tmp_path, [edit], renamed, RULES)) == []


@pytest.mark.parametrize(("old", "new"), [("role: APPROVAL", "role: APPROVL"), ("HR.PAY*", "HR.PAYROLL.X*")])
def test_unknown_name_fails_only_in_the_own_rules(gate: Gate, tmp_path: Path, old: str, new: str) -> None:
    ((_, problem),) = failures(check(gate, tmp_path, [], RULES.replace(old, new)))
    assert new.removeprefix("role: ") in problem
    assert failures(check(gate, tmp_path, [], RULES, RULES.replace(old, new))) == []


def test_protected_name_that_was_dropped_earlier_stops_only_a_gain(gate: Gate, tmp_path: Path) -> None:
    rules = RULES.replace("HR.PAY*", "HR.PAY*, HR.DROPPED")
    verdict = check(gate, tmp_path, [], rules, rules)
    assert failures(verdict) == []
    assert "HR.DROPPED matches no object" in str(verdict.json["warnings"])
    for edits, base_rules in (([member("ANALYST", "KIM")], rules), ([], RULES)):
        ((_, problem),) = failures(check(gate, tmp_path, edits, rules, base_rules))
        assert "HR.DROPPED matches no object" in problem


def test_protected_role_that_the_change_renames_fails_without_a_gain(gate: Gate, tmp_path: Path) -> None:
    rules = RULES.replace("role: APPROVAL", "role: HR_MANAGER")
    assert "role HR_MANAGER does not exist" in str(failures(check(gate, tmp_path, [RENAMED_ROLE], rules, rules)))


def test_unknown_name_in_an_allow_list_is_a_warning(gate: Gate, tmp_path: Path) -> None:
    verdict = check(gate, tmp_path, [], RULES.replace("BEN", "LEFT").replace("HR.PAY*", "HR.PAY*, HR.PAYROLL.FILES"))
    assert failures(verdict) == []
    assert "user LEFT does not exist" in str(verdict.json["warnings"])
    assert verdict.json["rulesNotChecked"] == []


def test_may_grant_allows_the_power_and_the_plan_names_what_it_cannot_read(gate: Gate, tmp_path: Path) -> None:
    verdict = check(gate, tmp_path, [member("HR_MANAGER", "OWNED")], RULES + "mayGrant: {roles: [HELPDESK]}")
    assert failures(verdict) == []
    (limit,) = verdict.json["rulesNotChecked"]
    assert "through views" in limit


@pytest.mark.parametrize(("schema_name", "is_named"), [("OPEN", True), ("PAYROLL", False)])
def test_gain_on_a_procedure_elsewhere_is_named_as_not_checked(
    tmp_path: Path, schema_name: str, is_named: bool
) -> None:
    gate = create_gate(tmp_path)
    name = f"HR.{schema_name}.EXPORT()"
    gate.by_hand(f"CREATE PROCEDURE {name} RETURNS INT LANGUAGE SQL AS 'BEGIN RETURN 1; END'")
    objects = [{"type": "PROCEDURE", "name": name, "privileges": ["USAGE"]}]
    verdict = check(gate, tmp_path, [access("CLERK" if is_named else "HR_MANAGER", objects=objects)])
    assert failures(verdict) == []
    sentence = f"The gain on PROCEDURE {name}, whose sources Snowflake does not list."
    assert (sentence in verdict.json["rulesNotChecked"]) is is_named


def test_gain_of_the_role_of_an_application_is_named_as_not_checked(tmp_path: Path) -> None:
    gate = create_gate(tmp_path)
    gate.by_hand("CREATE APPLICATION APP FROM LISTING L", "GRANT APPLICATION ROLE APP.VIEWER TO ROLE EMPTY")
    verdict = check(gate, tmp_path, [member("EMPTY", "KIM")])
    assert failures(verdict) == []
    assert "The gain on APPLICATION APP, whose sources Snowflake does not list." in verdict.json["rulesNotChecked"]


def test_gain_of_a_power_over_all_shares_is_named_as_not_checked(gate: Gate, tmp_path: Path) -> None:
    fields: dict[str, Any] = {"accountRole": "ANALYST", "privileges": ["MANAGE SHARE TARGET"], "onAccount": True}
    verdict = check(gate, tmp_path, [manifest("GrantPrivilegesToAccountRole", **fields)])
    assert "The gain of MANAGE SHARE TARGET ON ACCOUNT" in verdict.json["rulesNotChecked"][-1]


def test_failed_listing_fails_the_check(gate: Gate, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    execute = gate.estate._execute

    async def fail(connection: SqlConnection, statement: Sql, tag: str) -> StatementResult:
        if statement.text == 'SHOW GRANTS OF ROLE "ENTRY"':
            raise SnowflakeError("the listing has failed")
        return await execute(connection, statement, tag)

    monkeypatch.setattr(gate.estate, "_execute", fail)
    edits = [member("HR_MANAGER", "KIM")]
    ((rule, problem),) = failures(check(gate, tmp_path, edits))
    assert rule == ""
    assert "members of ROLE ENTRY" in problem
    assert check(gate, tmp_path, edits, rules="").json["unknown"] == []


def test_change_of_a_paused_resource_is_checked(gate: Gate, tmp_path: Path) -> None:
    ((rule, _),) = failures(check(gate, tmp_path, [access("ANALYST", schemas=READ, paused=True)]))
    assert rule == "Payroll"


def test_new_table_with_an_older_future_grant_is_a_gain(tmp_path: Path) -> None:
    gate = create_gate(tmp_path)
    table = manifest("Table", name="NEW", schemaRef={"name": "payroll"}, columns=[{"name": "A", "type": "INT"}])
    assert failures(check(gate, tmp_path, [table])) == []
    gate.by_hand("GRANT SELECT ON FUTURE TABLES IN SCHEMA HR.PAYROLL TO ROLE LEGACY")
    ((_, path),) = failures(check(gate, tmp_path, [table]))
    assert "OLD" in path


def test_rule_can_name_what_the_plan_creates(gate: Gate, tmp_path: Path) -> None:
    rules = RULES.replace("HR_MANAGER", "HR_MANAGER, AUDITOR").replace("HR.PAY*", "HR.PAY*, HR.AUDIT")
    assert (
        failures(check(gate, tmp_path, [manifest("AccountRole", name="AUDITOR"), schema("new", "AUDIT")], rules)) == []
    )


def test_invalid_rules_of_the_base_can_be_corrected_with_approvals(gate: Gate, tmp_path: Path) -> None:
    assert check(gate, tmp_path, [], "rule: []").exit_code == 1
    assert check(gate, tmp_path, [], RULES, "rule: []").is_stopped


def test_role_that_may_not_see_all_grants_fails_the_check(tmp_path: Path) -> None:
    gate = create_gate(tmp_path)
    gate.by_hand(f"REVOKE {ACCOUNT_PRIVILEGE} ON ACCOUNT FROM ROLE {PLAN_ROLE}")
    ((_, problem),) = failures(check(gate, tmp_path, [manifest("AccountRole", name="NEW")]))
    assert ACCOUNT_PRIVILEGE in problem


def test_grant_that_cannot_be_planned_fails_the_check(
    gate: Gate, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    execute = gate.estate._execute

    async def refuse(connection: SqlConnection, statement: Sql, tag: str) -> StatementResult:
        if statement.text.startswith("SHOW") and "TABLES" in statement.text:
            statement = sql('DESCRIBE USER "KIM"')  # The plan's role lacks the privilege.
        return await execute(connection, statement, tag)

    monkeypatch.setattr(gate.estate, "_execute", refuse)
    found = failures(check(gate, tmp_path, [access("ANALYST", schemas=READ)]))
    assert any("RoleAccess n/analyst are not known" in message for _, message in found), found


def test_examples_of_init_work_with_its_platform_and_plan_user(tmp_path: Path) -> None:
    gate = Gate(tmp_path, platform(), setup=['CREATE USER "JANE@EXAMPLE.COM"', 'CREATE USER "JOE@EXAMPLE.COM"'])
    example = (FILES / "rules.yaml").read_text()
    rules = tmp_path / "rules.yaml"

    def broken_by(roles: str) -> list[str]:
        edited = platform("people:\n", f"people:\n  JANE@EXAMPLE.COM: [{roles}]\n")
        return [rule for rule, _ in failures(gate.check(edited, arguments=[f"--rules={rules}"]))]

    rules.write_text(example)
    assert broken_by("DBT_DEV, DBT_PROD") == []
    rules.write_text(example.replace("  # - ", "  - ").replace("  #   ", "    "))
    assert broken_by("ANALYST, DBT_DEV") == []
    assert broken_by("DBT_DEV, DBT_PROD") == ["Developers do not write to production"]


def test_first_rule_of_init_passes_at_night(tmp_path: Path) -> None:
    people = {"ADMIN": "ACCOUNTADMIN", "SECURITY": "SECURITYADMIN", "USERS": "USERADMIN", "FREEHOLD": OUR_ROLE}
    setup = [
        line for user, role in people.items() for line in (f"CREATE USER {user}", f"GRANT ROLE {role} TO USER {user}")
    ]
    gate = Gate(tmp_path, platform(), setup=[*setup, "CREATE WAREHOUSE W"])
    gate.by_hand("GRANT OWNERSHIP ON USER FREEHOLD TO ROLE USERADMIN")
    rules = tmp_path / "rules.yaml"
    example = (FILES / "rules.yaml").read_text().partition("  # - name: Two")[0]
    rules.write_text(example.replace("  # - ", "  - ").replace("  #   ", "    "))
    result = run_cli(as_reviewer(gate.estate), "report", f"--rules={rules}", "-o", "json", has_cluster=False)
    assert result.exit_code == 0, result.stderr
    assert "1 rule: no grant breaks it" in result.stderr
