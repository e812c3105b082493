"""The optional parts of a kind. A kind declares only the parts in which it differs from the defaults.

Parts refer to spec fields by their manifest names, and to queries by their `Query` objects. Each part is checked when
the kind is declared, so a mistake fails at import.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable, Collection, Generator, Iterable, Iterator, Mapping, Sequence
from collections.abc import Set as AbstractSet
from dataclasses import KW_ONLY, dataclass, field
from datetime import datetime, timedelta
from operator import itemgetter
from typing import Any, Generic, TypeVar

import orjson

from freehold.api.messages import Remedy
from freehold.api.reasons import Reason
from freehold.base import sql
from freehold.base.identifiers import join_exact, qualified, with_arguments
from freehold.base.identity import Binding, Name
from freehold.base.sql import Sql
from freehold.snowflake.model.observation import (
    DESCRIBE_QUERY,
    PARSE_ERRORS,
    FieldReader,
    Observation,
    RequiredCells,
    Row,
)
from freehold.snowflake.model.property import Target
from freehold.snowflake.model.spec import SnowflakeSpec
from freehold.snowflake.model.steps import DetachPlan, FieldDiff, Listing, Step
from freehold.snowflake.sql.securables import UNIVERSAL_LISTINGS, Scope

S_contra = TypeVar("S_contra", bound=SnowflakeSpec, contravariant=True)


@dataclass(frozen=True, slots=True)
class DetailListing:
    """A SHOW that lists a detail of all objects in a schema. A resync uses it to find the objects to observe deeply.

    Attributes:
        keywords: The words between SHOW and IN SCHEMA.
        column: The column with the name of the object.
        compared: Returns the part of a row that is hashed. It should be the same for the row of the listing and the
            row of the detail query. Otherwise each change of the object costs one more deep observation. None means
            that both have the same rows, so concurrent deep observations share the listing.
    """

    keywords: str
    column: str
    compared: Callable[[Row], object] | None = None

    def build(self, schema: Sequence[str]) -> Sql:
        """Build the statement for a schema, given as its exact name parts."""
        return sql.sql("SHOW {what} IN SCHEMA {name}", what=sql.keywords(self.keywords), name=sql.identifier(*schema))


@dataclass(frozen=True, slots=True)
class Query:
    """A detail query, which a deep observation runs in addition to SHOW and SHOW PARAMETERS.

    `name` is the key of the result in `Observation.details`. Fields list this name in their `details`.
    `empty_after_create` returns True for a spec whose CREATE leaves the result empty, which saves the query.
    An import saves it if `empty_for` returns True for the SHOW row, or if the account has no object of the types in
    `requires`, which are the words after SHOW.
    `expression` is set if the query selects only this value, as the column `name`. An import selects many at once.
    """

    name: str
    build: Callable[[Target], Sql]
    listing: DetailListing | None = None
    empty_after_create: Callable[[Any], bool] = lambda _spec: False
    empty_for: Callable[[Row], bool] = lambda _row: False
    requires: tuple[str, ...] = ()
    expression: Callable[[Target], Sql] | None = None

    def rows(self, observation: Observation) -> tuple[Row, ...]:
        """Return the result, which is empty if the query was not run."""
        return (observation.details or {}).get(self.name, ())


DESCRIBE = Query(DESCRIBE_QUERY, Target.describe)
"""`DESCRIBE <type> <name>`."""


def query_names(queries: Iterable[Query]) -> frozenset[str]:
    return frozenset(query.name for query in queries)


@dataclass(frozen=True, slots=True)
class Declared:
    """The declarations that a kind's parts may refer to: fields by manifest name, and queries."""

    fields: Collection[str]
    queries: Collection[Query]

    def check_fields(self, member: str, names: Iterable[str]) -> Iterator[str]:
        """Yield an error for each name that is not a spec field."""
        for name in names:
            if name not in self.fields:
                yield f"{member}: the spec has no field {name!r}. Use one of: {', '.join(self.fields)}"

    def check_queries(self, member: str, queries: Iterable[Query]) -> Iterator[str]:
        """Yield an error for each query that the kind does not declare."""
        for query in queries:
            if query not in self.queries:
                yield f"{member}: query {query.name!r} is not declared. Add it to the kind's queries"


class Part(ABC):
    """Base class of the parts that check themselves."""

    @abstractmethod
    def errors(self, declared: Declared, /) -> Iterator[str]:
        """Yield each mistake in the part as `<member>: <problem>. <remedy>`."""


# --- Parts of every kind ---


@dataclass(frozen=True, kw_only=True)
class Prerequisite(Part, Generic[S_contra]):
    """An existing object that a new one is built on, such as the table of a stream. It is checked before CREATE.

    Attributes:
        kind: Name of that object's kind.
        name: Returns that object's exact name parts, given the new object and its spec.
        rejected_flags: SHOW columns of that object that prevent the CREATE if they are true. Each has a description
            for the message, such as "an event table".
        unready: Returns the reason that the CREATE must wait for a change to that object, given its SHOW row, or None.
            The reason follows the object's name in the message.
    """

    kind: str
    name: Callable[[Target, S_contra], tuple[str, ...]]
    rejected_flags: Mapping[str, str] = field(default_factory=dict)
    unready: Callable[[Row], str | None] | None = None

    def errors(self, _declared: Declared) -> Iterator[str]:
        if not self.rejected_flags and not self.unready:
            yield "rejected_flags: it is empty, so nothing is checked. Add a flag or remove the prerequisite"


@dataclass(frozen=True, kw_only=True)
class AccountCheck:
    """A validation that needs a query. It runs before each creation or update.

    Attributes:
        applies: Returns True for a spec that needs it.
        error: Returns the validation error of a spec, given the rows of `query`, or None.
    """

    query: Sql
    applies: Callable[[Any], bool]
    error: Callable[[Any, Sequence[Row]], str | None]


