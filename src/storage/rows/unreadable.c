/*-------------------------------------------------------------------------
 *
 * unreadable.c
 *	  Finding pages and values that the server refuses to read.
 *
 * The server's errors name the file only in their text, and a peer's errors look like our own.  So
 * after such an error we read everything again, piece by piece.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "node/sql/try_catch.h"
#include "storage/bufmgr.h"
#include "storage/rows/unreadable.h"
#include "utils/rel.h"

/* Call fn(arg), and return whether it has met damage.  Other errors are raised again. */
static bool
meets_damage(CvgAttemptFn fn, void *arg)
{
	ErrorData  *error = cvg_attempt(fn, arg);

	if (error != NULL && !cvg_is_corruption(error))
		ReThrowError(error);
	return error != NULL;
}

/* Read all pages of the Relation "rel", without displacing others from the shared buffers. */
static void
read_pages(void *rel)
{
	BufferAccessStrategy strategy = GetAccessStrategy(BAS_BULKREAD);
	BlockNumber nblocks = RelationGetNumberOfBlocks((Relation) rel);

	for (BlockNumber block = 0; block < nblocks; block++)
	{
		CHECK_FOR_INTERRUPTS();
		ReleaseBuffer(ReadBufferExtended(rel, MAIN_FORKNUM, block, RBM_NORMAL, strategy));
	}
	FreeAccessStrategy(strategy);
}

bool
cvg_has_bad_page(Oid relid)
{
	Relation	rel = try_relation_open(relid, AccessShareLock);
	bool		found;

	if (rel == NULL)
		return false;
	found = RELKIND_HAS_STORAGE(rel->rd_rel->relkind) && meets_damage(read_pages, rel);
	relation_close(rel, AccessShareLock);
	return found;
}

/* Fetch and decompress a value. */
static void
read_value(void *value)
{
	pfree(pg_detoast_datum_copy(value));
}

bool
cvg_clear_unreadable(TupleTableSlot *row)
{
	bool		any = false;

	slot_getallattrs(row);
	for (int i = 0; i < row->tts_tupleDescriptor->natts; i++)
	{
		Form_pg_attribute att = TupleDescAttr(row->tts_tupleDescriptor, i);
		void	   *value = DatumGetPointer(row->tts_values[i]);

		if (att->attlen == -1 && !att->attisdropped && !row->tts_isnull[i] &&
			(VARATT_IS_EXTERNAL(value) || VARATT_IS_COMPRESSED(value)) &&
			meets_damage(read_value, value))
			any = row->tts_isnull[i] = true;
	}
	return any;
}
