"""Tests for temporary objects, which belong to one session and hide permanent objects of the same name."""

from typing import Any

import pytest
from snowflake.connector.errors import ProgrammingError

from freehold_devstack.snowflake.server.emulator import SnowflakeEmulator
from tests.devstack.snowflake.helpers import Connect, fetch_rows


async def _open_two_sessions(emulator: SnowflakeEmulator, connect: Connect) -> tuple[Any, Any]:
    one, other = await connect(emulator), await connect(emulator)
    await fetch_rows(one, "CREATE DATABASE d")
    await fetch_rows(one, "CREATE TABLE d.public.t (a INT)")
    return one, other


async def test_temporary_table_hides_permanent_table_only_in_its_session(
    emulator: SnowflakeEmulator, connect: Connect
) -> None:
    one, other = await _open_two_sessions(emulator, connect)
    await fetch_rows(one, "CREATE TEMPORARY TABLE d.public.t (b DATE)")
    assert [row[0] for row in await fetch_rows(one, "DESCRIBE TABLE d.public.t")] == ["B"]
    assert [row[0] for row in await fetch_rows(other, "DESCRIBE TABLE d.public.t")] == ["A"]
    assert len(await fetch_rows(other, "SHOW TABLES IN SCHEMA d.public")) == 1


async def test_temporary_table_is_invisible_to_other_sessions(emulator: SnowflakeEmulator, connect: Connect) -> None:
    one, other = await _open_two_sessions(emulator, connect)
    await fetch_rows(one, "CREATE TEMPORARY TABLE d.public.mine (b DATE)")
    with pytest.raises(ProgrammingError, match="does not exist or not authorized"):
        await fetch_rows(other, "DROP TABLE d.public.mine")
    await fetch_rows(other, "CREATE TABLE d.public.mine (c INT)")
    assert [row[0] for row in await fetch_rows(one, "DESCRIBE TABLE d.public.mine")] == ["B"]
