"""The SQLStatement kind, which runs user-written SQL once for objects that no other kind manages."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import timedelta
from typing import Annotated

from pydantic import Field, StringConstraints

from freehold.api.annotations import FORCE_NEW_ANNOTATION
from freehold.api.common import Name as StoredName
from freehold.api.common import ObjectName, Status
from freehold.api.model import Model
from freehold.api.resource import (
    AGE,
    MESSAGE,
    PROVIDER,
    READY,
    REASON,
    SNOWFLAKE_GROUP,
    SYNCED,
    VERSION,
    Domain,
    PrinterColumn,
    Resource,
    ResourceType,
    Rule,
)
from freehold.api.text import Names, SqlText, Text
from freehold.base.identity import Binding, Identity, Name, digest
from freehold.custom_kind import CustomKind, StatementPolicy
from freehold.kube.objects import Object
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.model.fields import unsupported
from freehold.snowflake.model.spec import SnowflakeSpec
from freehold.snowflake.sql import script
from freehold.snowflake.sql.lexer import InvalidBody

Script = Annotated[SqlText, StringConstraints(min_length=1, max_length=100_000)]


class Expectation(Model):
    """What a column holds."""

    column: Annotated[Text, StringConstraints(min_length=1, max_length=255)]
    """Name of the column, in whatever case."""
    value: Annotated[Text, StringConstraints(max_length=4096)]
    """Its value as text, in whatever case. Empty stands for NULL, too."""


def _context_database(spec: SQLStatementSpec) -> tuple[str, ...]:
    return (spec.context.database,) if spec.context and spec.context.database else ()


class ScriptContext(Model):
    """Session context that resolves unqualified names and selects the warehouse."""

    database: Annotated[StoredName, Names("DATABASE", "use")] | None = None
    """Database of the session."""
    schema_: Annotated[StoredName, Names("SCHEMA", "use", within=_context_database)] | None = Field(
        default=None, alias="schema"
    )
    """Schema of the session, in that database."""
    warehouse: Annotated[StoredName, Names("WAREHOUSE", "use")] | None = None
    """Warehouse of the session; by default the ProviderConfig's."""


class SecretParameter(Model):
    """A value from a Secret."""

    name: ObjectName
    """Name of the Secret."""
    key: Annotated[Text, StringConstraints(min_length=1, max_length=253)]
    """Key in it."""


class SQLStatementSpec(SnowflakeSpec):
    """SQL that is run once, with a way to undo it and to see whether its effect is there; for what no kind makes."""

    execute: Script
    """The statements, run in their order, each once. Another text is refused once they have run, unless the annotation
    freehold.dev/force-new orders to run `revert` and then that."""
    revert: Script | None = None
    """Statements that undo it: run when the resource is deleted, or before another text. Without them nothing is
    undone. They may change at any time."""
    observe: Script | None = None
    """One statement that only reads, and has rows while the effect is there. It decides whether anything is run."""
    observe_expect: Annotated[list[Expectation], Field(max_length=100)] | None = None
    """What one of these rows must hold, all of it; by default any row will do."""
    update: Script | None = None
    """Statements that are run when `observe` has rows, but none of them holds what is expected. Without them that is
    only told."""
    idempotent: bool = False
    """Whether the statements may be run twice. Only then are they when it isn't known whether they have run, and when
    their effect has disappeared without vanishedPolicy saying so."""
    dangerous_allow_destructive: bool = False
    """Needed for statements in `execute` and `update` that may lose something: DROP, TRUNCATE, DELETE, REMOVE,
    CREATE OR REPLACE, INSERT OVERWRITE, EXECUTE IMMEDIATE."""
    context: ScriptContext | None = None
    """Database, schema and warehouse of the session."""
    timeout_seconds: int | None = Field(default=None, ge=1, le=540)
    """Time limit of each statement; by default the installation's, 60. What takes longer is a task's work."""
    secret_parameters: list[SecretParameter] | None = unsupported(
        "Snowflake tells the values of bind variables to all who log in as the same user (BIND_VALUES): leave it "
        "out, and send what holds a secret by hand"
    )
    """Values from Secrets for the statements."""


class ObserveResult(Model):
    """What `observe` showed."""

    row_count: int
    """Rows; at most 10000 are counted."""
    matched: bool
    """Whether the effect is there."""


class SQLStatementStatus(Status):
    """What has been run. The statements themselves, and what they answer, are told nowhere."""

    account: str | None = None
    """The account that they run in, as ORGANIZATION.ACCOUNT."""
    execute_hash: str | None = None
    """Hash of the text that has run."""
    statements_run: str | None = None
    """How many of its statements have run, as in `2 of 3`."""
    observe_result: ObserveResult | None = None
    """What `observe` showed last."""
    plan: list[str] | None = None
    """What would be run if the controllers didn't run in mode ReadOnly."""


def statement_timeout(spec: SQLStatementSpec) -> timedelta | None:
    """Return the timeout of each statement, or None for the default."""
    return timedelta(seconds=spec.timeout_seconds) if spec.timeout_seconds else None


def execute_hash(spec: SQLStatementSpec) -> str:
    """Return the hash of spec.execute, which is also the value that freehold.dev/force-new must have."""
    return digest(spec.execute)


