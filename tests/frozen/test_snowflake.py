"""Today's controllers and CLI open the Snowflake installation of each release, and change nothing."""

from __future__ import annotations

import asyncio
import base64
import json
from collections.abc import Iterator
from dataclasses import dataclass

import pytest
from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat, load_pem_private_key

from freehold.api.annotations import RECONCILE_NOW
from freehold.claims.model import CLAIM
from freehold.kube.memory import deep_copy
from freehold.kube.objects import SECRETS, Key, Object
from freehold_cli.commands.report.changes import compare
from freehold_cli.library.account.snapshot import Snapshot
from freehold_cli.library.account.snapshot_file import dump_snapshot, load_snapshot
from freehold_devstack.snowflake.auth import jws, login
from release.releases import Release, read_releases
from tests.frozen.exceptions import exceptions_of
from tests.frozen.folders import folder_of
from tests.frozen.installation import NAMESPACE, Installation, condition
from tests.frozen.objects import Body, changed_paths, name_of, rewritten_fields
from tests.frozen.writer import SNAPSHOT_FILE
from tests.harness.fakes.clock import virtual_time
from tests.harness.tenants.sample_estate import public_key

pytestmark = pytest.mark.smoke

_GRANT_KINDS = ("RoleAccess", "GrantPrivilegesTo", "RoleAssignment")


@dataclass(frozen=True)
class Upgrade:
    """An installation after a full check of each resource. The tests that change it touch different resources.

    Attributes:
        before, after: The stored objects, before and after that check.
        snapshot: The account and the cluster before it, as today's report reads them.
        sent: Its write statements.
    """

    release: Release
    installation: Installation
    snapshot: Snapshot
    before: list[Body]
    after: list[Body]
    sent: list[str]

    def reconcile(self, *keys: Key) -> list[str]:
        """Reconcile resources once, and return the write statements other than those on the registry."""
        self.installation.account.sent.clear()
        asyncio.run(self.installation.reconcile(keys))
        return [text for text in self.installation.account.sent if '"REG"."MARKERS"' not in text]

    def secret(self, name: str, key: str) -> str:
        stored = self.installation.api.objects[SECRETS.plural, NAMESPACE, name]
        return base64.b64decode(stored["data"][key]).decode()

    def log_in(self, user: str, authenticator: str, *, password: str = "", token: str = "") -> str:
        """Return the name of the authenticated user, or raise the emulator's LoginError."""
        attempt = login.LoginAttempt("FREEHOLD-DEVSTACK", user, authenticator, password, token, "", "192.0.2.9", {})
        authenticator_of_account = self.installation.account.engine.account("DEVSTACK").authenticator
        return authenticator_of_account.authenticate(attempt, self.installation.clock.unix_time()).user.name


@pytest.fixture(scope="module", params=read_releases(), ids=lambda release: release.short_commit)
def upgrade(request: pytest.FixtureRequest) -> Iterator[Upgrade]:
    with virtual_time() as clock:
        installation = Installation.load(clock, folder_of(request.param))
        clock.elapsed += 3600
        snapshot = asyncio.run(installation.read_snapshot())
        for key in installation.resources:
            # Otherwise a controller of the same version would skip the queries that need a warehouse.
            installation.annotate(key, {RECONCILE_NOW: "upgrade"})
        before = deep_copy(list(installation.api.objects.values()))
        asyncio.run(installation.reconcile(installation.resources))
        after = deep_copy(list(installation.api.objects.values()))
        yield Upgrade(request.param, installation, snapshot, before, after, list(installation.account.sent))


def test_no_statement_is_sent(upgrade: Upgrade) -> None:
    assert sorted(upgrade.sent) == sorted(exceptions_of(upgrade.release).statements)


def test_each_resource_keeps_its_readiness_and_its_lockouts(upgrade: Upgrade) -> None:
    def state(resource: Object) -> object:
        ready, synced = condition(resource, "Ready"), condition(resource, "Synced")
        return ready["status"], ready["reason"], synced["status"], resource.status.get("lockouts")

    before = {name_of(body): state(Object(body)) for body in upgrade.before if "status" in body}
    after = {name_of(body): state(Object(body)) for body in upgrade.after if "status" in body}
    changed = {name: (before[name], after[name]) for name in before if before[name] != after[name]}
    assert sorted(changed) == sorted(exceptions_of(upgrade.release).resources), changed
    checked = [Object(body) for body in upgrade.after if "trackedParameters" in body.get("status", {})]
    assert {resource.status["lastHandledReconcileNow"] for resource in checked} == {"upgrade"}


def test_no_claim_or_hash_is_rewritten(upgrade: Upgrade) -> None:
    rewritten = rewritten_fields(upgrade.before, upgrade.after)
    assert sorted(rewritten) == sorted(exceptions_of(upgrade.release).rewritten), rewritten


