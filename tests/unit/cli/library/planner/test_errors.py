"""An error in a manifest has its file and line, and a suggestion if a valid word is similar."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
import yaml

from freehold.api.messages import FieldMessage
from freehold_cli.library.manifests.loader import read_manifests
from freehold_cli.library.manifests.locations import locate, locate_errors
from freehold_devstack.build import conda
from tests.harness.permissions import entries
from tests.unit.cli.cluster import CliCluster
from tests.unit.cli.library.planner.test_input import API, plan, write

WAREHOUSE = f"""\
apiVersion: {API}
kind: Warehouse
metadata:
  name: loading
spec:
  name: LOADING
  autoSuspend: 60
  warehouseSize: SMALL
"""
ACCESS = f"""\
apiVersion: {API}
kind: RoleAccess
metadata:
  name: analyst
  labels:
    example.com/team: data
spec:
  roleName: ANALYST
  members:
    users:
      - JANE
      - bob
  objects:
    - type: TABLE
      name: SHOP.RAW.ORDERS
      privileges:
        - SELECT
    - type: VIEW
      name: SHOP.RAW.TOTALS
      privileges:
        - REFERENCES
"""
SECRET = "apiVersion: v1\nkind: Secret\nmetadata: {name: login}\n"


@pytest.fixture(autouse=True)
def _in_empty_directory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def errors(*arguments: str, stdin: str | None = None) -> list[str]:
    """Return the errors of an offline plan, which must fail."""
    result = plan(*arguments, stdin=stdin)
    assert result.exit_code == 1
    return [each.removeprefix("error: ") for each in result.stderr.splitlines() if each.startswith("error: ")]


def errors_in(text: str) -> list[str]:
    Path("a.yaml").write_text(text)
    return errors("-f", "a.yaml")


def locations(messages: list[str]) -> list[str]:
    return [each.partition(": ")[0] for each in messages]


IN_GROUP = "did you mean Warehouse in snowflake.freehold.dev?"


@pytest.mark.parametrize(
    ("old", "new", "line", "ending"),
    [
        ("autoSuspend", "autoSuspnd", 7, "spec.autoSuspnd: unknown field; did you mean autoSuspend?"),
        ("autoSuspend", "auto_suspend", 7, "did you mean autoSuspend?"),
        ("spec:", "sepc:", 5, "sepc: unknown field; did you mean spec?"),
        ("metadata:", "metdata:", 3, "did you mean metadata?"),
        ("name: loading", "nmae: loading", 4, "did you mean name?"),
        ("name: loading", "name: loading\n  lables: {}", 5, "metadata.lables: unknown field; did you mean labels?"),
        ("name: loading", "name: loading\n  labels:\n    a.b/c: 1", 6, "put the value in quotes"),
        ("name: LOADING", "nme: LOADING", 6, "did you mean name?"),
        ("  name: LOADING\n", "", 5, "spec.name: is required"),
        ("SMALL", "Smal", 8, "not 'Smal'; did you mean SMALL?"),
        ("SMALL", "X-Small", 8, "did you mean XSMALL?"),
        ("SMALL", "2X-Large", 8, "did you mean XXLARGE?"),
        ("SMALL", "x3large", 8, "did you mean XXXLARGE?"),
        ("SMALL", "4x_large", 8, "did you mean X4LARGE?"),
        ("60", "60\n  maxQueryPerformanceLevel: 5X-Large", 8, "not '5X-Large'"),
        ("60", "60\n  generation: 2", 8, 'write "2" in quotes'),
        ("60", "'60'", 7, "must be of type integer; remove the quotes"),
        ("60", "60\n  minClusterCount: 3\n  maxClusterCount: 2", 8, "must not be greater than maxClusterCount"),
        ("kind: Warehouse", "kind: Role", 2, "did you mean AccountRole?"),
        ("kind: Warehouse", "kind: warehouse", 2, "did you mean Warehouse?"),
        ("kind: Warehouse", "Kind: Warehouse", 2, "did you mean kind?"),
        ("kind: Warehouse\n", "", 1, "kind is required, and must be a string"),
        ("apiVersion", "apiversion", 1, "did you mean apiVersion?"),
        (f"apiVersion: {API}\nkind: Warehouse", "kind: Warehose", 1, f"apiVersion is required; {IN_GROUP}"),
        ("freehold.dev", "freehold.io", 1, IN_GROUP),
        ("freehold.dev", "frehold.dev", 1, IN_GROUP),
        ("snowflake.", "snowflak.", 1, IN_GROUP),
        ("snowflake.", "postgres.", 1, IN_GROUP),
        (API, "v1", 1, IN_GROUP),
        ("v1alpha1", "v1", 1, f"use {API}"),
        ("60", "60\n  autoSuspend: 1", 8, "key autoSuspend is given twice, first on line 7; remove one"),
        ("SMALL", "SMALL\nkind: Warehouse", 9, "or separate two manifests with ---"),
        (
            "  autoSuspend",
            "   autoSuspend",
            7,
            "invalid YAML: mapping values are not allowed in this context; check indentation, quotes and brackets",
        ),
        (
            "LOADING",
            "'LOADING",
            8,
            "while scanning a quoted scalar that starts on line 6; check indentation, quotes and brackets",
        ),
        ("60", "\x01", 7, "invalid YAML: control characters are not allowed; remove the character"),
    ],
)
def test_mistake_is_one_error_with_its_line(old: str, new: str, line: int, ending: str) -> None:
    (error,) = errors_in(WAREHOUSE.replace(old, new))
    assert error.startswith(f"a.yaml:{line}: ")
    assert error.endswith(ending)


@pytest.mark.parametrize(
    ("old", "new", "line", "ending"),
    [
        ("users", "user", 10, "spec.members.user: unknown field; did you mean users?"),
        ("VIEW", "VEIW", 18, "did you mean VIEW?"),
        ("REFERENCES", "REFERENCE", 21, "did you mean REFERENCES?"),
        ("SELECT", "select", 17, "use uppercase letters"),
        ("type: VIEW", "type: VIEW\n      type: TABLE", 19, "first on line 18; remove one"),
        ("type: VIEW", "type: VIEW\n      level: Read", 18, "exactly one of level and privileges must be set"),
    ],
)
def test_mistake_in_a_nested_field_has_its_line(old: str, new: str, line: int, ending: str) -> None:
    (error,) = errors_in(ACCESS.replace(old, new))
    assert error.startswith(f"a.yaml:{line}: ")
    assert error.endswith(ending)


@pytest.mark.parametrize(
    ("field", "expected"),
    [
        ("allowedDatabases: [A]", "spec.allowedDatabases: unknown field"),
        ("allowedSchemas: [A]", "spec.allowedSchemas: unknown field"),
        ("allowedObjects: [{types: [SCHEMA], names: [RAW], verbs: [use]}]", "must be named as DATABASE.SCHEMA"),
        (f"allowedObjects: {entries('use', ROLE=['A*'] * 33, USER=['A*'] * 32)}", "at most 64 names may contain *"),
    ],
    ids=["databases", "schemas", "unqualified", "patterns"],
)
def test_invalid_list_of_objects_is_refused(field: str, expected: str) -> None:
    login = "account: O-A, user: U, authenticationType: KeyPair, credentials: {secretRef: {name: s, key: k}}"
    (error,) = errors_in(f"apiVersion: {API}\nkind: ProviderConfig\nmetadata: {{name: p}}\nspec: {{{login}, {field}}}")
    assert expected in error


@pytest.mark.parametrize(
    "header",
    ["rbac.authorization.k8s.io/v1, kind: Role", "v1, kind: Service", "snowflake.crossplane.io/v1, kind: Warehouse"],
)
def test_kind_of_another_project_is_ignored(header: str) -> None:
    result = plan("-f", "-", stdin=f"{{apiVersion: {header}, metadata: {{name: x}}}}")
    assert (result.exit_code, result.stdout) == (0, "")


def test_missing_api_version_is_one_warning() -> None:
    result = plan("-f", "-", stdin=f"{WAREHOUSE}---\n{ACCESS}".replace(f"apiVersion: {API}\n", ""))
    (warning,) = (each for each in result.stderr.splitlines() if "apiVersion" in each)
    assert warning.startswith("warning: standard input:1: kubectl rejects")
    assert (result.exit_code, warning.endswith("(missing in 2 manifests)")) == (0, True)


def test_key_given_twice_in_json_is_an_error() -> None:
    text = json.dumps(yaml.safe_load(WAREHOUSE), indent=2).replace("warehouseSize", "name")
    assert errors_in(text) == ["a.yaml:10: key name is given twice, first on line 8; remove one"]


MERGED = f"""\
apiVersion: {API}
kind: WarehouseList
items:
  - metadata: {{name: a}}
    spec: &small
      name: A
      autoSuspend: 60
  - metadata: {{name: b}}
    spec:
      <<: *small
      name: B
