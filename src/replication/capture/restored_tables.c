/*-------------------------------------------------------------------------
 *
 * restored_tables.c
 *	  Writes to a table that came from a dump and is not replicated yet, or to a detached partition.
 *
 * Such a table has triggers of ours, and its rows still have their row states, but nothing is
 * logged.  A row that is written now no longer is what its state says.  So we remove its state, and
 * converge.replicate() or ATTACH PARTITION later gives it a new one.  All other rows keep theirs.
 *
 * A state in the row's column is set to NULL before the row is written.  Where states are outside
 * the table, the row gets an empty state in converge.states, since without one it would
 * have the table's default state.  The stored state of a deleted row is removed.  This is done
 * after the write, when we have the row locked, and depends only on whether the key exists by then.
 * So the order in which triggers fire for several writes to a row does not matter.
 *
 * Stored states are found by the primary key, unless the arguments of our trigger name the columns
 * of another key.  If that key does not exist, all rows of the table lose their states.
 *
 * Our row triggers call cvg_restored_stamp() before a write, and cvg_restored_written() after it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "node/backend/errors.h"
#include "node/backend/replica_role.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/sql/sql.h"
#include "replication/capture/capture.h"
#include "replication/capture/capture_int.h"
#include "storage/rows/lookup.h"
#include "storage/state/states.h"
#include "storage/table/relcache.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/rel.h"
#include "utils/snapmgr.h"

/*
 * Return the arguments for our triggers on a replicated table, as SQL literals: the names of its
 * key columns, or an empty string if its key is the primary key.
 */
const char *
cvg_key_arguments(Oid relid)
{
	Relation	relation = table_open(relid, AccessShareLock);
	const CvgRel *rel = cvg_rel(relation);
	const char *names = "";

	Assert(rel != NULL);
	for (int i = rel->key_index == cvg_primary_key(relation) ? rel->desc->nkeys : 0;
		 i < rel->desc->nkeys; i++)
		names = psprintf("%s%s%s", names, i > 0 ? ", " : "",
						 quote_literal_cstr(
							 cvg_slice_string(rel->desc->columns[rel->desc->keycols[i]].name)));
	table_close(relation, NoLock);
	return names;
}

/*
 * Return a CvgRel with which the states of a restored or detached table can be found, or NULL if
 * its key is not known.  A CvgRel is our cached description of a table.  The key is named by the
 * trigger that only detached partitions have, or else by our capture trigger.
 */
CvgRel *
cvg_restored_rel(Relation relation)
{
	const Trigger *detached = cvg_find_trigger(relation->trigdesc, CVG_TRIGGER_DELETED);

	return cvg_rel_restored(relation,
							detached != NULL ?
								detached :
								cvg_find_trigger(relation->trigdesc, CVG_TRIGGER_CAPTURE));
}

/*
 * Does this row come from the dump that is being restored?  A parallel restore may give a partition
 * clones of its parent's row triggers first, but the partition's own triggers come after its rows.
 */
static bool
is_being_loaded(const TriggerData *trigdata)
{
	return trigdata->tg_trigger->tgisclone && TRIGGER_FIRED_BY_INSERT(trigdata->tg_event) &&
		cvg_has_dump_settings() &&
		cvg_find_trigger(trigdata->tg_relation->trigdesc, CVG_TRIGGER_TRUNCATE) == NULL;
}

/* Return a row that is about to be written with NULL in its state column, if it has one. */
HeapTuple
cvg_restored_stamp(const TriggerData *trigdata)
{
	Relation	relation = trigdata->tg_relation;
	HeapTuple	tuple = TRIGGER_FIRED_BY_UPDATE(trigdata->tg_event) ? trigdata->tg_newtuple :
		trigdata->tg_trigtuple;
	int			attnum = get_attnum(RelationGetRelid(relation), CVG_STATE_COLUMN);
	Datum		value = (Datum) 0;
	bool		isnull = true;

	if (attnum == InvalidAttrNumber || is_being_loaded(trigdata) ||
		heap_attisnull(tuple, attnum, RelationGetDescr(relation)))
		return tuple;
	return heap_modify_tuple_by_cols(tuple, RelationGetDescr(relation), 1, &attnum, &value,
									 &isnull);
}

/*
 * Remove the outside state for the key of a written row: delete its stored state if no row has the
 * key any more, and otherwise make the stored state empty.
 */
static void
remove_state(Relation relation, CvgRel *rel, TupleTableSlot *slot)
{
	CvgStateLookup lookup;
	CvgKey		key;

	cvg_key_of_row(rel, slot, cvg_slice(NULL, 0), &key);
	cvg_state_find(rel, &key, NULL, &lookup);
	if (!cvg_row_is_there(relation, rel, &key, SnapshotSelf))
		cvg_state_delete(rel, &key, &lookup);
	else if (!lookup.exists || lookup.state.len > 0)
		cvg_state_write(rel, &key, &lookup, cvg_slice(NULL, 0));
}

/* After a row is written, remove its state if that is outside the table. */
void
cvg_restored_written(TriggerData *trigdata)
{
	Relation	relation = trigdata->tg_relation;
	CvgRel	   *rel;
	int			nest;

	if (is_being_loaded(trigdata) || !cvg_states_outside(RelationGetRelid(relation), NULL))
		return;
	rel = cvg_restored_rel(relation);
	if (rel == NULL)
	{
		cvg_states_end(RelationGetRelid(relation));
		return;
	}
	nest = cvg_codec_enter();

	/* key hashes from a dump may be wrong here, where enum labels have other OIDs */
	cvg_states_hash_again(rel, false);
	remove_state(relation, rel, trigdata->tg_trigslot);
	if (TRIGGER_FIRED_BY_UPDATE(trigdata->tg_event) &&
		cvg_key_changed(rel, trigdata->tg_trigslot, trigdata->tg_newslot))
		remove_state(relation, rel, trigdata->tg_newslot);
	cvg_codec_leave(nest);
}

/*
 * Trigger function of a detached partition.  As a row trigger, it removes the state of the written
 * row.  As a statement trigger, it records that the table has writes that were not logged, which is
 * all that remains of deleted rows.
 */
CVG_FUNCTION(written_detached)
{
	TriggerData *trigdata = (TriggerData *) fcinfo->context;

	if (!CALLED_AS_TRIGGER(fcinfo))
		cvg_report_not_trigger("written_detached");

	/*
	 * Ignore writes that stay local because of session_replication_role, as our other triggers do.
	 * A former partition that is replicated by itself still has this trigger, but is captured.
	 */
	if (cvg_acts_as_replica() || cvg_passes_over(NULL) || cvg_rel(trigdata->tg_relation) != NULL)
		PG_RETURN_POINTER(TRIGGER_FIRED_BY_UPDATE(trigdata->tg_event) ? trigdata->tg_newtuple :
						  trigdata->tg_trigtuple);
	if (!TRIGGER_FIRED_FOR_ROW(trigdata->tg_event))
		cvg_uncaptured_note(RelationGetRelid(trigdata->tg_relation));
	else if (TRIGGER_FIRED_BEFORE(trigdata->tg_event))
		PG_RETURN_POINTER(cvg_restored_stamp(trigdata));
	else
		cvg_restored_written(trigdata);
	PG_RETURN_POINTER(NULL);
}
