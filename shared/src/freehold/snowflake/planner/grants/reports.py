"""The notices, problems and status rows that the decisions of the grant engine lead to.

A rule *keeps* a grant that another rule would revoke. It records the creation times of its objects, and its *trace*
says under which names these are listed now.
"""

from __future__ import annotations

import heapq
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, field

from freehold.api.access import WILDCARD
from freehold.api.annotations import ABANDON
from freehold.api.blocked import Blocked, Retry
from freehold.api.common import NOT_FOUND
from freehold.api.lockouts import Lockout
from freehold.api.messages import RemedyByReader, field_error
from freehold.api.reasons import Reason
from freehold.base.identifiers import join_exact, qualified, quote
from freehold.base.identity import Identity, Name, digest_of_set, is_entry
from freehold.base.text import format_names, format_time, pluralize
from freehold.claims.confirmation import Tokens
from freehold.claims.model import Claim
from freehold.snowflake.grants.entries import Parts, Selector, is_within
from freehold.snowflake.grants.grant import OWNERSHIP, Grant, Grantee
from freehold.snowflake.kinds.all_kinds import wait_for_object
from freehold.snowflake.model.observation import Row
from freehold.snowflake.planner.grants.absence import Absent, find_absent
from freehold.snowflake.planner.grants.decision import Decision, Refusal, Step
from freehold.snowflake.planner.grants.except_names import exact_exceptions, find_unmatched
from freehold.snowflake.planner.grants.instances import Recorded, Trace, exact_names, is_exact
from freehold.snowflake.planner.grants.listings import (
    Account,
    GranteeGrants,
    GrantTo,
    Objects,
    SchemaFutures,
    TypedName,
    timestamp_of,
)
from freehold.snowflake.planner.grants.lockouts import lockout_hash
from freehold.snowflake.planner.grants.rule import GrantRule
from freehold.snowflake.planner.grants.temporary import find_row
from freehold.snowflake.planner.grants.undeclared import MayName
from freehold.snowflake.sql.remedies import INHERITED_GRANTS_REMEDY, unless_system_role

FUTURE_GRANTS_REMEDY = (
    "Without MANAGE GRANTS, Snowflake allows future grants only in a managed access schema that the role owns. "
    "Name a schema, and set spec.managedAccess on its Schema."
)
DROPPED_REMEDY = "If it was dropped on purpose, remove it from the spec, or delete a resource that has nothing else."

_MAX_FORMATTED = 1000
"""Number of grants that a message chooses its examples from. Formatting 100,000 would take seconds."""


@dataclass(frozen=True)
class FutureGrantLimits:
    """The missing future grants of patterns that are not made.

    Attributes:
        forbidden: The role has no right to make them.
        shut_out: They would disable the future grants on their database.
        on_databases: The grantee's future grants on databases, which stand in for those on their schemas.
        unsupported: The edition lacks their type, so there can be no such object, and nothing is reported. They also
            include the privilege of a level to create that type.
        with_other_creators: The databases of `forbidden` in which another role may create schemas. In the others,
            Freehold creates each schema and grants on it at once, so nothing is reported.
    """

    forbidden: frozenset[Grant] = frozenset()
    shut_out: frozenset[Grant] = frozenset()
    on_databases: frozenset[Grant] = frozenset()
    unsupported: frozenset[Grant] = frozenset()
    futures: SchemaFutures = field(default_factory=SchemaFutures)
    with_other_creators: frozenset[Parts] = frozenset()

    @property
    def skipped(self) -> frozenset[Grant]:
        """The future grants that are not made, for any reason."""
        return self.forbidden | self.shut_out | self.unsupported

    @property
    def shut_out_containers(self) -> str:
        """The names of the schemas that `note` reports for `shut_out`, or an empty string."""
        return self._format_uncovered_containers(self.shut_out)

    def note(self, role: str, decisions: Iterable[Decision]) -> str:
        """Return the reasons that future grants are not made, or an empty string. `role` makes the grants.

        A schema that does not exist yet is left out, because it may be created with managed access.
        """
        notes = []
        absent = {decision.absent.name for decision in decisions if decision.absent}
        if databases := format_names([qualified(database) for database in sorted(self.with_other_creators)]):
            advice = unless_system_role("Grant it MANAGE GRANTS.", "MANAGE GRANTS", quote(role))
            notes.append(
                f"role {qualified([role])} cannot grant on the schemas that other roles create in {databases}. "
                f"{advice} Or declare each schema as a Schema with spec.managedAccess, and "
                "name it in place of the pattern."
            )
        on_schemas = filter(Grant.is_future_on_schema, self.forbidden)
        forbidden = (future for future in on_schemas if qualified(future.parts) not in absent)
        if containers := self._format_uncovered_containers(forbidden):
            notes.append(
                f"{'Role' if notes else 'role'} {qualified([role])} may not make future grants in {containers}, so new "
                f"objects there are granted at the next resync, and only if it owns them. {FUTURE_GRANTS_REMEDY} "
                "Future grants to a database role also need USAGE on its database."
            )
        if containers := self.shut_out_containers:
            notes.append(
                f"{'No' if notes else 'no'} future grant is made in {containers}, because it would disable the "
                "database's future grants there for all roles. New objects there are granted at the next resync. To "
                "grant them at once, declare each future grant on the database in a RoleAccess that is Ready, not "
                "paused and allowed to grant in the schema, or make the same future grants on the schema."
            )
        return " ".join(notes)

    def _format_uncovered_containers(self, futures: Iterable[Grant]) -> str:
        """Return the containers of skipped future grants, except where the same grant on the database covers them."""
        containers = set[Parts]()
        for future in futures:
            on_database = future._replace(parts=future.parts[:1])
            if on_database not in self.on_databases:
                containers.add(future.parts)
        return format_names([qualified(container) for container in sorted(containers)])


