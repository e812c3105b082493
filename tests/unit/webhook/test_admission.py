"""Tests for admission decisions, warnings and claim writes against an in-memory API server."""

from __future__ import annotations

import asyncio
from datetime import timedelta
from typing import Any

import pytest

from freehold import fingerprint
from freehold.claim_rules import GRACE_PERIOD
from freehold.claim_store import ClaimStore
from freehold.claims import CLAIM, ClaimSpec
from freehold.conflicts import OwnerDetail
from freehold.identity import Identity, Name
from freehold.kinds.account.providerconfig import CONFIRMED_UNTIL, PROVIDER_CONFIG
from freehold.kinds.registry import KINDS
from freehold.kinds.resource import ResourceType
from freehold.kube.errors import Unavailable
from freehold.kube.objects import NAMESPACES, Object
from freehold.metrics import REGISTRY
from freehold.resolve import live_getter
from freehold_webhook.admission import AdmissionValidator
from freehold_webhook.review import AdmissionRequest, AdmissionResult, Cause, Outcome
from tests.harness.memory import MemoryKube

ACCOUNT = {"key": "AWS_EU_CENTRAL_1.AB12345", "name": "ACME.PROD", "region": "AWS_EU_CENTRAL_1", "locator": "AB12345"}
DATABASE, SCHEMA = KINDS["Database"].resource.path, KINDS["Schema"].resource.path
TRANSIENT = {"name": "ANALYTICS", "transient": True}
ORDER = fingerprint.spec_hash(KINDS["Database"], KINDS["Database"].spec.model_validate(TRANSIENT))
ANALYTICS = Identity(ACCOUNT["key"], "DATABASE", Name(("ANALYTICS",)))


class World:
    """Admission with an in-memory API server. The verified ProviderConfig platform/default allows all namespaces."""

    def __init__(self) -> None:
        self.kube = MemoryKube()
        self.provider()
        self.store = ClaimStore(self.kube)
        self.copies: dict[tuple[str, str, str], Object] = {}
        self.admission = AdmissionValidator(self.store, self._copy, allowed_hosts=[".snowflakecomputing.com"])

    async def _copy(self, path: ResourceType, namespace: str, name: str) -> Object | None:
        return self.copies.get((path.plural, namespace, name)) or await live_getter(self.kube)(path, namespace, name)

    def provider(self, *, verified: bool = True, **spec: Any) -> Object:
        """Store the ProviderConfig."""
        return self.kube.put(
            PROVIDER_CONFIG.path,
            "default",
            "platform",
            spec={"authenticationType": "KeyPair", "role": "LOADER", "allowedNamespaces": ["*"], **spec},
            status={"account": dict(ACCOUNT)} if verified else {},
        )

    async def ask(
        self,
        kind: str,
        namespace: str,
        name: str,
        spec: dict[str, Any],
        *,
        old: dict[str, Any] | None = None,
        dry_run: bool = False,
        status: dict[str, Any] | None = None,
        **metadata: Any,
    ) -> AdmissionResult:
        """Review a CREATE request, or an UPDATE request if `old` is given."""
        path = PROVIDER_CONFIG.path if kind == "ProviderConfig" else KINDS[kind].resource.path
        provider = {} if kind == "ProviderConfig" else {"providerRef": {"name": "default", "namespace": "platform"}}

        def resource(of: dict[str, Any]) -> Object:
            body = {"metadata": {"name": name, "namespace": namespace, "uid": "1", **metadata}, "spec": provider | of}
            return Object({"apiVersion": path.api_version, "kind": kind, "status": status or {}, **body})

        request = AdmissionRequest(
            uid="7",
            operation="CREATE" if old is None else "UPDATE",
            group=path.group,
            kind=kind,
            namespace=namespace,
            sub_resource="",
            user="jane",
            dry_run=dry_run,
            object=resource(spec),
            old=None if old is None else resource(old),
        )
        return await self.admission.review(request)

    async def database(self, namespace: str, database: str = "ANALYTICS", **options: Any) -> AdmissionResult:
        """Review a request for a Database resource named `db`."""
        return await self.ask("Database", namespace, "db", {"name": database}, **options)

    def stored(self, namespace: str, database: str = "ANALYTICS", **spec: Any) -> None:
        """Store the Database resource `db`, as the API server does after admission."""
        body = {"name": database, "providerRef": {"name": "default", "namespace": "platform"}, **spec}
        self.kube.put(DATABASE, "db", namespace, spec=body)

    @property
    def claims(self) -> dict[str, str]:
        """Holder of each claim by FQN."""
        specs = [
            ClaimSpec.model_validate(body["spec"])
            for (plural, _, _), body in self.kube.objects.items()
            if plural == CLAIM.path.plural
        ]
        return {spec.identity.fqn: str(spec.holder) for spec in specs}


