/*-------------------------------------------------------------------------
 *
 * resyncs.c
 *	  The durable state of resyncs: converge.resyncs and converge.resync_spool.
 *
 * The exported functions are described in resyncs.h.
 *
 * cvg_sql() runs a statement through SPI, and returns its row count; its second argument has a
 * letter for the type of each parameter.  The cvg_trusted_*() functions first connect SPI and
 * become the superuser.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/catalog/resyncs.h"
#include "node/sql/sql.h"
#include "storage/lmgr.h"

static const char *const stage_names[] = {"receiving", "merging", "done", "canceled"};
static const char *const reason_names[] = {
	"gap in the log", "damaged log", "join", "changed terms", "reinitialization", "requested"
};

const char *
cvg_resync_reason_name(CvgResyncReason reason)
{
	return reason_names[reason];
}

/* Return the index of a name in an array of n names, or the last index if it is not there. */
static int
index_of(const char *name, const char *const *names, int n)
{
	int			i = 0;

	while (i < n - 1 && strcmp(names[i], name) != 0)
		i++;
	return i;
}

bool
cvg_resync_read(const char *peer, MemoryContext mcxt, CvgResyncRow *row)
{
	CvgTrusted	caller = cvg_trusted_begin();
	bool		found = cvg_sql("SELECT state, reason, peer_replica_id, own_replica_id, known, "
								"start, messages, rows_total, rows_received, bytes_received, "
								"rows_merged, conflicts, started_at FROM converge.resyncs "
								"WHERE peer = $1",
								"s", peer) > 0;

	MemoryContextSwitchTo(mcxt);
	if (found)
		*row = (CvgResyncRow) {
			.peer = pstrdup(peer),
			.stage = index_of(cvg_sql_text(0, 1), stage_names, lengthof(stage_names)),
			.reason = index_of(cvg_sql_text(0, 2), reason_names, lengthof(reason_names)),
			.peer_replica_id = cvg_sql_text(0, 3),
			.own_replica_id = cvg_sql_text(0, 4),
			.known = cvg_sql_bytes(0, 5),
			.start = cvg_sql_bytes(0, 6),
			.messages = cvg_sql_int64(0, 7),
			.rows_total = cvg_sql_int64(0, 8),
			.rows_received = cvg_sql_int64(0, 9),
			.bytes_received = cvg_sql_int64(0, 10),
			.rows_merged = cvg_sql_int64(0, 11),
			.conflicts = cvg_sql_int64(0, 12),
			.started_at = cvg_sql_int64(0, 13),
		};
	cvg_trusted_end(&caller);
	return found;
}

void
cvg_resync_write(const CvgResyncRow *row)
{
	/* if a cancellation commits while the DELETE waits for it, the INSERT fails instead */
	uint64		canceled = cvg_trusted_sql("WITH old AS (DELETE FROM converge.resyncs "
										   "WHERE peer = $1 RETURNING state, started_at) "
										   "SELECT FROM old "
										   "WHERE state = 'canceled' AND started_at = $2",
										   "st", row->peer, row->started_at);

	if (canceled > 0 && row->stage != CVG_RESYNC_CANCELED)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("resync with peer \"%s\" was canceled", row->peer),
				 errdetail("It starts over if it is still needed.")));
	(void) cvg_trusted_sql("INSERT INTO converge.resyncs "
						   "VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, "
						   "CASE WHEN $15 THEN clock_timestamp() END)",
						   "sssssyylllllltb", row->peer, stage_names[row->stage],
						   reason_names[row->reason], row->peer_replica_id, row->own_replica_id,
						   &row->known, &row->start, row->messages, row->rows_total,
						   row->rows_received, row->bytes_received, row->rows_merged,
						   row->conflicts, row->started_at, row->stage >= CVG_RESYNC_DONE);
}

List *
cvg_resyncs_unfinished(void)
{
	CvgTrusted	caller = cvg_trusted_begin();
	uint64		n = cvg_sql("SELECT peer FROM converge.resyncs r WHERE ended_at IS NULL"
							" OR EXISTS (SELECT FROM converge.resync_spool s "
							"WHERE s.peer = r.peer)", "");
	List	   *peers = NIL;

	MemoryContextSwitchTo(caller.mcxt);
	for (uint64 i = 0; i < n; i++)
		peers = lappend(peers, cvg_sql_text(i, 1));
	cvg_trusted_end(&caller);
	return peers;
}

