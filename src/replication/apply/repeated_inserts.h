/*-------------------------------------------------------------------------
 *
 * repeated_inserts.h
 *	  Recognizing, in a resync, the rows of a migration that two nodes have both run.
 *
 * If two disconnected nodes run the same migration, the rows that it inserts may end up doubled
 * under different keys, and converge.check() has to say so.  In the change log, those rows are in
 * the entry of the migration.  A resync brings rows without their transactions, so it goes by the
 * migration's record, which says into which tables it has inserted, and between which stamps.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_REPEATED_INSERTS_H
#define CVG_APPLY_REPEATED_INSERTS_H

#include "node/compat.h"

#include "core/base/base.h"

/* The inserts of all such migrations in one resync.  Set mcxt, and zero the rest. */
typedef struct CvgRepeatedInserts
{
	MemoryContext mcxt;			/* holds the list */
	List	   *ranges;
} CvgRepeatedInserts;

/* Add the inserts (CvgInsertedRows) of a migration of that origin, after its commands have run. */
extern void cvg_repeated_inserts_add(CvgRepeatedInserts *repeated, CvgSlice origin, List *inserted);

/* Did one of the migrations insert the row that has this state into this table? */
extern bool cvg_is_repeated_insert(const CvgRepeatedInserts *repeated, Oid relid, CvgSlice state);

#endif							/* CVG_APPLY_REPEATED_INSERTS_H */
