"""Object type declarations. To add a type, add a module that defines `TYPE` to this package."""

import importlib
import pkgutil
from functools import cache

from freehold_devstack.snowflake.object_type import ObjectType
from freehold_devstack.snowflake.object_types import Types


@cache
def load() -> Types:
    """Return all declared types by kind."""
    modules = (importlib.import_module(f"{__name__}.{module.name}") for module in pkgutil.iter_modules(__path__))
    declared: list[ObjectType] = [module.TYPE for module in modules]
    return Types(declared)
