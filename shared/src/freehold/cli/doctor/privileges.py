from __future__ import annotations

import os
from collections.abc import Collection, Iterator, Mapping

from freehold import role_script
from freehold.cli.doctor.findings import Finding, Findings, Status, some
from freehold.cli.doctor.installation import EMULATOR, Installation
from freehold.cli.doctor.resources import unready
from freehold.cli.plan.access import USER, Access
from freehold.kinds.account.providerconfig import PROVIDER_CONFIG
from freehold.kinds.kind import Kind
from freehold.kube.objects import Object
from freehold.login_policy import LoginPolicy
from freehold.resolve import Provider, live
from freehold.snowflake.client import Snowflake
from freehold.snowflake.errors import ConfigurationError, SnowflakeError
from freehold.snowflake.query_tag import QueryTag
from freehold.snowflake.visibility import SEES_ALL


async def privileges(installation: Installation, only: str | None) -> Findings:
    """Log in with each ProviderConfig and compare the account privileges of its roles with those the kinds need.

    Args:
        provider: `<namespace>/<name>` of the only ProviderConfig to check. None checks all.
    """
    kinds = [each for each in installation.enabled if isinstance(each, Kind)]
    configs = {f"{each.namespace}/{each.name}": each for each in await installation.resources(PROVIDER_CONFIG.path)}
    if only and only not in configs:
        yield Finding(Status.ERROR, f"there is no ProviderConfig {only}", "give --provider as NAMESPACE/NAME")
    # Send the user's own credentials only to the account they named, never to hosts chosen by tenants.
    policy = LoginPolicy(tuple(installation.option("allowed-hosts")))
    access = Access(live(installation.kube), policy, os.environ if only else {})
    async with Snowflake("freehold-doctor") as snowflake:
        for name, config in configs.items():
            # Skip unready ProviderConfigs. Another login with a rejected credential could lock the user.
            if only not in (None, name) or unready(config):
                continue
            if EMULATOR in config.labels:
                message = f"{name}: not checked: the emulator is reachable only inside the cluster"
                yield Finding(Status.UNKNOWN, message, f"run SHOW GRANTS TO ROLE {config.spec.get('role')} in its pod")
                continue
            tag = QueryTag(config.kind, config.namespace, config.name, config.uid)
            try:
                login = await access.login(Provider.of(config), None)
                for role, used in (await _uses(installation, kinds, config, login.role)).items():
                    held = {each async for each in snowflake.account_privileges(login.settings, tag, role)}
                    for finding in judge(name, role, held, kinds, used):
                        yield finding
            except (ConfigurationError, SnowflakeError) as error:
                remedy = f"to log in as yourself, set {USER} and a credential, and add --provider {name}"
                yield Finding(Status.UNKNOWN, f"{name}: not checked from this machine: {error}", remedy)


def judge(
    provider: str, role: str, held: Collection[str], kinds: Collection[Kind], used: Collection[str]
) -> Iterator[Finding]:
    """Report the account privileges that a role is missing.

    Args:
        provider: Display name of the ProviderConfig.
        role: Exact name of the role.
        held: Account privileges of the role.
        kinds: Enabled kinds.
        used: Names of the kinds whose resources use the role.
    """
    who = f"{provider}: role {role}"
    lacking = {kind.name: missing for kind in kinds if (missing := role_script.required(kind).difference(held))}
    for kind in sorted(lacking.keys() & used):
        remedy = role_script.on_account(sorted(lacking[kind]), role)
        yield Finding(Status.WARNING, f"{who} lacks {some(lacking[kind])} for {kind}", str(remedy))
    if SEES_ALL.isdisjoint(held):
        message = f"{who} can't prove that an object is gone, so deletions may wait as NotVisible"
        yield Finding(Status.WARNING, message, str(role_script.on_account(["RESOLVE ALL"], role)))
    unused = lacking.keys() - used
    but = f"; not for {some(unused)}, which it doesn't use" if unused else ""
    enough = len(kinds) - len(lacking)
    yield Finding(Status.OK, f"{who} has the account privileges for {enough} of {len(kinds)} kinds{but}")


async def _uses(
    installation: Installation, kinds: Collection[Kind], config: Object, own: str
) -> Mapping[str, set[str]]:
    """Return the kinds of a ProviderConfig's resources, grouped by the role they use."""
    uses: dict[str, set[str]] = {own: set()}
    for kind in kinds:
        for each in await installation.resources(kind.resource.path):
            spec = each.parsed(kind.spec)
            if (spec.provider_ref.namespace or each.namespace, spec.provider_ref.name) == (
                config.namespace,
                config.name,
            ):
                uses.setdefault(spec.use_role or own, set()).add(kind.name)
    return uses
