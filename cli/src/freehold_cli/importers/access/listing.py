"""The SHOW GRANTS statements that read an account, and the record of those that were cut or rejected.

Source: "SHOW GRANTS" in the Snowflake SQL reference.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from freehold.base import sql
from freehold.base.identifiers import qualified_as_needed
from freehold.base.sql import Sql
from freehold.snowflake.client.errors import NOT_VISIBLE_NUMBERS, SnowflakeError
from freehold.snowflake.client.reads.show_cache import SHOW_ROW_LIMIT
from freehold.snowflake.client.reads.user_grantees import with_exact_users
from freehold.snowflake.kinds.common.grant_rows import show_grants_of, show_grants_on, show_grants_to
from freehold.snowflake.kinds.grants.access_grants import Grant, parse_future_row
from freehold.snowflake.model.observation import Row
from freehold_cli.importers.access.held import HeldGrant, Principal, parse_held, parse_holder, parse_member
from freehold_cli.importers.inventory import is_rejection
from freehold_cli.importers.reader import AccountReader


class GrantReader:
    """Reads grants. A listing that is cut or rejected is recorded, and the rows that were read are still returned.

    All methods raise SnowflakeError if the login fails or Snowflake is unavailable.

    Attributes:
        hidden: The listings that the role may not read, each as a phrase such as `grants to ROLE R`.
        failed: The reason for each other listing that is incomplete, by its phrase.
        cut: The grantees whose SHOW GRANTS TO reached the row limit.
        incomplete: The grantees and roles that any of these listings is about.
    """

    def __init__(self, reader: AccountReader) -> None:
        self._reader = reader
        self.hidden: set[str] = set()
        self.failed: dict[str, str] = {}
        self.cut: set[Principal] = set()
        self.incomplete: set[Principal] = set()

    @property
    def problems(self) -> list[str]:
        """One sorted sentence for each incomplete listing."""
        reasons = {**dict.fromkeys(self.hidden, f"role {self._reader.session.role} cannot see them"), **self.failed}
        return [f"{subject}: {reason}" for subject, reason in sorted(reasons.items())]

    async def grants_to(self, grantee: Principal) -> list[HeldGrant]:
        """Return the privileges, roles and future grants of a grantee."""
        rows = await self._read(show_grants_to(grantee.part), f"grants to {grantee}", grantee)
        if len(rows or ()) == SHOW_ROW_LIMIT:
            self.cut.add(grantee)
        if rows is not None and grantee.is_role:
            query = show_grants_to(grantee.part, future=True)
            rows = (*rows, *(await self._read(query, f"future grants to {grantee}", grantee) or ()))
        return merge(parse_held(grantee, row) for row in rows or ())

    async def members_of(self, role: Principal) -> list[HeldGrant]:
        """Return the grants of a role to users, roles and shares."""
        rows = await self._read(show_grants_of(role.part), f"members of {role}", role)
        return merge(parse_member(role, row) for row in await with_exact_users(rows or (), self._reader.query))

    async def grants_on(self, securable: Grant) -> list[HeldGrant]:
        """Return the grants to all grantees on the object of a grant."""
        subject = f"grants on {securable.type} {qualified_as_needed(securable.parts)}"
        rows = await self._read(show_grants_on(securable.securable), subject)
        return merge(parse_holder(securable, row) for row in await with_exact_users(rows or (), self._reader.query))

    async def future_types_in(self, schema: tuple[str, ...]) -> set[str] | None:
        """Return the types on which any role has a future grant in a schema, or None if they are not known."""
        query = sql.sql("SHOW FUTURE GRANTS IN SCHEMA {name}", name=sql.identifier(*schema))
        rows = await self._read(query, f"future grants in SCHEMA {qualified_as_needed(schema)}")
        grants = [parse_future_row(row) for row in rows or ()]
        is_complete = rows is not None and len(rows) != SHOW_ROW_LIMIT and all(grants)
        return {each.type for each in grants if each} if is_complete else None

    async def _read(self, query: Sql, subject: str, principal: Principal | None = None) -> Sequence[Row] | None:
        rows = None
        try:
            rows = await self._reader.query(query)
        except SnowflakeError as error:
            if not is_rejection(error):
                raise
            if error.number in NOT_VISIBLE_NUMBERS:
                self.hidden.add(subject)
            else:
                self.failed[subject] = str(error)
        if len(rows or ()) == SHOW_ROW_LIMIT:
            self.failed[subject] = f"SHOW GRANTS returned only the first {SHOW_ROW_LIMIT:,} rows"
        if principal and (rows is None or subject in self.failed):
            self.incomplete.add(principal)
        return rows


def merge(grants: Iterable[HeldGrant]) -> list[HeldGrant]:
    """Return each grant once. Snowflake lists it once for each grantor, and any of them may give the grant option."""
    merged: dict[tuple[Principal, Grant], HeldGrant] = {}
    for each in grants:
        key = each.grantee, each.grant.canonical
        first = merged.setdefault(key, each)
        if first is not each:
            grant_option, built_in = first.grant_option or each.grant_option, first.built_in or each.built_in
            merged[key] = first._replace(grant_option=grant_option, built_in=built_in)
    return list(merged.values())
