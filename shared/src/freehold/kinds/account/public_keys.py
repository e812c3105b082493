from __future__ import annotations

import base64
import binascii
import hashlib
import re
from typing import Any

from freehold import sql
from freehold.kinds.values import Codec
from freehold.sql import Sql

_PEM_ARMOR = re.compile(r"-----(BEGIN|END) [A-Z ]+-----|\s+")
_DER_SEQUENCE_TAG = 0x30
_DER_LONG_FORM_BIT = 0x80

_PUBLIC_KEY_REMEDY = "store the public key in PEM form, as `openssl pkey -in key.pem -pubout` prints it"


def public_key_body(text: str) -> str:
    """Strip the PEM header, footer and whitespace, which Snowflake does not accept."""
    return _PEM_ARMOR.sub("", text)


def check_public_key(text: str) -> None:
    """Validate a public key, so that a private key is never sent by mistake.

    Raises:
        ValueError: The value is not a public key. The message never includes the value.
    """
    try:
        der = base64.b64decode(public_key_body(text), validate=True)
    except binascii.Error:
        raise ValueError(f"this is no key: {_PUBLIC_KEY_REMEDY}") from None
    # SubjectPublicKeyInfo is a sequence that starts with a sequence, while a private key is a sequence that starts with
    # an integer (RFC 5280, section 4.1; RFC 5208, section 5; RFC 8017, appendix A.1.2).
    start = 2 + (der[1] & ~_DER_LONG_FORM_BIT if len(der) > 1 and der[1] & _DER_LONG_FORM_BIT else 0)
    if (
        "PRIVATE KEY" in text
        or der[:1] != bytes([_DER_SEQUENCE_TAG])
        or der[start : start + 1] != bytes([_DER_SEQUENCE_TAG])
    ):
        raise ValueError(f"this is no public key: {_PUBLIC_KEY_REMEDY}")


def public_key_fingerprint(key: str) -> str:
    """Return the fingerprint that Snowflake prints for a base64 key body and uses to identify the key pair."""
    digest = hashlib.sha256(base64.b64decode(key)).digest()
    return f"SHA256:{base64.b64encode(digest).decode()}"


class PublicKeyCodec(Codec):
    """Codec for a public key in PEM form or as a bare base64 body."""

    def canonical(self, value: Any) -> str:
        return public_key_body(str(value))

    def render(self, value: Any) -> Sql:
        return sql.literal(self.canonical(value))
