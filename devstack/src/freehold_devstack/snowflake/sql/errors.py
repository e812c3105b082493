"""The emulator's errors, with Snowflake's error numbers, SQLSTATEs and message formats."""

from collections.abc import Iterable

COMPILATION = "SQL compilation error:\n"
EXECUTION = "SQL execution error:\n"
ACCESS_CONTROL = "SQL access control error:\n"

UNKNOWN_NUMBER = 999999
"""Used if Snowflake's error number is not public, so that clients cannot depend on an invented one."""
UNKNOWN_SQLSTATE = "99999"

_STATEMENT_PREVIEW_LENGTH = 30
"""Characters of the failed statement that a multi-statement error includes."""

MISSING = 2003
"""Error number for an object that is missing or not visible."""

SYNTAX = 1003
UNKNOWN_FUNCTION = 2140


class SqlError(Exception):
    """An error that the emulator returns to the client.

    Args:
        number: Snowflake's error number, without leading zeros.
        sqlstate: The five-character SQLSTATE.
        message: The message, including a prefix such as "SQL compilation error:" if Snowflake prints one.
        line, position: Location of a syntax error. Lines start at 1 and positions at 0. Both are -1 for other errors.
    """

    keeps_changes = False
    """Whether the statement partially succeeded, so that its changes must not be rolled back."""

    def __init__(self, number: int, sqlstate: str, message: str, *, line: int = -1, position: int = -1) -> None:
        super().__init__(message)
        self.number = number
        self.sqlstate = sqlstate
        self.message = message
        self.line = line
        self.position = position

    @property
    def code(self) -> str:
        """The error number as sent to the client, padded to six digits."""
        return f"{self.number:06d}"


class LoginError(SqlError):
    """A failed login or an invalid session token. The session API sends no SQLSTATE and no message prefix."""

    def __init__(self, number: int, message: str, *, cause: str = "") -> None:
        super().__init__(number, UNKNOWN_SQLSTATE, message)
        self.cause = cause or message
        """The actual cause. It is recorded in the journal and never sent to the client."""


def invalid_payload() -> LoginError:
    """Return the error for a request body that cannot be parsed."""
    return LoginError(390142, "Incoming request does not contain a valid payload.")


def session_lost() -> LoginError:
    return LoginError(390111, "Session no longer exists. New login required to access the service.")


def session_expired() -> LoginError:
    return LoginError(390112, "Your session has expired. Please login again.")


def _located_prefix(line: int, position: int) -> str:
    """Return the message prefix of a compilation error with a location."""
    return f"{COMPILATION.rstrip()} error line {line} at position {position}\n"


# --- Syntax and limits ---


def syntax(token: str, line: int, position: int) -> SqlError:
    text = f"{COMPILATION}syntax error line {line} at position {position} unexpected '{token}'."
    return SqlError(SYNTAX, "42000", text, line=line, position=position)


def unterminated(line: int, position: int) -> SqlError:
    text = f"{COMPILATION}parse error line {line} at position {position} near '<EOF>'."
    return SqlError(SYNTAX, "42000", text, line=line, position=position)


def empty_statement() -> SqlError:
    return SqlError(900, "42601", f"{COMPILATION}Empty SQL statement.")


def too_long(limit: int) -> SqlError:
    return unnumbered(f"The text of a request is longer than {limit} characters.")


def too_deep() -> SqlError:
    return unnumbered("The statement is nested too deeply.")


def statement_count(actual: int, desired: int) -> SqlError:
    text = f"Actual statement count {actual} did not match the desired statement count {desired}."
    return SqlError(8, "0A000", text)


def unsupported(feature: str) -> SqlError:
    return SqlError(2, "0A000", f"Unsupported feature '{feature}'.")


def unsupported_privilege(privilege: str, securable: str) -> SqlError:
    return SqlError(391811, "0A000", f"Unsupported feature GRANT/REVOKE {privilege} ON {securable}'.")


def unknown_function(name: str) -> SqlError:
    return SqlError(UNKNOWN_FUNCTION, "42601", f"{COMPILATION}Unknown function {name}")


def argument_count(call: str, line: int, position: int, *, expected: int, actual: int) -> SqlError:
    """Return the error for a function call with too few (000938) or too many (000939) arguments."""
    number, problem = (938, "not enough") if actual < expected else (939, "too many")
    comma = "," if actual < expected else ""
    text = f"{problem} arguments for function [{call}]{comma} expected {expected}, got {actual}"
    return SqlError(number, "22023", f"{_located_prefix(line, position)}{text}", line=line, position=position)


