/*-------------------------------------------------------------------------
 *
 * course.c
 *	  The steps by which a restored office recovers from its branches.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/namespace.h"
#include "core/base/backoff.h"
#include "group/branch/stale_views.h"
#include "group/members/backup_time.h"
#include "group/members/give_orders.h"
#include "group/recovery/course.h"
#include "group/recovery/harm.h"
#include "group/recovery/key_changes.h"
#include "group/recovery/take_items.h"
#include "node/catalog/history.h"
#include "node/catalog/inbound_roles.h"
#include "node/catalog/losses.h"
#include "node/catalog/members.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/catalog/roster.h"
#include "node/catalog/stale_tables.h"
#include "node/catalog/votes.h"
#include "node/guc.h"
#include "node/peer/peer_list.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/peer_slots.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "schema/ids/leaps.h"
#include "schema/ids/mark_table.h"
#include "storage/log/xactlog.h"
#include "storage/merge/strategies.h"
#include "storage/quarantine/guarded.h"
#include "storage/quarantine/quarantine.h"
#include "storage/table/relrow.h"
#include "utils/builtins.h"
#include "utils/fmgrprotos.h"
#include "utils/lsyscache.h"
#include "utils/timestamp.h"

/*
 * A branch needs this long to connect and make its offer, besides its pause between two attempts.
 */
#define CALL_MS		5000

/* Some named branches, and their offers. */
typedef struct Party
{
	List	   *branches;		/* of CvgNamedBranch */
	List	   *names;
	char	   *offers;			/* see cvg_offers_add() */
} Party;

int64
cvg_call_patience_ms(void)
{
	return Max(2 * (int64) cvg_max_retry_interval_ms, CALL_MS);
}

/* Add a branch that has made its offer to a party. */
static void
add_to_party(Party *party, CvgNamedBranch *branch)
{
	party->branches = lappend(party->branches, branch);
	party->names = lappend(party->names, pstrdup(branch->name));
	party->offers = cvg_offers_add(party->offers, branch->name, cvg_offer_read(branch->name, 0));
}

/* Return the items in a party's offers that follow the rows, or else the others. */
static List *
items_of(const Party *party, bool follow_rows)
{
	List	   *items = NIL;

	cvg_sql_step_begin();
	foreach_ptr(CvgLostItem, item, cvg_lost_items(party->offers))
	{
		if (item->follows_rows == follow_rows)
			items = lappend(items, item);
	}
	cvg_sql_step_end();
	return items;
}

/* Take those items, and return true; or record why the party has to wait. */
static bool
take_items_of(const Party *party, bool follow_rows)
{
	CvgDelay	delay = cvg_take_items(items_of(party, follow_rows));

	cvg_sql_step_begin();
	foreach_ptr(char, name, party->names)
		cvg_recovery_set_delay(name, delay);
	cvg_sql_step_end();
	return delay.problem == NULL;
}

/* ----------------------------------------------------------------
 *		Until the order
 * ----------------------------------------------------------------
 */

/* Remove the members that the offers have as removed, and return whether there were any. */
static bool
take_removals(CvgDb *db, const char *offers)
{
	List	   *removals;

	cvg_sql_step_begin();
	cvg_member_rows_lock();
	removals = cvg_lost_removals(db, offers);
	foreach_ptr(CvgColumnText, row, removals)
	{
		CvgMemberSlot member;

		/* a removal is of the replica id that we know, which may be an earlier one */
		cvg_member_expel(row[0], cvg_member_get(db, row[0], &member) ? member.replica_id : row[1]);
	}
	cvg_sql_step_end();
	if (removals != NIL)
	{
		cvg_orders_give(db);
		cvg_wake_manager(db);
	}
	return removals != NIL;
}

/* Reserve the sequence offsets of the members that have joined since the backup. */
static void
take_offsets(CvgDb *db, const char *offers)
{
	/* the timestamp is the earliest, so that what a member says of itself takes precedence */
	cvg_roster_merge(db,
					 cvg_trusted_text("SELECT jsonb_agg(r) FROM (SELECT DISTINCT ON (1) n.*,"
									  "   'active' AS state, false AS witness, false AS voter,"
									  "   1 AS stamp"
									  " FROM jsonb_each($1::jsonb) o,"
									  "   jsonb_to_recordset(o.value -> 'offsets')"
									  "     n (node_name text, number int4, total int4)) r",
									  "s", offers));
}

/* Store the marks in the offers, and move the sequences past what we had drawn before. */
static void
take_marks(const char *offers)
{
	cvg_marks_add_json(cvg_trusted_text("SELECT jsonb_agg(m) FROM jsonb_each($1::jsonb) o,"
										"   jsonb_array_elements(o.value -> 'marks') m", "s",
										offers));
	CommandCounterIncrement();
	foreach_ptr(CvgSequence, seq, cvg_sequences())
		cvg_sequence_follow_marks(seq);
}

