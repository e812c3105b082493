"""Import of an account: its objects, their bindings, the access of its roles, and what could not be imported."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace

from freehold.base.identifiers import display_name
from freehold.base.identity import Name
from freehold.base.text import format_names
from freehold.snowflake.access.listed_grant import Principal, parse_disabled
from freehold.snowflake.grants.entries import Parts
from freehold.snowflake.kinds.all_kinds import KINDS, kind_of
from freehold.snowflake.sql.reserved_names import is_reserved_name
from freehold.snowflake.sql.securables import SCHEMA_LISTINGS, SECURABLES, Scope
from freehold_cli.commands.importing.access.filters import Addition, GrantFilter
from freehold_cli.commands.importing.access.read import read_access
from freehold_cli.commands.importing.account.bindings import BindingImporter
from freehold_cli.commands.importing.account.claimed import is_person
from freehold_cli.commands.importing.account.details import Details
from freehold_cli.commands.importing.account.facts import read_facts
from freehold_cli.commands.importing.account.foreign import ObjectKey
from freehold_cli.commands.importing.account.needs import describe_filtered, find_needs
from freehold_cli.commands.importing.account.objects import ObjectImporter, kinds_by_listing
from freehold_cli.commands.importing.account.omissions import report_bundles, report_unread_bindings
from freehold_cli.commands.importing.account.scope import REPORT_ROLE_REASON, ImportScope, is_deployed, is_relation
from freehold_cli.commands.importing.account.transfers import limit_to_transferable, report_left_to_accountadmin
from freehold_cli.commands.importing.result import ImportedResource, ImportResult
from freehold_cli.library.account.gaps import Gap, merge_by_cause
from freehold_cli.library.account.inventory import ListedObject, ListedType
from freehold_cli.library.account.reader import TAG
from freehold_cli.library.account.selection import Selection


class NothingSelected(LookupError):
    """A database, schema or role in the selection matches no object. The message names the option."""


async def read_account(
    scope: ImportScope, addition: Addition | None = None, *, for_repository: bool = False
) -> ImportResult:
    """Return resources for everything that is selected. Only queries are sent.

    `addition` describes the repository that the resources are added to, if there is one. `for_repository` leaves out
    the objects that only an administrator will ever manage, so that the take-over needs no such role.

    Raises:
        NothingSelected: A name in the selection is misspelled, or its object is not visible.
        LoginFailed: The login is lost.
    """
    scope = await scope.without_foreign()
    await check_selection(scope)
    scope = await limit_to_transferable(scope) if for_repository else scope
    reader, details = scope.reader, Details(scope)
    objects = ObjectImporter(scope, details)
    imported = await objects.read()
    excluded = scope.excluded_principals
    if scope.report_role:
        excluded = {scope.report_role: REPORT_ROLE_REASON} | excluded
    relations = {resource.name for resource in imported.resources if is_relation(KINDS[resource.kind])}
    bindings = BindingImporter(scope, details, objects.reserved, objects.omitted, relations)
    results = [
        imported,
        await report_unread_bindings(scope, imported.resources),
        await report_bundles(scope),
        await bindings.read(objects.separated),
        await read_access(
            reader,
            scope.selection,
            scope.inventory,
            scope.progress,
            scope.claimed.claims,
            excluded,
            provisioners=scope.provisioners,
            may_be_provisioner=scope.may_be_provisioner,
            skips_user=lambda user: not scope.selection.kinds and is_person(user),
            grant_filter=await _build_filter(scope, relations, objects.ownerless, addition),
        ),
    ]
    types = tuple(each for each, _ in await objects_without_kind(scope))
    needs = await find_needs(scope, details)
    result = ImportResult.merge((*results, await report_left_to_accountadmin(scope, needs.candidates)))
    resources = tuple(resource for resource in result.resources if not _is_dropped(scope, resource))
    result = replace(result, resources=resources, types_without_kind=types)
    facts = await read_facts(scope, result)
    # A gap in the listing of tables can also be the cause of one in the access.
    needless = find_needless_gaps(scope) if not result.gaps else set()
    listed = (gap for gap in await describe_gaps(scope) if gap not in needless)
    gaps = (*await describe_filtered(scope, needs), *await _describe_undecided(scope), *listed)
    return replace(result, gaps=tuple(merge_by_cause((*result.gaps, *gaps))), facts=facts)


async def _build_filter(
    scope: ImportScope, relations: Collection[Parts], ownerless: Collection[ObjectKey], addition: Addition | None
) -> GrantFilter:
    """Return the filter for the grants. `relations` and `ownerless` are the results of `ObjectImporter`."""
    users = await scope.inventory.objects(kind_of("USER"))
    disabled = parse_disabled(user.row for user in users)
    has_all_users = not scope.inventory.has_gap(kind_of("USER"))
    return GrantFilter(
        own=(Principal.role((scope.own_role,)), Principal("USER", (scope.own_user,))),
        foreign={*ownerless, *scope.foreign.reasons},
        is_declared=lambda name: name in relations or scope.identity("TABLE", Name(name)).hash in scope.claimed.hashes,
        addition=addition,
        disabled=lambda user: user in disabled or not has_all_users,
    )


def find_needless_gaps(scope: ImportScope) -> set[Gap]:
    """Return the gaps of the listings that only count the skipped objects for the summary, such as that of agents.

    The listing of views is needed, because it finds the markers of a registry.
    """
    unrequested = (listed for listed, kinds in kinds_by_listing().items() if not any(map(scope.is_requested, kinds)))
    keywords = {listed.keywords for listed in unrequested if all(map(is_deployed, kinds_by_listing()[listed]))}
    keywords.discard(ListedType.of(kind_of("VIEW")).keywords)
    return {gap for (listed, _), gap in scope.inventory.failures.items() if listed in keywords}


async def _describe_undecided(scope: ImportScope) -> list[Gap]:
    """Return a gap for the schemas that are left out because users are hidden. A failed listing is a gap already."""
    undecided = (await scope.schemas()).undecided
    if not undecided or scope.inventory.has_gap(kind_of("USER")):
        return []
    names = format_names(sorted(map(display_name, undecided)))
    return [Gap(f"the default roles of service users, which show whether a loader owns {names}")]


def _is_dropped(scope: ImportScope, resource: ImportedResource) -> bool:
    """Return True for an object that was read before it or its container was dropped. It would be created again."""
    kind = KINDS[resource.kind]
    return not kind.has_bindings and scope.inventory.is_dropped(kind.object_type, resource.name)


async def describe_gaps(scope: ImportScope) -> tuple[Gap, ...]:
    """Return a gap for everything that the listings so far may lack."""
    reader, gaps = scope.reader, [*scope.claimed.gaps, *scope.inventory.gaps]
    subject = f"objects on which role {reader.session.role} has no privilege"
    with scope.recording(subject):
        if not await reader.snowflake.can_see_all_objects(reader.settings, TAG):
            gaps.append(Gap(f"{subject}; to list them, use a role with RESOLVE ALL or MANAGE GRANTS"))
    return (*gaps, *sorted(scope.gaps))


async def check_selection(scope: ImportScope) -> None:
    """Raise NothingSelected if a name in the selection matches no object. After a failed listing, it may match one."""
    selection = scope.selection
    patterns = (
        *(("--database", each, "DATABASE", Selection(databases=(each,))) for each in selection.databases),
        *(("--schema", each, "SCHEMA", Selection(schemas=(each,))) for each in selection.schemas),
        *(("--role", each, "ROLE", Selection(roles=(each,))) for each in selection.roles),
        *(("--owner", each, "ROLE", Selection(roles=(each,))) for each in selection.owners),
    )
    for option, pattern, type_, alone in patterns:
        found = await _list_candidates(scope, type_, alone)
        has_gap = scope.inventory.has_gap(kind_of(type_)) or scope.inventory.has_gap(kind_of("DATABASE"))
        if not (has_gap or any(alone.has_object(type_, each.parts) for each in found)):
            text = pattern if isinstance(pattern, str) else ".".join(pattern)
            raise NothingSelected(
                f"{option}: no {type_.lower()} that role {scope.reader.session.role} can see matches {text}; check the "
                "name, and double-quote it if it has lowercase letters"
            )


async def _list_candidates(scope: ImportScope, object_type: str, selection: Selection) -> Sequence[ListedObject]:
    """Return the objects that a selection may match. Schemas are listed only in the databases that it names."""
    inventory = scope.inventory
    if object_type != "SCHEMA":
        return await inventory.objects(kind_of(object_type))
    databases = [found.parts for found in await inventory.databases() if selection.reaches_database(found.parts[0])]
    listings = await scope.progress.map("Listing objects", inventory.schemas, databases)
    return [schema for listing in listings for schema in listing]


async def objects_without_kind(scope: ImportScope) -> tuple[tuple[str, ListedObject], ...]:
    """Return each selected object that no kind manages, with its type. A type that Snowflake refuses is omitted."""
    if scope.selection.kinds and len(scope.selection.kinds) < len(KINDS):
        return ()
    managed = {each.securable for each in KINDS.values()}
    types = [
        (
            each.keyword,
            ListedType(each.plural, Scope.SCHEMA if each.scope is Scope.SCHEMA else Scope.ACCOUNT, is_optional=True),
        )
        for each in SECURABLES.values()
        if each.keyword not in managed and (each.plural in SCHEMA_LISTINGS or each.scope is Scope.ACCOUNT)
    ]
    listings = await scope.progress.map("Listing objects", lambda each: scope.listed(each[1], each[0]), types)
    return tuple(
        (keyword, each)
        for (keyword, _), listed in zip(types, listings, strict=True)
        for each in listed
        if scope.selection.has_owner(each.owner) and not is_reserved_name(each.parts)
    )
