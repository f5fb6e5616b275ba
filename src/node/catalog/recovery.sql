-- What an office keeps while it recovers from its branches; see src/node/catalog/recovery.h.

CREATE TABLE converge.recoveries (
    node_name text PRIMARY KEY,
    named_at int8 NOT NULL,
    is_ordered bool NOT NULL DEFAULT false,
    problem text,               -- this and the next columns are a CvgDelay
    remedy text,
    query text,
    details text,
    item text
);
COMMENT ON TABLE converge.recoveries IS
    'internal: the branches that converge.recover_from() has named, until they have handed in';

CREATE TABLE converge.offers (
    node_name text PRIMARY KEY,
    offered_at int8 NOT NULL,
    offer jsonb NOT NULL
);
COMMENT ON TABLE converge.offers IS
    'internal: the commands and terms that a branch has and this office has lost';
