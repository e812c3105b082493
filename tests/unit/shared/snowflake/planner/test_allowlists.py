"""Allowlists of a ProviderConfig."""

from __future__ import annotations

from typing import Any

import pytest

from freehold.base.identifiers import split
from freehold.base.identity import Binding, Name
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.planner.allowlists import (
    AccessDenial,
    AccessRequest,
    check_access,
    provider_warnings,
)
from freehold.snowflake.provider.config import ProviderConfigSpec
from freehold.snowflake.sql.bindings import (
    ACCOUNT,
    all_in,
    assignment,
    attachment,
    future_in,
    grant,
    object_part,
    ownership,
    tag_value,
)
from freehold.snowflake.sql.privileges import PRIVILEGED_ROLES
from tests.harness.fakes import stub_kinds

OWN, OTHER = "platform", "team-a"


def denial_reason(
    allowlists: dict[str, Any],
    kind: str = "Schema",
    *parts: str,
    namespace: str = OWN,
    labels: dict[str, str] | None = None,
    role: str | None = None,
) -> str | None:
    """Return the denial reason from a ProviderConfig in the namespace `platform` with the role LOADER, or None."""
    provider = ProviderConfigSpec.model_validate({"authenticationType": "KeyPair", "role": "LOADER", **allowlists})
    usage = AccessRequest(KINDS[kind], namespace, labels or {}, (Name(parts or ("DB", "S")),), role)
    denied = check_access(provider, (OWN, "default"), usage)
    return denied.reason if denied else None


@pytest.mark.parametrize("allowed", [None, [], [OTHER]])
def test_namespace_may_always_use_own_provider(allowed: list[str] | None) -> None:
    assert denial_reason({"allowedNamespaces": allowed}) is None


@pytest.mark.parametrize(
    ("allowlists", "labels", "permitted"),
    [
        ({}, {}, False),
        ({"allowedNamespaces": []}, {}, False),
        ({"allowedNamespaces": ["team-b"]}, {}, False),
        ({"allowedNamespaces": ["team-b", OTHER]}, {}, True),
        ({"allowedNamespaces": ["*"]}, {}, True),
        ({"allowedNamespaceSelector": {"matchLabels": {"tenant": "yes"}}}, {"tenant": "yes", "x": "y"}, True),
        ({"allowedNamespaceSelector": {"matchLabels": {"tenant": "yes"}}}, {"tenant": "no"}, False),
        ({"allowedNamespaceSelector": {"matchLabels": {"tenant": "yes"}}}, {}, False),
        ({"allowedNamespaceSelector": {}}, {}, True),
        ({"allowedNamespaces": [OTHER], "allowedNamespaceSelector": {"matchLabels": {"a": "b"}}}, {}, True),
    ],
)
def test_other_namespaces_must_be_listed_or_selected(
    allowlists: dict[str, Any], labels: dict[str, str], *, permitted: bool
) -> None:
    assert (denial_reason(allowlists, namespace=OTHER, labels=labels) is None) is permitted
    if not permitted:
        assert denial_reason(allowlists, namespace=OTHER, labels=labels) == "NamespaceNotAllowed"


@pytest.mark.parametrize(
    ("operator", "values", "value", "matches"),
    [
        ("In", ["a", "b"], "a", True),
        ("In", ["a", "b"], "c", False),
        ("In", ["a"], None, False),
        ("NotIn", ["a"], "b", True),
        ("NotIn", ["a"], "a", False),
        ("NotIn", ["a"], None, True),
        ("Exists", None, "x", True),
        ("Exists", None, None, False),
        ("DoesNotExist", None, None, True),
        ("DoesNotExist", None, "x", False),
    ],
)
def test_selector_requirements_match_as_in_kubernetes(
    operator: str, values: list[str] | None, value: str | None, *, matches: bool
) -> None:
    requirement = {"key": "tenant", "operator": operator, "values": values}
    labels = {} if value is None else {"tenant": value}
    selector = {"allowedNamespaceSelector": {"matchExpressions": [requirement]}}
    assert (denial_reason(selector, namespace=OTHER, labels=labels) is None) is matches


