"""The objects, attachments and grants of an account that no claim selects."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace

from freehold.snowflake.access.coverage import Coverage
from freehold.snowflake.access.listed_grant import ListedGrant, Principal
from freehold_cli.commands.importing.access.resources import GRANT_KINDS
from freehold_cli.commands.importing.account.bindings import BindingImporter
from freehold_cli.commands.importing.account.details import Details
from freehold_cli.commands.importing.account.objects import ObjectImporter
from freehold_cli.commands.importing.account.read import check_selection, describe_gaps, objects_without_kind
from freehold_cli.commands.importing.account.scope import ImportScope
from freehold_cli.commands.importing.result import ImportedResource
from freehold_cli.library.account.gaps import Gap, merge_by_cause
from freehold_cli.library.account.grants import AccountGrants
from freehold_cli.library.account.inventory import ListedObject
from freehold_cli.library.account.left_alone import list_organization_principals, why_left_alone
from freehold_cli.library.account.selection import Selection


@dataclass(frozen=True)
class Unmanaged:
    """The sorted findings.

    Attributes:
        objects: Each object with its type in SQL keywords.
        attachments: The resource that would manage each policy attachment, tag value or parameter of the account.
        incomplete: One sentence for everything that could not be read.
    """

    objects: Sequence[tuple[str, ListedObject]]
    attachments: Sequence[ImportedResource]
    grants: Sequence[ListedGrant]
    incomplete: Sequence[str]


async def find_unmanaged(scope: ImportScope) -> Unmanaged:
    """Return the selected objects, attachments and grants without a claim. Raises as `read_account` does.

    What Snowflake provides, what Freehold logs in with and ownership are left out. Unlike an import, the result has
    people, the schemas of loaders, and the grants of all roles on the selected databases and schemas.
    """
    scope = await scope.without_foreign(keeps_teams=True)
    await check_selection(scope)
    details = Details(scope)
    objects = [*await ObjectImporter(scope, details).unclaimed(), *await objects_without_kind(scope)]
    attached = await BindingImporter(scope, details, reserved=(), finds_all=True).read()
    unread = {*attached.gaps, *(Gap(failure.source, failure.reason) for failure in attached.failures)}
    account = AccountGrants.of(scope.reader, scope.progress, scope.inventory)
    grants = await _unmanaged_grants(scope, account) if any(map(scope.selection.has_kind, GRANT_KINDS)) else []
    gaps = (*await describe_gaps(scope), *merge_by_cause(sorted(unread)), *account.reader.gaps)
    return Unmanaged(
        sorted(objects, key=lambda each: (each[1].parts, each[0], each[1].name.arguments or ())),
        sorted(attached.resources, key=lambda each: each.source),
        sorted(grants, key=lambda each: each.sort_key),
        tuple(map(str, gaps)),
    )


async def _unmanaged_grants(scope: ImportScope, account: AccountGrants) -> list[ListedGrant]:
    selection = scope.selection
    selected = set(await account.grantees(selection))
    names_containers = selection.databases or selection.schemas
    grantees = await account.grantees(Selection(owners=selection.owners)) if names_containers else sorted(selected)
    coverage, excluded = Coverage(scope.claimed.claims), scope.excluded_principals
    provisioners = scope.provisioners
    organization = await list_organization_principals(scope.inventory)
    grants = await account.read(grantees)
    inventory = (await account.objects(grants, by_database=False, is_folded=lambda _: False)).inventory
    return [
        each
        for each in grants
        if _is_selected(each, selection, selected)
        and not (why_left_alone(each, excluded, provisioners, organization) or coverage.holders(each, inventory))
    ]


def _is_selected(listed: ListedGrant, selection: Selection, grantees: set[Principal]) -> bool:
    """Return True for a grant to or of a selected role, or on something in a selected database or schema."""
    if selection.excludes_grant(listed):
        return False
    if listed.grantee in grantees or listed.granted_role in grantees:
        return True
    grant, containers = listed.grant, replace(selection, roles=())
    object_type = "DATABASE" if grant.future and len(grant.parts) == 1 else grant.type
    is_in_container = listed.recognized and (object_type == "DATABASE" or len(grant.parts) > 1)
    return is_in_container and not containers.is_whole_account and containers.has_object(object_type, grant.parts)
