"""Tests that the webhook, the reconcilers, `freehold plan` and `freehold claims explain` agree on every check."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import Any
from unittest.mock import AsyncMock

import pytest

from freehold.admission import validate
from freehold.admission.checks_custom import PROVIDER_KIND
from freehold.admission.result import AdmissionResult, Outcome, Severity
from freehold.admission.subject import Policy, Subject
from freehold.catalog.all_kinds import DECLARED_KINDS
from freehold.catalog.conflicts import OwnerDetail
from freehold.catalog.resolve import resolve_holder
from freehold.claims.model import Holder
from freehold.claims.store import ClaimStore
from freehold.kube.conditions import get_conditions
from freehold.kube.objects import CONFIG_MAPS, Key, Object
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.planner import validation
from freehold.snowflake.provider.hosts import SNOWFLAKE_HOSTS
from freehold.snowflake.provider.login_policy import LoginPolicy
from freehold.snowflake.registry.declaration import declarations
from freehold.snowflake.sql.script import ScriptPolicy
from freehold_cli.library.manifests.explanation import (
    CheckResult,
    ExplainRequest,
    Explanation,
    explain_change,
    explain_manifest,
    explain_resource,
)
from freehold_cli.library.planner import session
from freehold_cli.library.planner.postgres import plan_postgres
from freehold_cli.library.planning.output import PlanAction, PlanEntry
from freehold_controllers.runtime.worker import RetryableError
from freehold_controllers.snowflake.custom.field_export import FieldExportReconciler
from freehold_controllers.snowflake.custom.sql_statement import SQLStatementReconciler
from freehold_controllers.snowflake.managed.scheduling import ManagedReconciler
from freehold_webhook.admission import AdmissionValidator
from freehold_webhook.review import AdmissionRequest
from tests.harness.claim_records import offered_token
from tests.harness.fakes.cnpg.world import PostgresWorld
from tests.harness.fakes.estate import plan_entries
from tests.harness.fakes.reconciler import ACCOUNT, DEFINITIONS, build_dependencies
from tests.harness.fakes.reconciler_rig import ReconcilerRig
from tests.harness.permissions import ALLOW_EVERYTHING, entries, limited

pytestmark = pytest.mark.slow

ALLOWED, DENIED, UNDECIDED = Outcome.ALLOWED, Outcome.DENIED, Outcome.UNDECIDED
DECLARED = {**DECLARED_KINDS, PROVIDER_KIND.name: PROVIDER_KIND}
LOGIN = LoginPolicy(SNOWFLAKE_HOSTS)
POLICY = Policy(login=LOGIN, scripts=ScriptPolicy(enabled=True))
NO_DATABASES = replace(POLICY, disabled_kinds=frozenset({"Database"}))
PRIVILEGED = replace(POLICY, privileged_roles=frozenset({"ACCOUNTADMIN"}))
FLAG_CHECKS = {"kind_enabled", "references_enabled", "login_allowed", "scripts_allowed"}
"""Checks that depend only on the installation's flags."""

Spec = Mapping[str, Any]


@dataclass(frozen=True)
class Case:
    """A resource `n/x`, and the verdict that all callers must reach.

    Attributes:
        check: The check that objects or warns. Empty if none does.
        reason: Reason of the reconciler's condition if the resource is stored regardless. Empty if it is reconciled,
            and None if the reconciler cannot see the problem.
        old: Spec that is stored and reconciled first.
        given: Other resources as (kind, [namespace/]name, spec), which are stored and reconciled first.
        then: Resources that are replaced after `old` has been reconciled.
        pending: Resources that are replaced last, and not reconciled. The plan shows the change that will follow.
        policy: The installation's flags. The CLI cannot read them, so it is not asked about `FLAG_CHECKS`.
        same_text: False if the reconciler has its own message.
        crd_error: The message of the CLI if the CRD rejects the manifest before admission.
    """

    check: str
    kind: str
    spec: Spec
    outcome: Outcome = DENIED
    reason: str | None = "ValidationFailed"
    old: Spec | None = None
    given: Sequence[tuple[str, str, Spec]] = ()
    then: Sequence[tuple[str, str, Spec]] = ()
    pending: Sequence[tuple[str, str, Spec]] = ()
    policy: Policy = field(default=POLICY)
    same_text: bool = True
    crd_error: str = ""
    annotations: Mapping[str, str] = field(default_factory=dict)


