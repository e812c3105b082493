"""The EventTable kind.

Sources: CREATE EVENT TABLE, ALTER TABLE (event tables) and SHOW EVENT TABLES in the Snowflake SQL reference.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Annotated

from freehold.api.resource import Domain
from freehold.api.risks import HARMLESS
from freehold.api.text import Text
from freehold.snowflake.kinds import harms
from freehold.snowflake.kinds.common import column_policies
from freehold.snowflake.kinds.common.column_policies import RowAccessPolicyUse
from freehold.snowflake.kinds.common.inherited_parameters import default_collation
from freehold.snowflake.kinds.risks import CONTAINER, RETENTION
from freehold.snowflake.kinds.tables.clustering import ClusteringKey, clustering_key, suspended_reclustering
from freehold.snowflake.kinds.tables.search_optimization import SEARCH_QUERY, SearchTargets, search_targets
from freehold.snowflake.kinds.tables.special_tables import TABLE_ROW, table_column
from freehold.snowflake.kinds.tables.table import TABLE
from freehold.snowflake.model.capabilities import DropOptions, Health, ImportOptions, ObjectType, ShowOptions
from freehold.snowflake.model.fields import comment, parameter, prop
from freehold.snowflake.model.kind import ObjectKind
from freehold.snowflake.model.observation import Observation
from freehold.snowflake.model.property import KEEP, Change
from freehold.snowflake.model.spec import IN_SCHEMA_RULES, InSchemaSpec, MovableInSchemaSpec
from freehold.snowflake.sql.requirements import ENTERPRISE_ABOVE_ONE, IN_ENTERPRISE
from freehold.snowflake.sql.securables import Scope


class EventTableSpec(MovableInSchemaSpec, InSchemaSpec):
    """A Snowflake event table, which stores logs, traces and metrics in predefined columns. An EventTableAttachment
    makes it active. The columns of SHOW EVENT TABLES for clusterBy and changeTracking are not documented, so
    `freehold verify` checks them.
    """

    cluster_by: ClusteringKey | None = clustering_key()
    """Columns or expressions of the clustering key."""
    data_retention_time_in_days: Annotated[int | None, ENTERPRISE_ABOVE_ONE] = parameter(
        "DATA_RETENTION_TIME_IN_DAYS", ge=0, le=90, risk=RETENTION
    )
    """Time Travel retention period in days, from 0 to 90. At most 1 on Standard Edition. Events do not expire."""
    max_data_extension_time_in_days: int | None = parameter(
        "MAX_DATA_EXTENSION_TIME_IN_DAYS", ge=0, le=90, risk=HARMLESS
    )
    """Maximum number of days by which Snowflake can extend data retention to keep streams from becoming stale."""
    change_tracking: bool | None = prop("CHANGE_TRACKING", show="change_tracking", risk=HARMLESS)
    """Enables change tracking. Creating a stream on the table enables it automatically."""
    default_ddl_collation: Text | None = default_collation(change=Change.RECREATE, reset=KEEP)
    """Default collation of the columns."""
    comment: Text | None = comment()
    """Comment on the event table."""
    row_access_policy: RowAccessPolicyUse | None = column_policies.ROW_ACCESS.field()
    """Row access policy that controls who can see which events."""
    search_optimization: Annotated[SearchTargets | None, IN_ENTERPRISE] = search_targets()
    """Search methods to optimize, each as EQUALITY, SUBSTRING or FULL_TEXT of a column, such as EQUALITY(RECORD_TYPE).
    An empty list optimizes the whole table.
    """


def _omitted(observation: Observation) -> Iterator[str]:
    state = table_column("automatic_clustering")(observation)
    return suspended_reclustering(Observation({**observation.row, "automatic_clustering": state}))


EVENT_TABLE = ObjectKind(
    spec=EventTableSpec,
    irrelevant={"retention_time", "search_optimization"},
    only_expressions=True,
    domain=Domain.SCHEMA,
    type=ObjectType("EVENT TABLE", Scope.SCHEMA, namespace="TABLE"),
    health=Health.unchecked("It only stores rows, and does not run or expire."),
    risk=CONTAINER,
    reservations=(column_policies.ROW_ACCESS_RESERVATION,),
    holds_data=True,
    recreation_cost="its events are lost",
    drop=DropOptions(attached_by=("EventTableAttachment",)),
    harms=harms.EVENT_TABLE,
    queries=(column_policies.QUERY, SEARCH_QUERY),
    show=ShowOptions(parameters="TABLE"),
    status=TABLE.status,
    imports=ImportOptions(omitted=_omitted, queries=(TABLE_ROW,)),
    rules=IN_SCHEMA_RULES,
)