def unknown_user_function(name: str) -> SqlError:
    return SqlError(2141, "42601", f"{COMPILATION}Unknown user-defined function {name}")


def unknown_table_function(name: str) -> SqlError:
    return SqlError(2143, UNKNOWN_SQLSTATE, f"{COMPILATION}Unknown user-defined table function {name}")


def non_constant_argument(text: str) -> SqlError:
    """Return the error for a table function argument that is not a constant."""
    requirement = "Table function argument is required to be a constant."
    return SqlError(2018, "22023", f"{COMPILATION}Invalid argument [{text}] for table function. {requirement}")


def unknown_variable(name: str, line: int, position: int) -> SqlError:
    text = f"Session variable '{name}' does not exist"
    return SqlError(2211, "02000", f"{_located_prefix(line, position)}{text}", line=line, position=position)


def unnumbered(text: str, *, sqlstate: str = UNKNOWN_SQLSTATE, prefix: str = COMPILATION) -> SqlError:
    """Return an error that Snowflake is known to raise, but whose number is not public."""
    return SqlError(UNKNOWN_NUMBER, sqlstate, f"{prefix}{text}")


# --- Objects ---


def missing(kind: str, name: str, hint: str = "") -> SqlError:
    """Return the error for an object that is missing or not visible. Snowflake does not distinguish the two.

    Args:
        kind: Uppercase object type, such as "DATABASE".
        name: The formatted, qualified name.
        hint: Optional sentence to append.
    """
    text = f"{COMPILATION}{kind.capitalize()} '{name}' does not exist or not authorized.{hint}"
    return SqlError(MISSING, "42S02" if kind.endswith(("OBJECT", "TABLE", "VIEW")) else "02000", text)


def cannot_be_performed() -> SqlError:
    text = f"{COMPILATION}Object does not exist, or operation cannot be performed."
    return SqlError(2043, "02000", text)


def already_exists(name: str) -> SqlError:
    return SqlError(2002, "42710", f"{COMPILATION}Object '{name}' already exists.")


def exists_as(name: str, kind: str) -> SqlError:
    """Return the error for a CREATE of a table or view whose name belongs to another kind."""
    return SqlError(1998, "42710", f"{COMPILATION}Object '{name}' already exists as {kind.replace(' ', '_')}")


def exists_not_visible(kind: str, name: str) -> SqlError:
    text = (
        f"{COMPILATION}{kind.capitalize()} '{name}' already exists, but current role has no privileges on it. "
        "If this is unexpected and you cannot resolve this problem, contact your system administrator. "
        "ACCOUNTADMIN role may be required to manage the privileges on the object."
    )
    return SqlError(3041, "42710", text)


def no_current(kind: str, verb: str) -> SqlError:
    """Return the error for an unqualified name without a current database (090105) or schema (090106)."""
    number = 90105 if kind == "DATABASE" else 90106
    text = (
        f"{COMPILATION}Cannot perform {verb}. This session does not have a current {kind.lower()}. "
        f"Call 'USE {kind}', or use a qualified name."
    )
    return SqlError(number, "22000", text)


def unknown_account(name: str) -> SqlError:
    return SqlError(1999, UNKNOWN_SQLSTATE, f"{COMPILATION}Account '{name}' does not exist.")


def warehouse_state(name: str, target_state: str) -> SqlError:
    """Return the error for resuming a running warehouse (090063) or suspending a suspended one (090064)."""
    number = 90063 if target_state == "resumed" else 90064
    return SqlError(number, "22000", f"Invalid state. Warehouse '{name}' cannot be {target_state}.")


def not_restorable(kind: str, name: str) -> SqlError:
    return SqlError(90025, "02000", f"{COMPILATION}{kind.capitalize()} {name} did not exist or was purged.")


def too_many_rows(limit: int) -> SqlError:
    text = (
        f"The result set size exceeded the max number of rows({limit}) supported for SHOW statements. "
        "Use LIMIT option to limit result set to a smaller number."
    )
    return SqlError(90153, "22000", f"{COMPILATION}{text}")


# --- Properties and values ---