CONFIG = {"account": "O-A", "authenticationType": "KeyPair", "role": "R"}
IN_SCHEMA = {"databaseName": "D", "schemaName": "PUBLIC", "name": "X"}
DATABASE = {"name": "X"}
TASK = {**IN_SCHEMA, "sqlStatement": "SELECT 1"}
AFTER = {**TASK, "after": [{"ref": {"name": "root"}}]}
FUNCTION = {**IN_SCHEMA, "returns": "NUMBER", "body": "1", "arguments": [{"name": "A", "type": "NUMBER"}]}
COLUMNS = [{"name": "A", "type": "NUMBER"}, {"name": "B", "type": "NUMBER"}]
TABLE = {**IN_SCHEMA, "columns": COLUMNS}
BAD_TYPE = {**TABLE, "columns": [{"name": "A", "type": "NUMBER(9,1"}]}
UNRENDERABLE = {"name": "W", "warehouseType": "INTERACTIVE", "tables": ["a..b"]}
ADMIN = {"roleName": "ACCOUNTADMIN", "toUser": "U"}
GRANT = {"privileges": ["USAGE"], "accountRole": "A", "onAccountObject": {"objectType": "DATABASE", "objectName": "D"}}
SCHEMA = {"name": "X", "databaseRef": {"name": "db"}}
STREAM = {"name": "S", "databaseRef": {"name": "db"}, "schemaName": "PUBLIC", "tableName": "X"}
STREAM_BY_NAME = {"name": "S", "databaseName": "X", "schemaName": "PUBLIC", "tableName": "X"}
STATEMENT = {"execute": "CREATE TABLE D.PUBLIC.T (A INT)"}
EXPORT = {
    "from": {"resource": {"kind": "Database", "name": "db"}, "path": ".status.account"},
    "to": {"kind": "ConfigMap", "name": "c", "key": "k"},
}
CLASS: Spec = {"provisioner": "postgresql.cnpg.io", "config": {"postgresVersion": "17"}, "cnpg": {}}
CLUSTER: Spec = {"class": "standard"}
APP = {"clusterRef": {"name": "orders"}, "databases": [{"name": "app"}]}

A_DATABASE = [("Database", "db", {"name": "X"})]
A_TABLE: Sequence[tuple[str, str, Spec]] = [*A_DATABASE, ("Table", "t", {**TABLE, "databaseName": "X"})]
A_CLASS = [("PostgresClusterClass", "standard", CLASS)]
A_CLUSTER = [*A_CLASS, ("PostgresCluster", "orders", CLUSTER)]
ONLY_OTHER = [("ProviderConfig", "default", {**CONFIG, "allowedObjects": limited(DATABASE=["OTHER"])})]
ONLY_WAREHOUSES = [("ProviderConfig", "default", {**CONFIG, "allowedKinds": ["Warehouse"]})]
INVALID = "InvalidConfiguration"

SHARED = {"providerRef": {"name": "default", "namespace": "m"}}
BY_REFERENCE = {"name": "S", "databaseRef": {"name": "db", "namespace": "m"}}
BY_NAME = {"name": "S", "databaseName": "X"}
TWO_TEAMS = [("ProviderConfig", "default", CONFIG), ("ProviderConfig", "m/default", CONFIG)]
THEIR_DATABASE = [("Database", "m/db", DATABASE)]
WITH_CONSENT = [("Database", "m/db", {**DATABASE, "access": [{"namespaces": ["n"], "verbs": ["createIn"]}]})]
THEIR_ROLE = [("AccountRole", "m/role", {"name": "M", "access": [{"namespaces": ["n"], "verbs": ["grantTo"]}]})]
TO_THEM = {**GRANT, "accountRole": "M"}
REFUSED = "NotAllowedByOwner"
NAMES_OWNERS = replace(POLICY, conflict_detail=OwnerDetail.FULL)


def _shared(**lists: object) -> list[tuple[str, str, Spec]]:
    return [("ProviderConfig", "m/default", {**CONFIG, "allowedNamespaces": ["n"], **lists})]


REGISTRY = {"database": "X", "schema": "MARKERS", "role": "REGISTRAR"}

