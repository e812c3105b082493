"""`freehold claims`: list, inspect and release claims, and explain why a resource is denied."""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import datetime
from enum import StrEnum
from pathlib import Path
from typing import Annotated

import typer

from freehold.base.identity import HASH_LENGTH
from freehold.catalog.registry import CUSTOM_KINDS, DECLARED_KINDS, DeclaredKind
from freehold.catalog.resolve import resolve_holder
from freehold.claims.acquire import check_liveness
from freehold.claims.model import Claim, ClaimSpec
from freehold.claims.rules import GRACE_PERIOD, Liveness
from freehold.claims.store import ClaimStore
from freehold.cli import console
from freehold.cli.claim_search import (
    AccountOption,
    ClaimEntry,
    ClassOption,
    ObjectQuery,
    is_in_account,
    parse_object_query,
    print_claims,
    search_claims,
    with_liveness,
)
from freehold.cli.cluster import ContextOption, ListCache, run_in_cluster
from freehold.cli.console import EXIT_FAILURE, EXIT_USAGE, OutputFormat, OutputOption
from freehold.cli.explanation import ExplainRequest, Explanation, explain_resource
from freehold.cli.kinds import is_named, parse_kind
from freehold.cli.manifests import ManifestError, load_manifests, manifest_namespace
from freehold.kube.client import KubeClient
from freehold.kube.errors import Conflict
from freehold.snowflake.kinds.registry import KINDS

app = typer.Typer(
    name="claims", help="Who owns what, and why a resource is refused; see docs/guides/cli.md.", no_args_is_help=True
)

_CLAIM_NAME_PATTERN = re.compile(rf"[a-z2-7]{{{HASH_LENGTH}}}")


class OriginFilter(StrEnum):
    """Values of --origin: how the holder came to own the object."""

    CREATED = "created"
    ADOPTED = "adopted"
    NONE = "none"


ClaimArgument = Annotated[
    str, typer.Argument(metavar="CLAIM", help="Name of the claim, or of its object: DB.SCHEMA.TABLE.")
]


@app.command("list")
def list_(
    kind: Annotated[str | None, typer.Option(help="Only of holders of this kind; short names do.")] = None,
    namespace: Annotated[str | None, typer.Option("--namespace", "-n", help="Only of holders in it.")] = None,
    account: AccountOption = None,
    origin: Annotated[
        OriginFilter | None, typer.Option(help="Only with this proof of ownership, or with none.")
    ] = None,
    liveness: Annotated[
        list[Liveness] | None,
        typer.Option(help="Only those that are so, told by looking at every holder; may be given several times."),
    ] = None,
    output: OutputOption = OutputFormat.TABLE,
    context: ContextOption = None,
) -> None:
    """List claims, showing which resource owns which object."""
    holder_kind = parse_kind(kind).name if kind else None

    def matches(spec: ClaimSpec) -> bool:
        actual_origin = spec.ownership.origin if spec.ownership else OriginFilter.NONE
        return (
            holder_kind in (None, spec.holder.kind)
            and namespace in (None, spec.holder.namespace)
            and is_in_account(spec.identity, account)
            and origin in (None, actual_origin)
        )

    async def fetch(kube: KubeClient) -> tuple[list[ClaimEntry], datetime]:
        store = ClaimStore(kube, resolve_holder, get=ListCache(kube).get)
        claims = await search_claims(store, matches)
        if liveness:
            entries = [each for each in await with_liveness(store, claims) if each.liveness in liveness]
        else:
            entries = [ClaimEntry(claim) for claim in claims]
        return entries, store.now()

    entries, now = run_in_cluster(fetch, context)
    print_claims(entries, now, output)
    if not entries:
        raise console.fail("no claim matches")


@app.command()
def show(
    which: ClaimArgument,
    account: AccountOption = None,
    namespace_class: ClassOption = None,
    output: OutputOption = OutputFormat.TABLE,
    context: ContextOption = None,
) -> None:
    """Show the details of a claim and whether it is still in effect."""
    entry = _load_entry(_parse_claim_argument(which, account, namespace_class), context)
    if output is OutputFormat.JSON:
        console.print_json(entry.to_json())
    else:
        console.print_fields(_claim_details(entry))