@dataclass(frozen=True, slots=True)
class Reservation:
    """Bindings that a resource sets through its fields, and that another resource could also manage.

    The resource holds their claims without a proof of ownership. See `catalog/reservations.py`.

    Attributes:
        namespace: The namespace class of the bindings.
        declared: Returns the bindings of a spec, given the resource's own target. References may be unresolved.
        tracked: Returns the binding that a name in status.trackedParameters belongs to, or None.
    """

    namespace: str
    declared: Callable[[Target, Any], Iterable[Binding]]
    tracked: Callable[[Target, str], Binding | None] = lambda _target, _name: None

    @classmethod
    def of_field(
        cls, namespace: str, name: str, is_set: Callable[[Any], object], binding: Callable[[Target], Binding]
    ) -> Reservation:
        """Declare the one binding of a top-level field. `name` is its manifest name, and `is_set` takes the spec."""
        return cls(
            namespace,
            lambda target, spec: (binding(target),) if is_set(spec) else (),
            lambda target, each: binding(target) if f"{each}.".startswith((f"{name}.", f"{name}[")) else None,
        )


@dataclass(frozen=True, slots=True)
class CurrentLogin:
    """A login that Freehold is using.

    Attributes:
        user: The exact user name.
        fingerprint: Of the public key, if there is a key.
        method, provider: The authentication method and the workload identity provider, as an authentication policy
            names them. Like the attributes below, they are set only for `SelfLockout.review`.
        issuer: The issuer of the OAuth token, if there is one.
        uses_default_role: The ProviderConfig names no role.
    """

    user: str
    fingerprint: str | None = None
    method: str = ""
    provider: str = ""
    driver_version: str = ""
    issuer: str = ""
    uses_default_role: bool = False


class Unverifiable(Exception):
    """The state that a login depends on cannot be read. The message is the cause."""


LoginReview = Generator[Sql, Sequence[Row], str | None]
"""Yields queries and receives their rows, or `Unverifiable` at the yield. Returns why a login would break, or None."""


@dataclass(frozen=True, kw_only=True)
class SelfLockout:
    """Protection against statements that would lock Freehold out of the account. They are not sent.

    Attributes:
        review: Checks a change against the state of the account, for the login of each of its ProviderConfigs. It
            receives the target, the spec (None for a DROP), the diffs (empty unless it is an update) and the login.
        review_correction: Like `review`, but only for the correction of drift. It may depend on the session's address,
            so a dry run skips it.
        breaks_login: Set if the objects are users. Returns True if correcting a diff of the current user would make
            its login fail. Unlike `review`, it knows the key. No user that a ProviderConfig logs in as is dropped.
    """

    review: Callable[[Target, Any, tuple[FieldDiff, ...], CurrentLogin], LoginReview] | None = None
    review_correction: Callable[[Target, Any, tuple[FieldDiff, ...], CurrentLogin], LoginReview] | None = None
    breaks_login: Callable[[FieldDiff, CurrentLogin], bool] | None = None


@dataclass(frozen=True, slots=True)
class FoundBinding:
    """An existing binding: the identifying fields of its spec, and the object that has it. None is the account."""

    values: Mapping[str, object]
    holder: Target | None = None


@dataclass(frozen=True, kw_only=True)
class BindingSearch:
    """A query that finds existing bindings.

    Attributes:
        types: The types of the objects for which the query runs, as in GRANT. ACCOUNT means the account.
        requires: A type without whose objects there is no binding, such as TAG. It may be the one in `types`.
        query: Builds the query for an object. It also receives a database that has an object of the type `requires`.
        read: Yields the bindings in one row. It also receives the object of the query.
        unread_types: Further types that can have such bindings. An import reports that it has not read those.
    """

    types: Collection[str]
    requires: str = ""
    query: Callable[[Target, str], Sql]
    read: Callable[[Target, Row], Iterable[FoundBinding]]
    unread_types: Collection[str] = ()


@dataclass(frozen=True, slots=True)
class FoundGrant:
    """The existing privileges of one grantee on one securable. A role is granted as USAGE on that role.

    Attributes:
        type: The type of the securable as in GRANT, or ACCOUNT.
        parts, arguments: The exact name of the object, or of the container for a future or inherited grant.
        future: True for a future or inherited grant.
    """

    privileges: Sequence[str]
    type: str
    parts: tuple[str, ...]
    arguments: tuple[str, ...] | None = None
    future: bool = False
    inherited: bool = False

    @property
    def name(self) -> str:
        """The name as a spec has it. Empty for the account."""
        return with_arguments(spec_name(self.parts), self.arguments)


def spec_name(parts: tuple[str, ...]) -> str:
    """Return the value of a field that has either one exact name or a dotted name."""
    return join_exact(parts) if parts[1:] else "".join(parts)


@dataclass(frozen=True, kw_only=True)
class GrantImport:
    """The existing grants that a kind describes.

    Attributes:
        grantees: The field for the grantee, by its type in GRANT.
        accepts: Returns True for a privilege and a securable type that the kind grants.
        fields: Returns the other fields, except for withGrantOption.
    """

    grantees: Mapping[str, str]
    accepts: Callable[[str, str], bool]
    fields: Callable[[FoundGrant], Mapping[str, object]]


