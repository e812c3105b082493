"""The grants that no rule selects, which their role reports or revokes.

**A grant is undeclared** (`find_undeclared`) if no claim of any namespace, in any state, selects it. Ownership and
built-in grants never count. A row that is not recognized does, and so does a grant option that no rule has.

**A grant inside a managed clone** (`without_clones`) is only counted, because each clone of a database or schema copies
all grants on its contents. Under `undeclared: Revoke`, one that somebody has made there later is undeclared.

**An undeclared grant is revoked** (`plan_revokes`) only under `undeclared: Revoke`, and only if the listings are
complete, the claim of the role has a verified proof, and the grace period has passed since the grant was first seen. A
row that is not recognized never is, and neither is a privileged role as a member, which no resource may declare.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from functools import cached_property
from itertools import product

from freehold.api.annotations import FORCE_DESTROY
from freehold.api.blocked import Blocked
from freehold.api.reasons import Reason
from freehold.base.identifiers import printed_forms
from freehold.base.identity import Name, digest, digest_of_set
from freehold.base.text import format_names, format_time, pluralize
from freehold.claims.model import Claim, ClonePeriod, ObjectRecord
from freehold.snowflake.grants.entries import Parts
from freehold.snowflake.grants.grant import CONTAINER_TYPES, Grant, Grantee
from freehold.snowflake.grants.rows import is_system_grant
from freehold.snowflake.model.observation import Row, normalize_type
from freehold.snowflake.model.spec import DEFAULT_GRACE_PERIOD, RoleSpec
from freehold.snowflake.planner.grants.decision import Action, Step
from freehold.snowflake.planner.grants.import_remedy import format_import_remedy
from freehold.snowflake.planner.grants.listings import Account, GranteeGrants, GrantRow, GrantTo, latest, timestamp_of
from freehold.snowflake.planner.grants.rule import GrantRule
from freehold.snowflake.planner.grants.selection import select
from freehold.snowflake.sql.bindings import is_valid_privilege
from freehold.snowflake.sql.privileges import IMPORTED_PRIVILEGES, PRIVILEGED_ROLES, SYSTEM_ROLES
from freehold.snowflake.sql.reserved_names import is_reserved_name
from freehold.snowflake.sql.securables import INSTANCE
from freehold.snowflake.sql.unknown_types import is_unknown_type

RESTORE_DELAY = timedelta(hours=24)
"""Time in which the claims on the grants may still be restored or rebuilt, after that on the role was."""

MAX_SIGHTINGS = 1000
"""Number of grants that a claim records. Further ones wait until these are revoked."""

_MAX_CLOCK_SKEW = timedelta(minutes=5)
_MEMBER = "GRANTED TO"
_NO_ENDS: Mapping[Step, datetime] = {}


@dataclass(frozen=True)
class RoleGrants:
    """The listed privileges and members of a role. A list that the role ignores is empty.

    Attributes:
        members: The listing of each member. It has only the role.
        unknown_members: The rows of SHOW GRANTS OF that are not recognized.
        problem: The reason that a listing is not complete, or an empty string.
        read_by: The role of Freehold that has listed them.
    """

    role: Grantee
    privileges: GranteeGrants = field(default_factory=GranteeGrants)
    members: Mapping[Grantee, GranteeGrants] = field(default_factory=dict)
    unknown_members: Sequence[Row] = ()
    problem: str = ""
    read_by: str = ""

    @property
    def account(self) -> Account:
        """An account that has only these grants, and no listing of objects yet."""
        return Account(grants={self.role: self.privileges, **self.members})

    @cached_property
    def candidates(self) -> set[GrantTo]:
        """The recognized grants that are undeclared unless a rule selects them."""
        return {
            (grantee, grant)
            for grantee, listed in self.account.grants.items()
            for grant, row in listed.rows.items()
            if grant.privilege != "OWNERSHIP" and not row.built_in and not _is_implicit(grantee, grant, row)
        }

    @cached_property
    def grantees(self) -> set[Grantee]:
        """The grantees of the `candidates` and of the `unknown_privileges`."""
        grantees = {grantee for grantee, _ in self.candidates}
        return grantees | {self.role} if self.unknown_privileges else grantees

    @cached_property
    def containers(self) -> set[Parts]:
        """The first two name parts of the `candidates`."""
        return {grant.parts[:2] for _, grant in self.candidates}

    @property
    def unknown_privileges(self) -> list[Row]:
        """The rows of the role's own listing that are not recognized, except for ownership and built-in grants."""
        return [
            row
            for row in self.privileges.unknown
            if row.get("privilege") != "OWNERSHIP" and not is_system_grant(self.role.type, Name(self.role.parts), row)
        ]

    def fingerprint(self, claim_versions: Iterable[str]) -> str:
        """Return a hash that changes with the undeclared grants, given the versions of the claims on the candidates."""
        return digest_of_set(self._fingerprint_lines(claim_versions))

    def _fingerprint_lines(self, claim_versions: Iterable[str]) -> Iterator[str]:
        grants = self.account.grants
        yield from (self.problem, *claim_versions)
        for grantee, grant in self.candidates:
            row = grants[grantee].rows[grant]
            yield repr((grantee, grant, row.grant_option, timestamp_of(row.created_on)))
        yield from map(_format_row, (*self.unknown_privileges, *self.unknown_members))


