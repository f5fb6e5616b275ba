/*-------------------------------------------------------------------------
 *
 * detached.c
 *	  Finding detached partitions of replicated tables, whose rows still have their row states.
 *
 * Such a table is recognized by its trigger CVG_TRIGGER_DELETED.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "core/row/rowstate.h"
#include "node/backend/varlena.h"
#include "node/catalog/history.h"
#include "node/catalog/meta.h"
#include "node/sql/sql.h"
#include "storage/state/detached.h"
#include "storage/state/states.h"
#include "storage/table/relcache.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"

/*
 * Does a table still have its row states, in converge.states or in its state column?  They are lost
 * if the key or that column is dropped, and a dump of the schema alone lacks them.
 */
static bool
has_states(Oid relid)
{
	return cvg_states_outside(relid, NULL) ||
		get_atttype(relid, get_attnum(relid, CVG_STATE_COLUMN)) == cvg_row_state_oid();
}

CvgRel *
cvg_rel_or_detached(Relation relation)
{
	const TriggerDesc *triggers;
	CvgRel	   *rel = cvg_rel(relation);

	triggers = rel == NULL ? relation->trigdesc : NULL;

	/* cvg_rel_restored() builds a CvgRel although the table is not replicated */
	for (int i = 0; triggers != NULL && i < triggers->numtriggers; i++)
	{
		if (strcmp(triggers->triggers[i].tgname, CVG_TRIGGER_DELETED) == 0 &&
			has_states(RelationGetRelid(relation)))
			return cvg_rel_restored(relation, &triggers->triggers[i]);
	}
	return rel;
}

char *
cvg_former_table_arguments(Oid rootid)
{
	return psprintf("%s, %s, %d", quote_literal_cstr(get_namespace_name(get_rel_namespace(rootid))),
					quote_literal_cstr(get_rel_name(rootid)), cvg_history_table_number(rootid));
}

Oid
cvg_detached_from(Relation relation)
{
	for (int i = 0; relation->trigdesc != NULL && i < relation->trigdesc->numtriggers; i++)
	{
		const Trigger *trigger = &relation->trigdesc->triggers[i];

		if (strcmp(trigger->tgname, CVG_TRIGGER_FORMER) == 0 && trigger->tgnargs == 3)
			return cvg_history_oid(cvg_slice_cstring(pstrdup(trigger->tgargs[0])),
								   cvg_numbered_name(cvg_slice_cstring(pstrdup(trigger->tgargs[1])),
													 pg_strtoint32(trigger->tgargs[2])));
	}
	return InvalidOid;
}

/* The search for a row state that a clock does not cover. */
typedef struct UncoveredSearch
{
	CvgSlice	clock;
	bool		found;
} UncoveredSearch;

/* Set "found" in the UncoveredSearch if its clock does not cover this row state. */
static void
look_at_state(Datum value, void *arg)
{
	UncoveredSearch	   *excess = arg;
	struct varlena *state = PG_DETOAST_DATUM_PACKED(value);

	excess->found = excess->found || !cvg_rowstate_covered(cvg_varlena_slice(state), excess->clock);
	if ((Pointer) state != DatumGetPointer(value))
		pfree(state);
}

bool
cvg_may_exceed_clock(CvgRel *rel, CvgSlice clock)
{
	UncoveredSearch		excess = {clock};

	if (rel->state_attnum != 0 ||
		(rel->first_state.len > 0 && !cvg_rowstate_covered(rel->first_state, clock)))
		return true;
	cvg_states_each(rel->relid, look_at_state, &excess);
	return excess.found;
}

List *
cvg_detached_tables(CvgSlice clock)
{
	CvgTrusted	caller = cvg_trusted_begin();
	uint64		n = cvg_sql("SELECT c.oid::int8 FROM pg_trigger t "
							"JOIN pg_class c ON c.oid = tgrelid "
							"WHERE tgname = $1 AND relkind = 'r' AND relpersistence <> 't' "
							"ORDER BY 1", "s", CVG_TRIGGER_DELETED);
	List	   *all = NIL;
	List	   *tables = NIL;

	MemoryContextSwitchTo(caller.mcxt);
	for (uint64 i = 0; i < n; i++)
		all = lappend_oid(all, (Oid) cvg_sql_int64(i, 1));
	cvg_trusted_end(&caller);
	foreach_oid(relid, all)
	{
		Relation	relation = try_relation_open(relid, AccessShareLock);
		CvgRel	   *rel = relation != NULL && cvg_rel(relation) == NULL ?
			cvg_rel_or_detached(relation) : NULL;
		bool		wanted = rel != NULL && cvg_may_exceed_clock(rel, clock);

		if (relation != NULL)
			relation_close(relation, wanted ? NoLock : AccessShareLock);
		if (wanted)
			tables = lappend_oid(tables, relid);
	}
	return tables;
}
