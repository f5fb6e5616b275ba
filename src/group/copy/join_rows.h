/*-------------------------------------------------------------------------
 *
 * join_rows.h
 *	  The steps of a transaction in which a joining node takes the messages of a peer's snapshot.
 *
 * They are exported for upgrade/legacy/whole_copy.c.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_COPY_JOIN_ROWS_H
#define CVG_COPY_JOIN_ROWS_H

#include "node/compat.h"

#include "group/copy/resync.h"

typedef struct CvgTaking
{
	CvgResync  *rs;
	MemoryContext mcxt;			/* to be reset after each message */
	List	   *tables;			/* CvgJoinTable: as they were listed, sorted by name */
	CvgSlice	beside;			/* see join_extras.c */
	CvgJoinStart start;
	uint64		messages;		/* how many were taken */
	bool		ended;
} CvgTaking;

/* ---- outside a transaction ---- */

extern CvgTaking cvg_taking_begin(CvgResync *rs);

/* Ask for the peer's tables and replicate them.  Returns their list as it has arrived. */
extern CvgSlice cvg_taking_prepare(CvgTaking *t);

/* Set t->tables from such a list. */
extern void cvg_taking_set_tables(CvgTaking *t, CvgSlice list);

/* ---- after cvg_apply_begin() ---- */

/* Remove all our rows. */
extern void cvg_taking_empty_tables(void);

/* Count a message, and take it if it is 'S', 'D' or 'Z'.  Returns any other letter, or else 0. */
extern uint8 cvg_taking_message(CvgTaking *t, CvgSlice message);

/* Is the table of a 'T' message as it was listed?  If not, the caller is to report that. */
extern bool cvg_taking_is_listed(const CvgTaking *t, CvgSlice message, CvgJoinTable *table);
pg_noreturn extern void cvg_taking_report_altered(const CvgTaking *t, const CvgJoinTable *table);

/* Apply a message with rows.  "bytes" are added to those that converge.stat_join shows. */
extern void cvg_taking_rows(CvgTaking *t, CvgSlice message, int64 bytes);

/* All rows are here: take over the progress, go on to catching up, and commit. */
extern void cvg_taking_commit(CvgTaking *t);

#endif							/* CVG_COPY_JOIN_ROWS_H */
