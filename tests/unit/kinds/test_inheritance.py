"""Allowlist checks for inherited tags and grants, which affect databases and schemas that they do not name."""

from __future__ import annotations

import pytest

from freehold import permissions, slots
from freehold.kinds.account.providerconfig import ProviderConfigSpec
from freehold.kinds.registry import KINDS


@pytest.mark.parametrize(
    ("allowlists", "reason"),
    [({}, None), ({"allowedDatabases": ["DB"]}, "DatabaseNotAllowed"), ({"allowedSchemas": ["S"]}, "SchemaNotAllowed")],
)
def test_account_tag_requires_access_to_all_databases_and_schemas(
    allowlists: dict[str, list[str]], reason: str | None
) -> None:
    provider = ProviderConfigSpec.model_validate({"account": "O-A", "authenticationType": "KeyPair", **allowlists})
    binding = slots.tag_value(("DB", "S", "T"), slots.ACCOUNT)
    usage = permissions.AccessRequest(KINDS["TagAssociation"], "n", {}, (binding,), None)
    denied = permissions.check_access(provider, ("n", "default"), usage)
    assert (denied.reason if denied else None) == reason


@pytest.mark.parametrize(("container", "allowed"), [(("DATABASE", "DB"), False), (("SCHEMA", "DB", "S"), True)])
def test_inherited_grant_is_limited_to_allowed_schemas(container: tuple[str, ...], allowed: bool) -> None:
    config = {"account": "O-A", "authenticationType": "KeyPair", "allowedSchemas": ["S"]}
    binding = slots.grant(
        "SELECT", slots.inherited_in("TABLES", slots.object_part(*container)), slots.object_part("ROLE", "R")
    )
    usage = permissions.AccessRequest(KINDS["GrantPrivilegesToAccountRole"], "n", {}, (binding,), None)
    assert (
        permissions.check_access(ProviderConfigSpec.model_validate(config), ("n", "default"), usage) is None
    ) == allowed