@app.command()
def explain(
    kind: Annotated[str | None, typer.Argument(metavar="KIND", help="Kind of a resource; short names do.")] = None,
    name: Annotated[str | None, typer.Argument(metavar="[NAMESPACE/]NAME", help="The resource.")] = None,
    file: Annotated[
        Path | None, typer.Option("--filename", "-f", help="Manifests in place of a resource; - reads standard input.")
    ] = None,
    output: OutputOption = OutputFormat.TABLE,
    context: ContextOption = None,
) -> None:
    """Explain why a resource is or would be denied. Runs the admission checks without changing anything."""
    if file is not None and kind is None:
        requests = _requests_from_file(file)
    elif file is None and kind is not None and name is not None:
        requests = [_request_from_arguments(kind, name)]
    else:
        raise console.fail("name a KIND and a [NAMESPACE/]NAME, or a file of manifests with --filename", EXIT_USAGE)

    async def fetch(kube: KubeClient) -> list[Explanation]:
        store = ClaimStore(kube, resolve_holder)
        return [await explain_resource(store, each) for each in requests]

    explanations = run_in_cluster(fetch, context)
    if output is OutputFormat.JSON:
        console.print_json([each.to_json() for each in explanations])
    else:
        rows = [(str(each.request), line.verdict, line.why) for each in explanations for line in each.findings]
        console.print_table(("RESOURCE", "VERDICT", "WHY"), rows)
    raise typer.Exit(0 if all(each.accepted for each in explanations) else EXIT_FAILURE)


@app.command()
def release(
    which: ClaimArgument,
    account: AccountOption = None,
    namespace_class: ClassOption = None,
    yes: Annotated[bool, typer.Option("--yes", help="Don't ask for the object's name.")] = False,
    force: Annotated[bool, typer.Option("--force", help="Even though its holder lives, or may.")] = False,
    context: ContextOption = None,
) -> None:
    """Release a claim whose holder no longer exists. The object is not changed, and its next owner must adopt it."""
    entry = _load_entry(_parse_claim_argument(which, account, namespace_class), context)
    if entry.liveness is not Liveness.FREE and not force:
        raise console.fail(_format_release_denial(entry))
    console.print_fields(_claim_details(entry))
    for each in _release_warnings(entry):
        console.warning(each)
    fqn = console.escape_unprintable(entry.claim.spec.identity.fqn)
    if not yes and typer.prompt(f"Type {fqn} to release it") != fqn:
        raise console.fail("that is another name: nothing is released")

    async def delete_claim(kube: KubeClient) -> None:
        # The delete is conditional on the version we read, so a claim that was taken over or updated survives.
        await ClaimStore(kube, resolve_holder).delete(entry.claim)

    try:
        run_in_cluster(delete_claim, context, reraise=Conflict)
    except Conflict as error:
        raise console.fail("the claim was taken or changed meanwhile: nothing is released, look at it again") from error
    console.out.print(f"released {fqn}", markup=False)


def _parse_claim_argument(text: str, account: str | None, namespace_class: str | None) -> str | ObjectQuery:
    """Parse the CLAIM argument into a claim name or an object query."""
    return text if _CLAIM_NAME_PATTERN.fullmatch(text) else parse_object_query(text, account, namespace_class)


def _load_entry(query: str | ObjectQuery, context: str | None) -> ClaimEntry:
    """Find the one matching claim and check its liveness with live reads."""

    async def fetch(kube: KubeClient) -> ClaimEntry:
        store = ClaimStore(kube, resolve_holder)
        claim = await _find_one_claim(store, query)
        return ClaimEntry(claim, await check_liveness(store, claim))

    return run_in_cluster(fetch, context)


