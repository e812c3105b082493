"""An account that was built from a platform file is imported as a file of about that size, which changes nothing."""

from __future__ import annotations

import asyncio
from collections.abc import Iterable, Mapping
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest
import yaml

from benchmarks.account.company import Company
from freehold.kube.objects import Key
from freehold_cli.library.manifests.migration import with_settings
from freehold_cli.library.planner.review.summary import Review
from freehold_cli.library.platform.accounts import PLACEHOLDER
from freehold_cli.library.platform.inverse.convert import write_platform
from freehold_cli.library.platform.inverse.facts import Conversion, Facts, Manifest, Origin
from freehold_cli.library.platform.render import render
from tests.harness.fakes.estate import Estate
from tests.harness.fakes.grants.effective_access import commit
from tests.harness.fakes.grants.granted_account import run_cli
from tests.harness.importing.conversions import all_manifests, manifests_in
from tests.harness.platform_examples import initial_platform
from tests.harness.tenants.sample_estate import public_key

pytestmark = pytest.mark.slow

SETUP = (
    "CREATE ROLE R",
    "GRANT MANAGE GRANTS, CREATE DATABASE, CREATE ROLE, CREATE USER, CREATE WAREHOUSE ON ACCOUNT TO ROLE R",
    "GRANT RESOLVE ALL ON ACCOUNT TO ROLE R WITH GRANT OPTION",
    "CREATE ROLE OKTA_PROVISIONER",
    "GRANT CREATE USER, CREATE ROLE ON ACCOUNT TO ROLE OKTA_PROVISIONER",
    "GRANT ROLE OKTA_PROVISIONER TO ROLE ACCOUNTADMIN",
    "CREATE SECURITY INTEGRATION OKTA TYPE = SCIM SCIM_CLIENT = 'OKTA' RUN_AS_ROLE = 'OKTA_PROVISIONER' ENABLED = TRUE",
)
KEYS = {"keys/loader.pub": public_key(1), "keys/plan.pub": public_key(2)}
IN_USE = {
    "people": {"JANE@EXAMPLE.COM": ["ANALYST", "DBT_DEV"], "JOE@EXAMPLE.COM": ["ANALYST"]},
    "serviceUsers": {"LOADER": {"roles": ["LOADER"], "publicKeyFile": "keys/loader.pub"}},
    "planUser": {"publicKeyFile": "keys/plan.pub", "warehouses": ["REPORTING"]},
}
"""The entries that the comments in the file of `freehold init` suggest."""


def specs_of(manifests: Iterable[Manifest]) -> dict[Key, Mapping[str, Any]]:
    return {Key(manifest["kind"], "n", manifest["metadata"]["name"]): manifest["spec"] for manifest in manifests}


async def build(source: Mapping[str, Any]) -> Estate:
    """Return an account with what a file declares, and no resources or claims."""
    estate = Estate(SETUP)
    estate.apply_provider_config(deletion={})
    for person in source.get("people", ()):
        estate.sql(f'CREATE USER "{person}"', "OKTA_PROVISIONER")
    output = render(yaml.safe_dump(dict(source)), source_name="", read_key=KEYS.__getitem__, existing_output=None)
    for key, spec in specs_of(manifest.plain() for manifest in output.manifests.values()).items():
        await estate.reconcile(estate.apply(key.kind, key.name, spec))
    if estate.errors:
        await estate.settle()
    assert estate.errors == {}
    for path in [stored for stored, body in estate.kube.objects.items() if body["kind"] != "ProviderConfig"]:
        del estate.kube.objects[path]
    return estate


async def read_manifests(estate: Estate, folder: Path) -> list[dict[str, Any]]:
    def read() -> dict[str, str]:
        run_cli(estate, "import", f"--out={folder}", provider_role="R")
        return {str(file): file.read_text() for file in folder.rglob("*.yaml")}

    return manifests_in(await asyncio.to_thread(read))


def convert(manifests: list[dict[str, Any]]) -> Conversion:
    roles = {manifest["spec"]["name"] for manifest in manifests if manifest["kind"] == "AccountRole"}
    facts = Facts(Origin.ACCOUNT, complete_roles=roles, provided_roles={"OKTA_FINANCE"})
    return write_platform(manifests, facts, {"namespace": "data"})


