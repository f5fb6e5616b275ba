/*-------------------------------------------------------------------------
 *
 * id_share.c
 *	  Getting a sequence offset that no other node has, for a join or in a new range of shares.
 *
 * join_group() and join() reserve a number at every member that they can reach, with the membership
 * request "reserve".  converge.set_id_share_range() limits a group to a range of the numbers, and
 * moves this node into that range.  core/members/id_shares.h has the rules.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/members/id_shares.h"
#include "group/members/membership_calls.h"
#include "group/setup/setup.h"
#include "node/backend/json_fields.h"
#include "node/backend/result_rows.h"
#include "node/catalog/node.h"
#include "node/catalog/roster.h"
#include "node/guc.h"
#include "node/peer/conninfo.h"
#include "node/shmem/auto_join_state.h"
#include "node/shmem/stamps.h"
#include "node/sql/share_range.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "schema/ids/marks.h"
#include "storage/log/attach.h"
#include "utils/builtins.h"

/*
 * From the answers in $1, one row for each number that anybody has named for a node, and for each
 * member of which nobody has named one.
 */
static const char holders_query[] =
"WITH answers AS (SELECT jsonb_array_elements($1::jsonb) AS a),"
" said AS (SELECT r.node_name, r.number, max(r.total) AS total,"
"     bool_or(r.node_name = a ->> 'name') AS confirmed"
"   FROM answers, jsonb_to_recordset(a -> 'roster')"
"     r (node_name text, state text, number int4, total int4, stamp int8)"
"   WHERE r.stamp > 0 OR r.state = 'joining' GROUP BY 1, 2),"
" known AS (SELECT m.key AS node_name, bool_or(m.value::bool) AS removed"
"   FROM answers, jsonb_each_text(a -> 'members') m GROUP BY 1)"
" SELECT node_name, CASE WHEN s.node_name IS NULL THEN -1 ELSE coalesce(s.number, 0) END,"
"   coalesce(s.total, 0), node_name IN (SELECT a ->> 'name' FROM answers),"
"   s.confirmed IS TRUE, k.removed IS TRUE,"
"   EXISTS (SELECT FROM answers WHERE a -> 'branches' ? node_name)"
" FROM said s FULL JOIN known k USING (node_name)"
" WHERE s.number IS NOT NULL OR k.node_name IS NOT NULL ORDER BY 1";

/* What the latest answers say about the other nodes. */
typedef struct Survey
{
	int			n;
	CvgShareHolder *holders;	/* n elements: who has which number */
	int			total;			/* the number of sequence offsets; 0 if no node has one */
	int			former;			/* the offset that this branch has had before, or 0 */
	List	   *absent;			/* names of members that have not answered */
} Survey;

/* Is each node of the server's converge.peers among these rows of holders_query? */
static bool
knows_all_listed(const CvgWish *wish, List *rows)
{
	for (int i = 0; i < wish->npeers; i++)
	{
		bool		known = false;

		foreach_ptr(CvgColumnText, row, rows)
			known |= strcmp(row[0], wish->peers[i].name) == 0;
		if (!known)
			return false;
	}
	return true;
}

/*
 * Return what the latest answers of the contacts say about the other nodes and their sequence
 * offsets.  "reserved" is the number that we have just asked for, or 0.
 */
