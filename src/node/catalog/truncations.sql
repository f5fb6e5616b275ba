-- See truncations.h.

CREATE TABLE converge.truncations (
    relid oid PRIMARY KEY,
    note text NOT NULL,
    stamp bigint NOT NULL,
    had text NOT NULL
);
COMMENT ON TABLE converge.truncations IS
    'internal: the latest TRUNCATE of each table or partition that has left no tombstones';
