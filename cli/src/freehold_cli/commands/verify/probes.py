"""Questions about Snowflake that its documentation does not answer, and the statements that answer them."""

from __future__ import annotations

import asyncio
import base64
import hashlib
from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from freehold.base import sql
from freehold.base.text import pluralize
from freehold.snowflake.client.errors import SnowflakeError
from freehold.snowflake.grants.grant import parse_grant_row
from freehold.snowflake.kinds.ai.semantic_view import SEMANTIC_VIEW
from freehold.snowflake.kinds.principals.user import FROM_ORGANIZATION_GROUP_COLUMN
from freehold.snowflake.model.composite_fields import ddl_body
from freehold.snowflake.model.observation import Observation, Row
from freehold.snowflake.sql.privileges import expand_all_privileges
from freehold_cli.commands.report import credentials
from freehold_cli.commands.verify.account import GuardedAccount
from freehold_cli.commands.verify.safety import is_read
from freehold_cli.library.account import view_dependencies
from freehold_cli.library.account.gaps import is_refusal

_REFUSED = "refused"
"""The answer if Snowflake must reject the last statement of a probe, with any number, and has done so."""
_SYNTAX_ERROR = 1003
_DOES_NOT_EXIST = 2003
_GRANT_PARTIALLY_EXECUTED = 3011
"""GRANT ALL PRIVILEGES can end with this error. The privileges that it has granted are still the answer."""

Results = Sequence[tuple[Row, ...]]
"""The rows of each query of a probe. Other statements are omitted."""


@dataclass(frozen=True, slots=True)
class Probe:
    """A question.

    Attributes:
        statements: Run in order. `{x}`, `{y}` and `{z}` are unused names in the schema `{schema}` of `{database}`, and
            `{like_x}` and so on are the clauses of SHOW that select them. `{role}`, `{parent}` (another role),
            `{user}` and `{warehouse}` are objects of the run, and `{like_role}` and so on select one. After
            `_NOW`, `{past}`, `{in_1_hour}` and `{in_2_hours}` are timestamps. `{key_1}` and `{key_2}` are public keys.
            After `_SHOW_KEYS`, `{rotated}` is the name of the rotated key pair.
        read: Returns the answer. If a statement fails, the answer is `error` and its number instead.
        assumed: The answer that Freehold depends on. None if it needs no particular one.
        optional: The edition or the role may not allow the statements, so an error contradicts no assumption.
        sessions: Number of sessions that send each statement at the same time.
        undo: Run last, also after an error, so that no grant remains for the next probe. Their errors are ignored.
    """

    question: str
    statements: tuple[str, ...]
    read: Callable[[Results], str] = lambda _results: "accepted"
    assumed: str | None = None
    optional: bool = False
    sessions: int = 1
    undo: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class ProbeResult:
    """The answer to a question. `detail` is the message of an error."""

    question: str
    answer: str
    assumed: str | None
    detail: str = ""

    @property
    def failed(self) -> bool:
        return self.assumed not in (None, self.answer)


def _created_on(results: Results) -> str:
    (first,), *_, (last,) = results
    return "same" if first["created_on"] == last["created_on"] else "new"


def _grant_created_on(results: Results) -> str:
    return _created_on([tuple(row for row in rows if row["privilege"] == "SELECT") for rows in results])


def _within_statement(results: Results) -> str:
    before, created, after = (rows[0].get("now") or rows[0]["created_on"] for rows in results)
    if isinstance(before, datetime) and isinstance(created, datetime) and isinstance(after, datetime):
        return _yes_or_no(before <= created <= after)
    return "not a timestamp"


def _yes_or_no(value: bool) -> str:
    return "yes" if value else "no"


def _column(name: str) -> Callable[[Results], str]:
    return lambda results: ", ".join(str(row[name]) for row in results[-1]) or "no rows"


def _count(results: Results) -> str:
    return "rows" if results[-1] else "no rows"


def _package_properties(results: Results) -> str:
    return ", ".join(str(row["property"]) for row in results[-1] if "numpy" in str(row["value"])) or "none"


def _unknown_semantic_properties(results: Results) -> str:
    names = {str(row["property"]) for row in results[-1]}
    return ", ".join(sorted(each for each in names if not SEMANTIC_VIEW.knows(each.lower()))) or "none"


def _has_select(results: Results) -> str:
    return _yes_or_no(any(row["privilege"] == "SELECT" for row in results[-1]))


def _has_grant_option(results: Results) -> str:
    return _has_select([tuple(row for row in results[-1] if str(row["grant_option"]).lower() == "true")])


def _has_instance_role(results: Results) -> str:
    grants = filter(None, map(parse_grant_row, results[-1]))
    return _yes_or_no(any(each.provided_role == "PRIVACY_USER" for each in grants))


def _token_created_on(results: Results) -> str:
    return _created_on([tuple(row for row in rows if row["name"] == "A") for rows in results])


def _follows_renamed_token(results: Results) -> str:
    (rotated,) = (row for row in results[-1] if row["rotated_to"] and row["rotated_to"] != "A")
    return _yes_or_no(rotated["rotated_to"] != "B")


def _added_grants(results: Results) -> str:
    before, after = (Counter(f"{row['privilege']} on {row['granted_on']}" for row in rows) for rows in results)
    return ", ".join(f"{count} {grant}" for grant, count in sorted((after - before).items())) or "no rows"


def _query_in_text(results: Results) -> str:
    query = ddl_body("text")(Observation(results[-1][0]))
    if not isinstance(query, str):
        return "not recognized"
    return "new" if query.lstrip().startswith("SELECT A, B ") else "old"


