/*-------------------------------------------------------------------------
 *
 * branch_peers.c
 *	  Which nodes, and which callers, are branches.
 *
 * A role is a branch's if a branch has it in our list of peers, or once had.  Every statement of
 * every client asks about its role, so a session looks again only when the members, the terms or
 * the configuration have changed.  It runs no query for that.
 *
 * A session that has found its role to be a branch's is *restricted* (branch_statements.c), and
 * shows that by a lock which SQL cannot take.  The role's other sessions have begun earlier, and
 * may listen to notifications or have prepared statements, so they are ended.
 *
 * A branch can keep the locks of a call for ever, by not reading the answer or not sending Sync.
 * That looks just like a slow line.  So a restricted session may take any time, but is ended when
 * another process has to wait for it.  A copy then goes on from its last resume point.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <signal.h>

#include "core/base/backoff.h"
#include "core/base/buf.h"
#include "core/log/incarnation.h"
#include "miscadmin.h"
#include "node/backend/lock_blockers.h"
#include "node/catalog/inbound_roles.h"
#include "node/catalog/meta.h"
#include "node/catalog/terms.h"
#include "node/guc.h"
#include "node/peer/branch_peers.h"
#include "node/peer/conninfo.h"
#include "node/peer/peer_list.h"
#include "node/shmem/auto_join_state.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/peer_slots.h"
#include "node/sql/sql.h"
#include "storage/lock.h"
#include "utils/timestamp.h"

/* How many replica ids a branch may have besides its first, or that of its last order. */
#define MAX_NEW_IDS		4

/* The class of the advisory lock of restricted sessions.  Users have 1 and 2, and cvg_lock() 3. */
#define RESTRICTED_LOCK_CLASS	4

/* How long a process waits for a lock before the restricted sessions in its way are ended. */
#define GIVE_WAY_MS		1000

/* What this session knows about its client's role. */
static struct
{
	bool		is_known;
	uint64		members;		/* cvg_members_version() at that time */
	TimestampTz reloaded;		/* PgReloadTime at that time */
	char		branch[CVG_NAME_LEN];	/* "" unless the role is a branch's */
	bool		is_shared;
}			caller;

/* Return the items (CvgPeerSpec *) of this session's converge.peers and of the server's. */
static List *
listed_peers(const CvgWish *wish)
{
	CvgPeerSpec *peers;
	int			n = cvg_peers_now(&peers);
	List	   *items = NIL;

	for (int i = 0; i < n; i++)
		items = lappend(items, &peers[i]);
	for (int i = 0; wish != NULL && i < wish->npeers; i++)
		items = lappend(items, &wish->peers[i]);
	return items;
}

/* Is this node declared, or a branch in one of these items? */
static bool
is_branch(const char *name, List *items)
{
	foreach_ptr(CvgPeerSpec, item, items)
	{
		if (strcmp(item->name, name) == 0 && cvg_conninfo_is_branch(item->conninfo))
			return true;
	}
	return cvg_branch_find(name) != NULL;
}

bool
cvg_node_is_branch(const char *name)
{
	return is_branch(name, listed_peers(cvg_wish()));
}

/* Does an item log in with this role?  *is_inbound is set if it does. */
static bool
has_role(const CvgPeerSpec *item, const char *role, bool *is_inbound)
{
	char		inbound_role[NAMEDATALEN];
	const char *user;

	/* parsing is slow, and there may be hundreds of items */
	if (strstr(item->conninfo, role) == NULL && strpbrk(item->conninfo, "\\%") == NULL)
		return false;
	*is_inbound = cvg_conninfo_inbound_role(item->conninfo, inbound_role);
	user = *is_inbound ? inbound_role : cvg_conninfo_user(item->conninfo);
	return user != NULL && strcmp(user, role) == 0;
}

/* Note that the named node uses the caller's role, and whether it does so as a branch. */
static void
note_user(const char *name, bool as_branch)
{
	LOCKTAG		tag;

	if (!as_branch || caller.branch[0] != '\0')
	{
		caller.is_shared |= strcmp(name, caller.branch) != 0;
		return;
	}
	SET_LOCKTAG_ADVISORY(tag, MyDatabaseId, 0, 0, RESTRICTED_LOCK_CLASS);
	(void) LockAcquire(&tag, ShareLock, true, false);
	strlcpy(caller.branch, name, sizeof(caller.branch));
}

