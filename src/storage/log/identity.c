/*-------------------------------------------------------------------------
 *
 * identity.c
 *	  Who this node is: replica id and incarnation.
 *
 * No dot and no seq may ever be reused with a meaning other than one that somebody may have seen.  So a node
 * that may have forgotten part of its past continues under a new replica id (an incarnation).  It keeps what
 * it remembers of the old one, and what only others know comes back from them as from any origin.
 *
 * Noticing a lost past.  converge.node records where it was written: system identifier, timeline, database,
 * inode of global/pg_control (restored files have another), and node name.  A snapshot of a whole machine
 * copies all of these, and is noticed by a peer that knows more of our entries than we do.  The manager then
 * calls cvg_identity_renew().
 *
 * Loading.  The first backend that needs the identity reads it, and publishes it under both locks.
 *	 last_seq is our last entry in the log, or the floor if the log was cut.  A seq that was not committed
 *	 and flushed before a crash was told to nobody, and is used again.
 *	 hlc starts above every stamp that we may have drawn or told.  Stamps of lost transactions may be above
 *	 those in the log, but any that a reported horizon covers are below stamp_ceiling.  So new stamps start
 *	 above the ceiling, even if the wall clock went back an hour, unless the postmaster has saved the last one
 *	 (node/shmem/saved_stamps.h).  If that is ahead of the clock, a random distance is added, so that a state that is
 *	 started twice, after the files were set back, does not draw the same stamps for other writes.
 *
 * Renewal.  The manager does it with its receivers stopped.  The flags "renewing" and "ready" keep others from
 * loading and from taking seqs, and it waits for the seqs in flight.  One transaction then makes the new
 * replica id and origin, turns the old one into an ordinary origin whose progress is its last certain entry,
 * and writes the node row.  After a crash before that commit, the next start finds the same misfit again.
 * Transactions that have stamped rows under the old id and have no seq yet fail at commit (xactlog.c).
 *
 * Certain entries (core/log/incarnation.h).  The log of a promoted standby or a restored backup may have
 * entry n + 1 but not n.  And after an unnoticed loss, an entry that no peer has confirmed may share its seq
 * with one that we have lost.  So the same transaction moves all entries after the certain ones to the new
 * origin (former_identity.c): those that no peer has had yet, and those of the last seconds.  The first of them
 * depends on what stays, so that they follow it everywhere.
 *
 * One of our entries is confirmed once a peer has asked for later ones, or an entry of another origin depends
 * on it.  The first is recorded with the ceiling, in converge.node.confirmed_seq; the second in
 * converge.progress.own_seq, by the transaction that applies that entry.  So if an entry in the log depends
 * on one of ours, all of ours up to that one are certain, and keep their numbers.
 *
 * A row written under the old id after an unnoticed loss keeps its dot, which then covers lost dots that are
 * not in the row.  No clock can reveal that, so such rows may differ in some columns until they are written
 * again.  That is why we serve nobody once the loss is known, and warn of the entries that peers already took.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <sys/stat.h>

#include "access/xact.h"
#include "access/xlog.h"
#include "catalog/pg_db_role_setting.h"
#include "commands/dbcommands.h"
#include "core/log/ceiling.h"
#include "core/log/incarnation.h"
#include "node/backend/errors.h"
#include "node/backend/snapshot.h"
#include "node/backend/wait_event.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/behind.h"
#include "node/catalog/change_quarantine.h"
#include "node/catalog/meta.h"
#include "node/catalog/node.h"
#include "node/catalog/origins.h"
#include "node/catalog/restored_chain.h"
#include "node/guc.h"
#include "node/shmem/activity.h"
#include "node/shmem/join_state.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/own_past.h"
#include "node/shmem/report_requests.h"
#include "node/shmem/saved_stamps.h"
#include "node/shmem/stamps.h"
#include "node/sql/sql.h"
#include "storage/lmgr.h"
#include "storage/log/acks.h"
#include "storage/log/changelog.h"
#include "storage/log/fresh_start.h"
#include "storage/log/identity.h"
#include "storage/log/ownlog.h"
#include "utils/builtins.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"

/*
 * How far ahead of the wall clock the durable ceiling is moved; after a crash, stamps may be that far ahead.
 * It is moved when half of that is left, which must last for a turn of the manager and its commit.
 */
#define CEILING_LEAD_US		(2 * USECS_PER_SEC)

/* How far the ceiling of an idle node falls behind the wall clock. */
#define CEILING_IDLE_LAG_US	(60 * USECS_PER_SEC)

