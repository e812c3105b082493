"""An emulated account that is one of several in the repository of the working directory."""

from __future__ import annotations

import asyncio
import shutil
from dataclasses import replace
from pathlib import Path

import pytest
from typer.testing import Result

from freehold.kube.objects import Key
from freehold_cli.library.manifests.loader import read_manifests
from tests.harness.fakes.emulated_account import ACCOUNT_FACTS
from tests.harness.fakes.grants import granted_account
from tests.harness.fakes.grants.effective_access import commit
from tests.harness.importing.repository import ImportedAccount


class NamedAccount(ImportedAccount):
    """The account O-`name`, whose manifests are in `folder`. It has a cluster of its own."""

    def __init__(self, name: str, folder: str, *scripts: tuple[str, str]) -> None:
        super().__init__(*scripts)
        self.name = name
        self.folder = Path(folder)

    def run(self, *arguments: str, exit_code: int = 0, has_cluster: bool = True) -> Result:
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(granted_account, "ACCOUNT_FACTS", replace(ACCOUNT_FACTS, account_name=self.name))
            return super().run(*arguments, exit_code=exit_code, has_cluster=has_cluster)

    def apply(self) -> None:
        manifests = {
            Key(found["kind"], "n", found["metadata"]["name"]): found for found in read_manifests([self.folder])
        }
        for key, manifest in manifests.items():
            if not self.estate.stored(key):
                annotations = manifest["metadata"].get("annotations", {})
                self.estate.apply(key.kind, key.name, manifest["spec"], annotations=annotations)
        asyncio.run(commit(self.estate, {key: manifest["spec"] for key, manifest in manifests.items()}))
        assert self.estate.errors == {}, self.estate.errors

    def take_over(self) -> None:
        (self.folder / "kustomization.yaml").unlink()
        shutil.rmtree(self.folder / "migration")
        self.apply()

    def read_files(self) -> dict[Path, bytes]:
        """Return the files of its folder."""
        return {file: file.read_bytes() for file in self.folder.rglob("*") if file.is_file()}
