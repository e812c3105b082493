from __future__ import annotations

import asyncio
from collections.abc import Callable, Collection
from http import HTTPStatus
from typing import Any

import aiohttp
import kopf
import orjson
from yarl import URL

from freehold.kinds.resource import GroupResource
from freehold.kube.connection import Connector
from freehold.kube.objects import Key, Object
from freehold.kube.reflector import WATCH_FAILURES
from freehold.kube.transport import in_cluster, url_of
from freehold_controllers.postgres.routing import WATCHED

Listed = Callable[[GroupResource, str | None, Collection[Key]], None]
"""Receives the type, namespace (None for all) and object keys of each completed list."""

_UNAUTHORIZED_AGAIN = 1.0
"""Delay before rereading credentials after a 401. kopf treats each session as new credentials and retries at once."""


async def login(listed: Listed, namespaces: Collection[str], **arguments: Any) -> kopf.AiohttpSession | None:
    """Return a kopf session for the same cluster as `Transport.from_environment`, or None if none is configured.

    The session uses our connector, which detects dead connections.

    Args:
        on_list: Called for each completed list, before kopf receives the last page.
        namespaces: Namespaces to watch. Empty means all.
        kwargs: Arguments that kopf passes to a login handler.
    """
    found = (kopf.login_with_service_account if in_cluster() else kopf.login_with_kubeconfig)(**arguments)
    if found is None:
        return None
    session = aiohttp.ClientSession(
        connector=Connector(found.as_ssl_context()),
        headers=found.as_http_headers(),
        proxy=found.proxy_url,
        trust_env=found.trust_env,
        middlewares=[_Lists(found.server, namespaces, listed)],
    )
    return kopf.AiohttpSession(server=found.server, aiohttp_session=session)


class _Lists:
    """Middleware that reports the contents of each list and counts failed lists and watches.

    kopf has no cache. It reports neither a relist nor the objects that were deleted before it.
    """

    def __init__(self, server: str, namespaces: Collection[str], listed: Listed) -> None:
        root = URL(server).path.rstrip("/")
        # None comes last so that it wins for cluster-scoped types, which have a single URL.
        scopes = ((path, namespace) for path in WATCHED for namespace in (*namespaces, None))
        self._scopes = {root + url_of(*scope): scope for scope in scopes}
        self._listed = listed
        self._so_far: dict[str, set[Key]] = {}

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
            await asyncio.sleep(_UNAUTHORIZED_AGAIN)
        elif response.ok and url.path in self._scopes and "watch" not in url.query:
            self._read(url.path, url.query.get("continue"), orjson.loads(await response.read()))
        return response

    def _count_failure(self, url: str, status: int) -> None:
        if url in self._scopes:
            path, _ = self._scopes[url]
            WATCH_FAILURES.labels(path.plural, status).inc()

    def _read(self, url: str, token: str | None, page: dict[str, Any]) -> None:
        path, namespace = self._scopes[url]
        keys = self._so_far.pop(url, None) if token else set[Key]()
        if keys is None:
            # The list began in an earlier session. Objects on its first pages would appear deleted.
            return
        keys.update(Key(path.kind, each.namespace, each.name) for each in map(Object, page["items"] or ()))
        if page["metadata"].get("continue"):
            self._so_far[url] = keys
        else:
            self._listed(path, namespace, keys)
