"""Templates for the object or binding of a run: its manifest, and the SQL to create, show and remove it externally."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial
from typing import Any

from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.model.kind import Kind
from tests.harness import sample_manifests
from tests.harness.processes.emulator import EmulatorProcess
from tests.reliability.chaos import account
from tests.reliability.chaos.account import FOREIGN_ROLE, LIMITED_ROLE, ROLE, Parts, Row

SECRET = "first-password"
"""Name of a Secret in the namespace of the resources."""


@dataclass(frozen=True)
class ResourceTemplate:
    """An object based on the sample of its kind.

    Attributes:
        fields: Spec fields in addition to the sample's.
    """

    kind: Kind
    fields: Mapping[str, Any] = field(default_factory=dict)

    def parts(self, token: str) -> Parts:
        """Return the name parts of a run's object."""
        return (*sample_manifests.container_parts(self.kind), f"{token}_A")

    def lookalikes(self, parts: Parts) -> Sequence[Parts]:
        """Return names that could be confused with this one: by LIKE wildcard, by case, or in another container."""
        *container, name = parts
        # Users whose names differ only in case would share a login name.
        by_case = [] if self.kind.create.unique_fields else [(*container, name.lower())]
        elsewhere = [(*[sample_manifests.FOREIGN_DATABASE] * len(container), name)] if container else []
        return [(*container, name.replace("_", "X")), *by_case, *elsewhere]

    def spec(self, parts: Parts, *, minimal: bool) -> dict[str, Any]:
        """Return the spec. If `minimal` is true, omit optional fields."""
        return {**sample_manifests.sample_spec(self.kind, parts[-1], minimal=minimal), **self.fields}

    def change(self) -> Mapping[str, Any] | None:
        """Return the fields that an update changes, or None if there are none."""
        return sample_manifests.alterable_change(self.kind)

    def setup_statements(self, _parts: Parts) -> Sequence[str]:
        """Return the statements that create the prerequisites."""
        return ()

    def create_statements(self, parts: Parts) -> Sequence[str]:
        """Return the statements that create the object externally."""
        return (sample_manifests.create_statement(self.kind, parts),)

    def replace_statements(self, parts: Parts) -> Sequence[str]:
        """Return the statements that create the object externally, replacing an existing one."""
        return [each.replace("CREATE", "CREATE OR REPLACE", 1) for each in self.create_statements(parts)]

    def drop_statement(self, parts: Parts) -> str:
        """Return the statement that removes the object."""
        return f"DROP {self.kind.object_type} {sample_manifests.sample_target(self.kind, parts).name.text}"

    async def rows(self, emulator: EmulatorProcess, token: str) -> dict[Parts, Sequence[Row]]:
        """Return the rows of a run's object and its lookalikes, without volatile columns."""
        return {parts: [row] for parts, row in (await account.show_objects(emulator, self.kind, f"%{token}%")).items()}


@dataclass(frozen=True, kw_only=True)
class BindingTemplate(ResourceTemplate):
    """A binding on an object created for the run. `%` in fields and statements is replaced by that object's name.

    Attributes:
        on: Type of that object.
        changed: Fields that an update changes, or None if there are none.
        foreign_statements: Statements that rebind it externally, regardless of its current value.
        show: Query that returns the binding.
    """

    on: str
    changed: Mapping[str, Any] | None = None
    foreign_statements: tuple[str, ...]
    show: str

    def parts(self, token: str) -> Parts:
        return (f"{token}_A",)

    def lookalikes(self, parts: Parts) -> Sequence[Parts]:
        return [(parts[0].replace("_", "X"),)]

    def spec(self, parts: Parts, **_: bool) -> dict[str, Any]:
        return dict(json.loads(json.dumps(self.fields).replace("%", parts[0])))

    def change(self) -> Mapping[str, Any] | None:
        return self.changed

    def setup_statements(self, parts: Parts) -> Sequence[str]:
        return (f"CREATE {self.on} {parts[0]}",)

    def create_statements(self, parts: Parts) -> Sequence[str]:
        return [each.replace("%", parts[0]) for each in self.foreign_statements]

    def drop_statement(self, parts: Parts) -> str:
        return f"DROP {self.on} {parts[0]}"

    async def rows(self, emulator: EmulatorProcess, token: str) -> dict[Parts, Sequence[Row]]:
        own_parts, query = self.parts(token), partial(emulator.control.sql, role=FOREIGN_ROLE, warehouse="READING")
        return {
            parts: await asyncio.to_thread(query, self.show.replace("%", parts[0]))
            for parts in (own_parts, *self.lookalikes(own_parts))
        }


