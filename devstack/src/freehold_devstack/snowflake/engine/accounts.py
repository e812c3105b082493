"""An emulated account: its identity, catalog and authenticator."""

from freehold_devstack.snowflake.auth.authenticator import Authenticator
from freehold_devstack.snowflake.auth.trusted_keys import TrustedIssuers
from freehold_devstack.snowflake.catalog.metering import WarehouseMeter
from freehold_devstack.snowflake.catalog.store import Catalog, CatalogObject
from freehold_devstack.snowflake.engine.seed import SeedAccount


class UnknownNameError(KeyError):
    """No account, user, role or warehouse has this name."""


class EmulatedAccount:
    """An emulated account. Its catalog starts empty.

    Args:
        seed: The account's names and login policies.
        issuers: Token issuers whose signatures can be verified.

    Attributes:
        statements, rows: The number of statements that clients have sent, and of the rows in their results.
    """

    def __init__(self, seed: SeedAccount, issuers: TrustedIssuers) -> None:
        self.seed = seed
        self.statements = 0
        self.rows = 0
        self.meter = WarehouseMeter()
        self.identity = seed.identity()
        self.catalog = Catalog()
        self.authenticator = Authenticator(
            self.identity,
            self.catalog,
            integrations=[each.integration() for each in seed.external_oauth],
            issuers=issuers,
            policy=seed.policy,
        )

    def has_name(self, name: str) -> bool:
        """Return whether a client's account identifier refers to this account, ignoring case."""
        return name.upper() in self.identity.login_names(self.catalog.account)

    def conflicts_with(self, other: "EmulatedAccount") -> bool:
        """Return whether the two accounts share a name or locator."""
        return self.identity.name == other.identity.name or not self.identity.names.isdisjoint(other.identity.names)

    def role(self, name: str) -> CatalogObject:
        """Return the role with this name.

        Raises:
            UnknownNameError: The role does not exist.
        """
        return self._find("ROLE", name)

    def warehouse(self, name: str) -> CatalogObject:
        """Return the warehouse with this name.

        Raises:
            UnknownNameError: The warehouse does not exist.
        """
        return self._find("WAREHOUSE", name)

    def user(self, name: str) -> CatalogObject:
        """Return the user with this name, or raise `UnknownNameError`."""
        return self._find("USER", name)

    def _find(self, kind: str, name: str) -> CatalogObject:
        obj = self.catalog.find(kind, name)
        if obj is None:
            raise UnknownNameError(f"{kind.lower()} {name}")
        return obj
