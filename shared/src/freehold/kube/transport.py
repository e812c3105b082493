"""HTTP transport to the API server: connections, credentials, concurrency limits and retries.

kubernetes_asyncio provides configuration and authentication. Requests use a plain aiohttp session and orjson, at a
third of the cost of its typed API.
"""

from __future__ import annotations

import asyncio
import logging
import os
import socket
import ssl
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping
from contextlib import AbstractAsyncContextManager, asynccontextmanager, nullcontext, suppress
from datetime import UTC, datetime, timedelta
from email.utils import parsedate_to_datetime, unquote
from functools import lru_cache, partial
from pathlib import Path
from types import TracebackType
from typing import Any, Self
from urllib.parse import quote
from weakref import WeakSet, WeakValueDictionary

import aiohttp
import orjson
from prometheus_client import Counter
from yarl import URL

from freehold.api.resource import ResourceType
from freehold.base import context
from freehold.base.backoff import Backoff
from freehold.base.clock import monotonic
from freehold.base.text import serialize_body
from freehold.kube.configuration import ConfigException, Configuration, KubeConfigMerger, load_incluster_config
from freehold.kube.credential_plugin import PluginLoader
from freehold.kube.environment import (
    MALFORMED_KUBECONFIG_ERRORS,
    InvalidKubeconfig,
    impersonation_headers,
    in_cluster,
    nonempty_kubeconfigs,
)
from freehold.kube.errors import (
    ApiError,
    NotFound,
    NotServed,
    TooManyRequests,
    Unavailable,
    connection_error,
    error_from_response,
)
from freehold.kube.objects import LEASES
from freehold.proxies import environment_proxy_url
from freehold.telemetry.metrics import REGISTRY

TCP_TIMEOUT_SECONDS = 10
"""Time without a packet from the server's kernel after which a connection is considered dead. Kernels answer keep-alive
probes even when their processes are busy, so load does not end a watch.
"""


def create_session(configuration: Configuration) -> aiohttp.ClientSession:
    """Create an HTTP session with the CA and client certificate of a loaded configuration.

    The kubernetes_asyncio session is not used. It reads the environment and ~/.netrc in two threads on every request,
    which takes longer than the request itself, and ~/.netrc entries conflict with the bearer token.
    """
    return aiohttp.ClientSession(connector=KeepAliveConnector(_build_tls_context(configuration)))


def resolve_proxy(configuration: Configuration) -> str | None:
    """Return the proxy from a loaded kubeconfig, otherwise from $HTTPS_PROXY and $NO_PROXY, or None."""
    server = URL(configuration.host or "")
    return configuration.proxy or environment_proxy_url(server.host or "", server.scheme)


class KeepAliveConnector(aiohttp.TCPConnector):
    """Connector whose connections detect a network partition."""

    def __init__(self, tls: ssl.SSLContext) -> None:
        # Python 3.13 requires CA extensions that many cluster CAs lack and that no other client checks.
        tls.verify_flags &= ~ssl.VERIFY_X509_STRICT
        # The watches alone would use up the default connection limit.
        super().__init__(limit=0, ssl=tls, socket_factory=self._open)
        self._opened: WeakSet[socket.socket] = WeakSet()

    async def close(self, *, abort_ssl: bool = False) -> None:
        """Also close sockets that aiohttp abandoned. A canceled watch would wait for TLS shutdown past loop exit."""
        await super().close(abort_ssl=abort_ssl)
        for each in self._opened:
            with suppress(OSError):
                each.shutdown(socket.SHUT_RDWR)

    def _open(self, address: aiohttp.AddrInfoType) -> socket.socket:
        self._opened.add(sock := create_keepalive_socket(address))
        return sock


def _build_tls_context(configuration: Configuration) -> ssl.SSLContext:
    context = ssl.create_default_context(cafile=configuration.ssl_ca_cert)
    if not configuration.verify_ssl:
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    if configuration.cert_file:
        context.load_cert_chain(configuration.cert_file, configuration.key_file)
    return context


