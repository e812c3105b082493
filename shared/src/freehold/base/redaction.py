"""Remove secrets from external messages.

A server may quote a rejected statement in full or truncated, and a proxy may quote anything. Freehold's own messages
and reprs never contain secrets and need no redaction.
"""

from __future__ import annotations

import base64
import re
import textwrap
from bisect import bisect_left
from collections.abc import Collection, Iterator
from dataclasses import fields, is_dataclass

_MASK = "***"
_QUOTE_START = re.compile(r"['\"`](?=\S)")
"""A quote character directly followed by text, which may be the start of a quotation."""
_STRING = re.compile(r"'.[^']*'|\".[^\"]*\"|`.[^`]*`", re.DOTALL)
_WORD = re.compile(r"[^\s'\"]+")
_ORDINARY_WORD = re.compile(r"(?:[A-Za-z][a-z]{1,13}|[A-Z]{2,14})[.,:;]?")
_FIXED_SENTENCES = re.compile(
    "(New password rejected by current password policy|Incorrect username or password was specified)"
)
"""Snowflake's sentences about passwords. They quote nothing, and a mask in a known sentence reveals the masked word."""
_PEM_LINE_LENGTH = 64
_MIN_FRAGMENT_LENGTH = 4
"""Shortest fragment of a secret that is considered revealing."""
MAX_MESSAGE_LENGTH = 16_384
"""Length of the longest message that should be redacted. Each of its words is searched for in all secrets."""
_MAX_QUOTATIONS = 100
"""Number of quotations that are searched for in the code. The rest of a message with more is masked."""
_SINGLE_WORD = re.compile(r"\w*")
"""A line that is a single word, such as BEGIN or else. It could also be an ordinary word of the message."""


def collect_secrets(obj: object) -> Iterator[str]:
    """Yield the secrets in a dataclass and its nested dataclasses, which are the fields excluded from `repr`.

    Bytes are yielded as base64 in PEM-length lines (RFC 7468, section 2).
    """
    if not is_dataclass(obj):
        return
    for each in fields(obj):
        value = getattr(obj, each.name)
        if each.repr:
            yield from collect_secrets(value)
        elif isinstance(value, bytes):
            yield from textwrap.wrap(base64.b64encode(value).decode(), _PEM_LINE_LENGTH)
        elif isinstance(value, str) and value:
            yield value


def redact_secrets(message: str, secrets: Collection[str]) -> str:
    """Mask every complete occurrence of a secret. `secrets` lists all their forms, none of which may be empty."""
    pieces = _FIXED_SENTENCES.split(message)
    for secret in sorted(secrets, key=len, reverse=True):
        pieces[::2] = [each.replace(secret, _MASK) for each in pieces[::2]]
    return "".join(pieces)


def redact_quoted_sources(message: str, sources: Collection[str]) -> str:
    """Mask the parts of a message that quote user-written code in any language, and keep the rest for debugging.

    This covers fragments of the code that follow a quote character, whole lines of the code, and its string literals.
    """
    lines = {line.strip() for text in sources for line in text.splitlines()}
    strings = {match[0][1:-1] for text in sources for match in _STRING.finditer(text)}
    fragments = {each for each in lines if not _SINGLE_WORD.fullmatch(each)} | strings
    pieces, position = list[str](), 0
    for number, quote in enumerate(_QUOTE_START.finditer(message) if sources else ()):
        begin = quote.end()
        if number >= _MAX_QUOTATIONS and begin > position:
            pieces += (message[position:begin], _MASK)
            position = len(message)
            break
        end = begin + _quoted_length(message[begin:], sources) if begin > position else begin
        if end - begin >= _MIN_FRAGMENT_LENGTH:
            pieces += (message[position:begin], _MASK)
            position = end
    return redact_secrets(
        "".join((*pieces, message[position:])), {each for each in fragments if len(each) >= _MIN_FRAGMENT_LENGTH}
    )


def _quoted_length(quoted: str, sources: Collection[str]) -> int:
    """Return the length of the longest prefix of `quoted` that occurs in a source, cut at a word boundary."""
    length = bisect_left(range(1, len(quoted) + 1), True, key=lambda n: all(quoted[:n] not in each for each in sources))
    rest = re.match(r"\w*", quoted[length:])
    return len(re.sub(r"\b\w+\Z", "", quoted[:length])) if rest and rest[0] else length


def redact_secret_fragments(message: str, secrets: Collection[str]) -> str:
    """Mask the secrets in a message, and the parts of them that it quotes, for a server that truncates its input.

    An ordinary word of the message stays, because masking it would reveal that the secret contains it.
    """

    def mask(word: re.Match[str]) -> str:
        part = word[0].strip(".,:;[]()`")
        if len(part) < _MIN_FRAGMENT_LENGTH or not any(part in each for each in secrets):
            return word[0]
        if _ORDINARY_WORD.fullmatch(word[0]) and not _is_quoted(word, secrets):
            return word[0]
        return _MASK

    pieces = _FIXED_SENTENCES.split(redact_secrets(message, secrets))
    pieces[::2] = [_WORD.sub(mask, each) for each in pieces[::2]]
    return "".join(pieces)


def _is_quoted(word: re.Match[str], secrets: Collection[str]) -> bool:
    """Return True if a word is next to a quote character, or if a secret also has the text on one side of it."""
    before = word.string[max(word.start() - _MIN_FRAGMENT_LENGTH, 0) : word.start()]
    after = word.string[word.end() : word.end() + _MIN_FRAGMENT_LENGTH]
    if before.endswith(("'", '"')) or after.startswith(("'", '"')):
        return True
    phrases = {re.split("['\"[]", before)[-1] + word[0], word[0] + re.split("['\".]", after)[0]}
    return any(phrase in secret for phrase in phrases if phrase.strip() != word[0] for secret in secrets)