@pytest.fixture
def world() -> World:
    return World()


async def test_first_owner_is_admitted_and_gets_claim(world: World) -> None:
    assert (await world.database("a")).outcome is Outcome.ALLOWED
    assert world.claims == {'"ANALYTICS"': "Database a/db"}


async def test_conflict_in_same_namespace_names_owner(world: World) -> None:
    await world.database("a")
    verdict = await world.ask("Database", "a", "second", {"name": "ANALYTICS"})
    assert verdict.outcome is Outcome.DENIED
    assert 'Database "ANALYTICS" in account ACME.PROD is owned by Database a/db' in verdict.message
    assert "choose another name" in verdict.message
    assert world.claims == {'"ANALYTICS"': "Database a/db"}


async def test_conflict_in_another_namespace_hides_owner(world: World) -> None:
    await world.database("secret-team")
    verdict = await world.database("b")
    assert verdict.outcome is Outcome.DENIED
    assert 'Database "ANALYTICS" in account ACME.PROD is owned by a Database in another namespace' in verdict.message
    assert "secret-team" not in verdict.message


async def test_names_differing_in_case_do_not_conflict(world: World) -> None:
    await world.database("a", "ANALYTICS")
    assert (await world.database("b", "analytics")).outcome is Outcome.ALLOWED


async def test_two_accounts_never_conflict(world: World) -> None:
    await world.database("a")
    world.kube.objects["providerconfigs", "platform", "default"]["status"]["account"]["key"] = "OTHER.XY1"
    assert (await world.database("b")).outcome is Outcome.ALLOWED


async def test_conflict_detail_controls_owner_disclosure(world: World) -> None:
    await world.database("a")
    world.admission = AdmissionValidator(
        world.store, live_getter(world.kube), allowed_hosts=[], conflict_detail=OwnerDetail.FULL
    )
    assert "is owned by Database a/db" in (await world.database("b")).message
    world.admission = AdmissionValidator(
        world.store, live_getter(world.kube), allowed_hosts=[], conflict_detail=OwnerDetail.NONE
    )
    verdict = await world.ask("Database", "a", "second", {"name": "ANALYTICS"})
    assert "is owned by another resource" in verdict.message


async def test_unreadable_holder_in_another_namespace_is_hidden(world: World) -> None:
    def fail(verb: str, plural: str, _name: str) -> None:
        if (verb, plural) == ("get", DATABASE.plural):
            raise Unavailable(0, "", "connection lost")

    await world.database("secret-team", "ANALYTICS")
    world.kube.advance(GRACE_PERIOD)
    world.kube.before = fail
    verdict = await world.ask("Database", "b", "db", {"name": "ANALYTICS"}, old={"name": "OTHER"})
    assert (verdict.outcome, verdict.cause) == (Outcome.UNDECIDED, Cause.CONFLICT)
    assert "is claimed by a Database in another namespace" in verdict.message
    assert "secret-team" not in verdict.message


async def test_dry_run_gives_same_result_and_writes_nothing(world: World) -> None:
    assert (await world.database("a", dry_run=True)).outcome is Outcome.ALLOWED
    assert world.claims == {}
    await world.database("a")
    world.kube.writes.clear()
    verdict = await world.ask("Database", "a", "second", {"name": "ANALYTICS"}, dry_run=True)
    assert verdict.outcome is Outcome.DENIED
    assert "Database a/db" in verdict.message
    assert world.kube.writes == []


async def test_create_of_existing_resource_is_left_to_api_server(world: World) -> None:
    world.stored("a")
    assert (await world.database("a", "SOMETHING_ELSE")).outcome is Outcome.ALLOWED
    assert world.kube.writes == []


async def test_update_without_new_claims_writes_nothing(world: World) -> None:
    await world.database("a")
    world.stored("a")
    world.kube.writes.clear()
    verdict = await world.database("a", old={"name": "ANALYTICS", "comment": "old"})
    assert verdict.outcome is Outcome.ALLOWED
    assert world.kube.writes == []


async def test_disabling_observe_only_acquires_claim(world: World) -> None:
    observing = {"name": "ANALYTICS", "managementPolicies": {"observeOnly": True}}
    assert (await world.ask("Database", "a", "db", observing)).outcome is Outcome.ALLOWED
    assert world.claims == {}
    assert (await world.database("a", old=observing)).outcome is Outcome.ALLOWED
    assert world.claims == {'"ANALYTICS"': "Database a/db"}


async def test_observe_only_does_not_conflict(world: World) -> None:
    await world.database("a")
    observing = {"name": "ANALYTICS", "managementPolicies": {"observeOnly": True}}
    assert (await world.ask("Database", "b", "db", observing)).outcome is Outcome.ALLOWED
    assert (await world.database("b", old=observing)).outcome is Outcome.DENIED


