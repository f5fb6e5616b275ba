/*-------------------------------------------------------------------------
 *
 * twin_defaults.c
 *	  Making old rows equal after two nodes have each added a column, with different values.
 *
 * Disconnected nodes that both run ADD COLUMN ... DEFAULT now() compute two values
 * (schema/history/sent_defaults.c), and neither runs the other's command, which is a twin.  The
 * value whose text sorts last wins, which for a time is the later one.  Random values differ by
 * their secrets; any secret wins over none, and the ids of their notes decide a tie.  A node that
 * has used the other value records the winner in the table's history, for rows that are yet to
 * arrive, and looks at each row that still has the losing value:
 *
 * - If the twin's node had the row's value of that column when it migrated, that was no value of
 *   the column at all, and the twin's node has filled in the winner.  We do the same, as no write
 *   of ours, so that whatever users write to the column on any node prevails.
 *   twin_references.c deals with what has used the losing value.
 * - If we have written the value since we have the column, the other nodes get it from our log.
 * - Otherwise we cannot tell which value other nodes have or will have.  So we write ours again, as
 *   an UPDATE would.  The same goes for all rows if the column has been converted meanwhile.
 *
 * A CRDT value that we write does not replace the winner on other nodes, but is merged with it, and
 * an update has sent only its difference.  So unless the twin's node had the whole row, we merge
 * the winner into each value that contains the loser, and write the result again.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/row/rowstate.h"
#include "node/backend/varlena.h"
#include "node/catalog/commands.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/history.h"
#include "replication/capture/capture.h"
#include "schema/history/history.h"
#include "schema/history/sent_defaults.h"
#include "schema/run/dropped_values.h"
#include "schema/run/twin_defaults.h"
#include "schema/run/twin_references.h"
#include "storage/history/first_value.h"
#include "storage/history/secret.h"
#include "storage/log/attach.h"
#include "storage/merge/crdt_column.h"
#include "storage/rows/restamp.h"
#include "storage/table/relcache.h"
#include "storage/table/relkey.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"

/* The replacement of the losing value of one column. */
typedef struct Merge
{
	const CvgArrivedStep *twin;
	const char *column;			/* its present name */
	CvgPastColumn loser;		/* its first record in the history, as it was */
	CvgPastColumn winner;		/* and as it is now */
	bool		is_unchanged;	/* its rows hold those values as they were given */
	CvgNewValues *new_values;

	/* for the relation at hand */
	int			position;		/* of the column in CvgRel.columns */
	CvgFill		losing;
	CvgFill		winning;
	CvgRestamp *restamp;
} Merge;

/* Set up a Merge for the rows of a table or partition. */
static void
prepare_for(Merge *m, CvgRel *rel)
{
	CvgAsOwner	outer = cvg_as_owner(rel->rootid, CVG_SETTINGS_IF_CODE);
	CvgCodec   *codec;

	m->position = cvg_descriptor_column(rel->desc, cvg_slice_cstring(m->column));
	codec = &rel->columns[m->position].codec;
	m->is_unchanged = m->is_unchanged && rel->columns[m->position].strategy == NULL &&
		cvg_fill_prepare(&m->losing, rel, m->position, &m->loser, codec) &&
		cvg_fill_prepare(&m->winning, rel, m->position, &m->winner, codec);
	cvg_as_owner_end(&outer);
}

/* Return the write from which a row has its value of the column, or had it if it was there. */
static CvgDot
last_write(const Merge *m, const CvgRel *rel, CvgSlice state)
{
	return cvg_rowstate_unit_dot(state, rel->desc->columns[m->position].unit);
}

/* Did the twin's node have this write when it added the column? */
static bool
precedes_twin(const Merge *m, CvgDot write)
{
	if (cvg_slice_eq(write.replica, m->twin->record->migration.origin))
		return write.stamp < cvg_command_stamp(m->twin->step->command);
	return write.stamp <= cvg_vclock_get(m->twin->record->seen, write.replica);
}

