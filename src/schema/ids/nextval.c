/*-------------------------------------------------------------------------
 *
 * nextval.c
 *	  Our nextval(), setval() and currval(), for sequences that may be shared.
 *
 * From a "shared" sequence, each node generates only the values of its own sequence offset, called
 * "share" in names (2 of 16 has 2, 18, 34, ...).  reroute.c makes queries call the functions here
 * instead of the server's.  For a sequence that is not shared, they call the server's.  See
 * core/schema/id_values.h for the rules.
 *
 * core/schema/id_values.h explains shares, bounds and margins, and why all values count up.
 *
 * The server still generates each value, with its locks, cache and privileges.  A value that does
 * not belong to this node's offset is thrown away, and the sequence is moved on to one that does.
 * With a declared increment of 1 that happens only when a cycle ends; with a larger one, at each
 * call.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "access/xlog.h"
#include "commands/sequence.h"
#include "node/catalog/node.h"
#include "node/catalog/terms.h"
#include "schema/ids/calls.h"
#include "schema/ids/gaps.h"
#include "schema/ids/leaps.h"
#include "schema/ids/marks.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "utils/fmgroids.h"
#include "utils/fmgrprotos.h"
#include "utils/lsyscache.h"

/*
 * The last value that our setval() was called with.  The server does not know that value, because
 * we move the sequence ourselves, but currval() must return it.
 */
typedef struct SetValue
{
	Oid			relid;
	int64		value;
} SetValue;

/* This session's SetValue entries, by sequence; NULL until there is one. */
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

/* Make currval() of a sequence return this value, until the session's next nextval(). */
static void
remember_setval(Oid relid, int64 value)
{
	if (set_values == NULL)
		set_values = CVG_HASH_CREATE("pg_converge set values", Oid, SetValue, TopMemoryContext);
	((SetValue *) hash_search(set_values, &relid, HASH_ENTER, NULL))->value = value;
}

/*
 * Return the shared sequence that a call is about to change, or NULL if the server can handle the
 * call alone: it will refuse it, the sequence is not shared, or there is only one offset.  After a
 * restore or failover, this waits until the sequences have leapt, and the node has caught up.
 */
static CvgSequence *
sequence_to_write(Oid relid)
{
	CvgSequence *seq = XactReadOnly || IsInParallelMode() ? NULL : cvg_sequence(relid);

	if (seq == NULL || seq->share.stride == seq->share.step)
		return NULL;
	(void) cvg_await_catch_up(cvg_db());
	return seq;
}

/*
 * Return the bound below which this session's cached values of a sequence must not be used, because
 * some session has moved the sequence since they were cached.
 */
static int64
bound_for_cache(CvgSequence *seq)
{
	uint32		moves = cvg_sequence_moves(seq);

	Assert(seq->caches && !seq->cycles);

	if (moves != seq->moves)
		seq->stale_before = cvg_sequence_next(seq, NULL);
	seq->moves = moves;
	return seq->stale_before;
}

/* Return the next value of a sequence; for a shared sequence, the next that this node may use. */
static int64
generate_value(Oid relid, bool check_privileges)
{
	CvgSequence *seq = sequence_to_write(relid);

	cvg_forget_setval(relid);

	/* a crash may have reset an unlogged sequence */
	if (seq != NULL && unlikely(seq->may_be_reset))
		cvg_sequence_recover_unlogged(seq);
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

		/* accept a value of our offset that is not stale, and was not used before a rewind */
		if (likely(value >= bound && value <= seq->share.high &&
				   cvg_id_next(&seq->share, value) == value) &&
			(likely(value < seq->drawn_ahead) || !cvg_gaps_pass_drawn(seq, value)))
		{
			seq->reached = cvg_id_next(&seq->share, value + 1);
			if (seq->caches)
				cvg_sequence_note_drawn(seq, value);

			/* ask for a mark, unless an earlier one has reserved this value */
			if (unlikely(value > seq->covered) && !seq->cycles)
				cvg_mark_drawn(seq, (CvgIdRun) {value, value});
			return result;
		}
		if (seq->cycles && cvg_id_next(&seq->share, CVG_ID_NO_BOUND) == CVG_ID_EXHAUSTED)
			ereport(ERROR,
					(errcode(ERRCODE_SEQUENCE_GENERATOR_LIMIT_EXCEEDED),
					 errmsg("sequence \"%s\" has no values for this node", get_rel_name(relid)),
					 errhint("Give it at least %d values, one for each sequence offset.",
							 cvg_own_numbers().total)));
		CHECK_FOR_INTERRUPTS();

		/* stale values are simply used up; otherwise move on to the next value of our offset */
		if (value >= bound)
			cvg_sequence_move(seq, CVG_ID_NO_BOUND);
	}
}

