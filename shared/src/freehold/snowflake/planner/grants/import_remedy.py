"""The `freehold import` command that keeps an undeclared grant, for the messages that report one."""

from __future__ import annotations

import shlex
from collections.abc import Iterable

from freehold.base.identifiers import qualified_as_needed
from freehold.snowflake.grants.entries import Parts

_MAX_OPTIONS = 5


def format_import_remedy(selected: Iterable[tuple[str, Parts]], grants: str = "them") -> str:
    """Return the sentence with the command that declares the grants of, to or on some objects, given by type and name.

    Without a platform file, the command would write a new repository, so the sentence has that condition.
    """
    options = sorted({_selecting_option(object_type, parts) for object_type, parts in selected})
    if "" in options or len(options) > _MAX_OPTIONS:
        options = []
    command = " ".join(("freehold import", *options))
    return f"In a repository with a platform file, `{command}` declares {grants}."


def _selecting_option(object_type: str, parts: Parts) -> str:
    """Return the option that selects an object, or "" if only the whole account has it.

    `--role` takes only account roles, so a database role is selected with its database. The value is a name as in SQL.
    """
    if object_type == "ROLE":
        option = "--role"
    elif object_type == "DATABASE" or len(parts) > 1:
        option = "--database"
    else:
        return ""
    return f"{option} {shlex.quote(qualified_as_needed(parts[:1]))}"
