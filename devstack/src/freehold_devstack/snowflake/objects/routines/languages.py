"""The properties, types and names that each handler language supports."""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from freehold_devstack.snowflake.catalog.grammar import PropertyValues
from freehold_devstack.snowflake.catalog.model import Context
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_strings
from freehold_devstack.snowflake.objects.routines import external, jvm
from freehold_devstack.snowflake.objects.routines.jvm import JAVA, SCALA
from freehold_devstack.snowflake.objects.routines.python import (
    PYPI_REPOSITORY,
    SNOWPARK,
    package_name,
    resolve_packages,
)
from freehold_devstack.snowflake.objects.routines.signature import ReturnType, SignatureArgument
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.datatypes import DataType
from freehold_devstack.snowflake.sql.parser import IDENTIFIER_PATTERN, STAGE_PATTERN, Literal, Parser, phrases
from freehold_devstack.snowflake.sql.tokens import TokenKind, tokenize
from freehold_devstack.snowflake.sql.values import InvalidValueError, Scalar

SQL, JAVASCRIPT, PYTHON = "SQL", "JAVASCRIPT", "PYTHON"
HANDLER_LANGUAGES = (PYTHON, JAVA, SCALA)
"""Languages whose routines have a handler, and can have packages, imports and external access."""

_PYTHON_VERSIONS = ("3.10", "3.11", "3.12", "3.13", "3.14")
_RETIRED_PYTHON_VERSIONS = ("3.8", "3.9")

_UNSUPPORTED_TYPES: Mapping[str, frozenset[str]] = {
    SQL: frozenset(),
    external.LANGUAGE: frozenset({"GEOGRAPHY"}),
    JAVASCRIPT: frozenset({"NUMBER", "TIME", "DECFLOAT"}),
    **dict.fromkeys(HANDLER_LANGUAGES, frozenset({"DECFLOAT"})),
}
"""SQL types that a language cannot represent."""

_JAVASCRIPT_RESERVED_WORDS = frozenset(
    phrases("""
        await, break, case, catch, class, const, continue, debugger, default, delete, do, else, enum, export, extends,
        false, finally, for, function, if, implements, import, in, instanceof, interface, let, new, null, package,
        private, protected, public, return, static, super, switch, this, throw, true, try, typeof, var, void, while,
        with, yield
    """)
)


def parse_language(parser: Parser) -> PropertyValues:
    """Parse the name after LANGUAGE."""
    return {"LANGUAGE": parser.expect_one_of(SQL, JAVASCRIPT, *HANDLER_LANGUAGES)}


@dataclass(frozen=True)
class RuntimeVersion:
    """A runtime version, written as a string or a number."""

    sql_name: str = "STRING"

    def read(self, literal: Literal) -> Scalar:
        """Return the version as a string."""
        if literal.kind not in {TokenKind.STRING, TokenKind.NUMBER}:
            raise InvalidValueError
        return literal.value


# --- Properties ---


def check_properties(context: Context, routine: CatalogObject) -> None:
    """Reject properties that are missing or invalid for the routine's language.

    Raises:
        SqlError: 001422 for an invalid version. 002003 for a missing referenced object. 391516, 391525, 391528 or
            391531 for a handler. 999999 for a missing property.
    """
    language = routine.properties["LANGUAGE"]
    _check_imports(context, _imports(routine))
    if language == PYTHON:
        _check_python(context, routine)
    elif language in HANDLER_LANGUAGES:
        if (target := routine.properties["TARGET_PATH"]) is not None:
            _check_location(context, str(target), "TARGET_PATH", "WRITE")
        jvm.check_definition(context, routine)
    if routine.properties["BODY"] is None and not _imports(routine):
        raise errors.unnumbered(f"{routine.kind.capitalize()} {routine.name} has no body.")


def check_allowed_properties(routine: CatalogObject, given: frozenset[str]) -> None:
    """Raise 001420 or 001423 if CREATE or ALTER names a property that the routine's language does not have."""
    language = str(routine.properties["LANGUAGE"])
    for name, languages in (("ARTIFACT_REPOSITORY", (PYTHON,)), ("TARGET_PATH", (JAVA, SCALA))):
        if name in given and language not in languages:
            raise errors.invalid_property(name, "FUNCTION")
    if language in HANDLER_LANGUAGES:
        return
    if "IMPORTS" in given:
        raise errors.feature_not_enabled("imports", "dependency import list")
    if "RUNTIME_VERSION" in given:
        raise errors.invalid_property("RUNTIME_VERSION", "FUNCTION")
    if "HANDLER" in given:
        raise errors.handler_not_allowed(language)
    for name in ("PACKAGES", "EXTERNAL_ACCESS_INTEGRATIONS", "SECRETS"):
        if name in given:
            raise errors.invalid_property(name, "FUNCTION")


