/*-------------------------------------------------------------------------
 *
 * send_command.c
 *	  Deciding whether a DDL command is sent to the other nodes, stays on this node, or is refused.
 *
 * issue_command.c takes each user's command through the stages in this file.  A command that fails
 * on another node stops replication once a row depends on it.  So a command has one of three
 * outcomes:
 *
 * - It is sent.  If its text names something that only this node has (a temporary table in a DROP
 *   list or in LIKE, the query of CREATE TABLE AS), an equivalent text is sent.
 * - It stays on this node, because it concerns or uses objects that the others lack, or because it
 *   is a superuser's and the node has not consented to those (rights.c).  The user is told, unless
 *   the command concerns only temporary objects.  A superuser's changes to the application are an
 *   exception (admin_commands.c).
 * - It is refused, if it cannot run on all nodes but changes an object that they all have, or
 *   creates a table that is to be replicated.
 *
 * A command is sent as a row of converge.commands, which must precede the rows that the command
 * writes.  One that may write to an existing table is sent before it runs and verified afterwards;
 * an error rolls the row back.  Any other is decided when its effects are known: at its end, before
 * its new table is replicated, or before a user's event trigger fires.  A command that
 * runs CONCURRENTLY has several transactions; it is decided in the last one and cannot be refused.
 *
 * The *targets* of a statement are the existing objects that it names as those to change, and its
 * *effects* those that it has created, altered and dropped.  An object is *private* if replicated
 * DDL never covers it, like a temporary table or a role.  *Consent* is
 * converge.accept_superuser_ddl.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/pg_authid.h"
#include "catalog/pg_extension.h"
#include "catalog/pg_namespace.h"
#include "commands/defrem.h"
#include "commands/extension.h"
#include "node/backend/scope.h"
#include "node/catalog/branch_users.h"
#include "node/catalog/history.h"
#include "node/catalog/replicated.h"
#include "node/catalog/terms.h"
#include "node/shmem/absence.h"
#include "schema/notes/recreated.h"
#include "schema/run/background.h"
#include "schema/run/chosen_names.h"
#include "schema/run/rights.h"
#include "schema/run/run_command.h"
#include "schema/run/session_settings.h"
#include "schema/send/admin_commands.h"
#include "schema/send/command_objects.h"
#include "schema/send/own_steps.h"
#include "schema/send/send_as.h"
#include "schema/send/send_call.h"
#include "schema/send/send_command.h"
#include "schema/send/superuser_objects.h"
#include "schema/send/touches.h"
#include "schema/send/unchanged_objects.h"
#include "schema/turns/statement_claims.h"
#include "storage/log/attach.h"
#include "storage/table/user_tables.h"
#include "tcop/cmdtag.h"
#include "tcop/utility.h"
#include "utils/builtins.h"

CvgOutgoing *cvg_outgoing = NULL;
const char *cvg_barred_refusal_hint = NULL;

/* ----------------------------------------------------------------
 *		Sending
 * ----------------------------------------------------------------
 */

/*
 * Return why some node will not run the command, and set c->hint; or return NULL.  If the command
 * would need a superuser there, or a later PostgreSQL, this is usually an ERROR instead.  So it is
 * if the command changes an object of that node, unless the node has chosen not to accept it.
 */
static const char *
find_objection(CvgOutgoing *c)
{
	bool		needs_consent = superuser() && !c->as_owner;
	const char *objection;

	if (c->barred)
	{
		c->hint = cvg_superuser_hint();
		if (cvg_has_other_nodes())
			cvg_refuse_command(CVG_NO_CONSENT, c->hint);
		return CVG_NO_CONSENT;
	}
	if ((objection = cvg_peers_too_old(c->text)) != NULL)
		cvg_refuse_command(objection, "Upgrade that node first.");
	objection = cvg_peers_objection(c->as_owner, &c->hint);
	if (objection != NULL && !c->is_explicit &&
		(needs_consent || ((c->replaces || c->targets != NIL) && cvg_peers_accept_all())))
		cvg_refuse_command(objection, c->hint);
	return objection;
}