_DEPENDENCIES = f"{view_dependencies.QUERY.text} LIMIT 0"
_CREDENTIALS = f"{credentials.QUERY.text} LIMIT 0"
_GRANT = "GRANT SELECT ON TABLE {x} TO ROLE {role}"
_SWAP = ("CREATE TABLE {y} (A NUMBER)", "ALTER TABLE {x} SWAP WITH {y}")
_UNDROP = ("DROP TABLE {x}", "UNDROP TABLE {x}")
_DYNAMIC_TABLE = "DYNAMIC TABLE {x} TARGET_LAG = DOWNSTREAM WAREHOUSE = {warehouse} AS SELECT %s FROM {y}"
_DYNAMIC_ICEBERG = (
    "TARGET_LAG = DOWNSTREAM WAREHOUSE = {warehouse} "
    "EXTERNAL_VOLUME = 'SNOWFLAKE_MANAGED' CATALOG = 'SNOWFLAKE' AS SELECT A FROM {y}"
)
_NOW = "SELECT CURRENT_TIMESTAMP() AS NOW"
_TABLE, _SHOW_TABLE = "CREATE TABLE {x} (A NUMBER)", "SHOW TABLES {like_x}"
_METRIC = "DATA METRIC FUNCTION {x}(T1 TABLE(A NUMBER), T2 TABLE(B NUMBER)) RETURNS NUMBER"
_ATTACHED_METRIC = (
    f"CREATE {_METRIC} AS 'SELECT 1'",
    "CREATE TABLE {y} (A NUMBER)",
    # The table never changes, so nothing runs.
    "ALTER TABLE {y} SET DATA_METRIC_SCHEDULE = 'TRIGGER_ON_CHANGES'",
    "ALTER TABLE {y} ADD DATA METRIC FUNCTION {x} ON (A, TABLE({y}(A)))",
    "SELECT * FROM TABLE({database}.INFORMATION_SCHEMA.DATA_METRIC_FUNCTION_REFERENCES(METRIC_NAME => '{x}'))",
)
_SHOW_TOKENS = "SHOW USER PROGRAMMATIC ACCESS TOKENS FOR USER {user}"
_TAG_REFERENCES = "SELECT * FROM TABLE({database}.INFORMATION_SCHEMA.TAG_REFERENCES('{x}', '%s'))"


def _table_after(action: str, assumed: str, *statements: str, show: str = _SHOW_TABLE) -> Probe:
    return Probe(f"created_on after {action}", (_TABLE, _SHOW_TABLE, *statements, show), _created_on, assumed)


def _redefined(object_type: str, listing: str, definition: str) -> Probe:
    """Freehold recognizes the result of its own CREATE OR ALTER by the definition, so both answers work."""
    first, second = (f"{object_type} {{x}}{definition % number}" for number in (1, 2))
    show = f"SHOW {listing} {{like_x}}"
    statements = (f"CREATE {first}", show, f"CREATE OR ALTER {second}", show)
    return Probe(f"created_on after CREATE OR ALTER {object_type}", statements, _created_on)


def _copied(object_type: str, definition: str) -> Probe:
    """Freehold recognizes the objects that came with a clone by their time."""
    source, clone = (f'{{database}}."{each}_OF_{object_type}"' for each in ("SOURCE", "CLONE"))
    statements = (
        f"CREATE SCHEMA {source}",
        f'CREATE {object_type} {source}."X" {definition}',
        _NOW,
        f"CREATE SCHEMA {clone} CLONE {source}",
        f"SHOW {object_type}S IN SCHEMA {clone}",
        _NOW,
        f"DROP SCHEMA {clone}",
        f"DROP SCHEMA {source}",
    )
    question = f"created_on of a {object_type.lower()} in a clone is within the time of the CREATE"
    return Probe(question, statements, _within_statement, "yes")


def _kept_by_move(results: Results) -> str:
    kept = {"created_on": _created_on(results[:2]) == "same", "grants": _has_select(results) == "yes"}
    return ", ".join(name for name, is_kept in kept.items() if is_kept) or "nothing"


def _moved(object_type: str, definition: str, *, optional: bool = False) -> Probe:
    """Freehold recognizes a moved object by its time, and expects its grants at the new name."""
    schema, keyword = f'{{database}}."MOVED {object_type}"', object_type.rpartition(" ")[2]
    statements = (
        f"CREATE {object_type} {{x}} {definition}",
        f"CREATE SCHEMA {schema}",
        _GRANT,
        f"SHOW {keyword}S {{like_x}}",
        f'ALTER {keyword} {{x}} RENAME TO {schema}."X"',
        f"SHOW {keyword}S IN SCHEMA {schema}",
        f'SHOW GRANTS ON {keyword} {schema}."X"',
        f"DROP SCHEMA {schema}",
    )
    question = f"Kept by a {object_type.lower()} that moves to another schema"
    return Probe(question, statements, _kept_by_move, "created_on, grants", optional)


def _granted_on_all(object_type: str, definition: str, assumed: str) -> Probe:
    """Freehold uses ON ALL for many objects of the `assumed` type, and expects ON ALL TABLES to skip them."""
    schema, plurals = f'{{database}}."ALL {object_type}S"', ("TABLES", assumed)
    statements = [
        "CREATE TABLE {y} (A NUMBER)",
        f"CREATE SCHEMA {schema}",
        f'CREATE {object_type} {schema}."X" {definition}'.rstrip(),
    ]
    for each in plurals:
        statements.append(f"GRANT SELECT ON ALL {each} IN SCHEMA {schema} TO ROLE {{role}}")
        statements.append(f'SHOW GRANTS ON TABLE {schema}."X"')

    def read(results: Results) -> str:
        return next((each for each, rows in zip(plurals, results, strict=True) if _has_select([rows]) == "yes"), "none")

    question = f"Type whose ON ALL includes {object_type}S"
    return Probe(question, (*statements, f"DROP SCHEMA {schema}"), read, assumed, optional=True)


def _set_on(policy: str) -> Probe:
    statements = (
        f"CREATE {policy} POLICY {{x}}",
        f"ALTER USER {{user}} SET {policy} POLICY {{x}}",
        f"SHOW {policy} POLICIES ON USER {{user}}",
        f"ALTER USER {{user}} UNSET {policy} POLICY",
    )
    return Probe(f"set_on of a user's {policy.lower()} policy", statements, _column("set_on"), "USER", optional=True)


def _refused(question: str, *statements: str, undo: tuple[str, ...] = ()) -> Probe:
    """Freehold sends the last statement without a check of its own, and relies on Snowflake to refuse it."""
    return Probe(question, statements, assumed=_REFUSED, optional=True, undo=undo)


def _table_policy(policy: str, definition: str, attachment: str, *, has_force: bool = True) -> tuple[Probe, ...]:
    """`attachment` is the clause of ALTER TABLE, with `%s` for the name of the policy."""
    first, second = (f"CREATE {policy} POLICY {name} AS {definition}" for name in ("{y}", "{z}"))
    attach, replace = (f"ALTER TABLE {{x}} {attachment % name}" for name in ("{y}", "{z}"))
    attached, noun = (_TABLE, first, attach), f"{policy.lower()} policy"
    drop = _refused(f"DROP of an attached {noun}", *attached, f"DROP {policy} POLICY {{y}}")
    return (drop, _refused(f"A second {noun} without FORCE", *attached, second, replace)) if has_force else (drop,)