@dataclass(frozen=True, kw_only=True)
class ImportOptions:
    """Options for `freehold import`, which otherwise writes each field as its codec's `spec_value`.

    Attributes:
        adjust: Returns the fields that depend on others, by manifest name. None removes a field. It receives the
            observation and the values so far. It raises ValueError with the reason if no spec describes the object.
        omitted: Returns the lowercase names of the properties that the object has, but that an import cannot write.
            Each is a failure.
        not_shown: Returns the lowercase names of the properties that the object may have, and whose values Snowflake
            never shows. Each gets a note, as the fields that no query shows do.
        not_needed: Returns the lowercase keywords of those fields that the object cannot have or no longer needs.
        queries: Queries that only these options read. Those of a binding are built for its holder.
        related: Returns more such queries, for other objects that the SHOW row names.
        is_system: Returns True for the SHOW row of an object that Snowflake itself creates.
        is_preferred: Returns False for an object that the kind can adopt, but that another kind describes better.
        searches: Find the bindings of a binding kind.
        grants: Takes the place of `searches` for a grant, because all grants are listed together.
        provisioner: The field with the role through which an identity provider manages users and roles.
        on_request: The kind is imported only if it is named. This is implied for tables, views and other code, apart
            from policies.
        listed_as: The `type` in the SHOW row of its objects, if their adoption check needs a query. That query is not
            sent for another type, where Snowflake may refuse it.
    """

    adjust: Callable[[Observation, Mapping[str, Any]], Mapping[str, object]] = lambda _observation, _values: {}
    omitted: Callable[[Observation], Iterable[str]] = lambda _observation: ()
    not_shown: Callable[[Observation], Iterable[str]] = lambda _observation: ()
    not_needed: Callable[[Mapping[str, Any]], Iterable[str]] = lambda _values: ()
    queries: tuple[Query, ...] = ()
    related: Callable[[Row], Iterable[Query]] = lambda _row: ()
    is_system: Callable[[Row], bool] = lambda _row: False
    is_preferred: Callable[[Observation], bool] = lambda _observation: True
    searches: tuple[BindingSearch, ...] = ()
    grants: GrantImport | None = None
    provisioner: str = ""
    on_request: bool = False
    listed_as: str = ""


@dataclass(frozen=True, kw_only=True)
class VerifyOptions(Part):
    """Options for `freehold verify`, which otherwise applies the kind's sample in a real account.

    Attributes:
        skip: The reason to leave the kind out. It follows "because it", as in "needs a cloud account".
        overrides: Values that replace those of the sample, by manifest name.
        edits: Everyday edits. A run applies them in order, and then the sample again. Each has its differences from
            the sample: None removes a field, and `+` after a name appends to a list. A kind with edits is verified
            by default, so they must work in Standard Edition.
    """

    skip: str = ""
    overrides: Mapping[str, object] = field(default_factory=dict)
    edits: tuple[Mapping[str, object], ...] = ()

    def errors(self, declared: Declared, /) -> Iterator[str]:
        yield from declared.check_fields("overrides", self.overrides)
        yield from declared.check_fields("edits", (name.removesuffix("+") for edit in self.edits for name in edit))


# --- Parts of an object kind ---


@dataclass(frozen=True, kw_only=True)
class SecretOutput:
    """A secret that Snowflake generates for an object. Only a FieldExport reads it, and only into a Secret.

    Attributes:
        function: The system function that returns it. Its argument is the object's name.
        key: The key of the secret in the function's result, if that is a JSON object.
        renew_after: Set if each call generates another secret. The function is then called again only after this time.
    """

    function: str
    key: str = ""
    renew_after: timedelta | None = None


@dataclass(frozen=True)
class ObjectType:
    """A type of Snowflake object. Several kinds can manage the same type.

    Attributes:
        keyword: The type in SQL, such as `FILE FORMAT`.
        scope: The container of its objects.
        plural: The type in SHOW. Defaults to the plural of `keyword`.
        namespace: The type that it shares names with, such as `TABLE` for views. Defaults to `keyword`.
        securable: The type in GRANT. Defaults to `keyword`.
        create_privilege: The privilege that CREATE needs, if it is not named after `keyword`.
        creator_role: The only role that can create it, if no privilege allows that to other roles.
    """

    keyword: str
    scope: Scope
    plural: str = field(default="", kw_only=True)
    namespace: str = field(default="", kw_only=True)
    securable: str = field(default="", kw_only=True)
    create_privilege: str = field(default="", kw_only=True)
    creator_role: str = field(default="", kw_only=True)


@dataclass(frozen=True, kw_only=True)
class CreationTime:
    """Source of the creation time, which proves ownership, for a type whose SHOW has no `created_on` column.

    Attributes:
        read: Returns the time from the SHOW row or the result of `query`, or None if the role cannot see it. The time
            must be on Snowflake's clock, and must change only when the object is replaced.
        query: Runs in every observation, including shallow ones.
    """

    read: Callable[[Observation], datetime | None]
    query: Query | None = None


@dataclass(frozen=True, kw_only=True)
class ShowOptions(Part):
    """Options for observing an object with SHOW.

    Attributes:
        like: SHOW accepts LIKE. Otherwise all objects in the container are listed.
        paginated: SHOW accepts LIMIT ... FROM.
        history: SHOW ... HISTORY lists dropped objects during Time Travel, which proves that they were dropped.
        parameters: SHOW PARAMETERS applies. A string replaces the object type in it, such as `TABLE`.
        database_column: The column with the database name. Empty if there is none.
        row_filter: Returns False for a row that has the right name but is not ours to manage, such as an inbound share
            or another account's failover group. It receives the row and the current account as REGION.LOCATOR.
        created_on: Replaces the `created_on` column.
        required_privilege: Account privilege without which SHOW is empty, even for the owner.
        required_columns: Columns that are blank only if the role cannot read the object.
        proves_absence: A role that can see all objects gets a row for each one, so a missing row proves absence.
        json_columns: Columns with a JSON object whose keys are properties.
    """

    like: bool = True
    paginated: bool = True
    history: bool = False
    parameters: bool | str = False
    database_column: str = "database_name"
    row_filter: Callable[[Row, str], bool] | None = None
    created_on: CreationTime | None = None
    required_privilege: str = ""
    required_columns: AbstractSet[str] = frozenset()
    proves_absence: bool = True
    json_columns: tuple[str, ...] = ()

    def errors(self, _declared: Declared) -> Iterator[str]:
        if self.history and not self.like:
            yield "history: dropped objects are looked up with LIKE. Remove history or like=False"


