"""The User kind."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import datetime, timedelta
from typing import Annotated, Any, Literal

from freehold.api.common import Name, OwnName, Reference, SecretKeyReference
from freehold.api.duration import Duration, parse_duration
from freehold.api.resource import Domain, Rule, at_most_one, duration_within, only_when
from freehold.api.risks import (
    ACCESS,
    DATA,
    HARMLESS,
    IS_SET,
    PROTECTION,
    RESUMED,
    Direction,
    KindRisk,
    becomes,
)
from freehold.api.text import Names, Text
from freehold.base import sql
from freehold.base.identifiers import split_exact
from freehold.snowflake.kinds.common.public_keys import PublicKeyCodec, check_login_key, public_key_fingerprint
from freehold.snowflake.kinds.common.user_types import LEGACY_SERVICE, PASSWORDLESS_TYPES, SERVICE_TYPES
from freehold.snowflake.kinds.principals import _user_fields
from freehold.snowflake.kinds.principals._user_fields import (
    DefaultNamespaceCodec,
    ExternalCredentials,
    LoginNameCodec,
    SecondaryRolesCodec,
    WorkloadIdentity,
    WorkloadIdentityCodec,
    check_namespace,
)
from freehold.snowflake.kinds.risks import CREDENTIAL, NETWORK_POLICY, SAFEGUARD, USER_PARAMETER_RISKS
from freehold.snowflake.kinds.security.authentication_policy import LOGIN_RULES
from freehold.snowflake.model.capabilities import (
    Adoption,
    AlterOptions,
    CreateOptions,
    CurrentLogin,
    Disabling,
    DropOptions,
    Health,
    ImportOptions,
    LoginReview,
    ObjectType,
    Overlap,
    Query,
    Reservation,
    RunState,
    SelfLockout,
    ShowOptions,
    StatusOptions,
    VerifyOptions,
)
from freehold.snowflake.model.codecs import Boolean, Choice, Comment, Identifier
from freehold.snowflake.model.composite_fields import (
    BOOLEAN,
    CHOICE,
    PARAMETER_NAMES,
    SESSION_PARAMETERS,
    ParameterValue,
    known_parameters_rule,
    parameters,
)
from freehold.snowflake.model.fields import comment, object_name, prop, ref
from freehold.snowflake.model.kind import ObjectKind
from freehold.snowflake.model.observation import (
    DESCRIBE_QUERY,
    UNKNOWN,
    Observation,
    Row,
    describe_property,
    is_empty,
    null_as,
    object_level_parameter,
)
from freehold.snowflake.model.property import IgnoredError, Reset, Target
from freehold.snowflake.model.secrets import from_secret, secret
from freehold.snowflake.model.spec import ObjectSpec, RenamableSpec
from freehold.snowflake.model.steps import FieldDiff
from freehold.snowflake.sql import bindings
from freehold.snowflake.sql.securables import Scope

TYPE = "USER"

USER_PARAMETERS = {
    **SESSION_PARAMETERS,
    "LOG_EVENT_LEVEL": CHOICE,
    "ENABLE_UNREDACTED_QUERY_SYNTAX_ERROR": BOOLEAN,
    "ENABLE_UNREDACTED_SECURE_OBJECT_ERROR": BOOLEAN,
    "PREVENT_UNLOAD_TO_INLINE_URL": BOOLEAN,
    "PREVENT_UNLOAD_TO_INTERNAL_STAGES": BOOLEAN,
}
"""Parameters that can be set on a user. NETWORK_POLICY has its own field."""

PASSWORD_REUSE_ERROR = IgnoredError(3002, "PRIOR_USE", last_set=describe_property("PASSWORD_LAST_SET_TIME"))
"""Snowflake error for setting a password that the user has now or had recently."""
INVALID_FOR_TYPE_ERROR = IgnoredError(511503)
"""Snowflake error for a property that the user type does not have, which therefore needs no reset."""

FROM_ORGANIZATION_COLUMN = "is_from_organization_user"
FROM_ORGANIZATION_GROUP_COLUMN = "is_from_organization_user_group"

_SYSTEM_USERS = ("SNOWFLAKE", "WORKSHEETS_APP_USER")

SCIM_PROVISIONER_ROLES = frozenset({"GENERIC_SCIM_PROVISIONER", "OKTA_PROVISIONER", "AAD_PROVISIONER"})
"""Roles that identity providers use. Source: "SCIM overview" in the Snowflake documentation."""


def _allows_password_again(old: object, new: object) -> bool:
    return old in PASSWORDLESS_TYPES and new not in PASSWORDLESS_TYPES


_OTHER_LOGIN = "so someone else may log in with all roles of that user"
_LEAVES_SERVICE = Direction("is no longer SERVICE or SERVICE_AGENT", _allows_password_again)
"""Only a change to one of these types restricts, because it ends the login with a password."""
_CHANGES_OTHER_TYPE = Direction("changes otherwise", lambda old, new: not _allows_password_again(old, new))


def _observe_login_name(observation: Observation) -> object:
    return observation.row.get("login_name") or observation.row.get("name", UNKNOWN)


def _observe_type(observation: Observation) -> object:
    return observation.row.get("type", UNKNOWN) or "PERSON"


def _observe_password(observation: Observation) -> object:
    """Return None if the user has no password, and otherwise UNKNOWN, because the value cannot be read."""
    return None if Boolean().read(observation.row.get("has_password")) is False else UNKNOWN


def _namespace_type(spec: UserSpec) -> str:
    return "DATABASE" if len(split_exact(spec.default_namespace or "")) == 1 else "SCHEMA"


def _public_key(keyword: str) -> Any:
    return prop(
        keyword,
        observe=null_as(None, describe_property(keyword)),
        codec=PublicKeyCodec(),
        check=check_login_key,
        details=(DESCRIBE_QUERY,),
        secret=True,
        max_length=16_384,
        decides="login",
        risk=CREDENTIAL,
    )


class UserSpec(RenamableSpec, ObjectSpec):
    """A Snowflake user: a person or service that logs in. Use AccountRoleAssignment resources to grant it roles."""

    name: OwnName = object_name()
    """Name of the user in Snowflake. Case-sensitive. Dots are treated as part of the name."""
    password: SecretKeyReference | None = secret(
        "PASSWORD",
        observe=_observe_password,
        ignored_error=PASSWORD_REUSE_ERROR,
        details=(DESCRIBE_QUERY,),
        decides="login",
        risk=CREDENTIAL,
    )
    """Secret key that contains the password. The password is set again when the value changes or the user has no
    password. Snowflake rejects a password that the user has had recently.
    """
    login_name: Text | None = prop(
        "LOGIN_NAME",
        show="login_name",
        observe=_observe_login_name,
        codec=LoginNameCodec(),
        min_length=1,
        max_length=255,
        decides="login",
        risk=ACCESS.because(_OTHER_LOGIN),
    )
    """Name used to log in. Case-insensitive and unique among users. Defaults to the user's name."""
    display_name: Text | None = prop(
        "DISPLAY_NAME", show="display_name", codec=Comment(), max_length=255, risk=HARMLESS
    )
    """Display name of the user. Removing the field clears it."""
    first_name: Text | None = prop("FIRST_NAME", show="first_name", codec=Comment(), max_length=255, risk=HARMLESS)
    """First name of the user."""
    middle_name: Text | None = prop(
        "MIDDLE_NAME",
        observe=null_as(None, describe_property("MIDDLE_NAME")),
        codec=Comment(),
        details=(DESCRIBE_QUERY,),
        max_length=255,
        risk=HARMLESS,
    )
    """Middle name of the user."""
    last_name: Text | None = prop("LAST_NAME", show="last_name", codec=Comment(), max_length=255, risk=HARMLESS)
    """Last name of the user."""
    email: Text | None = prop(
        "EMAIL",
        show="email",
        codec=Comment(),
        max_length=255,
        decides="login",
        risk=ACCESS.when(IS_SET, "so someone else may reset the password"),
    )
    """Email address. Notifications are sent to it once the user has verified it."""
    must_change_password: bool | None = prop(
        "MUST_CHANGE_PASSWORD",
        separate_statement=True,
        reset=Reset(ignored_error=INVALID_FOR_TYPE_ERROR),
        risk=SAFEGUARD,
    )
    """Requires a password change at the next login. Applied only when this field changes, because Snowflake clears the
    flag after the password is changed.
    """
    disabled: bool | None = prop(
        "DISABLED",
        show="disabled",
        decides="login",
        risk=ACCESS.when(RESUMED, "so the user can log in again", lockout=True),
    )
    """Prevents the user from logging in. Disabling a user aborts their sessions and running queries."""
    days_to_expiry: int | None = prop("DAYS_TO_EXPIRY", ge=0, le=365_000, decides="login")
    """Days until the user expires, counted from when this field is set or changed. 0 means never."""
    mins_to_unlock: int | None = prop("MINS_TO_UNLOCK", ge=0, le=525_600_000, decides="login")
    """Minutes until a temporary lock on the user ends, counted from when this field is set or changed."""
    default_warehouse: Annotated[Name, Names("WAREHOUSE", "use", validated=False)] | None = prop(
        "DEFAULT_WAREHOUSE", show="default_warehouse", codec=Identifier(), risk=HARMLESS
    )
    """Default warehouse for new sessions. Snowflake does not validate it, and it grants no privileges."""
    default_warehouse_ref: Reference | None = ref("Warehouse", resolves_to="default_warehouse", weak=True)
    """Reference to a Warehouse resource, which does not have to be ready. Alternative to defaultWarehouse."""
    default_namespace: Annotated[str, Names(_namespace_type, "use", split_exact, validated=False)] | None = prop(
        "DEFAULT_NAMESPACE",
        show="default_namespace",
        codec=DefaultNamespaceCodec(),
        check=check_namespace,
        min_length=1,
        max_length=1024,
        risk=HARMLESS,
    )
    """Default namespace for new sessions, as DATABASE or DATABASE.SCHEMA. Snowflake does not validate it, and it grants
    no privileges.
    """
    default_role: Annotated[Name, Names("ROLE", "use", validated=False)] | None = prop(
        "DEFAULT_ROLE", show="default_role", codec=Identifier(), risk=HARMLESS
    )
    """Default role for new sessions. Snowflake does not validate it. Grant the role with an AccountRoleAssignment."""
    default_role_ref: Reference | None = ref("AccountRole", resolves_to="default_role", weak=True)
    """Reference to an AccountRole resource, which does not have to be ready. Alternative to defaultRole."""
    default_secondary_roles: Literal["ALL", "NONE"] | None = prop(
        "DEFAULT_SECONDARY_ROLES",
        show="default_secondary_roles",
        codec=SecondaryRolesCodec(),
        initial="ALL",
        risk=ACCESS.when(becomes("ALL"), "so its sessions have all its roles"),
    )
    """Secondary roles that are active in new sessions: ALL of the user's other roles, or NONE."""
    mins_to_bypass_mfa: int | None = prop(
        "MINS_TO_BYPASS_MFA", ge=0, le=1440, alias="minsToBypassMFA", risk=PROTECTION.when(IS_SET)
    )
    """Minutes during which multi-factor authentication is bypassed, counted from when this field is set or changed."""
    disable_mfa: bool | None = prop(
        "DISABLE_MFA",
        create=False,
        separate_statement=True,
        reset=Reset(ignored_error=INVALID_FOR_TYPE_ERROR),
        alias="disableMFA",
        risk=PROTECTION.when(IS_SET),
    )
    """Cancels the user's multi-factor authentication enrollment, so that they must enroll again. Applied only when this
    field changes, because Snowflake does not report it.
    """
    rsa_public_key: SecretKeyReference | None = from_secret(resolves_to="rsa_public_key_value")
    """Secret key that contains the public key for key-pair authentication. To paste the key, use rsaPublicKeyValue."""
    rsa_public_key_value: Text | None = _public_key("RSA_PUBLIC_KEY")
    """Public key in PEM form or as a bare base64 body. Alternative to rsaPublicKey. A public key is not confidential.
    """
    rsa_public_key2: SecretKeyReference | None = from_secret(resolves_to="rsa_public_key2_value")
    """Secret key that contains a second public key, which is valid alongside the first during key rotation."""
    rsa_public_key2_value: Text | None = _public_key("RSA_PUBLIC_KEY_2")
    """Second public key in PEM form or as a bare base64 body. Alternative to rsaPublicKey2."""
    rsa_public_key_grace_period: Duration | None = None
    """Time for which the previous public key stays valid after rsaPublicKey or rsaPublicKeyValue changes, such as 1h.
    Freehold then manages the second key: it holds the previous key during this time, and is removed afterward. By
    default, the previous key stops working at once, also if a rotation by hand has left it as the second key.
    """
    type: Literal["PERSON", "SERVICE", "SERVICE_AGENT", "LEGACY_SERVICE"] | None = prop(
        "TYPE",
        show="type",
        observe=_observe_type,
        codec=Choice(quoted=False),
        separate_statement=True,
        initial="PERSON",
        decides="login",
        risk=ACCESS.when(_LEAVES_SERVICE, _OTHER_LOGIN, lockout=True) | ACCESS.when(_CHANGES_OTHER_TYPE, _OTHER_LOGIN),
    )
    """Type of the user. Defaults to PERSON. Use SERVICE for applications, and SERVICE_AGENT for AI agents. Neither has
    a password. A service user reports the credentials that no resource declares.
    """
    workload_identity: WorkloadIdentity | None = prop(
        "WORKLOAD_IDENTITY",
        observe=_user_fields.observe_workload_identity,
        codec=WorkloadIdentityCodec(),
        details=(_user_fields.WORKLOAD_IDENTITY_DETAIL,),
        decides="login",
        risk=CREDENTIAL,
    )
    """Workload that can log in as this user without a secret. Requires a service type."""
    external_credentials: ExternalCredentials | None = None
    """Credentials that others manage, such as keys that Vault rotates. Freehold neither changes them nor reports them
    as undeclared. One that is moved here from another field stays in place.
    """
    comment: Text | None = comment()
    """Comment on the user."""
    network_policy: Annotated[Name, Names("NETWORK POLICY", "use")] | None = prop(
        "NETWORK_POLICY",
        observe=object_level_parameter("NETWORK_POLICY", TYPE),
        source="parameters.NETWORK_POLICY",
        codec=Identifier(),
        separate_statement=True,
        shared=True,
        risk=NETWORK_POLICY,
    )
    """Network policy of the user. Overrides the account's network policy."""
    network_policy_ref: Reference | None = ref("NetworkPolicy", resolves_to="network_policy")
    """Reference to a NetworkPolicy resource. Alternative to networkPolicy."""
    parameters: Annotated[dict[str, ParameterValue], PARAMETER_NAMES] | None = parameters(
        USER_PARAMETERS, level=TYPE, risks=USER_PARAMETER_RISKS
    )
    """Parameters of the user by name, such as STATEMENT_TIMEOUT_IN_SECONDS: "600". Unlisted parameters are not managed.
    """


