"""Tests for the missing-privilege hints in errors, including object types that the emulator has no statements for."""

import pytest

from freehold_devstack.snowflake.hints import PrivilegeHints

OF_DATABASES = "USAGE or any other privilege granted on DATABASE N"
OF_TABLES = "at least one privilege granted on TABLE N"
OF_POLICIES = "at least one privilege granted on POLICY N"
OF_STAGES = "at least one privilege granted on STAGE N"


@pytest.mark.parametrize(
    ("kind", "needs"),
    [
        ("DATABASE", OF_DATABASES),
        ("APPLICATION", OF_DATABASES),
        ("APPLICATION PACKAGE", OF_DATABASES),
        ("SCHEMA", "USAGE or any other privilege granted on SCHEMA N"),
        ("OBJECT", OF_TABLES),
        ("TABLE", OF_TABLES),
        ("VIEW", OF_TABLES),
        ("DYNAMIC TABLE", OF_TABLES),
        ("MATERIALIZED VIEW", OF_TABLES),
        ("EXTERNAL TABLE", OF_TABLES),
        ("EVENT TABLE", OF_TABLES),
        ("ICEBERG TABLE", OF_TABLES),
        ("MASKING POLICY", OF_POLICIES),
        ("ROW ACCESS POLICY", OF_POLICIES),
        ("NETWORK POLICY", OF_POLICIES),
        ("STAGE", OF_STAGES),
        ("IMAGE REPOSITORY", OF_STAGES),
        ("ARTIFACT REPOSITORY", OF_STAGES),
        ("GIT REPOSITORY", OF_STAGES),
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
