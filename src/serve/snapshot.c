/*-------------------------------------------------------------------------
 *
 * snapshot.c
 *	  converge.snapshot(): all replicated rows, for a node that joins.
 *
 * Everything comes from one snapshot: rows, tombstones, the progress of each origin, the
 * stable clock, and the end of the log that not every member has yet.  The receiver
 * (group/join.c) applies it like one very long entry.  core/gossip/newcomer.h decides what
 * belongs to it.
 *
 * The snapshot is held until the last message, and holds back VACUUM that long.  The tables are locked before it is
 * taken, since a command that rewrites one, or moves its states, would hide the rows from it.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/table.h"
#include "access/tableam.h"
#include "access/xlog.h"
#include "catalog/descriptors.h"
#include "catalog/node.h"
#include "catalog/origins.h"
#include "catalog/replicated.h"
#include "catalog/sql.h"
#include "catalog/versions.h"
#include "core/base/backoff.h"
#include "core/gossip/newcomer.h"
#include "core/gossip/wire.h"
#include "funcapi.h"
#include "group/reports.h"
#include "log/attach.h"
#include "log/changelog.h"
#include "log/identity.h"
#include "past/history.h"
#include "past/readded.h"
#include "serve/request.h"
#include "serve/serve.h"
#include "serve/smart_stop.h"
#include "storage/lmgr.h"
#include "table/relcache.h"
#include "table/relinfo.h"
#include "table/relkey.h"
#include "table/relrow.h"
#include "table/tombstone.h"
#include "utils/hsearch.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"
#include "varlena.h"
#include "wait_event.h"

/* A message is sent once it has reached this size. */
#define MESSAGE_BYTES	(64 * 1024)

/* How long we wait for entries of the newcomer that we lack. */
#define ENTRIES_MS		10000

/* What is sent next. */
typedef enum Phase
{
	SEND_ROWS,
	SEND_DEAD,					/* tombstones */
	SEND_QUARANTINED,			/* rows that are not visible here */
	SEND_LOG,
	SEND_END,
	SENT
} Phase;

/* Entries of one origin that some member lacks. */
typedef struct Tail
{
	int32		origin;
	char		replica_id[CVG_NAME_LEN];
	int64		after;
	int64		until;
} Tail;

typedef struct Copy
{
	CvgDb	   *db;
	CvgJoinStart start;
	MemoryContext mcxt;			/* lives as long as the answer */
	MemoryContext row_mcxt;		/* reset after each row */
	Snapshot	snapshot;
	Phase		phase;
	uint64		messages;		/* how many were sent */
	CvgMessages ready;

	List	   *tables;			/* the roots that are still to be sent */
	List	   *leaves;			/* what is left of the current table's partitions */
	Relation	rel;			/* the relation that is being read; or NULL */
	CvgRel	   *info;
	TableScanDesc scan;
	TupleTableSlot *slot;
	CvgShelfScan shelf;			/* for SEND_DEAD and SEND_QUARANTINED; its scan is NULL until begun */

	int			ntails;
	int			tail;
	Tail		tails[CVG_MAX_ORIGINS];
} Copy;

static void
queue_table(Copy *copy, const CvgJoinTable *table)
{
	CvgBuf		buf = cvg_new_buf();

	cvg_join_table_encode(table, &buf);
	cvg_message_put(&copy->ready, &buf);
}

/* List the replicated tables; with "describe", also queue a message about each. */
static void
list_tables(Copy *copy, bool describe)
{
	CvgTrusted	caller = cvg_trusted_begin();
	uint64		n;
	const CvgNamedRegistration *named = cvg_registrations_named(&n);

	for (uint64 i = 0; i < n; i++)
	{
		CvgJoinTable table = {0};
		MemoryContext old = MemoryContextSwitchTo(copy->mcxt);

		copy->tables = lappend_oid(copy->tables, named[i].relid);
		MemoryContextSwitchTo(old);
		if (!describe)
			continue;
		table.schema = cvg_slice_cstring(named[i].schema);
		table.table = cvg_slice_cstring(named[i].table);
		table.on_delete = named[i].on_delete;
		table.granularity = named[i].granularity;
		if (named[i].key_index != NULL)
			table.key_index = cvg_slice_cstring(named[i].key_index);
		table.history = cvg_history_tell(named[i].relid);
		table.readded = cvg_readded_tell(named[i].relid);
		queue_table(copy, &table);
	}
	cvg_trusted_end(&caller);
}