def is_from_organization(row: Row) -> bool:
    """Return True for the SHOW row of an organization user, or of the role of an organization user group.

    The organization account creates and drops them. Source: "Organization users" in the Snowflake documentation.
    """
    return not is_empty(row.get(FROM_ORGANIZATION_COLUMN, row.get(FROM_ORGANIZATION_GROUP_COLUMN)))


def _adoption_blocker(observation: Observation) -> str | None:
    # An account without the type column has only PERSON users.
    type_, owner = str(observation.row.get("type") or "PERSON"), observation.owner
    if type_.startswith("SNOWFLAKE_"):
        return f"it is a Snowflake-managed user of type {type_}"
    if type_ not in ("PERSON", *SERVICE_TYPES):
        return f"its type is {type_}, which Freehold does not support"
    if owner in SCIM_PROVISIONER_ROLES:
        return f"it is managed by an identity provider through role {owner}"
    if is_from_organization(observation.row):
        return "it is an organization user, which the organization account manages"
    return None


def _breaks_login(difference: FieldDiff, login: CurrentLogin) -> bool:
    """Return whether a change would block a login. The effect of a password change cannot be determined."""
    match difference.field.name:
        case "disabled":
            return difference.desired is True
        case "loginName":
            return True
        case "workloadIdentity":
            if login.method:
                return login.method == "WORKLOAD_IDENTITY"
            return login.fingerprint is None
        case "rsaPublicKeyValue" | "rsaPublicKey2Value":
            key = difference.observed
            return isinstance(key, str) and public_key_fingerprint(key) == login.fingerprint
    return False