@dataclass(frozen=True, kw_only=True)
class StatusOptions(Part):
    """Options for the resource status.

    Attributes:
        volatile: SHOW columns that change by themselves. They are omitted from the status.
        compared: The volatile columns that a reconcile reads. A change to any other does not cause a reconcile.
        sensitive: SHOW columns and spec fields whose values a FieldExport must not copy to a ConfigMap.
        outputs: Readers for values that Snowflake generates and users need, by their key in `status.outputs`. They can
            read the SHOW row and the queries that fields require.
        secret_outputs: Generated secrets, by their name in a FieldExport. They never appear in the status.
    """

    volatile: AbstractSet[str] = frozenset()
    compared: AbstractSet[str] = frozenset()
    sensitive: AbstractSet[str] = frozenset()
    outputs: Mapping[str, FieldReader] = field(default_factory=dict)
    secret_outputs: Mapping[str, SecretOutput] = field(default_factory=dict)

    def errors(self, declared: Declared) -> Iterator[str]:
        # A lowercase name may be a column, and columns are not declared anywhere.
        yield from declared.check_fields("sensitive", (name for name in self.sensitive if not name.islower()))


@dataclass(frozen=True, kw_only=True)
class CreateOptions(Part, Generic[S_contra]):
    """Options for CREATE.

    Attributes:
        modifier: Returns the keywords between CREATE and the object type, or None.
        keyword: Returns the type in CREATE, or None if it is that of the other statements.
        before_elements: Text that precedes the parentheses after the name, such as `LINKED_CATALOG =`.
        after_name: Keywords that always precede the properties, such as `LANGUAGE PYTHON`.
        before_properties: Keywords that precede the properties if there are any, such as `WITH`.
        completed: Returns the spec with the values that CREATE always sends, because accounts differ in their defaults.
        post_create: Returns steps to run right after CREATE. They are not retried in a later reconcile.
        initial_row: SHOW columns of a new object, as needed to plan the fields that CREATE cannot set.
        initial_values: The canonical value that each field has right after CREATE, if the SHOW row cannot give it or
            the field's clause takes effect only with a later ALTER.
        unique_fields: Fields other than the name that must be unique, so they can also cause "already exists".
        conflict: The cause of that error and its remedy, if SHOW lists all names to each role, so the name is not it.
        or_replace: Returns True if Snowflake has CREATE OR REPLACE for the object of a spec.
    """

    modifier: Callable[[S_contra], Sql | None] = lambda _spec: None
    keyword: Callable[[S_contra], str | None] = lambda _spec: None
    before_elements: str = ""
    after_name: str = ""
    before_properties: str = ""
    completed: Callable[[S_contra], Any] = lambda spec: spec
    post_create: Callable[[Target, S_contra], tuple[Step, ...]] | None = None
    initial_row: Row = field(default_factory=dict)
    initial_values: Mapping[str, object] = field(default_factory=dict)
    unique_fields: tuple[str, ...] = ()
    conflict: tuple[str, str] | None = None
    or_replace: Callable[[S_contra], bool] = lambda _spec: True

    def errors(self, declared: Declared) -> Iterator[str]:
        yield from declared.check_fields("initial_values", self.initial_values)
        yield from declared.check_fields("unique_fields", self.unique_fields)


StepRewriter = Callable[[Target, Observation, tuple[FieldDiff, ...], tuple[Step, ...]], tuple[Step, ...]]


def unset_first(
    _target: Target, _observation: Observation, _diffs: tuple[FieldDiff, ...], steps: tuple[Step, ...]
) -> tuple[Step, ...]:
    """Send UNSET before SET, for a kind whose new value may be rejected while a removed one is still set."""
    return steps[::-1]


@dataclass(frozen=True, kw_only=True)
class Overlap(Generic[S_contra]):
    """Two fields that accept the same values, such as public keys, so that a replaced one can stay valid for a time.

    Attributes:
        field: The field whose value is replaced.
        spare: The field that holds the previous value. The spec must not set it while `period` returns a time.
        period: Returns how long the previous value is kept, or None if it is not kept.
    """

    field: str
    spare: str
    period: Callable[[S_contra], timedelta | None] = lambda _spec: None

    @property
    def slots(self) -> tuple[str, str]:
        """Both fields. A value is equally valid in either."""
        return self.field, self.spare


@dataclass(frozen=True, kw_only=True)
class AlterOptions(Part, Generic[S_contra]):
    """Options for updates.

    Attributes:
        separator: Separates the assignments after SET.
        create_or_alter: CREATE OR ALTER exists and resets only properties and parameters that a deep observation reads.
            This is not true of tables, where it also drops columns.
        only: The only fields that can be altered. Changing another one requires recreation. None means no limit.
        set_together: For a field, the fields that are sent with it whenever it changes, if the spec sets them.
        discriminator: The field that determines which other fields are allowed. If it changes, fields are reset before
            it and set after it.
        inapplicable: Returns the fields that an object with this spec does not have. Snowflake removes them itself and
            rejects their reset. Also returns a field whose reset would undo another field of the spec, or that the
            spec leaves to others.
        conflict: Returns the cause and the remedy if the observed object cannot take the diffs, and otherwise None.
        needs_create_or_alter: Returns True if only CREATE OR ALTER corrects a diff of a field that ALTER can otherwise
            change. It receives the spec and the diff.
        rewrite: Reorders or replaces the planned steps. It receives the object, its observation, the diffs and the
            steps. Suspension is added afterwards.
        before_create_or_alter: Adds to the steps that precede CREATE OR ALTER. It has the arguments of `rewrite`.
        overlap: Keeps a replaced value valid for some time.
        periods: For a field that cannot be observed, returns the period in which it is sent again, or None. Each
            period counts as a change of the field. Periods are counted from the Unix epoch.
        one_time_entries: Returns the names of the destructive diffs that entries of a spec request, such as
            `droppedColumns[AGE]`. Each acts once, and never if the spec had it at an adoption or a restore.
    """

    separator: str = ", "
    create_or_alter: bool = False
    only: AbstractSet[str] | None = None
    set_together: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    discriminator: str = ""
    inapplicable: Callable[[S_contra], Collection[str]] = lambda _spec: ()
    conflict: Callable[[Observation, Sequence[FieldDiff]], tuple[str, str] | None] = lambda _observation, _diffs: None
    needs_create_or_alter: Callable[[S_contra, FieldDiff], bool] | None = None
    rewrite: StepRewriter | None = None
    before_create_or_alter: StepRewriter | None = None
    overlap: Overlap[S_contra] | None = None
    periods: Mapping[str, Callable[[S_contra], timedelta | None]] = field(default_factory=dict)
    one_time_entries: Callable[[Any], Sequence[str]] = lambda _spec: ()

    def errors(self, declared: Declared) -> Iterator[str]:
        yield from declared.check_fields("only", self.only or ())
        yield from declared.check_fields("discriminator", filter(None, [self.discriminator]))
        yield from declared.check_fields("overlap", self.overlap.slots if self.overlap else ())
        yield from declared.check_fields("periods", self.periods)
        for name, others in self.set_together.items():
            yield from declared.check_fields("set_together", (name, *others))


