/*-------------------------------------------------------------------------
 *
 * key_holds.h
 *	  Tables that take no writes because another node is changing their key.
 *
 * core/schema/key_barrier.h has the protocol.  All functions need a transaction, allocate in the
 * current memory context, and take the OID of a replicated table, not of a partition.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_KEY_HOLDS_H
#define CVG_CATALOG_KEY_HOLDS_H

#include "node/compat.h"

#include "core/schema/key_barrier.h"
#include "node/shmem.h"

/* In place of a table: the hold keeps join_group() from ending. */
#define CVG_HOLD_ON_JOIN	InvalidOid

/* Add a hold.  The caller's locks keep writers out, and it invalidates the partitions. */
extern void cvg_key_hold_add(Oid rootid, const char *node, CvgStamp stamp);

/* For the manager: if all holds are over, spare statements the look at them. */
extern void cvg_key_holds_look(CvgDb *db);

/* Remove that hold, and those that have ended without an entry. */
extern void cvg_key_hold_remove(Oid rootid, const char *node, CvgStamp stamp);

/* Remove all holds of a table that is no longer replicated. */
extern void cvg_key_holds_forget(Oid rootid);

/* Is any hold recorded, even one that is over? */
extern bool cvg_key_holds_any(Oid rootid);

/* A node whose hold stops this transaction, or NULL.  *any says whether one would stop others. */
extern const char *cvg_key_holder(Oid rootid, bool *any);

/* ERROR if there is such a node.  Returns whether later writes need to be checked, too. */
extern bool cvg_key_holds_check(Oid rootid);

/*
 * Record that all members hold the table for this transaction, or for the one whose entry it
 * applies; and ask for the stamp of that barrier, which is 0 if there is none.
 */
extern void cvg_key_barrier_completed(Oid rootid, CvgStamp stamp);
extern CvgStamp cvg_key_barrier_stamp(Oid rootid);

#endif							/* CVG_CATALOG_KEY_HOLDS_H */
