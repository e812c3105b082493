"""The options of `freehold plan`."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum
from pathlib import Path
from typing import Annotated

import typer

from freehold.snowflake.provider.hosts import DEFAULT_ALLOWED_HOSTS
from freehold_cli.library.options import (
    ACCOUNT,
    CONNECTION,
    OUTPUT,
    RULES,
    VERBOSE,
    AllowedHostsOption,
    ContextOption,
    EnvOption,
    InputOptions,
    NamespaceOption,
    NightlyOption,
    RecursiveOption,
)


class PlanFormat(StrEnum):
    """Output format of a plan."""

    TEXT = "text"
    JSON = "json"
    MARKDOWN = "markdown"


@dataclass(frozen=True)
class PlanOptions(InputOptions):
    """The options of `freehold plan`."""

    kustomizations: Annotated[
        list[Path] | None,
        typer.Option("--kustomize", "-k", metavar="PATH", help="Directory with a kustomization.yaml. Can be repeated."),
    ] = None
    recursive: RecursiveOption = False
    namespace: NamespaceOption = None
    env: EnvOption = None
    account: Annotated[str | None, ACCOUNT.option("Exit with 1 if the manifests or the login are of another.")] = None
    gated_accounts: Annotated[
        int | None,
        typer.Option(metavar="NUMBER", min=1, help="Exit with 1 if platform.yaml has more accounts than a gate plans."),
    ] = None
    output: Annotated[PlanFormat, OUTPUT.option()] = PlanFormat.TEXT
    prune: Annotated[
        bool,
        typer.Option(
            "--prune", help="Also plan the deletion of resources in the manifests' namespaces that have no manifest."
        ),
    ] = False
    selector: Annotated[
        str | None,
        typer.Option(
            "--selector",
            "-l",
            metavar="SELECTOR",
            help="Label selector for --prune. Without --namespace, it covers all namespaces.",
        ),
    ] = None
    base: Annotated[
        list[Path] | None,
        typer.Option(
            metavar="PATH|REVISION",
            help="Manifests of the target branch, as a path or a Git revision. What only they have is deleted. "
            "Without a cluster, they count as applied. Can be repeated.",
        ),
    ] = None
    plans_all: Annotated[
        bool, typer.Option("--all", help="Also plan the manifests that do not change, to find drift in the account.")
    ] = False
    connection: Annotated[str | None, CONNECTION.option("Without a kubeconfig, the default connection is used.")] = None
    fail_on: Annotated[
        list[str] | None,
        typer.Option(
            metavar="CLASSES",
            help="Exit with 3 if the plan has, or cannot rule out, one of these comma-separated classes: gains-access, "
            "loses-access, drops-data, removes-protection, raises-cost. Can be repeated.",
        ),
    ] = None
    rules: Annotated[Path | None, RULES.option("Exits with 1 if a gain of the plan breaks a rule.")] = None
    base_rules: Annotated[
        Path | None, typer.Option(metavar="FILE", help="Rules file of the target branch. Its rules apply too.")
    ] = None
    nightly: NightlyOption = None
    fail_on_unchecked: Annotated[
        bool,
        typer.Option(
            "--fail-on-unchecked", help="Exit with 3 if the rules cannot check a gain on a view, or a changed view."
        ),
    ] = False
    verbose: Annotated[bool, VERBOSE.option("Lists each privilege, and the warnings about unchanged resources.")] = (
        False
    )
    offline: Annotated[
        bool,
        typer.Option(
            "--offline", help="Print the SQL that creates all objects, without connecting to a cluster or account."
        ),
    ] = False
    allowed_hosts: AllowedHostsOption = DEFAULT_ALLOWED_HOSTS
    context: ContextOption = None

    @property
    def all_inputs(self) -> list[Path]:
        """The given paths and those of `--kustomize`."""
        return [*self.inputs, *(self.kustomizations or ())]
