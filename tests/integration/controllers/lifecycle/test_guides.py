"""Tests that run the code blocks of the documentation."""

from __future__ import annotations

import json
import re
import shlex
from collections.abc import Iterator, Sequence
from functools import partial
from pathlib import Path
from typing import Any

import pytest
import yaml

from freehold_devstack.base.processes import wait_until
from freehold_devstack.cluster.controlplane import ControlPlane
from tests.harness.doc_examples import code_blocks, fenced_blocks
from tests.harness.importing.terraform import RESOURCES, run_import
from tests.harness.paths import DOCS
from tests.harness.processes.emulator import EmulatorProcess
from tests.harness.tenants.seed import EXISTING_ACCOUNT, TOKEN_ISSUER
from tests.harness.tenants.shell import shell
from tests.harness.tenants.tenant import DEADLINE, HIGH_RATE_LIMIT, Tenant

WRITES = "^(ALTER|CREATE|DROP|GRANT|REVOKE) "
OFF_BOARDING = DOCS / "guides/off-boarding.md"


def edit_file(folder: Path, diff: str) -> None:
    """Apply a diff of adjacent lines, whose first line is a comment with the path of the file."""
    comment, *lines = diff.splitlines(keepends=True)
    file = folder / comment.removeprefix("#").strip()
    old, new = ("".join(each[1:] for each in lines if each.startswith(sign)) for sign in "-+")
    assert file.read_text().count(old) == 1, file.read_text()
    file.write_text(file.read_text().replace(old, new))


def run_take_over(tenant: Tenant, folder: Path, wrapper: str, blocks: Sequence[tuple[str, str]]) -> None:
    """Run the last step of the guide for an existing account, off-board a user, and check the results."""
    guide, printed = " ".join(OFF_BOARDING.read_text().split()), list[str]()
    for language, text in blocks:
        if language == "diff":
            edit_file(folder, text)
        else:
            printed.append(" ".join(shell(tenant, folder, wrapper + text).split()))
    _returned, plan, _applied, _copied, missed, complete = printed
    assert re.search(r"Plan: no changes; deletionPolicy Orphan is removed from \d+ resources;", plan), plan
    assert "spec.deletionPolicy changes the effect of a later deletion" in plan
    assert f"JANE is still named by RoleAccess {tenant.namespace}/analyst; remove the user at manifests/roles" in missed
    assert "is still named" not in complete

    sql = partial(tenant.emulator.sql, account=EXISTING_ACCOUNT)

    def roles(user: str) -> list[str]:
        return [each["role"] for each in sql(f"SHOW GRANTS TO USER {user}")]

    wait_until(lambda: roles("JANE") == ["ACCOUNTADMIN"], DEADLINE, "the revocation")
    assert roles("JOE") == ["ANALYST"]
    assert [each["name"] for each in sql("SHOW USERS") if str(each["disabled"]).lower() == "true"] == ["JANE"]
    others = 'It still has 1 role that no resource declares: "ACCOUNTADMIN"'
    assert others in guide
    wait_until(lambda: any(others in note for _, note in tenant.events("jane")), DEADLINE, "the Event")


def run_blocks(tenant: Tenant, folder: Path, blocks: Sequence[tuple[str, str]]) -> list[list[dict[str, Any]]]:
    """Run blocks of the install guide or the Quick start, and return the result of each `devstack sql`."""
    emulator, printed, results = tenant.emulator, "", []
    sql = partial(emulator.sql, account=EXISTING_ACCOUNT)
    local = {
        "host": emulator.host,
        "port": emulator.port,
        "caBundle": emulator.ca,
        "rateLimit": HIGH_RATE_LIMIT,
        "deletion": {"gracePeriod": "0s"},  # the demo test runs the Quick start with the default
    }
    substitutions = {
        "freehold-system:": "freehold:",
        "kubectl create namespace platform": "",  # the tests of the multi-tenancy guide share this cluster
        "YOUR_ISSUER": TOKEN_ISSUER.url,
        "MYORG-MYACCOUNT": f"FREEHOLD-{EXISTING_ACCOUNT}"
        + "".join(f"\n  {key}: {json.dumps(local[key])}" for key in local),
    }
    for language, block in blocks:
        text = re.sub("|".join(substitutions), lambda match: substitutions[match[0]], block)
        if text.startswith("devstack sql"):  # with a real account, the reader runs this in Snowsight
            results.append(sql(shlex.split(text)[-1]))
        elif "name: second" in text or text == "freehold doctor\n":  # no pods run here; the demo test covers both
            continue
        elif language == "sh":
            printed = shell(tenant, folder, text)
        elif language == "sql":
            for statement in text.replace("YOUR_KEY", printed).split(";")[:-1]:
                sql(statement.strip())
    return results


