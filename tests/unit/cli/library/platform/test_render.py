"""Tests for the manifests that a platform file gives, their names, and its errors."""

from __future__ import annotations

import json
import subprocess
from difflib import ndiff
from pathlib import Path
from typing import Any

import jsonschema
import pytest
import yaml

from freehold.snowflake.access.listed_grant import ListedGrant, Principal
from freehold.snowflake.grants.grant import Grant
from freehold_cli.commands.importing.access.resources import other_resources, role_resources
from freehold_cli.commands.importing.manifests import RenderOptions, render_folder
from freehold_cli.commands.importing.result import ImportedResource, ImportResult
from freehold_cli.library.account.objects import Objects
from freehold_cli.library.planning.offline import format_errors, plan_offline
from freehold_cli.library.platform.file import json_schema
from freehold_cli.library.platform.render import PlatformError, Rendered, render, source_of
from tests.harness.doc_examples import code_blocks
from tests.harness.paths import ROOT
from tests.harness.tenants.sample_estate import public_key

EXAMPLE, DEFAULTS_EXAMPLE, RENAME_EXAMPLE = (
    block
    for block in code_blocks(ROOT / "docs/reference/platform-file.md", "yaml")
    if block.startswith("# platform.yaml")
)
KEYS = {
    "keys/dbt-prod.pub": public_key(1),
    "DEV.pub": public_key(2),
    "PROD.pub": public_key(3),
    "private.p8": "-----BEGIN PRIVATE KEY-----\nsecret\n-----END PRIVATE KEY-----",
    "other.txt": "secret",
}
ENVIRONMENTS = "environments: [DEV, PROD]\n"


def rendered(source: str, existing: str | None = None) -> Rendered:
    return render(source, source_name="../platform.yaml", read_key=KEYS.__getitem__, existing_output=existing)


def specs(source: str, existing: str | None = None) -> dict[str, Any]:
    documents = yaml.safe_load_all(rendered(source, existing).text)
    return {f"{document['kind']} {document['metadata']['name']}": document["spec"] for document in documents}


def names(*sources: str) -> dict[str, str | None]:
    """Render each source over the output of the one before. Return the Snowflake name in each final resource."""
    output = None
    for source in sources:
        output = rendered(source, output).text
        assert rendered(source, output).text == output, "rendering again changes nothing"
    return {resource: spec.get("name") for resource, spec in specs(sources[-1], output).items()}


def test_example_of_the_reference_gives_valid_resources() -> None:
    output = rendered(EXAMPLE).text
    assert source_of(output) == "../platform.yaml"
    entries = plan_offline(list(yaml.safe_load_all(output)))
    assert [error for entry in entries for error in format_errors(entry)] == []
    found = specs(EXAMPLE)
    assert len(found) == 22
    assert found["Database analytics-prod"]["dataRetentionTimeInDays"] == 30
    assert found["Database analytics-dev"] == {
        "name": "ANALYTICS_DEV",
        "deletionPolicy": "Orphan",
        "dropPublicSchemaOnCreation": True,
    }
    assert found["Schema finance.ledger"] == {
        "databaseRef": {"name": "finance"},
        "name": "LEDGER",
        "deletionPolicy": "Orphan",
        "managedAccess": True,
    }
    assert found["RoleAccess dbt-prod"] == {
        "roleRef": {"name": "dbt-prod"},
        "members": {"roles": ["SYSADMIN"], "users": ["DBT_PROD"]},
        "schemas": [{"name": "RAW.*", "level": "Read"}, {"name": "ANALYTICS_PROD.*", "level": "Write"}],
        "warehouses": [{"name": "ETL", "level": "Use"}],
    }
    assert found["RoleAccess loader"]["databases"] == [{"name": "RAW", "level": "Write"}]
    assert found["RoleAccess analyst"]["members"]["roles"] == ["OKTA_ANALYSTS", "SYSADMIN"]
    controller = found["RoleAccess controller"]
    assert controller["memberOf"] == ["ANALYST"]
    assert controller["members"]["temporaryUsers"] == [{"name": "JO@ACME.COM", "until": "2027-01-08T17:00:00Z"}]
    assert found["User dbt-prod"] == {
        "name": "DBT_PROD",
        "type": "SERVICE",
        "disabled": False,
        "defaultRole": "DBT_PROD",
        "defaultWarehouse": "ETL",
        "rsaPublicKeyValue": public_key(1),
    }


