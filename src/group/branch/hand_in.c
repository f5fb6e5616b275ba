/*-------------------------------------------------------------------------
 *
 * hand_in.c
 *	  The transaction in which a reinitialized branch takes the office's rows.
 *
 * fates.c hands in or records each row that differs.  The terms come first, since that depends
 * on them.  All replicated tables are locked against writers.  So each write of ours is either in
 * the rows, or in an entry that moves to the new replica id (storage/log/fresh_start.h).
 *
 * A named branch (node/catalog/recovery.h) may hand in all that it reads.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "group/branch/fates.h"
#include "group/branch/former_shop.h"
#include "group/branch/hand_in.h"
#include "group/branch/stale_views.h"
#include "group/copy/join_terms.h"
#include "group/copy/resync_whole.h"
#include "node/backend/json_fields.h"
#include "node/backend/scope.h"
#include "node/catalog/branch_writes.h"
#include "node/catalog/change_quarantine.h"
#include "node/catalog/history.h"
#include "node/catalog/meta.h"
#include "node/catalog/orders.h"
#include "node/catalog/replicated.h"
#include "node/catalog/stale_tables.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/stuck_entry.h"
#include "node/sql/sql.h"
#include "schema/history/access_record.h"
#include "storage/log/xactlog.h"
#include "storage/rows/relog.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"

/* The state of cvg_hand_in(). */
typedef struct HandIn
{
	CvgResync  *rs;
	const char *answer;
	CvgFates	fates;
} HandIn;

/* Give all tables the access that they have at the office. */
static void
adopt_access(const HandIn *h, List *tables)
{
	foreach_oid(relid, tables)
		(void) cvg_access_record_adopt(relid, cvg_slice(NULL, 0));
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT * FROM jsonb_to_recordset($1::jsonb -> 'access')"
								 " a (schema text, \"table\" text, number int4, record text)", "s",
								 h->answer))
	{
		Oid			relid = cvg_history_oid(cvg_slice_cstring(row[0]),
											cvg_numbered_name(cvg_slice_cstring(row[1]),
															  pg_strtoint32(row[2])));
		char	   *record = palloc(strlen(row[3]) / 2);
		size_t		len = hex_decode(row[3], strlen(row[3]), record);

		if (OidIsValid(relid) && !cvg_access_record_adopt(relid, cvg_slice(record, len)))
			cvg_check_message(CVG_E_MALFORMED, h->rs->peer, "access of a table");
	}
	cvg_terms_announce();
	CommandCounterIncrement();
}

/*
 * Keep, and log again, the rows of our own tables that the office lacks and would take from us,
 * such as our marks of sequences.  Notes are not handed in.  A CvgStaysFn.
 */
static bool
hands_in_own_row(CvgRowScan *scan, const CvgScannedRow *row, void *arg)
{
	const HandIn *h = arg;
	CvgBuf		change = cvg_new_buf();

	if (cvg_slice_eq(row->info->desc->table, cvg_slice_cstring("notes")) ||
		cvg_rowstate_covered(row->state, h->fates.core.horizons))
		return false;
	cvg_row_scan_put_insert(scan, &change);
	if (cvg_branch_forbids(h->rs->db->node_name, cvg_row_scan_descriptor(scan),
						   cvg_buf_slice(&change)) != NULL)
		return false;
	cvg_relog_scanned(scan, row);
	return true;
}

/* Return those of the registered tables that are our own, or else the others. */
static List *
registered_tables(bool ours)
{
	List	   *tables = NIL;

	foreach_oid(relid, cvg_registered_tables())
	{
		if ((strcmp(get_namespace_name(get_rel_namespace(relid)), CVG_SCHEMA) == 0) == ours)
			tables = lappend_oid(tables, relid);
	}
	return tables;
}

/* Return the users' tables that the office sends whole.  The rows of any other stay as they are. */
static List *
promised_tables(const char *peer)
{
	CvgWholeTables whole = cvg_whole_read(peer);
	List	   *tables = NIL;

	foreach_oid(relid, registered_tables(false))
	{
		if (cvg_whole_is_promised(&whole, relid))
			tables = lappend_oid(tables, relid);
	}
	return tables;
}

/* Return a clock of the dump from which the office comes (dumped_horizons.h); empty if none. */
static CvgSlice
dumped_clock(const HandIn *h, const char *key)
{
	char	   *text = cvg_json_get(h->answer, key);
	CvgBuf		clock = cvg_new_buf();

	if (text != NULL)
		cvg_check_message(cvg_vclock_parse(text, &clock, NULL), h->rs->peer, "horizon");
	return cvg_buf_slice(&clock);
}

/* Return the join of two clocks that a peer has sent. */
static CvgSlice
joined_clock(const char *peer, CvgSlice a, CvgSlice b)
{
	CvgBuf		both = cvg_new_buf();

	cvg_check_message(cvg_vclock_join(a, b, &both), peer, "horizon");
	return cvg_buf_slice(&both);
}

