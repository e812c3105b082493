"""USE, transactions, ALTER SESSION and ALTER ACCOUNT."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import product

from freehold_devstack.snowflake.catalog.model import (
    CURRENT_ATTRIBUTES,
    Context,
    ObjectType,
    Statement,
    StatementForm,
    TypeRegistry,
)
from freehold_devstack.snowflake.catalog.network_access import NETWORK_POLICY_PARAMETER as NETWORK_POLICY
from freehold_devstack.snowflake.catalog.network_access import check_activation
from freehold_devstack.snowflake.catalog.parameters import PARAMETERS, SESSION_PARAMETERS
from freehold_devstack.snowflake.catalog.sessions import SecondaryRoles
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.catalog.user_policies import POLICY_KINDS
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.errors import SqlError
from freehold_devstack.snowflake.sql.parser import Literal, Name, Parser
from freehold_devstack.snowflake.sql.results import DONE, ResultSet
from freehold_devstack.snowflake.sql.values import Scalar
from freehold_devstack.snowflake.statements import policy_attachments
from freehold_devstack.snowflake.statements.ddl import (
    parse_assignments,
    parse_name,
    parse_unset,
    read_settings,
    resets,
    scalars,
)

# --- USE ---


@dataclass(frozen=True)
class UseObject:
    """USE { DATABASE | SCHEMA | WAREHOUSE } <name>."""

    object_type: ObjectType
    name: Name

    @property
    def form(self) -> StatementForm:
        return StatementForm("USE", self.object_type.kind, self.name)

    def execute(self, context: Context) -> ResultSet:
        try:
            obj = context.resolve(self.object_type, self.name, "USE")
        except SqlError as error:
            raise errors.cannot_be_performed() if error.number == errors.MISSING else error from None
        context.require("USAGE", obj)
        make_current(context, obj)
        return DONE


def make_current(context: Context, obj: CatalogObject) -> None:
    """Make an object current. A database also selects its PUBLIC schema, and a schema selects its database."""
    session = context.session
    setattr(session, CURRENT_ATTRIBUTES[obj.kind], obj.id)
    if obj.kind == "DATABASE":
        public = context.catalog.find("SCHEMA", "PUBLIC", obj.id)
        session.schema = public.id if public is not None and context.can_see(public) else None
    if obj.kind == "SCHEMA":
        session.database = obj.parent


def _can_use_role(context: Context, role: CatalogObject) -> bool:
    """Return whether the role is granted to the session's user and allowed by the session's credentials."""
    session = context.session
    is_granted = session.user is None or role.id in context.catalog.inherited_roles(session.user)
    return is_granted and (session.roles is None or role.id in session.roles)


@dataclass(frozen=True)
class UseRole:
    """USE ROLE <name>."""

    name: str

    @property
    def form(self) -> StatementForm:
        return StatementForm("USE", "ROLE", (self.name,))

    def execute(self, context: Context) -> ResultSet:
        if context.session.restricted:
            raise errors.session_restricted()
        role = context.catalog.find("ROLE", self.name)
        if role is None:
            raise errors.cannot_be_performed()
        if not _can_use_role(context, role):
            raise errors.role_not_assigned(role.name)
        context.session.role = role.id
        return DONE


@dataclass(frozen=True)
class UseSecondaryRoles:
    """USE SECONDARY ROLES { ALL | NONE | <role> [, …] }."""

    roles: Sequence[str] | str

    @property
    def form(self) -> StatementForm:
        return StatementForm(
            "USE", "SECONDARY ROLES", (), self.roles if isinstance(self.roles, str) else ", ".join(self.roles)
        )

    def execute(self, context: Context) -> ResultSet:
        if context.session.restricted:
            raise errors.session_restricted()
        context.session.secondary = self._secondary(context)
        return DONE

    def _secondary(self, context: Context) -> SecondaryRoles:
        if self.roles == "ALL" or self.roles == "NONE":
            return "ALL" if self.roles == "ALL" else "NONE"
        ids = []
        for name in self.roles:
            role = context.catalog.find("ROLE", name)
            if role is None:
                raise errors.cannot_be_performed()
            if context.session.user is None or not _can_use_role(context, role):
                raise errors.role_not_assigned(name)
            ids.append(role.id)
        return tuple(ids)


def parse_use(parser: Parser, types: TypeRegistry) -> Statement:
    if parser.accept("ROLE"):
        return UseRole(parser.identifier())
    if parser.accept("SECONDARY", "ROLES"):
        for word in ("ALL", "NONE"):
            if parser.accept(word):
                return UseSecondaryRoles(word)
        return UseSecondaryRoles(parser.list_of(parser.identifier))
    for kind in ("DATABASE", "SCHEMA", "WAREHOUSE"):
        if parser.accept(kind):
            return UseObject(types[kind], parse_name(parser, types[kind], types))
    name = parser.name(parts=2)
    return UseObject(types["DATABASE" if len(name) == 1 else "SCHEMA"], name)


# --- Transactions ---


@dataclass(frozen=True)
class TransactionControl:
    """BEGIN, COMMIT or ROLLBACK. None has an effect, because DDL commits itself and the emulator stores no rows.

    https://docs.snowflake.com/en/sql-reference/transactions#ddl
    """

    form: StatementForm

    def execute(self, _context: Context) -> ResultSet:
        return DONE


def parse_transaction_control(verb: str, parser: Parser, _types: TypeRegistry) -> Statement:
    """Parse the input after the verb. A BEGIN that opens a block or names the transaction is not supported."""
    if not parser.accept("WORK") and verb == "BEGIN":
        parser.accept("TRANSACTION")
    if verb == "BEGIN" and not parser.at_end():
        raise errors.unsupported(verb)
    return TransactionControl(StatementForm(verb))


# --- Session and account parameters ---


@dataclass(frozen=True)
class SetParameters:
    """ALTER { SESSION | ACCOUNT } { SET ... | UNSET ... }. A value of None means UNSET."""

    target: str
    values: Mapping[str, Literal | None]

    @property
    def form(self) -> StatementForm:
        return StatementForm("ALTER", self.target, (), ", ".join(self.values))

    def execute(self, context: Context) -> ResultSet:
        allowed = SESSION_PARAMETERS if self.target == "SESSION" else PARAMETERS
        for name in self.values:
            if name not in allowed:
                raise errors.invalid_property(name, self.target)
        if self.target == "ACCOUNT":
            self._check_privileges(context)
        literals = {name: literal for name, literal in self.values.items() if literal is not None}
        # The account privileges required to set logging levels on objects do not apply here.
        settings = {name: replace(PARAMETERS[name], requires=None) for name in literals}
        new_values = scalars(read_settings(context, settings, literals))
        if self.target == "SESSION":
            context.session.parameters = self._merge(context.session.parameters, new_values)
        else:
            account = context.catalog.account
            if policy := new_values.get(NETWORK_POLICY):
                attached = context.resolve(context.types["NETWORK POLICY"], (str(policy),), "ALTER")
                check_activation(context, account, attached)
            context.catalog.update(account, replace(account, parameters=self._merge(account.parameters, new_values)))
        return DONE

    def _check_privileges(self, context: Context) -> None:
        """Require ACCOUNTADMIN. SECURITYADMIN or ATTACH POLICY suffices to change only the network policy."""
        can_attach = context.has_role("SECURITYADMIN") or context.authorizer.has_account_privilege("ATTACH POLICY")
        if self.values.keys() != {NETWORK_POLICY} or not can_attach:
            context.require_role("ACCOUNTADMIN")

    def _merge(self, old: Mapping[str, Scalar], new: Mapping[str, Scalar]) -> dict[str, Scalar]:
        return {name: value for name, value in old.items() if name not in self.values} | dict(new)


@dataclass(frozen=True)
class SetResourceMonitor:
    """ALTER ACCOUNT { SET RESOURCE_MONITOR = <monitor> | UNSET RESOURCE_MONITOR }. None means UNSET."""

    monitor: str | None

    @property
    def form(self) -> StatementForm:
        return StatementForm("ALTER", "ACCOUNT", (), "RESOURCE_MONITOR")

    def execute(self, context: Context) -> ResultSet:
        context.require_role("ACCOUNTADMIN")
        if self.monitor is not None:
            monitor = context.resolve(context.types["RESOURCE MONITOR"], (self.monitor,), "ALTER")
            if monitor.properties["NOTIFY_USERS"]:
                raise errors.account_monitor_notifies(monitor.name)
        account = context.catalog.account
        context.catalog.set_properties(account, {"RESOURCE_MONITOR": self.monitor})
        return DONE


def parse_parameters(parser: Parser, target: str) -> Statement:
    if target == "ACCOUNT" and (attachment := _parse_account_attachment(parser)):
        return attachment
    if parser.expect_one_of("SET", "UNSET") == "SET":
        values = parse_assignments(parser, commas=True)
        if not values:
            raise parser.unexpected()
        return SetParameters(target, {name: None if resets(name, each) else each for name, each in values.items()})
    return SetParameters(target, parse_unset(parser))


def _parse_account_attachment(parser: Parser) -> Statement | None:
    """Parse the resource monitor and policy forms of ALTER ACCOUNT, or return None."""
    if parser.accept("SET", "RESOURCE_MONITOR", "="):
        return SetResourceMonitor(parser.identifier())
    if parser.accept("UNSET", "RESOURCE_MONITOR"):
        return SetResourceMonitor(None)
    for verb, kind in product(("SET", "UNSET"), POLICY_KINDS):
        if parser.accept_phrase(f"{verb} {kind}"):
            return policy_attachments.parse_change(verb, kind, parser, account=True)
    return None
