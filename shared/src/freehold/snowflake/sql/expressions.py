"""Recognition of the expressions in a table definition that cannot read anything but their own row.

Snowflake evaluates a column default or a virtual column with the rights of the table's owner, and it may call a
function or use a sequence in any database ("CREATE TABLE" in the SQL reference).
"""

from __future__ import annotations

from freehold.snowflake.sql.lexer import InvalidBody, is_word, tokenize

_FUNCTIONS = frozenset({
    "ABS", "ARRAY_CONSTRUCT", "CAST", "CEIL", "COALESCE", "CONCAT", "CONCAT_WS", "CONTAINS", "CONVERT_TIMEZONE",
    "CURRENT_DATE", "CURRENT_ROLE", "CURRENT_TIME", "CURRENT_TIMESTAMP", "CURRENT_USER", "DATE", "DATEADD", "DATEDIFF",
    "DATE_FROM_PARTS", "DATE_PART", "DATE_TRUNC", "DAY", "DECODE", "ENDSWITH", "EXTRACT", "FLOOR", "GET", "GET_PATH",
    "GETDATE", "GREATEST", "HASH", "HOUR", "IFF", "IFNULL", "LEAST", "LEFT", "LEN", "LENGTH", "LOCALTIMESTAMP", "LOWER",
    "LPAD", "LTRIM", "MD5", "MOD", "MONTH", "NULLIF", "NVL", "OBJECT_CONSTRUCT", "PARSE_JSON", "REGEXP_LIKE",
    "REGEXP_REPLACE", "REGEXP_SUBSTR", "REPLACE", "RIGHT", "ROUND", "RPAD", "RTRIM", "SHA1", "SHA2", "SPLIT_PART",
    "STARTSWITH", "SUBSTR", "SUBSTRING", "SYSDATE", "TO_BOOLEAN", "TO_CHAR", "TO_DATE", "TO_DECIMAL", "TO_DOUBLE",
    "TO_NUMBER", "TO_TIME", "TO_TIMESTAMP", "TO_TIMESTAMP_LTZ", "TO_TIMESTAMP_NTZ", "TO_TIMESTAMP_TZ", "TO_VARCHAR",
    "TO_VARIANT", "TRIM", "TRUNC", "TRY_CAST", "TRY_PARSE_JSON", "TRY_TO_DATE", "TRY_TO_NUMBER", "TRY_TO_TIMESTAMP",
    "UPPER", "UUID_STRING", "YEAR",
})  # fmt: skip
"""Built-in functions that take no name of an object. A user-defined function cannot hide a built-in one."""
_BEFORE_PARENTHESES = _FUNCTIONS | {
    # Operators
    "AND", "BETWEEN", "CASE", "ELSE", "IN", "NOT", "OR", "THEN", "WHEN",
    # Data types
    "BINARY", "CHAR", "DECIMAL", "NUMBER", "NUMERIC", "STRING", "TEXT", "TIME", "TIMESTAMP", "TIMESTAMP_LTZ",
    "TIMESTAMP_NTZ", "TIMESTAMP_TZ", "VARCHAR",
    # Clustering keys, search methods and partition transforms
    "BUCKET", "EQUALITY", "FULL_TEXT", "GEO", "LINEAR", "TRUNCATE",
}  # fmt: skip
_OTHER_OBJECTS = frozenset({"SELECT", "NEXTVAL", '"NEXTVAL"', "FORMAT_NAME"})


def reads_only_its_row(text: str) -> bool:
    """Return True if an expression has no query, sequence or stage, and calls only common built-in functions."""
    try:
        tokens = tokenize(text)
    except InvalidBody:
        return False
    if any(each in _OTHER_OBJECTS or each.startswith("@") for each in tokens.texts):
        return False
    for index in tokens.find("("):
        called = tokens.at(index - 1)
        is_name = called.startswith('"') or (bool(called) and is_word(called))
        if is_name and (called not in _BEFORE_PARENTHESES or tokens.at(index - 2) in (".", "!")):
            return False
    return True
