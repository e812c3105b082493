"""SQL embedded in definitions: view queries and the expressions of policies, functions, tasks and defaults.

The text is stored verbatim. It is parsed only to find its references and result types.
"""

from freehold_devstack.snowflake.sql.bodies.expressions import Expression, parse_expression
from freehold_devstack.snowflake.sql.bodies.outputs import OutputColumn, Relations
from freehold_devstack.snowflake.sql.bodies.parsing import BodyOrigin
from freehold_devstack.snowflake.sql.bodies.queries import Query, parse_query

__all__ = ["BodyOrigin", "Expression", "OutputColumn", "Query", "Relations", "parse_expression", "parse_query"]
