/*-------------------------------------------------------------------------
 *
 * versions.c
 *	  Which release of pg_converge each member runs, so that no node writes what another cannot
 *	  read.
 *
 * Changes pass unchanged through nodes of every release, so no node may write what a member cannot
 * read.  The workers that receive changes call converge.versions() on their peers, which answer for
 * themselves and for the nodes they know, so nodes that are connected only indirectly learn each
 * other's releases too.  A peer without that function is older than any release we ask about, and
 * that is passed on as well.
 *
 * The releases are kept in shared memory, and in converge.member_versions across restarts, so an
 * unreachable node counts with its last known release.
 *
 * A node that has not stated its release counts as old, except in a group that has an id
 * (converge.group_id).  All members of such a group have run 0.5.0, and a new node is presumed to
 * run it too.  Otherwise each join, and each peer that is not up yet, would take the whole group
 * back to the formats and rules of 0.1.0.
 *
 * A branch is not trusted to go back.  It counts with the highest release that it has stated, and
 * at least with the first that has branches.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/table.h"
#include "access/xact.h"
#include "access/xlog.h"
#include "catalog/objectaddress.h"
#include "catalog/pg_extension.h"
#include "catalog/pg_type.h"
#include "commands/extension.h"
#include "core/members/group_id.h"
#include "miscadmin.h"
#include "node/backend/wait_event.h"
#include "node/catalog/members.h"
#include "node/catalog/meta.h"
#include "node/catalog/node.h"
#include "node/catalog/versions.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/stamps.h"
#include "node/sql/db_settings.h"
#include "node/sql/sql.h"
#include "parser/parse_func.h"
#include "utils/builtins.h"

/* How long after a start sessions wait for the manager to load the members. */
#define MANAGER_START_US	(5 * USECS_PER_SEC)

/*
 * The OID of converge.node, once the SQL objects are known to be as new as the library; that spares
 * cvg_all_run() a catalog lookup.  A recreated extension has another OID.
 */
static Oid	up_to_date = InvalidOid;

/*
 * Return the release of this node: the older of the library and its SQL objects.  Also sets
 * up_to_date.  Needs a transaction.
 */
static int
own_release(void)
{
	int			library = cvg_release_parse(CVG_VERSION);
	Relation	rel = table_open(ExtensionRelationId, AccessShareLock);
	HeapTuple	tuple = get_catalog_object_by_oid(rel, Anum_pg_extension_oid,
												  get_extension_oid("pg_converge", true));
	int			release = 0;
	bool		committed = false;

	if (HeapTupleIsValid(tuple))
	{
		bool		isnull;
		char	   *installed = TextDatumGetCString(
			heap_getattr(tuple, Anum_pg_extension_extversion, RelationGetDescr(rel), &isnull));

		release = Max(Min(library, cvg_release_parse(installed)), 0);
		committed = !TransactionIdIsCurrentTransactionId(HeapTupleHeaderGetXmin(tuple->t_data));
	}
	table_close(rel, AccessShareLock);

	/* do not remember an ALTER EXTENSION UPDATE that may still roll back */
	up_to_date = release == library && committed && cvg_extension_exists() ? cvg_node_table() :
																			 InvalidOid;
	return release;
}

bool
cvg_members_known_soon(CvgDb *db)
{
	int64		until = cvg_db_reset_at(db) + MANAGER_START_US;

	if (likely(cvg_members_are_read(db)) || cvg_manager_pid(db) == MyProcPid ||
		RecoveryInProgress())
		return cvg_members_are_read(db);

	/* if the CvgDb is not ready, its manager may be about to find that there is no extension */
	while (!cvg_members_are_read(db) && db->ready && cvg_manager_wanted(db) &&
		   cvg_boot_clock() < until)
		(void) cvg_wait_latch(10, CVG_WAIT_ATTACH);
	return cvg_members_are_read(db);
}

/* Return the release that is presumed of a node that has not stated one. */
static int
presumed_release(bool has_id)
{
	return has_id ? cvg_release_with(CVG_CAP_GROUP_ID) : 0;
}

/* Does the group have a final id, according to the stored settings of the database? */
static bool
group_has_id(void)
{
	const char *id = cvg_db_setting("converge.group_id");

	return id != NULL && cvg_group_id_is_final(id);
}

void
cvg_versions_note_id(CvgDb *db)
{
	cvg_standing(db)->has_id = group_has_id();
}

/* Return the lowest release that we believe of a member. */
static int
lowest_release(const CvgMemberSlot *m)
{
	return m->branch != 0 ? Max(m->release, cvg_release_with(CVG_CAP_BRANCHES)) : 0;
}