/* Do the work of cvg_hand_in().  A CvgReplaceFn for a HandIn. */
static bool
replace_all(struct Merge *m, const CvgJoinStart *start, void *arg)
{
	HandIn	   *done = arg;
	HandIn		attempt = *done;
	HandIn	   *h = &attempt;
	CvgResync  *rs = h->rs;
	CvgJoinStart first = cvg_spool_first_start(rs->peer);
	CvgOwnOrder order = {pg_strtoint64(cvg_json_get(h->answer, "ordered_at")), 0, rs->row.start};
	bool		was_full = cvg_json_is(h->answer, "was_full", "true") &&
		cvg_own_order().followed_at == 0;
	CvgCopy    *copy;

	if (!cvg_spool_segments_fit(rs->peer, start) || cvg_spool_has_new_command(rs->peer))
	{
		cvg_resync_drop(&rs->row);
		return false;
	}
	copy = cvg_copy_read(m, rs->peer);
	h->fates.core.is_ahead = cvg_is_ahead_of(rs->db, start);
	if (h->fates.core.is_ahead)
	{
		h->fates.rekeyed = cvg_rekeyed_read(h->fates.core.horizons);
		cvg_record_revived_rows(rs->peer, &h->fates);
	}
	cvg_lock_for_copy(cvg_registered_tables());
	order.last_dropped = cvg_last_seq(rs->db);
	cvg_xactlog_hold_back();
	cvg_change_quarantine_clear();
	cvg_suspend_in_transaction(CVG_WRITE_TERMS, cvg_json_is(h->answer, "named", "true"));
	cvg_copy_replace(copy, registered_tables(true), true, hands_in_own_row, h);
	adopt_access(h, registered_tables(false));
	if (cvg_own_branch() == NULL)
		cvg_check_message(CVG_E_MALFORMED, rs->peer, "list of branches");
	if (was_full)
		cvg_forget_foreign_records();
	if (h->fates.rekeyed != NULL)
		cvg_overrule_misplaced(h->fates.rekeyed, rs->peer);
	cvg_replace_users_rows(copy, promised_tables(rs->peer), &h->fates);
	if (was_full)
		cvg_forget_foreign_figures();
	cvg_pass_marks_to_views(cvg_stale_marks());

	/* the rows of an earlier snapshot may have been filtered by earlier terms */
	if (first.latest != start->latest)
		cvg_join_mark_later_terms(first.horizon);
	cvg_lost_commands_write(NIL);
	cvg_own_order_write(&order);
	done->fates = h->fates;
	return true;
}

/*
 * Lower our stable clock to the office's, so that its tombstones are not taken for forgotten ones.
 * The stored one follows with the new replica id; until then no entry is applied.
 */
static void
lower_stable(CvgDb *db, CvgSlice stable)
{
	CvgOriginTable *origins;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	origins = cvg_db_origins(db);
	for (int i = 0; i < origins->n; i++)
		origins->stable[i] = Min(origins->stable[i],
								 cvg_vclock_get(stable,
												cvg_slice_cstring(origins->slots[i].replica_id)));
	cvg_stable_version_bump(db);
	LWLockRelease(&db->lock);
}

bool
cvg_hand_in(CvgResync *rs, const char *answer)
{
	HandIn		h = {rs, answer, {{cvg_slice_cstring(rs->db->node_name)}}};
	CvgSlice	dumped = dumped_clock(&h, "dumped");
	CvgJoinStart start;

	cvg_check_message(cvg_join_start_decode(rs->row.start, &start, NULL), rs->peer,
					  "start of its rows");
	h.fates.core.horizons = joined_clock(rs->peer, start.horizon, start.stable);
	if (dumped.len > 0)
		h.fates.core.horizons = joined_clock(rs->peer, h.fates.core.horizons, dumped);
	h.fates.core.dumped_stable = dumped_clock(&h, "dumped_stable");
	lower_stable(rs->db, start.stable);
	if (!cvg_resync_replace(rs, replace_all, &h))
		return false;

	/* an entry that was applied in the end would seem stuck again, now that our progress is less */
	LWLockAcquire(&rs->db->lock, LW_EXCLUSIVE);
	cvg_stuck_forget(rs->db, rs->peer);
	LWLockRelease(&rs->db->lock);
	ereport(LOG,
			(errmsg("pg_converge: branch \"%s\" was reinitialized from peer \"%s\"",
					rs->db->node_name, rs->peer),
			 errdetail("Rows handed in: " INT64_FORMAT ". Rows recorded in converge.losses: "
					   INT64_FORMAT ".", h.fates.handed_in, h.fates.recorded)));
	return true;
}
