"""Generates valid specs that work in the test environment by randomly editing the fields of a kind's sample."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from contextlib import suppress
from typing import Any

from pydantic import ValidationError

from freehold.base.identifiers import InvalidName, qualified
from freehold.snowflake.planner import diff
from freehold.snowflake.planner.validation import validate_spec
from tests.reliability.properties.generators import prerequisites
from tests.reliability.properties.generators.corpus import is_valid
from tests.reliability.properties.generators.prerequisites import SpecTree
from tests.reliability.properties.generators.schemas import SchemaNode
from tests.reliability.properties.generators.specs import NAME_PATTERN, GenerationFailed, SpecGenerator, mutable_fields

_ATTEMPTS = 3
_PRIORITY_ATTEMPTS = 30
_MAX_REPAIRS = 8
_MAX_BINDINGS = 16
"""Maximum bindings per resource. Each costs as much as a whole lifecycle of another kind."""
_SECURABLE_FIELDS = frozenset({"objectType", "objectName"})


class SpecEditor(SpecGenerator):
    """Edits specs of one kind. All free-form strings are hostile."""

    def initial_spec(self, wanted: Sequence[str]) -> SpecTree:
        """Return the spec of a new object.

        Args:
            wanted: Fields to set if possible. The last one has priority.
        """
        tree = dict(self._rng.choice(prerequisites.base_specs(self._kind.name, wanted)))
        for name, node in self._root.fields.items():
            if "default" in node.schema:
                tree.setdefault(name, node.schema["default"])
        named = self._edit_field(tree, "name", None, _PRIORITY_ATTEMPTS) if "name" in tree else tree
        # The remaining wanted fields are set in the second spec.
        early = [name for name in wanted if name not in mutable_fields(self._kind.name) or self._rng.random() < 0.7]
        return self._edit_fields(named, self._root.fields, early, None)

    def updated_spec(self, before: SpecTree, wanted: Sequence[str]) -> SpecTree:
        """Return an update that admission allows, with new values in the wanted fields where possible."""
        return self._edit_fields(before, mutable_fields(self._kind.name), wanted, before)

    def reduced_spec(self, before: SpecTree, wanted: Sequence[str]) -> SpecTree:
        """Return the spec without some or all of its removable fields, including the wanted ones."""
        tree, share = before, self._rng.choice((0.3, 0.9, 1))
        names = [
            name
            for name in removable_fields(self._kind.name, self._root)
            if name in wanted or self._rng.random() < share
        ]
        # Some fields can only be removed together, and some only after others.
        for removed in (names, *([name] for name in names * 2)):
            candidate = {name: value for name, value in tree.items() if name not in removed}
            if (
                candidate != tree
                and all(rule.holds(candidate, before) for rule in self._root.rules)
                and self._is_valid(candidate, before)
            ):
                tree = candidate
        return tree

    def _edit_fields(
        self, tree: SpecTree, names: Collection[str], wanted: Sequence[str], before: SpecTree | None
    ) -> SpecTree:
        count = self._rng.choice((1, 2, len(names) // 3, len(names)))
        for name in self._rng.sample(tuple(names), min(count, len(names))):
            # No lifecycle completes with such a field, so it is only set when it is wanted.
            if f"{self._kind.name}.{name}" not in prerequisites.NEVER_SET:
                tree = self._edit_field(tree, name, before, 1)
        for name in (each for each in wanted if each in names):
            tree = self._edit_field(tree, name, before, _PRIORITY_ATTEMPTS if name == wanted[-1] else _ATTEMPTS)
        return tree

    def _edit_field(self, tree: SpecTree, name: str, before: SpecTree | None, attempts: int) -> SpecTree:
        """Return the spec with a new value in one field, or unchanged if no valid value is found."""
        for _ in range(attempts):
            with suppress(GenerationFailed):
                candidate = self._set_field(self._root, tree, name, before)
                if candidate[name] != (before or tree).get(name) and self._is_valid(candidate, before):
                    return candidate
        return tree

    def _set_field(self, node: SchemaNode, tree: SpecTree, name: str, before: SpecTree | None) -> SpecTree:
        """Return the object with a new value in one field, and with other fields adjusted to satisfy its CEL rules."""
        state = {**tree, name: self._vary(node.fields[name], tree.get(name))}
        if name in _SECURABLE_FIELDS:
            state = self._point_at_existing(node, state)
        free = mutable_fields(self._kind.name) if before else node.fields
        for _ in range(_MAX_REPAIRS):
            touched = (each for each in node.fields if state.get(each) is not tree.get(each))
            broken = next(
                (rule for each in touched for rule in node.rules_by_field[each] if not rule.holds(state, before)), None
            )
            if broken is None:
                return state
            other = self._one_of(node, (each for each in broken.fields if each != name and each in free))
            if other in state and other in _optional_fields(node) and self._rng.random() < 0.8:
                del state[other]
            else:
                state[other] = self._value(node.fields[other])
                if other in _SECURABLE_FIELDS:
                    state = self._point_at_existing(node, state)
        raise GenerationFailed(node.path)

    def _vary(self, node: SchemaNode, old: Any) -> Any:
        """Return a new value. A structured value usually differs from the old one in a single part."""
        rng, single = self._rng, node.item or node
        atomic = single.reference_property or prerequisites.usable_values(self._kind.name, node.path) is not None
        if not old or atomic or not single.fields or _is_secret(single) or rng.random() < 0.2:
            return self._value(node)
        if node.item is None:
            return self._set_field(node, old, self._one_of(node, node.fields), None)
        index = rng.randrange(len(old) + 1)
        items = [*old[:index], self._vary(single, old[index] if index < len(old) else None), *old[index + 1 :]]
        keys = node.schema.get("x-kubernetes-list-map-keys", single.fields)
        distinct = {repr([each.get(key) for key in keys]) for each in items}
        if len(items) > min(len(distinct), node.schema.get("maxItems", len(items))):
            raise GenerationFailed(node.path)
        return items

    def _is_valid(self, tree: SpecTree, before: SpecTree | None) -> bool:
        """Return True if the spec is valid and can be reached from the previous one without recreating the object."""
        kind = self._kind
        try:
            spec = kind.spec.model_validate(tree)
            if validate_spec(kind, spec):
                return False
            names = prerequisites.managed_names(kind, spec)
            if len(names) > _MAX_BINDINGS:
                return False
            if before is None:
                return True
            old = kind.spec.model_validate(before)
            if not kind.has_bindings and names != prerequisites.managed_names(kind, old):
                return False
            old, spec = prerequisites.resolve_references(kind, old), prerequisites.resolve_references(kind, spec)
        except (ValidationError, InvalidName):
            return False
        return not diff.changes_requiring_recreate(kind, old, spec) and not diff.no_op_changes(kind, old, spec)

    def _object(self, node: SchemaNode) -> dict[str, Any]:
        return self._point_at_existing(node, super()._object(node))

    def _point_at_existing(self, node: SchemaNode, state: dict[str, Any]) -> dict[str, Any]:
        """Point `objectType` and `objectName`, if present, at an existing object."""
        if not state.keys() >= _SECURABLE_FIELDS:
            return state
        accepted = (each for each in prerequisites.securables() if is_valid(node.fields["objectType"], each[0]))
        type_, parts = self._one_of(node, accepted)
        is_plain_name = node.fields["objectName"].schema.get("pattern") == NAME_PATTERN
        return {**state, "objectType": type_, "objectName": parts[-1] if is_plain_name else qualified(parts)}

    def _value(self, node: SchemaNode) -> Any:
        known = prerequisites.usable_values(self._kind.name, node.path)
        if known is not None and not (known and node.item):
            return self._one_of(node, known)
        if node.reference_property and (target := node.reference_property.reference):
            kind = self._rng.choice(target.kinds) if target.kinds[1:] else target.kind
            names = list(prerequisites.declared_resources(kind))
            # All objects that the samples name are in the sample database.
            name = names[0] if kind == "Database" else self._rng.choice(names)
            parts = prerequisites.name_parts(kind, name)
            is_plain_name = node.schema.get("pattern") == NAME_PATTERN
            reference = {"kind": kind, "name": name} if "kind" in node.fields else {"name": name}
            return reference if node.fields else parts[-1] if is_plain_name else qualified(parts)
        if _is_secret(node):
            return {"name": "texts", "key": self._one_of(node, prerequisites.SECRETS["texts"])}
        return super()._value(node)

    def _list(self, node: SchemaNode) -> list[Any]:
        items = super()._list(node)
        # With few possible values, most lists would otherwise contain duplicates.
        return [each for index, each in enumerate(items) if each not in items[:index] or self._rng.random() < 0.1]

    def _string(self, node: SchemaNode) -> str:
        self._names.clear()  # do not reuse names here
        placeholder = super()._string(node)
        return self._strings.get(placeholder, placeholder)


def removable_fields(kind: str, root: SchemaNode) -> list[str]:
    """Return the fields that can be removed from the spec of an existing object."""
    return [name for name in _optional_fields(root) if name in mutable_fields(kind)]


def _optional_fields(node: SchemaNode) -> list[str]:
    return [name for name, each in node.fields.items() if name not in node.required and "default" not in each.schema]


def _is_secret(node: SchemaNode) -> bool:
    return node.fields.keys() == {"name", "key"}
