/*-------------------------------------------------------------------------
 *
 * manager.c
 *	  The process that runs pg_converge in one database.
 *
 * It establishes the node's identity, moves the stamp ceiling, runs a receiver for each entry of
 * converge.peers that it links with (link_choice.c), and does the housekeeping (janitor.c).
 *
 * A session does not see a later ALTER DATABASE SET, so the manager checks pg_db_role_setting at least
 * every five seconds, and exits if one of our settings has changed; the launcher restarts it at once.  At
 * startup it reapplies these settings from the same snapshot that it remembers, so no change is missed.
 * postgresql.conf is reloaded in place; a changed peer list restarts only the affected receivers.
 *
 * Receivers belong to the manager that started them.  It stops them however it exits, and a new manager
 * does not start a receiver while the peer's old one still runs.
 *
 * If the extension or the node name is missing, the manager releases the database's slot and exits until
 * someone asks the launcher to look again (launcher.c).  If the extension was recreated, the slot is
 * stale, so the manager releases it and asks the launcher itself.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "access/htup_details.h"
#include "access/table.h"
#include "access/xact.h"
#include "catalog/pg_db_role_setting.h"
#include "commands/dbcommands.h"
#include "common/hashfn.h"
#include "core/base/backoff.h"
#include "core/members/peers.h"
#include "group/copy/join.h"
#include "group/members/catch_up.h"
#include "group/setup/rename.h"
#include "group/worker/workers.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/members.h"
#include "node/catalog/meta.h"
#include "node/catalog/roster.h"
#include "node/catalog/sql_objects.h"
#include "node/catalog/terms.h"
#include "node/guc.h"
#include "node/peer/branch_peers.h"
#include "node/peer/conninfo.h"
#include "node/peer/inbound.h"
#include "node/peer/part_store.h"
#include "node/peer/peer_list.h"
#include "node/peer/worker_main.h"
#include "node/shmem/auto_join_state.h"
#include "node/shmem/join_state.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/own_past.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/stamps.h"
#include "node/sql/sql.h"
#include "replication/reports/reports.h"
#include "schema/ids/ids.h"
#include "schema/turns/holds.h"
#include "schema/turns/sides.h"
#include "storage/ipc.h"
#include "storage/log/identity.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/memutils.h"
#include "utils/rel.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"

#define TURN_MS				500		/* length of a turn when nothing happens */
#define CHECK_MS			5000	/* interval for checking settings and extension */
#define CHECK_GAP_MS		200		/* shortest such interval, when we are woken */
#define JOIN_TURN_MS		20		/* while a join waits for something that does not wake us */
#define RESTART_GAP_MS		500		/* after a receiver that ended without an error */
#define NO_SLOT_RETRY_MS	5000

/* What the manager keeps of a peer besides its shared slot. */
typedef struct Receiver
{
	BackgroundWorkerHandle *handle; /* NULL if none runs */
	bool		configured;		/* in converge.peers */
	int64		returns_by;		/* after a receiver without an error, by cvg_boot_clock() */
} Receiver;

typedef struct Manager
{
	CvgDb	   *db;
	Oid			dboid;
	uint64		settings;		/* hash of our settings in pg_db_role_setting */
	TimestampTz checked_at;
	bool		woken;			/* since checked_at */
	bool		roles_noted;	/* see note_roles() */
	bool		name_noted;		/* converge.node_database is set */
	char	   *channels;		/* that it listens to */
	TimestampTz wake_at;		/* when the next turn is due */
	Receiver	receivers[CVG_MAX_PEERS];
} Manager;

static Manager manager;			/* static, because the exit callback needs it */

/* ----------------------------------------------------------------
 *		Settings
 * ----------------------------------------------------------------
 */

