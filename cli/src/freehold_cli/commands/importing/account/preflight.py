"""The SQL script that gives Freehold's role the needs of an import that it does not meet yet.

The role inherits the owners, so no object changes its owner. Only an owner of code can gain a privilege as well.
The objects of ACCOUNTADMIN need another owner. That is a decision of its own, so it gets a second script.
"""

from __future__ import annotations

import re
from collections.abc import AsyncIterator, Collection, Iterable, Iterator
from dataclasses import dataclass, field, replace

from freehold.base import sql
from freehold.base.identifiers import qualified_as_needed
from freehold.base.text import format_names
from freehold.snowflake.access.listed_grant import ACCOUNTADMIN, PUBLIC, ListedGrant, Principal
from freehold.snowflake.client.client import FULL_VISIBILITY_PRIVILEGES
from freehold.snowflake.grants.grant import Grant
from freehold.snowflake.grants.on_account import ACCOUNT_GRANTORS
from freehold.snowflake.kinds.all_kinds import kind_of
from freehold.snowflake.role_script import ScriptGrant, grant_options
from freehold.snowflake.sql.privileges import SYSTEM_ROLES
from freehold.snowflake.tenancy.allowlists import ADMINISTRATOR_ROLES
from freehold_cli.commands.importing.access.filters import is_public_privilege
from freehold_cli.commands.importing.access.resources import why_not_importable
from freehold_cli.commands.importing.account.details import Details
from freehold_cli.commands.importing.account.needs import MANAGE_GRANTS, Needs, find_needs
from freehold_cli.commands.importing.account.owners import (
    CODE_OF_DATABASE_ROLE,
    is_administrator,
    why_left_to_administrator,
)
from freehold_cli.commands.importing.account.read import check_selection, find_needless_gaps
from freehold_cli.commands.importing.account.roles import container_usage, on_account
from freehold_cli.commands.importing.account.scope import ImportScope
from freehold_cli.commands.importing.account.transfers import Transfer, find_hidden_users, plan_transfers
from freehold_cli.library.account.gaps import merge_by_cause
from freehold_cli.library.account.left_alone import why_left_alone
from freehold_cli.library.account.reader import TAG
from freehold_cli.library.options import DEFAULT_REPORT_ROLE

_WAREHOUSE = "FREEHOLD"
_RESOLVE_ALL = on_account("RESOLVE ALL")
_TEMPLATE_START = re.compile(r"<(?=%)|&(?=\{)|\{(?=[{%#])")
"""`snow sql` evaluates Jinja templates, even in quotes and comments ("Executing SQL statements" for Snowflake CLI)."""


@dataclass(slots=True)
class Script:
    """The result of a preflight.

    Attributes:
        role: The role that receives the grants.
        owners: The roles that the script grants to it.
        notes: Sentences for the administrator.
        problems: The reasons that the import may be incomplete even after the script.
        with_transfers: The second script. It has the transfers, and all grants that the role then lacks.
        has_transfers: True for that second script.
    """

    role: Principal
    owners: list[Principal] = field(default_factory=list)
    statements: list[ScriptGrant] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    problems: list[str] = field(default_factory=list)
    with_transfers: Script | None = None
    has_transfers: bool = False

    def grant(self, grant: Grant, purpose: str, grantee: Principal | None = None) -> None:
        """Append the GRANT of a privilege or a role, by default to `role`."""
        statement = sql.sql("GRANT {binding}", binding=sql.name_sql(grant.binding((grantee or self.role).part)))
        self.add(statement, purpose)

    def add(self, statement: sql.Sql, purpose: str = "") -> None:
        """Append a statement, or a problem if escaping or a template could make it name another object."""
        if statement.text.isprintable() and not _TEMPLATE_START.search(statement.text):
            self.statements.append(ScriptGrant(statement, purpose))
        else:
            self.problems.append(
                f"the script omits {statement}, because a name has an unprintable character or template syntax; "
                "rename that object"
            )

    def lines(self) -> Iterator[str]:
        """Yield the comments and statements. A name in a comment can contain a line break, which must be escaped.

        The second script is only a comment, because the output may be piped to a client.
        """
        return (_TEMPLATE_START.sub(r"\g<0> ", each) for each in self._lines())

    def _lines(self) -> Iterator[str]:
        if self.has_transfers:
            yield "-- Transfers the objects of ACCOUNTADMIN to SYSADMIN and USERADMIN, and keeps the grants on them."
            yield "-- Code runs as its owner, so it is not transferred. Nor are policies, integrations, administrators."
        if self.statements:
            yield f"-- Gives role {self.role.name} what it lacks for this import. Run as ACCOUNTADMIN."
        elif not self.problems:
            yield f"-- Role {self.role.name} has everything that this import needs."
        yield from (f"-- {each}" for each in self.notes)
        yield from map(str, self.statements)
        if self.with_transfers:
            yield "--"
            yield "-- To manage the objects of ACCOUNTADMIN without that role, run a separate script instead."
            yield "-- `--preflight --transfers` prints it. It keeps the grants on them, and has these statements:"
            yield from (f"--   {grant.statement};" for grant in self.with_transfers.statements)


