"""Redaction of secrets in server messages, reprs and validation errors."""

from __future__ import annotations

import base64

import pytest
from pydantic import ValidationError

from freehold.api.model import Model
from freehold.base import redaction, sql
from freehold.kube.objects import Object
from freehold.proxies import Proxy
from freehold.snowflake.client.credentials import ClientCredentials, Credential, KeyPair, OAuthToken, Password
from freehold.snowflake.client.settings import ConnectionSettings
from freehold.snowflake.model.fields import prop


@pytest.mark.parametrize(
    ("credential", "secret"),
    [
        (Password("s", "canary"), "canary"),
        (OAuthToken("s", "canary"), "canary"),
        (ClientCredentials("s", "id", "canary", "https://token.example", None), "canary"),
        (KeyPair("s", b"canary", "SHA256:x"), base64.b64encode(b"canary").decode()),
    ],
)
def test_settings_yield_their_secrets_and_hide_them_in_repr(credential: Credential, secret: str) -> None:
    proxy = Proxy("http", "proxy.example", 3128, "freehold", "way-out")
    settings = ConnectionSettings("team/a", "ORG-A", "a.example", 443, "ANNA", None, None, credential, proxy=proxy)

    assert sorted(redaction.collect_secrets(settings)) == sorted([secret, "way-out"])
    assert not any(each in repr(settings) for each in ("canary", "way-out"))


def test_private_key_is_redacted_line_by_line() -> None:
    lines = [*redaction.collect_secrets(KeyPair("s", bytes(range(100)), "SHA256:x"))]

    assert redaction.redact_secrets("\n".join(["-----BEGIN PRIVATE KEY-----", *lines]), lines).count("***") == 3
    assert redaction.redact_secrets(base64.b64encode(bytes(range(100))).decode(), lines) == "*" * 9


def test_only_complete_secret_is_redacted() -> None:
    assert redaction.redact_secrets("no user 'a b c d', only a b", {"a b c d"}) == "no user '***', only a b"


def test_secret_that_contains_another_is_redacted_completely() -> None:
    assert redaction.redact_secrets("x abcdef y abc", {"abc", "abcdef"}) == "x *** y ***"


def test_message_with_many_quotations_is_masked_after_the_first_ones() -> None:
    redacted = redaction.redact_quoted_sources("'a " * 200 + "'canary", ["x = canary"])
    assert redacted == "'a " * 100 + "'***"


def test_very_long_message_about_a_statement_with_secrets_is_omitted() -> None:
    message = "canary " * 3000
    assert sql.source_literal("canary").redact(message).startswith("the message has 21,000 characters")
    assert sql.keywords("SELECT 1").redact(message) == message


SOURCE = """\
def f(title):
    token = 'canary-9f2c'
    if title:
        return token + title
    raise ValueError("no title")
"""


@pytest.mark.parametrize(
    ("message", "expected"),
    [
        ("syntax error line 2 at position 12 unexpected ''canary-9f2c''.", "line 2 at position 12 unexpected '***'."),
        ("unexpected 'token = 'canary-9f2c'' near 'return tok'", "unexpected '***' near '***'"),
        ('File "<string>", line 4\n    return token + title\nTypeError', 'File "<string>", line 4\n    ***\nTypeError'),
        ("TypeError in function F with handler f: no title", "TypeError in function F with handler f: ***"),
        ("unexpected ''canary-9f2c'\n    if title' in F", "unexpected '***' in F"),
        ("cut: 'return token + title\n    raise Va", "cut: '***"),
        ("invalid identifier 'titles'", "invalid identifier 'titles'"),
        ("invalid identifier 'TITLES' if title and token", "invalid identifier 'TITLES' if title and token"),
        ("Object 'D.S.T' does not exist or not authorized.", "Object 'D.S.T' does not exist or not authorized."),
    ],
)
def test_quoted_source_is_redacted_and_rest_of_message_is_kept(message: str, expected: str) -> None:
    assert redaction.redact_quoted_sources(message, {SOURCE}).endswith(expected)


@pytest.mark.parametrize("text", ["'", "''", "", "\n", "BEGIN\nEND", "a'b"])
def test_trivial_source_causes_no_redaction(text: str) -> None:
    message = "syntax error: BEGIN without END, unexpected 'a' or ''"
    assert redaction.redact_quoted_sources(message, {text}) == message


def test_reprs_and_validation_errors_omit_secret_values() -> None:
    class UserSpec(Model):
        name: str
        password: str | None = prop("PASSWORD", secret=True, max_length=20)

    with pytest.raises(ValidationError) as caught:
        UserSpec(name="U", password="canary" * 9)
    secret = Object({"kind": "Secret", "metadata": {"namespace": "team", "name": "login"}, "data": {"key": "canary"}})

    assert repr(UserSpec(name="U", password="canary")) == "UserSpec(name='U')"
    assert repr(secret) == "Object(Secret team/login)"
    assert "canary" not in str(caught.value)


@pytest.mark.parametrize("secret", ["First password 1", "New password 1", "password", "my policy is current"])
def test_rejection_of_a_password_does_not_depend_on_the_password(secret: str) -> None:
    message = "New password rejected by current password policy. Reason: 'PRIOR_USE'"
    assert sql.literal(secret, secret=True).redact(message) == message


@pytest.mark.parametrize(
    ("message", "expected"),
    [
        ("Insufficient privileges to operate on user", "Insufficient privileges to operate on user"),
        ("unexpected 'operate'", "unexpected '***'"),
        ("invalid value [operate]", "invalid value ***"),
        ("invalid value users operate fine", "invalid value *** *** ***"),
        ("invalid value users...", "invalid value ***"),
        ("invalid value mach1ne", "invalid value ***"),
    ],
)
def test_ordinary_word_of_a_secret_is_masked_only_where_it_is_quoted(message: str, expected: str) -> None:
    assert sql.literal("users operate fine mach1nes", secret=True).redact(message) == expected
