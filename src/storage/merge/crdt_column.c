/*-------------------------------------------------------------------------
 *
 * crdt_column.c
 *	  Columns of CRDT types in replicated tables.
 *
 * When a statement assigns a value to such a column, the row gets what updates of the old value lead to, so
 * that each value of the row contains all earlier ones:
 *
 *	 - A value derived from the column's (SET n = n + 1, or what a client read earlier and writes back,
 *	   perhaps changed) is merged with it.  What others have added meanwhile stays.
 *	 - Any other (SET n = 5, SET n = excluded.n, the value of another row) stands for what it reads as: the
 *	   old value is updated until it reads the same.  See "Assignment" in core/crdt/crdt.h.
 *	 - NULL undoes what has been seen, as far as the type can.  The column then has the empty value, not
 *	   NULL, since a merge cannot tell "set to NULL" from "never had a value".
 *
 * Where the rules of a merge keep what was assigned from showing, the client is told.
 *
 * A row inserted over a tombstone starts from the deleted row's value, which is reset and then assigned to.
 * So what the delete had seen is gone, and concurrent updates survive.  If a type cannot go back (a grow-only
 * set), its old contents return; a bounded counter gets the new value, and the old rights are cancelled out.
 *
 * A row inserted by a node that knows of neither the deleted row nor the delete also starts afresh: the delete
 * records how to undo its values, and that is merged in where the two rows meet.
 *
 * An UPDATE sends only the delta of a value.  It is captured after the row is stored, when both versions of a large
 * value would have to be decompressed again.  So a small delta is kept from when they were at hand.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <xxhash.h>

#include "access/detoast.h"
#include "access/toast_compression.h"
#include "access/xact.h"
#include "access/xlog.h"
#include "catalog/pg_type.h"
#include "core/crdt/bcounter.h"
#include "node/backend/errors.h"
#include "node/backend/scope.h"
#include "node/catalog/branch_users.h"
#include "node/catalog/roster.h"
#include "node/catalog/versions.h"
#include "node/shmem.h"
#include "node/shmem/join_state.h"
#include "node/shmem/stamps.h"
#include "storage/log/attach.h"
#include "storage/log/identity.h"
#include "storage/log/xactlog.h"
#include "storage/merge/crdt_column.h"
#include "types/crdt_type.h"
#include "types/holders.h"
#include "types/local_dots.h"
#include "utils/lsyscache.h"

/* An edit of a large value that has yet to be captured; of several in a statement, the first. */
static struct
{
	uint64		old;			/* hash of the datum in the old row: mostly a pointer into the TOAST table */
	uint64		new;			/* hash of the new value as it is stored */
	size_t		len;			/* 0: there is none */
	uint8		delta[BLCKSZ];
}			kept_edit;

const CvgCrdtOps *
cvg_crdt_of_type(Oid type)
{
	return cvg_crdt_type_ops(getBaseType(type));
}

CvgCrdtValue
cvg_crdt_slot_value(const CvgRelColumn *col, TupleTableSlot *slot)
{
	bool		isnull;
	Datum		value = slot_getattr(slot, col->attnum, &isnull);

	return isnull ? cvg_slice(NULL, 0) : cvg_datum_slice(value);
}

Datum
cvg_crdt_datum(CvgCrdtValue value, bool *isnull)
{
	*isnull = value.len == 0;
	return *isnull ? (Datum) 0 : cvg_varlena_copy(value);
}

/* Would the server compress the value, by a method that nobody has chosen for the column? */
static bool
compresses(const CvgRelColumn *col, TupleTableSlot *slot, CvgCrdtValue value)
{
	Form_pg_attribute att = TupleDescAttr(slot->tts_tupleDescriptor, col->attnum - 1);

	return value.len > BLCKSZ && att->attstorage == TYPSTORAGE_EXTENDED && !CompressionMethodIsValid(att->attcompression);
}

Datum
cvg_crdt_updated(const CvgRelColumn *col, TupleTableSlot *slot, CvgCrdtValue value)
{
	return compresses(col, slot, value) ? cvg_varlena_compress(cvg_varlena_copy(value)) : cvg_varlena_copy(value);
}

