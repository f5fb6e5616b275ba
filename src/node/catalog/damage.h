/*-------------------------------------------------------------------------
 *
 * damage.h
 *	  What has been found damaged on this node, and not mended yet: the table converge.damage.
 *
 * converge.check() reports each record.  Its column "index_file" has the file number of the damaged
 * relation, whatever its kind.  A rebuild gives the relation another file, so a record tells by
 * itself whether somebody has done that.
 *
 * All functions need only a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_DAMAGE_H
#define CVG_CATALOG_DAMAGE_H

#include "node/compat.h"

#include "nodes/pg_list.h"

typedef enum CvgDamageKind
{
	CVG_DAMAGE_OUTVOTED,		/* more rows are outvoted than may be replaced */
	CVG_DAMAGE_INDEX,			/* an index cannot be read, or does not match its table */
	CVG_DAMAGE_UNREADABLE,		/* rows cannot be read; lasts until they are back */
	CVG_DAMAGE_LATE_VIEW,		/* a view may have rows from after its REFRESH */
	CVG_DAMAGE_EMPTY_VIEW		/* a new view could not be computed */
} CvgDamageKind;

/* Record damage to a table or view.  "part" is the relation that has it, or InvalidOid. */
extern void cvg_damage_record(Oid relid, CvgDamageKind kind, Oid part, int64 outvoted);

/* Delete a table's records of one kind. */
extern void cvg_damage_forget(Oid relid, CvgDamageKind kind);

/* Does a table have a record of this kind?  InvalidOid stands for any table. */
extern bool cvg_has_damage(Oid relid, CvgDamageKind kind);

/* Return the OIDs of a table's damaged indexes that have not been rebuilt. */
extern List *cvg_damaged_indexes(Oid relid);

/* Delete the records that are outdated.  "tables" has the OIDs of the replicated tables. */
extern void cvg_damage_prune(List *tables);

#endif							/* CVG_CATALOG_DAMAGE_H */
