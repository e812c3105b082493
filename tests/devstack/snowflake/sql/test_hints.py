"""Tests for the missing-privilege hints in errors, including object types that the emulator has no statements for."""

import pytest

from freehold_devstack.snowflake.sql.hints import PrivilegeHints

DATABASE_HINT = "USAGE or any other privilege granted on DATABASE N"
TABLE_HINT = "at least one privilege granted on TABLE N"
POLICY_HINT = "at least one privilege granted on POLICY N"
STAGE_HINT = "at least one privilege granted on STAGE N"


@pytest.mark.parametrize(
    ("kind", "needs"),
    [
        ("DATABASE", DATABASE_HINT),
        ("APPLICATION", DATABASE_HINT),
        ("APPLICATION PACKAGE", DATABASE_HINT),
        ("SCHEMA", "USAGE or any other privilege granted on SCHEMA N"),
        ("OBJECT", TABLE_HINT),
        ("TABLE", TABLE_HINT),
        ("VIEW", TABLE_HINT),
        ("DYNAMIC TABLE", TABLE_HINT),
        ("MATERIALIZED VIEW", TABLE_HINT),
        ("EXTERNAL TABLE", TABLE_HINT),
        ("EVENT TABLE", TABLE_HINT),
        ("ICEBERG TABLE", TABLE_HINT),
        ("MASKING POLICY", POLICY_HINT),
        ("ROW ACCESS POLICY", POLICY_HINT),
        ("NETWORK POLICY", POLICY_HINT),
        ("STAGE", STAGE_HINT),
        ("IMAGE REPOSITORY", STAGE_HINT),
        ("ARTIFACT REPOSITORY", STAGE_HINT),
        ("GIT REPOSITORY", STAGE_HINT),
        ("ROLE", "at least one privilege granted on ROLE N"),
        ("DATABASE ROLE", "at least one privilege granted on ROLE N"),
        ("EXTERNAL VOLUME", "at least one privilege granted on VOLUME N"),
        ("RESOURCE MONITOR", "at least one privilege granted on RESOURCE MONITOR N"),
        ("USER", "USAGE granted on ACCOUNT FH1"),
        ("NETWORK RULE", "MONITOR granted on ACCOUNT FH1"),
        ("COLUMN", None),
    ],
)
def test_hint_names_privilege_required_to_see_object(kind: str, needs: str | None) -> None:
    assert PrivilegeHints("R", "FH1").for_visibility(kind, "N") == (
        f" Your primary role R must have {needs}." if needs else ""
    )


def test_hint_reports_view_as_table() -> None:
    assert (
        PrivilegeHints("R", "FH1")
        .for_privilege("SELECT", "VIEW", "D.S.V")
        .endswith("must have SELECT granted on TABLE D.S.V.")
    )


def test_older_servers_give_no_hint() -> None:
    assert (
        PrivilegeHints(None, "FH1").for_privilege("USAGE", "DATABASE", "D")
        == PrivilegeHints(None, "FH1").for_visibility("USER", "U")
        == ""
    )