_UNRECOGNIZED_OBJECT = "an object whose row is not recognized"


def _qualified_name(row: Row) -> str:
    return qualified(str(row[column]) for column in ("schema_name", "name") if row.get(column))


@dataclass(frozen=True)
class DropBlocker:
    """A check for objects that a DROP would destroy or break.

    Attributes:
        query: Lists the candidates.
        is_blocking: Returns True if a row must block the DROP.
        name: Returns the display name of a row.
        verb: The relation of the object to the rows, for messages.
        remedy: Message that explains the risk and what to do before the DROP. `{name}` is the name of the object.
        enforced_by_snowflake: Snowflake itself rejects the DROP. The query then runs only to explain that error.
        complete: The query returns every row regardless of the role's privileges, or another check covers the rest.
        forceable: The `freehold.dev/force-destroy` annotation overrides the check.
        blocks_rename: The objects also block a rename, because their claims could not follow it.
        object: Returns the type and name parts of a row's object, if that can be a retained object.
        optional: See `Listing`.
    """

    query: Callable[[Target], Sql]
    is_blocking: Callable[[Row], bool] = lambda _row: True
    name: Callable[[Row], str] = _qualified_name
    verb: str = "contains"
    remedy: str = "move or drop the unmanaged objects first"
    enforced_by_snowflake: bool = False
    complete: bool = False
    forceable: bool = True
    blocks_rename: bool = False
    object: Callable[[Row], tuple[str, tuple[str, ...]]] | None = None
    optional: bool = False

    def listing(self, target: Target) -> Listing:
        """Return the query for an object."""
        return Listing(self.query(target), optional=self.optional)

    def blocking_names(self, rows: Iterable[Row]) -> Iterator[str]:
        """Yield the display name of each row that blocks the DROP. A row in an unexpected form blocks it."""
        for row in rows:
            try:
                if self.is_blocking(RequiredCells(row)):
                    yield self.name(row) or _UNRECOGNIZED_OBJECT
            except PARSE_ERRORS:
                yield _UNRECOGNIZED_OBJECT


@dataclass(frozen=True, kw_only=True)
class Detach:
    """Removal of attachments that make Snowflake reject the DROP, such as the masking policies of a tag.

    Attributes:
        field: The field that declares the attachments. Nothing is queried unless it has been applied.
        query: Lists the attachments.
        plan: Returns the steps, given the object, the result of `query` and the tracked names.
    """

    field: str
    query: Query
    plan: Callable[[Target, tuple[Row, ...], Collection[str]], DetachPlan]


@dataclass(frozen=True, kw_only=True)
class Disabling:
    """Removal of the access that an object gives, if it is kept only by default when its resource is deleted.

    Attributes:
        field: The boolean field that shows and sets the state. The next resource applies or resets it.
        value: The field's value while the object is disabled.
        statement: Builds the statement that sets the field to that value.
    """

    field: str
    value: bool = True
    statement: Callable[[Target], Sql]


@dataclass(frozen=True, kw_only=True)
class KeptAccess:
    """The logins or data that a kept object goes on giving. A plan denies a deletion that keeps it by default.

    Attributes:
        field: The field that gives the access.
        ended: The value in a manifest with which the object gives none. None means that the field is unset.
        consequence: The clause for the denial, such as "its consumers can still read it".
    """

    field: str
    ended: object
    consequence: str


@dataclass(frozen=True, kw_only=True)
class OutgoingReferences:
    """References to other objects of the same kind that block the DROP of those objects, such as foreign keys.

    The objects of a cycle block each other. A reference is therefore removed once both resources are being deleted.

    Attributes:
        query: Lists the references.
        removals: Yields the referenced object's name parts and the statement that removes the reference, for each one
            that the resource declared. It receives the object, the result of `query` and the tracked names.
    """

    query: Callable[[Target], Sql]
    removals: Callable[[Target, tuple[Row, ...], Collection[str]], Iterable[tuple[tuple[str, ...], Sql]]]


