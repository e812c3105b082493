"""The GrantOwnership kind, which transfers ownership of existing or future objects."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial
from typing import Annotated, Literal

from pydantic import ConfigDict

from freehold import slots, sql
from freehold.identifiers import InvalidName, split, split_in_database, unquoted
from freehold.identity import Name as Named
from freehold.identity import Slot
from freehold.kinds import grants, object_references
from freehold.kinds.assignments import shown_type
from freehold.kinds.common import Name, OneOf, Reference, ReferenceWithKind, SnowflakeSpec
from freehold.kinds.fields import immutable, prop, ref
from freehold.kinds.filling import Filling, Listing
from freehold.kinds.grant_fields import Future, Objects
from freehold.kinds.grants import Securable
from freehold.kinds.kind import Domain, Kind
from freehold.kinds.names import Level, Slots
from freehold.kinds.property import KEEP
from freehold.kinds.resource import Rule, exactly_one, only_when, ruled
from freehold.kinds.values import Codec, Identifier
from freehold.observation import Observation, Row
from freehold.securables import SECURABLES, Inside, of_plural, plurals, words
from freehold.slots import Phrase
from freehold.sql import Sql

_OWNED = tuple(each for each in SECURABLES.values() if each.owned)

OwnedObject = Annotated[str, OneOf(words(_OWNED))]
"""Object types whose ownership can be transferred. Connections, models, services and shares are excluded."""

OwnedPlural = Annotated[str, OneOf(plurals(each for each in SECURABLES.values() if each.owned_in_future))]
"""Plural object types that support future ownership grants."""

_IN_BULK = (each for each in _OWNED if each.inside is not Inside.ACCOUNT and each.in_bulk)

MovedPlural = Annotated[str, OneOf(plurals(each for each in _IN_BULK if each.words not in ("DATABASE ROLE", "PIPE")))]
"""Plural object types that support bulk transfers. Pipes are excluded because each must be paused first."""

_IN_ACCOUNT = frozenset(words(each for each in _OWNED if each.inside is Inside.ACCOUNT))
_IN_DATABASE = frozenset(words(each for each in _OWNED if each.inside is Inside.DATABASE))

_MOVED: Mapping[str, str] = {
    "TASK": "a task that runs by itself is suspended for the transfer and resumed, which takes EXECUTE TASK of the new "
    "owner, and that Freehold's role has the new owner's. One of a graph isn't transferred, which would cut that "
    "apart",
    "PIPE": "the transfer is refused while the pipe runs: pause it first, and have the new owner resume it by "
    "SYSTEM$PIPE_FORCE_RESUME",
    "ALERT": "the transfer suspends the alert: for it to run again the new owner needs EXECUTE ALERT on the account",
    "DYNAMIC TABLE": "without USAGE on its warehouse the new owner's dynamic table isn't refreshed any more",
    "EXTERNAL TABLE": "the transfer turns automatic refreshes off: the new owner turns them on again",
}
"""Warnings about the side effects of a transfer, by object type (see "Usage notes" of GRANT OWNERSHIP)."""


_IN_CONTAINER = ConfigDict(
    json_schema_extra=ruled(
        exactly_one("inDatabase", "inDatabaseRef", "inSchema", "inSchemaRef"),
        Rule(
            "self.objectTypePlural != 'SCHEMAS' || (!has(self.inSchema) && !has(self.inSchemaRef))",
            "schemas lie in a database: set inDatabase or inDatabaseRef",
            "objectTypePlural",
        ),
    )
)


class OwnedReference(ReferenceWithKind):
    """Reference to a resource that manages an object with transferable ownership."""

    kind: Annotated[str, object_references.kinds_of(words(_OWNED))]
    """Its kind."""


class OwnedObjects(Objects):
    """Selects all existing objects of a type in a database or schema."""

    model_config = _IN_CONTAINER

    object_type_plural: MovedPlural
    """What they are."""


class FutureOwnership(Future):
    """Selects future objects of a type in a database or schema. Only one role can own them."""

    model_config = _IN_CONTAINER

    object_type_plural: OwnedPlural
    """What they are."""


class _BareRole(Codec):
    """Codec for a database role by unqualified name, as SHOW GRANTS prints it. The database is that of the object."""

    def canonical(self, value: str) -> str:
        return split_in_database(value)[-1]

    def read(self, raw: object) -> object:
        if not isinstance(raw, str):
            return None
        # Some accounts qualify the name with the database.
        return split(raw)[-1] if "." in raw else unquoted(raw)


_NAMES: Mapping[str, Codec] = {"ROLE": Identifier(), "DATABASE ROLE": _BareRole()}
"""Codec for the owner's name, by role type."""


def _role_type(row: Row) -> str:
    return shown_type(row.get("granted_to") or row.get("grant_to"))