def create_keepalive_socket(address: aiohttp.AddrInfoType) -> socket.socket:
    """Create a socket with TCP keep-alive. See Linux tcp(7).

    A watch sends nothing that would reveal a partition, and after a long one the server is slow to retransmit. Other
    systems lack some of the options.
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


MAX_REQUESTS_PER_TENANT = 4
"""Concurrent requests per tenant and priority. At 20 ms per response, this is more than one process can handle."""

MAX_PERMIT_SECONDS = 0.5
"""Time after which a request stops counting against its tenant, so that a few requests that hang, for example on a
third-party webhook, do not block the tenant.
"""

MAX_LISTS_PER_TENANT = 2
"""Concurrent lists per tenant, at any priority. They have their own limit because they may wait for `MAX_LISTS`."""

MAX_LISTS = 8
"""Concurrent lists per client. More, as at startup, would only be rejected with 429."""


class RequestLimiter:
    """Limits concurrent requests to the API server, per tenant.

    API Priority and Fairness sees Freehold as one client. A tenant that applies thousands of resources would fill both
    the server's queue and the event loop and delay all other tenants, so its requests wait here instead.
    """

    def __init__(self) -> None:
        self._lists = asyncio.Semaphore(MAX_LISTS)
        self._tenants: WeakValueDictionary[tuple[float | None, str], asyncio.Semaphore] = WeakValueDictionary()

    def acquire(self, path: ResourceType, *, listing: bool) -> AbstractAsyncContextManager[None]:
        """Wait until the current task may send a request. `listing` is true for a request for a page of a list."""
        if path == LEASES:
            # Waiting could lose the Lease.
            return nullcontext()
        priority = context.current_priority()
        if not priority.tenant:
            return self._lists if listing else nullcontext()
        if listing:
            return self._acquire_list(priority.tenant)
        return _ExpiringPermit(self._semaphore(priority.rank, priority.tenant, MAX_REQUESTS_PER_TENANT))

    @asynccontextmanager
    async def _acquire_list(self, tenant: str) -> AsyncIterator[None]:
        async with self._semaphore(None, tenant, MAX_LISTS_PER_TENANT), self._lists:
            yield

    def _semaphore(self, rank: float | None, tenant: str, count: int) -> asyncio.Semaphore:
        return self._tenants.setdefault((rank, tenant), asyncio.Semaphore(count))


class _ExpiringPermit:
    """Holds a semaphore within the context, but for at most `MAX_PERMIT_SECONDS`."""

    def __init__(self, semaphore: asyncio.Semaphore) -> None:
        self._semaphore = semaphore
        self._timer: asyncio.TimerHandle | None = None

    async def __aenter__(self) -> None:
        await self._semaphore.acquire()
        self._timer = asyncio.get_running_loop().call_later(MAX_PERMIT_SECONDS, self._release)

    async def __aexit__(self, *_: object) -> None:
        self._release()

    def _release(self) -> None:
        if self._timer:
            self._timer.cancel()
            self._timer = None
            self._semaphore.release()


MAX_REQUEST_ATTEMPTS = 5

MAX_RETRY_WAIT_SECONDS = 30.0
"""Longest wait before a retry. If the server asks for more, the error is raised to the caller."""

_REQUESTS = Counter(
    "freehold_kubernetes_requests",
    "Requests to the API server, by method, resource type and HTTP status (0 if there was no response).",
    ["method", "resource", "status"],
    registry=REGISTRY,
)
_WARNINGS = Counter(
    "freehold_kubernetes_warnings",
    "Warnings returned by the API server, such as for unknown fields, by resource type.",
    ["resource"],
    registry=REGISTRY,
)

_log = logging.getLogger(__name__)

Query = Mapping[str, str | None]
Body = Mapping[str, Any]


@lru_cache(maxsize=1)
def _parse_date(header: str) -> datetime:
    return parsedate_to_datetime(header).astimezone(UTC)


class Transport:
    """Connection to one API server. Use it as an async context manager.

    Failed requests raise a subclass of `ApiError`. GETs and requests that the server certainly did not process (429,
    connection refused) are retried, honoring `Retry-After`. All other retries are up to the caller.

    Attributes:
        fence: Raises if a reconcile may no longer write. Called before each attempt, after all waiting.
        on_warning: Receives the text of each warning of the server. If it is None, they are logged.
    """

    def __init__(self, load: Callable[[Configuration], Awaitable[None]], *, timeout: float = 30.0) -> None:
        """Create a transport without connecting. `timeout` is in seconds per attempt and does not apply to watches.

        `load` loads the server, CA and credentials. It is called again if the server rejects the credentials.
        """
        self.fence: Callable[[], None] = lambda: None
        self.on_warning: Callable[[str], None] | None = None
        self._load = load
        self._impersonation: list[tuple[str, str]] = []
        self._timeout = aiohttp.ClientTimeout(total=timeout)
        self._configuration = Configuration()
        self._limiter = RequestLimiter()
        self._reload_lock = asyncio.Lock()
        self._backoff = Backoff(initial=0.2, maximum=5.0)
        self._session: aiohttp.ClientSession
        self._proxy: str | None
        self._server_date: str | None = None
        self._server_date_at = 0.0

    @classmethod
    def from_environment(cls, context: str | None = None) -> Self:
        """Configure from $KUBECONFIG, else the pod's service account unless `context` is set, else ~/.kube/config."""
        if context is None and in_cluster():
            return cls(_load_in_cluster)
        return cls.from_kubeconfig(os.environ.get("KUBECONFIG") or Path.home() / ".kube" / "config", context)

    @classmethod
    def from_kubeconfig(cls, path: str | Path, context: str | None = None) -> Self:
        """Configure from a kubeconfig context, by default the current one. Like $KUBECONFIG, `path` may list files."""
        transport = cls(partial(_load_kubeconfig, str(path), context))
        transport._impersonation = impersonation_headers(str(path), context)
        return transport

    async def __aenter__(self) -> Self:
        await self._load(self._configuration)
        self._session = create_session(self._configuration)
        self._proxy = resolve_proxy(self._configuration)
        return self

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, traceback: TracebackType | None
    ) -> None:
        await self._session.close()

    @property
    def server_time(self) -> datetime:
        """The API server's time: the Date header of its latest response plus the monotonic time since.

        It is never ahead of the server and lags by at most one second plus the response latency.

        Raises:
            RuntimeError: No response has been received yet.
        """
        if self._server_date is None:
            raise RuntimeError("the API server's time is unknown before its first response")
        elapsed = timedelta(seconds=monotonic() - self._server_date_at)
        return _parse_date(self._server_date) + elapsed

    async def _call(
        self,
        method: str,
        path: ResourceType,
        namespace: str | None,
        *names: str | None,
        query: Query | None = None,
        body: Body | None = None,
        content_type: str = "application/json",
        accept: str = "application/json",
        read: Callable[[aiohttp.ClientResponse], Awaitable[bytes]] = aiohttp.ClientResponse.read,
    ) -> dict[str, Any]:
        """Send a request, retrying if that is safe, and return the decoded response. `read` returns its body."""
        url = build_url(path, namespace, *names)
        failures = 0
        async with self._limiter.acquire(path, listing=method == "GET" and not names):
            while True:
                if method != "GET" and context.current_fencing_token():
                    self.fence()
                try:
                    async with self._send(
                        method,
                        path,
                        url,
                        query or {},
                        timeout=self._timeout,
                        body=body,
                        content_type=content_type,
                        accept=accept,
                    ) as response:
                        return orjson.loads(await read(response))  # type: ignore[no-any-return]  # untyped JSON
                except ApiError as error:
                    failures += 1
                    wait = max(self._backoff.delay(failures), error.retry_after or 0.0)
                    if (
                        failures == MAX_REQUEST_ATTEMPTS
                        or wait > MAX_RETRY_WAIT_SECONDS
                        or not _is_retryable(method, error)
                    ):
                        raise
                await asyncio.sleep(wait)

    @asynccontextmanager
    async def _send(
        self,
        method: str,
        path: ResourceType,
        url: str,
        query: Query,
        *,
        timeout: aiohttp.ClientTimeout,
        body: Body | None = None,
        content_type: str = "application/json",
        accept: str = "application/json",
    ) -> AsyncIterator[aiohttp.ClientResponse]:
        """Make one attempt. Error responses and errors while reading the body are raised as `ApiError`."""
        status = 0
        try:
            response = await self._send_authenticated(method, url, query, timeout, body, content_type, accept)
            async with response:
                status = response.status
                self._process_headers(path, response)
                if status >= 400:
                    failure = error_from_response(status, await response.read(), response.headers.get("Retry-After"))
                    if isinstance(failure, NotServed):
                        # The API server says only "404 page not found".
                        message = f"the cluster does not serve kind {path.kind}"
                        raise NotServed(status, "NotFound", message, {"kind": path.kind})
                    raise failure
                yield response
        except orjson.JSONDecodeError as error:
            raise Unavailable(0, "", f"invalid JSON response, possibly truncated or from a proxy: {error}") from error
        except aiohttp.ClientConnectorError as error:
            raise connection_error(error, unsent=True) from error
        except (aiohttp.ClientError, TimeoutError) as error:
            raise connection_error(error) from error
        except (ConfigException, OSError) as error:
            # The credentials are temporarily unreadable, for example while the token file is being replaced.
            raise connection_error(error, unsent=True) from error
        finally:
            _REQUESTS.labels(method, path.plural, status).inc()

    async def _send_authenticated(
        self,
        method: str,
        url: str,
        query: Query,
        timeout: aiohttp.ClientTimeout,
        body: Body | None,
        content_type: str,
        accept: str,
    ) -> aiohttp.ClientResponse:
        """Send a request. On 401, reload the credentials and send it once more."""
        address = URL(f"{self._configuration.host}{url}", encoded=True).with_query(
            {key: value for key, value in query.items() if value is not None}
        )
        # Wrap the bytes to skip the lookup in aiohttp's payload registry.
        data = (
            None
            if body is None
            else aiohttp.BytesPayload(serialize_body(body, content_type), content_type=content_type)
        )
        for refreshed in (False, True):
            token = await self._configuration.get_api_key_with_prefix("BearerToken")
            headers = [("Accept", accept), ("Content-Type", content_type), *self._impersonation]
            if token:
                headers.append(("Authorization", token))
            response = await self._session.request(
                method,
                address,
                data=data,
                headers=headers,
                timeout=timeout,
                proxy=self._proxy,
                server_hostname=self._configuration.tls_server_name,
            )
            if response.status != 401 or refreshed:
                break
            response.release()
            await self._reload_credentials(token)
        return response

    async def _reload_credentials(self, rejected_token: str | None) -> None:
        """Reload the credentials, unless another request already has."""
        async with self._reload_lock:
            if await self._configuration.get_api_key_with_prefix("BearerToken") == rejected_token:
                await self._load(self._configuration)

    def _process_headers(self, path: ResourceType, response: aiohttp.ClientResponse) -> None:
        if date := response.headers.get("Date"):
            self._server_date, self._server_date_at = date, monotonic()
        for warning in response.headers.getall("Warning", ()):
            _WARNINGS.labels(path.plural).inc()
            if self.on_warning:
                # The header has a code, an agent and a quoted text (RFC 7234).
                self.on_warning(unquote(warning.split(" ", 2)[-1]))
            else:
                _log.warning("API server warning for %s: %s", path.plural, warning)