/* Find out whether the role of the session is a branch's, and whether others use it too. */
static void
look_up_caller(CvgDb *db)
{
	CvgWish    *wish = cvg_wish();
	const char *self = cvg_node_name[0] == '\0' && wish != NULL ? wish->name : cvg_node_name;
	List	   *items = listed_peers(wish);
	char	   *role = GetUserNameFromId(GetSessionUserId(), true);
	bool		any_branch;
	bool		is_inbound;

	cvg_terms_refresh();
	any_branch = cvg_branches() != NIL;
	foreach_ptr(CvgPeerSpec, item, items)
		any_branch |= cvg_conninfo_is_branch(item->conninfo);
	if (!any_branch || role == NULL)
		return;
	caller.is_shared = false;
	foreach_ptr(CvgPeerSpec, item, items)
	{
		/* our own item says how ordinary peers log in here, unless we are inbound ourselves */
		if (has_role(item, role, &is_inbound) && !(is_inbound && strcmp(item->name, self) == 0))
			note_user(item->name, is_inbound && is_branch(item->name, items));
	}
	foreach_ptr(char, name, cvg_inbound_role_users(GetSessionUserId()))
	{
		CvgMemberSlot member;
		bool		as_branch = cvg_branch_find(name) != NULL;

		/* a node that was removed leaves its role to a successor */
		if (strcmp(name, self) != 0 &&
			((as_branch && caller.branch[0] == '\0') ||
			 (db != NULL && cvg_member_get(db, name, &member) && cvg_member_is_current(&member))))
			note_user(name, as_branch);
	}
}

const char *
cvg_caller_branch(void)
{
	CvgDb	   *db;
	uint64		members;

	if (MyBackendType != B_BACKEND && MyBackendType != B_WAL_SENDER)
		return NULL;
	db = cvg_db_find(MyDatabaseId);
	members = db != NULL ? cvg_members_version(db) : 0;
	if (unlikely(!caller.is_known || caller.members != members || caller.reloaded != PgReloadTime))
	{
		bool		was_free = caller.is_known && caller.branch[0] == '\0';

		/* a superuser cannot be restricted, and is refused when it speaks as a branch */
		if (OidIsValid(MyDatabaseId) && !superuser_arg(GetSessionUserId()) &&
			cvg_extension_exists())
			look_up_caller(db);

		/* this session has noticed before the manager, which spares the restricted ones */
		if (was_free && caller.branch[0] != '\0')
			ereport(FATAL,
					(errcode(ERRCODE_ADMIN_SHUTDOWN),
					 errmsg("terminating connection because its role now belongs to branch \"%s\"",
							caller.branch)));
		caller.is_known = true;
		caller.members = members;
		caller.reloaded = PgReloadTime;
	}
	return caller.branch[0] != '\0' ? caller.branch : NULL;
}

bool
cvg_caller_role_is_shared(void)
{
	return caller.is_shared;
}

/* A session that has run no statement will be restricted at its first. */
void
cvg_branch_end_sessions(const char *name)
{
	cvg_peer_list_note_roles(name);
	foreach_oid(role, cvg_inbound_peer_roles(name))
	{
		if (!superuser_arg(role))
			(void) cvg_trusted_sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
								   " WHERE usesysid = $1 AND datid = $2"
								   "   AND backend_type = 'client backend'"
								   "   AND (query <> '' OR state <> 'idle')"
								   "   AND pid NOT IN (SELECT pid FROM pg_locks"
								   "     WHERE locktype = 'advisory' AND objsubid = $3)",
								   "ooi", role, MyDatabaseId, RESTRICTED_LOCK_CLASS);
	}
}

void
cvg_branch_note_denied(const char *name)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);
	TimestampTz now = GetCurrentTimestamp();
	CvgPeerSlot *link;

	if (db == NULL)
		return;
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	link = cvg_peer_slot(db, name);
	if (link != NULL)
		link->denied_at = now;
	LWLockRelease(&db->lock);
}

