-- See changed_parents.h.

CREATE TABLE converge.changed_parents (
    relid oid NOT NULL,
    changed_at int8 NOT NULL,
    seq int8 NOT NULL,
    writer text NOT NULL,
    former text[] NOT NULL,
    present jsonb NOT NULL
);
ALTER TABLE converge.changed_parents REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.changed_parents IS
    'internal: the referenced values that repairs on this node have recently changed';