/* Hash of our settings in one row of pg_db_role_setting. */
static uint64
hash_settings(Relation rel, HeapTuple tuple)
{
	uint64		hash = 0;
	bool		isnull;
	Datum		value = heap_getattr(tuple, Anum_pg_db_role_setting_setconfig,
									 RelationGetDescr(rel), &isnull);
	Datum	   *elems;
	int			nelems;

	if (isnull)
		return 0;
	deconstruct_array(DatumGetArrayTypeP(value), TEXTOID, -1, false, TYPALIGN_INT,
					  &elems, NULL, &nelems);
	for (int i = 0; i < nelems; i++)
	{
		char	   *setting = TextDatumGetCString(elems[i]);

		if (pg_strncasecmp(setting, "converge.", 9) == 0 &&
			pg_strncasecmp(setting, "converge.node_database=", 23) != 0)
			hash += cvg_hash_string(setting);
	}
	return hash;
}

/*
 * Hash of all settings that concern us: for this database or all, and for our role or all.  With "apply",
 * they also take effect, in order of precedence.
 */
static uint64
read_settings(bool apply)
{
	static const GucSource sources[] = {PGC_S_GLOBAL, PGC_S_DATABASE, PGC_S_USER, PGC_S_DATABASE_USER};
	Relation	rel = table_open(DbRoleSettingRelationId, AccessShareLock);
	Snapshot	snapshot = RegisterSnapshot(GetCatalogSnapshot(DbRoleSettingRelationId));
	uint64		hash = 0;

	for (int i = 0; i < lengthof(sources); i++)
	{
		Oid			database = i % 2 == 1 ? MyDatabaseId : InvalidOid;
		Oid			role = i >= 2 ? GetSessionUserId() : InvalidOid;
		ScanKeyData keys[2];
		SysScanDesc scan;
		HeapTuple	tuple;

		if (apply)
			ApplySetting(snapshot, database, role, rel, sources[i]);
		ScanKeyInit(&keys[0], Anum_pg_db_role_setting_setdatabase, BTEqualStrategyNumber, F_OIDEQ, ObjectIdGetDatum(database));
		ScanKeyInit(&keys[1], Anum_pg_db_role_setting_setrole, BTEqualStrategyNumber, F_OIDEQ, ObjectIdGetDatum(role));
		scan = systable_beginscan(rel, DbRoleSettingDatidRolidIndexId, true, snapshot, 2, keys);
		while (HeapTupleIsValid(tuple = systable_getnext(scan)))
			hash = hash_combine64(hash, hash_settings(rel, tuple) + i + 1);
		systable_endscan(scan);
	}
	UnregisterSnapshot(snapshot);
	table_close(rel, AccessShareLock);
	return hash;
}

static bool
has_node_name(void)
{
	return cvg_node_name != NULL && cvg_node_name[0] != '\0';
}

/* ----------------------------------------------------------------
 *		Beginning and end
 * ----------------------------------------------------------------
 */

/* Tell a receiver to stop.  The flag keeps it from reporting that as an error. */
static void
stop_receiver(Manager *m, int i)
{
	if (m->receivers[i].handle == NULL)
		return;
	if (m->db->dboid == m->dboid)
		cvg_db_peers_unlocked(m->db)->slots[i].stopping = true;
	TerminateBackgroundWorker(m->receivers[i].handle);
}

static void
stop_receivers_and_wait(Manager *m)
{
	for (int i = 0; i < CVG_MAX_PEERS; i++)
	{
		stop_receiver(m, i);
		if (m->receivers[i].handle != NULL)
			(void) WaitForBackgroundWorkerShutdown(m->receivers[i].handle);
	}
}

static void
manager_exit(int code, Datum arg)
{
	Manager    *m = &manager;

	for (int i = 0; i < CVG_MAX_PEERS; i++)
	{
		stop_receiver(m, i);
		cvg_dialer_stop(i);
	}
	cvg_comparer_stop();
	cvg_orphan_worker_stop();
	cvg_recovery_worker_stop();
	cvg_command_runner_stop();

	/* a released slot may belong to another database by now */
	if (m->db->dboid != m->dboid)
		return;
	cvg_manager_unregister(m->db);
	cvg_tell_all(m->db);
}

