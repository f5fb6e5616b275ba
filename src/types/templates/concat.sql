-- The operator || of a type whose plain type {plain} has one (concat.c).  The operator that only
-- merges stays in converge_internal, for the views and indexes that were created with it.

ALTER OPERATOR converge.|| (converge.{type}, converge.{type}) SET SCHEMA converge_internal;

CREATE FUNCTION converge_internal.{type}_concat(converge.{type}, converge.{type})
	RETURNS converge.{type}
	AS 'MODULE_PATHNAME', 'crdt_concat' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge_internal.concat_support;
COMMENT ON FUNCTION converge_internal.{type}_concat(converge.{type}, converge.{type}) IS
	'implementation of operator ||';

CREATE OPERATOR converge.|| (
	FUNCTION = converge_internal.{type}_concat,
	LEFTARG = converge.{type},
	RIGHTARG = converge.{type}
);
COMMENT ON OPERATOR converge.|| (converge.{type}, converge.{type}) IS
	'merge; beside a plain value, as for {plain}';
