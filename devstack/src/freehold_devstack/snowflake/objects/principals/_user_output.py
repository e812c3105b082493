"""SHOW USERS and DESCRIBE USER."""

import base64
import hashlib
import json
from collections.abc import Callable, Mapping

from freehold_devstack.snowflake.auth.access_token import TOKENS
from freehold_devstack.snowflake.auth.key_pair import KEY_PROPERTIES, decode_key
from freehold_devstack.snowflake.catalog.context import MILLISECONDS_PER_DAY, MILLISECONDS_PER_MINUTE, Context
from freehold_devstack.snowflake.catalog.object_type import ShowColumn, ShowGrammar
from freehold_devstack.snowflake.catalog.show_columns import format_time
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_strings
from freehold_devstack.snowflake.objects.principals._user_rules import DISALLOWED_PROPERTIES
from freehold_devstack.snowflake.sql.results import ResultColumn, ResultSet, boolean, text, timestamp
from freehold_devstack.snowflake.sql.values import Scalar, Value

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
_HAS_MFA = _restricted(boolean("has_mfa"), lambda *_: False)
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
        _restricted(boolean("has_workload_identity"), _has("WORKLOAD_IDENTITY")),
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
        _restricted(boolean("has_federated_workload_authentication"), _has("WORKLOAD_IDENTITY")),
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
        if not key:
            return None
        return f"SHA256:{base64.b64encode(hashlib.sha256(decode_key(str(key))).digest()).decode()}"

    return value


def _time(name: str) -> _ValueGetter:
    def value(_context: Context, user: CatalogObject) -> Scalar:
        millis = user.properties.get(name)
        return format_time(millis) if isinstance(millis, int) else None

    return value


_PROPERTIES: Mapping[str, tuple[_ValueGetter, str, str]] = {
    "NAME": (lambda _, user: user.name, "null", "Name"),
    "COMMENT": (_getter("COMMENT"), "null", "Comment on the user"),
    "DISPLAY_NAME": (_getter("DISPLAY_NAME"), "null", "Name that is displayed"),
    "TYPE": (_getter("TYPE"), "null", "Type of the user"),
    "LOGIN_NAME": (_getter("LOGIN_NAME"), "null", "Name to log in with"),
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
    "DEFAULT_WAREHOUSE": (_getter("DEFAULT_WAREHOUSE"), "null", "Warehouse after log-in"),
    "DEFAULT_NAMESPACE": (_getter("DEFAULT_NAMESPACE"), "null", "Database or schema after log-in"),
    "DEFAULT_ROLE": (_getter("DEFAULT_ROLE"), "null", "Primary role after log-in"),
    "DEFAULT_SECONDARY_ROLES": (_secondary_roles, '["ALL"]', "Secondary roles after log-in"),
    "EXT_AUTHN_DUO": (lambda *_: "false", "false", "Whether Duo is the second factor"),
    "EXT_AUTHN_UID": (_null, "null", "Id at Duo"),
    "DEFAULT_MFA_METHOD": (_null, "null", "Second factor that is asked for"),
    "HAS_MFA": (lambda *_: "false", "false", "Whether a second factor is enrolled"),
    "HAS_PAT": (_flag(TOKENS), "false", "Whether there is a programmatic access token"),
    "HAS_WORKLOAD_IDENTITY": (_flag("WORKLOAD_IDENTITY"), "false", "Whether a workload can log in"),
    "MINS_TO_BYPASS_MFA": (
        _minutes_left("MINS_TO_BYPASS_MFA", "MFA_BYPASSED_UNTIL"),
        "null",
        "Minutes for which no second factor is asked",
    ),
    "MINS_TO_BYPASS_NETWORK_POLICY": (_null, "null", "Minutes for which no network policy holds"),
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
