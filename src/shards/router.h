/*-------------------------------------------------------------------------
 *
 * router.h
 *	  What the files of the router share.  router.c explains the router.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHARDS_ROUTER_H
#define CVG_SHARDS_ROUTER_H

#include "node/compat.h"

#include "node/shmem.h"

/* The hint of every error that says what the router cannot do. */
#define CVG_HINT_DIRECT() \
	errhint("Connect directly to the shard that converge.shard_of() returns.")

/* ---- router_tables.c ---- */

/* What a router's sharded table is like. */
typedef struct CvgRouter
{
	Oid			relid;			/* of the router */
	Oid			table;			/* invalid if it is gone */
	bool		is_outdated;	/* so that statements could give wrong results */
	bool		has_side_effects;	/* a write may fire triggers or actions of foreign keys */
	bool		has_statement_triggers;
	bool		has_row_security;
	bool		is_partitioned;
	bool		key_is_generated;	/* GENERATED ALWAYS AS IDENTITY */
} CvgRouter;

extern CvgDbArea cvg_routers_area;

/* Is a relation a router?  It need not be locked. */
extern bool cvg_is_router(Oid relid);

/* Return the router that a relation is, or is a partition of; else InvalidOid. */
extern Oid	cvg_router_of(Oid relid, char relkind);

/* Return what is known about a router. */
extern CvgRouter cvg_router_get(Oid relid);

/* Is this an active node with the SQL objects for following migrations and watching shards? */
extern bool cvg_shards_are_tended(void);

/* Is this a node of a shard, and may this command change a sharded table or a router? */
extern bool cvg_may_change_sharded_table(const Node *stmt);

/* Update the routers if their locks are free, and otherwise leave that to the shard worker. */
extern void cvg_routers_try_update(void);

/* Was an update left to the shard worker since the last call? */
extern bool cvg_routers_are_due(CvgDb *db);

/*
 * Return the number of the last migration that has changed columns; and release the migrations up
 * to such a number, because a shard worker has run since.
 */
extern uint32 cvg_routers_asked(CvgDb *db);
extern void cvg_routers_answer(CvgDb *db, uint32 asked);

/* ---- router_scans.c ---- */

/* Watch the scans and writes of a statement that uses routers, after ExecutorStart(). */
extern void cvg_router_watch(QueryDesc *query);

/* Announce writes to a router as "user", for as long as the memory context exists. */
extern void cvg_router_add_writer(Oid relid, Oid user, MemoryContext mcxt);

/* ---- session.c ---- */

/* Return the settings that triggers and policies may depend on, as text[] of names and values. */
extern Datum cvg_shard_session_settings(void);

#endif							/* CVG_SHARDS_ROUTER_H */