/* Is a write known to have been made with the column, and so to carry its value? */
static bool
has_column(const Merge *m, CvgDot write)
{
	if (cvg_slice_eq(write.replica, m->twin->record->migration.origin))
		return !precedes_twin(m, write);
	return cvg_slice_eq(write.replica, cvg_slice_cstring(cvg_db()->replica_id)) &&
		write.stamp > m->loser.since;
}

/* Is this what the losing default gives to the row with this state and key? */
static bool
is_losing(const Merge *m, CvgValue value, CvgSlice state, CvgSlice key)
{
	CvgValue	losing = cvg_fill_value(&m->losing, state, key);

	return value.kind == losing.kind && cvg_slice_eq(value.bytes, losing.bytes);
}

/*
 * Deal with one row as the head of this file says, and return whether it is to be written again.
 * A CvgRowFn; arg is the Merge.
 */
static bool
merge_row(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	Merge	   *m = arg;
	CvgRelColumn *column = &rel->columns[m->position];
	CvgSlice	state = cvg_rel_state(rel, slot);
	CvgBuf		stored = cvg_new_buf();
	CvgReplaced replaced;
	CvgReader	reader;
	CvgKey		key;
	Datum		value;
	bool		isnull;

	if (has_column(m, last_write(m, rel, state)))
		return false;
	if (!m->is_unchanged)
		return true;
	value = slot_getattr(slot, column->attnum, &isnull);
	cvg_codec_put(&column->codec, value, isnull, &stored);
	reader = cvg_reader(cvg_buf_slice(&stored));
	cvg_key_of_row(rel, slot, state, &key);
	if (!is_losing(m, cvg_get_value(&reader), state, key.bytes))
		return false;
	if (!precedes_twin(m, last_write(m, rel, state)))
		return true;
	value = cvg_codec_get(&column->codec, cvg_fill_value(&m->winning, state, key.bytes), &isnull);
	cvg_new_value(m->new_values, rel, slot, value, isnull);
	cvg_replaced_init(&replaced, rel);
	cvg_replaced_add(&replaced, column->attnum, value, isnull);
	cvg_restamp_row(m->restamp, slot, state, &replaced);
	return false;
}

/* Return what a default gives to a row, in a CRDT column. */
static CvgCrdtValue
crdt_fill(const CvgFill *fill, TupleTableSlot *slot, CvgSlice state)
{
	CvgKey		key;
	Datum		value;
	bool		isnull;

	cvg_key_of_row(fill->rel, slot, state, &key);
	value = cvg_codec_get(fill->codec, cvg_fill_value(fill, state, key.bytes), &isnull);
	return isnull ? cvg_slice(NULL, 0) : cvg_datum_slice(value);
}

/* Was a row inserted without the CRDT column, and has it got the losing value?  A CvgRowFn. */
static bool
contains_loser(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	const Merge *m = arg;
	CvgSlice	state = cvg_rel_state(rel, slot);
	CvgCrdtValue value = cvg_crdt_slot_value(&rel->columns[m->position], slot);
	CvgCrdtValue losing;

	if (state.len == 0 || value.len == 0 || has_column(m, cvg_rowstate_birth(state)))
		return false;
	losing = crdt_fill(&m->losing, slot, state);
	return losing.len > 0 && cvg_crdt_eq(cvg_crdt_merge_values(value, losing), value);
}

/* Did the twin's node have all writes to a row, and is its CRDT value just this default's? */
static bool
is_untouched(const Merge *m, const CvgFill *fill, TupleTableSlot *slot)
{
	CvgSlice	state = cvg_rel_state(fill->rel, slot);
	CvgBuf		clock = cvg_new_buf();

	cvg_rowstate_clock(state, &clock);
	cvg_vclock_foreach(write, cvg_buf_slice(&clock))
	{
		if (!precedes_twin(m, (CvgDot) {.replica = write.id,.stamp = write.value}))
			return false;
	}
	return cvg_slice_eq(cvg_crdt_slot_value(&fill->rel->columns[m->position], slot),
						cvg_crdt_kept(crdt_fill(fill, slot, state)));
}

