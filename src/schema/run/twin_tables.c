/*-------------------------------------------------------------------------
 *
 * twin_tables.c
 *	  Reporting the tables that two disconnected nodes have each created and filled.
 *
 * Both sides of a split network may sign up a tenant, or make a copy with CREATE TABLE AS.  If they
 * choose the same name and definition, the commands are twins, and one table gets the rows of both.
 * Rows with equal keys then merge without any sign, so we log a conflict for the table itself.  The
 * finding migration_rows_twice reads it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_authid.h"
#include "node/catalog/conflictlog.h"
#include "node/catalog/replicated.h"
#include "node/catalog/tool_tables.h"
#include "schema/notes/object_names.h"
#include "schema/run/twin_tables.h"
#include "storage/log/xactlog.h"
#include "storage/rights/as_owner.h"

/* Has a migration created the table that has this OID here? */
static bool
creates(const CvgMigration *migration, Oid relid)
{
	for (int i = 0; i < migration->nsteps; i++)
	{
		const CvgStep *step = &migration->steps[i];

		for (const CvgTouch *touch = step->touches; touch < step->touches + step->ntouches; touch++)
		{
			if (touch->kind == CVG_MAKES && touch->thing.part[0] == '\0' &&
				cvg_thing_table(touch->thing) == relid)
				return true;
		}
	}
	return false;
}

/* Has a migration of another origin than the record's created the table, and filled it too? */
static bool
is_filled_elsewhere(const CvgRecord *record, const CvgInsertedRows *rows, Oid relid)
{
	foreach_ptr(CvgRecord, other, cvg_records_inserting(rows))
	{
		if (!cvg_slice_eq(other->migration.origin, record->migration.origin) &&
			creates(&other->migration, relid))
			return true;
	}
	return false;
}

void
cvg_report_twin_tables(const CvgRecord *record)
{
	List	   *reported = NIL;

	foreach_ptr(CvgInsertedRows, rows, record->inserted)
	{
		Oid			relid = cvg_relation_named(rows->schema, rows->table);
		CvgAsOwner	outer;

		if (!OidIsValid(relid) || list_member_oid(reported, relid) ||
			cvg_is_migration_table(relid) || !creates(&record->migration, relid) ||
			!is_filled_elsewhere(record, rows, relid))
			continue;
		reported = lappend_oid(reported, relid);
		outer = cvg_as_role(BOOTSTRAP_SUPERUSERID);
		cvg_conflict_log(&(CvgConflict) {
			relid, CVG_CT_CREATED_TWICE, CVG_CD_MERGE, record->migration.origin
		});
		cvg_as_owner_end(&outer);
	}
}
