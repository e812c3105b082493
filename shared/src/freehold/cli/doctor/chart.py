from __future__ import annotations

import asyncio
from collections.abc import Iterator, Mapping
from importlib.metadata import version
from itertools import product

from freehold.claims import CLAIM
from freehold.cli.doctor.findings import Finding, Findings, Status, some
from freehold.cli.doctor.installation import DEPLOYMENTS, EMULATOR, REAPPLY, VERSION, WEBHOOK, Installation
from freehold.generate import rbac
from freehold.kinds.account.providerconfig import PROVIDER_CONFIG
from freehold.kinds.kind import Domain
from freehold.kinds.resource import GroupResource
from freehold.kube import reviews
from freehold.kube.conditions import established, serves
from freehold.kube.objects import DEFINITIONS, LEASES, Object
from freehold.resolve import live

_TOGETHER = 20

_MEMBERSHIP = rbac.Rule(LEASES.group, (LEASES.plural,), (*rbac.READ, "create", "update", "delete"))


async def deployments(installation: Installation) -> Findings:
    """Check that all replicas are ready and that the CLI version matches. Warn if the emulator is installed."""
    if (ours := version("freehold")) != installation.version:
        message = f"this command is of version {ours} and the installation of {installation.version}"
        yield Finding(Status.WARNING, message, "use the installation's version: CRDs and RBAC are judged by this one")
    kubectl = f"kubectl -n {installation.namespace}"
    for component, each in installation.deployments.items():
        ready, wanted = each.status.get("readyReplicas", 0), each.spec["replicas"]
        message = f"{each.name}: {ready} of {wanted} replicas ready"
        pods = f"{kubectl} describe pods -l app.kubernetes.io/component={component}"
        if not wanted:
            yield Finding(Status.WARNING, message, f"{kubectl} scale deployment/{each.name} --replicas=1")
        elif ready < wanted:
            yield Finding(Status.WARNING if ready else Status.ERROR, message, pods)
        elif each.status.get("unavailableReplicas"):
            yield Finding(Status.WARNING, f"{message}, and a rollout waits for a new pod", pods)
        else:
            yield Finding(Status.OK, message)
    for each in await installation.kube.list_all(DEPLOYMENTS, installation.namespace, label_selector=EMULATOR):
        message = f"{each.name} is a Snowflake emulator, which is not for production"
        yield Finding(Status.WARNING, message, "install production releases without emulator.enabled")


async def definitions(installation: Installation) -> Findings:
    """Check that every required CRD is served and has the version of the installation."""
    paths = [CLAIM.path, PROVIDER_CONFIG.path, *(each.resource.path for each in installation.enabled)]
    found = await asyncio.gather(*(live(installation.kube)(DEFINITIONS, "", path.definition) for path in paths))
    faults: dict[str, list[str]] = {}
    for path, each in zip(paths, found, strict=True):
        if fault := _fault(path, each, installation.version):
            faults.setdefault(fault, []).append(path.kind)
    for fault, kinds in faults.items():
        remedy = f"{REAPPLY}; with crds.enabled=false, upgrade freehold-crds or kubectl apply --server-side -f crds/"
        yield Finding(Status.ERROR, f"{fault}: {some(kinds)}", remedy)
    if not faults:
        yield Finding(Status.OK, f"all {len(paths)} are established and serve {CLAIM.path.version}")


async def permissions(installation: Installation) -> Findings:
    """Check that each service account has the RBAC permissions that the enabled kinds require."""
    limit = asyncio.Semaphore(_TOGETHER)

    async def refused(subject: reviews.Subject, request: Mapping[str, str]) -> str:
        async with limit:
            allowed = await reviews.may(installation.kube, subject, **request)
        return "" if allowed else "{verb} {resource}/{subresource}".format_map(request).rstrip("/")

    for component in installation.deployments:
        name = installation.pod(component)["serviceAccountName"]
        subject = reviews.service_account(installation.namespace, name)
        answers = await asyncio.gather(*(refused(subject, each) for each in _requests(installation, component)))
        if missing := set(filter(None, answers)):
            yield Finding(Status.ERROR, f"{name} may not {some(missing)}", REAPPLY)
        else:
            yield Finding(Status.OK, f"{name} has all {len(answers)} permissions that were checked")


def _fault(path: GroupResource, found: Object | None, wanted: str) -> str | None:
    if found is None:
        return "missing"
    if found.deleting:
        return "being deleted"
    if not established(found):
        return "not established"
    if not serves(found, path.version):
        return f"not serving {path.version}"
    installed = found.labels.get(VERSION, wanted)
    return None if installed == wanted else f"of version {installed}, not {wanted}"


def _requests(installation: Installation, component: str) -> Iterator[Mapping[str, str]]:
    for rule, namespace in _rules(installation, component):
        for full, verb, name in product(rule.resources, rule.verbs, rule.names[:1] or ("",)):
            resource, _, subresource = full.partition("/")
            where = {"namespace": namespace, "name": name}
            yield {"verb": verb, "group": rule.group, "resource": resource, "subresource": subresource, **where}


def _rules(installation: Installation, component: str) -> Iterator[tuple[rbac.Rule, str]]:
    """Yield each required rule with its namespace. An empty namespace means cluster-wide."""
    enabled = installation.enabled
    if component == WEBHOOK:
        yield from product(rbac.webhook(enabled, PROVIDER_CONFIG), [""])
        return
    yield from product(rbac.controller(Domain(component), enabled, PROVIDER_CONFIG), [""])
    yield from product(rbac.made(Domain(component), enabled), installation.option("watch-namespaces") or [""])
    yield _MEMBERSHIP, installation.namespace
