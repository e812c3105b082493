"""Parsing, verifying and signing JSON Web Tokens and keys (RFC 7515, 7517 to 7519), with RSA or EC keys."""

import base64
import hashlib
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, TypeVar

import orjson
from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec, padding, rsa
from cryptography.hazmat.primitives.asymmetric.utils import decode_dss_signature, encode_dss_signature
from cryptography.hazmat.primitives.serialization import load_der_public_key

PublicKey = rsa.RSAPublicKey | ec.EllipticCurvePublicKey
PrivateKey = rsa.RSAPrivateKey | ec.EllipticCurvePrivateKey

CLOCK_SKEW_SECONDS = 60
"""Tolerance for an `iat` in the future."""

_RSA_DIGESTS = {"RS256": hashes.SHA256(), "RS384": hashes.SHA384(), "RS512": hashes.SHA512()}


@dataclass(frozen=True)
class _Curve:
    """An elliptic curve with its signature algorithm.

    Attributes:
        name: The curve's name in a JSON Web Key.
    """

    name: str
    algorithm: str
    curve: ec.EllipticCurve
    digest: hashes.HashAlgorithm

    @property
    def size_bytes(self) -> int:
        """Length in bytes of each half of a signature and of each key coordinate."""
        return (self.curve.key_size + 7) // 8


_CURVES = {
    curve.curve.name: curve
    for curve in (
        _Curve("P-256", "ES256", ec.SECP256R1(), hashes.SHA256()),
        _Curve("P-384", "ES384", ec.SECP384R1(), hashes.SHA384()),
        _Curve("P-521", "ES512", ec.SECP521R1(), hashes.SHA512()),
    )
}

_T = TypeVar("_T", str, int)


class InvalidTokenError(Exception):
    """The token is invalid. The message gives the reason."""


class ExpiredTokenError(InvalidTokenError):
    """The token has expired."""


class UnsupportedKeyError(ValueError):
    """The key's type or curve is not supported for signing tokens."""


@dataclass(frozen=True)
class Jwt:
    """A parsed JSON Web Token. Its contents are untrusted until `verify` succeeds."""

    header: Mapping[str, Any]
    claims: Mapping[str, Any]
    _signed: bytes
    _signature: bytes

    @classmethod
    def parse(cls, text: str) -> "Jwt":
        """Parse the compact serialization.

        Raises:
            InvalidTokenError: The string is not a JSON Web Token.
        """
        try:
            signed, _, signature = text.rpartition(".")
            header, claims = (orjson.loads(_decode(part)) for part in signed.split("."))
            return cls(dict(header), dict(claims), signed.encode(), _decode(signature))
        except (ValueError, TypeError) as error:
            raise InvalidTokenError(f"not a JSON web token: {error}") from None

    def verify(self, key: PublicKey) -> None:
        """Verify the signature.

        Raises:
            InvalidTokenError: The signature or the algorithm does not match the key.
        """
        algorithm = self.header.get("alg")
        try:
            if isinstance(key, rsa.RSAPublicKey) and algorithm in _RSA_DIGESTS:
                key.verify(self._signature, self._signed, padding.PKCS1v15(), _RSA_DIGESTS[algorithm])
                return
            if isinstance(key, ec.EllipticCurvePublicKey) and algorithm == (curve := _curve(key)).algorithm:
                halves = self._signature[: curve.size_bytes], self._signature[curve.size_bytes :]
                numbers = (int.from_bytes(half, "big") for half in halves)
                key.verify(encode_dss_signature(*numbers), self._signed, ec.ECDSA(curve.digest))
                return
        except InvalidSignature:
            raise InvalidTokenError("the signature does not match the key") from None
        raise InvalidTokenError(f"algorithm {algorithm} does not match the key")

    def claim(self, name: str, kind: type[_T]) -> _T:
        """Return a required claim.

        Raises:
            InvalidTokenError: The claim is missing or has the wrong type.
        """
        value = self.claims.get(name)
        if not isinstance(value, kind) or isinstance(value, bool):
            raise InvalidTokenError(f"{name} is missing or of the wrong type")
        return value

    @property
    def audiences(self) -> frozenset[str]:
        """The values of the `aud` claim. Values that are not strings are ignored."""
        audience = self.claims.get("aud")
        values = audience if isinstance(audience, list) else [audience]
        return frozenset(each for each in values if isinstance(each, str))

    def check_times(self, now: float, *, max_age: float | None = None) -> None:
        """Check `iat` and `exp`.

        Args:
            max_age: Seconds after `iat` at which the token expires, regardless of `exp`.

        Raises:
            ExpiredTokenError: The token has expired.
            InvalidTokenError: `iat` is in the future, or a claim is missing.
        """
        issued, expires = self.claim("iat", int), self.claim("exp", int)
        if issued > now + CLOCK_SKEW_SECONDS:
            raise InvalidTokenError("iat is in the future")
        if now >= (expires if max_age is None else min(expires, issued + max_age)):
            raise ExpiredTokenError("the token has expired")