def invalid_parameter_value(value: str, parameter: str) -> SqlError:
    return SqlError(1008, "22023", f"{COMPILATION}invalid value [{value}] for parameter '{parameter}'")


def invalid_property_value(value: str, name: str) -> SqlError:
    return SqlError(1422, "22023", f"{COMPILATION}invalid value '{value}' for property '{name}'")


def invalid_property_type(value: str, name: str) -> SqlError:
    """Return the error for a single value where a list is required."""
    return unnumbered(f"invalid type of property '{value}' for '{name}'")


def invalid_property(name: str, kind: str) -> SqlError:
    return SqlError(1420, "22023", f"{COMPILATION}invalid property '{name}' for '{kind.replace(' ', '_')}'")


def feature_not_enabled(name: str, feature: str) -> SqlError:
    return SqlError(1423, "22023", f"{COMPILATION}invalid property '{name}'; feature '{feature}' not enabled")


def invalid_combination(first: tuple[str, object], second: tuple[str, object]) -> SqlError:
    printed = ((name, str(value).upper() if isinstance(value, bool) else value) for name, value in (first, second))
    pairs = " and ".join(f"'{name}'='{value}'" for name, value in printed)
    return SqlError(1425, "22023", f"{COMPILATION}invalid property combination {pairs}")


def generation_as_constraint(value: str) -> SqlError:
    text = f"{COMPILATION}cannot set resource constraint to '{value}'. use the generation property instead."
    return SqlError(682, UNKNOWN_SQLSTATE, text)


def duplicate_property(name: str) -> SqlError:
    return unnumbered(f"duplicate property '{name}';")


def unset_forbidden(template: str, name: str, object_name: str) -> SqlError:
    """Return the error for a property that cannot be unset. `template` is `UnsetForbidden.text`."""
    return unnumbered(template.format(property=name, name=object_name)) if template else unsupported("UNSET")


def missing_options(names: Iterable[str]) -> SqlError:
    return SqlError(2029, "42601", f"{COMPILATION}Missing option(s): {', '.join(names)}")


def arguments_missing(name: str) -> SqlError:
    """Return the error for a function or procedure name without argument types. It always says "function"."""
    return SqlError(90208, "42601", f"Argument types of function '{name}' must be specified.")


def tags_unsupported(kind: str) -> SqlError:
    return SqlError(391801, "0A000", f"{COMPILATION}Object tagging not supported for object type {kind}.")


def wrong_kind(actual: str, specified: str) -> SqlError:
    """Return the error for a name that belongs to another kind in the same namespace."""
    return unnumbered(f"Object found is of type '{actual}', not specified type '{specified}'.")


def recipients_not_allowed(positions: list[int]) -> SqlError:
    """Return the error for email addresses that no user has verified. Positions start at 1."""
    return SqlError(
        394209,
        "22023",
        f"Email recipients in the given list at indexes {positions} are not allowed. Either these email addresses are "
        "not yet validated or do not belong to any user in the current account.",
    )


# --- Storage ---


def url_prefix(url: str) -> SqlError:
    return SqlError(1011, "42601", f"{COMPILATION}invalid URL prefix found in: '{url}'")


def stage_location_missing(name: str) -> SqlError:
    """Return the error for an external stage setting on a stage without a URL."""
    return unnumbered(f"invalid stage ({name}): location not specified")


def internal_stage() -> SqlError:
    """Return the error for a setting that an internal stage does not support or cannot change."""
    return unnumbered("Cannot set URL, credentials, or encryption key of an internal or temporary stage.")


def location_not_allowed(url: str, integration: str) -> SqlError:
    text = (
        f"Location {url} is not allowed by integration {integration}. "
        "Please use DESC INTEGRATION to check out allowed and blocked locations."
    )
    return SqlError(3127, "42601", f"{COMPILATION}{text}")


def private_connectivity(storage: str, platform: str) -> SqlError:
    text = f"Privatelink endpoints are not supported with '{storage}' locations on '{platform}' platform."
    return SqlError(511300, "0A000", f"{COMPILATION}{text}")


def invalid_value_reason(value: str, name: str, reason: str) -> SqlError:
    text = f"invalid value '{value}' for property '{name}', Reason: {reason}"
    return SqlError(1435, "22023", f"{COMPILATION}{text}")


