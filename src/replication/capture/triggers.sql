-- Trigger functions; converge.replicate() attaches them.

CREATE FUNCTION converge.stamp() RETURNS trigger
    LANGUAGE C VOLATILE AS 'MODULE_PATHNAME', 'stamp';
COMMENT ON FUNCTION converge.stamp() IS
    'trigger: sets the row state before a row is written';

CREATE FUNCTION converge.capture() RETURNS trigger
    LANGUAGE C VOLATILE AS 'MODULE_PATHNAME', 'capture';
COMMENT ON FUNCTION converge.capture() IS
    'trigger: captures a row change for the log';

CREATE FUNCTION converge.capture_truncate() RETURNS trigger
    LANGUAGE C VOLATILE AS 'MODULE_PATHNAME', 'capture_truncate';
COMMENT ON FUNCTION converge.capture_truncate() IS
    'trigger: captures TRUNCATE as the deletion of every row';

CREATE FUNCTION converge.copied(anyelement) RETURNS anyelement
    LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'copied';
COMMENT ON FUNCTION converge.copied(anyelement) IS
    'marks a value that is copied from another row; added to statements automatically';

-- Labels (labels.c); converge.set_branch_access() attaches these.

CREATE FUNCTION converge.label_row() RETURNS trigger
    LANGUAGE C VOLATILE AS 'MODULE_PATHNAME', 'label_row';
COMMENT ON FUNCTION converge.label_row() IS
    'trigger: sets the label that says which branch a row belongs to';

CREATE FUNCTION converge.label_children() RETURNS trigger
    LANGUAGE C VOLATILE AS 'MODULE_PATHNAME', 'label_children';
COMMENT ON FUNCTION converge.label_children() IS
    'trigger: has the children of a row follow it to another branch';

CREATE FUNCTION converge.new_row_id() RETURNS converge.row_state
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'new_row_id';
COMMENT ON FUNCTION converge.new_row_id() IS
    'implementation of the default of the column _branch_row in a copy of its table';
