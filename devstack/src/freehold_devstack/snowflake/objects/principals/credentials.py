"""Statements on the credentials of a user: programmatic access tokens and workload identities."""

import json
import uuid
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import partial

from freehold_devstack.snowflake.auth.access_token import BYPASS, TOKENS, exceeds_max_expiry, hash_secret, token_policy
from freehold_devstack.snowflake.auth.login import ACCESS_TOKEN
from freehold_devstack.snowflake.auth.workload_identity import workload_identities
from freehold_devstack.snowflake.catalog.grammar import ObjectProperty
from freehold_devstack.snowflake.catalog.model import (
    MILLISECONDS_PER_DAY,
    MILLISECONDS_PER_MINUTE,
    AlterAction,
    AlterHandler,
    Context,
    Statement,
    StatementForm,
)
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_mapping, as_strings
from freehold_devstack.snowflake.catalog.user_policies import AUTHENTICATION, effective_attachment
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Literal, Name, Parser
from freehold_devstack.snowflake.sql.results import ResultSet, number, text, timestamp
from freehold_devstack.snowflake.sql.values import Boolean, Integer, ObjectReference, Scalar, Text, Value
from freehold_devstack.snowflake.statements.ddl import parse_assignments, parse_unset, read_literals

PRIVILEGE = "MODIFY PROGRAMMATIC AUTHENTICATION METHODS"
"""Privilege required to manage the tokens of another user or of a service user."""

_MAX_TOKENS = 15
_EXPIRED_RETENTION_DAYS = 7
_DEFAULT_ROTATION_HOURS = 24
_MILLISECONDS_PER_HOUR = 60 * MILLISECONDS_PER_MINUTE

_SETTINGS = (
    ObjectProperty("ROLE_RESTRICTION", ObjectReference("")),
    ObjectProperty("DAYS_TO_EXPIRY", Integer(1, 365), 15),
    ObjectProperty("DISABLED", Boolean(), False),
    ObjectProperty(BYPASS, Integer(1, 1440)),
    ObjectProperty("COMMENT", Text()),
    ObjectProperty("EXPIRE_ROTATED_TOKEN_AFTER_HOURS", Integer(0), _DEFAULT_ROTATION_HOURS),
)
_SETTINGS_BY_NAME: Mapping[str, ObjectProperty] = {setting.name: setting for setting in _SETTINGS}
_ADD_SETTINGS = ("ROLE_RESTRICTION", "DAYS_TO_EXPIRY", BYPASS, "COMMENT")
_MODIFY_SETTINGS = ("DISABLED", BYPASS, "COMMENT")
_ROTATE_SETTINGS = ("EXPIRE_ROTATED_TOKEN_AFTER_HOURS",)

StoredToken = Mapping[str, Value]


def _tokens(context: Context, user: CatalogObject) -> dict[str, StoredToken]:
    """Return a user's tokens by name, excluding expired ones past their retention."""
    cutoff = context.now - _EXPIRED_RETENTION_DAYS * MILLISECONDS_PER_DAY
    return {
        name: as_mapping(token)
        for name, token in as_mapping(user.properties.get(TOKENS)).items()
        if _expiry(as_mapping(token)) > cutoff
    }


def _expiry(token: StoredToken) -> float:
    end = token.get("EXPIRES_AT")
    return end if isinstance(end, int) else float("inf")


def _store(context: Context, user: CatalogObject, tokens: Mapping[str, StoredToken]) -> None:
    context.catalog.set_properties(user, {TOKENS: dict(tokens)})


def _require_privilege(context: Context, user: CatalogObject) -> None:
    if not context.is_self(user) or user.properties["TYPE"] != "PERSON":
        context.require(PRIVILEGE, user)


def with_disabled_tokens(user: CatalogObject) -> CatalogObject:
    """Disable the tokens of a disabled user. They stay disabled when the user is enabled."""
    tokens = as_mapping(user.properties.get(TOKENS))
    if not (tokens and user.properties.get("DISABLED")):
        return user
    disabled: dict[str, Value] = {name: {**as_mapping(token), "DISABLED": True} for name, token in tokens.items()}
    return user.with_properties({TOKENS: disabled})


def _new_secret() -> str:
    return str(uuid.uuid4())


def _parse_settings(parser: Parser, allowed: tuple[str, ...]) -> dict[str, Literal]:
    literals = parse_assignments(parser, commas=True)
    _check_names(literals, allowed)
    return literals


def _check_names(names: Mapping[str, object], allowed: tuple[str, ...]) -> None:
    for name in names:
        if name not in allowed:
            raise errors.invalid_property(name, "PROGRAMMATIC_ACCESS_TOKEN")


# --- Adding tokens ---