def start_time_in_past() -> SqlError:
    return SqlError(90263, "42601", f"{COMPILATION}The specified Start time has already passed.")


def notified_user_missing(name: str) -> SqlError:
    return SqlError(90268, "22023", f"{COMPILATION}User {name} does not exist.")


def account_monitor_notifies(name: str) -> SqlError:
    """Return the error for NOTIFY_USERS on the account's resource monitor, which notifies only administrators."""
    return unnumbered(f"NOTIFY_USERS of resource monitor '{name}' must be empty at the level of the account.")


# --- Functions and procedures ---


def ambiguous_overloading(kind: str, name: str) -> SqlError:
    text = f"Cannot overload {kind} '{name}' as it would cause ambiguous {kind} overloading."
    return SqlError(949, "42723", f"{COMPILATION}{text}")


def signature_too_long() -> SqlError:
    return SqlError(9024, UNKNOWN_SQLSTATE, "Function name (including parameter and return type) too long.")


def return_type(declared: str, actual: str, column: str | None = None) -> SqlError:
    location = "" if column is None else f" for column '{column}'"
    text = f"Declared return type '{declared}'{location} is incompatible with actual return type '{actual}'"
    return SqlError(90207, "42601", text)


def return_columns(declared: int, actual: int) -> SqlError:
    columns = f"declared return signature column count ({declared}) and actual column count ({actual})"
    return unnumbered(f"Mismatch between {columns}", prefix="")


def handler_not_allowed(language: str) -> SqlError:
    """Return the error for HANDLER in a language that does not use one."""
    return SqlError(1420, "22023", f"{COMPILATION}invalid property 'handler' for '{language} function'")


def runtime_retired(language: str, version: str, oldest: str) -> SqlError:
    remedy = f"Please update your code to {language} runtime version {oldest} or later."
    return unnumbered(f"{language} runtime version {version} is decommissioned. {remedy}")


def packages_not_found(packages: Iterable[str]) -> SqlError:
    text = f"Cannot create a Python function with the specified packages. 'Packages not found: {', '.join(packages)}'"
    return SqlError(391525, "42601", text)


def python_warehouse(kind: str) -> SqlError:
    """Return the error for creating a Python function (391528) or procedure (391531) without a warehouse."""
    number, noun = (391528, "UDFs") if kind == "FUNCTION" else (391531, "stored procedures")
    text = f"{COMPILATION}An active warehouse is required for creating Python {noun}."
    return SqlError(number, "42601", text)


def handler_unusable(text: str) -> SqlError:
    return SqlError(100357, "P0000", text)


# --- Columns ---


def unsupported_data_type(word: str) -> SqlError:
    return SqlError(2040, "42601", f"{COMPILATION}Unsupported data type '{word}'.")


def type_change(column: str, old: str, new: str) -> SqlError:
    return SqlError(2108, "22000", f"{COMPILATION}cannot change column {column} from type {old} to {new}")


def type_narrowed(column: str, old: str, new: str) -> SqlError:
    reason = "reducing the byte-length of a varchar is not supported."
    text = f"{COMPILATION}cannot change column {column} from type {old} to {new} because {reason}"
    return SqlError(40050, "22000", text)


def scale_change(column: str, old: str, new: str) -> SqlError:
    reason = "changing the scale of a number is not supported."
    text = f"{COMPILATION}cannot change column {column} from type {old} to {new} because {reason}"
    return SqlError(40052, "22000", text)


def duplicate_column(column: str) -> SqlError:
    return SqlError(2025, "42S21", f"{COMPILATION}duplicate column name '{column}'")


def virtual_column(number: int, text: str) -> SqlError:
    """Return a virtual column error.

    https://docs.snowflake.com/en/sql-reference/virtual-columns#error-reference
    """
    return SqlError(number, UNKNOWN_SQLSTATE, f"{COMPILATION}{text}")


def column_exists(column: str) -> SqlError:
    return SqlError(1430, "42601", f"{COMPILATION}column '{column}' already exists")


def cannot_drop_all_columns() -> SqlError:
    return SqlError(1432, "42601", f"{COMPILATION}cannot drop all the columns of a table")


def collation_change(column: str, old: str, new: str) -> SqlError:
    reason = "they have incompatible collations."
    text = f'{COMPILATION}cannot change column {column} from type "{old}" to "{new}" because {reason}'
    return SqlError(40053, "22000", text)


