/*-------------------------------------------------------------------------
 *
 * sent_defaults.c
 *	  Computing the default of a new column once, for the existing rows of all nodes.
 *
 * For ADD COLUMN ... DEFAULT now(), the server computes one value and stores it in the catalog,
 * without writing a row.  To get the same on all nodes, the migrating node computes the value in
 * the user's session, and sends it in the migration's record.  Every node, that one included, then
 * adds the column with the value as its default, and afterwards sets the default that the user has
 * written.  Constraints, indexes and the table's history (history.c) all see the value that was
 * sent.
 *
 * A volatile default gives each row its own value.  We then compute and send what is the same for
 * all rows, such as the time in now() + random() * interval '1 day'.  first_value.c does the rest.
 *
 * For its random values we draw a secret.  That travels in a note of its own, which precedes the
 * command, and the record has only the note's id.  All branches get the record, but the note is
 * withheld from them, also from later ones, unless they have rows of the table.  If they have
 * none, the note also takes a value that may have been read from the database, and the record has a
 * null in its place.
 *
 * A command that comes without values, as those of releases before 0.7.0 do, is left to
 * first_value.c altogether.  schema/run/twin_defaults.c deals with a command that two nodes have
 * each run, with different values.
 *
 * The exported functions are described in sent_defaults.h.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/transam.h"
#include "access/xact.h"
#include "catalog/heap.h"
#include "catalog/pg_attrdef.h"
#include "catalog/pg_inherits.h"
#include "catalog/pg_type.h"
#include "lib/ilist.h"
#include "node/catalog/history.h"
#include "node/catalog/replicated.h"
#include "node/catalog/terms.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "nodes/makefuncs.h"
#include "nodes/nodeFuncs.h"
#include "nodes/pathnodes.h"
#include "optimizer/optimizer.h"
#include "parser/parse_coerce.h"
#include "parser/parse_collate.h"
#include "parser/parse_type.h"
#include "schema/history/sent_defaults.h"
#include "schema/notes/notes.h"
#include "storage/history/alter_type_using.h"
#include "storage/history/first_value.h"
#include "storage/history/secret.h"
#include "storage/lmgr.h"
#include "storage/table/user_tables.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/ruleutils.h"
#include "utils/timestamp.h"

/* Return the DEFAULT clause of a column definition, or NULL. */
static Constraint *
default_clause(const ColumnDef *def)
{
	foreach_node(Constraint, constraint, def->constraints)
	{
		if (constraint->contype == CONSTR_DEFAULT)
			return constraint;
	}
	return NULL;
}

/*
 * Return the definitions (ColumnDef *) of the columns that a statement adds to a table of the
 * current user, and set *relid to the table.
 */
static List *
added_columns(Node *stmt, Oid *relid)
{
	const AlterTableStmt *alter = (AlterTableStmt *) stmt;
	List	   *columns = NIL;

	if (!IsA(stmt, AlterTableStmt) || alter->objtype != OBJECT_TABLE)
		return NIL;
	*relid = RangeVarGetRelid(alter->relation, NoLock, true);
	if (!OidIsValid(*relid) || !cvg_class_ownercheck(*relid, GetUserId()))
		return NIL;
	foreach_node(AlterTableCmd, cmd, alter->cmds)
	{
		if (cmd->subtype == AT_AddColumn)
			columns = lappend(columns, cmd->def);
	}
	return columns;
}

/* Does a statement have a subcommand of this kind for a column? */
static bool
has_subcommand(Node *stmt, AlterTableType kind, const char *column)
{
	foreach_node(AlterTableCmd, cmd, castNode(AlterTableStmt, stmt)->cmds)
	{
		if (cmd->subtype == kind && strcmp(cmd->name, column) == 0)
			return true;
	}
	return false;
}

/* Will a table get a new column of this name, rather than keep one that it has? */
static bool
gets_column(Oid relid, Node *stmt, const char *column)
{
	return get_attnum(relid, column) == InvalidAttrNumber ||
		has_subcommand(stmt, AT_DropColumn, column);
}

/* ----------------------------------------------------------------
 *		Computing
 * ----------------------------------------------------------------
 */