def _parse_add(parser: Parser) -> AlterHandler:
    if_not_exists = parser.accept("IF", "NOT", "EXISTS")
    name = parser.identifier()
    literals = _parse_settings(parser, _ADD_SETTINGS)

    def act(context: Context, user: CatalogObject) -> ResultSet | None:
        _require_privilege(context, user)
        given = {setting: _SETTINGS_BY_NAME[setting].default for setting in _ADD_SETTINGS}
        if days := token_policy(context.catalog, user).get("DEFAULT_EXPIRY_IN_DAYS"):
            given["DAYS_TO_EXPIRY"] = days
        given |= read_literals(context, _SETTINGS_BY_NAME, literals)
        tokens = _tokens(context, user)
        if name in tokens:
            if if_not_exists:
                return None
            raise errors.already_exists(name)
        _check_count(context, tokens)
        _check_policy(context, user, given)
        _check_new(context, user, given)
        secret = _new_secret()
        expires = context.now + int(str(given["DAYS_TO_EXPIRY"])) * MILLISECONDS_PER_DAY
        fields = {
            "CREATED_ON": context.now,
            "CREATED_BY": context.user_name,
            "EXPIRES_AT": expires,
            "DISABLED": False,
        }
        _store(
            context,
            user,
            {**tokens, name: {"SECRET": hash_secret(secret), **given, **fields, **_bypass_deadline(context, given)}},
        )
        return ResultSet((text("token_name"), text("token_secret")), [(name, secret)])

    return act


def _check_count(context: Context, tokens: Mapping[str, StoredToken]) -> None:
    """Reject a further token. Disabled and rotated tokens count until they expire."""
    if sum(_expiry(token) > context.now for token in tokens.values()) >= _MAX_TOKENS:
        raise errors.unnumbered(f"A user can have at most {_MAX_TOKENS} programmatic access tokens.")


def _check_policy(context: Context, user: CatalogObject, given: Mapping[str, Value]) -> None:
    """Reject a token that the user's authentication policy, or the default one, does not allow."""
    if attached := effective_attachment(context.catalog, user, AUTHENTICATION):
        methods = as_strings(attached.policy.properties["AUTHENTICATION_METHODS"])
        if {"ALL", "PROGRAMMATIC_ACCESS_TOKEN"}.isdisjoint(methods):
            raise errors.unnumbered("The authentication policy does not allow programmatic access tokens.")
    policy, role = token_policy(context.catalog, user), given["ROLE_RESTRICTION"]
    if exceeds_max_expiry(policy, given):
        raise errors.unnumbered("DAYS_TO_EXPIRY cannot exceed MAX_EXPIRY_IN_DAYS of the authentication policy.")
    if role in as_strings(policy.get("BLOCKED_ROLES_LIST")):
        raise errors.unnumbered(f"Role '{role}' is in BLOCKED_ROLES_LIST of the authentication policy.")
    kind = "PERSON" if user.properties["TYPE"] == "PERSON" else "SERVICE"
    if role is None and policy.get(f"REQUIRE_ROLE_RESTRICTION_FOR_{kind}_USERS", kind == "SERVICE"):
        raise errors.unnumbered(f"ROLE_RESTRICTION is required for programmatic access tokens of {kind.lower()} users.")


def _check_new(context: Context, user: CatalogObject, given: Mapping[str, Value]) -> None:
    _check_bypass(user, given)
    role = given["ROLE_RESTRICTION"]
    if role is None:
        return
    restricted = context.resolve(context.types["ROLE"], (str(role),), "ALTER")
    if restricted.id not in context.catalog.inherited_roles(user.id):
        raise errors.unnumbered(f"Role '{role}' is not granted to user '{user.name}'.")


def _check_bypass(user: CatalogObject, given: Mapping[str, Value]) -> None:
    if given.get(BYPASS) is not None and user.properties["TYPE"] != "PERSON":
        raise errors.unnumbered(f"{BYPASS} can be set on tokens of persons only.")


def _bypass_deadline(context: Context, given: Mapping[str, Value]) -> dict[str, Value]:
    """Convert the network policy bypass from minutes to an end time. The original value is not stored."""
    minutes = given.get(BYPASS)
    until = context.now + minutes * MILLISECONDS_PER_MINUTE if isinstance(minutes, int) else None
    return {BYPASS: until} if BYPASS in given else {}


# --- Changing tokens ---

_TokenChange = Callable[[Context, CatalogObject, dict[str, StoredToken], str], ResultSet | None]
"""Changes one token. Receives all of the user's tokens by name, and the name of the target."""


