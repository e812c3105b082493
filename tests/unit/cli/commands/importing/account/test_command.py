"""`freehold import` on an emulated account, with a ProviderConfig and claims."""

from __future__ import annotations

import asyncio
from pathlib import Path
from typing import Any

import pytest
from typer.testing import Result

from freehold.api.annotations import DEFAULT_PROVIDER
from freehold.base.identity import Identity, Name
from freehold.catalog.resolve import claim_store
from freehold.claims.model import Holder, ObjectProof, new_claim
from freehold.kube.client import KubeClient
from freehold.kube.objects import NAMESPACES, Object
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.provider.config import ProviderConfigSpec
from freehold.snowflake.tenancy.allowlists import Permissions
from freehold_cli.library.account.login import session
from freehold_cli.library.options import LoginOptions
from tests.harness.fakes.emulated_account import ACCOUNT_FACTS
from tests.harness.fakes.estate import Estate
from tests.harness.fakes.grants.granted_account import run_cli


@pytest.fixture
def estate() -> Estate:
    """An account with the user U, whose role is R, and with a database that SYSADMIN owns."""
    login = ("CREATE ROLE R", "CREATE USER U", "GRANT ROLE R TO USER U", "GRANT MANAGE GRANTS ON ACCOUNT TO ROLE R")
    estate = Estate([*login, "CREATE ROLE TEAM"])
    for each in ("DATABASE SHOP", "SCHEMA SHOP.MART"):
        estate.sql(f"CREATE {each}", "SYSADMIN")
    return estate


def run(estate: Estate, out: Path, **login: Any) -> Result:
    return run_cli(
        estate, "import", "--kind=Database,Schema", f"--out={out}", "--overwrite", provider_role="R", **login
    )


@pytest.mark.parametrize(
    ("grants", "is_missing"),
    [
        ((), True),
        (("SYSADMIN TO ROLE TEAM",), True),
        (("SYSADMIN TO USER U",), False),
        (("SYSADMIN TO ROLE TEAM", "TEAM TO ROLE R"), False),
    ],
)
def test_owner_that_the_user_cannot_use_is_a_failure(
    estate: Estate, tmp_path: Path, grants: tuple[str, ...], is_missing: bool
) -> None:
    for each in grants:
        estate.sql(f"GRANT ROLE {each}")
    result = run(estate, tmp_path, provider_user="U")
    assert result.exit_code == is_missing
    assert ("database SHOP: user U cannot use its owner SYSADMIN" in result.stderr) is is_missing


def test_roles_of_the_user_that_are_not_visible_count_as_missing(estate: Estate, tmp_path: Path) -> None:
    assert "user HIDDEN cannot use its owner SYSADMIN" in run(estate, tmp_path, provider_user="HIDDEN").stderr


def test_summary_omits_allowed_entries_and_the_files_keep_them(estate: Estate, tmp_path: Path) -> None:
    spec = ProviderConfigSpec.model_validate({"authenticationType": "KeyPair"})
    known = run(estate, tmp_path / "known", permissions=Permissions(spec, ("n", "default"), "n", "R"))
    unknown = run(estate, tmp_path / "unknown")
    assert ("allowedObjects" in known.stdout, "allowedObjects" in unknown.stdout) == (False, True)
    assert len({each.read_text() for each in tmp_path.glob("*/migration/kustomization.yaml")}) == 1


@pytest.mark.parametrize(("exists", "owns", "exit_code"), [(False, False, 0), (True, False, 2), (False, True, 2)])
def test_force_ignores_the_claim_of_a_deleted_resource_that_never_owned_its_object(
    estate: Estate, tmp_path: Path, exists: bool, owns: bool, exit_code: int
) -> None:
    run(estate, tmp_path)
    resource = Object({"metadata": {"name": "shop.mart", "namespace": "n", "uid": "1"}})
    identity, store = Identity(ACCOUNT_FACTS.key, "SCHEMA", Name(("SHOP", "MART"))), claim_store(estate.kube)
    claim = asyncio.run(store.create(new_claim(identity, "O.A", Holder.of(KINDS["Schema"].resource.path, resource))))
    if exists:
        estate.apply("Schema", "shop.mart", {"databaseName": "SHOP", "name": "MART"})
    if owns:
        proof = ObjectProof(origin="created", created_on=store.now(), role="R", time=store.now())
        asyncio.run(store.replace(claim, claim.spec.with_lifecycle(proof=proof)))
    assert (run(estate, tmp_path).exit_code, "name: MART" in (tmp_path / "databases.yaml").read_text()) == (
        exit_code,
        True,
    )


@pytest.mark.parametrize(
    ("name", "namespace", "is_shared"), [(None, "n", False), ("n/default", "tenant", True), (None, "annotated", True)]
)
async def test_login_has_the_permissions_of_its_provider_config(
    estate: Estate, monkeypatch: pytest.MonkeyPatch, name: str | None, namespace: str, is_shared: bool
) -> None:
    estate.kube.put(NAMESPACES, "annotated", metadata={"annotations": {DEFAULT_PROVIDER: "n/default"}})
    estate.apply_provider_config(allowedKinds=["*"])
    monkeypatch.setattr(KubeClient, "from_environment", lambda _context: estate.kube)
    monkeypatch.setattr(session, "SnowflakeClient", lambda *_, **__: estate.client())
    monkeypatch.setenv("SNOWFLAKE_USER", "U")
    monkeypatch.setenv("SNOWFLAKE_PASSWORD", "password")
    async with session.open_login(LoginOptions(), name, namespace) as login:
        permissions = login.permissions
    assert permissions is not None
    assert (permissions.spec.allowed_kinds, permissions.role, permissions.is_shared) == (["*"], "R", is_shared)