/* Send the command, or the given texts (char *) in its place, and set c->id and c->objection. */
static void
send_command(CvgOutgoing *c, List *texts, CvgNewTable new_table)
{
	ListCell   *lc;

	Assert(c->id == NULL && c->why_local == NULL);

	/* for CONCURRENTLY, cvg_outgoing_begin() has asked the peers while it could still fail */
	if (!cvg_command_is_concurrent(c->stmt) || c->is_explicit)
		c->objection = find_objection(c);
	c->keeps_partition &= c->objection == NULL;
	if (c->keeps_partition)
		new_table = CVG_NEW_TABLE_REPLICATED;

	/* with CONCURRENTLY, this is not the transaction that has read the command's literals */
	c->id = cvg_send_text_at(texts != NIL ? linitial(texts) : c->text, GetUserId(), new_table,
							 c->began);
	for_each_from(lc, texts, 1)
		(void) cvg_send_text(lfirst(lc), GetUserId(), CVG_NEW_TABLE_UNSAID);
}

/* Mark a command as local because the other nodes could only run it as a superuser. */
static void
keep_superusers_command(CvgOutgoing *c)
{
	c->why_local = CVG_NO_CONSENT;
	c->hint = cvg_superuser_hint();
}

/*
 * ERROR unless all nodes will run the command, which creates or changes a replicated table.
 * execute_ddl() only warns: a node may accept no commands so as to approve each with run_ddl().
 */
static void
require_everywhere(const CvgOutgoing *c)
{
	const char *why = c->why_local != NULL ? c->why_local : c->objection;

	cvg_check_office(CVG_TASK_COMMAND);
	if (why != NULL && !c->is_explicit && cvg_has_other_nodes())
		cvg_refuse_command(psprintf("It creates or changes a replicated table, "
									"but would not run on all nodes.%s%s",
									why[0] != '\0' ? " " : "", why),
						   c->hint);
}

/* ----------------------------------------------------------------
 *		Before the command runs
 * ----------------------------------------------------------------
 */

/*
 * Is one of these objects (ObjectAddress *) an invalid index?  A command with CONCURRENTLY that was
 * interrupted has left that, and other nodes may have it or not: the leftover of a REINDEX can even
 * have the OID that we know as common.
 */
static bool
has_invalid_index(List *objects)
{
	foreach_ptr(ObjectAddress, object, objects)
	{
		if (object->classId == RelationRelationId &&
			get_rel_relkind(object->objectId) == RELKIND_INDEX &&
			!get_index_isvalid(object->objectId))
			return true;
	}
	return false;
}

/* Return the text of a DROP like stmt that names only these objects (ObjectAddress *). */
static char *
drop_text(const DropStmt *stmt, List *targets)
{
	StringInfoData text;

	initStringInfo(&text);
	appendStringInfoString(&text, GetCommandTagName(CreateCommandTag((Node *) stmt)));
	if (stmt->concurrent)
		appendStringInfoString(&text, " CONCURRENTLY");
	if (has_invalid_index(targets))
		appendStringInfoString(&text, " IF EXISTS");
	foreach_ptr(ObjectAddress, target, targets)
	{
		appendStringInfo(&text, "%s %s", target != linitial(targets) ? "," : "",
						 getObjectIdentity(target, false));
	}
	if (stmt->behavior == DROP_CASCADE)
		appendStringInfoString(&text, " CASCADE");
	return text.data;
}

/*
 * Set c->targets to the command's targets that other nodes may have, and keep the command local if
 * there are none.  If they have only some, a DROP is rewritten to name only those, and any other
 * command is refused.
 */
