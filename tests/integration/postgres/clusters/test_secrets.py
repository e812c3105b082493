"""Tests of the superuser Secret, which is either generated once or provided by the user and only read."""

from __future__ import annotations

import base64
from typing import Any

from freehold.kube.objects import SECRETS, Object
from freehold.postgres.api.children import CNPG_CLUSTERS
from tests.integration.postgres.clusters.tenant import ClusterTenant

EXTERNAL_SECRET: dict[str, Any] = {"passwordConfig": {"superuserExternalSecretRef": {"name": "brought"}}}


def _data(resource: Object) -> dict[str, str]:
    data: dict[str, str] = resource.raw["data"]
    return {key: base64.b64decode(value).decode() for key, value in data.items()}


def test_generated_password_is_never_overwritten_and_is_regenerated_if_deleted(tenant: ClusterTenant) -> None:
    tenant.apply_class()
    tenant.apply_cluster("orders")
    generated = tenant.wait_for(SECRETS, "orders-secret")
    assert _data(generated)["username"] == "postgres"
    assert len(_data(generated)["password"]) == 32
    chosen = base64.b64encode(b"chosen by a user").decode()
    tenant.patch(SECRETS, "orders-secret", {"data": {"password": chosen}, "metadata": {"labels": None}})
    corrected = tenant.wait_for(SECRETS, "orders-secret", lambda each: each.labels.get("cnpg.io/reload"))
    assert _data(corrected)["password"] == "chosen by a user"
    tenant.delete(SECRETS, "orders-secret")
    regenerated = tenant.wait_for(SECRETS, "orders-secret", lambda each: each.uid != generated.uid)
    assert _data(regenerated)["password"] not in ("chosen by a user", _data(generated)["password"])


def test_external_secret_is_awaited_and_never_modified(tenant: ClusterTenant) -> None:
    tenant.apply_class()
    tenant.apply_cluster("orders", **EXTERNAL_SECRET)
    assert "create it with the keys" in tenant.wait_for_reason("orders", "SecretsReady", "ExternalSecretMissing")
    secret = {"username": "cG9zdGdyZXM=", "password": "c2VjcmV0"}
    tenant.apply(SECRETS, "brought", data={**secret, "username": "YWRtaW4="}, labels={"cnpg.io/reload": "true"})
    tenant.wait_for_reason("orders", "SecretsReady", "ExternalSecretInvalidUsername")
    tenant.apply(SECRETS, "brought", data=secret)
    tenant.wait_for_reason("orders", "SecretsReady", "ExternalSecretMissingReloadLabel")
    assert tenant.get(CNPG_CLUSTERS, "orders") is None
    tenant.apply(SECRETS, "brought", data=secret, labels={"cnpg.io/reload": "true"})
    live = tenant.wait_for(CNPG_CLUSTERS, "orders")
    assert live.spec["superuserSecret"] == {"name": "brought"}
    resource = tenant.wait_for(SECRETS, "brought")
    assert "ownerReferences" not in resource.metadata


def test_secret_name_with_selector_syntax_is_reported_missing(tenant: ClusterTenant) -> None:
    tenant.apply_class()
    tenant.apply_cluster("orders", passwordConfig={"superuserExternalSecretRef": {"name": r"a,b\c="}})
    tenant.wait_for_reason("orders", "SecretsReady", "ExternalSecretMissing")
