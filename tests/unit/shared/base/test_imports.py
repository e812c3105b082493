"""Tests for hiding modules from an import."""

from __future__ import annotations

import sys
from importlib import import_module

import pytest

from freehold.base.imports import hidden_modules


def test_module_is_hidden_only_within_the_context(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delitem(sys.modules, "colorsys", raising=False)
    with hidden_modules("colorsys"), pytest.raises(ImportError):
        import_module("colorsys")
    assert import_module("colorsys").__name__ == "colorsys"


def test_imported_module_is_not_hidden() -> None:
    with hidden_modules("pytest"):
        assert import_module("pytest") is pytest
    assert sys.modules["pytest"] is pytest
