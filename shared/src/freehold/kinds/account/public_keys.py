from __future__ import annotations

import base64
import binascii
import hashlib
import re
from typing import Any

from freehold import sql
from freehold.kinds.values import Codec
from freehold.sql import Sql

_FRAME = re.compile(r"-----(BEGIN|END) [A-Z ]+-----|\s+")
_SEQUENCE = 0x30
_LONG_FORM = 0x80

_REMEDY = "store the public key in PEM form, as `openssl pkey -in key.pem -pubout` prints it"


def body(text: str) -> str:
    """Strip the PEM header, footer and whitespace, which Snowflake does not accept."""
    return _FRAME.sub("", text)


def check(text: str) -> None:
    """Validate a public key, so that a private key is never sent by mistake.

    Raises:
        ValueError: The value is not a public key. The message never includes the value.
    """
    try:
        der = base64.b64decode(body(text), validate=True)
    except binascii.Error:
        raise ValueError(f"this is no key: {_REMEDY}") from None
    # SubjectPublicKeyInfo is a sequence that starts with a sequence, while a private key is a sequence that starts with
    # an integer (RFC 5280, section 4.1; RFC 5208, section 5; RFC 8017, appendix A.1.2).
    start = 2 + (der[1] & ~_LONG_FORM if len(der) > 1 and der[1] & _LONG_FORM else 0)
    if "PRIVATE KEY" in text or der[:1] != bytes([_SEQUENCE]) or der[start : start + 1] != bytes([_SEQUENCE]):
        raise ValueError(f"this is no public key: {_REMEDY}")


def fingerprint(key: str) -> str:
    """Return the fingerprint that Snowflake prints for a base64 key body and uses to identify the key pair."""
    digest = hashlib.sha256(base64.b64decode(key)).digest()
    return f"SHA256:{base64.b64encode(digest).decode()}"


class PublicKey(Codec):
    """Codec for a public key in PEM form or as a bare base64 body."""

    def canonical(self, value: Any) -> str:
        return body(str(value))

    def render(self, value: Any) -> Sql:
        return sql.literal(self.canonical(value))