@pytest.mark.parametrize(
    ("allowed", "namespace", "expected"),
    [
        (None, "team-b", None),
        ([], "team-b", None),
        (["*"], "team-b", None),
        (["team-b"], "team-b", None),
        (["team-c"], "team-b", "RefNamespaceNotAllowed"),
        (["team-c"], OWN, "RefNamespaceNotAllowed"),
        (["team-c"], OTHER, None),
        (["team-c"], None, None),
    ],
)
def test_references_are_limited_to_own_and_listed_namespaces(
    allowed: list[str] | None, namespace: str | None, expected: str | None
) -> None:
    fields = {"authenticationType": "KeyPair", "allowedNamespaces": ["*"], "allowedRefNamespaces": allowed}
    provider = ProviderConfigSpec.model_validate(fields)
    kind = KINDS["Schema"]
    spec = kind.spec.model_validate({"name": "S", "databaseRef": {"name": "db", "namespace": namespace}})
    denied = check_access(provider, (OWN, "default"), AccessRequest.from_spec(kind, OTHER, {}, spec))
    assert (denied and denied.reason) == expected
    assert denied is None or f"namespace {namespace} in spec.databaseRef" in denied.message


@pytest.mark.parametrize(
    ("allowlists", "kind", "parts", "expected"),
    [
        ({"allowedKinds": ["Schema"]}, "Schema", ("DB", "S"), None),
        ({"allowedKinds": ["Schema"]}, "Warehouse", ("WH",), "KindNotAllowed"),
        ({"allowedKinds": ["*"]}, "Warehouse", ("WH",), None),
        ({"allowedKinds": []}, "Warehouse", ("WH",), None),
        ({"allowedDatabases": ["DB"]}, "Schema", ("DB", "S"), None),
        ({"allowedDatabases": ["DB"]}, "Schema", ("db", "S"), "DatabaseNotAllowed"),
        ({"allowedDatabases": ["DB"]}, "Database", ("OTHER",), "DatabaseNotAllowed"),
        ({"allowedDatabases": ["a.b"]}, "Database", ("a.b",), None),
        ({"allowedDatabases": ["DB"]}, "Warehouse", ("OTHER",), None),
        ({"allowedDatabases": []}, "Database", ("OTHER",), None),
        ({"allowedSchemas": ["S"]}, "Schema", ("DB", "S"), None),
        ({"allowedSchemas": ["DB.S"]}, "Schema", ("DB", "S"), None),
        ({"allowedSchemas": ['"DB"."S"']}, "Schema", ("DB", "S"), None),
        ({"allowedSchemas": ["DB.S"]}, "Schema", ("OTHER", "S"), "SchemaNotAllowed"),
        ({"allowedSchemas": ["DB.S"]}, "Schema", ("OTHER", "DB.S"), "SchemaNotAllowed"),
        ({"allowedSchemas": ['"a.b"']}, "Schema", ("DB", "a.b"), None),
        ({"allowedSchemas": ["S"]}, "Database", ("DB",), None),
        ({"allowedSchemas": ["s"]}, "Schema", ("DB", "S"), "SchemaNotAllowed"),
        ({"allowedSchemas": ["S"], "allowedDatabases": ["DB"]}, "Schema", ("X", "S"), "DatabaseNotAllowed"),
    ],
)
def test_kind_database_and_schema_allowlists_match_exact_names(
    allowlists: dict[str, Any], kind: str, parts: tuple[str, ...], expected: str | None
) -> None:
    assert denial_reason(allowlists, kind, *parts) == expected


@pytest.mark.parametrize(
    ("allowed", "role", "expected"),
    [
        (None, None, None),
        (None, "LOADER", None),
        (None, "SYSADMIN", "RoleNotAllowed"),
        ([], "SYSADMIN", "RoleNotAllowed"),
        (["OWNER"], "OWNER", None),
        (["OWNER"], "owner", "RoleNotAllowed"),
        (["OWNER"], "LOADER", None),
        (["*"], "SYSADMIN", None),
    ],
)
def test_roles_other_than_provider_role_must_be_listed(
    allowed: list[str] | None, role: str | None, expected: str | None
) -> None:
    assert denial_reason({"allowedRoles": allowed}, role=role) == expected


def test_denial_names_subject_and_provider_but_not_allowlist_entries() -> None:
    provider = ProviderConfigSpec.model_validate(
        {"authenticationType": "KeyPair", "allowedNamespaces": ["secret-team"]}
    )
    denied = check_access(
        provider, (OWN, "default"), AccessRequest(KINDS["Warehouse"], OTHER, {}, (Name(("WH",)),), None)
    )
    assert denied is not None
    assert "namespace team-a" in denied.message
    assert "allowedNamespaces of ProviderConfig platform/default" in denied.message
    assert "secret-team" not in denied.message