/* ----------------------------------------------------------------
 *		What the snapshot has of each origin
 * ----------------------------------------------------------------
 */

/* The last of our entries up to the watermark, which may be a hole itself. */
static int64
last_entry(Copy *copy, int64 watermark, int64 floor, int64 *last_seq, CvgStamp *stamp)
{
	int32		origin = copy->db->origin;
	int64		found = 0;

	*last_seq = cvg_log_last(origin, copy->snapshot, stamp);
	if (*last_seq <= watermark)
		return *last_seq;
	for (int64 step = 64; found == 0 && watermark - step / 2 > floor; step *= 16)
	{
		CvgLogScan *scan = cvg_log_scan_begin(origin, Max(watermark - step, floor) + 1,
											  watermark, copy->snapshot);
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

/* The entries of the clocks in the first message. */
typedef struct Clocks
{
	int			n;
	CvgClockEntry progress[CVG_MAX_ORIGINS];
	CvgClockEntry stamps[CVG_MAX_ORIGINS];
	CvgClockEntry horizon[CVG_MAX_ORIGINS];
	CvgClockEntry floor[CVG_MAX_ORIGINS];
} Clocks;

static void
add_origin(Copy *copy, Clocks *clocks, const CvgOriginSlot *origin, const CvgMember *members, int nmembers)
{
	CvgSlice	id = cvg_slice_cstring(pstrdup(origin->replica_id));
	Tail	   *tail = &copy->tails[copy->ntails];
	int			i = clocks->n++;

	tail->origin = origin->id;
	strlcpy(tail->replica_id, origin->replica_id, CVG_NAME_LEN);
	tail->until = origin->seq;
	tail->after = cvg_newcomer_log_after(cvg_members_acknowledged(members, nmembers, id), origin->floor, origin->seq);
	clocks->progress[i] = (CvgClockEntry) {id, origin->seq};
	clocks->stamps[i] = (CvgClockEntry) {id, origin->stamp};
	clocks->horizon[i] = (CvgClockEntry) {id, origin->horizon};
	clocks->floor[i] = (CvgClockEntry) {id, tail->after};
	if (tail->after < tail->until)
		copy->ntails++;
}

static void
describe_snapshot(void *arg, int64 watermark, CvgJoinStart *start)
{
	Copy	   *copy = arg;
	CvgDb	   *db = copy->db;
	CvgOriginSlot *origins = palloc(sizeof(db->origins));
	Clocks	   *clocks = palloc0(sizeof(Clocks));
	CvgNodeRow	node;
	int			nmembers;
	CvgMember  *members = cvg_members_known(db, &nmembers);
	int			nothers = 0;
	int			norigins;
	CvgProgressRow *rows;
	int			nrows = cvg_progress_read(copy->snapshot, &rows);

	/* the newcomer does not count among those who may lack entries */
	for (int i = 0; i < nmembers; i++)
	{
		if (!cvg_slice_eq(members[i].report.node_name, cvg_slice_cstring(cvg_serving.node_name)))
			members[nothers++] = members[i];
	}
	LWLockAcquire(&db->lock, LW_SHARED);
	norigins = db->norigins;
	memcpy(origins, db->origins, norigins * sizeof(CvgOriginSlot));
	LWLockRelease(&db->lock);
	for (int i = 0; i < norigins; i++)
	{
		CvgOriginSlot *origin = &origins[i];

		/* converge.progress says how much of it is in the rows */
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
			origin->seq = last_entry(copy, watermark, origin->floor, &start->last_seq, &origin->stamp);
			origin->seq = Max(origin->seq, origin->floor);
			origin->horizon = 0;	/* it comes with our next report */
		}
		if (origin->seq > 0 || origin->horizon > 0)
			add_origin(copy, clocks, origin, members, nothers);
	}
	start->progress = cvg_make_clock(clocks->progress, clocks->n);
	start->stamps = cvg_make_clock(clocks->stamps, clocks->n);
	start->horizon = cvg_make_clock(clocks->horizon, clocks->n);
	start->floor = cvg_make_clock(clocks->floor, clocks->n);
	if (!cvg_node_read(copy->snapshot, &node))
		ereport(ERROR,
				(errcode(ERRCODE_DATA_CORRUPTED),
				 errmsg("table \"converge.node\" is empty")));
	start->stable = node.stable;
	start->latest = (CvgStamp) pg_atomic_read_u64(&db->hlc);
}

/* ----------------------------------------------------------------
 *		Rows
 * ----------------------------------------------------------------
 */

/* Append a change that inserts the row with its present state. */
static void
put_row(CvgBuf *out, CvgSlice state, CvgSlice key, CvgSlice image)
{
	size_t		start = cvg_change_start(out, CVG_OP_INSERT, 0, state);

	cvg_change_whole_row(out, key, image);
	cvg_change_finish(out, start);
}

static void
begin_rows(CvgBuf *out, uint64 hash)
{
	*out = cvg_message_begin(CVG_MESSAGE_ROWS);
	cvg_put_u64(out, hash);
}

static void
end_rows(Copy *copy, CvgBuf *out)
{
	if (out->len > 1 + sizeof(uint64))
		cvg_message_put(&copy->ready, out);
	else
		cvg_buf_free(out);
}

/* Returns the table and its partitions, or NIL if it was dropped. */
static List *
lock_table(Oid relid)
{
	LockRelationOid(relid, AccessShareLock);
	return get_rel_name(relid) != NULL ? cvg_table_tree(relid, AccessShareLock) : NIL;
}

/* Send the table's history again: it may have changed since the tables were listed, and a name may mean another column now. */
static void
begin_table(Copy *copy, Oid relid)
{
	CvgJoinTable table = {0};

	copy->leaves = lock_table(relid);
	if (copy->leaves == NIL)
		return;
	table.schema = cvg_slice_cstring(get_namespace_name(get_rel_namespace(relid)));
	table.table = cvg_slice_cstring(get_rel_name(relid));
	table.history = cvg_history_tell(relid);
	queue_table(copy, &table);
}

/* Open the next relation that can have rows, unless one is open; false at the end of all tables. */
static bool
open_relation(Copy *copy)
{
	MemoryContext old = MemoryContextSwitchTo(copy->mcxt);

	while (copy->rel == NULL && (copy->leaves != NIL || copy->tables != NIL))
	{
		Oid			relid = linitial_oid(copy->leaves != NIL ? copy->leaves : copy->tables);

		if (copy->leaves == NIL)
		{
			copy->tables = list_delete_first(copy->tables);
			begin_table(copy, relid);
			continue;
		}
		copy->leaves = list_delete_first(copy->leaves);
		if (get_rel_relkind(relid) != RELKIND_RELATION)
			continue;
		copy->rel = table_open(relid, NoLock);
		copy->info = cvg_rel(copy->rel);
		if (copy->info == NULL)
		{
			table_close(copy->rel, NoLock);
			copy->rel = NULL;
			continue;
		}
		cvg_descriptor_store(copy->info->desc_bytes);
		copy->slot = table_slot_create(copy->rel, NULL);
		copy->scan = cvg_table_beginscan(copy->rel, copy->snapshot);
	}
	MemoryContextSwitchTo(old);
	return copy->rel != NULL;
}

static void
put_live_row(Copy *copy, CvgBuf *out)
{
	MemoryContext old = MemoryContextSwitchTo(copy->row_mcxt);
	CvgSlice	state = cvg_rel_state_as_of(copy->info, copy->slot, copy->snapshot);

	/* a row without a state was written while triggers were off, so no other node knows it */
	if (state.len > 0)
	{
		CvgBuf		key = cvg_new_buf();
		CvgBuf		image = cvg_new_buf();

		if (!(copy->info->desc->flags & CVG_DESC_KEYLESS))
			cvg_rel_put_key(copy->info, copy->slot, &key);
		cvg_rel_put_image(copy->info, copy->slot, NULL, &image);
		put_row(out, state, cvg_buf_slice(&key), cvg_buf_slice(&image));
	}
	MemoryContextSwitchTo(old);
	MemoryContextReset(copy->row_mcxt);
}

/* Queue one message of rows; false when no relation is left. */
static bool
queue_rows(Copy *copy)
{
	CvgBuf		buf;
	bool		more = true;

	if (!open_relation(copy))
		return false;
	cvg_message_put_descriptor(&copy->ready, copy->info->desc->hash);
	begin_rows(&buf, copy->info->desc->hash);
	while (more && buf.len < MESSAGE_BYTES)
	{
		more = table_scan_getnextslot(copy->scan, ForwardScanDirection, copy->slot);
		if (more)
			put_live_row(copy, &buf);
	}
	end_rows(copy, &buf);
	if (!more)
	{
		table_endscan(copy->scan);
		ExecDropSingleTupleTableSlot(copy->slot);
		table_close(copy->rel, NoLock);
		copy->rel = NULL;
	}
	return true;
}

/* The key that a row is kept under may be spelled differently (1.0, 1.00), but an insert must have it as its columns do. */
static CvgSlice
key_of_image(const CvgShelved *row)
{
	CvgImage   *image = palloc(sizeof(CvgImage));
	const CvgDescriptor *desc;
	CvgBuf		key = cvg_new_buf();

	if (row->image.len == 0 || cvg_image_decode(row->image, image, NULL) != CVG_OK ||
		(desc = cvg_descriptor_lookup(image->hash)) == NULL)
		return row->key;
	for (int k = 0; k < desc->nkeys; k++)
	{
		int			i = 0;

		while (i < image->ncolumns && image->cols[i] != desc->keycols[k])
			i++;
		if (i == image->ncolumns)
			return row->key;
		cvg_put_value(&key, image->values[i].kind, image->values[i].bytes.data, image->values[i].bytes.len);
	}
	return cvg_buf_slice(&key);
}

/*
 * Queue some deleted or quarantined rows; false after the last.  Each image is sent with the description that
 * it was made with.  A row without an image says only that it was deleted.
 */
static bool
queue_shelved(Copy *copy, CvgShelf shelf)
{
	uint64		hash = 0;
	bool		more = true;
	CvgBuf		buf = cvg_new_buf();

	if (copy->shelf.scan == NULL)
	{
		MemoryContext old = MemoryContextSwitchTo(copy->mcxt);

		cvg_shelf_begin_all(&copy->shelf, shelf, copy->snapshot);
		MemoryContextSwitchTo(old);
	}
	while (buf.len < MESSAGE_BYTES && copy->ready.n == 0 && (more = cvg_shelf_next(&copy->shelf)))
	{
		MemoryContext old = MemoryContextSwitchTo(copy->row_mcxt);
		int64		keyhash;
		Oid			relid = cvg_shelf_place(&copy->shelf, &keyhash);
		CvgRel	   *info = get_rel_name(relid) != NULL ? cvg_rel_by_oid(relid) : NULL;
		CvgShelved	row;
		uint64		here;

		cvg_shelf_row(&copy->shelf, &row);
		if (info != NULL && (shelf != CVG_TOMBSTONES || cvg_newcomer_needs(&copy->start, row.state, info->desc->on_delete)))
		{
			CvgSlice	key = info->desc->flags & CVG_DESC_KEYLESS ? cvg_slice(NULL, 0) : key_of_image(&row);
			CvgReader	reader = cvg_reader(row.image);

			here = row.image.len > sizeof(uint64) ? cvg_get_u64(&reader) : info->desc->hash;
			MemoryContextSwitchTo(old);
			if (here != hash)
			{
				if (hash != 0)
					end_rows(copy, &buf);
				cvg_descriptor_store(info->desc_bytes);
				cvg_message_put_descriptor(&copy->ready, here);
				begin_rows(&buf, here);
				hash = here;
			}
			put_row(&buf, row.state, key, row.image);
		}
		MemoryContextSwitchTo(old);
		MemoryContextReset(copy->row_mcxt);
	}
	if (hash != 0)
		end_rows(copy, &buf);
	if (!more)
		cvg_shelf_end(&copy->shelf);
	return more;
}

/* ----------------------------------------------------------------
 *		The end of the log
 * ----------------------------------------------------------------
 */

static void
queue_entry(Copy *copy, Tail *tail, const CvgLogRow *row)
{
	CvgEntryHeader header = cvg_log_header(row, tail->replica_id);
	CvgBuf		buf = cvg_message_begin(CVG_MESSAGE_ENTRIES);
	int64		nparts;

	if (row->prev_seq == 0)
		header.prev_seq = tail->after;
	nparts = cvg_message_add_entry(&copy->ready, &header, row->body, &buf);
	cvg_message_put(&copy->ready, &buf);
	copy->ready.parts = (CvgParts) {header, tail->origin, row->spill_key, nparts};
	tail->after = row->seq;
}

/* Queue a part of a large entry, or a few more entries of an origin; false when all origins are done. */
static bool
queue_log(Copy *copy)
{
	Tail	   *tail = &copy->tails[copy->tail];
	int64		begin;
	CvgLogScan *scan;
	CvgLogRow	row;
	bool		more = true;

	if (cvg_message_has_parts(&copy->ready))
	{
		cvg_message_put_part(&copy->ready, copy->snapshot);
		return true;
	}
	if (copy->tail == copy->ntails)
		return false;
	begin = tail->after;
	scan = cvg_log_scan_begin(tail->origin, begin + 1, tail->until, copy->snapshot);
	while (copy->ready.n < 64 && !cvg_message_has_parts(&copy->ready) && (more = cvg_log_scan_next(scan, &row)))
		queue_entry(copy, tail, &row);
	cvg_log_scan_end(scan);
	if (cvg_request_floor(copy->db, tail->origin) > begin)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("the log was cut while it was being sent"),
				 errhint("It is tried again. Raise converge.max_log_size until the node has joined.")));
	if (!more)
		copy->tail++;
	return true;
}

