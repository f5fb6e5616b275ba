/*-------------------------------------------------------------------------
 *
 * rewrite_row.c
 *	  Writing a row again with the values that it has, so that this version wins on all nodes.
 *
 * Repairs use this, and DDL after which nodes may have different values.  No trigger of the user
 * fires, since no value changes.  The row gets a state that comes after all that is known of it:
 * its own state, that of any tombstone with its key, and optionally its state on a peer.  If there
 * is a tombstone, or the merged state says that the row is deleted, the write is recorded as an
 * insert.  Otherwise it is an update of all units.  In both cases the whole row is sent to the
 * other nodes.
 *
 * A row of a keyless table whose birth was deleted becomes a new row, with a new birth.
 *
 * capture_int.h has more on cvg_take_tombstones() and cvg_write_row_anew().
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/varlena.h"
#include "node/catalog/descriptors.h"
#include "replication/capture/capture.h"
#include "replication/capture/capture_int.h"
#include "storage/history/stored_rows.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/merge/crdt_column.h"
#include "storage/merge/strategy.h"
#include "storage/rows/lookup.h"
#include "storage/rows/relog.h"
#include "storage/rows/restamp.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "utils/lsyscache.h"

/* Remove the tombstones of a key, and return the merge of their states and the last image. */
CvgTakenTombstones
cvg_take_tombstones(const CvgWriter *w, const CvgKey *key)
{
	CvgTakenTombstones taken = {0};
	CvgShelved	grave;

	while (cvg_find_tombstone(w, key, &grave))
	{
		taken.state = cvg_join_states(w->rel, taken.state, grave.state);
		taken.image = grave.image;
		if (w->rel->desc->flags & CVG_DESC_KEYLESS)
			break;				/* the tombstone stays, since the row gets a new birth */
		(void) cvg_shelf_delete(CVG_TOMBSTONES, &grave.tid);
	}
	return taken;
}

/*
 * Advance *state as if an update had written one column, or all if "column" is NULL, although no
 * value has changed.  Columns whose values have to change as a result are added to "replaced".
 */