CASES = {
    "database of the registry": Case(
        "registry_untouched", "Database", DATABASE, reason="SpecNotAllowed",
        given=[("ProviderConfig", "default", {**CONFIG, "registry": REGISTRY})],
    ),
    "database": Case("", "Database", DATABASE, ALLOWED, ""),
    "qualified name": Case("names_unqualified", "Database", {"name": "A.B"}, reason=""),
    "name with a dot": Case(
        "spec_warnings", "Database", {"name": "A.B"}, ALLOWED, "", annotations={"freehold.dev/dotted-names": "true"},
    ),
    "unchanged name with a dot": Case(
        "spec_warnings", "Database", {"name": "A.B", "comment": "new"}, ALLOWED, "", old={"name": "A.B"},
    ),
    "database update": Case("", "Database", {**DATABASE, "comment": "new"}, ALLOWED, "", old=DATABASE),
    "task after a sibling": Case(
        "", "Task", {**AFTER, "useRole": "R"}, ALLOWED, "", given=[("Task", "root", {**TASK, "name": "R"})]
    ),
    "stream whose source takes its database from a reference": Case(
        "", "StreamOnTable", STREAM, ALLOWED, "", given=A_TABLE
    ),
    "stream whose database becomes a reference": Case(
        "", "StreamOnTable", STREAM, ALLOWED, "", old=STREAM_BY_NAME, given=A_TABLE
    ),
    "stream whose database becomes a name": Case(
        "", "StreamOnTable", STREAM_BY_NAME, ALLOWED, "", old=STREAM, given=A_TABLE
    ),
    "stream whose source names the default database": Case(
        "", "StreamOnTable", {**STREAM, "sourceDatabaseName": "X", "sourceSchemaName": "PUBLIC"}, ALLOWED, "",
        old=STREAM, given=A_TABLE,
    ),
    "disabled kind": Case(
        "kind_enabled", "Database", DATABASE, reason=None, policy=NO_DATABASES
    ),
    "misspelled annotation": Case(
        "annotations_effective", "Database", DATABASE, ALLOWED, "", annotations={"freehold.dev/abandon": "true"}
    ),
    "annotation added without a spec change": Case(
        "annotations_effective", "Database", DATABASE, ALLOWED, "", old=DATABASE,
        annotations={"freehold.dev/transfer-to": "other"},
    ),
    "unknown data type": Case("spec_valid", "Table", BAD_TYPE),
    "disabled parent": Case(
        "references_enabled", "Schema", SCHEMA, reason="NotSupported", policy=NO_DATABASES
    ),
    "argument type changed": Case(
        "signature_unchanged", "FunctionSQL", {**FUNCTION, "arguments": [{"name": "A", "type": "VARCHAR"}]},
        reason="IdentityChanged", old=FUNCTION, same_text=False,
    ),
    "immutable field changed": Case(
        "change_confirmed", "Database", {**DATABASE, "transient": True}, ALLOWED, reason="ImmutableField",
        old={**DATABASE, "transient": False}, same_text=False,
    ),
    "invalid name in a field": Case("fields_renderable", "Warehouse", UNRENDERABLE),
    "comment next to an invalid name": Case(
        "fields_renderable", "Warehouse", {**UNRENDERABLE, "comment": "new"}, ALLOWED, old=UNRENDERABLE
    ),
    "invalid name corrected": Case(
        "", "Warehouse", {"name": "W"}, ALLOWED, "", old={"name": "W", "tables": ["a..b"]}
    ),
    "another invalid name": Case(
        "fields_renderable", "Warehouse", {**UNRENDERABLE, "tables": ["c..d"]}, old=UNRENDERABLE
    ),
    "comment next to an unknown data type": Case(
        "spec_valid", "Table", {**BAD_TYPE, "comment": "new"}, ALLOWED, old=BAD_TYPE
    ),
    "columns reordered": Case(
        "changes_effective", "Table", {**TABLE, "columns": COLUMNS[::-1]}, ALLOWED, "", old=TABLE
    ),
    "lowercase name": Case("spec_warnings", "Database", {"name": "lower"}, ALLOWED, ""),
    "invalid name": Case(
        "names_valid", "GrantOwnership", {"objectType": "TABLE", "objectName": "a..b", "accountRole": "OTHER"}
    ),
    "missing provider": Case(
        "provider_allows", "Database", {**DATABASE, "providerRef": {"name": "none"}}, UNDECIDED, "DependencyNotReady"
    ),
    "excluded kind": Case(
        "provider_allows", "Database", DATABASE, reason="NotAllowedByProviderConfig", given=ONLY_WAREHOUSES
    ),
    "comment on an excluded kind": Case(
        "provider_allows", "Database", {**DATABASE, "comment": "new"}, ALLOWED, "NotAllowedByProviderConfig",
        old=DATABASE, then=ONLY_WAREHOUSES,
    ),
    "comment in a namespace that is no longer allowed": Case(
        "provider_usable", "Warehouse", {"name": "W", "comment": "new", **SHARED}, ALLOWED, "NamespaceNotAllowed",
        old={"name": "W", **SHARED}, given=_shared(allowedObjects=entries("manage", WAREHOUSE=["W"])), then=TWO_TEAMS,
    ),
    "reference to an unlisted namespace": Case(
        "provider_allows", "Schema", {**BY_REFERENCE, **SHARED}, reason="RefNamespaceNotAllowed",
        given=[*_shared(allowedObjects=entries("manage", DATABASE=["X"])), *WITH_CONSENT],
    ),
    "reference with consent": Case("", "Schema", BY_REFERENCE, ALLOWED, "", given=[*TWO_TEAMS, *WITH_CONSENT]),
    "reference without consent": Case(
        "references_allowed", "Schema", BY_REFERENCE, reason=REFUSED, given=[*TWO_TEAMS, *THEIR_DATABASE]
    ),
    "reference to a missing resource of another namespace": Case(
        "references_allowed", "Schema", BY_REFERENCE, reason=REFUSED, given=TWO_TEAMS
    ),
    "reference whose consent is not reconciled yet": Case(
        "references_allowed", "Schema", BY_REFERENCE, UNDECIDED, "DependencyNotReady",
        given=[*TWO_TEAMS, *THEIR_DATABASE], pending=WITH_CONSENT,
    ),
    "comment on a reference whose consent was withdrawn": Case(
        "references_allowed", "Schema", {**BY_REFERENCE, "comment": "new"}, ALLOWED, REFUSED, old=BY_REFERENCE,
        given=[*TWO_TEAMS, *WITH_CONSENT], then=THEIR_DATABASE,
    ),
    "name with consent": Case("", "Schema", BY_NAME, ALLOWED, "", given=[*TWO_TEAMS, *WITH_CONSENT]),
    "name without consent": Case(
        "owners_consent", "Schema", BY_NAME, reason=REFUSED, given=[*TWO_TEAMS, *THEIR_DATABASE], policy=NAMES_OWNERS
    ),
    "name whose consent is not reconciled yet": Case(
        "owners_consent", "Schema", BY_NAME, UNDECIDED, "DependencyNotReady", given=[*TWO_TEAMS, *THEIR_DATABASE],
        pending=WITH_CONSENT, policy=NAMES_OWNERS,
    ),
    "comment on a name whose consent was withdrawn": Case(
        "owners_consent", "Schema", {**BY_NAME, "comment": "new"}, ALLOWED, REFUSED, old=BY_NAME,
        given=[*TWO_TEAMS, *WITH_CONSENT], then=THEIR_DATABASE, policy=NAMES_OWNERS,
    ),
    "grantee of another namespace": Case(
        "grantee_namespace_named", "GrantPrivilegesToAccountRole", TO_THEM, reason="SpecNotAllowed",
        given=[*TWO_TEAMS, *THEIR_ROLE],
    ),
    "grantee that the named namespace does not own": Case(
        "grantee_namespace_named", "GrantPrivilegesToAccountRole", {**TO_THEM, "granteeNamespace": "o"}, UNDECIDED,
        "DependencyNotReady", given=[*TWO_TEAMS, *THEIR_ROLE],
    ),
    "undeclared grants of Freehold's role": Case(
        "own_role_spared", "AccountRole", {"name": "R", "undeclared": {"members": "Revoke"}}, reason="SpecNotAllowed"
    ),
    "role that matches a pattern": Case(
        "", "AccountRole", {"name": "N_READER", **SHARED}, ALLOWED, "",
        given=_shared(allowedObjects=entries("manage", ROLE=["N_*"])),
    ),
    "shared provider without lists": Case(
        "objects_allowed", "Warehouse", {"name": "W", **SHARED}, reason="NotAllowedByProviderConfig", given=_shared()
    ),
    "unlisted operation": Case(
        "objects_allowed", "Warehouse", {"name": "W", "managementPolicies": {"adoptionPolicy": "adopt"}, **SHARED},
        reason="NotAllowedByProviderConfig", given=_shared(allowedObjects=entries("manage", WAREHOUSE=["W"])),
    ),
    "missing reference that a list restricts": Case(
        "objects_allowed", "Task", {**TASK, "warehouseRef": {"name": "w"}}, UNDECIDED, "DependencyNotReady",
        given=[("ProviderConfig", "default", {**CONFIG, "allowedObjects": limited(WAREHOUSE=["W"])})],
    ),
    "excluded database": Case(
        "objects_allowed", "Database", DATABASE, reason="NotAllowedByProviderConfig", given=ONLY_OTHER
    ),
    "comment on an excluded database": Case(
        "objects_allowed", "Database", {**DATABASE, "comment": "new"}, ALLOWED, "NotAllowedByProviderConfig",
        old=DATABASE, then=ONLY_OTHER,
    ),
    "excluded database stops observing": Case(
        "objects_allowed", "Database", DATABASE, reason="NotAllowedByProviderConfig", given=ONLY_OTHER,
        old={**DATABASE, "managementPolicies": {"observeOnly": True}},
    ),
    "privilege added to an excluded grant": Case(
        "objects_allowed", "GrantPrivilegesToAccountRole", {**GRANT, "privileges": ["USAGE", "MONITOR"]},
        reason="NotAllowedByProviderConfig", old=GRANT, given=ONLY_OTHER,
    ),
    "privilege removed from an excluded grant": Case(
        "objects_allowed", "GrantPrivilegesToAccountRole", GRANT, ALLOWED, "NotAllowedByProviderConfig",
        old={**GRANT, "privileges": ["USAGE", "MONITOR"]}, given=ONLY_OTHER,
    ),
    "missing parent": Case("parents_exist", "Schema", SCHEMA, UNDECIDED, "DependencyNotReady"),
    "task after another schema": Case(
        "references_in_schema", "Task", AFTER, reason="DependencyNotReady",
        given=[("Task", "root", {**TASK, "schemaName": "OTHER"})],
    ),
    "another account": Case(
        "identity_unchanged", "Database", {**DATABASE, "providerRef": {"name": "other"}}, reason=None, old=DATABASE,
        given=[("ProviderConfig", "other", CONFIG)],
    ),
    "another database": Case(
        "identity_unchanged", "Schema", SCHEMA, reason="IdentityChanged", old={"name": "X", "databaseName": "D"},
        given=A_DATABASE,
    ),
    "name without previousName": Case(
        "identity_unchanged", "Database", {"name": "Y"}, reason="IdentityChanged", old=DATABASE
    ),
    "name of a kind that cannot be renamed": Case(
        "identity_unchanged", "Share", {"name": "Y"}, reason="IdentityChanged", old=DATABASE
    ),
    "role that gets the policy Orphan": Case(
        "objects_allowed", "AccountRole", {"name": "X", "deletionPolicy": "Orphan"},
        reason="NotAllowedByProviderConfig", old={"name": "X"},
        given=[("ProviderConfig", "default", {**CONFIG, "allowedOperations": ["Adopt"]})],
    ),
    "rename": Case("", "Database", {"name": "Y", "previousName": "X"}, ALLOWED, "", old=DATABASE),
    "previousName of another resource": Case(
        "previous_name_allowed", "Database", {"name": "Y", "previousName": "X"}, reason="ConflictDetected",
        given=A_DATABASE, same_text=False,
    ),
    "previousName of Freehold's role": Case(
        "previous_name_allowed", "AccountRole", {"name": "Y", "previousName": "R"}, reason="DestructiveChange"
    ),
    "name replaced by a reference": Case(
        "", "Schema", SCHEMA, ALLOWED, "", old={"name": "X", "databaseName": "X"}, given=A_DATABASE
    ),
    "another role": Case(
        "role_unchanged", "Database", {**DATABASE, "useRole": "SYSADMIN"}, ALLOWED, None, old=DATABASE,
        given=[("ProviderConfig", "default", {**CONFIG, "allowedObjects": limited(ROLE=["SYSADMIN"])})],
    ),
    "immutable field changed before creation": Case(
        "", "Schema", {"name": "X", "databaseName": "D", "transient": True}, ALLOWED, "",
        old={"name": "X", "databaseName": "TYPO", "transient": False},
    ),
    "clone of a database of another namespace": Case(
        "clone_source_not_foreign", "Database", {"name": "COPY", "cloneFrom": {"name": "X"}}, reason="CloneRefused",
        given=[*TWO_TEAMS, *THEIR_DATABASE],
    ),
    "second owner": Case("claims_acquired", "Database", DATABASE, reason="ConflictDetected", given=A_DATABASE),
    "second owner of a privileged role": Case(
        "claims_acquired", "AccountRoleAssignment", ADMIN, reason="ConflictDetected",
        policy=replace(PRIVILEGED, conflict_detail=OwnerDetail.FULL),
        given=[
            ("ProviderConfig", "default", {**CONFIG, **ALLOW_EVERYTHING}),
            ("AccountRoleAssignment", "m/first", {**ADMIN, "providerRef": {"name": "default", "namespace": "n"}}),
        ],
        same_text=False,
    ),
    "second owner of a grant in one namespace": Case(
        "claims_acquired", "GrantPrivilegesToAccountRole", GRANT, ALLOWED, "ConflictDetected",
        given=[("AccountRole", "a", {"name": "A"}), ("GrantPrivilegesToAccountRole", "first", GRANT)],
    ),
    "comment on a second owner": Case(
        "", "Database", {**DATABASE, "comment": "new"}, ALLOWED, "ConflictDetected", old=DATABASE, given=A_DATABASE
    ),
    "foreign host": Case(
        "login_allowed", "ProviderConfig", {**CONFIG, "host": "example.org"}, reason=None,
        policy=replace(POLICY, login=LoginPolicy((".example.com",))),
    ),
    "privileged provider": Case(
        "provider_warnings", "ProviderConfig", {**CONFIG, "role": "ACCOUNTADMIN"}, ALLOWED, None
    ),
    "statement": Case("spec_warnings", "SQLStatement", STATEMENT, ALLOWED, ""),
    "destructive statement": Case("spec_valid", "SQLStatement", {"execute": "DROP DATABASE D"}),
    "forbidden statement": Case(
        "scripts_allowed", "SQLStatement", STATEMENT,
        policy=replace(POLICY, scripts=ScriptPolicy.parse("GRANT", "", enabled=True)),
    ),
    "statement changed": Case(
        "custom_change_confirmed", "SQLStatement", {"execute": "SELECT 2"}, ALLOWED, reason="ImmutableField",
        old=STATEMENT, same_text=False,
    ),
    "statement as another role": Case(
        "objects_allowed", "SQLStatement", {**STATEMENT, "useRole": "OTHER"}, reason="NotAllowedByProviderConfig",
        given=[("ProviderConfig", "default", {**CONFIG, "allowedObjects": limited(ROLE=[])})],
    ),
    "statement moved to a forbidden provider": Case(
        "provider_usable", "SQLStatement", {**STATEMENT, "providerRef": {"name": "closed", "namespace": "m"}},
        reason="NamespaceNotAllowed", old=STATEMENT, given=[("ProviderConfig", "m/closed", CONFIG)],
    ),
    "invalid spec with a forbidden provider": Case(
        "provider_usable", "Table", {**BAD_TYPE, "providerRef": {"name": "closed", "namespace": "m"}},
        reason="NamespaceNotAllowed", given=[("ProviderConfig", "m/closed", CONFIG)],
    ),
    "export": Case("", "FieldExport", EXPORT, ALLOWED, "", given=A_DATABASE),
    "export of an unknown kind": Case(
        "spec_valid", "FieldExport",
        {**EXPORT, "from": {"resource": {"kind": "None", "name": "x"}, "path": ".status.a"}},
        crd_error="spec.from.resource.kind: must be one of",
    ),
    "class": Case("", "PostgresClusterClass", {**CLASS, "config": {"backup": {"enabled": False}}}, ALLOWED, ""),
    "class without a word on backups": Case("class_warnings", "PostgresClusterClass", CLASS, ALLOWED, ""),
    "invalid class": Case("spec_valid", "PostgresClusterClass", {**CLASS, "config": {"pgHBA": ["no"]}}, reason=INVALID),
    "cluster": Case("", "PostgresCluster", CLUSTER, ALLOWED, "", given=A_CLASS),
    "missing class": Case("class_exists", "PostgresCluster", CLUSTER, reason="ClusterClassNotFound", same_text=False),
    "unreadable class": Case(
        "parent_usable", "PostgresCluster", CLUSTER, UNDECIDED, INVALID, same_text=False,
        given=[("PostgresClusterClass", "standard", {**CLASS, "unknown": 1})],
    ),
    "older than the class": Case(
        "cluster_fits_class", "PostgresCluster", {**CLUSTER, "postgresVersion": "16"}, reason=INVALID, given=A_CLASS
    ),
    "paused and older than the class": Case(
        "cluster_fits_class", "PostgresCluster", {**CLUSTER, "postgresVersion": "16", "paused": True}, reason=INVALID,
        given=A_CLASS,
    ),
    "edit of a cluster that is older than its class": Case(
        "cluster_fits_class", "PostgresCluster", {**CLUSTER, "postgresVersion": "16", "instances": 2}, ALLOWED, INVALID,
        old={**CLUSTER, "postgresVersion": "16"}, given=A_CLASS,
    ),
    "smaller volume": Case(
        "cluster_update_allowed", "PostgresCluster", {**CLUSTER, "storage": "1Gi"}, reason=None, old=CLUSTER,
        given=A_CLASS,
    ),
    "trusted host": Case(
        "cluster_warnings", "PostgresCluster", {**CLUSTER, "pgHBA": ["host all all all trust"]}, ALLOWED, "",
        given=A_CLASS,
    ),
    "application": Case("", "PostgresDatabase", APP, ALLOWED, "", given=A_CLUSTER),
    "reserved database": Case(
        "spec_valid", "PostgresDatabase", {**APP, "databases": [{"name": "postgres"}]}, reason=INVALID, given=A_CLUSTER
    ),
    "foreign cluster": Case(
        "namespace_allowed", "PostgresDatabase", {**APP, "clusterRef": {"name": "orders", "namespace": "m"}},
        reason="NamespaceNotAllowed", given=[*A_CLASS, ("PostgresCluster", "m/orders", CLUSTER)],
    ),
    "forbidden extension": Case(
        "database_options_allowed", "PostgresDatabase",
        {**APP, "databases": [{"name": "app", "extensions": ["dblink"]}]},
        reason="ExtensionNotAllowed", given=A_CLUSTER, same_text=False,
    ),
    "forbidden login": Case(
        "role_allowed", "PostgresRole", {"clusterRef": APP["clusterRef"], "name": "kim"},
        reason="RoleOptionNotAllowed", given=A_CLUSTER,
    ),
    "forbidden role option": Case(
        "database_options_allowed", "PostgresDatabase",
        {**APP, "databases": [{"name": "app", "roles": [{"name": "etl"}]}]},
        reason="RoleOptionNotAllowed", given=A_CLUSTER, same_text=False,
    ),
}  # fmt: skip


