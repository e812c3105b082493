"""Validation of calls to user-defined functions in a body."""

from freehold_devstack.snowflake.catalog.context import Context
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Name, format_name


def check_function_call(context: Context, function: Name) -> None:
    """Check that a called function exists and that the primary role may call it.

    Overloads are resolved only at call time, so USAGE on any overload is enough.

    Raises:
        SqlError: 002140 for a SYSTEM$ function, 002141 for any other function that is missing or not visible, 003001
            without USAGE.
    """
    if function[-1].startswith("SYSTEM$"):
        raise errors.unknown_function(function[-1])
    container = context.container(context.types["FUNCTION"], function, "CREATE")
    overloads = [each for each in context.catalog.members("FUNCTION", container.id) if each.name == function[-1]]
    visible = [each for each in overloads if context.can_see(each)]
    if not visible:
        raise errors.unknown_user_function(format_name(function))
    if not any(context.authorizer.has_privilege("USAGE", each, primary_only=True) for each in visible):
        raise context.insufficient("USAGE", visible[0])
