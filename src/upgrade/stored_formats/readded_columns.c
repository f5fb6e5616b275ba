/*-------------------------------------------------------------------------
 *
 * readded_columns.c
 *	  Applying unsent changes of 0.2.0 to columns that were dropped and added again.
 *
 * Changes number the columns that share a name (core/schema/columns.h), but those of 0.2.0 identify
 * a column only by name.  So to a node that has added a column again, such a write to the former
 * column looks like a write to the new one.  A node that added a column without a number has
 * therefore announced it in a note, in the same transaction.  Nodes that have not added it again
 * stop replicating there, because what follows is meant for a column that they lack.
 *
 * That node has also recorded in converge.former_columns that all members may still have the former
 * column.  It skips their writes to it until they announce the new one, or have applied its own
 * announcement.  A node without such a record resets, at another node's announcement, the values
 * which that node wrote earlier to what ADD COLUMN gave them.  It leaves alone values that were
 * written since, and those of CRDT columns and columns with a strategy, which do not say who wrote
 * what.
 *
 * The *lives* of a name are how many columns of a table have had it.  They are equal where the same
 * migrations have run.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "core/log/incarnation.h"
#include "node/backend/errors.h"
#include "node/catalog/history.h"
#include "node/catalog/replicated.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "storage/history/first_value.h"
#include "storage/log/attach.h"
#include "storage/log/identity.h"
#include "storage/rows/restamp.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "upgrade/stored_formats/readded_columns.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/rel.h"

/* A scan that undoes one node's writes to the former column of a name, in one relation. */
typedef struct UndoScan
{
	CvgSlice	origin;			/* the replica id of that node */
	CvgStamp	since;			/* its writes before this timestamp are undone */
	int			column;			/* index in CvgRel.columns */
	const CvgPastColumn *first;	/* the new column's definition when it was added */
	CvgFill		fill;
	CvgRestamp *restamp;		/* rewrites rows without replicating that */
} UndoScan;

/* Does a table's history say that the column with this number has been dropped? */
static bool
was_dropped(const CvgPastColumn *past, int npast, AttrNumber attnum)
{
	const CvgPastColumn *last = cvg_past_last(past, npast, attnum);

	return last != NULL && last->name.len == 0;
}

/* Return the attribute numbers of all columns in a table's history that ever had this name. */
static Bitmapset *
columns_named(const CvgPastColumn *past, int npast, const char *name)
{
	Bitmapset  *result = NULL;

	for (int i = 0; i < npast; i++)
	{
		if (cvg_slice_eq(past[i].name, cvg_slice_cstring(name)))
			result = bms_add_member(result, past[i].attnum);
	}
	return result;
}

/*
 * Make a column that our table was created with count as the n-th of its name, as it does on other
 * nodes.  We add dropped columns to the history for that, with numbers that no real column can
 * have.
 */
static void
note_lives(Oid relid, const char *column, int n)
{
	int			npast;
	CvgPastColumn *past = cvg_history_columns(relid, &npast);
	const CvgPastColumn *first = cvg_past_first(past, npast, get_attnum(relid, column));
	AttrNumber	attnum = MaxHeapAttributeNumber;
	CvgPastColumn was;

	if (first == NULL)
		return;
	for (int i = 0; i < npast; i++)
		attnum = Max(attnum, past[i].attnum);
	n -= bms_num_members(columns_named(past, npast, column));
	was = *first;
	while (n-- > 0 && attnum < PG_INT16_MAX)
	{
		was.attnum = ++attnum;
		cvg_history_add_column(relid, &was);
		cvg_history_add_column(relid, &(CvgPastColumn) {.attnum = attnum,.since = was.since + 1});
	}
}

/*
 * Return the attribute number of the n-th column among "named", which all had one name.  Columns
 * that were already dropped when the table was copied from another have numbers that no real column
 * can have (history.c), and come first.
 */
static AttrNumber
column_of_life(Bitmapset *named, int n)
{
	int			attnum = MaxHeapAttributeNumber;

	Assert(n >= 1);
	while (n > 0 && (attnum = bms_next_member(named, attnum)) >= 0)
		n--;
	if (n > 0)
		attnum = -1;
	while (n-- > 0)
		attnum = bms_next_member(named, attnum);
	return attnum;
}

