/*-------------------------------------------------------------------------
 *
 * missing_rows.c
 *	  The sending side of a resync: converge.log_bounds(), missing_rows() and copy_rest().
 *
 * The peer's receiver calls these functions (resync.c, resync_receive.c).  copy_rest() is the
 * variant of missing_rows() that completes a join: it leaves out the rows that the joining node has
 * already loaded (core/copy/bulk_copy.h), and adds the tail of the log.  core/copy/resync.h has the
 * rules and the messages.  An answer has two stages.  First all replicated tables are read with one
 * snapshot, and the rows that the peer lacks are sorted by their position.  Then the snapshot and
 * the locks are released, and the sorted rows are sent.  So a slow link holds back neither VACUUM
 * nor DDL here.
 *
 * The *position* of a row is the timestamp of its latest write that the peer lacks.  A *checkpoint*
 * tells the peer up to which position it has all rows, so that it can resume from there.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/transam.h"
#include "access/xlog.h"
#include "catalog/pg_operator_d.h"
#include "catalog/pg_type_d.h"
#include "core/base/backoff.h"
#include "core/copy/newcomer.h"
#include "core/copy/resync.h"
#include "executor/executor.h"
#include "funcapi.h"
#include "group/copy/log_tail.h"
#include "group/copy/resync_census.h"
#include "group/copy/send.h"
#include "node/backend/varlena.h"
#include "node/backend/wait_event.h"
#include "node/catalog/change_quarantine.h"
#include "node/catalog/history.h"
#include "node/catalog/meta.h"
#include "node/catalog/origins.h"
#include "node/catalog/replicated.h"
#include "node/catalog/versions.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/origin_slots.h"
#include "node/sql/release_snapshot.h"
#include "node/sql/sql.h"
#include "replication/branch/standby.h"
#include "replication/serve/requester.h"
#include "replication/serve/serve.h"
#include "schema/run/background.h"
#include "storage/log/changelog.h"
#include "storage/rows/rowscan.h"
#include "utils/builtins.h"
#include "utils/hsearch.h"
#include "utils/resowner.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"
#include "utils/tuplesort.h"

/* Rows between two checkpoints; a broken link loses about this much. */
#define CHUNK_BYTES		(64 * 1024)

/* While tables are read, the peer hears from us at this interval. */
#define WORKING_MS		1000

/*
 * How often to try for an *exact* snapshot: one that shows none of our entries without all earlier
 * ones, and without the entries of others that they depend on.  After that its rows may be a few
 * own entries ahead of its progress.  The peer gets those entries from the log right afterwards.
 */
#define SNAPSHOT_TRIES	2000

/* The columns of the sort, from 0. */
enum
{
	ITEM_POSITION, ITEM_DESCRIPTOR, ITEM_LETTER, ITEM_CHANGE, ITEM_COLUMNS
};

/* What an Answer is doing.  The stages come in this order. */
typedef enum Stage
{
	READ_ROWS,
	READ_KEYS,					/* a second scan, for the census */
	SEND_ROWS,
	SENT
} Stage;

/* The state of one call of missing_rows() or copy_rest(). */
typedef struct Answer
{
	CvgDb	   *db;
	CvgResyncRequest req;
	CvgCopyBasis basis;			/* copy_rest(): the first snapshot of the join */
	Oid		   *complete;		/* copy_rest(): relations that the peer has loaded; sorted */
	int			ncomplete;
	bool		wants_tail;
	CvgJoinStart start;
	Stage		stage;
	CvgMessages ready;			/* messages that wait to be returned */
	CvgMessages last;			/* follow all rows: the tail of the log, and the end */
	uint64		messages;		/* how many were sent */

	/* while tables are read */
	ResourceOwner reading;		/* has the snapshot and the locks */
	Snapshot	snapshot;
	CvgRowFilter filter;
	uint64		next_xid;		/* read after the snapshot was taken */
	CvgSlice	horizon;		/* the snapshot has all writes up to these timestamps */
	int64	   *pending;		/* by origin slot: the seq that our entries may depend on */
	int			npending;
	List	   *whole;			/* OIDs of the tables that are sent whole */
	CvgRowScan *scan;
	CvgCensus  *census;			/* NULL: none was asked for */

	Tuplesortstate *sort;
	TupleTableSlot *in;
	TupleTableSlot *out;
	int64		nrows;
	CvgStamp	position;		/* of the last row that was queued */
} Answer;

