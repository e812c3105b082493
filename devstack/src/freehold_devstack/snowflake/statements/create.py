"""CREATE for all object types, driven by their declarations."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import Literal as OneOf

from freehold_devstack.snowflake.catalog.access import OWNERSHIP
from freehold_devstack.snowflake.catalog.grammar import Clause, CustomClause
from freehold_devstack.snowflake.catalog.model import Context, ObjectType, Statement, StatementForm, TypeRegistry
from freehold_devstack.snowflake.catalog.store import CatalogObject, Grant
from freehold_devstack.snowflake.catalog.tags import TagValues, parse_tags, set_tags
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Literal, Name, Parser, format_name
from freehold_devstack.snowflake.sql.results import DONE, ResultSet, status
from freehold_devstack.snowflake.sql.tokens import Token
from freehold_devstack.snowflake.sql.values import Value
from freehold_devstack.snowflake.statements.clone import ClonePoint, clone_members, parse_point
from freehold_devstack.snowflake.statements.ddl import (
    ObjectTarget,
    check_settings,
    parse_assignment,
    parse_name,
    parse_target,
    parse_type,
    read_literals,
    read_settings,
    reset_by_null,
    with_values,
)
from freehold_devstack.snowflake.statements.grants.privileges import grantable_privileges, managed_schema
from freehold_devstack.snowflake.statements.listing import bulk_grant_kind


def apply(context: Context, obj: CatalogObject) -> CatalogObject:
    """Apply the effective future grants, including OWNERSHIP, to a new object and return its updated record.

    https://docs.snowflake.com/en/sql-reference/sql/grant-privilege#future-grants-on-database-or-schema-objects
    """
    grants = _effective_future_grants(context, obj)
    owner = next((grant.to for grant in grants if grant.privilege == OWNERSHIP), obj.owner)
    if owner != obj.owner:
        obj = context.catalog.update(obj, replace(obj, owner=owner))
    for grant in grants:
        if grant.privilege != OWNERSHIP and grant.privilege in grantable_privileges(context, obj):
            context.catalog.grant(
                Grant(grant.privilege, obj.id, grant.to, obj.owner, context.now, grant_option=grant.grant_option)
            )
    return obj


def _effective_future_grants(context: Context, obj: CatalogObject) -> list[Grant]:
    """Return the future grants of the nearest container that has any for the kind. Schema overrides database."""
    for container in list(context.catalog.lineage(obj))[1:]:
        grants = [grant for grant in context.catalog.future_grants(container) if grant.future == bulk_grant_kind(obj)]
        if container.id != obj.parent and managed_schema(context, obj) is not None:
            grants = [grant for grant in grants if grant.privilege != OWNERSHIP]
        if grants:
            return grants
    return []


COPY_GRANTS_BUNDLE = "2026_08"
"""With this bundle, CREATE OR REPLACE copies grants unless IGNORE GRANTS is specified."""


@dataclass(frozen=True)
class CreateDefinition:
    """The part of a CREATE statement after the name.

    Attributes:
        clause_values: Properties set by clauses.
        values: Literals assigned to properties and parameters.
        copy_grants: True for COPY GRANTS, False for IGNORE GRANTS, None for neither.
    """

    clause_values: dict[str, Value] = field(default_factory=dict)
    values: dict[str, Literal] = field(default_factory=dict)
    tags: TagValues = ()
    copy_grants: bool | None = None


def _merge_definitions(parts: Iterable[CreateDefinition]) -> CreateDefinition:
    """Merge the parts of a definition.

    Raises:
        SqlError: A property, tag or grants clause appears twice.
    """
    clause_values: dict[str, Value] = {}
    values: dict[str, Literal] = {}
    tags: dict[Name, str] = {}
    copy_grants: bool | None = None
    for part in parts:
        repeated = {name for name in (*part.clause_values, *part.values) if name in clause_values or name in values}
        repeated |= {format_name(tag) for tag, _ in part.tags if tag in tags}
        if copy_grants is not None and part.copy_grants is not None:
            repeated.add("COPY GRANTS")
        if repeated:
            raise errors.duplicate_property(min(repeated))
        clause_values |= part.clause_values
        values |= part.values
        tags |= part.tags
        copy_grants = part.copy_grants if copy_grants is None else copy_grants
    return CreateDefinition(clause_values, values, tuple(tags.items()), copy_grants)


TEMPORARY = "TEMPORARY"
"""Value of the TRANSIENT property for a temporary object. Such an object is in its session's namespace."""

Mode = OneOf["", "OR REPLACE", "OR ALTER"]


@dataclass(frozen=True)
class CreateSource:
    """The source object of CREATE ... CLONE or CREATE ... LIKE."""

    method: OneOf["CLONE", "LIKE"]
    target: ObjectTarget
    point: ClonePoint | None = None


