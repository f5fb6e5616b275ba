/*-------------------------------------------------------------------------
 *
 * numbers.c
 *	  Ids that two nodes never both give out: sequences of this node's own
 *	  numbers, next_id(), uuid7().
 *
 * converge.own_sequences(2, 8) makes every sequence that a replicated table
 * takes values from give out 2, 10, 18, ...: increment 8, and a value that
 * leaves 2 over; and those of no column, which the application asks itself.
 * Nothing else is kept but the two numbers, so a sequence that was set to something
 * else is noticed by its value.  That is looked at after each statement that calls
 * setval(), as loading fixtures and resetting sequences do, after CREATE and ALTER
 * SEQUENCE, and when a table becomes replicated.  Wherever in a statement or function a
 * call of setval() is, the server says when the expression is made ready.
 *
 * The numbers are this node's by its name: a copy of the node that gets another
 * name has none until it is told.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/xact.h"
#include "api/advice.h"
#include "api/ask_peers.h"
#include "api/replicate/numbers.h"
#include "api/run.h"
#include "catalog/node.h"
#include "catalog/objectaccess.h"
#include "catalog/replicated.h"
#include "catalog/sql.h"
#include "errors.h"
#include "executor/executor.h"
#include "guc.h"
#include "log/attach.h"
#include "shmem.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"
#include "utils/timestamp.h"
#include "utils/uuid.h"

/* The low bits of next_id() are the node's, the others a stamp until 2071. */
#define NUMBER_BITS		12
#define MAX_NUMBER		((1 << NUMBER_BITS) - 1)

static ExecutorEnd_hook_type prev_executor_end = NULL;
static object_access_hook_type prev_object_access = NULL;

/* An expression that calls setval() was made ready since we looked at the sequences. */
static bool setval_ready = false;

/* ----------------------------------------------------------------
 *		Sequences
 * ----------------------------------------------------------------
 */

/*
 * Sequences behind columns of replicated tables, and those of no column in the schemas of these
 * tables: of all, of one table, or one sequence.  A sequence that counts down is seen in a
 * mirror, where it counts up: hence the sign.
 */
static const char sequences_query[] =
"SELECT format('%I.%I', n.nspname, s.relname), abs(x.increment), sign(x.increment)::int8,"
"       CASE WHEN x.increment > 0 THEN x.min ELSE -x.max END,"
"       CASE WHEN x.increment > 0 THEN x.max ELSE -greatest(x.min, -9223372036854775807) END, x.certain,"
"       quote_ident(tn.nspname) || '.' || quote_ident(t.relname), quote_ident(a.attname),"
"       a.atttypid IN ('int2'::regtype, 'int4'::regtype, 'int8'::regtype)"
"  FROM (SELECT sequence, relid, attnum, increment, min, max, certain FROM converge.drawn_sequences"
"         WHERE relid = ANY ($2)"
"        UNION ALL SELECT sequence, NULL, NULL, increment, min, max, false FROM converge.loose_sequences"
"         WHERE schema IN (SELECT relnamespace FROM pg_class WHERE oid = ANY ($2))) x"
"  JOIN pg_class s ON s.oid = x.sequence JOIN pg_namespace n ON n.oid = s.relnamespace"
"  LEFT JOIN pg_class t ON t.oid = x.relid LEFT JOIN pg_namespace tn ON tn.oid = t.relnamespace"
"  LEFT JOIN pg_attribute a ON a.attrelid = x.relid AND a.attnum = x.attnum"
" WHERE $1 = 0::oid OR x.relid = $1 OR s.oid = $1"
"       OR x.relid IS NULL AND s.relnamespace = (SELECT relnamespace FROM pg_class WHERE oid = $1 AND relkind <> 'S')"
" ORDER BY x.relid IS NULL, s.oid";

typedef struct DrawnSequence
{
	char	   *name;
	int64		step;
	int64		sign;
	int64		low;
	int64		high;
	bool		certain;		/* a column takes its values from it, not only by the name */
	char	   *table;			/* NULL: the sequence is no column's */
	char	   *column;
	bool		counts;			/* the column holds plain numbers */
} DrawnSequence;