class Installation:
    """One API server with the webhook, the CLI and the controllers for the kind of a case."""

    def __init__(self, case: Case) -> None:
        self.policy = case.policy
        self.postgres = PostgresWorld() if case.kind.startswith("Postgres") else None
        self.rig = ReconcilerRig(
            ["CREATE ROLE R", "GRANT ROLE ACCOUNTADMIN TO ROLE R", "CREATE DATABASE D", "CREATE USER U"]
        )
        self.kube = self.postgres.api if self.postgres else self.rig.kube
        self.store = ClaimStore(self.kube, resolve_holder)
        # The export's key already has its value, because this API server can apply only statuses.
        export = Holder.of(DECLARED["FieldExport"].resource.path, Object({"metadata": {"name": "x", "namespace": "n"}}))
        fields = [{"manager": f"freehold-export-{export.label}", "fieldsV1": {"f:data": {"f:k": {}}}}]
        self.rig.kube.put(CONFIG_MAPS, "c", "n", metadata={"managedFields": fields}, data={"k": ACCOUNT.name})

    @property
    def configs(self) -> list[Object]:
        return [Object(each) for each in self.rig.kube.objects.values() if each["kind"] == PROVIDER_KIND.name]

    async def stored(self, key: Key) -> Object | None:
        return await self.store.get(DECLARED[key.kind].resource.path, key.namespace, key.name)

    async def apply(self, kind: str, qualified_name: str, spec: Spec, *, reconcile: bool = True) -> Object:
        """Store a resource without admission, reconcile it and return it."""
        key, path = _key(kind, qualified_name), DECLARED[kind].resource.path
        if self.postgres:
            self.postgres.apply(path, key.name, key.namespace, **spec)
            await self.postgres.run(20)
            return self.postgres.get(path, key.name, key.namespace)
        before = await self.stored(key)
        metadata = {**before.metadata, "generation": before.generation + 1} if before else {"generation": 1}
        account = ACCOUNT.model_dump() if key.name == "default" else {"key": "K", "name": "O.B"}
        status = before.status if before else {"account": account} if "account" in spec else {}
        if "registry" in spec:
            status = {**status, "installation": {"id": "i", "name": "n", "release": "r"}}
        self.kube.put(DEFINITIONS, path.crd_name)
        self.kube.put(path, key.name, key.namespace, metadata=metadata, spec=dict(spec), status=status)
        if reconcile and kind != PROVIDER_KIND.name:
            await self._reconcile(key)
        return await self.kube.get(path, key.name, key.namespace)

    async def _reconcile(self, key: Key) -> None:
        async with self.rig.client() as client:
            deps = replace(
                build_dependencies(self.kube, client, lambda: 0.0, []),
                sql_policy=self.policy.scripts,
                disabled=self.policy.disabled_kinds,
                field_exports=True,
                conflict_detail=self.policy.conflict_detail,
                allowed_privileged_roles=self.policy.privileged_roles,
            )
            for each in self.rig.claims:
                deps.claim_index.on_change(None, each)
            custom = {"SQLStatement": SQLStatementReconciler(deps), "FieldExport": FieldExportReconciler(deps)}
            with suppress(RetryableError):
                await (custom.get(key.kind) or ManagedReconciler(deps))(key, 0.0)

    async def review(self, new: Object, old: Object | None) -> AdmissionResult:
        webhook = AdmissionValidator(
            self.store,
            self.store.get,
            allowed_hosts=(self.policy.login or LOGIN).allowed_hosts,
            platform_namespaces=["n"],
            provider_configs=lambda: self.configs,
            allowed_privileged_roles=self.policy.privileged_roles,
            statement_policy=self.policy.scripts,
            disabled_kinds=self.policy.disabled_kinds,
            conflict_detail=self.policy.conflict_detail,
        )
        group = DECLARED[new.kind].resource.path.group
        return await webhook.review(
            AdmissionRequest("1", "UPDATE" if old else "CREATE", group, new.kind, new.namespace, "", "", True, new, old)
        )

    async def plan(self, new: Object) -> Sequence[PlanEntry] | None:
        """Return the plan for a resource, or None if its kind has no objects to plan."""
        if self.postgres:
            return await plan_postgres(self.kube, [new.raw], children=self.kube)
        if new.kind not in KINDS:
            return None
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(session, "SnowflakeClient", lambda *_, **__: self.rig.client())
            patch.setenv("SNOWFLAKE_USER", "READER")
            patch.setenv("SNOWFLAKE_PASSWORD", "password")
            return await plan_entries(self.kube, [new.raw], policy=LOGIN)