async def _load_kubeconfig(path: str, context: str | None, configuration: Configuration) -> None:
    """Load a context. Raise `ConfigException`, or `Unauthorized` if its credential plugin fails."""
    try:
        # The library fails on an empty file, and reports a missing one as an empty configuration.
        if not (files := nonempty_kubeconfigs(path)):
            raise ConfigException(f"kubeconfig {path} not found or empty")
        loader = PluginLoader(KubeConfigMerger(files).config, active_context=context, config_base_path=None)
        await loader.load_and_set(configuration)
    except InvalidKubeconfig as error:
        raise ConfigException(str(error)) from None
    except OSError as error:
        raise ConfigException(f"cannot load kubeconfig {path}: {error}") from error
    except MALFORMED_KUBECONFIG_ERRORS:
        # The error may quote a credential.
        raise ConfigException(f"kubeconfig {path} is malformed") from None


async def _load_in_cluster(configuration: Configuration) -> None:
    load_incluster_config(client_configuration=configuration)  # type: ignore[no-untyped-call]  # untyped library


def _is_retryable(method: str, error: ApiError) -> bool:
    """Return True if the request was not processed, is idempotent, or the server asked for a retry."""
    if isinstance(error, TooManyRequests):
        return True
    return isinstance(error, Unavailable) and (method == "GET" or error.unsent or error.retry_after is not None)


@lru_cache(maxsize=256)  # A reconcile sends several requests for its resource and for its claim.
def build_url(path: ResourceType, namespace: str | None, *names: str | None) -> str:
    """Return the URL path of a collection, an object or a subresource.

    Raises:
        NotFound: No object can have such a name ("Path Segment Names"). Escaping does not help, because the API server
            decodes a path before splitting it and would return `orders` for `orders/`.
    """
    for name in (namespace, *names):
        if name and ("/" in name or name in (".", "..")):
            raise NotFound(404, "NotFound", f"invalid object name {name!r}")
    root = ("apis", path.group, path.version) if path.group else ("api", path.version)
    scope = ("namespaces", namespace) if path.namespaced and namespace else ()
    return "/" + "/".join(quote(part, safe="") for part in (*root, *scope, path.plural, *names) if part)