/* Become the manager; false if there is one, or none is wanted. */
static bool
take_office(Manager *m)
{
	CvgDb	   *db = cvg_db_acquire(m->dboid);
	bool		taken;

	m->db = db;
	taken = cvg_manager_register(db);
	if (taken)
		before_shmem_exit(manager_exit, (Datum) 0);
	return taken;
}

/* Exit, and ask the launcher to start a new manager without delay. */
static void
end_for_restart(Manager *m, const char *why)
{
	cvg_manager_ask_restart(m->db);
	ereport(LOG,
			(errmsg("pg_converge manager is stopping because %s", why)));
	proc_exit(0);
}

/* Does the slot describe an extension that was dropped?  Needs a transaction. */
static bool
is_left_over(CvgDb *db)
{
	return db->ready && !cvg_db_is_current(db);
}

/* Release the slot and exit.  If the node was running, ask the launcher to look again. */
static void
end_for_good(Manager *m)
{
	CvgDb	   *db = cvg_db_find(m->dboid);

	/* receivers write to the slot until they are gone */
	stop_receivers_and_wait(m);
	memset(m->receivers, 0, sizeof(m->receivers));
	if (db != NULL)
	{
		bool		again = db->ready;

		cvg_db_release(m->dboid);
		cvg_tell_all(db);
		if (again)
			cvg_wake_launcher();
	}
	proc_exit(0);
}

/* ----------------------------------------------------------------
 *		Peers
 * ----------------------------------------------------------------
 */

/* Apply one entry of converge.peers.  When the manager starts, every entry counts as changed. */
static void
configure_peer(Manager *m, const CvgPeerSpec *spec, bool starting)
{
	CvgDb	   *db = m->db;
	uint64		hash = cvg_hash_string(spec->conninfo);
	CvgPeerSlot *slot;
	bool		changed;
	char		role[NAMEDATALEN];
	bool		inbound = cvg_conninfo_inbound_role(spec->conninfo, role);

	if (strcmp(spec->name, cvg_node_name) == 0)
		return;
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	slot = cvg_peer_slot(db, spec->name);
	for (int i = 0; slot == NULL && i < CVG_MAX_PEERS; i++)
	{
		if (cvg_db_peers(db)->slots[i].in_use || cvg_db_peers(db)->slots[i].pid != 0)
			continue;
		slot = &cvg_db_peers(db)->slots[i];
		*slot = (CvgPeerSlot) {.in_use = true};
		cvg_db_peers(db)->n = Max(cvg_db_peers(db)->n, i + 1);
		strlcpy(slot->name, spec->name, CVG_NAME_LEN);
	}
	changed = slot != NULL && (slot->conninfo_hash != hash || starting);
	if (changed)
	{
		if (slot->conninfo_hash != hash)
		{
			slot->last_error_at = slot->last_error[0] = 0;	/* that was about another address */
			slot->unanswered_at = slot->round_trip_us = 0;
			cvg_inbound_configure(db, slot, inbound ? role : NULL);
		}
		slot->conninfo_hash = hash;
		slot->retry_at = 0;
		slot->failures = 0;
	}
	LWLockRelease(&db->lock);
	if (slot == NULL)
		return;					/* until an old slot's receiver has ended */
	m->receivers[cvg_peer_index(db, slot)].configured = true;
	if (changed)
	{
		stop_receiver(m, cvg_peer_index(db, slot));
		cvg_dialer_stop(cvg_peer_index(db, slot));
	}
	cvg_member_expect(db, spec->name, cvg_conninfo_is_branch(spec->conninfo));
}

static void
configure_peers(Manager *m, bool starting)
{
	CvgPeerSpec *specs;
	int			nspecs = cvg_peers_now(&specs);

	for (int i = 0; i < CVG_MAX_PEERS; i++)
		m->receivers[i].configured = false;
	for (int i = 0; i < nspecs; i++)
		configure_peer(m, &specs[i], starting);
	cvg_peers_free(specs, nspecs);
	for (int i = 0; i < CVG_MAX_PEERS; i++)
	{
		if (!m->receivers[i].configured)
			stop_receiver(m, i);
	}
	m->roles_noted = false;
}

