"""USER: https://docs.snowflake.com/en/sql-reference/sql/create-user and related pages."""

from functools import partial

from freehold_devstack.snowflake.auth.key_pair import KEY_PROPERTIES
from freehold_devstack.snowflake.catalog.access import OWNERSHIP
from freehold_devstack.snowflake.catalog.context import Context
from freehold_devstack.snowflake.catalog.grammar import (
    AlterAction,
    AlterHandler,
    CustomClause,
    ObjectProperty,
    unsupported_syntax,
)
from freehold_devstack.snowflake.catalog.object_type import AccessRules, LifecycleHooks, ObjectType
from freehold_devstack.snowflake.catalog.parameters import (
    SESSION_PARAMETERS,
    STORED_SESSION_PARAMETERS,
    USER_PARAMETERS,
)
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.objects.principals import _access_tokens
from freehold_devstack.snowflake.objects.principals._user_output import SHOW, describe
from freehold_devstack.snowflake.objects.principals._user_rules import USER_TYPES, normalize_user
from freehold_devstack.snowflake.objects.principals._user_values import (
    Countdown,
    NamespaceValue,
    TextOrWord,
    WorkloadIdentityValue,
)
from freehold_devstack.snowflake.objects.principals._workload_identities import parse_show_workloads
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Parser, phrases
from freehold_devstack.snowflake.sql.values import Boolean, Choice, ListOf, ObjectReference, choice
from freehold_devstack.snowflake.statements import attachments
from freehold_devstack.snowflake.statements.grants import records

_UNSUPPORTED_ACTIONS = phrases("""
    ADD MFA METHOD OTP, ENROLL MFA, MODIFY MFA METHOD, REMOVE MFA METHOD, RESET PASSWORD, SET ALLOWED_INTERFACES,
    SET DEFAULT_MFA_METHOD, UNSET ALLOWED_INTERFACES
""")
"""ALTER actions for the web interfaces and MFA devices of human users."""

_SESSION_DEFAULTS = ("DEFAULT_WAREHOUSE", "DEFAULT_NAMESPACE", "DEFAULT_ROLE")
"""Session defaults, which users may change for themselves."""


# --- ALTER actions ---


def _abort_all_queries(_parser: Parser) -> AlterHandler:
    return lambda context, user: context.aborted.add(user.id)


def _parse_attach_policy(kind: str, parser: Parser) -> AlterHandler:
    policy = parser.name(parts=3)
    parser.accept("FORCE")

    def act(context: Context, user: CatalogObject) -> None:
        attachments.attach(context, user, kind, policy)

    return act


def _parse_detach_policy(kind: str, _parser: Parser) -> AlterHandler:
    def act(context: Context, user: CatalogObject) -> None:
        attachments.detach(context, user, kind)

    return act


def _parse_delegation(preposition: str, parser: Parser) -> AlterHandler:
    """Parse ADD or REMOVE DELEGATED AUTHORIZATION. Execution always fails, as no integration supports it yet."""
    if parser.expect_one_of("AUTHORIZATION", "AUTHORIZATIONS") == "AUTHORIZATION":
        parser.expect("OF", "ROLE")
        parser.identifier()
    elif parser.accept("OF"):
        parser.expect("ANY", "ROLE")
    parser.expect(preposition, "SECURITY", "INTEGRATION")
    integration = parser.identifier()

    def act(context: Context, user: CatalogObject) -> None:
        context.resolve_reference("SECURITY INTEGRATION", (integration,), "ALTER")
        raise errors.unsupported(f"DELEGATED AUTHORIZATION of user {user.name}")

    return act


# --- Type declaration ---

TYPE = ObjectType(
    kind="USER",
    plural="USERS",
    clauses=(CustomClause("ALLOWED_INTERFACES", unsupported_syntax("ALLOWED_INTERFACES")),),
    properties=(
        ObjectProperty("PASSWORD", TextOrWord()),
        ObjectProperty("LOGIN_NAME", TextOrWord()),
        *(
            ObjectProperty(name, TextOrWord())
            for name in ("DISPLAY_NAME", "FIRST_NAME", "MIDDLE_NAME", "LAST_NAME", "EMAIL")
        ),
        ObjectProperty("MUST_CHANGE_PASSWORD", Boolean(), False, unset=False),
        ObjectProperty("DISABLED", Boolean(), False, unset=False),
        ObjectProperty("DAYS_TO_EXPIRY", Countdown(365_000)),
        ObjectProperty("MINS_TO_UNLOCK", Countdown(525_600_000)),
        ObjectProperty("DEFAULT_WAREHOUSE", ObjectReference("", null=True)),
        ObjectProperty("DEFAULT_NAMESPACE", NamespaceValue()),
        ObjectProperty("DEFAULT_ROLE", ObjectReference("", null=True)),
        ObjectProperty("DEFAULT_SECONDARY_ROLES", ListOf(choice("ALL"), high=1), ("ALL",), unset=("ALL",)),
        ObjectProperty("MINS_TO_BYPASS_MFA", Countdown(1440)),
        ObjectProperty("DISABLE_MFA", Boolean(), False, unset=False, only="ALTER"),
        *(ObjectProperty(name, TextOrWord()) for name in KEY_PROPERTIES),
        ObjectProperty(
            "TYPE", Choice({**{each: each for each in USER_TYPES}, "NULL": "PERSON"}), "PERSON", unset="PERSON"
        ),
        ObjectProperty("WORKLOAD_IDENTITY", WorkloadIdentityValue()),
        ObjectProperty("COMMENT", TextOrWord()),
    ),
    parameters=USER_PARAMETERS,
    access=AccessRules(
        grantable=frozenset({"MONITOR", "IMPERSONATE", _access_tokens.PRIVILEGE}),
        show_parameters=OWNERSHIP,
        self_settings=frozenset({*_SESSION_DEFAULTS, *SESSION_PARAMETERS, *STORED_SESSION_PARAMETERS}),
        visible_to_all=True,
    ),
    actions=(
        *(AlterAction(words, unsupported_syntax(words)) for words in _UNSUPPORTED_ACTIONS),
        *(AlterAction(f"SET {kind}", partial(_parse_attach_policy, kind), None) for kind in attachments.POLICY_KINDS),
        *(AlterAction(f"UNSET {kind}", partial(_parse_detach_policy, kind), None) for kind in attachments.POLICY_KINDS),
        *_access_tokens.ACTIONS,
        AlterAction("ABORT ALL QUERIES", _abort_all_queries),
        AlterAction("ADD DELEGATED", partial(_parse_delegation, "TO")),
        AlterAction("REMOVE DELEGATED", partial(_parse_delegation, "FROM")),
    ),
    show=SHOW,
    extra_shows=(
        ("USER PROGRAMMATIC ACCESS TOKENS", _access_tokens.parse_show_tokens),
        ("USER PATS", _access_tokens.parse_show_tokens),
        ("USER WORKLOAD IDENTITY AUTHENTICATION METHODS", parse_show_workloads),
    ),
    describe=describe,
    lifecycle=LifecycleHooks(
        normalize=normalize_user,
        before_drop=records.revoke_all,
    ),
)