def _manifest(kind: str, spec: Spec, annotations: Mapping[str, str]) -> dict[str, object]:
    metadata = {"name": "x", "namespace": _key(kind, "x").namespace, "annotations": annotations}
    return {"apiVersion": DECLARED[kind].resource.path.api_version, "kind": kind, "metadata": metadata, "spec": spec}


def _key(kind: str, qualified_name: str) -> Key:
    namespace, _, name = qualified_name.rpartition("/")
    return Key(kind, (namespace or "n") if DECLARED[kind].resource.path.namespaced else "", name)


def _omit_field_checks(monkeypatch: pytest.MonkeyPatch) -> None:
    """Simulate a declaration that lacks a `check`. Only then does an invalid value reach `fields_renderable`."""
    monkeypatch.setattr(validation, "_fields_to_validate", lambda _model: ())


@pytest.mark.parametrize("case", CASES.values(), ids=CASES)
async def test_all_callers_reach_the_same_verdict(case: Case, monkeypatch: pytest.MonkeyPatch) -> None:
    if case.check == "fields_renderable":
        _omit_field_checks(monkeypatch)
    site, kind, key = Installation(case), DECLARED[case.kind], _key(case.kind, "x")
    for each in (*case.given, *([(case.kind, "x", case.old)] if case.old else []), *case.then):
        await site.apply(*each)
    for each in case.pending:
        await site.apply(*each, reconcile=False)
    old = await site.stored(key)
    base = old.raw if old else {"kind": case.kind}
    metadata = old.metadata if old else {"name": key.name, "namespace": key.namespace}
    new = Object({**base, "metadata": {**metadata, "annotations": case.annotations}, "spec": case.spec})

    policy = replace(case.policy, registries=lambda: declarations(site.configs, None))
    subject = Subject(kind, new, new.parsed(kind.resource.spec), site.store.get, policy).replacing(old)
    findings = [
        each for each in await validate.admit(subject, site.store, dry_run=True) if each.severity != Severity.OK
    ]
    worst = max(findings, key=lambda each: each.severity.value, default=None)
    assert (worst.check if worst else "") == case.check
    text = worst.message if worst else ""

    result = await site.review(new, old)
    assert result.outcome is case.outcome
    assert text in "; ".join((result.message, *result.warnings))

    if case.check not in FLAG_CHECKS:
        if case.kind in DECLARED_KINDS:
            manifest = _manifest(case.kind, case.spec, case.annotations)
            explained = await explain_manifest(site.store, manifest, site.configs)
        else:
            # `claims explain` skips the manifest of a ProviderConfig.
            rows = await explain_change(site.store, kind, new, old, site.configs)
            explained = Explanation(ExplainRequest(kind, key.namespace, key.name), rows)
        verdicts = {each.verdict for each in explained.findings}
        assert (CheckResult.DENIED in verdicts, explained.accepted) == (
            case.outcome is DENIED,
            case.outcome is ALLOWED,
        )
        assert (case.crd_error or text) in "; ".join(each.message for each in explained.findings)
        if (entries := await site.plan(new)) is not None:
            unconfirmed = case.check == "change_confirmed"
            denied = unconfirmed or ((case.outcome is not ALLOWED or bool(case.reason)) and not case.pending)
            assert any(each.action is PlanAction.DENY for each in entries) is denied
            assert text in "; ".join(part for each in entries for part in (each.reason, *each.notes))
            assert not unconfirmed or offered_token(entries[0].reason)
            assert not case.reason or any(each.action.is_change for each in entries) is bool(case.pending)

    if case.reason is not None:
        conditions = get_conditions(await site.apply(case.kind, "x", case.spec))
        failed = {each.reason: each.message for each in conditions if each.status == "False"}
        if case.reason:
            assert case.reason in failed, conditions
            assert (text if case.same_text else "") in failed[case.reason]
        else:
            assert [each.status for each in conditions if each.type == "Ready"] == ["True"], failed


