/*-------------------------------------------------------------------------
 *
 * truncations.h
 *	  The note by which a large TRUNCATE travels, and the tables that it may be sent for.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_NOTES_TRUNCATIONS_H
#define CVG_SCHEMA_NOTES_TRUNCATIONS_H

#include "schema/notes/note_kinds.h"

#include "core/base/buf.h"
#include "core/row/truncation.h"
#include "nodes/pg_list.h"

/*
 * Return why this node needs the deletes of the rows of a plain table or leaf partition, as far as
 * its options, subscriptions and quarantine go, in words that follow its name; or NULL.  The caller
 * has locked it.
 */
extern const char *cvg_truncation_obstacle(Oid leaf);

/* Likewise, as far as its triggers go; and with_feeds, the publications and replication slots. */
extern const char *cvg_truncation_listener(Oid leaf, bool with_feeds);

/* ERROR with this objection unless it is NULL, to end an attempt and release what it has locked. */
extern void cvg_truncation_give_up_if(const char *objection);

/* Return a digest of the bounds of these tables (OIDs), and of the foreign keys that need them. */
extern char *cvg_truncation_layout(List *leaves);

/* What the peers have said of a TRUNCATE. */
typedef struct CvgTruncationAnswers
{
	const char *objection;		/* why it has to go row by row, as a sentence; or NULL */
	bool		is_behind;		/* one of them cannot be held soon */
	const char *needs_holds;	/* why the notes need holds, as a sentence; or NULL */
	List	   *clocks;			/* the progress (CvgSlice *) of each */
} CvgTruncationAnswers;

/*
 * Answer a peer that wants to truncate the tables with these names, given as the literal of a
 * text[], and that has this layout and this cvg_progress_clock(): return whether this node can do
 * without the deletes, and append the details.  May wait briefly.
 */
extern bool cvg_put_truncation_answer(const char *names, const char *layout, CvgSlice progress,
									  CvgBuf *out);

/* Add a peer's answer about these tables (OIDs) to *answers.  "r" is at its details. */
extern void cvg_get_truncation_answer(CvgReader *r, const char *peer, bool is_welcome, List *leaves,
									  CvgTruncationAnswers *answers);

/*
 * Return up to when this node has each origin's writes to the tables that it is to truncate.
 * Either is_held says that all nodes hold them, or the caller has locked them.  *covers_all is set
 * to whether no row here can be newer.
 */
extern CvgSlice cvg_truncation_clock(bool is_held, bool *covers_all);

/* Send the notes for these tables (OIDs), which are claimed and locked, with that clock. */
extern void cvg_note_truncations(List *leaves, CvgSlice clock);

/* Another node's truncation of a plain table or leaf partition, whose rows are still there. */
typedef struct CvgArrivedTruncation
{
	Oid			root;
	Oid			leaf;			/* locked in RowExclusiveLock mode */
	CvgTruncation truncation;
} CvgArrivedTruncation;

/* Store another node's truncation.  A CvgNoteHandler. */
extern const char *cvg_truncation_arrived(const CvgNote *note);

/* Return those (CvgArrivedTruncation *) that this transaction has stored since the last call. */
extern List *cvg_take_arrived_truncations(void);

#endif							/* CVG_SCHEMA_NOTES_TRUNCATIONS_H */