def binding_denial(
    binding: Binding, allowlists: dict[str, Any] | None = None, *, allowed: tuple[str, ...] = (), namespace: str = OWN
) -> AccessDenial | None:
    """Return the denial for a resource that manages the binding, or None."""
    provider = ProviderConfigSpec.model_validate(
        {"authenticationType": "KeyPair", "role": "LOADER", **(allowlists or {})}
    )
    usage = AccessRequest(stub_kinds.GRANT, namespace, {}, (binding,), None)
    return check_access(provider, (OWN, "default"), usage, allowed_privileged_roles=allowed)


TABLE, ROLE = object_part("TABLE", "DB", "S", "T"), object_part("ROLE", "R")


@pytest.mark.parametrize(
    ("binding", "database", "schema"),
    [
        (grant("SELECT", TABLE, ROLE), "DB", "S"),
        (grant("USAGE", object_part("SCHEMA", "DB", "S"), ROLE), "DB", "S"),
        (grant("USAGE", object_part("DATABASE", "DB"), ROLE), "DB", None),
        (grant("SELECT", all_in("TABLES", object_part("SCHEMA", "DB", "S")), ROLE), "DB", "S"),
        (grant("SELECT", future_in("TABLES", object_part("DATABASE", "DB")), ROLE), "DB", None),
        (grant("USAGE", object_part("FUNCTION", "DB", "S", "F", arguments=("NUMBER",)), ROLE), "DB", "S"),
        (grant("USAGE", object_part("WAREHOUSE", "DB"), object_part("DATABASE ROLE", "DB", "R")), "DB", None),
        (grant("USAGE", object_part("WAREHOUSE", "WH"), ROLE), None, None),
        (assignment(object_part("DATABASE ROLE", "DB", "A"), ROLE), "DB", None),
        (ownership(TABLE), "DB", "S"),
        (tag_value(("DB", "S", "G"), object_part("WAREHOUSE", "W")), "DB", "S"),
        (attachment("NETWORK POLICY", object_part("USER", "DB")), None, None),
    ],
)
def test_binding_requires_allowed_database_and_schema(
    binding: Binding, database: str | None, schema: str | None
) -> None:
    assert binding_denial(binding, {"allowedDatabases": ["DB"], "allowedSchemas": ["DB.S"]}) is None
    for field, container in (("allowedDatabases", database), ("allowedSchemas", schema)):
        denied = binding_denial(binding, {field: ["ELSEWHERE"]})
        assert (denied.field if denied else None) == (field if container else None)


LOADER = object_part("ROLE", "LOADER")


@pytest.mark.parametrize(
    "binding",
    [
        assignment(LOADER, object_part("USER", "MALLORY")),
        assignment(LOADER, object_part("USER", "FREEHOLD")),
        assignment(object_part("ROLE", "X"), LOADER),
        grant("RESOLVE ALL", ACCOUNT, LOADER),
    ],
)
def test_tenants_cannot_grant_or_grant_to_provider_role_unless_listed(binding: Binding) -> None:
    shared: dict[str, Any] = {"allowedNamespaces": [OTHER]}
    denied = binding_denial(binding, shared, namespace=OTHER)
    assert denied is not None
    assert denied.reason == "RoleNotAllowed"
    assert binding_denial(binding, {**shared, "allowedRoles": ["X"]}, namespace=OTHER) is not None
    assert binding_denial(binding, {**shared, "allowedRoles": ["LOADER", "X"]}, namespace=OTHER) is None
    assert binding_denial(binding) is None


@pytest.mark.parametrize(
    "binding",
    [
        assignment(ROLE, object_part("USER", "U")),
        assignment(ROLE, LOADER),
        assignment(LOADER, ROLE),
        assignment(object_part("DATABASE ROLE", "DB", "A"), ROLE),
        grant("SELECT", TABLE, ROLE),
        grant("CREATE DATABASE", ACCOUNT, ROLE),
        grant("USAGE", future_in("SCHEMAS", object_part("DATABASE", "DB")), ROLE),
        ownership(ROLE),
        tag_value(("DB", "S", "G"), ROLE),
    ],
)
def test_roles_in_bindings_must_be_listed_if_allowlist_is_set(binding: Binding) -> None:
    assert binding_denial(binding) is None
    assert binding_denial(binding, {"allowedRoles": []}) is None
    for listed in (["R"], ["*"], ["X", "R"]):
        assert binding_denial(binding, {"allowedRoles": listed}) is None
    for listed in (["X"], ["r"], ["LOADER"]):
        denied = binding_denial(binding, {"allowedRoles": listed})
        assert denied is not None
        assert (denied.reason, denied.field) == ("RoleNotAllowed", "allowedRoles")
        assert 'role "R"' in denied.message