"""


def test_key_may_override_a_merged_one() -> None:
    assert (
        "CREATE WAREHOUSE \"B\" WAREHOUSE_TYPE = 'STANDARD' AUTO_SUSPEND = 60" in plan("-f", "-", stdin=MERGED).stdout
    )


def test_merged_field_has_the_line_of_its_anchor() -> None:
    text = MERGED.replace("60", "[]").replace(": B", ": 1")
    assert sorted(locations(errors_in(text))) == ["a.yaml:11", "a.yaml:7", "a.yaml:7"]


def test_two_manifests_of_one_resource_name_both_places() -> None:
    write(Path(), {"a.yaml": WAREHOUSE, "b.yaml": f"# Larger\n{WAREHOUSE.replace('SMALL', 'LARGE')}"})
    assert errors("-f", ".") == [
        "b.yaml:2: Warehouse default/loading has two different manifests, here and at a.yaml:1; remove or rename one"
    ]


def test_all_errors_of_a_run_are_reported() -> None:
    invalid = WAREHOUSE.replace("autoSuspend", "autoSuspnd").replace("SMALL", "SMAL").replace("loading", "Loading")
    write(Path(), {"a.yaml": f"a: [}}\n---\n{invalid}", "b.yaml": ACCESS.replace("RoleAccess", "Acces")})
    assert sorted(locations(errors("-f", ".", "-f", "c.yaml"))) == [
        *("a.yaml:1", "a.yaml:10", "a.yaml:6", "a.yaml:9"),
        *("b.yaml:2", "c.yaml"),
    ]


def test_each_invalid_entry_of_a_role_access_is_reported() -> None:
    text = ACCESS.replace("SELECT", "SELCT").replace("SHOP.RAW.TOTALS", "TOTALS")
    assert locations(errors_in(text)) == ["a.yaml:17", "a.yaml:19"]


def test_invalid_metadata_does_not_hide_a_cel_rule() -> None:
    text = WAREHOUSE.replace("loading", "Loading") + "  minClusterCount: 3\n  maxClusterCount: 2"
    assert locations(errors_in(text)) == ["a.yaml:4", "a.yaml:9"]


def test_each_missing_reference_is_reported_where_it_is_written() -> None:
    text = f"""{WAREHOUSE}---
{{kind: Database, metadata: {{name: shop, namespace: other}}, spec: {{name: SHOP}}}}
---
kind: Schema
metadata: {{name: raw}}
spec:
  name: RAW
  databaseRef: {{name: shop}}