/* Remember the roles of the inbound peers, once after each change of the list. */
static void
note_roles(Manager *m)
{
	if (m->roles_noted)
		return;
	cvg_sql_begin();
	m->roles_noted = true;
	cvg_peer_list_note_roles(NULL);
	cvg_sql_end();
}

/* End the sessions that the roles of branches have begun earlier, if there may be a new one. */
static void
restrict_branches(Manager *m)
{
	static int	ndeclared = 0;
	static uint32 wish_seen = 0;
	uint32		wish = cvg_wish_version();

	cvg_sql_begin();
	if (!m->roles_noted || list_length(cvg_branches()) != ndeclared || wish != wish_seen)
	{
		foreach_ptr(CvgPeerSpec, item, cvg_peer_list_with_wish())
		{
			if (strcmp(item->name, m->db->node_name) != 0 &&
				(cvg_conninfo_is_branch(item->conninfo) || cvg_branch_find(item->name) != NULL))
				cvg_branch_end_sessions(item->name);
		}
		ndeclared = list_length(cvg_branches());
		wish_seen = wish;
	}
	cvg_sql_end();
}

/* Load what peer_pause(), peer_resume() and forget_peer() have recorded; start over if a pause changes meanwhile. */
static void
read_orders(CvgDb *db)
{
	bool		current = false;

	while (!current)
	{
		bool		paused[CVG_MAX_PEERS] = {false};
		uint32		orders;

		CHECK_FOR_INTERRUPTS();
		LWLockAcquire(&db->lock, LW_SHARED);
		orders = cvg_orders_given(db);
		LWLockRelease(&db->lock);
		cvg_sql_begin();
		cvg_members_load(db);
		if (cvg_own_state() == CVG_NODE_LEFT)
			cvg_standing(db)->closed = true;
		else if (!cvg_standing(db)->leaving)
			cvg_standing(db)->closed = false;
		foreach_ptr(char, name, cvg_peer_state_paused())
		{
			for (int i = 0; i < CVG_MAX_PEERS; i++)
				paused[i] |= strcmp(cvg_db_peers_unlocked(db)->slots[i].name, name) == 0;
		}
		cvg_sql_end();

		LWLockAcquire(&db->lock, LW_EXCLUSIVE);
		current = orders == cvg_orders_given(db);
		for (int i = 0; current && i < CVG_MAX_PEERS; i++)
			cvg_db_peers(db)->slots[i].paused = paused[i];
		LWLockRelease(&db->lock);
	}
}

static void
start_receiver(Manager *m, int i)
{
	CvgPeerSlot *slot = &cvg_db_peers_unlocked(m->db)->slots[i];
	CvgReceiverArg arg = {.slot = i};
	bool		complain;

	strlcpy(arg.name, slot->name, CVG_NAME_LEN);
	if (cvg_worker_launch("cvg_receiver_main", "receiver", arg.name, m->dboid, &arg, &m->receivers[i].handle))
		return;
	LWLockAcquire(&m->db->lock, LW_EXCLUSIVE);
	complain = slot->state != CVG_PEER_FAILED;
	slot->state = CVG_PEER_FAILED;
	slot->last_error_at = GetCurrentTimestamp();
	slot->retry_at = TimestampTzPlusMilliseconds(slot->last_error_at, NO_SLOT_RETRY_MS);
	strlcpy(slot->last_error, "no background worker slot is free; increase max_worker_processes", CVG_ERROR_LEN);
	LWLockRelease(&m->db->lock);
	if (complain)
		ereport(LOG,
				(errcode(ERRCODE_INSUFFICIENT_RESOURCES),
				 errmsg("no background worker slot is free to connect to peer \"%s\"",
						arg.name),
				 errhint("Increase max_worker_processes.")));
}

