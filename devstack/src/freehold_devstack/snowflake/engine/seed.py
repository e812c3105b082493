"""Seed models that describe the initial accounts, and the code that builds their catalogs."""

import base64
import datetime
from collections.abc import Iterable
from functools import partial
from ipaddress import ip_address, ip_network
from pathlib import Path
from typing import Literal, Self

import yaml
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat, load_pem_public_key
from pydantic import BaseModel, ConfigDict, Field, ValidationError, field_validator, model_validator

from freehold_devstack.snowflake.auth import jws
from freehold_devstack.snowflake.auth.access_token import TOKENS, hash_secret
from freehold_devstack.snowflake.auth.aws_attestation import AwsCredential
from freehold_devstack.snowflake.auth.issuer import OAuthClient
from freehold_devstack.snowflake.auth.oauth import ExternalOAuth
from freehold_devstack.snowflake.auth.password import hash_password
from freehold_devstack.snowflake.auth.policies import AuthMethod, LoginPolicy, NetworkPolicyEvaluation
from freehold_devstack.snowflake.auth.workload_identity import PROPERTY as WORKLOAD_IDENTITY
from freehold_devstack.snowflake.catalog.access import (
    PUBLIC_DATABASE_ROLES,
    SYSTEM_APPLICATION_ROLES,
    SYSTEM_DATABASE,
    SYSTEM_DATABASE_ROLES,
    SYSTEM_ROLE_GRANTS,
    SYSTEM_ROLES,
)
from freehold_devstack.snowflake.catalog.identity import AccountIdentity
from freehold_devstack.snowflake.catalog.model import MILLISECONDS_PER_DAY
from freehold_devstack.snowflake.catalog.store import ACCOUNT_ID, FIRST_ID, ORIGIN, Catalog, CatalogObject, Grant
from freehold_devstack.snowflake.objects.principals.user import TYPE as USER
from freehold_devstack.snowflake.sql.parser import name_from_string
from freehold_devstack.snowflake.sql.values import Value


class _Model(BaseModel):
    model_config = ConfigDict(extra="forbid")


class SeedAccessToken(_Model):
    """A programmatic access token."""

    secret: str
    role_restriction: str | None = None
    expires_at: datetime.datetime | None = None
    disabled: bool = False

    def to_properties(self) -> dict[str, Value]:
        return {
            "SECRET": hash_secret(self.secret),
            "ROLE_RESTRICTION": self.role_restriction,
            "EXPIRES_AT": None if self.expires_at is None else int(self.expires_at.timestamp() * 1000),
            "DISABLED": self.disabled,
        }


class SeedWorkloadIdentity(_Model):
    """A workload identity that logs in with OIDC identity tokens."""

    issuer: str
    subject: str
    audiences: list[str] = []
    """Accepted values of `aud`. Defaults to the audience that Snowflake's drivers request."""

    def to_properties(self) -> dict[str, Value]:
        audiences = {"OIDC_AUDIENCE_LIST": tuple(self.audiences)} if self.audiences else {}
        return {"TYPE": "OIDC", "ISSUER": self.issuer, "SUBJECT": self.subject, **audiences}


class _SeedPolicies(_Model):
    """Simplified equivalents of authentication policies and network policies."""

    authentication_methods: list[AuthMethod] | None = None
    """Allowed authentication methods. By default, all are allowed."""
    allowed_ip_list: list[str] | None = None
    """Networks from which logins are allowed, such as 127.0.0.0/8. By default, there is no network policy."""

    @field_validator("allowed_ip_list")
    @classmethod
    def _check_networks(cls, networks: list[str] | None) -> list[str] | None:
        for network in networks or ():
            ip_network(network)
        return networks


