"""GRANT and REVOKE of roles.

https://docs.snowflake.com/en/sql-reference/sql/grant-role
"""

import re
from dataclasses import dataclass

from freehold_devstack.snowflake.catalog.access import SYSTEM_ROLE_GRANTS
from freehold_devstack.snowflake.catalog.model import (
    MILLISECONDS_PER_DAY,
    MILLISECONDS_PER_MINUTE,
    Context,
    StatementForm,
)
from freehold_devstack.snowflake.catalog.store import PUBLIC, CatalogObject, Grant
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.conversions import convert
from freehold_devstack.snowflake.sql.datatypes import DataType
from freehold_devstack.snowflake.sql.parser import Parser
from freehold_devstack.snowflake.sql.results import DONE, ResultSet, status
from freehold_devstack.snowflake.statements.grants import privileges, shares
from freehold_devstack.snowflake.statements.grants.privileges import USAGE, find_grantor, revocable_grants
from freehold_devstack.snowflake.statements.grants.targets import DATABASE_ROLE, ROLE, SHARE, USER, Grantee

_UNITS = {"MINUTE": MILLISECONDS_PER_MINUTE, "HOUR": 60 * MILLISECONDS_PER_MINUTE, "DAY": MILLISECONDS_PER_DAY}
_INTERVAL = re.compile(rf"0*([1-9][0-9]*) +({'|'.join(_UNITS)})S?")
_TIMESTAMP = re.compile(r"\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(Z|[+-]\d\d:\d\d)")


@dataclass(frozen=True)
class Expiration:
    """{ FOR INTERVAL '<value>' | UNTIL '<value>' } [RESET EXPIRATION]. `keywords` precede the value."""

    keywords: str
    value: str
    reset: bool

    def __str__(self) -> str:
        return f"{self.keywords} '{self.value}'{' RESET EXPIRATION' if self.reset else ''}"

    def end(self, context: Context) -> int:
        """Return the milliseconds since the Unix epoch.

        Raises:
            SqlError: The value is invalid, has no time zone, or is not in the future.
        """
        if self.keywords == "UNTIL":
            if not _TIMESTAMP.fullmatch(self.value):
                raise errors.unnumbered(f"Invalid timestamp '{self.value}' for a role grant. It needs a time zone.")
            end = convert(self.value, DataType("VARCHAR"), DataType("TIMESTAMP_LTZ", (3,)), "UTC")
            if not isinstance(end, int) or end <= context.now:
                raise errors.unnumbered(f"The expiration '{self.value}' of a role grant must be in the future.")
            return end
        if not (interval := _INTERVAL.fullmatch(self.value.upper())):
            raise errors.unnumbered(f"Invalid interval '{self.value}' for a role grant.")
        return context.now + int(interval[1]) * _UNITS[interval[2]]


def parse_expiration(parser: Parser) -> Expiration | None:
    """Parse the end of GRANT ROLE … TO USER. Return None for a permanent grant."""
    for keywords in ("FOR INTERVAL", "UNTIL"):
        if parser.accept(*keywords.split()):
            return Expiration(keywords, parser.string(), parser.accept("RESET", "EXPIRATION"))
    return None


def _resolve_granted_role(context: Context, role: Grantee, verb: str) -> CatalogObject:
    """Resolve the granted role. Unlike the grantee, it must be visible to the session.

    Raises:
        SqlError: 002003.
    """
    return context.resolve(context.types[role.kind], role.name, verb)