/* The hash key for grouping rows into messages: their descriptor and message type. */
typedef struct RowsKind
{
	uint64		descriptor;
	uint64		letter;			/* as wide, so that there is no padding */
} RowsKind;

/* The message that collects the rows of one kind in the current chunk. */
typedef struct RowsMessage
{
	RowsKind	kind;
	CvgBuf		message;
} RowsMessage;

/* ----------------------------------------------------------------
 *		The snapshot: see CvgResyncSource
 * ----------------------------------------------------------------
 */

/* Note up to which timestamps the snapshot that is taken next will contain all writes. */
static void
read_horizon(void *arg)
{
	Answer	   *a = arg;

	a->horizon = cvg_send_horizon(a->db);
}

/* Return the seq up to which each of our entries has committed, or never will. */
static int64
read_watermark(void *arg)
{
	return cvg_log_own_watermark(((Answer *) arg)->db);
}

/*
 * Replace the Answer's snapshot with a new one, and note which entries of other origins our own
 * entries may depend on by now.
 */
static void
take_snapshot(void *arg)
{
	Answer	   *a = arg;

	UnregisterSnapshot(a->snapshot);
	a->snapshot = RegisterSnapshot(GetLatestSnapshot());
	a->next_xid = U64FromFullTransactionId(ReadNextFullTransactionId());
	LWLockAcquire(&a->db->lock, LW_SHARED);
	for (a->npending = 0; a->npending < cvg_db_origins(a->db)->n; a->npending++)
	{
		const CvgOriginSlot *slot = &cvg_db_origins(a->db)->slots[a->npending];

		a->pending[a->npending] = slot->id != a->db->origin ? slot->pending_seq : 0;
	}
	LWLockRelease(&a->db->lock);
}

/*
 * Return how many of our entries after the watermark the snapshot shows, and set *last to the seq
 * of the last one, if any.
 */
static int64
count_after(void *arg, int64 watermark, int64 *last)
{
	Answer	   *a = arg;
	CvgLogScan *scan = cvg_log_scan_begin(a->db->origin, watermark + 1, PG_INT64_MAX, a->snapshot);
	CvgLogRow	row;
	int64		n;

	for (n = 0; cvg_log_scan_next(scan, &row); n++)
		*last = row.seq;
	cvg_log_scan_end(scan);
	return n;
}

/* Does the snapshot's progress cover the entries that take_snapshot() has noted? */
static bool
has_dependencies(void *arg)
{
	Answer	   *a = arg;
	CvgProgressRow *rows;
	int			nrows = cvg_progress_read(a->snapshot, &rows);
	bool		has = true;

	LWLockAcquire(&a->db->lock, LW_SHARED);
	for (int i = 0; i < a->npending; i++)
	{
		int64		shown = 0;

		for (int k = 0; k < nrows; k++)
			shown = rows[k].origin == cvg_db_origins(a->db)->slots[i].id ? rows[k].reached.seq :
																		   shown;
		has &= shown >= a->pending[i];
	}
	LWLockRelease(&a->db->lock);
	pfree(rows);
	return has;
}

/*
 * Take the snapshot, flush the WAL of all that it shows, and queue the 'S' message that describes
 * it.
 */
static void
queue_start(Answer *a)
{
	static const CvgResyncSource source = {
		read_horizon, read_watermark, take_snapshot, count_after, has_dependencies
	};
	CvgBuf		horizon = cvg_new_buf();
	CvgBuf		buf = cvg_new_buf();
	int64		until;

	a->pending = palloc(sizeof(int64) * CVG_MAX_ORIGINS);
	for (int i = 1; !cvg_resync_snapshot(&source, a, &until) && i < SNAPSHOT_TRIES; i++)
		(void) cvg_wait_latch(1, CVG_WAIT_PULL);
	cvg_snapshot_describe(a->db, a->snapshot, until, &a->start);
	if (cvg_vclock_join(a->start.horizon, a->horizon, &horizon) == CVG_OK)
		a->start.horizon = cvg_buf_slice(&horizon);

	/* an empty WAL message gives a position after all that has committed */
	XLogFlush(cvg_log_message("pg_converge", "", 0));
	cvg_await_standby_for_rows(a->db);
	cvg_join_start_encode(&a->start, &buf);
	cvg_message_put(&a->ready, &buf);
}

/* ----------------------------------------------------------------
 *		Reading
 * ----------------------------------------------------------------
 */

