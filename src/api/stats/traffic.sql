-- The view converge.stat_traffic: the bytes exchanged with each peer.  See traffic.c.

CREATE FUNCTION converge.stat_get_traffic(OUT peer text, OUT bytes int8,
    OUT uncompressed_bytes int8)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED ROWS 4 AS 'MODULE_PATHNAME', 'stat_get_traffic';
COMMENT ON FUNCTION converge.stat_get_traffic() IS 'see the view converge.stat_traffic';

CREATE FUNCTION converge_internal.stat_get_sent(OUT peer text, OUT sent_bytes int8)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED ROWS 4 AS 'MODULE_PATHNAME', 'stat_get_sent';
COMMENT ON FUNCTION converge_internal.stat_get_sent() IS 'internal: bytes sent to each peer';

CREATE VIEW converge.stat_traffic AS
    SELECT t.peer, t.bytes, t.uncompressed_bytes, s.sent_bytes
    FROM converge.stat_get_traffic() t LEFT JOIN converge_internal.stat_get_sent() s USING (peer);
COMMENT ON VIEW converge.stat_traffic IS 'bytes exchanged with each peer';
COMMENT ON COLUMN converge.stat_traffic.bytes IS 'bytes received over the network';
COMMENT ON COLUMN converge.stat_traffic.uncompressed_bytes IS 'bytes before compression';
COMMENT ON COLUMN converge.stat_traffic.sent_bytes IS 'bytes sent over the network';
GRANT SELECT ON converge.stat_traffic TO PUBLIC;
