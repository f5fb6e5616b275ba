-- The parts of an offer that are rows of our tables; see src/group/branch/offer.h.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE FUNCTION converge_internal.offered_rows(ids jsonb) RETURNS jsonb
    LANGUAGE sql STABLE PARALLEL RESTRICTED SET search_path TO pg_catalog, pg_temp
AS $$
    WITH unseen (id) AS (SELECT jsonb_array_elements_text(ids))
    SELECT jsonb_build_object(
        'items', ARRAY(
            SELECT to_jsonb(c) FROM (SELECT id, command, role, settings, issued_at
                FROM converge.commands JOIN unseen USING (id)) c
            UNION ALL SELECT to_jsonb(n) FROM (SELECT id, kind, facts
                FROM converge.notes JOIN unseen USING (id)) n),
        'values', ARRAY(SELECT v FROM (SELECT node_name, owns, declared_at
            FROM converge.branch_values) v),
        'removed', ARRAY(SELECT m FROM (SELECT node_name, replica_id
            FROM converge.members WHERE forgotten) m),
        'offsets', ARRAY(SELECT r FROM (SELECT node_name, number, total
            FROM converge_internal.roster_now WHERE number IS NOT NULL) r),
        'marks', ARRAY(SELECT m FROM (SELECT sequence, replica_id, stamp, kind, share, first, last
            FROM converge.sequence_marks
            WHERE sequence <> '' AND split_part(replica_id, '~', 1)
                NOT IN (SELECT node_name FROM converge.branch_values)) m))
$$;
COMMENT ON FUNCTION converge_internal.offered_rows(jsonb) IS
    'internal: the commands and notes with these ids, and what else a restored office may lack';
REVOKE ALL ON FUNCTION converge_internal.offered_rows(jsonb) FROM PUBLIC;
