"""Questions about the objects and grants that Snowflake adds to an account, and that `freehold import` skips.

A run cannot create them, so these probes look for examples in the account's own listings.
"""

from __future__ import annotations

from collections.abc import Iterable

from freehold.base import sql
from freehold.snowflake.access.listed_grant import PUBLIC, parse_grant_to
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.sql.reserved_names import is_reserved_name
from freehold_cli.commands.verify.probes import Results
from freehold_cli.commands.verify.view_probes import ViewProbe
from freehold_cli.library.account.provided_grants import is_provided_grant

_DATABASES = sql.keywords("SHOW DATABASES")
_TYPE_BY_CATEGORY = {"STORAGE": "EXTERNAL_STAGE", "API": "EXTERNAL_API"}


def _all(answers: Iterable[bool]) -> str | None:
    """Return whether each example confirms the assumption, or None without an example."""
    found = set(answers)
    return ("no" if False in found else "yes") if found else None


def _has_reserved_databases(results: Results) -> str | None:
    """The import would adopt the files of a user whose database had another name."""
    personal = (row for row in results[0] if row.get("kind") == "PERSONAL DATABASE" or "USER$" in str(row["name"]))
    return _all(is_reserved_name((str(row["name"]),)) for row in personal)


def _has_owners(results: Results) -> str | None:
    """The import skips an object without an owner, so no ordinary object may be listed without one."""
    databases, warehouses = results
    standard = (row for row in databases if row.get("kind") == "STANDARD" and not row.get("origin"))
    ordinary = (row for row in (*standard, *warehouses) if "$" not in str(row["name"]))
    return _all(bool(row.get("owner")) for row in ordinary)


def _has_known_types(results: Results) -> str | None:
    """The import describes an integration only if its type is exactly that of a kind."""
    expected = {kind.imports.listed_as for kind in KINDS.values()} - {""}
    shown = {str(row.get("type")) for row in results[0]}
    similar = (name in expected for name in shown if name.startswith(tuple(expected)))
    categories = {row.get("category") for row in results[0]}
    return _all((*similar, *(name in shown for category, name in _TYPE_BY_CATEGORY.items() if category in categories)))


def _recognizes_public_grants(results: Results) -> str | None:
    """A grant of Snowflake in an unknown form would fail the import."""
    grants = (parse_grant_to(PUBLIC, row) for row in results[0])
    on_gateway = (listed for listed in grants if "GATEWAY" in listed.grant.type and not listed.grant.parts[1:])
    artifacts = (parse_grant_to(PUBLIC, row) for row in results[0] if "ARTIFACTS" in str(row.values()))
    return _all(map(is_provided_grant, (*on_gateway, *artifacts)))


IMPORT_PROBES = (
    ViewProbe(
        "The databases of users and of dropped users have reserved names", (_DATABASES,), _has_reserved_databases, "yes"
    ),
    ViewProbe(
        "Each ordinary database and warehouse has an owner",
        (_DATABASES, sql.keywords("SHOW WAREHOUSES")),
        _has_owners,
        "yes",
    ),
    ViewProbe(
        "SHOW INTEGRATIONS has the types that the import expects",
        (sql.keywords("SHOW INTEGRATIONS"),),
        _has_known_types,
        "yes",
    ),
    ViewProbe(
        "The grants to PUBLIC for the AI gateway and for artifacts are recognized",
        (sql.keywords("SHOW GRANTS TO ROLE PUBLIC"),),
        _recognizes_public_grants,
        "yes",
    ),
)
