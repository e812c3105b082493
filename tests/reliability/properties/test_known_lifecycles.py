"""Fixed lifecycles with interacting changes that random generation rarely produces."""

from __future__ import annotations

import pytest

from freehold.kube.objects import Key
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.planner.simulate import plan_create
from tests.reliability.properties.environment import NAMESPACE, PropertyEnvironment
from tests.reliability.properties.generators import prerequisites
from tests.reliability.properties.generators.prerequisites import SpecTree
from tests.reliability.properties.lifecycles import Lifecycle
from tests.reliability.properties.plans.lifecycle import PlannedLifecycle

IN_SCHEMA = {"databaseName": "SALES", "schemaName": "RAW", "name": "X"}
INHERITED = {"onSchemaObject": {"inherited": {"objectTypePlural": "TABLES", "inSchemaRef": {"name": "twin"}}}}
BASES: dict[str, SpecTree] = {
    "Warehouse": {"name": "X"},
    "Table": {**IN_SCHEMA, "columns": [{"name": "A", "type": "INT"}, {"name": "B", "type": "TEXT"}]},
    "Tag": {**IN_SCHEMA, "propagate": "ON_DEPENDENCY"},
    "Task": {**IN_SCHEMA, "sqlStatement": "SELECT 1"},
    "View": {**IN_SCHEMA, "statement": "SELECT 'a'", "columns": [{"name": "A"}]},
    "FunctionSQL": {**IN_SCHEMA, "returns": "NUMBER", "body": "1"},
    "ResourceMonitor": {"name": "X", "creditQuota": 1},
    "ReplicationGroup": {"name": "X", "objectTypes": ["DATABASES"], "allowedAccounts": ["ACME.VAULT"]},
    "GrantPrivilegesToAccountRole": {"accountRoleRef": {"name": "twin"}, **INHERITED},
    "GrantPrivilegesToDatabaseRole": {"databaseRoleRef": {"name": "twin"}, **INHERITED},
    "TagAssociation": {"tagRef": {"name": "twin"}, "tagValue": "a"},
}
SNOWPARK = {"warehouseType": "SNOWPARK-OPTIMIZED"}
RUNNING = {"suspend": False}
DATA_METRICS = {
    "dataMetricSchedule": "5 MINUTE",
    "dataMetricFunctions": [{"function": "SNOWFLAKE.CORE.NULL_COUNT", "columns": ["A"], "suspend": True}],
}
OTHER_POLICY = {"policy": "SALES.RAW.OTHER"}
PROJECTED = {"columns": [{"name": "A", "projectionPolicy": OTHER_POLICY}]}
QUOTED = {"columns": [{"name": "a) --", "type": "INT"}, {"name": "b", "type": "TEXT"}]}
OTHER_QUERY = {"statement": "SELECT 'b'"}
PUBLIC_KEY = (
    "MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEjbNU9c6cKbUuBMNyWG4VFjWRalOs1Ll+6NmQAWBeE3IUzbkaOfLHD7K8NSWAJq06zwFpu1e1rR8k"
    "S0fLrFGoFQ=="
)


def _with_row_access_policy(policy: str) -> SpecTree:
    return {"rowAccessPolicy": {"policyRef": {"name": policy}, "columns": ["A"]}}