class SeedUser(_SeedPolicies):
    """A user and its credentials. The user's policies override the account's."""

    login_name: str | None = None
    """Defaults to the user name."""
    email: str | None = None
    password: str | None = None
    access_tokens: dict[str, SeedAccessToken] = {}
    workload_identity: SeedWorkloadIdentity | None = None
    rsa_public_key: str | None = None
    """RSA or EC public key in PEM format, as printed by `openssl ... -pubout`."""
    rsa_public_key_2: str | None = None
    """Second public key, for key rotation."""
    default_role: str | None = None
    default_secondary_roles: Literal["ALL", "NONE"] = "ALL"
    disabled: bool = False
    has_mfa: bool = False
    """Whether the user is listed as enrolled in MFA. A login never asks for a second factor."""
    days_since_login: int | None = Field(default=None, ge=0)
    """Age of the last successful login. By default, the user has never logged in."""
    roles: list[str] = []
    """Roles granted to the user."""

    @field_validator("rsa_public_key", "rsa_public_key_2")
    @classmethod
    def _check_key(cls, pem: str | None) -> str | None:
        if pem is not None:
            public_key_body(pem)
        return pem


class SeedRole(_Model):
    """A custom role."""

    comment: str = ""
    owner: str = "USERADMIN"
    granted_to: list[str] = []
    """Roles to which this role is granted."""


class SeedExternalOAuth(_Model):
    """An EXTERNAL_OAUTH security integration, with Snowflake's property names and defaults."""

    issuer: str
    audience_list: list[str] = Field(min_length=1)
    token_user_mapping_claim: list[str] = ["sub"]
    snowflake_user_mapping_attribute: Literal["LOGIN_NAME", "EMAIL_ADDRESS"] = "LOGIN_NAME"
    any_role_mode: Literal["DISABLE", "ENABLE"] = "DISABLE"
    blocked_roles_list: list[str] = ["ACCOUNTADMIN", "ORGADMIN", "SECURITYADMIN"]
    scope_mapping_attribute: Literal["scp", "scope"] = "scp"
    scope_delimiter: str = Field(default=",", min_length=1, max_length=1)
    restricts_session: bool = False
    """Rejects USE ROLE and USE SECONDARY ROLES, as Snowflake OAuth does. This is not a property in Snowflake."""

    def integration(self) -> ExternalOAuth:
        return ExternalOAuth(
            issuer=self.issuer,
            audiences=frozenset(self.audience_list),
            user_claims=tuple(self.token_user_mapping_claim),
            user_attribute="LOGIN_NAME" if self.snowflake_user_mapping_attribute == "LOGIN_NAME" else "EMAIL",
            any_role=self.any_role_mode == "ENABLE",
            blocked_roles=frozenset(self.blocked_roles_list),
            scope_claim=self.scope_mapping_attribute,
            scope_delimiter=self.scope_delimiter,
            restricts_session=self.restricts_session,
        )


Edition = Literal["STANDARD", "ENTERPRISE", "BUSINESS_CRITICAL"]

_ACCOUNT_NAME = "^[A-Z][A-Z0-9_]*$"


