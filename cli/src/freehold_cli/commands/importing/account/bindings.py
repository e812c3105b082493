"""Import of policy attachments, tag values and other bindings that are not grants.

The searches of a kind find its bindings. Each one is then observed as the controller will observe it.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from pydantic import ValidationError

from freehold.base.identity import Binding, Name, namespace_class_of
from freehold.base.sql import Sql
from freehold.snowflake.access.listed_grant import Principal
from freehold.snowflake.client.errors import FEATURE_ABSENT_NUMBERS, SnowflakeError
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.model.capabilities import BindingSearch, FoundBinding
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.observation import PARSE_ERRORS, Observation
from freehold.snowflake.model.property import Target
from freehold.snowflake.model.spec import SnowflakeSpec
from freehold.snowflake.sql.reserved_names import is_reserved_name
from freehold_cli.commands.importing import specs
from freehold_cli.commands.importing.account.details import Details
from freehold_cli.commands.importing.account.objects import kinds_by_listing, reserved_hashes
from freehold_cli.commands.importing.account.omissions import report_omitted
from freehold_cli.commands.importing.account.owners import NoUsableRole, role_for_binding, why_left_to_administrator
from freehold_cli.commands.importing.account.scope import (
    ImportScope,
    describe,
    is_deployed,
    is_relation,
    is_system_object,
)
from freehold_cli.commands.importing.account.values import NotConvertible, observed_spec
from freehold_cli.commands.importing.result import ImportedResource, ImportResult, Skipped
from freehold_cli.commands.importing.schema_owners import schema_of
from freehold_cli.library.account.gaps import Gap, is_refusal, is_withdrawn
from freehold_cli.library.account.inventory import ListedObject, ListedType
from freehold_cli.library.account.reader import TAG

_ACCOUNT = Target("ACCOUNT", ())


@dataclass(frozen=True, slots=True)
class Lookup:
    """One statement of a search.

    Attributes:
        owner: The owner of the target, if the target holds the bindings.
        schemas: The sorted schemas with objects of the type that the search requires.
    """

    kind: Kind
    search: BindingSearch
    target: Target
    owner: Principal | None
    schemas: Sequence[tuple[str, ...]]

    @property
    def database(self) -> str:
        """A database that the query can name, or ""."""
        return next((schema[0] for schema in self.schemas if schema), "")

    @property
    def query(self) -> Sql:
        return self.search.query(self.target, self.database)

    @property
    def subject(self) -> str:
        """The target as messages name it."""
        target = self.target
        return describe(target.object_type, Name(target.parts, target.arguments)) if target.parts else "the account"


@dataclass(frozen=True, slots=True)
class BindingImporter:
    """Imports the bindings of the selected objects, except for those whose hash is in `reserved`.

    The objects named in `omitted` have a gap, so it is not known which bindings their own manifests declare.
    `relations` are the imported tables and views. With `finds_all`, it does not matter which objects are imported.
    """

    scope: ImportScope
    details: Details
    reserved: Collection[str]
    omitted: Collection[tuple[str, ...]] = ()
    relations: Collection[tuple[str, ...]] = ()
    finds_all: bool = False
    _seen: set[str] = field(default_factory=set)

    async def read(self, known: Sequence[tuple[Kind, FoundBinding]] = ()) -> ImportResult:
        """Return a resource for each binding, or the reason that it has none.

        `known` are those that imported objects have shown. A search starts from a policy, so it misses one that is in
        a schema which the role cannot list.
        """
        progress = self.scope.progress
        searched = await progress.map("Reading attachments", self._look_up, await self.lookups())
        others = await progress.map("Reading attachments", lambda entry: self._read_found(*entry), known)
        return ImportResult.merge((*searched, *others))

    async def _read_found(self, kind: Kind, found: FoundBinding) -> ImportResult:
        """Return the result for a binding. It has no resource if a query about the binding has failed."""
        try:
            result = await self._read(kind, found)
        except SnowflakeError as error:
            result = ImportResult(gaps=(Gap.of(_describe_binding(kind, found), error),))
        if (result.gaps or result.failures) and found.holder and await self._has_vanished(found.holder):
            return ImportResult()
        return result

    async def _has_vanished(self, target: Target) -> bool:
        if not target.parts:
            return False
        return await self.scope.inventory.has_vanished(target.object_type, Name(target.parts, target.arguments))

    async def lookups(self) -> list[Lookup]:
        """Return the statements that find the bindings. Those on the objects of administrators are left out."""
        kinds = [each for each in KINDS.values() if self.scope.is_requested(each)]
        return [each for kind in kinds for search in kind.imports.searches for each in await self._plan(kind, search)]

    async def _plan(self, kind: Kind, search: BindingSearch) -> list[Lookup]:
        scope, required = self.scope, list[ListedObject]()
        if scope.selection.has_only_roles and "ROLE" not in search.types:
            # `import --role`, which keeps a grant that was made by hand, must not need APPLY MASKING POLICY.
            return []
        for listed, kinds in kinds_by_listing().items():
            if kinds[0].object_type == search.requires and not (required := [*await scope.inventory.objects(listed)]):
                return []
        required = [found for found in required if not scope.selection.excludes_contents(found.parts)]
        required = [found for found in required if not is_reserved_name(found.parts)]
        schemas = sorted({each.parts[:-1] for each in required})
        if search.requires in search.types:
            # A policy can be attached to selected objects from any schema.
            return [Lookup(kind, search, Target(search.requires, each.parts), None, schemas) for each in required]
        holders: list[tuple[Target, Principal | None]] = []
        if _ACCOUNT.object_type in search.types and scope.selection.is_whole_account:
            holders.append((_ACCOUNT, None))
        for listed, kinds in kinds_by_listing().items():
            # Each table would cost a statement.
            is_left_out = is_relation(kinds[0]) if self.finds_all else is_deployed(kinds[0])
            is_wanted = kind.name in scope.selection.kinds or not is_left_out
            if kinds[0].securable in search.types and is_wanted:
                holders += await self._holders(kind, listed, kinds)
        return [Lookup(kind, search, target, owner, schemas) for target, owner in holders]

    async def _holders(
        self, binding: Kind, listed: ListedType, kinds: Sequence[Kind]
    ) -> Sequence[tuple[Target, Principal | None]]:
        """Return the selected objects that can hold a binding, each with its owner."""
        scope, kind, holders = self.scope, kinds[0], []
        for each in await scope.listed(listed, kind.object_type):
            is_other_type = is_relation(kind) and all(one.adoption.check(Observation(each.row)) for one in kinds)
            if is_system_object(kind, each) or scope.foreign.reason(kind, each) or is_other_type:
                continue
            target = Target(kind.securable, each.parts, each.name.arguments)
            is_person = kind.securable == "USER" and scope.is_undeclared_person(each)
            if await self._is_left_out(binding, target, is_declared=not is_person):
                continue
            with scope.recording(describe(kind.object_type, each.name)):
                owner = await self.details.owning_role(kind, target, each.row)
                if owner in scope.excluded_principals and owner != scope.role:
                    continue  # a marker of the registry
                is_selected = scope.selection.has_owner(await self.details.owner(kind, target, each.row))
                is_ownerless = owner is None and scope.foreign.sees_all_owners and not each.parts[1:]
                if is_selected and not is_ownerless and not await why_left_to_administrator(scope, owner):
                    holders.append((target, owner))
        return holders

    async def _is_left_out(self, binding: Kind, holder: Target, *, is_declared: bool) -> bool:
        """Return True if others may drop the holder, as dbt does with its models. The resource would then fail.

        Outside the schemas of loaders and developers, --kind can still ask for the binding.
        """
        scope = self.scope
        identity = scope.identity(namespace_class_of(holder.object_type), Name(holder.parts, holder.arguments))
        if self.finds_all or identity.hash in scope.claimed.hashes:
            return False
        schemas, schema = await scope.schemas(), schema_of(holder.object_type, holder.parts)
        if schema in schemas.foreign or schema in schemas.provided:
            return True
        if schema and schemas.is_unknown(schema) and not scope.is_preflight:
            return True
        return not (is_declared or binding.name in scope.selection.kinds)

    async def _look_up(self, lookup: Lookup) -> ImportResult:
        kind, target = lookup.kind, lookup.target
        source = f"{kind.name} of {lookup.subject}"
        try:
            rows = await self.details.shared(lookup.query)
            found = {repr(each): each for row in rows for each in lookup.search.read(target, row)}
            return ImportResult.merge([await self._read_found(kind, each) for each in found.values()])
        except SnowflakeError as error:
            gap = Gap.of(source, error)
            if is_withdrawn(error) or (is_refusal(error) and await self._has_vanished(target)):
                return ImportResult()
            if (
                is_refusal(error)
                and lookup.database
                and await self._has_vanished(Target("DATABASE", (lookup.database,)))
            ):
                # The query has named the Information Schema of a dropped database.
                remaining = [schema for schema in lookup.schemas if schema[:1] != (lookup.database,)]
                return await self._look_up(replace(lookup, schemas=remaining)) if remaining else ImportResult()
            return ImportResult() if error.number in FEATURE_ABSENT_NUMBERS else ImportResult(gaps=(gap,))
        except PARSE_ERRORS:
            return ImportResult(skipped=(Skipped(source, "a row is not recognized", is_failure=True),))

    async def _read(self, kind: Kind, found: FoundBinding) -> ImportResult:
        scope = self.scope
        if (found.holder and found.holder.parts in self.omitted) or not await self._is_selected(found.holder):
            return ImportResult()
        source = _describe_binding(kind, found)
        if (partial := _identifying_spec(kind, found)) is None:
            return ImportResult(skipped=(Skipped(source, f"not supported by {kind.name}", is_failure=True),))
        (binding,) = specs.managed_names(kind, partial)
        identity = scope.identity(kind.object_class, binding)
        if identity.hash in self.reserved or identity.hash in self._seen:
            return ImportResult()
        self._seen.add(identity.hash)
        system_role = Principal.role((kind.system_role,)) if kind.system_role else None
        if reason := scope.claimed.reason(identity) or await why_left_to_administrator(scope, system_role):
            return ImportResult(skipped=(Skipped(source, reason),))
        holder = found.holder
        is_on_relation = holder and namespace_class_of(holder.object_type) == "TABLE"
        if (
            holder
            and is_on_relation
            and await self._is_left_out(kind, holder, is_declared=holder.parts in self.relations)
        ):
            return ImportResult(undeclared_attachments=(source,))
        return await self._convert(kind, found, binding)

    async def _convert(self, kind: Kind, found: FoundBinding, binding: Name | Binding) -> ImportResult:
        scope, reader = self.scope, self.scope.reader
        source, target = _describe_binding(kind, found), kind.target_for(binding)
        parts = tuple(map(_format_value, found.values.values()))
        observation = await reader.snowflake.observe(
            reader.settings, kind, target, "deep", TAG, details=kind.query_names
        )
        if observation is None or observation.unreadable:
            return ImportResult(gaps=(Gap(source, str(observation.unreadable)),) if observation else ())
        try:
            observed = observed_spec(kind, found.values, observation)
            role = await role_for_binding(scope, kind, target)
        except (NotConvertible, NoUsableRole) as error:
            return ImportResult(skipped=(Skipped(source, str(error), is_failure=True),))
        hashes = set(reserved_hashes(scope, kind, target, observed.spec))
        if not hashes.isdisjoint(self.reserved):
            return ImportResult()
        if hashes & scope.claimed.hashes:
            return ImportResult(skipped=(Skipped(source, "already claimed"),))
        spec = {**observed.values, **scope.use_role(role.name)}
        errors: list[SnowflakeError] = []
        observation = await self.details.add(kind, found.holder or _ACCOUNT, observation, kind.imports.queries, errors)
        if errors:
            raise errors[0]
        failures = (Skipped(source, each, is_failure=True) for each in observed.left_out)
        return ImportResult(
            (ImportedResource(kind.name, _name_parts(binding, parts), spec, observed.notes, source=source),),
            (*failures, *report_omitted(scope, kind, source, observation)),
        )

    async def _is_selected(self, holder: Target | None) -> bool:
        selection = self.scope.selection
        if holder is None:
            return selection.has_owner(None)
        if not selection.has_object(holder.object_type, holder.parts):
            return False
        if not selection.owners:
            return True
        for listed, kinds in kinds_by_listing().items():
            if namespace_class_of(kinds[0].securable) == namespace_class_of(holder.object_type):
                for each in await self.scope.inventory.objects(listed, holder.parts[:-1]):
                    if each.name == Name(holder.parts, holder.arguments):
                        return selection.has_owner(await self.details.owner(kinds[0], holder, each.row))
        return False


def _describe_binding(kind: Kind, found: FoundBinding) -> str:
    return " ".join((kind.name, *map(_format_value, found.values.values())))


def _format_value(value: object) -> str:
    return f"({', '.join(map(str, value))})" if isinstance(value, list) else str(value)


def _identifying_spec(kind: Kind, found: FoundBinding) -> SnowflakeSpec | None:
    """Return a spec that has only the identifying fields, or None if one of them is invalid."""
    try:
        return kind.spec.model_validate(found.values)
    except ValidationError as error:
        is_valid = all(each["type"] == "missing" for each in error.errors())
        values: dict[str, Any] = dict(found.values)
        return kind.spec.model_construct(**values) if is_valid else None


def _name_parts(binding: Name | Binding, values: tuple[str, ...]) -> tuple[str, ...]:
    """Return the parts of the objects that a binding names, or else its identifying values."""
    names = binding.names if isinstance(binding, Binding) else ()
    return tuple(part for _, name in names for part in name.parts) or values