CHANGES = [
    ("Warehouse", {"maxClusterCount": 300}, {"warehouseSize": "X4LARGE"}),
    ("Warehouse", {"minClusterCount": 5, "maxClusterCount": 5}, {"maxClusterCount": 2}),
    ("Warehouse", {"generation": "2"}, {"warehouseSize": "X5LARGE", "generation": "1"}),
    ("Warehouse", {"autoSuspend": 60, "scalingPolicy": "ECONOMY"}, {"warehouseType": "ADAPTIVE"}),
    (
        "Warehouse",
        SNOWPARK | {"resourceConstraint": "MEMORY_64X", "warehouseSize": "LARGE"},
        SNOWPARK | {"resourceConstraint": "MEMORY_16X", "warehouseSize": "MEDIUM"},
    ),
    ("Table", {"searchOptimization": []}, {"searchOptimization": ["EQUALITY(A)", "SUBSTRING(B)"]}),
    ("Table", {**QUOTED, "searchOptimization": []}, {**QUOTED, "searchOptimization": ['SUBSTRING("b")']}),
    ("Table", {"searchOptimization": ["SUBSTRING(B)"]}, {"searchOptimization": []}),
    ("Tag", {"allowedValues": ["a"], "onConflict": "a"}, {"allowedValues": ["b"], "onConflict": "b"}),
    ("Task", {"after": [{"name": "NIGHTLY_LOAD"}]}, {"finalizeName": "NIGHTLY_LOAD"}),
    ("Task", RUNNING | {"after": [{"name": "NIGHTLY_LOAD"}]}, RUNNING | {"schedule": "5 MINUTE"}),
    ("Task", RUNNING | {"after": [{"name": "NIGHTLY_LOAD"}]}, RUNNING | {"finalizeName": "NIGHTLY_LOAD"}),
    ("Task", RUNNING | {"finalizeName": "NIGHTLY_LOAD"}, RUNNING | {"schedule": "5 MINUTE"}),
    ("Task", RUNNING | {"finalizeName": "NIGHTLY_LOAD"}, RUNNING | {"after": [{"name": "NIGHTLY_LOAD"}]}),
    ("Task", RUNNING | {"after": [{"name": "NIGHTLY_LOAD"}]}, {"suspend": True}),
    ("Task", {"overlapPolicy": "ALLOW_ALL_OVERLAP"}, {"allowOverlappingExecution": True}),
    ("View", {}, {"recursive": False}),
    ("View", _with_row_access_policy("twin"), OTHER_QUERY),
    ("View", _with_row_access_policy("twin"), {**_with_row_access_policy("orders-by-region"), **OTHER_QUERY}),
    ("View", {"columns": [{"name": "A", "maskingPolicy": {"policyRef": {"name": "twin"}}}]}, OTHER_QUERY),
    ("View", PROJECTED, OTHER_QUERY),
    ("View", {}, {**PROJECTED, **OTHER_QUERY}),
    ("View", {"aggregationPolicy": OTHER_POLICY}, {"aggregationPolicy": {**OTHER_POLICY, "entityKey": ["A"]}}),
    ("View", DATA_METRICS, OTHER_QUERY),
    ("View", {"changeTracking": True}, OTHER_QUERY),
    ("View", DATA_METRICS, DATA_METRICS | OTHER_QUERY),
    ("FunctionSQL", {"volatility": "IMMUTABLE", "returnsNotNull": False}, {}),
    ("ResourceMonitor", {"notifyUsers": ["LOADER", "LOADER"]}, {}),
    ("GrantPrivilegesToAccountRole", {"privileges": ["SELECT"]}, {"privileges": ["INSERT"]}),
    ("GrantPrivilegesToDatabaseRole", {"privileges": ["SELECT"]}, {"privileges": ["SELECT", "INSERT"]}),
    ("ReplicationGroup", {"allowedDatabaseRefs": [{"name": "sales"}]}, {"allowedDatabaseRefs": []}),
    ("TagAssociation", {"objectType": "ACCOUNT"}, {"objectType": "ACCOUNT", "tagValue": "b"}),
]


@pytest.mark.parametrize(("kind", "before", "after"), CHANGES, ids=str)
async def test_update_from_one_spec_to_another_converges(
    env: PropertyEnvironment, kind: str, before: SpecTree, after: SpecTree
) -> None:
    first, second = {**BASES[kind], **before}, {**BASES[kind], **after}
    await Lifecycle(env, KINDS[kind]).run(first, second, second)


async def test_storage_lifecycle_policy_is_replaced_while_dynamic_table_is_redefined(env: PropertyEnvironment) -> None:
    base = prerequisites.sample_fields("DynamicTable") | {"name": "X"}
    first, second = (
        {**base, "refreshMode": mode, "storageLifecyclePolicy": {"policy": f"SALES.RAW.{name}", "columns": [column]}}
        for mode, name, column in (("INCREMENTAL", "OTHER", "ID"), ("FULL", "TEN_YEARS", "PLACED_AT"))
    )
    await Lifecycle(env, KINDS["DynamicTable"]).run(first, second, second)


