"""The Claim resource, which records the owner of an object in Snowflake or PostgreSQL.

A Claim is cluster-scoped and named by the hash of the object's identity (account, class and name). Creating it is
atomic in etcd, so of two resources that declare one object, only one gets the claim. It has no status subresource, so
every transition is a single compare-and-set.

- Without a proof, the claim only reserves the name, and nothing is altered or dropped.
- The type of the record depends on the claimed thing: an object, an attachment (such as a policy on a table), a grant
  rule, a script, and so on.
- The identity of a binding is a phrase such as `SELECT ON TABLE "DB"."S"."T" TO ROLE "R"`.
- Other clusters can read the marker of a claim, and a lost claim is rebuilt from it.

The docstrings of the models and their fields are the descriptions in the CRD.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any, ClassVar, Literal, NamedTuple, Self

from pydantic import Field

from freehold.api.access import AccessRules
from freehold.api.resource import AGE, FREEHOLD_GROUP, VERSION, PrinterColumn, Resource, ResourceType, Rule, at_most_one
from freehold.api.stored import Stored
from freehold.api.text import Verb
from freehold.base.identifiers import qualified, split
from freehold.base.identity import Binding, Identity, Name, digest, parse_binding
from freehold.kube.objects import Key, Object

Phase = Literal["Pending", "Bound", "Released", "Renamed", "Reserved"]
Intent = Literal["DROP", "RECREATE", "DISABLE"]


class Account(Stored):
    """Account that contains the object."""

    key: str
    """Unique key of the account. For Snowflake, the status.account.key of the ProviderConfig."""
    name: str
    """Display name of the account. For Snowflake, ORGANIZATION.ACCOUNT. It can change."""


class ClaimedIdentity(Stored):
    """Identity of the claimed object. Its hash is the name of the Claim."""

    account: Account
    namespace_class: str
    """Class of objects among which the name is unique, such as DATABASE."""
    fqn: str
    """Fully qualified name of the object."""

    @property
    def identity(self) -> Identity:
        """The stored strings, parsed into an `Identity`."""
        return Identity.parse(self.account.key, self.namespace_class, self.fqn)


class Holder(Stored):
    """The resource that holds the claim."""

    group: str
    """API group of the holder."""
    kind: str
    """Kind of the holder."""
    namespace: str
    """Namespace of the holder."""
    name: str
    """Name of the holder."""
    uid: str
    """UID of the holder. Informational only: a resource that is deleted and applied again is the same holder."""
    since: datetime | None = None
    """Time at which the holder last changed, or the Claim followed a rename, on the API server's clock. Unset for the
    first holder, whose time is the Claim's creationTimestamp.
    """

    @classmethod
    def of(cls, path: ResourceType, resource: Object) -> Holder:
        """Return the holder that identifies a resource."""
        return cls(group=path.group, kind=path.kind, namespace=resource.namespace, name=resource.name, uid=resource.uid)

    def is_same(self, other: Holder) -> bool:
        """Return True if group, kind, namespace and name are equal.

        The UID is ignored, so that a resource that is deleted and applied again keeps its claim.
        """
        return self.key == other.key

    def has_kind_of(self, other: Holder) -> bool:
        """Return True if group and kind are equal."""
        return (self.group, self.kind) == (other.group, other.kind)

    @property
    def key(self) -> tuple[str, str, str, str]:
        """The group, kind, namespace and name, which identify a holder whatever its UID is."""
        return (self.group, self.kind, self.namespace, self.name)

    @property
    def resource_key(self) -> Key:
        """Key of the resource in caches and work queues."""
        return Key(self.kind, self.namespace, self.name)

    @property
    def namespaced_name(self) -> str:
        """The holder as namespace/name, or only its name if it is cluster-scoped."""
        return f"{self.namespace}/{self.name}" if self.namespace else self.name

    @property
    def label(self) -> str:
        """Value of the label by which the claims of this holder are listed. A hash fits the length limit of a label."""
        return digest("\n".join(self.key))

    def __str__(self) -> str:
        return f"{self.kind} {self.namespaced_name}"


class Redefinition(Stored):
    """Record of a CREATE OR ALTER, which may give the object a new created_on time."""

    since: datetime
    """Time just before the statement was sent, on Snowflake's clock."""
    deadline: datetime
    """Time by which the statement has taken effect or failed, on Snowflake's clock."""
    owner: str
    """Role that owns the object."""
    definition_hash: str
    """Hash of the query or body that was sent."""


class ClonePeriod(Stored):
    """The period of a CREATE ... CLONE. An object or grant in the clone that was created in it came with the clone."""

    since: datetime
    """Time just before the statement was sent, on Snowflake's clock."""
    until: datetime
    """Time just after its response, on Snowflake's clock. If that was lost, the created_on time of the clone."""

    def includes(self, created_on: object) -> bool:
        """Return True if the created_on time of an object or grant shows that it came with the clone.

        A value that is not a time, such as None, is never in the period.
        """
        return isinstance(created_on, datetime) and self.since <= created_on <= self.until


class Proof(Stored):
    """Proof of ownership. Without it, nothing is altered, dropped or revoked."""

    origin: Literal["created", "adopted"]
    """Origin of the ownership: Freehold either created the object or adopted an existing one."""
    role: str
    """Role that created or adopted the object. For a Kubernetes object, the field manager."""
    time: datetime
    """Time of the creation or adoption, on the clock of Snowflake or the API server."""
    provider: str | None = None
    """ProviderConfig that allowed the creation or adoption, as namespace/name. A grant that was made with it can always
    be revoked with it, even if the allow-lists have changed since.
    """


class OwnershipProof(Proof):
    """Base class of the proofs that are compared with an observation of Snowflake."""

    created_on: datetime | None = None
    cloned: ClonePeriod | None = None
    """Set if Freehold created it as a clone, or if it or the object that it is set on came with a clone."""
    unverified: bool | None = None
    """True if a namespace adopted the object with its own credentials, whose role does not own it, or if the name
    changed while the object was missing. Such a claim has no effect on other namespaces, except that it reserves the
    name. It is removed once the role owns the object.
    """