/* ERROR if an operation on the value of a column has failed. */
static void
check_status(CvgStatus status, const CvgCrdtOps *ops, CvgSlice column)
{
	if (status == CVG_OK)
		return;
	if (status == CVG_E_LIMIT)
		ereport(ERROR,
				(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
				 errmsg("value of column \"%.*s\" would be too large",
						CVG_SLICE_ARGS(column)),
				 errdetail("A value of type converge.%s can be at most %zu bytes.",
						   ops->name, CVG_CRDT_MAX_BYTES)));
	if (status == CVG_E_OVERFLOW)
		ereport(ERROR,
				(errcode(ERRCODE_NUMERIC_VALUE_OUT_OF_RANGE),
				 errmsg("value of column \"%.*s\" would be out of range", CVG_SLICE_ARGS(column))));
	ereport(ERROR,
			(errcode(ERRCODE_CHECK_VIOLATION),
			 errmsg("column \"%.*s\" cannot be set to this value", CVG_SLICE_ARGS(column)),
			 errdetail("Type converge.%s has no update that is allowed on this node and turns the current value into the new one.",
					   ops->name)));
}

CvgCrdtValue
cvg_crdt_merge_values(CvgCrdtValue a, CvgCrdtValue b)
{
	CvgBuf		buf;

	if (a.len == 0 || b.len == 0)
		return a.len == 0 ? b : a;
	if (cvg_slice_eq(a, b))
		return a;
	if (a.data[1] != b.data[1])
		ereport(ERROR,
				(errcode(ERRCODE_DATA_CORRUPTED),
				 errmsg("cannot merge values of different types")));
	cvg_buf_init(&buf);
	if (cvg_crdt_merge(a, b, &buf) != CVG_OK)
		ereport(ERROR,
				(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
				 errmsg("merged value of type %s would be too large", cvg_crdt_type_name(a)),
				 errdetail("A value can be at most %zu bytes.", CVG_CRDT_MAX_BYTES),
				 errhint("Make the value smaller on this node.")));
	return cvg_buf_slice(&buf);
}

static CvgSlice
delta_of(const CvgRel *rel, int column, CvgCrdtValue old, CvgCrdtValue new)
{
	CvgBuf		buf = cvg_new_buf();

	check_status(cvg_crdt_delta(old, new, &buf), rel->columns[column].crdt, rel->desc->columns[column].name);
	return cvg_buf_slice(&buf);
}

static uint64
datum_hash(const void *datum)
{
	return XXH3_64bits(datum, VARSIZE_ANY(datum));
}

static void
keep_edit(Datum old, Datum new, CvgSlice delta)
{
	if (delta.len > sizeof(kept_edit.delta))
		return;
	kept_edit.old = datum_hash(DatumGetPointer(old));
	kept_edit.new = datum_hash(DatumGetPointer(new));
	kept_edit.len = delta.len;
	memcpy(kept_edit.delta, delta.data, delta.len);
}

/* Is this the edit that is kept?  The new value is looked at, too: the statement that made it may have failed. */
static bool
take_edit(const CvgRelColumn *col, TupleTableSlot *oldslot, TupleTableSlot *slot)
{
	bool		nulls[2];
	void	   *old = DatumGetPointer(slot_getattr(oldslot, col->attnum, &nulls[0]));
	void	   *new = DatumGetPointer(slot_getattr(slot, col->attnum, &nulls[1]));

	if (kept_edit.len == 0 || nulls[0] || nulls[1] || toast_raw_datum_size(PointerGetDatum(new)) <= BLCKSZ)
		return false;
	kept_edit.len = 0;
	return datum_hash(old) == kept_edit.old && datum_hash(VARATT_IS_EXTERNAL(new) ? detoast_external_attr(new) : new) == kept_edit.new;
}