def _parse_token_action(parse: Callable[[Parser], _TokenChange], parser: Parser) -> AlterHandler:
    """Parse the rest of an action on an existing token."""
    if_exists = parser.accept("IF", "EXISTS")
    name = parser.identifier()
    change = parse(parser)

    def act(context: Context, user: CatalogObject) -> ResultSet | None:
        _require_privilege(context, user)
        if context.is_self(user) and context.session.authenticator == ACCESS_TOKEN:
            raise errors.unnumbered("A session that uses a programmatic access token cannot change its user's tokens.")
        tokens = _tokens(context, user)
        if name in tokens:
            return change(context, user, tokens, name)
        if if_exists:
            return None
        raise errors.unnumbered(f"Programmatic access token {name} not found.")

    return act


def _parse_modify(parser: Parser) -> _TokenChange:
    if parser.accept("RENAME", "TO"):
        new_name = parser.identifier()
        return lambda context, user, tokens, name: _rename(context, user, tokens, name, new_name)
    literals: Mapping[str, Literal | None]
    if parser.expect_one_of("SET", "UNSET") == "SET":
        literals = _parse_settings(parser, _MODIFY_SETTINGS)
        if not literals:
            raise parser.unexpected()
    else:
        literals = parse_unset(parser)
        _check_names(literals, _MODIFY_SETTINGS)

    def change(context: Context, user: CatalogObject, tokens: dict[str, StoredToken], name: str) -> None:
        given = {setting: _SETTINGS_BY_NAME[setting].default for setting in literals}
        assigned = {setting: literal for setting, literal in literals.items() if literal is not None}
        given |= read_literals(context, _SETTINGS_BY_NAME, assigned)
        _check_bypass(user, given)
        _store(context, user, {**tokens, name: {**tokens[name], **given, **_bypass_deadline(context, given)}})

    return change


def _rename(context: Context, user: CatalogObject, tokens: dict[str, StoredToken], name: str, new_name: str) -> None:
    if new_name in tokens:
        raise errors.already_exists(new_name)
    _store(context, user, {new_name if each == name else each: token for each, token in tokens.items()})


def _parse_rotate(parser: Parser) -> _TokenChange:
    literals = _parse_settings(parser, _ROTATE_SETTINGS)

    def change(context: Context, user: CatalogObject, tokens: dict[str, StoredToken], name: str) -> ResultSet:
        given = {setting: _SETTINGS_BY_NAME[setting].default for setting in _ROTATE_SETTINGS} | read_literals(
            context, _SETTINGS_BY_NAME, literals
        )
        old = tokens[name]
        if old.get("ROTATED_TO"):
            raise errors.unnumbered(f"Programmatic access token {name} is a rotated token, and cannot be rotated.")
        requested = context.now + int(str(given[_ROTATE_SETTINGS[0]])) * _MILLISECONDS_PER_HOUR
        if literals and requested > max(_expiry(old), context.now):
            raise errors.unnumbered(f"{_ROTATE_SETTINGS[0]} cannot exceed the hours until the token expires.")
        end = min(requested, _expiry(old))
        if end > context.now:
            _check_count(context, tokens)
        rotated_name = f"{name}_ROTATED_{context.now}"
        days = int(str(old.get("DAYS_TO_EXPIRY") or _SETTINGS_BY_NAME["DAYS_TO_EXPIRY"].default))
        secret = _new_secret()
        new = {
            **old,
            "SECRET": hash_secret(secret),
            "EXPIRES_AT": context.now + days * MILLISECONDS_PER_DAY,
        }
        # The creation times are as in the example of "Using programmatic access tokens for authentication".
        rotated = {**old, "CREATED_ON": context.now, "EXPIRES_AT": int(end), "ROTATED_TO": name}
        _store(context, user, {**tokens, name: new, rotated_name: rotated})
        columns = (text("token_name"), text("token_secret"), text("rotated_token_name"))
        return ResultSet(columns, [(name, secret, rotated_name)])

    return change


def _parse_remove(_parser: Parser) -> _TokenChange:
    return lambda context, user, tokens, name: _store(
        context, user, {each: token for each, token in tokens.items() if each != name}
    )


_PARSERS: Mapping[str, Callable[[Parser], AlterHandler]] = {
    "ADD": _parse_add,
    "MODIFY": partial(_parse_token_action, _parse_modify),
    "ROTATE": partial(_parse_token_action, _parse_rotate),
    "REMOVE": partial(_parse_token_action, _parse_remove),
}

ACTIONS = tuple(
    AlterAction(f"{verb} {words}", parse, None)
    for verb, parse in _PARSERS.items()
    for words in ("PROGRAMMATIC ACCESS TOKEN", "PAT")
)
"""ALTER USER actions for tokens."""


# --- SHOW ---