static void
examine_targets(CvgOutgoing *c)
{
	List	   *all = cvg_statement_targets(c->stmt, &c->named);
	List	   *replaced = cvg_replaced_objects(c->stmt);
	const char *why = "";

	/* it cannot be sent anyway; the user is told unless its targets concern no other node */
	if (c->barred && !c->is_explicit)
	{
		c->why_local = c->named ? "" : NULL;
		foreach_ptr(ObjectAddress, target, all)
		{
			if (!cvg_object_is_private(target))
				keep_superusers_command(c);
		}
		c->shared_change = cvg_changes_application(c->stmt, c->named ? all : replaced);
		return;
	}
	c->replaces = replaced != NIL && cvg_why_only_here(linitial(replaced), true) == NULL;
	foreach_ptr(ObjectAddress, target, all)
	{
		const char *why_here = cvg_why_only_here(target, !cvg_command_is_concurrent(c->stmt));

		if (why_here == NULL)
			c->targets = lappend(c->targets, target);
		else if (why_here[0] != '\0')
			why = why_here;
	}
	if (c->named && c->targets == NIL && !c->is_explicit)
		c->why_local = why;
	else if (IsA(c->stmt, DropStmt) && has_invalid_index(c->targets))
		c->text = drop_text((DropStmt *) c->stmt, c->targets);
	else if (list_length(c->targets) == list_length(all))
		return;
	else if (IsA(c->stmt, DropStmt) && c->targets != NIL)
		c->text = drop_text((DropStmt *) c->stmt, c->targets);
	else if (why[0] != '\0')
		cvg_refuse_command(why, NULL);
	else if (c->targets != NIL || cvg_object_is_temporary(linitial(all)))
		cvg_refuse_command("It names an object that exists only on this node.", NULL);
}

/* ERROR if the command would give its target another owner on some nodes only. */
static void
check_new_owner(CvgOutgoing *c)
{
	const char *objection = cvg_owner_objection(c->stmt, c->targets, &c->hint);

	if (objection != NULL && !c->is_explicit)
		cvg_refuse_command(objection, c->hint);
}

/* Is the statement DROP OWNED or REASSIGN OWNED, which may affect other objects on each node? */
static bool
selects_by_owner(Node *stmt)
{
	return IsA(stmt, DropOwnedStmt) || IsA(stmt, ReassignOwnedStmt);
}

/*
 * Does the statement only add something to its target, such as an index, that rows can do without?
 */
static bool
only_adds(Node *stmt)
{
	return IsA(stmt, IndexStmt) || IsA(stmt, CreateTrigStmt) || IsA(stmt, CreatePolicyStmt) ||
		IsA(stmt, RuleStmt) || IsA(stmt, GrantStmt) || IsA(stmt, CommentStmt);
}

/*
 * Must the command be sent before it runs?  That is so if it may write to an existing table, or
 * create a unique index that may become the key of its table.
 */
static bool
is_sent_first(const CvgOutgoing *c)
{
	if (c->is_explicit)
		return true;
	if (cvg_command_is_concurrent(c->stmt))
		return false;
	if (IsA(c->stmt, IndexStmt))
		return c->as_owner && ((IndexStmt *) c->stmt)->unique;
	return c->named && !only_adds(c->stmt);
}

/* Does a command detach a partition that is to stay replicated? */
static bool
keeps_partition(const CvgOutgoing *c)
{
	return c->why_local == NULL && OidIsValid(cvg_detached_by(c->stmt)) &&
		OidIsValid(cvg_registered_root(RangeVarGetRelid(((AlterTableStmt *) c->stmt)->relation,
														NoLock, true)));
}

