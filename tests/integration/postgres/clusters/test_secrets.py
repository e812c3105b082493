"""The superuser's Secret: generated and never written again, or brought by people and only looked at."""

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


def test_a_generated_password_is_never_written_again_and_made_anew_when_it_is_lost(team: Team) -> None:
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


def test_a_secret_that_people_bring_is_waited_for_and_never_touched(team: Team) -> None:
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


def test_a_name_that_reads_like_a_selector_is_that_of_a_missing_secret(team: Team) -> None:
    team.provide()
    team.declare("orders", passwordConfig={"superuserExternalSecretRef": {"name": r"a,b\c="}})
    team.says("orders", "SecretsReady", "ExternalSecretMissing")