def context_objects(spec: SQLStatementSpec) -> tuple[Binding, ...]:
    """Return the database or schema of the session context, for checks against the ProviderConfig's allow lists."""
    context = spec.context or ScriptContext()
    if context.database is None:
        return ()
    if context.schema_ is None:
        return (Binding(("DATABASE", Name((context.database,)))),)
    return (Binding(("SCHEMA", Name((context.database, context.schema_)))),)


def execute_changed_message(spec: SQLStatementSpec) -> str:
    """Return the message for a change to spec.execute after it has run."""
    return (
        "spec.execute isn't the text whose statements have run: change it back, or set the annotation "
        f"{FORCE_NEW_ANNOTATION}: {execute_hash(spec)} to have spec.revert run, where it is set, and then this text"
    )


def _update_denial(old: Object, new: Object) -> str | None:
    """Return the denial for an unconfirmed change to spec.execute after it has run, or None.

    The status is accurate enough for admission, because the controller relies on the claim.
    """
    before, after = old.parsed(SQLStatementSpec), new.parsed(SQLStatementSpec)
    has_run = old.status.get("executeHash") == execute_hash(before)
    confirmed = new.annotations.get(FORCE_NEW_ANNOTATION) == execute_hash(after)
    unchanged = execute_hash(before) == execute_hash(after)
    return None if unchanged or not has_run or confirmed else execute_changed_message(after)


def identity(account: str, namespace: str, name: str) -> Identity:
    """Return the identity of the claim that records execution. It is unique to the resource, so it never conflicts."""
    return Identity(account, "SQLSTATEMENT", Name((namespace, name)))


def _validate(spec: SQLStatementSpec) -> tuple[str, ...]:
    return tuple(_iter_errors(spec))


def _iter_errors(spec: SQLStatementSpec) -> Iterator[str]:
    for field, text, allowed in (
        ("execute", spec.execute, spec.dangerous_allow_destructive),
        ("update", spec.update, spec.dangerous_allow_destructive),
        ("revert", spec.revert, True),
    ):
        if text is not None:
            yield from (f"spec.{field}: {each}" for each in script.script_errors(text, allow_destructive=allowed))
    if spec.observe is not None:
        yield from (f"spec.observe: {each}" for each in script.read_only_errors(spec.observe))


def _denials(spec: SQLStatementSpec, policy: StatementPolicy) -> tuple[str, ...]:
    scripts = (("execute", spec.execute), ("update", spec.update), ("revert", spec.revert))
    return tuple(f"spec.{field}: {each}" for field, text in scripts if text for each in policy.violations(text))


def _warnings(spec: SQLStatementSpec) -> tuple[str, ...]:
    return tuple(_iter_warnings(spec))


def _iter_warnings(spec: SQLStatementSpec) -> Iterator[str]:
    try:
        statements = script.split_statements(spec.execute)
    except InvalidBody:
        return
    for number, statement in enumerate(statements, 1):
        if statement.words[:1] == ("CREATE",) and (kind := _kind_created_by(statement.words[1:])):
            yield f"spec.execute: statement {number} makes what a {kind} stands for: declare one, or two fight over it"
    if len(statements) > 1 and not spec.idempotent:
        yield (
            "spec.execute: of several statements the first ones stay when a later one fails: one statement a resource "
            "is easier to mend"
        )


_MODIFIERS = frozenset({"TRANSIENT", "TEMPORARY", "TEMP", "LOCAL", "GLOBAL", "SECURE", "OR", "REPLACE", "ALTER"})


def _kind_created_by(words: tuple[str, ...]) -> str | None:
    """Return the kind that manages the object created by `CREATE <words>`, or None."""
    stripped = [word for word in words[:6] if word not in _MODIFIERS]
    for kind in sorted(KINDS.values(), key=lambda each: -len(each.object_type)):
        type_words = kind.object_type.split()
        if not kind.has_bindings and stripped[: len(type_words)] == type_words:
            return kind.name
    return None


SQL_STATEMENT = CustomKind(
    resource=Resource(
        path=ResourceType(SNOWFLAKE_GROUP, VERSION, "sqlstatements", "SQLStatement"),
        spec=SQLStatementSpec,
        status=SQLStatementStatus,
        short_names=("sqlstmt",),
        columns=(
            READY,
            SYNCED,
            PrinterColumn("RUN", ".status.statementsRun"),
            PROVIDER,
            REASON,
            MESSAGE,
            AGE,
        ),
        rules=(
            Rule("!has(self.observeExpect) || has(self.observe)", "observeExpect needs observe", "observeExpect"),
            Rule("!has(self.update) || has(self.observe)", "update needs observe, to tell when to run it", "update"),
            Rule(
                "!has(self.context) || !has(self.context.schema) || has(self.context.database)",
                "context.schema needs context.database",
                "context",
            ),
            Rule(
                "!self.managementPolicies.observeOnly || has(self.observe)",
                "managementPolicies.observeOnly needs observe",
                "observe",
            ),
        ),
        categories=("freehold", "snowflake"),
    ),
    domain=Domain.SCHEMA,
    validate=_validate,
    denials=_denials,
    names=context_objects,
    validate_update=_update_denial,
    warnings=_warnings,
    privileged=True,
)
