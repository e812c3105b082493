"""Statements for role assignments and the grant option."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from freehold.base import sql
from freehold.base.identifiers import printed_forms
from freehold.base.identity import Binding, Name
from freehold.base.sql import Sql
from freehold.snowflake.kinds.common.grant_rows import is_system_grant, list_by_object, normalize_type
from freehold.snowflake.model.capabilities import BindingStatements, ListQuery
from freehold.snowflake.model.codecs import Boolean
from freehold.snowflake.model.fields import custom
from freehold.snowflake.model.observation import Row, column
from freehold.snowflake.model.property import Target
from freehold.snowflake.sql import bindings

_ROLE_TYPES = frozenset({"ROLE", "DATABASE ROLE"})
"""Grantee types that can hold the grant option."""


def _alter_grant_option(target: Target, desired: bool | None, observed: object) -> Sequence[Sql]:
    if target.binding is None or bool(desired) == observed:
        return ()
    if desired:
        return (sql.sql("GRANT {it} WITH GRANT OPTION", it=target.name),)
    return (sql.sql("REVOKE GRANT OPTION FOR {it}", it=sql.name_sql(bindings.to_revoke_syntax(target.binding))),)


def grant_option() -> Any:
    """Declare the withGrantOption field."""
    return custom(
        alter=_alter_grant_option, observe=column("grant_option"), source="show.grant_option", codec=Boolean()
    )


def grant_statement(binding: Binding, spec: Any) -> Sql:
    """Build the GRANT statement for a binding, with the grant option if the spec sets it."""
    option = sql.keywords(" WITH GRANT OPTION" if spec.with_grant_option else "")
    return sql.sql("GRANT {it}{option}", it=sql.name_sql(binding), option=option)


def revoke_statement(binding: Binding, force: bool) -> Sql:
    """Build the REVOKE statement. Without `force`, dependent grants block it (RESTRICT is the default)."""
    cascade = sql.keywords(" CASCADE" if force else "")
    return sql.sql("REVOKE {it}{cascade}", it=sql.name_sql(bindings.to_revoke_syntax(binding)), cascade=cascade)


def _assignment_query(binding: Binding) -> ListQuery:
    """Return the query that lists a role assignment.

    For a role grantee, only SHOW GRANTS TO reports the grant option. For other grantees, one SHOW GRANTS OF covers many
    assignments.
    """
    assignment = bindings.parse_assignment(binding)
    if assignment.grantee_type in _ROLE_TYPES:
        query = _show_grants(f"TO {assignment.grantee_type}", sql.name_sql(assignment.grantee))
        grantee = (f"TO {assignment.grantee_type}", assignment.grantee)
        by_role = list_by_object((assignment.role_type, assignment.role), grantee)
        return ListQuery(query, "name", _role_spellings(assignment.role), complete=False, alternative=by_role)
    query = _show_grants(f"OF {assignment.role_type}", sql.name_sql(assignment.role))
    return ListQuery(query, "grantee_name", printed_forms(*assignment.grantee.parts))


def _role_spellings(role: Name) -> tuple[str, ...]:
    """Return the forms in which SHOW may print a role. Those that Snowflake grants to PUBLIC have no database."""
    return (*printed_forms(*role.parts), *(role.parts[1:] if role.parts[0] == "SNOWFLAKE" else ()))


def _is_built_in(binding: Binding, row: Row) -> bool:
    assignment = bindings.parse_assignment(binding)
    return is_system_grant(assignment.grantee_type, assignment.grantee, row)


def _show_grants(preposition: str, name: Sql) -> Sql:
    return sql.sql("SHOW GRANTS {about} {name}", about=sql.keywords(preposition), name=name)


def _matches_assignment(binding: Binding, row: Row) -> bool:
    assignment = bindings.parse_assignment(binding)
    if assignment.grantee_type in _ROLE_TYPES:
        is_role = row["privilege"] == "USAGE" and normalize_type(row["granted_on"]) == assignment.role_type
        spellings = printed_forms(*assignment.role.parts) if row.get("granted_by") else _role_spellings(assignment.role)
        return is_role and row["name"] in spellings
    # Snowflake may print a user as USER$NAME and prefix a share with its account.
    shown = str(row["grantee_name"])
    unprefixed = {"USER": shown.removeprefix("USER$"), "SHARE": shown.partition(".")[2]}.get(assignment.grantee_type)
    same_name = not {shown, unprefixed}.isdisjoint(printed_forms(*assignment.grantee.parts))
    return same_name and normalize_type(row["granted_to"]) == assignment.grantee_type


def _revoke_assignment(binding: Binding, force: bool) -> Sql:
    return revoke_statement(binding, force and bindings.parse_assignment(binding).grantee_type in _ROLE_TYPES)


ASSIGNMENT_STATEMENTS = BindingStatements(
    list_query=_assignment_query,
    matches=_matches_assignment,
    bind=grant_statement,
    unbind=_revoke_assignment,
    is_built_in=_is_built_in,
    is_grant=True,
)
"""Statements that list, grant and revoke role assignments."""
