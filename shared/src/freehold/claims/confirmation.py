"""The tokens of the annotation `freehold.dev/confirm`, and the rule that makes each work once.

A token is its time of issue and a short hash of each new value that it confirms, such as `20260301T101500Z-k5xq2mfa`.
It names no account, so one commit can serve several. It is valid if its time is in the past, and later than both the
creation of the object and the claim's `confirmedAt`.

Times are whole seconds on the API server's clock. If that clock is behind the times in the claim, the second after
them counts as the present. A new token is therefore always valid at once.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

from freehold.api.annotations import CONFIRM
from freehold.api.reasons import Blocked, Reason
from freehold.base.identity import digest
from freehold.claims.model import Claim, ClaimSpec, LifecycleRecord, ScriptRecord
from freehold.kube.conditions import get_conditions
from freehold.kube.objects import Object

_HASH_LENGTH = 8
_RESET_PREFIX = "0"
"""No `short_hash` has this character."""
_TIME_FORMAT = "%Y%m%dT%H%M%SZ"
_TOKEN = re.compile(r"([0-9]{8}T[0-9]{6}Z)-([a-z02-7]{8,1024})")
_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
_SECOND = timedelta(seconds=1)
_MAX_CLOCK_SKEW = timedelta(minutes=5)

_MAX_USED_ENTRIES = 2000
"""Limit of `ObjectRecord.used_entries`, because every controller caches all claims. No list in a spec is longer."""


def short_hash(text: str) -> str:
    """Return the hash by which a token names a value, and a claim a used entry."""
    return digest(text)[:_HASH_LENGTH]


def reset_hashes(names: Iterable[str]) -> frozenset[str]:
    """Return the hashes by which a token allows the reset of unknown properties, whatever their values."""
    return frozenset(_RESET_PREFIX + short_hash(each)[1:] for each in names)


@dataclass(frozen=True, slots=True)
class Token:
    """A value of the annotation. `hashes` has the `short_hash` of each confirmed value."""

    issued: datetime
    hashes: frozenset[str]

    @classmethod
    def parse(cls, text: str) -> Token | None:
        """Return the token, or None if the text is not one."""
        match = _TOKEN.fullmatch(text)
        if match is None or len(match[2]) % _HASH_LENGTH:
            return None
        try:
            issued = datetime.strptime(match[1], _TIME_FORMAT).replace(tzinfo=UTC)
        except ValueError:
            return None
        starts = range(0, len(match[2]), _HASH_LENGTH)
        return cls(issued, frozenset(match[2][each : each + _HASH_LENGTH] for each in starts))

    @classmethod
    def of(cls, annotations: Mapping[str, str]) -> Token | None:
        """Return the token in the annotations, or None if there is none or it is malformed."""
        return cls.parse(str(annotations.get(CONFIRM, "")))

    @property
    def value_hashes(self) -> frozenset[str]:
        """The hashes that follow from a spec, which are all but the `reset_hashes`."""
        return frozenset(each for each in self.hashes if not each.startswith(_RESET_PREFIX))

    def __str__(self) -> str:
        return f"{self.issued.astimezone(UTC):{_TIME_FORMAT}}-{''.join(sorted(self.hashes))}"


@dataclass(frozen=True, slots=True)
class Tokens:
    """The tokens of one resource.

    Attributes:
        now: The API server's time.
        given: The token in the annotation.
        offered: The tokens in the conditions. One that is still valid is offered again, so the status does not change.
    """

    now: datetime = _EPOCH
    given: Token | None = None
    offered: tuple[Token, ...] = ()

    @classmethod
    def of(cls, resource: Object, now: datetime) -> Tokens:
        """Read the tokens in the annotation and the conditions of a resource."""
        texts = (match[0] for each in get_conditions(resource) for match in _TOKEN.finditer(each.message or ""))
        return cls(now, Token.of(resource.annotations), tuple(filter(None, map(Token.parse, texts))))

    def valid(self, claim: ClaimSpec | None) -> Token | None:
        """Return the token in the annotation, or None unless its time is valid."""
        return self.given if self.given and self._is_valid(self.given, claim) else None

    def confirms(self, claim: ClaimSpec | None, hashes: frozenset[str]) -> bool:
        """Return True if the annotation confirms all these values."""
        token = self.valid(claim)
        return token is not None and hashes <= token.hashes

    def issue(self, claim: ClaimSpec | None, hashes: frozenset[str]) -> Token:
        """Return a valid token for these values."""
        for each in self.offered:
            if each.hashes == hashes and self._is_valid(each, claim):
                return each
        return Token(issue_time(claim, self.now), hashes)

    def request(self, claim: ClaimSpec | None, hashes: frozenset[str], reason: Reason, message: str) -> Blocked:
        """Return the blocker that asks for a confirmation. `message` ends with its purpose, as in `To confirm this`."""
        message += f", annotate the resource with {CONFIRM}={self.issue(claim, hashes)}."
        if self.given is None or not hashes <= self.given.hashes:
            return Blocked(reason, message)
        wait = self.given.issued - issue_time(claim, self.now)
        if wait <= timedelta(0):
            cause = "was used already, or is older than the creation, adoption or restore of the object"
            return Blocked(reason, f"The token in {CONFIRM} {cause}. {message}")
        # The clock of the issuer may be slightly ahead, and no event reports that the time has come.
        retry_after = wait if wait < _MAX_CLOCK_SKEW else None
        return Blocked(reason, f"The time in {CONFIRM} is in the future. {message}", retry_after=retry_after)

    def _is_valid(self, token: Token, claim: ClaimSpec | None) -> bool:
        earliest = _earliest(claim)
        return (earliest is None or earliest <= token.issued) and token.issued <= issue_time(claim, self.now)


def issue_time(claim: ClaimSpec | None, now: datetime) -> datetime:
    """Return the time of a new token. As `confirmedAt`, it ends all tokens that are valid now."""
    now = now.replace(microsecond=0)
    return max(now, _earliest(claim) or now)


def _earliest(claim: ClaimSpec | None) -> datetime | None:
    """Return the earliest time that a valid token can have, or None if there is no limit."""
    if claim is None:
        return None
    created = claim.created_on or (claim.proof.time if claim.proof else None)
    latest = max(filter(None, (created, _confirmed_at(claim))), default=None)
    return latest.replace(microsecond=0) + _SECOND if latest else None


def _confirmed_at(claim: ClaimSpec) -> datetime | None:
    record = claim.record
    return record.confirmed_at if isinstance(record, LifecycleRecord | ScriptRecord) else None


def with_tokens_used(claim: ClaimSpec, now: datetime) -> ClaimSpec:
    """Return the claim with a `confirmedAt` that ends all tokens issued so far, if its record has that field."""
    record = claim.record
    if not isinstance(record, LifecycleRecord | ScriptRecord):
        return claim
    return claim.with_record(type(record), confirmed_at=issue_time(claim, now))


def is_restored(claim: Claim) -> bool:
    """Return True if a claim was restored from a backup, and `with_tokens_used` has not been applied since.

    Such a claim is much newer than all that it records. One that a rename has moved has a new `holder.since`.
    """
    spec = claim.spec
    if claim.created is None or spec.proof is None:
        return False
    recorded = max(filter(None, (spec.proof.time, spec.holder.since, _confirmed_at(spec))))
    return claim.created > recorded + _MAX_CLOCK_SKEW


def unused_entries(claim: ClaimSpec | None, entries: Iterable[str]) -> list[str]:
    """Return the entries that may still act. See `AlterOptions.one_time_entries`."""
    used = frozenset(claim.object.used_entries or ()) if claim and claim.object else frozenset()
    return [each for each in entries if short_hash(each) not in used]


def with_entries_used(claim: ClaimSpec, entries: Iterable[str]) -> ClaimSpec:
    """Return the claim with a record that these entries must not act again."""
    added = [short_hash(each) for each in unused_entries(claim, entries)]
    if claim.object is None or not added:
        return claim
    return claim.with_lifecycle(used_entries=(*(claim.object.used_entries or ()), *added)[-_MAX_USED_ENTRIES:])
