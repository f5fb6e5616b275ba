/*-------------------------------------------------------------------------
 *
 * own_deletes.h
 *	  Keeping this node's deletes when another node has given a table a key without it.
 *
 * The table is locked, and "relid" is its root.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_NOTES_OWN_DELETES_H
#define CVG_NOTES_OWN_DELETES_H

#include "node/compat.h"

/* Before the change of key: return copies of the tombstones that this node has written. */
extern List *cvg_own_deletes(Oid relid);

/*
 * After the change of key: delete the rows of these tombstones again on all nodes, under the new
 * key, except where a row has that key here.
 */
extern void cvg_own_deletes_repeat(Oid relid, List *tombstones);

#endif							/* CVG_NOTES_OWN_DELETES_H */
