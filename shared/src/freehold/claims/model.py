"""The Claim resource, which records the owner of an external object and the proof of ownership.

A Claim is cluster-scoped and named by the hash of the object's identity. Creating it is atomic in etcd, so ownership is
free of races. It has no status subresource, so every transition is a single compare-and-set.
"""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from typing import Literal

from freehold.api.model import Model
from freehold.api.resource import AGE, FREEHOLD_GROUP, VERSION, PrinterColumn, Resource, ResourceType, Rule
from freehold.base.identity import Identity, digest
from freehold.kube.objects import Key, Object


class Account(Model):
    """The account that an object lives in."""

    key: str
    """CURRENT_REGION() and CURRENT_ACCOUNT() as the server printed them, joined by a dot."""
    name: str
    """ORGANIZATION.ACCOUNT, for people."""


class ClaimedIdentity(Model):
    """Identity of the claimed object. Its hash is the name of the Claim."""

    account: Account
    namespace_class: str
    """Name space that the object's name lives in, for example DATABASE."""
    fqn: str
    """The fully-qualified name."""

    @property
    def identity(self) -> Identity:
        return Identity.parse(self.account.key, self.namespace_class, self.fqn)


class Holder(Model):
    """The resource that holds the claim."""

    group: str
    """Its API group."""
    kind: str
    """Its kind."""
    namespace: str
    """Its namespace."""
    name: str
    """Its name."""
    uid: str
    """For information: a resource that was deleted and applied again is the same holder."""
    since: datetime | None = None
    """API server's time of the last change of holder; absent while the first holder is the only one so far, whose
    time is the claim's creationTimestamp."""

    @classmethod
    def of(cls, path: ResourceType, resource: Object) -> Holder:
        """Return the holder that identifies a resource."""
        return cls(group=path.group, kind=path.kind, namespace=resource.namespace, name=resource.name, uid=resource.uid)

    def is_same(self, other: Holder) -> bool:
        """Return True if group, kind, namespace and name are equal. The UID is ignored."""
        return self.key == other.key

    @property
    def key(self) -> tuple[str, str, str, str]:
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
        """Value of the claim's holder label."""
        return digest("\n".join(self.key))

    def __str__(self) -> str:
        return f"{self.kind} {self.namespaced_name}"


class OwnershipProof(Model):
    """Proof of ownership. Without it, the object is never altered or dropped."""

    how: Literal["created", "adopted"]
    """Whether Freehold made it, or took over one that was there."""
    created_on: datetime
    """The object's created_on in Snowflake, which tells this incarnation from any other."""
    role: str
    """Role that created or adopted it; of an object of Kubernetes' own, the field manager."""
    time: datetime
    """When that was, by Snowflake's clock, or the API server's."""
    provider: str | None = None
    """The ProviderConfig that allowed it, as namespace/name: by that one, and in that role, the object may be dropped
    whatever it allows by then."""
    uid: str | None = None
    """uid of an object of Kubernetes' own, or oid of one in PostgreSQL, which tells this incarnation from any other."""
    force_new: str | None = None
    """The annotation freehold.dev/force-new of the resource that it was created for: an order that is carried out."""
    holds: list[str] | None = None
    """Hashes of what is in a slot by our doing, the later in place of the earlier. Where Snowflake doesn't tell when
    a slot was filled, they tell what is ours from what others have put there."""
    statements: tuple[str, ...] | None = None
    """Hashes of the statements that were run, where the resource stands for their effect."""


class CreateAttempt(Model):
    """Record of a create attempt. Written before and after the initial CREATE, so that the outcome can be determined
    after a crash.
    """

    attempt: int
    """Number of the latest attempt, from 1."""
    since: datetime | None = None
    """Snowflake's time of the oldest attempt whose outcome is unknown; absent when none is."""
    until: datetime | None = None
    """Snowflake's time by which the latest of these has had its effect, if any: what is made later is another's."""
    outcome: Literal["sent", "refused", "done"]
    """Of the latest attempt; `sent` means unknown."""
    holds: list[str] | None = None
    """Hashes of what attempts whose outcome is unknown put into a slot."""


