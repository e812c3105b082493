"""Pure comparison of a spec with an observation or with an earlier spec, for all kinds.

An unset field is unmanaged and is neither sent nor compared. A field that was applied and then removed is reset with
its own strategy.

Write-only fields, such as the start of a sequence, appear only in CREATE and are never returned by Snowflake. They are
compared with the last applied hash. Removing one leaves the object unchanged.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import replace
from typing import Any

from freehold import sql, unseen
from freehold.fingerprint import applied
from freehold.identifiers import InvalidName, needs_quotes
from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.kind import SHOWN, Kind
from freehold.kinds.property import NOT_OURS, Change, Place, Target
from freehold.kinds.spec_fields import SpecField, attributes_of, compared, sent_values, value_name
from freehold.kinds.steps import Difference
from freehold.kube.text import shortened
from freehold.observation import Observation, Row, Unknown
from freehold.sql import Sql


def create(kind: Kind, target: Target, spec: SnowflakeSpec, *, or_alter: bool = False) -> Sql:
    """Build the CREATE statement, or the bind statement for a binding.

    OR REPLACE and IF NOT EXISTS are never used, so Snowflake decides which of two competing creators wins.

    Args:
        or_alter: Build CREATE OR ALTER, to update an object that we already own.

    Raises:
        InvalidName: A field contains an invalid name.
    """
    if kind.filling and target.slot:
        return kind.filling.fill(target.slot, spec)
    clauses: dict[Place, list[Sql]] = {place: [] for place in Place}
    if kind.create_prefix and (prefix := kind.create_prefix(spec)):
        clauses[Place.BEFORE_TYPE].append(prefix)
    for each in kind.fields:
        if clause := _create_clause(each, spec, or_alter=or_alter):
            clauses[each.facts.place].append(clause)
    elements = clauses[Place.ELEMENTS]
    if kind.create_words:
        clauses[Place.AFTER_NAME].append(sql.words(kind.create_words))
    if kind.introduction and clauses[Place.PROPERTIES]:
        clauses[Place.AFTER_NAME].append(sql.words(kind.introduction))
    return sql.join(
        (
            sql.words("CREATE OR ALTER" if or_alter else "CREATE"),
            *clauses[Place.BEFORE_TYPE],
            target.type,
            target.bare_name,
            *([sql.sql("({all})", all=sql.join(elements, ", "))] if elements or kind.arguments else ()),
            *clauses[Place.AFTER_NAME],
            *clauses[Place.PROPERTIES],
            *clauses[Place.AFTER_PROPERTIES],
            *clauses[Place.END],
        )
    )


def check_create(kind: Kind, spec: SnowflakeSpec, before: SnowflakeSpec | None = None) -> None:
    """Verify that the spec's fields can be rendered in CREATE.

    Args:
        before: An already verified spec. Unchanged fields are skipped.

    Raises:
        InvalidName: A field contains an invalid name.
    """
    for each in kind.fields:
        if before is None or each.value(spec) != each.value(before):
            _create_clause(each, spec)


def _create_clause(each: SpecField, spec: SnowflakeSpec, *, or_alter: bool = False) -> Sql | None:
    facts, value = each.facts, each.value(spec)
    if value is None or not facts.stands_in_create(or_alter=or_alter):
        return None
    try:
        return facts.create_clause(value, or_alter=or_alter)
    except InvalidName as error:
        raise InvalidName(f"spec.{each.name}: {error}") from error


def privilege_to_create(kind: Kind) -> str:
    """Return the privilege on the container that is needed to create an object of this kind.

    Source: "Access control privileges" in the Snowflake documentation.
    """
    # All integration types share one privilege.
    return f"CREATE {'INTEGRATION' if kind.object_type.endswith(' INTEGRATION') else kind.object_type}"


def grant_to_create(kind: Kind, target: Target, role: str) -> Sql:
    """Build the GRANT that allows the role to create the object."""
    return sql.sql(
        "GRANT {privilege} ON {container} TO ROLE {role}",
        privilege=sql.words(privilege_to_create(kind)),
        container=kind.container(target),
        role=sql.identifier(role),
    )


def drop(kind: Kind, target: Target, row: Row | None = None, *, force: bool = False) -> Sql:
    """Build the DROP statement, or the unbind statement for a binding.

    IF EXISTS is never used, because its success proves nothing.

    Args:
        row: The SHOW row. May be None for a binding that is unbound regardless of its value.
        force: Allow the statement to change dependent objects.
    """
    if kind.filling and target.slot:
        slot = kind.filling.named(target.slot, row) if row else target.slot
        if (emptied := kind.filling.empty(slot, force)) is None:
            raise ValueError(f"nothing empties {slot}")
        return emptied
    restrict = sql.words(" RESTRICT" if kind.restricts and not force else "")
    return sql.sql("DROP {type} {name}{restrict}", type=target.type, name=target.name, restrict=restrict)


def left_alone(kind: Kind, spec: SnowflakeSpec, observation: Observation) -> dict[str, str]:
    """Return the formatted effective values of unmanaged fields that only a deep observation reads."""
    row = Observation(observation.row)
    found: dict[str, str] = {}
    for each in kind.fields:
        facts = each.facts
        asked = observation.details is not None and observation.details.keys() >= set(facts.details)
        if not facts.managed or facts.differ or not asked or each.value(spec) is not None:
            continue
        value = facts.read(observation)
        if isinstance(facts.read(row), Unknown) and not isinstance(value, Unknown) and value is not None:
            text = value if isinstance(value, str) and not facts.secret else facts.shown(value)
            found[each.name] = shortened(text, SHOWN)
    return found


def outputs(kind: Kind, observation: Observation) -> dict[str, str]:
    """Return the kind's status outputs from a deep observation."""
    found = {name: read(observation) for name, read in kind.outputs.items()}
    return {name: str(value) for name, value in found.items() if value and not isinstance(value, Unknown)}