class ObjectProof(OwnershipProof):
    """Proof of ownership. Without it, the object is never altered or dropped."""

    created_on: datetime
    """The object's created_on time in Snowflake. Distinguishes it from other objects that had the same name."""
    redefinition: Redefinition | None = None
    """A CREATE OR ALTER whose result was not observed yet. An object with this owner and definition, created in this
    period, is the same object.
    """


class AttachmentProof(OwnershipProof):
    """Proof of ownership. Without it, the attachment is never changed or removed."""

    created_on: datetime | None = None
    """The attachment's created_on time in Snowflake. Unset if valueHashes identifies it."""
    value_hashes: list[str] | None = None
    """Hashes of the values that Freehold set, such as the value of a tag on an object. They distinguish Freehold's
    values from external changes if Snowflake does not report when the value was set. The name of an object in the value
    follows the hash, so that it can follow a rename.
    """


class IneffectiveGrant(Stored):
    """Record of a GRANT that had no visible effect, so that it is not sent on every reconcile."""

    cause: Literal["unsupported", "unlisted"]
    """The account does not support the privilege, or Snowflake accepted the GRANT but SHOW GRANTS does not list it."""
    count: int
    """Number of consecutive attempts with this result."""
    time: datetime
    """Time of the latest attempt, on the API server's clock."""
    request: str | None = None
    """The resource's freehold.dev/reconcile-now annotation at that time."""


class ObservedMembership(Stored):
    """Record of a granted role. Times are in milliseconds since the epoch, and 0 if Snowflake does not show them."""

    granted_on: int
    """The created_on time of the grant."""
    created_on: tuple[int, ...]
    """The created_on times of the member and of the role. That of a database role is followed by its database's."""
    until: datetime | None = None
    """Time until which the grant must last. An earlier end is a lock-out. Unset for a permanent grant."""
    locked_out: bool | None = None
    """True once the grant was found revoked or shortened. The lock-out then also applies to a new member or role with
    the same name.
    """


class CreateAttempt(Stored):
    """Record of a create attempt. Written before and after the initial CREATE, so that the outcome can be determined
    after a crash.
    """

    attempt: int
    """Number of the latest attempt, starting at 1."""
    pending_since: datetime | None = None
    """Time of the oldest attempt with an unknown outcome, on Snowflake's clock. Unset if all outcomes are known."""
    deadline: datetime | None = None
    """Time by which all attempts with an unknown outcome have taken effect or failed, on Snowflake's clock. An object
    created later was not created by them.
    """
    outcome: Literal["unknown", "rejected", "succeeded"]
    """Outcome of the latest attempt."""
    value_hashes: list[str] | None = None
    """Hashes of the values that attempts with an unknown outcome may have set for an attachment, such as a tag."""
    clone: bool | None = None
    """True if the attempt with an unknown outcome is a CREATE ... CLONE."""
    running_until: datetime | None = None
    """Time until which a GRANT OWNERSHIP with a lost response may still be running, on the API server's clock. It could
    undo the removal, so the claim is kept until then.
    """


class CreatedFields(Stored):
    """The fields that the first CREATE sent. They count only while the holder has no status.trackedParameters."""

    names: list[str]
    """Names of the fields, as in status.trackedParameters."""
    holder_uid: str = Field(alias="holderUID")
    """UID of the resource that sent them. A resource that was restored from a backup has another one."""
    applied_hash: str
    """Hash of their values, as in status.lastAppliedSpecHash."""


class KnownValues(Stored):
    """The values that Freehold has set or accepted in the fields that can have a lock-out, such as disabled. Any other
    value was set outside Freehold.
    """

    created_on: datetime | None = None
    """The created_on time of the object that had these values."""
    hashes: dict[str, str]
    """Hash of each value by field, or "changing" until the result of an update is observed."""
    ended: tuple[str, ...] | None = None
    """Hashes of the last keys and passwords that were removed or replaced outside Freehold. None is set again."""
    items: dict[str, str] | None = None
    """Hashes of the applied items of each list or group, by field and separated by spaces."""
    removed: dict[str, str] | None = None
    """Hashes of the allowed items that were removed outside Freehold while the list had no undeclared item, by field
    and separated by spaces. They stay out when the list is restored.
    """


class Rename(Stored):
    """An ALTER ... RENAME that is about to be sent. It is recorded in the claims on both names."""

    old_name: str
    """Name of the object before the statement, without its database and schema."""
    new_name: str
    """Name of the object after the statement."""
    old_container: tuple[str, ...] | None = None
    """Name parts of the database or schema that the object leaves. Unset if it stays there."""
    new_container: tuple[str, ...] | None = None
    """Name parts of the database or schema that the object is moved to."""

    @classmethod
    def between(cls, old: Identity, new: Identity) -> Rename:
        """Return the record of a rename from `old` to `new`. It has containers only if the object is moved."""
        return cls(
            old_name=old.own_name,
            new_name=new.own_name,
            old_container=new.other_container(old),
            new_container=old.other_container(new),
        )

    def identities(self, claimed: Identity) -> tuple[Identity, Identity]:
        """Return the old and the new identity. `claimed` is either one, and supplies the parts that do not change."""
        old = claimed.with_name(self.old_name, self.old_container)
        new = claimed.with_name(self.new_name, self.new_container)
        return old, new


class Record(Stored):
    """Base class of the typed records. A claim has at most one. Its methods spare callers a branch for each type."""

    field: ClassVar[str]
    """Name of the field of `ClaimSpec` that has records of this type."""

    @property
    def in_flight(self) -> bool:
        """True if a statement is in flight or has an unknown outcome."""
        return False

    @property
    def unfinished(self) -> bool:
        """True if work is left, other than a statement in flight, such as resuming a task that was suspended."""
        return False

    @property
    def removing(self) -> bool:
        """True if the holder has begun to remove what it owns, so that no successor may take the claim yet."""
        return False

    def follow(self, identity: Identity, rename: Callable[[Identity], Identity]) -> Self | None:  # noqa: ARG002
        """Return the record with the names in it updated after a rename, or None if the record ends with the rename.

        Args:
            identity: The identity of the claim before the rename.
            rename: Returns any identity as it is spelled after the rename.
        """
        return self

    def for_next_holder(self) -> Self | None:
        """Return the part of the record that an unrelated resource gets when it takes over a free claim, or None.

        That part never has the proof of ownership, so the new holder must adopt the object.
        """
        return None

    def for_successor(self, applied: Mapping[str, str] | None) -> Self:  # noqa: ARG002
        """Return the record that is transferred to a successor, with its proof of ownership.

        `applied` is the status.trackedParameters of the old holder, if any: the fields that it has set on the object.
        """
        return self

    def for_released_claim(self) -> Self:
        """Return the record without any decision to drop the object, because the deleted holder keeps the object."""
        return self

    def for_marker(self) -> Self | None:
        """Return the part of the record that is copied to the marker in Snowflake, or None.

        Each change to a marker costs a statement, so a record can leave out its work in progress.
        """
        return self