class Intent(Model):
    """A destructive statement that is about to be sent."""

    statement: Literal["DROP", "REVOKE", "RECREATE"]
    """What it is; RECREATE is a DROP that another CREATE follows."""
    created_on: datetime
    """The incarnation that it is meant for."""


class ScriptProgress(Model):
    """Progress of a multi-statement script. Written before each statement, so that none is resent blindly."""

    purpose: Literal["execute", "update", "revert"]
    """Which field of the manifest the text is from."""
    done: tuple[str, ...] = ()
    """Hashes of those that have run."""
    sent: str | None = None
    """Hash of the next one, which was sent and whose outcome is unknown; absent when none is."""
    since: datetime | None = None
    """API server's time at which that was sent."""
    telling: bool = False
    """Whether a look right before that has shown that its effect wasn't there, so that another look tells."""


class Retention(Model):
    """Last known settings for one of several objects that a holder lists. They are needed after the object is removed
    from the spec.
    """

    uid: str
    """Of the resource that said it; it counts for no other."""
    generation: int | None = None
    """Latest generation of the spec that was seen to list the object; absent once that is on its way out."""
    deletion_policy: Literal["Delete", "Retain"] | None = None
    """What becomes of the object; absent for the default."""


class ClaimSpec(Model):
    """Who owns one object in Snowflake or PostgreSQL. Written by Freehold alone."""

    identity: ClaimedIdentity
    """The object."""
    holder: Holder
    """Its owner."""
    evidence: OwnershipProof | None = None
    """How it came to be ours; absent until it was created or adopted."""
    mark: CreateAttempt | None = None
    """The latest attempt to create it."""
    intent: Intent | None = None
    """A destructive statement under way."""
    progress: ScriptProgress | None = None
    """Statements that are run one by one; absent when all have been."""
    listing: Retention | None = None
    """What becomes of a database in PostgreSQL once its holder no longer lists it."""
    suspended: tuple[str, ...] | None = None
    """Quoted names of what was suspended for a change and is to run again, whatever comes of that; absent when nothing
    is. Written before the first of them is suspended."""

    @property
    def in_flight(self) -> bool:
        """True if a statement is in flight or has an unknown outcome."""
        unknown = self.mark is not None and self.mark.since is not None
        return self.intent is not None or self.progress is not None or unknown

    @property
    def settled(self) -> bool:
        """True if the holder owns the object and no reconcile has left unfinished work."""
        if self.evidence is None or self.in_flight or self.suspended:
            return False
        return len(self.evidence.holds or ()) <= 1

    @property
    def may_own_object(self) -> bool:
        """True if the holder owns the object or may have created it.

        Such a claim is never garbage-collected or released as a side effect.
        """
        return self.evidence is not None or self.in_flight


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
        PrinterColumn("EVIDENCE", ".spec.evidence.how"),
        AGE,
    ),
    rules=(
        Rule(
            "self.identity == oldSelf.identity",
            "identity can't be changed: a claim is named by its hash, so another object has another claim",
            "identity",
        ),
    ),
)


@dataclass(frozen=True, slots=True)
class Claim:
    """A Claim object.

    Attributes:
        name: Hash of the identity.
        resource_version: Precondition for compare-and-set. Empty until the Claim is stored.
        uid: Empty until the Claim is stored.
        created: Creation time on the API server's clock. None until the Claim is stored.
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

    @property
    def reference(self) -> dict[str, str]:
        """Owner reference to the claim."""
        return {"apiVersion": CLAIM.path.api_version, "kind": CLAIM.kind, "name": self.name, "uid": self.uid}


def new_claim(identity: Identity, account_name: str, holder: Holder) -> Claim:
    """Build an unsaved claim for `holder`. `account_name` is the display name, such as ORGANIZATION.ACCOUNT."""
    claimed = ClaimedIdentity(
        account=Account(key=identity.account, name=account_name),
        namespace_class=identity.namespace_class,
        fqn=identity.fqn,
    )
    return Claim(identity.hash, "", "", None, ClaimSpec(identity=claimed, holder=holder))
