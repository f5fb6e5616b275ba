-- Resolving conflicts: listing the choices, restoring rows, previews, and undoing converge.unite().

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

CREATE FUNCTION converge.restore("table" regclass, key jsonb, changes jsonb DEFAULT '{}')
    RETURNS jsonb
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'restore';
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

CREATE FUNCTION converge.erase("table" regclass, key jsonb, OUT copies int8, OUT log_keeps text)
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'erase';
COMMENT ON FUNCTION converge.erase(regclass, jsonb) IS
    'remove the old values of a row from conflicts, losses, the quarantine and tombstones, on all '
    'nodes';

CREATE FUNCTION converge_internal.inserted_by(state converge.row_state, node text,
    since timestamptz, until timestamptz) RETURNS bool
    LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'inserted_by';
COMMENT ON FUNCTION converge_internal.inserted_by(converge.row_state, text, timestamptz,
    timestamptz) IS
    'internal: whether a node has inserted a row between two times';

CREATE FUNCTION converge_internal.replaced_row("row" anyelement, loss int8, unchanged bool)
    RETURNS anyelement
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'replaced_row';
COMMENT ON FUNCTION converge_internal.replaced_row(anyelement, int8, bool) IS
    'internal: a row with the values of the row that it has replaced, and its later changes';
