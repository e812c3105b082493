"""Entry points, options and wiring of the `freehold-account` and `freehold-schema` controllers."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Iterable, Mapping
from datetime import timedelta
from enum import StrEnum
from functools import partial
from pathlib import Path
from typing import Annotated

import typer

from freehold import logs, tracing
from freehold.claim_store import ClaimStore
from freehold.claims import CLAIM
from freehold.conflicts import Detail
from freehold.health import Endpoints
from freehold.kinds import switches
from freehold.kinds.account.providerconfig import PER_ACCOUNT, PER_CONTROLLER, PROVIDER_CONFIG, Bucket
from freehold.kinds.kind import Domain
from freehold.kinds.registry import KINDS, kinds_of
from freehold.kinds.resource import GroupResource
from freehold.kinds.resources import UTILITIES
from freehold.kinds.utility.fieldexport import FIELD_EXPORT
from freehold.kube.client import Kube
from freehold.kube.objects import LEASES, NAMESPACES, Key, Object
from freehold.kube.turns import LABEL as TURN
from freehold.kube.turns import LeaseTurns
from freehold.login_policy import LoginPolicy
from freehold.options import (
    SNOWFLAKE,
    AllowedHosts,
    AllowedPrivilegedRoles,
    ConflictDetail,
    DisabledKinds,
    LogFormat,
    LogLevel,
    SqlStatementDenied,
    SqlStatements,
    SqlStatementWords,
    WorkloadIdentityNamespaces,
    grouped,
)
from freehold.script import Policy
from freehold.snowflake.budget import Limits
from freehold.snowflake.client import Snowflake
from freehold.snowflake.guard import Guard
from freehold_controllers.limits import AccountLimits
from freehold_controllers.reconciler.attempts import Attempts
from freehold_controllers.reconciler.following import Following
from freehold_controllers.reconciler.inventory import Inventory
from freehold_controllers.reconciler.managed import provider_name
from freehold_controllers.reconciler.placing import place
from freehold_controllers.reconciler.provider import Providers
from freehold_controllers.reconciler.reconcile import Reconciler
from freehold_controllers.reconciler.secret import Secrets
from freehold_controllers.reconciler.services import Services
from freehold_controllers.reconciler.sweeping import sweeping
from freehold_controllers.reconciler.tally import Tally
from freehold_controllers.runtime import kept
from freehold_controllers.runtime.connections import reset_unacknowledged
from freehold_controllers.runtime.dispatch import Keys
from freehold_controllers.runtime.lines import Priority
from freehold_controllers.runtime.process import Beside, Process
from freehold_controllers.runtime.settings import Options, Settings
from freehold_controllers.runtime.tuning import tune
from freehold_controllers.runtime.watches import Wake, Watch, works_with_nothing
from freehold_controllers.runtime.work import Reconcile, Result
from freehold_controllers.sharing import Sharing

Reconcilers = Mapping[GroupResource, Callable[[Services], Reconcile]]
"""Reconciler factories for the resource types of a domain that are not Snowflake objects."""

Rate = Annotated[int, typer.Option(min=1, max=10_000, help="Statements a second, where no ProviderConfig says it.")]
Burst = Annotated[int, typer.Option(min=1, max=10_000, help="Statements at once, where no ProviderConfig says it.")]


class Mode(StrEnum):
    """Controls whether the controller writes to Snowflake."""

    READ_WRITE = "ReadWrite"
    READ_ONLY = "ReadOnly"


def start(domain: Domain, others: Reconcilers | None = None, *, sweeps: bool = False) -> None:
    """Parse the command line and run the controller of a domain.

    Args:
        custom_reconcilers: Reconcilers to run in addition to those for the domain's Snowflake kinds.
        collects_garbage: True for the one controller that garbage-collects claims and lock Leases.
    """

    @grouped
    def run(
        options: Options,
        endpoints: Endpoints,
        installation_id: Annotated[str, typer.Option(help="Id of the installation in query tags.")] = "freehold",
        allowed_hosts: AllowedHosts = SNOWFLAKE,
        workload_identity_namespaces: WorkloadIdentityNamespaces = "",
        workload_identity_token: Annotated[
            Path | None, typer.Option(help="File of our workload identity's token, which is renewed in place.")
        ] = None,
        allowed_privileged_roles: AllowedPrivilegedRoles = "",
        conflict_detail: ConflictDetail = Detail.NAMESPACE,
        disabled_kinds: DisabledKinds = "",
        statement_timeout: Annotated[
            int, typer.Option(min=1, help="Seconds that a statement may run before Snowflake ends it.")
        ] = 60,
        mode: Annotated[
            Mode, typer.Option(help="ReadOnly plans into status and metrics, and sends nothing that writes.")
        ] = Mode.READ_WRITE,
        controller_rate: Rate = PER_CONTROLLER.rate,
        controller_burst: Burst = PER_CONTROLLER.burst,
        account_rate: Rate = PER_ACCOUNT.rate,
        account_burst: Burst = PER_ACCOUNT.burst,
        protect_secrets: Annotated[
            bool, typer.Option(help="Hold what ProviderConfigs log in with by a finalizer.")
        ] = True,
        field_exports: Annotated[
            bool, typer.Option("--field-exports", help="Write what FieldExports ask for into ConfigMaps and Secrets.")
        ] = False,
        sql_statements: SqlStatements = False,
        sql_statement_words: SqlStatementWords = "",
        sql_statement_denied: SqlStatementDenied = "",
        log_level: LogLevel = "info",
        log_format: LogFormat = logs.Format.JSON,
    ) -> None:
        """Reconcile the custom resources of one domain with Snowflake."""
        logs.configure(log_level, log_format)
        settings = options.settings(domain, endpoints)
        tune()
        with tracing.exported(settings.name):
            asyncio.run(
                serve(
                    domain,
                    others or {},
                    settings,
                    installation_id,
                    statement_timeout=timedelta(seconds=statement_timeout),
                    sweeps=sweeps,
                    mode=mode,
                    disabled=switches.parse(disabled_kinds),
                    budget=Limits(
                        Bucket(rate=controller_rate, burst=controller_burst),
                        Bucket(rate=account_rate, burst=account_burst),
                    ),
                    protect_secrets=protect_secrets,
                    policy=LoginPolicy(
                        allowed_hosts=tuple(allowed_hosts.split(",")),
                        workload_identity_namespaces=frozenset(workload_identity_namespaces.split(",")),
                        token_file=workload_identity_token,
                    ),
                    allowed_privileged_roles=frozenset(allowed_privileged_roles.split(",")),
                    conflict_detail=conflict_detail,
                    field_exports=field_exports,
                    statements=Policy.of(sql_statement_words, sql_statement_denied, enabled=sql_statements),
                )
            )

    typer.run(run)


async def serve(
    domain: Domain,
    others: Reconcilers,
    settings: Settings,
    installation: str,
    *,
    statement_timeout: timedelta,
    sweeps: bool,
    mode: Mode,
    disabled: frozenset[str],
    budget: Limits,
    protect_secrets: bool,
    policy: LoginPolicy,
    allowed_privileged_roles: frozenset[str],
    conflict_detail: Detail,
    field_exports: bool,
    statements: Policy,
) -> None:
    """Run the controller until SIGTERM or SIGINT. The arguments come from `start` and the command line."""
    following, inventory, attempts = Following(), Inventory(), Attempts(statement_timeout)
    read_only = mode is Mode.READ_ONLY
    kube = Kube.from_environment()
    # Locks use the membership lease duration, so a replica that takes over from a failed one soon gets its locks too.
    turns = LeaseTurns(kube, settings.namespace, settings.instance, settings.lease_duration)
    sharing = Sharing()

    def fence() -> None:
        process.member.require_active()

    def forget(key: Key) -> None:
        reconciler.forget(key)

    snowflake = Snowflake(
        installation, statement_timeout=statement_timeout, guard=Guard(turns), budget=sharing.budgets, fence=fence
    )
    async with kube, snowflake:
        watches = [
            *_watches(
                domain,
                others,
                following,
                inventory,
                Tally(settings.covers),
                attempts,
                AccountLimits(sharing.budgets, budget),
                snowflake,
                exports=field_exports and FIELD_EXPORT.resource.path in others,
            ),
            # Exclude login lock Leases. They could exceed one page, and all replicas must be listed at once.
            Watch(LEASES, namespace=settings.namespace, label_selector=f"!{TURN}", wakes=sharing.note),
        ]
        watches = [each for each in watches if each.path.kind not in disabled]
        process = Process(
            kube, settings, watches, keys=Keys(place, forget=forget), tells=sharing.tell, lost=reset_unacknowledged
        )
        configs = process.reflectors[PROVIDER_CONFIG.kind].store
        secrets = Secrets(process, following)
        services = Services(
            kube=kube,
            namespace=settings.namespace,
            manager=settings.name,
            store=ClaimStore(kube),
            snowflake=snowflake,
            providers=Providers(configs, secrets, following, policy),
            secrets=secrets,
            recorder=process.recorder,
            following=following,
            inventory=inventory,
            reflectors=process.reflectors,
            attempts=attempts,
            allowed_privileged_roles=allowed_privileged_roles,
            conflict_detail=conflict_detail,
            require_active=_refuse if read_only else fence,
            read_only=read_only,
            disabled=disabled,
            protect_secrets=protect_secrets,
            field_exports=field_exports,
            statements=statements,
        )
        reconciler = Reconciler(services)
        by_kind: dict[str, Reconcile] = {kind.name: reconciler for kind in kinds_of(domain)}
        by_kind |= {path.kind: reconciles(services) for path, reconciles in others.items()}
        beside: list[Beside] = [turns.sweeping] if sweeps else []
        if sweeps and not read_only:
            beside.append(partial(sweeping, services, settings.resync, settings.covers))
        snowflake.breakers.listen(partial(_breaker_moved, process, snowflake, verifies=PROVIDER_CONFIG.path in others))
        await process.run(
            partial(_reconcile, by_kind),
            partial(sharing.hurrying, process.member.stir),
            secrets.sweeping,
            *(partial(process.alone, each) for each in beside),
        )


def _breaker_moved(process: Process, snowflake: Snowflake, provider: str, *, verifies: bool) -> None:
    """Update the ProviderConfig's status, and resume its paused resources if the circuit breaker has closed.

    Args:
        provider: The ProviderConfig, as `<namespace>/<name>`.
        reconciles_configs: True if this controller reconciles ProviderConfigs.
    """
    if verifies:
        process.wake([(Key(PROVIDER_CONFIG.kind, *provider.split("/")), Priority.RETRY)])
    if snowflake.breakers.cause(provider) is None:
        process.release(provider)


def _refuse() -> None:
    """Reject every write statement. This is the last safeguard in ReadOnly mode."""
    raise RuntimeError("a statement that writes was about to be sent in mode ReadOnly")


async def _reconcile(by_kind: Mapping[str, Reconcile], key: Key, not_before: float) -> Result:
    return await by_kind[key.kind](key, not_before)


def _itself(found: Object) -> str:
    return str(found.key)


def _watches(
    domain: Domain,
    others: Reconcilers,
    following: Following,
    inventory: Inventory,
    tally: Tally,
    attempts: Attempts,
    limits: AccountLimits,
    snowflake: Snowflake,
    *,
    exports: bool,
) -> list[Watch]:
    """Return the watches for everything that can affect the domain's resources. Secrets are watched on demand."""

    def claims(before: Object | None, after: Object | None) -> Iterable[Wake]:
        inventory.note(before, after)
        if before is not None and (after is None or after.uid != before.uid):
            attempts.forget(before.uid)
        return following.wakes(before, after)

    def resources(before: Object | None, after: Object | None) -> Iterable[Wake]:
        tally.note(before, after)
        return following.wakes(before, after)

    def configs(before: Object | None, after: Object | None) -> Iterable[Wake]:
        limits.note(before, after)
        if before is not None and after is None:
            snowflake.forget(f"{before.namespace}/{before.name}")
        return resources(before, after)

    own = {kind.resource.path for kind in kinds_of(domain)} | others.keys()

    def of_kind(path: GroupResource, group: Callable[[Object], str]) -> Watch:
        # A FieldExport can read any status field, so exports need the full objects in the cache.
        keep = kept.content if path in own or exports else kept.referent
        return Watch(path, reconciled=path in own, wakes=resources, group=group, keep=keep, many=True)

    return [
        # Each ProviderConfig has its own group, so a hanging login and its resources do not block each other.
        Watch(PROVIDER_CONFIG.path, reconciled=PROVIDER_CONFIG.path in own, wakes=configs, group=_itself),
        *(of_kind(kind.resource.path, provider_name) for kind in KINDS.values()),
        *(
            of_kind(each.resource.path, provider_name if each.uses_provider else works_with_nothing)
            for each in UTILITIES.values()
            if domain.reads(each.domain)
        ),
        Watch(CLAIM.path, wakes=claims, keep=kept.claim, many=True),
        Watch(NAMESPACES, wakes=following.wakes, keep=kept.namespace),
    ]