/* ----------------------------------------------------------------
 *		The function
 * ----------------------------------------------------------------
 */

/* Wait until we have the asker's own entries, which would be lost when it takes our rows. */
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
					 errmsg("node \"%s\" does not have all entries of node \"%s\"",
							db->node_name, cvg_serving.node_name),
					 errdetail("It has them up to " INT64_FORMAT ", and there are " INT64_FORMAT ".", seq, last_seq),
					 errhint("Is \"%s\" in converge.peers of \"%s\"? See converge.stat_peers there.",
							 cvg_serving.node_name, db->node_name)));
		(void) ConditionVariableTimedSleep(&db->changed, 100, cvg_wait_event(CVG_WAIT_PULL));
	}
	ConditionVariableCancelSleep();
}

static int64
read_watermark(void *arg)
{
	return cvg_log_own_watermark(((Copy *) arg)->db);
}

static void
take_snapshot(void *arg)
{
	((Copy *) arg)->snapshot = RegisterSnapshot(GetLatestSnapshot());
}

static void
flush_all(void *arg)
{
	XLogFlush(cvg_log_message("pg_converge", "", 0));
}

static Copy *
begin_copy(FuncCallContext *funcctx, CvgSlice request)
{
	static const CvgHandoverOps ops = {read_watermark, take_snapshot, describe_snapshot, flush_all};
	Copy	   *copy = palloc0(sizeof(Copy));
	CvgDb	   *db = cvg_db();
	CvgJoinRequest req;
	CvgStatus	status;
	CvgBuf		buf;

	cvg_check_peer("snapshot");
	cvg_smart_stop_mark();
	status = cvg_join_request_decode(request, &req, NULL);
	if (status != CVG_OK)
		cvg_report_bad_request("request for all rows", status, CVG_PROTOCOL_VERSION);
	if (!cvg_serving.greeted)
		ereport(ERROR,
				(errcode(ERRCODE_PROTOCOL_VIOLATION),
				 errmsg("converge.snapshot() without converge.hello() before it")));
	cvg_check_serving(db, true);
	copy->db = db;
	copy->mcxt = copy->ready.mcxt = funcctx->multi_call_memory_ctx;
	copy->row_mcxt = AllocSetContextCreate(copy->mcxt, "pg_converge row to send", ALLOCSET_DEFAULT_SIZES);
	copy->ready.descriptors = CVG_HASH_CREATE("pg_converge descriptors of a snapshot", uint64, uint64, funcctx->multi_call_memory_ctx);
	if (req.tables)
		take_snapshot(copy);
	else
	{
		await_entries(db, req.last_seq);
		foreach_oid(relid, cvg_registered_tables())
			(void) lock_table(relid);
		cvg_handover_begin(&ops, copy, &copy->start);
		cvg_buf_init(&buf);
		cvg_join_start_encode(&copy->start, &buf);
		cvg_message_put(&copy->ready, &buf);
	}
	list_tables(copy, req.tables);
	copy->phase = req.tables ? SEND_END : SEND_ROWS;
	return copy;
}