class OwningRecord(Record):
    """Base class of the records that can have a proof of ownership."""

    proof: Proof | None = None


class LifecycleRecord(OwningRecord):
    """Base class of the records of objects and attachments, which are created, altered and dropped in the same way."""

    proof: OwnershipProof | None = None
    """Proof of ownership. Unset until the object is created or adopted."""
    create_attempt: CreateAttempt | None = None
    """The latest attempt to create the object."""
    intent: Intent | None = None
    """A destructive statement on the owned object. Written before it is sent. RECREATE is a CREATE OR REPLACE,
    or a DROP followed by a CREATE. DISABLE disables an object that is kept.
    """
    suspended: tuple[str, ...] | None = None
    """Quoted names of the objects that were suspended for a change and must be resumed, whether or not it succeeds.
    Written before the first one is suspended. Unset if there are none.
    """
    applied: dict[str, str] | None = None
    """The status.trackedParameters of the previous holder, until the next one has copied them. The next holder then
    sends only changed fields, and resets those that it omits.
    """
    created_fields: CreatedFields | None = None
    """Written with the first create attempt, so that a field that is removed from the spec after a crash is reset.
    The first edit of the spec clears it.
    """
    known_values: KnownValues | None = None
    """The values that distinguish a lock-out from a change of the spec."""
    confirmed_at: datetime | None = None
    """Time of the last confirmed change, adoption or restore, on the API server's clock. Only a later token in the
    annotation freehold.dev/confirm is valid.
    """

    def created_by(self, holder_uid: str, current_hash: str = "") -> Mapping[str, str] | None:
        """Return the fields that this holder's first CREATE set, in the form of status.trackedParameters.

        If the controller crashes between the CREATE and the first status write, only the claim shows which fields were
        set. A field that is then removed from the spec must still be reset.

        Return None if this holder recorded no fields, or if `current_hash`, the hash of its spec, is unchanged since.
        """
        fields = self.created_fields
        if fields is None or fields.holder_uid != holder_uid:
            return None
        if fields.applied_hash == current_hash:
            return None
        return dict.fromkeys(fields.names, "")

    def with_applied(self, tracked: Mapping[str, str] | None) -> Mapping[str, str] | None:
        """Return `tracked`, the holder's status.trackedParameters, merged over those of the previous holder.

        If the previous holder set a comment and the successor's spec has none, the successor must know to reset it.
        """
        if not self.applied:
            return tracked
        return {**self.applied, **(tracked or {})}

    @property
    def dropping(self) -> bool:
        """True if Freehold has decided to drop the object, and may have done so."""
        return self.intent in ("DROP", "RECREATE")

    @property
    def in_flight(self) -> bool:
        """True if a CREATE has an unknown outcome, or a destructive statement may have been sent."""
        create_is_pending = self.create_attempt is not None and self.create_attempt.pending_since is not None
        return create_is_pending or self.intent is not None

    @property
    def unfinished(self) -> bool:
        """True if suspended objects must be resumed, or the holder has yet to copy the previous holder's fields."""
        return bool(self.suspended or self.applied)

    @property
    def removing(self) -> bool:
        """True if the holder has begun to drop, recreate or disable the object."""
        return self.intent is not None

    def follow(self, identity: Identity, rename: Callable[[Identity], Identity]) -> Self:
        """Return the record with the new names of the suspended objects, so that they can still be resumed."""
        suspended = []
        for quoted_name in self.suspended or ():
            # Tasks, alerts and pipes are renamed only through their database or schema, so their class does not matter.
            suspended_object = Identity(identity.account, namespace_class="", name=Name(split(quoted_name)))
            suspended.append(qualified(rename(suspended_object).parts))
        return self.model_copy(update={"suspended": tuple(suspended) or None})

    def for_next_holder(self) -> Self | None:
        """Keep only the list of suspended objects, because they must be resumed whoever holds the claim."""
        return type(self)(suspended=self.suspended) if self.suspended else None

    def for_successor(self, applied: Mapping[str, str] | None) -> Self:
        """Record the fields that the old holder had set, so that the successor resets those that its spec omits."""
        return self.model_copy(update={"applied": applied or self.applied})

    def for_released_claim(self) -> Self:
        """Clear the destructive statement that was intended, because the object is kept."""
        return self.model_copy(update={"intent": None})


class ObjectRecord(LifecycleRecord):
    """Record of a Snowflake object."""

    field = "object"

    proof: ObjectProof | None = None
    disabled: bool | None = None
    """True if Freehold disabled the user when its holder was deleted. Written before the statement. The next holder
    enables the user again, unless its spec disables it.
    """
    used_entries: tuple[str, ...] | None = None
    """Hashes of the entries of spec.droppedColumns that have acted, or that the spec had at an adoption or a restore.
    They do not act again.
    """
    undeclared_since: dict[str, datetime] | None = None
    """Time at which each undeclared grant of a role was first seen, on the API server's clock, by the hash of the
    grant. It is set only for the grants that the role's spec revokes.
    """

    @property
    def unfinished(self) -> bool:
        """True also for a user that Freehold has disabled, because the next holder must enable it again."""
        return super().unfinished or bool(self.disabled)

    @property
    def removing(self) -> bool:
        """True also for a user that Freehold has disabled because its holder is being deleted."""
        return super().removing or bool(self.disabled)

    def for_marker(self) -> Self | None:
        """Keep only the proof of ownership and `disabled`, which a rebuilt claim needs. Return None without a proof."""
        if self.proof is None:
            return None
        lasting_proof = self.proof.model_copy(update={"redefinition": None})
        return type(self)(proof=lasting_proof, disabled=self.disabled)