/* Adopt the strategies in the offers that are later than ours, on all nodes. */
static void
take_strategies(CvgDb *db, const char *offers)
{
	foreach_ptr(CvgDescriptor, desc, cvg_offered_strategies(offers))
	{
		Oid			relid = cvg_history_oid(desc->schema,
											cvg_numbered_name(desc->table, desc->number));

		if (!OidIsValid(relid) || !cvg_strategies_newer(desc, CVG_COLUMNS_BY_NAME))
			continue;
		cvg_strategies_adopt(desc, CVG_COLUMNS_BY_NAME);
		(void) cvg_xactlog_stamp(db);
		cvg_xactlog_announce(cvg_rel_by_oid(relid)->desc->hash, cvg_rel_by_oid(relid)->desc_bytes);
	}
}

/* Take all but the rows from a party, and give it its orders.  False if that needs a person. */
static bool
prepare_hand_in(CvgDb *db, const Party *party)
{
	cvg_renew_for_branches(db, party->names);

	/* the next round has no offer of a branch that another has as removed */
	if (take_removals(db, party->offers))
		return true;
	if (!take_items_of(party, false))
		return false;
	cvg_sql_step_begin();
	take_offsets(db, party->offers);
	take_strategies(db, party->offers);
	take_marks(party->offers);
	(void) cvg_ids_left_after_orders(db, party->names);
	foreach_ptr(CvgNamedBranch, branch, party->branches)
	{
		if (cvg_recovery_note_order(branch))
			cvg_give_order(db, branch->name, (CvgBranchOrder) {0}, true);
	}
	cvg_sql_step_end();
	return true;
}

/* ----------------------------------------------------------------
 *		After the hand-in
 * ----------------------------------------------------------------
 */

/* Record for each table with rows that no branch has that their latest writes may be lost. */
static void
record_gaps(CvgDb *db, CvgStamp backup_at)
{
	char	   *span = cvg_trusted_text("SELECT jsonb_build_object('from', $1, 'until', $2)", "tt",
										backup_at, cvg_incarnation_began());
	List	   *branches = cvg_current_branches(db);

	foreach_oid(relid, cvg_registered_tables())
	{
		CvgLoss		loss = {relid, CVG_LOSS_UNRECOVERED,
		.lost = DirectFunctionCall1(jsonb_in, CStringGetDatum(span))};
		char	   *unread = cvg_rows_unread_by(relid, branches);

		if (strcmp(get_namespace_name(get_rel_namespace(relid)), CVG_SCHEMA) != 0 &&
			unread != NULL && !cvg_loss_is_recorded(&loss) &&
			(cvg_table_access(relid).read == CVG_REACH_NONE || cvg_has_rows(relid, unread)))
			(void) cvg_loss_record(&loss);
	}
}

/*
 * Give the CvgGuardRow "arg" the present definition of its index.  ERROR if it cannot be guarded.
 */
static void
renew_guard(void *arg)
{
	const CvgGuardRow *row = arg;
	RangeVar   *name = makeRangeVarFromNameList(cvg_name_list(row->table));
	Oid			index = cvg_relation_named(name->schemaname, row->index);
	char	   *table = "";
	char	   *definition = OidIsValid(index) ? cvg_guarded_check(index, &table) : NULL;

	if (strcmp(table, row->table) != 0)
		cvg_guard_remove(row);
	else if (strcmp(definition, row->definition) != 0)
		cvg_guard_add(row->table, row->index, definition);
}

/*
 * Make the guards follow what lost commands have done to their indexes and tables.  Those of a dump
 * are new writes, so they outlive the unique_here() and unique_everywhere() that a branch hands in.
 */
static void
renew_guards(void)
{
	foreach_ptr(CvgGuardRow, row, cvg_guard_rows(NULL))
	{
		ErrorData  *error = cvg_attempt(renew_guard, row);

		if (error == NULL)
			continue;
		if (error->sqlerrcode != ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE &&
			error->sqlerrcode != ERRCODE_WRONG_OBJECT_TYPE &&
			error->sqlerrcode != ERRCODE_FEATURE_NOT_SUPPORTED)
			ReThrowError(error);
		cvg_guard_remove(row);
	}
}

/* Return the branches that have had no order since the restore, or are ahead in spite of it. */
static List *
branches_to_order(CvgDb *db)
{
	List	   *names = NIL;

	foreach_ptr(char, name, cvg_current_branches(db))
	{
		int			verdicts = cvg_peer_get(db, name).verdicts;

		if (!cvg_order_is_ours(db, name) ||
			(!cvg_branch_has_order(cvg_branch_find(name)) &&
			 (verdicts & (CVG_VERDICT_AHEAD | CVG_VERDICT_DISCARDED)) != 0))
			names = lappend(names, name);
	}
	return names;
}

/* Refresh the views that lost commands have filled too early.  False if one has to wait. */
static bool
refresh_views(void)
{
	bool		goes_on = true;
	bool		is_done = false;

	while (goes_on)
	{
		cvg_sql_step_begin();
		is_done = cvg_stale_view_marks() == NIL;
		goes_on = cvg_refresh_stale_view();
		cvg_sql_step_end();
	}
	return is_done;
}

