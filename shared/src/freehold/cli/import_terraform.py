"""`freehold import-terraform`: generate manifests that adopt the objects in a Terraform state.

The input is the output of `terraform show -json` (https://developer.hashicorp.com/terraform/internals/json-format) for
the snowflakedb/snowflake provider. Attributes are matched to the fields of a kind by name. Omitting an attribute is
safe, because an unset field is unmanaged.
"""

from __future__ import annotations

import json
import re
import sys
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Annotated, Any

import typer
import yaml

from freehold.admission.checks import spec_errors
from freehold.base.identifiers import MAX_LENGTH, qualified, unquote
from freehold.base.identity import digest
from freehold.base.text import pluralize
from freehold.catalog.crd import structural_schema
from freehold.cli import console, manifests
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.model.kind import Kind

KINDS_BY_TERRAFORM_TYPE = {
    "snowflake_account_role": "AccountRole",
    "snowflake_database": "Database",
    "snowflake_database_role": "DatabaseRole",
    "snowflake_grant_account_role": "AccountRoleAssignment",
    "snowflake_grant_database_role": "DatabaseRoleAssignment",
    "snowflake_grant_privileges_to_account_role": "GrantPrivilegesToAccountRole",
    "snowflake_grant_privileges_to_database_role": "GrantPrivilegesToDatabaseRole",
    "snowflake_grant_privileges_to_share": "GrantPrivilegesToShare",
    "snowflake_masking_policy": "MaskingPolicy",
    "snowflake_network_policy": "NetworkPolicy",
    "snowflake_network_rule": "NetworkRule",
    "snowflake_row_access_policy": "RowAccessPolicy",
    "snowflake_schema": "Schema",
    "snowflake_sequence": "Sequence",
    "snowflake_service_user": "User",
    "snowflake_share": "Share",
    "snowflake_table": "Table",
    "snowflake_tag": "Tag",
    "snowflake_user": "User",
    "snowflake_view": "View",
    "snowflake_warehouse": "Warehouse",
}

_FIELD_NAMES = {
    "account_role_name": "accountRole",
    "argument": "signature",
    "column": "columns",
    "column_name": "name",
    "database": "databaseName",
    "database_role_name": "databaseRole",
    "is_recursive": "recursive",
    "is_secure": "secure",
    "is_transient": "transient",
    "ordered_allowed_values": "allowedValues",
    "parent_database_role_name": "toDatabaseRole",
    "parent_role_name": "toRole",
    "schema": "schemaName",
    "share_name": "toShare",
    "to_share": "share",
    "user_name": "toUser",
    "with_managed_access": "managedAccess",
}

_IGNORED_ATTRIBUTES = re.compile(
    r"id|fully_qualified_name|(show|describe)_output|parameters|timeouts|owner|next_value|user_type"
    r"|schema_evolution_record"
    r"|always_apply\w*|strict_privilege_management|initially_suspended|drop_public_schema_on_creation"
)
"""Attributes that are computed, configure the provider, or apply only at creation."""

_OMITTED_ATTRIBUTES = re.compile(
    r"\w*password|rsa_public_key\w*|days_to_expiry|mins_to_\w+|disable_mfa"
    r"|default|identity|replication|on_conflict|data_metric_\w+|(masking|projection|aggregation|row_access)_policy"
)
"""Credentials, values that would restart a countdown, and blocks whose structure differs from our field's."""

_QUALIFIED_NAME_ATTRIBUTES = re.compile(
    r"\w*database_role_name|(schema|object)_name|\w*in_schema|on_(schema|table|view|tag|function)"
    r"|\w+_network_rule_list|masking_policies"
)
"""Attributes that contain qualified names. Their parts are quoted, because the provider allows parentheses in them."""

_NAME_AND_ARGUMENTS = re.compile(r'((?:"[^"]*"|[^"(])*)(.*)', re.DOTALL)
_NAME_PART = re.compile(r'(?:"[^"]*")+|[^.]+')

_cached_schema = cache(structural_schema)


