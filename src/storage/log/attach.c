/*-------------------------------------------------------------------------
 *
 * attach.c
 *	  Attaching a process to the shared memory of its database.
 *
 * The first process that needs the slot loads the node's identity from our tables.  If there is no
 * valid identity, the process waits until the manager has created one.  Only the manager loads the
 * list of other nodes.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/xact.h"
#include "core/base/backoff.h"
#include "node/backend/wait_event.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/meta.h"
#include "node/catalog/node.h"
#include "node/catalog/origins.h"
#include "node/catalog/sql_objects.h"
#include "node/guc.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/own_past.h"
#include "storage/condition_variable.h"
#include "node/sql/giving_way.h"
#include "storage/log/attach.h"
#include "storage/log/identity.h"
#include "utils/syscache.h"
#include "utils/timestamp.h"

/* How long a backend waits for the manager to make the node's identity. */
#define ATTACH_TIMEOUT_MS	30000

/* How long writers of a node that is behind wait for its manager to start again. */
#define RESTART_MS			5000

/* This backend's database, once attached. */
static CvgDb *my_db = NULL;

/* Raise the error for a wait that has timed out.  "lack" says what the manager has not done. */
static void
report_no_manager(const char *lack)
{
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("pg_converge has not started in this database yet"),
			 errdetail("The manager process has not %s within %d seconds.", lack,
					   ATTACH_TIMEOUT_MS / 1000),
			 strcmp(GetConfigOptionResetString("converge.node_name"), cvg_node_name) != 0 ?
			 errhint("Set converge.node_name in postgresql.conf or with ALTER DATABASE, "
					 "and not for a session.") :
			 errhint("Check the server log for messages from \"pg_converge manager\". "
					 "You might need to increase max_worker_processes.")));
}

/*
 * Raise an error if this transaction has created the extension.  The manager cannot see the
 * extension before the commit, so waiting for it would be pointless.
 */
static void
check_committed(void)
{
	HeapTuple	node = SearchSysCacheCopy1(RELOID, ObjectIdGetDatum(cvg_node_table()));

	if (HeapTupleIsValid(node) &&
		TransactionIdIsCurrentTransactionId(HeapTupleHeaderGetXmin(node->t_data)))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("pg_converge cannot be used in the transaction that creates the extension"),
				 errhint("Commit after CREATE EXTENSION. "
						 "With a migration tool, put it in a separate migration.")));
}

/* Can this process use the identity?  Users wait for the new one of a reinitialized branch. */
static inline bool
is_usable(CvgDb *db)
{
	return cvg_db_is_current(db) && (likely(!db->awaits_id) || cvg_is_worker());
}

/*
 * Wait until the manager has created the node's identity, and return the database's slot.  That may
 * differ from "db", because the manager can release the slot meanwhile.
 */
static CvgDb *
wait_until_ready(CvgDb *db)
{
	TimestampTz deadline = TimestampTzPlusMilliseconds(GetCurrentTimestamp(),
													   ATTACH_TIMEOUT_MS);
	long		left = ATTACH_TIMEOUT_MS;

	Assert(!LWLockHeldByMe(&db->lock));
	check_committed();
	cvg_wake_launcher();
	while (!is_usable(db) && left > 0 && !cvg_db_past_unlocked(db)->out_of_ids)
	{
		/* if the slot is that of a dropped extension, have its manager notice and release it */
		if (db->ready)
			cvg_wake_manager(db);
		ConditionVariablePrepareToSleep(&db->changed);
		if (!is_usable(db))
			ConditionVariableTimedSleep(&db->changed, Min(left, 1000),
										cvg_wait_event(CVG_WAIT_ATTACH));
		ConditionVariableCancelSleep();
		db = cvg_db_acquire(MyDatabaseId);
		left = cvg_left_ms(deadline, GetCurrentTimestamp(), ATTACH_TIMEOUT_MS);
	}

	/* the node needs a new replica id, but a database can store only so many */
	if (!cvg_db_is_current(db) && cvg_db_past_unlocked(db)->out_of_ids)
		cvg_report_out_of_ids();
	if (!is_usable(db))
		report_no_manager("initialized the node's identity");
	return db;
}

CvgDb *
cvg_db(void)
{
	CvgDb	   *db;

	if (likely(my_db != NULL && is_usable(my_db)))
		return my_db;

	cvg_require_preload();
	if (!cvg_extension_exists())
		cvg_check_objects();
	if (cvg_node_name == NULL || cvg_node_name[0] == '\0')
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("converge.node_name is not set"),
				 errhint("Make this database a node with converge.create_group() or "
						 "converge.join_group().")));

	/* pg_dump --create copies the setting, and the copy must not pose as that node */
	if (cvg_name_is_dumped())
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("converge.node_name belongs to another database"),
				 errdetail("%s", cvg_name_dumped_detail()),
				 errhint("%s", cvg_name_dumped_hint())));
	db = cvg_db_acquire(MyDatabaseId);
	if (!is_usable(db) && (db->awaits_id || !cvg_identity_load(db)))
		db = wait_until_ready(db);
	my_db = db;
	return db;
}

void
cvg_await_members(CvgDb *db)
{
	TimestampTz deadline;
	long		left = ATTACH_TIMEOUT_MS;

	Assert(!LWLockHeldByMe(&db->lock));
	if (likely(cvg_members_are_read(db)))
		return;
	deadline = TimestampTzPlusMilliseconds(GetCurrentTimestamp(), ATTACH_TIMEOUT_MS);
	cvg_wake_launcher();
	ConditionVariablePrepareToSleep(&db->changed);
	while (!cvg_members_are_read(db) && left > 0)
	{
		ConditionVariableTimedSleep(&db->changed, Min(left, 1000), cvg_wait_event(CVG_WAIT_ATTACH));
		left = cvg_left_ms(deadline, GetCurrentTimestamp(), ATTACH_TIMEOUT_MS);
	}
	ConditionVariableCancelSleep();
	if (!cvg_members_are_read(db))
		report_no_manager("read the list of members");
}

/*
 * Is a manager running, or likely to come back?  It restarts when its peers change, as they often
 * do after a restore.
 */
static bool
expects_manager(CvgDb *db)
{
	static TimestampTz missed_since = 0;

	if (cvg_manager_pid(db) != 0)
		missed_since = 0;
	else if (missed_since == 0)
		missed_since = GetCurrentTimestamp();
	return missed_since == 0 ||
		!TimestampDifferenceExceeds(missed_since, GetCurrentTimestamp(), RESTART_MS);
}

bool
cvg_await_catch_up(CvgDb *db)
{
	if (likely(!cvg_db_past_unlocked(db)->is_behind) || cvg_is_worker())
		return false;
	for (TimestampTz looked = GetCurrentTimestamp();
		 cvg_db_past_unlocked(db)->is_behind && expects_manager(db);)
	{
		ConditionVariableTimedSleep(&db->changed, 100, cvg_wait_event(CVG_WAIT_ATTACH));
		if (!TimestampDifferenceExceeds(looked, GetCurrentTimestamp(), 500))
			continue;
		looked = GetCurrentTimestamp();

		/* otherwise the node would give up because of us, and we would write to outdated rows */
		if (cvg_is_in_the_way(MyProcPid))
			ereport(ERROR,
					(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
					 errmsg("could not wait until this node has caught up"),
					 errdetail("Another process is waiting for a lock of this transaction."),
					 errhint("Retry the transaction.")));
	}
	ConditionVariableCancelSleep();
	return true;
}
