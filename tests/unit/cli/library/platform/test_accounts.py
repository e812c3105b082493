"""Tests for a platform file with several accounts: what each account gets, and what is refused."""

from __future__ import annotations

import json
from typing import Any

import jsonschema
import pytest
import yaml

from freehold_cli.library.platform.file import json_schema
from freehold_cli.library.platform.render import PlatformError, render

ACCOUNTS = """\
environments:
  PROD: {account: ACME-PROD, namespace: data}
  DEV: {account: ACME-DEV, namespace: data-dev, folder: dev}
"""
SHARED = ACCOUNTS + "  QA: {account: acme_dev}\n"
"""DEV and QA are one account."""
EVENTS = "databases: {SALES: {schemas: [S]}, EVENTS: {environments: [DEV], schemas: [S]}}\n"
NEW = "warehouses: {NEW: {environments: [DEV]}}\n"


VALIDATOR = jsonschema.Draft7Validator(json.loads(json_schema()))


def specs(source: str, folder: str = "manifests") -> dict[str, Any]:
    VALIDATOR.validate(yaml.safe_load(source))
    rendered = render(source, source_name="p", read_key=str, existing_output=None, folder=folder)
    return {" ".join(key): manifest.get("spec").plain() for key, manifest in rendered.manifests.items()}


@pytest.mark.parametrize(
    ("role", "field"),
    [
        ("read: [EVENTS.*]", "schemas"),
        ("write: [EVENTS.S]", "schemas"),
        ("read: [EV*.*]", "schemas"),
        ("read: [EVENTS.*], types: [TABLE]", "schemas"),
        ("createSchemas: [EVENTS]", "databases"),
        ("warehouses: [NEW]", "warehouses"),
        ("inherits: [NEW]", "memberOf"),
        ("grants: {warehouses: [{name: NEW, level: Operate}]}", "warehouses"),
        ("grants: {objects: [{type: TABLE, name: EVENTS.S.T, privileges: [SELECT]}]}", "objects"),
        ("grants: {futureOwnership: [{inSchema: EVENTS.S, types: [TABLE]}]}", "futureOwnership"),
    ],
)
def test_access_to_an_entry_that_is_left_out_is_left_out_too(role: str, field: str) -> None:
    source = ACCOUNTS + EVENTS + NEW + f"roles: {{NEW: {{environments: [DEV]}}, R: {{{role}}}}}"
    assert field in specs(source, "dev")["RoleAccess r"]
    assert field not in specs(source)["RoleAccess r"]


def test_exception_is_never_left_out() -> None:
    source = ACCOUNTS + (
        "databases: {D: {schemas: [S, {PII: {environments: [DEV]}}]}}\n"
        "roles: {R: {grants: {schemas: [{name: D.*, level: Read, except: [D.PII]}]}}}"
    )
    assert "Schema d.pii" not in specs(source)
    assert specs(source)["RoleAccess r"]["schemas"] == [{"name": "D.*", "level": "Read", "except": ["D.PII"]}]


def test_access_stays_where_the_object_is_listed_as_existing() -> None:
    accounts = ACCOUNTS.replace("data}", "data, existing: {databases: [EVENTS]}}")
    found = specs(accounts + EVENTS + "roles: {R: {read: [EVENTS.*]}}")
    assert ("Database events" in found, found["RoleAccess r"]["schemas"][0]["name"]) == (False, "EVENTS.*")


def test_plan_user_covers_only_the_objects_of_its_account() -> None:
    access = specs(ACCOUNTS + EVENTS + NEW + "planUser: {warehouses: [NEW]}")["RoleAccess plan-reader"]
    assert ("warehouses" in access, [item["name"] for item in access["databases"]]) == (False, ["SALES"])


def test_environments_that_share_an_account_get_one_entry_without_the_placeholder_and_one_each_with_it() -> None:
    source = SHARED + (
        "databases:\n  RAW: {in: {DEV: {comment: c}, QA: {comment: c}}}\n  D_<env>: {environments: [PROD, QA]}\n"
        "roles:\n  ALL: {read: [D_<env>.*]}\n  R_<env>: {write: [D_<env>.*]}\n"
        "people: {JO: [{role: R_<env>, environments: [DEV]}]}"
    )
    found = specs(source, "dev")
    assert [name for name in found if name.startswith("Database")] == ["Database d-qa", "Database raw"]
    assert found["Database raw"]["comment"] == "c"
    assert [item["name"] for item in found["RoleAccess all"]["schemas"]] == ["D_QA.*"]
    assert "schemas" not in found["RoleAccess r-dev"]
    assert [found[f"RoleAccess r-{name}"]["members"].get("users") for name in ("dev", "qa")] == [["JO"], None]