/* Is this node a branch, which has one link at a time, with a receiver in one of the first n slots? */
static bool
has_its_link(const Manager *m, int n)
{
	for (int i = 0; i < n && cvg_standing(m->db)->branch; i++)
	{
		if (m->receivers[i].handle != NULL)
			return true;
	}
	return false;
}

/*
 * Is this node a branch that is about to link again with another peer than that of slot i?  A
 * receiver ends after each attempt at a copy, which another office would have to begin anew.
 */
static bool
returns_elsewhere(const Manager *m, int i)
{
	for (int k = 0; k < cvg_peer_slots_used(m->db) && cvg_standing(m->db)->branch; k++)
	{
		if (k != i && cvg_boot_clock() < m->receivers[k].returns_by)
			return true;
	}
	return false;
}

/* Start or stop the receiver of a peer, as needed. */
static void
tend_peer(Manager *m, int i, TimestampTz now)
{
	CvgPeerSlot *slot = &cvg_db_peers_unlocked(m->db)->slots[i];
	Receiver   *r = &m->receivers[i];
	bool		start = false;
	bool		stop = false;
	bool		was_in_use = slot->in_use;

	LWLockAcquire(&m->db->lock, LW_EXCLUSIVE);
	if (!slot->in_use)
		 /* nothing */ ;
	else if (!r->configured || slot->paused || cvg_standing(m->db)->closed || !cvg_exchange ||
			 cvg_join_blocks_peer(m->db, slot->name))
	{
		if (r->handle != NULL)
			stop = true;
		else if (slot->pid == 0 && !r->configured)
			memset(slot, 0, sizeof(CvgPeerSlot));
		else if (slot->pid == 0)
			slot->state = CVG_PEER_PAUSED;
	}
	else if (slot->unlinked)
		stop = !slot->admitted; /* one that may be applying ends by itself, between two answers */
	else if (has_its_link(m, r->handle != NULL ? i : cvg_peer_slots_used(m->db)))
		stop = r->handle != NULL;
	else if (!returns_elsewhere(m, i))
	{
		if (slot->state == CVG_PEER_PAUSED)
		{
			slot->state = CVG_PEER_OFF;
			slot->retry_at = 0;
		}
		if (slot->back && slot->state == CVG_PEER_FAILED && !slot->greeted)
			slot->retry_at = 0;
		if (r->handle == NULL && slot->pid == 0 &&
			cvg_has_come(slot->retry_at, now, Max(cvg_max_retry_interval_ms, NO_SLOT_RETRY_MS)))
		{
			start = true;
			slot->back = false;
		}
		else if (r->handle == NULL)
			m->wake_at = Min(m->wake_at, Max(slot->retry_at, now));
	}
	LWLockRelease(&m->db->lock);
	if (start)
		start_receiver(m, i);
	else if (stop)
		stop_receiver(m, i);
	else if (was_in_use && !slot->in_use)
		cvg_part_store_remove(i);
}

/* Notice a receiver's exit.  After an unexplained one, delay the restart. */
static void
reap_receiver(Manager *m, int i, TimestampTz now)
{
	Receiver   *r = &m->receivers[i];
	CvgPeerSlot *slot = &cvg_db_peers_unlocked(m->db)->slots[i];
	pid_t		pid;

	if (r->handle == NULL || GetBackgroundWorkerPid(r->handle, &pid) != BGWH_STOPPED)
		return;
	pfree(r->handle);
	r->handle = NULL;
	LWLockAcquire(&m->db->lock, LW_EXCLUSIVE);
	if (!slot->stopping && cvg_join_state(m->db) == CVG_JOIN_NONE)
		slot->retry_at = Max(slot->retry_at, TimestampTzPlusMilliseconds(now, RESTART_GAP_MS));
	r->returns_by = slot->stopping || slot->state == CVG_PEER_FAILED ? 0 :
		cvg_boot_clock() + (RESTART_GAP_MS + 2 * TURN_MS) * INT64CONST(1000);
	LWLockRelease(&m->db->lock);
}

