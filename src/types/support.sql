/*
 * Operators of the types that work in every session, whatever its search_path
 * is: in pg_catalog, as those of the server's own types.
 *
 * The operators in schema converge stay: what is written OPERATOR(converge.+)
 * finds them.  Where both are visible and take the same types, these are used.
 *
 * An operator belongs there only if no statement over other types can come to
 * mean it: a literal of unknown type can be anything.
 * test/t/types/values_as_operands.pl asks the server.
 * Those of sets and maps are weaker than others of their name: templates/everywhere.sql.
 */

-- Two vector clocks, or two row versions

CREATE FUNCTION converge.row_state_eq_support(internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'row_state_eq_support' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_eq_support(internal) IS
	'support for the planner: lets indexes and joins use equality of states';

-- An extremum and a text

CREATE FUNCTION converge_internal.extremum_text_support(internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'extremum_text_support' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.extremum_text_support(internal) IS
	'support for the planner: a time in a text may depend on the settings of the session';

-- Sorting counters

CREATE FUNCTION converge_internal.counter_sort_support(internal) RETURNS void
	AS 'MODULE_PATHNAME', 'counter_sort_support' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.counter_sort_support(internal) IS
	'sort support';

-- The operator || of the types whose plain type has one

CREATE FUNCTION converge_internal.concat_support(internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'concat_support' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.concat_support(internal) IS
	'support for the planner: two columns are merged, whatever they were made from';
