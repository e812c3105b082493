"""Validation of stage properties."""

from collections.abc import Mapping
from dataclasses import replace

from freehold_devstack.snowflake.catalog.context import Context
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_mapping
from freehold_devstack.snowflake.objects.integrations import locations
from freehold_devstack.snowflake.objects.integrations.storage_integration import allows_location
from freehold_devstack.snowflake.objects.loading import format_options
from freehold_devstack.snowflake.objects.loading._stage_directory import with_directory
from freehold_devstack.snowflake.objects.loading._stage_properties import (
    ACCESS_POINT,
    CREDENTIALS,
    ENCRYPTION,
    ENDPOINT,
    EXTERNAL_ONLY,
    FORMAT,
    INTEGRATION,
    INTERNAL_ENCRYPTIONS,
    PRIVATELINK,
    STORAGE_INTEGRATION,
    URL,
    is_external,
    storage_of,
)
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.values import Value


def normalize_stage(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    """Validate a new or changed stage and resolve its references."""
    old = context.catalog.get(draft.id)
    if URL in given and not is_external(draft):
        raise errors.url_prefix("")
    if old is not None:
        _check_immutable_properties(old, draft)
    draft = _resolve_file_format(context, draft, given)
    draft = with_directory(context, old, draft, given)
    if is_external(draft):
        return _normalize_external(context, draft, given)
    if given & EXTERNAL_ONLY:
        raise errors.stage_location_missing(draft.name) if old is None else errors.internal_stage()
    encryption = as_mapping(draft.properties[ENCRYPTION])
    if encryption and (encryption.get("TYPE") not in INTERNAL_ENCRYPTIONS or len(encryption) > 1):
        raise errors.internal_stage()
    return draft


def _check_immutable_properties(old: CatalogObject, draft: CatalogObject) -> None:
    """Reject changes that neither ALTER nor CREATE OR ALTER allows."""
    if not is_external(old):
        if is_external(draft) or old.properties[ENCRYPTION] != draft.properties[ENCRYPTION]:
            raise errors.internal_stage()
    elif not is_external(draft):
        raise errors.stage_location_missing(draft.name)
    elif storage_of(old) is not storage_of(draft):
        raise errors.unnumbered("The storage provider of a stage can't be changed.")


def _resolve_file_format(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    """Store a named file format by FQN, so that the stage picks up a recreated format."""
    name = as_mapping(draft.properties[FORMAT]).get(format_options.FORMAT_NAME)
    if FORMAT not in given or not isinstance(name, tuple):
        return draft
    file_format = context.resolve_reference("FILE FORMAT", name, "CREATE")
    context.require("USAGE", file_format, primary_only=True)
    reference: Value = {format_options.FORMAT_NAME: context.catalog.path(file_format)}
    return replace(draft, properties={**draft.properties, FORMAT: reference})


def _normalize_external(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    storage, properties = storage_of(draft), dict(draft.properties)
    if {INTEGRATION, CREDENTIALS} <= given:
        raise errors.unnumbered(f"{INTEGRATION} and {CREDENTIALS} can't be given together.")
    if INTEGRATION in given:
        properties |= {INTEGRATION: _resolve_integration(context, str(properties[INTEGRATION])).id, CREDENTIALS: None}
    if CREDENTIALS in given:
        properties[INTEGRATION] = None
    _check_credentials(storage, as_mapping(properties[CREDENTIALS]))
    properties[ENCRYPTION] = _normalize_encryption(storage, as_mapping(properties[ENCRYPTION]))
    _check_location(context, storage, properties, given)
    return replace(draft, properties=properties)


def _resolve_integration(context: Context, name: str) -> CatalogObject:
    integration = context.resolve_reference(STORAGE_INTEGRATION, (name,), "CREATE")
    if not integration.properties["ENABLED"]:
        raise errors.unnumbered(f"Integration '{integration.name}' is not enabled.")
    return integration


def _check_credentials(storage: locations.StorageService, credentials: Mapping[str, Value]) -> None:
    if credentials and not any(
        required <= credentials.keys() <= required | allowed for required, allowed in storage.credentials
    ):
        raise errors.unnumbered(f"Credentials {', '.join(sorted(credentials))} don't fit {storage.label} storage.")


def _normalize_encryption(storage: locations.StorageService, encryption: Mapping[str, Value]) -> Value:
    if not encryption:
        return None
    implied = "AWS_CSE" if "AWS_CSE" in storage.encryption and "MASTER_KEY" in encryption else None
    complete = {**({"TYPE": implied} if implied else {}), **encryption}
    key_rules = storage.encryption.get(str(complete.get("TYPE")))
    if key_rules is None:
        raise errors.unnumbered(f"Encryption {complete.get('TYPE')} doesn't fit {storage.label} storage.")
    required, allowed = key_rules
    if not required <= complete.keys() - {"TYPE"} <= required | allowed:
        raise errors.unnumbered(
            f"Encryption {complete['TYPE']} takes {', '.join(sorted(required | allowed)) or 'nothing'}."
        )
    return complete


def _check_location(
    context: Context, storage: locations.StorageService, properties: Mapping[str, Value], given: frozenset[str]
) -> None:
    url = str(properties[URL])
    if bool(properties[ENDPOINT]) != url.startswith("s3compat://"):
        raise errors.unnumbered(f"{ENDPOINT} has to be given for S3-compatible storage, and for no other.")
    if properties[ACCESS_POINT] and (storage.cloud != "AWS" or properties[ENDPOINT]):
        raise errors.unnumbered(f"{ACCESS_POINT} is for Amazon S3 alone.")
    integration = properties[INTEGRATION]
    if isinstance(integration, int):
        integration_obj = context.catalog[integration]
        if given & {URL, INTEGRATION} and not allows_location(integration_obj, url):
            raise errors.location_not_allowed(url, integration_obj.name)
    if properties[PRIVATELINK]:
        if integration is not None:
            raise errors.unnumbered(
                "Integration based stages are not allowed to be altered to use privatelink endpoint. "
                "Please alter the storage integration instead"
            )
        locations.check_private_connectivity(context, storage)