def check_awaited_futures(decisions: Iterable[Decision]) -> Blocked | None:
    """Report the future grants on schemas that wait for the rules on their database. Those may be another tenant's."""
    schemas = {qualified(future.parts) for decision in decisions for future in decision.awaited_futures}
    if not schemas:
        return None
    return Blocked.waiting(
        Reason.FUTURE_GRANTS_PENDING,
        f"the future grants in {format_names(sorted(schemas))} wait until each RoleAccess with future grants on the "
        "database has made them there too, so that its role keeps its access.",
        retry=Retry.BACKOFF,
    )


def find_renamed_entry(stale: Iterable[Claim], declared: Iterable[Identity]) -> Claim | None:
    """Return the claim of an entry that the spec still has by the name from before Freehold renamed an object.

    The claim of the entry has followed the rename, so it is among the `stale` claims, which the spec does not name.
    """
    declared_names = {identity.fqn for identity in declared}
    return next((claim for claim in stale if claim.spec.grant and claim.spec.grant.moved_from in declared_names), None)


def blocked_by_old_name(claim: Claim) -> Blocked:
    """Return the reason that a resource is blocked by the result of `find_renamed_entry`."""
    old_name = claim.spec.grant.moved_from if claim.spec.grant else None
    return Blocked(
        Reason.IDENTITY_CHANGED,
        f"an object was renamed, so the entry {old_name} is now {claim.spec.identity.fqn}, but the spec still has the "
        "old name.",
        remedy="Change the spec to the new name.",
    )


# --- The fingerprint ---


def fingerprint(rules: Sequence[GrantRule], account: Account) -> str | None:
    """Return the hash of the grants and objects that the rules match by name, or None if a listing is unusable.

    A resync that finds the same hash as the last reconcile has nothing to do for these rules. The members of a
    RoleAccess are hashed apart from all other rules, because they are also checked apart.
    """
    privileges = _hash_rules([rule for rule in rules if not rule.is_member_entry], account)
    members = _hash_rules([rule for rule in rules if rule.is_member_entry], account)
    return f"{privileges}/{members}" if privileges and members else None


def with_members_from(earlier: str, later: str) -> str:
    """Return the `fingerprint` that has the privileges of an earlier one, and the members of a later one."""
    privileges, _, _ = earlier.partition("/")
    _, _, members = later.partition("/")
    return f"{privileges}/{members}"


def _hash_rules(rules: Sequence[GrantRule], account: Account) -> str | None:
    for rule in rules:
        listed = account.grants_of(rule.grantee)
        may_hide_matches = listed.problem and any(selector.is_pattern for selector in rule.selectors)
        if listed.unreadable or may_hide_matches:
            return None
    return digest_of_set(_fingerprint_lines(rules, account))


def _fingerprint_lines(rules: Sequence[GrantRule], account: Account) -> Iterator[str]:
    yield from unmatched_notes(rules, account.objects)
    for rule in rules:
        yield from map(repr, find_unmatched(rule, account.objects))
        for selector in rule.selectors:
            yield from _object_lines(selector, account.objects)
        yield from _grant_lines(rule, account.grants_of(rule.grantee))


