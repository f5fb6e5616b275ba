/*-------------------------------------------------------------------------
 *
 * postponed_views.c
 *	  What follows when this node cannot compute a materialized view for another node's command.
 *
 * No row needs the contents of a view, so such a failure ends only the refresh.  If its
 * cause may pass, as with a missing file or a full disk, the refresh is *postponed*: it stays in
 * converge.pending_commands, and a worker tries it again on the rows of that time
 * (group/worker/command_runner.c).  It holds up only the rare command that reads the view, as a
 * conversion may through a function (outdated_views.c).
 *
 * A new view is created whatever the error, since later commands need it.  It stays unpopulated
 * until an attempt succeeds, or until somebody follows the advice of converge.check().
 *
 * A view that may read such a view is computed at once, from the old contents, and is postponed
 * too, so that it is computed once more after its source.  A view has at most one postponed
 * refresh, since the next refresh replaces it.
 *
 * A lock timeout or deadlock postpones nothing: callers repeat the refresh at its place in the log.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/damage.h"
#include "node/catalog/terms.h"
#include "node/guc.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "schema/run/background.h"
#include "schema/run/concurrent_refresh.h"
#include "schema/run/postponed_views.h"
#include "schema/run/run_command.h"
#include "storage/lmgr.h"
#include "storage/table/user_tables.h"

/*
 * May a refresh read the view of another?  We go by names, so namesakes do not count.  The names in
 * the queue may be outdated, since migrations do not wait for a postponed refresh.
 */
static bool
may_read(const CvgPendingCommand *refresh, const CvgPendingCommand *other)
{
	const char *name = cvg_pending_relation(other);
	CvgPendingCommand present = {refresh->id, refresh->relid};

	if (name[0] == '\0' || strcmp(name, cvg_pending_relation(refresh)) == 0)
		return false;
	cvg_pending_add_sources(&present);
	return cvg_pending_uses(&present, cvg_slice_cstring(name));
}

const CvgPendingCommand *
cvg_postponed_source(const CvgPendingCommand *refresh)
{
	foreach_ptr(CvgPendingCommand, other, cvg_pending_postponed())
	{
		if (strcmp(other->id, refresh->id) == 0)
			break;
		if (may_read(refresh, other))
			return other;
	}
	return NULL;
}

bool
cvg_postponed_drop(Oid view)
{
	foreach_ptr(CvgPendingCommand, other, cvg_pending_postponed())
	{
		if (other->relid != view)
			continue;
		cvg_command_set_result(other->id, NULL);
		cvg_pending_remove(other->id);
		return true;
	}
	return false;
}

/* Put the postponed refreshes that may read a view behind that of the view, in their order. */
static void
move_readers_behind(const CvgPendingCommand *refresh)
{
	foreach_ptr(CvgPendingCommand, other, cvg_pending_postponed())
	{
		if (may_read(other, refresh))
			cvg_pending_move_to_end(other->id);
	}
}

bool
cvg_view_may_retry(const ErrorData *error)
{
	int			category = ERRCODE_TO_CATEGORY(error->sqlerrcode);

	/* a foreign server that shuts down or cancels a query sends the same codes as this one */
	return cvg_command_may_retry(error) || category == ERRCODE_CONNECTION_EXCEPTION ||
		category == ERRCODE_OPERATOR_INTERVENTION ||
		error->sqlerrcode == ERRCODE_FDW_UNABLE_TO_ESTABLISH_CONNECTION;
}

bool
cvg_view_attempted(const char *id, Oid view, const ErrorData *error,
				   const CvgPendingCommand *source)
{
	CvgPendingCommand refresh = {id, view,.seen = CVG_PENDING_POSTPONED};
	bool		may_pass = error != NULL && cvg_view_may_retry(error);
	bool		has_replaced = cvg_postponed_drop(view);
	const char *why;

	if (source == NULL)
		source = cvg_postponed_source(&refresh);
	if (!may_pass && source == NULL)
		return false;

	why = may_pass ? error->message :
		psprintf("it may read materialized view \"%s\", which is still to be refreshed",
				 cvg_pending_relation(source));
	ereport(LOG,
			(errmsg("could not refresh materialized view \"%s\" for replicated command \"%s\": %s",
					get_rel_name(view), id, why),
			 errdetail("It will be tried again.")));
	cvg_pending_add(&refresh);
	cvg_pending_update(&refresh, why);
	if (has_replaced)
		move_readers_behind(&refresh);
	cvg_background_announce_refresh();
	return true;
}

/* Do what cvg_view_fill() does, or else empty the view. */
static void
refresh_with(const char *id, Oid view, bool data)
{
	CvgCommand	command;
	LOCKMODE	mode;

	if (!cvg_command_find(id, &command))
		return;

	/* the lock keeps the name from changing */
	mode = data ? cvg_refresh_lock_mode(&command) : AccessExclusiveLock;
	LockRelationOid(view, mode);
	if (get_rel_name(view) == NULL)
		return;
	command.text = mode == ExclusiveLock ? cvg_concurrent_refresh_text(view, false) :
		psprintf("REFRESH MATERIALIZED VIEW %s%s", cvg_qualified_name(view),
				 data ? "" : " WITH NO DATA");
	command.role = cvg_trusted_text("SELECT pg_get_userbyid(relowner) FROM pg_class WHERE oid = $1",
									"o", view);
	cvg_command_run(&command, cvg_accept_ddl);
}

void
cvg_view_fill(const char *id, Oid view)
{
	refresh_with(id, view, true);
}

/* Empty the view of a CvgPendingCommand.  A CvgAttemptFn. */
static void
unpopulate(void *arg)
{
	const CvgPendingCommand *refresh = arg;

	refresh_with(refresh->id, refresh->relid, false);
}

/* Is the command with this id a CREATE MATERIALIZED VIEW? */
static bool
is_creation(const char *id)
{
	CvgCommand	command;
	int			nest;
	bool		creates;

	if (!cvg_command_find(id, &command))
		return false;
	nest = cvg_command_enter(&command);
	creates = IsA(cvg_command_parse(command.text)->stmt, CreateTableAsStmt);
	AtEOXact_GUC(false, nest);
	return creates;
}

ErrorData *
cvg_view_failed(const char *id, Oid view, ErrorData *error)
{
	if (cvg_own_branch() != NULL)
	{
		ErrorData  *left = cvg_attempt(unpopulate, &(CvgPendingCommand) {id, view});

		cvg_rethrow_if_canceled(left);
		if (left != NULL)
			return left;
	}
	else if (is_creation(id))
		cvg_damage_record(view, CVG_DAMAGE_EMPTY_VIEW, view, 0);
	else
		return error;
	ereport(LOG,
			(errcode(error->sqlerrcode),
			 errmsg("materialized view \"%s\" is left unpopulated on this node: %s",
					get_rel_name(view), error->message)));
	return NULL;
}