bool
cvg_outgoing_examine(CvgOutgoing *c)
{
	Assert(IsTransactionState());
	c->role = GetUserId();
	cvg_command_settings(c->session.settings, CVG_NEW_TABLE_UNSAID);
	c->began = GetCurrentTransactionStartTimestamp();
	c->definitions = cvg_history_changes();
	if (c->why_local == NULL && !c->is_explicit && cvg_is_admin_command(c->stmt))
		c->why_local = cvg_send_admin_command(c->stmt, c->text);
	if (c->why_local != NULL)
		return false;
	if (cvg_evaluates_expressions(c->stmt))
		c->details.settings = cvg_changed_settings(true);
	c->as_owner = cvg_command_runs_as_owner(c->stmt);
	c->barred = cvg_command_is_barred(c->stmt);
	c->gives_table = OidIsValid(cvg_command_new_owner(c->stmt));
	c->sources = cvg_statement_sources(c->stmt);
	examine_targets(c);

	/* a command without targets is refused when it is sent; it may yet prove to be local */
	if (c->why_local == NULL && c->targets != NIL)
		cvg_check_office(CVG_TASK_COMMAND);
	check_new_owner(c);
	c->touches = cvg_touches_before(c->stmt, c->targets);
	return c->why_local == NULL && is_sent_first(c);
}

void
cvg_outgoing_begin(CvgOutgoing *c)
{
	c->keeps_partition = keeps_partition(c);
	if (c->why_local == NULL && is_sent_first(c))
		send_command(c, NIL, CVG_NEW_TABLE_UNSAID);
	else if (c->why_local == NULL && cvg_command_is_concurrent(c->stmt))
	{
		/* CONCURRENTLY commits as it goes, so this is the last chance to refuse the command */
		c->objection = find_objection(c);
		c->keeps_partition &= c->objection == NULL;
	}
}

/* ----------------------------------------------------------------
 *		When its effects are known
 * ----------------------------------------------------------------
 */

/*
 * Return the first of the objects that some node certainly lacks, or NULL.  An object that could
 * not be verified is noted in c->unverified, unless some peer has it: then all nodes are likely to,
 * except for an extension.
 */
static CvgSought *
find_lacking(CvgOutgoing *c, List *objects)
{
	foreach_ptr(CvgSought, doubt, cvg_objects_in_doubt(objects, true))
	{
		if (cvg_is_lacking(doubt))
			return doubt;
		if (doubt->address.classId == ExtensionRelationId ||
			(c->unverified == NULL && !doubt->found))
			c->unverified = doubt;
	}
	return NULL;
}

/*
 * Warn that a node could not be asked about an object that the command uses.  That is only a notice
 * if the node may be away.
 */
static void
warn_of_unverified(const CvgSought *doubt)
{
	ereport(cvg_absence_is_declared(cvg_db(), doubt->unknown_on) ? NOTICE : WARNING,
			(errmsg("could not verify that node \"%s\" has %s", doubt->unknown_on,
					getObjectDescription(&doubt->address, false)),
			 errhint("If it does not, the command fails on that node, "
					 "and replication might stop until you create the missing object and call "
					 "converge.run_ddl().")));
}

/*
 * Does the statement only change privileges or objects of roles that no other node has?  A
 * superuser's GRANT does not count, since the superuser may be about to create the roles there.
 */
static bool
is_for_local_roles(Node *stmt)
{
	if (IsA(stmt, DropOwnedStmt))
		return cvg_roles_are_local(((DropOwnedStmt *) stmt)->roles);
	if (IsA(stmt, AlterDefaultPrivilegesStmt))
		stmt = (Node *) ((AlterDefaultPrivilegesStmt *) stmt)->action;
	return IsA(stmt, GrantStmt) && !(((GrantStmt *) stmt)->is_grant && superuser()) &&
		cvg_roles_are_local(((GrantStmt *) stmt)->grantees);
}

/*
 * Deal with a command that uses an object which some node lacks.  It is refused if it has been sent
 * already, if it alters a shared object, or if the user can create what is missing on each node (an
 * extension or a role).  Otherwise it stays local.  CONCURRENTLY cannot be refused any more.
 */