class SeedAccount(_SeedPolicies):
    """An account."""

    organization: str = Field(default="FREEHOLD", pattern=_ACCOUNT_NAME)
    name: str = Field(default="DEVSTACK", pattern=_ACCOUNT_NAME)
    locator: str = Field(default="FH00001", pattern=_ACCOUNT_NAME)
    region: str = "AWS_EU_CENTRAL_1"
    region_group: str = ""
    """Prefix of CURRENT_REGION(), such as PUBLIC. Snowflake adds it if the organization has several region groups."""
    python_packages: Literal["PYPI", "ANACONDA"] = "PYPI"
    """Default source of Python packages. It is PyPI in accounts created since 26 June 2026 (BCR-2325)."""
    edition: Edition = "ENTERPRISE"
    used: bool = False
    """Whether the account starts with the objects that Snowflake provides, and with those of a small company."""
    ci_job: bool = False
    """Whether the statements of clients drive the CI job of a used account, which creates and drops databases."""
    peers: list[str] = []
    """Other accounts of the organization, as ORGANIZATION.ACCOUNT."""
    listings: dict[str, str] = {}
    """Listings that the account can import. Maps each global name to its share, as ORGANIZATION.ACCOUNT.SHARE."""
    provided: dict[str, list[str]] = {}
    """Objects that the emulator cannot create but that every role can reference.

    Maps a type, such as SECRET, to fully qualified names in SQL syntax. All integrations have the type INTEGRATION.
    """
    password_history: int = Field(default=1, ge=1, le=24)
    """Number of a user's latest passwords that cannot be set again, as with PASSWORD_HISTORY of a password policy."""
    startup_seconds: int = 0
    """Time that compute pools, services and search indexes take to start."""
    images: list[str] = []
    """The images in the image registry, as /<database>/<schema>/<repository>/<image>:<tag> in lowercase."""
    create_or_alter_renews: bool = False
    """Whether CREATE OR ALTER gives a view, function or procedure a new created_on. Snowflake does not document it."""
    default_warehouse_type: Literal["STANDARD", "ADAPTIVE"] = "STANDARD"
    """The type of a warehouse that is created without one. Snowflake is changing it to ADAPTIVE."""
    hints: bool = True
    """Whether errors name the missing privilege."""
    grant_row_limit: int | None = Field(default=None, ge=1)
    """Number of rows after which SHOW GRANTS is cut without notice, such as 10000. By default there is no limit."""
    bundles: dict[str, bool] = {}
    """Behavior change bundles to enable or disable, by name, such as 2026_08."""
    pat_network_policy_evaluation: NetworkPolicyEvaluation = "ENFORCED_REQUIRED"
    """Controls whether network policies are required and enforced for logins with programmatic access tokens."""
    external_oauth: list[SeedExternalOAuth] = []
    users: dict[str, SeedUser] = {}
    roles: dict[str, SeedRole] = {}
    statements: list[str] = []
    """Statements that ACCOUNTADMIN runs when the account is created, typically grants."""
    age_days: int = Field(default=0, ge=0, le=10_000)
    """Days since the users, the roles and all that `statements` make were created."""

    @model_validator(mode="after")
    def _check_roles(self) -> Self:
        referenced = {role for user in self.users.values() for role in user.roles}
        referenced.update(each for role in self.roles.values() for each in (role.owner, *role.granted_to))
        if unknown := referenced - self.roles.keys() - set(SYSTEM_ROLES):
            raise ValueError(f"no such role: {', '.join(sorted(unknown))}")
        return self

    @model_validator(mode="after")
    def _check_ci_job(self) -> Self:
        if self.ci_job and not self.used:
            raise ValueError("ci_job needs a used account: set used to true")
        return self

    def identity(self) -> AccountIdentity:
        return AccountIdentity(
            organization=self.organization,
            name=self.name,
            locator=self.locator,
            region=self.region,
            region_group=self.region_group,
            python_packages=self.python_packages,
            edition=self.edition,
            peers=frozenset(self.peers),
            listings=tuple(self.listings.items()),
            provided=frozenset(
                (kind, name_from_string(name, parts=3)) for kind, names in self.provided.items() for name in names
            ),
            password_history=self.password_history,
            create_or_alter_renews=self.create_or_alter_renews,
            startup_seconds=self.startup_seconds,
            images=tuple(self.images),
            default_warehouse_type=self.default_warehouse_type,
            hints=self.hints,
            grant_row_limit=self.grant_row_limit,
        )

    def policy(self, user: str) -> LoginPolicy:
        """Return the login policy of a user. The user need not be in the seed."""
        user_policies: _SeedPolicies = self.users.get(user, _SeedPolicies())
        methods = (
            self.authentication_methods
            if user_policies.authentication_methods is None
            else user_policies.authentication_methods
        )
        networks = self.allowed_ip_list if user_policies.allowed_ip_list is None else user_policies.allowed_ip_list
        return LoginPolicy(
            methods=frozenset({"ALL"}) if methods is None else frozenset(methods),
            allows_address=None if networks is None else partial(_is_in_networks, networks),
            access_tokens=self.pat_network_policy_evaluation,
        )