/* Is a row to be written again after merge_crdt_row()?  A CvgRowFn. */
static bool
was_merged(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	const Merge *m = arg;

	return contains_loser(rel, slot, arg) && !is_untouched(m, &m->winning, slot);
}

/* Put the winner into a CRDT value that contains the loser.  A CvgRowFn that goes on. */
static bool
merge_crdt_row(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	const Merge *m = arg;
	const CvgRelColumn *column = &rel->columns[m->position];
	CvgSlice	state = cvg_rel_state(rel, slot);
	CvgCrdtValue value = cvg_crdt_slot_value(column, slot);
	CvgCrdtValue winning;
	CvgReplaced replaced;
	Datum		datum;
	bool		isnull;

	if (!contains_loser(rel, slot, arg))
		return true;
	winning = crdt_fill(&m->winning, slot, state);
	if (!is_untouched(m, &m->losing, slot))
		winning = cvg_crdt_merge_values(value, winning);
	datum = cvg_crdt_datum(cvg_crdt_kept(winning), &isnull);
	cvg_replaced_init(&replaced, rel);
	cvg_replaced_add(&replaced, column->attnum, datum, isnull);
	cvg_restamp_row(m->restamp, slot, state, &replaced);
	return true;
}

/* Deal with the rows of one table or partition. */
static void
merge_rows(Merge *m, Relation leaf)
{
	CvgRel	   *rel = cvg_rel(leaf);
	bool		is_crdt;

	prepare_for(m, rel);
	is_crdt = m->is_unchanged && rel->columns[m->position].crdt != NULL;
	m->restamp = cvg_restamp_begin(leaf, rel->state_attnum, false);
	if (is_crdt)
		(void) cvg_rel_each_row(rel, leaf, merge_crdt_row, m);
	cvg_write_column_where(leaf, m->restamp, m->column, is_crdt ? was_merged : merge_row, m);
	cvg_restamp_end(m->restamp);
}

/*
 * Give a deleted or quarantined row the winning value, if it has the losing one from no write with
 * the column.  Such a row may come back.  A CvgShelvedFn; arg is the Merge.
 */
static bool
merge_image(CvgShelved *row, int64 *keyhash, void *arg)
{
	const Merge *m = arg;
	const CvgDescriptor *desc;
	CvgImage	image;
	CvgBuf		out = cvg_new_buf();
	bool		changed = false;

	if (row->image.len == 0 || has_column(m, last_write(m, m->losing.rel, row->state)) ||
		cvg_image_decode(row->image, &image, NULL) != CVG_OK ||
		(desc = cvg_descriptor_lookup(image.hash)) == NULL)
		return false;
	cvg_image_start(&out, image.hash, image.ncolumns);
	for (int i = 0; i < image.ncolumns; i++)
	{
		CvgSlice	name = desc->columns[image.cols[i]].name;
		CvgValue	value = image.values[i];

		if ((cvg_slice_eq(name, m->loser.name) ||
			 cvg_slice_eq(name, cvg_slice_cstring(m->column))) &&
			is_losing(m, value, row->state, row->key))
		{
			value = cvg_fill_value(&m->winning, row->state, row->key);
			changed = true;
		}
		cvg_put_varint(&out, image.cols[i]);
		cvg_put_value(&out, value.kind, value.bytes.data, value.bytes.len);
	}
	row->image = cvg_buf_slice(&out);
	return changed;
}

/*
 * Find the first record of the column that a table got under this name at or after "added", and
 * fill in m->loser, m->column and m->is_unchanged.  Returns false if that column is gone.
 */
