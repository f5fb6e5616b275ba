/*-------------------------------------------------------------------------
 *
 * backlog_holds.c
 *	  Stopping the writers of a new table until a change of its key has arrived.
 *
 * The creator of a table may change its key without a node that has been away all the while
 * (core/schema/key_barrier.h).  When that node returns, the table arrives before its key, and a
 * write in between could double or replace rows.  So the node asks the peer that brings its backlog
 * which tables have had key barriers.  Only those get a backlog hold (node/catalog/key_holds.h),
 * which their last barrier ends.  Without an answer, each new table gets one, until the backlog is
 * applied.
 *
 *   answer: for each barrier, and each name of its table: slice schema | slice table | varint stamp
 *
 * A table is found by its name alone, so it may wait for the barrier of a namesake.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/history.h"
#include "node/catalog/key_holds.h"
#include "node/catalog/terms.h"
#include "node/catalog/versions.h"
#include "node/guc.h"
#include "node/peer/conn.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/turn_state.h"
#include "node/sql/try_catch.h"
#include "schema/notes/backlog_holds.h"
#include "schema/notes/key_notes.h"
#include "schema/notes/notes.h"
#include "storage/log/attach.h"
#include "storage/table/user_tables.h"
#include "utils/lsyscache.h"

/* How long the backlog waits for an answer. */
#define ANSWER_MS		3000

/* The last answer, which serves for all tables of one backlog. */
static struct
{
	char		replica_id[CVG_NAME_LEN];	/* of the creator */
	int64		end;			/* the peer had its entries up to here */
	CvgSlice	answer;			/* in TopMemoryContext; empty if the peer gave none */
}			asked;

/* Append one name of a table to the answer. */
static void
put_name(CvgBuf *out, CvgSlice schema, CvgSlice table, CvgStamp barrier)
{
	cvg_put_slice(out, schema);
	cvg_put_slice(out, table);
	cvg_put_varint(out, (uint64) barrier);
}

void
cvg_put_barriers_answer(CvgBuf *out)
{
	foreach_ptr(CvgNote, note, cvg_notes_like(&(CvgNote) {CVG_NOTE_KEY_REQUEST}))
	{
		Oid			relid = cvg_key_note_table(note);
		CvgPastName *names;
		int			n = OidIsValid(relid) ? cvg_history_names(relid, &names) : 0;

		for (int i = 0; i < n; i++)
			put_name(out, names[i].schema, names[i].table, note->key_request.barrier);
		put_name(out, cvg_slice_cstring(note->schema), cvg_slice_cstring(note->table),
				 note->key_request.barrier);
	}
}

/* Return the answer of the peer with this name, or nothing. */
static CvgSlice
ask(CvgDb *db, const char *name)
{
	CvgPeerSpec *peers;
	int			npeers = cvg_peers_now(&peers);
	CvgBuf		question = cvg_new_buf();
	CvgSlice	answer = {};
	ErrorData  *error = NULL;

	cvg_put_u8(&question, CVG_ASK_BARRIERS);
	for (const CvgPeerSpec *peer = peers; peer < peers + npeers; peer++)
	{
		if (strcmp(peer->name, name) == 0 && cvg_member_has(db, name, CVG_CAP_ASK_BARRIERS))
			answer = cvg_ask_peer_within(name, peer->conninfo, "pg_converge receiver",
										 "converge.holds", cvg_buf_slice(&question), ANSWER_MS,
										 ANSWER_MS, &error);
	}
	cvg_rethrow_if_canceled(error);
	cvg_peers_free(peers, npeers);
	return answer;
}

/*
 * Return the seq of the last entry in the backlog of a replica id, if that may have a barrier for a
 * table which is later than "after".  Otherwise return 0.
 */
static int64
end_of_barriers(Oid rootid, const char *replica_id, CvgStamp after)
{
	CvgDb	   *db = cvg_db();
	char		peer[CVG_NAME_LEN];
	int64		end = cvg_backlog_end(db, replica_id, peer);
	CvgSlice	schema = cvg_slice_cstring(get_namespace_name(get_rel_namespace(rootid)));
	CvgSlice	table = cvg_slice_cstring(get_rel_name(rootid));
	CvgReader	r;
	bool		may_have;

	if (end == 0)
		return 0;
	if (strcmp(asked.replica_id, replica_id) != 0 ||
		cvg_origin_get_by_name(db, cvg_slice_cstring(replica_id)).seq >= asked.end)
	{
		CvgSlice	answer = ask(db, peer);
		MemoryContext old = MemoryContextSwitchTo(TopMemoryContext);

		if (asked.answer.len > 0)
			pfree(unconstify(uint8 *, asked.answer.data));
		asked.answer = answer.len > 0 ? cvg_slice_copy(answer) : answer;
		asked.end = end;
		strlcpy(asked.replica_id, replica_id, CVG_NAME_LEN);
		MemoryContextSwitchTo(old);
	}
	r = cvg_reader(asked.answer);
	may_have = cvg_get_u8(&r) != CVG_ASK_BARRIERS;
	while (!may_have && cvg_reader_has_more(&r))
	{
		may_have = cvg_slice_eq(cvg_get_slice(&r, r.len), schema);
		may_have &= cvg_slice_eq(cvg_get_slice(&r, r.len), table);
		may_have &= cvg_get_int64(&r) > after;
	}
	return may_have || !cvg_reader_ok(&r) ? end : 0;
}

void
cvg_backlog_hold_begin(Oid rootid, const char *replica_id, CvgStamp stamp)
{
	/* a barrier leaves a branch out only if it has to copy its tables anyway */
	int64		end = cvg_own_branch() == NULL ? end_of_barriers(rootid, replica_id, stamp) : 0;

	if (end == 0)
		return;
	cvg_key_hold_add(rootid, replica_id, -end);
	cvg_invalidate_tree(rootid);
}

void
cvg_backlog_hold_pass(Oid rootid, CvgStamp barrier)
{
	CvgStamp	stamp;
	const char *creator = cvg_backlog_hold_find(rootid, &stamp);

	if (creator != NULL && cvg_backlog_end(cvg_db(), creator, NULL) != 0 &&
		end_of_barriers(rootid, creator, barrier) == 0)
		cvg_key_hold_remove(rootid, creator, stamp);
}
