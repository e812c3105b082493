"""Tests that values read from Secrets are sent to Snowflake and appear in no other output.

The tested fields are derived from the kind definitions.
"""

from __future__ import annotations

import copy
import json
import os
import re
import subprocess
import sys
import time
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest

from freehold.cli.plan.command import EXIT_CHANGES
from freehold.kinds.kind import Kind
from freehold.kinds.model import Model, nested_model
from freehold.kinds.property import Property
from freehold.kinds.registry import KINDS
from freehold.kinds.spec_fields import spec_fields
from freehold_devstack.processes import until
from tests.integration.controllers.tenant import API, DEADLINE
from tests.integration.telemetry.conftest import PASSWORD, World
from tests.integration.telemetry.leaks import canary, left, references, search

AT_ONCE = 1.0
"""Maximum time from a Secret update to the statement that contains the new value."""

BIN = Path(sys.executable).parent


@dataclass(frozen=True)
class Input:
    """A field that refers to a Secret key.

    Attributes:
        name: Dotted path of the field in the spec.
    """

    name: str
    facts: Property

    def spec(self, reference: dict[str, str], spec: dict[str, Any]) -> dict[str, Any]:
        """Return a copy of `spec` with this field set to `reference`."""
        *groups, last = self.name.split(".")
        found = spec = copy.deepcopy(spec)
        for group in groups:
            spec = spec.setdefault(group, {})
        spec[last] = reference
        return found


def facts(model: type[Model], place: str) -> Property:
    """Return the metadata of the field at a dotted path in a model."""
    name, _, inside = place.partition(".")
    if inside:
        (annotation,) = (info.annotation for each, info in model.model_fields.items() if (info.alias or each) == name)
        inner = nested_model(annotation)
        assert inner is not None
        return facts(inner, inside)
    return next(each.property for each in spec_fields(model) if each.name == name)


INPUTS = [(kind, Input(place, facts(kind.spec, place))) for kind in KINDS.values() for place in references(kind.spec)]
"""Every field, of any kind, that refers to a Secret key."""

_KEY = {"name": "access-key", "key": "password"}
_STAGE = {"databaseName": "CANARY", "schemaName": "PUBLIC", "url": "s3://b/"}
BESIDE: Mapping[str, dict[str, Any]] = {
    "credentials.awsKeyId": {**_STAGE, "credentials": {"awsSecretKey": _KEY}},
    "credentials.awsSecretKey": {**_STAGE, "credentials": {"awsKeyId": _KEY}},
    "credentials.awsToken": {**_STAGE, "credentials": {"awsKeyId": _KEY, "awsSecretKey": _KEY}},
    "credentials.azureSasToken": {**_STAGE, "url": "azure://a.blob.core.windows.net/c"},
    "encryption.masterKey": {**_STAGE, "encryption": {"type": "AWS_CSE"}},
}
"""Other spec fields that an input requires, by input path."""

SENT = [(kind, each) for kind, each in INPUTS if each.facts.secret]

sent = pytest.mark.parametrize(
    ("kind", "input_"), [pytest.param(kind, each, id=f"{kind.name}-{each.name}") for kind, each in SENT]
)
"""Parametrizes over the inputs whose value is sent unchanged."""

checked = pytest.mark.parametrize(
    ("kind", "input_"),
    [pytest.param(kind, each, id=f"{kind.name}-{each.name}") for kind, each in INPUTS if each.facts.resolves_to],
)
"""Parametrizes over the inputs that replace a spec string and are validated before anything is sent."""


def manifest(world: World, kind: Kind, name: str, object_name: str, **spec: Any) -> str:
    metadata = {"name": name, "namespace": world.tenant.namespace}
    return json.dumps(
        {"apiVersion": API, "kind": kind.name, "metadata": metadata, "spec": {"name": object_name, **spec}}
    )


