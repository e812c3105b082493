"""Options that several commands share, declared as the fields of a dataclass."""

from __future__ import annotations

import inspect
from collections.abc import Callable
from dataclasses import is_dataclass
from functools import wraps
from typing import Any, get_type_hints


def with_option_groups(command: Callable[..., None]) -> Callable[..., None]:
    """Expand each dataclass parameter of a command into one option per field. typer has no option groups."""
    declared = _keyword_parameters(command)
    groups = {
        name: _keyword_parameters(each.annotation) for name, each in declared.items() if is_dataclass(each.annotation)
    }
    flat = [part for name, each in declared.items() for part in groups.get(name, {name: each}).values()]

    @wraps(command)
    def run(**options: Any) -> None:
        for name, fields in groups.items():
            options[name] = declared[name].annotation(**{field: options.pop(field) for field in fields})
        command(**options)

    run.__annotations__ = {each.name: each.annotation for each in flat}
    vars(run)["__signature__"] = inspect.Signature(flat)
    return run


def _keyword_parameters(target: Any) -> dict[str, inspect.Parameter]:
    hints = get_type_hints(target, include_extras=True)
    declared = inspect.signature(target).parameters
    return {name: each.replace(kind=each.KEYWORD_ONLY, annotation=hints[name]) for name, each in declared.items()}
