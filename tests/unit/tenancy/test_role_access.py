"""The tenant rules for RoleAccess, whose entries are patterns."""

from __future__ import annotations

import pytest

from freehold.admission.result import Outcome
from tests.harness.tenants.shared_account import SharedAccount, Spec, finance, sales

ACCESS = sales("RoleAccess")
GRANT_ON = {"access": [{"namespaces": ["sales"], "verbs": ["grantOn"]}]}


def access(**fields: object) -> Spec:
    return {"roleName": "SALES_READER", **fields}


def reads(name: str) -> Spec:
    return access(schemas=[{"name": name, "level": "Read"}])


def granted(account: SharedAccount) -> set[str]:
    listings = (account.sql(f"SHOW {each} TO ROLE SALES_READER") for each in ("GRANTS", "FUTURE GRANTS"))
    return {row["name"] for rows in listings for row in rows}


@pytest.fixture
def account() -> SharedAccount:
    account = SharedAccount()
    account.allow(allowedSchemas=["SALES.RAW*"], allowedUsers=["ADMIN"], allowedWarehouses=["SALES_*"])
    return account


@pytest.mark.parametrize(
    ("spec", "denial"),
    [
        (reads("SALES.*"), "SchemaNotAllowed: spec.schemas[0].name"),
        (reads("SALES.*RAW*"), "SchemaNotAllowed"),
        (reads("*.RAW"), "DatabaseNotAllowed"),
        (access(schemas=[{"name": "SALES.*", "except": ["SALES.X"], "level": "Read"}]), "SchemaNotAllowed"),
        (access(objects=[{"type": "VIEW", "name": "SALES.*.V", "level": "Read"}]), "SchemaNotAllowed"),
        ({**reads("SALES.RAW"), "databases": [{"name": "SALES", "level": "Write"}]}, "SchemaNotAllowed"),
        (access(warehouses=[{"name": "SALES*", "level": "Use"}]), "ObjectNotAllowed: spec.warehouses[0].name"),
        (access(memberOf=["SYSADMIN"]), "RoleNotAllowed: spec.memberOf[0]"),
        (access(memberOf=["SALES.READER"]), "SchemaNotAllowed"),
        (access(members={"users": ["OTHER"]}), "ObjectNotAllowed: spec.members.users[0]"),
        (access(objects=[{"type": "USER", "name": "ADMIN", "privileges": ["IMPERSONATE"]}]), "PrivilegedRoleNot"),
        (access(objects=[{"type": "USER", "name": "ADMIN", "privileges": ["MODIFY"]}]), "OperationNotAllowed"),
        ({**reads("SALES.RAW"), "managementPolicies": {"adoptionPolicy": "adopt"}}, "OperationNotAllowed"),
        ({"roleName": "OTHER"}, "RoleNotAllowed: spec.roleName"),
    ],
)
async def test_entry_needs_permission_for_all_that_it_can_match(
    account: SharedAccount, spec: Spec, denial: str
) -> None:
    assert (await account.denial(ACCESS, spec)).startswith(denial)


@pytest.mark.parametrize("spec", [access(memberOf=["SYSADMIN"]), {"roleName": "R", "members": {"users": ["ADMIN"]}}])
async def test_listed_privileged_role_is_not_granted(account: SharedAccount, spec: Spec) -> None:
    account.allow(allowedRoles=["*"], allowedUsers=["*"])
    assert "UsePrivilegedAccess" in await account.denial(ACCESS, spec)


async def test_narrower_pattern_is_allowed_and_revoked_after_the_permission_is_lost(account: SharedAccount) -> None:
    await account.create(ACCESS, {**reads("SALES.RAW*"), "warehouses": [{"name": "SALES_*_WH", "level": "Use"}]})
    assert granted(account) == {"SALES", "SALES.RAW", "SALES.RAW.<TABLE>", "SALES.RAW.<VIEW>"}
    account.allow(allowedDatabases=["OTHER"])
    await account.reconcile(account.delete(ACCESS))
    assert (granted(account), account.claims) == (set(), [])


async def test_match_of_another_namespace_is_skipped_until_its_owner_consents(account: SharedAccount) -> None:
    account.allow(allowedSchemas=["SALES.*"])
    private = {"databaseName": "SALES", "name": "PRIVATE"}
    await account.create(finance("Schema"), private)
    await account.create(ACCESS, reads("SALES.*"))
    assert not [each for each in granted(account) if each.startswith(("SALES.PRIVATE", "SALES.<"))]
    assert "SALES.RAW" in granted(account)
    (notice,) = (each for each in account.stored(ACCESS)["status"]["conditions"] if each["type"] == "MatchesSkipped")
    assert '"SALES"."PRIVATE"' in notice["message"]
    assert (await account.denial(sales("RoleAccess", "exact"), reads("SALES.PRIVATE"))).startswith("NotAllowedByOwner")
    await account.create(finance("Schema"), {**private, **GRANT_ON})
    await account.reconcile(ACCESS)
    assert "SALES.PRIVATE" in granted(account)


async def test_undeclared_revoke_is_only_for_the_owner_of_the_role(account: SharedAccount) -> None:
    account.allow(allowedRoles=["SALES_*"])
    spec = {"roleName": "SALES_NEW", "undeclared": "Revoke"}
    assert (await account.review(ACCESS, spec)).outcome is Outcome.UNDECIDED
    consent = {"access": [{"namespaces": ["sales"], "verbs": ["grantTo"]}]}
    await account.create(finance("AccountRole"), {"name": "SALES_NEW", **consent})
    assert "because another namespace owns it" in await account.denial(ACCESS, spec)
    await account.create(finance("RoleAccess"), spec)


async def test_identical_entry_is_a_conflict_and_an_overlap_is_not(account: SharedAccount) -> None:
    await account.create(finance("RoleAccess"), reads("SALES.RAW"))
    assert (await account.review(ACCESS, reads("SALES.RAW"))).outcome is Outcome.DENIED
    await account.create(ACCESS, reads("SALES.RAW*"))