def _object_lines(selector: Selector, objects: Objects) -> Iterator[str]:
    """Yield a line to hash for each object that a selector matches, and for each future grant that it implies.

    A line has the creation time, so that a replaced table changes the hash. An inherited grant on a database has a line
    for each schema, whose owner may refuse it.
    """
    if selector.is_pattern:
        names = list(selector.find_objects(objects.inventory))
        yield from (repr(future) for future in selector.future_grants(objects.inventory))
    elif selector.is_inherited and selector.reaches_schemas:
        names = []
        yield from (repr(schema.parts) for schema in objects.inventory.find("SCHEMA", (*selector.parts, WILDCARD)))
    elif selector.on_container or not selector.parts:
        names = []
    else:
        names = [Name(selector.parts, selector.arguments)]
    for name in names:
        yield repr((name.parts, name.arguments, timestamp_of(objects.created_on(selector.type, name))))


def _grant_lines(rule: GrantRule, listed: GranteeGrants) -> Iterator[str]:
    """Yield a line to hash for each grant of the rule's grantee that a selector matches by name."""
    matching = set[Grant]()
    for selector in rule.selectors:
        candidates = listed.candidates_for(selector)
        matching.update([grant for grant in candidates if grant not in matching and selector.may_select(grant)])
    for grant in matching:
        row = listed.rows[grant]
        # The members of a role are listed without their grant option, unless the rule sets it.
        has_option = row.grant_option and (rule.grant_option is not None or not grant.is_membership)
        times = timestamp_of(row.created_on), timestamp_of(row.expires_on)
        yield repr((rule.grantee, grant.canonical, times, has_option, row.granted_by))


# --- Declared rules ---


def unmatched_notes(rules: Iterable[GrantRule], objects: Objects, *, with_names: bool = False) -> list[str]:
    """Return a note for each pattern in `except` that matches nothing. It is no error, unlike for an exact name.

    `with_names` adds the patterns of the rules themselves, except those for all objects of an existing container.
    """
    notes = set()
    for rule in rules:
        # The first selector is the one that the spec has. The others are implied by it.
        if not rule.selectors or not rule.selectors[0].is_pattern:
            continue
        selector = rule.selectors[0]
        exact = {exception.written for exception in exact_exceptions(rule)}
        patterns = [("except", excluded) for excluded in selector.excluded if excluded not in exact]
        if with_names and not _is_whole_listed_container(selector, objects):
            patterns.append(("name", selector.parts))
        for spec_field, pattern in patterns:
            # Objects outside the rule's pattern do not count, so a tenant cannot probe beyond its allow-lists.
            if not any(selector.matches(name.parts) for name in objects.inventory.find(selector.type, pattern)):
                notes.add(
                    f"{spec_field} {join_exact(pattern)} matches no {selector.type.lower()}; "
                    "check its spelling and case"
                )
    return sorted(notes)


def lost_exception_notes(decisions: Iterable[Decision]) -> list[str]:
    """Return a note for each exact name in `except` that has stopped matching, and that holds nothing back."""
    lost = {name for decision in decisions if decision.has_harmless_unmatched for name in decision.unmatched}
    return [
        f"except {join_exact(name.written)} no longer matches; remove it, or a new {name.type.lower()} is not granted"
        for name in sorted(lost)
    ]


def check_exceptions(decision: Decision, path: str, role: str) -> Blocked | None:
    """Report the exact names in `except` of the entry at a field path that match nothing for Freehold's `role`."""
    if not decision.unmatched or decision.absent or decision.has_harmless_unmatched:
        return None
    first = decision.unmatched[0]
    noun = first.type.lower()
    names = format_names([join_exact(exception.written) for exception in decision.unmatched])
    depth = len(first.parts)
    optional = join_exact((*first.parts[:-1], f"{first.parts[-1]}{WILDCARD}", *first.written[depth:]))
    problem = (
        f"no {noun} that role {role} can see matches {names}. It may be misspelled or renamed, so this entry grants "
        f"nothing on a new {noun}, and revokes nothing."
    )
    return Blocked(
        Reason.NO_MATCH,
        field_error(f"spec.{path}.except", problem),
        remedy=f"Correct the name, or remove it if the {noun} was dropped. If the {noun} need not exist, write a "
        f"pattern, such as {optional}.",
        caused_by_others=True,
    )