void
cvg_crdt_put_delta(const CvgRel *rel, int column, TupleTableSlot *oldslot, TupleTableSlot *slot, CvgBuf *out)
{
	const CvgRelColumn *col = &rel->columns[column];
	CvgSlice	delta = cvg_slice(kept_edit.delta, kept_edit.len);

	if (oldslot == NULL || !take_edit(col, oldslot, slot))
	{
		delta = cvg_crdt_slot_value(col, slot);
		if (delta.len > 0 && oldslot != NULL && !slot_attisnull(oldslot, col->attnum))
			delta = delta_of(rel, column, cvg_crdt_slot_value(col, oldslot), delta);
	}
	cvg_put_value(out, delta.len == 0 ? CVG_VALUE_NULL : CVG_VALUE_BINARY, delta.data, delta.len);
}

/* ----------------------------------------------------------------
 *		Assignment
 * ----------------------------------------------------------------
 */

/* What is left of the value of a deleted row, if its type can go back at all. */
static CvgCrdtValue
undone(CvgCrdtValue old)
{
	CvgBuf		buf = cvg_new_buf();

	return cvg_crdt_reset(old, &buf) == CVG_OK ? cvg_buf_slice(&buf) : old;
}

CvgCrdtValue
cvg_crdt_kept(CvgCrdtValue value)
{
	CvgBuf		buf;

	if (value.len == 0 || !cvg_crdt_is_made(value))
		return value;
	cvg_buf_init(&buf);
	cvg_crdt_put_unflagged(value, &buf);
	return cvg_buf_slice(&buf);
}

/* A value as a row stores it at first: this node takes the rights that no node holds. */
static CvgCrdtValue
adopted(CvgCrdtValue value)
{
	CvgBuf		buf;

	value = cvg_crdt_kept(value);
	if (value.len == 0 || value.data[1] != CVG_CRDT_BCOUNTER || cvg_is_applying())
		return value;
	cvg_buf_init(&buf);
	cvg_crdt_check_status(cvg_bcounter_adopt(value, cvg_slice_cstring(cvg_db()->replica_id), &buf), value);
	return cvg_buf_slice(&buf);
}

/* Does the new value contain all of the old one? */
static bool
is_successor(CvgCrdtValue old, CvgCrdtValue new)
{
	CvgOrder	order = old.len == 0 || new.len == 0 || cvg_crdt_is_made(new) ? CVG_CONCURRENT : cvg_crdt_compare(old, new);

	return order == CVG_BEFORE || order == CVG_EQUAL;
}

/* The value after an assignment.  anew means that the row is inserted over a tombstone. */
static CvgCrdtValue
assign(const CvgCrdtOps *ops, CvgSlice column, CvgCrdtValue old,
	   CvgCrdtValue new, bool anew)
{
	CvgDotSupply dots;
	CvgStatus	status;
	CvgBuf		buf;

	if (old.len == 0 && (new.len == 0 || !cvg_crdt_is_plain(new)))
		return adopted(new);
	if (!anew && old.len > 0 && new.len > 0 && cvg_is_extremum(old))
		new = cvg_extremum_assigned(old, new);
	if (!anew && (cvg_slice_eq(old, new) || is_successor(old, new)))
		return cvg_crdt_kept(new);
	if (anew)
		old = undone(old);
	cvg_buf_init(&buf);
	if (new.len == 0)
		status = cvg_crdt_reset(old, &buf);
	else
	{
		if (old.len == 0)
			old = ops->bottom;
		dots = cvg_dot_supply(0);
		status = cvg_crdt_assign(old, new, anew, &dots, &buf);
	}
	if (anew && status == CVG_E_FORBIDDEN && ops->tag == CVG_CRDT_BCOUNTER)
	{
		dots = cvg_dot_supply(cvg_crdt_latest(old));
		status = cvg_bcounter_begin_anew(old, new.len == 0 ? ops->bottom : new, &dots, &buf);
	}
	else if (anew && status == CVG_E_FORBIDDEN && ops->tag == CVG_CRDT_TWOPSET && new.len > 0)
		status = cvg_set_change_to(old, cvg_set_iter(new), NULL, &buf);
	else if (anew && status == CVG_E_FORBIDDEN)
		return cvg_crdt_merge_values(old, new);
	if (status == CVG_E_FORBIDDEN && ops->tag == CVG_CRDT_BCOUNTER && new.len > 0)
		cvg_wish_rights(old, cvg_clamp_int64(cvg_counter_sum(cvg_crdt_body(old)) - cvg_counter_sum(cvg_crdt_body(new))));
	check_status(status, ops, column);
	return cvg_buf_slice(&buf);
}