@dataclass(frozen=True)
class TerraformInstance:
    """One instance of a Terraform resource. `address` has the form that `terraform state rm` accepts."""

    address: str
    type: str
    values: Mapping[str, Any]


def iter_instances(module: Mapping[str, Any]) -> Iterator[TerraformInstance]:
    """Yield the Snowflake resources of a module and its children, skipping data sources and deposed objects."""
    for each in module.get("resources", ()):
        if each["mode"] == "managed" and each["type"].startswith("snowflake_") and "deposed_key" not in each:
            yield TerraformInstance(each["address"], each["type"], each["values"])
    for child in module.get("child_modules", ()):
        yield from iter_instances(child)


def resource_names(instances: Sequence[TerraformInstance]) -> list[str]:
    """Derive a Kubernetes name from the address of each instance. Names are unique within a kind."""
    keys = [(KINDS_BY_TERRAFORM_TYPE.get(each.type), _slug(each)) for each in instances]
    counts = Counter(keys)
    return [
        slug if slug and counts[kind, slug] == 1 else f"{slug}-{digest(each.address)[:8]}".lstrip("-")
        for each, (kind, slug) in zip(instances, keys, strict=True)
    ]


def _slug(instance: TerraformInstance) -> str:
    short = re.sub(r"\b(\w+)\.", lambda step: "" if step[1] in ("module", instance.type) else step[0], instance.address)
    return re.sub(r"[^a-z0-9]+", "-", short.lower())[:200].strip("-")


def convert_instance(instance: TerraformInstance) -> tuple[Kind, dict[str, Any], list[str]]:
    """Return the kind, the spec and the omitted attributes. The spec adopts the object and never drops it.

    Raises:
        ValueError: The type is unsupported, or the instance is a grant that cannot be fully expressed.
    """
    if instance.type not in KINDS_BY_TERRAFORM_TYPE:
        raise ValueError(f"{instance.type} is not supported")
    kind, omitted = KINDS[KINDS_BY_TERRAFORM_TYPE[instance.type]], list[str]()
    spec = _convert_block(
        dict(_explicit_attributes(kind, instance.values, omitted)), _cached_schema(kind.spec), "", omitted
    )
    if kind.has_bindings and omitted:
        raise ValueError(f"{kind.name} has no field for {', '.join(omitted)}")
    policies = {"deletionPolicy": "Orphan", "managementPolicies": {"adoptionPolicy": "adopt"}}
    return kind, spec | policies, sorted(set(omitted))


def _explicit_attributes(kind: Kind, values: Mapping[str, Any], omitted: list[str]) -> Iterator[tuple[str, Any]]:
    """Yield attributes except inherited parameters. The state has their effective values, which a spec would pin."""
    levels = {key: rows[0]["level"] for block in values.get("parameters") or () for key, rows in block.items() if rows}
    parameters = {each.attribute for each in kind.fields if each.property.source.startswith("param")}
    for key, value in values.items():
        if key in levels:
            if levels[key] == kind.object_type:
                yield key, "false" if value is False else value
        elif levels or key not in parameters:
            yield key, value
        elif not _is_unset(key, value, {}):
            omitted.append("parameters")


def _convert_block(values: Mapping[str, Any], node: Mapping[str, Any], path: str, omitted: list[str]) -> dict[str, Any]:
    fields = {name.lower(): name for name in node["properties"]}
    converted = {}
    for key, value in values.items():
        name = fields.get(_FIELD_NAMES.get(key, key).replace("_", "").lower())
        field = node["properties"].get(name, {})
        if _IGNORED_ATTRIBUTES.fullmatch(key) or _is_unset(key, value, field):
            continue
        if name is None or _OMITTED_ATTRIBUTES.fullmatch(key):
            omitted.append(path + key)
        else:
            converted[name] = _convert_value(key, value, field, f"{path}{key}.", omitted)
    return {name: converted[name] for name in node["properties"] if name in converted}