def _is_whole_listed_container(selector: Selector, objects: Objects) -> bool:
    """Return True if a pattern has only `*` after a listed database or schema.

    If the tables `D.S.*` have no match although D.S exists, the schema is empty, and the pattern is not misspelled.
    """
    for depth, container_type in enumerate(("DATABASE", "SCHEMA"), start=1):
        has_only_wildcards_below = set(selector.parts[depth:]) == {WILDCARD}
        if has_only_wildcards_below and any(objects.inventory.find(container_type, selector.parts[:depth])):
            return True
    return False


def refusal_note(rules: Iterable[GrantRule]) -> str:
    """Return the message about the matches on which rules may not grant, or an empty string.

    It names only the patterns, because the matches are other namespaces' objects.
    """
    patterns = {qualified(rule.selectors[0].parts) for rule in rules if rule.refused and not rule.inherited_containers}
    if not patterns:
        return ""
    return (
        f"no GRANT is sent for some matches of {format_names(sorted(patterns))}, because their owner's spec.access "
        "does not allow grantOn to this namespace, because another installation owns them, or because the registry is "
        "there. Existing grants and future grants still apply there, unless the owner has withdrawn its consent. "
        "Narrow the pattern or use except, or ask the owner to add the namespace and the verb."
    )


def missing_members_note(decisions: Iterable[Decision]) -> str:
    """Return the message about the members of a RoleAccess that do not exist, or an empty string."""
    members = sorted(str(decision.absent) for decision in decisions if decision.lacks_member)
    if not members:
        return ""
    return (
        f"spec.members: not found in Snowflake: {format_names(members)}. Each gets the role as soon as it is created. "
        "One that has existed before needs a confirmation if its earlier owner differs or is not known. "
        "If you do not expect it to be created, remove the member or correct its name."
    )


def dropped_note(dropped: Collection[TypedName]) -> str:
    """Return the message about the dropped objects and grantees that a resource names, or an empty string."""
    if not dropped:
        return ""
    names = format_names(sorted(f"{object_type.lower()} {name}" for object_type, name in dropped))
    return (
        f"no longer found in Snowflake: {names}. The grants are made again if its owner creates it again. "
        f"If that owner is not known, they need a confirmation. {DROPPED_REMEDY}"
    )


def renamed_note(decisions: Iterable[Decision], may_name: MayName) -> str:
    """Return the message about objects and grantees that have grants of a rule under new names, or an empty string."""
    renamed = set()
    for decision in decisions:
        for recorded, name in _renamed_with_grants(decision).items():
            shown = name if may_name(recorded.type, name.parts) else "under a name that this namespace may not use"
            renamed.add(f"{recorded.type.lower()} {recorded.name} is now {shown}")
    if not renamed:
        return ""
    return (
        f"renamed, moved or swapped outside Freehold: {format_names(sorted(renamed))}. The grants stay with the "
        "object, and are revoked under both names when they are removed from the spec."
    )


def _renamed_with_grants(decision: Decision) -> dict[Recorded, Name]:
    """Return the new names of the objects that keep a rule's grants after a rename outside Freehold.

    These are the grantee and the objects that the rule names exactly. A match that has left its pattern loses its
    grants, unless the rule only detects drift and does not correct it.
    """
    trace = decision.selection.trace
    if decision.rule.corrects:
        return trace.renamed
    names_with_grants = {grant.parts for _, grant in decision.selection.departed}
    left = {recorded: name for recorded, name in trace.left.items() if name.parts in names_with_grants}
    return trace.renamed | left


def find_lockouts(decisions: Iterable[Decision], account: Account, tokens: Tokens) -> list[Lockout]:
    """Return the memberships that were revoked or shortened outside Freehold, and are not granted again."""
    found = []
    for decision in decisions:
        grant = decision.lockout
        if grant is None:
            continue
        role = f"{grant.type.lower()} {Name(grant.parts)}"
        if grant.provided_role:
            role = f"{grant.provided_role_type.lower()} {grant.provided_role_name}"
        member = decision.rule.grantee
        row = find_row(decision.rule, account)
        change_hash = lockout_hash(decision.rule, decision.record, account)
        token = str(tokens.issue(None, frozenset({change_hash}))) if change_hash else ""
        if row and row.expires_on:
            description = f"the grant of {role} to {member} expires at {format_time(row.expires_on)}"
            found.append(Lockout(f"{role} shortened for {member}", description, token))
        else:
            found.append(Lockout(f"{role} revoked from {member}", f"{role} was revoked from {member}", token))
    return sorted(found, key=lambda lockout: lockout.name)