def _check_python(context: Context, routine: CatalogObject) -> None:
    properties = routine.properties
    version, packages = properties["RUNTIME_VERSION"], as_strings(properties["PACKAGES"])
    if version is None:
        raise errors.unnumbered("Property 'runtime_version' must be specified", prefix="")
    if version not in {*_PYTHON_VERSIONS, *_RETIRED_PYTHON_VERSIONS}:
        raise errors.invalid_property_value(str(version), "RUNTIME_VERSION")
    if properties["HANDLER"] is None:
        raise errors.unnumbered("Property 'handler' must be specified", prefix="")
    if version in _RETIRED_PYTHON_VERSIONS:
        raise errors.runtime_retired("Python", str(version), _PYTHON_VERSIONS[0])
    if (repository := properties["ARTIFACT_REPOSITORY"]) not in (None, PYPI_REPOSITORY):
        context.require_provided("ARTIFACT REPOSITORY", as_strings(repository))
    if context.current("WAREHOUSE") is None:
        raise errors.python_warehouse(routine.kind)
    context.use_warehouse()
    if routine.kind == "PROCEDURE" and SNOWPARK not in map(package_name, packages):
        raise errors.unnumbered(f"PACKAGES of a Python procedure must include '{SNOWPARK}'.")
    resolve_packages(packages)


# --- Imports ---

_STAGED_FILE_PATTERN = re.compile(rf"@(?:~|%{IDENTIFIER_PATTERN}|{STAGE_PATTERN})/(?P<path>.+)")


def _imports(routine: CatalogObject) -> tuple[str, ...]:
    return as_strings(routine.properties["IMPORTS"])


def _check_location(context: Context, location: str, name: str, privilege: str) -> str:
    """Check that the role has the privilege, or USAGE, on the stage of a location. Return the path on the stage."""
    match = _STAGED_FILE_PATTERN.fullmatch(location)
    if match is None:
        raise errors.invalid_property_value(location, name)
    if match["stage"] is not None:
        stage = context.resolve_reference("STAGE", Parser(tokenize(match["stage"])).name(parts=3), "CREATE")
        if not any(context.authorizer.has_privilege(each, stage, primary_only=True) for each in (privilege, "USAGE")):
            raise context.insufficient(privilege, stage)
    return match["path"]


def _check_imports(context: Context, imports: Iterable[str]) -> None:
    """Check that the imported locations are on readable stages. The existence of the files cannot be checked."""
    files: set[str] = set()
    for location in imports:
        file = _check_location(context, location, "IMPORTS", "READ").rpartition("/")[2]
        if file in files:
            raise errors.unnumbered(f"File '{file}' is imported more than once.")
        files.add(file)


# --- Types and names ---


def check_types(language: str, arguments: Iterable[SignatureArgument], returns: ReturnType) -> None:
    """Reject argument types and scalar return types that the language does not support."""
    types: list[DataType] = [argument.type for argument in arguments]
    for type_ in types if returns.type is None else [*types, returns.type]:
        if type_.base in _UNSUPPORTED_TYPES[language]:
            text = f"Language {language} does not support type '{type_}' for argument or return type."
            raise errors.unnumbered(text, prefix="")


def check_names(language: str, routine: str, arguments: Iterable[SignatureArgument]) -> None:
    """Reject routine and argument names that are invalid in JavaScript, where they become identifiers."""
    if language != JAVASCRIPT:
        return
    if not _is_javascript_identifier(routine):
        raise errors.unnumbered(f"Invalid UDF function name: '{routine}'", prefix="")
    if invalid := [argument.name for argument in arguments if not _is_javascript_identifier(argument.name)]:
        raise errors.unnumbered(f"Invalid argument name(s): '{', '.join(invalid)}'", prefix="")


def _is_javascript_identifier(name: str) -> bool:
    return name.replace("$", "_").isidentifier() and name not in _JAVASCRIPT_RESERVED_WORDS
