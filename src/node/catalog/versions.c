/*-------------------------------------------------------------------------
 *
 * versions.c
 *	  Which release of pg_converge each member runs, so that no node writes what another cannot
 *	  read.
 *
 * Changes pass unchanged through all nodes, so no node may write what a member cannot read.  The
 * workers that receive changes call converge.versions() on their peers, which answer for themselves
 * and for the members they know, so nodes that are connected only indirectly learn each other's
 * releases too.
 *
 * The releases are kept in shared memory, and in converge.member_versions across restarts, so an
 * unreachable member counts with its last known release.  A saved release below the floor is
 * ignored: that node may have been upgraded along with this one, and is refused if it has not.
 *
 * A member that has not stated its release is *presumed* to run the floor.  Once the rest of the
 * group is known to run a later release, it is presumed to run that, since no older node can join.
 * A peer that has never joined does not count at all.
 *
 * A branch is not trusted to go back.  It counts with the highest release that it has stated.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xlog.h"
#include "miscadmin.h"
#include "node/backend/errors.h"
#include "node/backend/wait_event.h"
#include "node/catalog/members.h"
#include "node/catalog/meta.h"
#include "node/catalog/sql_objects.h"
#include "node/catalog/versions.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/stamps.h"
#include "node/sql/sql.h"

/* How long after a start sessions wait for the manager to load the members. */
#define MANAGER_START_US	(5 * USECS_PER_SEC)

/* The time of a release that was not stated.  We store no such release from a peer. */
#define PRESUMED_AT			1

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

bool
cvg_is_only_member(CvgDb *db)
{
	/* until the members are loaded, an empty table does not mean that there are none */
	bool		alone = cvg_members_known_soon(db);

	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_foreach_member(m, db)
		alone &= !cvg_member_is_current(m);
	LWLockRelease(&db->lock);
	return alone;
}

/* ----------------------------------------------------------------
 *		The release of the group
 * ----------------------------------------------------------------
 */

int
cvg_own_release(void)
{
	static uint64 current_as_of = 0;	/* cvg_meta_version when the objects were up to date */
	static int	library = 0;
	CvgSqlObjects objects;

	if (likely(current_as_of == cvg_meta_version))
		return library;
	library = cvg_release_parse(CVG_VERSION);
	objects = cvg_sql_objects();

	/* do not remember an ALTER EXTENSION UPDATE that may still roll back */
	if (objects.release >= library && !TransactionIdIsValid(objects.changed_by) &&
		cvg_extension_exists())
		current_as_of = cvg_meta_version;
	return Max(Min(objects.release, library), 0);
}

bool
cvg_installed(CvgCapability capability)
{
	return cvg_own_release() >= cvg_release_with(capability);
}

/* Return a release without its patch number, which changes nothing that nodes exchange. */
static int
without_patch(int release)
{
	return release - release % 1000;
}

/* Does this slot have a node that has joined, and was not removed? */
static bool
has_joined(const CvgMemberSlot *m)
{
	return cvg_member_is_current(m) && !m->expected;
}

/* Return the release that a member has stated, or else the presumed one. */
static int
release_of(const CvgDb *db, const CvgMemberSlot *m)
{
	return m->release_at != 0 ? m->release : Max(cvg_standing(db)->presumed_release, CVG_FLOOR);
}

/*
 * Return the lowest of "release" and the releases that the other members count with.  If it is a
 * member's, set "laggard" (CVG_NAME_LEN bytes, or NULL) to its name.  The caller holds CvgDb.lock.
 */
static int
lowest_release(CvgDb *db, int release, char *laggard)
{
	cvg_foreach_member(m, db)
	{
		if (!has_joined(m) || Max(release_of(db, m), CVG_FLOOR) >= release)
			continue;
		release = Max(release_of(db, m), CVG_FLOOR);
		if (laggard != NULL)
			strlcpy(laggard, m->node_name, CVG_NAME_LEN);
	}
	return release;
}

