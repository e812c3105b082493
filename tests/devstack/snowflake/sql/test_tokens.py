"""Tests for the SQL tokenizer."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from freehold_devstack.snowflake.engine.dispatch import split_tokens
from freehold_devstack.snowflake.sql.errors import SqlError
from freehold_devstack.snowflake.sql.parser import Parser, format_identifier
from freehold_devstack.snowflake.sql.tokens import Token, TokenKind, tokenize

TEXT = st.text(alphabet=st.characters(exclude_categories=["Cs"]))

LEXEMES = st.one_of(
    st.from_regex(r"[A-Za-z_][A-Za-z0-9_$]{0,8}", fullmatch=True),
    st.from_regex(r"[0-9]{1,5}(\.[0-9]{1,3})?", fullmatch=True),
    TEXT.map(lambda text: "'" + text.replace("\\", "\\\\").replace("'", "''") + "'"),
    TEXT.map(lambda text: '"' + text.replace('"', '""') + '"'),
    st.sampled_from(["(", ")", ",", ".", "=", ";", "=>", "<>", "::", "||", "*", "$$ a'b $$"]),
)
SPACES = st.sampled_from([" ", "\n", "\t", " -- a 'comment\n", " // another\n", "/* several\nlines */"])


def single_token(sql: str) -> Token:
    """Return the only token of a string."""
    token, end = tokenize(sql)
    assert end.kind is TokenKind.END
    return token


@pytest.mark.slow
@given(TEXT)
def test_quoted_string_round_trips(text: str) -> None:
    token = single_token("'" + text.replace("\\", "\\\\").replace("'", "''") + "'")
    assert (token.kind, token.value) == (TokenKind.STRING, text)


@given(TEXT.filter(bool))
def test_printed_identifier_round_trips(name: str) -> None:
    parser = Parser(tokenize(format_identifier(name)))
    if len(name) > 255 or "\0" in name:
        with pytest.raises(SqlError):
            parser.identifier()
    elif format_identifier(name).startswith('"'):
        assert parser.identifier() == name


@pytest.mark.slow
@given(st.lists(st.tuples(LEXEMES, SPACES)))
def test_tokens_record_their_position(parts: list[tuple[str, str]]) -> None:
    sql = "".join(lexeme + space for lexeme, space in parts)
    tokens = tokenize(sql)
    lines = sql.split("\n")
    assert [token.text for token in tokens[:-1]] == [lexeme for lexeme, _ in parts]
    for token in tokens[:-1]:
        assert sql.startswith(token.text, token.start)
        assert lines[token.line - 1].startswith(token.text.split("\n")[0], token.position)


@pytest.mark.parametrize(
    ("sql", "value"),
    [
        (r"'it''s'", "it's"),
        (r"'it\'s'", "it's"),
        (r"'a\\b'", "a\\b"),
        (r"'a\nb\tc'", "a\nb\tc"),
        (r"'\x41\u00e9\101'", "A\u00e9A"),
        (r"'a\_b\%'", "a_b%"),
        ("'two\nlines'", "two\nlines"),
        ("$$it's \\n$$", "it's \\n"),
        ("'-- no comment'", "-- no comment"),
    ],
)
def test_escapes_follow_snowflake_documentation(sql: str, value: str) -> None:
    assert single_token(sql).value == value


@pytest.mark.parametrize("sql", ["'open", '"open', "$$open", "/* open", r"'open\'"])
def test_unterminated_token_is_parse_error_at_eof(sql: str) -> None:
    with pytest.raises(SqlError) as caught:
        tokenize(sql)
    assert (caught.value.number, "near '<EOF>'" in caught.value.message) == (1003, True)


def test_invalid_character_is_syntax_error_at_its_position() -> None:
    with pytest.raises(SqlError) as caught:
        tokenize("SELECT\n  §")
    assert (caught.value.line, caught.value.position) == (2, 2)


@pytest.mark.parametrize(
    ("sql", "count"),
    [("", 0), (" ; -- nothing\n;", 0), ("SELECT 1", 1), ("SELECT 1;", 1), ("SELECT ';'; SELECT 2", 2)],
)
def test_semicolons_separate_statements_outside_of_strings(sql: str, count: int) -> None:
    assert len(split_tokens(sql)) == count


@pytest.mark.parametrize("name", ["select", "TABLE", "database"])
def test_reserved_words_are_identifiers_only_when_quoted(name: str) -> None:
    with pytest.raises(SqlError):
        Parser(tokenize(name)).identifier()
    assert Parser(tokenize(f'"{name}"')).identifier() == name


def test_identifier_limit_is_255_characters_not_bytes() -> None:
    assert Parser(tokenize('"' + "é" * 255 + '"')).identifier() == "é" * 255
    with pytest.raises(SqlError) as caught:
        Parser(tokenize('"' + "é" * 256 + '"')).identifier()
    assert caught.value.number == 999999


def test_quoted_names_are_uppercased_with_fold_quoted() -> None:
    assert Parser(tokenize('"My Db"'), fold_quoted=True).identifier() == "MY DB"
