"""Validation of the source of a SharedDatabase."""

from __future__ import annotations

import pytest

from freehold.snowflake.kinds.databases.shared_database import SHARED_DATABASE
from freehold.snowflake.planner import validation


@pytest.mark.parametrize("share", ["ORG.ACC.S", 'org.acc."s; --"', "AB12345.S"])
def test_share_name_with_account_is_accepted(share: str) -> None:
    assert not _errors(share)


@pytest.mark.parametrize("share", ["S", "A.B.C.S", '"o r g".ACC.S', 'ORG."a;c".S'])
def test_share_name_without_valid_account_is_rejected(share: str) -> None:
    assert _errors(share)[0].startswith("spec.fromShare: ")


@pytest.mark.parametrize("field", ["externalVolumeRef", "catalogRef"])
def test_listing_with_reference_is_rejected(field: str) -> None:
    spec = SHARED_DATABASE.spec.model_validate({"name": "D", "fromListing": "GZ1", field: {"name": "a"}})
    assert validation.validate_spec(SHARED_DATABASE, spec) == (
        f"spec.{field}: cannot be combined with fromListing; remove the field",
    )


def _errors(share: str) -> tuple[str, ...]:
    return validation.validate_spec(
        SHARED_DATABASE, SHARED_DATABASE.spec.model_validate({"name": "D", "fromShare": share})
    )