def invalid_default(expression: str) -> SqlError:
    return SqlError(2263, "22000", f"{COMPILATION}Invalid column default expression [{expression}]")


def default_type(expected: str, actual: str, column: str) -> SqlError:
    text = f"Expression type does not match column data type, expecting {expected} but got {actual} for column {column}"
    return SqlError(2023, "22000", f"{COMPILATION}{text}")


def view_columns(view: str, declared: int, produced: int) -> SqlError:
    text = f"View definition for '{view}' declared {declared} column(s), but view query produces {produced} column(s)."
    return SqlError(2057, "42601", f"{COMPILATION}{text}")


def view_expansion(view: str, cause: "SqlError") -> SqlError:
    return SqlError(2037, "42601", f"{COMPILATION}Failure during expansion of view '{view}': {cause.message}")


def policy_already_attached(name: str, kind: str) -> SqlError:
    text = f"Object {name} already has a {kind}. Only one {kind} is allowed at a time."
    return SqlError(3549, "23505", text)


def already_masked() -> SqlError:
    text = (
        "Specified column already attached to another masking policy. A column cannot be attached to multiple masking "
        "policies. Please drop the current association in order to attach a new masking policy."
    )
    return SqlError(3529, "42601", text)


def temporary_source() -> SqlError:
    text = "Temp table cannot be cloned to a permanent table; clone to a transient table instead."
    return SqlError(2119, "0A000", f"{COMPILATION}{text}")


def ambiguous_column(column: str) -> SqlError:
    return SqlError(2028, "42601", f"{COMPILATION}ambiguous column name '{column}'")


def ungrouped(column: str, line: int, position: int) -> SqlError:
    text = f"'{column}' in select clause is neither an aggregate nor in the group by clause."
    return SqlError(1104, "42601", f"{_located_prefix(line, position)}{text}")


def invalid_grouping(expression: str) -> SqlError:
    return SqlError(979, "42601", f"{COMPILATION}[{expression}] is not a valid group by expression")


def invalid_identifier(name: str, line: int = 0, position: int = -1) -> SqlError:
    """Return the error for an unknown column. Lines start at 1 and positions at 0. Line 0 omits the location."""
    location = _located_prefix(line, position) if line else COMPILATION
    return SqlError(904, "42000", f"{location}invalid identifier '{name}'")


# --- Policies and tags ---


def policy_in_use(name: str) -> SqlError:
    text = f"Policy {name} cannot be dropped/replaced as it is associated with one or more entities."
    return SqlError(3531, "23001", f"{COMPILATION}{text}")


def policy_body_type(name: str, expected: str, actual: str) -> SqlError:
    """Return the error for a policy body whose type does not match the return type."""
    text = f"Expression type does not match column data type, expecting {expected} but got {actual} for column {name}"
    return SqlError(2023, "22000", f"{COMPILATION}{text}")


def invalid_on_conflict(reason: str) -> SqlError:
    """Return the error for an ON_CONFLICT value that is invalid for the tag."""
    return SqlError(391892, UNKNOWN_SQLSTATE, f"Invalid on_conflict strategy: {reason}")


# --- Privileges ---


def insufficient(kind: str, name: str, hint: str = "") -> SqlError:
    """Return the error for a missing privilege on a visible object.

    Args:
        kind: Uppercase object type, such as "DATABASE".
        name: The formatted, unqualified name, or the locator of an account.
        hint: Optional sentence to append.
    """
    target = f"{kind.lower().replace(' ', '_')} '{name}'"
    text = f"{ACCESS_CONTROL}Insufficient privileges to operate on {target}.{hint}"
    return SqlError(3001, "42501", text)


def role_not_assigned(role: str) -> SqlError:
    text = (
        f"{ACCESS_CONTROL}Requested role '{role}' is not assigned to the executing user. "
        "Specify another role to activate."
    )
    return SqlError(3013, "42501", text)


def session_restricted() -> SqlError:
    return SqlError(3107, "42501", "Current session is restricted. USE ROLE not allowed.")


def grant_denied() -> SqlError:
    return SqlError(3102, "42501", "Grant not executed: Insufficient privileges.")


def revoke_denied() -> SqlError:
    return SqlError(3103, "42501", "Revoke not executed: Insufficient privileges.")


