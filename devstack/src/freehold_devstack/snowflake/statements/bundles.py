"""System functions that enable, disable and list behavior change bundles.

https://docs.snowflake.com/en/sql-reference/functions/system_behavior_change_bundle_status and related pages.
"""

import json
from functools import partial

from freehold_devstack.snowflake.catalog.model import BUNDLES, Context
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.datatypes import data_type
from freehold_devstack.snowflake.sql.results import Cell
from freehold_devstack.snowflake.statements.functions import ScalarFunction

_OLDEST_BUNDLE = min(BUNDLES)


def _parse_bundle_name(argument: Cell) -> str:
    """Return the argument as the name of a current or released bundle.

    Raises:
        SqlError: 999999 for any other string.
    """
    name = str(argument)
    year, _, month = name.partition("_")
    if name not in BUNDLES and not (
        len(name) == len(_OLDEST_BUNDLE) and (year + month).isdigit() and name < _OLDEST_BUNDLE
    ):
        raise errors.unnumbered(f"Behavior change bundle '{name}' does not exist.")
    return name


def _format_status(enabled: bool) -> str:
    return "ENABLED" if enabled else "DISABLED"


def _status(context: Context, arguments: tuple[Cell, ...]) -> Cell:
    name = _parse_bundle_name(arguments[0])
    return _format_status(context.bundle_enabled(name)) if name in BUNDLES else "RELEASED"


def _set_enabled(context: Context, arguments: tuple[Cell, ...], *, enabled: bool) -> Cell:
    context.require_role("ACCOUNTADMIN")
    name = _parse_bundle_name(arguments[0])
    if name not in BUNDLES:
        raise errors.unnumbered(f"Behavior change bundle '{name}' is released and can't be switched.")
    account = context.catalog.account
    overrides = {
        each: context.bundle_enabled(each) for each in BUNDLES if context.bundle_enabled(each) != BUNDLES[each]
    }
    context.catalog.set_properties(account, {"BUNDLES": {**overrides, name: enabled}})
    return _format_status(enabled)


def _active_bundles(context: Context, _arguments: tuple[Cell, ...]) -> Cell:
    return json.dumps(
        [{"name": name, "isDefault": BUNDLES[name], "isEnabled": context.bundle_enabled(name)} for name in BUNDLES],
        separators=(",", ":"),
    )


_TEXT = data_type("VARCHAR")
_ENABLE, _DISABLE = (partial(_set_enabled, enabled=enabled) for enabled in (True, False))

FUNCTIONS = (
    ScalarFunction("SYSTEM$BEHAVIOR_CHANGE_BUNDLE_STATUS", _TEXT, _status, min_args=1, max_args=1),
    ScalarFunction(
        "SYSTEM$ENABLE_BEHAVIOR_CHANGE_BUNDLE", _TEXT, _ENABLE, min_args=1, max_args=1, has_side_effects=True
    ),
    ScalarFunction(
        "SYSTEM$DISABLE_BEHAVIOR_CHANGE_BUNDLE", _TEXT, _DISABLE, min_args=1, max_args=1, has_side_effects=True
    ),
    ScalarFunction("SYSTEM$SHOW_ACTIVE_BEHAVIOR_CHANGE_BUNDLES", _TEXT, _active_bundles),
)