def test_settings_of_an_environment_are_merged_with_those_of_the_file() -> None:
    own = "useRole: null, planUser: null, defaults: {warehouses: {autoSuspend: 30}}"
    source = ACCOUNTS.replace("folder: dev", f"folder: dev, {own}") + (
        "useRole: OWNER\nplanUser: {}\ndefaults: {warehouses: {warehouseSize: SMALL}}\n"
        "warehouses: {W: {comment: For <env>}}"
    )
    fields = ("useRole", "warehouseSize", "autoSuspend", "comment")
    assert [specs(source)["Warehouse w"].get(key) for key in fields] == ["OWNER", "SMALL", 60, "For PROD"]
    assert [specs(source, "dev")["Warehouse w"].get(key) for key in fields] == [None, "SMALL", 30, "For DEV"]
    assert list(specs(source, "dev")) == ["Warehouse w"]


REFUSED = [
    (ACCOUNTS + "roles:\n  R: {environments: []} #!", "is empty; name an environment. To remove the entry, delete all"),
    (ACCOUNTS + "roles:\n  R:\n    environments: #!", "is empty"),
    (ACCOUNTS + "roles:\n  R: {environments: [QA]} #!", "QA is not in environments; correct it. To remove the entry"),
    (ACCOUNTS + "roles:\n  R: {environments: DEV} #!", "write [DEV]"),
    (ACCOUNTS + "roles: {R: {}}\npeople:\n  JO: [{role: R, environments: [dev]}] #!", "did you mean DEV?"),
    (ACCOUNTS + "roles: {R: {}}\npeople:\n  JO: [{role: R}] #!", "until is required"),
    (ACCOUNTS + "defaults:\n  roles: {environments: [DEV]} #!", "cannot be a default"),
    (SHARED + "roles:\n  R: {environments: [DEV]} #!", "here DEV and QA; list all of them or none"),
    (SHARED + "roles:\n  R: {in: {QA: {comment: c}}} #!", "here DEV and QA; give each the same fields"),
    (SHARED + "roles: {R: {}}\npeople:\n  JO: [{role: R, environments: [QA]}] #!", "list all of them or none"),
    (SHARED + "roles:\n  R: {comment: <env>} #!", "<env> means all environments"),
    ("environments: [DEV, PROD]\nroles:\n  R: {environments: [DEV]} #!", "list all of them or none"),
    (
        ACCOUNTS + "roles:\n  A: {environments: [PROD]}\n  R: {groups: [A]} #!",
        "A is left out by `environments` on line 5",
    ),
    (ACCOUNTS + "roles:\n  A: {environments: [PROD]}\n  R: {parentRole: A} #!", "A is left out"),
    (ACCOUNTS + "roles: {A: {environments: [PROD]}}\ndatabases:\n  D: {useRole: A} #!", "A is left out"),
    (ACCOUNTS + "databases:\n  A: {environments: [PROD]}\n  D: {cloneFrom: {name: A}} #!", "A is left out"),
    (ACCOUNTS + "warehouses: {W: {environments: [PROD]}}\nserviceUsers:\n  U: {defaultWarehouse: W} #!", "W is left"),
    (
        ACCOUNTS + "serviceUsers: {U: {environments: [PROD]}}\nroles:\n  R: {grants: {members: {users: [U]}}} #!",
        "U is left out",
    ),
    (ACCOUNTS + "databases: {D_<env>: {}}\nroles:\n  R: {read: [D_PROD.*]} #!", "database D_PROD is not declared"),
    (ACCOUNTS + "  QA: {namespace: qa, folder: qa} #!", "add `account: ORGANIZATION-ACCOUNT`"),
    (ACCOUNTS + "  QA: {account: ACME-QA, folder: qa} #!", "namespace is required"),
    (ACCOUNTS + "  QA: {account: ACME-QA, namespace: data, folder: qa} #!", "PROD has the namespace data"),
    (ACCOUNTS + "  QA: {account: ACME-QA, namespace: qa} #!", "such as `folder: manifests-qa`"),
    (ACCOUNTS + "  QA: {account: ACME-QA, namespace: qa, folder: Dev} #!", "DEV has the folder dev"),
    (ACCOUNTS + "  QA: {account: ACME-QA, namespace: qa, folder: manifests/qa} #!", "beside the platform file"),
    (ACCOUNTS + "  QA: {account: ACME-QA, namespace: qa, folder: ..} #!", "beside the platform file"),
    (ACCOUNTS + "  QA: {account: ACME-DEV, namespace: qa} #!", "DEV and QA are one account, and line 3 has another"),
    ("roles: {}\naccount: xy12345.us-east-1 #!", "or the locator without its region"),
    ("roles: {}\nfolder: dev #!", "set it on an environment"),
    ("roles: {}\nenvironments: [{DEV: {account: A-B}}] #!", "write a map"),
]


@pytest.mark.parametrize(("source", "message"), REFUSED)
def test_error_has_its_line_and_its_remedy(source: str, message: str) -> None:
    line = source[: source.index("#!")].count("\n") + 1
    with pytest.raises(PlatformError) as raised:
        render(source, source_name="p", read_key=str, existing_output=None, folder="dev")
    assert [error for error in raised.value.errors if error.startswith(f"p:{line}: ") and message in error], (
        raised.value
    )