_VALUES = ("OURS", "CHANGED", "THEIRS")

SETUP_STATEMENTS = (
    "CREATE ROLE GRANTEE",
    *(f"CREATE ROLE {each}" for each in _VALUES),
    "GRANT OWNERSHIP ON ROLE GRANTEE TO ROLE OURS",
    *(f"GRANT ROLE {each} TO ROLE {role}" for each in _VALUES for role in (ROLE, LIMITED_ROLE)),
    *(f"CREATE NETWORK POLICY {each} ALLOWED_IP_LIST = ('127.0.0.1')" for each in _VALUES),
    *(f"GRANT OWNERSHIP ON NETWORK POLICY {each} TO ROLE OURS" for each in _VALUES),
    "CREATE DATABASE TAGS",
    "CREATE TAG TAGS.PUBLIC.TEAM",
    "GRANT APPLY ON TAG TAGS.PUBLIC.TEAM TO ROLE PUBLIC",
    *(f"GRANT USAGE ON {each} TO ROLE PUBLIC" for each in ("DATABASE TAGS", "SCHEMA TAGS.PUBLIC", "WAREHOUSE READING")),
)
"""Statements that create the roles, policies and tags that the bindings use."""

_BINDING_TEMPLATES = (
    BindingTemplate(
        KINDS["AccountRoleAssignment"],
        {"roleName": "%", "toRole": "GRANTEE"},
        on="ROLE",
        foreign_statements=("REVOKE ROLE % FROM ROLE GRANTEE", "GRANT ROLE % TO ROLE GRANTEE"),
        show="SHOW GRANTS OF ROLE %",
    ),
    BindingTemplate(
        KINDS["GrantOwnership"],
        {"objectType": "WAREHOUSE", "objectName": "%", "accountRole": "OURS"},
        on="WAREHOUSE",
        changed={"accountRole": "CHANGED"},
        foreign_statements=("GRANT OWNERSHIP ON WAREHOUSE % TO ROLE THEIRS",),
        show="SHOW GRANTS ON WAREHOUSE %",
    ),
    BindingTemplate(
        KINDS["GrantPrivilegesToAccountRole"],
        {
            "privileges": ["MONITOR", "USAGE"],
            "onAccountObject": {"objectType": "WAREHOUSE", "objectName": "%"},
            "accountRole": "GRANTEE",
        },
        on="WAREHOUSE",
        changed={"privileges": ["OPERATE", "USAGE"]},
        foreign_statements=(
            "REVOKE MONITOR, USAGE ON WAREHOUSE % FROM ROLE GRANTEE",
            "GRANT MONITOR, USAGE ON WAREHOUSE % TO ROLE GRANTEE",
        ),
        show="SHOW GRANTS ON WAREHOUSE %",
    ),
    BindingTemplate(
        KINDS["NetworkPolicyAttachment"],
        {"policyName": "OURS", "targetType": "USER", "targetName": "%"},
        on="USER",
        changed={"policyName": "CHANGED"},
        foreign_statements=("ALTER USER % SET NETWORK_POLICY = THEIRS",),
        show="SHOW PARAMETERS LIKE 'NETWORK_POLICY' IN USER %",
    ),
    BindingTemplate(
        KINDS["TagAssociation"],
        {"tagName": "TAGS.PUBLIC.TEAM", "tagValue": "ours", "objectType": "WAREHOUSE", "objectName": "%"},
        on="WAREHOUSE",
        changed={"tagValue": "changed"},
        foreign_statements=("ALTER WAREHOUSE % SET TAG TAGS.PUBLIC.TEAM = 'theirs'",),
        show="SELECT * FROM TABLE(TAGS.INFORMATION_SCHEMA.TAG_REFERENCES('%', 'WAREHOUSE'))",
    ),
)
"""One template per type of binding: role assignment, ownership, grant, policy attachment and tag value."""

_EXTRA_FIELDS = {"User": {"type": "PERSON", "password": {"name": SECRET, "key": "password"}, "disableMFA": True}}
"""Write-only fields to cover: a secret, and a field that needs an ALTER after the CREATE."""

TEMPLATES = (
    *(ResourceTemplate(kind, _EXTRA_FIELDS.get(kind.name, {})) for kind in sample_manifests.crash_tested_kinds()),
    *_BINDING_TEMPLATES,
)
