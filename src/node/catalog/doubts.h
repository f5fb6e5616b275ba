/*-------------------------------------------------------------------------
 *
 * doubts.h
 *	  The tables whose rows may differ from those of other nodes without any damage.
 *
 * A subscription, a trigger that fires for replicated rows, a write with our triggers disabled, or
 * one that arrives after a column was converted can make a table differ.  Its rows still do when
 * the cause is gone, and so do those of a node that has copied them.  So each of these leaves a
 * *doubt* in converge.doubts, and a table in doubt takes no part in votes (core/copy/difference.h).
 *
 * A doubt ends when the table has been found equal with that of every peer.  One peer would not do,
 * since it may differ in the same way.
 *
 * All functions need only a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_DOUBTS_H
#define CVG_CATALOG_DOUBTS_H

#include "node/compat.h"

#include "nodes/pg_list.h"

/* Put a replicated table in doubt.  This waits for nobody, and can be called within a statement. */
extern void cvg_doubt(Oid rootid);

/* Put the tables in doubt that subscriptions write to. */
extern void cvg_doubt_subscribed(void);

/* Is a table in doubt? */
extern bool cvg_is_in_doubt(Oid rootid);

/* Note that a table has been found equal with a peer's. */
extern void cvg_doubts_lessen(Oid rootid, const char *peer);

/* Return the OIDs of the tables whose copies are to be in doubt. */
extern List *cvg_doubts_to_inherit(void);

/* Delete the doubts of all tables but those in this list of OIDs. */
extern void cvg_doubts_prune(List *tables);

#endif							/* CVG_CATALOG_DOUBTS_H */
