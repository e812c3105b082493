"""The manifests in a Git repository, and the resources that they render to."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from typing import Any

from freehold.kube.objects import Key
from tests.harness.permissions import ACCESS_FOR_ALL
from tests.reliability.model.users import PREFIX

GRANT = "GrantPrivilegesToAccountRole"
ACCESS = "RoleAccess"
GRANTS = ("grant1", "grant2", "grant3")
MEMBERSHIPS = ("assignment", "members")
"""The files that make the user a member of the role. Both may be present."""
KIND_OF = {
    "database": "Database",
    "schema": "Schema",
    "table": "Table",
    "role": "AccountRole",
    "user": "User",
    "policy": "MaskingPolicy",
    "tag": "Tag",
    "assignment": "AccountRoleAssignment",
    "members": ACCESS,
    "masking": "MaskingPolicyApplication",
    "tagging": "TagAssociation",
    **dict.fromkeys(GRANTS, GRANT),
}
"""The kind of each file in the repository. Parents come first."""

NAMED = ("database", "schema", "table", "role", "user", "policy", "tag")
"""The files that declare an object with a name."""

TOPICS = {
    "grants": ("database", "schema", "table", "role", *GRANTS),
    "masking": ("database", "schema", "table", "policy", "masking"),
    "tags": ("database", "schema", "table", "tag", "tagging"),
    "users": ("role", "user", *MEMBERSHIPS),
}
"""Files that are declared together."""

NEIGHBORS_TABLE = "DBT"
TARGETS = ("table", "neighbor's table", "all in schema", "all in database", "future", "all and future")
PATTERN = TARGETS[-1]
"""The target of a RoleAccess with one entry for all tables of the schema."""
PRIVILEGES = ("SELECT", "INSERT")


@dataclass(frozen=True, slots=True)
class Manifest:
    """One file.

    Attributes:
        present: False if the file was removed. Other files may still name its object.
        resource: Suffix of the resource's name.
        name: Suffix of the object's name.
        previous_name: Suffix of spec.previousName.
        by_name: The spec names other objects instead of referring to their resources.
        target: For a grant, one of `TARGETS`.
        revokes_undeclared: For a role, `undeclared` is Revoke.
        fails_if_exists: For a grant or a membership, `adoptionPolicy` is `fail-if-exists` unless the file adopts.
        corrects: `driftPolicy` is `correct`.
        disabled: For a user, spec.disabled.
        until: For a membership, its end.
    """

    present: bool = True
    namespace: str = "n"
    resource: str = "a"
    name: str = "A"
    previous_name: str | None = None
    by_name: bool = False
    deletion_policy: str | None = None
    adopt: bool = False
    force_destroy: bool = False
    replaces: bool = False
    transient: bool = False
    target: str = "table"
    privileges: tuple[str, ...] = ("SELECT",)
    revokes_undeclared: bool = False
    fails_if_exists: bool = False
    corrects: bool = False
    disabled: bool | None = None
    until: datetime | None = None


@dataclass(frozen=True, slots=True)
class Commit:
    """The manifests by file."""

    files: Mapping[str, Manifest]

    def key(self, file: str) -> Key:
        manifest = self.files[file]
        # A grant on another target is another resource, because the identity cannot change.
        target = f"-{TARGETS.index(manifest.target)}" if file in GRANTS else ""
        kind = ACCESS if file in GRANTS and manifest.target == PATTERN else KIND_OF[file]
        return Key(kind, manifest.namespace, f"{file}-{manifest.resource}{target}")

    def render(self) -> dict[Key, dict[str, Any]]:
        """Return the manifests of the files that are present. Parents come first."""
        rendered = {}
        for file in (name for name, each in self.files.items() if each.present):
            key = self.key(file)
            annotations = {PREFIX + name: value for name, value in self.annotations(file).items()}
            metadata = {"name": key.name, "namespace": key.namespace, "annotations": annotations}
            rendered[key] = {"kind": key.kind, "metadata": metadata, "spec": self.spec(file)}
        return rendered

    def parts(self, file: str) -> tuple[str, ...]:
        """Return the qualified name of the object that a file declares."""
        return tuple(map(self._name, (*containers_of(file), file)))

    def annotations(self, file: str) -> dict[str, str]:
        manifest = self.files[file]
        values = {"force-destroy": manifest.force_destroy and "true", "replaces": manifest.replaces and "*"}
        return {name: value for name, value in values.items() if value}

    def spec(self, file: str) -> dict[str, Any]:
        manifest = self.files[file]
        policies = {"driftPolicy": "correct"} if manifest.corrects else {}
        if manifest.adopt:
            policies["adoptionPolicy"] = "adopt"
        elif manifest.fails_if_exists and file in (*GRANTS, *MEMBERSHIPS):
            policies["adoptionPolicy"] = "fail-if-exists"
        if manifest.adopt and file == "table":
            policies["replacedPolicy"] = "Follow"
        spec = self._fields(file) | {"deletionPolicy": manifest.deletion_policy, "managementPolicies": policies or None}
        if file in NAMED:
            previous = manifest.previous_name and f"{file.upper()}_{manifest.previous_name}"
            spec |= {"name": self._name(file), "previousName": previous, "access": ACCESS_FOR_ALL}
        if manifest.by_name and file in (*GRANTS, *MEMBERSHIPS):
            namespace = self.files[grantee_of(file)].namespace
            if namespace != manifest.namespace:
                spec["granteeNamespace"] = namespace
        return {name: value for name, value in spec.items() if value is not None}

    def _fields(self, file: str) -> dict[str, Any]:
        """Return the fields that are specific to the kind."""
        manifest, link = self.files[file], partial(self._link, file)
        match file:
            case "role" if manifest.revokes_undeclared:
                return {"undeclared": {"privileges": "Revoke", "members": "Revoke"}}
            case "database" | "role":
                return {}
            case "user":
                return {"disabled": manifest.disabled}
            case "schema":
                return link("database", "databaseName", "databaseRef")
            case "table":
                columns = [{"name": "C", "type": "VARCHAR"}]
                return {**self._in_schema(file), "columns": columns, "transient": manifest.transient}
            case "policy":
                return {**self._in_schema(file), "signature": [{"name": "V", "type": "VARCHAR"}], "body": "'*'"}
            case "tag":
                return self._in_schema(file)
            case "assignment":
                user = link("user", "toUser", "toUserRef")
                return {**link("role", "roleName", "roleRef"), **user, "until": self._until(file)}
            case "members":
                return {**link("role", "roleName", "roleRef"), "members": self._members(file)}
            case "masking":
                policy = link("policy", "policyName", "policyRef")
                return {**policy, **link("table", "tableName", "tableRef"), "columnName": "C"}
            case "tagging":
                return {**link("tag", "tagName", "tagRef"), **self._on_table(file), "tagValue": "v"}
        return self._grant_fields(file)

    def _grant_fields(self, file: str) -> dict[str, Any]:
        manifest = self.files[file]
        link = partial(self._link, file)
        if manifest.target == PATTERN:
            entry = {"type": "TABLE", "name": f"{self._qualified('schema')}.*", "privileges": list(manifest.privileges)}
            return {**link("role", "roleName", "roleRef"), "objects": [entry]}
        tables = {"objectTypePlural": "TABLES"}
        schema = {**tables, **link("schema", "inSchema", "inSchemaRef")}
        targets = {
            "table": self._on_table(file),
            "neighbor's table": {"objectType": "TABLE", "objectName": f"{self._qualified('schema')}.{NEIGHBORS_TABLE}"},
            "all in schema": {"all": schema},
            "all in database": {"all": {**tables, **link("database", "inDatabase", "inDatabaseRef")}},
            "future": {"future": schema},
        }
        role = link("role", "accountRole", "accountRoleRef")
        return {**role, "privileges": list(manifest.privileges), "onSchemaObject": targets[manifest.target]}

    def _members(self, file: str) -> dict[str, Any]:
        """Return spec.members of a RoleAccess. A member is always named, and so is its namespace if that is another."""
        name = self._name("user")
        until = self._until(file)
        members: dict[str, Any] = {"temporaryUsers": [{"name": name, "until": until}]} if until else {"users": [name]}
        namespace = self.files["user"].namespace
        if namespace != self.files[file].namespace:
            members["namespace"] = namespace
        return members

    def _until(self, file: str) -> str | None:
        until = self.files[file].until
        return f"{until:%Y-%m-%dT%H:%M:%SZ}" if until else None

    def _link(self, file: str, other: str, name_field: str, ref_field: str) -> dict[str, Any]:
        """Return the field with which one file names the object of another, or refers to its resource."""
        if self.files[file].by_name:
            return {name_field: self._qualified(other)}
        key = self.key(other)
        kind = {"kind": key.kind} if ref_field == "objectRef" else {}
        return {ref_field: {"namespace": key.namespace, "name": key.name, **kind}}

    def _in_schema(self, file: str) -> dict[str, Any]:
        if self.files[file].by_name:
            return {"databaseName": self._name("database"), "schemaName": self._name("schema")}
        return self._link(file, "schema", "schemaName", "schemaRef")

    def _on_table(self, file: str) -> dict[str, Any]:
        return {"objectType": "TABLE", **self._link(file, "table", "objectName", "objectRef")}

    def _name(self, file: str) -> str:
        return f"{file.upper()}_{self.files[file].name}"

    def _qualified(self, file: str) -> str:
        return ".".join(self.parts(file))


def containers_of(file: str) -> tuple[str, ...]:
    """Return the files that declare the database and schema of an object."""
    if file in ("table", "policy", "tag"):
        return ("database", "schema")
    return ("database",) if file == "schema" else ()


def grantee_of(file: str) -> str:
    """Return the file that declares the grantee of a grant or an assignment, or the role of a RoleAccess."""
    return "user" if file == "assignment" else "role"


def file_of(key: Key) -> str:
    """Return the file that a resource came from."""
    return key.name.partition("-")[0]


def target_of(key: Key) -> str:
    """Return the target of a grant resource, or `user` for a membership."""
    return TARGETS[int(key.name[-1])] if file_of(key) in GRANTS else "user"
