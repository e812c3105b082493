"""The MaskingPolicyApplication kind, which attaches a masking policy to a column."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping
from operator import attrgetter
from typing import Annotated, Any, Literal

from freehold.api.common import PartName, Reference
from freehold.api.resource import Domain, Rule, exactly_one
from freehold.api.text import Names
from freehold.base import sql
from freehold.base.identifiers import split_exact, split_in_schema
from freehold.base.identity import Binding
from freehold.base.sql import Sql
from freehold.snowflake.kinds.common import column_policies
from freehold.snowflake.kinds.common.column_policies import AttachedPolicy
from freehold.snowflake.model.capabilities import BindingStatements, ListQuery, Query
from freehold.snowflake.model.codecs import BoundName, Codec
from freehold.snowflake.model.fields import identifying, prop, qualified_name, ref
from freehold.snowflake.model.kind import BindingKind, Kind
from freehold.snowflake.model.observation import UNKNOWN, Observation, Row, UnrecognizedRow
from freehold.snowflake.model.property import KEEP, Target
from freehold.snowflake.model.references import BindingsResolver, resolve_field
from freehold.snowflake.model.spec import SnowflakeSpec
from freehold.snowflake.sql import bindings

_MASKING = "MASKING POLICY"
_POLICY_COLUMN = "policy name"
"""DESCRIBE column that names the policy attached directly to a column.