/*
 * converge_internal.shared_nextval(): stands in for nextval(), and for the default of an identity
 * column.
 */
CVG_FUNCTION(shared_nextval)
{
	const FuncExpr *call = fcinfo->flinfo != NULL ? (FuncExpr *) fcinfo->flinfo->fn_expr : NULL;
	bool		identity = call != NULL && IsA(call, FuncExpr) &&
		call->funcformat == CVG_IDENTITY_CALL;

	PG_RETURN_INT64(generate_value(PG_GETARG_OID(0), !identity));
}

/*
 * Lock a shared sequence as setval() does, and return it.  Returns NULL if the server is to handle
 * the call: the sequence is not shared, it cycles, or the call will fail.
 */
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

/*
 * Do the work of setval(): move a sequence forward past a value (which counts up), and have all
 * nodes follow.  The sequence goes back only if cvg_rewind_target() allows it.
 *
 * The value is often the largest id of a table, or the one after it, so it is treated like the id
 * of a row rather than like a value of the sequence.
 */
static void
set_position(CvgSequence *seq, int64 value, bool called)
{
	int64		bound = cvg_id_after_row(&seq->share, value) - (called ? 0 : 1);
	int64		next = cvg_sequence_next(seq, NULL);

	/*
	 * Go back by RESTART WITH, but not to the start value, which would begin all over.  That is a
	 * command for all nodes, so a branch stays where it is.
	 */
	if (cvg_own_branch() == NULL &&
		cvg_rewind_target(seq, next, bound, true) < next && value + called > seq->start)
	{
		/* two sessions that kept this lock while they wait for a stronger one would deadlock */
		UnlockRelationOid(seq->relid, RowExclusiveLock);
		cvg_restart_with(seq, value + called);
		return;
	}

	/* move forward, and record the values between as skipped */
	cvg_sequence_follow(seq, CVG_ID_NO_BOUND, bound);
	cvg_mark_floor(seq, next, bound);
}

/*
 * converge_internal.shared_setval(): stands in for both forms of setval(), and needs the same
 * privileges.
 */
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

/*
 * converge_internal.shared_currval(): stands in for currval(), and also knows the value of our
 * setval().
 */
CVG_FUNCTION(shared_currval)
{
	Oid			relid = PG_GETARG_OID(0);
	SetValue   *set = set_values != NULL ? hash_search(set_values, &relid, HASH_FIND, NULL) : NULL;

	if (set != NULL && pg_class_aclcheck(relid, GetUserId(), ACL_SELECT | ACL_USAGE) == ACLCHECK_OK)
		PG_RETURN_INT64(set->value);
	return currval_oid(fcinfo);
}

/*
 * converge_internal.shared_pg_sequence_last_value(): stands in for the function behind
 * pg_sequences.
 *
 * When we move a sequence we store its next value with is_called = false, and then the server
 * returns null, as for an unused sequence.  We return the value one step before that instead.
 * Storing our offset's previous value in the sequence would put last_value before the value of
 * setval().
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
