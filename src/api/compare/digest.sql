/*
 * Comparing a table between nodes.
 */

CREATE FUNCTION converge.digest("table" regclass) RETURNS text
	AS 'MODULE_PATHNAME', 'converge_digest' LANGUAGE C STABLE STRICT PARALLEL UNSAFE;
COMMENT ON FUNCTION converge.digest(regclass) IS
	'checksum and row count of a replicated table; equal on two nodes if their rows and row '
	'clocks are equal';
