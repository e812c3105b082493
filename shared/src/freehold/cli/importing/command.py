"""`freehold import`: write manifests that adopt existing objects."""

from __future__ import annotations

import typer

app = typer.Typer(name="import", help="Write manifests that adopt existing objects.", rich_markup_mode=None)