StaticAssertDecl(CEILING_LEAD_US <= CVG_NOTE_LAG_US,
				 "what is confirmed is noted when the ceiling is moved");

/* Shorter than a restart, so that repeated restarts do not push stamps ahead of the clock. */
#define START_SPREAD_US		100000

#define SUFFIX_LEN			4

void		(*cvg_new_life_hook) (void) = NULL;

/* What the manager has last stored as confirmed_seq; -1 if it has stored none under this id. */
static int64 stored_confirmed_seq = -1;

/* Everything that goes into shared memory. */
typedef struct Loaded
{
	CvgNodeRow	node;
	Oid			node_table;		/* where it was */
	int			norigins;
	CvgOriginSlot origins[CVG_MAX_ORIGINS];
	int64		last_seq;
	int64		confirmed_seq;	/* the highest in converge.node and converge.progress */
	CvgStamp	stored_stamp;
	uint64		boot_id;
	CvgJoin		join;			/* that was under way when the server stopped */
	bool		is_behind;		/* see group/members/catch_up.c */
} Loaded;

/* ----------------------------------------------------------------
 *		Reading
 * ----------------------------------------------------------------
 */

static void
get_fingerprint(CvgNodeHome *where)
{
	struct stat st;

	if (stat("global/pg_control", &st) != 0)
		ereport(ERROR,
				(errcode_for_file_access(),
				 errmsg("could not stat file \"%s\": %m", "global/pg_control")));
	where->system_identifier = (int64) GetSystemIdentifier();
	where->timeline = (int32) GetWALInsertionTimeLine();
	where->database_oid = MyDatabaseId;
	where->file_id = (int64) st.st_ino;
}

/* Why does the row not describe this server, database and name?  NULL if it does. */
static const char *
misfit(const CvgNodeRow *node)
{
	CvgNodeHome	here;

	get_fingerprint(&here);
	if (node->where.system_identifier != here.system_identifier)
		return "the system identifier has changed";
	if (node->where.database_oid != here.database_oid)
		return "the database is a copy";
	if (node->where.timeline != here.timeline)
		return "the timeline has changed";
	if (node->where.file_id != here.file_id)
		return "the data directory was copied or restored";
	if (strcmp(node->node_name, cvg_node_name) != 0)
		return "converge.node_name was changed";
	if (cvg_own_order().start.len > 0)
		return "the branch was reinitialized";
	return NULL;
}

static CvgOriginSlot *
find_loaded(Loaded *l, int32 id)
{
	for (int i = 0; i < l->norigins; i++)
	{
		if (l->origins[i].id == id)
			return &l->origins[i];
	}
	return NULL;
}

/* The origins and their progress; l->node has been read. */
static void
read_origins(Snapshot snapshot, Loaded *l)
{
	CvgProgressRow *rows;
	int			n;

	l->norigins = cvg_origins_read(snapshot, l->origins);
	n = cvg_progress_read(snapshot, &rows);
	l->confirmed_seq = l->node.confirmed_seq;
	for (int i = 0; i < n; i++)
	{
		CvgOriginSlot *slot = find_loaded(l, rows[i].origin);

		if (slot == NULL)
			continue;
		slot->seq = slot->pending_seq = rows[i].reached.seq;
		slot->stamp = rows[i].reached.stamp;
		slot->horizon = rows[i].reached.horizon;
		slot->floor = rows[i].floor;
		l->confirmed_seq = Max(l->confirmed_seq, rows[i].reached.own_seq);
	}
}

/* The largest stamp in the tables, apart from the ceiling, and at least the given one. */
static CvgStamp
highest_stamp(Loaded *l, CvgStamp highest)
{
	/* unlike entries, the horizons of others are taken however far ahead their clocks are */
	for (int i = 0; i < l->norigins; i++)
	{
		bool		ours = cvg_is_incarnation(cvg_slice_cstring(l->origins[i].replica_id), cvg_slice_cstring(l->node.node_name));

		highest = Max(highest, Max(l->origins[i].stamp, ours ? l->origins[i].horizon : 0));
	}
	cvg_vclock_foreach(entry, l->node.stable)
		highest = Max(highest, entry.value);
	return highest;
}

