"""Parsing of private keys and tokens. Errors name the mistake and never include the secret."""

from __future__ import annotations

import base64
import hashlib
import traceback
from unittest import mock

import pytest
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, rsa
from cryptography.hazmat.primitives.serialization import (
    BestAvailableEncryption,
    Encoding,
    KeySerializationEncryption,
    NoEncryption,
    PrivateFormat,
    PublicFormat,
    load_der_private_key,
)

from freehold.snowflake.client import credentials
from freehold.snowflake.client.credentials import (
    ClientCredentials,
    Credential,
    KeyPair,
    OAuthToken,
    Password,
    ProgrammaticAccessToken,
    parse_key_pair,
)
from freehold.snowflake.client.errors import ConfigurationError

SOURCE = "Secret team/snowflake, key private_key.pem"
RSA = rsa.generate_private_key(65537, 2048)
EC = ec.generate_private_key(ec.SECP256R1())
SHORT = rsa.generate_private_key(65537, 1024)  # noqa: S505 - Must be rejected.
BIG = rsa.generate_private_key(65537, 4096)
PLAIN = NoEncryption()

PrivateKey = rsa.RSAPrivateKey | ec.EllipticCurvePrivateKey | ed25519.Ed25519PrivateKey


def pem(
    key: PrivateKey, encryption: KeySerializationEncryption = PLAIN, key_format: PrivateFormat = PrivateFormat.PKCS8
) -> bytes:
    return key.private_bytes(Encoding.PEM, key_format, encryption)


def der(
    key: PrivateKey, encryption: KeySerializationEncryption = PLAIN, key_format: PrivateFormat = PrivateFormat.PKCS8
) -> bytes:
    return key.private_bytes(Encoding.DER, key_format, encryption)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("stored", "passphrase", "key"),
    [
        pytest.param(pem(RSA), None, RSA, id="PKCS 8"),
        pytest.param(pem(RSA, key_format=PrivateFormat.TraditionalOpenSSL), None, RSA, id="PKCS 1"),
        pytest.param(pem(RSA, BestAvailableEncryption(b"secret")), b"secret", RSA, id="encrypted PKCS 8"),
        pytest.param(pem(EC), None, EC, id="EC"),
        pytest.param(pem(RSA).replace(b"\n", b"\r\n"), None, RSA, id="CRLF"),
        pytest.param(pem(RSA).rstrip(b"\n"), None, RSA, id="no last line break"),
        pytest.param(pem(RSA).replace(b"\n", b"\\n"), None, RSA, id="escaped line breaks"),
        pytest.param(pem(RSA).replace(b"\n", b"\\r\\n"), None, RSA, id="escaped CRLF"),
        pytest.param(pem(BIG), None, BIG, id="4096 bits"),
        pytest.param(pem(EC, key_format=PrivateFormat.TraditionalOpenSSL), None, EC, id="SEC 1"),
        pytest.param(pem(EC, BestAvailableEncryption(b"secret")), b"secret", EC, id="encrypted EC"),
        pytest.param(der(RSA), None, RSA, id="DER"),
        pytest.param(der(RSA, key_format=PrivateFormat.TraditionalOpenSSL), None, RSA, id="PKCS 1 in DER"),
        pytest.param(der(RSA, BestAvailableEncryption(b"secret")), b"secret", RSA, id="encrypted DER"),
        pytest.param(base64.b64encode(der(RSA)), None, RSA, id="base64 without PEM header"),
        pytest.param(base64.encodebytes(der(RSA)).replace(b"\n", b"\r\n"), None, RSA, id="base64 with line breaks"),
        pytest.param(base64.b64encode(pem(RSA)), None, RSA, id="base64 of PEM"),
        pytest.param(
            pem(RSA, BestAvailableEncryption(b"secret")), b"secret\n", RSA, id="passphrase with trailing newline"
        ),
    ],
)
def test_private_key_is_parsed_in_every_common_format(
    stored: bytes, passphrase: bytes | None, key: rsa.RSAPrivateKey | ec.EllipticCurvePrivateKey
) -> None:
    parsed = parse_key_pair(stored, passphrase, SOURCE)

    public = key.public_key().public_bytes(Encoding.DER, PublicFormat.SubjectPublicKeyInfo)
    assert load_der_private_key(parsed.private_key, None).public_key() == key.public_key()
    assert parsed.fingerprint == "SHA256:" + base64.b64encode(hashlib.sha256(public).digest()).decode()


