/*-------------------------------------------------------------------------
 *
 * copy.c
 *	  COPY FROM that takes values from shared sequences.
 *
 * From a "shared" sequence, each node generates only the values of its own sequence offset (2 of 16
 * has 2, 18, 34, ...).  That is enforced by "rerouting": the planner hook replaces nextval() with
 * our function (reroute.c).  But COPY evaluates defaults without the planner, so this step of the
 * utility hook handles it.
 *
 * Usually the sequence's increment alone keeps the server within the node's offset.  Then the
 * server runs the COPY, and we only leave a "mark" afterwards: a replicated row that says how far
 * the sequence has got (marks.c).  In the other cases, such as an increment above 1, CYCLE or
 * CACHE, we set the COPY up ourselves, reroute its defaults, and have the server run it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/xact.h"
#include "commands/copy.h"
#include "commands/copyfrom_internal.h"
#include "nodes/makefuncs.h"
#include "nodes/nodeFuncs.h"
#include "optimizer/optimizer.h"
#include "parser/parse_clause.h"
#include "parser/parse_collate.h"
#include "schema/ids/calls.h"
#include "schema/ids/gaps.h"
#include "schema/ids/ids.h"
#include "schema/ids/marks.h"
#include "steps.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/rights/copy_checks.h"
#include "storage/table/user_tables.h"

/* What the defaults that a COPY will evaluate do with shared sequences. */
typedef struct CopyDefaults
{
	Oid			schema;			/* of the table, for unqualified names of sequences */
	List	   *sequences;		/* the shared sequences that they use (CvgSequence *) */
	bool		reroute;		/* must they call our nextval()? */
} CopyDefaults;

/* Add the shared sequences that a default uses to the CopyDefaults in arg.  A tree walker. */
static bool
find_sequences(Node *node, void *arg)
{
	CopyDefaults *defaults = arg;
	CvgSequence *seq = node != NULL ? cvg_sequence(cvg_nextval_sequence(node, defaults->schema)) :
									  NULL;

	if (seq == NULL && node != NULL && IsA(node, FuncExpr))
		return find_sequences((Node *) cvg_all_arguments((FuncExpr *) node), arg);
	if (seq == NULL)
		return expression_tree_walker(node, find_sequences, arg);
	defaults->sequences = lappend(defaults->sequences, seq);

	/*
	 * may_be_reset: it is unlogged, and a crash may have reset it.  The stride is the distance
	 * between two values of this node.  The last case is a sequence that has gone back to values
	 * that it had skipped, and has used values ahead of it.
	 */
	defaults->reroute |= seq->cycles || seq->caches || seq->may_be_reset ||
		seq->increment != seq->share.stride ||
		cvg_id_next_drawn(cvg_gaps_read(seq), cvg_sequence_next(seq, NULL)) != CVG_ID_EXHAUSTED;
	return false;
}

/*
 * Return what the defaults of a COPY FROM do with shared sequences.  With the option DEFAULT, the
 * input can ask for the default of any column.
 */
static CopyDefaults
examine_defaults(const CopyStmt *copy, Relation rel)
{
	CopyDefaults defaults = {RelationGetNamespace(rel)};
	List	   *given = CopyGetAttnums(RelationGetDescr(rel), rel, copy->attlist);
	bool		any_column = false;

	foreach_node(DefElem, option, copy->options)
		any_column |= strcmp(option->defname, "default") == 0;
	cvg_foreach_column(att, rel)
	{
		if (!att->attgenerated && (any_column || !list_member_int(given, att->attnum)))
			(void) find_sequences(build_column_default(rel, att->attnum), &defaults);
	}
	defaults.reroute |= any_column && defaults.sequences != NIL;
	return defaults;
}

/* Return the WHERE clause of a COPY in the form that BeginCopyFrom() takes, or NULL. */
static Node *
row_filter(ParseState *pstate, Node *clause)
{
	if (clause == NULL)
		return NULL;
	clause = transformWhereClause(pstate, copyObject(clause), EXPR_KIND_COPY_WHERE, "WHERE");
	assign_expr_collations(pstate, clause);
	return (Node *) make_ands_implicit(expression_planner((Expr *) clause));
}