async def plan_script(scope: ImportScope, *, transfers: bool = False) -> Script:
    """Return the script for the selection. Only queries are sent. Raises as `read_account` does.

    With `transfers`, return the second script if there is one.
    """
    scope = await replace(scope, is_preflight=True).without_foreign()
    script = await _plan_both(scope)
    if transfers and script.with_transfers:
        script = script.with_transfers
    if script.statements and script.role.name in set(SYSTEM_ROLES) - {"ACCOUNTADMIN"}:
        problem = (
            f"role {script.role.name} lacks privileges, and a system role should get no more. The import only reads, "
            "so run it with --login-role ACCOUNTADMIN, or install Freehold and run it with the role of Freehold"
        )
        return Script(script.role, problems=[problem])
    if script.statements and script.role.name == DEFAULT_REPORT_ROLE:
        problem = (
            f"role {script.role.name} must stay read-only, and an import needs the roles that own the objects; use "
            "Freehold's role or an administrator's with --login-role"
        )
        return Script(script.role, problems=[problem])
    if script.statements and scope.provider_role is None and script.role != ACCOUNTADMIN:
        script.notes.append("Run this only if that is Freehold's own role. The role of a pipeline must stay read-only.")
    if unread := sorted(each.name for each in scope.roles.listings.incomplete if each.is_role):
        script.problems.append(
            f"the grants of {format_names(unread)} cannot all be read; check what each role in the script inherits"
        )
    needless = find_needless_gaps(scope)
    gaps = (gap for gap in (*scope.inventory.gaps, *sorted(scope.gaps)) if gap not in needless)
    failed = (gap for gap in gaps if not gap.needs_privileges)
    script.problems += (f"could not read {gap}" for gap in merge_by_cause(failed))
    return script


async def _plan_both(scope: ImportScope) -> Script:
    reader = scope.reader
    if not await reader.snowflake.can_see_all_objects(reader.settings, TAG):
        script = Script(Principal.role((reader.session.role,)))
        script.grant(_RESOLVE_ALL, "to list all objects and their owners")
        script.problems.append(
            f"role {script.role.name} cannot list all objects; run the script, and repeat the preflight"
        )
        return script
    await check_selection(scope)
    details = Details(scope)
    needs = await find_needs(scope, details)
    script = await _plan_grants(scope, needs)
    if transfers := await plan_transfers(scope, needs.candidates):
        script.with_transfers = await _plan_with_transfers(scope, details, transfers)
    notes = [note async for note in _describe_hidden_users(scope, needs)]
    for variant in filter(None, (script, script.with_transfers)):
        variant.notes += notes
    return script


