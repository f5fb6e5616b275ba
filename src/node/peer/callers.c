/*-------------------------------------------------------------------------
 *
 * callers.c
 *	  Who may call the peer protocol, and under which names.
 *
 * callers.h has the rules.  A peer makes thousands of calls in a second, so a session keeps what
 * the lists and tables say about its role for a while.  Removals are also looked up in shared
 * memory at each call, and nobody is refused on old information.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/pg_type.h"
#include "core/log/incarnation.h"
#include "node/backend/error_causes.h"
#include "node/catalog/inbound_roles.h"
#include "node/catalog/members.h"
#include "node/guc.h"
#include "node/peer/branch_calls.h"
#include "node/peer/callers.h"
#include "node/peer/conninfo.h"
#include "node/peer/inbound.h"
#include "node/peer/peer_list.h"
#include "node/shmem/auto_join_state.h"
#include "node/shmem/member_slots.h"
#include "node/sql/sql.h"
#include "parser/parse_func.h"
#include "utils/acl.h"
#include "utils/builtins.h"
#include "utils/memutils.h"

/* For how long a session relies on what it has read about its role. */
#define KEEP_US		(10 * USECS_PER_SEC)

/* A node that logs in as a given role, or once did. */
typedef struct RoleUser
{
	char		name[CVG_NAME_LEN];
	bool		is_listed;		/* as an inbound peer with this role */
	bool		is_expected;	/* it is listed, or stored as a member */
	bool		is_removed;		/* it is stored as a removed member */
} RoleUser;

/* What this session knows about its client. */
static struct
{
	Oid			role;
	int64		read_at;		/* by cvg_boot_clock() */
	List	   *users;			/* RoleUser, in TopMemoryContext; NIL unless it is confined */
	char		name[CVG_NAME_LEN]; /* under which it has last spoken, if it is confined */
	char		sharer[CVG_NAME_LEN];	/* that share_role() has passed since read_at */
}			caller;

/* Return the RoleUser with this name, or NULL. */
static RoleUser *
find_user(List *users, const char *name)
{
	foreach_ptr(RoleUser, user, users)
	{
		if (strcmp(user->name, name) == 0)
			return user;
	}
	return NULL;
}

/* Append a RoleUser to a list, unless that has one of this name. */
static List *
add_user(List *users, const char *name, bool is_listed)
{
	RoleUser   *user;

	if (find_user(users, name) != NULL)
		return users;
	user = palloc0_object(RoleUser);
	strlcpy(user->name, name, sizeof(user->name));
	user->is_listed = user->is_expected = is_listed;
	return lappend(users, user);
}

/* Add to each RoleUser what is stored about it, which shared memory learns only a moment later. */
static void
read_membership(List *users)
{
	CvgTrusted	trusted = cvg_trusted_begin();
	uint64		n;
	CvgMemberRow *rows = cvg_member_rows(&n);

	for (uint64 i = 0; i < n; i++)
	{
		RoleUser   *user = find_user(users, rows[i].node_name);

		if (user == NULL)
			continue;
		user->is_expected = true;
		user->is_removed = rows[i].forgotten;
	}
	cvg_trusted_end(&trusted);
}

/* Return this node's name, or the one that converge.auto_join is to give it. */
static const char *
own_name(void)
{
	CvgWish    *wish = cvg_node_name[0] == '\0' ? cvg_wish() : NULL;

	return wish != NULL ? wish->name : pstrdup(cvg_node_name);
}

/*
 * Return the RoleUsers of a confined role, or NIL for another role.  Our own item says how ordinary
 * peers log in here.  If there are some and it is missing, they might use any role.
 */
static List *
read_users(Oid role)
{
	char	   *role_name = GetUserNameFromId(role, false);
	const char *self = own_name();
	List	   *users = NIL;
	bool		lists_self = false;
	bool		lists_ordinary = false;

	if (superuser_arg(role))
		return NIL;
	foreach_ptr(CvgPeerSpec, item, cvg_peer_list_with_wish())
	{
		char		inbound_role[NAMEDATALEN];
		bool		is_own = strcmp(item->name, self) == 0;
		char	   *login;

		lists_self |= is_own;
		if (!is_own && cvg_conninfo_inbound_role(item->conninfo, inbound_role))
		{
			if (strcmp(inbound_role, role_name) == 0)
				users = add_user(users, item->name, true);
			continue;
		}
		lists_ordinary = true;
		login = cvg_conninfo_user(item->conninfo);
		if (login == NULL || strcmp(login, role_name) == 0)
			return NIL;
	}
	if (lists_ordinary && !lists_self)
		return NIL;
	foreach_ptr(char, name, cvg_inbound_role_users(role))
		users = add_user(users, name, false);
	if (users != NIL)
		read_membership(users);
	return users;
}