def _owner(role_type: str, observation: Observation) -> object:
    """Return the owner as SHOW GRANTS prints it, or None if the owner has a different role type."""
    row = observation.row
    return row["grantee_name"] if _role_type(row) == role_type else None


class GrantOwnershipSpec(SnowflakeSpec):
    """Who owns an object, or the objects to come in a database or schema. What Freehold's own role owns is given away;
    what another role owns is taken from it only where managementPolicies.adoptionPolicy is adopt."""

    object_type: OwnedObject | None = immutable()
    """What it is."""
    object_name: str | None = immutable(min_length=1, max_length=4096)
    """The object, as NAME, DATABASE.NAME or DATABASE.SCHEMA.NAME, by its type; with argument types for a function or
    procedure: DB.S.F(NUMBER). Names in double quotes keep their case."""
    object_ref: OwnedReference | None = immutable()
    """The resource that declares it, in place of its name. Nothing is transferred while that isn't ready, not back
    either: use objectName where Freehold's role doesn't have the new owner's."""
    future: FutureOwnership | None = immutable()
    """All objects of a type that are yet to come. What is there keeps its owner. One role at a time can have them:
    delete this resource before another role gets them."""
    all: OwnedObjects | None = immutable()
    """All objects of a type that are there: each is given away by itself, a new one at the next resync."""
    account_role: Name | None = prop(
        "TO ROLE", observe=partial(_owner, "ROLE"), codec=_NAMES["ROLE"], reset=KEEP, max_length=255
    )
    """Stored name of the role that owns it."""
    account_role_ref: Reference | None = ref("AccountRole", instead_of="account_role")
    """The AccountRole that owns it, in place of its name."""
    database_role: str | None = prop(
        "TO DATABASE ROLE",
        observe=partial(_owner, "DATABASE ROLE"),
        codec=_NAMES["DATABASE ROLE"],
        reset=KEEP,
        check=split_in_database,
        max_length=1024,
    )
    """The database role that owns it, as DATABASE.ROLE: of the database that the object lies in."""
    database_role_ref: Reference | None = ref("DatabaseRole", instead_of="database_role", qualified=True)
    """The DatabaseRole that owns it, in place of its name."""
    current_grants_behavior: Literal["COPY", "REVOKE"] | None = None
    """What becomes of privileges on the object: COPY has the new owner be their grantor, REVOKE takes them from all who
    have them. Without it Snowflake transfers nothing that has been granted on."""
    on_delete: Literal["Keep", "ReturnToOperatorRole"] | None = None
    """What becomes of the ownership when this resource goes. Keep, the default, leaves it. ReturnToOperatorRole gives
    it to the role that this resource works as, with all privileges on the object kept, unless somebody has passed it
    on meanwhile. Of objects to come it is revoked either way."""


def _ownership(spec: GrantOwnershipSpec, namespace: str, kinds: Mapping[str, Kind]) -> Slots:
    securable = yield from _securable(spec, namespace, kinds)
    if spec.database_role is not None:
        database, *_ = split_in_database(spec.database_role)
        inside = next(each.parts for each in securable if isinstance(each, Named))
        if inside[0] != database or (spec.object_type or "") in _IN_ACCOUNT:
            raise InvalidName(f"a role of database {database!r} can own nothing outside of it")
    return (slots.ownership(securable),)


def _securable(spec: GrantOwnershipSpec, namespace: str, kinds: Mapping[str, Kind]) -> Securable:
    if spec.future is not None:
        return (yield from grants.several(slots.future_in, spec.future, namespace, kinds, "future."))
    if spec.all is not None:
        return (yield from grants.several(slots.all_in, spec.all, namespace, kinds, "all."))
    if spec.object_ref is not None:
        return (yield from object_references.referred(spec.object_ref, namespace, kinds))
    return _object(spec.object_type or "", spec.object_name or "")


def _object(object_type: str, text: str) -> Phrase:
    if object_type in _IN_ACCOUNT:
        parts = split(text)
        if len(parts) != 1:
            raise InvalidName(f"a {object_type.lower()} has a name of one part: {text!r}")
        return slots.of(object_type, *parts)
    if object_type in _IN_DATABASE:
        return slots.of(object_type, *split_in_database(text))
    return grants.named_object(object_type, text)


def _show(slot: Slot) -> Listing:
    return Listing(grants.listing(slots.owned(slot)), "privilege", ("OWNERSHIP",))


def _fills(slot: Slot, row: Row) -> bool:
    return row["privilege"] == "OWNERSHIP" and grants.is_on(slots.owned(slot), row)


