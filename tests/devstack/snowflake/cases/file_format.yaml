# https://docs.snowflake.com/en/sql-reference/sql/create-file-format
the defaults of each type:
  - CREATE DATABASE d
  - {sql: CREATE FILE FORMAT f, status: File format F successfully created.}
  - {sql: DESCRIBE FILE FORMAT f, columns: [property, property_type, property_value, property_default]}
  - sql: DESCRIBE FILE FORMAT f
    rows:
      - {property: TYPE, property_type: String, property_value: CSV, property_default: CSV}
      - {property: RECORD_DELIMITER, property_type: String, property_value: \n, property_default: \n}
      - {property: FIELD_DELIMITER, property_type: String, property_value: ',', property_default: ','}
      - {property: FILE_EXTENSION, property_type: String, property_value: '', property_default: ''}
      - {property: SKIP_HEADER, property_type: Integer, property_value: '0', property_default: '0'}
      - {property: PARSE_HEADER, property_type: Boolean, property_value: 'false', property_default: 'false'}
      - {property: DATE_FORMAT, property_type: String, property_value: AUTO, property_default: AUTO}
      - {property: TIME_FORMAT, property_type: String, property_value: AUTO, property_default: AUTO}
      - {property: TIMESTAMP_FORMAT, property_type: String, property_value: AUTO, property_default: AUTO}
      - {property: BINARY_FORMAT, property_type: String, property_value: HEX, property_default: HEX}
      - {property: ESCAPE, property_type: String, property_value: NONE, property_default: NONE}
      - {property: ESCAPE_UNENCLOSED_FIELD, property_type: String, property_value: \\, property_default: \\}
      - {property: TRIM_SPACE, property_type: Boolean, property_value: 'false', property_default: 'false'}
      - {property: FIELD_OPTIONALLY_ENCLOSED_BY, property_type: String, property_value: NONE, property_default: NONE}
      - {property: NULL_IF, property_type: List, property_value: '[\\N]', property_default: '[\\N]'}
      - {property: COMPRESSION, property_type: String, property_value: AUTO, property_default: AUTO}
      - {property: ERROR_ON_COLUMN_COUNT_MISMATCH, property_type: Boolean, property_value: 'true', property_default: 'true'}
      - {property: VALIDATE_UTF8, property_type: Boolean, property_value: 'true', property_default: 'true'}
      - {property: SKIP_BLANK_LINES, property_type: Boolean, property_value: 'false', property_default: 'false'}
      - {property: REPLACE_INVALID_CHARACTERS, property_type: Boolean, property_value: 'false', property_default: 'false'}
      - {property: EMPTY_FIELD_AS_NULL, property_type: Boolean, property_value: 'true', property_default: 'true'}
      - {property: SKIP_BYTE_ORDER_MARK, property_type: Boolean, property_value: 'true', property_default: 'true'}
      - {property: ENCODING, property_type: String, property_value: UTF8, property_default: UTF8}
      - {property: MULTI_LINE, property_type: Boolean, property_value: 'true', property_default: 'true'}
  - {sql: SHOW FILE FORMATS, columns: [created_on, name, database_name, schema_name, type, owner, comment, format_options, owner_role_type]}
  - sql: SHOW FILE FORMATS
    rows:
      - {name: F, database_name: D, schema_name: PUBLIC, type: CSV, owner: R, comment: '', format_options: '{"TYPE":"CSV","RECORD_DELIMITER":"\n","FIELD_DELIMITER":",","FILE_EXTENSION":null,"SKIP_HEADER":0,"PARSE_HEADER":false,"DATE_FORMAT":"AUTO","TIME_FORMAT":"AUTO","TIMESTAMP_FORMAT":"AUTO","BINARY_FORMAT":"HEX","ESCAPE":"NONE","ESCAPE_UNENCLOSED_FIELD":"\\","TRIM_SPACE":false,"FIELD_OPTIONALLY_ENCLOSED_BY":"NONE","NULL_IF":["\\N"],"COMPRESSION":"AUTO","ERROR_ON_COLUMN_COUNT_MISMATCH":true,"VALIDATE_UTF8":true,"SKIP_BLANK_LINES":false,"REPLACE_INVALID_CHARACTERS":false,"EMPTY_FIELD_AS_NULL":true,"SKIP_BYTE_ORDER_MARK":true,"ENCODING":"UTF8","MULTI_LINE":true}',
      owner_role_type: ROLE}
  - CREATE FILE FORMAT j TYPE = 'JSON'
  - sql: DESC FILE FORMAT j
    rows:
      - {property: TYPE, property_value: JSON}
      - {property: FILE_EXTENSION, property_value: ''}
      - {property: DATE_FORMAT, property_value: AUTO}
      - {property: TIME_FORMAT, property_value: AUTO}
      - {property: TIMESTAMP_FORMAT, property_value: AUTO}
      - {property: BINARY_FORMAT, property_value: HEX}
      - {property: TRIM_SPACE, property_value: 'false'}
      - {property: NULL_IF, property_value: '[]'}
      - {property: COMPRESSION, property_value: AUTO}
      - {property: ENABLE_OCTAL, property_value: 'false'}
      - {property: ALLOW_DUPLICATE, property_value: 'false'}
      - {property: STRIP_OUTER_ARRAY, property_value: 'false'}
      - {property: STRIP_NULL_VALUES, property_value: 'false'}
      - {property: IGNORE_UTF8_ERRORS, property_value: 'false'}
      - {property: REPLACE_INVALID_CHARACTERS, property_value: 'false'}
      - {property: SKIP_BYTE_ORDER_MARK, property_value: 'true'}
      - {property: MULTI_LINE, property_value: 'true'}
  - CREATE FILE FORMAT a TYPE = 'AVRO'
  - sql: DESC FILE FORMAT a
    rows:
      - {property: TYPE, property_value: AVRO}
      - {property: TRIM_SPACE, property_value: 'false'}
      - {property: NULL_IF, property_value: '[]'}
      - {property: COMPRESSION, property_value: AUTO}
      - {property: REPLACE_INVALID_CHARACTERS, property_value: 'false'}
  - CREATE FILE FORMAT o TYPE = 'ORC'
  - sql: DESC FILE FORMAT o
    rows:
      - {property: TYPE, property_value: ORC}
      - {property: TRIM_SPACE, property_value: 'false'}
      - {property: NULL_IF, property_value: '[]'}
      - {property: REPLACE_INVALID_CHARACTERS, property_value: 'false'}
  - CREATE FILE FORMAT p TYPE = 'PARQUET'
  - sql: DESC FILE FORMAT p
    rows:
      - {property: TYPE, property_value: PARQUET}
      - {property: TRIM_SPACE, property_value: 'false'}
      - {property: NULL_IF, property_value: '[]'}
      - {property: COMPRESSION, property_value: AUTO}
      - {property: BINARY_AS_TEXT, property_value: 'true'}
      - {property: USE_LOGICAL_TYPE, property_value: 'false'}
      - {property: USE_VECTORIZED_SCANNER, property_value: 'false'}
      - {property: REPLACE_INVALID_CHARACTERS, property_value: 'false'}
  - CREATE FILE FORMAT x TYPE = 'XML'
  - sql: DESC FILE FORMAT x
    rows:
      - {property: TYPE, property_value: XML}
      - {property: COMPRESSION, property_value: AUTO}
      - {property: IGNORE_UTF8_ERRORS, property_value: 'false'}
      - {property: PRESERVE_SPACE, property_value: 'false'}
      - {property: STRIP_OUTER_ELEMENT, property_value: 'false'}
      - {property: DISABLE_SNOWFLAKE_DATA, property_value: 'false'}
      - {property: DISABLE_AUTO_CONVERT, property_value: 'false'}
      - {property: REPLACE_INVALID_CHARACTERS, property_value: 'false'}
      - {property: SKIP_BYTE_ORDER_MARK, property_value: 'true'}
  - {sql: CREATE FILE FORMAT c TYPE = 'CUSTOM', error: '001008', sqlstate: '22023', text: 'invalid value [''CUSTOM''] for parameter ''TYPE'''}
  - {sql: CREATE FILE FORMAT c TYPE = 'TSV', error: '001008', sqlstate: '22023', text: 'invalid value [''TSV''] for parameter ''TYPE'''}