def _is_unset(key: str, value: Any, field: Mapping[str, Any]) -> bool:
    """Return True if the value is the provider's placeholder for an attribute that is not configured."""
    if value is False:
        return key != "nullable"
    if value == 0:
        return bool(field.get("minimum", 1) > 0 or _OMITTED_ATTRIBUTES.fullmatch(key))
    if value in ("default", "DEFAULT"):
        return field.get("type") != "string"
    return value in (None, "", [], {}) or (value == -1 and key != "increment")


def _convert_value(key: str, value: Any, field: Mapping[str, Any], path: str, omitted: list[str]) -> Any:
    match value:
        case list() if "items" in field:
            return [_convert_value(key, each, field["items"], path, omitted) for each in value]
        case [dict() as block] | (dict() as block) if "properties" in field:
            return _convert_block(block, field, path, omitted)
        case str():
            return _convert_string(key, value, field)
    return value


def _convert_string(key: str, value: str, field: Mapping[str, Any]) -> str | bool:
    if field.get("type") == "boolean":
        return value.lower() == "true"
    if "enum" in field or key == "privileges" or key.startswith("object_type"):
        return value.upper()
    if field.get("maxLength") == MAX_LENGTH:
        return unquote(value)
    if _QUALIFIED_NAME_ATTRIBUTES.fullmatch(key):
        name, arguments = _NAME_AND_ARGUMENTS.findall(value)[0]
        return f"{qualified(map(unquote, _NAME_PART.findall(name)))}{arguments}"
    return value


def import_terraform(
    state: Annotated[
        Path,
        typer.Argument(metavar="STATE", help="Output of `terraform show -json`. Use - for standard input."),
    ],
    *,
    namespace: Annotated[str | None, typer.Option("--namespace", "-n", help="Namespace of the manifests.")] = None,
    addresses: Annotated[
        bool,
        typer.Option(
            "--addresses", help="Print only the addresses of the converted resources, for `terraform state rm`."
        ),
    ] = False,
) -> None:
    """Convert a Terraform or OpenTofu state to manifests.

    The manifests adopt the existing objects. Exits with 1 if any resource is skipped.
    """
    state_instances, skipped = _read_state(state), 0
    for instance, name in zip(state_instances, resource_names(state_instances), strict=True):
        try:
            manifest = _build_manifest(instance, {"name": name} | ({"namespace": namespace} if namespace else {}))
        except ValueError as error:
            console.error(f"skipped {instance.address}: {'; '.join(manifests.error_messages(error))}")
            skipped += 1
            continue
        text = yaml.safe_dump(manifest, sort_keys=False, allow_unicode=True, width=120)
        document = f"---\n# {console.escape_unprintable(instance.address)}\n{text}"
        typer.echo(f"{instance.address}\n" if addresses else document, nl=False)
    if skipped:
        total = pluralize(len(state_instances), "resource")
        raise console.fail(
            f"skipped {skipped} of {total}; write the missing manifests or keep those objects in Terraform"
        )


def _read_state(state: Path) -> list[TerraformInstance]:
    try:
        text = sys.stdin.read() if str(state) == "-" else state.read_text()
        return list(iter_instances(json.loads(text)["values"]["root_module"]))
    except OSError as error:
        raise console.fail(f"{state}: {error.strerror}", console.EXIT_USAGE) from error
    except (ValueError, KeyError, TypeError, AttributeError) as error:
        raise console.fail(
            "no resources found; pass the output of `terraform show -json`", console.EXIT_USAGE
        ) from error


def _build_manifest(instance: TerraformInstance, metadata: dict[str, str]) -> dict[str, Any]:
    kind, spec, omitted = convert_instance(instance)
    if errors := spec_errors(kind, kind.spec.model_validate(spec)):
        raise manifests.InvalidManifest(errors)
    if omitted:
        console.warning(f"{instance.address}: attributes left unmanaged: {', '.join(omitted)}")
    return {"apiVersion": kind.resource.path.api_version, "kind": kind.name, "metadata": metadata, "spec": spec}