static void
handle_lack(CvgOutgoing *c, const CvgSought *lack)
{
	bool		per_node = lack->address.classId == ExtensionRelationId ||
		(lack->address.classId == AuthIdRelationId && !is_for_local_roles(c->stmt));
	bool		alters = c->replaces || (c->targets != NIL && !only_adds(c->stmt));

	if (lack->missing_on != NULL)
		c->hint = "Create it on that node first.";
	if (c->id != NULL || ((per_node || alters) && !cvg_command_is_concurrent(c->stmt)))
		cvg_refuse_command(cvg_describe_lack(lack), c->hint);
	c->why_local = cvg_describe_lack(lack);
}

/*
 * For a statement that names no target, or a CREATE INDEX: keep it local if the object that it has
 * created or altered concerns no other node.
 */
static void
examine_effects(CvgOutgoing *c)
{
	List	   *made = c->effects.created;
	List	   *altered = c->effects.altered;

	if (strncmp(GetCommandTagName(CreateCommandTag(c->stmt)), "CREATE ", 7) == 0 ||
		cvg_copies_rows(c->stmt))
	{
		if (made == NIL || cvg_object_is_private(linitial(made)))
			c->why_local = "";
	}
	else if (altered != NIL && !IsA(c->stmt, AlterDefaultPrivilegesStmt) &&
			 !selects_by_owner(c->stmt))
	{
		c->why_local = cvg_why_only_here(linitial(altered), true);
		c->targets = list_make1(linitial(altered));
	}
}

/*
 * Keep a new extension here if a peer cannot install it.  Otherwise send a text that does nothing
 * where somebody has installed it already.
 */
static void
examine_extension(CvgOutgoing *c, const CreateExtensionStmt *stmt)
{
	ObjectAddress address = {ExtensionRelationId, get_extension_oid(stmt->extname, false)};
	CvgSought  *extension = cvg_peers_can(CVG_CAN_CREATE_EXTENSION, &address);

	if (extension->missing_on != NULL)
		c->why_local = psprintf("Role \"%s\" cannot install extension \"%s\" on node \"%s\".",
								GetUserNameFromId(GetUserId(), false), stmt->extname,
								extension->missing_on);
	else if (extension->unknown_on != NULL)
		c->unverified = extension;
	c->text = psprintf("CREATE EXTENSION IF NOT EXISTS %s", quote_identifier(stmt->extname));
	foreach_node(DefElem, option, stmt->options)
	{
		if (strcmp(option->defname, "cascade") == 0)
			c->text = psprintf("%s CASCADE", c->text);
		else
			c->text = psprintf("%s %s %s", c->text,
							   strcmp(option->defname, "schema") == 0 ? "SCHEMA" : "VERSION",
							   quote_identifier(defGetString(option)));
	}
}

/* ERROR if a peer would not let the role create this table, whose rows would then wait there. */
static void
check_may_create(Oid relid)
{
	ObjectAddress schema = {NamespaceRelationId, get_rel_namespace(relid)};
	const char *node = cvg_peers_can(CVG_CAN_CREATE_IN_SCHEMA, &schema)->missing_on;

	if (node != NULL)
		cvg_refuse_command(psprintf("On node \"%s\", role \"%s\" cannot create tables in schema "
									"\"%s\".", node,
						GetUserNameFromId(GetUserId(), false), get_namespace_name(schema.objectId)),
			   "Grant the privilege on that node first.");
}

bool
cvg_copies_rows(Node *stmt)
{
	return IsA(stmt, CreateTableAsStmt) && ((CreateTableAsStmt *) stmt)->objtype == OBJECT_TABLE;
}

/* Is this a CREATE TABLE that takes columns from another table? */
static bool
has_like_clause(const Node *stmt)
{
	foreach_ptr(Node, element, IsA(stmt, CreateStmt) ? ((const CreateStmt *) stmt)->tableElts : NIL)
	{
		if (IsA(element, TableLikeClause))
			return true;
	}
	return false;
}

/*
 * Send the command, keep it local or refuse it, now that its effects are known.  If it was sent
 * before it ran, only verify it.  relid is the table that it has created, or InvalidOid.
 */