def test_new_person_is_one_line_and_the_order_of_the_file_does_not_matter() -> None:
    def output(people: list[str]) -> list[str]:
        return rendered("roles: {R: {}}\npeople:\n" + "".join(f"  {name}: [R]\n" for name in people)).text.splitlines()

    people = [f"USER_{number}" for number in range(40)]
    changes = [line for line in ndiff(output(people), output(["ANA", *people[::-1]])) if line[0] in "+-"]
    assert changes == ["+       - ANA"]


def test_field_of_a_resource_leads_to_its_line() -> None:
    result, lines = rendered(EXAMPLE), ["", *EXAMPLE.splitlines()]
    assert "JO@ACME.COM" in lines[result.line("RoleAccess", "analyst", "spec", "members", "users", 0)]
    assert "in: {PROD" in lines[result.line("Database", "analytics-prod", "spec.dataRetentionTimeInDays")]
    assert "ETL: {}" in lines[result.line("Warehouse", "etl", "spec.autoSuspend")]


def test_environments_are_expanded_and_refined() -> None:
    found = specs(
        ENVIRONMENTS
        + """
databases:
  D_<env>: {comment: For <env>, schemas: [A], in: {PROD: {comment: Live, schemas: {A: {comment: a}, B: {}}}}}
  SHARED: {schemas: [S_<env>]}
roles:
  ALL: {read: [D_<env>.A]}
  R_<env>: {read: [D_<env>.A], in: {PROD: {read: [D_PROD.B, D_PROD.A]}}}
serviceUsers:
  U_<env>: {roles: [R_<env>, ALL], publicKeyFile: <env>.pub}
"""
    )
    assert [found[f"Database d-{name}"]["comment"] for name in ("dev", "prod")] == ["For DEV", "Live"]
    assert {name: spec.get("comment") for name, spec in found.items() if name.startswith("Schema")} == {
        "Schema d-dev.a": None,
        "Schema d-prod.a": "a",
        "Schema d-prod.b": None,
        "Schema shared.s-dev": None,
        "Schema shared.s-prod": None,
    }
    read = {role: [item["name"] for item in found[f"RoleAccess {role}"]["schemas"]] for role in ("all", "r-prod")}
    assert read == {"all": ["D_DEV.A", "D_PROD.A"], "r-prod": ["D_PROD.A", "D_PROD.B"]}
    assert found["RoleAccess all"]["members"]["users"] == ["U_DEV", "U_PROD"]
    assert (found["User u-dev"]["rsaPublicKeyValue"], found["User u-dev"]["defaultRole"]) == (public_key(2), "R_DEV")


def test_role_that_is_kept_does_not_keep_its_grants() -> None:
    source = """
roles:
  A: {deletionPolicy: Orphan, accountPrivileges: [EXECUTE TASK]}
  B: {grants: {deletionPolicy: Orphan}}
"""
    assert [name for name, spec in specs(source).items() if "deletionPolicy" in spec] == [
        "AccountRole a",
        "RoleAccess b",
    ]


def test_policies_reach_all_resources_of_an_entry_and_use_role_only_its_own() -> None:
    source = """
useRole: FILE
providerRef: {name: main}
databases:
  D: {useRole: OWN, paused: true, deletionPolicy: Delete, annotations: {a: b}, schemas: [S]}
roles:
  R:
    useRole: OWN
    managementPolicies: {driftPolicy: correct}
    accountPrivileges: [EXECUTE TASK]
    read: [D.S]
    grants: {useRole: GRANTOR, annotations: {c: d}, schemas: [{name: D.S, privileges: [MONITOR]}]}
"""
    found = specs(source)
    assert [spec["useRole"] for spec in found.values()] == ["OWN", "FILE", "OWN", "GRANTOR", "GRANTOR"]
    assert all(spec["providerRef"] == {"name": "main"} for spec in found.values())
    assert (found["Schema d.s"]["paused"], found["Schema d.s"]["deletionPolicy"]) == (True, "Delete")
    assert [spec["managementPolicies"] for spec in list(found.values())[2:]] == [{"driftPolicy": "correct"}] * 3
    assert found["RoleAccess r"]["schemas"] == [
        {"name": "D.S", "level": "Read"},
        {"name": "D.S", "privileges": ["MONITOR"]},
    ]
    annotations = [document["metadata"].get("annotations") for document in yaml.safe_load_all(rendered(source).text)]
    assert annotations == [{"a": "b"}, None, None, {"c": "d"}, None]


