"""Entry point of the webhook. It configures the garbage collector before the program is imported."""

from __future__ import annotations

from freehold.base.imports import rare_collections


def webhook() -> None:
    """Run `freehold-webhook`."""
    with rare_collections():
        from freehold_webhook.main import main  # noqa: PLC0415
    main()
