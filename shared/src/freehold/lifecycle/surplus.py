from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass

from freehold.claims import Claim
from freehold.identity import Identity, Slot


@dataclass(frozen=True, slots=True)
class Surplus:
    """Claims of a resource for identities that it no longer resolves to.

    Attributes:
        unused: Claims with no recorded object. They are released.
        bound: Bindings that may be set. They are unbound.
        pinned: Objects, or bindings in another account. They block the resource from managing anything else.
    """

    idle: tuple[Claim, ...]
    filled: tuple[Claim, ...]
    pinned: tuple[Claim, ...]


def surplus_of(held: Sequence[Claim], identities: Sequence[Identity]) -> Surplus:
    """Classify the claims of a resource that match none of its current identities.

    Args:
        held: All claims of the resource.
        identities: Current identities of the resource, all in one account.
    """
    wanted, accounts = {each.hash for each in identities}, {each.account for each in identities}
    others = [each for each in held if each.name not in wanted]
    telling = [each for each in others if each.spec.telling]
    filled = [each for each in telling if _is_slot_in(each, accounts)]
    return Surplus(
        idle=tuple(each for each in others if each not in telling),
        filled=tuple(filled),
        pinned=tuple(each for each in telling if each not in filled),
    )


def _is_slot_in(claim: Claim, accounts: Collection[str]) -> bool:
    identity = claim.spec.identity.identity
    return isinstance(identity.name, Slot) and identity.account in accounts
