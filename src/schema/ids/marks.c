/*-------------------------------------------------------------------------
 *
 * marks.c
 *	  How far the sequences of the group have got: converge.sequence_marks.
 *
 * The table is replicated, and a mark is written just before the commit of the transaction that
 * gave cause for it.  So whoever has a row has a mark that covers its id, whether from the log, a
 * join or a resync; and an idle node writes nothing.
 *
 * Rows are inserted and deleted but never updated, so transactions do not wait for each other.  A
 * mark of the kind "reserved" stands for a run of values that one life has drawn, and replaces the
 * previous mark of that run.  converge.check() reports runs that overlap.  With it comes a mark of
 * the kind "day", which counts by how much the runs of that life have grown today.
 *
 * While a node runs 0.5.0, which ignores both, runs are marked as "drawn" and days are not counted.
 *
 * Draws and moves survive a rollback, so what is to be marked does too, until the session next
 * writes.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/base/backoff.h"
#include "core/log/incarnation.h"
#include "node/backend/replica_role.h"
#include "node/backend/scope.h"
#include "node/catalog/meta.h"
#include "node/catalog/node.h"
#include "node/catalog/replicated.h"
#include "node/catalog/roster.h"
#include "node/catalog/share_range.h"
#include "node/catalog/sql.h"
#include "node/catalog/versions.h"
#include "node/guc.h"
#include "node/shmem/join_state.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/stamps.h"
#include "replication/capture/capture.h"
#include "schema/ids/ids.h"
#include "schema/ids/marks.h"
#include "steps.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/timestamp.h"
#include "utils/varlena.h"

#define RUNS_KEPT_US	(7 * USECS_PER_DAY)
#define TEND_MS			1000

enum
{
	MARK_SEQUENCE = 1,
	MARK_REPLICA_ID,
	MARK_STAMP,
	MARK_KIND,
	MARK_SHARE,
	MARK_FIRST,
	MARK_LAST
};

/* What is to be marked of one sequence. */
typedef struct Pending
{
	Oid			relid;
	int64		first;
	int64		last;			/* CVG_ID_NO_BOUND: nothing was drawn */
	int64		ids;			/* that were drawn, also before "first" */
	int64		floor;
	int64		skipped;		/* from here to the floor */

	/* these end with the transaction */
	char	   *name;			/* that it had */
	Oid			restarted_file; /* tells whether a savepoint has undone the restart */
	bool		everywhere;
	bool		went_back;
	bool		blocks;
} Pending;

static Pending *pending = NULL;
static int	npending = 0;
static int	max_pending = 0;
static bool noted = false;		/* by this transaction */
static bool joined = false;
static bool range_changed = false;

/* ----------------------------------------------------------------
 *		The table
 * ----------------------------------------------------------------
 */

bool
cvg_is_marks_table(Oid relid)
{
	return cvg_table_exists(CVG_T_SEQUENCE_MARKS) && relid == cvg_table_oid(CVG_T_SEQUENCE_MARKS);
}

/* Always quoted, since which words need that depends on the server.  NULL if it is gone. */
static char *
name_of(Oid relid)
{
	const char *parts[] = {get_namespace_name(get_rel_namespace(relid)), get_rel_name(relid)};
	StringInfoData name;

	if (parts[0] == NULL || parts[1] == NULL)
		return NULL;
	initStringInfo(&name);
	for (int i = 0; i < lengthof(parts); i++)
	{
		appendStringInfoString(&name, i == 0 ? "\"" : ".\"");
		for (const char *c = parts[i]; *c != '\0'; c++)
			appendBinaryStringInfo(&name, *c == '"' ? "\"\"" : c, *c == '"' ? 2 : 1);
		appendStringInfoChar(&name, '"');
	}
	return name.data;
}

static CvgIdMark *
make_mark(const Datum *values)
{
	CvgIdMark	   *mark = palloc_object(CvgIdMark);

	mark->sequence = TextDatumGetCString(values[MARK_SEQUENCE - 1]);
	mark->replica_id = TextDatumGetCString(values[MARK_REPLICA_ID - 1]);
	mark->stamp = DatumGetInt64(values[MARK_STAMP - 1]);
	mark->kind = TextDatumGetCString(values[MARK_KIND - 1]);
	mark->share = DatumGetInt32(values[MARK_SHARE - 1]);
	mark->first = DatumGetInt64(values[MARK_FIRST - 1]);
	mark->last = DatumGetInt64(values[MARK_LAST - 1]);
	return mark;
}

