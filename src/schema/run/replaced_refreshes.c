/*-------------------------------------------------------------------------
 *
 * replaced_refreshes.c
 *	  Skipping a REFRESH of a backlog that a later one replaces.
 *
 * A node that was away would compute a view once for each run of a job.  The next REFRESH may be
 * gigabytes further on in the log, so the receiver asks its peer for the *coming* commands.  A
 * command that has seen another has a later timestamp, and so they are listed in that order.
 *
 * A node that always lags would always find a later REFRESH.  So a backlog ends with the command
 * that was the newest when it began, and each view is computed once for each backlog.
 *
 * A view may be read by a command between the two, unless that is a replaced REFRESH itself, and by
 * the code that apply runs.  As in background.c, we go by names.
 *
 * converge.commands_from() gets u8 version | varint timestamp.  It returns for each command three
 * slices in UTF-8: its id, its text, and its role with its search path.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <xxhash.h>

#include "core/log/incarnation.h"
#include "mb/pg_wchar.h"
#include "miscadmin.h"
#include "node/backend/errors.h"
#include "node/backend/varlena.h"
#include "node/catalog/versions.h"
#include "node/guc.h"
#include "node/peer/callers.h"
#include "node/peer/conn.h"
#include "node/shmem/refreshes.h"
#include "node/shmem/view_waits.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "replication/apply/apply_int.h"
#include "schema/run/replaced_refreshes.h"
#include "schema/run/run_command.h"
#include "utils/memutils.h"
#include "utils/timestamp.h"

#define VERSION			1

/* An answer ends after so many commands or bytes. */
#define MAX_COMMANDS	2000
#define MAX_BYTES		((size_t) 4 << 20)

/* A younger command is not of a backlog. */
#define LATE_US			(USECS_PER_SEC / 2)

/*
 * The rows of a skipped refresh's transaction show before its view.  We accept that only from the
 * lag on at which converge.ready() turns clients away, since the node might else never catch up.
 * Lag from computing views counts only beyond a limit, which a node reaches if it is too slow.
 */
#define LATE_WITH_ROWS_US	(10 * USECS_PER_SEC)
#define MAX_VIEW_LAG_US		(10 * USECS_PER_MINUTE)

#define ANSWER_MS		5000

/* Stands for the refreshes of all views that have the name in question. */
#define NAMESAKES		"REFRESH"

/* A command of the peer. */
typedef struct Coming
{
	char	   *id;
	char	   *text;
	char	   *issuer;			/* role and search path */
	bool		is_judged;
	bool		is_replaced;
} Coming;

/* The latest answer (Coming *). */
static MemoryContext coming_mcxt = NULL;
static List *coming = NIL;

/* A result of find_reader().  A job asks the same at each run. */
typedef struct Reading
{
	uint64		hash;
	bool		may_read;
} Reading;

/* The Readings since the last refresh that has run; new readers can only follow such a one. */
static List *readings = NIL;

/* Append a string to an answer. */
static void
put_string(CvgBuf *out, const char *text)
{
	cvg_put_slice(out, cvg_slice_cstring(pg_server_to_any(text, (int) strlen(text), PG_UTF8)));
}

/* Read such a string. */
static char *
get_string(CvgReader *r)
{
	char	   *text = cvg_slice_string(cvg_get_slice(r, r->len));

	return pg_any_to_server(text, (int) strlen(text), PG_UTF8);
}

/* converge.commands_from(): return the commands from a timestamp on.  Only peers may call it. */
CVG_FUNCTION(commands_from)
{
	CvgReader	request = cvg_reader(cvg_datum_slice(PG_GETARG_DATUM(0)));
	CvgStamp	first;
	List	   *rows;
	CvgBuf		out;

	cvg_check_peer("commands_from");
	cvg_get_version(&request, VERSION);
	first = cvg_get_int64(&request);
	cvg_check_request(cvg_reader_finish(&request, NULL), "question about commands");
	rows = cvg_commands_from(first, MAX_COMMANDS);
	cvg_varlena_begin(&out);
	foreach_ptr(CvgColumnText, row, rows)
	{
		if (out.len > MAX_BYTES)
			break;
		for (int i = 0; i < 3; i++)
			put_string(&out, row[i]);
	}
	PG_RETURN_DATUM(cvg_varlena_finish(&out));
}