static void
make_decision(CvgOutgoing *c, Oid relid, CvgNewTable new_table)
{
	CvgSought  *lack;
	List	   *texts = NIL;

	CommandCounterIncrement();
	if (c->why_local == NULL && c->id == NULL && (!c->named || IsA(c->stmt, IndexStmt)))
		examine_effects(c);
	if (c->why_local == NULL && c->id == NULL && cvg_copies_rows(c->stmt) &&
		new_table != CVG_NEW_TABLE_REPLICATED)
		c->why_local = "The new table is not replicated, so its rows stay on this node.";
	if (c->why_local == NULL && new_table == CVG_NEW_TABLE_LOCAL && cvg_own_branch() != NULL)
		c->why_local = "A table that is not replicated stays at the branch that creates it.";
	if (c->why_local == NULL && c->id == NULL && c->barred)
		keep_superusers_command(c);
	if (c->why_local == NULL && c->id == NULL && IsA(c->stmt, CreateExtensionStmt))
		examine_extension(c, (CreateExtensionStmt *) c->stmt);
	if (c->why_local != NULL)
		return;
	if ((new_table == CVG_NEW_TABLE_REPLICATED || new_table == CVG_NEW_TABLE_UNSTABLE) &&
		!c->is_explicit)
		check_may_create(relid);

	/* if the text cannot be sent as it is, the new table's definition may be sent instead */
	lack = find_lacking(c, c->sources);
	if (c->id == NULL && OidIsValid(relid) && (lack != NULL || cvg_copies_rows(c->stmt)))
		texts = cvg_table_commands(relid, lack == NULL);
	if ((lack == NULL || texts != NIL) && !selects_by_owner(c->stmt))
		lack = find_lacking(c, cvg_effects_needs(&c->effects, c->targets));
	if (lack != NULL)
		handle_lack(c, lack);
	else if (c->id == NULL)
		send_command(c, texts, new_table);
	if (c->id != NULL && cvg_copies_rows(c->stmt) &&
		!((CreateTableAsStmt *) c->stmt)->into->skipData)
		cvg_step_has_copied(c->id, relid);
	if (c->id != NULL && has_like_clause(c->stmt))
		cvg_step_has_created_like(c->id, relid);
}

/*
 * Call make_decision(), unless that has been done.  It runs in the command's memory context,
 * because that of an event trigger is gone by the time we tell the user.
 */
static void
decide_once(CvgOutgoing *c, Oid relid, CvgNewTable new_table)
{
	MemoryContext caller;

	if (c->decided)
		return;
	c->decided = true;
	caller = MemoryContextSwitchTo(c->effects.mcxt);
	make_decision(c, relid, new_table);
	MemoryContextSwitchTo(caller);
}

void
cvg_outgoing_decide(CvgOutgoing *c)
{
	decide_once(c, InvalidOid, CVG_NEW_TABLE_UNSAID);
}

bool
cvg_command_is_issued(void)
{
	return cvg_outgoing != NULL;
}

bool
cvg_command_is_received(void)
{
	return cvg_is_applying() || (cvg_is_suspended(CVG_DDL_SENDING) && cvg_outgoing == NULL);
}

bool
cvg_command_may_be_sent(void)
{
	return cvg_outgoing != NULL && cvg_outgoing->why_local == NULL &&
		cvg_outgoing->objection == NULL && !cvg_outgoing->barred;
}

bool
cvg_command_is_sent(void)
{
	return cvg_outgoing != NULL && cvg_outgoing->id != NULL && cvg_outgoing->objection == NULL;
}

