"""Tests that the emulator parses every object type and privilege that a future grant can name."""

from __future__ import annotations

import pytest

from freehold.snowflake.sql.securables import SECURABLES, Scope, SecurableType
from freehold_devstack.snowflake.engine.dispatch import parse
from tests.reliability.properties.parsing import TYPES

FUTURE_GRANT_TYPES = [
    each for each in SECURABLES.values() if each.scope is not Scope.ACCOUNT and each.keyword != "DATABASE ROLE"
]


@pytest.mark.parametrize("object_type", FUTURE_GRANT_TYPES, ids=lambda each: each.keyword)
def test_emulator_parses_every_future_grant(object_type: SecurableType) -> None:
    for privilege in object_type.privileges or ("USAGE",):
        parse(f'GRANT {privilege} ON FUTURE {object_type.plural} IN DATABASE "D" TO ROLE "R"', TYPES)
    parse(f'GRANT CREATE {object_type.keyword} ON SCHEMA "D"."S" TO ROLE "R"', TYPES)
