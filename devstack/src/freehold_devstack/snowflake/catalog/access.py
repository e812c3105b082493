"""Access control: the active roles of a statement, their privileges, and the objects visible to them."""

from collections.abc import Collection, Iterator
from dataclasses import dataclass, replace
from functools import cached_property

from freehold_devstack.snowflake.catalog.store import ORIGIN, Catalog, CatalogObject, Grant
from freehold_devstack.snowflake.sql.parser import phrases

INHERITED = "INHERITED "
"""Prefix of the kind in `Grant.future` that marks an inherited grant."""
OWNERSHIP = "OWNERSHIP"

_SEE_ALL_PRIVILEGES = ("MANAGE GRANTS", "RESOLVE ALL")

RESERVED_TO_ACCOUNTADMIN = frozenset(
    phrases("""
        BIND SERVICE ENDPOINT, CREATE ACCOUNT, CREATE API INTEGRATION, CREATE APPLICATION, CREATE APPLICATION PACKAGE,
        CREATE COMPUTE POOL, CREATE DATA CONNECTIVITY PROXY, CREATE DATABASE, CREATE FAILOVER GROUP, CREATE INTEGRATION,
        CREATE LISTING, CREATE NOTIFICATION INTEGRATION, CREATE PREVIEW APPLICATION, CREATE REPLICATION GROUP, CREATE
        SHARE, CREATE STORAGE INTEGRATION, CREATE WAREHOUSE, EXECUTE ALERT, EXECUTE AUTO CLASSIFICATION, EXECUTE MANAGED
        TASK, EXECUTE TASK, IMPORT ORGANIZATION USER GROUPS, IMPORT SHARE, MANAGE LISTING AUTO FULFILLMENT, MANAGE
        WAREHOUSES, MONITOR EXECUTION, MONITOR USAGE, OVERRIDE SHARE RESTRICTIONS
    """)
)
"""Account privileges that SECURITYADMIN cannot grant. They need ACCOUNTADMIN or the grant option.

https://docs.snowflake.com/en/user-guide/security-access-control-privileges#global-privileges-account-privileges
"""

ARTIFACT_PRIVILEGES = tuple(
    f"MANAGE ACCESS ON {kind} ARTIFACTS" for kind in ("CHART", "DASHBOARD", "FILE", "REPORT", "THREAD")
)
"""Account privileges with ON in their name: https://docs.snowflake.com/en/user-guide/snowflake-artifacts"""

ACCOUNT_PRIVILEGES = RESERVED_TO_ACCOUNTADMIN.union(
    phrases("""
        APPLY AGGREGATION POLICY, APPLY AUTHENTICATION POLICY, APPLY CONTACT, APPLY JOIN POLICY, APPLY MASKING POLICY,
        APPLY PACKAGES POLICY, APPLY PASSWORD POLICY, APPLY PRIVACY POLICY, APPLY PROJECTION POLICY, APPLY ROW ACCESS
        POLICY, APPLY SESSION POLICY, APPLY STORAGE LIFECYCLE POLICY, APPLY TAG, ATTACH POLICY, AUDIT, CANCEL QUERY,
        CREATE EXTERNAL VOLUME, CREATE NETWORK POLICY, CREATE ORGANIZATION LISTING, CREATE ORGANIZATION PROFILE,
        CREATE ROLE, CREATE USER, EXECUTE DATA METRIC FUNCTION, EXECUTE MANAGED ALERT, IMPERSONATE, IMPORT ORGANIZATION
        LISTING, MANAGE ACCOUNT SUPPORT CASES, MANAGE ACCOUNTS, MANAGE APPLICATION SPECIFICATIONS, MANAGE CALLER
        GRANTS, MANAGE EVENT SHARING, MANAGE GRANTS, MANAGE ORGANIZATION SUPPORT CASES, MANAGE SHARE TARGET, MANAGE
        USER SUPPORT CASES, MANAGE VISIBILITY, MODIFY LOG EVENT LEVEL, MODIFY LOG LEVEL, MODIFY
        METRIC LEVEL, MODIFY SESSION LOG EVENT LEVEL, MODIFY SESSION LOG LEVEL, MODIFY SESSION METRIC LEVEL, MODIFY
        SESSION TRACE LEVEL, MODIFY TRACE LEVEL, MONITOR, MONITOR ROLE, MONITOR SECURITY, MONITOR
        USER, PURCHASE DATA EXCHANGE LISTING, READ SESSION, REPLICATE, RESOLVE ALL, USE AI FUNCTIONS, VIEW LINEAGE,
        IMPORT LISTING, APPLY BACKUP POLICY, APPLY BACKUP RETENTION LOCK, APPLY FEATURE POLICY, EXECUTE AGENT TASK
    """)
)
"""Privileges that can be granted ON ACCOUNT."""