static bool
is_own(const CvgIdMark *mark, const char *kind)
{
	return cvg_mark_is(mark, kind) && mark->share == cvg_own_numbers().number;
}

static void
scan_marks(CvgRows *rows, const char *name, LOCKMODE lockmode)
{
	ScanKeyData key;

	ScanKeyInit(&key, MARK_SEQUENCE, BTEqualStrategyNumber, F_TEXTEQ, CStringGetTextDatum(name));
	cvg_rows_scan(rows, CVG_T_SEQUENCE_MARKS, NULL, 1, &key, lockmode);
}

static CvgIdMark *
current_mark(const CvgRows *rows)
{
	Datum		values[MARK_LAST];

	for (int i = 0; i < MARK_LAST; i++)
		values[i] = cvg_rows_get(rows, i + 1);
	return make_mark(values);
}

static List *
read_marks(const char *name)
{
	List	   *marks = NIL;
	CvgRows		rows;

	if (name == NULL || !cvg_table_exists(CVG_T_SEQUENCE_MARKS))
		return NIL;
	scan_marks(&rows, name, AccessShareLock);
	while (cvg_rows_next(&rows))
		marks = lappend(marks, current_mark(&rows));
	cvg_rows_end(&rows);
	return marks;
}

/* Until the commit, marks are under the name that their sequence had when the transaction began. */
List *
cvg_marks_of(Oid relid)
{
	const char *name = name_of(relid);

	for (const Pending *p = pending; p < pending + npending; p++)
	{
		if (p->name != NULL && p->relid == relid)
			return read_marks(p->name);
		if (p->name != NULL && name != NULL && strcmp(p->name, name) == 0)
			name = NULL;
	}
	return read_marks(name);
}

/* What a commit does to the table: lists of CvgIdMark. */
typedef struct Changes
{
	List	   *added;
	List	   *removed;
} Changes;

/* Have a deleted row logged, by the trigger that a DELETE would fire. */
static void
fire_capture_trigger(Relation rel, TupleTableSlot *row)
{
	LOCAL_FCINFO(call, 0);
	Trigger    *trigger = cvg_find_trigger(rel->trigdesc, CVG_TRIGGER_CAPTURE);
	TriggerData event = {.type = T_TriggerData,.tg_event = TRIGGER_EVENT_DELETE | TRIGGER_EVENT_ROW,
						 .tg_relation = rel,.tg_trigger = trigger,.tg_trigslot = row};
	FmgrInfo	function;

	if (trigger == NULL || !cvg_trigger_fires(trigger))
		return;
	fmgr_info(trigger->tgfoid, &function);
	InitFunctionCallInfoData(*call, &function, 0, InvalidOid, (Node *) &event, NULL);
	(void) FunctionCallInvoke(call);
}

/*
 * Delete a mark, unless another transaction does so.  A DELETE would go by the snapshot of the
 * application's transaction, and take predicate locks.
 */
static void
delete_mark(const CvgIdMark *mark)
{
	CvgRows		rows;

	scan_marks(&rows, mark->sequence, RowExclusiveLock);
	while (cvg_rows_next(&rows))
	{
		const CvgIdMark *found = current_mark(&rows);

		if (found->stamp != mark->stamp || strcmp(found->replica_id, mark->replica_id) != 0)
			continue;
		if (cvg_rows_try_delete(&rows))
			fire_capture_trigger(rows.rel, rows.scan->slot);
		break;
	}
	cvg_rows_end(&rows);
}

static void
write_changes(void *arg)
{
	const Changes *changes = arg;
	int			nest = 0;

	cvg_pin_setting(&nest, cvg_read_level <= CVG_LEVEL_ONE, "converge.read_consistency", "one");
	cvg_pin_setting(&nest, cvg_guarantees == 0, "converge.session_guarantees", "");
	cvg_pin_setting(&nest, cvg_max_staleness_ms < 0, "converge.max_staleness", "-1");
	foreach_ptr(CvgIdMark, mark, changes->removed)
		delete_mark(mark);
	CommandCounterIncrement();
	foreach_ptr(CvgIdMark, mark, changes->added)
		(void) cvg_sql("INSERT INTO converge.sequence_marks VALUES ($1, $2, $3, $4, $5, $6, $7)"
					   " ON CONFLICT DO NOTHING", "sslsill", mark->sequence, mark->replica_id,
					   mark->stamp, mark->kind, mark->share, mark->first, mark->last);
	cvg_codec_leave(nest);
}

