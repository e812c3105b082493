"""The choice of useRole: a role that the ProviderConfig's user can use, and that can read the object."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from freehold.base.sql import Sql
from freehold.snowflake.access.listed_grant import ListedGrant, Principal
from freehold.snowflake.grants.grant import Grant
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.property import Target
from freehold.snowflake.model.spec import SnowflakeSpec
from freehold.snowflake.model.touched import touched_objects
from freehold.snowflake.planner.diff import required_detail_queries
from freehold.snowflake.role_script import required_account_privileges
from freehold.snowflake.sql.privileges import PRIVILEGED_ROLES
from freehold.snowflake.sql.requirements import needs_warehouse
from freehold.snowflake.sql.securables import SECURABLES
from freehold.snowflake.tenancy.request import code_field
from freehold_cli.commands.importing.account.foreign import ObjectKey
from freehold_cli.commands.importing.account.roles import container_usage, on_account
from freehold_cli.commands.importing.account.scope import ImportScope
from freehold_cli.commands.importing.result import PREFLIGHT_ADVICE
from freehold_cli.library.account.inventory import is_system_database

# SECURITYADMIN adds little to MANAGE GRANTS, and owns the roles and users of many accounts.
_NEVER_GRANTED = frozenset(Principal.role((each,)) for each in PRIVILEGED_ROLES - {"SECURITYADMIN"})

CODE_OF_DATABASE_ROLE = "which cannot be a useRole, and code must keep its owner; make an account role its owner"


class NoUsableRole(Exception):
    """No role can manage an object. The message has the reason and the remedy."""


@dataclass(frozen=True, slots=True)
class UseRole:
    """The exact name of the role of a resource, and comments for its manifest. None is the ProviderConfig's role."""

    name: str | None
    notes: tuple[str, ...] = ()


async def is_administrator(scope: ImportScope, role: Principal) -> bool:
    """Return True for ACCOUNTADMIN, a role of the organization, or a role that inherits one. Freehold asks for none."""
    return role.type == "ROLE" and await scope.roles.inherits(role, _NEVER_GRANTED)


async def why_left_to_administrator(scope: ImportScope, owner: Principal | None, owned: ObjectKey | None = None) -> str:
    """Return the reason to skip the objects of an administrator role that Freehold lacks, or an empty string.

    Every account has some, such as its first user. They are not skipped if --owner names the role. `owned` is
    one of those objects.
    """
    if owner is None or owner.parts[0] in scope.selection.owners:
        return ""
    is_managed = await _can_use(scope, owner) if scope.transferable is None else owned in scope.transferable
    if is_managed:
        return ""
    return f"only {owner.name} can manage it" if await is_administrator(scope, owner) else ""


async def role_for_object(
    scope: ImportScope, kind: Kind, target: Target, spec: SnowflakeSpec, owner: Principal | None
) -> UseRole:
    """Return the owner if it can read its object, and otherwise Freehold's role. Raise NoUsableRole."""
    if (owner is None or owner.type != "ROLE") and code_field(kind, spec):
        # If the object is dropped, Freehold's role would create it again, and the code would run with its privileges.
        if owner is None:
            raise NoUsableRole(f"its owner is not visible, and code must keep its owner; {PREFLIGHT_ADVICE}")
        raise NoUsableRole(f"its owner is database role {owner.name}, {CODE_OF_DATABASE_ROLE}")
    if owner is None:
        return UseRole(kind.system_role or None)
    if scope.provider_user and not await _can_use(scope, owner):
        raise NoUsableRole(f"user {scope.provider_user} cannot use its owner {owner.name}; {PREFLIGHT_ADVICE}")
    notes: tuple[str, ...] = ()
    if owner.type == "ROLE":
        missing = await _missing_for_object(scope, owner, kind, target, spec)
        if missing is None:
            return UseRole(owner.parts[0])
        problem = f"its owner {owner.name} lacks {missing.grant.privilege} on {missing.securable}"
        if code_field(kind, spec):
            # An edit could replace the object, whose code would then run with the privileges of Freehold's role.
            raise NoUsableRole(f"{problem}, and code must keep its owner; run GRANT {missing}")
        notes = (f"It is managed with role {scope.role.name}, because {problem}.",)
    if not await scope.roles.inherits(scope.role, [owner]):
        raise NoUsableRole(f"role {scope.role.name} must inherit its owner {owner.name}; {PREFLIGHT_ADVICE}")
    _raise_if_missing(await _missing_for_object(scope, scope.role, kind, target, spec))
    return UseRole(scope.role.parts[0], notes)


