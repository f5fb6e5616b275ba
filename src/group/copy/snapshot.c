/*-------------------------------------------------------------------------
 *
 * snapshot.c
 *	  converge.copy_start() and snapshot(): the first snapshot for a node that joins.
 *
 * The receiver of the joining node calls these functions (join_rows.c).  copy_start() sends the
 * basis (core/copy/bulk_copy.h), the list of tables, and the rows of schema converge.  Before that,
 * the node has snapshot() list the tables' definitions.
 *
 * core/copy/newcomer.h decides what belongs to the snapshot.
 *
 * The snapshot is held until the last message, and holds back VACUUM that long.  The tables are
 * locked before it is taken, since a command that rewrites one, or moves its states, would hide the
 * rows from it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/transam.h"
#include "access/xlog.h"
#include "core/base/backoff.h"
#include "core/copy/newcomer.h"
#include "core/log/wire.h"
#include "group/copy/send.h"
#include "node/backend/errors.h"
#include "node/backend/wait_event.h"
#include "node/catalog/change_quarantine.h"
#include "node/catalog/meta.h"
#include "node/catalog/node.h"
#include "node/catalog/origins.h"
#include "node/catalog/replicated.h"
#include "node/catalog/versions.h"
#include "node/peer/branch_peers.h"
#include "node/peer/callers.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/stamps.h"
#include "node/sql/sql.h"
#include "replication/branch/stable_entries.h"
#include "replication/branch/standby.h"
#include "replication/reports/reports.h"
#include "replication/serve/serve.h"
#include "schema/history/history.h"
#include "schema/run/background.h"
#include "storage/bufmgr.h"
#include "storage/log/changelog.h"
#include "storage/log/identity.h"
#include "storage/rows/rowscan.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "upgrade/stored_formats/readded_columns.h"
#include "utils/hsearch.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"

/* A message is sent once it has reached this size. */
#define MESSAGE_BYTES	(64 * 1024)

/* How long we wait for entries of the newcomer that we lack. */
#define ENTRIES_MS		10000

/* What is sent next. */
typedef enum Phase
{
	SEND_ROWS,					/* live, deleted and quarantined */
	SEND_END,
	SENT
} Phase;

/* The state of one call of copy_start() or snapshot(). */
typedef struct Copy
{
	CvgDb	   *db;
	CvgJoinStart start;
	Snapshot	snapshot;
	CvgRowFilter filter;
	Phase		phase;
	bool		compress;
	uint64		messages;		/* how many were sent */
	CvgMessages ready;			/* messages that wait to be returned */

	CvgRowScan *rows;
} Copy;

/* Queue the 'T' message with the name, key, options and history of a table. */
static void
queue_table(Copy *copy, const CvgJoinTable *table)
{
	CvgBuf		buf = cvg_new_buf();

	cvg_join_table_encode(table, &buf);
	cvg_message_put(&copy->ready, &buf);
}

/* Queue a message about each replicated table. */
static void
list_tables(Copy *copy)
{
	CvgTrusted	caller = cvg_trusted_begin();
	uint64		n;
	const CvgNamedRegistration *named = cvg_registrations_named(&n);

	for (uint64 i = 0; i < n; i++)
	{
		CvgJoinTable table = {0};

		table.schema = cvg_slice_cstring(named[i].schema);
		table.table = cvg_slice_cstring(named[i].table);
		table.on_delete = named[i].on_delete;
		table.granularity = named[i].granularity;
		if (named[i].key_index != NULL)
			table.key_index = cvg_slice_cstring(named[i].key_index);
		table.history = cvg_history_encode(named[i].relid);

		queue_table(copy, &table);
	}
	cvg_trusted_end(&caller);
}

/* ----------------------------------------------------------------
 *		What the snapshot has of each origin
 * ----------------------------------------------------------------
 */

/*
 * Return the seq of an origin's last entry up to the watermark, or 0 if the log has none, and set
 * *stamp to its timestamp.  The watermark itself may be the seq of an aborted transaction.
 * *last_seq is set to the last entry that the snapshot shows, which may be later.
 */
static int64
last_entry(int32 origin, Snapshot snapshot, int64 watermark, int64 floor, int64 *last_seq,
		   CvgStamp *stamp)
{
	int64		found = 0;

	*last_seq = cvg_log_last(origin, snapshot, stamp);
	if (*last_seq <= watermark)
		return *last_seq;

	/* the log is scanned forwards, so search ever wider ranges below the watermark */
	for (int64 step = 64; found == 0 && watermark - step / 2 > floor; step *= 16)
	{
		CvgLogScan *scan = cvg_log_scan_begin(origin, Max(watermark - step, floor) + 1,
											  watermark, snapshot);
		CvgLogRow	row;

		while (cvg_log_scan_next(scan, &row))
		{
			found = row.seq;
			*stamp = row.stamp;
		}
		cvg_log_scan_end(scan);
	}
	if (found == 0)
		*stamp = 0;
	return found;
}

