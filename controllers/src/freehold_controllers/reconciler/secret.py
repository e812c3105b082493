"""The Secrets that resources name, each watched on its own: no other Secret is ever read."""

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
"""Name of the RoleBinding by which a namespace lets its Secrets be read, and of the ClusterRole that it binds."""

_PATIENCE = 10.0
"""Seconds that the first answer about a Secret may take."""

_SWEEP = 60.0
"""Seconds between two looks for Secrets that nobody names."""

_ESCAPES = str.maketrans({each: f"\\{each}" for each in "\\,="})
"""Of values in field selectors (`EscapeValue` of Kubernetes' apimachinery/pkg/fields)."""

Name = tuple[str, str]
"""Namespace and name."""


@dataclass(frozen=True, slots=True)
class Secret:
    """A Secret as it is now.

    Attributes:
        version: its resourceVersion.
        data: values by key; None when there is no such Secret.
        head: its metadata alone; None likewise.
    """

    version: str | None
    data: Mapping[str, bytes] | None = field(repr=False)
    head: Object | None = field(default=None, repr=False)


class Secrets:
    """Named Secrets, live from the first time that each is asked for."""

    def __init__(self, process: Process, following: Following) -> None:
        """
        Args:
            process: runs the watches.
            following: knows whom a change wakes.
        """
        self._process = process
        self._following = following
        self._watched: dict[Name, Reflector] = {}
        self._unused: set[Name] = set()

    async def follow(self, asker: Key, namespace: str, name: str) -> None:
        """Have a key woken by each change of a Secret from now on, and of whether Freehold may read it.

        Raises:
            ApiError: there is no answer.
        """
        await self._copy(asker, namespace, name)

    async def read(self, asker: Key, namespace: str, name: str) -> Secret:
        """A Secret; whoever asks is woken when it changes.

        Raises:
            SecretNotFound: Freehold may not read it.
            ApiError: there is no answer.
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
        """End the watches of Secrets that nobody names any more, and forget their values; until cancelled."""
        while True:
            await asyncio.sleep(_SWEEP)
            self._sweep()

    def _sweep(self) -> None:
        # Not at first sight: a pass lets go of all that it follows, before it asks again.
        unused = {each for each in self._watched if not self._following.followed(Key(SECRETS.kind, *each))}
        for each in unused & self._unused:
            self._process.unwatch(self._watched.pop(each))
        self._unused = unused

    async def _copy(self, asker: Key, namespace: str, name: str) -> Reflector:
        """The live copy of a Secret, once that was listed or forbidden."""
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
            # All resources follow the Secret of their provider. An outage changes nothing of what they have read, and
            # would have them all look anew just when the API server is weak.
            nonlocal forbidden
            was, forbidden = forbidden, isinstance(failure, Forbidden)
            return self._following.wakes(topic, None) if forbidden != was or not copy.synced.is_set() else ()

        def wakes(before: Object | None, after: Object | None) -> Iterable[Wake]:
            # The first list is no news to those who wait for it, and another pass would repeat what was refused.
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
    """Name of the Secret that a ProviderConfig logs in with; empty where it needs none."""
    return secret_name(config.spec)


def _decoded(found: Object) -> dict[str, bytes]:
    return {key: base64.b64decode(value) for key, value in (found.raw.get("data") or {}).items()}
