/*-------------------------------------------------------------------------
 *
 * branch_repairs.h
 *	  Which repairs a branch may make.
 *
 * Removing a quarantined row takes the right to delete.  And a repair that removes a row, or
 * changes a value that others refer to, would leave behind the references that the branch cannot
 * read.  At an office these functions allow everything.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_QUARANTINE_BRANCH_REPAIRS_H
#define CVG_QUARANTINE_BRANCH_REPAIRS_H

#include "node/compat.h"

#include "storage/loss/foreign_keys.h"

/* Raise an ERROR unless this node may remove quarantined rows of a table. */
extern void cvg_check_may_discard(Oid rootid);

/* Raise an ERROR unless this node has all rows that refer by a key to the rows that it writes. */
extern void cvg_check_reads_references(const CvgForeignKey *key);

/* May this node remove rows of a table that it writes, and update all references to them? */
extern bool cvg_may_remove_rows(Oid rootid);

#endif							/* CVG_QUARANTINE_BRANCH_REPAIRS_H */
