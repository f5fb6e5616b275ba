-- A type with its input and output: {in}, attributes of the input and receive functions; {storage}.

CREATE TYPE converge.{type};

CREATE FUNCTION converge.{type}_in(cstring) RETURNS converge.{type}
	AS 'MODULE_PATHNAME', '{type}_in' LANGUAGE C {in};
COMMENT ON FUNCTION converge.{type}_in(cstring) IS
	'I/O';

CREATE FUNCTION converge.{type}_out(converge.{type}) RETURNS cstring
	AS 'MODULE_PATHNAME', '{type}_out' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_out(converge.{type}) IS
	'I/O';

CREATE FUNCTION converge.{type}_recv(internal) RETURNS converge.{type}
	AS 'MODULE_PATHNAME', '{type}_recv' LANGUAGE C {in};
COMMENT ON FUNCTION converge.{type}_recv(internal) IS
	'I/O';

CREATE FUNCTION converge.{type}_send(converge.{type}) RETURNS bytea
	AS 'MODULE_PATHNAME', '{type}_send' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_send(converge.{type}) IS
	'I/O';

CREATE TYPE converge.{type} (
	INPUT = converge.{type}_in,
	OUTPUT = converge.{type}_out,
	RECEIVE = converge.{type}_recv,
	SEND = converge.{type}_send,
	STORAGE = {storage}
);