static void
read_join(CvgJoin *join)
{
	CvgTrusted	caller = cvg_trusted_begin();
	CvgJoiningRow	joining;

	if (cvg_joining_read(&joining))
	{
		strlcpy(join->peer, joining.peer, CVG_NAME_LEN);
		join->state = joining.copied ? CVG_JOIN_CATCHING_UP : CVG_JOIN_FENCING;
		join->last_seq = joining.last_seq;
		if (joining.copied)
			strlcpy(join->replica_id, joining.replica_id, CVG_NAME_LEN);
		join->greeted_at = GetCurrentTimestamp();
	}
	cvg_trusted_end(&caller);
}

/* Read all tables with one snapshot; false if the identity does not fit. */
static bool
read_all(Loaded *l)
{
	Snapshot	snapshot = RegisterSnapshot(cvg_latest_snapshot());
	CvgOriginSlot *own;
	bool		fits;
	CvgStamp	last_stamp = 0;

	l->node_table = cvg_node_table();
	fits = cvg_node_read(snapshot, &l->node) && misfit(&l->node) == NULL;
	if (fits)
	{
		read_origins(snapshot, l);
		own = find_loaded(l, l->node.origin);
		if (own == NULL)
			ereport(ERROR,
					(errcode(ERRCODE_DATA_CORRUPTED),
					 errmsg("converge.origins has no row for this node")));
		l->last_seq = cvg_log_last(l->node.origin, snapshot, &last_stamp);
		l->last_seq = Max(l->last_seq, own->floor);
		l->stored_stamp = highest_stamp(l, last_stamp);
	}
	UnregisterSnapshot(snapshot);
	if (fits)
	{
		/* these may take the transaction's first snapshot, when no other may be registered */
		cvg_change_quarantine_read_limits(l->origins, l->norigins);
		read_join(&l->join);
		l->is_behind = cvg_behind_read();
	}
	return fits;
}

/* ----------------------------------------------------------------
 *		Publishing
 * ----------------------------------------------------------------
 */

/* Put the origins into shared memory, where known ones keep their index.  The caller holds db->lock. */
static void
publish_origins(CvgDb *db, const Loaded *l)
{
	for (int i = 0; i < l->norigins; i++)
	{
		CvgOriginSlot *slot = cvg_origin_slot(db, l->origins[i].id);

		/* a reused id has a new number */
		if (slot == NULL)
			slot = cvg_origin_slot_by_name(db, cvg_slice_cstring(l->origins[i].replica_id));
		if (slot == NULL)
		{
			Assert(cvg_db_origins(db)->n < CVG_MAX_ORIGINS);
			slot = &cvg_db_origins(db)->slots[cvg_db_origins(db)->n++];
		}
		*slot = l->origins[i];
	}
}

/* The caller holds db->lock. */
static void
resume_stamps(CvgDb *db, const Loaded *l)
{
	CvgStamp	ceiling = l->node.stamp_ceiling;
	CvgStamp	last = cvg_resume_stamp(l->stored_stamp, ceiling, cvg_saved_stamp_take(db, ceiling));

	if (last >= GetCurrentTimestamp())
		last += l->boot_id % START_SPREAD_US;
	cvg_stamp_ceiling_set(db, ceiling);
	cvg_stamp_observe(db, last);
	cvg_db_asking(db)->last_number = cvg_last_stamp(db);
}

/* Returns whether the database is ready now, by us or by somebody else. */
static bool
publish(CvgDb *db, const Loaded *l)
{
	bool		ready;

	LWLockAcquire(&db->commit_lock, LW_EXCLUSIVE);
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	if (!db->ready && !cvg_db_past(db)->renewing && db->dboid == MyDatabaseId)
	{
		publish_origins(db, l);
		for (CvgOriginSlot *o = cvg_db_origins(db)->slots; o < cvg_db_origins(db)->slots + cvg_db_origins(db)->n; o++)
			o->ddl_seq = o->id == l->node.origin ? l->last_seq : o->seq;
		for (int i = 0; i < cvg_db_origins(db)->n; i++)
			cvg_db_origins(db)->stable[i] = cvg_vclock_get(l->node.stable, cvg_slice_cstring(cvg_db_origins(db)->slots[i].replica_id));
		strlcpy(db->replica_id, l->node.replica_id, CVG_NAME_LEN);
		strlcpy(db->node_name, l->node.node_name, CVG_NAME_LEN);
		db->origin = l->node.origin;
		db->node_table = l->node_table;
		db->boot_id = l->boot_id;
		cvg_db_past(db)->boot_seq = l->last_seq;
		cvg_current_segment_set(db, l->node.log_segment);
		cvg_commits_restart(db, l->last_seq);
		cvg_ownlog_forget_segment(db);
		cvg_db_past(db)->lost_seq = 0;
		cvg_db_past(db)->confirmed_seq = l->confirmed_seq;
		cvg_db_past(db)->is_behind |= l->is_behind;
		resume_stamps(db, l);
		/* sessions that see "ready" must also see that they may not write */
		if (cvg_join_state(db) == CVG_JOIN_NONE && l->join.state != CVG_JOIN_NONE)
			*cvg_db_join(db) = l->join;
		cvg_progress_version_bump(db);
		cvg_stable_version_bump(db);
		db->ready = true;
		db->awaits_id = false;
		cvg_db_past(db)->out_of_ids = false;
	}
	ready = db->ready;
	LWLockRelease(&db->lock);
	LWLockRelease(&db->commit_lock);
	cvg_tell_all(db);
	return ready;
}

