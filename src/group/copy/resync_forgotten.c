/*-------------------------------------------------------------------------
 *
 * resync_forgotten.c
 *	  Catching up with commands that the group has forgotten.
 *
 * A node that is restored from an old backup may have a table that the others have dropped since,
 * and whose commands they have deleted (core/schema/forget.h).  No DROP will come.  But the resync
 * deletes the row of the CREATE from converge.commands here too.  From that, resync_merge.c
 * concludes that the object is a *leftover*, and has this file drop it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/schema/forget.h"
#include "group/copy/resync_forgotten.h"
#include "node/catalog/descriptors.h"
#include "node/guc.h"
#include "replication/apply/apply.h"
#include "schema/notes/note_kinds.h"
#include "schema/notes/object_names.h"
#include "schema/run/dropped_values.h"
#include "schema/run/run_command.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

List *
cvg_add_deleted_commands(List *ids, CvgSlice message)
{
	CvgReader	r = cvg_reader(message);
	CvgChange  *change = palloc_object(CvgChange);
	const CvgDescriptor *desc;

	(void) cvg_get_u8(&r);
	desc = cvg_descriptor_lookup(cvg_get_u64(&r));
	if (desc == NULL || !cvg_descriptor_is_commands(desc) ||
		!cvg_slice_eq(desc->table, cvg_slice_cstring("commands")))
		return ids;

	/* what is wrong with a change is reported when it is applied */
	while (cvg_reader_has_more(&r) && cvg_change_decode(&r, &desc, 1, change, NULL) == CVG_OK)
	{
		MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);

		if (change->op == CVG_OP_DELETE && change->nkeys == 1)
			ids = lappend(ids, cvg_slice_string(change->keys[0].bytes));
		MemoryContextSwitchTo(old);
	}
	return ids;
}

/* Error context callback: name the object that is being dropped. */
static void
leftover_error_context(void *object)
{
	errcontext("dropping %s, which the other nodes have dropped long ago", (char *) object);
}

/*
 * Drop an object that the command with this id has created, as the role of that command.  Rows with
 * writes that the peer has not seen are saved in converge.losses.  Only warns if
 * converge.accept_ddl forbids the command.
 */
static void
drop_leftover(CvgReplay *replay, const char *id, CvgThing object)
{
	ErrorContextCallback callback = {error_context_stack, leftover_error_context,
	cvg_thing_describe(object)};
	CvgRecord	dropper = {.migration.stamp = PG_INT64_MAX,.seen = replay->start->horizon};
	CvgCommand	command;

	if (!cvg_command_find(id, &command) || cvg_command_has_failed(id))
		return;
	command.text = cvg_thing_drop_text(object, true);
	if (!cvg_command_is_accepted(&command))
	{
		ereport(WARNING,
				(errmsg("the other nodes have dropped %s", (char *) callback.arg),
				 errdetail("It stays on this node because of converge.accept_ddl.")));
		return;
	}
	error_context_stack = &callback;
	PushActiveSnapshot(GetTransactionSnapshot());

	/* act as a migration that has seen the writes of the peer's snapshot, and not waited for us */
	dropper.absent = list_make1(makeString(replay->db->node_name));
	cvg_keep_dropped_values(object, &dropper);
	cvg_replay_command(replay, id, &(CvgSpoolCursor) {0});
	cvg_command_run(&command, cvg_accept_ddl);
	cvg_replay_command(replay, NULL, NULL);
	PopActiveSnapshot();
	CommandCounterIncrement();
	error_context_stack = callback.previous;
}

/* Compare two command ids, for list_sort() and bsearch(). */
static int
compare_ids(const ListCell *a, const ListCell *b)
{
	return strcmp(lfirst(a), lfirst(b));
}

void
cvg_drop_leftovers(CvgReplay *replay, List *ids)
{
	List	   *records;
	CvgKnown   *known;

	Assert(IsTransactionState());
	if (ids == NIL)
		return;
	list_sort(ids, compare_ids);
	records = cvg_records_of_rows(cvg_note_rows(CVG_MIGRATION_NOTE, "[{}]"));
	known = cvg_records_known(records);
	foreach_ptr(CvgMigration, migration, records)
	{
		for (const CvgStep *step = migration->steps; step < migration->steps + migration->nsteps;
			 step++)
		{
			ListCell	key = {.ptr_value = unconstify(char *, step->command)};
			CvgThing	object;

			if (bsearch(&key, list_head(ids), list_length(ids), sizeof(ListCell),
						(int (*) (const void *, const void *)) compare_ids) != NULL &&
				cvg_find_leftover(known, step, &object))
				drop_leftover(replay, step->command, object);
		}
	}
}
