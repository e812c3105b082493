"""The hosts from which Freehold may download large results.

An account names its storage hosts in SYSTEM$ALLOWLIST(). The author of a ProviderConfig chooses the account, so a host
is used only if it belongs to the object storage of a cloud provider, or if the installation allows it.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterable

from freehold.snowflake.provider.login_policy import HTTPS_PORT, check_host

Endpoint = tuple[str, int]
"""A host name and a port."""

_CLOUD_STORAGE = re.compile(
    r"""
    ([a-z0-9][a-z0-9-]*\.)*
    ( s3(-fips|-external-1)?(\.dualstack)?([.-][a-z]{2}(-[a-z]+)+-[0-9]+)?\.amazonaws\.com(\.cn)?
    | blob\.core\.(windows\.net|usgovcloudapi\.net|chinacloudapi\.cn)
    | storage(\.[a-z0-9-]+\.rep)?\.googleapis\.com
    )
    """,
    re.VERBOSE,
)
"""Object storage only. Other names in these domains, such as those of load balancers, can have private addresses."""

CLOUD_DOMAINS = (
    *(".amazonaws.com", ".amazonaws.com.cn", ".googleapis.com"),
    *(".blob.core.windows.net", ".blob.core.usgovcloudapi.net", ".blob.core.chinacloudapi.cn"),
)
"""The domains of that storage in all regions. They have other hosts too, so they are not for a ProviderConfig."""

_LOOPBACK = frozenset({"127.0.0.1", "localhost"})


def parse_endpoints(allowlist: str) -> list[Endpoint]:
    """Return the entries of type STAGE in a result of SYSTEM$ALLOWLIST(). A malformed result has none."""
    try:
        entries = json.loads(allowlist)
        return sorted({(str(each["host"]).lower(), int(each["port"])) for each in entries if each["type"] == "STAGE"})
    except (ValueError, TypeError, KeyError):
        return []


def is_permitted(storage: Endpoint, account: Endpoint, allowed_hosts: Iterable[str]) -> bool:
    """Return True if results of the account may be downloaded from `storage`. See `check_host` for `allowed_hosts`."""
    host, port = storage
    # Another name for the account's own address makes nothing new reachable.
    is_account = {host, account[0]} <= _LOOPBACK and port == account[1]
    is_cloud_storage = port == HTTPS_PORT and _CLOUD_STORAGE.fullmatch(host) is not None
    return is_account or is_cloud_storage or check_host(host, port, allowed_hosts) is None
