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
 * some member still lacks.  If the peer can resume after a lost connection, the answer goes through
 * a file (download.c).  A CvgJoinReader is the state of applying it, which newer kinds of joins use
 * too.  Its field "beside" is the peer's answer about what we need besides rows, such as the
 * schemas whose new tables are replicated.  A CvgResync has the connection to the peer.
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
#include "upgrade/legacy/download.h"
#include "upgrade/legacy/whole_copy.h"
#include "utils/memutils.h"

/*
 * Replicate the peer's tables here, and have the peer take a snapshot, unless an earlier attempt
 * has done that.  What the peer has said before its snapshot is stored with the download, since it
 * may have changed by now.  Returns NULL if the peer cannot keep a snapshot for us, and so has not
 * taken one.
 */
static CvgDownload *
begin_download(CvgJoinReader *t)
{
	CvgResync  *rs = t->rs;
	CvgDownload *download = cvg_download_create(rs->db, rs->conn, rs->peer, rs->replica_id);
	CvgBuf		buf = cvg_new_buf();
	CvgSlice	notes;

	if (download != NULL && cvg_download_resume(download, &notes))
	{
		CvgReader	r = cvg_reader(notes);

		cvg_reading_set_tables(t, cvg_get_slice(&r, r.len));
		t->beside = cvg_get_slice(&r, r.len);
		return download;
	}
	cvg_put_slice(&buf, cvg_reading_prepare(t));
	cvg_put_slice(&buf, t->beside);
	if (download == NULL || cvg_download_start(download, cvg_buf_slice(&buf)))
		return download;
	ereport(LOG,
			(errmsg("peer \"%s\" has no free background worker, so this join cannot be resumed",
					rs->peer),
			 errdetail("The join starts over if the connection is lost."),
			 errhint("Increase max_worker_processes on the peer.")));
	return NULL;
}

/*
 * ERROR if the table that a CVG_MESSAGE_TABLE announces has changed since the peer listed its
 * tables.  The download is discarded then, so that the next attempt starts over.
 */
static void
check_table(const CvgJoinReader *t, CvgSlice message)
{
	CvgJoinTable table;

	if (cvg_reading_is_listed(t, message, &table))
		return;
	cvg_download_discard();
	cvg_reading_report_altered(t, &table);
}

/* Apply all messages of the snapshot.  Without a download they come from the connection. */
static void
take_snapshot(CvgJoinReader *t, CvgDownload *download)
{
	CvgResync  *rs = t->rs;
	CvgTailWriter tail = {rs->db, rs->peer, &t->start};
	CvgDecompressor decompressor = {0};
	CvgSlice	message;

	MemoryContextSwitchTo(t->mcxt);
	while (download != NULL ? cvg_download_next(download, &message) :
		   cvg_join_receive(rs->conn, rs->peer, &decompressor, &message))
	{
		uint8		letter = cvg_reading_message(t, message);

		/*
		 * A message announces a table, or has rows of it, or has transactions of the log (entries)
		 * or a part of a large one.  The letter is 0 for the other kinds, which have been handled.
		 */
		if (letter == CVG_MESSAGE_TABLE)
			check_table(t, message);
		else if (letter == CVG_MESSAGE_ROWS)
			cvg_reading_apply_rows(t, message, download != NULL ? 0 : message.len);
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
	CvgDownload *download = begin_download(&t);

	Assert(!IsTransactionOrTransactionBlock());
	cvg_join_set_counts(rs->db, 0, download != NULL ? cvg_join_get(rs->db).bytes : 0);

	/* the peer first waits until it has all that this node has logged */
	if (download == NULL)
		cvg_join_ask_snapshot(rs->conn, false, cvg_committed_seq(rs->db));
	cvg_apply_begin();
	cvg_reading_empty_tables();
	take_snapshot(&t, download);
	cvg_reading_commit(&t);
	MemoryContextSwitchTo(rs->mcxt);
	if (download != NULL)
		cvg_download_end(download);
	cvg_download_discard();
}
