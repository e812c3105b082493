"""The finding on keys and tokens without recorded use. Pure."""

from __future__ import annotations

from collections.abc import Iterator

from freehold_cli.commands.report.finding import Finding, Rows, Severity
from freehold_cli.library.account.snapshot import KEY_PAIR, TOKEN, Snapshot, User
from freehold_cli.library.account.usage.credentials import LEGACY_KEYS, UnusedCredentials

_NOT_KNOWN = "not known"
_ASK = "Ask the owner of each whether it is still needed. A yearly job or a standby system may depend on it."
_LOOK_UP = (
    "If the use is not known, compare the user's last login, or look for the user in ACCOUNT_USAGE.LOGIN_HISTORY, "
    "where FIRST_AUTHENTICATION_FACTOR shows how each login was made."
)


def find_unused_credentials(snapshot: Snapshot, unused: UnusedCredentials) -> Finding:
    """Return the finding of `--usage`. ACCOUNT_USAGE may still have the credentials of a dropped user."""
    users = {user.parts[0]: user for user in snapshot.users}
    rows = Rows()
    for credential in unused.credentials:
        if user := users.get(credential.user):
            last_used = str(credential.last_used_on or f"no recorded use since {unused.since}")
            rows.append((user.principal, credential.type, credential.name, last_used, _last_login(user)))
    for user in snapshot.users if unused.unknown else ():
        rows += ((user.principal, *key, _NOT_KNOWN, _last_login(user)) for key in _find_unknown(user, unused))
    since = f" since {unused.since}" if unused.since else ""
    description = f"These active key pairs and tokens have no recorded use{since}. Newer ones are left out."
    return Finding(
        "unused-credentials",
        Severity.LOW,
        "Keys and tokens without recorded use",
        f"{description} Those whose use is not known are all listed." if unused.unknown else description,
        f"{_ASK} {_LOOK_UP}" if unused.unknown else _ASK,
        ("User", "Type", "Name", "Last used", "Last login of the user"),
        rows,
        unused.unknown,
    )


def _find_unknown(user: User, unused: UnusedCredentials) -> Iterator[tuple[str, str]]:
    """Yield the type and the name of each credential whose use is not known.

    Those are the keys in RSA_PUBLIC_KEY and RSA_PUBLIC_KEY_2, or all if the query of the last use has failed.
    """
    if unused.since:
        yield from (each.key for each in user.credentials if each.type == KEY_PAIR and each.name in LEGACY_KEYS)
        return
    for credential_type in (KEY_PAIR, TOKEN):
        listed = [credential for credential in user.credentials if credential.type == credential_type]
        yield from (credential.key for credential in listed if not credential.disabled)
        if not listed and user.details and user.details.flags[credential_type]:
            yield credential_type, _NOT_KNOWN


def _last_login(user: User) -> str:
    return user.details.last_login_day if user.details else _NOT_KNOWN