def _is_implicit(grantee: Grantee, grant: Grant, row: GrantRow) -> bool:
    """Return True for the USAGE of a database role on its database, which it has from its creation.

    Scripts often grant it again. That adds a row with a grantor, but no access, and an import does not declare it.
    """
    is_own_database = grantee.type == "DATABASE ROLE" and grant == Grant("USAGE", "DATABASE", grantee.parts[:1])
    return is_own_database and not row.grant_option


@dataclass(frozen=True)
class Undeclared:
    """The undeclared grants of a role: the steps that would remove them, and the rows that are not recognized.

    `in_clones` has the number of further grants that no rule selects, by the name of the managed clone they are in.
    `not_imported` has the steps whose grants `freehold import` would not declare.
    """

    role: Grantee
    steps: Collection[Step] = ()
    unknown: Sequence[Row] = ()
    problem: str = ""
    in_clones: Mapping[Parts, int] = field(default_factory=dict)
    not_imported: Collection[Step] = frozenset()

    @property
    def count(self) -> int:
        return len(self.steps) + len(self.unknown)

    @property
    def member_count(self) -> int:
        """The part of `count` that are members. An unrecognized row of SHOW GRANTS OF has no `name`."""
        return sum(step.grantee != self.role for step in self.steps) + sum("name" not in row for row in self.unknown)

    @property
    def role_count(self) -> int:
        """The part of `count` that are account roles and database roles which the role has, such as ACCOUNTADMIN."""
        return sum(step.grantee == self.role and step.grant.is_membership for step in self.steps)

    def revocable(self, spec: RoleSpec) -> set[Step]:
        """Return the steps that the role's `spec.undeclared` asks for. There are none if a listing is incomplete."""
        if self.problem:
            return set()
        revocable = set[Step]()
        for step in self.steps:
            # REVOKE needs the class of an instance, and this type means that the class was not found.
            has_class = step.grant.type != INSTANCE
            has_valid_privilege = step.grant.provided_role or is_valid_privilege(step.grant.privilege)
            # Unless the installation allows it, no resource may name such a role, so nobody could keep the grant.
            may_be_declared = step.grantee.type != "ROLE" or step.grantee.parts[0] not in PRIVILEGED_ROLES
            if self.has_revoke_policy(step, spec) and has_class and has_valid_privilege and may_be_declared:
                revocable.add(step)
        return revocable

    def has_revoke_policy(self, step: Step, spec: RoleSpec) -> bool:
        """Return True if the role's `spec.undeclared` has Revoke for the privilege or the member of a step."""
        is_privilege = step.grantee == self.role
        policy = spec.undeclared_privileges if is_privilege else spec.undeclared_members
        return policy == "Revoke"


