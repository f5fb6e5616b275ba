/*-------------------------------------------------------------------------
 *
 * token.c
 *	  converge.session_token: what this session has written and may have seen, on any node.
 *
 * For converge.session_guarantees, such as read-your-writes, a client carries a *token* from node
 * to node.  The token consists of two vector clocks, each with a seq for every origin: "wrote"
 * covers the session's own transactions, and "seen" those that it may have read.  Before a
 * statement, statement.c waits until this node has the entries that the guarantees need.
 *
 * The clocks are kept here, and pass in and out through the setting.  SET replaces them, even with
 * nothing, as a pooler's RESET ALL does.  SHOW, and the report to the client after each
 * transaction, are computed from them.  A rollback restores the setting but leaves the clocks
 * alone, because the session cannot unsee rows.
 *
 * Rows of other nodes are visible before their progress is published, so progress that is about to
 * commit counts as seen.  Of this node's entries, the last committed one counts, even if it has
 * only just become visible.  An entry that may still fail must not count, or the session would wait
 * for it for ever.
 *
 * The server reports a setting to the client only after it was set.  So we set it to its own value
 * when a statement uses it, and again before the commit.
 *
 * Progress is *published* in shared memory after the commit, and is "pending" there from just
 * before.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/transam.h"
#include "access/xact.h"
#include "init.h"
#include "miscadmin.h"
#include "node/guc.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "replication/session/read_wait.h"
#include "steps.h"
#include "storage/log/commit_wait.h"
#include "storage/procarray.h"

uint64		cvg_tokens_set = 0;

static char *token_text = NULL;	/* the setting's variable, as the client set it */
static CvgBuf wrote;
static CvgBuf seen;
static CvgBuf ddl;				/* those of their entries that ran DDL, which a node may lack */

static bool using = false;		/* this transaction uses the token */
static bool changing = false;	/* we are changing the setting ourselves */
static bool moved = false;		/* the clocks may lack what was read or written here */
static CvgLastWrite before;		/* the session's latest write when the setting was set */

/*
 * Empty a buffer that lives as long as the session, and return it.  It is allocated at its first
 * use, and stays in TopMemoryContext when it grows.
 */
static CvgBuf *
reset_session_buf(CvgBuf *buf)
{
	MemoryContext old = MemoryContextSwitchTo(TopMemoryContext);

	if (buf->data == NULL)
		cvg_buf_init(buf);
	MemoryContextSwitchTo(old);
	cvg_buf_reset(buf);
	return buf;
}

/*
 * Copy a clock into a buffer that lives as long as the session.  An empty slice is the empty clock.
 */
static void
keep(CvgBuf *buf, CvgSlice value)
{
	cvg_put_bytes(reset_session_buf(buf), value.data, value.len);
}

/* ----------------------------------------------------------------
 *		What may have been seen
 * ----------------------------------------------------------------
 */

/* A local transaction that has its seq, and may or may not have committed. */
typedef struct CommittingEntry
{
	int64		seq;
	TransactionId xid;
} CommittingEntry;

/*
 * Return the seq of our last own entry whose rows can be visible.  That includes transactions which
 * have committed, but not yet said so in our shared memory.
 */
static int64
last_visible(CvgDb *db)
{
	CommittingEntry	   *ended = palloc(sizeof(CommittingEntry) * MaxBackends);
	int64		last;
	int			n = 0;

	/* a seq that leaves its slot meanwhile has ended, so the committed seq is read afterwards */
	for (int i = 0; i < cvg_inflight_used(); i++)
	{
		CvgInflight *slot = &cvg_shared->inflight[i];
		int64		seq;

		if (cvg_inflight_read(db, slot, &seq) == 0 || seq == 0)
			continue;
		pg_read_barrier();
		ended[n] = (CommittingEntry) {seq, slot->xid};
		pg_read_barrier();

		/* the xid belongs to this seq only if the slot still has the seq */
		n += (int64) pg_atomic_read_u64(&slot->seq) == seq;
	}
	last = cvg_committed_seq(db);
	for (int i = 0; i < n; i++)
	{
		if (ended[i].seq > last && !TransactionIdIsInProgress(ended[i].xid) &&
			TransactionIdDidCommit(ended[i].xid))
			last = ended[i].seq;
	}
	pfree(ended);
	return last;
}