class PendingValue(Stored):
    """Record of a new value of a credential. If the Secret cannot be read after a crash, a new token is removed."""

    previous_id: str | None = None
    """ID of the value that clients hold, if any. Snowflake shows it until the rotation takes effect."""
    previous_expiry: datetime | None = None
    """Takes the place of previousId in a claim of stored format 1."""
    fingerprints: list[str] | None = None
    """For a key pair, the new key and the one that it replaces. Any other key was set outside Freehold."""

    @property
    def held_id(self) -> str | None:
        """The ID of the value that clients hold, in any stored format."""
        return token_id(self.previous_expiry) if self.previous_expiry else self.previous_id


def token_id(expires_at: datetime) -> str:
    """Return the ID of a token's value. Snowflake shows nothing else than the expiry that each rotation changes."""
    return expires_at.astimezone(UTC).isoformat()


class AttachmentRecord(LifecycleRecord):
    """Record of a policy, tag, constraint, parameter or owner that is set on a Snowflake object."""

    field = "attachment"

    proof: AttachmentProof | None = None
    secret_name: str | None = None
    """For a credential, the Secret in the holder's namespace to which its value was last written."""
    pending_value: PendingValue | None = None
    """Set from before a statement that issues a credential until its value is in the Secret."""
    stored_id: str | None = None
    """For a credential, the ID of the last value: a key's fingerprint or a token's expiry. Another shows a rotation."""
    stored_expiry: datetime | None = None
    """Takes the place of storedId in a claim of stored format 1."""
    disabled_externally: bool | None = None
    """True if a credential was disabled outside Freehold. It is then not replaced after its expiry."""
    user_created_on: int | None = None
    """For a credential, the creation time of its user in Unix milliseconds. It finds the user after a rename."""
    owned: dict[str, str] | None = None
    """For the ownership of all objects, the creation times of those that have had the owner, in Unix milliseconds and
    separated by spaces. The key is a hash of the owner. Such an object is not transferred again.
    """
    owners: dict[str, str] | None = None
    """For ownership, the created_on time and the owner of the new owner and of the containers, by keys such as
    ROLE "R". Another object under such a name needs the same owner, or a confirmation.
    """

    @property
    def last_id(self) -> str | None:
        """The ID of a credential's last value, in any stored format."""
        return token_id(self.stored_expiry) if self.stored_expiry else self.stored_id

    @property
    def unfinished(self) -> bool:
        """True also while one value replaces another, such as a changed policy. The proof then has both values."""
        is_replacing_value = self.proof is not None and len(self.proof.value_hashes or ()) > 1
        return super().unfinished or is_replacing_value

    def for_marker(self) -> Self:
        """Omit the known values, which change twice with each update, and the times of other objects."""
        return self.model_copy(update={"known_values": None, "owned": None, "owners": None})

    def named_objects(self, identity: Identity) -> list[Identity]:
        """Return the objects that the attached values name, each after its database and schema.

        The identity of a policy attachment names the table, but only its value names the policy. A rename of the policy
        must update the claim too. `identity` is that of the claim.
        """
        objects: list[Identity] = []
        for proof_or_attempt in (self.proof, self.create_attempt):
            if proof_or_attempt is None:
                continue
            for value_hash in proof_or_attempt.value_hashes or ():
                if named := _parse_object_in_value(identity, value_hash):
                    objects += [*named.named_objects, named]
        return objects

    def follow(self, identity: Identity, rename: Callable[[Identity], Identity]) -> Self:
        """Return the record with the new names in its values.

        If an attached policy is renamed, Snowflake shows the new name. That must not look like an external change.
        """
        changes: dict[str, object] = {"owners": _rename_keys(self.owners, identity.account, rename)}
        for field_name, proof_or_attempt in (("proof", self.proof), ("create_attempt", self.create_attempt)):
            if proof_or_attempt and proof_or_attempt.value_hashes:
                renamed = [_rename_object_in_value(identity, value, rename) for value in proof_or_attempt.value_hashes]
                distinct = list(dict.fromkeys(renamed))
                changes[field_name] = proof_or_attempt.model_copy(update={"value_hashes": distinct})
        return super().follow(identity, rename).model_copy(update=changes)


def _parse_object_in_value(identity: Identity, value_hash: str) -> Identity | None:
    """Return the object that the value of an attachment names, such as a policy, or None if it names no object.

    A value hash is a digest, optionally followed by a space, a type and a quoted name, as in `<digest> ROLE "R"`.
    `identity` is that of the attachment.
    """
    _digest, _, type_and_name = value_hash.partition(" ")
    if not type_and_name:
        return None
    ((namespace_class, name),) = parse_binding(type_and_name).names
    if namespace_class == "DATABASE ROLE" and len(name.parts) == 1:
        # A database role can own objects only in its own database, so the value omits the database.
        database = identity.named_objects[0].parts[0]
        name = Name((database, *name.parts))
    return Identity(identity.account, namespace_class, name)


def _rename_object_in_value(identity: Identity, value_hash: str, rename: Callable[[Identity], Identity]) -> str:
    """Return a value hash such as `<digest> ROLE "OLD"` with the new name of its object, and the same digest."""
    named = _parse_object_in_value(identity, value_hash)
    if named is None:
        return value_hash
    value_digest, _, type_and_name = value_hash.partition(" ")
    object_type, old_name = parse_binding(type_and_name).elements
    # A database role that was recorded without its database stays that way.
    part_count = len(old_name.parts) if isinstance(old_name, Name) else 0
    new_name = qualified(rename(named).parts[-part_count:])
    return f"{value_digest} {object_type} {new_name}"


def _rename_keys(
    values: Mapping[str, str] | None, account: str, rename: Callable[[Identity], Identity]
) -> dict[str, str] | None:
    """Return a mapping whose keys are types and names, such as `ROLE "R"`, with the names after a rename."""
    return {rename(Identity.parse(account, "", key)).fqn: value for key, value in (values or {}).items()} or None