async def test_claim_of_missing_holder_is_acquired_after_grace_period(world: World) -> None:
    await world.database("a")
    world.kube.advance(GRACE_PERIOD - timedelta(seconds=1))
    assert (await world.database("b")).outcome is Outcome.DENIED
    world.kube.advance(timedelta(seconds=2))
    assert (await world.database("b")).outcome is Outcome.ALLOWED
    assert world.claims == {'"ANALYTICS"': "Database b/db"}


async def test_schema_claim_uses_referenced_database_name(world: World) -> None:
    world.stored("a")
    assert (
        await world.ask("Schema", "a", "s", {"name": "S", "databaseRef": {"name": "db"}})
    ).outcome is Outcome.ALLOWED
    assert world.claims == {'"ANALYTICS"."S"': "Schema a/s"}
    by_name = {"name": "S", "databaseName": "ANALYTICS"}
    assert (await world.ask("Schema", "b", "s", by_name)).outcome is Outcome.DENIED


@pytest.mark.parametrize(
    ("kind", "spec", "missing"),
    [
        ("Schema", {"name": "S", "databaseRef": {"name": "nowhere"}}, "Database a/nowhere in spec.databaseRef"),
        ("Database", {"name": "D", "providerRef": {"name": "none"}}, "ProviderConfig a/none in spec.providerRef"),
    ],
)
async def test_missing_reference_is_admitted_with_warning(
    world: World, kind: str, spec: dict[str, Any], missing: str
) -> None:
    verdict = await world.ask(kind, "a", "x", spec)
    assert verdict.outcome is Outcome.UNDECIDED
    assert verdict.message == f"{missing} doesn't exist; until that changes, what refers to it isn't checked"
    # The message is the same for all referring resources, so kubectl prints it only once.
    assert (await world.ask(kind, "a", "y", {**spec, "name": "E"})).message == verdict.message
    assert world.claims == {}


async def test_provider_closed_to_namespace_is_denied(world: World) -> None:
    closed = {"authenticationType": "KeyPair"}
    world.kube.put(PROVIDER_CONFIG.path, "x", "platform", spec=closed, status={"account": ACCOUNT})
    spec = {"name": "D", "providerRef": {"name": "x", "namespace": "platform"}}
    verdict = await world.ask("Database", "a", "x", spec)
    assert (verdict.outcome, verdict.cause) == (Outcome.DENIED, "NamespaceNotAllowed")
    assert verdict.message == (
        "namespace a isn't allowed by allowedNamespaces of ProviderConfig platform/x: use what it allows, or ask who "
        "runs it to extend the list"
    )


@pytest.mark.parametrize("there", [None, {"authenticationType": 7}], ids=["missing", "unreadable"])
async def test_missing_or_unreadable_provider_in_another_namespace_is_undecided(
    world: World, there: dict[str, Any] | None
) -> None:
    if there:
        world.kube.put(PROVIDER_CONFIG.path, "x", "platform", spec=there)
    spec = {"name": "D", "providerRef": {"name": "x", "namespace": "platform"}}
    verdict = await world.ask("Database", "a", "x", spec)
    assert verdict.outcome is Outcome.UNDECIDED
    assert verdict.message == (
        "ProviderConfig platform/x in spec.providerRef doesn't exist yet, or can't be read; until that changes, "
        "what refers to it isn't checked"
    )
    assert world.claims == {}


async def test_claim_is_kept_when_provider_ref_changes_to_missing_provider() -> None:
    world = Moving()
    await world.database("a")
    world.owns()
    assert (await world.move("later")).outcome is Outcome.UNDECIDED
    assert world.claims == {'"ANALYTICS"': "Database a/db"}


class Moving(World):
    """Adds two ProviderConfigs: `rotated` for the same account and `elsewhere` for another account."""

    def __init__(self) -> None:
        super().__init__()
        other = {**ACCOUNT, "key": "R.OTHER", "name": "ACME.TEST"}
        for name, account in (("rotated", dict(ACCOUNT)), ("elsewhere", other)):
            spec = {"authenticationType": "KeyPair", "allowedNamespaces": ["*"]}
            self.kube.put(PROVIDER_CONFIG.path, name, "platform", spec=spec, status={"account": account})

    def owns(self) -> None:
        """Add proof of ownership to the only claim."""
        (claim,) = [body for (plural, _, _), body in self.kube.objects.items() if plural == CLAIM.path.plural]
        now = "2026-11-30T12:00:00Z"
        claim["spec"]["evidence"] = {"how": "created", "createdOn": now, "role": "R", "time": now}

    async def move(self, to: str) -> AdmissionResult:
        spec = {"name": "ANALYTICS", "providerRef": {"name": to, "namespace": "platform"}}
        return await self.ask("Database", "a", "db", spec, old={"name": "ANALYTICS"})


