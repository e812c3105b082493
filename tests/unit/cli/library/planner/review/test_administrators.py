"""The text of the access section leaves out only those who were administrators, and have a role through SYSADMIN."""

from __future__ import annotations

import pytest

from freehold.snowflake.access.graph import AccessGraph
from freehold.snowflake.access.listed_grant import ListedGrant, Principal
from freehold.snowflake.grants.grant import Grant
from freehold_cli.library.planning.access_lines import build_lines
from freehold_cli.library.planning.sections import access_items

ANALYST, SYSADMIN, TEAM = (Principal.role((name,)) for name in ("ANALYST", "SYSADMIN", "TEAM"))
BOSS, JOE = (Principal("USER", (name,)) for name in ("BOSS", "JOE"))
PRINCIPALS = frozenset({ANALYST, SYSADMIN, TEAM, BOSS, JOE})


def joins(member: Principal, role: Principal) -> ListedGrant:
    return ListedGrant(member, Grant("USAGE", "ROLE", role.parts))


def uses(role: Principal) -> ListedGrant:
    return ListedGrant(role, Grant("USAGE", "WAREHOUSE", ("W",)))


@pytest.mark.parametrize(
    ("added", "expected"),
    [
        ([uses(ANALYST)], "+ ANALYST uses warehouse W"),
        ([uses(ANALYST), joins(JOE, SYSADMIN)], "+ ANALYST (JOE) uses warehouse W"),
        ([uses(ANALYST), joins(BOSS, ANALYST)], "+ ANALYST (BOSS) uses warehouse W"),
        ([uses(ANALYST), joins(BOSS, TEAM)], "+ ANALYST (BOSS) uses warehouse W"),
        ([uses(SYSADMIN)], "+ SYSADMIN (BOSS) uses warehouse W"),
    ],
)
def test_administrators_are_omitted_but_no_new_member(added: list[ListedGrant], expected: str) -> None:
    grants = [joins(BOSS, SYSADMIN), joins(SYSADMIN, ANALYST), joins(TEAM, ANALYST)]
    before = AccessGraph(grants, PRINCIPALS)
    after = AccessGraph([*grants, *added], PRINCIPALS)
    changes = build_lines(before, after, PRINCIPALS, new=frozenset(), dropped=frozenset(), empty=())
    assert expected in [" ".join(item.split()) for item in access_items(changes)]
    assert any("BOSS" in change.users for change in changes)
