/*-------------------------------------------------------------------------
 *
 * join_copy.c
 *	  A receiver's part in a join: copying the rows of its peer.
 *
 * The receiver calls cvg_join_copy() in the copying phase (join.c).  core/copy/bulk_copy.h has the
 * rules.  Each step is committed, and the next receiver resumes from there, after an error or a
 * restart of either server:
 *
 * 1. Take the first snapshot (join_rows.c).
 * 2. Run the commands between the dump of the schema and that snapshot, and match the peer's tables
 *    with ours.  From here on no definition changes until step 5.
 * 3. Receive the settled rows of each table, from its position on (loaders.c).  In a first copy
 *    they go into the tables, and otherwise into the spool.
 * 4. Spool all other rows, as a resync would, and the tail of the log (log_tail.h).
 * 5. Merge the spool as a resync does, with the migrations that the peer has had meanwhile.  A node
 *    that had rows replaces them with the spool instead.
 *
 * The node has no progress from the peer before step 5, so nobody relies on its rows.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/copy/join.h"
#include "group/copy/join_copy.h"
#include "group/copy/join_steps.h"
#include "group/copy/join_terms.h"
#include "node/backend/scope.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/dumped_schema.h"
#include "node/catalog/node.h"
#include "node/catalog/orders.h"
#include "node/guc.h"
#include "node/shmem/join_state.h"
#include "node/shmem/manager_state.h"
#include "node/sql/sql.h"
#include "storage/log/xactlog.h"
#include "storage/rows/row_filter.h"
#include "storage/table/invalid_value.h"
#include "utils/memutils.h"
#include "utils/timestamp.h"

/* Begin a transaction with SPI connected, and switch to rs->mcxt. */
static void
begin_step(CvgResync *rs)
{
	cvg_sql_begin();
	MemoryContextSwitchTo(rs->mcxt);
}

/* Commit the transaction of begin_step(), and switch to rs->mcxt. */
static void
commit_step(CvgResync *rs)
{
	cvg_sql_end();
	MemoryContextSwitchTo(rs->mcxt);
}

/*
 * Read the stored state of an unfinished copy into *copying and rs->row, in a transaction of its
 * own.  Returns false if there is no such copy.
 */
static bool
read_copy(CvgResync *rs, CvgCopyingRow *copying)
{
	bool		found;

	begin_step(rs);
	found = cvg_copying_read(copying);
	if (found && !cvg_resync_read(rs->peer, rs->mcxt, &rs->row))
		rs->row = (CvgResyncRow) {rs->peer, CVG_RESYNC_CANCELED};
	commit_step(rs);
	return found;
}

/*
 * Can the copy in rs->row be resumed?  Not if it was canceled, or if either node has a new replica
 * id: that node may have been restored, and have reused transaction ids.
 */
static bool
can_resume(const CvgResync *rs)
{
	return rs->row.stage == CVG_RESYNC_DONE ||
		(rs->row.stage != CVG_RESYNC_CANCELED &&
		 strcmp(rs->row.peer_replica_id, rs->replica_id) == 0 &&
		 strcmp(rs->row.own_replica_id, rs->db->replica_id) == 0);
}

/*
 * Record that the copy has to start over, and log "detail" as the reason.  Loader workers check the
 * record when they start.
 */
static void
cancel_copy(CvgResync *rs, const char *detail)
{
	ereport(LOG,
			(errmsg("copying the rows of peer \"%s\" again from the start", rs->peer),
			 errdetail_internal("%s", detail)));
	rs->row.stage = CVG_RESYNC_CANCELED;
	begin_step(rs);
	cvg_resync_write(&rs->row);
	commit_step(rs);
}

/*
 * Remove the rows that an unfinished copy has loaded or spooled, after its workers have exited.  A
 * first copy stays recorded, and its tables keep their definitions.
 */
static void
undo_copy(CvgResync *rs, const CvgCopyingRow *copying)
{
	List	   *tables;

	if (rs->row.stage != CVG_RESYNC_CANCELED)
		cancel_copy(rs, "One of the two nodes has a new replica id.");
	cvg_loaders_await();
	begin_step(rs);
	tables = cvg_copied_tables(false);
	if (!copying->first)
		cvg_join_discard_copy(rs->peer);
	commit_step(rs);
	foreach_ptr(CvgCopiedTable, table, copying->first ? tables : NIL)
	{
		cvg_sql_begin();
		cvg_load_undo(table);
		commit_step(rs);
	}
}

/*
 * Do step 2: run the commands that the dumped schema lacks, and choose the local relation for each
 * table of the peer.  CVG_JOIN_SETUP lets the commands write, although the node is joining.
 */
static void
match_tables(CvgResync *rs, CvgCopyingRow *copying)
{
	Assert(copying->first && !copying->placed);
	cvg_sql_begin();
	CVG_SUSPEND(CVG_JOIN_SETUP);
	{
		cvg_schema_catch_up(cvg_accept_ddl == CVG_ACCEPT_ALL);
		cvg_join_adopt_terms();
	}
	CVG_END_SCOPE();
	foreach_ptr(CvgCopiedTable, table, cvg_copied_tables(false))
	{
		cvg_load_choose_relation(table);
		cvg_copied_table_write(table);
	}
	copying->placed = true;
	cvg_copying_write(copying);
	commit_step(rs);
}

/*
 * Do step 4: spool all rows that step 3 has not brought, and return the description of their
 * snapshot.  If those rows cannot bring the earlier ones up to date, cancel the copy and raise an
 * error, after which the join starts over.
 */
