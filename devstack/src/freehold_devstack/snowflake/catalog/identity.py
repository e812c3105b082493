"""The identity of an emulated account: its names, edition and peers."""

from dataclasses import dataclass, replace

from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.sql.parser import Name

OLD_NAME = "OLD NAME"
"""Account property with the name before a rename, if its URL was saved."""


@dataclass(frozen=True)
class AccountIdentity:
    """The names and capabilities of an account.

    Attributes:
        edition: STANDARD, ENTERPRISE or BUSINESS_CRITICAL.
        listings: (global name, share) of each listing that the account can import.
        provided: (kind, fully qualified name) of objects that the emulator cannot create but treats as existing.
        peers: The other accounts of the organization, as ORGANIZATION.ACCOUNT.
        password_history: Number of a user's latest passwords that cannot be set again.
        create_or_alter_renews: CREATE OR ALTER gives an existing view, function or procedure a new created_on.
        default_warehouse_type: The type of a warehouse whose WAREHOUSE_TYPE is omitted or unset.
        startup_seconds: Time that compute pools, services and search indexes take to start.
        images: The images in the image registry, as /<database>/<schema>/<repository>/<image>:<tag>.
        hints: Whether errors name the missing privilege, as Snowflake does since 2026.
        region_group: Empty unless the organization has accounts in several region groups.
        python_packages: The default source of Python packages, PYPI or ANACONDA.
        grant_row_limit: Number of rows after which SHOW GRANTS is cut without notice. None for no limit.
    """

    organization: str
    name: str
    locator: str
    region: str
    edition: str = "ENTERPRISE"
    listings: tuple[tuple[str, str], ...] = ()
    provided: frozenset[tuple[str, Name]] = frozenset()
    peers: frozenset[str] = frozenset()
    password_history: int = 1
    create_or_alter_renews: bool = False
    default_warehouse_type: str = "STANDARD"
    startup_seconds: int = 0
    images: tuple[str, ...] = ()
    hints: bool = True
    region_group: str = ""
    python_packages: str = "PYPI"
    grant_row_limit: int | None = None

    @property
    def qualified(self) -> str:
        return f"{self.organization}.{self.name}"

    @property
    def names(self) -> frozenset[str]:
        """Accepted account identifiers: the locator and ORGANIZATION-NAME, also with hyphens for underscores."""
        hyphenated = self.name.replace("_", "-")
        return frozenset({self.locator, f"{self.organization}-{self.name}", f"{self.organization}-{hyphenated}"})

    def login_names(self, account: CatalogObject) -> frozenset[str]:
        """Return `names` for the account's record, which may have been renamed."""
        old_name = str(account.properties.get(OLD_NAME) or account.name)
        return replace(self, name=account.name).names | replace(self, name=old_name).names
