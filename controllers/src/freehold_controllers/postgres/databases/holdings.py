"""Lifecycle of the claims that a PostgresDatabase holds on its databases and roles."""

from __future__ import annotations

from collections.abc import Collection
from typing import Literal

from freehold import claim_rules
from freehold.claims import Claim, Evidence, Holder, Intent, Listing, Mark
from freehold.identity import Identity, Name
from freehold.postgres.evidence import Standing, standing
from freehold.resolve import account_by
from freehold_controllers.postgres import claims
from freehold_controllers.postgres.databases.host import Host

Subject = tuple[str, str]
"""(namespace class, name) of a database or role."""


class Holdings:
    """The claims of one PostgresDatabase. Writes raise `Conflict` if a claim changed since it was read.

    Attributes:
        held: The claims on the current cluster.
    """

    def __init__(self, host: Host, holder: Holder) -> None:
        self.holder = holder
        self.held: dict[Subject, Claim] = {}
        self._host = host
        self._services = host.services
        self._account = account_by(host.found) if host.found else None
        self._elsewhere: list[Claim] = []

    async def read(self) -> None:
        """Load the claims. If the PostgresCluster does not exist, match claims by its namespace and name."""
        cluster = f"{self._host.key.namespace}/{self._host.key.name}"
        for claim in await self._services.store.of_holder(self.holder):
            account = claim.spec.identity.account
            if account.key == self._account.key if self._account else account.name == cluster:
                self.held[_subject(claim)] = claim
            else:
                self._elsewhere.append(claim)

    def evidence(self, subject: Subject) -> Evidence | None:
        """Return the proof of ownership, or None if there is none."""
        return self.held[subject].spec.evidence if subject in self.held else None

    def telling(self, subject: Subject) -> bool:
        """Return True if the holder owns the object or may have created it."""
        return subject in self.held and self.held[subject].spec.telling

    def marked(self, subject: Subject) -> bool:
        """Return True if the object was absent and its creation may have been requested since."""
        return subject in self.held and self.held[subject].spec.mark is not None

    def standing(self, subject: Subject, *, requested: bool = False) -> Standing:
        """Return the ownership state of an object on the server. See `classify_ownership`."""
        server, claim = self._host.server(), self.held.get(subject)
        return standing(claim.spec if claim else None, server.observed.get(subject), server.uid, requested=requested)

    async def hold(self, subject: Subject) -> None:
        """Acquire a claim. Admission has already done so, unless it was down or the cluster was created later.

        Raises:
            ReconcileError: Another resource holds the claim.
        """
        if subject not in self.held and (account := self._account):
            identity = Identity(account.key, subject[0], Name((subject[1],)))
            self.held[subject] = await claims.hold(self._services, self._host.key, self.holder, identity, account.name)

    async def settle(self, subject: Subject, *, requested: bool) -> Standing:
        """Record the outcome of a create attempt and return the ownership state, which is never CREATED."""
        await self._inherit(subject)
        stands = self.standing(subject, requested=requested)
        if stands is Standing.MADE:
            await self.prove(subject, "created")
            return Standing.OURS
        if stands is Standing.FOREIGN and subject in self.held:
            await self._write(subject, mark=None)
        return stands

    async def mark(self, subject: Subject) -> None:
        """Record that the object is absent. Call this before requesting its creation."""
        if not self.marked(subject):
            mark = Mark(attempt=1, since=self._services.now, outcome="sent")
            await self._write(subject, mark=mark, evidence=None, intent=None)

    async def prove(self, subject: Subject, how: Literal["created", "adopted"]) -> None:
        """Record ownership of the observed object. PostgreSQL has no creation time, so the current time is used."""
        server, now = self._host.server(), self._services.now
        uid = server.observed[subject].uid(server.uid)
        proof = Evidence(how=how, created_on=now, role=self._services.manager, time=now, uid=uid)
        await self._write(subject, evidence=proof, mark=None, intent=None)

    async def keep(self, subject: Subject, listing: Listing) -> None:
        """Record the deletion policy that applies once the spec no longer lists the object."""
        await self._write(subject, listing=listing)

    async def intend(self, subject: Subject, *, drop: bool) -> None:
        """Set or clear the intent to drop an owned object."""
        proof = self.evidence(subject)
        intent = Intent(statement="DROP", created_on=proof.created_on) if drop and proof else None
        await self._write(subject, intent=intent)

    async def release(self, subjects: Collection[Subject]) -> None:
        """Delete the claims, including their proof of ownership."""
        for subject in sorted(self.held.keys() & subjects):
            await self._services.store.delete(self.held.pop(subject))

    async def hand_over(self, heir: Holder) -> None:
        """Transfer all claims, with their proof of ownership, to another resource."""
        for subject, claim in list(self.held.items()):
            await self._write(subject, holder=claim_rules.hand_over(claim, heir, self._services.now).holder)

    async def _inherit(self, subject: Subject) -> None:
        """Copy proof of ownership from an earlier cluster. A PostgresCluster that reclaims retained data is a new
        account.
        """
        server = self._host.server()
        for claim in self._elsewhere:
            same = _subject(claim) == subject and subject in self.held
            if (
                same
                and standing(claim.spec, server.observed.get(subject), server.uid, requested=False) is Standing.OURS
            ):
                await self._write(subject, evidence=claim.spec.evidence)
                await self._services.store.delete(claim)

    async def _write(self, subject: Subject, **parts: object) -> None:
        claim = self.held[subject]
        if (spec := claim.spec.model_copy(update=parts)) != claim.spec:
            self.held[subject] = await self._services.store.replace(claim, spec)


def _subject(claim: Claim) -> Subject:
    identity = claim.spec.identity.identity
    return identity.namespace_class, identity.parts[0]
