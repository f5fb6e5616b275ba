/*-------------------------------------------------------------------------
 *
 * anew.c
 *	  Write a row anew, as it is: then this version stays on all nodes.
 *
 * No trigger of the user's fires, for to him nothing has changed.  The row gets a state that comes
 * after all that is known of it: its own, that of a tombstone beside it, and what a peer
 * has.  It is inserted over these where no state says that it is alive, else all of its
 * units are written; and it goes to the others whole.
 *
 * A row without a key is known by its birth.  Where that one was deleted, it is another row from now on.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "capture/capture.h"
#include "capture/capture_int.h"
#include "log/attach.h"
#include "log/xactlog.h"
#include "merge/strategy.h"
#include "table/crdt_column.h"
#include "table/lookup.h"
#include "table/restamp.h"

typedef struct Anew
{
	CvgDb	   *db;
	CvgSlice	over;
} Anew;

/* The tombstones of the key go into the row; image is that of the last one. */
static CvgSlice
take_tombstones(CvgDb *db, CvgRel *rel, const CvgKey *key, CvgSlice *image)
{
	CvgSlice	state = {NULL, 0};
	CvgShelved	grave;

	while (cvg_find_tombstone(db, rel, key, &grave))
	{
		state = cvg_join_states(rel, state, grave.state);
		*image = grave.image;
		if (rel->desc->flags & CVG_DESC_KEYLESS)
			break;				/* it stays with the former birth */
		(void) cvg_shelf_delete(CVG_TOMBSTONES, &grave.tid);
	}
	return state;
}

static void
write_all_units(CvgDb *db, CvgRel *rel, CvgSlice old, TupleTableSlot *slot, CvgBuf *out, CvgReplaced *replaced)
{
	CvgRewriting outer = cvg_rewriting;

	cvg_rewriting = (CvgRewriting) {CVG_REWRITE_ALL, rel->rootid, NULL};
	PG_TRY();
	{
		cvg_write_update(db, rel, old, slot, slot, slot, out, replaced);
	}
	PG_FINALLY();
	{
		cvg_rewriting = outer;
	}
	PG_END_TRY();
}

/* A CvgLockedRowFn. */
static void
write_row(Relation leaf, CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	const Anew *anew = arg;
	CvgSlice	state = cvg_rel_state(rel, slot);
	CvgSlice	image = {NULL, 0};
	CvgSlice	dead;
	CvgReplaced replaced;
	CvgRestamp *restamp;
	CvgKey		key;
	CvgBuf		fresh;
	bool		rewritten;

	cvg_key_of_row(rel, slot, state, &key);
	dead = take_tombstones(anew->db, rel, &key, &image);
	state = cvg_join_states(rel, cvg_join_states(rel, state, dead), anew->over);
	cvg_buf_init(&fresh);
	cvg_replaced_init(&replaced, rel);
	if (state.len > 0 && dead.len == 0 && cvg_rowstate_alive(state, rel->desc->on_delete))
		write_all_units(anew->db, rel, state, slot, &fresh, &replaced);
	else
	{
		if (rel->desc->flags & CVG_DESC_KEYLESS)
			state = cvg_slice(NULL, 0);
		if (rel->desc->merges)
			cvg_crdt_insert_columns(rel, slot, image, false, &replaced);
		cvg_write_insert(anew->db, rel, state, image, slot, &fresh, &replaced);
	}
	state = cvg_buf_slice(&fresh);
	rewritten = rel->state_attnum != 0 || replaced.n > 0;
	restamp = cvg_restamp_begin(leaf, rel->state_attnum, false);
	cvg_restamp_row(restamp, slot, state, &replaced);
	if (rewritten)
		slot = cvg_restamp_end_with(restamp);
	else
		cvg_restamp_end(restamp);
	cvg_key_of_row(rel, slot, state, &key);
	cvg_captured_insert(rel, slot, state, &key);
}

bool
cvg_write_anew(CvgRel *root, CvgSlice key, CvgSlice over)
{
	Anew		anew = {cvg_db(), over};
	int			nest = root->has_text ? cvg_codec_enter() : 0;
	bool		written;

	/* as table/relog.h has it: a stamp, then the lock */
	(void) cvg_xactlog_stamp(anew.db);
	written = cvg_row_lock(root, key, write_row, &anew);
	if (root->has_text)
		cvg_codec_leave(nest);
	return written;
}
