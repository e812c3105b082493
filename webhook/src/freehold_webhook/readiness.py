"""Webhook readiness. A replica is ready if the configured caBundle verifies the certificate that it serves."""

from __future__ import annotations

import asyncio
import base64
import logging
import ssl
from collections.abc import Mapping
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from prometheus_client import Counter, Gauge

from freehold.kube.client import KubeClient
from freehold.kube.errors import ApiError, NotFound
from freehold.kube.objects import VALIDATING_WEBHOOK_CONFIGURATIONS, Object
from freehold.telemetry.metrics import REGISTRY
from freehold.telemetry.tls import CertificateError, ServingCertificate

CERTIFICATE_EXPIRY = Gauge(
    "freehold_webhook_certificate_expiry_timestamp_seconds",
    "Expiry of the serving certificate, in Unix time.",
    registry=REGISTRY,
)
CERTIFICATE_FAILURES = Counter(
    "freehold_webhook_certificate_failures",
    "Failures to load a new certificate. The previous certificate remains in use.",
    registry=REGISTRY,
)
CERTIFICATE_TRUSTED = Gauge(
    "freehold_webhook_certificate_trusted",
    "1 if the webhook configuration exists and its caBundle verifies the serving certificate, otherwise 0.",
    registry=REGISTRY,
)


class WebhookCertificate(ServingCertificate):
    """The webhook's serving certificate, with metrics and a trust check."""

    def __init__(self, directory: Path) -> None:
        super().__init__(directory)
        CERTIFICATE_EXPIRY.set_function(lambda: self.expiry.timestamp())  # noqa: PLW0108  # renewal changes it

    def verification_error(self, bundle: str, server_name: str) -> str | None:
        """Return the reason a client that trusts the PEM `bundle` would reject this certificate for a name, or None."""
        client = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        try:
            client.load_verify_locations(cadata=bundle)
            _handshake(client, self.context, server_name)
        except ssl.SSLError as error:
            return str(error)
        return None

    def _report_rejected(self, error: CertificateError) -> None:
        CERTIFICATE_FAILURES.inc()
        super()._report_rejected(error)


def _handshake(client: ssl.SSLContext, server: ssl.SSLContext, server_name: str) -> None:
    """Perform a TLS handshake in memory."""
    to_client, to_server = ssl.MemoryBIO(), ssl.MemoryBIO()
    ends = [
        client.wrap_bio(to_client, to_server, server_hostname=server_name),
        server.wrap_bio(to_server, to_client, server_side=True),
    ]
    while ends:
        for end in tuple(ends):
            try:
                end.do_handshake()
            except ssl.SSLWantReadError:
                continue
            ends.remove(end)


CHECK_INTERVAL_SECONDS = (1.0, 15.0)
"""Interval between checks while not ready and while ready."""

_log = logging.getLogger(__name__)


class Readiness:
    """Tracks whether this replica should receive requests. `error` is the reason it is not ready, or None."""

    def __init__(self, kube: KubeClient, configuration: str) -> None:
        """Track the ValidatingWebhookConfiguration named `configuration`."""
        self._kube = kube
        self._configuration = configuration
        self.error: str | None = "waiting for the serving certificate"

    async def run(self, certificate: WebhookCertificate) -> None:
        """Check the certificate against the webhook configuration periodically until canceled."""
        while True:
            await self._check(certificate)
            await asyncio.sleep(CHECK_INTERVAL_SECONDS[self.error is None])

    async def _check(self, certificate: WebhookCertificate) -> None:
        before = self.error
        try:
            configuration = await self._kube.get(VALIDATING_WEBHOOK_CONFIGURATIONS, self._configuration)
            self.error = ca_bundle_error(configuration, certificate)
        except NotFound:
            self.error = f"ValidatingWebhookConfiguration {self._configuration} not found"
        except ApiError as error:
            # A ready replica stays ready. Otherwise admission would be skipped after an API server restart.
            if self.error is not None:
                self.error = f"cannot read the webhook configuration: {error}"
        CERTIFICATE_TRUSTED.set(self.error is None)
        if self.error != before:
            _log.info("%s", "ready" if self.error is None else f"not ready: {self.error}")


def ca_bundle_error(configuration: Object, certificate: WebhookCertificate) -> str | None:
    """Return the reason the API server would reject the certificate under a ValidatingWebhookConfiguration, or None."""
    for webhook in configuration.raw.get("webhooks") or ():
        client_config = webhook["clientConfig"]
        # The API server skips any text around the certificates, but `ssl` accepts only ASCII.
        bundle = base64.b64decode(client_config.get("caBundle") or "").decode("ascii", errors="ignore")
        if not bundle:
            return f"webhook {webhook['name']} has no caBundle yet; waiting for the certificate issuer to inject it"
        name = server_name(client_config)
        if error := certificate.verification_error(bundle, name):
            return (
                f"the caBundle of webhook {webhook['name']} does not verify the serving certificate for {name}: {error}"
            )
    return None


def server_name(client_config: Mapping[str, Any]) -> str:
    """Return the name that the API server verifies the certificate for, given a webhook's clientConfig."""
    if service := client_config.get("service"):
        return f"{service['name']}.{service['namespace']}.svc"
    return urlsplit(client_config["url"]).hostname or ""
