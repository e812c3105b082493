"""Java and Scala handlers: runtimes, system packages, handler names and the compiled JAR file.

The source is not compiled. See https://docs.snowflake.com/en/sql-reference/sql/create-function
"""

import re
from collections.abc import Iterable, Mapping

from freehold_devstack.snowflake.catalog.model import Context
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_strings
from freehold_devstack.snowflake.objects.routines.signature import returns_of
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.errors import COMPILATION, SqlError
from freehold_devstack.snowflake.statements.listing import objects_in

JAVA, SCALA = "JAVA", "SCALA"

_RUNTIMES = {JAVA: ("11", "17", "21"), SCALA: ("2.12", "2.13")}
_SNOWPARK = "com.snowflake:snowpark"
_PACKAGES: Mapping[str, tuple[str, ...]] = {
    _SNOWPARK: ("1.9.0", "1.14.0", "1.16.0"),
    f"{_SNOWPARK}_2.12": ("1.17.0",),
    f"{_SNOWPARK}_2.13": ("1.17.0",),
    "com.snowflake:telemetry": ("0.0.1", "0.1.0"),
}
"""Versions by package, oldest first."""


def resolve_packages(packages: Iterable[str]) -> tuple[str, ...]:
    """Return the packages with `latest` replaced by a version.

    Raises:
        SqlError: 999999 for an unknown package or version.
    """
    resolved = []
    for package in packages:
        name, _, version = package.rpartition(":")
        if name not in _PACKAGES or version not in ("latest", *_PACKAGES[name]):
            raise errors.unnumbered(f"Package '{package}' is not supported.")
        resolved.append(f"{name}:{_PACKAGES[name][-1] if version == 'latest' else version}")
    return tuple(resolved)


def check_definition(context: Context, routine: CatalogObject) -> None:
    """Check the runtime, packages, handler and target path of a Java or Scala routine.

    Raises:
        SqlError: 001422 for an invalid version, 391516 for a target path without a body, otherwise 999999.
    """
    properties = routine.properties
    version, is_procedure = properties["RUNTIME_VERSION"], routine.kind == "PROCEDURE"
    if version is None and is_procedure:
        raise errors.unnumbered("Property 'runtime_version' must be specified", prefix="")
    if version not in (None, *_RUNTIMES[str(properties["LANGUAGE"])]):
        raise errors.invalid_property_value(str(version), "RUNTIME_VERSION")
    packages = resolve_packages(as_strings(properties["PACKAGES"]))
    if is_procedure and not any(each.startswith(_SNOWPARK) for each in packages):
        raise errors.unnumbered(f"PACKAGES of a procedure must include '{_SNOWPARK}'.")
    _check_handler(routine)
    if properties["TARGET_PATH"] is not None:
        _check_target_path(context, routine)


def _check_handler(routine: CatalogObject) -> None:
    """Check that the handler names a class for a table function, and otherwise a method of a class."""
    handler, body = routine.properties["HANDLER"], routine.properties["BODY"]
    if handler is None:
        raise errors.unnumbered("Property 'handler' must be specified", prefix="")
    is_class = routine.kind == "FUNCTION" and returns_of(routine.properties).is_table
    if is_class and routine.properties["LANGUAGE"] == SCALA:
        raise errors.unsupported("RETURNS TABLE of a Scala function")
    names = str(handler).split(".")[-1 if is_class else -2 :]
    if not is_class and len(names) == 1:
        raise errors.unnumbered(f"Handler '{handler}' must have the form <class>.<method>.")
    if isinstance(body, str) and not {*re.findall(r"[\w$]+", body)}.issuperset(names):
        raise errors.unnumbered(f"Cannot find handler '{handler}' in the source of {routine.name}.")


def _check_target_path(context: Context, routine: CatalogObject) -> None:
    """Reject a file that another routine has written. The file stays on the stage when its routine is dropped."""
    target = str(routine.properties["TARGET_PATH"])
    if routine.properties["BODY"] is None:
        raise SqlError(391516, "42601", f"{COMPILATION}Cannot specify TARGET_PATH without a function BODY.")
    file = target.rpartition("/")[2]
    if any(each.rpartition("/")[2] == file for each in as_strings(routine.properties["IMPORTS"])):
        raise errors.unnumbered(f"File '{file}' is in both IMPORTS and TARGET_PATH.")
    for kind in ("FUNCTION", "PROCEDURE"):
        for other in objects_in(context, context.types[kind], context.catalog.account, dropped=True):
            if other.id != routine.id and other.properties["TARGET_PATH"] == target:
                raise errors.unnumbered(f"File '{target}' already exists.")
