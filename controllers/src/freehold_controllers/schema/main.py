from __future__ import annotations

from freehold.kinds.kind import Domain
from freehold.kinds.utility.fieldexport import FIELD_EXPORT
from freehold.kinds.utility.sqlstatement import SQL_STATEMENT
from freehold_controllers.controller import start
from freehold_controllers.schema.fieldexport import FieldExportReconciler
from freehold_controllers.schema.sqlstatement import SQLStatementReconciler


def schema_main() -> None:
    """Run the `freehold-schema` controller."""
    start(
        Domain.SCHEMA,
        {FIELD_EXPORT.resource.path: FieldExportReconciler, SQL_STATEMENT.resource.path: SQLStatementReconciler},
    )
