"""Connection settings from a ProviderConfig and its Secret. Mistakes are reported before connecting."""

from __future__ import annotations

from datetime import timedelta
from pathlib import Path

import pytest

from freehold.proxies import Proxy
from freehold.snowflake.client.credentials import Password
from freehold.snowflake.client.errors import ConfigurationError, NotAllowedByInstallation, NotSupported, SecretNotFound
from freehold.snowflake.client.settings import ConnectionSettings, build_connection_settings
from freehold.snowflake.provider.config import ProviderConfigSpec
from freehold.snowflake.provider.hosts import SNOWFLAKE_HOSTS
from freehold.snowflake.provider.login_policy import LoginPolicy

SECRET = {"password": b"pa55\n"}


def spec(**changes: object) -> ProviderConfigSpec:
    return ProviderConfigSpec.model_validate(
        {
            "account": "ACME-MAIN",
            "user": "FREEHOLD",
            "authenticationType": "UsernamePassword",
            "credentials": {"secretRef": {"name": "snowflake", "key": "password"}},
            **changes,
        }
    )


def settings(
    spec: ProviderConfigSpec, secret: dict[str, bytes] | None = SECRET, hosts: tuple[str, ...] = SNOWFLAKE_HOSTS
) -> ConnectionSettings:
    policy = LoginPolicy(hosts, frozenset({"team"}), Path("/token"))
    return build_connection_settings(spec, namespace="team", name="default", secret=secret, policy=policy)


@pytest.mark.parametrize(
    ("fields", "host"),
    [
        ({"account": "ACME-MAIN_1"}, "acme-main-1.snowflakecomputing.com"),
        ({"account": None, "organizationName": "ACME", "accountName": "MAIN"}, "acme-main.snowflakecomputing.com"),
        ({"account": "XY12345", "region": "eu-central-1"}, "xy12345.eu-central-1.snowflakecomputing.com"),
        ({"account": "XY12345", "region": "cn-northwest-1.aws"}, "xy12345.cn-northwest-1.aws.snowflakecomputing.cn"),
        ({"host": "x.privatelink.snowflakecomputing.com"}, "x.privatelink.snowflakecomputing.com"),
    ],
)
def test_host_is_derived_from_account_unless_set(fields: dict[str, object], host: str) -> None:
    result = settings(spec(**fields))

    assert (result.host, result.port) == (host, 443)


def test_trailing_newline_is_stripped_from_password() -> None:
    assert settings(spec()).credential == Password("Secret team/snowflake, key password", "pa55")


def test_host_outside_allowlist_is_rejected() -> None:
    with pytest.raises(NotAllowedByInstallation, match=r"evil\.example"):
        settings(spec(host="evil.example"))


CREDENTIALS = {"secretRef": {"name": "snowflake", "key": "password"}}
OAUTH = {
    "clientId": "c",
    "clientSecretRef": CREDENTIALS["secretRef"],
    "tokenRequestURL": "https://x.snowflakecomputing.com",
}
SECRET_CONSUMERS = {
    **{
        kind: {"authenticationType": kind}
        for kind in ("UsernamePassword", "KeyPair", "ProgrammaticAccessToken", "OAuthToken")
    },
    "OAuthClientCredentials": {"authenticationType": "OAuthClientCredentials", "credentials": None, "oauth": OAUTH},
    "proxy": {
        "authenticationType": "WorkloadIdentity",
        "credentials": None,
        "proxy": {"host": "p.snowflakecomputing.com", "port": 80, "credentialsRef": CREDENTIALS["secretRef"]},
    },
}
"""Configurations that read the Secret key `password`, for the login or for the proxy."""


