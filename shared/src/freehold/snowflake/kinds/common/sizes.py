"""Warehouse sizes and their canonical spellings.

SHOW prints `2X-Large`, while DDL accepts `XXLARGE`, `X2LARGE` and `'2X-LARGE'` (see "CREATE WAREHOUSE"). Snowflake
rejects `2XLARGE`, but Freehold accepts it because other tools do.
"""

from __future__ import annotations

from typing import Literal, get_args

from freehold.snowflake.model.codecs import Choice

ServerlessSize = Literal[
    "XSMALL", "SMALL", "MEDIUM", "LARGE", "XLARGE", "XXLARGE",
    "X-Small", "Small", "Medium", "Large", "X-Large", "2X-Large",
    "X-SMALL", "X-LARGE", "2X-LARGE", "X2LARGE", "2XLARGE",
]  # fmt: skip
"""Sizes of serverless tasks, up to XXLARGE (see "Introduction to tasks")."""

Size = Literal[
    ServerlessSize, "XXXLARGE", "X4LARGE", "X5LARGE", "X6LARGE",
    "3X-Large", "4X-Large", "5X-Large", "6X-Large",
    "3X-LARGE", "4X-LARGE", "5X-LARGE", "6X-LARGE", "X3LARGE",
    "3XLARGE", "4XLARGE", "5XLARGE", "6XLARGE",
]  # fmt: skip

ORDER = ("XSMALL", "SMALL", "MEDIUM", "LARGE", "XLARGE", "XXLARGE", "XXXLARGE", "X4LARGE", "X5LARGE", "X6LARGE")
"""All sizes in ascending order. Each is twice as large as the previous size."""

SIZE = Choice(
    spellings={
        "X-SMALL": "XSMALL",
        "X-LARGE": "XLARGE",
        "X2LARGE": "XXLARGE",
        "2X-LARGE": "XXLARGE",
        "2XLARGE": "XXLARGE",
        "X3LARGE": "XXXLARGE",
        "3X-LARGE": "XXXLARGE",
        "3XLARGE": "XXXLARGE",
        **{f"{n}X-LARGE": f"X{n}LARGE" for n in (4, 5, 6)},
        **{f"{n}XLARGE": f"X{n}LARGE" for n in (4, 5, 6)},
    }
)
"""Codec for sizes, which are rendered as string literals."""


def rank(size: str) -> int:
    """Return the index in `ORDER` of a size in any spelling."""
    return ORDER.index(SIZE.canonical(size))


def spellings(*sizes: str) -> list[str]:
    """Return all spellings of the given canonical sizes."""
    return [each for each in get_args(Size) if SIZE.canonical(each) in sizes]
