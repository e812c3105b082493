from __future__ import annotations

import asyncio
from collections.abc import Callable, Collection
from http import HTTPStatus
from typing import Any

import aiohttp
import kopf
import orjson
from yarl import URL

from freehold.kinds.resource import ResourceType
from freehold.kube.connection import KeepAliveConnector
from freehold.kube.objects import Key, Object
from freehold.kube.reflector import WATCH_FAILURES
from freehold.kube.transport import build_url, in_cluster
from freehold_controllers.postgres.routing import WATCHED_TYPES

ListCallback = Callable[[ResourceType, str | None, Collection[Key]], None]
"""Receives the type, namespace (None for all) and object keys of each completed list."""

_UNAUTHORIZED_RETRY_SECONDS = 1.0
"""Delay before rereading credentials after a 401. kopf treats each session as new credentials and retries at once."""


async def create_session(
    on_list: ListCallback, namespaces: Collection[str], **kwargs: Any
) -> kopf.AiohttpSession | None:
    """Return a kopf session for the same cluster as `Transport.from_environment`, or None if none is configured.

    The session uses our connector, which detects dead connections.

    Args:
        on_list: Called for each completed list, before kopf receives the last page.
        namespaces: Namespaces to watch. Empty means all.
        kwargs: Arguments that kopf passes to a login handler.
    """
    connection = (kopf.login_with_service_account if in_cluster() else kopf.login_with_kubeconfig)(**kwargs)
    if connection is None:
        return None
    session = aiohttp.ClientSession(
        connector=KeepAliveConnector(connection.as_ssl_context()),
        headers=connection.as_http_headers(),
        proxy=connection.proxy_url,
        trust_env=connection.trust_env,
        middlewares=[_ListObserver(connection.server, namespaces, on_list)],
    )
    return kopf.AiohttpSession(server=connection.server, aiohttp_session=session)


class _ListObserver:
    """Middleware that reports the contents of each list and counts failed lists and watches.

    kopf has no cache. It reports neither a relist nor the objects that were deleted before it.
    """

    def __init__(self, server: str, namespaces: Collection[str], on_list: ListCallback) -> None:
        root = URL(server).path.rstrip("/")
        # None comes last so that it wins for cluster-scoped types, which have a single URL.
        scopes = ((resource_type, namespace) for resource_type in WATCHED_TYPES for namespace in (*namespaces, None))
        self._scopes = {root + build_url(*scope): scope for scope in scopes}
        self._on_list = on_list
        self._partial_lists: dict[str, set[Key]] = {}

    async def __call__(self, request: aiohttp.ClientRequest, send: aiohttp.ClientHandlerType) -> aiohttp.ClientResponse:
        url = request.url
        try:
            response = await send(request)
        except aiohttp.ClientError:
            self._count_failure(url.path, 0)
            raise
        if response.status not in (HTTPStatus.OK, HTTPStatus.GONE):
            self._count_failure(url.path, response.status)
        if response.status == HTTPStatus.UNAUTHORIZED:
            await asyncio.sleep(_UNAUTHORIZED_RETRY_SECONDS)
        elif response.ok and url.path in self._scopes and "watch" not in url.query:
            self._record_page(url.path, url.query.get("continue"), orjson.loads(await response.read()))
        return response

    def _count_failure(self, url: str, status: int) -> None:
        if url in self._scopes:
            resource_type, _ = self._scopes[url]
            WATCH_FAILURES.labels(resource_type.plural, status).inc()

    def _record_page(self, url: str, token: str | None, page: dict[str, Any]) -> None:
        resource_type, namespace = self._scopes[url]
        keys = self._partial_lists.pop(url, None) if token else set[Key]()
        if keys is None:
            # The list began in an earlier session. Objects on its first pages would appear deleted.
            return
        keys.update(Key(resource_type.kind, each.namespace, each.name) for each in map(Object, page["items"] or ()))
        if page["metadata"].get("continue"):
            self._partial_lists[url] = keys
        else:
            self._on_list(resource_type, namespace, keys)
