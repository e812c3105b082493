"""Chart values that enable the emulator."""

from tests.harness.processes.chart import NAMESPACE

TEAM = "emulated"
ENABLED = ("crds.enabled=false", "emulator.enabled=true")
VALUES = (*ENABLED, f"emulator.providerConfig.namespace={TEAM}", "networkPolicy.enabled=true")
HOST = f"freehold-emulator.{NAMESPACE}.svc"