/* Return the timestamp of the last coming command, or 0. */
static CvgStamp
last_coming_stamp(void)
{
	return coming != NIL ? Max(cvg_command_stamp(((Coming *) llast(coming))->id), 0) : 0;
}

/* Replace the coming commands with those from a timestamp on; with none if there is no answer. */
static void
ask_peer(CvgStamp first)
{
	CvgSlice	id = cvg_slice_cstring(cvg_apply_state()->peer);
	char	   *peer = cvg_slice_string(cvg_incarnation_node(id));
	const char *conninfo = cvg_peer_conninfo(peer, true);
	CvgBuf		request = cvg_new_buf();
	CvgSlice	answer = {0};
	CvgStamp	end;
	ErrorData  *error;
	MemoryContext old;

	cvg_put_u8(&request, VERSION);
	cvg_put_varint(&request, first);
	if (conninfo != NULL)
		answer = cvg_ask_peer(peer, conninfo, "pg_converge receiver", "converge.commands_from",
							  cvg_buf_slice(&request), ANSWER_MS, &error);
	if (coming_mcxt == NULL)
		coming_mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge coming commands",
											ALLOCSET_DEFAULT_SIZES);
	coming = readings = NIL;
	MemoryContextReset(coming_mcxt);
	old = MemoryContextSwitchTo(coming_mcxt);
	for (CvgReader r = cvg_reader(answer); cvg_reader_has_more(&r);)
	{
		Coming	   *command = palloc0_object(Coming);

		command->id = get_string(&r);
		command->text = get_string(&r);
		command->issuer = get_string(&r);
		coming = lappend(coming, command);
	}
	MemoryContextSwitchTo(old);
	end = cvg_refreshes_backlog_end(cvg_apply_state()->db, first, last_coming_stamp());
	while (last_coming_stamp() > end)
		coming = list_delete_last(coming);
}

/* Return the index of a coming command, or -1. */
static int
find_command(const char *id)
{
	for (int i = 0; i < list_length(coming); i++)
	{
		if (strcmp(((Coming *) list_nth(coming, i))->id, id) == 0)
			return i;
	}
	return -1;
}

/* Return the index of the next command that repeats another; -1 if either is missing. */
static int
find_repetition(int at)
{
	for (int i = at + 1; at >= 0 && i < list_length(coming); i++)
	{
		const Coming *a = list_nth(coming, at);
		const Coming *b = list_nth(coming, i);

		if (strcmp(a->text, b->text) == 0 && strcmp(a->issuer, b->issuer) == 0)
			return cvg_command_was_seen(b->id) ? -1 : i;
	}
	return -1;
}

/*
 * May some commands, or the code that apply runs, read a view or give its name another meaning?  Of
 * a function that the commands define, only the text is known.
 */
static bool
find_reader(const char *texts, const char *view)
{
	return cvg_trusted_indexed_sql(
		"WITH named AS (SELECT * FROM converge_internal.objects_named_in($1) WHERE objid >= 16384),"
		"   used AS (TABLE named UNION ALL TABLE converge_internal.code_of_apply UNION ALL"
		"     SELECT w.tableoid, w.oid FROM named JOIN pg_rewrite w ON ev_class = objid)"
		" SELECT FROM (SELECT converge_internal.sources(array_agg(classid), array_agg(objid))"
		"   FROM used) s (name) WHERE name IS NULL OR name = $2"
		" UNION ALL SELECT WHERE $1 <> '' AND ($1 ~* (TABLE converge_internal.query_runners)"
		"   OR $1 ~* '[[:<:]](alter[[:space:]]+schema|execute(?! function| procedure))[[:>:]]')",
		"ss", texts, view) > 0;
}

