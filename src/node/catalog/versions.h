/*-------------------------------------------------------------------------
 *
 * versions.h
 *	  Which release of pg_converge each member runs, so that no node writes what another cannot
 *	  read.
 *
 * Nodes are upgraded one by one.  Before code uses a new format or protocol, it checks with
 * cvg_all_run() or one of its relatives that all nodes have a release that knows it.  A release is
 * a number from CVG_RELEASE(); that of a node is the older of its library and its SQL objects.
 *
 * This file also has three helpers for the SQL functions that peers call.
 *
 * Terms:
 * - final id: the converge.group_id of a group, once it is no longer a mere proposal.  A group from
 *   before 0.5.0 agrees on one while it runs.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_VERSIONS_H
#define CVG_CATALOG_VERSIONS_H

#include "node/compat.h"

#include "core/log/wire.h"
#include "node/shmem.h"

/* The first release with converge.commands. */
#define CVG_RELEASE_COMMANDS	CVG_RELEASE(0, 2, 0)

/* The first release that ignores a resent tombstone that it has already forgotten. */
#define CVG_RELEASE_AGAIN		CVG_RELEASE(0, 2, 0)

/* The first release that can read the state of a reinserted row (core/row/rowstate.h). */
#define CVG_RELEASE_ANEW		CVG_RELEASE(0, 2, 0)

/* The first release that knows the notes of upgrade/legacy/text_notes.c. */
#define CVG_RELEASE_NOTES		CVG_RELEASE(0, 3, 0)

/* The first release with converge.notices. */
#define CVG_RELEASE_NOTICES		CVG_RELEASE(0, 3, 0)

/* The first release that votes on leases. */
#define CVG_RELEASE_VOTES		CVG_RELEASE(0, 3, 0)

/* The first release that can have inbound peers (node/peer/inbound.c). */
#define CVG_RELEASE_INBOUND		CVG_RELEASE(0, 4, 0)

/* The first release with converge.sequence_marks, and with ids in blocks. */
#define CVG_RELEASE_MARKS		CVG_RELEASE(0, 5, 0)

/* The first release with converge.notes, and in which nodes coordinate their migrations. */
#define CVG_RELEASE_MIGRATIONS	CVG_RELEASE(0, 5, 0)

/* The first release in which a group has an id. */
#define CVG_RELEASE_GROUP_ID	CVG_RELEASE(0, 5, 0)

/* The first release that deletes old DDL commands, and has table numbers of more than 16 bits. */
#define CVG_RELEASE_FORGETTING	CVG_RELEASE(0, 6, 0)

/* The first release whose marks of sequences reserve values, and count them by the day. */
#define CVG_RELEASE_RESERVED	CVG_RELEASE(0, 6, 0)

/* The first release that respects converge.id_share_range. */
#define CVG_RELEASE_SHARE_RANGES	CVG_RELEASE(0, 6, 0)

/* The first release that reads [] for an mvreg as a JSON array (types/crdt_io.c). */
#define CVG_RELEASE_PLAIN_LITERALS	CVG_RELEASE(0, 6, 0)

/* The first release whose counters keep NULL and show their bounds (storage/merge/counter.c). */
#define CVG_RELEASE_COUNTERS	CVG_RELEASE(0, 7, 0)

/* The first release with the strategy "set". */
#define CVG_RELEASE_SETS		CVG_RELEASE(0, 7, 0)

/*
 * Do this node and every member run at least this release?  If not, "laggard" (CVG_NAME_LEN bytes,
 * or NULL) is set to the name of a node whose release is older or unknown.  Removed members do not
 * count; an unreachable member counts with its last known release.  Needs a transaction.
 *
 * Check this before writing anything that an older node cannot apply.
 */
extern bool cvg_all_run(CvgDb *db, int release, char *laggard);

/*
 * Answer like cvg_all_run(), but leave out witnesses, which have no data, and configured peers that
 * have never answered, which may not exist yet.  "laggard" must not be NULL.  Takes CvgDb.lock.
 */
extern bool cvg_known_nodes_run(CvgDb *db, int release, char *laggard);

/*
 * Has the manager loaded the members into shared memory?  In the first seconds after the start of
 * the server, this waits for it to do so.  Unlike cvg_await_members() it raises no error, since
 * writes must work without a manager.
 */
extern bool cvg_members_known_soon(CvgDb *db);

/*
 * Does every member, apart from this node, run at least this release?  False while the members are
 * unknown.  "laggard" is set as by cvg_all_run().  Needs no transaction; takes CvgDb.lock.
 */
extern bool cvg_members_run(CvgDb *db, int release, char *laggard);

/*
 * Has any member said that it runs a release before this one?  Unlike for cvg_members_run(), one
 * that has not said yet does not count.  Takes CvgDb.lock.
 */
extern bool cvg_member_is_known_to_predate(CvgDb *db, int release);

/* Has every member said that it runs this library's release, or a later one?  Takes CvgDb.lock. */
extern bool cvg_versions_settled(CvgDb *db);

/*
 * Copy to shared memory whether the group has a final id, which decides what release is presumed of
 * a node that has not stated one.  Needs a transaction.
 */
extern void cvg_versions_note_id(CvgDb *db);

/*
 * Raise an ERROR that names "function" unless the current role may connect as a peer.  Newer
 * functions of the protocol use this, so that they work for roles that were granted access before
 * the function existed.
 */
extern void cvg_check_peer(const char *function);

/* Raise an ERROR if a peer's request could not be decoded; "what" names the request. */
extern void cvg_check_request(CvgStatus status, const char *what);

/*
 * Set a short lock_timeout in a function that a peer calls: the peer may hold locks itself, and our
 * users would queue behind it.  Returns a GUC nest level; undo with AtEOXact_GUC(true, result).
 */
extern int	cvg_limit_lock_waits(void);

/*
 * Raise an ERROR unless cvg_all_run().  "what" starts the message, as in "commands cannot be sent".
 */
extern void cvg_require_release(CvgDb *db, int release, const char *what);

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
 * Store n releases in the members' slots, where they are newer than what we know.  Nodes that are
 * not members here yet are skipped; we will hear of them again.  Takes CvgDb.lock.
 */
extern void cvg_versions_absorb(CvgDb *db, const CvgRuns *runs, int n);

#endif							/* CVG_CATALOG_VERSIONS_H */