/* ----------------------------------------------------------------
 *		Reading
 * ----------------------------------------------------------------
 */

CvgIdMark *
cvg_mark_read(TupleTableSlot *row)
{
	slot_getsomeattrs(row, MARK_LAST);
	return memchr(row->tts_isnull, true, MARK_LAST) != NULL ? NULL : make_mark(row->tts_values);
}

bool
cvg_mark_is_own_range(const CvgIdMark *mark)
{
	return cvg_mark_is(mark, CVG_MARK_RANGE) &&
		cvg_is_incarnation(cvg_slice_cstring(mark->replica_id), cvg_slice_cstring(cvg_node_name));
}

List *
cvg_marks_of_own_range(void)
{
	List	   *marks = NIL;

	foreach_ptr(CvgIdMark, mark, read_marks(""))
	{
		if (cvg_mark_is_own_range(mark))
			marks = lappend(marks, mark);
	}
	return marks;
}

CvgIdMark *
cvg_mark_in_row(TupleTableSlot *row, CvgSequence **seq)
{
	CvgIdMark  *mark = cvg_mark_read(row);
	List	   *names;

	if (mark == NULL ||
		!SplitIdentifierString(pstrdup(mark->sequence), '.', &names) || list_length(names) != 2)
		return NULL;
	*seq = cvg_sequence(cvg_relation_named(linitial(names), lsecond(names)));
	return *seq != NULL ? mark : NULL;
}

int64
cvg_mark_reach(const CvgSequence *seq, const CvgIdMark *mark)
{
	int64		last = cvg_mark_values(seq, mark).last;

	return cvg_mark_is(mark, CVG_MARK_DRAWN) ? cvg_id_covered(&seq->share, last, cvg_id_margin) :
		last;
}

static int64
day_of(CvgStamp stamp)
{
	return stamp / USECS_PER_DAY;
}

/* A mark of 0.5.0 does not say when its run began.  The run has lasted at least since the mark. */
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
	for (const Pending *p = pending; p < pending + npending; p++)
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

bool
cvg_marks_know_share(void)
{
	return cvg_table_exists(CVG_T_SEQUENCE_MARKS) &&
		cvg_trusted_sql("SELECT FROM converge.sequence_marks WHERE share = $1 LIMIT 1", "i",
						cvg_own_numbers().number) > 0;
}

/* ----------------------------------------------------------------
 *		Noting
 * ----------------------------------------------------------------
 */

/* The result is valid until the next call. */
static Pending *
note(Oid relid)
{
	MemoryContext caller;
	Pending    *p;

	noted = true;
	for (int i = npending - 1; i >= 0; i--)
	{
		if (pending[i].relid == relid)
			return &pending[i];
	}
	caller = MemoryContextSwitchTo(TopMemoryContext);
	p = CVG_PUSH(pending, npending, max_pending);
	*p = (Pending) {.relid = relid,.last = CVG_ID_NO_BOUND,.floor = CVG_ID_NO_BOUND};
	MemoryContextSwitchTo(caller);
	return p;
}

void
cvg_mark_drawn(const CvgSequence *seq, CvgIdRun run)
{
	Pending    *p = note(seq->relid);

	if (p->last == CVG_ID_NO_BOUND || run.last < p->last ||
		!cvg_id_continues(&seq->share, p->last, run.first, cvg_sequence_margins(seq).least))
		p->first = run.first;
	p->last = run.last;
	p->ids += cvg_id_count(&seq->share, run);
}

void
cvg_mark_position(CvgSequence *seq, int64 first, int64 covered)
{
	bool		called;
	int64		next = cvg_sequence_next(seq, &called);
	int64		last = next == CVG_ID_EXHAUSTED ? seq->share.high : next - seq->share.step;

	if (called && last > covered)
		cvg_mark_drawn(seq, (CvgIdRun) {Min(first, last), last});
}

void
cvg_mark_floor(const CvgSequence *seq, int64 first, int64 bound)
{
	Pending    *p = note(seq->relid);

	if (bound <= p->floor)
		return;
	p->floor = bound;
	p->skipped = Min(first, bound);

	/* other shares have skipped their values since our last one */
	if (first < bound && first > PG_INT64_MIN + seq->share.stride)
		p->skipped -= seq->share.stride - 1;
}