def written_out(value: Any, environments: list[str]) -> Any:
    """Return a value of a platform file without `<env>` and `in`."""
    if isinstance(value, list):
        items = (item.replace(PLACEHOLDER, name) for item in value for name in environments)
        return list(dict.fromkeys(items))
    if not isinstance(value, dict):
        return value
    fields = {}
    for key, child in value.items():
        if PLACEHOLDER in key:
            for name in environments:
                refined = {**child, **child.get("in", {}).get(name, {})}
                fields[key.replace(PLACEHOLDER, name)] = written_out(refined, [name])
        elif key not in ("in", "environments"):
            fields[key] = written_out(child, environments)
    return fields


def count_characters(text: str) -> int:
    return sum(len("".join(line.split())) for line in text.splitlines() if not line.lstrip().startswith("#"))


def assert_is_short(conversion: Conversion, source: Mapping[str, Any]) -> None:
    original = yaml.safe_dump(written_out(source, source["environments"]), default_flow_style=None)
    assert [left for left in conversion.left if left.reason] == []
    assert count_characters(conversion.text) <= 1.3 * count_characters(original), conversion.text


@pytest.mark.parametrize("additions", [{}, IN_USE], ids=["new", "in use"])
async def test_file_of_init(additions: Mapping[str, Any], tmp_path: Path) -> None:
    source = {**initial_platform(), **additions}
    conversion = convert(await read_manifests(await build(source), tmp_path))
    assert_is_short(conversion, source)


@pytest.mark.parametrize("scale", [0.05, pytest.param(1, marks=pytest.mark.exhaustive)])
async def test_file_of_the_benchmark(scale: float, tmp_path: Path) -> None:
    source = Company(tmp_path, scale).source
    assert_is_short(convert(await read_manifests(await build(source), tmp_path)), source)


BY_HAND = (
    "CREATE ROLE UNUSED",
    "CREATE ROLE OWNER",
    'CREATE SCHEMA RAW."stripe"',
    'CREATE TABLE RAW."stripe".T (N INT)',
    "GRANT USAGE ON DATABASE RAW TO ROLE OKTA_FINANCE",
    'GRANT SELECT ON TABLE RAW."stripe".T TO ROLE OKTA_FINANCE',
    "GRANT ROLE ANALYST TO ROLE OKTA_FINANCE",
    "GRANT ALL ON SCHEMA ANALYTICS_PROD.MARTS TO ROLE ANALYST",
    "ALTER USER LOADER UNSET DEFAULT_ROLE",
)


@pytest.fixture
async def estate() -> Estate:
    """The account of `freehold init` after changes by hand."""
    estate = await build({**initial_platform(), **IN_USE})
    estate.sql("CREATE ROLE OKTA_FINANCE", "OKTA_PROVISIONER")
    for statement in BY_HAND:
        estate.sql(statement, "R")
    await estate.settle()
    return estate


async def test_adoption_and_take_over_send_nothing(estate: Estate, tmp_path: Path) -> None:
    conversion = convert(await read_manifests(estate, tmp_path))
    assert "{name: ANALYTICS_PROD.MARTS, privileges: [ALL]}" in conversion.text
    assert "OKTA_FINANCE:" in conversion.text
    written: list[str] = []
    estate.before_write = written.append
    specs = specs_of(all_manifests(conversion))
    await commit(estate, {key: with_settings(spec) for key, spec in specs.items()})
    await commit(estate, specs)
    estate.kube.advance(timedelta(days=2))
    await estate.settle()
    assert (written, estate.errors) == ([], {})


async def test_applied_manifests_move_with_an_empty_plan(estate: Estate, tmp_path: Path) -> None:
    manifests = await read_manifests(estate, tmp_path)
    await commit(estate, {key: with_settings(spec) for key, spec in specs_of(manifests).items()})
    await commit(estate, specs_of(manifests))
    conversion = write_platform(manifests, Facts(Origin.APPLIED), {})
    assert {left.reason for left in conversion.left} <= {None, "a role in the file has no field for this grant"}
    moved = specs_of(all_manifests(conversion))
    assert Review(await estate.whole_plan(moved, prune=True)).headline == "no changes"
    written: list[str] = []
    estate.before_write = written.append
    await commit(estate, moved)
    assert (written, estate.errors) == ([], {})
