"""The GrantPrivilegesToAccountRole kind."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from freehold import slots
from freehold.kinds import grants, object_references
from freehold.kinds.common import Name, Reference
from freehold.kinds.fields import immutable, ref
from freehold.kinds.grant_fields import PRIVILEGE_RULES, GrantSpec, OnAccountObject, OnSchema, OnSchemaObject
from freehold.kinds.grants import SecurableResolver
from freehold.kinds.kind import Domain, Kind
from freehold.kinds.names import BindingsResolver, Scope, resolve_field
from freehold.kinds.resource import Rule, exactly_one


class GrantPrivilegesToAccountRoleSpec(GrantSpec):
    """Privileges on the account, or on an object, or on objects to come, that an account role has."""

    account_role: Name | None = immutable()
    """Stored name of the role."""
    account_role_ref: Reference | None = ref("AccountRole", resolves_to="account_role", parent=True)
    """The AccountRole, in place of its name."""
    on_account: bool | None = immutable()
    """Whether they are on the account itself."""
    on_account_object: OnAccountObject | None = immutable()
    """The object of the account that they are on."""
    on_schema: OnSchema | None = immutable()
    """The schema that they are on, or the schemas to come."""
    on_schema_object: OnSchemaObject | None = immutable()
    """The object in a schema that they are on, or the objects to come."""


def _bindings(spec: GrantPrivilegesToAccountRoleSpec, namespace: str, kinds: Mapping[str, Kind]) -> BindingsResolver:
    securable = yield from _resolve_securable(spec, namespace, kinds)
    role = yield from resolve_field(spec, "account_role", namespace, kinds)
    return grants.grant_bindings(
        grants.desired_privileges(spec, _securable_type(spec)), securable, slots.object_part("ROLE", *role)
    )


def _resolve_securable(
    spec: GrantPrivilegesToAccountRoleSpec, namespace: str, kinds: Mapping[str, Kind]
) -> SecurableResolver:
    if selector := spec.on_account_object:
        if selector.object_ref is not None:
            return (yield from object_references.resolve(selector.object_ref, namespace, kinds, "onAccountObject."))
        return slots.object_part(selector.object_type, selector.object_name or "")
    if spec.on_schema is not None:
        return (yield from grants.resolve_schema(spec.on_schema, namespace, kinds))
    if spec.on_schema_object is not None:
        return (yield from grants.resolve_schema_object(spec.on_schema_object, namespace, kinds))
    return slots.ACCOUNT


def _securable_type(spec: GrantPrivilegesToAccountRoleSpec) -> str:
    """Return the type of the securable."""
    if spec.on_account_object is not None:
        return spec.on_account_object.object_type
    return "ACCOUNT" if spec.on_account else grants.selected_type(spec.on_schema_object)


def _validate(spec: GrantPrivilegesToAccountRoleSpec) -> Iterator[str]:
    if selector := spec.on_account_object:
        yield from object_references.reference_errors(selector.object_ref, selector.object_type, "onAccountObject.")
    yield from grants.grant_errors(spec, _securable_type(spec))


GRANT_PRIVILEGES_TO_ACCOUNT_ROLE = Kind(
    spec=GrantPrivilegesToAccountRoleSpec,
    domain=Domain.ACCOUNT,
    object_type="GRANT",
    level=Scope.ACCOUNT,
    holds_data=False,
    short_names=("gpar",),
    slots=_bindings,
    filling=grants.GRANT_STATEMENTS,
    rules=(
        *PRIVILEGE_RULES,
        exactly_one("accountRole", "accountRoleRef"),
        exactly_one("onAccount", "onAccountObject", "onSchema", "onSchemaObject"),
        Rule("!has(self.onAccount) || self.onAccount", "onAccount is true or left out", "onAccount"),
    ),
    faults=lambda spec: tuple(_validate(spec)),
    advice=lambda spec: grants.grant_warnings(spec, _securable_type(spec)),
)