_UNUSABLE_METHODS = {"PERSON": "WORKLOAD_IDENTITY", **dict.fromkeys(PASSWORDLESS_TYPES, "PASSWORD")}
"""The authentication method that a user of each type cannot use."""


def _review(user: Target, spec: UserSpec | None, diffs: tuple[FieldDiff, ...], login: CurrentLogin) -> LoginReview:
    """Refuse a change that the login depends on. Its key is not known here."""
    if spec is None or user.parts != (login.user,):
        return None
    remedy = "Change the ProviderConfig's login first, or revert the change"
    if breaking := next((each for each in diffs if _breaks_login(each, login)), None):
        return f"the change of spec.{breaking.name} would make the login fail. {remedy}"
    changed = {each.name: each for each in diffs}
    if "defaultRole" in changed and login.uses_default_role:
        return "its ProviderConfig uses the user's defaultRole. Set spec.role of the ProviderConfig first"
    if "type" not in changed:
        return None
    old, new = str(changed["type"].observed), spec.type or "PERSON"
    if _UNUSABLE_METHODS.get(new) == login.method:
        return f"type {new} cannot log in with {login.method}. {remedy}"
    if login.method == "PROGRAMMATIC_ACCESS_TOKEN" and old == "PERSON":
        return f"type {new} may require a network policy and a role restriction for its token. {remedy}"
    return (yield from LOGIN_RULES.review_user_type(old, new, login))


