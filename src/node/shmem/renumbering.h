/*-------------------------------------------------------------------------
 *
 * renumbering.h
 *	  Which entries of other nodes have got new numbers, for the session tokens that have the old.
 *
 * When paris is restored or promoted, it continues as paris~x, and the entries that no peer had
 * confirmed move to that replica id (core/log/incarnation.h).  A token may still say {paris:812}.
 * We learn of the move from the entries themselves, and from each greeting of paris.  So nothing is
 * stored: after a restart, a node knows it again for its peers.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_RENUMBERING_H
#define CVG_SHMEM_RENUMBERING_H

#include "node/compat.h"

#include "node/shmem.h"

/* The entries of "former" up to "seq" are among those of "heir" up to heir_seq. */
typedef struct CvgRenumbering
{
	char		former[CVG_NAME_LEN];
	int64		seq;
	char		heir[CVG_NAME_LEN];
	int64		heir_seq;
} CvgRenumbering;

extern CvgDbArea cvg_renumbering_area;

/*
 * Note that the entries up to the seqs in the clock "former" are among those of the replica id
 * "heir" up to heir_seq.  Takes CvgDb.lock, unless the clock is empty.
 */
extern void cvg_renumbering_note(CvgDb *db, CvgSlice former, CvgSlice heir, int64 heir_seq);

/* Return what is known about a former replica id, or NULL.  The caller holds CvgDb.lock. */
extern CvgRenumbering *cvg_renumbering_of(CvgDb *db, CvgSlice former);

#endif							/* CVG_SHMEM_RENUMBERING_H */