static void
write_units(const CvgWriter *w, const char *column, CvgSlice *state, TupleTableSlot *slot,
			CvgReplaced *replaced)
{
	CvgRewriting outer = cvg_rewriting;

	/* this variable makes cvg_write_update() count unchanged units as written */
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

/*
 * Give a locked row a state that comes after its own, its tombstones' and "over", and log the whole
 * row.  "over" may be empty.  If "column" is not NULL and the row is alive, only that column counts
 * as written.  It gets "value", unless that is NULL.
 */
static void
write_anew(const CvgWriter *w, CvgRestamp *restamp, TupleTableSlot *slot, CvgSlice over,
		   const char *column, const Datum *value)
{
	CvgRel	   *rel = w->rel;
	CvgSlice	state = cvg_rel_state(rel, slot);
	CvgTakenTombstones dead;
	CvgReplaced replaced;
	TupleTableSlot *written;
	CvgKey		key;

	cvg_key_of_row(rel, slot, state, &key);
	dead = cvg_take_tombstones(w, &key);
	state = cvg_join_states(rel, cvg_join_states(rel, state, dead.state), over);
	cvg_replaced_init(&replaced, rel);
	if (value != NULL)
		cvg_replaced_add(&replaced, get_attnum(rel->relid, column), *value, false);
	if (state.len > 0 && dead.state.len == 0 && cvg_rowstate_alive(state, rel->desc->on_delete))
		write_units(w, column, &state, slot, &replaced);
	else
	{
		if (rel->desc->flags & CVG_DESC_KEYLESS)
			state = cvg_slice(NULL, 0);
		if (rel->desc->merges)
			cvg_crdt_insert_columns(rel, slot, dead.image, false, &replaced);
		state = cvg_write_insert(w, state, slot, &replaced);
	}
	written = cvg_with_values(w->relation, slot, &replaced);
	cvg_rel_set_state(rel, written, cvg_varlena_copy(state));
	cvg_restamp_row(restamp, slot, state, &replaced);
	cvg_log_inserted(w, written, state);
}

/* Write a locked row again with the values that it has, and log it; see write_anew(). */
void
cvg_write_row_anew(const CvgWriter *w, CvgRestamp *restamp, TupleTableSlot *slot, CvgSlice over)
{
	write_anew(w, restamp, slot, over, NULL, NULL);
}

/* Write the row that cvg_row_lock() has locked again.  "arg" points to its state on a peer. */
static void
write_locked_row(Relation leaf, CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	CvgRestamp *restamp = cvg_restamp_begin(leaf, rel->state_attnum, false);

	cvg_write_row_anew(&(CvgWriter) {cvg_db(), leaf, rel}, restamp, slot, *(CvgSlice *) arg);
	cvg_restamp_end(restamp);
}

/*
 * Lock the row with this key, and write it again as it is.  "over" is its state on a peer, or
 * empty.  Returns false if there is no such row.
 */
bool
cvg_write_anew(CvgRel *root, CvgSlice key, CvgSlice over)
{
	int			nest = cvg_rel_codec_enter(root);
	bool		written;

	/* get a timestamp before locking the row, as storage/rows/relog.h requires */
	(void) cvg_xactlog_stamp(cvg_db());
	written = cvg_row_lock(root, key, write_locked_row, &over);
	cvg_codec_leave(nest);
	return written;
}

/* What it takes to read the image of a row and to write it, as the owner of its table. */
typedef struct ImageScope
{
	TupleTableSlot *slot;		/* of the root */
	CvgAsOwner	outer;
	int			nest;
} ImageScope;

/* Open an ImageScope for the root that a writer has. */
static ImageScope
enter_image(const CvgWriter *w)
{
	ImageScope	scope = {MakeSingleTupleTableSlot(RelationGetDescr(w->relation), &TTSOpsVirtual)};

	scope.outer = cvg_as_owner(w->rel->rootid, CVG_SETTINGS_IF_CODE);
	scope.nest = cvg_rel_codec_enter(w->rel);
	return scope;
}

/* Close an ImageScope. */
static void
leave_image(ImageScope *scope)
{
	cvg_codec_leave(scope->nest);
	cvg_as_owner_end(&scope->outer);
	ExecDropSingleTupleTableSlot(scope->slot);
}

/* The caller's lock keeps writers out. */
bool
cvg_delete_anew(Relation root, CvgSlice key, CvgSlice image, CvgSlice over)
{
	CvgWriter	w = {cvg_db(), root, cvg_rel(root)};
	ImageScope	scope = enter_image(&w);
	CvgFetchAnswer here = {0};
	bool		is_absent;

	cvg_row_lookup(w.rel, key, &here);
	is_absent = here.found != 1 && cvg_image_to_slot(w.rel, image, over, scope.slot);
	if (is_absent)
	{
		CvgReplaced replaced;
		CvgKey		decoded;

		(void) cvg_xactlog_stamp(w.db);
		cvg_key_of_bytes(w.rel, key, &decoded);
		over = cvg_join_states(w.rel, over, cvg_take_tombstones(&w, &decoded).state);
		cvg_replaced_init(&replaced, w.rel);
		if (over.len == 0)
			over = cvg_write_insert(&w, over, scope.slot, &replaced);
		(void) cvg_bury(&w, scope.slot, over);
	}
	leave_image(&scope);
	return is_absent;
}

/* Store and log the tombstone of the row in a slot, unless that is here. */
static void
bury_again(const CvgWriter *w, TupleTableSlot *slot, CvgSlice state)
{
	CvgFetchAnswer here = {0};
	CvgBuf		image = cvg_new_buf();
	CvgShelved	grave;
	CvgKey		key;

	cvg_key_of_row(w->rel, slot, state, &key);
	cvg_row_lookup(w->rel, key.bytes, &here);
	if (here.found == 1)
		return;
	while (cvg_find_tombstone(w, &key, &grave))
	{
		state = cvg_join_states(w->rel, state, grave.state);
		(void) cvg_shelf_delete(CVG_TOMBSTONES, &grave.tid);
	}
	cvg_deleters_join(w->db, w->rel->rootid);
	cvg_descriptor_store(w->rel->desc_bytes);
	cvg_rel_put_image(w->rel, slot, NULL, &image);

	/* without a new dot it might count as forgotten (storage/rows/relog.h) */
	state = cvg_write_passively(w, state);
	cvg_tombstone_insert(w->rel, &key, state, cvg_buf_slice(&image), 0);
	cvg_relog_image(w->rel, w->rel->desc->hash, state, key.bytes, cvg_buf_slice(&image));
}

void
cvg_delete_again(Relation root, CvgSlice image, CvgSlice state)
{
	CvgWriter	w = {cvg_db(), root, cvg_rel(root)};
	ImageScope	scope = enter_image(&w);

	if (cvg_image_to_slot(w.rel, image, state, scope.slot))
		bury_again(&w, scope.slot, state);
	leave_image(&scope);
}

/* Append the key and all values of a row, as an insert has them. */
static void
put_whole_row(const CvgWriter *w, TupleTableSlot *slot, CvgBuf *out)
{
	CvgBuf		key = cvg_new_buf();
	CvgBuf		values = cvg_new_buf();

	cvg_rel_put_key(w->rel, slot, &key);
	cvg_rel_put_image(w->rel, slot, NULL, &values);
	cvg_change_whole_row(out, cvg_buf_slice(&key), cvg_buf_slice(&values));
}

/* Append the key and the values of an insert over a tombstone, and return its state. */
static CvgSlice
put_insert(const CvgWriter *w, CvgSlice old, CvgSlice image, TupleTableSlot *slot, CvgBuf *out)
{
	CvgReplaced replaced;
	CvgSlice	state;

	cvg_replaced_init(&replaced, w->rel);
	if (w->rel->desc->merges)
		cvg_crdt_insert_columns(w->rel, slot, image, false, &replaced);
	state = cvg_write_insert(w, old, slot, &replaced);
	cvg_set_values(slot, &replaced);
	put_whole_row(w, slot, out);
	return state;
}

/* Append a whole row after an update that has given it these values, and return its state. */
static CvgSlice
put_updated(const CvgWriter *w, CvgSlice old, const CvgRowTexts *values, TupleTableSlot *slot,
			CvgBuf *out)
{
	CvgReplaced replaced;
	TupleTableSlot *updated;
	CvgSlice	state;

	cvg_replaced_init_all(&replaced, w->rel);
	for (int i = 0; i < w->rel->desc->ncolumns; i++)
	{
		CvgRelColumn *col = &w->rel->columns[i];
		const char *text = values->values[col->attnum];

		if (values->known[col->attnum])
			cvg_replaced_add(&replaced, col->attnum,
							 text != NULL ? cvg_codec_parse(&col->codec, text) : 0, text == NULL);
	}
	updated = cvg_with_values(w->relation, slot, &replaced);
	cvg_replaced_init(&replaced, w->rel);
	state = cvg_write_update(w, old, slot, updated, updated, &replaced);
	cvg_set_values(updated, &replaced);
	put_whole_row(w, updated, out);
	return state;
}

/* Append what follows the state in a change without values, and return that state. */
static CvgSlice
put_without_values(const CvgWriter *w, CvgOp op, CvgSlice old, TupleTableSlot *slot, CvgBuf *out)
{
	CvgSlice	state = op == CVG_OP_DELETE ? cvg_write_delete(w, old, slot) :
		cvg_write_marks(w, old);

	cvg_rel_put_key(w->rel, slot, out);
	if (w->rel->desc->merges)
		cvg_change_back(out, cvg_rowstate_latest(state, cvg_writer_id(w)),
						cvg_rowstate_latest(old, cvg_writer_id(w)));
	cvg_change_columns(out, 0);
	return state;
}

/* Return a change to the row with this state and image.  With "values", an insert is an update. */
static CvgSlice
make_change(CvgWriter w, CvgOp op, CvgSlice old, CvgSlice image, const CvgRowTexts *values)
{
	ImageScope	scope = enter_image(&w);
	CvgBuf		change = cvg_new_buf();
	CvgBuf		rest = cvg_new_buf();

	if (cvg_image_to_slot(w.rel, image, old, scope.slot))
	{
		CvgSlice	state = values != NULL ? put_updated(&w, old, values, scope.slot, &rest) :
			op == CVG_OP_INSERT ? put_insert(&w, old, image, scope.slot, &rest) :
			put_without_values(&w, op, old, scope.slot, &rest);
		size_t		start = cvg_change_start(&change, op, 0, state);

		cvg_put_bytes(&change, rest.data, rest.len);
		cvg_change_finish(&change, start);
	}
	leave_image(&scope);
	return cvg_buf_slice(&change);
}

CvgSlice
cvg_marked_change(Relation root, CvgOp op, const CvgLineage *lineage, CvgSlice old, CvgSlice image)
{
	return make_change((CvgWriter) {cvg_db(), root, cvg_rel(root),.lineage = lineage,
					   .leaving = op == CVG_OP_DELETE ? CVG_LEAVING_REMOVED : CVG_LEAVING_NONE},
					   op, old, image, NULL);
}

CvgSlice
cvg_own_change(Relation root, CvgSlice old, CvgSlice image, const CvgRowTexts *values)
{
	return make_change((CvgWriter) {cvg_db(), root, cvg_rel(root)},
					   values != NULL ? CVG_OP_INSERT : CVG_OP_DELETE, old, image, values);
}

void
cvg_write_value(Relation leaf, CvgRestamp *restamp, TupleTableSlot *slot, AttrNumber attnum,
				Datum value)
{
	(void) cvg_xactlog_stamp(cvg_db());
	write_anew(&(CvgWriter) {cvg_db(), leaf, cvg_rel(leaf)}, restamp, slot, cvg_slice(NULL, 0),
			   get_attname(RelationGetRelid(leaf), attnum, false), &value);
}

/* The argument of write_column(). */
typedef struct ColumnWriter
{
	CvgWriter	writer;
	CvgRestamp *restamp;
	const char *column;
	CvgRowFn	wanted;			/* chooses the rows; NULL for all */
	void	   *arg;
} ColumnWriter;

/*
 * Write one column of a row again, unless the row has no state.  "arg" is a ColumnWriter.  Always
 * returns true, to continue the scan.
 */
static bool
write_column(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	const ColumnWriter *w = arg;

	if (cvg_rel_state(rel, slot).len > 0 && (w->wanted == NULL || w->wanted(rel, slot, w->arg)))
		write_anew(&w->writer, w->restamp, slot, cvg_slice(NULL, 0), w->column, NULL);
	return true;
}

void
cvg_write_column_where(Relation leaf, CvgRestamp *restamp, const char *column, CvgRowFn wanted,
					   void *arg)
{
	CvgRel	   *rel = cvg_rel(leaf);
	ColumnWriter w = {{cvg_db(), leaf, rel}, restamp, column, wanted, arg};

	(void) cvg_xactlog_stamp(cvg_db());
	(void) cvg_rel_each_row(rel, leaf, write_column, &w);
}

/*
 * Write one column of all rows of a table again as it is.  Does nothing if the column or the table
 * is gone.  The caller's lock must keep writers out.
 */
void
cvg_write_column_anew(Oid rootid, AttrNumber attnum)
{
	const char *column = get_attname(rootid, attnum, true);
	List	   *tree = column != NULL ? cvg_table_tree(rootid, NoLock) : NIL;

	cvg_foreach_leaf(leaf, tree, NoLock)
	{
		CvgRestamp *restamp = cvg_restamp_begin(leaf, cvg_rel(leaf)->state_attnum, false);

		cvg_write_column_where(leaf, restamp, column, NULL, NULL);
		cvg_restamp_end(restamp);
	}
}
