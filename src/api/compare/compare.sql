-- Listing and repairing the rows in which this node differs from a peer (repair.c), and the
-- functions that the peer runs for that.

CREATE FUNCTION converge.compare("table" regclass, peer text, OUT key jsonb, OUT kind text,
    OUT here jsonb, OUT there jsonb, OUT here_clock converge.vclock,
        OUT there_clock converge.vclock)
    RETURNS SETOF record
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'compare';
COMMENT ON FUNCTION converge.compare(regclass, text) IS
    'list the rows of a replicated table that differ permanently from a peer (lost_here, '
    'lost_there, content, or gone); changes nothing';

CREATE FUNCTION converge.repair("table" regclass, peer text, keep text DEFAULT 'known') RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'repair';
COMMENT ON FUNCTION converge.repair(regclass, text, text) IS
    'repair the rows that compare() lists on all nodes, as row clocks decide or as "keep" says; '
    'returns the number of rows';

CREATE FUNCTION converge.refill("table" regclass, peer text) RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'refill';
COMMENT ON FUNCTION converge.refill(regclass, text) IS
    'copy the rows from a peer that are missing or unreadable on this node; returns their number';

CREATE FUNCTION converge.digests(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'digests';
COMMENT ON FUNCTION converge.digests(bytea) IS
    'peer protocol: compare digests of the rows of a table';

CREATE FUNCTION converge.again(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'again';
COMMENT ON FUNCTION converge.again(bytea) IS
    'peer protocol: resend rows that the peer has lost';
