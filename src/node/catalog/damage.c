/*-------------------------------------------------------------------------
 *
 * damage.c
 *	  What has been found damaged on this node, and not mended yet: the table converge.damage.
 *
 * damage.h describes the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/damage.h"
#include "node/sql/sql.h"

static const char *const kind_names[] = {
	[CVG_DAMAGE_OUTVOTED] = "outvoted",
	[CVG_DAMAGE_INDEX] = "index",
	[CVG_DAMAGE_UNREADABLE] = "unreadable",
	[CVG_DAMAGE_LATE_VIEW] = "late view",
	[CVG_DAMAGE_EMPTY_VIEW] = "empty view"
};

void
cvg_damage_record(Oid relid, CvgDamageKind kind, Oid part, int64 outvoted)
{
	cvg_trusted_sql("WITH f (file) AS (SELECT COALESCE(pg_relation_filenode($3), 0)),"
					" old AS (DELETE FROM converge.damage USING f"
					"   WHERE (relid, kind, index_file) = ($1, $2, file))"
					" INSERT INTO converge.damage SELECT $1, file, $4, $2 FROM f", "osol",
					relid, kind_names[kind], part, outvoted);
}

void
cvg_damage_forget(Oid relid, CvgDamageKind kind)
{
	cvg_trusted_sql("DELETE FROM converge.damage WHERE relid = $1 AND kind = $2", "os", relid,
					kind_names[kind]);
}

bool
cvg_has_damage(Oid relid, CvgDamageKind kind)
{
	return cvg_trusted_sql("SELECT FROM converge.damage WHERE $1 IN (relid, 0) AND kind = $2"
						" AND relid IN (SELECT oid FROM pg_class)", "os", relid,
						kind_names[kind]) > 0;
}

List *
cvg_damaged_indexes(Oid relid)
{
	List	   *indexes = NIL;

	if (!cvg_has_damage(relid, CVG_DAMAGE_INDEX))
		return NIL;
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT c.oid FROM converge.damage d JOIN pg_class c"
								 " ON c.relfilenode = d.index_file AND c.relkind = 'i'"
								 " WHERE d.relid = $1 AND d.kind = 'index'", "o", relid))
		indexes = lappend_oid(indexes, atooid(row[0]));
	return indexes;
}

void
cvg_damage_prune(List *tables)
{
	cvg_trusted_sql("DELETE FROM converge.damage WHERE kind NOT LIKE '% view' "
					"AND relid <> ALL ($1) OR kind IN ('index', 'late view', 'empty view')"
					"   AND index_file NOT IN (SELECT relfilenode FROM pg_class)", "O", tables);
}
