"""Snowflake secrets whose values come from Kubernetes Secrets, with the reconciler and the emulator."""

from __future__ import annotations

import json

import pytest

from tests.harness.fakes.estate import Estate

SECRET = {"databaseName": "D", "schemaName": "PUBLIC", "name": "X"}
KEY = {"name": "source", "key": "k"}
TOKEN = {"apiAuthentication": "I", "oauthRefreshToken": KEY, "oauthRefreshTokenExpiryTime": "2030-01-01"}


@pytest.fixture
def estate() -> Estate:
    integration = (
        "CREATE SECURITY INTEGRATION I TYPE = API_AUTHENTICATION AUTH_TYPE = OAUTH2 ENABLED = TRUE "
        "OAUTH_CLIENT_ID = 'c' OAUTH_CLIENT_SECRET = 's'"
    )
    estate = Estate(["CREATE ROLE R", "GRANT ROLE ACCOUNTADMIN TO ROLE R", "CREATE DATABASE D", integration])
    estate.secrets["source"] = ("uid", {"k": "canary-1"})
    return estate


@pytest.mark.parametrize(
    ("kind", "spec"),
    [
        ("SecretWithGenericString", {"secretString": KEY}),
        ("SecretWithBasicAuthentication", {"username": "u", "password": KEY}),
        ("SecretWithAuthorizationCodeGrant", TOKEN),
    ],
)
async def test_value_is_sent_once_per_rotation_and_never_shown(
    estate: Estate, kind: str, spec: dict[str, object]
) -> None:
    key = estate.apply(kind, "x", SECRET | spec)
    (created,) = await estate.settle()
    estate.secrets["source"] = ("uid", {"k": "canary-2"})
    (altered,) = await estate.settle()
    assert "'canary-1'" in created
    assert "'canary-2'" in altered
    assert "canary" not in json.dumps([estate.stored(key), estate.events, [each.raw for each in estate.claims]])


@pytest.mark.parametrize("has_token", [False, True])
@pytest.mark.parametrize(
    ("kind", "spec"),
    [("SecretWithClientCredentials", {"apiAuthentication": "I"}), ("SecretWithAuthorizationCodeGrant", TOKEN)],
)
async def test_only_a_secret_of_the_same_oauth_flow_is_adopted(
    estate: Estate, kind: str, spec: dict[str, object], has_token: bool
) -> None:
    token = " OAUTH_REFRESH_TOKEN = 't' OAUTH_REFRESH_TOKEN_EXPIRY_TIME = '2029-01-01'" if has_token else ""
    estate.sql(f"CREATE SECRET D.PUBLIC.X TYPE = OAUTH2 API_AUTHENTICATION = I{token}", "R")
    key = estate.apply(kind, "x", {**SECRET, **spec, "managementPolicies": {"adoptionPolicy": "adopt"}})
    await estate.settle()
    assert ("cannot be adopted" in estate.sync_error(key)) == (has_token != (spec is TOKEN))
