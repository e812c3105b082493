"""Object type declarations. To add a type, add a module that defines `TYPE` to this package."""

import importlib
import pkgutil
from functools import cache

from freehold_devstack.snowflake.object_type import ObjectType
from freehold_devstack.snowflake.object_types import TypeRegistry


@cache
def load() -> TypeRegistry:
    """Return all declared types by kind."""
    modules = (importlib.import_module(f"{__name__}.{module.name}") for module in pkgutil.iter_modules(__path__))
    declared: list[ObjectType] = [module.TYPE for module in modules]
    return TypeRegistry(declared)