static Survey
read_answers(CvgDb *db, List *contacts, int reserved)
{
	Survey		survey = {0};
	StringInfoData answers;
	List	   *rows;
	CvgWish    *hub = NULL;		/* our wish, if we join through an inbound peer */
	bool		knows_all;

	initStringInfo(&answers);
	foreach_ptr(CvgContact, contact, contacts)
	{
		if (cvg_is_source(contact->name))
			hub = cvg_wish();
		if (contact->answer != NULL)
			appendStringInfo(&answers, "%s%s", answers.len > 0 ? "," : "", contact->answer);
	}

	/* the source may not know the latest numbers, but the other inbound peers tell us theirs */
	if (hub != NULL && answers.len > 0)
		appendStringInfo(&answers, ",%s", cvg_own_view(db));
	rows = cvg_json_rows(holders_query, psprintf("[%s]", answers.data));
	knows_all = hub != NULL && knows_all_listed(hub, rows);
	survey.holders = palloc(sizeof(CvgShareHolder) * (list_length(rows) + 1));
	foreach_ptr(CvgColumnText, row, rows)
	{
		CvgShareHolder holder = {atoi(row[1]), row[3][0] == 't', row[4][0] == 't',
								 row[5][0] == 't', strcmp(row[0], db->node_name) < 0};
		char	   *item = knows_all ? cvg_wished_address(hub, row[0]) : NULL;
		char		role[NAMEDATALEN];

		holder.behind_us = item != NULL && cvg_conninfo_inbound_role(item, role);

		/* nobody joins through a branch, so it need not answer, and is no dealer */
		if (row[6][0] == 't')
			holder = (CvgShareHolder) {Max(holder.number, 0), true, false, holder.removed};
		if (strcmp(row[0], db->node_name) == 0)
		{
			if (row[6][0] == 't' && reserved == 0)
				survey.former = holder.number;
			if (hub == NULL || holder.number == reserved)
				continue;

			/* other inbound peers may have ids from our old number that the source lacks */
			holder.removed = true;
		}
		survey.holders[survey.n++] = holder;
		if (!holder.removed)
			survey.total = Max(survey.total, atoi(row[2]));
		if (!holder.removed && !holder.answered)
			survey.absent = list_append_unique(survey.absent, makeString(row[0]));
	}
	return survey;
}

/* Return the names of the members that have not answered, as a list for a message. */
static char *
absent_names(const Survey *survey)
{
	StringInfoData names;

	initStringInfo(&names);
	foreach_node(String, name, survey->absent)
		appendStringInfo(&names, "%s\"%s\"", names.len > 0 ? ", " : "", strVal(name));
	return names.data;
}

/* Raise the error that explains why no sequence offset could be reserved. */
pg_noreturn static void
report_no_share(const Survey *survey, CvgShareRange range)
{
	CvgShareRange usable = cvg_share_range_usable(range, survey->total);
	int			highest = usable.first - 1;

	for (int i = 0; i < survey->n; i++)
		highest = Max(highest, survey->holders[i].number);
	if (survey->absent == NIL && range.first != 0)
		ereport(ERROR,
				(errcode(ERRCODE_CONFIGURATION_LIMIT_EXCEEDED),
				 errmsg("all sequence offsets in the group's range %s are in use",
						cvg_share_range_to_text(range)),
				 errhint("Remove a node, or widen the range with converge.set_id_share_range() on "
						 "every member. Then try again.")));
	if (survey->absent == NIL)
		ereport(ERROR,
				(errcode(ERRCODE_CONFIGURATION_LIMIT_EXCEEDED),
				 errmsg("all %d sequence offsets of the group are in use", survey->total),
				 errhint("Remove a node, or stop all writes and call converge.own_sequences() on "
						 "every node with its number and a larger total.")));
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("could not determine a free sequence offset"),
			 errdetail("These nodes did not answer: %s.", absent_names(survey)),
			 errhint("Start them, or remove them with converge.forget_peer(). "
					 "If no node has joined through them since, pass a free offset, "
					 "such as id_share => %d.",
					 Min(highest + 1, usable.last))));
}

/*
 * Ask each contact that is up to reserve a number.  Returns false as soon as one refuses.  A node
 * that has a share already is moving, to a range that the contacts may not have yet.
 */
static bool
reserve_everywhere(CvgDb *db, List *contacts, int number, int total)
{
	char	   *fields = psprintf("{\"number\": %d, \"total\": %d, \"stamp\": " INT64_FORMAT
								  ", \"moving\": %s}", number, total, cvg_stamp_draw(db),
								  cvg_own_numbers().number != 0 ? "true" : "false");
	char	   *request = cvg_membership_request("reserve", db->node_name, fields);

	Assert(number >= 1);
	foreach_ptr(CvgContact, contact, contacts)
	{
		char	   *granted;

		if (contact->answer == NULL || !cvg_contact_ask(contact, request))
			continue;
		granted = cvg_json_get(contact->answer, "granted");
		if (granted == NULL || strcmp(granted, "true") != 0)
			return false;
	}
	return true;
}