MayName = Callable[[str, Parts | None], bool]
"""Returns True if a namespace may name an object of a type. The name is None if it is not recognized."""


def find_undeclared(listed: RoleGrants, rules: Iterable[GrantRule], account: Account) -> Undeclared:
    """Return the grants that none of the rules selects. `account` is `listed.account` with listings of objects."""
    selected = set[GrantTo]()
    selected_with_option = set[GrantTo]()
    on_unknown_types = set[tuple[object, object]]()
    for rule in rules:
        on_unknown_types.update(_cells_of_unknown_types(rule, listed.role))
        grants = select(rule, account).grants
        selected.update(grants)
        if rule.grant_option or rule.record.grant_option:
            selected_with_option.update(grants)
    imported_databases = _imported_databases(listed, account)
    steps = set[Step]()
    for grantee, grant in listed.candidates:
        row = account.grants_of(grantee).rows.get(grant)
        if row is None:
            continue  # It has expired since it was listed.
        if (grantee, grant) in selected:
            if row.grant_option and (grantee, grant) not in selected_with_option:
                steps.add(Step(Action.REVOKE_OPTION, grantee, grant, row.created_on))
            continue
        is_imported = grant.parts[:1] in imported_databases
        if is_imported and grant.type == "DATABASE":
            # SHOW GRANTS lists the privilege as USAGE.
            steps.add(Step(Action.REVOKE, grantee, grant._replace(privilege=IMPORTED_PRIVILEGES), row.created_on))
            continue
        is_implied = is_imported and grantee == listed.role and _may_come_with_imported_privileges(grant, row)
        if not is_implied:
            steps.add(Step(Action.REVOKE, grantee, grant, row.created_on))
    rows = _rows_outside(imported_databases, listed.unknown_privileges)
    unknown = [row for row in rows if (row.get("privilege"), row.get("name")) not in on_unknown_types]
    not_imported = {step for step in steps if not _is_imported(step, account, listed.read_by)}
    return Undeclared(
        listed.role, steps, (*unknown, *listed.unknown_members), listed.problem, not_imported=not_imported
    )


def _is_imported(step: Step, account: Account, own_role: str) -> bool:
    """Return False for a grant on an object of Snowflake, or on a table or view of a tool such as dbt.

    The grantor of a privilege is the owner of its object, even if a role with MANAGE GRANTS has sent the statement.
    """
    if is_reserved_name(step.grant.parts):
        return False
    row = account.grants_of(step.grantee).rows.get(step.grant)
    return not (row and step.grant.is_on_relation) or row.granted_by in (*SYSTEM_ROLES, own_role)


def _cells_of_unknown_types(rule: GrantRule, role: Grantee) -> Iterator[tuple[str, str]]:
    """Yield the privilege and name of each row that a rule on an unknown type can have. Its type there can be any."""
    if rule.grantee != role or rule.record.revoked:
        return
    for selector in rule.selectors:
        if is_unknown_type(selector.type):
            yield from product(selector.privileges, printed_forms(*selector.parts))


def without_clones(
    found: Undeclared, listed: RoleGrants, clones: Mapping[Parts, ClonePeriod], spec: RoleSpec
) -> Undeclared:
    """Move the grants inside the managed `clones` from the steps to the counts.

    The copies in one preview would otherwise hide a real undeclared grant. USAGE on the clone itself is no copy, and
    puts the copies into effect, so it stays undeclared. A clone may be in use for years, and `Revoke` must work there.
    """
    steps = set[Step]()
    in_clones = Counter[Parts]()
    for step in found.steps:
        containers = (step.grant.parts[:depth] for depth in (2, 1))
        clone = next((name for name in containers if name in clones and step.grant.is_cloned_with(name)), None)
        if clone is None or (found.has_revoke_policy(step, spec) and _was_made_later(step, listed, clones[clone])):
            steps.add(step)
        else:
            in_clones[clone] += 1
    return replace(found, steps=steps, in_clones=in_clones)


