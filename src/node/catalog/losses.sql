-- What merges have probably taken from users.  See losses.h.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE TABLE converge.loss_log (
    id int8 GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    at timestamptz NOT NULL,
    written_at timestamptz NOT NULL,
    stamp_here int8 NOT NULL,
    relid oid NOT NULL,
    numbered_relid oid NOT NULL,
    acknowledged bool NOT NULL,
    was_here bool NOT NULL,
    was_raised bool NOT NULL,
    kind text NOT NULL,
    key jsonb,
    column_name text,
    lost jsonb,
    kept jsonb,
    texts text[],
    lost_by text,
    clock converge.vclock,
    strategy text,
    numbered_key jsonb,
    dropped_table text,
    birth int8 NOT NULL DEFAULT 0,
    defined_at int8 NOT NULL DEFAULT 0,
    belongs_to jsonb,
    key_tag int8 NOT NULL DEFAULT 0,
    other_tag int8 NOT NULL DEFAULT 0
);
CREATE INDEX loss_log_tag_idx ON converge.loss_log (key_tag, relid);
CREATE INDEX loss_log_other_idx ON converge.loss_log (other_tag, relid);
CREATE INDEX loss_log_at_idx ON converge.loss_log (at);
-- The predicate keeps a search for one row off this index, which looks cheap without statistics.
CREATE INDEX loss_log_kind_idx ON converge.loss_log (relid, kind, acknowledged, stamp_here)
    WHERE kind IS NOT NULL;
CREATE INDEX loss_log_open_idx ON converge.loss_log (relid, COALESCE(column_name, kind), written_at)
    WHERE NOT acknowledged;
CREATE INDEX loss_log_miscounted_idx ON converge.loss_log (relid, column_name)
    WHERE kind = 'miscounted' AND lost <> '1';
COMMENT ON TABLE converge.loss_log IS
    'values and rows that conflicts have overwritten or deleted; see the view converge.losses';
COMMENT ON COLUMN converge.loss_log.written_at IS
    'timestamp of the lost write, or of a lost insert';
COMMENT ON COLUMN converge.loss_log.texts IS 'a lost row, as converge.restore() needs it';
COMMENT ON COLUMN converge.loss_log.clock IS 'vector clock that covers both conflicting writes';
COMMENT ON COLUMN converge.loss_log.was_here IS
    'whether the lost value was the local one when the conflicting write arrived';
COMMENT ON COLUMN converge.loss_log.stamp_here IS
    'timestamp of the local value; several writes of a peer can conflict with the same local value';
COMMENT ON COLUMN converge.loss_log.strategy IS
    'max if the column was seen to give out numbers; for a moved row, what happened and its tag';
COMMENT ON COLUMN converge.loss_log.was_raised IS
    'whether both nodes have probably added to a counter';
COMMENT ON COLUMN converge.loss_log.numbered_relid IS
    'table in which two rows got the reused number; 0 if it is not known';
COMMENT ON COLUMN converge.loss_log.numbered_key IS
    'key of one of the rows that got the reused number';
COMMENT ON COLUMN converge.loss_log.belongs_to IS
    'the row of a lost value, if it has no key; or the row with which a duplicate was deleted';

CREATE TABLE converge.united_changes (
    loss_id int8,
    removed_as int8 NOT NULL,
    place int4,
    step int4 NOT NULL,
    relid oid NOT NULL,
    old_texts text[] NOT NULL,
    new_texts text[] NOT NULL,
    old_tag int8 NOT NULL DEFAULT 0,
    new_tag int8 NOT NULL DEFAULT 0,
    PRIMARY KEY (loss_id, place)
);
CREATE INDEX united_changes_old_idx ON converge.united_changes (old_tag, relid);
CREATE INDEX united_changes_new_idx ON converge.united_changes (new_tag, relid);
CREATE INDEX united_changes_removed_idx ON converge.united_changes (removed_as);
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

-- See folded_keys.h.
CREATE TABLE converge.folded_keys (
    relid oid,
    kind int4,
    hash int8,
    noted_at int8 NOT NULL,
    state bytea NOT NULL,
    PRIMARY KEY (relid, kind, hash)
);
CREATE INDEX folded_keys_noted_idx ON converge.folded_keys (noted_at);
COMMENT ON TABLE converge.folded_keys IS
    'internal: the keys that ALTER COLUMN TYPE has made equal, while late changes may arrive';

