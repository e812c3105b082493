"""`freehold status`: print the summary once, or whenever it changes."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import AsyncGenerator
from contextlib import aclosing, suppress
from datetime import datetime

import typer
from rich.text import Text

from freehold.kube import informer
from freehold.kube.client import KubeClient
from freehold.kube.environment import context_namespace
from freehold.kube.errors import Forbidden, NotFound
from freehold.kube.objects import NAMESPACES
from freehold_cli.commands.status.options import StatusOptions
from freehold_cli.library import console
from freehold_cli.library.account.target import Target, check_context, choose_namespace
from freehold_cli.library.cluster.connection import run_in_cluster
from freehold_cli.library.options import OutputFormat
from freehold_cli.library.status.output import current_screen, render, to_json
from freehold_cli.library.status.reader import read_estate
from freehold_cli.library.status.resources import Lister, WatchingLister
from freehold_cli.library.status.state import Severity
from freehold_cli.library.status.summary import Summary, summarize

_EXIT_CODES = {
    Severity.ERROR: console.EXIT_FAILURE,
    Severity.WARNING: console.EXIT_INCOMPLETE,
    Severity.PENDING: console.EXIT_INCOMPLETE,
    Severity.NOTICE: 0,
}

_REFRESH_SECONDS = 1
"""Interval between summaries of the cached resources. Leases and time limits expire without a watch event."""


def show_status(options: StatusOptions) -> None:
    """Print the status and exit, or watch until interrupted."""
    namespace = None
    target = choose_namespace(options.env, options.namespace) if options.env or not options.all_namespaces else Target()
    if not options.all_namespaces:
        namespace = target.namespace or context_namespace(options.context)

    async def run(kube: KubeClient) -> int:
        await _check_namespace(kube, namespace)
        await check_context(kube, target)
        if options.watch:
            await _print_changes(kube, namespace, options)
            return 0
        summary = summarize(await read_estate(Lister(kube), namespace), kube.server_time)
        _print_summary(summary, kube.server_time, options)
        return _exit_code(summary)

    raise typer.Exit(run_in_cluster(run, options.context))


async def watch_summaries(kube: KubeClient, namespace: str | None) -> AsyncGenerator[Summary, None]:
    """Yield the summary and each change of it. While a watch fails, the last known state is marked as incomplete."""
    lister, previous = WatchingLister(kube), None
    try:
        while True:
            summary = summarize(await read_estate(lister, namespace), kube.server_time)
            if summary != previous:
                yield summary
            previous = summary
            await asyncio.sleep(_REFRESH_SECONDS)
    finally:
        await lister.close()


async def _check_namespace(kube: KubeClient, namespace: str | None) -> None:
    """Exit if the namespace is missing. An unreachable cluster also fails here, and not once for each kind."""
    try:
        with suppress(Forbidden):
            await kube.get(NAMESPACES, namespace or "default")
    except NotFound as error:
        if namespace:
            message = f"namespace {namespace} not found; use another --namespace or --context"
            raise console.fail(message, console.EXIT_USAGE) from error


async def _print_changes(kube: KubeClient, namespace: str | None, options: StatusOptions) -> None:
    # The summary reports failed watches.
    logging.getLogger(informer.__name__).setLevel(logging.ERROR)
    async with aclosing(watch_summaries(kube, namespace)) as summaries:
        async for summary in summaries:
            _print_summary(summary, kube.server_time, options)


def _exit_code(summary: Summary) -> int:
    if summary.incomplete:
        return console.EXIT_USAGE
    return _EXIT_CODES[min((each.severity for each in summary.problems), default=Severity.NOTICE)]


def _print_summary(summary: Summary, now: datetime, options: StatusOptions) -> None:
    """Print a summary in the format of the options."""
    if options.output is OutputFormat.JSON:
        console.print_json({"exitCode": _exit_code(summary), **to_json(summary, now)}, one_line=options.watch)
        return
    lines = render(summary, None if options.verbose else current_screen())
    if options.watch:
        console.out.clear()
        lines.insert(0, Text(f"--- changed at {now:%Y-%m-%d %H:%M:%S} UTC", "dim"))
    console.print_lines(lines)
