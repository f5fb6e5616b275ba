/*-------------------------------------------------------------------------
 *
 * unchecked_rows.h
 *	  Noticing that a node which has written before it met its peers was not the first.
 *
 * It may have sent an old copy of a table (node/catalog/unchecked_tables.h).  Or it is a new
 * database with an old name, and has inserted keys a second time under one replica id.  Such a row
 * is *reborn*: its clock says that it has seen the first insert, but the two are concurrent.  The
 * node has a new replica id by the time they meet.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_UNCHECKED_ROWS_H
#define CVG_APPLY_UNCHECKED_ROWS_H

#include "node/compat.h"

#include "replication/apply/apply_values.h"

/* In a table whose rows this node has sent unchecked, record it if the current row is older. */
extern void cvg_notice_earlier_row(CvgApply *ap, CvgMap *map);

/* Is the merged row one that this node has sent unchecked? */
extern bool cvg_is_unchecked(const RowWork *w);

/*
 * In a resync, record it if the peer has merged such a row with an earlier one.  That has left no
 * conflict for this node to see.
 */
extern void cvg_notice_merged_row(const RowWork *w);

/* Is the arriving row or the local one reborn, and is it for this node to record that? */
extern bool cvg_is_reborn(const RowWork *w);

#endif							/* CVG_APPLY_UNCHECKED_ROWS_H */
