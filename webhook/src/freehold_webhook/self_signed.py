"""Self-signed webhook certificates, for installations without cert-manager.

All replicas share one Secret that holds a CA and the leaf certificate it signed. Any replica may rotate them. It writes
the Secret by compare-and-set, so the first write wins and the others use its result. A leaf is served only after its CA
bundle is in the webhook configuration.
"""

from __future__ import annotations

import asyncio
import base64
import copy
import ipaddress
import logging
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path

from cryptography import x509
from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import (
    Encoding,
    NoEncryption,
    PrivateFormat,
    load_pem_private_key,
)
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

from freehold.kube.client import KubeClient
from freehold.kube.errors import ApiError, Conflict, NotFound
from freehold.kube.objects import SECRETS, VALIDATING_WEBHOOK_CONFIGURATIONS, Object
from freehold_webhook.readiness import server_name

CA_BUNDLE = "ca.crt"
"""Secret key of the trusted CAs: the current one, and earlier ones whose certificates may still be served."""
CA_KEY = "ca.key"
LEAF, LEAF_KEY = "tls.crt", "tls.key"

CA_LIFETIME = timedelta(days=3650)
CA_RENEW_BEFORE = timedelta(days=180)
"""Time before expiry at which the CA is replaced. It outlives every leaf certificate that it signs."""
LEAF_LIFETIME = timedelta(days=90)
LEAF_RENEW_BEFORE = timedelta(days=30)
"""Time before expiry at which the leaf certificate is replaced."""

CLOCK_SKEW = timedelta(hours=1)
"""Tolerated clock skew. Certificates are backdated by this much."""
CA_PROPAGATION_DELAY = timedelta(hours=1)
"""Time for which a new CA is trusted before it signs a renewal, so that every API server has loaded it."""

CURVE = ec.SECP256R1()

SecretData = Mapping[str, bytes]


@dataclass(frozen=True, slots=True)
class _KeyPair:
    certificate: x509.Certificate
    key: ec.EllipticCurvePrivateKey

    def expires_within(self, time: timedelta, now: datetime) -> bool:
        return self.certificate.not_valid_after_utc - now < time


def rotate(data: SecretData, names: Sequence[str], now: datetime) -> dict[str, bytes]:
    """Return the desired Secret data, replacing only entries that are missing, unusable or due for renewal.

    A missing leaf certificate is reissued by the same CA. If the CA key is missing, a new CA is created, and the old
    leaf is served until the API servers trust the new CA. `names` are the DNS names and IP addresses to serve.
    """
    trusted = [each for each in _parse_certificates(data.get(CA_BUNDLE)) if each.not_valid_after_utc > now]
    ca = _load_key_pair(trusted[:1], data.get(CA_KEY))
    leaf = _load_key_pair(_parse_certificates(data.get(LEAF)), data.get(LEAF_KEY))
    if leaf is not None and not _is_valid_leaf(leaf, trusted, names, now):
        leaf = None
    if ca is None or ca.expires_within(CA_RENEW_BEFORE, now):
        ca = _new_ca(now)
        trusted = [ca.certificate, *trusted]
    propagated = now >= ca.certificate.not_valid_before_utc + CLOCK_SKEW + CA_PROPAGATION_DELAY
    if leaf is None or (leaf.expires_within(LEAF_RENEW_BEFORE, now) and propagated):
        leaf = _new_leaf(ca, names, now)
    return {
        CA_BUNDLE: b"".join(map(_pem, trusted)),
        CA_KEY: _key_pem(ca.key),
        LEAF: _pem(leaf.certificate),
        LEAF_KEY: _key_pem(leaf.key),
    }


def _is_valid_leaf(leaf: _KeyPair, trusted: Sequence[x509.Certificate], names: Sequence[str], now: datetime) -> bool:
    """Return True if clients that trust these CAs would accept the leaf for all of the names."""
    return (
        leaf.certificate.not_valid_after_utc > now
        and {_general_name(each) for each in names} <= _subject_alt_names(leaf.certificate)
        and any(_is_issued_by(leaf.certificate, each) for each in trusted)
    )


