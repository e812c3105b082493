"""Updates of owned objects by ALTER, or by CREATE OR ALTER if it is requested and the account supports it.

Objects that must be suspended for a change are first recorded in the claim, so they are resumed even if the change
fails.
"""

from __future__ import annotations

import re

from freehold import altering, create_or_alter
from freehold.kinds.steps import Step
from freehold.lifecycle import lock_out
from freehold.lifecycle.decision import Stop, Update
from freehold.lifecycle.foresight import as_a_whole
from freehold.lifecycle.reasons import Reason
from freehold.observation import Observation
from freehold.snowflake.credentials import KeyPair
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import SnowflakeError
from freehold_controllers.reconciler import standstill
from freehold_controllers.reconciler.holding import Holding
from freehold_controllers.reconciler.managed import Managed
from freehold_controllers.reconciler.outcome import Stopped, require
from freehold_controllers.reconciler.remote import Remote
from freehold_controllers.reconciler.services import Services

_LACKS = frozenset({ErrorClass.SYNTAX, ErrorClass.UNSUPPORTED})


def _tells_of_lack(error: SnowflakeError, object_type: str, decided: Update) -> bool:
    """Return True if the error shows that the account does not support CREATE OR ALTER for the object type.

    A redefinition can also fail because of one clause. The message then names that clause after the object type, and
    the error does not apply to other objects.
    """
    itself = rf"CREATE OR ALTER(?! {object_type} \w)|unexpected '(?:OR|ALTER)'"
    return error.error_class in _LACKS and (
        not create_or_alter.redefines(decided.differences)
        or re.search(itself, error.message, re.IGNORECASE) is not None
    )


def lock_out_by(remote: Remote, decided: Update) -> Stop | None:
    """Return a blocker if the update would lock Freehold out of the account, otherwise None."""
    credential = remote.settings.credential
    fingerprint = credential.fingerprint if isinstance(credential, KeyPair) else None
    return lock_out.by_update(remote.kind, remote.target, decided.differences, remote.user, fingerprint)


async def update(
    services: Services, managed: Managed, remote: Remote, holding: Holding, seen: Observation, decided: Update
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
    require(lock_out_by(remote, decided))
    account = holding.spec.identity.account.key
    steps = altering.alter(kind, remote.target, spec, seen, decided.differences)
    whole = as_a_whole(kind, remote.target, spec, seen, decided)
    if whole is not None and (account, kind.object_type) not in services.lacking:
        # If the response is lost, the in-flight period starts no earlier than now.
        services.attempts.begin(holding.uid, "CREATE OR ALTER")
        try:
            with remote.as_owner(seen):
                await remote.take_all((Step(whole),), seen)
        except (Stopped, SnowflakeError) as error:
            known = isinstance(error, Stopped) or error.outcome_known
            if known:
                services.attempts.over(holding.uid, "CREATE OR ALTER")
            if isinstance(error, Stopped) or not _tells_of_lack(error, kind.object_type, decided):
                raise
            services.lacking.add((account, kind.object_type))
            if create_or_alter.redefines([each for each in decided.differences if each.reset]):
                # ALTER cannot reset these fields, and a partial update would stop tracking them. The next reconcile
                # reports what is needed.
                told = f"{remote.target} can't be redefined: the account has no CREATE OR ALTER {kind.object_type}"
                raise Stopped(Stop(Reason.RECONCILE_ERROR, told, soon=True)) from error
        else:
            services.attempts.over(holding.uid, "CREATE OR ALTER")
            return
    by_caller = holding.spec.suspended or ()
    await holding.suspend((*by_caller, *standstill.of(steps)))
    with remote.as_owner(seen):
        await remote.take_all(steps, seen)
    # If a step fails, the names stay in the claim and the next reconcile resumes the objects.
    await holding.suspend(by_caller)