def _fill(slot: Slot, spec: GrantOwnershipSpec) -> Sql:
    role = (
        sql.sql("ROLE {role}", role=sql.identifier(spec.account_role))
        if spec.account_role is not None
        else sql.sql("DATABASE ROLE {role}", role=sql.identifier(*split_in_database(spec.database_role or "")))
    )
    current = sql.words(f" {spec.current_grants_behavior} CURRENT GRANTS" if spec.current_grants_behavior else "")
    return sql.sql("GRANT {it} TO {role}{current}", it=sql.named(slot), role=role, current=current)


def _named(slot: Slot, row: Row) -> Slot:
    """Return the binding extended with its current owner, which REVOKE must name."""
    role_type = _role_type(row)
    (container, *_) = (each for each in slot.phrase if isinstance(each, Named))
    database = container.parts[:1] if role_type == "DATABASE ROLE" else ()
    owner = Named((*database, str(_NAMES[role_type].read(row["grantee_name"]))))
    return Slot((*slot.phrase, f"FROM {role_type}", owner))


def _revoke(slot: Slot, force: bool) -> Sql | None:  # noqa: ARG001  # ownership has no dependent grants
    """Build the REVOKE for future ownership. Return None for an existing object, which always has an owner."""
    future = str(slots.owned(slot)[0]).startswith("FUTURE ")
    return sql.sql("REVOKE {it}", it=sql.named(slot)) if future else None


def _is_own(row: Row, role: str) -> bool:
    """Return whether Freehold's role is the owner, so that a transfer takes nothing from another role."""
    return _role_type(row) == "ROLE" and _NAMES["ROLE"].read(row["grantee_name"]) == role


class _Ending(SnowflakeSpec):
    on_delete: str | None = None
    future: object = None


def _taken_back(role: str) -> GrantOwnershipSpec:
    """Return the spec that transfers ownership back. It uses COPY so that grants made by others are kept."""
    return GrantOwnershipSpec.model_validate({"accountRole": role, "currentGrantsBehavior": "COPY"})


def _moves(slot: Slot) -> tuple[str, Named] | None:
    """Return the type and name of the transferred object, or None for future objects."""
    match slots.owned(slot):
        case (str(object_type), Named() as name) if not object_type.startswith("FUTURE "):
            return object_type, name
    return None


def _recipients(spec: GrantOwnershipSpec) -> tuple[str, ...]:
    return (spec.account_role,) if spec.account_role else ()


def _advice(spec: GrantOwnershipSpec) -> tuple[str, ...]:
    if spec.future is not None:
        return (
            "what Freehold makes there will be the new owner's from the beginning: its resources stop, as OwnedByOther",
            *grants.eclipsed(spec.future),
        )
    what = of_plural(spec.all.object_type_plural).words if spec.all else spec.object_type or ""
    told = (
        f"once the {what.lower()} is another role's, Freehold changes and drops it only where its own role has that "
        "one: the resource that declares it may become NotVisible"
    )
    return (told, *filter(None, [_MOVED.get(what)]))


def _fixed_in_future(owner: str) -> Rule:
    """Return a rule that makes an owner field immutable for future objects.

    GRANT cannot replace a future owner (error 003504). That requires the REVOKE that deleting the resource sends.
    """
    return Rule(
        f"!has(self.future) || !has(self.{owner}) || (has(oldSelf.{owner}) && self.{owner} == oldSelf.{owner})",
        "the owner of objects to come can't be changed: delete the resource, and apply it with the other role",
        owner,
    )


GRANT_OWNERSHIP = Kind(
    spec=GrantOwnershipSpec,
    domain=Domain.ACCOUNT,
    object_type="GRANT",
    level=Level.ACCOUNT,
    holds_data=False,
    short_names=("gown",),
    slots=_ownership,
    ending=_Ending,
    filling=Filling(
        show=_show,
        fills=_fills,
        fill=_fill,
        empty=_revoke,
        value=("account_role", "database_role"),
        named=_named,
        refill=_fill,
        free=_is_own,
        granted=True,
        takes_back=lambda spec: spec.on_delete == "ReturnToOperatorRole" and spec.future is None,
        taken_back=_taken_back,
    ),
    moves=_moves,
    recipients=_recipients,
    rules=(
        exactly_one("objectType", "all", "future"),
        *object_references.RULES,
        exactly_one("accountRole", "accountRoleRef", "databaseRole", "databaseRoleRef"),
        *map(_fixed_in_future, ("accountRole", "accountRoleRef", "databaseRole", "databaseRoleRef")),
        only_when(
            ("currentGrantsBehavior",), "!has(self.future)", "nothing is granted on objects to come: leave it out"
        ),
        Rule(
            f"!has(self.objectType) || !(self.objectType in {sorted(_IN_ACCOUNT)}) || "
            "(has(self.accountRole) || has(self.accountRoleRef))",
            "database roles own only what is in their database: name an account role",
            "objectType",
        ),
    ),
    faults=lambda spec: tuple(object_references.faults(spec.object_ref, spec.object_type)),
    advice=_advice,
)