KNOWN_PRIVILEGES = ACCOUNT_PRIVILEGES.union(
    phrases("""
        APPLY, APPLYBUDGET, CREATE DATA EXCHANGE LISTING, DELETE, DELETE ERROR TABLE, EVOLVE SCHEMA, FAILOVER, IMPORTED
        PRIVILEGES, INGEST TELEMETRY, INSERT, MODIFY, MODIFY PROGRAMMATIC AUTHENTICATION METHODS, OPERATE, OWNERSHIP,
        READ, REBUILD, REFERENCES, REFERENCE_USAGE, SELECT, SELECT ERROR TABLE, TRUNCATE, UPDATE, USAGE, USE_ANY_ROLE,
        VIEW EXPANDED QUERY PROFILE, WRITE
    """)
)
"""Privilege names that GRANT and REVOKE accept, regardless of the securable."""

PUBLIC_DATABASE_ROLES = phrases("""
    ALERT_VIEWER, CLASSIFICATION_VIEWER, CORE_VIEWER, DATA_PRIVACY_VIEWER, ML_USER, MONITORING_VIEWER,
    NOTIFICATION_VIEWER, SNOWFLAKE_TEMPLATE_SNOWGIT_VIEWER, SPCS_REGISTRY_VIEWER
""")
"""Database roles of the SNOWFLAKE database that every role has. They cannot be revoked.

https://docs.snowflake.com/en/sql-reference/sql/show-grants
"""

SYSTEM_DATABASE = "SNOWFLAKE"
"""The read-only application database that every account has."""

SYSTEM_DATABASE_ROLES = (
    *PUBLIC_DATABASE_ROLES,
    *phrases("""
        BUDGET_CREATOR, CORTEX_USER, DATA_METRIC_USER, DATA_SHARING_USAGE_VIEWER, GOVERNANCE_VIEWER, OBJECT_VIEWER,
        ORGANIZATION_ACCOUNTS_VIEWER, ORGANIZATION_BILLING_VIEWER, ORGANIZATION_USAGE_VIEWER, READER_USAGE_VIEWER,
        SECURITY_VIEWER, USAGE_VIEWER
    """),
)
"""Database roles of the SNOWFLAKE database: https://docs.snowflake.com/en/sql-reference/snowflake-db-roles"""

SYSTEM_APPLICATION_ROLES = phrases("""
    BUDGET_ADMIN, BUDGET_VIEWER, CORTEX-MODEL-ROLE-ALL, DATA_QUALITY_MONITORING_VIEWER, EVENTS_ADMIN, EVENTS_VIEWER,
    TRUST_CENTER_ADMIN, TRUST_CENTER_VIEWER
""")
"""Some application roles of the SNOWFLAKE application. ACCOUNTADMIN can grant them."""

CLASS = "CLASS"
CLASS_ROLES = {
    "SNOWFLAKE.CORE.BUDGET": ("ADMIN", "VIEWER"),
    "SNOWFLAKE.DATA_PRIVACY.CLASSIFICATION_PROFILE": ("PRIVACY_USER",),
    "SNOWFLAKE.DATA_PRIVACY.CUSTOM_CLASSIFIER": ("PRIVACY_USER",),
    "SNOWFLAKE.ML.ANOMALY_DETECTION": ("USER",),
    "SNOWFLAKE.ML.CLASSIFICATION": ("MLADMIN", "MLCONSUMER"),
    "SNOWFLAKE.ML.FORECAST": ("USER",),
}
"""The instance roles of each class: https://docs.snowflake.com/en/sql-reference/snowflake-db-classes"""

ENTERPRISE_PRIVILEGES = frozenset(
    phrases("""
        ADD SEARCH OPTIMIZATION, APPLY AGGREGATION POLICY, APPLY MASKING POLICY, APPLY PROJECTION POLICY, APPLY ROW
        ACCESS POLICY, CREATE AGGREGATION POLICY, CREATE MASKING POLICY, CREATE MATERIALIZED VIEW, CREATE PROJECTION
        POLICY, CREATE ROW ACCESS POLICY
    """)
)
"""Privileges for features that Standard Edition lacks: https://docs.snowflake.com/en/user-guide/intro-editions"""


def is_system_database(obj: CatalogObject) -> bool:
    """Return True for the SNOWFLAKE database."""
    return obj.kind == "DATABASE" and obj.owner is None and obj.name == SYSTEM_DATABASE


_IMPORTED_PRIVILEGES = {"SCHEMA": "USAGE", CLASS: "USAGE", "TABLE": "SELECT", "VIEW": "SELECT"}
"""The privilege that IMPORTED PRIVILEGES on a database gives on the objects in it, by their kind."""


def imported_grants(catalog: Catalog, database: CatalogObject, obj: CatalogObject) -> list[Grant]:
    """Return the grants on an object in an imported database, which follow from IMPORTED PRIVILEGES on the database."""
    privilege = _IMPORTED_PRIVILEGES.get(obj.kind)
    if privilege is None or obj.name == "INFORMATION_SCHEMA":
        return []
    grants = (grant for grant in catalog.grants_on(database) if catalog[grant.to].kind == "ROLE")
    is_system = is_system_database(database)
    return [replace(grant, privilege=privilege, on=obj.id, by=None if is_system else grant.by) for grant in grants]