/* Return a copy of an expression in which clock_timestamp() is a constant.  A tree mutator. */
static Node *
stop_the_clock(Node *node, void *arg)
{
	if (node != NULL && IsA(node, FuncExpr) && ((FuncExpr *) node)->funcid == F_CLOCK_TIMESTAMP)
		return (Node *) makeConst(TIMESTAMPTZOID, -1, InvalidOid, sizeof(TimestampTz),
								  TimestampTzGetDatum(GetCurrentTimestamp()), false,
								  FLOAT8PASSBYVAL);
	return expression_tree_mutator(node, stop_the_clock, arg);
}

/* Return an expression with constants in place of all its parts that are not volatile. */
static Node *
compute_stable_parts(Node *expr)
{
	PlannerInfo *root = makeNode(PlannerInfo);

	expr = (Node *) expression_planner((Expr *) stop_the_clock(expr, NULL));
	if (!contain_volatile_functions(expr))
		return (Node *) evaluate_expr((Expr *) expr, exprType(expr), exprTypmod(expr),
									  exprCollation(expr));

	/* this is the planner's way to evaluate stable functions too */
	root->glob = makeNode(PlannerGlobal);
	return estimate_expression_value(root, expr);
}

/* Call compute_stable_parts(), but leave making a CRDT to each node.  A tree mutator. */
static Node *
compute_plain_parts(Node *node, void *arg)
{
	return node == NULL || cvg_builds_crdt(node) ?
		expression_tree_mutator(node, compute_plain_parts, arg) : compute_stable_parts(node);
}

/* The argument and result of compute_default(). */
typedef struct Computation
{
	const ColumnDef *def;
	char	   *text;			/* stays NULL if there is nothing to send */
	bool		needs_secret;	/* it is random, and all nodes can use a secret */
	char	   *null;			/* the text of a null of its type, if it may have read data */
} Computation;

/* May a function tell what is in the database or its session?  A check_function_callback. */
static bool
function_reads_data(Oid function, void *arg)
{
	return func_volatile(function) != PROVOLATILE_IMMUTABLE &&
		(function >= FirstNormalObjectId || strstr(get_func_name(function), "xml") != NULL ||
		 strcmp(get_func_name(function), "current_setting") == 0);
}

/* Does an expression call such a function?  A tree walker. */
static bool
reads_data(Node *node, void *arg)
{
	return node != NULL && (check_functions_in_node(node, function_reads_data, NULL) ||
							expression_tree_walker(node, reads_data, NULL));
}

/* Compute the default to send for a column.  A CvgAttemptFn. */
static void
compute_default(void *arg)
{
	Computation *c = arg;
	const Constraint *clause = default_clause(c->def);
	int32		typmod;
	Oid			type;
	Oid			base;
	Node	   *expr;
	Node	   *computed;
	int			nest;

	typenameTypeIdAndMod(NULL, c->def->typeName, &type, &typmod);
	base = getBaseTypeAndTypmod(type, &typmod);
	expr = clause == NULL ? get_typdefault(type) :
		cookDefault(make_parsestate(NULL), copyObject(clause->raw_expr), base, typmod,
					c->def->colname, '\0');

	if (!cvg_default_is_mutable(expr))
		return;
	computed = compute_plain_parts(expr, NULL);
	c->needs_secret = cvg_default_chance(computed) != CVG_NO_CHANCE;
	if (equal(computed, expr) && !c->needs_secret)
		return;
	nest = cvg_codec_enter();
	c->text = deparse_expression(computed, NIL, false, true);
	if (!equal(computed, expr) && reads_data(expr, NULL))
		c->null = deparse_expression((Node *) makeNullConst(base, -1, InvalidOid), NIL, false,
									 true);
	cvg_codec_leave(nest);
}

/*
 * Might a column have a default to compute?  This spares most columns a subtransaction, whose end
 * costs the server time for each table that the migration has changed.
 */
static bool
may_have_default(const ColumnDef *def)
{
	const Constraint *clause = default_clause(def);

	if (clause == NULL)
		return get_typtype(LookupTypeNameOid(NULL, def->typeName, true)) == TYPTYPE_DOMAIN;

	/* the parser makes a constant of a quoted literal */
	return !IsA(clause->raw_expr, A_Const) || !IsA(&((A_Const *) clause->raw_expr)->val, String);
}

