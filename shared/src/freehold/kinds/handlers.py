"""Fields for Python, Java and Scala handlers: runtime, packages, imports, external access and secrets."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import partial
from typing import Annotated, Any, Protocol

import orjson
from pydantic import Field

from freehold import sql
from freehold.identifiers import InvalidName, in_list, qualified, split, split_in_schema, unquoted
from freehold.kinds.clauses import clause
from freehold.kinds.described import DETAIL, described
from freehold.kinds.fields import checked, custom, prop
from freehold.kinds.model import Model
from freehold.kinds.property import Change, Target
from freehold.kinds.values import Codec
from freehold.observation import UNKNOWN
from freehold.sql import Sql

Package = Annotated[str, Field(min_length=1, max_length=256, pattern=r"^[^\s'\"]+$")]
Import = Annotated[str, Field(min_length=2, max_length=2048)]

_PIN = re.compile(r"([A-Za-z0-9._-]+)(.*)")
_PART = r'(?:"(?:[^"]|"")+"|[A-Za-z_][\w$]*)'
_STAGED = re.compile(rf"@(?P<stage>~|%{_PART}|{_PART}(?:\.{_PART}){{0,2}})(?:/(?P<path>.*))?", re.DOTALL)


def _literals(values: Sequence[str]) -> Sql:
    return sql.sql("({all})", all=sql.join(map(sql.literal, values), ", "))


class PackageSet(Codec):
    """Codec for packages with optional version constraints. A package without a constraint matches any version."""

    def render(self, value: Sequence[str]) -> Sql:
        return _literals(value)

    def canonical(self, value: Sequence[str]) -> frozenset[tuple[str, str]]:
        return frozenset(map(_pinned, value))

    def read(self, raw: object) -> frozenset[tuple[str, str]]:
        return self.canonical(re.findall(r"'([^']*)'", str(raw)))

    def matches(self, desired: Any, observed: Any) -> bool:
        versions = dict(observed)
        return dict(desired).keys() == versions.keys() and all(
            version in ("", versions[name]) for name, version in desired
        )


def _pinned(package: str) -> tuple[str, str]:
    found = _PIN.match(package)
    name, version = found.groups() if found else (package, "")
    return re.sub(r"[-_.]+", "-", name).lower(), "".join(version.split())


Place = tuple[tuple[str, ...], str]
"""The name parts of a stage and a path on that stage."""


class Locations(Codec):
    """Codec for staged files. Snowflake prints fully qualified stage names, but a spec may use partial names."""

    def render(self, value: Sequence[str | Place]) -> Sql:
        # Snowflake rejects duplicate files.
        return _literals([each if isinstance(each, str) else placed(each) for each in dict.fromkeys(value)])

    def canonical(self, value: Sequence[str]) -> tuple[Place, ...]:
        return tuple(sorted(set(map(location, value))))

    def read(self, raw: object) -> object:
        listed = str(raw).strip().removeprefix("[").removesuffix("]")
        try:
            return self.canonical([each.strip() for each in re.split(r",\s*(?=@)", listed) if each.strip()])
        except InvalidName:
            return UNKNOWN

    def matches(self, desired: Any, observed: Any) -> bool:
        return len(desired) == len(observed) and all(
            any(path == other and parts == stage[-len(parts) :] for stage, other in observed) for parts, path in desired
        )


def location(text: str) -> Place:
    """Parse the location of a staged file, such as `@DB.SCHEMA.STAGE/lib/code.py`.

    Raises:
        InvalidName: The string is not a stage location or has no path.
    """
    found = place(text)
    if found is None or not found[1]:
        raise InvalidName(f"not a file on a stage, @<database>.<schema>.<stage>/<path>: {text!r}")
    return found


def place(text: str) -> Place | None:
    """Parse a stage location whose path may be empty. Return None if the string is not a stage location."""
    found = _STAGED.fullmatch(text)
    if found is None:
        return None
    stage = found["stage"]
    return (stage,) if stage[0] in "~%" else split(stage), found["path"] or ""


def placed(where: Place) -> str:
    """Format a stage location as `@stage/path`."""
    stage, path = where
    name = stage[0] if stage[0][:1] in ("~", "%") else qualified(stage)
    return f"@{name}/{path}" if path else f"@{name}"


class Integrations(Codec):
    """Codec for a set of integration names, which Snowflake prints as `[A,B]`."""

    def render(self, value: Sequence[str]) -> Sql:
        return sql.sql("({all})", all=sql.join(map(sql.identifier, value), ", "))

    def canonical(self, value: Iterable[str]) -> tuple[str, ...]:
        return tuple(sorted(set(value)))

    def read(self, raw: object) -> tuple[str, ...]:
        listed = str(raw).strip().removeprefix("[").removesuffix("]")
        return self.canonical(map(unquoted, in_list(listed)))


class SecretUse(Model):
    """A secret that the source may read."""

    variable_name: Annotated[str, Field(min_length=1, max_length=256)]
    """Name by which the source asks for it."""
    secret_name: str = checked(split_in_schema, min_length=1, max_length=1024)
    """The secret, by its fully-qualified name."""


class SecretUses(Codec):
    """Codec for secrets by variable name, which Snowflake prints as a JSON object."""

    def render(self, value: Sequence[SecretUse | tuple[str, str]]) -> Sql:
        uses = (
            sql.sql(
                "{variable} = {secret}",
                variable=sql.literal(variable),
                secret=sql.identifier(*split_in_schema(secret)),
            )
            for variable, secret in map(_use, value)
        )
        return sql.sql("({all})", all=sql.join(uses, ", "))

    def canonical(self, value: Sequence[SecretUse]) -> tuple[tuple[str, str], ...]:
        return self._sorted(map(_use, value))

    def read(self, raw: object) -> object:
        try:
            return self._sorted(orjson.loads(str(raw) or "{}").items())
        except (ValueError, AttributeError, TypeError):
            return UNKNOWN

    @staticmethod
    def _sorted(uses: Iterable[tuple[str, str]]) -> tuple[tuple[str, str], ...]:
        return tuple(sorted({(variable, qualified(split(secret))) for variable, secret in uses}))


def _use(each: SecretUse | tuple[str, str]) -> tuple[str, str]:
    return each if isinstance(each, tuple) else (each.variable_name, each.secret_name)


def _change_secrets(target: Target, desired: Sequence[SecretUse] | None, _observed: object) -> Sequence[Sql]:
    # Snowflake rejects UNSET SECRETS.
    return (target.alter(sql.sql("SET SECRETS = {all}", all=SecretUses().render(desired or ()))),)


_described = partial(clause, details=(DETAIL,))


def runtime_version() -> Any:
    """Declare the runtimeVersion field."""
    return _described(
        "RUNTIME_VERSION",
        observe=described("runtime_version"),
        source="describe.runtime_version",
        required=True,
        pattern=r"^[0-9]+(\.[0-9]+)*$",
        max_length=16,
    )


def handler(check: Callable[[str], object] | None = None) -> Any:
    """Declare the handler field."""
    return _described(
        "HANDLER",
        change=Change.RECREATE,
        observe=described("handler"),
        source="describe.handler",
        check=check,
        required=True,
        min_length=1,
        max_length=1024,
    )


def _with_snowpark(spec: Any) -> list[str] | None:
    listed: list[str] | None = spec.packages
    if spec.snowpark_package is None:
        return listed
    name, _ = _pinned(spec.snowpark_package)
    return [spec.snowpark_package, *(each for each in listed or () if _pinned(each)[0] != name)]


def packages() -> Any:
    """Declare the packages field. The spec's `snowpark_package` is sent as the first package."""
    return _described(
        "PACKAGES",
        codec=PackageSet(),
        observe=described("packages"),
        source="describe.packages",
        derived=_with_snowpark,
        max_length=500,
    )


