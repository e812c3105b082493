"""Tests of metrics served on a separate TLS port and authorized by the API server."""

from __future__ import annotations

import ssl
from pathlib import Path

import aiohttp

from freehold.kube.client import KubeClient
from freehold.kube.probes import Endpoints, serve_health
from freehold_devstack.base.ports import free_ports
from freehold_devstack.cluster.controlplane import ControlPlane
from freehold_devstack.pki import LocalCA


async def test_metrics_require_authorization_and_probes_do_not(
    control_plane: ControlPlane, kube: KubeClient, namespace: str, tmp_path: Path
) -> None:
    kubectl = control_plane.kubectl
    kubectl("create", "clusterrole", namespace, "--verb=get", "--non-resource-url=/metrics")
    bound = (f"--clusterrole={namespace}", f"--serviceaccount={namespace}:prometheus")
    kubectl("create", "clusterrolebinding", namespace, *bound)
    tokens = {"nobody": "", "forger": "forged"}
    for name in ("prometheus", "outsider"):
        kubectl("create", "serviceaccount", name, "-n", namespace)
        tokens[name] = kubectl("create", "token", name, "-n", namespace).stdout.strip()
    authority = LocalCA()
    authority.issue("metrics", names=["127.0.0.1"]).write(tmp_path, "tls")
    trust = ssl.create_default_context(cadata=authority.pair.certificate.decode())
    probes, metrics = free_ports(2)
    endpoints = Endpoints(probes, metrics, tmp_path, metrics_authentication=True)
    async with serve_health(kube, endpoints, alive=lambda: None, ready=lambda: None), aiohttp.ClientSession() as http:

        async def get(url: str, token: str = "") -> tuple[int, bool]:
            async with http.get(url, ssl=trust, headers={"Authorization": f"Bearer {token}"}) as response:
                return response.status, "freehold_kubernetes_requests" in await response.text()

        assert {name: await get(f"https://127.0.0.1:{metrics}/metrics", token) for name, token in tokens.items()} == {
            "nobody": (401, False),
            "forger": (401, False),
            "outsider": (403, False),
            "prometheus": (200, True),
        }
        assert await get(f"http://127.0.0.1:{probes}/metrics", tokens["prometheus"]) == (404, False)
        assert await get(f"http://127.0.0.1:{probes}/healthz") == (200, False)
