"""The real Permifrost against the emulator."""

from pathlib import Path

import pytest
import yaml

from tests.harness.clients.programs import Clients
from tests.harness.permifrost.estate import generate
from tests.harness.permifrost.statements import entries, grant_statements

pytestmark = pytest.mark.client


def test_permifrost_grants_its_spec_and_revokes_a_removed_role(clients: Clients, tmp_path: Path) -> None:
    emulator, estate, spec = clients.emulator, generate(0.05), tmp_path / "roles.yml"
    for role, statement in estate.create_statements():
        emulator.sql(statement, role)
    spec.write_text(estate.text)

    clients.permifrost(spec)

    emulator.assert_all_succeeded()
    # This also checks the model of Permifrost that the tests of the importer use.
    sent = {each.text.upper() for each in emulator.statements("^GRANT") if each.user == clients.user}
    assert sent == set(grant_statements(estate.file, estate.schemas))

    file = yaml.safe_load(estate.text)
    entries(file, "users")["user_000"].update(can_login=False, member_of=[])
    spec.write_text(yaml.safe_dump(file))
    assert emulator.sql("SHOW GRANTS TO USER user_000")

    clients.permifrost(spec)

    emulator.assert_all_succeeded()
    assert emulator.sql("SHOW GRANTS TO USER user_000") == []
    assert emulator.sql("SHOW USERS LIKE 'user_000'")[0]["disabled"] == "true"
