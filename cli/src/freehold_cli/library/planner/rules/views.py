"""The views that the rules of a plan follow, and the changes of views that they cannot check. Pure.

"View" means every type that can read other objects. known_views.py reads their sources.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence

from freehold.api.risks import AtRisk
from freehold.base.identifiers import display_name
from freehold.base.text import format_names
from freehold.kube.objects import Key
from freehold.snowflake.access.listed_grant import PUBLIC, ListedGrant, Principal
from freehold.snowflake.client.effects import Created, Renamed
from freehold.snowflake.grants.grant import Grant
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.role_script import VIEWS_DATABASE_ROLE
from freehold_cli.library.account.nightly import Nightly
from freehold_cli.library.planner.review.snowflake import find_risks
from freehold_cli.library.planner.rules.moves import Move
from freehold_cli.library.planning.output import PlanEntry
from freehold_cli.library.rules.file import Pattern
from freehold_cli.library.rules.privileges import counts, is_protected
from freehold_cli.library.rules.unlisted import find_unlisted_place, is_application
from freehold_cli.library.views import Parts, View, ViewDependencies

_OTHER_READING_TYPES = ("DYNAMIC TABLE", "EXTERNAL TABLE", "STREAM", "FUNCTION")


def with_moves(recorded: ViewDependencies, moves: Sequence[Move]) -> ViewDependencies:
    """Add the dependencies under the new names. The clone of a schema has copies of its views."""
    if not moves:
        return recorded
    new_names = defaultdict[Parts, list[Parts]](list)
    for move in moves:
        new_names[move.old].append(move.new)

    def names_of(key: Parts) -> list[Parts]:
        return [key, *((*new, *key[depth:]) for depth in (1, 2, 3) for new in new_names.get(key[:depth], ()))]

    edges: list[tuple[View, Parts]] = []
    for view, source in recorded.edges:
        edges += ((View(view.type, parts), key) for parts in names_of(view.parts) for key in names_of(source))
    return ViewDependencies(edges)


def is_view_type(object_type: str) -> bool:
    return object_type.endswith("VIEW") or object_type in _OTHER_READING_TYPES


def is_on_view(grant: Grant) -> bool:
    """Return True for access to existing views."""
    return is_view_type(grant.type) and _is_on_existing(grant)


def _is_on_existing(grant: Grant) -> bool:
    """Return True for access to existing objects. An ordinary future grant gives none."""
    return counts(grant) and (grant.is_inherited or not grant.future)


def describe_unchecked_gains(grants: Iterable[Grant], nightly: Nightly) -> Iterator[str]:
    """Yield a sentence if there are gains on views, whose sources are not known."""
    names = {
        f"the views in {display_name(grant.parts) or 'the account'}" if grant.future else display_name(grant.parts)
        for grant in grants
    }
    if names:
        problem = nightly.problem or "the nightly file lacks the dependencies of views"
        yield (
            f"The gain on {format_names(sorted(names))}, which may read protected objects: {problem}. "
            "Run the nightly workflow, use `--nightly` with a file of `freehold report --nightly-out`, or plan with a "
            f"warehouse and a role that has the database role {VIEWS_DATABASE_ROLE}."
        )


def describe_unlisted_gains(
    grants: Iterable[Grant], patterns: Sequence[Pattern], views: ViewDependencies
) -> Iterator[str]:
    """Yield a sentence if there are gains on objects whose sources no nightly file has.

    A procedure in OPS runs as its owner, and may return the rows of HR. One in HR is judged as a protected object.
    An application can read HR through a reference, which is no grant.
    """
    names = set[str]()
    for grant in grants:
        place = find_unlisted_place(grant, views) if _is_on_existing(grant) else None
        is_application_role = grant.provided_role and is_application(Principal(grant.type, grant.parts))
        if is_application_role or (place is not None and not (place[2:] and is_protected(patterns, place))):
            names.add(ListedGrant(PUBLIC, grant).securable)
    if names:
        yield f"The gain on {format_names(sorted(names))}, whose sources Snowflake does not list."


def describe_changed_views(entries: Iterable[PlanEntry], unread: Collection[Key]) -> Iterator[str]:
    """Yield a sentence if declared views are new or changed. No nightly file has their sources yet."""
    if keys := sorted({entry.resource for entry in entries if _is_changed_view(entry, unread)}):
        yield f"The sources of {format_names(keys)}, which this change defines. Check that they are not protected."


def _is_changed_view(entry: PlanEntry, unread: Collection[Key]) -> bool:
    """A change that its kind declares to give no access, such as a new comment, does not count."""
    kind = KINDS.get(entry.resource.kind)
    if kind is None or kind.is_grant or kind.has_bindings or entry.after is None or not is_view_type(kind.securable):
        return False
    if entry.resource in unread:
        return entry.after != entry.before
    if any(isinstance(effect, Created | Renamed) for effect in entry.effects):
        return True
    return any(found.at_risk in (AtRisk.ACCESS, AtRisk.EVERYTHING) for found in find_risks(entry))
