"""Base class of all models that manifests are parsed into."""

from __future__ import annotations

import ast
import inspect
import sys
from functools import cache
from itertools import pairwise
from typing import Any, get_args

from pydantic import BaseModel, ConfigDict, GetJsonSchemaHandler, ValidationError
from pydantic.alias_generators import to_camel
from pydantic.json_schema import JsonSchemaValue
from pydantic_core import CoreSchema


class Model(BaseModel):
    """Immutable model with camelCase aliases that rejects unknown fields. Attribute docstrings become descriptions."""

    model_config = ConfigDict(
        alias_generator=cache(to_camel),  # most field names occur in many models
        populate_by_name=True,
        defer_build=True,  # build validators on first use, not for all kinds at startup
        extra="forbid",
        frozen=True,
        hide_input_in_errors=True,  # the input may be secret
    )

    @classmethod
    def __get_pydantic_json_schema__(cls, core_schema: CoreSchema, handler: GetJsonSchemaHandler) -> JsonSchemaValue:
        # Pydantic's use_attribute_docstrings would make every process read the source of all models at startup.
        schema = handler(core_schema)
        properties = handler.resolve_ref_schema(schema)["properties"]
        for name, field in cls.model_fields.items():
            if field.alias in properties and (text := field_description(cls, name)):
                properties[field.alias].setdefault("description", text)
        return schema


def field_description(model: type[Model], attribute: str) -> str:
    """Return the docstring of a field, searching base classes too, or "" if it has none."""
    bases = model.__mro__[: model.__mro__.index(Model)]
    return next(
        filter(None, (_attribute_docstrings(each.__module__).get((each.__name__, attribute)) for each in bases)), ""
    )


@cache
def _attribute_docstrings(module: str) -> dict[tuple[str, str], str]:
    """Return the attribute docstrings in a module, keyed by class name and attribute name."""
    docstrings: dict[tuple[str, str], str] = {}
    for node in ast.walk(ast.parse(inspect.getsource(sys.modules[module]))):
        if isinstance(node, ast.ClassDef):
            for pair in pairwise(node.body):
                match pair:
                    case ast.AnnAssign(target=ast.Name(id=name)), ast.Expr(value=ast.Constant(value=str(text))):
                        docstrings[node.name, name] = inspect.cleandoc(text)
    return docstrings


def nested_model(annotation: Any) -> type[Model] | None:
    """Return the model class in a field annotation, also inside a list or optional, or None."""
    if isinstance(annotation, type) and issubclass(annotation, Model):
        return annotation
    return next((model for each in get_args(annotation) if (model := nested_model(each))), None)


_MAX_LISTED_ERRORS = 5
_MAX_FORMATTED_ERRORS = 1000
"""Above this count, formatting the errors would take longer than a request may."""


def format_validation_error(error: ValidationError) -> str:
    """Format validation errors as one line."""
    if error.error_count() > _MAX_FORMATTED_ERRORS:
        return f"{error.error_count()} validation errors"
    errors = error.errors(include_url=False, include_context=False, include_input=False)
    messages = [f"{'.'.join(str(step) for step in each['loc'])}: {each['msg']}" for each in errors[:_MAX_LISTED_ERRORS]]
    return "; ".join(
        [*messages, f"and {len(errors) - len(messages)} more"] if len(errors) > len(messages) else messages
    )