bool
cvg_db_is_current(CvgDb *db)
{
	return db->ready && db->dboid == MyDatabaseId &&
		db->node_table == cvg_node_table();
}

/* Is the database ready, and under the name that it has now? */
static bool
is_loaded(CvgDb *db)
{
	bool		ready;

	LWLockAcquire(&db->lock, LW_SHARED);
	ready = db->ready && strcmp(db->node_name, cvg_node_name) == 0;
	LWLockRelease(&db->lock);
	return ready && cvg_db_is_current(db);
}

bool
cvg_identity_load(CvgDb *db)
{
	MemoryContext mcxt;
	MemoryContext old;
	Loaded	   *l;
	bool		result;

	if (RecoveryInProgress())
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("pg_converge is not active during recovery"),
				 errhint("A standby starts to replicate when it is promoted.")));
	if (is_loaded(db))
		return true;
	if (cvg_db_past_unlocked(db)->renewing)
		return false;

	mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge identity",
								 ALLOCSET_DEFAULT_SIZES);
	old = MemoryContextSwitchTo(mcxt);
	l = palloc0(sizeof(Loaded));
	cvg_strong_random(&l->boot_id, sizeof(l->boot_id));
	l->boot_id |= 1;			/* 0 means unknown */
	result = read_all(l) && publish(db, l);
	MemoryContextSwitchTo(old);
	MemoryContextDelete(mcxt);
	return result && is_loaded(db);
}

/* ----------------------------------------------------------------
 *		A new incarnation
 * ----------------------------------------------------------------
 */

static bool
seqs_in_flight(CvgDb *db)
{
	CvgHorizon	own;

	cvg_horizon_inflight(db, CVG_ALL_WRITERS, &own);
	return own.first_seq != 0;
}

/*
 * node_name, or node_name~xxxx when that has been somebody's id.  That may be so for an office from
 * a dump, whose branches still have writes that it has lost.
 */
static void
choose_replica_id(Loaded *l, char *id)
{
	static const char alphabet[] = "abcdefghijklmnopqrstuvwxyz234567";

	strlcpy(id, cvg_node_name, CVG_NAME_LEN);
	for (;;)
	{
		uint8		random[SUFFIX_LEN];
		size_t		len = strlen(cvg_node_name);
		bool		taken = id[len] == '\0' && cvg_has_restored_branches();

		/* the bare name is for the first life only; a dump may have no trace of that one */
		for (int i = 0; i < l->norigins && !taken; i++)
			taken = cvg_is_incarnation(cvg_slice_cstring(l->origins[i].replica_id),
									   cvg_slice_cstring(id));
		if (!taken)
			return;
		cvg_strong_random(random, sizeof(random));
		id[len] = '~';
		for (int i = 0; i < SUFFIX_LEN; i++)
			id[len + 1 + i] = alphabet[random[i] % 32];
		id[len + 1 + SUFFIX_LEN] = '\0';
	}
}