@pytest.mark.parametrize(
    ("fields", "defaults"),
    [
        ("", "autoResume autoSuspend enableQueryAcceleration initiallySuspended warehouseSize"),
        ("autoSuspend: null", "autoResume enableQueryAcceleration initiallySuspended warehouseSize"),
        ("warehouseType: ADAPTIVE", ""),
        ("warehouseType: INTERACTIVE", "autoResume initiallySuspended warehouseSize"),
        ("warehouseType: SNOWPARK-OPTIMIZED", "autoResume autoSuspend enableQueryAcceleration initiallySuspended"),
        ("defaults: false", ""),
    ],
)
def test_warehouse_gets_the_defaults_that_its_fields_allow(fields: str, defaults: str) -> None:
    spec = specs(f"warehouses: {{W: {{{fields}}}}}")["Warehouse w"]
    assert sorted(spec.keys() - {"name", "warehouseType"}) == defaults.split()


def test_clone_keeps_its_public_schema() -> None:
    assert "dropPublicSchemaOnCreation" not in specs("databases: {D: {cloneFrom: {name: E}}}")["Database d"]


def test_entry_without_defaults_has_none_in_its_schemas_and_no_parent_role() -> None:
    found = specs("databases: {D: {defaults: false, schemas: [S]}}\nroles: {R: {defaults: false}}")
    assert found["Schema d.s"] == {"databaseRef": {"name": "d"}, "name": "S"}
    assert found["RoleAccess r"] == {"roleRef": {"name": "r"}}


def test_parent_role_can_be_another_role_or_none() -> None:
    found = specs("parentRole: TOP\nroles: {TOP: {}, A: {}, B: {parentRole: null}}")
    assert [found[f"RoleAccess {role}"].get("members") for role in ("top", "a", "b")] == [
        None,
        {"roles": ["TOP"]},
        None,
    ]


def test_existing_objects_can_be_named_and_get_only_their_members() -> None:
    source = """
existing: {schemas: [RAW.*, OLD.S], warehouses: [W], roles: [LEGACY, SNOWFLAKE.USAGE_VIEWER]}
roles: {R: {read: [RAW.STRIPE, OLD.S], warehouses: [W], inherits: [SNOWFLAKE.USAGE_VIEWER]}}
people: {ANA: [LEGACY, {role: R, until: 2027-01-08T17:00:00Z}]}
"""
    found = specs(source)
    assert list(found) == ["AccountRole r", "RoleAccess legacy", "RoleAccess r"]
    assert found["RoleAccess legacy"] == {"roleName": "LEGACY", "members": {"users": ["ANA"]}}
    assert found["RoleAccess r"]["memberOf"] == ["SNOWFLAKE.USAGE_VIEWER"]
    assert "RoleAccess legacy" in names(source, "roles: {LEGACY: {}}")


@pytest.mark.parametrize("name", ["SALES_EU", "sales eu"])
def test_new_resources_have_the_names_that_import_gives(name: str) -> None:
    role = Principal("ROLE", (name,))
    privileges = [ListedGrant(role, Grant(text, "ACCOUNT", ())) for text in ("MONITOR USAGE", "EXECUTE TASK")]
    imported = (
        *(ImportedResource(kind, (name,), {"name": name}) for kind in ("Database", "Warehouse", "AccountRole", "User")),
        ImportedResource("Schema", (name, "S"), {"databaseName": name, "name": "S"}),
        *role_resources(role, [ListedGrant(role, Grant("USAGE", "WAREHOUSE", (name,)))], Objects()),
        *other_resources(privileges),
    )
    key = f"'\"{name}\"'"
    source = f"""
databases: {{{key}: {{schemas: [S]}}}}
warehouses: {{{key}: {{}}}}
roles: {{{key}: {{warehouses: [{name}], accountPrivileges: [MONITOR USAGE, EXECUTE TASK]}}}}
serviceUsers: {{{key}: {{}}}}
"""
    assert set(specs(source)) == render_folder(ImportResult(imported), RenderOptions()).names


