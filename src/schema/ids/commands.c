/*-------------------------------------------------------------------------
 *
 * commands.c
 *	  Commands that restart, rename or drop a shared sequence.
 *
 * From a "shared" sequence, each node generates only the values of its own sequence offset (2 of 16
 * has 2, 18, 34, ...), so that no value occurs twice in the group.  This file keeps that true
 * across DDL.  src/steps.c calls it from the utility hook and the object access hook.  See
 * core/schema/id_values.h for the rules.
 *
 * core/schema/id_values.h explains shares, bounds and margins, and why all values count up.
 *
 * If the node's values are as close together as the user has declared (stride == step), there is
 * only one offset, and nothing has to be done.  "phase" is their remainder modulo the stride.
 *
 * cvg_sequence_move() only moves forward, to a value of this node; with CVG_ID_NO_BOUND, to the
 * nearest.  cvg_sequence_follow() does the same, but leaps if the change is replayed.
 *
 * Only a restart at the declared start repeats values, and even then the sequence continues after
 * the rows that exist.  RESTART WITH a later value moves the sequence forward, or back to values
 * that this node has skipped (way_back.c).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/objectaccess.h"
#include "commands/defrem.h"
#include "commands/sequence.h"
#include "commands/tablecmds.h"
#include "node/backend/scope.h"
#include "node/catalog/node.h"
#include "node/catalog/terms.h"
#include "schema/ids/adopt.h"
#include "schema/ids/calls.h"
#include "schema/ids/gaps.h"
#include "schema/ids/ids.h"
#include "schema/ids/leaps.h"
#include "schema/ids/marks.h"
#include "schema/run/run_command.h"
#include "schema/send/send_command.h"
#include "steps.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/table/user_tables.h"

/* During TRUNCATE ... RESTART IDENTITY, the list in which to collect the tables' sequences. */
static List **truncated_sequences = NULL;

/* Return the option of an ALTER SEQUENCE that has this name, or NULL. */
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

/* Return the value that a RESTART option names, or else the sequence's start, counting up. */
static int64
restart_value(const CvgSequence *seq, DefElem *restart)
{
	return restart->arg != NULL ? cvg_upward(seq->descends, defGetInt64(restart)) : seq->start;
}

/* Forget the marks and gaps of a sequence that starts all over, on all nodes or only here. */
static void
record_fresh_start(const CvgSequence *seq, bool everywhere)
{
	cvg_mark_restart(seq, everywhere);
	cvg_gaps_forget(seq->relid);
}

/*
 * Return the skipped value to which an ALTER SEQUENCE ... RESTART WITH may take a sequence back.
 * If there is none, return "next", the sequence's next value.
 */
static int64
restart_target(CvgSequence *seq, int64 next, const AlterSeqStmt *stmt)
{
	DefElem    *restart = sequence_option(stmt, "restart");
	int64		to;

	if (restart == NULL || restart_value(seq, restart) <= seq->start || seq->cycles ||
		seq->share.stride == seq->share.step)
		return next;
	to = cvg_rewind_target(seq, next,
						   cvg_id_after_row(&seq->share, restart_value(seq, restart) - 1), false);

	/* these options may assign the skipped values to other nodes */
	return sequence_option(stmt, "increment") != NULL || sequence_option(stmt, "start") != NULL ?
		next : to;
}

/*
 * Correct a sequence's position after the server has run ALTER SEQUENCE ... RESTART, and leave the
 * marks that make other nodes follow.  "before" is the sequence as it was, "next" its next value
 * then, and "back" the result of restart_target().
 */
