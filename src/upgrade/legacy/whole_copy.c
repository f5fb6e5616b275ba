/*-------------------------------------------------------------------------
 *
 * whole_copy.c
 *	  Copying all rows for a join in one snapshot, without the functions and tables of 0.5.0.
 *
 * group/copy/join_copy.c uses this file when this node joins a group through a peer of 0.2.0 to
 * 0.4.0, or while either node has SQL objects of that age.
 *
 * The answer of converge.snapshot() is applied in one long transaction.  It contains the rows, how
 * far the peer has applied each node's changes, the point up to which tombstones (the records of
 * deleted rows) may be forgotten, and the tail of its change log, which has the transactions that
 * some member still lacks.  If the connection is lost, the copy starts over.  A CvgJoinReader is
 * the state of applying the answer, which newer kinds of joins use too.  A CvgResync has the
 * connection to the peer.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "group/copy/join_rows.h"
#include "group/copy/join_steps.h"
#include "group/copy/log_tail.h"
#include "node/backend/errors.h"
#include "node/shmem/join_state.h"
#include "node/shmem/own_commits.h"
#include "replication/apply/apply.h"
#include "upgrade/legacy/whole_copy.h"
#include "utils/memutils.h"

/* ERROR if the table that a CVG_MESSAGE_TABLE announces has changed since the peer listed it. */
static void
check_table(const CvgJoinReader *t, CvgSlice message)
{
	CvgJoinTable table;

	if (!cvg_reading_is_listed(t, message, &table))
		cvg_reading_report_altered(t, &table);
}

/* Receive and apply all messages of the snapshot. */
static void
take_snapshot(CvgJoinReader *t)
{
	CvgResync  *rs = t->rs;
	CvgTailWriter tail = {rs->db, rs->peer, &t->start};
	CvgDecompressor decompressor = {0};
	CvgSlice	message;

	MemoryContextSwitchTo(t->mcxt);
	while (cvg_join_receive(rs->conn, rs->peer, &decompressor, &message))
	{
		uint8		letter = cvg_reading_message(t, message);

		/*
		 * A message announces a table, or has rows of it, or has transactions of the log (entries)
		 * or a part of a large one.  The letter is 0 for the other kinds, which have been handled.
		 */
		if (letter == CVG_MESSAGE_TABLE)
			check_table(t, message);
		else if (letter == CVG_MESSAGE_ROWS)
			cvg_reading_apply_rows(t, message, message.len);
		else if (letter == CVG_MESSAGE_ENTRIES || letter == CVG_MESSAGE_PART)
			cvg_tail_write(&tail, message);
		else if (letter != 0)
			cvg_check_message(CVG_E_MALFORMED, rs->peer, "message");
		MemoryContextSwitchTo(t->mcxt);
		MemoryContextReset(t->mcxt);
	}
	cvg_decompressor_free(&decompressor);
	if (!t->ended)
		cvg_check_message(CVG_E_TRUNCATED, rs->peer, "end of its rows");
}

void
cvg_copy_whole(CvgResync *rs)
{
	CvgJoinReader	t = cvg_reading_begin(rs);

	Assert(!IsTransactionOrTransactionBlock());
	cvg_reading_prepare(&t);
	cvg_join_set_counts(rs->db, 0, 0);

	/* the peer first waits until it has all that this node has logged */
	cvg_join_ask_snapshot(rs->conn, false, cvg_committed_seq(rs->db));
	cvg_apply_begin();
	cvg_reading_empty_tables();
	take_snapshot(&t);
	cvg_reading_commit(&t);
	MemoryContextSwitchTo(rs->mcxt);
}
