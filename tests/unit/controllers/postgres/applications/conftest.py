"""The initial states of the scenarios."""

from tests.unit.controllers.postgres.scenarios.conftest import app, running, world

__all__ = ["app", "running", "world"]
