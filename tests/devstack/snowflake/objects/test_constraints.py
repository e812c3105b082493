"""Tests for the generated names of constraints, which the YAML cases cannot compare with each other."""

from freehold_devstack.snowflake.server.emulator import SnowflakeEmulator
from tests.devstack.snowflake.helpers import Connect, fetch_rows

CONSTRAINT_NAME_COLUMN = 6


async def test_generated_names_stay_distinct_after_a_drop(connect: Connect, emulator: SnowflakeEmulator) -> None:
    connection = await connect(emulator)
    await fetch_rows(connection, "CREATE DATABASE d")
    await fetch_rows(connection, "CREATE TABLE t (a INT, b INT, c INT, UNIQUE (a), UNIQUE (b))")
    await fetch_rows(connection, "ALTER TABLE t DROP UNIQUE (a)")
    await fetch_rows(connection, "ALTER TABLE t ADD UNIQUE (c)")
    first, second = await fetch_rows(connection, "SHOW UNIQUE KEYS IN TABLE t")
    assert first[CONSTRAINT_NAME_COLUMN] != second[CONSTRAINT_NAME_COLUMN]
