"""Tests for the certificate, shard coverage and clock skew checks of `freehold doctor`."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

import pytest
from cryptography.x509 import load_pem_x509_certificates as parsed

from freehold.cli.doctor import admission, members
from freehold.cli.doctor.findings import FindingStatus
from freehold.kube.objects import Object
from freehold.placement import ASSIGNMENT_ANNOTATION, CONTROLLER_LABEL, SHARD_COUNT, ShardAssignment, ShardOwner
from freehold_devstack.pki import Authority

NOW = datetime.now(UTC)
CONTROLLER = "freehold-schema"
LABELS = {CONTROLLER_LABEL: CONTROLLER}
HALVES = ShardAssignment(1, {each: ShardOwner("ab"[each % 2], 1) for each in range(SHARD_COUNT)}).annotation_value


def assignment(text: str = HALVES) -> Object:
    return Object({"metadata": {"name": CONTROLLER, "labels": LABELS, "annotations": {ASSIGNMENT_ANNOTATION: text}}})


def member(name: str, *, ago: int = 0, skew: int = 0) -> Object:
    written = NOW - timedelta(seconds=ago)
    renewed = written + timedelta(seconds=skew)
    return Object(
        {
            "metadata": {"name": name, "labels": LABELS, "managedFields": [{"time": written.isoformat()}]},
            "spec": {"holderIdentity": name, "leaseDurationSeconds": 15, "renewTime": renewed.isoformat()},
        }
    )


@pytest.mark.parametrize(
    ("age", "status"),
    [(-1, FindingStatus.ERROR), (70, FindingStatus.OK), (85, FindingStatus.WARNING), (91, FindingStatus.ERROR)],
)
def test_certificate_status_depends_on_age(age: int, status: FindingStatus) -> None:
    leaf = Authority().issue("webhook", valid=(NOW, NOW + timedelta(days=90)))
    ((found, _),) = admission.evaluate_certificate(parsed(leaf.certificate), (), NOW + timedelta(days=age))
    assert found is status


def test_other_ca_with_same_name_is_not_accepted_as_issuer() -> None:
    leaf, stranger = Authority().issue("webhook"), Authority().pair
    *_, last = admission.evaluate_certificate(parsed(leaf.certificate), parsed(stranger.certificate), NOW)
    assert last == (FindingStatus.ERROR, "no authority in the webhook's caBundle has issued it")


@pytest.mark.parametrize(
    ("leases", "status", "told"),
    [
        ([assignment(), member("a"), member("b", skew=-600)], FindingStatus.OK, "by 2 replicas (32 + 32)"),
        (
            [assignment(), member("a"), member("b", ago=16, skew=600)],
            FindingStatus.WARNING,
            "32 of 64 partitions have no",
        ),
        ([assignment(), member("a", ago=16)], FindingStatus.ERROR, "no replica renews"),
        ([assignment("{"), member("a")], FindingStatus.ERROR, "can't be read"),
        ([member("a")], FindingStatus.WARNING, "64 of 64"),
    ],
)
def test_replica_liveness_uses_api_server_clock(leases: list[Object], status: FindingStatus, told: str) -> None:
    found, message = members.evaluate_shard_coverage(CONTROLLER, leases, NOW)
    assert (found, told in message) == (status, True), message


def test_every_skewed_clock_is_reported() -> None:
    leases = [assignment(), member("a", ago=9), member("b", skew=-90), member("dead", ago=60, skew=90)]
    found = members.evaluate_clock_skew(leases, NOW, NOW + timedelta(seconds=45))
    assert found.message == "clocks differ from the API server's: b (-90 s), this machine (+45 s)"
