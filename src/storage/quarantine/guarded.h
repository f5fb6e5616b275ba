/*-------------------------------------------------------------------------
 *
 * guarded.h
 *	  Finding and checking the unique indexes that are enforced across all nodes.
 *
 * converge.unique_everywhere() makes an index *guarded*, and records that in converge.guards.
 * Before a transaction may write a value of such an index, it has to reserve the value with a
 * majority of the nodes (replication/capture/guarded.c, group/majority).  This file tells a writer
 * which indexes of a table are guarded, and what to reserve.
 *
 * The nodes know a value by its *place*: a hash of the value and of the names of its table and
 * index.  All nodes must compute the same hash.  So converge.guards also records the definition of
 * the index, and an index whose definition has changed is refused.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_QUARANTINE_GUARDED_H
#define CVG_QUARANTINE_GUARDED_H

#include "node/compat.h"

#include "nodes/execnodes.h"
#include "storage/table/relinfo.h"

/* One guarded index of a table or partition. */
typedef struct CvgGuarded
{
	Oid			index;			/* in a partition, the partition's own index */
	uint64		place;			/* hash of the names, to be combined with that of each value */
	IndexInfo  *info;
	Bitmapset  *attrs;			/* the columns that it depends on, from cvg_index_attrs() */
} CvgGuarded;

/* All guarded indexes of a table or partition. */
typedef struct CvgGuards
{
	int			n;
	CvgGuarded *indexes;
	EState	   *estate;			/* for computing values; the caller resets its per-tuple memory */
} CvgGuards;

/* True while this backend knows that no index in the database is guarded. */
extern bool cvg_guards_none;

/*
 * Return the guarded indexes of a locked relation, or NULL if it has none.  The result is valid
 * until the end of the transaction.  Raises an ERROR if a guarded index is missing or has changed.
 */
extern const CvgGuards *cvg_guards_of(Relation relation);

/*
 * Set *place to the place of a row's value in a guarded index.  Returns false if the row needs
 * none, because of the index's predicate or a NULL.
 */
extern bool cvg_guarded_place(const CvgGuards *guards, const CvgGuarded *guarded,
							  TupleTableSlot *slot, uint64 *place);

/*
 * Raise an ERROR unless an index can be guarded.  Returns its definition for converge.guards, and
 * sets *table to the qualified name of its table.
 */
extern char *cvg_guarded_check(Oid index, char **table);

/*
 * After DDL, raise an ERROR if a guarded index is gone or has changed.  If the command has renamed
 * a table or schema, "renamed" is the old name; otherwise it is NULL.
 */
extern void cvg_guards_verify(const char *renamed);

#endif							/* CVG_QUARANTINE_GUARDED_H */
