"""The facts on the page of a user. One that was not read says so, because a blank would look like "none"."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from datetime import UTC, datetime

from freehold_cli.library.account.snapshot import User, UserCredential

NOT_KNOWN = "not known"
NO_CREDENTIAL = "None in Snowflake; single sign-on is not shown"

Fact = tuple[str, str | list[str]]


def describe_user(user: User, unknown_flags: Collection[str]) -> Iterator[Fact]:
    """Yield the name and the value of each fact. `unknown_flags` are those of the snapshot."""
    details = user.details
    if details is None:
        listed = [*map(_describe_credential, user.credentials), "others are not known"]
        yield "Credentials", listed if user.credentials else [NOT_KNOWN]
        for name in ("State", "Login name", "Email", "Type", "MFA", "Last login"):
            yield name, NOT_KNOWN
        yield "Details", "hidden from the login of this report"
        return
    named = {credential.type for credential in user.credentials}
    credentials = [flag for flag, is_set in details.flags.items() if is_set and flag not in named]
    credentials += map(_describe_credential, user.credentials)
    credentials += (f"{flag}: {NOT_KNOWN}" for flag in unknown_flags)
    yield "State", "disabled" if details.disabled else "enabled"
    yield "Display name", details.display_name
    # Every user has a login name. A snapshot without it has no email addresses either.
    yield "Login name", details.login_name or NOT_KNOWN
    yield "Email", details.email if details.login_name else NOT_KNOWN
    yield "Type", details.type or "not set"
    yield "Default role", details.default_role
    yield "Credentials", credentials or [NO_CREDENTIAL]
    yield "MFA", "enrolled" if details.has_mfa else "not enrolled"
    yield "Last login", format_time(details.last_login) if details.last_login else "never"


def _describe_credential(credential: UserCredential) -> str:
    remarks = (
        "disabled" if credential.disabled else "",
        f"role {credential.role}" if credential.role else "",
        f"until {credential.expires_on.astimezone(UTC):%Y-%m-%d}" if credential.expires_on else "",
    )
    return f"{credential} ({'; '.join(filter(None, remarks))})" if any(remarks) else str(credential)


def format_time(time: datetime) -> str:
    """Return a time as the page shows it."""
    return f"{time.astimezone(UTC):%Y-%m-%d %H:%M} UTC"
