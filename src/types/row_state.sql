/*
 * Type converge.row_state: metadata of one replicated row, the type of the
 * column _converge.
 *
 * All functions are strict: NULL in, NULL out.
 */

@type type=row_state storage=main in="IMMUTABLE STRICT PARALLEL SAFE"
@equality type=row_state equal="equal" options=HASHES equality="equality of row states"
@sorting type=row_state sort=row_state order="some total order, without a meaning"
@same_value type=row_state c=row_state support=row_state_eq
COMMENT ON TYPE converge.row_state IS
	'replication metadata of a row: which node wrote each part, and when';

-- Functions

CREATE FUNCTION converge.describe(state converge.row_state) RETURNS text
	AS 'MODULE_PATHNAME', 'row_state_describe' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.describe(converge.row_state) IS
	'row state in readable form';

CREATE FUNCTION converge.clock(state converge.row_state) RETURNS converge.vclock
	AS 'MODULE_PATHNAME', 'row_state_clock' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.clock(converge.row_state) IS
	'row clock: timestamp of the latest write of each replica';

CREATE FUNCTION converge.writer(state converge.row_state) RETURNS text
	AS 'MODULE_PATHNAME', 'row_state_writer' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.writer(converge.row_state) IS
	'replica id of the latest write';

CREATE FUNCTION converge.changed_at(state converge.row_state) RETURNS timestamptz
	AS 'MODULE_PATHNAME', 'row_state_changed_at' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.changed_at(converge.row_state) IS
	'timestamp of the latest write';

CREATE FUNCTION converge.birth(state converge.row_state) RETURNS bytea
	AS 'MODULE_PATHNAME', 'row_state_birth' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.birth(converge.row_state) IS
	'identity of a row in a table without a key';

-- Casts

CREATE CAST (converge.row_state AS converge.vclock)
	WITH FUNCTION converge.clock(converge.row_state);
COMMENT ON CAST (converge.row_state AS converge.vclock) IS
	'row clock';

-- An INSERT without a column list may put anything here.  These let it get as far as the error
-- that says so (src/schema/ddl/column_lists.c).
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
