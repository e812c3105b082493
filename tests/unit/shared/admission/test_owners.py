"""Tests of the reads of the claims that decide about consent."""

from __future__ import annotations

import pytest

from freehold.admission.owners import OwnerLookup
from freehold.api.resource import ResourceType
from freehold.base.identity import Identity, Name
from freehold.kube.objects import Object
from freehold.snowflake.model.touched import TouchedObject
from freehold.snowflake.tenancy.consent import Consent

ACCOUNT = "R.L"
TIME = "2026-01-01T00:00:00Z"


def claim(account: str, namespace_class: str, fqn: str, **fields: object) -> Object:
    identity = {"account": {"key": account, "name": "A"}, "namespaceClass": namespace_class, "fqn": fqn}
    holder = {"group": "g", "kind": "K", "namespace": "owner", "name": "n", "uid": "1"}
    proof = {"origin": "created", "createdOn": TIME, "role": "R", "time": TIME}
    return Object(
        {"metadata": {}, "spec": {"identity": identity, "holder": holder, "object": {"proof": proof}, **fields}}
    )


@pytest.mark.parametrize(
    ("account", "namespace_class", "expected"),
    [
        (ACCOUNT, "SCHEMA", Consent.GIVEN),
        ("data/main/1", "SCHEMA", Consent.REFUSED),
        (ACCOUNT, "POSTGRESCLUSTER", Consent.REFUSED),
    ],
)
async def test_claim_under_the_name_of_another_object_gives_no_consent(
    account: str, namespace_class: str, expected: Consent
) -> None:
    access = [{"namespaces": ["tenant"], "verbs": ["grantOn"]}]
    claims = {
        Identity(ACCOUNT, "DATABASE", Name(("D",))).hash: claim(ACCOUNT, "DATABASE", '"D"'),
        Identity(ACCOUNT, "SCHEMA", Name(("D", "S"))).hash: claim(account, namespace_class, '"D"."S"', access=access),
    }

    async def get(_path: ResourceType, _namespace: str, name: str) -> Object | None:
        return claims.get(name)

    answer = await OwnerLookup(get, ACCOUNT, "tenant").ask(TouchedObject("SCHEMA", ("D", "S"), "grantOn", "on"))
    assert answer.consent is expected
