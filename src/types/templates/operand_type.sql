-- The type {type}, which has the representation of the server's type {via}.  CRDTs are cast to it
-- implicitly, so that the operators below accept them.
--
-- An implicit cast to {via} itself would make "hits + 1" ambiguous, and also calls of overloaded
-- functions of users.  No function that exists already takes this type.  And an operator that
-- names the CRDT is a better match than one of these, so every valid expression keeps its meaning.
-- The category N lets the server still choose float8 for abs($1).

CREATE TYPE converge.{type};

CREATE FUNCTION converge_internal.{type}_in(cstring, oid, integer) RETURNS converge.{type}
	AS '{input}' LANGUAGE internal IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.{type}_in(cstring, oid, integer) IS
	'I/O';

CREATE FUNCTION converge_internal.{type}_out(converge.{type}) RETURNS cstring
	AS '{output}' LANGUAGE internal IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.{type}_out(converge.{type}) IS
	'I/O';

CREATE TYPE converge.{type} (
	INPUT = converge_internal.{type}_in,
	OUTPUT = converge_internal.{type}_out,
	LIKE = pg_catalog.{via},
	CATEGORY = 'N'
);
COMMENT ON TYPE converge.{type} IS
	'internal: the value of {what}, as an operand';

CREATE CAST (converge.{type} AS pg_catalog.{via}) WITHOUT FUNCTION;
COMMENT ON CAST (converge.{type} AS pg_catalog.{via}) IS
	'the same number';

CREATE FUNCTION pg_catalog.abs(converge.{type}) RETURNS {via}
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT pg_catalog.abs($1::pg_catalog.{via})';
COMMENT ON FUNCTION pg_catalog.abs(converge.{type}) IS
	'absolute value';

@operand_arithmetic op=+ name=plus
@operand_arithmetic op=- name=minus
@operand_arithmetic op=* name=times
@operand_arithmetic op=/ name=div
@operand_arithmetic op=% name=mod
