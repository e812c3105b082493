"""Tests of the in-use finalizer, which keeps credentials so that a namespace can be deleted in any order."""

from __future__ import annotations

from freehold_devstack.processes import until
from tests.harness.controllers import Controller
from tests.integration.controllers.conftest import PASSWORD
from tests.integration.controllers.tenant import DEADLINE, Tenant

IN_USE = "freehold.dev/in-use"
HELD = (("secret", "default"), ("rolebinding", "freehold-secrets"))


def finalizers(tenant: Tenant, kind: str, name: str) -> list[str] | None:
    """Return an object's finalizers, or None if it does not exist."""
    found = tenant.get(kind, name)
    return None if found is None else found["metadata"].get("finalizers", [])


def deleting(tenant: Tenant, kind: str, name: str) -> bool:
    found = tenant.get(kind, name)
    return found is not None and "deletionTimestamp" in found["metadata"]


def test_credentials_are_protected_before_first_login(newcomer: Tenant) -> None:
    newcomer.let_secrets_be_read()
    newcomer.secret("default", "wrong")
    newcomer.provider("BERT")
    newcomer.reaches("providerconfig", "default", "CredentialsError")
    assert [finalizers(newcomer, *each) for each in HELD] == [[IN_USE], [IN_USE]]


def test_namespace_deletion_completes_across_controller_restart(
    tenant: Tenant, name: str, controllers: dict[str, Controller]
) -> None:
    tenant.ready("providerconfig", "default")
    tenant.apply("Warehouse", "wh", spec={"name": name})
    tenant.apply("Database", "db", spec={"name": name})
    tenant.apply("Schema", "s", spec={"name": "S", "databaseRef": {"name": "db"}})
    tenant.ready("warehouse", "wh")
    tenant.ready("schema", "s")
    for controller in controllers.values():
        controller.kill()
    tenant.delete_namespace()
    # The controllers restart without cached credentials while every object is terminating.
    for each in (*HELD, ("providerconfig", "default"), ("schema", "s"), ("database", "db")):
        until(lambda each=each: deleting(tenant, *each), DEADLINE, f"{each} to be on its way out", tenant.describe)  # type: ignore[misc]
    for controller in controllers.values():
        controller.start()
    tenant.gone("namespace", tenant.namespace)
    assert not tenant.endpoint.exists("DATABASE", name)
    assert not tenant.endpoint.exists("WAREHOUSE", name)


def test_protection_is_removed_when_provider_config_is_deleted(tenant: Tenant) -> None:
    tenant.ready("providerconfig", "default")
    tenant.delete("providerconfig", "default")
    tenant.gone("providerconfig", "default")
    assert [finalizers(tenant, *each) for each in HELD] == [[], []]


def test_protection_stays_while_other_provider_config_needs_it(tenant: Tenant) -> None:
    tenant.provider("ANNA", "second", credentials={"secretRef": {"name": "default", "key": "password"}})
    tenant.secret("third", PASSWORD)
    tenant.provider("ANNA", "third")
    for each in ("default", "second", "third"):
        tenant.ready("providerconfig", each)
    tenant.delete("providerconfig", "default")
    tenant.gone("providerconfig", "default")
    assert [finalizers(tenant, *each) for each in HELD] == [[IN_USE], [IN_USE]]
    tenant.delete("providerconfig", "second")
    tenant.gone("providerconfig", "second")
    assert [finalizers(tenant, *each) for each in HELD] == [[], [IN_USE]]
    tenant.delete("providerconfig", "third")
    tenant.gone("providerconfig", "third")
    assert finalizers(tenant, "rolebinding", "freehold-secrets") == []


def test_protection_is_removed_after_concurrent_provider_config_deletions(tenant: Tenant) -> None:
    names = [f"p{number}" for number in range(5)]
    for each in names:
        tenant.provider("ANNA", each, credentials={"secretRef": {"name": "default", "key": "password"}})
    for each in names:
        tenant.ready("providerconfig", each)
    tenant.delete("providerconfig", "default", *names)
    tenant.gone("providerconfig", "default", *names)
    assert [finalizers(tenant, *each) for each in HELD] == [[], []]


def test_switching_secret_removes_protection_from_old_secret(tenant: Tenant) -> None:
    tenant.ready("providerconfig", "default")
    tenant.secret("second", PASSWORD)
    tenant.provider("ANNA", credentials={"secretRef": {"name": "second", "key": "password"}})
    until(lambda: finalizers(tenant, "secret", "second") == [IN_USE], DEADLINE, "the new one to be held")
    assert finalizers(tenant, "secret", "default") == []


def test_unprotectable_secret_is_used_and_reported(tenant: Tenant, name: str) -> None:
    tenant.ready("providerconfig", "default")
    binding = tenant.get("rolebinding", "freehold-secrets") or {}
    tenant.apply(
        "RoleBinding", "other", api=binding["apiVersion"], roleRef=binding["roleRef"], subjects=binding["subjects"]
    )
    tenant.delete("rolebinding", "freehold-secrets")
    tenant.patch("rolebinding", "freehold-secrets", metadata={"finalizers": []})
    (message,) = tenant.reaches("providerconfig", "default", "NotHeld", "CredentialsHeld")
    assert "there is no RoleBinding freehold-secrets" in message
    tenant.apply("Warehouse", "wh", spec={"name": name})
    tenant.ready("warehouse", "wh")
    tenant.let_secrets_be_read()
    until(
        lambda: "CredentialsHeld" not in tenant.conditions("providerconfig", "default"),
        DEADLINE,
        "the RoleBinding to be held",
        tenant.describe,
    )
    assert finalizers(tenant, "rolebinding", "freehold-secrets") == [IN_USE]


def test_role_binding_of_chart_gets_no_finalizer(tenant: Tenant) -> None:
    home = Tenant(tenant.control_plane, tenant.endpoint, "freehold")
    home.secret("home", PASSWORD)
    home.provider("ANNA", "home")
    home.ready("providerconfig", "home")
    assert finalizers(home, "secret", "home") == [IN_USE]
    assert finalizers(home, "rolebinding", "freehold-secrets") == []
    home.delete("providerconfig", "home")
    home.gone("providerconfig", "home")
    assert finalizers(home, "secret", "home") == []
