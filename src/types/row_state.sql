/*
 * Type converge.row_state: metadata of one replicated row, the type of the
 * column _converge.  Its values are equal under its default operator classes, so that the column
 * has no effect on DISTINCT, EXCEPT and comparisons of whole rows.  See also whole_rows.c.
 *
 * Type converge.row_version: the same bytes, which are compared.  converge.state() returns it.
 *
 * All functions are strict: NULL in, NULL out.
 */

@type type=row_state storage=main in="IMMUTABLE STRICT PARALLEL SAFE"
@equality type=row_state default="" equal="equal" options=MERGES equality="equality of row states"
@sorting type=row_state default="" sort=row_state order="some total order, without a meaning"

@value_function type=row_state name=alike op== symbol=alike_sort_le
@value_function type=row_state name=unlike op=<> symbol=alike_sort_lt
@default_classes type=row_state c=alike schema=converge_internal equal=alike by="under which all row states are equal"
@operator schema=converge_internal op=<> function=row_state_value_unlike left=converge.row_state right=converge.row_state commutator=<> negator== sel=neq as="not equal"

-- The operators that users write do compare the states.
@same_value type=row_state c=row_state

CREATE OPERATOR FAMILY converge_internal.row_state_columns USING btree;
ALTER OPERATOR FAMILY converge_internal.row_state_columns USING btree
	ADD OPERATOR 3 pg_catalog.= (converge.row_state, converge.row_state);
COMMENT ON OPERATOR FAMILY converge_internal.row_state_columns USING btree IS
	'internal: lets ROW(a.*) = ROW(b.*) recognize the operator as an equality';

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

-- Likewise, a "*" may put a state into any column.  These let it get as far as the step that leaves
-- it out (src/schema/ddl/stars.c).  The text of a state is no value of any of these types.
CREATE CAST (converge.row_state AS bigint) WITH INOUT AS ASSIGNMENT;
CREATE CAST (converge.row_state AS boolean) WITH INOUT AS ASSIGNMENT;
CREATE CAST (converge.row_state AS date) WITH INOUT AS ASSIGNMENT;
CREATE CAST (converge.row_state AS integer) WITH INOUT AS ASSIGNMENT;
CREATE CAST (converge.row_state AS jsonb) WITH INOUT AS ASSIGNMENT;
CREATE CAST (converge.row_state AS numeric) WITH INOUT AS ASSIGNMENT;
CREATE CAST (converge.row_state AS smallint) WITH INOUT AS ASSIGNMENT;
CREATE CAST (converge.row_state AS timestamp) WITH INOUT AS ASSIGNMENT;
CREATE CAST (converge.row_state AS timestamptz) WITH INOUT AS ASSIGNMENT;
CREATE CAST (converge.row_state AS uuid) WITH INOUT AS ASSIGNMENT;

-- Row versions

@type type=row_version storage=main in="IMMUTABLE STRICT PARALLEL SAFE"
@equality type=row_version default="DEFAULT " equal="equal" options="HASHES, MERGES" equality="equality of row states"
@sorting type=row_version default="DEFAULT " sort=row_state order="some total order, without a meaning"
@same_value type=row_version c=row_state
@equal_to_plain comparison=comparison type=row_version c=row_version plain=converge.row_state p=row_state how=""
COMMENT ON TYPE converge.row_version IS
	'row state that is equal only to the same state';

CREATE CAST (converge.row_version AS converge.row_state) WITHOUT FUNCTION AS IMPLICIT;
COMMENT ON CAST (converge.row_version AS converge.row_state) IS
	'the same state';

CREATE CAST (converge.row_state AS converge.row_version) WITHOUT FUNCTION AS ASSIGNMENT;
COMMENT ON CAST (converge.row_state AS converge.row_version) IS
	'the same state';

CREATE CAST (converge.row_version AS converge.vclock)
	WITH FUNCTION converge.clock(converge.row_state);
COMMENT ON CAST (converge.row_version AS converge.vclock) IS
	'row clock';
