/*-------------------------------------------------------------------------
 *
 * versions.h
 *	  Which release of pg_converge each member runs, so that no node writes what another cannot
 *	  read.
 *
 * Nodes are upgraded one by one.  Before code uses a new format or protocol, it checks with
 * cvg_all_have() that all nodes have that capability.  A release is a number from CVG_RELEASE();
 * that of a node is the older of its library and its SQL objects.  A node below the floor
 * (capabilities.h) is refused when it speaks, and stays a member.
 *
 * This file also has two helpers for the SQL functions that peers call.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_VERSIONS_H
#define CVG_CATALOG_VERSIONS_H

#include "node/compat.h"

#include "core/log/wire.h"
#include "node/catalog/capabilities.h"
#include "node/shmem.h"

/* Return the release of this node.  Needs a transaction. */
extern int	cvg_own_release(void);

/* Does this node have a capability?  Needs a transaction. */
extern bool cvg_installed(CvgCapability capability);

/*
 * Return the lowest release among this node and the members, and set "laggard" (CVG_NAME_LEN bytes,
 * or NULL) to the name of a node that counts with it.  Removed members, and peers that have never
 * joined, do not count.  Needs a transaction.
 */
extern int	cvg_group_release(CvgDb *db, char *laggard);

/* Does that release have a capability?  Ask before writing what an older node cannot apply. */
extern bool cvg_all_have(CvgDb *db, CvgCapability capability, char *laggard);

/* Does one member have a capability?  True for a node that has not joined.  Takes CvgDb.lock. */
extern bool cvg_member_has(CvgDb *db, const char *name, CvgCapability capability);

/*
 * Has the manager loaded the members into shared memory?  In the first seconds after the start of
 * the server, this waits for it to do so.  Unlike cvg_await_members() it raises no error, since
 * writes must work without a manager.
 */
extern bool cvg_members_known_soon(CvgDb *db);

/* Is this node known to be the only member, without even a listed peer?  Takes CvgDb.lock. */
extern bool cvg_is_only_member(CvgDb *db);

/* Has every member said that it runs this library's release, or a later one?  Takes CvgDb.lock. */
extern bool cvg_versions_settled(CvgDb *db);

/* Raise an ERROR if the release of the named node is below the floor. */
extern void cvg_check_release(const char *name, int release);

/* Likewise if the named member is known to run such a release.  Takes CvgDb.lock. */
extern void cvg_check_member_release(CvgDb *db, CvgSlice name);

/*
 * Raise an ERROR if a node that wants to join runs an earlier release than the group.  A node
 * below the floor does not say its version, which is NULL then.  Needs a transaction.
 */
extern void cvg_check_newcomer_release(CvgDb *db, const char *name, const char *version);

/* Is a version such as "1.2.3" earlier than this library's, by more than the patch number? */
extern bool cvg_version_is_earlier(CvgSlice version);

/*
 * Take note of the release in a peer's greeting, and raise an ERROR if it is too old.  With
 * is_newcomer, this needs a transaction.  Takes CvgDb.lock.
 */
extern void cvg_versions_take_greeting(CvgDb *db, const CvgHello *hello, bool is_newcomer);

/* Raise an ERROR if a peer's request could not be decoded; "what" names the request. */
extern void cvg_check_request(CvgStatus status, const char *what);

/*
 * Set a short lock_timeout in a function that a peer calls: the peer may hold locks itself, and our
 * users would queue behind it.  Returns a GUC nest level; undo with AtEOXact_GUC(true, result).
 */
extern int	cvg_limit_lock_waits(void);

/* Load converge.member_versions into shared memory.  For the manager, with SPI connected. */
extern void cvg_versions_load(CvgDb *db);

/* Save the members' releases in converge.member_versions.  For the manager, with SPI connected. */
extern void cvg_versions_save(CvgDb *db);

/*
 * Return the releases of this node and of all members that we know, encoded and palloc'ed.  This is
 * both the argument and the result of converge.versions().  Needs a transaction.
 */
extern CvgSlice cvg_versions_known(CvgDb *db);

/*
 * Take note of a peer's list of n releases, of which the first is its own.  Raise an ERROR if the
 * peer is below the floor, or would pass our changes on to a member that is.  Takes CvgDb.lock.
 */
extern void cvg_versions_take_list(CvgDb *db, const CvgRuns *runs, int n);

#endif							/* CVG_CATALOG_VERSIONS_H */
