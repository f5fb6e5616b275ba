/*-------------------------------------------------------------------------
 *
 * subscribers.c
 *	  Refusing a subscription that could not work with a replicated table.
 *
 * Two kinds cannot.  One with two_phase prepares transactions, and those cannot be passed on to
 * other nodes.  The other gets updates or deletes by REPLICA IDENTITY FULL for a table in which it
 * would not find the rows (replication/capture/missed_rows.c).  Only the publisher knows whether it
 * sends those, and a table that only gets inserts is fine.  So we ask it.
 *
 * Nothing is refused on a guess: not if the publisher does not answer, nor in another node's
 * command.  The worker then stops with an error at the first change that it cannot apply.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/arming.h"
#include "node/backend/scope.h"
#include "node/backend/worker_xact.h"
#include "node/peer/conn_publisher.h"
#include "node/sql/sql.h"
#include "replication/capture/missed_rows.h"
#include "schema/replicate/subscribers.h"
#include "steps.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"

/*
 * The tables and partitions of $1 to which a subscription (named $4, if that is not null) writes,
 * and that may not suit it.  $2: they are about to be captured; $3: and to get the column.  The
 * last two columns are questions for the publisher, which are null where there is no doubt.
 */
static const char doubtful_query[] =
"SELECT * FROM (SELECT s.subname, to_jsonb(s) ->> 'subconninfo', c.oid AS relid, captured,"
"   s.subtwophasestate = 'p',"
"   CASE WHEN captured AND s.subtwophasestate <> 'd' THEN format('SELECT two_phase"
"     FROM pg_replication_slots WHERE slot_name = %L', s.subslotname) END AS is_two_phase,"
"   CASE WHEN " CVG_SQL_LACKS_IDENTITY("c") " AND ($3 OR EXISTS (SELECT FROM pg_attribute"
"       WHERE attrelid = c.oid AND attname IN " CVG_SQL_OWN_COLUMNS "))"
"     THEN format($$SELECT true FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace"
"       WHERE n.nspname = %L AND c.relname = %L AND c.relreplident = 'f'"
"         AND NOT EXISTS (SELECT FROM pg_attribute WHERE attrelid = c.oid"
"           AND attname IN " CVG_SQL_OWN_COLUMNS ")"
"         AND EXISTS (SELECT FROM pg_publication p, pg_get_publication_tables(p.pubname::text) t"
"           WHERE p.pubname = ANY (%L) AND (p.pubupdate OR p.pubdelete) AND t.relid = c.oid)$$,"
"       n.nspname, r.relname, s.subpublications) END AS sends_whole_rows"
" FROM pg_subscription_rel l JOIN pg_subscription s ON s.oid = l.srsubid"
"   JOIN pg_class r ON r.oid = l.srrelid JOIN pg_namespace n ON n.oid = r.relnamespace,"
"   LATERAL (SELECT r.oid UNION SELECT relid FROM pg_partition_tree(r.oid)) m"
"   JOIN pg_class c ON c.oid = m.oid"
"   LEFT JOIN pg_trigger t ON t.tgrelid = c.oid AND t.tgname = '~~converge_stamp',"
"   LATERAL (SELECT $2 OR t.tgenabled = 'A' AND t.tgnargs = 0) x (captured)"
" WHERE coalesce(pg_partition_root(r.oid), r.oid) = ANY ($1) AND ($2 OR t.oid IS NOT NULL)"
"   AND s.subname = coalesce($4, s.subname)) d"
" WHERE is_two_phase IS NOT NULL OR sends_whole_rows IS NOT NULL ORDER BY 1, relid";

enum
{
	NAME, CONNINFO, RELID, CAPTURED, TWO_PHASE_PENDING, IS_TWO_PHASE, SENDS_WHOLE_ROWS
};

/* The tables to check before the commit; in TopTransactionContext. */
static List *noted = NIL;

/*
 * Put a question that selects at most one boolean to a row's publisher, and return whether it says
 * yes.  *is_silent is set if it does not answer.
 */