@dataclass(frozen=True, kw_only=True)
class DropOptions(Part):
    """Options for DROP.

    Attributes:
        blockers: Checks for contents and dependents that block the DROP.
        attached_by: Kinds whose resources block the DROP while they name the object with the verb `attachTo`. This is
            for attachments that Snowflake neither protects nor lists.
        safe_clause: Keywords that end a normal DROP, such as `RESTRICT`.
        force_clause: Keywords that end the DROP instead if `freehold.dev/force-destroy` is set, such as `FORCE`.
        detach: Removes attachments before the DROP.
        disable: Takes the place of the DROP if the object is kept by default.
        kept_access: The access that stays if the object is kept, and is not disabled.
        references: Resolves a cycle of objects that block each other's DROP.
        veto: Returns the reason an owned object must not be dropped, even by force, or None. It receives a deep
            observation with all queries of the kind.
    """

    blockers: tuple[DropBlocker, ...] = ()
    attached_by: tuple[str, ...] = ()
    safe_clause: str = ""
    force_clause: str = ""
    detach: Detach | None = None
    disable: Disabling | None = None
    kept_access: KeptAccess | None = None
    references: OutgoingReferences | None = None
    veto: Callable[[Observation], str | None] | None = None

    def errors(self, declared: Declared) -> Iterator[str]:
        if self.disable:
            yield from declared.check_fields("disable.field", [self.disable.field])
        if self.kept_access:
            yield from declared.check_fields("kept_access.field", [self.kept_access.field])
        if self.detach:
            yield from declared.check_fields("detach.field", [self.detach.field])
            yield from declared.check_queries("detach.query", [self.detach.query])


def _always_adoptable(_observation: Observation) -> None:
    return None


@dataclass(frozen=True, kw_only=True)
class Adoption(Part):
    """Rules for adopting an existing object.

    Attributes:
        check: Returns the reason the object cannot be adopted, such as being of another kind, or None.
        queries: The queries that `check` reads.
        builtin_names: Exact names that Snowflake creates with a database. They are adopted regardless of the adoption
            policy if this installation created the database.
        credentials: For a user, the description of each credential, by the SHOW column that is true if it has one.
    """

    check: Callable[[Observation], str | None] = _always_adoptable
    queries: tuple[Query, ...] = ()
    builtin_names: AbstractSet[str] = frozenset()
    credentials: Mapping[str, str] = field(default_factory=dict)

    def errors(self, declared: Declared) -> Iterator[str]:
        yield from declared.check_queries("queries", self.queries)
        if self.queries and self.check is _always_adoptable:
            yield "queries: no check reads them. Add check or remove queries"


@dataclass(frozen=True, slots=True)
class Unmanageable:
    """The object must no longer be changed, such as a promoted replica. This takes precedence over any diff.

    `message` follows the object's name in the condition.
    """

    message: str


@dataclass(frozen=True, slots=True)
class Broken:
    """The object does not work, such as a stale stream. Updates are sent first, and a confirmation recreates it.

    `message` is the cause, as a complete clause. `repaired_by` names a field that repairs the object if it is applied
    again.
    """

    message: str
    repaired_by: str = ""


@dataclass(frozen=True, slots=True)
class Pending:
    """The object is not usable yet. This is reported only if it matches the spec, and the reconcile is retried.

    `message` follows the object's name in the Ready condition.
    """

    message: str
    reason: Reason = Reason.DEPENDENCY_NOT_READY


@dataclass(frozen=True, kw_only=True)
class StateQuery:
    """A query for the state that SHOW lacks. It serves many objects, so that a resync sends it once for a scope.

    Attributes:
        build: Builds the query for some objects.
        select: Returns the state of one object, given its position among them, its SHOW row and the result.
        needed_for: Returns False for a SHOW row that needs no query.
        polled: False if the state changes only together with the SHOW row. A resync then sends no query, and `build`
            receives one object. A query that resumes a warehouse must not be polled.
    """

    build: Callable[[Sequence[Target]], Sql]
    select: Callable[[int, Row, Sequence[Row]], Row]
    needed_for: Callable[[Row], bool] = lambda _row: True
    polled: bool = True

    @classmethod
    def of_function(cls, function: str) -> StateQuery:
        """Declare a system function that takes the name of an object and returns its state as a JSON object."""

        def call(position: int, target: Target) -> Sql:
            name = sql.literal(target.name.text)
            return sql.sql("{call}({name}) AS S{n}", call=sql.keywords(function), name=name, n=sql.number(position))

        def build(targets: Sequence[Target]) -> Sql:
            return sql.sql("SELECT {calls}", calls=sql.join((call(*each) for each in enumerate(targets)), ", "))

        def select(position: int, _row: Row, result: Sequence[Row]) -> Row:
            return dict(orjson.loads(str(result[0][f"s{position}"])))

        return cls(build=build, select=select)


@dataclass(frozen=True, slots=True)
class RunState:
    """The input of `Health.stopped`. `state` is the result of `Health.state`, or empty if that was not read."""

    observation: Observation
    state: Row
    now: datetime
    name: Sql


def _always_healthy(_subject: object) -> None:
    return None


@dataclass(frozen=True)
class Health(Part):
    """The health check for an object that we own. Every kind declares one, or a reason with `unchecked`.

    Attributes:
        description: The states in which the resource is not Ready, as sentences for the kind's reference page.
        check: Returns the problem, or None if the object is healthy. It also receives shallow observations.
        stopped: Returns the cause and remedy if an intact object has stopped running, such as a stalled pipe, or None.
            The text follows the object's name, and must not change while the cause lasts. Unlike the result of `check`,
            it holds up neither a statement nor a dependent resource.
        state: The query that `stopped` reads.
        queries: The queries that `check` reads. If there are any, every update is preceded by a deep observation.
        error_codes: Snowflake errors of detail queries which mean that the object is broken. The message is then stored
            in `Observation.broken` instead of being raised.
        sources: Returns the name parts of the objects, in the same namespace class, whose routine changes break this
            one. If there are any, `probe` runs in every reconcile. A change to their resources or columns starts one.
        probe: The query that fails with one of `error_codes` if the object is broken.
    """

    description: str
    _: KW_ONLY
    check: Callable[[Observation], Unmanageable | Broken | Pending | None] = _always_healthy
    stopped: Callable[[RunState], str | None] = _always_healthy
    state: StateQuery | None = None
    queries: tuple[Query, ...] = ()
    error_codes: AbstractSet[int] = frozenset()
    sources: Callable[[Target, Any], Collection[tuple[str, ...]]] = lambda _target, _spec: ()
    probe: Query | None = None

    @classmethod
    def unchecked(cls, reason: str) -> Health:
        """Declare why the object cannot stop by itself, or why Snowflake does not show that it has."""
        return cls(reason)

    @property
    def is_checked(self) -> bool:
        return self.affects_decision or self.stopped is not _always_healthy

    @property
    def affects_decision(self) -> bool:
        return self.check is not _always_healthy

    def stop_cause(self, run: RunState) -> str:
        """Return the result of `stopped`. It is empty if the object runs, or if a cell is in an unexpected form."""
        try:
            return self.stopped(run) or ""
        except PARSE_ERRORS:
            return ""

    def errors(self, declared: Declared) -> Iterator[str]:
        if not self.description.endswith("."):
            yield "description: the reference page shows it. Write a complete sentence"
        yield from declared.check_queries("probe", filter(None, [self.probe]))
        yield from declared.check_queries("queries", self.queries)
        if self.error_codes and not declared.queries:
            yield "error_codes: the kind has no query that could fail. Add one to the kind's queries"


