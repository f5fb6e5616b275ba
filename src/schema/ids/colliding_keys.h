/*-------------------------------------------------------------------------
 *
 * colliding_keys.h
 *	  Refusing a key for which the sequence of another node can generate the same numbers.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_IDS_COLLIDING_KEYS_H
#define CVG_IDS_COLLIDING_KEYS_H

#include "node/compat.h"

#include "nodes/pg_list.h"

/* The hint for a node that has no sequence offset. */
#define CVG_SHARE_HINT \
	"Call converge.own_sequences(1, 16) on this node, converge.own_sequences(2, 16) on the next, " \
	"and so on."

/* Is a user acting on a node whose sequences may not be apart from those of its peers? */
extern bool cvg_keys_may_collide(void);

/* Return the index that would be a table's key if nobody named one, or InvalidOid. */
extern Oid	cvg_likely_key(Oid relid);

/* Append an opaque item for each sequence that a column of this index, if any, surely uses. */
extern List *cvg_add_key_sequences(List *found, Oid index);

/*
 * ERROR if a peer can generate the same keys from one of these sequences that is not in "before".
 */
extern void cvg_refuse_collisions(List *sequences, List *before);

/* ERROR if one of these tables (OIDs) has such a key, or would get one by being replicated. */
extern void cvg_ids_check_keys(List *tables);

#endif							/* CVG_IDS_COLLIDING_KEYS_H */
