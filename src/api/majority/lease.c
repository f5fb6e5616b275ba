/*-------------------------------------------------------------------------
 *
 * lease.c
 *	  SQL functions for leases and voters.
 *
 * A *lease* is a named lock with a time limit, which one node of the group holds.  A majority of
 * the *voters*, a chosen set of nodes, grants it.  Each function here fills in a CvgQuestion and
 * passes it to cvg_question() (replication/session/vote_request.h), which waits for the result.
 * The leases that this node holds are also in shared memory, where they can be checked without a
 * round trip.  Such a CvgTenure has the lease's number, and its end by cvg_boot_clock(), a clock
 * that cannot be set.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_type.h"
#include "funcapi.h"
#include "group/majority/listing.h"
#include "leader/leader.h"
#include "node/backend/result_rows.h"
#include "node/backend/wait_event.h"
#include "node/catalog/versions.h"
#include "node/guc.h"
#include "node/shmem/lead.h"
#include "node/shmem/manager_state.h"
#include "node/sql/sql.h"
#include "replication/session/vote_request.h"
#include "storage/log/attach.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/timestamp.h"

#define CHANGE_US		INT64CONST(10000000)	/* minimum timeout for a change of voters */
#define LOOK_AGAIN_MS	10

/*
 * Return the voters and their leases, as a majority reports them.  ERROR if no majority answers, or
 * no voters are set.
 */
static const CvgAsk *
list_votes_or_error(CvgDb *db)
{
	char	   *problem;
	const CvgAsk *found = cvg_list_votes(db, &problem);

	if (found == NULL)
		cvg_report_no_majority(problem);
	if (found->result == CVG_ASK_NO_VOTERS)
		cvg_report_no_voters();
	return found;
}

/* ----------------------------------------------------------------
 *		Leases
 * ----------------------------------------------------------------
 */

/* Is this the name of a lease that serves the leader, and not the users? */
static bool
is_reserved(const char *name)
{
	return strncmp(name, CVG_LEADER_LEASE, strlen(CVG_LEADER_LEASE)) == 0;
}

/* Return the first argument of the SQL function as the name of a lease; ERROR if it is invalid. */
static char *
lease_name_argument(FunctionCallInfo fcinfo)
{
	char	   *name = text_to_cstring(PG_GETARG_TEXT_PP(0));

	if (name[0] == '\0' || strlen(name) > CVG_MAX_REPLICA_ID || is_reserved(name))
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("invalid lease name: \"%s\"", name),
				 is_reserved(name) ? errdetail("That name is reserved.") :
				 errdetail("A lease name must be 1 to %d bytes long.", CVG_MAX_REPLICA_ID)));
	return name;
}

/*
 * Put a question about the named lease to the voters, and wait up to converge.consistency_timeout
 * for the result, which is stored in *question.  ERROR if no majority answers, or no voters are
 * set.
 */
static void
ask_about_lease(CvgDb *db, CvgQuestion *question, const char *name)
{
	Assert(question->wish == CVG_ASK_LEASE || question->wish == CVG_ASK_END);
	strlcpy(question->name, name, sizeof(question->name));
	question->patience = cvg_consistency_timeout_ms * INT64CONST(1000);
	cvg_question(db, question);
	if (question->result == CVG_ASK_NO_VOTERS)
		cvg_report_no_voters();
	if (question->result == CVG_ASK_UNDECIDED)
		cvg_report_no_majority(question->problem);
}

/*
 * converge.lease(name, duration): acquire or renew a lease.  Returns false if another node holds
 * it.
 */
CVG_FUNCTION(lease)
{
	char	   *name = lease_name_argument(fcinfo);
	CvgQuestion question = {.wish = CVG_ASK_LEASE,
							.length = cvg_interval_us(PG_GETARG_INTERVAL_P(1))};
	CvgDb	   *db;
	CvgTenure	held;

	if (question.length < USECS_PER_SEC || question.length > USECS_PER_DAY)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("lease duration must be between one second and one day"),
				 errhint("To hold a lease for longer, call converge.lease() again before it "
						 "expires.")));
	cvg_job_takers_trust_session();
	db = cvg_db();
	held = cvg_own_lease(name);

	/* renewing is not worth a round trip while more than half of the duration is left */
	if (held.until - cvg_boot_clock() > question.length / 2)
		PG_RETURN_BOOL(true);

	/* make sure of a slot in shared memory; the result CVG_ASK_TAKEN means that we got the lease */
	cvg_own_lease_reserve(name);
	do
	{
		ask_about_lease(db, &question, name);
		held = cvg_own_lease(name);
		/* the lease may have expired before the answer arrived */
	} while (question.result == CVG_ASK_TAKEN && !cvg_tenure_lasts(&held, cvg_boot_clock()));
	PG_RETURN_BOOL(question.result == CVG_ASK_TAKEN);
}

/*
 * converge.fence(name): return the fencing token of a lease, a number that increases with each
 * holder.  ERROR unless this node holds the lease.
 */
CVG_FUNCTION(fence)
{
	char	   *name = lease_name_argument(fcinfo);
	CvgTenure	held;

	(void) cvg_db();
	cvg_job_takers_trust_session();
	held = cvg_own_lease(name);
	if (!cvg_tenure_lasts(&held, cvg_boot_clock()))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("this node does not hold lease \"%s\"", name),
				 held.number > 0 ? errdetail("The lease has expired or was revoked.") : 0));
	PG_RETURN_INT64(held.number);
}

