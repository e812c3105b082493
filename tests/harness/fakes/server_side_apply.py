"""An in-memory API server with server-side apply for ConfigMaps and Secrets."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from freehold.api.resource import ResourceType
from freehold.kube.objects import Object
from freehold.snowflake.kinds.custom.field_export import TARGETS
from tests.harness.fakes.reconciler import CrashingKube


class ServerSideApplyApi(CrashingKube):
    """Server-side apply for `data`. It reports no conflicts, so only the reconciler protects the keys of other
    managers.
    """

    async def apply(
        self, path: ResourceType, name: str, namespace: str | None, body: Mapping[str, Any], **options: Any
    ) -> Object:
        if path.kind not in TARGETS:
            return await super().apply(path, name, namespace, body)
        stored, manager = self._find(path, namespace, name), options["field_manager"]
        owned = {each["manager"]: each["fieldsV1"]["f:data"] for each in stored["metadata"].get("managedFields", ())}
        kept = {key: value for key, value in stored.get("data", {}).items() if f"f:{key}" not in owned.get(manager, ())}
        owned[manager] = {f"f:{key}": {} for key in body.get("data", {})}
        fields = [{"manager": owner, "fieldsV1": {"f:data": keys}} for owner, keys in owned.items() if keys]
        annotations = {**stored["metadata"].get("annotations", {}), **body["metadata"].get("annotations", {})}
        metadata = {**stored["metadata"], "managedFields": fields, "annotations": annotations}
        return self._store(path, {**stored, "metadata": metadata, "data": kept | body.get("data", {})})