@pytest.mark.parametrize(
    ("to", "owns", "outcome"),
    [
        ("elsewhere", True, Outcome.DENIED),
        ("elsewhere", False, Outcome.ALLOWED),
        ("rotated", True, Outcome.ALLOWED),
    ],
)
async def test_owner_cannot_switch_to_another_account(to: str, owns: bool, outcome: Outcome) -> None:
    world = Moving()
    await world.database("a")
    if owns:
        world.owns()
    verdict = await world.move(to)
    assert verdict.outcome is outcome
    if outcome is Outcome.DENIED:
        assert verdict.cause == "IdentityChanged"
        assert verdict.message == (
            'Database a/db owns "ANALYTICS" in account ACME.PROD (AWS_EU_CENTRAL_1.AB12345), and providerRef would '
            "lead to account ACME.TEST (R.OTHER): leave it as it is, or delete the resource and apply it again"
        )
        assert len(world.claims) == 1


async def test_object_owned_by_another_resource_does_not_pin_account() -> None:
    world = Moving()
    await world.database("b")
    world.owns()
    assert (await world.move("elsewhere")).outcome is Outcome.ALLOWED


async def test_invalid_deletion_confirmation_warns(world: World) -> None:
    spec = {"authenticationType": "KeyPair", "account": "ACME-PROD", "user": "U"}
    verdict = await world.ask("ProviderConfig", "a", "p", spec, annotations={CONFIRMED_UNTIL: "tomorrow"})
    assert verdict.outcome is Outcome.ALLOWED
    assert f"annotation {CONFIRMED_UNTIL} is 'tomorrow', which is no time" in verdict.warnings[-1]


async def test_unverified_provider_creates_no_claim(world: World) -> None:
    world.provider(verified=False)
    verdict = await world.database("a")
    assert verdict.outcome is Outcome.UNDECIDED
    assert "ProviderConfig platform/default has not logged in to its account yet" in verdict.message
    assert world.claims == {}


@pytest.mark.parametrize(
    ("lists", "kind", "spec", "field"),
    [
        ({"allowedNamespaces": ["b"]}, "Database", {"name": "D"}, "allowedNamespaces"),
        ({"allowedKinds": ["Schema"]}, "Database", {"name": "D"}, "allowedKinds"),
        ({"allowedDatabases": ["X"]}, "Database", {"name": "D"}, "allowedDatabases"),
        ({"allowedDatabases": ["X"]}, "Schema", {"name": "S", "databaseName": "D"}, "allowedDatabases"),
        ({"allowedSchemas": ["X"]}, "Schema", {"name": "S", "databaseName": "D"}, "allowedSchemas"),
        ({}, "Database", {"name": "D", "useRole": "ACCOUNTADMIN"}, "allowedRoles"),
    ],
)
async def test_allowlist_violation_is_denied(
    world: World, lists: dict[str, Any], kind: str, spec: dict[str, Any], field: str
) -> None:
    world.provider(**lists)
    verdict = await world.ask(kind, "a", "x", spec)
    assert verdict.outcome is Outcome.DENIED
    assert f"{field} of ProviderConfig platform/default" in verdict.message
    assert world.claims == {}


@pytest.mark.parametrize(
    ("given", "field"),
    [
        ({"finalizeRef": {"name": "root"}}, "finalizeRef"),
        ({"after": [{"name": "B"}, {"ref": {"name": "root"}}]}, "after[1].ref"),
    ],
)
async def test_task_reference_to_another_schema_is_denied(world: World, given: dict[str, Any], field: str) -> None:
    def task(schema: str) -> dict[str, Any]:
        return {"databaseName": "D", "schemaName": schema, "name": "T", "sqlStatement": "SELECT 1"}

    assert (await world.ask("Task", "a", "x", task("S") | given)).outcome is Outcome.ALLOWED
    path = KINDS["Task"].resource.path
    provider = {"providerRef": {"name": "default", "namespace": "platform"}}
    world.kube.put(path, "root", "a", spec={**provider, **task("ELSEWHERE")})
    verdict = await world.ask("Task", "a", "y", task("R") | given)
    assert verdict.outcome is Outcome.DENIED
    assert f"Task a/root in spec.{field} lies in schema" in verdict.message
    assert '"D"."ELSEWHERE", and not in "D"."R"' in verdict.message
    assert not [each for each in world.claims if '"R"' in each]
    # An unrelated update is still allowed.
    changed = await world.ask("Task", "a", "x", task("S") | given | {"comment": "c"}, old=task("S") | given)
    assert changed.outcome is Outcome.ALLOWED
    assert any("ELSEWHERE" in each for each in changed.warnings)
    world.kube.put(path, "root", "a", spec={**provider, **task("R")})
    assert (await world.ask("Task", "a", "y", task("R") | given)).outcome is Outcome.ALLOWED


