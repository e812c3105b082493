"""GIT REPOSITORY: https://docs.snowflake.com/en/sql-reference/sql/create-git-repository and related pages.

No server is contacted. Every repository has the branch main and no tags.
"""

from collections.abc import Callable
from dataclasses import dataclass

from freehold_devstack.snowflake.catalog.grammar import UNSET_FORBIDDEN, ObjectProperty
from freehold_devstack.snowflake.catalog.model import (
    AccessRules,
    AlterAction,
    Context,
    LifecycleHooks,
    ObjectType,
    ShowColumn,
    ShowGrammar,
    Statement,
    StatementForm,
)
from freehold_devstack.snowflake.catalog.show_columns import (
    COMMENT,
    CREATED_ON,
    DATABASE_NAME,
    NAME,
    OWNER,
    OWNER_ROLE_TYPE,
    SCHEMA_NAME,
    describe_from_show,
    property_getter,
)
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_strings
from freehold_devstack.snowflake.objects.integrations.api_integration import check_use
from freehold_devstack.snowflake.objects.integrations.common import digest, secret_name
from freehold_devstack.snowflake.objects.secrets.secret import usable_secret
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Name, Parser
from freehold_devstack.snowflake.sql.results import ResultSet, text, timestamp
from freehold_devstack.snowflake.sql.values import ObjectReference, QualifiedName, Text
from freehold_devstack.snowflake.statements.listing import compile_like

_INTEGRATION, _CREDENTIALS, _FETCHED = "API_INTEGRATION", "GIT_CREDENTIALS", "LAST FETCHED"
_BRANCH = "main"


def _normalize(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    if missing := [name for name in ("ORIGIN", _INTEGRATION) if draft.properties[name] is None]:
        raise errors.missing_options(missing)
    if _CREDENTIALS in given and (name := as_strings(draft.properties[_CREDENTIALS])):
        secret = usable_secret(context, name)
        if secret.properties["TYPE"] not in {"PASSWORD", "OAUTH2"}:
            raise errors.unnumbered(f"Secret '{secret.name}' must be of type PASSWORD or OAUTH2.")
        draft = draft.with_properties({_CREDENTIALS: secret.id})
    if given & {_INTEGRATION, _CREDENTIALS}:
        _check_access(context, draft)
    return draft


def _check_access(context: Context, repository: CatalogObject) -> None:
    """Raise an error unless the integration allows the origin and the secret."""
    properties = repository.properties
    integration = context.resolve(context.types["API INTEGRATION"], (str(properties[_INTEGRATION]),), "SET")
    context.require("USAGE", integration)
    secret = context.catalog[secret_id] if isinstance(secret_id := properties[_CREDENTIALS], int) else None
    if secret is not None and not context.catalog.is_live(secret):
        raise context.missing("SECRET", context.format_path(secret))
    check_use(integration, str(properties["ORIGIN"]), git=True, secret=secret)


def _fetch(context: Context, repository: CatalogObject) -> None:
    _check_access(context, repository)
    context.catalog.set_properties(repository, {_FETCHED: context.now})


@dataclass(frozen=True)
class _ShowReferences:
    """SHOW GIT { BRANCHES | TAGS } [LIKE …] IN [GIT REPOSITORY] <name>."""

    plural: str
    pattern: str
    name: Name

    @property
    def form(self) -> StatementForm:
        return StatementForm("SHOW", self.plural, self.name)

    def execute(self, context: Context) -> ResultSet:
        repository = context.resolve(TYPE, self.name, "SHOW")
        context.require("READ", repository)
        if self.plural == "GIT TAGS":
            return ResultSet(tuple(map(text, ("name", "path", "commit_hash", "author", "message"))), [])
        branch = (_BRANCH, f"/branches/{_BRANCH}", "", digest(repository.properties["ORIGIN"])[:40])
        columns = tuple(map(text, ("name", "path", "checkouts", "commit_hash")))
        return ResultSet(columns, [branch] if compile_like(self.pattern).fullmatch(_BRANCH) else [])


def _show_parser(plural: str) -> Callable[[Parser], Statement]:
    def parse(parser: Parser) -> Statement:
        pattern = parser.string() if parser.accept("LIKE") else "%"
        parser.expect("IN")
        parser.accept("GIT", "REPOSITORY")
        return _ShowReferences(plural, pattern, parser.name(parts=3))

    return parse


_COLUMNS = (
    CREATED_ON,
    NAME,
    DATABASE_NAME,
    SCHEMA_NAME,
    ShowColumn(text("origin"), property_getter("ORIGIN")),
    ShowColumn(text("api_integration"), property_getter(_INTEGRATION)),
    ShowColumn(
        text("git_credentials"), lambda context, obj: secret_name(context, obj.properties[_CREDENTIALS]) or None
    ),
    OWNER,
    OWNER_ROLE_TYPE,
    COMMENT,
    ShowColumn(timestamp("last_fetched_at"), property_getter(_FETCHED)),
)

TYPE = ObjectType(
    kind="GIT REPOSITORY",
    plural="GIT REPOSITORIES",
    container="SCHEMA",
    title="Git Repository",
    properties=(
        ObjectProperty("ORIGIN", Text(check=lambda url: url.startswith("https://")), only="CREATE"),
        ObjectProperty(_INTEGRATION, ObjectReference(""), unset=UNSET_FORBIDDEN),
        ObjectProperty(_CREDENTIALS, QualifiedName()),
        ObjectProperty("COMMENT", Text()),
    ),
    actions=(AlterAction("FETCH", lambda _parser: _fetch, "WRITE"),),
    renames=False,
    access=AccessRules(grantable=frozenset({"READ", "WRITE"}), alter="WRITE", describe=None),
    show=ShowGrammar(_COLUMNS, names_missing_scope=True),
    describe=describe_from_show(_COLUMNS),
    extra_shows=tuple((plural, _show_parser(plural)) for plural in ("GIT BRANCHES", "GIT TAGS")),
    lifecycle=LifecycleHooks(normalize=_normalize),
)
