/*-------------------------------------------------------------------------
 *
 * rows.c
 *	  Moving sequences past the ids that rows are written with.
 *
 * An application may insert rows with explicit ids, as in an import.  A sequence must not generate
 * those ids later, on any node.  So the code that captures local writes and the code that applies
 * remote writes report each row to this file; ids.h describes the two functions.
 *
 * From a "shared" sequence, each node generates only the values of its own sequence offset ("share"
 * in names; 2 of 16 has 2, 18, 34, ...).  applied_ids.c moves it past the ids that arrive.  But a
 * branch follows only those of its own offset, and lacks most rows.  So if an id is far ahead of
 * the sequence on the node where it is written, that node writes a "floor": a replicated row that
 * takes all nodes there (marks.c).  Ids outside the group's range of offsets, its "window", belong
 * to another group, and move nothing.  Ids "count up" here: those of a descending sequence are
 * negated.
 *
 * Every session needs the columns of each table that it writes to, so they are found without the
 * view converge_internal.drawn_sequences, which reads whole catalogs.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/relcache_watch.h"
#include "node/catalog/terms.h"
#include "replication/schema_calls.h"
#include "schema/ids/calls.h"
#include "schema/ids/ids.h"
#include "schema/ids/leaps.h"
#include "schema/ids/marks.h"
#include "schema/ids/range.h"
#include "storage/table/user_tables.h"
#include "storage/value/codec.h"
#include "utils/inval.h"

/* A column that holds values of a sequence. */
typedef struct IdColumn
{
	AttrNumber	attnum;
	Oid			type;			/* its base type */
	Oid			sequence;
} IdColumn;

/* A cache entry: the id columns of one table or partition. */
typedef struct IdColumns
{
	Oid			relid;			/* hash key */
	uint64		version;		/* cvg_sequences_version; 0 after an invalidation */
	bool		is_marks;		/* it is converge.sequence_marks, which has the floors */
	List	   *columns;		/* of IdColumn, in TopMemoryContext */
	IdColumn	key;			/* its sequence is yet to be found by name; attnum 0: none */
} IdColumns;

/* The cache of IdColumns. */
static HTAB *tables = NULL;

/* ----------------------------------------------------------------
 *		Which columns have sequences
 * ----------------------------------------------------------------
 */

/* Return the name of the column that owns a sequence, or NULL. */
static char *
owning_column(Oid sequence)
{
	Oid			table;
	int32		attnum;

	if (sequenceIsOwned(sequence, DEPENDENCY_AUTO, &table, &attnum) ||
		sequenceIsOwned(sequence, DEPENDENCY_INTERNAL, &table, &attnum))
		return get_attname(table, (AttrNumber) attnum, true);
	return NULL;
}

/*
 * Guess the sequence of a key that the application or a trigger fills, by the names that frameworks
 * use.  It must be in the table's schema and owned by no column.  Returns InvalidOid if there is
 * none.
 */
static Oid
sequence_by_name(Oid root, const char *column)
{
	const char *table = get_rel_name(root);
	const char *names[] = {psprintf("%s_seq", table), psprintf("%s_%s_seq", table, column),
		psprintf("%s_sequence", table), psprintf("seq_%s", table),
		"hibernate_sequence", "sequence_generator"};

	for (int i = 0; i < lengthof(names); i++)
	{
		Oid			relid = get_relname_relid(names[i], get_rel_namespace(root));

		if (get_rel_relkind(relid) == RELKIND_SEQUENCE && owning_column(relid) == NULL)
			return relid;
	}
	return InvalidOid;
}

/*
 * Return the sequence of a column of rel, or InvalidOid.  That is the sequence in its default, else
 * the one that it owns.  A single-column primary key with neither is stored in entry->key.  root is
 * the replicated table that rel belongs to, and "owned" lists the sequences that root owns.
 */
static Oid
sequence_of(IdColumns *entry, Relation rel, Oid root, Form_pg_attribute att, List *owned)
{
	Node	   *expr = att->attidentity ? NULL : build_column_default(rel, att->attnum);
	int			key;

	if (expr != NULL)
		return cvg_nextval_sequence(expr, get_rel_namespace(root));
	foreach_oid(sequence, owned)
	{
		const char *column = owning_column(sequence);

		if (column != NULL && strcmp(column, NameStr(att->attname)) == 0)
			return sequence;
	}
	if (bms_get_singleton_member(RelationGetIndexAttrBitmap(rel, INDEX_ATTR_BITMAP_PRIMARY_KEY),
								 &key) && key + FirstLowInvalidHeapAttributeNumber == att->attnum)
		entry->key = (IdColumn) {att->attnum, getBaseType(att->atttypid)};
	return InvalidOid;
}

