"""Validation of a Pipe's COPY statement."""

from __future__ import annotations

import pytest

from freehold.snowflake.kinds.loading._copy_statement import (
    CopyStatementCodec,
    check_copy_statement,
    observe_copy_statement,
)
from freehold.snowflake.model.observation import Observation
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


@pytest.mark.parametrize(
    ("held", "observed"),
    [
        ("t from @st/In", 'D."s".t from @D."s".st/In'),
        (
            "X.T FROM @%T FILE_FORMAT = (FORMAT_NAME = 'X.F')",
            "D.X.T FROM @D.\"s\".%T FILE_FORMAT = (FORMAT_NAME = 'D.X.F')",
        ),
        ("E..T FROM '@X.ST/a b' FILE_FORMAT = X.F", "E.PUBLIC.T FROM '@D.X.ST/a b' FILE_FORMAT = D.X.F"),
        (
            "A.B.T FROM (SELECT $1 FROM @A.B.S (FILE_FORMAT => X.F))",
            "A.B.T FROM (SELECT $1 FROM @A.B.S (FILE_FORMAT => D.X.F))",
        ),
    ],
)
def test_names_of_an_existing_pipe_are_resolved_against_its_schema(held: str, observed: str) -> None:
    row = {"definition": f"COPY INTO {held}", "database_name": "D", "schema_name": "s"}
    assert observe_copy_statement(Observation(row)) == f"COPY INTO {observed}"
    check_copy_statement(f"COPY INTO {observed}")


@pytest.mark.parametrize(
    ("part", "matters"),
    [
        *((each, False) for each in ("copy into", "d.s.t", "varchar", "@d.s.st", "pattern")),
        *((each, True) for each in ("key", "inner", "item", "path", "file", "csv", "regex")),
    ],
)
def test_case_matters_only_in_paths_keys_and_strings(part: str, matters: bool) -> None:
    text = "copy into d.s.t from (select $1:key.inner[0].item::varchar from @d.s.st/path/file.csv) pattern = 'regex'"
    canonical = CopyStatementCodec().canonical
    assert (canonical(text) != canonical(text.replace(part, part.upper()))) is matters


@pytest.mark.slow
def test_long_path_is_not_rescanned_for_each_stage() -> None:
    """Quadratic work on this input would take hours."""
    text = "COPY INTO A.B.C FROM " + "@A.B.C/" * 30_000 + "x" * 20_000_000
    check_copy_statement(text)
    assert CopyStatementCodec().canonical(text).startswith("COPY INTO A . B . C FROM @ A")