def run_install_and_quick_start(tenant: Tenant, folder: Path) -> None:
    """Install from step 3 with workload identity, run the Quick start, and change to the key pair for the import."""
    emulator, since = tenant.emulator, tenant.emulator.sequence
    sql = partial(emulator.sql, account=EXISTING_ACCOUNT)
    _cli, _images, _cert_manager, _chart, *steps = fenced_blocks(DOCS / "install.md")
    key_pair = next(index for index, (_, block) in enumerate(steps) if block.startswith("openssl"))
    run_blocks(tenant, folder, steps[:key_pair])

    granted, _drift, revoked = run_blocks(tenant, folder, fenced_blocks(DOCS / "quickstart.md"))
    assert {(each["privilege"], each["name"]) for each in granted} == {
        ("USAGE", "QUICKSTART"),
        ("USAGE", "QUICKSTART.SHOP"),
        ("SELECT", "QUICKSTART.SHOP.ORDERS"),
    }
    assert revoked == []
    assert emulator.statements('^GRANT SELECT ON FUTURE TABLES IN SCHEMA "QUICKSTART"', since=since, outcome="ok")
    assert emulator.statements('"QUICKSTART"."SHOP"."ORDERS" ADD COLUMN', since=since, outcome="ok")
    wait_until(lambda: "DriftCorrected" in dict(tenant.events("quickstart")), DEADLINE, "the drift Event")
    assert not sql("SHOW DATABASES LIKE 'QUICKSTART'")

    run_blocks(tenant, folder, steps[key_pair:])


@pytest.fixture
def reader(control_plane: ControlPlane, emulator: EmulatorProcess) -> Iterator[Tenant]:
    """Return the namespace that the install guide creates."""
    team = Tenant(control_plane, emulator, "data")
    yield team
    team.clear()


def test_install_quick_start_and_import_work_in_sequence(reader: Tenant, tmp_path: Path) -> None:
    emulator, namespace = reader.emulator, reader.namespace
    sql = partial(emulator.sql, account=EXISTING_ACCOUNT)
    run_install_and_quick_start(reader, tmp_path)
    (examples,) = (each for each in code_blocks(DOCS / "demo.md", "sh") if "CREATE ROLE ANALYST" in each)
    for role, statements in re.findall(r"--role (\w+) - <<EOF\n(.*?)^EOF", examples, re.MULTILINE | re.DOTALL):
        for statement in statements.splitlines():
            sql(statement.removesuffix(";"), role)

    hosts = f"--allowed-hosts={emulator.host}:{emulator.port}"
    wrapper = f'freehold() {{ command freehold "$@" {hosts} || [ "$1 $?" = "plan 2" ]; }}\n'
    since, printed = emulator.sequence, list[str]()
    blocks = list(fenced_blocks(DOCS / "guides/existing-account.md"))
    last_step = [language for language, _ in blocks].index("diff")
    for language, text in blocks[:last_step]:
        if language == "sql":
            script = [each for each in printed.pop().splitlines() if not each.startswith("--")]
            assert [each.partition(" --")[0] for each in script] == text.splitlines()
            for statement in script:
                sql(statement)
            since = emulator.sequence
        elif language == "yaml":
            assert list(yaml.safe_load_all(printed[-1])) == list(yaml.safe_load_all(text))
        else:
            printed.append(shell(reader, tmp_path, wrapper + text))

    _summary, _manifests, plan, _applied, unmanaged, access, _deleted = printed
    assert re.search(r"^Plan: \d+ to adopt\.$", plan, re.MULTILINE), plan
    left = [[each.split() for each in table.splitlines()[1:]] for table in unmanaged.split("\n\n")]
    assert left == [[["TABLE", "SHOP.RAW.ORDERS", "SYSADMIN"]], [["USER", "JANE", "USAGE", "ROLE", "ACCOUNTADMIN"]]]
    assert f"USER JANE  [RoleAccess {namespace}/analyst]" in access
    received = emulator.statements(since=since)
    assert not [each.text for each in received if each.account == EXISTING_ACCOUNT and not each.is_read_only]

    # The reader has backed out, and returns with step 5.
    apply = next(each for each in blocks if each[1].startswith("kubectl apply"))
    *remove_person, _remove_team = fenced_blocks(OFF_BOARDING)
    run_take_over(reader, tmp_path, wrapper, [apply, *blocks[last_step:], *remove_person])

    # No step has taken Freehold's own objects from ACCOUNTADMIN.
    sql("CREATE DATABASE OWN", "FREEHOLD")
    sql("ALTER DATABASE OWN SET COMMENT = 'Changed by hand'", "ACCOUNTADMIN")


