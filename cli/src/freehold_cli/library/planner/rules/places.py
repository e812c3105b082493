"""The patterns of the rules that a database, a schema or an object is relevant to. Pure."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable

from freehold.api.access import matches
from freehold_cli.library.rules.file import Pattern
from freehold_cli.library.rules.privileges import is_protected
from freehold_cli.library.views import Parts, ViewDependencies


class ProtectedPlaces:
    """An index of the protected objects, of the views that read them, and of the containers of both.

    Attributes:
        views: The dependencies of all views.
        sources: The names of the protected objects that a view names.
    """

    def __init__(self, patterns: Iterable[Pattern], views: ViewDependencies) -> None:
        self.views = views
        self._matches: dict[Parts, list[Pattern]] = {(): sorted(set(patterns))}
        sources = defaultdict[Pattern, set[Parts]](set)
        for _, source in views.edges:
            for pattern in self._matching(source[:3]):
                sources[pattern].add(source)
        self.sources = {source[:3] for keys in sources.values() for source in keys}
        self._through_views = defaultdict[Parts, set[Pattern]](set)
        for pattern, keys in sources.items():
            for place in {view.parts[:depth] for view in views.views_on(keys) for depth in (1, 2, 3)}:
                self._through_views[place].add(pattern)

    def patterns_at(self, place: Parts) -> set[Pattern]:
        """Return the patterns whose objects can be reached through an object, or through those in a container."""
        return {*self._matching(place[:3]), *self._through_views.get(place, ())}

    def _matching(self, parts: Parts) -> list[Pattern]:
        """Return the patterns that match a name. Only those that match its container are compared."""
        if parts not in self._matches:
            found = [pattern for pattern in self._matching(parts[:-1]) if matches(pattern[len(parts) - 1], parts[-1])]
            self._matches[parts] = found if is_protected(found, parts) else []
        return self._matches[parts]
