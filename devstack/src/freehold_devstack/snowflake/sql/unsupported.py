"""Schema object types that the emulator cannot create, and their grantable privileges.

No such objects exist, so GRANT ... ON ALL has no effect. Future grants are stored and shown. See
https://docs.snowflake.com/en/sql-reference/sql/grant-privilege
"""

from dataclasses import dataclass

from freehold_devstack.snowflake.sql.parser import phrases, plural_of


@dataclass(frozen=True)
class UnimplementedType:
    """An object type that the emulator supports only in grants.

    Attributes:
        grantable: Privileges that can be granted on an object, besides OWNERSHIP.
        granted_as: The kind in SHOW GRANTS. Defaults to the kind with underscores.
    """

    kind: str
    grantable: frozenset[str]
    granted_as: str = ""

    @property
    def plural(self) -> str:
        return plural_of(self.kind)

    @property
    def securable(self) -> str:
        """The type's name in SHOW GRANTS."""
        return self.granted_as or self.kind.replace(" ", "_")


_GRANTABLE = {
    "AGENT, MCP SERVER": "MODIFY, MONITOR, USAGE",
    "ALERT": "MONITOR, OPERATE",
    "APPLICATION SERVICE, CORTEX SEARCH SERVICE": "MONITOR, OPERATE, USAGE",
    "ARTIFACT REPOSITORY": "READ",
    "CONTACT": "APPLY, MODIFY",
    "CORTEX EXTENSION, GIT REPOSITORY, IMAGE REPOSITORY, WORKSPACE": "READ, WRITE",
    "DATA METRIC FUNCTION, DBT PROJECT": "MONITOR, USAGE",
    "DATASET, MODEL, NOTEBOOK, SNAPSHOT, SNAPSHOT POLICY, SNAPSHOT SET, TYPE": "USAGE",
    "DYNAMIC TABLE": "MONITOR, OPERATE, SELECT",
    "EVENT TABLE": "APPLYBUDGET, DELETE, INGEST TELEMETRY, INSERT, REFERENCES, SELECT, TRUNCATE",
    "EXPERIMENT, GATEWAY": "CREATE, MODIFY, USAGE",
    "EXTERNAL TABLE": "REFERENCES, SELECT",
    "HYBRID TABLE, ICEBERG TABLE, MATERIALIZED VIEW": """
        APPLYBUDGET, DELETE, DELETE ERROR TABLE, EVOLVE SCHEMA, INSERT, REBUILD, REFERENCES, SELECT, SELECT ERROR TABLE,
        TRUNCATE, UPDATE
    """,
    "INTERACTIVE TABLE": "MONITOR, REFERENCES, SELECT",
    "MODEL MONITOR": "MONITOR",
    "ONLINE FEATURE TABLE": "MONITOR, SELECT",
    "NOTEBOOK PROJECT": "USAGE",
    "PACKAGES POLICY": "APPLY, USAGE",
    "PIPE": "APPLYBUDGET, MONITOR, OPERATE",
    "RESTRICTED SESSION SCOPE": "MODIFY, USAGE",
    "SECRET": "MODIFY, READ, USAGE",
    "SEMANTIC VIEW": "MONITOR, REFERENCES, SELECT",
    "SERVICE": "DROP, MONITOR, OPERATE, USAGE",
    """
        AGGREGATION POLICY, AUTHENTICATION POLICY, JOIN POLICY, PASSWORD POLICY, PRIVACY POLICY, PROJECTION POLICY,
        SESSION POLICY, STORAGE LIFECYCLE POLICY
    """: "APPLY",
}
_GRANTED_AS = {
    "AGENT": "CORTEX_AGENT",
    "MCP SERVER": "CORTEX_AGENT_SERVER",
    "MODEL": "MODULE",
    "MODEL MONITOR": "QUALITY_MONITOR",
}

UNIMPLEMENTED_TYPES = {
    kind: UnimplementedType(kind, frozenset(phrases(privileges)), _GRANTED_AS.get(kind, ""))
    for kinds, privileges in _GRANTABLE.items()
    for kind in phrases(kinds)
}
"""The unimplemented types, by kind."""
