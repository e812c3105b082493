"""Attributes, memberships and parameters of a database's roles, and the rules that keep them within that database."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from graphlib import CycleError, TopologicalSorter
from typing import Annotated, Literal

from pydantic import Field, StringConstraints

from freehold.api.common import ATOMIC_MAP
from freehold.api.messages import field_error
from freehold.api.model import Model
from freehold.api.resource import PatternMessage
from freehold.api.text import Content, Text
from freehold.postgres.api.common import MAX_IDENTIFIER_BYTES, Identifier
from freehold.postgres.api.parameters import PARAMETER_NAME
from freehold.postgres.api.secrets import SecretSettings

RoleOption = Literal["additionalRoles", "inRoles", "createdb", "replication"]
"""The features of roles that a cluster has to allow."""

SERVER_WIDE_OPTIONS: frozenset[RoleOption] = frozenset({"createdb", "replication"})
"""Options that reach beyond one database. REPLICATION can read every database, and CREATEDB can take any free name.
That includes names that add options to CloudNativePG's superuser connections (see `database_name_error`).

Only roles from the cluster's namespace get them, because that namespace has the superuser password anyway.
"""

MAX_PARAMETER_LENGTH = 1024

Parameters = Annotated[
    dict[
        Text,
        Annotated[
            Text,
            StringConstraints(pattern=r"^[^\x00-\x1f]*$", max_length=MAX_PARAMETER_LENGTH),
            PatternMessage("must not contain line breaks, tabs or other control characters"),
        ],
    ],
    Field(max_length=20, json_schema_extra=ATOMIC_MAP),
]

ROLE_PARAMETER = "role"
"""The parameter that runs SET ROLE at the start of each session.

PostgreSQL checks the membership at each login. Without it, the session gets a warning and keeps its own role.
"""


@dataclass(frozen=True, slots=True)
class RoleAttributes:
    """The attributes and memberships that a role can declare. A `connection_limit` of -1 means no limit."""

    connection_limit: int = -1
    createdb: bool = False
    replication: bool = False
    in_roles: frozenset[str] = frozenset()

    def __str__(self) -> str:
        parts = (
            self.connection_limit != -1 and f"CONNECTION LIMIT {self.connection_limit}",
            self.createdb and "CREATEDB",
            self.replication and "REPLICATION",
            self.in_roles and f"IN ROLE {', '.join(sorted(self.in_roles))}",
        )
        return " ".join(each for each in parts if isinstance(each, str)) or "no attributes or memberships"

    @property
    def options(self) -> frozenset[RoleOption]:
        """The options that these attributes need."""
        used: Mapping[RoleOption, bool] = {
            "createdb": self.createdb,
            "replication": self.replication,
            "inRoles": bool(self.in_roles),
        }
        return frozenset(option for option, is_used in used.items() if is_used)

    def restricted_to(self, options: Collection[RoleOption], roles: Collection[str]) -> RoleAttributes:
        """Return the attributes that need only `options`, with memberships only in `roles`."""
        return RoleAttributes(
            self.connection_limit,
            self.createdb and "createdb" in options,
            self.replication and "replication" in options,
            frozenset(each for each in self.in_roles if each in roles and "inRoles" in options),
        )

    def beyond(self, other: RoleAttributes) -> RoleAttributes:
        """Return the privileges that `other` lacks. A connection limit is not a privilege."""
        return RoleAttributes(
            createdb=self.createdb and not other.createdb,
            replication=self.replication and not other.replication,
            in_roles=self.in_roles - other.in_roles,
        )

    def exceeds(self, other: RoleAttributes) -> bool:
        """Return True if these attributes include a privilege that `other` lacks."""
        return bool(self.beyond(other).options)


class RoleDefinition(Model):
    """Settings of one of the database's standard roles, or an additional role."""

    name: Annotated[Identifier, Content.OWN_NAME]
    """Name of the role. Any name other than that of the owner, read-write or read-only role declares an additional
    role, which can connect to the database and has its own Secret. The cluster must allow additionalRoles.
    """
    disabled: bool = False
    """Takes LOGIN from the role and ends its sessions, also while the resource is paused. Its members keep theirs."""
    # CloudNativePG omits a limit of 0 when it rewrites a Cluster, and the default of -1 then applies.
    connection_limit: int | None = Field(default=None, ge=1, le=2**31 - 1)
    """Maximum number of concurrent connections of the role to each instance. By default there is no limit."""
    createdb: bool = False
    """Allows the role to create databases (CREATEDB). The cluster must allow createdb and be in the same namespace."""
    replication: bool = False
    """Allows the role to use replication connections and slots (REPLICATION). The cluster must allow replication and be
    in the same namespace.
    """
    in_roles: Annotated[list[Annotated[Identifier, Content.OWN_NAME]], Field(max_length=12)] | None = None
    """Other roles of this database whose privileges the role inherits. They must not have createdb or replication. The
    cluster must allow inRoles. A member of the owner role acts as the owner, unless it has createdb or replication.
    Its objects then go to the owner.
    """
    parameters: Parameters | None = None
    """Session defaults of the role in this database. They override the database's parameters. The parameter role can
    name one of inRoles.
    """
    secret: SecretSettings | None = None
    """Name, labels and additional keys of the Secret of an additional role."""

    @property
    def attributes(self) -> RoleAttributes:
        """The declared attributes and memberships."""
        limit = self.connection_limit or -1
        return RoleAttributes(limit, self.createdb, self.replication, frozenset(self.in_roles or ()))


