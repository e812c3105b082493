"""The objects of ACCOUNTADMIN that SYSADMIN or USERADMIN can own instead, so that Freehold can manage them.

Many accounts were built entirely as ACCOUNTADMIN, a role that Freehold never asks for. Snowflake advises against that
("Avoid using the ACCOUNTADMIN role to create objects", in "Access control best practices").
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace

from freehold.base import sql
from freehold.snowflake.access.listed_grant import ACCOUNTADMIN, Principal
from freehold.snowflake.grants.grant import OWNERSHIP
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.sql.privileges import PRIVILEGED_ROLES
from freehold.snowflake.sql.securables import SECURABLES, Scope
from freehold.snowflake.tenancy.request import runs_code
from freehold_cli.commands.importing.account.details import Details
from freehold_cli.commands.importing.account.objects import Candidate, ObjectImporter
from freehold_cli.commands.importing.account.owners import why_left_to_administrator
from freehold_cli.commands.importing.account.roles import on_account
from freehold_cli.commands.importing.account.scope import ImportScope, is_relation
from freehold_cli.commands.importing.result import ImportResult, Skipped
from freehold_cli.library.account.inventory import ListedObject, is_local_database

_SYSADMIN = Principal.role(("SYSADMIN",))
_USERADMIN = Principal.role(("USERADMIN",))
_NEW_OWNERS = {"DATABASE": _SYSADMIN, "WAREHOUSE": _SYSADMIN, "ROLE": _USERADMIN, "USER": _USERADMIN}
"""The types in the account that are transferred. Integrations and network policies control its security, and stay."""
_ADVICE = "repeat the command with --preflight --transfers, run the script that it prints, and import again"


@dataclass(frozen=True, slots=True)
class Transfer:
    """A change of the owner of one object. `type` is SQL keywords, as in GRANT."""

    type: str
    parts: tuple[str, ...]
    owner: Principal

    @property
    def statement(self) -> sql.Sql:
        """The GRANT OWNERSHIP, which keeps all other grants on the object."""
        return sql.sql(
            "GRANT OWNERSHIP ON {type} {name} TO ROLE {owner} COPY CURRENT GRANTS",
            type=sql.keywords(self.type),
            name=sql.identifier(*self.parts),
            owner=sql.identifier(*self.owner.parts),
        )


async def plan_transfers(scope: ImportScope, candidates: Sequence[Candidate]) -> list[Transfer]:
    """Return the transfers, each container before its contents. There are none if Freehold has ACCOUNTADMIN."""
    if scope.provider_role and not await why_left_to_administrator(scope, ACCOUNTADMIN):
        return []
    staying = {(kind.securable, listed.parts) for kind, listed, _ in candidates if not _may_move(scope, kind, listed)}
    transfers = set[Transfer]()
    for kind, listed, owner in candidates:
        is_possible = owner == ACCOUNTADMIN and (kind.securable, listed.parts) not in staying
        if is_possible and not await _must_stay(scope, kind, listed):
            transfers.add(Transfer(kind.securable, listed.parts, _NEW_OWNERS.get(kind.securable, _SYSADMIN)))
    return sorted(transfers, key=lambda transfer: (len(transfer.parts), transfer.type, transfer.parts))


async def limit_to_transferable(scope: ImportScope) -> ImportScope:
    """Return the scope of an import that ACCOUNTADMIN runs for a Freehold that is not installed yet.

    Freehold will lack that role. So it could never manage the SCIM integration, for example, which no script transfers.
    """
    if scope.provider_role or scope.role != ACCOUNTADMIN or scope.selection.kinds:
        return scope
    transfers = await plan_transfers(scope, await ObjectImporter(scope, Details(scope)).candidates())
    return replace(scope, transferable={(transfer.type, transfer.parts) for transfer in transfers})


async def find_hidden_users(scope: ImportScope, candidates: Sequence[Candidate]) -> list[str]:
    """Return the users of ACCOUNTADMIN that may be transferred once the role can see that they are service users.

    An administrator never is. Every account has one, which alone must not cost a further preflight.
    """
    hidden = {
        Principal("USER", listed.parts)
        for kind, listed, owner in candidates
        if kind.securable == "USER" and owner == ACCOUNTADMIN and kind.unreadable_reason(listed.row)
    }
    if not (hidden and await why_left_to_administrator(scope, ACCOUNTADMIN)):
        return []
    administrators = {member.grantee for member in await scope.roles.listings.members_of(ACCOUNTADMIN)}
    return sorted(user.name for user in hidden - administrators)


async def report_left_to_accountadmin(scope: ImportScope, candidates: Sequence[Candidate]) -> ImportResult:
    """Return a failure if a first import has left most databases, warehouses and roles to ACCOUNTADMIN, or everything.

    Every account has a few such objects, so those alone are no failure.
    """
    if scope.transferable is not None:
        return ImportResult()
    owners = {
        (kind.securable, listed.parts): owner for kind, listed, owner in candidates if _may_move(scope, kind, listed)
    }
    counted = [owner for (type_, _), owner in owners.items() if type_ in ("DATABASE", "WAREHOUSE", "ROLE")]
    left = counted.count(ACCOUNTADMIN)
    if 2 * left > len(counted):
        share = f"{left:,} of the {len(counted):,} selected databases, warehouses and roles"
    elif owners and all(owner == ACCOUNTADMIN for _, _, owner in candidates):
        share = "all selected objects"
    else:
        return ImportResult()
    with scope.recording("the objects of ACCOUNTADMIN"):
        is_left = not scope.claimed.claims and await why_left_to_administrator(scope, ACCOUNTADMIN)
        if is_left and await plan_transfers(scope, candidates):
            reason = f"ACCOUNTADMIN owns {share}, which Freehold cannot manage; {_ADVICE}"
            return ImportResult(skipped=(Skipped("the account", reason, is_failure=True),))
    return ImportResult()


def _may_move(scope: ImportScope, kind: Kind, listed: ListedObject) -> bool:
    """Return False for an object that keeps its owner, as far as its row shows.

    Code runs as its owner, and could fail with another. So does the body of a policy.
    """
    securable = kind.securable
    if kind.system_role or kind.unreadable_reason(listed.row) or not SECURABLES[securable].ownership_transferable:
        return False
    if securable == "DATABASE":
        return is_local_database(listed)
    if securable == "WAREHOUSE":
        # An administrator has created it for Freehold, which must not lose it with a manifest.
        return listed.parts[0] not in (scope.warehouse, scope.own_role)
    if kind.scope is Scope.ACCOUNT:
        return securable in _NEW_OWNERS
    has_code = runs_code(kind) or (kind.only_expressions and not is_relation(kind))
    return not (has_code or securable.endswith("POLICY") or securable in ("SECRET", "NETWORK RULE"))


async def _must_stay(scope: ImportScope, kind: Kind, listed: ListedObject) -> bool:
    """Return True if Snowflake would refuse the transfer, or if it would let USERADMIN become an administrator.

    The owner of a role can grant it to itself, and the owner of a user can set its key.
    """
    listings = scope.roles.listings
    if kind.securable == "SCHEMA" and "MANAGED ACCESS" in str(listed.row.get("options")):
        return any(future.grant.privilege == OWNERSHIP for future in await listings.future_grants_in(listed.parts))
    if kind.securable not in ("ROLE", "USER"):
        return False
    principal = Principal(kind.securable, listed.parts)
    powerful = (Principal.role((name,)) for name in (*PRIVILEGED_ROLES, *scope.provisioners, scope.own_role))
    if await scope.roles.inherits(principal, powerful) or await scope.roles.has(principal, on_account("MANAGE GRANTS")):
        return True
    return principal in listings.incomplete