/* Return the release that a member has stated, or else the presumed one. */
static int
release_of(const CvgDb *db, const CvgMemberSlot *m)
{
	return Max(m->release_at != 0 ? m->release : presumed_release(cvg_standing(db)->has_id),
			   lowest_release(m));
}

bool
cvg_versions_settled(CvgDb *db)
{
	int			library = cvg_release_parse(CVG_VERSION);
	bool		settled = cvg_members_are_read(db);

	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_foreach_member(m, db)
		settled &= !cvg_member_is_current(m) || m->release >= library;
	LWLockRelease(&db->lock);
	return settled;
}

/*
 * Does every member, apart from this node, run at least this release?  False while the members are
 * unknown.  "laggard" is set as by cvg_all_have().
 */
static bool
others_run(CvgDb *db, int release, char *laggard)
{
	bool		found = false;

	/* until the members are loaded, an empty table does not mean that there are none */
	if (!cvg_members_known_soon(db))
	{
		if (laggard != NULL)
			strlcpy(laggard, db->node_name, CVG_NAME_LEN);
		return false;
	}
	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < cvg_db_members(db)->n && !found; i++)
	{
		CvgMemberSlot *slot = &cvg_db_members(db)->slots[i];

		found = cvg_member_is_current(slot) && release_of(db, slot) < release;
		if (found && laggard != NULL)
			strlcpy(laggard, slot->node_name, CVG_NAME_LEN);
	}
	LWLockRelease(&db->lock);
	return !found;
}

bool
cvg_others_have(CvgDb *db, CvgCapability capability)
{
	return others_run(db, cvg_release_with(capability), NULL);
}

bool
cvg_is_only_member(CvgDb *db)
{
	/* no member runs such a release */
	return others_run(db, PG_INT32_MAX, NULL);
}

bool
cvg_member_is_known_to_lack(CvgDb *db, CvgCapability capability)
{
	int			release = cvg_release_with(capability);
	bool		found = false;

	(void) cvg_members_known_soon(db);
	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_foreach_member(m, db)
		found |= cvg_member_is_current(m) && m->release_at != 0 && m->release < release;
	LWLockRelease(&db->lock);
	return found;
}

/*
 * Does every member run at least this release, according to the tables that the last manager has
 * saved?  This is for when no manager runs.  "laggard" is set as by cvg_all_have().
 */
static bool
saved_members_run(int release, char *laggard)
{
	CvgTrusted	caller = cvg_trusted_begin();
	uint64		n;
	const CvgMemberRow *members = cvg_member_rows(&n);
	int			presumed = presumed_release(group_has_id());
	bool		all = true;

	for (uint64 i = 0; i < n && all; i++)
	{
		bool		said = cvg_sql("SELECT release::int8 FROM converge.member_versions "
								   "WHERE node_name = $1", "s", members[i].node_name) > 0;

		all = members[i].forgotten || (said ? cvg_sql_int64(0, 1) : presumed) >= release;
		if (!all && laggard != NULL)
			strlcpy(laggard, members[i].node_name, CVG_NAME_LEN);
	}
	cvg_trusted_end(&caller);
	return all;
}

bool
cvg_all_run(CvgDb *db, int release, char *laggard)
{
	bool		known = cvg_extension_exists() && cvg_node_table() == up_to_date;

	if ((known ? cvg_release_parse(CVG_VERSION) : own_release()) < release)
	{
		if (laggard != NULL)
			strlcpy(laggard, db->node_name, CVG_NAME_LEN);
		return false;
	}
	if (!cvg_members_known_soon(db) && db->ready && cvg_installed(CVG_CAP_MEMBER_VERSIONS))
		return saved_members_run(release, laggard);
	return others_run(db, release, laggard);
}

bool
cvg_all_have(CvgDb *db, CvgCapability capability, char *laggard)
{
	return cvg_all_run(db, cvg_release_with(capability), laggard);
}

bool
cvg_known_nodes_have(CvgDb *db, CvgCapability capability, char *laggard)
{
	int			release = cvg_release_with(capability);
	bool		all = cvg_all_run(db, release, laggard);

	Assert(laggard != NULL);
	if (all || !cvg_members_are_read(db) || strcmp(laggard, db->node_name) == 0)
		return all;
	all = true;
	LWLockAcquire(&db->lock, LW_SHARED);
	for (const CvgMemberSlot *m = cvg_db_members(db)->slots;
		 m < cvg_db_members(db)->slots + cvg_db_members(db)->n && all; m++)
	{
		all = !cvg_member_has_data(m) || m->expected || release_of(db, m) >= release;
		strlcpy(laggard, m->node_name, CVG_NAME_LEN);
	}
	LWLockRelease(&db->lock);
	return all;
}