static bool
find_column(Merge *m, Oid relid, const char *name, CvgStamp added)
{
	int			npast;
	CvgPastColumn *past = cvg_history_columns(relid, &npast);
	const CvgPastColumn *first = NULL;

	for (const CvgPastColumn *p = past; p < past + npast; p++)
	{
		if (p == cvg_past_first(past, npast, p->attnum) && p->since >= added &&
			cvg_slice_eq(p->name, cvg_slice_cstring(name)) &&
			(first == NULL || p->since < first->since))
			first = p;
	}
	if (first == NULL || cvg_past_last(past, npast, first->attnum)->name.len == 0)
		return false;
	m->loser = *first;
	m->column = get_attname(relid, first->attnum, false);
	m->is_unchanged = true;
	for (const CvgPastColumn *p = past; p < past + npast; p++)
		m->is_unchanged &= p == first || p->attnum != first->attnum ||
			(p->derived == NULL && cvg_slice_eq(p->type_name, first->type_name));
	return true;
}

/* Put a twin's default in the place of the one that a step of the time "added" has brought. */
static void
replace_default(const CvgArrivedStep *twin, const CvgSentDefault *sent, CvgStamp added)
{
	Oid			relid = cvg_history_oid(cvg_slice_cstring(sent->schema),
										cvg_numbered_name(cvg_slice_cstring(sent->table),
														  sent->number));
	List	   *tree = OidIsValid(relid) ? cvg_lock_for_migration(relid) : NIL;
	const char *secret = cvg_default_secret(sent);
	Merge		m = {twin};

	if (tree == NIL || !find_column(&m, relid, sent->column, added))
		return;
	m.winner = m.loser;
	m.winner.derived = cvg_derived_with_secret(cvg_default_text(sent), secret);
	cvg_history_set_default(relid, &m.loser, cvg_default_text(sent), secret);
	cvg_invalidate_tree(relid);
	CommandCounterIncrement();
	m.new_values = cvg_new_values_begin(relid, m.column, secret != NULL);
	cvg_foreach_leaf(leaf, tree, NoLock)
		merge_rows(&m, leaf);
	cvg_new_values_end(m.new_values);
	prepare_for(&m, cvg_rel_by_oid(relid));
	if (!m.is_unchanged)
		return;
	cvg_shelf_change_rows(CVG_TOMBSTONES, relid, merge_image, &m);
	cvg_shelf_change_rows(CVG_QUARANTINE, relid, merge_image, &m);
}

/* Does one default of a column win over another? */
static bool
wins_over(const CvgSentDefault *a, const CvgSentDefault *b)
{
	int			order = (a->secret_note[0] != '\0') - (b->secret_note[0] != '\0');

	if (order == 0)
		order = strcmp(a->text, b->text);
	return (order != 0 ? order : strcmp(a->secret_note, b->secret_note)) > 0;
}

/*
 * Does a twin's default win over those of the same step in the stored records (CvgRecord *)?  If
 * so, return the time of the earliest such step; otherwise 0.
 */
static CvgStamp
time_of_loser(const CvgStep *twin, const CvgSentDefault *sent, List *records)
{
	CvgStamp	earliest = PG_INT64_MAX;

	foreach_ptr(CvgRecord, record, records)
	{
		for (int i = 0; i < record->migration.nsteps; i++)
		{
			if (record->migration.steps[i].identity != twin->identity)
				continue;
			earliest = Min(earliest, cvg_command_stamp(record->migration.steps[i].command));
			foreach_ptr(CvgSentDefault, other, record->details[i].defaults)
			{
				if (strcmp(other->column, sent->column) == 0 && !wins_over(sent, other))
					return 0;
			}
		}
	}
	return earliest != PG_INT64_MAX ? earliest : 0;
}

void
cvg_twin_defaults_merge(const CvgArrivedStep *twin)
{
	List	   *defaults = cvg_step_details(twin->record, twin->step->command).defaults;
	List	   *records = defaults != NIL ? cvg_records_related(twin->record) : NIL;

	Assert(twin->ruling.is_twin);
	foreach_ptr(CvgSentDefault, sent, defaults)
	{
		CvgStamp	added = time_of_loser(twin->step, sent, records);

		if (added != 0)
			replace_default(twin, sent, added);
	}
}
