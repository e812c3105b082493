"""The transport imports only the configuration loader of kubernetes_asyncio."""

import subprocess
import sys

import pytest

_SCRIPT = """
import sys
from freehold.kube import transport

loaded = [name for name in sys.modules if name.startswith("kubernetes_asyncio")]
assert len(loaded) < 20, len(loaded)

from kubernetes_asyncio import client, config

assert client.CoreV1Api
assert client.Configuration is transport.Configuration
assert config.ConfigException is transport.ConfigException
"""


@pytest.mark.slow
def test_typed_api_is_not_imported_and_stays_importable() -> None:
    subprocess.run([sys.executable, "-c", _SCRIPT], check=True)
