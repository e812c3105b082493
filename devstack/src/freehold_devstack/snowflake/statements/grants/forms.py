"""Normalized forms of GRANT and REVOKE of privileges on existing and future objects."""

from collections.abc import Sequence

from freehold_devstack.snowflake.catalog.object_type import StatementForm
from freehold_devstack.snowflake.statements.grants.grantees import Grantee
from freehold_devstack.snowflake.statements.grants.securables import ExistingSecurable, FutureObjects

_GrantTarget = ExistingSecurable | FutureObjects


def _format_privileges_on(privileges: Sequence[str], on: _GrantTarget) -> str:
    return f"{', '.join(privileges) or 'ALL'} ON {on}"


def grant_form(privileges: Sequence[str], on: _GrantTarget, grantee: Grantee, *, grant_option: bool) -> StatementForm:
    """Return the form of a GRANT. Empty `privileges` means ALL."""
    option = " WITH GRANT OPTION" if grant_option else ""
    return StatementForm("GRANT", "", (), f"{_format_privileges_on(privileges, on)} TO {grantee}{option}")


def revoke_form(
    privileges: Sequence[str], on: _GrantTarget, grantee: Grantee, *, option_only: bool, cascade: bool
) -> StatementForm:
    """Return the form of a REVOKE. Empty `privileges` means ALL."""
    option = "GRANT OPTION FOR " if option_only else ""
    suffix = " CASCADE" if cascade else ""
    return StatementForm("REVOKE", "", (), f"{option}{_format_privileges_on(privileges, on)} FROM {grantee}{suffix}")
