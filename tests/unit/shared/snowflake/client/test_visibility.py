"""Grants that make all objects visible to a role."""

from __future__ import annotations

import pytest

from freehold.snowflake.client.client import FULL_VISIBILITY_PRIVILEGES, inherited_roles, privileges_on_account
from freehold.snowflake.model.observation import Row


def grant(privilege: str, granted_on: str, name: str) -> Row:
    return {"privilege": privilege, "granted_on": granted_on, "name": name}


@pytest.mark.parametrize("privilege", ["RESOLVE ALL", "MANAGE GRANTS"])
def test_resolve_all_or_manage_grants_on_account_gives_full_visibility(privilege: str) -> None:
    assert (
        privileges_on_account([grant("USAGE", "WAREHOUSE", "W"), grant(privilege, "ACCOUNT", "XY12345")])
        & FULL_VISIBILITY_PRIVILEGES
    )


@pytest.mark.parametrize(
    "other",
    [
        grant("MANAGE GRANTS", "DATABASE", "D"),
        grant("CREATE DATABASE", "ACCOUNT", "XY12345"),
        grant("MONITOR USAGE", "ACCOUNT", "XY12345"),
    ],
)
def test_other_grants_do_not_give_full_visibility(other: Row) -> None:
    assert not privileges_on_account([other]) & FULL_VISIBILITY_PRIVILEGES


def test_only_account_roles_are_inherited_and_names_are_unquoted() -> None:
    grants = [
        grant("USAGE", "ROLE", "PLAIN"),
        grant("USAGE", "ROLE", '"with "" quote"'),
        grant("OWNERSHIP", "ROLE", "OWNED"),
        grant("USAGE", "DATABASE_ROLE", "D.R"),
        grant("USAGE", "DATABASE", "D"),
    ]

    assert inherited_roles(grants) == {"PLAIN", 'with " quote'}
