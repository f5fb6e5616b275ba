/*-------------------------------------------------------------------------
 *
 * guarded.h
 *	  Guarded indexes: each value belongs to one row at a time, across all nodes.
 *
 * Voters know a value by its *place*: a hash of the value and of the names of its table and index.
 * All nodes must compute the same hash, so the guard also records the definition of the index, and
 * an index whose definition has changed is not used for it.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_GUARDED_H
#define CVG_TABLE_GUARDED_H

#include "node/compat.h"

#include "nodes/execnodes.h"
#include "storage/table/relinfo.h"

typedef struct CvgGuarded
{
	Oid			index;			/* of this relation */
	uint64		place;			/* hash of the names, combined with that of each value */
	IndexInfo  *info;
	Bitmapset  *attrs;			/* as cvg_index_attrs() has them */
} CvgGuarded;

typedef struct CvgGuards
{
	int			n;
	CvgGuarded *indexes;
	EState	   *estate;			/* for values; its memory per tuple is the caller's to reset */
} CvgGuards;

/* No index in this database is guarded, as far as this backend has heard. */
extern bool cvg_guards_none;

/* The guarded indexes of a locked relation, or NULL.  Valid until the end of the transaction. */
extern const CvgGuards *cvg_guards_of(Relation relation);

/* The place of a row's value in a guarded index; false if the row excludes no others. */
extern bool cvg_guarded_place(const CvgGuards *guards, const CvgGuarded *guarded,
							  TupleTableSlot *slot, uint64 *place);

/* ERROR unless this index can be guarded.  Returns its definition, and the name of its table. */
extern char *cvg_guarded_check(Oid index, char **table);

/*
 * After DDL: ERROR if a guarded index is gone or has changed.  renamed is the old name of a table
 * or schema, or NULL.
 */
extern void cvg_guards_verify(const char *renamed);

#endif							/* CVG_TABLE_GUARDED_H */
