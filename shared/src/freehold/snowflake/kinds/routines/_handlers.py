"""Python, Java and Scala: the languages whose routines have a handler, packages, imports and external access."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Annotated, Any

from pydantic import ConfigDict, Field

from freehold.api.common import Name, Reference
from freehold.api.messages import field_error
from freehold.api.model import Model
from freehold.api.resource import Rule, at_most_one, exactly_one, only_when, with_cel_rules
from freehold.api.text import Names, SqlText, Text
from freehold.base import sql
from freehold.base.identifiers import repeated, split_exact, split_in_schema
from freehold.base.sql import Sql
from freehold.snowflake.kinds.common import handlers
from freehold.snowflake.kinds.common.references import StageReference
from freehold.snowflake.kinds.routines.common import (
    Language,
    ProcedureSpec,
    RoutineSpec,
    body_field,
    described_clause,
)
from freehold.snowflake.model.codecs import OptionalString, QualifiedName, StringSet
from freehold.snowflake.model.fields import checked, declare, described, name_in_schema, ref
from freehold.snowflake.model.observation import (
    UNKNOWN,
    FieldReader,
    Observation,
    describe_property,
    null_as,
    owner_only_property,
)
from freehold.snowflake.model.property import Change, Property, set_to
from freehold.snowflake.sql.requirements import Requirement, Requires


def _optional_row(name: str) -> FieldReader:
    """Return a reader for a row of DESCRIBE that is missing or NULL while it is unset. It then reads as empty.

    The rows are also NULL if Snowflake hides the implementation. The handler, which is always set, shows that.
    """

    def read(observation: Observation) -> object:
        value = null_as("", describe_property(name, missing=""))(observation)
        return value if value or owner_only_property("handler")(observation) is not UNKNOWN else UNKNOWN

    return read


# --- Packages ---

Package = Annotated[Text, Field(min_length=1, max_length=256, pattern=r"^[^\s'\"]+$")]

_REQUIREMENT = re.compile(r"([A-Za-z0-9._-]++)(.*)")
_COORDINATE = re.compile(r"([^:]+:[^:]+):([^:]+)")


def _parse_package(package: str) -> tuple[str, str]:
    """Return the name and version constraint of `numpy==2.0` or `com.snowflake:snowpark:1.14.0`. Empty means any."""
    if coordinate := _COORDINATE.fullmatch(package):
        return coordinate[1], "" if coordinate[2] == "latest" else coordinate[2]
    match = _REQUIREMENT.match(package)
    name, version = match.groups() if match else (package, "")
    return re.sub(r"[-_.]+", "-", name).lower(), "".join(version.split())


class PackageSet(StringSet):
    """Codec for packages with optional version constraints. A package without a constraint matches any version."""

    def canonical(self, value: Sequence[str]) -> Any:
        return frozenset(map(_parse_package, value))

    def read(self, raw: object) -> Any:
        listed = str(raw)
        # A comma before an operator separates the constraints of one package.
        unquoted = re.split(r",(?!\s*[<>=!~])", listed.strip().removeprefix("[").removesuffix("]"))
        return self.canonical(re.findall(r"'([^']*)'", listed) or [each.strip() for each in unquoted if each.strip()])

    def matches(self, desired: Any, observed: Any) -> bool:
        versions = dict(observed)
        return dict(desired).keys() == versions.keys() and all(
            version in ("", versions[name]) for name, version in desired
        )

    def parts(self, value: Sequence[str], /) -> Iterator[tuple[str, str]]:
        # The old version still matches after its constraint is removed, so only tracking shows that change.
        return ((name, version) for name, version in sorted(self.canonical(value)) if version)

    def spec_value(self, observed: frozenset[tuple[str, str]], /) -> object:
        return [
            f"{name}:{version or 'latest'}" if ":" in name else name + version for name, version in sorted(observed)
        ]


def _is_procedure(spec: RoutineSpec) -> bool:
    return isinstance(spec, ProcedureSpec)


@dataclass(frozen=True)
class _Snowpark:
    """The Snowpark package of a language: a regular expression for it, and its form for messages."""

    pattern: str
    form: str

    def check(self, package: str) -> None:
        if not re.fullmatch(self.pattern, package):
            raise ValueError(f"{package!r} must be {self.form}; list other packages in packages")

    def errors(self, spec: HandlerSpec) -> Iterator[str]:
        """Yield an error if a procedure lacks the package."""
        listed = any(re.fullmatch(self.pattern, each) for each in spec.packages or ())
        if _is_procedure(spec) and not (spec.snowpark_package or listed):
            yield field_error("spec.snowparkPackage", f"required for a procedure; set it to {self.form}")


_PYTHON_SNOWPARK = _Snowpark(r"snowflake-snowpark-python([<>=]=?[\w.*]+)?", "snowflake-snowpark-python[==VERSION]")
_JVM_SNOWPARK = _Snowpark(r"com\.snowflake:snowpark(_[\d.]+)?:[\w.]+", "com.snowflake:snowpark:VERSION")


def _with_snowpark(spec: HandlerSpec) -> list[str] | None:
    if spec.snowpark_package is None:
        return spec.packages
    name, _ = _parse_package(spec.snowpark_package)
    return [spec.snowpark_package, *(each for each in spec.packages or () if _parse_package(each)[0] != name)]


def _observe_packages(observation: Observation) -> object:
    """Read the packages from both properties of DESCRIBE that can list them.

    Packages from an artifact repository are in `artifact_repository_packages`. Accounts created since 26 June 2026 use
    a repository by default (BCR-2325).
    """
    lists = (
        owner_only_property("packages")(observation),
        null_as("", describe_property("artifact_repository_packages", missing=""))(observation),
    )
    if UNKNOWN in lists:
        return UNKNOWN
    return f"[{','.join(filter(None, (str(each).strip().removeprefix('[').removesuffix(']') for each in lists)))}]"


# --- Staged files ---


class StagedImport(Model):
    """A file on a stage."""

    model_config = ConfigDict(json_schema_extra=with_cel_rules(exactly_one("stageName", "stageRef")))

    stage_name: Annotated[str, Names("STAGE", "use", split_exact)] | None = name_in_schema()
    """Fully qualified name of the stage."""
    stage_ref: StageReference | None = ref(StageReference, resolves_to="stage_name", qualified=True)
    """Reference to the resource of the stage. Alternative to stageName."""
    path: Annotated[Text, Field(min_length=1, max_length=1024, pattern=r"^[^/]")]
    """Path of the file on the stage."""


def _with_staged_imports(spec: HandlerSpec) -> list[str] | None:
    if spec.staged_imports is None:
        return spec.imports
    # The name of a stage is unset until its reference is resolved.
    staged = (f"@{each.stage_name}/{each.path}" for each in spec.staged_imports if each.stage_name)
    return [*(spec.imports or ()), *staged]


def _file_name_errors(spec: HandlerSpec) -> Iterator[str]:
    """Yield an error for each file that has the name of another one, even if it is on another stage."""
    imports = spec.imports or []
    # A location that is listed twice is sent once.
    duplicates = dict(repeated(imports))
    paths = {f"imports[{index}]": each for index, each in enumerate(imports) if index not in duplicates}
    paths |= {f"stagedImports[{index}]": each.path for index, each in enumerate(spec.staged_imports or ())}
    if isinstance(spec, _JvmSpec) and spec.target_path:
        paths["targetPath"] = spec.target_path
    seen: set[str] = set()
    for field, path in paths.items():
        if (name := path.rpartition("/")[2]) and name in seen:
            yield field_error(f"spec.{field}", f"another file is also named {name}; rename one of them")
        seen.add(name)


_TargetPath = Annotated[
    str,
    Field(min_length=2, max_length=2048),
    Names("STAGE", "use", lambda text: handlers.parse_staged_file(text)[0], privilege="WRITE"),
]


class _StagedFileCodec(handlers.StagedFilesCodec):
    """Codec for one staged file."""

    def render(self, value: Any) -> Sql:
        return sql.literal(handlers.stage_path_sql(value))

    def canonical(self, value: Any) -> tuple[handlers.StagePath, ...]:
        return super().canonical([value])

    def spec_value(self, observed: Any, /) -> object:
        return handlers.stage_path_sql(observed[0]) if observed else None


# --- Fields ---


def runtime_version_field(*, required: bool) -> Any:
    """Declare the runtimeVersion field."""
    return described_clause(
        "RUNTIME_VERSION",
        "runtime_version",
        codec=OptionalString(),
        observe=owner_only_property("runtime_version") if required else _optional_row("runtime_version"),
        required=required,
        pattern=r"^[0-9]+(\.[0-9]+)*$",
        max_length=16,
    )


_snowpark_field = partial(checked, default=None, min_length=1, max_length=256)


class HandlerSpec(RoutineSpec):
    """Fields of a routine with a handler. Each language declares the first two again."""

    runtime_version: Text | None = None
    snowpark_package: Text | None = None
    imports: list[handlers.Import] | None = described_clause(
        "IMPORTS",
        "imports",
        codec=handlers.StagedFilesCodec(),
        observe=handlers.with_qualified_stages(owner_only_property("imports"), "catalog_name"),
        derived=_with_staged_imports,
        check=handlers.parse_staged_file,
        max_length=500,
    )
    """Staged files that the code can read, such as @DB.SCHEMA.STAGE/code.zip. A replaced file is not detected."""
    staged_imports: list[StagedImport] | None = declare(Property(), {"max_length": 100})
    """Additional imports, whose stage can be a reference."""
    packages: list[Package] | None = described_clause(
        "PACKAGES", "packages", codec=PackageSet(), observe=_observe_packages, derived=_with_snowpark, max_length=500
    )
    """Required packages, such as numpy or pandas==2.2.3 for Python, or com.snowflake:telemetry:latest."""
    handler: Text = described_clause(
        "HANDLER", "handler", change=Change.RECREATE, required=True, min_length=1, max_length=1024
    )
    """Function, method or class to call, such as `run`, `module.run` or `Class.method`."""
    external_access_integrations: list[Annotated[Name, Names("INTEGRATION", "use")]] | None = described(
        "EXTERNAL_ACCESS_INTEGRATIONS",
        observe=owner_only_property("external_access_integrations", missing=""),
        codec=handlers.IntegrationsCodec(),
        max_length=100,
    )
    """External access integrations that allow the code to reach hosts outside Snowflake."""
    external_access_integration_refs: list[Reference] | None = ref(
        "ExternalAccessIntegration", resolves_to="external_access_integrations", max_length=100
    )
    """References to ExternalAccessIntegration resources. Alternative to externalAccessIntegrations."""
    # Snowflake rejects UNSET SECRETS.
    secrets: list[handlers.SecretUse] | None = described(
        "SECRETS",
        observe=owner_only_property("secrets", missing=""),
        codec=handlers.SecretsCodec(),
        reset=set_to(()),
        max_length=100,
    )
    """Snowflake secrets that the code can read. One of the external access integrations must allow each."""
    body: SqlText | None = body_field(observe=_optional_row("body"))
    """Source code. If unset, the handler must be in one of the imports."""

    @staticmethod
    def exact_names(body: str) -> Collection[str]:  # noqa: ARG004
        """Return no names, because a handler receives its arguments by position."""
        return ()


class PythonSpec(HandlerSpec):
    """Fields of a routine with a Python handler."""

    # Snowflake runs the handler's module to validate it.
    runtime_version: Annotated[Text, Requires(Requirement.WAREHOUSE)] = runtime_version_field(required=True)
    """Python version, such as "3.12". Quote it so that YAML does not read 3.10 as 3.1."""
    snowpark_package: Text | None = _snowpark_field(_PYTHON_SNOWPARK.check)
    """Snowpark package: snowflake-snowpark-python, with or without ==VERSION. Overrides an entry for it in packages.
    A procedure needs one of the two.
    """
    artifact_repository: Annotated[str, Names("ARTIFACT REPOSITORY", "use", split_exact)] | None = described_clause(
        "ARTIFACT_REPOSITORY",
        "artifact_repository",
        observe=_optional_row("artifact_repository"),
        restated=True,
        codec=QualifiedName(),
        check=split_in_schema,
        max_length=1024,
    )
    """Fully qualified name of the repository that provides the packages. The default depends on the account."""


class _JvmSpec(HandlerSpec):
    snowpark_package: Text | None = _snowpark_field(_JVM_SNOWPARK.check)
    """Snowpark package: com.snowflake:snowpark:VERSION, where VERSION can be `latest`. Overrides an entry for it in
    packages. A procedure needs one of the two.
    """
    target_path: _TargetPath | None = described_clause(
        "TARGET_PATH",
        "target_path",
        change=Change.RECREATE,
        codec=_StagedFileCodec(),
        observe=handlers.with_qualified_stages(_optional_row("target_path"), "catalog_name"),
        check=handlers.parse_staged_file,
    )
    """Staged JAR file to compile the body to. It must not exist yet, and it stays when the routine is dropped."""


class JavaSpec(_JvmSpec):
    """Fields of a routine with a Java handler."""

    runtime_version: Text | None = runtime_version_field(required=False)
    """Java version, such as "17". Defaults to 11."""


class ScalaSpec(_JvmSpec):
    """Fields of a routine with a Scala handler."""

    runtime_version: Text = runtime_version_field(required=True)
    """Scala version, such as "2.13". Quote it so that YAML reads it as a string."""


# --- Languages ---


def _not_empty(*fields: str) -> str:
    return " || ".join(f"(has(self.{each}) && size(self.{each}) > 0)" for each in fields)


_RULES = (
    Rule(
        f"has(self.body) || {_not_empty('imports', 'stagedImports')}",
        "body is required unless imports or stagedImports contains the handler's file",
    ),
    at_most_one("externalAccessIntegrations", "externalAccessIntegrationRefs"),
    Rule(
        f"!{_not_empty('secrets')} || {_not_empty('externalAccessIntegrations', 'externalAccessIntegrationRefs')}",
        "secrets require externalAccessIntegrations or externalAccessIntegrationRefs",
        "secrets",
    ),
)


def _language(name: str, snowpark: _Snowpark, *rules: Rule, recreation_cost: str = "") -> Language[HandlerSpec]:
    return Language(
        name=name,
        unsupported_types={"DECFLOAT": "NUMBER or FLOAT"},
        validate=lambda spec: (
            *handlers.secret_errors(spec.secrets or ()),
            *snowpark.errors(spec),
            *_file_name_errors(spec),
        ),
        rules=(*_RULES, *rules),
        recreation_cost=recreation_cost,
        # Snowflake checks the secrets against the integrations, so both must change in one statement.
        set_together={"secrets": ("externalAccessIntegrations",)},
    )


def _jvm_language(name: str) -> Language[HandlerSpec]:
    return _language(
        name,
        _JVM_SNOWPARK,
        only_when(("targetPath",), "has(self.body)", "targetPath requires body"),
        recreation_cost="its grants are lost, and CREATE fails while a file exists at targetPath",
    )


PYTHON = _language("Python", _PYTHON_SNOWPARK)
JAVA = _jvm_language("Java")
SCALA = _jvm_language("Scala")
