"""Builders and parsers for bindings: grants and other settings that are applied to objects instead of created.

A binding is written in SQL syntax and has exactly one spelling. A grant is identified by its privilege, securable and
grantee. Ownership, a policy attachment and a tag value hold one value at a time, so their identity excludes the value.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass

from freehold.identifiers import InvalidName
from freehold.identity import Name, Slot

Phrase = tuple[str | Name, ...]
"""A part of a binding, such as a securable (`ON TABLE "T"`) or a grantee (`TO ROLE "R"`)."""

ACCOUNT: Phrase = ("ACCOUNT",)
"""The account itself."""
INHERITED = "INHERITED"
"""Leading keyword of a grant that objects inherit from their container."""

_SAME_TYPE: Mapping[str, str] = {
    "ICEBERG TABLE": "TABLE",
    "HYBRID TABLE": "TABLE",
    "MATERIALIZED VIEW": "VIEW",
    "VOLUME": "EXTERNAL VOLUME",
}
"""Object types that GRANT treats as another type. ON ALL and ON FUTURE keep them distinct."""
_SAME_PRIVILEGE: Mapping[str, str] = {"ALL": "ALL PRIVILEGES", "CREATE DATA EXCHANGE LISTING": "CREATE LISTING"}
"""Canonical names of privileges (for listings, see behavior change 1926 in the Snowflake documentation)."""
_JOINTS = frozenset({"ON", "TO", "IN", "OF"})
"""Keywords that join the parts of a binding and must not appear inside a part."""


def of(object_type: str, *parts: str, arguments: tuple[str, ...] | None = None) -> Phrase:
    """Build the part for one object: `TABLE "DB"."S"."T"`.

    Args:
        object_type: SQL keywords of the type. Synonyms are normalized.
        parts: Exact name parts, outermost first.
        arguments: Signature of a function or procedure.

    Raises:
        InvalidName: The type or name is invalid.
    """
    words = _type(object_type)
    return (_SAME_TYPE.get(words, words), Name(parts, arguments))


def all_in(plural: str, container: Phrase) -> Phrase:
    """Build the part for all existing objects of a type: `ALL TABLES IN SCHEMA "DB"."S"`."""
    return _joined(f"ALL {_type(plural)} IN", container)


def future_in(plural: str, container: Phrase) -> Phrase:
    """Build the part for future objects of a type: `FUTURE TABLES IN SCHEMA "DB"."S"`."""
    return _joined(f"FUTURE {_type(plural)} IN", container)


def future_in_database(slot: Slot) -> tuple[str, str] | None:
    """Return (plural type, database name) for a database-level future grant, or None for other bindings."""
    match slot.phrase:
        case (str(words), Name((database,)), *_) if found := re.search(r" ON FUTURE (.+) IN DATABASE$", words):
            return found[1], database
    return None


def inherited_in(plural: str, container: Phrase) -> Phrase:
    """Build the part for all existing and future objects of a type, for use with `grant`."""
    return _joined(INHERITED, all_in(plural, container))


def is_inherited(name: Name | Slot) -> bool:
    """Return True if the name is a grant on a part built by `inherited_in`."""
    return isinstance(name, Slot) and str(name.phrase[0]).startswith(f"{INHERITED} ")


def grant(privilege: str, securable: Phrase, grantee: Phrase) -> Slot:
    """Build `SELECT ON TABLE "DB"."S"."T" TO ROLE "R"`. INHERITED moves in front of the privilege."""
    first, _, rest = str(securable[0]).partition(" ")
    if first == INHERITED:
        privilege, securable = f"{INHERITED} {privilege}", (rest, *securable[1:])
    return Slot(_joined(f"{privilege_words(privilege)} ON", securable, "TO", grantee))


def privilege_words(text: str) -> str:
    """Return the canonical spelling of a privilege."""
    words = _words(text)
    return _SAME_PRIVILEGE.get(words, words)


def ownership(securable: Phrase) -> Slot:
    """Build `OWNERSHIP ON TABLE "DB"."S"."T"`. The owner is omitted because there is only one at a time."""
    return Slot(_joined("OWNERSHIP ON", securable))


def owned(slot: Slot) -> Phrase:
    """Return the securable of a binding built by `ownership`."""
    first, *rest = slot.phrase
    return (str(first).removeprefix("OWNERSHIP ON "), *rest)


def assignment(role: Phrase, grantee: Phrase) -> Slot:
    """Build `ROLE "A" TO USER "U"`."""
    return Slot(_joined(*role, "TO", grantee))


@dataclass(frozen=True, slots=True)
class Granted:
    """A parsed privilege grant.

    Attributes:
        grantee_type: SQL keywords of the grantee's type, such as `DATABASE ROLE`.
    """

    privilege: str
    securable: Phrase
    grantee_type: str
    grantee: Name

    @property
    def parts(self) -> tuple[str, ...]:
        """Name parts of the securable object or container. Empty for the account."""
        return next((each.parts for each in self.securable if isinstance(each, Name)), ())

    @property
    def on(self) -> tuple[str, Name]:
        """Type and name of the securable. Raises ValueError if it has no name."""
        match self.securable:
            case (str(words), Name() as name):
                return words, name
        raise ValueError(f"not on an object: {self}")


def granted(slot: Slot) -> Granted:
    """Parse a binding built by `grant`."""
    match slot.phrase:
        case (str(first), Name() as securable, str(to), Name() as grantee):
            privilege, _, words = first.partition(" ON ")
            return Granted(privilege, (words, securable), to.removeprefix("TO "), grantee)
        case (str(first), Name() as grantee):
            privilege, _, rest = first.partition(" ON ")
            words, _, to = rest.rpartition(" TO ")
            return Granted(privilege, (words,), to, grantee)
    raise ValueError(f"not the grant of a privilege: {slot}")


@dataclass(frozen=True, slots=True)
class Assigned:
    """A parsed role assignment.

    Attributes:
        role_type: SQL keywords of the role's type, such as `DATABASE ROLE`.
        grantee_type: SQL keywords of the grantee's type.
    """

    role_type: str
    role: Name
    holder_type: str
    holder: Name


def assigned(slot: Slot) -> Assigned:
    """Parse a binding built by `assignment`."""
    match slot.phrase:
        case (str(role_type), Name() as role, str(words), Name() as holder):
            return Assigned(role_type, role, words.removeprefix("TO "), holder)
    raise ValueError(f"not the assignment of a role: {slot}")


def taken_from(slot: Slot) -> Slot:
    """Convert a grant or assignment to REVOKE syntax: `SELECT ON TABLE "T" FROM ROLE "R"`."""
    *before, words, grantee = slot.phrase
    if not isinstance(words, str):
        raise TypeError(f"not a slot that ends with a grantee: {slot}")
    left, to, right = words.rpartition("TO ")
    if not to:
        raise ValueError(f"not a slot that gives somebody something: {slot}")
    return Slot((*before, f"{left}FROM {right}", grantee))


def attachment(policy_type: str, holder: Phrase) -> Slot:
    """Build a policy attachment: `NETWORK POLICY OF ACCOUNT`, `MASKING POLICY OF TABLE "T" COLUMN "C"`."""
    return Slot(_joined(f"{_type(policy_type)} OF", holder))


@dataclass(frozen=True, slots=True)
class Place:
    """The object or column that a policy or tag is set on.

    Attributes:
        type: SQL keywords of the type, such as `TABLE`.
        name: None for the account.
        column: Column of a table or view, or None for the whole object.
    """

    type: str
    name: Name | None = None
    column: str | None = None


def holder(slot: Slot) -> Place:
    """Return the object or column that a policy attachment or tag value is set on."""
    if isinstance(slot.phrase[-1], str):
        return Place(_after_joint(slot.phrase[-1]))
    *before, words, name = slot.phrase
    if words == "COLUMN" and isinstance(name, Name) and isinstance(before[-2], str) and isinstance(before[-1], Name):
        return Place(_after_joint(before[-2]), before[-1], name.parts[0])
    if isinstance(words, str) and isinstance(name, Name):
        return Place(_after_joint(words), name)
    raise ValueError(f"not something that is set on something else: {slot}")


def _after_joint(words: str) -> str:
    """Return the object type at the end of `MASKING POLICY OF TABLE` or `ON WAREHOUSE`."""
    kept = words.split()
    return " ".join(kept[max(at for at, word in enumerate(kept) if word in _JOINTS) + 1 :])


def tag(slot: Slot) -> Name:
    """Return the tag of a binding built by `tag_value`."""
    match slot.phrase:
        case ("TAG", Name() as name, *_):
            return name
    raise ValueError(f"not the value of a tag: {slot}")


def column(relation: Phrase, name: str) -> Phrase:
    """Build the part for a column: `TABLE "DB"."S"."T" COLUMN "C"`."""
    return (*relation, "COLUMN", Name((name,)))


def tag_value(tag: tuple[str, str, str], holder: Phrase) -> Slot:
    """Build `TAG "DB"."S"."T" ON TABLE "DB"."S"."X" COLUMN "C"`."""
    return Slot(_joined("TAG", Name(tag), "ON", holder))


def constraint(type_: str, name: str, table: Phrase) -> Slot:
    """Build `PRIMARY KEY "PK" ON TABLE "DB"."S"."T"`. Constraints of all types share one namespace per table."""
    return Slot(_joined(_words(type_), Name((name,)), "ON", table))


@dataclass(frozen=True, slots=True)
class Constrained:
    """A parsed table constraint.

    Attributes:
        type: SQL keywords of the type, such as `FOREIGN KEY`.
    """

    type: str
    name: str
    table: Name


def constrained(slot: Slot) -> Constrained:
    """Parse a binding built by `constraint`."""
    match slot.phrase:
        case (str(words), Name((name,)), "ON TABLE", Name() as table):
            return Constrained(words, name, table)
    raise ValueError(f"not a constraint: {slot}")


def _joined(*pieces: str | Name | Phrase) -> Phrase:
    """Concatenate parts, merging adjacent keywords into one string."""
    joined: list[str | Name] = []
    for piece in pieces:
        for each in piece if isinstance(piece, tuple) else (piece,):
            if joined and isinstance(each, str) and isinstance(joined[-1], str):
                joined[-1] += f" {each}"
            else:
                joined.append(each)
    return tuple(joined)


def _type(text: str) -> str:
    """Normalize an object type, which SHOW returns with underscores."""
    return _words(text.replace("_", " "))


def _words(text: str) -> str:
    """Convert keywords to uppercase with single spaces. Raises InvalidName if they are empty or contain a connector."""
    words = text.upper().split()
    if not words or not _JOINTS.isdisjoint(words):
        raise InvalidName(f"not a privilege or type of object: {text!r}")
    return " ".join(words)