def test_terraform_state_is_adopted_and_released_without_changes(tenant: Tenant, tmp_path: Path) -> None:
    emulator = tenant.emulator
    for each in RESOURCES.values():
        emulator.sql(each["sql"], "FREEHOLD")
    since = emulator.sequence
    result = run_import(RESOURCES, "--namespace", tenant.namespace, "--out", str(tmp_path / "imported"))
    assert result.exit_code == 0, result.stderr
    tenant.wait_ready("providerconfig", "default")
    plan = f"freehold plan -k imported --output=json --allowed-hosts={emulator.host}:{emulator.port} || [ $? = 2 ]"
    assert {each["action"] for each in json.loads(shell(tenant, tmp_path, plan))["resources"]} == {"adopt"}
    for command in ("apply", "wait --for=condition=Ready --timeout=2m", "delete --timeout=2m"):
        shell(tenant, tmp_path, f"kubectl kustomize imported | kubectl {command} -f -")
    assert not [each.text for each in emulator.statements(f'{WRITES}.*"tf', since=since, outcome="ok")]


def test_snowplane_manifest_adopts_its_object(tenant: Tenant, name: str, tmp_path: Path) -> None:
    tenant.emulator.sql(f"CREATE WAREHOUSE {name} AUTO_SUSPEND = 60", "FREEHOLD")
    since = tenant.emulator.sequence
    snowplane_manifest = {
        "apiVersion": "snowplane.hupe1980.github.io/v1alpha1",
        "kind": "Warehouse",
        "metadata": {"name": "moved", "namespace": tenant.namespace},
        "spec": {"name": name, "autoSuspend": 60, "deletionPolicy": "Delete", "providerRef": {"name": "default"}},
    }
    (tmp_path / "snowplane.yaml").write_text(json.dumps(snowplane_manifest))
    (tmp_path / "kustomization.yaml").write_text(code_blocks(DOCS / "reference/adoption.md", "yaml")[-1])
    shell(tenant, tmp_path, code_blocks(DOCS / "migration/snowplane.md", "sh")[0] + "kubectl apply -k .")
    tenant.wait_ready("warehouse", "moved")
    shell(tenant, tmp_path, "kubectl delete --timeout=2m -k .")
    assert not tenant.emulator.statements(f"{WRITES}.*{name}", since=since, outcome="ok")


def prepare_preview(tenant: Tenant, source: str, number: int, checkout: Path) -> tuple[str, str]:
    """Write the template of the previews guide as Argo CD renders it. Return the scripts that apply and delete it."""
    local = {
        "SALES": source,
        "DBT_CI": f"{source}_CI",
        "-n sales": f"-n {tenant.namespace}",
        "preview-7": f"preview-{number}",
        "{{.number}}": str(number),
    }
    _provider, resources, kustomization, generator, apply, delete = (
        re.sub("|".join(map(re.escape, local)), lambda match: local[match[0]], block)
        for _, block in fenced_blocks(DOCS / "guides/previews.md")
    )
    assert "{{" not in generator, "a pull request must supply only its number"
    application = yaml.safe_load(generator)["spec"]["template"]["spec"]["source"]
    assert application["targetRevision"] == "main"
    folder = checkout / application["path"]
    folder.mkdir(parents=True)
    (folder / "resources.yaml").write_text(resources)
    (folder / "kustomization.yaml").write_text(kustomization + yaml.safe_dump(application["kustomize"]))
    return apply, f"{delete.strip()} --timeout={DEADLINE}s"


def test_previews_of_two_pull_requests_are_created_used_and_dropped(tenant: Tenant, name: str, tmp_path: Path) -> None:
    sql = tenant.emulator.sql
    role = f"{name}_CI"
    tenant.apply("Database", "sales", spec={"name": name})
    tenant.wait_ready("Database", "sales")
    for statement in (
        f"CREATE ROLE {role}",
        f"CREATE SCHEMA {name}.RAW",
        f"CREATE TABLE {name}.RAW.ORDERS (ID NUMBER)",
        f"GRANT USAGE ON SCHEMA {name}.RAW TO ROLE {role}",
        f"GRANT SELECT ON TABLE {name}.RAW.ORDERS TO ROLE {role}",
    ):
        sql(statement, role="FREEHOLD")
    since = tenant.emulator.sequence

    def previews() -> list[str]:
        return [row["name"] for row in sql(f"SHOW DATABASES LIKE '{name}_PR_%'", role="FREEHOLD")]

    delete_scripts = {}
    for number in (7, 8):
        checkout = tmp_path / str(number)
        apply, delete_scripts[number] = prepare_preview(tenant, name, number, checkout)
        shell(tenant, checkout, apply)
        clone = f"{name}_PR_{number}"
        sql(f"CREATE SCHEMA {clone}.MODELS", role=role)
        sql(f"CREATE VIEW {clone}.MODELS.IDS AS SELECT ID FROM {clone}.RAW.ORDERS", role=role)  # noqa: S608

    shell(tenant, tmp_path / "7", delete_scripts[7])
    assert previews() == [f"{name}_PR_8"]
    shell(tenant, tmp_path / "8", delete_scripts[8])
    assert previews() == []
    assert not tenant.emulator.statements(f'^(ALTER|DROP|GRANT|REVOKE) .*"{name}"', since=since)
