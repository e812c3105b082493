"""The webhook's HTTPS server, which handles POST /validate, and its metrics."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import AsyncIterator, Mapping
from contextlib import asynccontextmanager
from functools import partial

from aiohttp import web

from freehold.telemetry import tracing
from freehold_webhook.admission import AdmissionValidator
from freehold_webhook.readiness import WebhookCertificate
from freehold_webhook.review import AdmissionRequest, MalformedReview, build_response, parse_review

VALIDATE_PATH = "/validate"

MAX_REVIEW_BYTES = 16 * 2**20
"""Size limit of a request body. The API server accepts objects of 3 MiB, and a review contains two."""

_log = logging.getLogger(__name__)


class AdmissionServer:
    """Serves admission reviews. While `draining`, responses close their connections, so that callers move away."""

    def __init__(self, admission: AdmissionValidator, *, strict: bool) -> None:
        """Create a server. If `strict` is true, undecided requests are denied."""
        self._admission = admission
        self._strict = strict
        self.draining = False

    @asynccontextmanager
    async def serve(self, port: int, certificate: WebhookCertificate, *, host: str | None = None) -> AsyncIterator[int]:
        """Serve for the duration of the context and yield the bound port. Finish in-flight requests on exit.

        Port 0 selects any free port. The default `host` is all addresses.
        """
        # A single path needs no router, middleware or signals, which cost a tenth of the response time.
        request_factory = partial(web.BaseRequest, loop=asyncio.get_running_loop(), client_max_size=MAX_REVIEW_BYTES)
        server = web.Server(self._validate, request_factory=request_factory, access_log=None)
        runner = web.ServerRunner(server, shutdown_timeout=10.0)
        await runner.setup()
        try:
            await web.TCPSite(runner, host, port, ssl_context=certificate.context).start()
            yield runner.addresses[0][1]
        finally:
            await runner.cleanup()

    async def _validate(self, http: web.BaseRequest) -> web.Response:
        if (http.method, http.path) != ("POST", VALIDATE_PATH):
            return web.Response(status=404)
        try:
            request = parse_review(await http.read())
        except (MalformedReview, web.RequestPayloadError) as error:
            _log.warning("rejected a malformed request: %s", error)
            return web.Response(status=400, text=f"{error}\n")
        except OSError as error:
            # The API server disconnects when its own client does or when its timeout expires.
            _log.info("client disconnected during a request: %s", error)
            return web.Response(status=400)
        with tracing.span("admission", _span_attributes(request)) as span:
            result = await self._admission.review(request)
            span.set_attribute("freehold.result", result.outcome.value)
        response = web.Response(
            body=build_response(request, result, strict=self._strict), content_type="application/json"
        )
        if self.draining:
            response.force_close()
        return response


def _span_attributes(request: AdmissionRequest) -> Mapping[str, str]:
    return {
        "freehold.kind": request.kind,
        "freehold.operation": request.operation,
        "freehold.name": request.object.name if request.object else "",
        "k8s.namespace.name": request.namespace,
    }