void
cvg_mark_going_back(const CvgSequence *seq)
{
	Pending    *p = note(seq->relid);

	p->floor = CVG_ID_NO_BOUND;
	p->went_back = true;
}

static Oid
file_of(Oid relid)
{
	return DatumGetObjectId(DirectFunctionCall1(pg_relation_filenode, ObjectIdGetDatum(relid)));
}

void
cvg_mark_restart(const CvgSequence *seq, bool everywhere)
{
	Pending    *p = note(seq->relid);

	p->last = p->floor = CVG_ID_NO_BOUND;
	p->ids = 0;
	p->restarted_file = file_of(seq->relid);
	p->everywhere = everywhere;
}

void
cvg_mark_name(Oid relid)
{
	char	   *name = name_of(relid);
	Pending    *p = note(relid);

	if (p->name == NULL && name != NULL)
		p->name = MemoryContextStrdup(TopTransactionContext, name);
}

void
cvg_mark_blocks(Oid relid)
{
	note(relid)->blocks = true;
}

void
cvg_mark_joined(void)
{
	noted = joined = true;
}

void
cvg_mark_range(void)
{
	noted = range_changed = true;
}

/* ----------------------------------------------------------------
 *		Committing
 * ----------------------------------------------------------------
 */

static CvgIdMark *
add_mark(Changes *changes, const CvgSequence *seq, const char *kind, int64 first, int64 last)
{
	CvgDb	   *db = cvg_db();
	CvgIdMark	   *mark = palloc_object(CvgIdMark);
	bool		descends = seq != NULL && seq->descends;

	*mark = (CvgIdMark) {seq != NULL ? name_of(seq->relid) : "", db->replica_id, cvg_stamp_draw(db),
		kind, cvg_own_numbers().number, cvg_upward(descends, first), cvg_upward(descends, last)};
	if (mark->sequence != NULL)
		changes->added = lappend(changes->added, mark);
	return mark;
}

static bool
is_of_this_life(const CvgIdMark *mark)
{
	return mark->share == cvg_own_numbers().number &&
		strcmp(mark->replica_id, cvg_db()->replica_id) == 0;
}

/* The kind by which runs are marked now. */
static const char *
run_kind(CvgDb *db)
{
	char		laggard[CVG_NAME_LEN];

	return cvg_known_nodes_run(db, CVG_RELEASE_RESERVED, laggard) ? CVG_MARK_RESERVED :
		CVG_MARK_DRAWN;
}

