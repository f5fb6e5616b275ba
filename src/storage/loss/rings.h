/*-------------------------------------------------------------------------
 *
 * rings.h
 *	  Finding rings: rows that are their own ancestors, by a foreign key to their own table.
 *
 * Call these functions with a snapshot, and under cvg_codec_enter().
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LOSS_RINGS_H
#define CVG_LOSS_RINGS_H

#include "node/compat.h"

#include "storage/itemptr.h"
#include "storage/loss/orphan_keys.h"

/* A row of a ring. */
typedef struct CvgRingRow
{
	Oid			leaf;
	ItemPointerData tid;
	CvgDot		move;			/* the write that has given it another parent; stamp 0 if none */
} CvgRingRow;

/* A search for the rings that concurrent moves have closed. */
typedef struct CvgRingSearch
{
	const CvgOrphanKey *key;
	CvgSlice	settled;		/* covers moves that are known to be in no such ring; may be
								 * empty */
	const char *among;			/* selects the rows "c" to begin at; NULL for all */
	int			limit;			/* the most rings to find; 0 for all */

	/* results */
	List	   *rings;			/* each is a List of CvgRingRow, every row before its parent */
	CvgSlice	moves;			/* a clock of the moves that were read, and are not settled */
} CvgRingSearch;

/* Is this a foreign key of a replicated table to itself, on a node that looks for rings? */
extern bool cvg_key_can_form_rings(const CvgOrphanKey *key);

/* Return the OID under which the rings of such a key are on record (orphan_searches.h). */
extern Oid	cvg_ring_record_id(const CvgOrphanKey *key);

/* Fill in the results of a search.  ERROR if the table's owner cannot read all of its rows. */
extern void cvg_search_rings(CvgRingSearch *search);

/* Return the SQL condition that "c" is this row, which holds only under the search's snapshot. */
extern char *cvg_ring_row_sql(const CvgRingRow *row);

/*
 * Return a lasting SQL condition that selects a row "c" of each ring found; NULL if there is none.
 */
extern char *cvg_rings_selection(const CvgRingSearch *search);

#endif							/* CVG_LOSS_RINGS_H */