static void
queue_end(Copy *copy)
{
	CvgBuf		buf = cvg_message_begin(CVG_MESSAGE_END);

	cvg_put_varint(&buf, copy->messages);
	cvg_message_put(&copy->ready, &buf);
	UnregisterSnapshot(copy->snapshot);
}

/* Queue what comes next, in the order in which it is needed. */
static void
go_on(Copy *copy)
{
	int			nest = cvg_codec_enter();
	bool		more = false;

	CHECK_FOR_INTERRUPTS();
	if (copy->phase == SEND_ROWS)
		more = queue_rows(copy);
	else if (copy->phase == SEND_DEAD || copy->phase == SEND_QUARANTINED)
		more = queue_shelved(copy, copy->phase == SEND_DEAD ? CVG_TOMBSTONES : CVG_QUARANTINE);
	else if (copy->phase == SEND_LOG)
		more = queue_log(copy);
	else
		queue_end(copy);
	if (!more)
		copy->phase++;
	cvg_codec_leave(nest);
}

CVG_FUNCTION(snapshot)
{
	FuncCallContext *funcctx;
	Copy	   *copy;
	bytea	   *message;

	if (SRF_IS_FIRSTCALL())
	{
		MemoryContext old;

		funcctx = SRF_FIRSTCALL_INIT();
		old = MemoryContextSwitchTo(funcctx->multi_call_memory_ctx);
		funcctx->user_fctx = begin_copy(funcctx, cvg_datum_slice(PG_GETARG_DATUM(0)));
		MemoryContextSwitchTo(old);
	}
	funcctx = SRF_PERCALL_SETUP();
	copy = funcctx->user_fctx;
	while ((message = cvg_message_take(&copy->ready)) == NULL && copy->phase != SENT)
		go_on(copy);
	if (message == NULL)
		SRF_RETURN_DONE(funcctx);
	copy->messages++;
	SRF_RETURN_NEXT(funcctx, PointerGetDatum(message));
}
