"""SHOW cache scopes: their queries, pagination, and the choice between a full read and single lookups."""

from __future__ import annotations

import pytest

from freehold.base.sql import keywords
from freehold.snowflake.client.show_cache import PAGE_SIZE, ShowScope, enclosing_scope, should_cache
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.sql import bindings

GRANT = KINDS["GrantPrivilegesToAccountRole"]
USAGE = GRANT.target_for(
    bindings.grant("USAGE", bindings.object_part("DATABASE", "D"), bindings.object_part("ROLE", "R"))
)


@pytest.mark.parametrize(
    ("kind", "parts", "first", "next_"),
    [
        ("Warehouse", ("W",), "SHOW WAREHOUSES", "SHOW WAREHOUSES"),
        ("AccountRole", ("R",), "SHOW ROLES LIMIT 2000", "SHOW ROLES LIMIT 2000 FROM 'it''s'"),
        ("Database", ("D",), "SHOW DATABASES LIMIT 2000", "SHOW DATABASES LIMIT 2000 FROM 'it''s'"),
        (
            "Schema",
            ("D", "S"),
            'SHOW SCHEMAS IN DATABASE "D" LIMIT 2000',
            "SHOW SCHEMAS IN DATABASE \"D\" LIMIT 2000 FROM 'it''s'",
        ),
        (
            "Table",
            ("D", 'a"b', "T"),
            'SHOW TABLES IN SCHEMA "D"."a""b" LIMIT 2000',
            'SHOW TABLES IN SCHEMA "D"."a""b" LIMIT 2000 FROM \'it\'\'s\'',
        ),
    ],
)
def test_object_scope_is_its_container(kind: str, parts: tuple[str, ...], first: str, next_: str) -> None:
    scope = enclosing_scope(KINDS[kind], KINDS[kind].target(parts))
    assert (scope.page_query(None).text, scope.page_query("it's").text) == (first, next_)


def test_binding_scope_is_its_unpaginated_list_query() -> None:
    scope = enclosing_scope(GRANT, USAGE)
    assert {scope.page_query(None).text, scope.page_query("X").text} == {'SHOW GRANTS ON DATABASE "D"'}
    assert scope.name_column == "grantee_name"


@pytest.mark.parametrize(
    ("requesters", "rows", "cached"),
    [
        pytest.param(1, None, False, id="the first may be the only one"),
        pytest.param(2, None, True, id="with the second it is found out how large the scope is"),
        pytest.param(1, 1, False, id="one asker never reads more than its own row"),
        pytest.param(2, 10, True, id="a small scope is read for two"),
        pytest.param(2, 1_000, False, id="a large one isn't"),
        pytest.param(3, 1_000, True, id="but for three"),
        pytest.param(25, 10_000, False, id="a few in a huge scope are asked for one by one"),
        pytest.param(26, 10_000, True, id="many in it aren't"),
        pytest.param(100, PAGE_SIZE * 25, False, id="the largest that is read to its end"),
        pytest.param(127, PAGE_SIZE * 25, True, id="is worth it for as many askers as are remembered"),
    ],
)
def test_whole_scope_is_read_when_cheaper(requesters: int, rows: int | None, cached: bool) -> None:
    assert should_cache(ShowScope(keywords("SHOW TABLES")), requesters, rows) is cached


def test_grants_are_always_read_as_whole_scope() -> None:
    assert should_cache(enclosing_scope(GRANT, USAGE), 1, 10_000)