def _key_grace_period(spec: UserSpec) -> timedelta | None:
    return parse_duration(spec.rsa_public_key_grace_period) if spec.rsa_public_key_grace_period else None


def _warnings(spec: UserSpec) -> tuple[str, ...]:
    if spec.type != LEGACY_SERVICE:
        return ()
    remedy = "use a key pair or workload identity"
    return (f"Snowflake converts LEGACY_SERVICE users to SERVICE users, which have no password; {remedy}",)


def _forbidden_for_type(type_: str, *fields: str) -> Rule:
    condition = f"!(has(self.type) && self.type == '{type_}')"
    return only_when(fields, condition, f"type {type_} does not support {', '.join(fields)}")


def _not_if_external(external: str, fields: tuple[str, ...], name: str = "") -> Rule:
    """Return the rule that the fields are unset if a flag of externalCredentials is true, or its list has `name`."""
    path = f"self.externalCredentials.{external}"
    test = f"'{name}' in {path}" if name else path
    condition = f"!(has(self.externalCredentials) && has({path}) && {test})"
    cause = f"externalCredentials.{external} {f'has {name}' if name else 'is true'}"
    return only_when(fields, condition, f"{cause}, so {' or '.join(fields)} must not be set; remove one of them")


_PERSON_ONLY_FIELDS = ("firstName", "middleName", "lastName", "minsToBypassMFA", "disableMFA")

