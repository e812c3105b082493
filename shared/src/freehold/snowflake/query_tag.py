from __future__ import annotations

import json
from dataclasses import asdict, dataclass

from freehold import tenure


@dataclass(frozen=True, slots=True)
class QueryTag:
    """Identifies the resource behind a statement in Snowflake's query history."""

    kind: str
    namespace: str
    name: str
    uid: str

    def text(self, installation: str, added: str = "") -> str:
        """Return the tag as JSON with the current shard and epoch. It fits the 2000-character limit of QUERY_TAG.

        Args:
            installation: Installation ID.
            custom_text: Text from the ProviderConfig. At most 1000 characters, none of which need JSON escaping.
        """
        held = tenure.present()
        return _json({"freehold": installation, **asdict(self), **(asdict(held) if held else {})}, added)


def session_tag(installation: str, added: str = "") -> str:
    """Return the tag for statements that belong to no resource. See `QueryTag.render` for the arguments."""
    return _json({"freehold": installation}, added)


def _json(fields: dict[str, object], added: str) -> str:
    if added:
        fields = {**fields, "text": added}
    return json.dumps(fields, separators=(",", ":"), ensure_ascii=False)
