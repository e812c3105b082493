from __future__ import annotations

from freehold.kinds.account.providerconfig import PROVIDER_CONFIG
from freehold.kinds.kind import Domain
from freehold_controllers.account.providerconfig import ProviderConfigReconciler
from freehold_controllers.controller import start


def account_main() -> None:
    """Run the `freehold-account` controller."""
    start(Domain.ACCOUNT, {PROVIDER_CONFIG.path: ProviderConfigReconciler}, collects_garbage=True)
