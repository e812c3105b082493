"""The API server parses an apply patch as YAML, so it must be valid for any character that Snowflake returns."""

import yaml

from freehold.base.text import serialize_body


def test_apply_patch_round_trips_every_character() -> None:
    body = {"text": "".join(f"{chr(each)} " for each in (*range(0xD800), *range(0xE000, 0x10010)))}
    assert yaml.load(serialize_body(body, "application/apply-patch+yaml"), yaml.CSafeLoader) == body