/* Return the RoleUsers of the client's role.  SET ROLE does not free a confined login. */
static List *
caller_users(bool afresh)
{
	List	   *users;
	MemoryContext old;

	if (MyBackendType == B_BG_WORKER)
		return NIL;
	if (!afresh && caller.role == GetUserId() && cvg_boot_clock() - caller.read_at < KEEP_US)
		return caller.users;
	users = read_users(GetSessionUserId());
	if (users == NIL && GetUserId() != GetSessionUserId())
		users = read_users(GetUserId());
	caller.role = InvalidOid;
	list_free_deep(caller.users);
	caller.users = NIL;
	caller.sharer[0] = '\0';
	old = MemoryContextSwitchTo(TopMemoryContext);
	foreach_ptr(RoleUser, user, users)
		caller.users = lappend(caller.users, memcpy(palloc_object(RoleUser), user, sizeof(*user)));
	MemoryContextSwitchTo(old);
	caller.role = GetUserId();
	caller.read_at = cvg_boot_clock();
	return caller.users;
}

/* Was this node, which may be NULL, removed from the group? */
static bool
is_removed(const RoleUser *user)
{
	CvgDb	   *db;
	CvgMemberSlot member;

	if (user == NULL)
		return false;
	db = cvg_db_find(MyDatabaseId);
	return user->is_removed ||
		(db != NULL && cvg_member_get(db, user->name, &member) && !cvg_member_is_current(&member));
}

/* Is this node, which may be NULL, a member or expected? */
static bool
is_welcome(const RoleUser *user)
{
	return user != NULL && user->is_expected && !is_removed(user);
}

/* Are these the users of a confined role, and none of them is welcome? */
static bool
are_all_gone(List *users)
{
	foreach_ptr(RoleUser, user, users)
	{
		if (is_welcome(user))
			return false;
	}
	return users != NIL;
}

bool
cvg_role_is_confined(Oid role)
{
	return read_users(role) != NIL;
}

bool
cvg_role_is_shut_out(Oid role)
{
	return are_all_gone(read_users(role));
}

bool
cvg_caller_is_shut_out(void)
{
	return are_all_gone(caller_users(false)) && are_all_gone(caller_users(true));
}

bool
cvg_caller_was_removed(const char *name)
{
	return is_removed(find_user(caller_users(false), name));
}

/* Raise the error by which a node learns that it was removed. */
pg_noreturn static void
report_removed(const char *name)
{
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 cvg_errcause(CVG_CAUSE_REMOVED),
			 errmsg("node \"%s\" was removed by converge.forget_peer()", name),
			 errhint("To rejoin, use an empty database and a different converge.node_name.")));
}

void
cvg_report_inbound_unlisted(const char *name)
{
	char	   *item = cvg_conninfo_inbound(GetUserNameFromId(GetUserId(), false));
	const char *self = own_name();

	ereport(ERROR,
			(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
			 errmsg("node \"%s\" is not configured to accept node \"%s\" as an inbound peer",
					self, name),
			 errhint("On node \"%s\", run SELECT converge.add_peer(%s, %s); then try again.",
					 self, quote_literal_cstr(name), quote_literal_cstr(item))));
}

/* Is a member that has not been removed known under this name and replica id? */
static bool
is_member_itself(const char *name, const char *replica_id)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);
	CvgMemberSlot member;

	return db != NULL && cvg_member_get(db, name, &member) && cvg_member_is_current(&member) &&
		strcmp(member.replica_id, replica_id) == 0;
}

/* Are these the users of a role that gains no other, because one was removed? */
static bool
is_closed(List *users)
{
	bool		has_lost_user = false;

	foreach_ptr(RoleUser, user, users)
	{
		if (user->is_listed && is_welcome(user))
			return false;
		has_lost_user |= is_removed(user) || strcmp(user->name, CVG_EXPELLED_MARK) == 0;
	}
	return has_lost_user;
}

