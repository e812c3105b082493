"""The query tag identifies the installation and the resource within Snowflake's length limit."""

from __future__ import annotations

import json

from freehold.snowflake.sql.query_tag import QueryTag, session_tag


def test_tag_identifies_installation_and_resource() -> None:
    tag = QueryTag("Database", "team", "sales", "0b5e").render("prod")

    assert json.loads(tag) == {
        "freehold": "prod", "kind": "Database", "namespace": "team", "name": "sales", "uid": "0b5e",
    }  # fmt: skip


def test_provider_tag_is_included_in_every_tag() -> None:
    tags = QueryTag("Database", "team", "sales", "0b5e").render("prod", "Köln"), session_tag("prod", "Köln")

    assert [json.loads(each)["text"] for each in tags] == ["Köln"] * 2


def test_longest_names_and_provider_tag_fit_length_limit() -> None:
    tag = QueryTag("K" * 63, "n" * 63, "x" * 253, "u" * 36).render("i" * 253, "é" * 1000)
    assert len(tag) <= 2000
