"""Rendering of imported resources as a folder of manifests."""

from __future__ import annotations

from dataclasses import dataclass

from freehold.importing.result import ImportResult


@dataclass(frozen=True)
class RenderOptions:
    """Settings that apply to every resource.

    Attributes:
        namespace: The namespace, which is written to the kustomization. None leaves it to kubectl.
        provider_config: The ProviderConfig, as `NAME` or `NAMESPACE/NAME`. None means the default.
        observe: The resources only observe their objects, instead of adopting them.
    """

    namespace: str | None = None
    provider_config: str | None = None
    observe: bool = False


def render(result: ImportResult, options: RenderOptions) -> dict[str, str]:
    """Return the text of each file by its relative path. A resource whose spec is invalid is left out."""
    raise NotImplementedError