BEFORE = "databases: {A: {schemas: [S]}}\nroles: {R: {accountPrivileges: [EXECUTE TASK]}}"
RENAMED = """
databases: {B: {previousName: A, schemas: {T: {previousName: S}}}}
roles: {Q: {previousName: R, accountPrivileges: [APPLY TAG, EXECUTE TASK]}}
"""
CLEANED = "databases: {B: {schemas: [T]}}\nroles: {Q: {accountPrivileges: [APPLY TAG]}}"


@pytest.mark.parametrize(
    "later", [(RENAMED,), (RENAMED, CLEANED), (RENAMED, BEFORE), (RENAMED, CLEANED, RENAMED)], ids=len
)
def test_rename_changes_no_resource_name(later: tuple[str, ...]) -> None:
    assert list(names(BEFORE, *later)) == list(names(BEFORE))


def test_rename_in_all_environments() -> None:
    found = names(EXAMPLE, RENAME_EXAMPLE)
    assert (found["Database analytics-dev"], found["Schema analytics-prod.marts"]) == ("DWH_DEV", "MARTS")


def test_new_object_can_take_the_old_name_in_the_same_commit() -> None:
    both = "databases: {A: {schemas: [S]}, B: {previousName: A, schemas: [S]}}"
    found = names(BEFORE, both)
    (new,) = (resource for resource, name in found.items() if name == "A")
    assert found["Database a"] == "B"
    assert new.startswith("Database a-")
    assert specs(both, rendered(BEFORE).text)["Schema a.s"]["databaseRef"] == {"name": "a"}
    cleaned = both.replace("previousName: A, ", "")
    assert names(BEFORE, both, cleaned) == names(BEFORE, both, cleaned, both) == found


def test_chain_of_renames_moves_each_name() -> None:
    found = names("warehouses: {A: {}, B: {}}", "warehouses: {B: {previousName: A}, C: {previousName: B}}")
    assert found == {"Warehouse a": "B", "Warehouse b": "C"}


def test_schema_keeps_its_name_in_another_database() -> None:
    moved = "databases: {A: {}, B: {schemas: {S: {previousDatabaseName: A}}}}"
    assert "Schema a.s" in names(BEFORE, moved)


def test_new_object_does_not_get_the_resource_of_a_removed_one() -> None:
    assert "Database a" not in names(BEFORE, RENAMED, CLEANED, "databases: {A: {}}")


def test_previous_name_that_comes_after_the_render_is_refused() -> None:
    with pytest.raises(PlatformError, match="no longer has A; restore the output"):
        names(BEFORE, CLEANED, RENAMED)


def test_misspelled_previous_name_is_refused() -> None:
    with pytest.raises(PlatformError, match=r"the output has no ANALYTIC_DEV; did you mean ANALYTICS_DEV\?"):
        names(EXAMPLE, RENAME_EXAMPLE.replace("ANALYTICS", "ANALYTIC"))


def test_environment_can_be_added_while_previous_name_is_in_place() -> None:
    assert names(EXAMPLE, RENAME_EXAMPLE, RENAME_EXAMPLE.replace("DEV,", "DEV, QA,"))["Database dwh-qa"] == "DWH_QA"


@pytest.mark.parametrize("style", ["--no-diff3", "--diff3"])
def test_merge_conflict_is_resolved_with_the_names_of_both_sides(tmp_path: Path, style: str) -> None:
    base = rendered("warehouses: {A: {}, B: {}}").text
    ours = rendered("warehouses: {X: {previousName: A}, B: {autoResume: false}, C: {}}", base).text
    theirs = rendered("warehouses: {A: {autoResume: false}, Y: {previousName: B}, D: {}}", base).text
    for name, text in {"ours": ours, "base": base, "theirs": theirs}.items():
        (tmp_path / name).write_text(text)
    command = ["git", "merge-file", "-p", style, "ours", "base", "theirs"]
    conflict = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False).stdout
    assert "<<<<<<<" in conflict
    found = specs("warehouses: {X: {}, Y: {}, C: {}, D: {}}", conflict)
    assert {resource[-1]: spec["name"] for resource, spec in found.items()} == {"a": "X", "b": "Y", "c": "C", "d": "D"}