async def _find_one_claim(store: ClaimStore, query: str | ObjectQuery) -> Claim:
    if isinstance(query, str):
        claim = await store.read(query)
        claims = [claim] if claim else []
    else:
        claims = await search_claims(store, lambda spec: query.matches(spec.identity))
    if not claims:
        raise console.fail("there is no such claim: freehold claims list shows those there are")
    if len(claims) > 1:
        identities = (claim.spec.identity for claim in claims)
        listed = ", ".join(f"{each.namespace_class} {each.fqn} in {each.account.name}" for each in identities)
        remedy = "say which by --account, --class or argument types"
        raise console.fail(f"several claims are of that name, {remedy}: {listed}", EXIT_USAGE)
    return claims[0]


def _requests_from_file(file: Path) -> list[ExplainRequest]:
    try:
        manifests = load_manifests([file], *(each.resource for each in CUSTOM_KINDS.values()))
    except ManifestError as error:
        raise console.fail(str(error), EXIT_USAGE) from error
    if not manifests:
        raise console.fail(f"{file}: no manifest is of a kind that has an object ({', '.join(KINDS)})", EXIT_USAGE)
    return [
        ExplainRequest(
            DECLARED_KINDS[each["kind"]],
            manifest_namespace(each),
            each["metadata"]["name"],
            each.get("spec") or {},
            each["metadata"].get("annotations") or {},
        )
        for each in manifests
    ]


def _request_from_arguments(kind: str, qualified_name: str) -> ExplainRequest:
    namespace, _, name = qualified_name.rpartition("/")
    custom = (each for each in CUSTOM_KINDS.values() if is_named(each.resource, kind))
    found: DeclaredKind = next(custom, None) or parse_kind(kind)
    return ExplainRequest(found, (namespace or "default") if found.resource.path.namespaced else "", name)


def _claim_details(entry: ClaimEntry) -> list[tuple[str, str]]:
    """Return the details of a claim as (label, value) pairs."""
    spec = entry.claim.spec
    identity, proof, attempt = spec.identity, spec.ownership, spec.create_attempt
    details = [
        ("claim", entry.claim.name),
        ("object", identity.fqn),
        ("class", identity.namespace_class),
        ("account", f"{identity.account.name} ({identity.account.key})"),
        ("holder", str(spec.holder)),
        ("held since", str(entry.claim.held_since)),
        ("liveness", entry.liveness.value if entry.liveness else ""),
        ("ownership", f"{proof.origin} at {proof.time} by role {proof.role}" if proof else "none"),
    ]
    if proof:
        details.append(("created on", str(proof.created_on)))
    if attempt:
        unknown = f", outcome unknown since {attempt.pending_since}" if attempt.pending_since else ""
        details.append(("attempts", f"{attempt.attempt}, the last one {attempt.outcome}{unknown}"))
    if spec.intent:
        details.append(("intent", f"{spec.intent.statement} of the object created on {spec.intent.created_on}"))
    return details


def _format_release_denial(entry: ClaimEntry) -> str:
    """Format the reason that a claim cannot be released without --force."""
    holder = entry.claim.spec.holder
    if entry.liveness is Liveness.LIVE:
        return (
            f"the claim is live: delete {holder}, whose deletionPolicy says what becomes of the object, or say "
            f"--force. Where that resource is gone already, try again {GRACE_PERIOD.seconds} s after the claim was taken: "
            "until then it may be on its way"
        )
    return (
        f"it isn't known whether {holder} still stands for the object: see to it that you may read that resource, its "
        "ProviderConfig and its parents, or say --force"
    )


def _release_warnings(entry: ClaimEntry) -> Iterator[str]:
    """Yield warnings about the consequences of releasing a claim."""
    spec = entry.claim.spec
    if entry.liveness is not Liveness.FREE:
        yield f"{spec.holder} loses the object, and has to adopt it to have it back"
    if spec.ownership:
        yield "the proof of ownership goes: the object stays in Snowflake, and whoever applies it next has to adopt it"
    if spec.in_flight:
        yield "a statement about the object is under way, or its outcome isn't known: look at the object yourself"
