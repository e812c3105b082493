"""The emulator's used account, for the commands that read a whole account. Run them with `run_cli`.

`freehold_devstack.snowflake.engine.used_account` has its contents.
"""

from __future__ import annotations

from typing import Any

from freehold_devstack.snowflake.engine.seed import Edition, SeedAccount
from tests.harness.fakes.emulated_account import OUR_ROLE
from tests.harness.fakes.estate import Estate
from tests.harness.fakes.grants.granted_account import granted_account

EDITIONS: tuple[Edition, ...] = ("STANDARD", "ENTERPRISE")

_WAREHOUSE = "COMPUTE_WH"
_LOGIN = (
    f"CREATE ROLE {OUR_ROLE}",
    f"GRANT ROLE ACCOUNTADMIN TO ROLE {OUR_ROLE}",
    f"CREATE USER U TYPE = SERVICE DEFAULT_ROLE = {OUR_ROLE} DEFAULT_WAREHOUSE = {_WAREHOUSE}",
    f"GRANT ROLE {OUR_ROLE} TO USER U",
)


def used_account(*statements: str, edition: Edition = "ENTERPRISE", ci_job: bool = True, **seed: Any) -> Estate:
    """Return the used account after further statements. The login is U with the role R, which inherits ACCOUNTADMIN.

    Args:
        ci_job: Whether Freehold's statements drive the CI job. Otherwise its databases CI_PR_1 and CI_PR_2 stay.
        seed: Further fields of `SeedAccount`.
    """
    estate = Estate([*_LOGIN, *statements], SeedAccount(used=True, edition=edition, ci_job=ci_job, **seed))
    estate.warehouse = _WAREHOUSE
    return estate


def granted_used_account(*statements: str, **seed: Any) -> Estate:
    """Return `granted_account` on top of the used account. The CI job is stopped, so that two reads are equal."""
    return granted_account(*statements, used=True, **seed)
