"""Creates objects of every kind and imports them. Adopting the manifests must change nothing."""

from __future__ import annotations

import pytest

from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.model.kind import Kind
from freehold_cli.library.account.selection import Selection
from tests.reliability.properties.environment import PropertyEnvironment
from tests.reliability.properties.generators.schemas import spec_node
from tests.reliability.properties.lifecycles import Lifecycle
from tests.reliability.properties.round_trips import (
    IMPORTED_KINDS,
    RoundTripRunner,
    assert_adopted_unchanged,
    import_account,
    is_about_hidden_value,
)


@pytest.mark.matrix
@pytest.mark.parametrize("kind", IMPORTED_KINDS, ids=lambda kind: kind.name)
async def test_sample_and_random_spec_are_adopted_unchanged(env: PropertyEnvironment, kind: Kind) -> None:
    runner = RoundTripRunner()
    await runner.run_sample(env, kind)
    assert runner.completed or runner.failures, runner.rejected
    await runner.run_random(env, kind, kind.name, list(spec_node(kind.name).fields)[::2])
    assert not runner.failures, runner.failures[0]


async def test_api_integration_is_imported_with_its_oauth_client(env: PropertyEnvironment) -> None:
    kind = KINDS["APIIntegration"]
    client = {"type": "OAUTH2", "authorizationEndpoint": "https://a/a", "tokenEndpoint": "https://a/t", "clientId": "c"}
    spec = {"name": "OWN_GIT", "apiProvider": "git_https_api", "apiAllowedPrefixes": ["https://a/"]}
    secret = {"clientSecret": {"name": "texts", "key": "benign"}}
    env.reset()
    await Lifecycle(env, kind).create({**spec, "apiUserAuthentication": client | secret})
    created = env.accounts.snapshot()
    env.reset()
    env.accounts.restore(created)
    result = await import_account(env, Selection(kinds=frozenset([kind.name])))
    (imported,) = (each for each in result.resources if each.spec["name"] == "OWN_GIT")
    assert imported.spec["apiUserAuthentication"].items() > client.items()
    assert not any("apiKey" in note or "oauth_grant" in note for note in imported.notes)
    await assert_adopted_unchanged(env, [imported])


@pytest.mark.parametrize("fields", [{}, {"resource": "https://a/", "allowedScopes": ["a"]}], ids=["bare", "resource"])
async def test_mcp_integration_without_a_secret_is_adopted_unchanged(
    env: PropertyEnvironment, fields: dict[str, object]
) -> None:
    client = {"type": "OAUTH2", "authorizationEndpoint": "https://a/a", "tokenEndpoint": "https://a/t", "clientId": "c"}
    runner = RoundTripRunner()
    await runner.run_sample(
        env,
        KINDS["APIIntegration"],
        apiProvider="external_mcp",
        allowedAuthenticationSecrets=None,
        mcpAuthentication=client | {"clientAuthMethod": "NONE"} | fields,
    )
    assert runner.completed, runner


async def test_whole_account_is_adopted_unchanged_by_a_new_cluster(env: PropertyEnvironment) -> None:
    env.reset()
    cluster = PropertyEnvironment()
    cluster.accounts.restore(env.accounts.snapshot())
    result = await import_account(cluster, Selection(kinds=frozenset(KINDS)))
    # A spec cannot allow the prefix `https://`.
    assert [each.source for each in result.failures if not is_about_hidden_value(each)] == [
        "api integration SCORING_API",
    ]
    await assert_adopted_unchanged(cluster, result.resources)


@pytest.mark.parametrize(
    ("name", "fields"),
    [
        ("ExternalOAuthIntegration", {"allowedRoleRefs": None, "blockedRoles": ["ANALYST"]}),
        ("OAuthIntegrationForCustomClients", {"oauthUseSecondaryRoles": "IMPLICIT"}),
        ("SCIMIntegration", {"scimClient": "AZURE", "syncPassword": None}),
    ],
)
async def test_default_that_conflicts_with_another_field_is_not_imported(
    env: PropertyEnvironment, name: str, fields: dict[str, object]
) -> None:
    runner = RoundTripRunner()
    await runner.run_sample(env, KINDS[name], **fields)
    assert runner.completed, runner
