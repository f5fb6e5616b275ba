/*-------------------------------------------------------------------------
 *
 * upserts.c
 *	  Knowing whether an inserted row comes from an upsert.
 *
 * An *upsert* is an INSERT with ON CONFLICT DO UPDATE, or a MERGE that can update.  Its counts are
 * meant to add up with those of another node's insert (storage/merge/counter_seeds.h).  Rows are
 * captured by triggers, which do not see the statement, so we keep a list of the running upserts.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "nodes/execnodes.h"
#include "replication/capture/capture_int.h"
#include "storage/loss/foreign_keys.h"
#include "utils/rel.h"

/* A running upsert.  It lives as long as its query. */
typedef struct Upsert
{
	dlist_node	link;
	Oid			relid;			/* as the statement names it; may be a partition */
	MemoryContextCallback forget;
} Upsert;

static dlist_head upserts = DLIST_STATIC_INIT(upserts);

/* Remove an Upsert from the list.  Called when the memory of its query is freed. */
static void
forget_upsert(void *arg)
{
	dlist_delete(&((Upsert *) arg)->link);
}

void
cvg_note_upsert(ModifyTableState *mtstate)
{
	MemoryContext mcxt = mtstate->ps.state->es_query_cxt;
	Upsert	   *upsert;

	if (((ModifyTable *) mtstate->ps.plan)->onConflictAction != ONCONFLICT_UPDATE &&
		(mtstate->mt_merge_subcommands & MERGE_UPDATE) == 0)
		return;
	upsert = MemoryContextAlloc(mcxt, sizeof(Upsert));
	upsert->relid = RelationGetRelid(mtstate->rootResultRelInfo->ri_RelationDesc);
	upsert->forget = (MemoryContextCallback) {forget_upsert, upsert};
	dlist_push_head(&upserts, &upsert->link);
	MemoryContextRegisterResetCallback(mcxt, &upsert->forget);
}

bool
cvg_is_upserted(const CvgRel *rel)
{
	dlist_iter	iter;

	dlist_foreach(iter, &upserts)
	{
		Oid			relid = dlist_container(Upsert, link, iter.cur)->relid;

		if (relid == rel->rootid || relid == rel->relid ||
			(rel->relid != rel->rootid && cvg_root_table(relid) == rel->rootid))
			return true;
	}
	return false;
}
