"""AWS attestations: a GetCallerIdentity request that the client signs and Snowflake sends to AWS STS.

The emulator verifies the signature itself. See
https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_sigv-create-signed-request.html
"""

import base64
import hashlib
import hmac
import json
import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime

from freehold_devstack.snowflake.auth.jws import InvalidTokenError

_QUERY = "Action=GetCallerIdentity&Version=2011-06-15"
_URL = re.compile(rf"https://(sts\.[a-z0-9-]+\.amazonaws\.com(?:\.cn)?)/\?{_QUERY}")
_AUTHORIZATION = re.compile(r"AWS4-HMAC-SHA256 Credential=(\w+)/(\S+), SignedHeaders=(\S+), Signature=([0-9a-f]+)")
_AUDIENCE_HEADER = "x-snowflake-audience"
_VALIDITY_SECONDS = 900


@dataclass(frozen=True)
class AwsCredential:
    """The secret part of an access key, and the IAM user or role that it belongs to."""

    arn: str
    secret: str = field(repr=False)


def verify(attestation: str, credentials: Mapping[str, AwsCredential], audience: str, now: float) -> str:
    """Return the ARN of the signer. `credentials` are by access key ID, and `now` is in seconds since the Unix epoch.

    Raises:
        InvalidTokenError: The request is malformed, expired, for another audience, or not signed by a known key.
    """
    try:
        request = json.loads(base64.b64decode(attestation, validate=True))
        headers = {name.lower(): str(value) for name, value in request["headers"].items()}
        url, authorization = _URL.fullmatch(request["url"]), _AUTHORIZATION.fullmatch(headers["authorization"])
        if url is None or authorization is None or headers["host"] != url[1]:
            raise InvalidTokenError("the attestation is not a GetCallerIdentity request")
        key_id, scope, signed, signature = authorization.groups()
        names, signed_at = signed.split(";"), datetime.fromisoformat(headers["x-amz-date"]).timestamp()
        lines = [request["method"], "/", _QUERY, *(f"{name}:{headers[name]}" for name in names), "", signed, _hash("")]
        text = "\n".join(("AWS4-HMAC-SHA256", headers["x-amz-date"], scope, _hash("\n".join(lines))))
    except (ValueError, LookupError, TypeError, AttributeError):
        raise InvalidTokenError("the attestation is not a signed request") from None
    credential = credentials.get(key_id)
    if credential is None or not hmac.compare_digest(signature, _sign(credential.secret, scope, text)):
        raise InvalidTokenError("the attestation is not signed by a known access key")
    if _AUDIENCE_HEADER not in names or headers[_AUDIENCE_HEADER] != audience:
        raise InvalidTokenError(f"the attestation is not signed for the audience {audience}")
    if abs(now - signed_at) > _VALIDITY_SECONDS:
        raise InvalidTokenError("the attestation has expired")
    return credential.arn


def _hash(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()


def _sign(secret: str, scope: str, text: str) -> str:
    key = f"AWS4{secret}".encode()
    for part in (*scope.split("/"), text):
        key = hmac.digest(key, part.encode(), "sha256")
    return key.hex()