/* Reserve a number in the group's range, and return it.  "wanted" is the user's choice, or 0. */
static int
reserve_number(CvgDb *db, List *contacts, Survey *survey, int wanted)
{
	int			total = survey->total;
	CvgShareRange range = cvg_share_range();
	CvgShareRange usable = cvg_share_range_usable(range, total);
	char	   *missed = "";	/* who was absent when we last found no number */

	if (wanted != 0 && !cvg_share_range_has(usable, wanted))
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("parameter \"id_share\" must be between %d and %d", usable.first,
						usable.last)));
	if (wanted != 0 && !reserve_everywhere(db, contacts, wanted, total))
		ereport(ERROR,
				(errcode(ERRCODE_DUPLICATE_OBJECT),
				 errmsg("sequence offset %d is already in use", wanted),
				 errhint("See converge.nodes on a member.")));
	if (wanted != 0)
		return wanted;

	/* each refusal tells of a number that is taken, or of a member that has gone away */
	for (int tries = 0; tries < total + list_length(contacts); tries++)
	{
		int			number = survey->former != 0 && cvg_share_range_has(usable, survey->former) &&
			cvg_share_is_safe(survey->holders, survey->n, usable, survey->former) ?
			survey->former : cvg_share_choose(survey->holders, survey->n, usable);
		bool		granted = number != 0 && reserve_everywhere(db, contacts, number, total);

		/*
		 * The answers are not of one moment.  A late one may name a node of unknown offset, which
		 * was admitted after its member had answered.  Asked again, that member says it is joining.
		 */
		if (number == 0)
		{
			if (strcmp(missed, absent_names(survey)) == 0 ||
				cvg_contacts_ask(contacts, cvg_gossip_request(db)) == 0)
				break;
			missed = absent_names(survey);
		}
		*survey = read_answers(db, contacts, number);

		/* safe: all members have answered, or the one that must grant this number to anybody */
		if (granted && survey->n > 0 &&
			cvg_share_is_safe(survey->holders, survey->n, usable, number))
			return number;
	}
	survey->total = total;
	report_no_share(survey, range);
}

/* Has this contact answered that it is still joining? */
static bool
is_joining(const CvgContact *contact)
{
	return cvg_trusted_sql("SELECT FROM jsonb_to_recordset($1::jsonb -> 'roster')"
						   " r (node_name text, state text)"
						   " WHERE node_name = $2 AND state = 'joining'",
						   "ss", contact->answer, contact->name) > 0;
}

/*
 * Store the range of sequence offsets that the members have reported, and raise an error if they
 * disagree.  A dump may have brought an old range or none, and the member that we join through may
 * not have the range yet.
 */
static void
take_range(List *contacts)
{
	CvgShareRange agreed = {0, 0};
	const char *told_by = NULL;

	foreach_ptr(CvgContact, contact, contacts)
	{
		CvgShareRange told = cvg_share_range_from_text(cvg_json_get(contact->answer,
																	"id_share_range"));

		if (told.first == 0 || is_joining(contact))
			continue;
		if (told_by != NULL && !cvg_share_range_equals(told, agreed))
			ereport(ERROR,
					(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
					 errmsg("nodes \"%s\" and \"%s\" have different ranges of sequence offsets",
							told_by,
							contact->name),
					 errhint("Call converge.set_id_share_range() with the same range on every "
							 "member. Then try again.")));
		agreed = told;
		told_by = contact->name;
	}
	if (told_by != NULL && !cvg_share_range_equals(agreed, cvg_share_range()))
		cvg_share_range_store(agreed);
}