def _was_made_later(step: Step, listed: RoleGrants, period: ClonePeriod) -> bool:
    """Return True if a grant in a clone is neither a copy, nor from a future grant, as on a table that dbt rebuilds."""
    if step.created_on is None or step.created_on <= period.until:
        return False
    grant = step.grant
    if grant.future or step.action is Action.REVOKE_OPTION:
        return True
    containers = (grant.parts[:depth] for depth in range(1, len(grant.parts)))
    futures = (Grant(grant.privilege, grant.type, container, future=True) for container in containers)
    return not any(listed.privileges.find(future) for future in futures)


def _imported_databases(listed: RoleGrants, account: Account) -> set[Parts]:
    """Return the shared databases and applications on which the role has IMPORTED PRIVILEGES."""
    shared = account.objects.inventory.skipped.get("DATABASE", ())
    return {name.parts for name in shared if listed.privileges.find(Grant(IMPORTED_PRIVILEGES, "DATABASE", name.parts))}


def _may_come_with_imported_privileges(grant: Grant, row: GrantRow) -> bool:
    """Return True if a grant in a shared database may be a row that IMPORTED PRIVILEGES adds to SHOW GRANTS.

    It adds rows for the objects and roles in the database. An application role with a grantor was granted by itself.
    """
    if grant.provided_role:
        return not row.granted_by
    return len(grant.parts) > 1


def _rows_outside(databases: Iterable[Parts], rows: Iterable[Row]) -> list[Row]:
    """Return the unrecognized rows whose object, judged by the text of its name, is in none of the databases."""
    prefixes = tuple(f"{form}." for database in databases for form in printed_forms(*database))
    return [row for row in rows if not str(row.get("name")).startswith(prefixes)]


# --- Revoking ---


@dataclass(frozen=True)
class Revokes:
    """The decision about the steps that a spec asks for.

    Attributes:
        sightings: The time at which each grant was first seen, by hash. It is the `ObjectRecord.undeclared_since`.
        due: The steps to send now.
        later: The time at which each other step is due.
    """

    sightings: dict[str, datetime] | None = None
    due: Sequence[Step] = ()
    later: Mapping[Step, datetime] = field(default_factory=dict)

    @property
    def next_time(self) -> datetime | None:
        """The time at which further steps are due, or None."""
        return min(self.later.values(), default=None)


def plan_revokes(found: Undeclared, spec: RoleSpec, claim: Claim, now: datetime, grace: timedelta) -> Revokes:
    """Decide which REVOKEs of undeclared grants have waited for the period `grace`.

    `claim` is that of the role, and `now` is on the API server's clock.
    """
    if not claim.spec.is_verified:
        return Revokes()
    recorded = (claim.spec.object or ObjectRecord()).undeclared_since or {}
    if found.problem and "Revoke" in (spec.undeclared_members, spec.undeclared_privileges):
        # A listing that times out once a day must not start the period again.
        return Revokes(sightings=recorded or None)
    step_by_key = {_sighting_key(step, found.role): step for step in found.revocable(spec)}
    # Stored format 2 has each member under the key with the time of its grant.
    oldest_first = sorted(
        (recorded.get(key) or recorded.get(_hash_step(step), now), key) for key, step in step_by_key.items()
    )
    sightings = {key: first_seen for first_seen, key in oldest_first[:MAX_SIGHTINGS]}
    restored_at = latest((claim.spec.restored_at, _time_of_late_holder(claim)))
    due = []
    later = {}
    for key, first_seen in sightings.items():
        due_at = first_seen + grace
        if restored_at:
            due_at = max(due_at, restored_at + RESTORE_DELAY)
        if due_at <= now:
            due.append(step_by_key[key])
        else:
            later[step_by_key[key]] = due_at
    return Revokes(sightings=sightings or None, due=due, later=later)


