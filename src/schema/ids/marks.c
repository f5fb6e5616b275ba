/*-------------------------------------------------------------------------
 *
 * marks.c
 *	  Telling the other nodes how far the sequences of this node have got.
 *
 * From a shared sequence, each node generates only the values of its own sequence offset ("share"
 * in names; 2 of 16 has 2, 18, 34, ...).  A node that is restored from a backup, or replaced by its
 * standby, gets a new replica id, and begins a new "incarnation".  It must skip the values that it
 * had generated before (leaps.c), and learns of them from its "marks": rows of the replicated table
 * converge.sequence_marks (mark_table.c).  Values of a descending sequence are negated here, so
 * that all count up.
 *
 * A "run" is a mark of the kind "reserved".  It covers consecutive values that one incarnation has
 * generated, and some more, so that most transactions need no mark.  It replaces the previous mark
 * of that run.  converge.check() reports runs that overlap.
 *
 * With it comes a mark of the kind "day", which counts by how many ids the runs of that incarnation
 * have grown today.  The busiest day determines the "margin": how many ids are skipped.
 *
 * A "floor" makes all nodes continue at a value, as after setval().  A branch writes none.
 *
 * Runs of the kind "drawn" are only read.  Releases up to 1.1.0 wrote them, without counting days,
 * while a node might run 0.5.0.
 *
 * The other files of this folder request marks, which are kept in memory and written just before
 * the transaction commits.  So whoever has a row has a mark that covers its id, whether from the
 * change log or by copying a peer's rows; and an idle node writes nothing.  Marks are inserted and
 * deleted but never updated, so transactions do not wait for each other.
 *
 * Generating values and moving a sequence survive a rollback.  So the requests do too, until the
 * session next commits a replicated write.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/base/backoff.h"
#include "core/log/incarnation.h"
#include "node/backend/replica_role.h"
#include "node/backend/scope.h"
#include "node/catalog/node.h"
#include "node/catalog/roster.h"
#include "node/catalog/terms.h"
#include "node/catalog/versions.h"
#include "node/guc.h"
#include "node/shmem/join_state.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/stamps.h"
#include "node/sql/share_range.h"
#include "node/sql/sql.h"
#include "schema/ids/ids.h"
#include "schema/ids/marks.h"
#include "steps.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/timestamp.h"

/* A run that a later run has passed is deleted at this age. */
#define RUNS_KEPT_US	(7 * USECS_PER_DAY)

/*
 * An incarnation keeps no more runs than this.  One that seldom generates a value begins a run each
 * time, if the rows of a busy node have moved its sequence far in between.
 */
#define RUNS_KEPT		32

/* The least time between two attempts of cvg_ids_tend(). */
#define TEND_MS			1000

/* The marks that have been requested for one sequence, and are not written yet. */
typedef struct PendingMark
{
	Oid			relid;
	int64		first;			/* the latest run of generated values */
	int64		last;			/* its end; CVG_ID_NO_BOUND if no value was generated */
	int64		ids;			/* how many ids were generated, also before "first" */
	int64		floor;			/* the requested floor, or CVG_ID_NO_BOUND */
	int64		skipped;		/* the values from here to the floor are not in use */

	/* the remaining fields are cleared when the transaction ends */
	char	   *name;			/* its name before a DROP or ALTER, or NULL */
	Oid			restarted_file; /* its file after a restart, which a rollback replaces */
	bool		everywhere;		/* that restart happens on all nodes */
	bool		went_back;		/* cvg_mark_going_back() was called */
	bool		blocks;			/* cvg_mark_blocks() was called */
} PendingMark;

/* This session's requests, by sequence; in TopMemoryContext. */
static PendingMark *pending = NULL;
static int	npending = 0;
static int	max_pending = 0;

/* What this transaction has requested. */
static bool has_requests = false;	/* any mark */
static bool joined = false;		/* cvg_mark_joined() */
static bool range_changed = false;	/* cvg_mark_range() */

/* ----------------------------------------------------------------
 *		Interpreting marks
 * ----------------------------------------------------------------
 */

