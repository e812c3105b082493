"""Setting, unsetting and listing the authentication, password and session policies of the account and of users.

https://docs.snowflake.com/en/sql-reference/sql/alter-account and /alter-user
"""

import json
from dataclasses import dataclass, replace

from freehold_devstack.snowflake.catalog import user_policies
from freehold_devstack.snowflake.catalog.model import Context, StatementForm
from freehold_devstack.snowflake.catalog.show_columns import tabulate
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.catalog.user_policies import Attachment
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Name, Parser, format_name, plural_of
from freehold_devstack.snowflake.sql.results import DONE, ResultSet, text


def _require_apply(context: Context, kind: str, holder: CatalogObject) -> None:
    if not context.authorizer.owns(holder):
        context.require(f"APPLY {kind}", context.catalog.account)


@dataclass(frozen=True)
class PolicyChange:
    """{ SET <kind> <policy> | UNSET <kind> } [FOR ALL <type> USERS] [FORCE]. An empty name means UNSET.

    As a statement, it changes the account.
    """

    kind: str
    policy: Name = ()
    user_type: str = ""
    force: bool = False

    @property
    def form(self) -> StatementForm:
        return StatementForm("ALTER", "ACCOUNT", (), user_policies.property_name(self.kind, self.user_type))

    def execute(self, context: Context) -> ResultSet:
        self.apply(context, context.catalog.account)
        return DONE

    def apply(self, context: Context, holder: CatalogObject) -> None:
        """Change the policy of the account or a user.

        Raises:
            SqlError: 003001 without the APPLY privileges, 002003 for a missing policy, 003549 for a second policy
                without FORCE, 999999 for UNSET without a policy.
        """
        _require_apply(context, self.kind, holder)
        name, printed = user_policies.property_name(self.kind, self.user_type), self.kind.replace(" ", "_")
        is_set = holder.properties.get(name) is not None
        if not self.policy:
            if not is_set:
                raise errors.unnumbered(f"Any policy of kind {printed} is not attached to {holder.kind}.")
            context.catalog.set_properties(holder, {name: None})
            return
        policy = context.resolve_reference(self.kind, self.policy, "ALTER")
        context.require("APPLY", policy)
        if is_set and not self.force:
            holder_name = context.identity.locator if holder.parent is None else holder.name
            raise errors.policy_already_attached(holder_name, printed)
        context.catalog.set_properties(holder, {name: policy.id})


def parse_change(verb: str, kind: str, parser: Parser, *, account: bool) -> PolicyChange:
    """Parse the input after `SET <kind>` or `UNSET <kind>`."""
    policy = parser.name(parts=3) if verb == "SET" else ()
    user_type = ""
    if account and kind != user_policies.PASSWORD and parser.accept("FOR", "ALL"):
        user_type = parser.expect_one_of(*user_policies.USER_TYPES)
        parser.expect("USERS")
    return PolicyChange(kind, policy, user_type, force=bool(policy) and parser.accept("FORCE"))


@dataclass(frozen=True)
class ShowAttached:
    """SHOW <policies> ON { ACCOUNT | USER <name> }, which lists the effective policies. No name means the account."""

    kind: str
    user: Name = ()

    @property
    def form(self) -> StatementForm:
        scope = f"USER {format_name(self.user)}" if self.user else "ACCOUNT"
        return StatementForm("SHOW", plural_of(self.kind), (), f"ON {scope}")

    def execute(self, context: Context) -> ResultSet:
        catalog, columns = context.catalog, context.types[self.kind].show.columns
        holder = context.resolve(context.types["USER"], self.user, "SHOW") if self.user else catalog.account
        if not context.is_self(holder):
            _require_apply(context, self.kind, holder)
        if self.user:
            found = list(filter(None, [user_policies.effective_attachment(catalog, holder, self.kind)]))
        else:
            found = list(user_policies.attachments_on(catalog, holder, self.kind))
        table = tabulate(context, columns, {each.policy.id: each.policy for each in found}.values())
        rows = [
            (*row[:-1], self._options([each for each in found if each.policy.id == policy]), found[0].holder.kind)
            for policy, row in zip(dict.fromkeys(each.policy.id for each in found), table.rows, strict=True)
        ]
        if not rows and self.kind != user_policies.SESSION:
            built_in = {"name": "BUILT-IN", "kind": self.kind.replace(" ", "_"), "options": ""}
            rows.append((*(built_in.get(each.name) for each in table.columns), "SYSTEM"))
        return replace(table, columns=(*table.columns, text("set_on")), rows=rows)

    def _options(self, attachments: list[Attachment]) -> str:
        if self.kind == user_policies.PASSWORD or attachments[0].holder.kind == "USER":
            return ""
        scopes = sorted(f"{each.user_type}_USERS" if each.user_type else "ACCOUNT" for each in attachments)
        return json.dumps({"target_scopes": scopes}, separators=(",", ":"))


def parse_show_attached(kind: str, parser: Parser) -> ShowAttached:
    """Parse the input after `SHOW <policies> ON`."""
    return ShowAttached(kind, (parser.identifier(),) if parser.expect_one_of("ACCOUNT", "USER") == "USER" else ())
