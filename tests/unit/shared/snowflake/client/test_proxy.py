"""Driver proxy options: hosts reached directly, hosts reached through a proxy, and blocking of all others."""

from __future__ import annotations

from dataclasses import replace

import pytest

from freehold.proxies import Proxy
from freehold.snowflake.client.driver import proxy_options, result_storage_domains
from freehold.snowflake.client.session import parse_session_info
from tests.harness.fakes.snowflake_client import SETTINGS

ACCOUNT_SETTINGS = replace(SETTINGS, host="acme.snowflakecomputing.com", domains=(".snowflakecomputing.com",))
BLOCKING_PROXY = {"proxy_host": "127.0.0.1", "proxy_port": 1, "proxy_scheme": "http"}
PROXY = Proxy("https", "proxy.example.com", 3128, "team", "pa:ss", bypass="internal.example.com")
PROXY_OPTIONS = {
    "proxy_host": "proxy.example.com",
    "proxy_port": 3128,
    "proxy_scheme": "https",
    "proxy_user": "team",
    "proxy_password": "pa:ss",
}


@pytest.fixture(autouse=True)
def environment(monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY", "no_proxy", "NO_PROXY"):
        monkeypatch.delenv(name, raising=False)


def test_without_proxy_only_account_hosts_and_regional_storage_are_reachable() -> None:
    assert proxy_options(replace(ACCOUNT_SETTINGS, domains=())) == {
        **BLOCKING_PROXY,
        "no_proxy": "acme.snowflakecomputing.com",
    }
    known = replace(ACCOUNT_SETTINGS, account_key="AWS_EU_CENTRAL_1.XY12345")
    reachable = "acme.snowflakecomputing.com,.snowflakecomputing.com,.s3.amazonaws.com,.s3.eu-central-1.amazonaws.com"
    assert proxy_options(known) == {**BLOCKING_PROXY, "no_proxy": reachable}


def test_provider_proxy_handles_all_traffic() -> None:
    assert proxy_options(replace(ACCOUNT_SETTINGS, proxy=PROXY)) == PROXY_OPTIONS


def test_only_account_host_is_reachable_when_it_bypasses_proxy() -> None:
    bypassing = replace(
        ACCOUNT_SETTINGS, proxy=replace(PROXY, bypass="internal.example.com, ACME.snowflakecomputing.com"), domains=()
    )
    assert proxy_options(bypassing) == {**BLOCKING_PROXY, "no_proxy": "acme.snowflakecomputing.com"}


@pytest.mark.parametrize(
    ("name", "value", "proxy"),
    [
        ("HTTPS_PROXY", "https://team:pa%3Ass@proxy.example.com:3128", PROXY_OPTIONS),
        ("https_proxy", "proxy:8080", {"proxy_host": "proxy", "proxy_port": 8080, "proxy_scheme": "http"}),
        ("ALL_PROXY", "http://proxy", {"proxy_host": "proxy", "proxy_port": 80, "proxy_scheme": "http"}),
    ],
)
def test_environment_proxy_is_used_unless_no_proxy_matches(
    name: str, value: str, proxy: dict[str, object], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv(name, value)
    assert proxy_options(ACCOUNT_SETTINGS) == proxy
    monkeypatch.setenv("NO_PROXY", "snowflakecomputing.com,cluster.local")
    assert proxy_options(replace(ACCOUNT_SETTINGS, domains=())) == {
        **BLOCKING_PROXY,
        "no_proxy": "acme.snowflakecomputing.com",
    }


@pytest.mark.parametrize(
    ("key", "hosts"),
    [
        ("AWS_US_WEST_2.A", [".s3.amazonaws.com", ".s3.us-west-2.amazonaws.com"]),
        ("PUBLIC.AWS_US_WEST_2.A", [".s3.amazonaws.com", ".s3.us-west-2.amazonaws.com"]),
        ("AWS_US_GOV_WEST_1_FHPLUS.A", [".s3.amazonaws.com", ".s3.us-gov-west-1.amazonaws.com"]),
        ("AWS_CN_NORTHWEST_1.A", [".s3.amazonaws.com", ".s3.cn-northwest-1.amazonaws.com.cn"]),
        ("GCP_EUROPE_WEST4.A", ["storage.googleapis.com"]),
        ("", []),
    ],
)
def test_result_storage_hosts_depend_on_cloud_and_region(key: str, hosts: list[str]) -> None:
    assert list(result_storage_domains(key)) == hosts


def test_host_in_a_range_bypasses_each_proxy(monkeypatch: pytest.MonkeyPatch) -> None:
    settings = replace(ACCOUNT_SETTINGS, host="10.1.2.3", domains=())
    direct = {**BLOCKING_PROXY, "no_proxy": "10.1.2.3"}
    assert proxy_options(replace(settings, proxy=replace(PROXY, bypass="10.0.0.0/8"))) == direct
    monkeypatch.setenv("HTTPS_PROXY", "http://proxy")
    monkeypatch.setenv("NO_PROXY", "10.0.0.0/8")
    assert proxy_options(settings) == direct


def test_azure_account_uses_blob_storage() -> None:
    assert ".blob.core.windows.net" in list(result_storage_domains("AZURE_WESTEUROPE.A"))


@pytest.mark.parametrize(
    ("host", "proxy", "ca_bundle", "suffix"),
    [
        ("a.snowflakecomputing.com", None, "PEM", ""),
        ("A.privatelink.Snowflakecomputing.CN.", None, None, ""),
        ("a.snowflakecomputing.com", Proxy("http", "p.example", 80), None, ""),
        ("a.snowflakecomputing.com", Proxy("http", "p.example", 80, bypass="snowflakecomputing.com"), "PEM", ""),
        ("a.snowflakecomputing.com", Proxy("http", "p.example", 80), "PEM", "@p.example"),
        ("Gateway.example.", None, None, "@gateway.example"),
        ("notsnowflakecomputing.com", None, None, "@notsnowflakecomputing.com"),
        ("gateway.example", Proxy("http", "p.example", 80), "PEM", "@gateway.example@p.example"),
    ],
)
def test_account_key_has_each_host_that_can_answer(
    host: str, proxy: Proxy | None, ca_bundle: str | None, suffix: str
) -> None:
    settings = replace(SETTINGS, host=host, proxy=proxy, ca_bundle=ca_bundle)
    others = ("organization", "account_name", "user", "role", "secondary_roles", "version", "key_suffix")
    row = {**dict.fromkeys(others, "X"), "region": "R", "locator": "L"}
    assert parse_session_info([row], settings.key_suffix).key == f"R.L{suffix}"
