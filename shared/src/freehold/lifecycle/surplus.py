from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass

from freehold.claims import Claim
from freehold.identity import Binding, Identity


@dataclass(frozen=True, slots=True)
class StaleClaims:
    """Claims of a resource for identities that it no longer resolves to.

    Attributes:
        unused: Claims with no recorded object. They are released.
        bound: Bindings that may be set. They are unbound.
        pinned: Objects, or bindings in another account. They block the resource from managing anything else.
    """

    unused: tuple[Claim, ...]
    bound: tuple[Claim, ...]
    pinned: tuple[Claim, ...]


def find_stale_claims(held: Sequence[Claim], identities: Sequence[Identity]) -> StaleClaims:
    """Classify the claims of a resource that match none of its current identities.

    Args:
        held: All claims of the resource.
        identities: Current identities of the resource, all in one account.
    """
    current, accounts = {each.hash for each in identities}, {each.account for each in identities}
    stale = [each for each in held if each.name not in current]
    owning = [each for each in stale if each.spec.may_own_object]
    bound = [each for each in owning if _is_binding_in(each, accounts)]
    return StaleClaims(
        unused=tuple(each for each in stale if each not in owning),
        bound=tuple(bound),
        pinned=tuple(each for each in owning if each not in bound),
    )


def _is_binding_in(claim: Claim, accounts: Collection[str]) -> bool:
    identity = claim.spec.identity.identity
    return isinstance(identity.name, Binding) and identity.account in accounts