class SeedClient(_Model):
    """An OAuth client of the test issuer."""

    secret: str
    claims: dict[str, str | list[str]] = {}
    """Claims added to its tokens besides the issuer, timestamps and scopes, typically `sub` and `aud`."""
    scopes: list[str] = []


class SeedIssuer(_Model):
    """The test issuer that the emulator serves under /issuer."""

    url: str
    """The value of the `iss` claim."""
    clients: dict[str, SeedClient] = {}

    def clients_by_id(self) -> dict[str, OAuthClient]:
        return {name: OAuthClient(each.secret, each.claims, tuple(each.scopes)) for name, each in self.clients.items()}


class SeedKeySet(_Model):
    """The JSON Web Key Set of an issuer (RFC 7517)."""

    keys: list[dict[str, object]]

    @field_validator("keys")
    @classmethod
    def _check_keys(cls, keys: list[dict[str, object]]) -> list[dict[str, object]]:
        for key in keys:
            jws.read_jwk(key)
        return keys


class Seed(_Model):
    """The emulator's accounts and the token issuers that they can trust."""

    accounts: list[SeedAccount] = Field(default_factory=lambda: [SeedAccount()], min_length=1)
    aws_access_keys: dict[str, AwsCredential] = {}
    """The keys that can sign AWS attestations, by access key ID."""
    issuers: dict[str, SeedKeySet] = {}
    """Key sets of external issuers, by issuer URL."""
    issuer: SeedIssuer | None = None

    @classmethod
    def load(cls, path: Path) -> Self:
        """Load a seed from a YAML or JSON file.

        Raises:
            ValueError: The file cannot be parsed or is invalid. The message includes the location.
        """
        try:
            return cls.model_validate(yaml.safe_load(path.read_text()))
        except yaml.YAMLError as error:
            raise ValueError(f"{path} is not YAML: {error}") from error
        except ValidationError as error:
            problems = (f"{'.'.join(map(str, each['loc']))}: {each['msg']}" for each in error.errors())
            raise ValueError("\n".join((f"{path} is not a valid seed", *problems))) from error


def _is_in_networks(networks: Iterable[str], address: str) -> bool:
    return any(ip_address(address) in ip_network(network) for network in networks)


def public_key_body(pem: str) -> str:
    """Return a public key in the form that Snowflake accepts: base64 without the PEM delimiters.

    Raises:
        ValueError: The input is not a public key, or its type is not supported.
    """
    der = load_pem_public_key(pem.encode()).public_bytes(Encoding.DER, PublicFormat.SubjectPublicKeyInfo)
    jws.read_der(der)
    return base64.b64encode(der).decode()


def user_properties(name: str, user: SeedUser) -> dict[str, Value]:
    """Return a user's properties by SQL name."""
    keys = {"RSA_PUBLIC_KEY": user.rsa_public_key, "RSA_PUBLIC_KEY_2": user.rsa_public_key_2}
    defaults: dict[str, Value] = {prop.name: prop.default for prop in USER.properties}
    return defaults | {
        "DISPLAY_NAME": name,
        "LOGIN_NAME": (user.login_name or name).upper(),
        "EMAIL": user.email,
        "PASSWORD": None if user.password is None else hash_password(user.password),
        "DEFAULT_ROLE": user.default_role,
        "DEFAULT_SECONDARY_ROLES": ("ALL",) if user.default_secondary_roles == "ALL" else (),
        "DISABLED": user.disabled,
        "HAS_MFA": user.has_mfa,
        WORKLOAD_IDENTITY: None if user.workload_identity is None else user.workload_identity.to_properties(),
        TOKENS: {name: token.to_properties() for name, token in user.access_tokens.items()},
        **{key: None if pem is None else public_key_body(pem) for key, pem in keys.items()},
    }