def regranted_warning(steps: Collection[Step]) -> str:
    """Return the Event for privileges that were revoked by hand and granted again, for the person who revoked them."""
    remedy = "disable the user, or revoke the role"
    if all(step.grantee.type == "SHARE" for step in steps):
        remedy = "remove the consumer account from the share"
    return (
        f"revoked outside Freehold and granted again: {format_steps(steps)}. To keep someone out, {remedy}. To take "
        "the privilege away, remove it from the manifest."
    )


def find_problems(decisions: Sequence[Decision], role: str) -> Iterator[Blocked]:
    """Yield the reasons that declared rules are not in effect although no statement is left to send.

    `role` is the role that Freehold uses for these rules.
    """
    if conflict := _check_existing_grants(decisions):
        yield conflict
    if older := {(decision.rule.grantee, grant) for decision in decisions for grant in decision.before_clone}:
        yield Blocked(
            Reason.RESOURCE_ALREADY_EXISTS,
            "nothing is granted or revoked on objects that are older than the clone and may be from its source: "
            f"{_format_grants(older)}.",
            remedy="Undo the swap or move, or set managementPolicies.adoptionPolicy to adopt. Removing the entry then "
            "revokes their grants too.",
        )
    yield from (_explain_refusal(decision) for decision in decisions if decision.refusal)
    failing = (decision for decision in decisions if not decision.lacks_member and not decision.dropped)
    awaited = {decision.absent for decision in failing if decision.absent}
    replaced = {grantee for grantee in awaited if grantee.is_replaced}
    if replaced:
        yield block_replaced(sorted(replaced, key=str))
    if absent := sorted(awaited - replaced, key=str):
        names = format_names([str(securable) for securable in absent])
        yield Blocked.missing_dependency(
            Reason.DEPENDENCY_NOT_READY,
            f"nothing is granted for {names}, which does not exist or is not visible to role {role}.",
            remedy=f"Create it, correct its name, or grant the role a privilege on it. {DROPPED_REMEDY}",
            waiting_for=wait_for_object(absent[0].type, absent[0].name, NOT_FOUND),
            caused_by_others=True,
        )
    if drifted := {(decision.rule.grantee, grant) for decision in decisions for grant in decision.drifted}:
        yield Blocked(
            Reason.EXTERNAL_OBJECT_MISSING,
            f"revoked outside Freehold: {_format_grants(drifted)}.",
            remedy="To restore the grants, set managementPolicies.missingPolicy to Recreate.",
            condition="DriftDetected",
        )
    uncorrected = (decision.lengthened for decision in decisions if not decision.rule.corrects)
    if lengthened := set[GrantTo]().union(*uncorrected):
        yield Blocked(
            Reason.DRIFT_DETECTED,
            f"extended or made permanent outside Freehold: {_format_grants(lengthened)}.",
            remedy="Change until to match, or remove managementPolicies.driftPolicy to reset the expiration.",
            condition="DriftDetected",
        )


def block_replaced(grantees: Sequence[Absent]) -> Blocked:
    """Return the blocker for grantees that get nothing, because they are not those that Freehold manages."""
    return Blocked.missing_dependency(
        Reason.DEPENDENCY_NOT_READY,
        f"no access is given to {format_names([str(grantee) for grantee in grantees])}, because the one that Freehold "
        "manages under that name was dropped or replaced outside Freehold.",
        remedy="Find out who has done that. Drop any replacement, and let its resource create it again.",
        waiting_for=wait_for_object(grantees[0].type, grantees[0].name, NOT_FOUND),
        caused_by_others=True,
    )


def _check_existing_grants(decisions: Sequence[Decision]) -> Blocked | None:
    """Report the rules that are not applied because they select grants that nobody manages, such as one by hand."""
    conflicts = {grant_to for decision in decisions for grant_to in decision.conflicts}
    if not conflicts:
        return None
    rules = format_names([str(decision.rule) for decision in decisions if decision.conflicts])
    verb = "exists" if len(conflicts) == 1 else "exist"
    pronoun = "it" if len(conflicts) == 1 else "them"
    problem = (
        f"{rules} is not applied, because {pluralize(len(conflicts), 'grant')} that it selects already {verb} and no "
        f"resource manages {pronoun}: {_format_grants(conflicts)}."
    )
    if any(decision.rule.fails_if_exists for decision in decisions):
        remedy = f"Remove managementPolicies.adoptionPolicy, which is fail-if-exists, or revoke {pronoun}."
        return Blocked(Reason.RESOURCE_ALREADY_EXISTS, problem, remedy=remedy)
    return Blocked(
        Reason.RESOURCE_ALREADY_EXISTS,
        f"{problem} This namespace may not adopt, and does not own the granted role or object.",
        remedy=RemedyByReader(
            f"Add Adopt to allowedOperations of the ProviderConfig, revoke {pronoun}, or leave {pronoun} out of the "
            "spec.",
            tenant=f"Leave {pronoun} out of the spec, or ask an administrator to revoke {pronoun} or to add Adopt to "
            "allowedOperations of the ProviderConfig.",
        ),
    )