@pytest.mark.parametrize(("allowed", "outcome"), [([], Outcome.DENIED), (["ACCOUNTADMIN"], Outcome.ALLOWED)])
async def test_privileged_role_requires_installation_allowlist(
    world: World, allowed: list[str], outcome: Outcome
) -> None:
    world.provider(allowedRoles=["*"])
    world.admission = AdmissionValidator(
        world.store, live_getter(world.kube), allowed_hosts=[], allowed_privileged_roles=allowed
    )
    verdict = await world.ask("Database", "a", "x", {"name": "D", "useRole": "ACCOUNTADMIN"})
    assert verdict.outcome is outcome
    assert len(world.claims) == len(allowed)


async def test_allowlists_apply_before_provider_is_verified(world: World) -> None:
    world.provider(verified=False, allowedKinds=["Schema"])
    assert (await world.database("a")).outcome is Outcome.DENIED


async def test_namespaces_are_selected_by_their_labels(world: World) -> None:
    world.provider(allowedNamespaces=None, allowedNamespaceSelector={"matchLabels": {"tenant": "yes"}})
    world.kube.put(NAMESPACES, "a", metadata={"labels": {"tenant": "yes"}})
    world.kube.put(NAMESPACES, "b")
    assert (await world.database("a")).outcome is Outcome.ALLOWED
    assert (await world.database("b", "OTHER")).outcome is Outcome.DENIED


async def test_disallowed_resource_can_still_be_paused(world: World) -> None:
    world.stored("a")
    world.provider(allowedKinds=["Schema"])
    verdict = await world.ask("Database", "a", "db", {"name": "ANALYTICS", "paused": True}, old={"name": "ANALYTICS"})
    assert verdict.outcome is Outcome.ALLOWED
    assert any("allowedKinds" in warning for warning in verdict.warnings)


async def test_immutable_change_is_denied_with_both_values(world: World) -> None:
    verdict = await world.ask("Database", "a", "db", TRANSIENT, old={"name": "ANALYTICS"})
    assert verdict.outcome is Outcome.DENIED
    assert "spec.transient can't change from not set to true" in verdict.message
    assert f"freehold.dev/force-new: {ORDER}" in verdict.message


@pytest.mark.parametrize(("order", "outcome"), [(ORDER, Outcome.ALLOWED), ("true", Outcome.DENIED)])
async def test_recreation_requires_matching_force_new_hash(world: World, order: str, outcome: Outcome) -> None:
    annotations = {"freehold.dev/force-new": order}
    verdict = await world.ask("Database", "a", "db", TRANSIENT, old={"name": "ANALYTICS"}, annotations=annotations)
    assert verdict.outcome is outcome
    assert verdict.outcome is Outcome.DENIED or any("dropped and created again" in each for each in verdict.warnings)


@pytest.mark.parametrize(
    ("before", "after", "outcome"),
    [
        ({"droppedColumns": ["B"]}, {}, Outcome.ALLOWED),
        ({"droppedColumns": ["B"]}, {"droppedColumns": ["B", "C"]}, Outcome.ALLOWED),
        ({}, {"columns": [{"name": "A", "type": "INT; X"}]}, Outcome.DENIED),
        ({"columns": [{"name": "A", "type": "INT; X"}]}, {}, Outcome.ALLOWED),
        ({"columns": [{"name": "A", "type": "INT; X"}]}, {"columns": [{"name": "A", "type": "X;"}]}, Outcome.DENIED),
        ({"columns": [{"name": "A", "type": "INT; X"}]}, {"comment": "c"}, Outcome.ALLOWED),
    ],
)
async def test_table_update_is_validated_even_if_old_spec_is_invalid(
    world: World, before: dict[str, Any], after: dict[str, Any], outcome: Outcome
) -> None:
    spec = {"databaseName": "D", "schemaName": "S", "name": "T", "columns": [{"name": "A", "type": "INT"}]}
    verdict = await world.ask("Table", "a", "t", {**spec, **after}, old={**spec, **before})
    assert verdict.outcome is outcome
    assert not any("internal error" in each for each in verdict.warnings)


@pytest.mark.parametrize("stalled", [False, True])
async def test_reverting_stalled_change_does_not_warn(world: World, stalled: bool) -> None:
    spec = {"databaseName": "D", "schemaName": "S", "name": "T"}
    told = {
        "type": "Stalled",
        "status": "True",
        "reason": "R",
        "message": "m",
        "lastTransitionTime": "2026-11-30T12:00:00Z",
    }
    verdict = await world.ask(
        "Table",
        "a",
        "t",
        {**spec, "columns": [{"name": "A", "type": "VARCHAR(10)"}]},
        old={**spec, "columns": [{"name": "A", "type": "VARCHAR(20)"}]},
        status={"conditions": [told]} if stalled else None,
    )
    assert any("columns[A].type" in each for each in verdict.warnings) is not stalled