DECLARED = ENVIRONMENTS + "databases: {RAW: {schemas: [STRIPE]}}\nwarehouses: {ETL: {}}\n"
ERRORS = [
    ("role: #!\n  A: {}\npeople: {ANA: [A]}", "did you mean roles?"),
    ("deletionPolicy: Delete #!", "set it on each entry"),
    ("namespace: Data #!\nroles: {A: {}, B: {}}", "use lowercase letters"),
    ("roles:\n  A:\n    reads: [RAW.*] #!", "roles.A.reads: unknown field; did you mean read?"),
    ("roles:\n  A: {providerRef: {name: other}} #!", "it applies to a whole account"),
    ("roles:\n  A: {objects: []} #!", "move it into grants"),
    ("roles:\n  A: {}\n  A: {} #!", "is given twice, first on line"),
    ("roles:\n  A:\n    comment: #!\npeople: {ANA: [A]}", "has no value"),
    ("roles:\n  NO: {} #!", 'write "NO"'),
    ("roles:\n  A: {groups: [2024]} #!", "as a number; put it in quotes"),
    ("roles:\n  A: {warehouses: ETL} #!", "write [ETL]"),
    ("roles:\n  A: {read: [*.STRIPE]} #!", "starts with * in quotes"),
    ("roles:\n  A: &a {}\n  B: *a #!", "aliases are not supported"),
    ("roles:\n  A*: {} #!", "as a pattern"),
    ("roles:\n  A.B: {} #!", "is a qualified name"),
    (DECLARED + "roles:\n  A:\n    warehouses:\n      - ETL\n      - etl #!", "did you mean ETL?"),
    (DECLARED + "roles:\n  A: {createSchemas: [RAV]} #!", "did you mean RAW?"),
    (DECLARED + "roles:\n  A: {read: [RAW.STRIP]} #!", "did you mean RAW.STRIPE?"),
    (DECLARED + "roles:\n  A: {write: [OTHER.*]} #!", "list it in existing.databases"),
    (DECLARED + "roles:\n  A:\n    read:\n      - RAW.*\n      - RAW #!", "must have the form DATABASE.SCHEMA"),
    (DECLARED + "roles:\n  A: {grants: {schemas: [{name: RAW.X, level: Read}]}} #!", "RAW.X is not declared"),
    (DECLARED + "serviceUsers:\n  U: {defaultWarehouse: ELT} #!", "warehouse ELT is not declared"),
    (DECLARED + "existing:\n  warehouses: [ETL] #!", "ETL is declared on line 3"),
    ("roles:\n  A: {inherits: [B]} #!", "role B is not declared"),
    ("parentRole: SYSADMN #!\nroles: {A: {}, B: {}}", "role SYSADMN is not declared"),
    ("roles: {ANALYST: {}}\npeople:\n  ANA: [ANALIST] #!", "did you mean ANALYST?"),
    ("serviceUsers:\n  U: {roles: [A]} #!", "role A is not declared"),
    ("roles:\n  A: {inherits: [B]}\n  B: {inherits: [A]} #!", "form a cycle"),
    ("roles:\n  A: {inherits: [B]}\n  B: {}\n  C: {parentRole: B, inherits: [A]} #!", "form a cycle"),
    ("roles:\n  A: {inherits: [A]} #!", "form a cycle: A inherits A"),
    ("roles: {A: {}}\npeople:\n  JO: [{role: A, until: 2027-01-08}] #!", "the time and the zone"),
    ("roles: {A: {}}\npeople:\n  JO: [A, {role: A, until: 2027-01-08T17:00:00Z}] #!", "gets A twice"),
    ("people:\n  U: [] #!\nserviceUsers: {U: {}}", "is a service user"),
    (ENVIRONMENTS + "roles:\n  A_<env>: {}\n  A_DEV: {} #!", "also declares A_DEV"),
    (ENVIRONMENTS + "roles:\n  A_<env>:\n    in: {PRD: {}} #!", "did you mean PROD?"),
    (ENVIRONMENTS + "roles:\n  A:\n    in: {PROD: {}} #!", "the same in all environments"),
    (ENVIRONMENTS + "roles:\n  A: {comment: <env>} #!", "takes one value"),
    (ENVIRONMENTS + "roles:\n  A_<env>:\n    previousName: B #!", "cannot become both"),
    ("roles:\n  A_<env>: {} #!", "<env> has no values"),
    (ENVIRONMENTS + "serviceUsers:\n  U_<env>:\n    publicKeyFile: DEV.pub #!", "would share this credential"),
    (ENVIRONMENTS + "serviceUsers:\n  U_<env>:\n    rsaPublicKey: {name: s, key: k} #!", "would share this credential"),
    ("serviceUsers:\n  U:\n    publicKeyFile: private.p8 #!", "is a private key"),
    ("serviceUsers:\n  U:\n    publicKeyFile: other.txt #!", "serviceUsers.U.publicKeyFile: "),
    ("databases:\n  D:\n    managementPolicies: {adoptionPolicy: adopt} #!\n    schemas: [S]", "`defaults: false`"),
    ("warehouses:\n  W:\n    warehouseSize: SMAL #!", "did you mean SMALL?"),
    ("warehouses:\n  W:\n    autoSuspend: '60' #!", "warehouses.W.autoSuspend: must be of type integer"),
    ("databases:\n  D:\n    transient: true\n    dataRetentionTimeInDays: 30 #!", "0 or 1 for a transient"),
]
"""A file whose line with `#!` is wrong, and a part of the error."""


