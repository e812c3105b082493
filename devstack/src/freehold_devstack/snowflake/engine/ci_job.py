"""The CI job of the used account, which creates a database for each pull request and drops it soon after."""

from freehold_devstack.snowflake.catalog.model import Context
from freehold_devstack.snowflake.catalog.store import Catalog, CatalogObject
from freehold_devstack.snowflake.engine.dispatch import execute
from freehold_devstack.snowflake.sql.results import ResultSet

CI_ROLE = "CI_RUNNER"
CI_PREFIX = "CI_PR_"
"""The name of a database of the job is this prefix and a number."""
CI_DATABASES = 2
"""The number of the job's databases at any time."""
STATEMENTS_PER_RUN = 25
"""The number of client statements after which the oldest database is replaced."""


def _databases(catalog: Catalog) -> list[CatalogObject]:
    """Return the databases of the job, oldest first."""
    found = (database for database in catalog.of_kind("DATABASE") if _number(database))
    return sorted(found, key=_number)


def _number(database: CatalogObject) -> int:
    suffix = database.name.removeprefix(CI_PREFIX)
    return int(suffix) if database.name.startswith(CI_PREFIX) and suffix.isdecimal() else 0


def run_ci_job(context: Context, *, drop_newest: bool = False) -> None:
    """Create the next database, and drop the oldest or the newest of the others. The caller holds a transaction.

    Raises:
        SqlError: The job's role has lost a privilege.
    """
    existing = _databases(context.catalog)
    name = f"{CI_PREFIX}{_number(existing[-1]) + 1 if existing else 1}"
    statements = [
        f"CREATE TRANSIENT DATABASE {name}",
        f"CREATE SCHEMA {name}.BUILD",
        f"CREATE TABLE {name}.BUILD.SHIPMENTS (ID NUMBER, CARRIER VARCHAR)",
    ]
    if len(existing) >= CI_DATABASES:
        statements.append(f"DROP DATABASE {existing[-1 if drop_newest else 0].name}")
    for statement in statements:
        execute(statement, context)


def lists_newest_database(catalog: Catalog, result: ResultSet) -> bool:
    """Return whether a cell of a result is the name of the job's newest database."""
    return any(database.name in row for database in _databases(catalog)[-1:] for row in result.rows)
