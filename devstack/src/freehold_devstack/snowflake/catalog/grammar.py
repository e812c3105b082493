"""Building blocks for an object type's CREATE and ALTER grammar: properties and clauses."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Literal, NoReturn

from freehold_devstack.snowflake.catalog.parameters import ParameterDefinition
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Parser
from freehold_devstack.snowflake.sql.values import Scalar, Value, ValueType


@dataclass(frozen=True)
class UnsetForbidden:
    """Value of `Property.unset` for a property that cannot be unset.

    Attributes:
        text: Error message template with the placeholders {property} and {name} (of the object). If empty, the error is
            000002.
    """

    text: str = ""


UNSET_FORBIDDEN = UnsetForbidden()


@dataclass(frozen=True)
class ObjectProperty:
    """A property that CREATE and ALTER ... SET can assign.

    Attributes:
        default: The value that CREATE stores if the property is omitted.
        unset: The value that UNSET stores. It can differ from the default.
        only: The only statement that accepts the property. None for both CREATE and ALTER.
        privilege: Privilege on the object required for SET and UNSET. None for the type's ALTER privilege.
        only_role: System role required to set the property.
        feature: Edition feature required to set the property.
    """

    name: str
    type: ValueType
    default: Value = None
    unset: Value | UnsetForbidden = None
    only: Literal["CREATE", "ALTER"] | None = None
    privilege: str | None = None
    only_role: str | None = None
    feature: str | None = None


Setting = ObjectProperty | ParameterDefinition


@dataclass(frozen=True)
class Clause:
    """CREATE keywords that set a property to a fixed value, before the object type or after the name.

    Attributes:
        alterable: For a modifier before the object type, whether CREATE OR ALTER can change it.
    """

    words: str
    property: str
    value: Scalar = True
    alterable: bool = False


PropertyValues = Mapping[str, Value]
"""Property values that a statement specifies, by name."""


@dataclass(frozen=True)
class CustomClause:
    """A CREATE or ALTER clause with its own grammar.

    Attributes:
        parse: Parses the input after the keywords.
        defaults: The property values if the clause is omitted.
    """

    words: str
    parse: Callable[[Parser], PropertyValues]
    defaults: PropertyValues = field(default_factory=dict)


def unsupported_syntax(feature: str) -> Callable[[Parser], NoReturn]:
    """Return a parser that rejects documented but unimplemented syntax as unsupported, not as a syntax error."""

    def parse(_parser: Parser) -> NoReturn:
        raise errors.unsupported(feature)

    return parse