/* End the recovery from a party that has handed in.  False if that needs a person. */
static bool
finish(CvgDb *db, const Party *party)
{
	List	   *others = NIL;
	CvgStamp	backup_at;
	bool		has_deleted;

	if (!take_items_of(party, true))
		return false;

	/* the next round tries again */
	if (!refresh_views())
		return true;
	cvg_sql_step_begin();
	has_deleted = cvg_delete_unfilled_rows(party->names);
	cvg_sql_step_end();

	/* the rows that they have kept in the quarantine must be back before the applications are */
	if (has_deleted)
		cvg_quarantine_sweep_now();
	cvg_sql_step_begin();
	renew_guards();
	if (list_length(cvg_named_branches()) == list_length(party->names))
		others = branches_to_order(db);
	foreach_ptr(char, name, party->names)
	{
		foreach_ptr(char, other, list_copy(others))
			others = strcmp(name, other) == 0 ? list_delete_ptr(others, other) : others;
	}
	(void) cvg_ids_left_after_orders(db, others);
	cvg_renew_for_branches(db, others);

	/* in one transaction, so that converge.branches never shows all as active too early */
	foreach_ptr(char, name, others)
		cvg_give_order(db, name, (CvgBranchOrder) {0}, false);
	foreach_ptr(CvgNamedBranch, branch, party->branches)
		cvg_recovery_end(branch->name, branch->named_at);
	backup_at = cvg_backup_time(db, linitial(party->names));
	if (backup_at != 0)
		record_gaps(db, backup_at);
	cvg_sql_step_end();
	return true;
}

/* ----------------------------------------------------------------
 *		Waiting for branches
 * ----------------------------------------------------------------
 */

/* Return why we wait in vain for a named branch; the problem is NULL if it may yet call. */
static CvgDelay
delay_of_branch(CvgDb *db, const CvgNamedBranch *branch)
{
	CvgPeerSlot link = cvg_peer_get(db, branch->name);
	CvgMemberSlot member;
	const char *without =
		psprintf("To go on without it, at the cost of the rows that only it has "
				 "and may not write:\nSELECT converge.reinitialize_branches(%s);"
				 "\nThen name another branch, if none is left.",
				 quote_literal_cstr(cvg_array_text(list_make1(pstrdup(branch->name)))));

	/* named_at is a timestamp of ours, and may be ahead of the clock */
	if (TimestampDifferenceMilliseconds(Max(Max(link.asked_at, branch->named_at), PgStartTime),
										GetCurrentTimestamp()) >= cvg_call_patience_ms() &&
		!(cvg_member_get(db, branch->name, &member) && member.server_pid != 0))
		return (CvgDelay) {"branch does not call, and the others wait until it has handed in",
		psprintf("Start the branch, or see converge.check() there. If it is linked to another "
				 "office, pause that one there with converge.peer_pause() until the recovery is "
				 "over. %s", without)};
	return (CvgDelay) {0};
}

/* Has a branch asked for entries, which shows whether it has some that we have lost? */
static bool
has_shown_progress(CvgDb *db, const char *name)
{
	CvgPeerSlot link = cvg_peer_get(db, name);

	return link.was_served || (link.verdicts & (CVG_VERDICT_AHEAD | CVG_VERDICT_DISCARDED)) != 0;
}

CvgRecoveryState
cvg_recovery_advance(CvgDb *db)
{
	List	   *named;
	Party		offering = {0};
	Party		done = {0};
	bool		expects_offer = false;

	cvg_sql_step_begin();
	named = cvg_named_branches();
	foreach_ptr(CvgNamedBranch, branch, named)
	{
		if (cvg_node_was_removed(db, branch->name))
			cvg_recovery_end(branch->name, 0);
		else if (branch->has_offer && !branch->is_ordered &&
				 (cvg_branch_find(branch->name) == NULL || has_shown_progress(db, branch->name)))
			add_to_party(&offering, branch);
		else if (branch->is_ordered && !cvg_branch_has_order(cvg_branch_find(branch->name)))
			add_to_party(&done, branch);
		else
		{
			CvgDelay	delay = delay_of_branch(db, branch);

			cvg_recovery_set_delay(branch->name, delay);
			if (!branch->is_ordered && !branch->has_offer)
				cvg_ask_for_offer(db, branch->name, false);
			expects_offer |= !branch->is_ordered && delay.problem == NULL &&
				cvg_branch_find(branch->name) != NULL;
		}
	}
	cvg_sql_step_end();
	if ((offering.names != NIL && !expects_offer && !prepare_hand_in(db, &offering)) ||
		(done.names != NIL && !finish(db, &done)))
		return CVG_RECOVERY_STOPPED;

	/* a person may have ended the recovery after some of its commands */
	return named != NIL || !refresh_views() ? CVG_RECOVERY_UNDER_WAY : CVG_RECOVERY_OVER;
}