@dataclass(frozen=True, kw_only=True)
class Failover(Part):
    """Rules for an object that is the primary or a secondary, and whose role a failover in any account can change.

    While its role is not the declared one, the object is neither changed nor dropped. Only `promotion` is
    applied, which promotes it. Each promotion needs a new confirmation.

    Attributes:
        promotion: The field that requests a promotion. None if the role cannot be changed.
        conflict: Returns a message if the role in the SHOW row is not the one that the spec declares, or None. The
            message follows the object's name. It must accept an instance of `deletion_spec`.
        deletion_spec: The part of the spec that is parsed while the resource is being deleted.
    """

    promotion: str | None
    conflict: Callable[[Any, Observation], str | None]
    deletion_spec: type[SnowflakeSpec]

    def errors(self, declared: Declared) -> Iterator[str]:
        yield from declared.check_fields("promotion", filter(None, [self.promotion]))


# --- Parts of a binding kind ---


@dataclass(frozen=True, slots=True)
class ListQuery:
    """A query that lists many bindings.

    Attributes:
        query: The SHOW or SELECT statement.
        column: Column by which rows are indexed.
        names: Values that the column may have for the requested binding.
        complete: A missing row proves that the binding is absent, whichever role runs the query.
    """

    query: Sql
    column: str
    names: tuple[str, ...]
    complete: bool = True


@dataclass(frozen=True, kw_only=True)
class BindingStatements(Part, Generic[S_contra]):
    """Statements that list, bind and unbind a binding. They take the place of SHOW, CREATE, ALTER and DROP.

    Attributes:
        list_query: Returns the query whose result includes the binding.
        matches: Returns True if a row of that query describes the binding.
        bind: Builds the statement that sets the binding.
        unbind: Builds the statement that removes the binding. The flag allows it to remove dependents as well. None
            means that the binding can only be replaced, so it stays when the resource is deleted.
        rebind: Builds the statement that changes the binding's value. Without it, the fields' own statements are used.
        rename: Builds the statement that gives a named binding, such as a constraint, another exact name.
        value_fields: The fields that make up the value, if rows have no creation time. The binding is then ours as long
            as it has the value that we set.
        names_columns: The value consists of column names. A change unbinds and binds again. Snowflake also changes the
            value when a column is renamed, so the binding stays ours if its value becomes the declared one.
        merge_rows: Combines several rows of one binding. By default, the first one counts.
        unbind_target: Returns the binding as `unbind` must name it, given its row. `rebind` receives it too, unless
            the binding transfers ownership.
        permission_hint: Returns the remedy for a permission error of `bind`. Empty means the general remedy.
        system_role: The only role that can bind, if no privilege allows that to other roles.
    """

    list_query: Callable[[Binding], ListQuery]
    matches: Callable[[Binding, Row], bool]
    bind: Callable[[Binding, S_contra], Sql]
    unbind: Callable[[Binding, bool], Sql | None]
    rebind: Callable[[Binding, S_contra], Sql] | None = None
    rename: Callable[[Binding, str], Sql] | None = None
    value_fields: tuple[str, ...] = ()
    names_columns: bool = False
    merge_rows: Callable[[Sequence[Row]], Row] = itemgetter(0)
    unbind_target: Callable[[Binding, Row], Binding] = lambda binding, _row: binding
    permission_hint: Callable[[Binding], Remedy] = lambda _binding: ""
    system_role: str = ""

    def errors(self, declared: Declared) -> Iterator[str]:
        yield from declared.check_fields("value_fields", self.value_fields)
        if self.rebind and not self.value_fields:
            yield "rebind: the binding has no value to change. Add value_fields or remove rebind"


@dataclass(frozen=True, kw_only=True)
class OwnershipGrant(Part, Generic[S_contra]):
    """Behavior of a binding that transfers the ownership of an object.

    Attributes:
        target: Returns the type and name of the transferred object, or None if there is none yet. The resource that
            manages the object must record its proof of ownership before the transfer.
        new_owner: Returns the account role that receives the object, or None if it is not an account role.
        already_ours: Returns True if the row names the given role, which is ours, as the owner. The transfer is then
            allowed regardless of the adoption policy.
        deletion_spec: The part of the spec that is parsed while the resource is being deleted.
        reverts_on_delete: Returns True if deleting the resource transfers the object back. It must accept an instance
            of `deletion_spec`.
        revert_spec: Returns the spec that transfers the object to the given role.
    """

    target: Callable[[Binding], tuple[str, Name] | None]
    new_owner: Callable[[S_contra], str | None]
    already_ours: Callable[[Row, str], bool]
    deletion_spec: type[SnowflakeSpec]
    reverts_on_delete: Callable[[Any], bool]
    revert_spec: Callable[[str], SnowflakeSpec]

    def errors(self, declared: Declared) -> Iterator[str]:
        yield from declared.check_fields("deletion_spec", manifest_names(self.deletion_spec))


