from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from freehold import bodies, datatypes, overloads, sql
from freehold.identifiers import quote
from freehold.kinds.common import Name
from freehold.kinds.described import owner_only_property
from freehold.kinds.fields import checked
from freehold.kinds.model import Model
from freehold.kinds.values import Codec
from freehold.observation import UNKNOWN, Observation
from freehold.sql import Sql


class RoutineArgument(Model):
    """An argument."""

    name: Name
    """Its name as it is stored. SQL sources fold bare words to upper case, so that X is easiest to refer to."""
    type: str = checked(datatypes.parse_without_collation, min_length=1, max_length=1024)
    """Its data type. Length, precision and scale don't count: Snowflake leaves them out."""
    default_value: str | None = checked(bodies.check_expression, default=None, min_length=1, max_length=4096)
    """Makes it optional: the expression that stands in for it. Texts have their own single quotes."""


@dataclass(frozen=True, slots=True)
class ObservedArguments:
    """Arguments as Snowflake prints them.

    Attributes:
        signature: Names and types, such as `(X VARCHAR, I NUMBER)`.
        optional: For each argument, whether it has a default.
    """

    signature: str
    optional: tuple[bool, ...]

    def __str__(self) -> str:
        return self.signature


class ArgumentsCodec(Codec):
    """Codec for an argument list. Snowflake reports whether an argument has a default, but not its value."""

    def canonical(self, value: Sequence[RoutineArgument]) -> tuple[tuple[str, str, str | None], ...]:
        return tuple((each.name, datatypes.parse_observed(each.type).signature, each.default_value) for each in value)

    def read(self, raw: object) -> object:
        return raw

    def matches(self, desired: Any, observed: Any) -> bool:
        if not isinstance(observed, ObservedArguments) or observed.optional != tuple(
            each is not None for *_, each in desired
        ):
            return False
        # Names can contain any punctuation, so match the whole signature instead of splitting it.
        pattern = ", ".join(f"(?:{re.escape(name)}|{re.escape(quote(name))}) +(.+?)" for name, *_ in desired)
        match = re.fullmatch(rf"\(\s*{pattern}\s*\)", observed.signature)
        return match is not None and [type_ for _, type_, _ in desired] == [
            datatypes.parse_observed(each).signature for each in match.groups()
        ]


def observe_arguments(observation: Observation) -> object:
    """Observe the signature from DESCRIBE and the optional flags from SHOW. Return None if there are no arguments."""
    signature, optional = owner_only_property("signature")(observation), overloads.parse_optional_flags(observation.row)
    if signature is UNKNOWN or optional is None:
        return UNKNOWN
    return ObservedArguments(str(signature), optional) if optional else None


def argument_definitions(arguments: Sequence[RoutineArgument]) -> Sql:
    """Build the argument list for CREATE, without parentheses."""
    return sql.join(map(_argument_definition, arguments), ", ")


def _argument_definition(argument: RoutineArgument) -> Sql:
    typed = sql.join((sql.identifier(argument.name), sql.keywords(datatypes.parse(argument.type).ddl)))
    if argument.default_value is None:
        return typed
    return sql.sql("{typed} DEFAULT {value}", typed=typed, value=bodies.to_sql(argument.default_value))


def argument_errors(arguments: Sequence[RoutineArgument]) -> Iterator[str]:
    """Yield validation errors for duplicate names and for required arguments after optional arguments."""
    folded = [argument.name.upper() for argument in arguments]
    optional = False
    for index, argument in enumerate(arguments):
        if folded[index] in folded[:index]:
            yield f"spec.arguments[{index}].name: {argument.name} is another argument's name, too; case doesn't count"
        if optional and argument.default_value is None:
            yield f"spec.arguments[{index}]: it needs a defaultValue, for it follows an argument that has one"
        optional = optional or argument.default_value is not None
