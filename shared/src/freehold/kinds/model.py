"""The base of every model that a manifest is read into."""

from __future__ import annotations

import ast
import inspect
import sys
from functools import cache
from itertools import pairwise
from typing import Any, get_args

from pydantic import BaseModel, ConfigDict, GetJsonSchemaHandler
from pydantic.alias_generators import to_camel
from pydantic.json_schema import JsonSchemaValue
from pydantic_core import CoreSchema


class Model(BaseModel):
    """Immutable, strict about unknown fields, camel case on the wire; attribute docstrings are field descriptions."""

    model_config = ConfigDict(
        alias_generator=to_camel,
        populate_by_name=True,
        defer_build=True,  # a process builds the validators of the kinds that it uses, not of all at startup
        extra="forbid",
        frozen=True,
        hide_input_in_errors=True,  # it may be secret
    )

    @classmethod
    def __get_pydantic_json_schema__(cls, core_schema: CoreSchema, handler: GetJsonSchemaHandler) -> JsonSchemaValue:
        # Pydantic's use_attribute_docstrings would have every process read the source of all models as it starts.
        schema = handler(core_schema)
        properties = handler.resolve_ref_schema(schema)["properties"]
        for name, field in cls.model_fields.items():
            if field.alias in properties and (text := description_of(cls, name)):
                properties[field.alias].setdefault("description", text)
        return schema


def description_of(model: type[Model], attribute: str) -> str:
    """The docstring under a field, in a model or else in its bases; empty where there is none."""
    bases = model.__mro__[: model.__mro__.index(Model)]
    return next(filter(None, (_docstrings(each.__module__).get((each.__name__, attribute)) for each in bases)), "")


@cache
def _docstrings(module: str) -> dict[tuple[str, str], str]:
    """The texts under the annotated attributes of a module's classes, by class and attribute."""
    found: dict[tuple[str, str], str] = {}
    for node in ast.walk(ast.parse(inspect.getsource(sys.modules[module]))):
        if isinstance(node, ast.ClassDef):
            for pair in pairwise(node.body):
                match pair:
                    case ast.AnnAssign(target=ast.Name(id=name)), ast.Expr(value=ast.Constant(value=str(text))):
                        found[node.name, name] = inspect.cleandoc(text)
    return found


def model_in(annotation: Any) -> type[Model] | None:
    """The model whose values a field holds, alone, in a list or not at all; None where it holds none."""
    if isinstance(annotation, type) and issubclass(annotation, Model):
        return annotation
    return next((found for each in get_args(annotation) if (found := model_in(each))), None)
