"""Facts of Snowflake's SQL dialect: lexer, data types, securables and privileges. Pure."""
