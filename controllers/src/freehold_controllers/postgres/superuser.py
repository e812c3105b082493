from __future__ import annotations

from freehold.kube.objects import SECRETS
from freehold.postgres import credentials
from freehold.postgres.cluster_status import ClusterResources
from freehold.postgres.common import KeySelector
from freehold.postgres.credentials import SUPERUSER
from freehold.postgres.normal_form import METADATA, Struct
from freehold_controllers.postgres.cluster_pass import Pass
from freehold_controllers.postgres.objects import Undone, by_owner
from freehold_controllers.postgres.report import Verdict

SECRETS_READY = "SecretsReady"

_FIELDS = Struct({"metadata": METADATA})
"""Only metadata is compared. The data is never rewritten."""


async def step(run: Pass) -> None:
    """Create the superuser Secret, or validate the user-provided one.

    Raises:
        ReconcileError: The Secret cannot be used.
    """
    resources = run.report.before.resources or ClusterResources()
    published = resources.super_user_secret_ref
    name = credentials.superuser_secret(run.spec, published.name if published else None, run.names)
    run.superuser_secret = name
    if run.spec.password_config:
        await run.services.follow_secret(run.key, run.owner.namespace, name)
        live = await run.objects.get(SECRETS, name, run.owner.namespace)
        if unusable := credentials.flaw(name, live, SUPERUSER):
            raise Undone(unusable.flaw, str(unusable))
    else:
        run.follow(SECRETS.kind, name)
        wanted = credentials.generated(name, SUPERUSER, credentials.password(run.services.random), run.owner)
        await run.objects.bring_about(SECRETS, wanted, _FIELDS, by_owner(run.owner))
    selector = KeySelector(name=name, key="password")
    run.report.note(resources=resources.model_copy(update={"super_user_secret_ref": selector}))
    run.report.say(SECRETS_READY, Verdict(holds=True, reason="SuperUserSecretReady", message=f"Secret {name} is there"))