def _user_policy(policy: str) -> Probe:
    return _refused(
        f"DROP of a user's {policy.lower()} policy",
        f"CREATE {policy} POLICY {{x}}",
        f"ALTER USER {{user}} SET {policy} POLICY {{x}}",
        f"DROP {policy} POLICY {{x}}",
        undo=(f"ALTER USER {{user}} UNSET {policy} POLICY",),
    )


_SAFEGUARD_PROBES = (
    *_table_policy(
        "AGGREGATION", "() RETURNS AGGREGATION_CONSTRAINT -> NO_AGGREGATION_CONSTRAINT()", "SET AGGREGATION POLICY %s"
    ),
    *_table_policy(
        "PROJECTION",
        "() RETURNS PROJECTION_CONSTRAINT -> PROJECTION_CONSTRAINT(ALLOW => TRUE)",
        "MODIFY COLUMN A SET PROJECTION POLICY %s",
    ),
    *_table_policy(
        "JOIN", "() RETURNS JOIN_CONSTRAINT -> JOIN_CONSTRAINT(JOIN_REQUIRED => FALSE)", "SET JOIN POLICY %s"
    ),
    *_table_policy(
        "STORAGE LIFECYCLE",
        "(A NUMBER) RETURNS BOOLEAN -> FALSE",
        "ADD STORAGE LIFECYCLE POLICY %s ON (A)",
        has_force=False,
    ),
    _user_policy("SESSION"),
    _user_policy("AUTHENTICATION"),
    _refused(
        "DROP COLUMN … RESTRICT of a column that a foreign key references",
        "CREATE TABLE {x} (A NUMBER PRIMARY KEY, B NUMBER)",
        "CREATE TABLE {y} (A NUMBER, FOREIGN KEY (A) REFERENCES {x} (A))",
        "ALTER TABLE {x} DROP COLUMN A RESTRICT",
    ),
    _refused(
        "DROP COLUMN of an argument of a row access policy",
        "CREATE TABLE {x} (A NUMBER, B NUMBER)",
        "CREATE ROW ACCESS POLICY {y} AS (A NUMBER) RETURNS BOOLEAN -> TRUE",
        "ALTER TABLE {x} ADD ROW ACCESS POLICY {y} ON (A)",
        "ALTER TABLE {x} DROP COLUMN A RESTRICT",
    ),
)


def _rotated_token(name: str) -> tuple[str, ...]:
    return (
        # A service user needs a network policy to get a token. No token of a disabled user can log in.
        "ALTER USER {user} SET TYPE = PERSON DISABLED = TRUE",
        f"ALTER USER {{user}} ADD PROGRAMMATIC ACCESS TOKEN {name} DAYS_TO_EXPIRY = 1",
        _SHOW_TOKENS,
        f"ALTER USER {{user}} ROTATE PROGRAMMATIC ACCESS TOKEN {name} EXPIRE_ROTATED_TOKEN_AFTER_HOURS = 1",
    )


def _public_key(number: int) -> bytes:
    """Return a fixed public key as DER. The point is a hash, so nobody has the private key and can log in."""
    point = hashlib.sha256(f"freehold verify {number}".encode()).digest()
    while True:
        with suppress(ValueError):
            key = ec.EllipticCurvePublicKey.from_encoded_point(ec.SECP256R1(), b"\x02" + point)
            return key.public_bytes(Encoding.DER, PublicFormat.SubjectPublicKeyInfo)
        point = hashlib.sha256(point).digest()


_PUBLIC_KEYS = {f"key_{number}": _public_key(number) for number in (1, 2)}
_SHOW_KEYS = "SHOW USER KEY PAIRS FOR USER {user}"
_ADD_KEY = "ALTER USER {user} ADD KEY PAIR K PUBLIC_KEY = {key_1} ROLE_RESTRICTION = 'PUBLIC' DAYS_TO_EXPIRY = 2"
_ADD_RESTRICTED_KEY = "ALTER USER {user} ADD KEY PAIR K PUBLIC_KEY = {key_1} ROLE_RESTRICTION = '{role}'"
_GRANT_TO_USER = "GRANT ROLE {role} TO USER {user}"
_REVOKE_FROM_USER = "REVOKE ROLE {role} FROM USER {user}"
_ROTATE_KEY = "ALTER USER {user} ROTATE KEY PAIR K PUBLIC_KEY = {key_2}"
_DISABLE_KEY = "ALTER USER {user} MODIFY KEY PAIR K SET DISABLED = TRUE"
_REMOVE_KEY = "ALTER USER {user} REMOVE KEY PAIR K"
_REMOVE_ROTATED_KEY = "ALTER USER {user} REMOVE KEY PAIR {rotated}"
_SET_LEGACY_KEY = "ALTER USER {user} SET RSA_PUBLIC_KEY_2 = {key_2}"
_UNSET_LEGACY_KEYS = "ALTER USER {user} UNSET RSA_PUBLIC_KEY, RSA_PUBLIC_KEY_2"


def _key_pair(question: str, *statements: str, read: Callable[[Results], str], assumed: str | None = None) -> Probe:
    """The statements start with the key pair K, and are followed by a listing. The first result is a listing too."""
    all_statements = (_ADD_KEY, _SHOW_KEYS, *statements, _SHOW_KEYS)
    return Probe(question, all_statements, read, assumed, undo=(_REMOVE_KEY, _REMOVE_ROTATED_KEY))


def _restricted_key(question: str, *statements: str, read: Callable[[Results], str], assumed: str | None) -> Probe:
    """The statements start with the key pair K, which is restricted to a quoted role, and end with a listing."""
    all_statements = (_GRANT_TO_USER, _ADD_RESTRICTED_KEY, "SHOW ROLES {like_role}", *statements, _SHOW_KEYS)
    return Probe(question, all_statements, read, assumed, undo=(_REMOVE_KEY, _REMOVE_ROTATED_KEY, _REVOKE_FROM_USER))


