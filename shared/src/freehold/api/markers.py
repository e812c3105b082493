"""Markers for spec fields that cannot be changed or are not supported. The CRD derives CEL rules from them."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from pydantic import Field
from pydantic.config import JsonDict


@dataclass(frozen=True, slots=True)
class Marker:
    """Metadata of a restricted field. `unsupported` is the reason that this release rejects it."""

    immutable: bool = False
    unsupported: str | None = None

    def __call__(self, schema: JsonDict) -> None:
        """Leave the JSON schema unchanged. Pydantic requires `json_schema_extra` to be a dict or a callable."""


def immutable(*, required: bool = False, default: object = None, **constraints: Any) -> Any:
    """Declare a field that cannot be changed after the resource is created."""
    return Field(default=... if required else default, json_schema_extra=Marker(immutable=True), **constraints)


def unsupported(reason: str, **constraints: Any) -> Any:
    """Declare a field that exists for manifest compatibility and that this release rejects with `reason`."""
    return Field(default=None, json_schema_extra=Marker(unsupported=reason), **constraints)
