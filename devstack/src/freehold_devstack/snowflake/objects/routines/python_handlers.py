"""Checks by CREATE FUNCTION that a Python handler compiles and matches the signature.

A procedure's source is not checked until it is called.
"""

import ast

from freehold_devstack.snowflake.objects.routines.signature import ReturnType, SignatureArgument
from freehold_devstack.snowflake.sql import errors

_AGGREGATE_METHODS = ("accumulate", "merge", "finish")

_Definition = ast.FunctionDef | ast.AsyncFunctionDef | ast.ClassDef


def check_handler(
    function: str,
    handler: str,
    body: str | None,
    arguments: tuple[SignatureArgument, ...],
    returns: ReturnType,
    *,
    aggregate: bool,
) -> None:
    """Reject a handler that does not match the signature.

    Args:
        function: Name of the function, for error messages.
        body: The inline source, or None if the handler is in a module on a stage.

    Raises:
        SqlError: 100357.
    """

    def handler_error(problem: str) -> errors.SqlError:
        return errors.handler_unusable(f"{problem} in function {function} with handler {handler}")

    if body is None:
        if "." not in handler:
            raise handler_error("Could not find handler")
        return
    exists, definition = _find_handler(body, handler)
    if not exists:
        raise handler_error("Could not find handler")
    if aggregate:
        for method in _AGGREGATE_METHODS:
            if isinstance(definition, ast.ClassDef) and not _has_method(definition, method):
                raise handler_error(f"Could not find {method} method")
    elif (
        isinstance(definition, ast.FunctionDef)
        and not returns.is_table
        and not _accepts_positional(definition, len(arguments))
    ):
        parameter_count = len(definition.args.posonlyargs) + len(definition.args.args)
        raise handler_error(
            f"Python function is defined with {parameter_count} arguments, but UDF definition contains {len(arguments)} arguments"
        )


def _find_handler(body: str, handler: str) -> tuple[bool, _Definition | None]:
    """Return whether the source binds the handler's name, and its top-level definition if there is one."""
    try:
        module = ast.parse(body)
    except (SyntaxError, ValueError, MemoryError) as error:
        # The parser raises MemoryError for source that is nested too deeply.
        raise errors.handler_unusable(f"Python Interpreter Error:\n{type(error).__name__}: {error}") from None
    for statement in module.body:
        if isinstance(statement, _Definition) and statement.name == handler:
            return True, statement
    bound = {node.id for node in ast.walk(module) if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store)}
    imports = [node for node in ast.walk(module) if isinstance(node, ast.Import | ast.ImportFrom)]
    imported = {alias.asname or alias.name for each in imports for alias in each.names}
    return handler in bound | imported, None


def _has_method(definition: ast.ClassDef, method: str) -> bool:
    return any(isinstance(node, ast.FunctionDef) and node.name == method for node in definition.body)


def _accepts_positional(definition: ast.FunctionDef, count: int) -> bool:
    """Return True if the function accepts `count` positional arguments."""
    max_count = len(definition.args.posonlyargs) + len(definition.args.args)
    return max_count - len(definition.args.defaults) <= count and (
        count <= max_count or definition.args.vararg is not None
    )
