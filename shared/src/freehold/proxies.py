"""HTTP proxies, and the hosts that are reached without them. All HTTP clients use these rules."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from ipaddress import ip_address, ip_network
from typing import Any
from urllib.parse import unquote, urlsplit
from urllib.request import getproxies, proxy_bypass

import aiohttp

_DEFAULT_PORTS = {"http": 80, "https": 443}


@dataclass(frozen=True, slots=True)
class Proxy:
    """An HTTP proxy. `bypass` is a comma-separated list of hosts, domains and CIDR ranges that are reached directly."""

    scheme: str
    host: str
    port: int
    user: str | None = None
    password: str = field(default="", repr=False)
    bypass: str = ""

    def bypasses(self, host: str) -> bool:
        """Return True if the host is reached directly. A domain also matches its subdomains."""
        return _is_listed(host, self.bypass)


def environment_proxy_url(host: str, scheme: str = "https") -> str | None:
    """Return the value of $HTTPS_PROXY, or of the variable for `scheme`. None if it is unset or $NO_PROXY matches."""
    proxies = getproxies()
    if proxy_bypass(host) or _is_listed(host, proxies.get("no", "")):
        return None
    return proxies.get(scheme)


def select_proxy(host: str, configured: Proxy | None) -> Proxy | None:
    """Return the proxy for HTTPS requests to a host: the configured one, or else the environment's. None is direct."""
    if configured:
        return None if configured.bypasses(host) else configured
    url = environment_proxy_url(host) or environment_proxy_url(host, "all")
    if not url:
        return None
    parts = urlsplit(url if "://" in url else f"http://{url}")
    return Proxy(
        scheme=parts.scheme,
        host=parts.hostname or "",
        port=parts.port or _DEFAULT_PORTS.get(parts.scheme, _DEFAULT_PORTS["http"]),
        user=unquote(parts.username) if parts.username else None,
        password=unquote(parts.password or ""),
    )


def request_arguments(proxy: Proxy | None) -> Mapping[str, Any]:
    """Return the arguments that send a request of aiohttp through a proxy."""
    if proxy is None:
        return {}
    address = f"{proxy.scheme}://{proxy.host}:{proxy.port}"
    if not proxy.user:
        return {"proxy": address}
    authorization = aiohttp.encode_basic_auth(proxy.user, proxy.password)
    return {"proxy": address, "proxy_headers": {"Proxy-Authorization": authorization}}


def _is_listed(host: str, entries: str) -> bool:
    """Return True if a list in the format of $NO_PROXY has the host.

    Clusters list their service range, because a pod reaches the API server by its address. As in kubectl, a range
    matches only a host that is an address. Names are not resolved.
    """
    host = host.strip("[]").lower()
    return any(
        _matches(host, entry.strip().lower().removeprefix("*.").removeprefix(".")) for entry in entries.split(",")
    )


def _matches(host: str, entry: str) -> bool:
    try:
        return ip_address(host) in ip_network(entry, strict=False)
    except ValueError:
        return bool(entry) and (entry in ("*", host) or host.endswith(f".{entry}"))
