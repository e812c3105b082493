"""Parts that the kinds of security integrations share.

SHOW prints the subtype in its `type` column, as in `SCIM - OKTA`. ALTER can unset only a few properties. The others
are set to their defaults, or cannot be removed at all.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Annotated, Any, Unpack

from pydantic import Field

from freehold.api.text import Text
from freehold.snowflake.kinds.common.integrations import integration_type
from freehold.snowflake.model.codecs import OptionalString, StringSet
from freehold.snowflake.model.fields import Options, described
from freehold.snowflake.model.observation import UNKNOWN
from freehold.snowflake.model.property import KEEP

SECURITY_INTEGRATION = integration_type("SECURITY")

Value = Annotated[Text, Field(min_length=1, max_length=2048)]
Url = Annotated[Text, Field(max_length=2048, pattern=r"^https?://\S+$")]


def mandatory(keyword: str, **options: Unpack[Options]) -> Any:
    """Declare a property that every integration of the type has. It is required unless it has a `default`."""
    options.setdefault("required", "default" not in options)
    return described(keyword, missing=UNKNOWN, **options | Options(reset=KEEP))


def irremovable(keyword: str, **options: Unpack[Options]) -> Any:
    """Declare an optional property that ALTER can set and change. Its removal requires recreation."""
    options.setdefault("codec", OptionalString())
    return described(keyword, **options | Options(recreate_when=lambda _old, new: new is None))


@dataclass(frozen=True)
class PrintedList(StringSet):
    """A set of strings that DESCRIBE prints with commas, also if the items contain commas.

    Attributes:
        bracketed: A list that is not empty is printed as `[a, b]`.
        quoted: The items are printed in single quotes.
    """

    bracketed: bool = False
    quoted: bool = False

    def read(self, raw: object) -> Any:
        text = str(raw or "")
        if self.bracketed and text and text[0] + text[-1] != "[]":
            return UNKNOWN
        return tuple(sorted(self.pieces([text[1:-1] if self.bracketed or text == "[]" else text])))

    def matches(self, desired: Any, observed: Any) -> bool:
        return self.pieces(desired) == set(observed)

    def pieces(self, items: Iterable[str]) -> set[str]:
        """Return the parts between the commas of the items."""
        unquoted = (item.replace("'", "") if self.quoted else item for item in items)
        return {part.strip() for item in unquoted for part in item.split(",")} - {""}
