-- The unreviewed losses, quarantined rows and changes that were set aside, in a dump.  All of them
-- come back as losses.  See src/group/setup/dump_losses.c.

SET LOCAL search_path = pg_catalog, pg_temp;

-- All who may dump must be able to read this table, so it stays empty.  Its columns are those of
-- converge.loss_log, except that "texts" has the names of columns, whose numbers a restore changes.
CREATE TABLE converge.dumped_losses (
    relid converge.relation NOT NULL,
    kind text NOT NULL,
    id int8 NOT NULL,           -- tells the rows of one table and kind apart
    at timestamptz NOT NULL,
    written_at timestamptz NOT NULL,
    stamp_here int8 NOT NULL,
    was_here bool NOT NULL,
    was_raised bool NOT NULL,
    key jsonb,
    column_name text,
    lost jsonb,
    kept jsonb,
    texts text[],
    lost_by text,
    strategy text,
    birth int8 NOT NULL,
    defined_at int8 NOT NULL,
    belongs_to jsonb,
    CONSTRAINT stays_empty CHECK (false)
);
ALTER TABLE converge.dumped_losses REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.dumped_losses IS
    'internal: passes the losses of a dump on to converge.restored_losses';
GRANT SELECT ON converge.dumped_losses TO PUBLIC;

CREATE TABLE converge.restored_losses (LIKE converge.dumped_losses);
CREATE UNIQUE INDEX restored_losses_idx ON converge.restored_losses (relid, kind, id);
ALTER TABLE converge.restored_losses REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.restored_losses IS
    'the losses and quarantined rows of a dump, until their tables are replicated';

CREATE FUNCTION converge_internal.restore_loss() RETURNS trigger
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
BEGIN
    INSERT INTO converge.restored_losses SELECT NEW.* WHERE NEW.relid::oid <> 0
    ON CONFLICT DO NOTHING;
    RETURN NULL;
END
$$;
COMMENT ON FUNCTION converge_internal.restore_loss() IS
    'internal: trigger that keeps a loss of a dump, if its table exists';
CREATE TRIGGER pass_on BEFORE INSERT ON converge.dumped_losses
    FOR EACH ROW EXECUTE FUNCTION converge_internal.restore_loss();
ALTER TABLE converge.dumped_losses ENABLE ALWAYS TRIGGER pass_on;

CREATE FUNCTION converge_internal.renamed_texts(relid oid, texts text[], to_names bool)
    RETURNS text[]
    LANGUAGE sql STABLE STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT array_agg(p.item ORDER BY i, p.place)
    FROM generate_series(1, cardinality($2), 2) i
        JOIN pg_attribute a ON a.attrelid = $1 AND a.attnum > 0 AND NOT a.attisdropped
            AND $2[i] = CASE WHEN $3 THEN a.attnum::text ELSE a.attname::text END COLLATE "C",
        LATERAL (VALUES (1, CASE WHEN $3 THEN a.attname::text COLLATE "default"
            ELSE a.attnum::text END), (2, $2[i + 1])) p (place, item)
    $$;
COMMENT ON FUNCTION converge_internal.renamed_texts(oid, text[], bool) IS
    'internal: the texts of a lost row with the names of its columns for their numbers, or back';

-- They get no clock, so that nothing which a peer acknowledges covers them.
CREATE FUNCTION converge_internal.adopt_losses(relid oid) RETURNS void
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    INSERT INTO converge.loss_log (at, written_at, stamp_here, relid, numbered_relid, acknowledged,
        was_here, was_raised, kind, key, column_name, lost, kept, texts, lost_by, strategy, birth,
        defined_at, belongs_to)
    SELECT l.at, l.written_at, l.stamp_here, $1, 0, false, l.was_here, l.was_raised, l.kind, l.key,
        l.column_name, l.lost, l.kept, converge_internal.renamed_texts($1, l.texts, false),
        l.lost_by, l.strategy, l.birth, l.defined_at, l.belongs_to
    FROM converge.restored_losses l WHERE l.relid::oid = $1 ORDER BY l.at, l.id
    $$;
COMMENT ON FUNCTION converge_internal.adopt_losses(oid) IS
    'internal: record the restored losses of a table';
REVOKE ALL ON FUNCTION converge_internal.adopt_losses(oid) FROM PUBLIC;

CREATE FUNCTION converge_internal.described_table(descriptor int8) RETURNS oid
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'described_table';
COMMENT ON FUNCTION converge_internal.described_table(int8) IS
    'internal: the table of a change that was set aside; 0 if there is none';
REVOKE ALL ON FUNCTION converge_internal.described_table(int8) FROM PUBLIC;

CREATE FUNCTION converge_internal.quarantined_loss(relid oid, encoded_key bytea,
    state converge.row_state, image bytea, OUT key jsonb, OUT lost jsonb, OUT texts text[],
    OUT lost_by text, OUT written_at timestamptz, OUT birth int8, OUT defined_at int8)
    RETURNS SETOF record
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE ROWS 1 AS 'MODULE_PATHNAME', 'quarantined_loss';
COMMENT ON FUNCTION converge_internal.quarantined_loss(oid, bytea, converge.row_state, bytea) IS
    'internal: a quarantined row as a loss';
