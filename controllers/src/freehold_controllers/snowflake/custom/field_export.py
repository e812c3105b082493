"""FieldExport reconciler, which copies a status value to one key of a ConfigMap or Secret.

Each FieldExport writes by server-side apply with its own field manager and never forces. The API server tracks the
owner of each key, so keys set by others are never overwritten or removed.
"""

from __future__ import annotations

import base64
import hashlib
from collections.abc import Mapping
from contextlib import suppress

from freehold.api.reasons import Reason
from freehold.custom_kind import KUBERNETES_ACCOUNT_KEY
from freehold.kube.errors import AlreadyExists, Conflict, Forbidden, Invalid, NotFound
from freehold.kube.objects import SECRETS, Key, Object
from freehold.snowflake.kinds.custom import field_export
from freehold.snowflake.kinds.custom.field_export import FIELD_EXPORT, TARGETS, ExportTarget, FieldExportSpec
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.provider.config import parse_duration
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.runtime.worker import Result
from freehold_controllers.snowflake.custom.base import CustomReconciler, ReconcileContext
from freehold_controllers.snowflake.managed import prepare

EXPORTS_ROLE_BINDING = "freehold-exports"
"""Name of the ClusterRole, and of the RoleBinding in each namespace, that lets Freehold write exports."""

MANAGED_BY_LABEL = {"app.kubernetes.io/managed-by": "freehold-fieldexport"}
"""Label on a ConfigMap or Secret created for an export. Such an object is deleted with its last key."""

ANNOTATION_PREFIX = "export.freehold.dev/"
"""Prefix of the informational annotations that record the source of each key."""


class FieldExportReconciler(CustomReconciler):
    """Reconciles FieldExports."""

    custom_kind = FIELD_EXPORT

    async def reconcile(self, ctx: ReconcileContext) -> Result:
        if not self._deps.field_exports:
            message = "FieldExports are disabled. Ask your Freehold administrator to set fieldExports.enabled."
            raise ReconcileError(Reason.NOT_SUPPORTED, message)
        spec = ctx.parse_spec(FieldExportSpec)
        ctx.check_spec(spec)
        # Acquire the claim first. A key has one writer, and other resources must not read the value.
        await ctx.acquire_claims(FIELD_EXPORT.claims(spec, ctx.resource.key, KUBERNETES_ACCOUNT_KEY), "Kubernetes")
        text = await self._read_value(ctx, spec)
        await _ExportTarget(ctx, spec.to).write(text, f"{spec.from_.path} of {_source_key(ctx, spec)}")
        to = spec.to
        await ctx.status.report_ready(
            f"{spec.from_.path} is exported to key {to.key} of {to.kind} {to.name}",
            last_exported_value_hash=hashlib.sha256(text.encode()).hexdigest(),
            target=_format_target(to),
        )
        return Result(interval=parse_duration(spec.refresh_interval))

    async def clean_up(self, ctx: ReconcileContext) -> None:
        if self._deps.read_only:
            raise ReconcileError(Reason.READ_ONLY, "ReadOnly mode: the exported key is not removed")
        # A target that was never written needs no cleanup, and therefore no permission.
        if not ctx.abandoned and ctx.resource.status.get("target"):
            await _ExportTarget(ctx, ctx.parse_spec(FieldExportSpec).to).clear()

    async def _read_value(self, ctx: ReconcileContext, spec: FieldExportSpec) -> str:
        """Return the source value as a string. While it is unavailable, raise and keep the last exported value."""
        source = _source_key(ctx, spec)
        self._deps.tracker.track(ctx.key, source, any_status_change=True)
        path = KINDS[source.kind].resource.path
        obj = await self._deps.getter_for(ctx.key)(path, source.namespace, source.name)
        if obj is None:
            raise _not_ready_error(f"{source} not found. Create it, or create a FieldExport for another resource.")
        ready = prepare.current_ready_condition(obj)
        if ready is None or ready.status != "True":
            raise _not_ready_error(
                f"{source} is not ready{f': {ready.reason}' if ready else ''}. Any previously exported value is kept."
            )
        value = field_export.value_at(obj.status, field_export.parse_status_path(spec.from_.path))
        if value is None:
            raise _not_ready_error(
                f"{source} has no {spec.from_.path} yet. Wait until it is set, or correct spec.from.path."
            )
        return field_export.serialize_value(value)


