"""The markers of one run in the registry, and their invariants. The checks use no code of the product."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from freehold.kube.objects import Object
from freehold_devstack.snowflake.engine.journal import OK, JournalEntry
from tests.harness.claim_records import record_of
from tests.harness.processes.emulator import EmulatorProcess
from tests.harness.tenants.clusters import IN_REGISTRY, REGISTRY
from tests.reliability.chaos.account import execute_sql

Views = Mapping[str, Mapping[str, Any]]
"""The content of markers and fences, by the name of their view."""

MARKER_WRITE = re.compile(rf'(?P<verb>CREATE|ALTER|DROP) VIEW [A-Z ]*{re.escape(IN_REGISTRY)}\."(?P<claim>[a-z2-7]+)_')
"""Matches a statement that changes a marker. `claim` is the name of the object's claim."""


async def execute_in_registry(emulator: EmulatorProcess, statement: str) -> list[dict[str, Any]]:
    """Execute a statement with the role of the registry."""
    return await execute_sql(emulator, statement, REGISTRY["role"])


async def read_views(emulator: EmulatorProcess, token: str) -> Views:
    """Return the markers and fences of a run."""
    rows = await execute_in_registry(emulator, f"SHOW VIEWS IN SCHEMA {IN_REGISTRY}")
    return {each["name"]: json.loads(each["comment"]) for each in rows if token in each["comment"]}


def wrong_markers(views: Views, claims: Iterable[Object], installation_id: str) -> Iterator[str]:
    """Yield a violation unless exactly the owned objects have a marker of the installation, with the claim's proof."""
    owning = (each.spec for each in claims if "proof" in record_of(each.spec))
    expected = {each["identity"]["fqn"]: _summarize(installation_id, each) for each in owning}
    markers = (each for each in views.values() if "claim" in each)
    found = {
        each["claim"]["identity"]["fqn"]: _summarize(each["installation"]["id"], each["claim"]) for each in markers
    }
    for fqn in sorted({*expected, *found}):
        if found.get(fqn) != expected.get(fqn):
            yield f"the marker of {fqn} is {found.get(fqn)}, but its claim requires {expected.get(fqn)}"


def _summarize(installation_id: str, claim: Mapping[str, Any]) -> tuple[object, ...]:
    proof = {key: value for key, value in record_of(claim).get("proof", {}).items() if key != "redefinition"}
    return installation_id, claim["holder"]["name"], proof


def unmarked_writes(entries: Iterable[JournalEntry], token: str) -> Iterator[str]:
    """Yield a violation for each statement of a run that names an object while it has no marker.

    `entries` are the write statements of all runs, in order.
    """
    own_name, marked = re.compile(f"{token}_[AB]"), dict[str, str]()
    for entry in entries:
        names = own_name.findall(entry.text)
        if write := MARKER_WRITE.match(entry.text):
            if entry.outcome == OK and write["verb"] == "DROP":
                marked.pop(write["claim"], None)
            elif entry.outcome == OK and names:
                # The identity precedes the previous name.
                marked[write["claim"]] = names[0]
        elif token.lower() in entry.query_tag and not set(names) <= set(marked.values()):
            yield f"statement for an object without a marker: {entry}"
