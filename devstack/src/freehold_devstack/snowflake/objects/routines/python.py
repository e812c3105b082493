"""Python handlers: the available packages, and checks that a handler compiles and matches the signature."""

import ast
import operator
import re
from collections.abc import Callable, Iterable, Mapping

from freehold_devstack.snowflake.objects.routines.signature import ReturnType, SignatureArgument
from freehold_devstack.snowflake.sql import errors

PYPI_REPOSITORY = ("SNOWFLAKE", "SNOWPARK", "PYPI_SHARED_REPOSITORY")
"""The artifact repository that every account has."""
SNOWPARK = "snowflake-snowpark-python"
"""Required by every Python procedure."""

_TELEMETRY = "snowflake-telemetry-python"
"""Snowflake always installs this package."""

_CHANNEL: Mapping[str, tuple[str, ...]] = {
    "about-time": ("4.2.1",),
    "absl-py": ("0.12.0", "2.1.0"),
    "cryptography": ("41.0.3", "43.0.0"),
    "numpy": ("1.23.5", "1.26.4", "2.2.5"),
    "pandas": ("1.5.3", "2.0.3", "2.2.3"),
    "pyyaml": ("6.0.1", "6.0.2"),
    "requests": ("2.31.0", "2.32.3"),
    "scikit-learn": ("1.3.0", "1.5.2"),
    "scipy": ("1.10.1", "1.14.1"),
    SNOWPARK: ("1.14.0", "1.23.0", "1.40.0"),
    _TELEMETRY: ("0.5.0",),
    "spacy": ("2.3.5", "3.7.2"),
    "xgboost": ("1.5.0", "1.7.3", "2.1.1"),
}
"""Versions by package, oldest first."""

_REQUIREMENT_PATTERN = re.compile(
    r"(?P<name>[A-Za-z0-9._-]+?)(?:(?P<how>==|<=|>=|<|>)(?P<version>\d{1,9}(?:\.\d{1,9})*))?"
)
_COMPARISONS: Mapping[str, Callable[[tuple[int, ...], tuple[int, ...]], bool]] = {
    "==": operator.eq,
    "<=": operator.le,
    ">=": operator.ge,
    "<": operator.lt,
    ">": operator.gt,
}


def package_name(requirement: str) -> str:
    """Return the package name in a requirement such as `numpy>=1.26`."""
    match = _REQUIREMENT_PATTERN.fullmatch(requirement)
    return match["name"].lower() if match else requirement


def resolve_packages(requirements: Iterable[str]) -> tuple[str, ...]:
    """Resolve requirements to `name==version` strings, sorted by name.

    Raises:
        SqlError: 391525 if the channel cannot satisfy a requirement.
    """
    unique = [*dict.fromkeys(requirements)]
    versions = {requirement: _newest_version(requirement) for requirement in unique}
    if missing := [requirement for requirement, version in versions.items() if version is None]:
        raise errors.packages_not_found(missing)
    installed = {package_name(requirement): version for requirement, version in versions.items()}
    return tuple(f"{name}=={version}" for name, version in sorted({_TELEMETRY: "0.5.0", **installed}.items()))


def _newest_version(requirement: str) -> str | None:
    """Return the newest version that satisfies the requirement, or None."""
    match = _REQUIREMENT_PATTERN.fullmatch(requirement)
    versions = _CHANNEL.get(package_name(requirement), ())
    if match is None or not match["how"]:
        return versions[-1] if match and versions else None
    compare, bound = _COMPARISONS[match["how"]], _parse_version(match["version"])
    return next((version for version in reversed(versions) if compare(_parse_version(version), bound)), None)


def _parse_version(version: str) -> tuple[int, ...]:
    return tuple(map(int, version.split(".")))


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
            f"Python function is defined with {parameter_count} arguments, but UDF definition "
            f"contains {len(arguments)} arguments"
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
