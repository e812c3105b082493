"""The probes of the objects that Snowflake adds to an account."""

from __future__ import annotations

from typing import Any

import pytest

from freehold_cli.commands.verify.account import GuardedAccount
from freehold_cli.commands.verify.import_probes import IMPORT_PROBES
from freehold_cli.commands.verify.safety import Limits
from freehold_cli.commands.verify.view_probes import run_view_probes
from tests.harness.fakes.grants.granted_account import account_reader
from tests.harness.fakes.grants.used_account import used_account

pytestmark = pytest.mark.slow


async def test_used_account_confirms_each_assumption() -> None:
    estate = used_account(
        "CREATE STORAGE INTEGRATION S3 TYPE = EXTERNAL_STAGE STORAGE_PROVIDER = 'GCS' ENABLED = TRUE "
        "STORAGE_ALLOWED_LOCATIONS = ('gcs://bucket/')",
        ci_job=False,
    )
    async with account_reader(estate) as reader:
        results = await run_view_probes(GuardedAccount(reader, Limits("RUN")), IMPORT_PROBES)
    assert [result.answer for result in results] == ["yes"] * 4


def test_another_answer_contradicts_each_assumption() -> None:
    listings: tuple[list[Any], ...] = (
        [({"name": "PDB_KIM", "kind": "PERSONAL DATABASE"},)],
        [({"name": "SHOP", "kind": "STANDARD", "owner": ""},), ()],
        [({"category": "SECURITY", "type": "SAML2 - OKTA"},)],
        [({"privilege": "MANAGE ARTIFACTS", "granted_on": "ACCOUNT", "name": "A", "granted_by": "ACCOUNTADMIN"},)],
    )
    assert [probe.read(rows) for probe, rows in zip(IMPORT_PROBES, listings, strict=True)] == ["no"] * 4
