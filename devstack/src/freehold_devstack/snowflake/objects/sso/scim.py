"""TYPE = SCIM: https://docs.snowflake.com/en/sql-reference/sql/create-security-integration-scim."""

from freehold_devstack.snowflake.catalog.grammar import ObjectProperty
from freehold_devstack.snowflake.objects.integrations.common import COMMENT_ROW, Row, Variant
from freehold_devstack.snowflake.objects.sso import forms
from freehold_devstack.snowflake.objects.sso.forms import Form
from freehold_devstack.snowflake.sql.values import Boolean, choice

_CLIENTS = ("OKTA", "AZURE", "GENERIC")

PROPERTIES = (
    ObjectProperty("SCIM_CLIENT", choice(*_CLIENTS), only="CREATE"),
    ObjectProperty("RUN_AS_ROLE", forms.ROLE, only="CREATE"),
    forms.NETWORK_POLICY,
    ObjectProperty("SYNC_PASSWORD", Boolean()),
)

_ROWS = (
    forms.ENABLED_ROW,
    forms.object_row("NETWORK_POLICY"),
    forms.object_row("RUN_AS_ROLE"),
    Row("SYNC_PASSWORD", "Boolean", "false"),
    COMMENT_ROW,
)


def _form(client: str) -> Form:
    properties = forms.names(PROPERTIES) - ({"SYNC_PASSWORD"} if client == "AZURE" else set())
    return Form(
        Variant(_ROWS, properties, ("RUN_AS_ROLE",), f"SCIM - {client}"),
        unsettable=frozenset({"ENABLED", "NETWORK_POLICY", "SYNC_PASSWORD", "COMMENT"}),
    )


FORMS = {f"SCIM - {client}": _form(client) for client in _CLIENTS}