/* Raise the error for a node that wants to use the role of removed nodes. */
pg_noreturn static void
report_role_of_removed(const char *name)
{
	char	   *role = GetUserNameFromId(GetUserId(), false);
	const char *self = own_name();

	ereport(ERROR,
			(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
			 errmsg("node \"%s\" does not accept node \"%s\" with role \"%s\", which belongs "
					"to inbound peers that were removed", self, name, role),
			 errhint("Have node \"%s\" log in with the role that the other members use, "
					 "by changing its item for \"%s\". "
					 "If it accepts no connections, give the role a new password instead, "
					 "and run SELECT converge.add_peer(%s, %s); on node \"%s\".",
					 name, self, quote_literal_cstr(name),
					 quote_literal_cstr(cvg_conninfo_inbound(role)), self)));
}

/*
 * Let a node that is not known to use a confined role share it, or raise an error.  If it has given
 * its replica id, and so is more than a candidate, we record it.  It then keeps its link when the
 * role's inbound peers are gone.  A member that has not called since we keep such records may do so
 * even then, unless the role is closed.
 */
static void
share_role(List *users, const char *name, const char *replica_id)
{
	char		role[NAMEDATALEN];

	if (is_removed(find_user(users, name)))
		report_removed(name);
	foreach_ptr(CvgPeerSpec, item, cvg_peer_list_with_wish())
	{
		if (strcmp(item->name, name) == 0 && cvg_conninfo_inbound_role(item->conninfo, role))
			cvg_inbound_check_role(name, role);
	}
	if (is_closed(users) ||
		(are_all_gone(users) && (replica_id == NULL || !is_member_itself(name, replica_id))))
		report_role_of_removed(name);
	if (replica_id == NULL)
		return;
	if (!XactReadOnly && strcmp(name, own_name()) != 0)
		cvg_inbound_role_note(name, GetUserNameFromId(GetUserId(), false));
	strlcpy(caller.sharer, name, sizeof(caller.sharer));
}

/* Like cvg_check_newcomer_name(), for a caller that may have given its replica id too. */
static void
check_name(const char *name, const char *replica_id)
{
	List	   *users = caller_users(false);

	if (users != NIL && !is_welcome(find_user(users, name)) &&
		(strcmp(name, caller.sharer) != 0 || are_all_gone(users)))
	{
		users = caller_users(true);
		if (users != NIL && !is_welcome(find_user(users, name)))
			share_role(users, name, replica_id);
	}
	if (users != NIL)
		strlcpy(caller.name, name, sizeof(caller.name));
}

void
cvg_check_newcomer_name(const char *name)
{
	check_name(name, NULL);
}

/* Is this the name of another node that we list, or know as a member? */
static bool
is_known_node(const char *name)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);
	CvgMemberSlot member;

	if (db != NULL && cvg_member_get(db, name, &member))
		return true;
	foreach_ptr(CvgPeerSpec, item, cvg_peer_list_with_wish())
	{
		if (strcmp(item->name, name) == 0)
			return strcmp(name, own_name()) != 0;
	}
	return false;
}

void
cvg_check_caller_name(const char *name, const char *replica_id)
{
	cvg_branch_check_name(name);
	check_name(name, replica_id);
	if (caller.users != NIL && !is_welcome(find_user(caller.users, name)) && !is_known_node(name))
		cvg_report_inbound_unlisted(name);
}

void
cvg_check_caller_id(const char *replica_id)
{
	cvg_check_caller_name(cvg_slice_string(cvg_incarnation_node(cvg_slice_cstring(replica_id))),
						  replica_id);
}

void
cvg_check_caller_stays(void)
{
	if (is_removed(find_user(caller.users, caller.name)))
		report_removed(caller.name);
}

void
cvg_check_peer_grant(const char *function)
{
	Oid			argtypes[1] = {BYTEAOID};
	Oid			hello = LookupFuncName(cvg_name_list("converge.hello"), 1, argtypes, false);

	/* a role that may call converge.hello() may call the rest of the protocol */
	if (cvg_function_aclcheck(hello, GetUserId()) != ACLCHECK_OK)
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("permission denied for function %s", function),
				 errhint("This function is reserved for peers. "
						 "Use converge.grant_peer() to let a role connect as a peer.")));
	cvg_branch_check_call(function);
}

void
cvg_check_peer(const char *function)
{
	bool		is_shut_out;

	cvg_check_peer_grant(function);
	is_shut_out = cvg_caller_is_shut_out();
	cvg_check_caller_stays();
	if (is_shut_out)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_AUTHORIZATION_SPECIFICATION),
				 errmsg("permission denied for function %s", function),
				 errdetail("Role \"%s\" belongs to inbound peers that were removed.",
						   GetUserNameFromId(GetUserId(), false))));
}