static void
follow_restart(CvgSequence *seq, const CvgSequence *before, int64 next, int64 back,
			   DefElem *restart)
{
	int64		value = restart_value(seq, restart);
	int64		skipped = CVG_ID_EXHAUSTED;

	if (value <= seq->start || seq->cycles || seq->descends != before->descends)
		record_fresh_start(seq, cvg_command_may_be_sent());
	else
	{
		value = cvg_id_after_row(&seq->share, value - 1);
		skipped = next = Min(next, before->share.high + 1);

		/* the server may have set it further back than is safe */
		(void) cvg_sequence_move(seq, Min(next, back));
		if (back < next)
		{
			cvg_gaps_go_back(seq, next, back);
			cvg_mark_going_back(seq);
		}
		else if (!cvg_change_is_replayed() && seq->share.phase == before->share.phase &&
				 seq->share.step == before->share.step)
			cvg_gaps_add(seq, (CvgIdStretch) {next, value, CVG_IDS_SET});
	}
	cvg_sequence_follow(seq, CVG_ID_EXHAUSTED, value);
	if (value > before->start)
		cvg_mark_floor(seq, skipped, value);
}

/* Run an ALTER SEQUENCE, and keep a shared sequence from repeating values or leaving its offset. */
static void
alter_sequence(CvgUtility *u, const AlterSeqStmt *stmt)
{
	CvgSequence *seq = cvg_sequence(RangeVarGetRelid(stmt->sequence, NoLock, true));
	DefElem    *restart = sequence_option(stmt, "restart");
	DefElem    *low;
	CvgSequence before;
	int64		next;
	int64		back;

	if (seq != NULL)
	{
		(void) cvg_db();		/* wait for a pending leap, which needs the lock */
		seq = cvg_sequence(RangeVarGetRelidExtended(stmt->sequence, ShareRowExclusiveLock,
													RVR_MISSING_OK, RangeVarCallbackOwnsRelation,
													NULL));
	}
	if (seq == NULL)
	{
		cvg_utility_go_on(u);
		return;
	}

	/* the node that has sent the command was past the new MINVALUE, but we may not be */
	low = sequence_option(stmt, seq->descends ? "maxvalue" : "minvalue");
	if (low != NULL && low->arg != NULL && cvg_command_is_foreign())
		cvg_sequence_move(seq, cvg_upward(seq->descends, defGetInt64(low)));
	next = cvg_sequence_next(seq, NULL);
	back = restart_target(seq, next, stmt);
	before = *seq;
	cvg_utility_go_on(u);
	CommandCounterIncrement();
	if (cvg_sequence(before.relid) == NULL)
		return;
	if (restart != NULL && seq->share.stride != seq->share.step)
		follow_restart(seq, &before, next, back, restart);
	cvg_sequence_move(seq, CVG_ID_NO_BOUND);

	/* for a subcommand of ALTER TABLE, our event trigger does this when that ends */
	if (restart != NULL && u->context != PROCESS_UTILITY_SUBCOMMAND)
		cvg_ids_pass_rows(seq->relid);
}

/* Restart a sequence of a table that a branch has truncated, unless it is shared. */
static void
restart_at_branch(Oid relid)
{
	if (cvg_sequence(relid) != NULL)
	{
		ereport(NOTICE,
				(errmsg("sequence \"%s\" is not restarted at a branch", get_rel_name(relid)),
				 errdetail("Rows that this branch cannot see may have its earlier values.")));
		return;
	}
	if (!cvg_class_ownercheck(relid, GetUserId()))
		aclcheck_error(ACLCHECK_NOT_OWNER, OBJECT_SEQUENCE, get_rel_name(relid));
	LockRelationOid(relid, AccessExclusiveLock);
	ResetSequence(relid);
}

/*
 * Run a TRUNCATE ... RESTART IDENTITY, and move each restarted sequence that is shared to this
 * node's first value.  At a branch, those sequences stay where they are.
 */
