"""Reads and writes custom resources directly in etcd, bypassing the API server like a backup and restore.

Source: "Why gRPC gateway" in etcd's documentation. The gateway encodes keys and values in base64.
"""

from __future__ import annotations

from base64 import b64decode, b64encode
from collections.abc import Mapping
from http import HTTPStatus
from typing import Any

import urllib3

from freehold.api.resource import ResourceType
from freehold_devstack.cluster.controlplane import ControlPlane

_BATCH_SIZE = 100
"""Writes per transaction. etcd allows 128."""


def resource_key(path: ResourceType, *names: str) -> str:
    """Return the etcd key of a custom resource. `names` are its namespace, if any, and its name."""
    return "/".join(("/registry", path.group, path.plural, *names))


class EtcdClient:
    """Client for a control plane's etcd. Every method raises RuntimeError if etcd rejects the request."""

    def __init__(self, control_plane: ControlPlane) -> None:
        _, *arguments = control_plane.state.component("etcd").command
        flags = dict(each.split("=", 1) for each in arguments)
        self._url = flags["--advertise-client-urls"]
        self._http = urllib3.PoolManager(
            ca_certs=flags["--trusted-ca-file"], cert_file=flags["--cert-file"], key_file=flags["--key-file"]
        )

    def get(self, key: str) -> str:
        """Return the JSON at a key."""
        (entry,) = self._call("range", {"key": _encode(key)})["kvs"]
        return b64decode(entry["value"]).decode()

    def keys(self, prefix: str) -> list[str]:
        """Return all keys with this prefix."""
        found = self._call("range", {"key": _encode(prefix), "range_end": _encode(f"{prefix}~"), "keys_only": True})
        return [b64decode(each["key"]).decode() for each in found.get("kvs", ())]

    def put(self, values: Mapping[str, str]) -> None:
        """Store JSON by key."""
        puts = [{"requestPut": {"key": _encode(key), "value": _encode(value)}} for key, value in values.items()]
        for start in range(0, len(puts), _BATCH_SIZE):
            self._call("txn", {"success": puts[start : start + _BATCH_SIZE]})

    def delete(self, prefix: str) -> None:
        """Delete all keys with this prefix, ignoring finalizers."""
        self._call("deleterange", {"key": _encode(prefix), "range_end": _encode(f"{prefix}~")})

    def compact(self) -> None:
        """Compact all history up to the current revision."""
        now = self._call("range", {"key": _encode("/")})["header"]["revision"]
        self._call("compaction", {"revision": now, "physical": True})

    def _call(self, method: str, body: Mapping[str, object]) -> Any:
        response = self._http.request("POST", f"{self._url}/v3/kv/{method}", json=body)
        if response.status != HTTPStatus.OK:
            raise RuntimeError(f"etcd rejected {method}: {response.data.decode()}")
        return response.json()


def _encode(text: str) -> str:
    return b64encode(text.encode()).decode()
