"""Actions of Kubernetes users on their resources. Requests are retried while the API server is unavailable."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from random import Random
from typing import Any, TypeVar

from freehold.kube.client import KubeClient
from freehold.kube.conditions import get_conditions
from freehold.kube.errors import ApiError, NotFound, TooManyRequests, Unavailable
from freehold.kube.objects import Object
from tests.reliability.soak.actions import SoakAction
from tests.reliability.soak.population import NAMESPACES, SoakResource

_FIELD_MANAGER = "users"
_RETRY_SECONDS = 0.5
_CONCURRENCY = 8

T = TypeVar("T")


class SoakUsers:
    """The users who write resources.

    Attributes:
        false_denials: Messages for valid requests that were denied.
        admitted_conflicts: Number of conflicting resources that were admitted, which happens while no webhook responds.
    """

    def __init__(self, kube: KubeClient, resources: Sequence[SoakResource], random: Random) -> None:
        self.false_denials: list[str] = []
        self.admitted_conflicts = 0
        self._kube = kube
        self._resources = resources
        self._random = random

    @property
    def actions(self) -> tuple[SoakAction, ...]:
        return (
            SoakAction("edit", 40, lambda resource: resource.is_managed, self.edit),
            SoakAction("remove", 16, lambda resource: resource.is_leaf and resource.spec is not None, self.remove),
            SoakAction("add", 20, lambda resource: resource.spec is None and resource.containers_declared, self.add),
            SoakAction("remove recursively", 1, self._can_remove_recursively, self.remove_recursively),
            SoakAction("transfer", 4, lambda resource: resource.is_leaf and resource.is_managed, self.transfer),
            SoakAction("declare conflict", 4, lambda resource: resource.is_managed, self.declare_conflict),
        )

    async def create_all(self, show: Callable[[str], None]) -> None:
        """Create all resources and report progress to `show`."""
        await _run_concurrently(self.add, self._resources, lambda part: show(f"{part} resources applied"))

    async def delete_all(self, resources: Sequence[SoakResource], show: Callable[[str], None]) -> None:
        """Delete those of the given resources that exist, and report progress to `show`."""
        declared = [each for each in resources if each.spec is not None]
        await _run_concurrently(self.remove, declared, lambda part: show(f"{part} resources deleted"))

    async def add(self, resource: SoakResource) -> bool:
        if await self.get(resource) is not None:
            return False
        resource.created += 1
        return await self.edit(resource)

    async def edit(self, resource: SoakResource) -> bool:
        return await self.apply(resource, **resource.random_spec(self._random))

    async def apply(self, resource: SoakResource, **spec: Any) -> bool:
        """Apply the resource with this spec."""
        resource.spec = spec
        return await self._expect_allowed(
            "apply", resource, lambda: self._apply(resource, resource.namespace, resource.name)
        )

    async def remove(self, resource: SoakResource) -> bool:
        resource.spec, resource.missing = None, False
        resource.removed += 1
        await self._delete(resource, resource.namespace, resource.name)
        return True

    async def remove_recursively(self, resource: SoakResource) -> bool:
        """Delete the resource and all resources inside it."""
        for each in (resource, *resource.contents):
            if each.spec is not None:
                await self.remove(each)
                each.last_action_at = asyncio.get_running_loop().time()
        return True

    async def transfer(self, resource: SoakResource) -> bool:
        """Transfer the object to a resource with a new name."""
        # A resource that is still waiting for a transfer cannot transfer the object.
        if not await self.is_ready(resource):
            return False
        new_name = f"{resource.name.partition('--')[0]}--{self._random.randrange(10**6)}"
        annotation = {"metadata": {"annotations": {"freehold.dev/transfer-to": f"{resource.namespace}/{new_name}"}}}
        old_name, path = resource.name, resource.kind.resource.path
        await with_retries(lambda: self._kube.patch(path, old_name, resource.namespace, annotation))
        if await self._expect_allowed(
            "transfer", resource, lambda: self._apply(resource, resource.namespace, new_name)
        ):
            resource.name = new_name
            await self._delete(resource, resource.namespace, old_name)
        return True

    async def declare_conflict(self, resource: SoakResource) -> bool:
        """Declare the same object in another namespace, which admission should deny."""
        if not await self.is_ready(resource):
            return False
        namespace = self._random.choice([each for each in NAMESPACES if each != resource.namespace])
        conflicting_name = f"thief-{self._random.randrange(10**6)}"
        try:
            await with_retries(
                lambda: self._apply(resource, namespace, conflicting_name, **resource.cross_namespace_parents)
            )
        except ApiError:
            return True
        self.admitted_conflicts += 1
        await self._delete(resource, namespace, conflicting_name)
        return True

    async def request_reconcile(self, resource: SoakResource) -> None:
        """Request a reconcile of a resource that is waiting for manual action."""
        body = {"metadata": {"annotations": {"freehold.dev/reconcile-now": str(self._random.randrange(10**6))}}}
        with suppress(NotFound):
            await with_retries(
                lambda: self._kube.patch(resource.kind.resource.path, resource.name, resource.namespace, body)
            )

    async def get(self, resource: SoakResource) -> Object | None:
        try:
            return await with_retries(
                lambda: self._kube.get(resource.kind.resource.path, resource.name, resource.namespace)
            )
        except NotFound:
            return None

    async def is_ready(self, resource: SoakResource) -> bool:
        obj = await self.get(resource)
        return obj is not None and ready_condition(obj)[0] == "Available"

    @staticmethod
    def _can_remove_recursively(resource: SoakResource) -> bool:
        return (
            resource.kind.name == "Schema"
            and resource.is_managed
            and all(each.foreign_row is None for each in resource.contents)
        )

    async def _expect_allowed(
        self, action: str, resource: SoakResource, request: Callable[[], Awaitable[object]]
    ) -> bool:
        try:
            await with_retries(request)
        except ApiError as error:
            self.false_denials.append(f"{action} {resource} was rejected: {error}")
            return False
        return True

    async def _apply(self, resource: SoakResource, namespace: str, name: str, **overrides: Any) -> None:
        path = resource.kind.resource.path
        head = {"apiVersion": path.api_version, "kind": path.kind, "metadata": {"name": name, "namespace": namespace}}
        await self._kube.apply(
            path,
            name,
            namespace,
            {**head, "spec": {**(resource.spec or {}), **overrides}},
            field_manager=_FIELD_MANAGER,
        )

    async def _delete(self, resource: SoakResource, namespace: str, name: str) -> None:
        with suppress(NotFound):
            await with_retries(lambda: self._kube.delete(resource.kind.resource.path, name, namespace))


def ready_condition(resource: Object) -> tuple[str, str]:
    """Return the reason and message of Ready for the current generation, or empty strings."""
    for each in get_conditions(resource):
        if each.type == "Ready" and each.observed_generation == resource.generation:
            return each.reason, each.message
    return "", ""


async def _run_concurrently(
    act: Callable[[SoakResource], Awaitable[bool]], resources: Sequence[SoakResource], show: Callable[[str], None]
) -> None:
    pending = enumerate(resources, 1)

    async def worker() -> None:
        for number, resource in pending:
            await act(resource)
            show(f"{number} of {len(resources)}")

    await asyncio.gather(*(worker() for _ in range(_CONCURRENCY)))


async def with_retries(request: Callable[[], Awaitable[T]]) -> T:
    """Repeat a request while the API server is unavailable or rate limiting."""
    while True:
        try:
            return await request()
        except (TooManyRequests, Unavailable):
            await asyncio.sleep(_RETRY_SECONDS)