/* converge.end_lease(name): release a lease.  Returns false if this node does not hold it. */
CVG_FUNCTION(end_lease)
{
	char	   *name = lease_name_argument(fcinfo);
	CvgQuestion question = {.wish = CVG_ASK_END, .only_mine = true};
	CvgDb	   *db = cvg_db();
	CvgTenure	held = cvg_own_lease(name);

	if (!cvg_tenure_lasts(&held, cvg_boot_clock()))
		PG_RETURN_BOOL(false);
	cvg_own_lease_drop(name, held.number);	/* even if the voters cannot be told */
	ask_about_lease(db, &question, name);
	PG_RETURN_BOOL(true);
}

/*
 * converge.revoke_lease(name): end a lease, whoever holds it.  Returns the name of that node, or
 * null if there is none.
 */
CVG_FUNCTION(revoke_lease)
{
	char	   *name = lease_name_argument(fcinfo);
	CvgQuestion question = {.wish = CVG_ASK_END};

	ask_about_lease(cvg_db(), &question, name);
	if (question.lease.holder.node_name[0] != '\0')
		PG_RETURN_TEXT_P(cstring_to_text(question.lease.holder.node_name));
	ereport(WARNING,
			(errcode(ERRCODE_UNDEFINED_OBJECT),
			 errmsg("no node holds lease \"%s\"", name),
			 errhint("See converge.leases() for the current leases.")));
	PG_RETURN_NULL();
}

/*
 * converge.leases(): list the leases that are held, each with the longest time that it may still
 * last.
 */
CVG_FUNCTION(leases)
{
	const CvgAsk *found = list_votes_or_error(cvg_db());

	InitMaterializedSRF(fcinfo, 0);
	for (int i = 0; i < found->nlisted; i++)
	{
		const CvgListed *item = &found->listed[i];
		Interval	left = {0};
		CvgLease	lease;

		/* "age" is how long ago a voter accepted the value; the name has a one-byte prefix */
		if (cvg_lease_decode(item->agreed.value, &lease) != CVG_OK ||
			cvg_lease_is_free(&lease, item->agreed.age, "") || is_reserved(item->name + 1))
			continue;
		left.time = Max(lease.length - item->agreed.age, 0);
		cvg_put_row(fcinfo, cvg_col_text(item->name + 1), cvg_col_text(lease.holder.node_name),
					cvg_col_int8(lease.number), cvg_col(IntervalPGetDatum(&left)));
	}
	return (Datum) 0;
}

/* ----------------------------------------------------------------
 *		Voters
 * ----------------------------------------------------------------
 */

/* Wait until the manager knows the members, also after a forget_peer() that has just committed. */
static void
await_current_members(CvgDb *db)
{
	uint32		orders = cvg_orders_given(db);
	int64		deadline = cvg_boot_clock() + CHANGE_US;

	cvg_await_members(db);
	while (cvg_orders_are_pending(db, orders) && cvg_boot_clock() < deadline)
		(void) cvg_wait_latch(LOOK_AGAIN_MS, CVG_WAIT_ATTACH);
}

/*
 * Copy the distinct node names of an array to question->voters.  ERROR if one is not a member, or
 * if there are none or too many.
 */
static void
read_voter_names(ArrayType *array, CvgDb *db, CvgQuestion *question)
{
	CvgElectorate members;
	Datum	   *names;
	bool	   *nulls;
	int			n;

	await_current_members(db);
	cvg_all_members(db, &members);
	deconstruct_array(array, TEXTOID, -1, false, TYPALIGN_INT, &names, &nulls, &n);
	for (int i = 0; i < n; i++)
	{
		const char *name = nulls[i] ? "" : TextDatumGetCString(names[i]);
		bool		again = false;

		if (cvg_electorate_find(&members, name) == NULL)
			ereport(ERROR,
					(errcode(ERRCODE_UNDEFINED_OBJECT),
					 errmsg("node \"%s\" is not a known member of the group", name),
					 errhint("Voters must be nodes of the group, as in {paris,london,tokyo}.")));
		for (int k = 0; k < question->nvoters; k++)
			again |= strcmp(question->voters[k], name) == 0;
		if (again)
			continue;
		if (question->nvoters == CVG_MAX_VOTERS)
			ereport(ERROR,
					(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
					 errmsg("cannot have more than %d voters", CVG_MAX_VOTERS),
					 errdetail("Every decision requires an answer from a majority of the "
							   "voters.")));
		strlcpy(question->voters[question->nvoters++], name, CVG_NAME_LEN);
	}
	if (question->nvoters == 0)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("list of voters must not be empty")));
}

/* converge.set_voters(nodes): replace the set of voters. */
CVG_FUNCTION(set_voters)
{
	CvgDb	   *db = cvg_db();
	CvgQuestion question = {.wish = CVG_ASK_VOTERS};

	read_voter_names(PG_GETARG_ARRAYTYPE_P(0), db, &question);
	question.patience = Max(CHANGE_US, cvg_consistency_timeout_ms * INT64CONST(1000));
	cvg_question(db, &question);
	if (question.result != CVG_ASK_CHANGED)
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("could not change the voters"),
				 errdetail("Setting the first voters requires all nodes of the group; "
						   "changing them requires a majority of both the old and the new voters. "
						   "%s",
						   question.problem),
				 errhint("Try again when these nodes are reachable.")));
	PG_RETURN_VOID();
}

/* converge.voters(): list the voters, as a majority of them reports it. */
CVG_FUNCTION(voters)
{
	const CvgElectorate *e = &list_votes_or_error(cvg_db())->electorate;

	InitMaterializedSRF(fcinfo, MAT_SRF_USE_EXPECTED_DESC);
	for (int i = 0; i < e->n; i++)
		cvg_put_row(fcinfo, cvg_col_text(e->electors[i].node_name));
	return (Datum) 0;
}
