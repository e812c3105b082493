"""AUTHENTICATION POLICY: https://docs.snowflake.com/en/sql-reference/sql/create-authentication-policy."""

import re
from collections.abc import Mapping

from freehold_devstack.snowflake.catalog.model import Context
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_mapping, as_strings
from freehold_devstack.snowflake.catalog.user_policies import AUTHENTICATION
from freehold_devstack.snowflake.objects.security.user_policy import ALL, ListOrAll, declare, setting
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.errors import SqlError
from freehold_devstack.snowflake.sql.parser import phrases
from freehold_devstack.snowflake.sql.values import AssignmentGroup, Boolean, Integer, Text, Value, ValueType, choice

_DRIVERS = phrases("""
    JDBC_DRIVER, ODBC_DRIVER, PYTHON_DRIVER, JAVASCRIPT_DRIVER, C_DRIVER, GO_DRIVER, PHP_DRIVER, DOTNET_DRIVER, SQL_API,
    SNOWPIPE_STREAMING_CLIENT_SDK, PY_CORE, SPROC_PYTHON, PYTHON_SNOWPARK, SQL_ALCHEMY, SNOWPARK, SNOWFLAKE_CLIENT
""")


def _matching(pattern: str) -> Text:
    return Text(max_length=2048, check=lambda value: re.fullmatch(pattern, value) is not None)


def _words(text: str) -> ListOrAll:
    return ListOrAll(choice(*phrases(text)))


_GROUPS: Mapping[str, Mapping[str, tuple[ValueType, Value]]] = {
    "MFA_POLICY": {
        "ALLOWED_METHODS": (_words("PASSKEY, TOTP, OTP, DUO"), (ALL,)),
        "ENFORCE_MFA_ON_EXTERNAL_AUTHENTICATION": (choice(ALL, "NONE"), "NONE"),
    },
    "PAT_POLICY": {
        "DEFAULT_EXPIRY_IN_DAYS": (Integer(1, 365), 15),
        "MAX_EXPIRY_IN_DAYS": (Integer(1, 365), 365),
        "NETWORK_POLICY_EVALUATION": (
            choice("ENFORCED_REQUIRED", "ENFORCED_NOT_REQUIRED", "NOT_ENFORCED"),
            "ENFORCED_REQUIRED",
        ),
        "REQUIRE_ROLE_RESTRICTION_FOR_SERVICE_USERS": (Boolean(), True),
        "REQUIRE_ROLE_RESTRICTION_FOR_PERSON_USERS": (Boolean(), False),
        "BLOCKED_ROLES_LIST": (ListOrAll(low=0), ()),
    },
    "WORKLOAD_IDENTITY_POLICY": {
        "ALLOWED_PROVIDERS": (_words("AWS, AZURE, GCP, OIDC"), (ALL,)),
        "ALLOWED_AWS_ACCOUNTS": (ListOrAll(_matching(r"[0-9]{12}")), (ALL,)),
        "ALLOWED_AWS_PARTITIONS": (ListOrAll(_matching(r"aws[-a-z]*")), (ALL,)),
        "ALLOWED_AZURE_ISSUERS": (ListOrAll(_matching(r"https://login\.microsoftonline\.com/[^/]+/v2\.0")), (ALL,)),
        "ALLOWED_OIDC_ISSUERS": (ListOrAll(_matching(r"https://[^\s?#]+")), (ALL,)),
    },
}
"""The type and default of each nested property. An assignment replaces the whole group."""
_DEFAULTS = {name: {key: default for key, (_, default) in group.items()} for name, group in _GROUPS.items()}


def _allows(policy: CatalogObject, name: str, value: str) -> bool:
    return not {ALL, value}.isdisjoint(as_strings(policy.properties[name]))


def _normalize(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    groups = {name: {**defaults, **as_mapping(draft.properties[name])} for name, defaults in _DEFAULTS.items()}
    policy = draft.with_properties(groups)
    tokens = groups["PAT_POLICY"]
    if int(str(tokens["DEFAULT_EXPIRY_IN_DAYS"])) > int(str(tokens["MAX_EXPIRY_IN_DAYS"])):
        raise errors.unnumbered("DEFAULT_EXPIRY_IN_DAYS cannot exceed MAX_EXPIRY_IN_DAYS.")
    for driver in () if _allows(policy, "CLIENT_TYPES", "DRIVERS") else as_mapping(policy.properties["CLIENT_POLICY"]):
        text = f"Authentication policy can not contain CLIENT_POLICY of '{driver}' without including 'DRIVERS' in"
        raise SqlError(4800, "22023", f"{text} CLIENT_TYPES.")
    if policy.properties["MFA_ENROLLMENT"] != "OPTIONAL" and not _allows(policy, "CLIENT_TYPES", "SNOWFLAKE_UI"):
        raise errors.unnumbered("MFA_ENROLLMENT requires SNOWFLAKE_UI in CLIENT_TYPES.")
    if not given.isdisjoint({"SECURITY_INTEGRATIONS", "AUTHENTICATION_METHODS"}):
        _check_integrations(context, policy)
    return policy


def _check_integrations(context: Context, policy: CatalogObject) -> None:
    for name in (each for each in as_strings(policy.properties["SECURITY_INTEGRATIONS"]) if each != ALL):
        integration_type = str(context.resolve_reference("SECURITY INTEGRATION", (name,), "ALTER").properties["TYPE"])
        method = {"SAML2": "SAML", "OAUTH": "OAUTH", "EXTERNAL_OAUTH": "OAUTH"}.get(integration_type)
        if method is None or not _allows(policy, "AUTHENTICATION_METHODS", method):
            raise errors.unnumbered(f"Integration {name} is not compatible with AUTHENTICATION_METHODS.")


_MINIMUM_VERSION = AssignmentGroup({"MINIMUM_VERSION": _matching(r"\d+\.\d+\.\d+")}, frozenset({"MINIMUM_VERSION"}))
_METHODS = _words("SAML, PASSWORD, OAUTH, KEYPAIR, PROGRAMMATIC_ACCESS_TOKEN, WORKLOAD_IDENTITY")

TYPE = declare(
    AUTHENTICATION,
    (
        setting("AUTHENTICATION_METHODS", _METHODS, (ALL,)),
        setting("CLIENT_TYPES", _words("SNOWFLAKE_UI, DRIVERS, SNOWFLAKE_CLI, SNOWSQL"), (ALL,)),
        setting("CLIENT_POLICY", AssignmentGroup(dict.fromkeys(_DRIVERS, _MINIMUM_VERSION)), {}),
        setting("SECURITY_INTEGRATIONS", ListOrAll(), (ALL,)),
        setting("MFA_ENROLLMENT", choice("REQUIRED", "REQUIRED_PASSWORD_ONLY", "OPTIONAL"), "OPTIONAL"),
        *(
            setting(name, AssignmentGroup({key: type_ for key, (type_, _) in group.items()}), _DEFAULTS[name])
            for name, group in _GROUPS.items()
        ),
    ),
    _normalize,
    or_alter=True,
)