@pytest.mark.parametrize(("source", "expected"), ERRORS, ids=[expected for _, expected in ERRORS])
def test_mistake_gives_one_error_with_its_line(source: str, expected: str) -> None:
    with pytest.raises(PlatformError) as raised:
        rendered(source)
    (error,) = raised.value.errors
    line = source.partition("#!")[0].count("\n") + 1
    assert error.startswith(f"../platform.yaml:{line}: ")
    assert expected in error
    assert "secret" not in error


def test_all_errors_are_reported_at_once() -> None:
    with pytest.raises(PlatformError) as raised:
        rendered("warehouses:\n  W: {warehouseSize: HUGE}\nroles:\n  A: {reed: []}\n  B: 1\npeople:\n  JO: [C]")
    assert [problem.line for problem in raised.value.problems] == [2, 4, 5, 7]


def test_role_with_more_members_than_a_role_access_takes_is_refused() -> None:
    source = "roles:\n  R: {}\npeople:\n" + "".join(f"  P{number}: [R]\n" for number in range(999))
    assert len(specs(source)["RoleAccess r"]["members"]["users"]) == 999
    with pytest.raises(PlatformError, match=r"^\S+:2: roles.R: R has 1,001 members and grants[^:]*$"):
        rendered(source + "  LAST: [R]")


@pytest.mark.parametrize(
    ("source", "is_valid"),
    [
        (EXAMPLE, True),
        ("parentRole: null\npeople:\nwarehouses: {W: {warehouseSize: null}}", True),
        ("warehouses: {W: {warehouseSize: HUGE}}", False),
        ("databases: {D: {schemas: {S: {managedAcess: true}}}}", False),
        ("people: {JO: [{role: A}]}", False),
    ],
)
def test_editor_schema(source: str, is_valid: bool) -> None:
    assert jsonschema.Draft7Validator(json.loads(json_schema())).is_valid(yaml.safe_load(source)) == is_valid


def test_every_field_in_the_editor_has_a_description() -> None:
    schema = json.loads(json_schema())
    role = schema["properties"]["roles"]["additionalProperties"]["properties"]
    fields = {**schema["properties"], **schema["definitions"], **role}
    assert [name for name, field in fields.items() if not field.keys() & {"description", "$ref"}] == []


@pytest.mark.parametrize(
    ("entry", "ending"),
    [
        ("roles: {R: {read: [D.S.T]}}", "for a table or view, use grants.objects"),
        ("roles: {R: {write: [D]}}", "for all schemas, write D.*"),
        ("roles: {R: {warehouses: [{name: W, level: Use}]}}", "move the item to grants.warehouses"),
        ("roles: {R: {except: [D.S]}}", "level: Read, except: [DB.S]}]}"),
        ("people: {A@B.COM: {defaultRole: R}}", "in the identity provider or in a User manifest"),
        ("roles: {BUILD_<env>: {}, R: {inherits: [BUILD_QA]}}", "declared; declare it, or list it in existing.roles"),
    ],
)
def test_mistake_gets_one_error_with_the_right_place(entry: str, ending: str) -> None:
    with pytest.raises(PlatformError) as raised:
        rendered(f"{ENVIRONMENTS}databases: {{D: {{schemas: [S]}}}}\n{entry}\n")
    (error,) = raised.value.problems
    assert error.message.endswith(ending)