async def test_packages_stay_managed_without_snowpark(env: PropertyEnvironment) -> None:
    bare = prerequisites.sample_fields("FunctionPython")
    full = {**bare, "snowparkPackage": "snowflake-snowpark-python"}
    await Lifecycle(env, KINDS["FunctionPython"]).run(full, full, bare)


@pytest.mark.parametrize(
    ("kind", "pinned", "unpinned"),
    [
        ("ProcedureScala", "com.snowflake:snowpark:1.14.0", "com.snowflake:snowpark:latest"),
        ("FunctionPython", "snowflake-snowpark-python==1.14.0", "snowflake-snowpark-python"),
    ],
)
async def test_removed_package_version_is_applied(
    env: PropertyEnvironment, kind: str, pinned: str, unpinned: str
) -> None:
    first, second = ({**prerequisites.sample_fields(kind), "snowparkPackage": each} for each in (pinned, unpinned))
    await Lifecycle(env, KINDS[kind]).run(first, second, second)


async def test_value_that_matched_only_as_a_default_is_planned(env: PropertyEnvironment) -> None:
    first = {**prerequisites.sample_fields("Service"), "name": "X", "minInstances": 1, "maxInstances": 3}
    second = {**first, "minInstances": 3, "minReadyInstances": 1}
    await PlannedLifecycle(env, KINDS["Service"]).run(first, second, second)


async def test_plan_says_that_an_adopted_key_pair_is_disabled(env: PropertyEnvironment) -> None:
    first = {"name": "X", "userName": "TOKEN_USER", "publicKey": PUBLIC_KEY, "disabled": True}
    second = {**first, "disabled": False}
    await PlannedLifecycle(env, KINDS["KeyPair"]).run(first, second, second)


async def test_column_that_is_added_with_a_list_of_search_methods_is_not_optimized(env: PropertyEnvironment) -> None:
    columns = [{"name": "A", "type": "INT"}, {"name": "B", "type": "INT"}]
    first = {**BASES["Table"], "columns": columns, "searchOptimization": []}
    changed = [columns[0], {"name": "C", "previousName": "B", "type": "INT"}, {"name": "D", "type": "INT"}]
    second = {**first, "columns": changed, "searchOptimization": ["EQUALITY(A)"]}
    await PlannedLifecycle(env, KINDS["Table"]).run(first, second, second)


async def test_directory_option_that_create_or_alter_has_reset_is_not_reset_again(env: PropertyEnvironment) -> None:
    second = {**IN_SCHEMA, "url": "s3://b/p", "directory": {"enable": True}}
    first = {**second, "storageIntegration": "LAKE", "directory": {"enable": True, "autoRefresh": True}}
    await PlannedLifecycle(env, KINDS["ExternalStage"]).run(first, second, second)


async def _apply(env: PropertyEnvironment, kind: str, fields: SpecTree) -> str:
    return await env.apply(Key(kind, NAMESPACE, "x"), {**BASES[kind], **fields})


async def test_warehouse_is_not_suspended_if_type_is_unchanged(env: PropertyEnvironment) -> None:
    env.reset()
    assert not await _apply(env, "Warehouse", {"warehouseType": "STANDARD"})
    assert not await _apply(env, "Warehouse", {})
    assert env.written[1:] == ["""ALTER WAREHOUSE "X" SET WAREHOUSE_TYPE = 'STANDARD'"""]


async def test_rejected_redefinition_is_reported_and_does_not_block_later_ones(env: PropertyEnvironment) -> None:
    env.reset()
    assert not await _apply(env, "FunctionSQL", {"volatility": "IMMUTABLE", "returnsNotNull": True})
    assert "with another VOLATILITY" in await _apply(env, "FunctionSQL", {})
    assert not await _apply(env, "FunctionSQL", {"volatility": "IMMUTABLE", "body": "2"})


