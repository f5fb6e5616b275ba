/*-------------------------------------------------------------------------
 *
 * branch_reports.h
 *	  What an office believes of a branch, and what it holds against one.
 *
 * A branch may lie, so an office takes only the branch's own report, and of that only what cannot
 * harm another node.  The office's *verdicts* are kept in the slot of the link, at both ends.  The
 * branch learns them from the office's errors and remarks (core/members/gossip.h).
 *
 * The functions need no transaction, and take CvgDb.lock.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_REPORTS_BRANCH_REPORTS_H
#define CVG_REPORTS_BRANCH_REPORTS_H

#include "node/compat.h"

#include "core/log/wire.h"
#include "node/shmem/peer_slots.h"

/* Raise an ERROR if a seq or a clock of seqs from a branch fails cvg_seqs_are_possible(). */
extern void cvg_branch_check_seqs(const char *branch, int64 seq, CvgSlice clock);

/* Raise an ERROR unless the replica ids in a branch's greeting are its own, and not too many. */
extern void cvg_branch_check_greeting(CvgDb *db, const CvgHello *hello);

/* Return a branch's progress without the entries of other nodes that we lack. */
extern CvgSlice cvg_branch_believed_progress(CvgDb *db, const char *branch, CvgSlice progress);

/*
 * Like cvg_members_absorb(), for the reports that the named peer has sent, which may be a branch.
 * Raises an ERROR if a branch's own report is forged.
 */
extern void cvg_peer_reports_absorb(CvgDb *db, const char *peer, const CvgReport *reports,
									int nreports, uint64 kick, int64 sent_at);

/* Raise an ERROR if a branch that has this progress is ahead, and so must not be served. */
extern void cvg_branch_check_progress(CvgDb *db, const char *branch, CvgSlice progress);

/* Record that a branch has just asked for its order. */
extern void cvg_branch_note_asked(CvgDb *db, const char *branch);

/* Record that a branch has this entry of our present replica id, and that we lack it. */
extern void cvg_branch_note_claim(CvgDb *db, const char *branch, int64 seq);

/*
 * Have the manager give this node a new replica id if one of these branches (char *) has made such
 * a claim, and return whether it will.  What other members have of our entries keeps its numbers.
 */
extern bool cvg_branches_believe_claims(CvgDb *db, List *branches, bool dry_run);

/* Record that a branch is ahead, and raise the ERROR.  "detail" says why. */
pg_noreturn extern void cvg_report_branch_ahead(CvgDb *db, const char *branch, const char *detail);

/* Set or clear CVG_VERDICT_* bits of the link with this peer, if there is one. */
extern void cvg_verdicts_set(CvgDb *db, const char *peer, int verdicts, bool hold);

/*
 * Record the verdict that the error of a receiver stands for, if any.  If its peer is a branch,
 * remove the cause that the peer has named, so that we do not act on it.
 */
extern void cvg_verdicts_note_error(CvgDb *db, const char *peer, ErrorData *error);

#endif							/* CVG_REPORTS_BRANCH_REPORTS_H */
