/*-------------------------------------------------------------------------
 *
 * late_restatements.c
 *	  Restating a large row only at the commit, if no branch reads its table.
 *
 * A job may update one column of such a row many times.  Its drafts need a restatement all the same
 * (core/log/stripper.h), since somebody may open the table before the job commits.  But no command
 * at a branch depends on them, so a late one will do.  That logs the row twice, so a row's first
 * restatement is an ordinary one.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <xxhash.h>

#include "access/detoast.h"
#include "access/heaptoast.h"
#include "access/xact.h"
#include "node/catalog/terms.h"
#include "replication/capture/capture_int.h"
#include "steps.h"
#include "storage/rows/relog.h"
#include "storage/table/relcache.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"

/* A large row that this transaction has restated. */
typedef struct LargeRow
{
	XXH128_hash_t hash;			/* of its descriptor and key */
	Oid			rootid;
	uint64		descriptor;
	CvgSlice	key;			/* empty unless a restatement is due */
} LargeRow;

static HTAB *rows = NULL;		/* in the memory of the transaction rows_of */
static LocalTransactionId rows_of = InvalidLocalTransactionId;

/* Are the values of a row too large to be stored as they are? */
static bool
is_large(TupleTableSlot *slot)
{
	Size		size = 0;

	slot_getallattrs(slot);
	for (int i = 0; i < slot->tts_tupleDescriptor->natts; i++)
	{
		if (!slot->tts_isnull[i] && TupleDescAttr(slot->tts_tupleDescriptor, i)->attlen == -1)
			size += toast_raw_datum_size(slot->tts_values[i]);
	}
	return size > TOAST_TUPLE_THRESHOLD;
}

bool
cvg_restate_late(const CvgWriter *w, TupleTableSlot *slot, CvgSlice state)
{
	CvgKey		key;
	XXH128_hash_t hash;
	LargeRow   *row;
	MemoryContext old;
	bool		found;

	if (w->rel->desc->nkeys == 0 || !is_large(slot) ||
		cvg_table_access(w->rel->rootid).read != CVG_REACH_NONE)
		return false;
	if (rows == NULL || rows_of != CVG_MY_LXID())
		rows = CVG_HASH_CREATE("pg_converge large rows", XXH128_hash_t, LargeRow,
							   TopTransactionContext);
	rows_of = CVG_MY_LXID();
	cvg_key_of_row(w->rel, slot, state, &key);
	hash = XXH3_128bits_withSeed(key.bytes.data, key.bytes.len, w->rel->desc->hash);
	row = hash_search(rows, &hash, HASH_ENTER, &found);
	old = MemoryContextSwitchTo(TopTransactionContext);
	if (!found)
		*row = (LargeRow) {hash, w->rel->rootid, w->rel->desc->hash};
	else if (row->key.len == 0)
		row->key = cvg_slice_copy(key.bytes);
	MemoryContextSwitchTo(old);
	return found;
}

/* Log the late restatement of a row. */
static void
restate(LargeRow *row)
{
	CvgRel	   *root = get_rel_name(row->rootid) != NULL ? cvg_rel_by_oid(row->rootid) : NULL;

	/* if we have altered the table, the key may not fit; but our lock has then kept it closed */
	if (root != NULL && root->desc->hash == row->descriptor)
		cvg_relog_rows(row->rootid, list_make2(&row->key, &row->key));
}

/* Step before a commit: log the restatements that are due. */
void
cvg_restatements_before_commit(void)
{
	HASH_SEQ_STATUS scan;
	LargeRow   *row;

	CVG_ASSERT_ARMED(rows != NULL && rows_of == CVG_MY_LXID());
	if (rows == NULL || rows_of != CVG_MY_LXID())
		return;
	CommandCounterIncrement();
	PushActiveSnapshot(GetLatestSnapshot());
	hash_seq_init(&scan, rows);
	while ((row = hash_seq_search(&scan)) != NULL)
	{
		if (row->key.len > 0)
			restate(row);
	}
	PopActiveSnapshot();
	rows = NULL;
}
