/*-------------------------------------------------------------------------
 *
 * concurrent_refresh.c
 *	  What is special about another node's REFRESH MATERIALIZED VIEW CONCURRENTLY.
 *
 * It is queued like a plain refresh (background.c), and runs with CONCURRENTLY, so that the view's
 * readers go on.  Two things differ.
 *
 * A concurrent refresh changes its view by ordinary writes, which an older snapshot does not see.
 * A queued refresh that has waited for one, and that reads or writes the same view, is *overtaken*.
 * It has to take a new snapshot, and so gets newer rows than its issuer had.
 *
 * A job may refresh a view on each node.  If all ran each other's commands, that would multiply its
 * cost by the number of nodes.  So a command is *covered*, and is not run, if this node has run its
 * own refresh at the same time, on nearly the same rows.  "Nearly" is measured by how long that
 * took, since its result was so old when it appeared.  A view that is quickly computed is covered
 * only if no row can be missing.  A refresh that is to show the rows of its own transaction, as
 * from a trigger, is never covered.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "common/string.h"
#include "node/guc.h"
#include "node/shmem/node_clocks.h"
#include "node/sql/sql.h"
#include "schema/notes/record.h"
#include "schema/run/concurrent_refresh.h"
#include "schema/run/run_command.h"
#include "storage/log/attach.h"
#include "utils/lsyscache.h"

/* A refresh that takes less is quick. */
#define QUICK_US	(USECS_PER_SEC / 5)

/* The end of a command that is to show the rows of its own transaction. */
#define AFTER_WRITES	" /* after writes */"

char *
cvg_concurrent_refresh_text(Oid view, bool after_writes)
{
	return psprintf("REFRESH MATERIALIZED VIEW CONCURRENTLY %s%s", cvg_qualified_name(view),
					after_writes ? AFTER_WRITES : "");
}

/* Is a command a concurrent refresh? */
static bool
is_concurrent(const CvgCommand *command)
{
	int			nest = cvg_command_enter(command);
	bool		result = cvg_is_concurrent_refresh(cvg_command_parse(command->text)->stmt);

	AtEOXact_GUC(false, nest);
	return result;
}

LOCKMODE
cvg_refresh_lock_mode(const CvgCommand *command)
{
	return is_concurrent(command) ? ExclusiveLock : AccessExclusiveLock;
}

/* Return this node's concurrent refreshes (CvgCommand *) of a view that a command had not seen. */
static List *
own_rivals(const CvgCommand *command, Oid view)
{
	const CvgRecord *record = is_concurrent(command) ? cvg_record_of_command(command->id) : NULL;
	const char *own = cvg_db()->replica_id;
	CvgStamp	seen;

	if (record == NULL || get_rel_name(view) == NULL)
		return NIL;
	seen = cvg_vclock_get(record->seen, cvg_slice_cstring(own));
	return list_concat(cvg_commands_of(own, seen, cvg_concurrent_refresh_text(view, false)),
					   cvg_commands_of(own, seen, cvg_concurrent_refresh_text(view, true)));
}

bool
cvg_refresh_is_overtaken(const CvgPendingCommand *job, const CvgCommand *command)
{
	foreach_ptr(CvgPendingCommand, other, cvg_pending_in_snapshot())
	{
		CvgCommand	earlier;

		if (strcmp(other->id, job->id) == 0)
			break;
		if (cvg_pending_is_refresh(other) &&
			cvg_pending_uses(job, cvg_slice_cstring(cvg_pending_relation(other))) &&
			cvg_command_find(other->id, &earlier) && is_concurrent(&earlier))
			return true;
	}
	return own_rivals(command, job->relid) != NIL;
}

/* Return a time at or before the start of a refresh, given the record of its transaction. */
static CvgStamp
start_of(const CvgCommand *refresh, const CvgRecord *record)
{
	return Max(cvg_command_time(refresh, (Node *) makeNode(RefreshMatViewStmt)),
			   cvg_vclock_get(record->seen, record->migration.origin));
}

/* Did this node's refresh have nearly all the writes that another node's had? */
static bool
covers(const CvgCommand *ours, const CvgCommand *theirs)
{
	const CvgRecord *here = cvg_record_of_command(ours->id);
	const CvgRecord *there = cvg_record_of_command(theirs->id);
	int64		slack = 0;
	int64		took;
	CvgClockEntry had;

	if (here == NULL || there == NULL || pg_str_endswith(theirs->text, AFTER_WRITES))
		return false;

	/* a refresh is sent when it has ended; the clock of an idle peer moves with its heartbeats */
	took = cvg_command_stamp(ours->id) - start_of(ours, here);
	if (took >= QUICK_US)
		slack = took / 2 + Min(4 * took, cvg_heartbeat_interval_ms * INT64CONST(1000));
	for (CvgClockIter it = cvg_vclock_begin(there->seen); cvg_vclock_next(&it, &had);)
	{
		bool		is_issuer = cvg_slice_eq(had.id, there->migration.origin);

		/* our clock lacks a node that had no entry, but then this command may be its only one */
		if (is_issuer && cvg_vclock_get(cvg_progress_clock(cvg_db()), had.id) == 1)
			continue;
		if ((is_issuer ? start_of(theirs, there) : had.value) >
			cvg_vclock_get(here->seen, had.id) + slack)
			return false;
	}
	return true;
}

bool
cvg_refresh_is_covered(const CvgPendingCommand *job, const CvgCommand *command)
{
	foreach_ptr(CvgCommand, ours, own_rivals(command, job->relid))
	{
		if (covers(ours, command))
			return true;
	}
	return false;
}
