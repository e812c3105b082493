"""Splitting and validation of multi-statement SQL scripts."""

from __future__ import annotations

import pytest

from freehold.snowflake.sql import script
from freehold.snowflake.sql.lexer import InvalidBody

BLOCK = "BEGIN LET x := 1; IF (x = 1) THEN INSERT INTO t VALUES (1); END IF; END"
CASES = "BEGIN CASE (x) WHEN 1 THEN SELECT 1; ELSE SELECT 2; END CASE; SELECT CASE WHEN a THEN 1 END; END"
NESTED = "DECLARE x INT; y INT; BEGIN FOR r IN c DO BEGIN SELECT 1; END; END FOR; WHILE (a) DO b := 1; END WHILE; END"


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("SELECT 1", ["SELECT 1"]),
        ("SELECT 1; SELECT 2;", ["SELECT 1", "SELECT 2"]),
        (";;SELECT 1;;\n;SELECT 2\n", ["SELECT 1", "SELECT 2"]),
        ("SELECT ';'; SELECT 'it''s; \\'; x'", ["SELECT ';'", "SELECT 'it''s; \\'; x'"]),
        ('SELECT "a;""b"; SELECT 2', ['SELECT "a;""b"', "SELECT 2"]),
        ("SELECT $$ a; 'b $$; SELECT 2", ["SELECT $$ a; 'b $$", "SELECT 2"]),
        ("-- one; two\nSELECT 1; // a; b\nSELECT /* ; */ 2", ["SELECT 1", "SELECT /* ; */ 2"]),
        (f"{BLOCK}; SELECT 2", [BLOCK, "SELECT 2"]),
        (f"{CASES}; SELECT 2", [CASES, "SELECT 2"]),
        (f"{NESTED}; SELECT 2", [NESTED, "SELECT 2"]),
        (f"CREATE TASK t AS {BLOCK}; SELECT 2", [f"CREATE TASK t AS {BLOCK}", "SELECT 2"]),
        ("BEGIN; SELECT 1; COMMIT", ["BEGIN", "SELECT 1", "COMMIT"]),
        ("BEGIN TRANSACTION; SELECT 1", ["BEGIN TRANSACTION", "SELECT 1"]),
        ("SELECT end, begin FROM t; SELECT 2", ["SELECT end, begin FROM t", "SELECT 2"]),
        ("SELECT CASE WHEN a THEN 1 END; SELECT 2", ["SELECT CASE WHEN a THEN 1 END", "SELECT 2"]),
    ],
)
def test_script_is_split_at_statement_boundaries(text: str, expected: list[str]) -> None:
    assert [each.text for each in script.split_statements(text)] == expected


@pytest.mark.parametrize(
    "text", ["SELECT 'a; SELECT 2", "BEGIN SELECT 1;", "DECLARE x INT;", "SELECT (1; SELECT 2", "-- x"]
)
def test_unterminated_or_empty_script_is_rejected(text: str) -> None:
    with pytest.raises(InvalidBody):
        script.split_statements(text)
    assert list(script.script_errors(text, allow_destructive=True))


def test_hash_ignores_case_whitespace_and_comments() -> None:
    one, other = script.split_statements("select  1 -- x\n; SELECT 1")
    (different,) = script.split_statements("SELECT 2")
    assert one.hash == other.hash != different.hash


@pytest.mark.parametrize(
    ("text", "keywords"),
    [
        ("DROP TABLE t", "DROP"),
        ("ALTER TABLE t DROP COLUMN c", "DROP"),
        ("TRUNCATE TABLE t", "TRUNCATE"),
        ("DELETE FROM t", "DELETE"),
        ("REMOVE @s", "REMOVE"),
        ("CREATE OR REPLACE TABLE t (a INT)", "OR REPLACE"),
        ("INSERT OVERWRITE INTO t SELECT 1", "INSERT OVERWRITE"),
        ("EXECUTE IMMEDIATE 'x'", "EXECUTE IMMEDIATE"),
        ("BEGIN DELETE FROM t; END", "DELETE"),
        ("SELECT 1; DROP/**/TABLE t", "DROP"),
    ],
)
def test_destructive_statement_is_rejected_unless_allowed(text: str, keywords: str) -> None:
    (error,) = script.script_errors(text, allow_destructive=False)
    assert f"contains {keywords}, which may destroy data" in error
    assert list(script.script_errors(text, allow_destructive=True)) == []


