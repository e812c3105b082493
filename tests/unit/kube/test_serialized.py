"""What is applied is read as YAML, whatever characters Snowflake has put into it."""

import yaml

from freehold.kube.text import serialize_body


def test_every_character_is_read_as_it_was_meant() -> None:
    body = {"text": "".join(f"{chr(each)} " for each in (*range(0xD800), *range(0xE000, 0x10010)))}
    assert yaml.load(serialize_body(body, "application/apply-patch+yaml"), yaml.CSafeLoader) == body
