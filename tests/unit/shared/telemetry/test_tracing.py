"""Tracing has no overhead unless a collector is configured."""

from __future__ import annotations

import subprocess
import sys
from collections.abc import Mapping

import pytest

from freehold.telemetry import tracing

COLLECTOR = {"OTEL_EXPORTER_OTLP_ENDPOINT": "http://collector:4318"}


@pytest.mark.parametrize(
    ("environment", "enabled"),
    [
        ({}, False),
        (COLLECTOR, True),
        ({"OTEL_EXPORTER_OTLP_TRACES_ENDPOINT": "http://collector:4318/v1/traces"}, True),
        ({"OTEL_EXPORTER_OTLP_ENDPOINT": ""}, False),
        ({**COLLECTOR, "OTEL_SDK_DISABLED": "True"}, False),
        ({**COLLECTOR, "OTEL_TRACES_EXPORTER": "none"}, False),
        ({**COLLECTOR, "OTEL_TRACES_EXPORTER": "otlp"}, True),
        ({"OTEL_SERVICE_NAME": "freehold"}, False),
    ],
)
def test_tracing_is_enabled_when_collector_is_configured(environment: Mapping[str, str], enabled: bool) -> None:
    assert tracing.is_enabled(environment) is enabled


def test_opentelemetry_is_not_imported_when_tracing_is_disabled() -> None:
    program = (
        "import sys\n"
        "from freehold.telemetry import tracing\n"
        "with tracing.export_spans('freehold-test'), tracing.span('work', {'freehold.kind': 'Warehouse'}) as span:\n"
        "    span.set_attribute('freehold.result', 'ok')\n"
        "print(*(name for name in sys.modules if name.startswith('opentelemetry')))\n"
    )
    result = subprocess.run(
        [sys.executable, "-c", program], check=True, env={"PYTHONPATH": ":".join(sys.path)}, stdout=subprocess.PIPE
    )
    assert result.stdout.strip() == b""
