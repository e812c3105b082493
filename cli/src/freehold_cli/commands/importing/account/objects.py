"""Import of the objects of every kind. Kinds that share a SHOW are distinguished by their adoption checks."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cache

from freehold.base.identity import Identity, Name
from freehold.snowflake.access.listed_grant import Principal
from freehold.snowflake.client.errors import SnowflakeError
from freehold.snowflake.kinds.all_kinds import KINDS, kind_of
from freehold.snowflake.kinds.principals.user import UserSpec, is_from_organization
from freehold.snowflake.model.capabilities import Broken, FoundBinding, Pending, Unmanageable
from freehold.snowflake.model.kind import SESSION_COLUMNS, Kind
from freehold.snowflake.model.observation import Observation, UnrecognizedRow
from freehold.snowflake.model.property import Change, Target, item_attributes
from freehold.snowflake.model.spec import SnowflakeSpec
from freehold.snowflake.model.unknown_properties import find_not_shown, find_unknown
from freehold_cli.commands.importing.account.credentials import with_credential_notes
from freehold_cli.commands.importing.account.details import Details
from freehold_cli.commands.importing.account.foreign import SYSTEM_OBJECT, TEAM_OBJECT, ObjectKey
from freehold_cli.commands.importing.account.omissions import report_omitted
from freehold_cli.commands.importing.account.owners import NoUsableRole, role_for_object, why_left_to_administrator
from freehold_cli.commands.importing.account.scope import (
    LOGIN_REASON,
    REPORT_ROLE_REASON,
    ImportScope,
    describe,
    is_relation,
    is_system_object,
)
from freehold_cli.commands.importing.account.values import (
    NotConvertible,
    NotReadable,
    ObservedSpec,
    describe_unknown_state,
    matching_spec,
    observed_spec,
)
from freehold_cli.commands.importing.protection import separate_policies
from freehold_cli.commands.importing.result import ImportedResource, ImportResult, PropertyNote, Skipped
from freehold_cli.commands.importing.schema_owners import Schemas, schema_of
from freehold_cli.commands.importing.specs import managed_names
from freehold_cli.library.account.gaps import Gap, is_withdrawn
from freehold_cli.library.account.inventory import ListedObject, ListedType

_RELATION = "tables and views need --kind"
_DEPLOYED = "code and pipelines need --kind"
_REPORT_USER = "the user for reports needs --kind User"
_PERSON = "people need --kind User"
_FOREIGN = "a loader's or developer's schema needs --schema"
_UNKNOWN_SCHEMA = "the owner of its schema depends on a gap"
_OUTSIDE_HIERARCHY = "only its owner can read it; import again after the preflight"
_NOT_USABLE = "not usable, so it cannot be adopted unchanged"
_IDENTITY_FIELDS = ("databaseName", "schemaName")

Candidate = tuple[Kind, ListedObject, Principal | None]
"""An object with a kind that its row allows, and its owner."""


@cache
def kinds_by_listing() -> Mapping[ListedType, Sequence[Kind]]:
    """Return the object kinds by the SHOW that lists them."""
    kinds = defaultdict[ListedType, list[Kind]](list)
    objects = (each for each in KINDS.values() if not each.has_bindings)
    for kind in sorted(objects, key=lambda each: kind_of(each.object_type).name):
        kinds[ListedType.of(kind)].append(kind)
    return dict(kinds)


@dataclass(frozen=True, slots=True)
class _Outcome:
    """The result for one row. `is_recognized` is False if no kind of its SHOW accepts the object."""

    identity: Identity
    result: ImportResult = field(default_factory=ImportResult)
    is_recognized: bool = True


@dataclass(slots=True)
class ObjectImporter:
    """Imports the selected objects.

    Attributes:
        reserved: The hashes of the bindings that the imported objects declare in their own fields.
        separated: The policies of the imported tables and views. `BindingImporter` writes a resource for each.
        omitted: The names of the objects with a gap whose manifests could declare bindings.
        ownerless: The selected objects that no role owns.
    """

    scope: ImportScope
    details: Details
    reserved: set[str] = field(default_factory=set)
    separated: list[tuple[Kind, FoundBinding]] = field(default_factory=list)
    omitted: set[tuple[str, ...]] = field(default_factory=set)
    ownerless: set[ObjectKey] = field(default_factory=set)
    _schemas: Schemas = field(default_factory=Schemas)

    async def read(self) -> ImportResult:
        """Return a resource for each selected object, or the reason that it has none."""
        scope, rows = self.scope, await self._list()
        outcomes = await scope.progress.map("Reading objects", lambda each: self._read_row(*each), rows)
        # A dynamic table, for example, is also listed among the tables.
        recognized = {each.identity for each in outcomes if each.is_recognized}
        result = ImportResult.merge(
            each.result for each in outcomes if each.is_recognized or each.identity not in recognized
        )
        return replace(result, skipped=tuple(dict.fromkeys(result.skipped)))

    async def unclaimed(self) -> list[tuple[str, ListedObject]]:
        """Return each selected object that has no owner in Freehold, with its type. Only the listings are read.

        Tables and views are returned only if their kinds are selected.
        """
        selection, found = self.scope.selection, dict[Identity, tuple[str, ListedObject]]()
        for kinds, listed in await self._list():
            first = kinds[0]
            identity = self.scope.identity(first.object_class, listed.name)
            possible = _possible_kinds(kinds, listed)
            is_named = any(each.name in selection.kinds for each in possible)
            is_selected = is_named or not (selection.kinds or is_relation(first))
            is_default = listed.parts[-1] in first.adoption.builtin_names
            if not is_selected or is_default or self._reason_to_leave_alone(kinds, listed, identity):
                continue
            owner = None
            if selection.owners:
                with self.scope.recording(describe(first.object_type, listed.name)):
                    owner = await self.details.owner(first, first.target_for(listed.name), listed.row)
            # A dynamic table, for example, is also listed among the tables.
            if selection.has_owner(owner) and (possible or identity not in found):
                found[identity] = (possible[0] if len(possible) == 1 else first).object_type, listed
        return list(found.values())

    async def candidates(self) -> list[Candidate]:
        """Return the objects that `read` considers, each with its owner, for every kind that its row allows."""
        scope, details = self.scope, self.details

        async def read(kinds: Sequence[Kind], listed: ListedObject) -> list[Candidate]:
            first, target = kinds[0], kinds[0].target_for(listed.name)
            possible = [each for each in _possible_kinds(kinds, listed) if scope.is_requested(each)]
            if not possible or self._reason_to_skip(kinds, listed, scope.identity(first.object_class, listed.name)):
                return []
            if self._may_be_provided(first, listed):
                # The script would ask for the role of SCIM.
                return []
            with scope.recording(describe(first.object_type, listed.name)):
                owner = await details.owning_role(first, target, listed.row)
                is_selected = scope.selection.has_owner(await details.owner(first, target, listed.row))
                if is_selected and not await self._reason_from_owner(first, listed, owner):
                    return [(each, listed, owner) for each in possible]
            return []

        found = await scope.progress.map("Checking owners", lambda each: read(*each), await self._list())
        return [each for objects in found for each in objects]

    async def _list(self) -> list[tuple[Sequence[Kind], ListedObject]]:
        """Return the selected rows, each with the kinds that its SHOW lists."""
        scope = self.scope
        groups = [each for each in kinds_by_listing().items() if any(scope.selection.has_kind(k.name) for k in each[1])]
        listings = await scope.progress.map(
            "Listing objects", lambda group: scope.listed(group[0], group[1][0].object_type), groups
        )
        self._schemas = await scope.schemas()
        account = await scope.reader.snowflake.account_key(scope.reader.settings)
        return [
            (kinds, each)
            for (_, kinds), listed in zip(groups, listings, strict=True)
            for each in listed
            if _is_in_account(kinds[0], each, account)
        ]

    async def _read_row(self, kinds: Sequence[Kind], listed: ListedObject) -> _Outcome:
        """Return the outcome for an object. It has no resource if a query about the object has failed."""
        scope, first = self.scope, kinds[0]
        identity, source = scope.identity(first.object_class, listed.name), describe(first.object_type, listed.name)
        try:
            outcome = await self._read_object(kinds, listed)
        except SnowflakeError as error:
            if is_withdrawn(error):
                return _Outcome(identity, ImportResult(skipped=(Skipped(source, _NOT_USABLE),)))
            outcome = _Outcome(identity, ImportResult(gaps=(Gap.of(source, error),)))
        result = outcome.result
        if (result.gaps or result.failures) and await scope.inventory.has_vanished(first.object_type, listed.name):
            return _Outcome(identity)
        if not result.resources and await self._is_beyond_administrator(first, listed, result):
            outcome = _Outcome(identity, ImportResult(skipped=(Skipped(source, _OUTSIDE_HIERARCHY),)))
        if result.gaps and not result.resources and any(kind.reservations for kind in kinds):
            self.omitted.add(listed.parts)
        return outcome

    async def _is_beyond_administrator(self, kind: Kind, listed: ListedObject, result: ImportResult) -> bool:
        """Return True if ACCOUNTADMIN cannot read an object before the installation, because it lacks the owner role.

        Many setup scripts grant their role only to a user. No login has more, and the preflight is still to come.
        """
        scope = self.scope
        is_refused = result.gaps and all(gap.needs_privileges and not gap.needs_warehouse for gap in result.gaps)
        if scope.transferable is not None and is_refused:
            with suppress(SnowflakeError):
                owner = await self.details.owning_role(kind, kind.target_for(listed.name), listed.row)
                return owner is not None and not await scope.roles.inherits(scope.role, [owner])
        return False

    async def _read_object(self, kinds: Sequence[Kind], listed: ListedObject) -> _Outcome:
        scope, first, errors = self.scope, kinds[0], list[SnowflakeError]()
        identity, source = scope.identity(first.object_class, listed.name), describe(first.object_type, listed.name)
        target = first.target_for(listed.name)

        def skip(reason: str, *, is_recognized: bool = True) -> _Outcome:
            skipped = Skipped(source, reason, is_routine=reason in (SYSTEM_OBJECT, LOGIN_REASON))
            return _Outcome(identity, ImportResult(skipped=(skipped,)), is_recognized)

        def hidden(reason: str) -> _Outcome:
            return _Outcome(identity, ImportResult(gaps=(Gap(source, reason),)))

        if not await self._has_selected_owner(kinds, listed, identity):
            return _Outcome(identity)
        # Columns such as is_current describe this session, not the one that will adopt the object.
        observation = Observation({key: each for key, each in listed.row.items() if key not in SESSION_COLUMNS})
        if reason := self._reason_to_skip(kinds, listed, identity):
            return skip(reason, is_recognized=bool(_possible_kinds(kinds, listed)))
        if not (possible := _possible_kinds(kinds, listed)):
            return skip(_describe_other_type(kinds, observation), is_recognized=False)
        owner = await self.details.owning_role(first, target, listed.row)
        left = await why_left_to_administrator(scope, owner, (possible[0].securable, listed.parts))
        if reason := left or await self._reason_from_owner(first, listed, owner):
            return skip(reason)
        provided = "an identity provider may manage it" if self._may_be_provided(first, listed) else ""
        if reason := first.unreadable_reason(listed.row) or provided:
            return hidden(reason)
        observation, accepted = await self._select_kinds(possible, target, observation, errors)
        if errors and len(accepted) != 1:
            raise errors[0]
        if len(accepted) > 1:
            return hidden("only its owner can read its definition")
        if not accepted:
            return skip(_describe_other_type(kinds, observation), is_recognized=False)
        if not scope.is_requested(kind := accepted[0]):
            return _Outcome(identity)
        observation = await self.details.add_all(kind, target, observation, errors)
        return _Outcome(identity, await self._convert(kind, listed.name, observation, owner, errors))

    async def _has_selected_owner(self, kinds: Sequence[Kind], listed: ListedObject, identity: Identity) -> bool:
        """Return True unless --owner leaves out an object. One that is skipped anyway costs no statement."""
        selection, first = self.scope.selection, kinds[0]
        if not selection.owners:
            return True
        if "owner" not in listed.row and self._reason_to_skip(kinds, listed, identity):
            return False
        return selection.has_owner(await self.details.owner(first, first.target_for(listed.name), listed.row))

    def _may_be_provided(self, kind: Kind, listed: ListedObject) -> bool:
        """Return True for a user or role whose owner may be the role of an identity provider."""
        return kind.object_type in ("USER", "ROLE") and self.scope.may_be_provisioner(listed.owner)

    async def _reason_from_owner(self, kind: Kind, listed: ListedObject, owner: Principal | None) -> str:
        """Return the reason to skip an object by an owner that its row lacks, as that of an integration does, or ""."""
        foreign = self.scope.foreign
        if owner:
            return TEAM_OBJECT if owner.name in foreign.team_roles else ""
        if "owner" in listed.row or kind.system_role or listed.parts[1:] or not foreign.sees_all_owners:
            return ""
        if await self.scope.inventory.has_vanished(kind.object_type, listed.name):
            return ""
        self.ownerless.add((kind.securable, listed.parts))
        return SYSTEM_OBJECT

    async def _select_kinds(
        self, kinds: Sequence[Kind], target: Target, observation: Observation, errors: list[SnowflakeError]
    ) -> tuple[Observation, list[Kind]]:
        """Return the observation with the details that were read, and the kinds that describe the object best."""
        for kind in kinds:
            observation = await self.details.add(kind, target, observation, kind.adoption.queries, errors)
        accepted = [kind for kind in kinds if kind.adoption.check(observation) is None]
        if len(accepted) > 1:
            queries = [query for each in accepted for query in each.imports.queries]
            observation = await self.details.add(accepted[0], target, observation, queries, errors)
            accepted = [each for each in accepted if each.imports.is_preferred(observation)] or accepted
        return observation, accepted

    def _reason_to_skip(self, kinds: Sequence[Kind], listed: ListedObject, identity: Identity) -> str:
        """Return a reason that needs no statement, or an empty string."""
        scope, type_ = self.scope, identity.namespace_class
        if reason := self._reason_to_leave_alone(kinds, listed, identity):
            return reason
        if Principal(type_, listed.parts) == scope.report_role:
            return REPORT_ROLE_REASON
        if type_ == "USER" and scope.is_report_user(listed):
            return _REPORT_USER
        if type_ == "USER" and scope.is_undeclared_person(listed):
            return _PERSON
        if not any(map(scope.is_requested, kinds)):
            return _RELATION if is_relation(kinds[0]) else _DEPLOYED
        schema = schema_of(kinds[0].object_type, listed.parts)
        if schema in self._schemas.foreign:
            return _FOREIGN
        # The script of a preflight must be enough in either case.
        return _UNKNOWN_SCHEMA if schema and self._schemas.is_unknown(schema) and not scope.is_preflight else ""

    def _reason_to_leave_alone(self, kinds: Sequence[Kind], listed: ListedObject, identity: Identity) -> str:
        """Return the reason that no option imports an object, or an empty string."""
        scope, type_ = self.scope, identity.namespace_class
        if any(is_system_object(each, listed) for each in kinds):
            return SYSTEM_OBJECT
        if str(listed.row.get("owner_role_type")).startswith("APPLICATION"):
            return "owned by an application"
        if reason := scope.foreign.reason(kinds[0], listed):
            return reason
        if schema_of(kinds[0].object_type, listed.parts) in self._schemas.provided:
            return TEAM_OBJECT if scope.foreign.reasons.get(("DATABASE", listed.parts[:1])) else SYSTEM_OBJECT
        if (type_, *listed.parts) in (("ROLE", scope.own_role), ("USER", scope.own_user)):
            return LOGIN_REASON
        if type_ in ("USER", "ROLE") and listed.owner in scope.provisioners:
            return f"managed by an identity provider through role {listed.owner}"
        if is_from_organization(listed.row):
            return "managed by the organization"
        return scope.claimed.reason(identity)

    async def _convert(
        self,
        kind: Kind,
        name: Name,
        observation: Observation,
        owner: Principal | None,
        errors: Sequence[SnowflakeError],
    ) -> ImportResult:
        source, target = describe(kind.object_type, name), kind.target_for(name)
        health = kind.health.check(observation)
        if isinstance(health, Broken | Unmanageable):
            return ImportResult(skipped=(Skipped(source, _NOT_USABLE),))
        if errors:
            raise errors[0]
        identity = {**dict(zip(_IDENTITY_FIELDS, name.parts[:-1], strict=False)), "name": name.parts[-1]}
        try:
            found = self._without_policies(kind, target, observed_spec(kind, identity, observation), observation)
            found = self._without_claimed_bindings(kind, target, found, observation)
        except NotReadable as error:
            return ImportResult(gaps=(Gap(source, str(error)),))
        except NotConvertible as error:
            if isinstance(health, Pending):
                # A database whose share was withdrawn no longer names the share.
                return ImportResult(skipped=(Skipped(source, _NOT_USABLE),))
            return ImportResult(skipped=(Skipped(source, str(error), is_failure=True),))
        if managed_names(kind, found.spec) != (name,):
            return ImportResult(gaps=(Gap(source, "its arguments cannot be read"),))
        unknown_names = find_unknown(kind, found.spec, observation, self.scope.harmless)
        unknown = tuple(PropertyNote(source, property_name) for property_name in unknown_names)
        if name.parts[-1] in kind.adoption.builtin_names and found.values == identity:
            return ImportResult(skipped=(Skipped(source, SYSTEM_OBJECT, is_routine=True),), unknown=unknown)
        try:
            role = await role_for_object(self.scope, kind, target, found.spec, owner)
        except NoUsableRole as error:
            return ImportResult(skipped=(Skipped(source, str(error), is_failure=True),))
        self.reserved.update(reserved_hashes(self.scope, kind, target, found.spec))
        spec = {**found.values, **self.scope.use_role(role.name)}
        unrecognized = [Skipped(source, reason) for reason in describe_unknown_state(kind, observation)]
        notes = (*found.notes, *(f"{skipped.reason}." for skipped in unrecognized), *role.notes)
        not_shown = _find_not_shown(kind, found, observation)
        if not_shown:
            notes += (f"Snowflake does not show {', '.join(not_shown)}. Declare the values that the object has.",)
        if unknown:
            notes += (f"The object has properties that Freehold does not manage: {', '.join(unknown_names)}.",)
        resource = ImportedResource(kind.name, name.parts, spec, notes, source=source)
        failures = tuple(Skipped(source, each, is_failure=True) for each in found.left_out)
        failures += tuple(report_omitted(self.scope, kind, source, observation))
        unshown = tuple(PropertyNote(source, property_name) for property_name in not_shown)
        left_out = ImportResult(skipped=(*failures, *unrecognized), not_shown=unshown, unknown=unknown)
        credentials = ImportResult()
        if isinstance(found.spec, UserSpec):
            resource, credentials = await with_credential_notes(self.details, resource, found.spec, observation)
        return ImportResult.merge((ImportResult((resource,)), left_out, credentials))

    def _without_policies(
        self, kind: Kind, target: Target, found: ObservedSpec, observation: Observation
    ) -> ObservedSpec:
        """Move the policies that protect a table or view from its spec to `separated`."""
        values, attachments = separate_policies(kind, found.values)
        for separate, spec in attachments:
            identifying = [field.name for field in separate.fields if field.property.change is Change.IDENTITY]
            identity = {name: spec[name] for name in identifying if name in spec}
            self.separated.append((separate, FoundBinding(identity, target)))
        return matching_spec(kind, values, observation, found.remarks, found.left_out) if attachments else found

    def _without_claimed_bindings(
        self, kind: Kind, target: Target, found: ObservedSpec, observation: Observation
    ) -> ObservedSpec:
        """Leave out the policies and keys of the object if another resource manages one of them."""

        def count_claimed(spec: SnowflakeSpec) -> int:
            return len(self.scope.claimed.hashes.intersection(reserved_hashes(self.scope, kind, target, spec)))

        if not count_claimed(found.spec):
            return found
        for each in kind.fields:
            if each.name not in found.values or not each.property.observe:
                continue
            values = {key: value for key, value in found.values.items() if key != each.name}
            if shared := {inner.name for inner in item_attributes(each) if inner.property.shared}:
                items = found.values[each.name]
                values[each.name] = [{key: item[key] for key in item if key not in shared} for item in items]
            note = f"{each.name} is incomplete or left out, because another resource manages a policy or key in it."
            if each.name in values or not kind.spec.model_fields[each.attribute].is_required():
                reduced = matching_spec(kind, values, observation, [*found.remarks, note], found.left_out)
                found = reduced if count_claimed(reduced.spec) < count_claimed(found.spec) else found
        return found


def _find_not_shown(kind: Kind, found: ObservedSpec, observation: Observation) -> list[str]:
    """Return the sorted properties that the object may have, and whose values Snowflake never shows."""
    names = set(find_not_shown(kind, found.spec, observation, tracked=()))
    names.difference_update(kind.imports.not_needed(found.values))
    names.update(kind.imports.not_shown(observation))
    return sorted(names)


def reserved_hashes(scope: ImportScope, kind: Kind, target: Target, spec: SnowflakeSpec) -> Iterator[str]:
    """Yield the hashes of the bindings that a spec sets through its fields."""
    for each in kind.reservations:
        yield from (scope.identity(each.namespace, binding).hash for binding in each.declared(target, spec))


def _possible_kinds(kinds: Sequence[Kind], listed: ListedObject) -> list[Kind]:
    """Return the kinds that the row alone does not rule out."""
    observation = Observation({key: each for key, each in listed.row.items() if key not in SESSION_COLUMNS})
    return [
        each
        for each in kinds
        if each.imports.listed_as in ("", listed.row.get("type"))
        and (each.adoption.queries or each.unreadable_reason(listed.row) or each.adoption.check(observation) is None)
    ]


def _describe_other_type(kinds: Sequence[Kind], observation: Observation) -> str:
    """Return the reason to skip an object that none of the kinds of its SHOW accepts."""
    first = kinds[0]
    is_readable = observation.details or not first.adoption.queries
    denial = first.adoption.check(observation) if len(kinds) == 1 and is_readable else None
    return denial or f"no kind manages this type of {first.object_type.lower()}"


def _is_in_account(kind: Kind, listed: ListedObject, account: str) -> bool:
    """Return False for a row such as an inbound share, or the failover group of another account."""
    try:
        return kind.find_row(kind.target_for(listed.name), [listed.row], account) is not None
    except UnrecognizedRow:
        return False
