-- See unchecked_tables.h.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE TABLE converge.unchecked_tables (
    relid oid PRIMARY KEY,
    sent_at int8 NOT NULL,
    peer text,
    merged_there bool NOT NULL DEFAULT false
);
COMMENT ON TABLE converge.unchecked_tables IS
    'internal: the tables in which this node has sent rows without knowing what its peers had';