/* Is a mark of this kind, and written with this node's offset, by any incarnation? */
static bool
is_own(const CvgIdMark *mark, const char *kind)
{
	return cvg_mark_is(mark, kind) && mark->share == cvg_own_numbers().number;
}

List *
cvg_marks_of(Oid relid)
{
	const char *name = cvg_mark_sequence_name(relid);

	/*
	 * Until the commit, marks are under the name that their sequence had when the transaction
	 * began.  So the marks under a sequence's present name may be those of another sequence.
	 */
	for (const PendingMark *p = pending; p < pending + npending; p++)
	{
		if (p->name != NULL && p->relid == relid)
			return cvg_marks_named(p->name);
		if (p->name != NULL && name != NULL && strcmp(p->name, name) == 0)
			name = NULL;
	}
	return cvg_marks_named(name);
}

int64
cvg_mark_reach(const CvgSequence *seq, const CvgIdMark *mark)
{
	int64		last = cvg_mark_values(seq, mark).last;

	Assert(cvg_mark_is_run(mark));

	return cvg_mark_is(mark, CVG_MARK_DRAWN) ? cvg_id_covered(&seq->share, last, cvg_id_margin) :
		last;
}

/* Return the number of the day, in UTC, of a timestamp. */
static int64
day_of(CvgStamp stamp)
{
	return stamp / USECS_PER_DAY;
}

/*
 * Estimate the ids per day of a run that has a mark of 0.5.0.  Such a mark does not say when its
 * run began, but the run has lasted at least since the mark was written.
 */
static int64
daily_ids(const CvgSequence *seq, CvgIdRun run, const CvgIdMark *mark)
{
	int64		days = day_of(GetCurrentTimestamp()) - day_of(mark->stamp);

	return cvg_id_count(&seq->share, run) / Max(days, 1);
}

int64
cvg_marks_busiest(const CvgSequence *seq, List *marks)
{
	CvgIdDay   *days = palloc_array(CvgIdDay, list_length(marks));
	int64		today = day_of(GetCurrentTimestamp());
	int64		uncounted = 0;
	int			n = 0;

	foreach_ptr(CvgIdMark, mark, marks)
	{
		if (cvg_mark_is(mark, CVG_MARK_DAY))
			days[n++] = (CvgIdDay) {Min(day_of(mark->stamp), today), mark->first};
		else if (cvg_mark_is(mark, CVG_MARK_DRAWN))
			uncounted = Max(uncounted, daily_ids(seq, cvg_mark_values(seq, mark), mark));
	}
	return Max(uncounted, cvg_id_busiest(days, n));
}

bool
cvg_marks_are_obsolete(Oid relid)
{
	for (const PendingMark *p = pending; p < pending + npending; p++)
	{
		if (p->relid == relid && OidIsValid(p->restarted_file))
			return true;
	}
	return false;
}

int64
cvg_marks_bound(const CvgSequence *seq, bool drawn)
{
	int64		bound = CVG_ID_NO_BOUND;

	foreach_ptr(CvgIdMark, mark, cvg_marks_of(seq->relid))
	{
		if (cvg_mark_is(mark, CVG_MARK_FLOOR))
			bound = Max(bound, cvg_mark_values(seq, mark).last);
		else if (drawn && cvg_mark_is_run(mark))
			bound = Max(bound, cvg_id_after_row(&seq->share, cvg_mark_reach(seq, mark)));
	}
	return bound;
}

bool
cvg_marks_say_blocks(Oid relid)
{
	foreach_ptr(CvgIdMark, mark, cvg_marks_of(relid))
	{
		if (cvg_mark_is(mark, CVG_MARK_BLOCKS))
			return true;
	}
	return false;
}

/* ----------------------------------------------------------------
 *		Requesting marks
 * ----------------------------------------------------------------
 */

/*
 * Return the entry in "pending" for a sequence, creating it if need be, and record that this
 * transaction has made a request.  The result is valid until the next call.
 */