static bool
publisher_says(const CvgColumnText *row, int question, bool *is_silent)
{
	char	   *answer = row[CONNINFO] == NULL ? NULL :
		cvg_ask_publisher(row[CONNINFO], psprintf("SELECT coalesce((%s), false)", row[question]));

	*is_silent = answer == NULL;
	return answer != NULL && answer[0] == 't';
}

List *
cvg_unfit_subscriptions(List *tables, CvgSubscribedState state, const char *only)
{
	List	   *found = NIL;
	const char *settled = "";	/* the subscription that needs no more questions */
	const char *one_phase = "";

	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows(doubtful_query, "Obbs", tables,
								 state != CVG_SUBSCRIBED_AS_THEY_ARE,
								 state == CVG_SUBSCRIBED_SOON_KEYLESS, only))
	{
		CvgUnfitSubscription unfit = {row[NAME], atooid(row[RELID])};
		bool		is_silent = false;

		if (strcmp(row[NAME], settled) == 0)
			continue;

		/* before PostgreSQL 18 the option stays on for good, but it is the slot that decides */
		if (row[IS_TWO_PHASE] != NULL && strcmp(row[NAME], one_phase) != 0)
		{
			if (row[TWO_PHASE_PENDING][0] == 't' || publisher_says(row, IS_TWO_PHASE, &is_silent))
			{
				unfit.detail = "It has the option two_phase, and a prepared transaction cannot be "
					"passed on to other nodes.";
				unfit.hint = "Subscribe without two_phase. Prepared transactions then arrive when "
					"they have committed.";
			}
			one_phase = row[NAME];
		}
		if (unfit.detail == NULL && !is_silent && row[SENDS_WHOLE_ROWS] != NULL &&
			(row[CAPTURED][0] == 't' || cvg_has_own_values(unfit.relid)) &&
			publisher_says(row, SENDS_WHOLE_ROWS, &is_silent))
		{
			unfit.detail = psprintf("It would not find the rows to update or delete. %s",
									cvg_missed_rows_detail(unfit.relid));
			unfit.hint = state == CVG_SUBSCRIBED_AS_THEY_ARE ? cvg_missed_rows_hint(unfit.relid) :
				"Give the table a primary key here; the publisher needs none. Or exclude it, and "
				"replicate it when the subscription has been dropped.";
		}
		if (unfit.detail != NULL)
			found = lappend(found, memcpy(palloc(sizeof(unfit)), &unfit, sizeof(unfit)));
		if (unfit.detail != NULL || is_silent)
			settled = row[NAME];
	}
	return found;
}

void
cvg_refuse_subscription(const CvgUnfitSubscription *unfit)
{
	ereport(ERROR,
			(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
			 errmsg("subscription \"%s\" could not write to replicated table \"%s\"", unfit->name,
					get_rel_name(unfit->relid)),
			 errdetail("%s", unfit->detail),
			 errhint("%s", unfit->hint)));
}

/* Forget the noted tables.  A callback of TopTransactionContext. */
static void
forget_noted(void *arg)
{
	noted = NIL;
}

void
cvg_check_subscribers_later(Oid relid)
{
	static MemoryContextCallback at_end = {forget_noted};
	MemoryContext old;

	if (cvg_is_worker() || cvg_command_is_foreign())
		return;
	old = MemoryContextSwitchTo(TopTransactionContext);
	if (noted == NIL)
		MemoryContextRegisterResetCallback(TopTransactionContext, &at_end);
	noted = lappend_oid(noted, relid);
	MemoryContextSwitchTo(old);
	cvg_arm(CVG_ON_DDL);
}

/* Check the noted tables.  Not before the commit, since a migration may give a key back. */
void
cvg_subscribers_before_commit(void)
{
	CVG_ASSERT_ARMED(noted != NIL);
	if (noted == NIL || cvg_trusted_sql("SELECT FROM pg_subscription_rel LIMIT 1", "") == 0)
		return;
	foreach_ptr(CvgUnfitSubscription, unfit,
				cvg_unfit_subscriptions(noted, CVG_SUBSCRIBED_AS_THEY_ARE, NULL))
		cvg_refuse_subscription(unfit);
}
