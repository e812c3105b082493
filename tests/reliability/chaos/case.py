"""The object under test in one run, and its state in the API server, its claims and Snowflake."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from freehold.api.resource import ResourceType
from freehold.kube.errors import NotFound
from freehold.kube.objects import Object
from tests.harness.polling import until
from tests.harness.sample_manifests import PLATFORM_NAMESPACE
from tests.reliability.chaos import account, proxy
from tests.reliability.chaos.account import FOREIGN_ROLE, LIMITED_ROLE, ROLE, Parts, Row
from tests.reliability.chaos.environment import ChaosEnvironment
from tests.reliability.chaos.lane import Lane
from tests.reliability.chaos.templates import ResourceTemplate

_FIELD_MANAGER = "people"
_INSTANCE_COLUMNS = frozenset({"created_on", "id", "resumed_on", "updated_on", "uuid"})
"""SHOW columns whose values are unique to each object instance."""

Rows = Mapping[Parts, Sequence[Row]]


@dataclass(frozen=True)
class CrashCase:
    """One object or binding, with names that are unique to its run.

    Attributes:
        number: Number of the run.
        limited_role: True if the controller's role cannot see all objects.
    """

    env: ChaosEnvironment
    lane: Lane
    template: ResourceTemplate
    number: int
    limited_role: bool

    @cached_property
    def token(self) -> str:
        """Substring shared by all names of this run."""
        return proxy.run_token(self.number)

    @property
    def role(self) -> str:
        """Role of the controller's session."""
        return LIMITED_ROLE if self.limited_role else ROLE

    @cached_property
    def parts(self) -> Parts:
        return self.template.parts(self.token)

    def name(self, resource: str) -> str:
        """Return the name of resource "a" or "b"."""
        return f"{self.token.lower()}-{resource}"

    def normalize(self, text: str) -> str:
        """Replace the run's token and the lane's name with placeholders."""
        for specific, placeholder in ((self.token, "…"), (self.token.lower(), "…"), (self.lane.name, "here")):
            text = text.replace(specific, placeholder)
        return text

    # --- User actions ---

    async def apply(self, resource: str = "a", *, minimal: bool = False, **changes: Any) -> None:
        """Apply the template with the given field changes, and wait until the cache has the new generation."""
        path, name, namespace = self._locate(resource)
        provider = {
            "name": self.lane.provider_name(self.number, limited_role=self.limited_role),
            "namespace": PLATFORM_NAMESPACE,
        }
        manifest = {
            "apiVersion": path.api_version,
            "kind": path.kind,
            "metadata": {"name": name, "namespace": namespace},
            "spec": {**self.template.spec(self.parts, minimal=minimal), "providerRef": provider, **changes},
        }
        applied = await self.env.kube.apply(path, name, namespace, manifest, field_manager=_FIELD_MANAGER)
        await until(
            lambda: (cached := self.get(resource)) and cached.generation == applied.generation,
            "the cache to be updated",
        )

    async def annotate(self, resource: str, name: str, value: str) -> None:
        annotations = {f"freehold.dev/{name}": value}
        await self.env.kube.patch(*self._locate(resource), {"metadata": {"annotations": annotations}})

    async def delete(self, resource: str = "a") -> None:
        with suppress(NotFound):
            await self.env.kube.delete(*self._locate(resource))

    async def execute_sql(self, statements: Iterable[str], role: str = FOREIGN_ROLE) -> None:
        """Execute statements as another user."""
        for each in statements:
            await account.execute_sql(self.env.emulator, each, role)

    async def force_delete(self) -> None:
        """Remove the finalizers of the resources and delete them."""
        for resource in self.existing():
            with suppress(NotFound):
                await self.env.kube.patch(*self._locate(resource), {"metadata": {"finalizers": None}})
            await self.delete(resource)

    # --- Observed state ---

    def get(self, resource: str = "a") -> Object | None:
        """Return the cached resource, or None."""
        return self.env.reflectors[self.template.kind.name].store.get((self.lane.name, self.name(resource)))

    def existing(self) -> dict[str, Object]:
        """Return the resources that exist."""
        return {each: obj for each in ("a", "b") if (obj := self.get(each))}

    def ready_condition(self, resource: str = "a") -> tuple[str, str]:
        """Return the reason and message of Ready for the current generation, or empty strings."""
        obj = self.get(resource)
        for each in (obj.status.get("conditions") or ()) if obj else ():
            if obj and each["type"] == "Ready" and each["observedGeneration"] == obj.generation:
                return each["reason"], each["message"]
        return "", ""

    def resource_state(self) -> object:
        """Return the normalized state of the resources."""
        return self._normalize_json({name: _summarize_resource(each) for name, each in self.existing().items()})

    async def rows(self) -> Rows:
        """Return Snowflake's rows for the object and its lookalikes."""
        return await self.template.rows(self.env.emulator, self.token)

    def state(self, claims: Iterable[Object], rows: Rows) -> dict[str, Any]:
        """Return the normalized resources, claims and objects by which two runs are compared."""
        shown = {
            ".".join(parts): sorted(map(_without_instance_columns, object_rows), key=str)
            for parts, object_rows in rows.items()
        }
        return {
            "resources": self.resource_state(),
            "claims": self._normalize_json(
                {each.spec["identity"]["fqn"]: _summarize_claim(each.spec) for each in claims}
            ),
            "objects": self._normalize_json(shown),
        }

    def _locate(self, resource: str) -> tuple[ResourceType, str, str]:
        return self.template.kind.resource.path, self.name(resource), self.lane.name

    def _normalize_json(self, value: object) -> object:
        return json.loads(self.normalize(json.dumps(value, default=str, sort_keys=True, ensure_ascii=False)))


def _summarize_resource(obj: Object) -> dict[str, object]:
    status = obj.status
    tracked = status.get("trackedParameters") or {}
    return {
        "deleting": obj.deleting,
        "finalizers": obj.finalizers,
        "observed": status.get("observedGeneration") == obj.generation,
        "conditions": [
            {key: condition[key] for key in ("type", "status", "reason", "message")}
            for condition in status.get("conditions") or ()
        ],
        # A password's hash depends on the UID of its Secret, which differs between lanes.
        "applied": {**tracked, "password": bool(tracked["password"])}
        if "password" in tracked
        else [tracked, status.get("lastAppliedSpecHash")],
        "shown": _without_instance_columns(status.get("showOutput") or {}),
    }


def _summarize_claim(spec: Mapping[str, Any]) -> dict[str, object]:
    ownership, attempt = spec.get("ownership") or {}, spec.get("createAttempt") or {}
    return {
        "holder": f"{spec['holder']['kind']} {spec['holder']['name']}",
        "ownership": ownership.get("origin"),
        "valueHashes": ownership.get("valueHashes"),
        "unknown": "pendingSince" in attempt,
        "outcome": attempt.get("outcome"),
        "intent": spec.get("intent"),
        "suspended": spec.get("suspended"),
    }


def _without_instance_columns(row: Row) -> Row:
    return {column: value for column, value in row.items() if column not in _INSTANCE_COLUMNS}
