from __future__ import annotations

from freehold.snowflake.error_table.row import KnownError, by_message

_NETWORK_POLICY_REMEDY = (
    "Add Freehold's egress address to the network policy of the user or account: CREATE NETWORK RULE ... TYPE = IPV4 "
    "MODE = INGRESS VALUE_LIST = (...), then ALTER NETWORK POLICY ... ADD ALLOWED_NETWORK_RULE_LIST = (...)."
)
_INTERACTIVE_LOGIN_REMEDY = "This way to log in needs a person: use a key pair."
_AUTHENTICATION_POLICY_REMEDY = (
    "Let the user's authentication policy admit it: ALTER AUTHENTICATION POLICY ... SET AUTHENTICATION_METHODS = (...)."
)

AUTHENTICATION_ERRORS = (
    KnownError(
        (390100, 390401),
        "unknown user, or wrong credential",
        "Check the user name and the Secret. Each refused log-in counts towards the lock of the user.",
    ),
    KnownError((390101,), "the user is disabled", "Enable the user: ALTER USER ... SET DISABLED = FALSE."),
    KnownError(
        (390102,),
        "the user is locked after too many refused log-ins",
        "Wait 15 minutes, or unlock the user: ALTER USER ... SET MINS_TO_UNLOCK = 0.",
    ),
    KnownError(
        (390120, 390123, 390126, 390127, 390129),
        "multi-factor authentication refused, locked or late",
        _INTERACTIVE_LOGIN_REMEDY,
    ),
    KnownError((390136, 390137, 390138, 390140), "federated log-in is pending or ended", _INTERACTIVE_LOGIN_REMEDY),
    KnownError((390139,), "the account doesn't accept this authenticator", _INTERACTIVE_LOGIN_REMEDY),
    KnownError(
        (390144,),
        "the token that the key pair signed is invalid",
        "Check that the user exists, that its RSA_PUBLIC_KEY or RSA_PUBLIC_KEY_2 belongs to this private key, that the "
        "account is spelt ORGANIZATION-ACCOUNT, and the clock.",
    ),
    KnownError(
        (390186,), "the role isn't granted to the user", "Grant the role to the user: GRANT ROLE ... TO USER ..."
    ),
    KnownError(
        (390189,),
        "the role doesn't exist, or isn't granted to the user",
        "Create the role, or grant it to the user: GRANT ROLE ... TO USER ...",
    ),
    KnownError((390191,), "another user is logged in at the identity provider", _INTERACTIVE_LOGIN_REMEDY),
    KnownError((390202,), "the authentication policy refuses the way to log in", _AUTHENTICATION_POLICY_REMEDY),
    KnownError((390302,), "the token or the consent was revoked", "Put a new token into the Secret.", unconfirmed=True),
    KnownError((390303,), "the OAuth token is invalid", "Put a new token into the Secret, or correct the integration."),
    KnownError(
        (390304,),
        "the token's user is mapped to no user of Snowflake",
        "Compare the token's claim with LOGIN_NAME or EMAIL_ADDRESS of the user: DESCRIBE USER ...",
        unconfirmed=True,
    ),
    KnownError(
        (390309,), "the token is another user's", "Correct the user name, or put the user's own token into the Secret."
    ),
    KnownError(
        (390317,),
        "the token doesn't name the role",
        "Add the scope session:role:... to the token, or ALTER SECURITY INTEGRATION ... SET "
        "EXTERNAL_OAUTH_ANY_ROLE_MODE = 'ENABLE'.",
        unconfirmed=True,
    ),
    KnownError((390420, 390422), "a network policy doesn't admit the address", _NETWORK_POLICY_REMEDY),
    KnownError(
        (390432,),
        "the access token needs a network policy",
        "Give the user one, ALTER USER ... SET NETWORK_POLICY = ..., or relax PAT_POLICY of its authentication policy.",
    ),
    KnownError((390511,), "no URL for single sign-on", _INTERACTIVE_LOGIN_REMEDY),
    KnownError((390913,), "the free trial has ended", "The trial has ended: add billing information to the account."),
    KnownError((394300, 394305, 394306), "the token that the key pair signed can't be read"),
    KnownError(
        (394301, 394302, 394303),
        "the token that the key pair signed is too old or too new",
        "Correct the node's clock.",
    ),
    KnownError(
        (394304,),
        "the public key isn't the user's",
        "Register the public key of this private key with the user: ALTER USER ... SET RSA_PUBLIC_KEY = ...",
    ),
    KnownError((394307,), "the key pair's token is for another account", "Spell the account as ORGANIZATION-ACCOUNT."),
    KnownError(
        (394400,),
        "the programmatic access token is invalid, expired or another user's",
        "Put a new token into the Secret: ALTER USER ... ROTATE PROGRAMMATIC ACCESS TOKEN ...",
    ),
    KnownError((394507, 394633), "the passcode was refused", _INTERACTIVE_LOGIN_REMEDY),
    KnownError((394508,), "a passcode is required", "Use a key pair: multi-factor authentication needs a person."),
    by_message("Specified password has expired", "the password has expired", "Put a new password into the Secret."),
    by_message("Multi-factor authentication is required", "a password isn't enough", _INTERACTIVE_LOGIN_REMEDY),
    by_message("MFA authentication is required", "a password isn't enough", _INTERACTIVE_LOGIN_REMEDY),
    by_message(
        "Duo Security authentication is denied", "multi-factor authentication refused", _INTERACTIVE_LOGIN_REMEDY
    ),
    by_message("account is suspended", "the account is suspended", "The account's holder has to settle its bill."),
    by_message("marked for decommission", "the account is being closed", "Use another account."),
)

SESSION_ERRORS = (
    KnownError((390104, 390111), "the session doesn't exist any more"),
    KnownError((390110, 390195), "the identity token has expired or is invalid"),
    KnownError((390112,), "the session has expired"),
    KnownError((390113, 390114, 390115), "the session can't be renewed any more"),
    KnownError((390318,), "the OAuth token has expired", "Where it is kept in a Secret, put a new one there."),
    KnownError((390400,), "the session can't be renewed: the request was refused"),
)
