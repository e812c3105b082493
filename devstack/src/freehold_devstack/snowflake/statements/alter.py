"""ALTER and COMMENT for all object types, driven by their declarations."""

from collections.abc import Collection, Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace

from freehold_devstack.snowflake.catalog.access import OWNERSHIP
from freehold_devstack.snowflake.catalog.grammar import ObjectProperty, PropertyValues, UnsetForbidden
from freehold_devstack.snowflake.catalog.model import (
    AlterHandler,
    Context,
    ObjectType,
    Statement,
    StatementForm,
    TypeRegistry,
)
from freehold_devstack.snowflake.catalog.parameters import ParameterDefinition
from freehold_devstack.snowflake.catalog.store import ACCOUNT_ID, CatalogObject
from freehold_devstack.snowflake.catalog.tags import TagValues, parse_tags, set_tags, unset_tags
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Literal, Name, Parser, format_name
from freehold_devstack.snowflake.sql.results import DONE, ResultSet
from freehold_devstack.snowflake.sql.values import Value
from freehold_devstack.snowflake.statements.create import check_name_conflict
from freehold_devstack.snowflake.statements.ddl import (
    ObjectTarget,
    check_feature,
    check_setting_privileges,
    check_settings,
    parse_assignments,
    parse_name,
    parse_names,
    parse_target,
    parse_type,
    parse_unset,
    read_literals,
    read_settings,
    reset_by_null,
    with_values,
)


@dataclass(frozen=True)
class AlterChange:
    """The change that an ALTER statement makes.

    Attributes:
        words: Keywords of the change, for the journal.
        privileges: Privileges on the object. All are required.
        settings: Settings named in the statement, with None for UNSET. They are validated even if the object is
            missing.
    """

    words: str
    handler: AlterHandler
    privileges: Collection[str] = (OWNERSHIP,)
    settings: Mapping[str, Literal | None] | None = None


@dataclass(frozen=True)
class AlterStatement:
    """ALTER <kind> [IF EXISTS] <name> <change>."""

    target: ObjectTarget
    if_exists: bool
    change: AlterChange

    @property
    def form(self) -> StatementForm:
        return StatementForm("ALTER", self.target.object_type.kind, self.target.name, self.change.words)

    def execute(self, context: Context) -> ResultSet:
        object_type, settings = self.target.object_type, self.change.settings or {}
        if object_type.abstract and (found := self._lookup(context)) is not None:
            object_type = context.types[found.kind]
        check_settings(object_type, settings, "ALTER")
        obj = self._lookup(context)
        if obj is None:
            if self.if_exists:
                literals = {name: literal for name, literal in settings.items() if literal is not None}
                read_literals(context, object_type.settings, literals)
                return DONE
            obj = self.target.resolve(context, "ALTER")
        # A subtype may lack some settings of the type in the statement.
        for name in sorted(settings.keys() - context.types[obj.kind].settings.keys()):
            raise errors.invalid_property(name, obj.kind)
        context.require_writable(context.catalog[obj.parent or ACCOUNT_ID])
        if not (context.is_self(obj) and settings and settings.keys() <= object_type.access.self_settings):
            for privilege in self.change.privileges:
                context.require(privilege, obj)
        return self.change.handler(context, obj) or DONE

    def _lookup(self, context: Context) -> CatalogObject | None:
        """Return the object. ALTER TABLE also finds a view if it changes columns or the name.

        See also `supertype_alters`.
        """
        kind, words = self.target.object_type.kind, self.change.words
        if self.target.object_type.relation:
            with suppress(errors.SqlError):
                relation = context.resolve_relation(self.target.name, "ALTER")
                actual = context.types[relation.kind]
                if (
                    kind == "TABLE"
                    and words in {"ALTER", "MODIFY"}
                    and relation.kind not in {"EVENT TABLE", "ICEBERG TABLE"}
                ):
                    return relation
                if (kind, relation.kind) == ("TABLE", "VIEW") and words.startswith("RENAME TO"):
                    return relation
                if actual.subtype_of == kind and words.startswith(actual.supertype_alters):
                    return relation
        return self.target.lookup(context, "ALTER")


