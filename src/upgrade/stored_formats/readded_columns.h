/*-------------------------------------------------------------------------
 *
 * readded_columns.h
 *	  Applying unsent changes of 0.2.0 to columns that were dropped and added again.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_READDED_COLUMNS_H
#define CVG_READDED_COLUMNS_H

#include "node/compat.h"

#include "core/base/buf.h"
#include "node/shmem.h"
#include "nodes/bitmapset.h"
#include "schema/notes/note_kinds.h"

/*
 * Handle another node's announcement that it has added a column again: stop skipping its writes,
 * and undo those that it made to the former column.  ERROR until this node has added the column
 * again too.  A CvgNoteHandler; always returns NULL.
 */
extern const char *cvg_readded_arrived(const CvgNote *note);

/* In place of a seq: the columns that a replica has now. */
#define CVG_PRESENT		PG_INT64_MAX

/*
 * Set *columns to the attribute numbers for which a replica's transaction "seq" has written to a
 * former column of the same name.  Returns false if no replica may have a former column of the
 * table.
 */
extern bool cvg_readded_foreign(Oid relid, CvgSlice replica, int64 seq, Bitmapset **columns);

/*
 * Raise an ERROR if a member may still send writes to a former column.  A node that joined now
 * could not tell them from writes to the new one.
 */
extern void cvg_readded_check_settled(CvgDb *db);

#endif							/* CVG_READDED_COLUMNS_H */
