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

from freehold.kube.client import Kube
from freehold.kube.errors import ApiError, Conflict, NotFound
from freehold.kube.objects import SECRETS, VALIDATING_WEBHOOK_CONFIGURATIONS, Object
from freehold_webhook.authority import BUNDLE, LEAF, LEAF_KEY, maintained
from freehold_webhook.readiness import server_name

INTERVAL = (1.0, 15.0)
"""Interval between syncs after a failure and after a success."""

_log = logging.getLogger(__name__)


class SelfManaged:
    """Rotates the shared certificates and installs them on this replica."""

    def __init__(self, kube: Kube, configuration: str, secret: tuple[str, str], folder: Path) -> None:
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
        self._folder = folder
        self._known: Mapping[str, bytes] = {}
        self._uid = ""
        self._complaint = ""

    async def run(self, established: asyncio.Event) -> None:
        """Sync periodically until canceled. `established` is set once there is a key pair to serve."""
        while True:
            if well := await self._try():
                established.set()
            await asyncio.sleep(INTERVAL[well])

    async def maintain(self) -> None:
        """Rotate the certificates if they are due, publish the CA bundle, and write the serving files.

        Raises:
            ApiError: A read or write failed. The current certificate remains in use.
        """
        configuration = await self._kube.get(VALIDATING_WEBHOOK_CONFIGURATIONS, self._configuration)
        data = await self._agreed(sorted({server_name(each["clientConfig"]) for each in _webhooks(configuration)}))
        await self._have_trusted(configuration, data[BUNDLE])
        self._put(data)
        self._known = data

    async def _try(self) -> bool:
        complaint = ""
        try:
            await self.maintain()
        except NotFound as error:
            complaint = f"{error}: it comes with the chart, apply that again"
        except Conflict:
            # Another replica or a helm upgrade wrote first. The next sync reads its result.
            return False
        except ApiError as error:
            complaint = str(error)
        if complaint and complaint != self._complaint:
            _log.error("the certificates can't be maintained: %s", complaint)
        self._complaint = complaint
        return not complaint

    async def _agreed(self, names: Sequence[str]) -> Mapping[str, bytes]:
        """Rotate the certificates in the Secret if necessary and return its data."""
        secret = await self._kube.get(SECRETS, self._secret, self._namespace)
        stored = {key: base64.b64decode(value) for key, value in (secret.raw.get("data") or {}).items()}
        # Restore the current certificates into a recreated Secret. An emptied Secret gets new ones.
        remade = not stored and secret.uid != self._uid
        wanted = maintained(self._known if remade else stored, names, self._kube.server_time)
        if wanted != stored:
            encoded = {key: base64.b64encode(value).decode() for key, value in wanted.items()}
            await self._kube.replace(SECRETS, {**secret.raw, "data": encoded})
            _log.info("certificates were renewed")
        self._uid = secret.uid
        return wanted

    async def _have_trusted(self, configuration: Object, bundle: bytes) -> None:
        wanted = base64.b64encode(bundle).decode()
        if all(each["clientConfig"].get("caBundle") == wanted for each in _webhooks(configuration)):
            return
        changed = copy.deepcopy(dict(configuration.raw))
        for each in changed["webhooks"]:
            each["clientConfig"]["caBundle"] = wanted
        await self._kube.replace(VALIDATING_WEBHOOK_CONFIGURATIONS, changed)
        _log.info("the API server was told to trust new certificates")

    def _put(self, data: Mapping[str, bytes]) -> None:
        for name in (LEAF, LEAF_KEY):
            if data[name] != self._known.get(name):
                path = self._folder / name
                path.touch(mode=0o600)
                path.write_bytes(data[name])


def _webhooks(configuration: Object) -> Sequence[Mapping[str, Mapping[str, str]]]:
    return configuration.raw.get("webhooks") or ()