@dataclass(frozen=True)
class AlterCurrentUser:
    """ALTER USER SET without a name, which changes the session's user."""

    user_type: ObjectType
    change: AlterChange

    @property
    def form(self) -> StatementForm:
        return StatementForm("ALTER", "USER", (), self.change.words)

    def execute(self, context: Context) -> ResultSet:
        target = ObjectTarget(self.user_type, (context.user_name or "",))
        return AlterStatement(target, if_exists=False, change=self.change).execute(context)


# --- Parsing ---


def parse_alter(parser: Parser, types: TypeRegistry) -> Statement:
    object_type = parse_type(parser, types)
    if_exists = parser.accept("IF", "EXISTS")
    if object_type.kind == "USER" and parser.at("SET"):
        return AlterCurrentUser(object_type, _parse_change(parser, object_type, types))
    target = parse_target(parser, object_type, types)
    object_type = target.object_type
    return AlterStatement(target, if_exists, _parse_change(parser, object_type, types))


def _parse_change(parser: Parser, object_type: ObjectType, types: TypeRegistry) -> AlterChange:
    if (action := parser.accept_any(object_type.action_words)) is not None:
        return AlterChange(action.words, action.parse(parser), () if action.privilege is None else (action.privilege,))
    if parser.at("SET", "TAG") or parser.at("UNSET", "TAG"):
        return _parse_tag_change(parser, object_type)
    if parser.accept("SET"):
        values = parse_assignments(parser, commas=True)
        if not values:
            raise parser.unexpected()
        properties = _parse_parts(parser, object_type)
        words = f"SET {', '.join([*values, *properties])}"
        reset = reset_by_null(object_type, values)
        assigned = {name: literal for name, literal in values.items() if name not in reset}
        handler = _set(assigned, properties, reset)
        return AlterChange(words, handler, _required_privileges(object_type, values), dict.fromkeys(reset) | assigned)
    if properties := _parse_parts(parser, object_type):
        return AlterChange(f"SET {', '.join(properties)}", _set({}, properties), (object_type.access.alter,))
    if parser.accept("UNSET"):
        names = parse_unset(parser)
        return AlterChange(f"UNSET {', '.join(names)}", _unset(names), _required_privileges(object_type, names), names)
    if object_type.renames and parser.accept("RENAME", "TO"):
        new_name = parse_name(parser, object_type, types)
        return AlterChange(f"RENAME TO {format_name(new_name)}", _rename(object_type, new_name))
    if parser.at("RENAME", "TO"):
        raise errors.unsupported(f"renaming {object_type.securable}")
    if object_type.swaps and parser.accept("SWAP", "WITH"):
        other = parse_name(parser, object_type, types)
        return AlterChange(f"SWAP WITH {format_name(other)}", _swap(object_type, other))
    raise parser.unexpected()


def _parse_parts(parser: Parser, object_type: ObjectType) -> dict[str, Value]:
    properties: dict[str, Value] = {}
    for part in object_type.alter_parts:
        if parser.accept_phrase(part.words):
            properties |= part.parse(parser)
    return properties


def _parse_tag_change(parser: Parser, object_type: ObjectType) -> AlterChange:
    if not object_type.taggable:
        raise errors.tags_unsupported(object_type.kind)
    is_set = parser.expect_one_of("SET", "UNSET") == "SET"
    parser.expect("TAG")
    if is_set:
        values = parse_tags(parser)
        return AlterChange("SET TAG", _set_tags(values), ())
    return AlterChange("UNSET TAG", _unset_tags(parse_names(parser)), ())


def parse_comment(parser: Parser, types: TypeRegistry) -> Statement:
    """Parse `COMMENT [IF EXISTS] ON <kind> <name> IS '<text>'`."""
    if_exists = parser.accept("IF", "EXISTS")
    parser.expect("ON")
    if parse_extra := parser.accept_any(types.extra_comments):
        return parse_extra(parser, if_exists)
    object_type = parse_type(parser, types)
    target = parse_target(parser, object_type, types)
    parser.expect("IS")
    token = parser.token
    values = {"COMMENT": Literal(token.kind, token.text, parser.string())}
    change = AlterChange("SET COMMENT", _set(values), _required_privileges(object_type, values), values)
    return AlterStatement(target, if_exists, change)


def _required_privileges(object_type: ObjectType, names: Iterable[str]) -> set[str]:
    privileges = set()
    for name in names:
        setting = object_type.settings.get(name)
        privilege = setting.privilege if isinstance(setting, ObjectProperty) else None
        privileges.add(privilege or object_type.access.alter)
    return privileges


