"""Parsers for GRANT and REVOKE."""

from freehold_devstack.snowflake.catalog.access import OWNERSHIP
from freehold_devstack.snowflake.catalog.model import Statement, TypeRegistry
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Parser
from freehold_devstack.snowflake.statements.grants.existing import GrantPrivileges, RevokePrivileges
from freehold_devstack.snowflake.statements.grants.future import GrantFuture, RevokeFuture
from freehold_devstack.snowflake.statements.grants.inherited import parse_inherited
from freehold_devstack.snowflake.statements.grants.ownership import GrantOwnership, RevokeOwnership
from freehold_devstack.snowflake.statements.grants.privileges import IMPORTED, check_kind, parse_privileges
from freehold_devstack.snowflake.statements.grants.provided_roles import (
    APPLICATION_ROLE,
    GRANTEES,
    GrantProvidedRole,
    RevokeProvidedRole,
    parse_provided_role,
)
from freehold_devstack.snowflake.statements.grants.roles import GrantRole, RevokeRole, parse_expiration
from freehold_devstack.snowflake.statements.grants.targets import (
    APPLICATION,
    DATABASE_ROLE,
    KINDS,
    ROLE,
    USER,
    FutureObjects,
    Grantee,
    parse_grantee,
    parse_securable,
)


def parse_grant(parser: Parser, types: TypeRegistry) -> Statement:
    """Parse the rest of a GRANT statement."""
    if parser.accept("INHERITED"):
        return parse_inherited("GRANT", parser, types)
    if provided := parse_provided_role(parser):
        parser.expect("TO")
        grantee = parse_grantee(parser, *GRANTEES[provided.kind])
        grant_option = provided.kind == APPLICATION_ROLE and _parse_grant_option(parser, grantee)
        return GrantProvidedRole(provided, grantee, grant_option)
    if role := _parse_role(parser):
        parser.expect("TO")
        grantee = _parse_role_grantee(parser, role)
        expiration = parse_expiration(parser)
        return GrantRole(role, grantee, _parse_grant_option(parser, grantee), expiration)
    privileges = parse_privileges(parser, types)
    securable = parse_securable(parser, types)
    grantee = _parse_privilege_grantee(parser, "TO")
    if privileges == [OWNERSHIP]:
        return GrantOwnership(securable, grantee, _parse_current_grants(parser))
    if parser.at("COPY", "CURRENT", "GRANTS") or parser.at("REVOKE", "CURRENT", "GRANTS"):
        raise errors.unnumbered("Only OWNERSHIP grant command may specify REVOKE CURRENT GRANTS option.")
    if isinstance(securable, FutureObjects):
        return GrantFuture(privileges, securable, grantee, _parse_grant_option(parser, grantee))
    if IMPORTED in privileges:
        check_kind(privileges, securable)
        return GrantPrivileges(privileges, securable, _require_importer(grantee), grant_option=False)
    return GrantPrivileges(privileges, securable, grantee, _parse_grant_option(parser, grantee, allow_users=True))


def parse_revoke(parser: Parser, types: TypeRegistry) -> Statement:
    """Parse the rest of a REVOKE statement."""
    if parser.accept("INHERITED"):
        return parse_inherited("REVOKE", parser, types)
    option_only = parser.accept("GRANT", "OPTION", "FOR")
    if provided := parse_provided_role(parser):
        parser.expect("FROM")
        grantee = parse_grantee(parser, *GRANTEES[provided.kind])
        cascade = provided.kind == APPLICATION_ROLE and _parse_cascade(parser)
        return RevokeProvidedRole(provided, grantee, option_only, cascade)
    if role := _parse_role(parser):
        parser.expect("FROM")
        grantee = _parse_role_grantee(parser, role)
        return RevokeRole(role, grantee, option_only, _parse_cascade(parser))
    privileges = parse_privileges(parser, types)
    securable = parse_securable(parser, types)
    grantee = _parse_privilege_grantee(parser, "FROM")
    cascade = _parse_cascade(parser)
    if isinstance(securable, FutureObjects):
        return RevokeFuture(privileges, securable, grantee, option_only, cascade)
    if privileges == [OWNERSHIP]:
        return RevokeOwnership(securable, grantee)
    return RevokePrivileges(privileges, securable, grantee, option_only, cascade)


def _parse_role(parser: Parser) -> Grantee | None:
    """Parse the granted role. Return None if the statement is not about a role."""
    if parser.accept("DATABASE", "ROLE"):
        return Grantee(DATABASE_ROLE, parser.name(parts=2))
    if parser.accept("ROLE"):
        return Grantee(ROLE, (parser.identifier(),))
    return None


def _parse_role_grantee(parser: Parser, role: Grantee) -> Grantee:
    if role.kind == ROLE:
        return parse_grantee(parser, ROLE, USER)
    return parse_grantee(parser, *KINDS)


def _parse_privilege_grantee(parser: Parser, preposition: str) -> Grantee:
    parser.expect(preposition)
    if any(parser.at(*kind.split()) for kind in KINDS):
        return parse_grantee(parser, *KINDS)
    return Grantee(ROLE, (parser.identifier(),))


def _require_importer(grantee: Grantee) -> Grantee:
    if grantee.kind not in {ROLE, USER, APPLICATION}:
        raise errors.unnumbered(f"{IMPORTED} can't be granted to a {grantee.kind.lower()}.")
    return grantee


def _parse_grant_option(parser: Parser, grantee: Grantee, *, allow_users: bool = False) -> bool:
    allowed = grantee.kind in {ROLE, DATABASE_ROLE} or (allow_users and grantee.kind == USER)
    return allowed and parser.accept("WITH", "GRANT", "OPTION")


def _parse_current_grants(parser: Parser) -> str | None:
    if parser.at_end():
        return None
    keyword = parser.expect_one_of("COPY", "REVOKE")
    parser.expect("CURRENT", "GRANTS")
    return keyword


def _parse_cascade(parser: Parser) -> bool:
    if parser.accept("CASCADE"):
        return True
    parser.accept("RESTRICT")
    return False
