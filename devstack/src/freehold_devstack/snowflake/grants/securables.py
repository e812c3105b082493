"""Targets of a GRANT: the account, one object, or all or future objects of a kind in a container."""

from dataclasses import dataclass

from freehold_devstack.snowflake import errors
from freehold_devstack.snowflake.access import ACCOUNT_PRIVILEGES
from freehold_devstack.snowflake.catalog import CatalogObject
from freehold_devstack.snowflake.context import Context
from freehold_devstack.snowflake.ddl import KNOWN, Target, parse_name, parse_target, parse_type
from freehold_devstack.snowflake.listing import objects_in
from freehold_devstack.snowflake.object_type import ObjectType
from freehold_devstack.snowflake.object_types import Types
from freehold_devstack.snowflake.parser import Name, Parser, Vocabulary, print_name
from freehold_devstack.snowflake.tokens import TokenKind
from freehold_devstack.snowflake.unbuilt import UNBUILT, UnbuiltType

_KNOWN = Vocabulary({kind: kind for kind in KNOWN})
_UNBUILT = Vocabulary({each.plural: each for each in UNBUILT.values()})


@dataclass(frozen=True)
class Account:
    """ON ACCOUNT."""

    kind = "ACCOUNT"
    privileges = ACCOUNT_PRIVILEGES

    def __str__(self) -> str:
        return self.kind

    def resolve(self, context: Context, _verb: str) -> list[CatalogObject]:
        return [context.catalog.account]


@dataclass(frozen=True)
class OneObject:
    """ON <kind> <name>."""

    target: Target

    def __str__(self) -> str:
        return f"{self.target.object_type.kind} {self.target}"

    @property
    def kind(self) -> str:
        """The kind as SHOW GRANTS prints it."""
        return self.target.object_type.securable

    @property
    def privileges(self) -> frozenset[str]:
        """The privileges of the kind, excluding OWNERSHIP."""
        return self.target.object_type.rights.grantable

    def resolve(self, context: Context, verb: str) -> list[CatalogObject]:
        """Return the object. TABLE and VIEW are interchangeable.

        Raises:
            SqlError: See `Context.resolve`.
        """
        if self.target.object_type.relation:
            return [context.resolve_relation(self.target.name, verb, self.target.object_type.kind)]
        return [self.target.resolve(context, verb)]


@dataclass(frozen=True)
class Scope:
    """IN { DATABASE | SCHEMA } <name>."""

    object_type: ObjectType
    name: Name

    def __str__(self) -> str:
        return f"IN {self.object_type.kind} {print_name(self.name)}"

    def resolve(self, context: Context, verb: str) -> CatalogObject:
        return context.resolve(self.object_type, self.name, verb)


@dataclass(frozen=True)
class InAccount:
    """IN ACCOUNT. Valid only for inherited grants."""

    def __str__(self) -> str:
        return "IN ACCOUNT"

    def resolve(self, context: Context, _verb: str) -> CatalogObject:
        return context.catalog.account


@dataclass(frozen=True)
class Several:
    """Base of ON ALL and ON FUTURE: an object type and a container."""

    object_type: ObjectType | UnbuiltType
    scope: Scope | InAccount

    @property
    def kind(self) -> str:
        """The kind as SHOW GRANTS prints it."""
        return self.object_type.securable

    @property
    def privileges(self) -> frozenset[str]:
        """The privileges of the type, excluding OWNERSHIP."""
        if isinstance(self.object_type, UnbuiltType):
            return self.object_type.grantable
        return self.object_type.rights.grantable


@dataclass(frozen=True)
class AllObjects(Several):
    """ON ALL <plural> IN { DATABASE | SCHEMA } <name>. Covers existing objects only."""

    def __str__(self) -> str:
        return f"ALL {self.object_type.plural} {self.scope}"

    def resolve(self, context: Context, verb: str) -> list[CatalogObject]:
        """Return the visible objects, ordered by container and name. Temporary and system objects are excluded."""
        root = self.scope.resolve(context, verb)
        if isinstance(self.object_type, UnbuiltType):
            return []
        return [
            obj
            for obj in objects_in(context, self.object_type, root)
            if obj.owner is not None and not context.is_temporary(obj) and context.sees(obj)
        ]


@dataclass(frozen=True)
class FutureObjects(Several):
    """ON FUTURE <plural> IN { DATABASE | SCHEMA } <name>."""

    def __str__(self) -> str:
        return f"FUTURE {self.object_type.plural} {self.scope}"


Existing = Account | OneObject | AllObjects
Securable = Existing | FutureObjects


def parse_securable(parser: Parser, types: Types, *, in_account: bool = False) -> Securable:
    """Parse the ON clause, up to TO or FROM. `in_account` allows ALL ... IN ACCOUNT.

    Raises:
        SqlError: 001003, 000002 for an unimplemented kind, 999999 for an unknown kind.
    """
    parser.expect("ON")
    if parser.accept("ACCOUNT"):
        return Account()
    if parser.accept("ALL"):
        return AllObjects(*_parse_several(parser, types, in_account=in_account))
    if parser.accept("FUTURE"):
        return FutureObjects(*_parse_several(parser, types))
    if parser.token.kind is TokenKind.WORD and not at_kind(parser, types):
        raise errors.unnumbered(f"Object type or Class '{parser.token.value}' does not exist or not authorized.")
    return OneObject(parse_target(parser, parse_type(parser, types), types))


def at_kind(parser: Parser, types: Types) -> bool:
    """Return True if the next tokens name an object type, implemented or not."""
    return types.is_next(parser) or parser.at_any(_KNOWN)


def _parse_several(
    parser: Parser, types: Types, *, in_account: bool = False
) -> tuple[ObjectType | UnbuiltType, Scope | InAccount]:
    plural = parser.token
    built = types.parse(parser, plural=True, creating=False)
    object_type = built or parser.accept_any(_UNBUILT) or parse_type(parser, types, plural=True)
    # Schemas cannot be nested.
    kinds: tuple[str, ...] = ("DATABASE", "SCHEMA")
    if isinstance(object_type, ObjectType):
        if object_type.container not in kinds or object_type.kind == "DATABASE ROLE":
            raise parser.unexpected(plural)
        kinds = ("DATABASE",) if object_type.container == "DATABASE" else kinds
    parser.expect("IN")
    if in_account and parser.accept("ACCOUNT"):
        return object_type, InAccount()
    container = types[parser.choose(*kinds)]
    return object_type, Scope(container, parse_name(parser, container, types))
