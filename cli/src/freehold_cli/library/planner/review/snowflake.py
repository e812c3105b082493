"""The risks of the Snowflake kinds, from their declarations and the effects of their statements.

Grants, memberships and ownership are not judged here. The package `access` compares what they allow.
"""

from __future__ import annotations

from collections.abc import Iterator

import orjson

from freehold.api.common import SecretKeyReference
from freehold.api.model import nested_model
from freehold.api.risks import AtRisk
from freehold.snowflake.client.effects import Altered, Created, Dropped, Renamed
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.kinds.security.account_parameter import ACCOUNT_PARAMETER, parameter_key, parse_parameter_value
from freehold.snowflake.model.codecs import CanonicalSql
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.observation import UNKNOWN
from freehold.snowflake.model.property import Property, SpecField, item_attributes, values_to_compare
from freehold.snowflake.model.risks import diff_risks, field_risks, new_value, plain_fields
from freehold.snowflake.model.spec import SnowflakeSpec
from freehold.snowflake.model.steps import FieldDiff, format_resets
from freehold_cli.library.planner.review.findings import Finding, creation_rules, findings, manifest_findings
from freehold_cli.library.planning.output import PlanAction, PlanEntry

_MAX_VALUE_LENGTH = 200
"""Length of the longest value in a message. The statements of the plan show longer ones."""


def find_risks(entry: PlanEntry) -> Iterator[Finding]:
    """Yield the declared risks that the changes of an entry have."""
    kind = KINDS[entry.resource.kind]
    if kind.is_grant:
        return
    # The PUBLIC schema that is dropped from a new database is of another kind, and empty.
    effects = [effect for effect in entry.effects if isinstance(effect, Created | Altered | Dropped | Renamed)]
    effects = [effect for effect in effects if effect.kind is kind]
    created = {effect.target for effect in effects if isinstance(effect, Created)}
    for effect in effects:
        subject = str(effect.target.binding or effect.target)
        match effect:
            case Renamed():
                yield from _rename_risks(effect, subject)
            case _ if kind is ACCOUNT_PARAMETER:
                yield from _parameter_risks(effect, subject)
            case Created():
                yield from _creation_risks(kind, effect.spec, subject)
            case Dropped():
                yield from _drop_risks(effect, subject, is_recreated=effect.target in created)
            case Altered() if effect.target not in created:
                for diff in effect.diffs:
                    yield from _diff_risks(kind, diff, subject)
                    yield from _new_item_risks(kind, effect.spec, diff, subject)
    if kind.credential and not created and entry.action in (PlanAction.CREATE, PlanAction.ADOPT):
        # The plan's role may not list the credentials of a user. An adoption issues a value too.
        yield from findings(kind.risk.or_inherited(kind.risk.create), entry.object or str(entry.resource), "is added")
    yield from _manifest_risks(kind, entry)


# --- Objects ---


def _creation_risks(kind: Kind, spec: SnowflakeSpec, subject: str) -> Iterator[Finding]:
    """Yield the risks of a new object of the kind, and those of the fields that this one sets."""
    verb = "is set" if kind.has_bindings and not kind.credential else "is created"
    parts = (part for field in kind.fields for part in values_to_compare(field, spec, ()))
    values = [(field, value) for field, value in parts if value is not None]
    for rule in kind.risk.or_inherited(kind.risk.create).matching(None, spec):
        shown = [(field, value) for field, value in values if field.property.managed and rule.at_risk is AtRisk.COST]
        settings = [_format_setting(field, value) for field, value in shown if AtRisk.COST in field_risks(kind, field)]
        yield from findings([rule], subject, f"{verb} with {', '.join(settings)}" if settings else verb, new=spec)
    for field, value in values:
        risks = field_risks(kind, field)
        if any(rule.at_creation and not (rule.at_risk is AtRisk.COST and _is_billed(kind)) for rule in risks):
            rules = creation_rules(risks, field.property.canonical(value))
            yield from findings(rules, subject, f"{verb} with {_format_setting(field, value)}")


def _is_billed(kind: Kind) -> bool:
    return AtRisk.COST in kind.risk.or_inherited(kind.risk.create)


def _drop_risks(effect: Dropped, subject: str, *, is_recreated: bool) -> Iterator[Finding]:
    kind = effect.kind
    risks = kind.risk.or_inherited(kind.risk.drop)
    if kind.has_bindings:
        verb = "is replaced" if is_recreated else "is removed"
    else:
        verb = "is dropped and created again" if is_recreated else "is dropped"
    for rule in risks:
        loses = is_recreated and rule.at_risk is AtRisk.DATA and kind.recreation_cost
        yield Finding(rule.at_risk, subject, f"{verb}, and {kind.recreation_cost}" if loses else verb)
    can_be_protected = any(AtRisk.PROTECTION in field_risks(kind, field) for field in kind.fields)
    if is_recreated and can_be_protected and AtRisk.PROTECTION not in risks:
        yield Finding(AtRisk.PROTECTION, subject, f"{verb}, with only the protection that manifests declare")
    for diff in effect.diffs:
        # The new object may be harmless where the change of an existing one is not, as for a secret.
        yield from (found for found in _diff_risks(kind, diff, subject) if found.at_risk not in risks)


