"""The account that a command works on in the repository of a platform file, and the check of its context."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

from freehold.kube.errors import ApiError
from freehold.snowflake.provider.config import PROVIDER_CONFIG
from freehold_cli.library import console
from freehold_cli.library.account.expected import ExpectedAccount, expect_account, expect_account_of
from freehold_cli.library.manifests.repository import Choice, Repository, choose_repository

if TYPE_CHECKING:
    from freehold.kube.client import KubeClient
    from freehold_cli.library.account.reader import AccountReader


@dataclass(frozen=True)
class Target:
    """The result of the options that select an account. The default accepts any account.

    Attributes:
        repository: None outside of one.
        namespace: That of the selected account, or None if the command keeps the namespace of the context.
    """

    repository: Repository | None = None
    expected: ExpectedAccount = field(default_factory=ExpectedAccount)
    namespace: str | None = None

    async def check_login(self, reader: AccountReader, cluster: KubeClient | None) -> None:
        """Exit with 2 for a login to another account than that of the repository, or else of its namespace."""
        expected = self.expected
        namespace = self.repository.namespace if self.repository else None
        if cluster and namespace and not expected.name:
            configs = await list_provider_configs(cluster, namespace)
            expected = expect_account_of(configs, f"the ProviderConfigs of the namespace {namespace}")
        if error := expected.check_login(reader.session.name, reader.session.key, reader.settings.account):
            raise console.fail(error, console.EXIT_USAGE)


def choose_target(choice: Choice) -> Target:
    """Return the target of a command that logs in or reads a snapshot. Exit with 2 unless there is one account."""
    repository = choose_repository(choice)
    namespace = repository.selected_namespace(choice.env) if repository else None
    return Target(repository, expect_account(repository, choice.account), namespace)


def choose_namespace(env: str | None, namespace: str | None) -> Target:
    """Return the target of a command that only reads a cluster. Its namespace is `namespace` if that is set.

    A namespace that the platform file does not have, such as that of a team, needs no --env and is not checked.
    """
    repository = choose_repository(Choice(env, namespace, allows_other_namespace=True))
    if repository is None:
        return Target(namespace=namespace)
    expected = expect_account(repository) if repository.account.name else ExpectedAccount()
    return Target(repository, expected, namespace or repository.selected_namespace(env))


async def list_provider_configs(kube: KubeClient, namespace: str) -> Sequence[Mapping[str, Any]]:
    """Return the ProviderConfigs of a namespace, or none if they cannot be listed."""
    with suppress(ApiError):
        return [config.raw for config in await kube.list_all(PROVIDER_CONFIG.path, namespace)]
    return []


async def check_context(kube: KubeClient, target: Target) -> None:
    """Exit with 2 if all ProviderConfigs in the namespace of a target are of another account."""
    if target.expected.name and target.namespace:
        errors = [
            target.expected.check_stored(config) for config in await list_provider_configs(kube, target.namespace)
        ]
        if errors and all(errors):
            raise console.fail(errors[0], console.EXIT_USAGE)
