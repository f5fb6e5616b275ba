-- See waiting_children.h.

CREATE TABLE converge.waiting_children (
    relid oid NOT NULL
);
CREATE INDEX waiting_children_relid_idx ON converge.waiting_children (relid);
ALTER TABLE converge.waiting_children REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.waiting_children IS
    'internal: the tables in which rows may be waiting for the label of a missing parent';
