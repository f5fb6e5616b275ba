/*-------------------------------------------------------------------------
 *
 * prepare_partitions.c
 *	  Creating the triggers of a table with many partitions, a few partitions at a time.
 *
 * CREATE TRIGGER on a partitioned table goes through all partitions, and keeps their writers out
 * until it commits.  Here each relation gets our triggers (own_triggers.c) by itself, from the root
 * downwards, so that the caller can commit in between.  In the end the catalogs are just as that
 * command would have left them.  replicate.h describes the exported functions.
 *
 * This is for converge.create_group() (group/setup/create_group.c).  Until that has finished, our
 * triggers do nothing on a table that is not replicated and has no row states, the replication
 * metadata of its rows.  So it does no harm that only some partitions have the triggers.
 *
 * A "tree" is a list of the OIDs of a table and of its partitions, its "members".
 * cvg_default_trigger() says how each of our triggers is to be defined.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "access/xact.h"
#include "catalog/indexing.h"
#include "catalog/pg_trigger.h"
#include "commands/trigger.h"
#include "node/catalog/replicated.h"
#include "schema/history/history.h"
#include "schema/replicate/own_triggers.h"
#include "schema/replicate/replicate.h"
#include "storage/merge/crdt_column.h"
#include "storage/state/states.h"
#include "utils/builtins.h"
#include "utils/inval.h"

bool
cvg_can_prepare(List *tree)
{
	Relation	root = try_relation_open(linitial_oid(tree), AccessShareLock);
	bool		can;

	if (root == NULL)
		return false;
	can = root->rd_rel->relkind == RELKIND_PARTITIONED_TABLE && !root->rd_rel->relispartition &&
		OidIsValid(cvg_primary_key(root)) && !cvg_has_state_column(RelationGetRelid(root));

	/* no column may have a CRDT type, whose values would have to be read while nobody writes */
	cvg_foreach_column(att, root)
		can &= cvg_crdt_of_type(att->atttypid) == NULL;
	relation_close(root, AccessShareLock);

	/* a table that a dump has given an access for branches may need other options */
	can &= cvg_history_dumped_access(linitial_oid(tree)).len == 0;

	/* nor may there be row states in converge.states */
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
 * Create our trigger of this name on one relation, without recursing to its partitions.  "parent"
 * is InvalidOid for the root.  "exists" says that the relation has such a trigger, which is not as
 * it should be and is replaced.
 *
 * An internal trigger is the only kind of row trigger that the server does not clone to the
 * partitions.  So on a partitioned table a new one is created as internal, and then made ordinary.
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
												  is_clone, TRIGGER_FIRES_ALWAYS);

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
	ancestors = cvg_ancestors(member);
	foreach_ptr(char, name,
				(ancestors != NIL ? llast_oid(ancestors) : member) == root ? CVG_OWN_TRIGGERS : NIL)
	{
		const Trigger *has = cvg_find_trigger(rel->trigdesc, name);
		bool		is_cloned = ancestors != NIL && strcmp(name, CVG_TRIGGER_TRUNCATE) != 0;

		if (has == NULL || has->tgenabled != TRIGGER_FIRES_ALWAYS || has->tgisclone != is_cloned ||
			has->tgnargs != list_length(cvg_default_trigger(name, member)->args))
			create_trigger(member, ancestors != NIL ? linitial_oid(ancestors) : InvalidOid, name,
						   has != NULL);
	}
	relation_close(rel, NoLock);
}