def _is_issued_by(certificate: x509.Certificate, issuer: x509.Certificate) -> bool:
    try:
        certificate.verify_directly_issued_by(issuer)
    except (ValueError, TypeError, InvalidSignature):
        return False
    return True


def _subject_alt_names(certificate: x509.Certificate) -> set[x509.GeneralName]:
    try:
        return set(certificate.extensions.get_extension_for_class(x509.SubjectAlternativeName).value)
    except x509.ExtensionNotFound:
        return set()


def _new_ca(now: datetime) -> _KeyPair:
    key = ec.generate_private_key(CURVE)
    # The timestamp in the name lets clients that trust two CAs distinguish them.
    subject = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, f"freehold-webhook {now:%Y-%m-%dT%H:%M:%SZ}")])
    builder = (
        _certificate_builder(subject, subject, key.public_key(), CA_LIFETIME, now)
        .add_extension(x509.BasicConstraints(ca=True, path_length=0), critical=True)
        .add_extension(_key_usage(signs_certificates=True), critical=True)
    )
    return _KeyPair(builder.sign(key, hashes.SHA256()), key)


def _new_leaf(ca: _KeyPair, names: Sequence[str], now: datetime) -> _KeyPair:
    key = ec.generate_private_key(CURVE)
    subject = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, "freehold-webhook")])
    issuer = ca.certificate.subject
    builder = (
        _certificate_builder(subject, issuer, key.public_key(), LEAF_LIFETIME, now)
        .add_extension(x509.BasicConstraints(ca=False, path_length=None), critical=True)
        .add_extension(_key_usage(signs_certificates=False), critical=True)
        .add_extension(x509.ExtendedKeyUsage([ExtendedKeyUsageOID.SERVER_AUTH]), critical=False)
        .add_extension(x509.SubjectAlternativeName([_general_name(each) for each in names]), critical=False)
        .add_extension(x509.AuthorityKeyIdentifier.from_issuer_public_key(ca.key.public_key()), critical=False)
    )
    return _KeyPair(builder.sign(ca.key, hashes.SHA256()), key)


def _certificate_builder(
    subject: x509.Name, issuer: x509.Name, key: ec.EllipticCurvePublicKey, lifetime: timedelta, now: datetime
) -> x509.CertificateBuilder:
    return (
        x509.CertificateBuilder()
        .subject_name(subject)
        .issuer_name(issuer)
        .public_key(key)
        .serial_number(x509.random_serial_number())
        .not_valid_before(now - CLOCK_SKEW)
        .not_valid_after(now + lifetime)
        .add_extension(x509.SubjectKeyIdentifier.from_public_key(key), critical=False)
    )


def _key_usage(*, signs_certificates: bool) -> x509.KeyUsage:
    return x509.KeyUsage(
        digital_signature=not signs_certificates,
        key_cert_sign=signs_certificates,
        crl_sign=signs_certificates,
        content_commitment=False,
        key_encipherment=False,
        data_encipherment=False,
        key_agreement=False,
        encipher_only=False,
        decipher_only=False,
    )


def _general_name(name: str) -> x509.GeneralName:
    try:
        return x509.IPAddress(ipaddress.ip_address(name))
    except ValueError:
        return x509.DNSName(name)


def _parse_certificates(pem: bytes | None) -> list[x509.Certificate]:
    try:
        return x509.load_pem_x509_certificates(pem or b"")
    except ValueError:
        return []


def _load_key_pair(certificates: Sequence[x509.Certificate], pem: bytes | None) -> _KeyPair | None:
    """Pair the first certificate with the key. Return None if either is missing or they do not match."""
    try:
        key = load_pem_private_key(pem or b"", None)
    except (ValueError, TypeError, UnsupportedAlgorithm):
        return None
    if not certificates or not isinstance(key, ec.EllipticCurvePrivateKey):
        return None
    return _KeyPair(certificates[0], key) if certificates[0].public_key() == key.public_key() else None


def _pem(certificate: x509.Certificate) -> bytes:
    return certificate.public_bytes(Encoding.PEM)


