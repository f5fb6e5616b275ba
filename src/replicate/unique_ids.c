/*-------------------------------------------------------------------------
 *
 * unique_ids.c
 *	  Ids that no two nodes both give out: per-node sequence values, next_id() and uuid7().
 *
 * converge.own_sequences(2, 8) makes sequences give out 2, 10, 18, ...: the increment is 8, and
 * each value leaves a remainder of 2.  That applies to the sequences behind columns of replicated
 * tables, and to those in the same schemas that belong to no column.
 *
 * Only the two numbers are stored, so a sequence that was set to something else is recognized by
 * its value.  We check after each statement that calls setval(), as loading fixtures does, after
 * CREATE and ALTER SEQUENCE, and when a table becomes replicated.  The object access hook reports
 * calls of setval(), however deeply they are nested.
 *
 * The numbers are tied to the node's name: a copy of the node under another name has none until it
 * is given some.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "catalog/node.h"
#include "catalog/objectaccess.h"
#include "catalog/roster.h"
#include "catalog/sql.h"
#include "core/gossip/id_shares.h"
#include "errors.h"
#include "executor/executor.h"
#include "log/attach.h"
#include "replicate/replicate.h"
#include "shmem.h"
#include "shmem/stamps.h"
#include "table/relrow.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/timestamp.h"
#include "utils/uuid.h"

#define NUMBERS_HINT \
	"Call converge.own_sequences(1, 16) on this node, converge.own_sequences(2, 16) on the next, " \
	"and so on."

static ExecutorEnd_hook_type prev_executor_end = NULL;
static object_access_hook_type prev_object_access = NULL;

/* An expression that calls setval() was initialized since we last checked the sequences. */
static bool setval_ready = false;

/* ----------------------------------------------------------------
 *		Sequences
 * ----------------------------------------------------------------
 */

/*
 * The sequences behind columns of some tables, then those of no column in the schemas of these
 * tables.  The values of a sequence that counts down are negated, so that all count up.
 */
static const char sequences_query[] =
"SELECT format('%I.%I', n.nspname, s.relname), abs(x.increment), sign(x.increment)::int8,"
"       CASE WHEN x.increment > 0 THEN x.min ELSE -x.max END,"
"       CASE WHEN x.increment > 0 THEN x.max ELSE -greatest(x.min, -9223372036854775807) END, "
"x.certain,"
"       x.relid::int8, x.attnum::int8, (SELECT seqstart FROM pg_sequence "
"WHERE seqrelid = x.sequence)"
"  FROM (SELECT sequence, relid, attnum, increment, min, max, certain FROM converge.drawn_sequences"
"         WHERE relid = ANY ($1)"
"        UNION ALL SELECT sequence, NULL, NULL, increment, min, max, false "
"FROM converge.loose_sequences"
"         WHERE schema IN (SELECT relnamespace FROM pg_class WHERE oid = ANY ($1))) x"
"  JOIN pg_class s ON s.oid = x.sequence JOIN pg_namespace n ON n.oid = s.relnamespace"
" WHERE $2 IN (0::oid, x.sequence) ORDER BY x.relid IS NULL, s.oid";

/*
 * Until ALTER EXTENSION UPDATE, the views of 0.2.0 know only sequences of columns, and only those
 * that count up.
 */
static const char sequences_query_0_2[] =
"SELECT format('%I.%I', n.nspname, s.relname), x.increment, 1::int8, x.min, q.seqmax, true, "
"x.relid::int8, x.attnum::int8, q.seqstart"
"  FROM converge.drawn_sequences x JOIN pg_sequence q ON q.seqrelid = x.sequence"
"  JOIN pg_class s ON s.oid = x.sequence JOIN pg_namespace n ON n.oid = s.relnamespace"
" WHERE x.relid = ANY ($1) AND $2 IN (0::oid, x.sequence) ORDER BY s.oid";

typedef struct DrawnSequence
{
	char	   *name;
	int64		step;
	int64		sign;
	int64		low;
	int64		high;
	int64		start;			/* where RESTART goes */
	bool		certain;		/* a column surely uses it; this is no guess from its name */
	Oid			relid;			/* invalid if the sequence belongs to no column */
	const char *column;			/* quoted */
	bool		counts;			/* the column holds plain numbers */
} DrawnSequence;

/*
 * The query may read whole catalogs, so run it once for all tables and never once for each.  "only"
 * may name a sequence.
 */
