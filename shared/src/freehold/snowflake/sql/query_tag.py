from __future__ import annotations

import json
from dataclasses import asdict, dataclass

from freehold.base import context


@dataclass(frozen=True, slots=True)
class QueryTag:
    """Identifies the resource behind a statement in Snowflake's query history."""

    kind: str
    namespace: str
    name: str
    uid: str

    def render(self, installation: str, custom_text: str = "") -> str:
        """Return the tag as JSON with the current shard and epoch. It fits the 2000-character limit of QUERY_TAG.

        Args:
            installation: Installation ID.
            custom_text: Text from the ProviderConfig. At most 1000 characters, none of which need JSON escaping.
        """
        token = context.current_fencing_token()
        return _encode_tag({"freehold": installation, **asdict(self), **(asdict(token) if token else {})}, custom_text)


def session_tag(installation: str, custom_text: str = "") -> str:
    """Return the tag for statements that belong to no resource. See `QueryTag.render` for the arguments."""
    return _encode_tag({"freehold": installation}, custom_text)


def _encode_tag(fields: dict[str, object], custom_text: str) -> str:
    if custom_text:
        fields = {**fields, "text": custom_text}
    return json.dumps(fields, separators=(",", ":"), ensure_ascii=False)
