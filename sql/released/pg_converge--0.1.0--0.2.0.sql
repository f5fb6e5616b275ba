\echo Use "ALTER EXTENSION pg_converge UPDATE TO '0.2.0'" to load this file. \quit

-- From 0.1.0 to 0.2.0.  No column is added to a table of 0.1.0: an older
-- library, on a standby that is promoted or after a way back, reads them too.

-- Nobody else may have put something into the schema that we would call.
CREATE FUNCTION converge.check_schema() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'check_schema';
SELECT converge.check_schema();
DROP FUNCTION converge.check_schema();

-- Indexes of our tables, and the order of the own log.  0.1.0 wrote to one
-- index of each table, and so REINDEX CONCURRENTLY could leave entries out; its
-- VACUUM FULL could put the own log out of order.  If this meets a deadlock with
-- a transaction of somebody else, it is this that fails, and can be repeated.
SET LOCAL deadlock_timeout = '100ms';
SET LOCAL enable_indexscan = off;
SET LOCAL enable_indexonlyscan = off;
SET LOCAL enable_bitmapscan = off;
DELETE FROM converge.progress AS p USING converge.progress AS q
	WHERE p.origin OPERATOR(pg_catalog.=) q.origin
		AND (p.seq, p.ctid) OPERATOR(pg_catalog.<) (q.seq, q.ctid);
DELETE FROM converge.replicated AS p USING converge.replicated AS q
	WHERE p.relid OPERATOR(pg_catalog.=) q.relid
		AND (p.since, p.ctid) OPERATOR(pg_catalog.<) (q.since, q.ctid);
DELETE FROM converge.tombstones AS p USING converge.tombstones AS q
	WHERE p.relid OPERATOR(pg_catalog.=) q.relid AND p.keyhash OPERATOR(pg_catalog.=) q.keyhash
	AND p.key OPERATOR(pg_catalog.=) q.key
	AND (converge.changed_at(p.state), p.ctid)
		OPERATOR(pg_catalog.<) (converge.changed_at(q.state), q.ctid);
REINDEX TABLE converge.tombstones;
REINDEX TABLE converge.quarantine;
REINDEX TABLE converge.replicated;
REINDEX TABLE converge.replicated_columns;
REINDEX TABLE converge.column_strategies;
REINDEX TABLE converge.conflict_log;
REINDEX TABLE converge.descriptors;
REINDEX TABLE converge.origins;
REINDEX TABLE converge.progress;
REINDEX TABLE converge.log_0;
REINDEX TABLE converge.log_1;
REINDEX TABLE converge.log_2;
REINDEX TABLE converge.log_3;
REINDEX TABLE converge.log_4;
REINDEX TABLE converge.log_5;
REINDEX TABLE converge.log_6;
REINDEX TABLE converge.log_7;
WITH back AS MATERIALIZED (SELECT FROM
		(SELECT origin, seq, pg_catalog.lag(origin) OVER w AS origin_before,
			pg_catalog.lag(seq) OVER w AS seq_before
			FROM converge.own_0
			WINDOW w AS (ORDER BY (ctid::pg_catalog.text::pg_catalog.point)[0], origin, seq)) AS o
		WHERE (origin, seq) OPERATOR(pg_catalog.<) (origin_before, seq_before) LIMIT 1),
	moved AS (DELETE FROM converge.own_0 WHERE EXISTS (SELECT FROM back) RETURNING *)
	INSERT INTO converge.log_0 SELECT seq, stamp, origin, 0, prev_seq, spill, body FROM moved;
WITH back AS MATERIALIZED (SELECT FROM
		(SELECT origin, seq, pg_catalog.lag(origin) OVER w AS origin_before,
			pg_catalog.lag(seq) OVER w AS seq_before
			FROM converge.own_1
			WINDOW w AS (ORDER BY (ctid::pg_catalog.text::pg_catalog.point)[0], origin, seq)) AS o
		WHERE (origin, seq) OPERATOR(pg_catalog.<) (origin_before, seq_before) LIMIT 1),
	moved AS (DELETE FROM converge.own_1 WHERE EXISTS (SELECT FROM back) RETURNING *)
	INSERT INTO converge.log_1 SELECT seq, stamp, origin, 0, prev_seq, spill, body FROM moved;
WITH back AS MATERIALIZED (SELECT FROM
		(SELECT origin, seq, pg_catalog.lag(origin) OVER w AS origin_before,
			pg_catalog.lag(seq) OVER w AS seq_before
			FROM converge.own_2
			WINDOW w AS (ORDER BY (ctid::pg_catalog.text::pg_catalog.point)[0], origin, seq)) AS o
		WHERE (origin, seq) OPERATOR(pg_catalog.<) (origin_before, seq_before) LIMIT 1),
	moved AS (DELETE FROM converge.own_2 WHERE EXISTS (SELECT FROM back) RETURNING *)
	INSERT INTO converge.log_2 SELECT seq, stamp, origin, 0, prev_seq, spill, body FROM moved;
WITH back AS MATERIALIZED (SELECT FROM
		(SELECT origin, seq, pg_catalog.lag(origin) OVER w AS origin_before,
			pg_catalog.lag(seq) OVER w AS seq_before
			FROM converge.own_3
			WINDOW w AS (ORDER BY (ctid::pg_catalog.text::pg_catalog.point)[0], origin, seq)) AS o
		WHERE (origin, seq) OPERATOR(pg_catalog.<) (origin_before, seq_before) LIMIT 1),
	moved AS (DELETE FROM converge.own_3 WHERE EXISTS (SELECT FROM back) RETURNING *)
	INSERT INTO converge.log_3 SELECT seq, stamp, origin, 0, prev_seq, spill, body FROM moved;
WITH back AS MATERIALIZED (SELECT FROM
		(SELECT origin, seq, pg_catalog.lag(origin) OVER w AS origin_before,
			pg_catalog.lag(seq) OVER w AS seq_before
			FROM converge.own_4
			WINDOW w AS (ORDER BY (ctid::pg_catalog.text::pg_catalog.point)[0], origin, seq)) AS o
		WHERE (origin, seq) OPERATOR(pg_catalog.<) (origin_before, seq_before) LIMIT 1),
	moved AS (DELETE FROM converge.own_4 WHERE EXISTS (SELECT FROM back) RETURNING *)
	INSERT INTO converge.log_4 SELECT seq, stamp, origin, 0, prev_seq, spill, body FROM moved;
WITH back AS MATERIALIZED (SELECT FROM
		(SELECT origin, seq, pg_catalog.lag(origin) OVER w AS origin_before,
			pg_catalog.lag(seq) OVER w AS seq_before
			FROM converge.own_5
			WINDOW w AS (ORDER BY (ctid::pg_catalog.text::pg_catalog.point)[0], origin, seq)) AS o
		WHERE (origin, seq) OPERATOR(pg_catalog.<) (origin_before, seq_before) LIMIT 1),
	moved AS (DELETE FROM converge.own_5 WHERE EXISTS (SELECT FROM back) RETURNING *)
	INSERT INTO converge.log_5 SELECT seq, stamp, origin, 0, prev_seq, spill, body FROM moved;
WITH back AS MATERIALIZED (SELECT FROM
		(SELECT origin, seq, pg_catalog.lag(origin) OVER w AS origin_before,
			pg_catalog.lag(seq) OVER w AS seq_before
			FROM converge.own_6
			WINDOW w AS (ORDER BY (ctid::pg_catalog.text::pg_catalog.point)[0], origin, seq)) AS o
		WHERE (origin, seq) OPERATOR(pg_catalog.<) (origin_before, seq_before) LIMIT 1),
	moved AS (DELETE FROM converge.own_6 WHERE EXISTS (SELECT FROM back) RETURNING *)
	INSERT INTO converge.log_6 SELECT seq, stamp, origin, 0, prev_seq, spill, body FROM moved;
WITH back AS MATERIALIZED (SELECT FROM
		(SELECT origin, seq, pg_catalog.lag(origin) OVER w AS origin_before,
			pg_catalog.lag(seq) OVER w AS seq_before
			FROM converge.own_7
			WINDOW w AS (ORDER BY (ctid::pg_catalog.text::pg_catalog.point)[0], origin, seq)) AS o
		WHERE (origin, seq) OPERATOR(pg_catalog.<) (origin_before, seq_before) LIMIT 1),
	moved AS (DELETE FROM converge.own_7 WHERE EXISTS (SELECT FROM back) RETURNING *)
	INSERT INTO converge.log_7 SELECT seq, stamp, origin, 0, prev_seq, spill, body FROM moved;
RESET enable_indexscan;
RESET enable_indexonlyscan;
RESET enable_bitmapscan;


-- Two functions have got further arguments.  They are changed where they are, for functions and
-- views of users may call them, and rights on them were given and taken.
CREATE FUNCTION converge.new_replicate("table" regclass, key name DEFAULT NULL,
    granularity text DEFAULT 'column', on_delete text DEFAULT 'lww',
    state text DEFAULT NULL) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'replicate';
CREATE FUNCTION converge.new_replicate_schema(schema name, exclude name[] DEFAULT NULL,
    future boolean DEFAULT NULL) RETURNS SETOF regclass
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'replicate_schema';
UPDATE pg_catalog.pg_proc AS p SET pronargs = n.pronargs, pronargdefaults = n.pronargdefaults,
	proargtypes = n.proargtypes, proargnames = n.proargnames,
	proargdefaults = n.proargdefaults, proisstrict = n.proisstrict
	FROM pg_catalog.pg_proc AS n
	WHERE p.pronamespace OPERATOR(pg_catalog.=) n.pronamespace
	AND n.pronamespace OPERATOR(pg_catalog.=) 'converge'::pg_catalog.regnamespace
	AND p.proname OPERATOR(pg_catalog.=) ANY ('{replicate,replicate_schema}')
	AND n.proname OPERATOR(pg_catalog.=) pg_catalog.concat('new_', p.proname);
DROP FUNCTION converge.new_replicate(regclass, name, text, text, text);
DROP FUNCTION converge.new_replicate_schema(name, name[], boolean);

CREATE FUNCTION converge.check_schema() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'check_schema';
SELECT converge.check_schema();
DROP FUNCTION converge.check_schema();
CREATE FUNCTION converge.value_eq_support(internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'value_eq_support' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.value_eq_support(internal) IS
	'support for the planner: lets indexes and joins use equality of states';
CREATE FUNCTION converge.row_state_eq_support(internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'row_state_eq_support' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_eq_support(internal) IS
	'support for the planner: lets indexes and joins use equality of states';
CREATE FUNCTION converge.row_state_sort_lt(converge.row_state, converge.row_state) RETURNS boolean
	AS 'MODULE_PATHNAME', 'row_state_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_sort_lt(converge.row_state, converge.row_state) IS
	'implementation of operator *<';
CREATE FUNCTION converge.row_state_sort_le(converge.row_state, converge.row_state) RETURNS boolean
	AS 'MODULE_PATHNAME', 'row_state_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_sort_le(converge.row_state, converge.row_state) IS
	'implementation of operator *<=';
CREATE FUNCTION converge.row_state_sort_gt(converge.row_state, converge.row_state) RETURNS boolean
	AS 'MODULE_PATHNAME', 'row_state_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_sort_gt(converge.row_state, converge.row_state) IS
	'implementation of operator *>';
CREATE FUNCTION converge.row_state_sort_ge(converge.row_state, converge.row_state) RETURNS boolean
	AS 'MODULE_PATHNAME', 'row_state_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_sort_ge(converge.row_state, converge.row_state) IS
	'implementation of operator *>=';
CREATE FUNCTION converge.row_state_sort_cmp(converge.row_state, converge.row_state) RETURNS integer
	AS 'MODULE_PATHNAME', 'row_state_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_sort_cmp(converge.row_state, converge.row_state) IS
	'less-equal-greater in the btree order';
CREATE OPERATOR converge.*< (
	FUNCTION = converge.row_state_sort_lt,
	LEFTARG = converge.row_state,
	RIGHTARG = converge.row_state,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.row_state, converge.row_state) IS
	'sorts before';
CREATE OPERATOR converge.*<= (
	FUNCTION = converge.row_state_sort_le,
	LEFTARG = converge.row_state,
	RIGHTARG = converge.row_state,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.row_state, converge.row_state) IS
	'sorts before or equal';
CREATE OPERATOR converge.*> (
	FUNCTION = converge.row_state_sort_gt,
	LEFTARG = converge.row_state,
	RIGHTARG = converge.row_state,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.row_state, converge.row_state) IS
	'sorts after';
CREATE OPERATOR converge.*>= (
	FUNCTION = converge.row_state_sort_ge,
	LEFTARG = converge.row_state,
	RIGHTARG = converge.row_state,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.row_state, converge.row_state) IS
	'sorts after or equal';
CREATE OPERATOR CLASS converge.row_state_ops DEFAULT FOR TYPE converge.row_state USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.row_state_sort_cmp(converge.row_state, converge.row_state);
COMMENT ON OPERATOR CLASS converge.row_state_ops USING btree IS
	'some total order, without a meaning';
COMMENT ON OPERATOR FAMILY converge.row_state_ops USING btree IS
	'some total order, without a meaning';
CREATE FUNCTION converge.row_state_value_eq(converge.row_state, converge.row_state) RETURNS boolean
	AS 'MODULE_PATHNAME', 'row_state_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.row_state_eq_support;
COMMENT ON FUNCTION converge.row_state_value_eq(converge.row_state, converge.row_state) IS
	'implementation of operator =';
CREATE FUNCTION converge.row_state_value_ne(converge.row_state, converge.row_state) RETURNS boolean
	AS 'MODULE_PATHNAME', 'row_state_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_value_ne(converge.row_state, converge.row_state) IS
	'implementation of operator <>';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.row_state_value_eq,
	LEFTARG = converge.row_state,
	RIGHTARG = converge.row_state,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.row_state, converge.row_state) IS
	'equal';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.row_state_value_ne,
	LEFTARG = converge.row_state,
	RIGHTARG = converge.row_state,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.row_state, converge.row_state) IS
	'not equal';
