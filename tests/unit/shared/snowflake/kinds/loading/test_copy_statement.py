"""Validation of a Pipe's COPY statement."""

from __future__ import annotations

import pytest

from freehold.snowflake.kinds.loading._copy_statement import CopyStatementCodec, check_copy_statement
from freehold.snowflake.sql.lexer import InvalidBody


@pytest.mark.parametrize(
    "text",
    [
        "/* c */ copy into d.s.t from @d.s.st/a-b/c.csv; -- c",
        'COPY INTO "d"."s.1"."t""" (A) FROM (SELECT $1:a FROM @"d".S."x y"/in)',
        "COPY INTO D.S.T (CREDENTIALS) FROM (SELECT $1:master_key = 'a' FROM @D.S.ST/credentials=1)",
        "COPY INTO D.S.T FROM @D.S.%T FILE_FORMAT = (FORMAT_NAME = 'D.S.F')",
        "COPY INTO D.S.T FROM '@D.S.ST/a--b//c d' PATTERN = '@.*->>'",
        "COPY INTO D.S.T FROM (SELECT $1 FROM TABLE(DATA_SOURCE(TYPE => 'STREAMING')))",
    ],
)
def test_pipe_accepts_statement(text: str) -> None:
    check_copy_statement(text)


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("SELECT 1", "must start with COPY INTO"),
        ("BEGIN COPY INTO D.S.T FROM @D.S.ST; END", "must start with COPY INTO"),
        ("COPY INTO", "fully qualified table"),
        ("COPY INTO S.T FROM @D.S.ST", "fully qualified table"),
        ("COPY INTO @D.S.ST FROM D.S.T", "fully qualified table"),
        ("COPY INTO D.S.T", "FROM a stage"),
        ("COPY INTO D.S.T FROM 's3://b' CREDENTIALS = (AWS_KEY_ID = 'k')", "FROM a stage"),
        ("COPY INTO D.S.T FROM @~", "stage in line 1 must be fully qualified"),
        ("COPY INTO D.S.T FROM (SELECT $1 FROM '@ST')", "stage in line 1 must be fully qualified"),
        ("COPY INTO D.S.T FROM @D.S.ST FILE_FORMAT = (FORMAT_NAME = F)", "FORMAT_NAME"),
        ("COPY INTO D.S.T FROM @D.S.ST; DROP TABLE D.S.T", ";"),
        ("COPY INTO D.S.T FROM @D.S.ST ->> DROP TABLE D.S.T", "second statement"),
        ("COPY INTO D.S.T FROM @D.S.ST/a--b ; DROP TABLE D.S.T", "single quotes"),
        ("COPY INTO D.S.T FROM @D.S.ST CREDENTIALS=(AWS_SECRET_KEY='k')", "CREDENTIALS in line 1 .* on the stage"),
        ("COPY INTO D.S.T FROM @D.S.ST ENCRYPTION = (master_key = 'k')", "MASTER_KEY in line 1 .* on the stage"),
    ],
)
def test_pipe_rejects_statement(text: str, message: str) -> None:
    with pytest.raises(InvalidBody, match=message):
        check_copy_statement(text)


@pytest.mark.slow
def test_long_path_is_not_rescanned_for_each_stage() -> None:
    """Quadratic work on this input would take hours."""
    text = "COPY INTO A.B.C FROM " + "@A.B.C/" * 30_000 + "x" * 20_000_000
    check_copy_statement(text)
    assert CopyStatementCodec().canonical(text).startswith("COPY INTO A . B . C FROM @ A")