/* Do two values have the same content?  The order of the sets within a map does not count. */
static bool
reads_as(CvgCrdtValue value, CvgCrdtValue given)
{
	CvgBuf		is = cvg_new_buf();
	CvgBuf		wanted = cvg_new_buf();
	bool		same;

	if (cvg_is_extremum(given))
		given = cvg_extremum_like(given, value);
	cvg_crdt_print_plain(value, &is);
	cvg_crdt_print_plain(given, &wanted);
	same = cvg_slice_eq(cvg_buf_slice(&is), cvg_buf_slice(&wanted));
	if (!same && value.data[1] == CVG_CRDT_ORMAP)
	{
		Datum		a = cvg_text_jsonb(cvg_buf_slice(&is));
		Datum		b = cvg_text_jsonb(cvg_buf_slice(&wanted));

		same = DatumGetBool(DirectFunctionCall2(jsonb_contains, a, b)) &&
			DatumGetBool(DirectFunctionCall2(jsonb_contains, b, a));
	}
	cvg_buf_free(&wanted);
	cvg_buf_free(&is);
	return same;
}

/*
 * Did an assignment of "given" to a column that held "old" leave a "value" that lacks some of it?
 *
 * A plain value is either reached or refused with an error, except by an extremum, which may also
 * be inside of a map.  A value that derives from the column's own has had its effect if it brought
 * new updates, whatever other writers have added.  Types that cannot tell whether a value derives
 * from the column's (no "akin" operation) are judged by comparing the contents.
 */
static bool
is_dropped(const CvgCrdtOps *ops, CvgCrdtValue old, CvgCrdtValue given, CvgCrdtValue value)
{
	if (old.len == 0 || value.data == given.data)
		return false;
	if (given.len == 0)
		return ops->akin == NULL && !reads_as(value, ops->bottom);
	if (ops->akin == NULL || (ops->tag == CVG_CRDT_ORMAP && cvg_crdt_is_made(given)) ||
		(!cvg_crdt_is_plain(given) && cvg_crdt_eq(old, value)))
		return !reads_as(value, given);
	return false;
}

/*
 * Tell the client that a column does not equal what was assigned, once for each command.  That is
 * routine for a maxreg or minreg, so they get a NOTICE, which stays out of the server's log.
 */
static void
report_dropped(const CvgRel *rel, int column, bool anew)
{
	static TransactionId xid;
	static CommandId command;
	static uint64 reported;		/* a bit for each column of that command */
	const CvgCrdtOps *ops = rel->columns[column].crdt;
	bool		extremum = cvg_is_extremum(ops->bottom);
	uint64		bit = UINT64CONST(1) << (column % 64);

	if (xid != GetTopTransactionId() || command != GetCurrentCommandId(false))
		reported = 0;
	if ((reported & bit) != 0)
		return;
	xid = GetTopTransactionId();
	command = GetCurrentCommandId(false);
	reported |= bit;
	ereport(extremum ? NOTICE : WARNING,
			(errcode(ERRCODE_WARNING),
			 errmsg("column \"%.*s\" was merged with the assigned value, and does not equal it",
					CVG_SLICE_ARGS(rel->desc->columns[column].name)),
			 anew ? errdetail("Type converge.%s keeps the content of a deleted row with the same key.", ops->name) :
			 errdetail("Type converge.%s keeps what the assigned value does not supersede.", ops->name),
			 anew ? 0 :
			 extremum ? errhint("Use converge.set() to offer a value without this notice.") :
			 ops->reset == NULL || ops->tag == CVG_CRDT_ORMAP ? 0 :
			 errhint("To replace the content of the column, cast the value to its plain type.")));
}

