"""Cache of referenced Secrets. Each Secret has its own watch, so no other Secret is ever read."""

from __future__ import annotations

import asyncio
import base64
from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field

from freehold.kinds.account.authentication import secret_name
from freehold.kube.errors import ApiError, Forbidden
from freehold.kube.objects import SECRETS, Key, Object
from freehold.kube.reflector import Reflector
from freehold.snowflake.errors import SecretNotFound
from freehold_controllers.reconciler.following import Following
from freehold_controllers.runtime.process import Process
from freehold_controllers.runtime.watches import Wake, Watch

BINDING = "freehold-secrets"
"""Name of the ClusterRole, and of the RoleBinding in each namespace, that lets Freehold read Secrets."""

_PATIENCE = 10.0
"""Time to wait for the first list of a Secret."""

_SWEEP = 60.0
"""Time between checks for Secrets that are no longer referenced."""

_ESCAPES = str.maketrans({each: f"\\{each}" for each in "\\,="})
"""Escapes for field selector values (`EscapeValue` in Kubernetes' apimachinery/pkg/fields)."""

Name = tuple[str, str]
"""Namespace and name."""


@dataclass(frozen=True, slots=True)
class Secret:
    """The current state of a Secret. All fields are None if it does not exist.

    Attributes:
        version: The Secret's resourceVersion.
        data: Decoded values by key.
        partial: The Secret with only its metadata.
    """

    version: str | None
    data: Mapping[str, bytes] | None = field(repr=False)
    head: Object | None = field(default=None, repr=False)


class Secrets:
    """Watches each Secret from the first time it is requested."""

    def __init__(self, process: Process, following: Following) -> None:
        self._process = process
        self._following = following
        self._watched: dict[Name, Reflector] = {}
        self._unused: set[Name] = set()

    async def follow(self, asker: Key, namespace: str, name: str) -> None:
        """Enqueue `dependent` whenever the Secret, or Freehold's permission to read it, changes.

        Raises:
            ApiError: The API server did not respond.
        """
        await self._copy(asker, namespace, name)

    async def read(self, asker: Key, namespace: str, name: str) -> Secret:
        """Return a Secret, and enqueue `dependent` when it changes.

        Raises:
            SecretNotFound: Freehold is not allowed to read the Secret.
            ApiError: The API server did not respond.
        """
        copy = await self._copy(asker, namespace, name)
        if isinstance(copy.failure, Forbidden):
            raise SecretNotFound(
                f"Freehold may not read Secret {namespace}/{name}: bind the ClusterRole {BINDING} to the "
                f"service accounts of its controllers by a RoleBinding {BINDING} in namespace {namespace}"
            )
        found = copy.store.get((namespace, name))
        if found is None:
            return Secret(None, None)
        return Secret(found.resource_version, _decoded(found), Object({"metadata": found.metadata}))

    async def sweeping(self) -> None:
        """Periodically stop the watches of unreferenced Secrets and discard their values. Runs until canceled."""
        while True:
            await asyncio.sleep(_SWEEP)
            self._sweep()

    def _sweep(self) -> None:
        # Evict only after two consecutive checks, because a reconcile briefly clears its dependencies.
        unused = {each for each in self._watched if not self._following.followed(Key(SECRETS.kind, *each))}
        for each in unused & self._unused:
            self._process.unwatch(self._watched.pop(each))
        self._unused = unused

    async def _copy(self, asker: Key, namespace: str, name: str) -> Reflector:
        """Return the reflector of a Secret once its first list has succeeded or was forbidden."""
        self._following.follow(asker, Key(SECRETS.kind, namespace, name))
        self._unused.discard((namespace, name))
        copy = self._watched.get((namespace, name)) or self._watch(namespace, name)
        with suppress(TimeoutError):
            async with asyncio.timeout(_PATIENCE):
                await copy.attempted.wait()
        if not copy.synced.is_set() and not isinstance(copy.failure, Forbidden):
            raise copy.failure or ApiError(0, "", f"Secret {namespace}/{name}: the API server doesn't answer")
        return copy

    def _watch(self, namespace: str, name: str) -> Reflector:
        topic = Object({"kind": SECRETS.kind, "metadata": {"namespace": namespace, "name": name}})
        forbidden = False

        def fails(failure: ApiError | None) -> Iterable[Wake]:
            # Every resource depends on its provider's Secret. An outage does not invalidate the cached value, and
            # enqueuing them all would add load while the API server is struggling.
            nonlocal forbidden
            was, forbidden = forbidden, isinstance(failure, Forbidden)
            return self._following.wakes(topic, None) if forbidden != was or not copy.synced.is_set() else ()

        def wakes(before: Object | None, after: Object | None) -> Iterable[Wake]:
            # Skip the initial list. Its callers are already waiting for it, and a second reconcile would repeat a
            # request that has just failed.
            return self._following.wakes(before, after) if copy.synced.is_set() else ()

        watch = Watch(
            SECRETS,
            wakes=wakes,
            fails=fails,
            namespace=namespace,
            field_selector=f"metadata.name={name.translate(_ESCAPES)}",
        )
        self._watched[namespace, name] = copy = self._process.watch(watch)
        return copy


def secret_of(config: Object) -> str:
    """Return the name of a ProviderConfig's credentials Secret, or an empty string if it needs none."""
    return secret_name(config.spec)


def _decoded(found: Object) -> dict[str, bytes]:
    return {key: base64.b64decode(value) for key, value in (found.raw.get("data") or {}).items()}