static PendingMark *
pending_for(Oid relid)
{
	MemoryContext caller;
	PendingMark *p;

	cvg_arm(CVG_ON_MARKS);
	has_requests = true;
	for (int i = npending - 1; i >= 0; i--)
	{
		if (pending[i].relid == relid)
			return &pending[i];
	}
	caller = MemoryContextSwitchTo(TopMemoryContext);
	p = CVG_PUSH(pending, npending, max_pending);
	*p = (PendingMark) {.relid = relid,.last = CVG_ID_NO_BOUND,.floor = CVG_ID_NO_BOUND};
	MemoryContextSwitchTo(caller);
	return p;
}

void
cvg_mark_drawn(const CvgSequence *seq, CvgIdRun run)
{
	PendingMark *p = pending_for(seq->relid);

	Assert(run.first <= run.last);

	/* begin a new run unless these values continue the pending one */
	if (p->last == CVG_ID_NO_BOUND || run.last < p->last ||
		!cvg_id_continues(&seq->share, p->last, run.first, cvg_sequence_margins(seq).least))
		p->first = run.first;
	p->last = run.last;
	p->ids += cvg_id_count(&seq->share, run);
}

void
cvg_mark_position(CvgSequence *seq, int64 first, int64 covered)
{
	int64		next = cvg_sequence_next(seq, NULL);
	int64		last = next == CVG_ID_EXHAUSTED ? seq->share.high : next - seq->share.step;

	if (last > covered)
		cvg_mark_drawn(seq, (CvgIdRun) {Min(first, last), last});
}

void
cvg_mark_floor(const CvgSequence *seq, int64 first, int64 bound)
{
	PendingMark *p = pending_for(seq->relid);

	if (bound <= p->floor)
		return;
	p->floor = bound;
	p->skipped = Min(first, bound);

	/* other offsets have skipped their values since the last value of ours */
	if (first < bound && first > PG_INT64_MIN + seq->share.stride)
		p->skipped -= seq->share.stride - 1;
}

void
cvg_mark_going_back(const CvgSequence *seq)
{
	PendingMark *p = pending_for(seq->relid);

	p->floor = CVG_ID_NO_BOUND;
	p->went_back = true;
}

/* Return the number of a sequence's file, which changes with each restart. */
static Oid
file_of(Oid relid)
{
	return DatumGetObjectId(DirectFunctionCall1(pg_relation_filenode, ObjectIdGetDatum(relid)));
}

void
cvg_mark_restart(const CvgSequence *seq, bool everywhere)
{
	PendingMark *p = pending_for(seq->relid);

	p->last = p->floor = CVG_ID_NO_BOUND;
	p->ids = 0;
	p->restarted_file = file_of(seq->relid);
	p->everywhere = everywhere;
}

void
cvg_mark_name(Oid relid)
{
	char	   *name = cvg_mark_sequence_name(relid);
	PendingMark *p = pending_for(relid);

	if (p->name == NULL && name != NULL)
		p->name = MemoryContextStrdup(TopTransactionContext, name);
}

void
cvg_mark_blocks(Oid relid)
{
	pending_for(relid)->blocks = true;
}

void
cvg_mark_joined(void)
{
	has_requests = joined = true;
	cvg_arm(CVG_ON_MARKS);
}

void
cvg_mark_range(void)
{
	has_requests = range_changed = true;
	cvg_arm(CVG_ON_MARKS);
}

/* ----------------------------------------------------------------
 *		Committing
 * ----------------------------------------------------------------
 */

/*
 * Add a new mark of this node to "changes", and return it.  seq is NULL for a mark that is about no
 * sequence.  If the sequence is gone, the mark is not added.
 */
static CvgIdMark *
add_mark(CvgMarkChanges *changes, const CvgSequence *seq, const char *kind, int64 first, int64 last)
{
	CvgDb	   *db = cvg_db();
	CvgIdMark  *mark = palloc_object(CvgIdMark);
	bool		descends = seq != NULL && seq->descends;

	*mark = (CvgIdMark) {seq != NULL ? cvg_mark_sequence_name(seq->relid) : "",
						db->replica_id,
						cvg_stamp_draw(db),
						kind,
						cvg_own_numbers().number,
						cvg_upward(descends, first),
						cvg_upward(descends, last)};
	if (mark->sequence != NULL)
		changes->added = lappend(changes->added, mark);
	return mark;
}

