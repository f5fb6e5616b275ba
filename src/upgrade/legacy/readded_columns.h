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

/* A CvgNoteHandler.  Another node has added a column again: undo its writes to the old one. */
extern const char *cvg_readded_arrived(const CvgNote *note);

/* A column was added here, perhaps again: tell the others. */
extern void cvg_readded_added(Oid relid, const char *column);

/*
 * Set *columns to those whose namesakes, rather than themselves, a replica wrote to in its entry
 * seq.  With CVG_PRESENT instead of a seq, go by the columns that it has now.  False if the table
 * has no such column for any replica.
 */
#define CVG_PRESENT		PG_INT64_MAX
extern bool cvg_readded_foreign(Oid relid, CvgSlice replica, int64 seq, Bitmapset **columns);

/* Encode what this node knows about a table. */
extern CvgSlice cvg_readded_tell(Oid relid);

/*
 * Adopt what a peer knows, before its rows arrive.  ERROR if columns with the same name are
 * different ones.
 */
extern void cvg_readded_told(Oid relid, const char *peer, const char *replica_id, CvgSlice told);

/*
 * Note what a peer reports about a table when it sends its current rows.  False if, as far as we
 * know, they have the same columns as before.
 */
extern bool cvg_readded_seen(Oid relid, const char *peer, CvgSlice replica, CvgSlice told);

/* What peers say of a table that has just been replicated here: cvg_history_hear(). */
typedef struct CvgTableStory
{
	const char *peer;
	CvgSlice	history;		/* empty if it has no past */
	CvgSlice	readded;		/* what cvg_readded_tell() says there */
} CvgTableStory;

/* began: when the table was replicated here, or there if it is from a dump. */
extern void cvg_readded_hear(Oid relid, CvgStamp began, const CvgTableStory *stories, int n);

/*
 * Update row states for columns whose names others took at "since".  The caller's lock keeps
 * writers out.
 */
extern void cvg_states_follow(Relation root, CvgRel *rel, CvgStamp since);

#endif							/* CVG_READDED_COLUMNS_H */
