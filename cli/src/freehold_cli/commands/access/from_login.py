"""Reads the part of an account that one question needs, and answers it."""

from __future__ import annotations

import asyncio
from dataclasses import replace
from functools import partial

from freehold.base.clock import utc_now
from freehold.kube.errors import ApiError, Forbidden
from freehold.kube.objects import Key
from freehold.snowflake.access.coverage import Coverage
from freehold.snowflake.access.graph import Privilege
from freehold.snowflake.access.listed_grant import ListedGrant, Principal
from freehold.snowflake.kinds.all_kinds import kind_of
from freehold_cli.commands.access import answer
from freehold_cli.commands.access.answer import Answer, Reached
from freehold_cli.commands.access.dependents import DEPENDENCIES, list_existing, read_dependencies
from freehold_cli.commands.access.options import Subject
from freehold_cli.commands.access.question import Question, Sources
from freehold_cli.commands.access.surroundings import SurroundingsReader
from freehold_cli.commands.access.views import find_usable_views, find_view_sources, has_own_grant
from freehold_cli.library import console
from freehold_cli.library.account.gaps import merge_by_cause
from freehold_cli.library.account.grant_listings import Listing
from freehold_cli.library.account.grants import AccountGrants
from freehold_cli.library.account.hierarchy import read_reach
from freehold_cli.library.account.login.claims import read_owning_claims
from freehold_cli.library.account.login.progress import show_progress
from freehold_cli.library.account.login.session import Login
from freehold_cli.library.account.reach import Reach
from freehold_cli.library.account.recorded_grants import TO_USERS
from freehold_cli.library.account.users import find_user_name
from freehold_cli.library.account.view_dependencies import WITHOUT_VIEWS
from freehold_cli.library.manifests.clone import read_declaring_lines
from freehold_cli.library.options import DEFAULT_REPORT_ROLE
from freehold_cli.library.platform.accounts import names_of
from freehold_cli.library.views import View, ViewDependencies


async def ask_account(question: Question, login: Login) -> Answer:
    """Return the answer. Exit if the subject is not found."""
    limits: list[str] = []
    session = login.reader.session
    lines = read_declaring_lines(utc_now(), limits, names=names_of(session.name, session.key))
    with show_progress() as progress:
        account = AccountGrants.of(login.reader, progress)
        account.reader.declared.add(lines.find_role_grants() if lines else ())
        reading_claims = asyncio.create_task(_read_coverage(login, account))
        try:
            found = await _read(question, login, account)
            coverage, reason = await reading_claims
        finally:
            reading_claims.cancel()
    if reason:
        console.warning(f"the resources that select the grants are not shown, because {reason}")
    result = answer.build(question, found, Sources(partial(_find_resources, coverage) if coverage else None, lines))
    # A missing privilege or warehouse is a warning. Any other error is a gap, which has its own message.
    if not result.follows_views and DEPENDENCIES not in account.reader.failed:
        console.warning(WITHOUT_VIEWS.describe(login.reader.warehouse_problem))
    return replace(
        result, limits=[*result.limits, *limits], problems=[str(gap) for gap in merge_by_cause(account.gaps)]
    )


async def _read(question: Question, login: Login, account: AccountGrants) -> answer.Found:
    reader = SurroundingsReader(login.reader, account)
    found: answer.Found | None
    if question.subject is Subject.TABLE:
        found = await reader.read_table(question.parts)
    elif question.is_about_container:
        found = await reader.read_container(question.parts)
    elif question.subject is Subject.USER:
        user = Principal("USER", (await find_user_name(login.reader, question.text),))
        found = await _read_principal(login, account, user)
    else:
        found = await _read_principal(login, account, question.principal)
    if found is None:
        raise _not_found(login, str(question))
    return found


async def _read_principal(login: Login, account: AccountGrants, subject: Principal) -> Reached:
    reach, dependencies = await asyncio.gather(read_reach(account, subject), read_dependencies(login.reader, account))
    own: list[ListedGrant] | None = []
    is_hidden = await _has_only_visible_roles(account, subject)
    if is_hidden:
        account.reader.forget_hidden(subject)
        own = await account.read_recorded(login.reader, TO_USERS)
        privileges = [listed for listed in own or () if listed.grantee == subject and not listed.granted_role]
        reach = await read_reach(account, subject, privileges)
    if account.reader.is_not_found(Listing.to(subject)):
        raise _not_found(login, str(subject))
    through_views = None if dependencies is None else await _read_view_sources(account, dependencies, reach)
    is_recorded = is_hidden and own is not None
    return Reached(reach, through_views, lacks_user_privileges=own is None, has_recorded_privileges=is_recorded)


async def _read_view_sources(
    account: AccountGrants, dependencies: ViewDependencies, reach: Reach
) -> dict[Privilege, View]:
    usable = find_usable_views(reach, dependencies)
    if not (sources := dependencies.sources_of(usable)):
        return {}
    # A source that reads others is a step to further tables, so it must be known to exist.
    needed = (key for key in sources if dependencies.direct_sources(key) or not has_own_grant(reach, key))
    listed = await list_existing(account, {*needed, *(view.key for view in usable)}, dependencies)
    return find_view_sources(reach, dependencies, usable, {key: grants[0].type for key, grants in listed.items()})


async def _has_only_visible_roles(account: AccountGrants, subject: Principal) -> bool:
    """Return True for a user whose grants are hidden from the role for reports, which sees the members of all roles."""
    if subject.type != "USER" or Listing.to(subject) not in account.reader.hidden:
        return False
    if all(user.parts != subject.parts for user in await account.inventory.objects(kind_of("USER"))):
        return False
    return (await account.inventory.visibility()).lacks_user_privileges


def _not_found(login: Login, subject: str) -> Exception:
    return console.fail(
        f"{subject} does not exist, or role {login.reader.session.role} cannot see its grants; check the name, or "
        f"use `--connection NAME --login-role {DEFAULT_REPORT_ROLE}` with the role from `freehold role-script --report`"
    )


async def _read_coverage(login: Login, account: AccountGrants) -> tuple[Coverage | None, str]:
    """Return the claims, or the reason that they cannot be read. From then on, their roles are read ahead."""
    if login.skips_cluster:
        return None, ""
    if not login.cluster:
        return None, "no cluster with Freehold was found; check --context"
    try:
        coverage = Coverage(await read_owning_claims(login))
    except Forbidden:
        return None, "you may not list claims; ask for the ClusterRole freehold-claims-view"
    except ApiError as error:
        return None, f"the claims cannot be listed: {error}"
    account.reader.declared.add(coverage.find_role_grants())
    return coverage, ""


def _find_resources(coverage: Coverage, listed: ListedGrant) -> list[Key]:
    return [holder.resource_key for holder in coverage.holders(listed)]
