"""Pull requests that need no statement: they declare a change by hand, or stop watching a protection."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path

import pytest

from freehold_cli.library.platform.plan_user import PLAN_ROLE
from tests.harness.clients.gate import PROVIDER_CONFIG, Gate, Manifest, Verdict
from tests.harness.fakes.emulated_account import OUR_ROLE
from tests.harness.tenants.seed import sample_accounts
from tests.unit.cli.library.planner.review.test_gate import (
    COLUMNS,
    IN_SCHEMA,
    assert_nothing_denied,
    edited,
    managed,
    manifest,
    statements,
    with_and_without_cluster,
)

pytestmark = pytest.mark.slow

SETUP = ["CREATE ROLE A", "CREATE ROLE B", "CREATE USER JO", "CREATE TABLE SALES.PUBLIC.T (N INT)"]
ON_TABLE = {"objectType": "TABLE", "objectName": "SALES.PUBLIC.T"}
MEMBER = manifest("AccountRoleAssignment", "member", roleName="A", toUser="JO")
MEMBERS = manifest("RoleAccess", "members", roleName="A", members={"users": ["JO"]})
SELECT = manifest("GrantPrivilegesToAccountRole", "g", accountRole="A", privileges=["SELECT"], onSchemaObject=ON_TABLE)
FUTURE = edited(SELECT, onSchemaObject={"future": {"objectTypePlural": "TABLES", "inSchema": "SALES.PUBLIC"}})
OWNER = manifest("GrantOwnership", "owner", accountRole="A", currentGrantsBehavior="COPY", **ON_TABLE)
OFFICE = manifest("NetworkPolicy", "office", name="OFFICE", allowedIPList=["10.0.0.0/8"])
PASSWORDS = manifest("PasswordPolicy", "p", name="P", passwordMinLength=20, **IN_SCHEMA)
VIEW = manifest("View", "v", name="V", statement="SELECT 1 AS N", secure=True, **IN_SCHEMA)
USER = manifest("User", "u", name="U", loginName="U")
ROLE = manifest("AccountRole", "c", name="C")
GRANT_SELECT = "GRANT SELECT ON TABLE SALES.PUBLIC.T TO ROLE A"

PullRequest = tuple[Sequence[Manifest], Sequence[str], Sequence[Manifest]]
"""The base, the statements that were run by hand, and all manifests after the change."""


def tables(name: str) -> Manifest:
    return manifest(
        "RoleAccess", "t", roleName="A", objects=[{"type": "TABLE", "name": name, "privileges": ["SELECT"]}]
    )


def adopting(original: Manifest) -> Manifest:
    return managed(original, adoptionPolicy="adopt")


def moved(original: Manifest) -> Manifest:
    return {**original, "metadata": {"name": "successor"}}


def check(folder: Path, pull_request: PullRequest, *, cluster: bool = False) -> Verdict:
    """Plan before the controllers have seen the statements, as with drift that is not corrected yet."""
    base, by_hand, changed = pull_request
    gate = Gate(folder, base, setup=SETUP)
    for statement in by_hand:
        gate.estate.sql(statement, OUR_ROLE)
    verdict = gate.check(changed, cluster=cluster)
    assert_nothing_denied(verdict)
    return verdict


GAINS: Mapping[str, PullRequest] = {
    "membership": ([], ["GRANT ROLE A TO USER JO"], [MEMBER]),
    "member of a RoleAccess": ([], ["GRANT ROLE A TO USER JO"], [MEMBERS]),
    "privilege": ([], [GRANT_SELECT], [SELECT]),
    "grant option": ([SELECT], [f"{GRANT_SELECT} WITH GRANT OPTION"], [edited(SELECT, withGrantOption=True)]),
    "pattern": ([], [GRANT_SELECT], [tables("SALES.PUBLIC.T*")]),
    "future grant": ([], ["GRANT SELECT ON FUTURE TABLES IN SCHEMA SALES.PUBLIC TO ROLE A"], [FUTURE]),
    "ownership": ([], ["GRANT OWNERSHIP ON TABLE SALES.PUBLIC.T TO ROLE A COPY CURRENT GRANTS"], [adopting(OWNER)]),
}


@with_and_without_cluster
@pytest.mark.parametrize("name", GAINS)
def test_declaring_a_grant_by_hand_gains_access(tmp_path: Path, name: str, cluster: bool) -> None:
    verdict = check(tmp_path, GAINS[name], cluster=cluster)
    assert verdict.is_stopped, verdict
    (line,) = verdict.json["access"]
    assert (line["class"], "which is newly declared" in line["message"]) == ("gains-access", True)


def test_resource_that_was_applied_by_hand_is_no_part_of_the_base(tmp_path: Path) -> None:
    gate = Gate(tmp_path, setup=SETUP)
    gate.estate.apply(MEMBER["kind"], "member", MEMBER["spec"])
    gate.by_hand()
    assert "JO already has ROLE A" in gate.check([MEMBER], cluster=True).stderr


def test_existing_pattern_is_printed_with_its_wildcard(tmp_path: Path) -> None:
    verdict = check(tmp_path, ([], [GRANT_SELECT], [tables("SALES.PUBLIC.*")]))
    assert "already has SELECT ON TABLE SALES.PUBLIC.*," in verdict.stdout


def test_existing_grants_of_many_grantees_are_one_line(tmp_path: Path) -> None:
    users = [f"U{number}" for number in range(8)]
    by_hand = [statement for user in users for statement in (f"CREATE USER {user}", f"GRANT ROLE A TO USER {user}")]
    (line,) = check(tmp_path, ([], by_hand, [edited(MEMBERS, members={"users": users})])).json["access"]
    assert (line["subject"], len(line["privileges"])) == ("each of 8 grantees", 8)


@pytest.mark.parametrize(("user_count", "expected"), [(0, "8 grantees"), (2, "2 users and 8 other grantees")])
def test_closing_line_counts_the_grantees_of_one_line(tmp_path: Path, user_count: int, expected: str) -> None:
    members = {"USER": [f"R{number}" for number in range(user_count)], "ROLE": [f"R{number}" for number in range(8)]}
    grantees = [f"{object_type} {name}" for object_type, names in members.items() for name in names]
    by_hand = [statement for each in grantees for statement in (f"CREATE {each}", f"GRANT ROLE A TO {each}")]
    head = edited(MEMBERS, members={"users": members["USER"], "roles": members["ROLE"]})
    verdict = check(tmp_path, ([], by_hand, [head]))
    assert verdict.json["summary"].startswith(f"{expected} keep access that is newly declared")
    subject = "each of 10 grantees, including 2 users" if user_count else "each of 8 grantees"
    assert [line["subject"] for line in verdict.json["access"]] == [subject]
    assert verdict.is_stopped


LOOSENED: Mapping[str, PullRequest] = {
    "allowedIPList": (
        [OFFICE],
        ["ALTER NETWORK POLICY OFFICE SET ALLOWED_IP_LIST = ('0.0.0.0/0')"],
        [edited(OFFICE, allowedIPList=["0.0.0.0/0"])],
    ),
    "passwordMinLength": (
        [PASSWORDS],
        ["ALTER PASSWORD POLICY SALES.PUBLIC.P SET PASSWORD_MIN_LENGTH = 8"],
        [edited(PASSWORDS, passwordMinLength=10)],
    ),
    "secure": ([VIEW], ["ALTER VIEW SALES.PUBLIC.V UNSET SECURE"], [edited(VIEW, secure=False)]),
    "loginName": ([], ["CREATE USER U LOGIN_NAME = 'ME'"], [adopting(edited(USER, loginName="ME"))]),
    "its definition": ([], ["CREATE SECURE VIEW SALES.PUBLIC.V AS SELECT 1 AS N"], [adopting(VIEW)]),
    "accounts": (
        [],
        [
            "CREATE SHARE S",
            "GRANT USAGE ON DATABASE SALES TO SHARE S",
            "ALTER SHARE S ADD ACCOUNTS = ACME.VAULT SHARE_RESTRICTIONS = FALSE",
        ],
        [adopting(manifest("Share", "s", name="S", accounts=["ACME.VAULT"]))],
    ),
}


@pytest.mark.parametrize("name", LOOSENED)
def test_declaring_a_loosening_by_hand_needs_approval(tmp_path: Path, name: str) -> None:
    base, by_hand, changed = LOOSENED[name]
    gate = Gate(tmp_path, base, setup=SETUP, accounts=sample_accounts())
    # A role that cannot read an object judges the two manifests anyway.
    for statement in (*by_hand, f"GRANT ROLE {OUR_ROLE} TO ROLE {PLAN_ROLE}"):
        gate.estate.sql(statement, OUR_ROLE)
    for cluster in (False, True):
        verdict = gate.check(changed, cluster=cluster)
        assert verdict.is_stopped, verdict
        assert f"({name}): exists in the account" in str(verdict.json["unknown"])


NO_GAIN: Mapping[str, PullRequest] = {
    "membership in another kind": ([MEMBER], [], [MEMBERS]),
    "membership in a second resource": ([MEMBER], [], [MEMBER, MEMBERS]),
    "privilege from a pattern": ([tables("SALES.PUBLIC.T*")], [], [SELECT]),
    "future grant in another resource": ([FUTURE], [], [moved(FUTURE)]),
    "edit of an ownership": ([OWNER], [], [edited(OWNER, currentGrantsBehavior="REVOKE")]),
    "stricter value by hand": (
        [PASSWORDS],
        ["ALTER PASSWORD POLICY SALES.PUBLIC.P SET PASSWORD_MIN_LENGTH = 30"],
        [edited(PASSWORDS, passwordMinLength=30)],
    ),
    "adopted table": (
        [],
        [],
        [adopting(manifest("Table", "t", name="T", columns=[{"name": "N", "type": "INT"}], **IN_SCHEMA))],
    ),
    "adopted role": ([], [], [adopting(edited(ROLE, name="B"))]),
}


@with_and_without_cluster
@pytest.mark.parametrize("name", NO_GAIN)
def test_access_that_the_base_declares_passes(tmp_path: Path, name: str, cluster: bool) -> None:
    verdict = check(tmp_path, NO_GAIN[name], cluster=cluster)
    assert verdict.passes, verdict.stderr


def test_grant_that_follows_a_renamed_warehouse_passes(tmp_path: Path) -> None:
    def manifests(name: str, **fields: str) -> list[Manifest]:
        on = {"objectType": "WAREHOUSE", "objectName": name}
        usage = edited(SELECT, privileges=["USAGE"], onSchemaObject=None, onAccountObject=on)
        return [manifest("Warehouse", "w", name=name, **fields), usage]

    verdict = check(tmp_path, (manifests("OLD"), [], manifests("NEW", previousName="OLD")))
    assert verdict.passes, verdict.stderr


def test_writer_that_becomes_a_reader_keeps_the_tables_that_it_owns(tmp_path: Path) -> None:
    def level(name: str) -> Manifest:
        return manifest("RoleAccess", "a", roleName="A", schemas=[{"name": "SALES.PUBLIC", "level": name}])

    gate = Gate(tmp_path, [level("Write")], setup=SETUP)
    gate.by_hand("GRANT OWNERSHIP ON TABLE SALES.PUBLIC.T TO ROLE A COPY CURRENT GRANTS")
    verdict = gate.check([level("Read")])
    messages = str([line["message"] for line in verdict.json["access"]])
    assert ("because it owns" in messages, "another grant" in messages) == (True, False), messages
    assert "OWNERSHIP" not in str(statements(verdict))


# --- Protections that are no longer watched ---

DATABASE = manifest("Database", "sales", name="SALES")
EMPTY_DATABASE = manifest("Database", "other", name="OTHER")
SCHEMA = manifest("Schema", "s", name="S", databaseRef={"name": "sales"})
IN_S = {"schemaRef": {"name": "s"}}
MASK = manifest("MaskingPolicy", "m", name="M", signature=[{"name": "V", "type": "VARCHAR"}], body="'*'", **IN_S)
PLAIN = manifest("Table", "plain", name="PLAIN", columns=COLUMNS, **IN_S)
MASKED = manifest(
    "Table", "masked", name="MASKED", columns=[{**COLUMNS[0], "maskingPolicy": {"policy": "SALES.S.M"}}], **IN_S
)
TAG = manifest("Tag", "tag", name="PII", **IN_S)
TAGGED = manifest("TagAssociation", "a", objectType="SCHEMA", objectName="SALES.S", tagName="SALES.S.PII", tagValue="a")
ATTACHED = manifest("NetworkPolicyAttachment", "n", policyName="OFFICE", targetType="USER", targetName="JO")
PROTECTED = [DATABASE, EMPTY_DATABASE, SCHEMA, MASK, PLAIN, MASKED, TAG, TAGGED, OFFICE, ATTACHED]


@pytest.fixture(scope="module")
def protected(tmp_path_factory: pytest.TempPathFactory) -> Gate:
    return Gate(tmp_path_factory.mktemp("gate"), PROTECTED, setup=["CREATE USER JO"])


def replacing(original: Manifest, *replacements: Manifest) -> list[Manifest]:
    return [*(item for item in PROTECTED if item is not original), *replacements]


@with_and_without_cluster
@pytest.mark.parametrize("removed", [TAGGED, ATTACHED, MASKED], ids=lambda removed: removed["kind"])
def test_retained_protection_is_removed(protected: Gate, removed: Manifest, cluster: bool) -> None:
    verdict = protected.check(replacing(removed), cluster=cluster)
    assert (verdict.is_stopped, statements(verdict)) == (True, [])
    assert "no longer watched" in verdict.json["removesProtection"][0]["message"]


@pytest.mark.parametrize("original", [DATABASE, SCHEMA, MASKED, TAGGED], ids=lambda original: original["kind"])
def test_end_of_correction_may_remove_protection(protected: Gate, original: Manifest) -> None:
    for edit in (edited(original, paused=True), managed(original, driftPolicy="detect-only")):
        assert "removes-protection cannot be ruled out" in protected.check(replacing(original, edit)).stderr


def test_successor_that_only_detects_drift_may_remove_protection(protected: Gate) -> None:
    verdict = protected.check(replacing(TAGGED, managed(moved(TAGGED), driftPolicy="detect-only")))
    assert "leaves drift of a protection uncorrected" in str(verdict.json["unknown"])


def test_resource_without_a_protection_may_be_retained_or_paused(protected: Gate) -> None:
    assert protected.check(replacing(PLAIN)).passes
    assert protected.check(replacing(EMPTY_DATABASE, edited(EMPTY_DATABASE, paused=True))).passes


def test_managed_access_may_be_retained_but_not_turned_off(tmp_path: Path) -> None:
    schema = edited(SCHEMA, managedAccess=True, deletionPolicy="Orphan")
    gate = Gate(tmp_path, [DATABASE, schema])
    assert gate.check([DATABASE]).passes
    assert gate.check([DATABASE, edited(schema, managedAccess=False)]).json["removesProtection"]
    assert gate.check([edited(DATABASE, paused=True), schema]).is_stopped


# --- Adoptions ---


@pytest.mark.parametrize(("default", "is_stopped"), [("Delete", True), ("Orphan", False)])
def test_adoption_policy_alone_does_not_prove_that_data_is_kept(tmp_path: Path, default: str, is_stopped: bool) -> None:
    config = edited(PROVIDER_CONFIG, deletion={"default": default, "gracePeriod": "0s"})
    table = adopting(manifest("Table", "new", name="NEW", columns=COLUMNS, **IN_SCHEMA))
    gate = Gate(tmp_path, [config, table])
    verdict = gate.check([config])
    assert (verdict.is_stopped, "retained" in verdict.stdout) == (is_stopped, not is_stopped), verdict.stdout
    assert bool(gate.check([config], cluster=True).json["dropsData"]) == is_stopped