class _ExportTarget:
    """The ConfigMap or Secret key that a FieldExport writes."""

    def __init__(self, ctx: ReconcileContext, to: ExportTarget) -> None:
        self._ctx = ctx
        self._deps = ctx.deps
        self._kube = ctx.deps.kube
        self._namespace = ctx.resource.namespace
        self._to = to
        self._path = TARGETS[to.kind]
        self._label = ctx.holder.label
        self._owner = str(ctx.holder)
        # Based on the name, not the uid, so that a recreated FieldExport still owns its key.
        self._manager = f"freehold-export-{ctx.holder.label}"

    def __str__(self) -> str:
        return f"{self._to.kind} {self._namespace}/{self._to.name}"

    async def write(self, text: str, origin: str) -> None:
        """Set the key to `text`. Raise if it belongs to another field manager or cannot be written."""
        value = base64.b64encode(text.encode()).decode() if self._path == SECRETS else text
        try:
            obj = await self._get()
            data = _data(obj)
            if obj and self._to.key in data:
                self._check_key_owner(obj)
                if data[self._to.key] == value:
                    return
            if self._deps.read_only:
                raise ReconcileError(Reason.READ_ONLY, f"ReadOnly mode: key {self._to.key} of {self} would be written")
            await self._ctx.status.write_fields(target=_format_target(self._to))
            obj = obj or await self._create()
            annotation = {f"{ANNOTATION_PREFIX}{self._label}": f"{self._to.key}: {origin}, by {self._owner}"}
            # The apply is not forced, so it does not overwrite a key that was set since the read.
            await self._apply(obj, {self._to.key: value}, annotation)
        except Forbidden as error:
            raise self._forbidden_error(error) from error
        except Invalid as error:
            # Omit the API server's message, which may contain the value.
            message = f"{self} rejected the value. It is immutable, is full, or does not allow this key."
            raise ReconcileError(Reason.TERMINAL_ERROR, message) from error

    async def clear(self) -> None:
        """Remove the key if this export owns it. Delete the object if it was created for exports and is now empty."""
        try:
            obj = await self._get()
            if obj is None:
                return
            if any(each.get("manager") == self._manager for each in obj.metadata.get("managedFields", ())):
                obj = await self._apply(obj, {}, {})
            if _is_empty_export_target(obj):
                with suppress(NotFound):
                    version = obj.resource_version
                    await self._kube.delete(
                        self._path, obj.name, self._namespace, uid=obj.uid, resource_version=version
                    )
        except Forbidden as error:
            raise self._forbidden_error(error) from error

    async def _get(self) -> Object | None:
        try:
            return await self._kube.get(self._path, self._to.name, self._namespace)
        except NotFound:
            return None

    async def _create(self) -> Object:
        """Create the empty object. Only a successful create proves that Freehold may delete it later."""
        metadata = {"name": self._to.name, "namespace": self._namespace, "labels": MANAGED_BY_LABEL}
        body = {"apiVersion": self._path.api_version, "kind": self._path.kind, "metadata": metadata}
        try:
            return await self._kube.create(self._path, body, self._namespace, field_manager=self._deps.manager)
        except AlreadyExists as error:
            raise Conflict(error.status, error.reason, error.message) from error

    async def _apply(self, obj: Object, data: Mapping[str, str], annotations: Mapping[str, str]) -> Object:
        # The uid prevents the apply from recreating an object that was deleted since the read.
        metadata = {"name": obj.name, "namespace": obj.namespace, "uid": obj.uid, "annotations": annotations}
        body = {"apiVersion": self._path.api_version, "kind": self._path.kind, "metadata": metadata, "data": data}
        return await self._kube.apply(
            self._path, obj.name, obj.namespace, body, field_manager=self._manager, force=False
        )

    def _check_key_owner(self, obj: Object) -> None:
        owners = [each.get("manager", "") for each in obj.metadata.get("managedFields", ()) if self._covers_key(each)]
        if owners == [self._manager]:
            return
        others = ", ".join(each for each in owners if each != self._manager) or "an unknown field manager"
        message = (
            f"key {self._to.key} of {self} was set by {others} and is not overwritten. "
            "Remove the key, or export to another key."
        )
        raise ReconcileError(Reason.CONFLICT_DETECTED, message)

    def _covers_key(self, entry: Mapping[str, Mapping[str, Mapping[str, object]]]) -> bool:
        return f"f:{self._to.key}" in entry.get("fieldsV1", {}).get("f:data", {})

    def _forbidden_error(self, error: Forbidden) -> ReconcileError:
        message = (
            f"Freehold cannot write {self} ({error.reason}). Create RoleBinding {EXPORTS_ROLE_BINDING} in namespace "
            f"{self._namespace} to bind ClusterRole {EXPORTS_ROLE_BINDING} to the schema controller's service account."
        )
        # RoleBindings are not watched, so retry.
        return ReconcileError(Reason.TERMINAL_ERROR, message, retryable=True, delay_first_retry=True)


def _data(obj: Object | None) -> Mapping[str, str]:
    data: Mapping[str, str] = (obj.raw.get("data") if obj else None) or {}
    return data


def _is_empty_export_target(obj: Object) -> bool:
    data = _data(obj) or obj.raw.get("binaryData")
    return not data and MANAGED_BY_LABEL.items() <= obj.labels.items()


def _format_target(to: ExportTarget) -> str:
    return f"{to.kind} {to.name} {to.key}"


def _source_key(ctx: ReconcileContext, spec: FieldExportSpec) -> Key:
    resource = spec.from_.resource
    return Key(resource.kind, ctx.resource.namespace, resource.name)


def _not_ready_error(message: str) -> ReconcileError:
    return ReconcileError(Reason.DEPENDENCY_NOT_READY, message, keeps_ready=True)
