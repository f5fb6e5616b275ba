/*-------------------------------------------------------------------------
 *
 * unique.c
 *	  Keeping values unique across nodes: by a majority, with unique_everywhere(), or by allowing
 *	  writes on one node only, with only_at().
 *
 * An ordinary unique index sees only the rows of its own node, so two nodes can insert the same
 * value at the same time.  For a *guarded* index, a transaction must first get the value from a
 * majority of the *voters*, a chosen set of nodes.  Such indexes are listed in the replicated table
 * converge.guards.  This file only turns that on and off; group/majority/ has the voting.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/index.h"
#include "commands/trigger.h"
#include "group/majority/vote.h"
#include "node/backend/errors.h"
#include "node/catalog/votes.h"
#include "node/guc.h"
#include "replication/session/vote_request.h"
#include "storage/log/attach.h"
#include "storage/log/identity.h"
#include "storage/quarantine/guarded.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "utils/builtins.h"
#include "utils/datum.h"

/* How long unique_everywhere() waits for all members to guard the index. */
#define GUARD_TIMEOUT_US	INT64CONST(20000000)

/*
 * converge.unique_everywhere(index): make all members guard a unique index.  ERROR unless all have
 * confirmed that.
 */
CVG_FUNCTION(unique_everywhere)
{
	Oid			index = PG_GETARG_OID(0);
	Oid			relid = IndexGetRelation(index, true);
	CvgDb	   *db;
	CvgQuestion question = {.wish = CVG_ASK_GUARD, .patience = GUARD_TIMEOUT_US};
	char	   *definition;
	char	   *table;
	uint64		none = 0;
	CvgBuf		encoded = cvg_new_buf();

	if (!OidIsValid(relid))
		ereport(ERROR,
				(errcode(ERRCODE_WRONG_OBJECT_TYPE),
				 errmsg("\"%s\" is not an index",
						get_rel_name(index) != NULL ? get_rel_name(index) : "?")));
	db = cvg_db();
	cvg_check_owner(relid);
	definition = cvg_guarded_check(index, &table);
	/*
	 * The existing rows must already be unique.  A quarantined row is one that is kept outside the
	 * table because it violates a constraint.  "none" is a cache for repeated calls, unused here.
	 */
	if (cvg_shelf_any_quarantined(relid, &none))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("table \"%s\" has quarantined rows", get_rel_name(relid)),
				 errhint("Resolve the rows in converge.quarantined_rows first.")));
	cvg_guard_put(table, get_rel_name(index), definition, &encoded);
	if (encoded.len > CVG_GUARD_LEN)
		ereport(ERROR,
				(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
				 errmsg("definition of index \"%s\" is too long", get_rel_name(index))));
	memcpy(question.index, encoded.data, encoded.len);
	question.index_len = encoded.len;

	/* put the request to the other nodes, and wait for the result */
	cvg_question(db, &question);
	if (question.result == CVG_ASK_NO_VOTERS)
		cvg_report_no_voters();
	if (question.result != CVG_ASK_GUARDED)
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("global uniqueness of index \"%s\" is not enforced on all nodes yet",
						get_rel_name(index)),
				 errdetail("Every member must be reachable from this node and have an identical "
						   "index. %s",
						   question.problem),
				 errhint("Correct the problem, and call the function again in a transaction that "
						 "has not modified the table.")));
	PG_RETURN_VOID();
}

/*
 * converge.unique_here(index): stop guarding an index, on all nodes.  The argument is text, since
 * the index need not exist on this node.
 */
CVG_FUNCTION(unique_here)
{
	char	   *index = text_to_cstring(PG_GETARG_TEXT_PP(0));
	CvgGuardRow row;
	Oid			relid;

	(void) cvg_db();
	if (!cvg_guard_find(index, &row, &relid))
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_OBJECT),
				 errmsg("index \"%s\" is not globally unique", index),
				 errhint("See converge.guards. Qualify the name if the index is not in the search "
						 "path or does not exist on this node.")));
	if (OidIsValid(relid))
		cvg_check_owner(relid);
	cvg_guard_remove(&row);
	PG_RETURN_VOID();
}

/* ----------------------------------------------------------------
 *		A trigger that lets one node decide
 * ----------------------------------------------------------------
 */

/*
 * Does the row put no new value into the columns of the trigger's UPDATE OF list?  An UPDATE may
 * leave them unchanged, since applications like to set all columns, and any write may set them to
 * null.  False if the trigger has no such list.
 */
static bool
writes_no_new_value(TriggerData *trigdata)
{
	const Trigger *trigger = trigdata->tg_trigger;
	TupleDesc	desc = RelationGetDescr(trigdata->tg_relation);
	bool		is_update = TRIGGER_FIRED_BY_UPDATE(trigdata->tg_event);

	for (int i = 0; i < trigger->tgnattr; i++)
	{
		Form_pg_attribute att = TupleDescAttr(desc, trigger->tgattr[i] - 1);
		bool		was_null = true;
		bool		is_null;
		Datum		was = is_update ?
			heap_getattr(trigdata->tg_trigtuple, att->attnum, desc, &was_null) :
			0;
		Datum		is = heap_getattr(is_update ? trigdata->tg_newtuple : trigdata->tg_trigtuple,
									  att->attnum, desc, &is_null);

		if (!is_null && (was_null || !datum_image_eq(was, is, att->attbyval, att->attlen)))
			return false;
	}
	return trigger->tgnattr > 0;
}

/*
 * converge.only_at(node): a BEFORE ROW trigger that refuses the write unless this is the named
 * node.
 *
 * Two nodes can take the same unique or exclusive value at the same time.  If all such writes are
 * made on one node, its own index sees them all.  The trigger restricts only sessions; changes from
 * that node are applied as usual.
 */
CVG_FUNCTION(only_at)
{
	TriggerData *trigdata = (TriggerData *) fcinfo->context;
	const char *node;

	if (!CALLED_AS_TRIGGER(fcinfo) || !TRIGGER_FIRED_BEFORE(trigdata->tg_event) ||
		!TRIGGER_FIRED_FOR_ROW(trigdata->tg_event) || trigdata->tg_trigger->tgnargs != 1)
		ereport(ERROR,
				(errcode(ERRCODE_E_R_I_E_TRIGGER_PROTOCOL_VIOLATED),
				 errmsg("converge.only_at() must be called as a BEFORE ROW trigger with a node "
						"name as its argument")));
	node = trigdata->tg_trigger->tgargs[0];

	/*
	 * A restored copy that is not a node may write.  It has no node name, or only the one that
	 * pg_dump --create has brought along from the original.
	 */
	if (strcmp(node, cvg_node_name) != 0 && cvg_has_own_name() && !writes_no_new_value(trigdata))
		ereport(ERROR,
				(errcode(ERRCODE_READ_ONLY_SQL_TRANSACTION),
				 errmsg("write is only allowed on node \"%s\"", node),
				 errdetail("Trigger \"%s\" on table \"%s\" rejects it on node \"%s\".",
						   trigdata->tg_trigger->tgname,
						   RelationGetRelationName(trigdata->tg_relation), cvg_node_name)));
	return PointerGetDatum(TRIGGER_FIRED_BY_UPDATE(trigdata->tg_event) ?
						   trigdata->tg_newtuple : trigdata->tg_trigtuple);
}