async def test_referenced_name_is_validated_like_literal_name(env: PropertyEnvironment) -> None:
    env.reset()
    assert not await env.apply(Key("User", NAMESPACE, "u"), {"name": "A, B"})
    problem = await _apply(env, "ResourceMonitor", {"notifyUserRefs": [{"name": "u"}]})
    assert problem.startswith("ValidationFailed: spec.notifyUserRefs[0]: user name 'A, B' contains a comma")


ALERT = {**IN_SCHEMA, "schedule": "5 MINUTE", "condition": "SELECT 1", "action": "SELECT 2"}
CREATIONS = [
    ("Task", {"schedule": "5 MINUTE", "suspend": False}, 2),
    ("Task", {"suspend": True}, 1),
    ("Task", {"after": [{"name": "NIGHTLY_LOAD"}], "suspend": False}, 3),
    ("Task", {"finalizeName": "NIGHTLY_LOAD"}, 2),
    ("Alert", {**ALERT, "suspend": False}, 2),
    ("Alert", {**ALERT, "suspend": True}, 1),
    ("View", DATA_METRICS, 4),
    ("FunctionSQL", {"logLevel": "WARN"}, 2),
    (
        "Table",
        {
            **IN_SCHEMA,
            "columns": [{"name": "A", "type": "INT"}],
            "searchOptimization": ["EQUALITY(A)"],
            "droppedColumns": ["B"],
        },
        2,
    ),
    ("Tag", {"maskingPolicyRefs": [{"name": "twin"}]}, 2),
    ("Database", {"name": "X", "replication": {"enableToAccounts": [{"accountIdentifier": "ACME.VAULT"}]}}, 2),
    ("SecondaryDatabase", {"name": "X", "asReplicaOf": "ACME.PARTNER.PRICES", "refresh": "1"}, 2),
    ("Share", {"name": "X", "accounts": ["ACME.VAULT"]}, 1),
]


@pytest.mark.parametrize(("name", "fields", "count"), CREATIONS, ids=str)
async def test_plan_of_new_object_matches_sent_statements(
    env: PropertyEnvironment, name: str, fields: SpecTree, count: int
) -> None:
    kind, tree = KINDS[name], {**BASES.get(name, {}), **fields}
    env.reset()
    env.accounts.run("ALTER TASK SALES.RAW.NIGHTLY_LOAD SUSPEND")
    await env.apply(Key(name, NAMESPACE, "x"), tree)
    (target,) = env.claimed(kind)
    plan = plan_create(kind, target, prerequisites.resolve_references(kind, kind.spec.model_validate(tree)))
    assert [each.text for each in plan] == env.written
    assert len(plan) == count


async def test_tag_association_waits_for_referenced_function_and_uses_its_signature(env: PropertyEnvironment) -> None:
    env.reset()
    fields = {"objectType": "FUNCTION", "objectRef": {"kind": "FunctionSQL", "name": "x"}}
    assert "FunctionSQL n/x in spec.objectRef" in await _apply(env, "TagAssociation", fields)
    assert not await _apply(env, "FunctionSQL", {"arguments": [{"name": "A", "type": "INT"}]})
    assert not await _apply(env, "TagAssociation", fields)
    assert env.written[-1].startswith('ALTER FUNCTION "SALES"."RAW"."X"(NUMBER) SET TAG')


async def test_tag_association_rejects_reference_of_other_type(env: PropertyEnvironment) -> None:
    env.reset()
    fields = {"objectType": "USER", "objectRef": {"kind": "Warehouse", "name": "twin"}}
    assert "requires objectType WAREHOUSE" in await _apply(env, "TagAssociation", fields)
    assert not env.written


async def test_public_role_cannot_be_assigned_through_reference(env: PropertyEnvironment) -> None:
    env.reset()
    await env.apply(Key("AccountRole", NAMESPACE, "p"), {"name": "PUBLIC", "managementPolicies": {"observeOnly": True}})
    spec = {"roleRef": {"name": "p"}, "toUser": "LOADER"}
    assert "PUBLIC is granted to all users" in await env.apply(Key("AccountRoleAssignment", NAMESPACE, "x"), spec)
    assert not env.written