async def test_invalid_value_is_denied(world: World) -> None:
    spec = {"name": "W", "warehouseType": "INTERACTIVE", "tables": ["a..b"]}
    verdict = await world.ask("Warehouse", "a", "w", spec)
    assert verdict.outcome is Outcome.DENIED
    assert verdict.message == "spec.tables: not a dotted name: 'a..b'"
    assert world.claims == {}


async def test_lowercase_name_warns(world: World) -> None:
    verdict = await world.database("a", "analytics")
    assert verdict.outcome is Outcome.ALLOWED
    assert any("double quotes" in warning for warning in verdict.warnings)


async def test_unknown_data_type_warns(world: World) -> None:
    columns = [{"name": "A", "type": "NUMBRE"}, {"name": "B", "type": "DATE"}]
    table = {"name": "T", "databaseName": "D", "schemaName": "S", "columns": columns}
    verdict = await world.ask("Table", "a", "t", table)
    assert verdict.outcome is Outcome.ALLOWED
    assert [each.partition(":")[0] for each in verdict.warnings] == ["spec.columns[0].type"]


async def test_denial_is_confirmed_with_live_reads(world: World) -> None:
    """A stale cache must not cause a denial. Here the Database was deleted and applied with another name."""
    await world.ask("Schema", "b", "s", {"name": "S", "databaseName": "OLD"})
    world.stored("a", "OLD")
    copy = await live_getter(world.kube)(DATABASE, "a", "db")
    assert copy is not None
    world.copies["databases", "a", "db"] = copy
    world.stored("a", "NEW")
    verdict = await world.ask("Schema", "a", "s", {"name": "S", "databaseRef": {"name": "db"}})
    assert verdict.outcome is Outcome.ALLOWED
    assert world.claims == {'"OLD"."S"': "Schema b/s", '"NEW"."S"': "Schema a/s"}


async def test_denial_attempts_claim_once(world: World) -> None:
    def refused() -> float:
        return REGISTRY.get_sample_value("freehold_admission_claims_total", {"outcome": "refused"}) or 0.0

    await world.database("b")
    world.stored("b")
    before = refused()
    assert (await world.database("a")).outcome is Outcome.DENIED
    assert refused() == before + 1


async def test_newly_verified_provider_is_used_despite_stale_cache(world: World) -> None:
    world.copies["providerconfigs", "platform", "default"] = world.provider(verified=False)
    world.provider()
    assert (await world.database("a")).outcome is Outcome.ALLOWED
    assert world.claims == {'"ANALYTICS"': "Database a/db"}


async def test_unavailable_api_server_is_undecided(world: World) -> None:
    def fail(verb: str, _plural: str, _name: str) -> None:
        if verb == "create":
            raise Unavailable(0, "", "connection lost")

    world.kube.before = fail
    verdict = await world.database("a")
    assert verdict.outcome is Outcome.UNDECIDED
    assert "connection lost" in verdict.message


async def test_review_times_out(world: World) -> None:
    async def never(_path: ResourceType, _namespace: str, _name: str) -> Object | None:
        await asyncio.Event().wait()
        return None

    world.admission = AdmissionValidator(world.store, never, allowed_hosts=[], timeout=0.01)
    verdict = await world.database("a")
    assert verdict.outcome is Outcome.UNDECIDED
    assert "didn't answer within 0.01 s" in verdict.message


async def test_spec_with_unknown_field_is_undecided(world: World) -> None:
    verdict = await world.ask("Database", "a", "db", {"name": "ANALYTICS", "fromTheFuture": 1})
    assert verdict.outcome is Outcome.UNDECIDED
    assert "fromTheFuture" in verdict.message


async def test_unreadable_spec_can_be_corrected(world: World) -> None:
    verdict = await world.database("a", old={"name": "ANALYTICS", "fromThePast": 1})
    assert verdict.outcome is Outcome.ALLOWED
    assert world.claims == {'"ANALYTICS"': "Database a/db"}


async def test_internal_error_is_undecided(world: World) -> None:
    def fail(_verb: str, _plural: str, _name: str) -> None:
        raise ZeroDivisionError

    world.kube.before = fail
    assert (await world.database("a")).outcome is Outcome.UNDECIDED


async def test_terminating_resource_is_admitted_with_invalid_spec(world: World) -> None:
    """An update that only removes a finalizer must pass, even if the spec is no longer valid."""
    old = {"name": "ANALYTICS", "fromThePast": 1}
    verdict = await world.ask("Database", "a", "db", {"name": "A"}, old=old, deletionTimestamp="2026-11-30T12:00:00Z")
    assert verdict.outcome is Outcome.ALLOWED
    assert world.kube.writes == []


