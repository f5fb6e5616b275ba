/*-------------------------------------------------------------------------
 *
 * incarnation.h
 *	  What a node that goes on under a new replica id knows of its former self.
 *
 * Its log may end in a way that the log of a living node never does.  Commit
 * records are not in the order of seqs: where the end of the WAL was lost (a
 * promoted standby, a restored backup) entry n + 1 can be here, and n with
 * some peer only.  Progress of n + 1 would say that n is here too, and it
 * would never come back.  Or the node was set back without noticing, and wrote
 * other entries under the numbers of those it had lost.
 *
 * So the history of the former self ends at the last seq that is certain, and
 * what is here above it goes on as entries of the new incarnation, after it.
 * Peers that have these already merge them to nothing; what comes back from
 * them of the former self is merged to nothing where it is here.
 *
 * Certain is what a peer is known to have had of us ("confirmed"): an entry is
 * told only after all before it have ended and were flushed, and the note that
 * it was confirmed is later in the WAL than all of that.  A note that is
 * behind costs some entries more under the new id.  When a peer has shown that
 * it knows more of us than we do, only what was confirmed before this start is
 * certain: since then others may have confirmed what was written instead.  So it
 * is when a peer's last entry of ours is another one than we have under that
 * number: we were set back, and have written more since than was lost.  Then
 * nothing from that number on is certain either.
 *
 * It costs more when others depend on what has moved: the old entry must come
 * back from them first, and they may have cut it from their logs.  A note is
 * behind by about CVG_NOTE_LAG_US at most, and a log keeps what has come in for
 * one round but one turn (progress.h), which is longer.  So the entry is still
 * there for a standby that is promoted while it lags by less than the
 * difference.  Whoever comes later finds that the logs begin after what it
 * wants, as if it had been away too long, and has to join anew.  So it is, too,
 * when the node could not be reached by those who would have confirmed, and all
 * of them went round their logs meanwhile.
 *
 * One loss is not seen: a whole machine is set back to a moment between two such
 * commits, and nobody has anything that came after both.  To its peers it looks
 * like one that has all that they have, and it lacks entry n.
 *
 * What goes on under a new number may have been taken under the old one.  Were
 * it merged again, a row that all have deleted since, and whose tombstone
 * all have forgotten, would come back.  So such an entry names its former
 * numbers ("moved" in its body), and whoever has applied it under one of them
 * does nothing; the commit stamp tells it from another entry of the same
 * number.  The reverse is harmless.  A node that applies it under the new number first
 * has not reported any horizon of the former self that covers its writes, for
 * that takes progress of the former number; so nobody forgets a tombstone of
 * them before the old entry has come, too.  Only the node itself has, in its
 * former life: it looks for what comes back of that among what it has moved,
 * by seq and commit stamp, which entries keep.  When a past was lost without its
 * being noticed, the numbers since stand for other entries at the peers, and
 * are not named.
 *
 * A member that was removed may come back under a new id only without entries
 * that nobody else has: it wrote them without what was forgotten since.  They
 * do not show in its progress of its former self any more once they have
 * moved, so it tells up to which seq it brings what that self wrote ("past" in
 * the greeting); all there are, and unknown ones, if a past was lost.
 *
 * Taking an id back.  A node can know only so many replica ids.  When they become few,
 * a new incarnation takes one that the node had before, if nobody needs that any more:
 * the log has nothing of it, nothing is known of it for so long that a node that still has it
 * would have to join anew, and all members can be asked and say that they have as much
 * of it as we do.  Numbers go on after the last entry that all have, and stamps after all
 * that were told, so no dot and no seq means two things.  A restored backup may be older
 * than a life in which the id was taken back already; so members must not know of any
 * entry of ours, or of any origin, that we have never heard of.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_GOSSIP_INCARNATION_H
#define CVG_CORE_GOSSIP_INCARNATION_H

#include "core/gossip/entry.h"

/* After so long what peers have confirmed is noted. */
#define CVG_NOTE_LAG_US		INT64CONST(10000000)

/*
 * floor: seq up to which the log was cut, because everybody has that;
 * boot_seq: the last own entry when this life began; claimed: as below.
 */
static inline int64
cvg_past_certain(int64 floor, int64 confirmed, int64 boot_seq, int64 claimed)
{
	if (claimed != 0)
		confirmed = Min(Min(confirmed, boot_seq), claimed - 1);
	return Max(floor, confirmed);
}

/*
 * Is a peer's last entry of ours in our history, too?  found: we have one of
 * that number, stamped here; there: its stamp as the peer knows it, 0 if it does
 * not.  If not, that number is claimed.
 */
static inline bool
cvg_past_is_shared(bool found, CvgStamp here, CvgStamp there)
{
	return found && (there == 0 || there == here);
}

/*
 * The smallest own seq of which a peer has an entry that we lack, 0 if none is
 * known: "claimed", after meeting one that has our entries up to "progress" of
 * which we share those up to "shared", our last one or less.  A claim stands until
 * the node has another id, however many entries it writes meanwhile: they are not
 * the ones.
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
 * Another life of the same node?  One of them may have lost its past without
 * noticing.  What it wrote since has dots that cover lost ones, or are covered by
 * them if its clock was set back too; so changes of such a node are merged whatever
 * the clocks of rows say, on every node.
 */
extern bool cvg_is_other_life(CvgSlice replica_id, CvgSlice other);

/* A replica id that this node had before the one it has. */
typedef struct CvgFormerSelf
{
	CvgSlice	replica_id;
	int64		seq;			/* its last entry, as far as we know */
	int64		moved_seq;		/* what was told as brought along; see above */
	CvgStamp	known_until;	/* latest stamp that is known of it, 0 none */
	bool		in_log;			/* our log has entries of it */
} CvgFormerSelf;

/*
 * Can the id be taken back, as far as we can tell?  oldest: a node that was active after this may be only
 * away.  certain: entries after this seq get new numbers now, which must not collide with the id's own;
 * PG_INT64_MAX if there are none.
 */
extern bool cvg_former_is_done(const CvgFormerSelf *former, CvgStamp oldest, int64 certain);

/*
 * Does a member agree?  theirs, ours: progress there and here; latest: the id that
 * we go on from, of which peers may have more than we do.
 */
extern bool cvg_former_is_done_at(const CvgFormerSelf *former, CvgSlice latest,
								  CvgSlice theirs, CvgSlice ours);

/* Has the entry of this number and commit stamp been applied here? */
typedef bool (*CvgHasEntryFn) (CvgSlice origin, int64 seq, CvgStamp stamp, void *arg);

/* Has an entry been applied here under one of its former numbers? */
extern bool cvg_moved_is_known(const CvgBody *body, CvgStamp stamp, CvgHasEntryFn has, void *arg);

#endif							/* CVG_CORE_GOSSIP_INCARNATION_H */