/* The elements of the four clocks in a CvgJoinStart, one for each origin. */
typedef struct Clocks
{
	int			n;
	CvgClockEntry progress[CVG_MAX_ORIGINS];
	CvgClockEntry stamps[CVG_MAX_ORIGINS];
	CvgClockEntry horizon[CVG_MAX_ORIGINS];
	CvgClockEntry floor[CVG_MAX_ORIGINS];
} Clocks;

/*
 * Add an origin to the clocks.  Its floor is set so that the tail has what one of the members
 * lacks.
 */
static void
add_origin(Clocks *clocks, const CvgOriginSlot *origin, const CvgMember *members, int nmembers)
{
	CvgSlice	id = cvg_slice_cstring(pstrdup(origin->replica_id));
	int64		acknowledged = cvg_members_acknowledged(members, nmembers, id);
	int			i = clocks->n++;

	Assert(clocks->n < CVG_MAX_ORIGINS);
	clocks->progress[i] = (CvgClockEntry) {id, origin->seq};
	clocks->stamps[i] = (CvgClockEntry) {id, origin->stamp};
	clocks->horizon[i] = (CvgClockEntry) {id, origin->horizon};
	clocks->floor[i] =
		(CvgClockEntry) {id, cvg_newcomer_log_after(acknowledged, origin->floor, origin->seq)};
}

/*
 * Fill in *start with the progress, floors and stable clock that go with a snapshot.  Our own
 * entries count up to the watermark.  The clocks are palloc'ed.  Takes CvgDb.lock.
 */
void
cvg_snapshot_describe(CvgDb *db, Snapshot snapshot, int64 watermark, CvgJoinStart *start)
{
	CvgOriginSlot *origins = palloc(sizeof(CvgOriginSlot) * CVG_MAX_ORIGINS);
	Clocks	   *clocks = palloc0(sizeof(Clocks));
	CvgNodeRow	node;
	int			nmembers;
	CvgMember  *members = cvg_members_known(db, &nmembers);
	int			nothers = 0;
	int			norigins;
	CvgProgressRow *rows;
	int			nrows = cvg_progress_read(snapshot, &rows);

	/* the newcomer does not count among those who may lack entries */
	for (int i = 0; i < nmembers; i++)
	{
		if (!cvg_slice_eq(members[i].report.node_name, cvg_slice_cstring(cvg_serving.node_name)))
			members[nothers++] = members[i];
	}
	norigins = cvg_origins_copy(db, origins);
	for (int i = 0; i < norigins; i++)
	{
		CvgOriginSlot *origin = &origins[i];

		/* shared memory may be ahead; the snapshot's converge.progress matches the rows */
		origin->seq = 0;
		for (const CvgProgressRow *row = rows; row < rows + nrows; row++)
		{
			if (row->origin != origin->id)
				continue;
			origin->seq = row->reached.seq;
			origin->stamp = row->reached.stamp;
			origin->horizon = row->reached.horizon;
			origin->floor = Max(origin->floor, row->floor);
		}
		if (origin->id == db->origin)
		{
			origin->seq = last_entry(db->origin, snapshot, watermark, origin->floor,
									 &start->last_seq, &origin->stamp);
			origin->seq = Max(origin->seq, origin->floor);
			origin->horizon = 0;	/* it comes with our next report */
		}
		if (origin->seq > 0 || origin->horizon > 0)
			add_origin(clocks, origin, members, nothers);
	}
	start->progress = cvg_make_clock(clocks->progress, clocks->n);
	start->stamps = cvg_make_clock(clocks->stamps, clocks->n);
	start->horizon = cvg_make_clock(clocks->horizon, clocks->n);
	start->floor = cvg_make_clock(clocks->floor, clocks->n);
	if (!cvg_node_read(snapshot, &node))
		ereport(ERROR,
				(errcode(ERRCODE_DATA_CORRUPTED),
				 errmsg("table \"converge.node\" is empty")));
	start->stable = node.stable;
	start->latest = cvg_last_stamp(db);
	if (cvg_caller_branch() != NULL)
		cvg_stable_entry_request(db);
}