/* Was a mark written with this node's present offset and replica id? */
static bool
is_of_this_incarnation(const CvgIdMark *mark)
{
	return mark->share == cvg_own_numbers().number &&
		strcmp(mark->replica_id, cvg_db()->replica_id) == 0;
}

/*
 * Does one of our runs, among a sequence's marks, cover the pending values already?  If so, set
 * seq->covered, so that this session requests no mark until the end of that run.
 */
static bool
is_covered(CvgSequence *seq, const PendingMark *p, List *marks)
{
	foreach_ptr(CvgIdMark, mark, marks)
	{
		if (cvg_mark_is(mark, CVG_MARK_RESERVED) && is_of_this_incarnation(mark) &&
			cvg_mark_values(seq, mark).first <= p->first && cvg_mark_reach(seq, mark) >= p->last)
		{
			seq->covered = cvg_mark_reach(seq, mark);
			return true;
		}
	}
	return false;
}

/* A run that is about to be marked. */
typedef struct NewRun
{
	CvgIdRun	values;			/* all that it covers */
	CvgIdRun	counted;		/* those values that earlier "day" marks have counted */
	const CvgIdMark *uncounted; /* a mark of 0.5.0 that it replaces, or NULL */
} NewRun;

/* Return the smallest range of values that contains both ranges. */
static CvgIdRun
hull(CvgIdRun a, CvgIdRun b)
{
	return (CvgIdRun) {Min(a.first, b.first), Max(a.last, b.last)};
}

/*
 * Return the pending values joined with our runs next to them.  The marks of those runs, and those
 * of old runs of our offset, are added to changes->removed.  "busiest" is from cvg_marks_busiest().
 */
static NewRun
join_runs(CvgMarkChanges *changes, const CvgSequence *seq, const PendingMark *p, List *marks,
		  int64 busiest)
{
	NewRun		run = {{p->first, p->last}, {CVG_ID_EXHAUSTED, CVG_ID_NO_BOUND}};
	TimestampTz oldest = cvg_believed_time(cvg_db()) - RUNS_KEPT_US;
	List	   *passed = NIL;

	foreach_ptr(CvgIdMark, mark, marks)
	{
		CvgIdRun	old = cvg_mark_values(seq, mark);
		bool		counted = cvg_mark_is(mark, CVG_MARK_RESERVED);
		int			max_distance = !counted ? cvg_id_margin :
			cvg_id_margin_of(cvg_sequence_margins(seq), busiest / 4, 0);
		bool		joins = is_of_this_incarnation(mark) &&
			cvg_id_continues(&seq->share, old.last, p->first, max_distance) &&
			cvg_id_continues(&seq->share, p->last, old.first, max_distance);

		if (!cvg_mark_is_run(mark) || mark->share != cvg_own_numbers().number)
			continue;
		if (joins)
			run.values = hull(run.values, old);
		if (joins && counted)
			run.counted = hull(run.counted, old);
		else if (joins)
			run.uncounted = mark;
		if (joins || (old.last < p->last && mark->stamp < oldest))
			changes->removed = lappend(changes->removed, mark);
		else if (old.last < p->last && is_of_this_incarnation(mark))
			passed = lappend(passed, mark);
	}

	/* marks come oldest first, and the first run is the one that may overlap a former life's */
	if (list_length(passed) >= RUNS_KEPT)
		changes->removed = lappend(changes->removed, lsecond(passed));
	return run;
}

/*
 * Return how many ids this incarnation has used today, including a run that is about to be marked.
 */
static int64
count_today(const CvgSequence *seq, const PendingMark *p, List *marks, NewRun run)
{
	int64		today = day_of(cvg_believed_time(cvg_db()));
	int64		before = 0;
	int64		more = run.uncounted != NULL ? daily_ids(seq, run.values, run.uncounted) :
		cvg_id_count(&seq->share, run.values) - cvg_id_count(&seq->share, run.counted);

	foreach_ptr(CvgIdMark, mark, marks)
	{
		if (cvg_mark_is(mark, CVG_MARK_DAY) && is_of_this_incarnation(mark) &&
			day_of(mark->stamp) >= today)
			before = Max(before, Min(mark->first, PG_INT32_MAX));
	}
	return before + Max(more, p->ids);
}

