"""Updates of owned objects by ALTER, or by CREATE OR ALTER if it is requested and the account supports it.

Objects that must be suspended for a change are first recorded in the claim, so they are resumed even if the change
fails.
"""

from __future__ import annotations

import re

from freehold import altering, create_or_alter
from freehold.kinds.steps import Step
from freehold.lifecycle import lock_out
from freehold.lifecycle.decision import Blocked, Update
from freehold.lifecycle.foresight import create_or_alter_statement
from freehold.lifecycle.reasons import Reason
from freehold.observation import Observation
from freehold.snowflake.credentials import KeyPair
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import SnowflakeError
from freehold_controllers.reconciler import standstill
from freehold_controllers.reconciler.holding import ClaimHandle
from freehold_controllers.reconciler.managed import ManagedResource
from freehold_controllers.reconciler.outcome import ReconcileError, raise_if_blocked
from freehold_controllers.reconciler.remote import ExternalClient
from freehold_controllers.reconciler.services import Dependencies

_UNSUPPORTED_ERROR_CLASSES = frozenset({ErrorClass.SYNTAX, ErrorClass.UNSUPPORTED})


def _is_create_or_alter_unsupported(error: SnowflakeError, object_type: str, decision: Update) -> bool:
    """Return True if the error shows that the account does not support CREATE OR ALTER for the object type.

    A redefinition can also fail because of one clause. The message then names that clause after the object type, and
    the error does not apply to other objects.
    """
    pattern = rf"CREATE OR ALTER(?! {object_type} \w)|unexpected '(?:OR|ALTER)'"
    return error.error_class in _UNSUPPORTED_ERROR_CLASSES and (
        not create_or_alter.requires_create_or_alter(decision.diffs)
        or re.search(pattern, error.message, re.IGNORECASE) is not None
    )


def update_lockout_blocker(client: ExternalClient, decision: Update) -> Blocked | None:
    """Return a blocker if the update would lock Freehold out of the account, otherwise None."""
    credential = client.settings.credential
    fingerprint = credential.fingerprint if isinstance(credential, KeyPair) else None
    return lock_out.check_update_lockout(client.kind, client.target, decision.diffs, client.user, fingerprint)


async def update(
    deps: Dependencies,
    managed: ManagedResource,
    client: ExternalClient,
    handle: ClaimHandle,
    observed: Observation,
    decision: Update,
) -> None:
    """Send the statements that bring an object in line with its spec.

    If the object is dropped just before a CREATE OR ALTER, the statement creates a new instance. Freehold treats that
    instance as foreign and never alters or drops it.

    Args:
        observed: The observation that the decision was based on.

    Raises:
        ReconcileError: The update is blocked, or the object was replaced in the meantime.
        SnowflakeError: A statement failed or its outcome is unknown.
    """
    kind, spec = managed.kind, managed.spec
    raise_if_blocked(update_lockout_blocker(client, decision))
    account = handle.spec.identity.account.key
    steps = altering.build_alter(kind, client.target, spec, observed, decision.diffs)
    statement = create_or_alter_statement(kind, client.target, spec, observed, decision)
    if statement is not None and (account, kind.object_type) not in deps.create_or_alter_unsupported:
        # If the response is lost, the in-flight period starts no earlier than now.
        deps.in_flight.begin(handle.uid, "CREATE OR ALTER")
        try:
            with client.explain_owner_errors(observed):
                await client.run_steps((Step(statement),), observed)
        except (ReconcileError, SnowflakeError) as error:
            outcome_known = isinstance(error, ReconcileError) or error.outcome_known
            if outcome_known:
                deps.in_flight.finish(handle.uid, "CREATE OR ALTER")
            if isinstance(error, ReconcileError) or not _is_create_or_alter_unsupported(
                error, kind.object_type, decision
            ):
                raise
            deps.create_or_alter_unsupported.add((account, kind.object_type))
            if create_or_alter.requires_create_or_alter([each for each in decision.diffs if each.reset]):
                # ALTER cannot reset these fields, and a partial update would stop tracking them. The next reconcile
                # reports what is needed.
                message = f"{client.target} can't be redefined: the account has no CREATE OR ALTER {kind.object_type}"
                raise ReconcileError(Blocked(Reason.RECONCILE_ERROR, message, retryable=True)) from error
        else:
            deps.in_flight.finish(handle.uid, "CREATE OR ALTER")
            return
    already_suspended = handle.spec.suspended or ()
    await handle.record_suspended((*already_suspended, *standstill.suspended_names(steps)))
    with client.explain_owner_errors(observed):
        await client.run_steps(steps, observed)
    # If a step fails, the names stay in the claim and the next reconcile resumes the objects.
    await handle.record_suspended(already_suspended)