def details(kind: Kind, spec: SnowflakeSpec, tracked: Collection[str]) -> frozenset[str]:
    """Return the detail queries needed for fields that are set or tracked, and for the adoption check."""
    wanted = {*applied(kind, spec), *tracked}
    served = frozenset(detail for each in kind.fields if each.name in wanted for detail in _details(each, wanted))
    return served | kind.adoption_details if spec.management_policies.adoption_policy == "adopt" else served


def _details(field: SpecField, wanted: Collection[str]) -> Iterator[str]:
    """Yield the field's detail queries, plus those of the item attributes that are in use."""
    yield from field.facts.details
    for each in attributes_of(field):
        ending = f"].{each.name}"
        if each.facts.details and any(name.startswith(f"{field.name}[") and name.endswith(ending) for name in wanted):
            yield from each.facts.details


def differences(
    kind: Kind,
    spec: SnowflakeSpec,
    observation: Observation,
    tracked: Collection[str],
    unsent: Collection[str] = (),
) -> tuple[Difference, ...]:
    """Return the diffs of all managed fields. Values that were not observed are not compared.

    Args:
        tracked: Names of the fields that have been applied. Those no longer in the spec are reset.
        unsent: Names of the fields whose current value may not have been applied yet.
    """
    found: list[Difference] = []
    managed = (each for each in kind.fields if each.facts.managed)
    for each, value in (pair for field in managed for pair in compared(field, spec, tracked)):
        facts = each.facts
        observed = facts.read(observation)
        if facts.differ is not None:
            if not isinstance(observed, Unknown) and (value is not None or each.name in tracked):
                found.extend(Difference.inside(each, deviation) for deviation in facts.differ(spec, observed, tracked))
        elif value is not None:
            desired = facts.codec.canonical(value)
            if _differs(each, value, observed, tracked, unsent):
                seen = observed if isinstance(observed, Unknown) else facts.codec.seen(desired, observed)
                differs = Difference(each, desired, seen, facts.change_between(observed, desired))
                found.append(_unless_anothers(differs, tracked))
        elif each.name in tracked and each.name not in kind.void(spec) and _needs_reset(each, observed, tracked):
            found.append(Difference(each, None, observed, facts.change_between(observed, facts.meaning(None))))
    return (*found, *unseen.differences(kind, spec, tracked, unsent))


def _needs_reset(field: SpecField, observed: Any, tracked: Collection[str]) -> bool:
    """Return True if removing the field from the spec requires a statement."""
    facts = field.facts
    # UNSET also clears a value that equals the default, but CREATE OR ALTER would change nothing.
    as_without = facts.change is Change.REDEFINE and facts.unset is not None and observed == facts.unset
    return not (facts.reset.keep or as_without or _is_anothers(field, observed, tracked))


