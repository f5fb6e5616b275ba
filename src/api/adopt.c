/*-------------------------------------------------------------------------
 *
 * adopt.c
 *	  The rows of a copy get the states that they have at the peer.
 *
 * core/gossip/copies.h says when.  Each row becomes what it is at the peer by now, with its state,
 * and rows that the peer has deleted since it was asked go.  Nothing is logged.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/table.h"
#include "access/tableam.h"
#include "api/adopt.h"
#include "catalog/descriptors.h"
#include "core/gossip/entry.h"
#include "core/gossip/sums.h"
#include "core/gossip/tables.h"
#include "guc.h"
#include "log/attach.h"
#include "log/xactlog.h"
#include "miscadmin.h"
#include "peer/conn.h"
#include "table/relcache.h"
#include "table/restamp.h"
#include "table/states.h"
#include "table/tombstone.h"
#include "utils/datum.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

#define BATCH_ROWS	1000		/* asked for at once */
#define BATCH_BYTES (8 * 1024 * 1024)
#define ANSWER_MS	60000

typedef struct Adopting
{
	List	   *tree;
	CvgConn    *conn;
	/* of one relation */
	Relation	relation;
	CvgRel	   *rel;
	CvgRestamp *restamp;
	int			n;
	TupleTableSlot *slots[BATCH_ROWS];
	CvgKey		keys[BATCH_ROWS];
} Adopting;

static void
ask(Adopting *a)
{
	CvgSlice   *keys = palloc(sizeof(CvgSlice) * a->n);
	CvgSumsRequest req = {.what = CVG_SUMS_KEYS,.n = a->n,.keys = keys};
	CvgBuf		buf;

	for (int i = 0; i < a->n; i++)
		keys[i] = a->keys[i].bytes;
	req.schema = a->rel->desc->schema;
	req.table = cvg_numbered_name(a->rel->desc->table, a->rel->desc->number);
	cvg_buf_init(&buf);
	cvg_sums_request_encode(&req, &buf);
	cvg_conn_send(a->conn, "converge.digests", cvg_buf_slice(&buf), ANSWER_MS);
}

/* What the peer has changed since it was asked. */
static void
take_values(CvgRel *rel, TupleTableSlot *slot, const CvgFetchAnswer *row, CvgReplaced *replaced)
{
	CvgDescriptor theirs;
	CvgImage	image;

	if (cvg_descriptor_decode(row->descriptor, &theirs, NULL) != CVG_OK || cvg_image_decode(row->image, &image, NULL) != CVG_OK)
		ereport(ERROR,
				(errcode(ERRCODE_PROTOCOL_VIOLATION),
				 errmsg("a peer has sent a row of table \"%s\" that cannot be read", get_rel_name(rel->rootid))));
	for (int i = 0; i < image.ncolumns; i++)
	{
		int			at = image.cols[i] < theirs.ncolumns ?
			cvg_descriptor_column(rel->desc, theirs.columns[image.cols[i]].name) : -1;
		bool		was_null;
		bool		isnull;
		Datum		was;
		Datum		value;

		if (at < 0 || rel->desc->columns[at].keypos > 0)
			continue;
		value = cvg_codec_get(&rel->columns[at].codec, image.values[i], &isnull);
		was = slot_getattr(slot, rel->columns[at].attnum, &was_null);
		if (was_null != isnull ||
			(!isnull && !datum_image_eq(was, value, rel->columns[at].codec.typbyval, rel->columns[at].codec.typlen)))
			cvg_replaced_add(replaced, rel->columns[at].attnum, value, isnull);
	}
}

/* It has been deleted there; of a delete that all have forgotten nothing is left. */
static void
take_away(Adopting *a, TupleTableSlot *slot, const CvgKey *key, CvgSlice state)
{
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	CvgStateEntry entry;
	CvgBuf		image;

	simple_table_tuple_delete(a->relation, &slot->tts_tid, snapshot);
	UnregisterSnapshot(snapshot);
	if (a->rel->state_attnum == 0)
	{
		cvg_state_find(a->rel, key, NULL, &entry);
		cvg_state_delete(&entry);
	}
	if (state.len == 0)
		return;
	cvg_xactlog_note_delete(cvg_db());
	cvg_descriptor_store(a->rel->desc_bytes);
	cvg_buf_init(&image);
	cvg_rel_put_image(a->rel, slot, NULL, &image);
	cvg_shelf_insert(CVG_TOMBSTONES, a->rel, key, state, cvg_buf_slice(&image), NULL, NULL);
}