/* Likewise by the tables that the last manager has saved, for when no manager runs. */
static int
lowest_saved_release(int release, char *laggard)
{
	CvgTrusted	caller = cvg_trusted_begin();
	uint64		n;
	const CvgMemberRow *members = cvg_member_rows(&n);

	for (const CvgMemberRow *m = members; m < members + n; m++)
	{
		int			saved;

		(void) cvg_sql("SELECT GREATEST(max(release), $2)::int8 FROM converge.member_versions "
					   "WHERE node_name = $1", "si", m->node_name, CVG_FLOOR);
		saved = (int) cvg_sql_int64(0, 1);
		if (m->forgotten || saved >= release)
			continue;
		release = saved;
		if (laggard != NULL)
			strlcpy(laggard, m->node_name, CVG_NAME_LEN);
	}
	cvg_trusted_end(&caller);
	return release;
}

int
cvg_group_release(CvgDb *db, char *laggard)
{
	int			release = cvg_own_release();

	if (laggard != NULL)
		strlcpy(laggard, db->node_name, CVG_NAME_LEN);
	if (!cvg_members_known_soon(db))
		return lowest_saved_release(release, laggard);
	LWLockAcquire(&db->lock, LW_SHARED);
	release = lowest_release(db, release, laggard);
	LWLockRelease(&db->lock);
	return release;
}

bool
cvg_all_have(CvgDb *db, CvgCapability capability, char *laggard)
{
	return cvg_group_release(db, laggard) >= cvg_release_with(capability);
}

bool
cvg_member_has(CvgDb *db, const char *name, CvgCapability capability)
{
	const CvgMemberSlot *m;
	bool		has;

	if (!cvg_members_known_soon(db))
		return cvg_all_have(db, capability, NULL);
	LWLockAcquire(&db->lock, LW_SHARED);
	m = cvg_member_slot(db, cvg_slice_cstring(name));
	has = m == NULL || !has_joined(m) || release_of(db, m) >= cvg_release_with(capability);
	LWLockRelease(&db->lock);
	return has;
}

bool
cvg_versions_settled(CvgDb *db)
{
	int			library = cvg_release_parse(CVG_VERSION);
	bool		settled = cvg_members_are_read(db);

	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_foreach_member(m, db)
		settled &= !has_joined(m) || m->release >= library;
	LWLockRelease(&db->lock);
	return settled;
}

/* Set the presumed release anew, given that some node runs this one.  Takes CvgDb.lock. */
static void
presume(CvgDb *db, int release)
{
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	if (cvg_members_are_read(db))
		cvg_standing(db)->presumed_release = without_patch(lowest_release(db, release, NULL));
	LWLockRelease(&db->lock);
}

/*
 * Store n releases in the members' slots, where they are newer than what we know.  Nodes that have
 * no slot here yet are skipped; we will hear of them again.  Takes CvgDb.lock.
 */
static void
absorb(CvgDb *db, const CvgRuns *runs, int n)
{
	/* a timestamp beyond this is too far ahead of our clock to be believed */
	CvgStamp	latest = cvg_latest_stamp();

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	for (int i = 0; i < n; i++)
	{
		CvgMemberSlot *slot = cvg_member_slot(db, runs[i].node_name);

		if (slot == NULL || runs[i].stamp <= Max(slot->release_at, PRESUMED_AT) ||
			runs[i].stamp > latest)
			continue;
		slot->release = slot->branch != 0 ? Max(runs[i].release, slot->release) : runs[i].release;
		slot->release_at = runs[i].stamp;
	}
	LWLockRelease(&db->lock);
}

/* ----------------------------------------------------------------
 *		Refusing older nodes
 * ----------------------------------------------------------------
 */

