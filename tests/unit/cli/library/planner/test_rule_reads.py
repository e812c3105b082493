"""The statements that the rules and the access section add to a plan."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest

from freehold_cli.library.platform.plan_user import PLAN_ROLE
from tests.harness.clients.gate import Gate, Manifest
from tests.unit.cli.library.planner.test_rules import (
    BASE,
    BREAKING,
    BY_HAND,
    CONTAINERS,
    RULES,
    SETUP,
    access,
    check,
    failures,
    manifest,
    member,
    schema,
)

pytestmark = pytest.mark.slow

TWO_RULES = RULES + "  - {name: Audit, objects: [HR.AUDIT.LOG], only: {roles: [AUDITOR]}}\n"
AUDIT = (
    "CREATE SCHEMA HR.AUDIT",
    "CREATE TABLE HR.AUDIT.LOG (A INT)",
    "CREATE ROLE AUDITOR",
    "GRANT ROLE AUDITOR TO USER ANA",
    "GRANT USAGE ON SCHEMA HR.AUDIT TO USER DIRECT",
    "GRANT SELECT ON TABLE HR.AUDIT.LOG TO USER DIRECT",
)
OF_LISTED_USERS = ("containers for a direct grant", "enabled user", "member of the owner of an allowed user")


def create_gate(folder: Path, *statements: str) -> Gate:
    gate = Gate(folder, BASE, setup=SETUP)
    gate.by_hand(*BY_HAND, *statements)
    return gate


@pytest.fixture(scope="module")
def gate(tmp_path_factory: pytest.TempPathFactory) -> Gate:
    """The plan's role may not list the grants to a user."""
    return create_gate(tmp_path_factory.mktemp("gate"), *AUDIT)


@pytest.fixture(scope="module")
def listing_gate(tmp_path_factory: pytest.TempPathFactory) -> Gate:
    """The plan's role may list the grants to a user."""
    return create_gate(tmp_path_factory.mktemp("gate"), *AUDIT, f"GRANT MANAGE GRANTS ON ACCOUNT TO ROLE {PLAN_ROLE}")


def trace(gate: Gate, folder: Path, edits: Sequence[Manifest]) -> tuple[list[str], set[str]]:
    """Return the rules that some edits break, and the statements that a plan sends only with the rules."""
    gate.estate.queries.clear()
    check(gate, folder, edits, rules="")
    without_rules = set(gate.estate.queries)
    broken = [rule for rule, _ in failures(check(gate, folder, edits, TWO_RULES, TWO_RULES))]
    return broken, set(gate.estate.queries) - without_rules


def naming(statements: set[str], *texts: str) -> list[str]:
    return sorted(statement for statement in statements if any(text in statement for text in texts))


@pytest.mark.parametrize(("role", "expected"), [("HR_MANAGER", []), ("LEGACY", ["Payroll"])])
def test_tables_are_not_listed_for_a_user_who_is_allowed_or_breaks_the_rule(
    gate: Gate, tmp_path: Path, role: str, expected: list[str]
) -> None:
    broken, added = trace(gate, tmp_path, [member(role, "KIM")])
    assert broken == expected
    assert naming(added, "GRANTS ON TABLE", "TABLES IN DATABASE", "VIEWS IN DATABASE") == []


def test_rule_that_a_change_cannot_reach_adds_no_listing_of_grants(gate: Gate, tmp_path: Path) -> None:
    broken, added = trace(gate, tmp_path, [access("CLERK", schemas=[{"name": "HR.PAYROLL", "privileges": ["USAGE"]}])])
    assert broken == []
    assert naming(added, 'GRANTS ON TABLE "HR"."PAYROLL"')
    assert naming(added, 'GRANTS OF ROLE "AUDITOR"', 'GRANTS ON SCHEMA "HR"."AUDIT"', '"LOG"') == []


@pytest.mark.parametrize("name", ["gate", "listing_gate"])
def test_new_database_activates_direct_grants_for_another_rule(
    name: str, request: pytest.FixtureRequest, tmp_path: Path
) -> None:
    broken, _ = trace(request.getfixturevalue(name), tmp_path, [member("HR_MANAGER", "DIRECT")])
    assert broken == ["Audit"]


def test_listing_of_a_user_replaces_those_of_objects_and_allowed_roles(listing_gate: Gate, tmp_path: Path) -> None:
    edits = [access("EMPTY", **CONTAINERS), member("EMPTY", "KIM")]
    broken, added = trace(listing_gate, tmp_path, edits)
    assert broken == []
    assert naming(added, "GRANTS ON TABLE", 'GRANTS ON SCHEMA "HR"."AUDIT"', 'GRANTS OF ROLE "AUDITOR"') == []


@pytest.mark.parametrize(
    "name", [pytest.param(name, marks=() if name in OF_LISTED_USERS else pytest.mark.exhaustive) for name in BREAKING]
)
def test_gain_is_found_with_the_listings_of_users(listing_gate: Gate, tmp_path: Path, name: str) -> None:
    edits, rule, principal = BREAKING[name]
    ((broken, path),) = failures(check(listing_gate, tmp_path, edits))
    assert broken == rule
    assert principal in path


def test_clone_has_copies_of_the_grants_to_an_application(tmp_path: Path) -> None:
    gate = create_gate(
        tmp_path,
        f"GRANT MANAGE GRANTS ON ACCOUNT TO ROLE {PLAN_ROLE}",
        "CREATE APPLICATION APP FROM LISTING L",
        "GRANT USAGE ON DATABASE HR TO APPLICATION APP",
        "GRANT SELECT ON TABLE HR.PAYROLL.SALARIES TO APPLICATION APP",
    )
    clone = schema("copy", "PAY_COPY", cloneFrom={"name": "HR.PAYROLL"})
    on_clone = {"schemaRef": {"name": "copy"}}
    usage = manifest("GrantPrivilegesToApplication", application="APP", privileges=["USAGE"], onSchema=on_clone)
    found = failures(check(gate, tmp_path, [clone, usage]))
    assert found == [("Payroll", "APPLICATION APP → SELECT ON TABLE HR.PAY_COPY.SALARIES")]


def test_leaver_adds_no_listing_of_grants(tmp_path: Path) -> None:
    gate = Gate(tmp_path, [*BASE, member("ANALYST", "KIM")], setup=SETUP)
    gate.by_hand(*BY_HAND, *AUDIT)
    broken, added = trace(gate, tmp_path, [])
    assert 'SHOW GRANTS OF ROLE "ANALYST"' in gate.estate.queries
    assert (broken, naming(added, "GRANTS")) == ([], [])


def test_roles_of_an_administrator_who_has_both_roles_of_a_membership_are_not_listed(tmp_path: Path) -> None:
    gate = create_gate(tmp_path, *(f"GRANT ROLE {role} TO ROLE SYSADMIN" for role in ("ANALYST", "LEGACY", "FORMER")))
    gate.estate.queries.clear()
    verdict = check(gate, tmp_path, [access("ANALYST", memberOf=["LEGACY"])], rules="", output="text")
    assert "ANALYST (JO)   reads HR.PAYROLL: table SALARIES" in verdict.stdout
    assert naming(set(gate.estate.queries), 'TO ROLE "SYSADMIN"', 'TO ROLE "FORMER"') == []