@dataclass(frozen=True)
class GrantRole:
    """GRANT { ROLE | DATABASE ROLE } <role> TO <grantee> [WITH GRANT OPTION | <expiration>]."""

    role: Grantee
    grantee: Grantee
    grant_option: bool
    expiration: Expiration | None = None

    @property
    def form(self) -> StatementForm:
        option = " WITH GRANT OPTION" if self.grant_option else ""
        expiration = f" {self.expiration}" if self.expiration else ""
        return StatementForm("GRANT", self.role.kind, self.role.name, f"TO {self.grantee}{option}{expiration}")

    def execute(self, context: Context) -> ResultSet:
        if self.expiration and (self.role.kind, self.grantee.kind) != (ROLE, USER):
            raise errors.timed_grant_not_supported()
        if self.role.kind == ROLE and self.role.name == (PUBLIC,):
            self.grantee.resolve(context, "GRANT")
            return status(
                "Granting role PUBLIC has no effect.  Every user and role has role PUBLIC implicitly granted."
            )
        role = _resolve_granted_role(context, self.role, "GRANT")
        grantee = self.grantee.resolve(context, "GRANT")
        grantor_id = find_grantor(context, role, USAGE)
        if grantor_id is None:
            raise context.insufficient("OWNERSHIP", role)
        self._check(context, role, grantee)
        end = self.expiration.end(context) if self.expiration else None
        grant = Grant(USAGE, role.id, grantee.id, grantor_id, context.now, self.grant_option, expires_on=end)
        existing = context.catalog.get_grant(grant.key)
        if existing and self._changes_expiration(existing.expires_on, end):
            if existing.expires_on is None and _is_only_permanent_administrator(context, role, existing):
                raise errors.only_administrator(context.format_path(grantee))
            context.catalog.grant(grant)
        else:
            privileges.add_grant(context, grant)
        return DONE

    def _changes_expiration(self, old: int | None, new: int | None) -> bool:
        """Return whether a repeated grant replaces the existing one, and with it its created_on. None is permanent.

        RESET EXPIRATION sets exactly the new value. Without it, the longer grant wins.
        """
        if self.expiration and self.expiration.reset:
            return old != new
        return old is not None and (new is None or new > old)

    def _check(self, context: Context, role: CatalogObject, grantee: CatalogObject) -> None:
        name, grantee_name = context.format_path(role), context.format_path(grantee)
        if grantee.id in _with_granted_roles(context, role.id):
            raise errors.unnumbered(f"Role '{name}' cannot be granted to '{grantee_name}': roles would form a cycle.")
        if grantee.kind == SHARE:
            shares.check_role(context, grantee, role)
        if grantee.kind != DATABASE_ROLE:
            return
        if grantee.parent != role.parent:
            raise errors.unnumbered(
                f"Database role '{name}' can't be granted to one of another database, '{grantee_name}'."
            )
        if shares.is_granted_to_share(context, grantee):
            raise errors.unnumbered(f"Cannot grant a database role to '{grantee_name}', which is granted to a share.")


@dataclass(frozen=True)
class RevokeRole:
    """REVOKE [GRANT OPTION FOR] { ROLE | DATABASE ROLE } <role> FROM <grantee> [RESTRICT | CASCADE]."""

    role: Grantee
    grantee: Grantee
    option_only: bool
    cascade: bool

    @property
    def form(self) -> StatementForm:
        option = "GRANT OPTION " if self.option_only else ""
        cascade = " CASCADE" if self.cascade else ""
        return StatementForm("REVOKE", self.role.kind, self.role.name, f"{option}FROM {self.grantee}{cascade}")

    def execute(self, context: Context) -> ResultSet:
        role = _resolve_granted_role(context, self.role, "REVOKE")
        grantee = self.grantee.resolve(context, "REVOKE")
        if grantee.kind == ROLE and (role.name, grantee.name) in SYSTEM_ROLE_GRANTS:
            raise errors.system_role(role.name, "REVOKE")
        grants = [grant for grant in context.catalog.grants_on(role) if grant.to == grantee.id]
        to_revoke = revocable_grants(context, role, grants)
        if not to_revoke and find_grantor(context, role, USAGE) is None:
            raise context.insufficient("OWNERSHIP", role)
        counts = privileges.revoke_grants(context, role, to_revoke, option_only=self.option_only, cascade=self.cascade)
        if counts.skipped:
            raise errors.dependents_skipped(counts.revoked, counts.skipped)
        return DONE


def _is_only_permanent_administrator(context: Context, role: CatalogObject, grant: Grant) -> bool:
    """Return whether a grant is the only permanent one of ACCOUNTADMIN."""
    if role.name != "ACCOUNTADMIN":
        return False
    memberships = (other for other in context.catalog.grants_on(role) if other.privilege == USAGE)
    return all(other.key == grant.key or other.expires_on is not None for other in memberships)


def _with_granted_roles(context: Context, role: int) -> set[int]:
    """Return the IDs of a role and of those granted to it at any depth. The implicit PUBLIC closes no cycle."""
    found, latest = set[int](), {role}
    while latest:
        found |= latest
        latest = {granted for each in latest for granted in context.catalog.granted_roles(each)} - found
    return found