void
cvg_require_of_all(CvgDb *db, CvgCapability capability, const char *what)
{
	int			release = cvg_release_with(capability);
	char		laggard[CVG_NAME_LEN];

	if (!cvg_all_run(db, release, laggard))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("%s until all nodes run pg_converge %s or later", what,
						cvg_release_name(release)),
				 errdetail("Node \"%s\" runs an older release or has not been in contact.",
						   laggard),
				 errhint("Run ALTER EXTENSION pg_converge UPDATE on that node, "
						 "or call converge.forget_peer() if it is permanently gone.")));
}

/* ----------------------------------------------------------------
 *		Exchanging releases with peers
 * ----------------------------------------------------------------
 */

/*
 * Copy the members' known releases into an array of CVG_MAX_MEMBERS + 1 elements, and return how
 * many elements are used.  The first has only the name of this node.
 */
static int
copy_known(CvgDb *db, CvgRuns *runs)
{
	int			n = 1;

	LWLockAcquire(&db->lock, LW_SHARED);
	runs[0] = (CvgRuns) {cvg_slice_cstring(pstrdup(db->node_name))};
	cvg_foreach_member(m, db)
	{
		if (m->in_use && m->release_at != 0)
			runs[n++] = (CvgRuns) {cvg_slice_cstring(pstrdup(m->node_name)),.release = m->release,
								  .stamp = m->release_at};
	}
	LWLockRelease(&db->lock);
	return n;
}

CvgSlice
cvg_versions_known(CvgDb *db)
{
	CvgRuns		runs[CVG_MAX_MEMBERS + 1];
	int			n = copy_known(db, runs);
	CvgBuf		out = cvg_new_buf();

	runs[0].release = own_release();
	runs[0].stamp = cvg_stamp_now(db);
	cvg_versions_encode(runs, n, &out);
	return cvg_buf_slice(&out);
}

void
cvg_versions_absorb(CvgDb *db, const CvgRuns *runs, int n)
{
	/* a timestamp beyond this is too far ahead of our clock to be believed */
	CvgStamp	latest = cvg_latest_stamp();

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	for (int i = 0; i < n; i++)
	{
		CvgMemberSlot *slot = cvg_member_slot(db, runs[i].node_name);

		if (slot == NULL || runs[i].stamp <= slot->release_at || runs[i].stamp > latest)
			continue;
		slot->release = Max(runs[i].release, lowest_release(slot));
		slot->release_at = runs[i].stamp;
	}
	LWLockRelease(&db->lock);
}

/* ----------------------------------------------------------------
 *		On disk
 * ----------------------------------------------------------------
 */

void
cvg_versions_load(CvgDb *db)
{
	uint64		n = !cvg_installed(CVG_CAP_MEMBER_VERSIONS) ? 0 :
		cvg_sql("SELECT node_name, release::int8, heard_at FROM converge.member_versions", "");

	for (uint64 i = 0; i < n; i++)
	{
		CvgRuns		runs = {cvg_slice_cstring(cvg_sql_text(i, 1)),
							.release = (int) cvg_sql_int64(i, 2),.stamp = cvg_sql_int64(i, 3)};

		cvg_versions_absorb(db, &runs, 1);
	}
	cvg_versions_note_id(db);
}

void
cvg_versions_save(CvgDb *db)
{
	CvgRuns		runs[CVG_MAX_MEMBERS + 1];
	int			n = cvg_installed(CVG_CAP_MEMBER_VERSIONS) ? copy_known(db, runs) : 0;

	for (int i = 1; i < n; i++)
		(void) cvg_sql("INSERT INTO converge.member_versions AS m (node_name, release, heard_at) "
					   "VALUES ($1, $2, $3) ON CONFLICT (node_name) DO UPDATE SET "
					   "release = excluded.release, heard_at = excluded.heard_at "
					   "WHERE m.release <> excluded.release",
					   "sil", cvg_slice_string(runs[i].node_name), runs[i].release, runs[i].stamp);
}

void
cvg_check_request(CvgStatus status, const char *what)
{
	if (status != CVG_OK)
		ereport(ERROR,
				(errcode(status == CVG_E_VERSION ? ERRCODE_FEATURE_NOT_SUPPORTED :
												   ERRCODE_PROTOCOL_VIOLATION),
				 errmsg("invalid %s", what),
				 errdetail("Reason: %s.", cvg_status_message(status))));
}

int
cvg_limit_lock_waits(void)
{
	int			nest = 0;

	cvg_pin_setting(&nest, false, "lock_timeout", "2s");
	return nest;
}
