/*-------------------------------------------------------------------------
 *
 * migration_locks.c
 *	  converge.migration_locks: what the migrations of all nodes hold, and what they wait for.
 *
 * Each node describes its migrators and claims in its *turn*, which is part of the *reports* that
 * it regularly sends about itself (core/schema/turns.h).  This file lists the turns that are in
 * shared memory.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "funcapi.h"
#include "node/backend/result_rows.h"
#include "node/shmem/migration_waiters.h"
#include "node/shmem/turn_state.h"
#include "schema/turns/claim_names.h"

/* The state of one call of get_migration_locks(). */
typedef struct Listing
{
	FunctionCallInfo fcinfo;
	List	   *nodes;			/* CvgNodeTurn *: the turn of each node */
	List	   *waiters;		/* CvgWaiter *: sessions of this node that wait for a hold */
	HTAB	   *relations;		/* CvgNamedRelation by claim name; NULL until needed */
} Listing;

/* Return the relation of this node that has the name of a claim, or InvalidOid. */
static Oid
relation_named(Listing *listing, uint32 name)
{
	const CvgNamedRelation *found;

	if (listing->relations == NULL)
		listing->relations = cvg_relations_by_claim_name();
	found = hash_search(listing->relations, &name, HASH_FIND, NULL);
	return found != NULL ? found->relid : InvalidOid;
}

/*
 * Add the result row for a claim of a node, with the sessions that wait for it here, and with the
 * node and process that it waits for itself.
 */
static void
put_claim(Listing *listing, const CvgNodeTurn *node, const CvgTurnClaim *claim)
{
	const CvgMigrator *migrator = &node->turn.migrators[claim->migrator];
	bool		is_granted = cvg_claim_is_granted(&node->turn, claim);
	Oid			relid = relation_named(listing, claim->name);
	const char *awaited_node = NULL;
	int			nwaiting = 0;

	foreach_ptr(CvgNodeTurn, other, is_granted ? NIL : listing->nodes)
	{
		if (cvg_claim_name(NULL, other->name) == migrator->awaited_node)
			awaited_node = other->name;
	}

	/* CVG_ALL_TABLES is the claim of a migrator that has no room left to name its tables */
	foreach_ptr(CvgWaiter, waiter, listing->waiters)
		nwaiting += waiter->migrator == migrator->id && OidIsValid(waiter->relid) &&
			(waiter->relid == relid || claim->name == CVG_ALL_TABLES);
	cvg_put_row(listing->fcinfo, cvg_col_text(node->name),
				cvg_col_if(migrator->pid != 0 && migrator->committed == 0,
						   Int32GetDatum((int32) migrator->pid)),
				cvg_col_if(OidIsValid(relid), ObjectIdGetDatum(relid)),
				cvg_col_text(claim->lock_mode == NoLock ?
								 NULL :
								 GetLockmodeName(DEFAULT_LOCKMETHOD, claim->lock_mode)),
				cvg_col_text(migrator->committed != 0 ? "committed" :
								 is_granted ? "held" :
														"waiting"),
				cvg_col_time(claim->ticket), cvg_col(Int32GetDatum(nwaiting)),
				cvg_col_text(awaited_node),
				cvg_col_if(!is_granted && migrator->awaited_pid != 0,
						   Int32GetDatum((int32) migrator->awaited_pid)));
}

/*
 * Does a claim get a result row?  A granted claim does if it is a hold that is still in effect
 * here, unless the hold is brief and ends by itself.  Of the claims that are not granted, a
 * migrator gets one row, for a claim that it waits for; has_waiting_row says that it has that row
 * already.  "committed" is the migrator's position in its node's change log, or 0 while it runs;
 * "applied" is how far we have applied that log.
 */
static bool
is_listed(const CvgNodeTurn *node, const CvgTurnClaim *claim, bool has_waiting_row)
{
	const CvgMigrator *migrator = &node->turn.migrators[claim->migrator];

	if (cvg_claim_is_granted(&node->turn, claim))
		return claim->lock_mode != NoLock && !claim->is_brief &&
			(migrator->committed == 0 || node->applied < migrator->committed);
	return migrator->is_waiting != 0 && migrator->committed == 0 && !has_waiting_row &&
		(migrator->awaited_name == 0 || migrator->awaited_name == claim->name);
}

/* converge_internal.get_migration_locks(): list the rows of converge.migration_locks. */
CVG_FUNCTION(get_migration_locks)
{
	CvgDb	   *db = cvg_begin_stats(fcinfo);
	Listing		listing = {fcinfo};

	if (db == NULL)
		return (Datum) 0;
	listing.nodes = cvg_node_turns(db);
	listing.waiters = cvg_waiters(db);
	foreach_ptr(CvgNodeTurn, node, listing.nodes)
	{
		bool		has_waiting_row[CVG_MAX_MIGRATORS] = {false};

		/*
		 * Two passes: first the claims with a hold, which say more, and then the others.  The
		 * claims of a node that has not reported recently do not count.
		 */
		for (int i = 0; i < 2 * node->turn.nclaims && cvg_node_is_heard(node); i++)
		{
			const CvgTurnClaim *claim = &node->turn.claims[i % node->turn.nclaims];

			if ((claim->lock_mode != NoLock) != (i < node->turn.nclaims) ||
				!is_listed(node, claim, has_waiting_row[claim->migrator]))
				continue;
			put_claim(&listing, node, claim);
			has_waiting_row[claim->migrator] |= !cvg_claim_is_granted(&node->turn, claim);
		}
	}
	return (Datum) 0;
}