/*
 * Send the secrets of a column of these tables, and return the id of their note; "" if there are
 * none.  This may replace c->text by a null.
 */
static const char *
send_secret(List *tables, Computation *c)
{
	CvgNote		note = cvg_note_about(CVG_NOTE_SECRET, linitial_oid(tables));
	CvgReach	least = CVG_REACH_ALL;
	CvgReach	most = CVG_REACH_NONE;

	foreach_oid(relid, tables)
	{
		least = Min(least, cvg_table_access(relid).read);
		most = Max(most, cvg_table_access(relid).read);
	}
	note.number = cvg_history_table_number(linitial_oid(tables));
	if (c->null != NULL && most == CVG_REACH_NONE)
	{
		note.secret.text = c->text;
		c->text = c->null;
	}
	if (c->needs_secret)
		note.secret.value = cvg_secret_draw();
	else if (note.secret.text == NULL)
		return "";
	note.is_withheld = most == CVG_REACH_NONE || (least != CVG_REACH_ALL && cvg_branches() == NIL);
	note.secret.tells_branches = !note.is_withheld && least != CVG_REACH_ALL;
	cvg_note_write(&note);
	return note.id;
}

List *
cvg_defaults_compute(Node *stmt)
{
	List	   *defaults = NIL;
	Oid			named = InvalidOid;

	foreach_node(ColumnDef, def, added_columns(stmt, &named))
	{
		Computation c = {def};
		List	   *tables = NIL;
		const char *secret_note;

		foreach_oid(relid, may_have_default(def) ? cvg_inheritance_tree(named) : NIL)
		{
			if (cvg_registration_find(relid, NULL) && gets_column(relid, stmt, def->colname))
				tables = lappend_oid(tables, relid);
		}
		if (tables == NIL)
			continue;

		/* if this fails, so will the command, and the server has the better message */
		cvg_rethrow_if_canceled(cvg_attempt(compute_default, &c));
		secret_note = c.text != NULL ? send_secret(tables, &c) : "";
		foreach_oid(relid, c.text != NULL ? tables : NIL)
		{
			CvgSentDefault *sent = palloc_object(CvgSentDefault);

			*sent = (CvgSentDefault) {
				get_namespace_name(get_rel_namespace(relid)), get_rel_name(relid),
				cvg_history_table_number(relid), def->colname, c.text, secret_note
			};
			defaults = lappend(defaults, sent);
		}
	}
	return defaults;
}

/* ----------------------------------------------------------------
 *		Running the command
 * ----------------------------------------------------------------
 */

/* A column whose default has been replaced. */
typedef struct Substitution
{
	const char *column;
	Node	   *written;		/* the user's default, not analyzed; NULL if the type has it */
	List	   *relids;			/* the tables and partitions on which to restore it */
	CvgSentSecret sent;
	dlist_node	link;			/* in "running" */
	MemoryContextCallback on_abort;
} Substitution;

/* The substitutions of the running statements, the innermost first; in CurTransactionContext. */
static dlist_head running = DLIST_STATIC_INIT(running);

/* Take a Substitution out of the running ones, unless that has been done. */
static void
end_substitution(void *arg)
{
	Substitution *s = arg;

	dlist_delete(&s->link);
	s->link.prev = s->link.next = &s->link;
}

/* Return what the note of a sent default says.  The secret is unknown if it was withheld. */
static CvgSentSecret
read_secret(const CvgSentDefault *sent)
{
	CvgNote		note;

	if (sent->secret_note[0] == '\0')
		return (CvgSentSecret) {NULL};
	if (!cvg_note_find(sent->secret_note, &note) || note.kind != CVG_NOTE_SECRET)
		return (CvgSentSecret) {CVG_UNKNOWN_SECRET};
	return (CvgSentSecret) {note.secret.value[0] != '\0' ? note.secret.value : NULL,
		note.secret.tells_branches};
}

const char *
cvg_default_text(const CvgSentDefault *sent)
{
	CvgNote		note;

	return sent->secret_note[0] != '\0' && cvg_note_find(sent->secret_note, &note) &&
		note.kind == CVG_NOTE_SECRET && note.secret.text[0] != '\0' ? note.secret.text : sent->text;
}

const char *
cvg_default_secret(const CvgSentDefault *sent)
{
	return read_secret(sent).secret;
}

