\echo Use "CREATE EXTENSION pg_converge" to load this file. \quit

-- Nobody else may have put something into the schema that we would call.
CREATE FUNCTION converge.check_schema() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'check_schema';
SELECT converge.check_schema();
DROP FUNCTION converge.check_schema();

-- The scripts state who may use each object.  So the default privileges of the role that runs them
-- are suspended, until post.sql restores them.
DO $$
DECLARE
    undo text = '';
    item record;
BEGIN
    FOR item IN
        SELECT format('ALTER DEFAULT PRIVILEGES %s %%s %s ON %s %%s %s %%s;',
                'IN SCHEMA ' || nullif(d.defaclnamespace, 0)::regnamespace, a.privilege_type,
                k.objects, CASE a.grantee WHEN 0 THEN 'PUBLIC'
                    ELSE replace(a.grantee::regrole::text, '%', '%%') END) AS command,
            a.added, CASE WHEN a.is_grantable THEN 'WITH GRANT OPTION' END AS option
        FROM pg_default_acl d
        JOIN (VALUES ('r', 'r', 'TABLES'), ('S', 's', 'SEQUENCES'), ('f', 'f', 'FUNCTIONS'),
            ('T', 'T', 'TYPES'), ('n', 'n', 'SCHEMAS')) k (kind, acl_kind, objects)
            ON k.kind = d.defaclobjtype::text
        CROSS JOIN LATERAL (
            SELECT grantee, privilege_type, bool_or(is_grantable) AS is_grantable,
                bool_or(added) AS added
            FROM (SELECT *, true AS added FROM aclexplode(d.defaclacl)
                UNION ALL SELECT *, false FROM aclexplode(acldefault(k.acl_kind::"char",
                    d.defaclrole)) WHERE d.defaclnamespace = 0) both_lists
            GROUP BY 1, 2 HAVING count(*) = 1) a
        WHERE pg_get_userbyid(d.defaclrole) = current_user AND d.defaclnamespace::oid IN
            (0, to_regnamespace('converge'), to_regnamespace('converge_internal'))
    LOOP
        IF item.added THEN
            EXECUTE format(item.command, 'REVOKE', 'FROM', '');
            undo = undo || format(item.command, 'GRANT', 'TO', item.option);
        ELSE
            EXECUTE format(item.command, 'GRANT', 'TO', '');
            undo = undo || format(item.command, 'REVOKE', 'FROM', '');
        END IF;
    END LOOP;
    PERFORM set_config('converge_script.default_privileges', undo, true);
END
$$;

-- Objects live in schema converge, which the control file makes.
GRANT USAGE ON SCHEMA converge TO PUBLIC;

-- Views and functions that only the extension uses have a schema of their own.  There is no IF NOT
-- EXISTS, because an existing schema of this name might belong to any role.
CREATE SCHEMA converge_internal;
GRANT USAGE ON SCHEMA converge_internal TO PUBLIC;
COMMENT ON SCHEMA converge_internal IS 'helpers of pg_converge, which may change in any release';