_NETWORK_POLICY = Reservation.of_field(
    "NETWORK POLICY ATTACHMENT",
    "networkPolicy",
    lambda spec: spec.network_policy or spec.network_policy_ref,
    lambda user: bindings.attachment("NETWORK POLICY", bindings.object_part(TYPE, *user.parts)),
)


def _omitted(observation: Observation) -> Iterator[str]:
    """daysToExpiry counts from the time at which it is applied, so no value keeps the date."""
    if observation.row.get("expires_at_time"):
        yield "days_to_expiry"


def _imported(_observation: Observation, values: Mapping[str, Any]) -> Mapping[str, object]:
    """The display name of a new user is its name."""
    display_name = values.get("displayName", "")
    return {"displayName": None if display_name == values["name"] else display_name}


def _stopped(run: RunState) -> str | None:
    row = run.observation.row
    if str(row.get("snowflake_lock")).lower() == "true":
        return "is locked by Snowflake. Contact Snowflake Support."
    if isinstance(expiry := row.get("expires_at_time"), datetime) and expiry <= run.now:
        return "has expired and cannot log in. Change spec.daysToExpiry, or set spec.disabled to true."
    return None


WORKLOAD_IDENTITY_FLAGS = ("has_workload_identity", "has_federated_workload_authentication")
"""The column of SHOW USERS that is true for a user with a workload identity, and its older name."""


