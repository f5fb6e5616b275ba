\echo Use "ALTER EXTENSION pg_converge UPDATE TO '0.6.0'" to load this file. \quit

-- Make sure that nobody else has put an object into the schema that we might call.
CREATE FUNCTION converge.check_schema() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'check_schema';
SELECT converge.check_schema();
DROP FUNCTION converge.check_schema();
CREATE SCHEMA converge_internal;
ALTER VIEW converge.readable_states SET SCHEMA converge_internal;
ALTER VIEW converge.readable_state_packs SET SCHEMA converge_internal;
ALTER FUNCTION converge.key_holder(oid) SET SCHEMA converge_internal;
ALTER FUNCTION converge.initial_state() SET SCHEMA converge_internal;
ALTER VIEW converge.value_code SET SCHEMA converge_internal;
ALTER VIEW converge.drawn_sequences SET SCHEMA converge_internal;
ALTER VIEW converge.loose_sequences SET SCHEMA converge_internal;
ALTER VIEW converge.publishable SET SCHEMA converge_internal;
ALTER FUNCTION converge.pglogical_tables() SET SCHEMA converge_internal;
ALTER FUNCTION converge.stat_get_stuck() SET SCHEMA converge_internal;
ALTER FUNCTION converge.compare_rows(regclass, text, bytea[], boolean) SET SCHEMA converge_internal;
ALTER FUNCTION converge.group_settings() SET SCHEMA converge_internal;
ALTER VIEW converge.this_database SET SCHEMA converge_internal;
ALTER VIEW converge.database_roles SET SCHEMA converge_internal;
ALTER VIEW converge.stored_settings SET SCHEMA converge_internal;
ALTER FUNCTION converge.server_defaults() SET SCHEMA converge_internal;
ALTER VIEW converge.own_properties SET SCHEMA converge_internal;
ALTER FUNCTION converge.properties() SET SCHEMA converge_internal;
ALTER FUNCTION converge.setting_literals(text, text) SET SCHEMA converge_internal;
ALTER FUNCTION converge.property_command(text, text, text, text) SET SCHEMA converge_internal;
ALTER FUNCTION converge.comparable(text, text) SET SCHEMA converge_internal;
ALTER FUNCTION converge.property_differences(jsonb) SET SCHEMA converge_internal;
ALTER VIEW converge.sequence_blocks SET SCHEMA converge_internal;
ALTER VIEW converge.unshared_sequences SET SCHEMA converge_internal;
ALTER FUNCTION converge.shared_nextval(regclass) SET SCHEMA converge_internal;
ALTER FUNCTION converge.shared_currval(regclass) SET SCHEMA converge_internal;
ALTER FUNCTION converge.shared_setval(regclass, int8) SET SCHEMA converge_internal;
ALTER FUNCTION converge.shared_setval(regclass, int8, bool) SET SCHEMA converge_internal;
ALTER FUNCTION converge.peek_sequence(oid) SET SCHEMA converge_internal;
ALTER VIEW converge.sequence_usage SET SCHEMA converge_internal;
ALTER FUNCTION converge.scarce_sequences() SET SCHEMA converge_internal;
ALTER VIEW converge.extension_tables SET SCHEMA converge_internal;
ALTER VIEW converge.uncopied_objects SET SCHEMA converge_internal;
ALTER FUNCTION converge.extension_digest(oid, text, bool) SET SCHEMA converge_internal;
ALTER VIEW converge.undumped_digests SET SCHEMA converge_internal;
ALTER VIEW converge.replicated_names SET SCHEMA converge_internal;
ALTER VIEW converge.rising_numbers SET SCHEMA converge_internal;
ALTER VIEW converge.filled_tables SET SCHEMA converge_internal;
ALTER VIEW converge.own_facts SET SCHEMA converge_internal;
ALTER VIEW converge.own_definitions SET SCHEMA converge_internal;
ALTER FUNCTION converge.definitions() SET SCHEMA converge_internal;
ALTER FUNCTION converge.defined_otherwise(jsonb) SET SCHEMA converge_internal;
ALTER FUNCTION converge.facts_valid_since() SET SCHEMA converge_internal;
ALTER VIEW converge.current_facts SET SCHEMA converge_internal;
ALTER FUNCTION converge.undumped_differences() SET SCHEMA converge_internal;
ALTER FUNCTION converge.tables_filled_twice() SET SCHEMA converge_internal;
ALTER FUNCTION converge.stat_get_nodes() SET SCHEMA converge_internal;
ALTER VIEW converge.roster_now SET SCHEMA converge_internal;
ALTER VIEW converge.group_ids SET SCHEMA converge_internal;
ALTER FUNCTION converge.sequence_position(oid) SET SCHEMA converge_internal;
ALTER VIEW converge.ddl_commands SET SCHEMA converge_internal;
ALTER VIEW converge.group_description SET SCHEMA converge_internal;
ALTER VIEW converge.fresh_database SET SCHEMA converge_internal;
ALTER VIEW converge.held_commands SET SCHEMA converge_internal;
ALTER VIEW converge.missed_commands SET SCHEMA converge_internal;
ALTER VIEW converge.id_shares SET SCHEMA converge_internal;
ALTER VIEW converge.free_id_share SET SCHEMA converge_internal;
ALTER VIEW converge.sequence_columns SET SCHEMA converge_internal;
ALTER VIEW converge.number_losses SET SCHEMA converge_internal;
ALTER VIEW converge.raised_numbers SET SCHEMA converge_internal;
ALTER FUNCTION converge.key_condition(jsonb) SET SCHEMA converge_internal;
ALTER VIEW converge.lost_numbers SET SCHEMA converge_internal;
ALTER VIEW converge.number_sources SET SCHEMA converge_internal;
ALTER VIEW converge.lost_rows SET SCHEMA converge_internal;
ALTER VIEW converge.numbering_columns SET SCHEMA converge_internal;
ALTER VIEW converge.conflicted_columns SET SCHEMA converge_internal;
ALTER FUNCTION converge.statements() SET SCHEMA converge_internal;
ALTER VIEW converge.seen_statements SET SCHEMA converge_internal;
ALTER VIEW converge.seen_code SET SCHEMA converge_internal;
ALTER VIEW converge.seen_changes SET SCHEMA converge_internal;
ALTER VIEW converge.judged_tables SET SCHEMA converge_internal;
ALTER VIEW converge.refused_tables SET SCHEMA converge_internal;
ALTER VIEW converge.judged_columns SET SCHEMA converge_internal;
ALTER VIEW converge.judged_indexes SET SCHEMA converge_internal;
ALTER VIEW converge.local_constraints SET SCHEMA converge_internal;
ALTER VIEW converge.judged_triggers SET SCHEMA converge_internal;
ALTER VIEW converge.number_tables SET SCHEMA converge_internal;
ALTER VIEW converge.column_writes SET SCHEMA converge_internal;
ALTER VIEW converge.column_meanings SET SCHEMA converge_internal;
ALTER VIEW converge.row_advice SET SCHEMA converge_internal;
ALTER VIEW converge.current_advice SET SCHEMA converge_internal;
ALTER VIEW converge.grouped_advice SET SCHEMA converge_internal;
ALTER FUNCTION converge.some_of(text[]) SET SCHEMA converge_internal;
ALTER FUNCTION converge.counted(int8, text, text) SET SCHEMA converge_internal;
ALTER FUNCTION converge.qualified(regclass) SET SCHEMA converge_internal;
ALTER FUNCTION converge.tables_with_orphans() SET SCHEMA converge_internal;
ALTER FUNCTION converge.is_application_table(regclass) SET SCHEMA converge_internal;
ALTER VIEW converge.local_tables SET SCHEMA converge_internal;
ALTER VIEW converge.current_findings SET SCHEMA converge_internal;
ALTER FUNCTION converge.list_findings() SET SCHEMA converge_internal;
ALTER FUNCTION converge.diagnose() SET SCHEMA converge_internal;
GRANT USAGE ON SCHEMA converge_internal TO PUBLIC;
COMMENT ON SCHEMA converge_internal IS 'helpers of pg_converge, which may change in any release';
CREATE FUNCTION converge_internal.extremum_text_support(internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'extremum_text_support' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.extremum_text_support(internal) IS
	'support for the planner: a time in a text may depend on the settings of the session';
CREATE TYPE converge.counter_operand;
CREATE FUNCTION converge_internal.counter_operand_in(cstring, oid, integer) RETURNS converge.counter_operand
	AS 'int8in' LANGUAGE internal IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.counter_operand_in(cstring, oid, integer) IS
	'I/O';
CREATE FUNCTION converge_internal.counter_operand_out(converge.counter_operand) RETURNS cstring
	AS 'int8out' LANGUAGE internal IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.counter_operand_out(converge.counter_operand) IS
	'I/O';
CREATE TYPE converge.counter_operand (
	INPUT = converge_internal.counter_operand_in,
	OUTPUT = converge_internal.counter_operand_out,
	LIKE = pg_catalog.int8,
	CATEGORY = 'N'
);
COMMENT ON TYPE converge.counter_operand IS
	'internal: the value of a counter, as an operand';
CREATE CAST (converge.counter_operand AS pg_catalog.int8) WITHOUT FUNCTION;
COMMENT ON CAST (converge.counter_operand AS pg_catalog.int8) IS
	'the same number';
CREATE FUNCTION pg_catalog.abs(converge.counter_operand) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT pg_catalog.abs($1::pg_catalog.int8)';
COMMENT ON FUNCTION pg_catalog.abs(converge.counter_operand) IS
	'absolute value';
CREATE FUNCTION converge_internal.counter_operand_plus_counter_operand(converge.counter_operand, converge.counter_operand) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.+) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.counter_operand_plus_counter_operand(converge.counter_operand, converge.counter_operand) IS
	'implementation of operator +';
CREATE OPERATOR pg_catalog.+ (
	FUNCTION = converge_internal.counter_operand_plus_counter_operand,
	LEFTARG = converge.counter_operand,
	RIGHTARG = converge.counter_operand
);
COMMENT ON OPERATOR pg_catalog.+ (converge.counter_operand, converge.counter_operand) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.counter_operand_minus_counter_operand(converge.counter_operand, converge.counter_operand) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.-) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.counter_operand_minus_counter_operand(converge.counter_operand, converge.counter_operand) IS
	'implementation of operator -';
CREATE OPERATOR pg_catalog.- (
	FUNCTION = converge_internal.counter_operand_minus_counter_operand,
	LEFTARG = converge.counter_operand,
	RIGHTARG = converge.counter_operand
);
COMMENT ON OPERATOR pg_catalog.- (converge.counter_operand, converge.counter_operand) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.counter_operand_times_counter_operand(converge.counter_operand, converge.counter_operand) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.*) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.counter_operand_times_counter_operand(converge.counter_operand, converge.counter_operand) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.counter_operand_times_counter_operand,
	LEFTARG = converge.counter_operand,
	RIGHTARG = converge.counter_operand
);
COMMENT ON OPERATOR pg_catalog.* (converge.counter_operand, converge.counter_operand) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.counter_operand_div_counter_operand(converge.counter_operand, converge.counter_operand) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog./) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.counter_operand_div_counter_operand(converge.counter_operand, converge.counter_operand) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.counter_operand_div_counter_operand,
	LEFTARG = converge.counter_operand,
	RIGHTARG = converge.counter_operand
);
COMMENT ON OPERATOR pg_catalog./ (converge.counter_operand, converge.counter_operand) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.counter_operand_mod_counter_operand(converge.counter_operand, converge.counter_operand) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.%) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.counter_operand_mod_counter_operand(converge.counter_operand, converge.counter_operand) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.counter_operand_mod_counter_operand,
	LEFTARG = converge.counter_operand,
	RIGHTARG = converge.counter_operand
);
COMMENT ON OPERATOR pg_catalog.% (converge.counter_operand, converge.counter_operand) IS
	'as for int8 and int8';
CREATE TYPE converge.extremum_operand;
CREATE FUNCTION converge_internal.extremum_operand_in(cstring, oid, integer) RETURNS converge.extremum_operand
	AS 'numeric_in' LANGUAGE internal IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.extremum_operand_in(cstring, oid, integer) IS
	'I/O';
CREATE FUNCTION converge_internal.extremum_operand_out(converge.extremum_operand) RETURNS cstring
	AS 'numeric_out' LANGUAGE internal IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.extremum_operand_out(converge.extremum_operand) IS
	'I/O';
CREATE TYPE converge.extremum_operand (
	INPUT = converge_internal.extremum_operand_in,
	OUTPUT = converge_internal.extremum_operand_out,
	LIKE = pg_catalog.numeric,
	CATEGORY = 'N'
);
COMMENT ON TYPE converge.extremum_operand IS
	'internal: the value of a maxreg or minreg, as an operand';
CREATE CAST (converge.extremum_operand AS pg_catalog.numeric) WITHOUT FUNCTION;
COMMENT ON CAST (converge.extremum_operand AS pg_catalog.numeric) IS
	'the same number';
CREATE FUNCTION pg_catalog.abs(converge.extremum_operand) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT pg_catalog.abs($1::pg_catalog.numeric)';
COMMENT ON FUNCTION pg_catalog.abs(converge.extremum_operand) IS
	'absolute value';
CREATE FUNCTION converge_internal.extremum_operand_plus_extremum_operand(converge.extremum_operand, converge.extremum_operand) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.+) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.extremum_operand_plus_extremum_operand(converge.extremum_operand, converge.extremum_operand) IS
	'implementation of operator +';
CREATE OPERATOR pg_catalog.+ (
	FUNCTION = converge_internal.extremum_operand_plus_extremum_operand,
	LEFTARG = converge.extremum_operand,
	RIGHTARG = converge.extremum_operand
);
COMMENT ON OPERATOR pg_catalog.+ (converge.extremum_operand, converge.extremum_operand) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.extremum_operand_minus_extremum_operand(converge.extremum_operand, converge.extremum_operand) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.-) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.extremum_operand_minus_extremum_operand(converge.extremum_operand, converge.extremum_operand) IS
	'implementation of operator -';
CREATE OPERATOR pg_catalog.- (
	FUNCTION = converge_internal.extremum_operand_minus_extremum_operand,
	LEFTARG = converge.extremum_operand,
	RIGHTARG = converge.extremum_operand
);
COMMENT ON OPERATOR pg_catalog.- (converge.extremum_operand, converge.extremum_operand) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.extremum_operand_times_extremum_operand(converge.extremum_operand, converge.extremum_operand) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.*) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.extremum_operand_times_extremum_operand(converge.extremum_operand, converge.extremum_operand) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.extremum_operand_times_extremum_operand,
	LEFTARG = converge.extremum_operand,
	RIGHTARG = converge.extremum_operand
);
COMMENT ON OPERATOR pg_catalog.* (converge.extremum_operand, converge.extremum_operand) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.extremum_operand_div_extremum_operand(converge.extremum_operand, converge.extremum_operand) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog./) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.extremum_operand_div_extremum_operand(converge.extremum_operand, converge.extremum_operand) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.extremum_operand_div_extremum_operand,
	LEFTARG = converge.extremum_operand,
	RIGHTARG = converge.extremum_operand
);
COMMENT ON OPERATOR pg_catalog./ (converge.extremum_operand, converge.extremum_operand) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.extremum_operand_mod_extremum_operand(converge.extremum_operand, converge.extremum_operand) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.%) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.extremum_operand_mod_extremum_operand(converge.extremum_operand, converge.extremum_operand) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.extremum_operand_mod_extremum_operand,
	LEFTARG = converge.extremum_operand,
	RIGHTARG = converge.extremum_operand
);
COMMENT ON OPERATOR pg_catalog.% (converge.extremum_operand, converge.extremum_operand) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.counter_operand_plus_numeric(converge.counter_operand, numeric) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.+) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.counter_operand_plus_numeric(converge.counter_operand, numeric) IS
	'implementation of operator +';
CREATE OPERATOR pg_catalog.+ (
	FUNCTION = converge_internal.counter_operand_plus_numeric,
	LEFTARG = converge.counter_operand,
	RIGHTARG = numeric
);
COMMENT ON OPERATOR pg_catalog.+ (converge.counter_operand, numeric) IS
	'as for int8 and numeric';
CREATE FUNCTION converge_internal.numeric_plus_counter_operand(numeric, converge.counter_operand) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.+) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.numeric_plus_counter_operand(numeric, converge.counter_operand) IS
	'implementation of operator +';
CREATE OPERATOR pg_catalog.+ (
	FUNCTION = converge_internal.numeric_plus_counter_operand,
	LEFTARG = numeric,
	RIGHTARG = converge.counter_operand
);
COMMENT ON OPERATOR pg_catalog.+ (numeric, converge.counter_operand) IS
	'as for numeric and int8';
CREATE FUNCTION converge_internal.counter_operand_minus_numeric(converge.counter_operand, numeric) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.-) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.counter_operand_minus_numeric(converge.counter_operand, numeric) IS
	'implementation of operator -';
CREATE OPERATOR pg_catalog.- (
	FUNCTION = converge_internal.counter_operand_minus_numeric,
	LEFTARG = converge.counter_operand,
	RIGHTARG = numeric
);
COMMENT ON OPERATOR pg_catalog.- (converge.counter_operand, numeric) IS
	'as for int8 and numeric';
CREATE FUNCTION converge_internal.numeric_minus_counter_operand(numeric, converge.counter_operand) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.-) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.numeric_minus_counter_operand(numeric, converge.counter_operand) IS
	'implementation of operator -';
CREATE OPERATOR pg_catalog.- (
	FUNCTION = converge_internal.numeric_minus_counter_operand,
	LEFTARG = numeric,
	RIGHTARG = converge.counter_operand
);
COMMENT ON OPERATOR pg_catalog.- (numeric, converge.counter_operand) IS
	'as for numeric and int8';
CREATE FUNCTION converge_internal.counter_operand_plus_float8(converge.counter_operand, float8) RETURNS float8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.+) $2::pg_catalog.float8';
COMMENT ON FUNCTION converge_internal.counter_operand_plus_float8(converge.counter_operand, float8) IS
	'implementation of operator +';
CREATE OPERATOR pg_catalog.+ (
	FUNCTION = converge_internal.counter_operand_plus_float8,
	LEFTARG = converge.counter_operand,
	RIGHTARG = float8
);
COMMENT ON OPERATOR pg_catalog.+ (converge.counter_operand, float8) IS
	'as for int8 and float8';
CREATE FUNCTION converge_internal.float8_plus_counter_operand(float8, converge.counter_operand) RETURNS float8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.float8 OPERATOR(pg_catalog.+) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.float8_plus_counter_operand(float8, converge.counter_operand) IS
	'implementation of operator +';
CREATE OPERATOR pg_catalog.+ (
	FUNCTION = converge_internal.float8_plus_counter_operand,
	LEFTARG = float8,
	RIGHTARG = converge.counter_operand
);
COMMENT ON OPERATOR pg_catalog.+ (float8, converge.counter_operand) IS
	'as for float8 and int8';
CREATE FUNCTION converge_internal.counter_operand_minus_float8(converge.counter_operand, float8) RETURNS float8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.-) $2::pg_catalog.float8';
COMMENT ON FUNCTION converge_internal.counter_operand_minus_float8(converge.counter_operand, float8) IS
	'implementation of operator -';
CREATE OPERATOR pg_catalog.- (
	FUNCTION = converge_internal.counter_operand_minus_float8,
	LEFTARG = converge.counter_operand,
	RIGHTARG = float8
);
COMMENT ON OPERATOR pg_catalog.- (converge.counter_operand, float8) IS
	'as for int8 and float8';
CREATE FUNCTION converge_internal.float8_minus_counter_operand(float8, converge.counter_operand) RETURNS float8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.float8 OPERATOR(pg_catalog.-) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.float8_minus_counter_operand(float8, converge.counter_operand) IS
	'implementation of operator -';
CREATE OPERATOR pg_catalog.- (
	FUNCTION = converge_internal.float8_minus_counter_operand,
	LEFTARG = float8,
	RIGHTARG = converge.counter_operand
);
COMMENT ON OPERATOR pg_catalog.- (float8, converge.counter_operand) IS
	'as for float8 and int8';
CREATE FUNCTION converge_internal.counter_operand_eq_numeric(converge.counter_operand, numeric) RETURNS boolean
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.=) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.counter_operand_eq_numeric(converge.counter_operand, numeric) IS
	'implementation of operator =';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge_internal.counter_operand_eq_numeric,
	LEFTARG = converge.counter_operand,
	RIGHTARG = numeric
);
COMMENT ON OPERATOR pg_catalog.= (converge.counter_operand, numeric) IS
	'as for int8 and numeric';
CREATE FUNCTION converge_internal.numeric_eq_counter_operand(numeric, converge.counter_operand) RETURNS boolean
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.=) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.numeric_eq_counter_operand(numeric, converge.counter_operand) IS
	'implementation of operator =';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge_internal.numeric_eq_counter_operand,
	LEFTARG = numeric,
	RIGHTARG = converge.counter_operand
);
COMMENT ON OPERATOR pg_catalog.= (numeric, converge.counter_operand) IS
	'as for numeric and int8';
CREATE FUNCTION converge_internal.counter_operand_ne_numeric(converge.counter_operand, numeric) RETURNS boolean
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.<>) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.counter_operand_ne_numeric(converge.counter_operand, numeric) IS
	'implementation of operator <>';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge_internal.counter_operand_ne_numeric,
	LEFTARG = converge.counter_operand,
	RIGHTARG = numeric
);
COMMENT ON OPERATOR pg_catalog.<> (converge.counter_operand, numeric) IS
	'as for int8 and numeric';
CREATE FUNCTION converge_internal.numeric_ne_counter_operand(numeric, converge.counter_operand) RETURNS boolean
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.<>) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.numeric_ne_counter_operand(numeric, converge.counter_operand) IS
	'implementation of operator <>';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge_internal.numeric_ne_counter_operand,
	LEFTARG = numeric,
	RIGHTARG = converge.counter_operand
);
COMMENT ON OPERATOR pg_catalog.<> (numeric, converge.counter_operand) IS
	'as for numeric and int8';
CREATE FUNCTION converge_internal.counter_operand_lt_numeric(converge.counter_operand, numeric) RETURNS boolean
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.<) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.counter_operand_lt_numeric(converge.counter_operand, numeric) IS
	'implementation of operator <';
CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge_internal.counter_operand_lt_numeric,
	LEFTARG = converge.counter_operand,
	RIGHTARG = numeric
);
COMMENT ON OPERATOR pg_catalog.< (converge.counter_operand, numeric) IS
	'as for int8 and numeric';
CREATE FUNCTION converge_internal.numeric_lt_counter_operand(numeric, converge.counter_operand) RETURNS boolean
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.<) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.numeric_lt_counter_operand(numeric, converge.counter_operand) IS
	'implementation of operator <';
CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge_internal.numeric_lt_counter_operand,
	LEFTARG = numeric,
	RIGHTARG = converge.counter_operand
);
COMMENT ON OPERATOR pg_catalog.< (numeric, converge.counter_operand) IS
	'as for numeric and int8';
CREATE FUNCTION converge_internal.counter_operand_le_numeric(converge.counter_operand, numeric) RETURNS boolean
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.<=) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.counter_operand_le_numeric(converge.counter_operand, numeric) IS
	'implementation of operator <=';
CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge_internal.counter_operand_le_numeric,
	LEFTARG = converge.counter_operand,
	RIGHTARG = numeric
);
COMMENT ON OPERATOR pg_catalog.<= (converge.counter_operand, numeric) IS
	'as for int8 and numeric';
CREATE FUNCTION converge_internal.numeric_le_counter_operand(numeric, converge.counter_operand) RETURNS boolean
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.<=) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.numeric_le_counter_operand(numeric, converge.counter_operand) IS
	'implementation of operator <=';
CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge_internal.numeric_le_counter_operand,
	LEFTARG = numeric,
	RIGHTARG = converge.counter_operand
);
COMMENT ON OPERATOR pg_catalog.<= (numeric, converge.counter_operand) IS
	'as for numeric and int8';
CREATE FUNCTION converge_internal.counter_operand_gt_numeric(converge.counter_operand, numeric) RETURNS boolean
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.>) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.counter_operand_gt_numeric(converge.counter_operand, numeric) IS
	'implementation of operator >';
CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge_internal.counter_operand_gt_numeric,
	LEFTARG = converge.counter_operand,
	RIGHTARG = numeric
);
COMMENT ON OPERATOR pg_catalog.> (converge.counter_operand, numeric) IS
	'as for int8 and numeric';
CREATE FUNCTION converge_internal.numeric_gt_counter_operand(numeric, converge.counter_operand) RETURNS boolean
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.>) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.numeric_gt_counter_operand(numeric, converge.counter_operand) IS
	'implementation of operator >';
CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge_internal.numeric_gt_counter_operand,
	LEFTARG = numeric,
	RIGHTARG = converge.counter_operand
);
COMMENT ON OPERATOR pg_catalog.> (numeric, converge.counter_operand) IS
	'as for numeric and int8';
CREATE FUNCTION converge_internal.counter_operand_ge_numeric(converge.counter_operand, numeric) RETURNS boolean
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.>=) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.counter_operand_ge_numeric(converge.counter_operand, numeric) IS
	'implementation of operator >=';
CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge_internal.counter_operand_ge_numeric,
	LEFTARG = converge.counter_operand,
	RIGHTARG = numeric
);
COMMENT ON OPERATOR pg_catalog.>= (converge.counter_operand, numeric) IS
	'as for int8 and numeric';
CREATE FUNCTION converge_internal.numeric_ge_counter_operand(numeric, converge.counter_operand) RETURNS boolean
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.>=) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.numeric_ge_counter_operand(numeric, converge.counter_operand) IS
	'implementation of operator >=';
CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge_internal.numeric_ge_counter_operand,
	LEFTARG = numeric,
	RIGHTARG = converge.counter_operand
);
COMMENT ON OPERATOR pg_catalog.>= (numeric, converge.counter_operand) IS
	'as for numeric and int8';
CREATE FUNCTION converge_internal.counter_operand_eq_float8(converge.counter_operand, float8) RETURNS boolean
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.=) $2::pg_catalog.float8';
COMMENT ON FUNCTION converge_internal.counter_operand_eq_float8(converge.counter_operand, float8) IS
	'implementation of operator =';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge_internal.counter_operand_eq_float8,
	LEFTARG = converge.counter_operand,
	RIGHTARG = float8
);
COMMENT ON OPERATOR pg_catalog.= (converge.counter_operand, float8) IS
	'as for int8 and float8';
CREATE FUNCTION converge_internal.float8_eq_counter_operand(float8, converge.counter_operand) RETURNS boolean
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.float8 OPERATOR(pg_catalog.=) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.float8_eq_counter_operand(float8, converge.counter_operand) IS
	'implementation of operator =';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge_internal.float8_eq_counter_operand,
	LEFTARG = float8,
	RIGHTARG = converge.counter_operand
);
COMMENT ON OPERATOR pg_catalog.= (float8, converge.counter_operand) IS
	'as for float8 and int8';
CREATE FUNCTION converge_internal.counter_operand_ne_float8(converge.counter_operand, float8) RETURNS boolean
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.<>) $2::pg_catalog.float8';
COMMENT ON FUNCTION converge_internal.counter_operand_ne_float8(converge.counter_operand, float8) IS
	'implementation of operator <>';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge_internal.counter_operand_ne_float8,
	LEFTARG = converge.counter_operand,
	RIGHTARG = float8
);
COMMENT ON OPERATOR pg_catalog.<> (converge.counter_operand, float8) IS
	'as for int8 and float8';
CREATE FUNCTION converge_internal.float8_ne_counter_operand(float8, converge.counter_operand) RETURNS boolean
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.float8 OPERATOR(pg_catalog.<>) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.float8_ne_counter_operand(float8, converge.counter_operand) IS
	'implementation of operator <>';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge_internal.float8_ne_counter_operand,
	LEFTARG = float8,
	RIGHTARG = converge.counter_operand
);
COMMENT ON OPERATOR pg_catalog.<> (float8, converge.counter_operand) IS
	'as for float8 and int8';
CREATE FUNCTION converge_internal.counter_operand_lt_float8(converge.counter_operand, float8) RETURNS boolean
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.<) $2::pg_catalog.float8';
COMMENT ON FUNCTION converge_internal.counter_operand_lt_float8(converge.counter_operand, float8) IS
	'implementation of operator <';
CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge_internal.counter_operand_lt_float8,
	LEFTARG = converge.counter_operand,
	RIGHTARG = float8
);
COMMENT ON OPERATOR pg_catalog.< (converge.counter_operand, float8) IS
	'as for int8 and float8';
CREATE FUNCTION converge_internal.float8_lt_counter_operand(float8, converge.counter_operand) RETURNS boolean
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.float8 OPERATOR(pg_catalog.<) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.float8_lt_counter_operand(float8, converge.counter_operand) IS
	'implementation of operator <';
CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge_internal.float8_lt_counter_operand,
	LEFTARG = float8,
	RIGHTARG = converge.counter_operand
);
COMMENT ON OPERATOR pg_catalog.< (float8, converge.counter_operand) IS
	'as for float8 and int8';
CREATE FUNCTION converge_internal.counter_operand_le_float8(converge.counter_operand, float8) RETURNS boolean
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.<=) $2::pg_catalog.float8';
COMMENT ON FUNCTION converge_internal.counter_operand_le_float8(converge.counter_operand, float8) IS
	'implementation of operator <=';
CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge_internal.counter_operand_le_float8,
	LEFTARG = converge.counter_operand,
	RIGHTARG = float8
);
COMMENT ON OPERATOR pg_catalog.<= (converge.counter_operand, float8) IS
	'as for int8 and float8';
CREATE FUNCTION converge_internal.float8_le_counter_operand(float8, converge.counter_operand) RETURNS boolean
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.float8 OPERATOR(pg_catalog.<=) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.float8_le_counter_operand(float8, converge.counter_operand) IS
	'implementation of operator <=';
CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge_internal.float8_le_counter_operand,
	LEFTARG = float8,
	RIGHTARG = converge.counter_operand
);
COMMENT ON OPERATOR pg_catalog.<= (float8, converge.counter_operand) IS
	'as for float8 and int8';
CREATE FUNCTION converge_internal.counter_operand_gt_float8(converge.counter_operand, float8) RETURNS boolean
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.>) $2::pg_catalog.float8';
COMMENT ON FUNCTION converge_internal.counter_operand_gt_float8(converge.counter_operand, float8) IS
	'implementation of operator >';
CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge_internal.counter_operand_gt_float8,
	LEFTARG = converge.counter_operand,
	RIGHTARG = float8
);
COMMENT ON OPERATOR pg_catalog.> (converge.counter_operand, float8) IS
	'as for int8 and float8';
CREATE FUNCTION converge_internal.float8_gt_counter_operand(float8, converge.counter_operand) RETURNS boolean
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.float8 OPERATOR(pg_catalog.>) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.float8_gt_counter_operand(float8, converge.counter_operand) IS
	'implementation of operator >';
CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge_internal.float8_gt_counter_operand,
	LEFTARG = float8,
	RIGHTARG = converge.counter_operand
);
COMMENT ON OPERATOR pg_catalog.> (float8, converge.counter_operand) IS
	'as for float8 and int8';
CREATE FUNCTION converge_internal.counter_operand_ge_float8(converge.counter_operand, float8) RETURNS boolean
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.>=) $2::pg_catalog.float8';
COMMENT ON FUNCTION converge_internal.counter_operand_ge_float8(converge.counter_operand, float8) IS
	'implementation of operator >=';
CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge_internal.counter_operand_ge_float8,
	LEFTARG = converge.counter_operand,
	RIGHTARG = float8
);
COMMENT ON OPERATOR pg_catalog.>= (converge.counter_operand, float8) IS
	'as for int8 and float8';
CREATE FUNCTION converge_internal.float8_ge_counter_operand(float8, converge.counter_operand) RETURNS boolean
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.float8 OPERATOR(pg_catalog.>=) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.float8_ge_counter_operand(float8, converge.counter_operand) IS
	'implementation of operator >=';
CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge_internal.float8_ge_counter_operand,
	LEFTARG = float8,
	RIGHTARG = converge.counter_operand
);
COMMENT ON OPERATOR pg_catalog.>= (float8, converge.counter_operand) IS
	'as for float8 and int8';
CREATE OR REPLACE FUNCTION converge.gcounter_recv(internal) RETURNS converge.gcounter
	AS 'MODULE_PATHNAME', 'gcounter_recv' LANGUAGE C STABLE STRICT PARALLEL RESTRICTED;
CREATE FUNCTION converge_internal.gcounter_to_operand(converge.gcounter) RETURNS converge.counter_operand
	AS 'MODULE_PATHNAME', 'counter_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.gcounter_to_operand(converge.gcounter) IS
	'the value as an operand';
CREATE CAST (converge.gcounter AS converge.counter_operand)
	WITH FUNCTION converge_internal.gcounter_to_operand(converge.gcounter) AS IMPLICIT;
COMMENT ON CAST (converge.gcounter AS converge.counter_operand) IS
	'the value as an operand';
CREATE FUNCTION converge_internal.gcounter_to_int2(converge.gcounter) RETURNS int2
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT $1::pg_catalog.int8::pg_catalog.int2';
COMMENT ON FUNCTION converge_internal.gcounter_to_int2(converge.gcounter) IS
	'the value as int2';
CREATE CAST (converge.gcounter AS int2)
	WITH FUNCTION converge_internal.gcounter_to_int2(converge.gcounter) AS ASSIGNMENT;
COMMENT ON CAST (converge.gcounter AS int2) IS
	'the value as int2';
CREATE FUNCTION converge_internal.gcounter_to_int4(converge.gcounter) RETURNS int4
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT $1::pg_catalog.int8::pg_catalog.int4';
COMMENT ON FUNCTION converge_internal.gcounter_to_int4(converge.gcounter) IS
	'the value as int4';
CREATE CAST (converge.gcounter AS int4)
	WITH FUNCTION converge_internal.gcounter_to_int4(converge.gcounter) AS ASSIGNMENT;
COMMENT ON CAST (converge.gcounter AS int4) IS
	'the value as int4';
CREATE FUNCTION converge_internal.gcounter_to_float4(converge.gcounter) RETURNS float4
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT $1::pg_catalog.int8::pg_catalog.float4';
COMMENT ON FUNCTION converge_internal.gcounter_to_float4(converge.gcounter) IS
	'the value as float4';
CREATE CAST (converge.gcounter AS float4)
	WITH FUNCTION converge_internal.gcounter_to_float4(converge.gcounter) AS ASSIGNMENT;
COMMENT ON CAST (converge.gcounter AS float4) IS
	'the value as float4';
CREATE FUNCTION converge_internal.gcounter_to_float8(converge.gcounter) RETURNS float8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT $1::pg_catalog.int8::pg_catalog.float8';
COMMENT ON FUNCTION converge_internal.gcounter_to_float8(converge.gcounter) IS
	'the value as float8';
CREATE CAST (converge.gcounter AS float8)
	WITH FUNCTION converge_internal.gcounter_to_float8(converge.gcounter) AS ASSIGNMENT;
COMMENT ON CAST (converge.gcounter AS float8) IS
	'the value as float8';
CREATE CAST (int2 AS converge.gcounter) WITH INOUT AS ASSIGNMENT;
COMMENT ON CAST (int2 AS converge.gcounter) IS
	'a new gcounter with this value';
CREATE FUNCTION converge_internal.gcounter_accum(internal, converge.gcounter) RETURNS internal
	AS 'MODULE_PATHNAME', 'counter_accum' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.gcounter_accum(internal, converge.gcounter) IS
	'transition of sum() and avg()';
CREATE AGGREGATE pg_catalog.sum(converge.gcounter) (
	SFUNC = converge_internal.gcounter_accum,
	STYPE = internal,
	SSPACE = 128,
	FINALFUNC = pg_catalog.numeric_poly_sum,
	COMBINEFUNC = pg_catalog.int8_avg_combine,
	SERIALFUNC = pg_catalog.int8_avg_serialize,
	DESERIALFUNC = pg_catalog.int8_avg_deserialize,
	PARALLEL = safe
);
COMMENT ON AGGREGATE pg_catalog.sum(converge.gcounter) IS
	'sum of the values';
CREATE AGGREGATE pg_catalog.avg(converge.gcounter) (
	SFUNC = converge_internal.gcounter_accum,
	STYPE = internal,
	SSPACE = 128,
	FINALFUNC = pg_catalog.numeric_poly_avg,
	COMBINEFUNC = pg_catalog.int8_avg_combine,
	SERIALFUNC = pg_catalog.int8_avg_serialize,
	DESERIALFUNC = pg_catalog.int8_avg_deserialize,
	PARALLEL = safe
);
COMMENT ON AGGREGATE pg_catalog.avg(converge.gcounter) IS
	'avg of the values';
CREATE FUNCTION converge_internal.gcounter_negated(converge.gcounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT OPERATOR(pg_catalog.-) $1::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.gcounter_negated(converge.gcounter) IS
	'implementation of operator -';
CREATE OPERATOR pg_catalog.- (
	FUNCTION = converge_internal.gcounter_negated,
	RIGHTARG = converge.gcounter
);
COMMENT ON OPERATOR pg_catalog.- (NONE, converge.gcounter) IS
	'as for int8';
CREATE FUNCTION converge_internal.gcounter_smaller(bigint, converge.gcounter) RETURNS bigint
	AS 'MODULE_PATHNAME', 'counter_smaller' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.gcounter_smaller(bigint, converge.gcounter) IS
	'transition of min()';
CREATE AGGREGATE pg_catalog.min(converge.gcounter) (
	SFUNC = converge_internal.gcounter_smaller,
	STYPE = bigint,
	COMBINEFUNC = pg_catalog.int8smaller,
	PARALLEL = safe
);
COMMENT ON AGGREGATE pg_catalog.min(converge.gcounter) IS
	'min of the values';
CREATE FUNCTION converge_internal.gcounter_larger(bigint, converge.gcounter) RETURNS bigint
	AS 'MODULE_PATHNAME', 'counter_larger' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.gcounter_larger(bigint, converge.gcounter) IS
	'transition of max()';
CREATE AGGREGATE pg_catalog.max(converge.gcounter) (
	SFUNC = converge_internal.gcounter_larger,
	STYPE = bigint,
	COMBINEFUNC = pg_catalog.int8larger,
	PARALLEL = safe
);
COMMENT ON AGGREGATE pg_catalog.max(converge.gcounter) IS
	'max of the values';
CREATE FUNCTION converge_internal.gcounter_to_numeric(converge.gcounter) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT $1::pg_catalog.int8::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.gcounter_to_numeric(converge.gcounter) IS
	'the value as numeric';
CREATE CAST (converge.gcounter AS numeric)
	WITH FUNCTION converge_internal.gcounter_to_numeric(converge.gcounter) AS ASSIGNMENT;
COMMENT ON CAST (converge.gcounter AS numeric) IS
	'the value as numeric';
CREATE FUNCTION converge_internal.gcounter_from_numeric(pg_catalog.numeric) RETURNS converge.gcounter
	LANGUAGE sql VOLATILE STRICT PARALLEL RESTRICTED
	AS 'SELECT $1::pg_catalog.int8::converge.gcounter';
COMMENT ON FUNCTION converge_internal.gcounter_from_numeric(pg_catalog.numeric) IS
	'a new gcounter with this value';
CREATE CAST (pg_catalog.numeric AS converge.gcounter)
	WITH FUNCTION converge_internal.gcounter_from_numeric(pg_catalog.numeric) AS ASSIGNMENT;
COMMENT ON CAST (pg_catalog.numeric AS converge.gcounter) IS
	'a new gcounter with this value';
CREATE FUNCTION converge_internal.gcounter_from_float4(pg_catalog.float4) RETURNS converge.gcounter
	LANGUAGE sql VOLATILE STRICT PARALLEL RESTRICTED
	AS 'SELECT $1::pg_catalog.int8::converge.gcounter';
COMMENT ON FUNCTION converge_internal.gcounter_from_float4(pg_catalog.float4) IS
	'a new gcounter with this value';
CREATE CAST (pg_catalog.float4 AS converge.gcounter)
	WITH FUNCTION converge_internal.gcounter_from_float4(pg_catalog.float4) AS ASSIGNMENT;
COMMENT ON CAST (pg_catalog.float4 AS converge.gcounter) IS
	'a new gcounter with this value';
CREATE FUNCTION converge_internal.gcounter_from_float8(pg_catalog.float8) RETURNS converge.gcounter
	LANGUAGE sql VOLATILE STRICT PARALLEL RESTRICTED
	AS 'SELECT $1::pg_catalog.int8::converge.gcounter';
COMMENT ON FUNCTION converge_internal.gcounter_from_float8(pg_catalog.float8) IS
	'a new gcounter with this value';
CREATE CAST (pg_catalog.float8 AS converge.gcounter)
	WITH FUNCTION converge_internal.gcounter_from_float8(pg_catalog.float8) AS ASSIGNMENT;
COMMENT ON CAST (pg_catalog.float8 AS converge.gcounter) IS
	'a new gcounter with this value';
CREATE FUNCTION converge_internal.gcounter_times_int2(converge.gcounter, int2) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.*) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.gcounter_times_int2(converge.gcounter, int2) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.gcounter_times_int2,
	LEFTARG = converge.gcounter,
	RIGHTARG = int2
);
COMMENT ON OPERATOR pg_catalog.* (converge.gcounter, int2) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.int2_times_gcounter(int2, converge.gcounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.*) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int2_times_gcounter(int2, converge.gcounter) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.int2_times_gcounter,
	LEFTARG = int2,
	RIGHTARG = converge.gcounter
);
COMMENT ON OPERATOR pg_catalog.* (int2, converge.gcounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.gcounter_times_int4(converge.gcounter, int4) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.*) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.gcounter_times_int4(converge.gcounter, int4) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.gcounter_times_int4,
	LEFTARG = converge.gcounter,
	RIGHTARG = int4
);
COMMENT ON OPERATOR pg_catalog.* (converge.gcounter, int4) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.int4_times_gcounter(int4, converge.gcounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.*) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int4_times_gcounter(int4, converge.gcounter) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.int4_times_gcounter,
	LEFTARG = int4,
	RIGHTARG = converge.gcounter
);
COMMENT ON OPERATOR pg_catalog.* (int4, converge.gcounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.gcounter_times_int8(converge.gcounter, int8) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.*) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.gcounter_times_int8(converge.gcounter, int8) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.gcounter_times_int8,
	LEFTARG = converge.gcounter,
	RIGHTARG = int8
);
COMMENT ON OPERATOR pg_catalog.* (converge.gcounter, int8) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.int8_times_gcounter(int8, converge.gcounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.*) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int8_times_gcounter(int8, converge.gcounter) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.int8_times_gcounter,
	LEFTARG = int8,
	RIGHTARG = converge.gcounter
);
COMMENT ON OPERATOR pg_catalog.* (int8, converge.gcounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.gcounter_times_numeric(converge.gcounter, numeric) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.*) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.gcounter_times_numeric(converge.gcounter, numeric) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.gcounter_times_numeric,
	LEFTARG = converge.gcounter,
	RIGHTARG = numeric
);
COMMENT ON OPERATOR pg_catalog.* (converge.gcounter, numeric) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.numeric_times_gcounter(numeric, converge.gcounter) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.*) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.numeric_times_gcounter(numeric, converge.gcounter) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.numeric_times_gcounter,
	LEFTARG = numeric,
	RIGHTARG = converge.gcounter
);
COMMENT ON OPERATOR pg_catalog.* (numeric, converge.gcounter) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.gcounter_times_gcounter(converge.gcounter, converge.gcounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.*) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.gcounter_times_gcounter(converge.gcounter, converge.gcounter) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.gcounter_times_gcounter,
	LEFTARG = converge.gcounter,
	RIGHTARG = converge.gcounter
);
COMMENT ON OPERATOR pg_catalog.* (converge.gcounter, converge.gcounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.gcounter_div_int2(converge.gcounter, int2) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog./) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.gcounter_div_int2(converge.gcounter, int2) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.gcounter_div_int2,
	LEFTARG = converge.gcounter,
	RIGHTARG = int2
);
COMMENT ON OPERATOR pg_catalog./ (converge.gcounter, int2) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.int2_div_gcounter(int2, converge.gcounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog./) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int2_div_gcounter(int2, converge.gcounter) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.int2_div_gcounter,
	LEFTARG = int2,
	RIGHTARG = converge.gcounter
);
COMMENT ON OPERATOR pg_catalog./ (int2, converge.gcounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.gcounter_div_int4(converge.gcounter, int4) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog./) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.gcounter_div_int4(converge.gcounter, int4) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.gcounter_div_int4,
	LEFTARG = converge.gcounter,
	RIGHTARG = int4
);
COMMENT ON OPERATOR pg_catalog./ (converge.gcounter, int4) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.int4_div_gcounter(int4, converge.gcounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog./) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int4_div_gcounter(int4, converge.gcounter) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.int4_div_gcounter,
	LEFTARG = int4,
	RIGHTARG = converge.gcounter
);
COMMENT ON OPERATOR pg_catalog./ (int4, converge.gcounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.gcounter_div_int8(converge.gcounter, int8) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog./) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.gcounter_div_int8(converge.gcounter, int8) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.gcounter_div_int8,
	LEFTARG = converge.gcounter,
	RIGHTARG = int8
);
COMMENT ON OPERATOR pg_catalog./ (converge.gcounter, int8) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.int8_div_gcounter(int8, converge.gcounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog./) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int8_div_gcounter(int8, converge.gcounter) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.int8_div_gcounter,
	LEFTARG = int8,
	RIGHTARG = converge.gcounter
);
COMMENT ON OPERATOR pg_catalog./ (int8, converge.gcounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.gcounter_div_numeric(converge.gcounter, numeric) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog./) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.gcounter_div_numeric(converge.gcounter, numeric) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.gcounter_div_numeric,
	LEFTARG = converge.gcounter,
	RIGHTARG = numeric
);
COMMENT ON OPERATOR pg_catalog./ (converge.gcounter, numeric) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.numeric_div_gcounter(numeric, converge.gcounter) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog./) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.numeric_div_gcounter(numeric, converge.gcounter) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.numeric_div_gcounter,
	LEFTARG = numeric,
	RIGHTARG = converge.gcounter
);
COMMENT ON OPERATOR pg_catalog./ (numeric, converge.gcounter) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.gcounter_div_gcounter(converge.gcounter, converge.gcounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog./) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.gcounter_div_gcounter(converge.gcounter, converge.gcounter) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.gcounter_div_gcounter,
	LEFTARG = converge.gcounter,
	RIGHTARG = converge.gcounter
);
COMMENT ON OPERATOR pg_catalog./ (converge.gcounter, converge.gcounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.gcounter_mod_int2(converge.gcounter, int2) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.%) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.gcounter_mod_int2(converge.gcounter, int2) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.gcounter_mod_int2,
	LEFTARG = converge.gcounter,
	RIGHTARG = int2
);
COMMENT ON OPERATOR pg_catalog.% (converge.gcounter, int2) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.int2_mod_gcounter(int2, converge.gcounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.%) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int2_mod_gcounter(int2, converge.gcounter) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.int2_mod_gcounter,
	LEFTARG = int2,
	RIGHTARG = converge.gcounter
);
COMMENT ON OPERATOR pg_catalog.% (int2, converge.gcounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.gcounter_mod_int4(converge.gcounter, int4) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.%) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.gcounter_mod_int4(converge.gcounter, int4) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.gcounter_mod_int4,
	LEFTARG = converge.gcounter,
	RIGHTARG = int4
);
COMMENT ON OPERATOR pg_catalog.% (converge.gcounter, int4) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.int4_mod_gcounter(int4, converge.gcounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.%) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int4_mod_gcounter(int4, converge.gcounter) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.int4_mod_gcounter,
	LEFTARG = int4,
	RIGHTARG = converge.gcounter
);
COMMENT ON OPERATOR pg_catalog.% (int4, converge.gcounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.gcounter_mod_int8(converge.gcounter, int8) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.%) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.gcounter_mod_int8(converge.gcounter, int8) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.gcounter_mod_int8,
	LEFTARG = converge.gcounter,
	RIGHTARG = int8
);
COMMENT ON OPERATOR pg_catalog.% (converge.gcounter, int8) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.int8_mod_gcounter(int8, converge.gcounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.%) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int8_mod_gcounter(int8, converge.gcounter) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.int8_mod_gcounter,
	LEFTARG = int8,
	RIGHTARG = converge.gcounter
);
COMMENT ON OPERATOR pg_catalog.% (int8, converge.gcounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.gcounter_mod_numeric(converge.gcounter, numeric) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.%) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.gcounter_mod_numeric(converge.gcounter, numeric) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.gcounter_mod_numeric,
	LEFTARG = converge.gcounter,
	RIGHTARG = numeric
);
COMMENT ON OPERATOR pg_catalog.% (converge.gcounter, numeric) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.numeric_mod_gcounter(numeric, converge.gcounter) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.%) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.numeric_mod_gcounter(numeric, converge.gcounter) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.numeric_mod_gcounter,
	LEFTARG = numeric,
	RIGHTARG = converge.gcounter
);
COMMENT ON OPERATOR pg_catalog.% (numeric, converge.gcounter) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.gcounter_mod_gcounter(converge.gcounter, converge.gcounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.%) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.gcounter_mod_gcounter(converge.gcounter, converge.gcounter) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.gcounter_mod_gcounter,
	LEFTARG = converge.gcounter,
	RIGHTARG = converge.gcounter
);
COMMENT ON OPERATOR pg_catalog.% (converge.gcounter, converge.gcounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.gcounter_times_float8(converge.gcounter, float8) RETURNS float8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.float8 OPERATOR(pg_catalog.*) $2::pg_catalog.float8';
COMMENT ON FUNCTION converge_internal.gcounter_times_float8(converge.gcounter, float8) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.gcounter_times_float8,
	LEFTARG = converge.gcounter,
	RIGHTARG = float8
);
COMMENT ON OPERATOR pg_catalog.* (converge.gcounter, float8) IS
	'as for float8 and float8';
CREATE FUNCTION converge_internal.float8_times_gcounter(float8, converge.gcounter) RETURNS float8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.float8 OPERATOR(pg_catalog.*) $2::pg_catalog.float8';
COMMENT ON FUNCTION converge_internal.float8_times_gcounter(float8, converge.gcounter) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.float8_times_gcounter,
	LEFTARG = float8,
	RIGHTARG = converge.gcounter
);
COMMENT ON OPERATOR pg_catalog.* (float8, converge.gcounter) IS
	'as for float8 and float8';
CREATE FUNCTION converge_internal.gcounter_div_float8(converge.gcounter, float8) RETURNS float8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.float8 OPERATOR(pg_catalog./) $2::pg_catalog.float8';
COMMENT ON FUNCTION converge_internal.gcounter_div_float8(converge.gcounter, float8) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.gcounter_div_float8,
	LEFTARG = converge.gcounter,
	RIGHTARG = float8
);
COMMENT ON OPERATOR pg_catalog./ (converge.gcounter, float8) IS
	'as for float8 and float8';
CREATE FUNCTION converge_internal.float8_div_gcounter(float8, converge.gcounter) RETURNS float8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.float8 OPERATOR(pg_catalog./) $2::pg_catalog.float8';
COMMENT ON FUNCTION converge_internal.float8_div_gcounter(float8, converge.gcounter) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.float8_div_gcounter,
	LEFTARG = float8,
	RIGHTARG = converge.gcounter
);
COMMENT ON OPERATOR pg_catalog./ (float8, converge.gcounter) IS
	'as for float8 and float8';
CREATE FUNCTION converge_internal.int8_plus_gcounter(int8, converge.gcounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.+) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int8_plus_gcounter(int8, converge.gcounter) IS
	'implementation of operator +';
CREATE OPERATOR pg_catalog.+ (
	FUNCTION = converge_internal.int8_plus_gcounter,
	LEFTARG = int8,
	RIGHTARG = converge.gcounter
);
COMMENT ON OPERATOR pg_catalog.+ (int8, converge.gcounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.int8_minus_gcounter(int8, converge.gcounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.-) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int8_minus_gcounter(int8, converge.gcounter) IS
	'implementation of operator -';
CREATE OPERATOR pg_catalog.- (
	FUNCTION = converge_internal.int8_minus_gcounter,
	LEFTARG = int8,
	RIGHTARG = converge.gcounter
);
COMMENT ON OPERATOR pg_catalog.- (int8, converge.gcounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.gcounter_minus_int8(converge.gcounter, int8) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.-) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.gcounter_minus_int8(converge.gcounter, int8) IS
	'implementation of operator -';
CREATE OPERATOR pg_catalog.- (
	FUNCTION = converge_internal.gcounter_minus_int8,
	LEFTARG = converge.gcounter,
	RIGHTARG = int8
);
COMMENT ON OPERATOR pg_catalog.- (converge.gcounter, int8) IS
	'as for int8 and int8';
CREATE OR REPLACE FUNCTION converge.pncounter_recv(internal) RETURNS converge.pncounter
	AS 'MODULE_PATHNAME', 'pncounter_recv' LANGUAGE C STABLE STRICT PARALLEL RESTRICTED;
CREATE FUNCTION converge_internal.pncounter_to_operand(converge.pncounter) RETURNS converge.counter_operand
	AS 'MODULE_PATHNAME', 'counter_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.pncounter_to_operand(converge.pncounter) IS
	'the value as an operand';
CREATE CAST (converge.pncounter AS converge.counter_operand)
	WITH FUNCTION converge_internal.pncounter_to_operand(converge.pncounter) AS IMPLICIT;
COMMENT ON CAST (converge.pncounter AS converge.counter_operand) IS
	'the value as an operand';
CREATE FUNCTION converge_internal.pncounter_to_int2(converge.pncounter) RETURNS int2
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT $1::pg_catalog.int8::pg_catalog.int2';
COMMENT ON FUNCTION converge_internal.pncounter_to_int2(converge.pncounter) IS
	'the value as int2';
CREATE CAST (converge.pncounter AS int2)
	WITH FUNCTION converge_internal.pncounter_to_int2(converge.pncounter) AS ASSIGNMENT;
COMMENT ON CAST (converge.pncounter AS int2) IS
	'the value as int2';
CREATE FUNCTION converge_internal.pncounter_to_int4(converge.pncounter) RETURNS int4
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT $1::pg_catalog.int8::pg_catalog.int4';
COMMENT ON FUNCTION converge_internal.pncounter_to_int4(converge.pncounter) IS
	'the value as int4';
CREATE CAST (converge.pncounter AS int4)
	WITH FUNCTION converge_internal.pncounter_to_int4(converge.pncounter) AS ASSIGNMENT;
COMMENT ON CAST (converge.pncounter AS int4) IS
	'the value as int4';
CREATE FUNCTION converge_internal.pncounter_to_float4(converge.pncounter) RETURNS float4
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT $1::pg_catalog.int8::pg_catalog.float4';
COMMENT ON FUNCTION converge_internal.pncounter_to_float4(converge.pncounter) IS
	'the value as float4';
CREATE CAST (converge.pncounter AS float4)
	WITH FUNCTION converge_internal.pncounter_to_float4(converge.pncounter) AS ASSIGNMENT;
COMMENT ON CAST (converge.pncounter AS float4) IS
	'the value as float4';
CREATE FUNCTION converge_internal.pncounter_to_float8(converge.pncounter) RETURNS float8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT $1::pg_catalog.int8::pg_catalog.float8';
COMMENT ON FUNCTION converge_internal.pncounter_to_float8(converge.pncounter) IS
	'the value as float8';
CREATE CAST (converge.pncounter AS float8)
	WITH FUNCTION converge_internal.pncounter_to_float8(converge.pncounter) AS ASSIGNMENT;
COMMENT ON CAST (converge.pncounter AS float8) IS
	'the value as float8';
CREATE CAST (int2 AS converge.pncounter) WITH INOUT AS ASSIGNMENT;
COMMENT ON CAST (int2 AS converge.pncounter) IS
	'a new pncounter with this value';
CREATE FUNCTION converge_internal.pncounter_accum(internal, converge.pncounter) RETURNS internal
	AS 'MODULE_PATHNAME', 'counter_accum' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.pncounter_accum(internal, converge.pncounter) IS
	'transition of sum() and avg()';
CREATE AGGREGATE pg_catalog.sum(converge.pncounter) (
	SFUNC = converge_internal.pncounter_accum,
	STYPE = internal,
	SSPACE = 128,
	FINALFUNC = pg_catalog.numeric_poly_sum,
	COMBINEFUNC = pg_catalog.int8_avg_combine,
	SERIALFUNC = pg_catalog.int8_avg_serialize,
	DESERIALFUNC = pg_catalog.int8_avg_deserialize,
	PARALLEL = safe
);
COMMENT ON AGGREGATE pg_catalog.sum(converge.pncounter) IS
	'sum of the values';
CREATE AGGREGATE pg_catalog.avg(converge.pncounter) (
	SFUNC = converge_internal.pncounter_accum,
	STYPE = internal,
	SSPACE = 128,
	FINALFUNC = pg_catalog.numeric_poly_avg,
	COMBINEFUNC = pg_catalog.int8_avg_combine,
	SERIALFUNC = pg_catalog.int8_avg_serialize,
	DESERIALFUNC = pg_catalog.int8_avg_deserialize,
	PARALLEL = safe
);
COMMENT ON AGGREGATE pg_catalog.avg(converge.pncounter) IS
	'avg of the values';
CREATE FUNCTION converge_internal.pncounter_negated(converge.pncounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT OPERATOR(pg_catalog.-) $1::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.pncounter_negated(converge.pncounter) IS
	'implementation of operator -';
CREATE OPERATOR pg_catalog.- (
	FUNCTION = converge_internal.pncounter_negated,
	RIGHTARG = converge.pncounter
);
COMMENT ON OPERATOR pg_catalog.- (NONE, converge.pncounter) IS
	'as for int8';
CREATE FUNCTION converge_internal.pncounter_smaller(bigint, converge.pncounter) RETURNS bigint
	AS 'MODULE_PATHNAME', 'counter_smaller' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.pncounter_smaller(bigint, converge.pncounter) IS
	'transition of min()';
CREATE AGGREGATE pg_catalog.min(converge.pncounter) (
	SFUNC = converge_internal.pncounter_smaller,
	STYPE = bigint,
	COMBINEFUNC = pg_catalog.int8smaller,
	PARALLEL = safe
);
COMMENT ON AGGREGATE pg_catalog.min(converge.pncounter) IS
	'min of the values';
CREATE FUNCTION converge_internal.pncounter_larger(bigint, converge.pncounter) RETURNS bigint
	AS 'MODULE_PATHNAME', 'counter_larger' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.pncounter_larger(bigint, converge.pncounter) IS
	'transition of max()';
CREATE AGGREGATE pg_catalog.max(converge.pncounter) (
	SFUNC = converge_internal.pncounter_larger,
	STYPE = bigint,
	COMBINEFUNC = pg_catalog.int8larger,
	PARALLEL = safe
);
COMMENT ON AGGREGATE pg_catalog.max(converge.pncounter) IS
	'max of the values';
CREATE FUNCTION converge_internal.pncounter_to_numeric(converge.pncounter) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT $1::pg_catalog.int8::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.pncounter_to_numeric(converge.pncounter) IS
	'the value as numeric';
CREATE CAST (converge.pncounter AS numeric)
	WITH FUNCTION converge_internal.pncounter_to_numeric(converge.pncounter) AS ASSIGNMENT;
COMMENT ON CAST (converge.pncounter AS numeric) IS
	'the value as numeric';
CREATE FUNCTION converge_internal.pncounter_from_numeric(pg_catalog.numeric) RETURNS converge.pncounter
	LANGUAGE sql VOLATILE STRICT PARALLEL RESTRICTED
	AS 'SELECT $1::pg_catalog.int8::converge.pncounter';
COMMENT ON FUNCTION converge_internal.pncounter_from_numeric(pg_catalog.numeric) IS
	'a new pncounter with this value';
CREATE CAST (pg_catalog.numeric AS converge.pncounter)
	WITH FUNCTION converge_internal.pncounter_from_numeric(pg_catalog.numeric) AS ASSIGNMENT;
COMMENT ON CAST (pg_catalog.numeric AS converge.pncounter) IS
	'a new pncounter with this value';
CREATE FUNCTION converge_internal.pncounter_from_float4(pg_catalog.float4) RETURNS converge.pncounter
	LANGUAGE sql VOLATILE STRICT PARALLEL RESTRICTED
	AS 'SELECT $1::pg_catalog.int8::converge.pncounter';
COMMENT ON FUNCTION converge_internal.pncounter_from_float4(pg_catalog.float4) IS
	'a new pncounter with this value';
CREATE CAST (pg_catalog.float4 AS converge.pncounter)
	WITH FUNCTION converge_internal.pncounter_from_float4(pg_catalog.float4) AS ASSIGNMENT;
COMMENT ON CAST (pg_catalog.float4 AS converge.pncounter) IS
	'a new pncounter with this value';
CREATE FUNCTION converge_internal.pncounter_from_float8(pg_catalog.float8) RETURNS converge.pncounter
	LANGUAGE sql VOLATILE STRICT PARALLEL RESTRICTED
	AS 'SELECT $1::pg_catalog.int8::converge.pncounter';
COMMENT ON FUNCTION converge_internal.pncounter_from_float8(pg_catalog.float8) IS
	'a new pncounter with this value';
CREATE CAST (pg_catalog.float8 AS converge.pncounter)
	WITH FUNCTION converge_internal.pncounter_from_float8(pg_catalog.float8) AS ASSIGNMENT;
COMMENT ON CAST (pg_catalog.float8 AS converge.pncounter) IS
	'a new pncounter with this value';
CREATE FUNCTION converge_internal.pncounter_times_int2(converge.pncounter, int2) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.*) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.pncounter_times_int2(converge.pncounter, int2) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.pncounter_times_int2,
	LEFTARG = converge.pncounter,
	RIGHTARG = int2
);
COMMENT ON OPERATOR pg_catalog.* (converge.pncounter, int2) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.int2_times_pncounter(int2, converge.pncounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.*) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int2_times_pncounter(int2, converge.pncounter) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.int2_times_pncounter,
	LEFTARG = int2,
	RIGHTARG = converge.pncounter
);
COMMENT ON OPERATOR pg_catalog.* (int2, converge.pncounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.pncounter_times_int4(converge.pncounter, int4) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.*) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.pncounter_times_int4(converge.pncounter, int4) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.pncounter_times_int4,
	LEFTARG = converge.pncounter,
	RIGHTARG = int4
);
COMMENT ON OPERATOR pg_catalog.* (converge.pncounter, int4) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.int4_times_pncounter(int4, converge.pncounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.*) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int4_times_pncounter(int4, converge.pncounter) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.int4_times_pncounter,
	LEFTARG = int4,
	RIGHTARG = converge.pncounter
);
COMMENT ON OPERATOR pg_catalog.* (int4, converge.pncounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.pncounter_times_int8(converge.pncounter, int8) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.*) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.pncounter_times_int8(converge.pncounter, int8) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.pncounter_times_int8,
	LEFTARG = converge.pncounter,
	RIGHTARG = int8
);
COMMENT ON OPERATOR pg_catalog.* (converge.pncounter, int8) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.int8_times_pncounter(int8, converge.pncounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.*) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int8_times_pncounter(int8, converge.pncounter) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.int8_times_pncounter,
	LEFTARG = int8,
	RIGHTARG = converge.pncounter
);
COMMENT ON OPERATOR pg_catalog.* (int8, converge.pncounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.pncounter_times_numeric(converge.pncounter, numeric) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.*) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.pncounter_times_numeric(converge.pncounter, numeric) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.pncounter_times_numeric,
	LEFTARG = converge.pncounter,
	RIGHTARG = numeric
);
COMMENT ON OPERATOR pg_catalog.* (converge.pncounter, numeric) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.numeric_times_pncounter(numeric, converge.pncounter) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.*) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.numeric_times_pncounter(numeric, converge.pncounter) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.numeric_times_pncounter,
	LEFTARG = numeric,
	RIGHTARG = converge.pncounter
);
COMMENT ON OPERATOR pg_catalog.* (numeric, converge.pncounter) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.pncounter_times_pncounter(converge.pncounter, converge.pncounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.*) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.pncounter_times_pncounter(converge.pncounter, converge.pncounter) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.pncounter_times_pncounter,
	LEFTARG = converge.pncounter,
	RIGHTARG = converge.pncounter
);
COMMENT ON OPERATOR pg_catalog.* (converge.pncounter, converge.pncounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.pncounter_div_int2(converge.pncounter, int2) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog./) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.pncounter_div_int2(converge.pncounter, int2) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.pncounter_div_int2,
	LEFTARG = converge.pncounter,
	RIGHTARG = int2
);
COMMENT ON OPERATOR pg_catalog./ (converge.pncounter, int2) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.int2_div_pncounter(int2, converge.pncounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog./) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int2_div_pncounter(int2, converge.pncounter) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.int2_div_pncounter,
	LEFTARG = int2,
	RIGHTARG = converge.pncounter
);
COMMENT ON OPERATOR pg_catalog./ (int2, converge.pncounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.pncounter_div_int4(converge.pncounter, int4) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog./) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.pncounter_div_int4(converge.pncounter, int4) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.pncounter_div_int4,
	LEFTARG = converge.pncounter,
	RIGHTARG = int4
);
COMMENT ON OPERATOR pg_catalog./ (converge.pncounter, int4) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.int4_div_pncounter(int4, converge.pncounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog./) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int4_div_pncounter(int4, converge.pncounter) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.int4_div_pncounter,
	LEFTARG = int4,
	RIGHTARG = converge.pncounter
);
COMMENT ON OPERATOR pg_catalog./ (int4, converge.pncounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.pncounter_div_int8(converge.pncounter, int8) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog./) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.pncounter_div_int8(converge.pncounter, int8) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.pncounter_div_int8,
	LEFTARG = converge.pncounter,
	RIGHTARG = int8
);
COMMENT ON OPERATOR pg_catalog./ (converge.pncounter, int8) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.int8_div_pncounter(int8, converge.pncounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog./) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int8_div_pncounter(int8, converge.pncounter) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.int8_div_pncounter,
	LEFTARG = int8,
	RIGHTARG = converge.pncounter
);
COMMENT ON OPERATOR pg_catalog./ (int8, converge.pncounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.pncounter_div_numeric(converge.pncounter, numeric) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog./) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.pncounter_div_numeric(converge.pncounter, numeric) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.pncounter_div_numeric,
	LEFTARG = converge.pncounter,
	RIGHTARG = numeric
);
COMMENT ON OPERATOR pg_catalog./ (converge.pncounter, numeric) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.numeric_div_pncounter(numeric, converge.pncounter) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog./) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.numeric_div_pncounter(numeric, converge.pncounter) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.numeric_div_pncounter,
	LEFTARG = numeric,
	RIGHTARG = converge.pncounter
);
COMMENT ON OPERATOR pg_catalog./ (numeric, converge.pncounter) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.pncounter_div_pncounter(converge.pncounter, converge.pncounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog./) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.pncounter_div_pncounter(converge.pncounter, converge.pncounter) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.pncounter_div_pncounter,
	LEFTARG = converge.pncounter,
	RIGHTARG = converge.pncounter
);
COMMENT ON OPERATOR pg_catalog./ (converge.pncounter, converge.pncounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.pncounter_mod_int2(converge.pncounter, int2) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.%) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.pncounter_mod_int2(converge.pncounter, int2) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.pncounter_mod_int2,
	LEFTARG = converge.pncounter,
	RIGHTARG = int2
);
COMMENT ON OPERATOR pg_catalog.% (converge.pncounter, int2) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.int2_mod_pncounter(int2, converge.pncounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.%) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int2_mod_pncounter(int2, converge.pncounter) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.int2_mod_pncounter,
	LEFTARG = int2,
	RIGHTARG = converge.pncounter
);
COMMENT ON OPERATOR pg_catalog.% (int2, converge.pncounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.pncounter_mod_int4(converge.pncounter, int4) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.%) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.pncounter_mod_int4(converge.pncounter, int4) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.pncounter_mod_int4,
	LEFTARG = converge.pncounter,
	RIGHTARG = int4
);
COMMENT ON OPERATOR pg_catalog.% (converge.pncounter, int4) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.int4_mod_pncounter(int4, converge.pncounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.%) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int4_mod_pncounter(int4, converge.pncounter) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.int4_mod_pncounter,
	LEFTARG = int4,
	RIGHTARG = converge.pncounter
);
COMMENT ON OPERATOR pg_catalog.% (int4, converge.pncounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.pncounter_mod_int8(converge.pncounter, int8) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.%) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.pncounter_mod_int8(converge.pncounter, int8) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.pncounter_mod_int8,
	LEFTARG = converge.pncounter,
	RIGHTARG = int8
);
COMMENT ON OPERATOR pg_catalog.% (converge.pncounter, int8) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.int8_mod_pncounter(int8, converge.pncounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.%) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int8_mod_pncounter(int8, converge.pncounter) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.int8_mod_pncounter,
	LEFTARG = int8,
	RIGHTARG = converge.pncounter
);
COMMENT ON OPERATOR pg_catalog.% (int8, converge.pncounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.pncounter_mod_numeric(converge.pncounter, numeric) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.%) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.pncounter_mod_numeric(converge.pncounter, numeric) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.pncounter_mod_numeric,
	LEFTARG = converge.pncounter,
	RIGHTARG = numeric
);
COMMENT ON OPERATOR pg_catalog.% (converge.pncounter, numeric) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.numeric_mod_pncounter(numeric, converge.pncounter) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.%) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.numeric_mod_pncounter(numeric, converge.pncounter) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.numeric_mod_pncounter,
	LEFTARG = numeric,
	RIGHTARG = converge.pncounter
);
COMMENT ON OPERATOR pg_catalog.% (numeric, converge.pncounter) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.pncounter_mod_pncounter(converge.pncounter, converge.pncounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.%) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.pncounter_mod_pncounter(converge.pncounter, converge.pncounter) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.pncounter_mod_pncounter,
	LEFTARG = converge.pncounter,
	RIGHTARG = converge.pncounter
);
COMMENT ON OPERATOR pg_catalog.% (converge.pncounter, converge.pncounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.pncounter_times_float8(converge.pncounter, float8) RETURNS float8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.float8 OPERATOR(pg_catalog.*) $2::pg_catalog.float8';
COMMENT ON FUNCTION converge_internal.pncounter_times_float8(converge.pncounter, float8) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.pncounter_times_float8,
	LEFTARG = converge.pncounter,
	RIGHTARG = float8
);
COMMENT ON OPERATOR pg_catalog.* (converge.pncounter, float8) IS
	'as for float8 and float8';
CREATE FUNCTION converge_internal.float8_times_pncounter(float8, converge.pncounter) RETURNS float8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.float8 OPERATOR(pg_catalog.*) $2::pg_catalog.float8';
COMMENT ON FUNCTION converge_internal.float8_times_pncounter(float8, converge.pncounter) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.float8_times_pncounter,
	LEFTARG = float8,
	RIGHTARG = converge.pncounter
);
COMMENT ON OPERATOR pg_catalog.* (float8, converge.pncounter) IS
	'as for float8 and float8';
CREATE FUNCTION converge_internal.pncounter_div_float8(converge.pncounter, float8) RETURNS float8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.float8 OPERATOR(pg_catalog./) $2::pg_catalog.float8';
COMMENT ON FUNCTION converge_internal.pncounter_div_float8(converge.pncounter, float8) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.pncounter_div_float8,
	LEFTARG = converge.pncounter,
	RIGHTARG = float8
);
COMMENT ON OPERATOR pg_catalog./ (converge.pncounter, float8) IS
	'as for float8 and float8';
CREATE FUNCTION converge_internal.float8_div_pncounter(float8, converge.pncounter) RETURNS float8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.float8 OPERATOR(pg_catalog./) $2::pg_catalog.float8';
COMMENT ON FUNCTION converge_internal.float8_div_pncounter(float8, converge.pncounter) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.float8_div_pncounter,
	LEFTARG = float8,
	RIGHTARG = converge.pncounter
);
COMMENT ON OPERATOR pg_catalog./ (float8, converge.pncounter) IS
	'as for float8 and float8';
CREATE FUNCTION converge_internal.int8_plus_pncounter(int8, converge.pncounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.+) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int8_plus_pncounter(int8, converge.pncounter) IS
	'implementation of operator +';
CREATE OPERATOR pg_catalog.+ (
	FUNCTION = converge_internal.int8_plus_pncounter,
	LEFTARG = int8,
	RIGHTARG = converge.pncounter
);
COMMENT ON OPERATOR pg_catalog.+ (int8, converge.pncounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.int8_minus_pncounter(int8, converge.pncounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.-) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int8_minus_pncounter(int8, converge.pncounter) IS
	'implementation of operator -';
CREATE OPERATOR pg_catalog.- (
	FUNCTION = converge_internal.int8_minus_pncounter,
	LEFTARG = int8,
	RIGHTARG = converge.pncounter
);
COMMENT ON OPERATOR pg_catalog.- (int8, converge.pncounter) IS
	'as for int8 and int8';
CREATE OR REPLACE FUNCTION converge.bcounter_recv(internal) RETURNS converge.bcounter
	AS 'MODULE_PATHNAME', 'bcounter_recv' LANGUAGE C STABLE STRICT PARALLEL RESTRICTED;
CREATE FUNCTION converge_internal.bcounter_to_operand(converge.bcounter) RETURNS converge.counter_operand
	AS 'MODULE_PATHNAME', 'counter_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.bcounter_to_operand(converge.bcounter) IS
	'the value as an operand';
CREATE CAST (converge.bcounter AS converge.counter_operand)
	WITH FUNCTION converge_internal.bcounter_to_operand(converge.bcounter) AS IMPLICIT;
COMMENT ON CAST (converge.bcounter AS converge.counter_operand) IS
	'the value as an operand';
CREATE FUNCTION converge_internal.bcounter_to_int2(converge.bcounter) RETURNS int2
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT $1::pg_catalog.int8::pg_catalog.int2';
COMMENT ON FUNCTION converge_internal.bcounter_to_int2(converge.bcounter) IS
	'the value as int2';
CREATE CAST (converge.bcounter AS int2)
	WITH FUNCTION converge_internal.bcounter_to_int2(converge.bcounter) AS ASSIGNMENT;
COMMENT ON CAST (converge.bcounter AS int2) IS
	'the value as int2';
CREATE FUNCTION converge_internal.bcounter_to_int4(converge.bcounter) RETURNS int4
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT $1::pg_catalog.int8::pg_catalog.int4';
COMMENT ON FUNCTION converge_internal.bcounter_to_int4(converge.bcounter) IS
	'the value as int4';
CREATE CAST (converge.bcounter AS int4)
	WITH FUNCTION converge_internal.bcounter_to_int4(converge.bcounter) AS ASSIGNMENT;
COMMENT ON CAST (converge.bcounter AS int4) IS
	'the value as int4';
CREATE FUNCTION converge_internal.bcounter_to_float4(converge.bcounter) RETURNS float4
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT $1::pg_catalog.int8::pg_catalog.float4';
COMMENT ON FUNCTION converge_internal.bcounter_to_float4(converge.bcounter) IS
	'the value as float4';
CREATE CAST (converge.bcounter AS float4)
	WITH FUNCTION converge_internal.bcounter_to_float4(converge.bcounter) AS ASSIGNMENT;
COMMENT ON CAST (converge.bcounter AS float4) IS
	'the value as float4';
CREATE FUNCTION converge_internal.bcounter_to_float8(converge.bcounter) RETURNS float8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT $1::pg_catalog.int8::pg_catalog.float8';
COMMENT ON FUNCTION converge_internal.bcounter_to_float8(converge.bcounter) IS
	'the value as float8';
CREATE CAST (converge.bcounter AS float8)
	WITH FUNCTION converge_internal.bcounter_to_float8(converge.bcounter) AS ASSIGNMENT;
COMMENT ON CAST (converge.bcounter AS float8) IS
	'the value as float8';
CREATE CAST (int2 AS converge.bcounter) WITH INOUT AS ASSIGNMENT;
COMMENT ON CAST (int2 AS converge.bcounter) IS
	'a new bcounter with this value';
CREATE FUNCTION converge_internal.bcounter_accum(internal, converge.bcounter) RETURNS internal
	AS 'MODULE_PATHNAME', 'counter_accum' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.bcounter_accum(internal, converge.bcounter) IS
	'transition of sum() and avg()';
CREATE AGGREGATE pg_catalog.sum(converge.bcounter) (
	SFUNC = converge_internal.bcounter_accum,
	STYPE = internal,
	SSPACE = 128,
	FINALFUNC = pg_catalog.numeric_poly_sum,
	COMBINEFUNC = pg_catalog.int8_avg_combine,
	SERIALFUNC = pg_catalog.int8_avg_serialize,
	DESERIALFUNC = pg_catalog.int8_avg_deserialize,
	PARALLEL = safe
);
COMMENT ON AGGREGATE pg_catalog.sum(converge.bcounter) IS
	'sum of the values';
CREATE AGGREGATE pg_catalog.avg(converge.bcounter) (
	SFUNC = converge_internal.bcounter_accum,
	STYPE = internal,
	SSPACE = 128,
	FINALFUNC = pg_catalog.numeric_poly_avg,
	COMBINEFUNC = pg_catalog.int8_avg_combine,
	SERIALFUNC = pg_catalog.int8_avg_serialize,
	DESERIALFUNC = pg_catalog.int8_avg_deserialize,
	PARALLEL = safe
);
COMMENT ON AGGREGATE pg_catalog.avg(converge.bcounter) IS
	'avg of the values';
CREATE FUNCTION converge_internal.bcounter_negated(converge.bcounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT OPERATOR(pg_catalog.-) $1::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.bcounter_negated(converge.bcounter) IS
	'implementation of operator -';
CREATE OPERATOR pg_catalog.- (
	FUNCTION = converge_internal.bcounter_negated,
	RIGHTARG = converge.bcounter
);
COMMENT ON OPERATOR pg_catalog.- (NONE, converge.bcounter) IS
	'as for int8';
CREATE FUNCTION converge_internal.bcounter_smaller(bigint, converge.bcounter) RETURNS bigint
	AS 'MODULE_PATHNAME', 'counter_smaller' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.bcounter_smaller(bigint, converge.bcounter) IS
	'transition of min()';
CREATE AGGREGATE pg_catalog.min(converge.bcounter) (
	SFUNC = converge_internal.bcounter_smaller,
	STYPE = bigint,
	COMBINEFUNC = pg_catalog.int8smaller,
	PARALLEL = safe
);
COMMENT ON AGGREGATE pg_catalog.min(converge.bcounter) IS
	'min of the values';
CREATE FUNCTION converge_internal.bcounter_larger(bigint, converge.bcounter) RETURNS bigint
	AS 'MODULE_PATHNAME', 'counter_larger' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.bcounter_larger(bigint, converge.bcounter) IS
	'transition of max()';
CREATE AGGREGATE pg_catalog.max(converge.bcounter) (
	SFUNC = converge_internal.bcounter_larger,
	STYPE = bigint,
	COMBINEFUNC = pg_catalog.int8larger,
	PARALLEL = safe
);
COMMENT ON AGGREGATE pg_catalog.max(converge.bcounter) IS
	'max of the values';
CREATE FUNCTION converge_internal.bcounter_to_numeric(converge.bcounter) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT $1::pg_catalog.int8::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.bcounter_to_numeric(converge.bcounter) IS
	'the value as numeric';
CREATE CAST (converge.bcounter AS numeric)
	WITH FUNCTION converge_internal.bcounter_to_numeric(converge.bcounter) AS ASSIGNMENT;
COMMENT ON CAST (converge.bcounter AS numeric) IS
	'the value as numeric';
CREATE FUNCTION converge_internal.bcounter_from_numeric(pg_catalog.numeric) RETURNS converge.bcounter
	LANGUAGE sql VOLATILE STRICT PARALLEL RESTRICTED
	AS 'SELECT $1::pg_catalog.int8::converge.bcounter';
COMMENT ON FUNCTION converge_internal.bcounter_from_numeric(pg_catalog.numeric) IS
	'a new bcounter with this value';
CREATE CAST (pg_catalog.numeric AS converge.bcounter)
	WITH FUNCTION converge_internal.bcounter_from_numeric(pg_catalog.numeric) AS ASSIGNMENT;
COMMENT ON CAST (pg_catalog.numeric AS converge.bcounter) IS
	'a new bcounter with this value';
CREATE FUNCTION converge_internal.bcounter_from_float4(pg_catalog.float4) RETURNS converge.bcounter
	LANGUAGE sql VOLATILE STRICT PARALLEL RESTRICTED
	AS 'SELECT $1::pg_catalog.int8::converge.bcounter';
COMMENT ON FUNCTION converge_internal.bcounter_from_float4(pg_catalog.float4) IS
	'a new bcounter with this value';
CREATE CAST (pg_catalog.float4 AS converge.bcounter)
	WITH FUNCTION converge_internal.bcounter_from_float4(pg_catalog.float4) AS ASSIGNMENT;
COMMENT ON CAST (pg_catalog.float4 AS converge.bcounter) IS
	'a new bcounter with this value';
CREATE FUNCTION converge_internal.bcounter_from_float8(pg_catalog.float8) RETURNS converge.bcounter
	LANGUAGE sql VOLATILE STRICT PARALLEL RESTRICTED
	AS 'SELECT $1::pg_catalog.int8::converge.bcounter';
COMMENT ON FUNCTION converge_internal.bcounter_from_float8(pg_catalog.float8) IS
	'a new bcounter with this value';
CREATE CAST (pg_catalog.float8 AS converge.bcounter)
	WITH FUNCTION converge_internal.bcounter_from_float8(pg_catalog.float8) AS ASSIGNMENT;
COMMENT ON CAST (pg_catalog.float8 AS converge.bcounter) IS
	'a new bcounter with this value';
CREATE FUNCTION converge_internal.bcounter_times_int2(converge.bcounter, int2) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.*) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.bcounter_times_int2(converge.bcounter, int2) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.bcounter_times_int2,
	LEFTARG = converge.bcounter,
	RIGHTARG = int2
);
COMMENT ON OPERATOR pg_catalog.* (converge.bcounter, int2) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.int2_times_bcounter(int2, converge.bcounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.*) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int2_times_bcounter(int2, converge.bcounter) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.int2_times_bcounter,
	LEFTARG = int2,
	RIGHTARG = converge.bcounter
);
COMMENT ON OPERATOR pg_catalog.* (int2, converge.bcounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.bcounter_times_int4(converge.bcounter, int4) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.*) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.bcounter_times_int4(converge.bcounter, int4) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.bcounter_times_int4,
	LEFTARG = converge.bcounter,
	RIGHTARG = int4
);
COMMENT ON OPERATOR pg_catalog.* (converge.bcounter, int4) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.int4_times_bcounter(int4, converge.bcounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.*) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int4_times_bcounter(int4, converge.bcounter) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.int4_times_bcounter,
	LEFTARG = int4,
	RIGHTARG = converge.bcounter
);
COMMENT ON OPERATOR pg_catalog.* (int4, converge.bcounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.bcounter_times_int8(converge.bcounter, int8) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.*) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.bcounter_times_int8(converge.bcounter, int8) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.bcounter_times_int8,
	LEFTARG = converge.bcounter,
	RIGHTARG = int8
);
COMMENT ON OPERATOR pg_catalog.* (converge.bcounter, int8) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.int8_times_bcounter(int8, converge.bcounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.*) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int8_times_bcounter(int8, converge.bcounter) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.int8_times_bcounter,
	LEFTARG = int8,
	RIGHTARG = converge.bcounter
);
COMMENT ON OPERATOR pg_catalog.* (int8, converge.bcounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.bcounter_times_numeric(converge.bcounter, numeric) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.*) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.bcounter_times_numeric(converge.bcounter, numeric) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.bcounter_times_numeric,
	LEFTARG = converge.bcounter,
	RIGHTARG = numeric
);
COMMENT ON OPERATOR pg_catalog.* (converge.bcounter, numeric) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.numeric_times_bcounter(numeric, converge.bcounter) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.*) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.numeric_times_bcounter(numeric, converge.bcounter) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.numeric_times_bcounter,
	LEFTARG = numeric,
	RIGHTARG = converge.bcounter
);
COMMENT ON OPERATOR pg_catalog.* (numeric, converge.bcounter) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.bcounter_times_bcounter(converge.bcounter, converge.bcounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.*) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.bcounter_times_bcounter(converge.bcounter, converge.bcounter) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.bcounter_times_bcounter,
	LEFTARG = converge.bcounter,
	RIGHTARG = converge.bcounter
);
COMMENT ON OPERATOR pg_catalog.* (converge.bcounter, converge.bcounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.bcounter_div_int2(converge.bcounter, int2) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog./) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.bcounter_div_int2(converge.bcounter, int2) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.bcounter_div_int2,
	LEFTARG = converge.bcounter,
	RIGHTARG = int2
);
COMMENT ON OPERATOR pg_catalog./ (converge.bcounter, int2) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.int2_div_bcounter(int2, converge.bcounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog./) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int2_div_bcounter(int2, converge.bcounter) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.int2_div_bcounter,
	LEFTARG = int2,
	RIGHTARG = converge.bcounter
);
COMMENT ON OPERATOR pg_catalog./ (int2, converge.bcounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.bcounter_div_int4(converge.bcounter, int4) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog./) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.bcounter_div_int4(converge.bcounter, int4) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.bcounter_div_int4,
	LEFTARG = converge.bcounter,
	RIGHTARG = int4
);
COMMENT ON OPERATOR pg_catalog./ (converge.bcounter, int4) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.int4_div_bcounter(int4, converge.bcounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog./) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int4_div_bcounter(int4, converge.bcounter) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.int4_div_bcounter,
	LEFTARG = int4,
	RIGHTARG = converge.bcounter
);
COMMENT ON OPERATOR pg_catalog./ (int4, converge.bcounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.bcounter_div_int8(converge.bcounter, int8) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog./) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.bcounter_div_int8(converge.bcounter, int8) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.bcounter_div_int8,
	LEFTARG = converge.bcounter,
	RIGHTARG = int8
);
COMMENT ON OPERATOR pg_catalog./ (converge.bcounter, int8) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.int8_div_bcounter(int8, converge.bcounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog./) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int8_div_bcounter(int8, converge.bcounter) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.int8_div_bcounter,
	LEFTARG = int8,
	RIGHTARG = converge.bcounter
);
COMMENT ON OPERATOR pg_catalog./ (int8, converge.bcounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.bcounter_div_numeric(converge.bcounter, numeric) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog./) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.bcounter_div_numeric(converge.bcounter, numeric) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.bcounter_div_numeric,
	LEFTARG = converge.bcounter,
	RIGHTARG = numeric
);
COMMENT ON OPERATOR pg_catalog./ (converge.bcounter, numeric) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.numeric_div_bcounter(numeric, converge.bcounter) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog./) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.numeric_div_bcounter(numeric, converge.bcounter) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.numeric_div_bcounter,
	LEFTARG = numeric,
	RIGHTARG = converge.bcounter
);
COMMENT ON OPERATOR pg_catalog./ (numeric, converge.bcounter) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.bcounter_div_bcounter(converge.bcounter, converge.bcounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog./) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.bcounter_div_bcounter(converge.bcounter, converge.bcounter) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.bcounter_div_bcounter,
	LEFTARG = converge.bcounter,
	RIGHTARG = converge.bcounter
);
COMMENT ON OPERATOR pg_catalog./ (converge.bcounter, converge.bcounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.bcounter_mod_int2(converge.bcounter, int2) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.%) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.bcounter_mod_int2(converge.bcounter, int2) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.bcounter_mod_int2,
	LEFTARG = converge.bcounter,
	RIGHTARG = int2
);
COMMENT ON OPERATOR pg_catalog.% (converge.bcounter, int2) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.int2_mod_bcounter(int2, converge.bcounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.%) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int2_mod_bcounter(int2, converge.bcounter) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.int2_mod_bcounter,
	LEFTARG = int2,
	RIGHTARG = converge.bcounter
);
COMMENT ON OPERATOR pg_catalog.% (int2, converge.bcounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.bcounter_mod_int4(converge.bcounter, int4) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.%) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.bcounter_mod_int4(converge.bcounter, int4) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.bcounter_mod_int4,
	LEFTARG = converge.bcounter,
	RIGHTARG = int4
);
COMMENT ON OPERATOR pg_catalog.% (converge.bcounter, int4) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.int4_mod_bcounter(int4, converge.bcounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.%) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int4_mod_bcounter(int4, converge.bcounter) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.int4_mod_bcounter,
	LEFTARG = int4,
	RIGHTARG = converge.bcounter
);
COMMENT ON OPERATOR pg_catalog.% (int4, converge.bcounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.bcounter_mod_int8(converge.bcounter, int8) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.%) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.bcounter_mod_int8(converge.bcounter, int8) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.bcounter_mod_int8,
	LEFTARG = converge.bcounter,
	RIGHTARG = int8
);
COMMENT ON OPERATOR pg_catalog.% (converge.bcounter, int8) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.int8_mod_bcounter(int8, converge.bcounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.%) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int8_mod_bcounter(int8, converge.bcounter) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.int8_mod_bcounter,
	LEFTARG = int8,
	RIGHTARG = converge.bcounter
);
COMMENT ON OPERATOR pg_catalog.% (int8, converge.bcounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.bcounter_mod_numeric(converge.bcounter, numeric) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.%) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.bcounter_mod_numeric(converge.bcounter, numeric) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.bcounter_mod_numeric,
	LEFTARG = converge.bcounter,
	RIGHTARG = numeric
);
COMMENT ON OPERATOR pg_catalog.% (converge.bcounter, numeric) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.numeric_mod_bcounter(numeric, converge.bcounter) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.%) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.numeric_mod_bcounter(numeric, converge.bcounter) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.numeric_mod_bcounter,
	LEFTARG = numeric,
	RIGHTARG = converge.bcounter
);
COMMENT ON OPERATOR pg_catalog.% (numeric, converge.bcounter) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.bcounter_mod_bcounter(converge.bcounter, converge.bcounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.%) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.bcounter_mod_bcounter(converge.bcounter, converge.bcounter) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.bcounter_mod_bcounter,
	LEFTARG = converge.bcounter,
	RIGHTARG = converge.bcounter
);
COMMENT ON OPERATOR pg_catalog.% (converge.bcounter, converge.bcounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.bcounter_times_float8(converge.bcounter, float8) RETURNS float8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.float8 OPERATOR(pg_catalog.*) $2::pg_catalog.float8';
COMMENT ON FUNCTION converge_internal.bcounter_times_float8(converge.bcounter, float8) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.bcounter_times_float8,
	LEFTARG = converge.bcounter,
	RIGHTARG = float8
);
COMMENT ON OPERATOR pg_catalog.* (converge.bcounter, float8) IS
	'as for float8 and float8';
CREATE FUNCTION converge_internal.float8_times_bcounter(float8, converge.bcounter) RETURNS float8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.float8 OPERATOR(pg_catalog.*) $2::pg_catalog.float8';
COMMENT ON FUNCTION converge_internal.float8_times_bcounter(float8, converge.bcounter) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.float8_times_bcounter,
	LEFTARG = float8,
	RIGHTARG = converge.bcounter
);
COMMENT ON OPERATOR pg_catalog.* (float8, converge.bcounter) IS
	'as for float8 and float8';
CREATE FUNCTION converge_internal.bcounter_div_float8(converge.bcounter, float8) RETURNS float8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.float8 OPERATOR(pg_catalog./) $2::pg_catalog.float8';
COMMENT ON FUNCTION converge_internal.bcounter_div_float8(converge.bcounter, float8) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.bcounter_div_float8,
	LEFTARG = converge.bcounter,
	RIGHTARG = float8
);
COMMENT ON OPERATOR pg_catalog./ (converge.bcounter, float8) IS
	'as for float8 and float8';
CREATE FUNCTION converge_internal.float8_div_bcounter(float8, converge.bcounter) RETURNS float8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.float8 OPERATOR(pg_catalog./) $2::pg_catalog.float8';
COMMENT ON FUNCTION converge_internal.float8_div_bcounter(float8, converge.bcounter) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.float8_div_bcounter,
	LEFTARG = float8,
	RIGHTARG = converge.bcounter
);
COMMENT ON OPERATOR pg_catalog./ (float8, converge.bcounter) IS
	'as for float8 and float8';
CREATE FUNCTION converge_internal.int8_plus_bcounter(int8, converge.bcounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.+) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int8_plus_bcounter(int8, converge.bcounter) IS
	'implementation of operator +';
CREATE OPERATOR pg_catalog.+ (
	FUNCTION = converge_internal.int8_plus_bcounter,
	LEFTARG = int8,
	RIGHTARG = converge.bcounter
);
COMMENT ON OPERATOR pg_catalog.+ (int8, converge.bcounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.int8_minus_bcounter(int8, converge.bcounter) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.-) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.int8_minus_bcounter(int8, converge.bcounter) IS
	'implementation of operator -';
CREATE OPERATOR pg_catalog.- (
	FUNCTION = converge_internal.int8_minus_bcounter,
	LEFTARG = int8,
	RIGHTARG = converge.bcounter
);
COMMENT ON OPERATOR pg_catalog.- (int8, converge.bcounter) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.maxreg_from_timestamp(pg_catalog.timestamp) RETURNS converge.maxreg
	LANGUAGE sql VOLATILE STRICT PARALLEL RESTRICTED
	AS 'SELECT $1::pg_catalog.timestamptz::converge.maxreg';
COMMENT ON FUNCTION converge_internal.maxreg_from_timestamp(pg_catalog.timestamp) IS
	'a new maxreg with this value';
CREATE CAST (pg_catalog.timestamp AS converge.maxreg)
	WITH FUNCTION converge_internal.maxreg_from_timestamp(pg_catalog.timestamp) AS ASSIGNMENT;
COMMENT ON CAST (pg_catalog.timestamp AS converge.maxreg) IS
	'a new maxreg with this value';
CREATE FUNCTION converge_internal.maxreg_from_date(pg_catalog.date) RETURNS converge.maxreg
	LANGUAGE sql VOLATILE STRICT PARALLEL RESTRICTED
	AS 'SELECT $1::pg_catalog.timestamptz::converge.maxreg';
COMMENT ON FUNCTION converge_internal.maxreg_from_date(pg_catalog.date) IS
	'a new maxreg with this value';
CREATE CAST (pg_catalog.date AS converge.maxreg)
	WITH FUNCTION converge_internal.maxreg_from_date(pg_catalog.date) AS ASSIGNMENT;
COMMENT ON CAST (pg_catalog.date AS converge.maxreg) IS
	'a new maxreg with this value';
CREATE CAST (float4 AS converge.maxreg) WITH INOUT AS ASSIGNMENT;
COMMENT ON CAST (float4 AS converge.maxreg) IS
	'a new maxreg with this value';
CREATE CAST (float8 AS converge.maxreg) WITH INOUT AS ASSIGNMENT;
COMMENT ON CAST (float8 AS converge.maxreg) IS
	'a new maxreg with this value';
CREATE FUNCTION converge_internal.maxreg_to_int8(converge.maxreg) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT $1::pg_catalog.numeric::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.maxreg_to_int8(converge.maxreg) IS
	'the value as int8';
CREATE CAST (converge.maxreg AS int8)
	WITH FUNCTION converge_internal.maxreg_to_int8(converge.maxreg) AS ASSIGNMENT;
COMMENT ON CAST (converge.maxreg AS int8) IS
	'the value as int8';
CREATE FUNCTION converge_internal.maxreg_to_operand(converge.maxreg) RETURNS converge.extremum_operand
	AS 'MODULE_PATHNAME', 'extremum_to_numeric' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.maxreg_to_operand(converge.maxreg) IS
	'the value as an operand';
CREATE CAST (converge.maxreg AS converge.extremum_operand)
	WITH FUNCTION converge_internal.maxreg_to_operand(converge.maxreg) AS IMPLICIT;
COMMENT ON CAST (converge.maxreg AS converge.extremum_operand) IS
	'the value as an operand';
CREATE FUNCTION converge_internal.maxreg_to_int2(converge.maxreg) RETURNS int2
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT $1::pg_catalog.numeric::pg_catalog.int2';
COMMENT ON FUNCTION converge_internal.maxreg_to_int2(converge.maxreg) IS
	'the value as int2';
CREATE CAST (converge.maxreg AS int2)
	WITH FUNCTION converge_internal.maxreg_to_int2(converge.maxreg) AS ASSIGNMENT;
COMMENT ON CAST (converge.maxreg AS int2) IS
	'the value as int2';
CREATE FUNCTION converge_internal.maxreg_to_int4(converge.maxreg) RETURNS int4
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT $1::pg_catalog.numeric::pg_catalog.int4';
COMMENT ON FUNCTION converge_internal.maxreg_to_int4(converge.maxreg) IS
	'the value as int4';
CREATE CAST (converge.maxreg AS int4)
	WITH FUNCTION converge_internal.maxreg_to_int4(converge.maxreg) AS ASSIGNMENT;
COMMENT ON CAST (converge.maxreg AS int4) IS
	'the value as int4';
CREATE FUNCTION converge_internal.maxreg_to_float4(converge.maxreg) RETURNS float4
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT $1::pg_catalog.numeric::pg_catalog.float4';
COMMENT ON FUNCTION converge_internal.maxreg_to_float4(converge.maxreg) IS
	'the value as float4';
CREATE CAST (converge.maxreg AS float4)
	WITH FUNCTION converge_internal.maxreg_to_float4(converge.maxreg) AS ASSIGNMENT;
COMMENT ON CAST (converge.maxreg AS float4) IS
	'the value as float4';
CREATE FUNCTION converge_internal.maxreg_to_float8(converge.maxreg) RETURNS float8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT $1::pg_catalog.numeric::pg_catalog.float8';
COMMENT ON FUNCTION converge_internal.maxreg_to_float8(converge.maxreg) IS
	'the value as float8';
CREATE CAST (converge.maxreg AS float8)
	WITH FUNCTION converge_internal.maxreg_to_float8(converge.maxreg) AS ASSIGNMENT;
COMMENT ON CAST (converge.maxreg AS float8) IS
	'the value as float8';
CREATE CAST (int2 AS converge.maxreg) WITH INOUT AS ASSIGNMENT;
COMMENT ON CAST (int2 AS converge.maxreg) IS
	'a new maxreg with this value';
CREATE FUNCTION converge_internal.maxreg_accum(internal, converge.maxreg) RETURNS internal
	AS 'MODULE_PATHNAME', 'extremum_accum' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.maxreg_accum(internal, converge.maxreg) IS
	'transition of sum() and avg()';
CREATE AGGREGATE pg_catalog.sum(converge.maxreg) (
	SFUNC = converge_internal.maxreg_accum,
	STYPE = internal,
	SSPACE = 128,
	FINALFUNC = pg_catalog.numeric_sum,
	COMBINEFUNC = pg_catalog.numeric_avg_combine,
	SERIALFUNC = pg_catalog.numeric_avg_serialize,
	DESERIALFUNC = pg_catalog.numeric_avg_deserialize,
	PARALLEL = safe
);
COMMENT ON AGGREGATE pg_catalog.sum(converge.maxreg) IS
	'sum of the values';
CREATE AGGREGATE pg_catalog.avg(converge.maxreg) (
	SFUNC = converge_internal.maxreg_accum,
	STYPE = internal,
	SSPACE = 128,
	FINALFUNC = pg_catalog.numeric_avg,
	COMBINEFUNC = pg_catalog.numeric_avg_combine,
	SERIALFUNC = pg_catalog.numeric_avg_serialize,
	DESERIALFUNC = pg_catalog.numeric_avg_deserialize,
	PARALLEL = safe
);
COMMENT ON AGGREGATE pg_catalog.avg(converge.maxreg) IS
	'avg of the values';
CREATE FUNCTION converge_internal.maxreg_negated(converge.maxreg) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT OPERATOR(pg_catalog.-) $1::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.maxreg_negated(converge.maxreg) IS
	'implementation of operator -';
CREATE OPERATOR pg_catalog.- (
	FUNCTION = converge_internal.maxreg_negated,
	RIGHTARG = converge.maxreg
);
COMMENT ON OPERATOR pg_catalog.- (NONE, converge.maxreg) IS
	'as for numeric';
CREATE FUNCTION converge_internal.maxreg_plus_numeric(converge.maxreg, numeric) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.+) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.maxreg_plus_numeric(converge.maxreg, numeric) IS
	'implementation of operator +';
CREATE OPERATOR pg_catalog.+ (
	FUNCTION = converge_internal.maxreg_plus_numeric,
	LEFTARG = converge.maxreg,
	RIGHTARG = numeric
);
COMMENT ON OPERATOR pg_catalog.+ (converge.maxreg, numeric) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.numeric_plus_maxreg(numeric, converge.maxreg) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.+) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.numeric_plus_maxreg(numeric, converge.maxreg) IS
	'implementation of operator +';
CREATE OPERATOR pg_catalog.+ (
	FUNCTION = converge_internal.numeric_plus_maxreg,
	LEFTARG = numeric,
	RIGHTARG = converge.maxreg
);
COMMENT ON OPERATOR pg_catalog.+ (numeric, converge.maxreg) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.maxreg_minus_numeric(converge.maxreg, numeric) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.-) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.maxreg_minus_numeric(converge.maxreg, numeric) IS
	'implementation of operator -';
CREATE OPERATOR pg_catalog.- (
	FUNCTION = converge_internal.maxreg_minus_numeric,
	LEFTARG = converge.maxreg,
	RIGHTARG = numeric
);
COMMENT ON OPERATOR pg_catalog.- (converge.maxreg, numeric) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.numeric_minus_maxreg(numeric, converge.maxreg) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.-) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.numeric_minus_maxreg(numeric, converge.maxreg) IS
	'implementation of operator -';
CREATE OPERATOR pg_catalog.- (
	FUNCTION = converge_internal.numeric_minus_maxreg,
	LEFTARG = numeric,
	RIGHTARG = converge.maxreg
);
COMMENT ON OPERATOR pg_catalog.- (numeric, converge.maxreg) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.maxreg_times_numeric(converge.maxreg, numeric) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.*) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.maxreg_times_numeric(converge.maxreg, numeric) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.maxreg_times_numeric,
	LEFTARG = converge.maxreg,
	RIGHTARG = numeric
);
COMMENT ON OPERATOR pg_catalog.* (converge.maxreg, numeric) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.numeric_times_maxreg(numeric, converge.maxreg) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.*) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.numeric_times_maxreg(numeric, converge.maxreg) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.numeric_times_maxreg,
	LEFTARG = numeric,
	RIGHTARG = converge.maxreg
);
COMMENT ON OPERATOR pg_catalog.* (numeric, converge.maxreg) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.maxreg_div_numeric(converge.maxreg, numeric) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog./) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.maxreg_div_numeric(converge.maxreg, numeric) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.maxreg_div_numeric,
	LEFTARG = converge.maxreg,
	RIGHTARG = numeric
);
COMMENT ON OPERATOR pg_catalog./ (converge.maxreg, numeric) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.numeric_div_maxreg(numeric, converge.maxreg) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog./) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.numeric_div_maxreg(numeric, converge.maxreg) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.numeric_div_maxreg,
	LEFTARG = numeric,
	RIGHTARG = converge.maxreg
);
COMMENT ON OPERATOR pg_catalog./ (numeric, converge.maxreg) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.maxreg_mod_numeric(converge.maxreg, numeric) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.%) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.maxreg_mod_numeric(converge.maxreg, numeric) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.maxreg_mod_numeric,
	LEFTARG = converge.maxreg,
	RIGHTARG = numeric
);
COMMENT ON OPERATOR pg_catalog.% (converge.maxreg, numeric) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.numeric_mod_maxreg(numeric, converge.maxreg) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.%) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.numeric_mod_maxreg(numeric, converge.maxreg) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.numeric_mod_maxreg,
	LEFTARG = numeric,
	RIGHTARG = converge.maxreg
);
COMMENT ON OPERATOR pg_catalog.% (numeric, converge.maxreg) IS
	'as for numeric and numeric';
ALTER FUNCTION converge.maxreg_lt_text(converge.maxreg, text)
	SUPPORT converge_internal.extremum_text_support;
ALTER FUNCTION converge.text_lt_maxreg(text, converge.maxreg)
	SUPPORT converge_internal.extremum_text_support;
ALTER FUNCTION converge.maxreg_le_text(converge.maxreg, text)
	SUPPORT converge_internal.extremum_text_support;
ALTER FUNCTION converge.text_le_maxreg(text, converge.maxreg)
	SUPPORT converge_internal.extremum_text_support;
ALTER FUNCTION converge.maxreg_gt_text(converge.maxreg, text)
	SUPPORT converge_internal.extremum_text_support;
ALTER FUNCTION converge.text_gt_maxreg(text, converge.maxreg)
	SUPPORT converge_internal.extremum_text_support;
ALTER FUNCTION converge.maxreg_ge_text(converge.maxreg, text)
	SUPPORT converge_internal.extremum_text_support;
ALTER FUNCTION converge.text_ge_maxreg(text, converge.maxreg)
	SUPPORT converge_internal.extremum_text_support;
CREATE FUNCTION converge_internal.minreg_from_timestamp(pg_catalog.timestamp) RETURNS converge.minreg
	LANGUAGE sql VOLATILE STRICT PARALLEL RESTRICTED
	AS 'SELECT $1::pg_catalog.timestamptz::converge.minreg';
COMMENT ON FUNCTION converge_internal.minreg_from_timestamp(pg_catalog.timestamp) IS
	'a new minreg with this value';
CREATE CAST (pg_catalog.timestamp AS converge.minreg)
	WITH FUNCTION converge_internal.minreg_from_timestamp(pg_catalog.timestamp) AS ASSIGNMENT;
COMMENT ON CAST (pg_catalog.timestamp AS converge.minreg) IS
	'a new minreg with this value';
CREATE FUNCTION converge_internal.minreg_from_date(pg_catalog.date) RETURNS converge.minreg
	LANGUAGE sql VOLATILE STRICT PARALLEL RESTRICTED
	AS 'SELECT $1::pg_catalog.timestamptz::converge.minreg';
COMMENT ON FUNCTION converge_internal.minreg_from_date(pg_catalog.date) IS
	'a new minreg with this value';
CREATE CAST (pg_catalog.date AS converge.minreg)
	WITH FUNCTION converge_internal.minreg_from_date(pg_catalog.date) AS ASSIGNMENT;
COMMENT ON CAST (pg_catalog.date AS converge.minreg) IS
	'a new minreg with this value';
CREATE CAST (float4 AS converge.minreg) WITH INOUT AS ASSIGNMENT;
COMMENT ON CAST (float4 AS converge.minreg) IS
	'a new minreg with this value';
CREATE CAST (float8 AS converge.minreg) WITH INOUT AS ASSIGNMENT;
COMMENT ON CAST (float8 AS converge.minreg) IS
	'a new minreg with this value';
CREATE FUNCTION converge_internal.minreg_to_int8(converge.minreg) RETURNS int8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT $1::pg_catalog.numeric::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.minreg_to_int8(converge.minreg) IS
	'the value as int8';
CREATE CAST (converge.minreg AS int8)
	WITH FUNCTION converge_internal.minreg_to_int8(converge.minreg) AS ASSIGNMENT;
COMMENT ON CAST (converge.minreg AS int8) IS
	'the value as int8';
CREATE FUNCTION converge_internal.minreg_to_operand(converge.minreg) RETURNS converge.extremum_operand
	AS 'MODULE_PATHNAME', 'extremum_to_numeric' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.minreg_to_operand(converge.minreg) IS
	'the value as an operand';
CREATE CAST (converge.minreg AS converge.extremum_operand)
	WITH FUNCTION converge_internal.minreg_to_operand(converge.minreg) AS IMPLICIT;
COMMENT ON CAST (converge.minreg AS converge.extremum_operand) IS
	'the value as an operand';
CREATE FUNCTION converge_internal.minreg_to_int2(converge.minreg) RETURNS int2
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT $1::pg_catalog.numeric::pg_catalog.int2';
COMMENT ON FUNCTION converge_internal.minreg_to_int2(converge.minreg) IS
	'the value as int2';
CREATE CAST (converge.minreg AS int2)
	WITH FUNCTION converge_internal.minreg_to_int2(converge.minreg) AS ASSIGNMENT;
COMMENT ON CAST (converge.minreg AS int2) IS
	'the value as int2';
CREATE FUNCTION converge_internal.minreg_to_int4(converge.minreg) RETURNS int4
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT $1::pg_catalog.numeric::pg_catalog.int4';
COMMENT ON FUNCTION converge_internal.minreg_to_int4(converge.minreg) IS
	'the value as int4';
CREATE CAST (converge.minreg AS int4)
	WITH FUNCTION converge_internal.minreg_to_int4(converge.minreg) AS ASSIGNMENT;
COMMENT ON CAST (converge.minreg AS int4) IS
	'the value as int4';
CREATE FUNCTION converge_internal.minreg_to_float4(converge.minreg) RETURNS float4
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT $1::pg_catalog.numeric::pg_catalog.float4';
COMMENT ON FUNCTION converge_internal.minreg_to_float4(converge.minreg) IS
	'the value as float4';
CREATE CAST (converge.minreg AS float4)
	WITH FUNCTION converge_internal.minreg_to_float4(converge.minreg) AS ASSIGNMENT;
COMMENT ON CAST (converge.minreg AS float4) IS
	'the value as float4';
CREATE FUNCTION converge_internal.minreg_to_float8(converge.minreg) RETURNS float8
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT $1::pg_catalog.numeric::pg_catalog.float8';
COMMENT ON FUNCTION converge_internal.minreg_to_float8(converge.minreg) IS
	'the value as float8';
CREATE CAST (converge.minreg AS float8)
	WITH FUNCTION converge_internal.minreg_to_float8(converge.minreg) AS ASSIGNMENT;
COMMENT ON CAST (converge.minreg AS float8) IS
	'the value as float8';
CREATE CAST (int2 AS converge.minreg) WITH INOUT AS ASSIGNMENT;
COMMENT ON CAST (int2 AS converge.minreg) IS
	'a new minreg with this value';
CREATE FUNCTION converge_internal.minreg_accum(internal, converge.minreg) RETURNS internal
	AS 'MODULE_PATHNAME', 'extremum_accum' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.minreg_accum(internal, converge.minreg) IS
	'transition of sum() and avg()';
CREATE AGGREGATE pg_catalog.sum(converge.minreg) (
	SFUNC = converge_internal.minreg_accum,
	STYPE = internal,
	SSPACE = 128,
	FINALFUNC = pg_catalog.numeric_sum,
	COMBINEFUNC = pg_catalog.numeric_avg_combine,
	SERIALFUNC = pg_catalog.numeric_avg_serialize,
	DESERIALFUNC = pg_catalog.numeric_avg_deserialize,
	PARALLEL = safe
);
COMMENT ON AGGREGATE pg_catalog.sum(converge.minreg) IS
	'sum of the values';
CREATE AGGREGATE pg_catalog.avg(converge.minreg) (
	SFUNC = converge_internal.minreg_accum,
	STYPE = internal,
	SSPACE = 128,
	FINALFUNC = pg_catalog.numeric_avg,
	COMBINEFUNC = pg_catalog.numeric_avg_combine,
	SERIALFUNC = pg_catalog.numeric_avg_serialize,
	DESERIALFUNC = pg_catalog.numeric_avg_deserialize,
	PARALLEL = safe
);
COMMENT ON AGGREGATE pg_catalog.avg(converge.minreg) IS
	'avg of the values';
CREATE FUNCTION converge_internal.minreg_negated(converge.minreg) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT OPERATOR(pg_catalog.-) $1::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.minreg_negated(converge.minreg) IS
	'implementation of operator -';
CREATE OPERATOR pg_catalog.- (
	FUNCTION = converge_internal.minreg_negated,
	RIGHTARG = converge.minreg
);
COMMENT ON OPERATOR pg_catalog.- (NONE, converge.minreg) IS
	'as for numeric';
CREATE FUNCTION converge_internal.minreg_plus_numeric(converge.minreg, numeric) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.+) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.minreg_plus_numeric(converge.minreg, numeric) IS
	'implementation of operator +';
CREATE OPERATOR pg_catalog.+ (
	FUNCTION = converge_internal.minreg_plus_numeric,
	LEFTARG = converge.minreg,
	RIGHTARG = numeric
);
COMMENT ON OPERATOR pg_catalog.+ (converge.minreg, numeric) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.numeric_plus_minreg(numeric, converge.minreg) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.+) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.numeric_plus_minreg(numeric, converge.minreg) IS
	'implementation of operator +';
CREATE OPERATOR pg_catalog.+ (
	FUNCTION = converge_internal.numeric_plus_minreg,
	LEFTARG = numeric,
	RIGHTARG = converge.minreg
);
COMMENT ON OPERATOR pg_catalog.+ (numeric, converge.minreg) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.minreg_minus_numeric(converge.minreg, numeric) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.-) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.minreg_minus_numeric(converge.minreg, numeric) IS
	'implementation of operator -';
CREATE OPERATOR pg_catalog.- (
	FUNCTION = converge_internal.minreg_minus_numeric,
	LEFTARG = converge.minreg,
	RIGHTARG = numeric
);
COMMENT ON OPERATOR pg_catalog.- (converge.minreg, numeric) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.numeric_minus_minreg(numeric, converge.minreg) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.-) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.numeric_minus_minreg(numeric, converge.minreg) IS
	'implementation of operator -';
CREATE OPERATOR pg_catalog.- (
	FUNCTION = converge_internal.numeric_minus_minreg,
	LEFTARG = numeric,
	RIGHTARG = converge.minreg
);
COMMENT ON OPERATOR pg_catalog.- (numeric, converge.minreg) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.minreg_times_numeric(converge.minreg, numeric) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.*) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.minreg_times_numeric(converge.minreg, numeric) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.minreg_times_numeric,
	LEFTARG = converge.minreg,
	RIGHTARG = numeric
);
COMMENT ON OPERATOR pg_catalog.* (converge.minreg, numeric) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.numeric_times_minreg(numeric, converge.minreg) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.*) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.numeric_times_minreg(numeric, converge.minreg) IS
	'implementation of operator *';
CREATE OPERATOR pg_catalog.* (
	FUNCTION = converge_internal.numeric_times_minreg,
	LEFTARG = numeric,
	RIGHTARG = converge.minreg
);
COMMENT ON OPERATOR pg_catalog.* (numeric, converge.minreg) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.minreg_div_numeric(converge.minreg, numeric) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog./) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.minreg_div_numeric(converge.minreg, numeric) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.minreg_div_numeric,
	LEFTARG = converge.minreg,
	RIGHTARG = numeric
);
COMMENT ON OPERATOR pg_catalog./ (converge.minreg, numeric) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.numeric_div_minreg(numeric, converge.minreg) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog./) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.numeric_div_minreg(numeric, converge.minreg) IS
	'implementation of operator /';
CREATE OPERATOR pg_catalog./ (
	FUNCTION = converge_internal.numeric_div_minreg,
	LEFTARG = numeric,
	RIGHTARG = converge.minreg
);
COMMENT ON OPERATOR pg_catalog./ (numeric, converge.minreg) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.minreg_mod_numeric(converge.minreg, numeric) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.%) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.minreg_mod_numeric(converge.minreg, numeric) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.minreg_mod_numeric,
	LEFTARG = converge.minreg,
	RIGHTARG = numeric
);
COMMENT ON OPERATOR pg_catalog.% (converge.minreg, numeric) IS
	'as for numeric and numeric';
CREATE FUNCTION converge_internal.numeric_mod_minreg(numeric, converge.minreg) RETURNS numeric
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.numeric OPERATOR(pg_catalog.%) $2::pg_catalog.numeric';
COMMENT ON FUNCTION converge_internal.numeric_mod_minreg(numeric, converge.minreg) IS
	'implementation of operator %';
CREATE OPERATOR pg_catalog.% (
	FUNCTION = converge_internal.numeric_mod_minreg,
	LEFTARG = numeric,
	RIGHTARG = converge.minreg
);
COMMENT ON OPERATOR pg_catalog.% (numeric, converge.minreg) IS
	'as for numeric and numeric';
ALTER FUNCTION converge.minreg_lt_text(converge.minreg, text)
	SUPPORT converge_internal.extremum_text_support;
ALTER FUNCTION converge.text_lt_minreg(text, converge.minreg)
	SUPPORT converge_internal.extremum_text_support;
ALTER FUNCTION converge.minreg_le_text(converge.minreg, text)
	SUPPORT converge_internal.extremum_text_support;
ALTER FUNCTION converge.text_le_minreg(text, converge.minreg)
	SUPPORT converge_internal.extremum_text_support;
ALTER FUNCTION converge.minreg_gt_text(converge.minreg, text)
	SUPPORT converge_internal.extremum_text_support;
ALTER FUNCTION converge.text_gt_minreg(text, converge.minreg)
	SUPPORT converge_internal.extremum_text_support;
ALTER FUNCTION converge.minreg_ge_text(converge.minreg, text)
	SUPPORT converge_internal.extremum_text_support;
ALTER FUNCTION converge.text_ge_minreg(text, converge.minreg)
	SUPPORT converge_internal.extremum_text_support;
CREATE OR REPLACE FUNCTION converge.lwwreg_recv(internal) RETURNS converge.lwwreg
	AS 'MODULE_PATHNAME', 'lwwreg_recv' LANGUAGE C STABLE STRICT PARALLEL RESTRICTED;
CREATE CAST (json AS converge.lwwreg) WITH INOUT AS ASSIGNMENT;
COMMENT ON CAST (json AS converge.lwwreg) IS
	'a new lwwreg with this value';
CREATE OR REPLACE FUNCTION converge.mvreg_recv(internal) RETURNS converge.mvreg
	AS 'MODULE_PATHNAME', 'mvreg_recv' LANGUAGE C STABLE STRICT PARALLEL RESTRICTED;
CREATE CAST (json AS converge.mvreg) WITH INOUT AS ASSIGNMENT;
COMMENT ON CAST (json AS converge.mvreg) IS
	'a new mvreg with this value';
CREATE OR REPLACE FUNCTION converge.ewflag_recv(internal) RETURNS converge.ewflag
	AS 'MODULE_PATHNAME', 'ewflag_recv' LANGUAGE C STABLE STRICT PARALLEL RESTRICTED;
CREATE OR REPLACE FUNCTION converge.dwflag_recv(internal) RETURNS converge.dwflag
	AS 'MODULE_PATHNAME', 'dwflag_recv' LANGUAGE C STABLE STRICT PARALLEL RESTRICTED;
CREATE FUNCTION converge_internal.gset_from__varchar(pg_catalog._varchar) RETURNS converge.gset
	LANGUAGE sql VOLATILE STRICT PARALLEL RESTRICTED
	AS 'SELECT $1::pg_catalog.text[]::converge.gset';
COMMENT ON FUNCTION converge_internal.gset_from__varchar(pg_catalog._varchar) IS
	'a new gset with this value';
CREATE CAST (pg_catalog._varchar AS converge.gset)
	WITH FUNCTION converge_internal.gset_from__varchar(pg_catalog._varchar) AS ASSIGNMENT;
COMMENT ON CAST (pg_catalog._varchar AS converge.gset) IS
	'a new gset with this value';
CREATE FUNCTION converge_internal.twopset_from__varchar(pg_catalog._varchar) RETURNS converge.twopset
	LANGUAGE sql VOLATILE STRICT PARALLEL RESTRICTED
	AS 'SELECT $1::pg_catalog.text[]::converge.twopset';
COMMENT ON FUNCTION converge_internal.twopset_from__varchar(pg_catalog._varchar) IS
	'a new twopset with this value';
CREATE CAST (pg_catalog._varchar AS converge.twopset)
	WITH FUNCTION converge_internal.twopset_from__varchar(pg_catalog._varchar) AS ASSIGNMENT;
COMMENT ON CAST (pg_catalog._varchar AS converge.twopset) IS
	'a new twopset with this value';
CREATE OR REPLACE FUNCTION converge.orset_recv(internal) RETURNS converge.orset
	AS 'MODULE_PATHNAME', 'orset_recv' LANGUAGE C STABLE STRICT PARALLEL RESTRICTED;
CREATE FUNCTION converge_internal.orset_from__varchar(pg_catalog._varchar) RETURNS converge.orset
	LANGUAGE sql VOLATILE STRICT PARALLEL RESTRICTED
	AS 'SELECT $1::pg_catalog.text[]::converge.orset';
COMMENT ON FUNCTION converge_internal.orset_from__varchar(pg_catalog._varchar) IS
	'a new orset with this value';
CREATE CAST (pg_catalog._varchar AS converge.orset)
	WITH FUNCTION converge_internal.orset_from__varchar(pg_catalog._varchar) AS ASSIGNMENT;
COMMENT ON CAST (pg_catalog._varchar AS converge.orset) IS
	'a new orset with this value';
CREATE OR REPLACE FUNCTION converge.rwset_recv(internal) RETURNS converge.rwset
	AS 'MODULE_PATHNAME', 'rwset_recv' LANGUAGE C STABLE STRICT PARALLEL RESTRICTED;
CREATE FUNCTION converge_internal.rwset_from__varchar(pg_catalog._varchar) RETURNS converge.rwset
	LANGUAGE sql VOLATILE STRICT PARALLEL RESTRICTED
	AS 'SELECT $1::pg_catalog.text[]::converge.rwset';
COMMENT ON FUNCTION converge_internal.rwset_from__varchar(pg_catalog._varchar) IS
	'a new rwset with this value';
CREATE CAST (pg_catalog._varchar AS converge.rwset)
	WITH FUNCTION converge_internal.rwset_from__varchar(pg_catalog._varchar) AS ASSIGNMENT;
COMMENT ON CAST (pg_catalog._varchar AS converge.rwset) IS
	'a new rwset with this value';
CREATE OR REPLACE FUNCTION converge.ormap_recv(internal) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_recv' LANGUAGE C STABLE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.put(converge.ormap, text[], anyelement) IS
    'merge a value of any CRDT type into this key';
CREATE CAST (json AS converge.ormap) WITH INOUT AS ASSIGNMENT;
COMMENT ON CAST (json AS converge.ormap) IS
	'a new ormap with this value';
CREATE OR REPLACE FUNCTION converge.cart_recv(internal) RETURNS converge.cart
	AS 'MODULE_PATHNAME', 'cart_recv' LANGUAGE C STABLE STRICT PARALLEL RESTRICTED;
CREATE CAST (json AS converge.cart) WITH INOUT AS ASSIGNMENT;
COMMENT ON CAST (json AS converge.cart) IS
	'a new cart with this value';
CREATE OR REPLACE FUNCTION converge.document_recv(internal) RETURNS converge.document
	AS 'MODULE_PATHNAME', 'document_recv' LANGUAGE C STABLE STRICT PARALLEL RESTRICTED;
CREATE CAST (varchar AS converge.document) WITH INOUT AS ASSIGNMENT;
COMMENT ON CAST (varchar AS converge.document) IS
	'a new document with this value';
CREATE FUNCTION converge.plain_json(value anyelement) RETURNS json
	AS 'MODULE_PATHNAME', 'plain_json' LANGUAGE C STABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.plain_json(anyelement) IS
    'like to_json(), but shows each CRDT as its plain value, without its metadata';
COMMENT ON COLUMN converge.origins.moved_seq IS
    'for a former replica id of this node, the last of its change log entries that continue under '
    'a later replica id; 0 if none';
COMMENT ON TABLE converge.progress IS 'last applied change log entry of each origin';
CREATE INDEX table_history_name_idx ON converge.table_history (schema_name, table_name, gone DESC);
CREATE OR REPLACE VIEW converge_internal.readable_states WITH (security_barrier) AS
    SELECT s.keyhash, s.relid, s.key, s.state, s.deleted FROM converge.states s
    WHERE s.relid::pg_catalog.oid OPERATOR(pg_catalog.=) ANY (
        SELECT c.oid FROM pg_catalog.pg_class c
        WHERE pg_catalog.has_schema_privilege(c.relnamespace, 'USAGE')
            AND pg_catalog.has_table_privilege(c.oid, 'SELECT')
            AND NOT pg_catalog.row_security_active(c.oid));
COMMENT ON VIEW converge_internal.readable_states IS
    'internal: row states of the tables that the user can read in full, for pg_dump';
CREATE OR REPLACE VIEW converge_internal.readable_state_packs WITH (security_barrier) AS
    SELECT p.relid, p.layer, p.last_hash, p.first_hash, p.states, p.body FROM converge.state_packs p
    WHERE p.relid::pg_catalog.oid OPERATOR(pg_catalog.=) ANY (
        SELECT c.oid FROM pg_catalog.pg_class c
        WHERE pg_catalog.has_schema_privilege(c.relnamespace, 'USAGE')
            AND pg_catalog.has_table_privilege(c.oid, 'SELECT')
            AND NOT pg_catalog.row_security_active(c.oid));
COMMENT ON VIEW converge_internal.readable_state_packs IS
    'internal: packed row states of the tables that the user can read in full, for pg_dump';
SET LOCAL search_path = pg_catalog, pg_temp;
COMMENT ON TABLE converge.loss_log IS
    'values and rows that conflicts have overwritten or deleted; see the view converge.losses';
COMMENT ON COLUMN converge.loss_log.written_at IS
    'timestamp of the lost write, or of a lost insert';
COMMENT ON COLUMN converge.loss_log.clock IS 'vector clock that covers both conflicting writes';
COMMENT ON COLUMN converge.loss_log.was_here IS
    'whether the lost value was the local one when the conflicting write arrived';
COMMENT ON COLUMN converge.loss_log.stamp_here IS
    'timestamp of the local value; several writes of a peer can conflict with the same local value';
COMMENT ON COLUMN converge.loss_log.strategy IS
    'strategy that a numeric column probably needs: max or counter';
COMMENT ON COLUMN converge.loss_log.was_raised IS
    'whether both nodes have probably added to a counter';
COMMENT ON COLUMN converge.loss_log.numbered_key IS
    'key of one of the rows that got the reused number';
CREATE TABLE converge.united_changes (
    loss_id int8,
    removed_as int8 NOT NULL,
    place int4,
    step int4 NOT NULL,
    relid oid NOT NULL,
    old_texts text[] NOT NULL,
    new_texts text[] NOT NULL,
    PRIMARY KEY (loss_id, place)
);
COMMENT ON TABLE converge.united_changes IS
    'internal: the rows that converge.unite() has changed, for converge.undo_unite()';
COMMENT ON COLUMN converge.united_changes.loss_id IS 'the loss of the row that was quarantined';
COMMENT ON COLUMN converge.united_changes.removed_as IS
    'the loss that records a row that was removed; 0 if the row was updated';
COMMENT ON COLUMN converge.united_changes.step IS 'equal for the changes of one statement';
COMMENT ON COLUMN converge.united_changes.old_texts IS
    'a removed row, or the key and the changed columns before an update';
COMMENT ON COLUMN converge.united_changes.new_texts IS
    'the row that stayed in place of a removed one, or those columns after an update';
COMMENT ON VIEW converge.losses IS
    'values and rows that conflicts have probably lost in tables that you own, unless row-level '
    'security applies to you';
COMMENT ON FUNCTION converge.fetch(bytea) IS
    'peer protocol: the values and the row state of one row';
GRANT SELECT ON converge.former_members TO PUBLIC;
CREATE INDEX commands_notes_idx ON converge.commands (id)
    WHERE pg_catalog.starts_with(command, '-- ');
CREATE INDEX commands_grants_idx ON converge.commands (issued_at)
    WHERE command COLLATE pg_catalog."C" OPERATOR(pg_catalog.~*) 'grant|owne[rd]';
CREATE OR REPLACE TRIGGER "~~converge_stamp" BEFORE INSERT OR UPDATE OR DELETE ON converge.commands
    FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE converge.commands ENABLE ALWAYS TRIGGER "~~converge_stamp",
    ENABLE ALWAYS TRIGGER "!converge_capture", ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE INDEX notes_origin_idx ON converge.notes (
    (pg_catalog.split_part(id, ':', 1) COLLATE pg_catalog."C"),
    (pg_catalog.lpad(pg_catalog.split_part(id, ':', 2), 19, '0') COLLATE pg_catalog."C"))
    WHERE kind OPERATOR(pg_catalog.=) 'migration';
CREATE INDEX notes_stamp_idx ON converge.notes (kind,
    (pg_catalog.lpad(pg_catalog.split_part(id, ':', 2), 19, '0') COLLATE pg_catalog."C"));
CREATE INDEX notes_table_idx ON converge.notes (
    (facts OPERATOR(pg_catalog.->>) 'table'), (facts OPERATOR(pg_catalog.->>) 'schema'), kind,
    (COALESCE(facts OPERATOR(pg_catalog.->) 'round', facts OPERATOR(pg_catalog.->) 'number', '0')))
    WHERE kind OPERATOR(pg_catalog.<>) 'migration';
COMMENT ON TABLE converge.notes IS
    'replicated messages between the nodes about their tables and migrations';
CREATE OR REPLACE TRIGGER "~~converge_stamp" BEFORE INSERT OR UPDATE OR DELETE ON converge.notes
    FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE converge.notes ENABLE ALWAYS TRIGGER "~~converge_stamp",
    ENABLE ALWAYS TRIGGER "!converge_capture", ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TABLE converge.record_keys (
    key int8,
    origin text COLLATE pg_catalog."C",
    stamp int8,
    PRIMARY KEY (key, origin, stamp)
);
COMMENT ON TABLE converge.record_keys IS 'internal: an index of the migrations in converge.notes';
CREATE FUNCTION converge_internal.is_granted_by_name(relation name) RETURNS bool
    LANGUAGE sql STABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$
SELECT EXISTS (SELECT FROM pg_catalog.pg_class c, pg_catalog.aclexplode(c.relacl) a
    WHERE c.relnamespace OPERATOR(pg_catalog.=) 'converge'::pg_catalog.regnamespace
        AND c.relname OPERATOR(pg_catalog.=) relation
        AND a.privilege_type OPERATOR(pg_catalog.=) 'SELECT'
        AND CASE WHEN a.grantee OPERATOR(pg_catalog.<>) 0
            THEN pg_catalog.pg_has_role(a.grantee, 'USAGE') END)
$$;
COMMENT ON FUNCTION converge_internal.is_granted_by_name(name) IS
    'internal: may the current user read this table or view of ours other than through PUBLIC';
ALTER TABLE converge.commands ENABLE ROW LEVEL SECURITY;
CREATE POLICY own_commands ON converge.commands FOR SELECT
    USING (pg_catalog.pg_has_role('pg_read_all_data', 'USAGE')
        OR (SELECT converge_internal.is_granted_by_name('commands'))
        OR role OPERATOR(pg_catalog.=) ANY (SELECT r.rolname::pg_catalog.text
            FROM pg_catalog.pg_roles r WHERE pg_catalog.pg_has_role(r.oid, 'USAGE')));
ALTER TABLE converge.command_results ENABLE ROW LEVEL SECURITY;
CREATE POLICY own_commands ON converge.command_results FOR SELECT
    USING ((SELECT converge_internal.is_granted_by_name('command_results'))
        OR EXISTS (SELECT FROM converge.commands c
            WHERE c.id OPERATOR(pg_catalog.=) command_results.id));
ALTER TABLE converge.pending_commands ENABLE ROW LEVEL SECURITY;
CREATE POLICY own_commands ON converge.pending_commands FOR SELECT
    USING ((SELECT converge_internal.is_granted_by_name('pending_commands'))
        OR EXISTS (SELECT FROM converge.commands c
            WHERE c.id OPERATOR(pg_catalog.=) pending_commands.id));
GRANT SELECT ON converge.commands, converge.command_results, converge.pending_commands TO PUBLIC;
CREATE TABLE converge.seen_until (
    origin text PRIMARY KEY,
    stamp int8 NOT NULL
);
COMMENT ON TABLE converge.seen_until IS
    'all commands of a replica id up to this timestamp count as listed in converge.seen_commands';
GRANT SELECT ON converge.seen_until TO PUBLIC;
SELECT pg_catalog.pg_extension_config_dump('converge.seen_until', '');
COMMENT ON FUNCTION converge.settle_migration(text) IS
    'resolve a conflict between the migrations of two nodes on this node; all nodes reach the same '
    'result';
COMMENT ON TABLE converge.key_holds IS
    'tables whose writers wait on this node while another node is changing their key';
CREATE OR REPLACE FUNCTION converge_internal.key_holder("table" oid) RETURNS text
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'key_holder';
COMMENT ON FUNCTION converge_internal.key_holder(oid) IS
    'internal: the node that is changing the key of a table, if any';
CREATE OR REPLACE FUNCTION converge_internal.initial_state() RETURNS converge.row_state
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'initial_state';
COMMENT ON FUNCTION converge_internal.initial_state() IS
    'internal: row state of a row that exists when replicate() is called';
CREATE FUNCTION converge.upgrade_triggers("table" regclass) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'upgrade_triggers';
COMMENT ON FUNCTION converge.upgrade_triggers(regclass) IS
    'make a table that was replicated before release 0.6.0 follow converge.always_capture';
SET LOCAL search_path = pg_catalog, pg_temp;
COMMENT ON TABLE converge.own_numbers IS
    'sequence offset of this node; see converge.own_sequences()';
CREATE OR REPLACE VIEW converge_internal.value_code AS
    SELECT s.relid, s.attnum::int4 AS attnum, f.code
    FROM (
        -- the default of the column, or of its domain
        SELECT a.attrelid AS relid, a.attnum,
            -- with the table's OID this would wait for a lock on it
            COALESCE(CASE WHEN a.attgenerated = '' THEN pg_get_expr(d.adbin, 0) END,
                t.typdefault) AS code
        FROM pg_attribute a
            JOIN pg_type t ON t.oid = a.atttypid
            LEFT JOIN pg_attrdef d ON d.adrelid = a.attrelid AND d.adnum = a.attnum
        WHERE a.attnum > 0 AND a.attgenerated = ''
        UNION ALL
        -- assignments to NEW.column, and SELECT ... INTO NEW.column, in triggers
        SELECT g.tgrelid, a.attnum, concat(m[1], m[3], m[4])
        FROM pg_trigger g
            JOIN pg_proc p ON p.oid = g.tgfoid
            CROSS JOIN LATERAL regexp_matches(p.prosrc,
                '(?:select\s+([^\x3b]*)into\s+(?:strict\s+)?)?new\s*\.\s*"?(\w+)"?'
                '(?:\s*:?=([^\x3b]*)|([^\x3b]*))', 'gi') m
            JOIN pg_attribute a ON a.attrelid = g.tgrelid AND lower(a.attname::text) = lower(m[2])
        -- for each row, before, on INSERT
        WHERE (g.tgtype::int4 & 7) = 7 AND NOT g.tgisinternal) s
    CROSS JOIN LATERAL (
        -- add the bodies of the functions that the code calls, found by name
        WITH RECURSIVE called AS (
            SELECT s.code, 0::oid AS function
            UNION
            SELECT COALESCE(pg_get_function_sqlbody(p.oid), p.prosrc), p.oid
            FROM called c
                CROSS JOIN LATERAL regexp_matches(c.code, '(\w+)"?\s*\(', 'g') m
                JOIN pg_proc p ON p.proname = m[1]::name
                JOIN pg_language l ON l.oid = p.prolang
            WHERE p.pronamespace <> 'pg_catalog'::regnamespace
                AND l.lanname NOT IN ('c', 'internal'))
        SELECT c.code FROM called c) f
    WHERE s.code ~ '\(';
COMMENT ON VIEW converge_internal.value_code IS
    'internal: expressions and functions from which columns get their values';
CREATE OR REPLACE VIEW converge_internal.drawn_sequences AS
    SELECT x.sequence, x.relid, x.attnum,
        q.seqincrement AS increment, q.seqmin AS min, q.seqmax AS max, x.certain
    FROM (SELECT y.sequence, y.relid, y.attnum, bool_or(y.certain) AS certain
        FROM (
            -- serial and identity columns, and OWNED BY
            SELECT d.objid AS sequence, d.refobjid AS relid, d.refobjsubid AS attnum,
                true AS certain
            FROM pg_depend d
            WHERE d.classid = 'pg_class'::regclass AND d.refclassid = 'pg_class'::regclass
                AND d.deptype IN ('a', 'i') AND d.refobjsubid > 0
            UNION ALL
            -- the default of the column
            SELECT d.refobjid, a.adrelid, a.adnum, true
            FROM pg_attrdef a JOIN pg_depend d ON d.objid = a.oid
            WHERE d.classid = 'pg_attrdef'::regclass AND d.refclassid = 'pg_class'::regclass
            UNION ALL
            -- the default of the column's domain
            SELECT d.refobjid, a.attrelid, a.attnum, true
            FROM pg_attribute a JOIN pg_depend d ON d.objid = a.atttypid
            WHERE d.classid = 'pg_type'::regclass AND d.refclassid = 'pg_class'::regclass
                AND a.attnum > 0 AND NOT a.atthasdef
            UNION ALL
            -- named in a string, for which no dependency is recorded
            SELECT s.oid, v.relid, v.attnum, true
            FROM converge_internal.value_code v
                JOIN pg_class t ON t.oid = v.relid
                CROSS JOIN LATERAL regexp_matches(v.code,
                    'nextval\s*\([\s(]*''("[^"'']+"\.|\w+\.)?("[^"'']+"|\w+)''', 'gi') m
                CROSS JOIN LATERAL (
                    SELECT c.oid FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
                    WHERE c.relkind = 'S'
                        AND c.relname = CASE WHEN m[2] ~ '^"' THEN btrim(m[2], '"')
                            ELSE lower(m[2]) END::name
                        AND (m[1] IS NULL
                            OR n.nspname = CASE WHEN m[1] ~ '^"' THEN btrim(m[1], '".')
                                ELSE lower(rtrim(m[1], '.')) END::name)
                    ORDER BY c.relnamespace <> t.relnamespace, c.oid LIMIT 1) s
            UNION ALL
            -- a key without a default, and an unowned sequence whose name suggests that key
            SELECT s.oid, t.oid, a.attnum, false
            FROM pg_index i
                JOIN pg_class t ON t.oid = i.indrelid
                JOIN pg_attribute a ON a.attrelid = t.oid AND a.attnum = i.indkey[0]
                -- these are looked for once, not for each table
                JOIN (WITH free AS MATERIALIZED (
                        SELECT s.oid, s.relname, s.relnamespace FROM pg_class s
                        WHERE s.relkind = 'S' AND s.relname ~ 'seq'
                            AND NOT EXISTS (SELECT FROM pg_depend d
                                WHERE d.classid = 'pg_class'::regclass AND d.objid = s.oid
                                    AND d.deptype IN ('a', 'i'))
                            AND NOT EXISTS (SELECT FROM pg_depend d
                                WHERE d.refclassid = 'pg_class'::regclass AND d.refobjid = s.oid
                                    AND d.classid = 'pg_attrdef'::regclass))
                    SELECT * FROM free) s ON s.relnamespace = t.relnamespace
                    AND (s.relname IN ('hibernate_sequence', 'sequence_generator')
                        OR starts_with(s.relname::text, concat(t.relname, '_'))
                        OR s.relname = concat('seq_', t.relname)::name)
            WHERE i.indisprimary AND i.indnkeyatts = 1
                AND a.atttypid IN ('int4'::regtype, 'int8'::regtype)
                AND NOT a.atthasdef AND a.attidentity = ''
                AND NOT EXISTS (SELECT FROM pg_constraint c
                    WHERE c.conrelid = t.oid AND c.contype = 'f' AND a.attnum = ANY (c.conkey))) y
        GROUP BY y.sequence, y.relid, y.attnum) x
    JOIN pg_sequence q ON q.seqrelid = x.sequence
    JOIN pg_class s ON s.oid = x.sequence
    WHERE s.relpersistence <> 't';
COMMENT ON VIEW converge_internal.drawn_sequences IS
    'internal: sequences behind table columns: owned, identity, used in a default or trigger, or '
    'guessed from their names';
CREATE OR REPLACE VIEW converge_internal.loose_sequences AS
    SELECT s.oid AS sequence, s.relnamespace AS schema,
        q.seqincrement AS increment, q.seqmin AS min, q.seqmax AS max
    FROM pg_class s JOIN pg_sequence q ON q.seqrelid = s.oid
    WHERE s.relpersistence <> 't'
        AND s.oid NOT IN (SELECT d.sequence FROM converge_internal.drawn_sequences d)
        AND NOT EXISTS (SELECT FROM pg_depend d
            WHERE d.classid = 'pg_class'::regclass AND d.objid = s.oid AND d.deptype = 'e');
COMMENT ON VIEW converge_internal.loose_sequences IS
    'internal: sequences that belong to no column and that the application calls directly';
CREATE FUNCTION converge.id_share_range(OUT first_share int4, OUT last_share int4,
    OUT id_shares int4)
    RETURNS record
    LANGUAGE C STABLE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'id_share_range';
COMMENT ON FUNCTION converge.id_share_range() IS
    'the range of sequence offsets of this group (null if none), and the number of all offsets';
CREATE FUNCTION converge.set_id_share_range(range text) RETURNS int4
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_id_share_range';
COMMENT ON FUNCTION converge.set_id_share_range(text) IS
    'limit this node of an existing group to a range of sequence offsets; returns its new offset';
REVOKE ALL ON FUNCTION converge.set_id_share_range(text) FROM PUBLIC;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE VIEW converge_internal.publishable AS
    SELECT r.relid, format('%I.%I', n.nspname, c.relname) AS name,
        -- the server needs all columns for REPLICA IDENTITY FULL, and takes no list of columns then
        CASE WHEN a.attname IS NULL OR c.relreplident = 'f' THEN ''
            ELSE (SELECT format(' (%s)', string_agg(quote_ident(o.attname), ', ' ORDER BY o.attnum))
                FROM pg_attribute o
                WHERE o.attrelid = c.oid AND o.attnum > 0 AND NOT o.attisdropped
                    AND o.attgenerated = '' AND o.attname <> a.attname) END AS columns,
        -- without it the server refuses updates of a table that is published
        c.relreplident = 'f' OR EXISTS (SELECT FROM pg_index i
            WHERE i.indrelid = c.oid AND CASE c.relreplident
                WHEN 'd' THEN i.indisprimary WHEN 'i' THEN i.indisreplident END) AS has_identity
    FROM converge.replicated r
        JOIN pg_class c ON c.oid = r.relid AND NOT c.relispartition
        JOIN pg_namespace n ON n.oid = c.relnamespace AND n.nspname <> 'converge'
        LEFT JOIN pg_attribute a
            ON a.attrelid = c.oid AND a.attname = '_converge' AND NOT a.attisdropped;
COMMENT ON VIEW converge_internal.publishable IS
    'internal: replicated tables as converge.publish() names them in a publication';
COMMENT ON EVENT TRIGGER converge_ddl_sequences IS
    'applies the sequence offset of this node to new sequences';
CREATE OR REPLACE FUNCTION converge_internal.pglogical_tables(OUT subscription text, OUT relid oid) RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'pglogical_tables';
COMMENT ON FUNCTION converge_internal.pglogical_tables() IS
    'internal: pglogical subscriptions and the tables that they have copied, if any';
CREATE OR REPLACE VIEW converge.subscribed_tables AS
    SELECT r.relid::pg_catalog.regclass AS "table", w.subscription,
        pg_catalog.bool_and(t.tgenabled OPERATOR(pg_catalog.=) 'A'
            AND t.tgnargs OPERATOR(pg_catalog.=) 0) AS captured
    FROM (SELECT s.subname::pg_catalog.text COLLATE pg_catalog."default" AS subscription, l.srrelid AS relid FROM pg_catalog.pg_subscription_rel l
            JOIN pg_catalog.pg_subscription s ON s.oid OPERATOR(pg_catalog.=) l.srsubid
        UNION ALL
        SELECT p.subscription, p.relid FROM converge_internal.pglogical_tables() p) w
    JOIN converge.replicated r
        ON r.relid OPERATOR(pg_catalog.=) COALESCE(pg_catalog.pg_partition_root(w.relid)::pg_catalog.oid, w.relid)
    JOIN pg_catalog.pg_trigger t ON t.tgrelid OPERATOR(pg_catalog.=) w.relid
        AND t.tgname OPERATOR(pg_catalog.=) '~~converge_stamp'
    GROUP BY 1, 2
    UNION ALL
    -- it may write to any of them: so somebody has thought of it where one is captured
    SELECT NULL, p.subscription, EXISTS (SELECT FROM pg_catalog.pg_trigger t
        WHERE t.tgname OPERATOR(pg_catalog.=) '~~converge_stamp' AND t.tgenabled OPERATOR(pg_catalog.=) 'A'
            AND t.tgnargs OPERATOR(pg_catalog.=) 0)
    FROM converge_internal.pglogical_tables() p WHERE p.relid IS NULL;
GRANT SELECT ON converge.subscribed_tables TO PUBLIC;
CREATE OR REPLACE TRIGGER "~~converge_stamp" BEFORE INSERT OR UPDATE OR DELETE ON converge.guards
    FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE converge.guards ENABLE ALWAYS TRIGGER "~~converge_stamp",
    ENABLE ALWAYS TRIGGER "!converge_capture", ENABLE ALWAYS TRIGGER "~~converge_truncate";
COMMENT ON VIEW converge.stat_peers IS
    'one row per peer in converge.peers, with its connection state, lag, and last error';
COMMENT ON COLUMN converge.stat_peers.blocked_by IS
    'sessions that hold a lock that the worker which applies the peer''s changes is waiting for';
COMMENT ON VIEW converge.hints IS
    'one row per known node, with its backlog: this node''s transactions that are retained for it';
COMMENT ON COLUMN converge.hints.expires_at IS
    'the backlog is retained at least until this time, unless the log exceeds '
    'converge.max_log_size; null if there is no backlog';
CREATE FUNCTION converge_internal.get_migration_locks(OUT node_name text, OUT pid integer,
    OUT "table" regclass, OUT mode text, OUT state text, OUT since timestamptz,
    OUT waiting_sessions integer, OUT blocking_node text, OUT blocking_pid integer)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED ROWS 10 AS 'MODULE_PATHNAME', 'get_migration_locks';
COMMENT ON FUNCTION converge_internal.get_migration_locks() IS
    'internal: the rows of converge.migration_locks';
CREATE VIEW converge.migration_locks AS SELECT * FROM converge_internal.get_migration_locks();
COMMENT ON VIEW converge.migration_locks IS
    'table locks that the migrations of all nodes hold or wait for, and the sessions that block '
    'them';
GRANT SELECT ON converge.migration_locks TO PUBLIC;
COMMENT ON COLUMN converge.copying.first IS
    'whether rows are loaded directly into the tables, because those were empty';
COMMENT ON TABLE converge.copy_positions IS
    'progress of a join for each table or partition of its peer';
COMMENT ON COLUMN converge.copy_positions.spooled IS
    'whether the table''s rows cannot be loaded in bulk, and are merged at the end';
CREATE OR REPLACE VIEW converge.stat_join AS
    SELECT s.peer, s.state, s.table_name, s.rows, s.bytes, j.started_at,
        CASE WHEN j.last_error IS NULL THEN p.last_error
            WHEN pg_catalog.pg_has_role('pg_read_all_stats', 'USAGE') THEN j.last_error
            ELSE '<insufficient privilege>' END AS last_error,
        t.tables, t.tables_done, t.time_left
    FROM converge.stat_get_join() s
    LEFT JOIN (
        -- the rest takes as long as what was done since the copy was last resumed
        SELECT n.tables, n.tables_done,
            CASE WHEN n.done OPERATOR(pg_catalog.>) c.work_before THEN
                pg_catalog.date_trunc('second', GREATEST(interval '1 s',
                    (n.updated_at OPERATOR(pg_catalog.-) c.resumed_at) OPERATOR(pg_catalog.*)
                        ((n.work OPERATOR(pg_catalog.-) c.work_before) OPERATOR(pg_catalog./)
                            (n.done OPERATOR(pg_catalog.-) c.work_before))::pg_catalog.float8
                    OPERATOR(pg_catalog.-)
                        (pg_catalog.clock_timestamp() OPERATOR(pg_catalog.-) c.resumed_at)))
            END AS time_left
        FROM converge.copying c, (
            SELECT pg_catalog.count(*) AS tables,
                pg_catalog.count(*) FILTER (WHERE stage OPERATOR(pg_catalog.=) 'done')
                    AS tables_done,
                pg_catalog.sum(work) AS work, pg_catalog.sum(work_done) AS done,
                pg_catalog.max(updated_at) AS updated_at
            FROM converge.copy_positions) n
    ) t ON s.state OPERATOR(pg_catalog.=) 'copying'
    LEFT JOIN converge.joining j ON j.peer OPERATOR(pg_catalog.=) s.peer
    LEFT JOIN converge.stat_peers p ON p.name OPERATOR(pg_catalog.=) s.peer AND j.ended_at IS NULL
    WHERE s.peer IS NOT NULL;
COMMENT ON COLUMN converge.stat_join.tables IS
    'tables and partitions with rows; null unless they are being copied';
COMMENT ON COLUMN converge.stat_join.time_left IS
    'estimated time to copy the remaining rows and build the indexes';
GRANT SELECT ON converge.stat_join, converge.copying, converge.copy_positions TO PUBLIC;
COMMENT ON FUNCTION converge.copy_start(bytea) IS
    'peer protocol: first snapshot for a joining node, with the list of its tables';
CREATE OR REPLACE VIEW converge.stat_resync AS
    SELECT r.peer, r.state, s.peer IS NOT NULL AND r.ended_at IS NULL AS active, r.reason,
        r.rows_total, r.rows_received, r.bytes_received,
        CASE WHEN r.ended_at IS NULL THEN COALESCE(s.rows_merged, 0) ELSE r.rows_merged END
            AS rows_merged,
        r.conflicts, r.started_at, r.ended_at, p.last_error
    FROM converge.resyncs r
    LEFT JOIN converge.stat_get_resync() s ON s.peer OPERATOR(pg_catalog.=) r.peer
    LEFT JOIN converge.stat_peers p ON p.name OPERATOR(pg_catalog.=) r.peer AND r.ended_at IS NULL
        AND p.last_error_at OPERATOR(pg_catalog.>) r.started_at
    -- each join ends with one, which is of interest only while it runs
    WHERE r.reason OPERATOR(pg_catalog.<>) 'join' OR r.ended_at IS NULL;
COMMENT ON COLUMN converge.stat_resync.reason IS
    'gap in the log, damaged log, requested, or join';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE VIEW converge_internal.owned_tables AS
    SELECT c.oid AS relid, format('%I.%I', n.nspname, c.relname) COLLATE "default" AS name
    FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
    WHERE c.relkind IN ('r', 'p') AND pg_has_role(c.relowner, 'USAGE')
        AND NOT row_security_active(c.oid);
COMMENT ON VIEW converge_internal.owned_tables IS
    'internal: tables that the current user owns, unless row-level security applies to that user';
GRANT EXECUTE ON FUNCTION converge.show_key(oid, bytea), converge.show_row(oid, bytea) TO PUBLIC;
CREATE OR REPLACE VIEW converge.quarantined_rows WITH (security_barrier) AS
    SELECT q.relid::regclass AS "table", converge.show_key(q.relid, q.key) AS key,
        converge.show_row(q.relid, q.image) AS "row", q.reason, q.detail, q.since
    FROM converge.quarantine q
    WHERE q.relid IN (SELECT o.relid FROM converge_internal.owned_tables o)
        OR (SELECT converge_internal.is_granted_by_name('quarantined_rows'))
            AND q.relid IN (SELECT c.oid FROM pg_class c);
COMMENT ON VIEW converge.quarantined_rows IS
    'rows of your tables that are quarantined because they violate a constraint on this node';
GRANT SELECT ON converge.quarantined_rows TO PUBLIC;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE VIEW converge.quarantined_changes WITH (security_barrier) AS
    SELECT q.id, q.origin, q.seq, q.table_name AS "table", q.operation, q.key, q.sqlstate,
        q.error, q.since
    FROM converge.change_quarantine q
    WHERE (SELECT r.rolsuper FROM pg_catalog.pg_roles r
            WHERE r.rolname OPERATOR(pg_catalog.=) CURRENT_USER)
        OR (SELECT converge_internal.is_granted_by_name('quarantined_changes'))
        OR q.table_name OPERATOR(pg_catalog.=) ANY (SELECT o.name
            FROM converge_internal.owned_tables o);
COMMENT ON VIEW converge.quarantined_changes IS
    'replicated changes to your tables that failed on this node and will be retried, with the '
    'latest error';
GRANT SELECT ON converge.quarantined_changes TO PUBLIC;
CREATE OR REPLACE FUNCTION converge_internal.stat_get_stuck(
    OUT peer text, OUT origin text, OUT seq int8, OUT committed_at timestamptz,
    OUT "table" text, OUT operation text, OUT key text,
    OUT sqlstate text, OUT error text, OUT context text,
    OUT attempts int8, OUT since timestamptz, OUT pid int4, OUT can_quarantine bool)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'stat_get_stuck';
COMMENT ON FUNCTION converge_internal.stat_get_stuck() IS
    'internal: for the view converge.stuck_entries';
CREATE OR REPLACE VIEW converge.stuck_entries AS
    SELECT s.peer, s.origin, s.seq, s.committed_at, s."table", s.operation, s.key,
        s.sqlstate, s.error, s.context, s.attempts, s.since, b.blocked_by,
        CASE WHEN s.can_quarantine
            THEN pg_catalog.format('SELECT converge.quarantine_stuck(%L)', s.peer)
        WHEN s.sqlstate OPERATOR(pg_catalog.=) '55P03' AND b.blocked_by[1] OPERATOR(pg_catalog.>) 0
            THEN pg_catalog.format('SELECT pg_terminate_backend(%s)', b.blocked_by[1])
        END AS command
    FROM converge_internal.stat_get_stuck() s,
        LATERAL (SELECT pg_catalog.pg_blocking_pids(s.pid) AS blocked_by) b;
COMMENT ON VIEW converge.stuck_entries IS
    'one row per peer whose next transaction cannot be applied, with the failing change and its '
    'error';
COMMENT ON FUNCTION converge.quarantine_stuck(text) IS
    'apply the stuck transaction of a peer and quarantine its failing changes; returns their '
    'number';
COMMENT ON FUNCTION converge.retry_quarantined() IS
    'retry all changes that are set aside now; returns the number that still fail';
CREATE TABLE converge.local_writes (
    relid oid NOT NULL,
    as_replica boolean NOT NULL,
    since timestamptz NOT NULL
);
ALTER TABLE converge.local_writes REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.local_writes IS
    'internal: replicated tables with writes that were not captured, until they are compared';
CREATE OR REPLACE VIEW converge.stat_compare WITH (security_barrier) AS
    SELECT c.relid::pg_catalog.regclass AS "table", c.peer, CASE WHEN c.peer IS NOT NULL
        THEN c.compared_at END AS compared_at,
        c.seconds, c.differences, c.repaired,
        CASE WHEN c.last_error IS NULL OR pg_catalog.pg_has_role('pg_read_all_stats', 'USAGE')
            THEN c.last_error ELSE '<insufficient privilege>' END AS last_error
    FROM converge.comparisons c JOIN pg_catalog.pg_class t ON t.oid OPERATOR(pg_catalog.=) c.relid
    WHERE pg_catalog.pg_has_role('pg_read_all_stats', 'USAGE')
        OR (SELECT converge_internal.is_granted_by_name('stat_compare'))
        OR c.relid OPERATOR(pg_catalog.=) ANY (SELECT o.relid
            FROM converge_internal.owned_tables o);
GRANT SELECT ON converge.stat_compare TO PUBLIC;
CREATE OR REPLACE VIEW converge.differences WITH (security_barrier) AS
    SELECT d.relid::pg_catalog.regclass AS "table", d.peer,
        converge.show_key(d.relid, d.key) AS key, d.kind, d.here_clock, d.there_clock, d.found_at
    FROM converge.found_differences d
    WHERE d.relid OPERATOR(pg_catalog.=) ANY (SELECT o.relid FROM converge_internal.owned_tables o)
        OR (SELECT converge_internal.is_granted_by_name('differences'))
            AND d.relid OPERATOR(pg_catalog.=) ANY (SELECT c.oid FROM pg_catalog.pg_class c);
COMMENT ON VIEW converge.differences IS
    'unrepaired rows of your tables that were found to differ from a peer; converge.compare() '
    'shows their current state';
GRANT SELECT ON converge.differences TO PUBLIC;
CREATE OR REPLACE FUNCTION converge_internal.compare_rows("table" regclass, peer text, keys bytea[],
    mend boolean,
    OUT key bytea, OUT kind text, OUT here_clock converge.vclock, OUT there_clock converge.vclock,
        OUT mended boolean)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'compare_rows';
COMMENT ON FUNCTION converge_internal.compare_rows(regclass, text, bytea[], boolean) IS
    'internal: for the worker that compares tables';
GRANT SELECT ON converge.stat_consistency TO PUBLIC;
CREATE OR REPLACE FUNCTION converge.sync_status(OUT status text, OUT nodes int4, OUT silent text[],
    OUT behind text[], OUT lacking_here int8, OUT lacking_elsewhere int8)
    LANGUAGE sql VOLATILE PARALLEL UNSAFE AS
    'SELECT v.state, v.members, v.silent, v.behind, v.lacking_here, v.lacking_elsewhere '
    'FROM converge.sync_verdict() v';
CREATE OR REPLACE VIEW converge.stat_conflicts WITH (security_barrier) AS
    SELECT COALESCE(c.oid::pg_catalog.regclass::pg_catalog.text,
            pg_catalog.format('%I.%I', l.schema_name, l.table_name)) AS table_name,
        l.conflict_type AS kind, l.decision, pg_catalog.count(*) AS count,
        pg_catalog.count(DISTINCT l.key) AS keys, pg_catalog.max(l.at) AS last_at
    FROM converge.conflict_log l
        LEFT JOIN pg_catalog.pg_class c ON c.oid OPERATOR(pg_catalog.=) l.relid
    WHERE pg_catalog.pg_has_role('pg_read_all_stats', 'USAGE')
        OR l.relid OPERATOR(pg_catalog.=) ANY (SELECT o.relid FROM converge_internal.owned_tables o)
    GROUP BY 1, 2, 3;
COMMENT ON VIEW converge.stat_conflicts IS
    'number of logged conflicts by table, conflict type, and decision; of your tables, or of all '
    'for pg_monitor';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE FUNCTION converge_internal.group_settings(OUT name text, OUT value text,
    OUT is_default boolean,
    OUT is_compared boolean, OUT is_copied boolean)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 6 AS 'MODULE_PATHNAME', 'group_settings';
COMMENT ON FUNCTION converge_internal.group_settings() IS
    'internal: settings that nodes compare or copy, as a new session would have them';
CREATE OR REPLACE VIEW converge_internal.this_database AS
    SELECT d.oid, d.datdba, d.datconnlimit, d.datcollate, d.datctype, d.datlocprovider,
        -- these columns depend on the server's version
        COALESCE(to_jsonb(d) ->> 'datlocale', to_jsonb(d) ->> 'daticulocale') AS locale,
        to_jsonb(d) ->> 'daticurules' AS rules
    FROM pg_database d WHERE d.datname = current_database();
COMMENT ON VIEW converge_internal.this_database IS
    'internal: the row of this database in pg_database';
CREATE OR REPLACE VIEW converge_internal.database_roles AS
    WITH RECURSIVE users (oid) AS (
            SELECT s.refobjid FROM pg_shdepend s, converge_internal.this_database d
            WHERE s.refclassid = 'pg_authid'::regclass
                AND (s.dbid = d.oid OR (s.classid = 'pg_database'::regclass AND s.objid = d.oid))
            UNION SELECT s.setrole FROM pg_db_role_setting s, converge_internal.this_database d
            WHERE s.setdatabase = d.oid
            UNION SELECT r.oid FROM pg_roles r
            WHERE r.rolname IN ('pg_read_all_data', 'pg_write_all_data')
            UNION SELECT m.member FROM pg_auth_members m JOIN users u ON u.oid = m.roleid),
        granted (oid) AS (
            SELECT oid FROM users
            UNION SELECT m.roleid FROM pg_auth_members m JOIN granted g ON g.oid = m.member)
    SELECT oid FROM granted;
COMMENT ON VIEW converge_internal.database_roles IS
    'internal: the roles that have to do with this database';
CREATE OR REPLACE VIEW converge_internal.stored_settings AS
    SELECT s.setrole AS role, s.setdatabase = 0 AS is_server_wide, c.name, c.place,
        CASE WHEN NOT x.is_secret THEN c.value END AS value,
        NOT x.is_secret AND COALESCE(k.context, 'user') = 'user'
            AND c.name !~ '_preload_libraries$' AS is_copied
    FROM converge_internal.this_database d
        JOIN pg_db_role_setting s ON s.setdatabase IN (0, d.oid)
        CROSS JOIN LATERAL (SELECT split_part(t, '=', 1) AS name,
            substr(t, strpos(t, '=') + 1) AS value, place
            FROM unnest(s.setconfig) WITH ORDINALITY AS u (t, place)) c
        CROSS JOIN LATERAL (SELECT c.name ~* ('[.].*(secret|passw|token$|credential|'
                || '([.]|api|access|crypt|encryption|master|private|signing)_?key$)')
            OR c.value ~* 'password *=|://[^/@]*:[^/@]*@' AS is_secret) x
        LEFT JOIN pg_settings k ON lower(k.name) = lower(c.name)
    -- each node has its own values of these, or gets them in another way
    WHERE c.name !~ '^converge[.](node_|accept_|group_id|peers|ready)'
        AND (s.setrole <> 0 OR c.name <> 'converge.replicate_ddl'
            AND c.name NOT IN (SELECT g.name FROM converge_internal.group_settings() g
                WHERE g.is_copied));
COMMENT ON VIEW converge_internal.stored_settings IS
    'internal: what ALTER DATABASE and ALTER ROLE have set for sessions in this database';
CREATE OR REPLACE FUNCTION converge_internal.server_defaults() RETURNS json
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'server_defaults';
COMMENT ON FUNCTION converge_internal.server_defaults() IS
    'internal: settings of the server that change the results of an application';
CREATE OR REPLACE VIEW converge_internal.own_properties AS
    WITH acl AS (
        SELECT a.*, d.datdba FROM pg_database d,
            aclexplode(COALESCE(d.datacl, acldefault('d', d.datdba))) WITH ORDINALITY a
        WHERE d.datname = current_database()),
    stored AS (SELECT * FROM converge_internal.stored_settings),
    found (kind, role, name, value, is_copied, grantor, place) AS (
        -- the attributes of the database itself
        SELECT v.kind, 0::oid, v.name, v.value COLLATE "default", v.is_copied, NULL::oid, 0::int8
        FROM converge_internal.this_database d, LATERAL (VALUES
            ('locale', 'LC_COLLATE', d.datcollate::text, false),
            ('locale', 'LC_CTYPE', d.datctype, false),
            ('locale', 'LOCALE_PROVIDER', CASE d.datlocprovider WHEN 'i' THEN 'icu'
                WHEN 'b' THEN 'builtin' ELSE 'libc' END, false),
            ('locale', CASE d.datlocprovider WHEN 'i' THEN 'ICU_LOCALE' ELSE 'BUILTIN_LOCALE' END,
                d.locale, false),
            ('locale', 'ICU_RULES', d.rules, false),
            ('owner', '', (SELECT r.rolname FROM pg_roles r
                WHERE r.oid = d.datdba AND NOT r.rolsuper), false),
            ('comment', '', shobj_description(d.oid, 'pg_database'), true),
            ('connection limit', '', NULLIF(d.datconnlimit, -1)::text, true))
            AS v (kind, name, value, is_copied)
        WHERE v.value IS NOT NULL
        UNION ALL
        -- default privileges on the database that were revoked
        SELECT 'privilege', v.role, v.name, 'revoked', true, NULL, 0
        FROM converge_internal.this_database d, LATERAL (SELECT a.grantee, a.privilege_type
                FROM aclexplode(acldefault('d', d.datdba)) a
            EXCEPT SELECT grantee, privilege_type FROM acl) AS v (role, name)
        UNION ALL
        -- privileges that were granted beyond the default
        (SELECT DISTINCT ON (grantee, privilege_type) 'privilege', grantee, privilege_type,
            CASE WHEN is_grantable THEN 'granted with grant option' ELSE 'granted' END, true,
            NULLIF(grantor, datdba), ordinality
        FROM acl WHERE grantee <> datdba AND (grantee <> 0 OR privilege_type = 'CREATE')
        ORDER BY grantee, privilege_type, NOT is_grantable, ordinality)
        UNION ALL
        -- ALTER DATABASE and ALTER ROLE ... SET
        SELECT CASE WHEN is_server_wide THEN 'server-wide setting' ELSE 'setting' END, role, name,
            value, is_copied AND NOT is_server_wide, NULL, place
        FROM stored
        UNION ALL
        -- the server's values of the settings that the database does not override
        SELECT 'setting', 0, name, value, false, NULL, 0
        FROM json_each_text(converge_internal.server_defaults()) AS d (name, value)
        WHERE name NOT IN (SELECT s.name FROM stored s WHERE s.role = 0 AND NOT s.is_server_wide)
        UNION ALL
        SELECT DISTINCT 'membership', m.member, pg_get_userbyid(m.roleid), 'granted', false,
            NULL::oid, 0
        FROM pg_auth_members m)
    SELECT f.kind, COALESCE(r.rolname::text, '') COLLATE "default" AS role,
        f.name COLLATE "default" AS name, f.value, f.is_copied,
        pg_get_userbyid(f.grantor)::text AS grantor, f.place,
        -- each node has its own peer roles, and may tune pg_converge in its own way
        f.name !~ '^converge[.]' AND (r.rolsuper IS NOT FALSE
            OR NOT has_function_privilege(r.oid, to_regprocedure('converge.hello(bytea)'),
                'EXECUTE')) AS is_compared,
        f.kind NOT IN ('membership', 'server-wide setting') OR f.role = 0
            OR (r.rolname !~ '^pg_' AND NOT r.rolsuper
                AND f.role IN (SELECT u.oid FROM converge_internal.database_roles u)) AS is_reported
    FROM found f LEFT JOIN pg_roles r ON r.oid = f.role;
COMMENT ON VIEW converge_internal.own_properties IS 'internal: the properties of this database';
CREATE OR REPLACE FUNCTION converge_internal.properties() RETURNS jsonb
    LANGUAGE sql VOLATILE PARALLEL UNSAFE SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT jsonb_agg(to_jsonb(p) - 'is_reported') FROM converge_internal.own_properties p
        WHERE p.is_reported
    $$;
COMMENT ON FUNCTION converge_internal.properties() IS
    'internal: the properties that peers are told';
CREATE OR REPLACE FUNCTION converge_internal.setting_literals(name text, value text) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT COALESCE(string_agg(quote_literal(COALESCE(replace(m[1], '""', '"'),
            CASE WHEN name ~ 'libraries' THEN m[2] ELSE lower(m[2]) END)), ', ' ORDER BY n),
        quote_literal(value))
    FROM regexp_matches(value, '"((?:[^"]|"")*)"|([^",[:space:]]+)', 'g') WITH ORDINALITY i (m, n)
    WHERE name ~ '^(search_path|temp_tablespaces|(local|session)_preload_libraries)$'
    $$;
COMMENT ON FUNCTION converge_internal.setting_literals(text, text) IS
    'internal: the stored value of a setting as the arguments of SET';
CREATE OR REPLACE FUNCTION converge_internal.property_command(kind text, role text, name text, value text)
    RETURNS text
    LANGUAGE sql STABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT CASE
        WHEN kind = 'owner' THEN format('ALTER DATABASE %I OWNER TO %I', db, value)
        WHEN kind = 'comment' THEN format('COMMENT ON DATABASE %I IS %L', db, value)
        WHEN kind = 'connection limit' AND value ~ '^[0-9]+$'
            THEN format('ALTER DATABASE %I CONNECTION LIMIT %s', db, value)
        WHEN kind = 'membership' THEN format('GRANT %I TO %I', name, role)
        WHEN kind = 'privilege' AND name IN ('CONNECT', 'CREATE', 'TEMPORARY')
            THEN format(CASE value WHEN 'revoked' THEN 'REVOKE %s ON DATABASE %I FROM %s'
                    WHEN 'granted' THEN 'GRANT %s ON DATABASE %I TO %s'
                    ELSE 'GRANT %s ON DATABASE %I TO %s WITH GRANT OPTION' END,
                name, db, COALESCE(quoted_role, 'PUBLIC'))
        WHEN kind IN ('setting', 'server-wide setting') THEN format('ALTER %s SET %I = %s',
            CASE WHEN kind <> 'setting' THEN 'ROLE ' || COALESCE(quoted_role, 'ALL')
                ELSE concat('ROLE ' || quoted_role || ' IN ', 'DATABASE ', quote_ident(db)) END,
            name, converge_internal.setting_literals(name, value))
        END || ';'
    FROM current_database() db, quote_ident(NULLIF(role, '')) quoted_role
    $$;
COMMENT ON FUNCTION converge_internal.property_command(text, text, text, text) IS
    'internal: the command that gives this database a property; null if there is none';
CREATE OR REPLACE FUNCTION converge_internal.comparable(name text, value text) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT CASE WHEN name ~* '^lc_|_locale$' THEN replace(translate(v, '-_', ''), 'posix', 'c')
        WHEN name = 'TimeZone' THEN regexp_replace(v, '^(etc/)?(utc|gmt)$', 'utc')
        WHEN name ~ 'Style$' THEN replace(v, ' ', '')
        WHEN name = 'default_text_search_config' THEN replace(value, 'pg_catalog.', '')
        ELSE converge_internal.setting_literals(name, value) END
    FROM lower(value COLLATE "C") v
    $$;
COMMENT ON FUNCTION converge_internal.comparable(text, text) IS
    'internal: the value of a property, without differences of spelling';
CREATE OR REPLACE FUNCTION converge_internal.property_differences(properties jsonb, OUT kind text,
    OUT name text,
    OUT subject text, OUT here text, OUT there text, OUT command text, OUT is_secret bool,
    OUT missing_role text, OUT is_copied bool, OUT is_compared bool, OUT grantor text,
    OUT place int8)
    RETURNS SETOF record
    LANGUAGE sql VOLATILE STRICT PARALLEL UNSAFE ROWS 5
    SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT kind, name,
        concat_ws(' ', kind, CASE kind WHEN 'membership' THEN 'in' END, NULLIF(name, ''),
            CASE WHEN role <> '' THEN 'of role ' || quote_ident(role)
                WHEN kind = 'privilege' THEN 'of PUBLIC' WHEN name = '' THEN 'of the database' END),
        CASE WHEN o.place IS NOT NULL THEN COALESCE(o.value, '(secret)') END,
        CASE WHEN t.place IS NOT NULL THEN COALESCE(t.value, '(secret)') END,
        CASE WHEN t.place IS NOT NULL
            THEN converge_internal.property_command(kind, role, name, COALESCE(t.value, '...')) END,
        t.place IS NOT NULL AND t.value IS NULL,
        (SELECT min(r) FROM unnest(ARRAY[role,
                CASE kind WHEN 'membership' THEN name WHEN 'owner' THEN t.value END]) r
            WHERE r <> '' AND r NOT IN (SELECT rolname FROM pg_roles)),
        t.is_copied AND kind IN ('comment', 'connection limit', 'privilege', 'setting')
            AND lower(name) NOT IN (SELECT lower(s.name) FROM pg_settings s
                WHERE s.context <> 'user'),
        o.is_compared IS NOT FALSE AND t.is_compared IS NOT FALSE AND c.is_equal IS NOT TRUE,
        t.grantor, t.place
    FROM converge_internal.own_properties o
        FULL JOIN jsonb_to_recordset(properties) t (kind text, role text, name text, value text,
            is_copied bool, is_compared bool, grantor text, place int8) USING (kind, role, name),
        LATERAL (SELECT converge_internal.comparable(name, o.value)
            = converge_internal.comparable(name, t.value)
            AS is_equal) c
    WHERE CASE WHEN t.place IS NULL THEN kind NOT IN ('membership', 'server-wide setting')
        ELSE o.place IS NULL OR NOT c.is_equal OR (t.is_copied AND NOT o.is_copied) END
    $$;
COMMENT ON FUNCTION converge_internal.property_differences(jsonb) IS
    'internal: how this database differs from the converge_internal.properties() of a peer';
SET LOCAL search_path = pg_catalog, pg_temp;
COMMENT ON TABLE converge.shared_sequences IS
    'sequences that generate only the values of this node''s offset, with their declared steps';
CREATE OR REPLACE VIEW converge_internal.sequence_blocks AS
    SELECT s.sequence, format('%I.%I', n.nspname, c.relname) COLLATE "default" AS name,
        jsonb_build_array(s.step, s.anchor) AS blocks
    FROM converge.shared_sequences s
        JOIN pg_class c ON c.oid = s.sequence
        JOIN pg_namespace n ON n.oid = c.relnamespace;
COMMENT ON VIEW converge_internal.sequence_blocks IS
    'internal: what nodes must agree on for each sequence';
CREATE OR REPLACE VIEW converge_internal.unshared_sequences AS
    SELECT q.seqrelid AS sequence
    FROM pg_sequence q LEFT JOIN converge.shared_sequences s ON s.sequence = q.seqrelid
    WHERE CASE WHEN (q.seqincrement = CASE WHEN s.step IN (1, -1) THEN s.step
                    * (SELECT o.total FROM converge.own_numbers o) ELSE s.step END)
                AND (sign(s.step::numeric) * q.seqstart - s.anchor) % s.step = 0
                -- blocks of this size end when a default uses the sequence
                AND s.step <> (SELECT o.total FROM converge.own_numbers o) THEN false
        ELSE (SELECT c.relnamespace <> 'converge'::regnamespace AND c.relpersistence <> 't'
            FROM pg_class c WHERE c.oid = q.seqrelid) END;
COMMENT ON VIEW converge_internal.unshared_sequences IS
    'internal: sequences that are not shared, or were altered since';
COMMENT ON TABLE converge.sequence_marks IS
    'ranges of values that the sequences of each node have generated or reserved';
CREATE OR REPLACE TRIGGER "~~converge_stamp" BEFORE INSERT OR UPDATE OR DELETE ON converge.sequence_marks
    FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE converge.sequence_marks ENABLE ALWAYS TRIGGER "~~converge_stamp",
    ENABLE ALWAYS TRIGGER "!converge_capture", ENABLE ALWAYS TRIGGER "~~converge_truncate";
CREATE TABLE converge.sequence_gaps (
    sequence oid NOT NULL,
    first int8 NOT NULL,
    until int8 NOT NULL,
    kind int2 NOT NULL
);
CREATE INDEX sequence_gaps_sequence ON converge.sequence_gaps (sequence);
COMMENT ON TABLE converge.sequence_gaps IS
    'ranges of sequence values that this node has skipped, or had already generated when the '
    'sequence was set back';
CREATE OR REPLACE FUNCTION converge_internal.shared_nextval(regclass) RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'shared_nextval';
COMMENT ON FUNCTION converge_internal.shared_nextval(regclass) IS
    'internal: called in place of nextval()';
CREATE OR REPLACE FUNCTION converge_internal.shared_currval(regclass) RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'shared_currval';
COMMENT ON FUNCTION converge_internal.shared_currval(regclass) IS
    'internal: called in place of currval()';
CREATE OR REPLACE FUNCTION converge_internal.shared_setval(regclass, int8) RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'shared_setval';
COMMENT ON FUNCTION converge_internal.shared_setval(regclass, int8) IS
    'internal: called in place of setval()';
CREATE OR REPLACE FUNCTION converge_internal.shared_setval(regclass, int8, bool) RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'shared_setval';
COMMENT ON FUNCTION converge_internal.shared_setval(regclass, int8, bool) IS
    'internal: called in place of setval()';
CREATE FUNCTION converge_internal.shared_pg_sequence_last_value(regclass) RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE
    AS 'MODULE_PATHNAME', 'shared_pg_sequence_last_value';
COMMENT ON FUNCTION converge_internal.shared_pg_sequence_last_value(regclass) IS
    'internal: called in place of pg_sequence_last_value()';
GRANT EXECUTE ON FUNCTION converge_internal.shared_pg_sequence_last_value(regclass) TO PUBLIC;
CREATE OR REPLACE FUNCTION converge_internal.peek_sequence(sequence oid) RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'peek_sequence';
COMMENT ON FUNCTION converge_internal.peek_sequence(oid) IS
    'internal: the next value of a shared sequence; null if it is locked';
CREATE OR REPLACE VIEW converge_internal.sequence_usage AS
    WITH positions AS MATERIALIZED (
        SELECT q.seqrelid AS sequence, d.sign, d.sign * q.seqstart AS start,
            GREATEST(d.sign * q.seqmin, d.sign * q.seqmax) AS bound,
            GREATEST(d.sign * converge_internal.peek_sequence(q.seqrelid), m.last) AS position
        FROM converge.shared_sequences s
            JOIN pg_sequence q ON q.seqrelid = s.sequence AND NOT q.seqcycle
            CROSS JOIN LATERAL (SELECT sign(q.seqincrement::numeric)) d
            LEFT JOIN (SELECT r.seqrelid, max(sign(r.seqincrement::numeric) * k.last) AS last
                FROM converge.sequence_marks k
                    JOIN pg_sequence r ON r.seqrelid = to_regclass(NULLIF(k.sequence, ''))
                WHERE k.kind IN ('drawn', 'day') GROUP BY r.seqrelid) m ON m.seqrelid = q.seqrelid),
    narrow AS (
        SELECT DISTINCT d.sequence, a.attrelid, a.attname,
            CASE a.attlen WHEN 2 THEN 32767 WHEN 4 THEN 2147483647
                ELSE 10::numeric ^ (a.atttypmod >> 16) - 1 END AS bound
        FROM converge_internal.drawn_sequences d
            CROSS JOIN LATERAL (SELECT d.relid, d.attnum
                UNION ALL
                SELECT f.conrelid, f.conkey[array_position(f.confkey, d.attnum::int2)]
                FROM pg_depend e JOIN pg_constraint f ON f.oid = e.objid AND f.confrelid = d.relid
                WHERE e.refclassid = 'pg_class'::regclass AND e.refobjid = d.relid
                    AND e.refobjsubid = d.attnum AND e.classid = 'pg_constraint'::regclass) c
            JOIN pg_attribute a ON a.attrelid = c.relid AND a.attnum = c.attnum
        WHERE (a.atttypid IN ('int2'::regtype, 'int4'::regtype)
                -- numeric(p), if bigint is wider
                OR a.atttypid = 'numeric'::regtype AND (a.atttypmod & 65535) = 4
                    AND a.atttypmod >> 16 BETWEEN 1 AND 18)
            AND a.attinhcount = 0
            -- finding the columns takes long
            AND EXISTS (SELECT FROM positions p WHERE p.position > LEAST(p.bound, 32767) / 2))
    SELECT p.sequence, p.sign,
        LEAST(100, floor(100 * (p.position - p.start)
            / GREATEST(LEAST(p.bound, min(n.bound)) - p.start, 1)))::int4 AS percent,
        string_agg(format('ALTER TABLE %s ALTER %I TYPE bigint; ', n.attrelid::regclass, n.attname),
            '' ORDER BY n.attrelid, n.attname) FILTER (WHERE n.attname IS NOT NULL) AS widening
    FROM positions p LEFT JOIN narrow n ON n.sequence = p.sequence
    WHERE p.position >= p.start
    GROUP BY p.sequence, p.sign, p.start, p.bound, p.position;
COMMENT ON VIEW converge_internal.sequence_usage IS
    'internal: how much of each sequence is used on the node that has got furthest';
CREATE OR REPLACE FUNCTION converge_internal.scarce_sequences(OUT sequence regclass, OUT percent int4,
    OUT command text)
    RETURNS SETOF record
    LANGUAGE sql VOLATILE SECURITY DEFINER ROWS 1
    SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$ SELECT u.sequence::regclass, u.percent,
            format(E'SET ROLE %s\x3b %sALTER SEQUENCE %s AS bigint NO %s\x3b RESET ROLE\x3b',
                c.relowner::regrole, u.widening, u.sequence::regclass,
                CASE WHEN u.sign > 0 THEN 'MAXVALUE' ELSE 'MINVALUE' END)
        FROM converge_internal.sequence_usage u JOIN pg_class c ON c.oid = u.sequence
        WHERE u.percent >= 75 $$;
COMMENT ON FUNCTION converge_internal.scarce_sequences() IS
    'internal: sequences that will soon run out';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE VIEW converge_internal.extension_tables AS
    SELECT t.relid, t.condition,
        CASE WHEN has_jobs THEN 'Scheduled jobs would run on both nodes.'
            WHEN c.relrowsecurity OR e.extname !~ '^(postgis|pg_partman$|address_standardizer)'
                AND NOT EXISTS (SELECT FROM pg_roles r
                    WHERE (r.rolname = SESSION_USER OR NOT r.rolsuper AND r.oid IN (
                            SELECT relowner FROM pg_class JOIN converge.replicated ON relid = oid))
                        AND has_schema_privilege(r.oid, c.relnamespace, 'USAGE')
                        AND has_table_privilege(r.oid, c.oid, 'SELECT'))
                THEN 'They may be secret, since the application cannot read all of them.'
            WHEN pg_table_size(c.oid) > pg_size_bytes('64 MB')
                THEN 'The table is larger than 64 MB.' END AS withheld,
        has_jobs, e.extversion
    FROM pg_extension e, unnest(e.extconfig, e.extcondition) t (relid, condition), pg_class c,
        LATERAL (SELECT e.extname IN ('pg_cron', 'pgagent', 'pg_dbms_job') AS has_jobs) j
    WHERE c.oid = t.relid AND c.relkind = 'r' AND e.extname <> 'pg_converge'
        AND NOT EXISTS (SELECT FROM converge.replicated r WHERE r.relid = c.oid);
COMMENT ON VIEW converge_internal.extension_tables IS
    'internal: configuration tables of extensions, and why a new node does not get their rows';
CREATE OR REPLACE VIEW converge_internal.uncopied_objects AS
    SELECT format('the options of the user mapping for "%s" on server "%s"', m.usename, m.srvname)
            AS what,
        format('They may be secret. Run ALTER USER MAPPING FOR %I SERVER %I OPTIONS (%s);',
            m.usename, m.srvname,
            (SELECT string_agg(format('ADD %I ''...''', option_name), ', ')
                FROM pg_options_to_table(m.umoptions))) AS hint
    FROM pg_user_mappings m WHERE m.umoptions IS NOT NULL
    UNION ALL
    SELECT format('subscription "%s"', s.subname),
        format('Call converge.capture_subscriptions() on that node, or run CREATE SUBSCRIPTION %I '
            'CONNECTION ''...'' PUBLICATION %s WITH (slot_name = ...); here.', s.subname,
            (SELECT string_agg(quote_ident(p), ', ') FROM unnest(s.subpublications) p))
    FROM pg_subscription s JOIN pg_database d ON d.oid = s.subdbid
    WHERE d.datname = current_database()
    UNION ALL
    SELECT 'the large objects',
        'They are not replicated. To copy them once, run pg_dump --blobs --exclude-schema=''*'' '
            '--data-only --extension=plpgsql on that node, and load the output here.'
    WHERE EXISTS (SELECT FROM pg_largeobject_metadata);
COMMENT ON VIEW converge_internal.uncopied_objects IS
    'internal: what a dump of this database has, and a new node does not get';
CREATE OR REPLACE FUNCTION converge_internal.extension_digest(relid oid, condition text, is_secret bool)
    RETURNS text[]
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'extension_digest';
COMMENT ON FUNCTION converge_internal.extension_digest(oid, text, bool) IS
    'internal: the number of rows that an extension would dump, and their hash unless secret';
CREATE OR REPLACE VIEW converge_internal.undumped_digests AS
    SELECT 'table' AS kind, t.relid::regclass::text AS name, d[1] AS summary, d[2] AS hash,
        t.extversion AS version
    FROM converge_internal.extension_tables t,
        converge_internal.extension_digest(t.relid, t.condition, t.withheld IS NOT NULL) d
    WHERE NOT t.has_jobs AND d IS NOT NULL
    UNION ALL
    SELECT 'user mapping', format('FOR %s SERVER %I',
            CASE m.umuser WHEN 0 THEN 'PUBLIC' ELSE m.umuser::regrole::text END, s.srvname),
        (SELECT COALESCE(string_agg(option_name, ', ' ORDER BY option_name COLLATE "C"), '')
            FROM pg_options_to_table(m.umoptions)), NULL, NULL
    FROM pg_user_mapping m JOIN pg_foreign_server s ON s.oid = m.umserver;
COMMENT ON VIEW converge_internal.undumped_digests IS
    'internal: configuration of extensions and user mappings, as nodes compare them';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE FUNCTION converge.refuse_copy_write() RETURNS trigger
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'refuse_copy_write';
COMMENT ON FUNCTION converge.refuse_copy_write() IS
    'trigger: refuses writes to a table of converge.make_subscribed_copy()';
GRANT EXECUTE ON FUNCTION converge.refuse_copy_write() TO PUBLIC;
CREATE FUNCTION converge.make_subscribed_copy("table" regclass, enable boolean DEFAULT true)
    RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'make_subscribed_copy';
COMMENT ON FUNCTION converge.make_subscribed_copy(regclass, boolean) IS
    'make a table local on all nodes, and refuse all writes but those of a subscription';
CREATE VIEW converge.subscribed_copies AS
    WITH copies AS (
        SELECT t.tgrelid AS relid, count(*) FILTER (WHERE t.tgenabled = 'O') >= 2 AS refuses_writes
        FROM pg_trigger t JOIN pg_class c ON c.oid = t.tgrelid AND c.relkind = 'r'
        WHERE t.tgfoid = 'converge.refuse_copy_write()'::regprocedure
        GROUP BY t.tgrelid)
    SELECT c.relid::regclass AS "table", s.subname::text COLLATE "default" AS subscription,
        CASE WHEN s.oid IS NULL THEN 'missing'
            WHEN NOT s.subenabled THEN 'disabled'
            WHEN NOT EXISTS (SELECT FROM pg_stat_subscription w
                WHERE w.subid = s.oid AND w.relid IS NULL AND w.received_lsn IS NOT NULL
                    AND (now() - w.last_msg_receipt_time
                        > NULLIF(current_setting('wal_receiver_timeout')::interval, '0'))
                        IS NOT TRUE) THEN 'stuck'
            WHEN r.srsubstate IN ('r', 's') THEN 'streaming'
            WHEN EXISTS (SELECT FROM pg_stat_subscription_stats e
                    WHERE e.subid = s.oid AND e.sync_error_count > 0)
                AND NOT EXISTS (SELECT FROM pg_stat_subscription w
                    WHERE w.subid = s.oid AND w.relid IS NOT NULL) THEN 'stuck'
            ELSE 'loading' END AS state,
        c.refuses_writes,
        EXISTS (SELECT FROM converge.node n JOIN converge.origins o ON o.id = n.origin
            WHERE n.origin > 1 AND n.since > now() - interval '7 days'
                AND age(r.xmin) NOT BETWEEN 0 AND age(o.xmin)) AS may_be_stale
    FROM copies c
        LEFT JOIN pg_subscription_rel r ON r.srrelid = c.relid
            OR r.srrelid IN (SELECT a.relid FROM pg_partition_ancestors(c.relid) a)
        LEFT JOIN pg_subscription s ON s.oid = r.srsubid;
COMMENT ON VIEW converge.subscribed_copies IS
    'tables and partitions of converge.make_subscribed_copy(), and their subscriptions on this '
    'node';
COMMENT ON COLUMN converge.subscribed_copies.state IS
    'streaming, loading (the first copy of the rows), stuck, disabled, or missing';
COMMENT ON COLUMN converge.subscribed_copies.refuses_writes IS
    'false if a trigger is disabled, or is missing on a new partition';
COMMENT ON COLUMN converge.subscribed_copies.may_be_stale IS
    'whether this node was restored or promoted within the last week, and not loaded again since';
GRANT SELECT ON converge.subscribed_copies TO PUBLIC;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE VIEW converge_internal.replicated_names AS
    SELECT r.relid, format('%I.%I', n.nspname, c.relname) COLLATE "default" AS name, r.since
    FROM converge.replicated r
        JOIN pg_class c ON c.oid = r.relid
        JOIN pg_namespace n ON n.oid = c.relnamespace
    WHERE n.nspname <> 'converge' AND NOT c.relispartition;
COMMENT ON VIEW converge_internal.replicated_names IS
    'internal: replicated tables, by their full names';
CREATE OR REPLACE VIEW converge_internal.rising_numbers AS
    SELECT DISTINCT w.relid, w.name
    FROM (SELECT c.relid, r.key AS name, r.value::numeric AS there,
            (c.local_row -> r.key)::numeric AS here,
            lead(r.value::numeric) OVER run - r.value::numeric AS step,
            lead(r.value::numeric, 2) OVER run - lead(r.value::numeric) OVER run AS next_step
        FROM (SELECT * FROM converge.conflict_log ORDER BY id DESC LIMIT 1000) c,
            -- a peer is waiting for this, so we unpack no large rows
            jsonb_each(CASE WHEN pg_column_size(c.local_row) + pg_column_size(c.remote_row) < 4000
                THEN c.remote_row END) r
        WHERE jsonb_typeof(r.value) = 'number' AND jsonb_typeof(c.local_row -> r.key) = 'number'
        WINDOW run AS (PARTITION BY c.relid, c.key, c.origin, r.key ORDER BY c.id)) w
    WHERE w.here >= w.there AND (w.step = 1 OR w.step > 0 AND w.step = w.next_step);
COMMENT ON VIEW converge_internal.rising_numbers IS
    'internal: columns that two nodes were seen to raise';
CREATE OR REPLACE VIEW converge_internal.filled_tables AS
    SELECT DISTINCT format('%s.%I', t.relnamespace::regnamespace, t.relname) AS name
    FROM pg_class c JOIN pg_class t ON t.oid = COALESCE(pg_partition_root(c.oid), c.oid)
    WHERE CASE WHEN c.relkind = 'r' AND c.relpersistence = 'p'
            AND t.relnamespace::regnamespace::text
                !~ '^(pg_catalog|information_schema|converge(_internal)?)$'
            AND t.oid NOT IN (SELECT r.relid FROM converge.replicated r)
        THEN (pg_stat_file(pg_relation_filepath(c.oid), true)).size > 0 END;
COMMENT ON VIEW converge_internal.filled_tables IS 'internal: local tables that may have rows';
CREATE OR REPLACE VIEW converge_internal.own_facts AS
    SELECT jsonb_build_object(
        'group_id', COALESCE((SELECT split_part(c, '=', 2)
            FROM pg_db_role_setting s JOIN pg_database d ON d.oid = s.setdatabase,
                unnest(s.setconfig) c
            WHERE d.datname = current_database() AND s.setrole = 0
                AND starts_with(c, 'converge.group_id=')), ''),
        'peers', (SELECT COALESCE(jsonb_agg(p.name), '[]') FROM converge.stat_get_peers() p),
        'tables', (SELECT COALESCE(jsonb_agg(r.name), '[]')
            FROM converge_internal.replicated_names r),
        -- the arguments of replicate(), for the tables that do not have the defaults
        'options', (SELECT COALESCE(jsonb_object_agg(r.name, jsonb_build_object(
                'key', CASE WHEN NOT i.indisprimary THEN x.relname END,
                'granularity', t.granularity, 'on_delete', t.on_delete)), '{}')
            FROM converge_internal.replicated_names r
                JOIN converge.tables t ON t."table" = r.relid
                LEFT JOIN pg_index i ON i.indexrelid = t.key
                LEFT JOIN pg_class x ON x.oid = t.key
            WHERE NOT i.indisprimary OR t.granularity <> 'column' OR t.on_delete <> 'lww'),
        'schemas', (SELECT COALESCE(jsonb_agg(n.nspname), '[]')
            FROM converge.replicated_schemas s JOIN pg_namespace n ON n.oid = s.schema),
        'settings', (SELECT jsonb_object_agg(s.name, jsonb_build_array(s.value, s.is_default))
            FROM converge_internal.group_settings() s WHERE s.is_compared),
        'properties', converge_internal.properties(),
        'acknowledged', (SELECT COALESCE(jsonb_agg(jsonb_build_object(
                'name', r.name, 'subject', a.subject, 'clock', a.clock::text)), '[]')
            FROM converge.acknowledgments a
                JOIN converge_internal.replicated_names r USING (relid)),
        'rising', (SELECT COALESCE(jsonb_agg(r.name || '.' || quote_ident(n.name)), '[]')
            FROM converge_internal.rising_numbers n
                JOIN converge_internal.replicated_names r USING (relid)),
        'filled', (SELECT COALESCE(jsonb_agg(t.name), '[]') FROM converge_internal.filled_tables t),
        'undumped', (SELECT COALESCE(jsonb_agg(d), '[]') FROM converge_internal.undumped_digests d),
        'numbers', (SELECT jsonb_build_array(o.number, o.total)
            FROM converge.own_numbers o JOIN converge.node n ON n.node_name = o.node_name),
        'subscription', (SELECT max(c.state) FROM converge.subscribed_copies c
            WHERE c.state NOT IN ('streaming', 'loading')),
        'blocks', (SELECT COALESCE(jsonb_object_agg(b.name, b.blocks), '{}')
            FROM converge_internal.sequence_blocks b WHERE b.blocks <> '[1, 1]'),
        -- the last values of sequences that belong to no column, which no rows can tell
        'sequences', (SELECT jsonb_object_agg(format('%I.%I', n.nspname, s.relname),
                pg_sequence_last_value(s.oid))
            FROM pg_sequence q
                JOIN pg_class s ON s.oid = q.seqrelid
                JOIN pg_namespace n ON n.oid = s.relnamespace
            WHERE s.relpersistence = 'p' AND has_sequence_privilege(q.seqrelid, 'SELECT')
                AND NOT EXISTS (SELECT FROM pg_depend d WHERE d.classid = 'pg_class'::regclass
                    AND d.objid = s.oid AND d.deptype IN ('a', 'i')))) AS about;
COMMENT ON VIEW converge_internal.own_facts IS
    'internal: what converge.facts() reports about this node';
CREATE VIEW converge_internal.object_privileges AS
    WITH schemas AS (
            SELECT n.oid, n.nspname, n.nspowner, n.nspacl FROM pg_namespace n
            WHERE n.nspname !~ '^(pg_|converge(_internal)?$|information_schema$)'),
        relations AS (
            SELECT c.oid, c.relkind, c.relowner, c.relacl, d.refobjid IS NOT NULL AS follows_table,
                format('%s %I.%I', CASE c.relkind WHEN 'v' THEN 'view' WHEN 'S' THEN 'sequence'
                    WHEN 'm' THEN 'materialized view' WHEN 'f' THEN 'foreign table'
                    ELSE 'table' END, n.nspname, c.relname) AS name
            FROM pg_class c JOIN schemas n ON n.oid = c.relnamespace
                LEFT JOIN pg_depend d ON c.relkind = 'S' AND d.classid = 'pg_class'::regclass
                    AND d.objid = c.oid AND d.refclassid = 'pg_class'::regclass
                    AND d.deptype IN ('a', 'i')
            WHERE c.relkind IN ('v', 'm', 'f') OR c.relkind = 'S' AND d.refobjid IS NULL
                OR c.relkind IN ('r', 'p', 'S') AND c.relpersistence = 'p'
                    AND COALESCE(d.refobjid, pg_partition_root(c.oid), c.oid)
                        IN (SELECT r.relid FROM converge.replicated r)),
        objects (classid, objid, name, kind, part, owner, acl) AS (
            SELECT 'pg_class'::regclass, c.oid, c.name,
                CASE WHEN c.follows_table THEN 'privileges' ELSE 'all' END, '', c.relowner,
                COALESCE(c.relacl, acldefault(CASE c.relkind WHEN 'S' THEN 's' ELSE 'r' END::"char",
                    c.relowner))
            FROM relations c
            UNION ALL
            SELECT 'pg_class'::regclass, c.oid, c.name, 'privileges', a.attname::text, c.relowner,
                a.attacl
            FROM relations c JOIN pg_attribute a ON a.attrelid = c.oid
            WHERE a.attacl IS NOT NULL AND NOT a.attisdropped AND a.attname <> '_converge'
            UNION ALL
            SELECT 'pg_proc'::regclass, p.oid, format('function %s', p.oid::regprocedure), 'all',
                '', p.proowner, COALESCE(p.proacl, acldefault('f', p.proowner))
            FROM pg_proc p JOIN schemas n ON n.oid = p.pronamespace
            WHERE NOT EXISTS (SELECT FROM pg_depend d
                WHERE d.classid = 'pg_proc'::regclass AND d.objid = p.oid AND d.deptype = 'i')
            UNION ALL
            SELECT 'pg_type'::regclass, t.oid, format('type %I.%I', n.nspname, t.typname), 'all',
                '', t.typowner, COALESCE(t.typacl, acldefault('T', t.typowner))
            FROM pg_type t JOIN schemas n ON n.oid = t.typnamespace
            WHERE t.typtype IN ('d', 'e', 'r')
                OR t.typrelid IN (SELECT c.oid FROM pg_class c WHERE c.relkind = 'c')
            UNION ALL
            SELECT 'pg_namespace'::regclass, n.oid, format('schema %I', n.nspname), 'all', '',
                n.nspowner, COALESCE(n.nspacl, acldefault('n', n.nspowner))
            FROM schemas n
            UNION ALL
            -- the database is listed even if it has no default privileges
            SELECT 'pg_namespace'::regclass, n.oid, n.name, 'defaults', d.defaclobjtype::text,
                d.defaclrole, d.defaclacl
            FROM (SELECT oid, format('schema %I', nspname) FROM schemas
                    UNION ALL SELECT 0, 'database') n (oid, name)
                LEFT JOIN pg_default_acl d ON d.defaclnamespace = n.oid)
    SELECT o.name, o.kind, o.part, o.owner, o.acl FROM objects o
    WHERE NOT EXISTS (SELECT FROM pg_depend d
        WHERE d.classid = o.classid AND d.objid = o.objid AND d.deptype = 'e');
COMMENT ON VIEW converge_internal.object_privileges IS
    'internal: owners and access control lists of the objects that nodes have in common';
CREATE VIEW converge_internal.own_access AS
    WITH roles AS (
            SELECT oid, CASE WHEN rolsuper THEN '' ELSE rolname::text END AS name FROM pg_roles),
        grants AS (
            SELECT o.name, o.kind, w.name AS owner,
                CASE WHEN a.privilege_type <> 'MAINTAIN' AND g.name IS DISTINCT FROM '' THEN
                    ROW(o.part, CASE o.kind WHEN 'defaults' THEN w.name END,
                        CASE WHEN a.grantee = o.owner THEN '' ELSE g.name END, a.privilege_type,
                        a.is_grantable)::text END COLLATE "C" AS text
            FROM converge_internal.object_privileges o
                LEFT JOIN roles w ON w.oid = o.owner
                LEFT JOIN aclexplode(NULLIF(o.acl, '{}')) a ON true
                LEFT JOIN roles g ON g.oid = a.grantee)
    SELECT name, jsonb_build_array(
        left(md5(min(owner) FILTER (WHERE kind = 'all')), 6),
        left(md5(concat(string_agg(DISTINCT text, ',' ORDER BY text)
            FILTER (WHERE kind <> 'defaults'))), 6),
        left(md5(concat(string_agg(DISTINCT text, ',' ORDER BY text)
            FILTER (WHERE kind = 'defaults'))), 6)) AS hashes
    FROM grants GROUP BY name;
COMMENT ON VIEW converge_internal.own_access IS
    'internal: hashes of owners and privileges, to compare with those of peers';
CREATE OR REPLACE VIEW converge_internal.own_definitions AS
    SELECT jsonb_build_object('server', current_setting('server_version_num')::int4 / 10000,
        'access', (SELECT jsonb_object_agg(a.name, a.hashes) FROM converge_internal.own_access a),
        'tables', COALESCE(jsonb_object_agg(r.name, (
        SELECT jsonb_agg(left(md5(d.text), 6) ORDER BY d.place) FROM (
            SELECT 1 AS place, string_agg(concat_ws(' ', a.attname,
                    format_type(a.atttypid, a.atttypmod), a.attnotnull, a.attidentity,
                    a.attgenerated), ',' ORDER BY a.attname) AS text
            FROM pg_attribute a
            WHERE a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped
                AND a.attname <> '_converge'
            UNION ALL
            SELECT 2, string_agg(concat_ws(' ', a.attname, pg_get_expr(e.adbin, e.adrelid)), ','
                ORDER BY a.attname)
            FROM pg_attrdef e JOIN pg_attribute a ON a.attrelid = e.adrelid AND a.attnum = e.adnum
            WHERE e.adrelid = c.oid AND a.attname <> '_converge'
            UNION ALL
            SELECT 3, string_agg(x.definition, ',' ORDER BY x.definition) FROM (
                SELECT pg_get_constraintdef(k.oid) AS definition FROM pg_constraint k
                WHERE k.conrelid = c.oid AND k.contype IN ('c', 'f', 'p', 'u', 'x')
                UNION ALL
                SELECT regexp_replace(pg_get_indexdef(i.indexrelid), ' INDEX .* USING ', ' ')
                FROM pg_index i
                WHERE i.indrelid = c.oid AND i.indisunique
                    AND NOT EXISTS (SELECT FROM pg_constraint k
                        WHERE k.conindid = i.indexrelid AND k.contype IN ('p', 'u', 'x'))) x
            UNION ALL
            SELECT 4, string_agg(concat_ws(' ', pg_get_triggerdef(t.oid), t.tgenabled, p.prosrc),
                ',' ORDER BY t.tgname)
            FROM pg_trigger t JOIN pg_proc p ON p.oid = t.tgfoid
            WHERE t.tgrelid = c.oid AND NOT t.tgisinternal AND t.tgname !~ '^(~~|!)converge_'
            UNION ALL
            SELECT 5, concat_ws(' ', c.relrowsecurity, c.relforcerowsecurity,
                (SELECT string_agg(concat_ws(' ', p.policyname, p.permissive, p.roles, p.cmd,
                    p.qual, '/', p.with_check), ',' ORDER BY p.policyname)
                FROM pg_policies p
                WHERE p.schemaname = n.nspname AND p.tablename = c.relname))) d)), '{}'))
        AS definitions
    FROM converge_internal.replicated_names r
        JOIN pg_class c ON c.oid = r.relid
        JOIN pg_namespace n ON n.oid = c.relnamespace;
COMMENT ON VIEW converge_internal.own_definitions IS
    'internal: hashes of the definitions of replicated tables, to compare with those of peers';
CREATE OR REPLACE FUNCTION converge_internal.definitions() RETURNS jsonb
    LANGUAGE sql STABLE PARALLEL SAFE SET search_path TO pg_catalog SET datestyle TO iso
    SET intervalstyle TO postgres SET timezone TO utc SET quote_all_identifiers TO off
    SET jit TO off
    AS $$ SELECT d.definitions FROM converge_internal.own_definitions d $$;
COMMENT ON FUNCTION converge_internal.definitions() IS
    'internal: converge_internal.own_definitions, independent of the settings of the session';
CREATE OR REPLACE FUNCTION converge_internal.defined_otherwise(there jsonb, OUT name text, OUT kinds text)
    RETURNS SETOF record
    LANGUAGE sql STABLE PARALLEL SAFE ROWS 10 SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT s.prefix || ours.key, string_agg(k.kind, ', ' ORDER BY s.place, k.n)
    FROM converge_internal.definitions() here
        CROSS JOIN (VALUES
            (1, 'tables', 'table ', '{columns,defaults,constraints,triggers,policies}'::text[]),
            (2, 'access', '', '{owner,privileges,default privileges}'))
            s (place, section, prefix, kinds)
        CROSS JOIN jsonb_each(here -> s.section) ours
        JOIN unnest(s.kinds) WITH ORDINALITY AS k (kind, n)
            ON ours.value -> k.n::int4 - 1 <> there -> s.section -> ours.key -> k.n::int4 - 1
    WHERE k.kind = 'columns' OR s.section = 'access' OR here -> 'server' = there -> 'server'
    GROUP BY 1
    $$;
COMMENT ON FUNCTION converge_internal.defined_otherwise(jsonb) IS
    'internal: objects of both nodes whose definition differs from what a peer reports, and in '
    'what';
CREATE OR REPLACE FUNCTION converge_internal.facts_valid_since() RETURNS timestamptz
    LANGUAGE C STABLE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'facts_valid_since';
COMMENT ON FUNCTION converge_internal.facts_valid_since() IS
    'internal: when the running check() asked the peers; outside of one, five seconds ago';
CREATE OR REPLACE VIEW converge_internal.current_facts AS
    SELECT f.node_name, f.about, f.heard_at, f.settled_since
    FROM converge.peer_facts f
    WHERE f.node_name IN (SELECT p.name FROM converge.stat_get_peers() p)
        AND (f.heard_at >= converge_internal.facts_valid_since()
            OR f.node_name IN (SELECT s.peer FROM converge.stuck_entries s));
COMMENT ON VIEW converge_internal.current_facts IS 'internal: what peers have just reported';
CREATE OR REPLACE FUNCTION converge_internal.undumped_differences(OUT node_name text, OUT kind text,
    OUT name text,
    OUT here text, OUT there text, OUT is_secret bool)
    RETURNS SETOF record
    LANGUAGE sql VOLATILE SECURITY DEFINER ROWS 1
    SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    WITH own AS MATERIALIZED (SELECT * FROM converge_internal.undumped_digests)
    SELECT f.node_name, d.*
    FROM converge_internal.current_facts f, LATERAL (
        SELECT kind, name, o.summary, t.summary, o.hash IS NULL AND t.hash IS NULL
        FROM own o FULL JOIN jsonb_to_recordset(f.about -> 'undumped')
            t (kind text, name text, summary text, hash text, version text) USING (kind, name)
        WHERE CASE kind WHEN 'table'
            THEN o.summary <> t.summary OR o.hash <> t.hash AND o.version = t.version
            ELSE o.summary IS DISTINCT FROM t.summary END) d
    WHERE f.about ? 'undumped'
    $$;
COMMENT ON FUNCTION converge_internal.undumped_differences() IS
    'internal: configuration of extensions and user mappings in which peers differ from this node';
CREATE OR REPLACE FUNCTION converge_internal.tables_filled_twice() RETURNS SETOF text
    LANGUAGE sql VOLATILE SECURITY DEFINER ROWS 1
    SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    WITH peers AS (
            SELECT f.about FROM converge.stat_get_members() m
                LEFT JOIN converge_internal.current_facts f USING (node_name)
            WHERE NOT m.forgotten
                AND m.node_name NOT IN (SELECT r.node_name FROM converge.roster r WHERE r.witness)),
        filled AS (SELECT t.name COLLATE "default" FROM converge_internal.filled_tables t
            UNION ALL SELECT jsonb_array_elements_text(p.about -> 'filled') FROM peers p)
    SELECT t.name FROM filled t GROUP BY t.name
    HAVING count(*) > 1 OR EXISTS (SELECT FROM peers p
        WHERE p.about -> 'filled' IS NULL OR p.about -> 'tables' ? t.name)
    $$;
COMMENT ON FUNCTION converge_internal.tables_filled_twice() IS
    'internal: local tables that may have rows on several nodes';
SET LOCAL search_path = pg_catalog, pg_temp;
COMMENT ON COLUMN converge.roster.number IS
    'sequence offset of the node, or the one reserved for it';
COMMENT ON FUNCTION converge.add_peer(text, text) IS
    'add a peer to converge.peers of this node, or change its address';
COMMENT ON FUNCTION converge.remove_peer(text) IS
    'remove a peer from converge.peers of this node; it stays a member of the group';
CREATE OR REPLACE FUNCTION converge_internal.stat_get_nodes(OUT node_name text, OUT is_local bool,
    OUT state text,
    OUT version text, OUT lag interval, OUT voter bool) RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED ROWS 5 AS 'MODULE_PATHNAME', 'stat_get_nodes';
COMMENT ON FUNCTION converge_internal.stat_get_nodes() IS
    'internal: node status from shared memory; see the view converge.nodes';
CREATE OR REPLACE VIEW converge_internal.roster_now AS
    WITH own AS (SELECT * FROM converge_internal.stat_get_nodes() WHERE is_local)
    SELECT own.node_name, own.state, COALESCE(r.witness, false) AS witness, own.voter,
        o.number, o.total, NULL::int8 AS stamp
    FROM own LEFT JOIN converge.roster r USING (node_name)
    LEFT JOIN converge.own_numbers o USING (node_name)
    UNION ALL
    SELECT node_name, COALESCE(r.state, 'active'), COALESCE(r.witness, false), r.voter,
        COALESCE(r.number, (f.about #>> '{numbers,0}')::int4),
        COALESCE(r.total, (f.about #>> '{numbers,1}')::int4),
        GREATEST(r.stamp, CASE WHEN f.about IS NULL THEN 0 ELSE 1 END)
    FROM converge.roster r FULL JOIN converge.peer_facts f USING (node_name)
    WHERE node_name NOT IN (SELECT own.node_name FROM own);
COMMENT ON VIEW converge_internal.roster_now IS
    'internal: the roster that this node reports to others';
CREATE TABLE converge.reported_voters (
    node_name text PRIMARY KEY,
    stamp int8 NOT NULL,
    recency int8 NOT NULL,
    voters text[] NOT NULL
);
COMMENT ON TABLE converge.reported_voters IS
    'internal: the latest set of voters that each other node knows from its own votes';
CREATE FUNCTION converge_internal.own_voters(OUT recency int8, OUT voters text[])
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'own_voters';
COMMENT ON FUNCTION converge_internal.own_voters() IS
    'internal: the latest set of voters that this node knows from its own votes';
CREATE OR REPLACE VIEW converge.nodes AS
    WITH members AS (SELECT * FROM converge_internal.stat_get_nodes()),
        latest AS (
            SELECT o.recency, o.voters FROM converge_internal.own_voters() o
            UNION ALL
            SELECT v.recency, v.voters
            FROM converge.reported_voters v JOIN members USING (node_name)
            ORDER BY recency DESC, voters LIMIT 1)
    SELECT n.node_name, n.is_local, COALESCE(n.state, r.state, 'active') AS state, n.version,
        n.lag, r.number AS id_share, r.total AS id_shares,
        CASE WHEN n.voter IS NULL AND v.node_name IS NULL THEN COALESCE(r.voter, false)
            ELSE n.node_name IN (SELECT unnest(l.voters) FROM latest l) END AS voter,
        COALESCE(r.witness, false) AS witness
    FROM members n LEFT JOIN converge_internal.roster_now r USING (node_name)
        LEFT JOIN converge.reported_voters v USING (node_name)
    ORDER BY n.node_name;
CREATE OR REPLACE VIEW converge_internal.group_ids AS
    SELECT m.node_name, COALESCE(f.about ->> 'group_id', '') AS group_id
    FROM converge.stat_get_members() m LEFT JOIN converge.peer_facts f USING (node_name)
    WHERE NOT m.forgotten
        AND m.node_name NOT IN (SELECT r.node_name FROM converge.roster r WHERE r.witness);
COMMENT ON VIEW converge_internal.group_ids IS
    'internal: the converge.group_id that each other member with data has reported';
CREATE OR REPLACE FUNCTION converge_internal.sequence_position(sequence oid) RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'sequence_position';
COMMENT ON FUNCTION converge_internal.sequence_position(oid) IS
    'internal: the last value of a sequence, or its next one if it was set to that';
CREATE OR REPLACE VIEW converge_internal.ddl_commands AS
    SELECT c.id, c.issued_at FROM converge.commands c WHERE NOT starts_with(c.command, '-- ');
COMMENT ON VIEW converge_internal.ddl_commands IS
    'internal: the replicated DDL that has reached this node';
CREATE OR REPLACE VIEW converge_internal.group_description AS
    WITH relations AS (
        SELECT c.oid, c.relkind, c.relispopulated, c.relowner,
            format('%I.%I', n.nspname, c.relname) AS name
        FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
        WHERE n.nspname !~ '^(pg_|converge(_internal)?$|information_schema$)')
    SELECT (SELECT CASE WHEN witness THEN 'a witness' ELSE state END FROM converge.nodes
            WHERE is_local) AS state,
        pg_get_userbyid(d.datdba) AS owner,
        current_setting('converge.replicate_ddl')::bool AS ddl,
        converge.all_run('0.4.0') AS knows_witnesses,
        (SELECT jsonb_object_agg(name, value) FROM converge_internal.group_settings()) AS settings,
        c.commands,
        md5(c.commands::text || converge_internal.definitions()::text
            || ARRAY(SELECT name FROM relations JOIN converge.replicated r ON r.key_index = oid
                ORDER BY 1)::text) COLLATE "default" AS schema_version,
        ARRAY(SELECT name FROM relations JOIN converge.replicated r ON r.relid = oid) AS tables,
        ARRAY(SELECT name FROM relations WHERE relkind = 'm' AND relispopulated) AS views,
        (SELECT COALESCE(jsonb_object_agg(name, converge_internal.sequence_position(oid)), '{}')
            FROM relations WHERE relkind = 'S') AS sequences,
        -- the roles that a dump names; pg_shdepend leaves out the bootstrap superuser
        ARRAY(SELECT pg_get_userbyid(s.refobjid) FROM pg_shdepend s
                WHERE s.dbid = d.oid AND s.refclassid = 'pg_authid'::regclass
                    AND s.classid <> 'pg_extension'::regclass
                    AND (s.classid, s.objid)
                        <> ('pg_namespace'::regclass, 'converge'::regnamespace)
                    AND NOT EXISTS (SELECT FROM pg_depend e
                        WHERE e.classid = s.classid AND e.objid = s.objid AND e.deptype = 'e')
            UNION SELECT pg_get_userbyid(relowner) FROM relations
                JOIN converge.replicated r ON r.relid = oid
            UNION SELECT rolname FROM pg_roles r
                WHERE r.oid = d.datdba AND NOT r.rolsuper) AS roles,
        ARRAY(SELECT extname FROM pg_extension) AS extensions,
        converge_internal.properties() AS properties,
        -- the locks that loading the schema takes: one for each relation, and two more for each
        -- table
        (SELECT count(*) + 2 * count(*) FILTER (WHERE relkind IN ('r', 'p')) FROM pg_class
            WHERE oid >= 16384 AND relpersistence <> 't'
                AND relnamespace NOT IN ('converge'::regnamespace,
                    'converge_internal'::regnamespace)) AS locks
    FROM pg_database d,
        (SELECT ARRAY(SELECT id FROM converge_internal.ddl_commands
            EXCEPT SELECT id FROM converge.pending_commands ORDER BY id) AS commands) c
    WHERE d.datname = current_database();
COMMENT ON VIEW converge_internal.group_description IS
    'internal: what a joining node is told about the group';
CREATE OR REPLACE VIEW converge_internal.fresh_database AS
    SELECT WHERE NOT EXISTS (SELECT FROM converge_internal.replicated_names)
        AND NOT EXISTS (SELECT FROM converge.seen_commands)
        AND NOT EXISTS (SELECT FROM converge.seen_until);
COMMENT ON VIEW converge_internal.fresh_database IS
    'internal: has a row if there is no replicated table, and no replicated DDL has run';
CREATE OR REPLACE VIEW converge_internal.held_commands AS
    SELECT c.id FROM converge_internal.ddl_commands c, converge.dumped_schema d
    WHERE CASE WHEN d.commands IS NOT NULL THEN NOT d.caught_up
        ELSE c.issued_at < d.loaded_at
            AND NOT EXISTS (SELECT FROM converge.joining j WHERE j.state <> 'failed') END;
COMMENT ON VIEW converge_internal.held_commands IS
    'internal: replicated DDL that must wait for a join';
CREATE OR REPLACE VIEW converge_internal.missed_commands AS
    SELECT c.id FROM converge_internal.ddl_commands c
    WHERE EXISTS (SELECT FROM converge.dumped_schema d WHERE NOT d.caught_up)
        AND c.id NOT IN (SELECT unnest(d.commands) FROM converge.dumped_schema d)
    ORDER BY substring(c.id, '[0-9]{1,18}$')::int8;
COMMENT ON VIEW converge_internal.missed_commands IS
    'internal: replicated DDL that is newer than the dumped schema, and older than the copied rows';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE VIEW converge_internal.id_shares AS
    WITH told AS (
        SELECT n.node_name, true AS is_local, o.number, o.total
        FROM converge.node n LEFT JOIN converge.own_numbers o ON o.node_name = n.node_name
        UNION ALL
        SELECT f.node_name, false, (f.about #>> '{numbers,0}')::int4,
            (f.about #>> '{numbers,1}')::int4
        FROM converge_internal.current_facts f
        WHERE f.about -> 'tables' <> '[]' OR f.about -> 'numbers' <> 'null'),
    shares AS (
        SELECT * FROM told
        UNION ALL
        -- members that are joining, are down, or are not peers of this node
        SELECT n.node_name, false, n.id_share, n.id_shares FROM converge.nodes n
        WHERE n.id_share IS NOT NULL AND n.node_name NOT IN (SELECT node_name FROM told))
    SELECT s.node_name, s.is_local, s.number, s.total,
        s.number IS NOT NULL AND s.total = max(s.total) OVER ()
            AND count(*) OVER (PARTITION BY s.number, s.total) = 1 AS is_valid
    FROM shares s;
COMMENT ON VIEW converge_internal.id_shares IS
    'internal: the sequence offsets of this node and its peers';
CREATE OR REPLACE VIEW converge_internal.free_id_share AS
    WITH shares AS (SELECT * FROM converge_internal.id_shares),
    wanted AS (
        SELECT COALESCE(max(s.total),
            GREATEST(16, count(*), (converge.id_share_range()).last_share))::int4 AS total
        FROM shares s),
    free AS (
        SELECT n AS number, row_number() OVER (ORDER BY n) AS place
        FROM wanted w, converge.id_share_range() r,
            generate_series(COALESCE(r.first_share, 1), LEAST(r.last_share, w.total)) n
        WHERE NOT EXISTS (SELECT FROM shares s WHERE s.number = n AND s.total = w.total)),
    waiting AS (
        SELECT s.is_local, row_number() OVER (ORDER BY s.node_name COLLATE "C") AS place
        FROM shares s WHERE NOT s.is_valid)
    SELECT format('SELECT converge.own_sequences(%s, %s);', f.number, w.total) AS command
    FROM wanted w, free f JOIN waiting n ON n.place = f.place AND n.is_local
    WHERE NOT EXISTS (SELECT FROM converge.nodes m
        WHERE NOT m.is_local AND NOT m.witness AND m.id_share IS NULL
            AND m.node_name NOT IN (SELECT c.node_name FROM converge_internal.current_facts c));
COMMENT ON VIEW converge_internal.free_id_share IS
    'internal: the command that gives this node a valid sequence offset, if it needs one';
CREATE OR REPLACE VIEW converge_internal.sequence_columns AS
    WITH shares AS (SELECT * FROM converge_internal.id_shares)
    SELECT d.relid, format('%s.%I', d.relid::regclass, a.attname) AS name,
        EXISTS (SELECT FROM pg_index i
            WHERE i.indexrelid = r.key_index AND d.attnum = ANY (i.indkey)) AS in_key,
        abs(d.increment) = 1
            OR EXISTS (SELECT FROM shares s WHERE s.is_local AND s.number IS NULL)
                AND EXISTS (SELECT FROM shares s WHERE s.number IS NOT NULL) AS is_undivided
    FROM converge_internal.drawn_sequences d
        JOIN converge.replicated r ON r.relid = d.relid
        JOIN pg_attribute a ON a.attrelid = d.relid AND a.attnum = d.attnum
    WHERE EXISTS (SELECT FROM converge.members m WHERE NOT m.forgotten);
COMMENT ON VIEW converge_internal.sequence_columns IS
    'internal: columns of replicated tables that take their values from sequences';
CREATE FUNCTION converge.choices("table" regclass)
    RETURNS TABLE (code text, subject text, choice text, meaning text, command text, proven bool)
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'choices';
COMMENT ON FUNCTION converge.choices(regclass) IS
    'list the possible repairs for the quarantined rows, orphans and losses of a table, each with '
    'its command and when to choose it; changes nothing';
CREATE FUNCTION converge_internal.printed_choices("table" regclass, code text, subject text
    DEFAULT '',
    OUT proven text, OUT lines text)
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'printed_choices';
COMMENT ON FUNCTION converge_internal.printed_choices(regclass, text, text) IS
    'internal: the proven commands of a finding and its other choices, for the table''s owner';
COMMENT ON FUNCTION converge.restore(regclass, jsonb, jsonb) IS
    'insert a quarantined, lost or deleted row, with some values changed; returns its key';
CREATE FUNCTION converge.restore_with_references("table" regclass, key jsonb, changes jsonb,
    columns text[] DEFAULT '{}')
    RETURNS jsonb
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'restore';
COMMENT ON FUNCTION converge.restore_with_references(regclass, jsonb, jsonb, text[]) IS
    'like converge.restore(), and also update the listed columns, which have no foreign key';
CREATE FUNCTION converge.preview_restore("table" regclass, key jsonb, changes jsonb DEFAULT '{}',
    columns text[] DEFAULT '{}')
    RETURNS TABLE (relation regclass, action text, row_key jsonb, old_row jsonb, new_row jsonb)
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'preview_restore';
COMMENT ON FUNCTION converge.preview_restore(regclass, jsonb, jsonb, text[]) IS
    'list the rows that converge.restore() would change';
CREATE FUNCTION converge.preview_unite("table" regclass, key jsonb, columns text[] DEFAULT '{}')
    RETURNS TABLE (relation regclass, action text, row_key jsonb, old_row jsonb, new_row jsonb)
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'preview_unite';
COMMENT ON FUNCTION converge.preview_unite(regclass, jsonb, text[]) IS
    'list the rows that converge.unite() would change';
CREATE FUNCTION converge.undo_unite("table" regclass, key jsonb, changes jsonb DEFAULT '{}',
    columns text[] DEFAULT '{}')
    RETURNS TABLE (relation regclass, action text, row_key jsonb, old_row jsonb, new_row jsonb)
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'undo_unite';
COMMENT ON FUNCTION converge.undo_unite(regclass, jsonb, jsonb, text[]) IS
    'undo converge.unite(): insert the removed row with some values changed, and restore the '
    'references to it; or restore only the references in the listed columns';
SET LOCAL search_path = pg_catalog, pg_temp;
COMMENT ON FUNCTION converge.acknowledge(regclass, int8) IS
    'list the losses of a table, or of all your tables, and mark them as reviewed on this node and '
    'its peers, so that check() stops reporting them; "up_to" limits this to the losses up to that '
    'id';
CREATE OR REPLACE VIEW converge_internal.number_losses AS
    SELECT l.* FROM converge.loss_log l
    WHERE CASE WHEN pg_column_size(l.lost) + pg_column_size(l.kept) < 200
        THEN jsonb_typeof(l.lost) = 'number' AND jsonb_typeof(l.kept) = 'number' END;
COMMENT ON VIEW converge_internal.number_losses IS
    'internal: the losses in which two numbers have met';
CREATE OR REPLACE VIEW converge_internal.raised_numbers AS
    WITH columns AS (
        SELECT l.relid, l.column_name, max(l.strategy) AS strategy,
            bool_or(NOT l.acknowledged) AS is_open
        FROM converge_internal.number_losses l
        GROUP BY l.relid, l.column_name)
    SELECT c.relid, c.column_name, COALESCE(c.strategy, 'counter') AS strategy, c.is_open,
        c.strategy IS NOT DISTINCT FROM 'max' AS gives_numbers,
        EXISTS (SELECT FROM converge.strategies s
            WHERE s."table" = c.relid AND s.column_name = a.attname) AS has_strategy
    FROM columns c
        JOIN converge_internal.replicated_names r USING (relid)
        JOIN pg_attribute a ON a.attrelid = c.relid AND a.attname = c.column_name::name
    WHERE c.strategy IS NOT NULL
        OR c.column_name !~ '(^|_)u?id$|Id$'
            AND NOT EXISTS (SELECT FROM pg_constraint k WHERE k.conrelid = c.relid
                AND k.contype IN ('f', 'u', 'x') AND a.attnum = ANY (k.conkey))
            AND ((c.relid, c.column_name) IN (SELECT n.relid, n.name
                FROM converge_internal.rising_numbers n)
                OR EXISTS (SELECT FROM converge.peer_facts f
                    WHERE f.about -> 'rising' ? (r.name || '.' || quote_ident(c.column_name))));
COMMENT ON VIEW converge_internal.raised_numbers IS
    'internal: columns that may need "max" or "counter"';
CREATE OR REPLACE FUNCTION converge_internal.key_condition(key jsonb) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT string_agg(format('%I = %L', k.key, k.value), ' AND ') FROM jsonb_each_text($1) k
    $$;
COMMENT ON FUNCTION converge_internal.key_condition(jsonb) IS
    'internal: a key as the text of a condition';
CREATE OR REPLACE VIEW converge_internal.lost_numbers AS
    WITH writes AS (
        SELECT l.*, (CASE WHEN l.was_here THEN l.lost ELSE l.kept END)::numeric AS here,
            (CASE WHEN l.was_here THEN l.kept ELSE l.lost END)::numeric AS there
        FROM converge_internal.number_losses l
        WHERE l.key IS NOT NULL AND NOT l.acknowledged),
    meetings AS (
        SELECT relid, column_name, key, max(GREATEST(here, there)) AS highest,
            CASE WHEN bool_and(was_raised)
                THEN CASE WHEN bool_or(was_here) THEN max(here) ELSE max(there) END
                    - min(LEAST(here, there)) + 1 END AS missing
        FROM writes GROUP BY relid, column_name, key, stamp_here)
    SELECT relid, column_name, converge_internal.key_condition(key) AS condition,
        max(highest) AS highest,
        sum(missing) AS missing
    FROM meetings GROUP BY relid, column_name, key;
COMMENT ON VIEW converge_internal.lost_numbers IS
    'internal: what numbers should be after their conflicts';
CREATE OR REPLACE VIEW converge_internal.number_sources AS
    SELECT l.relid, l.column_name, l.key, converge_internal.key_condition(l.key) AS condition,
        l.numbered_relid, l.numbered_key, GREATEST(l.lost, l.kept)::numeric AS highest
    FROM converge_internal.number_losses l
        JOIN pg_attribute a ON a.attrelid = l.relid AND a.attname = l.column_name::name
    WHERE l.strategy = 'max' AND l.key IS NOT NULL;
COMMENT ON VIEW converge_internal.number_sources IS
    'internal: rows that hold the next number of something';
CREATE OR REPLACE VIEW converge_internal.lost_rows AS
    SELECT l.id, l.relid, l.kind, l.key, COALESCE(l.key, l.lost) AS identity, l.texts, l.lost_by,
        l.written_at, l.at, l.acknowledged
    FROM converge.loss_log l WHERE l.texts IS NOT NULL;
COMMENT ON VIEW converge_internal.lost_rows IS
    'internal: the losses that converge.restore() can undo';
CREATE VIEW converge_internal.collided_rows AS
    SELECT l.id, l.relid
    FROM converge.loss_log l
        JOIN converge_internal.drawn_sequences d ON d.relid = l.relid AND d.certain
        JOIN pg_attribute a ON a.attrelid = d.relid AND a.attnum = d.attnum
        JOIN (pg_class s JOIN pg_namespace n ON n.oid = s.relnamespace) ON s.oid = d.sequence
        JOIN pg_sequence q ON q.seqrelid = d.sequence
    WHERE l.kind = 'replaced'
        AND (abs(d.increment) = 1 AND NOT EXISTS (SELECT FROM converge.own_numbers)
                AND l.key -> a.attname::text BETWEEN SYMMETRIC to_jsonb(q.seqstart)
                    AND to_jsonb(pg_sequence_last_value(d.sequence))
            OR EXISTS (SELECT FROM converge.sequence_marks m
                WHERE m.sequence = format('"%s"."%s"', replace(n.nspname, '"', '""'),
                        replace(s.relname, '"', '""'))
                    AND m.kind IN ('drawn', 'reserved') AND l.key -> a.attname::text
                        BETWEEN SYMMETRIC to_jsonb(m.first) AND to_jsonb(m.last)
                GROUP BY m.share
                HAVING count(DISTINCT m.replica_id) > 1 AND bool_or(m.replica_id = l.lost_by)));
COMMENT ON VIEW converge_internal.collided_rows IS
    'internal: the replaced rows whose key two nodes have generated';
CREATE OR REPLACE VIEW converge_internal.numbering_columns AS
    SELECT l.relid, l.column_name AS name FROM converge.loss_log l WHERE l.numbered_relid <> 0;
COMMENT ON VIEW converge_internal.numbering_columns IS
    'internal: columns whose numbers were seen to go into a unique index of another table';
CREATE OR REPLACE VIEW converge_internal.conflicted_columns AS
    SELECT l.relid, l.name, l.conflicts, l.had_arrays, n.strategy, n.gives_numbers,
        CASE WHEN n.is_open
            THEN (converge_internal.printed_choices(l.relid, 'number_lost', l.name)).lines
            END AS updates
    FROM (SELECT "table"::oid AS relid, column_name AS name, count(*) AS conflicts,
                bool_or(jsonb_typeof(lost) = 'array') AS had_arrays
            FROM converge.losses WHERE column_name IS NOT NULL GROUP BY 1, 2) l
        LEFT JOIN converge_internal.raised_numbers n ON n.relid = l.relid
            AND n.column_name = l.name;
COMMENT ON VIEW converge_internal.conflicted_columns IS
    'internal: columns in which values were lost';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE FUNCTION converge_internal.statements() RETURNS SETOF text
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 100 AS 'MODULE_PATHNAME', 'statements';
COMMENT ON FUNCTION converge_internal.statements() IS
    'internal: what pg_stat_statements has recorded for this database, if it is installed';
CREATE OR REPLACE VIEW converge_internal.seen_statements AS
    SELECT s AS query FROM converge_internal.statements() s;
COMMENT ON VIEW converge_internal.seen_statements IS
    'internal: statements that were run in this database';
CREATE OR REPLACE VIEW converge_internal.seen_code AS
    SELECT p.prosrc AS code
    FROM pg_proc p
        JOIN pg_language l ON l.oid = p.prolang
        JOIN pg_namespace n ON n.oid = p.pronamespace
    WHERE l.lanname NOT IN ('c', 'internal')
        AND n.nspname NOT IN ('pg_catalog', 'information_schema', 'converge', 'converge_internal')
        AND NOT EXISTS (SELECT FROM pg_depend d
            WHERE d.classid = 'pg_proc'::regclass AND d.objid = p.oid AND d.deptype = 'e')
    UNION ALL
    SELECT s.query FROM converge_internal.seen_statements s;
COMMENT ON VIEW converge_internal.seen_code IS
    'internal: statements of the application, and its functions';
CREATE OR REPLACE VIEW converge_internal.seen_changes AS
    WITH updates AS (
        -- split each statement into its table, its assignments without spaces and casts, and the
        -- rest
        SELECT lower(btrim(substring(m[1], '("[^"]+"|[\w$]+)$'), '"')) AS relname,
            regexp_replace(lower(regexp_replace(m[2], '\m(?:where|from|returning)\M.*', '', 'i')),
                '["\s]|::\w+', '', 'g') AS assignments,
            substring(lower(m[2]), '\m(?:where|from|returning)\M.*') AS tail
        FROM converge_internal.seen_code c,
            unnest(ARRAY[
                '\mupdate\s+(?:only\s+)?((?:"[^"]+"|[\w.$])+)\s+(?:as\s+)?'
                    || '(?:(?!set\M)"?\w+"?\s+)?set\s+([^;]*)',
                '\minsert\s+into\s+((?:"[^"]+"|[\w.$])+)[^;]*\mdo\s+update\s+set\s+([^;]*)']) p,
            regexp_matches(c.code, p, 'gi') m
        WHERE m[1] !~ '^converge\.')
    SELECT u.relname, a[1] AS column_name, u.tail,
        CASE WHEN a[2] ~ (itself || '(,[\w$.]+\))?\)*[+]') THEN '+'
            WHEN a[2] ~ (itself || '(,[\w$.]+\))?\)*-') THEN '-'
            WHEN a[2] ~ (itself || '(,[^()]*\))?\)*\|\|') THEN '||'
            WHEN a[2] ~ concat('^\(*\w+\((\w+\.)*', a[1], '\M') THEN substring(a[2], '\w+')
            ELSE '=' END AS how
    FROM updates u,
        -- a[1] is the column and a[2] its new value; "itself" matches a value that begins with it
        regexp_matches(u.assignments, '(\w+)=((?:[^=](?!\w*=))*)', 'g') a,
        concat('^\(*(coalesce\()?(\w+\.)*', a[1], '\M') itself;
COMMENT ON VIEW converge_internal.seen_changes IS 'internal: how the application changes columns';
CREATE OR REPLACE VIEW converge_internal.judged_tables AS
    SELECT c.oid AS relid, c.relname, c.relnamespace, r."table" IS NOT NULL AS replicated,
        CASE WHEN r."table" IS NOT NULL THEN r.key::oid ELSE (
            SELECT i.indexrelid FROM pg_index i
            WHERE i.indrelid = c.oid AND (i.indisprimary
                OR i.indisunique AND i.indimmediate AND i.indisvalid AND i.indpred IS NULL
                    AND i.indnkeyatts = (SELECT count(*) FROM pg_attribute a
                        WHERE a.attrelid = c.oid AND a.attnotnull AND a.attgenerated = ''
                            AND a.attnum = ANY ((i.indkey::int2[])[0:i.indnkeyatts - 1])))
            ORDER BY i.indisprimary DESC, i.indisreplident DESC, i.indnkeyatts, i.indkey::int2[],
                i.indexrelid
            LIMIT 1) END AS key,
        c.oid::regclass AS "table", c.relkind, r.on_delete, r.granularity,
        -- once some tables are replicated, the others are probably meant to be local
        r."table" IS NOT NULL OR NOT EXISTS (SELECT FROM converge.tables) AS is_meant
    FROM pg_class c
        JOIN pg_namespace n ON n.oid = c.relnamespace
        LEFT JOIN converge.tables r ON r."table" = c.oid
    WHERE c.relkind IN ('r', 'p') AND c.relpersistence = 'p' AND NOT c.relispartition
        AND n.nspname NOT IN ('pg_catalog', 'information_schema', 'converge', 'converge_internal')
        AND NOT EXISTS (SELECT FROM pg_depend d
            WHERE d.classid = 'pg_class'::regclass AND d.objid = c.oid AND d.deptype = 'e')
        -- leave out the routers of shards
        AND NOT EXISTS (SELECT FROM pg_partitioned_table p
            JOIN pg_opclass o ON o.oid = p.partclass[0] AND o.opcname ~ '^shard_'
            JOIN pg_namespace s ON s.oid = o.opcnamespace AND s.nspname = 'converge'
            WHERE p.partrelid = c.oid);
COMMENT ON VIEW converge_internal.judged_tables IS
    'internal: tables that are or could be replicated';
CREATE OR REPLACE VIEW converge_internal.refused_tables AS
    SELECT j.relid, o.message, concat_ws(' ', o.detail, o.hint) AS hint
    FROM converge_internal.judged_tables j, converge.obstacles(ARRAY[j."table"]) o
    WHERE o.refused;
COMMENT ON VIEW converge_internal.refused_tables IS
    'internal: tables that replicate() would refuse';
CREATE OR REPLACE VIEW converge_internal.judged_columns AS
    SELECT a.attrelid AS relid, a.attnum::int4 AS attnum, a.attname::text AS name,
        quote_ident(a.attname) AS quoted, t.typname, t.typcategory, t.typbasetype, a.atttypid,
        pg_get_expr(d.adbin, d.adrelid) AS value_default,
        EXISTS (SELECT FROM pg_index i
            WHERE i.indexrelid = j.key AND a.attnum = ANY (i.indkey)) AS in_key,
        EXISTS (SELECT FROM pg_constraint k
            WHERE k.conrelid = a.attrelid AND k.contype IN ('f', 'u', 'x')
                AND a.attnum = ANY (k.conkey)) AS tied,
        EXISTS (SELECT FROM pg_constraint k
            WHERE k.conrelid = a.attrelid AND k.contype = 'c' AND k.conkey = ARRAY[a.attnum]
                AND pg_get_constraintdef(k.oid) ~ '>=? ') AS bounded,
        j."table", j.relname, j.replicated, t.typnamespace, a.attidentity, a.attnotnull,
        COALESCE(NULLIF(t.typbasetype, 0), a.atttypid)::regtype AS base_type,
        -- the column is merged together with other columns
        COALESCE(j.granularity = 'row', false)
            OR EXISTS (SELECT FROM pg_constraint k
                WHERE k.conrelid = a.attrelid AND k.contype = 'c' AND a.attnum = ANY (k.conkey)
                    AND cardinality(k.conkey) > 1)
            OR EXISTS (SELECT FROM pg_partitioned_table p
                WHERE p.partrelid = a.attrelid AND a.attnum = ANY (p.partattrs)) AS is_grouped,
        -- a view, policy, trigger or the like keeps its type from being changed
        EXISTS (SELECT FROM pg_depend u
            WHERE u.refclassid = 'pg_class'::regclass AND u.refobjid = a.attrelid
                AND u.refobjsubid = a.attnum AND u.deptype = 'n'
                AND u.classid <> 'pg_constraint'::regclass AND NOT EXISTS (
                    SELECT FROM pg_trigger g JOIN pg_proc p ON p.oid = g.tgfoid
                    WHERE g.oid = u.objid AND p.proname = 'lo_manage')) AS has_dependents
    FROM converge_internal.judged_tables j
        JOIN pg_attribute a ON a.attrelid = j.relid
        JOIN pg_type t ON t.oid = a.atttypid
        LEFT JOIN pg_attrdef d ON d.adrelid = a.attrelid AND d.adnum = a.attnum
    WHERE a.attnum > 0 AND NOT a.attisdropped AND a.attname <> '_converge' AND a.attgenerated = '';
COMMENT ON VIEW converge_internal.judged_columns IS
    'internal: the columns of converge_internal.judged_tables';
CREATE OR REPLACE VIEW converge_internal.judged_indexes AS
    SELECT j.relid, j."table", j.on_delete, j.granularity, i.indexrelid, x.relname AS name,
        i.indisunique, i.indisexclusion, i.indnkeyatts, i.indkey::int2[] AS attnums,
        i.indexprs IS NOT NULL AS has_expression, i.indnullsnotdistinct,
        i.indexrelid IS NOT DISTINCT FROM j.key AS is_key, c.names, c.quoted,
        c.n = i.indnatts AS is_plain
    FROM converge_internal.judged_tables j
        JOIN pg_index i ON i.indrelid = j.relid
        JOIN pg_class x ON x.oid = i.indexrelid,
        LATERAL (SELECT string_agg(a.attname, ', ' ORDER BY k.place) AS names,
                string_agg(quote_ident(a.attname), ', ' ORDER BY k.place) AS quoted,
                count(*) FILTER (WHERE a.attgenerated = '') AS n
            FROM unnest(i.indkey::int2[]) WITH ORDINALITY k (attnum, place)
                JOIN pg_attribute a ON a.attrelid = j.relid AND a.attnum = k.attnum) c
    WHERE i.indisvalid
        -- leave out the index by which we find the rows of a table without a key
        AND i.indexrelid NOT IN (SELECT r.key_index FROM converge.replicated r
            WHERE r.relid = j.relid AND j.key IS NULL);
COMMENT ON VIEW converge_internal.judged_indexes IS
    'internal: the indexes of converge_internal.judged_tables';
CREATE OR REPLACE VIEW converge_internal.local_constraints AS
    SELECT i.*,
        -- the command for a trigger that allows writes to these columns only on this node
        CASE WHEN current_setting('converge.node_name', true) <> '' THEN
            format('CREATE TRIGGER %I BEFORE INSERT OR UPDATE%s ON %s '
                    || 'FOR EACH ROW EXECUTE FUNCTION converge.only_at(%L);', i.name,
                CASE WHEN i.is_plain AND NOT i.indnullsnotdistinct THEN ' OF ' || i.quoted END,
                i."table", current_setting('converge.node_name', true)) END AS only_at
    FROM converge_internal.judged_indexes i
    WHERE (i.indisunique OR i.indisexclusion) AND NOT i.is_key
        AND NOT EXISTS (SELECT FROM converge.guards g
            WHERE g.index_name::name = i.name AND parse_ident(g.table_name)
                = (pg_identify_object_as_address('pg_class'::regclass, i.relid, 0)).object_names)
        AND NOT EXISTS (SELECT FROM pg_trigger g JOIN pg_proc p ON p.oid = g.tgfoid
            WHERE g.tgrelid = i.relid AND p.proname = 'only_at' AND g.tgenabled IN ('O', 'A')
                -- for each row, before INSERT and UPDATE, of these columns at least
                AND g.tgtype & 23 = 23 AND g.tgqual IS NULL
                AND (g.tgattr::text = ''
                    OR NOT i.indnullsnotdistinct AND g.tgattr::int2[] @> i.attnums));
COMMENT ON VIEW converge_internal.local_constraints IS
    'internal: constraints that each node checks only locally';
CREATE OR REPLACE VIEW converge_internal.judged_triggers AS
    SELECT j.relid, j."table", g.tgname AS name, g.tgtype & 1 = 1 AS is_for_rows,
        g.tgenabled = 'O' AS is_local, g.tgenabled IN ('A', 'R') AS is_replica, p.prosrc AS code
    FROM converge_internal.judged_tables j
        JOIN pg_trigger g ON g.tgrelid = j.relid
        JOIN pg_proc p ON p.oid = g.tgfoid
    WHERE NOT g.tgisinternal AND g.tgname !~ '^(~~|!)converge_';
COMMENT ON VIEW converge_internal.judged_triggers IS 'internal: the triggers of the application';
CREATE OR REPLACE VIEW converge_internal.number_tables AS
    SELECT c.relid, c.attnum, c.name, c.quoted, j.relnamespace, j."table", j.replicated, j.is_meant
    FROM converge_internal.judged_columns c JOIN converge_internal.judged_tables j
        ON j.relid = c.relid
    WHERE c.atttypid::regtype IN ('int4'::regtype, 'int8'::regtype, 'numeric'::regtype)
        AND NOT c.tied
        AND (c.relid, c.name) NOT IN (SELECT n.relid, n.name
            FROM converge_internal.numbering_columns n)
        AND (c.name ~* ('^(next_?(id|val|value|hi|hi_value|no|nr|num|number|key|seq)'
                    || '|seq(uence)?_(id|count|value|next_hi_value))$')
                AND (SELECT count(*) FROM converge_internal.judged_columns o
                    WHERE o.relid = c.relid) <= 4
            OR (lower(j.relname), lower(c.name)) IN (
                SELECT s.relname, s.column_name FROM converge_internal.seen_changes s
                WHERE s.how = '+' AND s.tail ~ concat('\mreturning\M.*\m', s.column_name, '\M')));
COMMENT ON VIEW converge_internal.number_tables IS 'internal: columns that hold the next id';
CREATE OR REPLACE VIEW converge_internal.column_writes AS
    WITH updated AS (
        SELECT c.relid, c.attnum, array_agg(DISTINCT s.how) AS how
        FROM converge_internal.judged_columns c
            JOIN (SELECT DISTINCT * FROM converge_internal.seen_changes s) s
                ON s.relname = lower(c.relname) AND s.column_name = lower(c.name)
        -- n = n + 1 for a range of rows renumbers them, and is no counter
        WHERE s.tail IS NULL OR s.tail !~ '\mwhere\M' OR s.tail !~ '[<>]'
            OR EXISTS (SELECT FROM converge_internal.judged_columns k WHERE k.relid = c.relid
                AND k.in_key
                AND s.tail ~ concat('\m', regexp_replace(lower(k.name), '\W', '.', 'g'),
                    '\M"?\s*='))
        GROUP BY c.relid, c.attnum)
    SELECT c.*, COALESCE(u.how, '{}') AS how, COALESCE(o.conflicts, 0) AS conflicts, o.had_arrays
    FROM converge_internal.judged_columns c
        LEFT JOIN updated u ON u.relid = c.relid AND u.attnum = c.attnum
        LEFT JOIN converge_internal.conflicted_columns o ON o.relid = c.relid AND o.name = c.name
    WHERE (u.how IS NOT NULL OR o.conflicts > 0) AND NOT c.in_key AND NOT c.tied
        AND c.typnamespace::regnamespace::text <> 'converge'
        AND c.relid NOT IN (SELECT n.relid FROM converge_internal.number_tables n)
        AND NOT EXISTS (SELECT FROM converge.strategies s
            WHERE s."table" = c.relid AND s.column_name::text = c.name);
COMMENT ON VIEW converge_internal.column_writes IS
    'internal: how columns without a strategy are written';
CREATE OR REPLACE VIEW converge_internal.column_meanings AS
    SELECT c.*, CASE WHEN c.conflicts > 0 THEN 1 ELSE 2 END AS severity,
        NULLIF(c.conflicts, 0) || CASE c.conflicts WHEN 1 THEN ' conflict' ELSE ' conflicts' END
            || ' so far' AS detail,
        CASE WHEN c.typname IN ('int2', 'int4', 'int8') AND c.bounded AND '-' = ANY (c.how)
                THEN 'bounded'
            WHEN o.gives_numbers THEN 'max'
            WHEN c.typcategory = 'N' AND c.how && '{+,-}' THEN 'counter'
            WHEN c.how && '{greatest}' THEN 'max'
            WHEN c.how && '{least}' THEN 'min'
            WHEN c.typcategory = 'A' AND c.how && '{||,array_append,array_prepend,array_cat}'
                THEN CASE WHEN c.how && '{array_remove}' THEN 'list' ELSE 'union' END
            WHEN c.typname = 'jsonb' AND (c.how && '{||,jsonb_set,jsonb_insert}' OR c.conflicts > 0)
                THEN CASE WHEN c.had_arrays OR c.value_default ~ '^''\[' OR EXISTS (
                        SELECT FROM pg_stats t
                        WHERE t.tablename = c.relname AND t.attname::text = c.name
                            AND format('%I.%I', t.schemaname, t.tablename) = c."table"::text
                            AND t.most_common_vals::text ~ '^\{"?\[')
                    THEN 'list' ELSE 'jsonb_merge' END
            WHEN c.typcategory = 'S' AND c.how && '{||,concat}' THEN 'list'
            WHEN c.conflicts > 0 THEN COALESCE(o.strategy, 'siblings') END AS meaning,
        o.updates
    FROM converge_internal.column_writes c
        LEFT JOIN converge_internal.conflicted_columns o ON o.relid = c.relid AND o.name = c.name;
COMMENT ON VIEW converge_internal.column_meanings IS 'internal: how columns should be merged';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE VIEW converge_internal.row_advice AS
    SELECT r.relid, r.severity, a.attnum::int4, r.column_name COLLATE "C" AS column_name,
        r.finding, concat_ws(' -- ', r.command, regexp_replace(r.hint, '[\r\n]', E'\n-- ', 'g'))
            COLLATE "C" AS suggestion
    FROM (
    SELECT 'id_table'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, n.relid, n.name AS column_name,
            'column holds the next id, so two nodes generate the same ids and their rows are merged'
                AS finding,
            NULL AS detail,
            concat('Check whether the application takes its ids from this column. If so, keep the table '
                    || 'local on every node, and give each node its own range: add 100000000 to the value '
                    || 'on the second node, 200000000 on the third, and so on.',
                CASE WHEN n.replicated THEN format(
                    E'\nIf ids come from this column, stop replicating the table:\n'
                        || E'SELECT converge.unreplicate(%L);\nIf they do not, leave the table as it is.',
                    n."table") END) AS hint,
            format('SELECT * FROM %s LIMIT 10;', n."table") AS command
        FROM converge_internal.number_tables n
        WHERE n.is_meant) q
    UNION ALL SELECT 'id_from_local_state'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, c.relid, c.name AS column_name,
            'value is computed from max() or a transaction id, so two nodes generate the same one'
                AS finding,
            NULL AS detail,
            concat('Check whether the application only needs the numbers to be unique. If so, take the '
                    || 'value from a sequence instead, on every node and in the application.',
                CASE WHEN c.typname IN ('int2', 'int4', 'int8') AND c.attnotnull AND c.attidentity = '' THEN
                    format(E'\nIf unique numbers are enough, make the column an identity column:\n'
                            || 'ALTER TABLE %1$s ALTER %2$I DROP DEFAULT, '
                            || 'ALTER %2$I ADD GENERATED BY DEFAULT AS IDENTITY; '
                            || 'SELECT setval(pg_get_serial_sequence(%1$L, %2$L), greatest(max(%2$I), 1)) '
                            || 'FROM %1$s;', c."table", c.name)
                    || E'\nIf the numbers must have no gaps, write this table on one node only.' END)
                AS hint,
            format('SELECT %s FROM %s LIMIT 10;', c.quoted, c."table") AS command
        FROM converge_internal.judged_columns c
        WHERE EXISTS (SELECT FROM converge_internal.value_code v
                WHERE v.relid = c.relid AND v.attnum = c.attnum
                    AND v.code ~* '\m(txid_current|pg_current_xact_id)\M')
            OR (lower(c.relname), lower(c.name)) IN (
                SELECT lower(btrim(substring(m[2], '("[^"]+"|[\w$]+)$'), '"')), lower(m[1])
                FROM converge_internal.seen_code s, regexp_matches(s.code,
                    '\mmax\s*\(\s*(?:[\w"]+\.)*"?(\w+)"?\s*\)[\s,)$\w]*\+\s*[$\w]+\s*\)?\s*'
                        || '(?:as\s+\w+\s*|into\s+[\w."]+\s*)?from\s+((?:"[^"]+"|[\w.$])+)', 'gi') m)) q
    UNION ALL SELECT 'large_object_column'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, c.relid, c.name AS column_name,
            'column refers to large objects, which are not replicated' AS finding,
            NULL AS detail,
            concat('Check whether the values are OIDs of large objects. If so, convert the column to bytea '
                    || 'on every node, while the table is not replicated.',
                CASE WHEN NOT c.has_dependents AND c.value_default IS NULL THEN concat(
                    E'\nIf the values are large objects, replace them by their contents:\n',
                    (SELECT string_agg(format('DROP TRIGGER %I ON %s; ', g.tgname, c."table"), '')
                        FROM pg_trigger g JOIN pg_proc p ON p.oid = g.tgfoid
                        WHERE g.tgrelid = c.relid AND p.proname = 'lo_manage'
                            AND encode(g.tgargs, 'escape') = c.name || '\000'),
                    format('ALTER TABLE %s ALTER %2$s TYPE bytea USING lo_get(%2$s);', c."table", c.quoted),
                    E'\nIf they are other OIDs, remember that these differ from node to node.') END)
                AS hint,
            format('SELECT c.%1$s, m.oid IS NOT NULL AS is_large_object FROM %2$s c '
                || 'LEFT JOIN pg_largeobject_metadata m ON m.oid = c.%1$s LIMIT 10;', c.quoted, c."table")
                AS command
        FROM converge_internal.judged_columns c
        WHERE c.base_type = 'oid'::regtype OR c.typname = 'lo') q
    ) r JOIN pg_attribute a ON a.attrelid = r.relid AND a.attname = r.column_name::name;
COMMENT ON VIEW converge_internal.row_advice IS
    'internal: columns that are unsafe with several nodes';
CREATE OR REPLACE VIEW converge_internal.current_advice AS
    SELECT r.code, r.severity, r.relid, r.column_name, r.finding, r.detail,
        regexp_replace(r.hint, '[\r\n]', E'\n-- ', 'g') AS hint, r.command,
        concat(r.finding, ': ' || r.detail) AS full_finding,
        COALESCE(r.relid::regclass::text
            || COALESCE(' (' || COALESCE(r.column_name, r.detail) || ')', ''), r.detail) AS place
    FROM (
    SELECT 'unique_constraint'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, i.relid, i.names AS column_name,
            'two nodes can write the same unique value, and the later row is quarantined' AS finding,
            CASE WHEN i.has_expression THEN i.name END AS detail,
            'To prevent this, restrict writes to one node with a converge.only_at() trigger on every '
                || 'node, or use converge.unique_everywhere(), which needs voters and on_delete => '
                || '''delete_wins''. Generated values can come from converge.next_id() instead.' AS hint,
            CASE WHEN i.on_delete = 'delete_wins' AND i.granularity = 'column' AND i.indnkeyatts = 1
                    AND EXISTS (SELECT FROM converge.nodes n WHERE n.voter)
                    AND EXISTS (SELECT FROM pg_attribute a
                            JOIN pg_type t ON t.oid = a.atttypid
                            LEFT JOIN pg_collation o ON o.oid = a.attcollation
                        WHERE a.attrelid = i.indexrelid AND o.collisdeterministic IS NOT FALSE
                            AND t.typname IN ('text', 'varchar', 'int2', 'int4', 'int8', 'uuid', 'date'))
                THEN format('SELECT converge.unique_everywhere(%L);', i.indexrelid::regclass)
                ELSE i.only_at END AS command
        FROM converge_internal.local_constraints i
        WHERE i.indisunique
            AND NOT EXISTS (SELECT FROM converge_internal.judged_columns c
                WHERE c.relid = i.relid AND c.attnum = ANY (i.attnums[0:i.indnkeyatts - 1])
                    AND (c.typname = 'uuid' AND i.indnkeyatts = 1
                        OR c.value_default ~ 'next_id\(|uuid\w*\('
                        OR (c.relid, c.attnum) IN (
                            SELECT s.relid, s.attnum FROM converge_internal.drawn_sequences s)))
            AND NOT (i.is_plain AND i.attnums <@ ARRAY(SELECT unnest(k.conkey) FROM pg_constraint k
                WHERE k.conrelid = i.relid AND k.contype = 'f'))) q
    UNION ALL SELECT 'exclusion_constraint'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, i.relid, i.names AS column_name,
            'two nodes can write rows that exclude each other, and the later row is quarantined' AS finding,
            CASE WHEN i.has_expression THEN i.name END AS detail,
            'To prevent this, restrict writes to one node with a converge.only_at() trigger on every node.'
                AS hint,
            i.only_at AS command
        FROM converge_internal.local_constraints i
        WHERE NOT i.indisunique) q
    UNION ALL SELECT 'foreign_key'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 3 AS severity, j.relid,
            (SELECT string_agg(a.attname, ', ' ORDER BY a.attnum) FROM pg_attribute a
                WHERE a.attrelid = j.relid AND a.attnum = ANY (k.conkey)) AS column_name,
            'one node can delete a parent row while another adds a child row' AS finding,
            NULL AS detail,
            'The child row is then an orphan, which converge.orphans() lists. To prevent orphans, see '
                || '"Rows without a parent" in docs/operations/conflicts.md.' AS hint,
            NULL AS command
        FROM converge_internal.judged_tables j
            JOIN pg_constraint k ON k.conrelid = j.relid AND k.contype = 'f' AND k.conparentid = 0
            LEFT JOIN converge.tables parent ON parent."table" = k.confrelid
        WHERE parent.on_delete IS DISTINCT FROM 'update_wins') q
    UNION ALL SELECT 'queue'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, j.relid, NULL AS column_name,
            'table looks like a job queue, and workers on two nodes can take the same job' AS finding,
            NULL AS detail,
            'Row locks are local to a node. Run the workers only on the node that holds a '
                || 'converge.lease(): see docs/applications/queues.md.' AS hint,
            NULL AS command
        FROM converge_internal.judged_tables j
        WHERE (SELECT bool_or(a.attname
                    ~* '^(lock(ed)?_?(by|at|until|token|id)|(attempted|picked|claimed)_by|reserved_at)$')
                    AND bool_or(a.attname
                        ~* '^((run|scheduled)_at|(max_)?attempts|priority|queue(_name)?|retry_?count)$')
                FROM pg_attribute a WHERE a.attrelid = j.relid)
            OR lower(j.relname) IN (SELECT lower(btrim(substring(m[1], '("[^"]+"|[\w$]+)$'), '"'))
                FROM converge_internal.seen_code s, regexp_matches(s.code,
                    '\mfrom\s+(?:only\s+)?((?:"[^"]+"|[\w.$])+)[^;]*\mskip\s+locked', 'gi') m)) q
    UNION ALL SELECT 'advisory_locks'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, NULL::oid AS relid, NULL AS column_name,
            'application takes advisory locks, which are local to a node' AS finding,
            NULL AS detail,
            'For a lock across all nodes, use converge.lease(): see docs/applications/queues.md.' AS hint,
            NULL AS command
        WHERE EXISTS (SELECT FROM converge_internal.seen_code s
            WHERE s.code ~* '\mpg_(try_)?advisory_(xact_)?lock\M')) q
    UNION ALL SELECT 'id_from_id_table'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 1 AS severity, c.relid, c.name AS column_name,
            'key has no default, and may come from a table of next ids' AS finding,
            string_agg(DISTINCT n."table"::text, ', ') AS detail,
            'If the ids come from that table, do not replicate it, and give each node its own range of ids.'
                AS hint,
            NULL AS command
        FROM converge_internal.judged_columns c
            JOIN converge_internal.judged_tables j ON j.relid = c.relid
            JOIN pg_index i ON i.indexrelid = j.key AND i.indnkeyatts = 1
            JOIN converge_internal.number_tables n ON n.relnamespace = j.relnamespace AND n.relid <> c.relid
        WHERE c.in_key AND NOT c.tied AND c.value_default IS NULL AND c.typname IN ('int4', 'int8')
            AND (n.replicated OR NOT j.replicated)
            AND (c.relid, c.attnum) NOT IN (SELECT s.relid, s.attnum
                FROM converge_internal.drawn_sequences s)
        GROUP BY c.relid, c.name) q
    UNION ALL SELECT 'shared_sequence'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 1 AS severity, c.relid, c.name AS column_name,
            'sequence generates the same values on every node' AS finding,
            NULL AS detail,
            CASE WHEN EXISTS (SELECT FROM converge.own_numbers)
                THEN 'Once the table is replicated, each node generates different values.'
                ELSE 'Rows with equal keys are merged. converge.create_group() gives each node a '
                    || 'sequence offset; for manually configured nodes, converge.check() prints the '
                    || 'command.'
                END AS hint,
            NULL AS command
        FROM converge_internal.judged_columns c
        WHERE (c.relid, c.attnum) IN (
            SELECT s.relid, s.attnum FROM converge_internal.drawn_sequences s WHERE abs(s.increment) = 1)
            AND current_setting('converge.node_name', true) <> '') q
    UNION ALL SELECT 'sequence_in_blocks'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 1 AS severity, c.relid, c.name AS column_name,
            'sequence allocates blocks of ids, and the same ones on every node' AS finding,
            format('%s increments by %s', s.sequence::regclass, s.increment) AS detail,
            'The nodes allocate different blocks once they have sequence offsets.' AS hint,
            NULL AS command
        FROM converge_internal.judged_columns c
            JOIN converge_internal.drawn_sequences s ON s.relid = c.relid AND s.attnum = c.attnum
        WHERE NOT s.certain AND abs(s.increment) <> 1 AND NOT EXISTS (SELECT FROM converge.own_numbers)
            AND current_setting('converge.node_name', true) <> '') q
    UNION ALL SELECT 'loose_sequence'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, NULL::oid AS relid, NULL AS column_name,
            'sequence that belongs to no column generates the same values on every node' AS finding,
            s.sequence::regclass AS detail,
            'Each node generates different values once it has a sequence offset, and a table in the '
                || 'sequence''s schema is replicated.' AS hint,
            NULL AS command
        FROM converge_internal.loose_sequences s JOIN pg_sequence q ON q.seqrelid = s.sequence
            AND NOT q.seqcycle
        WHERE abs(s.increment) = 1
            AND s.schema IN (SELECT j.relnamespace FROM converge_internal.judged_tables j)
            AND current_setting('converge.node_name', true) <> '') q
    UNION ALL SELECT 'rows_replaced'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, j.relid, NULL AS column_name,
            'rows are deleted and inserted under new ids, so a row that two nodes replace is duplicated'
                AS finding,
            (SELECT format('natural key may be (%s)', i.quoted) FROM converge_internal.judged_indexes i
                WHERE i.relid = j.relid AND NOT i.indisunique AND i.is_plain
                ORDER BY i.indnkeyatts DESC, i.indexrelid LIMIT 1) AS detail,
            'If the rows have a natural key, create a unique index on it on every node.' AS hint,
            NULL AS command
        FROM converge_internal.judged_tables j JOIN pg_stat_all_tables t ON t.relid = j.relid
        WHERE t.n_tup_del > 1 AND t.n_tup_del * 5 >= t.n_tup_ins
            AND j.key IN (SELECT i.indexrelid FROM converge_internal.drawn_sequences s
                JOIN pg_index i ON i.indrelid = s.relid AND i.indkey[0] = s.attnum)
            AND NOT EXISTS (SELECT FROM pg_index i
                WHERE i.indrelid = j.relid AND i.indisunique AND i.indexrelid <> j.key)) q
    UNION ALL SELECT 'deferrable_key'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, j.relid, NULL AS column_name,
            'table cannot be replicated because its primary key is deferrable' AS finding,
            NULL AS detail,
            'Make the key NOT DEFERRABLE, or keep the table local.' AS hint,
            format('ALTER TABLE %s DROP CONSTRAINT %2$I, ADD CONSTRAINT %2$I %3$s;', j."table", k.conname,
                regexp_replace(pg_get_constraintdef(k.oid), ' DEFERRABLE( INITIALLY DEFERRED)?$', ''))
                AS command
        FROM converge_internal.judged_tables j JOIN pg_constraint k ON k.conrelid = j.relid
        WHERE k.contype = 'p' AND k.condeferrable AND NOT j.replicated) q
    UNION ALL SELECT 'table_refused'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, r.relid, NULL AS column_name,
            'table cannot be replicated' AS finding,
            r.message AS detail,
            translate(concat_ws(' ', NULLIF(r.hint, ''), 'Change the table, or keep it local.'),
                E'\r\n', '  ') AS hint,
            NULL AS command
        FROM converge_internal.refused_tables r
        WHERE NOT EXISTS (SELECT FROM pg_constraint k
            WHERE k.conrelid = r.relid AND k.contype = 'p' AND k.condeferrable)) q
    UNION ALL SELECT 'no_key'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 1 AS severity, j.relid, NULL AS column_name,
            'table has no key, so it needs a column "_converge", which SELECT * shows' AS finding,
            NULL AS detail,
            'The column also changes the results of DISTINCT *, EXCEPT and NATURAL JOIN. '
                || 'Give the table a primary key on every node.' AS hint,
            CASE WHEN j.relkind = 'r' THEN
                format('ALTER TABLE %s ADD COLUMN %I uuid PRIMARY KEY DEFAULT gen_random_uuid();',
                    j."table", (SELECT n FROM unnest('{id,row_id,row_key,row_uuid}'::name[]) n
                        WHERE n NOT IN (SELECT a.attname FROM pg_attribute a WHERE a.attrelid = j.relid)
                        UNION ALL SELECT 'converge_row_id' LIMIT 1)) END AS command
        FROM converge_internal.judged_tables j
        WHERE j.key IS NULL
            AND NOT EXISTS (SELECT FROM pg_index i WHERE i.indrelid = j.relid AND i.indisprimary)) q
    UNION ALL SELECT 'inheritance'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, j.relid, NULL AS column_name,
            'table has inheritance children, which are not replicated with it' AS finding,
            string_agg(i.inhrelid::regclass::text, ', ' ORDER BY i.inhrelid::regclass::text) AS detail,
            'Replicate each child too, or queries on the parent return different rows on each node.'
                AS hint,
            NULL AS command
        FROM converge_internal.judged_tables j JOIN pg_inherits i ON i.inhparent = j.relid
        WHERE j.relkind = 'r' AND j.is_meant
            AND NOT EXISTS (SELECT FROM converge.tables c WHERE c."table" = i.inhrelid)
        GROUP BY j.relid) q
    UNION ALL SELECT 'two_phase_commit'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 1 AS severity, NULL::oid AS relid, NULL AS column_name,
            'two-phase commit is enabled, but transactions that write to replicated tables cannot be '
                || 'prepared' AS finding,
            NULL AS detail,
            'Do not replicate tables that are written with two-phase commit, as with XA.' AS hint,
            NULL AS command
        WHERE current_setting('max_prepared_transactions') <> '0') q
    UNION ALL SELECT 'large_objects'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, NULL::oid AS relid, NULL AS column_name,
            'database has large objects, which are not replicated' AS finding,
            NULL AS detail,
            'Keep their contents in columns of type bytea.' AS hint,
            NULL AS command
        WHERE EXISTS (SELECT FROM pg_largeobject_metadata)
            AND NOT EXISTS (SELECT FROM converge_internal.judged_columns c
                WHERE c.base_type = 'oid'::regtype)) q
    UNION ALL SELECT 'statements_unknown'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 4 AS severity, NULL::oid AS relid, NULL AS column_name,
            'the application''s queries are unknown, so this advice may miss columns used as counters or '
                || 'lists' AS finding,
            NULL AS detail,
            'Install the extension pg_stat_statements, let it record the queries for a day, and then ask '
                || 'for advice again.' AS hint,
            NULL AS command
        WHERE NOT EXISTS (SELECT FROM converge_internal.seen_statements)) q
    UNION ALL SELECT 'needs_strategy'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT c.severity, c.relid, c.name AS column_name, s.finding, c.detail,
            concat(CASE WHEN c.meaning = 'counter' AND '=' = ANY (c.how)
                    THEN 'The application also assigns values to the column directly; make it a counter '
                        || 'only if no two nodes do that at the same time. ' END,
                format('The column probably needs the strategy "%s", but that depends on what it is used '
                    || 'for. ', c.meaning),
                'See docs/applications/strategies.md, and choose with converge.set_strategy()',
                CASE WHEN NOT c.replicated THEN ' once the table is replicated' END, '.',
                COALESCE(c.updates, (
                    SELECT string_agg(format(E'\nIf %s:\nSELECT converge.set_strategy(%L, %L, %L);',
                        o.premise, c."table", c.name, o.strategy), ''
                        ORDER BY o.strategy <> c.meaning, o.place)
                    FROM (VALUES (1, 'counter', 'concurrent changes should add up'),
                        (2, 'max', 'the column issues numbers, or the highest value should win'),
                        (3, 'min', 'the lowest value should win'),
                        (4, 'union', 'the elements that both nodes add should stay'),
                        (5, 'jsonb_merge', 'changes to different keys should both stay'),
                        (6, 'siblings', 'both values should be kept until somebody decides'),
                        (7, 'lww', 'the later write should simply win')) o (place, strategy, premise)
                    WHERE c.replicated AND (NOT c.is_grouped OR c.meaning = 'siblings')
                        AND (o.strategy IN (c.meaning, 'lww')
                            OR o.place <= 2 AND c.typcategory = 'N' AND NOT c.is_grouped)
                        AND (o.strategy <> 'counter'
                            OR c.base_type = ANY ('{int2,int4,int8,numeric,float8}'::regtype[])))))
                AS hint,
            format('SELECT %s FROM %s LIMIT 10;', c.quoted, c."table") AS command
        FROM converge_internal.column_meanings c JOIN (VALUES
            ('counter', 'column looks like a counter, and one of two concurrent changes is lost'),
            ('max', 'column looks like a maximum, and a larger value is lost to a later write'),
            ('min', 'column looks like a minimum, and a smaller value is lost to a later write'),
            ('union', 'array is appended to, and one of two concurrent additions is lost'),
            ('jsonb_merge', 'document is changed in parts, and one of two concurrent changes is lost'),
            ('siblings', 'column was written by two nodes at once, and the earlier value is lost')
            ) s (meaning, finding) ON s.meaning = c.meaning) q
    UNION ALL SELECT 'bounded_counter'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT c.severity, c.relid, c.name AS column_name,
            'column is counted down to a limit, and two nodes can both take the last unit' AS finding,
            c.detail,
            concat('The type converge.bcounter enforces such a limit across all nodes: see '
                    || 'docs/applications/types.md.',
                CASE WHEN NOT c.has_dependents AND current_setting('converge.node_name', true) <> '' THEN
                    format(E'\nIf the limit must hold, change the type on every node:\nALTER TABLE %s '
                            || '%sALTER COLUMN %3$s TYPE converge.bcounter USING %3$s::converge.bcounter;',
                        c."table", CASE WHEN c.value_default IS NOT NULL
                            THEN format('ALTER COLUMN %s DROP DEFAULT, ', c.quoted) END, c.quoted)
                    || E'\nIf only one node decrements the column, leave it as it is.' END) AS hint,
            format('SELECT %s FROM %s LIMIT 10;', c.quoted, c."table") AS command
        FROM converge_internal.column_meanings c
        WHERE c.meaning = 'bounded') q
    UNION ALL SELECT 'list_column'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT c.severity, c.relid, c.name AS column_name,
            'column is a list, and one of two concurrent changes is lost' AS finding,
            c.detail,
            'Store the elements in a separate table, with one row for each.' AS hint,
            NULL AS command
        FROM converge_internal.column_meanings c
        WHERE c.meaning = 'list') q
    UNION ALL SELECT 'superuser_owner'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, NULL::oid AS relid, NULL AS column_name,
            CASE WHEN t.names IS NULL
                THEN 'a superuser owns the database, and the migrations of superusers are not replicated'
                ELSE 'a superuser owns tables, and the migrations of superusers are refused' END AS finding,
            array_to_string(t.names[1:5], ', ')
                || CASE WHEN cardinality(t.names) > 5
                    THEN format(' and %s more', cardinality(t.names) - 5) ELSE '' END AS detail,
            'Create an ordinary role on every server, give it the database and its objects with '
                || 'converge.set_owner(), and run migrations as that role. Or let all nodes run the '
                || 'commands of superusers, with converge.accept_superuser_ddl.' AS hint,
            NULL AS command
        FROM (SELECT array_agg(j."table"::text ORDER BY j."table"::text) AS names
                FROM converge_internal.judged_tables j
                    JOIN pg_class c ON c.oid = j.relid
                    JOIN pg_roles r ON r.oid = c.relowner
                WHERE r.rolsuper AND j.is_meant) t
        WHERE (t.names IS NOT NULL OR EXISTS (SELECT FROM pg_database d JOIN pg_roles r ON r.oid = d.datdba
                WHERE d.datname = current_database() AND r.rolsuper))
            AND current_setting('converge.accept_superuser_ddl', true) IS DISTINCT FROM 'on'
            AND (COALESCE(current_setting('converge.node_name', true), '') = ''
                OR current_setting('converge.replicate_ddl', true) = 'on')) q
    UNION ALL SELECT 'state_column_pays'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 4 AS severity, j.relid, NULL AS column_name,
            'table is updated so often that a column "_converge" would make its writes faster' AS finding,
            format('%s updates of about %s rows', s.updates, s.live) AS detail,
            'This command moves the replication metadata of the rows into that column, which locks and '
                || 'rewrites the table. The application then gets the column from SELECT *, RETURNING * '
                || 'and OLD.*, needs a column list in INSERT once another column is added, and has to make '
                || 'its schema tools ignore the column. See docs/operations/row_states.md.' AS hint,
            format('SELECT converge.move_state(%L, ''column'');', j."table") AS command
        FROM converge_internal.judged_tables j,
            LATERAL (SELECT sum(pg_stat_get_tuples_updated(t.relid)) AS updates,
                    sum(pg_stat_get_tuples_inserted(t.relid)) AS inserts,
                    sum(pg_stat_get_live_tuples(t.relid)) AS live
                FROM (SELECT j.relid UNION SELECT p.relid::oid FROM pg_partition_tree(j."table") p) t) s
        WHERE j.replicated AND s.updates >= 100000 AND s.updates >= 5 * greatest(s.live, s.inserts)
            AND NOT EXISTS (SELECT FROM pg_attribute a
                WHERE a.attrelid = j.relid AND a.attname = '_converge')) q
    UNION ALL SELECT 'statement_trigger'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, t.relid, NULL AS column_name,
            'statement-level trigger never fires for replicated changes' AS finding,
            t.name AS detail,
            'If the trigger must fire for replicated changes, make it a row-level trigger.' AS hint,
            NULL AS command
        FROM converge_internal.judged_triggers t
        WHERE t.is_replica AND NOT t.is_for_rows) q
    UNION ALL SELECT 'writing_trigger'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, t.relid, NULL AS column_name,
            'trigger fires for replicated changes and writes to a replicated table, which stops replication'
                AS finding,
            t.name AS detail,
            'On every node, let the trigger fire for local changes only. The rows that it writes are '
                || 'replicated anyway.' AS hint,
            format('ALTER TABLE %s ENABLE TRIGGER %I;', t."table", t.name) AS command
        FROM converge_internal.judged_triggers t
        WHERE t.is_replica AND t.is_for_rows AND EXISTS (
            SELECT FROM regexp_matches(t.code, '\m(?:insert\s+into|update|delete\s+from|merge\s+into)\s+'
                    || '(?:only\s+)?((?:"[^"]+"|[\w.$])+)', 'gi') m
                JOIN converge_internal.judged_tables target
                    ON lower(target.relname) = lower(btrim(substring(m[1], '("[^"]+"|[\w$]+)$'), '"'))
            WHERE target.is_meant)) q
    UNION ALL SELECT 'notifying_trigger'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, t.relid, NULL AS column_name,
            'trigger notifies only the listeners of the node that is written to' AS finding,
            t.name AS detail,
            'On every node, let the trigger fire for replicated changes too.' AS hint,
            format('ALTER TABLE %s ENABLE ALWAYS TRIGGER %I;', t."table", t.name) AS command
        FROM converge_internal.judged_triggers t
        WHERE t.is_local AND t.is_for_rows AND t.code ~* '\mpg_notify\M|\mnotify\s'
            AND t.code !~* '\m(insert\s+into|update|delete\s+from|merge\s+into|execute)\s') q
    UNION ALL SELECT 'id_table'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, n.relid, n.name AS column_name,
            'column holds the next id, so two nodes generate the same ids and their rows are merged'
                AS finding,
            NULL AS detail,
            concat('Check whether the application takes its ids from this column. If so, keep the table '
                    || 'local on every node, and give each node its own range: add 100000000 to the value '
                    || 'on the second node, 200000000 on the third, and so on.',
                CASE WHEN n.replicated THEN format(
                    E'\nIf ids come from this column, stop replicating the table:\n'
                        || E'SELECT converge.unreplicate(%L);\nIf they do not, leave the table as it is.',
                    n."table") END) AS hint,
            format('SELECT * FROM %s LIMIT 10;', n."table") AS command
        FROM converge_internal.number_tables n
        WHERE n.is_meant) q
    UNION ALL SELECT 'id_from_local_state'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, c.relid, c.name AS column_name,
            'value is computed from max() or a transaction id, so two nodes generate the same one'
                AS finding,
            NULL AS detail,
            concat('Check whether the application only needs the numbers to be unique. If so, take the '
                    || 'value from a sequence instead, on every node and in the application.',
                CASE WHEN c.typname IN ('int2', 'int4', 'int8') AND c.attnotnull AND c.attidentity = '' THEN
                    format(E'\nIf unique numbers are enough, make the column an identity column:\n'
                            || 'ALTER TABLE %1$s ALTER %2$I DROP DEFAULT, '
                            || 'ALTER %2$I ADD GENERATED BY DEFAULT AS IDENTITY; '
                            || 'SELECT setval(pg_get_serial_sequence(%1$L, %2$L), greatest(max(%2$I), 1)) '
                            || 'FROM %1$s;', c."table", c.name)
                    || E'\nIf the numbers must have no gaps, write this table on one node only.' END)
                AS hint,
            format('SELECT %s FROM %s LIMIT 10;', c.quoted, c."table") AS command
        FROM converge_internal.judged_columns c
        WHERE EXISTS (SELECT FROM converge_internal.value_code v
                WHERE v.relid = c.relid AND v.attnum = c.attnum
                    AND v.code ~* '\m(txid_current|pg_current_xact_id)\M')
            OR (lower(c.relname), lower(c.name)) IN (
                SELECT lower(btrim(substring(m[2], '("[^"]+"|[\w$]+)$'), '"')), lower(m[1])
                FROM converge_internal.seen_code s, regexp_matches(s.code,
                    '\mmax\s*\(\s*(?:[\w"]+\.)*"?(\w+)"?\s*\)[\s,)$\w]*\+\s*[$\w]+\s*\)?\s*'
                        || '(?:as\s+\w+\s*|into\s+[\w."]+\s*)?from\s+((?:"[^"]+"|[\w.$])+)', 'gi') m)) q
    UNION ALL SELECT 'large_object_column'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, c.relid, c.name AS column_name,
            'column refers to large objects, which are not replicated' AS finding,
            NULL AS detail,
            concat('Check whether the values are OIDs of large objects. If so, convert the column to bytea '
                    || 'on every node, while the table is not replicated.',
                CASE WHEN NOT c.has_dependents AND c.value_default IS NULL THEN concat(
                    E'\nIf the values are large objects, replace them by their contents:\n',
                    (SELECT string_agg(format('DROP TRIGGER %I ON %s; ', g.tgname, c."table"), '')
                        FROM pg_trigger g JOIN pg_proc p ON p.oid = g.tgfoid
                        WHERE g.tgrelid = c.relid AND p.proname = 'lo_manage'
                            AND encode(g.tgargs, 'escape') = c.name || '\000'),
                    format('ALTER TABLE %s ALTER %2$s TYPE bytea USING lo_get(%2$s);', c."table", c.quoted),
                    E'\nIf they are other OIDs, remember that these differ from node to node.') END)
                AS hint,
            format('SELECT c.%1$s, m.oid IS NOT NULL AS is_large_object FROM %2$s c '
                || 'LEFT JOIN pg_largeobject_metadata m ON m.oid = c.%1$s LIMIT 10;', c.quoted, c."table")
                AS command
        FROM converge_internal.judged_columns c
        WHERE c.base_type = 'oid'::regtype OR c.typname = 'lo') q
    ) r;
COMMENT ON VIEW converge_internal.current_advice IS
    'internal: all advice, for each table and column';
CREATE OR REPLACE VIEW converge_internal.grouped_advice AS
    WITH ranked AS (
        SELECT a.*, row_number() OVER (PARTITION BY a.code, a.finding ORDER BY a.place) AS n,
            a.severity = 0 OR a.code = 'no_key' AS is_complete
        FROM converge_internal.current_advice a)
    SELECT code, min(severity) AS severity, count(*) AS places, bool_or(is_complete) AS is_complete,
        min(relid) FILTER (WHERE n = 1)::regclass AS "table",
        min(column_name) FILTER (WHERE n = 1) AS column_name,
        concat(min(full_finding) FILTER (WHERE n = 1),
            '; the same applies to ' || string_agg(place, ', ' ORDER BY n)
                FILTER (WHERE n > 1 AND (n <= 11 OR is_complete)),
            ' and ' || NULLIF(count(*) FILTER (WHERE n > 11 AND NOT is_complete), 0) || ' more')
            AS finding,
        concat((array_agg(split_part(hint, E'\n', 1) ORDER BY command IS NULL, n))[1],
            string_agg(substring(hint, E'\n.*'), '' ORDER BY n) FILTER (WHERE n = 1 OR is_complete))
            AS hint,
        array_agg(command ORDER BY n) FILTER (WHERE command IS NOT NULL) AS commands,
        bool_or(strpos(hint, E'\n') > 0 AND n > 1 AND NOT is_complete) AS has_more_choices
    FROM ranked
    GROUP BY code, ranked.finding;
COMMENT ON VIEW converge_internal.grouped_advice IS
    'internal: each piece of advice once, for all tables';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE FUNCTION converge.advise("table" regclass)
    RETURNS TABLE (column_name text, finding text, suggestion text)
    LANGUAGE sql VOLATILE STRICT PARALLEL UNSAFE
    SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT a.column_name, a.full_finding, concat_ws(' -- ', a.command, a.hint)
    FROM (
        SELECT severity, column_name, full_finding, hint, command
        FROM converge_internal.current_advice WHERE relid = $1
        UNION ALL
        SELECT 3, NULL, format('%s: %s', k.object, k.finding), 'This command shows a replacement.',
            format('SELECT * FROM converge.table_risks(%L);', $1)
        FROM converge.table_risks($1) k
        WHERE NOT EXISTS (SELECT FROM converge.tables t
            WHERE t."table" = $1 AND t.state = 'outside')
    ) a LEFT JOIN pg_attribute c ON c.attrelid = $1 AND c.attname::text = a.column_name
    ORDER BY a.severity, c.attnum NULLS FIRST, a.full_finding
    $$;
CREATE FUNCTION converge_internal.check_choice(parameter text, value text, choices text[])
    RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'check_choice';
COMMENT ON FUNCTION converge_internal.check_choice(text, text, text[]) IS
    'internal: raise an error unless the value of a parameter is one of the choices';
CREATE OR REPLACE FUNCTION converge.advice_details(code text)
    RETURNS TABLE ("table" regclass, column_name text, finding text, suggestion text)
    LANGUAGE sql VOLATILE STRICT PARALLEL UNSAFE
    SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT converge_internal.check_choice('code', $1, ARRAY[
        'advisory_locks'
        , 'bounded_counter'
        , 'deferrable_key'
        , 'exclusion_constraint'
        , 'foreign_key'
        , 'id_from_id_table'
        , 'id_from_local_state'
        , 'id_table'
        , 'inheritance'
        , 'large_object_column'
        , 'large_objects'
        , 'list_column'
        , 'loose_sequence'
        , 'needs_strategy'
        , 'no_key'
        , 'notifying_trigger'
        , 'queue'
        , 'rows_replaced'
        , 'sequence_in_blocks'
        , 'shared_sequence'
        , 'state_column_pays'
        , 'statement_trigger'
        , 'statements_unknown'
        , 'superuser_owner'
        , 'table_refused'
        , 'two_phase_commit'
        , 'unique_constraint'
        , 'writing_trigger'
    ]);
    SELECT a.relid, a.column_name, a.full_finding, concat_ws(' -- ', a.command, a.hint)
    FROM converge_internal.current_advice a WHERE a.code = lower($1) ORDER BY a.place
    $$;
CREATE OR REPLACE FUNCTION converge.advise()
    RETURNS TABLE ("table" regclass, column_name text, finding text, suggestion text)
    LANGUAGE sql VOLATILE PARALLEL UNSAFE SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT a."table", a.column_name, a.finding, concat_ws(' -- ',
        CASE WHEN a.places <= 11 AND NOT a.has_more_choices OR a.is_complete
            THEN array_to_string(a.commands, ' ')
            ELSE format('SELECT * FROM converge.advice_details(%L);', a.code) END, a.hint)
    FROM converge_internal.grouped_advice a
    ORDER BY a.severity, a.places DESC, a.finding
    $$;
CREATE OR REPLACE VIEW converge.help AS
    WITH listed (number, topic, name, what) AS (VALUES
        (1, 'set up', 'advise', 'what can go wrong when several nodes write'),
        (2, 'set up', 'create_group', 'make this database the first node of a group'),
        (3, 'set up', 'join_group', 'add this empty database to a group'),
        (4, 'set up', 'set_owner', 'give the application''s objects to an ordinary role'),
        (5, 'set up', 'make_local', 'stop replicating a table, on all nodes'),
        (6, 'look', 'check_text', 'is everything in sync, and what needs fixing?'),
        (7, 'look', 'check', 'the same findings as rows, for monitoring'),
        (8, 'look', 'report', 'the state of the group as a web page'),
        (9, 'look', 'ready', 'should clients be sent to this node?'),
        (10, 'look', 'wait_for_sync', 'wait until the nodes have each other''s changes'),
        (11, 'look', 'nodes', 'the members, and how far behind each is'),
        (12, 'look', 'stat_peers', 'the links to other nodes, and their errors'),
        (13, 'look', 'stuck_entries', 'transactions that cannot be applied, and why'),
        (14, 'look', 'tables', 'the replicated tables'),
        (15, 'nodes', 'leave_group', 'take this node out of its group'),
        (16, 'nodes', 'add_peer', 'connect to a member, or change its address'),
        (17, 'nodes', 'forget_peer', 'remove a node that is lost for good'),
        (18, 'conflicts', 'set_strategy', 'choose how concurrent writes to a column merge'),
        (19, 'conflicts', 'set_table_options', 'choose how updates and deletes of a row merge'),
        (20, 'conflicts', 'losses', 'values and rows that conflicts have overwritten'),
        (21, 'conflicts', 'choices', 'the possible repairs of a table''s conflicts'),
        (22, 'conflicts', 'acknowledge', 'mark losses as reviewed, which ends their warning'),
        (23, 'repair', 'quarantined_rows', 'replicated rows that violate a constraint here'),
        (24, 'repair', 'unite', 'merge a quarantined row with its duplicate'),
        (25, 'repair', 'preview_unite', 'the rows that unite() would change'),
        (26, 'repair', 'restore', 'bring back a lost, deleted or quarantined row'),
        (27, 'repair', 'preview_restore', 'the rows that restore() would change'),
        (28, 'repair', 'discard', 'delete a quarantined row on all nodes'),
        (29, 'repair', 'orphans', 'rows whose parent was deleted on another node'),
        (30, 'repair', 'repair', 'make a table equal to a peer''s'),
        (31, 'migrations', 'commands', 'the replicated DDL'),
        (32, 'migrations', 'migration_locks', 'the locks that migrations hold and wait for')),
    objects AS (
        SELECT p.proname AS name, format('%s()', p.proname) AS call,
            min(obj_description(p.oid, 'pg_proc')) AS what
        FROM pg_proc p WHERE p.pronamespace = 'converge'::regnamespace GROUP BY p.proname
        UNION ALL
        SELECT c.relname, c.relname::text, obj_description(c.oid, 'pg_class')
        FROM pg_class c WHERE c.relnamespace = 'converge'::regnamespace
    )
    SELECT l.topic, o.call AS name, COALESCE(l.what, o.what) AS what
    FROM listed l JOIN objects o ON o.name::text = l.name
    ORDER BY l.number;
COMMENT ON VIEW converge.help IS 'the functions and views that most groups need, by topic';
CREATE OR REPLACE TRIGGER "~~converge_stamp" BEFORE INSERT OR UPDATE OR DELETE ON converge.placement
    FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE converge.placement ENABLE ALWAYS TRIGGER "~~converge_stamp",
    ENABLE ALWAYS TRIGGER "!converge_capture", ENABLE ALWAYS TRIGGER "~~converge_truncate";
GRANT SELECT ON converge.ring TO PUBLIC;
CREATE OR REPLACE TRIGGER "~~converge_stamp" BEFORE INSERT OR UPDATE OR DELETE ON converge.notices
    FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
ALTER TABLE converge.notices ENABLE ALWAYS TRIGGER "~~converge_stamp",
    ENABLE ALWAYS TRIGGER "!converge_capture", ENABLE ALWAYS TRIGGER "~~converge_truncate";
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE TYPE converge.shard_map AS (
    version int8,
    stored_at timestamptz,
    this_shard int4,            -- the shard that has stored this copy of the map
    names text[],               -- null for a shard that was removed
    conninfos text[],
    owners int4[],              -- the shard of bucket b is owners[b + 1]
    step text,                  -- idle, copying, paused, released, moved or undoing
    moving int4[],              -- buckets
    source int4,
    target int4,
    copied_version int8         -- a node of the target has all moving rows if it has this version
);
COMMENT ON TYPE converge.shard_map IS 'internal: the shards, their buckets, and the current move';
CREATE FUNCTION converge_internal.current_shard_map() RETURNS converge.shard_map
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'current_shard_map';
COMMENT ON FUNCTION converge_internal.current_shard_map() IS
    'internal: the newest shard map of this node, or null';
CREATE FUNCTION converge.bucket_of(key anycompatible) RETURNS int4
    LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'bucket_of';
COMMENT ON FUNCTION converge.bucket_of(anycompatible) IS 'bucket of a shard key, from 0 to 255';
CREATE FUNCTION converge.shard_of(key anycompatible) RETURNS text
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'shard_of';
COMMENT ON FUNCTION converge.shard_of(anycompatible) IS 'name of the shard that owns a key';
CREATE FUNCTION converge.lock_shard_key(key anycompatible) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'lock_shard_key';
COMMENT ON FUNCTION converge.lock_shard_key(anycompatible) IS
    'fail unless this group owns a key, and keep the key from moving until the transaction ends';
CREATE FUNCTION converge_internal.ring_owner(key text, names text[]) RETURNS text
    LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'ring_owner';
COMMENT ON FUNCTION converge_internal.ring_owner(text, text[]) IS
    'internal: the first of converge.owners() on a ring of these names';
CREATE FUNCTION converge_internal.normalize_conninfo(conninfo text) RETURNS text
    LANGUAGE C STABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'normalize_conninfo';
COMMENT ON FUNCTION converge_internal.normalize_conninfo(text) IS
    'internal: the connection string of a shard as keywords and values; refuses passwords';
CREATE FUNCTION converge_internal.conninfo_options(conninfo text) RETURNS jsonb
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT jsonb_object_agg(m[1], regexp_replace(COALESCE(m[2], m[3]), E'\\\\(.)', E'\\1', 'g'))
    FROM regexp_matches(conninfo, E'(\\w+)=(?:''((?:[^''\\\\]|\\\\.)*)''|([^'' ]+))', 'g') m
    $$;
COMMENT ON FUNCTION converge_internal.conninfo_options(text) IS
    'internal: the options of a normalized connection string';
CREATE VIEW converge.shards AS
    SELECT s.name, s.number = m.this_shard AS is_local, s.conninfo,
        ARRAY(SELECT b - 1 FROM unnest(array_positions(m.owners, s.number::int4)) b) AS buckets,
        CASE WHEN s.number IN (m.source, m.target) THEN m.moving ELSE '{}' END AS moving_buckets
    FROM converge_internal.current_shard_map() m,
        unnest(m.names, m.conninfos) WITH ORDINALITY s (name, conninfo, number)
    WHERE s.name IS NOT NULL;
COMMENT ON VIEW converge.shards IS 'the groups that are shards, and the buckets that each owns';
GRANT SELECT ON converge.shards TO PUBLIC;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE FUNCTION converge_internal.dblink_function(name text) RETURNS text
    LANGUAGE plpgsql STABLE SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    schema regnamespace := (SELECT extnamespace FROM pg_extension WHERE extname = 'dblink');
BEGIN
    IF schema IS NULL THEN
        RAISE object_not_in_prerequisite_state USING
            MESSAGE = 'extension "dblink" is needed to manage shards',
            HINT = 'Run CREATE EXTENSION dblink on this node.';
    END IF;
    RETURN format('%s.%I', schema, name);
END $$;
COMMENT ON FUNCTION converge_internal.dblink_function(text) IS
    'internal: the qualified name of a function of dblink';
CREATE FUNCTION converge_internal.shard_query(link text, query text) RETURNS text[]
    LANGUAGE plpgsql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    result text[];
BEGIN
    EXECUTE format('SELECT ARRAY(SELECT value FROM %s($1, $2) AS remote (value text))',
        converge_internal.dblink_function('dblink')) INTO result USING link, query;
    RETURN result;
END $$;
COMMENT ON FUNCTION converge_internal.shard_query(text, text) IS
    'internal: run statements on a link, and return the one column of the last';
CREATE FUNCTION converge_internal.shard_links(shards int4[] DEFAULT NULL) RETURNS text[]
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    names text[];
BEGIN
    EXECUTE format('SELECT %s()', converge_internal.dblink_function('dblink_get_connections'))
        INTO names;
    RETURN ARRAY(SELECT link FROM unnest(names) link,
            regexp_match(link, '^converge:([0-9]+):([0-9]+)$') m
        WHERE m IS NOT NULL AND (shards IS NULL OR m[1]::int4 = ANY (shards))
        ORDER BY m::int4[]);
END $$;
COMMENT ON FUNCTION converge_internal.shard_links(int4[]) IS
    'internal: the open links to these shards, or to all, in the order of their hosts';
CREATE FUNCTION converge_internal.shard_link(shard int4, version int8 DEFAULT 0) RETURNS text
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT link FROM unnest(converge_internal.shard_links(ARRAY[shard])) link
    WHERE CASE WHEN version = 0 THEN true ELSE version <= (converge_internal.shard_query(link,
        'SELECT version FROM converge_internal.current_shard_map()'))[1]::int8 END
    LIMIT 1
    $$;
COMMENT ON FUNCTION converge_internal.shard_link(int4, int8) IS
    'internal: the first link to a node of a shard that has this version of the map, or null';
CREATE FUNCTION converge_internal.shard_disconnect(links text[]
    DEFAULT converge_internal.shard_links()) RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
BEGIN
    EXECUTE format('SELECT %s(link) FROM unnest($1) link',
        converge_internal.dblink_function('dblink_disconnect')) USING links;
END $$;
COMMENT ON FUNCTION converge_internal.shard_disconnect(text[]) IS
    'internal: close links, by default all';
CREATE FUNCTION converge_internal.prepare_shard_session(shard int4, name text, timeout_ms int4)
    RETURNS text
    LANGUAGE plpgsql
    AS $$
DECLARE
    map converge.shard_map;
BEGIN
    PERFORM set_config(s.key, s.value, false) FROM json_each_text(json_build_object(
        'DateStyle', 'ISO', 'IntervalStyle', 'postgres', 'TimeZone', 'UTC', 'lc_monetary', 'C',
        'extra_float_digits', 3, 'array_nulls', 'on', 'xmloption', 'content',
        'standard_conforming_strings', 'on', 'quote_all_identifiers', 'off',
        'row_security', 'off', 'synchronous_commit', 'on', 'client_min_messages', 'error',
        'default_transaction_isolation', 'read committed', 'default_transaction_read_only', 'off',
        'statement_timeout', 0, 'idle_session_timeout', 0,
        'idle_in_transaction_session_timeout', 0, 'client_connection_check_interval', '1s',
        'tcp_keepalives_idle', 10, 'tcp_keepalives_interval', 2, 'tcp_keepalives_count', 5,
        'converge.read_consistency', 'one', 'converge.session_guarantees', '',
        'converge.max_staleness', -1, 'converge.max_lag', 0,
        'converge.consistency_timeout', timeout_ms, 'lock_timeout', timeout_ms,
        'enable_seqscan', 'off', 'enable_hashjoin', 'off', 'enable_mergejoin', 'off',
        'jit', 'off')) s;
    IF pg_is_in_recovery() THEN
        RETURN NULL;
    END IF;
    map := converge_internal.current_shard_map();
    IF (map.this_shard, map.names[map.this_shard]) <> (shard, name) THEN
        RAISE object_not_in_prerequisite_state USING
            MESSAGE = format('a host of shard "%s" belongs to another shard, "%s"', name,
                map.names[map.this_shard]),
            HINT = 'Call converge.add_shard() on a node of an existing shard, with the hosts of '
                || 'one group. To use a group again, delete its rows in converge_shards.maps.';
    ELSIF EXISTS (SELECT FROM pg_namespace n
        WHERE n.nspname = 'converge_shards' AND pg_get_userbyid(n.nspowner) <> CURRENT_USER)
    THEN
        RAISE insufficient_privilege USING MESSAGE = format(
            'role "%s" must own schema "converge_shards" in shard "%s"', CURRENT_USER, name);
    END IF;
    RETURN (SELECT n.node_name FROM converge.nodes n
        WHERE n.is_local AND n.state = 'active' AND NOT n.witness);
END $$;
COMMENT ON FUNCTION converge_internal.prepare_shard_session(int4, text, int4) IS
    'internal: set up the session of a link, and return the name of its node if that takes writes';
CREATE FUNCTION converge_internal.shard_connect(shard int4, name text, conninfo text) RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    options jsonb := converge_internal.conninfo_options(conninfo);
    role text := COALESCE(
        (SELECT pg_get_userbyid(nspowner) FROM pg_namespace WHERE nspname = 'converge_shards'),
        options ->> 'user',
        (SELECT pg_get_userbyid(datdba) FROM pg_database WHERE datname = current_database()));
    timeout_ms int4 := GREATEST(5000,
        1000 * extract(epoch FROM current_setting('converge.consistency_timeout')::interval));
    nodes text[] := '{}';
    host record;
    link text;
    node text;
    reason text;
BEGIN
    IF options ->> 'user' <> role THEN
        RAISE invalid_parameter_value USING MESSAGE = format(
            'connection string of shard "%s" must name role "%s", or no role', name, role);
    END IF;
    FOR host IN SELECT * FROM unnest(string_to_array(options ->> 'host', ','),
        string_to_array(options ->> 'hostaddr', ','), string_to_array(options ->> 'port', ','))
        WITH ORDINALITY h (name, address, port, number)
    LOOP
        link := format('converge:%s:%s', shard, host.number);
        BEGIN
            EXECUTE format('SELECT %s($1, $2)', converge_internal.dblink_function('dblink_connect'))
            USING link, (SELECT string_agg(format('%s=''%s''', o.key,
                    regexp_replace(o.value, E'[''\\\\]', E'\\\\\\&', 'g')), ' ')
                FROM jsonb_each_text(jsonb_strip_nulls(
                    jsonb_build_object('connect_timeout', 5, 'tcp_user_timeout', 20000,
                        'keepalives_idle', 10, 'keepalives_interval', 2) || options
                    || jsonb_build_object('host', host.name, 'hostaddr', host.address,
                        'port', COALESCE(host.port, options ->> 'port'), 'user', role,
                        'target_session_attrs', 'any',
                        'application_name', 'pg_converge shards'))) o);
        EXCEPTION WHEN sqlclient_unable_to_establish_sqlconnection THEN
            GET STACKED DIAGNOSTICS reason = PG_EXCEPTION_DETAIL;
            RAISE WARNING 'could not connect to host "%" of shard "%"', host.name, name
                USING DETAIL = reason, ERRCODE = 'sqlclient_unable_to_establish_sqlconnection';
            CONTINUE;
        END;
        node := (converge_internal.shard_query(link,
            format('SET search_path = pg_catalog, pg_temp; '
            'SELECT converge_internal.prepare_shard_session(%s, %L, %s)', shard, name,
                timeout_ms)))[1];
        -- drop a node that takes no writes, or that we have reached under another host name
        IF node IS NULL OR node = ANY (nodes) THEN
            PERFORM converge_internal.shard_disconnect(ARRAY[link]);
        END IF;
        nodes := nodes || node;
    END LOOP;
END $$;
COMMENT ON FUNCTION converge_internal.shard_connect(int4, text, text) IS
    'internal: open a link to each node of a shard that answers';
CREATE FUNCTION converge_internal.shard_members(shard int4, OUT node text, OUT is_linked bool)
    RETURNS SETOF record
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT (member::text[])[1], bool_or((member::text[])[2]::bool)
    FROM unnest(converge_internal.shard_links(ARRAY[shard])) link,
        unnest(converge_internal.shard_query(link, 'SELECT ARRAY[node_name, is_local::text] '
            'FROM converge.nodes WHERE state <> ''left'' AND NOT witness')) member
    GROUP BY 1
    $$;
COMMENT ON FUNCTION converge_internal.shard_members(int4) IS
    'internal: the nodes of a shard that its linked nodes know of';
CREATE FUNCTION converge_internal.shard_is_complete(shard int4) RETURNS bool
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$ SELECT COALESCE(bool_and(is_linked), false)
        FROM converge_internal.shard_members(shard) $$;
COMMENT ON FUNCTION converge_internal.shard_is_complete(int4) IS
    'internal: whether there is a link to every node of a shard';
CREATE FUNCTION converge_internal.shard_require(map converge.shard_map, shard int4, all_nodes bool)
    RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    absent text := (SELECT string_agg(format('"%s"', node), ', ' ORDER BY node)
        FROM converge_internal.shard_members(shard) WHERE all_nodes AND NOT is_linked);
BEGIN
    IF converge_internal.shard_link(shard) IS NULL THEN
        RAISE connection_failure USING
            MESSAGE = format('no node of shard "%s" answers', map.names[shard]);
    ELSIF absent IS NOT NULL THEN
        RAISE connection_failure USING
            MESSAGE = format('all nodes of shard "%s" must answer', map.names[shard]),
            DETAIL = format('These nodes are down, still joining, or not among its hosts: %s.',
                absent),
            HINT = 'Start them, name their hosts in converge.add_shard(), or remove them with '
                || 'converge.forget_peer().';
    END IF;
END $$;
COMMENT ON FUNCTION converge_internal.shard_require(converge.shard_map, int4, bool) IS
    'internal: fail unless one node of a shard answers, or all of them';
CREATE FUNCTION converge_internal.shard_numbers(map converge.shard_map) RETURNS int4[]
    LANGUAGE sql IMMUTABLE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT ARRAY(SELECT s FROM generate_subscripts(map.names, 1) s WHERE map.names[s] IS NOT NULL)
    $$;
COMMENT ON FUNCTION converge_internal.shard_numbers(converge.shard_map) IS
    'internal: the numbers of the shards in a map';
CREATE FUNCTION converge_internal.shard_number(map converge.shard_map, name text) RETURNS int4
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
BEGIN
    IF (name = ANY (map.names)) IS NOT TRUE THEN
        RAISE undefined_object USING MESSAGE = format('shard "%s" does not exist', name);
    END IF;
    RETURN array_position(map.names, name);
END $$;
COMMENT ON FUNCTION converge_internal.shard_number(converge.shard_map, text) IS
    'internal: the number of the shard with this name';
CREATE FUNCTION converge_internal.shard_require_idle(map converge.shard_map) RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
BEGIN
    IF map.step <> 'idle' THEN
        RAISE object_not_in_prerequisite_state USING
            MESSAGE = 'an earlier move of buckets is not finished',
            HINT = 'Call converge.finish_move() when all nodes of its two shards answer.';
    END IF;
END $$;
COMMENT ON FUNCTION converge_internal.shard_require_idle(converge.shard_map) IS
    'internal: fail if a map has an unfinished move';
CREATE FUNCTION converge_internal.shard_begin(new_name text DEFAULT NULL, new_conninfo text
    DEFAULT NULL)
    RETURNS converge.shard_map
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    newest converge.shard_map := converge_internal.current_shard_map();
    known converge.shard_map;
    map converge.shard_map;
    shard int4;
    twice text;
BEGIN
    IF newest.version IS NULL AND new_name IS NULL THEN
        RAISE object_not_in_prerequisite_state USING MESSAGE = 'this node has no shard map',
            HINT = 'Declare its group with converge.add_shard().';
    ELSIF newest.version IS NULL THEN
        newest := ROW(0, NULL, 1, '{}', '{}', array_fill(1, '{256}'), 'idle', '{}', NULL, NULL, 0);
    END IF;
    -- another node may have a newer map, and that may name other hosts
    LOOP
        map := newest;
        IF new_name IS NOT NULL THEN
            shard := COALESCE(array_position(map.names, new_name), cardinality(map.names) + 1);
            map.names[shard] := new_name;
            map.conninfos[shard] := new_conninfo;
        END IF;
        EXIT WHEN newest.conninfos = known.conninfos;
        known := newest;
        PERFORM converge_internal.shard_disconnect();
        PERFORM converge_internal.shard_connect(s, map.names[s], map.conninfos[s])
        FROM unnest(converge_internal.shard_numbers(map)) s;
        SELECT m.node INTO twice
        FROM unnest(converge_internal.shard_numbers(map)) s, converge_internal.shard_members(s) m
        GROUP BY m.node HAVING count(*) > 1;
        IF FOUND THEN
            RAISE duplicate_object USING MESSAGE = format('two shards have a node "%s"', twice),
                DETAIL = 'Node names must be unique across shards, because CRDT values record each '
                    || 'update under the name of its node.';
        END IF;
        BEGIN
            PERFORM converge_internal.shard_query(link, 'SELECT pg_advisory_lock(1668704115, 0)')
            FROM unnest(converge_internal.shard_links()) link;
        EXCEPTION WHEN lock_not_available THEN
            RAISE object_in_use USING MESSAGE = 'another session is changing the shards';
        END;
        SELECT m.* INTO newest
        FROM unnest(known || ARRAY(SELECT (converge_internal.shard_query(link,
            'SELECT converge_internal.current_shard_map()'))[1]::converge.shard_map
            FROM unnest(converge_internal.shard_links()) link)) m
        ORDER BY m.version DESC NULLS LAST, m.stored_at DESC LIMIT 1;
    END LOOP;
    map.version := (map.version / 1000000 + 1) * 1000000;
    RETURN map;
END $$;
COMMENT ON FUNCTION converge_internal.shard_begin(text, text) IS
    'internal: link to all nodes that answer, lock them, and return the newest map, into which a '
    'shard can be entered';
CREATE FUNCTION converge_internal.shard_write(link text, command text, everywhere bool) RETURNS void
    LANGUAGE plpgsql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    missing text;
BEGIN
    PERFORM converge_internal.shard_query(link,
        format('SET LOCAL converge.write_consistency = %L; %s',
        CASE WHEN everywhere THEN 'all' ELSE 'one' END, command));
    IF everywhere THEN
        missing := (converge_internal.shard_query(link,
            'SELECT array_to_string(missing, '', '') FROM converge.last_write() WHERE NOT reached'
        ))[1];
    END IF;
    IF missing IS NOT NULL THEN
        RAISE connection_failure USING MESSAGE = 'not all nodes of a shard have confirmed a change',
            DETAIL = format('Not confirmed by: %s.', missing),
            HINT = 'See converge.check() there, or raise converge.consistency_timeout.';
    END IF;
END $$;
COMMENT ON FUNCTION converge_internal.shard_write(text, text, bool) IS
    'internal: commit statements on a link, and optionally wait for all nodes of its group';
CREATE FUNCTION converge_internal.shard_catch_up(link text) RETURNS void
    LANGUAGE sql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT converge_internal.shard_query(link, 'SET LOCAL converge.read_consistency = ''all''; '
        'SELECT count(*) FROM converge_shards.maps')
    $$;
COMMENT ON FUNCTION converge_internal.shard_catch_up(text) IS
    'internal: wait until the node of a link has what all nodes of its group have committed';
CREATE FUNCTION converge_internal.create_shard_schema() RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
BEGIN
    IF to_regnamespace('converge_shards') IS NULL THEN
        CREATE SCHEMA converge_shards;
        CREATE TABLE converge_shards.maps (
            version int8 PRIMARY KEY, map converge.shard_map NOT NULL);
        CREATE UNLOGGED TABLE converge_shards.changes (relid oid NOT NULL, key jsonb NOT NULL);
    END IF;
    IF NOT EXISTS (SELECT FROM converge.tables t WHERE t."table" = 'converge_shards.maps'::regclass)
    THEN
        PERFORM converge.replicate('converge_shards.maps');
    END IF;
END $$;
COMMENT ON FUNCTION converge_internal.create_shard_schema() IS
    'internal: create the tables for the shard map and for the changes during a move';
CREATE FUNCTION converge_internal.store_shard_map(new_map converge.shard_map) RETURNS void
    LANGUAGE plpgsql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
BEGIN
    IF new_map.target = new_map.this_shard
        AND (converge_internal.current_shard_map()).version < new_map.copied_version
    THEN
        RAISE object_not_in_prerequisite_state USING
            MESSAGE = 'node does not have the rows of the buckets that are being moved to its '
                || 'shard',
            HINT = 'Call converge.finish_move().';
    END IF;
    new_map.stored_at := clock_timestamp();
    INSERT INTO converge_shards.maps (version, map) VALUES (new_map.version, new_map)
        ON CONFLICT (version) DO UPDATE SET map = excluded.map;
    DELETE FROM converge_shards.maps WHERE version < new_map.version;
END $$;
COMMENT ON FUNCTION converge_internal.store_shard_map(converge.shard_map) IS
    'internal: store a map on this node, from where it is replicated to its group';
CREATE FUNCTION converge_internal.shard_publish(map converge.shard_map, step text, first int4,
    confirming int4[], only_first bool DEFAULT false) RETURNS converge.shard_map
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    shard int4;
BEGIN
    map.version := map.version + 1;
    map.stored_at := NULL;
    map.step := step;
    FOREACH shard IN ARRAY first || array_remove(converge_internal.shard_numbers(map), first) LOOP
        map.this_shard := shard;
        PERFORM converge_internal.shard_write(
            converge_internal.shard_link(shard,
                CASE shard WHEN map.target THEN map.copied_version ELSE 0 END),
            format('SELECT converge_internal.store_shard_map(%L)', map), shard = ANY (confirming));
        EXIT WHEN only_first;
    END LOOP;
    RETURN map;
END $$;
COMMENT ON FUNCTION converge_internal.shard_publish(converge.shard_map, text, int4, int4[], bool) IS
    'internal: store the next version of the map in one shard, and then in the others that answer; '
    'waits for all nodes of the confirming shards';
REVOKE ALL ON FUNCTION converge_internal.shard_connect(int4, text, text),
    converge_internal.shard_begin(text, text)
    FROM PUBLIC;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE FUNCTION converge.guard_shard() RETURNS trigger
    LANGUAGE C VOLATILE AS 'MODULE_PATHNAME', 'guard_shard';
COMMENT ON FUNCTION converge.guard_shard() IS
    'trigger: refuses writes to the rows of other shards, and changes of the shard key';
CREATE FUNCTION converge.record_shard_change() RETURNS trigger
    LANGUAGE C VOLATILE AS 'MODULE_PATHNAME', 'record_shard_change';
COMMENT ON FUNCTION converge.record_shard_change() IS
    'trigger: records the keys of rows that change while their bucket is copied';
CREATE FUNCTION converge_internal.await_bucket_writers(bucket int4) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'await_bucket_writers';
COMMENT ON FUNCTION converge_internal.await_bucket_writers(int4) IS
    'internal: wait for the transactions of this node that have written to a bucket';
CREATE VIEW converge.sharded_tables AS
    SELECT g.tgrelid::regclass AS "table", a.attname AS shard_key
    FROM pg_trigger g JOIN pg_attribute a ON a.attrelid = g.tgrelid AND a.attnum = g.tgattr[0]
    WHERE g.tgname = '!converge_shard_key' AND g.tgparentid = 0;
COMMENT ON VIEW converge.sharded_tables IS 'sharded tables, with their shard keys';
GRANT SELECT ON converge.sharded_tables TO PUBLIC;
CREATE VIEW converge_internal.shard_layouts AS
    SELECT n.name, concat(CASE c.relkind WHEN 'r' THEN 'ONLY ' END, n.name) AS relation,
        quote_ident(s.shard_key) AS shard_key, k.identity, k.matches,
        a.row_values, a.insert_columns, a.insert_values, a.mvreg_columns,
        concat_ws('; ', s.shard_key, k.identity, a.definition) AS definition
    FROM converge.sharded_tables s
        JOIN pg_class c ON c.oid = s."table"
        LEFT JOIN converge.tables r ON r."table" = s."table",
        LATERAL (SELECT format('%s.%I', c.relnamespace::regnamespace, c.relname)) n (name),
        LATERAL (SELECT 'jsonb_object(ARRAY['
                || string_agg(format('%L, concat(t.%I)', a.attname, a.attname), ', '
                    ORDER BY a.attname) || '])' AS identity,
                string_agg(format('t.%I OPERATOR(%s.=) (k.key ->> %L)::%s', a.attname,
                    o.opcnamespace::regnamespace, a.attname,
                    format_type(a.atttypid, a.atttypmod)), ' AND ') AS matches
            FROM pg_index i, unnest(i.indkey::int2[], i.indclass::oid[]) u (attnum, opclass),
                pg_attribute a, pg_opclass o
            WHERE i.indexrelid = r.key AND a.attrelid = c.oid AND a.attnum = u.attnum
                AND o.oid = u.opclass) k,
        LATERAL (SELECT string_agg(CASE WHEN is_ours THEN 'NULL::text' ELSE value END, ', '
                    ORDER BY a.attnum) AS row_values,
                string_agg(quote_ident(a.attname), ', ' ORDER BY a.attnum)
                    FILTER (WHERE NOT is_ours AND a.attgenerated = '') AS insert_columns,
                string_agg(CASE WHEN 'converge.bcounter'::regtype IN (t.oid, t.typbasetype)
                    THEN format('CASE WHEN %1$s::int8 < converge.bound(%1$s) THEN %1$s '
                        'ELSE converge.bcounter(converge.bound(%1$s)) '
                        '+ (%1$s::int8 - converge.bound(%1$s)) END', value)
                    ELSE value END, ', ' ORDER BY a.attnum)
                    FILTER (WHERE NOT is_ours AND a.attgenerated = '') AS insert_values,
                array_agg(a.attname::text) FILTER (WHERE a.attgenerated = ''
                    AND 'converge.mvreg'::regtype IN (t.oid, t.typbasetype)) AS mvreg_columns,
                string_agg(format('%I %s', a.attname, format_type(a.atttypid, a.atttypmod)), ', '
                    ORDER BY a.attname) FILTER (WHERE NOT is_ours) AS definition
            FROM pg_attribute a JOIN pg_type t ON t.oid = a.atttypid,
                LATERAL (SELECT format('t.%I', a.attname), a.attname = '_converge')
                    v (value, is_ours)
            WHERE a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped) a;
COMMENT ON VIEW converge_internal.shard_layouts IS
    'internal: how the rows of sharded tables are copied';
GRANT SELECT ON converge_internal.shard_layouts TO PUBLIC;
CREATE VIEW converge_internal.shard_node_state AS
    SELECT EXISTS (SELECT FROM converge.change_quarantine) OR EXISTS (
            SELECT FROM converge.quarantine q, converge.sharded_tables s WHERE q.relid = s."table")
            AS has_quarantine,
        md5(concat(ARRAY(SELECT l.definition
            FROM converge_internal.shard_layouts l ORDER BY l.name),
            ARRAY(SELECT ROW(c.oid, c.relfilenode, g.tgname, g.tgenabled)
                FROM pg_trigger k JOIN pg_class c ON c.oid = k.tgrelid
                    JOIN pg_trigger g ON g.tgrelid = c.oid AND g.tgname ~ '^(!|~~)converge_'
                WHERE k.tgname = '!converge_shard_key' ORDER BY c.oid, g.tgname))) AS fingerprint;
COMMENT ON VIEW converge_internal.shard_node_state IS
    'internal: what must not change during a move';
GRANT SELECT ON converge_internal.shard_node_state TO PUBLIC;
CREATE FUNCTION converge_internal.check_sharded_table(relation regclass, key_name name,
    foreign_buckets int4[]) RETURNS void
    LANGUAGE plpgsql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    node text := current_setting('converge.node_name');
    attribute pg_attribute;
    problem text;
    has_strays bool;
BEGIN
    SELECT * INTO attribute FROM pg_attribute a
    WHERE a.attrelid = relation AND a.attname = key_name AND a.attnum > 0;
    SELECT CASE
        WHEN NOT pg_has_role(o.oid, 'USAGE') OR me.rolsuper AND NOT o.rolsuper
            THEN format('Shards are managed as role "%s", which is not its owner.', me.rolname)
        WHEN r."table" IS NULL THEN 'It is not replicated.'
        WHEN r.keyless THEN 'It has no primary key.'
        WHEN attribute.attname IS NULL THEN 'It has no such column.'
        WHEN NOT attribute.attnotnull THEN 'The column can be null.'
        WHEN attribute.attgenerated <> '' THEN 'The column is generated.'
        WHEN converge_internal.router_opclass(attribute.atttypid) IS NULL
            THEN format('Type %s cannot be a shard key.', attribute.atttypid::regtype)
        WHEN NOT l.collisdeterministic THEN 'The collation of the column is not deterministic.'
        WHEN s.shard_key <> key_name THEN format('It is sharded by "%s".', s.shard_key) END
    INTO problem
    FROM pg_class c JOIN pg_roles o ON o.oid = c.relowner
        JOIN pg_roles me ON me.rolname = CURRENT_USER
        LEFT JOIN converge.tables r ON r."table" = c.oid
        LEFT JOIN converge.sharded_tables s ON s."table" = c.oid
        LEFT JOIN pg_collation l ON l.oid = attribute.attcollation
    WHERE c.oid = relation;
    IF problem IS NOT NULL THEN
        RAISE object_not_in_prerequisite_state USING DETAIL = problem,
            MESSAGE = format('cannot shard table %s by "%s" on node "%s"', relation, key_name,
                node);
    END IF;
    EXECUTE format('SELECT EXISTS (SELECT FROM %s WHERE converge.bucket_of(%I) = ANY (%L)) '
        'WHERE %L', relation, key_name, foreign_buckets, foreign_buckets <> '{}') INTO has_strays;
    IF has_strays THEN
        RAISE check_violation USING
            MESSAGE = format('table %s on node "%s" has rows that belong to another shard',
                relation, node),
            HINT = 'Export and delete them, and insert them through the router later. If the table '
                || 'is sharded already, call converge.unshard_table() before you delete the rows, '
                || 'and converge.shard_table() afterwards.';
    END IF;
END $$;
COMMENT ON FUNCTION converge_internal.check_sharded_table(regclass, name, int4[]) IS
    'internal: fail if a table cannot be sharded by a column, or has rows of these buckets';
CREATE FUNCTION converge_internal.create_shard_triggers("table" regclass, key name) RETURNS void
    LANGUAGE plpgsql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    t record;
BEGIN
    FOR t IN SELECT w.*, g.tgenabled FROM (VALUES
            ('!converge_shard_key', format('AFTER INSERT OR DELETE OR UPDATE OF %I', key), 'ROW'),
            ('!converge_shard_update', 'AFTER UPDATE', 'ROW'),
            ('!converge_shard_truncate', 'BEFORE TRUNCATE', 'STATEMENT'),
            ('!converge_shard_changes', 'AFTER INSERT OR UPDATE OR DELETE', 'ROW')
        ) w (name, events, level)
        LEFT JOIN pg_trigger g ON g.tgrelid = "table" AND g.tgname = w.name
    LOOP
        IF t.tgenabled IS NULL THEN
            EXECUTE format('CREATE TRIGGER %I %s ON %s FOR EACH %s EXECUTE FUNCTION converge.%s()',
                t.name, t.events, "table", t.level,
                CASE WHEN t.name ~ 'changes' THEN 'record_shard_change' ELSE 'guard_shard' END);
        END IF;
        IF t.tgenabled IS DISTINCT FROM (CASE WHEN t.name ~ 'changes' THEN 'D' ELSE 'A' END) THEN
            EXECUTE format('ALTER TABLE %s %s TRIGGER %I', "table",
                CASE WHEN t.name ~ 'changes' THEN 'DISABLE' ELSE 'ENABLE ALWAYS' END, t.name);
        END IF;
    END LOOP;
    IF EXISTS (SELECT FROM pg_trigger g
        WHERE g.tgrelid = "table" AND g.tgname = '~~converge_stamp' AND (g.tgenabled <> 'A'
            OR g.tgnargs > 0 AND NOT current_setting('converge.always_capture')::bool))
    THEN
        PERFORM converge.capture_subscriptions("table");
    END IF;
END $$;
COMMENT ON FUNCTION converge_internal.create_shard_triggers(regclass, name) IS
    'internal: give a table of this node the triggers of a sharded table, as far as it lacks them';
CREATE FUNCTION converge_internal.check_shard_movable() RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    node text := current_setting('converge.node_name');
    k record;
BEGIN
    IF NOT has_parameter_privilege('session_replication_role', 'SET') THEN
        RAISE insufficient_privilege USING
            MESSAGE = format('role "%s" cannot move rows on node "%s"', CURRENT_USER, node),
            HINT = format('Run GRANT SET ON PARAMETER session_replication_role TO %I on all nodes '
                'of both shards.', CURRENT_USER);
    END IF;
    -- a foreign key to a sharded table must pair the shard keys of both tables
    SELECT c.conname, c.conrelid::regclass AS child INTO k
    FROM pg_constraint c
        JOIN converge.sharded_tables p
            ON p."table" = COALESCE(pg_partition_root(c.confrelid), c.confrelid)
        LEFT JOIN converge.sharded_tables s
            ON s."table" = COALESCE(pg_partition_root(c.conrelid), c.conrelid)
    WHERE c.contype = 'f' AND NOT EXISTS (
        SELECT FROM unnest(c.conkey, c.confkey) u (child, parent), pg_attribute a, pg_attribute b
        WHERE (a.attrelid, a.attnum, a.attname) = (c.conrelid, u.child, s.shard_key)
            AND (b.attrelid, b.attnum, b.attname) = (c.confrelid, u.parent, p.shard_key));
    IF FOUND THEN
        RAISE invalid_foreign_key USING
            MESSAGE = format('foreign key "%s" of table %s could point to another shard',
                k.conname, k.child),
            HINT = 'Shard both tables, and include their shard keys in the foreign key.';
    END IF;
    PERFORM converge_internal.check_sharded_table(s."table", s.shard_key, '{}'),
        converge_internal.create_shard_triggers(s."table", s.shard_key)
    FROM converge.sharded_tables s;
END $$;
COMMENT ON FUNCTION converge_internal.check_shard_movable() IS
    'internal: fail unless rows can be moved from and to this node, and mend its triggers';
CREATE FUNCTION converge_internal.check_shard_parents() RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    orphan record;
BEGIN
    WITH referring AS MATERIALIZED (
        SELECT DISTINCT s."table" FROM converge.sharded_tables s, pg_constraint c
        WHERE c.conrelid = s."table" AND c.contype = 'f' AND c.conparentid = 0
            AND c.confrelid NOT IN (SELECT p."table" FROM converge.sharded_tables p))
    SELECT r."table", o.parent INTO orphan FROM referring r, converge.orphans(r."table") o
    WHERE o.parent NOT IN (SELECT p."table" FROM converge.sharded_tables p) LIMIT 1;
    IF FOUND THEN
        RAISE foreign_key_violation USING MESSAGE = format(
            'rows of table %s refer to rows that table %s does not have on node "%s"',
            orphan."table", orphan.parent, current_setting('converge.node_name'));
    END IF;
END $$;
COMMENT ON FUNCTION converge_internal.check_shard_parents() IS
    'internal: fail if sharded rows of this node refer to missing rows of an unsharded table';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE FUNCTION converge_internal.check_shards_agree(map converge.shard_map) RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    pair record;
BEGIN
    PERFORM converge_internal.shard_require(map, s, false)
        FROM unnest(converge_internal.shard_numbers(map)) s;
    WITH shards AS MATERIALIZED (
        SELECT map.names[s] AS name, f[1]::int4range AS shares, f[2] AS total, f[3] AS encoding
        FROM unnest(converge_internal.shard_numbers(map)) s,
            converge_internal.shard_query(converge_internal.shard_link(s),
            'SELECT unnest(ARRAY[int4range(first_share, last_share + 1)::text, id_shares::text, '
            'getdatabaseencoding()]) FROM converge.id_share_range()') f)
    SELECT a.name AS one, b.name AS other, a.encoding <> b.encoding AS by_encoding INTO pair
    FROM shards a JOIN shards b ON a.name < b.name
    WHERE a.shares && b.shares OR a.total <> b.total OR a.encoding <> b.encoding;
    IF pair.by_encoding THEN
        RAISE object_not_in_prerequisite_state USING
            MESSAGE = format('shards "%s" and "%s" have different encodings', pair.one, pair.other);
    ELSIF FOUND THEN
        RAISE object_not_in_prerequisite_state USING
            MESSAGE = format('shards "%s" and "%s" can generate the same ids', pair.one,
                pair.other),
            HINT = 'All groups need the same number of sequence offsets, and ranges of them '
                || 'that do not overlap; see converge.set_id_share_range().';
    END IF;
END $$;
COMMENT ON FUNCTION converge_internal.check_shards_agree(converge.shard_map) IS
    'internal: fail unless all shards answer, have one encoding, and generate different ids';
CREATE FUNCTION converge_internal.shard_fingerprint(link text, expected text DEFAULT NULL)
    RETURNS text
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    state text[] := converge_internal.shard_query(link, 'SELECT unnest(ARRAY[has_quarantine::text, '
        'fingerprint, current_setting(''converge.node_name'')]) '
        'FROM converge_internal.shard_node_state');
BEGIN
    IF state[1]::bool THEN
        RAISE object_not_in_prerequisite_state USING
            MESSAGE = format('cannot move buckets while node "%s" has quarantined data', state[3]),
            DETAIL = 'A quarantined row or change would be left behind.',
            HINT = 'See converge.check() on that node.';
    ELSIF state[2] <> expected THEN
        RAISE object_in_use USING MESSAGE = format(
            'a sharded table was altered on node "%s" while buckets were being moved', state[3]);
    END IF;
    RETURN state[2];
END $$;
COMMENT ON FUNCTION converge_internal.shard_fingerprint(text, text) IS
    'internal: return the fingerprint of a node; fail if it has changed, or rows are quarantined';
CREATE FUNCTION converge_internal.shard_layouts_of(link text)
    RETURNS converge_internal.shard_layouts[]
    LANGUAGE sql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT converge_internal.shard_query(link,
        'SELECT l FROM converge_internal.shard_layouts l ORDER BY name'
        )::converge_internal.shard_layouts[]
    $$;
COMMENT ON FUNCTION converge_internal.shard_layouts_of(text) IS
    'internal: the sharded tables of a node';
CREATE FUNCTION converge_internal.shard_await_writers(links text[], buckets int4[], timeout text)
    RETURNS bool
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
BEGIN
    PERFORM converge_internal.shard_query(link, format('SELECT set_config(''lock_timeout'', '
        'COALESCE(%L, current_setting(''lock_timeout'')), true); '
        'SELECT count(converge_internal.await_bucket_writers(b)) FROM unnest(%L::int4[]) b',
        timeout, buckets))
    FROM unnest(links) link;
    RETURN true;
EXCEPTION WHEN lock_not_available THEN
    RETURN false;
END $$;
COMMENT ON FUNCTION converge_internal.shard_await_writers(text[], int4[], text) IS
    'internal: wait for the present writers of buckets on these links; false after the timeout';
CREATE FUNCTION converge_internal.shard_record_changes(link text, enable bool) RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    name text;
BEGIN
    FOREACH name IN ARRAY converge_internal.shard_query(link, format('SELECT tgrelid::regclass '
        'FROM pg_trigger WHERE tgname = ''!converge_shard_changes'' AND tgparentid = 0 '
        'AND (%L OR tgenabled <> ''D'')', enable))
    LOOP
        FOR attempt IN 0..5 LOOP
            BEGIN
                PERFORM converge_internal.shard_query(link, format('SET LOCAL lock_timeout = %s; '
                    'ALTER TABLE %s %s TRIGGER "!converge_shard_changes"', 100 << attempt, name,
                    CASE WHEN enable THEN 'ENABLE ALWAYS' ELSE 'DISABLE' END));
                EXIT;
            EXCEPTION WHEN lock_not_available THEN
                IF attempt = 5 OR NOT converge_internal.shard_await_writers(ARRAY[link],
                    ARRAY(SELECT generate_series(0, 255)), NULL)
                THEN
                    RAISE lock_not_available USING
                        MESSAGE = format('a long transaction keeps table %s locked', name),
                        HINT = 'End that transaction, or raise converge.consistency_timeout.';
                END IF;
            END;
        END LOOP;
    END LOOP;
END $$;
COMMENT ON FUNCTION converge_internal.shard_record_changes(text, bool) IS
    'internal: start or stop recording which moving rows change on a node';
CREATE FUNCTION converge_internal.shard_pipe(reader text, query text, writer text, command text[],
    everywhere bool) RETURNS int8
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    size int4 := 20;
    batch text[] := converge_internal.shard_query(reader, format(
        'DECLARE batches NO SCROLL CURSOR %s FOR %s; FETCH %s FROM batches',
        CASE WHEN reader = writer THEN 'WITH HOLD' END, query, size));
    total int8 := 0;
BEGIN
    WHILE batch <> '{}' LOOP
        PERFORM converge_internal.shard_write(writer,
            'SET LOCAL session_replication_role = replica; '
            || array_to_string(command, quote_literal(batch)), everywhere);
        total := total + cardinality(batch);
        EXIT WHEN cardinality(batch) < size;
        size := LEAST(2000, 1 + 4e6 * size / octet_length(batch::text));
        batch := converge_internal.shard_query(reader, format('FETCH %s FROM batches', size));
    END LOOP;
    PERFORM converge_internal.shard_query(reader, 'CLOSE batches');
    RETURN total;
END $$;
COMMENT ON FUNCTION converge_internal.shard_pipe(text, text, text, text[], bool) IS
    'internal: put the values of a query on one link, as arrays, into a command on another; '
    'returns their number';
CREATE FUNCTION converge_internal.shard_delete_rows(reader text, keys_query text, writer text,
    t converge_internal.shard_layouts, buckets int4[], everywhere bool) RETURNS int8
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT converge_internal.shard_pipe(reader, keys_query, writer,
        ARRAY[format('DELETE FROM %s t USING unnest(', t.relation),
        format('::jsonb[]) k (key) WHERE %s AND converge.bucket_of(t.%s) = ANY (%L)', t.matches,
            t.shard_key, buckets)], everywhere)
    $$;
COMMENT ON FUNCTION converge_internal.shard_delete_rows(text, text, text,
    converge_internal.shard_layouts, int4[],
    bool) IS 'internal: delete the rows of these buckets whose keys a query returns';
CREATE FUNCTION converge_internal.shard_insert_command(t converge_internal.shard_layouts)
    RETURNS text[]
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    parts text[] := ARRAY[format('INSERT INTO %s (%s) OVERRIDING SYSTEM VALUE SELECT %s '
        'FROM unnest(', t.name, t.insert_columns, t.insert_values)];
    rest text := format('::%s[]) t', t.name);
    register text;
BEGIN
    FOREACH register IN ARRAY COALESCE(t.mvreg_columns, '{}') LOOP
        parts := parts || format('%s; UPDATE %s t SET %3$I = (SELECT converge.merge(converge.set('
            'CASE v.n WHEN 1 THEN t.%3$I ELSE converge.mvreg() END, v.value)) '
            'FROM (SELECT value, row_number() OVER (ORDER BY stamp, replica) AS n '
            'FROM converge.values(k.given)) v) '
            'FROM (SELECT t.%3$I AS given, %4$s AS key FROM unnest(',
            rest, t.relation, register, t.identity);
        rest := format('::%s[]) t WHERE converge.is_conflicted(t.%2$I)) k '
            'WHERE %3$s AND NOT converge.is_conflicted(t.%2$I)', t.name, register, t.matches);
    END LOOP;
    RETURN parts || rest;
END $$;
COMMENT ON FUNCTION converge_internal.shard_insert_command(converge_internal.shard_layouts) IS
    'internal: the parts of the command that inserts a batch of moving rows';
CREATE FUNCTION converge_internal.shard_copy_round(map converge.shard_map,
    tables converge_internal.shard_layouts[],
    fingerprints text[], only_changes bool, everywhere bool) RETURNS int8
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    reader text := converge_internal.shard_link(map.source);
    writer text := converge_internal.shard_link(map.target);
    changed text[];
    keys text;
    t converge_internal.shard_layouts;
    inserted int8;
    total int8 := 0;
BEGIN
    -- take one snapshot that includes the commits of all nodes of the source
    changed := converge_internal.shard_query(reader,
        concat('BEGIN ISOLATION LEVEL REPEATABLE READ; ',
        'SET LOCAL converge.read_consistency = ''all''; ',
        (SELECT string_agg(format('LOCK %s IN ACCESS SHARE MODE; ', l.relation), '')
            FROM unnest(tables) l),
        'SELECT DISTINCT relid::regclass FROM converge_shards.changes'));
    PERFORM converge_internal.shard_fingerprint(reader, fingerprints[1]);
    FOREACH t IN ARRAY tables LOOP
        CONTINUE WHEN only_changes AND t.name <> ALL (changed);
        keys := format('SELECT DISTINCT key FROM converge_shards.changes '
            'WHERE relid = %L::regclass', t.name);
        IF only_changes THEN
            total := total
                + converge_internal.shard_delete_rows(reader, keys, writer, t, map.moving,
                    everywhere);
        END IF;
        inserted := converge_internal.shard_pipe(reader,
            format('SELECT %s ROW(%s)::text COLLATE "C" FROM %s t '
                'WHERE converge.bucket_of(t.%s) = ANY (%L)',
                CASE WHEN only_changes THEN 'DISTINCT' END, t.row_values,
                CASE WHEN only_changes THEN format('(%s) k, LATERAL (SELECT * FROM %s t '
                    'WHERE %s OFFSET 0)', keys, t.relation, t.matches) ELSE t.relation END,
                t.shard_key, map.moving),
            writer, converge_internal.shard_insert_command(t), everywhere);
        total := total + CASE WHEN only_changes THEN 0 ELSE inserted END;
    END LOOP;
    PERFORM converge_internal.shard_fingerprint(writer, fingerprints[2]);
    -- this deletes only the changes that the snapshot shows; later ones stay for the next round
    PERFORM converge_internal.shard_query(reader, 'DELETE FROM converge_shards.changes; COMMIT');
    RETURN total;
END $$;
COMMENT ON FUNCTION converge_internal.shard_copy_round(converge.shard_map,
    converge_internal.shard_layouts[], text[],
    bool, bool) IS
    'internal: make the moving rows of the target equal to one snapshot of the source; returns the '
    'number of rows that were copied or had changed';
CREATE FUNCTION converge_internal.check_shard_move(map converge.shard_map)
    RETURNS converge_internal.shard_layouts[]
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    writer text := converge_internal.shard_link(map.target);
    tables converge_internal.shard_layouts[] := converge_internal.shard_layouts_of(writer);
    problem text;
BEGIN
    PERFORM converge_internal.check_shards_agree(map),
        converge_internal.shard_require(map, map.source, true);
    PERFORM converge_internal.shard_query(link, 'SELECT converge_internal.check_shard_movable()')
    FROM unnest(converge_internal.shard_links(ARRAY[map.source, map.target])) link;
    -- both shards must have the same sharded tables
    SELECT name INTO problem
    FROM unnest(converge_internal.shard_layouts_of(converge_internal.shard_link(map.source))) s
        FULL JOIN unnest(tables) t USING (name)
    WHERE s.definition IS DISTINCT FROM t.definition;
    IF FOUND THEN
        RAISE invalid_table_definition USING
            MESSAGE = format('table %s differs between shards "%s" and "%s"', problem,
                map.names[map.source], map.names[map.target]),
            HINT = 'The table must be sharded in both shards, with the same columns, types, and '
                || 'keys.';
    END IF;
    -- every router must be able to reach the target
    SELECT node INTO problem FROM unnest(converge_internal.shard_links()) link,
        unnest(converge_internal.shard_query(link,
            format('SELECT current_setting(''converge.node_name'') '
            'FROM converge_internal.routers WHERE router IS NOT NULL AND %L <> ALL (shards)',
            map.names[map.target]))) node;
    IF FOUND THEN
        RAISE object_not_in_prerequisite_state USING
            MESSAGE = format('the router of node "%s" does not know shard "%s"', problem,
                map.names[map.target]),
            HINT = 'Call converge.create_router() on that node.';
    END IF;
    -- the target must have no rows of these buckets yet
    PERFORM converge_internal.shard_query(writer,
        format('SELECT converge_internal.check_sharded_table("table", '
        'shard_key, %L) FROM converge.sharded_tables', map.moving));
    PERFORM converge_internal.shard_fingerprint(converge_internal.shard_link(map.source)),
        converge_internal.shard_fingerprint(writer);
    RETURN tables;
END $$;
COMMENT ON FUNCTION converge_internal.check_shard_move(converge.shard_map) IS
    'internal: fail unless a move can begin, and return the sharded tables of its target';
CREATE FUNCTION converge_internal.shard_copy(map converge.shard_map) RETURNS converge.shard_map
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    tables converge_internal.shard_layouts[] := converge_internal.check_shard_move(map);
    sources text[] := converge_internal.shard_links(ARRAY[map.source]);
    everywhere bool := converge_internal.shard_is_complete(map.target);
    fingerprints text[];
    is_quiet bool;
    copied int8;
    changed int8;
    bucket int4;
BEGIN
    -- record changes from now on, and copy all rows
    map := converge_internal.shard_publish(map, 'copying', map.source, ARRAY[map.source]);
    PERFORM converge_internal.shard_record_changes(sources[1], true);
    fingerprints := ARRAY[converge_internal.shard_fingerprint(sources[1]),
        converge_internal.shard_fingerprint(converge_internal.shard_link(map.target))];
    copied := converge_internal.shard_copy_round(map, tables, fingerprints, false, everywhere);
    PERFORM converge_internal.shard_query(converge_internal.shard_link(map.target),
        'SELECT converge_internal.check_shard_parents()');
    FOR attempt IN 1..20 LOOP
        -- pause only when the writers are brief, and few changes are left to copy
        is_quiet := converge_internal.shard_await_writers(sources, map.moving, NULL);
        changed := converge_internal.shard_copy_round(map, tables, fingerprints, true, everywhere);
        PERFORM converge_internal.shard_query(sources[1], 'VACUUM converge_shards.changes');
        CONTINUE WHEN NOT is_quiet OR changed > 1000;

        map := converge_internal.shard_publish(map, 'paused', map.source, ARRAY[map.source]);
        IF NOT converge_internal.shard_await_writers(sources, map.moving, '1s') THEN
            map := converge_internal.shard_publish(map, 'copying', map.source, ARRAY[map.source]);
            CONTINUE;
        END IF;
        -- no writer is left: copy the last changes, and then store a version of the map on the
        -- writer, so that a node of the target that has this version has all rows
        changed := converge_internal.shard_copy_round(map, tables, fingerprints, true, everywhere);
        map := converge_internal.shard_publish(map, 'paused', map.target,
            CASE WHEN everywhere THEN ARRAY[map.target] ELSE '{}' END, true);
        RAISE NOTICE 'copied % rows of % buckets from shard "%" to "%", and % during the pause',
            copied, cardinality(map.moving), map.names[map.source], map.names[map.target], changed;
        FOREACH bucket IN ARRAY map.moving LOOP
            map.owners[bucket + 1] := map.target;
        END LOOP;
        map.copied_version := map.version;
        map.step := 'released';
        RETURN map;
    END LOOP;
    RAISE object_in_use USING MESSAGE = 'could not find a moment to pause the writers',
        DETAIL = 'Transactions on these buckets are long, or write faster than rows are copied.',
        HINT = 'Move fewer buckets at a time, or when there is less load.';
END $$;
COMMENT ON FUNCTION converge_internal.shard_copy(converge.shard_map) IS
    'internal: copy the moving buckets and pause their writers; returns the map that releases '
    'them, which is not stored yet';
CREATE FUNCTION converge_internal.shard_end_pause(map converge.shard_map) RETURNS converge.shard_map
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    bucket int4;
BEGIN
    -- until the source has released the buckets, the move is undone
    IF map.step IN ('copying', 'paused', 'undoing') THEN
        PERFORM converge_internal.shard_require(map, map.source, false);
        RETURN converge_internal.shard_publish(map, 'undoing', map.source, '{}');
    ELSIF map.step = 'released' THEN
        PERFORM converge_internal.shard_require(map, map.source, true);
        map := converge_internal.shard_publish(map, 'released', map.source, ARRAY[map.source],
            true);
    END IF;
    IF converge_internal.shard_link(map.target, map.copied_version) IS NOT NULL THEN
        RETURN converge_internal.shard_publish(map, 'moved', map.target,
            CASE WHEN converge_internal.shard_is_complete(map.target) THEN ARRAY[map.target]
                ELSE '{}' END);
    END IF;
    -- if all nodes of the target answer and none has the rows, only the source has them
    PERFORM converge_internal.shard_require(map, map.target, true),
        converge_internal.shard_require(map, map.source, true);
    RAISE WARNING 'shard "%" has lost the moved rows, so shard "%" keeps them',
        map.names[map.target], map.names[map.source];
    FOREACH bucket IN ARRAY map.moving LOOP
        map.owners[bucket + 1] := map.source;
    END LOOP;
    map.copied_version := 0;
    RETURN converge_internal.shard_publish(map, 'undoing', map.source, ARRAY[map.source]);
END $$;
COMMENT ON FUNCTION converge_internal.shard_end_pause(converge.shard_map) IS
    'internal: let the target take writes if the source has released the buckets, else the source';
CREATE FUNCTION converge_internal.shard_finish(map converge.shard_map) RETURNS converge.shard_map
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    parties int4[] := ARRAY[map.source, map.target];
    loser text;
BEGIN
    IF map.step = 'idle' THEN
        RETURN map;
    END IF;
    map := converge_internal.shard_end_pause(map);
    IF NOT (converge_internal.shard_is_complete(map.source)
        AND converge_internal.shard_is_complete(map.target)) THEN
        RAISE WARNING 'the move is not finished, as a node of shard "%" or "%" does not answer',
            map.names[map.source], map.names[map.target]
            USING DETAIL = format('Shard "%s" owns the buckets, and the other still has copies.',
                map.names[map.owners[map.moving[1] + 1]]),
            HINT = 'Call converge.finish_move() when all their nodes answer.';
        RETURN map;
    END IF;
    PERFORM converge_internal.shard_record_changes(link, false),
        converge_internal.shard_query(link, 'DELETE FROM converge_shards.changes')
    FROM unnest(converge_internal.shard_links(ARRAY[map.source])) link;
    -- the shard that does not own the buckets now deletes its copies of their rows
    loser := converge_internal.shard_link(CASE map.step WHEN 'moved' THEN map.source
        ELSE map.target END);
    PERFORM converge_internal.shard_catch_up(loser),
        converge_internal.shard_query(loser, 'SELECT converge_internal.check_shard_movable()');
    PERFORM converge_internal.shard_delete_rows(loser,
        format('SELECT %s FROM %s t WHERE converge.bucket_of(t.%s) = ANY (%L)', t.identity,
            t.relation, t.shard_key, map.moving), loser, t, map.moving, true)
    FROM unnest(converge_internal.shard_layouts_of(loser)) t;
    PERFORM converge_internal.shard_fingerprint(loser);
    SELECT '{}', NULL, NULL, 0 INTO map.moving, map.source, map.target, map.copied_version;
    RETURN converge_internal.shard_publish(map, 'idle', parties[1], parties);
END $$;
COMMENT ON FUNCTION converge_internal.shard_finish(converge.shard_map) IS
    'internal: complete or undo the move of a map, as far as the nodes that answer allow';
CREATE FUNCTION converge.finish_move() RETURNS bool
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    map converge.shard_map;
BEGIN
    map := converge_internal.shard_begin();
    IF map.step <> 'idle' THEN
        map := converge_internal.shard_finish(map);
    ELSE
        -- A shard may have missed the end of the last move.  If all shards answer, no later move
        -- can be hidden on the nodes that do not.
        PERFORM converge_internal.shard_require(map, s, false)
            FROM unnest(converge_internal.shard_numbers(map)) s;
        PERFORM converge_internal.shard_publish(map, 'idle', map.this_shard, '{}');
    END IF;
    PERFORM converge_internal.shard_disconnect();
    RETURN map.step = 'idle';
EXCEPTION WHEN OTHERS OR query_canceled THEN
    PERFORM converge_internal.shard_disconnect();
    RAISE;
END $$;
COMMENT ON FUNCTION converge.finish_move() IS
    'complete or undo an interrupted move of buckets; false if it must be called again';
CREATE FUNCTION converge.move_buckets(buckets int4[], shard text) RETURNS int4
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    map converge.shard_map;
    target int4;
    move record;
    moved int4 := 0;
BEGIN
    IF (0 <= ALL (buckets) AND 255 >= ALL (buckets)) IS NOT TRUE THEN
        RAISE invalid_parameter_value USING MESSAGE = 'buckets must be numbers from 0 to 255';
    END IF;
    -- first finish a move that was interrupted; then make one move for each source
    map := converge_internal.shard_finish(converge_internal.shard_begin());
    target := converge_internal.shard_number(map, shard);
    FOR move IN SELECT map.owners[b + 1] AS source, array_agg(DISTINCT b) AS buckets
        FROM unnest(buckets) b WHERE map.owners[b + 1] <> target GROUP BY 1 ORDER BY 1
    LOOP
        PERFORM converge_internal.shard_require_idle(map);
        SELECT move.buckets, move.source, target INTO map.moving, map.source, map.target;
        map := converge_internal.shard_finish(converge_internal.shard_copy(map));
        moved := moved + cardinality(move.buckets);
    END LOOP;
    PERFORM converge_internal.shard_disconnect();
    RETURN moved;
EXCEPTION WHEN OTHERS OR query_canceled THEN
    IF map.source IS NOT NULL THEN
        BEGIN
            PERFORM converge_internal.shard_finish(converge_internal.shard_begin());
        EXCEPTION WHEN OTHERS OR query_canceled THEN
            RAISE WARNING 'the move is not finished: %', SQLERRM
                USING HINT = 'Call converge.finish_move().';
        END;
    END IF;
    PERFORM converge_internal.shard_disconnect();
    RAISE;
END $$;
COMMENT ON FUNCTION converge.move_buckets(int4[], text) IS
    'move buckets and their rows to a shard while the application runs; returns their number';
CREATE FUNCTION converge_internal.spread_buckets(names text[]) RETURNS int4
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT sum(converge.move_buckets(buckets, name))::int4
    FROM (SELECT converge_internal.ring_owner(b::text, names) AS name, array_agg(b) AS buckets
        FROM generate_series(0, 255) b GROUP BY 1 ORDER BY 1) wanted
    $$;
COMMENT ON FUNCTION converge_internal.spread_buckets(text[]) IS
    'internal: move each bucket to the shard that a hash ring of these names has for it';
CREATE FUNCTION converge.rebalance_shards() RETURNS int4
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$ SELECT converge_internal.spread_buckets(array_agg(name)) FROM converge.shards $$;
COMMENT ON FUNCTION converge.rebalance_shards() IS
    'move buckets so that they are spread evenly over the shards; returns their number';
REVOKE ALL ON FUNCTION converge.finish_move(), converge.move_buckets(int4[], text),
    converge.rebalance_shards() FROM PUBLIC;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE FUNCTION converge_internal.shard_guard_table(map converge.shard_map, shards int4[],
    name text,
    key name) RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
BEGIN
    -- check the rows, create the triggers, and check again for rows written in between
    FOR pass IN 1..2 LOOP
        PERFORM converge_internal.shard_catch_up(converge_internal.shard_link(s)),
            converge_internal.shard_query(converge_internal.shard_link(s),
                format('SELECT converge_internal.check_sharded_table(%L, %L, %L)', name, key,
                    ARRAY(SELECT b FROM generate_series(0, 255) b WHERE map.owners[b + 1] <> s)))
        FROM unnest(shards) s;
        EXIT WHEN pass = 2;
        PERFORM converge_internal.shard_write(link,
            format('SELECT converge_internal.create_shard_triggers(%L, %L)', name, key), true)
        FROM unnest(converge_internal.shard_links(shards)) link;
    END LOOP;
END $$;
COMMENT ON FUNCTION converge_internal.shard_guard_table(converge.shard_map, int4[], text, name) IS
    'internal: make a table a sharded one on all nodes of these shards';
CREATE FUNCTION converge.add_shard(name text, conninfo text) RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    own int4 := (converge_internal.current_shard_map()).this_shard;
    map converge.shard_map;
    shard int4;
BEGIN
    IF (name ~ '^[A-Za-z0-9_-]{1,30}$') IS NOT TRUE THEN
        RAISE invalid_name USING MESSAGE = 'invalid name for a shard',
            HINT = 'Use up to 30 letters, digits, underscores, and hyphens.';
    END IF;
    map := converge_internal.shard_begin(name,
        converge_internal.normalize_conninfo(COALESCE(conninfo, '')));
    shard := converge_internal.shard_number(map, name);
    IF shard > 255 THEN
        RAISE program_limit_exceeded USING MESSAGE = 'cannot add more than 255 shards';
    END IF;
    PERFORM converge_internal.shard_require(map, s, true)
    FROM unnest(ARRAY[shard, own, map.source]) s WHERE s IS NOT NULL;
    IF own IS NULL AND NOT EXISTS (SELECT FROM converge_internal.shard_members(shard) m
        WHERE m.node = current_setting('converge.node_name'))
    THEN
        RAISE object_not_in_prerequisite_state USING MESSAGE = 'this node belongs to no shard',
            HINT = 'Declare its own group first, or call this on a node of an existing shard.';
    END IF;
    PERFORM converge_internal.check_shards_agree(map);
    -- a group without a map is new, and needs our tables and the triggers of the sharded tables
    IF converge_internal.shard_link(shard, 1) IS NULL THEN
        PERFORM converge_internal.shard_write(link,
            'SELECT converge_internal.create_shard_schema()', true)
        FROM unnest(converge_internal.shard_links(ARRAY[shard])) link;
        PERFORM converge_internal.shard_guard_table(map, ARRAY[shard], t."table"::text, t.shard_key)
        FROM converge.sharded_tables t;
    END IF;
    PERFORM converge_internal.shard_publish(map, map.step, COALESCE(own, shard), ARRAY(
        SELECT s FROM unnest(converge_internal.shard_numbers(map)) s
            WHERE converge_internal.shard_is_complete(s)));
    PERFORM converge_internal.shard_disconnect();
EXCEPTION WHEN OTHERS OR query_canceled THEN
    PERFORM converge_internal.shard_disconnect();
    RAISE;
END $$;
COMMENT ON FUNCTION converge.add_shard(text, text) IS
    'declare a group as a shard, or change its hosts; the first shard gets all buckets';
CREATE FUNCTION converge.remove_shard(name text) RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    map converge.shard_map := converge_internal.current_shard_map();
    shard int4 := converge_internal.shard_number(map, name);
    own int4 := map.this_shard;
BEGIN
    IF shard = own THEN
        RAISE object_in_use USING MESSAGE = 'cannot remove the shard of this node',
            HINT = 'Call this on a node of another shard.';
    END IF;
    -- move each of its buckets to the shard that a hash ring of the other shards proposes
    PERFORM converge.move_buckets(array_agg(b), target)
    FROM unnest((SELECT s.buckets FROM converge.shards s WHERE s.name = remove_shard.name)) b,
        converge_internal.ring_owner(b::text, array_remove(map.names, name)) target
    GROUP BY target;
    map := converge_internal.shard_begin();
    PERFORM converge_internal.shard_require_idle(map),
        converge_internal.shard_require(map, own, true);
    PERFORM converge_internal.shard_require(map, s, false)
    FROM unnest(converge_internal.shard_numbers(map)) s WHERE s <> shard;
    IF shard = ANY (map.owners) THEN
        RAISE object_in_use USING MESSAGE = format('shard "%s" was assigned new buckets while it '
            || 'was being removed', name);
    END IF;
    map.names[shard] := NULL;
    map.conninfos[shard] := NULL;
    PERFORM converge_internal.shard_publish(map, 'idle', own, ARRAY[own]);
    -- without a map, the group is no longer a shard
    PERFORM converge_internal.shard_write(converge_internal.shard_link(shard),
        'DELETE FROM converge_shards.maps',
        false);
    PERFORM converge_internal.shard_disconnect();
EXCEPTION WHEN OTHERS OR query_canceled THEN
    PERFORM converge_internal.shard_disconnect();
    RAISE;
END $$;
COMMENT ON FUNCTION converge.remove_shard(text) IS
    'move the buckets of a shard to the others, and remove it from the map';
CREATE FUNCTION converge.shard_table("table" regclass, shard_key name) RETURNS void
    LANGUAGE plpgsql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    map converge.shard_map;
BEGIN
    map := converge_internal.shard_begin();
    PERFORM converge_internal.shard_require_idle(map), converge_internal.shard_require(map, s, true)
    FROM unnest(converge_internal.shard_numbers(map)) s;
    PERFORM converge_internal.shard_guard_table(map, converge_internal.shard_numbers(map),
        "table"::text, shard_key);
    PERFORM converge_internal.shard_disconnect();
EXCEPTION WHEN OTHERS OR query_canceled THEN
    PERFORM converge_internal.shard_disconnect();
    RAISE;
END $$;
COMMENT ON FUNCTION converge.shard_table(regclass, name) IS
    'declare the shard key of a table in all shards, each of which then accepts only its own rows';
CREATE FUNCTION converge.unshard_table("table" regclass) RETURNS void
    LANGUAGE plpgsql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    map converge.shard_map;
BEGIN
    map := converge_internal.shard_begin();
    PERFORM converge_internal.shard_require_idle(map), converge_internal.shard_require(map, s, true)
    FROM unnest(converge_internal.shard_numbers(map)) s;
    PERFORM converge_internal.shard_write(link, (SELECT string_agg(format(
            'DROP TRIGGER IF EXISTS "!converge_shard_%s" ON %s', suffix, "table"), '; ')
        FROM unnest(ARRAY['changes', 'truncate', 'update', 'key']) suffix), true)
    FROM unnest(converge_internal.shard_links()) link;
    PERFORM converge_internal.shard_disconnect();
EXCEPTION WHEN OTHERS OR query_canceled THEN
    PERFORM converge_internal.shard_disconnect();
    RAISE;
END $$;
COMMENT ON FUNCTION converge.unshard_table(regclass) IS
    'remove the shard key of a table in all shards; its rows stay where they are';
REVOKE ALL ON FUNCTION converge.add_shard(text, text), converge.remove_shard(text),
    converge.shard_table(regclass, name), converge.unshard_table(regclass) FROM PUBLIC;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OPERATOR FAMILY converge.shard_integer_ops USING hash;
CREATE FUNCTION converge_internal.route_key(key int2, seed int8) RETURNS int8
    LANGUAGE C IMMUTABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'route_key';
COMMENT ON FUNCTION converge_internal.route_key(int2, int8) IS
    'internal: the hash function of a router, which follows the shard map';
CREATE OPERATOR CLASS converge.shard_int2_ops FOR TYPE int2 USING hash FAMILY converge.shard_integer_ops AS
    OPERATOR 1 =, FUNCTION 2 converge_internal.route_key(int2, int8);
COMMENT ON OPERATOR CLASS converge.shard_int2_ops USING hash IS
    'internal: partitions a router by shard';
CREATE FUNCTION converge_internal.route_key(key int4, seed int8) RETURNS int8
    LANGUAGE C IMMUTABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'route_key';
COMMENT ON FUNCTION converge_internal.route_key(int4, int8) IS
    'internal: the hash function of a router, which follows the shard map';
CREATE OPERATOR CLASS converge.shard_int4_ops FOR TYPE int4 USING hash FAMILY converge.shard_integer_ops AS
    OPERATOR 1 =, FUNCTION 2 converge_internal.route_key(int4, int8);
COMMENT ON OPERATOR CLASS converge.shard_int4_ops USING hash IS
    'internal: partitions a router by shard';
CREATE FUNCTION converge_internal.route_key(key int8, seed int8) RETURNS int8
    LANGUAGE C IMMUTABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'route_key';
COMMENT ON FUNCTION converge_internal.route_key(int8, int8) IS
    'internal: the hash function of a router, which follows the shard map';
CREATE OPERATOR CLASS converge.shard_int8_ops FOR TYPE int8 USING hash FAMILY converge.shard_integer_ops AS
    OPERATOR 1 =, FUNCTION 2 converge_internal.route_key(int8, int8);
COMMENT ON OPERATOR CLASS converge.shard_int8_ops USING hash IS
    'internal: partitions a router by shard';
ALTER OPERATOR FAMILY converge.shard_integer_ops USING hash ADD
    OPERATOR 1 = (int2, int4), OPERATOR 1 = (int2, int8), OPERATOR 1 = (int4, int2),
    OPERATOR 1 = (int4, int8), OPERATOR 1 = (int8, int2), OPERATOR 1 = (int8, int4);
CREATE FUNCTION converge_internal.route_key(key numeric, seed int8) RETURNS int8
    LANGUAGE C IMMUTABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'route_key';
COMMENT ON FUNCTION converge_internal.route_key(numeric, int8) IS
    'internal: the hash function of a router, which follows the shard map';
CREATE OPERATOR CLASS converge.shard_numeric_ops FOR TYPE numeric USING hash  AS
    OPERATOR 1 =, FUNCTION 2 converge_internal.route_key(numeric, int8);
COMMENT ON OPERATOR CLASS converge.shard_numeric_ops USING hash IS
    'internal: partitions a router by shard';
CREATE FUNCTION converge_internal.route_key(key text, seed int8) RETURNS int8
    LANGUAGE C IMMUTABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'route_key';
COMMENT ON FUNCTION converge_internal.route_key(text, int8) IS
    'internal: the hash function of a router, which follows the shard map';
CREATE OPERATOR CLASS converge.shard_text_ops FOR TYPE text USING hash  AS
    OPERATOR 1 =, FUNCTION 2 converge_internal.route_key(text, int8);
COMMENT ON OPERATOR CLASS converge.shard_text_ops USING hash IS
    'internal: partitions a router by shard';
CREATE FUNCTION converge_internal.route_key(key bpchar, seed int8) RETURNS int8
    LANGUAGE C IMMUTABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'route_key';
COMMENT ON FUNCTION converge_internal.route_key(bpchar, int8) IS
    'internal: the hash function of a router, which follows the shard map';
CREATE OPERATOR CLASS converge.shard_bpchar_ops FOR TYPE bpchar USING hash  AS
    OPERATOR 1 =, FUNCTION 2 converge_internal.route_key(bpchar, int8);
COMMENT ON OPERATOR CLASS converge.shard_bpchar_ops USING hash IS
    'internal: partitions a router by shard';
CREATE FUNCTION converge_internal.route_key(key uuid, seed int8) RETURNS int8
    LANGUAGE C IMMUTABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'route_key';
COMMENT ON FUNCTION converge_internal.route_key(uuid, int8) IS
    'internal: the hash function of a router, which follows the shard map';
CREATE OPERATOR CLASS converge.shard_uuid_ops FOR TYPE uuid USING hash  AS
    OPERATOR 1 =, FUNCTION 2 converge_internal.route_key(uuid, int8);
COMMENT ON OPERATOR CLASS converge.shard_uuid_ops USING hash IS
    'internal: partitions a router by shard';
CREATE FUNCTION converge_internal.route_key(key bytea, seed int8) RETURNS int8
    LANGUAGE C IMMUTABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'route_key';
COMMENT ON FUNCTION converge_internal.route_key(bytea, int8) IS
    'internal: the hash function of a router, which follows the shard map';
CREATE OPERATOR CLASS converge.shard_bytea_ops FOR TYPE bytea USING hash  AS
    OPERATOR 1 =, FUNCTION 2 converge_internal.route_key(bytea, int8);
COMMENT ON OPERATOR CLASS converge.shard_bytea_ops USING hash IS
    'internal: partitions a router by shard';
CREATE FUNCTION converge_internal.route_key(key date, seed int8) RETURNS int8
    LANGUAGE C IMMUTABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'route_key';
COMMENT ON FUNCTION converge_internal.route_key(date, int8) IS
    'internal: the hash function of a router, which follows the shard map';
CREATE OPERATOR CLASS converge.shard_date_ops FOR TYPE date USING hash  AS
    OPERATOR 1 =, FUNCTION 2 converge_internal.route_key(date, int8);
COMMENT ON OPERATOR CLASS converge.shard_date_ops USING hash IS
    'internal: partitions a router by shard';
CREATE FUNCTION converge_internal.route_key(key timestamp, seed int8) RETURNS int8
    LANGUAGE C IMMUTABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'route_key';
COMMENT ON FUNCTION converge_internal.route_key(timestamp, int8) IS
    'internal: the hash function of a router, which follows the shard map';
CREATE OPERATOR CLASS converge.shard_timestamp_ops FOR TYPE timestamp USING hash  AS
    OPERATOR 1 =, FUNCTION 2 converge_internal.route_key(timestamp, int8);
COMMENT ON OPERATOR CLASS converge.shard_timestamp_ops USING hash IS
    'internal: partitions a router by shard';
CREATE FUNCTION converge_internal.route_key(key timestamptz, seed int8) RETURNS int8
    LANGUAGE C IMMUTABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'route_key';
COMMENT ON FUNCTION converge_internal.route_key(timestamptz, int8) IS
    'internal: the hash function of a router, which follows the shard map';
CREATE OPERATOR CLASS converge.shard_timestamptz_ops FOR TYPE timestamptz USING hash  AS
    OPERATOR 1 =, FUNCTION 2 converge_internal.route_key(timestamptz, int8);
COMMENT ON OPERATOR CLASS converge.shard_timestamptz_ops USING hash IS
    'internal: partitions a router by shard';
CREATE FUNCTION converge_internal.router_opclass(type oid) RETURNS name
    LANGUAGE sql STABLE STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
    WITH RECURSIVE bases (oid) AS (
        SELECT type UNION SELECT t.typbasetype FROM pg_type t JOIN bases b ON b.oid = t.oid)
    SELECT o.opcname FROM bases b, pg_opclass o
    WHERE o.opcnamespace = 'converge'::regnamespace AND o.opcname ~ '^shard_'
        AND o.opcintype = CASE b.oid WHEN 'varchar'::regtype THEN 'text'::regtype ELSE b.oid END
    $$;
COMMENT ON FUNCTION converge_internal.router_opclass(oid) IS
    'internal: the operator class of a router whose shard key has this type, or null';
CREATE FUNCTION converge_internal.is_in_buckets(key anycompatible, buckets bytea) RETURNS bool
    LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'is_in_buckets';
COMMENT ON FUNCTION converge_internal.is_in_buckets(anycompatible, bytea) IS
    'internal: whether the bit for the bucket of a key is set';
CREATE FUNCTION converge_internal.require_buckets(buckets bytea) RETURNS bool
    LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'require_buckets';
COMMENT ON FUNCTION converge_internal.require_buckets(bytea) IS
    'internal: fail unless this group owns the buckets whose bits are set';
CREATE VIEW converge_internal.router_columns AS
    SELECT a.attrelid AS relid, a.attnum, a.attname AS name,
        concat_ws(' ', quote_ident(a.attname), format_type(a.atttypid, a.atttypmod),
            'COLLATE ' || NULLIF(a.attcollation, t.typcollation)::regcollation,
            CASE WHEN c.is_computed THEN 'GENERATED ALWAYS AS (NULL) STORED' END) AS definition,
        c.is_computed
    FROM pg_attribute a JOIN pg_type t ON t.oid = a.atttypid,
        LATERAL (SELECT a.attgenerated <> '' OR a.attidentity = 'a'
            AND (a.attrelid, a.attname) NOT IN (SELECT * FROM converge.sharded_tables))
            c (is_computed)
    WHERE a.attnum > 0 AND NOT a.attisdropped AND a.attname <> '_converge';
COMMENT ON VIEW converge_internal.router_columns IS 'internal: columns as a router declares them';
CREATE VIEW converge_internal.router_servers AS
    SELECT s.name AS shard, 'converge_' || s.name AS server, f.oid, o.wanted, o.present
    FROM converge.shards s LEFT JOIN pg_foreign_server f ON f.srvname = 'converge_' || s.name,
        LATERAL (SELECT converge_internal.conninfo_options(s.conninfo) - 'user',
            (SELECT jsonb_object_agg(option_name, option_value)
                FROM pg_options_to_table(f.srvoptions))) o (wanted, present);
COMMENT ON VIEW converge_internal.router_servers IS
    'internal: the foreign server of each shard, and the connection options that it needs and has';
CREATE VIEW converge_internal.routers AS
    WITH wanted AS (
        SELECT s."table", s.shard_key, c.relname, c.relowner, c.relkind,
            (CASE n.nspname WHEN 'public' THEN 'router' ELSE 'router_' || n.nspname END)::name
                AS schema
        FROM converge.sharded_tables s JOIN pg_class c ON c.oid = s."table"
            JOIN pg_namespace n ON n.oid = c.relnamespace),
    present AS (
        SELECT c.oid::regclass AS router, c.relname, n.nspname AS schema, a.attname AS router_key
        FROM pg_partitioned_table p JOIN pg_class c ON c.oid = p.partrelid
            JOIN pg_namespace n ON n.oid = c.relnamespace
            JOIN pg_attribute a ON a.attrelid = c.oid AND a.attnum = p.partattrs[0]
            JOIN pg_opclass o ON o.oid = p.partclass[0]
        WHERE o.opcnamespace = 'converge'::regnamespace AND o.opcname ~ '^shard_'
            AND n.nspname ~ '^router(_|$)')
    SELECT *,
        ARRAY(SELECT c.definition FROM converge_internal.router_columns c WHERE c.relid = w."table"
            ORDER BY c.attnum) AS table_columns,
        ARRAY(SELECT c.definition FROM converge_internal.router_columns c WHERE c.relid = p.router
            ORDER BY c.attnum) AS router_columns,
        ARRAY(SELECT substr(s.srvname, length('converge_') + 1) FROM pg_inherits i
                JOIN pg_foreign_table f ON f.ftrelid = i.inhrelid
                JOIN pg_foreign_server s ON s.oid = f.ftserver
            WHERE i.inhparent = p.router) COLLATE "default" AS shards
    FROM wanted w FULL JOIN present p USING (schema, relname);
COMMENT ON VIEW converge_internal.routers IS
    'internal: each sharded table, and its router on this node';
GRANT SELECT ON converge_internal.routers TO PUBLIC;
CREATE VIEW converge_internal.missing_router_mappings AS
    SELECT DISTINCT pg_get_userbyid(r.relowner) AS role, s.shard,
        format('%s USER MAPPING FOR %I SERVER %I OPTIONS (user %2$L, password ''...'')',
            CASE WHEN m.oid IS NULL THEN 'CREATE' ELSE 'ALTER' END, pg_get_userbyid(r.relowner),
            s.server) AS command
    FROM converge_internal.routers r JOIN converge_internal.router_servers s
        ON s.shard = ANY (r.shards)
        LEFT JOIN pg_user_mapping m ON m.umserver = s.oid AND m.umuser = r.relowner
    WHERE r."table" IS NOT NULL AND NOT EXISTS (SELECT FROM pg_user_mapping u
        WHERE u.umserver = s.oid AND u.umoptions IS NOT NULL);
COMMENT ON VIEW converge_internal.missing_router_mappings IS
    'internal: the foreign servers of the router that no role can log in to';
CREATE FUNCTION converge_internal.create_router_servers() RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    s record;
    changes text;
BEGIN
    FOR s IN SELECT * FROM converge_internal.router_servers LOOP
        EXECUTE format('CREATE SERVER IF NOT EXISTS %I FOREIGN DATA WRAPPER postgres_fdw',
            s.server);
        SELECT string_agg(CASE WHEN w.value IS NULL THEN format('DROP %I', key)
            ELSE format('%s %I %L', CASE WHEN p.value IS NULL THEN 'ADD' ELSE 'SET' END, key,
                w.value) END, ', ') INTO changes
        FROM jsonb_each_text(jsonb_build_object('connect_timeout', 5, 'fetch_size', 1000,
                'options', '-c lock_timeout=10s', 'extensions', 'pg_converge', 'truncatable', false)
                || COALESCE(s.present - '{port,hostaddr}'::text[], '{}') || s.wanted) w
            FULL JOIN jsonb_each_text(s.present) p USING (key)
        WHERE w.value IS DISTINCT FROM p.value;
        IF changes IS NOT NULL THEN
            EXECUTE format('ALTER SERVER %I OPTIONS (%s)', s.server, changes);
        END IF;
    END LOOP;
END $$;
COMMENT ON FUNCTION converge_internal.create_router_servers() IS
    'internal: create or update the foreign servers; options that were set manually are kept';
CREATE FUNCTION converge_internal.router_commands(r converge_internal.routers) RETURNS SETOF text
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    parent text := format('%I.%I', r.schema, r.relname);
    kept int4 := cardinality(r.router_columns);
    partition text;
    shard text;
BEGIN
    IF r.router_key = r.shard_key AND r.router_columns = r.table_columns[1:kept] THEN
        RETURN QUERY SELECT format('DROP FOREIGN TABLE %s', i.inhrelid::regclass)
            FROM pg_inherits i WHERE i.inhparent = r.router;
        RETURN QUERY SELECT format('ALTER TABLE %s ADD %s', parent, c)
            FROM unnest(r.table_columns[kept + 1:]) c;
        RETURN QUERY SELECT DISTINCT format('REVOKE ALL ON %s FROM %s CASCADE', parent,
                CASE a.grantee WHEN 0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END)
            FROM pg_class c, aclexplode(c.relacl) a
            WHERE c.oid = r.router AND a.grantee <> c.relowner;
    ELSE
        RETURN QUERY SELECT format('DROP TABLE %s', parent) WHERE r.router IS NOT NULL;
        IF r."table" IS NULL THEN
            RETURN;
        END IF;
        RETURN QUERY SELECT format('CREATE SCHEMA %1$I; GRANT USAGE ON SCHEMA %1$I TO PUBLIC',
            r.schema) WHERE to_regnamespace(quote_ident(r.schema)) IS NULL;
        RETURN QUERY SELECT format('CREATE TABLE %s (%s) PARTITION BY HASH (%I converge.%I)',
                parent, array_to_string(r.table_columns, ', '), r.shard_key,
                converge_internal.router_opclass(a.atttypid))
            FROM pg_attribute a WHERE a.attrelid = r."table" AND a.attname = r.shard_key;
    END IF;
    -- copy the table's owner, defaults and privileges, and create a partition for each shard
    RETURN NEXT format('ALTER TABLE %s OWNER TO %s', parent, r.relowner::regrole);
    RETURN QUERY SELECT format('ALTER TABLE %s ALTER %I %s', parent, c.name, COALESCE(
            'SET DEFAULT ' || regexp_replace(pg_get_expr(d.adbin, d.adrelid),
                'nextval[(](''(?:[^'']|'''')*'')::regclass[)]', E'nextval(\\1::text)', 'g'),
            'SET DEFAULT nextval(' || quote_literal(pg_get_serial_sequence(r."table"::text, c.name))
                || '::text)', 'DROP DEFAULT'))
        FROM converge_internal.router_columns c
            LEFT JOIN pg_attrdef d ON d.adrelid = c.relid AND d.adnum = c.attnum
        WHERE c.relid = r."table" AND NOT c.is_computed;
    RETURN QUERY SELECT format('GRANT %s ON %s TO %s', a.privilege_type, parent,
            CASE a.grantee WHEN 0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END)
        FROM pg_class c, aclexplode(c.relacl) a WHERE c.oid = r."table";
    FOR shard IN SELECT s.name FROM converge.shards s LOOP
        partition := format('%I.%I', r.schema, CASE WHEN octet_length(r.relname) > 32
            THEN md5(r.relname) ELSE r.relname END || '@' || shard);
        RETURN QUERY SELECT format('CREATE FOREIGN TABLE %s PARTITION OF %s '
                'FOR VALUES WITH (MODULUS 256, REMAINDER %s) SERVER %I '
                'OPTIONS (schema_name %L, table_name %L, updatable %L); '
                'ALTER TABLE %1$s OWNER TO %8$s', partition, parent,
                converge_internal.shard_number(converge_internal.current_shard_map(), shard),
                    'converge_' || shard,
                n.nspname, r.relname, (r.relkind = 'r')::text, r.relowner::regrole)
            FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace WHERE c.oid = r."table";
    END LOOP;
END $$;
COMMENT ON FUNCTION converge_internal.router_commands(converge_internal.routers) IS
    'internal: the commands that create, update or drop the router of a table';
CREATE FUNCTION converge.create_router() RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    SET converge.replicate_ddl TO off SET converge.new_schemas TO 'local'
    SET client_min_messages TO warning
    AS $$
DECLARE
    r converge_internal.routers;
    command text;
    commands text;
BEGIN
    IF NOT EXISTS (SELECT FROM converge.shards) THEN
        RAISE object_not_in_prerequisite_state USING MESSAGE = 'this node has no shard map',
            HINT = 'Declare its group with converge.add_shard().';
    ELSIF NOT EXISTS (SELECT FROM pg_extension WHERE extname = 'postgres_fdw') THEN
        RAISE object_not_in_prerequisite_state USING
            MESSAGE = 'extension "postgres_fdw" is needed for the router',
            HINT = 'Run CREATE EXTENSION postgres_fdw on this node.';
    END IF;
    PERFORM converge_internal.create_router_servers();
    FOR r IN SELECT * FROM converge_internal.routers LOOP
        FOR command IN SELECT * FROM converge_internal.router_commands(r) LOOP
            EXECUTE command;
        END LOOP;
    END LOOP;
    SELECT string_agg(m.command || ';', ' ' ORDER BY m.shard) INTO commands
    FROM converge_internal.missing_router_mappings m;
    IF commands IS NOT NULL THEN
        RAISE WARNING 'the router needs a password for each shard' USING HINT = 'Run ' || commands;
    END IF;
END $$;
COMMENT ON FUNCTION converge.create_router() IS
    'create or update, on this node, the tables through which statements reach all shards';
REVOKE ALL ON FUNCTION converge.create_router() FROM PUBLIC;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE FUNCTION converge_internal.some_of(names text[]) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT concat(array_to_string(names[1:5], ', '),
        CASE WHEN cardinality(names) > 5 THEN format(' and %s more', cardinality(names) - 5) END)
    $$;
COMMENT ON FUNCTION converge_internal.some_of(text[]) IS
    'internal: the first five names of a list, and the number of the others';
CREATE OR REPLACE FUNCTION converge_internal.counted(n int8, singular text, plural text) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$ SELECT n::text || ' ' || CASE n WHEN 1 THEN singular ELSE plural END $$;
COMMENT ON FUNCTION converge_internal.counted(int8, text, text) IS
    'internal: "1 row is" or "2 rows are"';
CREATE OR REPLACE FUNCTION converge_internal.qualified(relation regclass) RETURNS text
    LANGUAGE sql STABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$ SELECT relation::text $$;
COMMENT ON FUNCTION converge_internal.qualified(regclass) IS
    'internal: the name of a relation with its schema, for commands that run under any search_path';
CREATE OR REPLACE FUNCTION converge_internal.tables_with_orphans(OUT "table" regclass, OUT foreign_key name,
    OUT parent regclass)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'tables_with_orphans';
COMMENT ON FUNCTION converge_internal.tables_with_orphans() IS
    'internal: small replicated tables that have rows without a parent';
CREATE OR REPLACE FUNCTION converge_internal.is_application_table("table" regclass) RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'is_application_table';
COMMENT ON FUNCTION converge_internal.is_application_table(regclass) IS
    'internal: false for the table of a migration tool, and while a table is locked';
CREATE OR REPLACE VIEW converge_internal.local_tables AS
    WITH candidates AS MATERIALIZED (
        SELECT j.relid, j.relnamespace, format('%s.%I', j.relnamespace::regnamespace, j.relname)
            AS name
        FROM converge_internal.judged_tables j
        WHERE NOT j.replicated
            AND NOT EXISTS (SELECT FROM converge.replicated_schemas s, unnest(s.exclude) x
                WHERE s.schema = j.relnamespace AND j.relname::text IN (x, lower(x)))
            AND EXISTS (SELECT FROM converge.members m WHERE NOT m.forgotten)
            AND EXISTS (SELECT FROM converge.nodes n
                WHERE n.is_local AND n.state = 'active' AND NOT n.witness))
    SELECT c.*, NOT EXISTS (SELECT FROM converge.obstacles(ARRAY[c.relid::regclass]) o
        WHERE o.refused) AS can_be_replicated,
        EXISTS (SELECT FROM converge.common_objects o
            WHERE o.classid = 'pg_class'::regclass AND o.objid = c.relid) AS is_common,
        c.name IN (SELECT converge_internal.tables_filled_twice()) AS is_filled_twice
    FROM candidates c
    WHERE converge_internal.is_application_table(c.relid);
COMMENT ON VIEW converge_internal.local_tables IS
    'internal: tables that stay local, perhaps by mistake';
CREATE VIEW converge_internal.quotable_commands AS
    SELECT c.id, left(regexp_replace(c.command, '\s+', ' ', 'g'), 100) AS beginning
    FROM converge.commands c
    WHERE pg_has_role('pg_read_all_stats', 'USAGE')
        OR c.role IN (SELECT r.rolname::text FROM pg_roles r WHERE pg_has_role(r.oid, 'USAGE'));
COMMENT ON VIEW converge_internal.quotable_commands IS
    'internal: the replicated commands whose text the current user may be shown';
CREATE OR REPLACE VIEW converge_internal.current_findings AS
    SELECT f.code, f.level, f.subject, f.finding,
        concat_ws(' -- ', f.command, regexp_replace(f.hint, '[\r\n]', E'\\&-- ', 'g'))
            AS what_to_do, f.command
    FROM (
    SELECT 'ddl_failed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            'command' AS subject,
            CASE WHEN q.id IS NULL
                THEN format('could not run replicated command %s of role "%s"', c.id, c.role)
                ELSE format('could not run replicated command "%s": %s', q.beginning, r.error)
                END AS finding,
            'Correct the problem first. If you make the change manually instead, dismiss this finding with '
                || format('DELETE FROM converge.command_results WHERE id = %L;', r.id) AS hint,
            format('SELECT converge.run_ddl(%L);', r.id) AS command
        FROM converge.command_results r JOIN converge.commands c ON c.id = r.id
            LEFT JOIN converge_internal.quotable_commands q ON q.id = c.id
        WHERE r.error NOT LIKE 'migration "%" conflicts with %') q
    UNION ALL SELECT 'migration_conflict'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            'command' AS subject,
            e.error AS finding,
            'Run this command on each node that reports the conflict. If one migration drops the object, '
                || 'the DROP wins; otherwise the later migration wins. Dropped values are kept in '
                || 'converge.conflicts.' AS hint,
            format('SELECT converge.settle_migration(%L);', split_part(e.error, '"', 2)) AS command
        FROM (SELECT CASE WHEN EXISTS (SELECT FROM converge_internal.quotable_commands q WHERE q.id = r.id)
                    THEN r.error ELSE split_part(r.error, ': Node "', 1) END AS error
                FROM converge.command_results r WHERE r.error IS NOT NULL
            UNION SELECT error FROM converge.stuck_entries
            UNION SELECT last_error FROM converge.stat_resync WHERE ended_at IS NULL) e
        WHERE e.error LIKE 'migration "%" conflicts with %') q
    UNION ALL SELECT 'ddl_pending'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN p.error IS NULL THEN 'ok' ELSE 'warn' END AS level,
            'command' AS subject,
            CASE WHEN q.id IS NULL
                THEN format('replicated command %s of role "%s" has not finished yet', c.id, c.role)
                ELSE format('replicated command "%s" has not finished yet%s', q.beginning, ': ' || p.error)
                END AS finding,
            'The command runs in the background, and waits for older transactions; see pg_stat_activity. '
                || 'Later commands on the same table wait until it has finished.' AS hint,
            NULL AS command
        FROM converge.pending_commands p JOIN converge.commands c ON c.id = p.id
            LEFT JOIN converge_internal.quotable_commands q ON q.id = c.id) q
    UNION ALL SELECT 'migration_rows_twice'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', l.relid::regclass) AS subject,
            format('node "%s" has run the same migration, so the rows that it inserted may exist twice%s',
                split_part(l.origin, '~', 1),
                CASE WHEN has_table_privilege(l.relid, 'SELECT') AND NOT row_security_active(l.relid)
                    THEN ': ' || converge_internal.some_of(array_agg(coalesce(l.key,
                        l.remote_row)::text)) END)
                AS finding,
            'See converge.conflicts (conflict_type "inserted_twice"). Delete the surplus rows on one node, '
                || format('then dismiss this finding with DELETE FROM converge.conflict_log '
                    || 'WHERE relid = %s AND conflict_type = %L;', l.relid, 'inserted_twice') AS hint,
            NULL AS command
        FROM converge.conflict_log l JOIN pg_class c ON c.oid = l.relid
        WHERE l.conflict_type = 'inserted_twice'
        GROUP BY l.relid, l.origin) q
    UNION ALL SELECT 'migration_waiting'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            coalesce('table ' || l."table"::text, 'command') AS subject,
            format('migration in process %s of node "%s" has been waiting for %s for %s s', l.pid,
                l.node_name, concat('process ' || l.blocking_pid || ' of ', 'node "', l.blocking_node, '"'),
                round(extract(epoch FROM clock_timestamp() - l.since))) AS finding,
            CASE WHEN l.blocking_pid IS NULL
                THEN format('Run converge.check() on node "%s".', l.blocking_node)
                ELSE format('Let that transaction finish, or call pg_terminate_backend(%s) on node "%s".',
                    l.blocking_pid, l.blocking_node) END
                || format(' To give up the migration instead, call pg_cancel_backend(%s) on node "%s".',
                    l.pid, l.node_name) AS hint,
            NULL AS command
        FROM converge.migration_locks l
        WHERE l.state = 'waiting' AND l.blocking_node IS NOT NULL
            AND l.since < clock_timestamp() - interval '5 s') q
    UNION ALL SELECT 'migration_holding'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            coalesce('table ' || l."table"::text, 'all tables') AS subject,
            format('writers have been stopped for %s s by a migration %sof node "%s"; %s waiting here',
                round(extract(epoch FROM clock_timestamp() - min(l.since))), 'in process ' || l.pid || ' ',
                l.node_name, converge_internal.counted(max(l.waiting_sessions), 'session is',
                    'sessions are'))
                AS finding,
            CASE WHEN l.state = 'committed'
                THEN 'The migration has committed. The writers continue when this node has applied it.'
                ELSE format('Let the migration finish, or call pg_terminate_backend(%s) on node "%s".',
                    coalesce(l.pid::text, 'pid'), l.node_name) END AS hint,
            NULL AS command
        FROM converge.migration_locks l
        WHERE l.state <> 'waiting' AND l.mode <> 'ShareUpdateExclusiveLock'
            AND l.since < clock_timestamp() - interval '5 s'
        GROUP BY l.node_name, l.pid, l."table", l.state) q
    UNION ALL SELECT 'database_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN d.kind IN ('comment', 'connection limit') OR d.name IN (SELECT s.name
                    FROM pg_settings s WHERE s.category ~ '^(Resource|Query Tuning|Reporting|Statistics)')
                THEN 'ok' ELSE 'warn' END AS level,
            d.subject,
            format('%s is %s on this node, but %s on %s %s', d.subject,
                COALESCE('"' || d.here || '"', 'the default'),
                COALESCE('"' || d.there || '"', 'the default'),
                CASE count(*) WHEN 1 THEN 'peer' ELSE 'peers' END,
                converge_internal.some_of(array_agg(format('"%s"', f.node_name) ORDER BY f.node_name)))
                    AS finding,
            CASE WHEN d.kind = 'locale' THEN 'Text can be sorted and converted differently. '
                    || 'Replace one node with a database that has the locale of the others.'
                WHEN d.there IS NULL
                    THEN 'Call converge.check() on the peer, or restore the default on this node.'
                WHEN d.missing_role IS NOT NULL
                    THEN format('Create role %I, and run %s', d.missing_role, d.command)
                WHEN d.is_secret THEN format('With the value that the peer has, run %s', d.command)
                ELSE 'This command adopts the value of the peer.' END AS hint,
            CASE WHEN d.missing_role IS NULL AND NOT d.is_secret THEN d.command END AS command
        FROM converge_internal.current_facts f,
            converge_internal.property_differences(f.about -> 'properties') d
        WHERE d.is_compared
        GROUP BY d.kind, d.name, d.subject, d.here, d.there, d.command, d.is_secret, d.missing_role) q
    UNION ALL SELECT 'extension_rows_differ'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN d.is_secret THEN 'ok' ELSE 'warn' END AS level,
            format('table %s', d.name) AS subject,
            format('rows of an extension differ on peer "%s": it has %s, and this node has %s',
                d.node_name, d.there, d.here) AS finding,
            'These rows are not replicated. Make the same change on every node.' AS hint,
            NULL AS command
        FROM converge_internal.undumped_differences() d
        WHERE d.kind = 'table') q
    UNION ALL SELECT 'user_mapping_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('user mapping %s', d.name) AS subject,
            format('user mapping %s on this node, but %s on peer "%s"',
                COALESCE('has the options (' || d.here || ')', 'does not exist'),
                COALESCE('has the options (' || d.there || ')', 'does not exist'), d.node_name) AS finding,
            'Options may be secret, and are not copied. Add what is missing with CREATE or ALTER USER '
                || 'MAPPING.' AS hint,
            NULL AS command
        FROM converge_internal.undumped_differences() d
        WHERE d.kind = 'user mapping') q
    UNION ALL SELECT 'function_not_in_path'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT DISTINCT 'warn' AS level,
            format('table %s', u.relid::regclass) AS subject,
            format('function %s calls %I(), which is not in the search path of replicated changes',
                f.oid::regprocedure, called.proname) AS finding,
            'This command gives the calling function its own search path. If other roles can create '
                || 'objects in that schema, it is safer to schema-qualify the call instead.' AS hint,
            format('ALTER FUNCTION %s SET search_path = %s, pg_temp;',
                (pg_identify_object(f.tableoid, f.oid, 0)).identity,
                called.pronamespace::regnamespace) AS command
        FROM (SELECT tableoid, oid, conrelid FROM pg_constraint WHERE contype = 'c'
                UNION ALL SELECT 'pg_class'::regclass, indexrelid, indrelid FROM pg_index
                UNION ALL SELECT tableoid, oid, tgrelid FROM pg_trigger
                    WHERE tgenabled IN ('A', 'R') AND tgname !~ '^(~~|!)converge_'
                UNION ALL SELECT d.tableoid, d.oid, adrelid FROM pg_attrdef d
                    JOIN pg_attribute ON (attrelid, attnum) = (adrelid, adnum) AND attgenerated <> '')
                u (classid, objid, relid)
            JOIN converge.replicated r USING (relid)
            JOIN pg_depend d USING (classid, objid)
            JOIN pg_proc f ON d.refclassid = 'pg_proc'::regclass AND f.oid = d.refobjid
            CROSS JOIN regexp_matches(f.prosrc,
                '(?<![.\w"])(?:(\w+)|"([^"]+)")\s*\(', 'g') m
            JOIN pg_proc called ON called.proname = COALESCE(lower(m[1]), m[2])::name
        WHERE NOT EXISTS (SELECT FROM unnest(f.proconfig) s WHERE starts_with(s, 'search_path='))
            AND NOT EXISTS (SELECT FROM pg_proc p WHERE p.proname = called.proname
                AND strpos(', ' || converge.owner_search_path(u.relid),
                    format(', %s, ', p.pronamespace::regnamespace)) > 0)
            AND called.pronamespace NOT IN ('converge'::regnamespace, 'converge_internal'::regnamespace)) q
    UNION ALL SELECT 'ids_not_divided'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'sequences' AS subject,
            format('other nodes can generate the same ids for %s',
                converge_internal.some_of(array_agg(DISTINCT c.name))) AS finding,
            'Give each node its own sequence offset with converge.own_sequences().' AS hint,
            (SELECT f.command FROM converge_internal.free_id_share f) AS command
        FROM converge_internal.sequence_columns c
        WHERE c.is_undivided
        HAVING count(*) > 0) q
    UNION ALL SELECT 'peer_ids_not_divided'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('peer %s', o.node_name) AS subject,
            'peer has no sequence offset, so its sequences can overlap with those of this node' AS finding,
            format('Run converge.check() on node "%s" for the command.', o.node_name) AS hint,
            NULL AS command
        FROM converge_internal.id_shares o, converge.own_numbers s JOIN converge.node n USING (node_name)
        WHERE NOT o.is_local AND o.number IS NULL
            AND EXISTS (SELECT FROM converge_internal.sequence_columns)) q
    UNION ALL SELECT 'id_shares_overlap'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', o.node_name) AS subject,
            format('sequences overlap with those of the peer: it has sequence offset %s of %s, '
                || 'and this node has %s of %s', o.number, o.total, s.number, s.total) AS finding,
            CASE WHEN s.is_valid THEN format('Run converge.check() on node "%s" for the command.',
                    o.node_name)
                ELSE 'Give each node its own sequence offset with converge.own_sequences().' END AS hint,
            (SELECT f.command FROM converge_internal.free_id_share f) AS command
        FROM converge_internal.id_shares s JOIN converge_internal.id_shares o ON o.number = s.number
            OR o.total <> s.total
        WHERE s.is_local AND NOT o.is_local) q
    UNION ALL SELECT 'id_share_outside_range'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            CASE WHEN s.is_local THEN 'sequences' ELSE format('peer %s', s.node_name) END AS subject,
            format('%s can generate ids of another group: it has sequence offset %s of %s, but the '
                    || 'range is %s',
                CASE WHEN s.is_local THEN 'this node' ELSE 'peer' END, s.number, s.total, r.range)
                AS finding,
            CASE WHEN s.is_local THEN 'After this command, look for ids that also exist in another group.'
                ELSE format('Call converge.set_id_share_range(%L) on node "%s". That node needs '
                    || 'pg_converge 0.6.0 or later.', r.range, s.node_name) END AS hint,
            CASE WHEN s.is_local THEN format('SELECT converge.set_id_share_range(%L);', r.range) END
                AS command
        FROM converge_internal.id_shares s,
            (SELECT COALESCE(o.first_share || '-' || o.last_share,
                    (SELECT max(f.about #>> '{settings,converge.id_share_range,0}')
                        FROM converge_internal.current_facts f)) AS range
                FROM converge.id_share_range() o) r,
            regexp_match(r.range, '^([0-9]{1,4})-([0-9]{1,4})$') AS m (bounds)
        WHERE s.number NOT BETWEEN m.bounds[1]::int4 AND m.bounds[2]::int4 OR s.total < m.bounds[2]::int4) q
    UNION ALL SELECT 'ids_collided'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', l.relid::regclass) AS subject,
            format('%s because sequences of two nodes generated the same id',
                converge_internal.counted(count(DISTINCT l.key), 'row was overwritten',
                    'rows were overwritten'))
                AS finding,
            'Give each node its own sequence offset. Then bring back the lost rows with '
                || 'converge.restore(); see converge.losses.' AS hint,
            (SELECT f.command FROM converge_internal.free_id_share f) AS command
        FROM converge.conflict_log l
        WHERE l.conflict_type = 'insert_exists' AND l.local_row IS DISTINCT FROM l.remote_row
            AND l.relid IN (SELECT c.relid FROM converge_internal.sequence_columns c
                WHERE c.in_key AND (c.is_undivided OR (SELECT count(s.number) > 0
                    AND NOT bool_and(s.is_valid) FROM converge_internal.id_shares s)))
        GROUP BY l.relid) q
    UNION ALL SELECT 'ids_reused'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', l.relid::regclass) AS subject,
            format('%s because a restored, promoted or replaced node generated the same id again%s',
                converge_internal.counted(count(DISTINCT l.key), 'row was overwritten',
                    'rows were overwritten'),
                CASE WHEN has_table_privilege(l.relid, 'SELECT') AND NOT row_security_active(l.relid)
                    THEN ': ' || converge_internal.some_of(array_agg(DISTINCT l.key::text)) END) AS finding,
            'Bring back the lost rows with converge.restore(); see converge.losses. Raise '
                || 'converge.id_margin.' AS hint,
            NULL AS command
        FROM converge.conflict_log l
        WHERE l.conflict_type = 'insert_exists'
            AND l.relid IN (SELECT c.relid FROM converge_internal.sequence_columns c WHERE c.in_key)
            AND NOT EXISTS (SELECT FROM converge_internal.lost_rows r
                WHERE r.relid = l.relid AND r.key = l.key AND r.acknowledged)
            AND EXISTS (SELECT FROM jsonb_object_keys(converge.vclock_to_jsonb(l.local_clock)) here,
                    jsonb_object_keys(converge.vclock_to_jsonb(l.remote_clock)) there
                WHERE here <> there AND (split_part(here, '~', 1) = split_part(there, '~', 1)
                    OR EXISTS (SELECT FROM converge.sequence_marks a JOIN converge.sequence_marks b
                            ON b.sequence = a.sequence AND b.share = a.share
                        WHERE a.replica_id = here AND b.replica_id = there AND a.kind = 'joined')
                    OR EXISTS (SELECT FROM converge.sequence_marks m, jsonb_each(l.key) k
                        WHERE m.replica_id IN (here, there) AND m.replica_id ~ '~'
                            AND m.kind IN ('drawn', 'reserved')
                            AND k.value BETWEEN SYMMETRIC to_jsonb(m.first) AND to_jsonb(m.last
                                + sign(m.last::numeric) * current_setting('converge.id_margin')::int4))))
        GROUP BY l.relid) q
    UNION ALL SELECT 'sequence_values_reused'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('sequence %s', s.oid::regclass) AS subject,
            format('%s and %s generated the same values%s', a.replica_id, b.replica_id,
                CASE WHEN has_table_privilege(s.oid, 'SELECT')
                    THEN format(', from about %s to %s', min(o.low), max(o.high)) END) AS finding,
            'Look for duplicates in the rows that have these values, and raise converge.id_margin. '
                || 'This finding ends after a week.' AS hint,
            NULL AS command
        FROM converge.sequence_marks a
            JOIN converge.sequence_marks b ON b.sequence = a.sequence AND b.share = a.share
                AND b.kind IN ('drawn', 'reserved') AND b.replica_id > a.replica_id
            CROSS JOIN LATERAL (SELECT GREATEST(LEAST(a.first, a.last), LEAST(b.first, b.last)) AS low,
                LEAST(GREATEST(a.first, a.last), GREATEST(b.first, b.last)) AS high) o
            JOIN (pg_class s JOIN pg_namespace n ON n.oid = s.relnamespace) ON s.relkind = 'S'
                AND a.sequence = format('"%s"."%s"', replace(n.nspname, '"', '""'),
                    replace(s.relname, '"', '""'))
        WHERE a.kind IN ('drawn', 'reserved') AND o.low <= o.high
            AND LEAST(a.stamp, b.stamp)
                > 1e6 * extract(epoch FROM now() - interval '7 days' - timestamptz '2000-01-01 00:00+00')
            AND (SELECT count(*) FROM converge_internal.stat_get_nodes() m WHERE m.node_name
                IN (split_part(a.replica_id, '~', 1), split_part(b.replica_id, '~', 1))) < 2
        GROUP BY s.oid, a.replica_id, b.replica_id) q
    UNION ALL SELECT 'sequence_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('sequence %s', b.sequence::regclass) AS subject,
            format('ids can overlap with those of peer "%s", where the %s', f.node_name,
                CASE WHEN t.value -> 0 = b.blocks -> 0 THEN 'start differs'
                    ELSE format('increment is %s', t.value -> 0) END) AS finding,
            'Run the same ALTER SEQUENCE on every node.' AS hint,
            NULL AS command
        FROM converge_internal.current_facts f
            CROSS JOIN jsonb_each(f.about -> 'blocks') t
            JOIN converge_internal.sequence_blocks b ON b.name = t.key AND b.blocks <> t.value) q
    UNION ALL SELECT 'ids_running_out'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN s.percent >= 95 THEN 'fail' ELSE 'warn' END AS level,
            format('sequence %s', s.sequence) AS subject,
            format('%s%% of its ids are used', s.percent) AS finding,
            'Change the sequence and its columns to a wider type, which rewrites their tables. If DDL is '
                || 'not replicated, do so on every node.' AS hint,
            s.command
        FROM converge_internal.scarce_sequences() s) q
    UNION ALL SELECT 'key_pending'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', t."table") AS subject,
            'table has a primary key, but is still replicated without a key' AS finding,
            'Run this command on one node, when all nodes have the primary key and are in sync.' AS hint,
            format('SELECT converge.change_key(%L);', converge_internal.qualified(t."table")) AS command
        FROM converge.tables t
        WHERE t.keyless AND EXISTS (SELECT FROM pg_index i
            WHERE i.indrelid = t."table" AND i.indisprimary AND i.indimmediate AND i.indisvalid
                AND NOT i.indisexclusion)) q
    UNION ALL SELECT 'key_changing'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE n.state WHEN 'unreachable' THEN 'fail' ELSE 'warn' END AS level,
            format('table %s', h.relid::regclass) AS subject,
            format('writers wait while node "%s" is changing the table''s key', n.node_name) AS finding,
            CASE n.state WHEN 'unreachable'
                THEN 'Start that node, or call converge.forget_peer() if it is permanently lost.'
                ELSE 'Wait for the migration on that node, or cancel it.' END AS hint,
            NULL AS command
        FROM (SELECT DISTINCT k.relid FROM converge.key_holds k WHERE k.relid <> 0) h
            JOIN converge.nodes n ON n.node_name = converge_internal.key_holder(h.relid)) q
    UNION ALL SELECT 'key_change_missed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %I.%I', n.facts ->> 'schema', n.facts ->> 'table') AS subject,
            'the other nodes changed the key before the table was replicated on this node' AS finding,
            'Run the same migration on this node.' AS hint,
            NULL AS command
        FROM converge.command_results r JOIN converge.notes n ON n.id = r.id
        WHERE r.error IS NOT NULL AND n.kind = 'key_change') q
    UNION ALL SELECT 'log_nearly_full'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'change log' AS subject,
            format('change log uses %s of %s; above that, changes are removed before all nodes have them',
                pg_size_pretty(n.log_bytes), current_setting('converge.max_log_size')) AS finding,
            COALESCE(
                (SELECT format('Node "%s" lags most. Reconnect it, remove it with converge.forget_peer() '
                        || 'if it is permanently gone, or increase converge.max_log_size.', h.node_name)
                    FROM converge.hints h WHERE NOT h.forgotten ORDER BY h.kept_entries DESC LIMIT 1),
                'Increase converge.max_log_size.') AS hint,
            NULL AS command
        FROM converge.stat_node n
        WHERE n.log_bytes > 0.8 * pg_size_bytes(current_setting('converge.max_log_size'))) q
    UNION ALL SELECT 'log_expires'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('node %s', h.node_name) AS subject,
            format('changes retained for the node can be removed after %s',
                date_trunc('second', h.expires_at)) AS finding,
            'Reconnect the node before then, remove it with converge.forget_peer() if it is permanently '
                || 'gone, or increase converge.max_hint_age.' AS hint,
            NULL AS command
        FROM converge.hints h
        WHERE NOT h.available AND h.kept_entries > 0
            AND h.expires_at < now() + current_setting('converge.max_hint_age', true)::interval / 2) q
    UNION ALL SELECT 'replica_ids_low'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'replica ids' AS subject,
            format('%s of 1024 replica ids are in use', count(*)) AS finding,
            'See "Replica ids" in docs/operations/monitoring.md.' AS hint,
            NULL AS command
        FROM converge.origins
        HAVING count(*) > 768) q
    UNION ALL SELECT 'link_failed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', p.name) AS subject,
            concat('could not receive changes', ': ' || p.last_error) AS finding,
            'Correct the problem; the connection is retried automatically. '
                || 'See docs/operations/troubleshooting.md.' AS hint,
            NULL AS command
        FROM converge.stat_peers p
        WHERE p.state = 'failed') q
    UNION ALL SELECT 'apply_failed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', p.name) AS subject,
            format('could not apply all changes: %s', p.last_error) AS finding,
            'Correct the problem; apply is retried automatically. '
                || 'See also blocked_by in converge.stat_peers.' AS hint,
            NULL AS command
        FROM converge.stat_peers p
        WHERE p.state = 'streaming' AND p.last_error IS NOT NULL) q
    UNION ALL SELECT 'link_paused'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('peer %s', p.name) AS subject,
            'replication from this peer is paused' AS finding,
            NULL AS hint,
            format('SELECT converge.peer_resume(%L);', p.name) AS command
        FROM converge.stat_peers p
        WHERE p.state = 'paused' AND current_setting('converge.exchange', true) = 'on') q
    UNION ALL SELECT 'link_one_way'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('peer %s', f.node_name) AS subject,
            'peer does not connect to this node, and receives its changes only through other nodes'
                AS finding,
            format('On node "%s", call converge.add_peer() for "%s".', f.node_name, n.node_name) AS hint,
            NULL AS command
        FROM converge_internal.current_facts f, converge.node n
        WHERE NOT (f.about -> 'peers') ? n.node_name) q
    UNION ALL SELECT 'clock_skew'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN abs(p.clock_ahead) * 1000 > s.setting::float8 THEN 'fail' ELSE 'warn' END AS level,
            format('peer %s', p.name) AS subject,
            format('clock is %s s %s the local clock', round(abs(p.clock_ahead)::numeric, 1),
                CASE WHEN p.clock_ahead > 0 THEN 'ahead of' ELSE 'behind' END) AS finding,
            'Run NTP on both servers. '
                || 'Beyond converge.max_clock_skew, changes from the node that is ahead are delayed.'
                    AS hint,
            NULL AS command
        FROM converge.stat_peers p, pg_settings s
        WHERE s.name = 'converge.max_clock_skew' AND abs(p.clock_ahead) > 1) q
    UNION ALL SELECT 'entry_stuck'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('entry %s of %s', s.seq, s.origin) AS subject,
            concat_ws(': ', format('could not apply transaction from peer "%s"', s.peer),
                NULLIF(concat_ws(' ', s.operation, s."table", s.key), ''), s.error) AS finding,
            concat(CASE WHEN s.command IS NOT NULL THEN 'Use this command only as a last resort. ' END,
                'Correct the problem (see converge.stuck_entries); apply is retried automatically.')
                    AS hint,
            s.command || ';' AS command
        FROM converge.stuck_entries s
        WHERE (s.sqlstate <> '40P01' OR s.attempts > 1)
            AND s.error NOT LIKE 'migration "%" conflicts with %') q
    UNION ALL SELECT 'resync_running'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('peer %s', r.peer) AS subject,
            format('resync is %s rows: %s of %s received, %s merged',
                r.state, r.rows_received, r.rows_total, r.rows_merged) AS finding,
            'Wait for it to finish; see converge.stat_resync.' AS hint,
            NULL AS command
        FROM converge.stat_resync r
        WHERE r.active) q
    UNION ALL SELECT 'resync_failed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', r.peer) AS subject,
            format('could not continue resync: %s', r.last_error) AS finding,
            'Correct the problem; the resync is then retried. See also converge.stuck_entries.' AS hint,
            NULL AS command
        FROM converge.stat_resync r
        WHERE r.ended_at IS NULL AND NOT r.active AND r.last_error IS NOT NULL) q
    UNION ALL SELECT 'writes_stayed_local'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', w.relid::regclass) AS subject,
            format('writes since %s were not replicated, because of %s',
                date_trunc('second', min(w.since)),
                string_agg(DISTINCT CASE WHEN w.as_replica THEN 'session_replication_role = replica'
                    ELSE 'disabled triggers' END, ' and ')) AS finding,
            format('This query lists the rows that differ. Call converge.repair(%L, %L, keep), where keep '
                || 'is ''here'' for this node''s version or ''there'' for the peer''s. Follow the notices '
                || 'of that call, and then repeat it. Do so before the daily automatic comparison, which '
                || 'would insert the deleted rows again.', converge_internal.qualified(w.relid), p.name)
                || CASE WHEN current_setting('converge.always_capture', true) = 'on' THEN ''
                    ELSE ' To replicate such writes, set converge.always_capture.' END AS hint,
            format('SELECT * FROM converge.compare(%L, %L);', converge_internal.qualified(w.relid), p.name)
                AS command
        FROM converge.local_writes w
            JOIN converge_internal.replicated_names r USING (relid),
            (SELECT s.name FROM converge.stat_get_peers() s
                WHERE s.name NOT IN (SELECT n.node_name FROM converge.roster n WHERE n.witness)
                ORDER BY s.state <> 'streaming', s.name LIMIT 1) p
        GROUP BY w.relid, p.name) q
    UNION ALL SELECT 'triggers_outdated'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'setting converge.always_capture' AS subject,
            format('writes with session_replication_role = replica are not replicated for %s',
                converge_internal.some_of(array_agg(r.name ORDER BY r.name))) AS finding,
            'The replication triggers of these tables were created by an earlier release. Each call '
                || 'briefly blocks writes to its table.' AS hint,
            string_agg(format('SELECT converge.upgrade_triggers(%L);', r.name), ' ' ORDER BY r.name)
                AS command
        FROM converge_internal.replicated_names r
            JOIN pg_trigger t ON t.tgrelid = r.relid AND t.tgname = '!converge_capture'
        WHERE t.tgenabled = 'O' AND current_setting('converge.always_capture', true) = 'on'
        HAVING count(*) > 0) q
    UNION ALL SELECT 'data_lost'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', COALESCE(string_agg(l.dropped, ', '), l.relid::regclass::text)) AS subject,
            format('conflicts have probably lost data: %s', string_agg(concat(
                    converge_internal.counted(l.rows, 'row', 'rows'), ' ', COALESCE(k.text, l.kind),
                    ' (' || converge_internal.some_of(l.columns) || ')'), ', ' ORDER BY l.kind)) AS finding,
            CASE WHEN p.proven ~ '^SELECT converge.restore'
                    THEN 'The sequences of two nodes have generated the same keys. This command inserts '
                        || 'the replaced rows again, with new keys.'
                WHEN p.proven IS NOT NULL OR max(l.dropped) IS NOT NULL
                    THEN concat_ws(' ', 'This command lists the losses and marks them as reviewed, which '
                            || 'ends the warning. Its second argument is the id of the latest loss, so any '
                            || 'newer loss will still be reported. The losses remain in converge.losses.',
                        string_agg(DISTINCT k.remedy, ' '))
                ELSE concat_ws(' ', 'This query shows what was lost, and what was kept in its place.',
                    string_agg(DISTINCT k.remedy, ' '),
                    COALESCE('If this table also has a finding about a number that may be wrong, resolve '
                            || 'that finding first. Then choose:' || p.lines,
                        'The table''s owner can end this warning with converge.acknowledge().'))
                END AS hint,
            COALESCE(p.proven, format(CASE WHEN max(l.dropped) IS NOT NULL
                    THEN 'SELECT * FROM converge.acknowledge(%L, %s);'
                    ELSE 'SELECT kind, key, column_name, lost, kept FROM converge.losses '
                        || 'WHERE "table" = %L::regclass AND NOT acknowledged;' END,
                converge_internal.qualified(l.relid), max(l.last))) AS command
        FROM (SELECT relid, kind, max(id) AS last, count(DISTINCT COALESCE(key, kept, lost)) AS rows,
                    array_agg(DISTINCT quote_ident(column_name)) FILTER (WHERE column_name IS NOT NULL)
                        AS columns, string_agg(DISTINCT dropped_table, ', ') AS dropped
                FROM converge.loss_log WHERE NOT acknowledged GROUP BY relid, kind) l
            LEFT JOIN (VALUES
                ('overwritten', 'with an overwritten value',
                    'To get an overwritten value back, write it again with UPDATE.'),
                ('miscounted', 'with two changes that count as one',
                    'Correct a wrong count with UPDATE.'),
                ('number_reused', 'from which two nodes took the same number',
                    'If two rows now have the same number, give one of them a new number.'),
                ('replaced', 'replaced by another insert of the same key',
                    'converge.restore() inserts a lost row again.'),
                ('deleted', 'deleted while being written',
                    'converge.restore() inserts a lost row again.'),
                ('revived', 'brought back after a delete',
                    'If a row should have stayed deleted, delete it again.'),
                ('doubled', 'deleted on two nodes and inserted again, perhaps twice',
                    'If a row now exists twice, delete one copy.'),
                ('united', 'removed by converge.unite()',
                    'converge.undo_unite() separates rows that were merged by mistake.'),
                ('column_dropped', 'with a value for a dropped column',
                    'If you need data of a dropped column or table, copy it from converge.losses.'),
                ('table_dropped', 'written while the table was dropped',
                    'If you need data of a dropped column or table, copy it from converge.losses.')
                ) k (kind, text, remedy) USING (kind)
            JOIN (SELECT t.relid, c.proven, c.lines
                FROM (SELECT DISTINCT relid FROM converge.loss_log WHERE NOT acknowledged) t,
                    converge_internal.printed_choices(t.relid, 'data_lost') c OFFSET 0) p USING (relid)
        WHERE l.dropped IS NOT NULL OR l.relid IN (SELECT c.oid FROM pg_class c)
        GROUP BY l.relid, p.proven, p.lines) q
    UNION ALL SELECT 'number_lost'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', n.relid::regclass) AS subject,
            format('column %I was changed on two nodes, and may now be wrong', n.column_name) AS finding,
            'This query shows the lost and the kept values. The right repair depends on what the column is '
                || 'used for.'
                || COALESCE(' Choose:' || p.lines,
                    ' The table''s owner can correct the values, and choose with converge.set_strategy() '
                        || 'whether concurrent changes add up, the highest value wins, or the later write '
                        || 'wins.') AS hint,
            format('SELECT key, lost, kept FROM converge.losses WHERE "table" = %L::regclass '
                || 'AND column_name = %L AND NOT acknowledged;', converge_internal.qualified(n.relid),
                n.column_name) AS command
        FROM (SELECT * FROM converge_internal.raised_numbers WHERE is_open OFFSET 0) n,
            converge_internal.printed_choices(n.relid, 'number_lost', n.column_name) p
        WHERE NOT n.has_strategy OR p.lines IS NOT NULL) q
    UNION ALL SELECT 'creation_unfinished'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('node %s', current_setting('converge.node_name')) AS subject,
            'converge.create_group() has not finished, so no node can join' AS finding,
            'If the call has failed or was canceled, call it again.' AS hint,
            NULL AS command
        FROM pg_db_role_setting s JOIN pg_database d ON d.oid = s.setdatabase
        WHERE d.datname = current_database() AND s.setrole = 0
            AND EXISTS (SELECT FROM unnest(s.setconfig) c WHERE starts_with(c, 'converge.accept_peers='))
            AND NOT EXISTS (SELECT FROM converge.roster)
            AND NOT EXISTS (SELECT FROM converge.stat_get_members())) q
    UNION ALL SELECT 'join_unfinished'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('node %s', n.node_name) AS subject,
            'node has not finished joining, and rejects writes' AS finding,
            'See converge.stat_join. If converge.join_group() has failed or was canceled, call it again.'
                AS hint,
            NULL AS command
        FROM converge.nodes n
        WHERE n.is_local AND n.state = 'joining') q
    UNION ALL SELECT 'node_left'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('node %s', n.node_name) AS subject,
            'node has left its group, and rejects writes' AS finding,
            'To rejoin, use a new database and a new name.' AS hint,
            NULL AS command
        FROM converge.nodes n
        WHERE n.is_local AND n.state = 'left') q
    UNION ALL SELECT 'peer_removed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('peer %s', p.name) AS subject,
            'peer is no longer a member of the group, but is still in converge.peers' AS finding,
            NULL AS hint,
            format('SELECT converge.remove_peer(%L);', p.name) AS command
        FROM converge.stat_get_peers() p JOIN converge.stat_get_members() m ON m.node_name = p.name
        WHERE m.forgotten) q
    UNION ALL SELECT 'node_duplicated'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('node %s', d.node_name) AS subject,
            concat('two servers are running under this node name',
                ', and the one at ' || d.client_host || ' is refused') AS finding,
            'Stop the copy, or set converge.exchange to off there. After a failover, stop the old primary.'
                AS hint,
            NULL AS command
        FROM converge.duplicate_nodes() d) q
    UNION ALL SELECT 'node_name_unknown'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            u.subject,
            format('%s names node "%s", which is not a member of the group', u.user_of_name, u.name)
                AS finding,
            concat(u.effect, ' Unless that node is yet to join, take the exact name from converge.nodes.')
                AS hint,
            NULL AS command
        FROM (SELECT 'setting converge.topology' AS subject, 'the setting' AS user_of_name,
                    split_part(place, '=', 1) AS name,
                    'If the name is misspelled, a node may be counted in the wrong datacenter.' AS effect
                FROM converge_internal.group_settings() s, string_to_table(s.value, ', ') place
                WHERE s.name = 'converge.topology'
                UNION ALL
                SELECT format('table %s', t.tgrelid::regclass), format('trigger "%s"', t.tgname),
                    split_part(encode(t.tgargs, 'escape'), E'\\000', 1),
                    'The trigger rejects writes on all nodes.'
                FROM pg_trigger t JOIN pg_proc p ON p.oid = t.tgfoid
                WHERE p.proname = 'only_at' AND p.pronamespace = 'converge'::regnamespace
                    AND t.tgparentid = 0 AND t.tgenabled <> 'D') u
        WHERE EXISTS (SELECT FROM converge.nodes n WHERE n.is_local AND n.state = 'active')
            AND u.name NOT IN (SELECT n.node_name FROM converge_internal.stat_get_nodes() n
                UNION ALL SELECT p.name FROM converge.stat_get_peers() p)) q
    UNION ALL SELECT 'subscription_missing'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            'subscribed copies' AS subject,
            format('no subscription on this node writes to %s',
                converge_internal.some_of(array_agg(c."table"::text ORDER BY c."table"::text))) AS finding,
            'Run CREATE SUBSCRIPTION on this node, or ALTER SUBSCRIPTION ... REFRESH PUBLICATION for a new '
                || 'table. See "Regions" in docs/applications/regions.md.' AS hint,
            NULL AS command
        FROM converge.subscribed_copies c
        WHERE c.state = 'missing'
        HAVING count(*) > 0) q
    UNION ALL SELECT 'subscription_disabled'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('subscription %s', c.subscription) AS subject,
            'subscription is disabled, so the copies of shared tables fall behind' AS finding,
            'If an error has disabled the subscription, see the server log first.' AS hint,
            format('ALTER SUBSCRIPTION %I ENABLE;', c.subscription) AS command
        FROM converge.subscribed_copies c
        WHERE c.state = 'disabled'
        GROUP BY c.subscription) q
    UNION ALL SELECT 'subscription_stuck'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('subscription %s', c.subscription) AS subject,
            format('subscription does not apply the changes of %s',
                converge_internal.some_of(array_agg(c."table"::text ORDER BY c."table"::text))) AS finding,
            'See the server log for an error, or pg_locks for a lock that the subscription waits for. If '
                || 'the publisher or the replication slot is lost, load the copies again; see "Regions" in '
                || 'docs/applications/regions.md.' AS hint,
            NULL AS command
        FROM converge.subscribed_copies c
        WHERE c.state = 'stuck'
        GROUP BY c.subscription) q
    UNION ALL SELECT 'subscription_loading'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('subscription %s', c.subscription) AS subject,
            format('subscription has not yet copied the rows of %s',
                converge_internal.some_of(array_agg(c."table"::text ORDER BY c."table"::text))) AS finding,
            'Keep clients away from this node until the rows are copied.' AS hint,
            NULL AS command
        FROM converge.subscribed_copies c
        WHERE c.state = 'loading'
        GROUP BY c.subscription) q
    UNION ALL SELECT 'peer_subscription_failed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('peer %s', f.node_name) AS subject,
            format('subscription of the peer is %s, so its copies of shared tables fall behind',
                f.about ->> 'subscription') AS finding,
            format('Run converge.check() on node "%s".', f.node_name) AS hint,
            NULL AS command
        FROM converge_internal.current_facts f
        WHERE f.about ->> 'subscription' IN ('missing', 'disabled', 'stuck')) q
    UNION ALL SELECT 'copy_may_be_stale'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('subscription %s', c.subscription) AS subject,
            'this node was restored or promoted, so its copies of shared tables may lack changes'
                AS finding,
            'Load the copies again; see "Regions" in docs/applications/regions.md. This finding ends after '
                || 'a week.' AS hint,
            NULL AS command
        FROM converge.subscribed_copies c
        WHERE c.may_be_stale
        GROUP BY c.subscription) q
    UNION ALL SELECT 'copy_writable'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT DISTINCT 'warn' AS level,
            format('table %s', r.root) AS subject,
            'subscribed copy does not refuse all writes' AS finding,
            'A trigger is disabled, or is missing on a new partition.' AS hint,
            format('SELECT converge.make_subscribed_copy(%L);', converge_internal.qualified(r.root))
                AS command
        FROM converge.subscribed_copies c,
            LATERAL (SELECT COALESCE(pg_partition_root(c."table"), c."table") AS root) r
        WHERE NOT c.refuses_writes) q
    UNION ALL SELECT 'rows_quarantined'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', q.relid::regclass) AS subject,
            converge_internal.counted(q.rows, 'row is quarantined', 'rows are quarantined') AS finding,
            'This query lists the quarantined rows. Each violates a constraint, and returns to the table '
                || 'automatically once it no longer does.'
                || COALESCE(' converge.preview_unite() and preview_restore() show what a repair would '
                        || 'change. After a repair, restart applications that cache these rows. Choose:'
                        || p.lines,
                    ' The table''s owner can merge a row with its duplicate using converge.unite(), '
                        || 'insert it with other values using converge.restore(), or remove it using '
                        || 'converge.discard().') AS hint,
            format('SELECT key, "row", reason, detail FROM converge.quarantined_rows '
                || 'WHERE "table" = %L::regclass;', converge_internal.qualified(q.relid)) AS command
        FROM (SELECT relid, count(*) AS rows FROM converge.quarantine GROUP BY relid) q,
            converge_internal.printed_choices(q.relid, 'rows_quarantined') p) q
    UNION ALL SELECT 'rows_differ'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', d.relid::regclass) AS subject,
            format('%s from peer "%s"', converge_internal.counted(count(*), 'row differs', 'rows differ'),
                d.peer) AS finding,
            'If rows still differ after this command, look at both versions with converge.compare(), and '
                || 'choose one with the parameter "keep" of converge.repair().' AS hint,
            format('SELECT converge.repair(%L, %L);', converge_internal.qualified(d.relid), d.peer)
                AS command
        FROM converge.found_differences d
        GROUP BY d.relid, d.peer) q
    UNION ALL SELECT 'rows_orphaned'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', o."table") AS subject,
            format('rows violate foreign key "%s": their parent is not in table %s',
                o.foreign_key, o.parent) AS finding,
            'This query lists the orphans, and says whether each parent row is quarantined or missing. '
                || 'Repair a quarantined parent like any other quarantined row. A missing parent has '
                || 'usually been deleted on one node while another node added a child row.'
                || COALESCE(' Choose:' || p.lines, ' The table''s owner can bring the parent back with '
                    || 'converge.restore(), or delete the orphans.') AS hint,
            format('SELECT * FROM converge.orphans(%L);', converge_internal.qualified(o."table")) AS command
        FROM (SELECT DISTINCT * FROM converge_internal.tables_with_orphans()) o,
            converge_internal.printed_choices(o."table", 'rows_orphaned', o.foreign_key) p) q
    UNION ALL SELECT 'changes_quarantined'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', q.table_name) AS subject,
            format('%s set aside, the first from entry %s of %s: %s %s',
                converge_internal.counted(n.changes, 'replicated change is', 'replicated changes are'),
                q.seq, q.origin, q.operation,
                CASE WHEN pg_has_role('pg_read_all_stats', 'USAGE') THEN concat_ws(': ', q.key, q.error)
                    ELSE '<insufficient privilege>' END) AS finding,
            'Correct the problem first; see converge.quarantined_changes. The changes are also retried '
                || 'automatically.' AS hint,
            'SELECT converge.retry_quarantined();' AS command
        FROM (SELECT min(id) AS id, count(*) AS changes FROM converge.change_quarantine
                GROUP BY table_name) n
            JOIN converge.change_quarantine q USING (id)) q
    UNION ALL SELECT 'exchange_off'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            'setting converge.exchange' AS subject,
            'replication is turned off for all databases of this server' AS finding,
            'Unless this server is a test copy, set converge.exchange to on and reload.' AS hint,
            NULL AS command
        WHERE current_setting('converge.exchange', true) = 'off') q
    UNION ALL SELECT 'ready_off'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'setting converge.ready' AS subject,
            'load balancers are told to send clients to other nodes' AS finding,
            'Run this command when the maintenance is done.' AS hint,
            format(CASE WHEN s.source = 'database' THEN 'ALTER DATABASE %I RESET converge.ready;'
                    ELSE 'ALTER DATABASE %I SET converge.ready = on;' END,
                current_database()) AS command
        FROM pg_settings s
        WHERE s.name = 'converge.ready' AND s.setting = 'off') q
    UNION ALL SELECT 'durability_off'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('setting %s', s.name) AS subject,
            format('%s is off, so an operating system crash can lose or corrupt data', s.name) AS finding,
            'Set it to on and reload.' AS hint,
            NULL AS command
        FROM pg_settings s
        WHERE s.name IN ('fsync', 'full_page_writes') AND s.setting = 'off') q
    UNION ALL SELECT 'replica_role_default'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            'setting session_replication_role' AS subject,
            CASE WHEN r.rolname IS NULL THEN 'writes of all new sessions are not replicated'
                ELSE format('writes of role "%s" are not replicated', r.rolname) END AS finding,
            'Set session_replication_role only in the sessions that need it.' AS hint,
            format('ALTER ROLE %s%s RESET session_replication_role;',
                COALESCE(quote_ident(r.rolname), 'ALL'),
                ' IN DATABASE ' || quote_ident(d.datname)) AS command
        FROM pg_db_role_setting s
            LEFT JOIN pg_roles r ON r.oid = s.setrole
            LEFT JOIN pg_database d ON d.oid = s.setdatabase
        WHERE (s.setdatabase = 0 OR d.datname = current_database())
            AND 'session_replication_role=replica' IN (SELECT lower(c) FROM unnest(s.setconfig) c)
            AND (current_setting('converge.always_capture', true) <> 'on' OR EXISTS (SELECT
                FROM unnest(s.setconfig) c WHERE c ~* '^converge[.]always_capture=(of|[fn0])'))) q
    UNION ALL SELECT 'worker_slots_exhausted'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'setting max_worker_processes' AS subject,
            format('%s of %s background worker slots are in use, so a replication worker cannot be '
                || 'restarted',
                w.used, current_setting('max_worker_processes')) AS finding,
            'Increase max_worker_processes and restart the server.' AS hint,
            NULL AS command
        FROM (SELECT count(*) AS used FROM pg_stat_activity a
            WHERE a.backend_type NOT IN ('client backend', 'autovacuum launcher', 'autovacuum worker',
                'walsender', 'walreceiver', 'checkpointer', 'background writer', 'startup', 'archiver',
                'walwriter', 'logger', 'walsummarizer', 'io worker', 'slotsync worker',
                'standalone backend', 'parallel worker')) w
        WHERE w.used >= current_setting('max_worker_processes')::int8) q
    UNION ALL SELECT 'setting_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('setting %s', s.name) AS subject,
            format('%s is "%s" on this node, but "%s" on %s %s', s.name, s.value, t.value ->> 0,
                CASE count(*) WHEN 1 THEN 'peer' ELSE 'peers' END,
                converge_internal.some_of(array_agg(format('"%s"', f.node_name) ORDER BY f.node_name)))
                    AS finding,
            CASE WHEN t.value -> 1 = 'true'
                THEN 'The peer uses the default. Set the same value on the peer.'
                ELSE 'This command adopts the value of the peer. All nodes should use the same value.'
                END AS hint,
            CASE WHEN t.value -> 1 = 'false' THEN format('ALTER DATABASE %I SET %s = %L;',
                current_database(), s.name, t.value ->> 0) END AS command
        FROM converge_internal.current_facts f
            CROSS JOIN jsonb_each(f.about -> 'settings') t
            JOIN converge_internal.group_settings() s ON s.name = t.key AND s.value <> t.value ->> 0
        WHERE s.is_compared
        GROUP BY s.name, s.value, t.value) q
    UNION ALL SELECT 'move_unfinished'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN r.is_running THEN 'ok'
                WHEN m.step IN ('paused', 'released') THEN 'fail' ELSE 'warn' END AS level,
            format('shard %s', m.names[m.source]) AS subject,
            format('move of %s to shard "%s" %s', converge_internal.counted(cardinality(m.moving), 'bucket',
                'buckets'), m.names[m.target], CASE WHEN r.is_running THEN 'is running'
                WHEN m.step IN ('paused', 'released') THEN 'was interrupted, and their writers are refused'
                ELSE 'is not finished, so some of their rows are in both shards' END) AS finding,
            CASE WHEN NOT r.is_running
                THEN 'Run this command when all nodes of both shards are up.' END AS hint,
            CASE WHEN NOT r.is_running THEN 'SELECT converge.finish_move();' END AS command
        FROM converge_internal.current_shard_map() m,
            LATERAL (SELECT EXISTS (SELECT FROM pg_locks l JOIN pg_database d ON d.oid = l.database
                WHERE l.locktype = 'advisory' AND l.classid = 1668704115
                    AND d.datname = current_database()) AS is_running) r
        WHERE m.step <> 'idle') q
    UNION ALL SELECT 'shard_unguarded'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', s."table") AS subject,
            'triggers of a sharded table are disabled, so rows can be written to the wrong shard'
                AS finding,
            'This command enables the triggers, and looks for rows that are in the wrong shard.' AS hint,
            format('SELECT converge.shard_table(%L, %L);', converge_internal.qualified(s."table"),
                s.shard_key)
                AS command
        FROM converge.sharded_tables s
        WHERE 2 > (SELECT count(*) FROM pg_trigger g WHERE g.tgrelid = s."table"
            AND g.tgname IN ('!converge_shard_key', '!converge_shard_update')
            AND g.tgenabled IN ('O', 'A'))) q
    UNION ALL SELECT 'shard_hosts_incomplete'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('shard %s', s.name) AS subject,
            'group has more nodes than the shard has hosts' AS finding,
            format('Call converge.add_shard(%L, ...) with the hosts of all nodes. ', s.name)
                || 'Until then, routers do not use the other nodes, and no bucket can leave the shard.'
                AS hint,
            NULL AS command
        FROM converge.shards s
        WHERE s.is_local
            AND cardinality(string_to_array(converge_internal.conninfo_options(s.conninfo) ->> 'host', ','))
                < (SELECT count(*) FROM converge.nodes n WHERE n.state <> 'left' AND NOT n.witness)) q
    UNION ALL SELECT 'router_missing'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'router' AS subject,
            format('this node has no router for %s', converge_internal.some_of(
                array_agg(converge_internal.qualified(r."table") ORDER BY r.schema, r.relname))) AS finding,
            'The router needs extension "postgres_fdw".' AS hint,
            'SELECT converge.create_router();' AS command
        FROM converge_internal.routers r
        WHERE r.router IS NULL
        HAVING count(*) > 0) q
    UNION ALL SELECT 'router_outdated'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'router' AS subject,
            format('columns, shards, or hosts have changed since %s was created', converge_internal.some_of(
                array_agg(converge_internal.qualified(r.router) ORDER BY r.schema, r.relname))) AS finding,
            NULL AS hint,
            'SELECT converge.create_router();' AS command
        FROM converge_internal.routers r
        WHERE r.router IS NOT NULL AND (r.router_columns <> r.table_columns
            OR EXISTS (SELECT FROM converge_internal.router_servers s
                WHERE s.shard <> ALL (r.shards) OR NOT s.present @> s.wanted))
        HAVING count(*) > 0) q
    UNION ALL SELECT 'router_password_missing'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'router' AS subject,
            format('router has no login for role "%s" on shard "%s"', m.role, m.shard) AS finding,
            format('With the password filled in, run %s;', m.command) AS hint,
            NULL AS command
        FROM converge_internal.missing_router_mappings m) q
    UNION ALL SELECT 'triggers_disabled'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', t."table") AS subject,
            'replication triggers are disabled, so local writes are not replicated' AS finding,
            'After this command, call converge.repair() to send the rows that were written in the meantime.'
                AS hint,
            format('ALTER TABLE %s ENABLE TRIGGER %I, ENABLE TRIGGER %I, ENABLE TRIGGER %I;',
                converge_internal.qualified(t."table"),
                '~~converge_stamp', '!converge_capture', '~~converge_truncate') AS command
        FROM converge.tables t
        WHERE NOT t.capturing) q
    UNION ALL SELECT 'subscription_not_captured'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            COALESCE('table ' || s."table"::text, 'subscription ' || s.subscription) AS subject,
            format('rows written by subscription "%s" are not replicated', s.subscription) AS finding,
            CASE WHEN s."table" IS NULL THEN 'Call converge.capture_subscriptions() for its tables, unless'
                ELSE 'Skip this command if' END || ' every node has such a subscription.' AS hint,
            'SELECT converge.capture_subscriptions('
                || quote_literal(converge_internal.qualified(s."table")) || ');' AS command
        FROM converge.subscribed_tables s
        WHERE NOT s.captured) q
    UNION ALL SELECT 'table_missing_on_peer'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', f.node_name) AS subject,
            format('peer does not replicate %s, but this node does',
                converge_internal.some_of(array_agg(t.name ORDER BY t.name))) AS finding,
            format('On node "%s", create what is missing and call converge.replicate(). ', f.node_name)
                || 'Until then, a write to such a table stops replication.' AS hint,
            NULL AS command
        FROM converge_internal.current_facts f,
            LATERAL (SELECT r.name FROM converge_internal.replicated_names r
                WHERE r.since < f.heard_at - interval '2 seconds'
                EXCEPT SELECT jsonb_array_elements_text(f.about -> 'tables')) t
        GROUP BY f.node_name) q
    UNION ALL SELECT 'table_missing_here'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', f.node_name) AS subject,
            format('peer replicates %s, but this node does not',
                converge_internal.some_of(array_agg(t.name ORDER BY t.name))) AS finding,
            'Create what is missing and call converge.replicate(); a table that has different rows must '
                || 'be emptied first. Until then, a write to such a table stops replication.' AS hint,
            string_agg(format('SELECT converge.replicate(%L%s);', l.name,
                    (SELECT string_agg(format(', %I => %L', o.key, o.value), '' ORDER BY o.key)
                        FROM jsonb_each_text(f.about -> 'options' -> t.name) o WHERE o.value IS NOT NULL)),
                ' ' ORDER BY t.name) FILTER (WHERE l.can_be_replicated AND NOT l.is_filled_twice
                    AND f.about ? 'options') AS command
        FROM converge_internal.current_facts f,
            LATERAL (SELECT jsonb_array_elements_text(f.about -> 'tables') AS name
                EXCEPT SELECT r.name FROM converge_internal.replicated_names r) t
            LEFT JOIN converge_internal.local_tables l ON l.name = t.name
        GROUP BY f.node_name) q
    UNION ALL SELECT 'table_local'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN l.relnamespace IN (SELECT s.schema FROM converge.replicated_schemas s
                        UNION SELECT j.relnamespace FROM converge_internal.judged_tables j WHERE j.is_meant)
                    OR bool_or(l.is_common) AND current_setting('converge.new_schemas', true) <> 'local'
                THEN 'warn' ELSE 'ok' END AS level,
            format('schema %s', l.relnamespace::regnamespace) AS subject,
            format('%s not replicated: %s', converge_internal.counted(count(*), 'table is', 'tables are'),
                converge_internal.some_of(array_agg(l.name ORDER BY l.name))) AS finding,
            concat(CASE WHEN NOT bool_and(l.can_be_replicated)
                    THEN 'Some of these tables cannot be replicated; see converge.advise(). ' END,
                CASE WHEN bool_or(l.is_filled_twice) THEN 'Some of these tables may have rows on several '
                    || 'nodes, and rows with equal keys would be merged: move the rows to one node '
                    || 'first. ' END,
                'Replicate the tables on every node, or list them under "exclude" of '
                    || 'converge.replicate_schema() with future => true.') AS hint,
            string_agg(format('SELECT converge.replicate(%L);', l.name), ' ' ORDER BY l.name)
                FILTER (WHERE l.can_be_replicated AND NOT l.is_filled_twice) AS command
        FROM converge_internal.local_tables l
        WHERE l.name NOT IN (
            SELECT jsonb_array_elements_text(f.about -> 'tables') FROM converge_internal.current_facts f)
        GROUP BY l.relnamespace) q
    UNION ALL SELECT 'future_tables_local'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('schema %s', n.oid::regnamespace) AS subject,
            format('new tables are replicated on peer "%s", but not on this node', min(f.node_name))
                AS finding,
            'Add parameter "exclude" if some tables of the schema should stay local.' AS hint,
            CASE WHEN NOT EXISTS (SELECT FROM converge_internal.local_tables l
                    WHERE l.relnamespace = n.oid AND (NOT l.can_be_replicated OR l.is_filled_twice))
                THEN format('SELECT converge.replicate_schema(%L, future => true);', n.nspname)
                END AS command
        FROM converge_internal.current_facts f JOIN pg_namespace n ON f.about -> 'schemas' ? n.nspname
        WHERE n.oid NOT IN (SELECT s.schema FROM converge.replicated_schemas s)
            AND EXISTS (SELECT FROM converge.nodes o WHERE o.is_local AND o.state = 'active')
        GROUP BY n.oid, n.nspname) q
    UNION ALL SELECT 'definition_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            d.name AS subject,
            format('definition differs on peer "%s": %s', f.node_name, d.kinds) AS finding,
            concat_ws(' ',
                CASE WHEN d.kinds !~ '^(owner|privileges|default privileges)'
                    THEN 'Compare the output of \d in psql on both nodes, and apply the missing changes.'
                    END,
                CASE WHEN d.kinds ~ 'owner|privileges'
                    THEN 'In psql, \dt, \dp, \df+, \dn+ and \ddp show owners and privileges. Correct them '
                        || 'on the node that is wrong, with converge.replicate_ddl off.' END) AS hint,
            NULL AS command
        FROM converge_internal.current_facts f,
            converge_internal.defined_otherwise(f.about -> 'definitions') d
        WHERE f.settled_since
            < f.heard_at - 60 * current_setting('converge.heartbeat_interval', true)::interval) q
    UNION ALL SELECT 'extension_outdated'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'extension pg_converge' AS subject,
            format('version %s is installed, but this database still has version %s',
                a.default_version, x.extversion) AS finding,
            NULL AS hint,
            'ALTER EXTENSION pg_converge UPDATE;' AS command
        FROM pg_available_extensions() a JOIN pg_extension x ON x.extname = a.name
        WHERE a.name = 'pg_converge' AND x.extversion <> a.default_version) q
    UNION ALL SELECT 'version_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('node %s', v.node_name) AS subject,
            format('node runs pg_converge %s, but this node runs %s', r.version, x.extversion) AS finding,
            'Upgrade all nodes to the same version, one at a time. '
                || 'New features stay off until then.' AS hint,
            NULL AS command
        FROM converge.member_versions v
            JOIN converge.members m ON m.node_name = v.node_name AND NOT m.forgotten
            JOIN pg_extension x ON x.extname = 'pg_converge',
            LATERAL (SELECT CASE WHEN v.release = 0 THEN '0.1' ELSE
                concat_ws('.', v.release / 1000000, v.release / 1000 % 1000, v.release % 1000) END
                AS version) r
        WHERE r.version <> substring(x.extversion, '^\d+\.\d+\.\d+')) q
    ) f;
COMMENT ON VIEW converge_internal.current_findings IS
    'internal: all findings, without asking the peers';
CREATE OR REPLACE FUNCTION converge_internal.list_findings() RETURNS SETOF converge_internal.current_findings
    LANGUAGE sql VOLATILE PARALLEL UNSAFE ROWS 10 SET jit TO off
    AS $$ SELECT * FROM converge_internal.current_findings $$;
COMMENT ON FUNCTION converge_internal.list_findings() IS 'internal: see the view converge.findings';
CREATE OR REPLACE VIEW converge.findings AS
    SELECT f.level, f.subject, f.finding COLLATE "C" AS finding, f.what_to_do
    FROM converge_internal.list_findings() f;
COMMENT ON VIEW converge.findings IS
    'findings of converge.check() without the row "sync", and without contacting the peers';
CREATE OR REPLACE FUNCTION converge_internal.diagnose(OUT code text, OUT level text, OUT subject text,
    OUT finding text,
    OUT what_to_do text, OUT command text)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 10 SET jit TO off AS 'MODULE_PATHNAME', 'diagnose';
COMMENT ON FUNCTION converge_internal.diagnose() IS 'internal: see the view converge.diagnostics';
CREATE OR REPLACE VIEW converge.diagnostics AS SELECT * FROM converge_internal.diagnose();
CREATE OR REPLACE FUNCTION converge.check(OUT level text, OUT subject text, OUT finding text,
    OUT what_to_do text)
    RETURNS SETOF record
    LANGUAGE sql VOLATILE PARALLEL UNSAFE ROWS 10
    AS $$ SELECT d.level, d.subject, d.finding, d.what_to_do FROM converge_internal.diagnose() d $$;
COMMENT ON FUNCTION converge.check() IS
    'list all problems and how to correct them, the worst first, and whether all nodes are in sync';
CREATE FUNCTION converge.check_text(width int4 DEFAULT 100) RETURNS SETOF text
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 30 AS 'MODULE_PATHNAME', 'check_text';
COMMENT ON FUNCTION converge.check_text(int4) IS
    'the findings of converge.check() as lines that fit a terminal';
GRANT SELECT ON converge.origins TO PUBLIC;
-- converge.printed_choices() has taken their place.
DROP FUNCTION converge.quarantine_commands(regclass), converge.restore_commands(regclass),
    converge.number_commands(regclass, text);