def write(world: World, text: str) -> str:
    """Apply a manifest and return kubectl's output."""
    applied = world.tenant.kubectl("apply", "--server-side", "--filename=-", input=text, check=False)
    return applied.stdout + applied.stderr


@dataclass(frozen=True)
class Plans:
    """Results of `freehold plan`.

    Attributes:
        outputs: Output of each run.
        secrets: Secret value of each resource, by `resource_name`.
    """

    outputs: list[str]
    secrets: Mapping[str, str]


def resource_name(kind: Kind, input_: Input) -> str:
    """Return the name of the resource and the Secret that `plans` uses for an input."""
    return f"told-{kind.name}-{input_.name}".lower()


@pytest.fixture(scope="module")
def plans(world: World, tmp_path_factory: pytest.TempPathFactory) -> Plans:
    """Run `freehold plan` offline and against the account, for all inputs that are sent unchanged."""
    tenant, file = world.tenant, tmp_path_factory.mktemp("plan") / "manifests.yaml"
    planted, manifests = {}, []
    for kind, input_ in SENT:
        name = resource_name(kind, input_)
        planted[name] = canary()
        manifests.append(manifest(world, kind, name, name.upper(), **plant(world, input_, name, planted[name])))
    file.write_text("\n---\n".join(manifests))
    hosts = f"--allowed-hosts={tenant.endpoint.host}:{tenant.endpoint.port}"
    environment = {**os.environ, "KUBECONFIG": str(tenant.control_plane.kubeconfig)}
    runs = [
        subprocess.run(
            [BIN / "freehold", "plan", option, "-f", file],
            env=environment,
            check=False,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )
        for option in ("--offline", hosts)
    ]
    assert [each.returncode for each in runs] == [0, EXIT_CHANGES], runs
    return Plans([each.stdout for each in runs], planted)


def plant(world: World, input_: Input, name: str, value: str) -> dict[str, Any]:
    """Store a value in a Secret and return a spec that refers to it."""
    world.tenant.secret(name, value)
    world.tenant.secret(_KEY["name"], "beside")
    return input_.spec({"name": name, "key": "password"}, BESIDE.get(input_.name, {}))


def test_every_secret_reference_is_covered() -> None:
    assert INPUTS
    for kind, each in INPUTS:
        assert each.facts.secret != bool(each.facts.resolves_to), f"{kind.name}.{each.name}"


@sent
def test_secret_value_appears_in_no_output(world: World, plans: Plans, kind: Kind, input_: Input) -> None:
    tenant, name = world.tenant, resource_name(kind, input_)
    secret = plans.secrets[name]
    taken = plant(world, input_, name, secret)
    text = manifest(world, kind, name, name.upper(), **taken)
    for output in plans.outputs:
        assert re.search(rf"CREATE [^;]*\"{re.escape(name.upper())}\"[^;]*'\*\*\*'", output), output
    answers = "".join(plans.outputs)
    quoted = f"unexpected '{secret}' near '{secret[:10]}'"
    tenant.endpoint.fault(
        f"^CREATE {kind.object_type}", "error", number=1003, sqlstate="42000", message=quoted, times=None
    )
    answers += write(world, text)
    (message,) = tenant.reaches(kind.name, name, "TerminalError")
    assert "unexpected '***' near '***'" in message
    tenant.endpoint.clear_faults()
    rotated = canary()
    plant(world, input_, name, rotated)
    tenant.ready(kind.name, name)
    refusal = write(world, manifest(world, kind, "rival", name.upper(), **taken))
    assert "denied the request" in refusal
    answers += refusal
    planted = dict.fromkeys((secret, rotated), f"{kind.name}'s {input_.name}")
    planted[PASSWORD] = "what the plan logs in with"
    search(dict(left(world)) | {"what people are answered": answers.encode()}, planted)


