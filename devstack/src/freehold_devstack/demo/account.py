"""The Snowflake account of the demo: the emulator, its seed, and its journal of statements."""

import json
import sys
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from string import Template
from typing import Self

from cryptography.hazmat.primitives.asymmetric import rsa
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat, PublicFormat

from freehold_devstack.cluster import Cluster
from freehold_devstack.controlplane import ControlPlane
from freehold_devstack.errors import tail
from freehold_devstack.processes import until
from freehold_devstack.snowflake.control_client import ControlClient
from freehold_devstack.state import Component

NAME = "snowflake"
"""The endpoint among the cluster's processes, and its log."""

PORT = 443
"""The emulator's port on the cluster tier, which has its own network. On a control plane it is any free one."""

SEED = Path(__file__).parent / "account.yaml"

USER = "FREEHOLD"

CHANGES = frozenset({"CREATE", "ALTER", "DROP", "UNDROP", "GRANT", "REVOKE"})
"""First words of statements that change something."""

START_SECONDS = 60.0


def ready_file(instance: Path) -> Path:
    """Where the endpoint writes how it is reached, in the folder of its instance."""
    return instance / NAME / "ready.json"


def allowed_host(emulator: ControlClient) -> str:
    """Return the entry of the chart's `allowedHosts` that permits logins to the emulator."""
    return emulator.host if emulator.port == PORT else f"{emulator.host}:{emulator.port}"


@dataclass(frozen=True)
class Statement:
    """One statement as the account received it.

    Attributes:
        user: who sent it; none, where it was somebody that the endpoint was told to play.
        outcome: "ok", or the number of Snowflake's refusal.
    """

    user: str | None
    text: str
    outcome: str

    @property
    def changes(self) -> bool:
        """Whether it is of a kind that changes the account, rather than the session or nothing."""
        words = self.text.upper().split()
        return words[0] in CHANGES and words[:2] != ["ALTER", "SESSION"]

    def __str__(self) -> str:
        return self.text if self.outcome == "ok" else f"{self.text} -- refused: {self.outcome}"


def received(emulator: ControlClient) -> list[Statement]:
    """Return the statements in the emulator's journal."""
    return [Statement(entry.user, entry.text, str(entry.outcome)) for entry in emulator.statements()]


@dataclass(frozen=True)
class Account:
    """A Snowflake account that lives as long as the cluster.

    Attributes:
        private_key: PEM; what the user FREEHOLD logs in with.
        control: journal and faults, for those who have joined the cluster's network.
    """

    cluster: ControlPlane
    private_key: str
    control: ControlClient

    @property
    def host(self) -> str:
        """Where pods reach it."""
        return self.control.host

    @property
    def ca(self) -> str:
        """PEM of the authority that its certificate is checked against."""
        return self.control.ca

    @classmethod
    def opened(cls, cluster: ControlPlane) -> Self:
        """Start the emulator as a component of an instance.

        Raises:
            StartError: it did not become ready.
        """
        folder = cluster.state.directory / NAME
        folder.mkdir(mode=0o700)
        key = rsa.generate_private_key(public_exponent=65537, key_size=2048)
        public_key = key.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo).decode()
        seed = folder / "account.yaml"
        seed.write_text(Template(SEED.read_text()).substitute(PUBLIC_KEY=json.dumps(public_key)))
        ready = ready_file(cluster.state.directory)
        port = PORT if isinstance(cluster, Cluster) else 0
        command = (
            *(sys.executable, "-m", "freehold_devstack.snowflake", f"--seed={seed}", f"--state={folder}/state"),
            *(f"--host={cluster.host_address}", f"--port={port}", f"--tls-dir={folder}/tls"),
            f"--ready-file={ready}",
        )
        cluster.supervise(Component(NAME, command))
        log = cluster.state.log(NAME)
        until(ready.exists, START_SECONDS, "the Snowflake emulator to be ready", lambda: tail(log))
        private_key = key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()).decode()
        return cls(cluster, private_key, ControlClient.read(ready))

    def statements(self, since: int = 0) -> list[Statement]:
        """What it was asked to do so far, without the first so many."""
        with self.cluster.joined():
            return received(self.control)[since:]

    def execute(self, role: str, sql: str) -> list[Mapping[str, str]]:
        """Do something as somebody else; its rows by column names."""
        with self.cluster.joined():
            return list(self.control.sql(sql, role=role))
