/*-------------------------------------------------------------------------
 *
 * manager_state.c
 *	  The state of a database's manager process, in shared memory.
 *
 * See manager_state.h for what each exported function does.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/shmem/manager_state.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/peer_slots.h"

/* The shared state of one database's manager, under CvgDb.lock. */
typedef struct ManagerState
{
	uint32		orders;			/* orders given; never reset, since a session may be waiting */
	uint32		orders_followed;	/* orders that the manager has acted on; never reset either */
	pid_t		pid;			/* 0 if no manager runs */
	Latch	   *latch;			/* valid while pid <> 0 */
	bool		unwanted;		/* see cvg_manager_set_wanted() */
	bool		members_read;	/* see cvg_members_are_read() */
	bool		is_fit;			/* see cvg_node_is_fit() */
	bool		stands_aside;	/* see cvg_node_stands_aside() */
	int64		reset_at;		/* see cvg_db_reset_at() */
	TimestampTz restart_asked_at;
} ManagerState;

/* Note the time at which a database's ManagerState has been zeroed. */
static void
reset_manager(void *state)
{
	((ManagerState *) state)->reset_at = cvg_boot_clock();
}

/* When a database takes or releases its CvgDb, the fields from "pid" on are zeroed. */
CvgDbArea	cvg_manager_area = {
	"pg_converge managers", sizeof(ManagerState), offsetof(ManagerState, pid), reset_manager
};

/* Return the manager state of a database.  The caller holds CvgDb.lock. */
static ManagerState *
state_of(CvgDb *db)
{
	Assert(LWLockHeldByMe(&db->lock));
	return cvg_db_area(&cvg_manager_area, db);
}

/* Return the manager state of a database, for access to a single word without the lock. */
static volatile ManagerState *
state_unlocked(const CvgDb *db)
{
	return cvg_db_area(&cvg_manager_area, db);
}

void
cvg_orders_give_locked(CvgDb *db)
{
	Assert(LWLockHeldByMeInMode(&db->lock, LW_EXCLUSIVE));
	state_of(db)->orders++;
}

bool
cvg_manager_register(CvgDb *db)
{
	bool		taken;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	taken = state_of(db)->pid == 0 && !state_of(db)->unwanted;
	if (taken)
	{
		state_of(db)->pid = MyProcPid;
		state_of(db)->latch = MyLatch;
	}
	LWLockRelease(&db->lock);
	return taken;
}

void
cvg_manager_unregister(CvgDb *db)
{
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	if (state_of(db)->pid == MyProcPid)
	{
		state_of(db)->pid = 0;
		state_of(db)->latch = NULL;
	}
	LWLockRelease(&db->lock);
}

void
cvg_wake_manager(CvgDb *db)
{
	LWLockAcquire(&db->lock, LW_SHARED);
	if (state_of(db)->pid != 0 && state_of(db)->latch != NULL)
		SetLatch(state_of(db)->latch);
	LWLockRelease(&db->lock);
}

bool
cvg_manager_runs(CvgDb *db, bool *wanted)
{
	bool		running;

	LWLockAcquire(&db->lock, LW_SHARED);
	running = state_of(db)->pid != 0;
	*wanted = !state_of(db)->unwanted;
	LWLockRelease(&db->lock);
	return running;
}

void
cvg_manager_set_wanted(CvgDb *db, bool wanted)
{
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	state_of(db)->unwanted = !wanted;
	LWLockRelease(&db->lock);
}

void
cvg_manager_ask_restart(CvgDb *db)
{
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	state_of(db)->restart_asked_at = GetCurrentTimestamp();
	LWLockRelease(&db->lock);
}

TimestampTz
cvg_manager_restart_asked_at(CvgDb *db)
{
	TimestampTz at;

	LWLockAcquire(&db->lock, LW_SHARED);
	at = state_of(db)->restart_asked_at;
	LWLockRelease(&db->lock);
	return at;
}

void
cvg_members_set_read(CvgDb *db)
{
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	state_of(db)->members_read = true;
	LWLockRelease(&db->lock);
}

void
cvg_orders_give(CvgDb *db)
{
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	cvg_orders_give_locked(db);
	LWLockRelease(&db->lock);
}

pid_t
cvg_manager_pid(const CvgDb *db)
{
	return state_unlocked(db)->pid;
}

bool
cvg_manager_wanted(const CvgDb *db)
{
	return !state_unlocked(db)->unwanted;
}

bool
cvg_members_are_read(const CvgDb *db)
{
	return state_unlocked(db)->members_read;
}

int64
cvg_db_reset_at(const CvgDb *db)
{
	return state_unlocked(db)->reset_at;
}

uint32
cvg_orders_given(const CvgDb *db)
{
	return state_unlocked(db)->orders;
}

uint32
cvg_orders_followed(const CvgDb *db)
{
	return state_unlocked(db)->orders_followed;
}

bool
cvg_orders_are_pending(const CvgDb *db, uint32 given)
{
	return (int32) (given - cvg_orders_followed(db)) > 0;
}

void
cvg_orders_set_followed(CvgDb *db, uint32 orders)
{
	state_unlocked(db)->orders_followed = orders;
}

bool
cvg_db_has_processes(CvgDb *db)
{
	bool		found;

	LWLockAcquire(&db->lock, LW_SHARED);
	/* the manager and the vote worker; then receivers; then backends that serve members */
	found = cvg_manager_pid(db) != 0 || cvg_asker(db)->pid != 0;
	for (int i = 0; i < CVG_MAX_PEERS; i++)
		found |= cvg_db_peers(db)->slots[i].pid != 0;
	for (int i = 0; i < CVG_MAX_MEMBERS; i++)
		found |= cvg_db_members(db)->slots[i].in_use &&
			cvg_db_members(db)->slots[i].server_pid != 0;
	LWLockRelease(&db->lock);
	return found;
}

bool
cvg_node_is_fit(const CvgDb *db)
{
	return state_unlocked(db)->is_fit;
}

void
cvg_node_set_fit(CvgDb *db, bool is_fit)
{
	state_unlocked(db)->is_fit = is_fit;
}

bool
cvg_node_stands_aside(const CvgDb *db)
{
	return state_unlocked(db)->stands_aside;
}

void
cvg_node_set_aside(CvgDb *db, bool stands_aside)
{
	state_unlocked(db)->stands_aside = stands_aside;
}