@checked
def test_invalid_secret_value_appears_in_no_output(world: World, kind: Kind, input_: Input) -> None:
    tenant, secret, name = world.tenant, canary(), f"mistaken-{input_.name.lower()}"
    before = tenant.endpoint.sequence
    answer = write(world, manifest(world, kind, name, name.upper(), **plant(world, input_, name, secret)))
    (message,) = tenant.reaches(kind.name, name, "DependencyNotReady", "ReferencesResolved")
    assert f"Secret {name}, key password" in message
    assert not tenant.endpoint.statements(f"^CREATE {kind.object_type}", since=before)
    told = dict(left(world)) | {"what people are answered": answer.encode()}
    search(told, {secret: f"{kind.name}'s {input_.name}"})


@sent
def test_new_value_is_sent_immediately_in_one_statement(world: World, kind: Kind, input_: Input) -> None:
    # Avoid keywords in the name, because the emulator redacts text that follows one.
    tenant, secret, name = world.tenant, canary(), f"rotated-{INPUTS.index((kind, input_))}"
    taken = plant(world, input_, name, canary())
    write(world, manifest(world, kind, name, name.upper(), **taken))
    tenant.ready(kind.name, name)
    before = tenant.endpoint.sequence
    plant(world, input_, name, secret)
    written = time.time()

    def changes() -> list[str]:
        return [
            each.text for each in tenant.endpoint.since(before) if not each.is_read_only and each.kind == "statement"
        ]

    until(lambda: bool(changes()), DEADLINE, "the new value to be sent", tenant.describe)
    (change,) = tenant.endpoint.statements(f"^ALTER {kind.object_type}", since=before)
    assert f"{input_.facts.sql} =" in change.text
    assert change.time / 1000 - written < AT_ONCE
    tenant.ready(kind.name, name)
    # Changing the Secret's labels must not resend its value.
    tenant.patch("secret", name, metadata={"labels": {"team": "data"}})
    write(world, manifest(world, kind, name, name.upper(), comment="after", **taken))
    until(lambda: len(changes()) > 1, DEADLINE, "the comment to be sent", tenant.describe)
    assert sum(f"{input_.facts.sql} =" in each for each in changes()) == 1
    search(dict(left(world)), {secret: f"{kind.name}'s {input_.name}"})


def test_sql_statement_text_appears_in_no_output(world: World) -> None:
    tenant, secret = world.tenant, canary()
    quoted = f"unexpected '{secret}'"
    tenant.endpoint.fault(
        "^CREATE WAREHOUSE WRITTEN", "error", number=1003, sqlstate="42000", message=quoted, times=None
    )
    tenant.apply("SQLStatement", "written", spec={"execute": f"CREATE WAREHOUSE WRITTEN COMMENT = '{secret}'"})
    (message,) = tenant.reaches("SQLStatement", "written", "TerminalError")
    tenant.endpoint.clear_faults()
    assert "001003" in message
    search(dict(left(world)), {secret: "SQLStatement's execute"})


@pytest.mark.parametrize("kind", ["FunctionSQL", "MaskingPolicy"])
def test_sql_body_quoted_by_snowflake_appears_in_no_output(world: World, kind: str) -> None:
    tenant, secret = world.tenant, canary()
    signature = {"signature": [{"name": "V", "type": "VARCHAR"}]} if kind == "MaskingPolicy" else {"returns": "VARCHAR"}
    quoted = f"unexpected ''{secret}'' near 'LOWER('{secret}')'"
    tenant.endpoint.fault("^CREATE .*QUOTED", "error", number=1003, sqlstate="42000", message=quoted, times=None)
    parents = {"databaseName": "CANARY", "schemaName": "PUBLIC"}
    text = manifest(world, KINDS[kind], "quoted", "QUOTED", **parents, **signature, body=f"LOWER('{secret}')")
    answer = write(world, text)
    (message,) = tenant.reaches(kind, "quoted", "TerminalError")
    tenant.endpoint.clear_faults()
    assert "001003" in message
    search(dict(left(world)) | {"what people are answered": answer.encode()}, {secret: f"{kind}'s body"})
