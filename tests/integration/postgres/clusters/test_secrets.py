"""Tests of the superuser Secret, which is either generated once or provided by the user and only read."""

from __future__ import annotations

import base64
from typing import Any

from freehold.kube.objects import SECRETS, Object
from freehold.postgres.objects import CNPG_CLUSTERS
from tests.integration.postgres.clusters.team import Team

BROUGHT: dict[str, Any] = {"passwordConfig": {"superuserExternalSecretRef": {"name": "brought"}}}


def _data(found: Object) -> dict[str, str]:
    data: dict[str, str] = found.raw["data"]
    return {key: base64.b64decode(value).decode() for key, value in data.items()}


def test_generated_password_is_never_overwritten_and_is_regenerated_if_deleted(team: Team) -> None:
    team.provide()
    team.declare("orders")
    made = team.there(SECRETS, "orders-secret")
    assert _data(made)["username"] == "postgres"
    assert len(_data(made)["password"]) == 32
    chosen = base64.b64encode(b"chosen by people").decode()
    team.patch(SECRETS, "orders-secret", {"data": {"password": chosen}, "metadata": {"labels": None}})
    healed = team.there(SECRETS, "orders-secret", lambda each: each.labels.get("cnpg.io/reload"))
    assert _data(healed)["password"] == "chosen by people"
    team.delete(SECRETS, "orders-secret")
    anew = team.there(SECRETS, "orders-secret", lambda each: each.uid != made.uid)
    assert _data(anew)["password"] not in ("chosen by people", _data(made)["password"])


def test_external_secret_is_awaited_and_never_modified(team: Team) -> None:
    team.provide()
    team.declare("orders", **BROUGHT)
    assert "create it with the keys" in team.says("orders", "SecretsReady", "ExternalSecretMissing")
    secret = {"username": "cG9zdGdyZXM=", "password": "c2VjcmV0"}
    team.apply(SECRETS, "brought", data={**secret, "username": "YWRtaW4="}, labels={"cnpg.io/reload": "true"})
    team.says("orders", "SecretsReady", "ExternalSecretInvalidUsername")
    team.apply(SECRETS, "brought", data=secret)
    team.says("orders", "SecretsReady", "ExternalSecretMissingReloadLabel")
    assert team.get(CNPG_CLUSTERS, "orders") is None
    team.apply(SECRETS, "brought", data=secret, labels={"cnpg.io/reload": "true"})
    live = team.there(CNPG_CLUSTERS, "orders")
    assert live.spec["superuserSecret"] == {"name": "brought"}
    found = team.there(SECRETS, "brought")
    assert "ownerReferences" not in found.metadata


def test_secret_name_with_selector_syntax_is_reported_missing(team: Team) -> None:
    team.provide()
    team.declare("orders", passwordConfig={"superuserExternalSecretRef": {"name": r"a,b\c="}})
    team.says("orders", "SecretsReady", "ExternalSecretMissing")