static void
truncate_and_restart(CvgUtility *u)
{
	List	  **outer = truncated_sequences;
	List	  **relids = palloc0_object(List *);
	bool		at_branch = cvg_own_branch() != NULL;

	if (at_branch)
	{
		u->statement = copyObject(u->statement);
		((TruncateStmt *) u->statement->utilityStmt)->restart_seqs = false;
	}
	if (cvg_own_numbers().number != 0)
		(void) cvg_db();		/* wait for a pending leap, which needs the locks */
	truncated_sequences = relids;
	PG_TRY();
	{
		cvg_utility_go_on(u);
	}
	PG_FINALLY();
	{
		truncated_sequences = outer;
	}
	PG_END_TRY();
	CommandCounterIncrement();
	foreach_oid(relid, list_concat_unique_oid(NIL, *relids))
	{
		CvgSequence *seq = cvg_sequence(relid);

		if (at_branch)
			restart_at_branch(relid);
		if (seq == NULL || at_branch)
			continue;
		cvg_sequence_move(seq, CVG_ID_NO_BOUND);
		record_fresh_start(seq, false);
	}
}

/* Run a statement, and follow what it does to shared sequences.  A utility hook step. */
void
cvg_ids_utility(CvgUtility *u)
{
	Node	   *stmt = u->statement->utilityStmt;
	bool		runs_code = IsA(stmt, DoStmt) || IsA(stmt, CallStmt);
	bool		may_write = !XactReadOnly && !IsInParallelMode() &&
		!cvg_is_suspended(CVG_DDL_TRACKING);

	if (IsA(stmt, CallStmt) || IsA(stmt, ExecuteStmt))
		cvg_reroute_arguments(u);
	if (IsA(stmt, DiscardStmt) && (((DiscardStmt *) stmt)->target == DISCARD_ALL ||
								   ((DiscardStmt *) stmt)->target == DISCARD_SEQUENCES))
		cvg_forget_setval(InvalidOid);
	if (IsA(stmt, AlterSeqStmt) || IsA(stmt, TruncateStmt))
		cvg_pass_applied_ids();
	if (IsA(stmt, AlterSeqStmt) && may_write)
		alter_sequence(u, (AlterSeqStmt *) stmt);
	else if (IsA(stmt, TruncateStmt) && ((TruncateStmt *) stmt)->restart_seqs && may_write)
		truncate_and_restart(u);
	else
		cvg_utility_go_on(u);

	/* the code may have called the server's own setval(), which ignores our offset */
	if (runs_code)
		cvg_unrouted_realign();
}

/*
 * Is a relation a sequence in converge.shared_sequences?  Our own sequences are ruled out without
 * reading that table, because they are dropped when our tables may be half gone.
 */
static bool
is_listed(Oid relid)
{
	return get_rel_relkind(relid) == RELKIND_SEQUENCE &&
		get_rel_persistence(relid) != RELPERSISTENCE_TEMP &&
		get_rel_namespace(relid) != get_namespace_oid(CVG_SCHEMA, true) &&
		cvg_extension_exists() && cvg_sharing_read(relid).step != 0;
}

/*
 * Notice calls of setval(), the sequences of truncated tables, and shared sequences that are
 * dropped or may get another name.  A step of the object access hook.  After an ALTER, the catalog
 * caches still have the former names, which cvg_mark_name() relies on.
 */
void
cvg_ids_object_access(ObjectAccessType access, Oid classid, Oid objectid, int subid, void *arg)
{
	if (access == OAT_FUNCTION_EXECUTE)
		cvg_unrouted_note_call(objectid);
	else if (access == OAT_TRUNCATE && truncated_sequences != NULL)
	{
		MemoryContext caller = MemoryContextSwitchTo(GetMemoryChunkContext(truncated_sequences));

		*truncated_sequences = list_concat(*truncated_sequences, getOwnedSequences(objectid));
		MemoryContextSwitchTo(caller);
	}
	else if ((access == OAT_DROP || access == OAT_POST_ALTER) && classid == RelationRelationId &&
			 is_listed(objectid))
	{
		cvg_mark_name(objectid);
		if (access == OAT_DROP)
		{
			cvg_sharing_delete(objectid);
			cvg_gaps_forget(objectid);
		}
	}
	else if (access == OAT_POST_ALTER && classid == NamespaceRelationId && cvg_extension_exists())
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
	cvg_leaps_init();
	cvg_id_columns_init();
}
