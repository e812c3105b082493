"""The access to each schema that has no recorded use. Pure.

6,000 people and 3,600 schemas are too many pairs to judge one by one. A reason for "not known" is about either a user
or a schema, so each is asked once, and the pairs are bitmaps in the numbering of the graph.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, date, datetime
from functools import reduce
from operator import or_

from freehold.base.text import pluralize
from freehold.snowflake.access.bitmaps import Bitmap
from freehold.snowflake.access.graph import AccessGraph, Principals, Privilege, select_on
from freehold.snowflake.access.listed_grant import ListedGrant, Principal
from freehold.snowflake.grants.grant import OWNERSHIP, Grant
from freehold_cli.library.account.snapshot import Snapshot
from freehold_cli.library.account.usage.record import Usage
from freehold_cli.library.account.view_dependencies import TABLE_TYPES
from freehold_cli.library.planning.access_phrases import WRITING
from freehold_cli.library.rules.privileges import METADATA_SCHEMA
from freehold_cli.library.rules.unlisted import owns_view_without_sources
from freehold_cli.library.views import Parts, ViewDependencies, key_of

_READING = frozenset({"SELECT", OWNERSHIP})
_PERSON_TYPES = ("", "PERSON")
"""Snowflake treats a user without a type as a person."""
_YOUNG_USER = "the user may be younger than the record"


@dataclass(frozen=True, slots=True)
class SchemaReview:
    """The access to one schema, which is the right to read or write any of its tables and views.

    Attributes:
        grantees: Those of such a right.
        having: The principals that can use one.
        unused: The people among them with older access and no recorded use.
        owning_views: Those of `having` without recorded use who have a role that owns a view which may read the schema.
        reason: Why a lack of use is not known for anyone, or an empty string.
    """

    parts: Parts
    grantees: Principals
    having: Bitmap
    unused: Bitmap
    owning_views: Bitmap
    reason: str


@dataclass(frozen=True, slots=True)
class UseReview:
    """The schemas that have tables or views, and the reason for each user or share whose lack of use is not known.

    Attributes:
        judged, not_judged: The people with access to any schema. The second are those with a reason.
    """

    schemas: Sequence[SchemaReview]
    reasons: Mapping[Principal, str]
    judged: Bitmap = 0
    not_judged: Bitmap = 0

    @property
    def people(self) -> Bitmap:
        """Those with any access that has no recorded use."""
        return reduce(or_, (schema.unused for schema in self.schemas), 0)

    @property
    def coverage(self) -> str:
        """A sentence with the number of people who were judged. Without it, 3 findings among 5 of 500 look like all."""
        judged, others = self.judged.bit_count(), self.not_judged.bit_count()
        sentence = f"The record can judge {judged:,} of {pluralize(judged + others, 'person', 'people')} with access."
        return f"{sentence} For the other {others:,}, a lack of use is not known." if others else sentence


def review_use(snapshot: Snapshot, usage: Usage) -> UseReview:
    """Judge the access of a snapshot. The result is empty if the use is not known."""
    if usage.since is None:
        return UseReview((), {})
    graph = snapshot.graph
    types = {user.principal: user.details.type for user in snapshot.users if user.details}
    grantees = (each for each in graph.bitmaps.principals if each.type in ("USER", "SHARE"))
    reasons = {each: reason for each in grantees if (reason := why_not_judged(usage, each, types.get(each)))}
    age = _Age(snapshot, usage.since)
    reasons = dict.fromkeys(age.younger_users, _YOUNG_USER) | reasons
    people = graph.bitmaps.encode(
        user.principal for user in snapshot.users if _may_be_person(types.get(user.principal))
    )
    judged = people & ~graph.bitmaps.encode(reasons)
    view_owners = _ViewOwners(graph, snapshot.views)
    used = defaultdict[Parts, list[Principal]](list)
    for use in usage.uses:
        used[use.parts].append(Principal("USER", (use.user,)))
    schemas = []
    for schema, grants in _find_rights(snapshot).items():
        holders = frozenset(listed.grantee for listed in grants)
        containers = graph.containers_needed(select_on("TABLE", (*schema, "")).grant)
        having = graph.allowed_bitmap(holders, containers)
        reason = usage.why_schema_incomplete(schema)
        older = 0 if reason else age.graph.allowed_bitmap(holders - age.find_new_grantees(grants), containers)
        without_use = having & judged & ~graph.bitmaps.encode(used[schema])
        owning_views = without_use & view_owners.of(schema, having)
        schemas.append(SchemaReview(schema, holders, having, without_use & older & ~owning_views, owning_views, reason))
    with_access = reduce(or_, (schema.having for schema in schemas), 0)
    return UseReview(schemas, reasons, with_access & judged, with_access & people & ~judged)


def _may_be_person(user_type: str | None) -> bool:
    return user_type is None or user_type.upper() in _PERSON_TYPES


def why_not_judged(usage: Usage, grantee: Principal, user_type: str | None) -> str:
    """Return the reason why a grantee's lack of use is not known, or an empty string. A hidden type is None.

    A loader can write through Snowpipe or Snowpipe Streaming, and a task runs as SYSTEM. Neither names the user.
    """
    if grantee.type != "USER":
        return f"Snowflake records no use by a {grantee.type.lower()}"
    if user_type is None:
        return "the type of the user is not known"
    if not _may_be_person(user_type):
        return "Snowflake does not record all that a service user does"
    return usage.why_user_incomplete(grantee.parts[0])


def _find_rights(snapshot: Snapshot) -> dict[Parts, list[ListedGrant]]:
    """Return the grants that allow reading or writing a table or view, by schema. The record shows only such use."""
    graph = snapshot.graph
    examples = {
        (each.parts[:2], each.type): each.parts
        for each in snapshot.objects
        if each.type in TABLE_TYPES and each.parts[1] != METADATA_SCHEMA
    }
    rights = defaultdict[Parts, list[ListedGrant]](list)
    # The grants on a schema's containers are the same for all its objects of one type.
    for (schema, object_type), parts in examples.items():
        for privilege in sorted(_privileges_of(object_type)):
            rights[schema] += graph.grants_of(Privilege(Grant(privilege, object_type, parts)))
    for listed in graph.grants:
        grant = listed.grant
        is_on_table = not grant.future and grant.type in TABLE_TYPES and grant.parts[:2] in rights
        if is_on_table and (grant.privilege in _READING or grant.privilege in _privileges_of(grant.type)):
            rights[grant.parts[:2]].append(listed)
    return rights


def _privileges_of(object_type: str) -> frozenset[str]:
    """A view accepts the privileges to write, without effect."""
    return _READING if object_type.endswith("VIEW") else _READING | WRITING


class _ViewOwners:
    """The roles whose views read each schema. Dynamic tables, streams and functions count as views.

    BEN's role owns a view in MARTS on RAW.CRM. The record has each query of the view only as a use of MARTS, but the
    view works only while that role can read RAW.CRM. A view whose sources are not known may read any schema.
    """

    def __init__(self, graph: AccessGraph, views: ViewDependencies | None) -> None:
        self._graph = graph
        self._by_schema = defaultdict[Parts, set[Principal]](set)
        self._of_any_schema = set[Principal]()
        views = views or ViewDependencies()
        for listed in graph.grants:
            grant = listed.grant
            if grant.privilege != OWNERSHIP or grant.future or not grant.parts[2:]:
                continue
            for source in views.direct_sources(key_of(grant.type, grant.parts)):
                self._by_schema[source[:2]].add(listed.grantee)
            if owns_view_without_sources(grant, views):
                self._of_any_schema.add(listed.grantee)

    def of(self, schema: Parts, having: Bitmap) -> Bitmap:
        """Return the principals that have such a role. `having` are those with access to the schema."""
        bitmaps = self._graph.bitmaps
        able = bitmaps.decode(bitmaps.encode(self._of_any_schema) & having)
        return self._graph.reached_bitmap({*self._by_schema.get(schema, ()), *able})


class _Age:
    """Tells the access that is older than the record. A grant or user without a time of creation is not.

    Attributes:
        graph: The older memberships and grants on databases and schemas, with the numbering of the snapshot's graph.
    """

    def __init__(self, snapshot: Snapshot, since: date) -> None:
        self._since = since
        self._all = graph = snapshot.graph
        entries = (each for each in graph.grants if each.granted_role or each.grant.type in ("DATABASE", "SCHEMA"))
        older = (listed for listed in entries if listed.built_in or self._is_older(listed.created_on))
        self.graph = AccessGraph(older, graph.principals)
        self.younger_users = [user.principal for user in snapshot.users if not self._is_older(user.created_on)]

    def _is_older(self, time: datetime | None) -> bool:
        return time is not None and time.astimezone(UTC).date() < self._since

    def find_new_grantees(self, grants: Sequence[ListedGrant]) -> set[Principal]:
        """Return the grantees that have no older one among the grants in a schema, and one that is really new.

        dbt replaces a table each night, with all its grants. So a young grant on a young table says nothing.
        """
        older = {listed.grantee for listed in grants if self._is_older(listed.created_on)}
        young = (listed for listed in grants if listed.grantee not in older)
        return {listed.grantee for listed in young if not self._is_on_young_table(listed.grant)}

    def _is_on_young_table(self, grant: Grant) -> bool:
        owners = self._all.grants_of(Privilege(grant._replace(privilege=OWNERSHIP))) if grant.parts[2:] else ()
        return any(not self._is_older(listed.created_on) for listed in owners)


def summarize_use(snapshot: Snapshot) -> Iterator[str]:
    """Yield the lines for the terminal, which are none without `--usage`. A reason is given once."""
    usage = snapshot.usage
    if usage is None:
        return
    if usage.since is None:
        yield f"Not known. {usage.unknown}"
    else:
        review = review_use(snapshot, usage)
        people = review.people.bit_count()
        schemas = pluralize(sum(bool(schema.unused) for schema in review.schemas), "schema")
        found = f"{people:,} {'person has' if people == 1 else 'people have'} access to {schemas}"
        yield f"{found if people else 'No access was found'} with no recorded use since {usage.since}."
        yield review.coverage
    unused = snapshot.unused_credentials
    if unused and unused.unknown not in ("", usage.unknown):
        yield f"Keys and tokens: {unused.unknown}"