def fingerprint(der: bytes) -> str:
    """Return the fingerprint of a DER-encoded public key, in Snowflake's format."""
    return f"SHA256:{base64.b64encode(hashlib.sha256(der).digest()).decode()}"


def sign(claims: Mapping[str, object], key: PrivateKey, **header: str) -> str:
    """Return a signed token. `header` holds header fields in addition to `alg` and `typ`."""
    algorithm = "RS256" if isinstance(key, rsa.RSAPrivateKey) else _curve(key).algorithm
    parts = ({"alg": algorithm, "typ": "JWT", **header}, claims)
    text = ".".join(_encode(orjson.dumps(part)) for part in parts)
    if isinstance(key, rsa.RSAPrivateKey):
        signature = key.sign(text.encode(), padding.PKCS1v15(), hashes.SHA256())
    else:
        curve = _curve(key)
        numbers = decode_dss_signature(key.sign(text.encode(), ec.ECDSA(curve.digest)))
        signature = b"".join(number.to_bytes(curve.size_bytes, "big") for number in numbers)
    return f"{text}.{_encode(signature)}"


def read_der(der: bytes) -> PublicKey:
    """Load a DER-encoded public key.

    Raises:
        UnsupportedKeyError: The key is neither RSA nor EC on a supported curve.
        ValueError: The data is not a public key.
    """
    key = load_der_public_key(der)
    if not isinstance(key, PublicKey):
        raise UnsupportedKeyError("neither an RSA key nor an EC key")
    if isinstance(key, ec.EllipticCurvePublicKey):
        _curve(key)
    return key


def _curve(key: ec.EllipticCurvePublicKey | ec.EllipticCurvePrivateKey) -> _Curve:
    if key.curve.name not in _CURVES:
        raise UnsupportedKeyError(f"unsupported EC curve {key.curve.name}")
    return _CURVES[key.curve.name]


def to_jwk(key: PublicKey, key_id: str) -> dict[str, str]:
    """Return a public key as a JSON Web Key."""
    if isinstance(key, rsa.RSAPublicKey):
        numbers = key.public_numbers()
        return {"kty": "RSA", "alg": "RS256", "kid": key_id, "n": _encode_int(numbers.n), "e": _encode_int(numbers.e)}
    point = key.public_numbers()
    curve = _curve(key)
    coordinates = (_encode(each.to_bytes(curve.size_bytes, "big")) for each in (point.x, point.y))
    fields = {"kty": "EC", "crv": curve.name, "alg": curve.algorithm, "kid": key_id}
    return fields | dict(zip("xy", coordinates, strict=True))


def read_jwk(entry: Mapping[str, object]) -> PublicKey:
    """Load a public key from a JSON Web Key.

    Raises:
        ValueError: The key is neither RSA nor EC on a supported curve.
    """
    try:
        if entry["kty"] == "RSA":
            n, e = (int.from_bytes(_decode(str(entry[name])), "big") for name in "ne")
            return rsa.RSAPublicNumbers(e, n).public_key()
        for curve in _CURVES.values():
            if (entry["kty"], entry["crv"]) == ("EC", curve.name):
                x, y = (int.from_bytes(_decode(str(entry[name])), "big") for name in "xy")
                return ec.EllipticCurvePublicNumbers(x, y, curve.curve).public_key()
    except KeyError as error:
        raise ValueError(f"the JSON web key has no {error.args[0]}") from None
    raise ValueError(f"unsupported JSON web key type {entry['kty']}")


def _encode_int(value: int) -> str:
    return _encode(value.to_bytes((value.bit_length() + 7) // 8, "big"))


def _encode(raw: bytes) -> str:
    return base64.urlsafe_b64encode(raw).rstrip(b"=").decode()


def _decode(text: str) -> bytes:
    return base64.urlsafe_b64decode(text + "=" * (-len(text) % 4))