/*
 * Add a column to a cache entry if it has a sequence.  Anybody can name any sequence in a default,
 * so a sequence counts only if the table owns it or the table's owner may set it.
 */
static void
add_column(IdColumns *entry, Relation rel, IdColumn column, List *owned)
{
	MemoryContext caller;

	if (get_rel_relkind(column.sequence) != RELKIND_SEQUENCE ||
		(!list_member_oid(owned, column.sequence) &&
		 pg_class_aclcheck(column.sequence, rel->rd_rel->relowner, ACL_UPDATE) != ACLCHECK_OK))
		return;
	caller = MemoryContextSwitchTo(TopMemoryContext);
	entry->columns = lappend(entry->columns,
							 memcpy(palloc_object(IdColumn), &column, sizeof(column)));
	MemoryContextSwitchTo(caller);
}

/* Fill the cache entry of a table or partition with its id columns. */
static void
find_columns(IdColumns *entry, Relation rel, Oid root)
{
	List	   *owned = getOwnedSequences(root);

	list_free_deep(entry->columns);
	entry->columns = NIL;
	entry->key.attnum = InvalidAttrNumber;
	entry->is_marks = cvg_is_marks_table(root);
	cvg_foreach_column(att, rel)
	{
		IdColumn	column = {att->attnum, getBaseType(att->atttypid)};

		if (att->attgenerated || !cvg_is_id_type(column.type))
			continue;
		column.sequence = sequence_of(entry, rel, root, att, owned);
		add_column(entry, rel, column, owned);
	}
}

/*
 * Return the cached id columns of a table or partition, for a write of "row" over "old" (or NULL).
 * root is its replicated table.  Guessing a key's sequence by name takes several catalog searches,
 * so it waits for the first write of a new key.
 */
static const IdColumns *
columns_of(Relation rel, Oid root, TupleTableSlot *old, TupleTableSlot *row)
{
	static IdColumns *recent[64];	/* by OID */
	Oid			relid = RelationGetRelid(rel);
	IdColumns  *entry = recent[relid % lengthof(recent)];
	uint64		version = cvg_sequences_version;

	if (entry == NULL || entry->relid != relid)
	{
		bool		found;

		if (tables == NULL)
			tables = CVG_HASH_CREATE("pg_converge id columns", Oid, IdColumns, TopMemoryContext);
		entry = hash_search(tables, &relid, HASH_ENTER, &found);
		if (!found)
			*entry = (IdColumns) {relid};
		recent[relid % lengthof(recent)] = entry;
	}
	if (unlikely(entry->version != version))
	{
		find_columns(entry, rel, root);
		entry->version = version;
	}
	if (entry->key.attnum != InvalidAttrNumber &&
		(old == NULL || !cvg_slot_same(old, row, entry->key.attnum)))
	{
		entry->key.sequence = sequence_by_name(root, get_attname(relid, entry->key.attnum, false));
		add_column(entry, rel, entry->key, NIL);
		entry->key.attnum = InvalidAttrNumber;
	}
	return entry;
}

/* Invalidate the cache entry of a table.  A relcache callback. */
static void
table_changed(Datum arg, Oid relid)
{
	IdColumns  *entry = tables != NULL ? hash_search(tables, &relid, HASH_FIND, NULL) : NULL;

	if (entry != NULL)
		entry->version = 0;
}

void
cvg_id_columns_init(void)
{
	cvg_watch_relcache(table_changed);
}

/* ----------------------------------------------------------------
 *		Following rows
 * ----------------------------------------------------------------
 */

/*
 * Set *id to a row's value in a column.  Returns false if it is null, or outside the range of
 * bigint.
 */
static bool
read_id(const IdColumn *column, TupleTableSlot *row, int64 *id)
{
	bool		isnull;
	Datum		value = slot_getattr(row, column->attnum, &isnull);

	return !isnull && cvg_read_id(value, column->type, id);
}

