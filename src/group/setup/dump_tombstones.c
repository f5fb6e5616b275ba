/*-------------------------------------------------------------------------
 *
 * dump_tombstones.c
 *	  The tombstones in the dump of a chain.
 *
 * A shop that was closed while the office deleted a row still has that row.  Without the tombstone,
 * it would take the row for one that the restored office has lost, and hand it in.  So a dump has
 * the keys and bare states of the tombstones in the tables that branches read.  As with losses, it
 * gets them only if it has all rows of the table, and its role may see former values.  It gets none
 * of an erased row, which a branch recognizes by the note of the erasure (group/branch/fates.c).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "catalog/namespace.h"
#include "funcapi.h"
#include "group/setup/dump_scope.h"
#include "group/setup/dump_tombstones.h"
#include "node/backend/result_rows.h"
#include "node/backend/varlena.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/catalog/terms.h"
#include "node/sql/sql.h"
#include "schema/notes/erased_row.h"
#include "storage/rows/lookup.h"
#include "storage/table/relcache.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/rls.h"
#include "utils/snapmgr.h"

/* Add the tombstones of a table to the result of a call. */
static void
put_tombstones(FunctionCallInfo fcinfo, Oid rootid, MemoryContext row_mcxt)
{
	HTAB	   *erased = cvg_erased_keys(rootid);
	CvgShelfScan scan;

	cvg_shelf_begin(&scan, CVG_TOMBSTONES, rootid, PG_INT64_MIN, PG_INT64_MAX, GetActiveSnapshot());
	while (cvg_shelf_next(&scan))
	{
		MemoryContext old = MemoryContextSwitchTo(row_mcxt);
		CvgBuf		bare = cvg_new_buf();
		CvgShelved	row;
		int64		keyhash;

		CHECK_FOR_INTERRUPTS();
		(void) cvg_shelf_relid_and_hash(&scan, &keyhash);
		cvg_shelf_row(&scan, &row);
		cvg_rowstate_bare(row.state, &bare);
		if (erased == NULL ||
			cvg_erased_at(erased, keyhash) < cvg_rowstate_last_dot(row.state).stamp)
			cvg_put_row(fcinfo, cvg_col(ObjectIdGetDatum(rootid)),
						cvg_col_pointer(cvg_varlena_copy(row.key)),
						cvg_col_pointer(cvg_varlena_copy(cvg_buf_slice(&bare))));
		MemoryContextSwitchTo(old);
		MemoryContextReset(row_mcxt);
	}
	cvg_shelf_end(&scan);
}

/* Warn if row security applies to this user in a table that branches read. */
static void
warn_of_row_security(void)
{
	foreach_oid(root, cvg_registered_tables())
	{
		if (cvg_table_access(root).read == CVG_REACH_NONE ||
			get_rel_namespace(root) == get_namespace_oid(CVG_SCHEMA, false))
			continue;
		foreach_oid(relid, cvg_table_tree(root, NoLock))
		{
			if (get_rel_relkind(relid) != RELKIND_RELATION ||
				check_enable_rls(relid, InvalidOid, true) != RLS_ENABLED)
				continue;
			ereport(WARNING,
					(errmsg("this dump may not be enough to restore the office of branches"),
					 errdetail("Row security applies to table %s, so its rows or their row states "
							   "may be missing.", cvg_qualified_name(relid)),
					 errhint("Dump as a superuser, or as a role with BYPASSRLS.")));
			return;
		}
	}
}

/* converge_internal.tombstones_to_dump(): return the rows of converge.dumped_tombstones. */
CVG_FUNCTION(tombstones_to_dump)
{
	MemoryContext row_mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge dumped row",
												   ALLOCSET_DEFAULT_SIZES);
	bool		is_known;

	InitMaterializedSRF(fcinfo, 0);
	if (cvg_branches() != NIL && cvg_own_branch() == NULL)
		warn_of_row_security();
	foreach_oid(relid, cvg_dumped_tables(&is_known))
	{
		if (cvg_dumps_tombstones(relid) && cvg_dumper_reads(relid) && cvg_dumper_sees_past(relid))
			put_tombstones(fcinfo, relid, row_mcxt);
	}
	return (Datum) 0;
}

/* Store a tombstone, unless it is that of a discarded row, or its key is here or unreadable. */
static void
adopt_tombstone(CvgRel *root, CvgSlice bytes, CvgSlice state)
{
	CvgFetchAnswer here = {0};
	CvgKey		key;

	bytes = cvg_rel_ordinary_key(root, bytes);
	if (cvg_rowstate_alive(state, root->desc->on_delete) ||
		(root->desc->nkeys > 0 && cvg_rel_try_key(root, bytes, key.values) != NULL))
		return;
	cvg_row_lookup(root, bytes, &here);
	if (here.found != 0)
		return;
	cvg_key_of_bytes(root, bytes, &key);
	cvg_shelf_insert(CVG_TOMBSTONES, root, &key, state, cvg_slice(NULL, 0), NULL, NULL);
}

void
cvg_restored_tombstones_adopt(void)
{
	MemoryContext row_mcxt;
	CvgTrusted	caller;
	int			nest;

	caller = cvg_trusted_begin();
	nest = cvg_codec_enter();
	row_mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge restored tombstone",
									 ALLOCSET_DEFAULT_SIZES);
	(void) cvg_sql("DECLARE pg_converge_tombstones NO SCROLL CURSOR FOR"
				   " SELECT relid::oid::int8, key, state FROM converge.restored_tombstones", "");
	while (cvg_sql("FETCH 1000 FROM pg_converge_tombstones", "") > 0)
	{
		SPITupleTable *rows = SPI_tuptable;
		MemoryContext old = MemoryContextSwitchTo(row_mcxt);

		for (uint64 i = 0; i < rows->numvals; i++)
		{
			Datum		values[3];
			bool		nulls[3];
			Oid			relid;

			heap_deform_tuple(rows->vals[i], rows->tupdesc, values, nulls);
			relid = (Oid) DatumGetInt64(values[0]);
			if (get_rel_name(relid) != NULL && cvg_rel_by_oid(relid) != NULL)
				adopt_tombstone(cvg_rel_by_oid(relid), cvg_datum_slice_copy(values[1]),
								cvg_datum_slice_copy(values[2]));
		}
		MemoryContextSwitchTo(old);
		MemoryContextReset(row_mcxt);
		SPI_freetuptable(rows);
	}
	(void) cvg_sql("CLOSE pg_converge_tombstones", "");
	(void) cvg_sql("DELETE FROM converge.restored_tombstones", "");
	cvg_codec_leave(nest);
	cvg_trusted_end(&caller);
}