def role_errors(roles: Sequence[RoleDefinition], standard: Collection[str], path: str) -> Iterator[str]:
    """Yield the errors of the `roles` at the field `path`. `standard` has the names of the database's other roles."""
    attributes = dict.fromkeys(standard, RoleAttributes()) | {each.name: each.attributes for each in roles}
    for index, role in enumerate(roles):
        yield from session_parameter_errors(role.parameters, f"{path}[{index}].parameters", role.in_roles or ())
        if role.secret and role.name in standard:
            yield field_error(
                f"{path}[{index}].secret", f"{role.name} is not an additional role; use the database's secrets instead"
            )
        for name in role.in_roles or ():
            if name not in attributes:
                yield field_error(
                    f"{path}[{index}].inRoles", f"{name} is not a role of this database; use {', '.join(attributes)}"
                )
            elif options := sorted(attributes[name].options & SERVER_WIDE_OPTIONS):
                remedy = f"remove the membership, or move {options[0]} to another role"
                yield field_error(
                    f"{path}[{index}].inRoles", f"{name} has {options[0]} and cannot have members; {remedy}"
                )
    try:
        TopologicalSorter({name: sorted(each.in_roles) for name, each in attributes.items()}).prepare()
    except CycleError as error:
        yield field_error(path, f"inRoles makes {error.args[1][0]} a member of itself; remove one of the memberships")


def session_parameter_errors(
    parameters: Mapping[str, str] | None, path: str, in_roles: Collection[str] = ()
) -> Iterator[str]:
    """Yield the errors in the parameters at the field `path`, for a member of `in_roles`. The server checks the rest.

    It cannot check `role` and `session_authorization`. It compares them with the user that logged in, which is the
    superuser when Freehold sets them.
    """
    seen: set[str] = set()
    for name, value in (parameters or {}).items():
        if len(name) > MAX_IDENTIFIER_BYTES or not PARAMETER_NAME.fullmatch(name):
            yield field_error(
                path, f"{name[:80]!r} is not a valid parameter name; remove it, or use a name such as work_mem"
            )
        elif name.lower() == ROLE_PARAMETER and value not in in_roles:
            remedy = "set it in an item of roles, to one of that item's inRoles"
            yield field_error(path, f"{name} changes the user of a session to {value[:80]!r}; {remedy}")
        elif name.lower() == "session_authorization":
            yield field_error(path, f"{name} changes the user of a session; remove it, and use inRoles instead")
        elif name.lower() in seen:
            yield field_error(path, f"{name} is set twice, because names are not case-sensitive; remove one")
        seen.add(name.lower())