void
cvg_spool_add(CvgResyncRow *row, CvgSpoolPass pass, CvgStamp stamp, CvgSlice message)
{
	Assert(pass != CVG_SPOOL_STATES && pass != CVG_SPOOL_ALL);
	(void) cvg_trusted_sql("INSERT INTO converge.resync_spool VALUES ($1, $2, $3, $4, $5)", "silly",
						   row->peer, (int32) pass, stamp, ++row->messages, &message);
}

bool
cvg_spool_next(CvgSpoolCursor *cursor, CvgSlice *message)
{
	CvgTrusted	caller = cvg_trusted_begin();
	bool		found;

	/* whatever the statistics say, reading the spool once must not sort it for each message */
	cvg_pin_setting(&caller.nest, false, "enable_sort", "off");
	found = cvg_sql("SELECT stamp, number, message FROM converge.resync_spool"
					" WHERE peer = $1 AND pass = $2 AND (stamp, number) > ($3, $4)"
					" ORDER BY stamp, number LIMIT 1", "sill",
					cursor->peer, (int32) cursor->pass, cursor->stamp, cursor->number) > 0;
	MemoryContextSwitchTo(caller.mcxt);
	if (found)
	{
		cursor->stamp = cvg_sql_int64(0, 1);
		cursor->number = cvg_sql_int64(0, 2);
		*message = cvg_sql_bytes(0, 3);
	}
	cvg_trusted_end(&caller);
	return found;
}

void
cvg_spool_delete(const char *peer, CvgSpoolPass pass)
{
	(void) cvg_trusted_sql("DELETE FROM converge.resync_spool "
						   "WHERE peer = $1 AND (pass = $2 OR $3)",
						   "sib", peer, (int32) pass, pass == CVG_SPOOL_ALL);
}

/* ----------------------------------------------------------------
 *		Row states of an initial copy.  Their peer is "", and their "stamp" is the relation's OID.
 * ----------------------------------------------------------------
 */

#define NO_PEER		""
#define STATES_OF	"FROM converge.resync_spool WHERE peer = '' AND pass = $1 AND stamp = $2"

void
cvg_spool_add_states(Oid relid, CvgSlice message)
{
	(void) cvg_trusted_sql("INSERT INTO converge.resync_spool "
						   "SELECT '', $1, $2, coalesce(max(number), 0) + 1, $3 " STATES_OF,
						   "ily", (int32) CVG_SPOOL_STATES, (int64) relid, &message);
}

bool
cvg_spool_has_states(Oid relid)
{
	return cvg_trusted_sql("SELECT " STATES_OF " LIMIT 1",
						   "il", (int32) CVG_SPOOL_STATES, (int64) relid) > 0;
}

bool
cvg_spool_next_states(Oid relid, int64 *number, CvgSlice *message)
{
	CvgSpoolCursor cursor = {NO_PEER, CVG_SPOOL_STATES, relid, *number};
	bool		found = cvg_spool_next(&cursor, message) && cursor.stamp == relid;

	*number = cursor.number;
	return found;
}

void
cvg_spool_delete_states(Oid relid)
{
	if (OidIsValid(relid))
		(void) cvg_trusted_sql("DELETE " STATES_OF, "il", (int32) CVG_SPOOL_STATES, (int64) relid);
	else
		cvg_spool_delete(NO_PEER, CVG_SPOOL_STATES);
}

Oid
cvg_spool_lock_if_empty(void)
{
	Oid			relid = cvg_relation_named(CVG_SCHEMA, "resync_spool");

	return ConditionalLockRelationOid(relid, AccessExclusiveLock) &&
		cvg_trusted_sql("SELECT WHERE pg_relation_size($1) > 0 "
						"AND NOT EXISTS (SELECT FROM converge.resync_spool)", "o", relid) > 0 ?
		relid : InvalidOid;
}