void
cvg_check_release(const char *name, int release)
{
	if (release < CVG_FLOOR)
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("node \"%s\" runs pg_converge %s, but this node needs %s or later", name,
						cvg_release_name(release), cvg_release_name(CVG_FLOOR)),
				 errhint("Upgrade that node, and run ALTER EXTENSION pg_converge UPDATE on it. "
						 "Its unsent changes are kept.")));
}

void
cvg_check_member_release(CvgDb *db, CvgSlice name)
{
	const CvgMemberSlot *m;
	int			release;

	LWLockAcquire(&db->lock, LW_SHARED);
	m = cvg_member_slot(db, name);
	release = m != NULL && cvg_member_is_current(m) ? release_of(db, m) : CVG_FLOOR;
	LWLockRelease(&db->lock);
	cvg_check_release(cvg_slice_string(name), release);
}

void
cvg_check_newcomer_release(CvgDb *db, const char *name, const char *version)
{
	int			needed = without_patch(cvg_group_release(db, NULL));

	if (version == NULL || cvg_release_parse(version) < needed)
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("node \"%s\" needs pg_converge %s or later to join this group", name,
						cvg_release_name(needed)),
				 errdetail("All members run that release."),
				 errhint("Upgrade that node, and run ALTER EXTENSION pg_converge UPDATE on it.")));
}

bool
cvg_version_is_earlier(CvgSlice version)
{
	return cvg_release_parse(cvg_slice_string(version)) <
		without_patch(cvg_release_parse(CVG_VERSION));
}

void
cvg_versions_take_greeting(CvgDb *db, const CvgHello *hello, bool is_newcomer)
{
	char	   *name = cvg_slice_string(hello->node_name);
	char	   *version = cvg_slice_string(hello->version);
	CvgRuns		runs = {hello->node_name,.release = Max(cvg_release_parse(version), 0),
						.stamp = hello->now};

	/* a greeting has the library's release, and the node's may be lower, but not higher */
	if (runs.release < CVG_FLOOR)
		absorb(db, &runs, 1);
	cvg_check_release(name, runs.release);
	if (is_newcomer)
		cvg_check_newcomer_release(db, name, version);
	presume(db, runs.release);
}

/* Record whether a member is known to pass our changes on to no node below the floor. */
static void
set_cleared(CvgDb *db, CvgSlice name, bool is_cleared)
{
	CvgMemberSlot *m;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	m = cvg_member_slot(db, name);
	if (m != NULL)
		m->is_cleared = is_cleared;
	LWLockRelease(&db->lock);
}

/*
 * Raise an ERROR if the sender of a list of releases is below the floor, or if its release is
 * earlier than ours and the list has a member below the floor, which the sender would go on
 * serving.
 */
static void
check_list(CvgDb *db, const CvgRuns *runs, int n)
{
	bool		is_earlier = runs[0].release < without_patch(cvg_release_parse(CVG_VERSION));
	char	   *old = NULL;
	int			release = 0;

	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 1; i < n && is_earlier && old == NULL; i++)
	{
		const CvgMemberSlot *m = cvg_member_slot(db, runs[i].node_name);

		/* we may know better, as after all nodes were stopped for the upgrade */
		if (m != NULL && has_joined(m) && (release = release_of(db, m)) < CVG_FLOOR)
			old = pstrdup(m->node_name);
	}
	LWLockRelease(&db->lock);
	set_cleared(db, runs[0].node_name, runs[0].release >= CVG_FLOOR && old == NULL);
	cvg_check_release(cvg_slice_string(runs[0].node_name), runs[0].release);
	if (old != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("node \"%.*s\" would pass changes on to node \"%s\", which runs "
						"pg_converge %s",
						CVG_SLICE_ARGS(runs[0].node_name), old,
						cvg_release_name(release)),
				 errdetail("Node \"%s\" needs %s or later on all nodes that get its changes.",
						   db->node_name, cvg_release_name(CVG_FLOOR)),
				 errhint("Upgrade either of the two nodes. "
						 "If node \"%s\" is permanently gone, "
						 "call converge.forget_peer() for it on node \"%s\".",
						 old, db->node_name)));
}