def _lacks_workload_identity(row: Row) -> bool:
    flags = {Boolean().read(row.get(column)) for column in WORKLOAD_IDENTITY_FLAGS}
    return False in flags and True not in flags


WORKLOAD_IDENTITY_QUERY = Query(
    _user_fields.WORKLOAD_IDENTITY_DETAIL, _user_fields.workload_identity_query, empty_for=_lacks_workload_identity
)

_CREDENTIALS = {
    "has_password": "a password",
    "has_rsa_public_key": "a public key",
    "has_keypair": "a key pair",
    "has_pat": "a programmatic access token",
    "has_workload_identity": "a workload identity",
    "has_mfa": "an MFA method",
}

_IRRELEVANT = frozenset({
    "must_change_password", "expires_at_time", "ext_authn_duo", "ext_authn_uid", "default_mfa_method", "has_password",
    "has_rsa_public_key", "has_keypair", "has_mfa", "has_pat", *WORKLOAD_IDENTITY_FLAGS, "is_email_verified",
    "lock_details", "mins_to_bypass_network_policy", "password_last_set_time", "rsa_public_key_fp",
    "rsa_public_key_last_set_time", "rsa_public_key_2_fp", "rsa_public_key_2_last_set_time",
    "scim_user_name", "custom_landing_page_url_flush_next_ui_load",
})  # fmt: skip

