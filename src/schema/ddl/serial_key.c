/*-------------------------------------------------------------------------
 *
 * serial_key.c
 *	  Numbering the rows of a table that gets a serial or identity column as its primary key.
 *
 * The server numbers existing rows in their physical order, which differs between nodes.  But
 * adding a primary key happens behind a "key barrier" (core/schema/key_barrier.h), which stops the
 * writers of all nodes.  There all nodes have the same rows, and their new sequences generate the
 * same set of numbers.  So after the command (ddl.c), each node assigns these numbers again, in an
 * order on which all nodes agree: that of the rows' births and former keys.  A row's "birth" is the
 * timestamp and author of its insert, which is recorded in its replication metadata, the "row
 * state".
 *
 * A node that was excused from the barrier may have deleted rows that the others have numbered.  It
 * numbers their tombstones too, and then deletes them by these numbers
 * (schema/notes/own_deletes.c).  It may also have rows that the others lack, because it has
 * inserted them, or updated them while another node deleted them.  These "late" rows come last, so
 * that they shift no other numbers.  Where possible they get this node's own values of the
 * sequence, since the others may have used the next numbers by now.
 *
 * To "restamp" a row is to store a new state or new values for it, without firing triggers or
 * logging a change.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/tableam.h"
#include "catalog/dependency.h"
#include "catalog/pg_operator.h"
#include "catalog/pg_type.h"
#include "node/backend/scope.h"
#include "node/backend/varlena.h"
#include "node/catalog/key_holds.h"
#include "node/catalog/terms.h"
#include "node/shmem/member_slots.h"
#include "node/sql/sql.h"
#include "schema/ddl/ddl.h"
#include "schema/ids/sequence.h"
#include "schema/notes/own_deletes.h"
#include "schema/replicate/split_tables.h"
#include "schema/replicate/table_check.h"
#include "schema/run/run_command.h"
#include "schema/send/peer_objects.h"
#include "schema/send/send_command.h"
#include "storage/history/first_value.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/rows/restamp.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/memutils.h"
#include "utils/tuplesort.h"

/* The renumbering of one column. */
typedef struct Numbering
{
	AttrNumber	attnum;
	Oid			type;
	Oid			sequence;
	CvgDot		last_known;		/* the others lack our writes after this */
	List	   *deleted;		/* CvgShelved *: tombstones that count as rows */
	Tuplesortstate *sort;		/* of each row's identity (birth and key), its TID, and its position
								 * in "deleted", or LIVE_ROW or LATE_ROW */
	TupleTableSlot *slot;		/* for the tuples of that sort */
	int64		rows;			/* how many rows were found, and */
	int64		late_rows;		/* how many of them are late */
	int64		min;			/* the range of the numbers that the server has assigned */
	int64		max;
	int64		start;			/* of the sequence, if there are late rows, and */
	int64		increment;		/* its declared increment */
} Numbering;

#define LIVE_ROW	(-1)
#define LATE_ROW	(-2)

/* Add a row or, if tid is NULL, a tombstone to the sort. */
static void
add_to_sort(Numbering *n, CvgSlice state, CvgSlice key_text, ItemPointer tid, int position)
{
	CvgBuf		identity;

	n->rows++;
	n->late_rows += position == LATE_ROW;
	cvg_varlena_begin(&identity);
	cvg_put_u8(&identity, position == LATE_ROW);
	cvg_put_u64(&identity, cvg_rowstate_born_at(state));
	cvg_rowstate_birth_bytes(state, &identity);
	cvg_put_bytes(&identity, key_text.data, key_text.len);
	ExecClearTuple(n->slot);
	n->slot->tts_values[0] = cvg_varlena_finish(&identity);
	n->slot->tts_values[1] = PointerGetDatum(tid);
	n->slot->tts_values[2] = Int32GetDatum(position);
	n->slot->tts_isnull[0] = n->slot->tts_isnull[2] = false;
	n->slot->tts_isnull[1] = tid == NULL;
	tuplesort_puttupleslot(n->sort, ExecStoreVirtualTuple(n->slot));
	ExecClearTuple(n->slot);
}

/*
 * Add a row to the sort of the Numbering in arg, and include its number in the range.  Returns
 * true, to continue the scan.  ERROR if the row has no row state.
 */
static bool
sort_row(CvgRel *rel, TupleTableSlot *row, void *arg)
{
	Numbering  *n = arg;
	CvgSlice	state = cvg_rel_state(rel, row);
	bool		isnull;
	Datum		datum = slot_getattr(row, n->attnum, &isnull);
	int64		value = n->type == INT2OID ? DatumGetInt16(datum) :
		n->type == INT4OID ? DatumGetInt32(datum) : DatumGetInt64(datum);
	bool		is_late;
	CvgKey		key;

	if (state.len == 0)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot number the rows of table \"%s\" consistently on all nodes",
						get_rel_name(rel->relid)),
				 errdetail("Some rows were written while its pg_converge triggers were "
						   "disabled.")));
	n->min = Min(n->min, value);
	n->max = Max(n->max, value);
	cvg_key_of_row(rel, row, state, &key);
	is_late = cvg_rowstate_latest(state, n->last_known.replica) > n->last_known.stamp &&
		!cvg_rowstate_alive_until(state, rel->desc->on_delete, n->last_known);
	add_to_sort(n, state, cvg_rel_key_text(rel, key.bytes), &row->tts_tid,
				is_late ? LATE_ROW : LIVE_ROW);
	return true;
}

