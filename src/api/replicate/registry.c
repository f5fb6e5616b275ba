/*-------------------------------------------------------------------------
 *
 * registry.c
 *	  All that is recorded about a replicated table, in whichever of our tables.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/relation.h"
#include "access/xact.h"
#include "api/replicate/registry.h"
#include "catalog/pg_inherits.h"
#include "catalog/reasons.h"
#include "catalog/replicated.h"
#include "catalog/shelves.h"
#include "catalog/table_history.h"
#include "past/history.h"
#include "utils/inval.h"

void
cvg_registration_delete(Oid relid)
{
	cvg_history_end(relid);
	cvg_shelves_forget(relid);
	cvg_reasons_forget(relid);
	cvg_registration_remove(relid);
	(void) cvg_uncaptured_forget(relid);
	cvg_quarantine_rules_forget(relid);
	CommandCounterIncrement();
}

void
cvg_invalidate_tree(Oid relid)
{
	List	   *tree = find_all_inheritors(relid, NoLock, NULL);
	ListCell   *lc;

	foreach(lc, tree)
		CacheInvalidateRelcacheByRelid(lfirst_oid(lc));
	CommandCounterIncrement();
}

void
cvg_note_definitions(void)
{
	List	   *tables = cvg_registered_tables();
	ListCell   *lc;

	foreach(lc, tables)
	{
		Relation	rel = try_relation_open(lfirst_oid(lc), AccessShareLock);

		if (rel == NULL)
			continue;
		/* what its types are made of is no part of the table for the server */
		CacheInvalidateRelcache(rel);
		CommandCounterIncrement();
		cvg_history_note(rel);
		relation_close(rel, NoLock);
	}
}

/* For the update from a version that recorded nothing. */
CVG_FUNCTION(note_definitions)
{
	cvg_note_definitions();
	PG_RETURN_VOID();
}