@pytest.mark.parametrize(
    ("stored", "passphrase", "mistake"),
    [
        pytest.param(b"/etc/keys/rsa_key.p8", None, "is not a private key", id="a path"),
        pytest.param(base64.b64encode(b"a text of no meaning"), None, "corrupt", id="base64 of other data"),
        pytest.param(der(RSA)[:200], None, "corrupt", id="cut DER"),
        pytest.param(
            der(RSA, BestAvailableEncryption(b"secret")), b"other", "passphrase is wrong", id="wrong passphrase for DER"
        ),
        pytest.param(base64.b64encode(pem(RSA)), b"secret", "remove spec.credentials.passphraseKey", id="needless"),
        pytest.param(
            RSA.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo),
            None,
            "public key or a certificate",
            id="public key",
        ),
        pytest.param(pem(RSA, BestAvailableEncryption(b"secret")), None, "passphraseKey", id="no passphrase"),
        pytest.param(
            pem(RSA, BestAvailableEncryption(b"secret")), b"other", "passphrase is wrong", id="wrong passphrase"
        ),
        pytest.param(pem(RSA), b"secret", "remove spec.credentials.passphraseKey", id="unnecessary passphrase"),
        pytest.param(pem(RSA)[:200] + b"\n-----END PRIVATE KEY-----\n", None, "corrupt", id="cut"),
        pytest.param(pem(ed25519.Ed25519PrivateKey.generate()), None, "RSA or EC", id="Ed25519"),
        pytest.param(pem(SHORT), None, "1024 bits", id="short"),
    ],
)
def test_invalid_key_is_rejected_with_specific_message(stored: bytes, passphrase: bytes | None, mistake: str) -> None:
    with pytest.raises(ConfigurationError, match=mistake) as caught:
        parse_key_pair(stored, passphrase, SOURCE)

    assert SOURCE in str(caught.value)
    middle = len(stored) // 2
    assert stored[middle : middle + 20].decode(errors="replace") not in str(caught.value)


@pytest.mark.parametrize("stored", [b"ey.J.0", b"ey.J.0\n", b"  ey.J.0\r\n"])
def test_whitespace_around_token_is_stripped(stored: bytes) -> None:
    assert credentials.parse_token(stored, SOURCE) == "ey.J.0"


@pytest.mark.parametrize("stored", [b"token: canary", b"canary\ncanary", b"canary\xff", "canaryé".encode()])
def test_invalid_token_is_rejected_without_being_shown(stored: bytes) -> None:
    with pytest.raises(ConfigurationError, match=SOURCE) as caught:
        credentials.parse_token(stored, SOURCE)

    assert "canary" not in "".join(traceback.format_exception(caught.value))


@pytest.mark.parametrize(
    "credential",
    [
        KeyPair(SOURCE, b"canary", "SHA256:x"),
        Password(SOURCE, "canary"),
        ProgrammaticAccessToken(SOURCE, "canary"),
        OAuthToken(SOURCE, "canary"),
        ClientCredentials(SOURCE, "client", "canary", "https://idp.example/token", None),
    ],
)
def test_credential_repr_shows_source_but_not_secret(credential: Credential) -> None:
    assert "canary" not in repr(credential)
    assert SOURCE in repr(credential)


def test_key_is_parsed_only_once() -> None:
    with mock.patch.object(credentials, "load_der_private_key", wraps=load_der_private_key) as load:
        assert len({parse_key_pair(der(each), None, "Secret team/rotated") for each in (RSA, RSA, EC, EC)}) == 2
    assert load.call_count == 2