/*
 * Add a "day" mark with today's number of ids to "changes".  Remove our offset's "day" marks that
 * are too old or no higher, since they will never be the busiest day again.
 */
static void
plan_day(CvgMarkChanges *changes, const CvgSequence *seq, const PendingMark *p, List *marks,
		 int64 ids)
{
	int64		oldest = day_of(cvg_believed_time(cvg_db())) - CVG_ID_DAYS;

	foreach_ptr(CvgIdMark, mark, marks)
	{
		if (is_own(mark, CVG_MARK_DAY) && (mark->first <= ids || day_of(mark->stamp) < oldest))
			changes->removed = lappend(changes->removed, mark);
	}
	add_mark(changes, seq, CVG_MARK_DAY, 0, p->last)->first = ids;
}

/*
 * Add the marks for a sequence's pending values to "changes", unless an existing run covers them.
 */
static void
plan_drawn(CvgMarkChanges *changes, CvgSequence *seq, const PendingMark *p, List *marks)
{
	int64		busiest = cvg_marks_busiest(seq, marks);
	int64		reserved;
	NewRun		run;

	Assert(p->last != CVG_ID_NO_BOUND);

	if (is_covered(seq, p, marks))
		return;
	run = join_runs(changes, seq, p, marks, busiest);
	busiest = Max(busiest, count_today(seq, p, marks, run));
	reserved = cvg_id_reserve(&seq->share, p->last, cvg_sequence_margins(seq), busiest);
	run.values.last = Max(run.values.last, reserved);
	(void) add_mark(changes, seq, CVG_MARK_RESERVED, run.values.first, run.values.last);
	plan_day(changes, seq, p, marks, count_today(seq, p, marks, run));
}

/*
 * Add a sequence's pending floor to "changes", in place of our lower floors, unless there is a
 * floor as high already.  If the sequence has gone back, remove the floors that are ahead of it.
 *
 * Both are compared with the sequence's actual position, since a rollback may have undone the
 * RESTART that asked for the floor, or that went back.
 */
static void
plan_floor(CvgMarkChanges *changes, CvgSequence *seq, const PendingMark *p, List *marks)
{
	bool		wanted = p->floor > seq->share.low;
	int64		next = wanted || p->went_back ? cvg_sequence_next(seq, NULL) : CVG_ID_EXHAUSTED;
	List	   *replaced = NIL;

	foreach_ptr(CvgIdMark, mark, marks)
	{
		int64		floor = cvg_mark_values(seq, mark).last;

		if (!cvg_mark_is(mark, CVG_MARK_FLOOR))
			continue;
		if (p->went_back && floor > next)
			changes->removed = lappend(changes->removed, mark);
		else if (floor >= p->floor)
			wanted = false;
		else if (is_own(mark, CVG_MARK_FLOOR))
			replaced = lappend(replaced, mark);
	}
	if (!wanted || p->floor > next)
		return;
	(void) add_mark(changes, seq, CVG_MARK_FLOOR, p->skipped, p->floor);
	changes->removed = list_concat(changes->removed, replaced);
}

/*
 * Add to "changes" what follows from a DROP, a new name or a restart of a sequence: its marks are
 * deleted, or written again under the new name.  Returns the marks that stay as they are.
 */
static List *
plan_ddl(CvgMarkChanges *changes, const PendingMark *p)
{
	const char *name = cvg_mark_sequence_name(p->relid);
	bool		restarted = name != NULL && OidIsValid(p->restarted_file) &&
		p->restarted_file == file_of(p->relid);
	List	   *kept = NIL;

	foreach_ptr(CvgIdMark, mark, cvg_marks_of(p->relid))
	{
		bool		position = cvg_mark_is(mark, CVG_MARK_FLOOR) ||
			((cvg_mark_is_run(mark) || cvg_mark_is(mark, CVG_MARK_DAY)) &&
			 (p->everywhere || mark->share == cvg_own_numbers().number));
		bool		obsolete = name == NULL ? p->name != NULL : restarted && position;
		bool		renamed = name != NULL && strcmp(name, mark->sequence) != 0;

		if (obsolete || renamed)
			changes->removed = lappend(changes->removed, mark);
		else
			kept = lappend(kept, mark);
		if (renamed && !obsolete)
		{
			CvgIdMark  *copy = palloc_object(CvgIdMark);

			*copy = *mark;
			copy->sequence = name;
			changes->added = lappend(changes->added, copy);
		}
	}
	return kept;
}