async def role_for_binding(scope: ImportScope, kind: Kind, target: Target) -> UseRole:
    """Return Freehold's role, unless the kind needs a system role. Raise NoUsableRole.

    The owner of the object may not see the policy or tag, and would then set it again.
    """
    if kind.system_role:
        return UseRole(kind.system_role)
    if scope.role.parts[0] != scope.reader.session.role:
        names = target.binding.names if target.binding else ()
        containers = (name.parts[:-1] for _, name in names if not is_system_database(name.parts[0]))
        needs = [grant for each in containers for grant in container_usage(each)]
        needs += map(on_account, sorted(required_account_privileges(kind)))
        needs += await _warehouse_usage(scope, [kind.build_show(target)])
        _raise_if_missing(await _first_missing(scope, scope.role, needs))
    return UseRole(scope.role.parts[0])


async def _can_use(scope: ImportScope, role: Principal) -> bool:
    if await scope.roles.inherits(scope.role, [role]):
        return True
    return await scope.roles.inherits(Principal("USER", (scope.user,)), [role]) if scope.provider_user else False


def _raise_if_missing(missing: ListedGrant | None) -> None:
    if missing:
        problem = f"role {missing.grantee.name} lacks {missing.grant.privilege} on {missing.securable}"
        raise NoUsableRole(f"{problem}; {PREFLIGHT_ADVICE}")


async def _missing_for_object(
    scope: ImportScope, role: Principal, kind: Kind, target: Target, spec: SnowflakeSpec
) -> ListedGrant | None:
    """Return a privilege besides ownership that a role lacks for the queries of the controller, or None."""
    names = required_detail_queries(kind, spec, ())
    queries = [each for each in kind.queries if each.name in names]
    needs = container_usage(target.parts[:-1])
    needs += await _warehouse_usage(scope, [each.build(target) for each in queries])
    if kind.show.required_privilege:
        needs.append(on_account(kind.show.required_privilege))
    if listed := {plural for each in queries for plural in each.requires}:
        # POLICY_REFERENCES omits the policies that the role may not apply.
        for each in touched_objects(spec, {}):
            is_policy = each.type in SECURABLES and SECURABLES[each.type].plural in listed
            if is_policy and not await scope.roles.has(role, on_account(f"APPLY {each.type}")):
                needs.append(Grant("APPLY", each.type, each.name))
    return await _first_missing(scope, role, needs)


async def _warehouse_usage(scope: ImportScope, queries: Iterable[Sql]) -> Sequence[Grant]:
    """Return the privilege on the ProviderConfig's warehouse, if that ProviderConfig is known and a query needs it."""
    if not (scope.provider_user and any(map(needs_warehouse, queries))):
        return ()
    if warehouse := await scope.find_warehouse():
        return (Grant("USAGE", "WAREHOUSE", (warehouse,)),)
    raise NoUsableRole(f"reading it needs a warehouse, and the ProviderConfig has none; {PREFLIGHT_ADVICE}")


async def _first_missing(scope: ImportScope, role: Principal, needs: Iterable[Grant]) -> ListedGrant | None:
    for each in needs:
        if not await scope.roles.has(role, each):
            return ListedGrant(role, each)
    return None