static void
adopt_row(Adopting *a, int i, const CvgFetchAnswer *row)
{
	CvgReplaced replaced;

	if (row->state.len > 0)
		cvg_stamp_observe(cvg_db(), cvg_rowstate_last_dot(row->state).stamp);
	if (row->found != 1)
	{
		take_away(a, a->slots[i], &a->keys[i], row->state);
		return;
	}
	cvg_replaced_init_all(&replaced, a->rel);
	take_values(a->rel, a->slots[i], row, &replaced);
	cvg_restamp_row(a->restamp, a->slots[i], row->state, &replaced);
}

/* See core/gossip/sums.h: what is said before and after the rows is for who compares. */
static void
adopt_batch(Adopting *a)
{
	CvgSlice	message;
	int			i = 0;

	if (a->n == 0)
		return;
	ask(a);
	(void) cvg_conn_recv(a->conn, ANSWER_MS, &message);
	while (cvg_conn_recv(a->conn, ANSWER_MS, &message))
	{
		CvgSlice	descriptor = {NULL, 0};
		CvgReader	r;

		cvg_reader_init(&r, message);
		while (i < a->n && cvg_reader_ok(&r) && !cvg_reader_at_end(&r))
		{
			CvgFetchAnswer row;

			cvg_sums_get_row(&r, &descriptor, &row);
			if (cvg_reader_ok(&r))
				adopt_row(a, i++, &row);
		}
	}
	if (i < a->n)
		ereport(ERROR,
				(errcode(ERRCODE_PROTOCOL_VIOLATION),
				 errmsg("a peer has not told all rows of table \"%s\"", get_rel_name(a->rel->rootid))));
	a->n = 0;
}

static void
adopt_relation(Adopting *a)
{
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	TupleTableSlot *slot = table_slot_create(a->relation, NULL);
	TableScanDesc scan = cvg_table_beginscan(a->relation, snapshot);
	MemoryContext batch = AllocSetContextCreate(CurrentMemoryContext, "pg_converge rows to adopt", ALLOCSET_DEFAULT_SIZES);
	MemoryContext old = MemoryContextSwitchTo(batch);
	bool		more = true;

	while (more)
	{
		CHECK_FOR_INTERRUPTS();
		more = table_scan_getnextslot(scan, ForwardScanDirection, slot);
		if (more)
		{
			a->slots[a->n] = cvg_copy_row(a->relation, slot);
			cvg_key_of_row(a->rel, a->slots[a->n], cvg_slice(NULL, 0), &a->keys[a->n]);
			a->n++;
		}
		if (more && a->n < BATCH_ROWS && MemoryContextMemAllocated(batch, true) < BATCH_BYTES)
			continue;
		adopt_batch(a);
		MemoryContextReset(batch);
	}
	MemoryContextSwitchTo(old);
	MemoryContextDelete(batch);
	table_endscan(scan);
	ExecDropSingleTupleTableSlot(slot);
	UnregisterSnapshot(snapshot);
}

/* A CvgConnFn. */
static void
adopt_tree(CvgConn *conn, void *arg)
{
	Adopting   *a = arg;
	ListCell   *lc;

	a->conn = conn;
	cvg_conn_prepare(conn, "converge.digests", ANSWER_MS);
	foreach(lc, a->tree)
	{
		int			nest;

		a->relation = table_open(lfirst_oid(lc), NoLock);
		if (a->relation->rd_rel->relkind == RELKIND_RELATION)
		{
			a->rel = cvg_rel(a->relation);
			a->restamp = cvg_restamp_begin(a->relation, a->rel->state_attnum, false);
			nest = cvg_codec_enter();
			adopt_relation(a);
			cvg_codec_leave(nest);
			cvg_restamp_end(a->restamp);
		}
		table_close(a->relation, NoLock);
	}
}

void
cvg_adopt_rows(List *tree, const char *peer)
{
	Adopting   *a = palloc0(sizeof(Adopting));

	a->tree = tree;
	cvg_conn_use(peer, cvg_peer_conninfo(peer, false), "pg_converge replicate()", ANSWER_MS, adopt_tree, a);
}
