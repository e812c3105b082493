"""Doctor checks for the power that shared ProviderConfigs give to tenants. `tenancy.risks` has the rules."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence

from freehold.base import sql
from freehold.cli.doctor.findings import Finding, Findings, FindingStatus
from freehold.cli.doctor.installation import Installation
from freehold.kube.objects import Object
from freehold.snowflake.client.client import inherited_roles, privileges_on_account
from freehold.snowflake.client.errors import NOT_VISIBLE_NUMBERS, SnowflakeError
from freehold.snowflake.observer.privileged_roles import Query
from freehold.snowflake.provider.config import PROVIDER_CONFIG, ProviderConfigSpec
from freehold.snowflake.tenancy import risks
from freehold.snowflake.tenancy.allowlists import ADMINISTRATOR_ROLES
from freehold.snowflake.tenancy.risks import Risk, RoleGrants, Sharing

_MAX_ROLES = 200
"""Number of roles whose grants are read for one ProviderConfig."""


def sharing_of(config: Object) -> Sharing:
    """Parse a ProviderConfig. Raise ValidationError if this release cannot parse the spec."""
    return Sharing(config.namespace, config.name, config.parsed(ProviderConfigSpec), config.status)


async def check_tenants(installation: Installation) -> Findings:
    """Check the namespace, lists and operations of each ProviderConfig, without a login."""
    configs = [sharing_of(each) for each in await installation.list_resources(PROVIDER_CONFIG.path)]
    platform = installation.flag_values("platform-namespaces")
    for config in configs:
        findings = _warnings(config, risks.provider_warnings(config, configs, platform))
        scope = "its lists and operations give no account-wide power" if config.tenants else "not shared"
        for each in findings or [Finding(FindingStatus.OK, f"{config}: {scope}")]:
            yield each


async def check_tenant_roles(
    query: Query, config: Sharing, configs: Sequence[Sharing], managed: Collection[str]
) -> Findings:
    """Check the roles that a ProviderConfig makes available to tenants. `managed` are the roles that have an owner.

    Raises:
        SnowflakeError: A statement failed for another reason than a hidden role.
    """
    if not config.tenants:
        return
    rows = await query(sql.keywords("SHOW ROLES")) if config.spec.allowed_roles else ()
    roles = [*filter(None, [config.role]), *risks.roles_to_check(config, (str(row["name"]) for row in rows))]
    reader = _GrantReader(query)
    grants = {each: await reader.read(each) for each in roles}
    for finding in _warnings(config, risks.role_warnings(config, grants, configs, managed)):
        yield finding
    if reader.skipped:
        yield Finding(
            FindingStatus.UNKNOWN,
            f"{config}: the grants of some roles were not checked, such as {min(reader.skipped)}",
            f"grant RESOLVE ALL to role {config.role}, and match fewer than {_MAX_ROLES} roles in spec.allowedRoles",
        )


def _warnings(config: Sharing, found: Iterable[Risk]) -> list[Finding]:
    return [Finding(FindingStatus.WARNING, f"{config}: {each.problem}", each.remedy) for each in found]


class _GrantReader:
    """Reads the grants of each role once. `skipped` has the roles that are hidden or exceed the limit."""

    def __init__(self, query: Query) -> None:
        self._query = query
        self._direct: dict[str, RoleGrants] = {}
        self.skipped: set[str] = set()

    async def read(self, role: str) -> RoleGrants:
        """Return the grants of a role, of the roles that it inherits, and of PUBLIC."""
        seen, privileges, pending = set[str](), set[str](), {role, "PUBLIC"}
        while pending:
            seen.add(name := min(pending))
            direct = RoleGrants() if name in ADMINISTRATOR_ROLES else await self._read_direct(name)
            privileges |= direct.privileges
            pending = (pending | direct.roles) - seen
        return RoleGrants(frozenset(seen - {role}), frozenset(privileges))

    async def _read_direct(self, role: str) -> RoleGrants:
        if role not in self._direct and role not in self.skipped and len(self._direct) < _MAX_ROLES:
            try:
                rows = await self._query(sql.sql("SHOW GRANTS TO ROLE {role}", role=sql.identifier(role)))
                self._direct[role] = RoleGrants(inherited_roles(rows), privileges_on_account(rows))
            except SnowflakeError as error:
                if error.number not in NOT_VISIBLE_NUMBERS:
                    raise
        if role not in self._direct:
            self.skipped.add(role)
        return self._direct.get(role, RoleGrants())
