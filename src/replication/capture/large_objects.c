/*-------------------------------------------------------------------------
 *
 * large_objects.c
 *	  Refusing to store the number of a large object in a replicated row.
 *
 * Large objects are not replicated, and each node numbers its own.  On another node the row would
 * lead to no object, or to that of somebody else.
 *
 * A number that a replicated row already has makes nothing worse.  So an update may leave it alone,
 * and a transaction may insert one that it has deleted, as when a row moves to another partition.
 * A restore and a repair also bring back rows that have existed.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_largeobject.h"
#include "catalog/pg_type.h"
#include "node/backend/scope.h"
#include "node/sql/sql.h"
#include "replication/capture/capture_int.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"

/* The large objects of the rows that this transaction has deleted, or NULL. */
static HTAB *deleted = NULL;

/* Forget those, when the transaction's memory is reset. */
static void
forget_deleted(void *arg)
{
	deleted = NULL;
}

/* Remember the number of a large object that a deleted row had. */
static void
note_deleted(Oid number)
{
	static MemoryContextCallback callback = {.func = forget_deleted};

	if (deleted == NULL)
	{
		deleted = CVG_HASH_CREATE("pg_converge large objects", Oid, Oid, TopTransactionContext);
		MemoryContextRegisterResetCallback(TopTransactionContext, &callback);
	}
	(void) hash_search(deleted, &number, HASH_ENTER, NULL);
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

/* Raise the ERROR for a column that is to get the number of a large object. */
pg_noreturn static void
refuse(const CvgRel *rel, AttrNumber attnum)
{
	ereport(ERROR,
			(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
			 errmsg("cannot store a large object in column \"%s\" of replicated table \"%s\"",
					get_attname(rel->relid, attnum, false), get_rel_name(rel->rootid)),
			 errdetail("Large objects are not replicated. On other nodes, the number would refer "
					   "to another object, or to none."),
			 errhint("Keep the contents in a column of type bytea, "
					 "or call converge.make_local(%s).",
					 quote_literal_cstr(cvg_qualified_name(rel->rootid)))));
}

void
cvg_check_large_objects(const CvgRel *rel, TupleTableSlot *oldslot, TupleTableSlot *newslot)
{
	if (cvg_has_dump_settings() || cvg_is_suspended(CVG_DUPLICATE_DELETES))
		return;
	foreach_int(attnum, rel->oid_columns)
	{
		List	   *old = numbers_in(oldslot, attnum);
		List	   *new = numbers_in(newslot, attnum);

		foreach_oid(number, newslot == NULL ? old : NIL)
		{
			if (LargeObjectExists(number))
				note_deleted(number);
		}
		foreach_oid(number, equal(old, new) ? NIL : new)
		{
			if (LargeObjectExists(number) && !list_member_oid(old, number) &&
				(deleted == NULL || hash_search(deleted, &number, HASH_FIND, NULL) == NULL))
				refuse(rel, attnum);
		}
	}
}
