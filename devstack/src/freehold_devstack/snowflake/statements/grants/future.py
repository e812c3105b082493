"""GRANT and REVOKE on future objects. `future_grants` applies them when an object is created."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from freehold_devstack.snowflake.catalog.access import OWNERSHIP
from freehold_devstack.snowflake.catalog.model import Context, StatementForm
from freehold_devstack.snowflake.catalog.store import CatalogObject, Grant
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import phrases
from freehold_devstack.snowflake.sql.results import DONE, ResultSet
from freehold_devstack.snowflake.statements.grants import shares
from freehold_devstack.snowflake.statements.grants.privileges import (
    READ,
    USAGE,
    WRITE,
    check_edition,
    check_grantee,
    check_kind,
    default_grantor,
    is_in_edition,
    manages_grants,
)
from freehold_devstack.snowflake.statements.grants.targets import (
    APPLICATION,
    DATABASE_ROLE,
    SHARE,
    USER,
    FutureObjects,
    Grantee,
    grant_form,
    revoke_form,
)

_NO_FUTURE_GRANTS = frozenset(
    phrases("""
        AGGREGATION POLICY, EXTERNAL FUNCTION, IMAGE REPOSITORY, JOIN POLICY, MASKING POLICY, PACKAGES POLICY,
        PROJECTION POLICY, ROW ACCESS POLICY, SESSION POLICY, SNAPSHOT, STORAGE LIFECYCLE POLICY, TAG
    """)
)
"""Kinds that do not support future grants: https://docs.snowflake.com/en/sql-reference/sql/grant-privilege"""

_NO_FUTURE_OWNERSHIP = frozenset(
    phrases("""
        AUTHENTICATION POLICY, BACKUP POLICY, BACKUP SET, EXPERIMENT, GATEWAY, NOTEBOOK, PASSWORD POLICY, PRIVACY
        POLICY, SERVICE, STREAMLIT
    """)
)
"""Kinds that do not support future grants of OWNERSHIP."""


def check_future_type(objects: FutureObjects, privileges: Sequence[str]) -> None:
    """Check that the kind supports future grants of these privileges.

    Raises:
        SqlError: 999999 for an unsupported kind, 003008 for a privilege that the kind does not have.
    """
    kind = objects.object_type.kind
    if kind in _NO_FUTURE_GRANTS or (OWNERSHIP in privileges and kind in _NO_FUTURE_OWNERSHIP):
        raise errors.unnumbered(f"Future grants on objects of type {objects.kind} are not supported.")
    check_kind([privilege for privilege in privileges if privilege != OWNERSHIP], objects)


def may_grant_future(context: Context, container: CatalogObject) -> bool:
    """Return True if the session may manage future grants in the container."""
    managed = container.kind == "SCHEMA" and bool(container.properties.get("MANAGED ACCESS"))
    return manages_grants(context) or (managed and context.authorizer.owns(container))


def check_future_grantee(context: Context, container: CatalogObject, grantee: CatalogObject) -> None:
    """Check that the grantee can receive future grants.

    Raises:
        SqlError: 003001 for a database role if the session lacks USAGE on its database, otherwise 999999.
    """
    _check_grantee_kind(grantee.kind)
    if grantee.kind != DATABASE_ROLE or grantee.parent is None:
        return
    check_grantee(context, container, grantee, ())
    context.require(USAGE, context.catalog[grantee.parent])
    if shares.is_granted_to_share(context, grantee):
        raise errors.unnumbered("Cannot grant future grants to a database role that is granted to a share.")


def _check_grantee_kind(kind: str) -> None:
    if kind == APPLICATION:
        raise errors.unnumbered("Future grants to an application are not supported.")
    if kind in {USER, SHARE}:
        raise errors.unnumbered(f"Future grants to a {kind.lower()} are not supported.")


@dataclass(frozen=True)
class _FuturePrivileges:
    """Fields shared by GRANT and REVOKE. Empty `privileges` means ALL."""

    privileges: Sequence[str]
    objects: FutureObjects
    grantee: Grantee

    def _effective_privileges(self, context: Context) -> list[str]:
        return list(self.privileges) or sorted(each for each in self.objects.privileges if is_in_edition(context, each))