def _is_restricted(results: Results) -> str:
    (role,), listing = results
    return _yes_or_no(str(_key_row(listing, "key_1").get("role_scope")).strip('"') == role["name"])


def _key_row(rows: Sequence[Row], key: str) -> Row:
    """Return the row that has the fingerprint of `key_1` or `key_2`. It is empty if the key is not listed."""
    fingerprint = base64.b64encode(hashlib.sha256(_PUBLIC_KEYS[key]).digest()).decode()
    return next((row for row in rows if str(row["fingerprint"]).removeprefix("SHA256:") == fingerprint), {})


def _of_key(key: str, *columns: str) -> Callable[[Results], str]:
    def read(results: Results) -> str:
        row = _key_row(results[-1], key)
        return ", ".join(str(row[column]) for column in columns) if row else "no rows"

    return read


def _key_expiry(key: str) -> Callable[[Results], str]:
    return lambda results: _time_left(_key_row(results[-1], key)["expires_at"], results[-2][0]["now"])


_KEY_PAIR_PROBES = (
    _key_pair(
        "Name, role_scope and status of a key pair, found by its fingerprint",
        read=_of_key("key_1", "name", "role_scope", "status"),
        assumed="K, PUBLIC, ACTIVE",
    ),
    _key_pair("status of a disabled key pair", _DISABLE_KEY, read=_of_key("key_1", "status"), assumed="DISABLED"),
    _key_pair(
        "Name and role_scope of a key pair after ROTATE",
        _ROTATE_KEY,
        read=_of_key("key_2", "name", "role_scope"),
        assumed="K, PUBLIC",
    ),
    _key_pair(
        "rotated_to and status of a rotated key pair",
        _ROTATE_KEY,
        read=_of_key("key_1", "rotated_to", "status"),
        assumed="K, ACTIVE",
    ),
    _key_pair(
        "created_on of a key pair after ROTATE",
        _ROTATE_KEY,
        read=lambda results: _created_on([(_key_row(results[0], "key_1"),), (_key_row(results[1], "key_2"),)]),
    ),
    _key_pair("Expiry of a key pair after ROTATE", _ROTATE_KEY, _NOW, read=_key_expiry("key_2"), assumed="in 48 hours"),
    _key_pair(
        "Expiry of a rotated key pair with an overlap of 2 hours",
        f"{_ROTATE_KEY} EXPIRE_ROTATED_KEY_PAIR_AFTER_HOURS = 2",
        _NOW,
        read=_key_expiry("key_1"),
        assumed="in 2 hours",
    ),
    _key_pair(
        "A rotated key pair is active after an overlap of 0 hours",
        f"{_ROTATE_KEY} EXPIRE_ROTATED_KEY_PAIR_AFTER_HOURS = 0",
        read=lambda results: _yes_or_no(_key_row(results[-1], "key_1").get("status") == "ACTIVE"),
        assumed="no",
    ),
    _key_pair("status of a disabled key pair after ROTATE", _DISABLE_KEY, _ROTATE_KEY, read=_of_key("key_2", "status")),
    _key_pair(
        "status of a rotated key pair after its successor is disabled",
        _ROTATE_KEY,
        _DISABLE_KEY,
        read=_of_key("key_1", "status"),
    ),
    _key_pair(
        "rotated_to and status of a rotated key pair after REMOVE of its successor",
        _ROTATE_KEY,
        _REMOVE_KEY,
        read=_of_key("key_1", "rotated_to", "status"),
    ),
    _key_pair(
        "A rotated key pair after its own REMOVE",
        _ROTATE_KEY,
        _SHOW_KEYS,
        _REMOVE_ROTATED_KEY,
        read=_of_key("key_1", "status"),
        assumed="no rows",
    ),
    Probe(
        "Name of RSA_PUBLIC_KEY_2 among the key pairs",
        (_SET_LEGACY_KEY, _SHOW_KEYS),
        _of_key("key_2", "name"),
        "PUBLIC_KEY_2",
        undo=(_UNSET_LEGACY_KEYS,),
    ),
    _key_pair(
        "status of a key pair after UNSET RSA_PUBLIC_KEY",
        _SET_LEGACY_KEY,
        _UNSET_LEGACY_KEYS,
        read=_of_key("key_1", "status"),
        assumed="ACTIVE",
    ),
    _key_pair(
        "has_rsa_public_key of a user with only a named key pair",
        _UNSET_LEGACY_KEYS,
        "SHOW USERS {like_user}",
        read=lambda results: _column("has_rsa_public_key")(results[:2]),
    ),
    _restricted_key("ROLE_RESTRICTION accepts a quoted role", read=_is_restricted, assumed="yes"),
    _restricted_key(
        "A key pair keeps role_scope after REVOKE of that role", _REVOKE_FROM_USER, read=_is_restricted, assumed="yes"
    ),
    _restricted_key(
        "status of a key pair after REVOKE of its role, and ROTATE",
        _REVOKE_FROM_USER,
        _ROTATE_KEY,
        read=_of_key("key_2", "status"),
        assumed=None,
    ),
)


def _all_privileges(object_type: str, name: str, *setup: str) -> Probe:
    """Freehold grants `allPrivileges` as a list of its own."""

    def read(results: Results) -> str:
        before, after = (Counter(str(row["privilege"]) for row in rows) for rows in results)
        granted = set(after - before)
        known = set(expand_all_privileges(object_type))
        differences = {"only in Snowflake": granted - known, "only in Freehold": known - granted}
        return (
            "; ".join(f"{side}: {', '.join(sorted(names))}" for side, names in differences.items() if names) or "same"
        )

    on = f"ON {object_type} {name}"
    statements = (*setup, f"SHOW GRANTS {on}", f"GRANT ALL PRIVILEGES {on} TO ROLE {{parent}}", f"SHOW GRANTS {on}")
    undo = (f"REVOKE ALL PRIVILEGES {on} FROM ROLE {{parent}}",)
    return Probe(
        f"ALL PRIVILEGES on a {object_type.lower()}, compared with Freehold's list", statements, read, undo=undo
    )


def _role_counter(column: str, role: str, grantee: str) -> Probe:
    """A counter that changes at once shows which role's memberships must be read again."""

    def read(results: Results) -> str:
        before, granted, revoked = (int(str(row[column])) for (row,) in results)
        return _yes_or_no(granted == before + 1 and revoked == before)

    show = "SHOW ROLES {like_role}"
    revoke = f"REVOKE ROLE {role} FROM {grantee}"
    statements = (show, f"GRANT ROLE {role} TO {grantee}", show, revoke, show)
    return Probe(f"{column} in SHOW ROLES follows GRANT and REVOKE at once", statements, read, undo=(revoke,))


