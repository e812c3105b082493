"""Splitting, parsing and executing SQL text."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import lru_cache, partial
from itertools import pairwise

from freehold_devstack.snowflake.catalog.model import Context, Statement, TypeRegistry
from freehold_devstack.snowflake.catalog.tags import parse_account_tags
from freehold_devstack.snowflake.engine.history_select import parse_select_history
from freehold_devstack.snowflake.engine.usage_query import parse_select_usage
from freehold_devstack.snowflake.objects.loading.copy import parse_copy
from freehold_devstack.snowflake.objects.loading.stage import parse_list
from freehold_devstack.snowflake.objects.relations.dml import parse_insert, parse_merge, parse_update
from freehold_devstack.snowflake.objects.relations.select_all import CountRows, SelectAll, parse_relation
from freehold_devstack.snowflake.objects.tables.indexes import parse_create_index, parse_drop_index
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Parser, phrases
from freehold_devstack.snowflake.sql.results import ResultSet
from freehold_devstack.snowflake.sql.scripting import BlockTracker
from freehold_devstack.snowflake.sql.tokens import Token, TokenKind, tokenize
from freehold_devstack.snowflake.sql.variables import substitute
from freehold_devstack.snowflake.statements.account_rename import parse_account_rename
from freehold_devstack.snowflake.statements.alter import parse_alter, parse_comment
from freehold_devstack.snowflake.statements.create import parse_create
from freehold_devstack.snowflake.statements.drop import parse_describe, parse_drop, parse_undrop
from freehold_devstack.snowflake.statements.grants import (
    parse_grant,
    parse_revoke,
    parse_show_future_grants,
    parse_show_grants,
    parse_show_inherited_grants,
)
from freehold_devstack.snowflake.statements.select import parse_select
from freehold_devstack.snowflake.statements.session import parse_parameters, parse_transaction_control, parse_use
from freehold_devstack.snowflake.statements.show import parse_show, parse_show_parameters
from freehold_devstack.snowflake.statements.table_functions import is_from_function
from freehold_devstack.snowflake.statements.variables import parse_set, parse_unset_variables

_UNSUPPORTED_VERBS = frozenset(phrases("CALL, DECLARE, DELETE, EXECUTE, EXPLAIN, GET, PUT, REMOVE, RM, TRUNCATE, WITH"))
"""Verbs of Snowflake statements that the emulator does not implement."""


def split_tokens(sql: str) -> list[list[Token]]:
    """Return the tokens of each non-empty statement in a request. Each list ends with END."""
    statements: list[list[Token]] = [[]]
    blocks = BlockTracker()
    tokens = tokenize(sql)
    for token, following in pairwise([*tokens, tokens[-1]]):
        if token.kind is TokenKind.END or (token.text == ";" and not blocks.inside):
            end = Token(TokenKind.END, "<EOF>", "", token.line, token.position, token.start)
            statements[-1].append(end)
            statements.append([])
            blocks = BlockTracker()
        else:
            statements[-1].append(token)
            blocks.feed(token, following)
    return [tokens for tokens in statements if len(tokens) > 1]


# Clients repeat the same short queries. The parser does not change its tokens.
_cached_split_tokens = lru_cache(maxsize=1024)(split_tokens)
_MAX_CACHED_LENGTH = 300


@dataclass(frozen=True)
class StatementText:
    """The text of one statement and its location in the request."""

    text: str
    line: int
    position: int


MAX_REQUEST_LENGTH = 1024**2
"""Maximum request length in characters.

