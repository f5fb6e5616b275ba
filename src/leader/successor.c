/*-------------------------------------------------------------------------
 *
 * successor.c
 *	  What the next leader does during a switchover.
 *
 * The old leader asks for all of this through converge.lead() (answers.c).  leader.h describes the
 * exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "group/setup/clients.h"
#include "group/worker/readiness.h"
#include "leader/leader.h"
#include "node/sql/sql.h"
#include "schema/ids/sequence.h"
#include "utils/builtins.h"
#include "utils/json.h"

#define LOOK_MS			2

/* How long a node may take to begin serving, apart from waiting for a lease to end. */
#define BEGIN_MS		10000

/*
 * Is a Boolean setting on in new sessions of a role?  With NULL for the role, only the values for
 * the server and the database count.
 */
static bool
is_on_by_default(const char *setting, const char *role)
{
	char	   *value = cvg_trusted_text(
		"SELECT coalesce((SELECT split_part(c, '=', 2) FROM pg_db_role_setting, unnest(setconfig) c"
		"     WHERE setdatabase IN (0, $3) AND lower(split_part(c, '=', 1)) = $1"
		"       AND setrole IN (0, (SELECT oid FROM pg_roles WHERE rolname = $2))"
		"     ORDER BY setrole DESC, setdatabase DESC LIMIT 1),"
		"   (SELECT setting FROM pg_settings WHERE name = $1 AND source = 'command line'),"
		"   (SELECT setting FROM pg_file_settings WHERE lower(name) = $1 AND applied))",
		"sso", setting, role, MyDatabaseId);
	bool		is_on;

	return value != NULL && parse_bool(value, &is_on) && is_on;
}

/* Return a sentence on why the sessions of these roles could not go on here, or NULL. */
static char *
role_problem(CvgDb *db, const char *roles)
{
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT key, value::bool, coalesce(rolcanlogin"
								 "   AND coalesce(rolvaliduntil > now(), true)"
								 "   AND has_database_privilege(r.oid, $2, 'CONNECT'), false)"
								 " FROM jsonb_each_text($1::jsonb)"
								 " LEFT JOIN pg_roles r ON rolname = key ORDER BY key",
								 "so", roles, MyDatabaseId))
	{
		if (row[2][0] != 't')
			return psprintf("Role \"%s\" has a session at the leader, and cannot log in on node "
							"\"%s\".", row[0], db->node_name);
		if (row[1][0] == 't' && !is_on_by_default(CVG_REQUIRE_LEADER, row[0]))
			return psprintf("Role \"%s\" has converge.require_leader on at the leader, but not on "
							"node \"%s\".", row[0], db->node_name);
	}
	return NULL;
}

char *
cvg_successor_problem(CvgDb *db, const char *roles, bool has_failover)
{
	char	   *problem = cvg_candidate_problem(db, db->node_name);
	CvgLeadFacts facts;

	if (problem != NULL)
		return problem;
	(void) cvg_lead_refresh(db, true, &facts);
	if (!facts.is_fit || !cvg_node_is_ready(db, CVG_READY_LAG_US))
		return psprintf("Node \"%s\" is not ready.", db->node_name);
	if (is_on_by_default("default_transaction_read_only", NULL))
		return psprintf("Node \"%s\" has default_transaction_read_only on.", db->node_name);
	problem = role_problem(db, roles);
	if (problem != NULL || !has_failover)
		return problem;
	(void) cvg_keeper_wake(db);
	return cvg_majority_problem(db);
}

char *
cvg_sequence_positions(void)
{
	StringInfoData json;

	initStringInfo(&json);
	foreach_ptr(CvgSequence, seq, cvg_sequences())
	{
		int64		next = seq->cycles ? CVG_ID_EXHAUSTED : cvg_sequence_next(seq, NULL);

		/* one that has never moved has nothing to be passed, and one at its end cannot be */
		if (next == CVG_ID_EXHAUSTED || next == cvg_id_next(&seq->share, seq->start))
			continue;
		appendStringInfoString(&json, json.len > 0 ? ", " : "");
		escape_json(&json, cvg_qualified_name(seq->relid));
		appendStringInfo(&json, ": " INT64_FORMAT, next);
	}
	return psprintf("{%s}", json.data);
}

void
cvg_sequences_pass(const char *positions)
{
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT s::oid, value::int8"
								 " FROM jsonb_each_text($1::jsonb), to_regclass(key) s"
								 " WHERE s IS NOT NULL", "s", positions))
	{
		CvgSequence *seq = cvg_sequence(atooid(row[0]));

		if (seq != NULL && !seq->cycles)
			(void) cvg_sequence_move(seq, pg_strtoint64(row[1]));
	}
}

char *
cvg_await_serving(CvgDb *db, const CvgAppointment *ours)
{
	int64		began = cvg_boot_clock();
	pg_atomic_uint64 *reign = &cvg_db_lead_unlocked(db)->reign;
	uint64		first_reign = pg_atomic_read_u64(reign);

	for (;;)
	{
		CvgLeadFacts facts;
		CvgLeadVerdict verdict = cvg_lead_settle(db, &facts);

		/* the manager would notice the appointment too, but it may be busy */
		if (verdict != CVG_LEAD_SERVES && verdict != CVG_LEAD_NO_LEASE)
			verdict = cvg_lead_refresh(db, true, &facts);
		if (verdict == CVG_LEAD_NO_LEASE)
			(void) cvg_keeper_wake(db);
		if (verdict == CVG_LEAD_OTHER && cvg_appointment_compare(cvg_lead_latest(&facts), ours) > 0)
			return pg_atomic_read_u64(reign) != first_reign ? NULL :
				cvg_lead_reason(verdict, &facts);
		if (verdict == CVG_LEAD_SERVES ||
			cvg_has_passed(began, cvg_boot_clock(), BEGIN_MS + facts.applied.lease / 1000))
			return cvg_lead_reason(verdict, &facts);
		(void) cvg_wait_latch(cvg_has_passed(began, cvg_boot_clock(), 1000) ? 25 * LOOK_MS :
																			  LOOK_MS,
							  CVG_WAIT_LEADER);
	}
}
