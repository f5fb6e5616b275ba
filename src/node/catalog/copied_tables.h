/*-------------------------------------------------------------------------
 *
 * copied_tables.h
 *	  The tables that this node has copied at its join, until they are confirmed.
 *
 * A copy has the damage of its original, which nobody need have noticed yet.  So it has no vote
 * (core/copy/difference.h) until every peer has *confirmed* it, by having the same rows.  Unlike a
 * table in doubt (doubts.h), it can be outvoted meanwhile.
 *
 * All functions need only a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_COPIED_TABLES_H
#define CVG_CATALOG_COPIED_TABLES_H

#include "node/compat.h"

#include "datatype/timestamp.h"
#include "nodes/pg_list.h"

/* Return the OIDs of the users' replicated tables that have had rows, and so could be damaged. */
extern List *cvg_tables_to_confirm(void);

/* Record that a table is a copy of this peer's, or of an unknown one's if that is "". */
extern void cvg_copied_add(Oid rootid, const char *peer);

/* Record that a peer has the same rows in a table. */
extern void cvg_copied_confirm(Oid rootid, const char *peer);

/* Is a table a copy that some peer has yet to confirm? */
extern bool cvg_is_unconfirmed(Oid rootid);

/* A comparison that could confirm a copy. */
typedef struct CvgConfirmation
{
	Oid			rootid;
	char		peer[NAMEDATALEN];
	TimestampTz due_at;			/* DT_NOEND if no copy is unconfirmed */
} CvgConfirmation;

/* Forget the copies that are confirmed or gone, and return the earliest comparison. */
extern CvgConfirmation cvg_copied_next(void);

/* Put off the next comparison of a table: by as long as it has waited, up to max_s seconds. */
extern void cvg_copied_put_off(Oid rootid, int max_s);

#endif							/* CVG_CATALOG_COPIED_TABLES_H */