void
cvg_branches_give_way(void)
{
	const LockData *all = GetLockStatusData();
	TimestampTz now = GetCurrentTimestamp();
	List	   *restricted = NIL;
	List	   *waiting = NIL;
	List	   *blocking = NIL;

	for (const LockInstanceData *l = all->locks; l < all->locks + all->nelements; l++)
	{
		if (l->locktag.locktag_type == LOCKTAG_ADVISORY &&
			l->locktag.locktag_field4 == RESTRICTED_LOCK_CLASS)
			restricted = lappend_int(restricted, l->pid);
		if (l->waitLockMode == NoLock)
			continue;
		waiting = lappend_int(waiting, l->pid);
		if (l->waitStart != 0 && cvg_has_passed(l->waitStart, now, GIVE_WAY_MS))
			blocking = list_concat_unique_int(blocking, cvg_lock_blockers(l->pid));
	}

	/* one that waits itself is not the cause */
	foreach_int(pid, list_difference_int(list_intersection_int(blocking, restricted), waiting))
	{
		ereport(LOG,
				(errmsg("terminating process %d of a branch because another process waits "
						"for its lock", pid)));
		(void) kill(pid, SIGTERM);
	}
}

/*
 * Count the replica ids of a node that take room here: as origins, or as former ids under which it
 * may come back.  Returns 0 if replica_id is known already.  The caller holds CvgDb.lock.
 */
static int
count_other_ids(CvgDb *db, CvgSlice name, CvgSlice replica_id)
{
	const CvgMemberSlot *member = cvg_member_slot(db, name);
	int			n = 0;

	if (cvg_origin_slot_by_name(db, replica_id) != NULL)
		return 0;
	for (int i = 0; i < cvg_db_origins(db)->n; i++)
		n += cvg_is_incarnation(cvg_slice_cstring(cvg_db_origins(db)->slots[i].replica_id), name);
	for (int i = 0; i <= CVG_MAX_FORMERS; i++)
	{
		CvgSlice	id = cvg_slice_cstring(i < CVG_MAX_FORMERS ?
										   cvg_db_members(db)->formers[i].replica_id :
										   member != NULL ? member->replica_id : "");

		n += id.len > 0 && cvg_is_incarnation(id, name) && !cvg_slice_eq(id, replica_id) &&
			cvg_origin_slot_by_name(db, id) == NULL;
	}
	return n;
}

int
cvg_branch_count_ids(CvgDb *db, const char *name)
{
	int			n;

	LWLockAcquire(&db->lock, LW_SHARED);
	n = count_other_ids(db, cvg_slice_cstring(name), cvg_slice_cstring(""));
	LWLockRelease(&db->lock);
	return n;
}

void
cvg_branch_publish(CvgDb *db, const CvgBranch *branch)
{
	CvgMemberSlot *member;

	cvg_member_declare_branch(db, branch->name);
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	member = cvg_member_slot(db, cvg_slice_cstring(branch->name));
	if (member != NULL)
		member->ids_before = Max(member->ids_before, branch->order.ids_before);
	LWLockRelease(&db->lock);
}

void
cvg_branch_check_id(CvgDb *db, const char *name, CvgSlice replica_id)
{
	const CvgMemberSlot *member;
	int			nids;

	if (!cvg_is_incarnation(replica_id, cvg_slice_cstring(name)))
	{
		cvg_branch_note_denied(name);
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("replica id \"%s\" does not belong to branch \"%s\"",
						cvg_slice_string(replica_id), name)));
	}
	LWLockAcquire(&db->lock, LW_SHARED);
	member = cvg_member_slot(db, cvg_slice_cstring(name));
	nids = count_other_ids(db, cvg_slice_cstring(name), replica_id) -
		(member != NULL ? member->ids_before : 0);
	LWLockRelease(&db->lock);
	if (nids > MAX_NEW_IDS)
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("branch \"%s\" has taken too many new replica ids", name),
				 errdetail("An office accepts %d new replica ids of a branch between two "
						   "reinitializations.", MAX_NEW_IDS),
				 errhint("Call converge.reinitialize_branches() for it at an office.")));
}
