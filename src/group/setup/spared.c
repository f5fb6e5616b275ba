/*-------------------------------------------------------------------------
 *
 * spared.c
 *	  What a restore on a member leaves as it is, and how to tell.
 *
 * spared.h describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "commands/trigger.h"
#include "group/setup/dump_statements.h"
#include "group/setup/spared.h"
#include "node/catalog/history.h"
#include "node/catalog/members.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/catalog/restored_chain.h"
#include "node/catalog/terms.h"
#include "node/sql/internal_schema.h"
#include "node/sql/sql.h"
#include "optimizer/optimizer.h"
#include "schema/ddl/ddl.h"
#include "schema/replicate/replicate.h"
#include "schema/send/send_call.h"
#include "schema/send/send_command.h"
#include "storage/loss/foreign_keys.h"
#include "storage/state/states.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"

/* What we know of the script, in TopMemoryContext. */
static struct
{
	bool		has_tables;		/* it has tried to create one */
	List	   *created;		/* OIDs of the tables that it has created */
	List	   *schema_users;	/* and of the roles that it has let use our schema */
	Oid			untriggered;	/* the table of the last trigger of ours, if that was skipped */
	char	   *peer_facts;		/* from cvg_ask_about_peers(), once they are needed */
}			script;

void
cvg_spared_forget(void)
{
	list_free(script.created);
	list_free(script.schema_users);
	if (script.peer_facts != NULL)
		pfree(script.peer_facts);
	memset(&script, 0, sizeof(script));
}

/* Add an OID to one of the script's lists. */
static void
remember(List **list, Oid oid)
{
	MemoryContext caller = MemoryContextSwitchTo(TopMemoryContext);

	*list = lcons_oid(oid, *list);
	MemoryContextSwitchTo(caller);
}

void
cvg_spared_note_created(Oid relid)
{
	remember(&script.created, relid);
}

bool
cvg_spared_takes_losses(Node *stmt)
{
	Oid			target = cvg_dump_copy_target(stmt);

	/* the superuser has mostly taken the role of the tables' owner */
	return OidIsValid(target) && script.created != NIL &&
		((CopyStmt *) stmt)->whereClause == NULL && superuser_arg(GetSessionUserId()) &&
		target == cvg_relation_named(CVG_SCHEMA, "dumped_losses");
}

void
cvg_spared_load_losses(CvgUtility *u)
{
	CvgTrusted	caller = cvg_trusted_begin();

	MemoryContextSwitchTo(caller.mcxt);
	cvg_utility_go_on(u);
	cvg_trusted_end(&caller);
	CommandCounterIncrement();
	foreach_oid(relid, cvg_tables_with_restored_losses())
	{
		bool		is_created = list_member_oid(script.created, relid);

		/* otherwise they wait for converge.replicate() */
		if (!is_created || cvg_registration_find(relid, NULL))
			cvg_restored_losses_take(relid, is_created);
	}
}

const char *
cvg_spared_by_peer(Oid relid)
{
	List	   *branches = NIL;
	const char *peer;

	/* what a branch says of itself causes no action */
	foreach_ptr(CvgBranch, branch, cvg_branches())
		branches = lappend(branches, unconstify(char *, branch->name));
	peer = cvg_peer_with_local_rows(relid, branches);
	if (peer != NULL || !cvg_sends_commands() || OidIsValid(cvg_registered_root(relid)))
		return peer;
	if (script.peer_facts == NULL)
		script.peer_facts = MemoryContextStrdup(TopMemoryContext,
												cvg_ask_about_peers("for its local tables"));
	return cvg_trusted_text("SELECT min(p ->> 'peer') FROM jsonb_array_elements($1::jsonb) p"
							" WHERE p -> 'filled' ? $2", "ss", script.peer_facts,
							cvg_qualified_name(cvg_root_table(relid)));
}

bool
cvg_spared_is_filled(Oid relid)
{
	return OidIsValid(relid) && !cvg_is_own_schema(get_rel_namespace(relid)) &&
		(OidIsValid(cvg_registered_root(relid)) || cvg_spared_by_peer(relid) != NULL) &&
		cvg_has_rows(relid, "true");
}

bool
cvg_spared_has_key(Oid relid)
{
	List	   *indexes = cvg_trusted_rows(
		"SELECT indexrelid, coalesce(string_agg(format('%I IS NULL', attname), ' OR ')"
		"     FILTER (WHERE NOT attnotnull AND NOT indnullsnotdistinct), 'false')"
		"  FROM pg_index JOIN pg_attribute"
		"    ON attrelid = indrelid AND attnum = ANY (indkey[0:indnkeyatts - 1])"
		" WHERE indrelid = $1 AND indisunique AND indisvalid"
		"   AND indpred IS NULL AND indexprs IS NULL"
		" GROUP BY 1 ORDER BY bool_and(attnotnull) DESC, 1", "o", relid);

	foreach_ptr(CvgColumnText, index, indexes)
	{
		if (!cvg_is_birth_index(atooid(index[0])) && !cvg_has_rows(relid, index[1]))
			return true;
	}
	return false;
}

