"""The users, shares, applications and PUBLIC that break a rule, each with a path that shows how.

A role is not judged, because it has no access until a user has it. Only a plan judges a group without users. A disabled
user has no access either. If PUBLIC breaks a rule, the users who have the same access are not listed as well.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass

from freehold.snowflake.access.bitmaps import Bitmap
from freehold.snowflake.access.graph import AccessGraph, Principals, has_public
from freehold.snowflake.access.listed_grant import PUBLIC, Principal
from freehold_cli.library.rules.exposure import Access, Exposure
from freehold_cli.library.rules.file import Rule, Rules
from freehold_cli.library.rules.paths import AccessPath
from freehold_cli.library.rules.unlisted import Unlisted, is_application
from freehold_cli.library.views import ViewDependencies


@dataclass(frozen=True)
class Violation:
    """A principal that breaks a rule. It has one path, or one for each role of `neverTogether`."""

    rule: Rule
    principal: Principal
    paths: tuple[AccessPath, ...]

    def to_json(self) -> dict[str, object]:
        """Return the fields for the output of the CLI."""
        paths = list(map(str, self.paths))
        power = {"canGiveItselfAccess": True} if self.paths[0].is_power else {}
        return {"rule": self.rule.name, "principal": self.principal.to_json(), "paths": paths, **power}


def is_judged(principal: Principal) -> bool:
    """Return True for a principal that can break a rule."""
    return principal.type in ("USER", "SHARE") or principal == PUBLIC or is_application(principal)


def with_direct_users(graph: AccessGraph, listed: Principals) -> Principals:
    """Return the principals that an allow-list allows: the listed ones, and the users of listed roles."""
    members = (each.grantee for role in listed if role.is_role for each in graph.members_of(role))
    return listed | {member for member in members if member.type == "USER"}


class Judge:
    """Judges a graph by the rules of one file. It reads nothing."""

    def __init__(self, rules: Rules, exposure: Exposure, judged: Iterable[Principal] | None = None) -> None:
        """The graph needs to be complete only for the `judged` principals, by default all that `is_judged`."""
        self._rules = rules
        self._exposure = exposure
        self._graph = graph = exposure.graph
        self._judged = graph.bitmaps.encode(filter(is_judged, graph.principals) if judged is None else judged)
        self._administrators = self._allowed_by(rules.administrators)
        self._granters = self._allowed_by(rules.granters)
        self._access: dict[Rule, Access] = {}

    @classmethod
    def of_gains(
        cls,
        rules: Rules,
        before: AccessGraph,
        after: AccessGraph,
        affected: Iterable[Principal],
        views: ViewDependencies | None = None,
        objects: Collection[tuple[str, ...]] = (),
        groups: Collection[Principal] = (),
    ) -> Judge:
        """Return a judge of what the `affected` principals gain. The graphs are compared by name.

        A further object, privilege or power is a new violation also for a principal that already breaks the rule.
        Each of the `groups` is judged as a user who has only that role.
        """
        principals = before.principals | after.principals
        exposure = Exposure(_with_principals(after, principals), views, objects, _with_principals(before, principals))
        return cls(rules, exposure, (each for each in affected if is_judged(each) or each in groups))

    def all_violations(self) -> list[Violation]:
        """Return the `violations` of each rule."""
        return [violation for rule in self._rules.rules for violation in self.violations(rule)]

    def violations(self, rule: Rule) -> list[Violation]:
        """Return the violations of a rule, sorted by principal."""
        judged = self._judged & ~self._allowed_by(rule.only)
        if rule.role:
            found = self._of_roles(rule, judged, (rule.role,), limit=0)
        elif rule.never_together:
            found = self._of_roles(rule, judged & ~self._administrators, rule.never_together, limit=1)
        else:
            found = self._of_objects(rule, judged & ~self._administrators)
        return sorted(found, key=lambda violation: violation.principal)

    def unlisted(self, rule: Rule) -> list[Unlisted]:
        """Return the objects with unlisted sources that may break a rule."""
        return self._access_of(rule).unlisted if rule.objects else []

    def _access_of(self, rule: Rule) -> Access:
        if rule not in self._access:
            self._access[rule] = self._exposure.of(rule.objects)
        return self._access[rule]

    def _allowed_by(self, listed: Principals) -> Bitmap:
        return self._graph.bitmaps.encode(with_direct_users(self._graph, listed))

    def _of_roles(self, rule: Rule, judged: Bitmap, roles: tuple[Principal, ...], limit: int) -> Iterator[Violation]:
        """Yield the principals that gain one of the roles, and then have more than `limit` of them."""
        graph = self._graph
        earlier = self._exposure.earlier
        holders = {role: _holders_of(graph, role) & judged for role in roles}
        gaining = 0
        for role in roles:
            gaining |= holders[role] & ~(_holders_of(earlier.graph, role) if earlier else 0)
        held = {
            principal: [role for role in roles if holders[role] >> graph.bitmaps.indexes[principal] & 1]
            for principal in graph.bitmaps.decode(gaining)
        }
        of_public = held.get(PUBLIC)
        for principal, own in held.items():
            if len(own) > limit and not (own == of_public and has_public(principal) and principal != PUBLIC):
                paths = (AccessPath(graph.path(principal, frozenset({role}))) for role in own)
                yield Violation(rule, principal, tuple(paths))

    def _of_objects(self, rule: Rule, judged: Bitmap) -> Iterator[Violation]:
        """Yield each principal once, with the first privilege that it gains, or else with a power."""
        if not judged:
            return
        access = self._access_of(rule)
        paths = access.paths(judged)
        with_access = self._graph.bitmaps.encode(path.principals[0] for path in paths)
        paths += access.power_paths(judged & ~self._granters & ~with_access)
        yield from (Violation(rule, path.principals[0], (path,)) for path in paths)


def _holders_of(graph: AccessGraph, role: Principal) -> Bitmap:
    return graph.meeting_bitmap((frozenset({role}),))


def _with_principals(graph: AccessGraph, principals: Principals) -> AccessGraph:
    """Return a graph with further principals. A user who is not in the given graph has no access."""
    if graph.principals == principals:
        return graph
    absent = (principal for principal in principals - graph.principals if principal.type == "USER")
    return AccessGraph(graph.grants, principals, (*graph.disabled, *absent), graph.shared)
