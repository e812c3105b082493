"""Base class of the records that Freehold stores for itself, such as a claim, a status or a marker."""

from __future__ import annotations

from collections.abc import Mapping
from copy import deepcopy
from typing import Any, Self

from pydantic import ConfigDict, GetJsonSchemaHandler, ValidationError
from pydantic.json_schema import JsonSchemaValue
from pydantic_core import CoreSchema

from freehold.api.model import Model


class Stored(Model):
    """Model that accepts unknown fields, and keeps them in `model_copy` and `model_dump`.

    After a rollback, the record of a token has the fields of the newer version. If that made it invalid, the token
    would be lost. So change a record with `model_copy`, and give each new field a default.
    """

    model_config = ConfigDict(extra="allow")

    @classmethod
    def model_validate(cls, obj: Any, **options: Any) -> Self:
        """Parse a record. Unknown fields are also accepted in a part that was copied from a spec, such as `access`."""
        return super().model_validate(obj, **{**options, "extra": "allow"})

    @classmethod
    def model_validate_json(cls, json_data: str | bytes | bytearray, **options: Any) -> Self:
        """Parse the JSON of a record, like `model_validate`."""
        return super().model_validate_json(json_data, **{**options, "extra": "allow"})

    @classmethod
    def readable_part(cls, stored: Mapping[str, Any]) -> Self:
        """Parse a record whose top-level fields are all optional, and leave out each value that is invalid.

        One invalid time in a status must not cost `trackedParameters`, because no removed field would be reset then.
        An object that lacks a required field is left out as a whole.
        """
        remaining = stored
        while True:
            try:
                return cls.model_validate(remaining)
            except ValidationError as error:
                if remaining is stored:
                    remaining = deepcopy(dict(stored))
                remove_value(remaining, error.errors()[0]["loc"])

    def with_unknown_fields_of(self, earlier: Self | None) -> Self:
        """Return this record with the unknown fields of the record that it replaces, also those of its parts."""
        if earlier is None:
            return self
        changes = dict(earlier.model_extra or {})
        for name in type(self).model_fields:
            part = getattr(self, name)
            if isinstance(part, Stored):
                changes[name] = part.with_unknown_fields_of(getattr(earlier, name, None))
        return self.model_copy(update=changes)

    @classmethod
    def __get_pydantic_json_schema__(cls, core_schema: CoreSchema, handler: GetJsonSchemaHandler) -> JsonSchemaValue:
        # A CRD lists the fields of its own version, like that of any other model.
        schema = super().__get_pydantic_json_schema__(core_schema, handler)
        handler.resolve_ref_schema(schema)["additionalProperties"] = False
        return schema


def remove_value(parent: Any, location: tuple[int | str, ...]) -> None:
    """Remove the innermost value that exists on the path of a validation error. The first step must exist."""
    step, *rest = location
    value = parent[step]
    has_key = bool(rest) and isinstance(value, dict) and rest[0] in value
    has_index = bool(rest) and isinstance(value, list) and rest[0] in range(len(value))
    if has_key or has_index:
        remove_value(value, tuple(rest))
    else:
        del parent[step]