async def _describe_hidden_users(scope: ImportScope, needs: Needs) -> AsyncIterator[str]:
    """Yield a note for each decision that needs the types of users, which the role sees only after the script."""
    if users := await find_hidden_users(scope, needs.candidates):
        yield (
            f"The role cannot see yet if these are service users: {format_names(users)}. To transfer those too, run "
            "this script, and then that of `--preflight --transfers` again."
        )
    principals = [*await scope.inventory.objects(kind_of("ROLE")), *await scope.inventory.objects(kind_of("USER"))]
    if owners := sorted({found.owner for found in principals if found.owner and scope.may_be_provisioner(found.owner)}):
        yield (
            f"The role cannot see yet if SCIM acts through these roles: {format_names(owners)}. Run this script, and "
            "repeat the preflight."
        )


async def _plan_with_transfers(scope: ImportScope, details: Details, transfers: Collection[Transfer]) -> Script:
    """Return the transfers, followed by the script for the account as it is after them."""
    new_owners = {(transfer.type, transfer.parts): transfer.owner for transfer in transfers}
    needs = await find_needs(scope, replace(details, new_owners=new_owners))
    # The role will inherit the owners of these objects.
    needs.privileges = {
        grant: purpose for grant, purpose in needs.privileges.items() if (grant.type, grant.parts) not in new_owners
    }
    script = Script(scope.role)
    for transfer in transfers:
        script.add(transfer.statement)
    grants = await _plan_grants(scope, needs)
    statements = script.statements + grants.statements
    return replace(grants, statements=statements, problems=script.problems + grants.problems, has_transfers=True)


async def _plan_grants(scope: ImportScope, needs: Needs) -> Script:
    script = Script(scope.role)
    await _add_owners(scope, script, needs)
    privileges = dict(needs.privileges)
    sees_all = await _will_have_any(scope, script, map(on_account, sorted(FULL_VISIBILITY_PRIVILEGES)))
    if not sees_all and MANAGE_GRANTS not in privileges:
        privileges[_RESOLVE_ALL] = "to list all objects"
    usage = None
    if needs.warehouse and (problem := await _why_no_warehouse(scope)):
        script.problems.append(problem)
    elif needs.warehouse:
        usage = Grant("USAGE", "WAREHOUSE", (await scope.find_warehouse() or _WAREHOUSE,))
        privileges[usage] = f"for the queries of {format_names(sorted(needs.warehouse))}"
        await _add_warehouse(scope, script, usage.parts[0])
    inherited = await _add_code_owners(scope, script, needs, usage)
    wanted = sorted(privileges.keys() - inherited, key=lambda each: (each.type, each.parts, each.privilege))
    held = await scope.progress.map("Checking privileges", lambda each: _will_have_any(scope, script, [each]), wanted)
    for each, is_held in zip(wanted, held, strict=True):
        if not is_held:
            script.grant(each, privileges[each])
    await _add_grant_options(scope, script, needs)
    return script


async def _add_grant_options(scope: ImportScope, script: Script, needs: Needs) -> None:
    """Add the grant option of each imported account privilege. Without it, removing the manifest revokes nothing."""
    grantors = [Principal.role((name,)) for name in ACCOUNT_GRANTORS]
    if not needs.grantees or await scope.roles.inherits(script.role, grantors):
        return
    listed = await scope.roles.account_grants()
    grantees = needs.grantees - {ACCOUNTADMIN, scope.report_role}
    imported = {each.grant.privilege for each in listed if each.grantee in grantees and _is_imported(scope, each)}
    for privilege in sorted(imported):
        holders = [each.grantee for each in listed if each.grant_option and each.grant.privilege == privilege]
        if not (holders and any([await scope.roles.inherits(role, holders) for role in (script.role, *script.owners)])):
            (grant,) = grant_options([privilege], script.role.parts[0])
            script.add(grant.statement, "to grant and revoke it for other roles")


def _is_imported(scope: ImportScope, listed: ListedGrant) -> bool:
    """Return True if the import declares a privilege of a selected role on the account."""
    if is_public_privilege(listed):
        return PUBLIC.name in scope.selection.roles and not why_not_importable(listed)
    return not why_left_alone(listed, scope.excluded_principals, ())