static List *
find_sequences(Oid relid, MemoryContext mcxt)
{
	/* replicate_schema() asks for each of its tables, and must not go through all of them each time */
	List	   *tables = OidIsValid(relid) && cvg_registration_find(relid, NULL) ? list_make1_oid(relid) : cvg_registered_tables();
	uint64		n = cvg_sql(sequences_query, "oO", relid, tables);
	List	   *result = NIL;
	uint64		i;

	for (i = 0; i < n; i++)
	{
		MemoryContext old = MemoryContextSwitchTo(mcxt);
		DrawnSequence *seq = palloc0(sizeof(DrawnSequence));

		seq->name = pstrdup(cvg_sql_text(i, 1));
		seq->step = cvg_sql_int64(i, 2);
		seq->sign = cvg_sql_int64(i, 3);
		seq->low = cvg_sql_int64(i, 4);
		seq->high = cvg_sql_int64(i, 5);
		seq->certain = cvg_sql_bool(i, 6);
		if (cvg_sql_text(i, 7) != NULL && cvg_sql_text(i, 8) != NULL)
		{
			seq->table = pstrdup(cvg_sql_text(i, 7));
			seq->column = pstrdup(cvg_sql_text(i, 8));
			seq->counts = cvg_sql_bool(i, 9);
		}
		result = lappend(result, seq);
		MemoryContextSwitchTo(old);
	}
	return result;
}

/* The first of this node's numbers that is not smaller. */
static int64
align(int64 value, CvgOwnNumbers own)
{
	int64		over = (value - own.number) % own.total;

	if (over < 0)
		over += own.total;
	return over == 0 ? value : value + (own.total - over);
}

/*
 * Applications take blocks of ids from a sequence with another step, as Hibernate does:
 * with ours they give out some of them twice.
 */
static bool
may_have_blocks(const DrawnSequence *seq, CvgOwnNumbers own, int32 former)
{
	return seq->step != 1 && seq->step != own.total && seq->step != former;
}

static void
warn_of_blocks(const DrawnSequence *seq, CvgOwnNumbers own)
{
	ereport(WARNING,
			(seq->certain ?
			 errmsg("sequence %s went on by " INT64_FORMAT ", and goes on by %d now", seq->name, seq->step, own.total) :
			 errmsg("sequence %s goes on by " INT64_FORMAT ", and stays as it is: other nodes may give out the same numbers",
					seq->name, seq->step),
			 errhint("The application may take blocks of ids from it, as Hibernate does. Let it take one at a time (allocationSize = 1)%s.",
					 seq->certain ? "" : psprintf(", then ALTER SEQUENCE %s INCREMENT BY 1, and call converge.own_sequences() again", seq->name))));
}

/*
 * The largest value that was given out, as the sequence counts: by the column, or, where that does not
 * hold plain numbers, by what the peers say of their sequences.
 */
static int64
largest_value(const DrawnSequence *seq, const char *peers)
{
	if (seq->counts)
		(void) cvg_sql(psprintf("SELECT %s(%s)::int8 FROM %s", seq->sign > 0 ? "max" : "min", seq->column, seq->table), "");
	else if (peers != NULL)
		(void) cvg_sql("SELECT $3 * max($3 * (p->'sequences'->>$2)::int8) FROM jsonb_array_elements($1::jsonb) p",
					   "ssl", peers, seq->name, seq->sign);
	else
		return seq->low - 1;
	return cvg_sql_text(0, 1) == NULL ? seq->low - 1 : seq->sign * cvg_sql_int64(0, 1);
}

/*
 * Make a sequence go on with this node's numbers.  adopt: it may not be ours
 * yet, and may be behind rows that came from other nodes: applications compare the
 * two when they start.
 */
static void
follow_sequence(const DrawnSequence *seq, CvgOwnNumbers own, bool adopt, const char *peers)
{
	int64		last;
	int64		next;
	int64		largest;
	bool		called;

	if (adopt && seq->step != own.total)
		(void) cvg_sql(psprintf("ALTER SEQUENCE %s INCREMENT BY " INT64_FORMAT " START WITH " INT64_FORMAT,
								seq->name, seq->sign * own.total, seq->sign * align(seq->low, own)), "");
	(void) cvg_sql(psprintf("SELECT last_value, is_called FROM %s", seq->name), "");
	last = seq->sign * cvg_sql_int64(0, 1);
	called = cvg_sql_bool(0, 2);
	largest = adopt ? largest_value(seq, peers) : seq->low - 1;
	next = align(Max(called ? last + 1 : last, Max(largest + 1, seq->low)), own);
	/* where it would go on by itself there is nothing to do */
	if (next == (called ? last + own.total : last) && largest <= last)
		return;
	if (next > seq->high)
		ereport(WARNING,
				(errmsg("sequence %s has no more numbers for this node", seq->name)));
	else
		(void) cvg_sql("SELECT setval($1::regclass, $2, false)", "sl", seq->name, seq->sign * next);
}

