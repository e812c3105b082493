"""The ProviderConfigs that count for another namespace.

Any tenant can create a ProviderConfig, so its existence must not restrict anyone else. Only an administrator can label
a Namespace.
"""

from __future__ import annotations

from collections.abc import Iterable

from freehold.api.annotations import PLATFORM_LABEL
from freehold.kube.objects import Object


def is_platform_namespace(namespace: Object | None) -> bool:
    """Return True if a Namespace is labeled as one of the platform team. None is a missing Namespace."""
    return namespace is not None and namespace.labels.get(PLATFORM_LABEL) == "true"


def is_user_of_other_namespace(configs: Iterable[Object], namespace: str, user: str) -> bool:
    """Return True if a ProviderConfig outside `namespace` has logged in with this login name.

    Accounts are not compared. An account has several names and hosts, and only a login shows which one they mean.
    """
    return any(
        each.namespace != namespace and each.status.get("account") and each.spec.get("user", "").upper() == user.upper()
        for each in configs
    )
