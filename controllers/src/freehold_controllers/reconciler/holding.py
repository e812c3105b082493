"""State transitions of a held claim.

Each transition is one compare-and-set, so concurrent writers cannot cause it to be lost or applied twice.
"""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Literal

from freehold.claim_contest import Held, acquire
from freehold.claim_rules import hand_over
from freehold.claim_store import ClaimStore
from freehold.claims import Claim, ClaimSpec, Evidence, Holder, Intent, Mark, Progress, new_claim
from freehold.identity import Identity, Name
from freehold.observation import Observation


class Holding:
    """A claim held during one reconcile.

    Every write raises `freehold.kube.errors.Conflict` if the claim has changed since it was read.
    """

    def __init__(self, store: ClaimStore, claim: Claim) -> None:
        self._store = store
        self._claim = claim

    @property
    def spec(self) -> ClaimSpec:
        return self._claim.spec

    async def begin_attempt(self, now: datetime, within: timedelta, holds: str | None = None) -> None:
        """Record a create attempt before the CREATE is sent.

        Args:
            now: Snowflake's current time.
            window: Time from `now` during which the statement may still take effect.
            value_hash: For a binding, the `desired_value_hash` of the value being set.
        """
        earlier = self.spec.mark
        attempt, since = (earlier.attempt, earlier.since) if earlier else (0, None)
        unknown = earlier.holds if earlier and since else None
        await self._write(
            mark=Mark(
                attempt=attempt + 1, since=since or now, until=now + within, outcome="sent", holds=_with(unknown, holds)
            )
        )

    async def refuse_attempt(self, earlier: Mark | None) -> None:
        """Record that the latest attempt created nothing. Earlier attempts with an unknown outcome stay unknown.

        Args:
            previous: The create attempt that was recorded before `begin_attempt`.
        """
        attempt = self.spec.mark.attempt if self.spec.mark else 1
        unknown = earlier or Mark(attempt=0, outcome="refused")
        await self._write(mark=unknown.model_copy(update={"attempt": attempt, "outcome": "refused"}))

    async def record(
        self,
        how: Literal["created", "adopted"],
        seen: Observation,
        role: str,
        now: datetime,
        *,
        provider: str | None = None,
        force_new: str | None = None,
        holds: str | None = None,
    ) -> None:
        """Record proof of ownership, which settles all create attempts and clears the intent.

        Args:
            role: Role that created or adopted the object.
            now: Snowflake's current time.
            provider: ProviderConfig that was used, as `<namespace>/<name>`.
            force_new: The resource's force-new annotation. It is recorded as used only if the object was created.
            value_hash: For a binding, the hash of its value.
        """
        attempt = self.spec.mark.attempt if self.spec.mark else 1
        carried_out = self.spec.evidence.force_new if self.spec.evidence else None
        # Keep the used force-new value on adoption. Otherwise the same annotation would drop the adopted object.
        done = force_new if how == "created" else carried_out
        evidence = Evidence(
            how=how,
            created_on=seen.created_on,
            role=role,
            time=now,
            provider=provider,
            force_new=done,
            holds=_with(None, holds),
        )
        await self._write(evidence=evidence, mark=Mark(attempt=attempt, outcome="done"), intent=None)

    async def refill(self, held: str | None, put: str | None) -> None:
        """Record that both the current and the new value of a binding are ours, before the value is replaced."""
        evidence = self.spec.evidence
        if evidence and put and put not in (evidence.holds or ()):
            await self._write(evidence=evidence.model_copy(update={"holds": _with(_with(None, held), put)}))

    async def refilled(self, held: str | None) -> None:
        """Record that only the current value of a binding is ours, after a rebind has succeeded or failed."""
        evidence = self.spec.evidence
        if evidence and evidence.holds and held in evidence.holds and len(evidence.holds) > 1:
            await self._write(evidence=evidence.model_copy(update={"holds": [held]}))

    @property
    def uid(self) -> str:
        return self._claim.uid

    async def intend(self, statement: Literal["DROP", "RECREATE"], created_on: datetime) -> None:
        """Record the intent to drop the object before the DROP is sent.

        Args:
            statement: RECREATE if a CREATE of the same name follows, otherwise DROP.
            created_on: Identifies the object instance to drop.
        """
        await self._write(intent=Intent(statement=statement, created_on=created_on))

    async def withdraw(self) -> None:
        """Clear the intent once the statement is known to have had no effect."""
        await self._write(intent=None)

    async def beside(self, namespace_class: str, parts: tuple[str, ...]) -> Holding | None:
        """Claim another object in the same account for the same holder, until `release` is called.

        After a crash, the claim can be taken over once the grace period ends, because its holder does not resolve to
        the object.

        Returns:
            None if another resource holds the claim or may hold it.
        """
        account = self.spec.identity.account
        holder = self.spec.holder.model_copy(update={"since": None})
        asked = new_claim(Identity(account.key, namespace_class, Name(parts)), account.name, holder)
        outcome = await acquire(self._store, asked)
        return Holding(self._store, outcome.claim) if isinstance(outcome, Held) else None

    async def suspend(self, names: tuple[str, ...]) -> None:
        """Record the quoted names of objects about to be suspended. An empty tuple records that all were resumed."""
        if names != (self.spec.suspended or ()):
            await self._write(suspended=names or None)

    async def progress(self, progress: Progress | None) -> None:
        """Record the progress of a SQL script."""
        await self._write(progress=progress)

    async def record_run(self, evidence: Evidence) -> None:
        """Record that all statements of a script have run, or that their existing effect was adopted."""
        await self._write(evidence=evidence, progress=None)

    async def begin_anew(self) -> None:
        """Record that the script was reverted, so that it runs again from the first statement."""
        await self._write(evidence=None, intent=None, progress=Progress(purpose="execute"))

    async def hand_over(self, to: Holder) -> None:
        """Transfer the claim, including its proof of ownership, to another resource."""
        self._claim = await self._store.replace(self._claim, hand_over(self._claim, to, self._store.now()))

    async def give_up(self) -> None:
        """Delete the claim, provided it has not changed since it was read."""
        await self._store.delete(self._claim)

    async def _write(self, **changes: Evidence | Mark | Intent | Progress | tuple[str, ...] | None) -> None:
        self._claim = await self._store.replace(self._claim, self.spec.model_copy(update=changes))


def _with(holds: list[str] | None, further: str | None) -> list[str] | None:
    return [*(holds or ()), further] if further and further not in (holds or ()) else holds