def grant_partial(privileges: Iterable[str]) -> SqlError:
    text = f"Grant partially executed: privileges [{', '.join(sorted(privileges))}] not granted."
    return _keep_changes(SqlError(3011, "42501", text))


def revoke_partial(privileges: Iterable[str]) -> SqlError:
    text = f"Revoke partially executed: privileges [{', '.join(sorted(privileges))}] not revoked."
    return _keep_changes(SqlError(3012, "42501", text))


def dependents_skipped(revoked: int, skipped: int) -> SqlError:
    text = (
        f"Revoke partially executed: {revoked} grant(s) revoked, {skipped} grant(s) skipped due to dependent grants "
        "and no CASCADE is specified."
    )
    return _keep_changes(SqlError(3935, "23001", text))


def _keep_changes(error: SqlError) -> SqlError:
    error.keeps_changes = True
    return error


def wrong_privilege(securable: str, privilege: str) -> SqlError:
    """Return the error for a privilege that the kind does not have. `securable` is the kind as in SHOW GRANTS."""
    text = f"{COMPILATION}Invalid object type '{securable}' for privilege '{privilege}'."
    return SqlError(3008, UNKNOWN_SQLSTATE, text)


def stage_privilege(privilege: str, location: str) -> SqlError:
    """Return the error for USAGE on an internal stage, or READ or WRITE on an external stage."""
    return SqlError(3038, "42601", f"{COMPILATION}Cannot grant or revoke {privilege} on an {location} staging location")


def stage_order() -> SqlError:
    text = (
        "Privilege order violation for the future grants on stage. "
        "WRITE should be revoked before/simultaneously with READ."
    )
    return SqlError(3512, "23001", f"{COMPILATION}{text}")


def bulk_restricted(verb: str, kind: str, grantee: str) -> SqlError:
    """Return the error for ON ALL with a kind that does not support it. `verb` is "grant" or "revoke"."""
    preposition = {"grant": "to", "revoke": "from"}[verb]
    text = f"Bulk {verb} on objects of type {kind} {preposition} {grantee} is restricted."
    return SqlError(3111, "0A000", f"{COMPILATION}{text}")


def imported_database() -> SqlError:
    text = (
        "Granting individual privileges on imported database is not allowed. Use 'GRANT IMPORTED PRIVILEGES' instead."
    )
    return SqlError(3028, UNKNOWN_SQLSTATE, f"{COMPILATION}{text}")


def share_unavailable() -> SqlError:
    text = "Shared database is no longer available for use. It will need to be re-created if and when the publisher "
    return SqlError(3030, "02000", f"{COMPILATION}{text}makes it available again.")


def imported_object(verb: str) -> SqlError:
    """Return the error for GRANT (003104) or REVOKE (003105) on an object in an imported database."""
    number = {"Grant": 3104, "Revoke": 3105}[verb]
    return SqlError(number, "42501", f"{verb} not executed: Operation not supported on a SHARE object.")


def system_role(role: str, verb: str) -> SqlError:
    return SqlError(3042, "42501", f"{COMPILATION}Role '{role}' is a system object. {verb} cannot be performed.")


def timed_grant_not_supported() -> SqlError:
    return SqlError(4903, UNKNOWN_SQLSTATE, f"{COMPILATION}Timed grants are only supported for user-role grants.")


def only_administrator(user: str) -> SqlError:
    text = (
        f"{COMPILATION}Role ACCOUNTADMIN cannot be granted with an expiration to user {user} since {user} is the only "
        "ACCOUNTADMIN; the account would have no administrator once the grant expires."
    )
    return SqlError(4904, UNKNOWN_SQLSTATE, text)


def dependent_grant(privilege: str, securable: str, role: str) -> SqlError:
    text = (
        f"{EXECUTION}Dependent grant of privilege '{privilege}' on securable '{securable}' to role '{role}' exists.  "
        "It must be revoked first.  More than one dependent grant may exist: use 'SHOW GRANTS' command to view them.  "
        "To revoke all dependent grants while transferring object ownership, use convenience command 'GRANT OWNERSHIP "
        "ON <target_objects> TO <target_role> REVOKE CURRENT GRANTS'."
    )
    return SqlError(3036, "23001", text)


def future_ownership(kind: str) -> SqlError:
    """Return the error for a future OWNERSHIP grant that another role already has in the same container."""
    text = f"A future grant with privilege 'OWNERSHIP' on objects of type '{kind}' was already made to another role."
    return SqlError(3504, "01000", f"{COMPILATION}{text}")