static List *
find_sequences(List *tables, Oid only)
{
	CvgTrusted	caller = cvg_trusted_begin();
	bool		updated = OidIsValid(cvg_relation_named(CVG_SCHEMA, "loose_sequences"));
	uint64		n = cvg_sql(updated ? sequences_query : sequences_query_0_2, "Oo", tables, only);
	List	   *result = NIL;

	MemoryContextSwitchTo(caller.mcxt);
	for (uint64 i = 0; i < n; i++)
	{
		DrawnSequence *seq = palloc0_object(DrawnSequence);
		Oid			relid = (Oid) cvg_sql_int64(i, 7);
		AttrNumber	attnum = (AttrNumber) cvg_sql_int64(i, 8);
		char	   *column = get_attname(relid, attnum, true);
		Oid			type = get_atttype(relid, attnum);

		seq->name = cvg_sql_text(i, 1);
		seq->step = cvg_sql_int64(i, 2);
		seq->sign = cvg_sql_int64(i, 3);
		seq->low = cvg_sql_int64(i, 4);
		seq->high = cvg_sql_int64(i, 5);
		seq->start = seq->sign * cvg_sql_int64(i, 9);
		seq->certain = cvg_sql_bool(i, 6);
		if (column != NULL)
		{
			seq->relid = relid;
			seq->column = quote_identifier(column);
			seq->counts = type == INT2OID || type == INT4OID || type == INT8OID;
		}
		result = lappend(result, seq);
	}
	cvg_trusted_end(&caller);
	return result;
}

/* The smallest of this node's numbers that is not less than the value. */
static int64
align(int64 value, CvgOwnNumbers own)
{
	int64		over = (value - own.number) % own.total;

	return value + (own.total - over) % own.total;
}

/*
 * The largest value given out so far.  The column tells, or, if it does not hold plain numbers, the
 * peers do.
 */
static int64
largest_value(const DrawnSequence *seq, const char *peers)
{
	char	   *value = NULL;

	if (seq->counts)
		value = cvg_ask_table(psprintf("SELECT %s(%s) FROM %s", seq->sign > 0 ? "max" : "min",
									   seq->column, cvg_qualified_name(seq->relid)),
							  seq->relid);
	else if (peers != NULL)
		value = cvg_trusted_text("SELECT $3 * max($3 * (p->'sequences'->>$2)::int8) "
								 "FROM jsonb_array_elements($1::jsonb) p",
								 "ssl", peers, seq->name, seq->sign);
	return value == NULL ? seq->low - 1 : seq->sign * pg_strtoint64(value);
}

/*
 * Make a sequence continue with this node's numbers.  With adopt, it may still have another
 * increment, or another node's start, and may be behind rows from other nodes, which some
 * applications check when they start.
 */
static void
follow_sequence(const DrawnSequence *seq, CvgOwnNumbers own, bool adopt, const char *peers)
{
	int64		start = align(seq->step != own.total ? seq->low : seq->start, own);
	int64		last;
	int64		next;
	int64		largest;
	bool		called;

	if (adopt && (seq->step != own.total || seq->start != start))
		(void) cvg_sql(psprintf("ALTER SEQUENCE %s INCREMENT BY " INT64_FORMAT
								" START WITH " INT64_FORMAT,
								seq->name, seq->sign * own.total, seq->sign * start),
					   "");
	(void) cvg_sql(psprintf("SELECT last_value, is_called FROM %s", seq->name), "");
	last = seq->sign * cvg_sql_int64(0, 1);
	called = cvg_sql_bool(0, 2);
	largest = adopt ? largest_value(seq, peers) : seq->low - 1;
	next = align(Max(called ? last + 1 : last, Max(largest + 1, seq->low)), own);
	/* nothing to do if that is its next value anyway */
	if (next == (called ? last + own.total : last) && largest <= last)
		return;
	if (next > seq->high)
		ereport(WARNING,
				(errmsg("sequence %s has no values left for this node", seq->name)));
	else
		(void) cvg_sql("SELECT setval($1::regclass, $2, false)", "sl", seq->name, seq->sign * next);
}

typedef struct SequenceWork
{
	List	   *sequences;
	CvgOwnNumbers own;
	bool		adopt;			/* see follow_sequence() */
	bool		assign;			/* the numbers are new */
	bool		unused;			/* so are the sequences, on all nodes */
	const char *peers;			/* the peers' facts, or NULL */
	int			n;				/* result: how many sequences use our numbers */
} SequenceWork;