# https://docs.snowflake.com/en/sql-reference/sql/create-file-format#type-csv
CSV options:
  - CREATE DATABASE d
  - sql: CREATE FILE FORMAT f TYPE = 'CSV' SKIP_HEADER = 2 SKIP_BLANK_LINES = TRUE FILE_EXTENSION = 'txt' COMMENT = 'c'
    status: File format F successfully created.
  - sql: ALTER FILE FORMAT f SET SKIP_HEADER = 3 SKIP_BLANK_LINES = FALSE FILE_EXTENSION = 'csv'
    effect:
      - 'alter FILE FORMAT D.PUBLIC.F {FILE_EXTENSION: ''txt'' -> ''csv'', SKIP_HEADER: 2 -> 3, SKIP_BLANK_LINES: True -> False}'
  - sql: ALTER FILE FORMAT f SET COMPRESSION = 'BZ2' ENCODING = 'ISO88591' BINARY_FORMAT = 'BASE64' TRIM_SPACE = TRUE
    effect:
      - 'alter FILE FORMAT D.PUBLIC.F {BINARY_FORMAT: ''HEX'' -> ''BASE64'', TRIM_SPACE: False -> True, COMPRESSION: ''AUTO''
      -> ''BZ2'', ENCODING: ''UTF8'' -> ''ISO88591''}'
  - sql: ALTER FILE FORMAT f SET DATE_FORMAT = 'YYYY-MM-DD' TIME_FORMAT = 'HH24:MI' TIMESTAMP_FORMAT = 'YYYY'
    effect:
      - 'alter FILE FORMAT D.PUBLIC.F {DATE_FORMAT: ''AUTO'' -> ''YYYY-MM-DD'', TIME_FORMAT: ''AUTO'' -> ''HH24:MI'', TIMESTAMP_FORMAT:
      ''AUTO'' -> ''YYYY''}'
  - sql: ALTER FILE FORMAT f SET NULL_IF = ('NULL', '') EMPTY_FIELD_AS_NULL = FALSE ERROR_ON_COLUMN_COUNT_MISMATCH = FALSE
    effect:
      - 'alter FILE FORMAT D.PUBLIC.F {NULL_IF: [''\\N''] -> [''NULL'', ''''], ERROR_ON_COLUMN_COUNT_MISMATCH: True -> False,
      EMPTY_FIELD_AS_NULL: True -> False}'
  - sql: ALTER FILE FORMAT f SET MULTI_LINE = FALSE SKIP_BYTE_ORDER_MARK = FALSE REPLACE_INVALID_CHARACTERS = TRUE
    effect:
      - 'alter FILE FORMAT D.PUBLIC.F {REPLACE_INVALID_CHARACTERS: False -> True, SKIP_BYTE_ORDER_MARK: True -> False, MULTI_LINE: True -> False}'
  - {sql: ALTER FILE FORMAT f SET NULL_IF = (), effect: ['alter FILE FORMAT D.PUBLIC.F {NULL_IF: [''NULL'', ''''] -> []}']}
  - sql: ALTER FILE FORMAT f SET SKIP_HEADER = 0 PARSE_HEADER = TRUE
    effect: ['alter FILE FORMAT D.PUBLIC.F {SKIP_HEADER: 3 -> 0, PARSE_HEADER: False -> True}']
  - sql: ALTER FILE FORMAT f SET SKIP_HEADER = 1
    error: '999999'
    sqlstate: '99999'
    text: SKIP_HEADER can't be given together with PARSE_HEADER = TRUE
  - sql: CREATE FILE FORMAT l SKIP_HEADER = 1 PARSE_HEADER = TRUE
    error: '999999'
    sqlstate: '99999'
    text: SKIP_HEADER can't be given together with PARSE_HEADER = TRUE
  - {sql: CREATE FILE FORMAT l SKIP_HEADER = -1, error: '001008', sqlstate: '22023', text: 'invalid value [-1] for parameter ''SKIP_HEADER'''}
  - {sql: CREATE FILE FORMAT l SKIP_HEADER = '1', error: '001008', sqlstate: '22023', text: 'invalid value [''1''] for parameter ''SKIP_HEADER'''}
  - {sql: CREATE FILE FORMAT l TRIM_SPACE = 'yes', error: '001008', sqlstate: '22023', text: 'invalid value [''yes''] for parameter ''TRIM_SPACE'''}
  - {sql: CREATE FILE FORMAT l COMPRESSION = 'LZO', error: '001008', sqlstate: '22023', text: 'invalid value [LZO] for parameter ''COMPRESSION'''}
  - {sql: CREATE FILE FORMAT l ENCODING = 'EBCDIC', error: '001008', sqlstate: '22023', text: 'invalid value [''EBCDIC''] for parameter ''ENCODING'''}
  - {sql: CREATE FILE FORMAT l NULL_IF = 'NULL', error: '001008', sqlstate: '22023', text: 'invalid value [''NULL''] for parameter ''NULL_IF'''}
  - sql: CREATE FILE FORMAT l STRIP_OUTER_ARRAY = TRUE
    error: '001420'
    sqlstate: '22023'
    text: invalid property 'STRIP_OUTER_ARRAY' for 'CSV_FILE_FORMAT'
  - {sql: CREATE FILE FORMAT l VALIDATE_UTF8 = TRUE, error: '001420', sqlstate: '22023', text: invalid property 'VALIDATE_UTF8' for 'FILE_FORMAT'}
  - {sql: CREATE FILE FORMAT l COLOUR = 1, error: '001420', sqlstate: '22023', text: invalid property 'COLOUR' for 'FILE_FORMAT'}
  - {sql: CREATE FILE FORMAT l SKIP_HEADER = 1 SKIP_HEADER = 2, error: '999999', sqlstate: '99999', text: duplicate property 'SKIP_HEADER'}