@dataclass(frozen=True)
class CreateStatement:
    """CREATE [OR REPLACE | OR ALTER] [modifiers] <kind> [IF NOT EXISTS] <name> [source] [clauses and properties]."""

    object_type: ObjectType
    name: Name
    mode: Mode
    if_not_exists: bool
    definition: CreateDefinition
    source: CreateSource | None = None

    @property
    def form(self) -> StatementForm:
        clauses = (self.mode, "IF NOT EXISTS" if self.if_not_exists else "", self.source.method if self.source else "")
        return StatementForm("CREATE", self.object_type.kind, self.name, " ".join(filter(None, clauses)))

    def execute(self, context: Context) -> ResultSet:
        self._check_settings()
        lifecycle = self.object_type.lifecycle
        container = context.container(self.object_type, self.name, "CREATE")
        context.require_writable(container)
        self._check_privileges(context, container)
        namespace = context.namespace(self.object_type.catalog_namespace, temporary=self._temporary)
        existing = context.catalog.find(namespace, self.name[-1], container.id, self._overload)
        if existing is not None:
            is_other_relation = existing.kind != self.object_type.kind and self.object_type.catalog_namespace == "TABLE"
            if is_other_relation and not self.if_not_exists and context.can_see(existing):
                raise errors.exists_as(context.display_name(existing), existing.kind)
            check_name_conflict(context, existing, tolerated=self.if_not_exists or bool(self.mode))
            if self.if_not_exists:
                # IF NOT EXISTS tolerates an existing object, but the values are still validated.
                read_literals(context, self.object_type.settings, self.definition.values)
                return status(f"{context.display_name(existing)} already exists, statement succeeded.")
            if existing.kind != self.object_type.kind:
                raise errors.wrong_kind(existing.kind, self.object_type.kind)
            context.require(OWNERSHIP, existing, primary_only=True)
        values = read_settings(context, self.object_type.settings, self.definition.values)
        if existing is not None and self.mode == "OR ALTER":
            lifecycle.before_or_alter(context, existing)
            self._alter_existing(context, existing, values)
            return DONE
        source = None if self.source is None else self._resolve_source(context, self.source)
        draft = self._build_draft(context, container, source)
        if existing is not None:
            (lifecycle.before_replace or lifecycle.before_drop)(context, existing)
            context.catalog.drop(existing, context.now)
        created = self._add(context, draft, values)
        if source is not None and self.source is not None and self.source.method == "CLONE":
            created = clone_members(context, source, created, self.source.point)
        created = self._apply_grants(context, existing or source, created, replaced=existing is not None)
        lifecycle.after_create(context, created)
        return status(f"{self.object_type.display_name} {context.display_name(created)} successfully created.")

    def _check_privileges(self, context: Context, container: CatalogObject) -> None:
        if self.object_type.access.create_role is not None:
            context.require_role(self.object_type.access.create_role, primary_only=True)
        elif not self._temporary:
            context.require(self.object_type.create_privilege, container, primary_only=True)

    def _check_settings(self) -> None:
        check_settings(self.object_type, self.definition.values, "CREATE")
        if not self.object_type.parameters_in_create and self.mode != "OR ALTER":
            for name in self.definition.values.keys() & {*self.object_type.parameters}:
                raise errors.unsupported(f"{name} in CREATE {self.object_type.kind}")

    @property
    def _temporary(self) -> bool:
        return self.definition.clause_values.get("TRANSIENT") == TEMPORARY

    @property
    def _overload(self) -> str | None:
        return None if self.object_type.overload is None else self.object_type.overload(self.definition.clause_values)

    def _defaults(self) -> dict[str, Value]:
        clauses = [*self.object_type.modifiers, *self.object_type.clauses]
        flags = [clause.property for clause in clauses if isinstance(clause, Clause) and clause.value is True]
        defaults: dict[str, Value] = {prop.name: prop.default for prop in self.object_type.properties}
        for part in self.object_type.clauses:
            defaults |= part.defaults if isinstance(part, CustomClause) else {}
        return dict.fromkeys(flags, False) | defaults | dict(self.definition.clause_values)

    def _resolve_source(self, context: Context, source: CreateSource) -> CatalogObject:
        obj = source.target.resolve(context, "CREATE")
        copying = self.object_type.cloning
        if source.method == "CLONE" and not copying.is_clonable(obj):
            raise errors.unnumbered(f"{self.object_type.display_name} '{obj.name}' can't be cloned.")
        if source.method == "CLONE" and copying.clone_privilege is not None:
            context.require(copying.clone_privilege, obj, primary_only=True)
            copying.before_clone(context, obj, self.definition.clause_values)
        return obj

    def _build_draft(self, context: Context, container: CatalogObject, source: CatalogObject | None) -> CatalogObject:
        draft = CatalogObject(
            id=context.catalog.next_id,
            kind=self.object_type.kind,
            namespace=context.namespace(self.object_type.catalog_namespace, temporary=self._temporary),
            name=self.name[-1],
            parent=container.id,
            owner=context.session.role,
            created_on=context.now,
            properties=self._defaults(),
            overload=self._overload,
        )
        if self.source is None or source is None:
            return draft
        if self.source.method == "LIKE" and self.object_type.cloning.like is not None:
            properties = {**draft.properties, **self.object_type.cloning.like(source), **self.definition.clause_values}
            return replace(draft, properties=properties, tags=source.tags)
        properties = {**source.properties, **self.definition.clause_values}
        return replace(draft, properties=properties, parameters=source.parameters, tags=source.tags)

    def _add(self, context: Context, draft: CatalogObject, values: Mapping[str, Value]) -> CatalogObject:
        created = context.catalog.add(self._normalize(context, draft, values))
        if not self.definition.tags:
            return created
        return context.catalog.update(created, set_tags(context, created, self.definition.tags))

    def _apply_grants(
        self, context: Context, original: CatalogObject | None, created: CatalogObject, *, replaced: bool
    ) -> CatalogObject:
        """Copy the grants of the replaced or source object, or else apply future grants, which may change the owner.

        dbt creates each view with OR REPLACE and COPY GRANTS. A new one has nothing to copy, and gets future grants.
        """
        should_copy = self.definition.copy_grants
        if should_copy is None:
            should_copy = self.object_type.copies_grants and replaced and context.bundle_enabled(COPY_GRANTS_BUNDLE)
        if not should_copy or original is None:
            return apply(context, created)
        for grant in context.catalog.grants_on(original):
            # A copy has the time of the CREATE ("COPY GRANTS" in the reference of CREATE TABLE).
            context.catalog.grant(replace(grant, on=created.id, created_on=context.now))
        return created

    def _alter_existing(self, context: Context, existing: CatalogObject, values: Mapping[str, Value]) -> None:
        """Apply CREATE OR ALTER to an existing object. Omitted settings are reset to their defaults."""
        defaults = self._defaults()
        for modifier in self.object_type.modifiers:
            if modifier.alterable or modifier.value is not True:
                continue
            if existing.properties[modifier.property] != defaults[modifier.property]:
                raise errors.unsupported(f"CREATE OR ALTER {modifier.words}")
        draft = replace(existing, properties={**existing.properties, **defaults}, parameters={})
        if context.identity.create_or_alter_renews and existing.kind in ("VIEW", "FUNCTION", "PROCEDURE"):
            draft = replace(draft, created_on=context.now)
        context.catalog.update(existing, self._normalize(context, draft, values))

    def _normalize(self, context: Context, draft: CatalogObject, values: Mapping[str, Value]) -> CatalogObject:
        keywords = {self.mode, self.source.method if self.source else ""} - {""}
        specified = frozenset({*values, *self.definition.clause_values, *keywords})
        return self.object_type.lifecycle.normalize(context, with_values(draft, self.object_type, values), specified)