static void
do_sequences(void *arg)
{
	SequenceWork *work = arg;
	int32		former = cvg_own_numbers().total;
	const char *before = "";

	if (work->assign)
		cvg_own_numbers_write(work->own);
	foreach_ptr(DrawnSequence, seq, work->sequences)
	{
		/*
		 * A sequence with another increment may hand out blocks of ids, as Hibernate's do.  With
		 * our increment the application would use some ids twice.
		 */
		bool		blocks = seq->step != 1 && seq->step != work->own.total && seq->step != former;

		if (blocks && (work->assign || (work->adopt && seq->certain)))
			ereport(WARNING,
					(seq->certain ?
						 errmsg("increment of sequence %s changes from " INT64_FORMAT " to %d",
								seq->name, seq->step, work->own.total) :
						 errmsg("sequence %s keeps its increment of " INT64_FORMAT
								", so other nodes can generate the same ids",
								seq->name, seq->step),
					 errhint("The application might allocate blocks of ids from it, "
							 "as Hibernate does. Configure it to allocate one at a time "
							 "(allocationSize = 1)%s.",
							 seq->certain ? "" :
											psprintf(", then ALTER SEQUENCE %s INCREMENT BY 1, and "
													 "call converge.own_sequences() again",
													 seq->name))));
		if (blocks && !seq->certain)
			continue;
		follow_sequence(seq, work->own, work->adopt, work->peers);
		work->n += strcmp(before, seq->name) != 0;
		before = seq->name;
	}
}

/*
 * Where no column tells how far a new sequence has got, ask the peers first, before any sequence is
 * locked.
 */
static void
adopt_sequences(SequenceWork *work, List *tables, Oid only)
{
	bool		ask = false;

	work->adopt = true;
	work->sequences = find_sequences(tables, only);
	foreach_ptr(DrawnSequence, seq, work->sequences)
	{
		ask |= !seq->counts &&
			(seq->step != work->own.total || seq->start != align(seq->start, work->own));
	}
	if (ask && !work->unused)
	{
		work->peers = cvg_ask_about_peers("for the ids it has generated");
		work->sequences = find_sequences(tables, only);	/* that may have taken long */
	}
	cvg_run_trusted(do_sequences, work);
}

/*
 * A row if there may be something to do for the tables $1, or for the sequence $2: a sequence does
 * not have our numbers, or a table has rows that it could be behind of.  This is much cheaper than
 * find_sequences(), which would otherwise run for each statement of a large schema.
 */
static const char doubt_query[] =
"SELECT FROM pg_sequence q, sign(q.seqincrement::numeric) s WHERE $2 IN (0::oid, q.seqrelid)"
"  AND (abs(q.seqincrement::numeric) <> $4 OR (s * q.seqstart - $3) % $4 <> 0"
"    OR CASE WHEN $2 <> 0 THEN (s * converge.sequence_position($2) - $3) % $4 <> 0 END)"
"  AND (SELECT relnamespace <> 'converge'::regnamespace FROM pg_class WHERE oid = q.seqrelid)"
" UNION ALL SELECT FROM pg_class c WHERE c.oid = ANY ($1 || ARRAY(SELECT refobjid FROM pg_depend"
"    WHERE classid = 'pg_class'::regclass AND objid = $2 AND refclassid = classid))"
"  AND (c.relkind <> 'r' OR pg_relation_size(c.oid) > 0) LIMIT 1";

static bool
is_in_doubt(List *tables, Oid sequence, CvgOwnNumbers own)
{
	/* sequence_position() is as new as the roster */
	return !cvg_roster_exists() ||
		cvg_trusted_sql(doubt_query, "Ooii", tables, sequence, own.number, own.total) > 0;
}

void
cvg_numbers_follow(List *tables)
{
	SequenceWork work = {.own = cvg_own_numbers()};

	if (work.own.number != 0 && is_in_doubt(tables, InvalidOid, work.own))
		adopt_sequences(&work, tables, InvalidOid);
}

void
cvg_numbers_follow_sequence(Oid sequence, bool unused)
{
	SequenceWork work = {.own = cvg_own_numbers(),.unused = unused};

	if (work.own.number != 0 && is_in_doubt(NIL, sequence, work.own))
		adopt_sequences(&work, cvg_registered_tables(), sequence);
}

void
cvg_numbers_advise(List *tables)
{
	List	   *sequences = cvg_own_numbers_exist() && cvg_own_numbers().number == 0 ?
		find_sequences(tables, InvalidOid) :
		NIL;
	List	   *told = NIL;
	StringInfoData loose;

	initStringInfo(&loose);
	foreach_ptr(DrawnSequence, seq, sequences)
	{
		if (!OidIsValid(seq->relid))
			appendStringInfo(&loose, "%s%s", loose.len > 0 ? ", " : "", seq->name);
	}
	foreach_ptr(DrawnSequence, seq, sequences)
	{
		if (!OidIsValid(seq->relid) || list_member_oid(told, seq->relid))
			continue;
		told = lappend_oid(told, seq->relid);
		ereport(WARNING,
				(errmsg("column %s of table %s uses a sequence that can generate the same values "
						"on other nodes",
						seq->column, cvg_qualified_name(seq->relid)),
				 loose.len > 0 ? errdetail("The same applies to these sequences, "
										   "which are not owned by a column: %s.",
										   loose.data) :
								 0,
				 errhint(NUMBERS_HINT)));
	}
}