def _is_anothers(field: SpecField, observed: Any, tracked: Collection[str]) -> bool:
    """Return True if a shared field has a value that this resource did not apply."""
    if not field.facts.shared or observed is None:
        return False
    return isinstance(observed, Unknown) or value_name(field.name, field.facts, observed) not in tracked


def _unless_anothers(difference: Difference, tracked: Collection[str]) -> Difference:
    if not _is_anothers(difference.field, difference.observed, tracked):
        return difference
    return replace(difference, change=Change.TOLD, remedy=NOT_OURS)


def _gave_up_parts(field: SpecField, value: object, tracked: Collection[str]) -> bool:
    """Return True if an applied part of a still-managed value was removed from the spec."""
    sent = {name for name in tracked if name.startswith(f"{field.name}.")}
    return bool(sent) and not sent <= {name for name, _ in sent_values(field, value)}


def _differs(field: SpecField, value: Any, observed: Any, tracked: Collection[str], unsent: Collection[str]) -> bool:
    codec = field.facts.codec
    if isinstance(observed, Unknown):
        return field.facts.sent_on_change and field.name in unsent
    if field.facts.sent_on_change and observed is not None and field.name not in unsent:
        return False
    return not codec.matches(codec.canonical(value), observed) or _gave_up_parts(field, value, tracked)


def untold_by_create(kind: Kind, spec: SnowflakeSpec) -> frozenset[str]:
    """Return the set fields that CREATE omits and that are sent only on spec changes."""
    return frozenset(
        each.name
        for each in kind.fields
        if each.facts.sent_on_change and not each.facts.create and each.value(spec) is not None
    )


def recreated(kind: Kind, old: SnowflakeSpec, new: SnowflakeSpec) -> tuple[tuple[SpecField, object, object], ...]:
    """Return (field, old value, new value) for each spec change that requires recreating the object."""
    found: list[tuple[SpecField, object, object]] = []
    # References are not resolved here, so skip the fields that they resolve to.
    referred = {
        each.facts.instead_of
        for each in kind.fields
        for spec in (old, new)
        if getattr(spec, each.attribute) is not None
    }
    for each in kind.fields:
        facts, before, after = each.facts, each.value(old), each.value(new)
        if before == after or each.attribute in referred:
            continue
        if facts.differ is not None:
            found.extend(_recreated_items(each, old, new))
            continue
        unmanaged = after is None and facts.reset.keep
        meant = facts.canonical(facts.meaning(before)), facts.canonical(facts.meaning(after))
        if not unmanaged and meant[0] != meant[1] and facts.change_between(*meant) is Change.RECREATE:
            found.append((each, before, after))
    told = {each.name for each, *_ in found}
    return (*found, *(each for each in unseen.changes(kind, old, new) if each[0].name.partition(".")[0] not in told))


def _recreated_items(
    field: SpecField, old: SnowflakeSpec, new: SnowflakeSpec
) -> Iterator[tuple[SpecField, object, object]]:
    for each in _between(field, old, new):
        if each.change is Change.RECREATE:
            yield replace(field, name=each.name), each.observed, each.desired


def _between(field: SpecField, old: SnowflakeSpec, new: SnowflakeSpec) -> Iterator[Difference]:
    """Diff a list field between two specs, treating the old spec as the observed state."""
    before, facts = field.value(old), field.facts
    had = frozenset(dict(sent_values(field, before))) if before is not None else frozenset()
    have = facts.codec.canonical(before if before is not None else ())
    for each in facts.differ(new, have, had) if facts.differ else ():
        yield Difference.inside(field, each)


def ineffective(kind: Kind, old: SnowflakeSpec, new: SnowflakeSpec) -> tuple[str, ...]:
    """Return a message for each spec change that will not result in a statement."""
    return tuple(
        each.advised
        for field in kind.fields
        if field.facts.differ is not None and field.value(old) != field.value(new)
        for each in _between(field, old, new)
        if each.change in (Change.DESTRUCTIVE, Change.TOLD)
    )


def advice(kind: Kind, spec: SnowflakeSpec) -> tuple[str, ...]:
    """Return warnings about a spec that is valid but probably unintended."""
    name = getattr(spec, "name", None)
    quoting = (
        (f"spec.name {name!r} is stored as written: people must put it in double quotes in their SQL",)
        if isinstance(name, str) and needs_quotes(name)
        else ()
    )
    return (*quoting, *kind.advice(spec))
