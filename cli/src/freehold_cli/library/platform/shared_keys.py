"""The check that no new key of a service user is in two accounts. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from freehold.snowflake.kinds.common.public_keys import public_key_body
from freehold_cli.library.platform.accounts import PLACEHOLDER, Account
from freehold_cli.library.platform.render import Rendered
from freehold_cli.library.platform.resources import KEY_FIELDS
from freehold_cli.library.yaml_nodes import Node, Problem


class _Use(NamedTuple):
    account: Account
    field: Node
    is_new: bool


def find_shared_keys(outputs: Mapping[Account, Rendered]) -> Iterator[Problem]:
    """Yield an error for each key that one account gains while another has it. A key that both had before passes.

    Whoever has the key of a development account could otherwise log in to production.
    """
    uses: dict[str, list[_Use]] = {}
    for account, rendered in outputs.items():
        values = (manifest["spec"].get(field) for manifest in rendered.existing for field in KEY_FIELDS.values())
        before = {public_key_body(value) for value in values if isinstance(value, str)}
        for manifest in rendered.manifests.values():
            for field in filter(None, map(manifest.get("spec").fields.get, KEY_FIELDS.values())):
                if isinstance(field.value, str):
                    key = public_key_body(field.value)
                    uses.setdefault(key, []).append(_Use(account, field, is_new=key not in before))
    for found in uses.values():
        accounts = dict.fromkeys(str(use.account) for use in found)
        if len(accounts) > 1 and (new := next((use for use in found if use.is_new), None)):
            setting = "in the planUser of an environment" if new.field.path.startswith("planUser") else "under `in`"
            yield new.field.problem(
                f"the accounts {' and '.join(accounts)} would share this key, so that of one would open the other; "
                f"give each its own, with {PLACEHOLDER} in the path or {setting}"
            )
