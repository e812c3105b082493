from __future__ import annotations

from freehold.kube.objects import SECRETS
from freehold.postgres.api.cluster import ClusterResources
from freehold.postgres.api.common import SUPERUSER, KeySelector
from freehold.postgres.cnpg import secrets
from freehold.postgres.cnpg.diff import METADATA, Struct
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.postgres.children import child_ownership
from freehold_controllers.postgres.cluster.context import ClusterReconcileContext

SECRETS_READY = "SecretsReady"

_SUPERUSER_SECRET_FIELDS = Struct({"metadata": METADATA})
"""Only metadata is compared. The data is never rewritten."""


async def reconcile_superuser_secret(ctx: ClusterReconcileContext) -> None:
    """Create the superuser Secret, or validate the user-provided one.

    Raises:
        ReconcileError: The Secret cannot be used.
    """
    resources = ctx.status.before.resources or ClusterResources()
    published = resources.super_user_secret_ref
    name = secrets.superuser_secret_name(ctx.spec, published.name if published else None, ctx.names)
    ctx.superuser_secret = name
    if ctx.spec.password_config:
        await ctx.deps.watch_secret(ctx.key, ctx.owner.namespace, name)
        live = await ctx.children.get(SECRETS, name, ctx.owner.namespace)
        if unusable := secrets.check_secret(name, live, SUPERUSER):
            raise ReconcileError(unusable.problem, str(unusable))
    else:
        ctx.watch(SECRETS.kind, name)
        desired = secrets.build_password_secret(name, SUPERUSER, secrets.generate_password(ctx.deps.random), ctx.owner)
        await ctx.children.ensure(SECRETS, desired, _SUPERUSER_SECRET_FIELDS, child_ownership(ctx.owner))
    selector = KeySelector(name=name, key="password")
    ctx.status.update(resources=resources.model_copy(update={"super_user_secret_ref": selector}))
    ctx.status.set_true(SECRETS_READY, "SuperUserSecretReady", f"Secret {name} is there")