/*
 * Queue a 'U' message for each table whose changes this node has skipped.  Our progress covers
 * those changes, but our rows do not contain them.
 */
static void
queue_unapplied(Answer *a)
{
	foreach_ptr(CvgPastName, name, cvg_history_passed_tables())
	{
		CvgBuf		buf = cvg_message_begin(CVG_MESSAGE_UNAPPLIED);

		cvg_put_slice(&buf, name->schema);
		cvg_put_slice(&buf, cvg_numbered_name(name->table, Max(name->number, 1)));
		cvg_message_put(&a->ready, &buf);
	}
}

/*
 * Queue an 'H' message, the promise to send all rows, for each table that the peer wants whole
 * (resync_whole.c) and that is replicated here.
 */
static void
queue_promises(Answer *a)
{
	CvgReader	r = cvg_reader(a->req.whole_tables);

	while (cvg_reader_has_more(&r))
	{
		CvgSlice	schema = cvg_get_object_name(&r);
		CvgSlice	table = cvg_get_numbered_name(&r);
		Oid			relid = cvg_history_oid(schema, table);
		CvgBuf		buf;

		if (!OidIsValid(relid))
			continue;
		a->whole = lappend_oid(a->whole, relid);
		buf = cvg_message_begin(CVG_MESSAGE_PROMISE);
		cvg_put_slice(&buf, schema);
		cvg_put_slice(&buf, table);
		cvg_message_put(&a->ready, &buf);
	}
}

/*
 * Queue the descriptor of a table that the scan has reached, if a column has a merge strategy.
 * Strategies travel in descriptors, and may have been set although no row is sent.
 */
static void
begin_table(CvgRel *root, void *arg)
{
	for (int i = 0; i < root->desc->ncolumns; i++)
	{
		if (root->desc->columns[i].flags & CVG_COL_STRATEGY)
			cvg_message_put_described(&((Answer *) arg)->ready, root, root->desc->hash);
	}
}

/* Create the sort that orders the rows to be sent by position. */
static void
begin_sort(Answer *a)
{
	TupleDesc	desc = CreateTemplateTupleDesc(ITEM_COLUMNS);
	AttrNumber	key = ITEM_POSITION + 1;
	Oid			less = Int8LessOperator;
	Oid			collation = InvalidOid;
	bool		nulls_first = false;

	for (int i = 0; i < ITEM_COLUMNS; i++)
		TupleDescInitEntry(desc, i + 1, NULL, i == ITEM_CHANGE ? BYTEAOID : INT8OID, -1, 0);
	desc = BlessTupleDesc(desc);
	a->in = MakeSingleTupleTableSlot(desc, &TTSOpsVirtual);
	a->out = MakeSingleTupleTableSlot(desc, &TTSOpsMinimalTuple);
	a->sort = tuplesort_begin_heap(desc, 1, &key, &less, &collation, &nulls_first,
								   maintenance_work_mem, NULL, TUPLESORT_NONE);
}

/* Has the joining node already got the current row of the scan from converge.copy_tables()? */
static bool
was_sent_ahead(Answer *a, const CvgScannedRow *row)
{
	return row->location == CVG_ROW_LIVE && a->ncomplete > 0 &&
		!list_member_oid(a->whole, row->info->rootid) &&
		bsearch(&row->info->relid, a->complete, a->ncomplete, sizeof(Oid), oid_cmp) != NULL &&
		cvg_copy_was_sent_ahead(&a->basis, cvg_send_is_settled(a->scan, &a->basis, a->next_xid),
						 row->state, a->start.progress);
}

/*
 * Add the current row of the scan to the sort, if the peer needs it.  "outer" is the resource owner
 * for the sort's files, which must outlive a->reading.
 */