def _sighting_key(step: Step, role: Grantee) -> str:
    """Return the key under which the first sighting of a grant to or of a role is recorded.

    A privilege that is granted again waits again, because it may be on a new object, such as a table that dbt has
    rebuilt. A member does not, or a nightly REVOKE and GRANT would keep it for ever.
    """
    return _hash_step(step if step.grantee == role else step._replace(created_on=None))


def _hash_step(step: Step) -> str:
    """Return the hash of a step, which includes the time of its grant.

    The claim stores it, so the text is spelled out: a new field of `Grant` must not start the grace period again.
    """
    grant = step.grant
    text = (
        f"(<Action.{step.action.name}: {step.action.value!r}>, "
        f"Grantee(type={step.grantee.type!r}, parts={step.grantee.parts!r}), "
        f"Grant(privilege={grant.privilege!r}, type={grant.type!r}, parts={grant.parts!r}, future={grant.future!r}, "
        f"arguments={grant.arguments!r}), {timestamp_of(step.created_on)!r})"
    )
    return digest(text)[:16]


def _time_of_late_holder(claim: Claim) -> datetime | None:
    """Return the time at which the role's resource got a claim that already had its proof, or None.

    A claim that was restored from a backup is younger than its proof. The claims on the role's grants may not be back
    yet, so these grants may only look undeclared.
    """
    held_since = latest((claim.created, claim.spec.holder.since))
    proof = claim.spec.proof
    if held_since and proof and held_since > proof.time + _MAX_CLOCK_SKEW:
        return held_since
    return None


# --- Messages ---


def format_note(
    found: Undeclared, may_name: MayName, ends: Mapping[Step, datetime], *, may_adopt: bool, is_managed: bool = True
) -> str:
    """Return the message about the undeclared grants of a role, or an empty string.

    `ends` has the time at which Freehold revokes a grant, if it does. Unless the namespace `may_adopt`, declaring a
    privilege on an object of somebody else would only lead to a conflict.
    """
    if not (found.count or found.problem):
        return ""
    if found.problem:
        return f"{_describe(found, may_name)}. None is revoked."
    remedy = "Declare them, revoke them, or change spec.undeclared."
    if not is_managed:
        remedy = "Declare or revoke them. Freehold only reports them, because it does not manage the role."
    if len(ends) == found.count:
        remedy = "Declare them, or Freehold revokes them."
    elif ends:
        remedy = "Declare or revoke them. Freehold revokes only those that have an end."
    remedy += _advise_import(found, found.steps)
    has_privileges = any(step.grantee == found.role for step in found.steps)
    if has_privileges and not may_adopt:
        remedy += " To declare one on a role or object that this namespace does not own, it needs the operation Adopt."
    return f"{_describe(found, may_name, ends)}. {remedy}"


def _advise_import(found: Undeclared, steps: Collection[Step]) -> str:
    """Return a space and the sentences about the import of some undeclared grants of a role, or an empty string."""
    skipped = [step for step in steps if step in found.not_imported]
    advice = ""
    if len(skipped) < len(steps):
        advice = f" {format_import_remedy([found.role], 'the others' if skipped else 'them')}"
    if any(step.grant.is_on_relation for step in skipped):
        return f" For those on the tables and views of dbt or a loader, declare Read on the schema.{advice}"
    return f" Those on Snowflake's own objects need an entry that you write.{advice}" if skipped else advice


def format_share_note(found: Undeclared, may_name: MayName) -> str:
    """Return the message about the undeclared grants of a share, or an empty string."""
    if not (found.count or found.problem):
        return ""
    remedy = "Declare or revoke them, and then run `freehold reconcile` for this resource."
    imported = (step for step in found.steps if step not in found.not_imported)
    if objects := [step.grant.object for step in imported if may_name(*step.grant.object)]:
        remedy += f" {format_import_remedy(objects)}"
    return f"{_describe(found, may_name)}. {remedy}"