def test_no_secret_or_config_map_is_written(upgrade: Upgrade) -> None:
    before, after = (
        [body for body in stored if body["kind"] in ("Secret", "ConfigMap")]
        for stored in (upgrade.before, upgrade.after)
    )
    assert after == before


def test_each_credential_still_logs_in(upgrade: Upgrade) -> None:
    password = upgrade.secret("passwords", "first")
    assert upgrade.log_in("PASSWORD_USER", login.PASSWORD, password=password) == "PASSWORD_USER"
    resources = upgrade.installation.resources.values()
    credentials = [
        each for each in resources if "secretName" in each.spec and condition(each, "Ready")["status"] == "True"
    ]
    assert {each.name for each in credentials} == {"job", "loader"}
    for credential in credentials:
        user, secret = credential.name.upper(), credential.spec["secretName"]
        if credential.kind == "KeyPair":
            token = _sign(upgrade.secret(secret, "privateKey"), user, upgrade.installation.clock.unix_time())
            assert upgrade.log_in(user, login.KEY_PAIR, token=token) == user
        else:
            token = upgrade.installation.account.tokens[upgrade.secret(secret, "token")]
            assert upgrade.log_in(user, login.ACCESS_TOKEN, token=token) == user


def _sign(private_key: str, user: str, now: float) -> str:
    key = load_pem_private_key(private_key.encode(), None)
    assert isinstance(key, RSAPrivateKey)
    fingerprint = jws.fingerprint(key.public_key().public_bytes(Encoding.DER, PublicFormat.SubjectPublicKeyInfo))
    subject = f"FREEHOLD-DEVSTACK.{user}"
    return jws.sign({"iss": f"{subject}.{fingerprint}", "sub": subject, "iat": int(now), "exp": int(now) + 60}, key)


def test_revert_does_not_set_a_leaked_credential_again(upgrade: Upgrade) -> None:
    identity = {"type": "OIDC", "issuer": "https://issuer.example", "subject": "leaked"}
    keys = (
        upgrade.installation.apply("User", "leaked-key", {"rsaPublicKeyValue": public_key(3)}),
        upgrade.installation.apply("User", "leaked-identity", {"workloadIdentity": identity}),
    )
    assert upgrade.reconcile(*keys) == []
    for key in keys:
        synced = condition(upgrade.installation.resources[key], "Synced")
        assert synced["reason"] in ("LockoutKept", "ChangedExternally"), synced


def test_released_claim_is_bound_again_without_an_adoption(upgrade: Upgrade) -> None:
    key = upgrade.installation.apply("Database", "kept", {"name": "KEPT"})
    assert upgrade.reconcile(key) == []
    assert condition(upgrade.installation.resources[key], "Ready")["status"] == "True"


def test_snapshot_opens_and_shows_no_change(upgrade: Upgrade) -> None:
    text = (folder_of(upgrade.release) / SNAPSHOT_FILE).read_text()
    earlier = load_snapshot(text)
    changes = {(change.subject, *change.privileges) for change in compare(earlier, upgrade.snapshot).access}
    # Today's emulator rebuilds the account, and its ACCOUNTADMIN has a privilege that Snowflake has added since.
    assert changes <= {("ACCOUNTADMIN", "EXECUTE AGENT TASK ON ACCOUNT")}
    # A reader ignores unknown fields, so a renamed one would be lost in silence.
    lost = changed_paths(json.loads(text), json.loads(dump_snapshot(earlier)))
    assert set(lost) <= {"snapshotVersion"}


def test_deleting_the_grants_revokes_them(upgrade: Upgrade) -> None:
    installation = upgrade.installation

    def declared_grants(snapshot: Snapshot) -> set[object]:
        return {held for held, keys in snapshot.declared.items() if any(key in deleted for key in keys)}

    deleted = [key for key in installation.resources if any(part in key.kind for part in _GRANT_KINDS)]
    granted = declared_grants(load_snapshot((folder_of(upgrade.release) / SNAPSHOT_FILE).read_text()))
    assert len(granted) > 100
    for key in deleted:
        installation.delete(key)
    for _ in range(3):
        upgrade.reconcile(*(key for key in deleted if key in installation.resources))
        installation.clock.elapsed += 900
    assert [key for key in deleted if key in installation.resources] == []
    remaining = asyncio.run(installation.read_snapshot()).graph.grants
    assert granted & {(listed.grantee, listed.grant) for listed in remaining} == set()
    claims = (body["spec"] for body in installation.api.objects.values() if body["kind"] == CLAIM.kind)
    assert [claim["identity"] for claim in claims if "grant" in claim and not claim["grant"].get("revoked")] == []
