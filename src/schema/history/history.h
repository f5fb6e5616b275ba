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
#include "schema/notes/note_kinds.h"
#include "upgrade/legacy/readded_columns.h"
#include "utils/relcache.h"

/* Record the current definition, unless it is recorded already. */
extern void cvg_history_note(Relation root);

/* A CvgNoteHandler: see cvg_repeat_retirement().  It may lock the table against writers. */
extern const char *cvg_dropped_arrived(const CvgNote *note);

/* Encode a table's history, for a dump or a joining node. */
extern CvgSlice cvg_history_tell(Oid relid);

/*
 * Give a newly replicated table the history of the peer whose rows it copies, unless a dump has
 * brought one. Defaults are taken from our own table, never from the peer.  False if the bytes are
 * damaged.
 */
extern bool cvg_history_told(Oid relid, CvgSlice bytes);

/*
 * Our table may have a shorter history than the peer's.  Adopt the peer's numbers for the columns
 * that it added before "began", the start of ours.
 */
extern void cvg_history_take_numbers(Oid relid, CvgStamp began, CvgSlice bytes);

/*
 * Give a newly replicated table, whose rows will come from the logs, the longest history that any
 * peer has. False if that is damaged.
 */
extern bool cvg_history_hear(Oid relid, const CvgTableStory *heard, int nheard);

#endif							/* CVG_PAST_HISTORY_H */
