"""ReadOnly mode. Each reconcile is a dry run, of which only the result is written to the status."""

from __future__ import annotations

from dataclasses import replace

from freehold.api.reasons import Blocked, Reason
from freehold.kube.memory import ScratchApi
from freehold.kube.objects import Key, Object
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.snowflake.dry_run.reconciler import MAX_WAITS, DryRun, Outcome, time_to_skip
from freehold_controllers.snowflake.managed.context import Dependencies
from freehold_controllers.snowflake.managed.handlers.interface import ReconcileContext
from freehold_controllers.snowflake.managed.reconciler import ManagedReconciler


def read_only_finalizer_result() -> Blocked:
    """Return the result of a deletion that would only remove the finalizer."""
    return Blocked(Reason.READ_ONLY, "ReadOnly mode: the finalizer is kept until the controllers run in ReadWrite mode")


def build_reconciler(deps: Dependencies) -> ManagedReconciler:
    """Return the reconciler of the Snowflake kinds for the mode of a controller."""
    return ReadOnlyReconciler(deps) if deps.read_only else ManagedReconciler(deps)


class ReadOnlyReconciler(ManagedReconciler):
    """Reports what a reconcile would do."""

    def __init__(self, deps: Dependencies) -> None:
        super().__init__(deps)
        self._unfinished: dict[Key, tuple[int, DryRun]] = {}

    async def reconcile_steps(self, ctx: ReconcileContext) -> None:
        run, outcome = await self._dry_run(ctx)
        events = run.events.by_key[ctx.writer.resource.key]
        if any(each.reason in (Reason.ADOPTED, Reason.CLAIM_TRANSFERRED) for each in events):
            raise _read_only("ownership of the object is not recorded")
        if outcome.writer:
            for each in events:
                if each.type == "Warning":
                    ctx.writer.record_event(each.reason, each.message, type_="Warning")
            await ctx.writer.write_status_of(outcome.writer)

    async def finalize_steps(self, ctx: ReconcileContext) -> None:
        run, _ = await self._dry_run(ctx)
        for each in run.events.by_key[ctx.writer.resource.key]:
            if each.reason in (Reason.RELEASED, Reason.CLAIM_TRANSFERRED):
                raise _read_only(f"the finalizer is not removed. In ReadWrite mode, the Event would be: {each.message}")
        raise ReconcileError.of(read_only_finalizer_result())

    async def after_failure(self, _ctx: ReconcileContext, blocked: Blocked, /) -> Blocked:
        return blocked

    def forget(self, key: Key) -> None:
        super().forget(key)
        self._unfinished.pop(key, None)

    async def _dry_run(self, ctx: ReconcileContext) -> tuple[DryRun, Outcome]:
        """Run a resource to its end, or for one slice. Raise `ReconcileError` if it has statements or is blocked."""
        resource = ctx.writer.resource
        run, outcome = self._resume_or_start(resource), Outcome()
        run.depth = ctx.depth
        for number in range(MAX_WAITS):
            outcome = await run.run(resource.key, ctx.not_before)
            if outcome.blocked and outcome.blocked.reason is Reason.IN_PROGRESS:
                self._unfinished[resource.key] = resource.generation, run
                break
            if outcome.wait is None:
                break
            run.kube.skip(time_to_skip(outcome.wait, number))
        if outcome.writer:
            ctx.writer.copy_findings(outcome.writer)
        plan = tuple(each.redacted for each in run.recorded(resource).statements)
        if outcome.blocked:
            raise ReconcileError.of(replace(outcome.blocked, plan=plan))
        if plan:
            raise replace(_read_only("the statements in status.plan are not run"), plan=plan)
        return run, outcome

    def _resume_or_start(self, resource: Object) -> DryRun:
        """Return the dry run that the last slice of this generation left unfinished, or a new one."""
        generation, run = self._unfinished.pop(resource.key, (0, None))
        if run and generation == resource.generation:
            return run
        return DryRun(self._deps, ScratchApi(self._deps.kube))


def _read_only(detail: str) -> ReconcileError:
    return ReconcileError(Reason.READ_ONLY, f"ReadOnly mode: {detail}", keeps_ready=True)
