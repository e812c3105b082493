"""Answers one question from a snapshot, as a login would have at its time. No clock is read."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from freehold.base.text import format_time
from freehold.snowflake.access.graph import Privilege, select_on
from freehold.snowflake.access.listed_grant import Principal
from freehold_cli.commands.access import answer
from freehold_cli.commands.access.answer import Answer, Reached
from freehold_cli.commands.access.container_access import ListedContainer
from freehold_cli.commands.access.options import Subject
from freehold_cli.commands.access.others import Surroundings
from freehold_cli.commands.access.question import Question, Sources
from freehold_cli.commands.access.tree import Node, Styled
from freehold_cli.commands.access.views import find_usable_views, find_view_sources
from freehold_cli.library import console
from freehold_cli.library.account.inventory import is_system_database
from freehold_cli.library.account.reach import cut_reach
from freehold_cli.library.account.snapshot import WITHOUT_ALL_TYPES, Snapshot
from freehold_cli.library.account.users import match_user_name
from freehold_cli.library.account.view_dependencies import TABLE_TYPES
from freehold_cli.library.manifests.clone import read_declaring_lines
from freehold_cli.library.platform.accounts import names_of
from freehold_cli.library.rules.exposure import Exposure
from freehold_cli.library.views import Parts


def ask_snapshot(question: Question, snapshot: Snapshot) -> Answer:
    """Return the answer. Exit if the subject is not found."""
    found = _find(question, snapshot)
    limits: list[str] = []
    names = names_of(snapshot.account, snapshot.account_key)
    lines = read_declaring_lines(snapshot.taken_at, limits, snapshot.commit, names=names)
    result = answer.build(question, found, Sources(snapshot.resources_of if snapshot.has_cluster else None, lines))

    def draw() -> Node:
        tree = result.draw()
        tree.remarks += (Styled(snapshot.title, "cyan"),)
        return tree

    taken = {"account": snapshot.account, "takenAt": format_time(snapshot.taken_at), "commit": snapshot.commit or None}
    return replace(
        result,
        draw=draw,
        document=lambda: {"snapshot": taken, **result.document()},
        limits=[*_find_unknown(question, snapshot), *result.limits, *limits],
        problems=snapshot.incomplete,
    )


def _find(question: Question, snapshot: Snapshot) -> answer.Found:
    name = question.parts
    if question.subject is Subject.TABLE:
        if select := _find_table(snapshot, name):
            return select, _surroundings(snapshot, [name])
    elif question.is_about_container:
        if is_system_database(name[0]):
            raise console.fail(f"a snapshot lacks the contents of Snowflake's own database {name[0]}; use a login")
        if listed := _find_container(snapshot, name):
            tables = (select.grant.parts for select in listed.tables)
            return listed, _surroundings(snapshot, [*listed.schemas, *tables])
    elif (principal := _find_principal(question, snapshot)) in snapshot.graph.principals:
        return _find_reached(snapshot, principal)
    cause = "the snapshot is incomplete, so it may have existed" if snapshot.incomplete else "check the name"
    raise console.fail(f"{question} is not in the {snapshot.title}; {cause}")


def _find_principal(question: Question, snapshot: Snapshot) -> Principal:
    if question.subject is not Subject.USER:
        return question.principal
    return Principal("USER", (match_user_name(question.text, (user.parts[0] for user in snapshot.users)),))


def _find_reached(snapshot: Snapshot, subject: Principal) -> Reached:
    reach = cut_reach(snapshot.graph, subject)
    through_views = None
    if (views := snapshot.views) is not None:
        types = {listed.parts: listed.type for listed in snapshot.objects}
        types.update((view.key, view.type) for view, _ in views.edges)
        through_views = find_view_sources(reach, views, find_usable_views(reach, views), types)
    is_user = subject.type == "USER"
    return Reached(
        reach,
        through_views,
        lacks_user_privileges=is_user and snapshot.lacks_user_privileges,
        has_recorded_privileges=is_user and snapshot.has_recorded_user_privileges,
    )


def _find_table(snapshot: Snapshot, name: Parts) -> Privilege | None:
    """Return the right to read a table or view. One that SHOW TABLES does not list may still have grants."""
    types = [listed.type for listed in snapshot.objects if listed.parts == name]
    granted = (listed.grant for listed in snapshot.graph.grants if listed.grant.parts == name)
    types = types or [grant.type for grant in granted if grant.type in TABLE_TYPES]
    return select_on(types[0], name) if types else None


def _find_container(snapshot: Snapshot, name: Parts) -> ListedContainer | None:
    inside = [listed for listed in snapshot.objects if listed.parts[: len(name)] == name and listed.type != "WAREHOUSE"]
    if not inside:
        return None
    schemas = [listed.parts for listed in inside if listed.type == "SCHEMA"]
    tables = [select_on(listed.type, listed.parts) for listed in inside if listed.parts[2:]]
    return ListedContainer(snapshot.graph.grants, schemas, tables)


def _surroundings(snapshot: Snapshot, objects: list[Parts]) -> Surroundings:
    exposure = Exposure(snapshot.graph, snapshot.views, objects)
    return Surroundings(exposure, has_recorded_grants=True, lacks_user_privileges=snapshot.lacks_user_privileges)


def _find_unknown(question: Question, snapshot: Snapshot) -> Iterator[str]:
    """Yield a sentence for each part of the answer that even a complete snapshot can lack."""
    if snapshot.views is None:
        yield "Access through views is not known, because the snapshot lacks their dependencies."
    elif not snapshot.follows_all_types:
        yield WITHOUT_ALL_TYPES
    if snapshot.lacks_user_privileges and (question.subject is Subject.TABLE or question.is_about_container):
        yield "Privileges that are granted directly to users are not known, because the snapshot lacks them."