_TOKEN_COLUMNS = (
    text("name"), text("user_name"), text("role_restriction"), timestamp("expires_at"), text("status"), text("comment"),
    timestamp("created_on"), text("created_by"), number("mins_to_bypass_network_policy_requirement"),
    text("rotated_to"),
)  # fmt: skip


@dataclass(frozen=True)
class ShowTokens:
    """SHOW USER { PROGRAMMATIC ACCESS TOKENS | PATS } [FOR USER <user>]."""

    user: Name = ()

    @property
    def form(self) -> StatementForm:
        return StatementForm("SHOW", "USER PROGRAMMATIC ACCESS TOKENS", self.user)

    def execute(self, context: Context) -> ResultSet:
        user = resolve_user_or_self(context, self.user)
        _require_privilege(context, user)
        tokens = _tokens(context, user)
        return ResultSet(_TOKEN_COLUMNS, [self._row(context, user, name, tokens[name]) for name in sorted(tokens)])

    def _row(self, context: Context, user: CatalogObject, name: str, token: StoredToken) -> tuple[Scalar, ...]:
        expired = _expiry(token) <= context.now
        status = "EXPIRED" if expired else "DISABLED" if token.get("DISABLED") else "ACTIVE"
        bypass_until = token.get(BYPASS)
        remaining_ms = bypass_until - context.now if isinstance(bypass_until, int) else 0
        fields = {key: value for key, value in token.items() if value is None or isinstance(value, str | int)}
        return (
            name, user.name, fields.get("ROLE_RESTRICTION"), fields.get("EXPIRES_AT"), status, fields.get("COMMENT"),
            fields.get("CREATED_ON"), fields.get("CREATED_BY"),
            remaining_ms // MILLISECONDS_PER_MINUTE if remaining_ms > 0 else None, fields.get("ROTATED_TO"),
        )  # fmt: skip


def resolve_user_or_self(context: Context, name: Name) -> CatalogObject:
    """Return the named user, or the session's user if `name` is empty.

    Raises:
        SqlError: 002003 for a missing user, 999999 if the session has no user.
    """
    if name:
        return context.resolve(context.types["USER"], name, "SHOW")
    if context.session.user is None:
        raise errors.unnumbered("The session has no user.")
    return context.catalog[context.session.user]


def parse_for_user(parser: Parser) -> Name:
    """Parse `[FOR USER <user>]`."""
    return (parser.identifier(),) if parser.accept("FOR", "USER") else ()


def parse_show_tokens(parser: Parser) -> Statement:
    return ShowTokens(parse_for_user(parser))


_IDENTITY_COLUMNS = (
    text("name"), text("type"), text("comment"), timestamp("last_used"), timestamp("created_on"),
    text("additional_info"),
)  # fmt: skip


def _additional_info(identity: Mapping[str, Value]) -> dict[str, object]:
    """Return the provider-specific fields for the `additional_info` column."""
    if identity["TYPE"] == "AWS":
        _, partition, _, _, account, resource = str(identity["ARN"]).split(":", 5)
        kind, _, name = resource.partition("/")
        kinds = {"user": "IAM_USER", "role": "IAM_ROLE"}
        issuer = {"issuer": identity["ISSUER"]} if "ISSUER" in identity else {}
        return {
            "iamRole": name,
            "type": kinds.get(kind, "IAM_ROLE"),
            "awsAccount": account,
            "awsPartition": partition,
            **issuer,
        }
    details: dict[str, object] = {name.lower(): identity[name] for name in ("ISSUER", "SUBJECT") if name in identity}
    if identity["TYPE"] == "OIDC":
        details["audienceList"] = as_strings(identity.get("OIDC_AUDIENCE_LIST"))
    return details


@dataclass(frozen=True)
class ShowWorkloads:
    """SHOW USER WORKLOAD IDENTITY AUTHENTICATION METHODS [FOR USER <user>]."""

    user: Name = ()

    @property
    def form(self) -> StatementForm:
        return StatementForm("SHOW", "USER WORKLOAD IDENTITY AUTHENTICATION METHODS", self.user)

    def execute(self, context: Context) -> ResultSet:
        user = resolve_user_or_self(context, self.user)
        if not context.is_self(user):
            context.require("MONITOR", user)
        rows: list[tuple[Scalar, ...]] = []
        for name, identity in workload_identities(user).items():
            info = json.dumps(_additional_info(identity), separators=(",", ":"))
            rows.append((name, str(identity["TYPE"]), None, None, int(str(identity["CREATED_ON"])), info))
        return ResultSet(_IDENTITY_COLUMNS, rows)


def parse_show_workloads(parser: Parser) -> Statement:
    return ShowWorkloads(parse_for_user(parser))
