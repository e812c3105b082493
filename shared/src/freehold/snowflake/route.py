from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import replace
from urllib.parse import unquote, urlsplit
from urllib.request import getproxies, proxy_bypass

from freehold.snowflake.settings import ConnectionSettings, Proxy

_BLACKHOLE_PROXY = Proxy("http", "127.0.0.1", 1)
"""A proxy that refuses all connections. Nothing listens on port 1, and only root could."""

_DEFAULT_PORTS = {"http": 80, "https": 443}

_AWS_REGION = re.compile(r"AWS_([A-Z]+(?:_GOV)?_[A-Z]+_\d+)")
"""An AWS region as returned by CURRENT_REGION(), optionally preceded by a region group."""


def proxy_options(settings: ConnectionSettings) -> Mapping[str, object]:
    """Return the proxy arguments that let the connector reach the account and no other host.

    The connector always follows redirects and resends the credential. To contain that, traffic to all other hosts goes
    through the configured proxy or, for direct connections, through an unreachable one.
    """
    proxy = settings.proxy or _proxy_from_environment(settings.host)
    if proxy is None or proxy.bypasses(settings.host):
        return _to_connector_options(replace(_BLACKHOLE_PROXY, bypass=",".join(_direct_hosts(settings))))
    return _to_connector_options(replace(proxy, bypass=""))


def result_storage_domains(account_key: str) -> Iterator[str]:
    """Yield the cloud storage domains from which large results are downloaded, given a verified account key."""
    if aws := _AWS_REGION.search(account_key):
        region = aws[1].lower().replace("_", "-")
        yield from (".s3.amazonaws.com", f".s3.{region}.amazonaws.com{'.cn' if region.startswith('cn-') else ''}")
    elif "AZURE_" in account_key:
        yield from (".blob.core.windows.net", ".blob.core.usgovcloudapi.net", ".blob.core.chinacloudapi.cn")
    elif "GCP_" in account_key:
        yield "storage.googleapis.com"


def _direct_hosts(settings: ConnectionSettings) -> Iterator[str]:
    yield settings.host.strip("[]")
    yield from settings.domains
    yield from result_storage_domains(settings.account_key or "")


def _proxy_from_environment(host: str) -> Proxy | None:
    """Return the proxy that the process environment configures for a host, or None."""
    proxies = getproxies()
    url = proxies.get("https") or proxies.get("all")
    if not url or proxy_bypass(host):
        return None
    parts = urlsplit(url if "://" in url else f"http://{url}")
    return Proxy(
        scheme=parts.scheme,
        host=parts.hostname or "",
        port=parts.port or _DEFAULT_PORTS.get(parts.scheme, _DEFAULT_PORTS["http"]),
        user=unquote(parts.username) if parts.username else None,
        password=unquote(parts.password or ""),
    )


def _to_connector_options(proxy: Proxy) -> Mapping[str, object]:
    auth = {"proxy_user": proxy.user, "proxy_password": proxy.password} if proxy.user else {}
    bypass = {"no_proxy": proxy.bypass} if proxy.bypass else {}
    return {"proxy_host": proxy.host, "proxy_port": proxy.port, "proxy_scheme": proxy.scheme, **auth, **bypass}