class _CatalogSeeder:
    """Populates an empty catalog from a seed."""

    def __init__(self, catalog: Catalog, now: int) -> None:
        self._catalog = catalog
        self._now = now
        self._roles: dict[str, int] = {}

    def populate(self, account: SeedAccount, first_id: int) -> None:
        properties: dict[str, Value] = {
            FIRST_ID: first_id,
            "LOCATOR": account.locator,
            "REGION": account.region,
            "EDITION": account.edition,
            "BUNDLES": dict(account.bundles),
        }
        self._add("ACCOUNT", account.name, parent=None, properties=properties)
        for name, privileges in SYSTEM_ROLES.items():
            self._add_role(name, owner=None, comment="")
            for privilege in privileges:
                self._grant(privilege, ACCOUNT_ID, self._roles[name], by=None)
        for granted, grantee in SYSTEM_ROLE_GRANTS:
            self._grant("USAGE", self._roles[granted], self._roles[grantee], by=None)
        for name, role in account.roles.items():
            self._add_role(name, owner=self._roles[role.owner], comment=role.comment)
        for name, role in account.roles.items():
            for grantee in role.granted_to:
                self._grant("USAGE", self._roles[name], self._roles[grantee], by=self._roles[role.owner])
        for name, user in account.users.items():
            created = self._add("USER", name, owner=self._roles["USERADMIN"], properties=user_properties(name, user))
            if user.days_since_login is not None:
                last_login = self._now + (account.age_days - user.days_since_login) * MILLISECONDS_PER_DAY
                self._catalog.set_properties(created, {"LAST_SUCCESS_LOGIN": last_login})
            for granted in user.roles:
                self._grant("USAGE", self._roles[granted], created.id, by=self._roles["USERADMIN"])
        self._add_system_database()

    def _add_system_database(self) -> None:
        """Add the SNOWFLAKE database and its roles. Its schemas are not emulated."""
        properties: dict[str, Value] = {ORIGIN: "SNOWFLAKE.ACCOUNT_USAGE", "TRANSIENT": False, "COMMENT": ""}
        database = self._add("DATABASE", SYSTEM_DATABASE, properties=properties)
        for name in SYSTEM_DATABASE_ROLES:
            role = self._add("DATABASE ROLE", name, parent=database.id, properties={"COMMENT": ""})
            self._grant("USAGE", database.id, role.id, by=None)
            if name in PUBLIC_DATABASE_ROLES:
                self._grant("USAGE", role.id, self._roles["PUBLIC"], by=None)
        # Generated values, such as external IDs, depend on object IDs. A further role must not change them.
        kind = "APPLICATION ROLE"
        for number, name in enumerate(SYSTEM_APPLICATION_ROLES, start=1):
            self._catalog.add(CatalogObject(-number, kind, kind, name, database.id, None, self._now))

    def _add_role(self, name: str, *, owner: int | None, comment: str) -> None:
        self._roles[name] = self._add("ROLE", name, owner=owner, properties={"COMMENT": comment}).id

    def _grant(self, privilege: str, on: int, to: int, *, by: int | None) -> None:
        self._catalog.grant(Grant(privilege, on, to, by, self._now))

    def _add(
        self,
        kind: str,
        name: str,
        *,
        parent: int | None = ACCOUNT_ID,
        owner: int | None = None,
        properties: dict[str, Value] | None = None,
    ) -> CatalogObject:
        return self._catalog.add(
            CatalogObject(
                id=self._catalog.next_id,
                kind=kind,
                namespace=kind,
                name=name,
                parent=parent,
                owner=owner,
                created_on=self._now,
                properties=properties or {},
            )
        )


def populate_catalog(catalog: Catalog, account: SeedAccount, now: int, first_id: int = 0) -> None:
    """Add the account, its system roles and database, and the seed's roles and users to an empty catalog."""
    _CatalogSeeder(catalog, now).populate(account, first_id)