---
kind: Task
metadata: {{name: t}}
spec:
  name: T
  sqlStatement: SELECT 1
  schemaRef: {{name: rwa}}
  warehouseRef: {{name: loadng}}
---
{{kind: Sequence, metadata: {{name: s}}, spec: {{name: S, schemaRef: {{name: raw}}}}}}
"""
    *direct, indirect = errors_in(text)
    assert indirect.startswith("a.yaml:26: Sequence default/s: depends on Database default/shop")
    assert [(each.partition(": ")[0], each.rpartition("; ")[2]) for each in direct] == [
        ("a.yaml:16", "did you mean other/shop?"),
        ("a.yaml:23", "did you mean raw?"),
        ("a.yaml:24", "did you mean loading?"),
    ]


@pytest.mark.parametrize(
    ("text", "line"),
    [
        *((f"stringData:\n  password: {each}hunter2", 5) for each in ("!", "*", "!!int ", "!!bool ", "!!float ", "'")),
        ("stringData:\n  password: [hunter2]", 5),
        ("stringData:\n  password: hunter2\n  password: hunter2", 6),
        ("stringData:\n  password: hunter2: a", 5),
        ("data:\n  user: YQ==\n  password: hunter2", 6),
        ("stringData: hunter2", 4),
        ("stringDta:\n  password: hunter2", 4),
    ],
)
def test_error_in_a_secret_has_its_line_and_no_value(text: str, line: int) -> None:
    (error,) = errors("-f", "-", stdin=SECRET + text)
    assert error.startswith(f"standard input:{line}: ")
    assert "hunter2" not in error


def test_online_plan_shows_one_line_for_each_error(cluster: CliCluster) -> None:
    text = WAREHOUSE.replace("autoSuspend", "autoSuspnd").replace("name: LOADING", "name: 1")
    result = cluster.run("plan", "-f", "-", stdin=text)
    assert result.exit_code == 1
    assert "\n    standard input:6: spec.name: must be of type string; put the value in quotes\n" in result.stdout
    assert "\n    standard input:7: spec.autoSuspnd: unknown field; did you mean autoSuspend?\n" in result.stdout


def test_errors_of_a_plain_kustomization_have_the_lines_of_its_files() -> None:
    kustomization = "namespace: team\nresources:\n  - loading.yaml\n  - acess.yaml"
    files = {"kustomization.yaml": kustomization, "loading.yaml": f"{WAREHOUSE}  sise: 1", "access.yaml": ACCESS}
    missing, unknown = errors("-k", write(Path("k"), files))
    assert missing == "k/kustomization.yaml:4: acess.yaml: No such file or directory; did you mean access.yaml?"
    assert unknown.startswith("k/loading.yaml:9: Warehouse team/loading: spec.sise: unknown field")


OVERLAY = {
    "base/kustomization.yaml": "resources: [loading.yaml]",
    "base/loading.yaml": WAREHOUSE.replace("autoSuspend", "autoSuspnd"),
    "prod/kustomization.yaml": """\
