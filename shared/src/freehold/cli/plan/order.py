from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from graphlib import CycleError, TopologicalSorter

from freehold.kube.objects import Key


class DependencyCycleError(ValueError):
    """The resources in `members` depend on each other in a cycle."""

    def __init__(self, members: tuple[Key, ...]) -> None:
        cycle = " -> ".join(map(str, members))
        super().__init__(f"these resources wait for each other: {cycle}. Leave one of the references out")
        self.members = tuple(dict.fromkeys(members))


def topological_levels(dependencies: Mapping[Key, Iterable[Key]]) -> Iterator[tuple[Key, ...]]:
    """Yield resources in levels, each of which depends only on earlier levels.

    Args:
        dependencies: Dependencies of each resource. Those that are not keys of the mapping are ignored.

    Raises:
        DependencyCycleError: The dependencies contain a cycle.
    """
    sorter = TopologicalSorter(
        {key: [each for each in needed if each in dependencies and each != key] for key, needed in dependencies.items()}
    )
    try:
        sorter.prepare()
    except CycleError as error:
        raise DependencyCycleError(tuple(error.args[1])) from error
    while sorter.is_active():
        ready = sorter.get_ready()
        yield tuple(sorted(ready))
        sorter.done(*ready)
