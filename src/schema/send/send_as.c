/*-------------------------------------------------------------------------
 *
 * send_as.c
 *	  Sending a generated DDL command in the name of another role, without running it here.
 *
 * Some statements cannot be sent to the other nodes themselves: a superuser's GRANT
 * (admin_commands.c), or a REINDEX that makes an index valid (maintenance.c).  An ordinary role's
 * command can have the same effect there.  That command is checked as that role, and is not run
 * here.  Other nodes run it like any command of the role, so it needs no additional trust.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/sql/try_catch.h"
#include "schema/run/rights.h"
#include "schema/send/command_objects.h"
#include "schema/send/own_steps.h"
#include "schema/send/send_as.h"
#include "schema/send/send_call.h"
#include "schema/send/touches.h"
#include "utils/acl.h"
#include "utils/builtins.h"

/* The argument of send_as_role(). */
typedef struct SendRequest
{
	Oid			role;
	const char *text;
	CvgEffects	effects;		/* the objects that the command will create */
	CvgUnsent	unsent;			/* the result; its "why" is NULL if the command was sent */
} SendRequest;

void
cvg_report_local(const char *why, const char *hint)
{
	ereport(NOTICE,
			(errmsg("command was run on this node only"),
			 errdetail("%s", why),
			 hint != NULL ? errhint("%s", hint) : 0));
}

void
cvg_refuse_command(const char *detail, const char *hint)
{
	const char *grant = "";

	if (pg_parameter_aclcheck("converge.replicate_ddl", GetUserId(), ACL_SET) != ACLCHECK_OK)
		grant = psprintf(" For that, a superuser has to run GRANT SET ON PARAMETER "
						 "converge.replicate_ddl TO %s on each node.",
						 quote_identifier(GetUserNameFromId(GetUserId(), false)));
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("cannot replicate this command"),
			 errdetail("%s", detail),
			 errhint("%s%sTo run it on each node yourself, set converge.replicate_ddl to off and "
					 "use plain SQL.%s",
					 hint != NULL ? hint : "", hint != NULL ? " " : "", grant)));
}

/* Returns why some node would not run the current role's statement; its "why" is NULL if all do. */
static CvgUnsent
find_obstacle(Node *stmt, List *targets, const CvgEffects *effects)
{
	List	   *needs = list_concat(cvg_statement_sources(stmt), targets);
	CvgUnsent	unsent = {0};

	/* other nodes would have to run it as a superuser, and that is not allowed */
	if (cvg_command_is_barred(stmt))
		return (CvgUnsent) {CVG_NO_CONSENT, cvg_superuser_hint()};
	needs = list_concat(needs, cvg_effects_needs(effects, NIL));

	/* ask the peers about the objects that it needs; only one that is certainly missing counts */
	foreach_ptr(CvgSought, doubt, cvg_objects_in_doubt(needs, true))
	{
		if (cvg_is_lacking(doubt))
			return (CvgUnsent) {cvg_describe_lack(doubt), "Create it on that node first."};
	}
	unsent.why = cvg_peers_objection(cvg_command_runs_as_owner(stmt), &unsent.hint);
	if (unsent.why == NULL)
		unsent.why = cvg_owner_objection(stmt, targets, &unsent.hint);
	return unsent;
}

/*
 * In a subtransaction (cvg_attempt()), examine the command as its role, and send it if all nodes
 * will run it.  Raises an error if the role may not even look up the objects that the command
 * names.
 */
static void
send_as_role(void *arg)
{
	SendRequest *s = arg;
	Node	   *stmt = cvg_command_parse(s->text)->stmt;
	Oid			user;
	int			security;
	List	   *targets;
	bool		named;

	/* after an error, the rollback of our subtransaction restores the role */
	GetUserIdAndSecContext(&user, &security);
	SetUserIdAndSecContext(s->role, security | SECURITY_LOCAL_USERID_CHANGE);
	targets = cvg_statement_targets(stmt, &named);
	s->unsent = find_obstacle(stmt, targets, &s->effects);
	if (s->unsent.why == NULL)
	{
		List	   *touches = cvg_touches_before(stmt, targets);

		/* send it, and list what it affects in the record of this transaction (own_steps.c) */
		cvg_step_touched(cvg_send_text(s->text, s->role, CVG_NEW_TABLE_UNSAID),
						 cvg_touches_after(touches, stmt, targets, &s->effects));

		/* record that its new objects are on all nodes */
		cvg_effects_share(&s->effects, stmt);
	}
	SetUserIdAndSecContext(user, security);
}

CvgUnsent *
cvg_send_as(Oid role, const char *text, List *created)
{
	SendRequest *s = palloc_object(SendRequest);
	ErrorData  *error;

	Assert(IsTransactionState());
	*s = (SendRequest) {role, text, {CurrentMemoryContext, created}};
	error = cvg_attempt(send_as_role, s);
	cvg_rethrow_if_canceled(error);
	if (error != NULL)
		s->unsent = (CvgUnsent) {psprintf("It would fail as role \"%s\": %s.",
										  GetUserNameFromId(role, false), error->message)};
	return s->unsent.why != NULL ? &s->unsent : NULL;
}