namePrefix: prod-
resources: [../base]
patches:
  - path: size.yaml
  - target: {kind: Warehouse}
    patch: '- {op: add, path: /spec/coment, value: a}'
""",
    "prod/size.yaml": f"apiVersion: {API}\nkind: Warehouse\nmetadata: {{name: loading}}\nspec:\n  warehouseSize: LARG",
}


@pytest.fixture
def kubectl_on_path(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PATH", str(conda.KUBERNETES.ensure() / "bin"))


@pytest.mark.usefixtures("kubectl_on_path")
def test_error_in_the_output_of_kustomize_has_the_line_of_its_input() -> None:
    write(Path(), OVERLAY)
    in_base, in_output, in_patch = locations(errors("-k", "prod"))
    assert (in_base, in_patch) == ("base/loading.yaml:7", "prod/size.yaml:5")
    assert in_output.startswith("output of ")
    assert in_output.endswith(" prod:7")


@pytest.mark.usefixtures("kubectl_on_path")
def test_file_that_kustomize_rejects_has_its_line() -> None:
    write(Path(), {**OVERLAY, "base/loading.yaml": f"{WAREHOUSE}  name: AGAIN"})
    assert locations(errors("-k", "prod")) == ["base/loading.yaml:9"]


@pytest.mark.parametrize(
    ("field", "line"),
    [
        ("", 1),
        ("spec.objects[1].privileges[0]", 21),
        ("spec.objects.1.name", 19),
        ("spec.objects[1].level", 18),
        ("spec.objects[7].name", 13),
        ("metadata.labels.example.com/team", 6),
        ("spec.members.users[1]", 12),
    ],
)
def test_message_is_located_by_its_field_and_not_by_its_text(field: str, line: int) -> None:
    Path("a.yaml").write_text(f"{WAREHOUSE}---\n{ACCESS}")
    _, manifest = read_manifests([Path("a.yaml")])
    (error,) = locate_errors(manifest, [FieldMessage('spec.roleName: user "bob" does not exist', field)])
    assert error.location == f"a.yaml:{line + 9}"


def test_manifest_that_has_no_file_has_no_location() -> None:
    assert locate(yaml.safe_load(WAREHOUSE), "spec.name") == ""


def test_valid_input_is_parsed_once(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delattr(yaml, "compose_all")
    assert plan("-f", "-", stdin=f"{WAREHOUSE}---\n{ACCESS}".replace("LOADING", "ONCE")).exit_code == 0


def test_reference_to_a_missing_user_suggests_no_other_person() -> None:
    user = f"apiVersion: {API}\nkind: User\nmetadata: {{name: john}}\nspec: {{name: JOHN}}\n"
    assignment = f"apiVersion: {API}\nkind: AccountRoleAssignment\nmetadata: {{name: a}}\n"
    (error,) = errors_in(f"{user}---\n{assignment}spec: {{roleName: R, toUserRef: {{name: joan}}}}\n")
    assert error.endswith("not found in the manifests; add its file, or correct it")
