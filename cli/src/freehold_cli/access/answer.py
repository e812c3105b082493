"""The answers of `freehold access`, each as a tree and as a JSON document."""

from __future__ import annotations

from collections import defaultdict, deque
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from freehold.base.identifiers import qualified_as_needed
from freehold.kube.errors import Forbidden
from freehold.snowflake.access.coverage import Coverage
from freehold.snowflake.access.held import PUBLIC, HeldGrant, Principal
from freehold.snowflake.sql.securables import SECURABLES
from freehold_cli import console
from freehold_cli.access.hierarchy import Reach, Readers, read_reach, read_readers
from freehold_cli.access.tree import Label, Node
from freehold_cli.importers.access.account import AccountGrants
from freehold_cli.importers.access.listing import GrantReader
from freehold_cli.importers.inventory import Inventory
from freehold_cli.importers.reader import Progress
from freehold_cli.login.claims import read_claims
from freehold_cli.login.progress import show_progress
from freehold_cli.login.session import Login

_MAX_LISTED_OBJECTS = 3
"""More objects of one container with the same privileges are counted instead of listed."""
_SEE_ABOVE = "(expanded elsewhere)", "dim"


@dataclass(frozen=True)
class Answer:
    """`problems` has one sentence for each listing that is incomplete."""

    tree: Node
    document: dict[str, Any]
    problems: Sequence[str]


@dataclass(frozen=True)
class _Sources:
    """The origin of each grant. `coverage` is None if the claims cannot be read."""

    coverage: Coverage | None

    def _status(self, held: HeldGrant) -> str:
        return "built-in" if held.built_in else "unmanaged" if self.coverage else "unknown"

    def label(self, held: HeldGrant) -> tuple[str, str]:
        if holders := self.coverage.holders(held) if self.coverage else ():
            return f"[{', '.join(map(str, holders))}]", "green"
        status = self._status(held)
        return "" if status == "unknown" else f"[{status}]", "dim" if held.built_in else "yellow"

    def to_json(self, held: HeldGrant) -> dict[str, Any]:
        holders = self.coverage.holders(held) if self.coverage else ()
        resources = [{"kind": each.kind, "namespace": each.namespace, "name": each.name} for each in holders]
        return {**held.to_json(), "status": "managed" if holders else self._status(held), "resources": resources}


async def for_principal(login: Login, name: tuple[str, ...], *, is_user: bool, expand: bool) -> Answer:
    """Return what a user or role can reach. Exit if it is not found."""
    subject = Principal("USER", name) if is_user else Principal.role(name)
    with show_progress() as progress:
        reach = await read_reach(account := _account(login, progress), subject)
    _require_visible(login, account, f"grants to {subject}", str(subject))
    sources, grants = await _read_sources(login), _sorted(reach.graph.grants)
    document = {
        "subject": subject.to_json(),
        "roles": [sources.to_json(each) for each in grants if each.granted_role],
        "privileges": [
            {**sources.to_json(each), "missingContainers": reach.missing_containers(each)}
            for each in grants
            if not each.granted_role
        ],
        "incomplete": account.reader.problems,
    }
    return Answer(_reach_tree(reach, sources, expand=expand), document, account.reader.problems)


async def for_table(login: Login, name: tuple[str, ...], *, expand: bool) -> Answer:
    """Return who can read a table or view. Exit if it is not found."""
    table = f"TABLE {qualified_as_needed(name)}"
    with show_progress() as progress:
        readers = await read_readers(account := _account(login, progress), name)
    _require_visible(login, account, f"grants on {table}", table)
    sources, principals = await _read_sources(login), sorted(readers.with_privilege)
    document = {
        "subject": {"type": "TABLE", "name": qualified_as_needed(name)},
        "readers": [
            {**each.to_json(), "needsSecondaryRoles": readers.needs_secondary_roles(each)}
            for each in principals
            if not readers.missing_containers(each)
        ],
        "blocked": [
            {**each.to_json(), "missingContainers": missing}
            for each in principals
            if (missing := readers.missing_containers(each))
        ],
        "roles": [sources.to_json(each) for role in principals for each in _sorted(readers.members_of(role))],
        "privileges": [sources.to_json(each) for each in _sorted((*readers.direct, *readers.container_grants))],
        "incomplete": account.reader.problems,
    }
    return Answer(_readers_tree(readers, sources, expand=expand), document, account.reader.problems)


def _account(login: Login, progress: Progress) -> AccountGrants:
    listing = GrantReader(login.reader.query, login.reader.session.role)
    return AccountGrants(listing, Inventory(login.reader, progress), progress)