@dataclass(frozen=True, slots=True)
class CredentialState:
    """The state of a credential's current value.

    `value_id` identifies the value, and is no secret: the fingerprint of a key, or the expiry of a token, which each
    rotation changes. `expires_at` is None for a key that does not expire.
    """

    value_id: str
    expires_at: datetime | None
    expired: bool
    disabled: bool


@dataclass(frozen=True)
class ReturnedValue:
    """A value that Snowflake generates. `column` has it in the results of the bind statement and of a rotation."""

    column: str


@dataclass(frozen=True, kw_only=True)
class RegisteredKey(Generic[S_contra]):
    """A key pair, of which Snowflake receives only the public key. Freehold generates it, unless the spec has one.

    Attributes:
        declared_fingerprint: Returns the fingerprint of the spec's public key, or None if it has none.
        with_public_key: Returns the spec from which the statements for a generated key are built.
        lifetime: Returns the lifetime that schedules the rotation of an adopted key without an expiry.
        role: Returns the only role that the key can use, if any.
    """

    declared_fingerprint: Callable[[S_contra], str | None]
    with_public_key: Callable[[S_contra, str], SnowflakeSpec]
    lifetime: Callable[[S_contra], timedelta]
    role: Callable[[S_contra], str | None]


@dataclass(frozen=True, kw_only=True)
class Credential(Part, Generic[S_contra]):
    """Behavior of a binding that is a login of a user, and whose value cannot be read from Snowflake.

    The value is written to the Secret in the field `secretName`, and is rotated before it expires. The kind must be in
    the schema domain, whose controller may write Secrets.

    Attributes:
        noun: Names the type in messages, such as "token".
        source: Where a new value comes from.
        key: The key of the value in the Secret.
        state: Reads the row of the binding.
        overlap: Returns how long the previous value stays valid after a rotation.
        rotate: Builds the statement that issues a new value, given the overlap.
        remove_rotated: Builds the statements that end the target's values under other names, given the rows of the
            list query. If the target is missing, it also gets its created_on, which finds it after a rename.
        fixed_fields: Observed fields that limit the access and cannot be altered. A change replaces the credential
            without a confirmation, because the previous access must end.
    """

    noun: str
    source: ReturnedValue | RegisteredKey[S_contra]
    key: str
    state: Callable[[Row], CredentialState]
    overlap: Callable[[S_contra], timedelta]
    rotate: Callable[[Target, S_contra, timedelta], Sql]
    remove_rotated: Callable[[Target, Sequence[Row], datetime | None], Sequence[Sql]]
    fixed_fields: tuple[str, ...] = ()

    def declared_id(self, spec: S_contra) -> str | None:
        """Return the `value_id` of the value that the spec declares, or None if Freehold keeps it in a Secret."""
        return self.source.declared_fingerprint(spec) if isinstance(self.source, RegisteredKey) else None

    def errors(self, declared: Declared) -> Iterator[str]:
        yield from declared.check_fields("key", ["secretName"])
        yield from declared.check_fields("fixed_fields", self.fixed_fields)


def manifest_names(spec: type[SnowflakeSpec]) -> tuple[str, ...]:
    """Return the manifest names of all fields of a spec."""
    return tuple(info.alias or name for name, info in spec.model_fields.items())


@dataclass(frozen=True, slots=True)
class NeededIf:
    """The condition under which a spec needs an account privilege. `fields` describes it, as in `suspend false`."""

    fields: str
    applies: Callable[[Any], bool]

    def __str__(self) -> str:
        return self.fields


# --- Changes that harm other objects. See `kinds/harms.py` and `observer/dependents.py`. ---

UNSEARCHED = "the rename may break dependents that were not searched"


@dataclass(frozen=True, slots=True)
class Dependents:
    """The objects of one type that can depend on another object.

    Attributes:
        type: Their type in GRANT.
        plural: Their type in SHOW.
        depends_on: Returns True if the object in a row of `listing` depends on the target, or on an object inside it.
        loses_data: A harm to them counts as dropped data in a plan.
        definition: The column with their SQL, if Snowflake hides it from some roles that can list them.
    """

    type: str
    plural: str
    depends_on: Callable[[Row, Target], bool]
    loses_data: bool = False
    definition: str = ""

    @property
    def listing(self) -> Listing:
        """The query for the candidates. A dependent can be in any database."""
        query = sql.sql("SHOW {plural} IN ACCOUNT", plural=sql.keywords(self.plural))
        return Listing(query, optional=self.plural not in UNIVERSAL_LISTINGS)


FoundDependents = Mapping[Dependents, str]
"""The names of the existing dependents of an object, as text for a message. A type without any has no entry."""


@dataclass(frozen=True, slots=True)
class FieldChange:
    """The harmful changes of one field.

    Attributes:
        field: Its manifest name.
        description: Completes "The field ..." in the documentation.
        matches: Returns True if a diff of the field is such a change. By default, applying a value again is not.
    """

    field: str
    description: str = "changes"
    matches: Callable[[FieldDiff], bool] = lambda diff: diff.desired != diff.observed


@dataclass(frozen=True, slots=True)
class Harm:
    """The effect of some changes on one type of dependents. If such dependents exist, the change has a cost.

    Attributes:
        effect: Completes "its pipes ..." in a message.
        changes: The changes in place that have the effect.
        recreation, rename: These have it too.
    """

    dependents: Dependents
    effect: str
    changes: tuple[FieldChange, ...] = ()
    recreation: bool = False
    rename: bool = False

    def is_caused_by(self, diff: FieldDiff) -> bool:
        """Return True if correcting the diff in place has the effect."""
        return diff.change.is_sent and any(
            each.field == diff.field.name and each.matches(diff) for each in self.changes
        )


def format_harms(harms: Iterable[Harm], found: FoundDependents) -> str:
    """Return the effects on the dependents that exist, as a clause. It is empty if there are none."""
    return ", and ".join(
        f"its {each.dependents.plural.lower()} ({found[each.dependents]}) {each.effect}"
        for each in harms
        if each.dependents in found
    )
