/*-------------------------------------------------------------------------
 *
 * issue_command.c
 *	  Running a user's DDL command on this node, with the steps that send it to the other nodes.
 *
 * decisions.c calls this file for each statement of a kind that may be replicated, and for
 * converge.execute_ddl().  We set up a CvgOutgoing, and take it through the stages of
 * send_command.c: examine the command, perhaps send it, run it while recording the objects that it
 * creates, alters and drops (its "effects"), and then send it, keep it local or refuse it.
 *
 * A CvgOutgoing has an "id" once the command is sent, an "objection" if some node will not run it
 * all the same, and "why_local" if it stays on this node.  To "share" its effects is to record that
 * the objects which it has created are on all nodes.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "commands/extension.h"
#include "node/backend/scope.h"
#include "replication/capture/capture_int.h"
#include "schema/ddl/ddl.h"
#include "schema/history/sent_defaults.h"
#include "schema/run/background.h"
#include "schema/send/fixed_text.h"
#include "schema/send/issue_command.h"
#include "schema/send/peer_objects.h"
#include "schema/send/send_command.h"
#include "schema/send/send_detach.h"
#include "schema/send/trigger_states.h"
#include "schema/send/unreturned_rows.h"
#include "storage/log/attach.h"
#include "storage/table/user_tables.h"

/*
 * Replicate the command's new tables if their schemas ask for that, as our event trigger would.  A
 * table that already has our metadata column, _converge, is left alone.
 */
static void
follow_new_tables(const CvgOutgoing *c)
{
	CommandCounterIncrement();
	foreach_ptr(ObjectAddress, object, list_copy(c->effects.created))
	{
		if (object->classId == RelationRelationId && get_rel_name(object->objectId) != NULL &&
			!get_rel_relispartition(object->objectId) && !cvg_has_state_column(object->objectId))
			cvg_schema_table_made(object->objectId, false);
	}
}

void
cvg_command_before_trigger(void)
{
	CvgOutgoing   *c = cvg_outgoing;
	Oid			role;
	int			security;
	int			nest;

	Assert(c != NULL);
	if (c->effects.created == NIL || creating_extension)
		return;

	/* the role and settings are already those of the trigger's function; go back to the issuer's */
	GetUserIdAndSecContext(&role, &security);
	SetUserIdAndSecContext(c->role, security | SECURITY_LOCAL_USERID_CHANGE);
	nest = cvg_command_enter(&c->session);

	/* event triggers fire in the order of their names, so ours may not have run yet */
	if (!c->decided && (IsA(c->stmt, CreateStmt) || cvg_copies_rows(c->stmt)))
		follow_new_tables(c);
	if (c->id == NULL)
		cvg_outgoing_decide(c);
	if (c->id != NULL && c->objection == NULL)
		cvg_effects_share(&c->effects, c->stmt);
	AtEOXact_GUC(false, nest);
	SetUserIdAndSecContext(role, security);
}

/*
 * Execute a command, by the rest of the utility hook if u is given, and otherwise from raw and its
 * text.  The columns that it adds get the defaults that are sent with it.
 */
static void
execute(const CvgOutgoing *c, CvgUtility *u, RawStmt *raw, const char *text)
{
	List	   *substituted;

	if (u != NULL && c->details.defaults != NIL)
		u->statement = copyObject(u->statement);	/* the tree may be cached */
	substituted = cvg_defaults_substitute(u != NULL ? u->statement->utilityStmt : raw->stmt,
										  c->details.defaults);
	if (u != NULL)
		cvg_utility_go_on(u);
	else
		cvg_command_execute(text, raw,
							substituted != NIL || cvg_concurrent_detach(raw->stmt) != NULL);
	cvg_defaults_restore(substituted);
}

/*
 * Run a command through all its stages.  It is executed by the rest of the utility hook if u is
 * given, and otherwise from raw.  The memory of c must outlive the command.
 */