# https://docs.snowflake.com/en/sql-reference/sql/create-file-format#format-type-options-formattypeoptions
characters can be written as hex and octal values:
  - CREATE DATABASE d
  - CREATE FILE FORMAT f FIELD_DELIMITER = '\\x7C' RECORD_DELIMITER = '0x0D0A' ESCAPE = '\\' FIELD_OPTIONALLY_ENCLOSED_BY = '"'
  - sql: SHOW FILE FORMATS LIKE 'f'
    rows:
      - {format_options: '{"TYPE":"CSV","RECORD_DELIMITER":"\r\n","FIELD_DELIMITER":"|","FILE_EXTENSION":null,"SKIP_HEADER":0,"PARSE_HEADER":false,"DATE_FORMAT":"AUTO","TIME_FORMAT":"AUTO","TIMESTAMP_FORMAT":"AUTO","BINARY_FORMAT":"HEX","ESCAPE":"\\","ESCAPE_UNENCLOSED_FIELD":"\\","TRIM_SPACE":false,"FIELD_OPTIONALLY_ENCLOSED_BY":"\"","NULL_IF":["\\N"],"COMPRESSION":"AUTO","ERROR_ON_COLUMN_COUNT_MISMATCH":true,"VALIDATE_UTF8":true,"SKIP_BLANK_LINES":false,"REPLACE_INVALID_CHARACTERS":false,"EMPTY_FIELD_AS_NULL":true,"SKIP_BYTE_ORDER_MARK":true,"ENCODING":"UTF8","MULTI_LINE":true}'}
  - CREATE FILE FORMAT g FIELD_DELIMITER = '\\136' RECORD_DELIMITER = '||' ESCAPE_UNENCLOSED_FIELD = NONE FIELD_OPTIONALLY_ENCLOSED_BY = '\''
  - CREATE FILE FORMAT h
  - sql: ALTER FILE FORMAT h SET FIELD_DELIMITER = NONE RECORD_DELIMITER = ';'
    effect: ['alter FILE FORMAT D.PUBLIC.H {RECORD_DELIMITER: ''\n'' -> '';'', FIELD_DELIMITER: '','' -> ''NONE''}']
  - sql: CREATE FILE FORMAT i FIELD_DELIMITER = 'a' RECORD_DELIMITER = 'ab'
    error: '999999'
    sqlstate: '99999'
    text: FIELD_DELIMITER and RECORD_DELIMITER can't be contained in one another
  - sql: CREATE FILE FORMAT i FIELD_DELIMITER = '0xFF'
    error: '001008'
    sqlstate: '22023'
    text: 'invalid value [''0xFF''] for parameter ''FIELD_DELIMITER'''
  - {sql: CREATE FILE FORMAT i FIELD_DELIMITER = '', error: '001008', sqlstate: '22023', text: "invalid value [''] for parameter 'FIELD_DELIMITER'"}
  - {sql: CREATE FILE FORMAT i FIELD_DELIMITER = ANY, error: '001008', sqlstate: '22023', text: 'invalid value [ANY] for parameter ''FIELD_DELIMITER'''}
  - {sql: CREATE FILE FORMAT i ESCAPE = 'ab', error: '001008', sqlstate: '22023', text: 'invalid value [''ab''] for parameter ''ESCAPE'''}
  - sql: CREATE FILE FORMAT i FIELD_OPTIONALLY_ENCLOSED_BY = '|'
    error: '001008'
    sqlstate: '22023'
    text: 'invalid value [''|''] for parameter ''FIELD_OPTIONALLY_ENCLOSED_BY'''