def _key_pem(key: ec.EllipticCurvePrivateKey) -> bytes:
    return key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())


SYNC_INTERVAL_SECONDS = (1.0, 15.0)
"""Interval between syncs after a failure and after a success."""

_log = logging.getLogger(__name__)


class SelfSignedCertificates:
    """Rotates the shared certificates and installs them on this replica."""

    def __init__(self, kube: KubeClient, configuration: str, secret: tuple[str, str], directory: Path) -> None:
        """Create a rotator.

        Args:
            kube: Expiry is judged by this API server's clock, because that server verifies the certificate.
            configuration: Name of the ValidatingWebhookConfiguration.
            secret: Namespace and name of the Secret, which the chart creates empty.
            directory: Receives the serving key pair, in the layout of a mounted Secret.
        """
        self._kube = kube
        self._configuration = configuration
        self._namespace, self._secret = secret
        self._directory = directory
        self._current: Mapping[str, bytes] = {}
        self._uid = ""
        self._last_error = ""

    async def run(self, established: asyncio.Event) -> None:
        """Sync periodically until canceled. `established` is set once there is a key pair to serve."""
        while True:
            if succeeded := await self._try_sync():
                established.set()
            await asyncio.sleep(SYNC_INTERVAL_SECONDS[succeeded])

    async def sync(self) -> None:
        """Rotate the certificates if they are due, publish the CA bundle, and write the serving files.

        After an `ApiError`, the current certificate remains in use.
        """
        configuration = await self._kube.get(VALIDATING_WEBHOOK_CONFIGURATIONS, self._configuration)
        data = await self._sync_secret(sorted({server_name(each["clientConfig"]) for each in _webhooks(configuration)}))
        await self._publish_ca_bundle(configuration, data[CA_BUNDLE])
        self._write_files(data)
        self._current = data

    async def _try_sync(self) -> bool:
        problem = ""
        try:
            await self.sync()
        except NotFound as error:
            problem = f"{error}; reapply the chart to recreate it"
        except Conflict:
            # Another replica or a helm upgrade wrote first. The next sync reads its result.
            return False
        except ApiError as error:
            problem = str(error)
        if problem and problem != self._last_error:
            _log.error("cannot sync the self-signed certificates: %s", problem)
        self._last_error = problem
        return not problem

    async def _sync_secret(self, names: Sequence[str]) -> Mapping[str, bytes]:
        """Rotate the certificates in the Secret if necessary and return its data."""
        secret = await self._kube.get(SECRETS, self._secret, self._namespace)
        stored = {key: base64.b64decode(value) for key, value in (secret.raw.get("data") or {}).items()}
        # Restore the current certificates into a recreated Secret. An emptied Secret gets new ones.
        recreated = not stored and secret.uid != self._uid
        desired = rotate(self._current if recreated else stored, names, self._kube.server_time)
        if desired != stored:
            encoded = {key: base64.b64encode(value).decode() for key, value in desired.items()}
            await self._kube.replace(SECRETS, {**secret.raw, "data": encoded})
            _log.info("renewed the self-signed certificates")
        self._uid = secret.uid
        return desired

    async def _publish_ca_bundle(self, configuration: Object, bundle: bytes) -> None:
        desired = base64.b64encode(bundle).decode()
        if all(each["clientConfig"].get("caBundle") == desired for each in _webhooks(configuration)):
            return
        changed = copy.deepcopy(dict(configuration.raw))
        for each in changed["webhooks"]:
            each["clientConfig"]["caBundle"] = desired
        await self._kube.replace(VALIDATING_WEBHOOK_CONFIGURATIONS, changed)
        _log.info("updated the caBundle of the webhook configuration")

    def _write_files(self, data: Mapping[str, bytes]) -> None:
        for name in (LEAF, LEAF_KEY):
            if data[name] != self._current.get(name):
                path = self._directory / name
                path.touch(mode=0o600)
                path.write_bytes(data[name])


def _webhooks(configuration: Object) -> Sequence[Mapping[str, Mapping[str, str]]]:
    return configuration.raw.get("webhooks") or ()
