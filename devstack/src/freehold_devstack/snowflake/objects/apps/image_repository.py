"""IMAGE REPOSITORY: https://docs.snowflake.com/en/sql-reference/sql/create-image-repository and related pages."""

import hashlib

from freehold_devstack.snowflake.catalog.grammar import (
    UNSET_FORBIDDEN,
    ObjectProperty,
)
from freehold_devstack.snowflake.catalog.model import (
    AccessRules,
    CloneRules,
    Context,
    LifecycleHooks,
    ObjectType,
    ShowColumn,
    ShowGrammar,
)
from freehold_devstack.snowflake.catalog.show_columns import (
    COMMENT,
    CREATED_ON,
    DATABASE_NAME,
    NAME,
    OWNER,
    OWNER_ROLE_TYPE,
    SCHEMA_NAME,
)
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_mapping
from freehold_devstack.snowflake.objects.apps.common import (
    account_label,
    constant,
    require_unquoted,
    show_contents,
)
from freehold_devstack.snowflake.sql.results import ResultSet, text, timestamp
from freehold_devstack.snowflake.sql.values import (
    AssignmentGroup,
    Scalar,
    Text,
    choice,
)

_DEFAULT_ENCRYPTION = {"TYPE": "SNOWFLAKE_FULL"}
_ENCRYPTION = AssignmentGroup({"TYPE": choice("SNOWFLAKE_FULL", "SNOWFLAKE_SSE")}, frozenset({"TYPE"}))


def _normalize(context: Context, draft: CatalogObject, _given: frozenset[str]) -> CatalogObject:
    if context.catalog.get(draft.id) is None:
        path = (*context.catalog.path(context.catalog[draft.parent or 0]), draft.name)
        require_unquoted(path, "db, schema and repo names for an image repo must be unquoted identifiers")
    return draft


def _path(context: Context, repository: CatalogObject) -> str:
    return "/".join(context.catalog.path(repository)).lower()


def _url(context: Context, repository: CatalogObject) -> Scalar:
    return f"{account_label(context)}.registry.snowflakecomputing.com/{_path(context, repository)}"


def _images(context: Context, repository: CatalogObject) -> ResultSet:
    prefix = f"/{_path(context, repository)}/"
    rows = []
    for image in sorted(each for each in context.identity.images if each.startswith(prefix)):
        name, _, tag = image.removeprefix(prefix).partition(":")
        digest = f"sha256:{hashlib.sha256(image.encode()).hexdigest()}"
        rows.append((repository.created_on, name, tag, digest, image[1:]))
    return ResultSet((timestamp("created_on"), *map(text, ("image_name", "tags", "digest", "image_path"))), rows)


_COLUMNS = (
    *(CREATED_ON, NAME, DATABASE_NAME, SCHEMA_NAME),
    ShowColumn(text("repository_url"), _url),
    *(OWNER, OWNER_ROLE_TYPE, COMMENT),
    ShowColumn(text("encryption"), lambda _, each: str(as_mapping(each.properties["ENCRYPTION"])["TYPE"])),
    constant(text("privatelink_repository_url"), ""),
)

TYPE = ObjectType(
    kind="IMAGE REPOSITORY",
    plural="IMAGE REPOSITORIES",
    container="SCHEMA",
    properties=(
        ObjectProperty("ENCRYPTION", _ENCRYPTION, _DEFAULT_ENCRYPTION, unset=UNSET_FORBIDDEN, only="CREATE"),
        ObjectProperty("COMMENT", Text(), default="", unset=UNSET_FORBIDDEN),
    ),
    access=AccessRules(grantable=frozenset({"READ", "WRITE"})),
    show=ShowGrammar(_COLUMNS, names_missing_scope=True),
    extra_shows=(show_contents("IMAGES", "IMAGE REPOSITORY", "READ", _images),),
    renames=False,
    cloning=CloneRules(is_clonable=lambda _repository: False),
    lifecycle=LifecycleHooks(normalize=_normalize),
)
