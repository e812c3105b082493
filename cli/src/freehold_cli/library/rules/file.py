"""The rules file: its three forms of rule, its JSON Schema and its parser.

The parser accepts nothing that it does not use, so a typing error cannot switch a rule off.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, NamedTuple

from freehold import input_files
from freehold.api.access import WILDCARD
from freehold.base.identifiers import InvalidName, split_exact, unquote
from freehold.base.text import suggest
from freehold.snowflake.access.listed_grant import PUBLIC, Principal
from freehold_cli.library.yaml_nodes import Node, Problem, parse_nodes

Pattern = tuple[str, ...]
"""The database, schema and name of objects. Each of the three parts may contain `*`."""
Schema = dict[str, Any]

SECURITYADMIN = Principal.role(("SECURITYADMIN",))


class InvalidRules(ValueError):
    """A rules file cannot be used. `errors` has one message per problem, which starts with the file and its line."""

    def __init__(self, errors: Iterable[str]) -> None:
        self.errors = tuple(errors)
        super().__init__("; ".join(self.errors))


class Scope(NamedTuple):
    """The `environments` of the account that is checked, and the `others` of its platform file, if they are known."""

    environments: Sequence[str]
    others: Sequence[str] | None


class Named(NamedTuple):
    """A principal in the file, with its place. It `is_allowed` if it is in an allow-list, and not protected."""

    principal: Principal
    node: Node
    is_allowed: bool


@dataclass(frozen=True, slots=True)
class Rule:
    """One rule. Exactly one of `objects`, `role` and `never_together` is set.

    Attributes:
        only: The users, shares and applications that are allowed, and the roles whose direct users are.
    """

    name: str
    line: int = 0
    objects: tuple[Pattern, ...] = ()
    role: Principal | None = None
    never_together: tuple[Principal, ...] = ()
    only: frozenset[Principal] = frozenset()


@dataclass(frozen=True, slots=True)
class Rules:
    """The contents of a rules file.

    Attributes:
        source: The name of the file in messages.
        administrators: Like `Rule.only`, for all rules with `objects` or `never_together`.
        may_grant: Like `Rule.only`, for the power to give oneself access. See also `granters`.
        principals: Each principal that the file names.
        patterns: Each pattern of the file, with its place.
    """

    source: str
    rules: tuple[Rule, ...] = ()
    administrators: frozenset[Principal] = frozenset()
    may_grant: frozenset[Principal] = frozenset()
    principals: tuple[Named, ...] = field(default=(), compare=False)
    patterns: tuple[tuple[Pattern, Node], ...] = field(default=(), compare=False)

    @property
    def protected(self) -> set[Pattern | Principal]:
        """The patterns and the roles that must exist: all names but those of the allow-lists."""
        roles = (principal for principal, _, is_allowed in self.principals if not is_allowed)
        return {*roles, *(pattern for pattern, _ in self.patterns)}

    @property
    def granters(self) -> frozenset[Principal]:
        """All that may be able to give themselves access. That is the purpose of SECURITYADMIN and USERADMIN."""
        return self.may_grant | self.administrators | {SECURITYADMIN, Principal.role(("USERADMIN",))}


def _names(description: str, minimum: int = 0) -> Schema:
    return {"description": description, "type": "array", "items": {"type": "string"}, "minItems": minimum}


def _map(description: str, properties: Mapping[str, Schema]) -> Schema:
    return {"description": description, "type": "object", "properties": properties, "additionalProperties": False}


_PRINCIPAL_TYPES = {"roles": "ROLE", "users": "USER", "shares": "SHARE", "applications": "APPLICATION"}
_ALLOWED = {
    "roles": _names("Roles whose direct users are allowed. A user of a role that inherits from one is not."),
    "users": _names("Users who are allowed, by their exact names."),
    "shares": _names("Shares that are allowed, without the name of the account."),
    "applications": _names("Applications that are allowed. The users of their application roles are not."),
}
_FORMS = ("objects", "role", "neverTogether")
_RULE = {
    "name": {"description": "Name of the rule in messages. Unique in the file.", "type": "string", "minLength": 1},
    "objects": _names("Databases, schemas and objects that are protected, such as HR.* or HR.PAY.PAYROLL.", 1),
    "role": {"description": "Role that is protected. Write a database role as DATABASE.ROLE.", "type": "string"},
    "neverTogether": _names("Roles of which no user may have more than one.", 2),
    "only": _map("The users and shares that may have the objects or the role.", _ALLOWED) | {"minProperties": 1},
    "environments": _names("Environments of platform.yaml in whose accounts the rule applies. Defaults to all.", 1),
}
_REQUIRED_BY_FORM = [
    {"required": fields, "propertyNames": {"enum": ["name", "environments", *fields]}}
    for fields in (["objects", "only"], ["role", "only"], ["neverTogether"])
]
_FILE = {
    "administrators": _map("Exempt from the rules with objects or neverTogether.", _ALLOWED)
    | {"type": ["object", "null"]},
    "mayGrant": _map(
        "May be able to give themselves access, as SECURITYADMIN, USERADMIN and the administrators always may.",
        _ALLOWED,
    )
    | {"type": ["object", "null"]},
    "rules": {
        "description": "Rules that `freehold plan --rules` and `freehold report --rules` check.",
        "type": ["array", "null"],
        "items": _map("A rule on effective access.", _RULE) | {"required": ["name"], "oneOf": _REQUIRED_BY_FORM},
    },
}


def json_schema() -> str:
    """Return the text of the JSON Schema of a rules file."""
    head = {"$schema": "http://json-schema.org/draft-07/schema#", "$comment": "Generated by Freehold. Do not edit."}
    root = _map("Rules on effective access in a Snowflake account.", _FILE) | {"type": ["object", "null"]}
    return json.dumps(head | root, indent=2) + "\n"


def load_rules(path: Path, scope: Scope | None = None) -> Rules:
    """Read and parse a rules file. Raise InvalidRules also if it cannot be read."""
    try:
        text = input_files.read_text(path, input_files.RULES)
    except input_files.RefusedFile as error:
        raise InvalidRules([f"--rules {path}: {error.strerror}"]) from error
    except OSError as error:
        raise InvalidRules([f"--rules {path}: {error.strerror}; give the path of a rules file"]) from error
    return parse_rules(text, str(path), scope)


def parse_rules(text: str, source: str, scope: Scope | None = None) -> Rules:
    """Return the rules of a file, or raise InvalidRules with all its errors. A file of comments has no rules.

    With a `scope`, the rules of other accounts are only checked for errors. Without one, all rules apply.
    """
    problems: list[Problem] = []
    root = parse_nodes(text, problems)
    # A value that YAML could not read would be reported a second time, as one of a wrong type.
    if root and not problems:
        rules = _Parser(problems, scope).parse(root, source)
        if not problems:
            return rules
    raise InvalidRules(format_problems(source, problems))


def format_problems(source: str, problems: Iterable[Problem]) -> list[str]:
    """Return each problem once, as `FILE:LINE: message`, in the order of the lines."""
    return [f"{source}:{line}: {message}" for line, message in sorted(set(problems))]


class _Parser:
    """Converts the nodes of one file. After an error it continues, so that one run shows all errors."""

    def __init__(self, problems: list[Problem], scope: Scope | None = None) -> None:
        self._problems = problems
        self._scope = scope
        self._principals: list[Named] = []
        self._patterns: list[tuple[Pattern, Node]] = []

    def parse(self, root: Node, source: str) -> Rules:
        self._check_map(root, _FILE)
        administrators = self._allowed(root.get("administrators"))
        may_grant = self._allowed(root.get("mayGrant"))
        rules: dict[str, Rule] = {}
        applying = []
        for node in self._items(root.get("rules")):
            # The names in a rule of another account need not exist in this one.
            parser = self if self._applies(node.get("environments")) else _Parser(self._problems)
            if not (rule := parser._rule(node)):  # noqa: SLF001
                continue
            if parser is self:
                applying.append(rule)
            if first := rules.get(rule.name):
                self._refuse(node.get("name"), f"{rule.name!r} is also the name on line {first.line}; change one")
            rules[rule.name] = rule
        named = tuple(self._principals)
        return Rules(source, tuple(applying), administrators, may_grant, named, tuple(self._patterns))

    def _applies(self, node: Node) -> bool:
        """Return True if a rule with these `environments` applies. A misspelled one would switch the rule off."""
        names = [self._text(item) for item in self._items(node)]
        if node.value == []:
            self._refuse(node, "is empty; name an environment, or delete the rule")
        if self._scope is None or not names:
            return True
        own, others = self._scope
        for name, item in zip(names, node.items, strict=True):
            if name and others is not None and name not in (*own, *others):
                hint = suggest(name, [*own, *others]) or "; correct it, or delete the rule"
                self._refuse(item, f"{name} is not in the environments of platform.yaml{hint}")
        return not set(names).isdisjoint(own)

    def _rule(self, node: Node) -> Rule | None:
        if not self._check_map(node, _RULE):
            return None
        if problem := _find_form_problem(node.fields):
            self._refuse(node, problem)
            return None
        for key in ("objects", "only"):
            if node.get(key).value in ([], {}):
                remedy = "list objects, such as [HR.*]" if key == "objects" else "to allow nobody, write {users: []}"
                self._refuse(node.get(key), f"is empty; {remedy}")
        rule = Rule(
            name=self._text(node.get("name")),
            line=node.line,
            objects=tuple(filter(None, map(self._pattern, self._items(node.get("objects"))))),
            role=self._principal("ROLE", node.get("role")) if "role" in node.fields else None,
            never_together=self._never_together(node.get("neverTogether")),
            only=self._allowed(node.get("only")),
        )
        return rule if rule.name else None

    def _never_together(self, node: Node) -> tuple[Principal, ...]:
        listed = [self._principal("ROLE", item) for item in self._items(node)]
        roles = tuple(dict.fromkeys(filter(None, listed)))
        if isinstance(node.value, list) and all(listed) and not roles[1:]:
            self._refuse(node, "needs at least two different roles; add one")
        return roles

    def _allowed(self, node: Node) -> frozenset[Principal]:
        self._check_map(node, _ALLOWED)
        return frozenset(filter(None, self._listed(node)))

    def _listed(self, node: Node) -> Iterator[Principal | None]:
        for key, principal_type in _PRINCIPAL_TYPES.items():
            for item in self._items(node.get(key)):
                yield self._principal(principal_type, item, is_allowed=True)

    def _principal(self, principal_type: str, node: Node, *, is_allowed: bool = False) -> Principal | None:
        if principal_type == "ROLE":
            parts = self._parts(node, "ROLE or DATABASE.ROLE", 2)
            principal = Principal.role(parts) if parts else None
        else:
            # The name of a user is often an email address, so a dot separates nothing.
            name = self._text(node)
            principal = Principal(principal_type, (unquote(name),)) if name else None
        if principal == PUBLIC:
            self._refuse(node, "every user has PUBLIC, so a rule cannot name it; name another role")
        elif principal:
            self._principals.append(Named(principal, node, is_allowed))
        return principal

    def _pattern(self, node: Node) -> Pattern | None:
        if not (parts := self._parts(node, "DATABASE.*, DATABASE.SCHEMA.* or DATABASE.SCHEMA.NAME", 3)):
            return None
        pattern = (*parts, WILDCARD, WILDCARD)[:3]
        self._patterns.append((pattern, node))
        return pattern

    def _parts(self, node: Node, form: str, depth: int) -> tuple[str, ...]:
        if not (text := self._text(node)):
            return ()
        try:
            parts = split_exact(text)
        except InvalidName:
            parts = ()
        if parts and len(parts) <= depth:
            return parts
        self._refuse(node, f"must have the form {form}, not {text!r}; double-quote a part that contains a dot")
        return ()

    def _text(self, node: Node) -> str:
        if isinstance(node.value, str) and node.value.strip():
            return node.value
        is_typed = isinstance(node.value, int | float)
        self._refuse(
            node, "YAML does not read this value as text; put it in quotes" if is_typed else "must be one name"
        )
        return ""

    def _items(self, node: Node) -> list[Node]:
        """Return the items of a list. Only a section of the file may be null, because its entries may be comments."""
        if not isinstance(node.value, list | None):
            example = f"[{node.value}]" if isinstance(node.value, str) else "each item after a dash, or [A, B]"
            self._refuse(node, f"must be a list; write {example}")
        return node.items

    def _check_map(self, node: Node, known: Mapping[str, Schema]) -> bool:
        """Return True if a value is absent, or a map whose fields are all known and not null."""
        before = len(self._problems)
        if not isinstance(node.value, dict | None):
            self._refuse(node, f"must be a map with the fields {', '.join(known)}")
        for key, child in node.fields.items():
            if key not in known and key in _FILE and node.path:
                self._refuse(child, "applies to all rules; move it to the top of the file")
            elif key not in known:
                self._refuse(child, "unknown field" + (suggest(key, known) or f"; use one of: {', '.join(known)}"))
            elif child.value is None and node.path:
                self._refuse(child, "is null; write a value, or remove the field")
        return len(self._problems) == before

    def _refuse(self, node: Node, message: str) -> None:
        self._problems.append(node.problem(message))


def _find_form_problem(fields: Mapping[str, Node]) -> str:
    """Return the error of a rule whose fields are none of the three forms, or an empty string."""
    forms = [form for form in _FORMS if form in fields]
    if "name" not in fields:
        return "name is required; add one, such as name: Only HR reaches payroll"
    if not forms:
        return "the rule protects nothing; add objects, role or neverTogether"
    if forms[1:]:
        return f"{forms[0]} and {forms[1]} cannot be in one rule; write a rule for each"
    if forms == ["neverTogether"]:
        return "neverTogether takes no only; list the exceptions in administrators" if "only" in fields else ""
    return "" if "only" in fields else f"{forms[0]} requires only; add it, such as only: {{roles: [HR_MANAGER]}}"
