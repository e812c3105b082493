"""Waits until the resources of an apply are Ready and the pruned ones are gone, and shows the progress."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Collection
from contextlib import suppress
from dataclasses import replace

from rich.text import Text

from freehold.base.clock import monotonic
from freehold.kube import informer
from freehold.kube.client import KubeClient
from freehold.kube.errors import NotFound, NotServed, Unavailable
from freehold_cli.commands.apply.progress import Progress, find_unlisted, has_status, judge_progress
from freehold_cli.library import console
from freehold_cli.library.planning.apply_set import Inventory, Ref
from freehold_cli.library.status.reader import read_estate
from freehold_cli.library.status.resources import WatchingLister
from freehold_cli.library.status.summary import Summary, summarize

_REFRESH_SECONDS = 0.5

_ERROR_SECONDS = 20
"""Time without any progress after which errors count as final. A grant can fail until its new object exists."""

_LOG_INTERVAL_SECONDS = 10
"""Time between two lines of progress if standard error is not a terminal."""


async def wait_until_done(
    kube: KubeClient, inventory: Inventory, changed: Collection[Ref], seconds: float
) -> tuple[Summary, Progress]:
    """Return the status of the namespace once all is done, once only errors remain, or after `seconds`."""
    # The summary reports failed watches.
    logging.getLogger(informer.__name__).setLevel(logging.ERROR)
    applied = {ref.key for ref in inventory.manifests if has_status(ref)}
    deleted = {ref.key for ref in inventory.deletions if has_status(ref)}
    gone = set[Ref]()
    changed_keys = {ref.key for ref in changed}
    total = len(applied) + len(inventory.deletions)
    lister = WatchingLister(kube)
    deadline = monotonic() + seconds
    previous = None
    changed_at = logged_at = monotonic()
    try:
        with console.err.status("Waiting") as status:
            while True:
                estate = await read_estate(lister, inventory.apply_set.namespace)
                summary = summarize(estate, kube.server_time)
                progress = judge_progress(estate, summary, applied=applied, changed=changed_keys, deleted=deleted)
                unlisted = [ref for ref in find_unlisted(inventory.deletions, estate) if ref not in gone]
                gone.update([ref for ref in unlisted if not await _exists(kube, inventory, ref)])
                others = [ref for ref in unlisted if ref not in gone]
                progress = replace(progress, pending={**progress.pending, **{ref.key: "Deleting" for ref in others}})
                now = monotonic()
                if progress != previous:
                    previous, changed_at = progress, now
                is_final = not progress.failed or now - changed_at >= _ERROR_SECONDS
                if now >= deadline or (is_final and not progress.pending):
                    return summary, progress
                status.update(line := _describe(progress, total))
                if not console.err.is_terminal and now - logged_at >= _LOG_INTERVAL_SECONDS:
                    logged_at = now
                    console.err.print(line)
                await asyncio.sleep(_REFRESH_SECONDS)
    finally:
        await lister.close()


async def _exists(kube: KubeClient, inventory: Inventory, ref: Ref) -> bool:
    """Return True while a pruned resource is not known to be gone. A controller may create another of its name."""
    try:
        with suppress(Unavailable):
            resource = await kube.get(inventory.type_of(ref), ref.key.name, ref.key.namespace or None)
            return resource.uid == inventory.stored[ref].uid
    except (NotFound, NotServed):
        return False
    return True


def _describe(progress: Progress, total: int) -> Text:
    unfinished = {**progress.pending, **progress.failed}
    key, reason = next(iter(unfinished.items()))
    return Text(
        console.escape_unprintable(f"{total - len(unfinished):,} of {total:,} done; waiting for {key}: {reason}")
    )
