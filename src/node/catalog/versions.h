/*-------------------------------------------------------------------------
 *
 * versions.h
 *	  Which release of pg_converge the members run.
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

/* The first release with converge.notes, and in which nodes take turns to migrate. */
#define CVG_RELEASE_MIGRATIONS	CVG_RELEASE(0, 5, 0)

/* The first release in which a group has an id. */
#define CVG_RELEASE_GROUP_ID	CVG_RELEASE(0, 5, 0)

/* The first release that forgets commands, and whose tables have numbers of more than 16 bits. */
#define CVG_RELEASE_FORGETTING	CVG_RELEASE(0, 6, 0)

/* The first release whose marks of sequences reserve values, and count them by the day. */
#define CVG_RELEASE_RESERVED	CVG_RELEASE(0, 6, 0)

/* The first release that respects converge.id_share_range. */
#define CVG_RELEASE_SHARE_RANGES	CVG_RELEASE(0, 6, 0)

/* The first release that reads [] for an mvreg as a JSON array (types/crdt_io.c). */
#define CVG_RELEASE_PLAIN_LITERALS	CVG_RELEASE(0, 6, 0)

/*
 * Does every member run at least this release?  If not, laggard (CVG_NAME_LEN bytes, or NULL) is
 * set to one that is older or unknown.  Removed members do not count; an absent one counts with its
 * last known release.  Needs a transaction.
 *
 * Check this before writing anything that an older node cannot apply.
 */
extern bool cvg_all_run(CvgDb *db, int release, char *laggard);

/*
 * Like cvg_all_run(), but leaves out configured peers that have never answered: they may not exist
 * yet.  Takes CvgDb.lock.
 */
extern bool cvg_known_nodes_run(CvgDb *db, int release, char *laggard);

/*
 * Has the manager read the members?  In the first seconds after the start of the server this waits
 * for it.  Unlike cvg_await_members() it raises no error, for writes must work without a manager.
 */
extern bool cvg_members_known_soon(CvgDb *db);

/* Like cvg_all_run(), but ignores this node and needs no transaction.  Takes CvgDb.lock. */
extern bool cvg_members_run(CvgDb *db, int release, char *laggard);

/*
 * Has any member said that it runs a release before this one?  Unlike for cvg_members_run(), one
 * that has not said yet does not count.  Takes CvgDb.lock.
 */
extern bool cvg_member_is_known_to_predate(CvgDb *db, int release);

/* Has every member said that it runs this library's release, or a later one?  Takes CvgDb.lock. */
extern bool cvg_versions_settled(CvgDb *db);

/* Look whether the group has an id.  Needs a transaction. */
extern void cvg_versions_note_id(CvgDb *db);

/*
 * ERROR unless the current role may connect as a peer.  Newer protocol functions use this, so that
 * they work for roles that were granted access before the function existed.
 */
extern void cvg_check_peer(const char *function);

/* ERROR if a peer's request could not be decoded; "what" names it. */
extern void cvg_check_request(CvgStatus status, const char *what);

/*
 * Limit lock waits in a function that a peer calls: the peer may hold locks itself, and our users
 * would queue behind it.  Undo with AtEOXact_GUC(true, result).
 */
extern int	cvg_limit_lock_waits(void);

/* ERROR unless cvg_all_run().  "what" starts the message, as in "commands cannot be sent". */
extern void cvg_require_release(CvgDb *db, int release, const char *what);

/* Read and write converge.member_versions.  For the manager, with SPI connected. */
extern void cvg_versions_load(CvgDb *db);
extern void cvg_versions_save(CvgDb *db);

/* The argument and the answer of converge.versions(), palloc'ed. */
extern CvgSlice cvg_versions_known(CvgDb *db);
extern void cvg_versions_absorb(CvgDb *db, const CvgRuns *runs, int n);

#endif							/* CVG_CATALOG_VERSIONS_H */
