"""Any two accounts become one platform file that changes neither, and has once what is equal."""

from __future__ import annotations

import contextlib
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory

import pytest
from hypothesis import HealthCheck, Phase, given, settings
from hypothesis import strategies as st

from freehold_cli.library.platform.accounts import read_accounts
from freehold_cli.library.platform.file import parse_file
from freehold_cli.library.platform.inverse.merging import flatten
from freehold_cli.library.platform.projection import SECTIONS, project
from tests.harness.importing.accounts import NamedAccount
from tests.reliability.properties.test_import import Administrator, assert_nothing_changes

pytestmark = pytest.mark.slow

PLATFORM = Path("platform.yaml")
_SETTINGS = settings(
    max_examples=1 if settings().derandomize else 15, phases=[Phase.generate], suppress_health_check=list(HealthCheck)
)


def build(name: str, folder: str, seed: int) -> tuple[NamedAccount, Administrator]:
    account = NamedAccount(name, folder)
    administrator = Administrator(account, Random(seed))  # noqa: S311
    administrator.build()
    return account, administrator


def check_pair(first_seed: int, second_seed: int) -> None:
    prod, of_prod = build("PROD", "manifests", first_seed)
    dev, of_dev = build("DEV", "manifests-dev", second_seed)
    of_prod.change(4)
    of_dev.chance.seed(first_seed + 1)
    of_dev.change(6)
    prod.run("import", "--namespace=n")
    files = prod.read_files()
    dev.run("import", "--env=DEV", "--beside=PROD")
    assert "Wrote" not in dev.run("render").stdout
    assert prod.read_files() == files
    for account, administrator in ((prod, of_prod), (dev, of_dev)):
        graph = administrator.access_graph()
        account.apply()
        account.take_over()
        assert_nothing_changes(account, administrator, graph)

    for account, administrator, other in ((dev, of_dev, prod), (prod, of_prod, dev)):
        files = other.read_files()
        administrator.change(6)
        graph = administrator.access_graph()
        # Only --role adds a member whose grace period runs.
        account.run("import", f"--env={account.name}", "--role=*", "--database=*")
        account.run("import", f"--env={account.name}")
        assert "Wrote" not in account.run("render").stdout
        assert other.read_files() == files
        assert "nothing to add" in account.run("import", f"--env={account.name}").stdout
        account.apply()
        assert_nothing_changes(account, administrator, graph)


@pytest.mark.parametrize("is_similar", [True, False])
@_SETTINGS
@given(st.integers(0, 2**32))
def test_import_of_a_second_account_and_later_additions_change_no_account(is_similar: bool, seed: int) -> None:
    with TemporaryDirectory() as folder, contextlib.chdir(folder):
        check_pair(seed, seed if is_similar else seed + 2)


def share_of_different_entries() -> float:
    root = parse_file(PLATFORM.read_text(), [])
    assert root
    one, other = (flatten(project(root, account, [])) for account in read_accounts(root, []))
    entries = [(section, name) for section in SECTIONS for name in {*one[section], *other[section]}]
    different = [(section, name) for section, name in entries if one[section].get(name) != other[section].get(name)]
    return len(different) / len(entries)


@_SETTINGS
@given(st.integers(0, 2**32))
def test_file_grows_by_less_than_a_third_if_a_tenth_of_the_entries_differ(seed: int) -> None:
    (prod, of_prod), (dev, of_dev) = build("PROD", "manifests", seed), build("DEV", "manifests-dev", seed)
    of_prod.change(100)
    of_dev.change(100)
    with TemporaryDirectory() as folder, contextlib.chdir(folder):
        prod.run("import", "--namespace=n")
        alone = len(PLATFORM.read_text())
        # A change affects one or two entries, or none if Snowflake refuses it.
        of_dev.change(8)
        dev.run("import", "--env=DEV", "--beside=PROD")
        share, growth = share_of_different_entries(), len(PLATFORM.read_text()) / alone - 1
    assert share > 0
    assert growth <= 0.3 * max(1, share / 0.1), (share, growth)
