"""The HTTP session with an API server: TLS as configured, dead connections noticed, the environment read once."""

from __future__ import annotations

import socket
import ssl
from contextlib import suppress
from urllib.request import getproxies, proxy_bypass
from weakref import WeakSet

import aiohttp
from kubernetes_asyncio.client import Configuration
from yarl import URL

LONGEST_LINE = 2**21
"""Bytes of an event of a watch; etcd stores objects of 1.5 MiB."""

UNACKNOWLEDGED = 10
"""Seconds without a packet from the server's kernel after which a connection counts as cut. Kernels answer keep-alive
probes however busy their processes are, so load ends no watch."""


def session(configuration: Configuration) -> aiohttp.ClientSession:
    """A session with the configured server and client certificates.

    kubernetes_asyncio's own session looks into the environment and into ~/.netrc at every request, in two threads,
    which takes longer than the request; and what it finds in ~/.netrc contradicts our bearer token.

    Args:
        configuration: loaded.
    """
    return aiohttp.ClientSession(connector=Connector(_tls(configuration)), read_bufsize=LONGEST_LINE)


def proxy(configuration: Configuration) -> str | None:
    """The proxy on the way to the server: the kubeconfig's, else that of $HTTPS_PROXY and $NO_PROXY; None for none.

    Args:
        configuration: loaded.
    """
    server = URL(configuration.host or "")
    if configuration.proxy or proxy_bypass(server.host or ""):
        return configuration.proxy
    return getproxies().get(server.scheme)


class Connector(aiohttp.TCPConnector):
    """Connections to an API server, which end when the network is cut."""

    def __init__(self, tls: ssl.SSLContext) -> None:
        # Python 3.13 wants extensions in a CA that many clusters' CAs lack, and that no other client asks for.
        tls.verify_flags &= ~ssl.VERIFY_X509_STRICT
        # The default limit would be used up by the watches alone.
        super().__init__(limit=0, ssl=tls, socket_factory=self._open)
        self._opened: WeakSet[socket.socket] = WeakSet()

    async def close(self, *, abort_ssl: bool = False) -> None:
        """Also what aiohttp has let go of: a cancelled watch waits for the server to end TLS, past the loop's end."""
        await super().close(abort_ssl=abort_ssl)
        for each in self._opened:
            with suppress(OSError):
                each.shutdown(socket.SHUT_RDWR)

    def _open(self, address: aiohttp.AddrInfoType) -> socket.socket:
        self._opened.add(made := _probed_socket(address))
        return made


def _tls(configuration: Configuration) -> ssl.SSLContext:
    context = ssl.create_default_context(cafile=configuration.ssl_ca_cert)
    if not configuration.verify_ssl:
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    if configuration.cert_file:
        context.load_cert_chain(configuration.cert_file, configuration.key_file)
    return context


def _probed_socket(address: aiohttp.AddrInfoType) -> socket.socket:
    """A watch sends nothing by which it would notice a cut, and after a long one the server is slow to send again.

    Source: tcp(7) of Linux. Other systems, where only the command line runs, lack some of the options.
    """
    made = socket.socket(*address[:3])
    made.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
    options = {"TCP_KEEPIDLE": UNACKNOWLEDGED // 2, "TCP_KEEPINTVL": 1, "TCP_USER_TIMEOUT": UNACKNOWLEDGED * 1000}
    for name, value in options.items():
        if hasattr(socket, name):
            made.setsockopt(socket.IPPROTO_TCP, getattr(socket, name), value)
    return made