/* ----------------------------------------------------------------
 *		Main loop
 * ----------------------------------------------------------------
 */

/* Exit if the extension or our settings have changed. */
static void
check_foundations(Manager *m)
{
	TimestampTz now = GetCurrentTimestamp();
	uint32		orders = cvg_orders_given(m->db);
	bool		gone;
	bool		changed;

	if (orders == cvg_orders_followed(m->db) && !cvg_has_passed(m->checked_at, now, m->woken ? CHECK_GAP_MS : CHECK_MS))
		return;
	m->checked_at = now;
	m->woken = false;
	cvg_worker_begin();
	gone = !cvg_extension_exists() || is_left_over(m->db);
	changed = read_settings(false) != m->settings;
	cvg_node_set_aside(m->db, !gone && cvg_stands_aside(m->db));
	cvg_worker_commit();
	if (gone)
		end_for_good(m);
	if (changed)
		end_for_restart(m, "settings were changed");
	read_orders(m->db);
	cvg_orders_set_followed(m->db, orders);
	ConditionVariableBroadcast(&m->db->changed);
	restrict_branches(m);
	note_roles(m);
	m->name_noted = m->name_noted || cvg_name_note();
}

/* If we have lost entries that a peer has, or were reinitialized, continue under a new replica id. */
static void
check_claims(Manager *m)
{
	bool		past_lost;

	LWLockAcquire(&m->db->lock, LW_SHARED);
	past_lost = cvg_db_past(m->db)->lost_seq > 0;
	LWLockRelease(&m->db->lock);
	if (!past_lost && !m->db->awaits_id)
		return;
	stop_receivers_and_wait(m);
	cvg_identity_renew(m->db, past_lost ? "a peer has entries that this node wrote and has lost" : NULL,
					   cvg_members_let_take_back);
}

static void
turn(Manager *m, bool reloaded)
{
	TimestampTz now;
	bool		wanted;
	bool		is_behind;
	int			holds_ms;

	if (reloaded && (!has_node_name() || strcmp(cvg_node_name, m->db->node_name) != 0))
		end_for_restart(m, "converge.node_name was changed");
	if (reloaded && strcmp(cvg_notify_channels, m->channels) != 0)
		end_for_restart(m, "converge.notify_channels was changed");
	if (reloaded)
		configure_peers(m, false);
	LWLockAcquire(&m->db->lock, LW_SHARED);
	wanted = cvg_manager_wanted(m->db);
	LWLockRelease(&m->db->lock);
	if (!wanted)
		end_for_restart(m, "a command requires exclusive access to the database");
	check_foundations(m);
	cvg_identity_extend_ceiling(m->db);
	check_claims(m);
	is_behind = cvg_catch_up_tend(m->db);
	if (cvg_join_tend(m->db) || is_behind)
		m->wake_at = Min(m->wake_at, TimestampTzPlusMilliseconds(GetCurrentTimestamp(), JOIN_TURN_MS));
	now = GetCurrentTimestamp();
	holds_ms = cvg_holds_tend(m->db, cvg_command_runner_pid());
	if (holds_ms != 0)
		m->wake_at = Min(m->wake_at, TimestampTzPlusMilliseconds(now, holds_ms));
	cvg_links_choose(m->db);
	for (int i = 0; i < cvg_peer_slots_used(m->db); i++)
	{
		reap_receiver(m, i, now);
		tend_peer(m, i, now);
		if (m->receivers[i].configured && cvg_exchange && !cvg_db_peers_unlocked(m->db)->slots[i].unlinked)
			cvg_dialer_tend(m->db, i);
		else
			cvg_dialer_stop(i);
	}
	cvg_listener_run(m->db);
	cvg_ids_tend(m->db);
	cvg_janitor_run(m->db);
}