/* Warn, once in a transaction, if it has handed rights of a bounded counter to what is no node yet. */
static void
check_receivers(CvgCrdtValue counter)
{
	static CvgStamp warned = 0;
	int			n;
	CvgCount   *updates = cvg_bcounter_recent(counter, cvg_slice_cstring(cvg_db()->replica_id), &n);

	for (const CvgCount *u = updates; u < updates + n; u++)
	{
		if (u->to.len == 0 || !cvg_xactlog_is_own(u->stamp) || cvg_xactlog_is_own(warned) ||
			!cvg_members_known_soon(cvg_db()) || cvg_id_is_in_use(cvg_present_id(u->to)) || cvg_id_is_in_use(u->to))
			continue;
		warned = u->stamp;
		ereport(WARNING,
				(errcode(ERRCODE_WARNING),
				 errmsg("rights were transferred to \"%.*s\", but no node has that name", CVG_SLICE_ARGS(u->to)),
				 errdetail("Nobody can spend them until such a node joins. Names are case-sensitive."),
				 errhint("If the name is wrong, converge.check() prints the command that takes them back.")));
	}
	pfree(updates);
}

/* Assign a value to a column, and return what the column then holds. */
static CvgCrdtValue
assign_column(const CvgRel *rel, int column, CvgCrdtValue old, CvgCrdtValue given, bool anew)
{
	const CvgCrdtOps *ops = rel->columns[column].crdt;
	CvgCrdtValue value = assign(ops, rel->desc->columns[column].name, old, given, anew);

	if (ops->tag == CVG_CRDT_BCOUNTER && value.len > 0 && !cvg_is_applying())
	{
		if (!cvg_slice_eq(old, value))
			cvg_check_office(CVG_TASK_RIGHTS);
		check_receivers(value);
	}
	if (is_dropped(ops, old, given, value))
		report_dropped(rel, column, anew);
	return value;
}

/* Replace the value that the statement gave, unless it is the same. */
static void
replace(CvgReplaced *out, const CvgRelColumn *col, CvgCrdtValue given, CvgCrdtValue value)
{
	/* a value that passes through unchanged keeps its address, which saves comparing it */
	if (value.data != given.data && !cvg_slice_eq(value, given))
		cvg_replaced_add(out, col->attnum, value.len > 0 ? cvg_varlena_copy(value) : (Datum) 0, value.len == 0);
}

void
cvg_crdt_insert_columns(CvgRel *rel, TupleTableSlot *slot, CvgSlice old_image,
						bool again, CvgReplaced *out)
{
	CvgImage   *image = old_image.len > 0 ? palloc(sizeof(CvgImage)) : NULL;

	if (image != NULL && cvg_image_decode(old_image, image, NULL) != CVG_OK)
		image = NULL;
	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		const CvgRelColumn *col = &rel->columns[i];
		const CvgValue *buried = col->crdt != NULL && image != NULL ? cvg_earlier_value(rel, i, image) : NULL;
		CvgCrdtValue old = {NULL, 0};
		CvgCrdtValue given;

		if (col->crdt == NULL)
			continue;
		if (buried != NULL && buried->kind == CVG_VALUE_BINARY)
			old = buried->bytes;
		given = cvg_crdt_slot_value(col, slot);
		if (again)
			old = cvg_crdt_merge_values(old, given);
		replace(out, col, given, assign_column(rel, i, old, given, old.len > 0));
	}
}

