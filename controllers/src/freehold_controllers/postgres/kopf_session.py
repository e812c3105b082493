"""kopf's HTTP session: it notices a cut network as ours does, and tells what each list had.

kopf keeps no copies, so it says nothing of what was deleted before it had to list anew, nor that it has done so.
"""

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
"""(type, namespace or None for all, every object there) of a list that is complete."""

_UNAUTHORIZED_AGAIN = 1.0
"""Seconds until credentials are read again. kopf takes each new session for new ones, and would try it at once."""


async def login(listed: Listed, namespaces: Collection[str], **arguments: Any) -> kopf.AiohttpSession | None:
    """A session with the cluster that `Transport.from_environment` finds; None where there is none.

    Args:
        listed: told of lists, before kopf gets their last page.
        namespaces: the only ones that are watched; none means all.
        arguments: those that kopf gives to a log-in handler.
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
    """Reads along, page by page, and counts the lists and watches that are refused or reach no server."""

    def __init__(self, server: str, namespaces: Collection[str], listed: Listed) -> None:
        root = URL(server).path.rstrip("/")
        # None last, since it is the one for types without a namespace, which have one URL.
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
            # Begun in an earlier session: what its first pages had would be taken for deleted.
            return
        keys.update(Key(path.kind, each.namespace, each.name) for each in map(Object, page["items"] or ()))
        if page["metadata"].get("continue"):
            self._so_far[url] = keys
        else:
            self._listed(path, namespace, keys)
