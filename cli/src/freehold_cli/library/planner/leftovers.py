"""Describes the resources of a namespace that have no manifest and that nothing prunes, and the access that they keep.

An apply without pruning leaves them behind. If one grants what the change removes, the access stays although it has
left Git.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from contextlib import suppress

from freehold.base.clock import utc_now
from freehold.base.identity import Name
from freehold.base.text import format_names
from freehold.catalog.resolve import Resolved, resolve
from freehold.kube.objects import Key, Object
from freehold.snowflake.client.effects import Created, Dropped
from freehold.snowflake.grants.expiration import has_passed
from freehold.snowflake.grants.grant import ROLE_TYPES, Grant, Grantee
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.model.spec import RoleSpec
from freehold_cli.library.dry_run.later_access import DeclaredAccess, EarlierAccess, read_declared
from freehold_cli.library.dry_run.reconciler import DryRun
from freehold_cli.library.planner.access.section import group_by_account
from freehold_cli.library.planner.removals import Removals
from freehold_cli.library.planner.request import PlanRequest
from freehold_cli.library.planning.apply_set import Ref, keeps_access_on_deletion
from freehold_cli.library.planning.cluster import PlanApi
from freehold_cli.library.planning.output import Leftover, PlanEntry

_ObjectName = tuple[str, str, tuple[str, ...]]
"""The account, the type and the name parts."""

_HASH_LENGTH = 12

_NO_ACCESS = "gives no access after this change"

_REMOVE_ORPHAN = """--type merge -p '{"spec":{"deletionPolicy":null}}'"""


async def describe_leftovers(
    api: PlanApi,
    run: DryRun,
    request: PlanRequest,
    entries: Sequence[PlanEntry],
    *,
    deleted: Collection[Key],
    earlier: Sequence[DeclaredAccess],
) -> list[Leftover]:
    """Return the leftovers after the dry run. `earlier` is the access that the changed resources declared before it."""
    resources = request.inventory.leftovers if request.inventory else ()
    resources = [resource for resource in resources if resource.key not in deleted]
    declared = {item.key: await read_declared(run.deps, item) for item in resources if item.kind in KINDS}
    dropped = await find_dropped(run, entries) if any(declared.values()) else set()
    kept = {key: in_effect(access, dropped) for key, access in declared.items()}
    remaining: list[DeclaredAccess] = []
    managed_roles: list[tuple[str, Grantee]] = []
    if any(kept.values()):
        for key in (*request.declared, *request.rejected):
            if key.kind in KINDS and (resource := await api.find(key)):
                remaining += await read_declared(run.deps, resource)
                managed_roles += await _read_roles(run, resource)
    undeclared = [item for access in kept.values() for item in access]
    removals = Removals(in_effect(earlier, ()), in_effect(remaining, dropped), undeclared)
    described = []
    for resource in resources:
        access = kept.get(resource.key, [])
        defeat = _describe_defeat(access, removals)
        effect = _NO_ACCESS if declared.get(resource.key) and not access else _describe(resource, access)
        leftover = Leftover(resource.key, defeat or effect, _commands(resource), bool(defeat), effect == _NO_ACCESS)
        hashes = frozenset(item.identity.hash[:_HASH_LENGTH] for item in removals.find_beyond_manifests(access))
        gives_role = bool(hashes) and removals.gives_role(access, managed_roles)
        described.append(leftover._replace(gives_role=gives_role, access_hashes=hashes))
    return described


def in_effect(declared: Iterable[DeclaredAccess], dropped: Collection[_ObjectName]) -> list[DeclaredAccess]:
    """Return the access that has not expired, and does not end with one of the `dropped` objects."""
    now = utc_now()
    return [item for item in declared if not (has_passed(item.until, now) or _is_dropped(item, dropped))]


async def _read_roles(run: DryRun, resource: Object) -> list[tuple[str, Grantee]]:
    """Return the role that a resource manages, with its account. Other kinds and invalid specs have none."""
    kind = KINDS[resource.kind]
    if issubclass(kind.spec, RoleSpec):
        with suppress(ValueError):
            resolved = await resolve(kind, resource.namespace, resource.parsed(kind.spec), run.deps.store.get)
            if isinstance(resolved, Resolved):
                return [(identity.account, Grantee.role(identity.parts)) for identity in resolved.identities or ()]
    return []


async def find_dropped(run: DryRun, entries: Sequence[PlanEntry]) -> set[_ObjectName]:
    """Return the objects that the plan drops, and does not create again."""
    dropped = set[_ObjectName]()
    for account in await group_by_account(run, entries, ()):
        for effect in account.effects:
            if isinstance(effect, Dropped) and not effect.target.binding and not effect.target.arguments:
                dropped.add((account.key, effect.kind.securable, effect.target.parts))
            elif isinstance(effect, Created):
                dropped.discard((account.key, effect.kind.securable, effect.target.parts))
    return dropped


def _is_dropped(access: DeclaredAccess, dropped: Collection[_ObjectName]) -> bool:
    """Return True if a grant ends with its grantee, its role or object, or the schema or database of that."""
    selector = access.selector
    names = [(access.grantee.type, access.grantee.parts)]
    if not selector.on_container:
        names.append((selector.type, selector.parts))
    if selector.on_container or len(selector.parts) > 1:
        names += [("DATABASE", selector.parts[:1]), ("SCHEMA", selector.parts[:2])]
    return any((access.identity.account, *name) in dropped for name in names)


def _describe_defeat(kept: Sequence[DeclaredAccess], removals: Removals) -> str:
    """Return the way in which a leftover defeats a removal, or an empty text if it is unrelated to the change."""
    if repeated := removals.find_repeated(kept):
        return f"keeps {_format(repeated)}, which this change removes"
    if roles := removals.find_of_leavers(kept):
        return f"keeps {format_access(roles)}, whose last declared role this change removes"
    if inherited := removals.find_inherited(kept):
        return f"keeps {format_access(kept)}, and so {_format(inherited)}, which this change removes"
    return ""


def format_access(access: Iterable[DeclaredAccess]) -> str:
    """Return the grants of some access, such as `role "ANALYST" for user "JO"`."""
    everything = EarlierAccess((), ())
    return _format((item.grantee, grant) for item in access for grant in everything.find_new_grants(item))


def _describe(resource: Object, access: Sequence[DeclaredAccess]) -> str:
    if access:
        return f"keeps {format_access(access)}"
    name = resource.spec.get("name")
    if resource.kind == "User":
        return f"keeps the user {name}" + ("" if resource.spec.get("disabled") else " enabled")
    if resource.kind in KINDS and KINDS[resource.kind].credential:
        return "keeps a credential valid"
    return f"still manages {name or 'its object'}"


def _format(grants: Iterable[tuple[Grantee, Grant]]) -> str:
    texts = set()
    for grantee, grant in grants:
        target = f"{grant.type.lower()} {Name(grant.parts)}" if grant.parts else "the account"
        if grant.future:
            each = "each" if grant.is_inherited else "each future"
            target = f"{each} {grant.type.lower()} in {Name(grant.parts)}"
        texts.add(
            f"{target} for {grantee}" if grant.type in ROLE_TYPES else f"{grant.privilege} on {target} for {grantee}"
        )
    return format_names(sorted(texts)) if texts else ""


def _commands(resource: Object) -> str:
    """Return the commands that delete a resource. With `Orphan`, the deletion alone would leave its access."""
    ref = Ref.of(resource)
    if keeps_access_on_deletion(resource):
        return f"{ref.command('patch', _REMOVE_ORPHAN)} and {ref.command('delete')}"
    return ref.command("delete")
