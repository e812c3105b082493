"""These tests run in virtual time."""

from tests.harness.fakes.clock import virtual_clock

__all__ = ["virtual_clock"]