# https://docs.snowflake.com/en/sql-reference/sql/create-file-format#type-json
options of the other types:
  - CREATE DATABASE d
  - {sql: CREATE FILE FORMAT j TYPE = 'JSON', status: File format J successfully created.}
  - sql: ALTER FILE FORMAT j SET STRIP_OUTER_ARRAY = TRUE ENABLE_OCTAL = TRUE ALLOW_DUPLICATE = TRUE STRIP_NULL_VALUES = TRUE
    effect:
      - 'alter FILE FORMAT D.PUBLIC.J {ENABLE_OCTAL: False -> True, ALLOW_DUPLICATE: False -> True, STRIP_OUTER_ARRAY: False
      -> True, STRIP_NULL_VALUES: False -> True}'
  - {sql: CREATE FILE FORMAT a TYPE = 'AVRO', status: File format A successfully created.}
  - sql: ALTER FILE FORMAT a SET COMPRESSION = 'RAW_DEFLATE' TRIM_SPACE = TRUE
    effect: ['alter FILE FORMAT D.PUBLIC.A {TRIM_SPACE: False -> True, COMPRESSION: ''AUTO'' -> ''RAW_DEFLATE''}']
  - {sql: CREATE FILE FORMAT o TYPE = 'ORC', status: File format O successfully created.}
  - sql: ALTER FILE FORMAT o SET NULL_IF = ('x') REPLACE_INVALID_CHARACTERS = TRUE
    effect: ['alter FILE FORMAT D.PUBLIC.O {NULL_IF: [] -> [''x''], REPLACE_INVALID_CHARACTERS: False -> True}']
  - {sql: CREATE FILE FORMAT p TYPE = 'PARQUET', status: File format P successfully created.}
  - sql: ALTER FILE FORMAT p SET COMPRESSION = 'SNAPPY' BINARY_AS_TEXT = FALSE USE_VECTORIZED_SCANNER = TRUE
    effect:
      - 'alter FILE FORMAT D.PUBLIC.P {COMPRESSION: ''AUTO'' -> ''SNAPPY'', BINARY_AS_TEXT: True -> False, USE_VECTORIZED_SCANNER: False -> True}'
  - {sql: CREATE FILE FORMAT q TYPE = 'PARQUET', status: File format Q successfully created.}
  - sql: ALTER FILE FORMAT q SET SNAPPY_COMPRESSION = FALSE USE_LOGICAL_TYPE = TRUE
    effect: ['alter FILE FORMAT D.PUBLIC.Q {SNAPPY_COMPRESSION: None -> False, USE_LOGICAL_TYPE: False -> True}']
  - {sql: CREATE FILE FORMAT x TYPE = 'XML', status: File format X successfully created.}
  - sql: ALTER FILE FORMAT x SET PRESERVE_SPACE = TRUE STRIP_OUTER_ELEMENT = TRUE DISABLE_AUTO_CONVERT = TRUE
    effect:
      - 'alter FILE FORMAT D.PUBLIC.X {PRESERVE_SPACE: False -> True, STRIP_OUTER_ELEMENT: False -> True, DISABLE_AUTO_CONVERT: False -> True}'
  - sql: CREATE FILE FORMAT n TYPE = 'JSON' IGNORE_UTF8_ERRORS = TRUE REPLACE_INVALID_CHARACTERS = TRUE
    error: '999999'
    sqlstate: '99999'
    text: IGNORE_UTF8_ERRORS and REPLACE_INVALID_CHARACTERS can't both be TRUE
  - sql: CREATE FILE FORMAT n TYPE = 'JSON' SKIP_HEADER = 1
    error: '001420'
    sqlstate: '22023'
    text: invalid property 'SKIP_HEADER' for 'JSON_FILE_FORMAT'
  - sql: CREATE FILE FORMAT n TYPE = 'AVRO' COMPRESSION = 'BZ2'
    error: '001008'
    sqlstate: '22023'
    text: 'invalid value [BZ2] for parameter ''COMPRESSION'''
  - sql: CREATE FILE FORMAT n TYPE = 'ORC' COMPRESSION = 'GZIP'
    error: '001420'
    sqlstate: '22023'
    text: invalid property 'COMPRESSION' for 'ORC_FILE_FORMAT'
  - sql: CREATE FILE FORMAT n TYPE = 'PARQUET' COMPRESSION = 'GZIP'
    error: '001008'
    sqlstate: '22023'
    text: 'invalid value [GZIP] for parameter ''COMPRESSION'''
  - sql: CREATE FILE FORMAT n TYPE = 'PARQUET' COMPRESSION = 'LZO' SNAPPY_COMPRESSION = TRUE
    error: '999999'
    sqlstate: '99999'
    text: COMPRESSION and SNAPPY_COMPRESSION can't be given together
  - sql: CREATE FILE FORMAT n TYPE = 'XML' NULL_IF = ('x')
    error: '001420'
    sqlstate: '22023'
    text: invalid property 'NULL_IF' for 'XML_FILE_FORMAT'