/* Call cvg_snapshot_describe() for the snapshot of a Copy. */
static void
describe_snapshot(void *arg, int64 watermark, CvgJoinStart *start)
{
	Copy	   *copy = arg;

	cvg_snapshot_describe(copy->db, copy->snapshot, watermark, start);
}

/* ----------------------------------------------------------------
 *		Rows
 * ----------------------------------------------------------------
 */

/*
 * Queue the 'T' message and the descriptor of a table, before its rows.  The history is sent again
 * because it may have changed since the tables were listed, and a name may mean another column now.
 * The descriptor carries the merge strategies.
 */
static void
begin_table(CvgRel *root, void *arg)
{
	Copy	   *copy = arg;
	CvgJoinTable table = {0};
	CvgRegistration registration;

	/* a node that follows the commands of this snapshot replicates the table by this message */
	if (cvg_registration_find(root->relid, &registration))
	{
		table.on_delete = registration.on_delete;
		table.granularity = registration.granularity;
		if ((root->desc->flags & CVG_DESC_KEYLESS) == 0)
			table.key_index = cvg_slice_cstring(get_rel_name(registration.key_index));
	}
	table.schema = cvg_slice_cstring(get_namespace_name(get_rel_namespace(root->relid)));
	table.table = cvg_slice_cstring(get_rel_name(root->relid));
	table.history = cvg_history_encode(root->relid);
	queue_table(copy, &table);
	cvg_message_put_described(&copy->ready, root, root->desc->hash);
}

/* Queue the message with rows in *out, unless it is empty, and begin a new buffer. */
static void
end_rows(Copy *copy, CvgBuf *out)
{
	if (out->len > 0)
		cvg_message_put(&copy->ready, out);
	*out = cvg_new_buf();
}

/*
 * Queue a message without rows, which says that the rows of the next message are visible here, and
 * neither deleted nor quarantined.
 */
static void
announce_live_rows(Copy *copy, uint64 descriptor)
{
	CvgBuf		buf = cvg_new_buf();

	cvg_put_u8(&buf, CVG_MESSAGE_ROWS);
	cvg_put_u64(&buf, descriptor);
	cvg_message_put(&copy->ready, &buf);
}

/*
 * Queue the next rows of the scan, each with the descriptor that it was written with.  Returns
 * false after the last.
 */
static bool
queue_rows(Copy *copy)
{
	CvgBuf		buf = cvg_new_buf();
	int			announced = 0;
	uint64		descriptor = 0;
	bool		live = false;
	CvgScannedRow *row = NULL;

	while (buf.len < MESSAGE_BYTES && (row = cvg_row_scan_next(copy->rows)) != NULL)
	{
		/* skip a tombstone that the stable clock covers, or that of a discarded quarantined row */
		if (row->location == CVG_ROW_TOMBSTONE &&
			!cvg_newcomer_needs(&copy->start, row->state, row->info->desc->on_delete))
			continue;
		if (row->descriptor != descriptor || live != (row->location == CVG_ROW_LIVE))
		{
			end_rows(copy, &buf);
			descriptor = row->descriptor;
			live = row->location == CVG_ROW_LIVE;
			cvg_message_put_described(&copy->ready, row->info, descriptor);
			if (live)
			{
				announce_live_rows(copy, descriptor);
				announced++;
			}
			cvg_put_u8(&buf, CVG_MESSAGE_ROWS);
			cvg_put_u64(&buf, descriptor);
		}
		cvg_row_scan_put_insert(copy->rows, &buf);
		if (copy->ready.n > announced)
			break;
	}
	end_rows(copy, &buf);
	return row != NULL;
}

/* ----------------------------------------------------------------
 *		What there is to copy
 * ----------------------------------------------------------------
 */

/* Return the size in bytes of a relation with its TOAST table. */
static int64
size_of(Oid relid)
{
	Relation	rel = table_open(relid, AccessShareLock);
	int64		bytes = (int64) RelationGetNumberOfBlocks(rel) * BLCKSZ;

	if (bytes > 0 && OidIsValid(rel->rd_rel->reltoastrelid))
		bytes += size_of(rel->rd_rel->reltoastrelid);
	table_close(rel, AccessShareLock);
	return bytes;
}