class GrantRecord(OwningRecord):
    """Record of one entry of a grant resource."""

    field = "grant"

    proof: Proof | None = None
    """Proof that the entry owns the grants that it selects. Written before the first GRANT."""
    pending: tuple[Literal["GRANT", "REVOKE"], ...] | None = None
    """Types of the statements that are being sent or have an unknown outcome. Unset if there are none."""
    applied: bool | None = None
    """True once all grants of the entry have been observed."""
    newest: datetime | None = None
    """The created_on time of the newest matching object when all grants of the entry were last observed."""
    membership: ObservedMembership | None = None
    """Set once the role that the entry grants has been observed, and unset before Freehold revokes it. If the grant is
    missing while the role and the member are the same objects, that is a lock-out.
    """
    confirmations: int | None = None
    """Number of lock-outs that the annotation freehold.dev/confirm has undone. Each number has another token."""
    until: datetime | None = None
    """Time until which the entry may have granted its role. It selects nothing later. Unset if there is no end."""
    ineffective: IneffectiveGrant | None = None
    """Set if a GRANT had no visible effect, until all grants of the entry are observed."""
    grant_option: bool | None = None
    """True if the entry also selects the grant option."""
    future_since: datetime | None = None
    """The created_on time of the entry's newest future grant."""
    awaited_schemas: tuple[str, ...] | None = None
    """Quoted names of the schemas in which the entry waits to make a future grant, until the entries with future
    grants on their database have made theirs there.
    """
    awaited_objects: tuple[str, ...] | None = None
    """Claim names of the objects that the entry has waited for, because its namespace declared and did not own them.
    Unset once the entry is applied.
    """
    undeclared_at: datetime | None = None
    """Time at which an awaited object was found to be neither owned nor declared, on the API server's clock. The
    entry waits for the grace period from then.
    """
    names_dropped_object: bool | None = None
    """True while an entry that is not in effect yet names a dropped object, which its resource had found earlier."""
    exceptions_found: bool | None = None
    """True once each exact name in the entry's `except` has matched an object."""
    revoked: bool | None = None
    """True if the entry was removed and its grants were revoked. The claim stays only for dropped objects that can
    be restored.
    """
    created_on: dict[str, str] | None = None
    """The created_on times of the grantee and of the matching objects, separated by spaces. A key is a type and a
    quoted name, such as TABLE "DB"."S"."*" or ROLE "R".
    """
    owners: dict[str, str] | None = None
    """The created_on time and the owner of each database, schema, role and user that the entry names, by keys such as
    ROLE "R". Another object under such a name needs the same owner, or a confirmation.
    """
    clones: dict[str, datetime] | None = None
    """Times at which the namespace began the clones that the entry was applied in, by keys such as DATABASE "DB". An
    older object under such a name may be the source of the clone, and is not selected.
    """
    moved_from: str | None = None
    """Identity of the entry before an object that it names was renamed. Unset once the holder's spec has the new
    name. Until then, the entry does not count as removed.
    """

    @property
    def unlisted(self) -> bool:
        """True if Snowflake accepted a GRANT that SHOW GRANTS does not list."""
        return self.ineffective is not None and self.ineffective.cause == "unlisted"

    @property
    def in_flight(self) -> bool:
        """True if a GRANT or REVOKE is being sent or has an unknown outcome."""
        return bool(self.pending)

    @property
    def unfinished(self) -> bool:
        """True if the rule was removed, but must still revoke its grants on dropped objects if they are restored."""
        return bool(self.revoked)

    @property
    def removing(self) -> bool:
        """True if a REVOKE is being sent or has an unknown outcome."""
        return "REVOKE" in (self.pending or ())

    def exact_times(self, identity: Identity) -> list[int]:
        """Return the recorded creation times of the grantee and the objects that the rule names without a wildcard.

        An object keeps its creation time when it is renamed, so the time finds the rules on it under any name. The time
        of `ROLE "R"` is returned, and those of `TABLE "DB"."S"."*"` are not. `identity` is that of the claim.
        """
        times_by_name: dict[str, str] = {}
        for type_and_name, times in (self.created_on or {}).items():
            if "*" not in type_and_name:
                quoted_name = type_and_name[type_and_name.find('"') :]
                times_by_name[quoted_name] = times
        rule = identity.fqn
        exact: list[int] = []
        for quoted_name, times in times_by_name.items():
            if quoted_name in rule:
                exact += [int(time) for time in times.split()]
        return exact

    def follow(self, identity: Identity, rename: Callable[[Identity], Identity]) -> Self:
        """Return the record with the new names in its keys, and with the rule's first identity in `moved_from`.

        If role R is renamed to S and then to T, `moved_from` still names R. If it is renamed back to R, it is unset.
        """
        created_on = self._rename_created_on_keys(identity.account, rename)
        renamed_rule = rename(identity)
        clones = self._rename_clone_keys(renamed_rule, rename)
        first_fqn = self.moved_from or identity.fqn
        moved_from = None if first_fqn == renamed_rule.fqn else first_fqn
        changes = {"created_on": created_on or None, "moved_from": moved_from, "clones": clones or None}
        return self.model_copy(update={**changes, "owners": _rename_keys(self.owners, identity.account, rename)})

    def _rename_created_on_keys(self, account: str, rename: Callable[[Identity], Identity]) -> dict[str, str]:
        """Return `created_on` with the new names as keys.

        If schema OLD is renamed to NEW, and the tables of both names have times, the two lists are merged.
        """
        created_on: dict[str, str] = {}
        for old_key, times in (self.created_on or {}).items():
            new_key = rename(Identity.parse(account, "", old_key)).fqn
            merged = [*created_on.get(new_key, "").split(), *times.split()]
            created_on[new_key] = " ".join(dict.fromkeys(merged))
        return created_on

    def _rename_clone_keys(self, renamed_rule: Identity, rename: Callable[[Identity], Identity]) -> dict[str, datetime]:
        """Return `clones` with the new names as keys, and without the clones that the rule no longer names.

        If a table is moved out of a cloned database, the rule on that table becomes an ordinary rule.
        """
        names_in_rule = {named.parts for named in renamed_rule.named_objects}
        clones: dict[str, datetime] = {}
        for old_key, since in (self.clones or {}).items():
            clone = rename(Identity.parse(renamed_rule.account, "", old_key))
            if all(named.parts in names_in_rule for named in clone.named_objects):
                clones[clone.fqn] = since
        return clones


