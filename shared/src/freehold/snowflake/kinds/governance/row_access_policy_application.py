"""The RowAccessPolicyApplication kind. See ALTER TABLE and POLICY_REFERENCES in the Snowflake SQL reference."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Annotated, Any

from freehold.api.common import PartName, Reference
from freehold.api.resource import Domain
from freehold.api.text import Names
from freehold.base import sql
from freehold.base.identifiers import qualified, split_exact
from freehold.base.identity import Binding, Name
from freehold.base.sql import Sql
from freehold.snowflake.kinds.common import column_policies
from freehold.snowflake.kinds.common.column_policies import ROW_ACCESS, AttachedPolicy
from freehold.snowflake.kinds.governance import _applications
from freehold.snowflake.model.capabilities import BindingStatements, Health, ImportOptions, ListQuery
from freehold.snowflake.model.fields import prop, ref
from freehold.snowflake.model.kind import BindingKind, Kind
from freehold.snowflake.model.observation import UNKNOWN, Row
from freehold.snowflake.model.references import BindingsResolver
from freehold.snowflake.sql import bindings

_TYPE = ROW_ACCESS.sql_type


def _policy(row: Row) -> AttachedPolicy:
    (policy,) = column_policies.policies_of_type((row,), _TYPE)
    return policy


class RowAccessPolicyApplicationSpec(_applications.ApplicationSpec):
    """Attaches a row access policy to a table or view, which can have only one. It conflicts with rowAccessPolicy in
    the resource of the table or view. Observing it requires a warehouse.
    """

    policy_name: Annotated[str, Names(_TYPE, "use", split_exact)] | None = column_policies.bound_policy_name(
        _TYPE, lambda observation: qualified(_policy(observation.row).parts)
    )
    """Fully qualified name of the policy, as DATABASE.SCHEMA.NAME. Case-sensitive. A change replaces the policy in a
    single statement, so the rows are never unprotected.
    """
    policy_ref: Reference | None = ref("RowAccessPolicy", resolves_to="policy_name", qualified=True)
    """Reference to a RowAccessPolicy resource. Alternative to policyName."""
    columns: list[PartName] = prop(
        "ON",
        observe=lambda observation: _policy(observation.row).columns or UNKNOWN,
        codec=_applications.ColumnsCodec(),
        required=True,
        min_length=1,
        max_length=100,
    )
    """Columns passed to the policy, in argument order."""


def _bindings(spec: RowAccessPolicyApplicationSpec, namespace: str, kinds: Mapping[str, Kind]) -> BindingsResolver:
    return (bindings.attachment(_TYPE, (yield from _applications.resolve_relation(spec, namespace, kinds))),)


def _list_query(binding: Binding) -> ListQuery:
    # POLICY_REFERENCES omits the policies that the role may not apply.
    return ListQuery(_applications.references_query(binding), "policy_kind", ("ROW_ACCESS_POLICY",), complete=False)


def _matches(_binding: Binding, row: Row) -> bool:
    return not row.get("tag_name") and any(column_policies.policies_of_type((row,), _TYPE))


def _with_policy(binding: Binding, row: Row) -> Binding:
    """Return the binding extended with the attached policy. Naming it makes a statement fail if it was replaced."""
    return Binding((*binding.elements, "POLICY", Name(_policy(row).parts)))


def _replace(binding: Binding, spec: Any) -> Sql:
    """Build the statement that drops the policy in an extended binding, and adds that of the spec unless it is None."""
    relation, names = _applications.relation(Binding(binding.elements[:2])), binding.elements[3:]
    current = next((AttachedPolicy(each.parts) for each in names if isinstance(each, Name)), None)
    desired = spec and AttachedPolicy(split_exact(spec.policy_name), tuple(spec.columns))
    statements = ROW_ACCESS.replace(relation, current, desired)
    return statements[0] if statements else relation.alter(sql.keywords("DROP ALL ROW ACCESS POLICIES"))


def _validate(spec: RowAccessPolicyApplicationSpec) -> Iterator[str]:
    yield from _applications.duplicate_errors("columns", spec.columns)


ROW_ACCESS_POLICY_APPLICATION = BindingKind(
    spec=RowAccessPolicyApplicationSpec,
    domain=Domain.SCHEMA,
    namespace=column_policies.ROW_ACCESS_RESERVATION.namespace,
    health=Health.unchecked("It stays in effect until a statement removes it, which is drift."),
    short_names=("rapa",),
    orphan_by_default=True,
    bindings=_bindings,
    statements=BindingStatements(
        list_query=_list_query,
        matches=_matches,
        bind=_replace,
        unbind=lambda binding, _force: _replace(binding, None),
        rebind=_replace,
        unbind_target=_with_policy,
        value_fields=("policyName",),
    ),
    privileges={"APPLY ROW ACCESS POLICY": ""},
    rules=_applications.RULES,
    validate=_validate,
    imports=ImportOptions(searches=(_applications.search(_TYPE),)),
)
