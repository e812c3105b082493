"""Validation of user properties and their conversion to the stored form."""

import re
from collections.abc import Mapping
from dataclasses import replace

from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives.asymmetric import rsa

from freehold_devstack.snowflake.auth import jws
from freehold_devstack.snowflake.auth.key_pair import KEY_PROPERTIES, decode_key
from freehold_devstack.snowflake.auth.password import hash_password, verify_password
from freehold_devstack.snowflake.catalog.access import OWNERSHIP
from freehold_devstack.snowflake.catalog.context import MILLISECONDS_PER_DAY, MILLISECONDS_PER_MINUTE, Context
from freehold_devstack.snowflake.catalog.network_access import NETWORK_POLICY_PARAMETER as NETWORK_POLICY
from freehold_devstack.snowflake.catalog.network_access import check_activation
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.values import Value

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


_MIN_KEY_BITS = 2048

# Default password policy: https://docs.snowflake.com/en/user-guide/password-authentication
_MIN_PASSWORD_LENGTH, _MAX_PASSWORD_LENGTH = 14, 256
_PASSWORD_RULES = {"DIGITS": r"\d", "UPPER_CASE": "[A-Z]", "LOWER_CASE": "[a-z]"}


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
    return replace(draft, properties=properties)


def _check_type(user: CatalogObject, given: frozenset[str]) -> None:
    kind = str(user.properties["TYPE"])
    for name in sorted(given & DISALLOWED_PROPERTIES[kind]):
        if user.properties[name] is not None:
            raise errors.not_for_user_type(name, kind)
    if user.properties["WORKLOAD_IDENTITY"] is not None and kind == "PERSON":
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
    if old is not None:
        _check_password(str(password), old.properties["PASSWORD"])
    if len(str(password)) > _MAX_PASSWORD_LENGTH:
        raise errors.password_rejected("LENGTH")
    return {"PASSWORD": hash_password(str(password)), "PASSWORD_LAST_SET_TIME": context.now}


def _check_password(password: str, old: Value) -> None:
    if old is not None and verify_password(str(old), password):
        raise errors.password_rejected("PRIOR_USE")
    if len(password) < _MIN_PASSWORD_LENGTH:
        raise errors.password_rejected("LENGTH")
    for reason, pattern in _PASSWORD_RULES.items():
        if not re.search(pattern, password):
            raise errors.password_rejected(reason)


def _key_properties(context: Context, user: CatalogObject, name: str) -> dict[str, Value]:
    """Validate a public key and return the property that records when it was set."""
    body = user.properties[name]
    if not body:
        return {}
    try:
        key = jws.read_der(decode_key(str(body)))
    except (jws.UnsupportedKeyError, UnsupportedAlgorithm):
        raise errors.key_unsupported() from None
    except ValueError:
        raise errors.key_rejected("Invalid Public key") from None
    if isinstance(key, rsa.RSAPublicKey) and key.key_size < _MIN_KEY_BITS:
        raise errors.key_rejected(f"Key length {key.key_size} is smaller than minimal requirement of {_MIN_KEY_BITS}.")
    return {f"{name}_LAST_SET_TIME": context.now}


def _countdown_properties(context: Context, name: str, value: Value) -> dict[str, Value]:
    """Return the property with a countdown's end time. A negative value is kept only for DAYS_TO_EXPIRY."""
    end, unit = COUNTDOWNS[name]
    has_end = isinstance(value, int) and (value > 0 or (value < 0 and name == "DAYS_TO_EXPIRY"))
    return {end: context.now + int(str(value)) * unit if has_end else None}
