-- The view converge.stat_traffic: the bytes received from each peer.  See traffic.c.

CREATE FUNCTION converge.stat_get_traffic(OUT peer text, OUT bytes int8,
    OUT uncompressed_bytes int8)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED ROWS 4 AS 'MODULE_PATHNAME', 'stat_get_traffic';
COMMENT ON FUNCTION converge.stat_get_traffic() IS 'see the view converge.stat_traffic';

CREATE VIEW converge.stat_traffic AS SELECT * FROM converge.stat_get_traffic();
COMMENT ON VIEW converge.stat_traffic IS 'changes received from each peer, in bytes';
COMMENT ON COLUMN converge.stat_traffic.bytes IS 'bytes received over the network';
COMMENT ON COLUMN converge.stat_traffic.uncompressed_bytes IS 'bytes before compression';
GRANT SELECT ON converge.stat_traffic TO PUBLIC;
