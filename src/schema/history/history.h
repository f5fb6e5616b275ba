/*-------------------------------------------------------------------------
 *
 * history.h
 *	  The history of replicated tables: former names and types of their columns, and tables that
 *	  were renamed, moved, dropped or unreplicated.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PAST_HISTORY_H
#define CVG_PAST_HISTORY_H

#include "node/compat.h"

#include "core/base/buf.h"
#include "core/schema/columns.h"
#include "schema/notes/note_kinds.h"
#include "utils/relcache.h"

/*
 * Add the current name and columns of a locked table to its history, as far as they have changed.
 * Does nothing if the table is not replicated.
 */
extern void cvg_history_note(Relation root);

/* Replace the history of a former partition with that of the columns of its former table. */
extern void cvg_history_inherit(Relation root, Oid from);

/*
 * Handle another node's note that a table's number is retired.  If the note is a repetition
 * (cvg_repeat_retirement()), and our table of that name still has such a number, lock the table
 * against writers and give it a higher number.  Always returns NULL, as a successful note handler.
 */
extern const char *cvg_dropped_arrived(const CvgNote *note);

/* Handle another node's note of a table's access for branches, which the label has too. */
extern const char *cvg_branch_access_arrived(const CvgNote *note);

/*
 * Return a table's history in encoded form, for the node that has called us.  A branch gets the
 * secrets of the columns only if it may read all rows.
 */
extern CvgSlice cvg_history_encode(Oid relid);

/* Overwrite the derived default and the secret (storage/history/secret.h) of a first record. */
extern void cvg_history_set_default(Oid relid, const CvgPastColumn *first, const char *expression,
									const char *secret);

/* Store a table's history in its security label, for dumps. */
extern void cvg_history_label(Oid relid);

/* Return the record of a table's access (access_record.h) in its label; empty if there is none. */
extern CvgSlice cvg_history_dumped_access(Oid relid);

/* Do two encoded histories say the same, apart from what is each node's own? */
extern bool cvg_histories_agree(CvgSlice a, CvgSlice b);

/*
 * Replace the history of a newly replicated table with the encoded history of the peer whose rows
 * it copies, unless a dump has brought another one.  Defaults that run users' code are taken from
 * our own table, never from the peer.  Returns false if the bytes are damaged.
 */
extern bool cvg_history_adopt_encoded(Oid relid, CvgSlice bytes);

/*
 * Raise the numbers of our columns to those in a peer's encoded history, for the columns that the
 * peer added before "began", the start of our history.  The peer may know of earlier columns of the
 * same names, which we have never had.  Also take the secrets that we lack.
 */
extern void cvg_history_take_numbers(Oid relid, CvgStamp began, CvgSlice bytes);

/*
 * Give a newly replicated table, whose rows will come from the change logs, the longest of the n
 * encoded histories that the peers have sent, and their highest numbers.  Returns false if that
 * history is damaged.
 */
extern bool cvg_history_adopt_longest(Oid relid, const CvgSlice *heard, int nheard);

/* Return the record of the access in an encoded history. */
extern CvgSlice cvg_history_access(CvgSlice bytes);

/* Return the history in a table's label as a branch may have it. */
extern CvgSlice cvg_history_for_branch(CvgSlice bytes);

#endif							/* CVG_PAST_HISTORY_H */
