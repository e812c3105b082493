"""The dependencies of views for the rules of a plan: from the nightly file, or else from the account."""

from __future__ import annotations

from typing import NamedTuple

from freehold.base.text import format_time
from freehold.snowflake.client.errors import SnowflakeError
from freehold_cli.library.account.gaps import raise_if_login_lost
from freehold_cli.library.account.nightly import Nightly
from freehold_cli.library.account.reader import AccountReader
from freehold_cli.library.account.view_dependencies import read_view_dependencies
from freehold_cli.library.views import ViewDependencies


class KnownViews(NamedTuple):
    """The dependencies, and a phrase for the views that their source cannot have."""

    dependencies: ViewDependencies
    missing: str


async def read_known_views(nightly: Nightly, reader: AccountReader, *, may_gain: bool) -> KnownViews | None:
    """Return None if there is no usable file, and the login may not read the dependencies or the query fails.

    The query resumes a warehouse, so a plan that only takes access away does not send it.

    Raises:
        LoginFailed: The login is lost.
    """
    recorded = nightly.parse_views()
    if nightly.file and recorded is not None:
        return KnownViews(
            recorded, f"Views that are newer than the nightly file of {format_time(nightly.file.taken_at)}"
        )
    try:
        current = await read_view_dependencies(reader) if may_gain else None
    except SnowflakeError as error:
        raise_if_login_lost(error)
        return None
    return None if current is None else KnownViews(current, "Views that were created or redefined in the last 3 hours")
