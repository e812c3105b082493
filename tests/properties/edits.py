"""Generates valid specs that work in the test environment by randomly editing the fields of a kind's sample."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from contextlib import suppress
from typing import Any

from pydantic import ValidationError

from freehold import planning
from freehold.identifiers import InvalidName, qualified
from freehold.validation import validate_spec
from tests.properties import surroundings
from tests.properties.schemas import Node
from tests.properties.specs import NAME, Maker, NoSuch, mutable
from tests.properties.surroundings import Tree

_ATTEMPTS = 3
_INSISTING = 30
_REPAIRS = 8
_MOST_SLOTS = 16
"""Maximum bindings per resource. Each costs as much as a whole lifecycle of another kind."""
_SECURABLE = frozenset({"objectType", "objectName"})


class Editor(Maker):
    """Edits specs of one kind. All free-form strings are hostile."""

    def first(self, wanted: Sequence[str]) -> Tree:
        """Return the spec of a new object.

        Args:
            wanted: Fields to set if possible. The last one has priority.
        """
        tree = dict(self._rng.choice(surroundings.beginnings(self._kind.name, wanted)))
        for name, node in self._root.fields.items():
            if "default" in node.schema:
                tree.setdefault(name, node.schema["default"])
        named = self._edited(tree, "name", None, _INSISTING) if "name" in tree else tree
        # The remaining wanted fields are set in the second spec.
        early = [name for name in wanted if name not in mutable(self._kind.name) or self._rng.random() < 0.7]
        return self._all_edited(named, self._root.fields, early, None)

    def second(self, before: Tree, wanted: Sequence[str]) -> Tree:
        """Return an update that admission allows, with new values in the wanted fields where possible."""
        return self._all_edited(before, mutable(self._kind.name), wanted, before)

    def reduced(self, before: Tree, wanted: Sequence[str]) -> Tree:
        """Return the spec without some or all of its removable fields, including the wanted ones."""
        tree, share = before, self._rng.choice((0.3, 0.9, 1))
        names = [
            name for name in removable(self._kind.name, self._root) if name in wanted or self._rng.random() < share
        ]
        # Some fields can only be removed together, and some only after others.
        for going in (names, *([name] for name in names * 2)):
            less = {name: value for name, value in tree.items() if name not in going}
            if less != tree and all(law.holds(less, before) for law in self._root.laws) and self._passes(less, before):
                tree = less
        return tree

    def _all_edited(self, tree: Tree, names: Collection[str], wanted: Sequence[str], before: Tree | None) -> Tree:
        count = self._rng.choice((1, 2, len(names) // 3, len(names)))
        for name in self._rng.sample(tuple(names), min(count, len(names))):
            tree = self._edited(tree, name, before, 1)
        for name in (each for each in wanted if each in names):
            tree = self._edited(tree, name, before, _INSISTING if name == wanted[-1] else _ATTEMPTS)
        return tree

    def _edited(self, tree: Tree, name: str, before: Tree | None, attempts: int) -> Tree:
        """Return the spec with a new value in one field, or unchanged if no valid value is found."""
        for _ in range(attempts):
            with suppress(NoSuch):
                found = self._with(self._root, tree, name, before)
                if found[name] != (before or tree).get(name) and self._passes(found, before):
                    return found
        return tree

    def _with(self, node: Node, tree: Tree, name: str, before: Tree | None) -> Tree:
        """Return the object with a new value in one field, and with other fields adjusted to satisfy its CEL rules."""
        state = {**tree, name: self._varied(node.fields[name], tree.get(name))}
        if name in _SECURABLE:
            state = self._aimed(node, state)
        free = mutable(self._kind.name) if before else node.fields
        for _ in range(_REPAIRS):
            touched = (each for each in node.fields if state.get(each) is not tree.get(each))
            broken = next((law for each in touched for law in node.laws_of[each] if not law.holds(state, before)), None)
            if broken is None:
                return state
            other = self._one_of(node, (each for each in broken.fields if each != name and each in free))
            if other in state and other in _optional(node) and self._rng.random() < 0.8:
                del state[other]
            else:
                state[other] = self._value(node.fields[other])
                if other in _SECURABLE:
                    state = self._aimed(node, state)
        raise NoSuch(node.path)

    def _varied(self, node: Node, old: Any) -> Any:
        """Return a new value. A structured value usually differs from the old one in a single part."""
        rng, single = self._rng, node.item or node
        whole = single.referring or surroundings.values(self._kind.name, node.path) is not None
        if not old or whole or not single.fields or _is_secret(single) or rng.random() < 0.2:
            return self._value(node)
        if node.item is None:
            return self._with(node, old, self._one_of(node, node.fields), None)
        at = rng.randrange(len(old) + 1)
        found = [*old[:at], self._varied(single, old[at] if at < len(old) else None), *old[at + 1 :]]
        keys = node.schema.get("x-kubernetes-list-map-keys", single.fields)
        apart = {repr([each.get(key) for key in keys]) for each in found}
        if len(found) > min(len(apart), node.schema.get("maxItems", len(found))):
            raise NoSuch(node.path)
        return found

    def _passes(self, tree: Tree, before: Tree | None) -> bool:
        """Return True if the spec is valid and can be reached from the previous one without recreating the object."""
        kind = self._kind
        try:
            spec = kind.spec.model_validate(tree)
            if validate_spec(kind, spec):
                return False
            names = surroundings.names(kind, spec)
            if len(names) > _MOST_SLOTS:
                return False
            if before is None:
                return True
            old = kind.spec.model_validate(before)
            if not kind.slots and names != surroundings.names(kind, old):
                return False
            old, spec = surroundings.resolved(kind, old), surroundings.resolved(kind, spec)
        except (ValidationError, InvalidName):
            return False
        return not planning.changes_requiring_recreate(kind, old, spec) and not planning.no_op_changes(kind, old, spec)

    def _object(self, node: Node) -> dict[str, Any]:
        return self._aimed(node, super()._object(node))

    def _aimed(self, node: Node, state: dict[str, Any]) -> dict[str, Any]:
        """Point `objectType` and `objectName`, if present, at an existing object."""
        if not state.keys() >= _SECURABLE:
            return state
        types = node.fields["objectType"].schema["enum"]
        type_, parts = self._one_of(node, (each for each in surroundings.securables() if each[0] in types))
        stored = node.fields["objectName"].schema.get("pattern") == NAME
        return {**state, "objectType": type_, "objectName": parts[-1] if stored else qualified(parts)}

    def _value(self, node: Node) -> Any:
        known = surroundings.values(self._kind.name, node.path)
        if known is not None and not (known and node.item):
            return self._one_of(node, known)
        if node.referring and (kind := node.referring.reference):
            names = list(surroundings.declared(kind))
            # All objects that the samples name are in the sample database.
            name = names[0] if kind == "Database" else self._rng.choice(names)
            parts = surroundings.parts(kind, name)
            stored = node.schema.get("pattern") == NAME
            return {"name": name} if node.fields else parts[-1] if stored else qualified(parts)
        if _is_secret(node):
            return {"name": "texts", "key": self._one_of(node, surroundings.SECRETS["texts"])}
        return super()._value(node)

    def _list(self, node: Node) -> list[Any]:
        found = super()._list(node)
        # With few possible values, most lists would otherwise contain duplicates.
        return [each for at, each in enumerate(found) if each not in found[:at] or self._rng.random() < 0.1]

    def _text(self, node: Node) -> str:
        self._names.clear()  # do not reuse names here
        tame = super()._text(node)
        return self._texts.get(tame, tame)


def removable(kind: str, root: Node) -> list[str]:
    """Return the fields that can be removed from the spec of an existing object."""
    return [name for name in _optional(root) if name in mutable(kind)]


def _optional(node: Node) -> list[str]:
    return [name for name, each in node.fields.items() if name not in node.required and "default" not in each.schema]


def _is_secret(node: Node) -> bool:
    return node.fields.keys() == {"name", "key"}