static void
sort_row(Answer *a, const CvgScannedRow *row, ResourceOwner outer)
{
	CvgOnDelete policy = row->info->desc->on_delete;
	bool		dead = row->location == CVG_ROW_TOMBSTONE;

	/* discarding a quarantined row is no write, so no clock says whether the peer knows of it */
	bool		discarded = dead && cvg_rowstate_alive(row->state, policy);
	CvgSlice	known = list_member_oid(a->whole, row->info->rootid) ? a->req.whole_known :
		a->req.known;
	CvgStamp	position = discarded ? PG_INT64_MAX : cvg_resync_position(row->state, known);
	CvgBuf		item;

	Assert(CurrentResourceOwner == a->reading);

	/* the peer needs no row whose writes it has, and no tombstone that our stable clock covers */
	if (position == 0 || (dead && !discarded && !cvg_newcomer_needs(&a->start, row->state, policy)))
		return;
	cvg_message_put_described(&a->ready, row->info, row->descriptor);
	cvg_varlena_begin(&item);
	if (discarded)
		cvg_row_scan_put_delete(a->scan, row->state, 0, &item);
	else
		cvg_row_scan_put_insert(a->scan, &item);
	ExecStoreAllNullTuple(a->in);
	memset(a->in->tts_isnull, 0, sizeof(bool) * ITEM_COLUMNS);
	a->in->tts_values[ITEM_POSITION] = Int64GetDatum(position);
	a->in->tts_values[ITEM_DESCRIPTOR] = UInt64GetDatum(row->descriptor);
	a->in->tts_values[ITEM_LETTER] =
		Int64GetDatum(row->location == CVG_ROW_LIVE ? CVG_MESSAGE_LIVE_ROWS : CVG_MESSAGE_ROWS);
	a->in->tts_values[ITEM_CHANGE] = cvg_varlena_finish(&item);
	CurrentResourceOwner = outer;
	tuplesort_puttupleslot(a->sort, a->in);
	CurrentResourceOwner = a->reading;
	cvg_buf_free(&item);
	a->nrows++;
}

/* Queue a 'W' message with the number of rows found so far, which also serves as a keepalive. */
static void
queue_working(Answer *a)
{
	CvgBuf		buf = cvg_message_begin(CVG_MESSAGE_WORKING);

	cvg_put_varint(&buf, (uint64) a->nrows);
	cvg_message_put(&a->ready, &buf);
}

/* Queue a message of the census for the Answer "arg". */
static void
queue_keys(CvgBuf *message, void *arg)
{
	cvg_message_put(&((Answer *) arg)->ready, message);
}

/* Go on after a scan has ended: to a second scan if the census needs one, or else to sending. */
static void
end_scan(Answer *a)
{
	MemoryContext old = MemoryContextSwitchTo(a->ready.mcxt);
	List	   *differing = a->census != NULL ? cvg_census_end_scan(a->census) : NIL;

	a->stage = differing != NIL ? READ_KEYS : SEND_ROWS;
	if (differing != NIL)
		a->scan = cvg_row_scan_begin(differing, a->snapshot, a->filter, NULL, NULL);
	MemoryContextSwitchTo(old);
}

/* Release the snapshot and the table locks, under which nothing was written. */
static void
end_reading(Answer *a)
{
	Assert(CurrentResourceOwner != a->reading);
	UnregisterSnapshotFromOwner(a->snapshot, a->reading);
	ResourceOwnerRelease(a->reading, RESOURCE_RELEASE_BEFORE_LOCKS, false, false);
	ResourceOwnerRelease(a->reading, RESOURCE_RELEASE_LOCKS, false, false);
	ResourceOwnerRelease(a->reading, RESOURCE_RELEASE_AFTER_LOCKS, false, false);
	ResourceOwnerDelete(a->reading);
}

/*
 * Scan rows for up to WORKING_MS, and queue a keepalive.  After the last scan, release the snapshot
 * and sort the rows.
 */
static void
read_rows(Answer *a)
{
	ResourceOwner outer = CurrentResourceOwner;
	TimestampTz began = GetCurrentTimestamp();
	int			nest = cvg_codec_enter();
	CvgScannedRow *row;
	bool		more;

	Assert(a->stage == READ_ROWS || a->stage == READ_KEYS);
	cvg_lift_temp_file_limit(&nest);
	cvg_requester->flush();
	CurrentResourceOwner = a->reading;
	for (uint64 n = 1; (more = cvg_row_scan_step(a->scan, &row)); n++)
	{
		if (row != NULL && a->census != NULL)
			cvg_census_count(a->census, a->scan, row);
		if (row != NULL && a->stage == READ_ROWS && !was_sent_ahead(a, row))
			sort_row(a, row, outer);
		if (n % 256 == 0 && cvg_has_passed(began, GetCurrentTimestamp(), WORKING_MS))
			break;
	}
	if (!more)
		end_scan(a);
	CurrentResourceOwner = outer;
	queue_working(a);
	if (a->stage == SEND_ROWS)
	{
		end_reading(a);
		tuplesort_performsort(a->sort);
	}
	cvg_codec_leave(nest);
}

/* ----------------------------------------------------------------
 *		Sending
 * ----------------------------------------------------------------
 */

