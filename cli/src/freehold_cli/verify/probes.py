"""Questions about Snowflake that its documentation does not answer, and the statements that answer them."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import datetime

from freehold.base import sql
from freehold.snowflake.client.errors import SnowflakeError
from freehold.snowflake.model.observation import Row
from freehold_cli.verify.account import GuardedAccount
from freehold_cli.verify.safety import is_read

Results = Sequence[tuple[Row, ...]]
"""The rows of each query of a probe. Other statements are omitted."""


@dataclass(frozen=True, slots=True)
class Probe:
    """A question.

    Attributes:
        statements: Run in order. `{x}` and `{y}` are unused names in the schema `{schema}` of `{database}`, and
            `{like_x}` and `{like_y}` are the clauses of SHOW that select them. `{role}` is a role of the run.
        read: Returns the answer. If a statement fails, the answer is `error` and its number instead.
        assumed: The answer that Freehold depends on. None if it needs no particular one.
    """

    question: str
    statements: tuple[str, ...]
    read: Callable[[Results], str] = lambda _results: "accepted"
    assumed: str | None = None


@dataclass(frozen=True, slots=True)
class ProbeResult:
    """The answer to a question. `detail` is the message of an error."""

    question: str
    answer: str
    assumed: str | None
    detail: str = ""

    @property
    def failed(self) -> bool:
        return self.assumed not in (None, self.answer)


def _created_on(results: Results) -> str:
    (first,), *_, (last,) = results
    return "same" if first["created_on"] == last["created_on"] else "new"


def _grant_created_on(results: Results) -> str:
    return _created_on([tuple(row for row in rows if row["privilege"] == "SELECT") for rows in results])


def _within_statement(results: Results) -> str:
    before, created, after = (rows[0].get("now") or rows[0]["created_on"] for rows in results)
    if isinstance(before, datetime) and isinstance(created, datetime) and isinstance(after, datetime):
        return _yes_or_no(before <= created <= after)
    return "not a timestamp"


def _yes_or_no(value: bool) -> str:
    return "yes" if value else "no"


def _column(name: str) -> Callable[[Results], str]:
    return lambda results: ", ".join(str(row[name]) for row in results[-1]) or "no rows"


def _count(results: Results) -> str:
    return "rows" if results[-1] else "no rows"


def _package_properties(results: Results) -> str:
    return ", ".join(str(row["property"]) for row in results[-1] if "numpy" in str(row["value"])) or "none"


_NOW = "SELECT CURRENT_TIMESTAMP() AS NOW"
_TABLE, _SHOW_TABLE = "CREATE TABLE {x} (A NUMBER)", "SHOW TABLES {like_x}"
_TAG_REFERENCES = "SELECT * FROM TABLE({database}.INFORMATION_SCHEMA.TAG_REFERENCES('{x}', '%s'))"


def _table_after(action: str, assumed: str, *statements: str, show: str = _SHOW_TABLE) -> Probe:
    return Probe(f"created_on after {action}", (_TABLE, _SHOW_TABLE, *statements, show), _created_on, assumed)


def _redefined(object_type: str, listing: str, definition: str) -> Probe:
    """Freehold recognizes the result of its own CREATE OR ALTER by the definition, so both answers work."""
    first, second = (f"{object_type} {{x}}{definition % number}" for number in (1, 2))
    show = f"SHOW {listing} {{like_x}}"
    statements = (f"CREATE {first}", show, f"CREATE OR ALTER {second}", show)
    return Probe(f"created_on after CREATE OR ALTER {object_type}", statements, _created_on)


PROBES = (
    Probe(
        "created_on is within the time of the CREATE statement",
        (_NOW, _TABLE, _SHOW_TABLE, _NOW),
        _within_statement,
        "yes",
    ),
    Probe(
        "The owner of a new object is the current role",
        (_TABLE, _SHOW_TABLE, "SELECT CURRENT_ROLE() AS NAME"),
        lambda results: _yes_or_no(str(results[0][0]["owner"]).strip('"') == str(results[1][0]["name"]).strip('"')),
        "yes",
    ),
    Probe("CREATE with a name that is taken", (_TABLE, _TABLE), assumed="error 002002"),
    Probe("CREATE VIEW with the name of a table", (_TABLE, "CREATE VIEW {x} AS SELECT 1 AS A"), assumed="error 001998"),
    Probe("DROP of an object that does not exist", ("DROP TABLE {x}",), assumed="error 002003"),
    Probe(
        "SHOW HISTORY lists a dropped table",
        (_TABLE, "DROP TABLE {x}", "SHOW TABLES HISTORY {like_x}"),
        lambda results: _yes_or_no(any(row["dropped_on"] for row in results[0])),
        "yes",
    ),
    _table_after("DROP and CREATE", "new", "DROP TABLE {x}", _TABLE),
    _table_after("CREATE OR REPLACE", "new", "CREATE OR REPLACE TABLE {x} (A NUMBER)"),
    _table_after("CLONE, of the clone", "new", "CREATE TABLE {y} CLONE {x}", show="SHOW TABLES {like_y}"),
    _table_after("SWAP, under the same name", "new", "CREATE TABLE {y} (A NUMBER)", "ALTER TABLE {x} SWAP WITH {y}"),
    _table_after("ALTER", "same", "ALTER TABLE {x} ADD COLUMN B NUMBER"),
    _table_after("RENAME", "same", "ALTER TABLE {x} RENAME TO {y}", show="SHOW TABLES {like_y}"),
    _table_after("CREATE OR ALTER TABLE", "same", "CREATE OR ALTER TABLE {x} (A NUMBER, B NUMBER)"),
    _table_after("DROP and UNDROP", "same", "DROP TABLE {x}", "UNDROP TABLE {x}"),
    _table_after("GRANT OWNERSHIP", "same", "GRANT OWNERSHIP ON TABLE {x} TO ROLE {role}"),
    _redefined("VIEW", "VIEWS", " AS SELECT %d AS A"),
    _redefined("FUNCTION", "USER FUNCTIONS", "() RETURNS NUMBER AS '%d'"),
    _redefined("PROCEDURE", "PROCEDURES", "() RETURNS NUMBER LANGUAGE SQL AS 'BEGIN RETURN %d; END'"),
    Probe(
        "created_on of a grant after a repeated GRANT",
        (_TABLE, *("GRANT SELECT ON TABLE {x} TO ROLE {role}", "SHOW GRANTS ON TABLE {x}") * 2),
        _grant_created_on,
    ),
    # Log in with each method that you use, such as External OAuth. The session has no secondary roles either way.
    Probe("USE SECONDARY ROLES NONE with this login", ("USE SECONDARY ROLES NONE",)),
    Probe(
        "Properties of DESCRIBE FUNCTION that list Python packages",
        (
            (
                "CREATE FUNCTION {x}() RETURNS NUMBER LANGUAGE PYTHON RUNTIME_VERSION = '3.12' PACKAGES = ('numpy') "
                "HANDLER = 'run' AS 'def run(): return 1'"
            ),
            "DESCRIBE FUNCTION {x}()",
        ),
        _package_properties,
    ),
    Probe(
        "Signature of a function with a TIMESTAMP_NTZ(3) argument",
        ("CREATE FUNCTION {x}(A TIMESTAMP_NTZ(3)) RETURNS NUMBER AS '1'", "SHOW USER FUNCTIONS {like_x}"),
        lambda results: "(" + _column("arguments")(results).partition("(")[2],
    ),
    Probe(
        "Level in TAG_REFERENCES for a masking policy",
        (
            "CREATE MASKING POLICY {x} AS (A VARCHAR) RETURNS VARCHAR -> A",
            "CREATE TAG {y}",
            "ALTER MASKING POLICY {x} SET TAG {y} = 'a'",
            _TAG_REFERENCES % "MASKING POLICY",
        ),
        _column("level"),
    ),
    Probe(
        "Level in TAG_REFERENCES for a pipe",
        (
            "CREATE TABLE {y} (A NUMBER)",
            "CREATE STAGE {y}",
            "CREATE PIPE {x} AS COPY INTO {y} FROM @{y}",
            "CREATE TAG {y}",
            "ALTER PIPE {x} SET TAG {y} = 'a'",
            _TAG_REFERENCES % "PIPE",
        ),
        _column("level"),
    ),
    Probe(
        # The view has no data metric function, so nothing runs.
        "DATA_METRIC_SCHEDULE after it is set to '60 MINUTE'",
        (
            "CREATE TABLE {y} (A NUMBER)",
            "CREATE VIEW {x} AS SELECT A FROM {y}",
            "ALTER VIEW {x} SET DATA_METRIC_SCHEDULE = '60 MINUTE'",
            "SHOW PARAMETERS LIKE 'DATA_METRIC_SCHEDULE' IN TABLE {x}",
        ),
        _column("value"),
    ),
    Probe(
        "import_urls of a Streamlit app",
        (
            "CREATE STAGE {y}",
            "CREATE STREAMLIT {x} ROOT_LOCATION = '@{y}' MAIN_FILE = 'app.py' IMPORTS = ('@{y}/code.zip')",
            "DESCRIBE STREAMLIT {x}",
        ),
        _column("import_urls"),
    ),
    *(
        Probe(f"SHOW {each} in a schema that has none", (f"SHOW {each} IN SCHEMA {{schema}}",), _count)
        for each in ("SERVICES", "MODELS", "NOTEBOOKS")
    ),
)


async def run_probe(account: GuardedAccount, probe: Probe, schema: tuple[str, ...], role: str) -> ProbeResult:
    """Run a probe in a schema of the run. Raises Refused if a statement exceeds the limits."""
    number = PROBES.index(probe) + 1
    values = {"database": sql.identifier(schema[0]), "schema": sql.identifier(*schema), "role": sql.identifier(role)}
    for letter in "xy":
        name = f"PROBE{number}{letter.upper()}"
        values[letter] = sql.identifier(*schema, name)
        values[f"like_{letter}"] = sql.sql(
            "LIKE {name} IN SCHEMA {schema}", name=sql.like(name), schema=values["schema"]
        )
    results = []
    try:
        for template in probe.statements:
            rows = await account.execute(statement := sql.sql(template, **values))
            results += [rows] if is_read(statement) else []
    except SnowflakeError as error:
        return ProbeResult(probe.question, f"error {error.number or 0:06}", probe.assumed, error.message)
    try:
        return ProbeResult(probe.question, probe.read(results), probe.assumed)
    except (LookupError, ValueError) as error:
        return ProbeResult(probe.question, "unexpected rows", probe.assumed, f"{type(error).__name__}: {error}")
