/*-------------------------------------------------------------------------
 *
 * keyindex.h
 *	  The index that identifies the rows of a replicated table.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_KEYINDEX_H
#define CVG_CATALOG_KEYINDEX_H

#include "compat.h"

#include "utils/array.h"
#include "utils/relcache.h"

/* Attribute numbers of an index's key columns, int2[]; palloc'ed. */
extern ArrayType *cvg_key_columns(Oid index);

/* Is this registered index the one on converge.birth(_converge), of a table without a key? */
extern bool cvg_is_birth_index(Oid indexid);

/*
 * The currently valid index on these columns: the recorded one, or its replacement after REINDEX
 * CONCURRENTLY.  Returns the recorded one if there is none.  May lock the table for reading.
 */
extern Oid	cvg_key_index_now(Oid relid, Oid recorded, ArrayType *columns);

/* The primary key of a table, whether it is deferrable or not; InvalidOid if it has none. */
extern Oid	cvg_primary_key(Relation rel);

#endif							/* CVG_CATALOG_KEYINDEX_H */
