"""USER: https://docs.snowflake.com/en/sql-reference/sql/create-user and related pages."""

import json
import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial

from freehold_devstack.snowflake.auth.access_token import TOKENS
from freehold_devstack.snowflake.auth.key_pair import KEY_PROPERTIES, key_fingerprint
from freehold_devstack.snowflake.auth.password import hash_password, verify_password
from freehold_devstack.snowflake.auth.workload_identity import workload_identities
from freehold_devstack.snowflake.catalog import user_policies
from freehold_devstack.snowflake.catalog.access import OWNERSHIP
from freehold_devstack.snowflake.catalog.grammar import CustomClause, ObjectProperty, unsupported_syntax
from freehold_devstack.snowflake.catalog.model import (
    MILLISECONDS_PER_DAY,
    MILLISECONDS_PER_MINUTE,
    AccessRules,
    AlterAction,
    AlterHandler,
    Context,
    LifecycleHooks,
    ObjectType,
    ShowColumn,
    ShowGrammar,
)
from freehold_devstack.snowflake.catalog.network_access import NETWORK_POLICY_PARAMETER as NETWORK_POLICY
from freehold_devstack.snowflake.catalog.network_access import check_activation
from freehold_devstack.snowflake.catalog.parameters import (
    SESSION_PARAMETERS,
    STORED_SESSION_PARAMETERS,
    USER_PARAMETERS,
)
from freehold_devstack.snowflake.catalog.show_columns import format_time
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_strings
from freehold_devstack.snowflake.objects.principals import access_tokens, credentials, key_pairs
from freehold_devstack.snowflake.objects.principals.workload_identities import (
    IDENTITY_ACTIONS,
    WorkloadIdentityValue,
    parse_show_workloads,
)
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Literal, Parser, name_from_string, phrases
from freehold_devstack.snowflake.sql.results import ResultColumn, ResultSet, boolean, text, timestamp
from freehold_devstack.snowflake.sql.tokens import TokenKind
from freehold_devstack.snowflake.sql.values import (
    Boolean,
    Choice,
    InvalidValueError,
    ListOf,
    LiteralTypeError,
    ObjectReference,
    Scalar,
    Value,
    choice,
    read_integer,
)
from freehold_devstack.snowflake.statements import policy_attachments
from freehold_devstack.snowflake.statements.grants import privileges

_INT32_MAX = 2**31 - 1


def _is_word(literal: Literal, *words: str) -> bool:
    return literal.kind is TokenKind.WORD and literal.value in words


@dataclass(frozen=True)
class TextOrWord:
    """A string, a double-quoted identifier or a bare word. The keyword NULL means no value."""

    max_length: int | None = None
    sql_name: str = "STRING"

    def read(self, literal: Literal) -> Scalar:
        if _is_word(literal, "NULL"):
            return None
        if literal.kind not in {TokenKind.STRING, TokenKind.QUOTED, TokenKind.WORD} or len(literal.name) > 1:
            raise LiteralTypeError
        if _is_word(literal, "TRUE", "FALSE"):
            raise LiteralTypeError
        value = literal.text if literal.kind is TokenKind.WORD else literal.value
        if self.max_length is not None and len(value) > self.max_length:
            raise InvalidValueError
        return value


@dataclass(frozen=True)
class Countdown:
    """A whole number of days or minutes that counts down from now. NULL cancels the countdown."""

    high: int
    sql_name: str = "NUMBER"

    def read(self, literal: Literal) -> Scalar:
        if _is_word(literal, "NULL"):
            return None
        number = read_integer(literal)
        if not -_INT32_MAX - 1 <= number <= _INT32_MAX:
            raise LiteralTypeError
        if number > self.high:
            raise InvalidValueError
        return number


@dataclass(frozen=True)
class NamespaceValue:
    """A database or schema name, which need not exist. A database name on its own is uppercased."""

    sql_name: str = "STRING"

    def read(self, literal: Literal) -> Scalar:
        if _is_word(literal, "NULL"):
            return None
        name = name_from_string(literal.value, parts=2) if literal.kind is TokenKind.STRING else literal.name
        if not 1 <= len(name) <= 2:
            raise LiteralTypeError
        return name[0].upper() if len(name) == 1 else ".".join(name)


USER_TYPES = ("PERSON", "SERVICE", "SERVICE_AGENT", "LEGACY_SERVICE")