class ScriptProof(Proof):
    """Proof that all statements of a script have run, or that their existing effect was adopted."""

    statements: tuple[str, ...] | None = None
    """Hashes of the executed statements. Unset for an adoption."""


class ScriptProgress(Stored):
    """Progress of a multi-statement script. Written before each statement, so that none is resent blindly."""

    purpose: Literal["execute", "update", "revert"]
    """Spec field that contains the script."""
    completed: tuple[str, ...] = ()
    """Hashes of the completed statements."""
    in_flight: str | None = None
    """Hash of the statement that was sent and has an unknown outcome. Unset if there is none."""
    since: datetime | None = None
    """Time at which that statement was sent, on the API server's clock."""
    verifiable: bool = False
    """True if the statement's effect was observed to be absent just before it was sent, so that another observation can
    determine the outcome.
    """


class ScriptRecord(OwningRecord):
    """Record of the statements of a SQLStatement."""

    field = "script"

    proof: ScriptProof | None = None
    """Proof of ownership. Unset until spec.execute has run or its effect is adopted."""
    progress: ScriptProgress | None = None
    """Progress of statements that are run one at a time. Unset once all have completed."""
    rerun: bool | None = None
    """True while the statements are being reverted, so that a changed script can run."""
    confirmed_at: datetime | None = None
    """Time of the last confirmed change or restore, on the API server's clock. Only a later token in the annotation
    freehold.dev/confirm is valid.
    """

    @property
    def in_flight(self) -> bool:
        """True if a script has run only in part, or is being reverted."""
        return self.progress is not None or self.removing

    @property
    def removing(self) -> bool:
        """True while the statements are being reverted, so that a changed script can run."""
        return bool(self.rerun)

    def for_marker(self) -> Self | None:
        """Keep only the proof of ownership, and not the progress of a script. Return None without a proof."""
        return type(self)(proof=self.proof) if self.proof else None


class PostgresProof(Proof):
    """Proof of ownership of a CloudNativePG Cluster, or of a database or role in it."""

    uid: str
    """UID of the Cluster. For a database or role, status.data.id of its PostgresCluster, a slash and the OID.
    Distinguishes the object from others that had the same name.
    """


class Retention(Stored):
    """Last known settings for one of several objects that a holder lists. They are needed after the object is removed
    from the spec.
    """

    uid: str
    """UID of the resource that the settings came from. They apply only to that resource."""
    generation: int | None = None
    """Latest generation of the spec that listed the object. Unset once the object is being removed."""
    deletion_policy: Literal["Delete", "Retain"] | None = None
    """Whether the object is deleted or retained. Unset for the default."""


class CreateFailure(Stored):
    """A failed request for a database or role, which Freehold has cancelled."""

    time: datetime
    """Time of the cancellation, on the API server's clock."""
    message: str
    """Error that the provisioner reported."""


class PostgresLockout(Stored):
    """Access to a database or role that was taken away with SQL, and that Freehold does not restore."""

    change: str
    """The change: NoLogin, ConnectionLimit, ValidUntil, Connect, Membership, PasswordRemoved, PasswordChanged, Dropped
    or AllowConnections.
    """
    target: str | None = None
    """The database of a revoked CONNECT, or the role of a revoked membership."""
    time: datetime
    """Time at which the change was found, on the API server's clock."""
    id: str
    """Random value by which a token names this lock-out, and no later one."""
    password_hash: str | None = None
    """Short, salted hash of the password that must not return."""


class PostgresRecord(OwningRecord):
    """Record of a CloudNativePG Cluster, or of a database or role in it."""

    field = "postgres"

    proof: PostgresProof | None = None
    """Proof of ownership. Unset until the object is created or adopted."""
    creating_since: datetime | None = None
    """Time at which the object was absent and its creation was about to be requested, on the API server's clock."""
    failure: CreateFailure | None = None
    """Failure of the last request for a database or role. It delays the next request."""
    dropping: bool | None = None
    """True if Freehold has decided to drop the object, and may have done so."""
    retention: Retention | None = None
    """Retention settings for a database, used once its holder no longer lists it."""
    lockouts: tuple[PostgresLockout, ...] | None = None
    """The lock-outs that are kept. They outlast the proof, so that a restore does not end them."""

    @property
    def in_flight(self) -> bool:
        """True if the object is being created or dropped."""
        return self.creating_since is not None or self.removing

    @property
    def removing(self) -> bool:
        """True if the holder has begun to drop the object."""
        return bool(self.dropping)

    def for_next_holder(self) -> Self | None:
        """Keep the lock-outs, and the retention settings. Those have the UID of their resource, and fit no other."""
        kept = type(self)(retention=self.retention, lockouts=self.lockouts)
        return kept if self.retention or self.lockouts else None

    def for_released_claim(self) -> Self:
        """Clear the decision to drop the object, because it is kept."""
        return self.model_copy(update={"dropping": None})


class PointerRecord(Record):
    """Record on the old name of a renamed object."""

    field = "pointer"

    new_name: str
    """New name of the object, without its database and schema."""
    new_container: tuple[str, ...] | None = None
    """Name parts of the database or schema that the object was moved to. Unset if it was only renamed."""

    def follow(self, identity: Identity, rename: Callable[[Identity], Identity]) -> None:  # noqa: ARG002
        """Return None, because a pointer ends when its database or schema is renamed.

        It reserves the old name for the claims that still have it, and none has it in the container's new name.
        """
        return


class ReservationRecord(Record):
    """Record of a policy or key that the holder sets through a field of its spec."""

    field = "reservation"


ANY_NAMESPACE_UID = "*"


class Released(Stored):
    """Record that the holder was deleted and its object was kept, as with a retained PersistentVolume."""

    namespace_uid: str = Field(alias="namespaceUID")
    """UID of the holder's namespace. A namespace with the same name and another UID must adopt the object. It is
    "*" if the claim was rebuilt from its marker before the namespace existed.
    """
    holder_uid: str = Field(alias="holderUID")
    """UID of the deleted resource."""
    holder_name: str | None = None
    """Name of the deleted resource. A resource with another name must adopt a user."""
    time: datetime
    """Time of the release, on the API server's clock."""
    transfer_to: str | None = None
    """Another namespace whose resources may bind to the claim."""

    def is_from(self, namespace_uid: str) -> bool:
        """Return True if the holder's namespace had this UID, or if its UID is not known.

        A namespace that is deleted and created again has another UID, and must adopt the objects of the old one.
        """
        return self.namespace_uid in (namespace_uid, ANY_NAMESPACE_UID)


