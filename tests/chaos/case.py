"""One object and what is told of it: by the API server, by its claims and by Snowflake."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from freehold.kinds.resource import ResourceType
from freehold.kube.errors import NotFound
from freehold.kube.objects import Object
from tests.chaos import account, gate
from tests.chaos.account import BLIND_ROLE, ROLE, STRANGER, Parts, Row
from tests.chaos.lane import Lane
from tests.chaos.samples import PLATFORM
from tests.chaos.specimens import Specimen
from tests.chaos.waiting import until
from tests.chaos.world import World

_MANAGER = "people"
_OWN = frozenset({"created_on", "id", "resumed_on", "updated_on", "uuid"})
"""Columns of SHOW that each object has a value of its own in."""

Rows = Mapping[Parts, Sequence[Row]]


@dataclass(frozen=True)
class Case:
    """One object or slot, under names that no other run uses.

    Attributes:
        world: API server and Snowflake.
        lane: where.
        specimen: what it is.
        number: of the run.
        blind: whether the role doesn't see everything.
    """

    world: World
    lane: Lane
    specimen: Specimen
    number: int
    blind: bool

    @cached_property
    def token(self) -> str:
        """What its names have in common."""
        return gate.token(self.number)

    @property
    def role(self) -> str:
        """Of the controller's session."""
        return BLIND_ROLE if self.blind else ROLE

    @cached_property
    def parts(self) -> Parts:
        return self.specimen.parts(self.token)

    def name(self, resource: str) -> str:
        """What one of its resources, a or b, is called."""
        return f"{self.token.lower()}-{resource}"

    def told(self, text: str) -> str:
        """A text without what differs from run to run."""
        for own, common in ((self.token, "…"), (self.token.lower(), "…"), (self.lane.name, "here")):
            text = text.replace(own, common)
        return text

    # --- what people do ------------------------------------------------------------------------------------------

    async def apply(self, resource: str = "a", *, bare: bool = False, **changes: Any) -> None:
        """Apply the specimen under this name, with some fields changed, and wait until `get` shows it."""
        path, name, namespace = self._place(resource)
        provider = {"name": self.lane.provider(self.number, blind=self.blind), "namespace": PLATFORM}
        manifest = {
            "apiVersion": path.api_version,
            "kind": path.kind,
            "metadata": {"name": name, "namespace": namespace},
            "spec": {**self.specimen.spec(self.parts, bare=bare), "providerRef": provider, **changes},
        }
        applied = await self.world.kube.apply(path, name, namespace, manifest, field_manager=_MANAGER)
        await until(lambda: (seen := self.get(resource)) and seen.generation == applied.generation, "the live copy")

    async def annotate(self, resource: str, name: str, value: str) -> None:
        annotations = {f"freehold.dev/{name}": value}
        await self.world.kube.patch(*self._place(resource), {"metadata": {"annotations": annotations}})

    async def delete(self, resource: str = "a") -> None:
        with suppress(NotFound):
            await self.world.kube.delete(*self._place(resource))

    async def send(self, statements: Iterable[str], role: str = STRANGER) -> None:
        """Send statements as somebody else."""
        for each in statements:
            await account.send(self.world.endpoint, each, role)

    async def discard(self) -> None:
        """Take the resources away by hand."""
        for resource in self.standing():
            with suppress(NotFound):
                await self.world.kube.patch(*self._place(resource), {"metadata": {"finalizers": None}})
            await self.delete(resource)

    # --- what there is -------------------------------------------------------------------------------------------

    def get(self, resource: str = "a") -> Object | None:
        """The live copy of a resource."""
        return self.world.reflectors[self.specimen.kind.name].store.get((self.lane.name, self.name(resource)))

    def standing(self) -> dict[str, Object]:
        """The resources that are there."""
        return {each: found for each in ("a", "b") if (found := self.get(each))}

    def ready(self, resource: str = "a") -> tuple[str, str]:
        """Reason and message of the condition Ready for the present generation; nothing where there is none."""
        found = self.get(resource)
        for each in (found.status.get("conditions") or ()) if found else ():
            if found and each["type"] == "Ready" and each["observedGeneration"] == found.generation:
                return each["reason"], each["message"]
        return "", ""

    def resources(self) -> object:
        """What the resources say, without what differs from run to run."""
        return self._comparable({name: _of_resource(each) for name, each in self.standing().items()})

    async def rows(self) -> Rows:
        """What Snowflake shows of it and of its lookalikes."""
        return await self.specimen.rows(self.world.endpoint, self.token)

    def state(self, claims: Iterable[Object], rows: Rows) -> dict[str, Any]:
        """All there is, without what differs from run to run: what two runs are compared by."""
        shown = {".".join(parts): sorted(map(_common, found), key=str) for parts, found in rows.items()}
        return {
            "resources": self.resources(),
            "claims": self._comparable({each.spec["identity"]["fqn"]: _of_claim(each.spec) for each in claims}),
            "objects": self._comparable(shown),
        }

    def _place(self, resource: str) -> tuple[ResourceType, str, str]:
        return self.specimen.kind.resource.path, self.name(resource), self.lane.name

    def _comparable(self, value: object) -> object:
        return json.loads(self.told(json.dumps(value, default=str, sort_keys=True, ensure_ascii=False)))


def _of_resource(found: Object) -> dict[str, object]:
    status = found.status
    tracked = status.get("trackedParameters") or {}
    return {
        "deleting": found.deleting,
        "finalizers": found.finalizers,
        "observed": status.get("observedGeneration") == found.generation,
        "conditions": [
            {key: told[key] for key in ("type", "status", "reason", "message")}
            for told in status.get("conditions") or ()
        ],
        # What is made of a password depends on the uid of its Secret, of which each lane has its own.
        "applied": {**tracked, "password": bool(tracked["password"])}
        if "password" in tracked
        else [tracked, status.get("lastAppliedSpecHash")],
        "shown": _common(status.get("showOutput") or {}),
    }


def _of_claim(spec: Mapping[str, Any]) -> dict[str, object]:
    evidence, mark = spec.get("evidence") or {}, spec.get("mark") or {}
    return {
        "holder": f"{spec['holder']['kind']} {spec['holder']['name']}",
        "evidence": evidence.get("how"),
        "holds": evidence.get("holds"),
        "unknown": "since" in mark,
        "outcome": mark.get("outcome"),
        "intent": spec.get("intent"),
        "suspended": spec.get("suspended"),
    }


def _common(row: Row) -> Row:
    return {column: value for column, value in row.items() if column not in _OWN}
