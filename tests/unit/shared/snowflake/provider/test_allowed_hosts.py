"""Allowlist of hosts that credentials may be sent to."""

from __future__ import annotations

import json
import re

import pytest

from freehold.snowflake.provider import login_policy
from freehold.snowflake.provider.hosts import SNOWFLAKE_HOSTS
from tests.harness.paths import ROOT

VALUES_SCHEMA = ROOT / "charts/freehold/values.schema.json"


@pytest.mark.parametrize(
    "host",
    ["xy12345.snowflakecomputing.com", "ORG-ACC.privatelink.SnowflakeComputing.com", "org-acc.snowflakecomputing.cn."],
)
def test_snowflake_domains_are_allowed_by_default(host: str) -> None:
    assert login_policy.check_host(host, 443, SNOWFLAKE_HOSTS) is None


@pytest.mark.parametrize(
    "host",
    [
        "snowflakecomputing.com.evil.example",
        "evilsnowflakecomputing.com",
        "evil.example/.snowflakecomputing.com",
        "evil.example#.snowflakecomputing.com",
        "evil.example:443@x.snowflakecomputing.com",
        "x\n.snowflakecomputing.com",
        "",
        "..",
        "127.0.0.1",
    ],
)
def test_other_hosts_are_denied(host: str) -> None:
    assert login_policy.check_host(host, 443, SNOWFLAKE_HOSTS)


ENTRIES = [
    # Entry, allowed hosts, denied hosts.
    ("10.0.0.1", ["10.0.0.1:443", "10.0.0.1:8443"], ["10.0.0.11:443"]),
    ("10.0.0.1:8443", ["10.0.0.1:8443"], ["10.0.0.1:443"]),
    ("snowflake.test", ["snowflake.test:443"], ["a.snowflake.test:443", "snowflake.test.evil:443"]),
    ("snowflake.test:65535", ["snowflake.test:65535"], ["snowflake.test:443"]),
    (".Example.com", ["a.example.com:443", "a.b.example.com:1"], ["example.com:443", "anexample.com:443"]),
    (".example.com:8443", ["a.example.com:8443"], ["a.example.com:443", "example.com:8443"]),
    ("[::1]", ["[::1]:443"], ["[::2]:443"]),
    ("[::1]:8443", ["[::1]:8443"], ["[::1]:443"]),
    *(
        (entry, [], ["a:443", "a.example.com:443"])
        for entry in (
            *(
                "",
                ".",
                ":443",
                "*",
                "a:0",
                "a:99999",
                "a:65536",
                "a:0443",
                "a:https",
                "a.",
                ".example.com.",
                "https://a",
            ),
        )
    ),
]


@pytest.mark.parametrize(("entry", "allowed", "denied"), ENTRIES)
def test_entry_allows_domain_or_host_with_optional_port(entry: str, allowed: list[str], denied: list[str]) -> None:
    def is_allowed(address: str) -> bool:
        host, _, port = address.rpartition(":")
        return login_policy.check_host(host, int(port), [entry]) is None

    assert [each for each in allowed if not is_allowed(each)] == []
    assert [each for each in denied if is_allowed(each)] == []


@pytest.mark.parametrize(("entry", "allowed"), [(entry, allowed) for entry, allowed, _ in ENTRIES])
def test_chart_schema_accepts_exactly_the_effective_entries(entry: str, allowed: list[str]) -> None:
    pattern = json.loads(VALUES_SCHEMA.read_text())["properties"]["allowedHosts"]["items"]["pattern"]
    assert bool(re.search(pattern, entry)) is bool(allowed)


def test_whitespace_around_entry_is_ignored() -> None:
    assert login_policy.check_host("a.example.com", 443, [" .example.com "]) is None


def test_denial_names_host_and_remedy() -> None:
    denial = login_policy.check_host("evil.example", 443, SNOWFLAKE_HOSTS)
    assert denial is not None
    assert "evil.example:443" in denial
    assert "allowedHosts" in denial