/* Has a member answered?  A node that is joining may not know yet that the group has shares. */
static bool
member_has_answered(List *contacts)
{
	foreach_ptr(CvgContact, contact, contacts)
	{
		if (contact->answer != NULL && !is_joining(contact))
			return true;
	}
	return false;
}

/* Raise the error for a join in which no member could be asked for a sequence offset. */
pg_noreturn static void
report_no_answer(List *contacts)
{
	ErrorData  *first = contacts != NIL ? ((CvgContact *) linitial(contacts))->error : NULL;

	ereport(ERROR,
			(errcode(ERRCODE_SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION),
			 errmsg("could not request a sequence offset from any member"),
			 first == NULL ? 0 : errdetail("The first error was: %s%s%s", first->message,
										   first->detail != NULL ? ": " : ".",
										   first->detail != NULL ? first->detail : "")));
}

void
cvg_take_id_share(CvgDb *db, List *contacts, int wanted)
{
	Survey		survey;
	List	   *reached;
	int			total;
	int			number;

	Assert(IsTransactionState());
	if (cvg_own_numbers().number != 0)
		return;
	reached = cvg_contacts_reach(db, contacts);
	if (!member_has_answered(reached))
		report_no_answer(contacts);
	contacts = reached;
	survey = read_answers(db, contacts, 0);
	total = survey.total;
	if (total == 0)
		return;
	take_range(contacts);
	number = reserve_number(db, contacts, &survey, wanted);

	/* before we grant numbers to others, we must know which are taken */
	foreach_ptr(CvgContact, contact, contacts)
	{
		if (contact->answer != NULL)
			cvg_roster_merge(db, cvg_json_get(contact->answer, "roster"));
	}
	(void) cvg_trusted_sql("SELECT converge.own_sequences($1, $2)", "ii", number, total);
	ereport(NOTICE, (errmsg("this node has sequence offset %d of %d", number, total)));
}

void
cvg_take_or_begin_id_share(CvgDb *db, List *contacts, int total)
{
	List	   *reached = cvg_contacts_reach(db, contacts);
	Survey		survey = read_answers(db, reached, 0);
	int			number = 1;

	if (cvg_own_numbers().number != 0)
		return;
	if (reached == NIL)
		report_no_answer(contacts);

	/* numbers go by the order of the names, so that nodes can take theirs at the same time */
	for (const CvgShareHolder *h = survey.holders; h < survey.holders + survey.n; h++)
		number += h->precedes && !h->removed;
	if (survey.total == 0 && survey.absent == NIL && number <= total &&
		reserve_everywhere(db, reached, number, total))
		(void) cvg_trusted_sql("SELECT converge.own_sequences($1, $2)", "ii", number, total);
	else
		cvg_take_id_share(db, contacts, 0);
	if (cvg_own_numbers().number == 0)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("could not determine a free sequence offset"),
				 survey.absent != NIL ?
				 errdetail("These nodes did not answer: %s.", absent_names(&survey)) : 0,
				 errhint("All nodes must be up, and \"id_shares\" must be at least their "
						 "number.")));
}

/* Reserve a sequence offset at the nodes in converge.peers.  The argument is not used. */
static void
take_share_from_peers(void *arg)
{
	cvg_take_id_share(cvg_db(), cvg_contacts(), 0);
}

void
cvg_join_id_share(const char *args)
{
	ErrorData  *error;

	Assert(!IsTransactionOrTransactionBlock());
	cvg_step_begin();
	error = cvg_attempt(take_share_from_peers, NULL);
	cvg_rethrow_if_canceled(error);
	cvg_step_commit();
	if (error != NULL)
		ereport(WARNING,
				(errmsg("this node has no sequence offset, "
						"so its sequences can generate the same ids as other nodes"),
				 errdetail_internal("%s%s%s", error->message, error->detail != NULL ? ": " : ".",
									error->detail != NULL ? error->detail : ""),
				 errhint("Call converge.own_sequences() with a free number before writing on this "
						 "node.")));
}

