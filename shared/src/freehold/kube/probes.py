"""Serve /healthz, /readyz and /metrics, with optional TokenReview and SubjectAccessReview checks for metrics."""

from __future__ import annotations

import asyncio
import logging
import ssl
from collections.abc import AsyncIterator, Callable, Mapping
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Annotated, Any

import typer
from aiohttp import web
from aiohttp.typedefs import Handler
from prometheus_client import CONTENT_TYPE_LATEST, generate_latest

from freehold.api.resource import ResourceType
from freehold.kube.client import KubeClient
from freehold.kube.errors import ApiError
from freehold.telemetry.metrics import REGISTRY
from freehold.telemetry.tls import ServingCertificate

TOKEN_REVIEWS = ResourceType("authentication.k8s.io", "v1", "tokenreviews", "TokenReview", namespaced=False)
ACCESS_REVIEWS = ResourceType(
    "authorization.k8s.io", "v1", "subjectaccessreviews", "SubjectAccessReview", namespaced=False
)

AccessSubject = Mapping[str, Any]
"""The user, groups, uid and extra fields of a SubjectAccessReview."""


def service_account_subject(namespace: str, name: str) -> AccessSubject:
    """Return the subject of a service account. See "Authenticating" in the Kubernetes documentation."""
    groups = ["system:serviceaccounts", f"system:serviceaccounts:{namespace}", "system:authenticated"]
    return {"user": f"system:serviceaccount:{namespace}:{name}", "groups": groups}


async def authenticate_token(kube: KubeClient, token: str) -> AccessSubject | None:
    """Return the subject that a bearer token belongs to, or None if the token is invalid."""
    status = await _create_review(kube, TOKEN_REVIEWS, {"token": token})
    if not status.get("authenticated"):
        return None
    return {"user" if key == "username" else key: value for key, value in status["user"].items()}


async def is_authorized(kube: KubeClient, subject: AccessSubject, **request: str) -> bool:
    """Return True if the subject may make a request, given as a verb and either a path or resource attributes."""
    field = "nonResourceAttributes" if "path" in request else "resourceAttributes"
    return bool((await _create_review(kube, ACCESS_REVIEWS, {**subject, field: request})).get("allowed"))


async def _create_review(kube: KubeClient, path: ResourceType, spec: Mapping[str, Any]) -> Mapping[str, Any]:
    return (await kube.create(path, {"apiVersion": path.api_version, "kind": path.kind, "spec": spec})).status


METRICS_PATH = "/metrics"

HealthCheck = Callable[[], str | None]
"""Returns a message that describes the problem, or None if the check passes."""

_log = logging.getLogger(__name__)


@dataclass(frozen=True, slots=True)
class Endpoints:
    """Command-line options for the health and metrics endpoints of every process."""

    health_port: Annotated[int, typer.Option(help="Port for /healthz and /readyz.")] = 8080
    metrics_port: Annotated[int | None, typer.Option(help="Port for /metrics. Defaults to the health port.")] = None
    metrics_certificates: Annotated[
        Path | None,
        typer.Option(
            exists=True, file_okay=False, help="Directory with tls.crt and tls.key. Serves /metrics over TLS."
        ),
    ] = None
    metrics_authentication: Annotated[
        bool,
        typer.Option("--metrics-authentication", help="Require a bearer token that is authorized to get /metrics."),
    ] = False
    bind_address: Annotated[str | None, typer.Option(help="IP address to listen on. Defaults to all addresses.")] = None

    def __post_init__(self) -> None:
        if self.metrics_port == self.health_port:
            raise typer.BadParameter(
                f"--metrics-port must differ from the health port {self.health_port}, or be omitted"
            )
        if self.metrics_certificates and self.metrics_port is None:
            raise typer.BadParameter("--metrics-certificates requires --metrics-port, because probes do not use TLS")


@asynccontextmanager
async def serve_health(
    kube: KubeClient, endpoints: Endpoints, *, alive: HealthCheck, ready: HealthCheck
) -> AsyncIterator[None]:
    """Serve the endpoints for the duration of the context. An unusable certificate raises CertificateError.

    `alive` (/healthz) fails if only a restart helps. `ready` (/readyz) fails while the process cannot serve.
    """
    routes = {"/healthz": _probe_handler(alive), "/readyz": _probe_handler(ready)}
    metrics = {
        METRICS_PATH: _authenticated_metrics_handler(kube) if endpoints.metrics_authentication else _serve_metrics
    }
    async with AsyncExitStack() as stack:
        tls = None
        if endpoints.metrics_certificates:
            certificate = ServingCertificate(endpoints.metrics_certificates)
            stack.callback(asyncio.create_task(certificate.watch()).cancel)
            tls = certificate.context
        if endpoints.metrics_port is None:
            routes |= metrics
        else:
            await _listen(stack, endpoints.bind_address, endpoints.metrics_port, metrics, tls)
        await _listen(stack, endpoints.bind_address, endpoints.health_port, routes, None)
        yield


async def _listen(
    stack: AsyncExitStack, host: str | None, port: int, routes: Mapping[str, Handler], tls: ssl.SSLContext | None
) -> None:
    app = web.Application()
    app.add_routes(web.get(path, handler) for path, handler in routes.items())
    runner = web.AppRunner(app, access_log=None)
    await runner.setup()
    stack.push_async_callback(runner.cleanup)
    await web.TCPSite(runner, host, port, ssl_context=tls).start()


def _authenticated_metrics_handler(kube: KubeClient) -> Handler:
    # One review at a time, so that unauthenticated callers cannot use up the API capacity that Claims and Leases need.
    review_lock = asyncio.Lock()

    async def handle(request: web.Request) -> web.Response:
        scheme, _, token = request.headers.get("Authorization", "").partition(" ")
        has_token = scheme.lower() == "bearer" and token and token.isascii()
        try:
            async with review_lock:
                subject = await authenticate_token(kube, token) if has_token else None
                allowed = subject and await is_authorized(kube, subject, verb="get", path=METRICS_PATH)
        except ApiError as error:
            _log.warning("cannot authenticate a metrics request: %s", error)
            return web.Response(status=503, text="the API server could not review the token\n")
        if subject is None:
            return web.Response(
                status=401, text="a valid bearer token is required\n", headers={"WWW-Authenticate": "Bearer"}
            )
        if not allowed:
            return web.Response(status=403, text=f"{subject['user']} cannot get the non-resource URL {METRICS_PATH}\n")
        return await _serve_metrics(request)

    return handle


def _probe_handler(check: HealthCheck) -> Handler:
    async def handle(_request: web.Request) -> web.Response:
        problem = check()
        return web.Response(text="ok\n") if problem is None else web.Response(status=503, text=f"{problem}\n")

    return handle


async def _serve_metrics(_request: web.Request) -> web.Response:
    return web.Response(body=generate_latest(REGISTRY), headers={"Content-Type": CONTENT_TYPE_LATEST})
