"""Markers for spec fields that cannot be changed. The CRD derives CEL rules from them."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from pydantic import Field
from pydantic.config import JsonDict


@dataclass(frozen=True, slots=True)
class Marker:
    """Metadata of a restricted field."""

    immutable: bool = False

    def __call__(self, schema: JsonDict) -> None:
        """Leave the JSON schema unchanged. Pydantic requires `json_schema_extra` to be a dict or a callable."""


def immutable(*, required: bool = False, default: object = None, **constraints: Any) -> Any:
    """Declare a field that cannot be changed after the resource is created."""
    return Field(default=... if required else default, json_schema_extra=Marker(immutable=True), **constraints)
