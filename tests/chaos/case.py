"""The object under test in one run, and its state in the API server, its claims and Snowflake."""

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
"""SHOW columns whose values are unique to each object instance."""

Rows = Mapping[Parts, Sequence[Row]]


@dataclass(frozen=True)
class Case:
    """One object or binding, with names that are unique to its run.

    Attributes:
        number: Number of the run.
        limited_role: True if the controller's role cannot see all objects.
    """

    world: World
    lane: Lane
    specimen: Specimen
    number: int
    blind: bool

    @cached_property
    def token(self) -> str:
        """Substring shared by all names of this run."""
        return gate.token(self.number)

    @property
    def role(self) -> str:
        """Role of the controller's session."""
        return BLIND_ROLE if self.blind else ROLE

    @cached_property
    def parts(self) -> Parts:
        return self.specimen.parts(self.token)

    def name(self, resource: str) -> str:
        """Return the name of resource "a" or "b"."""
        return f"{self.token.lower()}-{resource}"

    def told(self, text: str) -> str:
        """Replace the run's token and the lane's name with placeholders."""
        for own, common in ((self.token, "…"), (self.token.lower(), "…"), (self.lane.name, "here")):
            text = text.replace(own, common)
        return text

    # --- User actions ---

    async def apply(self, resource: str = "a", *, bare: bool = False, **changes: Any) -> None:
        """Apply the template with the given field changes, and wait until the cache has the new generation."""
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
        """Execute statements as another user."""
        for each in statements:
            await account.send(self.world.endpoint, each, role)

    async def discard(self) -> None:
        """Remove the finalizers of the resources and delete them."""
        for resource in self.standing():
            with suppress(NotFound):
                await self.world.kube.patch(*self._place(resource), {"metadata": {"finalizers": None}})
            await self.delete(resource)

    # --- Observed state ---

    def get(self, resource: str = "a") -> Object | None:
        """Return the cached resource, or None."""
        return self.world.reflectors[self.specimen.kind.name].store.get((self.lane.name, self.name(resource)))

    def standing(self) -> dict[str, Object]:
        """Return the resources that exist."""
        return {each: found for each in ("a", "b") if (found := self.get(each))}

    def ready(self, resource: str = "a") -> tuple[str, str]:
        """Return the reason and message of Ready for the current generation, or empty strings."""
        found = self.get(resource)
        for each in (found.status.get("conditions") or ()) if found else ():
            if found and each["type"] == "Ready" and each["observedGeneration"] == found.generation:
                return each["reason"], each["message"]
        return "", ""

    def resources(self) -> object:
        """Return the normalized state of the resources."""
        return self._comparable({name: _of_resource(each) for name, each in self.standing().items()})

    async def rows(self) -> Rows:
        """Return Snowflake's rows for the object and its lookalikes."""
        return await self.specimen.rows(self.world.endpoint, self.token)

    def state(self, claims: Iterable[Object], rows: Rows) -> dict[str, Any]:
        """Return the normalized resources, claims and objects by which two runs are compared."""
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
        # A password's hash depends on the UID of its Secret, which differs between lanes.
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