def adoption_note(adopted: Collection[GrantTo]) -> str:
    """Return the Event for the existing grants that the rules of a resource have adopted."""
    return f"adopts {pluralize(len(adopted), 'existing grant')}, which a removal from the manifest would revoke"


def _explain_refusal(decision: Decision) -> Blocked:
    """Return the reason that a rule with a `refusal` grants nothing. It names no object of another namespace."""
    rule = decision.rule
    if not rule.inherited_containers:
        return refused_in_schema([str(rule)])
    if decision.refusal is Refusal.NOT_ENABLED:
        message = f"{rule} is not granted, because the account has not enabled inherited grants."
        return Blocked.retrying(Reason.NOT_SUPPORTED, message, remedy=INHERITED_GRANTS_REMEDY)
    if decision.refusal is Refusal.IN_CLONE:
        return Blocked(
            Reason.NOT_SUPPORTED,
            f"{rule} is not granted in a clone, because an inherited grant would apply to a table of its source after "
            "a swap.",
            remedy="Remove inherited, or set managementPolicies.adoptionPolicy to adopt to accept that.",
        )
    return Blocked(
        Reason.NOT_ALLOWED_BY_OWNER,
        f"{rule} is not granted, because an inherited grant cannot leave anything out. It would apply in a schema "
        "whose owner's spec.access does not allow grantOn to this namespace, to an object of another installation, or "
        "to the registry.",
        remedy="Grant in single schemas, remove inherited, or ask the owner to add the namespace and the verb.",
    )


def refused_in_schema(grants: Sequence[str]) -> Blocked:
    """Return the reason that future grants on a database are not made. It does not name the schema."""
    return Blocked(
        Reason.NOT_ALLOWED_BY_OWNER,
        f"{format_names(grants)} is not granted, because it would apply in a schema whose owner's spec.access does not "
        "allow grantOn to this namespace.",
        remedy="Grant in single schemas, or ask the owner to add the namespace and the verb.",
    )


def check_observed(decisions: Iterable[Decision]) -> Blocked | None:
    """Report the grants that the grantees of an observe-only resource lack."""
    missing = [step for decision in decisions for step in decision.steps]
    if not missing:
        return None
    message = f"{pluralize(len(missing), 'grant')} missing, and the resource is observe-only: {format_steps(missing)}"
    return Blocked(Reason.OBSERVE_ONLY, message)


# --- Removed rules ---


def check_removed(decision: Decision) -> Blocked | None:
    """Return the reason that a rule has not revoked some grants that it no longer wants, or None."""
    if decision.protected and decision.rule.declared and decision.rule.until:
        return Blocked.retrying(
            Reason.DESTRUCTIVE_CHANGE,
            f"{_format_grants(decision.protected)} does not expire, because a ProviderConfig logs in with this user "
            "and role, and Freehold would lock itself out.",
            remedy="Change the ProviderConfig first, or remove until.",
        )
    if decision.protected:
        return Blocked.retrying(
            Reason.DELETE_BLOCKED,
            f"{_format_grants(decision.protected)} is not revoked, because a ProviderConfig logs in with this user and "
            "role, and Freehold would lock itself out.",
            remedy="Change the ProviderConfig first, or declare the grant again.",
        )
    if decision.awaited:
        rules = format_names(sorted(f"{rule} of {rule.holder}" for rule in decision.awaited))
        message = (
            f"Some grants of {decision.rule} stay until these entries, which also select them, are applied: {rules}."
        )
        return Blocked.waiting(Reason.PRIVILEGE_NOT_REVOKED, message, retry=Retry.BACKOFF)
    return None