# --- Users ---


def not_for_user_type(name: str, user_type: str) -> SqlError:
    return SqlError(511503, "23001", f"{EXECUTION}Cannot set {name} on users with TYPE={user_type}.")


def password_rejected(reason: str) -> SqlError:
    return SqlError(3002, "28P01", f"{EXECUTION}New password rejected by current password policy. Reason: '{reason}'")


def key_rejected(reason: str) -> SqlError:
    return unnumbered(f"New public key rejected by current policy. Reason: '{reason}'", prefix=EXECUTION)


def key_unsupported() -> SqlError:
    return unnumbered("The provided public key uses an unsupported key algorithm.", prefix=EXECUTION)


# --- Network policies ---


def network_policy_attached(policy: str, kind: str, target: str) -> SqlError:
    text = (
        f"Cannot perform Drop operation on network policy {policy}. The policy is attached to {kind} with name "
        f"{target}. Unset the network policy from {kind} and try the Drop operation again."
    )
    return SqlError(1492, "42601", f"{COMPILATION}{text}")


def network_policy_empty(policy: str) -> SqlError:
    return SqlError(98519, "22023", f"Empty network policy {policy} cannot be active.")


def locked_out_by_change(policy: str, address: str) -> SqlError:
    """Return the error for a change to the session's network policy that would block its own address."""
    text = (
        f"Changes cannot be applied to the network policy {policy} because current IP address/token {address} "
        "is not allowed in it."
    )
    return SqlError(98506, "22023", text)


def locked_out_by_policy(policy: str, address: str) -> SqlError:
    """Return the error for attaching a network policy that would block the session's own address."""
    return unnumbered(
        f"Network policy {policy} cannot be activated. Requestor IP address/Token, {address}, must be included in the "
        'allowed_ip_list or allowed network rules. To add the specific IP, execute command "ALTER NETWORK POLICY '
        f"{policy} SET ALLOWED_IP_LIST=('{address}');\". Similarly, a CIDR block of IP addresses can be added instead "
        "of the specific IP address."
    )


def rules_associated(kind: str, name: str) -> SqlError:
    """Return the error for dropping a database (098507) or schema (098508) with network rules that policies use."""
    number = 98507 if kind == "DATABASE" else 98508
    return SqlError(
        number, "2BP01", f"Cannot drop {kind.lower()} {name} as it includes network rule - policy associations."
    )


# --- Tasks and streams ---


def task_warehouse(name: str) -> SqlError:
    return SqlError(91083, "42601", f"Nonexistent warehouse {name} was specified.")


def invalid_predecessor(name: str) -> SqlError:
    """Return the error for a predecessor task that is missing, has another owner or is in another schema."""
    return SqlError(91085, "42601", f"Invalid predecessor {name} was specified.")


def task_privilege(privilege: str) -> SqlError:
    """Return the error for a task owner that lacks EXECUTE TASK or EXECUTE MANAGED TASK."""
    return SqlError(91089, "23001", f"Cannot execute task, {privilege} privilege must be granted to owner role")


def task_without_trigger() -> SqlError:
    """Return the error for resuming a task that nothing would start. The wording is not confirmed."""
    return SqlError(91453, "22000", "Task should have a SCHEDULE, AFTER, FINALIZE or WHEN to be resumed.")


def task_without_interval(name: str) -> SqlError:
    """Return the error for resuming a serverless triggered task without a target. The wording is not confirmed."""
    return SqlError(91865, "22000", f"{name} is required for serverless triggered tasks.")


def change_tracking_missing(table: str) -> SqlError:
    """Return the error for a stream that would start before change tracking was enabled on its source."""
    text = f"Change tracking is not enabled or has been missing for the time range requested on table '{table}'."
    return SqlError(91930, "2F003", f"{COMPILATION}{text}")


def graph_running(root: str) -> SqlError:
    text = f"Unable to update graph with root task {root} since that root task is not suspended."
    return SqlError(91421, "22000", text)


def not_serverless(name: str) -> SqlError:
    return SqlError(91857, "42601", f"{name} is only allowed for serverless Tasks.")


# --- Shares ---