def test_binding_without_account_role_ignores_role_allowlist() -> None:
    for binding in (
        assignment(object_part("DATABASE ROLE", "DB", "R"), object_part("DATABASE ROLE", "DB", "B")),
        grant("SELECT", TABLE, object_part("SHARE", "R")),
        grant("USAGE", object_part("WAREHOUSE", "R"), object_part("DATABASE ROLE", "DB", "R")),
    ):
        assert binding_denial(binding, {"allowedRoles": ["X"]}) is None


def test_new_owner_must_be_listed() -> None:
    binding = ownership(object_part("TABLE", "DB", "S", "T"))
    usage = AccessRequest(stub_kinds.OWNERSHIP, OWN, {}, (binding,), None, ("ANALYST",))
    for listed, is_denied in ((["X"], True), (["ANALYST"], False), (None, False)):
        fields = {"authenticationType": "KeyPair", "allowedRoles": listed}
        denied = check_access(ProviderConfigSpec.model_validate(fields), (OWN, "default"), usage)
        assert (denied is not None) is is_denied


def test_managed_account_role_must_be_listed() -> None:
    assert denial_reason({"allowedRoles": ["X"]}, "AccountRole", "R") == "RoleNotAllowed"
    assert denial_reason({"allowedRoles": ["R"]}, "AccountRole", "R") is None
    assert denial_reason({"allowedRoles": ["X"]}, "DatabaseRole", "DB", "R") is None


@pytest.mark.parametrize("role", sorted(PRIVILEGED_ROLES))
def test_bindings_that_involve_privileged_roles_are_denied(role: str) -> None:
    privileged = object_part("ROLE", role)
    for binding in (
        assignment(privileged, object_part("USER", "U")),
        assignment(ROLE, privileged),
        grant("SELECT", TABLE, privileged),
        grant("USAGE", future_in("SCHEMAS", object_part("DATABASE", "DB")), privileged),
        ownership(privileged),
        tag_value(("DB", "S", "G"), privileged),
    ):
        denied = binding_denial(binding)
        assert denied is not None
        assert denied.reason == "PrivilegedRoleNotAllowed"
        assert role in denied.message
        assert "allowedPrivilegedRoles of this installation" in denied.message
        assert binding_denial(binding, allowed=(role,)) is None


@pytest.mark.parametrize(
    ("binding", "role"),
    [
        (grant("MANAGE GRANTS", ACCOUNT, ROLE), "SECURITYADMIN"),
        (grant("all", ACCOUNT, ROLE), "ACCOUNTADMIN"),
        (grant("ALL PRIVILEGES", ACCOUNT, ROLE), "ACCOUNTADMIN"),
        (grant("IMPERSONATE", object_part("USER", "U"), ROLE), "ACCOUNTADMIN"),
        (grant("MODIFY PROGRAMMATIC AUTHENTICATION METHODS", object_part("USER", "U"), ROLE), "ACCOUNTADMIN"),
    ],
)
def test_privileges_equivalent_to_privileged_role_are_denied(binding: Binding, role: str) -> None:
    denied = binding_denial(binding)
    assert denied is not None
    assert denied.reason == "PrivilegedRoleNotAllowed"
    assert binding_denial(binding, allowed=tuple(PRIVILEGED_ROLES - {role})) is not None
    assert binding_denial(binding, allowed=(role,)) is None


@pytest.mark.parametrize(
    "binding",
    [
        grant("CREATE DATABASE", ACCOUNT, ROLE),
        grant("MANAGE GRANTS", object_part("SCHEMA", "DB", "S"), ROLE),
        grant("MONITOR", object_part("USER", "U"), ROLE),
        grant("ALL", TABLE, ROLE),
        grant("SELECT", object_part("TABLE", "DB", "S", "ACCOUNTADMIN"), ROLE),
        grant("SELECT", TABLE, object_part("ROLE", "accountadmin")),
        grant("SELECT", TABLE, object_part("SHARE", "ACCOUNTADMIN")),
        assignment(object_part("DATABASE ROLE", "DB", "ACCOUNTADMIN"), ROLE),
        assignment(object_part("ROLE", "USERADMIN"), object_part("USER", "ACCOUNTADMIN")),
        assignment(object_part("ROLE", "SYSADMIN"), ROLE),
    ],
)
def test_lookalikes_of_privileged_roles_are_allowed(binding: Binding) -> None:
    assert binding_denial(binding) is None