class OwnerConsent(Stored):
    """Consent of another namespace to a grant. If that namespace withdraws it, the grants there are revoked."""

    object: str
    """Class and quoted name of the object or grantee, such as SCHEMA "DB"."S"."""
    verb: Verb
    """Action that was allowed."""
    namespace: str
    """Namespace that owns the object, or its nearest managed container."""
    depth: int
    """Number of name parts of the object or container whose spec.access gave the consent."""
    refused_at: datetime | None = None
    """Time at which the owner was first found to refuse, on the API server's clock. The grace period starts then."""

    def identity(self, account: str) -> Identity:
        """Return the identity of the object that the consent is for. `account` is the key of the claim's account."""
        return Identity(account, *parse_binding(self.object).names[0])

    def follow(self, account: str, rename: Callable[[Identity], Identity]) -> Self:
        """Return the consent with the name that its object has after a rename. `account` is the account's key."""
        renamed = rename(Identity.parse(account, "", self.object))
        return self.model_copy(update={"object": renamed.fqn})


_EMPTY_LIFECYCLE = ObjectRecord.model_construct()

RECORD_FIELDS = ("object", "attachment", "grant", "script", "postgres", "pointer", "reservation")


class BulkBinding(NamedTuple):
    """The facts that an index keeps about the claim on a binding which applies to many objects.

    Attributes:
        is_applied: The claim has a proof, and its grants were not revoked.
        awaited_schemas: As in `GrantRecord`.
    """

    identity: Identity
    holder: Key
    is_applied: bool
    awaited_schemas: tuple[str, ...] | None


class ClaimSpec(Stored):
    """Records which resource owns an object in Snowflake or PostgreSQL. Only Freehold writes Claims."""

    identity: ClaimedIdentity
    """The claimed object."""
    holder: Holder
    """The resource that owns the object."""
    object: ObjectRecord | None = None
    """Record of a Snowflake object."""
    attachment: AttachmentRecord | None = None
    """Record of a policy, tag, constraint, parameter or owner that is set on a Snowflake object."""
    grant: GrantRecord | None = None
    """Record of an entry of a grant resource, such as one privilege or one member."""
    script: ScriptRecord | None = None
    """Record of the statements of a SQLStatement."""
    postgres: PostgresRecord | None = None
    """Record of a CloudNativePG Cluster, or of a database or role in it."""
    pointer: PointerRecord | None = None
    """Set on the old name of a renamed object. It reserves that name until all claims that lie inside the object or
    name it have moved.
    """
    reservation: ReservationRecord | None = None
    """Set if the holder sets the claimed policy or key through a field of its spec, such as the maskingPolicy of a
    column. The claim then only excludes other resources, and never has a proof of ownership.
    """
    access: AccessRules | None = None
    """Copy of the holder's spec.access. It stays in effect while the claim is Released."""
    consents: tuple[OwnerConsent, ...] | None = None
    """Consents of other namespaces on which a grant or another binding depends. Written before it is made."""
    released: Released | None = None
    """Set while the claim is in phase Released. A resource of the same kind and namespace can bind to it."""
    removed_at: datetime | None = None
    """Time at which the binding was found to be removed from its holder's spec, on the API server's clock. The grace
    period starts then.
    """
    rename: Rename | None = None
    """A rename that is in progress, from or to the claimed name."""
    previous_name: str | None = None
    """Name of the object before its last rename. If the holder returns to that name, the object is renamed back."""
    previous_container: tuple[str, ...] | None = None
    """Name parts of the database or schema that the object left in its last rename. Unset if it stayed there."""
    restored_at: datetime | None = None
    """Time at which the claim was rebuilt from its marker or by a restore, on the API server's clock."""

    @property
    def record(self) -> Record | None:
        """The typed record, or None if the claim records nothing but its holder."""
        owning = self.object or self.attachment or self.grant or self.script or self.postgres
        return owning or self.pointer or self.reservation

    @property
    def proof(self) -> Proof | None:
        """The proof of ownership in the record, or None if the holder owns nothing yet."""
        record = self.record
        return record.proof if isinstance(record, OwningRecord) else None

    @property
    def lifecycle(self) -> LifecycleRecord:
        """The record of an object or attachment. It is empty if the claim has none."""
        return self.object or self.attachment or _EMPTY_LIFECYCLE

    @property
    def ownership(self) -> OwnershipProof | None:
        """The proof of an object or attachment, to be compared with an observation."""
        return self.lifecycle.proof

    @property
    def created_on(self) -> datetime | None:
        """The created_on time of the owned Snowflake object, or None if the claim proves no such object."""
        return self.object.proof.created_on if self.object and self.object.proof else None

    @property
    def previous(self) -> Identity | None:
        """The identity of the object before its last rename, or None."""
        if self.previous_name is None:
            return None
        return self.identity.identity.with_name(self.previous_name, self.previous_container)

    def with_previous(self, previous: Identity | None) -> ClaimSpec:
        """Return the spec with `previous` as the identity of the object before its last rename. None clears it."""
        name = None
        container = None
        if previous is not None:
            name = previous.own_name
            container = self.identity.identity.other_container(previous)
        return self.model_copy(update={"previous_name": name, "previous_container": container})

    @property
    def cloned(self) -> ClonePeriod | None:
        """The period in which the owned object was cloned, or None if it is neither a clone nor a copy in one."""
        return self.object.proof.cloned if self.object and self.object.proof else None

    def map_record(self, change: Callable[[Record], Record | None]) -> ClaimSpec:
        """Return the spec with the result of `change` in place of its record, if it has one."""
        record = self.record
        return self.model_copy(update={record.field: change(record)}) if record else self

    def with_record(self, record_type: type[OwningRecord], **changes: Any) -> ClaimSpec:
        """Return the spec with changed fields in its record of this type.

        A missing record is created. A record that has no field left is unset.
        """
        empty = record_type()
        current = getattr(self, record_type.field) or empty
        changed = current.model_copy(update=changes)
        return self.model_copy(update={record_type.field: None if changed == empty else changed})

    @property
    def lifecycle_type(self) -> type[LifecycleRecord]:
        """The type of record for the claimed thing: an attachment if it has no name of its own, or else an object."""
        return AttachmentRecord if isinstance(self.identity.identity.name, Binding) else ObjectRecord

    def with_lifecycle(self, **changes: Any) -> ClaimSpec:
        """Return the spec with changed fields in the record of its object or attachment."""
        return self.with_record(self.lifecycle_type, **changes)

    def new_ownership(self, created_on: datetime, value_hash: str | None, **fields: Any) -> OwnershipProof:
        """Return a new proof of ownership for the claimed object or attachment. `fields` are its other fields.

        An object is recognized by its `created_on` time. Snowflake does not report when a value such as that of a tag
        was set, so such an attachment is recognized by `value_hash` instead.
        """
        if value_hash:
            return AttachmentProof(value_hashes=[value_hash], **fields)
        proof_type = ObjectProof if self.lifecycle_type is ObjectRecord else AttachmentProof
        return proof_type(created_on=created_on, **fields)

    def as_adopted(self) -> ClaimSpec:
        """Return the spec with the origin `adopted` in its proof of ownership, if it has one.

        A namespace that is created again did not create the objects that the earlier one of that name left.
        """
        if self.proof is None:
            return self
        proof = self.proof.model_copy(update={"origin": "adopted"})
        return self.map_record(lambda record: record.model_copy(update={"proof": proof}))

    @property
    def held(self) -> bool:
        """True if the holder must reconcile this claim, and deal with it when it is deleted.

        A Released claim, a pointer and a reservation need no statement from their holder. They do not count, unless
        they record a rename in progress, which the holder must finish.
        """
        needs_no_statement = self.released or self.pointer or self.reservation
        return self.rename is not None or not needs_no_statement

    @property
    def is_revoked(self) -> bool:
        """True for the claim of a removed grant rule whose grants were revoked. It blocks no other resource.

        The claim stays because a dropped table can be restored with its grants, which must then be revoked too.
        """
        return self.grant is not None and bool(self.grant.revoked)

    @property
    def is_verified(self) -> bool:
        """True if the claim has a verified proof of ownership. Other namespaces then need the consent of its holder.

        A proof is unverified if, for example, a namespace adopted the object with a role that does not own it.
        """
        is_unverified = self.ownership is not None and self.ownership.unverified
        return self.proof is not None and not is_unverified

    @property
    def protects_container(self) -> bool:
        """True if the claim keeps another namespace from dropping the database or schema that contains the object.

        An unverified adoption does not, because the role that adopted the object is not known to own it.
        """
        return self.is_verified if self.proof else self.may_own_object

    @property
    def phase(self) -> Phase:
        """Summary of the claim for `kubectl get`. It is Pending until the object is created or adopted."""
        if self.pointer:
            return "Renamed"
        if self.reservation:
            return "Reserved"
        if self.released:
            return "Released"
        return "Bound" if self.proof else "Pending"

    @property
    def in_flight(self) -> bool:
        """True if a statement is in flight or has an unknown outcome."""
        return self.rename is not None or (self.record is not None and self.record.in_flight)

    @property
    def settled(self) -> bool:
        """True if the holder owns the object and no reconcile has left unfinished work."""
        if self.record is None or self.proof is None or self.record.unfinished:
            return False
        return not (self.in_flight or self.released or self.removed_at)

    @property
    def may_own_object(self) -> bool:
        """True if the holder owns the object or may have created it, or if the claim is a pointer.

        A CREATE whose response was lost may have succeeded, and only the claim shows that the object is then ours.
        Such a claim is never garbage-collected or released as a side effect.
        """
        return self.proof is not None or self.in_flight or self.pointer is not None