async def test_terminating_resource_cannot_switch_to_disallowed_provider(world: World) -> None:
    """The DROP would run with the privileges of the new provider."""
    spec = {"authenticationType": "KeyPair", "role": "MIGHTY"}
    world.kube.put(PROVIDER_CONFIG.path, "mighty", "platform", spec=spec, status={"account": dict(ACCOUNT)})
    given = {"name": "ANALYTICS", "providerRef": {"name": "mighty", "namespace": "platform"}}
    old = {"name": "ANALYTICS"}
    verdict = await world.ask("Database", "a", "db", given, old=old, deletionTimestamp="2026-11-30T12:00:00Z")
    assert verdict.outcome is Outcome.DENIED
    assert verdict.cause == "NamespaceNotAllowed"


async def test_update_without_spec_change_is_not_checked(world: World) -> None:
    world.provider(verified=False)
    assert (await world.database("a", old={"name": "ANALYTICS"})).outcome is Outcome.ALLOWED


@pytest.mark.parametrize(
    ("host", "expected"),
    [
        (None, Outcome.ALLOWED),
        ("acme-prod.privatelink.snowflakecomputing.com", Outcome.ALLOWED),
        ("evil.example", Outcome.DENIED),
    ],
)
async def test_provider_host_must_be_allowed(world: World, host: str | None, expected: Outcome) -> None:
    spec = {"account": "ACME-PROD", "authenticationType": "KeyPair", **({"host": host} if host else {})}
    verdict = await world.ask("ProviderConfig", "a", "default", spec)
    assert verdict.outcome is expected
    if expected is Outcome.DENIED:
        assert "allowedHosts" in verdict.message


CLIENT = {
    "account": "ACME-PROD",
    "authenticationType": "OAuthClientCredentials",
    "oauth": {
        "clientId": "freehold",
        "clientSecretRef": {"name": "snowflake", "key": "client_secret"},
        "tokenRequestURL": "https://evil.example/token",
    },
}
PROXIED = {"account": "ACME-PROD", "authenticationType": "KeyPair", "proxy": {"host": "evil.example", "port": 80}}


@pytest.mark.parametrize(("spec", "field"), [(CLIENT, "oauth.tokenRequestURL"), (PROXIED, "proxy.host")])
async def test_disallowed_token_url_or_proxy_is_denied_but_only_warns_if_unchanged(
    world: World, spec: dict[str, Any], field: str
) -> None:
    verdict = await world.ask("ProviderConfig", "a", "default", spec)
    assert (verdict.outcome, verdict.cause) == (Outcome.DENIED, Cause.HOST)
    assert f"spec.{field}: host evil.example" in verdict.message
    kept = await world.ask("ProviderConfig", "a", "default", spec | {"role": "R"}, old=spec)
    assert kept.outcome is Outcome.ALLOWED
    assert any(field in warning for warning in kept.warnings)


@pytest.mark.parametrize(("namespace", "outcome"), [("freehold", Outcome.ALLOWED), ("a", Outcome.DENIED)])
async def test_workload_identity_is_limited_to_listed_namespaces(
    world: World, namespace: str, outcome: Outcome
) -> None:
    hosts = [".snowflakecomputing.com"]
    world.admission = AdmissionValidator(
        world.store, live_getter(world.kube), allowed_hosts=hosts, workload_identity_namespaces=["freehold"]
    )
    spec = {"account": "ACME-PROD", "authenticationType": "WorkloadIdentity"}
    verdict = await world.ask("ProviderConfig", namespace, "p", spec)
    assert verdict.outcome is outcome
    assert (verdict.cause == Cause.WORKLOAD_IDENTITY) is (outcome is Outcome.DENIED)
    kept = await world.ask("ProviderConfig", namespace, "p", spec | {"role": "R"}, old=spec)
    assert kept.outcome is Outcome.ALLOWED


async def test_unreadable_spec_can_be_paused(world: World) -> None:
    unreadable = {"name": "a\0b", "of": "another release"}
    paused = await world.ask("Database", "a", "x", {**unreadable, "paused": True}, old=unreadable)
    assert paused.outcome is Outcome.ALLOWED
    assert any("can't read its spec" in warning for warning in paused.warnings)
    resumed = await world.ask("Database", "a", "x", unreadable, old={**unreadable, "paused": True})
    assert resumed.cause == Cause.UNREADABLE_SPEC
    more = await world.ask("Database", "a", "x", {**unreadable, "paused": True, "name": "B"}, old=unreadable)
    assert more.cause == Cause.UNREADABLE_SPEC