USER = ObjectKind(
    spec=UserSpec,
    irrelevant=_IRRELEVANT,
    domain=Domain.ACCOUNT,
    type=ObjectType(TYPE, Scope.ACCOUNT),
    health=Health(
        "The user has expired, or Snowflake Support has locked it. A lock after failed logins does not count, "
        "because it ends by itself.",
        stopped=_stopped,
    ),
    risk=KindRisk(
        ACCESS.because(_OTHER_LOGIN),
        create=HARMLESS,
        drop=DATA,
        # The login name and the credentials stay.
        rename=ACCESS.because("and a policy may test the name of a user").if_policy_exists(),
        absence_is_lockout=True,
        values={
            "rsaPublicKeyGracePeriod": ACCESS.when(IS_SET, "so a replaced key stays valid"),
            "externalCredentials": ACCESS.when(IS_SET, "so these credentials stay valid and are not reported"),
        },
    ),
    reservations=(_NETWORK_POLICY,),
    holds_data=True,
    short_names=("usr",),
    privileges={
        "MODIFY LOG LEVEL": "parameters.LOG_LEVEL",
        "MODIFY LOG EVENT LEVEL": "parameters.LOG_EVENT_LEVEL",
        "MODIFY TRACE LEVEL": "parameters.TRACE_LEVEL",
    },
    queries=(Query(DESCRIBE_QUERY, Target.describe), WORKLOAD_IDENTITY_QUERY),
    show=ShowOptions(parameters=True, required_columns={"login_name", "owner"}),
    status=StatusOptions(
        volatile={
            "days_to_expiry",
            "mins_to_unlock",
            "mins_to_bypass_mfa",
            "snowflake_lock",
            "last_success_login",
            "locked_until_time",
        },
        compared={"snowflake_lock"},
        sensitive={"networkPolicy", "rsaPublicKeyValue", "rsaPublicKey2Value", "workloadIdentity"},
    ),
    create=CreateOptions(
        unique_fields=("loginName",),
        conflict=(
            "another user has its login name (spec.loginName, or else its name). A renamed user keeps its login name.",
            "Set another spec.loginName, or give the other user another login name. SHOW USERS lists them.",
        ),
    ),
    alter=AlterOptions(
        separator=" ",
        # Fields of the old type are reset before the type changes. Fields of the new type are set afterward.
        discriminator="type",
        inapplicable=lambda spec: spec.external_credentials.user_fields if spec.external_credentials else (),
        overlap=Overlap(field="rsaPublicKeyValue", spare="rsaPublicKey2Value", period=_key_grace_period),
    ),
    drop=DropOptions(
        disable=Disabling(field="disabled", statement=lambda user: user.alter(sql.keywords("SET DISABLED = TRUE")))
    ),
    adoption=Adoption(check=_adoption_blocker, credentials=_CREDENTIALS),
    self_lockout=SelfLockout(breaks_login=_breaks_login, review=_review),
    rules=(
        *(
            _forbidden_for_type(type_, "password", "mustChangePassword", *_PERSON_ONLY_FIELDS)
            for type_ in PASSWORDLESS_TYPES
        ),
        _forbidden_for_type(LEGACY_SERVICE, *_PERSON_ONLY_FIELDS),
        only_when(
            ("workloadIdentity",),
            f"has(self.type) && self.type in {[*SERVICE_TYPES]}",
            "workloadIdentity requires type SERVICE, SERVICE_AGENT or LEGACY_SERVICE",
        ),
        only_when(
            ("mustChangePassword",),
            "!self.mustChangePassword || has(self.password)",
            "mustChangePassword requires password; refer to a Secret with the initial password",
        ),
        at_most_one("rsaPublicKey", "rsaPublicKeyValue"),
        at_most_one("rsaPublicKey2", "rsaPublicKey2Value", "rsaPublicKeyGracePeriod"),
        _not_if_external("password", ("password",)),
        _not_if_external("rsaPublicKey", ("rsaPublicKey", "rsaPublicKeyValue")),
        _not_if_external("rsaPublicKey2", ("rsaPublicKey2", "rsaPublicKey2Value", "rsaPublicKeyGracePeriod")),
        _not_if_external("workloadIdentities", ("workloadIdentity",), name="DEFAULT"),
        duration_within("rsaPublicKeyGracePeriod", "1s", "720h"),
        at_most_one("defaultRole", "defaultRoleRef"),
        at_most_one("defaultWarehouse", "defaultWarehouseRef"),
        at_most_one("networkPolicy", "networkPolicyRef"),
        Rule(
            "!has(self.parameters) || !('NETWORK_POLICY' in self.parameters)",
            "parameters must not contain NETWORK_POLICY; use networkPolicy instead",
            "parameters",
        ),
        known_parameters_rule("parameters", USER_PARAMETERS),
    ),
    warnings=_warnings,
    imports=ImportOptions(adjust=_imported, omitted=_omitted, is_system=lambda row: row["name"] in _SYSTEM_USERS),
    # Nobody may log in with the sample's key.
    verify=VerifyOptions(
        overrides={"disabled": True},
        edits=(
            {"displayName": "Loader", "parameters": {"TIMEZONE": "Europe/Berlin"}},
            {"defaultWarehouse": None, "defaultSecondaryRoles": "ALL"},
        ),
    ),
)
