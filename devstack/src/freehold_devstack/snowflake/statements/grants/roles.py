"""GRANT and REVOKE of roles."""

from dataclasses import dataclass

from freehold_devstack.snowflake.catalog.access import SYSTEM_ROLE_GRANTS
from freehold_devstack.snowflake.catalog.model import Context, StatementForm
from freehold_devstack.snowflake.catalog.store import PUBLIC, CatalogObject, Grant
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.results import DONE, ResultSet, status
from freehold_devstack.snowflake.statements.grants import privileges, shares
from freehold_devstack.snowflake.statements.grants.privileges import USAGE, find_grantor, revocable_grants
from freehold_devstack.snowflake.statements.grants.targets import DATABASE_ROLE, ROLE, SHARE, Grantee


def _resolve_granted_role(context: Context, role: Grantee, verb: str) -> CatalogObject:
    """Resolve the granted role. Unlike the grantee, it must be visible to the session.

    Raises:
        SqlError: 002003.
    """
    return context.resolve(context.types[role.kind], role.name, verb)


@dataclass(frozen=True)
class GrantRole:
    """GRANT { ROLE | DATABASE ROLE } <role> TO <grantee> [WITH GRANT OPTION]."""

    role: Grantee
    grantee: Grantee
    grant_option: bool

    @property
    def form(self) -> StatementForm:
        option = " WITH GRANT OPTION" if self.grant_option else ""
        return StatementForm("GRANT", self.role.kind, self.role.name, f"TO {self.grantee}{option}")

    def execute(self, context: Context) -> ResultSet:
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
        grant = Grant(USAGE, role.id, grantee.id, grantor_id, context.now, grant_option=self.grant_option)
        privileges.add_grant(context, grant)
        return DONE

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


def _with_granted_roles(context: Context, role: int) -> set[int]:
    """Return the IDs of a role and of those granted to it at any depth. The implicit PUBLIC closes no cycle."""
    found, latest = set[int](), {role}
    while latest:
        found |= latest
        latest = {granted for each in latest for granted in context.catalog.granted_roles(each)} - found
    return found