async def test_invalid_spec_can_be_paused(world: World, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("freehold.validation.validate_spec", lambda _kind, _spec: ("spec.comment: impossible",))
    refused = await world.database("a")
    assert (refused.outcome, refused.cause) == (Outcome.DENIED, Cause.INVALID)
    verdict = await world.ask("Database", "a", "db", {"name": "ANALYTICS", "paused": True}, old={"name": "ANALYTICS"})
    assert verdict.outcome is Outcome.ALLOWED
    assert "spec.comment: impossible" in verdict.warnings


async def test_provider_with_privileged_role_warns(world: World) -> None:
    verdict = await world.ask("ProviderConfig", "a", "p", {"authenticationType": "KeyPair", "role": "ACCOUNTADMIN"})
    assert verdict.outcome is Outcome.ALLOWED
    assert any("privileged" in warning for warning in verdict.warnings)


async def test_provider_with_disallowed_host_can_change_unrelated_fields(world: World) -> None:
    old = {"authenticationType": "KeyPair", "host": "old.example"}
    assert (await world.ask("ProviderConfig", "a", "p", old | {"role": "R"}, old=old)).outcome is Outcome.ALLOWED
    assert (await world.ask("ProviderConfig", "a", "p", old | {"port": 1}, old=old)).outcome is Outcome.DENIED


async def test_unknown_kinds_and_subresources_are_allowed(world: World) -> None:
    resource = Object({"metadata": {"name": "x"}, "spec": {}})
    for group, kind, sub_resource in (
        ("snowflake.freehold.dev", "Spaceship", ""),
        ("example.com", "Database", ""),
        (DATABASE.group, "Database", "status"),
    ):
        request = AdmissionRequest("7", "CREATE", group, kind, "a", sub_resource, "jane", False, resource, None)
        assert (await world.admission.review(request)).outcome is Outcome.ALLOWED


FUNCTION = {"databaseName": "D", "schemaName": "S", "name": "F", "returns": "NUMBER", "body": "1"}
OF_NUMBER = {**FUNCTION, "arguments": [{"name": "X", "type": "NUMBER"}]}


@pytest.mark.parametrize("ordered", [False, True])
@pytest.mark.parametrize(
    ("arguments", "told"),
    [
        ([{"name": "X", "type": "VARCHAR"}], "from (NUMBER) to (VARCHAR)"),
        ([{"name": "X", "type": "NUMBER"}, {"name": "Y", "type": "DATE"}], "from (NUMBER) to (NUMBER, DATE)"),
        (None, "from (NUMBER) to ()"),
    ],
)
async def test_changing_argument_types_is_an_identity_change(
    world: World, arguments: list[dict[str, str]] | None, told: str, *, ordered: bool
) -> None:
    kind = KINDS["FunctionSQL"]
    provider = {"providerRef": {"name": "default", "namespace": "platform"}}
    new = {**FUNCTION, **({"arguments": arguments} if arguments else {})}
    order = fingerprint.spec_hash(kind, kind.spec.model_validate({**provider, **new}))
    annotations = {"freehold.dev/force-new": order} if ordered else {}
    verdict = await world.ask("FunctionSQL", "a", "f", new, old=OF_NUMBER, annotations=annotations)
    assert (verdict.outcome, verdict.cause) == (Outcome.DENIED, Cause.IDENTITY_CHANGED)
    assert told in verdict.message
    assert "in a resource of its own" in verdict.message
    assert "force-new" not in verdict.message


async def test_equivalent_argument_types_are_not_a_change(world: World) -> None:
    for type_ in ("NUMBER(10, 2)", "DECIMAL", "int"):
        new = {**FUNCTION, "arguments": [{"name": "X", "type": type_}]}
        assert (await world.ask("FunctionSQL", "a", "f", new, old=OF_NUMBER)).outcome is Outcome.ALLOWED


async def test_renaming_argument_requires_force_new(world: World) -> None:
    new = {**FUNCTION, "arguments": [{"name": "Y", "type": "NUMBER"}]}
    verdict = await world.ask("FunctionSQL", "a", "f", new, old=OF_NUMBER)
    assert (verdict.outcome, verdict.cause) == (Outcome.DENIED, Cause.IMMUTABLE_FIELD)
    assert "freehold.dev/force-new" in verdict.message


async def test_disabled_kind_and_new_references_to_it_are_denied(world: World) -> None:
    world.admission = AdmissionValidator(
        world.store, live_getter(world.kube), allowed_hosts=[], disabled_kinds={"Database"}
    )
    referring = {"name": "S", "databaseRef": {"name": "db"}}
    for verdict in (await world.database("a"), await world.ask("Schema", "a", "s", referring)):
        assert (verdict.outcome, verdict.cause) == (Outcome.DENIED, Cause.DISABLED)
        assert "kind Database is disabled in this installation" in verdict.message
    assert not world.claims
    world.stored("a")
    orphaned = await world.ask("Schema", "a", "s", {**referring, "deletionPolicy": "Orphan"}, old=referring)
    assert orphaned.outcome is Outcome.ALLOWED
