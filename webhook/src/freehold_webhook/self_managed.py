"""Self-signed webhook certificates, for installations without cert-manager.

All replicas share one Secret that holds a CA and the leaf certificate it signed. Any replica may rotate them. It writes
the Secret by compare-and-set, so the first write wins and the others use its result. A leaf is served only after its CA
bundle is in the webhook configuration.
"""

from __future__ import annotations

import asyncio
import base64
import copy
import logging
from collections.abc import Mapping, Sequence
from pathlib import Path

from freehold.kube.client import KubeClient
from freehold.kube.errors import ApiError, Conflict, NotFound
from freehold.kube.objects import SECRETS, VALIDATING_WEBHOOK_CONFIGURATIONS, Object
from freehold_webhook.authority import CA_BUNDLE, LEAF, LEAF_KEY, rotate
from freehold_webhook.readiness import server_name

SYNC_INTERVAL_SECONDS = (1.0, 15.0)
"""Interval between syncs after a failure and after a success."""

_log = logging.getLogger(__name__)


class SelfSignedCertificates:
    """Rotates the shared certificates and installs them on this replica."""

    def __init__(self, kube: KubeClient, configuration: str, secret: tuple[str, str], directory: Path) -> None:
        """Create a rotator.

        Args:
            kube: Expiry is judged by this API server's clock, because that server verifies the certificate.
            configuration: Name of the ValidatingWebhookConfiguration.
            secret: Namespace and name of the Secret, which the chart creates empty.
            directory: Receives the serving key pair, in the layout of a mounted Secret.
        """
        self._kube = kube
        self._configuration = configuration
        self._namespace, self._secret = secret
        self._directory = directory
        self._current: Mapping[str, bytes] = {}
        self._uid = ""
        self._last_error = ""

    async def run(self, established: asyncio.Event) -> None:
        """Sync periodically until canceled. `established` is set once there is a key pair to serve."""
        while True:
            if succeeded := await self._try_sync():
                established.set()
            await asyncio.sleep(SYNC_INTERVAL_SECONDS[succeeded])

    async def sync(self) -> None:
        """Rotate the certificates if they are due, publish the CA bundle, and write the serving files.

        Raises:
            ApiError: A read or write failed. The current certificate remains in use.
        """
        configuration = await self._kube.get(VALIDATING_WEBHOOK_CONFIGURATIONS, self._configuration)
        data = await self._sync_secret(sorted({server_name(each["clientConfig"]) for each in _webhooks(configuration)}))
        await self._publish_ca_bundle(configuration, data[CA_BUNDLE])
        self._write_files(data)
        self._current = data

    async def _try_sync(self) -> bool:
        problem = ""
        try:
            await self.sync()
        except NotFound as error:
            problem = f"{error}: it comes with the chart, apply that again"
        except Conflict:
            # Another replica or a helm upgrade wrote first. The next sync reads its result.
            return False
        except ApiError as error:
            problem = str(error)
        if problem and problem != self._last_error:
            _log.error("the certificates can't be maintained: %s", problem)
        self._last_error = problem
        return not problem

    async def _sync_secret(self, names: Sequence[str]) -> Mapping[str, bytes]:
        """Rotate the certificates in the Secret if necessary and return its data."""
        secret = await self._kube.get(SECRETS, self._secret, self._namespace)
        stored = {key: base64.b64decode(value) for key, value in (secret.raw.get("data") or {}).items()}
        # Restore the current certificates into a recreated Secret. An emptied Secret gets new ones.
        recreated = not stored and secret.uid != self._uid
        desired = rotate(self._current if recreated else stored, names, self._kube.server_time)
        if desired != stored:
            encoded = {key: base64.b64encode(value).decode() for key, value in desired.items()}
            await self._kube.replace(SECRETS, {**secret.raw, "data": encoded})
            _log.info("certificates were renewed")
        self._uid = secret.uid
        return desired

    async def _publish_ca_bundle(self, configuration: Object, bundle: bytes) -> None:
        desired = base64.b64encode(bundle).decode()
        if all(each["clientConfig"].get("caBundle") == desired for each in _webhooks(configuration)):
            return
        changed = copy.deepcopy(dict(configuration.raw))
        for each in changed["webhooks"]:
            each["clientConfig"]["caBundle"] = desired
        await self._kube.replace(VALIDATING_WEBHOOK_CONFIGURATIONS, changed)
        _log.info("the API server was told to trust new certificates")

    def _write_files(self, data: Mapping[str, bytes]) -> None:
        for name in (LEAF, LEAF_KEY):
            if data[name] != self._current.get(name):
                path = self._directory / name
                path.touch(mode=0o600)
                path.write_bytes(data[name])


def _webhooks(configuration: Object) -> Sequence[Mapping[str, Mapping[str, str]]]:
    return configuration.raw.get("webhooks") or ()
