"""The guide for a loader: a replication login for a team's database, and a Snowflake key that rotates."""

from __future__ import annotations

import base64

import pytest

from freehold.kube.objects import SECRETS, Key
from freehold.postgres.api.common import DATABASES, ROLES
from freehold.snowflake.client.credentials import parse_key_pair
from tests.harness.polling import until
from tests.integration.postgres.applications.guides import CREATE_DATABASES, LOADER, LOADER_CONSENT, LOADER_STREAM
from tests.integration.postgres.applications.pods import OWNER, READ_WRITE, RESOURCE, Site
from tests.unit.controllers.snowflake.managed.credentials.helpers import CredentialEstate

pytestmark = pytest.mark.client


async def test_client_streams_a_row_until_the_team_withdraws_its_consent(site: Site) -> None:
    role = LOADER.document(0)
    namespace = role["metadata"]["namespace"]
    site.world.declare(**LOADER_CONSENT.document(0)["spec"])
    await site.declare(**LOADER_CONSENT.document(1))
    site.world.apply(ROLES, role["metadata"]["name"], namespace, **role["spec"])
    await site.settle()
    site.pod(OWNER).sql(f"CREATE TABLE items (name text); {LOADER_CONSENT.block('sql')}")
    create_slot, read_slot = LOADER_STREAM.blocks("sh")
    loader = site.pod(role["spec"]["secret"]["name"], namespace=namespace)
    loader.run(create_slot)
    changes = site.folder / "changes.bin"
    changes.touch()
    with loader.background(f"{read_slot.strip()} --no-loop") as client:
        site.pod(READ_WRITE).sql("INSERT INTO items VALUES ('teapot')")
        await until(lambda: b"teapot" in changes.read_bytes(), "the row")
        site.world.apply(DATABASES, RESOURCE, **CREATE_DATABASES.document()["spec"])
        await site.world.run(0)
        await until(lambda: client.poll() is not None, "the end of the stream")


async def test_key_in_the_secret_rotates() -> None:
    """The guide for service logins tests the ProviderConfig and the namespace."""
    spec = LOADER.document(1)["spec"]
    del spec["providerRef"]
    estate = CredentialEstate()
    estate.sql(f"CREATE USER {spec['userName']} TYPE = SERVICE", "R")
    estate.apply("KeyPair", "loader", spec)
    fingerprints = []
    for days in (0, 61):
        estate.wait(days)
        await estate.reconcile(Key("KeyPair", "n", "loader"))
        key = base64.b64decode(estate.kube.objects[SECRETS.plural, "n", spec["secretName"]]["data"]["privateKey"])
        fingerprints.append(parse_key_pair(key, None, "the Secret").fingerprint)
    rows = estate.sql(f"SHOW USER KEY PAIRS FOR USER {spec['userName']}", "R")
    assert sorted(str(row["fingerprint"]) for row in rows) == sorted(set(fingerprints))
    assert len(rows) == 2