/*
 * Reset the column of a row to its fill, if its value is one of the writes to be undone.  Always
 * returns true, to continue the scan.  A CvgRowFn.
 */
static bool
undo_write(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	UndoScan   *readded = arg;
	CvgRelColumn *column = &rel->columns[readded->column];
	CvgSlice	state = cvg_rel_state(rel, slot);
	CvgDot		dot;
	CvgReplaced replaced;
	CvgKey		key;
	CvgBuf		is;
	CvgBuf		was;
	CvgValue	first;
	bool		isnull;
	Datum		value;

	if (state.len == 0)
		return true;
	dot = cvg_rowstate_unit_dot(state, rel->desc->columns[readded->column].unit);
	if (!cvg_slice_eq(dot.replica, readded->origin) || dot.stamp >= readded->since)
		return true;
	cvg_buf_init(&is);
	cvg_buf_init(&was);
	value = slot_getattr(slot, column->attnum, &isnull);
	cvg_codec_put(&column->codec, value, isnull, &is);
	cvg_key_of_row(rel, slot, state, &key);
	first = cvg_fill_value(&readded->fill, state, key.bytes);
	cvg_put_value(&was, first.kind, first.bytes.data, first.bytes.len);
	if (cvg_slice_eq(cvg_buf_slice(&is), cvg_buf_slice(&was)))
		return true;
	value = cvg_codec_get(&column->codec, first, &isnull);
	cvg_replaced_init(&replaced, rel);
	cvg_replaced_add(&replaced, column->attnum, value, isnull);
	cvg_restamp_row(readded->restamp, slot, state, &replaced);
	return true;
}

/*
 * Undo the writes to a former column in one table or partition, which the caller has locked.  Does
 * nothing for CRDT columns and those with a strategy, or if the column's type has changed.
 */
static void
undo_writes_in(Oid relid, const char *column, UndoScan *readded)
{
	Relation	relation = table_open(relid, NoLock);
	CvgRel	   *rel = relation->rd_rel->relkind == RELKIND_RELATION ? cvg_rel(relation) : NULL;
	int			i = rel != NULL ? cvg_descriptor_column(rel->desc, cvg_slice_cstring(column)) : -1;

	if (i >= 0 && rel->columns[i].unit >= 0 && rel->columns[i].strategy == NULL &&
		cvg_slice_eq(rel->desc->columns[i].type_name, readded->first->type_name))
	{
		CvgAsOwner	outer = cvg_as_owner(rel->rootid, CVG_SETTINGS_IF_CODE);

		(void) cvg_fill_prepare(&readded->fill, rel, i, readded->first, &rel->columns[i].codec);
		cvg_as_owner_end(&outer);
		readded->column = i;
		readded->restamp = cvg_restamp_begin(relation, rel->state_attnum, false);
		(void) cvg_rel_each_row(rel, relation, undo_write, readded);
		cvg_restamp_end(readded->restamp);
	}
	table_close(relation, NoLock);
}

/* A decoded announcement. */
typedef struct Announcement
{
	CvgSlice	origin;			/* the replica id of the announcing node */
	CvgStamp	since;			/* the timestamp of the announcement */
	Oid			relid;			/* here; or InvalidOid */
	const char *column;			/* as it was called there and then */
	int			lives;			/* 0: the row is damaged */
	bool		had_former;		/* the origin may have written to the former column */
} Announcement;

/* Decode the note that announces a re-added column. */
static Announcement
read_announcement(const CvgNote *note)
{
	const char *colon = strrchr(note->id, ':');
	Announcement announced = {.relid = cvg_history_oid(cvg_slice_cstring(note->schema),
													   cvg_slice_cstring(note->table)),
						.column = note->readded.column,
						.had_former = note->readded.had_former};

	if (colon == NULL)
		return announced;
	announced.origin = cvg_slice(note->id, colon - note->id);
	announced.since = strtoll(colon + 1, NULL, 10);
	announced.lives = Max((int) note->readded.lives, 0);
	return announced;
}

