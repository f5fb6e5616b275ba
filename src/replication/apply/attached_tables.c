/*-------------------------------------------------------------------------
 *
 * attached_tables.c
 *	  Changes to a table that has become a partition here since they were written.
 *
 * Such a change is applied to the partitioned table, if the two are defined alike and the row
 * belongs in that partition.  A row with another key is not the same row there: it may have been
 * copied to the parent, and then deleted from the table.  Any other change is skipped, and sent
 * again by the nodes that have it when they attach the table (schema/ddl/attached_writes.c).
 *
 * While a table is being attached, a change to the parent does not wait for it, and finds no
 * partition.  A live row is then quarantined, and merged later.  But a tombstone must not appear
 * after the command has compared the table's rows with the tombstones
 * (replication/capture/whole_tables.c), so a lock keeps the two apart.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/catalog/terms.h"
#include "replication/apply/apply_values.h"
#include "replication/apply/attached_tables.h"
#include "storage/merge/strategies.h"
#include "storage/table/relcache.h"
#include "utils/inval.h"
#include "utils/lsyscache.h"

/* Do two tables have the same options, and the same columns in any order? */
static bool
are_defined_alike(const CvgDescriptor *ours, const CvgDescriptor *theirs)
{
	bool		same = ours->ncolumns == theirs->ncolumns && ours->flags == theirs->flags &&
		ours->on_delete == theirs->on_delete && ours->granularity == theirs->granularity;

	for (int i = 0; same && i < theirs->ncolumns; i++)
	{
		const CvgColumn *there = &theirs->columns[i];
		int			at = cvg_descriptor_column_near(ours, there->name, i);
		const CvgColumn *here = &ours->columns[Max(at, 0)];

		same = at >= 0 && here->number == there->number && here->unit == there->unit &&
			here->keypos == there->keypos && here->flags == there->flags &&
			cvg_slice_eq(here->type_name, there->type_name) &&
			cvg_slice_eq(here->strategy, there->strategy);
	}
	return same;
}

Oid
cvg_attached_to(const CvgApply *ap, Oid relid, const CvgDescriptor *theirs)
{
	Oid			root = get_rel_relispartition(relid) ? cvg_registered_root(relid) : InvalidOid;
	CvgRel	   *rel = OidIsValid(root) ? cvg_rel_by_oid(root) : NULL;

	/* what a branch reads and writes has passed the terms of the other table */
	return rel != NULL && ap->branch == NULL && cvg_own_branch() == NULL &&
		are_defined_alike(rel->desc, theirs) &&
		!cvg_strategies_differ(theirs, rel, CVG_COLUMNS_ALIKE) ? root : InvalidOid;
}

bool
cvg_change_fits_partition(CvgApply *ap, CvgMap *map)
{
	CvgStore   *store = map->store;
	MemoryContext old;
	Oid			leaf = InvalidOid;
	CvgKey		key;
	bool		fits;
	int			nest;

	Assert(OidIsValid(map->partition));

	/* without a key, a copy of a row is another row */
	if (store->info->desc->nkeys == 0)
		return true;
	old = MemoryContextSwitchTo(ap->row_mcxt);
	nest = cvg_store_codec_enter(store);
	if (cvg_rel_try_key(store->info, ap->change.key, key.values) == NULL)
		leaf = RelationGetRelid(cvg_store_route(store, key.values, NULL)->rel);
	fits = leaf == map->partition || list_member_oid(cvg_ancestors(leaf), map->partition);
	cvg_codec_leave(nest);
	MemoryContextSwitchTo(old);
	MemoryContextReset(ap->row_mcxt);
	return fits;
}

void
cvg_wait_for_attach(CvgArrival *a)
{
	RowWork    *w = (RowWork *) a;

	/* the command finds a tombstone that is there already, and waits for whoever replaces it */
	if (a->alive || a->location == CVG_ROW_LIVE || a->location == CVG_ROW_TOMBSTONE ||
		w->map->store->plain != NULL || (!w->keyless && w->target->no_partition == NULL))
		return;
	cvg_lock_shared(CVG_LOCK_ATTACH, w->rel->rootid);
	AcceptInvalidationMessages();
}
