"""`freehold doctor`: run health checks against an installation and print the findings."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import asdict
from functools import partial
from typing import Annotated, Any

import typer
from pydantic import ValidationError
from rich.table import Table
from rich.text import Text

from freehold.cli import console
from freehold.cli.cluster import Context, ask
from freehold.cli.doctor import admission, chart, members, resources
from freehold.cli.doctor.findings import Finding, Findings, Status
from freehold.cli.doctor.installation import Installation, installations
from freehold.kube.client import Kube
from freehold.kube.errors import ApiError, Forbidden
from freehold.resolve import describe

Check = Callable[[Installation], Findings]
Report = Mapping[str, Sequence[Finding]]
"""Findings by check name."""

_STYLES = {Status.OK: "green", Status.WARNING: "yellow", Status.ERROR: "bold red", Status.UNKNOWN: "magenta"}


def doctor(
    namespace: Annotated[
        str | None, typer.Option("--namespace", "-n", help="Namespace of the release; by default it is looked for.")
    ] = None,
    provider: Annotated[
        str | None, typer.Option(metavar="NAMESPACE/NAME", help="Check the privileges of this ProviderConfig alone.")
    ] = None,
    output: console.Output = console.Format.TABLE,
    context: Context = None,
) -> None:
    """Check a live installation, and say what to do about whatever is wrong.

    Nothing is changed. Exits with 1 when a check finds an error, and with 2 when no installation can be reached.
    """
    checks: Mapping[str, Check] = {
        "deployments": chart.deployments,
        "crds": chart.definitions,
        "rbac": chart.permissions,
        "certificates": admission.certificates,
        "webhook": admission.webhook,
        "policies": admission.policies,
        "leases": members.leases,
        "clock": members.clocks,
        "providers": resources.providers,
        "privileges": partial(_privileges, only=provider),
        "resources": resources.resources,
        "claims": resources.claims,
    }

    async def question(kube: Kube) -> tuple[Installation, Report]:
        found = _the_one(await installations(kube, namespace))
        return found, {name: await _run(name, check, found) for name, check in checks.items()}

    installation, report = ask(question, context)
    counts = Counter(each.status for findings in report.values() for each in findings)
    if output is console.Format.JSON:
        console.json({"healthy": not counts[Status.ERROR], **_document(installation, report)})
    else:
        _show(installation, report, counts)
    raise typer.Exit(console.FAILED if counts[Status.ERROR] else 0)


def _the_one(found: Sequence[Installation]) -> Installation:
    if not found:
        raise console.fail("no Deployment of Freehold was found: name another --namespace or --context", console.USAGE)
    if len(found) > 1:
        where = ", ".join(each.namespace for each in found)
        raise console.fail(f"Freehold is installed in {where}: choose one with --namespace", console.USAGE)
    return found[0]


async def _run(name: str, check: Check, installation: Installation) -> Sequence[Finding]:
    """Run one check. A check that cannot run yields an UNKNOWN finding, so the other checks continue."""
    try:
        with console.err.status(f"checking {name}"):
            return [each async for each in check(installation)]
    except ApiError as error:
        remedy = "run this as a cluster administrator" if isinstance(error, Forbidden) else "fix the errors, try again"
        return [Finding(Status.UNKNOWN, f"not checked: {error}", remedy)]
    except ValidationError as error:
        return [Finding(Status.UNKNOWN, f"not checked: {describe(error)}", "use the installation's version")]


async def _privileges(installation: Installation, only: str | None) -> Findings:
    try:
        # The Snowflake driver is an optional dependency of the CLI.
        from freehold.cli.doctor.privileges import privileges  # noqa: PLC0415
    except ImportError:
        yield Finding(Status.UNKNOWN, "Snowflake's driver is missing", "install this command with the extra snowflake")
        return
    async for each in privileges(installation, only):
        yield each


def _document(installation: Installation, report: Report) -> Mapping[str, Any]:
    containers = {each: installation.pod(each)["containers"][0] for each in installation.deployments}
    return {
        "time": installation.kube.server_time,
        "namespace": installation.namespace,
        "name": installation.name,
        "version": installation.version,
        # Omit the environment, which may contain a proxy password.
        "components": {name: {"image": each["image"], "args": each.get("args")} for name, each in containers.items()},
        "findings": [{"check": check, **asdict(each)} for check, findings in report.items() for each in findings],
    }


def _show(installation: Installation, report: Report, counts: Mapping[Status, int]) -> None:
    table = Table.grid(padding=(0, 2))
    table.add_column(style="bold", no_wrap=True)
    table.add_column(no_wrap=True)
    table.add_column(overflow="fold")
    for check, findings in report.items():
        for index, each in enumerate(findings):
            table.add_row(
                "" if index else check, Text(each.status, _STYLES[each.status]), Text(console.printable(each.message))
            )
            if each.remedy:
                table.add_row("", "", Text(f"→ {console.printable(each.remedy)}", "cyan"))
    console.out.print(Text(f"Freehold {installation.version} in namespace {installation.namespace}\n", "bold"))
    console.out.print(table, soft_wrap=False)
    console.out.line()
    console.out.print(
        Text(", ").join(Text(f"{each}: {counts[each]}", _STYLES[each]) for each in Status if counts[each])
    )