/* Raise one of the session's clocks so that it covers these n clock entries. */
static void
merge_into_clock(CvgBuf *clock, CvgClockEntry *entries, int n)
{
	CvgBuf		more = cvg_new_buf();
	CvgBuf		all = cvg_new_buf();

	if (cvg_vclock_from_entries(entries, n, &more) == CVG_OK &&
		cvg_vclock_join(cvg_buf_slice(clock), cvg_buf_slice(&more), &all) == CVG_OK)
		keep(clock, cvg_buf_slice(&all));
	cvg_buf_free(&more);
	cvg_buf_free(&all);
}

/* Empty "ddl" if every node has its entries, or some node could not read it in a token. */
static void
trim_ddl(CvgDb *db)
{
	bool		everywhere;

	LWLockAcquire(&db->lock, LW_SHARED);
	everywhere = cvg_token_is_at(db, NULL, cvg_buf_slice(&ddl));
	cvg_foreach_member(m, db)
		everywhere &= !cvg_member_has_data(m) || cvg_token_is_at(db, m, cvg_buf_slice(&ddl));
	LWLockRelease(&db->lock);
	if (everywhere)
		keep(&ddl, cvg_slice(NULL, 0));
}

/*
 * Add all entries that are visible on this node to "seen" and "ddl".  If the session has written
 * since the token was set, add its last write to "wrote".
 */
static void
add_local_progress(CvgDb *db)
{
	CvgClockEntry *entries = palloc(sizeof(CvgClockEntry) * CVG_MAX_ORIGINS);
	CvgClockEntry *commands = palloc(sizeof(CvgClockEntry) * CVG_MAX_ORIGINS);
	char	   *names = palloc(CVG_MAX_ORIGINS * CVG_NAME_LEN);
	int64		own = last_visible(db);
	int			written = -1;
	int			n;

	LWLockAcquire(&db->lock, LW_SHARED);
	n = cvg_db_origins(db)->n;
	for (int i = 0; i < n; i++)
	{
		CvgOriginSlot *slot = &cvg_db_origins(db)->slots[i];

		strlcpy(names + i * CVG_NAME_LEN, slot->replica_id, CVG_NAME_LEN);
		entries[i].id = cvg_slice_cstring(names + i * CVG_NAME_LEN);
		entries[i].value = slot->id == db->origin ? own :
													cvg_token_seen(slot->seq, slot->pending_seq);
		commands[i].value = slot->ddl_seq;
		if (slot->id == cvg_last_write.origin)
			written = i;
	}
	LWLockRelease(&db->lock);
	if (written >= 0 &&
		(cvg_last_write.origin != before.origin || cvg_last_write.seq != before.seq))
	{
		CvgClockEntry last = {entries[written].id, cvg_last_write.seq};

		merge_into_clock(&wrote, &last, 1);
	}
	for (int i = 0; i < n; i++)
		commands[i] = (CvgClockEntry) {entries[i].id, Min(entries[i].value, commands[i].value)};
	merge_into_clock(&seen, entries, n);
	merge_into_clock(&ddl, commands, n);
	trim_ddl(db);
	pfree(commands);
	pfree(names);
	pfree(entries);
}

/* ----------------------------------------------------------------
 *		The setting
 * ----------------------------------------------------------------
 */

/* Check hook of converge.session_token: is the new value a valid token? */
static bool
check_token(char **newval, void **extra, GucSource source)
{
	CvgBuf		clocks[2] = {cvg_new_buf(), cvg_new_buf()};
	CvgError	err = {CVG_OK, 0};

	(void) cvg_token_parse(*newval, &clocks[0], &clocks[1], &err);
	cvg_buf_free(&clocks[0]);
	cvg_buf_free(&clocks[1]);
	if (err.status == CVG_OK)
		return true;
	GUC_check_errdetail("At byte %zu: %s.", err.offset + 1, cvg_status_message(err.status));
	GUC_check_errhint("Use the value that another node reported to the client or returned for SHOW "
					  "converge.session_token.");
	return false;
}