REVOKE ALL ON FUNCTION converge_internal.quarantined_loss(oid, bytea, converge.row_state, bytea)
    FROM PUBLIC;

CREATE FUNCTION converge_internal.set_aside_loss(relid oid, descriptor int8,
    descriptor_index int4, change bytea, OUT key jsonb, OUT lost jsonb, OUT texts text[],
    OUT lost_by text, OUT written_at timestamptz, OUT birth int8, OUT defined_at int8)
    RETURNS SETOF record
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE ROWS 1 AS 'MODULE_PATHNAME', 'set_aside_loss';
COMMENT ON FUNCTION converge_internal.set_aside_loss(oid, int8, int4, bytea) IS
    'internal: a change that was set aside as a loss';
REVOKE ALL ON FUNCTION converge_internal.set_aside_loss(oid, int8, int4, bytea) FROM PUBLIC;

-- Only replicated tables count, since converge.erase() reaches no others.
CREATE FUNCTION converge_internal.tables_with_losses() RETURNS SETOF oid
    LANGUAGE sql STABLE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT r.relid FROM converge.replicated r
    INTERSECT (SELECT l.relid FROM converge.loss_log l WHERE NOT l.acknowledged
        UNION SELECT q.relid FROM converge.quarantine q
        UNION SELECT converge_internal.described_table(c.descriptor)
        FROM (SELECT DISTINCT descriptor FROM converge.change_quarantine) c)
    $$;
COMMENT ON FUNCTION converge_internal.tables_with_losses() IS
    'internal: the tables with unreviewed losses, quarantined rows, or changes that were set aside';
REVOKE ALL ON FUNCTION converge_internal.tables_with_losses() FROM PUBLIC;

-- An erasure has to wait for the changes of its table that were set aside, so those are left out.
CREATE FUNCTION converge_internal.open_losses(rows_of oid[], losses_of oid[])
    RETURNS SETOF converge.dumped_losses
    LANGUAGE sql STABLE SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT l.relid::regclass::text::converge.relation, l.kind, l.id, l.at, l.written_at,
        l.stamp_here, l.was_here, l.was_raised, l.key, l.column_name, l.lost, l.kept,
        converge_internal.renamed_texts(l.relid, l.texts, true), l.lost_by, l.strategy, l.birth,
        l.defined_at, l.belongs_to
    FROM (SELECT relid, kind, id, at, written_at, stamp_here, was_here, was_raised, key,
            column_name, lost, kept, texts, lost_by, strategy, birth, defined_at, belongs_to
        FROM converge.loss_log WHERE relid = ANY ($2) AND NOT acknowledged
        UNION ALL
        SELECT q.relid, 'quarantined', row_number() OVER (), q.since, x.written_at, 0, false, false,
            x.key, NULL, x.lost, NULL, x.texts, x.lost_by, NULL, x.birth, x.defined_at, NULL
        FROM converge.quarantine q,
            converge_internal.quarantined_loss(q.relid, q.key, q.state, q.image) x
        WHERE q.relid = ANY ($1)
        UNION ALL
        SELECT c.relid, 'set_aside', c.id, c.since, x.written_at, 0, false, false,
            x.key, NULL, x.lost, NULL, x.texts, x.lost_by, NULL, x.birth, x.defined_at, NULL
        FROM (SELECT * FROM converge.change_quarantine,
                    converge_internal.described_table(descriptor) relid
                WHERE relid = ANY ($1) AND NOT EXISTS (
                    SELECT FROM converge.pending_erasures e JOIN converge.notes n USING (id)
                    WHERE e.unfinished AND relid = COALESCE(to_regclass(
                        quote_ident(n.facts ->> 'schema') || '.'
                            || quote_ident(n.facts ->> 'table')), relid))
                OFFSET 0) c,
            converge_internal.set_aside_loss(c.relid, c.descriptor, c.descriptor_index, c.change) x
        ) l
    $$;
COMMENT ON FUNCTION converge_internal.open_losses(oid[], oid[]) IS
    'internal: the quarantined rows and changes of some tables, and the losses of some, for a dump';
REVOKE ALL ON FUNCTION converge_internal.open_losses(oid[], oid[]) FROM PUBLIC;

CREATE FUNCTION converge_internal.losses_to_dump() RETURNS SETOF converge.dumped_losses
    LANGUAGE C STABLE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'losses_to_dump';
COMMENT ON FUNCTION converge_internal.losses_to_dump() IS
    'internal: the losses of the tables whose rows the calling pg_dump includes';
SELECT pg_catalog.pg_extension_config_dump('converge.dumped_losses',
    'WHERE false UNION ALL SELECT * FROM converge_internal.losses_to_dump()');