/* Apply the database's settings, and return whether it needs a manager. */
static bool
look_around(Manager *m)
{
	bool		exists;
	bool		dumped;

	/* the transaction of an update may be using the slot that we would release */
	cvg_worker_begin();
	cvg_await_update();
	cvg_worker_commit();

	cvg_worker_begin();
	m->settings = read_settings(true);
	exists = cvg_extension_exists();
	dumped = exists && cvg_name_is_dumped();
	if (dumped)
		ereport(LOG,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("pg_converge is not running in database \"%s\"", get_database_name(MyDatabaseId)),
				 errdetail("%s", cvg_name_dumped_detail()),
				 errhint("%s", cvg_name_dumped_hint())));
	if (has_node_name() && cvg_objects_are_outdated())
		ereport(LOG,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("pg_converge is not running in database \"%s\"", get_database_name(MyDatabaseId)),
				 errhint("Run ALTER EXTENSION pg_converge UPDATE.")));
	cvg_worker_commit();
	return exists && has_node_name() && !dumped;
}

/* Stamps never go back, so they stay ahead after a fast clock is corrected. */
static void
warn_of_stamps(Manager *m)
{
	int64		ahead_us = cvg_last_stamp(m->db) - GetCurrentTimestamp();

	if (ahead_us > cvg_max_clock_skew_ms * INT64CONST(1000))
		ereport(WARNING,
				(errmsg("timestamps of node \"%s\" are " INT64_FORMAT " s ahead of its system clock",
						m->db->node_name, ahead_us / USECS_PER_SEC),
				 errdetail("The clock was ahead earlier or is behind now. Other nodes delay applying this node's changes by that amount."),
				 errhint("If the clock is correct, wait, or temporarily raise "
						 "converge.max_clock_skew above that amount on all nodes and reload "
						 "the configuration.")));
}

static void
make_ready(Manager *m)
{
	bool		left_over;
	bool		fits;

	cvg_worker_begin();
	left_over = is_left_over(m->db);
	fits = !left_over && cvg_identity_load(m->db);
	if (!left_over)
		cvg_members_mark_branches(m->db);
	cvg_worker_commit();
	if (left_over)
		end_for_good(m);
	if (!fits)
	{
		cvg_follow_rename();
		cvg_identity_renew(m->db, NULL, cvg_members_let_take_back);
	}
	cvg_identity_extend_ceiling(m->db);
	configure_peers(m, true);
	read_orders(m->db);
	cvg_members_set_read(m->db);
	cvg_tell_all(m->db);
	cvg_formers_load(m->db);
	m->name_noted = cvg_name_note();
	m->checked_at = GetCurrentTimestamp();
	m->channels = MemoryContextStrdup(TopMemoryContext, cvg_notify_channels);
	cvg_listener_start();
	warn_of_stamps(m);
	ereport(LOG,
			(errmsg("pg_converge: node \"%s\" is ready", m->db->node_name),
			 cvg_exchange ? 0 :
			 errdetail("Replication is disabled because converge.exchange is off.")));
}

void
cvg_manager_main(Datum arg)
{
	Manager    *m = &manager;
	bool		reloaded = false;

	m->dboid = DatumGetObjectId(arg);
	cvg_worker_start(m->dboid);
	if (!look_around(m))
		end_for_good(m);
	cvg_worker_session(false);
	if (!take_office(m))
		proc_exit(0);
	make_ready(m);

	for (;;)
	{
		m->wake_at = TimestampTzPlusMilliseconds(GetCurrentTimestamp(), TURN_MS);
		turn(m, reloaded);
		Assert(CurrentMemoryContext == TopMemoryContext);
		cvg_worker_idle();
		m->woken |= cvg_wait_latch(Max(cvg_left_ms(m->wake_at, GetCurrentTimestamp(), TURN_MS), 1), CVG_WAIT_MANAGER_MAIN);
		reloaded = cvg_worker_reload();
	}
}