def check_name_conflict(context: Context, existing: CatalogObject, *, tolerated: bool) -> None:
    """Raise 003041 if the existing object is not visible. Otherwise raise 002002, unless `tolerated` is set."""
    if not context.can_see(existing):
        raise errors.exists_not_visible(existing.kind, context.format_path(existing))
    if not tolerated:
        raise errors.already_exists(context.display_name(existing))


# --- Parsing ---


def parse_create(parser: Parser, types: TypeRegistry) -> Statement:
    mode: Mode = ""
    or_token = parser.token
    if parser.accept("OR"):
        mode = "OR REPLACE" if parser.expect_one_of("REPLACE", "ALTER") == "REPLACE" else "OR ALTER"
    parsed_modifiers = _parse_modifiers(parser, types)
    object_type = parse_type(parser, types, creating=True)
    modifiers = _resolve_modifiers(parser, object_type, parsed_modifiers)
    if mode == "OR REPLACE" and not object_type.or_replace:
        raise parser.unexpected(or_token)
    if mode == "OR ALTER" and not object_type.or_alter:
        raise errors.unsupported(f"CREATE OR ALTER {object_type.kind}")
    if_not_exists = object_type.if_not_exists and mode != "OR ALTER" and parser.accept("IF", "NOT", "EXISTS")
    if if_not_exists and mode == "OR REPLACE":
        raise errors.unnumbered("options IF NOT EXISTS and OR REPLACE are incompatible", sqlstate="0A000")
    name = parse_name(parser, object_type, types)
    source = _parse_source(parser, object_type, types)
    definition = _merge_definitions(_parse_parts(parser, object_type, modifiers, source))
    if source is None and not definition.clause_values.keys() >= {*object_type.required}:
        raise parser.unexpected()
    if mode == "OR ALTER":
        _check_or_alter(object_type, definition, source)
    return CreateStatement(object_type, name, mode, if_not_exists, definition, source)


