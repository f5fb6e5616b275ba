/*-------------------------------------------------------------------------
 *
 * dumped_horizons.c
 *	  What an office had when it was dumped.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/namespace.h"
#include "group/members/dumped_horizons.h"
#include "miscadmin.h"
#include "node/backend/varlena.h"
#include "node/catalog/change_quarantine.h"
#include "node/catalog/meta.h"
#include "node/catalog/node.h"
#include "node/catalog/origins.h"
#include "node/catalog/replicated.h"
#include "node/catalog/terms.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/own_past.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "storage/log/changelog.h"
#include "storage/table/relrow.h"
#include "storage/tombstone/tombstone.h"
#include "utils/lsyscache.h"
#include "utils/rls.h"
#include "utils/snapmgr.h"

void
cvg_dumped_horizons_adopt(void)
{
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT to_regclass(t)::oid"
								 " FROM converge.dumped_horizons, unnest(filled) t", ""))
	{
		if (row[0] == NULL || !cvg_has_rows(atooid(row[0]), "true"))
			return;
	}
	(void) cvg_trusted_sql("UPDATE converge.dumped_horizons SET adopted = horizons IS NOT NULL",
						   "");
}

char *
cvg_dumped_horizons(void)
{
	return cvg_trusted_text("SELECT converge.merge(horizons)::text FROM converge.dumped_horizons"
							" WHERE adopted HAVING count(*) > 0", "");
}

bool
cvg_dump_had_no_rows(Oid relid)
{
	return cvg_trusted_sql("SELECT FROM converge.dumped_horizons WHERE NOT EXISTS"
						   " (SELECT FROM unnest(filled) t WHERE to_regclass(t)::oid = $1)", "o",
						   relid) > 0;
}

/* Return the horizons, raised to those of another clock. */
static CvgSlice
raised(CvgSlice horizons, CvgSlice by)
{
	CvgBuf		out = cvg_new_buf();

	return cvg_vclock_join(horizons, by, &out) == CVG_OK ? cvg_buf_slice(&out) : horizons;
}

/*
 * Return our last entry that the statement's snapshot shows together with all earlier ones.  Those
 * that a peer has are final, so a newer snapshot tells whether one is missing.
 */
static int64
last_shown(const CvgNodeRow *node)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);
	int64		last = node->confirmed_seq;
	int64		until = db != NULL && db->origin == node->origin ?
		cvg_db_past_unlocked(db)->confirmed_seq : last;
	Snapshot	latest = RegisterSnapshot(GetLatestSnapshot());
	CvgLogScan *all = cvg_log_scan_begin(node->origin, last + 1, until, latest);
	CvgLogScan *shown = cvg_log_scan_begin(node->origin, last + 1, until, GetActiveSnapshot());
	CvgLogRow	a;
	CvgLogRow	b;

	while (cvg_log_scan_next(all, &a) && cvg_log_scan_next(shown, &b) && a.seq == b.seq)
		last = a.seq;
	cvg_log_scan_end(shown);
	cvg_log_scan_end(all);
	UnregisterSnapshot(latest);
	return last;
}

/* Return the horizons of all origins in the statement's snapshot. */
static CvgSlice
applied_horizons(const CvgNodeRow *node)
{
	CvgOriginSlot *origins = palloc_array(CvgOriginSlot, CVG_MAX_ORIGINS);
	int			norigins = cvg_origins_read(GetActiveSnapshot(), origins);
	CvgProgressRow *rows;
	int			nrows = cvg_progress_read(GetActiveSnapshot(), &rows);
	CvgClockEntry *entries = palloc_array(CvgClockEntry, norigins);
	int			n = 0;

	for (const CvgOriginSlot *origin = origins; origin < origins + norigins; origin++)
	{
		entries[n] = (CvgClockEntry) {cvg_slice_cstring(origin->replica_id), 0};
		for (int i = 0; i < nrows; i++)
		{
			if (rows[i].origin == origin->id)
				entries[n].value = rows[i].reached.horizon;
		}
		if (origin->id == node->origin)
			entries[n].value = cvg_log_horizon_at(node->origin, node->replica_id, last_shown(node));
		n += entries[n].value > 0;
	}
	return cvg_make_clock(entries, n);
}

/* Does the statement's snapshot have a quarantined row or change? */
static bool
has_quarantine(void)
{
	CvgShelfScan scan;
	bool		has_row;

	cvg_shelf_begin_all(&scan, CVG_QUARANTINE, GetActiveSnapshot());
	has_row = cvg_shelf_next(&scan);
	cvg_shelf_end(&scan);
	return has_row || cvg_change_quarantine_count(NULL, 0) > 0;
}

/* Does row security apply to this user in a table that branches read?  If so, warn of that. */
static bool
has_row_security(void)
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
			return true;
		}
	}
	return false;
}

/* Set the CvgSlice "arg" to the horizons for a dump, unless this is no office.  A CvgAttemptFn. */
static void
find_horizons(void *arg)
{
	CvgNodeRow	node;
	CvgSlice	horizons;
	CvgBuf		earlier = cvg_new_buf();
	char	   *text;

	if (!cvg_node_read(GetActiveSnapshot(), &node) || cvg_branches() == NIL ||
		cvg_own_branch() != NULL || has_row_security() || has_quarantine())
		return;
	horizons = raised(applied_horizons(&node), node.stable);
	text = cvg_dumped_horizons();
	if (text != NULL && cvg_vclock_parse(text, &earlier, NULL) == CVG_OK)
		horizons = raised(horizons, cvg_buf_slice(&earlier));
	*(CvgSlice *) arg = horizons;
}

/* converge_internal.horizons_for_dump(): return those horizons, or null. */
CVG_FUNCTION(horizons_for_dump)
{
	CvgSlice	horizons = {0};

	/* a dump must neither keep the change log locked, nor fail because that is damaged */
	cvg_rethrow_if_canceled(cvg_attempt_undone(find_horizons, &horizons));
	if (horizons.len == 0)
		PG_RETURN_NULL();
	PG_RETURN_DATUM(cvg_varlena_copy(horizons));
}
