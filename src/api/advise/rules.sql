-- What can go wrong when several nodes write to a table: the views behind converge.advise().
--
-- Each rule is one query in a file of rules/, and reads the catalogs and the views in
-- application.sql.  It follows a line "-- code: NAME", ends with a semicolon, and returns:
--
--   severity     0 (data will be lost, or replicate() fails) to 4 (a remark)
--   relid        the table, or NULL
--   column_name  or NULL
--   finding      like the primary message of an error, but without names: equal ones are grouped
--   detail       the names, or NULL
--   hint         like the hint of an error; it must make sense without the command
--   command      SQL that runs on this node as printed, whatever other advice is followed; or NULL
--
-- A command that changes data or a strategy on the strength of a guess is only a choice.  Choices
-- are further lines of the hint, and "command" is then a query that shows the rows.  These lines
-- are made comments, so that pasting a suggestion runs none of them.
--
-- tools/assess.sh runs these views on a server without the extension.  So they call none of our
-- functions, name other views right after FROM or JOIN, and use only tables that it has stand-ins
-- for.

SET LOCAL search_path = pg_catalog, pg_temp;

-- The advice of rules/unsafe_columns.sql.  replicate() warns of these columns, so they have a view
-- of their own that is quick to plan.
CREATE VIEW converge_internal.row_advice AS
    SELECT r.relid, r.severity, a.attnum::int4, r.column_name COLLATE "C" AS column_name,
        r.finding, concat_ws(' -- ', r.command, regexp_replace(r.hint, '[\r\n]', E'\n-- ', 'g'))
            COLLATE "C" AS suggestion
    FROM (
@union src/api/advise/rules/unsafe_columns.sql severity:int4 relid:oid column_name finding hint command
    ) r JOIN pg_attribute a ON a.attrelid = r.relid AND a.attname = r.column_name::name;
COMMENT ON VIEW converge_internal.row_advice IS
    'internal: columns that are unsafe with several nodes';
GRANT SELECT ON converge_internal.row_advice TO PUBLIC;

CREATE VIEW converge_internal.current_advice AS
    SELECT r.code, r.severity, r.relid, r.column_name, r.finding, r.detail,
        regexp_replace(r.hint, '[\r\n]', E'\n-- ', 'g') AS hint, r.command,
        concat(r.finding, ': ' || r.detail) AS full_finding,
        COALESCE(r.relid::regclass::text
            || COALESCE(' (' || COALESCE(r.column_name, r.detail) || ')', ''), r.detail) AS place
    FROM (
@union src/api/advise/rules/*.sql severity:int4 relid:oid column_name finding detail hint command
    ) r;
COMMENT ON VIEW converge_internal.current_advice IS
    'internal: all advice, for each table and column';
GRANT SELECT ON converge_internal.current_advice TO PUBLIC;

-- A row for each distinct finding.  A place is a table or column that it applies to.  The first
-- place is shown in full, and up to ten others by name.  What must be changed before replicate()
-- (is_complete) is listed completely, with the choices for each place.
CREATE VIEW converge_internal.grouped_advice AS
    WITH ranked AS (
        SELECT a.*, row_number() OVER (PARTITION BY a.code, a.finding ORDER BY a.place) AS n,
            a.severity = 0 OR a.code = 'no_key' AS is_complete
        FROM converge_internal.current_advice a)
    SELECT code, min(severity) AS severity, count(*) AS places, bool_or(is_complete) AS is_complete,
        min(relid) FILTER (WHERE n = 1)::regclass AS "table",
        min(column_name) FILTER (WHERE n = 1) AS column_name,
        concat(min(full_finding) FILTER (WHERE n = 1),
            '; the same applies to ' || string_agg(place, ', ' ORDER BY n)
                FILTER (WHERE n > 1 AND (n <= 11 OR is_complete)),
            ' and ' || NULLIF(count(*) FILTER (WHERE n > 11 AND NOT is_complete), 0) || ' more')
            AS finding,
        concat((array_agg(split_part(hint, E'\n', 1) ORDER BY command IS NULL, n))[1],
            string_agg(substring(hint, E'\n.*'), '' ORDER BY n) FILTER (WHERE n = 1 OR is_complete))
            AS hint,
        array_agg(command ORDER BY n) FILTER (WHERE command IS NOT NULL) AS commands,
        bool_or(strpos(hint, E'\n') > 0 AND n > 1 AND NOT is_complete) AS has_more_choices
    FROM ranked
    GROUP BY code, ranked.finding;
COMMENT ON VIEW converge_internal.grouped_advice IS
    'internal: each piece of advice once, for all tables';
GRANT SELECT ON converge_internal.grouped_advice TO PUBLIC;