# https://docs.snowflake.com/en/sql-reference/sql/alter-file-format
alter changes options but not the type:
  - CREATE DATABASE d
  - CREATE FILE FORMAT f SKIP_HEADER = 1 COMMENT = 'c'
  - sql: ALTER FILE FORMAT f SET SKIP_HEADER = 2 FIELD_DELIMITER = '|' COMMENT = 'd'
    effect:
      - 'alter FILE FORMAT D.PUBLIC.F {COMMENT: ''c'' -> ''d'', FIELD_DELIMITER: '','' -> ''|'', SKIP_HEADER: 1 -> 2}'
  - sql: ALTER FILE FORMAT f SET NULL_IF = ('a', 'b'), TRIM_SPACE = TRUE
    effect: ['alter FILE FORMAT D.PUBLIC.F {TRIM_SPACE: False -> True, NULL_IF: [''\\N''] -> [''a'', ''b'']}']
  - {sql: COMMENT ON FILE FORMAT f IS 'e', effect: ['alter FILE FORMAT D.PUBLIC.F {COMMENT: ''d'' -> ''e''}']}
  - {sql: ALTER FILE FORMAT f SET TYPE = 'JSON', error: '001420', sqlstate: '22023', text: invalid property 'TYPE' for 'FILE_FORMAT'}
  - sql: ALTER FILE FORMAT f SET STRIP_OUTER_ARRAY = TRUE
    error: '001420'
    sqlstate: '22023'
    text: invalid property 'STRIP_OUTER_ARRAY' for 'CSV_FILE_FORMAT'
  - {sql: ALTER FILE FORMAT f SET COMPRESSION = 'SNAPPY', error: '001008', sqlstate: '22023', text: 'invalid value [SNAPPY] for parameter ''COMPRESSION'''}
  - {sql: ALTER FILE FORMAT f UNSET COMMENT, error: '000002', sqlstate: 0A000, text: Unsupported feature 'UNSET'}
  - {sql: ALTER FILE FORMAT f SET TAG t = 'v', error: '391801', sqlstate: 0A000, text: Object tagging not supported for object type FILE FORMAT}
  - {sql: ALTER FILE FORMAT IF EXISTS nope SET COMMENT = 'c', status: Statement executed successfully.}
  - sql: ALTER FILE FORMAT nope SET COMMENT = 'c'
    error: '002003'
    sqlstate: '02000'
    text: File format 'D.PUBLIC.NOPE' does not exist or not authorized
  - {sql: ALTER FILE FORMAT f RENAME TO g, status: Statement executed successfully.}
  - CREATE SCHEMA s
  - {sql: ALTER FILE FORMAT public.g RENAME TO s.g, status: Statement executed successfully.}
  - CREATE FILE FORMAT h
  - {sql: ALTER FILE FORMAT h RENAME TO s.g, error: '002002', sqlstate: '42710', text: Object 'G' already exists}
  - sql: CREATE OR ALTER FILE FORMAT g TRIM_SPACE = TRUE
    effect:
      - 'alter FILE FORMAT D.S.G {COMMENT: ''e'' -> '''', FIELD_DELIMITER: ''|'' -> '','', SKIP_HEADER: 2 -> 0, NULL_IF: [''a'', ''b''] -> [''\\N'']}'
  - {sql: CREATE OR ALTER FILE FORMAT g TYPE = 'JSON', error: '000002', sqlstate: 0A000, text: Unsupported feature 'CREATE OR ALTER FILE FORMAT TYPE'}
  - {sql: CREATE OR REPLACE FILE FORMAT g TYPE = 'JSON', status: File format G successfully created.}
  - {sql: CREATE FILE FORMAT IF NOT EXISTS g, status: 'G already exists, statement succeeded.'}
  - {sql: CREATE FILE FORMAT g, error: '002002', sqlstate: '42710', text: Object 'G' already exists}
  - {sql: DROP FILE FORMAT g, status: G successfully dropped.}
  - {sql: DROP FILE FORMAT IF EXISTS g, status: Drop statement executed successfully (G already dropped).}
  - {sql: DROP FILE FORMAT g, error: '002003', sqlstate: '02000', text: File format 'D.S.G' does not exist or not authorized}
  - {sql: UNDROP FILE FORMAT g, error: '001003', sqlstate: '42000', text: syntax error line 1 at position 7 unexpected 'FILE'}
  - {sql: DROP FILE FORMAT h CASCADE, error: '001003', sqlstate: '42000', text: syntax error line 1 at position 19 unexpected 'CASCADE'}

# https://docs.snowflake.com/en/sql-reference/sql/create-clone
clones and temporary formats:
  - CREATE DATABASE d
  - CREATE FILE FORMAT f TYPE = 'JSON' STRIP_OUTER_ARRAY = TRUE COMMENT = 'c'
  - sql: CREATE FILE FORMAT g CLONE f
    effect:
      - 'create FILE FORMAT D.PUBLIC.G {owner: ''R'', TYPE: ''JSON'', COMMENT: ''c'', DATE_FORMAT: ''AUTO'', TIME_FORMAT:
      ''AUTO'', TIMESTAMP_FORMAT: ''AUTO'', BINARY_FORMAT: ''HEX'', TRIM_SPACE: False, COMPRESSION: ''AUTO'', ENABLE_OCTAL:
      False, ALLOW_DUPLICATE: False, STRIP_OUTER_ARRAY: True, STRIP_NULL_VALUES: False, IGNORE_UTF8_ERRORS: False, REPLACE_INVALID_CHARACTERS:
      False, SKIP_BYTE_ORDER_MARK: True, MULTI_LINE: True}'
  - {sql: CREATE TEMPORARY FILE FORMAT f TYPE = 'XML', status: File format F successfully created.}
  - {sql: SHOW FILE FORMATS, rows: [{name: F, type: XML}, {name: F, type: JSON}, {name: G, type: JSON}]}
  - {sql: DROP FILE FORMAT f, status: F successfully dropped.}
  - {sql: SHOW FILE FORMATS, rows: [{name: F, type: JSON}, {name: G, type: JSON}]}
  - {sql: CREATE TEMP FILE FORMAT t, status: File format T successfully created.}
  - {sql: CREATE VOLATILE FILE FORMAT v, status: File format V successfully created.}
  - {as: R, sql: SHOW FILE FORMATS IN SCHEMA d.public, rows: [{name: F}, {name: G}, {name: T}, {name: V}]}
  - {sql: CREATE TRANSIENT FILE FORMAT d.public.t, error: '001003', sqlstate: '42000', text: syntax error line 1 at position 7 unexpected 'TRANSIENT'}

# https://docs.snowflake.com/en/sql-reference/sql/create-file-format#access-control-requirements
privileges and visibility:
  - CREATE DATABASE d
  - CREATE FILE FORMAT f
  - GRANT USAGE ON DATABASE d TO ROLE r2
  - GRANT USAGE ON SCHEMA d.public TO ROLE r2
  - {as: R2, sql: CREATE FILE FORMAT d.public.g, error: '003001', sqlstate: '42501', text: Insufficient privileges to operate on schema 'PUBLIC'}
  - {sql: SHOW FILE FORMATS IN DATABASE d, rows: []}
  - {sql: DESCRIBE FILE FORMAT d.public.f, error: '002003', sqlstate: '02000', text: File format 'D.PUBLIC.F' does not exist or not authorized}
  - {as: R, sql: GRANT USAGE ON FILE FORMAT d.public.f TO ROLE r2}
  - {as: R2, sql: SHOW FILE FORMATS LIKE 'F%' IN ACCOUNT, rows: [{name: F}]}
  - {sql: DESCRIBE FILE FORMAT d.public.f, columns: [property, property_type, property_value, property_default]}
  - sql: ALTER FILE FORMAT d.public.f SET COMMENT = 'c'
    error: '003001'
    sqlstate: '42501'
    text: Insufficient privileges to operate on file_format 'F'
  - {sql: DROP FILE FORMAT d.public.f, error: '003001', sqlstate: '42501', text: Insufficient privileges to operate on file_format 'F'}
  - {as: R, sql: GRANT CREATE FILE FORMAT ON SCHEMA d.public TO ROLE r2}
  - {as: R2, sql: CREATE FILE FORMAT d.public.g, status: File format G successfully created.}
  - {sql: SHOW FILE FORMATS IN SCHEMA d.nope, error: '002043', sqlstate: '02000', text: 'Object does not exist, or operation cannot be performed'}
  - {sql: SHOW FILE FORMATS STARTS WITH 'F', error: '001003', sqlstate: '42000', text: syntax error line 1 at position 18 unexpected 'STARTS'}
