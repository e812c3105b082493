"""Tests that ProviderConfig problems are reported on the ProviderConfig and on the resources that use it."""

from __future__ import annotations

import base64
import contextlib
import socket
from collections.abc import Callable
from typing import Any

import pytest
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat, PublicFormat

from freehold_devstack.processes import until
from tests.integration.controllers.conftest import PASSWORD, WORKLOADS
from tests.integration.controllers.tenant import DEADLINE, Tenant

LOOK = {"freehold.dev/reconcile-now": "now"}


def test_wrong_password_is_tried_once_and_recovers_when_secret_is_fixed(newcomer: Tenant, name: str) -> None:
    newcomer.let_secrets_be_read()
    newcomer.secret("default", "wrong")
    newcomer.provider("CARL")
    for number in range(3):
        newcomer.apply("Warehouse", f"wh{number}", spec={"name": f"{name}{number}"})
    (message,) = newcomer.reaches("providerconfig", "default", "CredentialsError")
    assert f"Secret {newcomer.namespace}/default" in message
    assert "wrong" not in message
    newcomer.reaches("warehouse", ["wh0", "wh1", "wh2"], "DependencyNotReady", saying="CredentialsError")
    assert newcomer.endpoint.logins("CARL") == ["390100"]
    newcomer.secret("default", PASSWORD)
    newcomer.ready("providerconfig", "default")
    newcomer.ready("warehouse", "wh0", "wh1", "wh2")


def test_missing_secret_is_reported_until_created(newcomer: Tenant) -> None:
    newcomer.let_secrets_be_read()
    newcomer.provider("ANNA")
    newcomer.reaches(
        "providerconfig", "default", "SecretNotFound", saying=f"Secret {newcomer.namespace}/default doesn't exist"
    )
    newcomer.secret("default", PASSWORD)
    newcomer.ready("providerconfig", "default")


def test_missing_key_and_empty_value_are_reported_until_fixed(newcomer: Tenant) -> None:
    newcomer.let_secrets_be_read()
    put(newcomer, pass_word=PASSWORD.encode())
    newcomer.provider("ANNA")
    before = newcomer.endpoint.logins("ANNA")
    (message,) = newcomer.reaches("providerconfig", "default", "SecretNotFound", saying="has no key")
    assert message == f"Secret {newcomer.namespace}/default has no key password: it has pass_word"
    put(newcomer, password=b"")
    until(lambda: "the value of key password is empty" in told(newcomer), DEADLINE, "the empty value to be told")
    assert newcomer.endpoint.logins("ANNA") == before
    put(newcomer, password=PASSWORD.encode())
    newcomer.ready("providerconfig", "default")


def test_key_rotation_under_load_causes_no_failure(newcomer: Tenant, name: str) -> None:
    old, new = ec.generate_private_key(ec.SECP256R1()), ec.generate_private_key(ec.SECP256R1())
    newcomer.endpoint.sql(f"ALTER USER ANNA SET RSA_PUBLIC_KEY = '{public(old)}', RSA_PUBLIC_KEY_2 = '{public(new)}'")
    newcomer.let_secrets_be_read()
    put(newcomer, password=private(old))
    newcomer.provider("ANNA", authenticationType="KeyPair")
    names = [f"wh{number}" for number in range(20)]
    for each in names:
        newcomer.apply("Warehouse", each, spec={"name": f"{name}_{each}"})
    newcomer.ready("warehouse", *names)
    since = {each: newcomer.conditions("warehouse", each)["Ready"] for each in names}
    verified = (newcomer.get("providerconfig", "default") or {})["status"]["secretResourceVersion"]

    put(newcomer, password=private(new))
    for each in names:
        newcomer.apply("Warehouse", each, spec={"name": f"{name}_{each}"}, annotations=LOOK)
    until(
        lambda: (newcomer.get("providerconfig", "default") or {})["status"]["secretResourceVersion"] != verified,
        DEADLINE,
        "the new key to be verified",
    )
    newcomer.endpoint.sql("ALTER USER ANNA UNSET RSA_PUBLIC_KEY")
    newcomer.ready("warehouse", *names)
    assert {each: newcomer.conditions("warehouse", each)["Ready"] for each in names} == since
    for each in names:
        newcomer.apply("Warehouse", each, spec={"name": f"{name}_{each}", "comment": "by the new key"})

    newcomer.ready("warehouse", *names)
    assert {entry.outcome for entry in newcomer.endpoint.statements(f"WAREHOUSE .*{name}")} == {"ok"}


def client(port: int) -> dict[str, Any]:
    secret = {"name": "default", "key": "password"}
    oauth = {
        "clientId": "freehold",
        "clientSecretRef": secret,
        "tokenRequestURL": f"https://127.0.0.1:{port}/token",
    }
    return {"user": None, "credentials": None, "authenticationType": "OAuthClientCredentials", "oauth": oauth}


def proxied(port: int) -> dict[str, Any]:
    return {"user": "ANNA", "proxy": {"host": "127.0.0.1", "port": port}}


