/*-------------------------------------------------------------------------
 *
 * incarnation.h
 *	  What a node that continues under a new replica id knows of its former self.
 *
 * Its log may end in a way that the log of a living node never does.  Commit records
 * are not in the order of seqs, so where the end of the WAL was lost (a promoted standby,
 * a restored backup), entry n + 1 can be here while only some peer has n.  Progress of
 * n + 1 would claim that n is here too, and it would never come back.  Or the node was set
 * back without noticing, and wrote other entries under the numbers of those it had lost.
 *
 * So the history of the former self ends at the last seq that is certain, and later
 * entries continue as entries of the new incarnation.  On peers that already have them,
 * merging them changes nothing; nor does it here when they come back from those peers.
 *
 * An entry is certain once a peer is known to have had it ("confirmed").  An entry is sent
 * only after all earlier ones have ended and been flushed, and the note of its confirmation
 * comes later in the WAL than all of that.  If the note lags, a few more entries move to
 * the new id.  Once a peer has shown that it knows more of us than we do, only what was
 * confirmed before this start is certain, since others may have confirmed what was written
 * instead.  The same holds if a peer's last entry of ours differs from the one we have under
 * that number: we were set back, and have since written more than was lost.  Then nothing
 * from that number on is certain either.  An office with a synchronous standby makes that note
 * before it sends an entry to a branch (replication/branch/standby.h).
 *
 * It costs more if others depend on an entry that has moved: the old entry must first come
 * back from them, and they may have cut it from their logs.  A note lags by about
 * CVG_NOTE_LAG_US at most, and a log keeps entries for one round less one turn (progress.h),
 * which is longer.  So the entry is still there for a standby that is promoted while it lags
 * by less than the difference.  A node that comes later finds that the logs begin after what
 * it needs, as if it had been away too long, and has to join again.  That also happens if
 * the peers that would have confirmed could not reach the node, and all of their logs have
 * gone round meanwhile.
 *
 * One loss goes unnoticed: a whole machine is set back to a moment between two such commits,
 * and nobody has anything that came after both.  It seems to have all that its peers have,
 * but it lacks entry n.
 *
 * An entry that continues under a new number may already have been applied under the old one.
 * Merging it again could bring back a row that all nodes have since deleted and forgotten.  So
 * such an entry names its former numbers ("moved" in its body), and a node that has applied it
 * under one of them skips it; the commit stamp tells it from another entry with the same number.
 * The reverse order is harmless.  A node that applies it under the new number first has not
 * reported a horizon of the former self that covers its writes, since that takes progress of
 * the former number; so nobody forgets their tombstones before the old entry has arrived too.
 * Only the node itself has done so, in its former life.  It therefore looks for entries that
 * come back among those it has moved, by seq and commit stamp, which moving keeps.  If a past
 * was lost unnoticed, the numbers since then mean other entries at the peers, and are not named.
 *
 * A removed member may come back under a new id only if it has no entries that nobody else has,
 * since it wrote those without knowing what has been forgotten meanwhile.  Once they have moved,
 * they no longer show in its progress of its former self.  So its greeting says up to which seq
 * it brings what that self wrote ("past"); if a past was lost, that is all seqs, known or not.
 *
 * Reusing an id.  A node can know only so many replica ids.  When few are left, a new incarnation
 * takes one that the node had before, provided that nobody needs it any more: the log has nothing
 * of it, nothing has been heard of it for so long that a node still using it would have to join
 * again, and all members can be asked and have as much of it as we do.  Seqs continue after the
 * last entry that all have, and stamps after all that were published, so no dot and no seq means
 * two things.  A restored backup may be older than a life in which the id was already reused, so
 * members must not know of any entry of ours, or of any origin, that we have never heard of.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_LOG_INCARNATION_H
#define CVG_CORE_LOG_INCARNATION_H

#include "core/log/entry.h"

/* What peers have confirmed is recorded after this long. */
#define CVG_NOTE_LAG_US		INT64CONST(10000000)

/*
 * The last seq of the former self that is certain.  The log was cut up to floor, because everybody has that.
 * boot_seq was our last entry when this life began, and "claimed" comes from cvg_past_claim().
 */
static inline int64
cvg_past_certain(int64 floor, int64 confirmed, int64 boot_seq, int64 claimed)
{
	if (claimed != 0)
		confirmed = Min(Min(confirmed, boot_seq), claimed - 1);
	return Max(floor, confirmed);
}

/*
 * Is the last entry of ours that a peer has part of our history too?  found: we have one with that seq, stamped
 * "here".  "there" is its stamp at the peer, or 0 if unknown.
 */
static inline bool
cvg_past_is_shared(bool found, CvgStamp here, CvgStamp there)
{
	return found && (there == 0 || there == here);
}

/*
 * Update "claimed", the smallest seq under which a peer has an entry of ours that we lack, or 0.  This peer has our
 * entries up to "progress", and we share those up to "shared".  A claim stands until the node has a new id, since
 * entries that it writes meanwhile are not the lost ones.
 */
static inline int64
cvg_past_claim(int64 progress, int64 shared, int64 claimed)
{
	if (progress <= shared)
		return claimed;
	return claimed == 0 ? progress : Min(claimed, progress);
}

/* The seq that the greeting names as brought along; last is the last entry that has moved. */
static inline int64
cvg_past_brought(int64 last, bool claimed)
{
	return claimed ? PG_INT64_MAX : last;
}

/*
 * Are these two lives of one node?  One of them may have lost its past without noticing.  Its later dots then cover
 * lost ones, or are covered by them if its clock was set back too.  So all nodes merge such a node's changes
 * whatever the row clocks say.
 */
extern bool cvg_is_other_life(CvgSlice replica_id, CvgSlice other);

/* A replica id that this node had before the one it has. */
typedef struct CvgFormerSelf
{
	CvgSlice	replica_id;
	int64		seq;			/* its last entry, as far as we know */
	int64		moved_seq;		/* see cvg_past_brought() */
	CvgStamp	known_until;	/* latest stamp that is known of it, 0 none */
	bool		in_log;			/* our log has entries of it */
} CvgFormerSelf;

/*
 * Can the id be taken back, as far as we can tell?  oldest: a node that was active after this may be only
 * away.  certain: entries after this seq get new numbers now, which must not collide with the id's own;
 * PG_INT64_MAX if there are none.
 */
extern bool cvg_former_is_done(const CvgFormerSelf *former, CvgStamp oldest, int64 certain);

/* Does a member's progress (theirs) allow it too?  It may have more than we do only of our latest id. */
extern bool cvg_former_is_done_at(const CvgFormerSelf *former, CvgSlice latest,
								  CvgSlice theirs, CvgSlice ours);

/* Has the entry of this number and commit stamp been applied here? */
typedef bool (*CvgHasEntryFn) (CvgSlice origin, int64 seq, CvgStamp stamp, void *arg);

/* Has an entry been applied here under one of its former numbers? */
extern bool cvg_moved_is_known(const CvgBody *body, CvgStamp stamp, CvgHasEntryFn has, void *arg);

#endif							/* CVG_CORE_LOG_INCARNATION_H */
