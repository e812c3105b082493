"""Allowlist checks for inherited tags and grants, which affect databases and schemas that they do not name."""

from __future__ import annotations

import pytest

from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.planner.allowlists import AccessRequest, check_access
from freehold.snowflake.provider.config import ProviderConfigSpec
from freehold.snowflake.sql import bindings


@pytest.mark.parametrize(
    ("allowlists", "reason"),
    [({}, None), ({"allowedDatabases": ["DB"]}, "DatabaseNotAllowed"), ({"allowedSchemas": ["S"]}, "SchemaNotAllowed")],
)
def test_account_tag_requires_access_to_all_databases_and_schemas(
    allowlists: dict[str, list[str]], reason: str | None
) -> None:
    provider = ProviderConfigSpec.model_validate({"account": "O-A", "authenticationType": "KeyPair", **allowlists})
    binding = bindings.tag_value(("DB", "S", "T"), bindings.ACCOUNT)
    usage = AccessRequest(KINDS["TagAssociation"], "n", {}, (binding,), None)
    denied = check_access(provider, ("n", "default"), usage)
    assert (denied.reason if denied else None) == reason


@pytest.mark.parametrize(("container", "allowed"), [(("DATABASE", "DB"), False), (("SCHEMA", "DB", "S"), True)])
def test_inherited_grant_is_limited_to_allowed_schemas(container: tuple[str, ...], allowed: bool) -> None:
    config = {"account": "O-A", "authenticationType": "KeyPair", "allowedSchemas": ["S"]}
    binding = bindings.grant(
        "SELECT", bindings.inherited_in("TABLES", bindings.object_part(*container)), bindings.object_part("ROLE", "R")
    )
    usage = AccessRequest(KINDS["GrantPrivilegesToAccountRole"], "n", {}, (binding,), None)
    assert (check_access(ProviderConfigSpec.model_validate(config), ("n", "default"), usage) is None) == allowed
