from __future__ import annotations

import ssl
from pathlib import Path

from freehold.certificates import CertificateError, ServingCertificate
from freehold_webhook.metrics import CERTIFICATE_EXPIRY, CERTIFICATE_FAILURES


class WebhookCertificate(ServingCertificate):
    """The webhook's serving certificate, with metrics and a trust check."""

    def __init__(self, directory: Path) -> None:
        super().__init__(directory)
        CERTIFICATE_EXPIRY.set_function(lambda: self.expiry.timestamp())  # noqa: PLW0108  # renewal changes it

    def verification_error(self, bundle: str, server_name: str) -> str | None:
        """Return the reason a client would reject this certificate, or None if it would accept it.

        Args:
            bundle: CA certificates that the client trusts, as PEM.
            server_name: Name that the client connects to.
        """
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
