"""Conditions for disabling the logins that a restored cluster inherits from its source."""

from __future__ import annotations

import pytest

from freehold.postgres.api.cluster import CredentialSweep
from freehold.postgres.sql.statements import completed_sweep, is_sweep_due


@pytest.mark.parametrize(
    ("marker", "expected"),
    [
        (None, False),
        (CredentialSweep(), True),
        (CredentialSweep(completed=False, cluster_uid="c-1"), True),
        (completed_sweep("c-1"), False),
        (completed_sweep("c-0"), True),
    ],
    ids=["never-restored", "restored", "interrupted", "swept", "recreated"],
)
def test_inherited_logins_are_disabled_once_and_only_after_restore(
    marker: CredentialSweep | None, *, expected: bool
) -> None:
    assert is_sweep_due(marker, "c-1") is expected