/*
 * Are there other members?  If the manager, our main worker in this database, has not read them
 * yet, assume so: an extra mark is harmless.
 */
static bool
has_other_members(CvgDb *db)
{
	bool		found = false;

	Assert(!LWLockHeldByMe(&db->lock));

	if (!cvg_members_known_soon(db))
		return true;
	LWLockAcquire(&db->lock, LW_SHARED);

	/*
	 * witnesses, which store no data, do not count; nor do "expected" peers, which never answered
	 */
	for (int i = 0; i < cvg_db_members(db)->n && !found; i++)
		found = cvg_member_has_data(&cvg_db_members(db)->slots[i]) &&
			!cvg_db_members(db)->slots[i].expected;
	LWLockRelease(&db->lock);
	return found;
}

/* May this node write marks now?  It must be neither joining nor leaving. */
static bool
may_write(CvgDb *db)
{
	CvgNodeState state = cvg_own_state();

	/* an "unlisted" node is one that was configured by hand */
	return (state == CVG_NODE_ACTIVE || state == CVG_NODE_UNLISTED) &&
		cvg_join_state(db) == CVG_JOIN_NONE && !cvg_standing(db)->leaving;
}

/* Change a setting until the end of the transaction, like SET LOCAL. */
static void
set_local(const char *name, const char *value)
{
	(void) set_config_option(name, value, PGC_USERSET, PGC_S_SESSION, GUC_ACTION_LOCAL, true, 0,
							 false);
}

/* Return those of some marks that a branch may insert or delete: its own, except floors. */
static List *
marks_of_branch(List *marks)
{
	List	   *own = NIL;

	foreach_ptr(CvgIdMark, mark, marks)
	{
		if (!cvg_mark_is(mark, CVG_MARK_FLOOR) &&
			cvg_is_incarnation(cvg_slice_cstring(mark->replica_id),
							   cvg_slice_cstring(cvg_node_name)))
			own = lappend(own, mark);
	}
	return own;
}

/* Write the marks that have been requested, if this session and this node may write marks. */
static void
write_pending(void)
{
	CvgMarkChanges changes = {NIL};
	CvgDb	   *db;

	Assert(IsTransactionState());

	/* not for another node's changes, nor if session_replication_role keeps our writes local */
	if (cvg_is_applying() || XactReadOnly || cvg_acts_as_replica() || cvg_own_numbers().number == 0)
		return;
	db = cvg_db();
	if (!may_write(db))
		return;
	if (joined)
		(void) add_mark(&changes, NULL, CVG_MARK_JOINED, 0, 0);
	if (range_changed)
	{
		changes.removed = cvg_marks_of_own_range();
		(void) add_mark(&changes, NULL, CVG_MARK_RANGE, cvg_share_range().first,
						cvg_share_range().last);
	}
	for (const PendingMark *p = pending; p < pending + npending; p++)
	{
		CvgSequence *seq = cvg_sequence(p->relid);
		List	   *marks;

		if (seq != NULL && p->blocks)
			(void) add_mark(&changes, seq, CVG_MARK_BLOCKS, 0, 0);

		/*
		 * A node without other members needs no marks: the first to join takes its positions.  So
		 * it has no daily counts either, and its margin follows the ids since its last leap
		 * (leaps.c).
		 */
		if (p->name == NULL && !has_other_members(db))
			continue;
		marks = plan_ddl(&changes, p);
		if (seq == NULL || seq->cycles || !has_other_members(db))
			continue;
		if (p->last != CVG_ID_NO_BOUND)
			plan_drawn(&changes, seq, p, marks);
		plan_floor(&changes, seq, p, marks);
	}
	if (cvg_own_branch() != NULL)
		changes = (CvgMarkChanges) {marks_of_branch(changes.added),
								   marks_of_branch(changes.removed)};
	if (changes.added == NIL && changes.removed == NIL)
		return;

	/* a transaction that has only called nextval() must not wait for other nodes at commit */
	if (!cvg_xactlog_pending())
	{
		set_local("converge.write_consistency", "one");
		set_local("converge.max_lag", "0");
	}
	cvg_run_trusted(cvg_mark_changes_write, &changes);
}

