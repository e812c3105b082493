"""Denies a new or edited User whose login name another user has after the change.

Login names are unique in an account, in any case. The default is the name with which a user is created, and a rename
keeps it. The dry run does not show altered values, so the end state is compared, whatever the order of the statements.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import AsyncIterator, Iterable, Iterator, Sequence

from freehold.base import sql
from freehold.base.identifiers import quote
from freehold.kube.objects import Key
from freehold.snowflake.client.client import SnowflakeClient
from freehold.snowflake.client.effects import Altered, Created, Effect
from freehold.snowflake.client.errors import SnowflakeError
from freehold.snowflake.client.settings import ConnectionSettings
from freehold.snowflake.kinds.principals.user import UserSpec
from freehold.snowflake.observer.object_listings import is_unusable
from freehold_cli.library.dry_run.changes import ObjectName
from freehold_cli.library.dry_run.reconciler import DryRun
from freehold_cli.library.planner.access.section import TAG, group_by_account
from freehold_cli.library.planning.output import PlanEntry


async def find_taken_login_names(
    snowflake: SnowflakeClient, run: DryRun, entries: Sequence[PlanEntry]
) -> AsyncIterator[tuple[Key, str]]:
    """Yield each denied resource with the reason. An account is listed once, and only if an edit sets a login name."""
    setting = [entry for entry in entries if any(_set_login_names(entry.effects))]
    edited = defaultdict[str, list[PlanEntry]](list)
    for entry in setting:
        if entry.edited:
            (account,) = await group_by_account(run, [entry], earlier=())
            edited[account.key].append(entry)
    for account in await group_by_account(run, setting, earlier=()):
        if account.key not in edited:
            continue
        login_names = await _list_login_names(snowflake, run, next(iter(account.logins)))
        login_names.update(_set_login_names(account.effects))
        users_by_login = defaultdict[str, set[str]](set)
        for user, login in login_names.items():
            users_by_login[login].add(user)
        for entry in edited[account.key]:
            for user, login in dict(_set_login_names(entry.effects)).items():
                if others := users_by_login[login] - {user}:
                    yield entry.resource, _explain(login, min(others))


def _set_login_names(effects: Iterable[Effect]) -> Iterator[tuple[str, str]]:
    """Yield each user that is created or gets another login name, with that login name."""
    for effect in effects:
        if not isinstance(effect, Created | Altered) or not isinstance(effect.spec, UserSpec):
            continue
        if isinstance(effect, Created) or any(diff.name == "loginName" for diff in effect.diffs):
            user = effect.target.parts[-1]
            yield user, (effect.spec.login_name or user).upper()


async def _list_login_names(snowflake: SnowflakeClient, run: DryRun, settings: ConnectionSettings) -> dict[str, str]:
    """Return the login names that the role can see, by the name that each user has after the dry run."""
    try:
        rows = await snowflake.query(settings, sql.keywords("SHOW USERS"), TAG)
    except SnowflakeError as error:
        if not is_unusable(error):
            raise
        return {}
    changes = run.snowflake.changes(settings)
    return {
        user.parts[-1]: str(row["login_name"]).upper()
        for row in rows
        if row.get("login_name") and (user := changes.to_current(ObjectName("USER", (str(row["name"]),))))
    }


def _explain(login: str, holder: str) -> str:
    problem = f"login name {login} is in use by user {quote(holder)}"
    if holder.upper() != login:
        problem += " (a user keeps its login name when it is renamed)"
    return f"{problem}. Set another spec.loginName, or give that user another login name"