@dataclass(frozen=True)
class GrantFuture(_FuturePrivileges):
    """GRANT <privileges> ON FUTURE <plural> IN <scope> TO { ROLE | DATABASE ROLE } <role> [WITH GRANT OPTION]."""

    grant_option: bool

    @property
    def form(self) -> StatementForm:
        return grant_form(self.privileges, self.objects, self.grantee, grant_option=self.grant_option)

    def execute(self, context: Context) -> ResultSet:
        check_future_type(self.objects, self.privileges)
        check_edition(context, self.privileges, self.objects)
        container = self.objects.scope.resolve(context, "GRANT")
        grantee = self.grantee.resolve(context, "GRANT")
        if not may_grant_future(context, container):
            raise errors.grant_denied()
        check_future_grantee(context, container, grantee)
        if self.objects.kind == "STAGE" and WRITE in self._effective_privileges(context):
            granted = {grant.privilege for grant in find_future_grants(context, container, self.objects, grantee)}
            if READ not in granted.union(self._effective_privileges(context)):
                raise errors.unnumbered("A future grant of WRITE on stages requires a future grant of READ.")
        for privilege in self._effective_privileges(context):
            add_future_grant(context, container, self.objects, grantee, privilege, grant_option=self.grant_option)
        return DONE


@dataclass(frozen=True)
class RevokeFuture(_FuturePrivileges):
    """REVOKE [GRANT OPTION FOR] <privileges> ON FUTURE <plural> IN <scope> FROM { ROLE | DATABASE ROLE } <role>.

    CASCADE is accepted but has no effect, because nothing depends on a future grant.
    """

    option_only: bool
    cascade: bool

    @property
    def form(self) -> StatementForm:
        return revoke_form(
            self.privileges, self.objects, self.grantee, option_only=self.option_only, cascade=self.cascade
        )

    def execute(self, context: Context) -> ResultSet:
        check_future_type(self.objects, self.privileges)
        check_edition(context, self.privileges, self.objects)
        container = self.objects.scope.resolve(context, "REVOKE")
        grantee = self.grantee.resolve(context, "REVOKE")
        if not may_grant_future(context, container):
            raise errors.revoke_denied()
        _check_grantee_kind(grantee.kind)
        granted = find_future_grants(context, container, self.objects, grantee)
        remaining = {grant.privilege for grant in granted}.difference(self._effective_privileges(context))
        if (
            self.objects.kind == "STAGE"
            and READ in self._effective_privileges(context)
            and WRITE in remaining
            and not self.option_only
        ):
            raise errors.stage_order()
        for grant in granted:
            if grant.privilege not in self._effective_privileges(context):
                continue
            if self.option_only:
                context.catalog.grant(replace(grant, grant_option=False))
            else:
                context.catalog.revoke(grant)
        return DONE


def find_future_grants(
    context: Context, container: CatalogObject, objects: FutureObjects, grantee: CatalogObject | None = None
) -> list[Grant]:
    """Return the container's future grants on a kind, optionally only those to one grantee."""
    return [
        grant
        for grant in context.catalog.future_grants(container)
        if grant.future == objects.object_type.kind and (grantee is None or grant.to == grantee.id)
    ]


def add_future_grant(
    context: Context,
    container: CatalogObject,
    objects: FutureObjects,
    grantee: CatalogObject,
    privilege: str,
    *,
    grant_option: bool = False,
) -> None:
    """Store a future grant. An existing one is unchanged, except that it may gain the grant option."""
    existing = [
        grant for grant in find_future_grants(context, container, objects, grantee) if grant.privilege == privilege
    ]
    if not existing:
        grantor_id, kind = default_grantor(context, container), objects.object_type.kind
        context.catalog.grant(Grant(privilege, container.id, grantee.id, grantor_id, context.now, grant_option, kind))
    for grant in existing:
        if grant_option and not grant.grant_option:
            context.catalog.grant(replace(grant, grant_option=True))