def _check_or_alter(object_type: ObjectType, definition: CreateDefinition, source: CreateSource | None) -> None:
    """Reject tags, COPY GRANTS and source objects, which CREATE OR ALTER does not support.

    https://docs.snowflake.com/en/sql-reference/sql/create-or-alter
    """
    for words, present in (("TAG", definition.tags), ("COPY GRANTS", definition.copy_grants is not None)):
        if present:
            raise errors.unsupported(f"CREATE OR ALTER {object_type.kind} {words}")
    for name in definition.clause_values.keys() & object_type.sources:
        raise errors.unsupported(f"CREATE OR ALTER {object_type.kind} {name}")
    if source is not None:
        raise errors.unsupported(f"CREATE OR ALTER {object_type.kind} {source.method}")


def _parse_source(parser: Parser, object_type: ObjectType, types: TypeRegistry) -> CreateSource | None:
    if object_type.cloning.clone_privilege is not None and parser.accept("CLONE"):
        target = parse_target(parser, object_type, types)
        return CreateSource("CLONE", target, parse_point(parser, object_type))
    if object_type.cloning.like is not None and parser.accept("LIKE"):
        return CreateSource("LIKE", parse_target(parser, object_type, types))
    return None


def _parse_parts(
    parser: Parser, object_type: ObjectType, modifiers: Iterable[Clause], source: CreateSource | None
) -> Iterator[CreateDefinition]:
    """Parse the rest of the statement, and yield one definition per clause."""
    yield CreateDefinition(clause_values={modifier.property: modifier.value for modifier in modifiers})
    if source is None and object_type.signature is not None:
        yield CreateDefinition(clause_values=dict(object_type.signature(parser)))
    while not parser.at_end():
        yield _parse_clause(parser, object_type)


def _parse_clause(parser: Parser, object_type: ObjectType) -> CreateDefinition:
    """Parse the next clause, property assignment or tag list."""
    if object_type.tagged_at_creation and (parser.accept("TAG", "(") or parser.accept("WITH", "TAG", "(")):
        if not object_type.taggable:
            raise errors.unsupported(f"TAG on {object_type.kind}")
        tags = parse_tags(parser)
        parser.expect(")")
        return CreateDefinition(tags=tags)
    if object_type.copies_grants and parser.accept("COPY", "GRANTS"):
        return CreateDefinition(copy_grants=True)
    if object_type.copies_grants and parser.accept("IGNORE", "GRANTS"):
        return CreateDefinition(copy_grants=False)
    if (clause := parser.accept_any(object_type.clause_words)) is not None:
        clause_values = clause.parse(parser) if isinstance(clause, CustomClause) else {clause.property: clause.value}
        return CreateDefinition(clause_values=dict(clause_values))
    if parser.at("WITH") or parser.at("TAG"):
        raise parser.unexpected()
    name, value = parse_assignment(parser)
    separated = object_type.settings if object_type.comma_separated is None else object_type.comma_separated
    if name in separated and parser.accept(",") and parser.token.text.upper() not in separated:
        raise parser.unexpected()
    return CreateDefinition(values={} if reset_by_null(object_type, {name: value}) else {name: value})


def _parse_modifiers(parser: Parser, types: TypeRegistry) -> list[tuple[str, Token]]:
    """Parse the modifiers of any type that follow CREATE, and return each with its first token."""
    modifiers: list[tuple[str, Token]] = []
    token = parser.token
    # INTERACTIVE is a modifier of a warehouse, but also starts the name of a type.
    while not types.at_type(parser) and (words := parser.accept_any(types.modifiers)):
        modifiers.append((words, token))
        token = parser.token
    return modifiers


def _resolve_modifiers(
    parser: Parser, object_type: ObjectType, parsed_modifiers: Iterable[tuple[str, Token]]
) -> list[Clause]:
    """Return the type's clauses for the parsed modifiers. An unknown or repeated modifier is a syntax error."""
    supported = {modifier.words: modifier for modifier in object_type.modifiers}
    modifiers: dict[str, Clause] = {}
    for words, token in parsed_modifiers:
        if words not in supported or supported[words].property in modifiers:
            raise parser.unexpected(token)
        modifiers[supported[words].property] = supported[words]
    return list(modifiers.values())