/*
 * After the rows, add the tombstones to the sort.  Set the range to the numbers that the server
 * has given on the other nodes, and move the sequence past these and those of the late rows.
 */
static void
sort_deleted(CvgRel *rel, Numbering *n)
{
	Oid			sequence = n->sequence;
	int64		step = cvg_sharing_read(sequence).step;
	CvgSequence *shared = cvg_sequence(sequence);
	FormData_pg_sequence form;
	int			position = 0;
	int64		last;

	foreach_ptr(CvgShelved, row, n->deleted)
		add_to_sort(n, row->state, cvg_rel_key_text(rel, cvg_rel_ordinary_key(rel, row->key)), NULL,
					position++);
	if (!cvg_sequence_definition(sequence, &form))
		elog(ERROR, "cache lookup failed for sequence %u", sequence);
	n->start = form.seqstart;
	n->increment = step != 0 ? step : form.seqincrement;
	last = n->start + Max(n->rows - n->late_rows - 1, 0) * n->increment;
	n->min = Min(n->start, last);
	n->max = Max(n->start, last);
	last = n->start + (n->rows - 1) * n->increment;
	if (shared != NULL)
		(void) cvg_sequence_move(shared, cvg_id_after_row(&shared->share,
														  cvg_upward(shared->descends, last)));
	else
		(void) cvg_trusted_sql("SELECT setval($1::regclass, $2)", "ol", sequence, last);
}

/*
 * Can the late rows get this node's next values of the sequence?  There must be enough of these.
 * And there must be no third node, which could have received the rows before the command, and would
 * number them like any others.
 */
static bool
has_own_values(const Numbering *n)
{
	CvgSequence *shared = n->late_rows > 0 ? cvg_sequence(n->sequence) : NULL;
	int64		next;
	int			nmembers;

	if (shared == NULL)
		return false;
	next = cvg_sequence_next(shared, NULL);
	pfree(cvg_members_get(cvg_db(), &nmembers));
	return nmembers == 1 && next != CVG_ID_EXHAUSTED && next <= shared->share.high &&
		((uint64) shared->share.high - (uint64) next) / shared->share.stride >= n->late_rows;
}

/* Return this node's next value of a sequence. */
static int64
next_value(Oid sequence)
{
	return pg_strtoint64(cvg_trusted_text("SELECT converge_internal.shared_nextval($1::regclass)",
										  "o", sequence));
}

/*
 * Assign the numbers from n->min to n->max to the rows, in sorted order and in equal steps.  Late
 * rows get further ones.  Some numbers occur twice until the last row is done, so indexes are not
 * updated: the caller must rebuild them.
 */
static void
write_numbers(Relation relation, Numbering *n)
{
	CvgRel	   *rel = cvg_rel(relation);
	CvgRestamp *restamp = cvg_restamp_begin(relation, rel->state_attnum, false);
	TupleTableSlot *row = table_slot_create(relation, NULL);
	MemoryContext scratch = AllocSetContextCreate(CurrentMemoryContext, "pg_converge numbering",
												  ALLOCSET_DEFAULT_SIZES);
	uint64		step = ((uint64) n->max - (uint64) n->min) / Max(n->rows - n->late_rows - 1, 1);
	bool		own_values = has_own_values(n);

	cvg_restamp_skip_indexes(restamp);
	for (uint64 i = 0; tuplesort_gettupleslot(n->sort, true, false, n->slot, NULL); i++)
	{
		bool		isnull;
		ItemPointer tid = (ItemPointer) DatumGetPointer(slot_getattr(n->slot, 2, &isnull));
		int			position = DatumGetInt32(slot_getattr(n->slot, 3, &isnull));
		MemoryContext caller = MemoryContextSwitchTo(scratch);
		int64		value = position != LATE_ROW ? (int64) ((uint64) n->min + i * step) :
			own_values ? next_value(n->sequence) : n->start + (int64) i * n->increment;
		Datum		number = n->type == INT2OID ? Int16GetDatum(value) :
			n->type == INT4OID ? Int32GetDatum(value) : Int64GetDatum(value);
		CvgReplaced replaced;

		CHECK_FOR_INTERRUPTS();
		if (n->deleted != NIL && position >= 0)
			cvg_own_delete_set(relation, list_nth(n->deleted, position), n->attnum, number);
		else if (table_tuple_fetch_row_version(relation, tid, SnapshotAny, row))
		{
			cvg_replaced_init(&replaced, rel);
			cvg_replaced_add(&replaced, n->attnum, number, false);
			cvg_restamp_row(restamp, row, cvg_rel_state(rel, row), &replaced);
		}
		else
			elog(ERROR, "row of table \"%s\" has disappeared", RelationGetRelationName(relation));
		MemoryContextSwitchTo(caller);
		MemoryContextReset(scratch);
	}
	ExecDropSingleTupleTableSlot(row);
	cvg_restamp_end(restamp);
	MemoryContextDelete(scratch);
}

