/*-------------------------------------------------------------------------
 *
 * commands.c
 *	  Commands that restart, rename or drop a shared sequence.
 *
 * Only a restart at the declared start takes a sequence back, and even then it goes on after the
 * rows that exist.  RESTART WITH a later value is how identity columns are set to their table's
 * maximum, so it is treated like setval().
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/objectaccess.h"
#include "commands/defrem.h"
#include "commands/tablecmds.h"
#include "node/backend/scope.h"
#include "node/catalog/node.h"
#include "schema/ids/adopt.h"
#include "schema/ids/calls.h"
#include "schema/ids/ids.h"
#include "schema/ids/marks.h"
#include "schema/run/run_command.h"
#include "schema/send/send_command.h"
#include "steps.h"
#include "storage/log/attach.h"
#include "storage/table/user_tables.h"

/* During TRUNCATE RESTART IDENTITY: where to collect the sequences of its tables. */
static List **truncated = NULL;

static DefElem *
sequence_option(const AlterSeqStmt *stmt, const char *name)
{
	foreach_node(DefElem, option, stmt->options)
	{
		if (strcmp(option->defname, name) == 0)
			return option;
	}
	return NULL;
}

/* before: the sequence as it was, and "next" its next value then. */
static void
follow_restart(CvgSequence *seq, const CvgSequence *before, int64 next, DefElem *restart)
{
	int64		value = restart->arg != NULL ? cvg_upward(seq->descends, defGetInt64(restart)) :
		seq->start;

	if (value <= seq->start || seq->cycles || seq->descends != before->descends)
		cvg_mark_restart(seq, cvg_command_may_be_sent());
	else
	{
		value = cvg_id_after_row(&seq->share, value - 1);
		next = Min(next, before->share.high + 1);
		cvg_sequence_report_ahead(seq, next, value);
		cvg_sequence_move(seq, next);
	}
	cvg_sequence_follow(seq, value);
	if (value > before->start)
		cvg_mark_floor(seq, value);
}

static void
alter_sequence(CvgUtility *u, const AlterSeqStmt *stmt)
{
	CvgSequence *seq = cvg_sequence(RangeVarGetRelid(stmt->sequence, NoLock, true));
	DefElem    *restart = sequence_option(stmt, "restart");
	DefElem    *low;
	CvgSequence before;
	int64		next;

	if (seq != NULL)
	{
		(void) cvg_db();		/* a new life needs the lock first */
		seq = cvg_sequence(RangeVarGetRelidExtended(stmt->sequence, ShareRowExclusiveLock,
													RVR_MISSING_OK, RangeVarCallbackOwnsRelation,
													NULL));
	}
	if (seq == NULL)
	{
		cvg_utility_go_on(u);
		return;
	}

	/* the node that has sent the command was past the new bound, and we may not be */
	low = sequence_option(stmt, seq->descends ? "maxvalue" : "minvalue");
	if (low != NULL && low->arg != NULL && cvg_command_is_foreign())
		cvg_sequence_move(seq, cvg_upward(seq->descends, defGetInt64(low)));
	next = cvg_sequence_next(seq, NULL);
	before = *seq;
	cvg_utility_go_on(u);
	CommandCounterIncrement();
	if (cvg_sequence(before.relid) == NULL)
		return;
	if (restart != NULL && seq->share.stride != seq->share.step)
		follow_restart(seq, &before, next, restart);
	cvg_sequence_move(seq, CVG_ID_NO_BOUND);

	/* ALTER TABLE does this when it ends */
	if (restart != NULL && u->context != PROCESS_UTILITY_SUBCOMMAND)
		cvg_ids_pass_rows(seq->relid);
}

static void
truncate_and_restart(CvgUtility *u)
{
	List	  **outer = truncated;
	List	  **relids = palloc0_object(List *);

	if (cvg_own_numbers().number != 0)
		(void) cvg_db();		/* a new life needs the locks first */
	truncated = relids;
	PG_TRY();
	{
		cvg_utility_go_on(u);
	}
	PG_FINALLY();
	{
		truncated = outer;
	}
	PG_END_TRY();
	CommandCounterIncrement();
	foreach_oid(relid, *relids)
	{
		CvgSequence *seq = cvg_sequence(relid);

		if (seq == NULL)
			continue;
		cvg_sequence_move(seq, CVG_ID_NO_BOUND);
		cvg_mark_restart(seq, false);
	}
}

void
cvg_ids_utility(CvgUtility *u)
{
	Node	   *stmt = u->statement->utilityStmt;
	bool		code = IsA(stmt, DoStmt) || IsA(stmt, CallStmt);
	bool		may_write = !XactReadOnly && !IsInParallelMode() &&
		!cvg_is_suspended(CVG_DDL_TRACKING);

	if (IsA(stmt, CallStmt) || IsA(stmt, ExecuteStmt))
		cvg_reroute_arguments(u);
	if (IsA(stmt, DiscardStmt) && (((DiscardStmt *) stmt)->target == DISCARD_ALL ||
								   ((DiscardStmt *) stmt)->target == DISCARD_SEQUENCES))
		cvg_forget_setval(InvalidOid);
	if (IsA(stmt, AlterSeqStmt) && may_write)
		alter_sequence(u, (AlterSeqStmt *) stmt);
	else if (IsA(stmt, TruncateStmt) && ((TruncateStmt *) stmt)->restart_seqs && may_write)
		truncate_and_restart(u);
	else
		cvg_utility_go_on(u);
	if (code)
		cvg_unrouted_mend();
}

/* Our own sequences are dropped when our tables may be half gone. */
static bool
is_listed(Oid relid)
{
	return get_rel_relkind(relid) == RELKIND_SEQUENCE &&
		get_rel_persistence(relid) != RELPERSISTENCE_TEMP &&
		get_rel_namespace(relid) != get_namespace_oid(CVG_SCHEMA, true) &&
		cvg_sharing_is_recorded() && cvg_sharing_read(relid).step != 0;
}

/* Follow what happens to shared sequences.  After an ALTER the caches have the former names. */
void
cvg_ids_object_access(ObjectAccessType access, Oid classid, Oid objectid, int subid, void *arg)
{
	if (access == OAT_FUNCTION_EXECUTE)
		cvg_unrouted_note_call(objectid);
	else if (access == OAT_TRUNCATE && truncated != NULL)
	{
		MemoryContext caller = MemoryContextSwitchTo(GetMemoryChunkContext(truncated));

		*truncated = list_concat(*truncated, getOwnedSequences(objectid));
		MemoryContextSwitchTo(caller);
	}
	else if ((access == OAT_DROP || access == OAT_POST_ALTER) && classid == RelationRelationId &&
			 is_listed(objectid))
	{
		cvg_mark_name(objectid);
		if (access == OAT_DROP)
			cvg_sharing_delete(objectid);
	}
	else if (access == OAT_POST_ALTER && classid == NamespaceRelationId &&
			 cvg_sharing_is_recorded())
	{
		foreach_oid(relid, cvg_sharing_list())
		{
			if (get_rel_namespace(relid) == objectid)
				cvg_mark_name(relid);
		}
	}
}

void
cvg_ids_init(void)
{
	cvg_sequences_init();
	cvg_id_columns_init();
}