/* What to do with the sequences of one table, or of all. */
typedef struct SequenceWork
{
	Oid			relid;			/* or a sequence */
	CvgOwnNumbers own;
	bool		adopt;
	bool		assign;			/* the numbers are new */
	const char *peers;			/* what they say of themselves, or NULL */
	MemoryContext mcxt;
	List	   *sequences;		/* what was found, in mcxt: those of no column last */
	int			n;				/* how many of them there are */
} SequenceWork;

static void
do_sequences(void *arg)
{
	SequenceWork *work = arg;
	int32		former = cvg_own_numbers().total;
	const char *before = "";
	ListCell   *lc;

	if (work->assign)
		cvg_own_numbers_write(work->own);
	work->sequences = find_sequences(work->relid, work->mcxt);
	if (work->own.number == 0)
		return;
	foreach(lc, work->sequences)
	{
		const DrawnSequence *seq = lfirst(lc);
		bool		blocks = may_have_blocks(seq, work->own, former);

		if (blocks && work->assign)
			warn_of_blocks(seq, work->own);
		if (blocks && !seq->certain)
			continue;
		follow_sequence(seq, work->own, work->adopt, work->peers);
		work->n += strcmp(before, seq->name) != 0;
		before = seq->name;
	}
}

/*
 * As do_sequences().  What the peers have given out of sequences that are new here, and whose column does not
 * tell, is asked first, before anything is locked.
 */
static void
adopt_sequences(SequenceWork *work)
{
	SequenceWork found = {.relid = work->relid,.mcxt = work->mcxt};
	bool		ask = false;
	ListCell   *lc;

	if (work->own.number != 0)
		cvg_run_trusted(do_sequences, &found);
	foreach(lc, found.sequences)
	{
		const DrawnSequence *seq = lfirst(lc);

		ask |= !seq->counts && seq->step != work->own.total;
	}
	if (ask)
		work->peers = cvg_ask_about_peers("which numbers it has given out");
	cvg_run_trusted(do_sequences, work);
}

static char *
loose_names(List *sequences)
{
	StringInfoData names;
	ListCell   *lc;

	initStringInfo(&names);
	foreach(lc, sequences)
	{
		const DrawnSequence *seq = lfirst(lc);

		if (seq->table == NULL)
			appendStringInfo(&names, "%s%s", names.len > 0 ? ", " : "", seq->name);
	}
	return names.len > 0 ? names.data : NULL;
}

void
cvg_numbers_follow(Oid relid, bool advise)
{
	SequenceWork work = {.relid = relid,.own = cvg_own_numbers(),.adopt = true,.mcxt = CurrentMemoryContext};
	const DrawnSequence *first;
	char	   *loose;

	if (!cvg_own_numbers_exist() || (work.own.number == 0 && !advise))
		return;
	if (advise)
		cvg_advise_rows(relid);
	adopt_sequences(&work);
	if (work.own.number != 0 || work.sequences == NIL)
		return;
	first = linitial(work.sequences);
	if (first->table == NULL)
		return;
	loose = loose_names(work.sequences);
	ereport(NOTICE,
			(errmsg("column %s of table %s takes its values from a sequence, and other nodes may give out the same ones",
					first->column, first->table),
			 loose ? errdetail("So may those that the application asks itself: %s.", loose) : 0,
			 errhint("Call converge.own_sequences(1, 16) on this node, converge.own_sequences(2, 16) on the next, and so on.")));
}

CVG_FUNCTION(own_sequences)
{
	SequenceWork work = {
		.own = {PG_GETARG_INT32(0), PG_GETARG_INT32(1)},
		.adopt = true,
		.assign = true,
		.mcxt = CurrentMemoryContext
	};
	CvgOwnNumbers former;

	if (work.own.total < 1 || work.own.total > MAX_NUMBER ||
		work.own.number < 1 || work.own.number > work.own.total)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("node number %d of %d is not possible", work.own.number, work.own.total),
				 errhint("The first number is between 1 and the second. The second is the same on all nodes: at least as many as there will ever be, and at most %d.",
						 MAX_NUMBER)));
	if (cvg_node_name[0] == '\0')
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("this database has no \"converge.node_name\"")));
	former = cvg_own_numbers();
	adopt_sequences(&work);
	if (work.n > 0 && (former.number != work.own.number || former.total != work.own.total))
		ereport(NOTICE,
				(errmsg("ids will not be in the order in which rows arrive: a program that goes on after the last id it has seen misses rows of other nodes"),
				 errhint("Give it a list of new rows that a trigger fills: see \"New rows\" in docs/applications.md.")));
	PG_RETURN_INT32(work.n);
}

