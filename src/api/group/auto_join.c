/*-------------------------------------------------------------------------
 *
 * auto_join.c
 *	  What the findings about converge.auto_join need to know.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_authid.h"
#include "funcapi.h"
#include "group/setup/setup.h"
#include "node/backend/result_rows.h"
#include "node/catalog/node.h"
#include "node/catalog/roster.h"
#include "node/guc.h"
#include "node/peer/join_options.h"
#include "node/shmem/auto_join_state.h"
#include "node/sql/config_problems.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "utils/acl.h"

/*
 * converge_internal.auto_join_wish(): if converge.auto_join concerns this database, return the node
 * name and the names of the peers in the server's configuration, and why the latest attempt has
 * failed, if it has.
 */
CVG_FUNCTION(auto_join_wish)
{
	CvgWish    *wish = cvg_wish();
	CvgNames	listed = {0};
	CvgJoinStatus *status;

	InitMaterializedSRF(fcinfo, 0);
	if (wish == NULL)
		return (Datum) 0;
	for (int i = 0; i < wish->npeers; i++)
		cvg_names_add(&listed, wish->peers[i].name);
	status = cvg_join_status();
	cvg_put_row(fcinfo, cvg_col_text(wish->name), cvg_col_names(&listed),
				cvg_col_text(status->cause[0] == '\0' ? NULL :
							 !has_privs_of_role(GetUserId(), ROLE_PG_READ_ALL_STATS) ?
							 status->finding : psprintf("%s. %s", status->finding, status->cause)));
	return (Datum) 0;
}

/* converge_internal.rival_callers(): the members of other groups that claim this node's name. */
CVG_FUNCTION(rival_callers)
{
	InitMaterializedSRF(fcinfo, 0);
	foreach_ptr(CvgCaller, caller, cvg_callers())
	{
		if (caller->rivalry != 0)
			cvg_put_row(fcinfo, cvg_col_text(caller->name), cvg_col_bool(caller->rivalry < 0));
	}
	return (Datum) 0;
}

/* converge_internal.config_problems(): the rejected and misspelled lines of the configuration. */
CVG_FUNCTION(config_problems)
{
	InitMaterializedSRF(fcinfo, 0);
	foreach_ptr(CvgConfigProblem, p, cvg_config_problems())
		cvg_put_row(fcinfo, cvg_col_text(p->name), cvg_col_text(p->finding), cvg_col_text(p->hint));
	return (Datum) 0;
}

/* Store cvg_unmet_names() for the options in the List "arg".  Fails if a list is malformed. */
static void
find_unmet_names(void *arg)
{
	CvgJoinOptions options = cvg_join_options();

	if (options.schemas != NULL || options.exclude != NULL)
		*(List **) arg = cvg_unmet_names(
			cvg_trusted_text("SELECT jsonb_strip_nulls(jsonb_build_object('schemas', $1,"
							 " 'exclude', $2))", "ss", options.schemas, options.exclude));
}

/* Return phrases (char *) for the options that do not hold on this node, which has data. */
static List *
list_unmet(void)
{
	CvgJoinOptions options = cvg_join_options();
	CvgOwnNumbers own = cvg_own_numbers();
	List	   *phrases = NIL;
	ErrorData  *error = cvg_attempt(find_unmet_names, &phrases);

	cvg_rethrow_if_canceled(error);
	if (error != NULL)
		phrases = list_make1(psprintf("a list of names has no effect: %s", error->message));
	if (options.witness)
		phrases = lappend(phrases, "option witness has no effect: this node has data");
	if (options.id_shares != 0 && options.id_shares != own.total)
		phrases = lappend(phrases, psprintf("option id_shares has no effect: the group has %d "
											"sequence offsets", own.total));
	if (options.id_share != 0 && options.id_share != own.number)
		phrases = lappend(phrases, psprintf("option id_share has no effect: this node has "
											"sequence offset %d", own.number));
	return phrases;
}

/* converge_internal.unmet_options(): the parts of converge.auto_join_options that do not hold. */
CVG_FUNCTION(unmet_options)
{
	InitMaterializedSRF(fcinfo, MAT_SRF_USE_EXPECTED_DESC);
	if (cvg_own_state() != CVG_NODE_ACTIVE || (cvg_auto_join && cvg_wish() == NULL))
		return (Datum) 0;
	foreach_ptr(char, phrase, list_unmet())
		cvg_put_row(fcinfo, cvg_col_text(phrase));
	return (Datum) 0;
}
