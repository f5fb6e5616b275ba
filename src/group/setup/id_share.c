/*-------------------------------------------------------------------------
 *
 * id_share.c
 *	  Getting an id share that no other node has.  core/members/id_shares.h has the rules.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/members/id_shares.h"
#include "group/members/membership_calls.h"
#include "group/setup/setup.h"
#include "node/catalog/node.h"
#include "node/catalog/roster.h"
#include "node/catalog/sql.h"
#include "node/catalog/try_catch.h"
#include "node/guc.h"
#include "node/shmem/stamps.h"
#include "storage/log/attach.h"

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
"   s.confirmed IS TRUE, k.removed IS TRUE"
" FROM said s FULL JOIN known k USING (node_name)"
" WHERE s.number IS NOT NULL OR k.node_name IS NOT NULL ORDER BY 1";

/* What the latest answers say about the other nodes. */
typedef struct Survey
{
	int			n;
	CvgShareHolder *holders;
	int			total;			/* 0 if no node has a share */
	List	   *absent;			/* names of members that have not answered */
} Survey;

static Survey
read_answers(CvgDb *db, List *contacts)
{
	Survey		survey = {0};
	StringInfoData answers;
	List	   *rows;

	initStringInfo(&answers);
	foreach_ptr(CvgContact, contact, contacts)
	{
		if (contact->answer != NULL)
			appendStringInfo(&answers, "%s%s", answers.len > 0 ? "," : "", contact->answer);
	}
	rows = cvg_json_rows(holders_query, psprintf("[%s]", answers.data));
	survey.holders = palloc(sizeof(CvgShareHolder) * (list_length(rows) + 1));
	foreach_ptr(CvgTextColumn, row, rows)
	{
		CvgShareHolder holder = {atoi(row[1]), row[3][0] == 't', row[4][0] == 't',
								 row[5][0] == 't'};

		if (strcmp(row[0], db->node_name) == 0)
			continue;
		survey.holders[survey.n++] = holder;
		if (!holder.removed)
			survey.total = Max(survey.total, atoi(row[2]));
		if (!holder.removed && !holder.answered)
			survey.absent = list_append_unique(survey.absent, makeString(row[0]));
	}
	return survey;
}

pg_noreturn static void
report_no_share(const Survey *survey)
{
	StringInfoData names;
	int			highest = 0;

	for (int i = 0; i < survey->n; i++)
		highest = Max(highest, survey->holders[i].number);
	initStringInfo(&names);
	foreach_node(String, name, survey->absent)
		appendStringInfo(&names, "%s\"%s\"", names.len > 0 ? ", " : "", strVal(name));
	if (survey->absent == NIL)
		ereport(ERROR,
				(errcode(ERRCODE_CONFIGURATION_LIMIT_EXCEEDED),
				 errmsg("all %d id shares of the group are in use", survey->total),
				 errhint("Remove a node, or stop all writes and call converge.own_sequences() on "
						 "every node with its number and a larger total.")));
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("could not determine a free id share"),
			 errdetail("These nodes did not answer: %s.", names.data),
			 errhint("Start them, or remove them with converge.forget_peer(). "
					 "If no node has joined through them since, pass a free share, "
					 "such as id_share => %d.",
					 Min(highest + 1, survey->total))));
}

/* Ask each contact that is up to reserve a number.  Returns false as soon as one refuses. */
static bool
reserve_everywhere(CvgDb *db, List *contacts, int number, int total)
{
	char	   *fields = psprintf("{\"number\": %d, \"total\": %d, \"stamp\": " INT64_FORMAT "}",
								  number, total, cvg_stamp_draw(db));
	char	   *request = cvg_membership_request("reserve", db->node_name, fields);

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

/* Reserve a number, and return it. */
static int
reserve_number(CvgDb *db, List *contacts, Survey *survey, int wanted)
{
	int			total = survey->total;

	if (wanted != 0 && (wanted < 1 || wanted > total))
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("parameter \"id_share\" must be between 1 and %d", total)));
	if (wanted != 0 && !reserve_everywhere(db, contacts, wanted, total))
		ereport(ERROR,
				(errcode(ERRCODE_DUPLICATE_OBJECT),
				 errmsg("id share %d is already in use", wanted),
				 errhint("See converge.nodes on a member.")));
	if (wanted != 0)
		return wanted;

	/* each refusal tells of a number that is taken, or of a member that has gone away */
	for (int tries = 0; tries < total + list_length(contacts); tries++)
	{
		int			number = cvg_share_choose(survey->holders, survey->n, total);
		bool		granted = number != 0 && reserve_everywhere(db, contacts, number, total);

		if (number == 0)
			break;
		*survey = read_answers(db, contacts);
		if (granted && survey->n > 0 && cvg_share_is_safe(survey->holders, survey->n, number))
			return number;
	}
	survey->total = total;
	report_no_share(survey);
}

/* A node that is joining may not know yet that the group has shares. */
static bool
member_has_answered(List *contacts)
{
	foreach_ptr(CvgContact, contact, contacts)
	{
		if (contact->answer != NULL &&
			cvg_trusted_sql("SELECT FROM jsonb_to_recordset($1::jsonb -> 'roster')"
							" r (node_name text, state text)"
							" WHERE node_name = $2 AND state = 'joining'",
							"ss", contact->answer, contact->name) == 0)
			return true;
	}
	return false;
}

pg_noreturn static void
report_no_answer(List *contacts)
{
	ErrorData  *first = contacts != NIL ? ((CvgContact *) linitial(contacts))->error : NULL;

	ereport(ERROR,
			(errcode(ERRCODE_SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION),
			 errmsg("could not request an id share from any member"),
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

	if (cvg_own_numbers().number != 0)
		return;
	reached = cvg_contacts_reach(db, contacts);
	if (!member_has_answered(reached))
		report_no_answer(contacts);
	contacts = reached;
	survey = read_answers(db, contacts);
	total = survey.total;
	if (total == 0)
		return;
	number = reserve_number(db, contacts, &survey, wanted);

	/* before we deal numbers ourselves, we must know which are taken */
	foreach_ptr(CvgContact, contact, contacts)
	{
		if (contact->answer != NULL)
			cvg_roster_merge(db, cvg_json_get(contact->answer, "roster"));
	}
	(void) cvg_trusted_sql("SELECT converge.own_sequences($1, $2)", "ii", number, total);
	ereport(NOTICE, (errmsg("this node has id share %d of %d", number, total)));
}

/* A CvgAttemptFn. */
static void
take_share_from_peers(void *arg)
{
	cvg_take_id_share(cvg_db(), cvg_contacts(), 0);
}

/* join() has always worked without a share, so a failure is only a warning. */
void
cvg_join_id_share(const char *args)
{
	ErrorData  *error;

	cvg_step_begin();
	error = cvg_attempt(take_share_from_peers, NULL);
	cvg_attempt_obey(error);
	cvg_step_commit();
	if (error != NULL)
		ereport(WARNING,
				(errmsg("this node has no id share, so its sequences can generate the same ids as "
						"other nodes"),
				 errdetail_internal("%s%s%s", error->message, error->detail != NULL ? ": " : ".",
									error->detail != NULL ? error->detail : ""),
				 errhint("Call converge.own_sequences() with a free number before writing on this "
						 "node.")));
}
