"""The roles that would revoke their undeclared members, if the component of an import did not make them only report."""

from __future__ import annotations

from pathlib import Path

from freehold.kube.objects import Key
from freehold_cli.library.manifests.documents import load_documents
from freehold_cli.library.manifests.files import find_inputs
from freehold_cli.library.manifests.migration import with_settings
from freehold_cli.library.manifests.repository import Repository
from freehold_cli.library.planning.apply_set import Inventory


def find_roles_before_take_over(repository: Repository, inventory: Inventory, *, recursive: bool) -> set[Key]:
    """Return the roles that have `members: Revoke` in their files, and `Report` from the component.

    A leaver whose line is deleted between the import and the first apply is such a member, and keeps the role.
    """
    reporting = {}
    for ref, manifest in inventory.manifests.items():
        match manifest:
            case {"spec": {"name": str(name), "undeclared": {"members": "Report"}} as spec} if ref.is_freehold:
                if with_settings(spec) == spec:
                    reporting[ref.key] = name
    if not reporting:
        return set()
    files = (file for file in find_inputs(repository.manifests, recursive=recursive) if isinstance(file, Path))
    revoking = set[tuple[str, str]]()
    for document, _ in (loaded for file in files for loaded in load_documents(file, errors=[])):
        match document:
            case {"kind": str(kind), "spec": {"name": str(name), "undeclared": {"members": "Revoke"}}}:
                revoking.add((kind, name))
    return {key for key, name in reporting.items() if (key.kind, name) in revoking}
