"""Keys and verification with cosign, without Sigstore's services."""

import os
from collections.abc import Mapping
from pathlib import Path

from release import dist, publish

PASSWORD = "password of the key"


def generate_key(folder: Path) -> Path:
    """Write a key pair that PASSWORD decrypts to a folder, and return the private key."""
    command = (publish.program("cosign"), "generate-key-pair", f"--output-key-prefix={folder}/cosign")
    dist.run(*command, environment=os.environ | {"COSIGN_PASSWORD": PASSWORD})
    return folder / "cosign.key"


def verify(key: Path, command: str, *arguments: str, environment: Mapping[str, str] | None = None) -> str:
    """Run a `cosign verify` command with the public half of a key, and return its output. Exit if it fails."""
    options = (f"--key={key.with_suffix('.pub')}", "--insecure-ignore-tlog")
    return dist.run(publish.program("cosign"), command, *options, *arguments, environment=environment).stdout
