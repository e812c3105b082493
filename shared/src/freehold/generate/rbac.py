"""Derive RBAC rules and the webhook's resource list from the declared kinds.

The chart reads the result from one file and adds the rules for Secrets, Leases, Events and Namespaces.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from itertools import groupby
from operator import attrgetter
from typing import TypeVar

import yaml

from freehold.claims import CLAIM
from freehold.kinds.kind import Domain, Kind, parents_among
from freehold.kinds.resource import GroupResource, Resource
from freehold.kinds.utility.declaration import Declared, Utility

K = TypeVar("K", str, tuple[str, str])

GET = ("get",)
WATCH = ("list", "watch")
READ = (*GET, *WATCH)
PATCH = ("patch",)
MAKE = (*READ, "create", "patch", "delete")
EDIT = ("create", "update", "patch", "delete", "deletecollection")

WEBHOOK_ON_CLAIMS = ("get", "create", "update", "delete")
"""The webhook reads Claims only by name and deletes only those that the same request created."""

CONTROLLERS_ON_CLAIMS = (*READ, "create", "update", "delete")


@dataclass(frozen=True, slots=True)
class Rule:
    """An RBAC rule for one API group, optionally limited to the objects in `names`."""

    group: str
    resources: tuple[str, ...]
    verbs: tuple[str, ...]
    names: tuple[str, ...] = ()

    def manifest(self) -> dict[str, list[str]]:
        named = {"resourceNames": list(self.names)} if self.names else {}
        return {"apiGroups": [self.group], "resources": list(self.resources), **named, "verbs": list(self.verbs)}


def webhook(declared: Sequence[Declared], provider_config: Resource) -> tuple[Rule, ...]:
    """Return the webhook's rules: get all declared resources, watch parents and ProviderConfigs, and manage Claims."""
    kinds = [each for each in declared if isinstance(each, Kind)]
    return (
        *_rules(_paths(declared, provider_config), GET),
        *_rules(_paths(parents_among(kinds), provider_config), WATCH),
        *_rules([CLAIM.path], WEBHOOK_ON_CLAIMS),
    )


def controller(domain: Domain, declared: Sequence[Declared], provider_config: Resource) -> tuple[Rule, ...]:
    """Return the rules of a domain's controller.

    It reads the kinds that it depends on, patches the finalizers and status of its own kinds, and manages Claims.

    The account controller verifies ProviderConfigs. The other controllers count their DROPs in the ProviderConfig
    status, and an admission policy denies them the rest of it. A CRD is read before each DROP, because nothing is
    dropped while the CRD is being deleted. It is watched while it is missing, to detect its return.
    """
    own = [each.resource.path for each in declared if each.domain is domain]
    counted = [provider_config.path] if domain.reads(Domain.ACCOUNT) else []
    read = [*(each.resource.path for each in declared if domain.reads(each.domain)), *counted]
    definitions = tuple(sorted(path.definition for path in (*read, CLAIM.path)))
    if domain is Domain.ACCOUNT:
        own.append(provider_config.path)
    return (
        *_rules(read, READ),
        *_rules(own, PATCH),
        *_rules({*own, *counted}, PATCH, subresource="status"),
        # Required for blockOwnerDeletion if the API server enforces owner reference permissions.
        *_rules([each.resource.path for each in _making(declared, domain)], ("update",), subresource="finalizers"),
        Rule("apiextensions.k8s.io", ("customresourcedefinitions",), READ, definitions),
        *_rules([CLAIM.path], CONTROLLERS_ON_CLAIMS),
    )


def made(domain: Domain, declared: Sequence[Declared]) -> tuple[Rule, ...]:
    """Return the rules of a domain's controller for the child objects that it creates."""
    return _rules({path for each in _making(declared, domain) for path in each.makes}, MAKE)


def _making(declared: Iterable[Declared], domain: Domain) -> list[Utility]:
    return [each for each in declared if isinstance(each, Utility) and each.domain is domain and each.makes]


def people(declared: Sequence[Declared], provider_config: Resource) -> dict[str, tuple[Rule, ...]]:
    """Return the rules of the user-facing roles, by role name.

    `view`, `edit` and `admin` are for use in a namespace. They cannot edit privileged custom kinds, each of which has
    its own role. As for built-in kinds, `admin` equals `edit`, because a namespace admin is also a tenant. The Claim
    roles are cluster-wide.

    No role grants `*/status`, which distinguishes drift from a spec change, or lets users write Claims, which decide
    what is dropped. `claims-admin` can only release them.
    """
    privileged = [each for each in declared if isinstance(each, Utility) and each.privileged]
    common = [each for each in declared if each not in privileged]
    view = _rules(_paths(declared, provider_config), READ)
    edit = (*view, *_rules(_paths(common, provider_config), EDIT))
    return {
        "view": view,
        "edit": edit,
        "admin": edit,
        **{f"{each.resource.path.plural}-edit": _rules([each.resource.path], EDIT) for each in privileged},
        "claims-view": _rules([CLAIM.path], READ),
        "claims-admin": _rules([CLAIM.path], (*READ, "delete")),
    }


def permissions(declarations: Iterable[Declared], provider_config: Resource) -> str:
    """Return the YAML file that the chart reads.

    `admission` lists the resources that the webhook validates. Every other key names a process or a user-facing role
    and lists the rules of its ClusterRole.
    """
    declared = sorted(declarations, key=lambda each: each.name)
    domains = sorted({Domain.ACCOUNT, *(each.domain for each in declared)}, key=lambda domain: domain.value)
    roles = {"webhook": webhook(declared, provider_config)}
    roles |= {domain.value: controller(domain, declared, provider_config) for domain in domains}
    roles |= {f"{domain.value}-made": rules for domain in domains if (rules := made(domain, declared))}
    roles |= people(declared, provider_config)
    document = {
        "admission": [
            {
                "apiGroups": [group],
                "apiVersions": sorted({path.version for path in paths}),
                "resources": _plurals(paths),
                "scope": scope,
            }
            for (group, scope), paths in _grouped(_paths(declared, provider_config), _group_and_scope)
        ],
        **{role: [rule.manifest() for rule in rules] for role, rules in roles.items()},
    }
    return yaml.safe_dump(document, sort_keys=False, default_flow_style=None, width=120)


def _paths(declared: Iterable[Declared], provider_config: Resource) -> list[GroupResource]:
    return [*(each.resource.path for each in declared), provider_config.path]


def _rules(paths: Iterable[GroupResource], verbs: tuple[str, ...], *, subresource: str = "") -> tuple[Rule, ...]:
    suffix = f"/{subresource}" if subresource else ""
    return tuple(
        Rule(group, tuple(plural + suffix for plural in _plurals(members)), verbs)
        for group, members in _grouped(paths, attrgetter("group"))
    )


def _group_and_scope(path: GroupResource) -> tuple[str, str]:
    return path.group, "Namespaced" if path.namespaced else "Cluster"


def _grouped(paths: Iterable[GroupResource], by: Callable[[GroupResource], K]) -> list[tuple[K, list[GroupResource]]]:
    return [(key, list(members)) for key, members in groupby(sorted(paths, key=by), by)]


def _plurals(paths: Iterable[GroupResource]) -> list[str]:
    return sorted(path.plural for path in paths)