/* Append the row that the sort has returned to the message of its kind, and return its size. */
static size_t
add_item(Answer *a, HTAB *groups)
{
	RowsKind	kind;
	CvgSlice	change;
	RowsMessage	   *group;
	bool		found;

	slot_getallattrs(a->out);
	a->position = DatumGetInt64(a->out->tts_values[ITEM_POSITION]);
	kind.descriptor = DatumGetUInt64(a->out->tts_values[ITEM_DESCRIPTOR]);
	kind.letter = DatumGetUInt64(a->out->tts_values[ITEM_LETTER]);
	change = cvg_datum_slice(a->out->tts_values[ITEM_CHANGE]);
	group = hash_search(groups, &kind, HASH_ENTER, &found);
	if (!found)
	{
		group->message = cvg_message_begin((char) kind.letter);
		cvg_put_u64(&group->message, kind.descriptor);
	}
	cvg_put_bytes(&group->message, change.data, change.len);
	return change.len;
}

/* Queue about CHUNK_BYTES of sorted rows, followed by a checkpoint or by the end of the answer. */
static void
queue_chunk(Answer *a)
{
	HTAB	   *groups = CVG_HASH_CREATE("pg_converge rows to send", RowsKind, RowsMessage,
										 CurrentMemoryContext);
	CvgStamp	before = a->position;
	HASH_SEQ_STATUS each;
	RowsMessage	   *group;
	CvgBuf		buf;
	size_t		bytes = 0;

	Assert(a->stage == SEND_ROWS);
	while (bytes < CHUNK_BYTES && tuplesort_gettupleslot(a->sort, true, false, a->out, NULL))
		bytes += add_item(a, groups);
	hash_seq_init(&each, groups);
	while ((group = hash_seq_search(&each)) != NULL)
		cvg_message_put(&a->ready, &group->message);
	if (bytes < CHUNK_BYTES)
	{
		buf = cvg_message_begin(CVG_MESSAGE_END);
		cvg_put_varint(&buf, a->messages + a->ready.n + a->last.n);
		cvg_message_put(&a->last, &buf);
		tuplesort_end(a->sort);
		a->stage = SENT;
	}
	else if (a->position > before)
	{
		/* more rows may have the position of the last one */
		buf = cvg_message_begin(CVG_MESSAGE_CHECKPOINT);
		cvg_put_u64(&buf, (uint64) (a->position - 1));
		cvg_message_put(&a->ready, &buf);
	}
}

/* ----------------------------------------------------------------
 *		The functions
 * ----------------------------------------------------------------
 */

/* Return the OIDs of the tables that a request is about. */
static List *
requested_tables(const CvgResyncRequest *req)
{
	CvgReader	r = cvg_reader(req->whole_tables);
	List	   *tables;

	if (!req->only_whole)
		return cvg_registered_tables();
	tables = list_make2_oid(cvg_relation_named(CVG_SCHEMA, "commands"),
							cvg_relation_named(CVG_SCHEMA, "notes"));
	while (cvg_reader_has_more(&r))
	{
		CvgSlice	schema = cvg_get_object_name(&r);

		tables = list_append_unique_oid(tables, cvg_history_oid(schema, cvg_get_numbered_name(&r)));
	}
	return list_delete_oid(tables, InvalidOid);
}

/*
 * Decode a request for missing rows, lock the tables, take the snapshot and begin the scan.
 * Returns "a".  Call in a memory context that lasts as long as the answer.
 */
static Answer *
begin_answer(Answer *a, CvgSlice request)
{
	ResourceOwner outer = CurrentResourceOwner;
	CvgStatus	status = cvg_resync_request_decode(request, &a->req);
	int			nest;

	if (status != CVG_OK)
		cvg_report_bad_request("request for missing rows", status, CVG_PROTOCOL_VERSION);
	a->ready.mcxt = a->last.mcxt = CurrentMemoryContext;
	a->ready.descriptors = CVG_HASH_CREATE("pg_converge descriptors sent", uint64, uint64,
										   CurrentMemoryContext);
	begin_sort(a);

	CurrentResourceOwner = a->reading = ResourceOwnerCreate(outer, "pg_converge missing rows");
	nest = cvg_limit_lock_waits();
	cvg_row_scan_lock(requested_tables(&a->req));
	AtEOXact_GUC(true, nest);
	queue_start(a);
	a->filter = cvg_caller_filter();

	/* refuse if changes were set aside after errors: our progress has them, our rows do not */
	cvg_change_quarantine_check_empty(a->db);
	cvg_background_check_copy();
	if (a->wants_tail && a->filter.branch == NULL)
		cvg_tail_queue_all(a->db, a->snapshot, &a->start, &a->last);
	queue_unapplied(a);
	queue_promises(a);
	if (a->req.census.len > 0)
		a->census = cvg_census_begin(a->req.census, queue_keys, a);
	a->scan = cvg_row_scan_begin(requested_tables(&a->req), a->snapshot, a->filter, begin_table, a);
	CurrentResourceOwner = outer;
	return a;
}

