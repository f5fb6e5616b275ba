/*-------------------------------------------------------------------------
 *
 * assignments.h
 *	  When an update writes a column whose value stays the same.
 *
 * SET mail = 'new', verified = false means that the row is not verified, also if it was not before.
 * So such an *assignment* writes its unit, and competes with concurrent writes as a change would.
 * But an ORM *saves* an object by setting all its columns, of which the user has meant only those
 * that differ.  We tell the two apart by how many columns a statement names.
 *
 * Two nodes that write the same number have lost a count if both have changed it, and nothing if
 * both have left it as it was.  So such a write also gives its dot to a *mark*: a unit that no
 * column has, as in claims.h.  Any release merges and stores it, and a later write outdates it.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_ROW_ASSIGNMENTS_H
#define CVG_CORE_ROW_ASSIGNMENTS_H

#include "core/row/rowstate.h"

/* A statement that names more columns may be a save. */
#define CVG_MAX_ASSIGNMENTS		3

/*
 * May a statement be a save?  It names "named" columns.  Of those, named_data are among the table's
 * all_data columns that are not key, generated or hidden.
 */
extern bool cvg_may_be_save(int named, int named_data, int all_data);

/* Return the mark of a unit.  It is to be written with the unit if the value stays the same. */
extern uint32 cvg_unchanged_mark(uint32 unit);

/*
 * Two concurrent writes have left the same number in a unit.  May two changes count as one?
 * is_whole says that "there" is a row as a whole, rather than one update: the writes before its
 * last have not arrived on their own.
 */
extern bool cvg_changes_coincide(CvgSlice here, CvgSlice there, uint32 unit, bool is_whole);

#endif							/* CVG_CORE_ROW_ASSIGNMENTS_H */