def _require_visible(login: Login, account: AccountGrants, listing: str, subject: str) -> None:
    if listing in account.reader.hidden:
        raise console.fail(
            f"{subject} does not exist, or role {login.reader.session.role} cannot see its grants; check the name, or "
            "use --login-role with a role that has MANAGE GRANTS"
        )


async def _read_sources(login: Login) -> _Sources:
    try:
        if login.cluster:
            return _Sources(Coverage(await read_claims(login)))
        reason = "no cluster with Freehold was found; check --context"
    except Forbidden:
        reason = "you may not list claims; ask for the ClusterRole freehold-claims-view"
    console.warning(f"the resources that select the grants are not shown, because {reason}")
    return _Sources(None)


def _sorted(grants: Iterable[HeldGrant]) -> list[HeldGrant]:
    return sorted(grants, key=lambda each: each.sort_key)


def _no_privilege_on(containers: Sequence[str]) -> tuple[str, str]:
    return f"(unusable: no privilege on {' and '.join(containers)})" if containers else "", "red"


def _reach_tree(reach: Reach, sources: _Sources, *, expand: bool) -> Node:
    """Build the tree breadth first, so that each role is expanded once, on a shortest path."""
    root = Node(((str(reach.subject), "bold"),))
    queue, seen = deque([(reach.subject, root)]), {reach.subject}
    while queue:
        grantee, node = queue.popleft()
        grants = _sorted(reach.graph.grants_to(grantee))
        built_in = [each for each in grants if each.built_in] if grantee == PUBLIC and not expand else []
        if len(built_in) > _MAX_LISTED_OBJECTS:
            node.add((f"{len(built_in):,} grants", ""), sources.label(built_in[0]))
            grants = [each for each in grants if not each.built_in]
        for label in _privilege_labels((each for each in grants if not each.granted_role), reach, sources, expand):
            node.add(*label)
        for held in grants:
            if not (role := held.granted_role):
                continue
            if role in seen:
                node.add((str(role), "bold"), sources.label(held), _SEE_ABOVE)
            else:
                seen.add(role)
                queue.append((role, node.add((str(role), "bold"), sources.label(held))))
    return root


def _privilege_labels(grants: Iterable[HeldGrant], reach: Reach, sources: _Sources, expand: bool) -> Iterator[Label]:
    """Yield one label for each object and source, or for all such objects of a container."""
    by_object: defaultdict[tuple[HeldGrant, Label], list[str]] = defaultdict(list)
    for held in grants:
        target = held.without_privilege
        by_object[target, (sources.label(held), _no_privilege_on(reach.missing_containers(held)))].append(
            held.grant.privilege
        )
    similar: defaultdict[tuple[HeldGrant, str, Label], list[str]] = defaultdict(list)
    for (target, remarks), privileges in by_object.items():
        grant = target.grant
        is_counted = grant.parts[1:] and not (expand or grant.future)
        group = target._replace(grant=grant._replace(parts=grant.parts[:-1], arguments=None)) if is_counted else target
        similar[group, ", ".join(privileges), remarks].append(target.securable)
    for (group, listed, remarks), names in similar.items():
        option = " with grant option" if group.grant_option else ""
        if len(names) > _MAX_LISTED_OBJECTS:
            names[:] = [f"{len(names):,} {SECURABLES[group.grant.type].plural.lower()} in {group.object_name}"]
        yield from (((f"{listed} on {each}{option}", ""), *remarks) for each in names)


def _readers_tree(readers: Readers, sources: _Sources, *, expand: bool) -> Node:
    """Build the tree breadth first, so that each role is expanded once, on a shortest path."""
    object_type = next((each.grant.type for each in readers.direct if each.grant.parts == readers.table), "TABLE")
    root = Node(((f"{object_type} {qualified_as_needed(readers.table)}", "bold"),))
    queue, seen = deque((each, root) for each in _sorted(readers.direct)), set[Principal]()
    while queue:
        held, parent = queue.popleft()
        grantee, members = held.grantee, _sorted(readers.members_of(held.grantee))
        name = f"{grantee} (every user and role)" if grantee == PUBLIC else str(grantee)
        node = parent.add(
            (name if held.granted_role else f"{held.grant.privilege} to {name}", "bold" if grantee.is_role else ""),
            sources.label(held),
            _no_privilege_on(readers.missing_containers(grantee)),
            ("(only with secondary roles)" if readers.needs_secondary_roles(grantee) else "", "yellow"),
            *([_SEE_ABOVE] if grantee in seen and members else []),
        )
        if grantee not in seen:
            seen.add(grantee)
            queue += ((each, node) for each in members)
    if expand:
        containers = root.add(("Privileges on the database and the schema", "bold"))
        for held in _sorted(readers.container_grants):
            containers.add((str(held), ""), sources.label(held))
    return root
