"""Helpers to generate canary secrets and search for them in all process output."""

from __future__ import annotations

import base64
import json
import secrets
from collections.abc import Iterator, Mapping

from freehold.claims import CLAIM
from freehold.kinds.model import Model, nested_model
from freehold.kinds.resources import RESOURCES
from freehold.kinds.secret_inputs import SecretKeyReference
from freehold.kube.objects import LEASES
from freehold.kube.transport import build_url
from tests.integration.telemetry.conftest import World


def canary() -> str:
    """Return a unique secret that satisfies Snowflake's default password policy."""
    return f"Ab1{secrets.token_hex(12)}"


def forms(secret: bytes) -> Iterator[bytes]:
    """Yield a secret and its base64 fragments at each of the three byte alignments."""
    yield secret
    for lead in range(3):
        yield base64.b64encode(bytes(lead) + secret)[4 if lead else 0 : -4]


def references(model: type[Model], place: str = "") -> Iterator[str]:
    """Yield the paths of a model's fields that refer to a Secret key."""
    for attribute, info in model.model_fields.items():
        name = f"{place}{info.alias or attribute}"
        inner = nested_model(info.annotation)
        if inner is SecretKeyReference:
            yield name
        elif inner is not None:
            yield from references(inner, f"{name}.")


def left(world: World) -> Iterator[tuple[str, bytes]]:
    """Yield (destination, content) for all output of the processes."""
    tenant = world.tenant
    for controller in world.controllers:
        yield controller.log.name, controller.log.read_bytes()
        yield f"metrics of {controller.log.name}", controller.metrics().encode()
    yield "the webhook's log", world.webhook.log.read_bytes()
    api = tenant.control_plane.api
    yield "events", api.request("GET", "/apis/events.k8s.io/v1/events").data
    yield "leases", api.request("GET", build_url(LEASES, None)).data
    for resource in RESOURCES:
        listed = api.items(build_url(resource.path, None))
        for each in () if resource is CLAIM else listed:
            # The spec is written by the user, not by Freehold.
            each["spec"] = {}
        yield resource.path.plural, json.dumps(listed).encode()
    yield "traces", b"".join(world.traces)
    yield "query tags", "".join(entry.query_tag for entry in tenant.endpoint.since()).encode()


def search(told: Mapping[str, bytes], planted: Mapping[str, str]) -> None:
    """Assert that no output contains a planted secret.

    Args:
        outputs: Content by destination.
        planted: Description by secret value.
    """
    for secret, whose in planted.items():
        for form in forms(secret.encode()):
            for where, text in told.items():
                found = text.find(form)
                assert found < 0, f"{whose} is in {where}: {text[max(0, found - 300) : found + 100]!r}"