bool
cvg_command_made_table(Oid relid, bool wanted)
{
	Relation	rel = table_open(relid, AccessShareLock);

	/* commands of 1.1.0 say "replicated" of a table with an unstable key, which stays local */
	CvgNewTable replicated = cvg_has_unstable_key(rel) ? CVG_NEW_TABLE_UNSTABLE :
		CVG_NEW_TABLE_REPLICATED;

	table_close(rel, NoLock);
	if (cvg_command_is_foreign() && cvg_command_new_table() != CVG_NEW_TABLE_UNSAID)
		return cvg_command_new_table() == replicated;

	/* no other node would take the rows of a table that a branch has created for itself */
	if (cvg_outgoing == NULL)
		return wanted && (cvg_command_is_foreign() || cvg_own_branch() == NULL);
	if (IsA(cvg_outgoing->stmt, CreateStmt) || cvg_copies_rows(cvg_outgoing->stmt))
		decide_once(cvg_outgoing, relid, wanted ? replicated : CVG_NEW_TABLE_LOCAL);
	else
		decide_once(cvg_outgoing, InvalidOid, CVG_NEW_TABLE_UNSAID);
	if (wanted)
		require_everywhere(cvg_outgoing);
	return wanted;
}

/* Return what a statement that names no target has altered, unless it has only created objects. */
static List *
altered_objects(const CvgOutgoing *c)
{
	return strncmp(GetCommandTagName(CreateCommandTag(c->stmt)), "ALTER ", 6) == 0 ?
		c->effects.altered : NIL;
}

/* Record what a command that all nodes run has created and dropped. */
static void
share_effects(const CvgOutgoing *c)
{
	cvg_effects_share(&c->effects, c->stmt);

	/* changes in transit for a dropped table must not be applied to a later table of its name */
	foreach_ptr(ObjectAddress, object, c->effects.dropped)
	{
		if (object->classId == RelationRelationId)
			cvg_retire_table_numbers(object->objectId);
	}
}

void
cvg_outgoing_finish(CvgOutgoing *c)
{
	bool		changes_table;

	Assert(IsTransactionState());
	cvg_outgoing_decide(c);

	/* this counter grows when we create, alter or drop a replicated table */
	changes_table = cvg_history_changes() != c->definitions;
	if ((changes_table || c->gives_table) && !cvg_command_is_concurrent(c->stmt))
		require_everywhere(c);

	/* claim on all nodes what else it has touched, and describe the step for the other nodes */
	if (c->id != NULL)
	{
		c->touches = cvg_touches_after(c->touches, c->stmt, c->targets, &c->effects);

		/* the lock that a FINALIZE has taken is not to stop the other nodes */
		if (cvg_concurrent_detach(c->stmt) == NULL)
			cvg_migration_touched(c->touches);
		cvg_step_touched(c->id, c->touches);
		c->details.names = cvg_names_chosen(c->effects.created);
		cvg_step_add_details(c->id, &c->details);
	}
	else if (c->barred && c->why_local[0] != '\0')
	{
		if (cvg_barred_refusal_hint != NULL && !cvg_command_is_concurrent(c->stmt))
			cvg_refuse_command(CVG_NO_CONSENT, cvg_barred_refusal_hint);
		if (c->shared_change == NULL && !c->named)
			c->shared_change = cvg_changes_application(c->stmt, altered_objects(c));
		if (c->shared_change == NULL)
			cvg_admin_made_locally(c->effects.created);
		else if (c->shared_change[0] != '\0')
			cvg_refuse_local_change(c->shared_change);
	}
	if (c->id != NULL && c->objection == NULL)
		share_effects(c);
	else
		cvg_common_objects_remove(c->effects.dropped);
	if (c->id != NULL && c->unverified != NULL &&
		(changes_table || c->unverified->address.classId == ExtensionRelationId))
		warn_of_unverified(c->unverified);
	if (c->id != NULL && c->objection != NULL)
		ereport(WARNING,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("the other nodes will not run this command"),
				 changes_table ?
				 errdetail("%s Replication to them stops at the next write to the table, "
						   "until the change is made manually or with converge.run_ddl('%s').",
						   c->objection, c->id) :
				 errdetail("%s", c->objection),
				 errhint("%s", c->hint)));
	else if (c->why_local != NULL && c->why_local[0] != '\0')
		cvg_report_local(c->why_local, c->hint);
}
