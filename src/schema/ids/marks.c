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
 * mark of the kind "drawn" stands for a run of values that one life has drawn, and replaces the
 * previous mark of that run.  converge.check() reports runs that overlap.
 *
 * Draws and moves survive a rollback, so what is to be marked does too, until the session next
 * writes.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/base/backoff.h"
#include "node/backend/scope.h"
#include "node/catalog/meta.h"
#include "node/catalog/node.h"
#include "node/catalog/replicated.h"
#include "node/catalog/roster.h"
#include "node/catalog/sql.h"
#include "node/catalog/try_catch.h"
#include "node/catalog/versions.h"
#include "node/guc.h"
#include "node/shmem/join_state.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/stamps.h"
#include "schema/ids/ids.h"
#include "schema/ids/marks.h"
#include "steps.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/varlena.h"

#define DRAWN		"drawn"
#define FLOOR		"floor"
#define BLOCKS		"blocks"
#define JOINED		"joined"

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

/* A row.  Its values have the sign that the sequence gives them. */
typedef struct Mark
{
	const char *sequence;
	const char *replica_id;
	CvgStamp	stamp;
	const char *kind;
	int			share;
	int64		first;
	int64		last;
} Mark;

/* What is to be marked of one sequence. */
typedef struct Pending
{
	Oid			relid;
	int64		first;
	int64		last;			/* CVG_ID_NO_BOUND: nothing was drawn */
	int64		floor;

	/* these end with the transaction */
	char	   *name;			/* that it had */
	Oid			restarted_file; /* tells whether a savepoint has undone the restart */
	bool		everywhere;
	bool		blocks;
} Pending;

static Pending *pending = NULL;
static int	npending = 0;
static int	max_pending = 0;
static bool noted = false;		/* by this transaction */
static bool joined = false;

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