/* Does a mark cover what was drawn?  Then the session need not look again until its end. */
static bool
is_covered(CvgSequence *seq, const Pending *p, List *marks, const char *kind)
{
	foreach_ptr(CvgIdMark, mark, marks)
	{
		if (cvg_mark_is(mark, kind) && is_of_this_life(mark) &&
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
	CvgIdRun	values;
	CvgIdRun	counted;		/* those of them that earlier marks have counted */
	const CvgIdMark *uncounted; /* a mark of 0.5.0 that it replaces, or NULL */
} NewRun;

static CvgIdRun
hull(CvgIdRun a, CvgIdRun b)
{
	return (CvgIdRun) {Min(a.first, b.first), Max(a.last, b.last)};
}

/* Join what was drawn with the runs next to it, whose marks go, as do those of old runs. */
static NewRun
join_runs(Changes *changes, const CvgSequence *seq, const Pending *p, List *marks, int64 busiest)
{
	NewRun		run = {{p->first, p->last}, {CVG_ID_EXHAUSTED, CVG_ID_NO_BOUND}};

	foreach_ptr(CvgIdMark, mark, marks)
	{
		CvgIdRun	old = cvg_mark_values(seq, mark);
		bool		counted = cvg_mark_is(mark, CVG_MARK_RESERVED);
		int			near = !counted ? cvg_id_margin :
			cvg_id_margin_of(cvg_sequence_margins(seq), busiest / 4, 0);
		bool		joins = is_of_this_life(mark) &&
			cvg_id_continues(&seq->share, old.last, p->first, near) &&
			cvg_id_continues(&seq->share, p->last, old.first, near);

		if (!cvg_mark_is_run(mark) || mark->share != cvg_own_numbers().number)
			continue;
		if (joins)
			run.values = hull(run.values, old);
		if (joins && counted)
			run.counted = hull(run.counted, old);
		else if (joins)
			run.uncounted = mark;
		if (joins || (old.last < p->last && mark->stamp < GetCurrentTimestamp() - RUNS_KEPT_US))
			changes->removed = lappend(changes->removed, mark);
	}
	return run;
}

/* The ids of this life today, once this run is marked. */
static int64
count_today(const CvgSequence *seq, const Pending *p, List *marks, NewRun run)
{
	int64		today = day_of(GetCurrentTimestamp());
	int64		before = 0;
	int64		more = run.uncounted != NULL ? daily_ids(seq, run.values, run.uncounted) :
		cvg_id_count(&seq->share, run.values) - cvg_id_count(&seq->share, run.counted);

	foreach_ptr(CvgIdMark, mark, marks)
	{
		if (cvg_mark_is(mark, CVG_MARK_DAY) && is_of_this_life(mark) &&
			day_of(mark->stamp) >= today)
			before = Max(before, Min(mark->first, PG_INT32_MAX));
	}
	return before + Max(more, p->ids);
}

/* Mark today's ids.  A day that is too old, or was no busier, will never be the busiest again. */
static void
plan_day(Changes *changes, const CvgSequence *seq, const Pending *p, List *marks, int64 ids)
{
	int64		oldest = day_of(GetCurrentTimestamp()) - CVG_ID_DAYS;

	foreach_ptr(CvgIdMark, mark, marks)
	{
		if (is_own(mark, CVG_MARK_DAY) && (mark->first <= ids || day_of(mark->stamp) < oldest))
			changes->removed = lappend(changes->removed, mark);
	}
	add_mark(changes, seq, CVG_MARK_DAY, 0, p->last)->first = ids;
}

static void
plan_drawn(Changes *changes, CvgSequence *seq, const Pending *p, List *marks)
{
	const char *kind = run_kind(cvg_db());
	int64		busiest = cvg_marks_busiest(seq, marks);
	int64		reserved;
	NewRun		run;

	if (is_covered(seq, p, marks, kind))
		return;
	run = join_runs(changes, seq, p, marks, busiest);
	if (strcmp(kind, CVG_MARK_DRAWN) == 0)
	{
		(void) add_mark(changes, seq, kind, run.values.first, run.values.last);
		return;
	}
	busiest = Max(busiest, count_today(seq, p, marks, run));
	reserved = cvg_id_reserve(&seq->share, p->last, cvg_sequence_margins(seq), busiest);
	run.values.last = Max(run.values.last, reserved);
	(void) add_mark(changes, seq, kind, run.values.first, run.values.last);
	plan_day(changes, seq, p, marks, count_today(seq, p, marks, run));
}

/* A rollback may have undone the RESTART that asked for the floor, or that went back. */
static void
plan_floor(Changes *changes, CvgSequence *seq, const Pending *p, List *marks)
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

/* Follow a DROP, a new name or a restart.  Returns the marks that stay as they are. */
static List *
plan_ddl(Changes *changes, const Pending *p)
{
	const char *name = name_of(p->relid);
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
			CvgIdMark	   *copy = palloc_object(CvgIdMark);

			*copy = *mark;
			copy->sequence = name;
			changes->added = lappend(changes->added, copy);
		}
	}
	return kept;
}

/* Without a manager that is unknown, and a mark too many does no harm. */
static bool
has_members(CvgDb *db)
{
	bool		found = false;

	if (!cvg_members_known_soon(db))
		return true;
	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < cvg_db_members(db)->n && !found; i++)
		found = cvg_member_counts(&cvg_db_members(db)->slots[i]) &&
			!cvg_db_members(db)->slots[i].expected;
	LWLockRelease(&db->lock);
	return found;
}

/* Does this transaction's entry reach nodes that all know the table? */
static bool
may_write(CvgDb *db)
{
	CvgNodeState state = cvg_own_state();
	char		laggard[CVG_NAME_LEN];

	return (state == CVG_NODE_ACTIVE || state == CVG_NODE_UNLISTED) &&
		cvg_join_state(db) == CVG_JOIN_NONE && !cvg_standing(db)->leaving &&
		cvg_known_nodes_run(db, CVG_RELEASE_MARKS, laggard);
}

static void
set_local(const char *name, const char *value)
{
	(void) set_config_option(name, value, PGC_USERSET, PGC_S_SESSION, GUC_ACTION_LOCAL, true, 0,
							 false);
}

