/*-------------------------------------------------------------------------
 *
 * old_name.h
 *	  Keeping a new database from writing before it has what was written under its name.
 *
 * A manually configured node that has lost its database is made again by the script that first set
 * it up.  Its sequences then begin anew, and a row with an id that the node has used before would
 * replace the old row on all nodes.  join_group() refuses writes until the node has caught up.  For
 * a manually configured node, converge.replicate() finds out that it has to (api/replicate/
 * existing_rows.c), and records that in the roster (cvg_own_past_is_awaited()).  If no peer
 * answers, the node writes, and apply reports the rows that it has replaced.
 *
 * The wait ends when a member has reported, and this node has all entries of its own name that any
 * member has.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_GROUP_OLD_NAME_H
#define CVG_GROUP_OLD_NAME_H

#include "node/compat.h"

#include "node/shmem.h"

/* Must this node refuse writes, because it may lack its own past?  Needs a transaction. */
extern bool cvg_lacks_own_past(void);

/* Raise an error if cvg_lacks_own_past(), and the relation is replicated. */
extern void cvg_check_own_past(Oid relid);

/* For the manager, outside a transaction: record that the wait has ended, once it has. */
extern void cvg_own_past_tend(CvgDb *db);

#endif							/* CVG_GROUP_OLD_NAME_H */
