/*-------------------------------------------------------------------------
 *
 * large_objects.c
 *	  Refusing to store the number of a large object in a replicated row.
 *
 * Large objects are not replicated, and each node numbers its own.  On another node the row would
 * lead to no object, or to that of somebody else.
 *
 * A number that a replicated row already has makes nothing worse.  So a transaction may store one
 * that it has found in a row which it updates or deletes, as when a trigger keeps the row's
 * history.  A restore and a repair also bring back rows that have existed.
 *
 * We check at the commit, because a trigger may write before its row is captured, and because an
 * object may be created after its row.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/pg_largeobject.h"
#include "catalog/pg_type.h"
#include "node/backend/scope.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/sql/sql.h"
#include "replication/capture/capture_int.h"
#include "steps.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"

/* A number in the rows of a table. */
typedef struct NumberKey
{
	Oid			number;
	Oid			rootid;			/* InvalidOid if a row had it before this transaction */
} NumberKey;

/* Where and when this transaction has first stored a number in a table. */
typedef struct Number
{
	NumberKey	key;
	Oid			relid;
	AttrNumber	attnum;
	SubTransactionId subxact;
} Number;

/* The Numbers of this transaction, or NULL; and the last subtransaction that has added one. */
static HTAB *numbers_seen = NULL;
static SubTransactionId last_subxact;

/* Forget those, when the transaction's memory is reset. */
static void
forget_numbers(void *arg)
{
	numbers_seen = NULL;
}

/* Has this transaction noted a number for a table? */
static bool
is_noted(Oid number, Oid rootid)
{
	return numbers_seen != NULL &&
		hash_search(numbers_seen, &(NumberKey) {number, rootid}, HASH_FIND, NULL) != NULL;
}

/* Add a Number, unless it is there. */
static void
note(Number new)
{
	static MemoryContextCallback callback = {.func = forget_numbers};
	Number	   *entry;
	bool		found;

	if (numbers_seen == NULL)
	{
		numbers_seen = CVG_HASH_CREATE("pg_converge large objects", NumberKey, Number,
									   TopTransactionContext);
		MemoryContextRegisterResetCallback(TopTransactionContext, &callback);
		last_subxact = InvalidSubTransactionId;
		cvg_arm(CVG_ON_ROWS);
	}
	entry = hash_search(numbers_seen, &new.key, HASH_ENTER, &found);
	if (found)
		return;
	*entry = new;
	last_subxact = Max(last_subxact, new.subxact);
}

/* Return the OIDs in a column of a row, which is of type oid or an array of it. */
static List *
numbers_in(TupleTableSlot *slot, AttrNumber attnum)
{
	List	   *numbers = NIL;
	bool		isnull = true;
	Datum		value = slot != NULL ? slot_getattr(slot, attnum, &isnull) : 0;
	ArrayIterator elements;

	if (isnull)
		return NIL;
	if (TupleDescAttr(slot->tts_tupleDescriptor, attnum - 1)->attbyval)
		return list_make1_oid(DatumGetObjectId(value));
	elements = array_create_iterator(DatumGetArrayTypeP(value), 0, NULL);
	while (array_iterate(elements, &value, &isnull))
		numbers = isnull ? numbers : lappend_oid(numbers, DatumGetObjectId(value));
	return numbers;
}

void
cvg_note_large_objects(const CvgRel *rel, TupleTableSlot *oldslot, TupleTableSlot *newslot)
{
	if (cvg_has_dump_settings() || cvg_is_suspended(CVG_DUPLICATE_DELETES))
		return;
	foreach_int(attnum, rel->oid_columns)
	{
		foreach_oid(number, numbers_in(oldslot, attnum))
		{
			if (!is_noted(number, rel->rootid))
				note((Number) {{number, InvalidOid}});
		}
		foreach_oid(number, numbers_in(newslot, attnum))
		{
			if (!is_noted(number, InvalidOid))
				note((Number) {{number, rel->rootid}, rel->relid, attnum,
				GetCurrentSubTransactionId()});
		}
	}
}

/* ERROR if this transaction has given a replicated row the number of a large object. */
void
cvg_large_objects_before_commit(void)
{
	HASH_SEQ_STATUS scan;
	Number	   *stored;

	CVG_ASSERT_ARMED(numbers_seen != NULL);
	if (numbers_seen == NULL || !cvg_extension_exists())
		return;
	hash_seq_init(&scan, numbers_seen);
	while ((stored = hash_seq_search(&scan)) != NULL)
	{
		NumberKey	key = stored->key;
		char	   *column;

		CHECK_FOR_INTERRUPTS();
		if (is_noted(key.number, InvalidOid) || !LargeObjectExists(key.number) ||
			(column = get_attname(stored->relid, stored->attnum, true)) == NULL ||
			!cvg_registration_find(key.rootid, NULL))
			continue;
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("cannot store a large object in column \"%s\" of replicated table \"%s\"",
						column, get_rel_name(key.rootid)),
				 errdetail("Large objects are not replicated. On other nodes, the number would "
						   "refer to another object, or to none."),
				 errhint("Keep the contents in a column of type bytea, "
						 "or call converge.make_local(%s).",
						 quote_literal_cstr(cvg_qualified_name(key.rootid)))));
	}
}

/* Forget the numbers that a subtransaction has stored, if that is rolled back. */
void
cvg_large_objects_subxact(SubXactEvent event, SubTransactionId subid, SubTransactionId parent)
{
	HASH_SEQ_STATUS scan;
	Number	   *stored;

	if (event != SUBXACT_EVENT_ABORT_SUB || numbers_seen == NULL || last_subxact < subid)
		return;
	hash_seq_init(&scan, numbers_seen);
	while ((stored = hash_seq_search(&scan)) != NULL)
	{
		if (stored->subxact >= subid)
			(void) hash_search(numbers_seen, &stored->key, HASH_REMOVE, NULL);
	}
}