@pytest.mark.parametrize(
    "text",
    [
        "INSERT INTO t VALUES ('DROP TABLE x')",
        'SELECT "DROP" FROM t',
        "SELECT t.drop FROM t -- DROP",
        "GRANT DELETE, TRUNCATE ON TABLE t TO ROLE r",
        "UNDROP TABLE t",
    ],
)
def test_keywords_in_strings_names_and_privileges_are_not_destructive(text: str) -> None:
    assert list(script.script_errors(text, allow_destructive=False)) == []


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("USE ROLE x", "(USE) is not allowed: it changes a shared session"),
        ("ALTER SESSION SET a = 1", "(ALTER SESSION)"),
        ("SET x = 1", "(SET)"),
        ("SELECT 1; COMMIT", "statement 2 (COMMIT) is not allowed: each statement is autocommitted"),
        ("BEGIN", "(BEGIN)"),
        ("PUT 'file:///etc/passwd' @s", "(PUT) is not allowed: it would access the controller's file system"),
        ("GET @s 'file:///tmp'", "(GET)"),
    ],
)
def test_session_transaction_and_file_statements_are_rejected(text: str, expected: str) -> None:
    assert expected in "; ".join(script.script_errors(text, allow_destructive=True))


@pytest.mark.parametrize(
    "text", ["SELECT 1", "show grants to role r;", "WITH x AS (SELECT 1) SELECT * FROM x", "LIST @s"]
)
def test_read_only_query_is_valid_for_observe(text: str) -> None:
    assert list(script.read_only_errors(text)) == []


@pytest.mark.parametrize(
    "text", ["INSERT INTO t SELECT 1", "SELECT 1; SELECT 2", "(SELECT 1)->>DROP", "'x", "SHOW TABLES ->> DROP TABLE t"]
)
def test_anything_but_one_read_only_query_is_invalid_for_observe(text: str) -> None:
    assert list(script.read_only_errors(text))


def test_installation_policy_allows_verbs_and_denies_patterns() -> None:
    policy = script.ScriptPolicy.parse("insert, SELECT", "drop  database", enabled=True)
    assert list(policy.violations("INSERT INTO t SELECT 1")) == []
    assert list(policy.violations("UPDATE t SET a = 1"))
    open_to_all = script.ScriptPolicy.parse("", "drop database", enabled=True)
    assert list(open_to_all.violations("UPDATE t SET a = 'DROP DATABASE'")) == []
    (denied,) = open_to_all.violations("SELECT 1; DROP /* x */ database d")
    assert denied == "statement 2 contains DROP DATABASE, which this installation does not allow"


def test_statement_displays_only_its_verb() -> None:
    (secret,) = script.split_statements("ALTER USER u SET PASSWORD = 'hunter2'")
    assert secret.sql.redacted == "ALTER"
    assert "hunter2" not in f"{secret!r} {secret.sql!r}"
    assert "hunter2" not in secret.sql.redact("syntax error near ALTER USER u SET PASSWORD = 'hunter2'")
    (unknown,) = script.split_statements("hunter2 x")
    assert unknown.sql.redacted == "STATEMENT"


@pytest.mark.parametrize("text", ["SELECT 1 ->> USE ROLE ACCOUNTADMIN", "GRANT ROLE A TO ROLE B ->> DROP DATABASE D"])
def test_script_cannot_chain_statements(text: str) -> None:
    (error,) = script.script_errors(text, allow_destructive=True)
    assert "->> on line 1 starts a second statement" in error


def test_long_whitespace_is_not_rescanned() -> None:
    """Quadratic work on this input would take hours."""
    assert len(script.split_statements("SELECT" + " " * 5_000_000 + "1")) == 1


@pytest.mark.parametrize("text", ["PUT file:///etc/passwd @s", "GET @s file:///tmp"])
def test_file_transfer_with_an_unquoted_url_is_rejected(text: str) -> None:
    (error,) = script.script_errors(text, allow_destructive=True)
    assert "URL on line 1" in error
