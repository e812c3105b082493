"""Value types of user properties."""

import re
from collections.abc import Mapping
from dataclasses import dataclass

from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Literal, name_from_string
from freehold_devstack.snowflake.sql.tokens import TokenKind
from freehold_devstack.snowflake.sql.values import (
    AssignmentGroup,
    InvalidValueError,
    ListOf,
    LiteralTypeError,
    Scalar,
    Text,
    Value,
    choice,
    read_integer,
)

_INT32_MAX = 2**31 - 1


def _is_word(literal: Literal, *words: str) -> bool:
    return literal.kind is TokenKind.WORD and literal.value in words


@dataclass(frozen=True)
class TextOrWord:
    """A string, a double-quoted identifier or a bare word. The keyword NULL means no value."""

    max_length: int | None = None
    sql_name: str = "STRING"

    def read(self, literal: Literal) -> Scalar:
        if _is_word(literal, "NULL"):
            return None
        if literal.kind not in {TokenKind.STRING, TokenKind.QUOTED, TokenKind.WORD} or len(literal.name) > 1:
            raise LiteralTypeError
        if _is_word(literal, "TRUE", "FALSE"):
            raise LiteralTypeError
        value = literal.text if literal.kind is TokenKind.WORD else literal.value
        if self.max_length is not None and len(value) > self.max_length:
            raise InvalidValueError
        return value


@dataclass(frozen=True)
class Countdown:
    """A whole number of days or minutes that counts down from now. NULL cancels the countdown."""

    high: int
    sql_name: str = "NUMBER"

    def read(self, literal: Literal) -> Scalar:
        if _is_word(literal, "NULL"):
            return None
        number = read_integer(literal)
        if not -_INT32_MAX - 1 <= number <= _INT32_MAX:
            raise LiteralTypeError
        if number > self.high:
            raise InvalidValueError
        return number


@dataclass(frozen=True)
class NamespaceValue:
    """A database or schema name, which need not exist. A database name on its own is uppercased."""

    sql_name: str = "STRING"

    def read(self, literal: Literal) -> Scalar:
        if _is_word(literal, "NULL"):
            return None
        name = name_from_string(literal.value, parts=2) if literal.kind is TokenKind.STRING else literal.name
        if not 1 <= len(name) <= 2:
            raise LiteralTypeError
        return name[0].upper() if len(name) == 1 else ".".join(name)


_AWS_ARN_PATTERN = re.compile(r"arn:aws[a-z-]*:(iam::\d{12}:(user|role)/\S+|sts::\d{12}:assumed-role/[^/\s]+/\S+)")

_FIELDS_BY_PROVIDER: Mapping[str, tuple[frozenset[str], frozenset[str]]] = {
    "AWS": (frozenset({"ARN"}), frozenset({"ISSUER"})),
    "AZURE": (frozenset({"ISSUER", "SUBJECT"}), frozenset()),
    "GCP": (frozenset({"SUBJECT"}), frozenset()),
    "OIDC": (frozenset({"ISSUER", "SUBJECT"}), frozenset({"OIDC_AUDIENCE_LIST"})),
}
"""Required and optional fields for each workload identity provider."""

_IDENTITY = AssignmentGroup(
    {
        "TYPE": choice(*_FIELDS_BY_PROVIDER),
        "ARN": Text(check=lambda arn: bool(_AWS_ARN_PATTERN.fullmatch(arn))),
        "ISSUER": Text(check=lambda issuer: issuer.startswith("https://")),
        "SUBJECT": Text(check=bool),
        "OIDC_AUDIENCE_LIST": ListOf(Text()),
    },
    required=frozenset({"TYPE"}),
)


@dataclass(frozen=True)
class WorkloadIdentityValue:
    """The WORKLOAD_IDENTITY value: `(TYPE = … …)`."""

    sql_name: str = "STRING"

    def read(self, literal: Literal) -> Value:
        """Read the identity and validate it for its type.

        Raises:
            SqlError: 001420 for a field that the type does not have, 002029 for a missing field.
        """
        identity = _IDENTITY.read(literal)
        if not isinstance(identity, Mapping):
            raise LiteralTypeError
        required, allowed = _FIELDS_BY_PROVIDER[str(identity["TYPE"])]
        for name in identity.keys() - {"TYPE", *required, *allowed}:
            raise errors.invalid_property(name, f"WORKLOAD_IDENTITY TYPE = {identity['TYPE']}")
        if missing := sorted(required - identity.keys()):
            raise errors.missing_options(missing)
        return identity
