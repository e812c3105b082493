"""Specs and targets of the YAML test cases of the kinds."""

from __future__ import annotations

from typing import Any

from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.property import Target
from freehold.snowflake.model.references import find_secret_references, with_secret_values
from freehold.snowflake.model.secrets import build_secret_input


def case_spec(kind: Kind, case: dict[str, Any]) -> Any:
    """Return the spec of a golden case, with its Secret values resolved."""
    spec = kind.spec.model_validate(case["spec"])
    secrets: dict[str, dict[str, str]] = case.get("secrets", {})
    inputs = {
        each: build_secret_input(each, secrets[each.name][each.key], "uid") for each in find_secret_references(spec)
    }
    return with_secret_values(spec, inputs)


def case_targets(kind: Kind, spec: Any) -> list[Target]:
    computation = kind.resolve_names(spec, "default", KINDS)
    try:
        reference = next(computation)
    except StopIteration as done:
        return [kind.target_for(name) for name in done.value]
    raise AssertionError(f"test cases must name their parents directly, but this case references {reference}")
