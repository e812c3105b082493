"""The lines of the access section, from the graphs of grants before and after a change.

A line has a *subject*, which is a principal. There are three sorts of lines:

- An *effect* names access that is gained or lost: `ANALYST reads SHOP.PAYROLL: 9 tables`.
- A *cause* names the reason: `ALICE joins ANALYST`, `JO gains ONCALL until ...`, `ALICE is disabled`.
- A *remark* explains why a grant changes less than it seems to: `ALICE leaves ANALYST, but still reads ...`.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import replace
from datetime import datetime
from functools import cache
from typing import NamedTuple

from freehold.base.text import format_names, format_time
from freehold.snowflake.access.comparison import AddedGrant, Privileges, find_additions, ownership_of
from freehold.snowflake.access.graph import AccessGraph, Container, Principals, describe_container, privileges_of
from freehold.snowflake.access.listed_grant import ACCOUNTADMIN, PUBLIC, Principal, describe_direct_privileges
from freehold.snowflake.grants.expiration import is_later
from freehold.snowflake.grants.grant import OWNERSHIP
from freehold_cli.library.dry_run.changes import ObjectName
from freehold_cli.library.planning.access_phrases import NEW_AND_EMPTY, Phrase, Rank, describe
from freehold_cli.library.planning.output import AccessChange, Risk, Tense

_SYSADMIN = Principal.role(("SYSADMIN",))
_ADMINISTRATOR_ROLES = (ACCOUNTADMIN, _SYSADMIN)
_MAX_PHRASES_IN_REMARK = 2
_OVERLAP = ", but {} has some of that access in another way, which `--verbose` names"
_RISK_ORDER = (Risk.GAINS_ACCESS, Risk.LOSES_ACCESS, None)
_CAUSE_RANK = -1
"""The rank of a cause or a remark. It precedes the effects."""
_PUBLIC_RANK = len(Rank)
"""The rank of the line for all that a user has through PUBLIC. It follows the effects."""


class _Line(NamedTuple):
    """A line without its subject, so that several users can share it. Most remarks have no `risk`."""

    risk: Risk | None
    rank: int
    summary: str
    privileges: tuple[str, ...] = ()
    tense: Tense | None = None
    changed: Privileges = frozenset()
    membership: tuple[str, ...] = ()
    overlap: str = ""


class _Remark(NamedTuple):
    """The text that follows a cause, and the privileges that it is about. `overlap` is its general form."""

    text: str
    privileges: tuple[str, ...] = ()
    overlap: str = ""


def build_lines(
    before: AccessGraph,
    after: AccessGraph,
    affected: Principals,
    *,
    new: Principals,
    dropped: Principals,
    empty: Collection[ObjectName],
    untested: Principals = frozenset(),
) -> list[AccessChange]:
    """Return the gains, the losses, and then the grants without effect. The most important subject is first in each.

    `new` and `dropped` are the affected principals that exist only after or only before the change. Both graphs must
    count a user who does not exist in them as disabled. A privilege on one of the new `empty` objects is no gain.
    `untested` are new roles whose names no policy can test.
    """
    unused = frozenset(role for role in untested if _is_unused(role, after))
    lines = _LineCollector(dropped=dropped, disabled=after.disabled - dropped, empty=empty, unused=unused)
    lines.add_differences(lacking=before, having=after, affected=affected, risk=Risk.GAINS_ACCESS)
    lines.add_differences(lacking=after, having=before, affected=affected, risk=Risk.LOSES_ACCESS)
    for principal in affected - new:
        for line in _compare_expirations(principal, before, after):
            lines.add(principal, line, users={principal})
        was_disabled = principal in before.disabled
        is_disabled = principal in after.disabled
        if is_disabled and not was_disabled:
            summary = "is dropped" if principal in dropped else _describe_disabled(principal, after)
            lines.add(principal, _Line(Risk.LOSES_ACCESS, _CAUSE_RANK, summary), users={principal})
        elif was_disabled and not is_disabled:
            lines.add(principal, _Line(Risk.GAINS_ACCESS, _CAUSE_RANK, "is enabled again"), users={principal})
    administrators = before.heirs(_ADMINISTRATOR_ROLES) & after.heirs(_ADMINISTRATOR_ROLES)

    @cache
    def find_omitted(subject: Principal) -> frozenset[str]:
        """Return the administrators who inherit a role through SYSADMIN, and in no other way before or after."""
        direct = _find_heirs_up_to_sysadmin(subject, before) | _find_heirs_up_to_sysadmin(subject, after)
        if subject == _SYSADMIN or _SYSADMIN not in direct or PUBLIC in direct:
            return frozenset()
        return frozenset(user.name for user in administrators - direct if user.type == "USER")

    return lines.to_sorted_changes(administrators, find_omitted)


def _find_heirs_up_to_sysadmin(role: Principal, graph: AccessGraph) -> set[Principal]:
    """Return a role and the principals above it, without following the grants of SYSADMIN."""
    found = {role}
    pending = [role]
    while pending:
        members = {listed.grantee for listed in graph.members_of(pending.pop())} - found
        found |= members
        pending += members - {_SYSADMIN}
    return found


def _is_unused(role: Principal, graph: AccessGraph) -> bool:
    """Return True for a role that only SYSADMIN has, and that can at most use warehouses.

    Creating it is no gain, unless SYSADMIN gains a warehouse. The pull request that adds a member shows the access.
    """
    members = {listed.grantee for listed in graph.members_of(role)}
    privileges = (privilege for listed in graph.grants_to(role) for privilege in privileges_of(listed))
    held = {(privilege.grant.privilege, privilege.grant.type, privilege.grant_option) for privilege in privileges}
    return members == {_SYSADMIN} and not graph.roles_of(role) and held <= {("USAGE", "WAREHOUSE", False)}


def _compare_expirations(member: Principal, before: AccessGraph, after: AccessGraph) -> Iterator[_Line]:
    """Yield a line for each membership that stays, and lasts longer or less long than before."""
    for role in set(before.roles_of(member)).intersection(after.roles_of(member)):
        old = before.expiration_of(member, role)
        new = after.expiration_of(member, role)
        change = f"{_format_duration(new)} instead of {_format_duration(old)}"
        if is_later(new, old):
            yield _Line(Risk.GAINS_ACCESS, _CAUSE_RANK, f"gains {role.name} {change}")
        elif is_later(old, new):
            yield _Line(Risk.LOSES_ACCESS, _CAUSE_RANK, f"keeps {role.name} only {change}")


def _format_duration(expiration: datetime | None) -> str:
    return f"until {format_time(expiration)}" if expiration else "permanently"


class _LineCollector:
    """Collects the subjects of each line, so that many users with the same change need only one line."""

    def __init__(
        self, dropped: Principals, disabled: Principals, empty: Collection[ObjectName], unused: Principals
    ) -> None:
        self._empty = empty
        self._unused = unused
        self._dropped = dropped
        self._disabled = disabled
        self._subjects_by_line = defaultdict[_Line, dict[Principal, set[Principal]]](dict)
        self._describe = cache(describe)

    def add(self, subject: Principal, line: _Line, users: Collection[Principal] = ()) -> None:
        """Record that a line applies to a subject, and to the `users` who are affected through that subject."""
        self._subjects_by_line[line].setdefault(subject, set()).update(users)

    def add_differences(self, *, lacking: AccessGraph, having: AccessGraph, affected: Principals, risk: Risk) -> None:
        """Add the effects, causes and remarks for the access and the grants that are only in the graph `having`.

        For the gains, that is the graph after the change. For the losses, it is the graph before.
        """
        additions = find_additions(lacking, having, affected)
        is_gain = risk is Risk.GAINS_ACCESS
        for subject, all_privileges, users in additions.access:
            privileges = all_privileges
            if subject in lacking.disabled:
                privileges -= self._add_public_privileges(subject, privileges, having, risk)
            elif not is_gain:
                privileges -= self._add_unusable_ownership(subject, privileges, users, lacking)
            on_empty = self._on_empty_objects(privileges) if is_gain else frozenset()
            tense = self._choose_tense(subject, is_gain=is_gain)
            effect_risk = None if subject in self._unused and not users else risk
            self._add_effects(subject, privileges - on_empty, users, effect_risk, tense)
            self._add_effects(subject, on_empty, users, None, Tense.EMPTY)
        for grant in additions.grants:
            if grant.principal not in self._dropped:
                self._add_grant(grant, having, risk)

    def _add_effects(
        self, subject: Principal, privileges: Privileges, users: Principals, risk: Risk | None, tense: Tense
    ) -> None:
        for phrase in self._describe(privileges):
            summary = f"{phrase.verb.in_tense(tense)} {phrase.objects}{NEW_AND_EMPTY if tense is Tense.EMPTY else ''}"
            self.add(subject, _Line(risk, phrase.verb.rank, summary, phrase.privileges, tense, phrase.covered), users)

    def _add_public_privileges(
        self, user: Principal, privileges: Privileges, graph: AccessGraph, risk: Risk
    ) -> Privileges:
        """Add one line for the privileges of PUBLIC that a user gains or loses with its login, and return them.

        They are the same for all users, and include Snowflake's sample data and compute pools.
        """
        of_public = frozenset(privilege for privilege in privileges if PUBLIC in graph.allowed(privilege))
        if of_public:
            verb = "gets" if risk is Risk.GAINS_ACCESS else "can no longer use"
            listed = _list_privileges(self._describe(of_public))
            self.add(user, _Line(risk, _PUBLIC_RANK, f"{verb} the privileges of PUBLIC", listed), users={user})
        return of_public

    def _add_unusable_ownership(
        self, subject: Principal, lost: Privileges, users: Principals, after: AccessGraph
    ) -> Privileges:
        """Add the lines for the objects that a subject still owns but can no longer use, and return their privileges.

        A role that loses USAGE on a schema stays the owner of its tables in it.
        """
        owned = (privilege for privilege in lost if privilege.grant.privilege == OWNERSHIP)
        kept = frozenset(privilege for privilege in owned if subject in after.reached(after.holders(privilege)))
        for phrase in self._describe(kept):
            summary = f"loses access to {phrase.objects}, but keeps the ownership"
            self.add(
                subject,
                _Line(Risk.LOSES_ACCESS, phrase.verb.rank, summary, phrase.privileges, changed=phrase.covered),
                users,
            )
        return kept

    def _add_grant(self, grant: AddedGrant, graph: AccessGraph, risk: Risk) -> None:
        """Add the cause and the remarks for a grant that only `graph` has.

        Every new membership is a gain, because a masking policy can test a role that has no privileges. So is a
        privilege that is of no use today. It becomes usable without a pull request, when the user is enabled or when a
        later member has USAGE through another role.
        """
        is_gain = risk is Risk.GAINS_ACCESS
        expiration = graph.expiration_of(grant.principal, grant.role) if grant.role else None
        cause = _describe_cause(grant.role, expiration, is_gain=is_gain)
        users = frozenset({grant.principal} if grant.principal.type == "USER" else ())
        if grant.role and grant.is_effective:
            membership = () if is_gain and expiration else tuple(cause.split(" ", 1))
            self.add(grant.principal, _Line(risk, _CAUSE_RANK, cause, membership=membership), users)
        elif grant.role in self._unused:
            self.add(grant.principal, _Line(None, _CAUSE_RANK, f"{cause}, a new role that gives it nothing"))
            return
        may_give_access = is_gain and bool(grant.role or grant.unusable - self._on_empty_objects(grant.unusable))
        for remark in self._find_remarks(grant, graph, is_gain=is_gain):
            line = _Line(risk if may_give_access else None, _CAUSE_RANK, cause + remark.text, remark.privileges)
            if remark.overlap:
                line = line._replace(overlap=cause + remark.overlap)
            self.add(grant.principal, line, users if may_give_access else ())

    def _on_empty_objects(self, privileges: Privileges) -> Privileges:
        if not self._empty:
            return frozenset()
        return frozenset(privilege for privilege in privileges if ObjectName.of(privilege.grant) in self._empty)

    def _choose_tense(self, subject: Principal, *, is_gain: bool) -> Tense:
        if is_gain:
            return Tense.GAINS
        return Tense.DISABLED if subject in self._disabled else Tense.LOSES

    def _find_remarks(self, grant: AddedGrant, graph: AccessGraph, *, is_gain: bool) -> Iterator[_Remark]:
        """Yield the reasons that a grant or a revocation changes less than it seems to. `graph` has the grant.

        For example, a user who leaves a role keeps the access through another role, or a role gets SELECT on a table
        without USAGE on its schema.
        """
        if grant.principal in graph.disabled:
            yield _Remark(", but is disabled")
            return
        if grant.redundant and not (is_gain and grant.is_effective):
            if grant.owned:
                yield self._remark_on_owned(grant, is_gain=is_gain)
            if grant.through:
                yield self._remark_on_redundant(grant, is_gain=is_gain)
        if grant.unusable and grant.role is None:
            yield self._remark_on_unusable(grant, graph)
        if grant.role and not (grant.is_effective or grant.redundant):
            yield _Remark(f", which has no usable privileges{', but which a policy may test' if is_gain else ''}")

    def _remark_on_owned(self, grant: AddedGrant, *, is_gain: bool) -> _Remark:
        """Return a remark for a role that has created tables. It can change and drop them without any grant."""
        phrases = self._describe(grant.owned)
        access = _join_first_few([_describe_kept_access(phrase) for phrase in phrases])
        ownership = self._describe(frozenset(map(ownership_of, grant.owned)))
        objects = _join_first_few([phrase.objects for phrase in ownership])
        adverb = "already" if is_gain else "still"
        return _Remark(
            f", but {adverb} {access} because it owns {objects}", _list_privileges(phrases), _OVERLAP.format(adverb)
        )

    def _remark_on_redundant(self, grant: AddedGrant, *, is_gain: bool) -> _Remark:
        """Return a remark such as `, but still reads SHOP.PAYROLL through ANALYST`."""
        phrases = self._describe(grant.redundant - grant.owned)
        access = _join_first_few([_describe_kept_access(phrase) for phrase in phrases])
        sources = sorted("another grant" if source == grant.principal else source.name for source in grant.through)
        adverb = "already" if is_gain else "still"
        return _Remark(
            f", but {adverb} {access} through {format_names(sources)}",
            _list_privileges(phrases),
            _OVERLAP.format(adverb),
        )

    def _remark_on_unusable(self, grant: AddedGrant, graph: AccessGraph) -> _Remark:
        """Return a remark such as ` on SHOP.PAYROLL, of no use without USAGE on DATABASE SHOP`."""
        phrases = self._describe(grant.unusable)
        missing = set[Container]()
        for privilege in grant.unusable:
            missing.update(graph.missing_containers(grant.principal, privilege.grant))
        needed = format_names([describe_container(container) for container in sorted(missing)])
        places = _join_first_few([phrase.place for phrase in phrases])
        return _Remark(f" on {places}, of no use without USAGE on {needed}", _list_privileges(phrases))

    def to_sorted_changes(
        self, administrators: Collection[Principal], find_omitted: Callable[[Principal], frozenset[str]]
    ) -> list[AccessChange]:
        """Return the gains, the losses and then the remarks, with the lines of one subject together in each.

        `_subject_order` gives the order of the subjects.
        """
        changes: list[tuple[_Line, AccessChange]] = []
        role_names = set[str]()
        for line, subjects in self._subjects_by_line.items():
            changes += ((line, change) for change in _merge_users(line, subjects, administrators, find_omitted))
            role_names.update(subject.name for subject in subjects if subject.is_role)
        by_subject = defaultdict[tuple[Risk | None, str], list[tuple[_Line, AccessChange]]](list)
        for line, change in changes:
            by_subject[line.risk, change.subject].append((line, change))
        order = {
            (risk, subject): _subject_order(subject, of_subject, is_role=subject in role_names)
            for (risk, subject), of_subject in by_subject.items()
        }

        def sort_key(pair: tuple[_Line, AccessChange]) -> tuple[object, ...]:
            line, change = pair
            subject_key = order[line.risk, change.subject]
            return _RISK_ORDER.index(line.risk), subject_key, line.rank, change.summary, change.users

        return [change for _, change in sorted(changes, key=sort_key)]


def _subject_order(subject: str, lines: Sequence[tuple[_Line, AccessChange]], *, is_role: bool) -> tuple[object, ...]:
    """Return the sort key of a subject with these lines, so that changes to users precede those to unused roles.

    PUBLIC is first, and the roles whose lines affect no user are last. In between are the subjects with account
    privileges, then the users who join or leave a role, and then the others by their most important effect.
    """
    rank = min((line.rank for line, _ in lines if line.rank != _CAUSE_RANK), default=Rank.OTHER)
    affects_no_user = is_role and not any(change.users for _, change in lines)
    has_cause_of_user = any(line.rank == _CAUSE_RANK and change.users for line, change in lines)
    return subject != PUBLIC.name, affects_no_user, rank != Rank.ACCOUNT, not has_cause_of_user, rank, subject


def _describe_disabled(user: Principal, graph: AccessGraph) -> str:
    """Return `is disabled`, with the roles and privileges that the user would get back by being enabled."""
    granted = sorted(role.name for role in graph.roles_of(user) if role != PUBLIC)
    if direct := describe_direct_privileges(graph.grants_to(user)):
        granted.append(direct)
    if granted:
        return f"is disabled, but is still granted {format_names(granted, limit=None)}"
    return "is disabled"


def _describe_cause(role: Principal | None, expiration: datetime | None, *, is_gain: bool) -> str:
    """Return a text such as `joins ANALYST`. `role` is None if privileges are granted or revoked directly."""
    if role is None:
        return "gets a grant" if is_gain else "loses a grant"
    if is_gain and expiration:
        return f"gains {role.name} {_format_duration(expiration)}"
    verb = "joins" if is_gain else "leaves"
    return f"{verb} {_format_principal(role)}"


def _describe_kept_access(phrase: Phrase) -> str:
    """Return a short text for access that does not change, such as `reads SHOP.PAYROLL`."""
    if phrase.verb.rank is Rank.OWNS:
        # The place alone would mean the ownership of the schema.
        return f"{phrase.verb.has} {phrase.objects}"
    return f"{phrase.verb.has} {phrase.place}"


def _format_principal(principal: Principal) -> str:
    """Return the name of a role or user, and the type and the name of any other principal, such as `share SALES`."""
    if principal.is_role or principal.type == "USER":
        return principal.name
    return f"{principal.type.lower()} {principal.name}"


def _join_first_few(texts: Sequence[str]) -> str:
    """Return `A and B`, or `A, B and more` if there are further different texts."""
    unique = list(dict.fromkeys(texts))
    if len(unique) > _MAX_PHRASES_IN_REMARK:
        return f"{', '.join(unique[:_MAX_PHRASES_IN_REMARK])} and more"
    return " and ".join(unique)


def _list_privileges(phrases: Sequence[Phrase]) -> tuple[str, ...]:
    return tuple(privilege for phrase in phrases for privilege in phrase.privileges)


def _merge_users(
    line: _Line,
    subjects: dict[Principal, set[Principal]],
    administrators: Collection[Principal],
    find_omitted: Callable[[Principal], frozenset[str]],
) -> Iterator[AccessChange]:
    """Yield a line once for each role, share and account, and once for all users together (`each of 40 users`).

    `subjects` has the users who are affected through each subject. The `administrators` among them are last, because
    they inherit most roles, and the output names only the first users.
    """

    def build_change(subject: str, users: Collection[Principal], suffix: str = "") -> AccessChange:
        ordered = sorted(users, key=lambda user: (user in administrators, user.name))
        names = tuple(user.name for user in ordered)
        return AccessChange(
            line.risk,
            subject,
            names,
            line.summary + suffix,
            line.privileges,
            tense=line.tense,
            changed=line.changed,
            membership=line.membership,
            overlap=line.overlap,
            suffix=suffix,
        )

    for subject, users in subjects.items():
        if subject.type != "USER":
            suffix = "; every user and role has PUBLIC" if subject == PUBLIC else ""
            change = build_change(_format_principal(subject), users, suffix)
            yield replace(change, administrators=find_omitted(subject)) if users else change
    user_subjects = sorted(subject for subject in subjects if subject.type == "USER")
    if len(user_subjects) == 1:
        user = user_subjects[0]
        yield build_change(user.name, subjects[user])
    elif any(subjects[user] for user in user_subjects):
        yield build_change(f"each of {len(user_subjects):,} users", user_subjects)
    elif user_subjects:
        # A remark has no affected users, so its subject names them.
        names = format_names([user.name for user in user_subjects])
        yield replace(build_change(f"each of {names}", users=()), named=tuple(user.name for user in user_subjects))