Snowflake only recommends this limit: https://docs.snowflake.com/en/user-guide/query-size-limits
"""


def split_request(sql: str, count: int) -> list[StatementText]:
    """Split a request into its statements. An empty request is not an error here.

    Args:
        count: The required number of statements (MULTI_STATEMENT_COUNT), or 0 for any number.

    Raises:
        SqlError: 000008 for a different number of statements, 999999 if the text is too long.
    """
    if len(sql) > MAX_REQUEST_LENGTH:
        raise errors.too_long(MAX_REQUEST_LENGTH)
    if count == 1 and ";" not in sql:
        return [StatementText(sql, 1, 0)]
    statements = split_tokens(sql)
    texts = [
        StatementText(sql[first.start : end.start].rstrip(), first.line, first.position)
        for first, *_, end in statements
    ]
    if count and texts and len(texts) != count:
        raise errors.statement_count(len(texts), count)
    return texts


def parse(
    sql: str, types: TypeRegistry, *, fold_quoted: bool = False, variables: Mapping[str, str] | None = None
) -> Statement:
    """Parse a request that must hold exactly one statement.

    Raises:
        SqlError: 000900 for no statement, 000008 for several, 001003 for a syntax error, 000002 for unsupported syntax.
    """
    statements = _cached_split_tokens(sql) if len(sql) <= _MAX_CACHED_LENGTH else split_tokens(sql)
    if not statements:
        raise errors.empty_statement()
    if len(statements) > 1:
        raise errors.statement_count(len(statements), 1)
    parser = Parser(substitute(statements[0], variables or {}), source=sql, fold_quoted=fold_quoted)
    statement = _parse_statement(parser, types)
    parser.expect_end()
    return statement


def _dispatch_alter(parser: Parser, types: TypeRegistry) -> Statement:
    if parser.at("ACCOUNT") and parser.has_ahead("RENAME", "TO"):
        parser.advance()
        return parse_account_rename(parser)
    for target in ("SESSION", "ACCOUNT"):
        if not parser.at("SESSION", "POLICY") and parser.accept(target):
            tags = target == "ACCOUNT" and (parser.has_ahead("SET", "TAG") or parser.has_ahead("UNSET", "TAG"))
            return parse_account_tags(parser) if tags else parse_parameters(parser, target)
    return parse_alter(parser, types)


def _dispatch_show(parser: Parser, types: TypeRegistry) -> Statement:
    if parser.accept("GRANTS"):
        return parse_show_grants(parser, types)
    if parser.accept("INHERITED", "GRANTS", "IN"):
        return parse_show_inherited_grants(parser, types)
    if parser.accept("FUTURE", "GRANTS"):
        return parse_show_future_grants(parser, types)
    if parser.accept("PARAMETERS"):
        return parse_show_parameters(parser, types)
    return parse_show(parser, types)


def _dispatch_select(parser: Parser, _types: TypeRegistry) -> Statement:
    if history := parse_select_usage(parser) or parse_select_history(parser):
        return history
    if not (parser.has_ahead("(") or is_from_function(parser)) and parser.accept("*", "FROM"):
        return SelectAll(parse_relation(parser))
    if parser.accept("COUNT", "(", "*", ")", "FROM"):
        return CountRows(parse_relation(parser))
    return parse_select(parser)


_PARSERS: Mapping[str, Callable[[Parser, TypeRegistry], Statement]] = {
    "ALTER": _dispatch_alter,
    "COMMENT": parse_comment,
    "COPY": parse_copy,
    "CREATE": lambda parser, types: parse_create_index(parser) or parse_create(parser, types),
    "DESC": parse_describe,
    "DESCRIBE": parse_describe,
    "DROP": lambda parser, types: parse_drop_index(parser) or parse_drop(parser, types),
    "GRANT": parse_grant,
    "INSERT": parse_insert,
    "LIST": parse_list,
    "LS": parse_list,
    "MERGE": parse_merge,
    "REVOKE": parse_revoke,
    "SELECT": _dispatch_select,
    "SET": parse_set,
    "SHOW": _dispatch_show,
    "UNDROP": parse_undrop,
    "UNSET": parse_unset_variables,
    "UPDATE": parse_update,
    "USE": parse_use,
    **{verb: partial(parse_transaction_control, verb) for verb in ("BEGIN", "COMMIT", "ROLLBACK")},
}


def _parse_statement(parser: Parser, types: TypeRegistry) -> Statement:
    verb = parser.token.value if parser.token.kind is TokenKind.WORD else ""
    if verb in _UNSUPPORTED_VERBS:
        raise errors.unsupported(verb)
    if verb not in _PARSERS:
        raise parser.unexpected()
    parser.advance()
    return _PARSERS[verb](parser, types)


def parse_in_session(context: Context, sql: str) -> Statement:
    """Like `parse`, using the session's parameters and variables."""
    fold_quoted = bool(context.session_parameter("QUOTED_IDENTIFIERS_IGNORE_CASE").value)
    return parse(sql, context.types, fold_quoted=fold_quoted, variables=context.session.variables)


def execute(sql: str, context: Context) -> ResultSet:
    """Parse and run one statement. The caller holds a catalog transaction.

    Raises:
        SqlError: The statement failed.
    """
    return parse_in_session(context, sql).execute(context)