/* ----------------------------------------------------------------
 *		A range of sequence offsets for an existing group
 * ----------------------------------------------------------------
 */

/* Raise an error unless all members have answered, and the range has a share for each. */
static void
check_range_fits(const Survey *survey, CvgShareRange range)
{
	int			nodes = 1;

	if (survey->absent != NIL)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot set a range of sequence offsets unless all members answer"),
				 errdetail("These nodes did not answer: %s.", absent_names(survey)),
				 errhint("Start them, or remove them with converge.forget_peer().")));
	for (const CvgShareHolder *h = survey->holders; h < survey->holders + survey->n; h++)
		nodes += h->confirmed && !h->removed && h->number > 0;
	if (nodes > range.last - range.first + 1)
		ereport(ERROR,
				(errcode(ERRCODE_CONFIGURATION_LIMIT_EXCEEDED),
				 errmsg("range %s has too few sequence offsets for the %d nodes of the group",
						cvg_share_range_to_text(range), nodes)));
}

/*
 * Ask all members about a new range.  Returns this node's sequence offset in it, which is reserved.
 */
static int
share_in_range(CvgDb *db, CvgOwnNumbers own, CvgShareRange range)
{
	List	   *contacts = cvg_contacts_reach(db, cvg_contacts());
	Survey		survey = read_answers(db, contacts, 0);
	int			number;

	/* if nobody has answered, the survey knows no members */
	if (contacts == NIL)
	{
		foreach_ptr(CvgColumnText, row,
					cvg_json_rows("SELECT node_name FROM converge.nodes"
								  " WHERE node_name <> $1 AND state <> 'left'", db->node_name))
			survey.absent = lappend(survey.absent, makeString(row[0]));
	}
	check_range_fits(&survey, range);
	if (cvg_share_range_has(range, own.number))
		return own.number;
	number = cvg_share_move_target(survey.holders, survey.n, range);
	Assert(number != 0);
	if (!reserve_everywhere(db, contacts, number, own.total))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_IN_USE),
				 errmsg("sequence offset %d is reserved for another node", number),
				 errhint("Wait until no node is joining, and try again.")));
	return number;
}

/*
 * converge.set_id_share_range(): store a range on this node, and move its sequence offset into it.
 */
CVG_FUNCTION(set_id_share_range)
{
	CvgShareRange range = cvg_share_range_from_text(PG_ARGISNULL(0) ? NULL :
													text_to_cstring(PG_GETARG_TEXT_PP(0)));
	CvgDb	   *db = cvg_db();
	CvgOwnNumbers own = cvg_own_numbers();
	int			number = own.number;

	PreventCommandIfReadOnly("converge.set_id_share_range()");
	if (range.first != 0)
	{
		cvg_check_takes_writes(db);
		if (range.last > own.total)
			ereport(ERROR,
					(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
					 own.total == 0 ? errmsg("this node has no sequence offset") :
					 errmsg("range %s goes beyond the %d sequence offsets of this node",
							cvg_share_range_to_text(range), own.total),
					 errhint("Call converge.own_sequences() on every node first, with a total of "
							 "at least %d.", range.last)));
		number = share_in_range(db, own, range);
	}
	cvg_share_range_store(range);

	/* have the new range and share recorded in converge.sequence_marks */
	cvg_mark_range();
	if (number != own.number)
		(void) cvg_trusted_sql("SELECT converge.own_sequences($1, $2)", "ii", number, own.total);
	PG_RETURN_INT32(number);
}

/* converge.id_share_range(): the range of the group, and the number of sequence offsets. */
CVG_FUNCTION(id_share_range)
{
	CvgShareRange range = cvg_share_range();
	int			total = cvg_own_numbers().total;

	return cvg_return_row(fcinfo, cvg_col_if(range.first != 0, Int32GetDatum(range.first)),
						  cvg_col_if(range.first != 0, Int32GetDatum(range.last)),
						  cvg_col_if(total != 0, Int32GetDatum(total)));
}