Only POLICY_REFERENCES, which requires a warehouse, reports the USING columns.
"""


class _PolicyNameCodec(BoundName):
    def render(self, value: Any) -> Sql:
        return sql.identifier(*self.canonical(value))

    def canonical(self, value: Any) -> tuple[str, ...]:
        return split_exact(str(value))

    def read(self, raw: object) -> tuple[str, ...]:
        return split_in_schema(str(raw))


class _ColumnsCodec(Codec):
    def canonical(self, value: Any) -> tuple[str, ...]:
        return tuple(value)

    def read(self, raw: object) -> object:
        return raw


def _observe_using(observation: Observation) -> object:
    rows = (observation.details or {}).get(column_policies.DETAIL)
    if rows is None:
        return UNKNOWN
    column = str(observation.row["name"])
    policy = column_policies.find_policy(rows, _MASKING, column)
    return (column,) if policy is None or policy.columns is None else policy.columns


class MaskingPolicyApplicationSpec(SnowflakeSpec):
    """Attaches a masking policy to a column. A column can have only one masking policy. Do not also set a policy for
    the same column in a Table or View resource.
    """

    policy_name: Annotated[str, Names("MASKING POLICY", "use", split_exact)] | None = prop(
        _MASKING,
        show=_POLICY_COLUMN,
        codec=_PolicyNameCodec(_MASKING),
        check=split_in_schema,
        min_length=1,
        max_length=1024,
    )
    """Fully qualified name of the policy, as DATABASE.SCHEMA.NAME. Case-sensitive. A change replaces the
    policy in a single statement, so the column is never unmasked.
    """
    policy_ref: Reference | None = ref("MaskingPolicy", resolves_to="policy_name", qualified=True)
    """Reference to a MaskingPolicy resource. Alternative to policyName."""
    object_type: Literal["TABLE", "VIEW", "ICEBERG TABLE", "EXTERNAL TABLE", "DYNAMIC TABLE", "MATERIALIZED VIEW"] = (
        identifying(default="TABLE")
    )
    """Type of the object that contains the column."""
    table_name: Annotated[str, Names(attrgetter("object_type"), "attachTo", split_exact)] | None = qualified_name(
        split_in_schema
    )
    """Fully qualified name of the table or view, as DATABASE.SCHEMA.NAME."""
    table_ref: Reference | None = ref("Table", resolves_to="table_name", parent=True, qualified=True)
    """Reference to a Table resource. Alternative to tableName."""
    view_ref: Reference | None = ref("View", resolves_to="table_name", parent=True, qualified=True)
    """Reference to a View resource. Alternative to tableName. Requires objectType VIEW."""
    column_name: PartName = identifying(required=True)
    """Name of the column in Snowflake. Case-sensitive. Change it when the column is renamed."""
    using_columns: list[PartName] | None = prop(
        "USING",
        observe=_observe_using,
        codec=_ColumnsCodec(),
        reset=KEEP,
        details=(column_policies.DETAIL,),
        min_length=1,
        max_length=100,
    )
    """Columns passed to the policy. The first must be the masked column. Defaults to the masked column only."""


def _bindings(spec: MaskingPolicyApplicationSpec, namespace: str, kinds: Mapping[str, Kind]) -> BindingsResolver:
    parts = yield from resolve_field(spec, "table_name", namespace, kinds)
    relation = (spec.object_type, bindings.object_part("TABLE", *parts)[1])
    return (bindings.attachment(_MASKING, bindings.column(relation, spec.column_name)),)


def _relation(binding: Binding) -> tuple[str, Target]:
    """Return the ALTER and DESCRIBE keyword and the target of the table or view that contains the column."""
    holder = bindings.parse_attachment_target(binding)
    if holder.name is None:
        raise TypeError(f"{binding} is not a column binding")
    keyword = {"EXTERNAL TABLE": "TABLE", "MATERIALIZED VIEW": "VIEW"}.get(holder.type, holder.type)
    return keyword, Target(keyword, holder.name.parts)


def _list_query(binding: Binding) -> ListQuery:
    _, relation = _relation(binding)
    column = bindings.parse_attachment_target(binding).column or ""
    return ListQuery(sql.sql("DESCRIBE {type} {name}", type=relation.type, name=relation.name), "name", (column,))


def _matches(binding: Binding, row: Row) -> bool:
    if _POLICY_COLUMN not in row:
        raise UnrecognizedRow(f"the column {_POLICY_COLUMN} is missing")
    return row["name"] == bindings.parse_attachment_target(binding).column and bool(row.get(_POLICY_COLUMN))


def _alter(binding: Binding, clause: Sql) -> Sql:
    _, relation = _relation(binding)
    column = sql.identifier(bindings.parse_attachment_target(binding).column or "")
    return relation.alter(sql.sql("ALTER COLUMN {column} {clause}", column=column, clause=clause))


def _policy_clause(spec: Any) -> Sql:
    policy = AttachedPolicy(split_exact(spec.policy_name), tuple(spec.using_columns or ()))
    return column_policies.clause(_MASKING, policy, "USING")


def _set(binding: Binding, spec: Any) -> Sql:
    return _alter(binding, sql.sql("SET {policy}", policy=_policy_clause(spec)))


def _replace(binding: Binding, spec: Any) -> Sql:
    return _alter(binding, sql.sql("SET {policy} FORCE", policy=_policy_clause(spec)))


def _unset(binding: Binding, _force: bool) -> Sql:
    return _alter(binding, sql.keywords(f"UNSET {_MASKING}"))


def _references_query(target: Target) -> Sql:
    if target.binding is None:
        raise TypeError(f"{target} is not a binding")
    keyword, relation = _relation(target.binding)
    # POLICY_REFERENCES uses the domain TABLE for all table types.
    return column_policies.references_query(Target("VIEW" if keyword == "VIEW" else "TABLE", relation.parts))


def _validate(spec: MaskingPolicyApplicationSpec) -> Iterator[str]:
    if spec.using_columns and spec.using_columns[0] != spec.column_name:
        yield (
            f"spec.usingColumns: the first entry must be the masked column {spec.column_name}, "
            f"not {spec.using_columns[0]}"
        )
    if duplicates := [each for each, count in Counter(spec.using_columns or ()).items() if count > 1]:
        yield f"spec.usingColumns: duplicate column {duplicates[0]}"


MASKING_POLICY_APPLICATION = BindingKind(
    spec=MaskingPolicyApplicationSpec,
    domain=Domain.SCHEMA,
    namespace="MASKING POLICY APPLICATION",
    short_names=("mpa",),
    orphan_by_default=True,
    bindings=_bindings,
    statements=BindingStatements(
        list_query=_list_query,
        matches=_matches,
        bind=_set,
        unbind=_unset,
        value_fields=("policyName",),
        rebind=_replace,
    ),
    privileges={"APPLY MASKING POLICY": ""},
    queries=(Query(column_policies.DETAIL, _references_query),),
    rules=(
        exactly_one("policyName", "policyRef"),
        exactly_one("tableName", "tableRef", "viewRef"),
        Rule(
            "!has(self.viewRef) || self.objectType == 'VIEW'",
            "viewRef requires objectType VIEW",
            "objectType",
        ),
        Rule(
            "!has(self.tableRef) || self.objectType == 'TABLE'",
            "tableRef requires objectType TABLE; for other types, use tableName",
            "objectType",
        ),
    ),
    validate=_validate,
)