def check_located(decision: Decision, account: Account, gone: int) -> Blocked | None:
    """Keep the claim of a removed rule while a failed listing may hide a renamed object that still has its grants.

    A table is no longer in its schema, and the search for it times out. Without the claim, nothing would revoke its
    grant. `gone` is the number of the rule's grants that were observed to be gone after a REVOKE.
    """
    had_grants_by_name = gone or decision.kept
    for unknown in decision.selection.trace.unknown:
        has_left_its_place = account.objects.listing_of(unknown.type, unknown.name.parts).complete
        if has_left_its_place or (is_exact(decision.rule, unknown) and not had_grants_by_name):
            return Blocked.retrying(
                Reason.NOT_VISIBLE,
                f"{unknown.type.lower()} {unknown.name} may have another name and still the grants of {decision.rule}. "
                "A listing that would show it was cut, refused or too slow. Freehold keeps trying.",
                remedy=f"To stop, revoke the grants by hand, and delete the resource with the annotation {ABANDON} set "
                'to "true".',
            )
    return None


def find_unverified(decision: Decision, account: Account, gone: int, *, sees_all: bool) -> list[str]:
    """Return the grantee and objects of a removed rule that may still have its grants under other names.

    An administrator renames a grantee that a tenant's role cannot see. The old name then has no grant, just as after a
    REVOKE or a DROP. Only a role that `sees_all` objects can tell these apart, and only by a recorded creation time.
    `gone` is the number of the rule's grants that were observed to be gone after a REVOKE.
    """
    trace = decision.selection.trace
    names = set[TypedName]()
    if not sees_all:
        names.update(_missing_and_not_dropped(trace, account))
    had_grants_by_name = gone or decision.kept or decision.rule.record.revoked
    if not had_grants_by_name:
        recorded_names = {(recorded.type, recorded.name) for recorded in (*trace.found, *trace.missing)}
        for object_type, name in exact_names(decision.rule, account.objects) - recorded_names:
            if not sees_all or name not in account.objects.listing_of(object_type, name.parts):
                names.add((object_type, name))
    described = {f"{object_type.lower()} {name}" for object_type, name in names}
    if not trace.renamed and not trace.missing:
        # An absent object may have been renamed before its creation time was recorded.
        absent = find_absent(decision.rule, account)
        if absent:
            described.add(str(absent))
    return sorted(described)


def _missing_and_not_dropped(trace: Trace, account: Account) -> Iterator[TypedName]:
    """Yield the recorded objects that are not listed, unless they or their container are known to be dropped."""
    dropped = [missing for missing in trace.missing if missing.instance in account.restorable]
    dropped_containers = [recorded.name.parts for recorded in dropped if recorded.type in ("DATABASE", "SCHEMA")]
    for missing in trace.missing:
        parts = missing.name.parts
        is_in_dropped_container = len(parts) > 1 and is_within(parts, dropped_containers)
        if missing not in dropped and not is_in_dropped_container:
            yield missing.type, missing.name


def unverified_note(unverified: Sequence[str]) -> str:
    """Return the cause and the remedy for grantees or objects that may have a removed rule's grants by other names."""
    return (
        f"Freehold cannot follow {format_names(unverified)} to another name. A drop leaves nothing to do. After a "
        "rename or a move, grants may be left. Ask an administrator to check with SHOW GRANTS, and to revoke them"
    )


def removal_note(
    decision: Decision, account: Account, gone: int, unverified: Sequence[str], *, restorable: bool, may_be_hidden: bool
) -> str:
    """Return the Event for a removed rule: what became of its grants, and which access may be left.

    Args:
        gone: The number of its grants that were observed to be gone after a REVOKE.
        unverified: The grantee and objects that may still have its grants under other names.
        restorable: One of its objects is dropped, and the claim stays in case UNDROP restores it.
        may_be_hidden: The role does not see the whole account, so the `unverified` names may still exist.
    """
    rule = decision.rule
    unlisted = decision.selection.unlisted - decision.kept
    listing_problem = account.grants_of(rule.grantee).problem
    had_grants_by_name = gone or decision.kept
    if len(unverified) == 1 and unverified[0].startswith("user ") and not had_grants_by_name:
        # The identity provider usually drops a leaver before the line is removed.
        return f"{unverified[0]} no longer exists. If it was only renamed, revoke this access from it by hand"
    if unverified and not (may_be_hidden or listing_problem or unlisted or restorable):
        # dbt or a loader has dropped the object, and the line is removed afterward.
        return f"not found: {format_names(unverified)}. If it was renamed or moved, access may be left"
    if unverified or (listing_problem and not had_grants_by_name):
        notes = [f"{rule} was removed, but it could not be verified that all its grants are gone"]
    else:
        notes = [_describe_verified_removal(decision, gone, sent_revoke=bool(gone or unlisted))]
    if unverified:
        notes.append(unverified_note(unverified))
    if rule.withdrawn:
        notes.append("The owner of its object or grantee has withdrawn its consent")
    if unlisted:
        notes.append(f"REVOKE was sent for {_format_grants(unlisted)}, but SHOW GRANTS cannot confirm its effect")
    if any(OWNERSHIP in selector.privileges for selector in rule.selectors):
        notes.append("The role still owns the objects that were created meanwhile. A GrantOwnership can change that")
    missing_in_databases = [missing for missing in decision.selection.trace.missing if len(missing.name.parts) > 1]
    if restorable:
        notes.append("Its object was dropped with the grants. They are revoked if UNDROP restores it")
    elif missing_in_databases:
        notes.append(
            f"{pluralize(len(missing_in_databases), 'object')} that it had selected cannot be found. If one is "
            "restored with its grants, the role reports them as undeclared"
        )
    if listing_problem:
        notes.append(f"Grants on objects that are not visible may be left, because {listing_problem}")
    return ". ".join(notes)


