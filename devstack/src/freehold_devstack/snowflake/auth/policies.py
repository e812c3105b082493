"""Authentication policies and network policies, which can deny a login with valid credentials."""

import re
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Literal

from freehold_devstack.snowflake.auth import login as words
from freehold_devstack.snowflake.auth.login import LoginAttempt
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_mapping, as_strings
from freehold_devstack.snowflake.sql.errors import LoginError

AuthMethod = Literal["ALL", "KEYPAIR", "OAUTH", "PASSWORD", "PROGRAMMATIC_ACCESS_TOKEN", "WORKLOAD_IDENTITY"]
"""Method names in an authentication policy. Browser-based methods are omitted."""

NetworkPolicyEvaluation = Literal["ENFORCED_REQUIRED", "ENFORCED_NOT_REQUIRED", "NOT_ENFORCED"]
"""Whether programmatic access tokens require a network policy, and whether it is enforced."""

METHODS: dict[str, AuthMethod] = {
    words.PASSWORD: "PASSWORD",
    words.KEY_PAIR: "KEYPAIR",
    words.ACCESS_TOKEN: "PROGRAMMATIC_ACCESS_TOKEN",
    words.OAUTH: "OAUTH",
    words.WORKLOAD_IDENTITY: "WORKLOAD_IDENTITY",
}
"""Maps the driver's authenticator names to policy method names."""


@dataclass(frozen=True)
class LoginPolicy:
    """The login restrictions of one user.

    Attributes:
        methods: Allowed authentication methods.
        allows_address: Checks a client's IP address. None if there is no network policy.
    """

    methods: frozenset[AuthMethod] = frozenset({"ALL"})
    allows_address: Callable[[str], bool] | None = None
    access_tokens: NetworkPolicyEvaluation = field(default="ENFORCED_REQUIRED")

    def check(self, login: LoginAttempt) -> None:
        """Check that the policy allows a login.

        Raises:
            LoginError: 390202 from the authentication policy, 390420 from the network policy, 390432 for an access
                token without a required network policy.
        """
        method = METHODS[login.authenticator]
        if self.methods.isdisjoint({"ALL", method}):
            raise _rejected()
        by_token = login.authenticator == words.ACCESS_TOKEN
        if self.allows_address is None and by_token and self.access_tokens == "ENFORCED_REQUIRED":
            raise LoginError(390432, "Fail : Network policy is required.")
        self.check_address(login.authenticator, login.address)

    def check_address(self, authenticator: str, address: str) -> None:
        """Check that the network policy allows an address for a session with this authenticator.

        Raises:
            LoginError: 390420.
        """
        if self.allows_address is None or (
            authenticator == words.ACCESS_TOKEN and self.access_tokens == "NOT_ENFORCED"
        ):
            return
        if not self.allows_address(address):
            raise LoginError(
                390420, f"IP {address} is not allowed to access Snowflake. Contact your local security administrator."
            )


def _rejected() -> LoginError:
    return LoginError(390202, "Authentication attempt rejected by the current authentication policy.")


def _version(text: object) -> tuple[int, ...]:
    return tuple(map(int, re.findall(r"[0-9]{1,9}", str(text))[:3]))


def check_authentication_policy(policy: CatalogObject, user: CatalogObject, login: LoginAttempt) -> None:
    """Check a login against an AUTHENTICATION POLICY. Every client counts as the Python driver.

    Raises:
        LoginError: 390202 for the method, client or provider, 390197 if the user would have to enroll in MFA.
    """
    settings = policy.properties
    used = [(settings["AUTHENTICATION_METHODS"], METHODS[login.authenticator]), (settings["CLIENT_TYPES"], "DRIVERS")]
    if login.authenticator == words.WORKLOAD_IDENTITY:
        used.append((as_mapping(settings["WORKLOAD_IDENTITY_POLICY"])["ALLOWED_PROVIDERS"], login.provider))
    minimum = as_mapping(as_mapping(settings["CLIENT_POLICY"]).get("PYTHON_DRIVER")).get("MINIMUM_VERSION", "")
    too_old = _version(login.driver_version) < _version(minimum)
    if too_old or any({"ALL", value}.isdisjoint(as_strings(allowed)) for allowed, value in used):
        raise _rejected()
    is_person = user.properties.get("TYPE") in (None, "PERSON")
    if is_person and login.authenticator == words.PASSWORD and settings["MFA_ENROLLMENT"] != "OPTIONAL":
        raise LoginError(
            390197, "Multi-factor authentication is required for this account. Log in to Snowsight to enroll."
        )


def check_password_age(policy: CatalogObject, user: CatalogObject, now: float) -> None:
    """Raise LoginError 390106 if a PASSWORD POLICY has expired the user's password. `now` is in seconds."""
    days, since = int(str(policy.properties["PASSWORD_MAX_AGE_DAYS"])), user.properties.get("PASSWORD_LAST_SET_TIME")
    if days and isinstance(since, int) and now - since / 1000 > days * 86_400:
        raise LoginError(390106, "Specified password has expired.")
