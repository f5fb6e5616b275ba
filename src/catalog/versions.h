/*-------------------------------------------------------------------------
 *
 * versions.h
 *	  Which release of pg_converge the members run.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_VERSIONS_H
#define CVG_CATALOG_VERSIONS_H

#include "compat.h"

#include "core/gossip/wire.h"
#include "shmem.h"

/* The first release with converge.commands. */
#define CVG_RELEASE_COMMANDS	CVG_RELEASE(0, 2, 0)

/* The first that passes over a tombstone which is said again and was forgotten. */
#define CVG_RELEASE_AGAIN		CVG_RELEASE(0, 2, 0)

/* The first that reads the state of a row that was inserted anew (core/row/rowstate.h). */
#define CVG_RELEASE_ANEW		CVG_RELEASE(0, 2, 0)

/* The first that knows the notes of past/notes.h. */
#define CVG_RELEASE_NOTES		CVG_RELEASE(0, 3, 0)

/* The first with converge.notices. */
#define CVG_RELEASE_NOTICES		CVG_RELEASE(0, 3, 0)

/* The first that votes about leases. */
#define CVG_RELEASE_VOTES		CVG_RELEASE(0, 3, 0)

/*
 * Does every member run at least this release?  If not, laggard is one that does
 * not, or of which it is not known (CVG_NAME_LEN bytes; may be NULL).  In a
 * transaction.  Members that were forgotten do not count; one that is away
 * counts with what it ran when it was last heard of.
 *
 * Whatever an older node would stop at may be written only when this says so.
 */
extern bool cvg_all_run(CvgDb *db, int release, char *laggard);

/* The same without this node itself; no transaction is needed. */
extern bool cvg_members_run(CvgDb *db, int release, char *laggard);

/*
 * ERROR unless the current role may connect as a peer: for functions of the protocol
 * that roles must have that were let in before there was the function.
 */
extern void cvg_check_peer(const char *function);

/*
 * What a peer calls waits for no lock for long: the peer may hold locks itself, and our users
 * wait behind it.  Ends with AtEOXact_GUC(true, what this returns).
 */
extern int	cvg_limit_lock_waits(void);

/* ERROR unless it is so; what: "commands cannot be sent" before. */
extern void cvg_require_release(CvgDb *db, int release, const char *what);

/* Manager, in a transaction with SPI: converge.member_versions. */
extern void cvg_versions_load(CvgDb *db);
extern void cvg_versions_save(CvgDb *db);

/* The argument and the answer of converge.versions(), palloc'ed. */
extern CvgSlice cvg_versions_known(CvgDb *db);
extern void cvg_versions_absorb(CvgDb *db, const CvgRuns *runs, int n);

#endif							/* CVG_CATALOG_VERSIONS_H */