def _describe_verified_removal(decision: Decision, gone: int, *, sent_revoke: bool) -> str:
    """Return the first sentence of the Event for a removed rule. It says "revoked" only if a grant is `gone`."""
    summary = f"{decision.rule} was {'revoked' if gone else 'removed'}"
    kept = pluralize(len(decision.kept), "grant")
    if decision.kept and sent_revoke:
        return f"{summary}, except for {kept} that another entry keeps"
    if decision.kept:
        return f"{summary}, and needed no REVOKE, because another entry keeps {kept}"
    if not sent_revoke:
        return f"{summary}, and needed no REVOKE"
    return summary


# --- Status ---


def status_rows(decisions: Sequence[Decision], account: Account) -> list[Row]:
    """Return the rows for `status.showOutput`: counts for a RoleAccess, and otherwise one row for each rule."""
    is_role_access = any(is_entry(decision.rule.binding) for decision in decisions)
    if not is_role_access:
        return [
            _status_row(decision, account) for decision in decisions if not decision.rule.selects_unknown_privileges
        ]
    # A RoleAccess with empty lists has one rule without selectors, which is not counted.
    entry_count = sum(1 for decision in decisions if decision.rule.selectors)
    desired = {(decision.rule.grantee, grant) for decision in decisions for grant in decision.desired}
    granted = [(grantee, grant) for grantee, grant in desired if account.grants_of(grantee).find(grant)]
    members = {decision.rule.grantee for decision in decisions if decision.rule.is_member_entry}
    member_count = sum(1 for grantee, _ in granted if grantee in members)
    return [{"entries": entry_count, "grants": len(granted), "members": member_count or None}]


def _status_row(decision: Decision, account: Account) -> Row:
    """Return a rule in the columns of SHOW GRANTS. A rule for one existing grant also has its time and grantor."""
    grantee = decision.rule.grantee
    selector = decision.rule.selectors[0]
    row: dict[str, object] = {
        "privilege": selector.privileges[0],
        "granted_on": selector.type,
        "name": join_exact(selector.parts),
        "granted_to": grantee.type,
        "grantee_name": join_exact(grantee.parts),
    }
    if selector.is_pattern:
        return row
    listed = account.grants_of(grantee)
    for desired in decision.desired:
        if existing := listed.find(desired):
            details = listed.rows[existing]
            row["created_on"] = details.created_on
            row["grant_option"] = str(details.grant_option).lower()
            row["granted_by"] = details.granted_by
            break
    return row


def _format_grants(grants: Collection[GrantTo]) -> str:
    """Return the first few grants for a message, each with its grantee."""
    first = heapq.nsmallest(_MAX_FORMATTED, grants, key=lambda grant_to: _message_order(*grant_to))
    texts = [str(grant.binding(grantee.part)) for grantee, grant in first]
    return format_names(sorted(texts), omitted=len(grants) - len(first))


def _message_order(grantee: Grantee, grant: Grant) -> tuple[object, ...]:
    return grant.privilege, grant.type, grant.parts, grant.arguments or (), grant.future, grantee


def format_steps(steps: Iterable[Step]) -> str:
    """Return the grants of the first few steps for a message, each with its grantee."""
    all_steps = list(steps)
    texts = []
    for step in heapq.nsmallest(_MAX_FORMATTED, all_steps, key=lambda step: _message_order(step.grantee, step.grant)):
        until = f" UNTIL {format_time(step.until)}" if step.until else ""
        texts.append(f"{step.grant.binding(step.grantee.part)}{until}")
    return format_names(sorted(texts), omitted=len(all_steps) - len(texts))
