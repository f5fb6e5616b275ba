/*-------------------------------------------------------------------------
 *
 * prepare_partitions.c
 *	  Creating the triggers of a table with many partitions, a few partitions at a time.
 *
 * CREATE TRIGGER on a partitioned table goes through all partitions, and keeps their writers out
 * until it commits.  Here each relation gets its triggers by itself, from the root downwards.  In
 * the end the catalogs are just as that command would have left them.
 *
 * This is for create_group().  Until that has finished, our triggers do nothing on a table that is
 * not replicated and has no row states.  So it does no harm that only some partitions have them.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "access/xact.h"
#include "catalog/indexing.h"
#include "catalog/partition.h"
#include "catalog/pg_trigger.h"
#include "commands/trigger.h"
#include "schema/replicate/own_triggers.h"
#include "schema/replicate/replicate.h"
#include "storage/table/crdt_column.h"
#include "storage/table/states.h"
#include "utils/builtins.h"
#include "utils/inval.h"

/* One that uses WITHOUT OVERLAPS does not identify rows. */
static bool
has_plain_primary_key(Relation rel)
{
	Oid			key = cvg_primary_key(rel);
	Relation	index;
	bool		plain;

	if (!OidIsValid(key))
		return false;
	index = index_open(key, AccessShareLock);
	plain = !index->rd_index->indisexclusion;
	index_close(index, AccessShareLock);
	return plain;
}

/* Rows that have states, or values of types that merge, must be read while nobody writes. */
bool
cvg_can_prepare(List *tree)
{
	Relation	root = try_relation_open(linitial_oid(tree), AccessShareLock);
	bool		can;

	if (root == NULL)
		return false;
	can = root->rd_rel->relkind == RELKIND_PARTITIONED_TABLE && !root->rd_rel->relispartition &&
		has_plain_primary_key(root) && !cvg_has_state_column(RelationGetRelid(root));
	cvg_foreach_column(att, root)
		can &= cvg_crdt_of_type(att->atttypid) == NULL;
	relation_close(root, AccessShareLock);
	foreach_oid(member, tree)
		can = can && !cvg_states_outside(member, NULL);
	return can;
}

/* Turn an internal trigger into an ordinary one with this name. */
static void
make_ordinary(Oid trigger, const char *name)
{
	Relation	catalog = table_open(TriggerRelationId, RowExclusiveLock);
	HeapTuple	tuple = get_catalog_object_by_oid(catalog, Anum_pg_trigger_oid, trigger);
	Form_pg_trigger form = (Form_pg_trigger) GETSTRUCT(tuple);

	namestrcpy(&form->tgname, name);
	form->tgisinternal = false;
	CatalogTupleUpdate(catalog, &tuple->t_self, tuple);
	CacheInvalidateRelcacheByRelid(form->tgrelid);
	table_close(catalog, RowExclusiveLock);
	CommandCounterIncrement();
}

/*
 * Create one trigger, or replace one that is not as it should be.  parent is invalid for the root.
 * An internal trigger is the only kind that the server does not clone to the partitions.
 */
static void
create_trigger(Oid relid, Oid parent, const char *name, bool exists)
{
	CreateTrigStmt *stmt = cvg_default_trigger(name, relid);
	bool		is_clone = stmt->row && OidIsValid(parent);
	bool		internal = stmt->row && !exists &&
		get_rel_relkind(relid) == RELKIND_PARTITIONED_TABLE;
	Oid			original = is_clone ? get_trigger_oid(parent, name, false) : InvalidOid;
	ObjectAddress trigger = CreateTriggerFiringOn(stmt, NULL, relid, InvalidOid, InvalidOid,
												  InvalidOid, InvalidOid, original, NULL, internal,
												  is_clone, cvg_default_firing());

	CommandCounterIncrement();
	if (internal)
		make_ordinary(trigger.objectId, name);
}

void
cvg_prepare_member(Oid root, Oid member)
{
	Relation	rel = try_relation_open(member, AccessShareLock);
	List	   *ancestors;

	if (rel == NULL)
		return;
	ancestors = rel->rd_rel->relispartition ? get_partition_ancestors(member) : NIL;
	foreach_ptr(char, name,
				(ancestors != NIL ? llast_oid(ancestors) : member) == root ? CVG_OWN_TRIGGERS : NIL)
	{
		const Trigger *has = cvg_find_trigger(rel->trigdesc, name);
		bool		is_cloned = ancestors != NIL && strcmp(name, CVG_TRIGGER_TRUNCATE) != 0;

		if (has == NULL || has->tgenabled != cvg_default_firing() || has->tgisclone != is_cloned ||
			has->tgnargs != list_length(cvg_default_trigger(name, member)->args))
			create_trigger(member, ancestors != NIL ? linitial_oid(ancestors) : InvalidOid, name,
						   has != NULL);
	}
	relation_close(rel, NoLock);
}
