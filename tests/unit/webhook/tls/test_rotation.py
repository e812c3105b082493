"""Tests for rotating and repairing the self-signed CA and serving certificate."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.verification import PolicyBuilder, Store

from freehold_webhook.self_signed import (
    CA_BUNDLE,
    CA_KEY,
    CA_LIFETIME,
    CA_PROPAGATION_DELAY,
    CA_RENEW_BEFORE,
    LEAF,
    LEAF_KEY,
    LEAF_LIFETIME,
    LEAF_RENEW_BEFORE,
    rotate,
)

NAMES = ["freehold-webhook.freehold.svc"]
NOW = datetime(2026, 11, 30, 12, tzinfo=UTC)
MOMENT = timedelta(minutes=1)


@pytest.fixture(scope="module")
def fresh() -> dict[str, bytes]:
    return rotate({}, NAMES, NOW)


def bundle(data: dict[str, bytes]) -> list[x509.Certificate]:
    return x509.load_pem_x509_certificates(data[CA_BUNDLE])


def leaf(data: dict[str, bytes]) -> x509.Certificate:
    return x509.load_pem_x509_certificate(data[LEAF])


def verify(data: dict[str, bytes], trusted: dict[str, bytes], name: str = NAMES[0], at: datetime = NOW) -> None:
    """Verify the leaf in `data` as a client that trusts the bundle in `trusted`."""
    policy = PolicyBuilder().store(Store(bundle(trusted))).time(at)
    policy.build_server_verifier(x509.DNSName(name)).verify(leaf(data), [])


def test_ten_year_ca_signs_ninety_day_leaf(fresh: dict[str, bytes]) -> None:
    verify(fresh, fresh)
    [authority] = bundle(fresh)
    for certificate, days in ((authority, 3650), (leaf(fresh), 90)):
        key = certificate.public_key()
        assert isinstance(key, ec.EllipticCurvePublicKey)
        assert isinstance(key.curve, ec.SECP256R1)
        assert certificate.not_valid_after_utc == NOW + timedelta(days=days)


@pytest.mark.parametrize("later", [timedelta(0), LEAF_LIFETIME - LEAF_RENEW_BEFORE])
def test_nothing_changes_while_nothing_is_due(fresh: dict[str, bytes], later: timedelta) -> None:
    assert rotate(fresh, NAMES, NOW + later) == fresh


@pytest.mark.parametrize("later", [LEAF_LIFETIME - LEAF_RENEW_BEFORE + MOMENT, LEAF_LIFETIME + MOMENT])
def test_due_leaf_is_renewed_by_same_ca(fresh: dict[str, bytes], later: timedelta) -> None:
    renewed = rotate(fresh, NAMES, NOW + later)
    assert (renewed[CA_BUNDLE], renewed[CA_KEY]) == (fresh[CA_BUNDLE], fresh[CA_KEY])
    assert leaf(renewed).not_valid_after_utc == NOW + later + LEAF_LIFETIME
    verify(renewed, fresh, at=NOW + later)


def test_ca_rotation_trusts_new_ca_before_use_and_old_ca_after(fresh: dict[str, bytes]) -> None:
    due = NOW + CA_LIFETIME - CA_RENEW_BEFORE + MOMENT
    old = rotate(fresh, NAMES, due - 2 * MOMENT)
    announced = rotate(old, NAMES, due)
    assert announced[LEAF] == old[LEAF]
    assert bundle(announced)[1:] == bundle(old)
    leaf_due = due + LEAF_LIFETIME - LEAF_RENEW_BEFORE
    renewed = rotate(announced, NAMES, leaf_due)
    verify(renewed, announced, at=leaf_due)
    with pytest.raises(x509.verification.VerificationError):
        verify(renewed, old, at=leaf_due)
    verify(announced, renewed, at=leaf_due)


def test_due_leaf_waits_for_new_ca_to_propagate(fresh: dict[str, bytes]) -> None:
    due = NOW + CA_LIFETIME - CA_RENEW_BEFORE + MOMENT
    old = rotate(fresh, NAMES, due - LEAF_LIFETIME + LEAF_RENEW_BEFORE - MOMENT)
    announced = rotate(old, NAMES, due)
    assert announced[LEAF] == old[LEAF]
    assert rotate(announced, NAMES, due + CA_PROPAGATION_DELAY - MOMENT) == announced
    assert rotate(announced, NAMES, due + CA_PROPAGATION_DELAY)[LEAF] != old[LEAF]


def test_expired_ca_is_removed_from_bundle(fresh: dict[str, bytes]) -> None:
    late = NOW + CA_LIFETIME + MOMENT
    renewed = rotate(fresh, NAMES, late)
    assert len(bundle(renewed)) == 1
    verify(renewed, renewed, at=late)


@pytest.mark.parametrize("broken", [None, b"", b"nonsense"])
@pytest.mark.parametrize("part", [LEAF, LEAF_KEY])
def test_missing_or_broken_leaf_is_reissued_by_same_ca(
    fresh: dict[str, bytes], part: str, broken: bytes | None
) -> None:
    repaired = rotate(with_part(fresh, part, broken), NAMES, NOW)
    assert repaired[CA_BUNDLE] == fresh[CA_BUNDLE]
    verify(repaired, fresh)


@pytest.mark.parametrize("broken", [None, b"nonsense"])
def test_ca_without_key_is_replaced_but_still_trusted(fresh: dict[str, bytes], broken: bytes | None) -> None:
    repaired = rotate(with_part(fresh, CA_KEY, broken), NAMES, NOW)
    assert repaired[LEAF] == fresh[LEAF]
    assert bundle(repaired)[1:] == bundle(fresh)
    verify(fresh, repaired)


def test_mismatched_leaf_and_key_are_replaced(fresh: dict[str, bytes]) -> None:
    other = rotate({}, NAMES, NOW)
    for part in (LEAF, LEAF_KEY):
        repaired = rotate(with_part(fresh, part, other[part]), NAMES, NOW)
        assert repaired[LEAF] not in (fresh[LEAF], other[LEAF])
        verify(repaired, fresh)


def test_a_leaf_for_other_names_is_replaced(fresh: dict[str, bytes]) -> None:
    moved = rotate(fresh, ["other.freehold.svc", "10.0.0.1"], NOW)
    verify(moved, fresh, "other.freehold.svc")
    with pytest.raises(x509.verification.VerificationError):
        verify(moved, fresh)


def with_part(data: dict[str, bytes], part: str, content: bytes | None) -> dict[str, bytes]:
    """Return the data with one key replaced, or removed if `content` is None."""
    rest = {key: value for key, value in data.items() if key != part}
    return rest if content is None else {**rest, part: content}