/* Renumber a new column in all rows of a table, without logging that, and rebuild its indexes. */
static void
number_rows(Oid relid, AttrNumber attnum, Oid sequence)
{
	Relation	relation = table_open(relid, NoLock);
	TupleDesc	desc = CreateTemplateTupleDesc(3);
	Oid			type = get_atttype(relid, attnum);
	Numbering	n = {attnum, type, sequence,.min = PG_INT64_MAX,.max = PG_INT64_MIN};
	int			nest = 0;
	bool		rewrites;

	Assert(CheckRelationLockedByMe(relation, AccessExclusiveLock, false));

	cvg_lift_temp_file_limit(&nest);
	TupleDescInitEntry(desc, 1, "identity", BYTEAOID, -1, 0);
	TupleDescInitEntry(desc, 2, "tid", TIDOID, -1, 0);
	TupleDescInitEntry(desc, 3, "position", INT4OID, -1, 0);

	/* a branch is excused for other reasons than a long absence, so its office may have its rows */
	n.last_known.replica = cvg_slice_cstring(cvg_db()->replica_id);
	n.last_known.stamp = cvg_command_is_foreign() && cvg_was_excused(relid) &&
		cvg_own_branch() == NULL ? cvg_command_had_until() : PG_INT64_MAX;
	n.deleted = cvg_own_deletes_of_others(relid);
	n.slot = MakeSingleTupleTableSlot(desc, &TTSOpsMinimalTuple);
	n.sort = tuplesort_begin_heap(desc, 1, (AttrNumber[]) {1}, (Oid[]) {ByteaLessOperator},
								  (Oid[]) {InvalidOid}, (bool[]) {false},
								  maintenance_work_mem, NULL, TUPLESORT_NONE);
	(void) cvg_rel_each_row(cvg_rel(relation), relation, sort_row, &n);
	if (n.deleted != NIL || n.late_rows > 0)
		sort_deleted(cvg_rel(relation), &n);
	tuplesort_performsort(n.sort);
	rewrites = n.rows > 1 || n.deleted != NIL || n.late_rows > 0;
	if (rewrites)
		write_numbers(relation, &n);
	ExecDropSingleTupleTableSlot(n.slot);
	tuplesort_end(n.sort);

	/* restore temp_file_limit */
	cvg_codec_leave(nest);
	table_close(relation, NoLock);
	if (rewrites)
		cvg_run_command("REINDEX TABLE %s", cvg_qualified_name(relid));
}

/*
 * Return the sequence of a serial or identity column in the primary key of a table that has no
 * partitions, children or parents.  Returns InvalidOid for any other column.
 */
static Oid
sequence_of_key(Oid relid, AttrNumber attnum)
{
	Relation	rel = table_open(relid, NoLock);
	bool		fits = rel->rd_rel->relkind == RELKIND_RELATION && !has_superclass(relid) &&
		list_length(cvg_inheritance_tree(relid)) == 1 &&
		bms_is_member(attnum, cvg_index_columns(cvg_primary_key(rel)));
	char	   *sequence = NULL;

	table_close(rel, NoLock);
	if (fits)
		sequence = cvg_trusted_text("SELECT pg_get_serial_sequence($1, $2)::regclass::oid", "ss",
									cvg_qualified_name(relid), get_attname(relid, attnum, false));
	return sequence != NULL ? atooid(sequence) : InvalidOid;
}

/*
 * Renumber the new serial keys among the columns (CvgNewColumn *) that an ALTER TABLE has added or
 * changed, if all nodes run the command behind a key barrier.  Returns the other columns.  The
 * command has the tables locked.
 */
List *
cvg_number_new_keys(List *columns)
{
	List	   *others = NIL;

	foreach_ptr(CvgNewColumn, column, columns)
	{
		AttrNumber	attnum = get_attnum(column->relid, column->name);
		Oid			sequence = InvalidOid;

		if (column->added && !cvg_command_is_foreign() && cvg_split_column(column->relid) != 0 &&
			OidIsValid(sequence_of_key(column->relid, attnum)))
			cvg_refuse_if_split(column->relid, "Each node would number only the rows that it has.");

		/* there must be a barrier, and the command be another node's, or sent to all others */
		if (column->added && cvg_key_barrier_stamp(column->relid) != 0 &&
			(cvg_command_is_foreign() || cvg_command_is_sent() || !cvg_has_other_nodes()))
			sequence = sequence_of_key(column->relid, attnum);
		if (OidIsValid(sequence))
			number_rows(column->relid, attnum, sequence);
		else
			others = lappend(others, column);
	}
	return others;
}
