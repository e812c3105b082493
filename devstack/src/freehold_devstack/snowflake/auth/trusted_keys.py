"""Public keys of the token issuers that accounts may trust."""

from collections.abc import Iterable, Mapping

from freehold_devstack.snowflake.auth import jws
from freehold_devstack.snowflake.auth.aws_attestation import AwsCredential
from freehold_devstack.snowflake.auth.jws import InvalidTokenError, PublicKey


class TrustedIssuers:
    """Public keys by issuer URL (the `iss` claim).

    Snowflake fetches the keys from the issuer. The emulator makes no outbound requests, so they are configured.

    Attributes:
        aws_credentials: The access keys that AWS STS would accept, by ID.
    """

    def __init__(self, keys: Mapping[str, Iterable[PublicKey]] | None = None) -> None:
        self._keys = {url: tuple(issuer_keys) for url, issuer_keys in (keys or {}).items()}
        self.aws_credentials: dict[str, AwsCredential] = {}

    def trust(self, url: str, key: PublicKey) -> None:
        """Add a key for an issuer."""
        self._keys[url] = (*self._keys.get(url, ()), key)

    def verify(self, token: jws.Jwt) -> str:
        """Verify the token's signature and return the issuer URL.

        Raises:
            InvalidTokenError: No known key of the issuer matches the signature.
        """
        url = token.claim("iss", str)
        for key in self._keys.get(url, ()):
            try:
                token.verify(key)
            except InvalidTokenError:
                continue
            return url
        raise InvalidTokenError(f"the token is not signed by a key of the issuer {url}")
