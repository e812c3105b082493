"""Cloud storage URLs: their providers, and whether one location contains another.

https://docs.snowflake.com/en/sql-reference/sql/create-stage
"""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from freehold_devstack.snowflake.catalog.model import Context
from freehold_devstack.snowflake.sql import errors

ANY_LOCATION = "*"
"""An allowed location that matches every URL."""


@dataclass(frozen=True)
class StorageService:
    """The storage service of one provider.

    Attributes:
        provider: STORAGE_PROVIDER of its storage integrations. Empty if it supports none.
        cloud: The `cloud` column of SHOW STAGES.
        credentials: The accepted forms of CREDENTIALS, each as (required keys, optional keys).
        encryption: (required keys, optional keys) for each TYPE of ENCRYPTION.
        label: The name used in errors about private connectivity.
    """

    provider: str
    cloud: str
    credentials: tuple[tuple[frozenset[str], frozenset[str]], ...]
    encryption: Mapping[str, tuple[frozenset[str], frozenset[str]]]
    label: str


_NONE: frozenset[str] = frozenset()
_KEY = frozenset({"AWS_KEY_ID", "AWS_SECRET_KEY"})
_MASTER, _KMS = frozenset({"MASTER_KEY"}), frozenset({"KMS_KEY_ID"})
_AWS_CREDENTIALS = ((_KEY, frozenset({"AWS_TOKEN"})), (frozenset({"AWS_ROLE"}), _NONE))
_AWS_ENCRYPTION = {
    "AWS_CSE": (_MASTER, _NONE),
    "AWS_SSE_S3": (_NONE, _NONE),
    "AWS_SSE_KMS": (_NONE, _KMS),
    "NONE": (_NONE, _NONE),
}


def _s3(provider: str) -> StorageService:
    return StorageService(provider, "AWS", _AWS_CREDENTIALS, _AWS_ENCRYPTION, "S3")


STORAGE_SERVICES: Mapping[str, StorageService] = {
    "s3": _s3("S3"),
    "s3gov": _s3("S3GOV"),
    "s3china": _s3("S3CHINA"),
    "s3compat": StorageService("", "AWS", ((_KEY, _NONE),), {}, "S3"),
    "gcs": StorageService(
        "GCS", "GCP", (), {"GCS_SSE_KMS": (_NONE, _KMS), "NONE": (_NONE, _NONE)}, "Google Cloud Storage"
    ),
    "azure": StorageService(
        "AZURE",
        "AZURE",
        ((frozenset({"AZURE_SAS_TOKEN"}), _NONE),),
        {"AZURE_CSE": (_MASTER, _NONE), "NONE": (_NONE, _NONE)},
        "Azure Storage",
    ),
}
"""Storage services by URL scheme."""

_BUCKET = re.compile(r"[A-Za-z0-9][A-Za-z0-9._-]*")
_AZURE = re.compile(
    r"[a-z0-9]+\.blob\.(core\.windows\.net|core\.chinacloudapi\.cn|core\.usgovcloudapi\.net|fabric\.microsoft\.com)"
)


def storage_for_url(url: str) -> StorageService:
    """Return the storage service of a URL.

    Raises:
        SqlError: 001011 for an unknown scheme, 999999 for a URL without a bucket or container.
    """
    scheme, separator, rest = url.partition("://")
    if not separator or scheme not in STORAGE_SERVICES:
        raise errors.url_prefix(url)
    authority, _, path = rest.partition("/")
    well_formed = _AZURE.fullmatch(authority) and path.strip("/") if scheme == "azure" else _BUCKET.fullmatch(authority)
    if not well_formed:
        raise errors.unnumbered(f"invalid location '{url}'")
    return STORAGE_SERVICES[scheme]


def is_within(url: str, locations: Iterable[str]) -> bool:
    """Return whether a URL equals or is under one of the locations. Paths are case-sensitive."""
    normalized = url.rstrip("/") + "/"
    return any(location == ANY_LOCATION or normalized.startswith(location.rstrip("/") + "/") for location in locations)


def check_private_connectivity(context: Context, storage: StorageService) -> None:
    """Raise 511300 if the storage is in a different cloud than the account."""
    platform = context.identity.region.partition("_")[0]
    if storage.cloud != platform:
        raise errors.private_connectivity(storage.label, platform.lower())