def _expires_in(results: Results) -> str:
    (clock,), listing = results
    grants = [row for row in listing if row.get("role")]
    return ", ".join(_time_left(row["expires_on"], clock["now"]) for row in grants) or "no rows"


def _time_left(expires_on: object, now: object) -> str:
    if isinstance(expires_on, datetime) and isinstance(now, datetime):
        return f"in {pluralize(round((expires_on - now) / timedelta(hours=1)), 'hour')}"
    return "not a timestamp" if expires_on else "never"


def _temporary_grant(after: str, *clauses: str, show: str = "OF ROLE {role}") -> Probe:
    """Temporary role grants are a preview, so an error is an answer like any other."""
    grants = (f"GRANT ROLE {{role}} TO USER {{user}} {clause}".rstrip() for clause in clauses)
    undo = (_REVOKE_FROM_USER,)
    return Probe(f"expires_on {after}", (_NOW, *grants, f"SHOW GRANTS {show}"), _expires_in, undo=undo)


def _hierarchy(grantee_type: str, grantee: str) -> Probe:
    """With INCLUDE HIERARCHY, one statement could replace one for each inherited role."""

    def read(results: Results) -> str:
        direct, inherited = ({(row["privilege"], row["name"], row["grantee_name"]) for row in rows} for rows in results)
        return _yes_or_no(bool(direct) and direct <= inherited)

    statements = (
        _TABLE,
        _GRANT,
        f"GRANT ROLE {{role}} TO {grantee_type} {grantee}",
        "SHOW GRANTS TO ROLE {role}",
        f"SHOW GRANTS TO {grantee_type} {grantee} INCLUDE HIERARCHY",
    )
    question = f"SHOW GRANTS TO {grantee_type} … INCLUDE HIERARCHY has the grants of an inherited role"
    return Probe(question, statements, read, undo=(f"REVOKE ROLE {{role}} FROM {grantee_type} {grantee}",))


_UNTIL_1_HOUR = "UNTIL {in_1_hour}"
_UNTIL_2_HOURS = "UNTIL {in_2_hours}"