_PERSON_PROPERTIES = frozenset({"FIRST_NAME", "MIDDLE_NAME", "LAST_NAME", "MINS_TO_BYPASS_MFA", "DISABLE_MFA"})
_PERSON_AND_PASSWORD_PROPERTIES = _PERSON_PROPERTIES | {"PASSWORD", "MUST_CHANGE_PASSWORD"}

DISALLOWED_PROPERTIES: Mapping[str, frozenset[str]] = {
    "PERSON": frozenset(),
    "SERVICE": _PERSON_AND_PASSWORD_PROPERTIES,
    "SERVICE_AGENT": _PERSON_AND_PASSWORD_PROPERTIES,
    "LEGACY_SERVICE": _PERSON_PROPERTIES,
}
"""Properties that each user type cannot have. Values set under an earlier type are hidden."""

COUNTDOWNS: Mapping[str, tuple[str, int]] = {
    "DAYS_TO_EXPIRY": ("EXPIRES_AT", MILLISECONDS_PER_DAY),
    "MINS_TO_UNLOCK": ("LOCKED_UNTIL", MILLISECONDS_PER_MINUTE),
    "MINS_TO_BYPASS_MFA": ("MFA_BYPASSED_UNTIL", MILLISECONDS_PER_MINUTE),
}
"""Maps each countdown to the property that stores its end time and to its unit in milliseconds."""


# Default password policy: https://docs.snowflake.com/en/user-guide/password-authentication
_MAX_PASSWORD_LENGTH = 256
_BUILT_IN_PASSWORD_POLICY: Mapping[str, Value] = {
    "PASSWORD_MIN_LENGTH": 14,
    "PASSWORD_MAX_LENGTH": _MAX_PASSWORD_LENGTH,
    "PASSWORD_MIN_NUMERIC_CHARS": 1,
    "PASSWORD_MIN_UPPER_CASE_CHARS": 1,
    "PASSWORD_MIN_LOWER_CASE_CHARS": 1,
    "PASSWORD_MIN_SPECIAL_CHARS": 0,
}
_PASSWORD_RULES = {
    "DIGITS": ("PASSWORD_MIN_NUMERIC_CHARS", r"\d"),
    "UPPER_CASE": ("PASSWORD_MIN_UPPER_CASE_CHARS", "[A-Z]"),
    "LOWER_CASE": ("PASSWORD_MIN_LOWER_CASE_CHARS", "[a-z]"),
    "SPECIAL": ("PASSWORD_MIN_SPECIAL_CHARS", "[^A-Za-z0-9]"),
}


