"""`freehold import-terraform`: generate manifests that adopt the objects in a Terraform state.

The input is the output of `terraform show -json` (https://developer.hashicorp.com/terraform/internals/json-format) for
the snowflakedb/snowflake provider. Attributes are matched to the fields of a kind by name. Omitting an attribute is
safe, because an unset field is unmanaged.
"""

from __future__ import annotations

import json
from typing import Annotated, Any, TextIO

import typer
import yaml

from freehold import terraform
from freehold.cli import console, manifests


def import_terraform(
    state: Annotated[typer.FileText, typer.Argument(help="Output of `terraform show -json`; - for standard input.")],
    *,
    namespace: Annotated[str | None, typer.Option("--namespace", "-n", help="Namespace of the manifests.")] = None,
    addresses: Annotated[
        bool, typer.Option("--addresses", help="Print the converted resources' addresses, for `terraform state rm`.")
    ] = False,
) -> None:
    """Convert a Terraform or OpenTofu state to manifests that adopt its objects. Exits with 1 if any is skipped."""
    state_instances, skipped = _read_state(state), 0
    for instance, name in zip(state_instances, terraform.resource_names(state_instances), strict=True):
        try:
            manifest = _build_manifest(instance, {"name": name} | ({"namespace": namespace} if namespace else {}))
        except ValueError as error:
            console.error(f"{instance.address} is skipped: {'; '.join(manifests.error_messages(error))}")
            skipped += 1
            continue
        text = yaml.safe_dump(manifest, sort_keys=False, allow_unicode=True, width=120)
        document = f"---\n# {console.escape_unprintable(instance.address)}\n{text}"
        typer.echo(f"{instance.address}\n" if addresses else document, nl=False)
    if skipped:
        raise console.fail(
            f"skipped {skipped} of {len(state_instances)}: write their manifests, or keep them in Terraform"
        )


def _read_state(state: TextIO) -> list[terraform.TerraformInstance]:
    try:
        return list(terraform.iter_instances(json.load(state)["values"]["root_module"]))
    except (ValueError, KeyError, TypeError, AttributeError) as error:
        raise console.fail(
            "no resources found: pass the output of `terraform show -json`", console.EXIT_USAGE
        ) from error


def _build_manifest(instance: terraform.TerraformInstance, metadata: dict[str, str]) -> dict[str, Any]:
    kind, spec, omitted = terraform.convert_instance(instance)
    if errors := manifests.spec_errors(kind, kind.spec.model_validate(spec)):
        raise manifests.InvalidManifest(errors)
    if omitted:
        console.warning(f"{instance.address}: left unmanaged: {', '.join(omitted)}")
    return {"apiVersion": kind.resource.path.api_version, "kind": kind.name, "metadata": metadata, "spec": spec}