-- See key_updates.h.
CREATE TABLE converge.key_updates (
    birth int8 NOT NULL,
    former_birth int8 NOT NULL,
    defined_at int8 NOT NULL,
    key_tag int8 NOT NULL,
    relid oid NOT NULL,
    key jsonb,
    former_key jsonb
);
ALTER TABLE converge.key_updates REPLICA IDENTITY FULL;
CREATE INDEX key_updates_birth_idx ON converge.key_updates (birth);
CREATE INDEX key_updates_age_idx ON converge.key_updates (relid, defined_at);
CREATE INDEX key_updates_tag_idx ON converge.key_updates (key_tag);
COMMENT ON TABLE converge.key_updates IS
    'internal: the keys that rows had before an UPDATE on this node, for converge.erase()';

-- See move_notes.h.  This table is dumped, so it must be readable by all who may dump the database.
-- It has no key, since a dump may be restored where its rows exist.
CREATE TABLE converge.move_notes (
    noted_at timestamptz NOT NULL,
    deleted_at int8 NOT NULL,
    leaving int2 NOT NULL,
    is_lost bool NOT NULL,
    is_renamed bool NOT NULL,
    tag bytea NOT NULL
);
ALTER TABLE converge.move_notes REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.move_notes IS
    'internal: the halves of moves that branches have handed in to a restored office';
GRANT SELECT ON converge.move_notes TO PUBLIC;
SELECT pg_catalog.pg_extension_config_dump('converge.move_notes', '');

-- See pending_erasures.h.
CREATE TABLE converge.pending_erasures (
    id text PRIMARY KEY,
    unfinished bool NOT NULL,
    turns int4 NOT NULL DEFAULT 0,
    turned_at timestamptz DEFAULT pg_catalog.now()
);
CREATE INDEX pending_erasures_turned_idx ON converge.pending_erasures (turned_at);
CREATE INDEX pending_erasures_unfinished_idx ON converge.pending_erasures (id) WHERE unfinished;
COMMENT ON TABLE converge.pending_erasures IS
    'the calls of converge.erase() whose values this node may still have, mostly in its change log';

CREATE TABLE converge.acknowledgments (
    relid oid,
    subject text,
    clock converge.vclock NOT NULL,
    PRIMARY KEY (relid, subject)
);
COMMENT ON TABLE converge.acknowledgments IS
    'for each column or kind of loss, a clock that covers what was acknowledged on this node';

-- A table and subject may have several rows, so that the manager need not wait for a user.
CREATE TABLE converge.dropped_losses (
    relid oid NOT NULL,
    subject text NOT NULL,
    dropped_table text,
    losses int8 NOT NULL,
    first_id int8 NOT NULL,
    last_id int8 NOT NULL,
    clock converge.vclock       -- null unless all of them had one
);
ALTER TABLE converge.dropped_losses REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.dropped_losses IS
    'how many unreviewed losses were deleted at converge.conflict_limit, by column or kind';

CREATE VIEW converge.losses WITH (security_barrier) AS
    SELECT l.id, l.at, l.relid::regclass AS "table", l.kind, l.key, l.column_name, l.lost, l.kept,
        l.lost_by, l.acknowledged, l.dropped_table
    FROM converge.loss_log l LEFT JOIN pg_class c ON c.oid = l.relid
    WHERE (SELECT r.rolsuper FROM pg_roles r WHERE r.rolname = CURRENT_USER)
        OR pg_has_role(c.relowner, 'USAGE') AND NOT row_security_active(c.oid);
COMMENT ON VIEW converge.losses IS
    'values and rows that conflicts have probably lost in tables that you own, unless row-level '
    'security applies to you';
COMMENT ON COLUMN converge.losses.kind IS
    'overwritten, overlapped, miscounted, number_reused, out_of_range, below_zero, replaced, '
    'deleted, revived, doubled, united, strategy_changed, refused, quarantined, set_aside, '
    'counted_twice, repaired, unrecovered, moved, misdirected, column_dropped, or table_dropped';
COMMENT ON COLUMN converge.losses.dropped_table IS
    'name of a table that a migration has dropped; only superusers see its losses';
COMMENT ON COLUMN converge.losses.column_name IS 'null if the loss concerns the whole row';
COMMENT ON COLUMN converge.losses.lost IS 'the value or row that was lost';
COMMENT ON COLUMN converge.losses.kept IS 'the value or row that took its place';
COMMENT ON COLUMN converge.losses.lost_by IS 'replica id of the node whose write was lost';
GRANT SELECT ON converge.losses TO PUBLIC;
