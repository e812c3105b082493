"""Reports the access that stays in Snowflake although its resource is deleted. No statement of the plan shows it.

A deleted resource is *retained* if its object or its grants are left as they are.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial

from freehold.base import sql
from freehold.base.concurrency import run_concurrently
from freehold.base.text import format_names, pluralize
from freehold.claims.model import CLAIM, Claim
from freehold.claims.store import parse_claim
from freehold.kube.objects import Key, Object
from freehold.snowflake.access.coverage import Coverage
from freehold.snowflake.access.listed_grant import ListedGrant, Principal, parse_disabled
from freehold.snowflake.client.effects import Disabled
from freehold.snowflake.client.errors import ConfigurationError, SnowflakeError
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold_cli.library.account.grant_listings import GrantReader, Listing
from freehold_cli.library.dry_run.reconciler import DryRun
from freehold_cli.library.manifests.locations import locate_value
from freehold_cli.library.planner.access.section import TAG
from freehold_cli.library.planner.request import Manifests
from freehold_cli.library.planning.output import AccessChange, PlanAction, PlanEntry
from freehold_controllers.common.dependencies import holder_key
from freehold_controllers.common.errors import ReconcileError


@dataclass
class RetainedAccess:
    """Finds the users and grants that the deleted resources of one dry run leave behind.

    Attributes:
        declared: The manifests of the plan.
        claims: The claims that each deleted User and grant rule held before the dry run.
    """

    run: DryRun
    declared: Manifests
    claims: Mapping[Key, Sequence[Claim]]
    _remaining_by_account: dict[str, Coverage] = field(default_factory=dict)

    @classmethod
    def before(cls, run: DryRun, declared: Manifests, deleted: Iterable[Key]) -> RetainedAccess:
        """Record the claims of the deleted Users and grant rules. Call it before the dry run releases them."""
        claims = {key: list[Claim]() for key in deleted if key.kind == "User" or KINDS[key.kind].is_grant_rule}
        for stored in run.deps.reflectors[CLAIM.kind].store.values():
            holder = holder_key(stored)
            if holder not in claims:
                continue
            claim = parse_claim(stored)
            if claim.spec.held:
                claims[holder].append(claim)
        return cls(run, declared, claims)

    async def find(self, entries: Iterable[PlanEntry]) -> list[AccessChange]:
        """Return the lines for the access section, users first. Only a retained resource causes queries."""
        deleted = [entry for entry in entries if self.claims.get(entry.resource)]
        deleted.sort(key=lambda entry: (entry.resource.kind != "User", entry.resource))
        lines_by_entry = await run_concurrently([partial(self._find_lines, entry) for entry in deleted])
        return [line for lines in lines_by_entry for line in lines]

    async def _find_lines(self, entry: PlanEntry) -> list[AccessChange]:
        """Return the lines for one deleted resource: the access that it leaves, and who still names its user."""
        lines: list[AccessChange] = []
        is_user = entry.resource.kind == "User"
        revokes_nothing = not is_user and entry.action is PlanAction.NONE
        if entry.is_retained or revokes_nothing:
            lines += await self._read_remaining_access(entry)
        is_disabled = any(isinstance(effect, Disabled) for effect in entry.effects)
        if is_user and (entry.is_retained or is_disabled):
            lines += self._find_resources_naming_user(entry.resource)
        return lines

    async def _read_remaining_access(self, entry: PlanEntry) -> list[AccessChange]:
        """Return lines for the user or the grants that a deleted resource leaves, and one more if a query fails."""
        key = entry.resource
        lines: list[AccessChange] = []
        resource = Object({"metadata": {"namespace": key.namespace}, "spec": entry.before})
        try:
            login = await self.run.deps.connector.login(key, *self.run.deps.provider_of(resource))
            listings = GrantReader(partial(self.run.snowflake.query, login.settings, tag=TAG), "of the plan")
            if key.kind == "User":
                lines += await self._read_enabled_user(key, listings)
            else:
                lines += await self._read_undeclared_grants(key, listings)
            problems = [str(gap) for gap in listings.gaps]
        except (SnowflakeError, ReconcileError, ConfigurationError) as error:
            # The deletion itself needs no login, so the plan does not fail.
            problems = [str(error)]
        if problems:
            summary = f"may leave access that is not counted: {problems[0]}"
            lines.append(AccessChange(risk=None, subject=str(key), users=(), summary=summary))
        return lines

    async def _read_enabled_user(self, key: Key, listings: GrantReader) -> list[AccessChange]:
        """Return a line with the roles of a deleted User's Snowflake user, or no line if that user is disabled."""
        user = self._claimed_user(key)
        rows = await listings.read(sql.sql("SHOW USERS"), Listing("users")) or ()
        if user in parse_disabled(rows):
            return []
        summary = f"stays enabled although {key} is deleted"
        grants = await listings.grants_to(user)
        roles = sorted(listed.granted_role.name for listed in grants if listed.granted_role)
        if roles:
            summary += f", with {pluralize(len(roles), 'role')}: {format_names(roles)}"
        return [AccessChange(risk=None, subject=user.name, users=(user.name,), summary=summary, retained_users=1)]

    async def _read_undeclared_grants(self, key: Key, listings: GrantReader) -> list[AccessChange]:
        """Return a line for each grantee or role with grants that a deleted grant rule declared and no other does."""
        deleted_claims = Coverage(self.claims[key])
        remaining_claims = self._remaining_claims(key)
        grantees, roles = deleted_claims.find_listings()
        reads = [partial(listings.grants_to, grantee) for grantee in grantees]
        reads += (partial(listings.members_of, role) for role in roles)
        # The grant of a role can be in the listings of both the role and the grantee.
        grants_by_text = {str(listed): listed for listing in await run_concurrently(reads) for listed in listing}
        kept_by_subject = defaultdict[Principal, list[ListedGrant]](list)
        for _, listed in sorted(grants_by_text.items()):
            if not deleted_claims.holders(listed) or remaining_claims.holders(listed):
                continue
            if listed.granted_role and listed.grantee not in grantees:
                # All members of a role share its line.
                kept_by_subject[listed.granted_role].append(listed)
            else:
                kept_by_subject[listed.grantee].append(listed)
        return [_describe_kept_grants(key, subject, grants) for subject, grants in sorted(kept_by_subject.items())]

    def _find_resources_naming_user(self, key: Key) -> Iterator[AccessChange]:
        """Yield a line for each remaining resource that grants anything to the Snowflake user of a deleted User."""
        user = self._claimed_user(key)
        for granting in self._remaining_claims(key).find_granting(user):
            location = locate_value(self.declared.get(granting, {}), user.parts[0])
            place = f"at {location}" if location else "there"
            summary = f"is still named by {granting}; remove the user {place}"
            yield AccessChange(risk=None, subject=user.name, users=(user.name,), summary=summary)

    def _claimed_user(self, key: Key) -> Principal:
        """Return the Snowflake user that a deleted User resource managed."""
        return Principal("USER", self.claims[key][0].spec.identity.identity.parts)

    def _remaining_claims(self, key: Key) -> Coverage:
        """Return the claims that are left after the dry run in the account of a deleted resource."""
        account = self.claims[key][0].spec.identity.account.key
        if account not in self._remaining_by_account:
            claims = (parse_claim(stored) for stored in self.run.deps.reflectors[CLAIM.kind].store.values())
            in_account = (claim for claim in claims if claim.spec.identity.account.key == account)
            self._remaining_by_account[account] = Coverage(in_account)
        return self._remaining_by_account[account]


def _describe_kept_grants(key: Key, subject: Principal, grants: Sequence[ListedGrant]) -> AccessChange:
    """Return a line such as `keeps 3 grants and 2 members although ... is deleted`, for grants to and of `subject`."""
    counts = Counter("grant" if listed.grantee == subject else "member" for listed in grants)
    kept = " and ".join(pluralize(count, noun) for noun, count in sorted(counts.items()))
    return AccessChange(
        risk=None,
        subject=subject.name,
        users=(),
        summary=f"keeps {kept} although {key} is deleted",
        privileges=tuple(str(listed) for listed in grants),
        retained_grants=len(grants),
    )