/*
 * Assign hook of converge.session_token: replace the two clocks with those of the new value.  We
 * ignore our own assignments, and those with which the end of a transaction restores the setting,
 * since they do not change what the session has seen.
 */
static void
assign_token(const char *newval, void *extra)
{
	CvgBuf		clocks[2];

	if (changing || !IsTransactionState())
		return;
	cvg_buf_init(&clocks[0]);
	cvg_buf_init(&clocks[1]);
	(void) cvg_token_parse(newval, &clocks[0], &clocks[1], NULL);
	keep(&wrote, cvg_buf_slice(&clocks[0]));
	keep(&seen, cvg_buf_slice(&clocks[1]));
	cvg_token_parse_ddl(newval, reset_session_buf(&ddl));
	cvg_buf_free(&clocks[0]);
	cvg_buf_free(&clocks[1]);

	/* earlier work in this backend was another client's, or is in the token */
	moved = false;
	before = cvg_last_write;
	cvg_tokens_set++;
}

/* Show hook of converge.session_token: bring the clocks up to date, and return them as text. */
static const char *
show_token(void)
{
	static CvgBuf text;
	CvgDb	   *db = moved ? cvg_db_find(MyDatabaseId) : NULL;

	if (db != NULL && db->ready)
		add_local_progress(db);
	moved = false;
	cvg_token_print(cvg_buf_slice(&wrote), cvg_buf_slice(&seen), reset_session_buf(&text));
	cvg_token_print_ddl(cvg_buf_slice(&ddl), &text);
	cvg_put_u8(&text, '\0');
	return (const char *) text.data;
}

/*
 * Have the server report the token to the client when it is ready for the next query.  To that end
 * we set the setting to its own value.
 */
static void
report_to_client(void)
{
	changing = true;
	PG_TRY();
	{
		SetConfigOption("converge.session_token", token_text, PGC_USERSET, PGC_S_SESSION);
	}
	PG_FINALLY();
	{
		changing = false;
	}
	PG_END_TRY();
}

/*
 * Before a commit, have the token reported again, since a report within the transaction lacks its
 * own writes.  After a rollback the server reports the setting by itself.  Any write counts, also
 * one that no statement has waited for, such as DDL.
 */
void
cvg_token_before_commit(void)
{
	CVG_ASSERT_ARMED(using || cvg_guarantees != 0);
	if (using)
		report_to_client();
	else if (cvg_guarantees != 0 && MyBackendType == B_BACKEND &&
			 TransactionIdIsValid(GetTopTransactionIdIfAny()))
		cvg_token_use();
}

/* At the end of a transaction that has used the token, note that the clocks have to be updated. */
void
cvg_token_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(using);
	moved |= using;
	using = false;
}

/* Note that the transaction reads or writes, so that the token is reported when it ends. */
void
cvg_token_use(void)
{
	if (using || cvg_guarantees == 0)
		return;
	report_to_client();
	using = moved = true;
}

/*
 * Return the clock of the entries that the session's guarantees demand for a statement that reads,
 * writes, or both.  The result is valid until the next call.
 */
CvgSlice
cvg_session_needs(bool reads, bool writes)
{
	static CvgBuf needs;

	if (cvg_guarantees == 0)
		return cvg_slice(NULL, 0);
	(void) cvg_token_needs(cvg_guarantees, reads, writes, cvg_buf_slice(&wrote),
						   cvg_buf_slice(&seen), reset_session_buf(&needs));
	return cvg_buf_slice(&needs);
}

/* Return the clock of the token's entries that ran DDL and that some node may lack. */
CvgSlice
cvg_session_ddl(void)
{
	return cvg_buf_slice(&ddl);
}

/* Define the setting converge.session_token.  Called when the library is loaded. */
void
cvg_token_init(void)
{
	DefineCustomStringVariable("converge.session_token",
							   "Identifies the changes that this session has written or might have "
							   "seen.",
							   "While session guarantees are enabled, "
							   "this is reported to the client after each transaction. "
							   "Set it to continue the session on another node.",
							   &token_text, "", PGC_USERSET, GUC_REPORT | GUC_NOT_IN_SAMPLE,
							   check_token, assign_token, show_token);
}
