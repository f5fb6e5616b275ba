-- See resent_tables.h.

CREATE TABLE converge.resent_tables (
    relid oid NOT NULL,
    sender text NOT NULL
);
CREATE INDEX resent_tables_relid_idx ON converge.resent_tables (relid);
ALTER TABLE converge.resent_tables REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.resent_tables IS
    'internal: the partitioned tables in which another node has replaced missing rows here';
