/*-------------------------------------------------------------------------
 *
 * rewrite_row.c
 *	  Write a row anew, as it is: then this version stays on all nodes.
 *
 * No trigger of the user's fires, for to him nothing has changed.  The row gets a state that comes
 * after all that is known of it: its own, that of a tombstone beside it, and what a peer
 * has.  It is inserted over these where no state says that it is alive, else all of its
 * units are written; and it goes to the others whole.
 *
 * A row without a key is known by its birth.  Where that one was deleted, it is another row from
 * now on.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/varlena.h"
#include "replication/capture/capture.h"
#include "replication/capture/capture_int.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/merge/strategy.h"
#include "storage/table/crdt_column.h"
#include "storage/table/lookup.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/table/restamp.h"
#include "storage/table/user_tables.h"
#include "utils/lsyscache.h"

CvgTaken
cvg_take_tombstones(const CvgWriter *w, const CvgKey *key)
{
	CvgTaken	taken = {0};
	CvgShelved	grave;

	while (cvg_find_tombstone(w, key, &grave))
	{
		taken.state = cvg_join_states(w->rel, taken.state, grave.state);
		taken.image = grave.image;
		if (w->rel->desc->flags & CVG_DESC_KEYLESS)
			break;				/* it stays with the former birth */
		(void) cvg_shelf_delete(CVG_TOMBSTONES, &grave.tid);
	}
	return taken;
}

static void
write_units(const CvgWriter *w, const char *column, CvgSlice *state, TupleTableSlot *slot,
			CvgReplaced *replaced)
{
	CvgRewriting outer = cvg_rewriting;

	cvg_rewriting = (CvgRewriting) {CVG_REWRITE_ALL, w->rel->rootid, column};
	PG_TRY();
	{
		*state = cvg_write_update(w, *state, slot, slot, slot, replaced);
	}
	PG_FINALLY();
	{
		cvg_rewriting = outer;
	}
	PG_END_TRY();
}

/* column is NULL for all of them. */
static void
write_anew(const CvgWriter *w, CvgRestamp *restamp, TupleTableSlot *slot, CvgSlice over,
		   const char *column)
{
	CvgRel	   *rel = w->rel;
	CvgSlice	state = cvg_rel_state(rel, slot);
	CvgTaken	dead;
	CvgReplaced replaced;
	TupleTableSlot *written;
	CvgKey		key;

	cvg_key_of_row(rel, slot, state, &key);
	dead = cvg_take_tombstones(w, &key);
	state = cvg_join_states(rel, cvg_join_states(rel, state, dead.state), over);
	cvg_replaced_init(&replaced, rel);
	if (state.len > 0 && dead.state.len == 0 && cvg_rowstate_alive(state, rel->desc->on_delete))
		write_units(w, column, &state, slot, &replaced);
	else
	{
		if (rel->desc->flags & CVG_DESC_KEYLESS)
			state = cvg_slice(NULL, 0);
		if (rel->desc->merges)
			cvg_crdt_insert_columns(rel, slot, dead.image, false, &replaced);
		state = cvg_write_insert(w, state, dead.image, slot, &replaced);
	}
	written = cvg_with_values(w->relation, slot, &replaced);
	cvg_rel_set_state(rel, written, cvg_varlena_copy(state));
	cvg_restamp_row(restamp, slot, state, &replaced);
	cvg_log_inserted(w, written, state);
}

void
cvg_write_row_anew(const CvgWriter *w, CvgRestamp *restamp, TupleTableSlot *slot, CvgSlice over)
{
	write_anew(w, restamp, slot, over, NULL);
}

/* A CvgLockedRowFn; arg is the state at the peer. */
static void
write_row(Relation leaf, CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	CvgRestamp *restamp = cvg_restamp_begin(leaf, rel->state_attnum, false);

	cvg_write_row_anew(&(CvgWriter) {cvg_db(), leaf, rel}, restamp, slot, *(CvgSlice *) arg);
	cvg_restamp_end(restamp);
}

bool
cvg_write_anew(CvgRel *root, CvgSlice key, CvgSlice over)
{
	int			nest = cvg_rel_codec_enter(root);
	bool		written;

	/* as storage/table/relog.h has it: a stamp, then the lock */
	(void) cvg_xactlog_stamp(cvg_db());
	written = cvg_row_lock(root, key, write_row, &over);
	cvg_codec_leave(nest);
	return written;
}

typedef struct ColumnWriter
{
	CvgWriter	writer;
	CvgRestamp *restamp;
	const char *column;
} ColumnWriter;

/* A CvgRowFn. */
static bool
write_column(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	const ColumnWriter *w = arg;

	if (cvg_rel_state(rel, slot).len > 0)
		write_anew(&w->writer, w->restamp, slot, cvg_slice(NULL, 0), w->column);
	return true;
}

void
cvg_write_column_anew(Oid rootid, AttrNumber attnum)
{
	const char *column = get_attname(rootid, attnum, true);
	List	   *tree = column != NULL ? cvg_table_tree(rootid, NoLock) : NIL;

	(void) cvg_xactlog_stamp(cvg_db());
	cvg_foreach_leaf(leaf, tree, NoLock)
	{
		CvgRel	   *rel = cvg_rel(leaf);
		ColumnWriter w = {{cvg_db(), leaf, rel}, cvg_restamp_begin(leaf, rel->state_attnum, false),
		column};

		(void) cvg_rel_each_row(rel, leaf, write_column, &w);
		cvg_restamp_end(w.restamp);
	}
}