def format_plan_note(found: Undeclared, revoked: Collection[Step], spec: RoleSpec) -> str:
    """Return the note of a plan, which shows the REVOKEs of undeclared grants without waiting for them."""
    grants = pluralize(len(revoked), "undeclared grant")
    period = spec.undeclared.grace_period or DEFAULT_GRACE_PERIOD
    remedy = f"declare those that must stay.{_advise_import(found, revoked)}"
    return f"revokes {grants} at the end of the grace period of {period}; {remedy}"


def format_clones_note(found: Undeclared, may_name: MayName) -> str:
    """Return the notice that counts the grants of a role inside managed clones, or an empty string."""
    if not found.in_clones:
        return ""
    grants = pluralize(sum(found.in_clones.values()), "grant")
    text = f"{found.role} has {grants} that no resource declares in {pluralize(len(found.in_clones), 'managed clone')}"
    names = [str(Name(clone)) for clone in sorted(found.in_clones) if may_name(CONTAINER_TYPES[len(clone)], clone)]
    if names:
        text += f": {format_names(names)}"
    return f"{text}. A clone has copies of the grants of its source, which end when it is dropped."


def check_drop(found: Undeclared, may_name: MayName) -> Blocked | None:
    """Block the DROP of a role that has, or may have, undeclared grants."""
    if not (found.count or found.problem):
        return None
    return Blocked.retrying(
        Reason.DELETE_BLOCKED,
        f"{_describe(found, may_name)}. Snowflake cannot restore a dropped role.",
        remedy=f'Revoke them, or set the annotation {FORCE_DESTROY} to "true" to drop the role with them.',
    )


def _describe(found: Undeclared, may_name: MayName, ends: Mapping[Step, datetime] = _NO_ENDS) -> str:
    """Return the start of a message: the undeclared grants of a role, and the reason that there may be more."""
    if not found.count:
        return f"{found.role} may have grants that no resource declares, because {found.problem}"
    text = f"{found.role} has {pluralize(found.count, 'grant')} that no resource declares"
    text += format_names_of(found, may_name, ends)
    if found.problem:
        text += f". There may be more, because {found.problem}"
    return text


def format_names_of(found: Undeclared, may_name: MayName, ends: Mapping[Step, datetime] = _NO_ENDS) -> str:
    """Return the end of a sentence that has counted the grants: the names that a namespace may see.

    The members come first, so that a hundred privileges from dbt do not hide one.
    """
    names = sorted(_visible_names(found, may_name, ends), key=lambda name: (not name.startswith(_MEMBER), name))
    text = f": {format_names(names)}" if names else ""
    if hidden := found.count - len(names):
        text += f". The ProviderConfig does not allow this namespace to name {hidden:,} of them"
        if ends:
            text += f". The next REVOKE is at {format_time(min(ends.values()))}"
    return text


def _visible_names(found: Undeclared, may_name: MayName, ends: Mapping[Step, datetime]) -> Iterator[str]:
    """Yield the text of each undeclared grant whose object or member the namespace may name.

    A condition must not show a tenant the names of objects outside the allow-lists of its ProviderConfig.
    """
    for step in found.steps:
        action, grantee, grant, *_ = step
        end = f" until {format_time(ends[step])}" if step in ends else ""
        is_member = grantee != found.role
        if is_member:
            if may_name(grantee.type, grantee.parts):
                yield f"{_MEMBER} {grantee.type} {Name(grantee.parts)}{end}"
        elif may_name(*grant.object):
            yield f"GRANT OPTION FOR {grant}{end}" if action is Action.REVOKE_OPTION else f"{grant}{end}"
    may_name_unrecognized = may_name("", None)
    if may_name_unrecognized:
        for row in found.unknown:
            yield _format_row(row)


def _format_row(row: Row) -> str:
    """Return the text of an unrecognized row of SHOW GRANTS. A row without `name` is a member, from SHOW GRANTS OF."""
    if "name" not in row:
        return f"{_MEMBER} {normalize_type(row.get('granted_to'))} {row.get('grantee_name')}"
    object_type = normalize_type(row.get("granted_on") or row.get("grant_on"))
    return f"{row.get('privilege')} ON {object_type} {row['name']}"