PROBES = (
    Probe(
        "created_on is within the time of the CREATE statement",
        (_NOW, _TABLE, _SHOW_TABLE, _NOW),
        _within_statement,
        "yes",
    ),
    Probe(
        "The owner of a new object is the current role",
        (_TABLE, _SHOW_TABLE, "SELECT CURRENT_ROLE() AS NAME"),
        lambda results: _yes_or_no(str(results[0][0]["owner"]).strip('"') == str(results[1][0]["name"]).strip('"')),
        "yes",
    ),
    Probe("CREATE with a name that is taken", (_TABLE, _TABLE), assumed="error 002002"),
    Probe("CREATE VIEW with the name of a table", (_TABLE, "CREATE VIEW {x} AS SELECT 1 AS A"), assumed="error 001998"),
    Probe("DROP of an object that does not exist", ("DROP TABLE {x}",), assumed="error 002003"),
    Probe(
        "SHOW HISTORY lists a dropped table",
        (_TABLE, "DROP TABLE {x}", "SHOW TABLES HISTORY {like_x}"),
        lambda results: _yes_or_no(any(row["dropped_on"] for row in results[0])),
        "yes",
    ),
    _table_after("DROP and CREATE", "new", "DROP TABLE {x}", _TABLE),
    _table_after("CREATE OR REPLACE", "new", "CREATE OR REPLACE TABLE {x} (A NUMBER)"),
    _table_after("CLONE, of the clone", "new", "CREATE TABLE {y} CLONE {x}", show="SHOW TABLES {like_y}"),
    _table_after("SWAP, under the same name", "new", *_SWAP),
    _table_after("ALTER", "same", "ALTER TABLE {x} ADD COLUMN B NUMBER"),
    _table_after("RENAME", "same", "ALTER TABLE {x} RENAME TO {y}", show="SHOW TABLES {like_y}"),
    _table_after("CREATE OR ALTER TABLE", "same", "CREATE OR ALTER TABLE {x} (A NUMBER, B NUMBER)"),
    _table_after("DROP and UNDROP", "same", *_UNDROP),
    _table_after("GRANT OWNERSHIP", "same", "GRANT OWNERSHIP ON TABLE {x} TO ROLE {role}"),
    _redefined("VIEW", "VIEWS", " AS SELECT %d AS A"),
    _redefined("FUNCTION", "USER FUNCTIONS", "() RETURNS NUMBER AS '%d'"),
    _redefined("PROCEDURE", "PROCEDURES", "() RETURNS NUMBER LANGUAGE SQL AS 'BEGIN RETURN %d; END'"),
    Probe(
        "created_on of a grant after a repeated GRANT",
        (_TABLE, *(_GRANT, "SHOW GRANTS ON TABLE {x}") * 2),
        _grant_created_on,
    ),
    # Log in with each method that you use, such as External OAuth. The session has no secondary roles either way.
    Probe("USE SECONDARY ROLES NONE with this login", ("USE SECONDARY ROLES NONE",)),
    Probe(
        "Properties of DESCRIBE FUNCTION that list Python packages",
        (
            (
                "CREATE FUNCTION {x}() RETURNS NUMBER LANGUAGE PYTHON RUNTIME_VERSION = '3.12' PACKAGES = ('numpy') "
                "HANDLER = 'run' AS 'def run(): return 1'"
            ),
            "DESCRIBE FUNCTION {x}()",
        ),
        _package_properties,
    ),
    Probe(
        "Signature of a function with a TIMESTAMP_NTZ(3) argument",
        ("CREATE FUNCTION {x}(A TIMESTAMP_NTZ(3)) RETURNS NUMBER AS '1'", "SHOW USER FUNCTIONS {like_x}"),
        lambda results: "(" + _column("arguments")(results).partition("(")[2],
    ),
    Probe(
        "Level in TAG_REFERENCES for a masking policy",
        (
            "CREATE MASKING POLICY {x} AS (A VARCHAR) RETURNS VARCHAR -> A",
            "CREATE TAG {y}",
            "ALTER MASKING POLICY {x} SET TAG {y} = 'a'",
            _TAG_REFERENCES % "MASKING POLICY",
        ),
        _column("level"),
    ),
    Probe(
        "Level in TAG_REFERENCES for a pipe",
        (
            "CREATE TABLE {y} (A NUMBER)",
            "CREATE STAGE {y}",
            "CREATE PIPE {x} AS COPY INTO {y} FROM @{y}",
            "CREATE TAG {y}",
            "ALTER PIPE {x} SET TAG {y} = 'a'",
            _TAG_REFERENCES % "PIPE",
        ),
        _column("level"),
    ),
    Probe(
        # The view has no data metric function, so nothing runs.
        "DATA_METRIC_SCHEDULE after it is set to '60 MINUTE'",
        (
            "CREATE TABLE {y} (A NUMBER)",
            "CREATE VIEW {x} AS SELECT A FROM {y}",
            "ALTER VIEW {x} SET DATA_METRIC_SCHEDULE = '60 MINUTE'",
            "SHOW PARAMETERS LIKE 'DATA_METRIC_SCHEDULE' IN TABLE {x}",
        ),
        _column("value"),
    ),
    Probe(
        "CREATE OR ALTER changes the body of a data metric function",
        (
            f"CREATE {_METRIC} AS 'SELECT 1'",
            f"CREATE OR ALTER {_METRIC} AS 'SELECT 2'",
            "DESCRIBE FUNCTION {x}(TABLE(NUMBER), TABLE(NUMBER))",
        ),
        lambda results: _yes_or_no(any(row["value"] == "SELECT 2" for row in results[-1])),
        "yes",
        optional=True,
    ),
    *(
        Probe(f"{each} of a data metric function on two tables", _ATTACHED_METRIC, _column(each))
        for each in ("ref_arguments", "anomaly_detection_status")
    ),
    Probe(
        "import_urls of a Streamlit app",
        (
            "CREATE STAGE {y}",
            "CREATE STREAMLIT {x} ROOT_LOCATION = '@{y}' MAIN_FILE = 'app.py' IMPORTS = ('@{y}/code.zip')",
            "DESCRIBE STREAMLIT {x}",
        ),
        _column("import_urls"),
    ),
    *(
        Probe(f"SHOW {each} in a schema that has none", (f"SHOW {each} IN SCHEMA {{schema}}",), _count)
        for each in ("SERVICES", "MODELS", "NOTEBOOKS")
    ),
    _table_after("SWAP, under the other name", "same", *_SWAP, show="SHOW TABLES {like_y}"),
    Probe(
        "Grants follow a table through SWAP", (_TABLE, _GRANT, *_SWAP, "SHOW GRANTS ON TABLE {y}"), _has_select, "yes"
    ),
    Probe("Grants return with UNDROP", (_TABLE, _GRANT, *_UNDROP, "SHOW GRANTS ON TABLE {x}"), _has_select, "yes"),
    Probe(
        "Future grants apply to a new object with COPY GRANTS",
        (
            "GRANT SELECT ON FUTURE VIEWS IN SCHEMA {schema} TO ROLE {role}",
            "CREATE OR REPLACE VIEW {x} COPY GRANTS AS SELECT 1 AS A",
            "SHOW GRANTS ON VIEW {x}",
            "REVOKE SELECT ON FUTURE VIEWS IN SCHEMA {schema} FROM ROLE {role}",
        ),
        _has_select,
        "yes",
    ),
    Probe(
        "Rows that IMPORTED PRIVILEGES on SNOWFLAKE adds",
        (
            "SHOW GRANTS TO ROLE {role}",
            "GRANT IMPORTED PRIVILEGES ON DATABASE SNOWFLAKE TO ROLE {role}",
            "SHOW GRANTS TO ROLE {role}",
            "REVOKE IMPORTED PRIVILEGES ON DATABASE SNOWFLAKE FROM ROLE {role}",
        ),
        _added_grants,
    ),
    _set_on("PASSWORD"),
    _set_on("SESSION"),
    Probe(
        "The loser of two concurrent CREATE VIEW",
        ("CREATE VIEW {x} AS SELECT 1 AS A",),
        assumed="error 002002",
        sessions=2,
    ),
    Probe(
        "Query in the text of a dynamic table after CREATE OR ALTER",
        (
            "CREATE TABLE {y} (A NUMBER, B NUMBER)",
            f"CREATE {_DYNAMIC_TABLE % 'A'}",
            f"CREATE OR ALTER {_DYNAMIC_TABLE % 'A, B'}",
            "SHOW DYNAMIC TABLES {like_x}",
        ),
        _query_in_text,
        "new",
        optional=True,
    ),
    Probe(
        "Columns of an index on a lowercase column",
        ('CREATE HYBRID TABLE {x} ("a" NUMBER PRIMARY KEY)', "SHOW INDEXES IN TABLE {x}"),
        lambda results: _column("columns")(results).replace('"', ""),
        "[a]",
        optional=True,
    ),
    Probe(
        "SHOW ICEBERG TABLES lists a dynamic Iceberg table",
        (
            "CREATE TABLE {y} (A NUMBER)",
            f"CREATE DYNAMIC ICEBERG TABLE {{x}} {_DYNAMIC_ICEBERG}",
            "SHOW ICEBERG TABLES {like_x}",
        ),
        lambda results: _yes_or_no(bool(results[0])),
        "yes",
        optional=True,
    ),
    Probe(
        "secondary_role_names of a dynamic table with USE SECONDARY ROLES NONE",
        (
            "CREATE TABLE {y} (A NUMBER)",
            f"CREATE {_DYNAMIC_TABLE % 'A'}",
            "ALTER DYNAMIC TABLE {x} SET EXECUTE AS USER {user} USE SECONDARY ROLES NONE",
            "SHOW DYNAMIC TABLES {like_x}",
        ),
        _column("secondary_role_names"),
        optional=True,
    ),
    Probe(
        "SHOW TABLES has the clustering key of an Iceberg table",
        (
            (
                "CREATE ICEBERG TABLE {x} (A INT) CLUSTER BY (A) "
                "EXTERNAL_VOLUME = 'SNOWFLAKE_MANAGED' CATALOG = 'SNOWFLAKE'"
            ),
            _SHOW_TABLE,
        ),
        lambda results: _yes_or_no(any(row["cluster_by"] for row in results[0])),
        "yes",
        optional=True,
    ),
    _copied("TABLE", "(A NUMBER)"),
    _copied("VIEW", "AS SELECT 1 AS A"),
    Probe(
        "EVENT_TABLE of a database follows a renamed event table",
        (
            "CREATE EVENT TABLE {x}",
            "ALTER DATABASE {database} SET EVENT_TABLE = {x}",
            "ALTER TABLE {x} RENAME TO {y}",
            "SHOW EVENT TABLES {like_y}",
            "SHOW PARAMETERS LIKE 'EVENT_TABLE' IN DATABASE {database}",
            "ALTER DATABASE {database} UNSET EVENT_TABLE",
        ),
        lambda results: _yes_or_no(str(results[0][0]["name"]) in _column("value")(results).upper()),
        "no",
        optional=True,
    ),
    Probe(
        "SHOW EVENT TABLES has the clustering key and change tracking",
        ("CREATE EVENT TABLE {x}", "SHOW EVENT TABLES {like_x}"),
        lambda results: _yes_or_no({"cluster_by", "change_tracking"} <= results[0][0].keys()),
        "yes",
    ),
    Probe(
        "Properties that DESCRIBE SEMANTIC VIEW has for LABELS, USING and NON ADDITIVE BY",
        (
            "CREATE TABLE {y} (A NUMBER, B NUMBER)",
            (
                "CREATE SEMANTIC VIEW {x} TABLES (T AS {y}, V AS {y} PRIMARY KEY (A)) "
                "RELATIONSHIPS (R AS T (B) REFERENCES V) DIMENSIONS (T.D AS A, T.F LABELS = (FILTER) AS (A > 1)) "
                "METRICS (T.M USING (R) AS SUM(B), T.N NON ADDITIVE BY (T.D) AS SUM(B))"
            ),
            "DESCRIBE SEMANTIC VIEW {x}",
        ),
        _unknown_semantic_properties,
    ),
    Probe(
        "MAX_STALENESS of a semantic view as a number",
        (
            "CREATE TABLE {y} (A NUMBER)",
            "CREATE SEMANTIC VIEW {x} TABLES (T AS {y}) DIMENSIONS (T.D AS A) MAX_STALENESS = 120",
        ),
        assumed="accepted",
    ),
    _moved("TABLE", "(A NUMBER)"),
    _moved("VIEW", "AS SELECT 1 AS A"),
    _moved("HYBRID TABLE", "(A NUMBER PRIMARY KEY)", optional=True),
    _granted_on_all("DYNAMIC ICEBERG TABLE", _DYNAMIC_ICEBERG, "ICEBERG TABLES"),
    _granted_on_all("EVENT TABLE", "", "EVENT TABLES"),
    Probe(
        "DESCRIBE AGENT shows the live version after a commit",
        (
            "CREATE AGENT {x} FROM SPECIFICATION $$instructions:\n  response: first$$",
            "ALTER AGENT {x} COMMIT",
            "ALTER AGENT {x} ADD LIVE VERSION FROM LAST",
            "ALTER AGENT {x} MODIFY LIVE VERSION SET SPECIFICATION = $$instructions:\n  response: edited$$",
            "DESCRIBE AGENT {x}",
        ),
        lambda results: _yes_or_no("edited" in _column("agent_spec")(results)),
        "yes",
        optional=True,
    ),
    Probe(
        "SHOW GRANTS names an instance role as Freehold expects",
        (
            # Unlike a budget or a model, a classifier uses no credits.
            "CREATE SNOWFLAKE.DATA_PRIVACY.CUSTOM_CLASSIFIER {x}()",
            'GRANT SNOWFLAKE.DATA_PRIVACY.CUSTOM_CLASSIFIER ROLE {x}!"PRIVACY_USER" TO ROLE {role}',
            "SHOW GRANTS TO ROLE {role}",
        ),
        _has_instance_role,
        "yes",
        optional=True,
    ),
    Probe("created_on after the rotation of a token", (*_rotated_token("A"), _SHOW_TOKENS), _token_created_on),
    Probe(
        "rotated_to follows a renamed token",
        # Every new name needs the prefix, which that of the user has.
        (*_rotated_token("B"), "ALTER USER {user} MODIFY PROGRAMMATIC ACCESS TOKEN B RENAME TO {user}", _SHOW_TOKENS),
        _follows_renamed_token,
    ),
    # The run creates its warehouse from a spec without a type, and with a size and an auto-suspend.
    Probe(
        "Type and auto-suspend of a warehouse that is created as STANDARD",
        ("SHOW WAREHOUSES {like_warehouse}",),
        lambda results: f"{results[0][0]['type']}, {'suspends' if results[0][0]['auto_suspend'] else 'never suspends'}",
        "STANDARD, suspends",
    ),
    _all_privileges("DATABASE", "{database}"),
    _all_privileges("SCHEMA", "{schema}"),
    _all_privileges("WAREHOUSE", "{warehouse}"),
    _all_privileges("TABLE", "{x}", _TABLE),
    _all_privileges("VIEW", "{x}", "CREATE VIEW {x} AS SELECT 1 AS A"),
    _role_counter("assigned_to_users", "{role}", "USER {user}"),
    _role_counter("granted_to_roles", "{role}", "ROLE {parent}"),
    _role_counter("granted_roles", "{parent}", "ROLE {role}"),
    _temporary_grant("in SHOW GRANTS OF ROLE after UNTIL in 2 hours", _UNTIL_2_HOURS),
    _temporary_grant("in SHOW GRANTS TO USER after UNTIL in 2 hours", _UNTIL_2_HOURS, show="TO USER {user}"),
    _temporary_grant("after UNTIL in 2 hours, then in 1 hour", _UNTIL_2_HOURS, _UNTIL_1_HOUR),
    _temporary_grant("after the same with RESET EXPIRATION", _UNTIL_2_HOURS, f"{_UNTIL_1_HOUR} RESET EXPIRATION"),
    _temporary_grant("after RESET EXPIRATION without a grant", f"{_UNTIL_1_HOUR} RESET EXPIRATION"),
    _temporary_grant("after RESET EXPIRATION of a permanent grant", "", f"{_UNTIL_1_HOUR} RESET EXPIRATION"),
    _temporary_grant("after UNTIL, then a GRANT without it", _UNTIL_1_HOUR, ""),
    _temporary_grant("after UNTIL in the past", "UNTIL {past}"),
    _hierarchy("ROLE", "{parent}"),
    _hierarchy("USER", "{user}"),
    *_KEY_PAIR_PROBES,
    Probe("The columns that Freehold reads from OBJECT_DEPENDENCIES", (_DEPENDENCIES,), assumed="accepted"),
    Probe("The columns that Freehold reads from CREDENTIALS", (_CREDENTIALS,), assumed="accepted"),
    Probe(
        "A GRANT without the grant option keeps an earlier grant option",
        (_TABLE, f"{_GRANT} WITH GRANT OPTION", _GRANT, "SHOW GRANTS ON TABLE {x}"),
        _has_grant_option,
        "yes",
    ),
    Probe(
        "source_type of a stream on a dynamic table is Dynamic Table or Table",
        (
            "CREATE TABLE {y} (A NUMBER)",
            f"CREATE {_DYNAMIC_TABLE % 'A'}",
            "CREATE STREAM {z} ON DYNAMIC TABLE {x}",
            "SHOW STREAMS {like_z}",
        ),
        lambda results: _yes_or_no(_column("source_type")(results) in ("Dynamic Table", "Table")),
        "yes",
        optional=True,
    ),
    *_SAFEGUARD_PROBES,
    Probe(
        f"SHOW ROLES without TERSE has the column {FROM_ORGANIZATION_GROUP_COLUMN}",
        ("SHOW ROLES {like_role}",),
        lambda results: _yes_or_no(FROM_ORGANIZATION_GROUP_COLUMN in results[-1][0]),
        "yes",
    ),
)