/* Begin the answer to a call of converge.missing_rows(), and return its Answer. */
static void *
begin_missing_rows(CvgSlice request)
{
	Answer	   *a = palloc0_object(Answer);

	a->db = cvg_send_begin_call("missing_rows");
	return begin_answer(a, request);
}

/* Begin the answer to a call of converge.copy_rest(), and return its Answer. */
static void *
begin_copy_rest(CvgSlice request)
{
	Answer	   *a = palloc0_object(Answer);
	CvgReader	r = cvg_reader(request);
	CvgSlice	inner;
	int			max = 0;

	a->db = cvg_send_begin_call("copy_rest");
	cvg_get_version(&r, CVG_COPY_VERSION);
	inner = cvg_get_slice(&r, r.len);
	a->basis = cvg_get_basis(&r);
	while (cvg_reader_has_more(&r))
	{
		Oid			id = (Oid) cvg_get_varint_max(&r, PG_UINT32_MAX);

		if (id == CVG_COPY_LOG_ID)
		{
			a->wants_tail = true;
			continue;
		}
		a->complete = cvg_array_reserve(a->complete, a->ncomplete, &max, 1, sizeof(Oid));
		a->complete[a->ncomplete++] = id;
	}
	cvg_check_request(cvg_reader_finish(&r, NULL), "request for the rest of a copy");
	if (a->ncomplete > 0)
		qsort(a->complete, a->ncomplete, sizeof(Oid), oid_cmp);
	return begin_answer(a, inner);
}

/* Return the next message of an Answer, or NULL after the last. */
static bytea *
next_message(void *arg, FunctionCallInfo fcinfo, bool *compress)
{
	Answer	   *a = arg;
	bytea	   *message;

	while ((message = cvg_message_take(&a->ready)) == NULL && a->stage != SENT)
		(a->stage == SEND_ROWS ? queue_chunk : read_rows) (a);
	if (message == NULL)
		message = cvg_message_take(&a->last);

	/* the snapshot of the calling statement would hold back VACUUM too */
	if (a->stage >= SEND_ROWS)
		cvg_snapshot_give_back(fcinfo);
	a->messages++;
	*compress = a->req.compress;
	return message;
}

/* converge.missing_rows(): return the rows with writes that the caller's clock does not cover. */
CVG_FUNCTION(missing_rows)
{
	return cvg_send_answer(fcinfo, begin_missing_rows, next_message);
}

/* converge.copy_rest(): return the rows that a joining node lacks after converge.copy_tables(). */
CVG_FUNCTION(copy_rest)
{
	return cvg_send_answer(fcinfo, begin_copy_rest, next_message);
}

/*
 * converge.log_bounds(): return our progress and stable clock, and for each origin the seq after
 * which our log has all entries.  Those floors are read last, so an entry above its floor can be
 * served.
 */
CVG_FUNCTION(log_bounds)
{
	CvgDb	   *db = cvg_send_begin_call("log_bounds");
	CvgLogBounds bounds = {.progress = cvg_progress_clock(db),.stable = cvg_stable_clock(db)};
	CvgClockEntry *floors = palloc(sizeof(CvgClockEntry) * CVG_MAX_ORIGINS);
	int			n = 0;
	CvgBuf		out;

	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_vclock_foreach(entry, bounds.progress)
	{
		const CvgOriginSlot *slot = cvg_origin_slot_by_name(db, entry.id);

		floors[n++] = (CvgClockEntry) {entry.id, slot != NULL ? slot->floor : 0};
	}
	LWLockRelease(&db->lock);
	bounds.floor = cvg_make_clock(floors, n);
	cvg_varlena_begin(&out);
	cvg_log_bounds_encode(&bounds, &out);
	PG_RETURN_DATUM(cvg_varlena_finish(&out));
}
