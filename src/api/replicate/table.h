/*-------------------------------------------------------------------------
 *
 * table.h
 *	  Which tables can be replicated, and what is recorded about those that
 *	  are.  Shared by the administration functions (table.c) and the event
 *	  triggers (ddl.c).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_API_REPLICATE_TABLE_H
#define CVG_API_REPLICATE_TABLE_H

#include "compat.h"

#include "capture/capture.h"
#include "core/gossip/entry.h"
#include "nodes/pg_list.h"
#include "utils/relcache.h"

/* Lock a table for one of the functions here; the caller owns it. */
extern Relation cvg_open_own_table(Oid relid, LOCKMODE lockmode);

/*
 * A table is about to be attached to a replicated one.  If it is replicated itself,
 * it goes on as a part of that, with its rows' states.
 */
extern void cvg_table_becomes_partition(Oid relid);

/*
 * What converge.replicate() does; key NULL: the primary one, or else a unique index; state: where row states are
 * kept, NULL: as set; pasts: what the peers say of it (table_past.h), or NULL.  False if it was replicated already.
 */
struct CvgPasts;
extern bool cvg_replicate_table(Oid relid, const char *key, CvgGranularity granularity,
								CvgOnDelete on_delete, const char *state, const struct CvgPasts *pasts);

/* Then adjust sequences and give advice.  This reads whole catalogs, so do it once for all tables. */
extern void cvg_replicate_finish(List *tables);

/* Replicate a newly created table, whose rows cannot be a copy of another node's. */
extern void cvg_replicate_new_table(Oid relid);

/* The column for row states, if it is missing; filled: with a first state for each row. */
extern void cvg_add_state_column(Oid relid, bool filled);

/* ERROR if something depends on that column, but for an index of ours.  what: we cannot "unreplicate". */
extern void cvg_check_no_dependents(Relation rel, Oid key_index, const char *what);

/*
 * Bring a relation that has become a partition of a replicated table, and
 * its partitions, under replication: triggers, stamps, capture of its rows.
 */
extern void cvg_adopt_partition(Oid relid);

/* After tables or schemas were renamed: rename stores in converge.placement too (store.c). */
extern void cvg_stores_follow(void);

#endif							/* CVG_API_REPLICATE_TABLE_H */