async def run_probe(
    account: GuardedAccount, probe: Probe, schema: tuple[str, ...], names: Mapping[str, str]
) -> ProbeResult:
    """Run a probe in a schema of the run. Raises Refused if a statement exceeds the limits.

    `names` has the exact names for `role`, `parent`, `user` and `warehouse`.
    """
    number = PROBES.index(probe) + 1
    values = {"database": sql.identifier(schema[0]), "schema": sql.identifier(*schema)}
    values |= {key: sql.identifier(name) for key, name in names.items()}
    values |= {
        f"like_{key}": sql.sql("LIKE {name}", name=sql.like(names[key])) for key in ("role", "user", "warehouse")
    }
    values |= {name: sql.literal(base64.b64encode(key).decode()) for name, key in _PUBLIC_KEYS.items()}
    for letter in "xyz":
        name = f"PROBE{number}{letter.upper()}"
        values[letter] = sql.identifier(*schema, name)
        values[f"like_{letter}"] = sql.sql(
            "LIKE {name} IN SCHEMA {schema}", name=sql.like(name), schema=values["schema"]
        )
    result = await _ask(account, probe, values)
    for template in probe.undo:
        if "{rotated}" in template and "rotated" not in values:
            continue
        with suppress(SnowflakeError):
            await account.execute(sql.sql(template, **values))
    return result


