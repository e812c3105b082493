from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Self

from pydantic import ValidationError

from freehold import validation
from freehold.claims import Holder
from freehold.kinds.common import ProviderReference, SnowflakeSpec, SnowflakeStatus
from freehold.kinds.kind import Kind
from freehold.kinds.registry import unsupported_fields
from freehold.kube.objects import Key, Object
from freehold.kube.text import truncate_middle
from freehold.lifecycle import wishes
from freehold.lifecycle.decision import Blocked
from freehold.lifecycle.reasons import Reason
from freehold.lifecycle.wishes import RECONCILE_NOW
from freehold.recreation import FORCE_NEW_ANNOTATION
from freehold.resolve import format_validation_error
from freehold.snowflake.query_tag import QueryTag
from freehold_controllers.reconciler.outcome import ReconcileError


@dataclass(frozen=True, slots=True)
class ManagedResource:
    """A resource of a Snowflake kind with its parsed spec.

    Attributes:
        object: The resource as read from the API server.
        spec: While the resource is being deleted, this has only the fields of the kind's deletion spec.
    """

    object: Object
    kind: Kind
    spec: SnowflakeSpec

    @classmethod
    def parse(cls, resource: Object, kind: Kind) -> Self:
        """Parse and validate a resource.

        Raises:
            ReconcileError: The spec is invalid or uses fields that this release does not support.
        """
        model: type[SnowflakeSpec] = kind.spec
        manifest: Mapping[str, Any] = resource.spec
        if resource.deleting:
            # An invalid spec must not block deletion. Parse only the fields needed for it, or none if abandoned.
            known = {field.alias or name for name, field in kind.ending.model_fields.items()}
            used = () if wishes.is_abandoned(resource.annotations) else known & manifest.keys()
            model, manifest = kind.ending, {key: manifest[key] for key in used}
        try:
            spec = model.model_validate(manifest)
        except ValidationError as error:
            raise ReconcileError(
                Blocked(Reason.VALIDATION_FAILED, f"the manifest can't be used: {format_validation_error(error)}")
            ) from error
        if isinstance(spec, kind.spec):
            unsupported = (f"spec.{name}: {reason}" for name, reason in unsupported_fields(spec))
            if message := "; ".join([*unsupported, *validation.validate_spec(kind, spec)]):
                raise ReconcileError(Blocked(Reason.VALIDATION_FAILED, message))
        return cls(resource, kind, spec)

    @property
    def key(self) -> Key:
        return self.object.key

    @property
    def has_bindings(self) -> bool:
        """True if the resource manages bindings. Its spec may then list other bindings than it has claimed."""
        return self.kind.slots is not None

    @property
    def provider(self) -> tuple[str, str]:
        """Namespace and name of the resource's ProviderConfig."""
        reference = self.spec.provider_ref
        return reference.namespace or self.object.namespace, reference.name

    @property
    def holder(self) -> Holder:
        """The resource as a claim holder."""
        resource = self.object
        group = self.kind.resource.path.group
        return Holder(
            group=group, kind=self.kind.name, namespace=resource.namespace, name=resource.name, uid=resource.uid
        )

    @property
    def tag(self) -> QueryTag:
        """Query tag for the resource's statements."""
        resource = self.object
        return QueryTag(kind=self.kind.name, namespace=resource.namespace, name=resource.name, uid=resource.uid)

    @property
    def abandoned(self) -> bool:
        return wishes.is_abandoned(self.object.annotations)

    @property
    def force_destroy(self) -> bool:
        return wishes.is_force_destroy(self.object.annotations)

    @property
    def force_new(self) -> str | None:
        """Value of the force-new annotation, which requests that the object be recreated."""
        return self.object.annotations.get(FORCE_NEW_ANNOTATION)


def reconcile_request(resource: Object) -> str | None:
    """Return the truncated reconcile-now annotation. Each new value triggers one deep observation."""
    request = resource.annotations.get(RECONCILE_NOW)
    return request and truncate_middle(request, _MAX_REQUEST_BYTES)


_MAX_REQUEST_BYTES = 512


def cross_namespace_provider(resource: Object) -> str | None:
    """Return the resource's ProviderConfig as `<namespace>/<name>` if it is in another namespace, otherwise None."""
    return None if provider_ref(resource)[0] == resource.namespace else provider_name(resource)


def provider_ref(resource: Object) -> tuple[str, str]:
    """Return the namespace and name of the resource's ProviderConfig."""
    reference = ProviderReference.model_construct(**(resource.spec.get("providerRef") or {}))
    return reference.namespace or resource.namespace, reference.name


def provider_name(resource: Object) -> str:
    """Return the resource's ProviderConfig as `<namespace>/<name>`, the form that the Snowflake client uses."""
    return "/".join(provider_ref(resource))


def parse_status(resource: Object) -> SnowflakeStatus:
    """Parse the status of a resource. Return an empty status if it is invalid."""
    try:
        return SnowflakeStatus.model_validate(resource.status)
    except ValidationError:
        return SnowflakeStatus()
