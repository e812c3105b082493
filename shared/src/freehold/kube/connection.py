from __future__ import annotations

import socket
import ssl
from contextlib import suppress
from urllib.request import getproxies, proxy_bypass
from weakref import WeakSet

import aiohttp
from kubernetes_asyncio.client import Configuration
from yarl import URL

MAX_EVENT_BYTES = 2**21
"""Maximum size of a watch event. etcd stores objects of up to 1.5 MiB."""

TCP_TIMEOUT_SECONDS = 10
"""Time without a packet from the server's kernel after which a connection is considered dead. Kernels answer keep-alive
probes even when their processes are busy, so load does not end a watch.
"""


def create_session(configuration: Configuration) -> aiohttp.ClientSession:
    """Create an HTTP session with the CA and client certificate of a loaded configuration.

    The kubernetes_asyncio session is not used. It reads the environment and ~/.netrc in two threads on every request,
    which takes longer than the request itself, and ~/.netrc entries conflict with the bearer token.
    """
    return aiohttp.ClientSession(
        connector=KeepAliveConnector(_build_tls_context(configuration)), read_bufsize=MAX_EVENT_BYTES
    )


def resolve_proxy(configuration: Configuration) -> str | None:
    """Return the proxy from a loaded kubeconfig, otherwise from $HTTPS_PROXY and $NO_PROXY, or None."""
    server = URL(configuration.host or "")
    if configuration.proxy or proxy_bypass(server.host or ""):
        return configuration.proxy
    return getproxies().get(server.scheme)


class KeepAliveConnector(aiohttp.TCPConnector):
    """Connector whose connections detect a network partition."""

    def __init__(self, tls: ssl.SSLContext) -> None:
        # Python 3.13 requires CA extensions that many cluster CAs lack and that no other client checks.
        tls.verify_flags &= ~ssl.VERIFY_X509_STRICT
        # The watches alone would use up the default connection limit.
        super().__init__(limit=0, ssl=tls, socket_factory=self._open)
        self._opened: WeakSet[socket.socket] = WeakSet()

    async def close(self, *, abort_ssl: bool = False) -> None:
        """Also close sockets that aiohttp has abandoned. A canceled watch would wait for TLS shutdown past loop exit."""
        await super().close(abort_ssl=abort_ssl)
        for each in self._opened:
            with suppress(OSError):
                each.shutdown(socket.SHUT_RDWR)

    def _open(self, address: aiohttp.AddrInfoType) -> socket.socket:
        self._opened.add(sock := _create_keepalive_socket(address))
        return sock


def _build_tls_context(configuration: Configuration) -> ssl.SSLContext:
    context = ssl.create_default_context(cafile=configuration.ssl_ca_cert)
    if not configuration.verify_ssl:
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    if configuration.cert_file:
        context.load_cert_chain(configuration.cert_file, configuration.key_file)
    return context


def _create_keepalive_socket(address: aiohttp.AddrInfoType) -> socket.socket:
    """Create a socket with TCP keep-alive. See Linux tcp(7).

    A watch sends nothing that would reveal a partition, and after a long one the server is slow to retransmit. Other
    systems, which run only the CLI, lack some of the options.
    """
    sock = socket.socket(*address[:3])
    sock.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
    options = {
        "TCP_KEEPIDLE": TCP_TIMEOUT_SECONDS // 2,
        "TCP_KEEPINTVL": 1,
        "TCP_USER_TIMEOUT": TCP_TIMEOUT_SECONDS * 1000,
    }
    for name, value in options.items():
        if hasattr(socket, name):
            sock.setsockopt(socket.IPPROTO_TCP, getattr(socket, name), value)
    return sock