static void
run_and_send(CvgOutgoing *c, CvgUtility *u, RawStmt *raw)
{
	CvgOutgoing   *outer = cvg_outgoing;
	bool		explained = u != NULL && IsA(u->statement->utilityStmt, ExplainStmt);
	const char *text = c->text;
	CvgLeftCheck *check;
	MemoryContext old = MemoryContextSwitchTo(c->effects.mcxt);
	CvgEffects *outer_effects;

	Assert((u == NULL) != (raw == NULL));

	/*
	 * If the command changes a table's key, the index by which replication identifies its rows,
	 * other nodes must stop writing before it is sent.
	 */
	if (cvg_outgoing_examine(c))
	{
		cvg_keys_foresee(c->stmt);
		c->details.defaults = cvg_defaults_compute(c->stmt);
	}
	cvg_outgoing_begin(c);
	check = c->id != NULL ? cvg_left_check(cvg_detached_by(c->stmt)) : NULL;
	cvg_record_unreturned_rows(c);
	if (cvg_copies_rows(c->stmt))
		cvg_note_create_table_as((CreateTableAsStmt *) c->stmt);
	MemoryContextSwitchTo(old);

	cvg_outgoing = c;
	outer_effects = cvg_effects_record(&c->effects);
	PG_TRY();
	{
		execute(c, u, raw, text);
		/* EXPLAIN ANALYZE fires no event trigger for the table that it creates */
		if (explained && cvg_copies_rows(c->stmt))
			follow_new_tables(c);
	}
	PG_FINALLY();
	{
		(void) cvg_effects_record(outer_effects);
		cvg_outgoing = outer;
	}
	PG_END_TRY();

	/* the command may have dropped pg_converge */
	if (!cvg_extension_exists())
		return;
	cvg_outgoing_finish(c);
	if (c->id == NULL)
		return;
	if (check != NULL)
		cvg_send_left_check(check);
	cvg_triggers_note_sent(c->stmt);
	cvg_log_unreturned_rows(c, u != NULL && u->context == PROCESS_UTILITY_TOPLEVEL &&
							!IsTransactionBlock() && cvg_command_is_concurrent(c->stmt));
}

/* Return the offset of a statement's first nonblank character in the query string. */
static int
own_offset(const CvgUtility *u)
{
	int			offset = Max(u->statement->stmt_location, 0);

	while (isspace((unsigned char) u->text[offset]))
		offset++;
	return offset;
}

char *
cvg_own_text(const CvgUtility *u)
{
	int			offset = own_offset(u);
	int			len = Max(u->statement->stmt_location, 0) + u->statement->stmt_len - offset;

	return len > 0 ? pnstrdup(u->text + offset, len) : pstrdup(u->text + offset);
}

/*
 * Replace what each node would compute differently with constants (fixed_text.h), both in the text
 * to be sent and in the statement that is to run here.
 */
static void
fix_values(CvgOutgoing *c, CvgUtility *u)
{
	const char *text = cvg_fix_values(c->stmt, c->text, own_offset(u));

	if (text == c->text)
		return;
	c->text = text;
	u->statement = copyObject(u->statement);	/* the tree may be cached */
	u->statement->utilityStmt = copyObject(c->stmt);
}

void
cvg_send_statement(CvgUtility *u, Node *stmt, const char *text, const char *why_local)
{
	/* these may commit, which frees the transaction's memory */
	bool		commits = (cvg_command_is_concurrent(stmt) || IsA(stmt, ReindexStmt)) &&
		PortalContext != NULL;
	MemoryContext old = MemoryContextSwitchTo(commits ? PortalContext : CurrentMemoryContext);
	CvgOutgoing   *c = palloc0_object(CvgOutgoing);

	c->stmt = copyObject(stmt);
	c->text = pstrdup(text);
	c->why_local = why_local;
	c->effects.mcxt = CurrentMemoryContext;
	if (why_local == NULL)
	{
		fix_values(c, u);
		c->text = cvg_text_keeping_trigger_roles(stmt, c->text);
	}
	MemoryContextSwitchTo(old);
	run_and_send(c, u, NULL);
}

const char *
cvg_send_explicit(const char *text, RawStmt *raw)
{
	CvgOutgoing	c = {.stmt = copyObject(raw->stmt),.is_explicit = true};

	c.text = cvg_fix_values(c.stmt, text, 0);
	if (cvg_concurrent_detach(c.stmt) != NULL)
	{
		c.text = cvg_as_whole_detach(&c.stmt, false);
		raw->stmt_location = raw->stmt_len = 0;
	}
	c.effects.mcxt = CurrentMemoryContext;
	run_and_send(&c, NULL, raw);
	return c.id;
}

void
cvg_run_received(CvgUtility *u)
{
	CvgEffects *effects = palloc0_object(CvgEffects);
	Node	   *stmt = copyObject(u->statement->utilityStmt);
	CvgEffects *outer;

	effects->mcxt = CurrentMemoryContext;
	outer = cvg_effects_record(effects);
	PG_TRY();
	{
		cvg_utility_go_on(u);
	}
	PG_FINALLY();
	{
		(void) cvg_effects_record(outer);
	}
	PG_END_TRY();
	cvg_effects_share(effects, stmt);
}
