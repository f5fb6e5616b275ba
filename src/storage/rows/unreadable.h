/*-------------------------------------------------------------------------
 *
 * unreadable.h
 *	  Finding pages and values that the server refuses to read.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_ROWS_UNREADABLE_H
#define CVG_ROWS_UNREADABLE_H

#include "node/compat.h"

#include "executor/tuptable.h"

/* Does an error say that stored data is damaged? */
static inline bool
cvg_is_corruption(const ErrorData *error)
{
	return error->sqlerrcode == ERRCODE_DATA_CORRUPTED ||
		error->sqlerrcode == ERRCODE_INDEX_CORRUPTED;
}

/* Does a table or index have a page with a wrong checksum or header?  This reads all of them. */
extern bool cvg_has_bad_page(Oid relid);

/*
 * Set the values in a slot to null that cannot be read, as when their part of the TOAST table is
 * gone.  Returns whether there were any.  The stored row stays as it is.
 */
extern bool cvg_clear_unreadable(TupleTableSlot *row);

#endif							/* CVG_ROWS_UNREADABLE_H */
