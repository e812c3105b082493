"""Redaction of secret property values in statements."""

import re

SECRET_PROPERTIES = frozenset(
    {
        "API_KEY",
        "AWS_KEY_ID",
        "AWS_SECRET_KEY",
        "AWS_TOKEN",
        "AZURE_SAS_TOKEN",
        "BEARER_TOKEN",
        "CREDENTIALS",
        "KEY",
        "MASTER_KEY",
        "OAUTH_ACCESS_TOKEN",
        "OAUTH_CLIENT_SECRET",
        "OAUTH_REFRESH_TOKEN",
        "PASSWORD",
        "PRIVATE_KEY",
        "RSA_PUBLIC_KEY",
        "RSA_PUBLIC_KEY_2",
        "SECRET",
        "SECRET_STRING",
        "TOKEN",
    }
)
"""Properties whose values are always redacted. Public keys are included only to keep the output readable."""

REDACTED = "***"

_NAMES = "|".join(sorted(SECRET_PROPERTIES))
_GAP = r"(?:\s|--[^\n]*|//[^\n]*|/\*.*?(?:\*/|\Z))*"
_STRING = r"""(?:'(?:[^'\\]|\\.|'')*(?:'|\Z)|"(?:[^"]|"")*(?:"|\Z)|\$\$.*?(?:\$\$|\Z))"""
_BARE = r"[^\s'\"(,;)]+"
_OBJECT_NAME = r'(?:SECRET|(?<=ACCESS )TOKEN)\s+"'
"""The object type followed by a name, as in `DROP SECRET "S"`."""
_SECRET_ASSIGNMENT = re.compile(
    rf'\b({_NAMES})("?{_GAP}=>?{_GAP})(?:{_STRING}|{_BARE})|\b(?!{_OBJECT_NAME})({_NAMES})({_GAP}){_STRING}',
    re.IGNORECASE | re.DOTALL,
)
_PASSWORD_VARIABLE = re.compile(rf"\b(SET\s+\w+PASSWORD\s*=\s*){_STRING}", re.IGNORECASE | re.DOTALL)
"""A session variable such as `user_password`, as in the setup scripts of loaders."""


def redact(sql: str) -> str:
    """Replace the values of secret properties with `***`. This also works for statements that cannot be parsed."""
    sql = _PASSWORD_VARIABLE.sub(rf"\1'{REDACTED}'", sql)
    return _SECRET_ASSIGNMENT.sub(rf"\1\2\3\4'{REDACTED}'", sql)
