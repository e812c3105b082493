"""The files of `freehold init`, with the values that an import knows in place of their placeholders."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator
from pathlib import Path

from freehold import input_files
from freehold_cli.commands.importing.result import AccountFacts
from freehold_cli.commands.init.command import FILES, read_files
from freehold_cli.library.platform import DEFAULT_OUTPUT, DEFAULT_SOURCE
from freehold_cli.library.yaml_text import format_flow

DEFAULT_NAMESPACE = "data"
"""That of the files, and of the installation guide."""

_NAMESPACE_LINE = re.compile(r"^namespace: \S+", re.MULTILINE)
_FIRST_STEPS = "## First steps\n"
_AFTER_AN_IMPORT = """
`freehold import` wrote this repository. You need `kubectl`, and a cluster with Freehold and a ProviderConfig in the
namespace `data`. Run the SQL of `freehold import --preflight` as ACCOUNTADMIN, and let Freehold adopt the objects:

```sh
freehold apply
```

While `manifests/migration` exists, a deleted resource revokes and drops nothing, and a new file in `manifests/` must be
listed in `kustomization.yaml`. When all resources are Ready, take over in a commit of its own:

```sh
rm -r manifests/kustomization.yaml manifests/migration
freehold apply
```

`freehold import` adds what was made by hand since. To keep a member, name its role with `--role`.
To apply with Argo CD or Flux, use one of the files in `gitops/`.
"""


def is_example(text: str) -> bool:
    """Return True for the platform file of `freehold init`, in any namespace."""
    example = (FILES / DEFAULT_SOURCE).read_text(encoding="utf-8")
    return _NAMESPACE_LINE.sub("", text.replace("\r\n", "\n")) == _NAMESPACE_LINE.sub("", example)


def fill_in(
    root: Path, facts: AccountFacts, namespace: str | None, *, is_migrating: bool
) -> tuple[dict[str, str], list[str]]:
    """Return the files to write besides the platform file and its output, and the paths of those that are kept.

    A file that exists is kept, unless it is still as `freehold init` wrote it.
    """
    templates = read_files()
    del templates[DEFAULT_SOURCE.as_posix()], templates[DEFAULT_OUTPUT.as_posix()]
    filled = dict(templates)
    if is_migrating:
        before, _, section = filled["README.md"].partition(_FIRST_STEPS)
        filled["README.md"] = before + _FIRST_STEPS + _AFTER_AN_IMPORT + section[section.index("\n## ") :]
    for path, values in _find_values(facts, namespace or DEFAULT_NAMESPACE):
        for placeholder, value in values.items():
            filled[path] = filled[path].replace(placeholder, value)
    files, kept = {}, []
    for path, text in filled.items():
        if not os.path.lexists(root / path) or _has_text(root / path, templates[path]):
            files[path] = text
        elif not _has_text(root / path, text):
            kept.append(path)
    return files, kept


def fill_in_provider_config(facts: AccountFacts, namespace: str) -> str:
    """Return the example of a ProviderConfig for an account."""
    path = "manifests/providerconfig.yaml"
    text = (FILES / path).read_text(encoding="utf-8")
    for placeholder, value in dict(_find_values(facts, namespace))[path].items():
        text = text.replace(placeholder, value)
    return text


def _has_text(file: Path, text: str) -> bool:
    if file.is_symlink() or not file.is_file() or file.stat().st_size > 2 * len(text.encode()):
        return False
    return input_files.read_bytes(file, input_files.MANIFESTS).replace(b"\r\n", b"\n") == text.encode()


def _find_values(facts: AccountFacts, namespace: str) -> Iterator[tuple[str, dict[str, str]]]:
    """Yield the path of a file, and the text for each of its placeholders."""
    in_yaml = {f"amespace: {DEFAULT_NAMESPACE}": f"amespace: {format_flow(namespace)}"}
    yield "gitops/argocd.yaml", in_yaml
    yield "gitops/flux.yaml", in_yaml
    yield "README.md", {f"namespace `{DEFAULT_NAMESPACE}`": f"namespace `{namespace}`"}
    account = {"MYORG-MYACCOUNT": format_flow(facts.account)} if facts.account else {}
    role = {"role: FREEHOLD": f"role: {format_flow(facts.own_role)}"} if facts.own_role else {}
    yield "manifests/providerconfig.yaml", {**in_yaml, **account, **role, f"-n {DEFAULT_NAMESPACE}": f"-n {namespace}"}
    yield ".github/workflows/plan.yaml", account
    # GitHub evaluates expressions in a workflow, and a comment has a command for the shell.
    is_plain = re.fullmatch(r"[A-Z_][A-Z0-9_]*", facts.warehouse or "")
    warehouse = {"REPORTING": format_flow(facts.warehouse)} if is_plain else {}
    yield ".github/workflows/rules.yaml", {**warehouse, **account}
    rules = {}
    if facts.own_user:
        rules["users: [FREEHOLD]"] = f"users: {format_flow([facts.own_user])}"
        rules["FREEHOLD is Freehold's"] = f"{format_flow(facts.own_user)} is Freehold's"
    if facts.provisioner_roles:
        rules["# roles: [OKTA_PROVISIONER]"] = f"roles: {format_flow(sorted(facts.provisioner_roles))}"
    yield "rules.yaml", rules
