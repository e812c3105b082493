"""Parsing of SQL bodies with sqlglot, and extraction of the tables, columns and functions they use."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import TypeVar

from sqlglot import exp
from sqlglot.dialects.dialect import Dialect
from sqlglot.errors import ParseError, SqlglotError
from sqlglot.optimizer.scope import traverse_scope

from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.errors import SqlError
from freehold_devstack.snowflake.sql.parser import Name, phrases
from freehold_devstack.snowflake.sql.tokens import Token, TokenKind, tokenize

DIALECT = "snowflake"

_MAX_TOKENS = 10_000
"""sqlglot needs minutes to parse a single chain of more tokens than this."""


@dataclass(frozen=True, slots=True)
class BodyOrigin:
    """Position of a body in its statement, for error messages. Lines are 1-based and positions 0-based."""

    line: int = 1
    position: int = 0

    def syntax_error(self, token: str, line: int, position: int) -> SqlError:
        """Return a syntax error for a position in the body."""
        return errors.syntax(token, *self.to_statement_position(line, position))

    def invalid_identifier_error(self, name: str, line: int, position: int) -> SqlError:
        """Return an invalid identifier error for a position in the body. Line 0 means no position."""
        return errors.invalid_identifier(name, *(self.to_statement_position(line, position) if line else ()))

    def to_statement_position(self, line: int, position: int) -> tuple[int, int]:
        """Convert a position in the body to a position in the statement."""
        return self.line + line - 1, position + (self.position if line == 1 else 0)


DEFAULT_ORIGIN = BodyOrigin()
"""Origin of a text that is not part of a statement."""


def parse(text: str, origin: BodyOrigin, *, is_query: bool, fold_quoted: bool) -> exp.Expr:
    """Parse the text into a single tree, with identifiers case-folded as in Snowflake."""
    tokens = tokenize(text)
    if len(tokens) > _MAX_TOKENS:
        raise errors.unnumbered(f"A query or expression has more than {_MAX_TOKENS} tokens.")
    if is_query and tokens[0].keyword not in _QUERY_START_KEYWORDS:
        raise unexpected_start_error(text, origin)
    _check_tokens(tokens, origin)
    dialect = Dialect.get_or_raise(DIALECT)
    try:
        # Parse expressions as conditions. Otherwise sqlglot could read them as statements or unknown commands.
        trees = dialect.parse(text) if is_query else dialect.parse_into(exp.Condition, text)
    except ParseError as error:
        detail = error.errors[0]
        raise origin.syntax_error(
            detail["highlight"], detail["line"], detail["col"] - len(detail["highlight"])
        ) from None
    except SqlglotError:
        raise unexpected_start_error(text, origin) from None
    if len(trees) != 1 or trees[0] is None or any(map(_is_incomplete, trees[0].walk())):
        raise unexpected_start_error(text, origin)
    for identifier in trees[0].find_all(exp.Identifier):
        if not identifier.quoted and identifier.name.upper() in _RESERVED_WORDS:
            raise origin.syntax_error(identifier.name, *identifier_position(identifier))
        if not identifier.quoted or fold_quoted:
            identifier.set("this", identifier.name.upper())
        identifier.set("quoted", True)
    return trees[0]


_QUERY_START_KEYWORDS = ("SELECT", "WITH", "(")


def _is_incomplete(node: exp.Expr) -> bool:
    """Return True for incomplete syntax that sqlglot accepts."""
    match node:
        case exp.Dot():
            # Consecutive dots produce an empty name part.
            return isinstance(node.this, str)
        case exp.Select():
            return not node.expressions
        case exp.In():
            return not any(node.args.get(operand) for operand in ("expressions", "query", "unnest", "field"))
        case exp.Distinct():
            return isinstance(node.parent, exp.Func) and not node.expressions
        case exp.Fetch():
            return node.args.get("count") is None
        case exp.Rollup() | exp.Cube() | exp.GroupingSets():
            return not node.expressions
    return False


def identifier_position(identifier: exp.Expr) -> tuple[int, int]:
    """Return the line and position of an identifier, or (0, -1) if it is not in the source text."""
    line, column, start, end = map(identifier.meta_get, ("line", "col", "start", "end"))
    return (line, column - (end - start + 1)) if line else (0, -1)


_RESERVED_WORDS = frozenset(
    phrases("""
        ALL, AND, AS, BETWEEN, BY, CASE, CROSS, DISTINCT, ELSE, FROM, FULL, GROUP, HAVING, IN, INNER, INTERSECT, IS,
        JOIN, LIKE, MINUS, NATURAL, NOT, NULL, ON, OR, ORDER, QUALIFY, SELECT, THEN, UNION, USING, VALUES, WHEN, WHERE,
        WITH
    """)
)
"""Keywords that sqlglot accepts as identifiers when they are misplaced."""


_NEEDS_OPERAND = frozenset({",", *phrases("AS, BY, EXCLUDE, FETCH, FROM, IN, IS, ON, SAMPLE, TABLESAMPLE, USING")})
_TERMINATORS = frozenset({",", ")", "]", "}", *phrases("FROM, GROUP, HAVING, ORDER, QUALIFY, UNION, WHERE")})


def _check_tokens(tokens: Sequence[Token], origin: BodyOrigin) -> None:
    """Reject errors that sqlglot ignores: missing operands and a second statement."""
    for previous, token in zip((None, *tokens), tokens, strict=False):
        lacks_left_operand = token.keyword in {",", "FROM"} and (previous is None or previous.keyword == "(")
        is_terminator = token.keyword in _TERMINATORS or token.kind is TokenKind.END
        if (
            lacks_left_operand
            or token.keyword == ";"
            or (is_terminator and previous is not None and previous.keyword in _NEEDS_OPERAND)
        ):
            raise origin.syntax_error(token.text, token.line, token.position)


def unexpected_start_error(text: str, origin: BodyOrigin) -> SqlError:
    first = tokenize(text)[0]
    return origin.syntax_error(first.text, first.line, first.position)


def referenced_tables(tree: exp.Query) -> tuple[Name, ...]:
    """Return the tables and views that a query reads, excluding common table expressions."""
    sources = [source for scope in traverse_scope(tree) for source in scope.sources.values()]
    tables = [source for source in sources if isinstance(source, exp.Table)]
    for table in tables:
        if isinstance(table.this, exp.Var):
            raise errors.unsupported("SELECT FROM a stage")
    return distinct(name_parts(table) for table in tables if isinstance(table.this, exp.Identifier))


def name_parts(node: exp.Column | exp.Table) -> Name:
    return tuple(part.name for part in node.parts)


def referenced_functions(tree: exp.Expr) -> tuple[Name, ...]:
    """Return the called functions that are not known built-ins."""
    return distinct(map(_function_name, tree.find_all(exp.Anonymous)))


def _function_name(call: exp.Anonymous) -> Name:
    name = call.this.name if isinstance(call.this, exp.Identifier) else str(call.this).upper()
    qualifier = call.parent.this if isinstance(call.parent, exp.Dot) and call.parent.expression is call else None
    return (*(part.name for part in qualifier.find_all(exp.Identifier)), name) if qualifier is not None else (name,)


_Item = TypeVar("_Item")


def distinct(items: Iterable[_Item]) -> tuple[_Item, ...]:
    return tuple(dict.fromkeys(items))
