"""An emulated account and the repository in the working directory, with stand-ins for `freehold apply`."""

from __future__ import annotations

import asyncio
import itertools
import re
import shutil
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest
from typer.testing import Result

from freehold.base.sql import Sql
from freehold.kube.objects import Key
from freehold.snowflake.client.errors import SnowflakeError
from freehold_cli.library.manifests.loader import read_manifests
from freehold_cli.library.manifests.repository import open_repository
from tests.harness.fakes.grants.effective_access import commit
from tests.harness.fakes.grants.granted_account import run_cli
from tests.harness.fakes.memory_kube import MemoryKube
from tests.harness.tenants.role_sessions import RoleSessions

INSTALLATION = """
CREATE ROLE R; CREATE USER U TYPE = SERVICE; GRANT ROLE R TO USER U; GRANT ROLE SYSADMIN TO ROLE R
GRANT ROLE USERADMIN TO ROLE R; GRANT MANAGE GRANTS, IMPORT SHARE ON ACCOUNT TO ROLE R
CREATE ROLE OKTA_PROVISIONER; GRANT CREATE USER, CREATE ROLE ON ACCOUNT TO ROLE OKTA_PROVISIONER
GRANT ROLE OKTA_PROVISIONER TO ROLE ACCOUNTADMIN
"""
"""Freehold's role R after the preflight, its user U, and the role of SCIM."""
_DAY = timedelta(days=1, minutes=1)


class ImportedAccount:
    """The account, the resources of the namespace `n`, and the commands of a user.

    Attributes:
        written: The write statements that Freehold has sent.
    """

    def __init__(self, *scripts: tuple[str, str]) -> None:
        """Run each script, which is a role and its statements."""
        self._start = MemoryKube().clock.timestamp()
        self._elapsed = 0.0
        ticks = itertools.count(0, 0.001)
        self.estate: RoleSessions = RoleSessions([], clock=lambda: self._start + self._elapsed + next(ticks))
        self.written: list[str] = []
        for role, script in (("ACCOUNTADMIN", INSTALLATION), *scripts):
            self.by_hand(script, role)
        self.estate.role = "R"
        self.estate.apply_provider_config(deletion={})
        self.estate.before_write = self.written.append

    def by_hand(self, script: str, role: str = "SECURITYADMIN") -> None:
        """Run statements that are separated by line breaks or by semicolons."""
        for statement in filter(str.strip, re.split(r"; |\n", script)):
            self.estate.sql(statement, role)

    def run(self, *arguments: str, exit_code: int = 0, has_cluster: bool = True) -> Result:
        """Run a command that logs in as Freehold does."""
        result = run_cli(self.estate, *arguments, has_cluster=has_cluster, provider_role="R", provider_user="U")
        assert result.exit_code == exit_code, result.output
        return result

    def apply(self) -> None:
        """Make the resources equal to the repository, and assert that all become Ready."""
        manifests = read_repository()
        for key, manifest in manifests.items():
            if not self.estate.stored(key):
                annotations = manifest["metadata"].get("annotations", {})
                self.estate.apply(key.kind, key.name, manifest["spec"], annotations=annotations)
        asyncio.run(commit(self.estate, read_specs()))
        assert self.estate.errors == {}, self.estate.errors

    def take_over(self) -> None:
        Path("manifests/kustomization.yaml").unlink()
        shutil.rmtree("manifests/migration")
        self.apply()

    def wait_two_days(self) -> None:
        """Let the grace period of each undeclared grant start and end."""
        for _ in range(2):
            asyncio.run(self.estate.settle())
            self.estate.kube.advance(_DAY)
            self._elapsed += _DAY.total_seconds()
        asyncio.run(self.estate.settle())
        assert self.estate.errors == {}, self.estate.errors


def _refusal() -> Exception:
    return SnowflakeError("SQL access control error: Insufficient privileges to operate on it", number=3001)


@contextmanager
def failing_reads(estate: RoleSessions, pattern: str, error: Callable[[], Exception] = _refusal) -> Iterator[list[str]]:
    """Fail the statements of Freehold that match a regular expression, and yield the list of those that were sent."""
    execute = estate._execute
    failed: list[str] = []

    async def intercept(connection: Any, statement: Sql, tag: str) -> Any:
        if re.search(pattern, statement.text):
            failed.append(statement.text)
            raise error()
        return await execute(connection, statement, tag)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(estate, "_execute", intercept)
        yield failed


def remove_owner(estate: RoleSessions, namespace: str, name: str) -> None:
    """Leave an object in the account without an owner, which no statement can do."""
    (account,) = estate._engine.accounts.values()
    found = account.catalog.find(namespace, name)
    assert found
    with account.catalog.transaction():
        account.catalog.update(found, replace(found, owner=None))


def read_repository() -> dict[Key, Mapping[str, Any]]:
    """Return the manifests that `freehold apply` reads, which checks that the output is up to date."""
    manifests = read_manifests([open_repository(Path()).manifests], namespace="n")
    return {Key(manifest["kind"], "n", manifest["metadata"]["name"]): manifest for manifest in manifests}


def read_specs() -> dict[Key, Mapping[str, Any]]:
    return {key: manifest["spec"] for key, manifest in read_repository().items()}


def read_files() -> dict[str, str]:
    """Return the text of each file below the working directory."""
    return {file.as_posix(): file.read_bytes().decode() for file in Path().rglob("*") if file.is_file()}
