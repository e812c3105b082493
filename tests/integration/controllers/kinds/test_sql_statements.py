"""Tests of SQLStatement execution, observation and revert against a real API server and the emulator."""

from __future__ import annotations

from tests.harness.tenants.tenant import Tenant


def sent(tenant: Tenant, name: str) -> list[str]:
    entries = tenant.emulator.statements(f"^(GRANT|REVOKE|CREATE|DROP|USE).*{name}", outcome="ok")
    return [each.text for each in entries]


def test_statements_run_once_and_are_reverted(tenant: Tenant, name: str) -> None:
    spec = {
        "execute": f"CREATE ROLE {name}_A; -- one; two\nCREATE ROLE {name}_B;",
        "revert": f"DROP ROLE {name}_B; DROP ROLE {name}_A",
        "observe": f"SHOW ROLES LIKE '{name}_B'",
        "observeExpect": [{"column": "name", "value": f"{name}_b"}],
    }
    tenant.apply("SQLStatement", "x", spec=spec)
    tenant.wait_ready("SQLStatement", "x")
    status = (tenant.get("SQLStatement", "x") or {})["status"]
    assert status["statementsRun"] == "2 of 2"
    assert status["observeResult"] == {"rowCount": 1, "matched": True}
    # A spec change triggers another full reconcile.
    tenant.apply("SQLStatement", "x", spec={**spec, "idempotent": True})
    tenant.wait_ready("SQLStatement", "x")
    tenant.delete("SQLStatement", "x")
    tenant.wait_deleted("SQLStatement", "x")
    verbs = [(text.split()[0], text.split()[2]) for text in sent(tenant, name)]
    assert verbs == [("CREATE", f"{name}_A"), ("CREATE", f"{name}_B"), ("DROP", f"{name}_B"), ("DROP", f"{name}_A")]
    assert tenant.claims(name) == []


def test_unqualified_names_resolve_in_context(tenant: Tenant, name: str) -> None:
    tenant.apply("Database", "db", spec={"name": name})
    tenant.wait_ready("Database", "db")
    context = {"database": name, "schema": "PUBLIC"}
    spec = {"execute": f"CREATE SEQUENCE {name}_S", "revert": f"DROP SEQUENCE {name}_S", "context": context}
    tenant.apply("SQLStatement", "x", spec=spec)
    tenant.wait_ready("SQLStatement", "x")
    assert f'USE SCHEMA "{name}"."PUBLIC"' in sent(tenant, name)
    tenant.delete("SQLStatement", "x")
    tenant.wait_deleted("SQLStatement", "x")