void
cvg_crdt_update_columns(CvgRel *rel, TupleTableSlot *oldslot,
						TupleTableSlot *newslot, bool first, CvgReplaced *out)
{
	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		const CvgRelColumn *col = &rel->columns[i];
		CvgCrdtValue old;
		CvgCrdtValue given;
		CvgCrdtValue value;
		Datum		stored;

		if (col->crdt == NULL || (!first && cvg_slot_same(oldslot, newslot, col->attnum)))
			continue;
		given = cvg_crdt_slot_value(col, newslot);
		old = cvg_crdt_slot_value(col, oldslot);
		/* an edit of the column's own document needs no merge */
		if (col->crdt->tag == CVG_CRDT_DOCUMENT && old.len > 0 && given.len > 0 && !cvg_crdt_is_made(given) &&
			cvg_document_is_edited(newslot->tts_values[col->attnum - 1], old))
			value = given;
		else
			value = assign_column(rel, i, old, given, false);
		if (!compresses(col, newslot, value))
		{
			replace(out, col, given, value);
			continue;
		}
		stored = newslot->tts_values[col->attnum - 1];
		stored = value.data == given.data && !VARATT_IS_EXTENDED(DatumGetPointer(stored)) ?
			cvg_varlena_compressed(stored) : cvg_crdt_updated(col, newslot, value);
		cvg_replaced_add(out, col->attnum, stored, false);
		if (old.len > 0 && kept_edit.len == 0)
			keep_edit(oldslot->tts_values[col->attnum - 1], stored, delta_of(rel, i, old, value));
	}
}

/* For each column: its present unit, and a delta. */
CvgSlice
cvg_crdt_undone(CvgRel *rel, TupleTableSlot *slot)
{
	CvgBuf		out = cvg_new_buf();

	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		CvgCrdtValue old = rel->columns[i].crdt == NULL ? cvg_slice(NULL, 0) :
			cvg_crdt_slot_value(&rel->columns[i], slot);
		CvgCrdtValue new = old.len == 0 ? old : undone(old);

		if (cvg_slice_eq(old, new))
			continue;
		cvg_put_u32(&out, rel->desc->columns[i].unit);
		cvg_put_slice(&out, delta_of(rel, i, old, new));
	}
	return cvg_buf_slice(&out);
}

CvgCrdtValue
cvg_crdt_undone_of(const CvgRel *rel, int column, CvgSlice undone)
{
	CvgCrdtValue value = {NULL, 0};
	CvgReader	r = cvg_reader(undone);

	while (cvg_reader_has_more(&r))
	{
		bool		found = cvg_earlier_unit(rel, column, cvg_get_u32(&r));
		CvgSlice	delta = cvg_get_slice(&r, undone.len);

		if (found && cvg_reader_ok(&r))
			value = delta;
	}
	if (!cvg_reader_ok(&r) || (value.len > 0 && cvg_crdt_validate(rel->columns[column].crdt, value, NULL) != CVG_OK))
		cvg_report_damaged_state();
	return value;
}

void
cvg_crdt_keep_columns(CvgRel *rel, TupleTableSlot *slot, CvgReplaced *out)
{
	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		const CvgRelColumn *col = &rel->columns[i];
		CvgCrdtValue value;

		if (col->crdt == NULL)
			continue;
		value = cvg_crdt_slot_value(col, slot);
		replace(out, col, value, adopted(value));
	}
}

/* ----------------------------------------------------------------
 *		Dots for updates of values
 *
 * Stamps have the same source as those of row writes, so the transaction's
 * lower bound is published before the first one is drawn.
 * ----------------------------------------------------------------
 */

static bool
draw_dots(CvgStamp after, int n, CvgDot *dot)
{
	CvgDb	   *db;

	if (RecoveryInProgress() || !cvg_has_own_name())
		return false;
	db = cvg_db();

	/* a node that refuses writes still reads, and may compute */
	if (!cvg_is_applying() && !cvg_is_suspended(CVG_WRITE_FENCE) && !cvg_xactlog_has_begun() &&
		(cvg_join_state(db) != CVG_JOIN_NONE || !cvg_takes_writes(db)))
		return false;
	dot->replica = cvg_slice_cstring(db->replica_id);
	dot->stamp = cvg_xactlog_stamps(db, n);
	if (dot->stamp > after)
		return true;

	/* the value has a stamp ahead of our clock, so it did not come by replication */
	cvg_check_not_in_future(after);
	cvg_stamp_observe(db, after);
	dot->stamp = cvg_xactlog_stamps(db, n);
	return true;
}

void
cvg_dot_source_init(void)
{
	cvg_dot_source = draw_dots;
}