SYSTEM_ROLES: dict[str, tuple[str, ...]] = {
    "PUBLIC": (),
    "ORGADMIN": (),
    "USERADMIN": ("CREATE ROLE", "CREATE USER"),
    "SYSADMIN": ("CREATE DATABASE", "CREATE WAREHOUSE"),
    "SECURITYADMIN": ("CREATE NETWORK POLICY", "MANAGE GRANTS"),
    "ACCOUNTADMIN": (),
}
SYSTEM_ROLES["ACCOUNTADMIN"] = tuple(sorted(ACCOUNT_PRIVILEGES.difference(*SYSTEM_ROLES.values())))
"""The roles of every account, each with its directly granted account privileges."""

SYSTEM_ROLE_GRANTS = (
    ("USERADMIN", "SECURITYADMIN"),
    ("SECURITYADMIN", "ACCOUNTADMIN"),
    ("SYSADMIN", "ACCOUNTADMIN"),
)
"""The system role hierarchy, as (granted role, grantee) pairs."""


@dataclass(frozen=True)
class Authorizer:
    """Privilege checks for one statement.

    Attributes:
        primary: ID of the session's primary role.
        secondary: IDs of the secondary roles, without the roles they inherit. With secondary roles ALL, this includes
            the user and the database roles granted to the user.
    """

    catalog: Catalog
    primary: int
    secondary: frozenset[int] = frozenset()

    @cached_property
    def primary_roles(self) -> frozenset[int]:
        """The primary role and the roles it inherits. Only these authorize CREATE."""
        return self._with_inherited(self.primary)

    @cached_property
    def roles(self) -> frozenset[int]:
        """All active roles and the roles they inherit."""
        return self.primary_roles.union(*map(self._with_inherited, self.secondary))

    def _with_inherited(self, role: int) -> frozenset[int]:
        """Return the role and the roles it inherits, or an empty set if it was dropped while active."""
        is_live = self.catalog.is_live(self.catalog[role])
        return self.catalog.inherited_roles(role) | {role} if is_live else frozenset()

    def has_privilege(self, privilege: str, obj: CatalogObject, *, primary_only: bool = False) -> bool:
        """Return whether an active role has the privilege or owns the object."""
        roles = self.primary_roles if primary_only else self.roles
        return obj.owner in roles or any(
            grant.to in roles and grant.privilege == privilege for grant in self.effective_grants(obj)
        )

    def effective_grants(self, obj: CatalogObject) -> Iterator[Grant]:
        """Yield the direct, inherited and imported grants on an object."""
        yield from self.catalog.grants_on(obj)
        for container in self.catalog.lineage(obj):
            yield from (
                grant for grant in self.catalog.future_grants(container) if grant.future == INHERITED + obj.kind
            )
            if container.properties.get(ORIGIN):
                yield from imported_grants(self.catalog, container, obj)

    def owns(self, obj: CatalogObject, *, primary_only: bool = False) -> bool:
        return obj.owner in (self.primary_roles if primary_only else self.roles)

    def has_account_privilege(self, *privileges: str, primary_only: bool = False) -> bool:
        """Return whether an active role has any of these account privileges."""
        return not (self._primary_account_privileges if primary_only else self._account_privileges).isdisjoint(
            privileges
        )

    @cached_property
    def _account_privileges(self) -> frozenset[str]:
        return frozenset[str]().union(*map(self.catalog.account_privileges, self.roles))

    @cached_property
    def _primary_account_privileges(self) -> frozenset[str]:
        return frozenset[str]().union(*map(self.catalog.account_privileges, self.primary_roles))

    def has_any_privilege(self, obj: CatalogObject) -> bool:
        """Return whether an active role has some privilege on the object and on each of its containers."""
        return all(
            ancestor.owner in self.roles
            or ancestor.id in self.roles
            or any(grant.to in self.roles for grant in self.effective_grants(ancestor))
            for ancestor in self.catalog.lineage(obj)
            if ancestor.parent is not None
        )

    def can_see(self, obj: CatalogObject, visible_with: Collection[str] = ()) -> bool:
        """Return whether SHOW lists the object and its name resolves.

        Args:
            visible_with: Account privileges that make all objects of this kind visible.
        """
        return self.is_always_visible(obj, visible_with) or self.has_any_privilege(obj)

    def is_always_visible(self, obj: CatalogObject, visible_with: Collection[str] = ()) -> bool:
        """Return whether the object is visible without any privilege on the object itself."""
        return self.has_account_privilege(*_SEE_ALL_PRIVILEGES, *visible_with) or self._owns_managed_schema(obj)

    def _owns_managed_schema(self, obj: CatalogObject) -> bool:
        """Return whether an active role owns the object's managed access schema, and so controls its grants."""
        schema = None if obj.parent is None else self.catalog[obj.parent]
        return schema is not None and bool(schema.properties.get("MANAGED ACCESS")) and self.owns(schema)
