"""A fake trace collector, token endpoint and proxy. The latter two echo credentials in their errors."""

from __future__ import annotations

import base64
import json
import ssl
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from opentelemetry.proto.collector.trace.v1.trace_service_pb2 import ExportTraceServiceRequest
from opentelemetry.proto.trace.v1.trace_pb2 import Span

REJECTING_PATH = "/refusing"
"""Path at which the token endpoint rejects every client."""


class TraceCollector(BaseHTTPRequestHandler):
    """An OTLP/HTTP trace collector."""

    received: list[bytes]

    def do_POST(self) -> None:
        self.received.append(self.rfile.read(int(self.headers["Content-Length"])))
        _respond(self, 200, b"")

    def log_message(self, *_: object) -> None:
        """Suppress request logging."""


class TokenEndpoint(BaseHTTPRequestHandler):
    """Issues a fixed access token, or echoes the request in an error at `REJECTING_PATH`."""

    token: str

    def do_POST(self) -> None:
        echo = f"{self.headers['Authorization']} {self.rfile.read(int(self.headers['Content-Length'])).decode()}"
        error = {"error": "invalid_client", "error_description": echo, "error_uri": echo}
        success = {"access_token": self.token, "token_type": "Bearer"}
        rejected = self.path == REJECTING_PATH
        _respond(self, 401 if rejected else 200, json.dumps(error if rejected else success).encode())

    def log_message(self, *_: object) -> None:
        """Suppress request logging."""


class RejectingProxy(BaseHTTPRequestHandler):
    """Rejects every connection and echoes the proxy credentials."""

    def do_CONNECT(self) -> None:
        authorization = self.headers["Proxy-Authorization"] or ""
        plain = base64.b64decode(authorization.removeprefix("Basic ")).decode()
        self.send_response(407, f"not with {authorization}, which is {plain}")
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *_: object) -> None:
        """Suppress request logging."""


@contextmanager
def serving(handler: type[BaseHTTPRequestHandler], context: ssl.SSLContext | None = None) -> Iterator[int]:
    """Serve on a free port of 127.0.0.1 and yield it. TLS is used if `context` is given."""
    server = ThreadingHTTPServer(("127.0.0.1", 0), handler)
    if context is not None:
        server.socket = context.wrap_socket(server.socket, server_side=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    try:
        yield server.server_address[1]
    finally:
        server.shutdown()
        server.server_close()


def spans(received: list[bytes]) -> Iterator[tuple[str, Span]]:
    """Yield (service name, span) for every span that the collector received."""
    for body in received:
        for each in ExportTraceServiceRequest.FromString(body).resource_spans:
            service = next(
                attribute.value.string_value
                for attribute in each.resource.attributes
                if attribute.key == "service.name"
            )
            for scope in each.scope_spans:
                for span in scope.spans:
                    yield service, span


def _respond(request: BaseHTTPRequestHandler, status: int, body: bytes) -> None:
    request.send_response(status)
    request.send_header("Content-Length", str(len(body)))
    request.end_headers()
    request.wfile.write(body)
