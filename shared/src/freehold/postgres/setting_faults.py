"""Validation beyond the CRD schema: settings, pg_hba.conf, PgBouncer, extensions and adoptions."""

from __future__ import annotations

from collections.abc import Iterator

from freehold import schedules
from freehold.postgres import hba, images, parameters, quantities, versions
from freehold.postgres.settings import ClusterSettings, ResourceRequirements

_LIMITED_RESOURCES = ("cpu", "memory", "ephemeral-storage")
"""Resources whose request must not exceed their limit."""

_DEFAULT_MIN_WAL_SIZE, _DEFAULT_MAX_WAL_SIZE = 80 * 1024**2, 1024**3
"""PostgreSQL's defaults, in bytes."""

_TRUE_VALUES = frozenset({"on", "true", "yes", "1", "t", "tr", "tru", "y", "ye"})


def settings_errors(settings: ClusterSettings, field_path: str) -> tuple[str, ...]:
    """Return the errors in the settings of a class or cluster.

    Args:
        field_path: Path of the settings in the manifest, such as `spec.config`.
    """
    return tuple(_iter_settings_errors(settings, field_path))


def _iter_settings_errors(settings: ClusterSettings, field_path: str) -> Iterator[str]:
    yield from parameters.parameter_errors(settings.postgresql_config or {}, f"{field_path}.postgresqlConfig")
    for index, line in enumerate(settings.pg_hba or ()):
        if message := hba.hba_line_error(line):
            yield f"{field_path}.pgHBA[{index}]: {message}"
    if settings.postgres_version and (message := versions.version_error(settings.postgres_version)):
        yield f"{field_path}.postgresVersion: {message}"
    if settings.resources:
        yield from _resource_errors(settings.resources, f"{field_path}.resources")
    if settings.backup and settings.backup.schedule:
        try:
            schedules.validate_cron(settings.backup.schedule)
        except schedules.InvalidSchedule as error:
            yield f"{field_path}.backup.schedule: {error}: write minute, hour, day of month, month and day of week"


def _resource_errors(resources: ResourceRequirements, field_path: str) -> Iterator[str]:
    requests, limits = resources.requests or {}, resources.limits or {}
    for name in _LIMITED_RESOURCES:
        if (
            name in requests
            and name in limits
            and quantities.parse_quantity(requests[name]) > quantities.parse_quantity(limits[name])
        ):
            yield f"{field_path}: {name} asks for {requests[name]}, but is limited to {limits[name]}: raise the limit"


def cross_field_errors(settings: ClusterSettings, image: str, version: str) -> tuple[str, ...]:
    """Return the errors in combinations of a cluster's merged settings."""
    return (
        *_image_errors(image, version),
        *_size_errors(settings),
        *_wal_errors(settings),
        *_replication_errors(settings),
    )


def _image_errors(image: str, version: str) -> Iterator[str]:
    if images.image_major_version(image) != versions.major_version(version):
        yield (
            f"spec.postgresImage: the tag of {image} doesn't begin with major version {versions.major_version(version)} of "
            "postgresVersion: set both to the same one"
        )


def _size_errors(settings: ClusterSettings) -> Iterator[str]:
    """Yield errors for memory and WAL sizes that are invalid or exceed their bounds."""
    config, field_path = settings.postgresql_config or {}, "spec.postgresqlConfig"
    sizes: dict[str, int] = {}
    for name in ("shared_buffers", "min_wal_size", "max_wal_size"):
        try:
            if name in config:
                sizes[name] = quantities.parse_postgres_size(config[name])
        except ValueError as error:
            yield f"{field_path}.{name}: {error}"
    requests = (settings.resources.requests if settings.resources else None) or {}
    memory = quantities.parse_quantity(requests["memory"]) if "memory" in requests else None
    if (
        memory
        and sizes.get("shared_buffers", 0) > memory
        and not any(each.startswith("hugepages-") for each in requests)
    ):
        yield (
            f"{field_path}.shared_buffers: {config['shared_buffers']} is more than the memory that is asked for, "
            f"{requests['memory']}: lower it, or raise spec.resources.requests.memory"
        )
    min_wal, max_wal = (
        sizes.get("min_wal_size", _DEFAULT_MIN_WAL_SIZE),
        sizes.get("max_wal_size", _DEFAULT_MAX_WAL_SIZE),
    )
    if min_wal >= max_wal:
        yield f"{field_path}: min_wal_size (80MB by default) must be less than max_wal_size (1GB by default)"
    volume = quantities.parse_quantity(settings.wal_storage) if settings.wal_storage else None
    for name in ("min_wal_size", "max_wal_size"):
        if volume and sizes.get(name, 0) >= volume:
            yield f"{field_path}.{name}: {config[name]} doesn't fit on the volume of spec.walStorage: lower it"


def _wal_errors(settings: ClusterSettings) -> Iterator[str]:
    config, field_path = settings.postgresql_config or {}, "spec.postgresqlConfig"
    if config.get("wal_level", "logical") not in ("logical", "replica"):
        yield f"{field_path}.wal_level: {config['wal_level']} isn't enough for archiving and standbys: use replica or logical"
    hints = config.get("wal_log_hints", "on")
    if hints.lower() not in _TRUE_VALUES and (settings.instances or 1) > 1:
        yield f"{field_path}.wal_log_hints: {hints} keeps standbys from following a new primary: set it to on"


def _replication_errors(settings: ClusterSettings) -> Iterator[str]:
    synchronous, instances = settings.synchronous_replication, settings.instances or 1
    if synchronous and synchronous.number >= instances:
        yield (
            f"spec.synchronousReplication.number: {synchronous.number} is as many as there are instances "
            f"({instances}) or more, and one of them is the primary: lower it, or raise spec.instances"
        )