/*
 * If a write gives a column a new id, set *id to it, counting up, and return the column's shared
 * sequence; otherwise return NULL.  "old" is the row before an UPDATE, or NULL.  Also returns NULL
 * during a COPY that takes its ids from the sequence.
 */
static CvgSequence *
sequence_of_new_id(const IdColumn *column, TupleTableSlot *old, TupleTableSlot *row, int64 *id)
{
	CvgSequence *seq;
	int64		before;

	if (!read_id(column, row, id) ||
		(old != NULL && read_id(column, old, &before) && before == *id))
		return NULL;
	seq = cvg_sequence(column->sequence);
	if (seq == NULL || seq->copying)
		return NULL;
	*id = cvg_upward(seq->descends, *id);
	return seq;
}

/*
 * Move a sequence past an id that a local statement has written, unless the id is implausibly far
 * ahead.  "bound" is the lowest value that may follow the id.  If that skips more than one of our
 * values, have all nodes follow.
 */
static void
move_past_written_id(CvgSequence *seq, int64 id, int64 bound)
{
	int64		next = cvg_sequence_next(seq, NULL);

	if (id > cvg_id_plausible(&seq->share, next))
		return;

	/* if the id may be in a session's CACHE, have that dropped; then move the sequence */
	cvg_sequence_note_row(seq, id);
	if (bound > next)
		(void) cvg_sequence_pass(seq, bound);
	if (bound > next && bound > cvg_id_next(&seq->share, next + 1))
		cvg_mark_floor(seq, CVG_ID_EXHAUSTED, bound);

	/* remember which ids need no look; values before the next one may still be in caches */
	seq->reached = cvg_id_next(&seq->share, seq->caches ? bound : Max(bound, next));
}

/* Is a replicated table one of which branches are not sent all rows? */
static bool
is_hidden_from_branches(Oid root)
{
	static Oid	known_root = InvalidOid;
	static uint64 known_version;
	static bool is_hidden;

	if (root != known_root || cvg_terms_version() != known_version)
	{
		uint64		version = cvg_terms_version();

		is_hidden = cvg_table_access(root).read != CVG_REACH_ALL;
		known_root = root;
		known_version = version;
	}
	return is_hidden;
}

/*
 * Have all nodes move past an id of another offset, if the node with that offset may be a branch
 * that never sees the row.  The id may be behind our sequence, and still ahead of that node's.
 */
static void
announce_hidden_id(CvgSequence *seq, Oid root, int64 id)
{
	if (!cvg_id_is_in_share(&seq->share, id) && is_hidden_from_branches(root) &&
		id <= cvg_id_plausible(&seq->share, cvg_sequence_next(seq, NULL)))
		cvg_mark_floor(seq, CVG_ID_EXHAUSTED, cvg_id_after_row(&seq->share, id));
}

void
cvg_ids_row_written(Relation rel, Oid root, TupleTableSlot *old, TupleTableSlot *row)
{
	foreach_ptr(IdColumn, column, columns_of(rel, root, old, row)->columns)
	{
		int64		id;
		CvgSequence *seq = sequence_of_new_id(column, old, row, &id);

		/* skip CYCLE: a statement may go round the whole cycle before we see its rows */
		if (seq == NULL || seq->cycles)
			continue;
		if (cvg_id_after_row(&seq->share, id) > seq->reached &&
			cvg_id_is_in_window(&seq->share, seq->window, id))
			move_past_written_id(seq, id, cvg_id_after_row(&seq->share, id));
		if (unlikely(cvg_branches() != NIL) && cvg_id_is_in_window(&seq->share, seq->window, id))
			announce_hidden_id(seq, root, id);
	}
}

void
cvg_ids_row_arrived(Relation rel, Oid root, TupleTableSlot *old, TupleTableSlot *row)
{
	const IdColumns *table = columns_of(rel, root, old, row);

	/* a new "mark" is a floor, or tells a restored node which ids and offset it had */
	if (table->is_marks && old == NULL)
	{
		cvg_mark_arrived(row);
		cvg_range_mark_arrived(row);
	}
	foreach_ptr(IdColumn, column, table->columns)
	{
		int64		id;
		CvgSequence *seq = sequence_of_new_id(column, old, row, &id);

		if (seq != NULL)
			cvg_note_applied_id(seq, id);
	}
}