/* Queue the 'L' message with the name and size of a table or partition, unless it has no pages. */
static void
queue_leaf(Copy *copy, Oid relid)
{
	CvgRel	   *info = get_rel_relkind(relid) == RELKIND_RELATION ? cvg_rel_by_oid(relid) : NULL;
	CvgCopyLeaf leaf = {relid,.bytes = info != NULL ? size_of(relid) : 0};
	CvgBuf		buf;

	if (leaf.bytes == 0)
		return;
	leaf.schema = cvg_slice_cstring(get_namespace_name(get_rel_namespace(relid)));
	leaf.name = cvg_slice_cstring(get_rel_name(relid));
	leaf.descriptor = info->desc->hash;

	/* the row state that is assumed for rows without a stored one */
	leaf.first_state = cvg_rel_move_units(info, info->first_state, info->moves, info->nlive);
	buf = cvg_message_begin(CVG_MESSAGE_LEAF);
	cvg_put_leaf(&buf, &leaf);
	cvg_message_put(&copy->ready, &buf);
}

/*
 * Queue the messages that describe the users' tables and their partitions.  Returns the OIDs of the
 * replicated tables in schema converge.
 */
static List *
queue_leaves(Copy *copy)
{
	int			nest = cvg_codec_enter();
	List	   *own = NIL;

	foreach_oid(root, cvg_registered_tables())
	{
		List	   *tree = cvg_table_tree(root, AccessShareLock);
		CvgRel	   *info = cvg_rel_by_oid(root);

		if (info == NULL)
			continue;
		if (cvg_slice_eq(info->desc->schema, cvg_slice_cstring(CVG_SCHEMA)))
		{
			own = lappend_oid(own, root);
			continue;
		}
		begin_table(info, copy);
		if (cvg_filter_hides_table(copy->filter, info))
			continue;
		foreach_oid(relid, tree)
			queue_leaf(copy, relid);
	}
	cvg_codec_leave(nest);
	return own;
}

/* Return a recent transaction id with its epoch. */
static uint64
full_xid(TransactionId xid)
{
	uint64		next = U64FromFullTransactionId(ReadNextFullTransactionId());

	return next - (uint32) ((uint32) next - xid);
}

/* ----------------------------------------------------------------
 *		The functions
 * ----------------------------------------------------------------
 */

/*
 * Wait until we have applied the caller's own entries up to last_seq, whose changes would be lost
 * when it takes our rows.  Raises an error after ENTRIES_MS.
 */
static void
await_entries(CvgDb *db, int64 last_seq)
{
	TimestampTz deadline = TimestampTzPlusMilliseconds(GetCurrentTimestamp(), ENTRIES_MS);
	CvgSlice	asker = cvg_slice_cstring(cvg_serving.replica_id);
	int64		seq;

	ConditionVariablePrepareToSleep(&db->changed);
	while ((seq = cvg_intake_progress(asker, db)) < last_seq)
	{
		if (cvg_has_come(deadline, GetCurrentTimestamp(), ENTRIES_MS))
			ereport(ERROR,
					(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
					 errmsg("node \"%s\" does not have all entries of node \"%s\"", db->node_name,
							cvg_serving.node_name),
					 errdetail("It has entries up to " INT64_FORMAT
							   ", but the latest is " INT64_FORMAT ".",
							   seq, last_seq),
					 errhint("Check that \"%s\" is in converge.peers of node \"%s\", "
							 "and see converge.stat_peers on that node.",
							 cvg_serving.node_name, db->node_name)));
		(void) ConditionVariableTimedSleep(&db->changed, 100, cvg_wait_event(CVG_WAIT_PULL));
	}
	ConditionVariableCancelSleep();
}

/* Return the seq up to which each of our entries has committed, or never will. */
static int64
read_watermark(void *arg)
{
	return cvg_log_own_watermark(((Copy *) arg)->db);
}

/* Take and register the snapshot of a Copy. */
static void
take_snapshot(void *arg)
{
	Assert(((Copy *) arg)->snapshot == NULL);
	((Copy *) arg)->snapshot = RegisterSnapshot(GetLatestSnapshot());
}

/* Flush the WAL up to a new, empty message, so that a crash cannot lose what the snapshot shows. */
static void
flush_all(void *arg)
{
	XLogFlush(cvg_log_message("pg_converge", "", 0));
}

/*
 * Check the caller, and return a new Copy.  The current memory context must last as long as the
 * answer.
 */
static Copy *
begin_copy(const char *function)
{
	Copy	   *copy = palloc0(sizeof(Copy));

	copy->db = cvg_send_begin_call(function);
	copy->ready.mcxt = CurrentMemoryContext;
	copy->ready.descriptors = CVG_HASH_CREATE("pg_converge descriptors of a snapshot", uint64,
											  uint64, CurrentMemoryContext);
	return copy;
}

/*
 * Lock the tables, take the snapshot, and queue the 'S' message that describes it.  last_seq is the
 * caller's last entry.  Returns a clock up to which the snapshot contains all writes.
 */