/* ----------------------------------------------------------------
 *		Exchanging releases with peers
 * ----------------------------------------------------------------
 */

/*
 * Copy the members' releases into an array of CVG_MAX_MEMBERS + 1 elements, and return how many
 * elements are used.  The first has only the name of this node.  Peers that have yet to join are
 * included, with the release "of_expected", unless that is 0.
 */
static int
copy_known(CvgDb *db, CvgRuns *runs, int of_expected)
{
	int			n = 1;

	LWLockAcquire(&db->lock, LW_SHARED);
	runs[0] = (CvgRuns) {cvg_slice_cstring(pstrdup(db->node_name))};
	cvg_foreach_member(m, db)
	{
		if (has_joined(m))
			runs[n++] = (CvgRuns) {cvg_slice_cstring(pstrdup(m->node_name)),
								   .release = release_of(db, m),
								   .stamp = Max(m->release_at, PRESUMED_AT)};
		else if (cvg_member_is_current(m) && of_expected != 0)
			runs[n++] = (CvgRuns) {cvg_slice_cstring(pstrdup(m->node_name)),
								   .release = of_expected,.stamp = PRESUMED_AT};
	}
	LWLockRelease(&db->lock);
	return n;
}

CvgSlice
cvg_versions_known(CvgDb *db)
{
	CvgRuns		runs[CVG_MAX_MEMBERS + 1];
	int			own = cvg_own_release();
	int			n = copy_known(db, runs, own);
	CvgBuf		out = cvg_new_buf();

	runs[0].release = own;
	runs[0].stamp = cvg_stamp_now(db);
	cvg_versions_encode(runs, n, &out);
	return cvg_buf_slice(&out);
}

void
cvg_versions_take_list(CvgDb *db, const CvgRuns *runs, int n)
{
	int			lowest = PG_INT32_MAX;

	if (n == 0)
		return;
	absorb(db, runs, n);
	for (int i = 0; i < n; i++)
		lowest = Min(lowest, runs[i].release);
	presume(db, lowest);
	check_list(db, runs, n);
}

/* ----------------------------------------------------------------
 *		On disk
 * ----------------------------------------------------------------
 */

void
cvg_versions_load(CvgDb *db)
{
	uint64		n = cvg_sql("SELECT node_name, release::int8, heard_at "
							"FROM converge.member_versions WHERE release >= $1", "i", CVG_FLOOR);

	for (uint64 i = 0; i < n; i++)
	{
		CvgRuns		runs = {cvg_slice_cstring(cvg_sql_text(i, 1)),
							.release = (int) cvg_sql_int64(i, 2),.stamp = cvg_sql_int64(i, 3)};

				absorb(db, &runs, 1);
	}
	if (!cvg_members_are_read(db))
	{
		int			saved = lowest_saved_release(cvg_own_release(), NULL);

		LWLockAcquire(&db->lock, LW_EXCLUSIVE);
		cvg_standing(db)->presumed_release = without_patch(saved);
		LWLockRelease(&db->lock);
	}
}

void
cvg_versions_save(CvgDb *db)
{
	CvgRuns		runs[CVG_MAX_MEMBERS + 1];
	int			n = copy_known(db, runs, 0);

	for (const CvgRuns *r = runs + 1; r < runs + n; r++)
		(void) cvg_sql("INSERT INTO converge.member_versions AS m VALUES ($1, $2, $3) "
					   "ON CONFLICT (node_name) DO UPDATE SET "
					   "release = excluded.release, heard_at = excluded.heard_at "
					   "WHERE m.release <> excluded.release OR m.heard_at = $4",
					   "sili", cvg_slice_string(r->node_name), r->release, r->stamp, PRESUMED_AT);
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
