secrets:
  lakehouse/open-catalog: {client-secret: correct-horse}
drift:
  - statement: ALTER EXTERNAL VOLUME LAKEHOUSE SET COMMENT = 'whose?'
    query: SHOW EXTERNAL VOLUMES
    cells: {comment: Files of the Iceberg tables}
  - statement: ALTER CATALOG INTEGRATION GLUE SET REFRESH_INTERVAL_SECONDS = 3600
    query: DESCRIBE CATALOG INTEGRATION GLUE
    cells: {property: REFRESH_INTERVAL_SECONDS, property_value: "60"}
  - statement: ALTER SCHEMA LAKEHOUSE.WEB UNSET CATALOG
    query: SHOW PARAMETERS LIKE 'CATALOG' IN SCHEMA LAKEHOUSE.WEB
    cells: {value: GLUE}
  - statement: ALTER ICEBERG TABLE LAKEHOUSE.SALES.ORDERS ALTER COLUMN ID DROP NOT NULL
    query: DESCRIBE ICEBERG TABLE LAKEHOUSE.SALES.ORDERS
    cells: {name: ID, "null?": "N"}
  - statement: REVOKE SELECT ON TABLE LAKEHOUSE.SALES.ORDERS FROM ROLE LAKEHOUSE_READER
    query: SHOW GRANTS TO ROLE LAKEHOUSE_READER
    cells: {privilege: SELECT}
