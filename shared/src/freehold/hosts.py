from __future__ import annotations

import re
from collections.abc import Iterable, Iterator

SNOWFLAKE_HOSTS = (".snowflakecomputing.com", ".snowflakecomputing.cn")
"""Snowflake's domains. They include private connectivity (`<account>.privatelink.snowflakecomputing.com`)."""

_HOST = re.compile(r"[a-z0-9]([a-z0-9._-]*[a-z0-9])?|\[[0-9a-f:.]+\]")
_ALLOWLIST_ENTRY = re.compile(r"(?P<host>.+?)(:(?P<port>[0-9]+))?")


def check_host(host: str, port: int, allowed: Iterable[str]) -> str | None:
    """Return the reason a host is not allowed, or None.

    Args:
        host: DNS name or IP address (IPv6 in brackets), without scheme and port.
        allowed: The installation's allowlist. `.example.com` matches all subdomains. A name or address matches exactly.
            A `:<port>` suffix restricts the entry to that port.
    """
    name = host.lower().removesuffix(".")
    if not _HOST.fullmatch(name):
        # An invalid name could end in an allowed domain but lead elsewhere: "evil.example/.snowflakecomputing.com".
        return f"{host!r} is no host name or IP address"
    if any(_matches_entry(name, port, entry.strip().lower()) for entry in allowed):
        return None
    return (
        f"host {name}:{port} is not one that this installation of Freehold connects to: "
        "ask who runs it to add the host to allowedHosts"
    )


def allowed_domains(allowed: Iterable[str]) -> Iterator[str]:
    """Yield the domains whose subdomains are allowed on any port, each with its leading dot."""
    entries = (entry.strip().lower() for entry in allowed)
    return (entry for entry in entries if entry.startswith(".") and ":" not in entry)


def _matches_entry(name: str, port: int, entry: str) -> bool:
    parts = _ALLOWLIST_ENTRY.fullmatch(entry)
    if parts is None or parts["port"] not in (None, str(port)):
        return False
    host = parts["host"]
    return name.endswith(host) if host.startswith(".") else name == host