CLAIM = Resource(
    path=ResourceType(FREEHOLD_GROUP, VERSION, "claims", "Claim", namespaced=False),
    spec=ClaimSpec,
    status=None,
    short_names=("cl",),
    columns=(
        PrinterColumn("KIND", ".spec.holder.kind"),
        PrinterColumn("OWNER", r".metadata.annotations['freehold\.dev/owner']"),
        PrinterColumn("ACCOUNT", ".spec.identity.account.name"),
        PrinterColumn("FQN", ".spec.identity.fqn"),
        PrinterColumn("PHASE", r".metadata.labels['freehold\.dev/phase']"),
        PrinterColumn("ORIGIN", ".spec.*.proof.origin"),
        AGE,
    ),
    rules=(
        Rule(
            " && ".join(
                f"self.identity.{path} == oldSelf.identity.{path}" for path in ("account.key", "namespaceClass", "fqn")
            ),
            "identity is immutable, because its hash is the name of the Claim",
            "identity",
        ),
        at_most_one(*RECORD_FIELDS),
    ),
)


@dataclass(frozen=True, slots=True)
class Claim:
    """A Claim object, named by the hash of its identity.

    `resource_version`, `uid` and `created` (on the API server's clock) are unset until the Claim is stored.
    """

    name: str
    resource_version: str
    uid: str
    created: datetime | None
    spec: ClaimSpec

    @property
    def held_since(self) -> datetime | None:
        """Time at which the current holder acquired the claim, on the API server's clock."""
        return self.spec.holder.since or self.created


def new_claim(identity: Identity, account_name: str, holder: Holder, *, reservation: bool = False) -> Claim:
    """Build an unsaved claim for `holder`, with no proof of ownership.

    `account_name` is the display name, such as ORGANIZATION.ACCOUNT. With `reservation`, the claim is for a policy or
    key that the holder sets through a field of its spec.
    """
    claimed = ClaimedIdentity(
        account=Account(key=identity.account, name=account_name),
        namespace_class=identity.namespace_class,
        fqn=identity.fqn,
    )
    spec = ClaimSpec(identity=claimed, holder=holder, reservation=ReservationRecord() if reservation else None)
    return Claim(name=identity.hash, resource_version="", uid="", created=None, spec=spec)
