"""The claims of a PostgresDatabase to its databases and roles, and each step of their lives."""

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
"""A database or role: namespace class and name."""


class Holdings:
    """What one resource holds. Methods that write raise `Conflict` where a claim has changed since it was read.

    Attributes:
        holder: the resource.
        held: its claims on the cluster.
    """

    def __init__(self, host: Host, holder: Holder) -> None:
        self.holder = holder
        self.held: dict[Subject, Claim] = {}
        self._host = host
        self._services = host.services
        self._account = account_by(host.found) if host.found else None
        self._elsewhere: list[Claim] = []

    async def read(self) -> None:
        """Read them. Without the PostgresCluster, those on any of its name count."""
        cluster = f"{self._host.key.namespace}/{self._host.key.name}"
        for claim in await self._services.store.of_holder(self.holder):
            account = claim.spec.identity.account
            if account.key == self._account.key if self._account else account.name == cluster:
                self.held[_subject(claim)] = claim
            else:
                self._elsewhere.append(claim)

    def evidence(self, subject: Subject) -> Evidence | None:
        """How something came to be ours; None where it hasn't."""
        return self.held[subject].spec.evidence if subject in self.held else None

    def telling(self, subject: Subject) -> bool:
        """Whether something may be ours by now."""
        return subject in self.held and self.held[subject].spec.telling

    def marked(self, subject: Subject) -> bool:
        """Whether something wasn't there, and may have been asked for since."""
        return subject in self.held and self.held[subject].spec.mark is not None

    def standing(self, subject: Subject, *, requested: bool = False) -> Standing:
        """What something on the server is to us: see `evidence.standing`."""
        server, claim = self._host.server(), self.held.get(subject)
        return standing(claim.spec if claim else None, server.observed.get(subject), server.uid, requested=requested)

    async def hold(self, subject: Subject) -> None:
        """Claim something, as admission has unless it was down or the cluster came later.

        Raises:
            Undone: another resource holds it.
        """
        if subject not in self.held and (account := self._account):
            identity = Identity(account.key, subject[0], Name((subject[1],)))
            self.held[subject] = await claims.hold(self._services, self._host.key, self.holder, identity, account.name)

    async def settle(self, subject: Subject, *, requested: bool) -> Standing:
        """As `standing`, and keep in the claim what has come of a request: the answer is never MADE."""
        await self._inherit(subject)
        stands = self.standing(subject, requested=requested)
        if stands is Standing.MADE:
            await self.prove(subject, "created")
            return Standing.OURS
        if stands is Standing.FOREIGN and subject in self.held:
            await self._write(subject, mark=None)
        return stands

    async def mark(self, subject: Subject) -> None:
        """Keep that something wasn't there, before it is asked for."""
        if not self.marked(subject):
            mark = Mark(attempt=1, since=self._services.now, outcome="sent")
            await self._write(subject, mark=mark, evidence=None, intent=None)

    async def prove(self, subject: Subject, how: Literal["created", "adopted"]) -> None:
        """Keep that what is there is ours. PostgreSQL doesn't tell when it was made."""
        server, now = self._host.server(), self._services.now
        uid = server.observed[subject].uid(server.uid)
        proof = Evidence(how=how, created_on=now, role=self._services.manager, time=now, uid=uid)
        await self._write(subject, evidence=proof, mark=None, intent=None)

    async def keep(self, subject: Subject, listing: Listing) -> None:
        """Keep what is to become of something once it is no longer listed."""
        await self._write(subject, listing=listing)

    async def intend(self, subject: Subject, *, drop: bool) -> None:
        """Keep that what is ours is about to be dropped, or no longer."""
        proof = self.evidence(subject)
        intent = Intent(statement="DROP", created_on=proof.created_on) if drop and proof else None
        await self._write(subject, intent=intent)

    async def release(self, subjects: Collection[Subject]) -> None:
        """Give up claims, with their evidence."""
        for subject in sorted(self.held.keys() & subjects):
            await self._services.store.delete(self.held.pop(subject))

    async def hand_over(self, heir: Holder) -> None:
        """Give all claims, with their evidence, to another resource."""
        for subject, claim in list(self.held.items()):
            await self._write(subject, holder=claim_rules.hand_over(claim, heir, self._services.now).holder)

    async def _inherit(self, subject: Subject) -> None:
        """A PostgresCluster that has taken retained servers back is another account; what was proven there holds."""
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
