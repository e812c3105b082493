"""Finds the resources that protect data or logins. A change by hand goes unnoticed once Freehold stops watching one."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from typing import Any

from freehold.api.risks import AtRisk, Risks
from freehold.kube.objects import Key, Object
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.property import item_attributes
from freehold.snowflake.model.risks import field_risks
from freehold.snowflake.model.spec import is_observe_only
from freehold_cli.library.manifests.locations import find_strings


def protects(kind: Kind, written: Mapping[str, Any]) -> bool:
    """Return True if a spec enforces a policy, a tag or a protective setting, such as the mask of a column."""
    if is_observe_only(written):
        return False
    if AtRisk.PROTECTION in kind.risk.change:
        return True
    with suppress(ValueError):
        spec = Object({"metadata": {}, "spec": written}).parsed(kind.spec)
        by_attribute = {field.attribute: field for field in kind.fields}
        for field in kind.fields:
            value = field.value(spec)
            if _is_protective(field_risks(kind, by_attribute[field.property.resolves_to or field.attribute]), value):
                return True
            attributes = ((attribute, item) for attribute in item_attributes(field) for item in value or ())
            if any(_is_protective(field_risks(kind, field, part), part.value(item)) for part, item in attributes):
                return True
    return False


def leaves_protection(kind: Kind, written: Mapping[str, Any]) -> bool:
    """Return True if the retained object of a removed resource has a protection that is then no longer watched.

    Managed access alone is none. It hides no data, and every schema of a platform file has it.
    """
    return protects(kind, {name: value for name, value in written.items() if name != "managedAccess"})


def _is_protective(risks: Risks, value: object) -> bool:
    """Return True if another value may protect less. None does for `secure: false`."""
    if isinstance(value, bool):
        return any(rule.at_risk is AtRisk.PROTECTION for rule in risks.matching(value, not value))
    return value is not None and AtRisk.PROTECTION in risks


def holds_protection(container: Object, manifests: Mapping[Key, Mapping[str, Any]]) -> bool:
    """Return True if a manifest that protects names a database or schema, also through the objects in it.

    Names are compared part by part, so a container may count because another one has the same name.
    """
    names = _names_of(container.key, container.spec)
    specs = {key: manifest.get("spec") or {} for key, manifest in manifests.items() if key.kind in KINDS}
    remaining = {key: set(_find_name_parts(spec)) for key, spec in specs.items() if not KINDS[key.kind].is_grant}
    while inside := [key for key, parts in remaining.items() if not names.isdisjoint(parts)]:
        if any(protects(KINDS[key.kind], specs[key]) for key in inside):
            return True
        # The other manifests refer to these by the names of the resources.
        names = {key.name for key in inside}
        for key in inside:
            del remaining[key]
    return False


def _names_of(key: Key, spec: Mapping[str, Any]) -> set[str]:
    return {key.name, *_find_name_parts(spec.get("name"))}


def _find_name_parts(value: object) -> Iterator[str]:
    for _, text in find_strings(value):
        yield text
        yield from text.replace('"', "").split(".")
