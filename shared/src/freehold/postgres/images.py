from __future__ import annotations

import re

DEFAULT_IMAGE = "ghcr.io/cloudnative-pg/postgresql"
"""Repository of CloudNativePG's images, which are tagged by PostgreSQL version."""

_TAG = "[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}"
_DIGEST = "[A-Za-z][A-Za-z0-9]*([+._-][A-Za-z][A-Za-z0-9]*)*:[0-9A-Fa-f]{32,}"
IMAGE_PATTERN = rf"^([^\s:@/]+(:[0-9]+)?/)?[^\s:@]+:{_TAG}(@{_DIGEST})?$"
"""Matches an image reference with a tag and an optional digest."""

_MAJOR = re.compile(r"[0-9]+(?=[-._A-Za-z]|$)")


def without_digest(image: str) -> str:
    """Return the image reference without its digest."""
    return image.partition("@")[0]


def image_tag(image: str) -> str:
    """Return the image's tag, or "" if it has none."""
    return without_digest(image).rpartition("/")[2].partition(":")[2]


def image_major_version(image: str) -> int | None:
    """Return the PostgreSQL major version that the image's tag starts with, or None."""
    match = _MAJOR.match(image_tag(image))
    return int(match[0]) if match else None
