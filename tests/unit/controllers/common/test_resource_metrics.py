"""Tests for the gauges that count resources by condition."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import permutations

from freehold.kube.objects import Object
from freehold.telemetry.metrics import REGISTRY
from freehold_controllers.common.metrics import ResourceMetrics

USERS = {"resource_namespace": "n", "kind": "User"}


def resource(status: str = "", reason: str = "") -> Object:
    conditions = [{"type": "Synced", "status": "True", "reason": "ReconcileSuccess"}]
    if status:
        conditions.append({"type": "Ready", "status": status, "reason": reason})
    return Object({"kind": "Warehouse", "metadata": {"name": "w"}, "status": {"conditions": conditions}})


def series() -> Iterator[tuple[str, str, float]]:
    for family in REGISTRY.collect():
        if family.name == "freehold_resources":
            yield from ((each.labels["ready"], each.labels["reason"], each.value) for each in family.samples)


def test_resource_is_counted_by_ready_condition_until_deleted() -> None:
    metrics, new, failed, ready = (
        ResourceMetrics(),
        resource(),
        resource("False", "TerminalError"),
        resource("True", "Available"),
    )

    metrics.on_change(None, new)
    metrics.on_change(None, new)
    assert list(series()) == [("", "", 2)]
    metrics.on_change(new, failed)
    metrics.on_change(new, ready)
    assert sorted(series()) == [("False", "TerminalError", 1), ("True", "Available", 1)]
    metrics.on_change(failed, None)
    assert list(series()) == [("True", "Available", 1)]


def test_unknown_reason_creates_no_series() -> None:
    ResourceMetrics().on_change(None, resource("False", "WrittenByAStranger"))

    assert list(series()) == [("", "", 1)]


def test_postgres_reasons_are_counted() -> None:
    ResourceMetrics(other_reasons={"PostgresCluster"}).on_change(
        None, Object({"kind": "PostgresCluster", "metadata": {}, "status": resource("False", "CNPGDiskFull").status})
    )

    assert list(series()) == [("False", "CNPGDiskFull", 1)]


def test_resources_of_another_installation_are_not_counted() -> None:
    ResourceMetrics(lambda _: False).on_change(None, resource())

    assert list(series()) == []


def test_drift_is_counted_while_it_lasts() -> None:
    condition = {"type": "DriftDetected", "status": "True", "reason": "DriftDetected"}
    metrics, drifted = (
        ResourceMetrics(),
        Object({"kind": "Warehouse", "metadata": {}, "status": {"conditions": [condition]}}),
    )

    for before, after, count in (None, drifted, 1), (drifted, resource(), None):
        metrics.on_change(before, after)
        assert (
            REGISTRY.get_sample_value("freehold_drifted_resources", {"resource_namespace": "", "kind": "Warehouse"})
            == count
        )


def user(name: str, **status: object) -> Object:
    return Object({"kind": "User", "metadata": {"namespace": "n", "name": name}, "status": status})


def test_lockouts_are_counted_while_they_last() -> None:
    metrics = ResourceMetrics()
    locked_out = user("ann", lockouts=["disabled", "password"])

    for before, after, count in (None, locked_out, 1), (locked_out, user("ann"), None):
        metrics.on_change(before, after)
        assert REGISTRY.get_sample_value("freehold_resources_with_lockouts", USERS) == count


def test_change_that_may_protect_less_is_counted_and_is_no_lockout() -> None:
    metrics = ResourceMetrics()
    changed = user("ann", conditions=[{"type": "DriftDetected", "status": "True", "reason": "ChangedExternally"}])

    for before, after, count in (None, changed, 1), (changed, user("ann"), None):
        metrics.on_change(before, after)
        assert REGISTRY.get_sample_value("freehold_resources_changed_externally", USERS) == count
        assert REGISTRY.get_sample_value("freehold_resources_with_lockouts", USERS) is None


def test_oldest_pause_is_exported_until_it_ends() -> None:
    metrics = ResourceMetrics()
    old = user("ann", pausedSince="1970-01-01T00:01:00Z")
    new = user("bob", pausedSince="1970-01-01T00:02:00Z")

    for before, after, since in (None, old, 60), (None, new, 60), (old, user("ann"), 120), (new, None, None):
        metrics.on_change(before, after)
        assert REGISTRY.get_sample_value("freehold_oldest_pause_timestamp_seconds", USERS) == since


def blocked(key: str, reason: str, awaited: str = "", condition: str = "Ready") -> Object:
    """Return a resource whose condition is False. `key` and `awaited` are `kind/namespace/name`."""
    kind, namespace, name = key.split("/")
    status: dict[str, object] = {"conditions": [{"type": condition, "status": "False", "reason": reason}]}
    if awaited:
        status["waitingFor"] = dict(zip(("kind", "namespace", "name"), awaited.split("/"), strict=True))
    return Object({"kind": kind, "metadata": {"namespace": namespace, "name": name}, "status": status})


def root_causes(*resources: Object) -> dict[tuple[str, str], float]:
    metrics = ResourceMetrics()
    for each in resources:
        metrics.on_change(None, each)
    (family,) = (each for each in REGISTRY.collect() if each.name == "freehold_blocked_resources")
    return {(each.labels["resource_namespace"], each.labels["reason"]): each.value for each in family.samples}


def test_blocked_resources_count_for_their_root_cause_in_any_order() -> None:
    chain = (
        blocked("Table/a/t", "DependencyNotReady", "Schema/a/s"),
        blocked("Schema/a/s", "DependencyNotReady", "ProviderConfig/platform/p", "Synced"),
        blocked("Schema/b/s", "DependencyNotReady", "ProviderConfig/platform/p"),
        blocked("ProviderConfig/platform/p", "PingFailed"),
    )
    for order in permutations(chain):
        assert root_causes(*order) == {("platform", "PingFailed"): 4}


def test_reference_cycle_is_one_root_cause() -> None:
    first = blocked("View/a/v", "DependencyNotReady", "View/a/w")
    second = blocked("View/a/w", "DependencyNotReady", "View/a/v")
    assert root_causes(first, second) == {("a", "DependencyNotReady"): 2}


def test_unverified_protection_is_not_hidden_by_its_cause() -> None:
    mask = blocked("MaskingPolicyApplication/a/m", "ProtectionUnverified", "Table/a/t")
    assert root_causes(mask, blocked("Table/a/t", "Replaced")) == {
        ("a", "ProtectionUnverified"): 1,
        ("a", "Replaced"): 1,
    }


def test_missing_observed_object_counts_only_for_its_dependents() -> None:
    schema = blocked("Schema/a/s", "DependencyNotReady", "Database/a/d")
    assert root_causes(blocked("Database/a/d", "ObserveOnly"), schema) == {("a", "DependencyNotReady"): 1}


def test_undeclared_members_and_privileges_are_counted_apart() -> None:
    metrics = ResourceMetrics()
    status = {"showOutput": {"undeclared": "5", "undeclared_members": "2", "undeclared_roles": "1"}}
    role = Object({"kind": "RoleAccess", "metadata": {"namespace": "n", "name": "r"}, "status": status})
    labels = {"resource_namespace": "n", "kind": "RoleAccess"}

    for before, after, counts in (None, role, [2, 3, 1]), (role, None, [None, None, None]):
        metrics.on_change(before, after)
        names = ("freehold_undeclared_members", "freehold_undeclared_privileges", "freehold_undeclared_roles")
        assert [REGISTRY.get_sample_value(name, labels) for name in names] == counts


def test_undeclared_credentials_are_counted_while_they_last() -> None:
    metrics = ResourceMetrics()
    condition = {"type": "UndeclaredCredentials", "status": "True", "reason": "CredentialNotDeclared"}
    with_token = user("ann", conditions=[condition])

    for before, after, count in (None, with_token, 1), (with_token, user("ann"), None):
        metrics.on_change(before, after)
        assert REGISTRY.get_sample_value("freehold_resources_with_undeclared_credentials", USERS) == count


def test_undeclared_settings_are_counted_while_they_last() -> None:
    metrics = ResourceMetrics()
    weakened = user(
        "ann", conditions=[{"type": "UndeclaredSettings", "status": "True", "reason": "SettingNotDeclared"}]
    )

    for before, after, count in (None, weakened, 1), (weakened, user("ann"), None):
        metrics.on_change(before, after)
        assert REGISTRY.get_sample_value("freehold_resources_with_undeclared_settings", USERS) == count