/* The transaction of a renewal. */
static void
renew(CvgDb *db, CvgPast *past, const char *reason, CvgAskMembersFn ask)
{
	Loaded	   *l;
	Snapshot	snapshot;
	const CvgOriginSlot *former;
	CvgNodeRow	next = {0};
	CvgOwnOrder order;
	bool		have_node;

	cvg_sql_begin();
	order = cvg_own_order();
	l = palloc0(sizeof(Loaded));
	snapshot = RegisterSnapshot(GetLatestSnapshot());
	have_node = cvg_node_read(snapshot, &l->node);
	read_origins(snapshot, l);
	UnregisterSnapshot(snapshot);
	if (reason == NULL)
		reason = have_node ? misfit(&l->node) : "first start";

	if (have_node)
	{
		CvgOriginSlot *own = find_loaded(l, l->node.origin);

		past->origin = l->node.origin;
		past->replica_id = l->node.replica_id;
		past->floor = own != NULL ? own->floor : 0;
		if (past->lost_seq == 0)
			past->confirmed_seq = l->confirmed_seq;
	}

	/* shared memory must know the origins before one is added */
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	publish_origins(db, l);
	LWLockRelease(&db->lock);

	/* reuse a former id that nobody needs, or make a new one; rows of a branch may need any */
	former = have_node && cvg_own_branch() == NULL ?
		cvg_former_self_find(l->origins, l->norigins, &l->node, past, ask) : NULL;
	if (former != NULL)
		strlcpy(next.replica_id, former->replica_id, CVG_NAME_LEN);
	else
		choose_replica_id(l, next.replica_id);
	next.origin = former != NULL ? cvg_origin_renumber(db, former->id) : cvg_origin_id(db, cvg_slice_cstring(next.replica_id));
	CommandCounterIncrement();
	past->later = next.origin;
	past->later_id = pstrdup(next.replica_id);
	if (order.start.len > 0)
		cvg_start_afresh(db, past, &order, l->node.log_segment);
	else if (have_node)
		cvg_past_hand_over(past, l->node.log_segment);
	if (have_node)
		cvg_new_life_hook();

	/* a reinitialized branch has just copied its rows, and a renamed node has lost nothing */
	cvg_db_past_unlocked(db)->is_behind = have_node && order.start.len == 0 &&
		strcmp(l->node.node_name, cvg_node_name) == 0;
	cvg_db_past_unlocked(db)->was_noticed = past->lost_seq == 0;
	cvg_behind_write(cvg_db_past_unlocked(db)->is_behind);

	strlcpy(next.node_name, cvg_node_name, CVG_NAME_LEN);
	get_fingerprint(&next.where);
	next.stamp_ceiling = Max(highest_stamp(l, l->node.stamp_ceiling), GetCurrentTimestamp());
	cvg_progress_add(next.origin);
	cvg_node_write(&next, have_node);
	ereport(LOG,
			(errmsg("pg_converge: node \"%s\" now uses replica id \"%s\"",
					cvg_node_name, next.replica_id),
			 errdetail("Reason: %s.", reason != NULL ? reason : "the stored identity does not match"),
			 have_node && strcmp(l->node.node_name, cvg_node_name) != 0 ?
			 errhint("The other nodes consider \"%s\" to be unreachable. If this node replaces it, call converge.forget_peer('%s') on one of them.",
					 l->node.node_name, l->node.node_name) : 0));
	cvg_sql_end();
	if (have_node && order.start.len == 0)
		cvg_acks_note_renewal(db, past->origin,
							  cvg_past_certain(past->floor, past->confirmed_seq, past->boot_seq,
											   past->lost_seq),
							  past->later);
}

void
cvg_identity_renew(CvgDb *db, const char *reason, CvgAskMembersFn ask)
{
	CvgPast		past = {0};

	stored_confirmed_seq = -1;
	LWLockAcquire(&db->lock, LW_SHARED);
	past.boot_seq = cvg_db_past(db)->boot_seq;
	past.confirmed_seq = cvg_db_past(db)->confirmed_seq;
	past.lost_seq = db->ready ? cvg_db_past(db)->lost_seq : 0;
	LWLockRelease(&db->lock);

	LWLockAcquire(&db->commit_lock, LW_EXCLUSIVE);
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	cvg_db_past(db)->renewing = true;
	db->ready = false;
	LWLockRelease(&db->lock);
	LWLockRelease(&db->commit_lock);
	PG_TRY();
	{
		/* commits that have a seq will finish, and no others can get one */
		ConditionVariablePrepareToSleep(&db->news);
		while (seqs_in_flight(db))
			ConditionVariableTimedSleep(&db->news, 1000, cvg_wait_event(CVG_WAIT_MANAGER_MAIN));
		ConditionVariableCancelSleep();
		renew(db, &past, reason, ask);
	}
	PG_FINALLY();
	{
		LWLockAcquire(&db->lock, LW_EXCLUSIVE);
		cvg_db_past(db)->renewing = false;
		LWLockRelease(&db->lock);
	}
	PG_END_TRY();

	cvg_worker_begin();
	if (!cvg_identity_load(db))
		elog(ERROR, "could not load the identity that was just created");
	cvg_worker_commit();
}

