"""Authentication, password and session policies that are set on the account or a user, and their precedence.

https://docs.snowflake.com/en/user-guide/authentication-policies#authentication-policy-precedence
"""

from collections.abc import Iterator
from dataclasses import dataclass

from freehold_devstack.snowflake.catalog.store import Catalog, CatalogObject

AUTHENTICATION, PASSWORD, SESSION = POLICY_KINDS = ("AUTHENTICATION POLICY", "PASSWORD POLICY", "SESSION POLICY")

USER_TYPES = ("PERSON", "SERVICE")
"""User types for which the account can have a separate authentication or session policy."""


@dataclass(frozen=True)
class Attachment:
    """A policy on the account or a user. `user_type` is empty unless it is set FOR ALL <type> USERS."""

    policy: CatalogObject
    holder: CatalogObject
    user_type: str = ""


def property_name(kind: str, user_type: str = "") -> str:
    """Return the property of the account or a user that stores the ID of its policy."""
    return f"{kind} FOR ALL {user_type} USERS" if user_type else kind


def attachments_on(catalog: Catalog, holder: CatalogObject, kind: str) -> Iterator[Attachment]:
    """Yield the policies that are set directly on the account or a user, the most specific first."""
    for user_type in (*USER_TYPES, ""):
        policy = holder.properties.get(property_name(kind, user_type))
        if isinstance(policy, int):
            yield Attachment(catalog[policy], holder, user_type)


def all_attachments(catalog: Catalog) -> Iterator[Attachment]:
    """Yield the policies on the account and on all users."""
    for holder in (catalog.account, *catalog.members("USER")):
        for kind in POLICY_KINDS:
            yield from attachments_on(catalog, holder, kind)


def effective_attachment(catalog: Catalog, user: CatalogObject, kind: str) -> Attachment | None:
    """Return the user's own policy, else the account's for its type, else the account's. None if there is none."""
    user_type = str(user.properties.get("TYPE") or "PERSON")
    candidates = (*attachments_on(catalog, user, kind), *attachments_on(catalog, catalog.account, kind))
    return next((each for each in candidates if each.user_type in ("", user_type)), None)
