/*-------------------------------------------------------------------------
 *
 * rekeyed_rows.h
 *	  Finding a branch's rows in the copy of an office that has given them the wrong keys.
 *
 * A restored office takes a lost change of key without the writes before it, such as a backfill.
 * So a row of its backup may get another key than it has at the branch, or even the key of another
 * row.  Merging by key would then double the row, or mix the two.  But a row keeps its birth, by
 * which the branch knows it.  If the branch has seen all writes to the office's version, that is
 * *misplaced*: the branch deletes it, and inserts its own row of that key again, if the terms
 * allow.
 *
 * A row that was deleted before the change has left nothing to know it by, and comes back.
 *
 * All functions need a transaction, and allocate in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BRANCH_REKEYED_ROWS_H
#define CVG_BRANCH_REKEYED_ROWS_H

#include "node/compat.h"

#include "schema/notes/note_kinds.h"

/* Return the table whose key a note changes, even if it was renamed since; or InvalidOid. */
extern Oid	cvg_rekeyed_table(const CvgNote *note);

/*
 * Return the tables (OIDs) whose lost change of key an office with these horizons has taken back.
 */
extern List *cvg_rekeyed_tables(CvgSlice horizons);

/* Those tables, and the rows that this branch has in them. */
typedef struct CvgRekeyed CvgRekeyed;

/* Read the CvgRekeyed for an office with these horizons, or return NULL if it has no such table. */
extern CvgRekeyed *cvg_rekeyed_read(CvgSlice horizons);

/* Is this one of the tables?  "rekeyed" may be NULL. */
extern bool cvg_is_rekeyed(const CvgRekeyed *rekeyed, Oid rootid);

/* Is a row of the copy, under whose key we have nothing, misplaced?  "rekeyed" may be NULL. */
extern bool cvg_is_misplaced(const CvgRekeyed *rekeyed, Oid rootid, CvgSlice state);

/* Overrule the misplaced rows in the spool of a peer.  The tables are locked against writers. */
extern void cvg_overrule_misplaced(const CvgRekeyed *rekeyed, const char *peer);

#endif							/* CVG_BRANCH_REKEYED_ROWS_H */
