/*-------------------------------------------------------------------------
 *
 * draw.c
 *	  nextval(), setval() and currval() for sequences that may be shared.
 *
 * The server still draws each value, with its locks, cache and privileges.  One that is not in this
 * node's share is thrown away, and the sequence is moved on to one that is.  With a step of 1 that
 * happens only when a cycle ends; with blocks it happens at each call.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "access/xlog.h"
#include "commands/sequence.h"
#include "node/catalog/node.h"
#include "schema/ids/calls.h"
#include "schema/ids/gaps.h"
#include "schema/ids/leaps.h"
#include "schema/ids/marks.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "utils/fmgroids.h"
#include "utils/fmgrprotos.h"
#include "utils/lsyscache.h"

/* What setval() was last called with.  The server does not know, but currval() must return it. */
typedef struct SetValue
{
	Oid			relid;
	int64		value;
} SetValue;

static HTAB *set_values = NULL;

void
cvg_forget_setval(Oid relid)
{
	if (likely(set_values == NULL))
		return;
	if (OidIsValid(relid))
		(void) hash_search(set_values, &relid, HASH_REMOVE, NULL);
	else
	{
		hash_destroy(set_values);
		set_values = NULL;
	}
}

static void
remember_setval(Oid relid, int64 value)
{
	if (set_values == NULL)
		set_values = CVG_HASH_CREATE("pg_converge set values", Oid, SetValue, TopMemoryContext);
	((SetValue *) hash_search(set_values, &relid, HASH_ENTER, NULL))->value = value;
}

/*
 * NULL if the call is the server's alone.  Waits until a new life of this node has made its leap.
 */
static CvgSequence *
sequence_to_write(Oid relid)
{
	CvgSequence *seq = XactReadOnly || IsInParallelMode() ? NULL : cvg_sequence(relid);

	if (seq == NULL || seq->share.stride == seq->share.step)
		return NULL;
	(void) cvg_db();
	return seq;
}

/* The bound that rules out what this session has cached, if the sequence was moved since. */
static int64
bound_for_cache(CvgSequence *seq)
{
	uint32		moves = cvg_sequence_moves(seq);

	if (moves != seq->moves)
		seq->stale_before = cvg_sequence_next(seq, NULL);
	seq->moves = moves;
	return seq->stale_before;
}

static int64
draw(Oid relid, bool check_privileges)
{
	CvgSequence *seq = sequence_to_write(relid);

	cvg_forget_setval(relid);
	if (seq != NULL && unlikely(seq->may_be_reset))
		cvg_marks_recover(seq);
	for (;;)
	{
		int64		bound = seq != NULL && seq->caches && !seq->cycles ?
			bound_for_cache(seq) : CVG_ID_NO_BOUND;
		int64		result = nextval_internal(relid, check_privileges);
		int64		value;

		/* it may have been altered while we waited for its lock */
		seq = sequence_to_write(relid);
		if (seq == NULL)
			return result;
		value = cvg_upward(seq->descends, result);
		if (likely(value >= bound && value <= seq->share.high &&
				   cvg_id_next(&seq->share, value) == value) &&
			(likely(value < seq->drawn_ahead) || !cvg_gaps_pass_drawn(seq, value)))
		{
			seq->reached = cvg_id_next(&seq->share, value + 1);
			if (seq->caches)
				cvg_sequence_note_drawn(seq, value);
			if (unlikely(value > seq->covered) && !seq->cycles)
				cvg_mark_drawn(seq, (CvgIdRun) {value, value});
			return result;
		}
		if (seq->cycles && cvg_id_next(&seq->share, CVG_ID_NO_BOUND) == CVG_ID_EXHAUSTED)
			ereport(ERROR,
					(errcode(ERRCODE_SEQUENCE_GENERATOR_LIMIT_EXCEEDED),
					 errmsg("sequence \"%s\" has no values for this node", get_rel_name(relid)),
					 errhint("Give it at least %d values, one for each id share.",
							 cvg_own_numbers().total)));
		CHECK_FOR_INTERRUPTS();
		if (value >= bound)
			cvg_sequence_move(seq, CVG_ID_NO_BOUND);
	}
}