def other_database_shared(kind: str, name: str) -> SqlError:
    text = f"{COMPILATION}{kind.capitalize()} '{name}' does not belong to the database that is being shared."
    return SqlError(3033, "0A000", text)


def reference_before_usage(database: str, share: str) -> SqlError:
    text = (
        f"Cannot grant REFERENCE_USAGE on database {database} to share {share}. "
        "Grant USAGE on a database to share prior to granting REFERENCE_USAGE."
    )
    return SqlError(500130, "22000", text)


def share_without_database(share: str) -> SqlError:
    return unnumbered(
        f"Share '{share}' does not currently have a database. Database can be added using command "
        f"'GRANT USAGE ON DATABASE <name> TO SHARE {share}'."
    )


NOT_SECURE = 'Non-secure object can only be granted to shares with "secure_objects_only" property set to false.'


def not_secure() -> SqlError:
    return SqlError(90838, "0A000", NOT_SECURE)


# --- Values ---

_NOT_RECOGNIZED = {
    "Boolean": (100037, "22018"),
    "Date": (100040, "22007"),
    "Numeric": (100038, "22018"),
    "Time": (100108, "22007"),
    "Timestamp": (100035, "22007"),
}


def not_recognized(kind: str, value: str) -> SqlError:
    """Return the error for a string that is not a valid Boolean, Date, Numeric, Time or Timestamp."""
    number, sqlstate = _NOT_RECOGNIZED[kind]
    noun = f"{kind} value" if kind in {"Boolean", "Numeric"} else kind
    return SqlError(number, sqlstate, f"{noun} '{value}' is not recognized")


def out_of_range(value: str) -> SqlError:
    """Return the error for a number that does not fit its type."""
    return SqlError(100039, "22003", f"Numeric value '{value}' is out of range")


def text_too_long(value: str) -> SqlError:
    return SqlError(100078, "22000", f"String '{value}' is too long and would be truncated")


def not_hexadecimal(value: str) -> SqlError:
    return SqlError(100115, "22000", f"The following string is not a legal hex-encoded value: '{value}'")


def bad_json(cause: str) -> SqlError:
    return SqlError(100069, "22P02", f"Error parsing JSON: {cause}")


def failed_cast(value: str, target: str) -> SqlError:
    return SqlError(100071, "22000", f"Failed to cast variant value {value} to {target}")


# --- Execution ---


def multi_statement_failed(text: str, line: int, position: int, inner: str) -> SqlError:
    """Return the error for a failed statement in a multi-statement request. It hides the original error number."""
    preview = text if len(text) <= _STATEMENT_PREVIEW_LENGTH else f"{text[:_STATEMENT_PREVIEW_LENGTH]}..."
    script = "    throw `Execution of multiple statements failed on statement {0} (at line {1}, position {2}).`"
    return SqlError(
        100132,
        "P0000",
        f'JavaScript execution error: Uncaught Execution of multiple statements failed on statement "{preview}" '
        f"(at line {line}, position {position}).\n{inner} in SYSTEM$MULTISTMT at '{script}.replace('{{1}}', LINES[i])' "
        "position 4\nstackstrace: \nSYSTEM$MULTISTMT line: 10",
    )


def not_preparable() -> SqlError:
    return SqlError(7, "0A000", "Statement provided can not be prepared.")


def not_executing() -> SqlError:
    return SqlError(605, "57014", "Identified SQL statement is not currently executing.")


def insert_value_count(expected: int, actual: int) -> SqlError:
    text = f"Insert value list does not match column list expecting {expected} but got {actual}"
    return SqlError(2020, "21S01", f"{COMPILATION}{text}")


def no_warehouse() -> SqlError:
    text = "No active warehouse selected in the current session. Select an active warehouse with the 'use warehouse' "
    return SqlError(606, "57P03", f"{text}command.")


def internal() -> SqlError:
    """Return Snowflake's internal error."""
    return SqlError(603, "XX000", "SQL execution internal error: Processing aborted due to error 300002:0.")


def canceled() -> SqlError:
    return SqlError(604, "57014", "SQL execution canceled")


def timed_out(seconds: float) -> SqlError:
    text = f"Statement reached its statement or warehouse timeout of {seconds:g} second(s) and was canceled."
    return SqlError(630, "57014", text)


def unknown_query(query_id: str) -> SqlError:
    return SqlError(709, "02000", f"Statement {query_id} not found")
