\echo Use "ALTER EXTENSION pg_converge UPDATE TO '2.0.0'" to load this file. \quit

-- Make sure that nobody else has put an object into the schema that we might call.
CREATE FUNCTION converge.check_schema() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'check_schema';
SELECT converge.check_schema();
DROP FUNCTION converge.check_schema();
ALTER TABLE converge.dumped_horizons ADD stable converge.vclock, ADD dumped_at int8;
ALTER TABLE converge.branch_access ADD flags int2 NOT NULL DEFAULT 0;
-- This function gets more parameters.
DROP FUNCTION converge.set_branch_access(pg_catalog.regclass, pg_catalog.text, pg_catalog.text,
    pg_catalog.name, pg_catalog.bool);
-- This function gets more columns.  The view that calls it is replaced before it is dropped.
ALTER FUNCTION converge_internal.table_access(pg_catalog.regclass) RENAME TO former_table_access;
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
CREATE FUNCTION converge_internal.counter_sort_support(internal) RETURNS void
	AS 'MODULE_PATHNAME', 'counter_sort_support' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.counter_sort_support(internal) IS
	'sort support';
-- The classes that go by states remain for the indexes, partitions and views that use them.  Their
-- equality now joins by merging (types/templates/equality.sql), and the plain = by the new classes.
WITH former AS (
    UPDATE pg_catalog.pg_opclass c SET opcdefault = false
    FROM pg_catalog.pg_type t
    WHERE t.oid OPERATOR(pg_catalog.=) c.opcintype AND t.typname OPERATOR(pg_catalog.<>) 'vclock'
        AND c.opcnamespace OPERATOR(pg_catalog.=) 'converge'::pg_catalog.regnamespace
        AND c.opcname OPERATOR(pg_catalog.=) pg_catalog.concat(t.typname, '_ops')
    RETURNING c.opcfamily)
UPDATE pg_catalog.pg_operator o SET oprcanhash = false, oprcanmerge = true
FROM former f JOIN pg_catalog.pg_amop m ON m.amopfamily OPERATOR(pg_catalog.=) f.opcfamily
WHERE o.oid OPERATOR(pg_catalog.=) m.amopopr AND o.oprcanhash;
UPDATE pg_catalog.pg_operator o SET oprcanhash = true, oprcanmerge = true
FROM pg_catalog.pg_proc p
WHERE p.oid OPERATOR(pg_catalog.=) o.oprcode
    AND p.prosupport OPERATOR(pg_catalog.=) 'converge.value_eq_support'::pg_catalog.regproc;
CREATE FUNCTION converge.row_state_value_alike(converge.row_state, converge.row_state) RETURNS boolean
	AS 'MODULE_PATHNAME', 'alike_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_value_alike(converge.row_state, converge.row_state) IS
	'implementation of operator =';
CREATE FUNCTION converge.row_state_value_unlike(converge.row_state, converge.row_state) RETURNS boolean
	AS 'MODULE_PATHNAME', 'alike_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_value_unlike(converge.row_state, converge.row_state) IS
	'implementation of operator <>';
CREATE OPERATOR converge_internal.= (
	FUNCTION = converge.row_state_value_alike,
	LEFTARG = converge.row_state,
	RIGHTARG = converge.row_state,
	COMMUTATOR = OPERATOR(converge_internal.=),
	NEGATOR = OPERATOR(converge_internal.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel,
	HASHES, MERGES
);
COMMENT ON OPERATOR converge_internal.= (converge.row_state, converge.row_state) IS
	'equal';
CREATE FUNCTION converge.row_state_value_lt(converge.row_state, converge.row_state) RETURNS boolean
	AS 'MODULE_PATHNAME', 'alike_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_value_lt(converge.row_state, converge.row_state) IS
	'implementation of operator <';
CREATE OPERATOR converge_internal.< (
	FUNCTION = converge.row_state_value_lt,
	LEFTARG = converge.row_state,
	RIGHTARG = converge.row_state,
	COMMUTATOR = OPERATOR(converge_internal.>),
	NEGATOR = OPERATOR(converge_internal.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge_internal.< (converge.row_state, converge.row_state) IS
	'order under which all row states are equal';
CREATE FUNCTION converge.row_state_value_le(converge.row_state, converge.row_state) RETURNS boolean
	AS 'MODULE_PATHNAME', 'alike_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_value_le(converge.row_state, converge.row_state) IS
	'implementation of operator <=';
CREATE OPERATOR converge_internal.<= (
	FUNCTION = converge.row_state_value_le,
	LEFTARG = converge.row_state,
	RIGHTARG = converge.row_state,
	COMMUTATOR = OPERATOR(converge_internal.>=),
	NEGATOR = OPERATOR(converge_internal.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge_internal.<= (converge.row_state, converge.row_state) IS
	'order under which all row states are equal';
CREATE FUNCTION converge.row_state_value_gt(converge.row_state, converge.row_state) RETURNS boolean
	AS 'MODULE_PATHNAME', 'alike_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_value_gt(converge.row_state, converge.row_state) IS
	'implementation of operator >';
CREATE OPERATOR converge_internal.> (
	FUNCTION = converge.row_state_value_gt,
	LEFTARG = converge.row_state,
	RIGHTARG = converge.row_state,
	COMMUTATOR = OPERATOR(converge_internal.<),
	NEGATOR = OPERATOR(converge_internal.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge_internal.> (converge.row_state, converge.row_state) IS
	'order under which all row states are equal';
CREATE FUNCTION converge.row_state_value_ge(converge.row_state, converge.row_state) RETURNS boolean
	AS 'MODULE_PATHNAME', 'alike_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_value_ge(converge.row_state, converge.row_state) IS
	'implementation of operator >=';
CREATE OPERATOR converge_internal.>= (
	FUNCTION = converge.row_state_value_ge,
	LEFTARG = converge.row_state,
	RIGHTARG = converge.row_state,
	COMMUTATOR = OPERATOR(converge_internal.<=),
	NEGATOR = OPERATOR(converge_internal.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge_internal.>= (converge.row_state, converge.row_state) IS
	'order under which all row states are equal';
CREATE FUNCTION converge.row_state_value_cmp(converge.row_state, converge.row_state) RETURNS integer
	AS 'MODULE_PATHNAME', 'alike_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_value_cmp(converge.row_state, converge.row_state) IS
	'less-equal-greater';
CREATE OPERATOR CLASS converge.row_state_value_ops DEFAULT FOR TYPE converge.row_state USING btree AS
	OPERATOR 1 converge_internal.<,
	OPERATOR 2 converge_internal.<=,
	OPERATOR 3 converge_internal.=,
	OPERATOR 4 converge_internal.>=,
	OPERATOR 5 converge_internal.>,
	FUNCTION 1 converge.row_state_value_cmp(converge.row_state, converge.row_state);
COMMENT ON OPERATOR CLASS converge.row_state_value_ops USING btree IS
	'order under which all row states are equal';
COMMENT ON OPERATOR FAMILY converge.row_state_value_ops USING btree IS
	'order under which all row states are equal';
CREATE FUNCTION converge.row_state_value_hash(converge.row_state) RETURNS integer
	AS 'MODULE_PATHNAME', 'alike_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_value_hash(converge.row_state) IS
	'hash';
CREATE FUNCTION converge.row_state_value_hash_extended(converge.row_state, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'alike_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_value_hash_extended(converge.row_state, bigint) IS
	'hash';
CREATE OPERATOR CLASS converge.row_state_value_ops DEFAULT FOR TYPE converge.row_state USING hash AS
	OPERATOR 1 converge_internal.=,
	FUNCTION 1 converge.row_state_value_hash(converge.row_state),
	FUNCTION 2 converge.row_state_value_hash_extended(converge.row_state, bigint);
COMMENT ON OPERATOR CLASS converge.row_state_value_ops USING hash IS
	'equality under which all row states are equal';
COMMENT ON OPERATOR FAMILY converge.row_state_value_ops USING hash IS
	'equality under which all row states are equal';
CREATE OPERATOR converge_internal.<> (
	FUNCTION = converge.row_state_value_unlike,
	LEFTARG = converge.row_state,
	RIGHTARG = converge.row_state,
	COMMUTATOR = OPERATOR(converge_internal.<>),
	NEGATOR = OPERATOR(converge_internal.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge_internal.<> (converge.row_state, converge.row_state) IS
	'not equal';
CREATE OPERATOR FAMILY converge_internal.row_state_columns USING btree;
ALTER OPERATOR FAMILY converge_internal.row_state_columns USING btree
	ADD OPERATOR 3 pg_catalog.= (converge.row_state, converge.row_state);
COMMENT ON OPERATOR FAMILY converge_internal.row_state_columns USING btree IS
	'internal: lets ROW(a.*) = ROW(b.*) recognize the operator as an equality';
CREATE TYPE converge.row_version;
CREATE FUNCTION converge.row_version_in(cstring) RETURNS converge.row_version
	AS 'MODULE_PATHNAME', 'row_version_in' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_version_in(cstring) IS
	'I/O';
CREATE FUNCTION converge.row_version_out(converge.row_version) RETURNS cstring
	AS 'MODULE_PATHNAME', 'row_version_out' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_version_out(converge.row_version) IS
	'I/O';
CREATE FUNCTION converge.row_version_recv(internal) RETURNS converge.row_version
	AS 'MODULE_PATHNAME', 'row_version_recv' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_version_recv(internal) IS
	'I/O';
CREATE FUNCTION converge.row_version_send(converge.row_version) RETURNS bytea
	AS 'MODULE_PATHNAME', 'row_version_send' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_version_send(converge.row_version) IS
	'I/O';
CREATE TYPE converge.row_version (
	INPUT = converge.row_version_in,
	OUTPUT = converge.row_version_out,
	RECEIVE = converge.row_version_recv,
	SEND = converge.row_version_send,
	STORAGE = main
);
CREATE FUNCTION converge.row_version_eq(converge.row_version, converge.row_version) RETURNS boolean
	AS 'MODULE_PATHNAME', 'row_version_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_version_eq(converge.row_version, converge.row_version) IS
	'implementation of operator =';
CREATE FUNCTION converge.row_version_ne(converge.row_version, converge.row_version) RETURNS boolean
	AS 'MODULE_PATHNAME', 'row_version_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_version_ne(converge.row_version, converge.row_version) IS
	'implementation of operator <>';
CREATE OPERATOR converge.= (
	FUNCTION = converge.row_version_eq,
	LEFTARG = converge.row_version,
	RIGHTARG = converge.row_version,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel,
	HASHES, MERGES
);
COMMENT ON OPERATOR converge.= (converge.row_version, converge.row_version) IS
	'equal';
CREATE OPERATOR converge.<> (
	FUNCTION = converge.row_version_ne,
	LEFTARG = converge.row_version,
	RIGHTARG = converge.row_version,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (converge.row_version, converge.row_version) IS
	'not equal';
CREATE FUNCTION converge.row_version_hash(converge.row_version) RETURNS integer
	AS 'MODULE_PATHNAME', 'row_version_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_version_hash(converge.row_version) IS
	'hash';
CREATE FUNCTION converge.row_version_hash_extended(converge.row_version, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'row_version_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_version_hash_extended(converge.row_version, bigint) IS
	'hash';
CREATE OPERATOR CLASS converge.row_version_ops DEFAULT FOR TYPE converge.row_version USING hash AS
	OPERATOR 1 converge.=,
	FUNCTION 1 converge.row_version_hash(converge.row_version),
	FUNCTION 2 converge.row_version_hash_extended(converge.row_version, bigint);
COMMENT ON OPERATOR CLASS converge.row_version_ops USING hash IS
	'equality of row states';
COMMENT ON OPERATOR FAMILY converge.row_version_ops USING hash IS
	'equality of row states';
CREATE FUNCTION converge.row_version_sort_lt(converge.row_version, converge.row_version) RETURNS boolean
	AS 'MODULE_PATHNAME', 'row_state_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_version_sort_lt(converge.row_version, converge.row_version) IS
	'implementation of operator *<';
CREATE FUNCTION converge.row_version_sort_le(converge.row_version, converge.row_version) RETURNS boolean
	AS 'MODULE_PATHNAME', 'row_state_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_version_sort_le(converge.row_version, converge.row_version) IS
	'implementation of operator *<=';
CREATE FUNCTION converge.row_version_sort_gt(converge.row_version, converge.row_version) RETURNS boolean
	AS 'MODULE_PATHNAME', 'row_state_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_version_sort_gt(converge.row_version, converge.row_version) IS
	'implementation of operator *>';
CREATE FUNCTION converge.row_version_sort_ge(converge.row_version, converge.row_version) RETURNS boolean
	AS 'MODULE_PATHNAME', 'row_state_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_version_sort_ge(converge.row_version, converge.row_version) IS
	'implementation of operator *>=';
CREATE FUNCTION converge.row_version_sort_cmp(converge.row_version, converge.row_version) RETURNS integer
	AS 'MODULE_PATHNAME', 'row_state_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_version_sort_cmp(converge.row_version, converge.row_version) IS
	'less-equal-greater in the btree order';
CREATE OPERATOR converge.*< (
	FUNCTION = converge.row_version_sort_lt,
	LEFTARG = converge.row_version,
	RIGHTARG = converge.row_version,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.row_version, converge.row_version) IS
	'sorts before';
CREATE OPERATOR converge.*<= (
	FUNCTION = converge.row_version_sort_le,
	LEFTARG = converge.row_version,
	RIGHTARG = converge.row_version,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.row_version, converge.row_version) IS
	'sorts before or equal';
CREATE OPERATOR converge.*> (
	FUNCTION = converge.row_version_sort_gt,
	LEFTARG = converge.row_version,
	RIGHTARG = converge.row_version,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.row_version, converge.row_version) IS
	'sorts after';
CREATE OPERATOR converge.*>= (
	FUNCTION = converge.row_version_sort_ge,
	LEFTARG = converge.row_version,
	RIGHTARG = converge.row_version,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.row_version, converge.row_version) IS
	'sorts after or equal';
CREATE OPERATOR CLASS converge.row_version_ops DEFAULT FOR TYPE converge.row_version USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.row_version_sort_cmp(converge.row_version, converge.row_version);
COMMENT ON OPERATOR CLASS converge.row_version_ops USING btree IS
	'some total order, without a meaning';
COMMENT ON OPERATOR FAMILY converge.row_version_ops USING btree IS
	'some total order, without a meaning';
CREATE FUNCTION converge.row_version_value_eq(converge.row_version, converge.row_version) RETURNS boolean
	AS 'MODULE_PATHNAME', 'row_state_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.row_state_eq_support;
COMMENT ON FUNCTION converge.row_version_value_eq(converge.row_version, converge.row_version) IS
	'implementation of operator =';
CREATE FUNCTION converge.row_version_value_ne(converge.row_version, converge.row_version) RETURNS boolean
	AS 'MODULE_PATHNAME', 'row_state_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_version_value_ne(converge.row_version, converge.row_version) IS
	'implementation of operator <>';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.row_version_value_eq,
	LEFTARG = converge.row_version,
	RIGHTARG = converge.row_version,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.row_version, converge.row_version) IS
	'equal';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.row_version_value_ne,
	LEFTARG = converge.row_version,
	RIGHTARG = converge.row_version,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.row_version, converge.row_version) IS
	'not equal';
CREATE FUNCTION converge.row_version_eq_row_state(converge.row_version, converge.row_state) RETURNS boolean
	AS 'MODULE_PATHNAME', 'row_version_eq_row_state' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_version_eq_row_state(converge.row_version, converge.row_state) IS
	'implementation of operator =';
CREATE FUNCTION converge.row_state_eq_row_version(converge.row_state, converge.row_version) RETURNS boolean
	AS 'MODULE_PATHNAME', 'row_state_eq_row_version' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_eq_row_version(converge.row_state, converge.row_version) IS
	'implementation of operator =';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.row_version_eq_row_state,
	LEFTARG = converge.row_version,
	RIGHTARG = converge.row_state,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.row_version, converge.row_state) IS
	'equal';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.row_state_eq_row_version,
	LEFTARG = converge.row_state,
	RIGHTARG = converge.row_version,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.row_state, converge.row_version) IS
	'equal';
CREATE FUNCTION converge.row_version_ne_row_state(converge.row_version, converge.row_state) RETURNS boolean
	AS 'MODULE_PATHNAME', 'row_version_ne_row_state' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_version_ne_row_state(converge.row_version, converge.row_state) IS
	'implementation of operator <>';
CREATE FUNCTION converge.row_state_ne_row_version(converge.row_state, converge.row_version) RETURNS boolean
	AS 'MODULE_PATHNAME', 'row_state_ne_row_version' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_ne_row_version(converge.row_state, converge.row_version) IS
	'implementation of operator <>';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.row_version_ne_row_state,
	LEFTARG = converge.row_version,
	RIGHTARG = converge.row_state,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.row_version, converge.row_state) IS
	'not equal';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.row_state_ne_row_version,
	LEFTARG = converge.row_state,
	RIGHTARG = converge.row_version,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.row_state, converge.row_version) IS
	'not equal';
COMMENT ON TYPE converge.row_version IS
	'row state that is equal only to the same state';
CREATE CAST (converge.row_version AS converge.row_state) WITHOUT FUNCTION AS IMPLICIT;
COMMENT ON CAST (converge.row_version AS converge.row_state) IS
	'the same state';
CREATE CAST (converge.row_state AS converge.row_version) WITHOUT FUNCTION AS ASSIGNMENT;
COMMENT ON CAST (converge.row_state AS converge.row_version) IS
	'the same state';
CREATE CAST (converge.row_version AS converge.vclock)
	WITH FUNCTION converge.clock(converge.row_state);
COMMENT ON CAST (converge.row_version AS converge.vclock) IS
	'row clock';
CREATE FUNCTION converge_internal.counter_operand_eq(converge.counter_operand, converge.counter_operand) RETURNS boolean
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.=) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.counter_operand_eq(converge.counter_operand, converge.counter_operand) IS
	'implementation of operator =';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge_internal.counter_operand_eq,
	LEFTARG = converge.counter_operand,
	RIGHTARG = converge.counter_operand
);
COMMENT ON OPERATOR pg_catalog.= (converge.counter_operand, converge.counter_operand) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.counter_operand_ne(converge.counter_operand, converge.counter_operand) RETURNS boolean
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.<>) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.counter_operand_ne(converge.counter_operand, converge.counter_operand) IS
	'implementation of operator <>';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge_internal.counter_operand_ne,
	LEFTARG = converge.counter_operand,
	RIGHTARG = converge.counter_operand
);
COMMENT ON OPERATOR pg_catalog.<> (converge.counter_operand, converge.counter_operand) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.counter_operand_lt(converge.counter_operand, converge.counter_operand) RETURNS boolean
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.<) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.counter_operand_lt(converge.counter_operand, converge.counter_operand) IS
	'implementation of operator <';
CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge_internal.counter_operand_lt,
	LEFTARG = converge.counter_operand,
	RIGHTARG = converge.counter_operand
);
COMMENT ON OPERATOR pg_catalog.< (converge.counter_operand, converge.counter_operand) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.counter_operand_le(converge.counter_operand, converge.counter_operand) RETURNS boolean
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.<=) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.counter_operand_le(converge.counter_operand, converge.counter_operand) IS
	'implementation of operator <=';
CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge_internal.counter_operand_le,
	LEFTARG = converge.counter_operand,
	RIGHTARG = converge.counter_operand
);
COMMENT ON OPERATOR pg_catalog.<= (converge.counter_operand, converge.counter_operand) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.counter_operand_gt(converge.counter_operand, converge.counter_operand) RETURNS boolean
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.>) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.counter_operand_gt(converge.counter_operand, converge.counter_operand) IS
	'implementation of operator >';
CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge_internal.counter_operand_gt,
	LEFTARG = converge.counter_operand,
	RIGHTARG = converge.counter_operand
);
COMMENT ON OPERATOR pg_catalog.> (converge.counter_operand, converge.counter_operand) IS
	'as for int8 and int8';
CREATE FUNCTION converge_internal.counter_operand_ge(converge.counter_operand, converge.counter_operand) RETURNS boolean
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.int8 OPERATOR(pg_catalog.>=) $2::pg_catalog.int8';
COMMENT ON FUNCTION converge_internal.counter_operand_ge(converge.counter_operand, converge.counter_operand) IS
	'implementation of operator >=';
CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge_internal.counter_operand_ge,
	LEFTARG = converge.counter_operand,
	RIGHTARG = converge.counter_operand
);
COMMENT ON OPERATOR pg_catalog.>= (converge.counter_operand, converge.counter_operand) IS
	'as for int8 and int8';