async def test_unchanged_manifest_gets_the_verdict_of_the_reconciler() -> None:
    site = Installation(CASES["excluded database"])
    await site.apply(*ONLY_OTHER[0])
    # The API server stores defaults that the manifest leaves out.
    await site.apply("Database", "x", {**DATABASE, "paused": False})

    async def verdict(spec: Spec) -> CheckResult:
        explained = await explain_manifest(site.store, _manifest("Database", spec, {}), ())
        return explained.findings[-1].verdict

    stored = await explain_resource(site.store, ExplainRequest(KINDS["Database"], "n", "x"))
    assert [stored.findings[-1].verdict, await verdict(DATABASE)] == [CheckResult.DENIED] * 2
    assert await verdict({**DATABASE, "paused": True}) is CheckResult.NOTE


async def test_cli_notes_a_privileged_role_and_still_checks_the_claim() -> None:
    site, kind = Installation(CASES["second owner of a privileged role"]), KINDS["AccountRoleAssignment"]
    first, *others = (await explain_manifest(site.store, _manifest(kind.name, ADMIN, {}), ())).findings
    assert first.verdict is CheckResult.UNKNOWN
    assert "unless the installation allows the role" in first.message
    assert [each.verdict for each in others] == [CheckResult.OK] * 2


async def test_plan_refuses_a_conflict_that_arises_after_admission(monkeypatch: pytest.MonkeyPatch) -> None:
    site = Installation(CASES["second owner"])
    await site.apply(*A_DATABASE[0])
    monkeypatch.setattr("freehold_cli.library.planner.snowflake.admission.admit_change", AsyncMock(return_value=[]))
    new = Object({"kind": "Database", "metadata": {"name": "x", "namespace": "n"}, "spec": DATABASE})
    (entry,) = await site.plan(new) or ()
    assert entry.action is PlanAction.DENY
    assert "n/db" in entry.reason


def test_observe_only_resource_need_not_be_renderable(monkeypatch: pytest.MonkeyPatch) -> None:
    _omit_field_checks(monkeypatch)
    kind, spec = KINDS["Warehouse"], {**UNRENDERABLE, "managementPolicies": {"observeOnly": True}}
    assert validate.spec_error(Subject(kind, Object({"spec": spec}), kind.spec.model_validate(spec))) is None


def test_every_check_has_a_case() -> None:
    listed: list[validate.Check[Any]] = [
        *validate.PERMISSION_CHECKS,
        *validate.SPEC_CHECKS,
        *validate.REFERENCE_CHECKS,
        *validate.CLAIM_CHECKS,
    ]
    names = [each.name for each in listed]
    assert sorted(names) == sorted({each.check for each in CASES.values()} - {""})