/* Replace the defaults that BeginCopyFrom() has prepared with rerouted ones. */
static void
reroute_defaults(CopyFromState input, Relation rel)
{
	int			n = CVG_COPY_DEFAULTS_BY_COLUMN ? RelationGetNumberOfAttributes(rel) :
		input->num_defaults;

	for (int i = 0; i < n; i++)
	{
		if (CVG_COPY_DEFAULTS_BY_COLUMN && TupleDescAttr(RelationGetDescr(rel), i)->attisdropped)
			continue;
		if (input->defexprs[i] != NULL)
			input->defexprs[i] =
				ExecInitExpr((Expr *) cvg_reroute((Node *) input->defexprs[i]->expr), NULL);
	}
}

/* Run a COPY FROM as the server's DoCopy() would, but with rerouted defaults. */
static void
copy_rerouted(CvgUtility *u, const CopyStmt *copy, Relation rel)
{
	ParseState *pstate = cvg_copy_check(copy, u->text);
	Node	   *filter = row_filter(pstate, copy->whereClause);
	CopyFromState input;
	uint64		rows;

	Assert(copy->is_from);
	Assert(CheckRelationLockedByMe(rel, RowExclusiveLock, false));

	input = BeginCopyFrom(pstate, rel, filter, copy->filename, copy->is_program, NULL,
						  copy->attlist, copy->options);
	reroute_defaults(input, rel);
	rows = CopyFrom(input);
	EndCopyFrom(input);
	CommandCounterIncrement();
	if (u->completion != NULL)
		SetQueryCompletion(u->completion, CMDTAG_COPY, rows);
}

/*
 * Set or clear the flag that keeps rows.c from taking the ids of these sequences for ids that the
 * application has chosen, and moving the sequences past them.
 */
static void
set_copying(List *sequences, bool copying)
{
	foreach_ptr(CvgSequence, seq, sequences)
		seq->copying = copying;
}

/* Let the server run a COPY, and then mark the values that it has taken from these sequences. */
static void
copy_and_mark(CvgUtility *u, List *sequences)
{
	int64	   *firsts = palloc_array(int64, list_length(sequences));
	int			i;

	(void) cvg_db();			/* after a restore, wait until used values are skipped */
	for (i = 0; i < list_length(sequences); i++)
		firsts[i] = cvg_sequence_next(list_nth(sequences, i), NULL);
	set_copying(sequences, true);
	PG_TRY();
	{
		cvg_utility_go_on(u);
	}
	PG_FINALLY();
	{
		set_copying(sequences, false);
	}
	PG_END_TRY();
	for (i = 0; i < list_length(sequences); i++)
	{
		CvgSequence *seq = list_nth(sequences, i);

		cvg_forget_setval(seq->relid);

		/* no mark is needed if no value was taken, or an earlier mark has "covered" them */
		cvg_mark_position(seq, firsts[i], Max(seq->covered, firsts[i] - seq->share.step));
	}
}

/*
 * Run a statement; keep the defaults of a COPY FROM within this node's offset.  A utility hook
 * step.
 */
void
cvg_ids_copy_utility(CvgUtility *u)
{
	const CopyStmt *copy = (CopyStmt *) u->statement->utilityStmt;
	CopyDefaults defaults = {InvalidOid};
	Relation	rel = NULL;

	if (IsA(copy, CopyStmt) && copy->is_from && !XactReadOnly && !IsInParallelMode() &&
		cvg_extension_exists())
		rel = table_openrv_extended(copy->relation, RowExclusiveLock, true);
	if (rel != NULL)
	{
		defaults = examine_defaults(copy, rel);
		if (defaults.reroute)
			copy_rerouted(u, copy, rel);
		table_close(rel, NoLock);
	}
	if (defaults.sequences == NIL)
		cvg_utility_go_on(u);
	else if (!defaults.reroute)
		copy_and_mark(u, defaults.sequences);
}
