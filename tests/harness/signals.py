"""Signal handling for long runs, so that SIGTERM triggers the same cleanup as Ctrl-C."""

from __future__ import annotations

import signal


def end_on_sigterm() -> None:
    """Treat SIGTERM as SIGINT, and restore the default SIGINT handler, which shells disable for background jobs."""
    signal.signal(signal.SIGINT, signal.default_int_handler)
    signal.signal(signal.SIGTERM, lambda *_: signal.raise_signal(signal.SIGINT))