def _rename_risks(effect: Renamed, subject: str) -> Iterator[Finding]:
    risk = effect.kind.risk
    yield from findings(risk.or_inherited(risk.rename), subject, "is renamed")
    if effect.kind.movable and effect.new.parts[:-1] != effect.target.parts[:-1]:
        yield Finding(AtRisk.PROTECTION, subject, "is moved, so it loses the tags that it inherits, and their policies")


def _parameter_risks(effect: Created | Altered | Dropped, subject: str) -> Iterator[Finding]:
    """Yield the risks that the key of an account parameter declares. Its default value is not known."""
    risks = effect.kind.risk.of_value(parameter_key(effect.target.binding))
    if isinstance(effect, Dropped):
        yield from findings(risks.matching(UNKNOWN, None), subject, "is reset to Snowflake's default")
        return
    diffs = effect.diffs if isinstance(effect, Altered) else ()
    old = next((parse_parameter_value(diff.observed) for diff in diffs), UNKNOWN)
    new = parse_parameter_value(effect.spec.model_dump()["value"])
    yield from findings(risks.matching(old, new), subject, _format_change("value", Property(), old, new), old, new)


# --- Fields ---


def _diff_risks(kind: Kind, diff: FieldDiff, subject: str) -> Iterator[Finding]:
    """Yield the risks of a field's change, and those of the costs for which it needs a confirmation."""
    old = diff.observed
    new = new_value(diff)
    change = _format_change(diff.name, diff.field.property, old, new)
    if diff.path and diff.reset and any(action.removes_columns for action in diff.actions):
        change = f"loses column {diff.path[1:-1]}"
    rules = diff_risks(kind, diff)
    costs = {rule.at_risk for rule in rules} & {AtRisk.DATA, AtRisk.COST} if diff.cost else set()
    if diff.harm and any(harm.dependents.loses_data and harm.is_caused_by(diff) for harm in kind.harms):
        costs.add(AtRisk.DATA)
    elif diff.cost and not costs and _is_billed(kind):
        costs.add(AtRisk.COST)
    yield from (Finding(at_risk, subject, f"{change}: {diff.cost}") for at_risk in AtRisk if at_risk in costs)
    yield from findings((rule for rule in rules if rule.at_risk not in costs), subject, change, old, new)
    if diff.resets:
        yield Finding(AtRisk.PROTECTION, subject, f"{change}: {format_resets(diff.resets)}")


def _new_item_risks(kind: Kind, spec: SnowflakeSpec, diff: FieldDiff, subject: str) -> Iterator[Finding]:
    """Yield the risks of the attributes of a list item that is added, such as the expression of a virtual column."""
    attributes = item_attributes(diff.field)
    if not attributes or diff.observed is not None:
        return
    added = (item for item in diff.field.value(spec) or () if diff.path == f"[{item.name}]")
    for item in added:
        for attribute in attributes:
            rules = creation_rules(field_risks(kind, diff.field, attribute), attribute.value(item))
            yield from findings(rules, subject, f"{diff.name} is added with {attribute.name}")


def _manifest_risks(kind: Kind, entry: PlanEntry) -> Iterator[Finding]:
    """Yield the risks of the edits that may have no statement in the plan.

    Those are the fields that are no properties of the object, and the Secrets, which the plan may be unable to read.
    """
    for name in plain_fields(kind):
        yield from manifest_findings(entry, name, kind.risk.of_value(name))
    by_attribute = {field.attribute: field for field in kind.fields}
    planned = {diff.field.name for diff in entry.differences if isinstance(diff, FieldDiff)}
    is_created = any(isinstance(effect, Created) for effect in entry.effects)
    for field in kind.fields:
        target = by_attribute[field.property.resolves_to or field.attribute]
        is_in_secret = nested_model(kind.spec.model_fields[field.attribute].annotation) is SecretKeyReference
        if is_in_secret and target.name not in planned and not (is_created and target is field):
            yield from manifest_findings(entry, field.name, field_risks(kind, target))


# --- Messages ---


def _format_setting(field: SpecField, value: object) -> str:
    """Return the name of a field, with its spec value if that is a number or a word."""
    is_shown = isinstance(value, str | int) and value is not True and not field.property.secret
    return f"{field.name} {_format_value(field.property, value)}" if is_shown else field.name


def _format_change(name: str, prop: Property, old: object, new: object) -> str:
    before = _format_value(prop, old)
    after = _format_value(prop, new)
    is_sql = isinstance(new, CanonicalSql) or isinstance(old, CanonicalSql)
    if prop.secret or is_sql or max(len(before), len(after)) > _MAX_VALUE_LENGTH:
        return f"{name} changes"
    if old is UNKNOWN or old is None:
        return f"{name} is unset" if new is None else f"{name} is set to {after}"
    return f"{name} is unset (now {before})" if new is None else f"{name} changes from {before} to {after}"


def _format_value(prop: Property, value: object) -> str:
    """Format a value. Names bring their own quotes, so JSON's are omitted."""
    if isinstance(value, frozenset | tuple):
        return f"[{', '.join(sorted(_format_value(prop, item) for item in value))}]"
    text = prop.format_value(value)
    return str(orjson.loads(text)) if text.startswith('"') and text != '""' else text
