-- Recovering a restored office from its branches; see src/group/recovery/course.h.

CREATE FUNCTION converge.recovery_plan(name text, OUT step int4, OUT kind text, OUT "table" text,
    OUT command text, OUT rows int8, OUT stops bool)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'recovery_plan';
COMMENT ON FUNCTION converge.recovery_plan(text) IS
    'list what a restored office would take from a branch';
REVOKE ALL ON FUNCTION converge.recovery_plan(text) FROM PUBLIC;

CREATE FUNCTION converge.recover_from(VARIADIC names text[]) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'recover_from';
COMMENT ON FUNCTION converge.recover_from(text[]) IS
    'take the lost migrations, terms and rows of a restored office from branches that you trust';
REVOKE ALL ON FUNCTION converge.recover_from(text[]) FROM PUBLIC;