static bool
is_setval(Oid function)
{
	return function == F_SETVAL_REGCLASS_INT8 || function == F_SETVAL_REGCLASS_INT8_BOOL;
}

static void
numbers_object_access(ObjectAccessType access, Oid classid, Oid objectid, int subid, void *arg)
{
	if (prev_object_access)
		prev_object_access(access, classid, objectid, subid, arg);
	if (access == OAT_FUNCTION_EXECUTE && is_setval(objectid))
		setval_ready = true;
}

static void
follow_setval(void)
{
	SequenceWork work = {.mcxt = CurrentMemoryContext};

	setval_ready = false;		/* what follows runs statements, too */
	work.own = cvg_own_numbers();
	if (work.own.number != 0)
		cvg_run_trusted(do_sequences, &work);
	setval_ready = false;
}

/* Does a statement return what setval() does?  Then statements in its arguments have ended before. */
static bool
sets_sequence(const PlannedStmt *stmt)
{
	ListCell   *lc;

	if (stmt->commandType != CMD_SELECT || stmt->planTree == NULL)
		return false;
	foreach(lc, stmt->planTree->targetlist)
	{
		const FuncExpr *call = (const FuncExpr *) ((const TargetEntry *) lfirst(lc))->expr;

		if (call != NULL && IsA(call, FuncExpr) && is_setval(call->funcid))
			return true;
	}
	return false;
}

static void
numbers_executor_end(QueryDesc *queryDesc)
{
	bool		set = !cvg_running_command && (setval_ready || sets_sequence(queryDesc->plannedstmt)) &&
		(queryDesc->estate->es_top_eflags & EXEC_FLAG_EXPLAIN_ONLY) == 0;

	if (prev_executor_end)
		prev_executor_end(queryDesc);
	else
		standard_ExecutorEnd(queryDesc);
	if (set)
		follow_setval();
}

/* A block of code may call it without any statement. */
void
cvg_numbers_utility(CvgUtility *u)
{
	bool		code = IsA(u->statement->utilityStmt, DoStmt) || IsA(u->statement->utilityStmt, CallStmt);

	cvg_utility_go_on(u);
	if (code && setval_ready && !cvg_running_command)
		follow_setval();
}

void
cvg_numbers_hook_init(void)
{
	prev_executor_end = ExecutorEnd_hook;
	ExecutorEnd_hook = numbers_executor_end;
	prev_object_access = object_access_hook;
	object_access_hook = numbers_object_access;
}

/* ----------------------------------------------------------------
 *		Values for defaults
 * ----------------------------------------------------------------
 */

CVG_FUNCTION(next_id)
{
	CvgOwnNumbers own = cvg_own_numbers();

	if (own.number == 0)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("this node has no number"),
				 errhint("Call converge.own_sequences(1, 16) on this node, converge.own_sequences(2, 16) on the next, and so on.")));
	PG_RETURN_INT64(cvg_stamp_draw(cvg_db()) << NUMBER_BITS | own.number);
}

/*
 * RFC 9562: 48 bits of milliseconds, the version, 12 bits that we use for the
 * part of the millisecond, the variant, 62 random bits.
 */
CVG_FUNCTION(uuid7)
{
	static TimestampTz last = 0;
	pg_uuid_t  *uuid = palloc(sizeof(pg_uuid_t));
	TimestampTz now = GetCurrentTimestamp();
	uint64		ms;
	uint32		part;
	int			i;

	now = last = Max(now, last + 1);	/* in order within a session */
	now += (POSTGRES_EPOCH_JDATE - UNIX_EPOCH_JDATE) * USECS_PER_DAY;
	ms = (uint64) now / 1000;
	part = (uint32) ((uint64) now % 1000 * 4096 / 1000);
	cvg_strong_random(uuid->data + 8, UUID_LEN - 8);
	for (i = 0; i < 6; i++)
		uuid->data[i] = (unsigned char) (ms >> (40 - 8 * i));
	uuid->data[6] = 0x70 | part >> 8;
	uuid->data[7] = part & 0xff;
	uuid->data[8] = (uuid->data[8] & 0x3f) | 0x80;
	PG_RETURN_UUID_P(uuid);
}
