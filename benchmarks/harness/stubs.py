"""Runs the schema controller with 90 kinds: the real kinds, plus renamed copies of them."""

from __future__ import annotations

import importlib
from dataclasses import replace
from itertools import cycle
from typing import cast

from pydantic import create_model

from freehold.snowflake.kinds import registry
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.spec import SnowflakeSpec

KIND_COUNT = 90


def _stub(number: int, kind: Kind) -> Kind:
    spec = create_model(f"Stub{number}Spec", __base__=kind.spec, __doc__=kind.spec.__doc__)
    return replace(kind, spec=cast("type[SnowflakeSpec]", spec), short_names=())


STUBS = tuple(map(_stub, range(KIND_COUNT - len(registry.KINDS)), cycle(registry.KINDS.values())))

if __name__ == "__main__":
    # Must run before the controller's modules import KINDS.
    registry.KINDS = {**registry.KINDS, **{kind.name: kind for kind in STUBS}}
    importlib.import_module("freehold_controllers.snowflake.main").schema_main()