@pytest.mark.parametrize(
    ("own", "role", "allowed", "is_denied"),
    [
        ("LOADER", "ACCOUNTADMIN", (), True),
        ("LOADER", "ACCOUNTADMIN", ("SECURITYADMIN",), True),
        ("LOADER", "ACCOUNTADMIN", ("ACCOUNTADMIN",), False),
        ("ACCOUNTADMIN", "ACCOUNTADMIN", (), False),
        ("ACCOUNTADMIN", "SECURITYADMIN", (), True),
        ("ACCOUNTADMIN", None, (), False),
        ("LOADER", "accountadmin", (), False),
    ],
)
def test_tenant_cannot_allow_privileged_role(
    own: str, role: str | None, allowed: tuple[str, ...], *, is_denied: bool
) -> None:
    """A tenant controls allowedRoles in its ProviderConfig, but not the installation's settings."""
    provider = ProviderConfigSpec.model_validate({"authenticationType": "KeyPair", "role": own, "allowedRoles": ["*"]})
    usage = AccessRequest(KINDS["Warehouse"], OWN, {}, (Name(("WH",)),), role)
    denied = check_access(provider, (OWN, "default"), usage, allowed_privileged_roles=allowed)
    assert (denied is not None) is is_denied


@pytest.mark.parametrize(("owner", "is_denied"), [("ACCOUNTADMIN", True), ("ANALYST", False)])
def test_ownership_transfer_to_privileged_role_is_denied(owner: str, *, is_denied: bool) -> None:
    """Objects that run with owner's rights would gain the role's privileges."""
    spec = stub_kinds.OWNERSHIP.spec.model_validate({"tableName": "DB.S.T", "roleName": owner})
    binding = ownership(object_part("TABLE", *split("DB.S.T")))
    usage = AccessRequest(stub_kinds.OWNERSHIP, OWN, {}, (binding,), None, stub_kinds.OWNERSHIP.recipients(spec))
    denied = check_access(ProviderConfigSpec.model_validate({"authenticationType": "KeyPair"}), (OWN, "default"), usage)
    assert (denied is not None) is is_denied


@pytest.mark.parametrize(
    ("spec", "expected"),
    [
        ({"role": "LOADER", "allowedNamespaces": ["*"]}, ()),
        ({"allowedRoles": ["*"], "allowedNamespaces": ["a"]}, ()),
        ({"role": "ACCOUNTADMIN"}, ('spec.role: "ACCOUNTADMIN" is privileged',)),
        ({"role": "R", "allowedRoles": ["*"], "allowedNamespaces": ["*"]}, ("every namespace can use every role",)),
    ],
)
def test_permissive_provider_produces_warning(spec: dict[str, Any], expected: tuple[str, ...]) -> None:
    warnings = provider_warnings(ProviderConfigSpec.model_validate({"authenticationType": "KeyPair", **spec}))
    assert len(warnings) == len(expected)
    assert all(text in each for text, each in zip(expected, warnings, strict=True))


@pytest.mark.parametrize(
    ("kind", "name", "affects_all"),
    [
        *((f"{each}Integration", Name(("I",)), True) for each in ("SAML2", "ExternalOAuth", "SCIM")),
        ("AccountParameter", Binding(("WEEK_START OF ACCOUNT",)), True),
        *(
            (f"{each}PolicyAttachment", attachment(f"{each.upper()} POLICY", holder), holder is ACCOUNT)
            for each in ("Network", "Authentication", "Password", "Session")
            for holder in (ACCOUNT, object_part("USER", "U"))
        ),
    ],
)
def test_restricted_provider_must_list_kinds_that_affect_all_users(
    kind: str, name: Name | Binding, *, affects_all: bool
) -> None:
    def reason(namespace: str, **lists: list[str]) -> str | None:
        spec = {"authenticationType": "KeyPair", "allowedNamespaces": [OTHER], **lists}
        request = AccessRequest(KINDS[kind], namespace, {}, (name,), None)
        denied = check_access(ProviderConfigSpec.model_validate(spec), (OWN, "default"), request)
        return denied.reason if denied else None

    expected = "KindNotAllowed" if affects_all else None
    assert (reason(OWN), reason(OTHER, allowedRoles=["*"]), reason(OTHER)) == (None, None, expected)
    for field in ("allowedDatabases", "allowedSchemas", "allowedRoles"):
        restriction = {field: ["X"]}
        assert reason(OWN, **restriction) == reason(OWN, **restriction, allowedKinds=["*"]) == expected
        assert reason(OTHER, **restriction, allowedKinds=[kind]) is None
