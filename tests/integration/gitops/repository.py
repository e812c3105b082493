"""A team's Git repository, as a kustomization whose content follows from a few settings."""

from __future__ import annotations

import shutil
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml

from freehold.api.annotations import REPLACES_ANNOTATION
from release.generate import kustomize
from tests.harness.paths import ROOT
from tests.harness.tenants.seed import PASSWORD
from tests.harness.tenants.tenant import API

GRANT = "GrantPrivilegesToAccountRole"
KINDS = (
    *("Database", "Schema", "Table", "View", "MaskingPolicy", "MaskingPolicyApplication"),
    *("Warehouse", "AccountRole", "User", "AccountRoleAssignment", GRANT),
)


@dataclass(frozen=True)
class Commit:
    """One state of the repository.

    Attributes:
        team: Name of the warehouse, the role and the user in Snowflake.
        provider: Spec of the ProviderConfig.
        suffix: Added to the names of some manifests, which renames them.
        retention: The table's dataRetentionTimeInDays.
        inserter: The grant resource that lists INSERT.
        annotations: Annotations of all resources.
    """

    namespace: str
    team: str
    provider: Mapping[str, Any]
    database: str
    previous_database: str | None = None
    name_prefix: str = ""
    suffix: str = ""
    retention: int = 1
    inserter: str = "write"
    annotations: Mapping[str, str] = field(default_factory=dict)

    def write(self, folder: Path, *, replaces: bool) -> None:
        """Write the kustomization. `replaces` adds the annotation that lets Flux apply a manifest under a new name."""
        shutil.copytree(ROOT / kustomize.FOLDER, folder / "freehold", dirs_exist_ok=True)
        (folder / "resources.yaml").write_text(yaml.safe_dump_all(self._manifests()))
        kustomization = {
            "namespace": self.namespace,
            "namePrefix": self.name_prefix,
            "commonAnnotations": {**self.annotations, **({REPLACES_ANNOTATION: "*"} if replaces else {})},
            "resources": ["resources.yaml"],
            "components": ["freehold"],
        }
        (folder / "kustomization.yaml").write_text(yaml.safe_dump(kustomization))

    def _manifests(self) -> Iterator[dict[str, Any]]:
        yield {
            "apiVersion": "v1",
            "kind": "Secret",
            "metadata": {"name": "login"},
            "stringData": {"password": PASSWORD},
        }
        yield {
            "apiVersion": API,
            "kind": "ProviderConfig",
            "metadata": {"name": "account"},
            "spec": dict(self.provider),
        }
        for kind, name, spec in self._resources():
            spec["providerRef"] = {"name": "account"}
            yield {"apiVersion": API, "kind": kind, "metadata": {"name": name}, "spec": spec}

    def _resources(self) -> Iterator[tuple[str, str, dict[str, Any]]]:
        table, role = f"orders{self.suffix}", f"analyst{self.suffix}"
        in_schema = {"databaseRef": {"name": "sales"}, "schemaRef": {"name": "raw"}}
        previous = {"previousName": self.previous_database} if self.previous_database else {}
        yield "Database", "sales", {"name": self.database, **previous}
        yield "Schema", "raw", {"databaseRef": {"name": "sales"}, "name": "RAW"}
        columns = [{"name": "ID", "type": "NUMBER"}, {"name": "CUSTOMER", "type": "VARCHAR"}]
        orders = {"name": "ORDERS", "columns": columns, "dataRetentionTimeInDays": self.retention}
        yield "Table", table, in_schema | orders
        # This one spells out its database, so a rename changes its text too.
        by_name = {"databaseName": self.database, "schemaName": "RAW"}
        yield "Table", "refunds", by_name | {"name": "REFUNDS", "columns": columns}
        yield "View", "one", in_schema | {"name": "ONE", "statement": "SELECT 1 AS N"}
        policy = {"name": "HIDE", "signature": [{"name": "VAL", "type": "VARCHAR"}], "body": "'***'"}
        yield "MaskingPolicy", "hide", in_schema | policy
        masked = {"policyRef": {"name": "hide"}, "tableRef": {"name": table}, "columnName": "CUSTOMER"}
        yield "MaskingPolicyApplication", f"customer{self.suffix}", masked
        yield "Warehouse", f"queries{self.suffix}", {"name": self.team, "initiallySuspended": True}
        yield "AccountRole", role, {"name": self.team}
        yield "User", f"robot{self.suffix}", {"name": self.team, "type": "SERVICE"}
        yield (
            "AccountRoleAssignment",
            "robot",
            {"roleRef": {"name": role}, "toUserRef": {"name": f"robot{self.suffix}"}},
        )
        grantee = {"accountRoleRef": {"name": role}}
        on_table = {"objectType": "TABLE", "objectRef": {"kind": "Table", "name": table}}
        for name, privilege in (("read", "SELECT"), ("write", "UPDATE")):
            privileges = [privilege, *(["INSERT"] if name == self.inserter else [])]
            yield GRANT, f"{name}{self.suffix}", grantee | {"privileges": privileges, "onSchemaObject": on_table}
        for scope in ("all", "future"):
            views = {scope: {"objectTypePlural": "VIEWS", "inSchemaRef": {"name": "raw"}}}
            yield GRANT, f"{scope}-views", grantee | {"privileges": ["SELECT"], "onSchemaObject": views}