bool
cvg_spares_sequence(Query *query)
{
	FuncExpr   *call = query->targetList == NIL ? NULL :
		(FuncExpr *) linitial_node(TargetEntry, query->targetList)->expr;
	Const	   *sequence;
	Const	   *value;

	if (call == NULL || !IsA(call, FuncExpr) || call->funcid != F_SETVAL_REGCLASS_INT8_BOOL)
		return false;
	sequence = linitial(call->args);
	value = (Const *) eval_const_expressions(NULL, lsecond(call->args));
	if (IsA(sequence, Const) && IsA(value, Const) && !value->constisnull &&
		cvg_trusted_sql("SELECT FROM pg_sequence WHERE seqrelid = $1"
						" AND has_sequence_privilege($3, $1, 'UPDATE')"
						" AND (pg_sequence_last_value($1)::numeric - $2) * seqincrement > 0", "olo",
						DatumGetObjectId(sequence->constvalue), DatumGetInt64(value->constvalue),
						GetUserId()) > 0)
	{
		ereport(WARNING,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot set sequence \"%s\" back in a restore that keeps existing rows",
						get_rel_name(DatumGetObjectId(sequence->constvalue)))));
		return true;
	}
	return false;
}

/*
 * Is a table that is not replicated meant to stay so?  Otherwise it awaits converge.replicate(),
 * and our triggers keep writers out until then.  A job or section cannot know who has created it.
 */
static bool
stays_local(Oid relid)
{
	Oid			root = cvg_root_table(relid);
	int64		missed;

	if (cvg_states_outside(relid, NULL))
		return false;
	return cvg_history_left(root, &missed) ||
		(cvg_schema_note(get_rel_namespace(root)).found && !cvg_schema_wants_table(root)) ||
		(script.has_tables && !list_member_oid(script.created, root) &&
		 !cvg_has_state_column(root));
}

bool
cvg_spares_table_from(Node *stmt)
{
	AlterTableCmd *cmd = cvg_dump_switch_of_own_trigger(stmt);
	Oid			relid = cvg_dump_triggered_table(stmt);

	script.has_tables |= IsA(stmt, CreateStmt);
	if (OidIsValid(relid))
	{
		bool		skips = !OidIsValid(cvg_registered_root(relid)) ? stays_local(relid) :
			OidIsValid(get_trigger_oid(relid, ((CreateTrigStmt *) stmt)->trigname, true));

		script.untriggered = skips ? relid : InvalidOid;
		return skips;
	}
	if (cmd != NULL)
	{
		/* a dump switches a trigger right after creating it, unless a partition inherits it */
		relid = RangeVarGetRelid(((AlterTableStmt *) stmt)->relation, NoLock, true);
		if (relid != script.untriggered && !(script.has_tables && get_rel_relispartition(relid)))
			return false;
		if (relid == script.untriggered &&
			(cmd->subtype == AT_EnableAlwaysTrig || !OidIsValid(cvg_registered_root(relid))))
			return OidIsValid(relid);
	}
	else
		relid = cvg_dump_labeled_table(stmt);
	return OidIsValid(relid) && !list_member_oid(script.created, relid);
}

/* Has a role, or PUBLIC for InvalidOid, a privilege of its own on our schema? */
static bool
uses_own_schema(Oid role)
{
	return cvg_trusted_sql("SELECT FROM pg_namespace, aclexplode(nspacl)"
						   " WHERE nspname = $1 AND grantee = $2", "so", CVG_SCHEMA, role) > 0;
}

bool
cvg_spares_peers_from(GrantStmt *stmt)
{
	RoleSpec   *grantee = linitial(stmt->grantees);
	Oid			role = grantee->roletype == ROLESPEC_PUBLIC ? InvalidOid :
		get_rolespec_oid(grantee, true);

	if (!cvg_dump_grants_peer((Node *) stmt))
	{
		if (stmt->is_grant && stmt->objtype == OBJECT_SCHEMA && OidIsValid(role) &&
			cvg_dump_defines_extension((Node *) stmt) && !uses_own_schema(role))
			remember(&script.schema_users, role);
		return false;
	}
	if (!OidIsValid(role) ||
		cvg_trusted_sql("SELECT WHERE has_function_privilege($1, 'converge.hello(bytea)',"
						" 'EXECUTE')", "o", role) > 0)
		return true;

	/* revoke_peer() took this too, which a dump grants before anything shows what for */
	if (list_member_oid(script.schema_users, role))
		(void) cvg_trusted_sql(psprintf("REVOKE USAGE ON SCHEMA converge FROM %s",
										quote_identifier(GetUserNameFromId(role, false))), "");
	ereport(WARNING,
			(errcode(ERRCODE_WARNING_PRIVILEGE_NOT_GRANTED),
			 errmsg("role \"%s\" is not a peer of this node, skipping",
					GetUserNameFromId(role, false)),
			 errhint("To let it read all replicated rows, call converge.grant_peer().")));
	return true;
}