/* May one view of this name read another, which is in another schema? */
static bool
find_namesake_reader(const char *view)
{
	return cvg_trusted_indexed_sql(
		"SELECT FROM (SELECT converge_internal.sources(array_agg(refclassid), array_agg(refobjid))"
		"     FROM pg_class c JOIN pg_rewrite w ON ev_class = c.oid"
		"       JOIN pg_depend d ON (classid, objid) = (w.tableoid, w.oid) AND refobjid <> c.oid"
		"     WHERE relname = $1::name) s (name) WHERE name = $1"
		" UNION ALL SELECT FROM pg_class c, converge_internal.view_sources(c.oid) name"
		"   WHERE relname = $1::name AND name IS NULL", "s", view) > 0;
}

/* Call find_reader(), or find_namesake_reader() for NAMESAKES, unless the result is known. */
static bool
may_read(const char *texts, const char *view)
{
	Reading		new = {XXH3_64bits_withSeed(texts, strlen(texts), XXH3_64bits(view, strlen(view)))};
	MemoryContext old;

	foreach_ptr(Reading, known, readings)
	{
		if (known->hash == new.hash)
			return known->may_read;
	}
	new.may_read = strcmp(texts, NAMESAKES) == 0 ? find_namesake_reader(view) :
		find_reader(texts, view);
	old = MemoryContextSwitchTo(coming_mcxt);
	readings = lappend(readings, memcpy(palloc(sizeof(new)), &new, sizeof(new)));
	MemoryContextSwitchTo(old);
	return new.may_read;
}

/* Is the coming command at this index, which refreshes this view, replaced? */
static bool
is_replaced(int at, const char *view)
{
	Coming	   *command = list_nth(coming, at);
	int			next = !command->is_judged ? find_repetition(at) : -1;
	StringInfo	between = makeStringInfo();

	check_stack_depth();
	command->is_judged = true;
	if (next < 0)
		return command->is_replaced;
	for (int i = at + 1; i < next; i++)
		appendStringInfo(between, "%s\n", ((Coming *) list_nth(coming, i))->text);
	if (may_read(between->data, view))
	{
		if (may_read("", view))
			return false;
		for (int i = at + 1; i < next; i++)
		{
			const Coming *other = list_nth(coming, i);
			Node	   *stmt = cvg_command_parse(other->text)->stmt;
			const char *refreshed = !IsA(stmt, RefreshMatViewStmt) ? NULL :
				((RefreshMatViewStmt *) stmt)->relation->relname;
			bool		is_namesake = refreshed != NULL && strcmp(refreshed, view) == 0;

			if (IsA(stmt, CommentStmt) || IsA(stmt, GrantStmt) ||
				!may_read(is_namesake ? NAMESAKES : other->text, view))
				continue;
			if (refreshed == NULL || !is_replaced(i, refreshed))
				return false;
		}
	}
	command->is_replaced = true;
	return true;
}

/* The arguments and the result of cvg_refresh_is_replaced(). */
typedef struct Question
{
	const char *id;
	const char *view;
	bool		is_replaced;
} Question;

/* Answer a Question.  A CvgAttemptFn. */
static void
judge(void *arg)
{
	Question   *q = arg;

	if (find_command(q->id) < 0 && cvg_command_stamp(q->id) < GetCurrentTimestamp() - LATE_US)
		ask_peer(cvg_command_stamp(q->id));
	q->is_replaced = find_command(q->id) >= 0 && is_replaced(find_command(q->id), q->view);
}

bool
cvg_refresh_is_replaced(const CvgCommand *command, const char *view, bool has_rows)
{
	Question	q = {command->id, view};
	int64		lag = GetCurrentTimestamp() - cvg_apply_state()->header.stamp;

	lag -= Min(cvg_view_waits_within(cvg_apply_state()->db, lag), MAX_VIEW_LAG_US);
	if (!has_rows || lag > LATE_WITH_ROWS_US)
		cvg_rethrow_if_canceled(cvg_attempt(judge, &q));
	if (!q.is_replaced)
		readings = NIL;
	return q.is_replaced;
}
