"""The top-level `defaults` of a platform file. Unlike the built-in defaults, they count as written in each entry."""

from __future__ import annotations

from dataclasses import dataclass, replace

from freehold_cli.library.platform.environments import Entry, Environments
from freehold_cli.library.yaml_nodes import Node, overlay


@dataclass(frozen=True)
class Defaults:
    """The defaults of each section. They may have `<env>`, which is that of the entry that gets them."""

    sections: Node
    environments: Environments

    def add_to(self, entry: Entry, section: str) -> Entry:
        """Return an entry with the defaults of its section, unless it has `defaults: false`."""
        defaults = self.sections.get(section)
        if entry.is_existing:
            defaults = defaults.at({key: child for key, child in defaults.fields.items() if key == "types"})
        if not defaults.fields or entry.node.get("defaults").value is False:
            return entry
        return replace(entry, node=self.environments.expand(overlay(defaults, entry.node), entry.environment))