CVG_FUNCTION(shared_nextval)
{
	const FuncExpr *call = fcinfo->flinfo != NULL ? (FuncExpr *) fcinfo->flinfo->fn_expr : NULL;
	bool		identity = call != NULL && IsA(call, FuncExpr) &&
		call->funcformat == CVG_IDENTITY_CALL;

	PG_RETURN_INT64(draw(PG_GETARG_OID(0), !identity));
}

/* The sequence, locked as by setval(); NULL if the server is to set it, or to refuse. */
static CvgSequence *
sequence_to_set(Oid relid, int64 value)
{
	FormData_pg_sequence form;

	if (sequence_to_write(relid) == NULL ||
		pg_class_aclcheck(relid, GetUserId(), ACL_UPDATE) != ACLCHECK_OK)
		return NULL;
	LockRelationOid(relid, RowExclusiveLock);
	if (!cvg_sequence_definition(relid, &form) || form.seqcycle ||
		value < form.seqmin || value > form.seqmax)
		return NULL;
	return cvg_sequence(relid);
}

/* The value is often the largest id of a table, or the one after it. */
static void
set_position(CvgSequence *seq, int64 value, bool called)
{
	int64		bound = cvg_id_after_row(&seq->share, value) - (called ? 0 : 1);
	int64		next = cvg_sequence_next(seq, NULL);

	/* RESTART WITH the start value would begin all over */
	if (cvg_way_back(seq, next, bound, true) < next && value + called > seq->start)
	{
		/* two sessions that kept this lock would wait for each other */
		UnlockRelationOid(seq->relid, RowExclusiveLock);
		cvg_restart_with(seq, value + called);
		return;
	}
	cvg_sequence_follow(seq, CVG_ID_NO_BOUND, bound);
	cvg_mark_floor(seq, next, bound);
}

CVG_FUNCTION(shared_setval)
{
	Oid			relid = PG_GETARG_OID(0);
	int64		value = PG_GETARG_INT64(1);
	bool		called = PG_NARGS() == 2 || PG_GETARG_BOOL(2);
	Oid			original = PG_NARGS() == 2 ? F_SETVAL_REGCLASS_INT8 : F_SETVAL_REGCLASS_INT8_BOOL;
	CvgSequence *seq;

	if (cvg_function_aclcheck(original, GetUserId()) != ACLCHECK_OK)
		aclcheck_error(ACLCHECK_NO_PRIV, OBJECT_FUNCTION, "setval");
	seq = sequence_to_set(relid, value);
	if (seq == NULL)
	{
		cvg_forget_setval(relid);
		return PG_NARGS() == 2 ? setval_oid(fcinfo) : setval3_oid(fcinfo);
	}

	set_position(seq, cvg_upward(seq->descends, value), called);
	if (called)
		remember_setval(relid, value);
	PG_RETURN_INT64(value);
}

CVG_FUNCTION(shared_currval)
{
	Oid			relid = PG_GETARG_OID(0);
	SetValue   *set = set_values != NULL ? hash_search(set_values, &relid, HASH_FIND, NULL) : NULL;

	if (set != NULL && pg_class_aclcheck(relid, GetUserId(), ACL_SELECT | ACL_USAGE) == ACLCHECK_OK)
		PG_RETURN_INT64(set->value);
	return currval_oid(fcinfo);
}

/*
 * For pg_sequences.  After a move the server has the next value, and says that there is no last
 * one.  Storing the share's previous value instead would put last_value before that of setval().
 */
CVG_FUNCTION(shared_pg_sequence_last_value)
{
	Oid			relid = PG_GETARG_OID(0);
	Datum		result = pg_sequence_last_value(fcinfo);
	CvgSequence *seq = fcinfo->isnull ? cvg_sequence(relid) : NULL;
	int64		next;

	if (seq == NULL || (seq->unlogged && RecoveryInProgress()) ||
		pg_class_aclcheck(relid, GetUserId(), ACL_SELECT | ACL_USAGE) != ACLCHECK_OK)
		return result;
	next = cvg_sequence_next(seq, NULL);
	if (next <= cvg_id_next(&seq->share, seq->start) || next == CVG_ID_EXHAUSTED)
		return result;
	fcinfo->isnull = false;
	PG_RETURN_INT64(cvg_upward(seq->descends, next - seq->share.step));
}
