"""Tests that apply and delete the documented sample of every kind."""

from __future__ import annotations

from typing import Any

import yaml

from freehold.api.resource import Domain
from freehold.base.identity import Binding, Identity
from freehold.catalog.registry import CUSTOM_KINDS
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.model.kind import BindingKind
from tests.harness.paths import SAMPLES
from tests.harness.tenants.tenant import RETRY_DEADLINE, Tenant


def _sample(kind: str) -> dict[str, Any]:
    manifest: dict[str, Any] = yaml.safe_load((SAMPLES / f"{kind.lower()}.yaml").read_text())
    return manifest


def test_sample_of_every_kind_is_created_and_dropped(tenant: Tenant) -> None:
    tenant.allow_export_writes()
    tenant.apply_sample_secrets()
    tenant.wait_ready("providerconfig", "default")
    samples = {kind: _sample(kind) for kind in KINDS}
    since = tenant.emulator.sequence
    for kind, sample in samples.items():
        tenant.apply(kind, sample["metadata"]["name"], spec=sample["spec"])
    for kind, sample in samples.items():
        tenant.wait_ready(kind, sample["metadata"]["name"], deadline=RETRY_DEADLINE)
    _check_custom_kinds(tenant)
    objects = {
        kind: (tenant.get(kind, sample["metadata"]["name"]) or {})["status"]["fullyQualifiedName"]
        for kind, sample in samples.items()
    }
    # Delete bindings first. Dropping an object would remove its bindings without a separate statement.
    for has_bindings in (True, False):
        to_delete = {kind: sample for kind, sample in samples.items() if KINDS[kind].has_bindings is has_bindings}
        for kind, sample in to_delete.items():
            tenant.delete(kind, sample["metadata"]["name"])
        for kind, sample in to_delete.items():
            tenant.wait_deleted(kind, sample["metadata"]["name"])
    verbs = "^(ALTER|CREATE|DROP|GRANT|REVOKE)"
    sent = [each.text for each in tenant.emulator.statements(verbs, since=since, outcome="ok")]
    for kind, name in objects.items():
        for begin, end in _statement_prefixes(kind, name):
            expected = [True, False] if end else [True]
            assert [text.startswith(begin) for text in sent if text.startswith((begin, end or begin))] == expected, (
                begin
            )


def _check_custom_kinds(tenant: Tenant) -> None:
    """Apply and delete the custom kinds' samples, which depend on the other samples."""
    samples = {kind: _sample(kind) for kind, each in CUSTOM_KINDS.items() if each.domain is not Domain.POSTGRES}
    since = tenant.emulator.sequence
    for kind, sample in samples.items():
        tenant.apply(kind, sample["metadata"]["name"], api=sample["apiVersion"], spec=sample["spec"])
    for kind, sample in samples.items():
        tenant.wait_ready(kind, sample["metadata"]["name"])
    assert (tenant.get("ConfigMap", "loader-settings") or {})["data"] == {"warehouse-size": "Small"}
    for kind, sample in samples.items():
        tenant.delete(kind, sample["metadata"]["name"])
    for kind, sample in samples.items():
        tenant.wait_deleted(kind, sample["metadata"]["name"])
    sent = [each.text for each in tenant.emulator.statements("ORDERS_AS_DELIVERED", since=since, outcome="ok")]
    assert [text for text in sent if not text.startswith("SHOW")] == [
        samples["SQLStatement"]["spec"][each] for each in ("execute", "revert")
    ]
    assert tenant.get("ConfigMap", "loader-settings") is None


def _statement_prefixes(kind: str, name: str) -> list[tuple[str, str | None]]:
    """Return the prefixes of a sample's create and delete statements. None means that deletion sends nothing."""
    declared = KINDS[kind]
    if not isinstance(declared, BindingKind):
        # CREATE has a space between a function's name and its arguments.
        bare = f"{name.partition('(')[0]} (" if declared.signature else name
        modifier = declared.create.modifier(declared.spec.model_validate(_sample(kind)["spec"]))
        create = f"CREATE {modifier.text}" if modifier else "CREATE"
        return [(f"{create} {declared.object_type} {bare}", f"DROP {declared.object_type} {name}")]
    prefixes: list[tuple[str, str | None]] = []
    for fqn in name.split(", "):
        binding = Identity.parse("A", declared.object_class, fqn).name
        assert isinstance(binding, Binding)
        end = declared.statements.unbind(binding, False)
        # Without its row, a row access policy cannot be dropped by name.
        text = end.text.replace("ALL ROW ACCESS POLICIES", "ROW ACCESS POLICY") if end else ""
        prefixes.append((_bind_prefix(text), text) if text else (f"GRANT {fqn} ", None))
    return prefixes


def _bind_prefix(unbind: str) -> str:
    """Return the prefix of the bind statement that corresponds to an unbind statement."""
    if unbind.startswith("REVOKE "):
        return unbind.replace("REVOKE ", "GRANT ", 1).replace(" FROM ", " TO ")
    return unbind.replace(" UNSET ", " SET ").replace(" DROP ", " ADD ").removesuffix(" RESTRICT")
