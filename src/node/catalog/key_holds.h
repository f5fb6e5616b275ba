/*-------------------------------------------------------------------------
 *
 * key_holds.h
 *	  converge.key_holds: tables that accept no writes because another node is changing their key.
 *
 * The "key" of a replicated table is the unique index, usually the primary key, that identifies its
 * rows between nodes.  An update or delete names its row by the key alone, and cannot be translated
 * to another key.  So no write under the old key may be concurrent with a change of the key.  The
 * node that changes it first raises a "barrier", identified by a timestamp: it asks every member to
 * store a "hold" on the table, which stops writers there.  A hold is removed by the transaction
 * that changes the key.  If that never comes, the hold is "over" once this node has all of the
 * other node's writes up to the barrier's timestamp, or once that node is no longer a member.
 * core/schema/key_barrier.h has the protocol.
 *
 * A node that was absent when a table was created may have been left out of its barriers.  Then it
 * stores a "backlog hold" by itself as it creates the table (schema/notes/backlog_holds.c).  That
 * is over at the latest once it has applied all that the creator is then known to have written, and
 * stops writers only while a link delivers these entries.  Its row has the creator's replica id,
 * and the last entry's seq as a negative timestamp.
 *
 * All functions need a transaction, and allocate in the current memory context.  "rootid" is the
 * OID of a replicated table, not of a partition.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_KEY_HOLDS_H
#define CVG_CATALOG_KEY_HOLDS_H

#include "node/compat.h"

#include "core/schema/key_barrier.h"
#include "node/shmem.h"

/*
 * A rootid for a hold that stops no table, but keeps converge.join_group() from finishing.  A node
 * that is still joining has written nothing, so it holds its join instead.
 */
#define CVG_HOLD_ON_JOIN	InvalidOid

/*
 * Store a hold for the barrier of the named node.  The caller's locks keep writers out, and the
 * caller invalidates the table's partitions.
 */
extern void cvg_key_hold_add(Oid rootid, const char *node, CvgStamp stamp);

/* Return the replica id of a table's backlog hold, and set *stamp; NULL if it has none. */
extern const char *cvg_backlog_hold_find(Oid rootid, CvgStamp *stamp);

/*
 * Remove the backlog holds that are over.  If all stored holds are, set a flag in shared memory
 * that spares statements the lookup.  The manager calls this.  Does nothing while another
 * transaction is writing to converge.key_holds.
 */
extern void cvg_key_holds_refresh(CvgDb *db);

/* Remove the hold of the given barrier from a table, and all its holds that are over. */
extern void cvg_key_hold_remove(Oid rootid, const char *node, CvgStamp stamp);

/* Remove all holds of a table that is no longer replicated. */
extern void cvg_key_holds_forget(Oid rootid);

/* Does a table have any stored hold, even one that is over? */
extern bool cvg_key_holds_any(Oid rootid);

/*
 * Return the name of a node whose hold stops this transaction from writing to a table, or NULL.
 * *any is set to whether the table has any hold that is not over, and so may stop others.
 */
extern const char *cvg_key_holder(Oid rootid, bool *any);

/*
 * Raise a serialization failure if a hold stops this transaction from writing to a table.
 * Otherwise return whether later writes need to be checked, too.
 *
 * This is for a writer that has had no chance to wait for the hold.  It cannot wait now, because it
 * has a lock that the change of the key needs.
 */
extern bool cvg_key_holds_check(Oid rootid);

/*
 * Remember, until the transaction ends, that all members hold a table for the barrier with this
 * timestamp.  The barrier is this transaction's own, or that of the peer's transaction that it
 * applies.
 */
extern void cvg_key_barrier_completed(Oid rootid, CvgStamp stamp);

/* Return the timestamp of this transaction's completed barrier on a table, or 0 if it has none. */
extern CvgStamp cvg_key_barrier_stamp(Oid rootid);

#endif							/* CVG_CATALOG_KEY_HOLDS_H */
