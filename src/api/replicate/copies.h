/*-------------------------------------------------------------------------
 *
 * copies.h
 *	  Is a table that is to be replicated an old copy of what peers have?
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_API_REPLICATE_COPIES_H
#define CVG_API_REPLICATE_COPIES_H

#include "compat.h"

#include "core/gossip/copies.h"
#include "nodes/pg_list.h"

/*
 * ERROR if one of these tables, which the current user must own, has rows without a state, and a peer that
 * replicates it has had other rows.  Call it before the tables are locked, because the peer may be asking us
 * the same.
 */
extern void cvg_refuse_copies(List *relids);

/* The peer whose states the rows of a table are to get, or NULL if they are logged.  The table is locked. */
extern const char *cvg_copied_from(Oid relid, CvgOnDelete policy);

/* Are there rows that no node has stamped?  Those of a dump have states, if nobody has written them since. */
extern bool cvg_has_new_rows(Oid relid);

/* Is it back with rows, after a replicated table of its name was dropped? */
extern bool cvg_is_restored(Oid relid);

/* Give all rows of a table and its partitions the states that they have at that peer.  Writers are locked out. */
extern void cvg_adopt_rows(List *tree, const char *peer);

#endif							/* CVG_API_REPLICATE_COPIES_H */
