"""Logins with the pod's identity on AWS, GCP and Azure: the real driver, a local metadata server and the emulator."""

from __future__ import annotations

import time
from collections.abc import AsyncIterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest
from aiohttp import web
from aiohttp.test_utils import TestServer
from cryptography.hazmat.primitives.asymmetric import rsa

from freehold.proxies import Proxy
from freehold.snowflake.client import driver
from freehold.snowflake.client.client import SnowflakeClient
from freehold.snowflake.client.errors import (
    ConfigurationError,
    CredentialsRefused,
    LoginFailed,
    LoginNotAttempted,
    NotAllowedByInstallation,
    NotSupported,
)
from freehold.snowflake.client.settings import ConnectionSettings, build_connection_settings
from freehold.snowflake.provider import cloud_identity
from freehold.snowflake.provider.authentication import CloudProvider
from freehold.snowflake.provider.config import ProviderConfigSpec
from freehold.snowflake.provider.login_policy import LoginPolicy
from freehold_devstack.snowflake.auth.issuer import Issuer
from freehold_devstack.snowflake.auth.workload_identity import GOOGLE_ISSUER
from freehold_devstack.snowflake.engine.seed import Seed
from freehold_devstack.snowflake.server.emulator import SnowflakeEmulator
from freehold_devstack.snowflake.server.tls import Certificate

METADATA_ADDRESS = "127.0.0.2"
"""Not the emulator's address, so that the driver reaches it only if Freehold allows that."""
ARN = "arn:aws:iam::123456789012:role/freehold"
ASSUMED_ARN = "arn:aws:iam::210987654321:role/assumed"
KEY, OTHER_KEY = (rsa.generate_private_key(65537, 2048) for _ in range(2))
ENTRA_ISSUER = "https://login.microsoftonline.com/tenant/v2.0"
IDENTITIES = {
    "AWS": f"TYPE = AWS ARN = '{ARN}'",
    "ASSUMED": f"TYPE = AWS ARN = '{ASSUMED_ARN}'",
    "GCP": "TYPE = GCP SUBJECT = '1234'",
    "AZURE": f"TYPE = AZURE ISSUER = '{ENTRA_ISSUER}' SUBJECT = '1234'",
}
SEED = {
    "issuers": {url: Issuer(url, key=KEY).keys for url in (GOOGLE_ISSUER, ENTRA_ISSUER)},
    "aws_access_keys": {"ASIA1": {"arn": ARN, "secret": "genuine"}, "ASIA2": {"arn": ASSUMED_ARN, "secret": "assumed"}},
    "accounts": [
        {
            "statements": [
                f"CREATE USER {name} TYPE = SERVICE WORKLOAD_IDENTITY = ({identity})"
                for name, identity in IDENTITIES.items()
            ]
        }
    ],
}

ASSUME_ROLE_RESPONSE = """<AssumeRoleResponse><AssumeRoleResult><Credentials>
<AccessKeyId>ASIA2</AccessKeyId><SecretAccessKey>assumed</SecretAccessKey><SessionToken>t</SessionToken>
<Expiration>2099-01-01T00:00:00Z</Expiration>
</Credentials></AssumeRoleResult></AssumeRoleResponse>"""

every_cloud = pytest.mark.parametrize("cloud", ["AWS", "GCP", "Azure"])


@dataclass
class MetadataServer:
    """The metadata servers of all three clouds. If `forged` is set, they sign with unknown keys."""

    forged: bool = False
    available: bool = True
    requests: list[str] = field(default_factory=list)

    async def handle(self, request: web.Request) -> web.Response:
        self.requests.append(request.path)
        key, headers = OTHER_KEY if self.forged else KEY, request.headers
        if not self.available:
            raise web.HTTPForbidden
        if (await request.post()).get("RoleArn") == ASSUMED_ARN:
            return web.Response(text=ASSUME_ROLE_RESPONSE, content_type="text/xml")
        if headers.get("Metadata-Flavor") == "Google":
            return web.Response(text=Issuer(GOOGLE_ISSUER, key=key).token(sub="1234", aud=request.query["audience"]))
        if headers.get("X-Identity-Header") == "header":
            token = Issuer(ENTRA_ISSUER, key=key).token(sub="1234", aud=request.query["resource"])
            return web.json_response({"access_token": token})
        secret = "forged" if self.forged else "genuine"
        return web.json_response(
            {"AccessKeyId": "ASIA1", "SecretAccessKey": secret, "Token": "t", "Expiration": "2099-01-01T00:00:00Z"}
        )


@pytest.fixture
async def emulator(certificate: Certificate) -> AsyncIterator[SnowflakeEmulator]:
    # The driver signs with the real time.
    async with SnowflakeEmulator(Seed.model_validate(SEED), certificate, clock=time.time) as started:
        yield started


