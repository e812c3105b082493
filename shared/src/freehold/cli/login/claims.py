"""The claims on the account of a login."""

from __future__ import annotations

from freehold.catalog.resolve import claim_store
from freehold.claims.model import Claim
from freehold.cli.claim_search import search_claims
from freehold.cli.login.session import Login


async def read_claims(login: Login) -> list[Claim]:
    """Return the claims on the account, or none without a cluster. Raise ApiError if they cannot be listed."""
    if login.cluster is None:
        return []
    key = login.reader.session.key
    return await search_claims(claim_store(login.cluster), lambda spec: spec.identity.account.key == key)