void
cvg_identity_extend_ceiling(CvgDb *db)
{
	CvgCeilingFacts facts = {.drawn = cvg_stamps_were_drawn(db)};
	CvgStamp	ceiling;
	int64		confirmed;

	LWLockAcquire(&db->lock, LW_SHARED);
	confirmed = cvg_db_past(db)->confirmed_seq;
	LWLockRelease(&db->lock);
	facts.confirmed = confirmed != stored_confirmed_seq;
	facts.ceiling = cvg_stamp_ceiling(db);
	facts.last = cvg_last_stamp(db);
	facts.now = cvg_believed_time(db);
	ceiling = cvg_ceiling_to_store(&facts, CEILING_LEAD_US, CEILING_IDLE_LAG_US);
	if (ceiling == 0)
		return;
	cvg_sql_begin();
	cvg_node_write_ceiling(ceiling, confirmed);
	cvg_commit_is_routine(db);
	cvg_sql_end();
	stored_confirmed_seq = confirmed;

	/* only what is durable may be told */
	cvg_stamp_ceiling_set(db, ceiling);
}

bool
cvg_note_claim(CvgDb *db, CvgSlice progress, int64 *claimed)
{
	int64		last_seq = cvg_last_seq(db);
	bool		result = false;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	if (db->ready)
	{
		cvg_db_past(db)->lost_seq = cvg_past_claim(cvg_vclock_get(progress, cvg_slice_cstring(db->replica_id)), last_seq, cvg_db_past(db)->lost_seq);
		result = cvg_db_past(db)->lost_seq != 0;
	}
	*claimed = cvg_db_past(db)->lost_seq;
	LWLockRelease(&db->lock);
	if (result)
		cvg_wake_manager(db);
	return result;
}

int64
cvg_intake_progress(CvgSlice origin, void *db)
{
	return cvg_origin_get_by_name(db, origin).seq;
}

/* ----------------------------------------------------------------
 *		A node name that came with a dump
 *
 * pg_dump --create copies the settings of the database, so the copy would act as the original
 * node, and connect to its peers as soon as the extension is there.  The node therefore records in
 * another setting which database the name belongs to.  Copies of the files include the row of
 * converge.node, so misfit() notices those.
 * ----------------------------------------------------------------
 */

/* The name, and where it is in use. */
static char *
name_here(void)
{
	return psprintf("%s " UINT64_FORMAT " %u", cvg_node_name, GetSystemIdentifier(), MyDatabaseId);
}

bool
cvg_name_is_dumped(void)
{
	size_t		len = strlen(cvg_node_name);

	if (len > 0 && cvg_node_database[0] == '\0')
		return cvg_extension_exists() && cvg_is_ordinary_copy();
	return len > 0 && strncmp(cvg_node_database, cvg_node_name, len) == 0 &&
		cvg_node_database[len] == ' ' && strcmp(cvg_node_database, name_here()) != 0 &&
		cvg_extension_exists() && !cvg_node_read(NULL, NULL);
}

bool
cvg_has_own_name(void)
{
	return cvg_node_name[0] != '\0' && !cvg_name_is_dumped();
}

const char *
cvg_name_dumped_detail(void)
{
	return psprintf("This database is a copy of node \"%s\" made with %s, so it does not replicate.",
					cvg_node_name, cvg_node_database[0] != '\0' ? "pg_dump" : "CREATE DATABASE");
}

const char *
cvg_name_dumped_hint(void)
{
	if (cvg_node_database[0] == '\0')
		return "Run SELECT converge.detach_copy(); to take the node's name from it.";
	return "If it replaces that node, as after an upgrade by dump and restore, see \"A new "
		   "major version\" in the manual. Otherwise set converge.node_name to a different name.";
}

/* The lock prevents a concurrent change of the database's settings, which would make one of us fail. */
bool
cvg_name_note(void)
{
	bool		done;

	if (strcmp(cvg_node_database, name_here()) == 0)
		return true;
	cvg_sql_begin();
	done = ConditionalLockRelationOid(DbRoleSettingRelationId, ShareRowExclusiveLock);
	if (done)
		cvg_sql(psprintf("ALTER DATABASE %s SET converge.node_database = %s",
						 quote_identifier(get_database_name(MyDatabaseId)), quote_literal_cstr(name_here())), "");
	cvg_sql_end();
	return done;
}
