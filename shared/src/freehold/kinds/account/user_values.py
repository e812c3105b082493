"""Codecs and models specific to users: login name, session defaults, public keys and workload identity."""

from __future__ import annotations

from typing import Any

from freehold import sql
from freehold.identifiers import InvalidName, printed_forms, qualified, split, unquote
from freehold.kinds.values import Codec
from freehold.sql import Sql


class LoginNameCodec(Codec):
    """Codec for a login name, which Snowflake stores in uppercase."""

    def canonical(self, value: Any) -> str:
        return str(value).upper()


class SecondaryRolesCodec(Codec):
    """Codec for default secondary roles, ALL or NONE. An empty column means ALL, which is the default."""

    def render(self, value: Any) -> Sql:
        return sql.keywords("('ALL')" if value == "ALL" else "()")

    def read(self, raw: object) -> str:
        return "NONE" if raw and "ALL" not in str(raw).upper() else "ALL"


class DefaultNamespaceCodec(Codec):
    """Codec for DATABASE or DATABASE.SCHEMA in SQL syntax. Snowflake prints a lone database name in uppercase."""

    def canonical(self, value: Any) -> str:
        return qualified(split(str(value)))

    def render(self, value: Any) -> Sql:
        return sql.identifier(*split(str(value)))

    def read(self, raw: object) -> Any:
        return str(raw) if raw else None

    def matches(self, desired: str, observed: Any) -> bool:
        parts = split(desired)
        if observed is None or len(parts) > 1:
            return observed in printed_forms(*parts)
        return unquote(observed).upper() == parts[0].upper()


def check_namespace(text: str) -> None:
    if len(split(text)) > 2:  # at most DATABASE.SCHEMA
        raise InvalidName(f"a default namespace is DATABASE or DATABASE.SCHEMA: {text!r}")
