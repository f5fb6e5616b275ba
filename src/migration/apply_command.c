/*-------------------------------------------------------------------------
 *
 * apply_command.c
 *	  Running a command that arrives as a row of converge.commands.  It runs between
 *	  the changes before it and those after it, which may need what it creates.
 *
 * The command, its row, its outcome and the entry's progress are one local transaction that has no
 * other entry.  So the command runs once, whatever crashes, and holds its locks no longer than its
 * own entry needs.  It waits for a lock only as long as users may be kept waiting behind it; then
 * the whole transaction is tried again.  If the command fails, that is recorded and the entry goes
 * on.
 *
 * It may change tables that this transaction has open, so they are closed first, and opened again
 * when the next change needs them.
 *
 * A node made from a dump or copy of another one has its tables as the commands left them, and
 * converge.seen_commands lists those commands.  Running them again might drop what was created
 * since.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/xact.h"
#include "apply/apply_int.h"
#include "catalog/descriptors.h"
#include "catalog/replicated.h"
#include "catalog/roster.h"
#include "legacy/readded_columns.h"
#include "log/changelog.h"
#include "merge/strategies.h"
#include "migration/recreated.h"
#include "migration/removed_partitions.h"
#include "migration/run_command.h"
#include "migration/table_notes.h"
#include "utils/snapmgr.h"

/* Close all tables, including those of the log, as at the end of a transaction. */
static void
close_tables(CvgApply *ap)
{
	cvg_apply_close_tables(ap);
	cvg_log_flush();
}

/*
 * The table may be new here, and its strategies may be in descriptors that were ignored
 * while it did not exist (core/gossip/entry.h: the entry names them all).
 */
static void
adopt_strategies(CvgApply *ap)
{
	for (int i = 0; i < ap->body.ndescriptors; i++)
	{
		CvgSlice	bytes = cvg_descriptor_bytes(ap->descs[i]->hash);

		if (cvg_strategies_news(bytes))
			cvg_strategies_adopt(bytes);
	}
}

/* Do what a row of converge.commands says; false if no command was run. */
static bool
obey(const char *id)
{
	CvgCommand	command;

	if (!cvg_command_is_new(id, &command) || cvg_key_note_hook(&command))
		return false;
	if (cvg_is_readded(&command) || cvg_is_replicated_again(&command))
	{
		(cvg_is_readded(&command) ? cvg_readded_arrived : cvg_replicated_again_arrived) (&command);
		cvg_command_note(id, NULL);
		return false;
	}
	cvg_check_runs_command(id);
	if (cvg_is_recreated(&command))
		cvg_recreated_arrived(&command);
	else if (cvg_is_partition_removed(&command))
		cvg_partition_removed_arrived(&command);
	else
	{
		cvg_watch_partition_drops();
		cvg_command_arrived(&command);
		return true;
	}
	cvg_command_note(id, NULL);
	return false;
}

void
cvg_apply_finish_commands(CvgApply *ap)
{
	List	   *tables;

	if (!ap->alone)
		return;
	close_tables(ap);
	tables = cvg_command_finish();
	CommandCounterIncrement();
	UpdateActiveSnapshotCommandId();

	/* any row of these may have changed, so look at all that are quarantined */
	foreach_oid(relid, tables)
	{
		Oid			root = cvg_registered_root(relid);

		if (OidIsValid(root))
			cvg_store_open(root)->recheck_all = true;
	}
}

void
cvg_apply_command(CvgApply *ap, CvgMap *map, const CvgChange *change)
{
	MemoryContext old;
	char	   *id;
	bool		ran;

	cvg_apply_context(change, map);
	if (ap->counts.entries > 0)
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("replicated command must run in a transaction of its own")));
	cvg_bulk_close(ap);
	id = MemoryContextStrdup(ap->xact_mcxt, cvg_slice_string(change->keys[0].bytes));
	cvg_apply_change(ap, map, change);
	cvg_apply_context(NULL, NULL);
	close_tables(ap);
	CommandCounterIncrement();
	UpdateActiveSnapshotCommandId();

	old = MemoryContextSwitchTo(ap->xact_mcxt);
	ran = obey(id);
	CommandCounterIncrement();
	UpdateActiveSnapshotCommandId();
	if (ran)
		adopt_strategies(ap);
	MemoryContextSwitchTo(old);
	ap->alone = true;
}
