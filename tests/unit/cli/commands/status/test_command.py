"""Tests of the output, exit codes, permissions and watches of `freehold status`."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncGenerator
from contextlib import aclosing
from datetime import timedelta
from typing import Any

import pytest

from freehold.api.annotations import CONTROLLER_LABEL, WATCH_NAMESPACES_ANNOTATION
from freehold.api.resource import ResourceType
from freehold.kube.errors import ApiError, Forbidden, NotServed, Unavailable
from freehold.kube.objects import LEASES, NAMESPACES, Key, Object, WatchEvent
from freehold_cli.commands.status.command import watch_summaries
from freehold_cli.library.status.output import Screen, render
from freehold_cli.library.status.remedies import REMEDIES
from freehold_cli.library.status.state import TIME_LIMITS, TYPES, ResourceState, Severity, Symptom, state_of
from freehold_cli.library.status.summary import EXPIRES_SOON, NO_CONTROLLER, NOT_READABLE, Estate, summarize
from tests.harness.fakes.clock import START_TIME
from tests.unit.cli.cluster import CliCluster

FORBIDDEN = Forbidden(403, "Forbidden", "forbidden")


def put(
    cluster: CliCluster, key: str, *conditions: str, waiting_for: dict[str, str] | None = None, **metadata: Any
) -> Object:
    """Store the resource `Kind namespace/name` with conditions of the form `Type Status Reason message`."""
    kind, namespace, name = key.replace("/", " ").split()
    common = {"observedGeneration": 1, "lastTransitionTime": START_TIME.isoformat()}
    fields = ("type", "status", "reason", "message")
    parsed = [
        {**common, **dict(zip(fields, each.split(" ", 3), strict=True))}
        for each in ("Ready True Available ok", *conditions)
    ]
    status: dict[str, Any] = {"conditions": list({each["type"]: each for each in parsed}.values())}
    if waiting_for:
        status["waitingFor"] = waiting_for
    return cluster.kube.put(TYPES[kind], name, namespace, metadata={"generation": 1, **metadata}, status=status)


def renew_lease(cluster: CliCluster, namespaces: str = "") -> None:
    metadata = {
        "labels": {CONTROLLER_LABEL: "freehold-account"},
        "annotations": {WATCH_NAMESPACES_ANNOTATION: namespaces},
    }
    spec = {"holderIdentity": "r", "leaseDurationSeconds": 15, "renewTime": cluster.kube.clock.isoformat()}
    for name in ("freehold-account", "replica"):
        cluster.kube.put(LEASES, name, "freehold", metadata=metadata, spec=spec)


def fail_lists(cluster: CliCluster, error: ApiError, *plurals: str) -> None:
    def before_request(verb: str, plural: str, _name: str) -> None:
        if verb == "list" and (plural in plurals or not plurals):
            raise error

    cluster.kube.before_request = before_request


@pytest.fixture(autouse=True)
def healthy(cluster: CliCluster) -> None:
    renew_lease(cluster)
    cluster.kube.put(NAMESPACES, "default")
    for namespace in ("a", "b"):
        cluster.kube.put(NAMESPACES, namespace)
        put(cluster, f"ProviderConfig {namespace}/default")


@pytest.mark.parametrize(
    ("condition", "code"),
    [
        ("Synced True ReconcileSuccess m", 0),
        ("Synced False ReconcilePaused m", 0),
        ("Notice True PrivilegeNotSupported m", 0),
        ("Synced False ReconcileError m", 1),
        ("Ready False OfANewerRelease m", 1),
        ("RevokePending True PrivilegeNotRevoked m", 3),
        ("Ready False InProgress m", 3),
    ],
)
def test_exit_code_follows_the_worst_problem(cluster: CliCluster, condition: str, code: int) -> None:
    put(cluster, "Database a/d", condition)
    assert cluster.run("status", "-A").exit_code == code


def test_each_notice_is_a_symptom_with_its_own_reason(cluster: CliCluster) -> None:
    resource = put(cluster, "RoleAccess a/r", "Notice True NoMatch both messages")
    notices = [{"reason": "NoMatch", "message": "first"}, {"reason": "GrantedAtResync", "message": "second"}]
    state = state_of(Object({**resource.raw, "status": {**resource.status, "notices": notices}}))
    assert state.symptoms == (
        Symptom(Severity.NOTICE, "NoMatch", "first", START_TIME),
        Symptom(Severity.NOTICE, "GrantedAtResync", "second", START_TIME),
    )


def test_each_resource_with_lockouts_has_a_line(cluster: CliCluster) -> None:
    for name in ("ann", "bob"):
        put(cluster, f"User a/{name}", "DriftDetected True DriftDetected m")
        cluster.kube.objects["users", "a", name]["status"]["lockouts"] = ["disabled", "rsaPublicKey"]
    result = cluster.run("status", "-n", "a")
    assert result.exit_code == 3
    assert "warning: LockoutKept" in result.stdout
    assert "  User a/ann: not reverted: disabled, rsaPublicKey\n  User a/bob: not reverted" in result.stdout
    assert "→ If it is intended, change the manifest to match" in result.stdout


@pytest.mark.parametrize("synced", ["ChangedExternally m", "ReconcilePaused p", "MissingPrivilege p"])
def test_change_that_may_protect_less_is_an_error_and_no_lockout(cluster: CliCluster, synced: str) -> None:
    put(cluster, "MaskingPolicy a/mask", f"Synced False {synced}", "DriftDetected True ChangedExternally body is VAL")
    result = cluster.run("status", "-n", "a")
    assert (result.exit_code, result.stdout.count("ChangedExternally")) == (1, 1)
    assert "error: ChangedExternally" in result.stdout
    assert "LockoutKept" not in result.stdout


def test_pause_is_listed_with_its_age_also_for_a_tenant(cluster: CliCluster) -> None:
    config = {"kind": "ProviderConfig", "namespace": "a", "name": "default", "reason": "ReconcilePaused"}
    for name in ("d", "e"):
        put(cluster, f"Database b/{name}", "Synced False ReconcilePaused m", waiting_for=config)
    since = START_TIME - timedelta(hours=50)
    cluster.kube.objects["providerconfigs", "a", "default"]["status"]["pausedSince"] = since.isoformat()
    result = cluster.run("status", "-n", "b")
    assert result.exit_code == 0
    assert "  ProviderConfig a/default: paused for 2d\n    blocks Database b/d, Database b/e\n" in result.stdout


def test_edit_that_waits_for_a_pause_is_named(cluster: CliCluster) -> None:
    put(cluster, "Database b/edited", "Ready False ReconcilePaused m", "Synced False ReconcilePaused m")
    put(cluster, "Database b/same", "Ready True Available m", "Synced False ReconcilePaused m")
    output = cluster.run("status", "-n", "b").stdout
    assert "Database b/edited: its spec is not applied until the pause ends" in output
    assert "b/same" not in output


@pytest.mark.parametrize(("option", "namespace"), [("-A", "a"), ("-na", "a"), ("-na", "b")])
def test_dependency_is_not_readable_only_if_its_list_fails(cluster: CliCluster, option: str, namespace: str) -> None:
    deleted = {"kind": "RoleAccess", "namespace": namespace, "name": "gone"}
    put(cluster, "AccountRole a/r", "Ready False Deleting waits for it", waiting_for=deleted)
    output = cluster.run("status", option).stdout
    assert NOT_READABLE not in output
    assert "AccountRole a/r: waits for it" in output

    fail_lists(cluster, FORBIDDEN, TYPES["RoleAccess"].plural)
    output = cluster.run("status", option).stdout
    assert NOT_READABLE in output
    assert f"RoleAccess {namespace}/gone: is not ready" in output


def test_wait_for_future_grants_is_only_pending(cluster: CliCluster) -> None:
    state = state_of(put(cluster, "RoleAccess a/r", "Synced False FutureGrantsPending m"))
    assert state.blocker is not None
    assert state.blocker.severity is Severity.PENDING


def test_grace_period_of_a_revoke_is_only_pending(cluster: CliCluster) -> None:
    waiting = "RevokePending True GracePeriod not revoked yet"
    assert state_of(put(cluster, "RoleAccess a/r", "Synced False GracePeriod m", waiting)).symptoms == ()
    paused = state_of(put(cluster, "RoleAccess a/p", "Synced False ReconcilePaused m", waiting))
    assert [each.severity for each in paused.symptoms] == [Severity.PENDING]


@pytest.mark.parametrize(
    ("option", "error", "plurals", "expected"),
    [
        ("-ntypo", FORBIDDEN, ["claims"], "namespace typo not found"),
        ("--verbose", FORBIDDEN, ["claims"], "namespace default has no Freehold resources"),
        ("-na", FORBIDDEN, ["users"], "you may not read User in namespace a"),
        ("-A", NotServed(404, "", ""), [], "none of Freehold's CRDs"),
        ("-A", Unavailable(500, "", "broken"), ["users"], "User is missing or outdated: broken"),
        ("-A", Unavailable(500, "", "broken"), ["leases"], "cannot read Leases"),
    ],
)
def test_incomplete_answer_is_never_a_success(
    cluster: CliCluster, option: str, error: ApiError, plurals: list[str], expected: str
) -> None:
    fail_lists(cluster, error, *plurals)
    result = cluster.run("status", option)
    assert (result.exit_code, expected in result.output, "No resource reports" in result.output) == (2, True, False)


def test_kind_without_crd_is_no_problem(cluster: CliCluster) -> None:
    fail_lists(cluster, NotServed(404, "", ""), "users")
    assert cluster.json("status", "-A")["exitCode"] == 0


def test_resource_without_running_controller_is_not_ready(cluster: CliCluster) -> None:
    renew_lease(cluster, "a")
    assert "no running account controller watches namespace b" in cluster.run("status", "-A").stdout
    put(cluster, "Database a/edited", generation=2)
    cluster.kube.advance(timedelta(seconds=16))
    document = cluster.json("status", "-A")
    assert ([each["reason"] for each in document["problems"]], document["total"]["failing"]) == ([NO_CONTROLLER], 3)


def test_lease_of_a_tenant_is_ignored(cluster: CliCluster) -> None:
    metadata = {"labels": {CONTROLLER_LABEL: "freehold-account"}}
    cluster.kube.put(LEASES, "forged", "a", metadata=metadata, spec={"holderIdentity": "r"})
    assert cluster.run("status", "-A").exit_code == 0
    spec = {"holderIdentity": "r", "leaseDurationSeconds": 3600, "renewTime": cluster.kube.clock.isoformat()}
    cluster.kube.put(LEASES, "forged", "a", metadata=metadata, spec=spec)
    cluster.kube.advance(timedelta(seconds=16))
    assert NO_CONTROLLER in cluster.run("status", "-A").stdout


def test_time_in_managed_fields_may_be_out_of_range(cluster: CliCluster) -> None:
    entry = {"time": "0000-01-01T00:00:00Z", "fieldsV1": {"f:spec": {}}}
    put(cluster, "Database a/d", generation=2, managedFields=[entry])
    assert "NotReconciled" in cluster.run("status", "-A").stdout


def test_deletion_names_foreign_finalizer(cluster: CliCluster) -> None:
    put(cluster, "Database a/d", deletionTimestamp="2020-01-01T00:00:00Z", finalizers=["example.com/backup"])
    result = cluster.run("status", "-na")
    assert (result.exit_code, "example.com/backup" in result.stdout) == (1, True)


@pytest.mark.parametrize(
    ("remedies", "is_shown"), [(["Use another name."], False), (["Use another name.", ""], True), ([""], True)]
)
def test_general_remedy_is_shown_if_a_status_has_none(remedies: list[str], is_shown: bool) -> None:
    states = []
    for index, remedy in enumerate(remedies):
        symptom = Symptom(Severity.ERROR, "R", f'user "a. Use {index}" exists. {remedy}', remedy=remedy)
        states.append(ResourceState(Key("User", "a", str(index)), symptom))
    summary = summarize(Estate(states), START_TIME)
    assert any("→" in each for each in render(summary, Screen(120, 50))) == is_shown
    assert any("→" in each for each in render(summary, None))


def test_provider_config_is_named_first_in_an_outage(cluster: CliCluster) -> None:
    for key in ("AccountRole a/r", "Database a/d", "ProviderConfig a/default"):
        put(cluster, key, "Ready False CircuitOpen m")
    assert "ProviderConfig a/default, AccountRole a/r and 1 more: m" in cluster.run("status", "-na").stdout


def test_cycle_is_one_cause(cluster: CliCluster) -> None:
    for name, other in ("xy", "yx", "zy"):
        waiting_for = {"kind": "Database", "namespace": "a", "name": other}
        put(cluster, f"Database a/{name}", f"Ready False DependencyNotReady {name}", waiting_for=waiting_for)
    (problem,) = cluster.json("status", "-na")["problems"]
    assert [[key["name"] for key in each["blocked"]] for each in problem["causes"]] == [["y", "z"]]


def test_name_in_a_message_is_no_dependency(cluster: CliCluster) -> None:
    put(cluster, "Database a/other", "Ready False TerminalError m")
    message = 'table "Database a/other is not ready: TerminalError" does not exist'
    assert state_of(put(cluster, "Schema a/s", f"Ready False DependencyNotReady {message}")).dependency is None


def test_wait_of_an_earlier_generation_is_no_dependency(cluster: CliCluster) -> None:
    waiting_for = {"kind": "Database", "namespace": "a", "name": "old"}
    edited = put(cluster, "Schema a/s", "Ready False DependencyNotReady m", waiting_for=waiting_for, generation=2)
    assert state_of(edited).dependency is None


def test_markup_and_control_sequences_have_no_effect(cluster: CliCluster) -> None:
    put(cluster, "Database a/d", "Ready False X\x1b[2J [/red]\x1b[2J\nforged")
    output = cluster.run("status", "-na").stdout
    assert (output.count(r"\x1b[2J"), r"[/red]\x1b[2J forged" in output) == (2, True)


@pytest.mark.parametrize("screen", [Screen(80, 22), Screen(120, 50)])
def test_hundreds_of_namespaces_and_problems_fit_one_screen(screen: Screen) -> None:
    states = [
        ResourceState(Key("Database", f"team-{each}", "d"), Symptom(Severity.ERROR, f"R{each % 60}", f"{each} " * 200))
        for each in range(300)
    ]
    summary = summarize(Estate(states, retained=()), START_TIME)
    lines = render(summary, screen)
    assert screen.fits(lines)
    assert "more problems" in "".join(map(str, lines))
    assert sum("Database team-" in each for each in render(summary, None)) == len(states)


def test_reasons_in_the_code_have_documented_remedies() -> None:
    assert {*TIME_LIMITS, NO_CONTROLLER, NOT_READABLE, EXPIRES_SOON} <= {
        reason for page in REMEDIES.values() for reason in page
    }


async def test_watch_survives_a_disconnect_without_listing_again(
    cluster: CliCluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    events, requests = asyncio.Queue[WatchEvent | ApiError](), list[object]()

    async def watch(path: ResourceType, *_: object, **__: object) -> AsyncGenerator[WatchEvent, None]:
        if path.kind != "Database":
            await asyncio.Event().wait()
        while isinstance(event := await events.get(), WatchEvent):
            yield event
        raise event

    monkeypatch.setattr(cluster.kube, "watch", watch)
    async with asyncio.timeout(60), aclosing(watch_summaries(cluster.kube, "a")) as summaries:
        first = await anext(summaries)
        cluster.kube.before_request = lambda *request: requests.append(request)
        database = put(cluster, "Database a/d", "Ready False TerminalError m")
        events.put_nowait(WatchEvent("ADDED", database))
        assert (await anext(summaries)).total["failing"] == 1
        events.put_nowait(Unavailable(0, "", "connection lost"))
        stale = await anext(summaries)
        assert (stale.total["failing"], "connection lost" in stale.incomplete[0]) == (1, True)
        events.put_nowait(WatchEvent("DELETED", database))
        assert await anext(summaries) == first
    assert requests == []
