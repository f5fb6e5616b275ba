-- Bringing rows back, and the commands that check() prints for that.

CREATE FUNCTION converge.restore("table" regclass, key jsonb, changes jsonb DEFAULT '{}')
    RETURNS jsonb
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'restore';
COMMENT ON FUNCTION converge.restore(regclass, jsonb, jsonb) IS
    'insert a quarantined row, or one that a conflict has lost, with some values changed; returns '
    'its key';

CREATE FUNCTION converge.quarantine_commands("table" regclass) RETURNS text
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'quarantine_commands';
COMMENT ON FUNCTION converge.quarantine_commands(regclass) IS
    'internal: calls of unite() and restore() for quarantined rows, if the caller owns the table';

CREATE FUNCTION converge.restore_commands("table" regclass) RETURNS text
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'restore_commands';
COMMENT ON FUNCTION converge.restore_commands(regclass) IS
    'internal: calls of restore() for the losers of two inserts, if the caller owns the table';