static CvgJoinStart
receive_rest(CvgResync *rs, const CvgCopyingRow *copying)
{
	CvgBuf		ahead = cvg_new_buf();
	CvgJoinStart start;

	cvg_put_basis(&ahead, &copying->basis);
	begin_step(rs);
	foreach_ptr(CvgCopiedTable, table, cvg_copied_tables(false))
	{
		if (table->complete)
			cvg_put_varint(&ahead, table->leaf.id);
	}
	commit_step(rs);
	rs->sent_ahead = cvg_buf_slice(&ahead);
	cvg_worker_activity("join: receiving later changes");
	if (rs->row.stage == CVG_RESYNC_RECEIVING)
	{
		cvg_resync_receive(rs, &(CvgLogBounds) {0});
		cvg_join_set_counts(rs->db, cvg_join_get(rs->db).rows,
							cvg_join_get(rs->db).bytes + rs->row.bytes_received);
	}
	cvg_check_message(cvg_join_start_decode(rs->row.start, &start, NULL), rs->peer,
					  "start of its rows");
	if (rs->row.stage != CVG_RESYNC_DONE &&
		cvg_copy_is_outdated(&copying->basis, cvg_slice_cstring(rs->db->replica_id), &start))
	{
		cancel_copy(rs, "The peer has lost changes, or removed tombstones, since the copy began.");
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("rows that were copied from peer \"%s\" are outdated", rs->peer),
				 errdetail("The join starts over.")));
	}
	return start;
}

/* Return the number of rows that were loaded into the tables in bulk. */
static int64
count_loaded_rows(void)
{
	int64		rows = 0;

	Assert(IsTransactionState());
	foreach_ptr(CvgCopiedTable, table, cvg_copied_tables(false))
		rows += table->spooled ? 0 : table->rows;
	return rows;
}

/*
 * Do steps 2 to 5.  "beside" is what a joining node needs besides replicated rows: the answer of
 * cvg_join_extras_ask() if this process has got it in step 1, and otherwise empty.  "invalid" is as
 * for cvg_join_copy().
 */
static void
copy_parts(CvgResync *rs, CvgCopyingRow *copying, CvgSlice beside, bool invalid)
{
	CvgJoinStart start;

	cvg_invalid_allowed = false;

	/* "placed" says that step 2 is done */
	if (copying->first && !copying->placed)
		match_tables(rs, copying);
	cvg_load_tables(rs, copying);
	if (!copying->first && beside.len == 0)
		beside = cvg_join_extras_ask(rs->conn, CVG_JOIN_ANSWER_MS);

	/* the merge may have failed for lack of a migration, which has been run manually since */
	if (cvg_join_get(rs->db).faults > 0)
		cvg_join_prepare_late_tables(rs);
	start = receive_rest(rs, copying);
	cvg_worker_activity("join: merging");
	if (!copying->first)
	{
		/* an earlier receiver may have replaced the rows before the manager noticed */
		cvg_invalid_allowed = invalid;
		if (rs->row.stage != CVG_RESYNC_DONE)
			cvg_join_take_spool(rs, &copying->basis, beside);
		return;
	}
	if (rs->row.stage != CVG_RESYNC_DONE)
		cvg_resync_merge(rs);
	cvg_sql_begin();
	cvg_join_set_counts(rs->db, count_loaded_rows() + rs->row.rows_merged,
						cvg_join_get(rs->db).bytes);
	cvg_finish_filled_tables();

	/* an empty database needs no reinitialization */
	if (cvg_own_branch() != NULL)
		cvg_own_order_write(&(CvgOwnOrder) {cvg_own_branch()->order.ordered_at});
	cvg_joining_copied(rs->row.peer_replica_id, start.last_seq);
	commit_step(rs);
}

/* Begin or resume a copy, and finish it. */
static void
copy_rows(CvgResync *rs, bool invalid)
{
	CvgCopyingRow	copying;
	bool		found = read_copy(rs, &copying);
	CvgSlice	beside = {0};

	begin_step(rs);
	cvg_check_has_all_rows(rs->peer, "copy rows from");
	commit_step(rs);
	if (!found || !can_resume(rs))
	{
		if (found)
			undo_copy(rs, &copying);
		cvg_conn_prepare(rs->conn, "converge.copy_start", CVG_JOIN_ANSWER_MS);
		beside = cvg_join_take_start(rs, found && copying.first);
		(void) read_copy(rs, &copying);
	}
	copy_parts(rs, &copying, beside, invalid);
}

void
cvg_join_copy(CvgResync *rs, bool invalid)
{
	MemoryContext old = CurrentMemoryContext;

	Assert(!IsTransactionOrTransactionBlock());
	LWLockAcquire(&rs->db->lock, LW_EXCLUSIVE);
	cvg_db_join(rs->db)->greeted_at = GetCurrentTimestamp();
	LWLockRelease(&rs->db->lock);

	cvg_conn_prepare(rs->conn, "converge.snapshot", CVG_JOIN_ANSWER_MS);
	rs->mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge join", ALLOCSET_DEFAULT_SIZES);
	MemoryContextSwitchTo(rs->mcxt);
	cvg_invalid_allowed = invalid;
	copy_rows(rs, invalid);
	cvg_invalid_allowed = false;
	MemoryContextSwitchTo(old);
	MemoryContextDelete(rs->mcxt);

	/* the receiver goes on with the log, on the same connection */
	*rs = (CvgResync) {rs->db, rs->slot, rs->conn, rs->peer, rs->replica_id};
	cvg_wake_manager(rs->db);
}