static CvgSlice
queue_start(Copy *copy, int64 last_seq)
{
	static const CvgHandoverOps ops = {read_watermark, take_snapshot, describe_snapshot, flush_all};
	CvgBuf		buf = cvg_new_buf();
	CvgSlice	horizon;

	await_entries(copy->db, last_seq);
	cvg_row_scan_lock(cvg_registered_tables());
	horizon = cvg_send_horizon(copy->db);
	cvg_handover_begin(&ops, copy, &copy->start);
	cvg_await_standby_for_rows(copy->db);
	copy->filter = cvg_caller_filter();

	/* refuse if changes were set aside after errors: our progress has them, our rows do not */
	cvg_change_quarantine_check_empty(copy->db);
	cvg_background_check_copy();
	cvg_join_start_encode(&copy->start, &buf);
	cvg_message_put(&copy->ready, &buf);
	return horizon;
}

/* Begin the answer to a call of converge.snapshot(), and return its Copy. */
static void *
begin_snapshot(CvgSlice request)
{
	CvgStatus	status = cvg_join_request_decode(request, NULL);
	Copy	   *copy;

	cvg_check_peer("snapshot");
	if (status != CVG_OK)
		cvg_report_bad_request("request for the list of tables", status, CVG_PROTOCOL_VERSION);
	copy = begin_copy("snapshot");
	cvg_row_scan_lock(cvg_registered_tables());
	take_snapshot(copy);
	list_tables(copy);
	copy->phase = SEND_END;
	return copy;
}

/* Begin the answer to a call of converge.copy_start(), and return its Copy. */
static void *
begin_copy_start(CvgSlice request)
{
	Copy	   *copy = begin_copy("copy_start");
	CvgReader	r = cvg_reader(request);
	CvgBuf		buf = cvg_message_begin(CVG_MESSAGE_BASIS);
	CvgBuf		known = cvg_new_buf();
	List	   *own;
	int64		last_seq;
	CvgSlice	horizon;

	cvg_get_version(&r, CVG_COPY_VERSION);
	last_seq = cvg_get_int64(&r);
	copy->compress = cvg_get_u8(&r) != 0;
	cvg_check_request(cvg_reader_finish(&r, NULL), "request for a copy");
	cvg_readded_check_settled(copy->db);
	horizon = queue_start(copy, last_seq);
	if (cvg_vclock_join(horizon, copy->start.stable, &known) != CVG_OK)
		cvg_report_stable_too_large();
	own = queue_leaves(copy);
	cvg_put_u8(&buf, 1);
	cvg_put_basis(&buf, &(CvgCopyBasis) {full_xid(copy->snapshot->xmin), cvg_buf_slice(&known),
										 copy->start.progress});
	cvg_message_put(&copy->ready, &buf);
	copy->rows = cvg_row_scan_begin(own, copy->snapshot, copy->filter, begin_table, copy);
	return copy;
}

/* Queue the 'Z' message that ends the answer, and release the snapshot. */
static void
queue_end(Copy *copy)
{
	CvgBuf		buf = cvg_message_begin(CVG_MESSAGE_END);

	cvg_put_varint(&buf, copy->messages);
	cvg_message_put(&copy->ready, &buf);
	UnregisterSnapshot(copy->snapshot);
}

/* Queue the next messages of the current phase, and advance the phase when it has no more. */
static void
queue_next(Copy *copy)
{
	int			nest = cvg_codec_enter();
	bool		more = false;

	Assert(copy->phase != SENT);
	CHECK_FOR_INTERRUPTS();
	if (copy->phase == SEND_ROWS)
		more = queue_rows(copy);
	else
		queue_end(copy);
	if (!more)
		copy->phase++;
	cvg_codec_leave(nest);
}

/* Return the next message of a Copy, or NULL after the last. */
static bytea *
next_message(void *arg, FunctionCallInfo fcinfo, bool *compress)
{
	Copy	   *copy = arg;
	bytea	   *message;

	while ((message = cvg_message_take(&copy->ready)) == NULL && copy->phase != SENT)
		queue_next(copy);
	copy->messages++;
	*compress = copy->compress;
	return message;
}

/* converge.snapshot(): return the list of replicated tables. */
CVG_FUNCTION(snapshot)
{
	return cvg_send_answer(fcinfo, begin_snapshot, next_message);
}

/*
 * converge.copy_start(): return the basis of a join, the tables, and the rows of schema converge.
 */
CVG_FUNCTION(copy_start)
{
	return cvg_send_answer(fcinfo, begin_copy_start, next_message);
}
