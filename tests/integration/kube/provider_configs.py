"""Helpers to validate ProviderConfigs on the API server."""

from __future__ import annotations

from typing import Any

from freehold.kube.client import KubeClient
from freehold.snowflake.provider.config import PROVIDER_CONFIG

CREDENTIALS = {"secretRef": {"name": "snowflake", "key": "private_key.pem"}}

KEY_PAIR = {"authenticationType": "KeyPair", "user": "FREEHOLD", "credentials": CREDENTIALS}


async def dry_run_provider_config(kube: KubeClient, spec: dict[str, Any]) -> None:
    path = PROVIDER_CONFIG.path
    manifest = {
        "apiVersion": path.api_version,
        "kind": path.kind,
        "metadata": {"name": "default"},
        "spec": {"account": "ACME-MAIN", **spec},
    }
    await kube.create(path, manifest, "default", dry_run=True)