@pytest.mark.parametrize("fields", SECRET_CONSUMERS.values(), ids=SECRET_CONSUMERS)
@pytest.mark.parametrize(
    ("secret", "message"),
    [
        (None, "Secret team/snowflake not found; create it with the key password"),
        ({"pass": b"x"}, "has no key password; available keys: pass"),
        ({}, "has no key password; available keys: none"),
        ({"password": b""}, "value of key password is empty"),
        ({"password": b"\n"}, "value of key password is empty"),
    ],
)
def test_missing_secret_key_or_value_is_reported(
    fields: dict[str, object], secret: dict[str, bytes] | None, message: str
) -> None:
    with pytest.raises(SecretNotFound, match=message):
        settings(spec(**fields), secret)


def test_missing_passphrase_is_reported() -> None:
    with pytest.raises(SecretNotFound, match="no key passphrase"):
        settings(spec(authenticationType="KeyPair", credentials=CREDENTIALS | {"passphraseKey": "passphrase"}))


@pytest.mark.parametrize(
    ("fields", "secret", "message"),
    [
        ({"credentials": None}, SECRET, r"spec\.credentials is required"),
        ({"user": None}, SECRET, r"spec\.user is required"),
        ({"authenticationType": "OAuthClientCredentials"}, SECRET, r"spec\.oauth is required"),
        ({}, {"password": b"\xff"}, "key password: the value is not valid UTF-8"),
        (
            SECRET_CONSUMERS["proxy"],
            {"password": b"team"},
            "key password: proxy credentials must have the format USER:PASSWORD",
        ),
        ({"sessionParameters": {"Query_Tag": "x", "LOCK_TIMEOUT": "1"}}, SECRET, "must not set Query_Tag, which"),
        ({"sessionParameters": {"ROWS_PER_RESULTSET": "1"}}, SECRET, "must not set ROWS_PER_RESULTSET"),
        (
            {"authenticationType": "WorkloadIdentity", "workloadIdentity": {"provider": "AWS"}},
            None,
            r"spec\.workloadIdentity\.provider: AWS is not enabled in this installation",
        ),
    ],
)
def test_invalid_spec_that_bypassed_api_validation_is_rejected(
    fields: dict[str, object], secret: dict[str, bytes] | None, message: str
) -> None:
    with pytest.raises(ConfigurationError, match=message):
        settings(spec(**fields), secret)


def test_workload_identity_is_not_supported_unless_enabled() -> None:
    policy = LoginPolicy(SNOWFLAKE_HOSTS, frozenset({"team"}))
    provider_spec = spec(authenticationType="WorkloadIdentity", credentials=None, user=None)
    with pytest.raises(NotSupported, match=r"workloadIdentity\.enabled"):
        build_connection_settings(provider_spec, namespace="team", name="default", secret=None, policy=policy)


def test_settings_include_timeouts_parameters_tag_and_proxy() -> None:
    result = settings(
        spec(
            loginTimeoutSeconds=7,
            requestTimeoutSeconds=8,
            queryTag="cost center 7",
            sessionParameters={"WEEK_START": "1", "LOCK_TIMEOUT": "9"},
            proxy={"host": "p.snowflakecomputing.com", "port": 80, "credentialsRef": CREDENTIALS["secretRef"]},
        ),
        {"password": b"team:pa:ss\n"},
    )

    assert (result.login_timeout, result.statement_timeout) == (timedelta(seconds=7), timedelta(seconds=8))
    assert (result.query_tag, result.parameters) == ("cost center 7", (("LOCK_TIMEOUT", "9"), ("WEEK_START", "1")))
    assert result.proxy == Proxy("http", "p.snowflakecomputing.com", 80, "team", "pa:ss")
    assert "pa:ss" not in repr(result)
    assert hash(result)


def test_ca_bundle_without_valid_certificate_is_rejected() -> None:
    broken = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"

    with pytest.raises(ConfigurationError, match="caBundle"):
        settings(spec(caBundle=broken))


def test_same_login_ignores_role_but_not_secret() -> None:
    before = settings(spec(role="A"))

    assert before.same_login(before.with_role("B"))
    assert not before.same_login(settings(spec(role="A"), {"password": b"other"}))


def test_role_override_of_none_keeps_role() -> None:
    before = settings(spec(role="A"))

    assert before.with_role(None) is before
    assert before.with_role("B").role == "B"
