"""Changes that other users make in the account."""

from __future__ import annotations

from collections.abc import Mapping

from tests.harness.fakes.emulated_account import OUR_ROLE, SqlAccount
from tests.reliability.model.objects import ModelObjectName

ADMIN = "ACCOUNTADMIN"

EXTERNAL_CHANGES: Mapping[str, tuple[tuple[str, str], ...]] = {
    "alters": (("ALTER {type} {name} SET COMMENT = 'theirs'", ADMIN),),
    "drops": (("DROP {type} {name}", ADMIN),),
    "undrops": (("UNDROP {type} {name}", ADMIN),),
    "drops and undrops": (("DROP {type} {name}", ADMIN), ("UNDROP {type} {name}", ADMIN)),
    "creates": (("CREATE {type} {name}{body} COMMENT = 'theirs'", ADMIN),),
    "creates in our role": (("CREATE {type} {name}{body} COMMENT = 'theirs'", OUR_ROLE),),
    "replaces": (("DROP {type} {name}", ADMIN), ("CREATE {type} {name}{body} COMMENT = 'theirs'", ADMIN)),
    "replaces in our role": (("CREATE OR REPLACE {type} {name}{body} COMMENT = 'theirs'", OUR_ROLE),),
    "takes ownership": (("GRANT OWNERSHIP ON {type} {name} TO ROLE S REVOKE CURRENT GRANTS", ADMIN),),
    "hides the object": (
        ("GRANT OWNERSHIP ON {type} {name} TO ROLE S REVOKE CURRENT GRANTS", ADMIN),
        ("REVOKE RESOLVE ALL ON ACCOUNT FROM ROLE R", ADMIN),
    ),
    "returns ownership": (("GRANT OWNERSHIP ON {type} {name} TO ROLE R REVOKE CURRENT GRANTS", ADMIN),),
    "renames": (("ALTER {type} {name} RENAME TO {away}", ADMIN),),
    "renames back": (("ALTER {type} {away} RENAME TO {name}", ADMIN),),
    "adds contents": (
        ("CREATE SCHEMA {inside}", ADMIN),
        ("CREATE TABLE {inside} (ID INT)", ADMIN),
        ("CREATE WAREHOUSE {own}", ADMIN),
        ("GRANT OWNERSHIP ON WAREHOUSE {own} TO ROLE {name}", ADMIN),
    ),
    "drops contents": (
        ("DROP SCHEMA {inside}", ADMIN),
        ("DROP TABLE {inside}", ADMIN),
        ("GRANT OWNERSHIP ON WAREHOUSE {own} TO ROLE ACCOUNTADMIN", "{last}"),
        ("DROP WAREHOUSE {own}", ADMIN),
    ),
    "adds a column": (('ALTER TABLE {name} ADD COLUMN "THEIRS" DATE', ADMIN),),
    "drops a column": (('ALTER TABLE {name} DROP COLUMN "NOTE"', ADMIN),),
    "widens a column": (('ALTER TABLE {name} ALTER COLUMN "NOTE" SET DATA TYPE VARCHAR(30)', ADMIN),),
    "revokes RESOLVE ALL": (("REVOKE RESOLVE ALL ON ACCOUNT FROM ROLE R", ADMIN),),
    "grants RESOLVE ALL": (("GRANT RESOLVE ALL ON ACCOUNT TO ROLE R", ADMIN),),
    "revokes CREATE": (("REVOKE CREATE {type} ON ACCOUNT FROM ROLE R", ADMIN),),
    "grants CREATE": (("GRANT CREATE {type} ON ACCOUNT TO ROLE R", ADMIN),),
}
"""Pairs of statement and role, by name of the change. Statements that do not apply to the object's kind have no effect.
"""

REPLACEMENTS = ("replaces", "replaces in our role", "drops and undrops", "drops", "takes ownership")
"""The most harmful changes between two observations."""


def apply_external_change(account: SqlAccount, change: str, ref: ModelObjectName) -> None:
    """Apply an external change to an object, ignoring statements that Snowflake rejects."""
    last = ref.parts[-1]
    placeholders = {
        "type": ref.type,
        "name": ref.name,
        "away": ModelObjectName(ref.kind, (*ref.parts[:-1], f"{last}_AWAY")).name,
        "inside": ModelObjectName(ref.kind, (*ref.parts, "THEIRS")).name,
        "own": f'"OF_{last}"',
        "last": last,
        "body": ' ("ID" NUMBER(38,0))' if ref.kind == "Table" else "",
    }
    for statement, role in EXTERNAL_CHANGES[change]:
        account.sql(statement.format(**placeholders), role.format(**placeholders))