static Mark *
make_mark(const Datum *values)
{
	Mark	   *mark = palloc_object(Mark);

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
is_kind(const Mark *mark, const char *kind)
{
	return strcmp(mark->kind, kind) == 0;
}

static bool
is_own(const Mark *mark, const char *kind)
{
	return is_kind(mark, kind) && mark->share == cvg_own_numbers().number;
}

static List *
read_marks(const char *name)
{
	List	   *marks = NIL;
	ScanKeyData key;
	CvgRows		rows;

	if (name == NULL || !cvg_table_exists(CVG_T_SEQUENCE_MARKS))
		return NIL;
	ScanKeyInit(&key, MARK_SEQUENCE, BTEqualStrategyNumber, F_TEXTEQ, CStringGetTextDatum(name));
	cvg_rows_scan(&rows, CVG_T_SEQUENCE_MARKS, NULL, 1, &key, AccessShareLock);
	while (cvg_rows_next(&rows))
	{
		Datum		values[MARK_LAST];

		for (int i = 0; i < MARK_LAST; i++)
			values[i] = cvg_rows_get(&rows, i + 1);
		marks = lappend(marks, make_mark(values));
	}
	cvg_rows_end(&rows);
	return marks;
}

/* Until the commit, marks are under the name that their sequence had when the transaction began. */
static List *
marks_of(Oid relid)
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

/* What a commit does to the table: lists of Mark. */
typedef struct Changes
{
	List	   *added;
	List	   *removed;
} Changes;

/* A CvgAttemptFn. */
static void
delete_marks(void *marks)
{
	foreach_ptr(Mark, mark, (List *) marks)
		(void) cvg_sql("DELETE FROM converge.sequence_marks WHERE ctid = (SELECT ctid"
					   " FROM converge.sequence_marks WHERE sequence = $1 AND replica_id = $2"
					   " AND stamp = $3 FOR UPDATE SKIP LOCKED)", "ssl",
					   mark->sequence, mark->replica_id, mark->stamp);
}

/* A mark that is left does no harm, so a serialization failure of the delete is ignored. */
static void
write_changes(void *arg)
{
	const Changes *changes = arg;
	int			nest = 0;

	cvg_pin_setting(&nest, cvg_read_level <= CVG_LEVEL_ONE, "converge.read_consistency", "one");
	cvg_pin_setting(&nest, cvg_guarantees == 0, "converge.session_guarantees", "");
	cvg_pin_setting(&nest, cvg_max_staleness_ms < 0, "converge.max_staleness", "-1");
	if (changes->removed != NIL && IsolationUsesXactSnapshot())
		cvg_attempt_obey(cvg_attempt(delete_marks, changes->removed));
	else
		delete_marks(changes->removed);
	foreach_ptr(Mark, mark, changes->added)
		(void) cvg_sql("INSERT INTO converge.sequence_marks VALUES ($1, $2, $3, $4, $5, $6, $7)"
					   " ON CONFLICT DO NOTHING", "sslsill", mark->sequence, mark->replica_id,
					   mark->stamp, mark->kind, mark->share, mark->first, mark->last);
	cvg_codec_leave(nest);
}

/* ----------------------------------------------------------------
 *		Following marks
 * ----------------------------------------------------------------
 */

/* Two nodes that have one share by mistake would leap over each other until no id is left. */
static bool
is_of_former_life(const Mark *mark)
{
	return mark->share == cvg_own_numbers().number &&
		strcmp(mark->replica_id, cvg_db()->replica_id) != 0 &&
		cvg_trusted_sql("SELECT FROM converge.nodes WHERE NOT is_local AND state <> 'left'"
						" AND node_name = split_part($1, '~', 1) AND id_share = $2", "si",
						mark->replica_id, mark->share) == 0;
}

static void
obey(CvgSequence *seq, const Mark *mark)
{
	int64		last = cvg_upward(seq->descends, mark->last);

	if (is_kind(mark, FLOOR))
		cvg_sequence_follow(seq, last);
	else if (is_kind(mark, DRAWN) && is_of_former_life(mark))
		cvg_sequence_move(seq, cvg_id_after_mark(&seq->share, cvg_sequence_next(seq, NULL), last,
												 cvg_id_margin, cvg_leap_clock()));
}

void
cvg_marks_obey(CvgSequence *seq)
{
	foreach_ptr(Mark, mark, marks_of(seq->relid))
		obey(seq, mark);
}

void
cvg_marks_recover(CvgSequence *seq)
{
	List	   *marks = marks_of(seq->relid);
	int64		next = cvg_sequence_next(seq, NULL);

	for (const Pending *p = pending; p < pending + npending; p++)
	{
		if (p->relid == seq->relid && OidIsValid(p->restarted_file))
			return;
	}
	foreach_ptr(Mark, mark, marks)
	{
		int64		last = cvg_upward(seq->descends, mark->last);

		if (is_own(mark, DRAWN) && next <= last)
			cvg_sequence_leap(seq, last);
	}
	cvg_marks_obey(seq);
	seq->may_be_reset = false;
}

void
cvg_mark_arrived(TupleTableSlot *row)
{
	CvgSequence *seq;
	Mark	   *mark;
	List	   *names;

	slot_getsomeattrs(row, MARK_LAST);
	if (memchr(row->tts_isnull, true, MARK_LAST) != NULL)
		return;
	mark = make_mark(row->tts_values);
	if (!SplitIdentifierString(pstrdup(mark->sequence), '.', &names) || list_length(names) != 2)
		return;
	seq = cvg_sequence(cvg_relation_named(linitial(names), lsecond(names)));
	if (seq != NULL)
		obey(seq, mark);
}

int64
cvg_marks_bound(const CvgSequence *seq, bool drawn)
{
	int64		bound = CVG_ID_NO_BOUND;

	foreach_ptr(Mark, mark, marks_of(seq->relid))
	{
		int64		last = cvg_upward(seq->descends, mark->last);

		if (is_kind(mark, FLOOR))
			bound = Max(bound, last);
		else if (drawn && is_kind(mark, DRAWN))
		{
			last = cvg_id_after_row(&seq->share, cvg_id_covered(&seq->share, last, cvg_id_margin));
			bound = Max(bound, last);
		}
	}
	return bound;
}

bool
cvg_marks_say_blocks(Oid relid)
{
	foreach_ptr(Mark, mark, marks_of(relid))
	{
		if (is_kind(mark, BLOCKS))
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
cvg_mark_drawn(const CvgSequence *seq, int64 value)
{
	Pending    *p = note(seq->relid);

	if (p->last == CVG_ID_NO_BOUND || value < p->last ||
		!cvg_id_continues(&seq->share, p->last, value, cvg_id_margin))
		p->first = value;
	p->last = value;
}

void
cvg_mark_position(CvgSequence *seq, int64 covered)
{
	bool		called;
	int64		next = cvg_sequence_next(seq, &called);
	int64		last = next == CVG_ID_EXHAUSTED ? seq->share.high : next - seq->share.step;

	if (called && last > covered)
		cvg_mark_drawn(seq, last);
}

void
cvg_mark_floor(const CvgSequence *seq, int64 bound)
{
	Pending    *p = note(seq->relid);

	p->floor = Max(p->floor, bound);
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

/* ----------------------------------------------------------------
 *		Committing
 * ----------------------------------------------------------------
 */

static void
add_mark(Changes *changes, const CvgSequence *seq, const char *kind, int64 first, int64 last)
{
	CvgDb	   *db = cvg_db();
	Mark	   *mark = palloc_object(Mark);
	bool		descends = seq != NULL && seq->descends;

	*mark = (Mark) {seq != NULL ? name_of(seq->relid) : "", db->replica_id, cvg_stamp_draw(db),
		kind, cvg_own_numbers().number, cvg_upward(descends, first), cvg_upward(descends, last)};
	if (mark->sequence != NULL)
		changes->added = lappend(changes->added, mark);
}

static void
plan_drawn(Changes *changes, CvgSequence *seq, const Pending *p, List *marks)
{
	int64		first = p->first;
	List	   *replaced = NIL;

	foreach_ptr(Mark, mark, marks)
	{
		int64		last = cvg_upward(seq->descends, mark->last);
		bool		this_life = strcmp(mark->replica_id, cvg_db()->replica_id) == 0;
		bool		same_run = this_life &&
			cvg_id_continues(&seq->share, last, p->first, cvg_id_margin);

		if (!is_own(mark, DRAWN))
			continue;
		if (this_life)
			seq->covered = Max(seq->covered, cvg_id_covered(&seq->share, last, cvg_id_margin));
		if (same_run)
			first = Min(first, cvg_upward(seq->descends, mark->first));
		if (same_run || (last < p->last && mark->stamp < GetCurrentTimestamp() - RUNS_KEPT_US))
			replaced = lappend(replaced, mark);
	}
	if (p->last <= seq->covered)
		return;
	add_mark(changes, seq, DRAWN, first, p->last);
	changes->removed = list_concat(changes->removed, replaced);
}

/* A rollback may have undone the RESTART that asked for the floor. */
static void
plan_floor(Changes *changes, CvgSequence *seq, const Pending *p, List *marks)
{
	List	   *replaced = NIL;

	if (p->floor <= seq->share.low || p->floor > cvg_sequence_next(seq, NULL))
		return;
	foreach_ptr(Mark, mark, marks)
	{
		if (is_kind(mark, FLOOR) && cvg_upward(seq->descends, mark->last) >= p->floor)
			return;
		if (is_own(mark, FLOOR))
			replaced = lappend(replaced, mark);
	}
	add_mark(changes, seq, FLOOR, p->floor, p->floor);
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

	foreach_ptr(Mark, mark, marks_of(p->relid))
	{
		bool		position = is_kind(mark, FLOOR) ||
			(p->everywhere ? is_kind(mark, DRAWN) : is_own(mark, DRAWN));
		bool		obsolete = name == NULL ? p->name != NULL : restarted && position;
		bool		renamed = name != NULL && strcmp(name, mark->sequence) != 0;

		if (obsolete || renamed)
			changes->removed = lappend(changes->removed, mark);
		else
			kept = lappend(kept, mark);
		if (renamed && !obsolete)
		{
			Mark	   *copy = palloc_object(Mark);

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

	if (cvg_is_applying() || XactReadOnly ||
		SessionReplicationRole == SESSION_REPLICATION_ROLE_REPLICA || !cvg_sharing_is_recorded() ||
		cvg_own_numbers().number == 0)
		return;
	db = cvg_db();
	if (!may_write(db))
		return;
	if (joined)
		add_mark(&changes, NULL, JOINED, 0, 0);
	for (const Pending *p = pending; p < pending + npending; p++)
	{
		CvgSequence *seq = cvg_sequence(p->relid);
		List	   *marks;

		if (seq != NULL && p->blocks)
			add_mark(&changes, seq, BLOCKS, 0, 0);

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
		*p = (Pending) {p->relid, p->first, p->last, p->floor};
	noted = joined = false;
}

/* ----------------------------------------------------------------
 *		What was drawn while marks could not be written
 * ----------------------------------------------------------------
 */

/* Returns false if the sequence is locked. */
static bool
catch_up(CvgSequence *seq)
{
	CvgSharing	sharing;
	bool		marked = false;

	if (!ConditionalLockRelationOid(seq->relid, RowExclusiveLock))
		return false;
	sharing = cvg_sharing_read(seq->relid);
	foreach_ptr(Mark, mark, marks_of(seq->relid))
		marked |= is_own(mark, DRAWN);
	if (!marked)
		cvg_mark_position(seq, cvg_id_covered(&seq->share, seq->start, cvg_id_margin));
	if (sharing.undivided)
	{
		cvg_mark_floor(seq, cvg_sequence_next(seq, NULL));
		sharing.undivided = false;
		cvg_sharing_write(seq->relid, sharing);
	}
	else
		UnlockRelationOid(seq->relid, RowExclusiveLock);
	return true;
}

/* Once after the manager has started, and again whenever the last older node has been updated. */
void
cvg_ids_tend(CvgDb *db)
{
	static bool done = false;
	static TimestampTz tried_at = 0;

	if (!has_members(db) || !cvg_members_run(db, CVG_RELEASE_MARKS, NULL))
		done = false;
	else if (!done && cvg_has_passed(tried_at, GetCurrentTimestamp(), TEND_MS))
	{
		tried_at = GetCurrentTimestamp();
		cvg_sql_begin();
		done = cvg_sharing_is_recorded();
		if (done && may_write(db))
		{
			foreach_ptr(CvgSequence, seq, cvg_sequences())
				done &= catch_up(seq);
		}
		cvg_sql_end();
	}
}
