"""The steps of a takeover. Each is safe to repeat, so an interrupted command is simply run again.

1. Create the fence of the old installation. From then on its markers belong to this one.
2. Drop the fence of this installation, if it takes its objects back. Until then, both are fenced.
3. Annotate the ProviderConfig, and wait until the controllers have rebuilt the claims and rewritten the markers.
"""

from __future__ import annotations

import asyncio
import os
from collections import Counter
from dataclasses import dataclass

import typer

from freehold.api.annotations import TAKEN_OVER_AT
from freehold.api.reasons import Blocked
from freehold.base.clock import monotonic, utc_now
from freehold.base.text import pluralize
from freehold.kube.client import KubeClient
from freehold.kube.getter import live_getter
from freehold.kube.objects import NAMESPACES
from freehold.snowflake.client.client import SnowflakeClient
from freehold.snowflake.client.errors import ConfigurationError, SnowflakeError
from freehold.snowflake.observer.registry import RegistryClient
from freehold.snowflake.provider.config import PROVIDER_CONFIG
from freehold.snowflake.provider.login_policy import LoginPolicy
from freehold.snowflake.registry import declaration, markers
from freehold.snowflake.registry.declaration import Declaration
from freehold.snowflake.registry.markers import Fence, Installation, RegistryState, Standing
from freehold_cli import console
from freehold_cli.login.provider import LoginResolver
from freehold_cli.login.registry import open_registry

_MIN_POLL_SECONDS, _MAX_POLL_SECONDS = 0.5, 10.0


@dataclass(frozen=True, slots=True)
class Takeover:
    """One run of the command. `source` and `provider` are its options, and `timeout` is in seconds."""

    source: str | None
    provider: str | None
    policy: LoginPolicy
    confirmed: bool
    timeout: float

    async def run(self, kube: KubeClient) -> None:
        """Take over, or print the reason and raise `typer.Exit`."""
        declared = await self._find_registry(kube)
        logins = LoginResolver(live_getter(kube), self.policy, os.environ)
        try:
            async with SnowflakeClient("freehold-takeover") as snowflake:
                registry = await open_registry(snowflake, logins, declared)
                state = await registry.read_all()
                await self._fence(registry, state, self._select(state))
                body = {"metadata": {"annotations": {TAKEN_OVER_AT: utc_now().isoformat()}}}
                await kube.patch(PROVIDER_CONFIG.path, declared.config.name, declared.config.namespace, body)
                await self._wait(registry)
        except (ConfigurationError, SnowflakeError) as error:
            raise console.fail(f"{str(error).removesuffix('.')}; the command is safe to run again") from error

    async def _find_registry(self, kube: KubeClient) -> Declaration:
        configs = await kube.list_all(PROVIDER_CONFIG.path)
        declared = [each for each in declaration.declarations(configs, None) if self.provider in (None, each.provider)]
        if not declared:
            raise console.fail("no ProviderConfig with spec.registry is Ready; apply it first", console.EXIT_USAGE)
        if len({each.account for each in declared}) > 1:
            names = ", ".join(each.provider for each in declared)
            raise console.fail(f"{names} declare registries; choose one with --provider", console.EXIT_USAGE)
        found = declaration.find_registry(configs, None, declared[0].account) or declared[0]
        if isinstance(found, Blocked):
            raise console.fail(found.message)
        cluster, reported = await kube.get(NAMESPACES, declaration.CLUSTER_NAMESPACE), found.installation
        if reported is None or reported.id != declaration.installation_id(cluster.uid, reported.release):
            raise console.fail(
                f"the status of ProviderConfig {found.provider} is from another cluster; wait until the account "
                "controller has verified it"
            )
        return found

    def _select(self, state: RegistryState) -> Installation:
        """Return the old installation. If `source` does not select one, list them and raise `typer.Exit`."""
        counts = state.count_by_owner()
        fences = [each for fence in state.fences.values() if fence for each in (fence.installation, fence.successor)]
        known = {each.id: each for each in (*fences, *counts) if each.id != state.installation.id}
        matches = [each for each in known.values() if self.source in (each.id, each.name)]
        if len(matches) == 1:
            return matches[0]
        if not matches and self.source != state.installation.id and declaration.is_installation_id(self.source or ""):
            # An installation that has only bindings has no markers.
            return Installation(id=str(self.source), name="unknown")
        by_id = Counter(each.id for each in counts.elements())
        rows = [
            (key, each.name, str(by_id[key]), "yes" if key in state.fences else "no") for key, each in known.items()
        ]
        if rows:
            console.print_table(("ID", "NAME", "OBJECTS", "FENCED"), rows)
        if self.source is None:
            hint = "To take over from one of them, run `freehold claims takeover --from ID`."
            console.err.print(hint if rows else "The registry lists no other installation.", markup=False)
            raise typer.Exit
        problem = "several installations" if matches else "no other installation"
        remedy = "use an ID from the list" if rows else "the registry lists none"
        raise console.fail(f"--from {self.source} matches {problem}; {remedy}", console.EXIT_USAGE)

    async def _fence(self, registry: RegistryClient, state: RegistryState, old: Installation) -> None:
        own = state.installation
        if old.id not in state.fences:
            if state.is_fenced and state.owner(own).id != old.id:
                raise console.fail(f"installation {state.owner(own)} has taken over from this one; use --from with it")
            owned = sum(count for each, count in state.count_by_owner().items() if each.id == old.id)
            console.warning(f"installation {old} will stop sending statements, and lose {pluralize(owned, 'object')}")
            if not self.confirmed and typer.prompt(f"Type {old.id} to take over") != old.id:
                raise console.fail("the ID does not match; nothing was changed")
            await registry.create(markers.fence_name(old.id), Fence(installation=old, successor=own))
            state = await registry.read_all()
        fence = state.fences.get(old.id)
        if fence is None or fence.successor.id != own.id:
            successor = f"installation {fence.successor}" if fence else "another installation"
            raise console.fail(f"{successor} has already taken over from {old}; use --from with that one")
        if state.is_fenced:
            # After the fence of the old installation, the fences lead back to this one only if they form a cycle.
            if not state.is_taking_back:
                raise console.fail(f"installation {state.owner(own)} has taken over from this one; use --from with it")
            await registry.drop(markers.fence_name(own.id))
        console.out.print(console.escape_unprintable(f"fenced installation {old}"), markup=False)

    async def _wait(self, registry: RegistryClient) -> None:
        deadline, delay = monotonic() + self.timeout, _MIN_POLL_SECONDS
        with console.err.status("rebuilding claims") as status:
            while remaining := (counts := (await registry.read_all()).count_by_standing())[Standing.INHERITED]:
                if monotonic() >= deadline:
                    raise console.fail(
                        f"the claims of {pluralize(remaining, 'object')} are not rebuilt yet; the controllers continue "
                        "if they run in ReadWrite mode and watch the namespaces of these objects"
                    )
                status.update(f"rebuilding claims: {remaining:,} remaining")
                await asyncio.sleep(delay)
                delay = min(delay * 1.5, _MAX_POLL_SECONDS)
        if counts[Standing.FENCED]:
            raise console.fail("another installation has taken over from this one in the meantime")
        if counts[Standing.UNREADABLE]:
            console.warning(f"{pluralize(counts[Standing.UNREADABLE], 'marker')} cannot be read; run `freehold doctor`")
        console.out.print(f"this installation owns {pluralize(counts[Standing.OURS], 'object')}", markup=False)
