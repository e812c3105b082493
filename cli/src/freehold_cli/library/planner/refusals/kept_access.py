"""Denies the deletion of a resource whose object is kept by default, and goes on giving logins or data.

The controller keeps a SAML2Integration enabled, because an accidental prune must not end all single sign-on. So an
intended deletion has to say what becomes of it.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

import orjson

from freehold.claims.model import CLAIM
from freehold.claims.store import parse_claim
from freehold.kube.objects import Key
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold_cli.library.dry_run.reconciler import DryRun
from freehold_cli.library.planning.output import PlanEntry
from freehold_controllers.common.dependencies import holder_key


def find_kept_access(run: DryRun, entries: Iterable[PlanEntry]) -> Iterator[tuple[Key, str]]:
    """Yield each denied resource with the reason."""
    for entry in entries:
        if not entry.is_retained or entry.before is None or "deletionPolicy" in entry.before:
            continue
        kind = KINDS[entry.resource.kind]
        access = kind.drop.kept_access
        if access is None:
            continue
        value = entry.before.get(access.field)
        if value == access.ended or not _leaves_released_claim(run, entry.resource):
            continue
        remedy = "deletionPolicy Delete to drop it, or Orphan to keep it as it is"
        if access.ended is not None:
            remedy = f"`{access.field}: {orjson.dumps(access.ended).decode()}`, or with {remedy}"
        problem = f"the deletion keeps {entry.object or 'the object'}, so {access.consequence}"
        yield entry.resource, f"{problem}. Restore the manifest, and first apply it with {remedy}"


def _leaves_released_claim(run: DryRun, resource: Key) -> bool:
    """Return False if the object is abandoned, was never owned, or is taken over by another resource."""
    claims = run.deps.reflectors[CLAIM.kind].store.values()
    return any(holder_key(claim) == resource and parse_claim(claim).spec.released for claim in claims)