def normalize_user(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    """Validate a user and convert its password, keys and countdowns to their stored form."""
    _check_type(draft, given)
    old = context.catalog.get(draft.id)
    properties = {**draft.properties, "LOGIN_NAME": _login_name(context, draft, old)}
    if old is None and "DISPLAY_NAME" not in given:
        properties["DISPLAY_NAME"] = draft.name
    properties |= _password_properties(context, draft, old) if "PASSWORD" in given else {}
    for name in KEY_PROPERTIES:
        properties |= _key_properties(context, draft, name) if name in given else {}
    for name in COUNTDOWNS:
        properties |= _countdown_properties(context, name, draft.properties.get(name)) if name in given else {}
        properties.pop(name, None)
    if "WORKLOAD_IDENTITY" in given:
        properties["WORKLOAD_IDENTITY_SET_ON"] = context.now
    if draft.properties["DISABLED"]:
        context.aborted.add(draft.id)
    if NETWORK_POLICY in given and NETWORK_POLICY in draft.parameters:
        _check_network_policy(context, draft)
    return access_tokens.with_disabled_tokens(replace(draft, properties=properties))


def _check_type(user: CatalogObject, given: frozenset[str]) -> None:
    kind = str(user.properties["TYPE"])
    for name in sorted(given & DISALLOWED_PROPERTIES[kind]):
        if user.properties[name] is not None:
            raise errors.not_for_user_type(name, kind)
    if workload_identities(user) and kind == "PERSON":
        raise errors.unnumbered("Cannot set WORKLOAD_IDENTITY on users with TYPE=PERSON.", prefix=errors.EXECUTION)


def _login_name(context: Context, user: CatalogObject, old: CatalogObject | None) -> str:
    """Return the login name, which must be unique and defaults to the user's name."""
    login_name = str(user.properties["LOGIN_NAME"] or user.name).upper()
    if old is None or old.properties["LOGIN_NAME"] != login_name:
        others = (other for other in context.catalog.of_kind("USER") if other.id != user.id)
        if any(other.properties["LOGIN_NAME"] == login_name for other in others):
            raise errors.already_exists(login_name)
    return login_name


def _check_network_policy(context: Context, user: CatalogObject) -> None:
    policy = context.resolve(context.types["NETWORK POLICY"], (str(user.parameters[NETWORK_POLICY]),), "ALTER")
    context.require(OWNERSHIP, policy)
    check_activation(context, user, policy)


# --- Credentials ---


def _password_properties(context: Context, user: CatalogObject, old: CatalogObject | None) -> dict[str, Value]:
    """Return the properties that store a password. An initial password may be weak, as it is often temporary."""
    password = user.properties["PASSWORD"]
    if password is None:
        return {}
    history = str(old.properties.get("PASSWORD_HISTORY") or old.properties["PASSWORD"] or "").split() if old else []
    attached = user_policies.effective_attachment(context.catalog, user, user_policies.PASSWORD)
    policy = attached.policy.properties if attached else _BUILT_IN_PASSWORD_POLICY
    remembered = int(str(policy.get("PASSWORD_HISTORY", context.identity.password_history)))
    if old is not None:
        # A history of one password is the current password, which UNSET removes.
        kept = remembered > 1 or old.properties["PASSWORD"] is not None
        _check_password(str(password), history[:remembered] if kept else (), policy)
    if len(str(password)) > _MAX_PASSWORD_LENGTH:
        raise errors.password_rejected("LENGTH")
    hashed = hash_password(str(password))
    latest = " ".join([hashed, *history][:remembered])
    return {"PASSWORD": hashed, "PASSWORD_HISTORY": latest, "PASSWORD_LAST_SET_TIME": context.now}


def _check_password(password: str, history: Sequence[str], policy: Mapping[str, Value]) -> None:
    if any(verify_password(each, password) for each in history):
        raise errors.password_rejected("PRIOR_USE")
    if not int(str(policy["PASSWORD_MIN_LENGTH"])) <= len(password) <= int(str(policy["PASSWORD_MAX_LENGTH"])):
        raise errors.password_rejected("LENGTH")
    for reason, (minimum, pattern) in _PASSWORD_RULES.items():
        if len(re.findall(pattern, password)) < int(str(policy[minimum])):
            raise errors.password_rejected(reason)


def _key_properties(context: Context, user: CatalogObject, name: str) -> dict[str, Value]:
    """Validate a public key and return the property that records when it was set."""
    body = user.properties[name]
    if not body:
        return {}
    key_pairs.check_public_key(str(body))
    return {f"{name}_LAST_SET_TIME": context.now}


def _countdown_properties(context: Context, name: str, value: Value) -> dict[str, Value]:
    """Return the property with a countdown's end time. A negative value is kept only for DAYS_TO_EXPIRY."""
    end, unit = COUNTDOWNS[name]
    has_end = isinstance(value, int) and (value > 0 or (value < 0 and name == "DAYS_TO_EXPIRY"))
    return {end: context.now + int(str(value)) * unit if has_end else None}


_ValueGetter = Callable[[Context, CatalogObject], Scalar]


def visible_property(user: CatalogObject, name: str) -> Value:
    """Return a property, or None if the user's type hides it."""
    return None if name in DISALLOWED_PROPERTIES[str(user.properties["TYPE"])] else user.properties.get(name)


def _getter(name: str) -> _ValueGetter:
    def value(_context: Context, user: CatalogObject) -> Scalar:
        stored = visible_property(user, name)
        return stored if isinstance(stored, str | int) else None

    return value


def _flag(name: str) -> _ValueGetter:
    return lambda _, user: str(bool(visible_property(user, name))).lower()


def _has(name: str) -> _ValueGetter:
    return lambda _, user: bool(visible_property(user, name))


def _has_workload_identity(_context: Context, user: CatalogObject) -> bool:
    return bool(workload_identities(user))


def _secondary_roles(_context: Context, user: CatalogObject) -> Scalar:
    return json.dumps(as_strings(user.properties["DEFAULT_SECONDARY_ROLES"]), separators=(",", ":"))


def _days_to_expiry(context: Context, user: CatalogObject) -> Scalar:
    """Return fractional days with a precision of seconds. The value is negative after expiry."""
    end = user.properties.get("EXPIRES_AT")
    seconds = (end - context.now) // 1000 if isinstance(end, int) else 0
    return str(seconds * 1000 / MILLISECONDS_PER_DAY) if isinstance(end, int) else None


def _minutes_left(name: str, end_name: str) -> _ValueGetter:
    """Return a getter for the whole minutes left in a countdown."""

    def value(context: Context, user: CatalogObject) -> Scalar:
        end = user.properties.get(end_name)
        hidden = name in DISALLOWED_PROPERTIES[str(user.properties["TYPE"])]
        running = isinstance(end, int) and end > context.now and not hidden
        return str((int(str(end)) - context.now) // MILLISECONDS_PER_MINUTE) if running else None

    return value


def _last_login(_context: Context, user: CatalogObject) -> Scalar:
    millis = user.properties.get("LAST_SUCCESS_LOGIN")
    return millis if isinstance(millis, int) else None


def _end_time(name: str) -> _ValueGetter:
    def value(context: Context, user: CatalogObject) -> Scalar:
        end = user.properties.get(name)
        return end if isinstance(end, int) and (end > context.now or name == "EXPIRES_AT") else None

    return value


# --- SHOW USERS ---


def _restricted(column: ResultColumn, value: _ValueGetter) -> ShowColumn:
    """Return a column that is NULL unless the session may see the user's details."""

    def get_value(context: Context, user: CatalogObject) -> Scalar:
        authorized = context.authorizer.owns(user) or context.authorizer.has_account_privilege(
            "MANAGE GRANTS", "MONITOR USER"
        )
        return value(context, user) if authorized else None

    return ShowColumn(column, get_value)


_NAME = ShowColumn(text("name"), lambda _, user: user.name)
_CREATED_ON = ShowColumn(timestamp("created_on"), lambda _, user: user.created_on)
_DISPLAY_NAME = _restricted(text("display_name"), _getter("DISPLAY_NAME"))
_FIRST_NAME = _restricted(text("first_name"), _getter("FIRST_NAME"))
_LAST_NAME = _restricted(text("last_name"), _getter("LAST_NAME"))
_EMAIL = _restricted(text("email"), _getter("EMAIL"))
_COMMENT = _restricted(text("comment"), _getter("COMMENT"))
_HAS_PASSWORD = _restricted(boolean("has_password"), _has("PASSWORD"))
_HAS_KEY = _restricted(
    boolean("has_rsa_public_key"), lambda _, user: any(user.properties.get(name) for name in KEY_PROPERTIES)
)
_TYPE = _restricted(text("type"), _getter("TYPE"))
_HAS_MFA = _restricted(boolean("has_mfa"), _has("HAS_MFA"))
_HAS_PAT = _restricted(boolean("has_pat"), _has(TOKENS))
_FROM_ORGANIZATION = _restricted(boolean("is_from_organization_user"), lambda *_: False)

SHOW = ShowGrammar(
    (
        _NAME,
        _CREATED_ON,
        _restricted(text("login_name"), _getter("LOGIN_NAME")),
        _DISPLAY_NAME,
        _FIRST_NAME,
        _LAST_NAME,
        _EMAIL,
        _restricted(text("mins_to_unlock"), _minutes_left("MINS_TO_UNLOCK", "LOCKED_UNTIL")),
        _restricted(text("days_to_expiry"), _days_to_expiry),
        _COMMENT,
        _restricted(text("disabled"), _flag("DISABLED")),
        _restricted(text("must_change_password"), _flag("MUST_CHANGE_PASSWORD")),
        _restricted(text("snowflake_lock"), lambda *_: "false"),
        _restricted(text("default_warehouse"), _getter("DEFAULT_WAREHOUSE")),
        _restricted(text("default_namespace"), _getter("DEFAULT_NAMESPACE")),
        _restricted(text("default_role"), _getter("DEFAULT_ROLE")),
        _restricted(text("default_secondary_roles"), _secondary_roles),
        _restricted(text("ext_authn_duo"), lambda *_: "false"),
        _restricted(text("ext_authn_uid"), lambda *_: None),
        _restricted(text("mins_to_bypass_mfa"), _minutes_left("MINS_TO_BYPASS_MFA", "MFA_BYPASSED_UNTIL")),
        ShowColumn(text("owner"), lambda context, user: context.owner_name(user)),
        _restricted(timestamp("last_success_login"), _last_login),
        ShowColumn(timestamp("expires_at_time"), _end_time("EXPIRES_AT")),
        ShowColumn(timestamp("locked_until_time"), _end_time("LOCKED_UNTIL")),
        _HAS_PASSWORD,
        _HAS_KEY,
        _TYPE,
        _HAS_MFA,
        _HAS_PAT,
        _restricted(boolean("has_workload_identity"), _has_workload_identity),
        _FROM_ORGANIZATION,
    ),
    terse=(
        _NAME,
        _CREATED_ON,
        _DISPLAY_NAME,
        _FIRST_NAME,
        _LAST_NAME,
        _EMAIL,
        _restricted(text("org_identity"), lambda *_: None),
        _COMMENT,
        _HAS_PASSWORD,
        _HAS_KEY,
        _TYPE,
        _HAS_MFA,
        _HAS_PAT,
        _restricted(boolean("has_federated_workload_authentication"), _has_workload_identity),
        _FROM_ORGANIZATION,
    ),
    starts_with=True,
    limit=True,
)


# --- DESCRIBE USER ---


def _null(*_: object) -> Scalar:
    return None


def _fingerprint(name: str) -> _ValueGetter:
    def value(_context: Context, user: CatalogObject) -> Scalar:
        key = user.properties.get(name)
        return key_fingerprint(key) if key else None

    return value


def _time(name: str) -> _ValueGetter:
    def value(_context: Context, user: CatalogObject) -> Scalar:
        millis = user.properties.get(name)
        return format_time(millis) if isinstance(millis, int) else None

    return value


_PROPERTIES: Mapping[str, tuple[_ValueGetter, str, str]] = {
    "NAME": (lambda _, user: user.name, "null", "Name"),
    "COMMENT": (_getter("COMMENT"), "null", "Comment on the user"),
    "DISPLAY_NAME": (_getter("DISPLAY_NAME"), "null", "Display name"),
    "TYPE": (_getter("TYPE"), "null", "Type of the user"),
    "LOGIN_NAME": (_getter("LOGIN_NAME"), "null", "Login name"),
    "FIRST_NAME": (_getter("FIRST_NAME"), "null", "First name"),
    "MIDDLE_NAME": (_getter("MIDDLE_NAME"), "null", "Middle name"),
    "LAST_NAME": (_getter("LAST_NAME"), "null", "Last name"),
    "EMAIL": (_getter("EMAIL"), "null", "E-mail address"),
    "PASSWORD": (lambda _, user: "********" if visible_property(user, "PASSWORD") else None, "null", "Password"),
    "MUST_CHANGE_PASSWORD": (_flag("MUST_CHANGE_PASSWORD"), "false", "Whether the password has to be changed"),
    "DISABLED": (_flag("DISABLED"), "false", "Whether the user can't log in"),
    "SNOWFLAKE_LOCK": (lambda *_: "false", "false", "Whether Snowflake has locked the user"),
    "SNOWFLAKE_SUPPORT": (lambda *_: "false", "false", "Whether Snowflake's support may use the user"),
    "DAYS_TO_EXPIRY": (_days_to_expiry, "null", "Days until the user expires"),
    "MINS_TO_UNLOCK": (_minutes_left("MINS_TO_UNLOCK", "LOCKED_UNTIL"), "null", "Minutes until the lock ends"),
    "DEFAULT_WAREHOUSE": (_getter("DEFAULT_WAREHOUSE"), "null", "Default warehouse"),
    "DEFAULT_NAMESPACE": (_getter("DEFAULT_NAMESPACE"), "null", "Default database or schema"),
    "DEFAULT_ROLE": (_getter("DEFAULT_ROLE"), "null", "Default primary role"),
    "DEFAULT_SECONDARY_ROLES": (_secondary_roles, '["ALL"]', "Default secondary roles"),
    "EXT_AUTHN_DUO": (lambda *_: "false", "false", "Whether Duo is the second factor"),
    "EXT_AUTHN_UID": (_null, "null", "Id at Duo"),
    "DEFAULT_MFA_METHOD": (_null, "null", "Default MFA method"),
    "HAS_MFA": (_flag("HAS_MFA"), "false", "Whether a second factor is enrolled"),
    "HAS_PAT": (_flag(TOKENS), "false", "Whether there is a programmatic access token"),
    "HAS_WORKLOAD_IDENTITY": (
        lambda context, user: str(_has_workload_identity(context, user)).lower(),
        "false",
        "Whether a workload can log in",
    ),
    "MINS_TO_BYPASS_MFA": (
        _minutes_left("MINS_TO_BYPASS_MFA", "MFA_BYPASSED_UNTIL"),
        "null",
        "Minutes to bypass MFA",
    ),
    "MINS_TO_BYPASS_NETWORK_POLICY": (_null, "null", "Minutes to bypass the network policy"),
    "RSA_PUBLIC_KEY": (_getter(KEY_PROPERTIES[0]), "null", "Public key"),
    "RSA_PUBLIC_KEY_FP": (_fingerprint(KEY_PROPERTIES[0]), "null", "Fingerprint of the public key"),
    "RSA_PUBLIC_KEY_LAST_SET_TIME": (
        _time(f"{KEY_PROPERTIES[0]}_LAST_SET_TIME"),
        "null",
        "When the public key was set",
    ),
    "RSA_PUBLIC_KEY_2": (_getter(KEY_PROPERTIES[1]), "null", "Second public key"),
    "RSA_PUBLIC_KEY_2_FP": (_fingerprint(KEY_PROPERTIES[1]), "null", "Fingerprint of the second public key"),
    "RSA_PUBLIC_KEY_2_LAST_SET_TIME": (
        _time(f"{KEY_PROPERTIES[1]}_LAST_SET_TIME"),
        "null",
        "When the second key was set",
    ),
    "PASSWORD_LAST_SET_TIME": (_time("PASSWORD_LAST_SET_TIME"), "null", "When the password was set"),
    "CUSTOM_LANDING_PAGE_URL": (_null, "null", "Reserved"),
    "CUSTOM_LANDING_PAGE_URL_FLUSH_NEXT_UI_LOAD": (lambda *_: "false", "false", "Reserved"),
    "IS_FROM_ORGANIZATION_USER": (lambda *_: "false", "false", "Whether it is a user of the organization"),
}
"""The value getter, default and description of each DESCRIBE row."""


def describe(context: Context, user: CatalogObject) -> ResultSet:
    columns = tuple(map(text, ("property", "value", "default", "description")))
    rows = [
        (name, "null" if (value := get_value(context, user)) is None else str(value), default, description)
        for name, (get_value, default, description) in _PROPERTIES.items()
    ]
    return ResultSet(columns, rows)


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


def _parse_policy_change(verb: str, kind: str, parser: Parser) -> AlterHandler:
    return policy_attachments.parse_change(verb, kind, parser, account=False).apply


def _parse_delegation(preposition: str, parser: Parser) -> AlterHandler:
    """Parse ADD or REMOVE DELEGATED AUTHORIZATION. Execution always fails, because it is not emulated."""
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


def _before_drop(context: Context, user: CatalogObject) -> None:
    """Revoke the user's grants, and leave its personal database to the session's role, under another name.

    https://docs.snowflake.com/en/user-guide/ui-snowsight/workspaces-working#recover-a-workspace-from-a-dropped-user
    """
    privileges.revoke_all(context, user)
    for owned in context.catalog.owned_by(user.id):
        name = f"DROPPED_USER${user.name}_{context.now}" if owned.kind == "DATABASE" else owned.name
        context.catalog.update(owned, replace(owned, name=name, owner=context.session.role))


TYPE = ObjectType(
    kind="USER",
    plural="USERS",
    comma_separated=None,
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
        grantable=frozenset({"MONITOR", "IMPERSONATE", credentials.PRIVILEGE}),
        show_parameters=OWNERSHIP,
        self_settings=frozenset({*_SESSION_DEFAULTS, *SESSION_PARAMETERS, *STORED_SESSION_PARAMETERS}),
        visible_to_all=True,
    ),
    actions=(
        *(AlterAction(words, unsupported_syntax(words)) for words in _UNSUPPORTED_ACTIONS),
        *(
            AlterAction(f"{verb} {kind}", partial(_parse_policy_change, verb, kind), None)
            for verb in ("SET", "UNSET")
            for kind in user_policies.POLICY_KINDS
        ),
        *access_tokens.ACTIONS,
        *key_pairs.ACTIONS,
        *IDENTITY_ACTIONS,
        AlterAction("ABORT ALL QUERIES", _abort_all_queries),
        AlterAction("ADD DELEGATED", partial(_parse_delegation, "TO")),
        AlterAction("REMOVE DELEGATED", partial(_parse_delegation, "FROM")),
    ),
    show=SHOW,
    extra_shows=(
        ("USER PROGRAMMATIC ACCESS TOKENS", access_tokens.parse_show_tokens),
        ("USER KEY PAIRS", key_pairs.parse_show),
        ("USER PATS", access_tokens.parse_show_tokens),
        ("USER WORKLOAD IDENTITY AUTHENTICATION METHODS", parse_show_workloads),
    ),
    describe=describe,
    lifecycle=LifecycleHooks(
        normalize=normalize_user,
        before_drop=_before_drop,
    ),
)