# --- Handlers ---


def _set_tags(tags: TagValues) -> AlterHandler:
    def handler(context: Context, obj: CatalogObject) -> None:
        context.catalog.update(obj, set_tags(context, obj, tags))

    return handler


def _unset_tags(tags: Iterable[Name]) -> AlterHandler:
    def handler(context: Context, obj: CatalogObject) -> None:
        context.catalog.update(obj, unset_tags(context, obj, tags))

    return handler


def _set(
    values: Mapping[str, Literal],
    extra_properties: PropertyValues | None = None,
    reset: Collection[str] = (),
) -> AlterHandler:
    def handler(context: Context, obj: CatalogObject) -> None:
        object_type, new = context.types[obj.kind], obj
        for setting in map(object_type.settings.__getitem__, reset):
            check_setting_privileges(context, setting)
            if isinstance(setting, ParameterDefinition):
                new = replace(new, parameters={name: v for name, v in new.parameters.items() if name != setting.name})
            else:
                new = new.with_properties({setting.name: setting.default})
        new = with_values(
            new, object_type, {**read_settings(context, object_type.settings, values), **(extra_properties or {})}
        )
        given = frozenset({*values, *reset, *(extra_properties or {})})
        # The object may be of a subtype.
        context.catalog.update(obj, context.types[obj.kind].lifecycle.normalize(context, new, given))

    return handler


def _unset(names: Collection[str]) -> AlterHandler:
    def handler(context: Context, obj: CatalogObject) -> None:
        object_type = context.types[obj.kind]
        object_type.lifecycle.before_unset(context, obj)
        properties, parameters = dict(obj.properties), dict(obj.parameters)
        for name in names:
            setting = object_type.settings[name]
            check_feature(context, setting)
            check_setting_privileges(context, setting)
            if isinstance(setting, ParameterDefinition):
                parameters.pop(name, None)
            elif isinstance(setting.unset, UnsetForbidden):
                raise errors.unset_forbidden(setting.unset.text, name, obj.name)
            else:
                properties[name] = setting.unset
        new = replace(obj, properties=properties, parameters=parameters)
        context.catalog.update(obj, object_type.lifecycle.normalize(context, new, frozenset(names)))

    return handler


def _rename(object_type: ObjectType, new_name: Name) -> AlterHandler:
    def handler(context: Context, obj: CatalogObject) -> None:
        container = context.container(object_type, new_name, "RENAME")
        if container.id != obj.parent and not object_type.moves:
            raise errors.unnumbered(f"{object_type.display_name} {obj.name} can't be moved by RENAME.")
        context.require_writable(container)
        context.require(context.types[obj.kind].create_privilege, container)
        if container.id != obj.parent and container.properties.get("MANAGED ACCESS") and container.owner != obj.owner:
            raise errors.unnumbered("Only an object of the schema's owner can be moved to a managed access schema.")
        existing = context.catalog.find(obj.namespace, new_name[-1], container.id, obj.overload)
        if existing is not None:
            check_name_conflict(context, existing, tolerated=False)
        renamed = context.catalog.update(obj, replace(obj, name=new_name[-1], parent=container.id))
        object_type.lifecycle.after_rename(context, obj, renamed)

    return handler


def _swap(object_type: ObjectType, other_name: Name) -> AlterHandler:
    def handler(context: Context, obj: CatalogObject) -> None:
        other = context.resolve(object_type, other_name, "SWAP")
        context.require(OWNERSHIP, other)
        for container in {swapped.parent for swapped in (obj, other) if swapped.parent is not None}:
            context.require(object_type.create_privilege, context.catalog[container])
        if obj.namespace != other.namespace:
            raise errors.unnumbered("A temporary object can't be swapped with a permanent one.")
        if other.id == obj.id:
            raise errors.unnumbered(f"{object_type.kind.capitalize()} '{obj.name}' can't be swapped with itself.")
        # Mark the first object as dropped for a moment, to free its name for the second.
        hidden = context.catalog.update(obj, replace(obj, dropped_on=context.now))
        context.catalog.update(other, replace(other, name=obj.name, parent=obj.parent))
        context.catalog.update(hidden, replace(obj, name=other.name, parent=other.parent))

    return handler