static void
write_pending(void)
{
	Changes		changes = {NIL};
	CvgDb	   *db;

	if (cvg_is_applying() || XactReadOnly || cvg_acts_as_replica() ||
		!cvg_sharing_is_recorded() || cvg_own_numbers().number == 0)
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
	for (const Pending *p = pending; p < pending + npending; p++)
	{
		CvgSequence *seq = cvg_sequence(p->relid);
		List	   *marks;

		if (seq != NULL && p->blocks)
			(void) add_mark(&changes, seq, CVG_MARK_BLOCKS, 0, 0);

		/* the first node to join takes our positions */
		if (p->name == NULL && !has_members(db))
			continue;
		marks = plan_ddl(&changes, p);
		if (seq == NULL || seq->cycles || !has_members(db))
			continue;
		if (p->last != CVG_ID_NO_BOUND)
			plan_drawn(&changes, seq, p, marks);
		plan_floor(&changes, seq, p, marks);
	}
	if (changes.added == NIL && changes.removed == NIL)
		return;

	/* nextval() alone waits for no other node */
	if (!cvg_xactlog_pending())
	{
		set_local("converge.write_consistency", "one");
		set_local("converge.max_lag", "0");
	}
	cvg_run_trusted(write_changes, &changes);
}

/* Write the pending marks, if the transaction has noted one or makes an entry anyway. */
void
cvg_marks_before_commit(void)
{
	if (likely(npending == 0 && !noted))
		return;
	if (noted || cvg_xactlog_pending())
	{
		noted = true;
		write_pending();
	}
}

/* Forget the marks that have been committed, and keep the others for the next transaction. */
void
cvg_marks_at_end(CvgXactEnd end)
{
	if (likely(npending == 0 && !noted))
		return;
	if (end == CVG_COMMITTED && noted)
		npending = 0;
	for (Pending *p = pending; p < pending + npending; p++)
		*p = (Pending) {p->relid, p->first, p->last, p->ids, p->floor, p->skipped};
	noted = joined = range_changed = false;
}

/* ----------------------------------------------------------------
 *		What was drawn while marks could not be written
 * ----------------------------------------------------------------
 */

/* Returns false if the sequence is locked.  The first values are within any margin. */
static bool
catch_up(CvgSequence *seq, const char *kind)
{
	int64		few = cvg_id_covered(&seq->share, seq->start, cvg_sequence_margins(seq).least);
	CvgSharing	sharing;
	bool		marked = false;

	if (!ConditionalLockRelationOid(seq->relid, RowExclusiveLock))
		return false;
	sharing = cvg_sharing_read(seq->relid);
	foreach_ptr(CvgIdMark, mark, cvg_marks_of(seq->relid))
	{
		marked |= is_own(mark, kind);
		if (cvg_mark_is(mark, CVG_MARK_DRAWN) && is_of_this_life(mark))
			few = CVG_ID_NO_BOUND;
	}
	if (!marked)
		cvg_mark_position(seq, CVG_ID_EXHAUSTED, few);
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

/* Returns the release for which marks are now complete; "done" if they are not. */
static int
catch_up_all(CvgDb *db, int done)
{
	const char *kind = run_kind(db);
	int			release = strcmp(kind, CVG_MARK_DRAWN) == 0 ? CVG_RELEASE_MARKS :
		CVG_RELEASE_RESERVED;
	bool		complete = cvg_sharing_is_recorded();

	if (complete && release > done && may_write(db))
	{
		foreach_ptr(CvgSequence, seq, cvg_sequences())
			complete &= catch_up(seq, kind);
	}
	return complete ? release : done;
}

/* Once after the manager has started, and again whenever the last older node has been updated. */
void
cvg_ids_tend(CvgDb *db)
{
	static int	done = 0;
	static TimestampTz tried_at = 0;
	int			release = !has_members(db) || !cvg_members_run(db, CVG_RELEASE_MARKS, NULL) ? 0 :
		cvg_members_run(db, CVG_RELEASE_RESERVED, NULL) ? CVG_RELEASE_RESERVED : CVG_RELEASE_MARKS;

	done = Min(done, release);
	if (done < release && cvg_has_passed(tried_at, GetCurrentTimestamp(), TEND_MS))
	{
		tried_at = GetCurrentTimestamp();
		cvg_sql_begin();
		done = catch_up_all(db, done);
		cvg_sql_end();
	}
}
