/*-------------------------------------------------------------------------
 *
 * readded_columns.h
 *	  Columns that were dropped and added again under the same name, in a group with members of
 *	  0.2.0.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_READDED_COLUMNS_H
#define CVG_READDED_COLUMNS_H

#include "node/compat.h"

#include "core/base/buf.h"
#include "core/row/rowstate.h"
#include "nodes/bitmapset.h"
#include "schema/notes/note_kinds.h"
#include "schema/run/run_command.h"
#include "storage/table/relinfo.h"
#include "utils/relcache.h"

/*
 * Handle another node's announcement that it has added a column again: stop skipping its writes,
 * and undo those that it made to the former column.  ERROR until this node has added the column
 * again too.  A CvgNoteHandler; always returns NULL.
 */
extern const char *cvg_readded_arrived(const CvgNote *note);

/*
 * Call when a column was added here.  If a dropped column had its name, announce it to the other
 * nodes, and begin to skip their writes to the former column.
 */
extern void cvg_readded_added(Oid relid, const char *column);

/* In place of a seq: the columns that a replica has now. */
#define CVG_PRESENT		PG_INT64_MAX

/*
 * Set *columns to the attribute numbers for which a replica's transaction "seq" has written to a
 * former column of the same name.  Returns false if no replica may have a former column of the
 * table.
 */
extern bool cvg_readded_foreign(Oid relid, CvgSlice replica, int64 seq, Bitmapset **columns);

/* Encode this node's summary of a table's re-added columns, for a peer. */
extern CvgSlice cvg_readded_tell(Oid relid);

/*
 * During a join, adopt the peer's summary "told" of a table, before its rows arrive.  ERROR if a
 * column here and the peer's column of the same name are different ones.
 */
extern void cvg_readded_told(Oid relid, const char *peer, const char *replica_id, CvgSlice told);

/*
 * Take note of the summary that a peer sends with the current rows of a table.  Returns true if it
 * shows that the peer has replaced a former column, which we did not know.
 */
extern bool cvg_readded_seen(Oid relid, const char *peer, CvgSlice replica, CvgSlice told);

/*
 * What one peer says about a table that has just been replicated here; see
 * cvg_history_adopt_longest().
 */
typedef struct CvgTableStory
{
	const char *peer;
	CvgSlice	history;		/* the table's history; empty if it has never changed */
	CvgSlice	readded;		/* the result of cvg_readded_tell() there */
} CvgTableStory;

/*
 * Adopt the summaries of n peers, for a table whose rows will come from their change logs.  "began"
 * is when the table was replicated here, or on the source node if it is from a dump.
 */
extern void cvg_readded_hear(Oid relid, CvgStamp began, const CvgTableStory *stories, int n);

/*
 * Rewrite a table's row states for the columns whose former names other columns have taken at the
 * timestamp "since".  The caller's lock keeps writers out.
 */
extern void cvg_states_follow(Relation root, CvgRel *rel, CvgStamp since);

#endif							/* CVG_READDED_COLUMNS_H */