async def _ask(account: GuardedAccount, probe: Probe, values: dict[str, sql.Sql]) -> ProbeResult:
    results = []
    try:
        for template in probe.statements:
            if "{rotated}" in template and "rotated" not in values:
                return ProbeResult(probe.question, "unexpected rows", probe.assumed, "no rotated key pair is listed")
            rows = await _send(account, statement := sql.sql(template, **values), probe.sessions)
            if is_read(statement):
                results.append(rows)
            if template == _NOW:
                values |= _timestamps(rows)
            if template == _SHOW_KEYS and (rotated := [row for row in rows if row.get("rotated_to") == "K"]):
                values["rotated"] = sql.identifier(str(rotated[-1]["name"]))
    except SnowflakeError as error:
        return _error_result(probe, template, error)
    try:
        return ProbeResult(probe.question, probe.read(results), probe.assumed)
    except (LookupError, ValueError) as error:
        return ProbeResult(probe.question, "unexpected rows", probe.assumed, f"{type(error).__name__}: {error}")


def _error_result(probe: Probe, template: str, error: SnowflakeError) -> ProbeResult:
    """Return the result of a probe whose statement `template` has failed."""
    # A missing privilege or a syntax error would hide that Snowflake accepts the statement.
    is_conclusive = error.outcome_known and error.number != _SYNTAX_ERROR and not is_refusal(error)
    if probe.assumed == _REFUSED and template == probe.statements[-1] and is_conclusive:
        return ProbeResult(probe.question, _REFUSED, _REFUSED, error.message)
    # A role that cannot create the user cannot ask about key pairs. Any later error is an answer.
    lacks_user = template in (_ADD_KEY, _SET_LEGACY_KEY, _GRANT_TO_USER) and error.number == _DOES_NOT_EXIST
    lacks_view = template in (_DEPENDENCIES, _CREDENTIALS) and is_refusal(error)
    assumed = None if probe.optional or lacks_user or lacks_view else probe.assumed
    return ProbeResult(probe.question, f"error {error.number or 0:06}", assumed, error.message)


def _timestamps(clock: Sequence[Row]) -> dict[str, sql.Sql]:
    """Return the timestamps of a probe. They follow Snowflake's clock, so that a replay sends the same ones."""
    now = clock[0]["now"]
    hours = {"past": -1, "in_1_hour": 1, "in_2_hours": 2}
    if not isinstance(now, datetime):
        now = datetime.fromtimestamp(0, UTC)
    moments = {name: now.astimezone(UTC) + timedelta(hours=offset) for name, offset in hours.items()}
    return {name: sql.literal(moment.isoformat(timespec="seconds")) for name, moment in moments.items()}


async def _send(account: GuardedAccount, statement: sql.Sql, sessions: int) -> tuple[Row, ...]:
    """Send a statement in each session. Raise the first error only after all have ended."""
    if sessions > 1:
        # Open the sessions first, or a login would delay one of the statements.
        await asyncio.gather(*(account.execute(sql.keywords(_NOW)) for _ in range(sessions)))
    rows: tuple[Row, ...] = ()
    for result in await asyncio.gather(*(account.execute(statement) for _ in range(sessions)), return_exceptions=True):
        if isinstance(result, SnowflakeError) and result.number == _GRANT_PARTIALLY_EXECUTED:
            continue
        if isinstance(result, BaseException):
            raise result
        rows = result
    return rows