@pytest.fixture
async def metadata(cloud: CloudProvider, monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[MetadataServer]:
    metadata, app = MetadataServer(), web.Application()
    app.router.add_route("*", "/{path:.*}", metadata.handle)
    async with TestServer(app, host=METADATA_ADDRESS) as server:
        environment = {
            "SNOWFLAKE_WIF_ALLOWED_HOST_SUFFIXES": "127.0.0.1",
            "AWS_REGION": "us-west-2",
            "AWS_EC2_METADATA_DISABLED": "true",
            "AWS_CONTAINER_CREDENTIALS_FULL_URI": str(server.make_url("/v1/credentials")),
            "AWS_ENDPOINT_URL_STS": str(server.make_url("/")),
            "IDENTITY_ENDPOINT": str(server.make_url("/token")),
            "IDENTITY_HEADER": "header",
        }
        for name, value in environment.items():
            monkeypatch.setenv(name, value)
        if cloud == "GCP":
            # The driver has a fixed host name for GCP, so the local server receives its requests as a proxy.
            monkeypatch.setitem(cloud_identity.METADATA_HOSTS, "GCP", ())
            monkeypatch.setattr(driver, "_BLACKHOLE_PROXY", Proxy("http", METADATA_ADDRESS, server.port or 0))
        yield metadata


def settings(
    cloud: CloudProvider, spec: Mapping[str, Any], *, namespace: str = "platform", enabled: bool = True
) -> ConnectionSettings:
    identity = {"authenticationType": "WorkloadIdentity", "workloadIdentity": {"provider": cloud}}
    hosts = ("127.0.0.1", ".snowflakecomputing.com")
    return build_connection_settings(
        ProviderConfigSpec.model_validate({"account": "FREEHOLD-DEVSTACK", **identity, **spec}),
        namespace=namespace,
        name="default",
        secret=None,
        policy=LoginPolicy(
            hosts, frozenset({"platform"}), Path("token"), cloud if enabled else None, frozenset({ASSUMED_ARN})
        ),
    )


def address(emulator: SnowflakeEmulator) -> dict[str, Any]:
    return {"host": "127.0.0.1", "port": emulator.port, "caBundle": Path(emulator.certificate.ca).read_text()}


@every_cloud
@pytest.mark.usefixtures("metadata")
async def test_cloud_identity_logs_in(
    cloud: CloudProvider, emulator: SnowflakeEmulator, snowflake: SnowflakeClient
) -> None:
    assert (await snowflake.verify(settings(cloud, address(emulator)))).user == cloud.upper()


def impersonating(*path: str, provider: str = "AWS") -> dict[str, Any]:
    return {"workloadIdentity": {"provider": provider, "impersonationPath": list(path)}}


@pytest.mark.parametrize("cloud", ["AWS"])
@pytest.mark.usefixtures("metadata")
async def test_assumed_role_logs_in(
    cloud: CloudProvider, emulator: SnowflakeEmulator, snowflake: SnowflakeClient
) -> None:
    assert (await snowflake.verify(settings(cloud, address(emulator) | impersonating(ASSUMED_ARN)))).user == "ASSUMED"


@every_cloud
async def test_forged_attestation_is_refused(
    cloud: CloudProvider, metadata: MetadataServer, emulator: SnowflakeEmulator, snowflake: SnowflakeClient
) -> None:
    metadata.forged = True
    with pytest.raises(CredentialsRefused, match=f"with the {cloud} identity of the pod"):
        await snowflake.verify(settings(cloud, address(emulator)))


@every_cloud
async def test_missing_identity_is_not_reported_as_a_failure_of_snowflake(
    cloud: CloudProvider, metadata: MetadataServer, emulator: SnowflakeEmulator, snowflake: SnowflakeClient
) -> None:
    metadata.available = False
    with pytest.raises(LoginNotAttempted, match=f"the {cloud} identity of the pod is not available"):
        await snowflake.verify(settings(cloud, address(emulator)))


@pytest.mark.parametrize("cloud", ["AWS"])
async def test_attestation_is_not_made_for_an_allowed_host_outside_snowflake(
    cloud: CloudProvider,
    metadata: MetadataServer,
    emulator: SnowflakeEmulator,
    snowflake: SnowflakeClient,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.delenv("SNOWFLAKE_WIF_ALLOWED_HOST_SUFFIXES")
    with pytest.raises(LoginFailed):
        await snowflake.verify(settings(cloud, address(emulator)))
    assert metadata.requests == []


@pytest.mark.parametrize(
    ("spec", "options", "error"),
    [
        ({}, {"namespace": "tenant"}, NotAllowedByInstallation),
        ({}, {"enabled": False}, NotSupported),
        (impersonating(ARN), {}, NotAllowedByInstallation),
        (impersonating(ARN, ASSUMED_ARN), {}, NotAllowedByInstallation),
        (impersonating(f"{ASSUMED_ARN},{ARN}"), {}, NotAllowedByInstallation),
        (impersonating(ASSUMED_ARN, provider="OIDC"), {}, ConfigurationError),
        ({"host": "attacker.example"}, {}, NotAllowedByInstallation),
        ({"proxy": {"host": "127.0.0.1", "port": 3128}}, {}, ConfigurationError),
    ],
)
def test_provider_config_cannot_use_or_divert_the_identity(
    spec: dict[str, Any], options: dict[str, Any], error: type[Exception]
) -> None:
    with pytest.raises(error):
        settings("AWS", spec, **options)


def test_metadata_server_bypasses_the_proxy_of_the_installation(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("https_proxy", "http://proxy.example:3128")
    options = driver.proxy_options(settings("GCP", {}))
    assert (options["proxy_host"], options["no_proxy"]) == ("proxy.example", "metadata.google.internal")