CREATE CAST (bigint AS converge.row_state) WITH INOUT AS ASSIGNMENT;
CREATE CAST (boolean AS converge.row_state) WITH INOUT AS ASSIGNMENT;
CREATE CAST (date AS converge.row_state) WITH INOUT AS ASSIGNMENT;
CREATE CAST (integer AS converge.row_state) WITH INOUT AS ASSIGNMENT;
CREATE CAST (jsonb AS converge.row_state) WITH INOUT AS ASSIGNMENT;
CREATE CAST (numeric AS converge.row_state) WITH INOUT AS ASSIGNMENT;
CREATE CAST (text AS converge.row_state) WITH INOUT AS ASSIGNMENT;
CREATE CAST (timestamp AS converge.row_state) WITH INOUT AS ASSIGNMENT;
CREATE CAST (timestamptz AS converge.row_state) WITH INOUT AS ASSIGNMENT;
CREATE CAST (uuid AS converge.row_state) WITH INOUT AS ASSIGNMENT;
CREATE CAST (varchar AS converge.row_state) WITH INOUT AS ASSIGNMENT;
CREATE FUNCTION converge.gcounter_sort_lt(converge.gcounter, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_sort_lt(converge.gcounter, converge.gcounter) IS
	'implementation of operator *<';
CREATE FUNCTION converge.gcounter_sort_le(converge.gcounter, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_sort_le(converge.gcounter, converge.gcounter) IS
	'implementation of operator *<=';
CREATE FUNCTION converge.gcounter_sort_gt(converge.gcounter, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_sort_gt(converge.gcounter, converge.gcounter) IS
	'implementation of operator *>';
CREATE FUNCTION converge.gcounter_sort_ge(converge.gcounter, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_sort_ge(converge.gcounter, converge.gcounter) IS
	'implementation of operator *>=';
CREATE FUNCTION converge.gcounter_sort_cmp(converge.gcounter, converge.gcounter) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_sort_cmp(converge.gcounter, converge.gcounter) IS
	'less-equal-greater in the btree order';
CREATE OPERATOR converge.*< (
	FUNCTION = converge.gcounter_sort_lt,
	LEFTARG = converge.gcounter,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.gcounter, converge.gcounter) IS
	'sorts before';
CREATE OPERATOR converge.*<= (
	FUNCTION = converge.gcounter_sort_le,
	LEFTARG = converge.gcounter,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.gcounter, converge.gcounter) IS
	'sorts before or equal';
CREATE OPERATOR converge.*> (
	FUNCTION = converge.gcounter_sort_gt,
	LEFTARG = converge.gcounter,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.gcounter, converge.gcounter) IS
	'sorts after';
CREATE OPERATOR converge.*>= (
	FUNCTION = converge.gcounter_sort_ge,
	LEFTARG = converge.gcounter,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.gcounter, converge.gcounter) IS
	'sorts after or equal';
CREATE OPERATOR CLASS converge.gcounter_ops DEFAULT FOR TYPE converge.gcounter USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.gcounter_sort_cmp(converge.gcounter, converge.gcounter);
COMMENT ON OPERATOR CLASS converge.gcounter_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.gcounter_ops USING btree IS
	'by value, and of equal values by state';
CREATE FUNCTION converge.gcounter_value_eq(converge.gcounter, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.gcounter_value_eq(converge.gcounter, converge.gcounter) IS
	'implementation of operator =';
CREATE FUNCTION converge.gcounter_value_ne(converge.gcounter, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_value_ne(converge.gcounter, converge.gcounter) IS
	'implementation of operator <>';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.gcounter_value_eq,
	LEFTARG = converge.gcounter,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.gcounter, converge.gcounter) IS
	'equal';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.gcounter_value_ne,
	LEFTARG = converge.gcounter,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.gcounter, converge.gcounter) IS
	'not equal';
CREATE OPERATOR pg_catalog.+ (
	FUNCTION = converge.gcounter_plus,
	LEFTARG = converge.gcounter,
	RIGHTARG = bigint
);
COMMENT ON OPERATOR pg_catalog.+ (converge.gcounter, bigint) IS
	'count up';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.gcounter_eq_bigint,
	LEFTARG = converge.gcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.gcounter, bigint) IS
	'equal, compared by value';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.bigint_eq_gcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (bigint, converge.gcounter) IS
	'equal, compared by value';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.gcounter_ne_bigint,
	LEFTARG = converge.gcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.gcounter, bigint) IS
	'not equal, compared by value';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.bigint_ne_gcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (bigint, converge.gcounter) IS
	'not equal, compared by value';
CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.gcounter_lt_bigint,
	LEFTARG = converge.gcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (converge.gcounter, bigint) IS
	'less, compared by value';
CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.bigint_lt_gcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (bigint, converge.gcounter) IS
	'less, compared by value';
CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.gcounter_le_bigint,
	LEFTARG = converge.gcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (converge.gcounter, bigint) IS
	'less or equal, compared by value';
CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.bigint_le_gcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (bigint, converge.gcounter) IS
	'less or equal, compared by value';
CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.gcounter_gt_bigint,
	LEFTARG = converge.gcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (converge.gcounter, bigint) IS
	'greater, compared by value';
CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.bigint_gt_gcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (bigint, converge.gcounter) IS
	'greater, compared by value';
CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.gcounter_ge_bigint,
	LEFTARG = converge.gcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (converge.gcounter, bigint) IS
	'greater or equal, compared by value';
CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.bigint_ge_gcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (bigint, converge.gcounter) IS
	'greater or equal, compared by value';
CREATE FUNCTION converge.pncounter_sort_lt(converge.pncounter, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_sort_lt(converge.pncounter, converge.pncounter) IS
	'implementation of operator *<';
CREATE FUNCTION converge.pncounter_sort_le(converge.pncounter, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_sort_le(converge.pncounter, converge.pncounter) IS
	'implementation of operator *<=';
CREATE FUNCTION converge.pncounter_sort_gt(converge.pncounter, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_sort_gt(converge.pncounter, converge.pncounter) IS
	'implementation of operator *>';
CREATE FUNCTION converge.pncounter_sort_ge(converge.pncounter, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_sort_ge(converge.pncounter, converge.pncounter) IS
	'implementation of operator *>=';
CREATE FUNCTION converge.pncounter_sort_cmp(converge.pncounter, converge.pncounter) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_sort_cmp(converge.pncounter, converge.pncounter) IS
	'less-equal-greater in the btree order';
CREATE OPERATOR converge.*< (
	FUNCTION = converge.pncounter_sort_lt,
	LEFTARG = converge.pncounter,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.pncounter, converge.pncounter) IS
	'sorts before';
CREATE OPERATOR converge.*<= (
	FUNCTION = converge.pncounter_sort_le,
	LEFTARG = converge.pncounter,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.pncounter, converge.pncounter) IS
	'sorts before or equal';
CREATE OPERATOR converge.*> (
	FUNCTION = converge.pncounter_sort_gt,
	LEFTARG = converge.pncounter,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.pncounter, converge.pncounter) IS
	'sorts after';
CREATE OPERATOR converge.*>= (
	FUNCTION = converge.pncounter_sort_ge,
	LEFTARG = converge.pncounter,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.pncounter, converge.pncounter) IS
	'sorts after or equal';
CREATE OPERATOR CLASS converge.pncounter_ops DEFAULT FOR TYPE converge.pncounter USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.pncounter_sort_cmp(converge.pncounter, converge.pncounter);
COMMENT ON OPERATOR CLASS converge.pncounter_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.pncounter_ops USING btree IS
	'by value, and of equal values by state';
CREATE FUNCTION converge.pncounter_value_eq(converge.pncounter, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.pncounter_value_eq(converge.pncounter, converge.pncounter) IS
	'implementation of operator =';
CREATE FUNCTION converge.pncounter_value_ne(converge.pncounter, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_value_ne(converge.pncounter, converge.pncounter) IS
	'implementation of operator <>';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.pncounter_value_eq,
	LEFTARG = converge.pncounter,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.pncounter, converge.pncounter) IS
	'equal';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.pncounter_value_ne,
	LEFTARG = converge.pncounter,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.pncounter, converge.pncounter) IS
	'not equal';
CREATE OPERATOR pg_catalog.+ (
	FUNCTION = converge.pncounter_plus,
	LEFTARG = converge.pncounter,
	RIGHTARG = bigint
);
COMMENT ON OPERATOR pg_catalog.+ (converge.pncounter, bigint) IS
	'count up';
CREATE OPERATOR pg_catalog.- (
	FUNCTION = converge.pncounter_minus,
	LEFTARG = converge.pncounter,
	RIGHTARG = bigint
);
COMMENT ON OPERATOR pg_catalog.- (converge.pncounter, bigint) IS
	'count down';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.pncounter_eq_bigint,
	LEFTARG = converge.pncounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.pncounter, bigint) IS
	'equal, compared by value';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.bigint_eq_pncounter,
	LEFTARG = bigint,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (bigint, converge.pncounter) IS
	'equal, compared by value';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.pncounter_ne_bigint,
	LEFTARG = converge.pncounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.pncounter, bigint) IS
	'not equal, compared by value';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.bigint_ne_pncounter,
	LEFTARG = bigint,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (bigint, converge.pncounter) IS
	'not equal, compared by value';
CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.pncounter_lt_bigint,
	LEFTARG = converge.pncounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (converge.pncounter, bigint) IS
	'less, compared by value';
CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.bigint_lt_pncounter,
	LEFTARG = bigint,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (bigint, converge.pncounter) IS
	'less, compared by value';
CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.pncounter_le_bigint,
	LEFTARG = converge.pncounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (converge.pncounter, bigint) IS
	'less or equal, compared by value';
CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.bigint_le_pncounter,
	LEFTARG = bigint,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (bigint, converge.pncounter) IS
	'less or equal, compared by value';
CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.pncounter_gt_bigint,
	LEFTARG = converge.pncounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (converge.pncounter, bigint) IS
	'greater, compared by value';
CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.bigint_gt_pncounter,
	LEFTARG = bigint,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (bigint, converge.pncounter) IS
	'greater, compared by value';
CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.pncounter_ge_bigint,
	LEFTARG = converge.pncounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (converge.pncounter, bigint) IS
	'greater or equal, compared by value';
CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.bigint_ge_pncounter,
	LEFTARG = bigint,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (bigint, converge.pncounter) IS
	'greater or equal, compared by value';
CREATE FUNCTION converge.bcounter_sort_lt(converge.bcounter, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_sort_lt(converge.bcounter, converge.bcounter) IS
	'implementation of operator *<';
CREATE FUNCTION converge.bcounter_sort_le(converge.bcounter, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_sort_le(converge.bcounter, converge.bcounter) IS
	'implementation of operator *<=';
CREATE FUNCTION converge.bcounter_sort_gt(converge.bcounter, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_sort_gt(converge.bcounter, converge.bcounter) IS
	'implementation of operator *>';
CREATE FUNCTION converge.bcounter_sort_ge(converge.bcounter, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_sort_ge(converge.bcounter, converge.bcounter) IS
	'implementation of operator *>=';
CREATE FUNCTION converge.bcounter_sort_cmp(converge.bcounter, converge.bcounter) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_sort_cmp(converge.bcounter, converge.bcounter) IS
	'less-equal-greater in the btree order';
CREATE OPERATOR converge.*< (
	FUNCTION = converge.bcounter_sort_lt,
	LEFTARG = converge.bcounter,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.bcounter, converge.bcounter) IS
	'sorts before';
CREATE OPERATOR converge.*<= (
	FUNCTION = converge.bcounter_sort_le,
	LEFTARG = converge.bcounter,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.bcounter, converge.bcounter) IS
	'sorts before or equal';
CREATE OPERATOR converge.*> (
	FUNCTION = converge.bcounter_sort_gt,
	LEFTARG = converge.bcounter,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.bcounter, converge.bcounter) IS
	'sorts after';
CREATE OPERATOR converge.*>= (
	FUNCTION = converge.bcounter_sort_ge,
	LEFTARG = converge.bcounter,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.bcounter, converge.bcounter) IS
	'sorts after or equal';
CREATE OPERATOR CLASS converge.bcounter_ops DEFAULT FOR TYPE converge.bcounter USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.bcounter_sort_cmp(converge.bcounter, converge.bcounter);
COMMENT ON OPERATOR CLASS converge.bcounter_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.bcounter_ops USING btree IS
	'by value, and of equal values by state';
CREATE FUNCTION converge.bcounter_value_eq(converge.bcounter, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.bcounter_value_eq(converge.bcounter, converge.bcounter) IS
	'implementation of operator =';
CREATE FUNCTION converge.bcounter_value_ne(converge.bcounter, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_value_ne(converge.bcounter, converge.bcounter) IS
	'implementation of operator <>';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.bcounter_value_eq,
	LEFTARG = converge.bcounter,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.bcounter, converge.bcounter) IS
	'equal';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.bcounter_value_ne,
	LEFTARG = converge.bcounter,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.bcounter, converge.bcounter) IS
	'not equal';
CREATE OPERATOR pg_catalog.- (
	FUNCTION = converge.bcounter_minus,
	LEFTARG = converge.bcounter,
	RIGHTARG = bigint
);
COMMENT ON OPERATOR pg_catalog.- (converge.bcounter, bigint) IS
	'count down';
CREATE OPERATOR pg_catalog.+ (
	FUNCTION = converge.bcounter_plus,
	LEFTARG = converge.bcounter,
	RIGHTARG = bigint
);
COMMENT ON OPERATOR pg_catalog.+ (converge.bcounter, bigint) IS
	'count up';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.bcounter_eq_bigint,
	LEFTARG = converge.bcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.bcounter, bigint) IS
	'equal, compared by value';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.bigint_eq_bcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (bigint, converge.bcounter) IS
	'equal, compared by value';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.bcounter_ne_bigint,
	LEFTARG = converge.bcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.bcounter, bigint) IS
	'not equal, compared by value';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.bigint_ne_bcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (bigint, converge.bcounter) IS
	'not equal, compared by value';
CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.bcounter_lt_bigint,
	LEFTARG = converge.bcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (converge.bcounter, bigint) IS
	'less, compared by value';
CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.bigint_lt_bcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (bigint, converge.bcounter) IS
	'less, compared by value';
CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.bcounter_le_bigint,
	LEFTARG = converge.bcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (converge.bcounter, bigint) IS
	'less or equal, compared by value';
CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.bigint_le_bcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (bigint, converge.bcounter) IS
	'less or equal, compared by value';
CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.bcounter_gt_bigint,
	LEFTARG = converge.bcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (converge.bcounter, bigint) IS
	'greater, compared by value';
CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.bigint_gt_bcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (bigint, converge.bcounter) IS
	'greater, compared by value';
CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.bcounter_ge_bigint,
	LEFTARG = converge.bcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (converge.bcounter, bigint) IS
	'greater or equal, compared by value';
CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.bigint_ge_bcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (bigint, converge.bcounter) IS
	'greater or equal, compared by value';
CREATE FUNCTION converge.maxreg_sort_lt(converge.maxreg, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_sort_lt(converge.maxreg, converge.maxreg) IS
	'implementation of operator *<';
CREATE FUNCTION converge.maxreg_sort_le(converge.maxreg, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_sort_le(converge.maxreg, converge.maxreg) IS
	'implementation of operator *<=';
CREATE FUNCTION converge.maxreg_sort_gt(converge.maxreg, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_sort_gt(converge.maxreg, converge.maxreg) IS
	'implementation of operator *>';
CREATE FUNCTION converge.maxreg_sort_ge(converge.maxreg, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_sort_ge(converge.maxreg, converge.maxreg) IS
	'implementation of operator *>=';
CREATE FUNCTION converge.maxreg_sort_cmp(converge.maxreg, converge.maxreg) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_sort_cmp(converge.maxreg, converge.maxreg) IS
	'less-equal-greater in the btree order';
CREATE OPERATOR converge.*< (
	FUNCTION = converge.maxreg_sort_lt,
	LEFTARG = converge.maxreg,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.maxreg, converge.maxreg) IS
	'sorts before';
CREATE OPERATOR converge.*<= (
	FUNCTION = converge.maxreg_sort_le,
	LEFTARG = converge.maxreg,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.maxreg, converge.maxreg) IS
	'sorts before or equal';
CREATE OPERATOR converge.*> (
	FUNCTION = converge.maxreg_sort_gt,
	LEFTARG = converge.maxreg,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.maxreg, converge.maxreg) IS
	'sorts after';
CREATE OPERATOR converge.*>= (
	FUNCTION = converge.maxreg_sort_ge,
	LEFTARG = converge.maxreg,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.maxreg, converge.maxreg) IS
	'sorts after or equal';
CREATE OPERATOR CLASS converge.maxreg_ops DEFAULT FOR TYPE converge.maxreg USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.maxreg_sort_cmp(converge.maxreg, converge.maxreg);
COMMENT ON OPERATOR CLASS converge.maxreg_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.maxreg_ops USING btree IS
	'by value, and of equal values by state';
CREATE FUNCTION converge.maxreg_value_eq(converge.maxreg, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.maxreg_value_eq(converge.maxreg, converge.maxreg) IS
	'implementation of operator =';
CREATE FUNCTION converge.maxreg_value_ne(converge.maxreg, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_value_ne(converge.maxreg, converge.maxreg) IS
	'implementation of operator <>';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.maxreg_value_eq,
	LEFTARG = converge.maxreg,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.maxreg, converge.maxreg) IS
	'equal';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.maxreg_value_ne,
	LEFTARG = converge.maxreg,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.maxreg, converge.maxreg) IS
	'not equal';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.maxreg_eq_numeric,
	LEFTARG = converge.maxreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.maxreg, numeric) IS
	'equal, compared by value';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.numeric_eq_maxreg,
	LEFTARG = numeric,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (numeric, converge.maxreg) IS
	'equal, compared by value';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.maxreg_ne_numeric,
	LEFTARG = converge.maxreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.maxreg, numeric) IS
	'not equal, compared by value';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.numeric_ne_maxreg,
	LEFTARG = numeric,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (numeric, converge.maxreg) IS
	'not equal, compared by value';
CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.maxreg_lt_numeric,
	LEFTARG = converge.maxreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (converge.maxreg, numeric) IS
	'less, compared by value';
CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.numeric_lt_maxreg,
	LEFTARG = numeric,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (numeric, converge.maxreg) IS
	'less, compared by value';
CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.maxreg_le_numeric,
	LEFTARG = converge.maxreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (converge.maxreg, numeric) IS
	'less or equal, compared by value';
CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.numeric_le_maxreg,
	LEFTARG = numeric,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (numeric, converge.maxreg) IS
	'less or equal, compared by value';
CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.maxreg_gt_numeric,
	LEFTARG = converge.maxreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (converge.maxreg, numeric) IS
	'greater, compared by value';
CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.numeric_gt_maxreg,
	LEFTARG = numeric,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (numeric, converge.maxreg) IS
	'greater, compared by value';
CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.maxreg_ge_numeric,
	LEFTARG = converge.maxreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (converge.maxreg, numeric) IS
	'greater or equal, compared by value';
CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.numeric_ge_maxreg,
	LEFTARG = numeric,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (numeric, converge.maxreg) IS
	'greater or equal, compared by value';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.maxreg_eq_timestamptz,
	LEFTARG = converge.maxreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.maxreg, timestamp with time zone) IS
	'equal, compared by value';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.timestamptz_eq_maxreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (timestamp with time zone, converge.maxreg) IS
	'equal, compared by value';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.maxreg_ne_timestamptz,
	LEFTARG = converge.maxreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.maxreg, timestamp with time zone) IS
	'not equal, compared by value';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.timestamptz_ne_maxreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (timestamp with time zone, converge.maxreg) IS
	'not equal, compared by value';
CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.maxreg_lt_timestamptz,
	LEFTARG = converge.maxreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (converge.maxreg, timestamp with time zone) IS
	'less, compared by value';
CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.timestamptz_lt_maxreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (timestamp with time zone, converge.maxreg) IS
	'less, compared by value';
CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.maxreg_le_timestamptz,
	LEFTARG = converge.maxreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (converge.maxreg, timestamp with time zone) IS
	'less or equal, compared by value';
CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.timestamptz_le_maxreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (timestamp with time zone, converge.maxreg) IS
	'less or equal, compared by value';
CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.maxreg_gt_timestamptz,
	LEFTARG = converge.maxreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (converge.maxreg, timestamp with time zone) IS
	'greater, compared by value';
CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.timestamptz_gt_maxreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (timestamp with time zone, converge.maxreg) IS
	'greater, compared by value';
CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.maxreg_ge_timestamptz,
	LEFTARG = converge.maxreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (converge.maxreg, timestamp with time zone) IS
	'greater or equal, compared by value';
CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.timestamptz_ge_maxreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (timestamp with time zone, converge.maxreg) IS
	'greater or equal, compared by value';
CREATE FUNCTION converge.maxreg_lt_text(converge.maxreg, text) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_lt_text' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_lt_text(converge.maxreg, text) IS
	'implementation of operator <';
CREATE FUNCTION converge.text_lt_maxreg(text, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'text_lt_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.text_lt_maxreg(text, converge.maxreg) IS
	'implementation of operator <';
CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.maxreg_lt_text,
	LEFTARG = converge.maxreg,
	RIGHTARG = text,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (converge.maxreg, text) IS
	'less: the text is read as a number or time';
CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.text_lt_maxreg,
	LEFTARG = text,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (text, converge.maxreg) IS
	'less: the text is read as a number or time';
CREATE FUNCTION converge.maxreg_le_text(converge.maxreg, text) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_le_text' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_le_text(converge.maxreg, text) IS
	'implementation of operator <=';
CREATE FUNCTION converge.text_le_maxreg(text, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'text_le_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.text_le_maxreg(text, converge.maxreg) IS
	'implementation of operator <=';
CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.maxreg_le_text,
	LEFTARG = converge.maxreg,
	RIGHTARG = text,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (converge.maxreg, text) IS
	'less or equal: the text is read as a number or time';
CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.text_le_maxreg,
	LEFTARG = text,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (text, converge.maxreg) IS
	'less or equal: the text is read as a number or time';
CREATE FUNCTION converge.maxreg_gt_text(converge.maxreg, text) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_gt_text' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_gt_text(converge.maxreg, text) IS
	'implementation of operator >';
CREATE FUNCTION converge.text_gt_maxreg(text, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'text_gt_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.text_gt_maxreg(text, converge.maxreg) IS
	'implementation of operator >';
CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.maxreg_gt_text,
	LEFTARG = converge.maxreg,
	RIGHTARG = text,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (converge.maxreg, text) IS
	'greater: the text is read as a number or time';
CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.text_gt_maxreg,
	LEFTARG = text,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (text, converge.maxreg) IS
	'greater: the text is read as a number or time';
CREATE FUNCTION converge.maxreg_ge_text(converge.maxreg, text) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_ge_text' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_ge_text(converge.maxreg, text) IS
	'implementation of operator >=';
CREATE FUNCTION converge.text_ge_maxreg(text, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'text_ge_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.text_ge_maxreg(text, converge.maxreg) IS
	'implementation of operator >=';
CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.maxreg_ge_text,
	LEFTARG = converge.maxreg,
	RIGHTARG = text,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (converge.maxreg, text) IS
	'greater or equal: the text is read as a number or time';
CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.text_ge_maxreg,
	LEFTARG = text,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (text, converge.maxreg) IS
	'greater or equal: the text is read as a number or time';
CREATE FUNCTION converge.minreg_sort_lt(converge.minreg, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_sort_lt(converge.minreg, converge.minreg) IS
	'implementation of operator *<';
CREATE FUNCTION converge.minreg_sort_le(converge.minreg, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_sort_le(converge.minreg, converge.minreg) IS
	'implementation of operator *<=';
CREATE FUNCTION converge.minreg_sort_gt(converge.minreg, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_sort_gt(converge.minreg, converge.minreg) IS
	'implementation of operator *>';
CREATE FUNCTION converge.minreg_sort_ge(converge.minreg, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_sort_ge(converge.minreg, converge.minreg) IS
	'implementation of operator *>=';
CREATE FUNCTION converge.minreg_sort_cmp(converge.minreg, converge.minreg) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_sort_cmp(converge.minreg, converge.minreg) IS
	'less-equal-greater in the btree order';
CREATE OPERATOR converge.*< (
	FUNCTION = converge.minreg_sort_lt,
	LEFTARG = converge.minreg,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.minreg, converge.minreg) IS
	'sorts before';
CREATE OPERATOR converge.*<= (
	FUNCTION = converge.minreg_sort_le,
	LEFTARG = converge.minreg,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.minreg, converge.minreg) IS
	'sorts before or equal';
CREATE OPERATOR converge.*> (
	FUNCTION = converge.minreg_sort_gt,
	LEFTARG = converge.minreg,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.minreg, converge.minreg) IS
	'sorts after';
CREATE OPERATOR converge.*>= (
	FUNCTION = converge.minreg_sort_ge,
	LEFTARG = converge.minreg,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.minreg, converge.minreg) IS
	'sorts after or equal';
CREATE OPERATOR CLASS converge.minreg_ops DEFAULT FOR TYPE converge.minreg USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.minreg_sort_cmp(converge.minreg, converge.minreg);
COMMENT ON OPERATOR CLASS converge.minreg_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.minreg_ops USING btree IS
	'by value, and of equal values by state';
CREATE FUNCTION converge.minreg_value_eq(converge.minreg, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.minreg_value_eq(converge.minreg, converge.minreg) IS
	'implementation of operator =';
CREATE FUNCTION converge.minreg_value_ne(converge.minreg, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_value_ne(converge.minreg, converge.minreg) IS
	'implementation of operator <>';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.minreg_value_eq,
	LEFTARG = converge.minreg,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.minreg, converge.minreg) IS
	'equal';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.minreg_value_ne,
	LEFTARG = converge.minreg,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.minreg, converge.minreg) IS
	'not equal';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.minreg_eq_numeric,
	LEFTARG = converge.minreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.minreg, numeric) IS
	'equal, compared by value';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.numeric_eq_minreg,
	LEFTARG = numeric,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (numeric, converge.minreg) IS
	'equal, compared by value';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.minreg_ne_numeric,
	LEFTARG = converge.minreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.minreg, numeric) IS
	'not equal, compared by value';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.numeric_ne_minreg,
	LEFTARG = numeric,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (numeric, converge.minreg) IS
	'not equal, compared by value';
CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.minreg_lt_numeric,
	LEFTARG = converge.minreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (converge.minreg, numeric) IS
	'less, compared by value';
CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.numeric_lt_minreg,
	LEFTARG = numeric,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (numeric, converge.minreg) IS
	'less, compared by value';
CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.minreg_le_numeric,
	LEFTARG = converge.minreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (converge.minreg, numeric) IS
	'less or equal, compared by value';
CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.numeric_le_minreg,
	LEFTARG = numeric,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (numeric, converge.minreg) IS
	'less or equal, compared by value';
CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.minreg_gt_numeric,
	LEFTARG = converge.minreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (converge.minreg, numeric) IS
	'greater, compared by value';
CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.numeric_gt_minreg,
	LEFTARG = numeric,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (numeric, converge.minreg) IS
	'greater, compared by value';
CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.minreg_ge_numeric,
	LEFTARG = converge.minreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (converge.minreg, numeric) IS
	'greater or equal, compared by value';
CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.numeric_ge_minreg,
	LEFTARG = numeric,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (numeric, converge.minreg) IS
	'greater or equal, compared by value';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.minreg_eq_timestamptz,
	LEFTARG = converge.minreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.minreg, timestamp with time zone) IS
	'equal, compared by value';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.timestamptz_eq_minreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (timestamp with time zone, converge.minreg) IS
	'equal, compared by value';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.minreg_ne_timestamptz,
	LEFTARG = converge.minreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.minreg, timestamp with time zone) IS
	'not equal, compared by value';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.timestamptz_ne_minreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (timestamp with time zone, converge.minreg) IS
	'not equal, compared by value';
CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.minreg_lt_timestamptz,
	LEFTARG = converge.minreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (converge.minreg, timestamp with time zone) IS
	'less, compared by value';
CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.timestamptz_lt_minreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (timestamp with time zone, converge.minreg) IS
	'less, compared by value';
CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.minreg_le_timestamptz,
	LEFTARG = converge.minreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (converge.minreg, timestamp with time zone) IS
	'less or equal, compared by value';
CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.timestamptz_le_minreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (timestamp with time zone, converge.minreg) IS
	'less or equal, compared by value';
CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.minreg_gt_timestamptz,
	LEFTARG = converge.minreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (converge.minreg, timestamp with time zone) IS
	'greater, compared by value';
CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.timestamptz_gt_minreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (timestamp with time zone, converge.minreg) IS
	'greater, compared by value';
CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.minreg_ge_timestamptz,
	LEFTARG = converge.minreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (converge.minreg, timestamp with time zone) IS
	'greater or equal, compared by value';
CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.timestamptz_ge_minreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (timestamp with time zone, converge.minreg) IS
	'greater or equal, compared by value';
CREATE FUNCTION converge.minreg_lt_text(converge.minreg, text) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_lt_text' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_lt_text(converge.minreg, text) IS
	'implementation of operator <';
CREATE FUNCTION converge.text_lt_minreg(text, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'text_lt_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.text_lt_minreg(text, converge.minreg) IS
	'implementation of operator <';
CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.minreg_lt_text,
	LEFTARG = converge.minreg,
	RIGHTARG = text,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (converge.minreg, text) IS
	'less: the text is read as a number or time';
CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.text_lt_minreg,
	LEFTARG = text,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (text, converge.minreg) IS
	'less: the text is read as a number or time';
CREATE FUNCTION converge.minreg_le_text(converge.minreg, text) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_le_text' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_le_text(converge.minreg, text) IS
	'implementation of operator <=';
CREATE FUNCTION converge.text_le_minreg(text, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'text_le_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.text_le_minreg(text, converge.minreg) IS
	'implementation of operator <=';
CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.minreg_le_text,
	LEFTARG = converge.minreg,
	RIGHTARG = text,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (converge.minreg, text) IS
	'less or equal: the text is read as a number or time';
CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.text_le_minreg,
	LEFTARG = text,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (text, converge.minreg) IS
	'less or equal: the text is read as a number or time';
CREATE FUNCTION converge.minreg_gt_text(converge.minreg, text) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_gt_text' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_gt_text(converge.minreg, text) IS
	'implementation of operator >';
CREATE FUNCTION converge.text_gt_minreg(text, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'text_gt_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.text_gt_minreg(text, converge.minreg) IS
	'implementation of operator >';
CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.minreg_gt_text,
	LEFTARG = converge.minreg,
	RIGHTARG = text,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (converge.minreg, text) IS
	'greater: the text is read as a number or time';
CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.text_gt_minreg,
	LEFTARG = text,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (text, converge.minreg) IS
	'greater: the text is read as a number or time';
CREATE FUNCTION converge.minreg_ge_text(converge.minreg, text) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_ge_text' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_ge_text(converge.minreg, text) IS
	'implementation of operator >=';
CREATE FUNCTION converge.text_ge_minreg(text, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'text_ge_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.text_ge_minreg(text, converge.minreg) IS
	'implementation of operator >=';
CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.minreg_ge_text,
	LEFTARG = converge.minreg,
	RIGHTARG = text,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (converge.minreg, text) IS
	'greater or equal: the text is read as a number or time';
CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.text_ge_minreg,
	LEFTARG = text,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (text, converge.minreg) IS
	'greater or equal: the text is read as a number or time';
CREATE FUNCTION converge.lwwreg_sort_lt(converge.lwwreg, converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_sort_lt(converge.lwwreg, converge.lwwreg) IS
	'implementation of operator *<';
CREATE FUNCTION converge.lwwreg_sort_le(converge.lwwreg, converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_sort_le(converge.lwwreg, converge.lwwreg) IS
	'implementation of operator *<=';
CREATE FUNCTION converge.lwwreg_sort_gt(converge.lwwreg, converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_sort_gt(converge.lwwreg, converge.lwwreg) IS
	'implementation of operator *>';
CREATE FUNCTION converge.lwwreg_sort_ge(converge.lwwreg, converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_sort_ge(converge.lwwreg, converge.lwwreg) IS
	'implementation of operator *>=';
CREATE FUNCTION converge.lwwreg_sort_cmp(converge.lwwreg, converge.lwwreg) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_sort_cmp(converge.lwwreg, converge.lwwreg) IS
	'less-equal-greater in the btree order';
CREATE OPERATOR converge.*< (
	FUNCTION = converge.lwwreg_sort_lt,
	LEFTARG = converge.lwwreg,
	RIGHTARG = converge.lwwreg,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.lwwreg, converge.lwwreg) IS
	'sorts before';
CREATE OPERATOR converge.*<= (
	FUNCTION = converge.lwwreg_sort_le,
	LEFTARG = converge.lwwreg,
	RIGHTARG = converge.lwwreg,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.lwwreg, converge.lwwreg) IS
	'sorts before or equal';
CREATE OPERATOR converge.*> (
	FUNCTION = converge.lwwreg_sort_gt,
	LEFTARG = converge.lwwreg,
	RIGHTARG = converge.lwwreg,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.lwwreg, converge.lwwreg) IS
	'sorts after';
CREATE OPERATOR converge.*>= (
	FUNCTION = converge.lwwreg_sort_ge,
	LEFTARG = converge.lwwreg,
	RIGHTARG = converge.lwwreg,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.lwwreg, converge.lwwreg) IS
	'sorts after or equal';
CREATE OPERATOR CLASS converge.lwwreg_ops DEFAULT FOR TYPE converge.lwwreg USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.lwwreg_sort_cmp(converge.lwwreg, converge.lwwreg);
COMMENT ON OPERATOR CLASS converge.lwwreg_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.lwwreg_ops USING btree IS
	'by value, and of equal values by state';
CREATE FUNCTION converge.lwwreg_value_eq(converge.lwwreg, converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.lwwreg_value_eq(converge.lwwreg, converge.lwwreg) IS
	'implementation of operator =';
CREATE FUNCTION converge.lwwreg_value_ne(converge.lwwreg, converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_value_ne(converge.lwwreg, converge.lwwreg) IS
	'implementation of operator <>';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.lwwreg_value_eq,
	LEFTARG = converge.lwwreg,
	RIGHTARG = converge.lwwreg,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.lwwreg, converge.lwwreg) IS
	'equal';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.lwwreg_value_ne,
	LEFTARG = converge.lwwreg,
	RIGHTARG = converge.lwwreg,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.lwwreg, converge.lwwreg) IS
	'not equal';
CREATE FUNCTION converge.lwwreg_eq_jsonb(converge.lwwreg, jsonb) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_eq_jsonb' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_eq_jsonb(converge.lwwreg, jsonb) IS
	'implementation of operator =';
CREATE FUNCTION converge.jsonb_eq_lwwreg(jsonb, converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'jsonb_eq_crdt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.jsonb_eq_lwwreg(jsonb, converge.lwwreg) IS
	'implementation of operator =';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.lwwreg_eq_jsonb,
	LEFTARG = converge.lwwreg,
	RIGHTARG = jsonb,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.lwwreg, jsonb) IS
	'equal, compared by value';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.jsonb_eq_lwwreg,
	LEFTARG = jsonb,
	RIGHTARG = converge.lwwreg,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (jsonb, converge.lwwreg) IS
	'equal, compared by value';
CREATE FUNCTION converge.lwwreg_ne_jsonb(converge.lwwreg, jsonb) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_ne_jsonb' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_ne_jsonb(converge.lwwreg, jsonb) IS
	'implementation of operator <>';
CREATE FUNCTION converge.jsonb_ne_lwwreg(jsonb, converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'jsonb_ne_crdt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.jsonb_ne_lwwreg(jsonb, converge.lwwreg) IS
	'implementation of operator <>';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.lwwreg_ne_jsonb,
	LEFTARG = converge.lwwreg,
	RIGHTARG = jsonb,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.lwwreg, jsonb) IS
	'not equal, compared by value';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.jsonb_ne_lwwreg,
	LEFTARG = jsonb,
	RIGHTARG = converge.lwwreg,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (jsonb, converge.lwwreg) IS
	'not equal, compared by value';
CREATE FUNCTION converge.mvreg_sort_lt(converge.mvreg, converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_sort_lt(converge.mvreg, converge.mvreg) IS
	'implementation of operator *<';
CREATE FUNCTION converge.mvreg_sort_le(converge.mvreg, converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_sort_le(converge.mvreg, converge.mvreg) IS
	'implementation of operator *<=';
CREATE FUNCTION converge.mvreg_sort_gt(converge.mvreg, converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_sort_gt(converge.mvreg, converge.mvreg) IS
	'implementation of operator *>';
CREATE FUNCTION converge.mvreg_sort_ge(converge.mvreg, converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_sort_ge(converge.mvreg, converge.mvreg) IS
	'implementation of operator *>=';
CREATE FUNCTION converge.mvreg_sort_cmp(converge.mvreg, converge.mvreg) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_sort_cmp(converge.mvreg, converge.mvreg) IS
	'less-equal-greater in the btree order';
CREATE OPERATOR converge.*< (
	FUNCTION = converge.mvreg_sort_lt,
	LEFTARG = converge.mvreg,
	RIGHTARG = converge.mvreg,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.mvreg, converge.mvreg) IS
	'sorts before';
CREATE OPERATOR converge.*<= (
	FUNCTION = converge.mvreg_sort_le,
	LEFTARG = converge.mvreg,
	RIGHTARG = converge.mvreg,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.mvreg, converge.mvreg) IS
	'sorts before or equal';
CREATE OPERATOR converge.*> (
	FUNCTION = converge.mvreg_sort_gt,
	LEFTARG = converge.mvreg,
	RIGHTARG = converge.mvreg,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.mvreg, converge.mvreg) IS
	'sorts after';
CREATE OPERATOR converge.*>= (
	FUNCTION = converge.mvreg_sort_ge,
	LEFTARG = converge.mvreg,
	RIGHTARG = converge.mvreg,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.mvreg, converge.mvreg) IS
	'sorts after or equal';
CREATE OPERATOR CLASS converge.mvreg_ops DEFAULT FOR TYPE converge.mvreg USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.mvreg_sort_cmp(converge.mvreg, converge.mvreg);
COMMENT ON OPERATOR CLASS converge.mvreg_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.mvreg_ops USING btree IS
	'by value, and of equal values by state';
CREATE FUNCTION converge.mvreg_value_eq(converge.mvreg, converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.mvreg_value_eq(converge.mvreg, converge.mvreg) IS
	'implementation of operator =';
CREATE FUNCTION converge.mvreg_value_ne(converge.mvreg, converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_value_ne(converge.mvreg, converge.mvreg) IS
	'implementation of operator <>';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.mvreg_value_eq,
	LEFTARG = converge.mvreg,
	RIGHTARG = converge.mvreg,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.mvreg, converge.mvreg) IS
	'equal';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.mvreg_value_ne,
	LEFTARG = converge.mvreg,
	RIGHTARG = converge.mvreg,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.mvreg, converge.mvreg) IS
	'not equal';
CREATE FUNCTION converge.mvreg_eq_jsonb(converge.mvreg, jsonb) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_eq_jsonb' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_eq_jsonb(converge.mvreg, jsonb) IS
	'implementation of operator =';
CREATE FUNCTION converge.jsonb_eq_mvreg(jsonb, converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'jsonb_eq_crdt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.jsonb_eq_mvreg(jsonb, converge.mvreg) IS
	'implementation of operator =';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.mvreg_eq_jsonb,
	LEFTARG = converge.mvreg,
	RIGHTARG = jsonb,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.mvreg, jsonb) IS
	'equal, compared by value';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.jsonb_eq_mvreg,
	LEFTARG = jsonb,
	RIGHTARG = converge.mvreg,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (jsonb, converge.mvreg) IS
	'equal, compared by value';
CREATE FUNCTION converge.mvreg_ne_jsonb(converge.mvreg, jsonb) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_ne_jsonb' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_ne_jsonb(converge.mvreg, jsonb) IS
	'implementation of operator <>';
CREATE FUNCTION converge.jsonb_ne_mvreg(jsonb, converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'jsonb_ne_crdt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.jsonb_ne_mvreg(jsonb, converge.mvreg) IS
	'implementation of operator <>';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.mvreg_ne_jsonb,
	LEFTARG = converge.mvreg,
	RIGHTARG = jsonb,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.mvreg, jsonb) IS
	'not equal, compared by value';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.jsonb_ne_mvreg,
	LEFTARG = jsonb,
	RIGHTARG = converge.mvreg,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (jsonb, converge.mvreg) IS
	'not equal, compared by value';
CREATE FUNCTION converge.ewflag_sort_lt(converge.ewflag, converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_sort_lt(converge.ewflag, converge.ewflag) IS
	'implementation of operator *<';
CREATE FUNCTION converge.ewflag_sort_le(converge.ewflag, converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_sort_le(converge.ewflag, converge.ewflag) IS
	'implementation of operator *<=';
CREATE FUNCTION converge.ewflag_sort_gt(converge.ewflag, converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_sort_gt(converge.ewflag, converge.ewflag) IS
	'implementation of operator *>';
CREATE FUNCTION converge.ewflag_sort_ge(converge.ewflag, converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_sort_ge(converge.ewflag, converge.ewflag) IS
	'implementation of operator *>=';
CREATE FUNCTION converge.ewflag_sort_cmp(converge.ewflag, converge.ewflag) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_sort_cmp(converge.ewflag, converge.ewflag) IS
	'less-equal-greater in the btree order';
CREATE OPERATOR converge.*< (
	FUNCTION = converge.ewflag_sort_lt,
	LEFTARG = converge.ewflag,
	RIGHTARG = converge.ewflag,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.ewflag, converge.ewflag) IS
	'sorts before';
CREATE OPERATOR converge.*<= (
	FUNCTION = converge.ewflag_sort_le,
	LEFTARG = converge.ewflag,
	RIGHTARG = converge.ewflag,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.ewflag, converge.ewflag) IS
	'sorts before or equal';
CREATE OPERATOR converge.*> (
	FUNCTION = converge.ewflag_sort_gt,
	LEFTARG = converge.ewflag,
	RIGHTARG = converge.ewflag,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.ewflag, converge.ewflag) IS
	'sorts after';
CREATE OPERATOR converge.*>= (
	FUNCTION = converge.ewflag_sort_ge,
	LEFTARG = converge.ewflag,
	RIGHTARG = converge.ewflag,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.ewflag, converge.ewflag) IS
	'sorts after or equal';
CREATE OPERATOR CLASS converge.ewflag_ops DEFAULT FOR TYPE converge.ewflag USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.ewflag_sort_cmp(converge.ewflag, converge.ewflag);
COMMENT ON OPERATOR CLASS converge.ewflag_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.ewflag_ops USING btree IS
	'by value, and of equal values by state';
CREATE FUNCTION converge.ewflag_value_eq(converge.ewflag, converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.ewflag_value_eq(converge.ewflag, converge.ewflag) IS
	'implementation of operator =';
CREATE FUNCTION converge.ewflag_value_ne(converge.ewflag, converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_value_ne(converge.ewflag, converge.ewflag) IS
	'implementation of operator <>';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.ewflag_value_eq,
	LEFTARG = converge.ewflag,
	RIGHTARG = converge.ewflag,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.ewflag, converge.ewflag) IS
	'equal';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.ewflag_value_ne,
	LEFTARG = converge.ewflag,
	RIGHTARG = converge.ewflag,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.ewflag, converge.ewflag) IS
	'not equal';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.ewflag_eq_boolean,
	LEFTARG = converge.ewflag,
	RIGHTARG = boolean,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.ewflag, boolean) IS
	'equal, compared by value';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.boolean_eq_ewflag,
	LEFTARG = boolean,
	RIGHTARG = converge.ewflag,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (boolean, converge.ewflag) IS
	'equal, compared by value';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.ewflag_ne_boolean,
	LEFTARG = converge.ewflag,
	RIGHTARG = boolean,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.ewflag, boolean) IS
	'not equal, compared by value';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.boolean_ne_ewflag,
	LEFTARG = boolean,
	RIGHTARG = converge.ewflag,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (boolean, converge.ewflag) IS
	'not equal, compared by value';
CREATE FUNCTION converge.dwflag_sort_lt(converge.dwflag, converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_sort_lt(converge.dwflag, converge.dwflag) IS
	'implementation of operator *<';
CREATE FUNCTION converge.dwflag_sort_le(converge.dwflag, converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_sort_le(converge.dwflag, converge.dwflag) IS
	'implementation of operator *<=';
CREATE FUNCTION converge.dwflag_sort_gt(converge.dwflag, converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_sort_gt(converge.dwflag, converge.dwflag) IS
	'implementation of operator *>';
CREATE FUNCTION converge.dwflag_sort_ge(converge.dwflag, converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_sort_ge(converge.dwflag, converge.dwflag) IS
	'implementation of operator *>=';
CREATE FUNCTION converge.dwflag_sort_cmp(converge.dwflag, converge.dwflag) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_sort_cmp(converge.dwflag, converge.dwflag) IS
	'less-equal-greater in the btree order';
CREATE OPERATOR converge.*< (
	FUNCTION = converge.dwflag_sort_lt,
	LEFTARG = converge.dwflag,
	RIGHTARG = converge.dwflag,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.dwflag, converge.dwflag) IS
	'sorts before';
CREATE OPERATOR converge.*<= (
	FUNCTION = converge.dwflag_sort_le,
	LEFTARG = converge.dwflag,
	RIGHTARG = converge.dwflag,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.dwflag, converge.dwflag) IS
	'sorts before or equal';
CREATE OPERATOR converge.*> (
	FUNCTION = converge.dwflag_sort_gt,
	LEFTARG = converge.dwflag,
	RIGHTARG = converge.dwflag,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.dwflag, converge.dwflag) IS
	'sorts after';
CREATE OPERATOR converge.*>= (
	FUNCTION = converge.dwflag_sort_ge,
	LEFTARG = converge.dwflag,
	RIGHTARG = converge.dwflag,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.dwflag, converge.dwflag) IS
	'sorts after or equal';
CREATE OPERATOR CLASS converge.dwflag_ops DEFAULT FOR TYPE converge.dwflag USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.dwflag_sort_cmp(converge.dwflag, converge.dwflag);
COMMENT ON OPERATOR CLASS converge.dwflag_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.dwflag_ops USING btree IS
	'by value, and of equal values by state';
CREATE FUNCTION converge.dwflag_value_eq(converge.dwflag, converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.dwflag_value_eq(converge.dwflag, converge.dwflag) IS
	'implementation of operator =';
CREATE FUNCTION converge.dwflag_value_ne(converge.dwflag, converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_value_ne(converge.dwflag, converge.dwflag) IS
	'implementation of operator <>';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.dwflag_value_eq,
	LEFTARG = converge.dwflag,
	RIGHTARG = converge.dwflag,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.dwflag, converge.dwflag) IS
	'equal';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.dwflag_value_ne,
	LEFTARG = converge.dwflag,
	RIGHTARG = converge.dwflag,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.dwflag, converge.dwflag) IS
	'not equal';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.dwflag_eq_boolean,
	LEFTARG = converge.dwflag,
	RIGHTARG = boolean,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.dwflag, boolean) IS
	'equal, compared by value';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.boolean_eq_dwflag,
	LEFTARG = boolean,
	RIGHTARG = converge.dwflag,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (boolean, converge.dwflag) IS
	'equal, compared by value';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.dwflag_ne_boolean,
	LEFTARG = converge.dwflag,
	RIGHTARG = boolean,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.dwflag, boolean) IS
	'not equal, compared by value';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.boolean_ne_dwflag,
	LEFTARG = boolean,
	RIGHTARG = converge.dwflag,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (boolean, converge.dwflag) IS
	'not equal, compared by value';
CREATE FUNCTION converge.gset_sort_lt(converge.gset, converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_sort_lt(converge.gset, converge.gset) IS
	'implementation of operator *<';
CREATE FUNCTION converge.gset_sort_le(converge.gset, converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_sort_le(converge.gset, converge.gset) IS
	'implementation of operator *<=';
CREATE FUNCTION converge.gset_sort_gt(converge.gset, converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_sort_gt(converge.gset, converge.gset) IS
	'implementation of operator *>';
CREATE FUNCTION converge.gset_sort_ge(converge.gset, converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_sort_ge(converge.gset, converge.gset) IS
	'implementation of operator *>=';
CREATE FUNCTION converge.gset_sort_cmp(converge.gset, converge.gset) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_sort_cmp(converge.gset, converge.gset) IS
	'less-equal-greater in the btree order';
CREATE OPERATOR converge.*< (
	FUNCTION = converge.gset_sort_lt,
	LEFTARG = converge.gset,
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.gset, converge.gset) IS
	'sorts before';
CREATE OPERATOR converge.*<= (
	FUNCTION = converge.gset_sort_le,
	LEFTARG = converge.gset,
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.gset, converge.gset) IS
	'sorts before or equal';
CREATE OPERATOR converge.*> (
	FUNCTION = converge.gset_sort_gt,
	LEFTARG = converge.gset,
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.gset, converge.gset) IS
	'sorts after';
CREATE OPERATOR converge.*>= (
	FUNCTION = converge.gset_sort_ge,
	LEFTARG = converge.gset,
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.gset, converge.gset) IS
	'sorts after or equal';
CREATE OPERATOR CLASS converge.gset_ops DEFAULT FOR TYPE converge.gset USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.gset_sort_cmp(converge.gset, converge.gset);
COMMENT ON OPERATOR CLASS converge.gset_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.gset_ops USING btree IS
	'by value, and of equal values by state';
CREATE FUNCTION converge.gset_value_eq(converge.gset, converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.gset_value_eq(converge.gset, converge.gset) IS
	'implementation of operator =';
CREATE FUNCTION converge.gset_value_ne(converge.gset, converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_value_ne(converge.gset, converge.gset) IS
	'implementation of operator <>';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.gset_value_eq,
	LEFTARG = converge.gset,
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.gset, converge.gset) IS
	'equal';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.gset_value_ne,
	LEFTARG = converge.gset,
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.gset, converge.gset) IS
	'not equal';
CREATE FUNCTION converge.twopset_sort_lt(converge.twopset, converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_sort_lt(converge.twopset, converge.twopset) IS
	'implementation of operator *<';
CREATE FUNCTION converge.twopset_sort_le(converge.twopset, converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_sort_le(converge.twopset, converge.twopset) IS
	'implementation of operator *<=';
CREATE FUNCTION converge.twopset_sort_gt(converge.twopset, converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_sort_gt(converge.twopset, converge.twopset) IS
	'implementation of operator *>';
CREATE FUNCTION converge.twopset_sort_ge(converge.twopset, converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_sort_ge(converge.twopset, converge.twopset) IS
	'implementation of operator *>=';
CREATE FUNCTION converge.twopset_sort_cmp(converge.twopset, converge.twopset) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_sort_cmp(converge.twopset, converge.twopset) IS
	'less-equal-greater in the btree order';
CREATE OPERATOR converge.*< (
	FUNCTION = converge.twopset_sort_lt,
	LEFTARG = converge.twopset,
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.twopset, converge.twopset) IS
	'sorts before';
CREATE OPERATOR converge.*<= (
	FUNCTION = converge.twopset_sort_le,
	LEFTARG = converge.twopset,
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.twopset, converge.twopset) IS
	'sorts before or equal';
CREATE OPERATOR converge.*> (
	FUNCTION = converge.twopset_sort_gt,
	LEFTARG = converge.twopset,
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.twopset, converge.twopset) IS
	'sorts after';
CREATE OPERATOR converge.*>= (
	FUNCTION = converge.twopset_sort_ge,
	LEFTARG = converge.twopset,
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.twopset, converge.twopset) IS
	'sorts after or equal';
CREATE OPERATOR CLASS converge.twopset_ops DEFAULT FOR TYPE converge.twopset USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.twopset_sort_cmp(converge.twopset, converge.twopset);
COMMENT ON OPERATOR CLASS converge.twopset_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.twopset_ops USING btree IS
	'by value, and of equal values by state';
CREATE FUNCTION converge.twopset_value_eq(converge.twopset, converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.twopset_value_eq(converge.twopset, converge.twopset) IS
	'implementation of operator =';
CREATE FUNCTION converge.twopset_value_ne(converge.twopset, converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_value_ne(converge.twopset, converge.twopset) IS
	'implementation of operator <>';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.twopset_value_eq,
	LEFTARG = converge.twopset,
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.twopset, converge.twopset) IS
	'equal';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.twopset_value_ne,
	LEFTARG = converge.twopset,
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.twopset, converge.twopset) IS
	'not equal';
CREATE FUNCTION converge.orset_sort_lt(converge.orset, converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_sort_lt(converge.orset, converge.orset) IS
	'implementation of operator *<';
CREATE FUNCTION converge.orset_sort_le(converge.orset, converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_sort_le(converge.orset, converge.orset) IS
	'implementation of operator *<=';
CREATE FUNCTION converge.orset_sort_gt(converge.orset, converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_sort_gt(converge.orset, converge.orset) IS
	'implementation of operator *>';
CREATE FUNCTION converge.orset_sort_ge(converge.orset, converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_sort_ge(converge.orset, converge.orset) IS
	'implementation of operator *>=';
CREATE FUNCTION converge.orset_sort_cmp(converge.orset, converge.orset) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_sort_cmp(converge.orset, converge.orset) IS
	'less-equal-greater in the btree order';
CREATE OPERATOR converge.*< (
	FUNCTION = converge.orset_sort_lt,
	LEFTARG = converge.orset,
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.orset, converge.orset) IS
	'sorts before';
CREATE OPERATOR converge.*<= (
	FUNCTION = converge.orset_sort_le,
	LEFTARG = converge.orset,
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.orset, converge.orset) IS
	'sorts before or equal';
CREATE OPERATOR converge.*> (
	FUNCTION = converge.orset_sort_gt,
	LEFTARG = converge.orset,
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.orset, converge.orset) IS
	'sorts after';
CREATE OPERATOR converge.*>= (
	FUNCTION = converge.orset_sort_ge,
	LEFTARG = converge.orset,
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.orset, converge.orset) IS
	'sorts after or equal';
CREATE OPERATOR CLASS converge.orset_ops DEFAULT FOR TYPE converge.orset USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.orset_sort_cmp(converge.orset, converge.orset);
COMMENT ON OPERATOR CLASS converge.orset_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.orset_ops USING btree IS
	'by value, and of equal values by state';
CREATE FUNCTION converge.orset_value_eq(converge.orset, converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.orset_value_eq(converge.orset, converge.orset) IS
	'implementation of operator =';
CREATE FUNCTION converge.orset_value_ne(converge.orset, converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_value_ne(converge.orset, converge.orset) IS
	'implementation of operator <>';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.orset_value_eq,
	LEFTARG = converge.orset,
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.orset, converge.orset) IS
	'equal';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.orset_value_ne,
	LEFTARG = converge.orset,
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.orset, converge.orset) IS
	'not equal';
CREATE FUNCTION converge.rwset_sort_lt(converge.rwset, converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_sort_lt(converge.rwset, converge.rwset) IS
	'implementation of operator *<';
CREATE FUNCTION converge.rwset_sort_le(converge.rwset, converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_sort_le(converge.rwset, converge.rwset) IS
	'implementation of operator *<=';
CREATE FUNCTION converge.rwset_sort_gt(converge.rwset, converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_sort_gt(converge.rwset, converge.rwset) IS
	'implementation of operator *>';
CREATE FUNCTION converge.rwset_sort_ge(converge.rwset, converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_sort_ge(converge.rwset, converge.rwset) IS
	'implementation of operator *>=';
CREATE FUNCTION converge.rwset_sort_cmp(converge.rwset, converge.rwset) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_sort_cmp(converge.rwset, converge.rwset) IS
	'less-equal-greater in the btree order';
CREATE OPERATOR converge.*< (
	FUNCTION = converge.rwset_sort_lt,
	LEFTARG = converge.rwset,
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.rwset, converge.rwset) IS
	'sorts before';
CREATE OPERATOR converge.*<= (
	FUNCTION = converge.rwset_sort_le,
	LEFTARG = converge.rwset,
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.rwset, converge.rwset) IS
	'sorts before or equal';
CREATE OPERATOR converge.*> (
	FUNCTION = converge.rwset_sort_gt,
	LEFTARG = converge.rwset,
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.rwset, converge.rwset) IS
	'sorts after';
CREATE OPERATOR converge.*>= (
	FUNCTION = converge.rwset_sort_ge,
	LEFTARG = converge.rwset,
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.rwset, converge.rwset) IS
	'sorts after or equal';
CREATE OPERATOR CLASS converge.rwset_ops DEFAULT FOR TYPE converge.rwset USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.rwset_sort_cmp(converge.rwset, converge.rwset);
COMMENT ON OPERATOR CLASS converge.rwset_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.rwset_ops USING btree IS
	'by value, and of equal values by state';
CREATE FUNCTION converge.rwset_value_eq(converge.rwset, converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.rwset_value_eq(converge.rwset, converge.rwset) IS
	'implementation of operator =';
CREATE FUNCTION converge.rwset_value_ne(converge.rwset, converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_value_ne(converge.rwset, converge.rwset) IS
	'implementation of operator <>';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.rwset_value_eq,
	LEFTARG = converge.rwset,
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.rwset, converge.rwset) IS
	'equal';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.rwset_value_ne,
	LEFTARG = converge.rwset,
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.rwset, converge.rwset) IS
	'not equal';
CREATE FUNCTION converge.ormap_sort_lt(converge.ormap, converge.ormap) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_sort_lt(converge.ormap, converge.ormap) IS
	'implementation of operator *<';
CREATE FUNCTION converge.ormap_sort_le(converge.ormap, converge.ormap) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_sort_le(converge.ormap, converge.ormap) IS
	'implementation of operator *<=';
CREATE FUNCTION converge.ormap_sort_gt(converge.ormap, converge.ormap) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_sort_gt(converge.ormap, converge.ormap) IS
	'implementation of operator *>';
CREATE FUNCTION converge.ormap_sort_ge(converge.ormap, converge.ormap) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_sort_ge(converge.ormap, converge.ormap) IS
	'implementation of operator *>=';
CREATE FUNCTION converge.ormap_sort_cmp(converge.ormap, converge.ormap) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_sort_cmp(converge.ormap, converge.ormap) IS
	'less-equal-greater in the btree order';
CREATE OPERATOR converge.*< (
	FUNCTION = converge.ormap_sort_lt,
	LEFTARG = converge.ormap,
	RIGHTARG = converge.ormap,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.ormap, converge.ormap) IS
	'sorts before';
CREATE OPERATOR converge.*<= (
	FUNCTION = converge.ormap_sort_le,
	LEFTARG = converge.ormap,
	RIGHTARG = converge.ormap,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.ormap, converge.ormap) IS
	'sorts before or equal';
CREATE OPERATOR converge.*> (
	FUNCTION = converge.ormap_sort_gt,
	LEFTARG = converge.ormap,
	RIGHTARG = converge.ormap,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.ormap, converge.ormap) IS
	'sorts after';
CREATE OPERATOR converge.*>= (
	FUNCTION = converge.ormap_sort_ge,
	LEFTARG = converge.ormap,
	RIGHTARG = converge.ormap,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.ormap, converge.ormap) IS
	'sorts after or equal';
CREATE OPERATOR CLASS converge.ormap_ops DEFAULT FOR TYPE converge.ormap USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.ormap_sort_cmp(converge.ormap, converge.ormap);
COMMENT ON OPERATOR CLASS converge.ormap_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.ormap_ops USING btree IS
	'by value, and of equal values by state';
CREATE FUNCTION converge.ormap_value_eq(converge.ormap, converge.ormap) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.ormap_value_eq(converge.ormap, converge.ormap) IS
	'implementation of operator =';
CREATE FUNCTION converge.ormap_value_ne(converge.ormap, converge.ormap) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_value_ne(converge.ormap, converge.ormap) IS
	'implementation of operator <>';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.ormap_value_eq,
	LEFTARG = converge.ormap,
	RIGHTARG = converge.ormap,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.ormap, converge.ormap) IS
	'equal';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.ormap_value_ne,
	LEFTARG = converge.ormap,
	RIGHTARG = converge.ormap,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.ormap, converge.ormap) IS
	'not equal';
CREATE FUNCTION converge.ormap_eq_jsonb(converge.ormap, jsonb) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_eq_jsonb' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_eq_jsonb(converge.ormap, jsonb) IS
	'implementation of operator =';
CREATE FUNCTION converge.jsonb_eq_ormap(jsonb, converge.ormap) RETURNS boolean
	AS 'MODULE_PATHNAME', 'jsonb_eq_crdt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.jsonb_eq_ormap(jsonb, converge.ormap) IS
	'implementation of operator =';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.ormap_eq_jsonb,
	LEFTARG = converge.ormap,
	RIGHTARG = jsonb,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.ormap, jsonb) IS
	'equal, compared by value';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.jsonb_eq_ormap,
	LEFTARG = jsonb,
	RIGHTARG = converge.ormap,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (jsonb, converge.ormap) IS
	'equal, compared by value';
CREATE FUNCTION converge.ormap_ne_jsonb(converge.ormap, jsonb) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_ne_jsonb' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_ne_jsonb(converge.ormap, jsonb) IS
	'implementation of operator <>';
CREATE FUNCTION converge.jsonb_ne_ormap(jsonb, converge.ormap) RETURNS boolean
	AS 'MODULE_PATHNAME', 'jsonb_ne_crdt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.jsonb_ne_ormap(jsonb, converge.ormap) IS
	'implementation of operator <>';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.ormap_ne_jsonb,
	LEFTARG = converge.ormap,
	RIGHTARG = jsonb,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.ormap, jsonb) IS
	'not equal, compared by value';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.jsonb_ne_ormap,
	LEFTARG = jsonb,
	RIGHTARG = converge.ormap,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (jsonb, converge.ormap) IS
	'not equal, compared by value';
CREATE FUNCTION converge.cart_sort_lt(converge.cart, converge.cart) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_sort_lt(converge.cart, converge.cart) IS
	'implementation of operator *<';
CREATE FUNCTION converge.cart_sort_le(converge.cart, converge.cart) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_sort_le(converge.cart, converge.cart) IS
	'implementation of operator *<=';
CREATE FUNCTION converge.cart_sort_gt(converge.cart, converge.cart) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_sort_gt(converge.cart, converge.cart) IS
	'implementation of operator *>';
CREATE FUNCTION converge.cart_sort_ge(converge.cart, converge.cart) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_sort_ge(converge.cart, converge.cart) IS
	'implementation of operator *>=';
CREATE FUNCTION converge.cart_sort_cmp(converge.cart, converge.cart) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_sort_cmp(converge.cart, converge.cart) IS
	'less-equal-greater in the btree order';
CREATE OPERATOR converge.*< (
	FUNCTION = converge.cart_sort_lt,
	LEFTARG = converge.cart,
	RIGHTARG = converge.cart,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.cart, converge.cart) IS
	'sorts before';
CREATE OPERATOR converge.*<= (
	FUNCTION = converge.cart_sort_le,
	LEFTARG = converge.cart,
	RIGHTARG = converge.cart,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.cart, converge.cart) IS
	'sorts before or equal';
CREATE OPERATOR converge.*> (
	FUNCTION = converge.cart_sort_gt,
	LEFTARG = converge.cart,
	RIGHTARG = converge.cart,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.cart, converge.cart) IS
	'sorts after';
CREATE OPERATOR converge.*>= (
	FUNCTION = converge.cart_sort_ge,
	LEFTARG = converge.cart,
	RIGHTARG = converge.cart,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.cart, converge.cart) IS
	'sorts after or equal';
CREATE OPERATOR CLASS converge.cart_ops DEFAULT FOR TYPE converge.cart USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.cart_sort_cmp(converge.cart, converge.cart);
COMMENT ON OPERATOR CLASS converge.cart_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.cart_ops USING btree IS
	'by value, and of equal values by state';
CREATE FUNCTION converge.cart_value_eq(converge.cart, converge.cart) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.cart_value_eq(converge.cart, converge.cart) IS
	'implementation of operator =';
CREATE FUNCTION converge.cart_value_ne(converge.cart, converge.cart) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_value_ne(converge.cart, converge.cart) IS
	'implementation of operator <>';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.cart_value_eq,
	LEFTARG = converge.cart,
	RIGHTARG = converge.cart,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.cart, converge.cart) IS
	'equal';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.cart_value_ne,
	LEFTARG = converge.cart,
	RIGHTARG = converge.cart,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.cart, converge.cart) IS
	'not equal';
CREATE FUNCTION converge.cart_eq_jsonb(converge.cart, jsonb) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_eq_jsonb' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_eq_jsonb(converge.cart, jsonb) IS
	'implementation of operator =';
CREATE FUNCTION converge.jsonb_eq_cart(jsonb, converge.cart) RETURNS boolean
	AS 'MODULE_PATHNAME', 'jsonb_eq_crdt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.jsonb_eq_cart(jsonb, converge.cart) IS
	'implementation of operator =';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.cart_eq_jsonb,
	LEFTARG = converge.cart,
	RIGHTARG = jsonb,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.cart, jsonb) IS
	'equal, compared by value';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.jsonb_eq_cart,
	LEFTARG = jsonb,
	RIGHTARG = converge.cart,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (jsonb, converge.cart) IS
	'equal, compared by value';
CREATE FUNCTION converge.cart_ne_jsonb(converge.cart, jsonb) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_ne_jsonb' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_ne_jsonb(converge.cart, jsonb) IS
	'implementation of operator <>';
CREATE FUNCTION converge.jsonb_ne_cart(jsonb, converge.cart) RETURNS boolean
	AS 'MODULE_PATHNAME', 'jsonb_ne_crdt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.jsonb_ne_cart(jsonb, converge.cart) IS
	'implementation of operator <>';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.cart_ne_jsonb,
	LEFTARG = converge.cart,
	RIGHTARG = jsonb,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.cart, jsonb) IS
	'not equal, compared by value';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.jsonb_ne_cart,
	LEFTARG = jsonb,
	RIGHTARG = converge.cart,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (jsonb, converge.cart) IS
	'not equal, compared by value';
CREATE FUNCTION converge.document_sort_lt(converge.document, converge.document) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_sort_lt(converge.document, converge.document) IS
	'implementation of operator *<';
CREATE FUNCTION converge.document_sort_le(converge.document, converge.document) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_sort_le(converge.document, converge.document) IS
	'implementation of operator *<=';
CREATE FUNCTION converge.document_sort_gt(converge.document, converge.document) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_sort_gt(converge.document, converge.document) IS
	'implementation of operator *>';
CREATE FUNCTION converge.document_sort_ge(converge.document, converge.document) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_sort_ge(converge.document, converge.document) IS
	'implementation of operator *>=';
CREATE FUNCTION converge.document_sort_cmp(converge.document, converge.document) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_sort_cmp(converge.document, converge.document) IS
	'less-equal-greater in the btree order';
CREATE OPERATOR converge.*< (
	FUNCTION = converge.document_sort_lt,
	LEFTARG = converge.document,
	RIGHTARG = converge.document,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.document, converge.document) IS
	'sorts before';
CREATE OPERATOR converge.*<= (
	FUNCTION = converge.document_sort_le,
	LEFTARG = converge.document,
	RIGHTARG = converge.document,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.document, converge.document) IS
	'sorts before or equal';
CREATE OPERATOR converge.*> (
	FUNCTION = converge.document_sort_gt,
	LEFTARG = converge.document,
	RIGHTARG = converge.document,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.document, converge.document) IS
	'sorts after';
CREATE OPERATOR converge.*>= (
	FUNCTION = converge.document_sort_ge,
	LEFTARG = converge.document,
	RIGHTARG = converge.document,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.document, converge.document) IS
	'sorts after or equal';
CREATE OPERATOR CLASS converge.document_ops DEFAULT FOR TYPE converge.document USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.document_sort_cmp(converge.document, converge.document);
COMMENT ON OPERATOR CLASS converge.document_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.document_ops USING btree IS
	'by value, and of equal values by state';
CREATE FUNCTION converge.document_value_eq(converge.document, converge.document) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.document_value_eq(converge.document, converge.document) IS
	'implementation of operator =';
CREATE FUNCTION converge.document_value_ne(converge.document, converge.document) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_value_ne(converge.document, converge.document) IS
	'implementation of operator <>';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.document_value_eq,
	LEFTARG = converge.document,
	RIGHTARG = converge.document,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.document, converge.document) IS
	'equal';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.document_value_ne,
	LEFTARG = converge.document,
	RIGHTARG = converge.document,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.document, converge.document) IS
	'not equal';
CREATE FUNCTION converge.document_eq_text(converge.document, text) RETURNS boolean
	AS 'MODULE_PATHNAME', 'document_eq_text' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_eq_text(converge.document, text) IS
	'implementation of operator =';
CREATE FUNCTION converge.text_eq_document(text, converge.document) RETURNS boolean
	AS 'MODULE_PATHNAME', 'text_eq_document' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.text_eq_document(text, converge.document) IS
	'implementation of operator =';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.document_eq_text,
	LEFTARG = converge.document,
	RIGHTARG = text,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.document, text) IS
	'equal, compared by value';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.text_eq_document,
	LEFTARG = text,
	RIGHTARG = converge.document,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (text, converge.document) IS
	'equal, compared by value';
CREATE FUNCTION converge.document_ne_text(converge.document, text) RETURNS boolean
	AS 'MODULE_PATHNAME', 'document_ne_text' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_ne_text(converge.document, text) IS
	'implementation of operator <>';
CREATE FUNCTION converge.text_ne_document(text, converge.document) RETURNS boolean
	AS 'MODULE_PATHNAME', 'text_ne_document' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.text_ne_document(text, converge.document) IS
	'implementation of operator <>';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.document_ne_text,
	LEFTARG = converge.document,
	RIGHTARG = text,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.document, text) IS
	'not equal, compared by value';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.text_ne_document,
	LEFTARG = text,
	RIGHTARG = converge.document,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (text, converge.document) IS
	'not equal, compared by value';
COMMENT ON TABLE converge.quarantine IS 'rows quarantined because they violate a constraint here';
CREATE TABLE converge.reasons (
    relid oid NOT NULL,
    keyhash int8 NOT NULL,
    quarantined int8 NOT NULL
);
CREATE INDEX reasons_key_idx ON converge.reasons (relid, keyhash);
ALTER TABLE converge.reasons REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.reasons IS 'visible rows that are in the way of quarantined rows, both by the hash of the key';
CREATE TABLE converge.uncaptured (
    relid oid NOT NULL,
    since timestamptz NOT NULL
);
COMMENT ON TABLE converge.uncaptured IS 'replicated tables that were written to while their triggers were disabled';
CREATE TABLE converge.column_history (
    relid oid NOT NULL,
    attnum int2 NOT NULL,
    attname name NOT NULL,
    type_name text NOT NULL,
    unit int8 NOT NULL,
    since int8 NOT NULL,
    fill bytea,
    derived text
);
CREATE INDEX column_history_relid_idx ON converge.column_history (relid);
COMMENT ON TABLE converge.column_history IS 'names and types that columns of replicated tables have had';
CREATE TABLE converge.former_columns (
    relid oid NOT NULL,
    attnum int2 NOT NULL,
    replica text NOT NULL,
    since int8 NOT NULL,
    renewed bool NOT NULL
);
CREATE INDEX former_columns_relid_idx ON converge.former_columns (relid);
COMMENT ON TABLE converge.former_columns IS
    'columns that were dropped and added again, and whose changes may still be of the former one';
COMMENT ON COLUMN converge.former_columns.renewed IS 'the replica has the new column by now, and changes from before are on their way';
CREATE TABLE converge.table_history (
    relid oid NOT NULL,
    schema_name name NOT NULL,
    table_name name NOT NULL,
    since int8 NOT NULL,
    gone int8 NOT NULL,
    passed int8 NOT NULL
);
CREATE INDEX table_history_relid_idx ON converge.table_history (relid);
COMMENT ON TABLE converge.table_history IS 'names that replicated tables have had';
COMMENT ON COLUMN converge.table_history.passed IS 'changes of other nodes that were passed over since the table was dropped or unreplicated here';
CREATE TABLE converge.gone_tables (
    schema_name name NOT NULL,
    table_name name NOT NULL,
    gone int8 NOT NULL,
    PRIMARY KEY (schema_name, table_name)
);
COMMENT ON TABLE converge.gone_tables IS
    'replicated tables that were dropped: what others wrote to them is passed over, where a dump of this node is loaded, too';
GRANT SELECT ON converge.gone_tables TO PUBLIC;
SELECT pg_catalog.pg_extension_config_dump('converge.gone_tables', '');
CREATE TABLE converge.label_history (
    enumtypid oid NOT NULL,
    label name NOT NULL,
    value oid NOT NULL,
    since timestamptz NOT NULL
);
COMMENT ON TABLE converge.label_history IS 'labels that values of enums have had';
CREATE TYPE converge.relation;
CREATE FUNCTION converge.relation_in(cstring) RETURNS converge.relation
    LANGUAGE C STABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'relation_in';
COMMENT ON FUNCTION converge.relation_in(cstring) IS 'I/O';
CREATE FUNCTION converge.relation_out(converge.relation) RETURNS cstring
    LANGUAGE internal STABLE STRICT PARALLEL SAFE AS 'regclassout';
COMMENT ON FUNCTION converge.relation_out(converge.relation) IS 'I/O';
CREATE TYPE converge.relation (
    INPUT = converge.relation_in,
    OUTPUT = converge.relation_out,
    LIKE = pg_catalog.oid
);
COMMENT ON TYPE converge.relation IS 'a table by its name, as regclass; one that does not exist is 0';
CREATE CAST (converge.relation AS pg_catalog.oid) WITHOUT FUNCTION AS IMPLICIT;
COMMENT ON CAST (converge.relation AS pg_catalog.oid) IS 'OID of the table';
CREATE TABLE converge.states (
    keyhash int8 NOT NULL,
    relid converge.relation NOT NULL,
    key bytea NOT NULL,
    state converge.row_state
) WITH (fillfactor = 80);
CREATE INDEX states_key_idx ON converge.states (relid, keyhash);
ALTER TABLE converge.states REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.states IS
    'states of rows, of tables without a column for them; the empty key stands for all rows that have no entry';
GRANT SELECT ON converge.states TO PUBLIC;
SELECT pg_catalog.pg_extension_config_dump('converge.states', '');
CREATE FUNCTION converge.load_state() RETURNS trigger
    LANGUAGE C VOLATILE AS 'MODULE_PATHNAME', 'load_state';
COMMENT ON FUNCTION converge.load_state() IS
    'trigger: takes row states from a dump, for tables that are there and not replicated yet';
CREATE TRIGGER load_state BEFORE INSERT ON converge.states
    FOR EACH ROW EXECUTE FUNCTION converge.load_state();
CREATE FUNCTION converge.copied(anyelement) RETURNS anyelement
    LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'copied';
COMMENT ON FUNCTION converge.copied(anyelement) IS
    'marks a value of another row that is assigned to a column; put into statements by itself';
CREATE TABLE converge.member_versions (
    node_name text PRIMARY KEY,
    release int4 NOT NULL,
    heard_at int8 NOT NULL
);
COMMENT ON TABLE converge.member_versions IS 'what other nodes run, as last heard: 0.2.0 as 2000; 0: an older one';
CREATE FUNCTION converge.versions(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'versions';
COMMENT ON FUNCTION converge.versions(bytea) IS
    'peer protocol: who runs which version';
CREATE FUNCTION converge.all_run(version text) RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'all_run';
COMMENT ON FUNCTION converge.all_run(text) IS
    'does every member run at least this version of pg_converge?  One that has not been heard of counts as old';
CREATE FUNCTION converge.follow(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'follow';
COMMENT ON FUNCTION converge.follow(bytea) IS
    'peer protocol: as pull(), and then what else is committed within a moment';
CREATE TABLE converge.former_members (
    replica_id text PRIMARY KEY,
    node_name text NOT NULL,
    progress converge.vclock NOT NULL,
    since timestamptz NOT NULL
);
COMMENT ON TABLE converge.former_members IS 'replica ids that other nodes had until lately: the change log keeps what they have not taken, should one be back';
CREATE TABLE converge.commands (
    id text PRIMARY KEY,
    command text NOT NULL,
    role text NOT NULL,
    settings text[] NOT NULL,
    issued_at timestamptz NOT NULL,
    _converge converge.row_state
);
COMMENT ON TABLE converge.commands IS 'commands for all nodes: see converge.execute_ddl()';
COMMENT ON COLUMN converge.commands.role IS 'who issued it';
COMMENT ON COLUMN converge.commands.settings IS 'what names and constants in it depend on: name=value';
ALTER TABLE converge.commands ALTER COLUMN _converge SET STORAGE MAIN, ALTER COLUMN _converge SET STATISTICS 0;
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR UPDATE OR DELETE ON converge.commands
    FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR UPDATE OR DELETE ON converge.commands
    FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON converge.commands
    FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
-- Definitions are noted before the first table of ours is replicated, whose columns have no past.
CREATE FUNCTION converge.note_definitions() RETURNS void
	AS 'MODULE_PATHNAME' LANGUAGE C;
SELECT converge.note_definitions();
DROP FUNCTION converge.note_definitions();
INSERT INTO converge.replicated (relid, key_index, on_delete, granularity, key_columns)
    VALUES ('converge.commands'::pg_catalog.regclass, 'converge.commands_pkey'::pg_catalog.regclass, 0, 1, '{1}');
CREATE TABLE converge.command_results (
    id text PRIMARY KEY,
    done_at timestamptz NOT NULL,
    error text
);
COMMENT ON TABLE converge.command_results IS 'what came of the commands on this node';
COMMENT ON COLUMN converge.command_results.error IS 'why it was not run or has failed; NULL: it was run';
CREATE TABLE converge.seen_commands (id text PRIMARY KEY);
COMMENT ON TABLE converge.seen_commands IS
    'commands that have come here: none is run again, where a dump of this node is loaded neither';
GRANT SELECT ON converge.seen_commands TO PUBLIC;
SELECT pg_catalog.pg_extension_config_dump('converge.seen_commands', '');
CREATE FUNCTION converge.execute_ddl(command text) RETURNS text
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'execute_ddl';
COMMENT ON FUNCTION converge.execute_ddl(text) IS
    'run a command here and send it to all nodes, which decide by converge.accept_ddl; returns its id';
CREATE FUNCTION converge.run_ddl(id text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'run_ddl';
COMMENT ON FUNCTION converge.run_ddl(text) IS
    'run a command of another node here that was not run or has failed';
REVOKE ALL ON FUNCTION converge.execute_ddl(text), converge.run_ddl(text) FROM PUBLIC;
CREATE OR REPLACE FUNCTION converge.replicate("table" regclass, key name DEFAULT NULL,
    granularity text DEFAULT 'column', on_delete text DEFAULT 'lww', state text DEFAULT NULL) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'replicate';
COMMENT ON FUNCTION converge.replicate(regclass, name, text, text, text) IS
    'replicate a table; key: name of the unique index that identifies rows, if not the primary key; state: column or outside, where row states are kept, if not as converge.default_state says';
CREATE FUNCTION converge.move_state("table" regclass, place text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'move_state';
COMMENT ON FUNCTION converge.move_state(regclass, text) IS
    'keep the row states of a replicated table elsewhere on this node: column or outside';
CREATE FUNCTION converge.state("row" anyelement) RETURNS converge.row_state
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'state';
COMMENT ON FUNCTION converge.state(anyelement) IS
    'state of a row of a replicated table, wherever it is kept, as in SELECT converge.state(t) FROM t';
CREATE TABLE converge.replicated_schemas (
    schema oid PRIMARY KEY,
    exclude name[] NOT NULL
);
COMMENT ON TABLE converge.replicated_schemas IS
    'schemas whose new tables are replicated, and the names of those that are not';
CREATE OR REPLACE FUNCTION converge.replicate_schema(schema name, exclude name[] DEFAULT NULL,
    future boolean DEFAULT NULL) RETURNS SETOF regclass
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'replicate_schema';
COMMENT ON FUNCTION converge.replicate_schema(name, name[], boolean) IS
    'replicate every permanent table of a schema that is not replicated yet; exclude: names of tables that are not; future: those that are created later, too';
CREATE OR REPLACE VIEW converge.tables AS
    SELECT r.relid::pg_catalog.regclass AS "table",
        CASE WHEN i.keyless THEN NULL ELSE r.key_index::pg_catalog.regclass END AS key,
        i.keyless,
        CASE r.granularity WHEN 0 THEN 'column' ELSE 'row' END AS granularity,
        CASE r.on_delete WHEN 0 THEN 'lww' WHEN 1 THEN 'delete_wins' ELSE 'update_wins' END AS on_delete,
        (SELECT pg_catalog.array_agg(g.columns ORDER BY g.columns)
            FROM (SELECT pg_catalog.string_agg(pg_catalog.quote_ident(c.attname), ', ' ORDER BY c.attname) AS columns
                FROM converge.replicated_columns c
                WHERE c.relid OPERATOR(pg_catalog.=) r.relid GROUP BY c.unit) g) AS column_groups,
        (SELECT pg_catalog.count(*) OPERATOR(pg_catalog.=) 3 FROM pg_catalog.pg_trigger t
            WHERE t.tgrelid OPERATOR(pg_catalog.=) r.relid AND t.tgenabled IN ('O', 'A')
            AND t.tgname IN ('~~converge_stamp', '!converge_capture', '~~converge_truncate')) AS capturing,
        r.since,
        (SELECT pg_catalog.count(*) FROM converge.quarantine q
            WHERE q.relid OPERATOR(pg_catalog.=) r.relid) AS rows_set_aside,
        CASE WHEN EXISTS (SELECT FROM converge.states s WHERE s.relid OPERATOR(pg_catalog.=) r.relid
            AND s.keyhash OPERATOR(pg_catalog.=) pg_catalog.int8 '-9223372036854775808'
            AND s.key OPERATOR(pg_catalog.=) '') THEN 'outside' ELSE 'column' END AS state
    FROM converge.replicated r
    LEFT JOIN LATERAL (SELECT x.indkey[0] OPERATOR(pg_catalog.=) 0 AS keyless
        FROM pg_catalog.pg_index x WHERE x.indexrelid OPERATOR(pg_catalog.=) r.key_index) i ON true
    WHERE NOT EXISTS (SELECT FROM pg_catalog.pg_class c WHERE c.oid OPERATOR(pg_catalog.=) r.relid
        AND c.relnamespace OPERATOR(pg_catalog.=) 'converge'::pg_catalog.regnamespace);
COMMENT ON COLUMN converge.tables.state IS 'where row states are kept: column, or outside of the table';
CREATE FUNCTION converge.holds(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'holds';
COMMENT ON FUNCTION converge.holds(bytea) IS
    'peer protocol: what rows these tables have, or what they have been';
CREATE TABLE converge.own_numbers (
    singleton bool PRIMARY KEY DEFAULT true CHECK (singleton),
    node_name text NOT NULL,
    number int4 NOT NULL,
    total int4 NOT NULL
);
COMMENT ON TABLE converge.own_numbers IS 'which of how many numbers are this node''s: see converge.own_sequences()';
CREATE VIEW converge.drawn_sequences AS
    SELECT x.sequence, x.relid, x.attnum, q.seqincrement AS increment, q.seqmin AS min
    FROM (SELECT d.objid AS sequence, d.refobjid AS relid, d.refobjsubid AS attnum FROM pg_catalog.pg_depend d
            WHERE d.classid OPERATOR(pg_catalog.=) 'pg_catalog.pg_class'::pg_catalog.regclass
            AND d.refclassid OPERATOR(pg_catalog.=) 'pg_catalog.pg_class'::pg_catalog.regclass
            AND d.deptype IN ('a', 'i') AND d.refobjsubid OPERATOR(pg_catalog.>) 0
        UNION
        SELECT d.refobjid, a.adrelid, a.adnum FROM pg_catalog.pg_attrdef a
            JOIN pg_catalog.pg_depend d ON d.objid OPERATOR(pg_catalog.=) a.oid
            WHERE d.classid OPERATOR(pg_catalog.=) 'pg_catalog.pg_attrdef'::pg_catalog.regclass
            AND d.refclassid OPERATOR(pg_catalog.=) 'pg_catalog.pg_class'::pg_catalog.regclass) x
    JOIN pg_catalog.pg_sequence q ON q.seqrelid OPERATOR(pg_catalog.=) x.sequence
    JOIN pg_catalog.pg_class s ON s.oid OPERATOR(pg_catalog.=) x.sequence
    WHERE q.seqincrement OPERATOR(pg_catalog.>) 0 AND s.relpersistence OPERATOR(pg_catalog.<>) 't';
COMMENT ON VIEW converge.drawn_sequences IS
    'internal: sequences behind columns of tables: owned, identity, or by a default';
GRANT SELECT ON converge.drawn_sequences TO PUBLIC;
CREATE FUNCTION converge.own_sequences(number int4, "of" int4) RETURNS int4
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'own_sequences';
COMMENT ON FUNCTION converge.own_sequences(int4, int4) IS
    'this node''s sequences give out every "of"th number from "number" on; returns how many sequences there are';
REVOKE ALL ON FUNCTION converge.own_sequences(int4, int4) FROM PUBLIC;
CREATE FUNCTION converge.next_id() RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'next_id';
COMMENT ON FUNCTION converge.next_id() IS
    'a number that no other node gives out, larger than those before it: for DEFAULT';
CREATE FUNCTION converge.uuid7() RETURNS uuid
    LANGUAGE C VOLATILE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'uuid7';
COMMENT ON FUNCTION converge.uuid7() IS
    'a UUID of version 7, ordered by time: for DEFAULT';
CREATE FUNCTION converge.table_risks("table" regclass)
    RETURNS TABLE (object text, finding text, instead text)
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $$
    SELECT pg_catalog.format('trigger %I', t.tgname),
        'its function writes the columns of OLD or NEW by position, and the row has the column "_converge" now',
        'INSERT INTO history SELECT (pg_catalog.jsonb_populate_record(NULL::history, pg_catalog.to_jsonb(OLD))).*'
    FROM pg_catalog.pg_trigger t JOIN pg_catalog.pg_proc p ON p.oid OPERATOR(pg_catalog.=) t.tgfoid
    WHERE t.tgrelid OPERATOR(pg_catalog.=) $1 AND NOT t.tgisinternal
        AND p.prosrc OPERATOR(pg_catalog.~*) '(^|[^[:alnum:]_])(old|new)\s*\.\s*\*'
    UNION ALL
    SELECT pg_catalog.format('function %s', p.oid::pg_catalog.regprocedure),
        'it copies whole rows into another table, and they have the column "_converge" now',
        'name the columns of both tables'
    FROM pg_catalog.pg_proc p JOIN pg_catalog.pg_class c ON c.oid OPERATOR(pg_catalog.=) $1
    WHERE p.prosrc OPERATOR(pg_catalog.~*) pg_catalog.concat('insert\s+into[^;]*select\s+\*\s+from\s+("?[^\s."]+"?\.)?"?',
            pg_catalog.regexp_replace(c.relname, '([^[:alnum:]_])', '\\\1', 'g'), '"?(\s|;|$)')
        AND p.pronamespace OPERATOR(pg_catalog.<>) 'pg_catalog'::pg_catalog.regnamespace
    UNION ALL
    SELECT DISTINCT pg_catalog.format('view %s', r.ev_class::pg_catalog.regclass),
        'it shows the column "_converge"', 'DROP VIEW ...; CREATE VIEW ... AS SELECT columns FROM ...'
    FROM pg_catalog.pg_rewrite r
    JOIN pg_catalog.pg_depend d ON d.classid OPERATOR(pg_catalog.=) 'pg_catalog.pg_rewrite'::pg_catalog.regclass
        AND d.objid OPERATOR(pg_catalog.=) r.oid
    JOIN pg_catalog.pg_attribute a ON a.attrelid OPERATOR(pg_catalog.=) d.refobjid
        AND a.attnum OPERATOR(pg_catalog.=) d.refobjsubid
    WHERE d.refclassid OPERATOR(pg_catalog.=) 'pg_catalog.pg_class'::pg_catalog.regclass
        AND d.refobjid OPERATOR(pg_catalog.=) $1 AND a.attname OPERATOR(pg_catalog.=) '_converge'
    $$;
COMMENT ON FUNCTION converge.table_risks(regclass) IS
    'triggers, functions and views that the column "_converge" of a replicated table breaks or changes, and what to write instead';
CREATE OR REPLACE VIEW converge.strategies AS
    SELECT s.relid::pg_catalog.regclass AS "table", s.attname AS column_name,
        pg_catalog.regexp_replace(s.strategy, '^row_', '') AS strategy, s.replica AS set_by,
        pg_catalog.timestamptz '2000-01-01 00:00:00+00' OPERATOR(pg_catalog.+)
            (s.stamp OPERATOR(pg_catalog.*) pg_catalog.interval '1 microsecond') AS set_at
    FROM converge.column_strategies s;
CREATE EVENT TRIGGER converge_ddl_names ON ddl_command_end
    WHEN TAG IN ('ALTER DOMAIN', 'ALTER SCHEMA', 'ALTER SEQUENCE', 'ALTER TYPE')
    EXECUTE FUNCTION converge.ddl_end();
COMMENT ON EVENT TRIGGER converge_ddl_names IS 'follows names of schemas and types that replicated tables are known by';
ALTER EVENT TRIGGER converge_ddl_names ENABLE ALWAYS;
CREATE EVENT TRIGGER converge_ddl_made ON ddl_command_end
    WHEN TAG IN ('CREATE TABLE AS', 'SELECT INTO')
    EXECUTE FUNCTION converge.ddl_end();
COMMENT ON EVENT TRIGGER converge_ddl_made IS 'replicates new tables of schemas that are replicated as a whole';
ALTER EVENT TRIGGER converge_ddl_made ENABLE ALWAYS;
CREATE FUNCTION converge.stat_get_links(
    OUT name text, OUT clock_ahead float8, OUT errors int8,
    OUT lacks_entries int8, OUT lacks_since timestamptz, OUT stats_reset timestamptz)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'stat_get_links';
COMMENT ON FUNCTION converge.stat_get_links() IS
    'more statistics of the links to peers; see the view converge.stat_peers';
CREATE OR REPLACE VIEW converge.stat_peers AS
    SELECT p.*, pg_catalog.pg_blocking_pids(p.pid) AS blocked_by,
        l.clock_ahead, l.errors, l.lacks_entries, l.lacks_since, l.stats_reset
    FROM converge.stat_get_peers() p
    LEFT JOIN converge.stat_get_links() l ON l.name OPERATOR(pg_catalog.=) p.name;
COMMENT ON COLUMN converge.stat_peers.lag_entries IS
    'transactions of the peer that are not applied here yet, at least; seqs of aborted ones count; null if that is not known';
COMMENT ON COLUMN converge.stat_peers.last_error IS
    'latest error of the link since the first contact, also when it has gone; last_error_at says when it was; for members of pg_read_all_stats';
COMMENT ON COLUMN converge.stat_peers.clock_ahead IS
    'seconds by which its clock is ahead of the one here; null if that is not known';
COMMENT ON COLUMN converge.stat_peers.errors IS
    'how often the link has ended with an error';
COMMENT ON COLUMN converge.stat_peers.lacks_entries IS
    'transactions of this node that the peer has not applied yet, as last heard; null if that is not known';
COMMENT ON COLUMN converge.stat_peers.lacks_since IS
    'writes of this node up to this time are known to have reached the peer';
COMMENT ON COLUMN converge.stat_peers.stats_reset IS
    'since when entries, rows, bytes and other counts are counted';
COMMENT ON FUNCTION converge.stat_get_members() IS
    'what stat_get_hints() says, without its last columns';
CREATE FUNCTION converge.stat_get_hints(
    OUT node_name text, OUT replica_id text, OUT forgotten bool,
    OUT reported_at timestamptz, OUT last_pull timestamptz,
    OUT kept_entries int8, OUT oldest timestamptz,
    OUT bytes int8, OUT expires_at timestamptz, OUT available bool)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'stat_get_hints';
COMMENT ON FUNCTION converge.stat_get_hints() IS
    'what the log keeps for whom; see the view converge.hints';
CREATE OR REPLACE VIEW converge.hints AS
    SELECT * FROM converge.stat_get_hints();
COMMENT ON COLUMN converge.hints.forgotten IS
    'removed with forget_peer(): nothing is kept for it';
COMMENT ON COLUMN converge.hints.kept_entries IS
    'own transactions in the log that the node has not acknowledged, as last heard';
COMMENT ON COLUMN converge.hints.bytes IS
    'what these transactions take in the log, without the changes of large ones';
COMMENT ON COLUMN converge.hints.expires_at IS
    'they are kept until then at least, if the log stays below converge.max_log_size; null if there are none';
COMMENT ON COLUMN converge.hints.available IS
    'the node was heard of within the heartbeat and five seconds';
COMMENT ON VIEW converge.stat_node IS
    'sizes of what this node keeps: change log, tombstones, quarantined rows, conflicts';
CREATE TABLE converge.joining (
    peer text PRIMARY KEY,
    state text NOT NULL,
    replica_id text,
    last_seq int8 NOT NULL DEFAULT 0,
    started_at timestamptz NOT NULL DEFAULT pg_catalog.now(),
    ended_at timestamptz,
    last_error text
);
COMMENT ON TABLE converge.joining IS 'the latest join of this node; see the view converge.stat_join';
CREATE FUNCTION converge.join(peer text, wait boolean DEFAULT true) RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'join';
COMMENT ON FUNCTION converge.join(text, boolean) IS
    'take over all replicated rows of a peer, in place of those that are here; true when it is done';
REVOKE ALL ON FUNCTION converge.join(text, boolean) FROM PUBLIC;
CREATE FUNCTION converge.stat_get_join(OUT peer text, OUT state text, OUT table_name text,
    OUT rows int8, OUT bytes int8)
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'stat_get_join';
COMMENT ON FUNCTION converge.stat_get_join() IS
    'how far a join is; see the view converge.stat_join';
CREATE VIEW converge.stat_join AS
    SELECT s.peer, s.state, s.table_name, s.rows, s.bytes, j.started_at,
        CASE WHEN j.last_error IS NULL THEN p.last_error ELSE j.last_error END AS last_error
    FROM converge.stat_get_join() s
    LEFT JOIN converge.joining j ON j.peer OPERATOR(pg_catalog.=) s.peer
    LEFT JOIN converge.stat_peers p ON p.name OPERATOR(pg_catalog.=) s.peer AND j.ended_at IS NULL
    WHERE s.peer IS NOT NULL;
COMMENT ON VIEW converge.stat_join IS 'how far converge.join() is, or how it has ended';
COMMENT ON COLUMN converge.stat_join.state IS
    'fencing (writes are being ended), copying, catching up, done or failed';
COMMENT ON COLUMN converge.stat_join.table_name IS 'whose rows came last';
CREATE FUNCTION converge.snapshot(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 1000 AS 'MODULE_PATHNAME', 'snapshot';
COMMENT ON FUNCTION converge.snapshot(bytea) IS
    'peer protocol: all replicated rows, for a node that joins';
CREATE FUNCTION converge.compare("table" regclass, peer text, OUT key jsonb, OUT kind text,
    OUT here jsonb, OUT there jsonb, OUT here_clock converge.vclock, OUT there_clock converge.vclock)
    RETURNS SETOF record
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'compare';
COMMENT ON FUNCTION converge.compare(regclass, text) IS
    'rows of a replicated table in which this node and a peer differ for good: lost_here, lost_there, content or gone; changes nothing';
CREATE FUNCTION converge.repair("table" regclass, peer text, keep text DEFAULT 'known') RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'repair';
COMMENT ON FUNCTION converge.repair(regclass, text, text) IS
    'mend the rows that compare() lists, on all nodes: what clocks prove, or also by keeping the version here or there; returns how many';
CREATE FUNCTION converge.digests(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'digests';
COMMENT ON FUNCTION converge.digests(bytea) IS
    'peer protocol: where the rows of a table differ';
CREATE FUNCTION converge.again(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'again';
COMMENT ON FUNCTION converge.again(bytea) IS
    'peer protocol: rows that the peer has lost are sent once more';
CREATE FUNCTION converge.show_key(relid oid, key bytea) RETURNS jsonb
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'show_key';
COMMENT ON FUNCTION converge.show_key(oid, bytea) IS 'for the view converge.quarantined_rows';
CREATE FUNCTION converge.show_row(relid oid, image bytea) RETURNS jsonb
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'show_row';
COMMENT ON FUNCTION converge.show_row(oid, bytea) IS 'for the view converge.quarantined_rows';
REVOKE ALL ON FUNCTION converge.show_key(oid, bytea), converge.show_row(oid, bytea) FROM PUBLIC;
CREATE VIEW converge.quarantined_rows AS
    SELECT c.oid::pg_catalog.regclass AS "table", converge.show_key(q.relid, q.key) AS key,
        converge.show_row(q.relid, q.image) AS "row", q.reason, q.detail, q.since
    FROM converge.quarantine q JOIN pg_catalog.pg_class c ON c.oid OPERATOR(pg_catalog.=) q.relid;
COMMENT ON VIEW converge.quarantined_rows IS
    'rows that violate a constraint here, and wait until they do not';
CREATE FUNCTION converge.row_on_nodes("table" regclass, key jsonb, OUT node text, OUT "exists" boolean,
    OUT "row" jsonb, OUT clock converge.vclock)
    RETURNS SETOF record
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 5 AS 'MODULE_PATHNAME', 'row_on_nodes';
COMMENT ON FUNCTION converge.row_on_nodes(regclass, jsonb) IS
    'a row as each node has it; what clocks prove to be lost is repaired';
CREATE TABLE converge.comparisons (
    relid oid PRIMARY KEY,
    peer text,
    compared_at timestamptz NOT NULL DEFAULT pg_catalog.now(),
    tried_at timestamptz,
    seconds float8,
    differences int8 NOT NULL DEFAULT 0,
    repaired int8 NOT NULL DEFAULT 0,
    last_error text
);
COMMENT ON TABLE converge.comparisons IS 'when replicated tables were compared; see the view converge.stat_compare';
CREATE TABLE converge.found_differences (
    relid oid NOT NULL,
    peer text NOT NULL,
    key bytea NOT NULL,
    kind text NOT NULL,
    here_clock converge.vclock,
    there_clock converge.vclock,
    found_at timestamptz NOT NULL DEFAULT pg_catalog.now(),
    tried boolean NOT NULL DEFAULT false
);
ALTER TABLE converge.found_differences REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.found_differences IS 'see the view converge.differences';
CREATE VIEW converge.stat_compare AS
    SELECT c.relid::pg_catalog.regclass AS "table", c.peer, CASE WHEN c.peer IS NOT NULL THEN c.compared_at END AS compared_at,
        c.seconds, c.differences, c.repaired, c.last_error
    FROM converge.comparisons c JOIN pg_catalog.pg_class t ON t.oid OPERATOR(pg_catalog.=) c.relid;
COMMENT ON VIEW converge.stat_compare IS
    'how each table was compared last by itself (converge.compare_interval), and how many rows were repaired in all';
GRANT SELECT ON converge.stat_compare TO pg_monitor;
CREATE VIEW converge.differences AS
    SELECT t.oid::pg_catalog.regclass AS "table", d.peer, converge.show_key(d.relid, d.key) AS key, d.kind,
        d.here_clock, d.there_clock, d.found_at
    FROM converge.found_differences d JOIN pg_catalog.pg_class t ON t.oid OPERATOR(pg_catalog.=) d.relid;
COMMENT ON VIEW converge.differences IS
    'rows in which a peer was found to differ, and that are not repaired; converge.compare() shows them as they are now';
CREATE FUNCTION converge.compare_rows("table" regclass, peer text, keys bytea[], mend boolean,
    OUT key bytea, OUT kind text, OUT here_clock converge.vclock, OUT there_clock converge.vclock, OUT mended boolean)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'compare_rows';
COMMENT ON FUNCTION converge.compare_rows(regclass, text, bytea[], boolean) IS
    'internal: for the worker that compares tables';
REVOKE ALL ON FUNCTION converge.compare_rows(regclass, text, bytea[], boolean) FROM PUBLIC;
CREATE FUNCTION converge.last_write(OUT seq int8, OUT asked text, OUT reached bool,
    OUT acknowledged text[], OUT missing text[])
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'last_write';
COMMENT ON FUNCTION converge.last_write() IS
    'the latest commit of this session that changed replicated tables: the level it asked for, and which nodes have it by now';
CREATE FUNCTION converge.stat_get_consistency(OUT level text, OUT commits int8, OUT statements int8,
    OUT reached int8, OUT timeouts int8, OUT mean_ms float8, OUT p50_ms float8, OUT p95_ms float8,
    OUT p99_ms float8, OUT within_bound int8, OUT waited_for_bound int8, OUT beyond_bound int8,
    OUT mean_staleness_ms float8)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'stat_get_consistency';
COMMENT ON FUNCTION converge.stat_get_consistency() IS
    'the view converge.stat_consistency';
CREATE VIEW converge.stat_consistency AS
    SELECT * FROM converge.stat_get_consistency();
COMMENT ON VIEW converge.stat_consistency IS
    'one row per level of consistency that was asked for since converge.stat_reset(): how often it was reached, and how long that took';
COMMENT ON COLUMN converge.stat_consistency.timeouts IS
    'waits that ended without the level, also because they were canceled';
COMMENT ON COLUMN converge.stat_consistency.within_bound IS
    'statements with converge.max_staleness that found everything fresh enough; waited_for_bound: that had to wait for it; beyond_bound: that failed, or went on with a warning';
CREATE FUNCTION converge.adaptive_level(OUT level text, OUT since timestamptz,
    OUT failing int8, OUT slow int8, OUT back int8)
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'adaptive_level';
COMMENT ON FUNCTION converge.adaptive_level() IS
    'what level "adaptive" is now and since when, and how often it has changed because waits failed, were slow, or were quick again';
CREATE FUNCTION converge.nodes_with(token text) RETURNS SETOF text
    LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'nodes_with';
COMMENT ON FUNCTION converge.nodes_with(text) IS
    'the nodes that have all that a session with this token has written or seen, as last heard';
CREATE FUNCTION converge.staleness(OUT node text, OUT seconds float8, OUT entries int8)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'staleness';
COMMENT ON FUNCTION converge.staleness() IS
    'for each other node, how old at most what this node has of it is, and how many transactions are known to be lacking';
CREATE FUNCTION converge.row_status(tab regclass, key jsonb) RETURNS text
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'row_status';
COMMENT ON FUNCTION converge.row_status(regclass, jsonb) IS
    'where the latest version of a row is: spreading, everywhere, or in conflict; null if there is no such row';
CREATE FUNCTION converge.sync_status(OUT status text, OUT nodes int4, OUT silent text[],
    OUT behind text[], OUT lacking_here int8, OUT lacking_elsewhere int8)
    LANGUAGE sql VOLATILE PARALLEL RESTRICTED AS
    'SELECT v.state, v.members, v.silent, v.behind, v.lacking_here, v.lacking_elsewhere FROM converge.sync_verdict() v';
COMMENT ON FUNCTION converge.sync_status() IS
    'for an application''s own page: converged, syncing, partitioned or stalled, with numbers; converge.sync_verdict() says more';
CREATE FUNCTION converge.stat_get_convergence(OUT origin text, OUT entries int8,
    OUT mean_ms float8, OUT p50_ms float8, OUT p95_ms float8, OUT p99_ms float8, OUT max_ms float8,
    OUT buckets int8[])
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'stat_get_convergence';
COMMENT ON FUNCTION converge.stat_get_convergence() IS
    'the view converge.stat_convergence, and how many entries took 2^0, 2^1, ... 2^31 microseconds or more';
CREATE VIEW converge.stat_convergence AS
    SELECT c.origin, c.entries, c.mean_ms, c.p50_ms, c.p95_ms, c.p99_ms, c.max_ms
    FROM converge.stat_get_convergence() c;
COMMENT ON VIEW converge.stat_convergence IS
    'how long transactions take from their commit on another node to their commit here, and, as "everywhere", from here to all nodes';
COMMENT ON COLUMN converge.stat_convergence.entries IS
    'how many were measured since converge.stat_reset() or the start of the server';
GRANT SELECT ON converge.stat_convergence TO PUBLIC;
CREATE FUNCTION converge.stat_reset() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'stat_reset';
COMMENT ON FUNCTION converge.stat_reset() IS
    'begin to count and measure anew, in converge.stat_convergence, stat_consistency and stat_peers';
REVOKE ALL ON FUNCTION converge.stat_reset() FROM PUBLIC;
CREATE FUNCTION converge.staleness_probability(after interval) RETURNS float8
    LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'staleness_probability';
COMMENT ON FUNCTION converge.staleness_probability(interval) IS
    'how likely a read here misses a write of another node that was committed so long ago, 0 to 1, as measured; null if nothing was';
CREATE FUNCTION converge.estimate_convergence(nodes int4, topology text DEFAULT 'mesh',
    rtt interval DEFAULT '1ms', apply interval DEFAULT '1ms') RETURNS interval
    LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'estimate_convergence';
COMMENT ON FUNCTION converge.estimate_convergence(int4, text, interval, interval) IS
    'how long until all nodes have a change: rounds of the topology (mesh, star, ring, chain, random 2), each of a round trip and the time to apply it';
CREATE VIEW converge.stat_conflicts AS
    SELECT c."table" AS table_name, c.conflict_type AS kind, c.decision, pg_catalog.count(*) AS count,
        pg_catalog.count(DISTINCT c.key) AS keys, pg_catalog.max(c.at) AS last_at
    FROM converge.conflicts c GROUP BY c."table", c.conflict_type, c.decision;
COMMENT ON VIEW converge.stat_conflicts IS
    'how many conflicts there were on tables that you own, by table, kind and decision, as long as they are kept';
COMMENT ON COLUMN converge.stat_conflicts.keys IS 'how many different rows';
GRANT SELECT ON converge.stat_conflicts TO PUBLIC;
CREATE FUNCTION converge.sync_verdict(patience interval DEFAULT '0',
    OUT state text, OUT finding text, OUT what_to_do text, OUT members int4,
    OUT silent text[], OUT behind text[], OUT lacking_here int8, OUT lacking_elsewhere int8,
    OUT heard_at timestamptz)
    LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'sync_verdict';
COMMENT ON FUNCTION converge.sync_verdict(interval) IS
    'is everything in sync?  converged, syncing, stalled or partitioned; with patience, of what was committed when it was asked';
CREATE VIEW converge.own_facts AS
    SELECT pg_catalog.jsonb_build_object(
        'peers', COALESCE((SELECT pg_catalog.jsonb_agg(p.name) FROM converge.stat_get_peers() p), '[]'),
        'tables', COALESCE((SELECT pg_catalog.jsonb_agg(pg_catalog.format('%I.%I', n.nspname, c.relname))
            FROM converge.replicated r JOIN pg_catalog.pg_class c ON c.oid OPERATOR(pg_catalog.=) r.relid
            JOIN pg_catalog.pg_namespace n ON n.oid OPERATOR(pg_catalog.=) c.relnamespace
            WHERE n.nspname OPERATOR(pg_catalog.<>) 'converge' AND NOT c.relispartition), '[]'),
        'numbers', (SELECT pg_catalog.jsonb_build_array(o.number, o.total)
            FROM converge.own_numbers o JOIN converge.node n ON n.node_name OPERATOR(pg_catalog.=) o.node_name)) AS about;
COMMENT ON VIEW converge.own_facts IS 'internal: what converge.facts() says of this node';
CREATE TABLE converge.peer_facts (
    node_name text PRIMARY KEY,
    heard_at timestamptz NOT NULL,
    about jsonb NOT NULL
);
COMMENT ON TABLE converge.peer_facts IS 'what peers have said of themselves, for converge.check()';
CREATE FUNCTION converge.facts(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'facts';
COMMENT ON FUNCTION converge.facts(bytea) IS
    'peer protocol: what time it is here, and what this node says of itself';
CREATE FUNCTION converge.tables_with_orphans(OUT "table" regclass, OUT foreign_key name, OUT parent regclass)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'tables_with_orphans';
COMMENT ON FUNCTION converge.tables_with_orphans() IS
    'internal: small replicated tables with rows whose parent is not there';
CREATE FUNCTION converge.some_of(names text[]) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
    AS $$ SELECT pg_catalog.concat(pg_catalog.array_to_string($1[1:5], ', '),
        CASE WHEN pg_catalog.cardinality($1) OPERATOR(pg_catalog.>) 5
            THEN pg_catalog.format(' and %s more', pg_catalog.cardinality($1) OPERATOR(pg_catalog.-) 5) END) $$;
COMMENT ON FUNCTION converge.some_of(text[]) IS 'internal: the first names of a list, and how many there are besides';
CREATE VIEW converge.findings AS
    WITH told AS (
        SELECT f.node_name, f.about, f.heard_at, (SELECT o.about FROM converge.own_facts o) AS ours,
            (SELECT n.node_name FROM converge.node n) AS self,
            pg_catalog.date_trunc('second', pg_catalog.clock_timestamp() OPERATOR(pg_catalog.-) f.heard_at) AS age
        FROM converge.peer_facts f WHERE f.node_name IN (SELECT p.name FROM converge.stat_get_peers() p)
    )
    -- settings
    SELECT 'fail' AS level, 'setting converge.exchange' AS subject,
        'no database of this server exchanges changes with other nodes' AS finding,
        'Set it to on and reload, unless this is a copy to try something.' AS what_to_do
    FROM pg_catalog.pg_settings s
    WHERE s.name OPERATOR(pg_catalog.=) 'converge.exchange' AND s.setting OPERATOR(pg_catalog.=) 'off'
    UNION ALL
    SELECT 'warn', pg_catalog.concat('setting ', s.name),
        'it is off: after a crash of the machine this node may lack what other nodes have from it, or be damaged',
        'Set it to on and reload.'
    FROM pg_catalog.pg_settings s
    WHERE s.name IN ('fsync', 'full_page_writes') AND s.setting OPERATOR(pg_catalog.=) 'off'
    UNION ALL
    SELECT 'fail', 'setting session_replication_role',
        pg_catalog.format('%s changes replicated tables without telling other nodes',
            CASE WHEN d.setrole OPERATOR(pg_catalog.=) 0::pg_catalog.oid THEN 'whoever connects to this database'
                ELSE pg_catalog.format('role %s', d.setrole::pg_catalog.regrole) END),
        'Reset it for the database and the role; SET it in the sessions that need it.'
    FROM pg_catalog.pg_db_role_setting d, pg_catalog.unnest(d.setconfig) c
    WHERE c OPERATOR(pg_catalog.~*) '^session_replication_role=replica'
        AND d.setdatabase IN (0::pg_catalog.oid, (SELECT b.oid FROM pg_catalog.pg_database b
            WHERE b.datname OPERATOR(pg_catalog.=) pg_catalog.current_database()))
    UNION ALL
    SELECT 'warn', 'setting max_worker_processes',
        pg_catalog.format('%s of %s processes for background workers are in use: a link that ends cannot begin again',
            w.used, m.setting),
        'Increase it and restart the server.'
    FROM pg_catalog.pg_settings m, (SELECT pg_catalog.count(*) AS used FROM pg_catalog.pg_stat_activity a
        WHERE a.backend_type NOT IN ('client backend', 'autovacuum launcher', 'autovacuum worker', 'walsender',
            'walreceiver', 'checkpointer', 'background writer', 'startup', 'archiver', 'walwriter', 'logger',
            'walsummarizer', 'io worker', 'slotsync worker', 'standalone backend', 'parallel worker')) w
    WHERE m.name OPERATOR(pg_catalog.=) 'max_worker_processes'
        AND w.used OPERATOR(pg_catalog.>=) m.setting::pg_catalog.int8
    -- links
    UNION ALL
    SELECT 'fail', pg_catalog.format('peer %s', p.name),
        pg_catalog.format('nothing is taken from it: %s', p.last_error),
        'Remove the cause; the link is tried again by itself. See the table of messages in the manual, "Running nodes".'
    FROM converge.stat_peers p WHERE p.state OPERATOR(pg_catalog.=) 'failed'
    UNION ALL
    SELECT 'warn', pg_catalog.format('peer %s', p.name), 'nothing is taken from it, as somebody has paused it',
        pg_catalog.format('SELECT converge.peer_resume(%L);', p.name)
    FROM converge.stat_peers p WHERE p.state OPERATOR(pg_catalog.=) 'paused'
    -- tables
    UNION ALL
    SELECT 'fail', pg_catalog.format('table %s', t."table"),
        'its triggers are disabled: what is written here does not reach other nodes',
        pg_catalog.format('ALTER TABLE %s ENABLE TRIGGER "~~converge_stamp", ENABLE TRIGGER "!converge_capture", ENABLE TRIGGER "~~converge_truncate"; then converge.repair() sends what was written meanwhile.',
            t."table")
    FROM converge.tables t WHERE NOT t.capturing
    UNION ALL
    SELECT 'warn', pg_catalog.format('table %s', q.relid::pg_catalog.regclass),
        pg_catalog.format('rows violate a constraint here, and are not visible until they do not: %s', pg_catalog.count(*)),
        'See converge.quarantined_rows. They come back by themselves once nothing is in their way.'
    FROM converge.quarantine q GROUP BY q.relid
    UNION ALL
    SELECT 'fail', pg_catalog.format('table %s', d.relid::pg_catalog.regclass),
        pg_catalog.format('rows differ from those of %s: %s', d.peer, pg_catalog.count(*)),
        pg_catalog.format('SELECT converge.repair(%L, %L); where no clock says which row is right, converge.compare() shows both, and with keep => ''here'' those that are here stay.',
            d.relid::pg_catalog.regclass, d.peer)
    FROM converge.found_differences d GROUP BY d.relid, d.peer
    -- the log
    UNION ALL
    SELECT 'warn', 'change log',
        pg_catalog.format('it has %s of %s: above that, entries are dropped that a node has not taken',
            pg_catalog.pg_size_pretty(n.log_bytes), pg_catalog.current_setting('converge.max_log_size')),
        pg_catalog.format('%s has taken least. Bring it back; or converge.forget_peer() if it is gone for good; or increase converge.max_log_size.',
            (SELECT h.node_name FROM converge.hints h WHERE NOT h.forgotten ORDER BY h.kept_entries DESC LIMIT 1))
    FROM converge.stat_node n
    WHERE n.log_bytes OPERATOR(pg_catalog.>)
        (pg_catalog.pg_size_bytes(pg_catalog.current_setting('converge.max_log_size')) OPERATOR(pg_catalog.*) 0.8)
    -- versions
    UNION ALL
    SELECT 'warn', 'extension pg_converge',
        pg_catalog.format('version %s is installed, and the SQL objects of this database are of %s', a.default_version, x.extversion),
        'ALTER EXTENSION pg_converge UPDATE;'
    FROM pg_catalog.pg_available_extensions() a JOIN pg_catalog.pg_extension x ON x.extname OPERATOR(pg_catalog.=) a.name
    WHERE a.name OPERATOR(pg_catalog.=) 'pg_converge' AND x.extversion OPERATOR(pg_catalog.<>) a.default_version
    UNION ALL
    SELECT 'warn', pg_catalog.format('node %s', v.node_name),
        pg_catalog.format('it runs pg_converge %s, and this node %s', CASE v.release WHEN 0 THEN '0.1' ELSE pg_catalog.concat_ws('.',
            v.release OPERATOR(pg_catalog./) 1000000, (v.release OPERATOR(pg_catalog./) 1000) OPERATOR(pg_catalog.%) 1000,
            v.release OPERATOR(pg_catalog.%) 1000) END, x.extversion),
        'Install the same version on all nodes, one after the other. Until then what is new in it is not used.'
    FROM converge.member_versions v JOIN converge.members m ON m.node_name OPERATOR(pg_catalog.=) v.node_name AND NOT m.forgotten
    CROSS JOIN pg_catalog.pg_extension x
    CROSS JOIN LATERAL (SELECT pg_catalog.regexp_match(x.extversion, '^(\d+)\.(\d+)\.(\d+)')::pg_catalog.int4[]) n(v)
    WHERE x.extname OPERATOR(pg_catalog.=) 'pg_converge' AND v.release OPERATOR(pg_catalog.<>)
        ((n.v[1] OPERATOR(pg_catalog.*) 1000000) OPERATOR(pg_catalog.+) (n.v[2] OPERATOR(pg_catalog.*) 1000) OPERATOR(pg_catalog.+) n.v[3])
    -- what peers have said
    UNION ALL
    SELECT 'warn', pg_catalog.format('peer %s', t.node_name),
        pg_catalog.format('this node is not among its peers, so it gets changes from here only if others hand them on (it said so %s ago)', t.age),
        pg_catalog.format('Add %s to converge.peers there.', t.self)
    FROM told t WHERE NOT (t.about OPERATOR(pg_catalog.->) 'peers') OPERATOR(pg_catalog.?) t.self
    UNION ALL
    SELECT 'fail', pg_catalog.format('peer %s', t.node_name),
        pg_catalog.format('it does not replicate %s, as this node does (it said so %s ago)', converge.some_of(x.names), t.age),
        'Create what is missing there, and call converge.replicate(): the first change of such a table holds up all that comes after it.'
    FROM told t CROSS JOIN LATERAL (SELECT pg_catalog.array_agg(d.name ORDER BY d.name) FROM (
        -- the peer may have followed since it said so
        SELECT pg_catalog.format('%I.%I', n.nspname, c.relname) FROM converge.replicated r
        JOIN pg_catalog.pg_class c ON c.oid OPERATOR(pg_catalog.=) r.relid AND NOT c.relispartition
        JOIN pg_catalog.pg_namespace n ON n.oid OPERATOR(pg_catalog.=) c.relnamespace AND n.nspname OPERATOR(pg_catalog.<>) 'converge'
        WHERE r.since OPERATOR(pg_catalog.<) t.heard_at EXCEPT
        SELECT pg_catalog.jsonb_array_elements_text(t.about OPERATOR(pg_catalog.->) 'tables')) d(name)) x(names)
    WHERE x.names IS NOT NULL
    UNION ALL
    SELECT 'fail', pg_catalog.format('peer %s', t.node_name),
        pg_catalog.format('it replicates %s, and this node does not (it said so %s ago)', converge.some_of(x.names), t.age),
        'Create what is missing here, and call converge.replicate(): the first change of such a table holds up all that comes after it.'
    FROM told t CROSS JOIN LATERAL (SELECT pg_catalog.array_agg(d.name ORDER BY d.name) FROM (
        SELECT pg_catalog.jsonb_array_elements_text(t.about OPERATOR(pg_catalog.->) 'tables') EXCEPT
        SELECT pg_catalog.jsonb_array_elements_text(t.ours OPERATOR(pg_catalog.->) 'tables')) d(name)) x(names)
    WHERE x.names IS NOT NULL
    -- sequences
    UNION ALL
    SELECT 'fail', pg_catalog.format('peer %s', t.node_name),
        pg_catalog.format('its sequences can give out the numbers that those here do: it has (number, of) %s, and this node %s',
            t.about OPERATOR(pg_catalog.->) 'numbers', t.ours OPERATOR(pg_catalog.->) 'numbers'),
        'SELECT converge.own_sequences(number, of); with another number on each node, and the same "of" on all.'
    FROM told t WHERE (t.about OPERATOR(pg_catalog.->) 'numbers') OPERATOR(pg_catalog.=) (t.ours OPERATOR(pg_catalog.->) 'numbers')
            AND (t.ours OPERATOR(pg_catalog.->) 'numbers') OPERATOR(pg_catalog.<>) 'null'
        OR (t.about OPERATOR(pg_catalog.#>) '{numbers,1}') OPERATOR(pg_catalog.<>) (t.ours OPERATOR(pg_catalog.#>) '{numbers,1}')
    UNION ALL
    SELECT 'warn', 'sequences', pg_catalog.format('other nodes can give out the same numbers for %s', converge.some_of(s.names)),
        'SELECT converge.own_sequences(1, 16); with another first number on each node.'
    FROM (SELECT pg_catalog.array_agg(pg_catalog.format('%s.%I', d.relid::pg_catalog.regclass, a.attname) ORDER BY a.attrelid, a.attnum)
        FROM converge.drawn_sequences d JOIN converge.replicated r ON r.relid OPERATOR(pg_catalog.=) d.relid
        JOIN pg_catalog.pg_attribute a ON a.attrelid OPERATOR(pg_catalog.=) d.relid AND a.attnum OPERATOR(pg_catalog.=) d.attnum
        WHERE d.increment OPERATOR(pg_catalog.=) 1) s(names)
    WHERE s.names IS NOT NULL AND EXISTS (SELECT FROM converge.members m WHERE NOT m.forgotten)
    -- clocks
    UNION ALL
    SELECT CASE WHEN pg_catalog.abs(p.clock_ahead) OPERATOR(pg_catalog.>) c.most THEN 'fail' ELSE 'warn' END,
        pg_catalog.format('peer %s', p.name),
        pg_catalog.format('its clock is %s s %s the one here', pg_catalog.round(pg_catalog.abs(p.clock_ahead)::pg_catalog.numeric, 1),
            CASE WHEN p.clock_ahead OPERATOR(pg_catalog.>) 0 THEN 'ahead of' ELSE 'behind' END),
        'Run NTP on both servers. Above converge.max_clock_skew the changes of the faster one are held back.'
    FROM converge.stat_peers p, (SELECT s.setting::pg_catalog.float8 OPERATOR(pg_catalog./) 1000 FROM pg_catalog.pg_settings s
        WHERE s.name OPERATOR(pg_catalog.=) 'converge.max_clock_skew') c(most)
    WHERE pg_catalog.abs(p.clock_ahead) OPERATOR(pg_catalog.>) 1
    -- other limits
    UNION ALL
    SELECT 'warn', pg_catalog.format('node %s', h.node_name),
        pg_catalog.format('what is kept for it may be dropped from %s on', h.expires_at),
        'Bring it back before that; or converge.forget_peer() if it is gone for good; or increase converge.max_hint_age.'
    FROM converge.hints h, pg_catalog.pg_settings s
    WHERE s.name OPERATOR(pg_catalog.=) 'converge.max_hint_age' AND NOT h.available AND h.kept_entries OPERATOR(pg_catalog.>) 0
        AND h.expires_at OPERATOR(pg_catalog.<) (pg_catalog.now() OPERATOR(pg_catalog.+)
            (pg_catalog.interval '0.5 seconds' OPERATOR(pg_catalog.*) s.setting::pg_catalog.float8))
    UNION ALL
    SELECT 'warn', 'replica ids', pg_catalog.format('%s of 1024 are in use', o.n), 'See "Replica ids" in the manual, "Running nodes".'
    FROM (SELECT pg_catalog.count(*) AS n FROM converge.origins) o WHERE o.n OPERATOR(pg_catalog.>) 768
    UNION ALL
    SELECT 'warn', pg_catalog.format('table %s', o."table"),
        pg_catalog.format('some rows have no parent in %s, by the foreign key %I', o.parent, o.foreign_key),
        pg_catalog.format('SELECT * FROM converge.orphans(%L); then insert the parents again, or delete these rows.', o."table")
    FROM converge.tables_with_orphans() o;
COMMENT ON VIEW converge.findings IS 'what converge.check() finds on this node, besides its first line';
GRANT SELECT ON converge.findings TO PUBLIC;
CREATE FUNCTION converge.check(OUT level text, OUT subject text, OUT finding text, OUT what_to_do text)
    RETURNS SETOF record
    LANGUAGE sql VOLATILE PARALLEL RESTRICTED ROWS 10 SET jit TO off
    AS $$
    SELECT * FROM (SELECT CASE WHEN v.state OPERATOR(pg_catalog.=) 'converged' THEN 'ok'
                WHEN v.state OPERATOR(pg_catalog.=) 'syncing' THEN 'warn' ELSE 'fail' END,
            'sync', v.finding, v.what_to_do FROM converge.sync_verdict('500ms') v) first
    UNION ALL
    SELECT * FROM (SELECT f.* FROM converge.findings f ORDER BY f.level, f.subject, f.finding) more
    $$;
COMMENT ON FUNCTION converge.check() IS
    'is everything in sync?  Then all else that is wrong, and what to do about it; level is ok, warn or fail';
CREATE FUNCTION converge.orphans("table" regclass, OUT foreign_key name, OUT key jsonb,
    OUT parent regclass, OUT parent_key jsonb, OUT finding text)
    RETURNS SETOF record
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'orphans';
COMMENT ON FUNCTION converge.orphans(regclass) IS
    'rows whose foreign key leads to no row: the parent is missing, as another node has deleted it at the same time, or quarantined';
CREATE FUNCTION converge.only_at() RETURNS trigger
    LANGUAGE C VOLATILE AS 'MODULE_PATHNAME', 'only_at';
COMMENT ON FUNCTION converge.only_at() IS
    'for a trigger before INSERT or UPDATE: rows are written on the node of this name only, so that one node decides who gets a value';
CREATE FUNCTION converge.advise("table" regclass)
    RETURNS TABLE (column_name text, finding text, suggestion text)
    LANGUAGE sql VOLATILE STRICT PARALLEL RESTRICTED SET search_path TO pg_catalog, pg_temp
    AS $$
    WITH this AS (
        SELECT c.oid, c.oid::pg_catalog.regclass AS name, r."table" IS NOT NULL AS replicated,
            (SELECT i.indexrelid FROM pg_catalog.pg_index i WHERE i.indrelid OPERATOR(pg_catalog.=) c.oid
                AND CASE WHEN r."table" IS NULL THEN i.indisprimary
                    ELSE i.indexrelid OPERATOR(pg_catalog.=) r.key END) AS key
        FROM pg_catalog.pg_class c LEFT JOIN converge.tables r ON r."table" OPERATOR(pg_catalog.=) c.oid::pg_catalog.regclass
        WHERE c.oid OPERATOR(pg_catalog.=) $1
    ),
    -- how often two nodes have written a column at the same time, as far as conflicts are kept
    crossed AS (
        SELECT e.key AS column_name, pg_catalog.count(*) AS times
        FROM converge.conflicts f CROSS JOIN LATERAL pg_catalog.jsonb_each(f.local_row) e
        WHERE f."table" OPERATOR(pg_catalog.=) $1::pg_catalog.text AND f.remote_row OPERATOR(pg_catalog.?) e.key
            AND (f.remote_row OPERATOR(pg_catalog.->) e.key) OPERATOR(pg_catalog.<>) e.value
        GROUP BY e.key
    ),
    cols AS (
        SELECT a.attnum, a.attname::pg_catalog.text AS name, pg_catalog.quote_ident(a.attname) AS quoted,
            t.typname, t.typcategory, pg_catalog.pg_get_expr(d.adbin, d.adrelid) AS value_default,
            COALESCE(x.times, 0) AS times,
            EXISTS (SELECT FROM pg_catalog.pg_index i WHERE i.indexrelid OPERATOR(pg_catalog.=) this.key
                AND a.attnum OPERATOR(pg_catalog.=) ANY (i.indkey)) AS in_key,
            EXISTS (SELECT FROM pg_catalog.pg_constraint k WHERE k.conrelid OPERATOR(pg_catalog.=) a.attrelid
                AND k.contype IN ('f', 'u', 'x') AND a.attnum OPERATOR(pg_catalog.=) ANY (k.conkey)) AS tied,
            EXISTS (SELECT FROM pg_catalog.pg_constraint k WHERE k.conrelid OPERATOR(pg_catalog.=) a.attrelid
                AND k.contype OPERATOR(pg_catalog.=) 'c' AND k.conkey OPERATOR(pg_catalog.=) ARRAY[a.attnum]
                AND pg_catalog.pg_get_constraintdef(k.oid) OPERATOR(pg_catalog.~) '>=? ') AS bounded,
            EXISTS (SELECT FROM converge.strategies s WHERE s."table" OPERATOR(pg_catalog.=) $1
                AND s.column_name OPERATOR(pg_catalog.=) a.attname AND s.strategy OPERATOR(pg_catalog.<>) 'lww') AS chosen
        FROM this JOIN pg_catalog.pg_attribute a ON a.attrelid OPERATOR(pg_catalog.=) this.oid
        JOIN pg_catalog.pg_type t ON t.oid OPERATOR(pg_catalog.=) a.atttypid
        LEFT JOIN pg_catalog.pg_attrdef d ON d.adrelid OPERATOR(pg_catalog.=) a.attrelid AND d.adnum OPERATOR(pg_catalog.=) a.attnum
        LEFT JOIN crossed x ON x.column_name OPERATOR(pg_catalog.=) a.attname::pg_catalog.text
        WHERE a.attnum OPERATOR(pg_catalog.>) 0 AND NOT a.attisdropped AND a.attname OPERATOR(pg_catalog.<>) '_converge'
            AND a.attgenerated OPERATOR(pg_catalog.=) ''
    ),
    -- what a column is for, by its type, name, default, constraints and conflicts
    meant AS (
        SELECT c.*, CASE
            WHEN c.in_key OR c.tied OR c.chosen THEN NULL
            WHEN c.typcategory OPERATOR(pg_catalog.=) 'N' AND c.name OPERATOR(pg_catalog.~*) '(^|_)(max|highest|peak|best|record)(_|$)' THEN 'max'
            WHEN c.typcategory OPERATOR(pg_catalog.=) 'N' AND c.name OPERATOR(pg_catalog.~*) '(^|_)(min|lowest)(_|$)' THEN 'min'
            WHEN c.typcategory OPERATOR(pg_catalog.=) 'N' AND (c.times OPERATOR(pg_catalog.>) 0 OR c.value_default OPERATOR(pg_catalog.~) '^\(?''?0(\.0*)?''?\)?(::.*)?$'
                    OR c.name OPERATOR(pg_catalog.~*) '(^|_)(n|num|count|counter|qty|quantity|stock|balance|total|sum|points|score|views|likes|hits|visits|votes)(_|$)')
                THEN CASE WHEN c.bounded AND c.typname IN ('int2', 'int4', 'int8') THEN 'bounded' ELSE 'counter' END
            WHEN c.typcategory OPERATOR(pg_catalog.=) 'D' AND c.name OPERATOR(pg_catalog.~*) '(^|_)(last|latest|updated|modified|changed|seen)(_|$)' THEN 'latest'
            WHEN c.typname OPERATOR(pg_catalog.=) '_text' THEN 'orset'
            WHEN c.typcategory OPERATOR(pg_catalog.=) 'A' THEN 'union'
            WHEN c.typname OPERATOR(pg_catalog.=) 'jsonb' AND c.name OPERATOR(pg_catalog.~*) 'cart|basket' THEN 'cart'
            WHEN c.typname OPERATOR(pg_catalog.=) 'jsonb' THEN 'jsonb_merge'
            WHEN c.typname OPERATOR(pg_catalog.=) 'text' AND c.name OPERATOR(pg_catalog.~*) '(^|_)(body|content|text|article|document|notes?)$' THEN 'document'
            WHEN c.times OPERATOR(pg_catalog.>) 0 THEN 'overwritten'
            END AS meaning
        FROM cols c
    ),
    -- indexes whose values two nodes can take, and the trigger by which one of them decides
    shared AS (
        SELECT i.indexrelid, i.indkey, i.indisunique,
            pg_catalog.format('CREATE TRIGGER %I BEFORE INSERT OR UPDATE%s ON %s FOR EACH ROW EXECUTE FUNCTION converge.only_at(%L); on every node, and write there.',
                x.relname, (SELECT ' OF ' OPERATOR(pg_catalog.||) pg_catalog.string_agg(c.quoted, ', ' ORDER BY c.attnum) FROM cols c
                    WHERE c.attnum OPERATOR(pg_catalog.=) ANY (i.indkey) AND i.indexprs IS NULL AND NOT i.indnullsnotdistinct),
                $1, pg_catalog.current_setting('converge.node_name')) AS one_node
        FROM pg_catalog.pg_index i JOIN pg_catalog.pg_class x ON x.oid OPERATOR(pg_catalog.=) i.indexrelid
        WHERE i.indrelid OPERATOR(pg_catalog.=) $1 AND (i.indisunique OR i.indisexclusion)
            AND NOT EXISTS (SELECT FROM pg_catalog.pg_trigger g WHERE g.tgrelid OPERATOR(pg_catalog.=) $1
                AND g.tgfoid OPERATOR(pg_catalog.=) 'converge.only_at()'::pg_catalog.regprocedure AND g.tgenabled IN ('O', 'A')
                -- for each row, before INSERT and UPDATE, of these columns at least
                AND (g.tgtype::pg_catalog.int4 OPERATOR(pg_catalog.&) 23) OPERATOR(pg_catalog.=) 23 AND g.tgqual IS NULL
                AND (g.tgattr::pg_catalog.text OPERATOR(pg_catalog.=) '' OR NOT i.indnullsnotdistinct
                    AND g.tgattr::pg_catalog.int2[] OPERATOR(pg_catalog.@>) i.indkey::pg_catalog.int2[]))
    ),
    -- columns that become another type, on every node
    typed AS (
        SELECT m.*, pg_catalog.format('ALTER TABLE %s %sALTER COLUMN %s TYPE converge.%s USING %s::converge.%s; on every node',
            $1, CASE WHEN m.value_default IS NOT NULL THEN pg_catalog.format('ALTER COLUMN %s DROP DEFAULT, ', m.quoted) END,
            m.quoted, y.name, m.quoted, y.name) AS convert
        FROM meant m CROSS JOIN LATERAL (SELECT CASE m.meaning WHEN 'bounded' THEN 'bcounter' ELSE m.meaning END) y(name)
    )
    SELECT NULL, 'it has no key: two nodes that insert the same row make two, and an UPDATE finds rows by their first write',
        pg_catalog.format('ALTER TABLE %s ADD PRIMARY KEY (...); before converge.replicate()', this.name)
    FROM this WHERE this.key IS NULL
    UNION ALL
    SELECT c.name, 'other nodes give out the same numbers, and two new rows with one key become one',
        'SELECT converge.own_sequences(1, 16); with another first number on each node'
    FROM cols c JOIN converge.drawn_sequences s ON s.relid OPERATOR(pg_catalog.=) $1 AND s.attnum OPERATOR(pg_catalog.=) c.attnum
    WHERE s.increment OPERATOR(pg_catalog.=) 1
    UNION ALL
    SELECT (SELECT pg_catalog.string_agg(c.name, ', ' ORDER BY c.attnum) FROM cols c WHERE c.attnum OPERATOR(pg_catalog.=) ANY (i.indkey)),
        pg_catalog.format('%s is unique, and two nodes can take the same value at the same time: the later row is quarantined', i.indexrelid::pg_catalog.regclass),
        i.one_node OPERATOR(pg_catalog.||) ' If the application makes the value, DEFAULT converge.next_id() or converge.uuid7() will do.'
    FROM this JOIN shared i ON true
    WHERE i.indisunique AND i.indexrelid OPERATOR(pg_catalog.<>) this.key
        AND NOT EXISTS (SELECT FROM cols c WHERE c.attnum OPERATOR(pg_catalog.=) ANY (i.indkey)
            AND (c.typname OPERATOR(pg_catalog.=) 'uuid' OR c.value_default OPERATOR(pg_catalog.~) 'next_id\(|uuid'))
    UNION ALL
    SELECT (SELECT pg_catalog.string_agg(c.name, ', ' ORDER BY c.attnum) FROM cols c WHERE c.attnum OPERATOR(pg_catalog.=) ANY (k.conkey)),
        pg_catalog.format('%I excludes rows that two nodes can both write at the same time: the later one is quarantined', k.conname), i.one_node
    FROM pg_catalog.pg_constraint k JOIN shared i ON i.indexrelid OPERATOR(pg_catalog.=) k.conindid
    WHERE k.conrelid OPERATOR(pg_catalog.=) $1 AND k.contype OPERATOR(pg_catalog.=) 'x'
    UNION ALL
    SELECT (SELECT pg_catalog.string_agg(c.name, ', ' ORDER BY c.attnum) FROM cols c WHERE c.attnum OPERATOR(pg_catalog.=) ANY (k.conkey)),
        pg_catalog.format('another node can delete the row of %s that a new one refers to: see converge.orphans()', k.confrelid::pg_catalog.regclass),
        pg_catalog.format('SELECT converge.replicate(%L, on_delete => ''update_wins''); and UPDATE the parent in the transaction that inserts%s',
            k.confrelid::pg_catalog.regclass, CASE WHEN r."table" IS NOT NULL THEN
            '. It is replicated with another option: see "Rows without a parent" in the manual, "Running nodes"' END)
    FROM pg_catalog.pg_constraint k LEFT JOIN converge.tables r ON r."table" OPERATOR(pg_catalog.=) k.confrelid::pg_catalog.regclass
    WHERE k.conrelid OPERATOR(pg_catalog.=) $1 AND k.contype OPERATOR(pg_catalog.=) 'f' AND r.on_delete IS DISTINCT FROM 'update_wins'
    UNION ALL
    SELECT NULL, pg_catalog.format('trigger %I fires for changes of other nodes, too; if it writes to a replicated table, they have to wait', g.tgname),
        pg_catalog.format('ALTER TABLE %s ENABLE TRIGGER %I;', $1, g.tgname)
    FROM pg_catalog.pg_trigger g WHERE g.tgrelid OPERATOR(pg_catalog.=) $1 AND NOT g.tgisinternal AND g.tgenabled IN ('A', 'R')
    UNION ALL
    SELECT NULL, pg_catalog.format('%s: %s', k.object, k.finding), k.instead FROM converge.table_risks($1) k
    UNION ALL
    SELECT m.name, CASE m.meaning
            WHEN 'counter' THEN 'it seems to be counted: of two changes at the same time one is lost'
            WHEN 'bounded' THEN 'it is counted down to a limit: two nodes can both take the last one'
            WHEN 'max' THEN 'it seems to be a largest value: a smaller one that is written later replaces it'
            WHEN 'min' THEN 'it seems to be a smallest value: a larger one that is written later replaces it'
            WHEN 'latest' THEN 'it seems to be the latest time of something: an earlier one that is written later replaces it'
            WHEN 'orset' THEN 'it is a set: of elements that two nodes add at the same time one is lost'
            WHEN 'union' THEN 'it is an array: of elements that two nodes add at the same time one is lost'
            WHEN 'cart' THEN 'it seems to be a shopping cart: of two changes at the same time one is lost'
            WHEN 'jsonb_merge' THEN 'it is a document: of changes of two parts at the same time one is lost'
            WHEN 'document' THEN 'it seems to be a text that people edit: of two edits at the same time one is lost'
            ELSE pg_catalog.format('two nodes have written it at the same time, and the later one has won; conflicts: %s', m.times) END,
        CASE m.meaning
            WHEN 'bounded' THEN m.convert WHEN 'orset' THEN m.convert WHEN 'cart' THEN m.convert WHEN 'document' THEN m.convert
            ELSE pg_catalog.format('SELECT converge.set_strategy(%L, %L, %L);', $1, m.name, CASE m.meaning
                WHEN 'latest' THEN 'max' WHEN 'overwritten' THEN 'siblings' ELSE m.meaning END) END
    FROM typed m WHERE m.meaning IS NOT NULL
    $$;
COMMENT ON FUNCTION converge.advise(regclass) IS
    'what of a table can go wrong when several nodes write to it, by column, and what to do about it';
CREATE VIEW converge.help AS
    WITH topics AS (
        SELECT 1 AS number, 'look' AS topic, '{check,stat_peers,stat_convergence,stat_conflicts,stat_node,stat_join,hints,tables,node_info,sync_verdict,wait_for_sync,staleness_probability,estimate_convergence,stat_reset,all_run}'::pg_catalog.text[] AS names
        UNION ALL SELECT 2, 'set up', '{replicate,replicate_schema,unreplicate,join,grant_peer,revoke_peer,own_sequences,next_id,uuid7,only_at,advise,table_risks}'
        UNION ALL SELECT 3, 'nodes', '{peer_pause,peer_resume,forget_peer}'
        UNION ALL SELECT 4, 'conflicts', '{set_strategy,strategies,reset,siblings,resolve,explain_conflict,check_merge,conflicts}'
        UNION ALL SELECT 5, 'differences', '{compare,repair,digest,orphans,quarantined_rows}'
        UNION ALL SELECT 6, 'definitions', '{execute_ddl,run_ddl}'
        UNION ALL SELECT 7, 'rows', '{writer,changed_at,clock,describe,birth}'
    ),
    objects AS (
        SELECT p.proname AS name, pg_catalog.format('%s(%s)', p.proname,
                pg_catalog.regexp_replace(pg_catalog.pg_get_function_identity_arguments(p.oid), '(, )?OUT .*', '')) AS call,
            pg_catalog.obj_description(p.oid, 'pg_proc') AS what,
            EXISTS (SELECT FROM pg_catalog.pg_type t WHERE t.typnamespace OPERATOR(pg_catalog.=) p.pronamespace
                AND (t.oid OPERATOR(pg_catalog.=) p.prorettype OR t.oid OPERATOR(pg_catalog.=) ANY (p.proargtypes))) AS of_type
        FROM pg_catalog.pg_proc p WHERE p.pronamespace OPERATOR(pg_catalog.=) 'converge'::pg_catalog.regnamespace
        UNION ALL
        SELECT c.relname, c.relname::pg_catalog.text, pg_catalog.obj_description(c.oid, 'pg_class'), false
        FROM pg_catalog.pg_class c WHERE c.relnamespace OPERATOR(pg_catalog.=) 'converge'::pg_catalog.regnamespace
            AND c.relkind OPERATOR(pg_catalog.=) 'v'
    )
    SELECT COALESCE(t.topic, 'more') AS topic, o.call AS name, o.what
    FROM objects o LEFT JOIN topics t ON o.name::pg_catalog.text OPERATOR(pg_catalog.=) ANY (t.names)
    WHERE (t.topic OPERATOR(pg_catalog.=) 'rows' OR NOT o.of_type) AND o.name NOT IN ('help', 'findings')
        AND o.name::pg_catalog.text OPERATOR(pg_catalog.!~) '^stat_get_'
        AND o.what OPERATOR(pg_catalog.!~*) '^(peer protocol|for peers|internal|implementation|(event )?trigger|marks a value|support)|for the view'
    ORDER BY t.number, pg_catalog.array_position(t.names, o.name::pg_catalog.text), o.call;
COMMENT ON VIEW converge.help IS 'the functions and views for people, by topic';
GRANT SELECT ON converge.help TO PUBLIC;
CREATE FUNCTION converge.report() RETURNS text
    LANGUAGE C VOLATILE PARALLEL UNSAFE SET search_path = pg_catalog, pg_temp
    AS 'MODULE_PATHNAME', 'report';
COMMENT ON FUNCTION converge.report() IS
    'one HTML page with pictures: is everything in sync, links and their lag, how long changes take, conflicts by table and hour, log by node, differences, shares of keys';
CREATE TABLE converge.placement (
    table_name text PRIMARY KEY,
    copies int4 NOT NULL,
    _converge converge.row_state
);
COMMENT ON TABLE converge.placement IS 'how many nodes answer for each key of a store: see converge.set_copies()';
ALTER TABLE converge.placement ALTER COLUMN _converge SET STORAGE MAIN, ALTER COLUMN _converge SET STATISTICS 0;
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR UPDATE OR DELETE ON converge.placement
    FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR UPDATE OR DELETE ON converge.placement
    FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON converge.placement
    FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
INSERT INTO converge.replicated (relid, key_index, on_delete, granularity, key_columns)
    VALUES ('converge.placement'::pg_catalog.regclass, 'converge.placement_pkey'::pg_catalog.regclass, 0, 1, '{1}');
GRANT SELECT ON converge.placement TO PUBLIC;
CREATE FUNCTION converge.set_copies(store regclass, copies int4) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_copies';
COMMENT ON FUNCTION converge.set_copies(regclass, int4) IS
    'how many nodes answer for each key of a store, on all nodes; without it all do';
CREATE FUNCTION converge.owners(key text, copies int4 DEFAULT 3) RETURNS SETOF text
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE ROWS 3 AS 'MODULE_PATHNAME', 'owners';
COMMENT ON FUNCTION converge.owners(text, int4) IS
    'the nodes that answer for a key, in the order of preference';
CREATE FUNCTION converge.stat_get_ring(OUT node text, OUT datacenter text, OUT rack text, OUT share float8, OUT points int4)
    RETURNS SETOF record
    LANGUAGE C STABLE PARALLEL UNSAFE ROWS 5 AS 'MODULE_PATHNAME', 'stat_get_ring';
COMMENT ON FUNCTION converge.stat_get_ring() IS 'see the view converge.ring';
CREATE VIEW converge.ring AS SELECT * FROM converge.stat_get_ring();
COMMENT ON VIEW converge.ring IS 'the nodes by which keys are shared out, and the part of all keys that each answers for first';
CREATE FUNCTION converge.store_put(store regclass, key text, value jsonb, context converge.mvreg DEFAULT NULL,
    level text DEFAULT NULL) RETURNS converge.mvreg
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'store_put';
COMMENT ON FUNCTION converge.store_put(regclass, text, jsonb, converge.mvreg, text) IS
    'write a value, in place of those in the context; COMMIT waits for the level among the nodes that answer for the key';
CREATE FUNCTION converge.store_get(store regclass, key text, level text DEFAULT NULL) RETURNS converge.mvreg
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'store_get';
COMMENT ON FUNCTION converge.store_get(regclass, text, text) IS
    'all values of a key that no later one has replaced; the context of the next store_put()';
-- Strategies go with a dump as labels of their columns (src/node/catalog/dump.c).
DO $$
DECLARE
    s record;
BEGIN
    FOR s IN SELECT c.relid, a.attname, c.strategy, c.replica, c.stamp
        FROM converge.column_strategies c JOIN pg_catalog.pg_attribute a
        ON a.attrelid OPERATOR(pg_catalog.=) c.relid AND a.attname OPERATOR(pg_catalog.=) c.attname
    LOOP
        EXECUTE pg_catalog.format('SECURITY LABEL FOR pg_converge ON COLUMN %s.%I IS %L',
            s.relid::pg_catalog.regclass, s.attname,
            pg_catalog.concat_ws(' ', s.stamp, s.replica, s.strategy));
    END LOOP;
END $$;