/* Only a warning, because what we know of other nodes may be outdated. */
static void
warn_if_taken(int number)
{
	char	   *holder = cvg_shared == NULL || !cvg_roster_exists() ? NULL :
		cvg_trusted_text("SELECT node_name FROM converge.nodes "
						 "WHERE id_share = $1 AND NOT is_local",
						 "i", number);

	if (holder != NULL)
		ereport(WARNING,
				(errmsg("node \"%s\" already uses id share %d", holder, number),
				 errhint("See converge.check() for a command that uses a free share.")));
}

CVG_FUNCTION(own_sequences)
{
	SequenceWork work = {.own = {PG_GETARG_INT32(0), PG_GETARG_INT32(1)},.assign = true};
	CvgOwnNumbers former = cvg_own_numbers();

	if (work.own.total < 1 || work.own.total > CVG_MAX_ID_SHARES ||
		work.own.number < 1 || work.own.number > work.own.total)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("invalid id share %d of %d", work.own.number, work.own.total),
				 errhint("The first number must be between 1 and the second. "
						 "The second must be the same on all nodes, "
						 "no less than the number of nodes there will ever be, and at most %d.",
						 CVG_MAX_ID_SHARES)));
	if (cvg_node_name[0] == '\0')
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("converge.node_name is not set")));
	if (former.number != work.own.number)
		warn_if_taken(work.own.number);
	adopt_sequences(&work, cvg_registered_tables(), InvalidOid);
	if (work.n > 0 && (former.number != work.own.number || former.total != work.own.total))
		ereport(NOTICE,
				(errmsg("ids will not reflect the order in which rows arrive"),
				 errhint("An application that polls for ids above the last one it has seen will "
						 "miss rows. See \"New rows\" in docs/applications.md.")));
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
	SequenceWork work = {NIL};

	setval_ready = false;		/* what follows runs statements, too */
	work.own = cvg_own_numbers();
	if (work.own.number != 0)
	{
		work.sequences = find_sequences(cvg_registered_tables(), InvalidOid);
		cvg_run_trusted(do_sequences, &work);
	}
	setval_ready = false;
}

/*
 * Is setval() in the statement's select list?  Then statements in its arguments may already have
 * cleared setval_ready.
 */
static bool
sets_sequence(const PlannedStmt *stmt)
{
	if (stmt->commandType != CMD_SELECT || stmt->planTree == NULL)
		return false;
	foreach_ptr(TargetEntry, target, stmt->planTree->targetlist)
	{
		const FuncExpr *call = (const FuncExpr *) target->expr;

		if (call != NULL && IsA(call, FuncExpr) && is_setval(call->funcid))
			return true;
	}
	return false;
}

static void
numbers_executor_end(QueryDesc *queryDesc)
{
	bool		set = !cvg_running_command &&
		(setval_ready || sets_sequence(queryDesc->plannedstmt)) &&
		(queryDesc->estate->es_top_eflags & EXEC_FLAG_EXPLAIN_ONLY) == 0;

	if (prev_executor_end)
		prev_executor_end(queryDesc);
	else
		standard_ExecutorEnd(queryDesc);
	if (set)
		follow_setval();
}

/* A DO block or a procedure can call setval() without running any statement. */
void
cvg_numbers_utility(CvgUtility *u)
{
	bool		code = IsA(u->statement->utilityStmt, DoStmt) ||
		IsA(u->statement->utilityStmt, CallStmt);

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
				 errmsg("this node has no id share"),
				 errhint(NUMBERS_HINT)));
	PG_RETURN_INT64(cvg_stamps_draw(cvg_db(), GetCurrentTimestamp(), 1) << CVG_ID_SHARE_BITS |
					own.number);
}

/*
 * RFC 9562: 48 bits of milliseconds, the version, 12 bits that we use for the
 * part of the millisecond, the variant, 62 random bits.
 */
CVG_FUNCTION(uuid7)
{
	static TimestampTz last = 0;
	pg_uuid_t  *uuid = palloc_object(pg_uuid_t);
	TimestampTz now = GetCurrentTimestamp();
	uint64		ms;
	uint32		part;

	now = last = Max(now, last + 1);	/* in order within a session */
	now += (POSTGRES_EPOCH_JDATE - UNIX_EPOCH_JDATE) * USECS_PER_DAY;
	ms = (uint64) now / 1000;
	part = (uint32) ((uint64) now % 1000 * 4096 / 1000);
	cvg_strong_random(uuid->data + 8, UUID_LEN - 8);
	for (int i = 0; i < 6; i++)
		uuid->data[i] = (unsigned char) (ms >> (40 - 8 * i));
	uuid->data[6] = 0x70 | part >> 8;
	uuid->data[7] = part & 0xff;
	uuid->data[8] = (uuid->data[8] & 0x3f) | 0x80;
	PG_RETURN_UUID_P(uuid);
}
