"""The real SnowDDL against the emulator."""

from pathlib import Path

import pytest
import yaml

from tests.harness.clients.programs import Clients

pytestmark = pytest.mark.client

OPTIONS = ("--apply-unsafe", "--apply-all-policy", "--apply-resource-monitor", "--apply-account-params")


def test_second_run_of_snowddl_changes_nothing(clients: Clients, tmp_path: Path) -> None:
    emulator, project = clients.emulator, tmp_path / "project"
    for name, content in yaml.safe_load(Path(__file__).with_name("snowddl.yaml").read_text()).items():
        file = project / f"{name}.yaml"
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(yaml.safe_dump(content, sort_keys=False))

    clients.snowddl(project, *OPTIONS)

    for file in project.glob("SHOP/RAW/*/*.yaml"):
        object_type, name = file.parent.name.replace("_", " "), file.stem.partition("(")[0]
        assert emulator.statements(f'^CREATE.* {object_type} "SHOP"."RAW"."{name}"'), file
    first_run = emulator.sequence

    output = clients.snowddl(project, *OPTIONS)

    emulator.assert_all_succeeded()
    emulator.assert_only_reads(since=first_run)
    assert "Suggested 0 DDL queries" in output