async def _add_owners(scope: ImportScope, script: Script, needs: Needs) -> None:
    missing = []
    for owner, objects in sorted(needs.owners.items()):
        if await scope.roles.inherits(scope.role, [owner]):
            continue
        names = format_names(sorted(objects))
        if await why_left_to_administrator(scope, owner):
            script.notes.append(f"The import leaves these to {owner.name}: {names}.")
        elif reason := await _why_not_granted(scope, owner):
            script.problems.append(f"role {owner.name} owns {names}, but {reason}")
        else:
            missing.append(owner)
    for owner in missing:
        if not any([await scope.roles.inherits(each, [owner]) for each in missing if each != owner]):
            script.owners.append(owner)
            script.grant(Grant("USAGE", owner.type, owner.parts), f"owns {format_names(sorted(needs.owners[owner]))}")


async def _add_code_owners(scope: ImportScope, script: Script, needs: Needs, warehouse: Grant | None) -> set[Grant]:
    """Let each owner of code read its objects, because no other role may manage them. Return the granted privileges."""
    granted = set[tuple[Principal, Grant]]()
    for owner, kind, container in sorted(needs.code):
        if owner.type != "ROLE":
            code = f"a {kind} in {qualified_as_needed(container)}"
            script.problems.append(f"the owner of {code} is database role {owner.name}, {CODE_OF_DATABASE_ROLE}")
            continue
        wanted = container_usage(container)
        if warehouse and kind in needs.warehouse:
            wanted.append(warehouse)
        for each in wanted:
            if (owner, each) not in granted and not await scope.roles.has(owner, each):
                granted.add((owner, each))
                script.grant(each, f"{kind} is read with its owner; every member of that role gains this", owner)
    return {each for _, each in granted}


async def _why_not_granted(scope: ImportScope, owner: Principal) -> str:
    if await is_administrator(scope, owner):
        return "is too powerful for Freehold's role; select other owners with --owner"
    if await scope.roles.inherits(owner, [scope.role]):
        return (
            f"it inherits {scope.role.name}, so the grant would be a cycle; move {scope.role.name} below ACCOUNTADMIN"
        )
    return ""


async def _will_have_any(scope: ImportScope, script: Script, grants: Iterable[Grant]) -> bool:
    for grant in grants:
        for role in (script.role, *script.owners):
            if await scope.roles.has(role, grant):
                return True
    return False


async def _why_no_warehouse(scope: ImportScope) -> str:
    """Return a problem if the script would choose a warehouse that a team owns, or an empty string."""
    if await scope.find_warehouse():
        return ""
    for each in await scope.inventory.objects(kind_of("WAREHOUSE")):
        if each.parts == (_WAREHOUSE,) and each.owner not in (*ADMINISTRATOR_ROLES, *scope.role.parts):
            return (
                f"role {each.owner} owns warehouse {_WAREHOUSE}, and could monitor Freehold's queries; choose a "
                "warehouse with spec.warehouse of the ProviderConfig"
            )
    return ""


async def _add_warehouse(scope: ImportScope, script: Script, warehouse: str) -> None:
    """Create the warehouse if it does not exist, and make it the user's default if the login has none."""
    name = sql.identifier(warehouse)
    if all(each.parts != (warehouse,) for each in await scope.inventory.objects(kind_of("WAREHOUSE"))):
        create = sql.sql(
            "CREATE WAREHOUSE IF NOT EXISTS {name} WAREHOUSE_SIZE = XSMALL AUTO_SUSPEND = 60 "
            "INITIALLY_SUSPENDED = TRUE",
            name=name,
        )
        script.add(create, "uses credits while it runs")
    if not await scope.find_warehouse():
        alter = sql.sql("ALTER USER {user} SET DEFAULT_WAREHOUSE = {name}", user=sql.identifier(scope.user), name=name)
        script.add(alter)
        script.notes.append(
            f"Then set spec.warehouse to {warehouse} in the ProviderConfig, whose open sessions have none."
        )