CREATE OR REPLACE FUNCTION converge.gcounter_value_eq(converge.gcounter, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE OR REPLACE FUNCTION converge.gcounter_value_ne(converge.gcounter, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE FUNCTION converge.gcounter_value_lt(converge.gcounter, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_value_lt(converge.gcounter, converge.gcounter) IS
	'implementation of operator <';
CREATE OPERATOR converge_internal.< (
	FUNCTION = converge.gcounter_value_lt,
	LEFTARG = converge.gcounter,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(converge_internal.>),
	NEGATOR = OPERATOR(converge_internal.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge_internal.< (converge.gcounter, converge.gcounter) IS
	'order by plain value';
CREATE FUNCTION converge.gcounter_value_le(converge.gcounter, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_value_le(converge.gcounter, converge.gcounter) IS
	'implementation of operator <=';
CREATE OPERATOR converge_internal.<= (
	FUNCTION = converge.gcounter_value_le,
	LEFTARG = converge.gcounter,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(converge_internal.>=),
	NEGATOR = OPERATOR(converge_internal.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge_internal.<= (converge.gcounter, converge.gcounter) IS
	'order by plain value';
CREATE FUNCTION converge.gcounter_value_gt(converge.gcounter, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_value_gt(converge.gcounter, converge.gcounter) IS
	'implementation of operator >';
CREATE OPERATOR converge_internal.> (
	FUNCTION = converge.gcounter_value_gt,
	LEFTARG = converge.gcounter,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(converge_internal.<),
	NEGATOR = OPERATOR(converge_internal.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge_internal.> (converge.gcounter, converge.gcounter) IS
	'order by plain value';
CREATE FUNCTION converge.gcounter_value_ge(converge.gcounter, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_value_ge(converge.gcounter, converge.gcounter) IS
	'implementation of operator >=';
CREATE OPERATOR converge_internal.>= (
	FUNCTION = converge.gcounter_value_ge,
	LEFTARG = converge.gcounter,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(converge_internal.<=),
	NEGATOR = OPERATOR(converge_internal.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge_internal.>= (converge.gcounter, converge.gcounter) IS
	'order by plain value';
CREATE FUNCTION converge.gcounter_value_cmp(converge.gcounter, converge.gcounter) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_value_cmp(converge.gcounter, converge.gcounter) IS
	'less-equal-greater';
CREATE OPERATOR CLASS converge.gcounter_value_ops DEFAULT FOR TYPE converge.gcounter USING btree AS
	OPERATOR 1 converge_internal.<,
	OPERATOR 2 converge_internal.<=,
	OPERATOR 3 pg_catalog.=,
	OPERATOR 4 converge_internal.>=,
	OPERATOR 5 converge_internal.>,
	FUNCTION 1 converge.gcounter_value_cmp(converge.gcounter, converge.gcounter);
COMMENT ON OPERATOR CLASS converge.gcounter_value_ops USING btree IS
	'order by plain value';
COMMENT ON OPERATOR FAMILY converge.gcounter_value_ops USING btree IS
	'order by plain value';
CREATE FUNCTION converge.gcounter_value_hash(converge.gcounter) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_value_hash(converge.gcounter) IS
	'hash';
CREATE FUNCTION converge.gcounter_value_hash_extended(converge.gcounter, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'reading_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_value_hash_extended(converge.gcounter, bigint) IS
	'hash';
CREATE OPERATOR CLASS converge.gcounter_value_ops DEFAULT FOR TYPE converge.gcounter USING hash AS
	OPERATOR 1 pg_catalog.=,
	FUNCTION 1 converge.gcounter_value_hash(converge.gcounter),
	FUNCTION 2 converge.gcounter_value_hash_extended(converge.gcounter, bigint);
COMMENT ON OPERATOR CLASS converge.gcounter_value_ops USING hash IS
	'equality by plain value';
COMMENT ON OPERATOR FAMILY converge.gcounter_value_ops USING hash IS
	'equality by plain value';
ALTER OPERATOR FAMILY converge.gcounter_value_ops USING btree ADD
	FUNCTION 2 (converge.gcounter, converge.gcounter) converge_internal.counter_sort_support(internal);
CREATE OR REPLACE FUNCTION converge.pncounter_value_eq(converge.pncounter, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE OR REPLACE FUNCTION converge.pncounter_value_ne(converge.pncounter, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE FUNCTION converge.pncounter_value_lt(converge.pncounter, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_value_lt(converge.pncounter, converge.pncounter) IS
	'implementation of operator <';
CREATE OPERATOR converge_internal.< (
	FUNCTION = converge.pncounter_value_lt,
	LEFTARG = converge.pncounter,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(converge_internal.>),
	NEGATOR = OPERATOR(converge_internal.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge_internal.< (converge.pncounter, converge.pncounter) IS
	'order by plain value';
CREATE FUNCTION converge.pncounter_value_le(converge.pncounter, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_value_le(converge.pncounter, converge.pncounter) IS
	'implementation of operator <=';
CREATE OPERATOR converge_internal.<= (
	FUNCTION = converge.pncounter_value_le,
	LEFTARG = converge.pncounter,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(converge_internal.>=),
	NEGATOR = OPERATOR(converge_internal.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge_internal.<= (converge.pncounter, converge.pncounter) IS
	'order by plain value';
CREATE FUNCTION converge.pncounter_value_gt(converge.pncounter, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_value_gt(converge.pncounter, converge.pncounter) IS
	'implementation of operator >';
CREATE OPERATOR converge_internal.> (
	FUNCTION = converge.pncounter_value_gt,
	LEFTARG = converge.pncounter,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(converge_internal.<),
	NEGATOR = OPERATOR(converge_internal.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge_internal.> (converge.pncounter, converge.pncounter) IS
	'order by plain value';
CREATE FUNCTION converge.pncounter_value_ge(converge.pncounter, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_value_ge(converge.pncounter, converge.pncounter) IS
	'implementation of operator >=';
CREATE OPERATOR converge_internal.>= (
	FUNCTION = converge.pncounter_value_ge,
	LEFTARG = converge.pncounter,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(converge_internal.<=),
	NEGATOR = OPERATOR(converge_internal.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge_internal.>= (converge.pncounter, converge.pncounter) IS
	'order by plain value';
CREATE FUNCTION converge.pncounter_value_cmp(converge.pncounter, converge.pncounter) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_value_cmp(converge.pncounter, converge.pncounter) IS
	'less-equal-greater';
CREATE OPERATOR CLASS converge.pncounter_value_ops DEFAULT FOR TYPE converge.pncounter USING btree AS
	OPERATOR 1 converge_internal.<,
	OPERATOR 2 converge_internal.<=,
	OPERATOR 3 pg_catalog.=,
	OPERATOR 4 converge_internal.>=,
	OPERATOR 5 converge_internal.>,
	FUNCTION 1 converge.pncounter_value_cmp(converge.pncounter, converge.pncounter);
COMMENT ON OPERATOR CLASS converge.pncounter_value_ops USING btree IS
	'order by plain value';
COMMENT ON OPERATOR FAMILY converge.pncounter_value_ops USING btree IS
	'order by plain value';
CREATE FUNCTION converge.pncounter_value_hash(converge.pncounter) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_value_hash(converge.pncounter) IS
	'hash';
CREATE FUNCTION converge.pncounter_value_hash_extended(converge.pncounter, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'reading_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_value_hash_extended(converge.pncounter, bigint) IS
	'hash';
CREATE OPERATOR CLASS converge.pncounter_value_ops DEFAULT FOR TYPE converge.pncounter USING hash AS
	OPERATOR 1 pg_catalog.=,
	FUNCTION 1 converge.pncounter_value_hash(converge.pncounter),
	FUNCTION 2 converge.pncounter_value_hash_extended(converge.pncounter, bigint);
COMMENT ON OPERATOR CLASS converge.pncounter_value_ops USING hash IS
	'equality by plain value';
COMMENT ON OPERATOR FAMILY converge.pncounter_value_ops USING hash IS
	'equality by plain value';
ALTER OPERATOR FAMILY converge.pncounter_value_ops USING btree ADD
	FUNCTION 2 (converge.pncounter, converge.pncounter) converge_internal.counter_sort_support(internal);
CREATE OR REPLACE FUNCTION converge.bcounter_value_eq(converge.bcounter, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE OR REPLACE FUNCTION converge.bcounter_value_ne(converge.bcounter, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE FUNCTION converge.bcounter_value_lt(converge.bcounter, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_value_lt(converge.bcounter, converge.bcounter) IS
	'implementation of operator <';
CREATE OPERATOR converge_internal.< (
	FUNCTION = converge.bcounter_value_lt,
	LEFTARG = converge.bcounter,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(converge_internal.>),
	NEGATOR = OPERATOR(converge_internal.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge_internal.< (converge.bcounter, converge.bcounter) IS
	'order by plain value';
CREATE FUNCTION converge.bcounter_value_le(converge.bcounter, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_value_le(converge.bcounter, converge.bcounter) IS
	'implementation of operator <=';
CREATE OPERATOR converge_internal.<= (
	FUNCTION = converge.bcounter_value_le,
	LEFTARG = converge.bcounter,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(converge_internal.>=),
	NEGATOR = OPERATOR(converge_internal.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge_internal.<= (converge.bcounter, converge.bcounter) IS
	'order by plain value';
CREATE FUNCTION converge.bcounter_value_gt(converge.bcounter, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_value_gt(converge.bcounter, converge.bcounter) IS
	'implementation of operator >';
CREATE OPERATOR converge_internal.> (
	FUNCTION = converge.bcounter_value_gt,
	LEFTARG = converge.bcounter,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(converge_internal.<),
	NEGATOR = OPERATOR(converge_internal.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge_internal.> (converge.bcounter, converge.bcounter) IS
	'order by plain value';
CREATE FUNCTION converge.bcounter_value_ge(converge.bcounter, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_value_ge(converge.bcounter, converge.bcounter) IS
	'implementation of operator >=';
CREATE OPERATOR converge_internal.>= (
	FUNCTION = converge.bcounter_value_ge,
	LEFTARG = converge.bcounter,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(converge_internal.<=),
	NEGATOR = OPERATOR(converge_internal.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge_internal.>= (converge.bcounter, converge.bcounter) IS
	'order by plain value';
CREATE FUNCTION converge.bcounter_value_cmp(converge.bcounter, converge.bcounter) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_value_cmp(converge.bcounter, converge.bcounter) IS
	'less-equal-greater';
CREATE OPERATOR CLASS converge.bcounter_value_ops DEFAULT FOR TYPE converge.bcounter USING btree AS
	OPERATOR 1 converge_internal.<,
	OPERATOR 2 converge_internal.<=,
	OPERATOR 3 pg_catalog.=,
	OPERATOR 4 converge_internal.>=,
	OPERATOR 5 converge_internal.>,
	FUNCTION 1 converge.bcounter_value_cmp(converge.bcounter, converge.bcounter);
COMMENT ON OPERATOR CLASS converge.bcounter_value_ops USING btree IS
	'order by plain value';
COMMENT ON OPERATOR FAMILY converge.bcounter_value_ops USING btree IS
	'order by plain value';
CREATE FUNCTION converge.bcounter_value_hash(converge.bcounter) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_value_hash(converge.bcounter) IS
	'hash';
CREATE FUNCTION converge.bcounter_value_hash_extended(converge.bcounter, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'reading_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_value_hash_extended(converge.bcounter, bigint) IS
	'hash';
CREATE OPERATOR CLASS converge.bcounter_value_ops DEFAULT FOR TYPE converge.bcounter USING hash AS
	OPERATOR 1 pg_catalog.=,
	FUNCTION 1 converge.bcounter_value_hash(converge.bcounter),
	FUNCTION 2 converge.bcounter_value_hash_extended(converge.bcounter, bigint);
COMMENT ON OPERATOR CLASS converge.bcounter_value_ops USING hash IS
	'equality by plain value';
COMMENT ON OPERATOR FAMILY converge.bcounter_value_ops USING hash IS
	'equality by plain value';
ALTER OPERATOR FAMILY converge.bcounter_value_ops USING btree ADD
	FUNCTION 2 (converge.bcounter, converge.bcounter) converge_internal.counter_sort_support(internal);
CREATE OR REPLACE FUNCTION converge.maxreg_value_eq(converge.maxreg, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE OR REPLACE FUNCTION converge.maxreg_value_ne(converge.maxreg, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE FUNCTION converge.maxreg_value_lt(converge.maxreg, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_value_lt(converge.maxreg, converge.maxreg) IS
	'implementation of operator <';
CREATE OPERATOR converge_internal.< (
	FUNCTION = converge.maxreg_value_lt,
	LEFTARG = converge.maxreg,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(converge_internal.>),
	NEGATOR = OPERATOR(converge_internal.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge_internal.< (converge.maxreg, converge.maxreg) IS
	'order by plain value';
CREATE FUNCTION converge.maxreg_value_le(converge.maxreg, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_value_le(converge.maxreg, converge.maxreg) IS
	'implementation of operator <=';
CREATE OPERATOR converge_internal.<= (
	FUNCTION = converge.maxreg_value_le,
	LEFTARG = converge.maxreg,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(converge_internal.>=),
	NEGATOR = OPERATOR(converge_internal.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge_internal.<= (converge.maxreg, converge.maxreg) IS
	'order by plain value';
CREATE FUNCTION converge.maxreg_value_gt(converge.maxreg, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_value_gt(converge.maxreg, converge.maxreg) IS
	'implementation of operator >';
CREATE OPERATOR converge_internal.> (
	FUNCTION = converge.maxreg_value_gt,
	LEFTARG = converge.maxreg,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(converge_internal.<),
	NEGATOR = OPERATOR(converge_internal.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge_internal.> (converge.maxreg, converge.maxreg) IS
	'order by plain value';
CREATE FUNCTION converge.maxreg_value_ge(converge.maxreg, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_value_ge(converge.maxreg, converge.maxreg) IS
	'implementation of operator >=';
CREATE OPERATOR converge_internal.>= (
	FUNCTION = converge.maxreg_value_ge,
	LEFTARG = converge.maxreg,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(converge_internal.<=),
	NEGATOR = OPERATOR(converge_internal.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge_internal.>= (converge.maxreg, converge.maxreg) IS
	'order by plain value';
CREATE FUNCTION converge.maxreg_value_cmp(converge.maxreg, converge.maxreg) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_value_cmp(converge.maxreg, converge.maxreg) IS
	'less-equal-greater';
CREATE OPERATOR CLASS converge.maxreg_value_ops DEFAULT FOR TYPE converge.maxreg USING btree AS
	OPERATOR 1 converge_internal.<,
	OPERATOR 2 converge_internal.<=,
	OPERATOR 3 pg_catalog.=,
	OPERATOR 4 converge_internal.>=,
	OPERATOR 5 converge_internal.>,
	FUNCTION 1 converge.maxreg_value_cmp(converge.maxreg, converge.maxreg);
COMMENT ON OPERATOR CLASS converge.maxreg_value_ops USING btree IS
	'order by plain value';
COMMENT ON OPERATOR FAMILY converge.maxreg_value_ops USING btree IS
	'order by plain value';
CREATE FUNCTION converge.maxreg_value_hash(converge.maxreg) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_value_hash(converge.maxreg) IS
	'hash';
CREATE FUNCTION converge.maxreg_value_hash_extended(converge.maxreg, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'reading_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_value_hash_extended(converge.maxreg, bigint) IS
	'hash';
CREATE OPERATOR CLASS converge.maxreg_value_ops DEFAULT FOR TYPE converge.maxreg USING hash AS
	OPERATOR 1 pg_catalog.=,
	FUNCTION 1 converge.maxreg_value_hash(converge.maxreg),
	FUNCTION 2 converge.maxreg_value_hash_extended(converge.maxreg, bigint);
COMMENT ON OPERATOR CLASS converge.maxreg_value_ops USING hash IS
	'equality by plain value';
COMMENT ON OPERATOR FAMILY converge.maxreg_value_ops USING hash IS
	'equality by plain value';
CREATE OR REPLACE FUNCTION converge.minreg_value_eq(converge.minreg, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE OR REPLACE FUNCTION converge.minreg_value_ne(converge.minreg, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE FUNCTION converge.minreg_value_lt(converge.minreg, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_value_lt(converge.minreg, converge.minreg) IS
	'implementation of operator <';
CREATE OPERATOR converge_internal.< (
	FUNCTION = converge.minreg_value_lt,
	LEFTARG = converge.minreg,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(converge_internal.>),
	NEGATOR = OPERATOR(converge_internal.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge_internal.< (converge.minreg, converge.minreg) IS
	'order by plain value';
CREATE FUNCTION converge.minreg_value_le(converge.minreg, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_value_le(converge.minreg, converge.minreg) IS
	'implementation of operator <=';
CREATE OPERATOR converge_internal.<= (
	FUNCTION = converge.minreg_value_le,
	LEFTARG = converge.minreg,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(converge_internal.>=),
	NEGATOR = OPERATOR(converge_internal.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge_internal.<= (converge.minreg, converge.minreg) IS
	'order by plain value';
CREATE FUNCTION converge.minreg_value_gt(converge.minreg, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_value_gt(converge.minreg, converge.minreg) IS
	'implementation of operator >';
CREATE OPERATOR converge_internal.> (
	FUNCTION = converge.minreg_value_gt,
	LEFTARG = converge.minreg,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(converge_internal.<),
	NEGATOR = OPERATOR(converge_internal.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge_internal.> (converge.minreg, converge.minreg) IS
	'order by plain value';
CREATE FUNCTION converge.minreg_value_ge(converge.minreg, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_value_ge(converge.minreg, converge.minreg) IS
	'implementation of operator >=';
CREATE OPERATOR converge_internal.>= (
	FUNCTION = converge.minreg_value_ge,
	LEFTARG = converge.minreg,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(converge_internal.<=),
	NEGATOR = OPERATOR(converge_internal.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge_internal.>= (converge.minreg, converge.minreg) IS
	'order by plain value';
CREATE FUNCTION converge.minreg_value_cmp(converge.minreg, converge.minreg) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_value_cmp(converge.minreg, converge.minreg) IS
	'less-equal-greater';
CREATE OPERATOR CLASS converge.minreg_value_ops DEFAULT FOR TYPE converge.minreg USING btree AS
	OPERATOR 1 converge_internal.<,
	OPERATOR 2 converge_internal.<=,
	OPERATOR 3 pg_catalog.=,
	OPERATOR 4 converge_internal.>=,
	OPERATOR 5 converge_internal.>,
	FUNCTION 1 converge.minreg_value_cmp(converge.minreg, converge.minreg);
COMMENT ON OPERATOR CLASS converge.minreg_value_ops USING btree IS
	'order by plain value';
COMMENT ON OPERATOR FAMILY converge.minreg_value_ops USING btree IS
	'order by plain value';
CREATE FUNCTION converge.minreg_value_hash(converge.minreg) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_value_hash(converge.minreg) IS
	'hash';
CREATE FUNCTION converge.minreg_value_hash_extended(converge.minreg, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'reading_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_value_hash_extended(converge.minreg, bigint) IS
	'hash';
CREATE OPERATOR CLASS converge.minreg_value_ops DEFAULT FOR TYPE converge.minreg USING hash AS
	OPERATOR 1 pg_catalog.=,
	FUNCTION 1 converge.minreg_value_hash(converge.minreg),
	FUNCTION 2 converge.minreg_value_hash_extended(converge.minreg, bigint);
COMMENT ON OPERATOR CLASS converge.minreg_value_ops USING hash IS
	'equality by plain value';
COMMENT ON OPERATOR FAMILY converge.minreg_value_ops USING hash IS
	'equality by plain value';
CREATE OR REPLACE FUNCTION converge.lwwreg_value_eq(converge.lwwreg, converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE OR REPLACE FUNCTION converge.lwwreg_value_ne(converge.lwwreg, converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE FUNCTION converge.lwwreg_value_lt(converge.lwwreg, converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_value_lt(converge.lwwreg, converge.lwwreg) IS
	'implementation of operator <';
CREATE OPERATOR converge_internal.< (
	FUNCTION = converge.lwwreg_value_lt,
	LEFTARG = converge.lwwreg,
	RIGHTARG = converge.lwwreg,
	COMMUTATOR = OPERATOR(converge_internal.>),
	NEGATOR = OPERATOR(converge_internal.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge_internal.< (converge.lwwreg, converge.lwwreg) IS
	'order by plain value';
CREATE FUNCTION converge.lwwreg_value_le(converge.lwwreg, converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_value_le(converge.lwwreg, converge.lwwreg) IS
	'implementation of operator <=';
CREATE OPERATOR converge_internal.<= (
	FUNCTION = converge.lwwreg_value_le,
	LEFTARG = converge.lwwreg,
	RIGHTARG = converge.lwwreg,
	COMMUTATOR = OPERATOR(converge_internal.>=),
	NEGATOR = OPERATOR(converge_internal.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge_internal.<= (converge.lwwreg, converge.lwwreg) IS
	'order by plain value';
CREATE FUNCTION converge.lwwreg_value_gt(converge.lwwreg, converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_value_gt(converge.lwwreg, converge.lwwreg) IS
	'implementation of operator >';
CREATE OPERATOR converge_internal.> (
	FUNCTION = converge.lwwreg_value_gt,
	LEFTARG = converge.lwwreg,
	RIGHTARG = converge.lwwreg,
	COMMUTATOR = OPERATOR(converge_internal.<),
	NEGATOR = OPERATOR(converge_internal.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge_internal.> (converge.lwwreg, converge.lwwreg) IS
	'order by plain value';
CREATE FUNCTION converge.lwwreg_value_ge(converge.lwwreg, converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_value_ge(converge.lwwreg, converge.lwwreg) IS
	'implementation of operator >=';
CREATE OPERATOR converge_internal.>= (
	FUNCTION = converge.lwwreg_value_ge,
	LEFTARG = converge.lwwreg,
	RIGHTARG = converge.lwwreg,
	COMMUTATOR = OPERATOR(converge_internal.<=),
	NEGATOR = OPERATOR(converge_internal.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge_internal.>= (converge.lwwreg, converge.lwwreg) IS
	'order by plain value';
CREATE FUNCTION converge.lwwreg_value_cmp(converge.lwwreg, converge.lwwreg) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_value_cmp(converge.lwwreg, converge.lwwreg) IS
	'less-equal-greater';
CREATE OPERATOR CLASS converge.lwwreg_value_ops DEFAULT FOR TYPE converge.lwwreg USING btree AS
	OPERATOR 1 converge_internal.<,
	OPERATOR 2 converge_internal.<=,
	OPERATOR 3 pg_catalog.=,
	OPERATOR 4 converge_internal.>=,
	OPERATOR 5 converge_internal.>,
	FUNCTION 1 converge.lwwreg_value_cmp(converge.lwwreg, converge.lwwreg);
COMMENT ON OPERATOR CLASS converge.lwwreg_value_ops USING btree IS
	'order by plain value';
COMMENT ON OPERATOR FAMILY converge.lwwreg_value_ops USING btree IS
	'order by plain value';
CREATE FUNCTION converge.lwwreg_value_hash(converge.lwwreg) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_value_hash(converge.lwwreg) IS
	'hash';
CREATE FUNCTION converge.lwwreg_value_hash_extended(converge.lwwreg, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'reading_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_value_hash_extended(converge.lwwreg, bigint) IS
	'hash';
CREATE OPERATOR CLASS converge.lwwreg_value_ops DEFAULT FOR TYPE converge.lwwreg USING hash AS
	OPERATOR 1 pg_catalog.=,
	FUNCTION 1 converge.lwwreg_value_hash(converge.lwwreg),
	FUNCTION 2 converge.lwwreg_value_hash_extended(converge.lwwreg, bigint);
COMMENT ON OPERATOR CLASS converge.lwwreg_value_ops USING hash IS
	'equality by plain value';
COMMENT ON OPERATOR FAMILY converge.lwwreg_value_ops USING hash IS
	'equality by plain value';
CREATE OR REPLACE FUNCTION converge.mvreg_value_eq(converge.mvreg, converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE OR REPLACE FUNCTION converge.mvreg_value_ne(converge.mvreg, converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE FUNCTION converge.mvreg_value_lt(converge.mvreg, converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_value_lt(converge.mvreg, converge.mvreg) IS
	'implementation of operator <';
CREATE OPERATOR converge_internal.< (
	FUNCTION = converge.mvreg_value_lt,
	LEFTARG = converge.mvreg,
	RIGHTARG = converge.mvreg,
	COMMUTATOR = OPERATOR(converge_internal.>),
	NEGATOR = OPERATOR(converge_internal.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge_internal.< (converge.mvreg, converge.mvreg) IS
	'order by plain value';
CREATE FUNCTION converge.mvreg_value_le(converge.mvreg, converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_value_le(converge.mvreg, converge.mvreg) IS
	'implementation of operator <=';
CREATE OPERATOR converge_internal.<= (
	FUNCTION = converge.mvreg_value_le,
	LEFTARG = converge.mvreg,
	RIGHTARG = converge.mvreg,
	COMMUTATOR = OPERATOR(converge_internal.>=),
	NEGATOR = OPERATOR(converge_internal.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge_internal.<= (converge.mvreg, converge.mvreg) IS
	'order by plain value';
CREATE FUNCTION converge.mvreg_value_gt(converge.mvreg, converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_value_gt(converge.mvreg, converge.mvreg) IS
	'implementation of operator >';
CREATE OPERATOR converge_internal.> (
	FUNCTION = converge.mvreg_value_gt,
	LEFTARG = converge.mvreg,
	RIGHTARG = converge.mvreg,
	COMMUTATOR = OPERATOR(converge_internal.<),
	NEGATOR = OPERATOR(converge_internal.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge_internal.> (converge.mvreg, converge.mvreg) IS
	'order by plain value';
CREATE FUNCTION converge.mvreg_value_ge(converge.mvreg, converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_value_ge(converge.mvreg, converge.mvreg) IS
	'implementation of operator >=';
CREATE OPERATOR converge_internal.>= (
	FUNCTION = converge.mvreg_value_ge,
	LEFTARG = converge.mvreg,
	RIGHTARG = converge.mvreg,
	COMMUTATOR = OPERATOR(converge_internal.<=),
	NEGATOR = OPERATOR(converge_internal.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge_internal.>= (converge.mvreg, converge.mvreg) IS
	'order by plain value';
CREATE FUNCTION converge.mvreg_value_cmp(converge.mvreg, converge.mvreg) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_value_cmp(converge.mvreg, converge.mvreg) IS
	'less-equal-greater';
CREATE OPERATOR CLASS converge.mvreg_value_ops DEFAULT FOR TYPE converge.mvreg USING btree AS
	OPERATOR 1 converge_internal.<,
	OPERATOR 2 converge_internal.<=,
	OPERATOR 3 pg_catalog.=,
	OPERATOR 4 converge_internal.>=,
	OPERATOR 5 converge_internal.>,
	FUNCTION 1 converge.mvreg_value_cmp(converge.mvreg, converge.mvreg);
COMMENT ON OPERATOR CLASS converge.mvreg_value_ops USING btree IS
	'order by plain value';
COMMENT ON OPERATOR FAMILY converge.mvreg_value_ops USING btree IS
	'order by plain value';
CREATE FUNCTION converge.mvreg_value_hash(converge.mvreg) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_value_hash(converge.mvreg) IS
	'hash';
CREATE FUNCTION converge.mvreg_value_hash_extended(converge.mvreg, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'reading_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_value_hash_extended(converge.mvreg, bigint) IS
	'hash';
CREATE OPERATOR CLASS converge.mvreg_value_ops DEFAULT FOR TYPE converge.mvreg USING hash AS
	OPERATOR 1 pg_catalog.=,
	FUNCTION 1 converge.mvreg_value_hash(converge.mvreg),
	FUNCTION 2 converge.mvreg_value_hash_extended(converge.mvreg, bigint);
COMMENT ON OPERATOR CLASS converge.mvreg_value_ops USING hash IS
	'equality by plain value';
COMMENT ON OPERATOR FAMILY converge.mvreg_value_ops USING hash IS
	'equality by plain value';
CREATE OR REPLACE FUNCTION converge.ewflag_value_eq(converge.ewflag, converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE OR REPLACE FUNCTION converge.ewflag_value_ne(converge.ewflag, converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE FUNCTION converge.ewflag_value_lt(converge.ewflag, converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_value_lt(converge.ewflag, converge.ewflag) IS
	'implementation of operator <';
CREATE OPERATOR converge_internal.< (
	FUNCTION = converge.ewflag_value_lt,
	LEFTARG = converge.ewflag,
	RIGHTARG = converge.ewflag,
	COMMUTATOR = OPERATOR(converge_internal.>),
	NEGATOR = OPERATOR(converge_internal.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge_internal.< (converge.ewflag, converge.ewflag) IS
	'order by plain value';
CREATE FUNCTION converge.ewflag_value_le(converge.ewflag, converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_value_le(converge.ewflag, converge.ewflag) IS
	'implementation of operator <=';
CREATE OPERATOR converge_internal.<= (
	FUNCTION = converge.ewflag_value_le,
	LEFTARG = converge.ewflag,
	RIGHTARG = converge.ewflag,
	COMMUTATOR = OPERATOR(converge_internal.>=),
	NEGATOR = OPERATOR(converge_internal.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge_internal.<= (converge.ewflag, converge.ewflag) IS
	'order by plain value';
CREATE FUNCTION converge.ewflag_value_gt(converge.ewflag, converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_value_gt(converge.ewflag, converge.ewflag) IS
	'implementation of operator >';
CREATE OPERATOR converge_internal.> (
	FUNCTION = converge.ewflag_value_gt,
	LEFTARG = converge.ewflag,
	RIGHTARG = converge.ewflag,
	COMMUTATOR = OPERATOR(converge_internal.<),
	NEGATOR = OPERATOR(converge_internal.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge_internal.> (converge.ewflag, converge.ewflag) IS
	'order by plain value';
CREATE FUNCTION converge.ewflag_value_ge(converge.ewflag, converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_value_ge(converge.ewflag, converge.ewflag) IS
	'implementation of operator >=';
CREATE OPERATOR converge_internal.>= (
	FUNCTION = converge.ewflag_value_ge,
	LEFTARG = converge.ewflag,
	RIGHTARG = converge.ewflag,
	COMMUTATOR = OPERATOR(converge_internal.<=),
	NEGATOR = OPERATOR(converge_internal.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge_internal.>= (converge.ewflag, converge.ewflag) IS
	'order by plain value';
CREATE FUNCTION converge.ewflag_value_cmp(converge.ewflag, converge.ewflag) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_value_cmp(converge.ewflag, converge.ewflag) IS
	'less-equal-greater';
CREATE OPERATOR CLASS converge.ewflag_value_ops DEFAULT FOR TYPE converge.ewflag USING btree AS
	OPERATOR 1 converge_internal.<,
	OPERATOR 2 converge_internal.<=,
	OPERATOR 3 pg_catalog.=,
	OPERATOR 4 converge_internal.>=,
	OPERATOR 5 converge_internal.>,
	FUNCTION 1 converge.ewflag_value_cmp(converge.ewflag, converge.ewflag);
COMMENT ON OPERATOR CLASS converge.ewflag_value_ops USING btree IS
	'order by plain value';
COMMENT ON OPERATOR FAMILY converge.ewflag_value_ops USING btree IS
	'order by plain value';
CREATE FUNCTION converge.ewflag_value_hash(converge.ewflag) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_value_hash(converge.ewflag) IS
	'hash';
CREATE FUNCTION converge.ewflag_value_hash_extended(converge.ewflag, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'reading_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_value_hash_extended(converge.ewflag, bigint) IS
	'hash';
CREATE OPERATOR CLASS converge.ewflag_value_ops DEFAULT FOR TYPE converge.ewflag USING hash AS
	OPERATOR 1 pg_catalog.=,
	FUNCTION 1 converge.ewflag_value_hash(converge.ewflag),
	FUNCTION 2 converge.ewflag_value_hash_extended(converge.ewflag, bigint);
COMMENT ON OPERATOR CLASS converge.ewflag_value_ops USING hash IS
	'equality by plain value';
COMMENT ON OPERATOR FAMILY converge.ewflag_value_ops USING hash IS
	'equality by plain value';
CREATE OR REPLACE FUNCTION converge.dwflag_value_eq(converge.dwflag, converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE OR REPLACE FUNCTION converge.dwflag_value_ne(converge.dwflag, converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE FUNCTION converge.dwflag_value_lt(converge.dwflag, converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_value_lt(converge.dwflag, converge.dwflag) IS
	'implementation of operator <';
CREATE OPERATOR converge_internal.< (
	FUNCTION = converge.dwflag_value_lt,
	LEFTARG = converge.dwflag,
	RIGHTARG = converge.dwflag,
	COMMUTATOR = OPERATOR(converge_internal.>),
	NEGATOR = OPERATOR(converge_internal.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge_internal.< (converge.dwflag, converge.dwflag) IS
	'order by plain value';
CREATE FUNCTION converge.dwflag_value_le(converge.dwflag, converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_value_le(converge.dwflag, converge.dwflag) IS
	'implementation of operator <=';
CREATE OPERATOR converge_internal.<= (
	FUNCTION = converge.dwflag_value_le,
	LEFTARG = converge.dwflag,
	RIGHTARG = converge.dwflag,
	COMMUTATOR = OPERATOR(converge_internal.>=),
	NEGATOR = OPERATOR(converge_internal.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge_internal.<= (converge.dwflag, converge.dwflag) IS
	'order by plain value';
CREATE FUNCTION converge.dwflag_value_gt(converge.dwflag, converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_value_gt(converge.dwflag, converge.dwflag) IS
	'implementation of operator >';
CREATE OPERATOR converge_internal.> (
	FUNCTION = converge.dwflag_value_gt,
	LEFTARG = converge.dwflag,
	RIGHTARG = converge.dwflag,
	COMMUTATOR = OPERATOR(converge_internal.<),
	NEGATOR = OPERATOR(converge_internal.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge_internal.> (converge.dwflag, converge.dwflag) IS
	'order by plain value';
CREATE FUNCTION converge.dwflag_value_ge(converge.dwflag, converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_value_ge(converge.dwflag, converge.dwflag) IS
	'implementation of operator >=';
CREATE OPERATOR converge_internal.>= (
	FUNCTION = converge.dwflag_value_ge,
	LEFTARG = converge.dwflag,
	RIGHTARG = converge.dwflag,
	COMMUTATOR = OPERATOR(converge_internal.<=),
	NEGATOR = OPERATOR(converge_internal.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge_internal.>= (converge.dwflag, converge.dwflag) IS
	'order by plain value';
CREATE FUNCTION converge.dwflag_value_cmp(converge.dwflag, converge.dwflag) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_value_cmp(converge.dwflag, converge.dwflag) IS
	'less-equal-greater';
CREATE OPERATOR CLASS converge.dwflag_value_ops DEFAULT FOR TYPE converge.dwflag USING btree AS
	OPERATOR 1 converge_internal.<,
	OPERATOR 2 converge_internal.<=,
	OPERATOR 3 pg_catalog.=,
	OPERATOR 4 converge_internal.>=,
	OPERATOR 5 converge_internal.>,
	FUNCTION 1 converge.dwflag_value_cmp(converge.dwflag, converge.dwflag);
COMMENT ON OPERATOR CLASS converge.dwflag_value_ops USING btree IS
	'order by plain value';
COMMENT ON OPERATOR FAMILY converge.dwflag_value_ops USING btree IS
	'order by plain value';
CREATE FUNCTION converge.dwflag_value_hash(converge.dwflag) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_value_hash(converge.dwflag) IS
	'hash';
CREATE FUNCTION converge.dwflag_value_hash_extended(converge.dwflag, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'reading_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_value_hash_extended(converge.dwflag, bigint) IS
	'hash';
CREATE OPERATOR CLASS converge.dwflag_value_ops DEFAULT FOR TYPE converge.dwflag USING hash AS
	OPERATOR 1 pg_catalog.=,
	FUNCTION 1 converge.dwflag_value_hash(converge.dwflag),
	FUNCTION 2 converge.dwflag_value_hash_extended(converge.dwflag, bigint);
COMMENT ON OPERATOR CLASS converge.dwflag_value_ops USING hash IS
	'equality by plain value';
COMMENT ON OPERATOR FAMILY converge.dwflag_value_ops USING hash IS
	'equality by plain value';
CREATE OR REPLACE FUNCTION converge.gset_value_eq(converge.gset, converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE OR REPLACE FUNCTION converge.gset_value_ne(converge.gset, converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE FUNCTION converge.gset_value_lt(converge.gset, converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_value_lt(converge.gset, converge.gset) IS
	'implementation of operator <';
CREATE OPERATOR converge_internal.< (
	FUNCTION = converge.gset_value_lt,
	LEFTARG = converge.gset,
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(converge_internal.>),
	NEGATOR = OPERATOR(converge_internal.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge_internal.< (converge.gset, converge.gset) IS
	'order by plain value';
CREATE FUNCTION converge.gset_value_le(converge.gset, converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_value_le(converge.gset, converge.gset) IS
	'implementation of operator <=';
CREATE OPERATOR converge_internal.<= (
	FUNCTION = converge.gset_value_le,
	LEFTARG = converge.gset,
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(converge_internal.>=),
	NEGATOR = OPERATOR(converge_internal.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge_internal.<= (converge.gset, converge.gset) IS
	'order by plain value';
CREATE FUNCTION converge.gset_value_gt(converge.gset, converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_value_gt(converge.gset, converge.gset) IS
	'implementation of operator >';
CREATE OPERATOR converge_internal.> (
	FUNCTION = converge.gset_value_gt,
	LEFTARG = converge.gset,
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(converge_internal.<),
	NEGATOR = OPERATOR(converge_internal.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge_internal.> (converge.gset, converge.gset) IS
	'order by plain value';
CREATE FUNCTION converge.gset_value_ge(converge.gset, converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_value_ge(converge.gset, converge.gset) IS
	'implementation of operator >=';
CREATE OPERATOR converge_internal.>= (
	FUNCTION = converge.gset_value_ge,
	LEFTARG = converge.gset,
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(converge_internal.<=),
	NEGATOR = OPERATOR(converge_internal.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge_internal.>= (converge.gset, converge.gset) IS
	'order by plain value';
CREATE FUNCTION converge.gset_value_cmp(converge.gset, converge.gset) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_value_cmp(converge.gset, converge.gset) IS
	'less-equal-greater';
CREATE OPERATOR CLASS converge.gset_value_ops DEFAULT FOR TYPE converge.gset USING btree AS
	OPERATOR 1 converge_internal.<,
	OPERATOR 2 converge_internal.<=,
	OPERATOR 3 pg_catalog.=,
	OPERATOR 4 converge_internal.>=,
	OPERATOR 5 converge_internal.>,
	FUNCTION 1 converge.gset_value_cmp(converge.gset, converge.gset);
COMMENT ON OPERATOR CLASS converge.gset_value_ops USING btree IS
	'order by plain value';
COMMENT ON OPERATOR FAMILY converge.gset_value_ops USING btree IS
	'order by plain value';
CREATE FUNCTION converge.gset_value_hash(converge.gset) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_value_hash(converge.gset) IS
	'hash';
CREATE FUNCTION converge.gset_value_hash_extended(converge.gset, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'reading_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_value_hash_extended(converge.gset, bigint) IS
	'hash';
CREATE OPERATOR CLASS converge.gset_value_ops DEFAULT FOR TYPE converge.gset USING hash AS
	OPERATOR 1 pg_catalog.=,
	FUNCTION 1 converge.gset_value_hash(converge.gset),
	FUNCTION 2 converge.gset_value_hash_extended(converge.gset, bigint);
COMMENT ON OPERATOR CLASS converge.gset_value_ops USING hash IS
	'equality by plain value';
COMMENT ON OPERATOR FAMILY converge.gset_value_ops USING hash IS
	'equality by plain value';
CREATE OR REPLACE FUNCTION converge.twopset_value_eq(converge.twopset, converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE OR REPLACE FUNCTION converge.twopset_value_ne(converge.twopset, converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE FUNCTION converge.twopset_value_lt(converge.twopset, converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_value_lt(converge.twopset, converge.twopset) IS
	'implementation of operator <';
CREATE OPERATOR converge_internal.< (
	FUNCTION = converge.twopset_value_lt,
	LEFTARG = converge.twopset,
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(converge_internal.>),
	NEGATOR = OPERATOR(converge_internal.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge_internal.< (converge.twopset, converge.twopset) IS
	'order by plain value';
CREATE FUNCTION converge.twopset_value_le(converge.twopset, converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_value_le(converge.twopset, converge.twopset) IS
	'implementation of operator <=';
CREATE OPERATOR converge_internal.<= (
	FUNCTION = converge.twopset_value_le,
	LEFTARG = converge.twopset,
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(converge_internal.>=),
	NEGATOR = OPERATOR(converge_internal.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge_internal.<= (converge.twopset, converge.twopset) IS
	'order by plain value';
CREATE FUNCTION converge.twopset_value_gt(converge.twopset, converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_value_gt(converge.twopset, converge.twopset) IS
	'implementation of operator >';
CREATE OPERATOR converge_internal.> (
	FUNCTION = converge.twopset_value_gt,
	LEFTARG = converge.twopset,
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(converge_internal.<),
	NEGATOR = OPERATOR(converge_internal.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge_internal.> (converge.twopset, converge.twopset) IS
	'order by plain value';
CREATE FUNCTION converge.twopset_value_ge(converge.twopset, converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_value_ge(converge.twopset, converge.twopset) IS
	'implementation of operator >=';
CREATE OPERATOR converge_internal.>= (
	FUNCTION = converge.twopset_value_ge,
	LEFTARG = converge.twopset,
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(converge_internal.<=),
	NEGATOR = OPERATOR(converge_internal.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge_internal.>= (converge.twopset, converge.twopset) IS
	'order by plain value';
CREATE FUNCTION converge.twopset_value_cmp(converge.twopset, converge.twopset) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_value_cmp(converge.twopset, converge.twopset) IS
	'less-equal-greater';
CREATE OPERATOR CLASS converge.twopset_value_ops DEFAULT FOR TYPE converge.twopset USING btree AS
	OPERATOR 1 converge_internal.<,
	OPERATOR 2 converge_internal.<=,
	OPERATOR 3 pg_catalog.=,
	OPERATOR 4 converge_internal.>=,
	OPERATOR 5 converge_internal.>,
	FUNCTION 1 converge.twopset_value_cmp(converge.twopset, converge.twopset);
COMMENT ON OPERATOR CLASS converge.twopset_value_ops USING btree IS
	'order by plain value';
COMMENT ON OPERATOR FAMILY converge.twopset_value_ops USING btree IS
	'order by plain value';
CREATE FUNCTION converge.twopset_value_hash(converge.twopset) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_value_hash(converge.twopset) IS
	'hash';
CREATE FUNCTION converge.twopset_value_hash_extended(converge.twopset, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'reading_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_value_hash_extended(converge.twopset, bigint) IS
	'hash';
CREATE OPERATOR CLASS converge.twopset_value_ops DEFAULT FOR TYPE converge.twopset USING hash AS
	OPERATOR 1 pg_catalog.=,
	FUNCTION 1 converge.twopset_value_hash(converge.twopset),
	FUNCTION 2 converge.twopset_value_hash_extended(converge.twopset, bigint);
COMMENT ON OPERATOR CLASS converge.twopset_value_ops USING hash IS
	'equality by plain value';
COMMENT ON OPERATOR FAMILY converge.twopset_value_ops USING hash IS
	'equality by plain value';
CREATE OR REPLACE FUNCTION converge.orset_value_eq(converge.orset, converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE OR REPLACE FUNCTION converge.orset_value_ne(converge.orset, converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE FUNCTION converge.orset_value_lt(converge.orset, converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_value_lt(converge.orset, converge.orset) IS
	'implementation of operator <';
CREATE OPERATOR converge_internal.< (
	FUNCTION = converge.orset_value_lt,
	LEFTARG = converge.orset,
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(converge_internal.>),
	NEGATOR = OPERATOR(converge_internal.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge_internal.< (converge.orset, converge.orset) IS
	'order by plain value';
CREATE FUNCTION converge.orset_value_le(converge.orset, converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_value_le(converge.orset, converge.orset) IS
	'implementation of operator <=';
CREATE OPERATOR converge_internal.<= (
	FUNCTION = converge.orset_value_le,
	LEFTARG = converge.orset,
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(converge_internal.>=),
	NEGATOR = OPERATOR(converge_internal.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge_internal.<= (converge.orset, converge.orset) IS
	'order by plain value';
CREATE FUNCTION converge.orset_value_gt(converge.orset, converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_value_gt(converge.orset, converge.orset) IS
	'implementation of operator >';
CREATE OPERATOR converge_internal.> (
	FUNCTION = converge.orset_value_gt,
	LEFTARG = converge.orset,
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(converge_internal.<),
	NEGATOR = OPERATOR(converge_internal.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge_internal.> (converge.orset, converge.orset) IS
	'order by plain value';
CREATE FUNCTION converge.orset_value_ge(converge.orset, converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_value_ge(converge.orset, converge.orset) IS
	'implementation of operator >=';
CREATE OPERATOR converge_internal.>= (
	FUNCTION = converge.orset_value_ge,
	LEFTARG = converge.orset,
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(converge_internal.<=),
	NEGATOR = OPERATOR(converge_internal.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge_internal.>= (converge.orset, converge.orset) IS
	'order by plain value';
CREATE FUNCTION converge.orset_value_cmp(converge.orset, converge.orset) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_value_cmp(converge.orset, converge.orset) IS
	'less-equal-greater';
CREATE OPERATOR CLASS converge.orset_value_ops DEFAULT FOR TYPE converge.orset USING btree AS
	OPERATOR 1 converge_internal.<,
	OPERATOR 2 converge_internal.<=,
	OPERATOR 3 pg_catalog.=,
	OPERATOR 4 converge_internal.>=,
	OPERATOR 5 converge_internal.>,
	FUNCTION 1 converge.orset_value_cmp(converge.orset, converge.orset);
COMMENT ON OPERATOR CLASS converge.orset_value_ops USING btree IS
	'order by plain value';
COMMENT ON OPERATOR FAMILY converge.orset_value_ops USING btree IS
	'order by plain value';
CREATE FUNCTION converge.orset_value_hash(converge.orset) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_value_hash(converge.orset) IS
	'hash';
CREATE FUNCTION converge.orset_value_hash_extended(converge.orset, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'reading_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_value_hash_extended(converge.orset, bigint) IS
	'hash';
CREATE OPERATOR CLASS converge.orset_value_ops DEFAULT FOR TYPE converge.orset USING hash AS
	OPERATOR 1 pg_catalog.=,
	FUNCTION 1 converge.orset_value_hash(converge.orset),
	FUNCTION 2 converge.orset_value_hash_extended(converge.orset, bigint);
COMMENT ON OPERATOR CLASS converge.orset_value_ops USING hash IS
	'equality by plain value';
COMMENT ON OPERATOR FAMILY converge.orset_value_ops USING hash IS
	'equality by plain value';
CREATE OR REPLACE FUNCTION converge.rwset_value_eq(converge.rwset, converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE OR REPLACE FUNCTION converge.rwset_value_ne(converge.rwset, converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE FUNCTION converge.rwset_value_lt(converge.rwset, converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_value_lt(converge.rwset, converge.rwset) IS
	'implementation of operator <';
CREATE OPERATOR converge_internal.< (
	FUNCTION = converge.rwset_value_lt,
	LEFTARG = converge.rwset,
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(converge_internal.>),
	NEGATOR = OPERATOR(converge_internal.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge_internal.< (converge.rwset, converge.rwset) IS
	'order by plain value';
CREATE FUNCTION converge.rwset_value_le(converge.rwset, converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_value_le(converge.rwset, converge.rwset) IS
	'implementation of operator <=';
CREATE OPERATOR converge_internal.<= (
	FUNCTION = converge.rwset_value_le,
	LEFTARG = converge.rwset,
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(converge_internal.>=),
	NEGATOR = OPERATOR(converge_internal.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge_internal.<= (converge.rwset, converge.rwset) IS
	'order by plain value';
CREATE FUNCTION converge.rwset_value_gt(converge.rwset, converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_value_gt(converge.rwset, converge.rwset) IS
	'implementation of operator >';
CREATE OPERATOR converge_internal.> (
	FUNCTION = converge.rwset_value_gt,
	LEFTARG = converge.rwset,
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(converge_internal.<),
	NEGATOR = OPERATOR(converge_internal.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge_internal.> (converge.rwset, converge.rwset) IS
	'order by plain value';
CREATE FUNCTION converge.rwset_value_ge(converge.rwset, converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_value_ge(converge.rwset, converge.rwset) IS
	'implementation of operator >=';
CREATE OPERATOR converge_internal.>= (
	FUNCTION = converge.rwset_value_ge,
	LEFTARG = converge.rwset,
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(converge_internal.<=),
	NEGATOR = OPERATOR(converge_internal.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge_internal.>= (converge.rwset, converge.rwset) IS
	'order by plain value';
CREATE FUNCTION converge.rwset_value_cmp(converge.rwset, converge.rwset) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_value_cmp(converge.rwset, converge.rwset) IS
	'less-equal-greater';
CREATE OPERATOR CLASS converge.rwset_value_ops DEFAULT FOR TYPE converge.rwset USING btree AS
	OPERATOR 1 converge_internal.<,
	OPERATOR 2 converge_internal.<=,
	OPERATOR 3 pg_catalog.=,
	OPERATOR 4 converge_internal.>=,
	OPERATOR 5 converge_internal.>,
	FUNCTION 1 converge.rwset_value_cmp(converge.rwset, converge.rwset);
COMMENT ON OPERATOR CLASS converge.rwset_value_ops USING btree IS
	'order by plain value';
COMMENT ON OPERATOR FAMILY converge.rwset_value_ops USING btree IS
	'order by plain value';
CREATE FUNCTION converge.rwset_value_hash(converge.rwset) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_value_hash(converge.rwset) IS
	'hash';
CREATE FUNCTION converge.rwset_value_hash_extended(converge.rwset, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'reading_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_value_hash_extended(converge.rwset, bigint) IS
	'hash';
CREATE OPERATOR CLASS converge.rwset_value_ops DEFAULT FOR TYPE converge.rwset USING hash AS
	OPERATOR 1 pg_catalog.=,
	FUNCTION 1 converge.rwset_value_hash(converge.rwset),
	FUNCTION 2 converge.rwset_value_hash_extended(converge.rwset, bigint);
COMMENT ON OPERATOR CLASS converge.rwset_value_ops USING hash IS
	'equality by plain value';
COMMENT ON OPERATOR FAMILY converge.rwset_value_ops USING hash IS
	'equality by plain value';
CREATE OR REPLACE FUNCTION converge.ormap_value_eq(converge.ormap, converge.ormap) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE OR REPLACE FUNCTION converge.ormap_value_ne(converge.ormap, converge.ormap) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE FUNCTION converge.ormap_value_lt(converge.ormap, converge.ormap) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_value_lt(converge.ormap, converge.ormap) IS
	'implementation of operator <';
CREATE OPERATOR converge_internal.< (
	FUNCTION = converge.ormap_value_lt,
	LEFTARG = converge.ormap,
	RIGHTARG = converge.ormap,
	COMMUTATOR = OPERATOR(converge_internal.>),
	NEGATOR = OPERATOR(converge_internal.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge_internal.< (converge.ormap, converge.ormap) IS
	'order by plain value';
CREATE FUNCTION converge.ormap_value_le(converge.ormap, converge.ormap) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_value_le(converge.ormap, converge.ormap) IS
	'implementation of operator <=';
CREATE OPERATOR converge_internal.<= (
	FUNCTION = converge.ormap_value_le,
	LEFTARG = converge.ormap,
	RIGHTARG = converge.ormap,
	COMMUTATOR = OPERATOR(converge_internal.>=),
	NEGATOR = OPERATOR(converge_internal.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge_internal.<= (converge.ormap, converge.ormap) IS
	'order by plain value';
CREATE FUNCTION converge.ormap_value_gt(converge.ormap, converge.ormap) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_value_gt(converge.ormap, converge.ormap) IS
	'implementation of operator >';
CREATE OPERATOR converge_internal.> (
	FUNCTION = converge.ormap_value_gt,
	LEFTARG = converge.ormap,
	RIGHTARG = converge.ormap,
	COMMUTATOR = OPERATOR(converge_internal.<),
	NEGATOR = OPERATOR(converge_internal.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge_internal.> (converge.ormap, converge.ormap) IS
	'order by plain value';
CREATE FUNCTION converge.ormap_value_ge(converge.ormap, converge.ormap) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_value_ge(converge.ormap, converge.ormap) IS
	'implementation of operator >=';
CREATE OPERATOR converge_internal.>= (
	FUNCTION = converge.ormap_value_ge,
	LEFTARG = converge.ormap,
	RIGHTARG = converge.ormap,
	COMMUTATOR = OPERATOR(converge_internal.<=),
	NEGATOR = OPERATOR(converge_internal.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge_internal.>= (converge.ormap, converge.ormap) IS
	'order by plain value';
CREATE FUNCTION converge.ormap_value_cmp(converge.ormap, converge.ormap) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_value_cmp(converge.ormap, converge.ormap) IS
	'less-equal-greater';
CREATE OPERATOR CLASS converge.ormap_value_ops DEFAULT FOR TYPE converge.ormap USING btree AS
	OPERATOR 1 converge_internal.<,
	OPERATOR 2 converge_internal.<=,
	OPERATOR 3 pg_catalog.=,
	OPERATOR 4 converge_internal.>=,
	OPERATOR 5 converge_internal.>,
	FUNCTION 1 converge.ormap_value_cmp(converge.ormap, converge.ormap);
COMMENT ON OPERATOR CLASS converge.ormap_value_ops USING btree IS
	'order by plain value';
COMMENT ON OPERATOR FAMILY converge.ormap_value_ops USING btree IS
	'order by plain value';
CREATE FUNCTION converge.ormap_value_hash(converge.ormap) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_value_hash(converge.ormap) IS
	'hash';
CREATE FUNCTION converge.ormap_value_hash_extended(converge.ormap, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'reading_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_value_hash_extended(converge.ormap, bigint) IS
	'hash';
CREATE OPERATOR CLASS converge.ormap_value_ops DEFAULT FOR TYPE converge.ormap USING hash AS
	OPERATOR 1 pg_catalog.=,
	FUNCTION 1 converge.ormap_value_hash(converge.ormap),
	FUNCTION 2 converge.ormap_value_hash_extended(converge.ormap, bigint);
COMMENT ON OPERATOR CLASS converge.ormap_value_ops USING hash IS
	'equality by plain value';
COMMENT ON OPERATOR FAMILY converge.ormap_value_ops USING hash IS
	'equality by plain value';
CREATE OR REPLACE FUNCTION converge.cart_value_eq(converge.cart, converge.cart) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE OR REPLACE FUNCTION converge.cart_value_ne(converge.cart, converge.cart) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE FUNCTION converge.cart_value_lt(converge.cart, converge.cart) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_value_lt(converge.cart, converge.cart) IS
	'implementation of operator <';
CREATE OPERATOR converge_internal.< (
	FUNCTION = converge.cart_value_lt,
	LEFTARG = converge.cart,
	RIGHTARG = converge.cart,
	COMMUTATOR = OPERATOR(converge_internal.>),
	NEGATOR = OPERATOR(converge_internal.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge_internal.< (converge.cart, converge.cart) IS
	'order by plain value';
CREATE FUNCTION converge.cart_value_le(converge.cart, converge.cart) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_value_le(converge.cart, converge.cart) IS
	'implementation of operator <=';
CREATE OPERATOR converge_internal.<= (
	FUNCTION = converge.cart_value_le,
	LEFTARG = converge.cart,
	RIGHTARG = converge.cart,
	COMMUTATOR = OPERATOR(converge_internal.>=),
	NEGATOR = OPERATOR(converge_internal.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge_internal.<= (converge.cart, converge.cart) IS
	'order by plain value';
CREATE FUNCTION converge.cart_value_gt(converge.cart, converge.cart) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_value_gt(converge.cart, converge.cart) IS
	'implementation of operator >';
CREATE OPERATOR converge_internal.> (
	FUNCTION = converge.cart_value_gt,
	LEFTARG = converge.cart,
	RIGHTARG = converge.cart,
	COMMUTATOR = OPERATOR(converge_internal.<),
	NEGATOR = OPERATOR(converge_internal.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge_internal.> (converge.cart, converge.cart) IS
	'order by plain value';
CREATE FUNCTION converge.cart_value_ge(converge.cart, converge.cart) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_value_ge(converge.cart, converge.cart) IS
	'implementation of operator >=';
CREATE OPERATOR converge_internal.>= (
	FUNCTION = converge.cart_value_ge,
	LEFTARG = converge.cart,
	RIGHTARG = converge.cart,
	COMMUTATOR = OPERATOR(converge_internal.<=),
	NEGATOR = OPERATOR(converge_internal.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge_internal.>= (converge.cart, converge.cart) IS
	'order by plain value';
CREATE FUNCTION converge.cart_value_cmp(converge.cart, converge.cart) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_value_cmp(converge.cart, converge.cart) IS
	'less-equal-greater';
CREATE OPERATOR CLASS converge.cart_value_ops DEFAULT FOR TYPE converge.cart USING btree AS
	OPERATOR 1 converge_internal.<,
	OPERATOR 2 converge_internal.<=,
	OPERATOR 3 pg_catalog.=,
	OPERATOR 4 converge_internal.>=,
	OPERATOR 5 converge_internal.>,
	FUNCTION 1 converge.cart_value_cmp(converge.cart, converge.cart);
COMMENT ON OPERATOR CLASS converge.cart_value_ops USING btree IS
	'order by plain value';
COMMENT ON OPERATOR FAMILY converge.cart_value_ops USING btree IS
	'order by plain value';
CREATE FUNCTION converge.cart_value_hash(converge.cart) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_value_hash(converge.cart) IS
	'hash';
CREATE FUNCTION converge.cart_value_hash_extended(converge.cart, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'reading_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_value_hash_extended(converge.cart, bigint) IS
	'hash';
CREATE OPERATOR CLASS converge.cart_value_ops DEFAULT FOR TYPE converge.cart USING hash AS
	OPERATOR 1 pg_catalog.=,
	FUNCTION 1 converge.cart_value_hash(converge.cart),
	FUNCTION 2 converge.cart_value_hash_extended(converge.cart, bigint);
COMMENT ON OPERATOR CLASS converge.cart_value_ops USING hash IS
	'equality by plain value';
COMMENT ON OPERATOR FAMILY converge.cart_value_ops USING hash IS
	'equality by plain value';
CREATE OR REPLACE FUNCTION converge.document_value_eq(converge.document, converge.document) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE OR REPLACE FUNCTION converge.document_value_ne(converge.document, converge.document) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
CREATE FUNCTION converge.document_value_lt(converge.document, converge.document) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_value_lt(converge.document, converge.document) IS
	'implementation of operator <';
CREATE OPERATOR converge_internal.< (
	FUNCTION = converge.document_value_lt,
	LEFTARG = converge.document,
	RIGHTARG = converge.document,
	COMMUTATOR = OPERATOR(converge_internal.>),
	NEGATOR = OPERATOR(converge_internal.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge_internal.< (converge.document, converge.document) IS
	'order by plain value';
CREATE FUNCTION converge.document_value_le(converge.document, converge.document) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_value_le(converge.document, converge.document) IS
	'implementation of operator <=';
CREATE OPERATOR converge_internal.<= (
	FUNCTION = converge.document_value_le,
	LEFTARG = converge.document,
	RIGHTARG = converge.document,
	COMMUTATOR = OPERATOR(converge_internal.>=),
	NEGATOR = OPERATOR(converge_internal.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge_internal.<= (converge.document, converge.document) IS
	'order by plain value';
CREATE FUNCTION converge.document_value_gt(converge.document, converge.document) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_value_gt(converge.document, converge.document) IS
	'implementation of operator >';
CREATE OPERATOR converge_internal.> (
	FUNCTION = converge.document_value_gt,
	LEFTARG = converge.document,
	RIGHTARG = converge.document,
	COMMUTATOR = OPERATOR(converge_internal.<),
	NEGATOR = OPERATOR(converge_internal.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge_internal.> (converge.document, converge.document) IS
	'order by plain value';
CREATE FUNCTION converge.document_value_ge(converge.document, converge.document) RETURNS boolean
	AS 'MODULE_PATHNAME', 'reading_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_value_ge(converge.document, converge.document) IS
	'implementation of operator >=';
CREATE OPERATOR converge_internal.>= (
	FUNCTION = converge.document_value_ge,
	LEFTARG = converge.document,
	RIGHTARG = converge.document,
	COMMUTATOR = OPERATOR(converge_internal.<=),
	NEGATOR = OPERATOR(converge_internal.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge_internal.>= (converge.document, converge.document) IS
	'order by plain value';
CREATE FUNCTION converge.document_value_cmp(converge.document, converge.document) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_value_cmp(converge.document, converge.document) IS
	'less-equal-greater';
CREATE OPERATOR CLASS converge.document_value_ops DEFAULT FOR TYPE converge.document USING btree AS
	OPERATOR 1 converge_internal.<,
	OPERATOR 2 converge_internal.<=,
	OPERATOR 3 pg_catalog.=,
	OPERATOR 4 converge_internal.>=,
	OPERATOR 5 converge_internal.>,
	FUNCTION 1 converge.document_value_cmp(converge.document, converge.document);
COMMENT ON OPERATOR CLASS converge.document_value_ops USING btree IS
	'order by plain value';
COMMENT ON OPERATOR FAMILY converge.document_value_ops USING btree IS
	'order by plain value';
CREATE FUNCTION converge.document_value_hash(converge.document) RETURNS integer
	AS 'MODULE_PATHNAME', 'reading_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_value_hash(converge.document) IS
	'hash';
CREATE FUNCTION converge.document_value_hash_extended(converge.document, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'reading_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_value_hash_extended(converge.document, bigint) IS
	'hash';
CREATE OPERATOR CLASS converge.document_value_ops DEFAULT FOR TYPE converge.document USING hash AS
	OPERATOR 1 pg_catalog.=,
	FUNCTION 1 converge.document_value_hash(converge.document),
	FUNCTION 2 converge.document_value_hash_extended(converge.document, bigint);
COMMENT ON OPERATOR CLASS converge.document_value_ops USING hash IS
	'equality by plain value';
COMMENT ON OPERATOR FAMILY converge.document_value_ops USING hash IS
	'equality by plain value';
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
SET LOCAL search_path = pg_catalog, pg_temp;
COMMENT ON COLUMN converge.loss_log.strategy IS
    'max if the column was seen to give out numbers; for a moved row, what happened and its tag';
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
COMMENT ON COLUMN converge.losses.kind IS
    'overwritten, overlapped, miscounted, number_reused, out_of_range, below_zero, replaced, '
    'deleted, revived, doubled, united, strategy_changed, refused, quarantined, set_aside, '
    'counted_twice, repaired, unrecovered, moved, column_dropped, or table_dropped';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE TABLE converge.truncations (
    relid oid PRIMARY KEY,
    note text NOT NULL,
    stamp bigint NOT NULL,
    had text NOT NULL
);
COMMENT ON TABLE converge.truncations IS
    'internal: the latest TRUNCATE of each table or partition that has left no tombstones';
CREATE TABLE converge.orphan_searches (
    foreign_key oid PRIMARY KEY,
    found text,
    last_sqlstate text,
    can_probe boolean NOT NULL,
    searched_at timestamptz NOT NULL,
    search_ms int8 NOT NULL,
    probed_at timestamptz NOT NULL,
    probe_after timestamptz NOT NULL,
    doubted_at timestamptz NOT NULL,
    settled bytea NOT NULL,
    search_after timestamptz NOT NULL
);
COMMENT ON TABLE converge.orphan_searches IS
    'internal: what the search for orphans has found in the foreign keys of large tables';
CREATE FUNCTION converge_internal.label_of_parents(labels text[], reader text) RETURNS text
    LANGUAGE C IMMUTABLE PARALLEL SAFE AS 'MODULE_PATHNAME', 'label_of_parents';
COMMENT ON FUNCTION converge_internal.label_of_parents(text[], text) IS
    'internal: the label of a row whose parents have these labels';
CREATE TABLE converge.behind (
    singleton bool PRIMARY KEY DEFAULT true CHECK (singleton)
);
COMMENT ON TABLE converge.behind IS
    'internal: has a row while the writers of a restored or promoted node wait';
COMMENT ON TABLE converge.member_versions IS
    'last known version of each other node; 1.2.3 is stored as 1002003';
COMMENT ON FUNCTION converge.all_run(text) IS
    'whether all members run at least this version of pg_converge';
CREATE FUNCTION converge_internal.check_version(node_name text, version text) RETURNS void
    LANGUAGE C STABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'check_version';
COMMENT ON FUNCTION converge_internal.check_version(text, text) IS
    'internal: raise an error if a node runs a release that this one does not talk to';
CREATE FUNCTION converge_internal.outdated_nodes(OUT node_name text, OUT version text,
    OUT needed text) RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED ROWS 1 AS 'MODULE_PATHNAME', 'outdated_nodes';
COMMENT ON FUNCTION converge_internal.outdated_nodes() IS
    'internal: the nodes that have said that they run such a release';
COMMENT ON FUNCTION converge.transfer(bytea) IS
    'peer protocol: no longer in use';
COMMENT ON FUNCTION converge.pull(bytea) IS
    'peer protocol: no longer in use';
COMMENT ON FUNCTION converge.follow(bytea) IS
    'peer protocol: acknowledge entries and fetch new ones, also those that commit soon'
    ' afterwards';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE FUNCTION converge_internal.reads_label(label text, owns text[], nulls bool, has_reader bool)
    RETURNS bool LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'reads_label';
COMMENT ON FUNCTION converge_internal.reads_label(text, text[], bool, bool) IS
    'internal: does a branch with these values read the rows that have a label?';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE TABLE converge.schema_rules (
    schema oid,
    owner oid,
    set_at int8 NOT NULL,
    arguments jsonb NOT NULL,
    PRIMARY KEY (schema, owner)
);
COMMENT ON TABLE converge.schema_rules IS
    'internal: the rules for future tables; see converge.branch_schemas';
GRANT SELECT ON converge.schema_rules TO PUBLIC;
CREATE VIEW converge.branch_schemas AS
    SELECT n.nspname AS schema, o.rolname AS owner, a.by, a.write, a.deletes, a.nulls, a.others,
        a.future
    FROM converge.schema_rules r JOIN pg_namespace n ON n.oid = r.schema
        JOIN pg_roles o ON o.oid = r.owner,
        jsonb_to_record(r.arguments)
            a (by name, write text, deletes bool, nulls text, others text, future text);
COMMENT ON VIEW converge.branch_schemas IS
    'the arguments of the last converge.set_schema_access() for each schema and owner of tables';
GRANT SELECT ON converge.branch_schemas TO PUBLIC;
CREATE TABLE converge.unplaced_tables (
    relid oid PRIMARY KEY,
    created_at int8 NOT NULL,   -- 0 if that was not here, or before any rule
    reason text
);
COMMENT ON TABLE converge.unplaced_tables IS
    'internal: the tables that the rules for future tables have yet to place';
CREATE TABLE converge.restored_rules (
    schema_name text NOT NULL,
    owner_name text NOT NULL,
    set_at int8 NOT NULL,
    arguments jsonb NOT NULL
);
ALTER TABLE converge.restored_rules REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.restored_rules IS
    'internal: the rules for future tables in a dump, until this database creates a group';
GRANT SELECT ON converge.restored_rules TO PUBLIC;
SELECT pg_catalog.pg_extension_config_dump('converge.restored_rules',
    'WHERE false UNION SELECT n.nspname::text, o.rolname::text, r.set_at, r.arguments'
    ' FROM converge.schema_rules r JOIN pg_catalog.pg_namespace n ON n.oid = r.schema'
    '   JOIN pg_catalog.pg_roles o ON o.oid = r.owner');
CREATE TABLE converge.recoveries (
    node_name text PRIMARY KEY,
    named_at int8 NOT NULL,
    is_ordered bool NOT NULL DEFAULT false,
    problem text,               -- this and the next columns are a CvgDelay
    remedy text,
    query text,
    details text,
    item text
);
COMMENT ON TABLE converge.recoveries IS
    'internal: the branches that converge.recover_from() has named, until they have handed in';
CREATE TABLE converge.offers (
    node_name text PRIMARY KEY,
    offered_at int8 NOT NULL,
    offer jsonb NOT NULL
);
COMMENT ON TABLE converge.offers IS
    'internal: the commands and terms that a branch has and this office has lost';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE FUNCTION converge_internal.commands_to_dump(OUT id text, OUT fields jsonb)
    RETURNS SETOF record
    LANGUAGE sql STABLE SECURITY DEFINER SET search_path TO pg_catalog, pg_temp
    AS $$
WITH who (caller) AS (SELECT COALESCE(NULLIF(current_setting('role'), 'none'), session_user)::name),
    commands AS (SELECT c.*, pg_has_role(caller, 'pg_read_all_data', 'USAGE') OR c.role IN
            (SELECT rolname FROM pg_roles WHERE pg_has_role(caller, oid, 'USAGE')) AS may_read
        FROM converge.commands c, who)
SELECT * FROM (
    SELECT c.id, jsonb_build_object('id', c.id, 'role', c.role, 'issued_at', c.issued_at)
        || CASE WHEN c.may_read
            THEN jsonb_build_object('command', c.command, 'settings', c.settings)
            ELSE '{"command": "/* not in the dump of the office */", "settings": []}' END
    FROM commands c
    WHERE NOT starts_with(c.command, '-- ')
    UNION ALL
    SELECT n.id, jsonb_build_object('id', n.id, 'kind', n.kind, 'facts', n.facts)
    FROM converge.notes n, who
    WHERE n.kind IN ('dropped', 'key_release', 'key_change', 'options', 'made_local')
        OR n.kind IN ('row_erasure', 'migration')
            AND pg_has_role(caller, 'pg_read_all_data', 'USAGE')
        OR n.id IN (SELECT m.id FROM converge.notes m
            CROSS JOIN jsonb_array_elements(m.facts -> 'steps') s
            LEFT JOIN commands c ON c.id = s ->> 'command'
            WHERE m.kind = 'migration' GROUP BY m.id HAVING every(c.may_read IS TRUE))) a
WHERE EXISTS (SELECT FROM converge.branch_values)
    AND a.id NOT IN (SELECT r.id FROM converge.command_results r WHERE r.error IS NOT NULL)
$$;
CREATE OR REPLACE FUNCTION converge.change_key("table" regclass, key name DEFAULT NULL) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'change_key_checked';
-- A function cannot change its result type, and views may depend on this one.
ALTER FUNCTION converge.state(anyelement) SET SCHEMA converge_internal;
CREATE OR REPLACE FUNCTION converge.state("row" anyelement) RETURNS converge.row_version
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'state';
COMMENT ON FUNCTION converge.state(anyelement) IS
    'state of a row of a replicated table, as in SELECT converge.state(t) FROM t';
CREATE OR REPLACE FUNCTION converge_internal.state("row" anyelement) RETURNS converge.row_state
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'state';
COMMENT ON FUNCTION converge_internal.state(anyelement) IS
    'internal: converge.state() for the views that were created before release 2.0.0';
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE VIEW converge_internal.publishable AS
    SELECT r.relid, format('%I.%I', n.nspname, c.relname) AS name,
        -- the server needs all columns for REPLICA IDENTITY FULL, and takes no list of columns then
        CASE WHEN a.ours IS NULL OR c.relreplident = 'f' THEN ''
            ELSE (SELECT format(' (%s)', string_agg(quote_ident(o.attname), ', ' ORDER BY o.attnum))
                FROM pg_attribute o
                WHERE o.attrelid = c.oid AND o.attnum > 0 AND NOT o.attisdropped
                    AND o.attgenerated = '' AND o.attname <> ALL (a.ours)) END AS columns,
        -- without it the server refuses updates of a table that is published
        c.relreplident = 'f' OR EXISTS (SELECT FROM pg_index i
            WHERE i.indrelid = c.oid AND CASE c.relreplident
                WHEN 'd' THEN i.indisprimary WHEN 'i' THEN i.indisreplident END) AS has_identity
    FROM converge.replicated r
        JOIN pg_class c ON c.oid = r.relid AND NOT c.relispartition
        JOIN pg_namespace n ON n.oid = c.relnamespace AND n.nspname <> 'converge'
        CROSS JOIN LATERAL (SELECT array_agg(attname) FROM pg_attribute
            WHERE attrelid = c.oid AND (attname IN ('_converge', '_branch_row')
                OR attname = '_branch' AND attcollation IN (SELECT oid FROM pg_collation
                    WHERE collname = 'POSIX'))) a (ours);
SET LOCAL search_path = pg_catalog, pg_temp;
COMMENT ON FUNCTION converge.ddl_subscription() IS
    'event trigger: has the rows of new subscriptions replicated';
COMMENT ON EVENT TRIGGER converge_ddl_subscription IS
    'has the rows of new subscriptions replicated';
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE FUNCTION converge_internal.property_differences(properties jsonb, OUT kind text,
    OUT name text,
    OUT subject text, OUT here text, OUT there text, OUT command text, OUT is_secret bool,
    OUT missing_role text, OUT is_copied bool, OUT is_compared bool, OUT grantor text,
    OUT place int8)
    RETURNS SETOF record
    LANGUAGE sql VOLATILE STRICT PARALLEL UNSAFE ROWS 5
    SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT kind, name,
        concat_ws(' ', kind, CASE kind WHEN 'membership' THEN 'in' END, NULLIF(name, ''),
            CASE WHEN role <> '' THEN 'of role ' || quote_ident(role)
                WHEN kind = 'privilege' THEN 'of PUBLIC' WHEN name = '' THEN 'of the database' END),
        CASE WHEN o.place IS NOT NULL THEN COALESCE(o.value, '(secret)') END,
        CASE WHEN t.place IS NOT NULL THEN COALESCE(t.value, '(secret)') END,
        CASE WHEN t.place IS NOT NULL
            THEN converge_internal.property_command(kind, role, name, COALESCE(t.value, '...')) END,
        t.place IS NOT NULL AND t.value IS NULL,
        (SELECT min(r) FROM unnest(ARRAY[role,
                CASE kind WHEN 'membership' THEN name WHEN 'owner' THEN t.value END]) r
            WHERE r <> '' AND r NOT IN (SELECT rolname FROM pg_roles)),
        t.is_copied AND kind IN ('comment', 'connection limit', 'privilege', 'setting')
            AND lower(name) NOT IN (SELECT lower(s.name) FROM pg_settings s
                WHERE s.context <> 'user'),
        o.is_compared IS NOT FALSE AND t.is_compared IS NOT FALSE AND c.is_equal IS NOT TRUE,
        t.grantor, t.place
    FROM converge_internal.own_properties o
        FULL JOIN jsonb_to_recordset(properties) t (kind text, role text, name text, value text,
            is_copied bool, is_compared bool, grantor text, place int8) USING (kind, role, name),
        LATERAL (SELECT converge_internal.comparable(name, o.value)
            = converge_internal.comparable(name, t.value)
            AS is_equal) c
    WHERE CASE WHEN t.place IS NULL THEN kind NOT IN ('membership', 'server-wide setting')
        ELSE o.place IS NULL OR NOT c.is_equal OR (t.is_copied AND NOT o.is_copied) END
    $$;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE FUNCTION converge_internal.custom_sequences() RETURNS jsonb
    LANGUAGE sql SECURITY DEFINER SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT jsonb_object_agg(q.seqrelid::regclass::text, jsonb_build_object('step', q.seqincrement,
        'remainder', converge_internal.sequence_position(q.seqrelid) % q.seqincrement,
        'start', CASE WHEN q.seqincrement > 0
            THEN LEAST(CASE WHEN q.seqcycle THEN q.seqmin END, q.seqstart,
                converge_internal.sequence_position(q.seqrelid))
            ELSE GREATEST(CASE WHEN q.seqcycle THEN q.seqmax END, q.seqstart,
                converge_internal.sequence_position(q.seqrelid)) END,
        'end', CASE WHEN q.seqincrement > 0 THEN q.seqmax ELSE q.seqmin END))
    FROM pg_sequence q JOIN pg_class s ON s.oid = q.seqrelid AND s.relpersistence <> 't'
    WHERE NOT EXISTS (SELECT FROM converge.own_numbers JOIN converge.node USING (node_name))
        AND (q.seqincrement <> 1 OR q.seqstart >= 100000
            OR q.seqmax NOT IN (32767, 2147483647, 9223372036854775807))
    $$;
COMMENT ON FUNCTION converge_internal.custom_sequences() IS
    'internal: the sequences that users may have set apart, on a node without a sequence offset';
CREATE FUNCTION converge_internal.sequence_is_apart(sequence oid, peers jsonb) RETURNS bool
    LANGUAGE sql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
    WITH own AS MATERIALIZED (
        SELECT c IS NOT NULL AS is_custom, q.seqincrement::numeric AS step,
            converge_internal.sequence_position($1)::numeric AS position,
            COALESCE((c ->> 'start')::numeric, q.seqstart) AS start,
            COALESCE((c ->> 'end')::numeric, q.seqmax) AS "end"
        FROM pg_sequence q, jsonb_extract_path(converge_internal.custom_sequences(),
            $1::regclass::text) c
        WHERE q.seqrelid = $1)
    SELECT COALESCE((SELECT bool_and(CASE
            WHEN p #>> '{numbers,0}' IS NOT NULL
                THEN abs(o.step) = (p #>> '{numbers,1}')::numeric
                    AND (abs(o.position) - (p #>> '{numbers,0}')::numeric) % o.step <> 0
            WHEN t.step IS NULL THEN o.is_custom
            ELSE (o.position - t.remainder) % gcd(o.step, t.step) <> 0
                OR GREATEST(o.start, o."end") < LEAST(t.start, t."end")
                OR LEAST(o.start, o."end") > GREATEST(t.start, t."end")
                OR abs(o.start - t.start) >= 99999
                    AND t.start NOT BETWEEN SYMMETRIC o.start AND o.position END)
        FROM jsonb_array_elements($2) p
            LEFT JOIN LATERAL jsonb_to_record(NULLIF(p -> 'custom_sequences', 'null')
                -> $1::regclass::text)
                t (step numeric, remainder numeric, start numeric, "end" numeric) ON true),
        o.is_custom)
    FROM own o
    $$;
COMMENT ON FUNCTION converge_internal.sequence_is_apart(oid, jsonb) IS
    'internal: does a sequence generate other values than those of its name on the peers?';
REVOKE ALL ON FUNCTION converge_internal.sequence_is_apart(oid, jsonb) FROM PUBLIC;
CREATE FUNCTION converge_internal.key_tells_nodes_apart(index oid) RETURNS bool
    LANGUAGE sql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT EXISTS (SELECT FROM pg_index i
            JOIN pg_attrdef d ON d.adrelid = i.indrelid
                AND d.adnum = ANY (i.indkey[0:i.indnkeyatts - 1]),
            regexp_replace(pg_get_expr(d.adbin, d.adrelid), '''[^'']*''::regclass', '', 'g') code,
            quote_literal(current_setting('converge.node_name')) own
        WHERE i.indexrelid = $1
            AND (code ~ '\m(gen_random_uuid|uuidv[47]|uuid7|uuid_generate_v[14])\(\)'
                OR strpos(code, 'current_setting(''converge.node_name''') > 0
                OR strpos(regexp_replace(code, '[-_:/.]''::', '''::', 'g'), own || '::') > 0))
    $$;
COMMENT ON FUNCTION converge_internal.key_tells_nodes_apart(oid) IS
    'internal: has a key a column that is sure to get different values on different nodes?';
REVOKE ALL ON FUNCTION converge_internal.key_tells_nodes_apart(oid) FROM PUBLIC;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE VIEW converge_internal.losses_at_branch AS
    SELECT r.name, l.losses
    FROM (SELECT relid, dropped_table, count(*) AS losses FROM converge.loss_log
            WHERE NOT acknowledged AND (column_name IS NULL OR kind = 'strategy_changed'
                OR (relid, column_name) NOT IN (
                    SELECT "table", column_name FROM converge.strategies WHERE strategy = 'lww'))
            GROUP BY relid, dropped_table
            UNION ALL
            SELECT relid, dropped_table, losses FROM converge.dropped_losses) l
        LEFT JOIN converge_internal.replicated_names r USING (relid)
    WHERE (l.dropped_table IS NOT NULL OR l.relid IN (SELECT c.oid FROM pg_class c))
        AND EXISTS (SELECT FROM converge.branch_values b JOIN converge.node n USING (node_name));
COMMENT ON VIEW converge_internal.losses_at_branch IS
    'internal: if this node is a branch, how many losses of each table nobody has reviewed';
CREATE OR REPLACE VIEW converge_internal.own_facts AS
    SELECT jsonb_build_object(
        'group_id', COALESCE((SELECT split_part(c, '=', 2)
            FROM pg_db_role_setting s JOIN pg_database d ON d.oid = s.setdatabase,
                unnest(s.setconfig) c
            WHERE d.datname = current_database() AND s.setrole = 0
                AND starts_with(c, 'converge.group_id=')), ''),
        'peers', (SELECT COALESCE(jsonb_agg(p.name), '[]') FROM converge.stat_get_peers() p),
        'tables', (SELECT COALESCE(jsonb_agg(r.name), '[]')
            FROM converge_internal.replicated_names r),
        -- the arguments of replicate(), for the tables that do not have the defaults
        'options', (SELECT COALESCE(jsonb_object_agg(r.name, jsonb_build_object(
                'key', CASE WHEN NOT i.indisprimary THEN x.relname END,
                'granularity', t.granularity, 'on_delete', t.on_delete)), '{}')
            FROM converge_internal.replicated_names r
                JOIN converge.tables t ON t."table" = r.relid
                LEFT JOIN pg_index i ON i.indexrelid = t.key
                LEFT JOIN pg_class x ON x.oid = t.key
            WHERE NOT i.indisprimary OR t.granularity <> 'column' OR t.on_delete <> 'lww'),
        'schemas', (SELECT COALESCE(jsonb_agg(n.nspname), '[]')
            FROM converge.replicated_schemas s JOIN pg_namespace n ON n.oid = s.schema),
        'settings', (SELECT jsonb_object_agg(s.name, jsonb_build_array(s.value, s.is_default))
            FROM converge_internal.group_settings() s WHERE s.is_compared),
        'properties', converge_internal.properties(),
        'acknowledged', (SELECT COALESCE(jsonb_agg(jsonb_build_object(
                'name', a.name, 'subject', a.subject, 'clock', a.clock::text)), '[]')
            -- those of the peers are passed on, for the nodes that have no link with them
            FROM (SELECT k.name, k.subject, converge.merge(k.clock) AS clock
                FROM (SELECT r.name, o.subject, o.clock FROM converge.acknowledgments o
                        JOIN converge_internal.replicated_names r USING (relid)
                    UNION ALL
                    SELECT p.name, p.subject, p.clock FROM converge.peer_facts f,
                        jsonb_to_recordset(f.about -> 'acknowledged')
                            p (name text, subject text, clock converge.vclock)
                    WHERE p.name IN (SELECT r.name FROM converge_internal.replicated_names r)) k
                GROUP BY k.name, k.subject) a),
        'rising', (SELECT COALESCE(jsonb_agg(r.name || '.' || quote_ident(n.name)), '[]')
            FROM converge_internal.rising_numbers n
                JOIN converge_internal.replicated_names r USING (relid)),
        'filled', (SELECT COALESCE(jsonb_agg(t.name), '[]') FROM converge_internal.filled_tables t),
        'migrations', (SELECT jsonb_object_agg(m.digest, m.reviewed)
            FROM converge.local_migrations m),
        'undumped', (SELECT COALESCE(jsonb_agg(d), '[]') FROM converge_internal.undumped_digests d),
        'numbers', (SELECT jsonb_build_array(o.number, o.total)
            FROM converge.own_numbers o JOIN converge.node n ON n.node_name = o.node_name),
        'subscription', (SELECT max(c.state) FROM converge.subscribed_copies c
            WHERE c.state NOT IN ('streaming', 'loading')),
        'blocks', (SELECT COALESCE(jsonb_object_agg(b.name, b.blocks), '{}')
            FROM converge_internal.sequence_blocks b WHERE b.blocks <> '[1, 1]'),
        'custom_sequences', converge_internal.custom_sequences(),
        -- the last values of sequences that belong to no column, which no rows can tell
        'sequences', (SELECT jsonb_object_agg(format('%I.%I', n.nspname, s.relname),
                pg_sequence_last_value(s.oid))
            FROM pg_sequence q
                JOIN pg_class s ON s.oid = q.seqrelid
                JOIN pg_namespace n ON n.oid = s.relnamespace
            WHERE s.relpersistence = 'p' AND has_sequence_privilege(q.seqrelid, 'SELECT')
                AND NOT EXISTS (SELECT FROM pg_depend d WHERE d.classid = 'pg_class'::regclass
                    AND d.objid = s.oid AND d.deptype IN ('a', 'i'))))
        || COALESCE((SELECT jsonb_build_object('differing', jsonb_agg(d.name))
            FROM converge_internal.differing_at_branch d HAVING count(*) > 0), '{}')
        || COALESCE((SELECT jsonb_build_object('losses', sum(l.losses), 'losing', jsonb_agg(l.name))
            FROM converge_internal.losses_at_branch l HAVING count(*) > 0), '{}') AS about;
CREATE OR REPLACE VIEW converge_internal.own_definitions AS
    SELECT jsonb_build_object('server', current_setting('server_version_num')::int4 / 10000,
        'access', (SELECT jsonb_object_agg(a.name, a.hashes) FROM converge_internal.own_access a),
        'tables', COALESCE(jsonb_object_agg(r.name, (
        SELECT jsonb_agg(left(md5(d.text), 6) ORDER BY d.place) FROM (
            SELECT 1 AS place, string_agg(concat_ws(' ', a.attname,
                    format_type(a.atttypid, a.atttypmod), a.attnotnull, a.attidentity,
                    a.attgenerated), ',' ORDER BY a.attname) AS text
            FROM pg_attribute a
            WHERE a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped
                AND a.attname <> '_converge'
            UNION ALL
            SELECT 2, string_agg(concat_ws(' ', a.attname, pg_get_expr(e.adbin, e.adrelid)), ','
                ORDER BY a.attname)
            FROM pg_attrdef e JOIN pg_attribute a ON a.attrelid = e.adrelid AND a.attnum = e.adnum
            WHERE e.adrelid = c.oid AND a.attname <> '_converge'
            UNION ALL
            SELECT 3, string_agg(x.definition, ',' ORDER BY x.definition) FROM (
                SELECT pg_get_constraintdef(k.oid) AS definition FROM pg_constraint k
                WHERE k.conrelid = c.oid AND k.contype IN ('c', 'f', 'p', 'u', 'x')
                UNION ALL
                SELECT regexp_replace(pg_get_indexdef(i.indexrelid), ' INDEX .* USING ', ' ')
                FROM pg_index i
                WHERE i.indrelid = c.oid AND i.indisunique
                    AND NOT EXISTS (SELECT FROM pg_constraint k
                        WHERE k.conrelid = c.oid AND k.conindid = i.indexrelid
                            AND k.contype IN ('p', 'u', 'x'))) x
            UNION ALL
            SELECT 4, string_agg(concat_ws(' ', pg_get_triggerdef(t.oid), t.tgenabled, p.prosrc),
                ',' ORDER BY t.tgname)
            FROM pg_trigger t JOIN pg_proc p ON p.oid = t.tgfoid
            WHERE t.tgrelid = c.oid AND NOT t.tgisinternal AND t.tgname !~ '^(~~|!)converge_'
            UNION ALL
            SELECT 5, concat_ws(' ', c.relrowsecurity, c.relforcerowsecurity,
                (SELECT string_agg(concat_ws(' ', p.policyname, p.permissive, p.roles, p.cmd,
                    p.qual, '/', p.with_check), ',' ORDER BY p.policyname)
                FROM pg_policies p
                WHERE p.schemaname = n.nspname AND p.tablename = c.relname))) d)), '{}'))
        AS definitions
    FROM converge_internal.replicated_names r
        JOIN pg_class c ON c.oid = r.relid
        JOIN pg_namespace n ON n.oid = c.relnamespace;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE FUNCTION converge.create_group(name text, conninfo text, ddl boolean DEFAULT true,
    schemas text[] DEFAULT NULL, exclude text[] DEFAULT NULL, id_shares int4 DEFAULT 16,
    accept_peers text DEFAULT 'caller') RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'create_group';
CREATE OR REPLACE FUNCTION converge.join_group(name text, conninfo text, member_conninfo text,
    ddl boolean DEFAULT NULL, witness boolean DEFAULT false, id_share int4 DEFAULT NULL,
    accept_peers text DEFAULT 'caller') RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'join_group';
CREATE OR REPLACE VIEW converge_internal.group_description AS
    WITH relations AS (
        SELECT c.oid, c.relkind, c.relispopulated, c.relfilenode, c.relowner,
            format('%I.%I', n.nspname, c.relname) AS name
        FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
        WHERE n.nspname !~ '^(pg_|converge(_internal)?$|information_schema$)')
    SELECT (SELECT CASE WHEN witness THEN 'a witness' ELSE state END FROM converge.nodes
            WHERE is_local) AS state,
        pg_get_userbyid(d.datdba) AS owner,
        current_setting('converge.replicate_ddl')::bool AS ddl,
        true AS knows_witnesses,    -- a newcomer of 1.1.0 demands this key
        (SELECT jsonb_object_agg(name, value) FROM converge_internal.group_settings()) AS settings,
        c.commands,
        md5(c.commands::text || converge_internal.definitions()::text
            || ARRAY(SELECT name FROM relations JOIN converge.replicated r ON r.key_index = oid
                ORDER BY 1)::text) COLLATE "default" AS schema_version,
        ARRAY(SELECT name FROM relations JOIN converge.replicated r ON r.relid = oid) AS tables,
        ARRAY(SELECT name FROM relations WHERE relkind = 'm' AND (relispopulated
            -- -2 is CVG_PENDING_POSTPONED
            OR oid IN (SELECT relid FROM converge.pending_commands WHERE seen = -2)
            OR (oid, relfilenode) IN (SELECT relid, index_file FROM converge.damage))) AS views,
        (SELECT COALESCE(jsonb_object_agg(name, converge_internal.sequence_position(oid)), '{}')
            FROM relations WHERE relkind = 'S') AS sequences,
        -- the roles that a dump names; pg_shdepend leaves out the bootstrap superuser
        ARRAY(SELECT pg_get_userbyid(s.refobjid) FROM pg_shdepend s
                WHERE s.dbid = d.oid AND s.refclassid = 'pg_authid'::regclass
                    AND s.classid <> 'pg_extension'::regclass
                    AND (s.classid, s.objid)
                        <> ('pg_namespace'::regclass, 'converge'::regnamespace)
                    AND NOT EXISTS (SELECT FROM pg_depend e
                        WHERE e.classid = s.classid AND e.objid = s.objid AND e.deptype = 'e')
            UNION SELECT pg_get_userbyid(relowner) FROM relations
                JOIN converge.replicated r ON r.relid = oid
            UNION SELECT rolname FROM pg_roles r
                WHERE r.oid = d.datdba AND NOT r.rolsuper) AS roles,
        ARRAY(SELECT extname FROM pg_extension) AS extensions,
        converge_internal.properties() AS properties,
        -- the locks that loading the schema takes: one for each relation, and two more for each
        -- table
        (SELECT count(*) + 2 * count(*) FILTER (WHERE relkind IN ('r', 'p')) FROM pg_class
            WHERE oid >= 16384 AND relpersistence <> 't'
                AND relnamespace NOT IN ('converge'::regnamespace,
                    'converge_internal'::regnamespace)) AS locks
    FROM pg_database d,
        (SELECT ARRAY(SELECT id FROM converge_internal.ddl_commands
            EXCEPT (SELECT id FROM converge.pending_commands
                EXCEPT SELECT id FROM converge.command_results) ORDER BY id) AS commands) c
    WHERE d.datname = current_database();
CREATE TABLE converge.restored_guards (table_name text NOT NULL, index_name text NOT NULL);
ALTER TABLE converge.restored_guards REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.restored_guards IS
    'internal: the globally unique indexes of a dump, until this database creates a group';
GRANT SELECT ON converge.restored_guards TO PUBLIC;
GRANT SELECT ON converge.replicated_schemas TO PUBLIC;
SELECT pg_catalog.pg_extension_config_dump('converge.restored_options',
    'WHERE false UNION SELECT n.nspname::text, t.relname::text, k.relname::text, r.on_delete,'
    '   r.granularity'
    ' FROM pg_catalog.pg_class t JOIN pg_catalog.pg_namespace n ON n.oid = t.relnamespace'
    '   LEFT JOIN converge.replicated r ON r.relid = t.oid'
    '   LEFT JOIN pg_catalog.pg_class k ON k.oid = r.key_index'
    '   LEFT JOIN pg_catalog.pg_index i ON i.indexrelid = r.key_index'
    ' WHERE n.nspname !~ ''^(pg_|converge(_internal)?$|information_schema$)'''
    '   AND t.relkind IN (''r'', ''p'') AND t.relpersistence = ''p'' AND NOT t.relispartition'
    '   AND (r.on_delete = 0 AND r.granularity = 0 AND i.indisprimary) IS NOT TRUE'
    '   AND (r.relid IS NOT NULL OR EXISTS (SELECT FROM converge.branch_values UNION ALL'
    '       SELECT FROM converge.branch_access)'
    '     OR EXISTS (SELECT FROM converge.roster) AND NOT EXISTS (SELECT'
    '       FROM converge.replicated_schemas s WHERE s.schema = n.oid AND NOT EXISTS (SELECT'
    '         FROM pg_catalog.unnest(s.exclude) x WHERE t.relname IN (x, pg_catalog.lower(x)))))');
SELECT pg_catalog.pg_extension_config_dump('converge.restored_guards',
    'WHERE false UNION SELECT table_name, index_name FROM converge.guards');
SET LOCAL search_path = pg_catalog, pg_temp;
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
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
COMMENT ON FUNCTION converge_internal.branch_verdicts() IS
    'internal: the links of this node on which a branch is refused, ahead, outdated and so on';
CREATE FUNCTION converge_internal.unfit_values(OUT branch text, OUT value text)
    RETURNS SETOF record
    LANGUAGE C STABLE PARALLEL RESTRICTED ROWS 1 AS 'MODULE_PATHNAME', 'unfit_values';
COMMENT ON FUNCTION converge_internal.unfit_values() IS
    'internal: the values of branches that no split column can hold';
CREATE OR REPLACE VIEW converge.branches AS
    WITH verdicts AS MATERIALIZED (SELECT * FROM converge_internal.branch_verdicts())
    SELECT b.node_name, b.owns,
        CASE WHEN m.forgotten OR n.state = 'left' THEN 'removed'
            WHEN b.ordered_at > b.followed_at
                OR b.node_name IN (SELECT r.node_name FROM converge.recoveries r)
                THEN 'reinitializing'
            WHEN b.node_name IN (SELECT branch FROM verdicts WHERE verdict = 'refused')
                THEN 'refused'
            WHEN b.node_name IN (SELECT branch FROM verdicts WHERE verdict = 'ahead') THEN 'ahead'
            WHEN n.node_name IS NULL OR n.state = 'joining' THEN 'expected'
            ELSE 'active' END AS state,
        CASE WHEN n.is_local THEN now() ELSE GREATEST(m.reported_at, m.last_pull) END AS last_seen
    FROM converge.branch_values b
        LEFT JOIN converge.stat_get_members() m USING (node_name)
        LEFT JOIN converge.nodes n USING (node_name);
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE FUNCTION converge.set_branch_access("table" regclass, read text, write text DEFAULT 'none',
    by name DEFAULT NULL, deletes bool DEFAULT NULL, through text DEFAULT NULL,
    nulls text DEFAULT NULL, also_read_by name DEFAULT NULL) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_branch_access';
COMMENT ON FUNCTION converge.set_branch_access(regclass, text, text, name, bool, text, text, name)
    IS 'set which rows of a table the branches may read and write';
CREATE FUNCTION converge_internal.set_access_by_rule("table" regclass, read text,
    write text DEFAULT 'none', by name DEFAULT NULL, deletes bool DEFAULT NULL,
    through text DEFAULT NULL, nulls text DEFAULT NULL, also_read_by name DEFAULT NULL) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_access_by_rule';
COMMENT ON FUNCTION converge_internal.set_access_by_rule(regclass, text, text, name, bool, text,
    text, name) IS 'internal: set_branch_access() for set_schema_access()';
CREATE FUNCTION converge_internal.restore_label("table" regclass, read text, write text,
    deletes bool, flags int4) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'restore_label';
COMMENT ON FUNCTION converge_internal.restore_label(regclass, text, text, bool, int4) IS
    'internal: set_branch_access() for a table that a dump has given a label';
COMMENT ON FUNCTION converge.branch_value() IS 'the main value of this branch';
CREATE OR REPLACE FUNCTION converge_internal.table_access("table" regclass, OUT read text, OUT write text,
    OUT split_column int2, OUT deletes bool, OUT is_set bool, OUT is_label bool, OUT nulls text,
    OUT has_reader bool, OUT by_rule bool)
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'table_access';
CREATE FUNCTION converge_internal.label_arguments("table" regclass, OUT by name, OUT through text,
    OUT also_read_by name)
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'label_arguments';
COMMENT ON FUNCTION converge_internal.label_arguments(regclass) IS
    'internal: see the view converge.branch_tables';
CREATE FUNCTION converge_internal.label_parents("table" regclass)
    RETURNS TABLE (parent regclass, columns name[], parent_columns name[])
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 2 AS 'MODULE_PATHNAME', 'label_parents';
COMMENT ON FUNCTION converge_internal.label_parents(regclass) IS
    'internal: the tables from which the rows of a child take their labels';
COMMENT ON FUNCTION converge_internal.table_access(regclass) IS
    'internal: see the view converge.branch_tables';
CREATE OR REPLACE VIEW converge.branch_tables AS
    SELECT c.oid::regclass AS "table", a.read, a.write,
        CASE WHEN l.through IS NULL THEN coalesce(l.by, s.attname) END AS by, a.deletes, a.is_set,
        l.through, CASE WHEN l.through IS NULL THEN a.nulls END AS nulls, l.also_read_by, a.by_rule
    FROM converge.replicated r JOIN pg_class c ON c.oid = r.relid
        CROSS JOIN converge_internal.table_access(c.oid) AS a
        LEFT JOIN converge_internal.label_arguments(CASE WHEN a.is_label THEN c.oid END) l ON true
        LEFT JOIN pg_attribute s ON s.attrelid = c.oid AND s.attnum = a.split_column
    WHERE c.relnamespace <> 'converge'::regnamespace::oid;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE FUNCTION converge.set_schema_access(schema name, by name, write text DEFAULT 'none',
    deletes bool DEFAULT NULL, nulls text DEFAULT NULL, others text DEFAULT NULL,
    future text DEFAULT 'none', preview bool DEFAULT false)
    RETURNS TABLE ("table" regclass, read text, write text, source text, reason text, command text)
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_schema_access';
COMMENT ON FUNCTION converge.set_schema_access(name, name, text, bool, text, text, text, bool) IS
    'set the access for branches of the tables in a schema, and of its future tables';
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
GRANT SELECT (stable) ON converge.node TO PUBLIC;
SELECT pg_catalog.pg_extension_config_dump('converge.dumped_horizons',
    'WHERE false UNION ALL SELECT NULL, ''{}'', false,'
    '   (SELECT converge.merge(stable) FROM (SELECT stable FROM converge.node'
    '     UNION ALL SELECT COALESCE(stable, horizons) FROM converge.dumped_horizons) s),'
    '   (1e6 * EXTRACT(epoch FROM pg_catalog.now() - ''2000-01-01 00:00+00''))::int8'
    ' WHERE EXISTS (SELECT FROM converge.branch_values)');
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE TABLE converge.dumped_tombstones (
    relid converge.relation NOT NULL,
    key bytea NOT NULL,
    state converge.row_state NOT NULL,
    CONSTRAINT stays_empty CHECK (false)
);
ALTER TABLE converge.dumped_tombstones REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.dumped_tombstones IS
    'internal: passes the tombstones of a dump on to converge.restored_tombstones';
GRANT SELECT ON converge.dumped_tombstones TO PUBLIC;
CREATE TABLE converge.restored_tombstones (LIKE converge.dumped_tombstones);
ALTER TABLE converge.restored_tombstones REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.restored_tombstones IS
    'internal: the tombstones of a dump, until this database creates a group';
CREATE FUNCTION converge_internal.restore_tombstone() RETURNS trigger
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
BEGIN
    INSERT INTO converge.restored_tombstones SELECT NEW.* WHERE NEW.relid::oid <> 0;
    RETURN NULL;
END
$$;
COMMENT ON FUNCTION converge_internal.restore_tombstone() IS
    'internal: trigger that keeps a tombstone of a dump, if its table exists';
CREATE TRIGGER pass_on BEFORE INSERT ON converge.dumped_tombstones
    FOR EACH ROW EXECUTE FUNCTION converge_internal.restore_tombstone();
ALTER TABLE converge.dumped_tombstones ENABLE ALWAYS TRIGGER pass_on;
CREATE FUNCTION converge_internal.tombstones_to_dump(OUT relid oid, OUT key bytea,
    OUT state converge.row_state) RETURNS SETOF record
    LANGUAGE C STABLE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'tombstones_to_dump';
COMMENT ON FUNCTION converge_internal.tombstones_to_dump() IS
    'internal: the tombstones of the tables whose rows the calling pg_dump includes';
SELECT pg_catalog.pg_extension_config_dump('converge.dumped_tombstones',
    'WHERE false UNION ALL SELECT relid::pg_catalog.regclass::text::converge.relation, key, state'
    ' FROM converge_internal.tombstones_to_dump()');
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE FUNCTION converge.count_once("table" regclass, key jsonb DEFAULT '{}') RETURNS bigint
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'count_once';
COMMENT ON FUNCTION converge.count_once(regclass, jsonb) IS
    'take back the initial counts that concurrent inserts of one key have added to the first, in '
    'all rows or in those with this key; returns the number of those counts';
CREATE FUNCTION converge_internal.move_tag(state converge.row_state) RETURNS text
    LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'move_tag';
COMMENT ON FUNCTION converge_internal.move_tag(converge.row_state) IS
    'internal: what identifies a row of a split table across changes of its key; null without any';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE VIEW converge_internal.number_losses AS
    SELECT l.id, l.at, l.written_at, l.stamp_here, l.relid, l.numbered_relid, l.acknowledged,
        l.was_here, l.was_raised, l.kind, l.key, l.column_name, l.lost, l.kept, l.texts, l.lost_by,
        l.clock, l.strategy, l.numbered_key, l.dropped_table
    FROM converge.loss_log l
    WHERE CASE WHEN l.kind NOT IN ('out_of_range', 'below_zero', 'counted_twice',
                'strategy_changed')
            AND pg_column_size(l.lost) + pg_column_size(l.kept) < 200
        THEN jsonb_typeof(l.lost) = 'number' AND jsonb_typeof(l.kept) = 'number' END;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE VIEW converge_internal.judged_tables AS
    SELECT c.oid AS relid, c.relname, c.relnamespace, r."table" IS NOT NULL AS replicated,
        CASE WHEN r."table" IS NOT NULL THEN r.key::oid ELSE (
            SELECT i.indexrelid FROM pg_index i
            WHERE i.indrelid = c.oid
                AND i.indisunique AND i.indimmediate AND i.indisvalid AND i.indpred IS NULL
                AND i.indnkeyatts = (SELECT count(*) FROM converge_internal.guaranteed_columns a
                    WHERE a.attrelid = c.oid AND a.attgenerated = ''
                        AND a.attnum = ANY ((i.indkey::int2[])[0:i.indnkeyatts - 1]))
            ORDER BY i.indisprimary DESC, i.indisreplident DESC, i.indnkeyatts, i.indkey::int2[],
                i.indexrelid
            LIMIT 1) END AS key,
        c.oid::regclass AS "table", c.relkind, r.on_delete, r.granularity,
        -- once some tables are replicated, the others are probably meant to be local
        r."table" IS NOT NULL OR NOT EXISTS (SELECT FROM converge.tables) AS is_meant
    FROM pg_class c
        JOIN pg_namespace n ON n.oid = c.relnamespace
        LEFT JOIN converge.tables r ON r."table" = c.oid
    WHERE c.relkind IN ('r', 'p') AND c.relpersistence = 'p' AND NOT c.relispartition
        AND n.nspname NOT IN ('pg_catalog', 'information_schema', 'converge', 'converge_internal')
        AND NOT EXISTS (SELECT FROM pg_depend d
            WHERE d.classid = 'pg_class'::regclass AND d.objid = c.oid AND d.deptype = 'e')
        -- leave out the routers of shards
        AND NOT EXISTS (SELECT FROM pg_partitioned_table p
            JOIN pg_opclass o ON o.oid = p.partclass[0] AND o.opcname ~ '^shard_'
            JOIN pg_namespace s ON s.oid = o.opcnamespace AND s.nspname = 'converge'
            WHERE p.partrelid = c.oid);
CREATE OR REPLACE VIEW converge_internal.judged_triggers AS
    SELECT j.relid, j."table", g.tgname AS name, g.tgtype & 1 = 1 AS is_for_rows,
        g.tgenabled = 'O' AS is_local, g.tgenabled IN ('A', 'R') AS is_replica, p.prosrc AS code,
        g.tgtype & 18 = 18 AS is_before_update, encode(g.tgargs, 'escape') AS arguments
    FROM converge_internal.judged_tables j
        JOIN pg_trigger g ON g.tgrelid = j.relid
        JOIN pg_proc p ON p.oid = g.tgfoid
    WHERE NOT g.tgisinternal AND g.tgname !~ '^((~~|!)converge_|~branch(_children)?$)';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE VIEW converge_internal.row_advice AS
    SELECT r.relid, r.severity, a.attnum::int4, r.column_name COLLATE "C" AS column_name,
        r.finding, concat_ws(' -- ', r.command, regexp_replace(r.hint, '[\r\n]', E'\n-- ', 'g'))
            COLLATE "C" AS suggestion
    FROM (
    SELECT 'id_table'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, n.relid, n.name AS column_name,
            'column holds the next id, so two nodes generate the same ids and their rows are merged'
                AS finding,
            NULL AS detail,
            concat('Check whether the application takes its ids from this column. If so, keep the table '
                    || 'local on every node, and give each node its own range: add 100000000 to the value '
                    || 'on the second node, 200000000 on the third, and so on.',
                CASE WHEN n.replicated THEN format(
                    E'\nIf ids come from this column, stop replicating the table:\n'
                        || E'SELECT converge.unreplicate(%L);\nIf they do not, leave the table as it is.',
                    n."table") END) AS hint,
            format('SELECT * FROM %s LIMIT 10;', n."table") AS command
        FROM converge_internal.number_tables n
        WHERE n.is_meant) q
    UNION ALL SELECT 'id_from_local_state'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, c.relid, c.name AS column_name,
            'value is computed from max() or a transaction id, so two nodes generate the same one'
                AS finding,
            NULL AS detail,
            concat('Check whether the application only needs the numbers to be unique. If so, take the '
                    || 'value from a sequence instead, on every node and in the application.',
                CASE WHEN c.typname IN ('int2', 'int4', 'int8') AND c.attnotnull AND c.attidentity = '' THEN
                    format(E'\nIf unique numbers are enough, make the column an identity column:\n'
                            || 'ALTER TABLE %1$s ALTER %2$I DROP DEFAULT, '
                            || 'ALTER %2$I ADD GENERATED BY DEFAULT AS IDENTITY; '
                            || 'SELECT setval(pg_get_serial_sequence(%1$L, %2$L), greatest(max(%2$I), 1)) '
                            || 'FROM %1$s;', c."table", c.name)
                    || E'\nIf the numbers must have no gaps, write this table on one node only.' END)
                AS hint,
            format('SELECT %s FROM %s LIMIT 10;', c.quoted, c."table") AS command
        FROM converge_internal.judged_columns c
        WHERE EXISTS (SELECT FROM converge_internal.value_code v
                WHERE v.relid = c.relid AND v.attnum = c.attnum
                    AND v.code ~* '\m(txid_current|pg_current_xact_id)\M')
            OR (lower(c.relname), lower(c.name)) IN (
                SELECT lower(btrim(substring(m[2], '("[^"]+"|[\w$]+)$'), '"')), lower(m[1])
                FROM converge_internal.seen_code s, regexp_matches(s.code,
                    '\mmax\s*\(\s*(?:[\w"]+\.)*"?(\w+)"?\s*\)[\s,)$\w]*\+\s*[$\w]+\s*\)?\s*'
                        || '(?:as\s+\w+\s*|into\s+[\w."]+\s*)?from\s+((?:"[^"]+"|[\w.$])+)', 'gi') m)) q
    UNION ALL SELECT 'large_object_column'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, c.relid, c.name AS column_name,
            'column may refer to large objects, and writes that store one in it are refused' AS finding,
            NULL AS detail,
            concat('Check whether the values are OIDs of large objects. If so, convert the column to bytea '
                    || 'on every node, while the table is not replicated.',
                CASE WHEN NOT c.has_dependents AND c.value_default IS NULL THEN concat(
                    E'\nIf the values are large objects, replace them by their contents:\n',
                    (SELECT string_agg(format('DROP TRIGGER %I ON %s; ', g.tgname, c."table"), '')
                        FROM pg_trigger g JOIN pg_proc p ON p.oid = g.tgfoid
                        WHERE g.tgrelid = c.relid AND p.proname = 'lo_manage'
                            AND encode(g.tgargs, 'escape') = c.name || '\000'),
                    format('ALTER TABLE %s ALTER %2$s TYPE bytea USING lo_get(%2$s);', c."table", c.quoted),
                    E'\nIf they are other OIDs, remember that these differ from node to node.') END)
                AS hint,
            format('SELECT c.%1$s, m.oid IS NOT NULL AS is_large_object FROM %2$s c '
                || 'LEFT JOIN pg_largeobject_metadata m ON m.oid = c.%1$s LIMIT 10;', c.quoted, c."table")
                AS command
        FROM converge_internal.judged_columns c
        WHERE c.base_type = 'oid'::regtype OR c.typname = 'lo') q
    ) r JOIN pg_attribute a ON a.attrelid = r.relid AND a.attname = r.column_name::name;
CREATE OR REPLACE VIEW converge_internal.current_advice AS
    SELECT r.code, r.severity, r.relid, r.column_name, r.finding, r.detail,
        regexp_replace(r.hint, '[\r\n]', E'\n-- ', 'g') AS hint, r.command,
        concat(r.finding, ': ' || r.detail) AS full_finding,
        COALESCE(r.relid::regclass::text
            || COALESCE(' (' || COALESCE(r.column_name, r.detail) || ')', ''), r.detail) AS place
    FROM (
    SELECT 'unmerged_clock'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, c.relid, c.name AS column_name,
            'vector clock is not merged, and one of two concurrent changes is lost' AS finding,
            NULL AS detail,
            'Have the column merge, as new columns of this type do. A write that is not concurrent with '
                || 'another still replaces the clock.' AS hint,
            format('SELECT converge.set_strategy(%L, %L, ''function:converge.merge'');',
                c."table", c.name) AS command
        FROM converge_internal.judged_columns c
        WHERE c.base_type = to_regtype('converge.vclock') AND c.replicated AND NOT c.in_key
            AND NOT c.is_grouped AND NOT EXISTS (SELECT FROM converge.strategies s
                WHERE s."table" = c.relid AND s.column_name::text = c.name)) q
    UNION ALL SELECT 'compares_history'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, COALESCE(i.indrelid, c.oid) AS relid, NULL AS column_name,
            'object sorts or compares by the history of values, as releases before 2.0.0 did' AS finding,
            CASE WHEN c.oid IS NULL THEN pg_describe_object(o.classid, o.objid, 0)
                ELSE pg_describe_object(c.tableoid, c.oid, 0) END AS detail,
            'Create it again when all nodes are upgraded. Until then, such a view tells equal values '
                || 'apart, and such an index is not used for = and ORDER BY. A unique constraint allows '
                || 'equal values meanwhile, but a dump that has any cannot restore it.' AS hint,
            CASE WHEN c.relkind = 'v' AND r.rulename = '_RETURN' THEN
                    format('CREATE OR REPLACE VIEW %s%s AS%s', c.oid::regclass,
                        ' WITH (' || array_to_string(c.reloptions, ', ') || ')',
                        regexp_replace(regexp_replace(pg_get_viewdef(c.oid),
                                ' USING (OPERATOR\(converge\.\*<\)|\*<)', '', 'g'),
                            ' USING (OPERATOR\(converge\.\*>\)|\*>)', ' DESC', 'g'))
                WHEN NOT i.indisunique AND NOT i.indisexclusion AND c.relkind = 'i' THEN
                    format('DROP INDEX %s; %s;', c.oid::regclass,
                        regexp_replace(pg_get_indexdef(c.oid), ' (converge\.)?(' || o.classes || ')\M', '',
                            'g'))
                END AS command
        FROM (SELECT d.classid, d.objid, string_agg(DISTINCT k.opcname, '|') AS classes
                FROM pg_opclass k
                    JOIN pg_namespace n ON n.oid = k.opcnamespace AND n.nspname = 'converge'
                    JOIN pg_type t ON t.oid = k.opcintype AND k.opcname = t.typname || '_ops',
                    LATERAL (SELECT k.tableoid, k.oid UNION ALL SELECT p.tableoid, p.oid FROM pg_operator p
                        WHERE p.oprname IN ('*<', '*>') AND p.oprleft = t.oid) used (classid, objid)
                    JOIN pg_depend d ON (d.refclassid, d.refobjid) = (used.classid, used.objid)
                WHERE NOT k.opcdefault AND d.deptype = 'n' AND d.classid <> 'pg_amop'::regclass
                GROUP BY d.classid, d.objid
                UNION
                SELECT w.tableoid, w.oid, 'row_state_ops'
                FROM pg_depend d JOIN pg_rewrite w ON (w.tableoid, w.oid) = (d.classid, d.objid)
                WHERE d.refclassid = 'pg_operator'::regclass
                    AND d.refobjid IN (SELECT p.oid FROM pg_operator p
                        WHERE p.oprcode::oid = to_regproc('converge.row_state_value_eq')::oid)
                    AND w.ev_action::text ~ ':isNatural true') o
            LEFT JOIN pg_rewrite r ON (r.tableoid, r.oid) = (o.classid, o.objid)
            LEFT JOIN pg_class c
                ON c.oid = CASE WHEN o.classid = 'pg_class'::regclass THEN o.objid ELSE r.ev_class END
            LEFT JOIN pg_index i ON i.indexrelid = c.oid
        WHERE c.relispartition IS NOT TRUE) q
    UNION ALL SELECT 'former_state_function'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 1 AS severity, w.ev_class AS relid, NULL AS column_name,
            'view calls converge.state() as it was before release 2.0.0' AS finding,
            pg_describe_object('pg_class'::regclass, w.ev_class, 0) AS detail,
            'It works as before. But if it sorts by the state, or groups by it and other columns, it '
                || 'ignores the state once it is restored from a dump. Drop it and create it again when '
                || 'all nodes are upgraded.' AS hint,
            NULL AS command
        FROM pg_rewrite w
        WHERE (w.tableoid, w.oid) IN (SELECT d.classid, d.objid FROM pg_depend d
            WHERE d.refclassid = 'pg_proc'::regclass
                AND d.refobjid = to_regprocedure('converge_internal.state(anyelement)'))) q
    UNION ALL SELECT 'unique_constraint'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, i.relid, i.names AS column_name,
            'two nodes can write the same unique value, and the later row is quarantined' AS finding,
            CASE WHEN i.has_expression THEN i.name END AS detail,
            concat('To prevent this, restrict writes to one node with a converge.only_at() trigger on '
                || 'every node, or use converge.unique_everywhere(), which needs voters and on_delete => '
                || '''delete_wins''. Generated values can come from converge.next_id() instead.',
                E'\nIf all other nodes should refuse to write such a value, also in an INSERT:\n'
                    || i.only_at) AS hint,
            CASE WHEN i.on_delete = 'delete_wins' AND i.granularity = 'column' AND i.indnkeyatts = 1
                    AND EXISTS (SELECT FROM converge.nodes n WHERE n.voter)
                    AND EXISTS (SELECT FROM pg_attribute a
                            JOIN pg_type t ON t.oid = a.atttypid
                            LEFT JOIN pg_collation o ON o.oid = a.attcollation
                        WHERE a.attrelid = i.indexrelid AND o.collisdeterministic IS NOT FALSE
                            AND t.typname IN ('text', 'varchar', 'int2', 'int4', 'int8', 'uuid', 'date'))
                THEN format('SELECT converge.unique_everywhere(%L);', i.indexrelid::regclass)
                END AS command
        FROM converge_internal.local_constraints i
        WHERE i.indisunique
            AND NOT EXISTS (SELECT FROM converge_internal.judged_columns c
                WHERE c.relid = i.relid AND c.attnum = ANY (i.attnums[0:i.indnkeyatts - 1])
                    AND (c.typname = 'uuid' AND i.indnkeyatts = 1
                        OR c.value_default ~ 'next_id\(|uuid\w*\('
                        OR (c.relid, c.attnum) IN (
                            SELECT s.relid, s.attnum FROM converge_internal.drawn_sequences s)))
            AND NOT (i.is_plain AND i.attnums <@ ARRAY(SELECT unnest(k.conkey) FROM pg_constraint k
                WHERE k.conrelid = i.relid AND k.contype = 'f'))) q
    UNION ALL SELECT 'exclusion_constraint'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, i.relid, i.names AS column_name,
            'two nodes can write rows that exclude each other, and the later row is quarantined' AS finding,
            CASE WHEN i.has_expression THEN i.name END AS detail,
            concat('To prevent this, restrict writes to one node with a converge.only_at() trigger on '
                || 'every node.',
                E'\nIf all other nodes should refuse to write such a row, also in an INSERT:\n'
                    || i.only_at) AS hint,
            NULL AS command
        FROM converge_internal.local_constraints i
        WHERE NOT i.indisunique) q
    UNION ALL SELECT 'foreign_key'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 3 AS severity, j.relid,
            (SELECT string_agg(a.attname, ', ' ORDER BY a.attnum) FROM pg_attribute a
                WHERE a.attrelid = j.relid AND a.attnum = ANY (k.conkey)) AS column_name,
            'one node can delete a parent row while another adds a child row' AS finding,
            NULL AS detail,
            'The child row is then an orphan, which converge.orphans() lists. To prevent orphans, see '
                || '"Rows without a parent" in docs/operations/conflicts.md.' AS hint,
            NULL AS command
        FROM converge_internal.judged_tables j
            JOIN converge_internal.guaranteed_keys k ON k.conrelid = j.relid AND k.conparentid = 0
            LEFT JOIN converge.tables parent ON parent."table" = k.confrelid
        WHERE parent.on_delete IS DISTINCT FROM 'update_wins') q
    UNION ALL SELECT 'queue'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, j.relid, NULL AS column_name,
            'table looks like a job queue, and workers on two nodes can take the same job' AS finding,
            NULL AS detail,
            'Row locks are local to a node. Run the workers only on the node that holds a '
                || 'converge.lease(): see docs/applications/queues.md.' AS hint,
            NULL AS command
        FROM converge_internal.judged_tables j
        WHERE (SELECT bool_or(a.attname
                    ~* '^(lock(ed)?_?(by|at|until|token|id)|(attempted|picked|claimed)_by|reserved_at)$')
                    AND bool_or(a.attname
                        ~* '^((run|scheduled)_at|(max_)?attempts|priority|queue(_name)?|retry_?count)$')
                FROM pg_attribute a WHERE a.attrelid = j.relid)
            OR lower(j.relname) IN (SELECT lower(btrim(substring(m[1], '("[^"]+"|[\w$]+)$'), '"'))
                FROM converge_internal.seen_code s, regexp_matches(s.code,
                    '\mfrom\s+(?:only\s+)?((?:"[^"]+"|[\w.$])+)[^;]*\mskip\s+locked', 'gi') m)) q
    UNION ALL SELECT 'advisory_locks'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, NULL::oid AS relid, NULL AS column_name,
            'application takes advisory locks, which are local to a node' AS finding,
            NULL AS detail,
            'For a lock across all nodes, use converge.lease(): see docs/applications/queues.md.' AS hint,
            NULL AS command
        WHERE EXISTS (SELECT FROM converge_internal.seen_code s
            WHERE s.code ~* '\mpg_(try_)?advisory_(xact_)?lock\M')) q
    UNION ALL SELECT 'id_from_id_table'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 1 AS severity, c.relid, c.name AS column_name,
            'key has no default, and may come from a table of next ids' AS finding,
            string_agg(DISTINCT n."table"::text, ', ') AS detail,
            'If the ids come from that table, do not replicate it, and give each node its own range of ids.'
                AS hint,
            NULL AS command
        FROM converge_internal.judged_columns c
            JOIN converge_internal.judged_tables j ON j.relid = c.relid
            JOIN pg_index i ON i.indexrelid = j.key AND i.indnkeyatts = 1
            JOIN converge_internal.number_tables n ON n.relnamespace = j.relnamespace AND n.relid <> c.relid
        WHERE c.in_key AND NOT c.tied AND c.value_default IS NULL AND c.typname IN ('int4', 'int8')
            AND (n.replicated OR NOT j.replicated)
            AND (c.relid, c.attnum) NOT IN (SELECT s.relid, s.attnum
                FROM converge_internal.drawn_sequences s)
        GROUP BY c.relid, c.name) q
    UNION ALL SELECT 'shared_sequence'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 1 AS severity, c.relid, c.name AS column_name,
            'sequence generates the same values on every node' AS finding,
            NULL AS detail,
            CASE WHEN EXISTS (SELECT FROM converge.own_numbers)
                THEN 'Once the table is replicated, each node generates different values.'
                WHEN c.in_key AND c.relid IN (SELECT j.relid FROM converge_internal.judged_tables j
                        WHERE NOT j.replicated)
                    THEN 'A manually configured node with peers refuses such a key. Give each node a '
                        || 'sequence offset first, with converge.own_sequences().'
                ELSE 'Rows with equal keys are merged. converge.create_group() gives each node a '
                    || 'sequence offset; for manually configured nodes, converge.check() prints the '
                    || 'command.'
                END AS hint,
            NULL AS command
        FROM converge_internal.judged_columns c
        WHERE (c.relid, c.attnum) IN (
            SELECT s.relid, s.attnum FROM converge_internal.drawn_sequences s WHERE abs(s.increment) = 1)
            AND current_setting('converge.node_name', true) <> '') q
    UNION ALL SELECT 'sequence_in_blocks'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 1 AS severity, c.relid, c.name AS column_name,
            'sequence allocates blocks of ids, and the same ones on every node' AS finding,
            format('%s increments by %s', s.sequence::regclass, s.increment) AS detail,
            'The nodes allocate different blocks once they have sequence offsets.' AS hint,
            NULL AS command
        FROM converge_internal.judged_columns c
            JOIN converge_internal.drawn_sequences s ON s.relid = c.relid AND s.attnum = c.attnum
        WHERE NOT s.certain AND abs(s.increment) <> 1 AND NOT EXISTS (SELECT FROM converge.own_numbers)
            AND current_setting('converge.node_name', true) <> '') q
    UNION ALL SELECT 'loose_sequence'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, NULL::oid AS relid, NULL AS column_name,
            'sequence that belongs to no column generates the same values on every node' AS finding,
            s.sequence::regclass AS detail,
            'Each node generates different values once it has a sequence offset, and a table in the '
                || 'sequence''s schema is replicated.' AS hint,
            NULL AS command
        FROM converge_internal.loose_sequences s JOIN pg_sequence q ON q.seqrelid = s.sequence
            AND NOT q.seqcycle
        WHERE abs(s.increment) = 1
            AND s.schema IN (SELECT j.relnamespace FROM converge_internal.judged_tables j)
            AND current_setting('converge.node_name', true) <> '') q
    UNION ALL SELECT 'few_ids_per_node'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, c.relid, c.name AS column_name,
            'sequence offsets leave each node few ids' AS finding,
            format('about %s for each of %s offsets', n.ids, o.total) AS detail,
            'If a node may insert more rows than that, change the column and its sequence to bigint.'
                AS hint,
            NULL AS command
        FROM converge_internal.judged_columns c
            JOIN converge_internal.drawn_sequences s ON s.relid = c.relid AND s.attnum = c.attnum
            JOIN converge.own_numbers o ON o.total > 16,
            LATERAL (SELECT least(greatest(s.max, -(s.min + 1)),
                CASE c.typname WHEN 'int2' THEN 32767 WHEN 'int4' THEN 2147483647 END) / o.total) n (ids)
        WHERE s.certain AND n.ids < 100000000) q
    UNION ALL SELECT 'rows_replaced'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, j.relid, NULL AS column_name,
            'rows are deleted and inserted under new ids, so a row that two nodes replace is duplicated'
                AS finding,
            (SELECT format('natural key may be (%s)', i.quoted) FROM converge_internal.judged_indexes i
                WHERE i.relid = j.relid AND NOT i.indisunique AND i.is_plain
                ORDER BY i.indnkeyatts DESC, i.indexrelid LIMIT 1) AS detail,
            'If the rows have a natural key, create a unique index on it on every node.' AS hint,
            NULL AS command
        FROM converge_internal.judged_tables j JOIN pg_stat_all_tables t ON t.relid = j.relid
        WHERE t.n_tup_del > 1 AND t.n_tup_del * 5 >= t.n_tup_ins
            AND j.key IN (SELECT i.indexrelid FROM converge_internal.drawn_sequences s
                JOIN pg_index i ON i.indrelid = s.relid AND i.indkey[0] = s.attnum)
            AND NOT EXISTS (SELECT FROM pg_index i
                WHERE i.indrelid = j.relid AND i.indisunique AND i.indexrelid <> j.key)) q
    UNION ALL SELECT 'table_refused'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, r.relid, NULL AS column_name,
            'table cannot be replicated' AS finding,
            r.message AS detail,
            translate(concat_ws(' ', NULLIF(r.hint, ''), 'Change the table, or keep it local.'),
                E'\r\n', '  ') AS hint,
            NULL AS command
        FROM converge_internal.refused_tables r) q
    UNION ALL SELECT 'no_key'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 1 AS severity, j.relid, NULL AS column_name,
            'table has no key, so it needs a column "_converge", which queries of all columns show'
                AS finding,
            NULL AS detail,
            'Give the table a key on every node.' AS hint,
            CASE WHEN j.relkind = 'r' THEN
                format('ALTER TABLE %s ADD COLUMN %I uuid %s DEFAULT gen_random_uuid();',
                    j."table", (SELECT n FROM unnest('{id,row_id,row_key,row_uuid}'::name[]) n
                        WHERE n NOT IN (SELECT a.attname FROM pg_attribute a WHERE a.attrelid = j.relid)
                        UNION ALL SELECT 'converge_row_id' LIMIT 1),
                    CASE WHEN EXISTS (SELECT FROM pg_index i WHERE i.indrelid = j.relid AND i.indisprimary)
                        THEN 'NOT NULL UNIQUE' ELSE 'PRIMARY KEY' END) END AS command
        FROM converge_internal.judged_tables j
        WHERE j.key IS NULL) q
    UNION ALL SELECT 'inheritance'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, j.relid, NULL AS column_name,
            'table has inheritance children, which are not replicated with it' AS finding,
            string_agg(i.inhrelid::regclass::text, ', ' ORDER BY i.inhrelid::regclass::text) AS detail,
            'Replicate each child too, or queries on the parent return different rows on each node.'
                AS hint,
            NULL AS command
        FROM converge_internal.judged_tables j JOIN pg_inherits i ON i.inhparent = j.relid
        WHERE j.relkind = 'r' AND j.is_meant
            AND NOT EXISTS (SELECT FROM converge.tables c WHERE c."table" = i.inhrelid)
        GROUP BY j.relid) q
    UNION ALL SELECT 'superusers_objects'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, j.relid, NULL AS column_name,
            'a superuser owns objects that use the table, so commands that change them are refused'
                AS finding,
            string_agg(DISTINCT o.name, ', ' ORDER BY o.name) AS detail,
            'Give them to an ordinary role, or turn on converge.accept_superuser_ddl on every node.'
                AS hint,
            NULL AS command
        FROM converge_internal.judged_tables j JOIN (
                SELECT d.refobjid, v.relowner, pg_describe_object(v.tableoid, v.oid, 0)
                FROM pg_depend d JOIN pg_rewrite w ON d.classid = w.tableoid AND d.objid = w.oid
                    JOIN pg_class v ON v.oid = w.ev_class AND v.oid <> d.refobjid
                WHERE d.refclassid = 'pg_class'::regclass AND d.refobjid >= 16384
            UNION ALL
                SELECT c.oid, p.proowner, pg_describe_object(p.tableoid, p.oid, 0)
                FROM pg_proc p CROSS JOIN LATERAL
                        regexp_split_to_table(lower(coalesce(pg_get_function_sqlbody(p.oid), p.prosrc)),
                            '[^\w$]+') word
                    JOIN pg_class c ON lower(c.relname) = word
                WHERE p.oid >= 16384 AND NOT EXISTS (SELECT FROM pg_depend d
                    WHERE d.classid = p.tableoid AND d.objid = p.oid AND d.deptype = 'e')
            ) o (relid, owner, name) ON o.relid = j.relid
            JOIN pg_roles r ON r.oid = o.owner AND r.rolsuper
        WHERE j.replicated AND current_setting('converge.replicate_ddl', true) = 'on'
            AND current_setting('converge.accept_superuser_ddl', true) = 'off'
        GROUP BY j.relid) q
    UNION ALL SELECT 'two_phase_commit'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 1 AS severity, NULL::oid AS relid, NULL AS column_name,
            'two-phase commit is enabled, but transactions that write to replicated tables cannot be '
                || 'prepared' AS finding,
            NULL AS detail,
            'Do not replicate tables that are written with two-phase commit, as with XA.' AS hint,
            NULL AS command
        WHERE current_setting('max_prepared_transactions') <> '0') q
    UNION ALL SELECT 'large_objects'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, NULL::oid AS relid, NULL AS column_name,
            'database has large objects, which are not replicated' AS finding,
            NULL AS detail,
            'Keep their contents in columns of type bytea.' AS hint,
            NULL AS command
        WHERE EXISTS (SELECT FROM pg_largeobject_metadata)
            AND NOT EXISTS (SELECT FROM converge_internal.judged_columns c
                WHERE c.base_type = 'oid'::regtype)) q
    UNION ALL SELECT 'statements_unknown'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 4 AS severity, NULL::oid AS relid, NULL AS column_name,
            'the application''s queries are unknown, so this advice may miss columns used as counters or '
                || 'lists' AS finding,
            NULL AS detail,
            'Install the extension pg_stat_statements, let it record the queries for a day, and then ask '
                || 'for advice again.' AS hint,
            NULL AS command
        WHERE NOT EXISTS (SELECT FROM converge_internal.seen_statements)) q
    UNION ALL SELECT 'needs_strategy'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT c.severity, c.relid, c.name AS column_name, s.finding, c.detail,
            concat(CASE WHEN c.meaning = 'counter' AND '=' = ANY (c.how)
                    THEN 'The application also assigns values to the column directly; make it a counter '
                        || 'only if no two nodes do that at the same time. ' END,
                CASE WHEN c.meaning = 'siblings' AND c.typcategory = 'N'
                    THEN 'The right strategy depends on what the column is used for. '
                    ELSE format('The column probably needs the strategy "%s", but that depends on what it '
                        || 'is used for. ', c.meaning) END,
                'A column of type converge.' || t.name || ' has that strategy from the start. ',
                'See docs/applications/strategies.md, and choose with converge.set_strategy()',
                CASE WHEN NOT c.replicated THEN ' once the table is replicated' END, '.',
                COALESCE(c.updates, (
                    SELECT string_agg(format(E'\nIf %s:\nSELECT converge.set_strategy(%L, %L, %L);',
                        o.premise, c."table", c.name, o.strategy), ''
                        ORDER BY o.strategy <> c.meaning OR c.meaning = 'siblings', o.place)
                    FROM (VALUES (1, 'counter', 'concurrent changes should add up'),
                        (2, 'max', 'the column issues numbers, or the highest value should win'),
                        (3, 'min', 'the lowest value should win'),
                        (4, 'set', 'the array is a set, whose additions and removals should all count'),
                        (4, 'list', 'the array is a list, whose order and repeats matter'),
                        (5, 'jsonb_merge', 'changes to different keys should both stay'),
                        (6, 'siblings', 'both values should be kept until somebody decides'),
                        (7, 'lww', 'the later write should simply win')) o (place, strategy, premise)
                    WHERE c.replicated AND (NOT c.is_grouped OR c.meaning = 'siblings')
                        AND (o.strategy IN (c.meaning, 'lww') OR o.strategy = 'list' AND c.meaning = 'set'
                            OR o.place <= 2 AND c.typcategory = 'N' AND NOT c.is_grouped)
                        AND (o.strategy <> 'counter'
                            OR c.base_type = ANY ('{int2,int4,int8,numeric,float8}'::regtype[])))))
                AS hint,
            format('SELECT %s FROM %s LIMIT 10;', c.quoted, c."table") AS command
        FROM converge_internal.column_meanings c JOIN (VALUES
            ('counter', 'column looks like a counter, and one of two concurrent changes is lost'),
            ('max', 'column looks like a maximum, and a larger value is lost to a later write'),
            ('min', 'column looks like a minimum, and a smaller value is lost to a later write'),
            ('set', 'array is changed in parts, and one of two concurrent changes is lost'),
            ('jsonb_merge', 'document is changed in parts, and one of two concurrent changes is lost'),
            ('siblings', 'column was written by two nodes at once, and the earlier value is lost')
            ) s (meaning, finding) ON s.meaning = c.meaning
            LEFT JOIN (VALUES ('counter', 'counter', '{int2,int4,int8}'::text[]),
                ('set', 'merged_set', '{_text,_varchar}'), ('jsonb_merge', 'merged_jsonb', '{jsonb}')
                ) t (meaning, name, replaces) ON t.meaning = c.meaning AND c.typname = ANY (t.replaces)) q
    UNION ALL SELECT 'whole_value'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 4 AS severity, c.relid, c.name AS column_name,
            format('%s is merged as one value, so one of two concurrent changes is lost', o.what)
                AS finding,
            NULL AS detail,
            concat(format('Type converge.%s, or strategy %s, merges its %s one by one; see '
                    || 'docs/applications/types.md.', o.type, o.strategy, o.parts),
                CASE WHEN c.replicated THEN format(E'\nIf its %1$s are independent of each other:\n'
                        || E'SELECT converge.set_strategy(%2$L, %3$L, %4$L);\n'
                        || E'If the later write should simply win:\n'
                        || 'SELECT converge.set_strategy(%2$L, %3$L, ''lww'');',
                    o.parts, c."table", c.name, o.strategy) END) AS hint,
            format('SELECT %s FROM %s LIMIT 10;', c.quoted, c."table") AS command
        FROM converge_internal.column_meanings c
            JOIN (VALUES (true, 'array', 'elements', 'set', 'merged_set'),
                    (false, 'document', 'keys', 'jsonb_merge', 'merged_jsonb'))
                o (is_array, what, parts, strategy, type) ON o.is_array = (c.typcategory = 'A')
        WHERE c.meaning IS NULL AND NOT c.is_grouped AND (c.typcategory = 'A' OR c.typname = 'jsonb')) q
    UNION ALL SELECT 'bounded_counter'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT c.severity, c.relid, c.name AS column_name,
            'column is counted down to a limit, and two nodes can both take the last unit' AS finding,
            c.detail,
            concat('The type converge.bcounter enforces such a limit across all nodes: see '
                    || 'docs/applications/types.md. With the strategy counter, the column stops at its '
                    || 'limit, and converge.check() reports what was taken beyond it.',
                CASE WHEN NOT c.has_dependents AND current_setting('converge.node_name', true) <> '' THEN
                    format(E'\nIf the limit must hold, change the type on every node:\nALTER TABLE %s '
                            || '%sALTER COLUMN %3$s TYPE converge.bcounter USING %3$s::converge.bcounter;',
                        c."table", CASE WHEN c.value_default IS NOT NULL
                            THEN format('ALTER COLUMN %s DROP DEFAULT, ', c.quoted) END, c.quoted)
                    || E'\nIf only one node decrements the column, leave it as it is.' END) AS hint,
            format('SELECT %s FROM %s LIMIT 10;', c.quoted, c."table") AS command
        FROM converge_internal.column_meanings c
        WHERE c.meaning = 'bounded') q
    UNION ALL SELECT 'list_column'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT c.severity, c.relid, c.name AS column_name,
            'column is a list, and one of two concurrent changes is lost' AS finding,
            c.detail,
            concat(CASE c.typcategory WHEN 'S' THEN 'Type converge.merged_text, or strategy text, '
                    ELSE 'Strategy list ' END,
                'keeps both changes; see docs/applications/types.md. If the list grows long, store the '
                    || 'elements in a separate table, with one row for each.',
                CASE WHEN c.replicated AND NOT c.is_grouped AND c.typname IN ('text', 'varchar', 'jsonb')
                    THEN format(E'\nIf concurrent changes should both stay:\n'
                            || 'SELECT converge.set_strategy(%L, %L, %L);', c."table", c.name,
                        CASE c.typcategory WHEN 'S' THEN 'text' ELSE 'list' END) END) AS hint,
            format('SELECT %s FROM %s LIMIT 10;', c.quoted, c."table") AS command
        FROM converge_internal.column_meanings c
        WHERE c.meaning = 'list') q
    UNION ALL SELECT 'checked_merge'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, c.relid, c.name AS column_name,
            'two valid changes can merge to a value that violates a constraint, and hides the row'
                AS finding,
            k.conname::text AS detail,
            CASE c.typname WHEN 'pncounter'
                THEN 'Use type converge.counter, which stops at a limit and keeps its row, or '
                    || 'converge.bcounter, which never passes one; see docs/applications/types.md.'
                ELSE 'Such a row is quarantined, and reported by converge.check(). Check the rule in the '
                    || 'application if the row should stay.' END AS hint,
            NULL AS command
        FROM converge_internal.judged_columns c
            JOIN pg_constraint k ON k.conrelid = c.relid AND k.contype = 'c' AND c.attnum = ANY (k.conkey)
        WHERE c.typnamespace::regnamespace::text = 'converge' AND c.typname IN ('pncounter', 'orset',
            'rwset', 'ormap', 'cart', 'document', 'merged_set', 'merged_list', 'merged_jsonb',
            'merged_text')) q
    UNION ALL SELECT 'superuser_owner'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, NULL::oid AS relid, NULL AS column_name,
            CASE WHEN t.names IS NULL
                THEN 'a superuser owns the database, and the migrations of superusers are not replicated'
                ELSE 'a superuser owns tables, and the migrations of superusers are refused' END AS finding,
            array_to_string(t.names[1:5], ', ')
                || CASE WHEN cardinality(t.names) > 5
                    THEN format(' and %s more', cardinality(t.names) - 5) ELSE '' END AS detail,
            'Create an ordinary role on every server, give it the database and its objects with '
                || 'converge.set_owner(), and run migrations as that role. Or let all nodes run the '
                || 'commands of superusers, with converge.accept_superuser_ddl.' AS hint,
            NULL AS command
        FROM (SELECT array_agg(j."table"::text ORDER BY j."table"::text) AS names
                FROM converge_internal.judged_tables j
                    JOIN pg_class c ON c.oid = j.relid
                    JOIN pg_roles r ON r.oid = c.relowner
                WHERE r.rolsuper AND j.is_meant) t
        WHERE (t.names IS NOT NULL OR EXISTS (SELECT FROM pg_database d JOIN pg_roles r ON r.oid = d.datdba
                WHERE d.datname = current_database() AND r.rolsuper))
            AND current_setting('converge.accept_superuser_ddl', true) IS DISTINCT FROM 'on'
            AND (COALESCE(current_setting('converge.node_name', true), '') = ''
                OR current_setting('converge.replicate_ddl', true) = 'on')) q
    UNION ALL SELECT 'state_column_pays'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 4 AS severity, j.relid, NULL AS column_name,
            'table is updated so often that a column "_converge" would make its writes faster' AS finding,
            format('%s updates of about %s rows', s.updates, s.live) AS detail,
            'This command moves the replication metadata of the rows into that column, which locks and '
                || 'rewrites the table. The application then gets the column from SELECT *, RETURNING * '
                || 'and OLD.*, needs a column list in INSERT once another column is added, and has to make '
                || 'its schema tools ignore the column. See docs/operations/row_states.md.' AS hint,
            format('SELECT converge.move_state(%L, ''column'');', j."table") AS command
        FROM converge_internal.judged_tables j,
            LATERAL (SELECT sum(pg_stat_get_tuples_updated(t.relid)) AS updates,
                    sum(pg_stat_get_tuples_inserted(t.relid)) AS inserts,
                    sum(pg_stat_get_live_tuples(t.relid)) AS live
                FROM (SELECT j.relid UNION SELECT p.relid::oid FROM pg_partition_tree(j."table") p) t) s
        WHERE j.replicated AND s.updates >= 100000 AND s.updates >= 5 * greatest(s.live, s.inserts)
            AND NOT EXISTS (SELECT FROM pg_attribute a
                WHERE a.attrelid = j.relid AND a.attname = '_converge')) q
    UNION ALL SELECT 'statement_trigger'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, t.relid, NULL AS column_name,
            'statement-level trigger never fires for replicated changes' AS finding,
            t.name AS detail,
            'If the trigger must fire for replicated changes, make it a row-level trigger.' AS hint,
            NULL AS command
        FROM converge_internal.judged_triggers t
        WHERE t.is_replica AND NOT t.is_for_rows) q
    UNION ALL SELECT 'writing_trigger'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, t.relid, NULL AS column_name,
            'trigger fires for replicated changes and writes to a replicated table, which stops replication'
                AS finding,
            t.name AS detail,
            'On every node, let the trigger fire for local changes only. The rows that it writes are '
                || 'replicated anyway.' AS hint,
            format('ALTER TABLE %s ENABLE TRIGGER %I;', t."table", t.name) AS command
        FROM converge_internal.judged_triggers t
        WHERE t.is_replica AND t.is_for_rows AND EXISTS (
            SELECT FROM regexp_matches(t.code, '\m(?:insert\s+into|update|delete\s+from|merge\s+into)\s+'
                    || '(?:only\s+)?((?:"[^"]+"|[\w.$])+)', 'gi') m
                JOIN converge_internal.judged_tables target
                    ON lower(target.relname) = lower(btrim(substring(m[1], '("[^"]+"|[\w$]+)$'), '"'))
            WHERE target.is_meant)) q
    UNION ALL SELECT 'notifying_trigger'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, t.relid, NULL AS column_name,
            'trigger notifies only the listeners of the node that is written to' AS finding,
            t.name AS detail,
            'On every node, let the trigger fire for replicated changes too.' AS hint,
            format('ALTER TABLE %s ENABLE ALWAYS TRIGGER %I;', t."table", t.name) AS command
        FROM converge_internal.judged_triggers t
        WHERE t.is_local AND t.is_for_rows AND t.code ~* '\mpg_notify\M|\mnotify\s'
            AND t.code !~* '\m(insert\s+into|update|delete\s+from|merge\s+into|execute)\s') q
    UNION ALL SELECT 'derived_by_trigger'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, t.relid, c.name AS column_name,
            'what a trigger derives from the column does not follow its merged value' AS finding,
            t.name AS detail,
            'If the trigger computes another column from this one, make that a generated column instead: '
                || 'GENERATED ALWAYS AS (...) STORED. Each node computes it anew after a merge.' AS hint,
            NULL AS command
        FROM converge_internal.judged_triggers t
            JOIN converge_internal.judged_columns c ON c.relid = t.relid
            LEFT JOIN converge.strategies s ON s."table" = c.relid AND s.column_name = c.name
        WHERE t.is_local AND t.is_for_rows AND t.is_before_update
            AND COALESCE(s.strategy NOT IN ('lww', 'siblings'),
                c.typnamespace::regnamespace::text = 'converge' AND c.name <> '_converge')
            AND (position(encode(textsend(c.name), 'escape') || '\000' IN t.arguments) > 0
                OR t.code ~* ('\mnew\."?' || regexp_replace(c.name, '\W', '\\\&', 'g') || '(?!\w)'))) q
    UNION ALL SELECT 'id_table'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, n.relid, n.name AS column_name,
            'column holds the next id, so two nodes generate the same ids and their rows are merged'
                AS finding,
            NULL AS detail,
            concat('Check whether the application takes its ids from this column. If so, keep the table '
                    || 'local on every node, and give each node its own range: add 100000000 to the value '
                    || 'on the second node, 200000000 on the third, and so on.',
                CASE WHEN n.replicated THEN format(
                    E'\nIf ids come from this column, stop replicating the table:\n'
                        || E'SELECT converge.unreplicate(%L);\nIf they do not, leave the table as it is.',
                    n."table") END) AS hint,
            format('SELECT * FROM %s LIMIT 10;', n."table") AS command
        FROM converge_internal.number_tables n
        WHERE n.is_meant) q
    UNION ALL SELECT 'id_from_local_state'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, c.relid, c.name AS column_name,
            'value is computed from max() or a transaction id, so two nodes generate the same one'
                AS finding,
            NULL AS detail,
            concat('Check whether the application only needs the numbers to be unique. If so, take the '
                    || 'value from a sequence instead, on every node and in the application.',
                CASE WHEN c.typname IN ('int2', 'int4', 'int8') AND c.attnotnull AND c.attidentity = '' THEN
                    format(E'\nIf unique numbers are enough, make the column an identity column:\n'
                            || 'ALTER TABLE %1$s ALTER %2$I DROP DEFAULT, '
                            || 'ALTER %2$I ADD GENERATED BY DEFAULT AS IDENTITY; '
                            || 'SELECT setval(pg_get_serial_sequence(%1$L, %2$L), greatest(max(%2$I), 1)) '
                            || 'FROM %1$s;', c."table", c.name)
                    || E'\nIf the numbers must have no gaps, write this table on one node only.' END)
                AS hint,
            format('SELECT %s FROM %s LIMIT 10;', c.quoted, c."table") AS command
        FROM converge_internal.judged_columns c
        WHERE EXISTS (SELECT FROM converge_internal.value_code v
                WHERE v.relid = c.relid AND v.attnum = c.attnum
                    AND v.code ~* '\m(txid_current|pg_current_xact_id)\M')
            OR (lower(c.relname), lower(c.name)) IN (
                SELECT lower(btrim(substring(m[2], '("[^"]+"|[\w$]+)$'), '"')), lower(m[1])
                FROM converge_internal.seen_code s, regexp_matches(s.code,
                    '\mmax\s*\(\s*(?:[\w"]+\.)*"?(\w+)"?\s*\)[\s,)$\w]*\+\s*[$\w]+\s*\)?\s*'
                        || '(?:as\s+\w+\s*|into\s+[\w."]+\s*)?from\s+((?:"[^"]+"|[\w.$])+)', 'gi') m)) q
    UNION ALL SELECT 'large_object_column'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, c.relid, c.name AS column_name,
            'column may refer to large objects, and writes that store one in it are refused' AS finding,
            NULL AS detail,
            concat('Check whether the values are OIDs of large objects. If so, convert the column to bytea '
                    || 'on every node, while the table is not replicated.',
                CASE WHEN NOT c.has_dependents AND c.value_default IS NULL THEN concat(
                    E'\nIf the values are large objects, replace them by their contents:\n',
                    (SELECT string_agg(format('DROP TRIGGER %I ON %s; ', g.tgname, c."table"), '')
                        FROM pg_trigger g JOIN pg_proc p ON p.oid = g.tgfoid
                        WHERE g.tgrelid = c.relid AND p.proname = 'lo_manage'
                            AND encode(g.tgargs, 'escape') = c.name || '\000'),
                    format('ALTER TABLE %s ALTER %2$s TYPE bytea USING lo_get(%2$s);', c."table", c.quoted),
                    E'\nIf they are other OIDs, remember that these differ from node to node.') END)
                AS hint,
            format('SELECT c.%1$s, m.oid IS NOT NULL AS is_large_object FROM %2$s c '
                || 'LEFT JOIN pg_largeobject_metadata m ON m.oid = c.%1$s LIMIT 10;', c.quoted, c."table")
                AS command
        FROM converge_internal.judged_columns c
        WHERE c.base_type = 'oid'::regtype OR c.typname = 'lo') q
    ) r;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE FUNCTION converge.advice_details(code text)
    RETURNS TABLE ("table" regclass, column_name text, finding text, suggestion text)
    LANGUAGE sql VOLATILE STRICT PARALLEL UNSAFE
    SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT converge_internal.check_choice('code', $1, ARRAY[
        'advisory_locks'
        , 'bounded_counter'
        , 'checked_merge'
        , 'compares_history'
        , 'derived_by_trigger'
        , 'exclusion_constraint'
        , 'few_ids_per_node'
        , 'foreign_key'
        , 'former_state_function'
        , 'id_from_id_table'
        , 'id_from_local_state'
        , 'id_table'
        , 'inheritance'
        , 'large_object_column'
        , 'large_objects'
        , 'list_column'
        , 'loose_sequence'
        , 'needs_strategy'
        , 'no_key'
        , 'notifying_trigger'
        , 'queue'
        , 'rows_replaced'
        , 'sequence_in_blocks'
        , 'shared_sequence'
        , 'state_column_pays'
        , 'statement_trigger'
        , 'statements_unknown'
        , 'superuser_owner'
        , 'superusers_objects'
        , 'table_refused'
        , 'two_phase_commit'
        , 'unique_constraint'
        , 'unmerged_clock'
        , 'whole_value'
        , 'writing_trigger'
    ]);
    SELECT a.relid, a.column_name, a.full_finding, concat_ws(' -- ', a.command, a.hint)
    FROM converge_internal.current_advice a WHERE a.code = lower($1) ORDER BY a.place
    $$;
CREATE OR REPLACE VIEW converge.help AS
    WITH listed (number, topic, name, what) AS (VALUES
        (1, 'set up', 'advise', 'what can go wrong when several nodes write'),
        (2, 'set up', 'node_name', 'setting: the name of this node'),
        (3, 'set up', 'peers', 'setting: the names and addresses of the nodes'),
        (4, 'set up', 'auto_join', 'setting: create or join a group from those two'),
        (5, 'set up', 'create_group', 'make this database the first node of a group'),
        (6, 'set up', 'join_group', 'add this empty database to a group'),
        (7, 'set up', 'set_owner', 'give the application''s objects to an ordinary role'),
        (8, 'set up', 'make_local', 'stop replicating a table, on all nodes'),
        (9, 'look', 'check_text', 'is everything in sync, and what needs fixing?'),
        (10, 'look', 'check', 'the same findings as rows, for monitoring'),
        (11, 'look', 'report', 'the state of the group as a web page'),
        (12, 'look', 'ready', 'should clients be sent to this node?'),
        (13, 'look', 'wait_for_sync', 'wait until the nodes have each other''s changes'),
        (14, 'look', 'nodes', 'the members, and how far behind each is'),
        (15, 'look', 'stat_peers', 'the links to other nodes, and their errors'),
        (16, 'look', 'stuck_entries', 'transactions that cannot be applied, and why'),
        (17, 'look', 'tables', 'the replicated tables'),
        (18, 'nodes', 'leave_group', 'take this node out of its group'),
        (19, 'nodes', 'add_peer', 'connect to a member, or change its address'),
        (20, 'nodes', 'forget_peer', 'remove a node that is lost for good'),
        (21, 'types', 'counter', 'a bigint whose concurrent changes add up'),
        (22, 'types', 'merged_flag', 'a boolean for which true wins'),
        (23, 'types', 'merged_set', 'a text[] that keeps all additions and removals'),
        (24, 'types', 'merged_list', 'a text[] that also keeps order and repeats'),
        (25, 'types', 'merged_jsonb', 'a jsonb that is merged key by key'),
        (26, 'types', 'merged_text', 'a text that keeps edits of different parts'),
        (27, 'conflicts', 'set_strategy', 'choose how concurrent writes to a column merge'),
        (28, 'conflicts', 'set_table_options', 'choose how updates and deletes of a row merge'),
        (29, 'conflicts', 'losses', 'values and rows that conflicts have overwritten'),
        (30, 'conflicts', 'choices', 'the possible repairs of a table''s conflicts'),
        (31, 'conflicts', 'acknowledge', 'mark losses as reviewed, which ends their warning'),
        (32, 'conflicts', 'erase', 'remove a deleted row''s values from all records'),
        (33, 'repair', 'quarantined_rows', 'replicated rows that violate a constraint here'),
        (34, 'repair', 'unite', 'merge a quarantined row with its duplicate'),
        (35, 'repair', 'preview_unite', 'the rows that unite() would change'),
        (36, 'repair', 'restore', 'bring back a lost, deleted or quarantined row'),
        (37, 'repair', 'preview_restore', 'the rows that restore() would change'),
        (38, 'repair', 'discard', 'delete a quarantined row on all nodes'),
        (39, 'repair', 'orphans', 'rows whose parent was deleted on another node'),
        (40, 'repair', 'repair', 'make a table equal to a peer''s'),
        (41, 'migrations', 'commands', 'the replicated DDL'),
        (42, 'migrations', 'migration_locks', 'the locks that migrations hold and wait for'),
        (43, 'branches', 'add_branch', 'declare a node that holds only its own rows'),
        (44, 'branches', 'set_schema_access', 'choose what branches read and write in a schema'),
        (45, 'branches', 'set_branch_access', 'choose what branches read and write in a table'),
        (46, 'branches', 'branches', 'the branches, their values and their states'),
        (47, 'branches', 'branch_tables', 'the access that branches have to each table'),
        (48, 'branches', 'recover_from', 'bring a restored office''s data back from branches'))
    SELECT l.topic, (l.name || CASE WHEN EXISTS (SELECT FROM pg_proc p
            WHERE p.proname = l.name AND p.pronamespace = 'converge'::regnamespace)
        AND l.what !~ '^setting' THEN '()' ELSE '' END) COLLATE "C" AS name,
        l.what COLLATE "C" AS what
    FROM listed l ORDER BY l.number;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE FUNCTION converge_internal.note_shard_place(conninfo text, place int4) RETURNS void
    LANGUAGE plpgsql STRICT SECURITY DEFINER SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    node text := current_setting('converge.node_name');
BEGIN
    IF place BETWEEN 1 AND 255
        AND converge_internal.manages_shards(SESSION_USER)
        AND EXISTS (SELECT FROM converge.shards s
            WHERE s.is_local AND s.conninfo = note_shard_place.conninfo)
        AND NOT EXISTS (SELECT FROM converge.shard_hosts h WHERE h.node_name = node
            AND h.conninfo = note_shard_place.conninfo AND h.place <= note_shard_place.place)
    THEN
        INSERT INTO converge.shard_hosts (node_name, conninfo, place) VALUES (node, conninfo, place)
        ON CONFLICT (node_name) DO UPDATE SET conninfo = excluded.conninfo, place = excluded.place;
    END IF;
END $$;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE FUNCTION converge_internal.shard_has_function(link text, name text) RETURNS bool
    LANGUAGE sql STRICT SET search_path TO pg_catalog, pg_temp AS 'SELECT true';
COMMENT ON FUNCTION converge_internal.shard_has_function(text, text) IS
    'internal: no longer in use';
CREATE OR REPLACE FUNCTION converge_internal.shard_host_link(shard int4) RETURNS text
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT link FROM unnest(converge_internal.shard_links(ARRAY[shard])) link
    WHERE (converge_internal.shard_query(link, 'SELECT converge.is_shard_host()'))[1]::bool
    LIMIT 1
    $$;
CREATE OR REPLACE FUNCTION converge_internal.shard_open(shard int4, name text, conninfo text, timeout_s int4,
    OUT failed_host text, OUT reason text) RETURNS SETOF record
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    options jsonb := converge_internal.conninfo_options(conninfo);
    role text := COALESCE(
        (SELECT pg_get_userbyid(nspowner) FROM pg_namespace WHERE nspname = 'converge_shards'),
        options ->> 'user',
        (SELECT pg_get_userbyid(datdba) FROM pg_database WHERE datname = current_database()));
    timeout_ms int4 := GREATEST(5000,
        1000 * extract(epoch FROM current_setting('converge.consistency_timeout')::interval));
    nodes text[] := '{}';
    host record;
    link text;
    node text;
BEGIN
    IF options ->> 'user' <> role THEN
        RAISE invalid_parameter_value USING MESSAGE = format(
            'connection string of shard "%s" must name role "%s", or no role', name, role);
    END IF;
    FOR host IN SELECT * FROM unnest(string_to_array(options ->> 'host', ','),
        string_to_array(options ->> 'hostaddr', ','), string_to_array(options ->> 'port', ','))
        WITH ORDINALITY h (name, address, port, number)
    LOOP
        link := format('converge:%s:%s', shard, host.number);
        BEGIN
            EXECUTE format('SELECT %s($1, $2)', converge_internal.dblink_function('dblink_connect'))
            USING link, (SELECT string_agg(format('%s=''%s''', o.key,
                    regexp_replace(o.value, E'[''\\\\]', E'\\\\\\&', 'g')), ' ')
                FROM jsonb_each_text(jsonb_strip_nulls(
                    jsonb_build_object('connect_timeout', timeout_s, 'tcp_user_timeout', 20000,
                        'keepalives_idle', 10, 'keepalives_interval', 2) || options
                    || jsonb_build_object('host', host.name, 'hostaddr', host.address,
                        'port', COALESCE(host.port, options ->> 'port'), 'user', role,
                        'target_session_attrs', 'any',
                        'application_name', 'pg_converge shards'))) o);
        EXCEPTION WHEN sqlclient_unable_to_establish_sqlconnection THEN
            GET STACKED DIAGNOSTICS reason = PG_EXCEPTION_DETAIL;
            failed_host := host.name;
            RETURN NEXT;
            CONTINUE;
        END;
        PERFORM converge_internal.check_version(answer[1], answer[2])
        FROM converge_internal.shard_query(link,
            'SELECT pg_catalog.unnest(ARRAY[pg_catalog.current_setting(''converge.node_name''), '
            'extversion]) FROM pg_catalog.pg_extension '
            'WHERE extname OPERATOR(pg_catalog.=) ''pg_converge''') answer;
        node := (converge_internal.shard_query(link,
            format('SET search_path = pg_catalog, pg_temp; '
            'SELECT converge_internal.prepare_shard_session(%s, %L, %s)', shard, name,
                timeout_ms)))[1];
        -- drop a node that takes no writes, or that we have reached under another host name
        IF node IS NULL OR node = ANY (nodes) THEN
            PERFORM converge_internal.shard_disconnect(ARRAY[link]);
        END IF;
        nodes := nodes || node;
    END LOOP;
END $$;
CREATE OR REPLACE FUNCTION converge_internal.shard_note_places(map converge.shard_map) RETURNS void
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT count(converge_internal.shard_query(link, format(
        'SELECT converge_internal.note_shard_place(%L, %s)', map.conninfos[s],
        split_part(link, ':', 3))))
    FROM unnest(converge_internal.shard_numbers(map)) s,
        unnest(converge_internal.shard_links(ARRAY[s])) link
    $$;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE FUNCTION converge_internal.shard_write_rows(writer text, command text, everywhere bool)
    RETURNS void
    LANGUAGE plpgsql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    settings text := 'SET LOCAL search_path TO DEFAULT; SET LOCAL TimeZone TO DEFAULT; ';
BEGIN
    PERFORM converge_internal.shard_write(writer,
        settings || 'SET LOCAL session_replication_role = replica; ' || command, everywhere);
EXCEPTION WHEN check_violation THEN
    PERFORM converge_internal.shard_write(writer,
        settings || format('SELECT converge_internal.write_past_checks(%L)', command), everywhere);
END $$;
CREATE OR REPLACE FUNCTION converge_internal.check_shard_move(map converge.shard_map)
    RETURNS converge_internal.shard_layouts[]
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    writer text := converge_internal.shard_link(map.target);
    tables converge_internal.shard_layouts[] := converge_internal.shard_layouts_of(writer);
    problem text;
    difference record;
BEGIN
    PERFORM converge_internal.check_shards_agree(map),
        converge_internal.shard_require(map, map.source, true);
    PERFORM converge_internal.shard_query(link, 'SELECT converge_internal.check_shard_movable()')
    FROM unnest(converge_internal.shard_links(ARRAY[map.source, map.target])) link;
    -- both shards must have the same sharded tables
    SELECT name INTO problem
    FROM unnest(converge_internal.shard_layouts_of(converge_internal.shard_link(map.source))) s
        FULL JOIN unnest(tables) t USING (name)
    WHERE s.definition IS DISTINCT FROM t.definition;
    IF FOUND THEN
        RAISE invalid_table_definition USING
            MESSAGE = format('table %s differs between shards "%s" and "%s"', problem,
                map.names[map.source], map.names[map.target]),
            HINT = 'The table must be sharded in both shards, with the same columns, types, and '
                || 'keys.';
    END IF;
    FOR difference IN SELECT * FROM converge_internal.shard_differences(
        converge_internal.shard_definitions_of(converge_internal.shard_link(map.source)),
        converge_internal.shard_definitions_of(writer))
    LOOP
        problem := format('table %s differs between shards "%s" and "%s" in its %s',
            difference.name, map.names[map.source], map.names[map.target], difference.kinds);
        IF NOT difference.are_minor THEN
            RAISE invalid_table_definition USING MESSAGE = problem,
                HINT = 'Run the same migrations, and set the same strategies, in all shards.';
        END IF;
        RAISE WARNING USING MESSAGE = problem;
    END LOOP;
    -- every router must be able to reach the target
    SELECT node INTO problem FROM unnest(converge_internal.shard_links()) link,
        unnest(converge_internal.shard_query(link,
            format('SELECT current_setting(''converge.node_name'') '
            'FROM converge_internal.routers WHERE router IS NOT NULL AND %L <> ALL (shards)',
            map.names[map.target]))) node;
    IF FOUND THEN
        RAISE object_not_in_prerequisite_state USING
            MESSAGE = format('the router of node "%s" does not know shard "%s"', problem,
                map.names[map.target]),
            HINT = 'Call converge.create_router() on that node.';
    END IF;
    SELECT node INTO problem FROM unnest(converge_internal.shard_links()) link,
        unnest(converge_internal.shard_query(link, format(
            'SELECT current_setting(''converge.node_name'') '
            'FROM converge_internal.router_logins '
            'HAVING bool_or(shard = %L) AND NOT bool_or(shard = %L)',
            map.names[map.source], map.names[map.target]))) node;
    IF FOUND THEN
        RAISE object_not_in_prerequisite_state USING
            MESSAGE = format('the router of node "%s" has no login for shard "%s"', problem,
                map.names[map.target]),
            HINT = 'Create the user mapping that converge.check() shows on that node.';
    END IF;
    -- the target must have no rows of these buckets yet
    PERFORM converge_internal.shard_query(writer,
        format('SELECT converge_internal.check_sharded_table("table", '
        'shard_key, %L) FROM converge.sharded_tables', map.moving));
    PERFORM converge_internal.shard_fingerprint(converge_internal.shard_link(map.source)),
        converge_internal.shard_fingerprint(writer);
    PERFORM converge_internal.shard_advance_sequences(map, ARRAY[map.target]);
    RETURN tables;
END $$;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE FUNCTION converge_internal.spread_shard_columns(map converge.shard_map) RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    heard jsonb;
BEGIN
    SELECT jsonb_object_agg(map.names[s], (converge_internal.shard_query(link,
        converge_internal.shard_columns_query()))[1]::jsonb) INTO heard
    FROM unnest(converge_internal.shard_numbers(map)) s, converge_internal.shard_host_link(s) link
    WHERE link IS NOT NULL;
    IF EXISTS (SELECT FROM jsonb_each(heard) h LEFT JOIN converge.shard_columns c ON c.shard = h.key
        WHERE c.tables IS DISTINCT FROM h.value -> 'tables')
    THEN
        PERFORM converge_internal.shard_query(link,
            format('SELECT converge_internal.note_shard_columns(%L)', heard))
        FROM unnest(converge_internal.shard_links()) link;
        PERFORM converge_internal.note_shard_columns(heard);
    END IF;
END $$;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE FUNCTION converge_internal.shard_definitions_of(link text) RETURNS jsonb
    LANGUAGE sql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT (converge_internal.shard_query(link,
        'SELECT converge_internal.shard_definitions()'))[1]::jsonb
    $$;
COMMENT ON FUNCTION converge_internal.shard_definitions_of(text) IS
    'internal: converge_internal.shard_definitions() of a link';
CREATE OR REPLACE FUNCTION converge_internal.shard_ids_of(map converge.shard_map, n int4, only_indexed bool)
    RETURNS jsonb
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT COALESCE(jsonb_agg((converge_internal.shard_query(link, format(
        'SELECT converge_internal.shard_last_ids(%s, %L)', n, only_indexed)))[1]::jsonb), '[]')
    FROM unnest(converge_internal.shard_numbers(map)) s, converge_internal.shard_link(s) link
    $$;
CREATE OR REPLACE FUNCTION converge_internal.shard_advance_sequences(map converge.shard_map, shards int4[])
    RETURNS void
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT count(converge_internal.shard_query(link, format('SELECT setval(sequence, last_id) '
        'FROM converge_internal.shard_ids_ahead(%L)', ids)))
    FROM converge_internal.shard_ids_of(map, 1, false) ids,
        unnest(converge_internal.shard_links(shards)) link
    $$;
CREATE OR REPLACE FUNCTION converge_internal.shard_problems(OUT kind text, OUT shard text, OUT object text,
    OUT detail text, OUT is_minor bool) RETURNS SETOF record
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    map converge.shard_map := converge_internal.current_shard_map();
    own jsonb;
    ids jsonb;
BEGIN
    RETURN QUERY WITH visits AS MATERIALIZED (SELECT * FROM converge_internal.shard_visit(map))
    SELECT 'unreachable', map.names[v.shard], NULL, v.problem, false FROM visits v
    WHERE converge_internal.shard_link(v.shard) IS NULL;
    RETURN QUERY SELECT 'no host', map.names[s], NULL, NULL, false
    FROM unnest(converge_internal.shard_numbers(map)) s
    WHERE converge_internal.shard_link(s) IS NOT NULL
        AND converge_internal.shard_host_link(s) IS NULL;
    RETURN QUERY SELECT 'disputed', map.names[d.shard], d.buckets::text, NULL, false
    FROM (SELECT * FROM converge_internal.shard_disputes(map)
        INTERSECT SELECT * FROM converge_internal.shard_disputes(map)) d;
    own := converge_internal.shard_definitions_of(converge_internal.shard_link(map.this_shard));
    RETURN QUERY SELECT 'differs', map.names[s], d.name, d.kinds, d.are_minor
    FROM unnest(array_remove(converge_internal.shard_numbers(map), map.this_shard)) s,
        converge_internal.shard_differences(own,
            converge_internal.shard_definitions_of(converge_internal.shard_link(s))) d;
    RETURN QUERY SELECT 'ranges', c.one, c.other, NULL, false
    FROM converge_internal.shard_clashes(map) c WHERE NOT c.by_encoding;
    -- the ids are read before the sequences, which have passed all that they have generated
    ids := converge_internal.shard_ids_of(map, 1000, true);
    RETURN QUERY SELECT DISTINCT 'ids', map.names[s], (f::text[])[1], (f::text[])[2], false
    FROM unnest(converge_internal.shard_numbers(map)) s,
        unnest(converge_internal.shard_links(ARRAY[s])) link,
        unnest(converge_internal.shard_query(link, format(
            'SELECT ARRAY[sequence, "table"]::text[] '
                'FROM converge_internal.shard_ids_ahead(%L) WHERE will_recur', ids))) f;
END $$;
SET LOCAL search_path = pg_catalog, pg_temp;
COMMENT ON FUNCTION converge_internal.tables_with_orphans() IS
    'internal: replicated tables that have rows without a parent';
CREATE FUNCTION converge_internal.unexamined_keys(OUT "table" regclass, OUT foreign_key name,
    OUT obstacle text, OUT error_code text, OUT searched_at timestamptz)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'unexamined_keys';
COMMENT ON FUNCTION converge_internal.unexamined_keys() IS
    'internal: foreign keys of replicated tables that may have orphans which are not reported';
CREATE OR REPLACE VIEW converge_internal.finding_branch_ahead AS
    SELECT 'branch_ahead'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('branch %s', v.branch) AS subject,
            format('branch is ahead of node "%s", which sends it no changes', v.office) AS finding,
            format('This ends by itself if another office has the missing changes. If node "%s" has lost '
                'data, the call below brings back its migrations, terms and rows, and reinitializes all '
                'branches. Name all that you trust in it. converge.recovery_plan(%L) shows what it would '
                'take from this one. Run it there:%sSELECT converge.recover_from(%2$L);',
                v.office, v.branch, E'\n') AS hint,
            NULL AS command
        FROM converge_internal.branch_verdicts() v
        WHERE v.verdict = 'ahead' AND NOT EXISTS (SELECT FROM converge.recoveries)) q;
CREATE VIEW converge_internal.finding_branch_outdated AS
    SELECT 'branch_outdated'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('branch %s', v.branch) AS subject,
            'branch runs pg_converge 1.1.0, which would discard rows that this node has lost, so it is '
                || 'not reinitialized' AS finding,
            'Upgrade the branch. It keeps its rows and takes writes meanwhile, and then follows its '
                || 'order.' AS hint,
            NULL AS command
        FROM converge_internal.branch_verdicts() v
        WHERE v.verdict = 'outdated') q;
COMMENT ON VIEW converge_internal.finding_branch_outdated IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_branch_outdated TO PUBLIC;
CREATE VIEW converge_internal.finding_recovery_waiting AS
    SELECT 'recovery_waiting'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            'recovery from ' || converge_internal.some_of(array_agg(r.node_name ORDER BY r.node_name))
                AS subject,
            r.problem AS finding,
            concat_ws(E'\n', r.remedy, CASE WHEN pg_has_role(session_user, 'pg_read_all_data', 'USAGE')
                THEN r.details END) AS hint,
            r.query AS command
        FROM converge.recoveries r
        WHERE r.problem IS NOT NULL
        GROUP BY r.problem, r.remedy, r.query, r.details) q;
COMMENT ON VIEW converge_internal.finding_recovery_waiting IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_recovery_waiting TO PUBLIC;
CREATE OR REPLACE VIEW converge_internal.finding_branch_has_lost_commands AS
    SELECT 'branch_has_lost_commands'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('branch %s', v.branch) AS subject,
            format('branch has run commands that node "%s" lacks, and cannot be reinitialized', v.office)
                AS finding,
            format('If you trust the branch, this call on node "%s" takes them back:%sSELECT '
                'converge.recover_from(%L);%2$sIf one was a mistake, repeat the others there, and call '
                'converge.reinitialize_branches(ignore_commands => true) to collect the branches'' rows. '
                'A table needs the branch''s key and options in any case. '
                'If converge.stuck_entries then names a missing column, add it there for now. '
                'Rebuild each branch from an empty database, but only when converge.branches there shows '
                'it as active. ', v.office, E'\n', v.branch)
                || COALESCE('The commands are:' || (SELECT string_agg(E'\n' || COALESCE(c.command, l.id), ''
                        ORDER BY l.n)
                    FROM (SELECT u.id, max(u.n) FROM converge.own_order o,
                            unnest(o.lost_commands) WITH ORDINALITY u (id, n) GROUP BY u.id) l (id, n)
                        LEFT JOIN converge.commands c ON c.id = l.id
                    WHERE pg_has_role(session_user, 'pg_read_all_data', 'USAGE')),
                    'A superuser sees the commands in converge.check() at the branch.') AS hint,
            NULL AS command
        FROM converge_internal.branch_verdicts() v
        WHERE v.verdict = 'commands' AND NOT EXISTS (SELECT FROM converge.recoveries)) q;
CREATE OR REPLACE VIEW converge_internal.finding_branch_rows_without_states AS
    SELECT 'branch_rows_without_states'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('node %s', v.office) AS subject,
            format('a table has rows that were restored without their row states, so %s cannot be '
                'reinitialized', converge_internal.some_of(array_agg('branch ' || v.branch
                    ORDER BY v.branch))) AS finding,
            'The error in converge.stat_peers at such a branch names the table. Do not delete its rows. '
                || 'Drop the office''s database, and restore a superuser''s dump of the whole database '
                || 'into a new one, without creating the extension first. If there is no such dump, or '
                || 'the table was local in it, leave its rows out of the restore: the branches hand in '
                || 'theirs. Insert those that are still missing when all branches are active. If the '
                || 'rows are really new, this call at the office merges them with those of the branches:'
                || format(E'\nSELECT converge.reinitialize_branches(%L, ignore_states => true);',
                    array_agg(v.branch ORDER BY v.branch)) AS hint,
            NULL AS command
        FROM converge_internal.branch_verdicts() v
        WHERE v.verdict = 'copied'
        GROUP BY v.office) q;
CREATE OR REPLACE VIEW converge_internal.finding_branch_table_unset AS
    SELECT 'branch_table_unset'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('schema %s', c.relnamespace::regnamespace) AS subject,
            format(CASE t.read WHEN 'none' THEN 'branches have no rows of %s, since nobody has set the '
                    || 'access' WHEN 'own' THEN 'the rule of the schema would now split %s otherwise'
                    ELSE 'branches still read all rows of %s, which no rule would open now' END,
                converge_internal.some_of(array_agg(n.name ORDER BY n.name))) AS finding,
            concat('Call converge.set_branch_access() for each table at an office, with read => ''none'' '
                || 'if branches do not need it. For a whole schema, see converge.set_schema_access().',
                ' Not placed by the rule for future tables: ' || converge_internal.some_of(
                    array_agg(n.name || ', because ' || u.reason ORDER BY n.name)
                        FILTER (WHERE u.reason IS NOT NULL)) || '.') AS hint,
            NULL AS command
        FROM converge.branch_tables t JOIN pg_class c ON c.oid = t."table"
            LEFT JOIN converge.unplaced_tables u ON u.relid = c.oid,
            converge_internal.qualified(t."table") n (name)
        WHERE (NOT t.is_set AND t.read = 'none' OR t.by_rule AND t.read <> 'none' AND u.reason IS NOT NULL)
            AND EXISTS (SELECT FROM converge.branch_values b
                WHERE b.node_name NOT IN (SELECT m.node_name FROM converge.members m WHERE m.forgotten))
        GROUP BY c.relnamespace, t.read) q;
CREATE VIEW converge_internal.finding_branch_value_unfit AS
    SELECT 'branch_value_unfit'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('branch %s', v.branch) AS subject,
            format('no column by which a table is split can hold %s, so the branch has no such rows',
                converge_internal.some_of(array_agg(quote_literal(v.value) ORDER BY v.value))) AS finding,
            'Call converge.add_branch() at an office with the right values, separated by commas.' AS hint,
            NULL AS command
        FROM converge_internal.unfit_values() v
        WHERE v.branch NOT IN (SELECT m.node_name FROM converge.members m WHERE m.forgotten)
        GROUP BY v.branch) q;
COMMENT ON VIEW converge_internal.finding_branch_value_unfit IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_branch_value_unfit TO PUBLIC;
CREATE VIEW converge_internal.finding_branch_has_losses AS
    SELECT 'branch_has_losses'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('branch %s', f.node_name) AS subject,
            concat(converge_internal.counted((f.about -> 'losses')::int8, 'loss is', 'losses are'),
                ' on record there, and not reviewed', ' (' || (
                    SELECT converge_internal.some_of(array_agg(r.name ORDER BY r.name))
                    FROM converge_internal.replicated_names r WHERE f.about -> 'losing' ? r.name) || ')')
                AS finding,
            'If this office has the same losses on record, acknowledging them here ends them there too. '
                || 'Others are only in converge.losses on the branch, where converge.check() says how to '
                || 'repair them. To list them and mark them as reviewed, run this on the branch, as a '
                || 'superuser: SELECT * FROM converge.acknowledge();' AS hint,
            NULL AS command
        FROM converge.peer_facts f JOIN converge.branch_values b USING (node_name)
            JOIN converge.stat_get_peers() p ON p.name = f.node_name AND p.state <> 'unlinked'
        WHERE jsonb_typeof(f.about -> 'losses') = 'number'
            AND f.node_name NOT IN (SELECT m.node_name FROM converge.members m WHERE m.forgotten)) q;
COMMENT ON VIEW converge_internal.finding_branch_has_losses IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_branch_has_losses TO PUBLIC;
CREATE OR REPLACE VIEW converge_internal.finding_branch_foreign_key AS
    SELECT 'branch_foreign_key'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('schema %s', k.connamespace::regnamespace) AS subject,
            format('%s: %s', f.finding, converge_internal.some_of(
                array_agg(format('"%s" of table %s', k.conname, k.conrelid::regclass) ORDER BY k.conname)))
                AS finding,
            f.hint || COALESCE(' For the first such key, that is: ' || (array_agg(
                format('ALTER TABLE %s ADD FOREIGN KEY (%I, %s) REFERENCES %s (%I, %s) ON UPDATE CASCADE;',
                    converge_internal.qualified(k.conrelid), c.by, x.referring,
                    converge_internal.qualified(k.confrelid), p.by, x.referred) ORDER BY k.conname)
                FILTER (WHERE x.can_be_paired AND l.lacks_parents AND x.is_on_key))[1], '') AS hint,
            NULL AS command
        FROM pg_constraint k
            JOIN converge.branch_tables c ON c."table" = COALESCE(pg_partition_root(k.conrelid), k.conrelid)
            JOIN converge.branch_tables p
                ON p."table" = COALESCE(pg_partition_root(k.confrelid), k.confrelid),
            LATERAL (SELECT string_agg(quote_ident(ca.attname), ', ' ORDER BY u.i) AS referring,
                    string_agg(quote_ident(pa.attname), ', ' ORDER BY u.i) AS referred,
                    COALESCE(bool_and(ca.attname <> c.by AND pa.attname <> p.by)
                        AND c.write = 'own' AND p.read = 'own', false) AS can_be_paired,
                    bool_and(pa.attname IN (SELECT a.attname
                        FROM converge.replicated r
                            JOIN pg_attribute a ON a.attrelid = r.relid AND a.attnum = ANY (r.key_columns)
                        WHERE r.relid = p."table")) AS is_on_key
                FROM unnest(k.conkey, k.confkey) WITH ORDINALITY u (child, parent, i)
                    JOIN pg_attribute ca ON ca.attrelid = k.conrelid AND ca.attnum = u.child
                    JOIN pg_attribute pa ON pa.attrelid = k.confrelid AND pa.attnum = u.parent) x,
            LATERAL (SELECT EXISTS (SELECT FROM pg_constraint w
                    CROSS JOIN unnest(w.conkey, w.confkey) u (child, parent)
                    JOIN pg_attribute ca ON ca.attrelid = w.conrelid AND ca.attnum = u.child
                    JOIN pg_attribute pa ON pa.attrelid = w.confrelid AND pa.attnum = u.parent
                WHERE w.conrelid = k.conrelid AND w.confrelid = k.confrelid AND w.conkey @> k.conkey
                    AND w.confkey @> k.confkey AND ca.attname = c.by AND pa.attname = p.by)
                AS is_paired) w,
            LATERAL (SELECT c.write <> 'none' AND p.read <> 'all'
                    AND NOT (w.is_paired AND p.read = 'own' AND c.write = 'own') AS lacks_parents,
                p.write <> 'none' AND (p.deletes OR NOT x.is_on_key) AND c.read <> 'all'
                    AND NOT (w.is_paired AND c.read = 'own' AND p.write = 'own') AS lacks_children) l,
            LATERAL (SELECT 'foreign keys between split tables lack the split column, so a row can refer '
                        || 'to that of another branch' AS finding,
                    'At an office, add a foreign key that includes the split column. The old key may '
                        || 'stay beside it; give both the same ON DELETE action.' AS hint
                WHERE x.can_be_paired AND l.lacks_parents
                UNION ALL
                SELECT 'branches can write rows whose parents they cannot read',
                    'At an office, let branches read all rows of the referenced table. Or split both '
                        || 'tables with read => ''own'', if need be with "through".'
                WHERE NOT x.can_be_paired AND l.lacks_parents
                UNION ALL
                SELECT 'branches cannot read all rows whose parents they can delete or change',
                    'At an office, let branches read all rows of the referring table. Or split both '
                        || 'tables with read => ''own'', if need be with "through".'
                WHERE NOT (x.can_be_paired AND l.lacks_parents) AND l.lacks_children) f
        WHERE k.contype = 'f' AND k.conparentid = 0 AND (c.read, p.read) <> ('own', 'own')
        GROUP BY k.connamespace, f.finding, f.hint) q;
CREATE OR REPLACE VIEW converge_internal.finding_rows_unreadable AS
    SELECT 'rows_unreadable'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', d.relid::regclass) AS subject,
            CASE WHEN d.parts IS NULL THEN 'rows were lost to damage'
                ELSE format('pages of %s cannot be read', d.parts) END
                || ', so this node is not ready' AS finding,
            'Check the disks of this node. ' || CASE
                WHEN p.name IS NULL THEN 'It has no peer, so restore it from a backup.'
                WHEN d.is_metadata THEN 'Its replication metadata cannot be repaired: call '
                    || 'converge.leave_group(), and join again with an empty database.'
                WHEN b.node_name IS NOT NULL THEN 'Once an office has all that this branch has written, '
                    || 'replace it by a new branch with an empty database.'
                ELSE 'Then run this as a superuser, one statement at a time. It gives up what cannot be '
                    || 'read, and copies those rows from a peer. VACUUM FULL locks its table.' END AS hint,
            CASE WHEN p.name IS NOT NULL AND NOT d.is_metadata AND b.node_name IS NULL THEN concat(
                E'SET zero_damaged_pages = on;\nVACUUM FULL ' || d.parts
                    || E';\nRESET zero_damaged_pages;\n',
                format('SELECT converge.refill(%L, %L);', converge_internal.qualified(d.relid), p.name))
                END AS command
        FROM (SELECT d.relid, string_agg(converge_internal.qualified(c.oid), ', ' ORDER BY c.relkind DESC)
                    FILTER (WHERE c.oid IS NOT NULL) AS parts,
                bool_or(EXISTS (SELECT FROM pg_class o WHERE o.relnamespace = 'converge'::regnamespace
                    AND o.oid <> d.relid AND c.oid IN (o.oid, o.reltoastrelid))) AS is_metadata
                FROM converge.damage d JOIN pg_class t ON t.oid = d.relid
                    LEFT JOIN pg_class c ON c.relfilenode = d.index_file AND d.index_file <> 0
                WHERE d.kind = 'unreadable' GROUP BY d.relid) d
            LEFT JOIN converge_internal.peer_to_compare p ON true
            LEFT JOIN (converge.branch_values b JOIN converge.node n USING (node_name)) ON true) q;
CREATE VIEW converge_internal.finding_view_not_populated AS
    SELECT 'view_not_populated'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('materialized view %s', d.relid::regclass) AS subject,
            'its query has failed on this node, so it is not populated here' AS finding,
            'This command shows the error, or populates the view once the problem is corrected. Begin '
                || 'with views that read no other. Replication goes on meanwhile.' AS hint,
            format('REFRESH MATERIALIZED VIEW %s;', converge_internal.qualified(d.relid)) AS command
        FROM converge.damage d JOIN pg_class v ON (v.oid, v.relfilenode) = (d.relid, d.index_file)
        WHERE d.kind = 'empty view') q;
COMMENT ON VIEW converge_internal.finding_view_not_populated IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_view_not_populated TO PUBLIC;
CREATE OR REPLACE VIEW converge_internal.finding_function_not_in_path AS
    SELECT 'function_not_in_path'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT DISTINCT 'warn' AS level,
            format('table %s', u.relid::regclass) AS subject,
            format('function %s calls %I(), which is not in the search path of replicated changes',
                f.oid::regprocedure, called.proname) AS finding,
            'This command gives the calling function its own search path. If other roles can create '
                || 'objects in that schema, it is safer to schema-qualify the call instead.' AS hint,
            format('ALTER FUNCTION %s SET search_path = %s, pg_temp;',
                (pg_identify_object(f.tableoid, f.oid, 0)).identity,
                called.pronamespace::regnamespace) AS command
        FROM (SELECT tableoid, oid, conrelid FROM pg_constraint WHERE contype = 'c'
                UNION ALL SELECT 'pg_class'::regclass, indexrelid, indrelid FROM pg_index
                UNION ALL SELECT tableoid, oid, tgrelid FROM pg_trigger
                    WHERE tgenabled IN ('A', 'R') AND tgname !~ '^((~~|!)converge_|~branch(_children)?$)'
                UNION ALL SELECT d.tableoid, d.oid, adrelid FROM pg_attrdef d
                    JOIN pg_attribute ON (attrelid, attnum) = (adrelid, adnum) AND attgenerated <> '')
                u (classid, objid, relid)
            JOIN converge.replicated r USING (relid)
            JOIN pg_depend d USING (classid, objid)
            JOIN pg_proc f ON d.refclassid = 'pg_proc'::regclass AND f.oid = d.refobjid
            CROSS JOIN regexp_matches(f.prosrc,
                '(?<![.\w"])(?:(\w+)|"([^"]+)")\s*\(', 'g') m
            JOIN pg_proc called ON called.proname = COALESCE(lower(m[1]), m[2])::name
        WHERE NOT EXISTS (SELECT FROM unnest(f.proconfig) s WHERE starts_with(s, 'search_path='))
            AND NOT EXISTS (SELECT FROM pg_proc p WHERE p.proname = called.proname
                AND strpos(', ' || converge.owner_search_path(u.relid),
                    format(', %s, ', p.pronamespace::regnamespace)) > 0)
            AND called.pronamespace NOT IN ('converge'::regnamespace, 'converge_internal'::regnamespace)) q;
CREATE OR REPLACE VIEW converge_internal.finding_id_share_outside_range AS
    SELECT 'id_share_outside_range'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            CASE WHEN s.is_local THEN 'sequences' ELSE format('peer %s', s.node_name) END AS subject,
            format('%s can generate ids of another group: it has sequence offset %s of %s, but the '
                    || 'range is %s',
                CASE WHEN s.is_local THEN 'this node' ELSE 'peer' END, s.number, s.total, r.range)
                AS finding,
            CASE WHEN s.is_local THEN 'After this command, look for ids that also exist in another group.'
                ELSE format('Call converge.set_id_share_range(%L) on node "%s".', r.range,
                    s.node_name) END AS hint,
            CASE WHEN s.is_local THEN format('SELECT converge.set_id_share_range(%L);', r.range) END
                AS command
        FROM converge_internal.id_shares s,
            (SELECT COALESCE(o.first_share || '-' || o.last_share,
                    (SELECT max(f.about #>> '{settings,converge.id_share_range,0}')
                        FROM converge_internal.current_facts f)) AS range
                FROM converge.id_share_range() o) r,
            regexp_match(r.range, '^([0-9]{1,4})-([0-9]{1,4})$') AS m (bounds)
        WHERE s.number NOT BETWEEN m.bounds[1]::int4 AND m.bounds[2]::int4 OR s.total < m.bounds[2]::int4) q;
CREATE OR REPLACE VIEW converge_internal.finding_ids_reused AS
    SELECT 'ids_reused'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', l.relid::regclass) AS subject,
            format('%s because a restored, promoted or replaced node generated the same id again%s',
                converge_internal.counted(count(DISTINCT l.key), 'row was overwritten',
                    'rows were overwritten'),
                CASE WHEN has_table_privilege(l.relid, 'SELECT') AND NOT row_security_active(l.relid)
                    THEN ': ' || converge_internal.some_of(array_agg(DISTINCT l.key::text)) END) AS finding,
            'Bring back the lost rows with converge.restore(); see converge.losses. Raise '
                || 'converge.id_margin.' AS hint,
            NULL AS command
        FROM converge.conflict_log l
        WHERE l.conflict_type = 'insert_exists' AND NOT converge.vclock_le(l.local_clock, l.remote_clock)
            AND l.relid IN (SELECT c.relid FROM converge_internal.sequence_columns c WHERE c.in_key)
            AND NOT EXISTS (SELECT FROM converge_internal.lost_rows r
                WHERE r.relid = l.relid AND r.key = l.key AND r.acknowledged)
            AND EXISTS (SELECT FROM jsonb_object_keys(converge.vclock_to_jsonb(l.local_clock)) here,
                    jsonb_object_keys(converge.vclock_to_jsonb(l.remote_clock)) there
                WHERE here <> there AND (split_part(here, '~', 1) = split_part(there, '~', 1)
                    OR EXISTS (SELECT FROM converge.sequence_marks a JOIN converge.sequence_marks b
                            ON b.sequence = a.sequence AND b.share = a.share
                        WHERE a.replica_id = here AND b.replica_id = there AND a.kind = 'joined')
                    OR EXISTS (SELECT FROM converge.sequence_marks m, jsonb_each(l.key) k
                        WHERE m.replica_id IN (here, there) AND m.replica_id ~ '~'
                            AND m.kind IN ('drawn', 'reserved')
                            AND k.value BETWEEN SYMMETRIC to_jsonb(m.first) AND to_jsonb(m.last
                                + sign(m.last::numeric) * current_setting('converge.id_margin')::int4))))
        GROUP BY l.relid) q;
CREATE OR REPLACE VIEW converge_internal.finding_key_pending AS
    SELECT 'key_pending'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', t."table") AS subject,
            'table has a primary key, but is still replicated without a key' AS finding,
            'Run this command on one node, when all nodes have the primary key and are in sync.' AS hint,
            format('SELECT converge.change_key(%L);', converge_internal.qualified(t."table")) AS command
        FROM converge.tables t
        WHERE t.keyless AND EXISTS (SELECT FROM pg_index i
            WHERE i.indrelid = t."table" AND i.indisprimary AND i.indimmediate AND i.indisvalid
                AND NOT i.indisexclusion AND NOT EXISTS (SELECT FROM pg_attribute a
                    WHERE a.attrelid = i.indrelid AND a.attgenerated <> ''
                        AND a.attnum = ANY ((i.indkey::int2[])[0:i.indnkeyatts - 1])))) q;
CREATE OR REPLACE VIEW converge_internal.finding_key_changing AS
    SELECT 'key_changing'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE n.state WHEN 'unreachable' THEN 'fail' ELSE 'warn' END AS level,
            format('table %s', h.relid::regclass) AS subject,
            format('writers wait while node "%s" is changing the table''s key', n.node_name) AS finding,
            CASE n.state WHEN 'unreachable'
                THEN 'Start that node, or call converge.forget_peer() if it is permanently lost.'
                ELSE 'Wait for the migration on that node, or cancel it.' END AS hint,
            NULL AS command
        FROM (SELECT DISTINCT k.relid FROM converge.key_holds k WHERE k.relid <> 0 AND k.stamp > 0) h
            JOIN converge.nodes n ON n.node_name = converge_internal.key_holder(h.relid)) q;
CREATE OR REPLACE VIEW converge_internal.finding_data_lost AS
    SELECT 'data_lost'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', COALESCE(string_agg(l.dropped, ', '), l.relid::regclass::text)) AS subject,
            format('%s: %s', CASE WHEN bool_and(l.kind = 'overlapped')
                    THEN 'concurrent edits were merged, and need a review'
                    ELSE 'conflicts have probably lost data' END, string_agg(concat(
                    CASE WHEN l.kind = 'strategy_changed' THEN 'at least ' END,
                    converge_internal.counted(l.rows, 'row', 'rows'), ' ', COALESCE(k.text, l.kind),
                    ' (' || converge_internal.some_of(l.columns) || ')',
                    CASE l.kind WHEN 'revived' THEN ' (perhaps without the rows of ' || (
                        SELECT converge_internal.some_of(array_agg(DISTINCT f.conrelid::regclass::text))
                        FROM pg_constraint f
                        WHERE f.confrelid = l.relid AND f.contype = 'f' AND f.conparentid = 0)
                        || ' that referred to it)' END), ', ' ORDER BY l.kind, l.is_merged)) AS finding,
            CASE WHEN p.proven ~ '^SELECT converge.restore'
                    THEN 'The sequences of two nodes have generated the same keys. This command inserts '
                        || 'the replaced rows again, with new keys.'
                WHEN p.proven IS NOT NULL OR max(l.dropped) IS NOT NULL
                    THEN concat_ws(' ', 'This command lists the losses and marks them as reviewed, which '
                            || 'ends the warning. Its second argument is the id of the latest loss, so any '
                            || 'newer loss will still be reported. The losses remain in converge.losses.',
                        string_agg(DISTINCT k.remedy, ' '), 'To avoid such losses, choose:' || p.lines)
                ELSE concat_ws(' ', CASE WHEN bool_and(l.kind = 'overlapped')
                        THEN 'This query shows the merged values.'
                        ELSE 'This query shows what was lost, and what was kept in its place.' END,
                    string_agg(DISTINCT k.remedy, ' '),
                    COALESCE('If this table also has a finding about a number that may be wrong, resolve '
                            || 'that finding first. Then choose:' || p.lines,
                        'The table''s owner can end this warning with converge.acknowledge().'))
                END AS hint,
            COALESCE(p.proven, format(CASE WHEN max(l.dropped) IS NOT NULL
                    THEN 'SELECT * FROM converge.acknowledge(%L, %s);'
                    ELSE 'SELECT kind, key, column_name, lost, kept FROM converge.losses '
                        || 'WHERE "table" = %L::regclass AND NOT acknowledged;' END,
                converge_internal.qualified(l.relid), max(l.last))) AS command
        FROM (SELECT relid, kind, max(id) AS last, count(DISTINCT COALESCE(key, kept, lost)) AS rows,
                    array_agg(DISTINCT quote_ident(column_name)) FILTER (WHERE column_name IS NOT NULL)
                        AS columns, string_agg(DISTINCT dropped_table, ', ') AS dropped,
                    kind = 'overwritten' AND (relid, column_name) IN (
                        SELECT "table", column_name FROM converge.strategies
                        WHERE strategy IN ('set', 'jsonb_merge', 'list', 'text')) AS is_merged
                FROM converge.loss_log
                WHERE NOT acknowledged AND kind <> 'counted_twice'
                    AND (kind <> 'unrecovered' OR key IS NOT NULL OR lost_by IS NOT NULL)
                    AND (column_name IS NULL OR kind = 'strategy_changed'
                    OR (relid, column_name) NOT IN (
                    SELECT relid, column_name FROM converge_internal.raised_numbers
                    WHERE seems_to_count AND NOT has_strategy
                    UNION ALL
                    SELECT "table", column_name FROM converge.strategies WHERE strategy = 'lww'))
                GROUP BY relid, kind, is_merged) l
            LEFT JOIN (VALUES
                ('overwritten', 'with an overwritten value',
                    'To get an overwritten value back, write it again with UPDATE.'),
                ('merged', 'with an overwritten value',
                    'Where a text, list, set or document was merged, compare the lost value with the '
                        || 'present one, and make only the missing change again. Saving the lost value '
                        || 'whole would undo the changes of other nodes.'),
                ('overlapped', 'with edits that may not fit together',
                    'Where edits have overlapped, "lost" is the value of one node before the merge, and '
                        || '"kept" is the merged one. Read that, and correct it if it is wrong.'),
                ('miscounted', 'with two changes that count as one',
                    'Correct a wrong count with UPDATE.'),
                ('number_reused', 'from which two nodes took the same number',
                    'If two rows now have the same number, give one of them a new number.'),
                ('out_of_range', 'with a sum beyond the limit of its column',
                    'Such a column shows its limit, but later changes still count from the sum. '
                        || 'converge.reset() starts it over at zero.'),
                ('below_zero', 'with a count that concurrent changes have made negative',
                    'If two nodes have each set a counter to zero, correct it with UPDATE, and use '
                        || 'converge.reset() in future. If it may be negative, give it a lower limit '
                        || 'with CHECK.'),
                ('replaced', 'replaced by another insert of the same key',
                    'converge.restore() inserts a lost row again.'),
                ('deleted', 'deleted while being written',
                    'converge.restore() inserts a lost row again. If the row exists again, repeat the '
                        || 'lost change with UPDATE.'),
                ('moved', 'whose move to another key has crossed a write, or was lost in a restore',
                    'Such a row must not be restored, since it would exist twice. converge.choices() at an '
                        || 'office finds it, and prints the statements that repeat a lost write, or move '
                        || 'a row after its parent.'),
                ('revived', 'brought back after a delete',
                    'If a row should have stayed deleted, delete it again.'),
                ('doubled', 'deleted on two nodes and inserted again, perhaps twice',
                    'If a row now exists twice, delete one copy.'),
                ('united', 'removed by converge.unite()',
                    'converge.undo_unite() separates rows that were merged by mistake.'),
                ('damaged', 'damaged on this node, and taken from other nodes',
                    'Damage means that a disk or its file system has failed, so check them.'),
                ('duplicate', 'deleted in quarantine, with the row that had the same unique value',
                    'converge.restore() inserts a lost row again.'),
                ('strategy_changed', 'with a value that a new strategy has changed',
                    'A change of strategy lists only its first rows. To get all values back, set the '
                        || 'former strategy again before the rows are updated.'),
                ('refused', 'that a branch has written or removed without the right to do so',
                    'Repeat such a write or repair at an office, if it is still wanted.'),
                ('unrecovered', 'that a restored office has lost, and that no branch could hand in',
                    'This may be the last copy of such a row. Write it again at an office.'),
                ('repaired', 'written at this branch while changes were not captured',
                    'Repeat such a write, if it is still wanted.'),
                ('quarantined', 'in quarantine when the dump was taken',
                    'converge.restore() inserts a lost row again.'),
                ('set_aside', 'with a change that was set aside when the dump was taken',
                    'converge.restore() repeats an insert that was set aside. Repeat an update by hand, '
                        || 'and likewise a delete, for which "lost" is null.'),
                ('column_dropped', 'with a value for a dropped column',
                    'If you need data of a dropped column or table, copy it from converge.losses.'),
                ('table_dropped', 'written while the table was dropped',
                    'If you need data of a dropped column or table, copy it from converge.losses.')
                ) k (kind, text, remedy) ON k.kind = CASE WHEN l.is_merged THEN 'merged' ELSE l.kind END
            JOIN (SELECT t.relid, c.proven, c.lines
                FROM (SELECT DISTINCT relid FROM converge.loss_log WHERE NOT acknowledged) t,
                    converge_internal.printed_choices(t.relid, 'data_lost') c OFFSET 0) p USING (relid)
        WHERE l.dropped IS NOT NULL OR l.relid IN (SELECT c.oid FROM pg_class c)
        GROUP BY l.relid, p.proven, p.lines) q;
CREATE VIEW converge_internal.finding_counted_twice AS
    SELECT 'counted_twice'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', l.relid::regclass) AS subject,
            format('several nodes have inserted the same key, and their initial counts were added up: '
                    || '%s (%s)', converge_internal.counted(count(DISTINCT l.key), 'row', 'rows'),
                converge_internal.some_of(array_agg(DISTINCT quote_ident(l.column_name)))) AS finding,
            'This command takes back the counts of all inserts but the first, and keeps later changes. '
                || 'converge.losses lists those counts. If they should add up, or if the row is gone or '
                || 'you have corrected it yourself, end this warning with converge.acknowledge() instead. '
                || 'Correct a row yourself if the command leaves it. '
                || 'Inserts with ON CONFLICT DO UPDATE add up without a warning.' AS hint,
            format('SELECT converge.count_once(%L);', converge_internal.qualified(l.relid)) AS command
        FROM converge.loss_log l
        WHERE NOT l.acknowledged AND l.kind = 'counted_twice' AND l.relid IN (SELECT c.oid FROM pg_class c)
        GROUP BY l.relid) q;
COMMENT ON VIEW converge_internal.finding_counted_twice IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_counted_twice TO PUBLIC;
CREATE VIEW converge_internal.finding_writes_unrecovered AS
    SELECT 'writes_unrecovered'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', l.relid::regclass) AS subject,
            format('table has rows that no branch holds, so their writes between %s and %s are lost',
                min((l.lost ->> 'from')::timestamptz), max((l.lost ->> 'until')::timestamptz)) AS finding,
            'This node was restored, and there may have been no such write. Enter those again that there '
                || 'were, and repeat the backfills of lost migrations for these rows. converge.losses has '
                || 'the values that those have dropped. Then end this warning with '
                || 'converge.acknowledge().' AS hint,
            NULL AS command
        FROM converge.loss_log l
        WHERE NOT l.acknowledged AND l.kind = 'unrecovered' AND l.key IS NULL AND l.lost_by IS NULL
            AND l.relid IN (SELECT c.oid FROM pg_class c)
        GROUP BY l.relid) q;
COMMENT ON VIEW converge_internal.finding_writes_unrecovered IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_writes_unrecovered TO PUBLIC;
CREATE VIEW converge_internal.finding_losses_dropped AS
    SELECT 'losses_dropped'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', COALESCE(max(d.dropped_table), d.relid::regclass::text)) AS subject,
            format('%s deleted at converge.conflict_limit (%s)',
                converge_internal.counted(sum(d.losses)::int8, 'unreviewed loss was',
                    'unreviewed losses were'),
                converge_internal.some_of(array_agg(DISTINCT d.subject))) AS finding,
            'Another node may still list them in converge.losses. To keep more in future, raise the limit. '
                || 'converge.acknowledge() ends this warning, and marks the table''s other losses as '
                || 'reviewed.' AS hint,
            NULL AS command
        FROM converge.dropped_losses d
        WHERE d.dropped_table IS NOT NULL OR d.relid IN (SELECT c.oid FROM pg_class c)
        GROUP BY d.relid) q;
COMMENT ON VIEW converge_internal.finding_losses_dropped IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_losses_dropped TO PUBLIC;
CREATE OR REPLACE VIEW converge_internal.finding_rights_stranded AS
    SELECT 'rights_stranded'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', s."table") AS subject,
            format('in %s, "%s" holds rights of column "%s", and no node can spend them',
                converge_internal.counted(s.rows, 'row', 'rows'), s.replica, s.column_name) AS finding,
            CASE WHEN s.heir IS NULL
                THEN 'No node of the group has that name. Unless one is going to join, run this, on one '
                    || 'node only.'
                ELSE format('They pass to node "%s" once it has heard from all other nodes. If a node is '
                    || 'lost for good, call converge.forget_peer() for it.', s.heir)
                END AS hint,
            CASE WHEN s.heir IS NULL
                THEN format('UPDATE %1$s SET %2$I = converge.take_rights(%2$I, %3$L) WHERE EXISTS '
                    || '(SELECT FROM converge.rights(%2$I) r WHERE r.replica = %3$L AND r.amount > 0);',
                    s."table", s.column_name, s.replica) END AS command
        FROM converge_internal.stranded_rights() s) q;
CREATE OR REPLACE VIEW converge_internal.finding_rows_orphaned AS
    SELECT 'rows_orphaned'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', o."table") AS subject,
            format('rows violate foreign key "%s": their parent is not in table %s',
                o.foreign_key, o.parent) AS finding,
            'This query lists the orphans, and says whether each parent row is quarantined or missing. '
                || 'Repair a quarantined parent like any other quarantined row. A missing parent has '
                || 'usually been deleted on one node while another node added a child row.'
                || CASE WHEN EXISTS (SELECT FROM converge.branch_values b WHERE b.ordered_at <> 0)
                    THEN ' But if an office was restored, the parent may be newer than its backup. Then '
                        || 'insert it at an office again, with its old key.' ELSE '' END
                || COALESCE(' Choose:' || p.lines, ' The table''s owner can bring the parent back with '
                    || 'converge.restore(), or delete the orphans.') AS hint,
            format('SELECT * FROM converge.orphans(%L);', converge_internal.qualified(o."table")) AS command
        FROM (SELECT DISTINCT * FROM converge_internal.tables_with_orphans()) o,
            converge_internal.printed_choices(o."table", 'rows_orphaned', o.foreign_key) p) q;
CREATE VIEW converge_internal.finding_foreign_key_unexamined AS
    SELECT 'foreign_key_unexamined'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN u.obstacle IN ('failed', 'overdue') THEN 'warn' ELSE 'ok' END AS level,
            format('table %s', u."table") AS subject,
            format('foreign key "%s" %s', u.foreign_key, CASE u.obstacle
                WHEN 'failed' THEN format('could not be examined for orphans (SQLSTATE %s)', u.error_code)
                WHEN 'locked' THEN 'was not examined for orphans, because a table is locked'
                WHEN 'pending' THEN 'is yet to be examined for orphans'
                ELSE format('was last examined for orphans at %s', date_trunc('second', u.searched_at))
                END) AS finding,
            CASE u.obstacle
                WHEN 'failed' THEN 'This query shows the error. The table''s owner must be able to read '
                    || 'all rows of both tables.'
                WHEN 'locked' THEN 'This query waits for the lock, and lists any orphans.'
                WHEN 'no index' THEN 'The tables are large, so they are read only now and then. With an '
                    || 'index on the foreign key, the orphans of a replicated parent are found sooner. '
                    || 'This query lists any orphans now.'
                ELSE 'The tables are large, so a background worker reads them. It needs a free slot of '
                    || 'max_worker_processes. This query lists any orphans now.' END AS hint,
            format('SELECT * FROM converge.orphans(%L);', converge_internal.qualified(u."table")) AS command
        FROM (SELECT "table", foreign_key, obstacle, error_code, min(searched_at) AS searched_at
            FROM converge_internal.unexamined_keys() GROUP BY 1, 2, 3, 4) u) q;
COMMENT ON VIEW converge_internal.finding_foreign_key_unexamined IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_foreign_key_unexamined TO PUBLIC;
CREATE VIEW converge_internal.finding_node_too_old AS
    SELECT 'node_too_old'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('node %s', o.node_name) AS subject,
            format('node "%s" runs pg_converge %s, but this node needs %s or later', o.node_name,
                o.version, o.needed) AS finding,
            'Upgrade that node, and run ALTER EXTENSION pg_converge UPDATE on it. '
                || 'Its unsent changes are kept.' AS hint,
            NULL AS command
        FROM converge_internal.outdated_nodes() o) q;
COMMENT ON VIEW converge_internal.finding_node_too_old IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_node_too_old TO PUBLIC;
CREATE OR REPLACE VIEW converge_internal.finding_version_differs AS
    SELECT 'version_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('node %s', v.node_name) AS subject,
            format('node runs pg_converge %s, but this node runs %s', r.version, x.extversion) AS finding,
            'Upgrade all nodes to the same version, one at a time. '
                || 'New features stay off until then.' AS hint,
            NULL AS command
        FROM converge.member_versions v
            JOIN converge.members m ON m.node_name = v.node_name AND NOT m.forgotten
            JOIN pg_extension x ON x.extname = 'pg_converge',
            LATERAL (SELECT concat_ws('.', v.release / 1000000, v.release / 1000 % 1000, v.release % 1000)
                AS version) r
        WHERE v.heard_at > 1 AND r.version <> substring(x.extversion, '^\d+\.\d+\.\d+')
            AND v.node_name NOT IN (SELECT o.node_name FROM converge_internal.outdated_nodes() o)) q;
CREATE OR REPLACE VIEW converge_internal.finding AS SELECT * FROM (VALUES
    ('converge_internal.finding_auto_join_unfinished', NULL),
    ('converge_internal.finding_auto_join_lists_no_member', NULL),
    ('converge_internal.finding_auto_join_option_unmet', NULL),
    ('converge_internal.finding_branch_undeclared', NULL),
    ('converge_internal.finding_branch_call_refused', 'converge.branch_values'),
    ('converge_internal.finding_branch_ahead', 'converge.branch_values'),
    ('converge_internal.finding_branch_outdated', 'converge.branch_values'),
    ('converge_internal.finding_recovery_waiting', 'converge.recoveries'),
    ('converge_internal.finding_branch_has_lost_commands', 'converge.branch_values'),
    ('converge_internal.finding_branch_rows_without_states', 'converge.branch_values'),
    ('converge_internal.finding_branch_write_refused', 'converge.branch_values'),
    ('converge_internal.finding_branch_table_unset', 'converge.branch_values'),
    ('converge_internal.finding_branch_value_unfit', 'converge.branch_values'),
    ('converge_internal.finding_branch_copying', 'converge.stale_tables'),
    ('converge_internal.finding_branch_differs', 'converge.branch_values'),
    ('converge_internal.finding_branch_has_losses', 'converge.branch_values'),
    ('converge_internal.finding_branch_foreign_key', 'converge.branch_access'),
    ('converge_internal.finding_ddl_failed', 'converge.command_results WHERE error IS NOT NULL'),
    ('converge_internal.finding_migration_conflict', NULL),
    ('converge_internal.finding_ddl_pending', 'converge.pending_commands'),
    ('converge_internal.finding_migration_rows_twice', 'converge.conflict_log'),
    ('converge_internal.finding_migration_waiting', NULL),
    ('converge_internal.finding_migration_holding', NULL),
    ('converge_internal.finding_rows_outvoted', 'converge.damage'),
    ('converge_internal.finding_index_damaged', 'converge.damage'),
    ('converge_internal.finding_rows_unreadable', 'converge.damage'),
    ('converge_internal.finding_comparison_failed', 'converge.comparisons WHERE last_error IS NOT NULL'),
    ('converge_internal.finding_view_refreshed_late', 'converge.damage'),
    ('converge_internal.finding_view_not_populated', 'converge.damage'),
    ('converge_internal.finding_database_differs', NULL),
    ('converge_internal.finding_extension_rows_differ', NULL),
    ('converge_internal.finding_user_mapping_differs', NULL),
    ('converge_internal.finding_function_not_in_path', NULL),
    ('converge_internal.finding_ids_not_divided', 'converge_internal.suspect_sequences'),
    ('converge_internal.finding_peer_ids_not_divided', 'converge.peer_facts WHERE about #>> ''{numbers,0}'' IS NULL'),
    ('converge_internal.finding_id_shares_overlap', 'converge_internal.id_shares WHERE NOT is_valid'),
    ('converge_internal.finding_id_share_outside_range', NULL),
    ('converge_internal.finding_ids_collided', 'converge.conflict_log'),
    ('converge_internal.finding_ids_reused', 'converge.conflict_log'),
    ('converge_internal.finding_sequence_values_reused', NULL),
    ('converge_internal.finding_sequence_differs', NULL),
    ('converge_internal.finding_ids_running_out', NULL),
    ('converge_internal.finding_key_pending', NULL),
    ('converge_internal.finding_key_changing', 'converge.key_holds'),
    ('converge_internal.finding_key_change_missed', 'converge.command_results WHERE error IS NOT NULL'),
    ('converge_internal.finding_log_nearly_full', NULL),
    ('converge_internal.finding_log_expires', NULL),
    ('converge_internal.finding_replica_ids_low', NULL),
    ('converge_internal.finding_link_failed', NULL),
    ('converge_internal.finding_login_refused', NULL),
    ('converge_internal.finding_apply_failed', NULL),
    ('converge_internal.finding_apply_bound', NULL),
    ('converge_internal.finding_link_paused', NULL),
    ('converge_internal.finding_link_one_way', NULL),
    ('converge_internal.finding_clock_skew', NULL),
    ('converge_internal.finding_entry_stuck', NULL),
    ('converge_internal.finding_resync_running', NULL),
    ('converge_internal.finding_resync_failed', NULL),
    ('converge_internal.finding_migration_wrote_twice', NULL),
    ('converge_internal.finding_writes_stayed_local', 'converge.local_writes'),
    ('converge_internal.finding_triggers_outdated', NULL),
    ('converge_internal.finding_data_lost', 'converge.loss_log WHERE NOT acknowledged'),
    ('converge_internal.finding_counted_twice', 'converge.loss_log WHERE NOT acknowledged'),
    ('converge_internal.finding_writes_unrecovered', 'converge.loss_log WHERE NOT acknowledged'),
    ('converge_internal.finding_number_lost', 'converge.loss_log WHERE NOT acknowledged'),
    ('converge_internal.finding_losses_dropped', 'converge.dropped_losses'),
    ('converge_internal.finding_erasure_incomplete', 'converge.command_results WHERE error IS NOT NULL'),
    ('converge_internal.finding_creation_unfinished', NULL),
    ('converge_internal.finding_join_unfinished', NULL),
    ('converge_internal.finding_node_left', NULL),
    ('converge_internal.finding_peer_removed', NULL),
    ('converge_internal.finding_node_duplicated', NULL),
    ('converge_internal.finding_group_duplicated', NULL),
    ('converge_internal.finding_node_name_unknown', NULL),
    ('converge_internal.finding_subscription_missing', 'converge.subscribed_copies'),
    ('converge_internal.finding_subscription_disabled', 'converge.subscribed_copies'),
    ('converge_internal.finding_subscription_stuck', 'converge.subscribed_copies'),
    ('converge_internal.finding_subscription_loading', 'converge.subscribed_copies'),
    ('converge_internal.finding_peer_subscription_failed', NULL),
    ('converge_internal.finding_copy_may_be_stale', 'converge.subscribed_copies'),
    ('converge_internal.finding_copy_writable', 'converge.subscribed_copies'),
    ('converge_internal.finding_rights_stranded', NULL),
    ('converge_internal.finding_rows_quarantined', NULL),
    ('converge_internal.finding_rows_differ', NULL),
    ('converge_internal.finding_rows_orphaned', NULL),
    ('converge_internal.finding_foreign_key_unexamined', NULL),
    ('converge_internal.finding_changes_quarantined', NULL),
    ('converge_internal.finding_exchange_off', NULL),
    ('converge_internal.finding_setting_rejected', NULL),
    ('converge_internal.finding_ready_off', NULL),
    ('converge_internal.finding_durability_off', NULL),
    ('converge_internal.finding_replica_role_default', NULL),
    ('converge_internal.finding_worker_slots_exhausted', NULL),
    ('converge_internal.finding_setting_differs', NULL),
    ('converge_internal.finding_move_unfinished', NULL),
    ('converge_internal.finding_shard_unreachable', NULL),
    ('converge_internal.finding_shard_without_host', NULL),
    ('converge_internal.finding_buckets_disputed', NULL),
    ('converge_internal.finding_shard_table_differs', NULL),
    ('converge_internal.finding_shard_ids_collide', NULL),
    ('converge_internal.finding_shard_unguarded', '(SELECT FROM converge.shards UNION ALL SELECT FROM pg_foreign_server) s'),
    ('converge_internal.finding_shard_hosts_incomplete', NULL),
    ('converge_internal.finding_router_missing', '(SELECT FROM converge.shards UNION ALL SELECT FROM pg_foreign_server) s'),
    ('converge_internal.finding_router_outdated', '(SELECT FROM converge.shards UNION ALL SELECT FROM pg_foreign_server) s'),
    ('converge_internal.finding_router_password_missing', '(SELECT FROM converge.shards UNION ALL SELECT FROM pg_foreign_server) s'),
    ('converge_internal.finding_triggers_disabled', NULL),
    ('converge_internal.finding_subscription_not_captured', NULL),
    ('converge_internal.finding_table_missing_on_peer', NULL),
    ('converge_internal.finding_table_missing_here', NULL),
    ('converge_internal.finding_table_local', NULL),
    ('converge_internal.finding_future_tables_local', NULL),
    ('converge_internal.finding_definition_differs', NULL),
    ('converge_internal.finding_copy_sent', 'converge.unchecked_tables WHERE peer IS NOT NULL'),
    ('converge_internal.finding_extension_outdated', NULL),
    ('converge_internal.finding_node_too_old', NULL),
    ('converge_internal.finding_version_differs', NULL)) v (name, needs);
DO $$
BEGIN
    EXECUTE pg_catalog.current_setting('converge_script.default_privileges');
END
$$;
SET LOCAL search_path = pg_catalog, pg_temp;

DROP FUNCTION converge.value_eq_support(internal);
DROP FUNCTION converge_internal.horizons_for_dump();
DROP FUNCTION converge_internal.former_table_access(regclass);

-- The operators = and <> now ignore states.  Rebuild the indexes whose expressions use them.
DO $$
DECLARE
    index pg_catalog.regclass;
BEGIN
    FOR index IN
        SELECT DISTINCT i.indexrelid
        FROM pg_catalog.pg_proc p
            JOIN pg_catalog.pg_operator o ON o.oprcode = p.oid
            JOIN pg_catalog.pg_depend d
                ON (d.refclassid, d.refobjid) IN ((o.tableoid, o.oid), (p.tableoid, p.oid))
            JOIN pg_catalog.pg_class c ON (c.tableoid, c.oid) = (d.classid, d.objid)
            JOIN pg_catalog.pg_index i ON i.indexrelid = c.oid
        WHERE p.pronamespace = 'converge'::pg_catalog.regnamespace
            AND p.prosrc ~ '^reading_(eq|ne)$'
            AND c.relkind = 'i' AND c.relpersistence <> 't' AND i.indisvalid
    LOOP
        EXECUTE pg_catalog.format('REINDEX INDEX %s', index);
    END LOOP;
END
$$;