const CvgSentSecret *
cvg_sent_secret(const char *column)
{
	dlist_iter	iter;

	dlist_foreach(iter, &running)
	{
		Substitution *s = dlist_container(Substitution, link, iter.cur);

		if (strcmp(s->column, column) == 0)
			return s->sent.secret != NULL ? &s->sent : NULL;
	}
	return NULL;
}

/*
 * Parse a default that was sent, for the server to analyze in this session.  Of the settings that
 * we write values with, only lc_monetary gives a text that other settings misread.
 */
static Node *
parse_for_session(const char *text)
{
	char	   *monetary = pstrdup(GetConfigOption("lc_monetary", false, false));
	int			nest = cvg_codec_enter();
	Node	   *expr = cookDefault(make_parsestate(NULL), cvg_parse_expression(text), InvalidOid,
								   -1, NULL, '\0');

	cvg_pin_setting(&nest, strcmp(monetary, "C") == 0, "lc_monetary", monetary);
	text = deparse_expression(expr, NIL, false, true);
	cvg_codec_leave(nest);
	return cvg_parse_expression(text);
}

/* Replace the default in a column definition of a statement about the table relid. */
static Substitution *
substitute(Node *stmt, Oid relid, ColumnDef *def, const CvgSentDefault *sent)
{
	Substitution *s = MemoryContextAllocZero(CurTransactionContext, sizeof(Substitution));
	Constraint *clause = default_clause(def);

	if (clause == NULL)
	{
		clause = makeNode(Constraint);
		clause->contype = CONSTR_DEFAULT;
		clause->location = -1;
		def->constraints = lappend(def->constraints, clause);
	}
	s->column = def->colname;
	s->written = clause->raw_expr;
	clause->raw_expr = parse_for_session(cvg_default_text(sent));
	s->sent = read_secret(sent);
	s->on_abort = (MemoryContextCallback) {end_substitution, s};
	dlist_push_head(&running, &s->link);
	MemoryContextRegisterResetCallback(CurTransactionContext, &s->on_abort);

	/* the statement may go on to set another default by itself */
	foreach_oid(member, has_subcommand(stmt, AT_ColumnDefault, s->column) ? NIL :
				find_all_inheritors(relid, NoLock, NULL))
	{
		if (gets_column(member, stmt, s->column))
			s->relids = lappend_oid(s->relids, member);
	}
	return s;
}

List *
cvg_defaults_substitute(Node *stmt, List *defaults)
{
	List	   *substituted = NIL;
	Oid			relid = InvalidOid;

	foreach_node(ColumnDef, def, defaults != NIL ? added_columns(stmt, &relid) : NIL)
	{
		const CvgSentDefault *found = NULL;

		foreach_ptr(CvgSentDefault, sent, defaults)
			found = strcmp(sent->column, def->colname) == 0 ? sent : found;
		if (found == NULL || !gets_column(relid, stmt, def->colname))
			continue;

		/* no partition or child may be added between now and the command */
		LockRelationOid(relid, AccessExclusiveLock);
		substituted = lappend(substituted, substitute(stmt, relid, def, found));
	}
	return substituted;
}

/* Replace the default of one table's column, as ALTER TABLE ONLY ... SET DEFAULT does. */
static void
restore_default(Oid relid, const Substitution *s)
{
	AttrNumber	attnum = get_attnum(relid, s->column);
	RawColumnDefault written = {attnum, copyObject(s->written)};
	Relation	rel;

	if (attnum <= 0)
		return;					/* an event trigger has dropped or renamed it */
	RemoveAttrDefault(relid, attnum, DROP_RESTRICT, false, true);
	CommandCounterIncrement();
	if (s->written == NULL)
		return;
	rel = table_open(relid, AccessExclusiveLock);
	(void) AddRelationNewConstraints(rel, list_make1(&written), NIL, false, true, false, NULL);
	table_close(rel, NoLock);
	CommandCounterIncrement();
}

void
cvg_defaults_restore(List *substituted)
{
	if (substituted != NIL)
		CommandCounterIncrement();
	foreach_ptr(Substitution, s, substituted)
	{
		end_substitution(s);
		foreach_oid(relid, s->relids)
			restore_default(relid, s);
	}
}