def imports() -> Any:
    """Declare the imports field."""
    return _described(
        "IMPORTS",
        codec=Locations(),
        observe=described("imports"),
        source="describe.imports",
        check=location,
        max_length=500,
    )


def external_access_integrations() -> Any:
    """Declare the externalAccessIntegrations field."""
    return prop(
        "EXTERNAL_ACCESS_INTEGRATIONS",
        observe=described("external_access_integrations", missing=""),
        codec=Integrations(),
        details=(DETAIL,),
        max_length=100,
    )


def secrets() -> Any:
    """Declare the secrets field."""
    return custom(
        alter=_change_secrets,
        observe=described("secrets", missing=""),
        source="describe.secrets",
        clause=lambda value: sql.sql("SECRETS = {all}", all=SecretUses().render(value)),
        codec=SecretUses(),
        details=(DETAIL,),
        max_length=100,
    )


def repository(name: str) -> Sql:
    """Build the ARTIFACT_REPOSITORY clause."""
    return sql.sql("ARTIFACT_REPOSITORY = {name}", name=sql.identifier(*split_in_schema(name)))


class Reaching(Protocol):
    """A spec with secrets and external access integrations."""

    @property
    def secrets(self) -> list[SecretUse] | None: ...

    @property
    def external_access_integrations(self) -> list[str] | None: ...


def advice(spec: Reaching) -> tuple[str, ...]:
    """Warn if secrets are set without an external access integration."""
    if not spec.secrets or spec.external_access_integrations:
        return ()
    return ("spec.secrets: Snowflake takes a secret only where one of externalAccessIntegrations lets it through",)


def faults(uses: Sequence[SecretUse]) -> Iterator[str]:
    """Yield a validation error for each duplicate variable name."""
    names = [each.variable_name for each in uses]
    for at, name in enumerate(names):
        if name in names[:at]:
            yield f"spec.secrets[{at}].variableName: {name} is another secret's name, too"