@pytest.mark.parametrize(("pointing", "field"), [(client, "oauth.tokenRequestURL"), (proxied, "proxy.host")])
def test_disallowed_token_url_or_proxy_is_reported_and_never_contacted(
    newcomer: Tenant, pointing: Callable[[int], dict[str, Any]], field: str
) -> None:
    newcomer.let_secrets_be_read()
    newcomer.secret("default", PASSWORD)
    with socket.create_server(("127.0.0.1", 0)) as trap:
        trap.setblocking(False)
        newcomer.provider(**pointing(trap.getsockname()[1]))
        (message,) = newcomer.reaches("providerconfig", "default", "HostNotAllowed")
        assert message.startswith(f"spec.{field}: host 127.0.0.1:")
        with contextlib.suppress(BlockingIOError):
            pytest.fail(f"a connection from {trap.accept()[1]}")


def test_unlisted_namespace_cannot_use_workload_identity(newcomer: Tenant) -> None:
    newcomer.provider(None, authenticationType="WorkloadIdentity", credentials=None)
    (message,) = newcomer.reaches("providerconfig", "default", "WorkloadIdentityNotAllowed")
    assert f"namespace {newcomer.namespace}" in message


def test_listed_namespace_uses_workload_identity_without_secret(newcomer: Tenant, name: str) -> None:
    listed = Tenant(newcomer.control_plane, newcomer.endpoint, WORKLOADS).create_namespace()
    listed.provider(None, authenticationType="WorkloadIdentity", credentials=None)
    (message,) = listed.reaches("providerconfig", "default", "Available")
    assert "user WALTER in role FREEHOLD" in message
    listed.apply("Warehouse", "wh", spec={"name": name})
    listed.ready("warehouse", "wh")
    listed.delete_namespace()
    listed.gone("warehouse", "wh")
    listed.gone("providerconfig", "default")
    assert not listed.endpoint.exists("WAREHOUSE", name)


def test_forbidden_secret_error_names_role_binding(newcomer: Tenant) -> None:
    newcomer.secret("default", PASSWORD)
    newcomer.provider("ANNA")
    (message,) = newcomer.reaches("providerconfig", "default", "SecretNotFound")
    assert "RoleBinding freehold-secrets" in message
    newcomer.let_secrets_be_read()
    newcomer.ready("providerconfig", "default")


def test_only_referenced_secret_is_read(newcomer: Tenant) -> None:
    rights = ("--verb=get,list,watch", "--resource=secrets", "--resource-name=default")
    newcomer.kubectl("create", "role", "one", *rights)
    newcomer.kubectl("create", "rolebinding", "one", "--role=one", "--serviceaccount=freehold:freehold-account")
    newcomer.secret("default", PASSWORD)
    newcomer.provider("ANNA")
    newcomer.ready("providerconfig", "default")


def test_disallowed_and_unreachable_hosts_are_reported(newcomer: Tenant) -> None:
    newcomer.let_secrets_be_read()
    newcomer.secret("default", PASSWORD)
    newcomer.provider("ANNA", host="localhost")
    (message,) = newcomer.reaches("providerconfig", "default", "HostNotAllowed")
    assert "allowedHosts" in message
    newcomer.provider("ANNA", host="127.0.0.2")
    (message,) = newcomer.reaches("providerconfig", "default", "PingFailed")
    assert "127.0.0.2" in message


def test_disallowed_namespace_is_reported_until_allowed(tenant: Tenant, neighbour: Tenant, name: str) -> None:
    provider = {"name": "default", "namespace": tenant.namespace}
    neighbour.apply("Warehouse", "wh", spec={"name": name, "providerRef": provider})
    neighbour.reaches("warehouse", "wh", "NamespaceNotAllowed")
    tenant.provider("ANNA", allowedNamespaces=[neighbour.namespace])
    neighbour.ready("warehouse", "wh")
    neighbour.delete("warehouse", "wh")
    neighbour.gone("warehouse", "wh")


def test_unavailable_provider_blocks_deletion_with_message(tenant: Tenant, name: str) -> None:
    tenant.apply("Warehouse", "wh", spec={"name": name})
    tenant.ready("warehouse", "wh")
    tenant.secret("default", "wrong")
    tenant.reaches("providerconfig", "default", "CredentialsError")
    tenant.delete("warehouse", "wh")
    tenant.reaches("warehouse", "wh", "DependencyNotReady", saying="freehold.dev/abandon-on-delete")
    tenant.secret("default", PASSWORD)
    tenant.gone("warehouse", "wh")
    assert not tenant.endpoint.exists("WAREHOUSE", name)


def put(tenant: Tenant, **values: bytes) -> None:
    """Apply the Secret `default` with exactly these keys."""
    data = {key: base64.b64encode(value).decode() for key, value in values.items()}
    tenant.apply("Secret", "default", api="v1", data=data)


def told(tenant: Tenant) -> str:
    return str(tenant.conditions("providerconfig", "default").get("Ready", {}).get("message"))


def private(key: ec.EllipticCurvePrivateKey) -> bytes:
    return key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())


def public(key: ec.EllipticCurvePrivateKey) -> str:
    return base64.b64encode(key.public_key().public_bytes(Encoding.DER, PublicFormat.SubjectPublicKeyInfo)).decode()