/*
 * Write the requested marks, if this transaction has requested one or has replicated writes anyway.
 * A step before each commit.
 */
void
cvg_marks_before_commit(void)
{
	CVG_ASSERT_ARMED(npending > 0 || has_requests);
	if (likely(npending == 0 && !has_requests))
		return;
	if (has_requests || cvg_xactlog_pending())
	{
		has_requests = true;
		write_pending();
	}
}

/*
 * At the end of a transaction, forget the requests if it has committed them.  Otherwise keep those
 * about values and floors for a later transaction.
 */
void
cvg_marks_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(npending > 0 || has_requests);
	if (likely(npending == 0 && !has_requests))
		return;
	if (end == CVG_COMMITTED && has_requests)
		npending = 0;
	for (PendingMark *p = pending; p < pending + npending; p++)
		*p = (PendingMark) {p->relid, p->first, p->last, p->ids, p->floor, p->skipped};
	has_requests = joined = range_changed = false;
	if (npending > 0)
		cvg_arm(CVG_ON_MARKS);
}

/* ----------------------------------------------------------------
 *		Values that were generated while marks could not be written
 * ----------------------------------------------------------------
 */

/*
 * Request a mark for a sequence's present position if our offset has no "reserved" run, and a
 * floor if the sequence was used before it was shared.  Returns false if the sequence is locked.
 *
 * A sequence that is still near its start needs no mark, since any margin covers those values,
 * unless this incarnation has marked it in the form of 0.5.0.
 */
static bool
catch_up(CvgSequence *seq)
{
	int64		unmarked_until = cvg_id_covered(&seq->share, seq->start,
												cvg_sequence_margins(seq).least);
	CvgSharing	sharing;
	bool		marked = false;
	bool		called;

	if (!ConditionalLockRelationOid(seq->relid, RowExclusiveLock))
		return false;
	sharing = cvg_sharing_read(seq->relid);
	foreach_ptr(CvgIdMark, mark, cvg_marks_of(seq->relid))
	{
		marked |= is_own(mark, CVG_MARK_RESERVED);
		if (cvg_mark_is(mark, CVG_MARK_DRAWN) && is_of_this_incarnation(mark))
			unmarked_until = CVG_ID_NO_BOUND;
	}
	(void) cvg_sequence_next(seq, &called);
	if (called && !marked)
		cvg_mark_position(seq, CVG_ID_EXHAUSTED, unmarked_until);
	if (sharing.undivided)
	{
		cvg_mark_floor(seq, CVG_ID_EXHAUSTED, cvg_sequence_next(seq, NULL));
		sharing.undivided = false;
		cvg_sharing_write(seq->relid, sharing);
	}
	else
		UnlockRelationOid(seq->relid, RowExclusiveLock);
	return true;
}

/* Call catch_up() for all shared sequences.  Returns false if it has to be tried again. */
static bool
catch_up_all(CvgDb *db)
{
	bool		complete = true;

	foreach_ptr(CvgSequence, seq, may_write(db) ? cvg_sequences() : NIL)
		complete &= catch_up(seq);
	return complete;
}

void
cvg_ids_tend(CvgDb *db)
{
	static bool done = false;
	static TimestampTz tried_at = 0;

	Assert(!IsTransactionOrTransactionBlock());

	if (!cvg_members_known_soon(db) || !has_other_members(db))
		done = false;
	else if (!done && cvg_has_passed(tried_at, GetCurrentTimestamp(), TEND_MS))
	{
		tried_at = GetCurrentTimestamp();
		cvg_sql_begin();
		done = catch_up_all(db);
		cvg_sql_end();
	}
}