const char *
cvg_readded_arrived(const CvgNote *note)
{
	Announcement announced = read_announcement(note);
	int			npast = 0;
	CvgPastColumn *past = OidIsValid(announced.relid) ?
		cvg_history_columns(announced.relid, &npast) :
		NULL;
	Bitmapset  *named = columns_named(past, npast, announced.column);
	UndoScan	readded = {.origin = announced.origin,.since = announced.since};
	AttrNumber	attnum;
	const char *column;

	if (announced.lives < 1)
		return NULL;
	/* a younger table was created with the column */
	if (cvg_past_began(past, npast) >= announced.since)
	{
		if (OidIsValid(announced.relid))
			note_lives(announced.relid, announced.column, announced.lives);
		return NULL;
	}
	if (bms_num_members(named) < announced.lives)
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_COLUMN),
				 errmsg("column \"%s\" of table \"%s\" was dropped and added again on the origin "
						"node",
						announced.column, note->table),
				 errhint("Drop and add the column on this node as well.")));
	attnum = column_of_life(named, announced.lives);
	if (was_dropped(past, npast, attnum))
		return NULL;
	cvg_former_end(announced.relid, attnum, announced.origin);
	if (!announced.had_former)
		return NULL;
	readded.first = cvg_past_first(past, npast, attnum);
	column = get_attname(announced.relid, attnum, false);
	foreach_oid(child, cvg_table_tree(announced.relid, ShareRowExclusiveLock))
		undo_writes_in(child, column, &readded);
	return NULL;
}

/* Had a replica applied what we wrote until this stamp before it wrote its entry seq? */
static bool
had_applied(CvgDb *db, CvgSlice replica, CvgStamp stamp, int64 seq)
{
	bool		result = false;
	int			self;

	LWLockAcquire(&db->lock, LW_SHARED);
	self = cvg_own_slot(db);
	for (int i = 0; i < CVG_MAX_MEMBERS && self >= 0 && !result; i++)
	{
		const CvgMemberSlot *m = &cvg_db_members(db)->slots[i];

		result = m->in_use && cvg_slice_eq(cvg_slice_cstring(m->replica_id), replica) &&
			m->horizon[self] >= stamp && m->last_seq < seq;
	}
	LWLockRelease(&db->lock);
	return result;
}

bool
cvg_readded_foreign(Oid relid, CvgSlice replica, int64 seq, Bitmapset **columns)
{
	List	   *formers = cvg_formers(relid);

	*columns = NULL;
	foreach_ptr(CvgFormer, former, formers)
	{
		if (!cvg_slice_eq(former->replica, replica) || (seq == CVG_PRESENT && former->renewed))
			continue;
		if (!had_applied(cvg_db(), replica, former->since, seq))
			*columns = bms_add_member(*columns, former->attnum);
		else if (seq != CVG_PRESENT)	/* else there may be entries from before */
			cvg_former_end(relid, former->attnum, replica);
	}
	return formers != NIL;
}

/* Is this the present replica id of a member?  Takes CvgDb.lock. */
static bool
is_member(CvgDb *db, CvgSlice replica)
{
	bool		result = false;

	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_foreach_member(m, db) result |= cvg_member_is_current(m) &&
		cvg_slice_eq(cvg_slice_cstring(m->replica_id), replica);
	LWLockRelease(&db->lock);
	return result;
}

void
cvg_readded_check_settled(CvgDb *db)
{
	foreach_oid(relid, cvg_former_any(InvalidOid) ? cvg_registered_tables() : NIL)
	{
		foreach_ptr(CvgFormer, former, cvg_formers(relid))
		{
			int64		next = cvg_intake_progress(former->replica, db) + 1;

			if (is_member(db, former->replica) &&
				!had_applied(db, former->replica, former->since, next))
				ereport(ERROR,
						(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
						 errmsg("node \"%s\" may still get writes to a former column of table "
								"\"%s\"",
								db->node_name, get_rel_name(relid)),
						 errdetail("A new node would take them for writes to column \"%s\".",
								   get_attname(relid, former->attnum, false)),
						 errhint("Join when node \"%.*s\" has exchanged its changes with that "
								 "node.",
								 CVG_SLICE_ARGS(cvg_incarnation_node(former->replica)))));
		}
	}
}
